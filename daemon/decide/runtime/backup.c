/* backup.c - a copy of the store while it is in use: taken in steps between questions, read again as a whole by a process
 * of its own (which may take minutes and holds up nobody), and only then given its name. The last good one is known
 * from the store's own meta row: "MICROSECONDS BYTES FILE". */
#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/child.h"
#include "base/clock.h"
#include "base/notice.h"
#include "runtime/maintenance.h"
#include "runtime/rotation.h"
#include "store/file.h"
#include "store/meta.h"

static const char META_KEY[] = "last_backup", FAILURE_KEY[] = "backup_failure",
                  FIRST_START_KEY[] = "backup_awaited_since";
#define OVERDUE_AFTER span_times(SPAN_DAY, 2)

struct Backup {
        Maintenance *maintenance;
        Arena *arena;
        const char *file; /* of a rotated backup, NULL until the first step */
        bool is_rotated;
        StoreCopy *copy;
        int percent, percent_found; /* the latter is the viewer's until the call is done */
        int error;
        Text words; /* what went wrong; without an error, in the rotation */
        int64_t bytes;
        WallTime ended_at;
        pid_t child; /* 0: none */
        int pipe;    /* what it says; -1 */
        Buffer said;
        sd_event_source *io;
        BackupDone done;
        void *userdata;
};

/* ---- the last one ----------------------------------------------------------------------------------------------- */

/* The time is stored, so that restarts do not postpone the report of a backup that never runs. If that fails, the next
 * start tries again. */
static WallTime first_start_load_or_store(Store *store, Arena *arena)
{
        const WallTime now = clock_wall();
        WallTime stored = WALL_NEVER;
        if (store_meta_integer(store, FIRST_START_KEY, arena, &stored.us) < 0)
                return now;
        if (wall_before(stored, now))
                return stored;
        int r = store_begin(store);
        if (r >= 0)
                r = store_meta_set(store, FIRST_START_KEY, arena_textf(arena, "%lld", (long long)now.us));
        (void)!store_end(store, r);
        return now;
}

void maintenance_load(Maintenance *m, Store *store)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Text row = TEXT_NONE, at, bytes;
        LastBackup last = { 0 };
        if (store_meta_get(store, META_KEY, arena, &row) >= 0 && row.data && text_split(&row, ' ', &at) &&
            text_split(&row, ' ', &bytes) && text_integer(at, &last.at.us) && text_integer(bytes, &last.bytes))
                (void)snprintf(last.file, sizeof(last.file), TEXT_F, TEXT_ARG(row));
        m->last_backup = last;
        m->started_at = clock_mono();
        if (!wall_is_set(last.at) && !store_is_shared(store))
                m->first_started_at = first_start_load_or_store(store, arena);
        if (store_meta_get(store, FAILURE_KEY, arena, &row) >= 0 && row.data)
                (void)snprintf(m->backup_failure, sizeof(m->backup_failure), TEXT_F, TEXT_ARG(row));
}

/* The copy is good whether or not the store can remember it now. */
static void remember_run(void *userdata, Session *session, WallTime now)
{
        Backup *b = userdata;
        Store *store = session_store(session);
        b->ended_at = now;
        int r = store_begin(store);
        if (r >= 0)
                r = store_meta_set(store, FAILURE_KEY, b->words);
        if (r >= 0 && b->error == 0)
                r = store_meta_set(
                        store, META_KEY,
                        arena_textf(b->arena, "%lld %lld %s", (long long)now.us, (long long)b->bytes, b->file));
        (void)!store_end(store, r);
}

/* ---- one after the other ---------------------------------------------------------------------------------------- */

static void backup_free(Backup *b)
{
        b->maintenance->backup = NULL;
        b->io = sd_event_source_disable_unref(b->io);
        if (b->pipe >= 0)
                (void)close(b->pipe);
        (void)arena_free(b->arena);
}

