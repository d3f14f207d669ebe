/* in_force.h - a copy of the accepted roster, other tables and policies in files beside the store. */
#pragma once

#include "txn/session.h"

typedef struct InForce {
        Text lists[LIST_MAX];
        Text policies, known_people;
        const TableCopy *copies;
} InForce;
Text in_force_place(const Store *store, const Config *config); /* beside which file; empty: nowhere */
int in_force_read(Text store, Arena *arena, InForce *ret) MUST_CHECK;         /* -ENOENT: there is nothing yet */
/* Another small file in that folder; absent: it cannot be read. */
Text in_force_get(Text store, const char *name, Arena *arena);
int in_force_load(Text store, const char *name, Arena *arena, Text *ret) MUST_CHECK; /* Likewise, but returns the error. */
int in_force_put(Text store, const char *name, Text content) MUST_CHECK;
int in_force_rename(Text store, const char *name, const char *new_name) MUST_CHECK;
/* Before the first write: marks a new database as a restore if the folder shows that there was another. */
int in_force_mark_replaced(Session *session, const Config *config) MUST_CHECK;
/* At startup: copies the database's record of known people to the folder, which lacks it on a new machine or after a restore.
 * 1: it differed, so the configuration has to be loaded again. */
int in_force_recall_people(Store *store, const Config *config) MUST_CHECK;
int in_force_write(Store *store, const Config *config) MUST_CHECK;
/* The policies that were changed without a new version, a line each; absent: none. One of store and files. */
Text policies_changed(const Config *config, Store *store, const InForce *files, Arena *arena);
/* As they were kept. What cannot be read any more stays as it is, and is refused. */
void policies_restore(Config *config, Store *store);
/* Loads the configuration with the last accepted roster files instead of the current ones. It is the fallback when
 * loading at startup failed with the message `why`, since the roster may be the only fault. Returns -ENOENT if there
 * are no such files, or -EINVAL if loading still fails. */
int config_load_in_force(const char *path, WallTime now, Text why, Config **ret) MUST_CHECK;
/* Records which file the SQLite database is. Returns true if the last start used another, so that this one is a copy. */
bool in_force_detect_copy(Text store);
