/* duty.h - who is on duty when others are not at work: by a rota, or a person or group with hours of their own.
 * cases/transfer.h decides which cases they get.
 * Owns:    nothing; plans live in the Config's arena. Pure. */
#pragma once

#include "roster/absence.h"

typedef struct RotaEntry {
        Text person; /* an ID, or as written if nobody in people.csv has that name */
        Interval time;
} RotaEntry;

typedef struct DutyPlan {
        Text unit; /* absent: the company's */
        Text who;  /* the ID of a person or group; absent if there is a rota */
        Text rota; /* the file */
        const RotaEntry *entries; /* by their start, then in the file's order */
        size_t entry_count;
        WallTime ends_at; /* of the last entry; unset if none is recent or still to come */
} DutyPlan;

/* Somebody who is on duty. */
typedef struct OnDuty {
        Party party;
        /* Their hours of duty from now on, without their absences, up to the first break of over a day. It is empty for
         * a person who is on duty in their own working hours. */
        IntervalList shift;
} OnDuty;

typedef struct OnDutyList {
        OnDuty *items;
        size_t count;
} OnDutyList;

/* Returns the entry's person, or NULL if they are not employed from now until its end, or cannot be notified. */
const Person *rota_entry_person(const RotaEntry *entry, const Staff *staff);

/* Returns the unit's plan, or else the company's, or NULL. */
const DutyPlan *duty_plan_find(const DutyPlan *plans, size_t count, Text unit);

/* Lists those who are on duty at some time between staff->now and `until`, the earliest first. A shift has at most
 * `intervals_max` intervals. */
OnDutyList duty_find(const DutyPlan *plan, const Staff *staff, WallTime until, size_t intervals_max, Arena *arena);

/* The same for the next seven days, as `people` and the Team page show it. */
OnDutyList duty_find_of_week(const DutyPlan *plan, const Staff *staff, Arena *arena);

enum {
        ROTA_WEEKS_COMPARED = 4 /* before and after the coming one, to tell when a rota usually has shifts */
};

typedef struct DutyGap {
        WallTime at;          /* unset: there is none */
        const Person *absent; /* who would be on duty; NULL if the rota skips its usual shift */
} DutyGap;

/* Returns the first time in the next seven days, and before the rota ends, that lacks its person on duty. */
DutyGap duty_gap_find(const DutyPlan *plan, const Staff *staff);
