#include "init_columns.h"

#include "config/roster_load.h"
#include "detect/sample.h"
#include "files/csv_scan.h"
#include "text/sink.h"

typedef struct ColumnQuestion {
        ListId list;
        size_t column;
        const char *content;
        bool may_share; /* The column may use a heading that another column already uses. */
} ColumnQuestion;

static const ColumnQuestion QUESTIONS[] = {
        { LIST_PEOPLE, PERSON_ID, "a unique ID without spaces, such as the employee number or the email address" },
        { LIST_PEOPLE, PERSON_NAME, "the name (for first and last name, enter both numbers)" },
        { LIST_PEOPLE, PERSON_EMAIL, "the email address", .may_share = true },
        { LIST_PEOPLE, PERSON_MANAGER, "the manager's ID, name or email address" },
        { LIST_TERRITORIES, TERRITORY_PATTERN, "the territory, as it appears in the responses" },
        { LIST_TERRITORIES, TERRITORY_OWNER, "the owner's ID, name or email address" },
};

static const ListId TABLES[] = { LIST_PEOPLE, LIST_TERRITORIES };

/* ---- The option `columns` ---- */

/* Returns the group for this list in the option `columns`, and creates it if necessary. Even an empty group stops
 * the loader's warning about extra columns. */
static Setting *list_mapping_ensure(InitAnswers *a, ListId list, Arena *arena)
{
        if (!a->columns)
                a->columns = setting_add(arena, arena_new_of(arena, Setting), TEXT("columns"), SETTING_GROUP);
        return setting_child(a->columns, list_name(list))
                       ?: setting_add(arena, a->columns, text_from(list_name(list)), SETTING_GROUP);
}

/* Maps a heading to a column. A second heading for the same column turns the setting into a list. */
static void column_heading_add(InitAnswers *a, ListId list, size_t column, Text heading, Arena *arena)
{
        const char *name = roster_layout(list).columns[column].name;
        Setting *mapping = list_mapping_ensure(a, list, arena), *given = setting_child(mapping, name);
        if (given && given->type == SETTING_TEXT) {
                given->type = SETTING_LIST;
                setting_add(arena, given, TEXT_NONE, SETTING_TEXT)->text = given->text;
        }
        setting_add(arena, given ?: mapping, given ? TEXT_NONE : text_from(name), SETTING_TEXT)->text =
                arena_text(arena, heading);
}

/* Reads the header row of the list's file. The result has no headings if the file is not given or cannot be read;
 * the loader reports the latter. */
static CsvHeader list_header_read(const InitAnswers *a, ListId list, Arena *arena)
{
        const CsvLayout layout = roster_layout(list);
        const Text content = list == LIST_PEOPLE ? a->people : a->territories;
        return content.data ? csv_header_read(arena, content, &layout, a->columns ? a->columns->parent : NULL)
                            : (CsvHeader){ 0 };
}

static Text headings_menu_text(const CsvHeader *header, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < header->count; i++)
                if (header->headings[i].len > 0)
                        buffer_putf(&b, "\n  %2zu  %-28s  %s", i + 1,
                                    arena_text(arena, sink_terminal(arena, header->headings[i])).data,
                                    sample_example_text(arena, header->examples[i]));
        return buffer_text(&b);
}

static Text unused_headings_text(const CsvHeader *header, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < header->count; i++)
                if (!header->is_taken[i] && header->headings[i].len > 0)
                        buffer_putf(&b, "%s%s", b.len > 0 ? ", " : "", report_quote(arena, header->headings[i]));
        return buffer_text(&b);
}

/* Returns the heading that `given` names by its text or its column number, or TEXT_NONE if there is none. */
static Text heading_find(const CsvHeader *header, Text given)
{
        int64_t number;
        for (size_t i = 0; i < header->count && given.len > 0; i++)
                if (csv_heading_equal(header->headings[i], given))
                        return header->headings[i];
        const bool is_number = text_integer(given, &number) && number >= 1 && (size_t)number <= header->count;
        return is_number && header->headings[number - 1].len > 0 ? header->headings[number - 1] : TEXT_NONE;
}

/* ---- Flags ---- */

static bool column_find_by_key(Text key, ListId *ret_list, size_t *ret_column, Arena *arena)
{
        for (size_t i = 0; i < COUNT_OF(TABLES); i++) {
                const CsvLayout layout = roster_layout(*ret_list = TABLES[i]);
                for (*ret_column = 0; *ret_column < layout.column_count; ++*ret_column)
                        if (text_equal(key, arena_textf(arena, "%s.%s", layout.name, layout.columns[*ret_column].name)))
                                return true;
        }
        return false;
}

static bool column_flag_apply(Request *q, InitAnswers *a, Text flag)
{
        Text given = flag, key;
        ListId list;
        size_t column;
        if (!text_split(&given, '=', &key) || !column_find_by_key(key, &list, &column, q->arena))
                return request_fail(q, ERROR_USAGE,
                                    "--column %s is not a known column; write it as people.id=HEADING or "
                                    "territories.owner=HEADING, using a column from docs/configuration/people.md",
                                    report_quote(q->arena, flag));
        const CsvHeader header = list_header_read(a, list, q->arena);
        const Text heading = text_is(given, "-") && header.count > 0 ? given : heading_find(&header, given);
        if (!heading.data)
                return request_fail(q, ERROR_USAGE, "--column %s requires a --%s file with that heading%s" TEXT_F,
                                    report_quote(q->arena, flag), list_name(list),
                                    header.count > 0 ? "; the file has these columns:" : "",
                                    TEXT_ARG(headings_menu_text(&header, q->arena)));
        column_heading_add(a, list, column, heading, q->arena);
        return true;
}

