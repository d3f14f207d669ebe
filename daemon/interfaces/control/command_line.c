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

/* Parses "--name VALUE", "--name=VALUE" or "--flag" at words[*at], and advances *at to a separate value. */
static bool option_read(Request *q, const Text *words, size_t count, size_t *at)
{
        Text name = TEXT(""), value = text_from_offset(words[*at], words[*at].data[1] == '-' ? 2 : 1);
        (void)text_split(&value, '=', &name);
        const Parameter *p = arguments_option(q, name);
        if (!p)
                return unknown_option_reject(q, name);
        if (parameter_is_flag(p) && value.data)
                return request_misused(q,
                                       arena_textf(q->arena, "option \"--" TEXT_F "\" takes no value", TEXT_ARG(name)));
        if (!parameter_is_flag(p) && p->type != PARAMETER_LIST && argument_is_given(q, p))
                return request_misused(
                        q, arena_textf(q->arena, "option \"--" TEXT_F "\" was given more than once", TEXT_ARG(name)));
        if (parameter_is_flag(p) || value.data)
                return arguments_set(q, p, value);
        return ++*at < count ? arguments_set(q, p, words[*at])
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
        const Parameter *operand = c->parameters;
        for (size_t i = sub ? 2 : 1; i < count && !q->error; i++) {
                while (operand->member && !operand->is_operand)
                        operand++;
                const bool is_short = words[i].len == 2 && words[i].data[0] == '-' &&
                                      arguments_option(q, text_from_offset(words[i], 1));
                if (is_short || text_starts(words[i], TEXT("--")))
                        (void)option_read(q, words, count, &i);
                else
                        (void)(operand->member ? arguments_set(q, operand++, words[i])
                                               : extra_argument_reject(q, words[i]));
        }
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
