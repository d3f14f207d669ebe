/* trace.c - scenario --trace prints the cases' events and states and the accepted messages, in order, for
 * tests/scenario/staffing. It leaves out why a recipient was chosen, because the oracle must work that out by itself. */
#include <stdio.h>
#include <sys/time.h>

#include "../../daemon/interfaces/pages/team.h"
#include "channels/drivers.h"
#include "message/layout.h"
#include "store/events.h"
#include "venue.h"

enum {
        CASES_MAX = 256,
        CPU_SECONDS_MAX = 2, /* without a statement or message; then SIGPROF ends what must be an endless loop */
};

static int32_t printed_sequences[CASES_MAX]; /* by case number */

void trace_begin(const char *file)
{
        memset(printed_sequences, 0, sizeof(printed_sequences));
        printf("== %s\n", file);
}

static void event_print(const World *w, const Case *c, int32_t sequence, const CaseEvent *event, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter json = json_writer(&b);
        json_object(&json, J_TIME("at", event->at), J_INTEGER("line", w->line), J_INTEGER("case", c->number),
                    J_WORD("event", event_kind_text(event->kind)), J_INTEGER("sequence", sequence),
                    J_INTEGER("refers_to", event->kind == EVENT_UNDO ? event->undoes : event->keeps),
                    J_TEXT("owner", event->owner));
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&b)));
}

static void commitments_write(JsonWriter *json, const Case *c)
{
        json_field_open(json, "commitments", '[');
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (f->kind == FOLLOW_UP_COMMITMENT)
                        json_object(json, J_INTEGER("sequence", f->number), J_TEXT("assignee", f->who));
        }
        json_close(json, ']');
}

static void resolutions_write(JsonWriter *json, const Case *c)
{
        json_field_open(json, "resolutions", '[');
        for (size_t i = 0; i < c->resolutions.count; i++)
                json_object(json, J_TIME("missed_at", c->resolutions.items[i].missed_at));
        json_close(json, ']');
}

/* Prints the values that the oracle compares with its own. */
static void state_print(const World *w, const Case *c, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter json = json_writer(&b);
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        json_open(&json, '{');
        json_members(&json, J_TIME("at", w->stage.now), J_INTEGER("line", w->line), J_INTEGER("case", c->number),
                     J_WORD("state", case_state_text(c->state)), J_TIME("call_by", c->window_ends_at),
                     J_TIME("resolve_by", c->resolve_by), J_TEXT("answerer", reply ? reply->who : TEXT_NONE));
        commitments_write(&json, c);
        resolutions_write(&json, c);
        json_close(&json, '}');
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&b)));
}

void trace_events(World *w)
{
        must(setitimer(ITIMER_PROF, &(struct itimerval){ .it_value = { CPU_SECONDS_MAX } }, NULL) == 0);
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        const CaseList list = cases_read(w, arena);
        for (size_t i = 0; i < list.count; i++) {
                const Case *c = &list.cases[i];
                must(c->number < CASES_MAX);
                int32_t *printed = &printed_sequences[c->number];
                if (*printed == c->sequence)
                        continue;
                for (; *printed < c->sequence; ++*printed) {
                        EventRow *row = NULL;
                        must(store_events_after(session_store(w->stage.session), c->number, *printed, 1, arena, &row) ==
                             1);
                        if (row->event.kind != EVENT_DUE || row->event.owner.data)
                                event_print(w, c, *printed + 1, &row->event, arena);
                }
                state_print(w, c, arena);
        }
}

/* Adds the workload table and the overdue tasks of the reader's Team page. */
static void team_write(World *w, Request *q)
{
        const PageView view = page_view(q, w->stage.session, w->stage.now);
        json_field_open(&q->json, "team", '{');
        check(w, team_workload_write(&view, &(CaseFilter){ STATE_FILTER_OPEN, w->stage.now }), "read the Team page");
        json_close(&q->json, '}');
}

void trace_message(World *w, const Delivery *d)
{
        promise_message(w, d);
        if (d->about->customer || behaviour_of(w, d->channel)->fate != FATE_ACCEPTED)
                return;
        trace_events(w);

        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        const Backend backend = { .config = &w->stage.config, .stage = &w->stage };
        const Wording wording = delivery_wording(d, w->stage.now, arena);
        Request q;
        request_init(&q, &backend, arena, NULL, NULL);
        q.principal = principal_of_person(w->stage.config, d->recipient, w->stage.now);
        json_open(&q.json, '{');
        json_members(&q.json, J_TIME("at", w->stage.now), J_INTEGER("line", w->line), J_TEXT("to", d->recipient),
                     J_TEXT("channel", d->channel), J_WORD("kind", message_text(d->message)),
                     J_TEXT("title", wording.title), J_TEXT("body", layout_plain(arena, wording.body)));
        if (d->about->list && q.principal.is_manager)
                team_write(w, &q);
        json_close(&q.json, '}');
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&q.data)));
}
