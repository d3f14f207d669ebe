/* upcoming.h - predicts when and to whom a case's notifications will be sent, for the commands `deliveries`, `why`
 * and `when`. It applies the rules of outbox/recipient.h, and writes nothing to the database.
 * Errors:  those of the store. */
#pragma once

#include "cases/outlook.h"

/* For a pending delivery, sets row->next_at to its send time, and row->detail to the reason if it will not go to its
 * recipient. Leaves other deliveries unchanged. */
int upcoming_explain(Txn *tx, Delivery *row) MUST_CHECK;

typedef struct UpcomingStep {
        Step step;
        bool is_queued;
} UpcomingStep;

/* Lists the case's future notifications in order of time, and returns their count. They are the forecast escalation
 * steps, the queued messages, and the daily summary's line about a missed deadline if no step reports it earlier. */
int upcoming_steps(Txn *tx, const CaseOutlook *outlook, UpcomingStep **ret) MUST_CHECK;
