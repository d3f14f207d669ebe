/* latest_note.h - finds what a present or former owner has last written about a case, for an escalation or a hand-over.
 * The note is read from the case's events when the message leaves, so there is no copy for an erasure to miss.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

/* Sets s->occasion.latest_note, and notes in s->occasion.attempts whether the owner has written. Other kinds of message
 * are left alone. outbox_prepare() removes the quotation if the reader or the channel may not see notes. */
int latest_note_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row) MUST_CHECK;
