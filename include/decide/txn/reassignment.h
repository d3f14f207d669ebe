/* reassignment.h - what a notification needs to know about the reassignment that caused it. Read from the case's events. */
#pragma once

#include "txn/subject.h"

#define CHOICE_BULK "reassigned together with other cases" /* stored at the start of CaseEvent.choice */

/* 1 if a bulk reassignment caused this notification. c may be NULL. */
int reassignment_is_bulk(Txn *tx, const Case *c, const Delivery *row) MUST_CHECK;
/* Sets s->handover for the new owner's alert: who passed the case on and why, in the recipient's language. */
int reassignment_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row) MUST_CHECK;
