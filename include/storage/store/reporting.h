/* reporting.h - cases as reports count them.
 * Errors and conventions: store/connection.h.
 * Sources: reporting.c, fact.c. */
#pragma once

#include "case/case.h"
#include "store/events.h"
#include "store/resolutions.h"

/* The customer's reply to the question "Did we get in touch?". The numbers are stored. */
typedef enum Confirmation {
        CONFIRMATION_NONE,
        CONFIRMATION_ASKED,
        CONFIRMATION_NO,
        CONFIRMATION_YES,
} Confirmation;

/* Records that the case's customer is being asked now. An earlier reply no longer counts. */
int store_contact_sample(Store *store, int64_t number, WallTime now) MUST_CHECK;
/* Lists the cases about which the customer was asked up to that time, the last one first. */
int store_cases_sampled(Store *store, Text customer, WallTime until, Arena *arena, Case **ret_rows) MUST_CHECK;
/* Records the customer's reply, unless the case already has one. */
int store_contact_confirm(Store *store, int64_t number, bool was_reached) MUST_CHECK;
/* Returns the customer's reply about the contact, a Confirmation. */
int store_confirmation(Store *store, int64_t number) MUST_CHECK;

/* Records that a too-old case is from before its source's first start. Nobody could have met its first deadline, so
 * reports leave that out. The mark has no effect once the case has become live without a contact. */
int store_case_mark_history(Store *store, int64_t number) MUST_CHECK;
int store_case_is_history(Store *store, int64_t number) MUST_CHECK; /* Returns 1 or 0. */

/* What an erasure by a release up to 0.6.0 has left on a case. Stored as value_repeats. */
typedef enum ValueMark {
        MARK_NONE,
        MARK_RELEASED,  /* The case is erased, and other cases count its account's value. */
        MARK_OVERRULED, /* The case is an erased loss or, up to 0.5.0, an erased case decided the status of its account. */
        MARK_AT_RISK,   /* The case was recovered, but stands for an erased case that put the account at risk. */
        MARK_MAX,
} ValueMark;

/* A case as reports count it. The view v_fact documents the members. Drills and cases about units are not facts. */
typedef struct Fact {
        int64_t number;
        CaseMode mode;
        bool is_history; /* see store_case_mark_history() */
        WallTime asked_at, promised_at, reached_at, closed_at, second_at;
        WallTime waits_until; /* when it becomes overdue; unset: it waits for no call */
        WallTime contacted_since; /* Set only if the case is in the state contacted, and is live or too old. */
        WallTime resolve_by, customer_asked_at;
        WallTime contacted_at; /* the contact since the case was last opened or reopened */
        CustomerView customer_view;
        ResolutionList resolutions;
        QuestionState question; /* whether the customer was asked about the last attempt, if the case is closed */
        size_t attempt;    /* Set only in stats/: the index in `resolutions` that this copy stands for. */
        bool spares_rep;   /* Set only in stats/: this copy stands for a missed deadline that counts against no rep. */
        Deadline deadline;      /* the first response deadline */
        DeadlineList deadlines; /* all response deadlines; empty if the case has only the implied first one */
        bool is_reopening;      /* only in stats/: this copy stands for a later deadline */
        Text owner, rep, unit, department, territory, rule, source, cause;
        Outcome outcome; /* OUTCOME_MAX: it is not closed */
        Span our_delay;
        Real worked, score, second_score;
        Real value, amount;    /* `amount` was entered at closing. */
        int64_t account;       /* the account's key; 0: none */
        int64_t revenue_group; /* see store/revenue_groups.h */
        WallTime forgotten_at;
        WallTime lost_at; /* when a loss was recorded; use fact_lost_at() */
        Real lost_amount; /* the amount of a loss, if the case was reopened afterwards */
        ValueMark mark;
        Real erasure_value; /* Set with `mark`: the value that the case may count, or has inherited. */
        bool has_own_value; /* set by the reader: reports.value_per is "case" */
        Confirmation confirmation;
        Text fields; /* The fields of the first response, as a JSON object. They are read only on request. */
} Fact;

/* Returns whether the customer has said "not resolved", and has neither confirmed since nor been contacted again. */
bool fact_customer_says_unresolved(const Fact *f);
/* Returns whether the case counts as lost. An account's loss outlasts a reopening, until the case is closed as
 * recovered or partly. */
bool fact_is_lost(const Fact *f);
/* Returns when a lost case was first closed as lost, or lost_at if that is later, as after an amendment. */
WallTime fact_lost_at(const Fact *f);

typedef enum ValueClass {
        VALUE_KEPT,
        VALUE_AT_RISK,
        VALUE_LOST,
        VALUE_CLASS_MAX, /* the outcome says nothing about revenue, such as a duplicate */
} ValueClass;

ValueClass fact_value_class(const Fact *f);

enum {
        LOSS_DAYS = 365
};

/* Returns the time until which a loss reduces what the account's new cases can count. */
static inline WallTime loss_expires_at(WallTime lost_at)
{
        return wall_add(lost_at, span_times(SPAN_DAY, LOSS_DAYS));
}

typedef struct SecondScore {
        Real score;
        WallTime at;
} SecondScore;
/* Stores a later score on the case, if that began after `since`. A case keeps the earliest score after its contact or,
 * without a contact, after its deadline. The score is in the case's row, but not in the struct Case. */
int store_second_score(Store *store, int64_t case_number, WallTime since, const SecondScore *second) MUST_CHECK;
int store_second_score_of(Store *store, int64_t case_number, SecondScore *ret) MUST_CHECK;

/* The fact's texts are valid until the visitor returns. A negative result stops the scan and is returned. */
typedef int (*FactVisit)(const Fact *fact, void *userdata);
/* Visits, in no order, the cases whose first response is in this half-open period. An unset time means no bound. */
int store_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;

int store_facts_with_fields(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;
/* Visits, in no order, the live and too-old cases that began before `until`, and may have been lost since `since`. */
int store_losses(Store *store, WallTime since, WallTime until, bool with_fields, FactVisit visit, void *userdata) MUST_CHECK;
/* store_fact_acts() finds candidate cases: it visits each action of one kind, undone or not, in the cases from about
 * this period. For EVENT_CLOSE it visits only closings with `may_quote`. */
typedef int (*ActVisit)(int64_t case_number, Text by, void *userdata);
int store_fact_acts(Store *store, WallTime from, WallTime until, EventKind kind, ActVisit visit, void *userdata) MUST_CHECK;
/* Lists all actions in the cases from about this period in which the person has acted or was given a task: by case,
 * newest first. */
int store_actions_in_cases_involving(Store *store, Text person, WallTime from, WallTime until, Arena *arena,
                                     EventRow **ret_rows) MUST_CHECK;
/* Visits the cases of any period that have a pending FollowUp. */
int store_facts_followed_up(Store *store, FactVisit visit, void *userdata) MUST_CHECK;
/* Visits the cases that began before `from`, and may have been reopened with a new deadline since. */
int store_facts_reopened(Store *store, WallTime from, bool with_fields, FactVisit visit, void *userdata) MUST_CHECK;
/* Visits the unclosed cases that began outside this period. */
int store_facts_waiting(Store *store, WallTime from, WallTime until, bool with_fields, FactVisit visit,
                        void *userdata) MUST_CHECK;

/* Visits a Fact for each response that was submitted in this half-open period, in no order. Only number, mode,
 * owner, rep, unit and department come from the case; asked_at, source and fields are those of the response. */
int store_response_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;
