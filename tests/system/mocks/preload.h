/* preload.h - for libraries that replace functions of the C library. */
#pragma once

#include <dlfcn.h>

/* The replaced function. Looked up on first use, because other libraries' constructors may run before ours. */
#define NEXT(name) \
        ({ \
                static void *_Atomic next; \
                if (!next) \
                        next = dlsym(RTLD_NEXT, #name); \
                (typeof(&(name)))next; \
        })
