/* mark.h - staff say what a customer's message means: yes, no or stop.
 * A mark is an EVENT_CONFIRM, EVENT_REJECT or EVENT_UNSUBSCRIBE with is_mark set, so it has the effects of that event. Its
 * author is the member of staff, and the note of a yes or no is the customer's message.
 * Errors:  those of the store; a refusal is in the Act. */
#pragma once

#include "text/phrase.h"
#include "txn/subject.h"

#define MARK_UNCLOSED_WARNING PHRASE("the case stays open; close it if the customer does not want a call either")

/* Makes the action a mark. False: the meaning is not "yes", "no" or "stop". */
bool mark_parse(Text meaning, Act *act);

/* False: a no would have come by phone or letter, which any case takes that was closed as resolved. */
bool mark_has_message(const Case *c, const EventRow *newest, int count);
/* Why the case cannot take a mark of this kind, as a phrase; NULL: it can. */
const char *mark_refusal(const Case *c, const EventRow *newest, int count, EventKind kind);
/* Why the mark with this sequence cannot be undone; likewise. */
const char *mark_undo_refusal(const EventRow *newest, int32_t sequence);

int resolve_mark(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
