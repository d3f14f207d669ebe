#include "init_table.h"

#include "base/encoding.h"
#include "ctl/input_file.h"
#include "text/sink.h"

enum {
        TABLE_MIB_MAX = 64
};

/* The table's reader names what is wrong with a binary file. */
static const char *content_check(ResponseFile *file, Text content)
{
        const bool is_binary = memchr(content.data, '\0', content.len) != NULL;
        const unsigned line = is_binary ? 0 : text_decode(file->arena, content, NULL).invalid_line;
        return line > 0 ? response_file_encoding_fault(file, line, content, NULL) : NULL;
}

bool init_table_file_read(Request *q, Text path, Text encoding, Text *ret, Text *ret_encoding)
{
        ResponseFile file;
        if (!path.data)
                return true;
        if (!input_file_open(q, path, (InputChoice){ .encoding = encoding }, INPUT_READ_AGAIN, &file))
                return false;
        const size_t bytes = MIN_OF((size_t)file.bytes, (size_t)TABLE_MIB_MAX << 20);
        char *data = arena_array(q->arena, char, bytes + 1);
        const char *fault = NULL;
        if (bytes < (size_t)file.bytes)
                fault = arena_textf(q->arena, "it is larger than %d MiB", TABLE_MIB_MAX).data;
        else if (fseek(file.file, 0, SEEK_SET) < 0 || fread(data, 1, bytes, file.file) < bytes)
                fault = "it could not be read to the end";
        else
                fault = content_check(&file, (Text){ data, bytes });
        *ret = text_without_bom((Text){ data, bytes });
        *ret_encoding = file.encoding ? encoding : TEXT_NONE;
        input_file_close(&file);
        return input_file_check(q, path, fault);
}

/* ---- Lists of columns ---- */

static const char *heading_printable(Arena *arena, const TableColumn *column)
{
        return sink_log(arena, column->heading).data;
}

Text init_table_menu_text(const InitTable *table)
{
        const TableProfile *t = &table->profile;
        Buffer b = buffer_in(t->arena);
        for (size_t i = 0; i < t->count; i++)
                if (t->columns[i].heading.len > 0)
                        buffer_putf(&b, "\n  %2zu  %-28s  %s", i + 1, heading_printable(t->arena, &t->columns[i]),
                                    sample_example_text(t->arena, table_column_example(t, &t->columns[i])));
        return buffer_text(&b);
}

void init_table_list(InitTable *table)
{
        if (!table->is_listed)
                fprintf(stderr, "The %s file has these columns:%s\n", table->name, init_table_menu_text(table).data);
        table->is_listed = true;
}

Text init_table_unused_text(const InitTable *table)
{
        const TableProfile *t = &table->profile;
        Buffer b = buffer_in(t->arena);
        for (const TableColumn *column = t->columns; column < t->columns + t->count; column++)
                if (!column->is_taken && column->heading.len > 0)
                        buffer_putf(&b, "%s%s", b.len > 0 ? ", " : "", report_quote(t->arena, column->heading));
        return buffer_text(&b);
}

void init_table_unused_print(const InitPrompt *p, const InitTable *table, const char *key)
{
        const Text unused = init_table_unused_text(table);
        if (unused.len > 0)
                fprintf(p->out,
                        "Unused columns, which are not copied to %s.csv: %s.\n"
                        "To use one, run init with --column %s.%s=HEADING.\n",
                        table->name, unused.data, table->name, key);
}

/* ---- Choosing a column ---- */

TableColumn *init_flag_column_find(Request *q, const InitTable *table, Text flag, Text heading)
{
        TableColumn *column = table_profile_find(&table->profile, heading);
        if (!column)
                (void)request_fail(q, ERROR_USAGE, "--column %s requires a --%s file with that heading%s" TEXT_F,
                                   report_quote(q->arena, flag), table->name,
                                   table->profile.count > 0 ? "; the file has these columns:" : "",
                                   TEXT_ARG(init_table_menu_text(table)));
        return column;
}

