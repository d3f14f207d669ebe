/* in_force.c - what cases go by, in a folder beside the store: the lists of people as they were accepted, and every
 * policy that was kept. The store is the daemon's alone while it runs; this is for the next start, for `closedloopd
 * -t`, and for whoever wants to see with diff what has changed. */
#include "engine/in_force.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "config/table_copy.h"
#include "engine/change.h"
#include "engine/renumbering.h"
#include "files/file.h"
#include "store/file.h"
#include "store/meta.h"
#include "store/policies.h"

enum {
        BYTES_MAX = 256 << 20
};


static Text file_in(Arena *arena, Text store, const char *name)
{
        return arena_textf(arena, TEXT_F ".in-force/%s", TEXT_ARG(store), name);
}

static Text list_file(Arena *arena, Text store, ListId list)
{
        return file_in(arena, store, arena_textf(arena, "%s.csv", list_name(list)).data);
}

/* ---- reading ---------------------------------------------------------------------------------------------------- */

static int copies_read(Text store, Arena *arena, const TableCopy **ret)
{
        FolderList files = { 0 };
        int r = folder_list(arena, file_in(arena, store, "").data, &files);
        for (size_t i = 0; i < files.count && r >= 0; i++) {
                if (!text_starts(files.names[i], TEXT(TABLE_COPY_PREFIX)))
                        continue;
                TableCopy *copy = arena_new_of(arena, TableCopy);
                *copy = (TableCopy){ *ret, files.names[i] };
                *ret = copy;
                r = in_force_load(store, copy->name.data, arena, &copy->content);
        }
        return r;
}

int in_force_read(Text store, Arena *arena, InForce *ret)
{
        InForce f = { .known_people = in_force_get(store, KNOWN_PEOPLE_FILE, arena) };
        int r = file_read(arena, file_in(arena, store, "policies.conf").data, BYTES_MAX, &f.policies);
        for (ListId i = 0; i < LIST_MAX && r >= 0; i++) {
                r = file_read(arena, list_file(arena, store, i).data, BYTES_MAX, &f.lists[i]);
                r = r == -ENOENT ? 0 : r;
        }
        if (r >= 0)
                r = copies_read(store, arena, &f.copies);
        if (r >= 0)
                *ret = f;
        return r;
}

int config_load_in_force(const char *path, WallTime now, Text why, Config **ret)
{
        CLEANUP(report_freep) Report *report = report_new();
        InForce files;
        Text store = config_store_path(path, now, report->arena);
        int r = store.data ? in_force_read(store, report->arena, &files) : -ENOENT;
        if (r >= 0)
                r = config_load_with(path, now, files.lists, files.copies, report, ret);
        if (r >= 0)
                (*ret)->rescued = arena_text((*ret)->arena, text_trim(why));
        return r;
}

/* Each stands behind a line of its own: "# one-day 3". In the text of a policy no line begins so. */
static Text in_force_policy(const InForce *f, Text name, int version, Arena *arena)
{
        Text head = arena_textf(arena, "\n# " TEXT_F " %d\n", TEXT_ARG(name), version);
        const char *at = memmem(f->policies.data, f->policies.len, head.data, head.len);
        if (!at)
                return TEXT_NONE;
        Text rest = text_from_offset(f->policies, (size_t)(at - f->policies.data) + head.len);
        const char *end = memmem(rest.data, rest.len, "\n# ", 3);
        return end ? (Text){ rest.data, (size_t)(end - rest.data) } : rest;
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

static int bytes_write(int fd, Text content)
{
        while (content.len > 0) {
                ssize_t n = write(fd, content.data, content.len);
                if (n < 0)
                        return -errno;
                content = text_from_offset(content, (size_t)n);
        }
        return fsync(fd) < 0 ? -errno : 0;
}

/* Whole or as it was. Absent: there is none from now on. */
static int file_replace(Arena *arena, Text path, Text content)
{
        Text there;
        int r = file_read(arena, path.data, BYTES_MAX, &there);
        if (!content.data)
                return r == -ENOENT || unlink(path.data) == 0 ? 0 : -errno;
        if (r >= 0 && text_equal(there, content))
                return 0;
        Text part = arena_textf(arena, TEXT_F ".part", TEXT_ARG(path));
        int fd = open(part.data, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
        if (fd < 0)
                return -errno;
        r = bytes_write(fd, content);
        (void)close(fd);
        return r < 0 || rename(part.data, path.data) == 0 ? r : -errno;
}

static int folder_make(Arena *arena, Text store)
{
        return mkdir(file_in(arena, store, "").data, 0700) < 0 && errno != EEXIST ? -errno : 0;
}

Text in_force_place(const Store *store, const Config *config)
{
        return store_is_shared(store) && config->postgresql.conninfo.data ? config->sqlite_path
                                                                          : text_from(store_path(store));
}

int in_force_load(Text store, const char *name, Arena *arena, Text *ret)
{
        return file_read(arena, file_in(arena, store, name).data, BYTES_MAX, ret);
}

Text in_force_get(Text store, const char *name, Arena *arena)
{
        Text content;
        return in_force_load(store, name, arena, &content) < 0 ? TEXT_NONE : content;
}

int in_force_put(Text store, const char *name, Text content)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const int r = folder_make(arena, store);
        return r < 0 ? r : file_replace(arena, file_in(arena, store, name), content);
}

int in_force_rename(Text store, const char *name, const char *new_name)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        return rename(file_in(arena, store, name).data, file_in(arena, store, new_name).data) < 0 ? -errno : 0;
}

