/* reporting.h - cases as reports count them.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/events.h"
#include "store/resolutions.h"

/* "Did we get in touch?" Stored. */
typedef enum Confirmation {
        CONFIRMATION_NONE,
        CONFIRMATION_ASKED,
        CONFIRMATION_NO,
        CONFIRMATION_YES,
} Confirmation;

/* The case's customer is asked now; what they have said before no longer counts. */
int store_contact_sample(Store *store, int64_t number, WallTime now) MUST_CHECK;
/* For the case about which they were asked last by then, unless it has its answer. */
int store_contact_confirm(Store *store, Text customer, WallTime said_at, bool was_reached) MUST_CHECK;
int store_confirmation(Store *store, int64_t number) MUST_CHECK; /* gives that of the case */

/* What an erasure by a release up to 0.6.0 has left on a case. Stored as value_repeats. */
typedef enum ValueMark {
        MARK_NONE,
        MARK_RELEASED,  /* it is erased, and other cases count its account's value */
        MARK_OVERRULED, /* it is an erased loss; or, up to 0.5.0, an erased case decided what became of its account */
        MARK_AT_RISK,   /* it was recovered, but stands for an erased case that put the account at risk */
        MARK_MAX,
} ValueMark;

/* A case as figures count it: a row of v_fact, which says what each is. No drills, no cases of units. */
typedef struct Fact {
        int64_t number;
        CaseMode mode;
        WallTime asked_at, promised_at, reached_at, closed_at, second_at;
        WallTime waits_until; /* when it becomes overdue; unset: it waits for no call */
        WallTime contacted_since; /* unset: it is not in the state contacted */
        WallTime resolve_by, customer_asked_at;
        WallTime contacted_at; /* since the last opening */
        CustomerView customer_view;
        ResolutionList resolutions;
        QuestionState question; /* about the last one, if the case is closed */
        size_t attempt;    /* only in stats/: the one that this copy stands for */
        bool spares_rep;   /* likewise: it stands for a miss that is in no rep's figures */
        Deadline deadline;      /* the first one */
        DeadlineList deadlines; /* all of them; empty: that one is implied */
        bool is_reopening;      /* only in stats/: this copy stands for a later deadline */
        Text owner, rep, unit, department, territory, rule, source, cause;
        Outcome outcome; /* OUTCOME_MAX: it is not closed */
        Span our_delay;
        Real worked, score, second_score;
        Real value, amount;    /* the latter was entered at closing */
        int64_t account;       /* its key; 0: none */
        int64_t revenue_group; /* see store/revenue_groups.h */
        WallTime forgotten_at;
        WallTime lost_at; /* when a loss was recorded; use fact_lost_at() */
        Real lost_amount; /* of a loss that was reopened */
        ValueMark mark;
        Real erasure_value; /* like the mark: the value that the case may count, or has inherited */
        bool has_own_value; /* set by the reader: reports.value_per is "case" */
        Confirmation confirmation;
        Text fields; /* only on request: those of its first response, as a JSON object */
} Fact;

/* The customer has said no, and has neither said yes since nor been contacted and recovered. */
bool fact_is_disputed(const Fact *f);
/* It was closed as lost. An account's loss outlasts a reopening, until the case is closed as recovered or partly. */
bool fact_is_lost(const Fact *f);
/* Of such a case: its first closing as lost, or lost_at if that is later, as after an amendment. */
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

/* Until then, the loss reduces what the account's new cases can count. */
static inline WallTime loss_expires_at(WallTime lost_at)
{
        return wall_add(lost_at, span_times(SPAN_DAY, LOSS_DAYS));
}

typedef struct SecondScore {
        Real score;
        WallTime at;
} SecondScore;
/* For the customer's newest cases that were asked since then, where it is the earliest after the contact or, without one,
 * after the window. It stands in their rows, but is no part of a Case. */
int store_second_score(Store *store, Text source, Text customer, WallTime since, const SecondScore *second) MUST_CHECK;
int store_second_score_of(Store *store, int64_t case_number, SecondScore *ret) MUST_CHECK;

/* Its texts last until it returns. Below 0: the walk ends with that. */
typedef int (*FactVisit)(const Fact *fact, void *userdata);
/* Those that were asked in this time, half-open; unset: no bound. In no order. */
int store_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;

int store_facts_with_fields(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;
/* The live and too-old cases that were asked before `until`, and may have been lost since `since`. In no order. */
int store_losses(Store *store, WallTime since, WallTime until, bool with_fields, FactVisit visit, void *userdata) MUST_CHECK;
/* Where it may pay to read a case of about this time: its acts of one kind, also those that were taken back; of closes only
 * those with `may_quote`. */
typedef int (*ActVisit)(int64_t case_number, Text by, void *userdata);
int store_fact_acts(Store *store, WallTime from, WallTime until, EventKind kind, ActVisit visit, void *userdata) MUST_CHECK;
/* All actions in those cases of about this time in which the person has acted or was given a task: by case, the newest first. */
int store_acts_involving(Store *store, Text person, WallTime from, WallTime until, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* Those of any time about which somebody is still to be asked: see FollowUp. */
int store_facts_followed_up(Store *store, FactVisit visit, void *userdata) MUST_CHECK;
/* Those asked earlier that may have a later deadline from then on. */
int store_facts_reopened(Store *store, WallTime from, bool with_fields, FactVisit visit, void *userdata) MUST_CHECK;
/* Those from any other time that wait for a call, or are contacted. */
int store_facts_waiting(Store *store, WallTime from, WallTime until, bool with_fields, FactVisit visit,
                        void *userdata) MUST_CHECK;

/* The responses that were submitted in this time, half-open, in no order. Of the fact only number, mode, rep, unit and
 * department are set; asked_at and fields are those of the response. */
int store_fact_responses(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;
