/* ledger.h - collects cases, and applies stats/group_revenue.h to each of their groups.
 * Owns:    an array (malloc) of 64 bytes per case. Start with zeros, apart from the settings.
 * Errors:  those of the store; -E2BIG: more cases than there is memory for. */
#pragma once

#include "config/config.h"
#include "stats/group_revenue.h"

typedef bool (*FactTest)(const Fact *f, const void *userdata);

typedef struct Ledger {
        const Config *config;
        WallTime from, until; /* the period, half-open; unset: no bound */
        RevenueCase *cases;
        size_t count, capacity;
} Ledger;

void ledger_done(Ledger *ledger);
int ledger_add(Ledger *ledger, RevenueCase c) MUST_CHECK;
/* Adds the losses from store_unlinked_erased_losses() that affect the period. */
int ledger_add_unlinked_erased_losses(Ledger *ledger, Store *store) MUST_CHECK;
/* Sorts by group, and within each group as group_revenue() requires. */
void ledger_sort(Ledger *ledger);
/* Returns the number of cases in the group that begins at this index of a sorted ledger. */
size_t ledger_group_size(const Ledger *ledger, size_t first);
/* Call it once the period's cases and the earlier losses are added. It looks up missing values, sorts, and sets each worth. */
int ledger_settle(Ledger *ledger, Store *store) MUST_CHECK;

/* Replaces the value in a copy of a case with its account's value, as reports count it. Never store that copy. */
int case_value_resolve(Store *store, const Config *config, Case *copy) MUST_CHECK;
