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
        X(FLAGGED, "flagged") /* the next six are among them */ \
        X(OPENED, "opened") \
        X(JOINED, "joined") \
        X(TOO_OLD, "too_old") \
        X(ANONYMOUS, "anonymous") \
        X(DUPLICATE, "duplicate") \
        X(UPDATED, "updated") \
        X(IGNORED, "ignored") /* records that are no responses */ \
        X(DELIVERED, "delivered") /* notifications about cases that a person's channel has accepted */
#define FUNNEL_STAGE_ID(id, name) FUNNEL_##id,
typedef enum FunnelStage { FUNNEL_STAGES(FUNNEL_STAGE_ID) FUNNEL_STAGE_MAX } FunnelStage;

typedef struct FunnelCounts {
        int64_t of[FUNNEL_STAGE_MAX];
} FunnelCounts;

typedef struct Funnel {
        FunnelCounts unsaved, saving; /* the latter is the writer's while is_saving */
        bool is_saving;
        MonoTime save_at;
} Funnel;

void funnel_count_judged(Funnel *funnel, RecordClass judged, int64_t count); /* those that do not reach a batch */
void funnel_count_batch(Funnel *funnel, const Batch *batch);            /* once it is committed */
bool funnel_save(Funnel *funnel, Committer *committer, bool is_urgent); /* each second; true: it writes now */
int funnel_load(Store *store, WallTime now, Arena *arena, FunnelCounts *ret) MUST_CHECK;
void funnel_status(const FunnelCounts *counts, JsonWriter *w); /* a member of an open object */
