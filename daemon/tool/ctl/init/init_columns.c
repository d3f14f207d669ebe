#include "init_columns.h"

#include "base/clock.h"
#include "config/roster_load.h"

/* When init asks for a column that the daemon's reader does not find by its heading. */
typedef enum AskWhen {
        ASK_IF_GUESSED, /* Some column looks like it. */
        ASK_IF_UNUSED,  /* Any column is still unused. */
        ASK_ALWAYS,     /* It may share its column with another. */
} AskWhen;

typedef struct ListQuestion {
        ListId list;
        size_t column;
        ColumnMeaning meaning;
        AskWhen when;
        const char *content;
} ListQuestion;

/* The people's IDs, names and addresses come first, because the columns that name a person are found by them. */
static const ListQuestion QUESTIONS[] = {
        { LIST_PEOPLE, PERSON_ID, MEANING_PERSON_ID, ASK_ALWAYS,
          "a unique ID without spaces, such as the employee number or the email address" },
        { LIST_PEOPLE, PERSON_NAME, MEANING_PERSON_NAME, ASK_IF_UNUSED,
          "the name (for first and last name, enter both numbers)" },
        { LIST_PEOPLE, PERSON_EMAIL, MEANING_EMAIL, ASK_ALWAYS, "the email address" },
        { LIST_PEOPLE, PERSON_MANAGER, MEANING_MANAGER, ASK_IF_UNUSED, "the manager's ID, name or email address" },
        { LIST_PEOPLE, PERSON_UNTIL, MEANING_LEAVING_DATE, ASK_IF_GUESSED,
          "the leaving date, after which a person gets no more cases" },
        { LIST_PEOPLE, PERSON_PHONE, MEANING_PHONE, ASK_IF_GUESSED, "the work phone number" },
        { LIST_PEOPLE, PERSON_UNIT, MEANING_UNIT, ASK_IF_GUESSED,
          "the person's unit for reports, such as their region" },
        { LIST_TERRITORIES, TERRITORY_PATTERN, MEANING_TERRITORY, ASK_ALWAYS,
          "the territory, as it appears in the responses" },
        { LIST_TERRITORIES, TERRITORY_OWNER, MEANING_OWNER, ASK_ALWAYS, "the owner's ID, name or email address" },
};

static const ListId TABLES[] = { LIST_PEOPLE, LIST_TERRITORIES };

/* ---- The option `columns` ---- */

static Text list_content(const InitAnswers *a, ListId list)
{
        return list == LIST_PEOPLE ? a->people : a->territories;
}

static CsvLayout list_layout(const InitAnswers *a, ListId list, Arena *arena)
{
        const CsvLayout layout = roster_layout(list);
        return list == LIST_TERRITORIES ? lookup_plan_layout(&a->territory_lookup, layout, arena) : layout;
}

/* Returns the group for this list in the option `columns`, and creates it if necessary. Even an empty group stops
 * the loader's warning about extra columns. */
static Setting *list_mapping_ensure(InitAnswers *a, ListId list, Arena *arena)
{
        Setting *columns = setting_child(a->table_options, "columns")
                                   ?: setting_add(arena, a->table_options, TEXT("columns"), SETTING_GROUP);
        return setting_child(columns, list_name(list))
                       ?: setting_add(arena, columns, text_from(list_name(list)), SETTING_GROUP);
}

/* Returns NULL if nothing is mapped. */
static const Setting *list_mapping(const InitAnswers *a, ListId list)
{
        return setting_get(setting_get(a->table_options, "columns"), list_name(list));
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
        const CsvLayout layout = list_layout(a, list, arena);
        const Text content = list_content(a, list);
        return content.data ? csv_header_read(arena, content, &layout, a->table_options) : (CsvHeader){ 0 };
}

bool init_list_has_column(const InitAnswers *a, ListId list, size_t column)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        return list_header_read(a, list, scratch).found_columns >> column & 1;
}

static void list_profile_read(InitAnswers *a, ListId list, Arena *arena)
{
        CLEANUP(report_freep) Report *ignored = report_new();
        const CsvHeader header = list_header_read(a, list, arena);
        a->tables[list] = (InitTable){ list_name(list), { arena } };
        if (header.count > 0)
                a->tables[list].profile = table_profile_read(arena, TEXT(""), list_content(a, list), &header, ignored);
}

