/* mark.h - lets staff record what a customer's message means: "yes" (resolved), "no" (not resolved) or "stop" (no
 * more messages). Such a record is called a mark.
 * A mark is an EVENT_CONFIRM, EVENT_REJECT or EVENT_UNSUBSCRIBE with is_mark set, so it has the effects of that
 * event. Its author is the member of staff. The note of a yes or a no holds the customer's message.
 * Errors:  negative errno from the store; a refusal is reported in the Act. */
#pragma once

#include "text/phrase.h"
#include "txn/subject.h"

#define MARK_UNCLOSED_WARNING PHRASE("the case stays open; close it if the customer does not want a call either")

/* Turns the action into a mark. Returns false if `meaning` is not "yes", "no" or "stop". */
bool mark_parse(Text meaning, Act *act);

/* Returns whether the customer has written a message that can be marked as a no. Even without one, a case that was
 * closed as resolved accepts a no, which then came by phone or letter. */
bool case_has_message_markable_as_no(const Case *c, const EventRow *newest, int count);
/* Returns a translatable reason why the case cannot take a mark of this kind, or NULL if it can. */
const char *mark_refusal(const Case *c, const EventRow *newest, int count, EventKind kind);
/* Returns a translatable reason why the mark with this sequence cannot be undone, or NULL if it can. */
const char *mark_undo_refusal(const EventRow *newest, int32_t sequence);

/* Checks a mark, and fills in the event that records it. */
int resolve_mark(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