/* Reads an answer, which is one heading or several column numbers. Returns false if any of them is unknown. */
static bool answer_read(const TableProfile *t, Text answer, ColumnChoice *ret)
{
        ColumnChoice choice = { { table_profile_find(t, answer) } };
        if (choice.columns[0]) {
                *ret = (ColumnChoice){ { choice.columns[0] }, 1 };
                return true;
        }
        for (Text part; text_split(&answer, ',', &part);)
                for (Text word; text_split(&part, ' ', &word);) {
                        if (word.len == 0)
                                continue;
                        TableColumn *column = table_profile_find(t, word);
                        if (!column || choice.count == CHOSEN_COLUMNS_MAX)
                                return false;
                        choice.columns[choice.count++] = column;
                }
        *ret = choice;
        return choice.count > 0;
}

/* Reads an answer, and returns NULL if it suits the question. Otherwise returns what is expected. */
static const char *answer_check(const TableProfile *t, const ColumnQuestion *question, Text answer, ColumnChoice *ret)
{
        if (!answer_read(t, answer, ret) || (ret->count > 1 && !question->takes_several))
                return "a column's number or heading";
        return question->accepts && !question->accepts(t, ret->columns[0]) ? question->expected : NULL;
}

/* On entry *choice holds the default. */
static bool column_prompt(InitPrompt *p, InitTable *table, const ColumnQuestion *question, ColumnChoice *choice)
{
        Arena *arena = p->q->arena;
        Buffer shown = buffer_in(arena);
        for (size_t i = 0; i < choice->count; i++)
                buffer_putf(&shown, "%s%s", i > 0 ? ", " : "", heading_printable(arena, choice->columns[i]));
        if (choice->count == 0 && !question->is_required)
                buffer_put_literal(&shown, "none");
        const Text fallback = buffer_text(&shown);
        const bool offers_none = choice->count > 0 && !question->is_required;
        const Text prompt = arena_textf(arena, "Which column contains %s?%s", question->content,
                                        offers_none ? " Enter its number, or none" : "");

        init_table_list(table);
        for (Text answer; prompt_line(p, prompt.data, fallback, &answer);) {
                ColumnChoice given = { 0 };
                if (fallback.len > 0 && text_equal(answer, fallback))
                        return true;
                const bool is_none = !question->is_required && text_is(answer, "none");
                const char *expected = is_none ? NULL : answer_check(&table->profile, question, answer, &given);
                if (!expected) {
                        *choice = given;
                        return true;
                }
                fprintf(stderr, "Please enter %s.\n", expected);
        }
        return false;
}

static bool missing_column_fail(const InitPrompt *p, const InitTable *table, const ColumnQuestion *question)
{
        return request_fail(p->q, ERROR_CONFIG,
                            "column \"%s\" is missing from the --%s file, so nothing was written. Add --column "
                            "%s.%s=HEADING for the column that contains %s, or run init in a terminal. The file has "
                            "these columns:" TEXT_F,
                            question->key, table->name, table->name, question->key, question->content,
                            TEXT_ARG(init_table_menu_text(table)));
}

static void defaults_note(InitPrompt *p, const InitTable *table, const ColumnQuestion *question,
                          const ColumnChoice *choice)
{
        for (size_t i = 0; i < choice->count; i++)
                buffer_putf(&p->defaults, "  --column %s.%s=%s\n", table->name, question->key,
                            report_quote(p->q->arena, choice->columns[i]->heading));
}

bool init_column_choose(InitPrompt *p, InitTable *table, const ColumnQuestion *question, ColumnGuess guess,
                        ColumnChoice *ret)
{
        ColumnChoice choice = { 0 };
        for (size_t i = 0; i < COUNT_OF(guess.columns) && guess.certainty >= CERTAINTY_LIKELY; i++)
                if (guess.columns[i])
                        choice.columns[choice.count++] = guess.columns[i];

        if (guess.certainty != CERTAINTY_SURE) {
                if (p->is_interactive && !column_prompt(p, table, question, &choice))
                        return false;
                if (!p->is_interactive)
                        defaults_note(p, table, question, &choice);
        }
        if (choice.count == 0 && question->is_required)
                return missing_column_fail(p, table, question);
        for (size_t i = 0; i < choice.count; i++)
                choice.columns[i]->is_taken = true;
        *ret = choice;
        return true;
}
