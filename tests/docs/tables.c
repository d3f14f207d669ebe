/* tables.c - prints the parts of the documentation that are tables in the code: what they show cannot be wrong
 * for long; and the journal's catalog.
 *
 *   tables views|metrics|problems|options|fields|columns|names|verbs|commands|acts|catalog|expand */
#include <stdio.h>

#include "base/notice.h"
#include "config/option.h"
#include "control/command_line.h"
#include "control/help.h"
#include "expand.h"
#include "options.h"
#include "outbox/problem_log.h"
#include "store/schema.h"
#include "web/metrics.h"

/* Neighbouring columns with the same description share a row. */
static void views_print(void)
{
        StoreViewColumn c, next;
        const char *view = "";
        bool is_row_open = false;
        for (size_t i = 0; store_view_column(i, &c); i++) {
                if (strcmp(view, c.view) != 0)
                        printf("%s## %s\n\n%s\n\n", i ? "\n" : "", c.view,
                               c.view_meaning);
                view = c.view;
                printf("%s`%s`", is_row_open ? ", " : "- ", c.column);
                is_row_open = store_view_column(i + 1, &next) && strcmp(view, next.view) == 0 &&
                              strcmp(c.meaning, next.meaning) == 0;
                if (!is_row_open)
                        printf(": %s\n", c.meaning);
        }
}

static void verbs_print(void)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(64 * 1024);
        for (CommandGroup group = 0; group < GROUP_MAX; group++) {
                printf("\n## %s\n\n", GROUP_TITLES[group]);
                EACH_COMMAND (c)
                        if (c->group == group && c->interfaces & COMMAND_LINE_INTERFACES)
                                printf("- `%s`: %s\n", command_usage(c, false, arena).data, c->description);
        }
}

/* For the tests that try every command: one JSON object per line. */
static void commands_write(Buffer *b)
{
        EACH_COMMAND (c) {
                JsonWriter w = json_writer(b);
                bool has_viewer = false;
                for (const Parameter *p = c->parameters; p->member; p++)
                        has_viewer |= p->type == PARAMETER_VIEWER;
                json_object(&w, J_WORD("name", c->name), J_INTEGER("interfaces", c->interfaces),
                            J_BOOL("is_action", c->is_action), J_BOOL("is_filtered", c->is_filtered),
                            J_BOOL("has_page", c->html != NULL), J_WORD("route", c->route.path),
                            J_BOOL("is_post", c->route.is_post), J_BOOL("has_viewer", has_viewer));
                buffer_put_char(b, '\n');
        }
}

/* "by" and "key" are the same for all. */
static void act_fields_print(const Command *c, bool is_needed, Arena *arena)
{
        const char *comma = "";
        for (const Parameter *p = c->parameters; p->member; p++) {
                if (p->is_operand || p->excluded & INTERFACE_API || (p->is_required || p->is_expected) != is_needed ||
                    p->type == PARAMETER_ACTOR || p->offset == offsetof(ActionArgs, key))
                        continue;
                printf("%s`%s`", comma, p->member);
                if (p->choices && !p->placeholder)
                        printf(" (%s)", parameter_choices(p, arena).data);
                comma = ", ";
        }
}

static void acts_print(void)
{
        printf("| `act` | Required | Optional |\n|---|---|---|\n");
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        EACH_ACTION (c) {
                printf("| `%s` | ", c->name);
                act_fields_print(c, true, arena);
                printf(" | ");
                act_fields_print(c, false, arena);
                printf(" |\n");
        }
}

static void written(void (*write)(Buffer *b))
{
        CLEANUP(arena_freep) Arena *arena = arena_new(64 * 1024);
        Buffer b = buffer_in(arena);
        write(&b);
        printf(TEXT_F, TEXT_ARG(buffer_text(&b)));
}

