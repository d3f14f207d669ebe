/* reviewer.h - who has to review a response (see cases/review.h). The reviewer is not stored: it is computed from the cases,
 * routes and absences whenever it is needed.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

enum {
        REVIEW_RECENT_DAYS = 14 /* a weekly export is still worth reading; an import of history is not */
};

const Rule *review_rule(const Txn *tx, Response *r, Arena *arena, Verdict *ret);
Routed review_route(const Txn *tx, Response *r);
Delivery review_request(Txn *tx, const Subject *s, int64_t number, WallTime due_at); /* addressed, but not stored */

/* Passes a pending request to the current reviewer. s: from subject_of_message(). 0: it stays with its recipient. */
int review_forward(Txn *tx, Subject *s, Delivery *row) MUST_CHECK;
/* Sends the unopened reviews of people who are away or have left to their substitutes. Safe to repeat. */
int reviews_cover(Txn *tx) MUST_CHECK;

typedef struct ReviewItem {
        int64_t number;
        int64_t customer_case; /* the customer's unclosed case; 0: none */
        WallTime submitted_at;
} ReviewItem;

/* The person's unopened reviews of the last 14 days, newest first. Returns the count. Only reads. */
int reviews_of_person(Session *session, Text person, WallTime now, Arena *arena, ReviewItem **ret) MUST_CHECK;