/* A mistyped file name, or a shutdown, says nothing about the daily backups. */
static bool is_lasting_failure(const Backup *b)
{
        return b->words.data && b->is_rotated && !b->maintenance->is_stopping;
}

static void backup_end(Backup *b)
{
        Maintenance *m = b->maintenance;
        if (b->error == 0) {
                m->last_backup = (LastBackup){ .at = b->ended_at, .bytes = b->bytes };
                (void)snprintf(m->last_backup.file, sizeof(m->last_backup.file), "%s", b->file);
                m->backup_failure[0] = '\0';
                notice_log(NOTICE_BACKUP_MADE, ABOUT_NOTHING, "\"%s\", %lld bytes", b->file, (long long)b->bytes);
        } else {
                notice_log(NOTICE_BACKUP_FAILED, ABOUT_NOTHING, TEXT_F, TEXT_ARG(b->words));
        }
        if (is_lasting_failure(b))
                (void)snprintf(m->backup_failure, sizeof(m->backup_failure), TEXT_F, TEXT_ARG(b->words));
        if (b->done)
                b->done(b->userdata, b->error, b->error == 0 ? text_from(b->file) : b->words);
        backup_free(b);
}

static void backup_fail(Backup *b, int error, Text words)
{
        b->error = error;
        b->words = arena_text(b->arena, words);
}

static void end_done(void *userdata)
{
        backup_end(userdata);
}

/* It takes the name that it was to have, or goes. */
static void copy_end_run(void *userdata, Session *session, WallTime now UNUSED)
{
        Backup *b = userdata;
        int r = b->error == 0 ? store_copy_publish(b->copy, b->file, &b->bytes) : 0;
        if (r < 0)
                backup_fail(b, r, text_from(store_error(session_store(session))));
        b->copy = store_copy_free(b->copy);
        if (b->error == 0 && b->is_rotated)
                (void)!rotation_prune(session_config(session), text_from(b->file), b->arena, &b->words);
}

static void copy_end_done(void *userdata)
{
        Backup *b = userdata;
        if (b->error == 0 || is_lasting_failure(b))
                committer_call(b->maintenance->committer,
                               (Call){ .run = remember_run, .done = end_done, .userdata = b });
        else
                backup_end(b);
}

static void copy_end(Backup *b)
{
        viewer_ask(b->maintenance->viewer, *b->maintenance->config,
                   (Call){ .run = copy_end_run, .done = copy_end_done, .userdata = b });
}

/* ---- reading it again ------------------------------------------------------------------------------------------- */

static void child_reap(Backup *b)
{
        int status = child_wait(b->child);
        b->child = 0;
        if (!WIFEXITED(status) || WEXITSTATUS(status) != 0)
                backup_fail(b, -EUCLEAN,
                            b->said.len > 0 ? text_trim(buffer_text(&b->said)) : TEXT("the backup could not be verified"));
}

static int on_said(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata)
{
        Backup *b = userdata;
        char text[512];
        ssize_t n = read(fd, text, sizeof(text));
        if (n < 0 && (errno == EAGAIN || errno == EINTR))
                return 0;
        if (n > 0) {
                if (b->said.len < sizeof(text))
                        buffer_put(&b->said, (Text){ text, (size_t)n });
                return 0;
        }
        b->io = sd_event_source_disable_unref(b->io);
        child_reap(b);
        copy_end(b);
        return 0;
}

static int check_start(Backup *b)
{
        int ends[2];
        if (pipe2(ends, O_CLOEXEC | O_NONBLOCK) < 0)
                return -errno;
        int r = child_spawn("--verify", store_copy_part(b->copy), ends[1], ends[1], &b->child);
        (void)close(ends[1]);
        b->pipe = ends[0];
        return r < 0 ? r : sd_event_add_io(b->maintenance->event, &b->io, b->pipe, EPOLLIN, on_said, b);
}

/* ---- taking it -------------------------------------------------------------------------------------------------- */

