#include "runtime/subscriber.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/job_thread.h"
#include "calendar/ics.h"
#include "config/leave_calendar.h"
#include "deliver/download.h"
#include "jobs/commands.h"

enum {
        FAILURES_TOLD = 4
};

typedef struct Subscription {
        int failures;               /* one after the other */
        size_t strangers, warnings; /* as it was logged last */
        size_t absences;            /* that were stored last */
} Subscription;

struct Subscriber {
        sd_event *event;
        Committer *committer;
        JobThread *thread;
        atomic_bool is_ended;
        Config *config;
        Subscription *all; /* of its feeds */
        MonoTime next_at;
        /* the one under way */
        size_t index;
        Arena *arena; /* NULL: none is */
        LeaveCalendar leave;
        const char *fault;
};

static void fetch_start(Subscriber *s);

static void fetch_run(void *userdata)
{
        Subscriber *s = userdata;
        const AbsenceFeed *feed = &s->config->absence_feeds[s->index];
        Text calendar = TEXT_NONE;
        s->fault = download(feed->url, s->config->proxy, ICS_BYTES_MAX, &s->is_ended, s->arena, &calendar);
        if (!s->fault)
                s->fault = leave_feed_read(s->config, feed->name, calendar, s->all[s->index].absences, clock_wall(),
                                           s->arena, &s->leave);
}

static void store_run(void *userdata, Session *session, WallTime now)
{
        Subscriber *s = userdata;
        const Absence all = { .origin = s->config->absence_feeds[s->index].name };
        if (!s->fault && absences_replace(session, &all, s->leave.absences, now) < 0)
                s->fault = "the calendar could not be stored";
}

static void store_done(void *userdata)
{
        Subscriber *s = userdata;
        Subscription *known = &s->all[s->index];
        const char *name = s->config->absence_feeds[s->index].name.data;
        if (s->fault && ++known->failures == 1)
                notice_log(NOTICE_CALENDAR_FAILED, ABOUT_NOTHING, "%s: %s", name, s->fault);
        if (s->fault && known->failures == FAILURES_TOLD)
                committer_tell(s->committer,
                               "an absence calendar cannot be read\nThe absence calendar at %s cannot be read: %s. "
                               "The last good copy stays in use.",
                               name, s->fault);
        const LeaveCalendar *leave = &s->leave;
        if (!s->fault && (known->failures > 0 || known->strangers != leave->strangers))
                notice_log(NOTICE_CALENDAR_READ, ABOUT_NOTHING, "%s: absences: %zu; events that match nobody in "
                                                                "people.csv: %zu",
                           name, leave->absences.count, leave->strangers);
        for (size_t i = 0; !s->fault && known->warnings != leave->warning_count && i < leave->warning_count; i++)
                notice_log(NOTICE_CALENDAR_EVENT_SKIPPED, ABOUT_NOTHING, "%s: %s", name, leave->warnings[i].data);
        if (!s->fault)
                *known = (Subscription){ 0, leave->strangers, leave->warning_count, leave->absences.count };
        s->arena = arena_free(s->arena);
        s->index++;
        fetch_start(s);
}

static void fetch_done(void *userdata)
{
        Subscriber *s = userdata;
        committer_call(s->committer, (Call){ store_run, store_done, s });
}

static void fetch_start(Subscriber *s)
{
        if (s->index == s->config->absence_feed_count ||
            (!s->thread && job_thread_new(s->event, "calendars", 10, &s->thread) < 0))
                return;
        s->arena = arena_new(64 * 1024);
        job_thread_add(s->thread, (Job){ fetch_run, fetch_done, s });
}

/* An export that is dropped each hour does not make a broken feed a new one. */
static void config_take(Subscriber *s, const Config *config)
{
        Subscription *all = calloc(config->absence_feed_count + 1, sizeof(*all));
        must(all != NULL);
        for (size_t i = 0; s->config && i < MIN_OF(config->absence_feed_count, s->config->absence_feed_count); i++)
                if (text_equal(config->absence_feeds[i].url, s->config->absence_feeds[i].url))
                        all[i] = s->all[i];
        free(s->all);
        s->all = all;
        (void)config_unref(s->config);
        s->config = config_ref(config);
}

void subscriber_tick(Subscriber *s, const Config *config)
{
        if (s->arena || (config == s->config && mono_before(clock_mono(), s->next_at)))
                return;
        if (config->absence_feed_count > 0 && !committer_has_duty(s->committer, DUTY_ABSENCES))
                return;
        config_take(s, config);
        s->next_at = mono_add(clock_mono(), config->absences_every);
        s->index = 0;
        fetch_start(s);
}

Subscriber *subscriber_new(sd_event *event, Committer *committer)
{
        Subscriber *s = calloc(1, sizeof(*s));
        must(s != NULL);
        s->event = event;
        s->committer = committer;
        return s;
}

bool subscriber_stop(Subscriber *s, Span patience)
{
        if (!s)
                return true;
        atomic_store(&s->is_ended, true);
        if (!job_thread_stop(s->thread, patience))
                return false;
        (void)arena_free(s->arena);
        (void)config_unref(s->config);
        free(s->all);
        free(s);
        return true;
}
