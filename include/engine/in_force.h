/* kept.h - what a turn remembers of the store, and keeps beside it. */
#pragma once

#include "txn/txn.h"

/* kept.c */
int kept_read(Turn *turn, unsigned stale) MUST_CHECK;
int silences_load(Turn *turn) MUST_CHECK;
int disabled_load(Turn *turn);
int channels_load_kept(Turn *turn);
int channels_load_pending(Turn *turn, bool is_start) MUST_CHECK;
bool troubled_set(Turn *turn, Text trouble, bool is_told); /* false: it was so already */
void turn_roster_ask(Turn *turn);
void turn_growing_ask(Turn *turn);
void turn_due_ask(Turn *turn);
bool absence_counts(const Config *config, const Absence *a);
int absences_read(Store *store, const Config *config, Arena *arena, AbsenceList *ret) MUST_CHECK;
int turn_absences_refresh(Turn *turn) MUST_CHECK; /* if they may have changed */

/* in_force.c: beside the store, for whoever may not open that */
typedef struct InForce {
        Text lists[LIST_MAX];
        Text policies;
} InForce;
Text in_force_place(const Store *store, const Config *config); /* beside which file; empty: nowhere */
int in_force_read(Text store, Arena *arena, InForce *ret) MUST_CHECK;         /* -ENOENT: there is nothing yet */
/* A start goes on with what was in force. False: it did so for the same reason before, and operators know. */
bool in_force_note(Text store, Text why);
int in_force_write(Store *store, const Config *config) MUST_CHECK;
/* The policies that were changed without a new version, a line each; absent: none. One of store and files. */
Text policies_changed(const Config *config, Store *store, const InForce *files, Arena *arena);
/* As they were kept. What cannot be read any more stays as it is, and is refused. */
void policies_restore(Config *config, Store *store);
