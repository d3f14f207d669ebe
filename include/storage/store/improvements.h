/* improvements.h - improvements: what somebody does about a root cause or a topic.
 * Units:   days since 1970 in the company's zone.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

/* The numbers are stored. */
typedef enum ImprovementState {
        IMPROVEMENT_OPEN,
        IMPROVEMENT_DONE,
        IMPROVEMENT_DROPPED,
        IMPROVEMENT_STATE_MAX,
} ImprovementState;

const char *improvement_state_text(ImprovementState state);

typedef struct Improvement {
        int64_t number;
        int64_t version; /* grows with each edit */
        ImprovementState state;
        Text title, owner, notes;
        Text department;   /* The department that does the work. It does not filter the cases. */
        Text cause, topic; /* Exactly one of them is set. */
        Text unit;         /* absent: the whole company */
        int64_t due_day;
        int64_t done_day; /* 0 unless it is done */
        Text created_by;  /* absent: the administrator, or a token without a person */
        Text scoped_by;   /* Who last changed the cause, topic or unit, or took it over; absent: no person did. */
        WallTime created_at;
        WallTime closed_at; /* when it was recorded as done or dropped */
        WallTime remind_at; /* unset: no reminder is pending */
} Improvement;

/* Saves the improvement. If its number is 0, adds it and sets the number. */
int store_improvement_save(Store *store, Improvement *m) MUST_CHECK;
int store_improvement_load(Store *store, int64_t number, Arena *arena, Improvement *ret) MUST_CHECK; /* -ENOENT */
/* Lists the open improvements by due date, then the completed and the dropped ones, each latest first. */
int store_improvements(Store *store, Arena *arena, Improvement **ret_rows) MUST_CHECK;
int store_improvement_next_reminder(Store *store, Arena *arena, Improvement *ret) MUST_CHECK; /* -ENOENT */
int store_improvements_count_of_owner(Store *store, Text owner, int64_t *ret_count) MUST_CHECK;
