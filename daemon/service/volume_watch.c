#include "service/volume_watch.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/arena.h"

static uint64_t data_symlink_target_hash(Text directory, Arena *arena)
{
        char target[256];
        const ssize_t len = readlink(arena_join(arena, directory, TEXT("..data")).data, target, sizeof(target));
        return len > 0 ? text_hash((Text){ target, (size_t)len }) : 0;
}

uint64_t volume_version(const char *config_path)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const char *slash = strrchr(config_path, '/'), *credentials = getenv("CREDENTIALS_DIRECTORY");
        const Text directory = { config_path, slash ? (size_t)(slash - config_path) + 1 : 0 };
        return 3 * data_symlink_target_hash(directory, arena) +
               (credentials ? data_symlink_target_hash(arena_textf(arena, "%s/", credentials), arena) : 0);
}
