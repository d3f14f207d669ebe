/* situation.h - what a notification says about the present: what the customer has written or wished for, and the planned
 * call. Read from the case's events when the notification is sent. */
#pragma once

#include "txn/subject.h"

enum { NOTE_QUOTE_CHARACTERS = 200 }; /* of a customer's message, in the stored note of its notification */

#define NO_CONTACT_NOTE PHRASE("In a later response, the customer asked not to be contacted.")

static inline bool event_declines_contact(const CaseEvent *e)
{
        return text_is(e->by, "survey") && text_is(e->note, NO_CONTACT_NOTE);
}

#define NOTE_HIDDEN_FROM_TEAM PHRASE("(The note is not shown in this channel. Please ask its author.)")

/* Sets s->occasion and both forms of the next steps; recipient_quoting() chooses between them. c may be NULL. */
int situation_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row, bool with_planned_call) MUST_CHECK;
void situation_add(Subject *s, Text sentence); /* to both forms of the next steps */

/* The case's other complaints since it was last opened, the oldest first: their time, score and comment. */
int situation_earlier(Txn *tx, const Case *c, const Reader *reader, Arena *arena, FactTable *ret) MUST_CHECK;
