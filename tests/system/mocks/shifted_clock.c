/* shifted_clock.c - listed in a container's /etc/ld.so.preload, it puts the wall clock of all its processes ahead.
 * The kernel keeps the true time, so absolute deadlines are converted back. File times are not shifted.
 *
 * libfaketime 0.9.10 does not convert the deadline of cnd_timedwait(), so librdkafka hangs with it. */
#include <pthread.h>
#include <semaphore.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <time.h>

#include "preload.h"

#ifndef SHIFT_SECONDS
#define SHIFT_SECONDS 0
#endif

int clock_gettime(clockid_t id, struct timespec *t)
{
        const int r = NEXT(clock_gettime)(id, t);
        if (r == 0 && (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE))
                t->tv_sec += SHIFT_SECONDS;
        return r;
}

int gettimeofday(struct timeval *restrict t, void *restrict zone)
{
        const int r = NEXT(gettimeofday)(t, zone);
        t->tv_sec += SHIFT_SECONDS;
        return r;
}

int timespec_get(struct timespec *t, int base)
{
        const int r = NEXT(timespec_get)(t, base);
        t->tv_sec += SHIFT_SECONDS;
        return r;
}

time_t time(time_t *ret)
{
        const time_t now = NEXT(time)(NULL) + SHIFT_SECONDS;
        if (ret)
                *ret = now;
        return now;
}

/* Only deadlines on the wall clock lie after 2001; the other clocks count from the boot. */
static struct timespec unshifted(struct timespec deadline)
{
        if (deadline.tv_sec > 1000000000)
                deadline.tv_sec -= SHIFT_SECONDS;
        return deadline;
}

int timerfd_settime(int fd, int flags, const struct itimerspec *value, struct itimerspec *ret_old)
{
        const struct itimerspec t = { value->it_interval, unshifted(value->it_value) };
        return NEXT(timerfd_settime)(fd, flags, &t, ret_old);
}

int cnd_timedwait(cnd_t *restrict condition, mtx_t *restrict mutex, const struct timespec *restrict deadline)
{
        const struct timespec t = unshifted(*deadline);
        return NEXT(cnd_timedwait)(condition, mutex, &t);
}

int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
                           const struct timespec *restrict deadline)
{
        const struct timespec t = unshifted(*deadline);
        return NEXT(pthread_cond_timedwait)(condition, mutex, &t);
}

int sem_timedwait(sem_t *restrict semaphore, const struct timespec *restrict deadline)
{
        const struct timespec t = unshifted(*deadline);
        return NEXT(sem_timedwait)(semaphore, &t);
}
