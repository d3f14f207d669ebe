/* sync.h - sends a case's current state to each channel with `sync`, after every change.
 * A case has one delivery per channel, which holds no content: the request is made from the case when it is sent. So
 * changes coalesce, a retry carries the newest state, and two requests for one case are never under way together. The
 * row's occurrence counts the changes; a result for an earlier one leaves the row pending.
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

bool sync_takes(const Case *c); /* Returns whether the case is synchronised. Drills and shadow, control and unit cases are not. */
/* Queues the case if the event has changed it. Call it after each stored event. */
int sync_on_event(Txn *tx, const Case *before, const CaseEvent *event, const Case *c) MUST_CHECK;
/* Queues the case after retention has erased its comments, which causes no event. */
int sync_on_comments_erased(Txn *tx, int64_t case_number) MUST_CHECK;
/* Starts sending the cases again after a restore, because the external systems may have states that the database has
 * lost. */
int sync_on_restore(Txn *tx) MUST_CHECK;
/* Returns advice to append to the notice of a restore; empty if no channel has `sync`. */
Text sync_restore_advice(const Config *config, Arena *arena);
/* Queues a case without an event, on the channel `only`, or on every channel with `sync` if that is NULL. Returns
 * the number of channels on which it was queued. */
int sync_resend(Txn *tx, const Case *c, const Channel *only) MUST_CHECK;

/* Starts a pass of the sync job, which queues the unclosed cases and those with a missed change, or all cases if
 * wants_all. If `only` is NULL, every channel with `sync` gets a pass. */
int sync_pass_start(Txn *tx, const Channel *only, bool wants_all) MUST_CHECK;
typedef struct SyncPass {
        int64_t after; /* the last case that the pass has visited; -1: no pass is running */
        int64_t wants_all;
} SyncPass;
int sync_pass_load(Txn *tx, const Channel *channel, SyncPass *ret) MUST_CHECK;
int sync_pass_save(Txn *tx, const Channel *channel, SyncPass pass) MUST_CHECK;

/* Lists the sync deliveries that have failed and were not dismissed, however old, newest first. If `channel` is
 * absent, lists those of all channels. Returns their count. */
int sync_failures(Txn *tx, Text channel, size_t limit, Delivery **ret_rows) MUST_CHECK;
int sync_failures_dismiss(Txn *tx) MUST_CHECK;

/* Hands a due row to the event loop. */
int sync_dispatch(Txn *tx, Delivery *row) MUST_CHECK;
/* Handles a sync delivery that has returned from the event loop. Returns 1 if the caller should record its result as
 * usual, or 0 if the row stays pending, as when the case has changed meanwhile. */
int sync_on_result(Txn *tx, const Delivery *sent) MUST_CHECK;
