/* alert_wait.h - keeps reminders and escalations behind the owner's alert during and after an outage.
 * An undelivered alert does not hold up the policy's steps, because they may get through. If they are caught in the same
 * outage, they would arrive together with the alert, and the owner would be blamed before they could call.
 * Errors:  negative errno from the store.
 * Called:  inside a transaction. */
#pragma once

#include "txn/subject.h"

/* Postpones a stored step that must not overtake the alert, or that must wait for policy.least_notice after it, and
 * drops a reminder that the late alert has replaced. Returns 1 in these cases, and 0 if the message may leave.
 * Sets c->told_at if the alert has arrived since the case's last event. Not for the lines of a morning's list. */
int alert_wait_apply(Txn *tx, const LadderScene *scene, Case *c, Delivery *row) MUST_CHECK;
