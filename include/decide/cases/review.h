/* review.h - the review list. A response that no rule can classify, such as a comment without a score, has no case and no
 * deadline. It goes on the next daily list of whoever would own its case, and that person may open the case.
 * The reviewer is not stored: it is computed from the cases, routes and absences whenever it is needed.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

/* Adds the response, or updates or removes its entry. */
int review_record(Txn *tx, Answer *answer) MUST_CHECK;

/* Whether the person is employed, has a private channel that works, and is not away at that time. */
bool review_can_reach(const Txn *tx, Text person, WallTime at);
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

/* Opens the case of act->review, or finds the one that the response is in already. */
int case_on_review(Txn *tx, Act *act) MUST_CHECK;
