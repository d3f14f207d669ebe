#include "control/help.h"

#include <ctype.h>

#include "control/command_line.h"

enum {
        SUMMARY_COLUMN = 18,
        OPTION_COLUMN = 26,
        USAGE_COLUMN = sizeof("usage: closedloopctl"),
        USAGE_INDENT = 10
};

const char *const GROUP_TITLES[GROUP_MAX] = {
        "Configuration", "Finding cases", "Working on a case", "Managing a team",
        "Reports",       "Personal data", "Operations",
};

static const CommandId COMMON[] = {
        COMMAND_STATUS, COMMAND_DOCTOR, COMMAND_CASES,   COMMAND_CASE,   COMMAND_WHY,  COMMAND_CONTACT,  COMMAND_CLOSE,
        COMMAND_ASSIGN, COMMAND_AWAY,   COMMAND_SILENCE, COMMAND_REPORT, COMMAND_INIT, COMMAND_MAP_TEST, COMMAND_RELOAD,
};

static Text first_word_of(const Command *c)
{
        return (Text){ c->name, strcspn(c->name, " ") };
}

static bool cli_command_has_first_word(const Command *c, Text word)
{
        return c->interfaces & COMMAND_LINE_INTERFACES && text_equal(first_word_of(c), word);
}

bool command_word_is_known(Text first_word)
{
        EACH_COMMAND (c)
                if (cli_command_has_first_word(c, first_word))
                        return true;
        return false;
}

Text parameter_usage(const Parameter *p, Arena *arena)
{
        const Text name = parameter_name(p, '-', arena);
        const char *value = p->placeholder ? p->placeholder : p->choices;
        if (p->is_operand)
                return text_from(value);
        const char *dashes = name.len == 1 ? "-" : "--";
        return arena_textf(arena, "%s%s%s%s", dashes, name.data, value ? " " : "", value ? value : "");
}

Text command_usage(const Command *c, bool is_wrapped, Arena *arena)
{
        Buffer b = buffer_in(arena);
        size_t column = USAGE_COLUMN + strlen(c->name);
        buffer_put(&b, text_from(c->name));
        for (const Parameter *p = c->parameters; p->member; p++) {
                const bool is_optional = !p->is_required && !p->is_expected;
                Text item = arena_join(arena, p->is_alternative ? TEXT("| ") : TEXT(""), parameter_usage(p, arena));
                for (; is_optional && p[1].is_alternative && !p[1].is_expected; p++)
                        item = arena_join(arena, item, TEXT("|"), parameter_usage(&p[1], arena));
                item = is_optional ? arena_join(arena, TEXT("["), item, TEXT("]")) : item;
                const bool breaks = is_wrapped && column + 1 + item.len > TEXT_COLUMNS;
                buffer_putf(&b, "%s%*s%s", breaks ? "\n" : "", breaks ? USAGE_INDENT : 1, "", item.data);
                column = (breaks ? USAGE_INDENT : column + 1) + item.len;
        }
        return buffer_text(&b);
}

static void term_and_description_put(Buffer *b, Text term, Text meaning, size_t column)
{
        buffer_putf(b, "  %-*s", (int)column - 2, term.data);
        if (term.len >= column - 2)
                buffer_putf(b, "\n%*s", (int)column, "");
        buffer_put_wrapped(b, meaning, column, column);
        buffer_put_char(b, '\n');
}

static void overview_put(Buffer *b, bool lists_all)
{
        buffer_put_literal(b, "usage: closedloopctl [-s SOCKET] [--json] COMMAND ...\n");
        if (!lists_all)
                buffer_put_literal(b, "\nCommon commands:\n");
        for (size_t i = 0; i < COUNT_OF(COMMON) && !lists_all; i++) {
                const Command *c = command_get(COMMON[i]);
                term_and_description_put(b, text_from(c->name), command_summary(c), SUMMARY_COLUMN);
        }
        for (CommandGroup group = 0; group < GROUP_MAX && lists_all; group++) {
                buffer_putf(b, "\n%s:\n", GROUP_TITLES[group]);
                EACH_COMMAND (c)
                        if (c->group == group && c->interfaces & COMMAND_LINE_INTERFACES)
                                term_and_description_put(b, text_from(c->name), command_summary(c), SUMMARY_COLUMN);
        }
        buffer_put_literal(b, "\n\"closedloopctl help COMMAND\" explains a command and its options.\n");
        if (!lists_all)
                buffer_put_literal(b, "\"closedloopctl help all\" lists all commands.\n");
}

