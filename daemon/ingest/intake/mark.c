#include "mark.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
        DEATHS_MANY = 3
};
static const uint64_t MAGIC = 0x636c6a7564676532;        /* of this layout */
static const Span CALM = { INT64_C(15) * 60 * 1000000 }; /* a life so long is no part of a row */

typedef struct MarkPage {
        uint64_t magic;
        Deaths deaths;
        volatile int64_t offset; /* below 0: nothing is being judged */
        int32_t partition;
        char topic[sizeof(((MarkedRecord *)NULL)->topic)];
} MarkPage;

struct JudgingMark {
        MarkPage *page;
        char *path;        /* NULL: it is in no file */
        const char *topic; /* that stands in the page */
};

/* ---- the page --------------------------------------------------------------------------------------------------- */

static int page_file(const char *path)
{
        struct stat info;
        int fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
        if (fd < 0)
                return -errno;
        bool is_ours = fstat(fd, &info) == 0 && S_ISREG(info.st_mode) && info.st_uid == geteuid();
        /* With its memory: a write to a page that there is no room for would end the process. */
        int r = is_ours ? -posix_fallocate(fd, 0, sizeof(MarkPage)) : -EPERM;
        if (r < 0) {
                (void)close(fd);
                return r;
        }
        return fd;
}

static MarkPage *page_map(const char *path)
{
        int fd = page_file(path);
        if (fd < 0)
                return NULL;
        void *page = mmap(NULL, sizeof(MarkPage), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
        (void)close(fd);
        return page == MAP_FAILED ? NULL : page;
}

/* ---- deaths ----------------------------------------------------------------------------------------------------- */

static bool row_is_over(const Deaths *deaths, WallTime now)
{
        return wall_since(deaths->alive_at, deaths->started_at).us >= CALM.us ||
               wall_since(now, deaths->alive_at).us >= CALM.us;
}

bool deaths_are_many(const Deaths *deaths)
{
        return deaths->count >= DEATHS_MANY;
}

Deaths *mark_live(JudgingMark *mark, WallTime now)
{
        Deaths *deaths = &mark->page->deaths;
        deaths->alive_at = now;
        if (wall_since(now, deaths->started_at).us >= CALM.us)
                deaths->count = 0;
        return deaths;
}

/* ---- its life --------------------------------------------------------------------------------------------------- */

JudgingMark *mark_open(Text control_socket, WallTime now, MarkedRecord *ret_left)
{
        char path[PATH_MAX];
        MarkPage left = { .offset = -1 };
        JudgingMark *mark = calloc(1, sizeof(*mark));
        must(mark != NULL);
        (void)snprintf(path, sizeof(path), TEXT_F ".judging", TEXT_ARG(control_socket));
        mark->page = page_map(path);
        if (mark->page) {
                mark->path = strdup(path);
                memcpy(&left, (const void *)mark->page, sizeof(left));
        } else {
                mark->page = calloc(1, sizeof(*mark->page));
        }
        must(mark->page != NULL);
        bool is_ours = left.magic == MAGIC;
        *mark->page = (MarkPage){ .magic = MAGIC, .offset = -1, .deaths.first_at = now };
        Deaths *deaths = &mark->page->deaths;
        if (is_ours && !row_is_over(&left.deaths, now))
                *deaths = left.deaths;
        deaths->count += is_ours;
        deaths->started_at = deaths->alive_at = now;
        *ret_left =
                (MarkedRecord){ .partition = left.partition, .offset = is_ours && left.topic[0] ? left.offset : -1 };
        memcpy(ret_left->topic, left.topic, sizeof(left.topic) - 1);
        return mark;
}

JudgingMark *mark_close(JudgingMark *mark, bool is_good_end)
{
        if (!mark)
                return NULL;
        if (mark->path && is_good_end)
                (void)unlink(mark->path);
        if (mark->path)
                (void)munmap(mark->page, sizeof(*mark->page));
        else
                free(mark->page);
        free(mark->path);
        free(mark);
        return NULL;
}

/* ---- a record --------------------------------------------------------------------------------------------------- */

void mark_set(JudgingMark *mark, const Place *place)
{
        MarkPage *page = mark->page;
        if (mark->topic != place->topic.data) {
                mark->topic = place->topic.data;
                (void)snprintf(page->topic, sizeof(page->topic), TEXT_F, TEXT_ARG(place->topic));
        }
        page->partition = place->partition;
        atomic_signal_fence(memory_order_release);
        page->offset = place->offset;
        atomic_signal_fence(memory_order_seq_cst);
}

void mark_clear(JudgingMark *mark)
{
        atomic_signal_fence(memory_order_seq_cst);
        mark->page->offset = -1;
}

void mark_forget(JudgingMark *mark)
{
        mark->topic = NULL;
}
