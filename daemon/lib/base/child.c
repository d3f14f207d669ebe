#include "base/child.h"

#include <errno.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

int child_spawn(const char *option, const char *value, int output, int errors, pid_t *ret)
{
        char program[] = "closedloopd";
        char *arguments[] = { program, (char *)(uintptr_t)option, (char *)(uintptr_t)value, NULL };
        posix_spawn_file_actions_t files;
        posix_spawnattr_t attributes;
        sigset_t none;
        (void)sigemptyset(&none);
        (void)posix_spawn_file_actions_init(&files);
        (void)posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
        (void)posix_spawn_file_actions_adddup2(&files, errors, STDERR_FILENO);
        (void)posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
        (void)posix_spawnattr_init(&attributes);
        (void)posix_spawnattr_setsigmask(&attributes, &none);
        (void)posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
        int r = -posix_spawn(ret, "/proc/self/exe", &files, &attributes, arguments, environ);
        (void)posix_spawnattr_destroy(&attributes);
        (void)posix_spawn_file_actions_destroy(&files);
        return r;
}

int child_wait(pid_t child)
{
        int status = 0;
        while (waitpid(child, &status, 0) < 0 && errno == EINTR)
                ;
        return status;
}
