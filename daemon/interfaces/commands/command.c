/* command.c - checks access and arguments, and dispatches a request from any interface to its handler. */
#include "commands/command.h"

#include <errno.h>

#include "access/link.h"
#include "base/clock.h"
#include "store/cases.h"

/* Returns the error text for a denied operation. Only API clients see these texts; a page shows "not found" instead. */
static const char *denial_message(Operation operation)
{
        if (operation == OPERATION_ACT || operation == OPERATION_SETTLE || operation == OPERATION_AMEND ||
            operation == OPERATION_OPEN_CASE)
                return "this token is read-only";
        if (operation == OPERATION_READ_REPORTS)
                return "statistics require a token with access to all cases";
        if (operation == OPERATION_READ_IMPROVEMENTS)
                return "improvements require a token that is not limited to a territory";
        if (operation == OPERATION_EDIT_IMPROVEMENTS)
                return "this requires a token that may record actions and is not limited to a territory";
        if (operation == OPERATION_READ_CASES)
                return "this token can list deliveries only per case; use /v1/cases/NUMBER/deliveries";
        return "permission denied";
}

/* Fails the request with "there is no case" if its case does not exist or the principal has no access to it. */
static void case_access_check(Request *q, Session *session, WallTime now UNUSED)
{
        Case c;
        const int64_t *number = arguments_find(q, PARAMETER_CASE);
        int r = store_case_load(session_store(session), *number, q->arena, &c);
        if (r >= 0)
                r = principal_add_cover(session, &c, q->arena, &q->principal);
        if (r >= 0 && access_decide(&q->principal, q->command->operation, &c) == ACCESS_NONE)
                r = -ENOENT;
        (void)store_answered(q, session, r);
}

/* "--by administrator" never means a person, although a directory export may have one of that name. */
static bool names_the_administrator(const Request *q, const Parameter *p)
{
        return p->type == PARAMETER_ACTOR && q->command->operation != OPERATION_RECORD_ABSENCE &&
               text_is(*(const Text *)arguments_value(q, p), AUTHOR_ADMINISTRATOR);
}

/* Replaces a person's name or address with their ID. Fails the request if several people have it. */
static void person_argument_resolve(Request *q, const Parameter *p, const Roster *roster)
{
        Text *value = arguments_value(q, p);
        *value = arena_text(q->arena, roster_canonical_id(roster, *value));
        const Text ambiguity = roster_ambiguity_text(roster, *value, q->arena);
        if (!ambiguity.data || roster_named(roster, *value)) /* A leaver's ID may look like a name. */
                return;
        (void)act_reject(&q->act, p->member, PHRASE("several people have this name; choose one from the list"));
        if (p->is_operand)
                (void)request_fail(q, ERROR_USAGE, "%s", ambiguity.data);
        else
                (void)request_fail(q, ERROR_USAGE, "--%s: %s", parameter_name(p, '-', q->arena).data, ambiguity.data);
}

static void argument_names_canonicalize(Request *q, const Roster *roster)
{
        for (const Parameter *p = q->command->parameters; p->member && !q->error; p++) {
                Text *value = arguments_value(q, p);
                if (names_the_administrator(q, p))
                        continue;
                if (p->type == PARAMETER_UNIT)
                        *value = arena_text(q->arena, roster_canonical_unit(roster, *value));
                else if (p->type == PARAMETER_PERSON || p->type == PARAMETER_ACTOR || p->type == PARAMETER_VIEWER)
                        person_argument_resolve(q, p, roster);
        }
}

/* Defaults the ACTOR argument to the principal's own person, and checks that the principal may act as that person. */
static bool actor_default_and_authorize(Request *q, const Roster *roster)
{
        Text *actor = arguments_find(q, PARAMETER_ACTOR);
        if (!actor)
                return true;
        *actor = actor->data ? *actor : q->principal.person;
        if (q->command->operation == OPERATION_RECORD_ABSENCE)
                return access_decide(&q->principal, OPERATION_RECORD_ABSENCE, &(Case){ .owner = *actor }) !=
                               ACCESS_NONE ||
                       request_fail(q, ERROR_FORBIDDEN, "permission denied");
        if (!principal_may_act_as(&q->principal,
                                  text_trim(*actor).len > 0 ? text_trim(*actor) : TEXT(AUTHOR_ADMINISTRATOR)))
                return q->principal.person.data
                               ? request_fail(q, ERROR_FORBIDDEN, "this token belongs to another person")
                               : request_fail(q, ERROR_USAGE, "--by is required: give the person's ID from people.csv");
        /* The engine refuses an unknown person too, but the API reports it as an invalid request. */
        if (q->interface != INTERFACE_API || !actor->data)
                return true;
        if (text_is(*actor, AUTHOR_ADMINISTRATOR) || roster_person(roster, *actor, clock_wall()))
                return true;
        if (request_fail_joiner(q, ERROR_USAGE, roster, *actor, clock_wall()))
                return false;
        return request_fail(q, ERROR_USAGE, "--by: nobody in people.csv has this ID");
}

