/* slow_clock.c - a preloaded library that slows the monotonic clock about as much as Valgrind slows the program.
 *
 * Otherwise the daemon's timeouts would split batches and return alerts to the database, and the instruction count
 * would depend on the speed of the machine. librdkafka keeps the real clock, because the broker does, and
 * its periodic statistics are turned off. */
#include <dlfcn.h>
#include <librdkafka/rdkafka.h>
#include <stdint.h>
#include <string.h>
#include <sys/timerfd.h>
#include <time.h>

enum {
        SLOWDOWN = 50,
        NS_PER_SECOND = 1000000000
};
/* The slow clock starts later than any uptime and ends before any wall time, so a timer's value identifies its clock. */
static const int64_t SLOW_FROM = INT64_C(100000000) * NS_PER_SECOND, SLOW_UNTIL = INT64_C(200000000) * NS_PER_SECOND;

static __typeof__(clock_gettime) *real_gettime;
static __typeof__(timerfd_settime) *real_settime;
static struct dl_find_object rdkafka;
static int64_t started_at;

static int64_t ns_of(struct timespec t)
{
        return (int64_t)t.tv_sec * NS_PER_SECOND + t.tv_nsec;
}

static struct timespec timespec_of(int64_t ns)
{
        return (struct timespec){ ns / NS_PER_SECOND, ns % NS_PER_SECOND };
}

/* Not a constructor: those of other libraries may run first. */
static void clock_start(void)
{
        struct timespec now;
        real_gettime = dlsym(RTLD_NEXT, "clock_gettime");
        real_settime = dlsym(RTLD_NEXT, "timerfd_settime");
        (void)_dl_find_object(dlsym(RTLD_NEXT, "rd_kafka_new"), &rdkafka);
        (void)real_gettime(CLOCK_MONOTONIC, &now);
        started_at = ns_of(now);
}

int clock_gettime(clockid_t clock, struct timespec *ret)
{
        const void *caller = __builtin_return_address(0);
        if (!real_gettime)
                clock_start();
        const int r = real_gettime(clock, ret);
        if (r == 0 && clock == CLOCK_MONOTONIC && (caller < rdkafka.dlfo_map_start || caller >= rdkafka.dlfo_map_end))
                *ret = timespec_of(SLOW_FROM + (ns_of(*ret) - started_at) / SLOWDOWN);
        return r;
}

int timerfd_settime(int fd, int flags, const struct itimerspec *value, struct itimerspec *ret_old)
{
        struct itimerspec real = *value;
        const int64_t at = ns_of(value->it_value);
        if (!real_settime)
                clock_start();
        if (at >= SLOW_FROM && at < SLOW_UNTIL)
                real.it_value = timespec_of(started_at + (at - SLOW_FROM) * SLOWDOWN);
        return real_settime(fd, flags, &real, ret_old);
}

/* librdkafka's statistics cost as much as twenty cases each time, so one more or less of them would show. */
rd_kafka_conf_res_t rd_kafka_conf_set(rd_kafka_conf_t *conf, const char *name, const char *value, char *error,
                                      size_t error_bytes)
{
        __typeof__(rd_kafka_conf_set) *real_set = dlsym(RTLD_NEXT, "rd_kafka_conf_set");
        return real_set(conf, name, strcmp(name, "statistics.interval.ms") == 0 ? "0" : value, error, error_bytes);
}
