#include "base/clock.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/timex.h>
#include <systemd/sd-id128.h>
#include <time.h>

static int64_t clock_us(clockid_t id)
{
        struct timespec t;
        must(clock_gettime(id, &t) == 0);
        return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

static _Atomic int64_t followed_at_boot_us; /* what the other clock showed then; 0: there is none */

WallTime clock_wall(void)
{
        const int64_t at_boot = followed_at_boot_us;
        return (WallTime){ at_boot != 0 ? at_boot + clock_us(CLOCK_BOOTTIME) : clock_us(CLOCK_REALTIME) };
}

/* It is moved no further than the answer proves, so one that took long does no harm. */
Span clock_follow(WallTime said, MonoTime asked_at)
{
        const int64_t least = said.us - clock_us(CLOCK_BOOTTIME), most = said.us - asked_at.us,
                      was = followed_at_boot_us;
        followed_at_boot_us = MAX_OF(least, MIN_OF(was, most));
        return (Span){ was != 0 ? followed_at_boot_us - was : 0 };
}

Span clock_skew(void)
{
        return (Span){ followed_at_boot_us != 0 ? clock_us(CLOCK_REALTIME) - clock_wall().us : 0 };
}

MonoTime clock_mono(void)
{
        return (MonoTime){ clock_us(CLOCK_MONOTONIC) };
}

MonoTime clock_boot(void)
{
        return (MonoTime){ clock_us(CLOCK_BOOTTIME) };
}

Span clock_worked(void)
{
        return (Span){ clock_us(CLOCK_THREAD_CPUTIME_ID) };
}

int64_t clock_boot_id(void)
{
        const char *said = getenv("CLOSEDLOOP_BOOT_ID");
        sd_id128_t id;
        if ((!said || sd_id128_from_string(said, &id) < 0) && sd_id128_get_boot(&id) < 0)
                return 0;
        return (int64_t)id.bytes[0] << 24 | id.bytes[1] << 16 | id.bytes[2] << 8 | id.bytes[3]; /* are enough */
}

/* systemd-timesyncd touches this file each time it has compared the clock: at most 2,048 seconds apart. Somebody may
 * have set the clock since then: its age has to grow as fast as the machine does. */
bool clock_is_kept_by_timesyncd(void)
{
        static int64_t touched = -1, touched_since_boot;
        struct stat file;
        if (stat("/run/systemd/timesync/synchronized", &file) < 0)
                return false;
        int64_t age = clock_us(CLOCK_REALTIME) / 1000000 - file.st_mtim.tv_sec;
        int64_t boot = clock_us(CLOCK_BOOTTIME) / 1000000;
        if (file.st_mtim.tv_sec != touched) {
                touched = file.st_mtim.tv_sec;
                touched_since_boot = boot - age;
        }
        int64_t off = age - (boot - touched_since_boot);
        return age >= -1 && age <= 2100 && off >= -60 && off <= 60;
}

/* Inside the unit's sandbox the kernel may not be asked. */
bool clock_is_synchronised(void)
{
        struct timex t = { 0 };
        return adjtimex(&t) >= 0 ? (t.status & STA_UNSYNC) == 0 : clock_is_kept_by_timesyncd();
}
