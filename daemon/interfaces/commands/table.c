/* table.c - expands command_table.h into descriptions of the commands. */
#include "commands/command.h"
#include "templates.h"
#include "views.h"

enum {
        CLI = INTERFACE_CLI,
        LOCAL = INTERFACE_LOCAL,
        API = INTERFACE_API,
        WEB = INTERFACE_PAGE,
        REPLY = INTERFACE_REPLY,
        ANY = CLI | API | WEB | REPLY | INTERFACE_KAFKA,
};

#define OPERAND .is_operand = true
#define REQUIRED .is_required = true
#define EXPECTED .is_expected = true
#define OR .is_alternative = true
#define CLI_ONLY .excluded = ANY & ~CLI
#define NO_PAGE .excluded = WEB

/* clang-format off */
#define OPERATION_OF(kind) \
        ((kind) == EVENT_KEPT || (kind) == EVENT_RESCHEDULE || (kind) == EVENT_DECLINE ? OPERATION_SETTLE \
         : (kind) == EVENT_AMEND ? OPERATION_AMEND : OPERATION_ACT)
/* _Generic rejects a member of another type. */
#define ARG(type, member, ...) \
        { PARAMETER_##type, _Generic(((Args *)0)->member, Argument##type: offsetof(Args, member)), \
          sizeof(Argument##type), #member, __VA_ARGS__ },
#define ACTION(id, name, group, interfaces, kind, list, description, ...) \
        case COMMAND_##id: { \
                typedef ActionArgs Args; \
                static const Parameter parameters[] = { ARG(CASE, number, "NUMBER", OPERAND, EXPECTED) list ARG_KEY { 0 } }; \
                static const Command c = { COMMAND_##id, name, GROUP_##group, interfaces, OPERATION_OF(kind), parameters, \
                                           sizeof(Args), description, true, kind, .view = ACT, __VA_ARGS__ }; \
                return &c; \
        }
#define COMMAND(id, name, group, interfaces, operation, where, handler, Type, list, ...) \
        case COMMAND_##id: { \
                typedef Type Args; \
                static const Parameter parameters[] = { list { 0 } }; \
                static const Command c = { COMMAND_##id, name, GROUP_##group, interfaces, OPERATION_##operation, parameters, \
                                           sizeof(Args), __VA_ARGS__ }; \
                return &c; \
        }
/* clang-format on */

const Command *command_get(CommandId id)
{
        switch (id) {
                ACTION_ROWS(ACTION)
                COMMAND_ROWS(COMMAND)
        case COMMAND_MAX:
                break;
        }
        return NULL;
}

const Command *command_find(Text name, unsigned interfaces)
{
        EACH_COMMAND (c)
                if (c->interfaces & interfaces && text_is(name, c->name))
                        return c;
        return NULL;
}

Text command_summary(const Command *command)
{
        const char *end = strstr(command->description, ". ");
        return end ? (Text){ command->description, (size_t)(end - command->description) }
                   : text_from(command->description);
}