Roster init_roster_read(const Config *config, const InitAnswers *a, WallTime now, Arena *arena)
{
        const Text lists[LIST_MAX] = { [LIST_PEOPLE] = a->people, [LIST_TERRITORIES] = a->territories };
        Config mapped = *config;
        mapped.tree = &(ConfigTree){ .main = a->table_options };
        return config_roster_read(&mapped, lists, TEXT_NONE, now, arena);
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

static bool region_flag_apply(Request *q, InitAnswers *a, Text flag, Text heading)
{
        a->territory_lookup.count = 0;
        a->is_region_decided = true;
        if (text_is(heading, "-"))
                return true;
        const TableColumn *column = init_flag_column_find(q, &a->tables[LIST_TERRITORIES], flag, heading);
        if (column)
                lookup_plan_add_text(&a->territory_lookup, TEXT("region"), column->heading, q->arena);
        return column != NULL;
}

static bool column_flag_apply(Request *q, InitAnswers *a, Text flag)
{
        Text given = flag, key;
        ListId list;
        size_t column;
        if (text_starts(flag, TEXT("accounts."))) /* See init_accounts.c. */
                return true;
        if (text_scan(&given, "territories.region="))
                return region_flag_apply(q, a, flag, given);
        if (!text_split(&given, '=', &key) || !column_find_by_key(key, &list, &column, q->arena))
                return request_fail(q, ERROR_USAGE,
                                    "--column %s is not a known column; write it as people.id=HEADING or "
                                    "territories.owner=HEADING, using a column from docs/configuration/people.md",
                                    report_quote(q->arena, flag));
        if (!text_is(given, "-") || a->tables[list].profile.count == 0) {
                const TableColumn *found = init_flag_column_find(q, &a->tables[list], flag, given);
                if (!found)
                        return false;
                given = found->heading;
        }
        column_heading_add(a, list, column, given, q->arena);
        return true;
}

/* ---- Questions ---- */

static bool question_applies(const InitAnswers *a, const ListQuestion *question)
{
        const InitTable *table = &a->tables[question->list];
        const CsvColumn *column = roster_layout(question->list).columns + question->column;
        if (table->profile.count == 0 || init_list_has_column(a, question->list, question->column))
                return false;
        const bool is_declined = setting_get(list_mapping(a, question->list), column->name) != NULL;
        if (is_declined && !column->is_required)
                return false;
        return question->when == ASK_ALWAYS || init_table_unused_text(table).len > 0;
}

static bool column_ask(InitPrompt *p, InitAnswers *a, const ListQuestion *question, ColumnGuess guess)
{
        const CsvColumn *column = roster_layout(question->list).columns + question->column;
        const ColumnQuestion asked = { column->name, question->content, column->is_required, .takes_several = true };
        InitTable *table = &a->tables[question->list];
        ColumnChoice choice;
        if (!init_column_choose(p, table, &asked, guess, &choice))
                return false;
        for (size_t i = 0; i < choice.count; i++)
                column_heading_add(a, question->list, question->column, choice.columns[i]->heading, p->q->arena);
        /* If the user has seen the extra columns, the loader need not warn about them. */
        if (table->is_listed)
                (void)list_mapping_ensure(a, question->list, p->q->arena);
        return true;
}

/* A table may name its territories under the standard heading, and list their postcodes in another column. */
static bool territories_match_no_response(const ListQuestion *question, const InitAnswers *a,
                                          const ColumnEvidence *evidence)
{
        if (question->meaning != MEANING_TERRITORY || setting_get(list_mapping(a, LIST_TERRITORIES), "territory"))
                return false;
        return !territory_field_find(evidence->sample, evidence->plan, evidence->roster, evidence->now).leaf;
}

static bool column_guess_and_ask(InitRun *x, const ListQuestion *question)
{
        InitAnswers *a = &x->answers;
        const TableProfile *profile = &a->tables[question->list].profile;
        const bool applies = question_applies(a, question);
        if (!applies && question->meaning != MEANING_TERRITORY)
                return true;

        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const WallTime now = clock_wall();
        const Roster roster = init_roster_read(x->config, a, now, scratch);
        const ColumnEvidence evidence = { &roster, &x->input.sample, &x->source, now };
        if (!applies && !territories_match_no_response(question, a, &evidence))
                return true;
        const ColumnGuess guess = column_guess(profile, question->meaning, &evidence);
        const bool needs_guess = !applies || question->when == ASK_IF_GUESSED;
        if (needs_guess && guess.certainty == CERTAINTY_NONE)
                return true;
        if (guess.certainty == CERTAINTY_POSSIBLE && question->meaning == MEANING_LEAVING_DATE &&
            !x->prompt.is_interactive)
                a->possible_leaving_date = guess.columns[0]->heading;
        return column_ask(&x->prompt, a, question, guess);
}

static bool region_ask(InitPrompt *p, InitAnswers *a)
{
        static const ColumnQuestion QUESTION = { "region", "the territory's region, for scores and reports by region" };
        InitTable *table = &a->tables[LIST_TERRITORIES];
        const ColumnGuess guess = column_guess(&table->profile, MEANING_REGION, &(ColumnEvidence){ 0 });
        ColumnChoice choice;
        if (a->is_region_decided || guess.certainty == CERTAINTY_NONE)
                return true;
        if (!init_column_choose(p, table, &QUESTION, guess, &choice))
                return false;
        if (choice.count > 0)
                lookup_plan_add_text(&a->territory_lookup, TEXT("region"), choice.columns[0]->heading, p->q->arena);
        return true;
}

/* The copy is UTF-8, but the configuration names the encoding, so that the next export can replace the copy. */
static bool list_file_read(InitRun *x, ListId list, Text path, Text *ret)
{
        Arena *arena = x->q->arena;
        Setting *options = x->answers.table_options;
        Text encoding = TEXT_NONE;
        if (!init_table_file_read(x->q, path, x->args->encoding, ret, &encoding))
                return false;
        if (!encoding.data)
                return true;
        Setting *encodings =
                setting_child(options, "encodings") ?: setting_add(arena, options, TEXT("encodings"), SETTING_GROUP);
        setting_add(arena, encodings, text_from(list_name(list)), SETTING_TEXT)->text = encoding;
        return true;
}

bool init_columns_ask(InitRun *x)
{
        Request *q = x->q;
        InitAnswers *a = &x->answers;
        a->encoding = x->args->encoding;
        if (!list_file_read(x, LIST_PEOPLE, x->args->people, &a->people) ||
            !list_file_read(x, LIST_TERRITORIES, x->args->territories, &a->territories))
                return false;
        for (size_t i = 0; i < COUNT_OF(TABLES); i++)
                list_profile_read(a, TABLES[i], q->arena);
        for (size_t i = 0; i < x->args->column.count; i++)
                if (!column_flag_apply(q, a, x->args->column.texts[i]))
                        return false;
        /* The flags have changed which columns are taken. */
        for (size_t i = 0; i < COUNT_OF(TABLES) && x->args->column.count > 0; i++)
                list_profile_read(a, TABLES[i], q->arena);

        for (size_t i = 0; i < COUNT_OF(QUESTIONS); i++)
                if (!column_guess_and_ask(x, &QUESTIONS[i]))
                        return false;
        return region_ask(&x->prompt, a);
}

bool init_chat_column_ask(InitPrompt *p, InitAnswers *a, const char *help)
{
        const char *content = arena_textf(p->q->arena, "the chat ID for mentions, which is %s", help).data;
        const ListQuestion question = { LIST_PEOPLE, PERSON_CHAT_NAME, MEANING_NONE, ASK_IF_UNUSED, content };
        return !question_applies(a, &question) || column_ask(p, a, &question, (ColumnGuess){ 0 });
}

/* ---- Results ---- */

Text init_table_copy(Arena *arena, const InitAnswers *a, ListId list, Text file, Report *report)
{
        const CsvLayout layout = list_layout(a, list, arena);
        const Text content = list_content(a, list);
        if (!content.data)
                return TEXT_NONE;
        CsvTable left_out = { 0 };
        const Text copy = csv_copy_used_columns(arena, file, content, &layout, a->table_options, report, &left_out);
        for (size_t i = 0; i < left_out.count; i++)
                report_warning(report, file, left_out.rows[i].line, "%s (the row is not copied)",
                               left_out.rows[i].fault);
        return copy.data ? copy : content;
}

static void list_mapping_print(const InitPrompt *p, const InitAnswers *a, ListId list)
{
        const Setting *mapping = list_mapping(a, list);
        if (!mapping || !mapping->first)
                return;
        fprintf(p->out, "\nColumns of the %s file that are read under another name (see --column):\n", list_name(list));
        for (const Setting *column = mapping->first; column; column = column->next) {
                fprintf(p->out, "  %-10.*s ", TEXT_ARG(column->name));
                for (const Setting *item = NULL; (item = setting_item(column, item));)
                        fprintf(p->out, " %s",
                                text_is(item->text, "-") ? "none" : report_quote(p->q->arena, item->text));
                fputc('\n', p->out);
        }
}

void init_columns_print(const InitPrompt *p, const InitAnswers *a)
{
        for (size_t i = 0; i < COUNT_OF(TABLES); i++) {
                /* A mapping may have freed a column that has a standard heading. */
                const CsvHeader header = list_header_read(a, TABLES[i], p->q->arena);
                const InitTable *table = &a->tables[TABLES[i]];
                for (size_t j = 0; j < MIN_OF(header.count, table->profile.count); j++)
                        table->profile.columns[j].is_taken = header.is_taken[j];
                list_mapping_print(p, a, TABLES[i]);
                init_table_unused_print(p, table, "COLUMN");
        }
}
