/* news.h - a turn among others on the same store. */
#pragma once

#include "txn/txn.h"

/* news.c. Instances of other versions listen: new values go to the end. */
typedef enum Stale { /* what has to be read again */
        STALE_MEMBERS = 1 << 0,
        STALE_WORK = 1 << 1,  /* whatever is due */
        STALE_LANES = 1 << 2, /* messages that wait on the loop */
        STALE_TOLD = 1 << 3,  /* to operators, of channels */
        STALE_ADDRESSES = 1 << 4,
        STALE_ABSENCES = 1 << 5,
        STALE_SILENCES = 1 << 6,
        STALE_FORGETTING = 1 << 7,
        STALE_CUSTOMER = 1 << 8, /* one is being forgotten */
        STALE_GROWING = 1 << 9,
        STALE_CONFIG = 1 << 10, /* which one is in force */
        STALE_CLOCK = 1 << 11,  /* the doubt of the database's */
        STALE_HEALTH = 1 << 15, /* of channels: found out as at a start */
        STALE_ALL = 0xffff,
        STALE_DISTRUST = 1 << 16, /* of the clock, for retention: an operator vouches for it. Never assumed */
} Stale;
typedef enum NewsKind {
        NEWS_WITHDRAWN,
        NEWS_HELD,     /* a case */
        NEWS_GROWING,  /* a mark, and its last day */
        NEWS_TROUBLED, /* whether it is; which */
        NEWS_DRILL,    /* the one that is being written */
        NEWS_AGED,     /* when the next round is due */
} NewsKind;
typedef struct NewsItem {
        NewsKind kind;
        int64_t numbers[7];
        Text text; /* nothing of a customer */
} NewsItem;
/* In the place of store_begin() and store_end(), for whatever goes by the turn's memory or changes it. */
int turn_begin(Turn *turn) MUST_CHECK;
int turn_end(Turn *turn, int r) MUST_CHECK;
int work_begin(Work *w) MUST_CHECK;
int work_commit(Work *w) MUST_CHECK;
/* When work that begins now has to leave the rest to a later turn, because others wait: a row costs a database a hundred
 * times as much on one day as on another. 0: counts alone bound it. */
MonoTime work_slice(const Work *w);
bool slice_is_over(MonoTime end);
void news_foresee(Turn *turn);
void news_undo(Turn *turn);
/* To the others, with the transaction under way. */
void news_stale(Turn *turn, Stale what);
void news_say(Turn *turn, const NewsItem *item);
void news_withdraw(Turn *turn, const Withdrawal *withdrawal);
void news_pass_on(Turn *turn, Batch *batch); /* what the loop has to know of all that was heard */

/* instance.c; each takes NULL */
Instance *instance_free(Instance *me);
bool instance_others_send(const Instance *me);
bool instance_is_out(const Instance *me, int64_t row);  /* with another */
bool instance_is_late(const Instance *me, int64_t row); /* it was taken for dead while it had this message */
WallTime instance_wake_at(const Instance *me, const Batch *batch);
Tenure instance_tenure(const Instance *me);
bool work_is_behind(const Work *w); /* any of them, in reading Kafka */

/* accord.c */
int work_accord(Work *w) MUST_CHECK;        /* before anything is decided. -EKEYEXPIRED: another configuration is in force */
void turn_follow(Turn *turn, Batch *batch); /* after that: see Batch.in_force */

/* foresight.c */
void work_foresee_begin(Work *w); /* before work_begin() */
void work_foresee_inputs(Work *w);
void work_foresee_due(Work *w, const CasePlace *due, int count);
void work_foresee_deliveries(Work *w, const int64_t *rows, size_t count, bool are_sent); /* or else put off */
