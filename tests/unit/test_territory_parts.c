#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>

#include "roster/people.h"

#define NOW ((WallTime){ 100 })
#define ROW(pattern)                                            \
        {                                                       \
                TEXT(pattern), TEXT("ana"), .until = WALL_NEVER \
        }

static Roster roster_of(Territory *rows, size_t count, Arena *arena)
{
        qsort(rows, count, sizeof(*rows), territory_order);
        Roster roster = { .territories = rows, .territory_count = count };
        roster_index_territories(&roster, arena);
        return roster;
}

static void the_narrowest_row_wins(void **state UNUSED)
{
        Territory rows[] = {
                ROW("01000-19999"),
                ROW("10000 \u2013 14999"),
                ROW("1*"),
                ROW("101*"),
                ROW("10115"),
                ROW("60*, 61*; 63000-63499,"),
                ROW("North, South"),
                ROW("South"),
                ROW("DE-NW"),
                ROW("N1 *, E1 *"),
                ROW("N10-N19"),
                ROW("AT 1000-AT 1999"),
                ROW("K0A-K9Z"),
                ROW("7*"),
                ROW("70000-79999"),
                ROW("*"),
                { TEXT("80000-89999"), TEXT("ana"), .until = NOW },
        };
        static const char *const CASES[][2] = {
                { "01000", "01000-19999" },
                { "00999", "*" },
                { "19999", "1*" },
                { "14999", "10000 \u2013 14999" },
                { "10001-2345", "10000 \u2013 14999" },
                { "114 55", "10000 \u2013 14999" },
                { "10117", "101*" },
                { "10115", "10115" },
                { "0500", "*" },
                { "05A00", "*" },
                { "61348", "60*, 61*; 63000-63499," },
                { "63499", "60*, 61*; 63000-63499," },
                { "62000", "*" },
                { "NORTH", "North, South" },
                { "Northern", "*" },
                { "south", "South" },
                { "north, south", "North, South" },
                { "01000-19999", "01000-19999" },
                { "FR", "*" },
                { "de-nw", "DE-NW" },
                { "n1 2ab", "N1 *, E1 *" },
                { "N12 2AB", "N10-N19" },
                { "E14 5AB", "*" },
                { "at 1010", "AT 1000-AT 1999" },
                { "K1A 0B1", "K0A-K9Z" },
                { "70173", "7*" },
                { "80331", "*" },
        };
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Roster roster = roster_of(rows, COUNT_OF(rows), arena);
        for (size_t i = 0; i < COUNT_OF(CASES); i++) {
                const Text found = roster_territory(&roster, text_from(CASES[i][0]), NOW)->pattern;
                if (!text_is(found, CASES[i][1]))
                        fail_msg("%s is in %s", CASES[i][0], found.data);
        }
}

/* Each range has a width of its own, so the first that contains a code is the narrowest. */
static void random_ranges_agree_with_a_linear_search(void **state UNUSED)
{
        enum {
                ROWS = 40,
                CODES = 1000
        };
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        for (unsigned seed = 1; seed <= 30; seed++) {
                Territory rows[ROWS];
                Text expected[CODES] = { 0 };
                unsigned chance = seed;
                for (int i = 0; i < ROWS; i++) {
                        const int width = i + i * i / 8, low = rand_r(&chance) % (CODES - width);
                        rows[i] = (Territory){ arena_textf(arena, "%03d-%03d", low, low + width), .until = WALL_NEVER };
                        for (int code = low; code <= low + width; code++)
                                expected[code] = expected[code].data ? expected[code] : rows[i].pattern;
                }
                const Roster roster = roster_of(rows, ROWS, arena);
                for (int code = 0; code < CODES; code++) {
                        const Territory *row = roster_territory(&roster, arena_textf(arena, "%03d99", code), NOW);
                        if ((row ? row->pattern.data : NULL) != expected[code].data)
                                fail_msg("seed %u, code %d", seed, code);
                }
        }
}

typedef struct Example {
        const char *rows;   /* separated by '|' */
        const char *values; /* likewise; each belongs to the first row */
} Example;

