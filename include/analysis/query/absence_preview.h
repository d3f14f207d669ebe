/* absence_preview.h - previews how an absence would change a person's work queue, using the same code as the real
 * hand-over.
 * Owns:    nothing; results are in the arena or the configuration. The caller must check access.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. It reloads the session's absences. */
#pragma once

#include "query/work_queue.h"

typedef enum AbsenceEffect {
        ABSENCE_MOVES,
        /* The case keeps its owner, but the delegate's queue shows this appointment or commitment during the
         * absence. */
        ABSENCE_COVERS,
        ABSENCE_KEEPS,
        ABSENCE_EFFECT_MAX,
} AbsenceEffect;

typedef struct PreviewItem {
        WorkItem work;
        AbsenceEffect effect;
        Party to; /* The person or group that takes over the item. A group may pass it on to one of its members. */
} PreviewItem;

typedef struct AbsencePreview {
        Party delegate; /* The substitute; an empty Party if all candidates are away. */
        PreviewItem *items;
        size_t count;
} AbsencePreview;

/* Computes the preview. For a future absence, it assumes that today's work will still be open. */
int absence_preview(Session *session, const Absence *a, WallTime now, Arena *arena, AbsencePreview *ret) MUST_CHECK;
