/* checks.h - declares the internal functions that the audit's source files share. */
#pragma once

#include "audit/audit.h"
#include "outbox/problem_log.h"

/* account.c: finds the audit outcome of a response that was stored in case c at recorded_at, treating it as the
 * case's first response. *ret_reason applies only if the outcome is AUDIT_MISSING. */
int case_audit_outcome_find(Txn *tx, const Case *c, WallTime recorded_at, AuditOutcome *ret, AuditReason *ret_reason) MUST_CHECK;

/* How far back an audit reads after the settings change, or while there are too few responses for a conclusion. */
#define LOOK_BACK span_times(SPAN_DAY, 14)

/* Sets *earliest to `at` if *earliest is unset or later. */
static inline void earliest_time_update(WallTime *earliest, WallTime at)
{
        *earliest = wall_is_set(*earliest) ? wall_earlier(*earliest, at) : at;
}

/* Returns false for a source of cancellations or confirmations, whose records have no scores. */
static inline bool audit_expects_scores(const Audit *a)
{
        return !a->source->is_of_churn && a->source != a->config->reports.confirm.source;
}

/* Returns the key "PREFIX TOPIC", under which the meta table holds a value for the audited topic. */
static inline const char *topic_meta_key(const Audit *a, const char *prefix, Arena *arena)
{
        return arena_textf(arena, "%s " TEXT_F, prefix, TEXT_ARG(a->source->topic)).data;
}

/* history.c: loads the former configurations that were in force during the audited period into a->periods. */
int rule_history_load(Audit *a, Store *store) MUST_CHECK;
/* How former configurations would have treated a response. A flag is set if it holds for any configuration that was
 * in force since the record was written, because the daemon may have read the record under any of them. */
typedef struct PastVerdict {
        bool was_unflagged, was_anonymous, was_mapped_differently;
        bool was_last_unflagged; /* like was_unflagged, but only for rules replaced after the last complete audit */
} PastVerdict;
PastVerdict rule_history_classify(const Audit *a, Response *r, Arena *scratch);


/* findings.c
 * Returns the advice to run `closedloopctl replay` for the responses that only later rules flag. */
Text replay_advice(const Audit *a);

/* opinion.c */
void second_opinion_init(Audit *a);
/* Sets is_dissatisfied, sign, kind and cause of each item, and may update is_exempt. The outcomes must be set
 * already. */
int second_opinion_assess_batch(const Audit *a, Txn *tx, AuditBatch *batch) MUST_CHECK;

/* new_paths.c */
enum {
        POSITIONS_SHOWN = 5
};
typedef struct NewPaths {
        Place examples[POSITIONS_SHOWN]; /* positions of records that have a path not reported before */
        size_t count;
        WallTime oldest;
        Text ids; /* the IDs of the new and the previously reported paths, in their stored form */
} NewPaths;
void new_paths_init(Audit *a);
/* Collects the JSON paths of the batch's records. Call it after the second opinion; repeating it for a batch is
 * harmless. */
void new_paths_collect(const Audit *a, const AuditBatch *batch, Arena *scratch);
/* Finds the new paths, and stores those of scored records for later audits. Call it once, after the last batch. */
int new_paths_find_and_store_scored(Audit *a, Txn *tx, NewPaths *ret) MUST_CHECK;
int new_paths_mark_reported(const Audit *a, Txn *tx, const NewPaths *found) MUST_CHECK;

/* record_notice.c: queues a notice to the operators about new dead letters and new paths, at most once a day. New
 * paths are included only if is_whole, which means that the audit has read its whole period. */
int suspect_records_notify(Audit *a, Txn *tx, bool is_whole) MUST_CHECK;

/* shares.c */
typedef struct SharesVerdict {
        int32_t warnings; /* a bit for each AuditSign that is a warning */
        Buffer warning;
        ProblemRow hints[SIGN_MAX]; /* the hint for each sign; its detail is absent if the sign needs no hint */
        bool is_conclusive; /* false if there are too few responses to assess a suspected rise or suspect records */
        bool has_unproven_rise;
} SharesVerdict;
int shares_init(Audit *a, Store *store) MUST_CHECK;
/* Adds the batch to the counts of each sign. first_offset is the first audited offset of the batch's partition. */
void shares_count(Audit *a, const AuditBatch *batch, int64_t first_offset);
/* Compares the counts with thresholds and with the source's baseline, and returns the warnings and hints in *ret. */
int shares_evaluate(Audit *a, Store *store, AuditRow *state, SharesVerdict *ret) MUST_CHECK;
/* Saves the row of each sign. If is_normal, the period's counts may be added to the source's baseline. */
int shares_store(Audit *a, Store *store, AuditRow *state, bool is_normal) MUST_CHECK;

/* arrivals.c: sets a->arrivals to the offsets at which the audited period began. */
int arrival_offsets_load(Audit *a, Store *store) MUST_CHECK;

/* volume.c: sets hint->detail if the source has stopped or its volume has halved, unless that was dismissed. If the
 * source has stopped and is_whole, it also notifies the operators. */
int volume_check_and_notify(const Audit *a, Txn *tx, AuditRow *state, bool is_whole, ProblemRow *hint) MUST_CHECK;
