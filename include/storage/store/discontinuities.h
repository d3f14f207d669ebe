/* discontinuities.h - events after which the stored offsets no longer prove that every record was processed.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

/* The numbers are stored. */
typedef enum DiscontinuityKind {
        DISCONTINUITY_RESTORE, /* the database went back in time, or was replaced by an empty one */
        DISCONTINUITY_TOPIC,   /* a source reads another topic, or its topic was recreated */
        DISCONTINUITY_CLUSTER, /* another Kafka cluster was accepted */
        DISCONTINUITY_KIND_MAX,
} DiscontinuityKind;

typedef struct Discontinuity {
        int64_t number; /* ascending */
        DiscontinuityKind kind;
        WallTime at;    /* when the daemon began to work with the new state */
        WallTime since; /* records from this time on are in doubt; unset: unknown */
        Text topic;     /* the topic that is read now; absent: all topics */
        bool has_erasures; /* Set only for the last restore: erasures were carried over from the replaced database. */
} Discontinuity;

int store_discontinuity_add(Store *store, Discontinuity *row) MUST_CHECK;
/* Lists the discontinuities with a number above `after`, oldest first. It also works outside a transaction. */
int store_discontinuities(Store *store, int64_t after, Arena *arena, Discontinuity **ret_rows) MUST_CHECK;
/* Finds the last restore up to `until`; *ret is all zeros if there was none. It also works outside a transaction. */
int store_last_restore(Store *store, WallTime until, Discontinuity *ret) MUST_CHECK;

/* In the meta table: the time of the last case event in a lost database that this one replaces. */
#define STORE_FORMER_EVENT_KEY "former_event_at"
/* Computes the time from which responses may be missing because of this discontinuity. */
int store_discontinuity_missing_since(Store *store, const Discontinuity *row, Span max_age, WallTime *ret) MUST_CHECK;
