/* trace.c - scenario --trace prints the cases' events and states, the accepted messages, and what people see after each
 * statement, in order, for tests/scenario/staffing. It leaves out why a recipient was chosen, because the oracle must
 * work that out by itself. */
#include <stdio.h>
#include <sys/time.h>

#include "../../daemon/interfaces/pages/team.h"
#include "access/link.h"
#include "case/deadline.h"
#include "channels/drivers.h"
#include "message/layout.h"
#include "query/work_queue.h"
#include "store/events.h"
#include "venue.h"

enum {
        CASES_MAX = 256,
        CPU_SECONDS_MAX = 2, /* without a statement or message; then SIGPROF ends what must be an endless loop */
};

static int32_t printed_sequences[CASES_MAX]; /* by case number */
static bool has_changed[CASES_MAX];          /* likewise: since the links were last printed */
static WallTime last_step_at;

void trace_begin(const char *file)
{
        memset(printed_sequences, 0, sizeof(printed_sequences));
        memset(has_changed, 0, sizeof(has_changed));
        printf("== %s\n", file);
}

static void event_print(const World *w, const Case *c, int32_t sequence, const CaseEvent *event, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter json = json_writer(&b);
        json_object(&json, J_TIME("at", event->at), J_INTEGER("line", w->line), J_INTEGER("case", c->number),
                    J_WORD("event", event_kind_text(event->kind)), J_INTEGER("sequence", sequence),
                    J_INTEGER("refers_to", event->kind == EVENT_UNDO ? event->undoes : event->keeps),
                    J_TEXT("owner", event->owner), J_TEXT("by", event->by));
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

static void shift_write(JsonWriter *json, const Case *c)
{
        json_field_open(json, "shift", '[');
        for (size_t i = 0; i < c->shift.count; i++)
                json_object(json, J_TIME("from", c->shift.items[i].from), J_TIME("until", c->shift.items[i].until));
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
                     J_TIME("resolve_by", c->resolve_by), J_TEXT("answerer", reply ? reply->who : TEXT_NONE),
                     J_INTEGER("lacks_time", deadline_current(c).lacks_time));
        shift_write(&json, c);
        commitments_write(&json, c);
        resolutions_write(&json, c);
        json_close(&json, '}');
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&b)));
}

/* Prints the events that have not been printed yet. */
static void events_print(World *w)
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
                has_changed[c->number] = true;
                state_print(w, c, arena);
        }
}

/* Adds the items of these people's queues. */
static void queues_write(World *w, TextList people, Arena *arena, JsonWriter *json)
{
        WorkQueue *queues = NULL;
        check(w, work_queues(w->stage.session, people, w->stage.now, arena, &queues), "read the queues");
        json_field_open(json, "queues", '[');
        for (size_t i = 0; i < people.count; i++)
                for (const WorkItem *item = queues[i].items; item < queues[i].items + queues[i].count; item++)
                        json_object(json, J_TEXT("person", people.texts[i]), J_INTEGER("case", item->case_number),
                                    J_WORD("kind", work_rules(item->kind)->name), J_INTEGER("event", item->event),
                                    J_WORD("section", work_section_text(item->section)), J_TIME("due", item->due),
                                    J_INTEGER("is_overdue", item->is_overdue));
        json_close(json, ']');
}

static bool link_opens(World *w, const Subject *s, Principal holder, Arena *arena)
{
        const CaseLink link = { &holder, &s->c, access_role(s, holder.person) };
        bool opens = false;
        check(w, principal_add_cover(w->stage.session, &s->c, arena, &holder), "find whom a person covers");
        check(w, access_link_opens(w->stage.session, &link, arena, &opens), "open a link");
        return opens;
}

/* Adds the people whose personal link would open a case: of each case, or of those that have changed. */
static void links_write(World *w, TextList people, bool of_all, Arena *arena, JsonWriter *json)
{
        Principal *holders = arena_array(arena, Principal, people.count);
        for (size_t i = 0; i < people.count; i++)
                holders[i] = principal_at_work(w->stage.session, people.texts[i], w->stage.now);

        Txn tx = txn_new(w->stage.session, arena, w->stage.now);
        json_field_open(json, "links", '[');
        for (int64_t number = 1; number < CASES_MAX && printed_sequences[number] > 0; number++) {
                if (!of_all && !has_changed[number])
                        continue;
                has_changed[number] = false;
                Subject s;
                check(w, subject_load(&tx, number, false, &s), "read a case");
                for (size_t i = 0; i < people.count; i++)
                        if (link_opens(w, &s, holders[i], arena))
                                json_object(json, J_TEXT("person", people.texts[i]), J_INTEGER("case", number));
                subject_done(&s);
        }
        json_close(json, ']');
}

static TextList current_people(const World *w, Arena *arena)
{
        const Roster *roster = &w->stage.config->roster;
        Text *ids = arena_array(arena, Text, roster->person_count);
        size_t count = 0;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (roster_person(roster, p->id, w->stage.now) == p)
                        ids[count++] = p->id;
        return (TextList){ ids, count };
}

/* To save time, it prints nothing more for an `at` that only leads up to an action. One on the hour prints everything. */
void trace_step(World *w)
{
        events_print(w);
        const bool is_new_time = last_step_at.us != w->stage.now.us;
        const bool is_on_the_hour = w->stage.now.us % SPAN_HOUR.us == 0;
        last_step_at = w->stage.now;
        if (is_new_time && !is_on_the_hour)
                return;

        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        const TextList people = current_people(w, arena);
        Buffer b = buffer_in(arena);
        JsonWriter json = json_writer(&b);
        json_open(&json, '{');
        json_members(&json, J_TIME("at", w->stage.now), J_INTEGER("line", w->line));
        queues_write(w, people, arena, &json);
        links_write(w, people, is_on_the_hour, arena, &json);
        json_close(&json, '}');
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&b)));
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
        events_print(w);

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
        Text reader = d->recipient;
        queues_write(w, (TextList){ &reader, 1 }, arena, &q.json);
        if (d->about->list && q.principal.is_manager && !text_is_empty(w->stage.config->web.key.value))
                team_write(w, &q);
        json_close(&q.json, '}');
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&q.data)));
}
