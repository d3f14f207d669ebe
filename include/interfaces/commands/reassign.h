/* reassign.h - reassigns several cases in one transaction. The new owner and the former one each get one notification.
 * Called:  on the loop, for example from Request.then. The caller has checked access to the cases. */
#pragma once

#include "commands/request.h"

enum { REASSIGN_CASES_MAX = 1000 };

typedef struct SelectedCase {
        int64_t number;
        int32_t sequence; /* as the user saw it; 0: do not check */
} SelectedCase;

typedef struct Reassignment {
        Text by, to, note;
        const SelectedCase *cases;
        size_t count;
} Reassignment;

/* ends the request with this data, and exit code 0 only if the new owner has every case:
 *     {"to", "reassigned": N, "unchanged": N, "changed": N, "refused": N,
 *      "cases": [{"number", "result", "customer", "owner", "reason"}]}
 * A result is "reassigned", "unchanged" (already theirs), "changed" (since it was selected; left as it is) or "refused".
 * If the whole request fails, q->reason is set instead. The texts must last until then. */
void cases_reassign(Request *q, const Reassignment *request);