/* Is the file, or the nearest directory above it that exists, on a mount of systemd's PrivateTmp=? */
static bool is_in_private_tmp(const char *file, Arena *arena)
{
        char *path = (char *)(uintptr_t)arena_text(arena, text_from(file)).data, line[1024];
        struct statx info = { 0 };
        while (statx(AT_FDCWD, path, 0, STATX_MNT_ID, &info) < 0 && strrchr(path, '/'))
                *strrchr(path, '/') = '\0';
        FILE *mounts = fopen("/proc/self/mountinfo", "re");
        if (!mounts)
                return false;
        bool is_private = false;
        while (!is_private && fgets(line, sizeof(line), mounts))
                is_private = strtoull(line, NULL, 10) == info.stx_mnt_id && strstr(line, "/systemd-private-");
        (void)fclose(mounts);
        return is_private;
}

static int target_prepare(Backup *b, const Config *config, WallTime now)
{
        const char *target = b->is_rotated ? config->backup.directory.data : b->file;
        Text file = text_from(b->file);
        if (is_in_private_tmp(target, b->arena)) {
                b->words =
                        arena_textf(b->arena,
                                    "%s: the service has its own /tmp and /var/tmp (PrivateTmp=), which others cannot "
                                    "see and which are deleted when it stops; use /var/lib/closedloop",
                                    target);
                return -EACCES;
        }
        const int r = b->is_rotated ? rotation_prepare(config, now, b->arena, &file, &b->words) : 0;
        b->file = file.data;
        return r;
}

static Text sandbox_advice(const Config *config, Arena *arena)
{
        const Text path = config->sqlite_path;
        const char *slash = memrchr(path.data, '/', path.len);
        return arena_textf(arena,
                           ". The service writes the backup as its own user, in a sandbox. Choose a file in %.*s "
                           "and move it afterwards, or make the service the owner of the directory and add it to "
                           "ReadWritePaths= in the unit",
                           (int)(slash ? slash - path.data : 1), slash ? path.data : ".");
}

static void step_run(void *userdata, Session *session, WallTime now)
{
        Backup *b = userdata;
        Store *store = session_store(session);
        if (!b->copy && (b->error = target_prepare(b, session_config(session), now)) < 0)
                return;
        int r = b->copy ? 0 : store_copy_begin(store, b->file, &b->copy);
        if (r >= 0)
                r = store_copy_step(b->copy, &b->percent_found);
        if (r >= 0)
                return;
        const bool is_denied = !b->copy && (r == -EACCES || r == -EROFS || r == -ENOENT || r == -EPERM);
        backup_fail(b, r,
                    is_denied ? arena_textf(b->arena, "cannot create %s: %s%s", b->file, strerror(-r),
                                            sandbox_advice(session_config(session), b->arena).data)
                              : text_from(store_error(store)));
}

static void step_done(void *userdata)
{
        Backup *b = userdata;
        b->percent = b->percent_found;
        if (b->error == 0 && b->maintenance->is_stopping)
                backup_fail(b, -EAGAIN, TEXT("the service is stopping"));
        if (b->error == 0 && b->percent < 100) {
                viewer_ask(b->maintenance->viewer, *b->maintenance->config,
                           (Call){ .run = step_run, .done = step_done, .userdata = b });
                return;
        }
        int r = b->error == 0 ? check_start(b) : 0;
        if (r < 0)
                backup_fail(b, r, arena_textf(b->arena, "could not verify the backup: %s", strerror(-r)));
        if (b->error != 0)
                copy_end(b);
}

/* The room that is left there was kept for what people do. */
static bool would_fill_the_store(const Maintenance *m, Text file)
{
        struct stat store, folder;
        const char *slash = committer_is_low(m->committer) ? memrchr(file.data, '/', file.len) : NULL;
        if (!slash || stat((*m->config)->sqlite_path.data, &store) < 0)
                return false;
        char path[sizeof(m->last_backup.file)];
        (void)snprintf(path, sizeof(path), "%.*s/", (int)(slash - file.data), file.data);
        return stat(path, &folder) == 0 && folder.st_dev == store.st_dev;
}

