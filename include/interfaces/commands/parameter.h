/* parameter.h - the description of a command and its parameters, and the conversion of text to typed arguments.
 * An argument that was not given is all zero bits.
 * Errors:  false, after request_fail(). */
#pragma once

#include "commands/command_table.h"
#include "commands/request.h"

typedef struct OptionalInteger {
        int64_t value;
        bool is_given;
} OptionalInteger;

#define PARAMETER_TYPES(X) \
        X(FLAG, bool) \
        X(HTML, bool)              /* flags that select closedloopctl's output format */ \
        X(CSV, bool) \
        X(TEXT, Text) \
        X(CHOICE, Text)            /* one of .choices */ \
        X(CONFIG, Text)            /* a configuration to use in place of the daemon */ \
        X(AMOUNT, Text)            /* a number, as it was written */ \
        X(UNIT, Text)              /* command_run() replaces another spelling with the roster's */ \
        X(PERSON, Text)            /* likewise: the id of a person or group, also for a name or e-mail address */ \
        X(ACTOR, Text)             /* a PERSON whom the principal may act as; default: the principal's own */ \
        X(VIEWER, Text)            /* a PERSON who replaces the principal for a READ or WRITE handler */ \
        X(LIST, TextList)          /* may be repeated; of any other parameter the first value counts */ \
        X(NUMBER, int64_t)         /* from 1 */ \
        X(CASE, int64_t)           /* the NUMBER of a case; command_run() checks access to it */ \
        X(LIMIT, int64_t)          /* a NUMBER of rows */ \
        X(OFFSET, OptionalInteger) /* from 0 */ \
        X(DAY, OptionalInteger)    /* days since 1970 */ \
        X(SINCE, WallTime)         /* a time, or how long ago */

#define PARAMETER_ENUM(name, type) PARAMETER_##name,
#define PARAMETER_TYPEDEF(name, type) typedef type Argument##name;
typedef enum ParameterType { PARAMETER_TYPES(PARAMETER_ENUM) PARAMETER_TYPE_MAX } ParameterType;
PARAMETER_TYPES(PARAMETER_TYPEDEF)

typedef struct Parameter {
        ParameterType type;
        size_t offset, size; /* of its member in the argument struct */
        const char *member;  /* NULL: end of the list */
        const char *placeholder;     /* NULL: the usage shows the choices */
        const char *name, *api_name; /* NULL: the member's */
        const char *choices;         /* "a|b" */
        const char *missing;         /* follows the name in the error for a required one; NULL: "is required" */
        const char *about;           /* for help, the man page and OpenAPI */
        const char *unused_with;     /* "a|b": with one of these members, a wrong value is only a warning */
        int64_t max;                 /* 0: none */
        unsigned excluded;           /* Interface bits that may not set it */
        bool is_operand, is_required, is_expected, is_alternative;
} Parameter;

typedef enum CommandGroup {
        GROUP_SETUP, GROUP_FIND, GROUP_WORK, GROUP_TEAM, GROUP_REPORTS, GROUP_PRIVACY, GROUP_OPERATIONS, GROUP_MAX
} CommandGroup;

#define COMMAND_ENUM(id, ...) COMMAND_##id,
typedef enum CommandId { ACTION_ROWS(COMMAND_ENUM) COMMAND_ROWS(COMMAND_ENUM) COMMAND_MAX } CommandId;

struct Command {
        CommandId id;
        const char *name;
        CommandGroup group;
        unsigned interfaces; /* Interface bits */
        Operation operation;
        const Parameter *parameters;
        size_t arguments_size;
        const char *description;
        bool is_action;
        EventKind event;  /* of an action */
        bool is_filtered; /* the handler limits itself to q->principal; others need full access, or access to their CASE */
        /* Output: the text template; the page for --html and /report/; the list in the result that --csv prints. */
        const char *view, *html, *csv;
        const char *example;   /* the words after its name */
        const char *progress;  /* label of the progress bar */
        bool reports_failures; /* its result goes to standard output whatever the exit code */
        struct {
                const char *path, *operation_id, *schema; /* /v1/PATH; a schema of daemon/interfaces/pages/html/api-schemas.json */
                bool is_list;
                bool is_post; /* the arguments are a JSON object; otherwise GET with a query */
        } route;
};

Text parameter_name(const Parameter *p, char separator, Arena *arena); /* "may-quote" or "may_quote" */
Text parameter_choices(const Parameter *p, Arena *arena);              /* "a, b" */
bool parameter_is_flag(const Parameter *p);
bool choices_have(const char *choices, Text word);

void *arguments_begin(Request *q, const Command *command); /* returns q->arguments, zeroed */
const Parameter *arguments_option(const Request *q, Text name); /* by its name with hyphens; NULL: there is none */
void *arguments_value(const Request *q, const Parameter *p);
void *arguments_find(const Request *q, ParameterType type); /* the first of that type; NULL: the command has none */
bool arguments_set(Request *q, const Parameter *p, Text value);
bool arguments_parse(Request *q, const void *member, Text value); /* the same, by its member; an empty value is skipped */
bool arguments_have_any(const Request *q, const char *members); /* "a|b" */
bool arguments_check(Request *q);        /* required parameters and choices */
bool arguments_are_storable(Request *q); /* all texts are UTF-8 and short enough */
