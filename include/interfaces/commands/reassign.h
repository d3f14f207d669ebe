/* reassign.h - reassigns several cases in one transaction. The new owner and the former one each get one notification.
 * Called:  on the loop, for example from Request.then. The caller has checked access to the cases. */
#pragma once

#include "commands/request.h"

enum { REASSIGN_CASES_MAX = 1000 };

typedef struct SelectedCase {
        int64_t number;
        int32_t sequence; /* The case's sequence number when the user selected it; 0 skips the check for later changes. */
} SelectedCase;

typedef struct Reassignment {
        Text by, to, note;
        const SelectedCase *cases;
        size_t count;
} Reassignment;

/* Reassigns the cases, and later ends the request with this JSON. The exit code is 0 only if the new owner has every
 * case.
 *     {"to", "reassigned": N, "unchanged": N, "changed": N, "refused": N,
 *      "cases": [{"number", "result", "customer", "owner", "reason"}]}
 * A result is "reassigned", "unchanged" (the new owner already had the case), "changed" (the case was skipped
 * because it changed after it was selected) or "refused". If the whole request fails, q->reason is set instead. The
 * texts in *request must stay valid until the request ends. */
void cases_reassign(Request *q, const Reassignment *request);
