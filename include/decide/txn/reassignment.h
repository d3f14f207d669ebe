/* reassignment.h - what a notification needs to know about the reassignment that caused it. Read from the case's events. */
#pragma once

#include "txn/subject.h"

/* These are stored at the start of CaseEvent.choice. */
#define CHOICE_BULK "reassigned together with other cases"
#define CHOICE_SEVERITY "rerouted at severity"

/* Returns 1 if a bulk reassignment caused this notification, 0 if not, or a negative errno. c may be NULL. */
int reassignment_is_bulk(Txn *tx, const Case *c, const Delivery *row) MUST_CHECK;
/* Calls occasion_and_next_steps_describe(). For a new assignee, also lists the case's appointments and commitments, and sets
 * s->handover to who passed the case on and why, in the recipient's language. */
int reassignment_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row) MUST_CHECK;