/* Replaces the principal with the person given by --for. Only a principal with full access may use --for, so this
 * never widens access. */
static bool principal_impersonate_if_asked(Request *q, Session *session, WallTime now)
{
        const Text *id = arguments_find(q, PARAMETER_VIEWER);
        if (!id || !id->data)
                return true;
        if (access_decide(&q->principal, q->command->operation, NULL) != ACCESS_FULL)
                return request_fail(q, ERROR_FORBIDDEN, "--for requires full access");
        if (request_fail_joiner(q, ERROR_NOT_FOUND, &session_config(session)->roster, *id, now))
                return false;
        q->principal = principal_at_work(session, *id, now);
        return q->principal.kind != PRINCIPAL_NOBODY ||
               request_fail_stranger(q, ERROR_NOT_FOUND, "--for: ", &session_config(session)->roster, *id);
}

/* clang-format off */
#define CALL_READ(id, handler) \
        static void run_##id(Request *q, Session *session, WallTime now) \
        { if (principal_impersonate_if_asked(q, session, now)) handler(q, q->arguments, session, now); }
#define CALL_WRITE(id, handler) CALL_READ(id, handler)
#define CALL_TASK(id, handler)
#define CALL_CLIENT(id, handler)
#define CALL(id, name, group, interfaces, operation, where, handler, ...) CALL_##where(id, handler)
COMMAND_ROWS(CALL)

#define START_READ(id, handler) case COMMAND_##id: request_query(q, run_##id); return true;
#define START_WRITE(id, handler) case COMMAND_##id: request_update(q, run_##id); return true;
#define START_TASK(id, handler) case COMMAND_##id: return handler(q, q->arguments);
#define START_CLIENT(id, handler)
#define START(id, name, group, interfaces, operation, where, handler, ...) START_##where(id, handler)
/* clang-format on */

/* Returns true if the handler will call request_end() later, and false if the caller must end the request. */
static bool handler_run_and_check_pending(Request *q)
{
        switch ((int)q->command->id) {
                COMMAND_ROWS(START)
        default:
                must(q->command->is_action);
                return command_action(q, q->arguments);
        }
}

/* Returns whether the command is known to read only a few rows. Commands that are not listed count as long queries,
 * so that a new command cannot delay the case pages by mistake. */
static bool command_is_short_query(const Request *q)
{
        enum {
                PAGE_ROWS = 200
        };
        const CasesArgs *list = q->arguments;
        switch ((int)q->command->id) {
        case COMMAND_CASES: {
                const bool scans_all_cases =
                        list->search.len > 0 || list->topic.len > 0 || text_is(list->sort, "value");
                return !scans_all_cases && !list->csv && list->limit <= PAGE_ROWS;
        }
        case COMMAND_ACCOUNT:
                return ((const AccountArgs *)q->arguments)->limit <= PAGE_ROWS;
        case COMMAND_CASE:
        case COMMAND_QUEUE:
        case COMMAND_WHEN:
        case COMMAND_EXPLAIN:
        case COMMAND_CASE_DELIVERIES:
        case COMMAND_AWAY:
        case COMMAND_SILENCES:
        case COMMAND_DRILLS:
                return true;
        default:
                return q->command->is_action;
        }
}

static void command_start(Request *q)
{
        const Roster *roster = &(*q->backend->config)->roster;
        q->then = NULL;
        q->is_long = !command_is_short_query(q);
        argument_names_canonicalize(q, roster);
        if (q->error || !actor_default_and_authorize(q, roster) || !arguments_check(q) ||
            !handler_run_and_check_pending(q))
                request_end(q);
}

void command_run(const Principal *principal, Request *q)
{
        const Command *command = q->command;
        const AccessLevel level = access_decide(principal, command->operation, NULL);
        const int64_t *number = arguments_find(q, PARAMETER_CASE);
        const bool names_case = number && *number > 0;
        const bool is_offered = (command->interfaces & q->interface & ~(unsigned)INTERFACE_LOCAL) != 0;
        const bool needs_full_access = !names_case && !command->is_filtered;
        q->principal = *principal;
        if (command->is_action && !principal_may_record(principal, command->event)) {
                (void)request_fail(q, ERROR_FORBIDDEN, "%s", PHRASE("you cannot do this from a team channel"));
                request_end(q);
        } else if (!is_offered || level == ACCESS_NONE || (level == ACCESS_PARTIAL && needs_full_access)) {
                (void)request_fail(q, ERROR_FORBIDDEN, "%s", denial_message(command->operation));
                request_end(q);
        } else if (names_case && (level == ACCESS_PARTIAL || q->interface == INTERFACE_API)) {
                /* The API returns 404 for an unknown case, even if the request has other errors. */
                q->then = command_start;
                request_query(q, case_access_check);
        } else {
                command_start(q);
        }
}
