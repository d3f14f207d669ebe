#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <math.h>

#include "report/audit.h"

enum {
        CASES = 40,
        GROUPINGS = 4,
        NAMES = 6,
        GROUPS = 1 + GROUPINGS * NAMES,                   /* with the whole */
        CELLS = GROUPS + (GROUPINGS - 1) * NAMES * NAMES, /* the extra ones cross the first grouping with each other */
        AT_LEAST = 4,
};

typedef struct Sample {
        int count, names[CASES][GROUPINGS];
        bool is_in_next[CASES];
} Sample;

typedef struct Basis {
        double rows[CASES][CASES]; /* orthonormal */
        int count;
} Basis;

static uint64_t hash_of(uint64_t x)
{
        x = (x + 1) * UINT64_C(0x9e3779b97f4a7c15);
        x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
        return x ^ x >> 27;
}

/* A grouping mostly follows the one before, as a unit does a rep. */
static Sample sample_of(uint64_t seed)
{
        Sample s = { .count = 5 + (int)(hash_of(seed) % (CASES - 4)) };
        uint64_t dice = seed << 20;
        for (int i = 0; i < s.count; i++) {
                for (int by = 0; by < GROUPINGS; by++)
                        s.names[i][by] = by > 0 && hash_of(++dice) % 8 < (seed >> 2 * by) % 4 * 3
                                                 ? s.names[i][by - 1] * 2 / 3
                                                 : (int)(hash_of(++dice) % (2 + (seed + (uint64_t)by) % (NAMES - 1)));
                s.is_in_next[i] = hash_of(++dice) % 8 < seed % 9;
        }
        return s;
}

static bool is_in(const Sample *s, int i, int cell)
{
        if (cell < GROUPS)
                return cell == 0 || s->names[i][(cell - 1) / NAMES] == (cell - 1) % NAMES;
        cell -= GROUPS;
        return s->names[i][0] == cell % NAMES && s->names[i][1 + cell / NAMES / NAMES] == cell / NAMES % NAMES;
}

static AuditTier tier_of(int cell)
{
        return cell >= GROUPS ? TIER_EXTRA : cell > 0 ? TIER_GROUP : TIER_WHOLE;
}

static int table_of(int cell)
{
        return cell >= GROUPS ? (cell - GROUPS) / NAMES / NAMES : (cell + NAMES - 1) / NAMES;
}

static Audit *audited(const Sample *s, int cells, bool is_backwards, size_t bytes, Arena *arena)
{
        Audit *a = audit_new(arena, bytes);
        for (int step = 0; step < s->count; step++) {
                const int i = is_backwards ? s->count - 1 - step : step;
                uint32_t own[2 * GROUPINGS];
                size_t count = 0;
                for (int cell = 0; cell < cells; cell++)
                        if (is_in(s, i, cell))
                                own[count++] = audit_cell(a, hash_of((uint64_t)cell), tier_of(cell), table_of(cell));
                audit_case_add(a, s->is_in_next[i], own, count);
        }
        audit_decide(a, 0, true, AT_LEAST);
        return a;
}

static bool shows(const Audit *a, int sum)
{
        return audit_shows(a, sum % 2, hash_of((uint64_t)sum / 2));
}

static int cases_of(const Sample *s, int sum, double ret[static CASES])
{
        int count = 0;
        for (int i = 0; i < CASES; i++)
                count += (int)(ret[i] = i < s->count && is_in(s, i, sum / 2) && (sum % 2 == 0 || s->is_in_next[i]));
        return count;
}

/* Gram and Schmidt. x: left as the unit vector of what does not follow. */
static bool follows(const Basis *b, double x[static CASES])
{
        double length = 0;
        for (int row = 0; row < b->count; row++) {
                double along = 0;
                for (int i = 0; i < CASES; i++)
                        along += x[i] * b->rows[row][i];
                for (int i = 0; i < CASES; i++)
                        x[i] -= along * b->rows[row][i];
        }
        for (int i = 0; i < CASES; i++)
                length += x[i] * x[i];
        for (int i = 0; i < CASES && length > 1e-12; i++)
                x[i] /= sqrt(length);
        return length <= 1e-12;
}

static Basis shown_by(const Audit *a, const Sample *s, int cells)
{
        Basis b = { 0 };
        double x[CASES];
        for (int sum = 0; sum < 2 * cells; sum++)
                if (cases_of(s, sum, x) > 0 && shows(a, sum) && !follows(&b, x))
                        memcpy(b.rows[b.count++], x, sizeof(x));
        return b;
}

