/* events.c - every event of a case to kafka.events. The turn notes in its own transaction which there are; here they are
 * read beside the turns, a page at a time, and forgotten once the brokers have them. So none is missing and none was not
 * committed, whatever dies; some may come twice, with the same id. Of several instances, one does it at a time. */
#include <errno.h>

#include "deliver/cloud_event.h"
#include "feeding.h"
#include "store/events.h"
#include "store/id.h"

enum {
        EVENTS_AT_ONCE = 500,
        EVENTS_TICKS = 10 /* between two tries of what cannot be written */
};

/* ---- reading, on the viewer's thread ---------------------------------------------------------------------------- */

static int event_make(Store *store, Text source, const EventOut *out, Arena *scratch, Arena *arena, OutEvent *ret)
{
        Case c;
        CaseEvent event;
        char id[ID_TEXT_BYTES];
        int r = store_case_then(store, out->case_number, out->sequence, scratch, &event, &c);
        if (r < 0)
                return r;
        ret->case_number = out->case_number;
        ret->key = arena_text(arena, id_text(c.id, id));
        ret->body = arena_text(arena, cloud_event(source, out->type, &event, &c, scratch));
        return 0;
}

static void page_run(void *userdata, Session *session, WallTime now UNUSED)
{
        Feed *f = userdata;
        EventPage *p = &f->events.page;
        EventOut *rows;
        CLEANUP(arena_freep) Arena *scratch = arena_new(64 * 1024);
        Text source = arena_textf(p->arena, "/closedloopd/" TEXT_F, TEXT_ARG(session_installation(session)));
        int count = store_events_out(session_store(session), f->events.arrived, EVENTS_AT_ONCE, p->arena, &rows);
        p->events = arena_array(p->arena, OutEvent, (size_t)MAX_OF(count, 0));
        for (int i = 0, r; i < count; i++) {
                arena_reset(scratch);
                r = event_make(session_store(session), source, &rows[i], scratch, p->arena, &p->events[i]);
                if (r < 0)
                        count = r;
                p->end = MAX_OF(p->end, rows[i].row);
        }
        p->count = count;
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

static void event_failed(Feed *f, int error)
{
        Text topic = f->config->kafka.events;
        if (f->events.error == 0)
                notice_log(NOTICE_EVENTS_WAIT, about_topic(topic), "\"" TEXT_F "\": %s", TEXT_ARG(topic),
                           topic_error_words(error));
        f->events.error = error;
}

static bool is_publisher(Feed *f)
{
        if (!f->config->kafka.events.data) {
                committer_resign(f->committer, DUTY_EVENTS);
                return false;
        }
        f->events.is_stale |= !feed_may_publish(f, DUTY_EVENTS);
        return !f->events.is_stale;
}

/* Of each case one at a time: however often something is tried again, its events stand in their order. */
static bool event_may_go(const OutEvent *e, bool is_first)
{
        return e->state == OUT_WAITS && (is_first || e[-1].case_number != e->case_number || e[-1].state == OUT_ARRIVED);
}

static void events_write(Feed *f, int from, int count)
{
        const EventPage *p = &f->events.page;
        if (!is_publisher(f))
                return;
        for (int i = from; i < MIN_OF(from + count, p->count); i++) {
                OutEvent *e = &p->events[i];
                if (!event_may_go(e, i == 0))
                        continue;
                int r = intake_write_event(f->intake, e->key, e->body, i);
                if (r >= 0)
                        e->state = OUT_SENT;
                else if (r != -ENOBUFS)
                        event_failed(f, r);
        }
}

static void page_done(void *userdata)
{
        Feed *f = userdata;
        EventPage *p = &f->events.page;
        p->missing = p->count;
        if (p->count > 0) {
                events_write(f, 0, p->count);
                return;
        }
        if (p->count < 0 && p->count != -ENOTCONN) /* a database that is away is no fault of the topic */
                event_failed(f, p->count);
        p->arena = arena_free(p->arena);
}

static void page_ask(Feed *f)
{
        f->events.page = (EventPage){ .arena = arena_new(64 * 1024) };
        viewer_ask_short(f->viewer, f->config, (Call){ .run = page_run, .done = page_done, .userdata = f });
}

static void page_end(Feed *f)
{
        EventPage *p = &f->events.page;
        if (f->events.error < 0)
                notice_log_plain(NOTICE_EVENTS_AGAIN, about_topic(f->config->kafka.events));
        f->events.error = 0;
        f->events.arrived = p->end;
        p->arena = arena_free(p->arena);
        if (p->count == EVENTS_AT_ONCE && !f->is_stopping)
                page_ask(f);
}

void on_event(void *userdata, int64_t number, int error)
{
        Feed *f = userdata;
        EventPage *p = &f->events.page;
        p->events[number].state = error < 0 ? OUT_WAITS : OUT_ARRIVED;
        if (error < 0)
                event_failed(f, error);
        else if (--p->missing == 0)
                page_end(f);
        else
                events_write(f, (int)number + 1, 1);
}

/* Once nothing is out any more. What is still to be written, the store knows. */
static void events_forget(Events *events)
{
        const EventPage *p = &events->page;
        if (p->arena && p->missing == 0)
                return; /* it is the viewer's */
        for (int i = 0; p->arena && i < p->count; i++)
                if (p->events[i].state == OUT_SENT)
                        return;
        (void)arena_free(p->arena);
        *events = (Events){ 0 };
}

void events_tick(Feed *f)
{
        if (f->events.is_stale)
                events_forget(&f->events);
        if (f->is_shared)
                feed_events_write(f, 1); /* others write while all is quiet here */
        bool is_time = f->events.error == 0 || f->events.ticks++ % EVENTS_TICKS == 0;
        if (is_time && f->events.page.missing > 0)
                events_write(f, 0, f->events.page.count);
}

void feed_events_write(Feed *f, int64_t waiting)
{
        if (waiting > 0 && !f->is_stopping && is_publisher(f) && !f->events.page.arena)
                page_ask(f);
}
