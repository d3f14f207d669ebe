/* clock_watch.c - hears at once when somebody sets the machine's clock, and says what the turns make of it.
 * Source: timerfd_create(2): a timer with TFD_TIMER_CANCEL_ON_SET is cancelled by a discontinuous change. */
#include <errno.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "base/notice.h"
#include "clock_watch.h"
#include "engine/clock_guard.h"

/* A timer that never ends but by that. */
static void watch_arm(int fd)
{
        const struct itimerspec never = { .it_value.tv_sec = INT64_C(1) << 40 };
        must(timerfd_settime(fd, TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET, &never, NULL) == 0 || errno == ECANCELED);
}

static int on_clock_set(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata)
{
        ClockWatch *c = userdata;
        uint64_t count;
        if (read(fd, &count, sizeof(count)) < 0)
                must(errno == ECANCELED || errno == EAGAIN || errno == EINTR);
        watch_arm(fd);
        committer_wake(c->committer);
        return 0;
}

int clock_watch(ClockWatch *c, sd_event *event, Committer *committer)
{
        c->committer = committer;
        c->fd = timerfd_create(CLOCK_REALTIME, TFD_CLOEXEC | TFD_NONBLOCK);
        if (c->fd < 0)
                return -errno;
        watch_arm(c->fd);
        int r = sd_event_add_io(event, &c->io, c->fd, EPOLLIN, on_clock_set, c);
        if (r >= 0)
                (void)sd_event_source_set_description(c->io, "clock-set");
        return r;
}

void clock_forget(ClockWatch *c)
{
        if (!c->io)
                return;
        c->io = sd_event_source_disable_unref(c->io);
        (void)close(c->fd);
}

bool clock_note(ClockWatch *c, const Batch *batch)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        c->doubt = batch->result.clock;
        if (!c->doubt.is_open)
                c->cases_held = 0;
        else if (batch->result.cases_held >= 0)
                c->cases_held = batch->result.cases_held;
        Text words = clock_words(&c->doubt, arena), hold = span_text(arena, batch->config->clock.hold);
        if (batch->result.clock_news == DOUBT_BEGAN)
                notice_log(batch->config->postgresql.conninfo.data ? NOTICE_DATABASE_CLOCK : NOTICE_CLOCK_DOUBT,
                           ABOUT_NOTHING, TEXT_F ". Reminders and escalations are held for at most " TEXT_F,
                           TEXT_ARG(words), TEXT_ARG(hold));
        else if (batch->result.clock_news == DOUBT_ENDED)
                notice_log(NOTICE_CLOCK_AGAIN, ABOUT_NOTHING, "%s", doubt_end_text(c->doubt.end));
        else if (batch->result.clock_news == DOUBT_SET)
                notice_log(NOTICE_CLOCK_SET, ABOUT_NOTHING, TEXT_F ", and it is now synchronised", TEXT_ARG(words));
        return (batch->result.clock_news == DOUBT_BEGAN && !c->doubt.is_resumed) ||
               batch->result.clock_news == DOUBT_SET;
}

void clock_status(const ClockWatch *c, JsonWriter *w)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        Text words = c->doubt.is_open ? clock_words(&c->doubt, arena) : TEXT("ok");
        json_key(w, "clock");
        json_object(w, J_BOOL("in_doubt", c->doubt.is_open), J_TEXT("words", words),
                    J_INTEGER("cases_held", c->cases_held));
}
