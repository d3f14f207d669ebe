/* file.h - integrity checks, backups and reserved disk space of a SQLite store.
 * Errors and conventions: store/connection.h.
 * Sources: file/reserve.c, file/integrity.c, file/access.c, file/backup.c, file/restore.c, file/copies.c. */
#pragma once

#include "store/connection.h"

/* Reserves this much disk space for use when the disk fills up; 0 reserves none. Returns -ENOSPC unless twice as
 * much is free. Any error leaves the store usable. Call it outside a transaction. */
int store_room_keep(Store *store, int64_t bytes) MUST_CHECK;
/* Releases the reserved space. Returns false if there was none. */
bool store_room_release(Store *store);

/* The progress of an integrity check. Start with all zeros. */
typedef struct StoreCheck {
        int tables, checked;
        bool is_done, is_too_large; /* is_too_large: the store is too large to check while it is in use */
} StoreCheck;
/* Checks the next table and its indexes. Returns -EUCLEAN if they are damaged. */
int store_check_step(Store *store, StoreCheck *check) MUST_CHECK;

#define SERVICE_USER "closedloop"
const char *folder_of(const char *path, Arena *arena);

/* Checks the file's owner, file system and header without opening a Store or writing, so a daemon may be running.
 * `user` is the service's UID. Returns 1 if the file is usable, or 0 if it does not exist yet. */
int store_look(const char *path, unsigned user, Arena *arena, Text *ret_message) MUST_CHECK;

/* In the meta table of a backup, until a daemon runs on it: when it was made, in microseconds; 0: unknown. */
#define STORE_BACKUP_KEY "backup_of"

/* A backup in progress, which copies a reader's snapshot in steps. Only one can run at a time. It is written to
 * FILE.part, and store_copy_publish() renames it. Errors: -EEXIST if the file exists, and -EAGAIN if too much is
 * written meanwhile; store_error() has the message. Free the copy before the store. */
typedef struct StoreCopy StoreCopy;
int store_copy_begin(Store *reader, const char *file, StoreCopy **ret) MUST_CHECK;
int store_copy_step(StoreCopy *copy, int *ret_percent) MUST_CHECK; /* At 100 percent the copy is complete, synced and closed. */
const char *store_copy_part(const StoreCopy *copy);
int store_copy_publish(StoreCopy *copy, const char *file, int64_t *ret_bytes) MUST_CHECK;
StoreCopy *store_copy_free(StoreCopy *copy); /* Deletes a copy that was not published. */
DEFINE_CLEANUP(StoreCopy, store_copy_free)

/* Checks a whole backup, without a Store. Returns 0 if it is undamaged and has a known schema version; otherwise
 * *ret_message says what is wrong. */
int store_verify(const char *file, Arena *arena, Text *ret_message) MUST_CHECK;
/* Runs that integrity check on the store itself, including its write-ahead log, unless a daemon has it open. It takes
 * no lock, and changes and creates no file. Returns 1 if the store is undamaged, or 0 if it was not checked. */
int store_verify_stopped(const char *path, Arena *arena, Text *reterr_message) MUST_CHECK;
/* Replaces the store at `path` with a copy of a verified backup. The old store is kept beside it, with the time in
 * its name. The copy inherits its erasure journal; `journal` is the content of the journal file, if there is one.
 * Returns -EBUSY while a daemon has the store open. *ret_message says what was done, or why nothing was. */
int store_restore(const char *path, const char *backup, Text journal, WallTime now, Arena *arena,
                  Text *ret_message) MUST_CHECK;

/* The copy that a schema upgrade or a restore leaves beside the store allows a rollback for this long. It cannot stay,
 * because erasure and retention do not reach it. */
#define DATABASE_COPY_LIFETIME span_times(SPAN_DAY, 30)

typedef struct DatabaseCopy {
        Text file;
        WallTime expires_at; /* Unset if somebody else chose the file's name. Such a file is never deleted. */
} DatabaseCopy;

/* Lists those copies and their SQLite side files, by name. If `is_shared`, PostgreSQL is in use, and the SQLite file
 * itself is listed too. Returns their count. */
size_t store_copies_beside(const char *path, bool is_shared, Arena *arena, DatabaseCopy **ret_copies);
