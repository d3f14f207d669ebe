#include "runtime/rotation.h"

#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "files/file.h"

#define NAME_FORMAT "closedloop-%Y%m%dT%H%M%SZ.db"

static bool is_backup_name(Text name)
{
        struct tm parts = { 0 };
        const char *rest = strptime(name.data, NAME_FORMAT, &parts);
        return rest && (*rest == '\0' || strcmp(rest, ".part") == 0);
}

size_t rotation_list(const Config *config, Arena *arena, Text **ret_files)
{
        FolderList list = { 0 };
        size_t count = 0;
        (void)!folder_list(arena, config->backup.directory.data, &list);
        for (size_t i = 0; i < list.count; i++)
                if (is_backup_name(list.names[i]))
                        list.names[count++] = arena_join(arena, config->backup.directory, TEXT("/"), list.names[i]);
        *ret_files = list.names;
        return count;
}

int rotation_prune(const Config *config, Text newest, Arena *arena, Text *reterr_message)
{
        Text *files;
        int64_t kept = newest.data != NULL;
        for (size_t i = rotation_list(config, arena, &files); i-- > 0;) {
                if (text_equal(files[i], newest) ||
                    (!text_ends(files[i], TEXT(".part")) && kept++ < config->backup.keep))
                        continue;
                if (unlink(files[i].data) < 0) {
                        const int r = -errno;
                        *reterr_message = arena_textf(arena, "could not delete the old backup %s: %s", files[i].data,
                                                      strerror(-r));
                        return r;
                }
        }
        return 0;
}

/* On the database's own disk, a backup must leave room for the database to grow: a full disk pauses consumption. */
static int backup_disk_space_check(const Config *config, Arena *arena, Text *reterr_message)
{
        struct stat store, directory;
        struct statvfs disk;
        if (stat(config->sqlite_path.data, &store) < 0 || stat(config->backup.directory.data, &directory) < 0 ||
            store.st_dev != directory.st_dev || statvfs(config->backup.directory.data, &disk) < 0)
                return 0;
        const uint64_t needed = 2 * (uint64_t)(store.st_size + config->ballast_bytes),
                       available = disk.f_bavail * disk.f_frsize;
        if (available >= needed)
                return 0;
        *reterr_message =
                arena_textf(arena,
                            "%s is on the database's disk, which has %llu of the required %llu MiB free; free "
                            "space, lower backup.keep or set backup.directory",
                            config->backup.directory.data, (unsigned long long)(available >> 20),
                            (unsigned long long)(needed >> 20) + 1);
        return -ENOSPC;
}

static Text unused_backup_path(const Config *config, WallTime now, Arena *arena)
{
        for (time_t seconds = now.us / SPAN_SECOND.us;; seconds++) {
                char name[64];
                struct tm parts;
                must(strftime(name, sizeof(name), NAME_FORMAT, gmtime_r(&seconds, &parts)) > 0);
                const Text file = arena_textf(arena, "%s/%s", config->backup.directory.data, name);
                if (access(file.data, F_OK) < 0)
                        return file;
        }
}

int rotation_prepare(const Config *config, WallTime now, Arena *arena, Text *ret_file, Text *reterr_message)
{
        if (mkdir(config->backup.directory.data, 0700) < 0 && errno != EEXIST) {
                const int r = -errno;
                *reterr_message =
                        arena_textf(arena, "could not create %s: %s", config->backup.directory.data, strerror(-r));
                return r;
        }
        /* Prune first, since backup.keep may have been lowered to make room. A failure is ignored here, so that the
         * backup still runs; the pruning after the backup reports it. */
        (void)!rotation_prune(config, TEXT_NONE, arena, &(Text){ 0 });
        const int r = backup_disk_space_check(config, arena, reterr_message);
        if (r < 0)
                return r;
        *ret_file = unused_backup_path(config, now, arena);
        return 0;
}