/* The hidden groups of a table, for one measure: what the whole less the others gives. */
static int rest_of(const Audit *a, const Sample *s, int grouping, int measure)
{
        double x[CASES];
        int cases = 0;
        for (int cell = 1 + grouping * NAMES; cell <= (grouping + 1) * NAMES; cell++)
                cases += shows(a, 2 * cell + measure) ? 0 : cases_of(s, 2 * cell + measure, x);
        return cases;
}

static void nothing_hidden_can_be_worked_out(void **state)
{
        int few = 0, more = 0, shown = 0;
        double x[CASES], y[CASES];
        (void)state;
        for (uint64_t seed = 0; seed < 2000; seed++) {
                CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
                const Sample s = sample_of(seed);
                const Audit *a = audited(&s, CELLS, false, 1 << 24, arena);
                const Basis of_all = shown_by(a, &s, CELLS), of_groups = shown_by(a, &s, GROUPS);
                assert_true(shows(a, 0));
                for (int i = 0; i < 2 * GROUPINGS; i++)
                        if (shows(a, i % 2) && rest_of(a, &s, i / 2, i % 2) > 0 &&
                            rest_of(a, &s, i / 2, i % 2) < AT_LEAST)
                                fail_msg("seed %d gives the rest of table %d away", (int)seed, i);
                for (int sum = 0; sum < 2 * CELLS; sum++) {
                        const int n = cases_of(&s, sum, x);
                        const bool is_excepted =
                                sum >= 2 * GROUPS && cases_of(&s, sum, y) < AT_LEAST && follows(&of_groups, y);
                        if (shows(a, sum) ? n < AT_LEAST : n > 0 && !is_excepted && follows(&of_all, x))
                                fail_msg("seed %d gives sum %d away", (int)seed, sum);
                        *(n < AT_LEAST ? &few : shows(a, sum) ? &shown : &more) += n > 0;
                }
        }
        assert_true(more > 0 && more < few / 2 && more < shown);
}

static void neither_the_order_of_cases_nor_extra_cells_change_what_is_hidden(void **state)
{
        (void)state;
        for (uint64_t seed = 0; seed < 500; seed++) {
                CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
                const Sample s = sample_of(seed);
                const Audit *a = audited(&s, CELLS, false, 1 << 24, arena),
                            *backwards = audited(&s, CELLS, true, 1 << 24, arena),
                            *plain = audited(&s, GROUPS, false, 1 << 24, arena);
                for (int sum = 0; sum < 2 * CELLS; sum++)
                        if (shows(a, sum) != shows(backwards, sum) ||
                            (sum < 2 * GROUPS && shows(a, sum) != shows(plain, sum)))
                                fail_msg("seed %d, sum %d", (int)seed, sum);
        }
}

static void small_groups_hide_each_other_if_they_are_enough_together_and_else_the_smallest_other_does(void **state)
{
        static const char *const TABLES[][2] = { { "456", "+++" },   { "3456", "--++" },   { "2256", "--++" },
                                                 { "1265", "--+-" }, { "11194", "---+-" }, { "19", "--" } };
        (void)state;
        for (size_t i = 0; i < COUNT_OF(TABLES); i++) {
                CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
                Sample s = { 0 };
                char said[NAMES] = "";
                for (int name = 0; TABLES[i][0][name]; name++)
                        for (int n = TABLES[i][0][name] - '0'; n > 0; n--)
                                s.names[s.count++][0] = name;
                const Audit *a = audited(&s, GROUPS, false, 1 << 24, arena);
                for (int name = 0; TABLES[i][0][name]; name++)
                        said[name] = shows(a, 2 * (1 + name)) ? '+' : '-';
                assert_string_equal(said, TABLES[i][1]);
        }
}

static void wherever_it_gives_up_it_shows_nothing(void **state)
{
        const Sample s = sample_of(7);
        size_t bytes = 0;
        (void)state;
        for (bool has_given_up = true; has_given_up; bytes += 256) {
                CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
                const Audit *a = audited(&s, CELLS, false, bytes, arena);
                has_given_up = audit_has_given_up(a);
                assert_true(shows(a, 0) != has_given_up);
        }
        assert_true(bytes > 256);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(nothing_hidden_can_be_worked_out),
                cmocka_unit_test(neither_the_order_of_cases_nor_extra_cells_change_what_is_hidden),
                cmocka_unit_test(
                        small_groups_hide_each_other_if_they_are_enough_together_and_else_the_smallest_other_does),
                cmocka_unit_test(wherever_it_gives_up_it_shows_nothing),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