static void examples_check(const Example *examples, size_t count)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        for (const Example *e = examples; e < examples + count; e++) {
                Territory rows[8];
                size_t row_count = 0;
                for (Text rest = text_from(e->rows), pattern; text_split(&rest, '|', &pattern);)
                        rows[row_count++] = (Territory){ pattern, .until = WALL_NEVER };
                const Text expected = rows[0].pattern;
                const Roster roster = roster_of(rows, row_count, arena);
                for (Text rest = text_from(e->values), value; text_split(&rest, '|', &value);) {
                        const Territory *row = roster_territory(&roster, value, NOW);
                        if (!row || row->pattern.data != expected.data)
                                fail_msg("among %s, " TEXT_F " is in " TEXT_F, e->rows, TEXT_ARG(value),
                                         TEXT_ARG(row ? row->pattern : TEXT("none")));
                }
        }
}

static void postcodes_match_as_customers_type_them(void **state UNUSED)
{
        static const Example EXAMPLES[] = {
                { "86|80-89|94", "86150|86 150| 86150 |D-86150|d 86150|D86150|DE 86150|DE-86150|86150 Augsburg" },
                { "94|80-89|*", "94032" },
                { "94, 86|80-89|*", "94032|86150" },
                { "*|80-89|20-29|10-19", "I-20121|CH-8001|A-1010|8" },
                { "*|21-39", "2A004" },
                { "*|86|94", "86150" },
                { "DE 86|DE 80-DE 89|DE *|86", "DE 86150|de86150|DE D-86150|DE 86 150" },
                { "FR *|70-79|75008", "FR 75008|FR F-75008" },
                { "AT 10|AT 10-AT 19", "AT 1010" },
                { "10001|10000-14999", "10001-2345|100012345|10001 2345|US 10001-2345" },
                { "10001|1*", "10001-2345|100012345|10001 2345|10001\u20132345" },
                { "1*|10001", "100012|10002-0001" },
                { "75008|75*", "75 008|F-75008|75008 Paris|F-75008 Paris Cedex 08" },
                { "2A|2B|01-19|21-95", "2A004|20000|20167|F-20000" },
                { "2B|2A|01-95", "2B033|20200|20600" },
                { "20|21-95", "2A004|2B033|20000" },
                { "B6*|B62*|B*", "B6 2AB|b6 2ab|B62AB|b62ab| B6  2AB|B6|GB B62AB|B6-2AB" },
                { "B62*|B6*|B*", "B62 8AA|B628AA|B62" },
                { "B6*, X|B62*, Y", "B6 2AB|B62AB" },
                { "LS*|LS1-LS9", "LS27 8AA|LS278AA|LS2 78AA|LS27" },
                { "LS1-LS9|LS*", "LS2 7AA|LS27AA|LS2" },
                { "N1 *|N12 *|N*", "N12AB|N1 2AB|n12ab|GB N12AB|UK-N1 2AB|N1C 4AG" },
                { "N1|N12|N*", "N12AB|N1 2AB|N1 2AB London" },
                { "N*|N1|N1 *", "N12 8AA|N128AA" },
                { "N1*|N*", "N12 8AA" },
                { "N10-N22|N1*", "N12 8AA" },
                { "N1 2*|N1|N12*", "N12AB|N1 2AB" },
                { "GB N1 *|GB N12*|GB *", "GB N12AB|gb n1 2ab" },
                { "SW1|SW10-SW20|SW*", "SW1A1AA|SW1A 1AA|SW 1A 1AA" },
                { "EC1A|EC1|EC1-EC4", "EC1A 1BB|EC1A1BB" },
                { "B|BA, BS|B*|*", "B1 1AA|b628aa|GB B6 2AB|B" },
                { "BA, BS|B|*", "BA1 1AA|bs161aa" },
                { "*|B|E|DE", "BT1 1AA|EH1 1AA|B 12|Bath|DE 86150|DE86150" },
                { "B1*|B", "B12 8AA" },
                { "GB B|GB *", "GB B1 1AA" },
                { "DE1|DE10-DE19|10-19", "DE1 2AB|DE12AB|GB DE12AB" },
        };
        examples_check(EXAMPLES, COUNT_OF(EXAMPLES));
}

