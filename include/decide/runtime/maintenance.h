/* maintenance.h - looks after the store while it is in use: a backup when somebody asks for one, a check of each table
 * between the questions that people ask.
 * Owns:    the backup under way.
 * Called:  from the loop thread. */
#pragma once

#include "runtime/committer.h"
#include "runtime/viewer.h"
#include "store/file.h"

typedef struct Backup Backup;
typedef struct LastBackup {
        WallTime at; /* unset: there is none */
        int64_t bytes;
        char file[512];
} LastBackup;

typedef struct Maintenance {
        sd_event *event;
        Config *const *config; /* the one in force */
        Committer *committer;
        Viewer *viewer;
        bool is_stopping;
        Backup *backup; /* under way; NULL: none */
        LastBackup last_backup;
        char backup_failure[640]; /* why the last rotated backup failed; "": one has succeeded since */
        MonoTime started_at, backup_retry_at;
        StoreCheck check, check_found; /* the latter is the viewer's until the call is done */
        bool check_under_way;
} Maintenance;

void maintenance_load(Maintenance *m, Store *store); /* when the last backup was made */
void maintenance_tick(Maintenance *m);               /* each second */
void maintenance_stop(Maintenance *m);               /* a backup under way ends by itself then */
void maintenance_end(Maintenance *m);                /* it did not end in time */

/* Copies the store to a new file, checks the copy and only then gives it its name. Words: the file, or what went wrong.
 * Without a file, it is the next rotated backup (runtime/rotation.h). done may be NULL. */
typedef void (*BackupDone)(void *userdata, int error, Text words);
bool backup_start(Maintenance *m, Text file, BackupDone done, void *userdata, const char **ret_reason);

void backup_tick(Maintenance *m); /* for backup.every */

Text backup_trouble(const Maintenance *m); /* absent unless rotated backups fail or have stopped */
double backup_age(const Maintenance *m, WallTime now); /* seconds; infinite: there is none */
/* Members of an open object. */
void backup_status(const Maintenance *m, JsonWriter *w);
void check_status(const Maintenance *m, JsonWriter *w);
