/* open.h - the stage "open": a flagged response opens a case, joins one, or reopens one.
 * Errors:  those of the store. The caller rolls back, and may then repeat the call with the same request.
 * Called:  from the writer, inside a batch's transaction. */
#pragma once

#include "cases/manual_case.h"
#include "store/responses.h"
#include "txn/case_result.h"

/* Where a request comes from. Each origin has a row in ORIGIN_RULES (open.c), and builds its request in the file named here. */
typedef enum CaseOrigin {
        ORIGIN_SURVEY,    /* A rule has flagged a survey response: cases/survey.c, or cases/update.c if it has waited. */
        ORIGIN_COMPLAINT, /* Staff have entered a complaint: cases/actions/manual_case.c. */
        ORIGIN_REVIEW,    /* Staff have picked a response from the review list: cases/review.c. */
        ORIGIN_DRILL,     /* A synthetic response tests the whole path: jobs/drill.c. */
        ORIGIN_MAX,
} CaseOrigin;

typedef struct CaseRequest {
        CaseOrigin origin;
        Arena *memory; /* The arena of the response, and later of its deliveries. */
        Response *response;
        const Rule *rule; /* The rule that sets the severity and the policy. */
        Text rules_trail; /* A JSON array of the rules that were tried, for `closedloopctl why`. */
        bool is_too_old;  /* The case is recorded, but nobody is alerted. */

        /* These describe a survey response. */
        bool is_reread;            /* Its record was read and counted before. */
        bool is_replayed;          /* Its record comes from the dead letters. */
        const ResponseRow *waited; /* The row in which it has waited for its remaining pages, or NULL. */

        /* These describe a request by staff. */
        const Act *act;                  /* Who made the request and through which interface, or NULL. */
        const StaffComplaint *complaint; /* What they entered, and with which rights, or NULL. */
        Text named_owner;                /* If present, this person or group gets the case instead of the routed owner. */
        Text claimant;                   /* If present, this person gets a case that is routed to a group of theirs. */
        const Case *matched;             /* The case that has the complaint's contact details, or NULL. */
} CaseRequest;

/* Stores the response, changes or creates its case, and queues the notifications. */
int case_on_request(Txn *tx, const CaseRequest *request, CaseResult *ret) MUST_CHECK;

/* Looks for the case that the request would join or reopen on a live route, and writes nothing. Returns 1 and sets *ret if
 * there is one, and 0 if the request would open a new case. */
int request_find_case_to_join(Txn *tx, const CaseRequest *request, Case *ret) MUST_CHECK;
