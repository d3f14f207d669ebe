/* duty_gap.c - finds a time in the coming week at which nobody is on duty, although somebody should be.
 *
 * No setting says when a company wants duty: `hours` may name weekdays only for the sake of holidays. So the rota's
 * other weeks tell. They are compared at each full hour. */
#include "roster/duty.h"

enum {
        WEEK_HOURS = 7 * 24,
        USUAL_WEEKS_MIN = 3, /* Two are no habit: Christmas Day and New Year's Day are on the same weekday. */
        GAP_HOURS_MIN = 2,   /* A change of the clock moves the shifts by one hour. */
};

/* One hour of the coming week. */
typedef struct RotaHour {
        unsigned weeks;       /* a bit for each other week in which the rota has a shift at this hour */
        bool has_shift;       /* in the coming week */
        bool is_attended;     /* by somebody who is not absent */
        const Person *absent; /* who has the shift */
} RotaHour;

static WallTime hour_at(WallTime start, int64_t hour)
{
        return wall_add(start, span_times(SPAN_HOUR, hour));
}

static void own_week_mark(RotaHour *hour, const RotaEntry *entry, const Staff *staff, WallTime t)
{
        hour->has_shift = true;
        const Person *person = rota_entry_person(entry, staff);
        if (!person)
                return; /* The row is reported as faulty. */
        if (absence_at(staff->absences, person->id, t))
                hour->absent = person;
        else
                hour->is_attended = true;
}

static void entry_mark(RotaHour hours[static WEEK_HOURS], WallTime start, const RotaEntry *entry, const Staff *staff)
{
        const WallTime origin = hour_at(start, -(int64_t)ROTA_WEEKS_COMPARED * WEEK_HOURS);
        const int64_t first = (MAX_OF(wall_since(entry->time.from, origin).us, 0) + SPAN_HOUR.us - 1) / SPAN_HOUR.us;
        for (int64_t i = first; i < (int64_t)(2 * ROTA_WEEKS_COMPARED + 1) * WEEK_HOURS; i++) {
                const WallTime t = hour_at(origin, i);
                if (!wall_before(t, entry->time.until))
                        break;
                const int64_t week = i / WEEK_HOURS;
                if (week == ROTA_WEEKS_COMPARED)
                        own_week_mark(&hours[i % WEEK_HOURS], entry, staff, t);
                else
                        hours[i % WEEK_HOURS].weeks |= 1U << week;
        }
}

static bool is_gap(const RotaHour *hour)
{
        if (hour->has_shift)
                return hour->absent && !hour->is_attended;
        return __builtin_popcount(hour->weeks) >= USUAL_WEEKS_MIN;
}

static DutyGap rota_gap_find(const DutyPlan *plan, const Staff *staff)
{
        const WallTime start = { (staff->now.us / SPAN_HOUR.us + 1) * SPAN_HOUR.us };
        RotaHour hours[WEEK_HOURS] = { 0 };
        for (size_t i = 0; i < plan->entry_count; i++)
                entry_mark(hours, start, &plan->entries[i], staff);

        int length = 0;
        for (int i = 0; i < WEEK_HOURS && wall_before(hour_at(start, i), plan->ends_at); i++) {
                length = is_gap(&hours[i]) ? length + 1 : 0;
                if (length == GAP_HOURS_MIN)
                        return (DutyGap){ hour_at(start, i + 1 - length), hours[i].absent };
        }
        return (DutyGap){ 0 };
}

static DutyGap desk_gap_find(const DutyPlan *plan, const Staff *staff)
{
        const Person *person = roster_person(staff->roster, roster_canonical_id(staff->roster, plan->who), staff->now);
        if (!person)
                return (DutyGap){ 0 };
        for (int i = 0; i < WEEK_HOURS; i++) {
                const WallTime t = hours_next_open(&person->hours, person->zone, hour_at(staff->now, i));
                const bool is_this_week = wall_before(t, hour_at(staff->now, WEEK_HOURS));
                if (is_this_week && absence_at(staff->absences, person->id, t))
                        return (DutyGap){ t, person };
        }
        return (DutyGap){ 0 };
}

DutyGap duty_gap_find(const DutyPlan *plan, const Staff *staff)
{
        return plan->who.data ? desk_gap_find(plan, staff) : rota_gap_find(plan, staff);
}
