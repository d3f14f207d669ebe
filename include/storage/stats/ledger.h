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
        FactTest is_visible;  /* of the earlier cases that supply a value; NULL: all */
        const void *viewer;   /* its userdata */
        RevenueCase *cases;
        size_t count, capacity;
} Ledger;

void ledger_done(Ledger *ledger);
int ledger_add(Ledger *ledger, RevenueCase c) MUST_CHECK;
/* Adds what store_unlinked_losses() has for the period. */
int ledger_add_unlinked_losses(Ledger *ledger, Store *store) MUST_CHECK;
/* By group, and within each as group_revenue() needs them. */
void ledger_sort(Ledger *ledger);
/* In a sorted ledger: the number of cases in the group that begins at this index. */
size_t ledger_group_size(const Ledger *ledger, size_t first);
/* Call it once the period's cases and the earlier losses are added. It looks up missing values, sorts, and sets each worth. */
int ledger_settle(Ledger *ledger, Store *store) MUST_CHECK;

/* Replaces the value in a copy of a case with its account's value, as reports count it. Never store that copy. */
int case_value_resolve(Store *store, const Config *config, Case *copy) MUST_CHECK;
