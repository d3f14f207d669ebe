#include "base/job_thread.h"

#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

typedef struct JobEntry JobEntry;
struct JobEntry {
        JobEntry *next;
        Job job;
};

typedef struct EntryList {
        JobEntry *first, **end;
} EntryList;

struct JobThread {
        pthread_t thread;
        pthread_mutex_t lock;
        pthread_cond_t changed;
        EntryList todo, back; /* under the lock, as the next two */
        bool is_stopping, has_ended;
        int nice;
        int fd; /* readable when something is back */
        sd_event_source *io;
};

/* ---- lists ------------------------------------------------------------------------------------------------------ */

static void list_clear(EntryList *list)
{
        *list = (EntryList){ NULL, &list->first };
}

static void list_add(EntryList *list, JobEntry *e)
{
        e->next = NULL;
        *list->end = e;
        list->end = &e->next;
}

static JobEntry *list_take(EntryList *list)
{
        JobEntry *e = list->first;
        if (e && !(list->first = e->next))
                list->end = &list->first;
        return e;
}

static void list_free(EntryList *list)
{
        for (JobEntry *e = list_take(list); e; e = list_take(list))
                free(e);
}

/* ---- there ------------------------------------------------------------------------------------------------------ */

static JobEntry *job_wait(JobThread *t)
{
        (void)pthread_mutex_lock(&t->lock);
        while (!t->todo.first && !t->is_stopping)
                (void)pthread_cond_wait(&t->changed, &t->lock);
        JobEntry *e = t->is_stopping ? NULL : list_take(&t->todo);
        (void)pthread_mutex_unlock(&t->lock);
        return e;
}

static void job_give_back(JobThread *t, JobEntry *e)
{
        uint64_t one = 1;
        (void)pthread_mutex_lock(&t->lock);
        bool is_first = !t->back.first;
        list_add(&t->back, e);
        (void)pthread_mutex_unlock(&t->lock);
        if (is_first) {
                ssize_t written = write(t->fd, &one, sizeof(one));
                must(written == sizeof(one));
        }
}

static void *thread_main(void *userdata)
{
        JobThread *t = userdata;
        if (t->nice > 0)
                (void)!nice(t->nice); /* on Linux of this thread alone */
        for (JobEntry *e = job_wait(t); e; e = job_wait(t)) {
                e->job.run(e->job.userdata);
                job_give_back(t, e);
        }
        (void)pthread_mutex_lock(&t->lock);
        t->has_ended = true;
        (void)pthread_cond_broadcast(&t->changed);
        (void)pthread_mutex_unlock(&t->lock);
        return NULL;
}

/* ---- from the loop ---------------------------------------------------------------------------------------------- */

/* Signals are the loop's. */
static int thread_start(JobThread *t, const char *name)
{
        sigset_t all, before;
        (void)sigfillset(&all);
        (void)pthread_sigmask(SIG_SETMASK, &all, &before);
        int r = pthread_create(&t->thread, NULL, thread_main, t);
        (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
        if (r == 0)
                (void)pthread_setname_np(t->thread, name);
        return -r;
}

static void thread_free(JobThread *t)
{
        (void)sd_event_source_disable_unref(t->io);
        list_free(&t->todo);
        list_free(&t->back);
        (void)pthread_cond_destroy(&t->changed);
        (void)pthread_mutex_destroy(&t->lock);
        (void)close(t->fd);
        free(t);
}

static int on_back(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata)
{
        JobThread *t = userdata;
        uint64_t count;
        EntryList done;
        if (read(fd, &count, sizeof(count)) < 0)
                must(errno == EAGAIN || errno == EINTR);
        list_clear(&done);
        (void)pthread_mutex_lock(&t->lock);
        if (t->back.first) {
                done = t->back;
                list_clear(&t->back);
        }
        (void)pthread_mutex_unlock(&t->lock);
        for (JobEntry *e = list_take(&done); e; e = list_take(&done)) {
                if (e->job.done)
                        e->job.done(e->job.userdata);
                free(e);
        }
        return 0;
}

int job_thread_new(sd_event *event, const char *name, int nice, JobThread **ret)
{
        JobThread *t = calloc(1, sizeof(*t));
        must(t != NULL);
        t->nice = nice;
        list_clear(&t->todo);
        list_clear(&t->back);
        t->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
        must(t->fd >= 0);
        pthread_condattr_t monotonic;
        (void)pthread_condattr_init(&monotonic);
        (void)pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
        (void)pthread_cond_init(&t->changed, &monotonic);
        (void)pthread_condattr_destroy(&monotonic);
        (void)pthread_mutex_init(&t->lock, NULL);
        int r = sd_event_add_io(event, &t->io, t->fd, EPOLLIN, on_back, t);
        if (r >= 0)
                r = thread_start(t, name);
        if (r < 0) {
                thread_free(t);
                return r;
        }
        (void)sd_event_source_set_description(t->io, name);
        *ret = t;
        return 0;
}

static bool thread_ends_within(JobThread *t, Span patience)
{
        struct timespec until;
        (void)clock_gettime(CLOCK_MONOTONIC, &until);
        int64_t nanoseconds = until.tv_nsec + patience.us % 1000000 * 1000;
        until.tv_sec += patience.us / 1000000 + nanoseconds / 1000000000;
        until.tv_nsec = nanoseconds % 1000000000;
        (void)pthread_mutex_lock(&t->lock);
        t->is_stopping = true;
        (void)pthread_cond_broadcast(&t->changed);
        int r = 0;
        while (!t->has_ended && r == 0)
                r = pthread_cond_timedwait(&t->changed, &t->lock, &until);
        bool ended = t->has_ended;
        (void)pthread_mutex_unlock(&t->lock);
        return ended;
}

bool job_thread_stop(JobThread *t, Span patience)
{
        if (!t)
                return true;
        if (!thread_ends_within(t, patience))
                return false;
        (void)pthread_join(t->thread, NULL);
        thread_free(t);
        return true;
}

void job_thread_add(JobThread *t, Job job)
{
        JobEntry *e = malloc(sizeof(*e));
        must(e != NULL);
        e->job = job;
        (void)pthread_mutex_lock(&t->lock);
        list_add(&t->todo, e);
        (void)pthread_mutex_unlock(&t->lock);
        (void)pthread_cond_signal(&t->changed); /* it need not wait for the lock then */
}
