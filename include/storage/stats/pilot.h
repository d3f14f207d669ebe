/* pilot.h - estimates a pilot's effect: the change in the units that went live, minus the change in the control
 * units over the same time, and its value in money. docs/reports/pilot.md explains the limits.
 * Owns:    nothing; results are in the arena.
 * Units:   days since 1970, in the company's zone. Unknown values are NAN.
 * Errors:  those of the store.
 * Source:  B. Callaway and P. Sant'Anna, J. Econometrics 225 (2021) 200: each unit from its own first day, against
 *          those that never went live, weighted by its customers. */
#pragma once

#include "config/config.h"
#include "math/estimate.h"
#include "stats/figures.h"
#include "store/pilots.h"

typedef enum Arm {
        ARM_CONTROL,
        ARM_SHADOW,
        ARM_LIVE,
        ARM_MIXED, /* partly live: left out */
        ARM_MAX,
} Arm;

typedef enum PilotFinding {
        FINDING_UNRECORDED, /* The measure is not recorded in units that get no alerts. */
        FINDING_NO_CONTROL,
        FINDING_NO_BEFORE,
        FINDING_TOO_FEW, /* There are so few customers that the result, beside a report, would reveal theirs. */
        FINDING_TOO_EARLY,
        FINDING_SAME,
        FINDING_BETTER,
        FINDING_WORSE,
        FINDING_MAX,
} PilotFinding;

typedef struct PilotUnit {
        Text name;
        Arm arm;
        int64_t first_day, live_day; /* For a unit that is not live, live_day is the pilot's `until`. */
        int64_t customers, customers_before;
        Moments halves[GAUGE_MAX][2]; /* the first and second half of the time before live_day */
        Moments sides[GAUGE_MAX][2];  /* before live_day, and since */
        bool is_left_out[GAUGE_MAX];  /* The unit is live, but has too few customers to be in the reported difference. */
        bool is_shown[GAUGE_MAX];     /* The unit's own figure appears in a baseline. */
} PilotUnit;

typedef struct PilotCell {
        int64_t n;
        double mean;
} PilotCell;

typedef struct PilotEffect {
        PilotCell cells[ARM_MIXED][2]; /* The second index is 0 before going live, and 1 since. */
        Estimate difference;
        Estimate drift; /* The same estimate between the halves of the time before. It should be zero. */
        PilotFinding finding;
} PilotEffect;

/* The return on investment, from the live units' customers who were followed to the end. */
typedef struct PilotReturn {
        int64_t customers, minutes, untimed;
        double value, kept, anyway, cost;
        int64_t buyers;
        /* Additional revenue from the buyers, as reps report it. Some might have come anyway, so it counts only in
         * gain.high. */
        double won;
        double break_even; /* how many customers the programme must retain to cover its cost */
        Estimate gain, net;
        PilotFinding finding;
} PilotReturn;

typedef struct Pilot {
        int64_t from, until; /* half-open */
        int64_t live_day;    /* The earliest live_day of a unit that has data from before it; otherwise `until`. */
        bool has_ended;      /* A control unit went live at `until`. */
        bool has_churn_gap;  /* days at either end have no churn data, and are left out of retention */
        bool is_recorded[GAUGE_MAX]; /* The gauge is also recorded in units that get no alerts. */
        PilotUnit *units;
        size_t unit_count;
        PilotEffect effects[GAUGE_MAX];
        PilotReturn roi;
        Moments before[GAUGE_MAX]; /* For a baseline: all units together, except a part of the pilot that has too few customers. */
} Pilot;

int pilot_make(Store *store, const Config *config, int64_t from, int64_t until, WallTime now, Arena *arena,
               Pilot *ret) MUST_CHECK;

/* Returns the smallest difference that a pilot would detect with 80 % power, if it lasts as long as the baseline and
 * half the customers are live. */
double pilot_can_see(Gauge gauge, Moments before);

/* Turns the result of pilot_make() into a baseline, which keeps only the time before the first live day. */
int pilot_baseline(Store *store, const Config *config, WallTime now, Arena *arena, Pilot *pilot) MUST_CHECK;
