/* outcome_check.h - reports to the owner's manager the actions that they should review:
 * - closing a case with an outcome other than recovered or partly recovered;
 * - amending an outcome, or declining a commitment;
 * - answering the customer's reply to "Is it resolved?" without marking what it meant;
 * - reopening a case that was lost or has been closed twice, which could otherwise renew its deadlines for ever
 *   (guarantee L5).
 * The manager does not have to approve any of these. If they correct the outcome, or say that it looks right, the action
 * leaves the list. The latter is stored as a note. Both events have CaseEvent.checks.
 * Errors:  negative errno from the store. */
#pragma once

#include "access/access.h"
#include "store/events.h"
#include "txn/subject.h"

/* Returns why a manager should review the event newest[index], as a phrase with %who%, or NULL if they need not. */
const char *outcome_check_reason(const EventRow *newest, int count, int index);

/* Returns whether a manager has checked the event newest[index]. */
bool outcome_is_checked(const EventRow *newest, int index);
/* Returns whether the person is above the case's owner. Nobody checks their own case. */
bool outcome_may_be_checked_by(const Principal *p, const Case *c);
/* Prepares the note that says "Looks right". It notifies nobody. */
int resolve_outcome_check(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;

/* Lists the stored event in the daily summary of the owner's manager if it needs a review, and notifies them at once
 * of a loss. If quiet.daily_summary is off, the manager gets one message for the event instead. */
int outcome_check_notify(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next) MUST_CHECK;
