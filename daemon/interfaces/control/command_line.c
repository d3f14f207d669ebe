#include "control/command_line.h"

#include "control/help.h"

static bool unknown_option_reject(Request *q, Text name)
{
        Suggestion nearest = suggestion_for(arena_join(q->arena, TEXT("--"), name));
        nearest.distance = suggestion_for(name).distance;
        for (const Parameter *p = q->command->parameters; p->member; p++)
                if (!p->is_operand)
                        suggestion_offer(&nearest, arena_join(q->arena, TEXT("--"), parameter_name(p, '-', q->arena)));
        return request_misused(q, arena_textf(q->arena, "unknown option \"--" TEXT_F "\"%s", TEXT_ARG(name),
                                              suggestion_text(&nearest, q->arena)));
}

static bool extra_argument_reject(Request *q, Text word)
{
        return request_misused(q,
                               arena_textf(q->arena, "unexpected argument \"" TEXT_F "\"%s", TEXT_ARG(word),
                                           text_starts(word, TEXT("-")) ? "" : "; a value with spaces needs quotes"));
}

/* Sets an option. If the value is invalid but the option has .unused_with, the error is deferred: *unused points to
 * the option, and q->warning holds the message. */
static bool option_set_or_defer_error(Request *q, const Parameter *p, Text value, const Parameter **unused)
{
        if (arguments_set(q, p, value) || !p->unused_with)
                return q->error == 0;
        memset(arguments_value(q, p), 0, p->size);
        *unused = p;
        q->warning = q->reason;
        q->reason = TEXT_NONE;
        q->error = ERROR_NONE;
        return true;
}

/* Parses "--name VALUE", "--name=VALUE" or "--flag" at words[*at], and advances *at to a separate value. Sets
 * *repeated to the name of an option that was already given. */
static bool option_read(Request *q, const Text *words, size_t count, size_t *at, const Parameter **unused,
                        Text *repeated)
{
        Text name = TEXT(""), value = text_from_offset(words[*at], words[*at].data[1] == '-' ? 2 : 1);
        (void)text_split(&value, '=', &name);
        const Parameter *p = arguments_option(q, name);
        if (!p)
                return unknown_option_reject(q, name);
        if (parameter_is_flag(p) && value.data)
                return request_misused(q,
                                       arena_textf(q->arena, "option \"--" TEXT_F "\" takes no value", TEXT_ARG(name)));
        if (!parameter_is_flag(p) && p->type != PARAMETER_LIST && arguments_have_any(q, p->member))
                *repeated = name;
        if (parameter_is_flag(p) || value.data)
                return option_set_or_defer_error(q, p, value, unused);
        return ++*at < count ? option_set_or_defer_error(q, p, words[*at], unused)
                             : request_misused(q, arena_textf(q->arena, "option \"--" TEXT_F "\" needs a value",
                                                              TEXT_ARG(name)));
}

bool command_line_read(Request *q, const Text *words, size_t count)
{
        const Text first = count > 0 ? words[0] : TEXT("");
        const Command *sub =
                count > 1 ? command_find(arena_join(q->arena, first, TEXT(" "), words[1]), q->interface) : NULL;
        const Command *c = sub ? sub : command_find(first, q->interface);
        if (!c)
                return request_fail(q, ERROR_USAGE, "%s", help_unknown(first, q->arena).data);
        (void)arguments_begin(q, c);
        const Parameter *operand = c->parameters, *unused = NULL;
        Text repeated = TEXT_NONE;
        for (size_t i = sub ? 2 : 1; i < count && !q->error; i++) {
                while (operand->member && !operand->is_operand)
                        operand++;
                const bool is_short = words[i].len == 2 && words[i].data[0] == '-' &&
                                      arguments_option(q, text_from_offset(words[i], 1));
                if (is_short || text_starts(words[i], TEXT("--")))
                        (void)option_read(q, words, count, &i, &unused, &repeated);
                else
                        (void)(operand->member ? arguments_set(q, operand++, words[i])
                                               : extra_argument_reject(q, words[i]));
        }
        const Text fault = q->warning;
        q->warning = TEXT_NONE;
        if (unused && !q->error && !arguments_have_any(q, unused->unused_with))
                return request_fail(q, ERROR_USAGE, TEXT_F, TEXT_ARG(fault));
        if (unused && !q->error)
                q->warning = arena_join(q->arena, TEXT("warning: "), fault, TEXT("; it is ignored"));
        else if (repeated.data && !q->error)
                q->warning =
                        arena_textf(q->arena, "warning: --" TEXT_F " was given more than once; the first value is used",
                                    TEXT_ARG(repeated));
        return q->error == 0;
}

Text command_line_reply(Request *q, const Config *config)
{
        enum {
                REPLY_FRAME_BYTES = 1024
        };
        Buffer b = buffer_in(q->arena);
        JsonWriter w = json_writer(&b);
        const bool has_page = config && q->command && q->command->html;
        /* The request's own names go last, so that they take precedence: in a reload plan, an ID refers to the
         * person who will have it next. */
        const Text own = buffer_text(&q->names);
        q->names = buffer_in(q->arena);
        if (config)
                request_names_add(q, &config->roster);
        buffer_put(&q->names, q->names.len > 0 && own.len > 0 ? TEXT(",") : TEXT(""));
        buffer_put(&q->names, own);
        /* A long reply is allocated once, and not doubled for its last bytes. */
        (void)buffer_room(&b, q->data.len + q->about.len + q->names.len + REPLY_FRAME_BYTES);
        json_object(&w, J_INTEGER("exit", q->error), J_TEXT("reason", q->reason), J_TEXT("warning", q->warning),
                    J_TEXT("usage", q->is_misused ? command_usage(q->command, true, q->arena) : TEXT_NONE),
                    J_TEXT("zone", config ? config->zone->name : TEXT_NONE),
                    J_RAW("brand", has_page ? brand_json(&config->brand, q->arena) : TEXT_NONE),
                    J_RAW("names", arena_join(q->arena, TEXT("["), buffer_text(&q->names), TEXT("]"))),
                    J_RAW("about", ((Text){ q->about.data, q->about.len })),
                    J_RAW("data", ((Text){ q->data.data, q->data.len })));
        buffer_put_char(&b, '\n');
        return buffer_text(&b);
}
