#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>

#include "config/csv.h"

#define TEST(subject, claim) static void subject##_##claim(void **state UNUSED)

static const CsvColumn COLUMNS[] = { { "id", true, "" }, { "name", false, "" }, { "note", false, "" } };

static const CsvLayout LAYOUT = { "things", COLUMNS, COUNT_OF(COLUMNS) };

static Arena *arena;
static Report *report;

static int setup(void **state UNUSED)
{
        arena = arena_new(4096);
        report = report_new();
        return 0;
}

static int teardown(void **state UNUSED)
{
        arena = arena_free(arena);
        report = report_free(report);
        return 0;
}

static CsvTable read(Text content)
{
        CsvTable table = { 0 };
        assert_int_equal(csv_read(arena, TEXT("x.csv"), content, &LAYOUT, NULL, report, &table), 0);
        assert_int_equal(report->count, 0);
        return table;
}

static void refuse(Text content, unsigned line, const char *message)
{
        CsvTable table;
        size_t before = report->count;
        assert_int_equal(csv_read(arena, TEXT("x.csv"), content, &LAYOUT, NULL, report, &table), -EINVAL);
        assert_int_equal(report->count, before + 1);
        assert_int_equal(report->problems[before].line, line);
        assert_true(text_is(report->problems[before].message, message));
}

#define assert_cell(table, row, column, expected) assert_true(text_is((table).rows[row].cells[column], expected))

TEST(cells, are_found_by_the_names_of_their_columns)
{
        CsvTable table = read(TEXT("note,id\nhello,1\n,2\n"));
        assert_int_equal(table.count, 2);
        assert_cell(table, 0, 0, "1");
        assert_cell(table, 0, 2, "hello");
        assert_null(table.rows[0].cells[1].data);
        assert_true(table.rows[1].cells[2].data && table.rows[1].cells[2].len == 0);
}

TEST(quoted_cells, keep_commas_quotes_and_lines)
{
        CsvTable table = read(TEXT("id,name\n\"a,b\",\"say \"\"yes\"\"\"\n\"two\r\nlines\",x\n3,\"\"\n"));
        assert_int_equal(table.count, 3);
        assert_cell(table, 0, 0, "a,b");
        assert_cell(table, 0, 1, "say \"yes\"");
        assert_cell(table, 1, 0, "two\r\nlines");
        assert_int_equal(table.rows[1].line, 3);
        assert_int_equal(table.rows[2].line, 5);
}

TEST(lines, end_as_any_system_ends_them)
{
        CsvTable table = read(TEXT("\xef\xbb\xbfid,name\r\n1,a\r2,b\n\n\r\n3,c"));
        assert_int_equal(table.count, 3);
        assert_cell(table, 2, 1, "c");
        assert_int_equal(table.rows[1].line, 3);
        assert_int_equal(table.rows[2].line, 6);
}

TEST(rows, that_a_spreadsheet_adds_are_left_out)
{
        CsvTable table =
                read(TEXT("id,name,,\n1,a,,\n,,,\n , ,\t,\n2,b,,,,,\n,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,\n"));
        assert_int_equal(table.count, 2);
        assert_cell(table, 1, 0, "2");
}

TEST(files, that_end_early_are_refused_where_they_begin)
{
        refuse(TEXT(""), 0, "the file is empty; its first row must contain the column headings");
        refuse(TEXT("\n,,\n"), 0, "the file is empty; its first row must contain the column headings");
        refuse(TEXT("id\n1\n\"2\n3\n"), 3, "missing closing quote");
        refuse(TEXT("id\n\""), 2, "missing closing quote");
}

TEST(rows, that_are_too_wide_or_truncated_are_refused)
{
        refuse(TEXT("id,name\n1,a\n2"), 3,
               "the last row has only 1 of 2 cells and no final line break; the file seems to be truncated");
        refuse(TEXT("id,name\n1,a\n\n2"), 4,
               "the last row has only 1 of 2 cells and no final line break; the file seems to be truncated");
        refuse(TEXT("id,name\n1,a,x\n"), 2,
               "this row has 3 cells, but the header has 2; put quotes around cells that contain the separator");
}

TEST(rows, around_the_table_are_skipped)
{
        static const char *const files[] = {
                "Staff, by name\n\nID;Name\n1;a\n2\n\nConfidential\nExample, Ltd",
                "id|name\n--|----\n1|a\n2|NULL\n(2 rows)\n",
                "id,name\n# new in May\n1, \"a\" \nid,name\n2,\nTotal,2\n",
                "id,name\n1,a\n\n2,\n",
        };
        for (size_t i = 0; i < COUNT_OF(files); i++) {
                CsvTable table = read(text_from(files[i]));
                assert_int_equal(table.count, 2);
                assert_cell(table, 0, 1, "a");
                assert_cell(table, 1, 0, "2");
                assert_cell(table, 1, 1, "");
        }
}

/* Past the last column that is kept, only what is empty may stand. */
TEST(rows, of_great_width_are_counted_not_kept)
{
        Buffer b = buffer_in(arena);
        buffer_put_literal(&b, "id,name\n1,a");
        for (int i = 0; i < 200; i++)
                buffer_put_literal(&b, ",");
        buffer_put_literal(&b, "x\n");
        refuse(buffer_text(&b), 2,
               "this row has 202 cells, but the header has 2; put quotes around cells that contain the separator");
}

#define CASE(test) cmocka_unit_test_setup_teardown(test, setup, teardown)

int main(void)
{
        const struct CMUnitTest tests[] = {
                CASE(cells_are_found_by_the_names_of_their_columns),
                CASE(quoted_cells_keep_commas_quotes_and_lines),
                CASE(lines_end_as_any_system_ends_them),
                CASE(rows_that_a_spreadsheet_adds_are_left_out),
                CASE(files_that_end_early_are_refused_where_they_begin),
                CASE(rows_that_are_too_wide_or_truncated_are_refused),
                CASE(rows_around_the_table_are_skipped),
                CASE(rows_of_great_width_are_counted_not_kept),
        };
        return cmocka_run_group_tests_name("csv", tests, NULL, NULL);
}
