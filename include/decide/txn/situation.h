/* situation.h - adds the case's current situation to a notification: what the customer has written or asked for, and
 * the planned call. It is read from the case's events when the notification is sent. */
#pragma once

#include "txn/subject.h"

enum { NOTE_QUOTE_CHARACTERS = 200 }; /* the most characters of a customer's message that the notification's stored note quotes */

#define NO_CONTACT_NOTE PHRASE("In a later response, the customer asked not to be contacted.")

static inline bool event_declines_contact(const CaseEvent *e)
{
        return text_is(e->by, AUTHOR_SURVEY) && text_is(e->note, NO_CONTACT_NOTE);
}

#define NOTE_HIDDEN_FROM_TEAM PHRASE("(The note is not shown in this channel. Please ask its author.)")

/* Sets s->occasion, and the next steps both with and without quotes from the customer; recipient_quoting() chooses
 * between them. c may be NULL. */
int occasion_and_next_steps_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row, bool with_planned_call) MUST_CHECK;
/* Appends the sentence to both s->next_steps and s->unquoted_next_steps. */
void next_steps_add_sentence(Subject *s, Text sentence);

/* Builds a table of the case's earlier responses since it was last opened, oldest first, each with its time, score
 * and comment. */
int situation_earlier(Txn *tx, const Case *c, const Reader *reader, Arena *arena, FactTable *ret) MUST_CHECK;
