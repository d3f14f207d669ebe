/* telling.h - messages: decided, handed to the loop, and what became of them. */
#pragma once

#include "txn/subject.h"

/* delivery.c */
int work_result(Work *w, const Delivery *sent) MUST_CHECK;
/* What the store has dropped of this case until now is not sent from the lanes either. */
int work_withdraw(Work *w, Withdrawal withdrawal) MUST_CHECK;
/* What is not about one case: recipient, why, message, due_at and note are given. */
int work_tell_apart(Work *w, Delivery *row) MUST_CHECK;
/* Words for whoever has to mend something. */
int work_tell_operators(Work *w, Text text) MUST_CHECK;
/* A title, a line feed, and words, for somebody who runs the programme. */
int work_tell_signal(Work *w, const Person *reader, WallTime at, Text text) MUST_CHECK;
/* The reader's next channel; NULL: none. */
const Channel *work_channel_after(const Work *w, const Delivery *row);
/* Decides one message: a row on the reader's first channel that works, and a delivery if it is due. */
int work_tell(Work *w, Subject *s, const Case *c, const Delivery *told) MUST_CHECK;
/* A copy with all that it is about, in the subject's memory; c NULL: it is about no case. */
Delivery *work_dress(const Work *w, const Subject *s, const Case *c, const Delivery *row);
/* Such a copy goes to the loop. */
void work_send(Work *w, const Subject *s, const Case *c, const Delivery *row);
/* The reader has no address there any more. */
bool work_is_disabled(const Work *w, Text channel, Text recipient);
/* For good, or given up. has_ended: no other channel is asked. */
int work_fail(Work *w, Delivery *row, bool is_of_target, bool has_ended) MUST_CHECK;
/* Nothing more to say: the customer was reached, the case opened again or changed hands since it was decided. */
bool work_is_over(const Work *w, const Case *c, const Delivery *row);
/* Not tried, because its channel does not work: its patience runs. */
int work_put_off(Work *w, Delivery *row) MUST_CHECK;
/* Its channel is no longer in the configuration. */
int work_lose_channel(Work *w, Delivery *row) MUST_CHECK;

/* hand_out.c */
/* A pending row that is due: to the loop, or to its end. */
int work_hand_out(Work *w, Delivery *row) MUST_CHECK;

/* fetch.c */
int work_fetch(Work *w) MUST_CHECK;

/* overtaken.c */
int work_thread(Work *w, const Delivery *row, Text *ret) MUST_CHECK; /* see Subject.thread */
/* Messages in chats that speak of how it was before this event say how it is now. */
int work_overtake(Work *w, const Subject *s, const CaseEvent *event, const Case *now) MUST_CHECK;
/* The same for one that was accepted when the case had moved on since it left. */
int work_catch_up(Work *w, const Delivery *sent, const Delivery *row) MUST_CHECK;
/* It would say what is no longer so; a later one has said how it is. */
bool work_change_is_old(const Work *w, const Case *c, const Delivery *change);
