/* copy_expiry.c - deletes the expired copies that schema upgrades and restores have left beside the database. */
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/notice.h"
#include "runtime/maintenance.h"
#include "store/file.h"

#define SCAN_INTERVAL SPAN_MINUTE

/* Copies are made before the daemon starts, so each is older than this process. That bounds the life of a copy which a
 * wrong clock has dated in the future. */
static bool copy_has_expired(const DatabaseCopy *copy, const CopyExpiry *expiry)
{
        if (!wall_is_set(copy->expires_at))
                return false;
        return !wall_before(expiry->scanned_at, copy->expires_at) || expiry->uptime.us >= DATABASE_COPY_LIFETIME.us;
}

/* Runs on a reader thread, because deleting a large file can take seconds. */
static void scan_run(void *userdata, Session *session, WallTime now UNUSED)
{
        CopyExpiry *expiry = userdata;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        DatabaseCopy *copies;
        const size_t count = store_copies_beside(session_config(session)->sqlite_path.data, false, arena, &copies);
        bool has_failed = false;
        for (size_t i = 0; i < count; i++) {
                if (!copy_has_expired(&copies[i], expiry))
                        continue;
                const char *file = copies[i].file.data;
                const int error = unlink(file) < 0 ? errno : 0;
                if (error == 0) {
                        notice_log(NOTICE_COPY_DELETED, ABOUT_NOTHING, "\"%s\"", file);
                } else if (error != ENOENT) {
                        if (!expiry->has_failed)
                                notice_log(NOTICE_COPY_NOT_DELETED, ABOUT_NOTHING, "\"%s\": %s", file, strerror(error));
                        has_failed = true;
                }
        }
        expiry->has_failed = has_failed;
}

static void scan_done(void *userdata)
{
        CopyExpiry *expiry = userdata;
        expiry->is_scanning = false;
}

void copy_expiry_tick(Maintenance *m, const Doubt *clock)
{
        CopyExpiry *expiry = &m->copy_expiry;
        if (expiry->is_scanning || !clock->is_begun || clock->is_open)
                return;
        /* The clock may have been set since its last reading was checked, so that reading is the time. */
        const WallTime now = clock->last.wall;
        if (llabs(wall_since(now, expiry->scanned_at).us) < SCAN_INTERVAL.us)
                return;
        expiry->is_scanning = true;
        expiry->scanned_at = now;
        expiry->uptime = mono_since(clock_mono(), m->started_at);
        viewer_ask(m->viewer, *m->config, (Call){ .run = scan_run, .done = scan_done, .userdata = expiry });
}
