/* quiet.h - which messages may wait for others, until when, and in which order they stand on their list.
 * Pure.    What a reader has had so far is for the turn to know: see daemon/decide/outbox/grouping/gate.c. */
#pragma once

#include "case/delivery.h"
#include "roster/people.h"

typedef struct Quiet {
        Span together; /* after a message, others of its kind are gathered for so long; 0: not */
        int at_most;   /* messages to one reader ...; 0: any number */
        Span within;   /* ... in any span as long as this */
        bool has_daily_summary;
} Quiet;

static inline bool quiet_is_on(const Quiet *quiet)
{
        return quiet->together.us > 0 || quiet->at_most > 0;
}

const char *list_kind_text(ListKind kind);
/* Of a list, or of the list on which this message would stand. policy: of its case; NULL: it has none. */
ListKind list_kind(const Delivery *d, const Policy *policy);

static inline bool list_is_of_morning(ListKind kind)
{
        return kind >= LIST_OF_WAITING && kind < LIST_KIND_MAX;
}

/* The first one from t on for such a list: when their work begins. For who works over midnight, or always, that is not
 * before eight. */
WallTime list_morning(ListKind kind, const Person *reader, WallTime t);
/* When a message leaves that is decided now, apart from rate limits. reader may be NULL. */
WallTime list_sending_time(const Delivery *d, const Person *reader, ListKind kind, WallTime now);

/* The smaller one stands first: the more severe, then the larger field "value", then the less time is left. NULL: it has
 * no such thing. */
int64_t list_rank(const Case *c, Response *r);

/* Its rung does not wait for the reader's hours. */
bool delivery_is_any_time(const Delivery *d, const Policy *policy);
