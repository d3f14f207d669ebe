#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "roster/duty.h"

/* Times count from Monday, 2027-01-04 00:00 UTC, which is the present. */
enum {
        MONDAY = 20822,
        SATURDAY = 5,
        ENTRIES_MAX = 16
};

static WallTime at(int day, int hour)
{
        return (WallTime){ (MONDAY + day) * SPAN_DAY.us + hour * SPAN_HOUR.us };
}

typedef struct Firm {
        RotaEntry entries[ENTRIES_MAX];
        DutyPlan plan;
        Absence absence;
} Firm;

static void shift_add(Firm *firm, const char *person, WallTime from, WallTime until)
{
        firm->entries[firm->plan.entry_count++] = (RotaEntry){ text_from(person), { from, until } };
        firm->plan.ends_at = wall_later(firm->plan.ends_at, until);
}

static void saturday_add(Firm *firm, const char *person, int week)
{
        shift_add(firm, person, at(7 * week + SATURDAY, 8), at(7 * week + SATURDAY, 20));
}

static void leave_add(Firm *firm, const char *person, int first_day, int last_day)
{
        firm->absence = (Absence){ text_from(person), at(first_day, 0), at(last_day + 1, 0) };
}

static DutyGap gap_find(Firm *firm)
{
        static Person people[] = { { TEXT("ana") }, { TEXT("ben") } };
        for (size_t i = 0; i < COUNT_OF(people); i++) {
                people[i].until = WALL_NEVER;
                people[i].channel_count = 1;
                people[i].zone = &ZONE_UTC;
                people[i].hours.is_always = true;
        }
        const Roster roster = { .persons = people, .person_count = COUNT_OF(people) };
        const Staff staff = { &roster, { &firm->absence, firm->absence.person.data != NULL }, .now = at(0, 0) };
        firm->plan.entries = firm->entries;
        return duty_gap_find(&firm->plan, &staff);
}

static void a_shift_of_an_absent_person_is_a_gap_unless_another_has_it_too(void **state UNUSED)
{
        Firm firm = { 0 };
        saturday_add(&firm, "ana", 0);
        assert_false(wall_is_set(gap_find(&firm).at));

        leave_add(&firm, "ana", 3, 8);
        const DutyGap gap = gap_find(&firm);
        assert_int_equal(gap.at.us, at(SATURDAY, 8).us);
        assert_string_equal(gap.absent->id.data, "ana");

        saturday_add(&firm, "ben", 0);
        assert_false(wall_is_set(gap_find(&firm).at));
}

static void a_skipped_shift_is_a_gap_if_three_other_weeks_have_it(void **state UNUSED)
{
        Firm firm = { 0 };
        saturday_add(&firm, "ana", -2);
        saturday_add(&firm, "ana", -1);
        saturday_add(&firm, "ben", -1);
        saturday_add(&firm, "ana", 9);
        assert_false(wall_is_set(gap_find(&firm).at));

        saturday_add(&firm, "ben", 1);
        const DutyGap gap = gap_find(&firm);
        assert_int_equal(gap.at.us, at(SATURDAY, 8).us);
        assert_null(gap.absent);
}

static void the_end_of_the_rota_and_a_change_of_the_clock_are_no_gaps(void **state UNUSED)
{
        Firm firm = { 0 };
        for (int week = -4; week < 0; week++)
                saturday_add(&firm, "ana", week);
        assert_false(wall_is_set(gap_find(&firm).at));

        shift_add(&firm, "ben", at(SATURDAY, 9), at(SATURDAY, 21));
        assert_false(wall_is_set(gap_find(&firm).at));
}

static void the_leave_of_a_person_who_is_the_desk_is_a_gap(void **state UNUSED)
{
        Firm firm = { .plan = { .who = TEXT("ben") } };
        leave_add(&firm, "ben", 8, 9);
        assert_false(wall_is_set(gap_find(&firm).at));

        leave_add(&firm, "ben", 6, 9);
        assert_int_equal(gap_find(&firm).at.us, at(6, 0).us);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_shift_of_an_absent_person_is_a_gap_unless_another_has_it_too),
                cmocka_unit_test(a_skipped_shift_is_a_gap_if_three_other_weeks_have_it),
                cmocka_unit_test(the_end_of_the_rota_and_a_change_of_the_clock_are_no_gaps),
                cmocka_unit_test(the_leave_of_a_person_who_is_the_desk_is_a_gap),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