static void names_keep_their_owners(void **state UNUSED)
{
        static const Example EXAMPLES[] = {
                { "*|North|DE-NW|DE *", "North East|North-East|DE-NW-1|DE|Denmark" },
                { "EMEA-*|EMEA*|*", "EMEA-North|emea \u2013 1" },
                { "DE-*|80-89", "DE-86150" },
                { "T-*|T-7|80-89", "T-70" },
                { "T-7 *|T-7", "T-7 North" },
                { "R12*|R1*", "R12NW|R12 NW" },
                { "N12*|N1*", "N12 NW" },
                { "aB*|ab*", "aBc" },
                { "ab*|aB*", "abC" },
                { "Washington|Washington, D.C.", "Washington|washington" },
                { "01-12, 03-04|01-02", "01-12" },
                { "07-04|01-12", "07-04" },
                { "\u041c\u043e\u0441*|\u041c*", "\u043c\u043e\u0441\u043a\u0432\u0430" },
        };
        examples_check(EXAMPLES, COUNT_OF(EXAMPLES));
}

static void a_range_of_districts_may_run_from_one_digit_to_two(void **state UNUSED)
{
        static const Example EXAMPLES[] = {
                { "B1-B49|B50-B99|B*|*", "B1 1AA|b92ab|B10 0AA|B49 5AA|B495AA|GB B5 4AA|B7|B1-B49|b1-b49" },
                { "CV, B3 \u2013 B49|B|*", "B3 1AA|B12 8AA|B3-B49" },
                { "GB LS1-GB LS29|GB *", "GB LS2 7AA|GB LS27 8AA" },
                { "*|B3-B49", "B2 4AA|B50 4AA|BT1 1AA" },
                { "B15|B1-B49", "B15 2TT" },
                { "N1-N12|N1-N22", "N5 1AA|N12 1AA" },
                { "LS10-LS17|LS1-LS14", "LS12 1AA" },
                { "SS0-SS17|*", "SS0 7AA|SS17 0AA" },
                { "*|B1-BA49|B1-B09|1-49|B1-B100", "B5 4AA|BA2 1AA|5|20" },
        };
        examples_check(EXAMPLES, COUNT_OF(EXAMPLES));
}

static void a_code_matches_by_its_first_part(void **state UNUSED)
{
        static const Example EXAMPLES[] = { { "01-12|*", "07-04" }, { "R1|*", "R1-North" }, { "N1 *|*", "N1" } };
        examples_check(EXAMPLES, COUNT_OF(EXAMPLES));
}

/* The oracle knows postcodes only as numbers: an item covers those from `first` to `last`. */
typedef struct Covered {
        int first, last;
        Text item;
} Covered;

static Covered numeric_item(unsigned *seed, Arena *arena)
{
        static const int UNITS[] = { 1000, 100, 1 }, DIGITS[] = { 2, 3, 5 };
        const int precision = rand_r(seed) % 3, unit = UNITS[precision], digits = DIGITS[precision];
        const int low = (8000 + rand_r(seed) % 4000) / unit, form = rand_r(seed) % 4;
        const int high = form < 2 ? low : low + 1 + rand_r(seed) % (unit == 1 ? 500 : 4);
        return (Covered){ low * unit, (high + 1) * unit - 1,
                          form < 2 ? arena_textf(arena, "%0*d%s", digits, low, form ? "*" : "")
                                   : arena_textf(arena, "%0*d%s%0*d", digits, low, form == 2 ? "-" : " \u2013 ", digits,
                                                 high) };
}

static Text numeric_typed(unsigned *seed, int code, Arena *arena)
{
        static const char *const BEFORE[] = { "", " ", "D-", "f-", "DE ", "US " };
        static const char *const AFTER[] = { "", " ", "-2345", " 2345", "2345", " Paris" };
        const char *before = BEFORE[rand_r(seed) % 6], *gap = rand_r(seed) % 4 ? "" : " ";
        return arena_textf(arena, "%s%02d%s%03d%s", before, code / 1000, gap, code % 1000, AFTER[rand_r(seed) % 6]);
}

