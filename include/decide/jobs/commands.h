/* commands.h - requests to the periodic jobs. Each runs on the writer's session, in a transaction of its own.
 * Sources: absences.c, silences.c, drill.c, reports/digests.c, retention.c. */
#pragma once

#include "store/drills.h"
#include "txn/session.h"

/* Replaces absences with the list `with`. If which->origin is set, these are all absences from that feed. Otherwise
 * they are the absences of which->person that overlap the period of `which`. */
int absences_replace(Session *session, const Absence *which, AbsenceList with, WallTime now) MUST_CHECK;
/* Creates a silence if s->number is 0. Otherwise extends that silence to s->until or, with SILENCE_ENDING, ends it.
 * Afterwards *s is the stored silence, in the arena, unless *ret_refusal is set. */
int silence_request(Session *session, Silence *s, WallTime now, Arena *arena, const char **ret_refusal) MUST_CHECK;
/* Starts a drill, or returns the running one. -ENOENT: none is configured. */
int drill_request(Session *session, WallTime now, Arena *arena, DrillRow *ret) MUST_CHECK;
/* Sends an extra digest now. The caller sets the digest's reader, kind and end. */
int digest_request(Session *session, Digest *digest, WallTime now) MUST_CHECK;

typedef enum ForgetState {
        FORGET_DONE,
        FORGET_IN_TABLES, /* a requested erasure is still running */
        FORGET_IN_FILES,  /* the rows are erased, but an open reader keeps their bytes on disk */
} ForgetState;
/* Makes the next batch finish all requested erasures, so that none of those cases escalates first. */
void retention_erase_at_once(Session *session);
ForgetState erasure_state(const Session *session);
