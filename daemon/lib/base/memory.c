#include "base/memory.h"

#include <limits.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/must.h"

/* "max" is no number, and no limit; an old tree's is too large to be one. */
static int64_t file_number(const char *folder, const char *name)
{
        char path[PATH_MAX];
        long long number = INT64_MAX;
        int len = snprintf(path, sizeof(path), "%s/%s", folder, name);
        FILE *file = len > 0 && (size_t)len < sizeof(path) ? fopen(path, "re") : NULL;
        if (!file)
                return INT64_MAX;
        if (fscanf(file, "%lld", &number) != 1 || number <= 0)
                number = INT64_MAX;
        (void)fclose(file);
        return number;
}

static int64_t group_limit(const char *folder)
{
        static const char *const names[] = { "memory.max", "memory.high", "memory.limit_in_bytes" };
        int64_t least = INT64_MAX;
        for (size_t i = 0; i < COUNT_OF(names); i++) {
                int64_t limit = file_number(folder, names[i]);
                least = MIN_OF(least, limit);
        }
        return least;
}

/* Returns what the group's limit leaves of the memory that the kernel cannot reclaim, counting all its processes. */
static int64_t group_room(const char *tree, const char *group)
{
        char path[PATH_MAX], name[64];
        long long bytes, anonymous = 0;
        int len = snprintf(path, sizeof(path), "%s%s", tree, group);
        if (len < 0 || (size_t)len + sizeof("/memory.stat") > sizeof(path))
                return INT64_MAX;
        const int64_t limit = group_limit(path);
        memcpy(path + len, "/memory.stat", sizeof("/memory.stat"));
        FILE *file = limit < INT64_MAX ? fopen(path, "re") : NULL;
        if (!file)
                return limit;
        while (fscanf(file, "%63s %lld", name, &bytes) == 2)
                if (strcmp(name, "anon") == 0 || strcmp(name, "total_rss") == 0)
                        anonymous = bytes;
        (void)fclose(file);
        return limit - anonymous;
}

/* Of this group and all above it. In a container the path may be one of the machine outside: then its last folder that
 * can be seen here, the tree itself, has the container's limit. */
static int64_t groups_limit(const char *tree, const char *group)
{
        char path[PATH_MAX];
        int64_t least = INT64_MAX;
        int len = snprintf(path, sizeof(path), "%s%s", tree, group);
        if (len < 0 || (size_t)len >= sizeof(path))
                return least;
        for (char *slash = path + len; slash && slash >= path + strlen(tree); slash = strrchr(path, '/')) {
                *slash = '\0';
                int64_t limit = group_limit(path);
                least = MIN_OF(least, limit);
        }
        return least;
}

typedef int64_t GroupMeasure(const char *tree, const char *group);

/* "0::/a/b" of the unified tree, or "4:memory:/a/b" of an old one. */
static int64_t line_measure(const char *line, const char *trees, GroupMeasure *measure)
{
        char group[PATH_MAX], tree[PATH_MAX], kinds[256] = "";
        if (sscanf(line, "0::%4095[^\n]", group) != 1 &&
            (sscanf(line, "%*d:%255[^:]:%4095[^\n]", kinds, group) != 2 || !strstr(kinds, "memory")))
                return INT64_MAX;
        (void)snprintf(tree, sizeof(tree), "%s%s", trees, *kinds ? "/memory" : "");
        return measure(tree, group);
}

static int64_t groups_least(const char *groups_file, const char *trees, GroupMeasure *measure)
{
        char line[PATH_MAX];
        int64_t least = INT64_MAX;
        FILE *file = fopen(groups_file, "re");
        while (file && fgets(line, sizeof(line), file)) {
                int64_t limit = line_measure(line, trees, measure);
                least = MIN_OF(least, limit);
        }
        if (file)
                (void)fclose(file);
        return least;
}

int64_t memory_limit_of(const char *groups_file, const char *trees)
{
        return groups_least(groups_file, trees, groups_limit);
}