static void fields_print(void)
{
        printf("| Field | Type | Meaning |\n|---|---|---|\n");
        for (FieldId i = 0; i < FIELD_KNOWN_MAX; i++)
                printf("| `%s` | %s | %s |\n", field_known(i)->name, field_type_text(field_known(i)->type),
                       field_known(i)->sentence);
}

/* For `journalctl -x`, which shows it under the line: 76 columns. */
static void paragraph_print(Text words)
{
        size_t column = 0;
        Text word;
        while (text_split(&words, ' ', &word)) {
                bool is_new_line = column + word.len + 1 > 76;
                printf("%s" TEXT_F, column == 0 ? "" : is_new_line ? "\n" : " ", TEXT_ARG(word));
                column = (is_new_line || column == 0 ? 0 : column + 1) + word.len;
        }
        printf("\n");
}

/* systemd's catalog format: an entry each, of header fields, an empty line, and text. */
static void catalog_print(void)
{
        for (NoticeId id = 0; id < NOTICE_MAX; id++) {
                const NoticeRow *row = notice_row(id);
                printf("%s-- %s\nSubject: %s\nDefined-By: closedloopd\n"
                       "Documentation: file:/usr/share/doc/closedloop/docs/operations/troubleshooting.md\n\n",
                       id ? "\n" : "", row->message_id, row->subject);
                paragraph_print(text_from(row->cause));
                printf("\nWhat to do:\n");
                paragraph_print(text_from(row->cure));
        }
}

/* The sections say when operators are notified. Each name is a heading, so that it can be linked to. */
static void problems_print(void)
{
        static const char *const SECTIONS_BY_DELAY[DELAY_MAX + 1] = {
                [DELAY_NONE] = "Problems notified within seconds",
                [DELAY_SHORT] = "Problems notified after five minutes",
                [DELAY_LONG] = "Problems notified after 15 minutes",
                [DELAY_NEVER] = "Problems notified by another instance",
                [DELAY_MAX] = "Hints, notified weekly",
        };
        for (unsigned delay = 0; delay <= DELAY_MAX; delay++) {
                printf("\n## %s\n", SECTIONS_BY_DELAY[delay]);
                for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                        const NoticeRow *row = notice_row(type->notice);
                        if ((type->kind == KIND_HINT ? DELAY_MAX : type->delay) == delay)
                                printf("\n### `%s`\n\n\"%s\". %s\n\n**Remedy:** %s\n", type->name, row->subject,
                                       row->cause, row->cure);
                }
        }
}

/* Names that mean the same share a row. */
static void names_print(void)
{
#define ROW(constant, name, meaning) { name, meaning },
        static const char *const ROWS[][2] = { BODY_ROWS(ROW) };
        printf("| Variable | Value |\n|---|---|\n| ");
        for (size_t i = 0; i < COUNT_OF(ROWS); i++)
                printf(ROWS[i][1][0] ? "`%s` | %s |\n%s" : "`%s`, ", ROWS[i][0], ROWS[i][1],
                       i + 1 < COUNT_OF(ROWS) ? "| " : "");
}

int main(int argc, char **argv)
{
        static const struct {
                const char *name;
                void (*print)(void);
                void (*write)(Buffer *b);
        } tables[] = {
                { "views", views_print, NULL },
                { "metrics", NULL, metrics_write_table },
                { "problems", problems_print, NULL },
                { "options", options_print_markdown, NULL },
                { "fields", fields_print, NULL },
                { "columns", NULL, roster_write_columns },
                { "catalog", catalog_print, NULL },
                { "verbs", verbs_print, NULL },
                { "commands", NULL, commands_write },
                { "acts", acts_print, NULL },
                { "names", names_print, NULL },
                { "expand", template_expand, NULL },
        };
        for (size_t i = 0; argc > 1 && i < COUNT_OF(tables); i++) {
                if (strcmp(argv[1], tables[i].name) != 0)
                        continue;
                if (tables[i].print)
                        tables[i].print();
                else
                        written(tables[i].write);
                return 0;
        }
        return 64;
}
