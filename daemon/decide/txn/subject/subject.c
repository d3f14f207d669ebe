/* subject.c - what a decision is about: the case as it is stored, who owns it today, what its policy says. */
#include "txn/subject.h"

#include <errno.h>

#include "case/delivery_key.h"
#include "store/case_scan.h"
#include "store/promoters.h"
#include "store/reviews.h"
#include "txn/case_view.h"
#include "txn/reassignment.h"

Party txn_catch_all(const Txn *tx)
{
        const RouteTable *routes = &tx->config->routes;
        must(routes->count > 0);
        return roster_catch_all(&tx->config->roster, routes->routes[routes->count - 1].owner, tx->now);
}

Staff txn_staff(const Txn *tx)
{
        return (Staff){ &tx->config->roster, session_absences(tx->session), txn_catch_all(tx), tx->now };
}

static Party successor_by_territory(Txn *tx, const Case *c)
{
        const Territory *row = roster_territory(&tx->config->roster, c->territory, tx->now);
        return row ? roster_party(&tx->config->roster, row->owner, tx->now) : (Party){ 0 };
}

/* Returns a copy with the values of today's lookups, where a successor may have replaced the leaver. */
static Response *response_as_of_today(Txn *tx, Response *stored)
{
        if (stored->fields->lookup_count == 0)
                return stored;
        Response *copy = arena_new_of(tx->arena, Response);
        memcpy(copy, stored, offsetof(Response, values) + stored->fields->count * sizeof(Value));
        copy->arena = tx->arena;
        copy->place.record_time = tx->now;
        response_look_up(copy);
        return copy;
}

Party owner_successor(Txn *tx, const Subject *s)
{
        Routed routed = { 0 };
        if (s->response)
                route_resolve(&tx->config->routes, &tx->config->roster, response_as_of_today(tx, s->response), s->c.severity,
                              tx->now, tx->arena, &routed);
        else
                routed.owner = successor_by_territory(tx, &s->c);
        return roster_can_tell(&tx->config->roster, routed.owner, tx->now) ? routed.owner : txn_catch_all(tx);
}

const Person *txn_recipient(const Txn *tx, const Delivery *row)
{
        if (is_for_customer(row->message)) /* a person may have the id "customer" */
                return NULL;
        return (row->message == MESSAGE_HANDED_ON ? roster_person_last : roster_person)(&tx->config->roster,
                                                                                        row->recipient, tx->now);
}

/* By today's roster: the catch-all where the owner is no longer there. */
static Party case_owner(Txn *tx, const Case *c)
{
        Party party = roster_party(&tx->config->roster, c->owner, tx->now);
        return party_is_somebody(party) ? party : txn_catch_all(tx);
}

bool owner_is_gone(const Txn *tx, Text owner)
{
        return !roster_can_tell(&tx->config->roster, roster_party(&tx->config->roster, owner, tx->now), tx->now);
}

void subject_scene(Txn *tx, Subject *s, Party owner)
{
        s->scene = (LadderScene){
                .policy = s->policy,
                .roster = &tx->config->roster,
                .silences = session_silences(tx->session),
                .absences = session_absences(tx->session),
                .owner = owner,
                .shift = case_shift(&s->c, &tx->config->roster, tx->now),
                .catch_all = txn_catch_all(tx),
                .response = s->response,
                .submitted_at = s->c.submitted_at,
                .window_ends_at = s->c.window_ends_at,
                .now = tx->now,
                .holds = txn_clock_in_doubt(tx),
        };
}

/* ---- its policy ------------------------------------------------------------------------------------------------- */

const Policy *txn_policy(Txn *tx, Text name, int version)
{
        const Policy *current = config_policy(tx->config, name);
        return current && current->version == version ? current : session_archived_policy(tx->session, name, version);
}

/* Its ladder asks the answer whom to tell. */
static bool policy_tells_field(const Policy *p)
{
        for (size_t i = 0; i < p->rung_count; i++)
                for (size_t j = 0; j < p->ladder[i].tell_count; j++)
                        if (p->ladder[i].tell[j].kind == RECIPIENT_FIELD || p->ladder[i].tell[j].may_be_territory)
                                return true;
        return false;
}

/* ---- from the store --------------------------------------------------------------------------------------------- */

int subject_answer(Txn *tx, Subject *s)
{
        if (s->response)
                return 0;
        Response *view = arena_new_of(s->memory, Response);
        const int r = case_view_load(tx, &s->c, s->memory, view);
        if (r > 0)
                s->response = s->scene.response = view;
        return MIN_OF(r, 0);
}

