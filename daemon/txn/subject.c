/* subject.c - what a decision is about: the case as it is stored, who owns it today, what its policy says. */
#include <errno.h>

#include "cluster/cluster.h"
#include "txn/subject.h"

Party work_catch_all(Work *w)
{
        const RouteTable *routes = &w->config->routes;
        must(routes->count > 0);
        Party party = roster_party(&w->config->roster, routes->routes[routes->count - 1].owner, w->now);
        must(party_is_somebody(party)); /* checked at load: the catch-all has no end date */
        return party;
}

Staff work_staff(Work *w)
{
        return (Staff){ &w->config->roster, w->turn->absences, work_catch_all(w), w->now };
}

const Person *work_reader(const Work *w, const Delivery *row)
{
        return (row->message == MESSAGE_HANDED_ON ? roster_person_last : roster_person)(&w->config->roster,
                                                                                        row->recipient, w->now);
}

/* By today's roster: the catch-all where the owner is no longer there. */
static Party work_owner(Work *w, const Case *c)
{
        Party party = roster_party(&w->config->roster, c->owner, w->now);
        return party_is_somebody(party) ? party : work_catch_all(w);
}

bool work_owner_is_gone(const Work *w, Text owner)
{
        return !roster_can_tell(&w->config->roster, roster_party(&w->config->roster, owner, w->now), w->now);
}

void subject_scene(Work *w, Subject *s, Party owner)
{
        s->scene = (LadderScene){
                .policy = s->policy,
                .roster = &w->config->roster,
                .silences = w->turn->silences,
                .absences = w->turn->absences,
                .owner = owner,
                .catch_all = work_catch_all(w),
                .response = s->response,
                .submitted_at = s->c.submitted_at,
                .window_ends_at = s->c.window_ends_at,
                .now = w->now,
                .holds = work_holds(w),
        };
}

/* ---- its policy ------------------------------------------------------------------------------------------------- */

static const Policy *policy_from_archive(Turn *turn, Text name, int version)
{
        for (const OldPolicy *old = turn->old_policies; old; old = old->next)
                if (old->policy.version == version && text_equal(old->policy.name, name))
                        return &old->policy;
        Text text;
        OldPolicy *old = arena_new_of(turn->memory, OldPolicy);
        if (store_policy_text(turn->store, name, version, turn->memory, &text) < 0 ||
            config_policy_read(turn->memory, text, &old->policy) < 0)
                return NULL;
        old->next = turn->old_policies;
        turn->old_policies = old;
        return &old->policy;
}

static const Policy *policy_find(Turn *turn, const Config *config, Text name, int version)
{
        const Policy *current = config_policy(config, name);
        return current && current->version == version ? current : policy_from_archive(turn, name, version);
}

const Policy *turn_policy(Turn *turn, Text name, int version)
{
        return policy_find(turn, turn->config, name, version);
}

const Policy *work_policy(Work *w, Text name, int version)
{
        return policy_find(w->turn, w->config, name, version);
}

/* Its ladder asks the answer whom to tell. */
static bool policy_tells_field(const Policy *p)
{
        for (size_t i = 0; i < p->rung_count; i++)
                for (size_t j = 0; j < p->ladder[i].tell_count; j++)
                        if (p->ladder[i].tell[j].kind == RECIPIENT_FIELD)
                                return true;
        return false;
}

/* ---- from the store --------------------------------------------------------------------------------------------- */

/* A source that is no longer in the configuration: nothing is known of its fields' scales. */
static const Source SOURCE_GONE = { .name = { "", 0 }, .zone = &ZONE_UTC };

void response_restore(Work *w, const ResponseRow *row, Arena *arena, Response *r)
{
        const JsonValue *object = NULL;
        const Source *source = config_source(w->config, row->source);
        *r = (Response){
                .source = source ? source : &SOURCE_GONE,
                .fields = &w->config->fields,
                .place = row->place,
                .id = row->id,
                .submitted = row->submitted_at,
                .submitted_note = (SubmittedNote)row->submitted_note,
                .traceparent = row->traceparent,
                .arena = arena,
        };
        if (json_read_in(arena, row->fields, &object) == JSON_FAULT_NONE)
                response_read_fields(object, r->fields, arena, r);
        r->read = ~UINT64_C(0); /* what is not stored is not there */
}

int subject_answer(Work *w, Subject *s)
{
        ResponseRow row;
        int r = s->response ? 0 : store_response_of_case(w->store, s->c.number, s->memory, &row);
        if (r < 0 || s->response)
                return r == -ENOENT ? 0 : r;
        s->response = s->scene.response = arena_new_of(s->memory, Response);
        response_restore(w, &row, s->memory, s->response);
        return 0;
}

