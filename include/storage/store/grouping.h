/* grouping.h - rate limiter state and grouped notifications ("lists") of the outbox.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/delivery.h"
#include "case/quiet.h"
#include "store/case_scan.h"
#include "store/connection.h"

typedef struct GateRow {
        Text recipient, channel;
        ListKind kind;
        WallTime passed_at; /* when the last message or list left */
        int64_t list;       /* the number of the newest list; 0: none */
} GateRow;
/* Looks up by recipient, channel and kind. Leaves *gate unchanged if there is no row. */
int store_gate_load(Store *store, Arena *arena, GateRow *gate) MUST_CHECK;
int store_gate_save(Store *store, const GateRow *gate) MUST_CHECK;

/* Counts a sent message towards the recipient's rate limit. Messages from before kept_from or after now stop
 * counting. */
int store_passed_add(Store *store, Text recipient, WallTime now, WallTime kept_from) MUST_CHECK;
/* Finds when the recipient's n-th most recent message was sent, where `back` is n and 1 is the last. *ret is unset
 * if there were fewer. */
int store_passed_at(Store *store, Text recipient, WallTime now, int back, WallTime *ret) MUST_CHECK;

/* Lists the deliveries of the grouped notification itself: one for each channel that was tried, in that order. */
int store_list(Store *store, int64_t list, Arena *arena, Delivery **ret_rows) MUST_CHECK;
int store_list_counts(Store *store, int64_t list, ListCounts *ret) MUST_CHECK;
/* Lists the case numbers of the list's pending entries, by rank. */
int store_list_cases(Store *store, int64_t list, Arena *arena, int64_t **ret_rows) MUST_CHECK;
/* Lists the entries of a list by rank, without dropped ones. */
int store_entries(Store *store, int64_t list, bool only_pending, Page page, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Visits the list's pending entries, ordered by case. Each Delivery has only its case, rung and kind of message. */
int store_scan_entries(Store *store, int64_t list, ScanVisitor visit_delivery, void *userdata) MUST_CHECK;
/* Lists the case's pending entries on any list. The result may omit the delivery `beside`, unless that is 0. */
int store_entries_of_case(Store *store, int64_t case_number, int64_t beside, Arena *arena, Delivery **ret_rows) MUST_CHECK;

/* The progress of passing a list's result on to its entries that are in `state`. Long lists take several
 * transactions. */
typedef struct SweepRow {
        int64_t list;
        DeliveryState state;
        int64_t after; /* the number of the last entry that was updated */
} SweepRow;
int store_sweep_save(Store *store, const SweepRow *sweep) MUST_CHECK;
int store_sweep_next(Store *store, SweepRow *ret) MUST_CHECK; /* -ENOENT */
int store_sweep_entries(Store *store, const SweepRow *sweep, size_t limit, Arena *arena, Delivery **ret_rows) MUST_CHECK;
int store_sweep_end(Store *store, const SweepRow *sweep) MUST_CHECK;

/* Lists, newest first, the escalations about missed deadlines that this person has received since then, other than
 * as the owner or the owner's manager. */
int store_escalations_beyond_manager(Store *store, Text recipient, WallTime since, size_t limit, Arena *arena,
                                     Delivery **ret_rows) MUST_CHECK;

typedef struct RecentEscalations {
        Text recipient;
        WallTime due_since, accepted_since, now;
        size_t limit;
} RecentEscalations;
/* Lists, newest first, the escalations about missed deadlines that this person has accepted lately, or that are ready
 * to be sent to them. Messages to the owner are left out. */
int store_recent_escalations(Store *store, const RecentEscalations *which, Arena *arena, Delivery **ret_rows) MUST_CHECK;

/* Moves the due lists of the same kind as `list` behind the other messages that wait for its channel. */
int store_lists_requeue(Store *store, const Delivery *list, WallTime now) MUST_CHECK;
