/* The database file before SQLite opens it: whose it is, who may read it, what it lies on. Each refusal says what to
 * do. */
#include "db/sqlite.h"
#include "store/file.h"
#include "store/schema.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

/* linux/magic.h has not all of them. On these, locks and syncs are not what they say, or not for all who see the file.
 */
static const struct {
        unsigned type;
        const char *name;
} NETWORKS[] = {
        { 0x6969, "NFS" },        { 0xff534d42, "CIFS" }, { 0xfe534d42, "SMB" },  { 0x517b, "SMB" },
        { 0x01021997, "9p" },     { 0x5346414f, "AFS" },  { 0x73757245, "Coda" }, { 0x00c36400, "Ceph" },
        { 0x0bd00bd0, "Lustre" }, { 0x47504653, "GPFS" }, { 0x01161970, "GFS2" }, { 0x7461636f, "OCFS2" },
};

int (*store_statfs)(const char *path, struct statfs *ret) = statfs;

static const char *hint_of(int error)
{
        switch (error) {
        case -EACCES:
        case -EPERM:
        case -EROFS:
                return "The file and its directory must be writable by the user that closedloopd runs as";
        case -ENOENT:
        case -ENOTDIR:
                return "Create the directory first";
        case -EISDIR:
                return "Specify a file in that directory";
        case -ENOSPC:
                return "Free some space on that disk";
        default:
                return "Check the disk and the directory's permissions";
        }
}

int store_file_refuse(const Opening *o, int error, const char *why)
{
        *o->message = arena_textf(o->arena, "could not open the database \"%s\": %s. %s", o->path, why, hint_of(error));
        return error;
}

int store_refuse_newer(const Opening *o, long long version)
{
        *o->message = arena_textf(o->arena,
                                  "cannot use the database \"%s\": its schema version is %lld, but this closedloopd "
                                  "supports only versions up to %d. Reinstall the newer closedloopd, or restore a "
                                  "backup "
                                  "made before the upgrade",
                                  o->path, version, schema_version);
        return -EPROTO;
}

const char *folder_of(const char *path, Arena *arena)
{
        const char *slash = strrchr(path, '/');
        if (!slash)
                return ".";
        return slash == path ? "/" : arena_text(arena, (Text){ path, (size_t)(slash - path) }).data;
}

int store_folder_sync(const char *path)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        int fd = open(folder_of(path, arena), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        if (fd < 0)
                return -errno;
        int r = fsync(fd) < 0 ? -errno : 0;
        (void)close(fd);
        return r;
}

/* By ourselves, because SQLite would let everybody read it. Closed again before SQLite opens it: closing later would
 * drop its locks. */
