#include "config/credential_directory.h"

#include <fts.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "files/report.h"

enum {
        NAME_BYTES_MAX = 255 - (sizeof(CREDENTIAL_PREFIX) - 1),
        TOTAL_BYTES_MAX = 1 << 20, /* of all names and contents */
};

/* The image sets this variable. */
bool process_is_in_container(void)
{
        return getenv("CLOSEDLOOP_CONTAINER") != NULL;
}

const char *credential_name_fault(Text name)
{
        if (process_is_in_container())
                return NULL;
        for (size_t i = 0; i < name.len; i++) {
                const unsigned char c = (unsigned char)name.data[i];
                if (c == ':')
                        return "systemd refuses a colon in a credential's name";
                if (c < ' ' || c > '~')
                        return "systemd refuses non-ASCII and control characters in a credential's name";
        }
        _Static_assert(NAME_BYTES_MAX == 244);
        return name.len > NAME_BYTES_MAX ? "systemd refuses a credential's name of more than 244 characters" : NULL;
}

/* Returns the next file that systemd loads, or NULL. systemd enters subdirectories, and skips hidden entries and symbolic
 * links. */
static const FTSENT *loaded_file_next(FTS *walk)
{
        for (FTSENT *entry; (entry = fts_read(walk));) {
                if (entry->fts_level == FTS_ROOTLEVEL)
                        continue;
                if (entry->fts_name[0] == '.')
                        (void)fts_set(walk, entry, FTS_SKIP);
                else if (entry->fts_info == FTS_F)
                        return entry;
        }
        return NULL;
}

static Text files_fault(FTS *walk, Text directory, Arena *arena)
{
        int64_t total_bytes = 0, largest_bytes = -1;
        const char *largest = NULL;
        for (const FTSENT *file; (file = loaded_file_next(walk));) {
                const Text name = text_from_offset(text_from(file->fts_path), directory.len + strlen("/"));
                const char *fault = credential_name_fault(name);
                if (fault)
                        return arena_textf(arena, "%s in %s: %s", report_quote(arena, name), directory.data, fault);

                total_bytes += (int64_t)(strlen(CREDENTIAL_PREFIX) + name.len) + file->fts_statp->st_size;
                if (file->fts_statp->st_size > largest_bytes) {
                        largest_bytes = file->fts_statp->st_size;
                        largest = report_quote(arena, name);
                }
        }
        if (total_bytes <= TOTAL_BYTES_MAX)
                return TEXT_NONE;
        return arena_textf(arena, "%s is the largest file in %s: systemd refuses more than 1 MiB of credentials",
                           largest, directory.data);
}

Text credential_directory_fault(Text config_folder, Arena *arena)
{
        if (process_is_in_container())
                return TEXT_NONE;
        const Text directory = arena_join(arena, config_folder, TEXT("/credentials"));
        char *const roots[] = { (char *)(uintptr_t)directory.data, NULL };
        FTS *walk = fts_open(roots, FTS_PHYSICAL | FTS_COMFOLLOW | FTS_NOCHDIR, NULL);
        if (!walk)
                return TEXT_NONE;
        const Text fault = files_fault(walk, directory, arena);
        (void)fts_close(walk);
        return fault;
}

void credential_directory_warn(Text config_folder, Buffer *warnings)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        const Text fault = credential_directory_fault(config_folder, scratch);
        if (fault.data)
                buffer_putf(warnings,
                            "warning: " TEXT_F
                            ". The service will not start again until you rename or remove the file\n",
                            TEXT_ARG(fault));
}
