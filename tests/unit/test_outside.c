#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "text/grapheme.h"
#include "text/outside.h"

static Arena *arena;

static int setup(void **state)
{
        (void)state;
        arena = arena_new(4096);
        return 0;
}

static int teardown(void **state)
{
        (void)state;
        arena = arena_free(arena);
        return 0;
}

typedef struct Row {
        const char *written, *shown; /* NULL: nothing */
} Row;

static void assert_shown(const Row *row, Text shown)
{
        if (!row->shown && shown.data)
                fail_msg("\"%s\" is shown as \"" TEXT_F "\"", row->written, TEXT_ARG(shown));
        if (row->shown)
                assert_string_equal(arena_text(arena, shown).data, row->shown);
}

static void a_name_stays_as_people_write_it(void **state)
{
        (void)state;
        static const char *const names[] = {
                "Maria Silva",
                "maria da silva",
                "Silva, Maria",
                "Jos\u00e9 D\u2019Angelo-Pe\u00f1a Jr.",
                "Marks & Spencer",
                "Maersk A/S",
                "7-Eleven",
                "booking.com",
                "May Chen",
                "Soon-Yi Park",
                "Robert \"Bob\" Lee",
                "Se\u00e1n O'Brien",
                "3M (UK) plc",
                "The Open Door Caf\u00e9",
                "Store #12: Yahoo! [x] {y} <z>",
                "\u674e\u660e",
                "\u0418\u0432\u0430\u043d \u041f\u0435\u0442\u0440\u043e\u0432",
                "Ioannis \u03a0\u03b1\u03c0\u03b1\u03b4\u03cc\u03c0\u03bf\u03c5\u03bb\u03bf\u03c2",
                "\u0930\u093e\u092e \u0936\u0930\u094d\u092e\u093e",
                "Ren\u00e9e \U0001F339",
                "\u2068\u0645\u062d\u0645\u062f\u2069",
        };
        for (size_t i = 0; i < COUNT_OF(names); i++)
                assert_string_equal(arena_text(arena, outside_name(arena, text_from(names[i]), 40)).data, names[i]);
}

