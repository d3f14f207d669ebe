/* copies.c - recognises the copies beside the database by their names, and dates them. */

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "store/file.h"

/* In this file, a suffix is the part of a file's name that follows the database's name. */

static bool suffix_is_of_copy(Text suffix)
{
        return text_starts(suffix, TEXT(".before-")) || text_starts(suffix, TEXT(".schema-")) ||
               text_starts(suffix, TEXT(".restoring"));
}

/* Returns the suffix of the copy to which a SQLite side file belongs. Any other suffix is returned unchanged. */
static Text suffix_of_main_file(Text suffix)
{
        static const char *const SIDE_FILES[] = { "-wal", "-shm", "-journal" };
        for (size_t i = 0; i < COUNT_OF(SIDE_FILES); i++)
                if (text_ends(suffix, text_from(SIDE_FILES[i])))
                        return (Text){ suffix.data, suffix.len - strlen(SIDE_FILES[i]) };
        return suffix;
}

/* Matches ".schema-35.bak", and the ".schema-35.bak.part" that an interrupted upgrade leaves. */
static bool suffix_is_of_upgrade(Text suffix)
{
        if (!text_starts(suffix, TEXT(".schema-")))
                return false;
        const Text rest = text_from_offset(suffix, strlen(".schema-"));
        size_t digits = 0;
        while (digits < rest.len && char_is_digit(rest.data[digits]))
                digits++;
        const Text extension = text_from_offset(rest, digits);
        return digits > 0 && (text_is(extension, ".bak") || text_is(extension, ".bak.part"));
}

/* Returns the time in ".before-2026-11-22T17:05:00", which is in UTC. It is unset for any other suffix. */
static WallTime suffix_restore_time(Text suffix)
{
        if (!text_starts(suffix, TEXT(".before-")))
                return WALL_NONE;
        const Text stamp = text_from_offset(suffix, strlen(".before-"));
        WallTime at;
        bool has_zone;
        if (stamp.len != strlen("2026-11-22T17:05:00") || !wall_parse(stamp, &at, &has_zone))
                return WALL_NONE;
        char formatted[ISO8601_BYTES];
        return text_starts(wall_format(at, formatted), stamp) ? at : WALL_NONE;
}

/* The result is unset unless this is a regular file. */
static WallTime file_modified_at(const char *path, Text suffix, Arena *arena)
{
        struct stat info;
        if (lstat(arena_join(arena, text_from(path), suffix).data, &info) < 0 || !S_ISREG(info.st_mode))
                return WALL_NONE;
        return (WallTime){ MAX_OF(info.st_mtim.tv_sec * SPAN_SECOND.us, INT64_C(1)) };
}

static WallTime copy_expires_at(const char *path, Text suffix, Arena *arena)
{
        const Text main_suffix = suffix_of_main_file(suffix);
        const WallTime restored_at = suffix_restore_time(main_suffix);
        const bool is_named_by_daemon =
                wall_is_set(restored_at) || suffix_is_of_upgrade(main_suffix) || text_is(main_suffix, ".restoring");
        const WallTime own_time = file_modified_at(path, suffix, arena);
        if (!is_named_by_daemon || !wall_is_set(own_time))
                return WALL_NONE;

        /* A side file expires with its copy, because even a reader touches it. */
        const WallTime main_time = file_modified_at(path, main_suffix, arena);
        const WallTime modified_at = wall_is_set(main_time) ? main_time : own_time;
        /* A restore only renames the file, so the name says when it became a copy. If the file was written later than
         * that, the clock was behind during the restore. */
        return wall_add(wall_later(restored_at, modified_at), DATABASE_COPY_LIFETIME);
}

size_t store_copies_beside(const char *path, bool is_shared, Arena *arena, DatabaseCopy **ret_copies)
{
        const char *slash = strrchr(path, '/');
        const Text name = text_from(slash ? slash + 1 : path);
        struct dirent **entries = NULL;
        const int entry_count = scandir(folder_of(path, arena), &entries, NULL, alphasort);
        DatabaseCopy *copies = arena_array(arena, DatabaseCopy, (size_t)MAX_OF(entry_count, 1));
        size_t count = 0;
        for (int i = 0; i < entry_count; i++) {
                const Text entry = arena_text(arena, text_from(entries[i]->d_name));
                free(entries[i]);
                if (!text_starts(entry, name))
                        continue;
                const Text suffix = text_from_offset(entry, name.len);
                const bool is_former_database = is_shared && (suffix.len == 0 || text_is(suffix, "-wal"));
                if (is_former_database || suffix_is_of_copy(suffix))
                        copies[count++] = (DatabaseCopy){ .file = arena_join(arena, text_from(path), suffix),
                                                          .expires_at = copy_expires_at(path, suffix, arena) };
        }
        free(entries);
        *ret_copies = copies;
        return count;
}
