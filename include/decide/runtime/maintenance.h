/* maintenance.h - makes backups of the running database, on request or on a schedule, and checks the integrity of
 * its tables, one at a time between other queries. It also deletes expired copies of the database.
 * Owns:    the running backup.
 * Called:  from the event loop.
 * Sources: backup.c, check.c, copy_expiry.c. */
#pragma once

#include "runtime/committer.h"
#include "runtime/viewer.h"
#include "store/file.h"
#include "values/doubt.h"

typedef struct Backup Backup;
typedef struct LastBackup {
        WallTime at; /* unset if no backup was made yet */
        int64_t bytes;
        char file[512];
} LastBackup;

/* The reader thread owns the other members while is_scanning is set. */
typedef struct CopyExpiry {
        bool is_scanning;
        WallTime scanned_at; /* when the last scan began */
        Span uptime;         /* of this process, at that time */
        bool has_failed;     /* The last scan could not delete a file, which has been logged. */
} CopyExpiry;

typedef struct Maintenance {
        sd_event *event;
        Config *const *config; /* points to the active configuration */
        Committer *committer;
        Viewer *viewer;
        bool is_stopping;
        Backup *backup; /* the running backup, or NULL */
        LastBackup last_backup;
        WallTime first_started_at; /* on this database; only set while it has no backup */
        char backup_failure[640]; /* why the last rotated backup failed; "" if a backup has succeeded since */
        MonoTime started_at, backup_retry_at;
        StoreCheck check, check_found; /* The reader thread owns check_found while check_under_way is set. */
        bool check_under_way;
        CopyExpiry copy_expiry;
} Maintenance;

void maintenance_load(Maintenance *m, Store *store); /* Loads the last backup's details and failure from the database. */
void maintenance_tick(Maintenance *m);               /* Call it every second. */
void maintenance_stop(Maintenance *m);               /* Begins the shutdown, which makes a running backup abort. */
void maintenance_end(Maintenance *m);                /* Kills and frees a backup that has not ended in time. */

/* backup_start() copies the database, verifies the copy, and only then renames it to `file`. Without a file, it
 * makes the next rotated backup (runtime/rotation.h). It returns false and sets *ret_reason if it cannot start.
 * `done` may be NULL; its argument `words` is the file's path, or the error message. */
typedef void (*BackupDone)(void *userdata, int error, Text words);
bool backup_start(Maintenance *m, Text file, BackupDone done, void *userdata, const char **ret_reason);

void backup_tick(Maintenance *m); /* Starts a rotated backup if backup.every says that one is due. */

/* Deletes the expired copies that store_copies_beside() lists, unless the clock is in doubt. Call it every second. */
void copy_expiry_tick(Maintenance *m, const Doubt *clock);

Text backup_trouble(const Maintenance *m); /* Returns a warning if rotated backups fail or have stopped; otherwise absent. */
/* Returns the last backup's age in seconds: infinity if there is none, and NaN with PostgreSQL. */
double backup_age(const Maintenance *m, WallTime now);
/* These write the status of the backup and of the integrity check, as members of the JSON object that is open in w. */
void backup_status(const Maintenance *m, JsonWriter *w);
void check_status(const Maintenance *m, JsonWriter *w);
