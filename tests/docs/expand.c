#include "expand.h"

#include <stdio.h>

#include "config/option.h"
#include "control/command_line.h"
#include "control/help.h"
#include "options.h"

/* Long lists of choices may break after a bar. */
void roff_print(char font, Text text)
{
        printf("\\&\\f%c", font);
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                const char *escape = c == '\\' ? "\\e" : c == '-' ? "\\-" : c == '|' ? "|\\:" : c == '`' ? "" : NULL;
                if (escape)
                        printf("%s", escape);
                else
                        putchar(c);
        }
        puts("\\fR");
}

static void parameters_print(const Command *c, Arena *arena)
{
        puts(".RS\n.PD 0");
        for (const Parameter *p = c->parameters; p->member; p++) {
                if (!p->about)
                        continue;
                puts(".TP");
                roff_print('B', parameter_usage(p, arena));
                roff_print('R', text_from(p->about));
        }
        if (c->example) {
                puts(".TP\nExample:");
                roff_print('R', arena_textf(arena, "closedloopctl %s %s", c->name, c->example));
        }
        puts(".PD\n.RE");
}

static void commands_print(Arena *arena)
{
        for (CommandGroup group = 0; group < GROUP_MAX; group++) {
                printf(".SS %s\n", GROUP_TITLES[group]);
                EACH_COMMAND (c) {
                        if (c->group != group || !(c->interfaces & COMMAND_LINE_INTERFACES))
                                continue;
                        puts(".TP");
                        roff_print('B', command_usage(c, false, arena));
                        roff_print('R', text_from(c->description));
                        parameters_print(c, arena);
                }
        }
}

/* "attempt: --by --result=no-answer|voicemail|bounced" */
static void completions_print(Arena *arena)
{
        EACH_COMMAND (c) {
                if (!(c->interfaces & COMMAND_LINE_INTERFACES))
                        continue;
                printf("%s:", c->name);
                for (const Parameter *p = c->parameters; p->member; p++) {
                        const Text name = parameter_name(p, '-', arena);
                        if (!p->is_operand)
                                printf(" %s%s%s%s", name.len == 1 ? "-" : "--", name.data, p->choices ? "=" : "",
                                       p->choices ? p->choices : "");
                }
                putchar('\n');
        }
}

/* Prints each row of the Markdown table as a paragraph. */
static void columns_print(Arena *arena)
{
        Buffer b = buffer_in(arena);
        roster_write_columns(&b);
        Text rest = buffer_text(&b), row;
        for (size_t line = 0; text_split(&rest, '\n', &row); line++) {
                Text cells[4];
                size_t count = 0;
                for (; count < COUNT_OF(cells) && text_split(&row, '|', &cells[count]); count++)
                        cells[count] = text_trim(cells[count]);
                if (line < 2 || count < COUNT_OF(cells))
                        continue;
                puts(".TP");
                roff_print('B', arena_textf(arena, TEXT_F ": " TEXT_F, TEXT_ARG(cells[1]), TEXT_ARG(cells[2])));
                roff_print('R', cells[3]);
        }
}

void template_expand(void)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(65536);
        char line[1024];
        while (fgets(line, sizeof line, stdin)) {
                const char *version = strstr(line, "@VERSION@");
                if (version)
                        printf("%.*s%s%s", (int)(version - line), line, CLOSEDLOOP_VERSION,
                               version + strlen("@VERSION@"));
                else if (strcmp(line, "@COMMANDS@\n") == 0)
                        commands_print(arena);
                else if (strcmp(line, "@COMPLETIONS@\n") == 0)
                        completions_print(arena);
                else if (strcmp(line, "@OPTIONS@\n") == 0)
                        options_print_roff();
                else if (strcmp(line, "@COLUMNS@\n") == 0)
                        columns_print(arena);
                else
                        printf("%s", line);
        }
}
