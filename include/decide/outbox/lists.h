/* lists.h - messages that wait, and go as one. */
#pragma once

#include "case/daily_summary.h"
#include "txn/subject.h"

enum {
        LIST_SHOWN_MAX = 10 /* entries in a message; the page has all */
};

/* gate.c */
ListKind outbox_list_kind(const Txn *tx, const Subject *s, const Case *c, const Delivery *row); /* of a stored message */
WallTime outbox_sending_time(const Txn *tx, const Subject *s, const Delivery *row); /* by itself, or with a daily list */
/* A stored message that is due: row->list says afterwards whether it waits on one. */
int outbox_rate_limit(Txn *tx, Subject *s, const Case *c, Delivery *row) MUST_CHECK;
/* A list that is about to leave is counted; or list->next_at says afterwards that it is too early. */
int outbox_list_admit(Txn *tx, Delivery *list) MUST_CHECK;
/* What waits of a case moves with its severity, and nobody is reminded of what they have just seen to. */
int outbox_entries_update(Txn *tx, Subject *s, const CaseEvent *event, const Case *now) MUST_CHECK;

/* list.c */
int outbox_list_dispatch(Txn *tx, Delivery *list) MUST_CHECK;
/* This case came too late to alert: it goes onto the next list of whoever has the catch-all. */
int outbox_enqueue_too_old(Txn *tx, Subject *s, const Case *c) MUST_CHECK;

/* pending.c */
typedef struct ListSight { /* of all its channels together */
        Delivery *first, *best; /* NULL: there is no such list */
        DeliveryState state;    /* of the best */
        bool is_out, is_given_up;
} ListSight;
/* Stores a new message, to be sent on this channel when it is due. */
int outbox_store_pending(const Txn *tx, Delivery *row, const Channel *channel) MUST_CHECK;
int outbox_drop(Txn *tx, Delivery *row, Text why) MUST_CHECK;
int outbox_postpone(Txn *tx, Delivery *row, WallTime until) MUST_CHECK;
int outbox_await_return(Txn *tx, Delivery *row) MUST_CHECK; /* of its absent recipient */
/* The first moment from t on at which this message may come. policy: of its case; NULL: it has none. */
WallTime recipient_available_at(const Txn *tx, const Subject *s, const Delivery *row, WallTime t);
bool outbox_is_same_host(const Txn *tx, const Delivery *a, const Delivery *b); /* Compares the hosts of their channels. */
int outbox_list_load(Txn *tx, int64_t number, ListSight *ret) MUST_CHECK;
/* It is a message by itself again, and due. */
int outbox_entry_release(Txn *tx, Delivery *row, Hold hold) MUST_CHECK;
/* Something became of this list: its entries in that state have to hear of it. */
int outbox_sweep_request(Txn *tx, const Delivery *list, DeliveryState of) MUST_CHECK;

void outbox_wake_escalation(Txn *tx, const Delivery *row); /* if it is the owner's alert, which the steps wait for */
