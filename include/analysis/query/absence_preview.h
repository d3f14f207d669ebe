/* absence_preview.h - what an absence would do to a person's work queue, decided by the code that hands cases over.
 * Owns:    nothing; results are in the arena or the configuration. Access is the caller's to check.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. It reloads the session's absences. */
#pragma once

#include "query/work_queue.h"

typedef enum AbsenceEffect {
        ABSENCE_MOVES,
        ABSENCE_COVERS, /* the case stays, but this appointment or commitment is in the delegate's queue meanwhile */
        ABSENCE_KEEPS,
        ABSENCE_EFFECT_MAX,
} AbsenceEffect;

typedef struct PreviewItem {
        WorkItem work;
        AbsenceEffect effect;
        Party to; /* a group may pass it on to one of its members */
} PreviewItem;

typedef struct AbsencePreview {
        Party delegate; /* nobody: all candidates are away */
        PreviewItem *items;
        size_t count;
} AbsencePreview;

/* For an absence that begins later, it assumes that today's work is still open then. */
int absence_preview(Session *session, const Absence *a, WallTime now, Arena *arena, AbsencePreview *ret) MUST_CHECK;