/* ---- Questions ---- */

/* Maps the headings in the user's answer to the question's column. The answer is one heading, or several column
 * numbers. Returns false, and maps nothing, if any of them is unknown. */
static bool column_answer_apply(InitAnswers *a, const ColumnQuestion *question, const CsvHeader *header, Text answer,
                                Arena *arena)
{
        Text *chosen = arena_array(arena, Text, answer.len + 1);
        size_t count = (chosen[0] = heading_find(header, answer)).data != NULL;
        for (Text rest = count > 0 ? TEXT_NONE : answer, part; text_split(&rest, ',', &part);)
                for (Text word; text_split(&part, ' ', &word);)
                        if (word.len > 0 && !(chosen[count++] = heading_find(header, word)).data)
                                return false;
        for (size_t i = 0; i < count; i++)
                column_heading_add(a, question->list, question->column, chosen[i], arena);
        return count > 0;
}

/* Prompts for a column's heading unless it was recognised. Without a terminal, fails if the column is required.
 * *is_listed records that the file's headings have been printed. */
static bool column_ask(InitPrompt *p, InitAnswers *a, const ColumnQuestion *question, bool *is_listed)
{
        Arena *arena = p->q->arena;
        const CsvLayout layout = roster_layout(question->list);
        const CsvColumn *column = &layout.columns[question->column];
        const CsvHeader header = list_header_read(a, question->list, arena);
        const bool has_choice = question->may_share || unused_headings_text(&header, arena).len > 0;
        const bool is_open = has_choice && !setting_get(setting_get(a->columns, layout.name), column->name);
        if (header.count == 0 || header.found_columns >> question->column & 1)
                return true;
        const bool may_prompt = is_open && p->is_interactive;
        if (!column->is_required && !may_prompt)
                return true;
        if (!p->is_interactive)
                return request_fail(p->q, ERROR_CONFIG,
                                    "column \"%s\" is missing from the --%s file, so nothing was written. Add "
                                    "--column %s.%s=HEADING for the column that contains %s. Do the same for %s, or "
                                    "run init in a terminal. The file has these columns:" TEXT_F,
                                    column->name, layout.name, layout.name, column->name, question->content,
                                    question->list == LIST_PEOPLE ? "name, email and manager" : "the other columns",
                                    TEXT_ARG(headings_menu_text(&header, arena)));
        if (!*is_listed)
                fprintf(stderr, "The %s file has these columns:" TEXT_F "\n", layout.name,
                        TEXT_ARG(headings_menu_text(&header, arena)));
        *is_listed = true;
        /* The user has seen the extra columns, so the loader need not warn about them. */
        (void)list_mapping_ensure(a, question->list, arena);
        const Text none = column->is_required ? TEXT("") : TEXT("none");
        for (Text answer;
             prompt_line(p, arena_textf(arena, "Which column contains %s?", question->content).data, none, &answer);) {
                if ((none.len > 0 && text_equal(answer, none)) ||
                    column_answer_apply(a, question, &header, answer, arena))
                        return true;
                fprintf(stderr, "Please enter a column's number or heading.\n");
        }
        return false;
}

bool init_columns_ask(InitPrompt *p, InitAnswers *a)
{
        bool is_listed[LIST_MAX] = { 0 };
        for (size_t i = 0; i < p->args->column.count; i++)
                if (!column_flag_apply(p->q, a, p->args->column.texts[i]))
                        return false;
        for (size_t i = 0; i < COUNT_OF(QUESTIONS); i++)
                if (!column_ask(p, a, &QUESTIONS[i], &is_listed[QUESTIONS[i].list]))
                        return false;
        return true;
}

bool init_chat_column_ask(InitPrompt *p, InitAnswers *a, const char *help)
{
        const char *content = arena_textf(p->q->arena, "the chat ID for mentions, which is %s", help).data;
        return column_ask(p, a, &(ColumnQuestion){ LIST_PEOPLE, PERSON_CHAT_NAME, content }, &(bool){ false });
}

Text init_table_copy(Arena *arena, const InitAnswers *a, ListId list, Text file, Report *report)
{
        const CsvLayout layout = roster_layout(list);
        const Text content = list == LIST_PEOPLE ? a->people : a->territories;
        if (!content.data)
                return TEXT_NONE;
        CsvTable left_out = { 0 };
        const Setting *options = a->columns ? a->columns->parent : NULL;
        const Text copy = csv_copy_used_columns(arena, file, content, &layout, options, report, &left_out);
        for (size_t i = 0; i < left_out.count; i++)
                report_warning(report, file, left_out.rows[i].line, "%s (the row is not copied)",
                               left_out.rows[i].fault);
        return copy.data ? copy : content;
}

void init_unused_columns_print(InitPrompt *p, const InitAnswers *a)
{
        for (size_t i = 0; i < COUNT_OF(TABLES); i++) {
                const char *name = list_name(TABLES[i]);
                const CsvHeader header = list_header_read(a, TABLES[i], p->q->arena);
                const Text unused = unused_headings_text(&header, p->q->arena);
                if (unused.len > 0)
                        fprintf(p->out,
                                "Unused columns, which are not copied to %s.csv: %s.\n"
                                "To use one, run init with --column %s.COLUMN=HEADING.\n",
                                name, unused.data, name);
        }
}