/* Appends the command's example. A long example is broken before an option, with a backslash, so that it can be
 * pasted into a shell. */
static void example_put(Buffer *b, const Command *c)
{
        size_t line = b->len + strlen("\nExample:\n");
        buffer_putf(b, "\nExample:\n  closedloopctl %s", c->name);
        for (const char *at = c->example; at;) {
                const char *next = strstr(at, " --");
                const size_t len = next ? (size_t)(next - at) : strlen(at);
                if (b->len - line + len + strlen("  \\") > TEXT_COLUMNS) {
                        line = b->len + strlen(" \\\n");
                        buffer_put_literal(b, " \\\n     ");
                }
                buffer_putf(b, " %.*s", (int)len, at);
                at = next ? next + 1 : NULL;
        }
        buffer_put_char(b, '\n');
}

static void command_help_put(Buffer *b, const Command *c)
{
        const char *heading = "\nOptions:\n";
        buffer_putf(b, "%susage: closedloopctl %s\n\n", b->len > 0 ? "\n" : "", command_usage(c, true, b->arena).data);
        buffer_put_wrapped(b, arena_textf(b->arena, "%c%s.", toupper(c->description[0]), c->description + 1), 0, 0);
        buffer_put_char(b, '\n');
        for (const Parameter *p = c->parameters; p->member; p++) {
                if (!p->about)
                        continue;
                buffer_put(b, text_from(steal(heading)));
                const Text choices = p->choices && p->placeholder ? parameter_choices(p, b->arena) : TEXT_NONE;
                term_and_description_put(b, parameter_usage(p, b->arena),
                                         arena_join(b->arena, text_from(p->about),
                                                    choices.data ? TEXT(". Values: ") : TEXT(""), choices),
                                         OPTION_COLUMN);
        }
        example_put(b, c);
}

bool help_put(Buffer *b, Text topic)
{
        const Command *exact = command_find(topic, COMMAND_LINE_INTERFACES);
        if (!topic.data || text_is(topic, "all"))
                overview_put(b, topic.data != NULL);
        else if (exact)
                command_help_put(b, exact);
        EACH_COMMAND (c)
                if (c != exact && cli_command_has_first_word(c, topic))
                        command_help_put(b, c);
        return b->len > 0;
}

/* Suggests a command whose name resembles `word`, or whose summary contains it. The summaries use the standard
 * terms, so "erase" suggests `forget`, and "simulate" suggests `rehearse`. */
static Suggestion command_suggest(Text word)
{
        Suggestion nearest = suggestion_for(word);
        size_t earliest = SIZE_MAX;
        EACH_COMMAND (c)
                if (c->interfaces & COMMAND_LINE_INTERFACES)
                        suggestion_offer(&nearest, first_word_of(c));
        if (word.len < 5 || (nearest.nearest.data && nearest.distance == 1))
                return nearest;
        EACH_COMMAND (c) {
                Text rest = command_summary(c), part;
                for (size_t at = 0; at < earliest && text_split(&rest, ' ', &part); at++)
                        if (c->interfaces & COMMAND_LINE_INTERFACES && text_starts(part, word)) {
                                earliest = at;
                                nearest.nearest = text_from(c->name);
                        }
        }
        return nearest;
}

Text help_unknown(Text word, Arena *arena)
{
        if (command_word_is_known(word))
                return arena_textf(arena, "missing or unknown subcommand of %s; see closedloopctl help " TEXT_F,
                                   report_quote(arena, word), TEXT_ARG(word));
        const Suggestion nearest = command_suggest(word);
        return arena_textf(arena, "unknown command %s%s", report_quote(arena, word),
                           nearest.nearest.data ? suggestion_text(&nearest, arena) : "; see closedloopctl help all");
}