bool backup_start(Maintenance *m, Text file, BackupDone done, void *userdata, const char **ret_reason)
{
        *ret_reason = m->backup                                 ? "a backup is already running"
                      : m->is_stopping                          ? "the service is stopping"
                      : !file.data                              ? NULL
                      : file.len == 0 || file.data[0] != '/'    ? "the file's path must be absolute"
                      : file.len >= sizeof(m->last_backup.file) ? "the file's path is too long"
                      : would_fill_the_store(m, file) ? "the database's disk is full; choose a file on another disk"
                                                      : NULL;
        if (*ret_reason)
                return false;
        Arena *arena = arena_new(1024);
        Backup *b = arena_new_of(arena, Backup);
        *b = (Backup){ .maintenance = m,
                       .arena = arena,
                       .file = arena_text(arena, file).data,
                       .is_rotated = !file.data,
                       .pipe = -1,
                       .done = done,
                       .userdata = userdata };
        b->said = buffer_in(arena);
        m->backup = b;
        viewer_ask(m->viewer, *m->config, (Call){ .run = step_run, .done = step_done, .userdata = b });
        return true;
}

void backup_tick(Maintenance *m)
{
        const Span every = (*m->config)->backup.every;
        const char *ignored;
        if (every.us == 0 || mono_before(clock_mono(), m->backup_retry_at))
                return;
        if (fabs(backup_age(m, clock_wall())) * 1e6 >= (double)every.us &&
            backup_start(m, TEXT_NONE, NULL, NULL, &ignored))
                m->backup_retry_at = mono_add(clock_mono(), (Span){ MIN_OF(every.us, SPAN_HOUR.us) });
}

void maintenance_stop(Maintenance *m)
{
        m->is_stopping = true;
        if (m->backup && m->backup->child > 0)
                (void)kill(m->backup->child, SIGKILL);
}

void maintenance_end(Maintenance *m)
{
        Backup *b = m->backup;
        if (!b)
                return;
        if (b->child > 0) {
                (void)kill(b->child, SIGKILL);
                child_reap(b);
        }
        backup_free(b);
}

/* ---- how it goes ------------------------------------------------------------------------------------------------ */

Text backup_trouble(const Maintenance *m)
{
        const Config *config = *m->config;
        if (config->postgresql.conninfo.data)
                return TEXT_NONE;
        if (m->backup_failure[0])
                return text_from(m->backup_failure);
        const bool timer_may_catch_up = !mono_before(mono_add(m->started_at, SPAN_HOUR), clock_mono());
        if (config->backup.every.us > 0 || timer_may_catch_up)
                return TEXT_NONE;
        const bool has_backup = wall_is_set(m->last_backup.at);
        if (wall_since(clock_wall(), has_backup ? m->last_backup.at : m->first_started_at).us <= OVERDUE_AFTER.us)
                return TEXT_NONE;
        return has_backup ? TEXT("no backup for two days; check closedloopd-backup.timer")
                          : TEXT("no backup has been made yet; enable closedloopd-backup.timer, or set backup.every");
}

double backup_age(const Maintenance *m, WallTime now)
{
        if ((*m->config)->postgresql.conninfo.data) /* not ours to know */
                return NAN;
        return wall_is_set(m->last_backup.at) ? (double)wall_since(now, m->last_backup.at).us / 1e6 : INFINITY;
}

void backup_status(const Maintenance *m, JsonWriter *w)
{
        const LastBackup *last = &m->last_backup;
        if ((*m->config)->postgresql.conninfo.data)
                return;
        json_key(w, "backup");
        json_open(w, '{');
        json_field_bool(w, "under_way", m->backup != NULL);
        if (m->backup)
                json_field_integer(w, "percent", m->backup->percent);
        json_field_time(w, "last_at", last->at);
        if (wall_is_set(last->at)) {
                json_members(w, J_WORD("file", last->file), J_INTEGER("bytes", last->bytes));
        }
        json_close(w, '}');
}