/* A British district is 100 times its area's place here, plus its number. */
static const char *const AREAS[] = { "B", "LS", "N", "NE" };

static Covered british_item(unsigned *seed, Arena *arena)
{
        const int area = rand_r(seed) % 4, low = 1 + rand_r(seed) % 25, form = rand_r(seed) % 3;
        const int high = form < 2 ? low : low + rand_r(seed) % (30 - low);
        return (Covered){ area * 100 + low, area * 100 + high,
                          form < 2 ? arena_textf(arena, "%s%d%s", AREAS[area], low, form ? " *" : "")
                                   : arena_textf(arena, "%s%d-%s%d", AREAS[area], low, AREAS[area], high) };
}

static Text british_typed(unsigned *seed, int code, Arena *arena)
{
        static const char *const BEFORE[] = { "", " ", "GB " }, *const GAPS[] = { "", " ", "  " };
        const char *before = BEFORE[rand_r(seed) % 3], *gap = GAPS[rand_r(seed) % 3];
        const Text text =
                arena_textf(arena, "%s%s%d%s%dAB", before, AREAS[code / 100], code % 100, gap, rand_r(seed) % 10);
        return rand_r(seed) % 2 ? arena_lower(arena, text) : text;
}

enum {
        ITEMS = 24,
        ITEMS_PER_LIST = 3
};

/* Of the narrowest item that covers the code; INT32_MAX: none does. */
static int narrowest_span(const Covered *items, size_t count, int code)
{
        int span = INT32_MAX;
        for (const Covered *c = items; c < items + count; c++)
                if (c->first <= code && code <= c->last && c->last - c->first < span)
                        span = c->last - c->first;
        return span;
}

static void random_table_check(unsigned first_seed, bool is_british, size_t per_row, Arena *arena)
{
        unsigned seed = first_seed;
        Covered items[ITEMS];
        Territory rows[ITEMS + 1] = { ROW("98-99") }; /* so that the table has a range */
        size_t count = 1;
        for (size_t i = 0; i < ITEMS; i++) {
                items[i] = (is_british ? british_item : numeric_item)(&seed, arena);
                Territory *row = i % per_row == 0 ? &rows[count++] : &rows[count - 1];
                row->pattern = arena_join(arena, row->pattern, i % per_row ? TEXT(", ") : TEXT(""), items[i].item);
                row->owner = arena_textf(arena, "%zu", i - i % per_row); /* its first item */
                row->until = WALL_NEVER;
        }
        const Roster roster = roster_of(rows, count, arena);
        for (int n = 0; n < 200; n++) {
                const Covered *near = &items[rand_r(&seed) % ITEMS];
                const int code = (n % 2 ? near->first : near->last) + rand_r(&seed) % 3 - 1;
                const Text typed = (is_british ? british_typed : numeric_typed)(&seed, code, arena);
                const Territory *row = roster_territory(&roster, typed, NOW);
                const int span =
                        row ? narrowest_span(&items[strtol(row->owner.data, NULL, 10)], per_row, code) : INT32_MAX;
                if (span != narrowest_span(items, ITEMS, code) || (row && span == INT32_MAX))
                        fail_msg("seed %u: \"%s\" is in %s", first_seed, typed.data, row ? row->pattern.data : "none");
        }
}

static void typed_postcodes_go_where_their_numbers_belong_in_rows_and_in_lists(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        for (unsigned seed = 1; seed <= 200; seed++, arena_reset(arena)) {
                random_table_check(seed, seed % 2, 1, arena);
                random_table_check(seed, seed % 2, ITEMS_PER_LIST, arena);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(the_narrowest_row_wins),
                cmocka_unit_test(random_ranges_agree_with_a_linear_search),
                cmocka_unit_test(postcodes_match_as_customers_type_them),
                cmocka_unit_test(names_keep_their_owners),
                cmocka_unit_test(a_range_of_districts_may_run_from_one_digit_to_two),
                cmocka_unit_test(a_code_matches_by_its_first_part),
                cmocka_unit_test(typed_postcodes_go_where_their_numbers_belong_in_rows_and_in_lists),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