int64_t memory_room_of(const char *groups_file, const char *trees)
{
        return groups_least(groups_file, trees, group_room);
}

static int64_t resource_limit(__rlimit_resource_t resource)
{
        struct rlimit limit;
        return getrlimit(resource, &limit) == 0 && limit.rlim_cur < INT64_MAX ? (int64_t)limit.rlim_cur : INT64_MAX;
}

int64_t memory_limit(void)
{
        static _Atomic int64_t limit;
        if (limit == 0) {
                int64_t machine = (int64_t)sysconf(_SC_PHYS_PAGES) * sysconf(_SC_PAGESIZE);
                int64_t process = MIN_OF(resource_limit(RLIMIT_DATA), resource_limit(RLIMIT_AS));
                limit = MIN_OF(MIN_OF(machine, process), memory_limit_of("/proc/self/cgroup", "/sys/fs/cgroup"));
        }
        return limit;
}

int64_t memory_share(int parts, int64_t least, int64_t most)
{
        return MAX_OF(least, MIN_OF(memory_limit() / parts, most));
}

MemoryUse memory_use(void)
{
        long long mapped, resident, shared, data;
        FILE *file = fopen("/proc/self/statm", "re");
        if (!file)
                return (MemoryUse){ 0 };
        const bool is_read = fscanf(file, "%lld %lld %lld %*d %*d %lld", &mapped, &resident, &shared, &data) == 4;
        (void)fclose(file);
        const int64_t page = sysconf(_SC_PAGESIZE);
        return is_read ? (MemoryUse){ mapped * page, data * page, (resident - shared) * page } : (MemoryUse){ 0 };
}

size_t memory_available(void)
{
        return memory_available_with_threads(0, 0);
}

/* A stack counts in full against ulimit -d and -v, but in a control group only as far as it is used. */
size_t memory_available_with_threads(int threads, size_t freed_bytes)
{
        const int64_t stack_limit = resource_limit(RLIMIT_STACK);
        const int64_t stack_bytes = stack_limit < INT64_MAX ? stack_limit : 2 << 20; /* see pthread_create(3) */
        const MemoryUse use = memory_use();
        const int64_t of_process = MIN_OF(resource_limit(RLIMIT_DATA) - use.data, resource_limit(RLIMIT_AS) - use.mapped);
        const int64_t of_group = memory_room_of("/proc/self/cgroup", "/sys/fs/cgroup");
        const int64_t resident = MIN_OF(of_group, memory_limit() - use.anonymous);
        const int64_t left = MIN_OF(of_process - threads * stack_bytes, resident) + (int64_t)freed_bytes;
        return left > 0 ? (size_t)MIN_OF(left, (int64_t)SSIZE_MAX) : 0;
}

/* With a backlog, librdkafka's fetch buffers are used again instead of being mapped, zeroed and given back each time.
 * But glibc applies these thresholds to each thread's heap, and every audit, backup and report brings threads: in the
 * long run each heap would keep the most that it ever needed. */
void memory_tune(bool has_backlog)
{
        (void)mallopt(M_MMAP_THRESHOLD, has_backlog ? (int)memory_share(256, 128 << 10, 32 << 20) : 512 << 10);
        (void)mallopt(M_TRIM_THRESHOLD, has_backlog ? (int)memory_share(64, 1 << 20, 64 << 20) : 512 << 10);
        (void)mallopt(M_TOP_PAD, has_backlog ? (int)memory_share(1024, 64 << 10, 1 << 20) : 64 << 10);
        if (memory_limit() < MEMORY_PLENTY)
                (void)mallopt(M_ARENA_MAX, 2);
}

bool memory_has_grown(int64_t *mark)
{
        enum {
                PAGE_FAULTS_MAX = 256
        };
        struct rusage usage;
        if (getrusage(RUSAGE_SELF, &usage) < 0 || usage.ru_minflt - *mark < PAGE_FAULTS_MAX)
                return false;
        *mark = usage.ru_minflt;
        return true;
}

void memory_release(void *unused UNUSED)
{
        (void)malloc_trim(0);
}
