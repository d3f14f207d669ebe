/* search.h - loads and searches a case's deliveries, for the questions of txn/history.h. */
#pragma once

#include "txn/history.h"

/* What a question is about. Each question sets the members that its test reads. */
typedef struct HistoryQuery {
        const Txn *tx;
        const Case *c;
        Text reader;
        int32_t sequence;
        WallTime since, before;
        const Work *work;
        const Delivery *message;
} HistoryQuery;

typedef bool (*DeliveryTest)(const HistoryQuery *query, const Delivery *row);

/* Lists the case's deliveries that pass the test, newest first, in the transaction's arena. Returns their count. */
int history_select(const HistoryQuery *query, DeliveryTest test, Delivery **ret) MUST_CHECK;
/* Returns 1 if any delivery passes the test, 0 if none does, or a negative errno. It keeps no memory. */
int history_has(const HistoryQuery *query, DeliveryTest test) MUST_CHECK;
