/* upcoming.h - what outbox/recipient.h will decide, for `deliveries`, `why` and `when`. Only reads.
 * Errors:  those of the store. */
#pragma once

#include "cases/outlook.h"

/* For a pending delivery, sets next_at to when it leaves, and detail to the reason if it will not go to its recipient. */
int upcoming_explain(Txn *tx, Delivery *row) MUST_CHECK;

typedef struct UpcomingStep {
        Step step;
        bool is_queued;
} UpcomingStep;

/* The forecast, the queued messages, and the summary line that reports a missed deadline before any step does; in order
 * of time. Returns their count. */
int upcoming_steps(Txn *tx, const CaseOutlook *outlook, UpcomingStep **ret) MUST_CHECK;
