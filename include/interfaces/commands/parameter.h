/* parameter.h - describes commands and their parameters, and converts text to typed arguments.
 * An argument that was not given is all zero bits.
 * Errors:  the arguments_ functions that parse or check return false after request_fail(). */
#pragma once

#include "commands/command_table.h"
#include "commands/request.h"

typedef struct OptionalInteger {
        int64_t value;
        bool is_given;
} OptionalInteger;

#define PARAMETER_TYPES(X) \
        X(FLAG, bool) \
        X(HTML, bool)              /* HTML and CSV are flags that select closedloopctl's output format. */ \
        X(CSV, bool) \
        X(TEXT, Text) \
        X(CHOICE, Text)            /* One of the words in Parameter.choices. */ \
        X(CONFIG, Text)            /* The path of a configuration to use instead of asking the daemon. */ \
        X(AMOUNT, Text)            /* A decimal number, kept as text. */ \
        X(UNIT, Text)              /* A unit's name; command_run() converts it to the roster's spelling. */ \
        X(PERSON, Text)            /* A person or group; command_run() converts a name or address to the ID. */ \
        X(ACTOR, Text)             /* A PERSON whom the principal may act as; default: the principal. */ \
        X(VIEWER, Text)            /* A PERSON whose rights a READ or WRITE handler uses instead. */ \
        X(LIST, TextList)          /* A repeatable option. Other types keep only their first value. */ \
        X(NUMBER, int64_t)         /* An integer of at least 1. */ \
        X(CASE, int64_t)           /* A case number; command_run() checks access to the case. */ \
        X(LIMIT, int64_t)          /* A maximum number of rows. */ \
        X(OFFSET, OptionalInteger) /* An integer of at least 0. */ \
        X(DAY, OptionalInteger)    /* A date, in days since 1970. */ \
        X(SINCE, WallTime)         /* A past time, given as a date or as a duration before now. */

#define PARAMETER_ENUM(name, type) PARAMETER_##name,
#define PARAMETER_TYPEDEF(name, type) typedef type Argument##name;
typedef enum ParameterType { PARAMETER_TYPES(PARAMETER_ENUM) PARAMETER_TYPE_MAX } ParameterType;
PARAMETER_TYPES(PARAMETER_TYPEDEF)

typedef struct Parameter {
        ParameterType type;
        size_t offset, size; /* The offset and size of the member in the argument struct. */
        const char *member;  /* The member's name; NULL ends the parameter list. */
        const char *placeholder;     /* The value's name in the usage; if NULL, the choices are shown. */
        const char *name, *api_name; /* The option's name (NULL: the member's name), and an additional name that the API accepts. */
        const char *choices;         /* The allowed values, as "a|b". */
        /* The error text after the option's name when a required option is missing; NULL gives "is required". */
        const char *missing;
        const char *about;           /* The description for help, the man page and OpenAPI. */
        int64_t max;                 /* The largest allowed number; 0 means no limit. */
        unsigned excluded;           /* The Interface bits of the interfaces that may not set it. */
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
        unsigned interfaces; /* The Interface bits of the interfaces that offer the command. */
        Operation operation;
        const Parameter *parameters;
        size_t arguments_size;
        const char *description;
        bool is_action;
        EventKind event;  /* The event that an action records. */
        /* The handler itself restricts its result to what q->principal may see. Other commands need full access, or
         * access to the case in their CASE parameter. */
        bool is_filtered;
        /* view is the template for text output, html the template for --html and /report/, and csv the name of the
         * array in the result that --csv prints. */
        const char *view, *html, *csv;
        const char *example;   /* Example arguments, without the command's name. */
        const char *progress;  /* The label of the progress bar. */
        bool reports_failures; /* The result goes to standard output even if the exit code is not 0. */
        struct {
                /* path follows /v1/ in the URL. schema names an entry of
                 * daemon/interfaces/pages/html/api-schemas.json. */
                const char *path, *operation_id, *schema;
                bool is_list;
                bool is_post; /* True for POST with a JSON object, false for GET with a query string. */
        } route;
};

/* Returns the parameter's name with this separator between words: "may-quote" or "may_quote". */
Text parameter_name(const Parameter *p, char separator, Arena *arena);
Text parameter_choices(const Parameter *p, Arena *arena);              /* Returns the allowed values as "a, b". */
bool parameter_is_flag(const Parameter *p);
/* Returns whether `word` is in a list of the form "a|b". */
bool choices_have(const char *choices, Text word);

/* Sets the request's command, and allocates its zeroed argument struct. Returns q->arguments. */
void *arguments_begin(Request *q, const Command *command);
/* Finds an option by its hyphenated name, or in the API also by its api_name. Returns NULL if there is none. */
const Parameter *arguments_option(const Request *q, Text name);
/* Returns the address of the parameter's member in q->arguments. */
void *arguments_value(const Request *q, const Parameter *p);
/* Returns the address of the first argument of that type, or NULL if the command has no such parameter. */
void *arguments_find(const Request *q, ParameterType type);
/* Parses `value` and stores it. An argument that is already set keeps its value, except that a LIST grows. */
bool arguments_set(Request *q, const Parameter *p, Text value);
/* Calls arguments_set() for the parameter whose member is at this address. Ignores an empty value. */
bool arguments_parse(Request *q, const void *member, Text value);
bool argument_is_given(const Request *q, const Parameter *p);
bool arguments_check(Request *q);        /* Checks that required arguments are present and that choices are valid. */
/* Fails the request unless every text argument is UTF-8 of at most REQUEST_TEXT_BYTES_MAX bytes. */
bool arguments_are_storable(Request *q);
