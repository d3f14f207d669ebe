/* grouping.h - rate limiter state and grouped notifications ("lists") of the outbox.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/delivery.h"
#include "case/quiet.h"
#include "store/connection.h"

typedef struct GateRow {
        Text recipient, channel;
        ListKind kind;
        WallTime passed_at; /* when the last message or list left */
        int64_t list;       /* the last one that was begun; 0: none */
} GateRow;
/* By its first three members; one that was never saved stays as it is. */
int store_gate_load(Store *store, Arena *arena, GateRow *gate) MUST_CHECK;
int store_gate_save(Store *store, const GateRow *gate) MUST_CHECK;

/* One more message counts towards their limit; those before kept_from and after now no longer do. */
int store_passed_add(Store *store, Text recipient, WallTime now, WallTime kept_from) MUST_CHECK;
/* When the one so far back left; 1: the last. Unset: there are fewer. */
int store_passed_at(Store *store, Text recipient, WallTime now, int back, WallTime *ret) MUST_CHECK;

/* The list itself, on each channel that was asked, in that order. */
int store_list(Store *store, int64_t list, Arena *arena, Delivery **ret_rows) MUST_CHECK;
int store_list_counts(Store *store, int64_t list, ListCounts *ret) MUST_CHECK;
/* The cases of its pending entries, by rank. */
int store_list_cases(Store *store, int64_t list, Arena *arena, int64_t **ret_rows) MUST_CHECK;
/* By rank; never those that were dropped. */
int store_entries(Store *store, int64_t list, bool only_pending, Page page, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* The pending ones, on whatever list. beside: one that may be left out; 0: none. */
int store_entries_of_case(Store *store, int64_t case_number, int64_t beside, Arena *arena, Delivery **ret_rows) MUST_CHECK;

/* The entries of a list that are in this state have to hear what became of it. */
typedef struct SweepRow {
        int64_t list;
        DeliveryState state;
        int64_t after; /* up to this one they have */
} SweepRow;
int store_sweep_save(Store *store, const SweepRow *sweep) MUST_CHECK;
int store_sweep_next(Store *store, SweepRow *ret) MUST_CHECK; /* -ENOENT */
int store_sweep_entries(Store *store, const SweepRow *sweep, size_t limit, Arena *arena, Delivery **ret_rows) MUST_CHECK;
int store_sweep_end(Store *store, const SweepRow *sweep) MUST_CHECK;

/* The steps about missed deadlines that have reached a person since then, other than as owner or manager; newest first. */
int store_escalations(Store *store, Text recipient, WallTime since, size_t limit, Arena *arena, Delivery **ret_rows) MUST_CHECK;

/* Moves the due lists of this one's kind behind the other messages that wait for its channel. */
int store_lists_requeue(Store *store, const Delivery *list, WallTime now) MUST_CHECK;
