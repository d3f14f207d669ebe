/* stall_disk.c - LD_PRELOAD for a test: makes fsync() and fdatasync() hang, as on a stalled disk. They hang on files
 * whose name ends in $STALL_SUFFIX, for as long as the file $STALL_FLAG exists. A hanging call removes the file
 * $STALL_PENDING, so that the test knows of it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "preload.h"

static void stall(int fd)
{
        const char *suffix = getenv("STALL_SUFFIX"), *flag = getenv("STALL_FLAG"), *pending = getenv("STALL_PENDING");
        if (!suffix || !flag || !pending)
                return;

        char link[64], name[512] = "";
        (void)snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
        const ssize_t len = readlink(link, name, sizeof(name) - 1);
        if (len < (ssize_t)strlen(suffix) || strcmp(name + len - strlen(suffix), suffix) != 0)
                return;

        (void)unlink(pending);
        while (access(flag, F_OK) == 0)
                (void)usleep(20000);
}

int fsync(int fd)
{
        stall(fd);
        return NEXT(fsync)(fd);
}

int fdatasync(int fd)
{
        stall(fd);
        return NEXT(fdatasync)(fd);
}
