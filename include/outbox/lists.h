/* lists.h - messages that wait, and go as one. */
#pragma once

#include "txn/subject.h"

/* gate.c */
/* A stored message that is due: row->list says afterwards whether it waits on one. */
int work_gate(Work *w, Subject *s, const Case *c, Delivery *row) MUST_CHECK;
/* A list that is about to leave is counted; or list->next_at says afterwards that it is too early. */
int work_list_pass(Work *w, Delivery *list) MUST_CHECK;
/* What waits of a case moves with its severity, and nobody is reminded of what they have just seen to. */
int work_entries_follow(Work *w, Subject *s, const CaseEvent *event, const Case *now) MUST_CHECK;

/* list.c */
int work_list_hand_out(Work *w, Delivery *list) MUST_CHECK;
int work_sweep(Work *w) MUST_CHECK;
/* This case came too late to alert: it goes onto the next list of whoever has the catch-all. */
int work_tell_too_old(Work *w, Subject *s, const Case *c) MUST_CHECK;

/* pending.c */
typedef struct ListSight { /* of all its channels together */
        Delivery *first, *best; /* NULL: there is no such list */
        DeliveryState state;    /* of the best */
        bool is_out, is_given_up;
} ListSight;
int work_drop(Work *w, Delivery *row, Text why) MUST_CHECK;
int work_postpone(Work *w, Delivery *row, WallTime until) MUST_CHECK;
/* The first moment from t on at which this message may come. policy: of its case; NULL: it has none. */
WallTime work_reader_is_there_at(const Work *w, const Delivery *row, const Policy *policy, WallTime t);
int work_list_look(Work *w, int64_t number, ListSight *ret) MUST_CHECK;
/* It is a message by itself again, and due. */
int work_entry_release(Work *w, Delivery *row, Hold hold) MUST_CHECK;
/* Something became of this list: its entries in that state have to hear of it. */
int work_sweep_ask(Work *w, const Delivery *list, DeliveryState of) MUST_CHECK;