int in_force_mark_replaced(Session *session, const Config *config)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Store *store = session_store(session);
        if (!session_is_new(session) || !in_force_get(in_force_place(store, config), "policies.conf", arena).data)
                return 0;
        const int r = store_begin(store);
        return store_end(store, r < 0 ? r : store_meta_set(store, STORE_BACKUP_KEY, TEXT("0")));
}

bool in_force_detect_copy(Text store)
{
        static const char FILE_NAME[] = "database-inode.txt";
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        struct statx info = { 0 };
        if (statx(AT_FDCWD, arena_text(arena, store).data, 0, STATX_INO | STATX_BTIME, &info) < 0)
                return false;

        /* Another file system may give the copy the same inode number, but not the same time of creation. */
        const Text identity = arena_textf(arena, "%llu %lld.%09u\n", (unsigned long long)info.stx_ino,
                                          (long long)info.stx_btime.tv_sec, info.stx_btime.tv_nsec);
        const Text recorded = in_force_get(store, FILE_NAME, arena);
        if (text_equal(recorded, identity))
                return false;
        return in_force_put(store, FILE_NAME, identity) >= 0 && recorded.data;
}

int in_force_recall_people(Store *store, const Config *config)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Text place = in_force_place(store, config);
        Text stored;
        const int r = renumbering_record(store, arena, &stored);
        if (r < 0 || !stored.data || text_equal(stored, in_force_get(place, KNOWN_PEOPLE_FILE, arena)))
                return MIN_OF(r, 0);
        return in_force_put(place, KNOWN_PEOPLE_FILE, stored) >= 0;
}

/* Also removes the copies that are no longer used, because they may name customers. */
static int copies_write(Arena *arena, Text store, const TableCopy *copies)
{
        FolderList files = { 0 };
        int r = folder_list(arena, file_in(arena, store, "").data, &files);
        for (size_t i = 0; i < files.count && r >= 0; i++)
                if (text_starts(files.names[i], TEXT(TABLE_COPY_PREFIX)) && !table_copy_find(copies, files.names[i]).data)
                        r = file_replace(arena, file_in(arena, store, files.names[i].data), TEXT_NONE);
        for (const TableCopy *copy = copies; copy && r >= 0; copy = copy->next)
                r = file_replace(arena, file_in(arena, store, copy->name.data), copy->content);
        return r;
}

int in_force_write(Store *store, const Config *config)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text path = in_force_place(store, config);
        Buffer policies = buffer_in(arena);
        if (path.len == 0) /* in memory */
                return 0;
        buffer_put_literal(&policies, "# The policies that cases follow, with every stored version.\n");
        Policy *kept;
        int count = store_policies(store, arena, &kept), r = MIN_OF(count, 0);
        for (int i = 0; i < count; i++)
                buffer_putf(&policies, "\n# " TEXT_F " %d\n" TEXT_F, TEXT_ARG(kept[i].name), kept[i].version,
                            TEXT_ARG(kept[i].text));
        if (r >= 0)
                r = folder_make(arena, path);
        for (ListId i = 0; i < LIST_MAX && r >= 0; i++)
                r = file_replace(arena, list_file(arena, path, i), config->lists[i]);
        if (r >= 0)
                r = copies_write(arena, path, config->table_copies);
        if (r >= 0)
                r = file_replace(arena, file_in(arena, path, KNOWN_PEOPLE_FILE), config->known_people);
        return r < 0 ? r : file_replace(arena, file_in(arena, path, "policies.conf"), buffer_text(&policies));
}

/* ---- policies without a new version ------------------------------------------------------------------------------ */

/* As that version was kept, in the files or else in the store; absent: it was not. */
enum {
        VERSIONS_MAX = 1000
};

static Text policy_kept(Store *store, const InForce *files, Text name, int version, Arena *arena)
{
        Text text = TEXT_NONE;
        if (files)
                return in_force_policy(files, name, version, arena);
        must(store != NULL);
        return store_policy_text(store, name, version, arena, &text) < 0 ? TEXT_NONE : text;
}

Text policies_changed(const Config *config, Store *store, const InForce *files, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < config->policy_count; i++) {
                const Policy *p = &config->policies[i];
                Text kept = policy_kept(store, files, p->name, p->version, arena);
                int next = p->version + 1;
                if (!kept.data || text_equal(kept, p->text))
                        continue;
                while (next < p->version + VERSIONS_MAX && policy_kept(store, files, p->name, next, arena).data)
                        next++;
                buffer_putf(&b,
                            "%s" TEXT_F ": policy \"" TEXT_F
                            "\" version %d was changed, but that version is already in use. "
                            "Give the changed policy a new version: version = %d;",
                            b.len > 0 ? "\n" : "", TEXT_ARG(config_policy_place(config, p->name, arena)),
                            TEXT_ARG(p->name), p->version, next);
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

void policies_restore(Config *config, Store *store)
{
        for (size_t i = 0; i < config->policy_count; i++) {
                const Policy *p = &config->policies[i];
                Text kept = policy_kept(store, NULL, p->name, p->version, config->arena);
                if (kept.data && !text_equal(kept, p->text))
                        (void)!config_policy_restore(config, p->name, kept);
        }
}
