/* poison.c - faults for the system tests, by LD_PRELOAD, when the process is about to parse a document: it aborts if
 * the word POISON stands there; if UNLUCKY does, it is killed as the kernel does when memory runs out, for as long as
 * the file PRESSURE names is there. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void *yyjson_read_opts(char *text, size_t len, uint32_t flags, const void *allocator, void *error);

void *yyjson_read_opts(char *text, size_t len, uint32_t flags, const void *allocator, void *error)
{
        void *(*real)(char *, size_t, uint32_t, const void *, void *);
        if (text && memmem(text, len, "POISON", 6))
                abort();
        if (text && memmem(text, len, "UNLUCKY", 7) && access(getenv("PRESSURE"), F_OK) == 0)
                raise(SIGKILL);
        *(void **)&real = dlsym(RTLD_NEXT, "yyjson_read_opts");
        return real(text, len, flags, allocator, error);
}