void subject_done(Subject *s)
{
        s->memory = arena_free(s->memory);
}

static int subject_read(Work *w, int64_t case_number, bool with_answer, Arena *memory, Subject *ret)
{
        Subject s = { .memory = memory };
        int r = store_case_load(w->store, case_number, s.memory, &s.c);
        if (r >= 0) {
                s.policy = work_policy(w, s.c.policy_name, s.c.policy_version);
                if (!s.policy) /* the archive has lost it: the current version is the nearest there is */
                        s.policy = config_policy(w->config, s.c.policy_name);
                if (!s.policy)
                        s.policy = &w->config->policies[0];
                subject_scene(w, &s, work_owner(w, &s.c));
                r = with_answer || policy_tells_field(s.policy) ? subject_answer(w, &s) : 0;
        }
        if (r >= 0)
                *ret = s;
        return MIN_OF(r, 0);
}

int subject_load(Work *w, int64_t case_number, bool with_answer, Subject *ret)
{
        Arena *memory = arena_new(4096);
        int r = subject_read(w, case_number, with_answer, memory, ret);
        if (r < 0)
                (void)arena_free(memory);
        return r;
}

/* Who has been unhappy since, or still waits for a call, is not thanked. */
int subject_of_promoter(Work *w, int64_t number, Arena *memory, Subject *ret)
{
        PromoterRow row;
        Case *newest;
        int r = store_promoter_load(w->store, number, memory, &row);
        if (r >= 0)
                r = store_cases(w->store, &(CaseFilter){ .customer = row.customer, .limit = 1 }, w->arena, &newest);
        if (r < 0)
                return r;
        if (r > 0 && (newest->state == CASE_OPEN || newest->submitted_at.us >= row.answer.submitted_at.us))
                return -ENOENT;
        *ret = (Subject){ .memory = memory,
                          .response = arena_new_of(memory, Response),
                          .c.contacted_at = row.thanked_at };
        response_restore(w, &row.answer, memory, ret->response);
        return 0;
}

int subject_of_message(Work *w, const Delivery *row, Arena *memory, Subject *ret)
{
        if (row->message == MESSAGE_THANKS)
                return subject_of_promoter(w, row->occurrence, memory, ret);
        int r = subject_read(w, row->case_number, !w->batch->is_played, memory, ret);
        if (r >= 0)
                r = subject_credit(w, ret, &ret->c, row);
        return r < 0 ? r : subject_link(w, ret, &ret->c);
}

/* ---- who has done it --------------------------------------------------------------------------------------------- */

Text work_name(const Work *w, Text by)
{
        const Person *person = roster_person(&w->config->roster, by, w->now);
        return person ? person->name : TEXT("an administrator");
}

int work_settled_by(Work *w, const Case *c, const CaseEvent **ret)
{
        enum {
                NEWEST = 64
        };
        EventRow *acts;
        bool is_closed = c->state == CASE_CLOSED;
        int count =
                c->state == CASE_OPEN ? 0 : store_acts(w->store, c->number, (Page){ .limit = NEWEST }, w->arena, &acts);
        *ret = NULL;
        for (int i = 0; i < count && !*ret; i++) {
                const CaseEvent *e = &acts[i].event;
                if (is_closed ? e->kind == EVENT_CLOSE && e->at.us == c->closed_at.us
                              : e->kind == EVENT_CONTACT && case_event_done_at(e).us == c->contacted_at.us)
                        *ret = e;
        }
        return MIN_OF(count, 0);
}

/* ---- what a turn has in hand ------------------------------------------------------------------------------------- */

/* Once for those that are still to be looked at; a case that is being looked at is looked at again. */
void work_wake(Work *w, int64_t case_number)
{
        for (size_t i = w->woken_done; i < w->woken_count; i++)
                if (w->woken[i] == case_number)
                        return;
        work_note(w, woken, case_number);
}

bool work_is_out(const Work *w, int64_t row)
{
        for (size_t i = 0; i < w->sent_count; i++)
                if (w->sent[i] == row)
                        return true;
        return number_set_has(&w->turn->out, row) || instance_is_out(w->turn->instance, row);
}

int work_number_get(Work *w, const char *key, int64_t *ret)
{
        Text kept;
        int r = store_meta_get(w->store, key, w->arena, &kept);
        if (r >= 0 && kept.data)
                (void)text_integer(kept, ret);
        return r;
}

int work_number_set(Work *w, const char *key, int64_t number)
{
        return store_meta_set(w->store, key, arena_textf(w->arena, "%lld", (long long)number));
}
