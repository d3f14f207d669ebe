/* revenue.h - adds up the revenue at risk of an export: each account's latest value once, and each currency by itself.
 * Owns:    the waiting entries (malloc), until revenue_settle(). Names are copied into the arena. */
#pragma once

#include "setup/value_column.h"

enum {
        REVENUE_CURRENCIES_MAX = 50, /* the values in any others count as unreadable */
        REVENUE_ENTRIES_MAX = 250000,
};

/* One dissatisfied response. */
typedef struct RevenueEntry {
        uint64_t account; /* a hash */
        WallTime at;      /* unset: earlier than any time. Among equals, the later row is the latest */
        int64_t unit;
        double value; /* NAN: it has none */
        uint32_t row, currency;
} RevenueEntry;

typedef struct CurrencySum {
        Text currency; /* empty: not stated */
        double value;
        int64_t accounts;
} CurrencySum;

typedef struct Revenue {
        Arena *arena;
        RevenueEntry *entries;
        size_t entry_count;
        CurrencySum sums[REVENUE_CURRENCIES_MAX];
        size_t sum_count;
        int64_t unreadable;
} Revenue;

/* An account's value is split evenly among its responses, so that the units add up to the total. */
typedef void RevenueShare(void *userdata, int64_t unit, double value);

/* Sets the entry's row and currency. Returns true if the entries must now be settled. */
bool revenue_add(Revenue *r, RevenueEntry entry, Text currency);
void revenue_settle(Revenue *r, RevenueShare *share, void *userdata);

/* The sum of all values; false if they are in several currencies. Values without one join the only stated currency. */
bool revenue_total(const Revenue *r, CurrencySum *ret);
