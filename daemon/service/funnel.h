/* funnel.h - counts what becomes of responses as they arrive, for the last day's funnel in `status`. The counts are added to
 * the database every few seconds, outside the transactions of the responses, so a crash loses a few.
 * Called:  from the loop thread. */
#pragma once

#include "classify/classify.h"
#include "runtime/committer.h"

#define FUNNEL_STAGES(X) \
        X(SATISFIED, "satisfied") \
        X(UNCLASSIFIED, "unclassified") \
        X(UNREADABLE, "unreadable") \
        X(FLAGGED, "flagged") /* the next six stages are subsets of this one */ \
        X(OPENED, "opened") \
        X(JOINED, "joined") \
        X(TOO_OLD, "too_old") \
        X(ANONYMOUS, "anonymous") \
        X(DUPLICATE, "duplicate") \
        X(UPDATED, "updated") \
        X(IGNORED, "ignored") /* records that are not responses */ \
        X(DELIVERED, "delivered") /* notifications about cases that a person's channel has accepted */
#define FUNNEL_STAGE_ID(id, name) FUNNEL_##id,
typedef enum FunnelStage { FUNNEL_STAGES(FUNNEL_STAGE_ID) FUNNEL_STAGE_MAX } FunnelStage;

typedef struct FunnelCounts {
        int64_t of[FUNNEL_STAGE_MAX];
} FunnelCounts;

typedef struct Funnel {
        FunnelCounts unsaved, saving; /* the writer thread owns `saving` while is_saving is set */
        bool is_saving;
        MonoTime save_at;
} Funnel;

/* Counts records of one class. Flagged responses are ignored here, because funnel_count_batch() counts them. */
void funnel_count_judged(Funnel *funnel, RecordClass judged, int64_t count);
/* Counts the batch's flagged responses and deliveries. Call it once the batch is committed. */
void funnel_count_batch(Funnel *funnel, const Batch *batch);
/* Starts saving the counts if that is due or urgent, and returns whether it did. Call it every second. */
bool funnel_save(Funnel *funnel, Committer *committer, bool is_urgent);
int funnel_load(Store *store, WallTime now, Arena *arena, FunnelCounts *ret) MUST_CHECK;
void funnel_status(const FunnelCounts *counts, JsonWriter *w); /* writes the member "funnel" of the open JSON object */
