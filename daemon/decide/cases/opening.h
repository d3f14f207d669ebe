/* opening.h - the state that the steps of the stage "open" share. case_on_request() in open.c calls them in order.
 * Errors:  those of the store. */
#pragma once

#include "cases/open.h"
#include "cases/transfer.h"

/* Which features apply to the requests of one origin. */
typedef struct OriginRules {
        bool joins;            /* The response may join or reopen a case of the same customer. */
        bool checks_erasure;   /* A response whose customer was erased is not stored again. */
        bool obeys_shadow;     /* On a shadow route, the case notifies nobody. */
        bool has_cooldown;     /* A recent contact with the customer replaces the call. */
        bool has_budget;       /* A new case counts against its owner's weekly budget. */
        bool informs_customer; /* The customer may be sent messages about the case. */
        bool is_in_pilot;      /* A pilot follows the customer. */
        bool is_counted;       /* The metrics count the case. */
} OriginRules;

/* One request on its way through the steps. Each member is set by the step that is named above it. */
typedef struct CaseOpening {
        const CaseRequest *request;
        const OriginRules *rules;

        /* admit */
        bool is_too_old;

        /* route */
        Routed routed;
        CaseMode mode;

        /* match */
        Subject subject; /* The case to join and its policy. The case's state is CASE_NEW if there is none. */
        Case last;       /* The customer's most recent case, joined or not. Its number is 0 if there is none. */

        /* store */
        bool inherits_details; /* A new case takes over the contact details that staff corrected in the last one. */
        Response *last_view;   /* What the last case knows of the customer; loaded only for a complaint. */

        /* describe; the later steps add to it */
        CaseEvent event;

        /* assign */
        CaseTransfer transfer;
} CaseOpening;

/* Returns whether the request creates a case, rather than joining one. */
static inline bool opening_is_new_case(const CaseOpening *o)
{
        return o->subject.c.state == CASE_NEW;
}

/* open_match.c */

/* Finds the customer's case. It writes nothing to the database. */
int opening_match(Txn *tx, CaseOpening *o) MUST_CHECK;

/* open_store.c */

/* Stores the response with its case's number. Returns 1, or 0 if the response was stored before. */
int opening_store(Txn *tx, CaseOpening *o) MUST_CHECK;

/* Begins the event: what the response says, and which contact details it corrects. */
int opening_describe(Txn *tx, CaseOpening *o) MUST_CHECK;

/* open_assign.c */

/* Chooses the owner and the policy, and decides whether a recent contact replaces the call. */
int opening_assign(Txn *tx, CaseOpening *o) MUST_CHECK;

/* Returns whether the request raises the severity of its case in a way that may give the case another owner. */
bool opening_may_reroute_by_severity(const CaseOpening *o);

/* open_plan.c */

/* Adds the deadline, the alert and the escalation steps to the event. */
int opening_plan(Txn *tx, CaseOpening *o) MUST_CHECK;