void subject_done(Subject *s)
{
        s->memory = arena_free(s->memory);
}

static int subject_read(Txn *tx, int64_t case_number, bool with_answer, Arena *memory, Subject *ret)
{
        Subject s = { .memory = memory };
        int r = store_case_load(tx->store, case_number, s.memory, &s.c);
        if (r >= 0) {
                s.policy = txn_policy(tx, s.c.policy_name, s.c.policy_version);
                if (!s.policy) /* the archive has lost it: the current version is the nearest there is */
                        s.policy = config_policy(tx->config, s.c.policy_name);
                if (!s.policy)
                        s.policy = &tx->config->policies[0];
                subject_scene(tx, &s, case_owner(tx, &s.c));
                r = with_answer || policy_tells_field(s.policy) ? subject_answer(tx, &s) : 0;
        }
        if (r >= 0)
                *ret = s;
        return MIN_OF(r, 0);
}

int subject_load(Txn *tx, int64_t case_number, bool with_answer, Subject *ret)
{
        Arena *memory = arena_new(4096);
        int r = subject_read(tx, case_number, with_answer, memory, ret);
        if (r < 0)
                (void)arena_free(memory);
        return r;
}

/* Who has been unhappy since, or still waits for a call, is not thanked. */
int subject_of_promoter(Txn *tx, int64_t number, Arena *memory, Subject *ret)
{
        PromoterRow row;
        Case *newest;
        int r = store_promoter_load(tx->store, number, memory, &row);
        if (r >= 0)
                r = store_cases(tx->store, &(CaseFilter){ .customer = row.customer, .limit = 1 }, tx->arena, &newest);
        if (r < 0)
                return r;
        if (r > 0 && (newest->state == CASE_OPEN || newest->submitted_at.us >= row.answer.submitted_at.us))
                return -ENOENT;
        *ret = (Subject){ .memory = memory,
                          .response = arena_new_of(memory, Response),
                          .c.contacted_at = row.thanked_at };
        response_restore(tx, &row.answer, memory, ret->response);
        return 0;
}

int subject_of_review(Txn *tx, int64_t number, Arena *memory, Subject *ret, int64_t *ret_case)
{
        ReviewRow row;
        const int r = store_review_load(tx->store, number, memory, &row);
        if (r < 0)
                return r;
        *ret = (Subject){ .memory = memory, .response = arena_new_of(memory, Response) };
        response_restore(tx, &row.response, memory, ret->response);
        *ret_case = row.response.case_number;
        return subject_link_review(tx, ret);
}

int subject_of_message(Txn *tx, const Delivery *row, Arena *memory, Subject *ret)
{
        if (row->message == MESSAGE_REVIEW) {
                int64_t case_number = 0;
                const int error = subject_of_review(tx, delivery_review_number(row), memory, ret, &case_number);
                return case_number > 0 ? -ENOENT : error;
        }
        if (row->message == MESSAGE_THANKS)
                return subject_of_promoter(tx, delivery_promoter_number(row), memory, ret);
        int r = subject_read(tx, row->case_number, !tx->batch->is_played || is_for_customer(row->message), memory, ret);
        if (r >= 0)
                r = subject_credit(tx, ret, &ret->c, row);
        if (r >= 0)
                r = reassignment_describe(tx, ret, &ret->c, row);
        return r < 0 ? r : subject_link(tx, ret, &ret->c);
}

/* ---- who has done it --------------------------------------------------------------------------------------------- */

Text txn_actor_name(const Txn *tx, Text by)
{
        const Person *person = roster_person(&tx->config->roster, by, tx->now);
        return person ? person->name : TEXT("an administrator");
}

int case_settled_by(Txn *tx, const Case *c, const CaseEvent **ret)
{
        enum {
                NEWEST = 64
        };
        EventRow *acts;
        bool is_closed = c->state == CASE_CLOSED;
        int count = c->state == CASE_OPEN
                            ? 0
                            : store_acts(tx->store, c->number, (Page){ .limit = NEWEST }, tx->arena, &acts);
        *ret = NULL;
        for (int i = 0; i < count && !*ret; i++) {
                const CaseEvent *e = &acts[i].event;
                if (is_closed ? e->kind == EVENT_CLOSE && case_event_done_at(e).us == c->closed_at.us
                              : e->kind == EVENT_CONTACT && case_event_done_at(e).us == c->contacted_at.us)
                        *ret = e;
        }
        return MIN_OF(count, 0);
}
