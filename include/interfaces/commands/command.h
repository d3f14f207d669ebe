/* command.h - runs the commands of command_table.h, for every interface:
 *
 *     request_init(q, ...);
 *     AwayArgs *a = arguments_begin(q, command_get(COMMAND_AWAY));
 *     a->until = until;
 *     command_run(&principal, q);
 *
 * Called:  on the loop. READ handlers run on the reader thread and WRITE handlers on the writer, between transactions.
 *          A TASK runs on the loop, and returns true if it calls request_end() later. A CLIENT runs in closedloopctl.
 * Sources: table.c, command.c, acts.c. */
#pragma once

#include "commands/parameter.h"

const Command *command_get(CommandId id); /* Returns NULL for COMMAND_MAX. */
#define EACH_COMMAND(c) for (const Command *c = command_get(0); c; c = command_get(c->id + 1))
#define EACH_ACTION(c) for (const Command *c = command_get(0); c->is_action; c = command_get(c->id + 1))
/* Returns the command of that name, or NULL if none of the given interfaces offers it. */
const Command *command_find(Text name, unsigned interfaces);
Text command_summary(const Command *command);                /* Returns the first sentence of the command's description. */

/* Checks the interface, the permission and access to the case, resolves names, checks the arguments, and runs the
 * handler. q->answered() is called when the request ends, possibly before this function returns. Call command_run()
 * even if reading the arguments has failed, because a denial takes precedence over that error. */
void command_run(const Principal *principal, Request *q);

typedef struct ActionArgs {
        int64_t number, event, minutes;
        Text by, key, note, channel, result, at, what, due, to, outcome, cause, amount, reference, credit, from_owner, territory;
        Text name, phone, email, text, as;
        bool may_quote, plan;
        int64_t unread_from, checks; /* These four are described in Act. Only pages and replies set them. */
        bool has_meaning, is_by_former_owner;
} ActionArgs;
bool command_action(Request *q, const ActionArgs *a);

typedef struct ClientOptions {
        const char *socket; /* The control socket's path; NULL selects the default. */
        bool wants_json;
} ClientOptions;

#define PROTOTYPE_READ(handler, Args) void handler(Request *q, const Args *a, Session *session, WallTime now);
#define PROTOTYPE_WRITE(handler, Args) PROTOTYPE_READ(handler, Args)
#define PROTOTYPE_TASK(handler, Args) bool handler(Request *q, const Args *a);
#define PROTOTYPE_CLIENT(handler, Args) void handler(Request *q, const Args *a, const ClientOptions *options);
#define ARG(type, member, ...) Argument##type member;
#define COMMAND_DECLARE(id, name, group, interfaces, operation, where, handler, Args, members, ...) \
        typedef struct { members } Args; \
        PROTOTYPE_##where(handler, Args)
COMMAND_ROWS(COMMAND_DECLARE)
#undef ARG
