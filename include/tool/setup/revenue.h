/* revenue.h - adds up the revenue at risk of an export: each account's latest value once, and each currency by itself.
 * Owns:    the waiting entries (malloc), until revenue_sum_and_free_entries(). Names are copied into the arena. */
#pragma once

#include "setup/value_column.h"

enum {
        REVENUE_CURRENCIES_MAX = 50, /* Values in further currencies count as unreadable. */
        REVENUE_ENTRIES_MAX = 250000,
};

/* One dissatisfied response. */
typedef struct RevenueEntry {
        uint64_t account; /* A hash that identifies the account. */
        WallTime at;      /* The submission time; unset sorts first. Among equal times, the later row is the latest. */
        int64_t unit;
        double value; /* NAN if the response has no value. */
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

/* Receives one response's share of its account's value. The value is split evenly among the account's responses, so
 * that the units add up to the total. */
typedef void RevenueShare(void *userdata, int64_t unit, double value);

/* Stores the entry, and sets its row and currency. Returns true if the table is now full, so that the caller must
 * call revenue_sum_and_free_entries(). */
bool revenue_add_and_check_full(Revenue *r, RevenueEntry entry, Text currency);
/* Adds each account's latest value to its currency's sum, calls `share` for each of that account's responses, and
 * frees the entries. */
void revenue_sum_and_free_entries(Revenue *r, RevenueShare *share, void *userdata);

/* Sets *ret to the sum of all values, or returns false if they are in several currencies. Values without a currency
 * join the only stated one. */
bool revenue_total(const Revenue *r, CurrencySum *ret);
