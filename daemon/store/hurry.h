/* hurry.h - what the files of a store in a hurry share. Nothing is rolled back there and nobody else looks, so cases, responses
 * and deliveries are held in memory, and their rows are written only when a statement is about to read them. The statements that
 * a turn needs all the time are known by heart, and many a rehearsal never needs a row. tests/unit/test_store_hurry.c holds
 * each of them to what SQLite says.
 * Errors:  -ENOTSUP: this statement is not known by heart, and has to be run. */
#pragma once

#include "base/heap.h"
#include "table.h"

typedef struct HeldCase {
        Arena *memory; /* its own, while it is not closed */
        Case c;
        int32_t stored;  /* the sequence that its row has; 0: it has none */
        bool is_written; /* as it is here */
} HeldCase;

typedef struct HeldDelivery {
        Delivery d;
        DeliveryState stored; /* in its row; DELIVERY_STATE_MAX: it has none */
        bool is_written;
        bool is_timed;   /* it is in the chain of its channel */
        bool was_listed; /* and in that of some list */
} HeldDelivery;

/* Whatever may have a key, the newest first; who walks it looks at each. */
typedef struct Chain {
        void *held;
        struct Chain *next;
} Chain;

typedef struct OfCase {
        HeldCase *held;
        Chain *deliveries;
        Chain *responses;
} OfCase;

typedef struct HeldList {
        void **items;
        size_t count, capacity;
} HeldList;

struct Hurry {
        Driver driver;
        Arena *memory, *scratch;
        bool needs_cases[STATEMENT_MAX], needs_responses[STATEMENT_MAX], needs_deliveries[STATEMENT_MAX];
        bool is_writing;
        struct HashedChain *chains;
        size_t chain_count, chain_capacity;
        HeldList cases; /* of OfCase, by their numbers */
        HeldList unwritten_cases;
        Heap due; /* of CasePlace; also where they were before */
        HeldList responses; /* by their numbers; one that was removed has none any more */
        Heap settling;      /* of HeapKey: those that wait */
        size_t responses_written;
        bool responses_are_rows; /* a statement has changed some: those here count no more */
        HeldList deliveries;     /* by their numbers */
        HeldList unwritten_deliveries;
        HeldList promoters; /* but for the forgotten, who have no customer any more */
};

typedef enum ChainKind {
        CHAIN_CUSTOMER,
        CHAIN_RESPONSE_ID,
        CHAIN_RESPONSE_PLACE,
        CHAIN_NO_CASE, /* deliveries, by their occurrence */
        CHAIN_LIST,
        CHAIN_CHANNEL,
        CHAIN_GATE,
        CHAIN_PROMOTER, /* by the customer */
        CHAIN_PROMOTER_NUMBER,
} ChainKind;

/* Its head, which is good until the next is asked for. */
Chain **chain_of(Hurry *h, ChainKind kind, Text text, int64_t number);
void chain_add(Hurry *h, Chain **head, void *held);
void held_add(Arena *arena, HeldList *list, void *held);
OfCase *of_case(Hurry *h, int64_t number); /* it begins empty */

/* ---- hurry_outbox.c: as a driver's change_held() and find_held() ---- */

int outbox_change(Hurry *h, StatementId id, const void *row, const BoundValue *values, int64_t *ret_number) MUST_CHECK;
int outbox_find(Hurry *h, StatementId id, const BoundValue *values, Arena *arena, void *ret_rows) MUST_CHECK;
