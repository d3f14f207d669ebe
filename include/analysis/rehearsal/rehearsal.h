/* rehearsal.h - past answers played on a stage by one configuration, with people who react as is assumed, and what they
 * would have been told. The same answers and assumptions always give the same result.
 * Owns:    an arena, the configuration, the records that need a turn, a stage with a store in memory.
 * Units:   days are those of the company's zone, hours those of each reader's own clock.
 * Errors:  negative errno, with words in stage.fault.
 * Called:  by one thread at a time; two rehearsals share nothing. */
#pragma once

#include "base/heap.h"
#include "classify/judge.h"
#include "rehearsal/stage.h"
#include "stats/figures.h"

/* Of the messages that ask for a call so many lead to one, at any moment of their reader's next working hours. */
typedef struct Reaction {
        int64_t percent;
        Span within;
        int64_t minutes; /* of work that a case is; it changes nothing else */
} Reaction;
#define REACTION_DEFAULT ((Reaction){ 60, span_times(SPAN_HOUR, 4), 30 })

/* What one person gets, or all. */
typedef struct Burden {
        int64_t alerts, reminders;
        int64_t escalations; /* as somebody else than the owner, they are asked to see to a case */
        int64_t stood_in;    /* alerts in the place of somebody who is away */
        int64_t messages;    /* of any kind; a list is one */
        int64_t off_hours;   /* of these, outside their working hours */
        int64_t *weeks;      /* alerts in each; NULL: there were none */
} Burden;

/* Cases in whose window their owner would have worked but for a holiday, or that went to who stands in. */
typedef struct Hindrance {
        Text name;
        int64_t cases, missed;
} Hindrance;

typedef struct PastAnswers {
        Arena *arena;
        int64_t judged[RECORD_CLASS_MAX];
        struct PastRecord *records; /* that need a turn */
        size_t count, capacity;
} PastAnswers;

typedef struct Rehearsal {
        Stage stage;
        Reaction reaction;
        WallTime from, until;
        void (*progress)(int64_t done, int64_t total); /* while it plays; may be NULL */

        int64_t judged[RECORD_CLASS_MAX];
        BatchCounts turns;  /* added up */
        Burden all, *people; /* as the roster has them; of several rows of a person the first counts */
        int64_t first_monday;
        size_t week_count;
        int64_t hours[24]; /* messages */
        Figures figures;
        int64_t escalated, shadow; /* cases */
        int64_t to_customers;      /* messages; none unless the caller restores the configuration's channel for them */
        Hindrance absences, *holidays;
        size_t holiday_count, holiday_capacity;

        PastAnswers past;
        struct PlayedCase *cases; /* by their numbers */
        size_t case_capacity;
        Heap calls; /* that people are about to make */
        int error; /* of the store, met in a hook */
} Rehearsal;

/* Takes the configuration over, which is nobody else's. */
Rehearsal *rehearsal_new(Config *config, Reaction reaction);
Rehearsal *rehearsal_free(Rehearsal *r);
DEFINE_CLEANUP(Rehearsal, rehearsal_free)

/* In any order; it comes at place->record_time. */
void past_add(PastAnswers *past, const Source *source, const Place *place, Text value, Sifted sifted);
/* Once all are there, and are of this time. Not beside the beginning of another one. */
int rehearsal_begin(Rehearsal *r, WallTime from, WallTime until) MUST_CHECK;
int rehearsal_play(Rehearsal *r) MUST_CHECK;

const Burden *rehearsal_burden(const Rehearsal *r, Text person); /* all zeros of a stranger */
