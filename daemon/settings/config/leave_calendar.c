#include "config/leave_calendar.h"

#include "base/memory_bound.h"
#include "calendar/event_person.h"
#include "calendar/event_title.h"
#include "config/loader.h"

enum {
        DAYS_BACK = 7,
        DAYS_AHEAD = 366,
        HOURS_MIN = 4, /* Shorter events, such as a visit to the dentist, are not absences. */
};

WallTime leave_horizon(const Config *config, WallTime now)
{
        return wall_sub(wall_sub(now, config->reaches_back), span_times(SPAN_DAY, DAYS_BACK));
}

/* Returns whether the event is work and not leave. The status "free" is ignored, because shared calendars mark leave
 * as free in order not to block their subscribers' time. */
static bool is_at_work(const IcsEvent *e, Arena *scratch)
{
        const TitleWords title = title_words(arena_join(scratch, e->summary, TEXT(", "), e->category), scratch);
        if (title_says_at_work(&title) || title_says_celebration(&title))
                return true;
        return e->is_working_elsewhere && !title_says_leave(&title);
}

const char *leave_calendar_read(const Config *config, Text origin, Text content, WallTime now, Arena *arena,
                                LeaveCalendar *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(16384);
        IcsEvents events = { 0 };
        const char *fault = ics_read(content, leave_horizon(config, now),
                                     wall_add(now, span_times(SPAN_DAY, DAYS_AHEAD)), arena, &events);
        const PersonIndex *index = person_index_new(&config->roster, arena);
        *ret = (LeaveCalendar){ .warnings = events.warnings, .warning_count = events.warning_count };
        for (size_t i = 0; i < events.count; i++) {
                const IcsEvent *e = &events.items[i];
                arena_reset(scratch);
                if (is_at_work(e, scratch))
                        continue;
                WallTime at = wall_later(wall_sub(now, config->reaches_back), (WallTime){ e->from.us });
                const Person *p = event_person(index, e, at, scratch);
                ret->strangers += !p;
                if (!p || e->from.us <= SPAN_DAY.us || e->until.us - e->from.us < HOURS_MIN * SPAN_HOUR.us)
                        continue;
                const Absence away = { p->id, ics_instant(e->from, p->zone), ics_instant(e->until, p->zone), TEXT_NONE,
                                       origin };
                absences_add(&ret->absences, &away, arena);
        }
        return fault;
}

typedef struct FeedReading {
        const Config *config;
        Text origin, content;
        size_t stored_count;
        WallTime now;
        Arena *arena;
        LeaveCalendar leave;
        const char *fault;
} FeedReading;

static void feed_parse(void *userdata)
{
        FeedReading *f = userdata;
        f->fault = leave_calendar_read(f->config, f->origin, f->content, f->now, f->arena, &f->leave);

        /* The writer holds the rows while it replaces them, and then each session reads them back. */
        const size_t count = f->leave.absences.count, added = count - MIN_OF(count, f->stored_count);
        memory_bound_request((count + added) * ABSENCE_SERVICE_BYTES);
}

const char *leave_feed_read(const Config *config, Text origin, Text content, size_t stored_count, WallTime now,
                            Arena *arena, LeaveCalendar *ret)
{
        FeedReading f = { config, origin, content, stored_count, now, arena };
        const ArenaMark mark = arena_mark(arena);
        if (!memory_bound_run(feed_parse, &f)) {
                arena_rewind(arena, mark);
                *ret = (LeaveCalendar){ 0 };
                return memory_shortage_text(TEXT(".ics"), arena);
        }
        *ret = f.leave;
        return f.fault;
}
