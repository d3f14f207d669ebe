/* alert_failure.h - notifies the people above an owner when the owner's alert has failed on all channels (guarantee
 * L3). The notice does not use up an escalation step. */
#pragma once

#include "txn/subject.h"

/* Adds the notice to a DUE event, once per alert, unless the case has escalated already. */
int alert_failure_notify(Txn *tx, const Subject *s, CaseEvent *event) MUST_CHECK;

/* Returns whether the notice should be dropped: the alert has been accepted, or the notice is caught in the same
 * outage and would only arrive together with the alert. If the alert is still undelivered, the case's next DUE event
 * creates a new notice. */
bool alert_failure_notice_is_redundant(const Txn *tx, const Delivery *notice);
