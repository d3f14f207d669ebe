#include "service/recovery.h"

#include <errno.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/encoding.h"
#include "control/peer.h"
#include "engine/erasure_journal.h"
#include "files/file.h"
#include "outbox/sync.h"
#include "store/file.h"

enum {
        LIST_BYTES_MAX = 4 << 20
};

static int failure_describe(int error, const char *what, const char *path, Arena *arena, Text *ret_message)
{
        *ret_message = arena_textf(arena, "could not %s \"%s\": %s. Nothing was changed", what, path, strerror(-error));
        return error;
}

/* Creates the state directory if it is missing, as on a new machine where systemd has not yet created it. */
static int directory_make(const char *directory, Arena *arena, Text *ret_message)
{
        const bool is_services = geteuid() == 0 && strcmp(directory, "/var/lib/closedloop") == 0;
        const struct passwd *user = is_services ? getpwnam(SERVICE_USER) : NULL;
        if (mkdir(directory, 0700) < 0)
                return errno == EEXIST
                               ? 0
                               : failure_describe(-errno, "create the directory", directory, arena, ret_message);
        if (user && chown(directory, user->pw_uid, user->pw_gid) < 0)
                return failure_describe(-errno, "set the owner of", directory, arena, ret_message);
        return 0;
}

int recovery_restore(const Config *config, const char *backup, Arena *arena, Text *ret_message)
{
        const char *path = config->sqlite_path.data;
        if (config->postgresql.conninfo.data) {
                *ret_message =
                        TEXT("the database is in PostgreSQL. Stop all instances and restore it with pg_restore. To "
                             "import a SQLite file into an empty database, run closedloopctl migrate-store --from "
                             "FILE. Nothing was changed");
                return -ENOTSUP;
        }
        if (access(backup, R_OK) < 0)
                return failure_describe(-errno, "read the backup", backup, arena, ret_message);
        int r = directory_make(folder_of(path, arena), arena, ret_message);
        const Text journal = erasure_journal_read(config->sqlite_path, arena);
        if (r >= 0)
                r = store_restore(path, backup, journal, clock_wall(), arena, ret_message);
        if (r >= 0)
                *ret_message = arena_join(arena, *ret_message, sync_restore_advice(config, arena));
        return r;
}

int recovery_become_owner(const char *directory, Arena *arena, Text *reterr_message)
{
        struct stat info;
        if (stat(directory, &info) < 0 || (geteuid() == 0 && (setegid(info.st_gid) < 0 || seteuid(info.st_uid) < 0)))
                return failure_describe(-errno, "switch to the owner of", directory, arena, reterr_message);
        return 0;
}

int recovery_add_to_erasure_journal(const Config *config, const char *file, Arena *arena, Text *ret_message)
{
        const char *directory = folder_of(config->sqlite_path.data, arena);
        const int fd = peer_connect(config->control_socket.data);
        if (fd >= 0) {
                (void)close(fd);
                *ret_message = TEXT("closedloopd is running; use closedloopctl forget. Nothing was changed");
                return -EBUSY;
        }
        Text ids;
        int r = file_read(arena, file, LIST_BYTES_MAX, &ids);
        if (r < 0)
                return failure_describe(r, "read", file, arena, ret_message);
        const DecodedText decoded = text_decode(arena, ids, NULL);
        if (decoded.invalid_line > 0) {
                *ret_message = arena_textf(arena, "%s:%u: %s. Nothing was changed", file, decoded.invalid_line,
                                           file_encoding_fault(ids, (FileEncoding){ 0 }, arena));
                return -EINVAL;
        }
        r = directory_make(directory, arena, ret_message);
        if (r < 0)
                return r;
        r = recovery_become_owner(directory, arena, ret_message);
        if (r < 0)
                return r;
        unsigned line = 0;
        r = erasure_journal_add(config->sqlite_path, decoded.text, clock_wall(), &line);
        if (line > 0) {
                *ret_message = arena_textf(arena,
                                           "%s:%u: expected the time of the original erasure and a customer ID, "
                                           "such as \"2026-01-31 09:30+01:00 c-4711\". Complaints made after that "
                                           "time are kept. Nothing was changed",
                                           file, line);
                return r;
        }
        if (r < 0)
                return failure_describe(r, "update the erasure journal in", directory, arena, ret_message);
        *ret_message =
                arena_textf(arena,
                            "customer IDs recorded: %d. At the next start, all data stored under these exact IDs is "
                            "erased before anything is sent. Afterwards, check each ID with closedloopctl forget "
                            "--plan",
                            r);
        return 0;
}