static int file_create(const Opening *o)
{
        int fd = open(o->path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        int r = fd < 0 ? -errno : 0;
        if (fd >= 0) {
                (void)close(fd);
                r = store_folder_sync(o->path);
        }
        return r < 0 ? store_file_refuse(o, r, strerror(-r)) : 0;
}

static int folder_check(const Opening *o)
{
        const char *folder = folder_of(o->path, o->arena);
        struct statfs disk;
        if (store_statfs(folder, &disk) < 0)
                return store_file_refuse(o, -errno, strerror(errno));
        for (size_t i = 0; i < COUNT_OF(NETWORKS); i++) {
                if ((unsigned)disk.f_type != NETWORKS[i].type)
                        continue;
                *o->message = arena_textf(
                        o->arena,
                        "cannot use the database \"%s\": its directory is on a network file system (%s), where "
                        "locking and syncing are unreliable. Move it to a local disk (store.sqlite)",
                        o->path, NETWORKS[i].name);
                return -ENOTSUP;
        }
        if (access(folder, W_OK | X_OK) == 0)
                return 0;
        const char *why =
                errno == EROFS ? "its directory is on a read-only file system" : "its directory is not writable";
        return store_file_refuse(o, -errno, why);
}

/* In a pod there is no root, but fsGroup lets its user read the files and replace them with copies. */
static Text owner_advice(const Opening *o, uid_t user)
{
        if (user == geteuid() && user != 0 && access(o->path, R_OK) == 0 &&
            access(folder_of(o->path, o->arena), W_OK) == 0)
                return arena_textf(
                        o->arena,
                        "If this is the right user, for example in a pod whose user ID has changed, stop the daemon "
                        "and run this command as that user: find \"%s\"* -type f ! -uid %u -exec sh -c 'install -m 600 "
                        "\"$0\" \"$0.new\" && mv \"$0.new\" \"$0\"' {} \\;",
                        o->path, user);
        return arena_textf(o->arena,
                           "Start it as its own user (systemctl start closedloopd), or change the file's owner: "
                           "chown closedloop \"%s\"",
                           o->path);
}

static int owner_check(const Opening *o, const struct stat *info, uid_t user)
{
        if (info->st_uid != user) {
                *o->message = arena_textf(
                        o->arena,
                        "cannot use the database \"%s\": it belongs to user %u, but closedloopd runs as user %u. %s",
                        o->path, info->st_uid, user, owner_advice(o, user).data);
                return -EPERM;
        }
        if ((info->st_mode & S_IRWXO) == 0) /* for the group, see group_write_revoke() */
                return 0;
        *o->message =
                arena_textf(o->arena,
                            "cannot use the database \"%s\": it holds customer data, but other users can %s it. Run "
                            "chmod 600 \"%s\" and check who has accessed it",
                            o->path, info->st_mode & S_IWOTH ? "write to" : "read", o->path);
        return -EPERM;
}

/* 1: it is there, 0: it is not yet. */
static int file_check(const Opening *o, uid_t user)
{
        struct stat info;
        bool is_there = stat(o->path, &info) == 0;
        if (!is_there && errno != ENOENT)
                return store_file_refuse(o, -errno, strerror(errno));
        if (is_there && S_ISDIR(info.st_mode))
                return store_file_refuse(o, -EISDIR, "it is a directory");
        if (is_there && !S_ISREG(info.st_mode))
                return store_file_refuse(o, -EINVAL, "it is not a regular file");
        int r = folder_check(o);
        if (r >= 0 && is_there)
                r = owner_check(o, &info, user);
        return r < 0 ? r : is_there;
}

/* Kubernetes makes all files writable for the pod's fsGroup each time it mounts a volume. */
static int group_write_revoke(const Opening *o)
{
        static const char *const SUFFIXES[] = { "", "-wal", "-shm" };
        for (size_t i = 0; i < COUNT_OF(SUFFIXES); i++) {
                const char *file = arena_textf(o->arena, "%s%s", o->path, SUFFIXES[i]).data;
                struct stat info;
                if (stat(file, &info) == 0 && (info.st_mode & S_IWGRP) && chmod(file, 0600) < 0)
                        return store_file_refuse(o, -errno, "it is group-writable, and chmod 600 failed");
        }
        return 0;
}

int store_file_prepare(const Opening *o)
{
        if (strcmp(o->path, ":memory:") == 0)
                return 0;
        int r = file_check(o, geteuid());
        return r < 0 ? r : r == 0 ? file_create(o) : group_write_revoke(o);
}

/* ---- a look from outside ---------------------------------------------------------------------------------------- */

/* A disk that went read-only after an error still says that it can be written to. The file has no name. */
static int disk_try(const Opening *o)
{
        int fd = open(folder_of(o->path, o->arena), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
        int error = fd < 0 ? errno : 0;
        if (fd >= 0)
                (void)close(fd);
        return error == EROFS || error == EIO ? store_file_refuse(o, -error, strerror(error)) : 0;
}

static uint32_t number_at(const uint8_t *header, size_t place)
{
        return (uint32_t)header[place] << 24 | (uint32_t)header[place + 1] << 16 | (uint32_t)header[place + 2] << 8 |
               header[place + 3];
}

/* Not by SQLite, which would make files beside it. Places: https://www.sqlite.org/fileformat2.html#the_database_header
 */
static int header_check(const Opening *o)
{
        static const char MAGIC[16] = "SQLite format 3";
        enum {
                VERSION_AT = 60,
                ID_AT = 68,
                HEADER_BYTES = 100
        };
        uint8_t header[HEADER_BYTES];
        int fd = open(o->path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
        if (fd < 0)
                return 0; /* whose it is was looked at before */
        ssize_t n = pread(fd, header, sizeof(header), 0);
        int error = errno;
        (void)close(fd);
        if (n < 0)
                return store_file_refuse(o, -error, strerror(error));
        if (n == 0)
                return 0;
        uint32_t id = n == HEADER_BYTES ? number_at(header, ID_AT) : 0;
        if (n < HEADER_BYTES || memcmp(header, MAGIC, sizeof(MAGIC)) != 0 || (id != 0 && id != STORE_APPLICATION_ID)) {
                *o->message = arena_textf(o->arena, "\"%s\" is corrupt or is not a closedloopd database", o->path);
                return -EUCLEAN;
        }
        uint32_t version = number_at(header, VERSION_AT);
        return version > (uint32_t)schema_version ? store_refuse_newer(o, version) : 0;
}

int store_look(const char *path, unsigned user, Arena *arena, Text *message)
{
        const Opening o = { .path = path, .arena = arena, .message = message };
        int is_there = file_check(&o, user);
        int r = is_there < 0 ? is_there : disk_try(&o);
        if (r == 0 && is_there)
                r = header_check(&o);
        return r < 0 ? r : is_there;
}
