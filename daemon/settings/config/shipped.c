#include "config/shipped.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "files/file.h"

/* Returns the parent of the program's folder: "/usr" for /usr/sbin/closedloopd. It is not compiled in, so that an unpacked
 * package works too. */
static Text prefix_find(Arena *arena)
{
        char path[PATH_MAX];
        const ssize_t length = readlink("/proc/self/exe", path, sizeof(path));
        const char *program = length > 0 ? memrchr(path, '/', (size_t)length) : NULL;
        const char *folder = program ? memrchr(path, '/', (size_t)(program - path)) : NULL;
        return folder ? arena_text(arena, (Text){ path, (size_t)(folder - path) }) : TEXT("/usr");
}

int shipped_file_read(Arena *arena, Text name, size_t bytes_max, Text *ret)
{
        const Text prefix = prefix_find(arena);
        int r = file_read(arena, arena_join(arena, prefix, TEXT("/share/closedloop/"), name).data, bytes_max, ret);
        if (r == -ENOENT)
                r = file_read(arena, arena_join(arena, prefix, TEXT("/conf/"), name).data, bytes_max, ret);
        if (r == -ENOENT)
                r = file_read(arena, arena_join(arena, TEXT("/usr/share/closedloop/"), name).data, bytes_max, ret);
        return r;
}