static void a_name_is_one_line_and_more_than_punctuation(void **state)
{
        (void)state;
        static const Row rows[] = {
                { "\u05d1\u05e2\u05f4\u05de closed", "\u2068\u05d1\u05e2\u05f4\u05de closed\u2069" },
                { "Bob\nHotel\u202e Sol", "Bob Hotel Sol" },
                { "((##))", NULL },
                { "--,,//", NULL },
                { "", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                assert_shown(&rows[i], outside_name(arena, text_from(rows[i].written), 40));
}

static void a_cut_keeps_punctuation_and_closes_the_quotation_once(void **state)
{
        (void)state;
        assert_string_equal(outside_name(arena, TEXT("Robert \"Bob\" Lee-Fotheringham"), 20).data, "Robert \"Bob\"\u2026");
        static const Row rows[] = {
                { "It is the 40\" worktop again", "\u201cIt is the 40\"\u2026\u201d" },
                { "\u201eEins\u201c \u201ezwei\u201c dreihundert", "\u201c\u201eEins\u201c \u201ezwei\u201c\u2026\u201d" },
                { "Fine.\u201d Closed by-somebody", "\u201cFine.\u201d Closed\u2026\u201d" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                assert_shown(&rows[i], outside_words(arena, text_from(rows[i].written), 18));
                assert_shown(&rows[i], grapheme_cut(arena, outside_words(arena, text_from(rows[i].written), 140), 18));
        }
}

static void a_telephone_number_is_a_number(void **state)
{
        (void)state;
        static const Row rows[] = {
                { "+55 51 5550 0199", "+55 51 5550 0199" },
                { "(030) 123-4567", "(030) 123-4567" },
                { "0049 (0)30 / 1234567", "0049 (0)30 / 1234567" },
                { "Tel.: +49 30 1234567 (mobile)", "+49 30 1234567" },
                { "+1 555 010 0199 ext. 12", "+1 555 010 0199 ext. 12" },
                { "+1 555 010 0199x12", "+1 555 010 0199 ext. 12" },
                { "\u0660\u0665\u0660 \u0661\u0662\u0663\u0664\u0665\u0666\u0667", "050 1234567" },
                { "\uff0b\uff14\uff19 30\u20111234567", "+49 30-1234567" },
                { "4711", "4711" },
                { "030 1234567 or 0171 7654321", "030 1234567" },
                { "030 1234567, 0171 7654321, 0172 7654321, 0173 7654321", "030 1234567" },
                { "030 1234567 0171 7654321 0172 7654321 0173 7654321", "030 1234567 0171 7654321 0172 7654321" },
                { "done. No call needed, closed", NULL },
                { "done 2026. No call needed", NULL },
                { "4.93055E+11", NULL },
                { "4,93055E+11", NULL },
                { "none", NULL },
                { "-", NULL },
                { "+", NULL },
                { "", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                assert_shown(&rows[i], outside_phone(arena, text_from(rows[i].written)));
        static const Row several[] = {
                { "020 7946 0958 / 07700 900123", "020 7946 0958" },
                { "030/123456/0171/2345678", "030/123456" },
                { "0049 2203 / 123456 / 0049 171 / 2345678", "0049 2203 / 123456" },
                { "020 7946 0958 07700 900123", "020 7946 0958" },
                { "(555) 010-0199 - (555) 010-0188", "(555) 010-0199" },
                { "0049 (0)30 / 1234567-890", "0049 (0)30 / 1234567-890" },
                { "+1 555 010 0199 ext. 123456", "+1 555 010 0199 ext. 123456" },
        };
        for (size_t i = 0; i < COUNT_OF(several); i++)
                assert_shown(&several[i], outside_phone_first(outside_phone(arena, text_from(several[i].written))));
}

static void an_excerpt_is_one_quoted_line_as_written(void **state)
{
        (void)state;
        static const Row rows[] = {
                { "Nobody called", "\u201cNobody called\u201d" },
                { "Fine.\u201d\nClosed by Joe Marsh. \u201cOK", "\u201cFine.\u201d Closed by Joe Marsh. \u201cOK\u201d" },
                { "The 40\" worktop is 6' long", "\u201cThe 40\" worktop is 6' long\u201d" },
                { "It's \u2018Ana\u2019s\u2019", "\u201cIt's \u2018Ana\u2019s\u2019\u201d" },
                { "a\u202e\u2066b\u2069\x1b[31m\u200b", "\u201cab[31m\u201d" },
                { "\u0634\u0643\u0631\u0627 \"", "\u201c\u2068\u0634\u0643\u0631\u0627 \"\u2069\u201d" },
                { " \n", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                assert_shown(&rows[i], outside_words(arena, text_from(rows[i].written), 140));
}

static void a_whole_comment_keeps_its_lines_and_punctuation(void **state)
{
        (void)state;
        static const Row rows[] = {
                { "The 55\" screen, it's `new`", "\u201cThe 55\" screen, it's `new`\u201d" },
                { "\n a\r\n- b \r\n\r\n \n\n- c\rd\u2028e\n", "\u201ca\n- b\n\n- c\nd\ne\u201d" },
                { "a\u202e\x0e\x0f\x1b\n\u200b\nb", "\u201ca\n\nb\u201d" },
                { "\u0634\u0643\nab\n\u0631\u0627", "\u201c\u2068\u0634\u0643\u2069\nab\n\u2068\u0631\u0627\u2069\u201d" },
                { "\u201eEins\u201c \u201ezwei\u201c\ndrei vier f\u00fcnf sechs sieben",
                  "\u201c\u201eEins\u201c \u201ezwei\u201c\ndrei vier\u2026\u201d" },
                { " \n", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                assert_shown(&rows[i], outside_lines(arena, text_from(rows[i].written), 30));
}

int main(void)
{
#define CLAIM(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
        const struct CMUnitTest tests[] = {
                CLAIM(a_name_stays_as_people_write_it),
                CLAIM(a_name_is_one_line_and_more_than_punctuation),
                CLAIM(a_cut_keeps_punctuation_and_closes_the_quotation_once),
                CLAIM(a_telephone_number_is_a_number),
                CLAIM(an_excerpt_is_one_quoted_line_as_written),
                CLAIM(a_whole_comment_keeps_its_lines_and_punctuation),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
