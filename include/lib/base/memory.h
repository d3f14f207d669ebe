/* memory.h - how much memory this process may have, so that its queues fit into it: a process that takes more is ended by
 * the kernel, started again, and takes it again.
 * Errors:  none: where nobody sets a limit, it is the machine's memory.
 * Source:  cgroups(7); the kernel's admin-guide/cgroup-v2 (memory.max, memory.high) and cgroup-v1/memory. */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The least with which everything works, also when every customer writes 60 kB: measured by tests/system/engine/test_pressure.py. */
#define MEMORY_ENOUGH (INT64_C(64) << 20)

#define MEMORY_PLENTY (INT64_C(1) << 30)

/* The smallest limit of the process (ulimit -d, -v) and of the control groups that it is in; asked for once. */
int64_t memory_limit(void);
/* One part of so many of it, within these bounds: for what may grow. */
int64_t memory_share(int parts, int64_t least, int64_t most);

/* How much more the process can allocate now, under all of these limits. */
size_t memory_available(void);
/* The same once it has started so many more threads, and has freed so much. */
size_t memory_available_with_threads(int threads, size_t freed_bytes);

typedef struct MemoryUse {
        int64_t mapped, data, anonymous; /* bytes, as ulimit -v, ulimit -d and a control group count them; 0: unknown */
} MemoryUse;
MemoryUse memory_use(void);

/* memory_limit() of what stands in a file like /proc/self/cgroup, with the trees below a folder like /sys/fs/cgroup; INT64_MAX:
 * there is none. */
int64_t memory_limit_of(const char *groups_file, const char *trees);
/* What the limit of the process's own control group leaves; INT64_MAX: it has none. The daemon shares that group with
 * the child that plays the scenario tests. */
int64_t memory_room_of(const char *groups_file, const char *trees);

/* How much freed memory malloc keeps: much while a backlog is read, which is faster, and otherwise little. */
void memory_tune(bool has_backlog);
/* Whether so much memory was touched since *mark that memory_release() is worth it. Then it updates *mark. */
bool memory_has_grown(int64_t *mark);
/* Returns free pages to the kernel. It may take milliseconds, so it is a job for a worker thread. */
void memory_release(void *unused);
