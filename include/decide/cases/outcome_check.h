/* outcome_check.h - the actions of staff that a manager should see: closings other than recovered and partly, amendments,
 * declined commitments, answers that leave a reply to the closing question unmarked, and reopenings of a lost case. Reopening
 * a case that was closed twice counts too, because it would otherwise renew the deadlines for ever (guarantee L5). Nothing has
 * to be confirmed.
 * Errors:  those of the store. */
#pragma once

#include "store/events.h"
#include "txn/subject.h"

/* Why the event newest[index] should be checked, as a phrase with %who%. NULL: it need not. */
const char *outcome_check_reason(const EventRow *newest, int count, int index);

/* With the daily summary: lists the stored event for the owner's manager, and notifies them at once of a loss. */
int outcome_check_notify(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next) MUST_CHECK;
