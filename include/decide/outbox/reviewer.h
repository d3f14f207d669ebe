/* reviewer.h - decides who has to review a response (see cases/review.h). The reviewer is not stored, but computed
 * from the cases, routes and absences whenever it is needed.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

enum {
        /* Responses up to this age are reviewed, which covers a weekly export but not an import of history. */
        REVIEW_RECENT_DAYS = 14
};

const Rule *review_case_rule_or_default(const Txn *tx, Response *r, Arena *arena, Verdict *ret);
Routed review_route(const Txn *tx, Response *r);
/* Returns the notification that asks the reviewer to review the entry `number`. It is not stored. */
Delivery review_request_make(Txn *tx, const Subject *s, int64_t number, WallTime due_at);

/* Forwards a pending request to the current reviewer. Returns 1, or 0 if its recipient is still the reviewer. s
 * comes from subject_of_message(). */
int review_forward_if_reviewer_changed(Txn *tx, Subject *s, Delivery *row) MUST_CHECK;
/* Sends the unopened reviews of people who are away or have left to their substitutes. Safe to repeat. */
int reviews_cover(Txn *tx) MUST_CHECK;

/* Asks for the review once more, because the customer has changed the comment. */
int review_request_again(Txn *tx, Subject *s, int64_t number) MUST_CHECK;

typedef struct ReviewItem {
        int64_t number;
        int64_t customer_case; /* the customer's unclosed case; 0: none */
        WallTime submitted_at;
} ReviewItem;

/* Lists the person's unopened reviews of the last REVIEW_RECENT_DAYS, newest first, and returns their count. Only
 * reads. */
int reviews_of_person(Session *session, Text person, WallTime now, Arena *arena, ReviewItem **ret) MUST_CHECK;
