/* alert_failure.h - the notice that an owner's alert has failed on all channels (L3). It uses up no escalation step. */
#pragma once

#include "txn/subject.h"

/* Adds the notice to a DUE event, once per alert, unless the case has escalated already. */
int alert_failure_notify(Txn *tx, const Subject *s, CaseEvent *event) MUST_CHECK;

/* True if the alert has been accepted, or if the notice is caught in the same outage and would only arrive together with
 * the alert. The case's next DUE event replaces a dropped notice if the alert is still undelivered. */
bool alert_failure_is_obsolete(const Txn *tx, const Delivery *notice);
