/* following.c - for a pilot, each unhappy customer is followed for the same time and in the same way, whatever is done about
 * them. Cases would not do for that. Where nobody is told none is ever closed, so that a customer who is unhappy twice is one
 * case there and two elsewhere; and a shadow case that becomes live would take the unhappiest out of the time before.
 * A row finds its customer only through their case, so it is anonymous once they are forgotten. */
#include <errno.h>

#include "case/deadline.h"
#include "case/measure.h"
#include "cases/events.h"
#include "store/events.h"
#include "store/pilots.h"
#include "store/retention.h"

/* 1: they were followed from then or before; 0: they were not. */
static int followed_find(const Txn *tx, Text customer, WallTime at, Followed *ret)
{
        int r = store_followed(tx->store, customer, at, tx->arena, ret);
        return r == -ENOENT ? 0 : r < 0 ? r : 1;
}

int cohort_add(Txn *tx, const Subject *s, const CaseEvent *flagged, Party routed)
{
        const Config *config = tx->config;
        const WallTime at = flagged->submitted_at;
        Followed f;
        if (!config->pilot.is_on || !flagged->customer.data)
                return 0;
        int r = followed_find(tx, flagged->customer, WALL_NEVER, &f);
        if (r < 0 || (r > 0 && wall_before(at, f.ends_at)))
                return MIN_OF(r, 0);
        const Text unit = party_unit(&config->roster, routed, tx->now);
        f = (Followed){ .unit = unit.data ? unit : TEXT(""),
                        .day = zone_day(config->zone, at),
                        .case_number = s->c.number,
                        .mode = flagged->mode,
                        .source = flagged->source,
                        .asked_at = at,
                        .promised_at = flagged->window_ends_at,
                        .ends_at = wall_add(at, config->reports.second_score),
                        .value = measure_value(s->response, config->reports.value),
                        .kept = { 1, config->pilot.left != NULL } };
        return store_followed_put(tx->store, &f);
}

/* The same record again changes nothing, nor does the order in which later ones come. */
int cohort_on_response(Txn *tx, const KeptResponse *kept, const CaseResult *result)
{
        Response *response = kept->response;
        const WallTime at = response->submitted;
        Followed f;
        if (!tx->config->pilot.is_on)
                return 0;
        int r = followed_find(tx, response_text(response, FIELD_CUSTOMER), at, &f);
        if (r <= 0 || !wall_before(at, f.ends_at))
                return MIN_OF(r, 0);
        const Real score = measure_score(response);
        const bool is_second = score.is_known && result->kind != CASE_RESULT_CHANGED &&
                               text_equal(f.source, response->source->name) &&
                               wall_before(f.promised_at, at) &&
                               (!wall_is_set(f.second_at) || wall_before(at, f.second_at));
        if (is_second) {
                f.second_score = score;
                f.second_at = at;
        }
        if (kept->has_left)
                f.kept.number = 0;
        return is_second || kept->has_left ? store_followed_put(tx->store, &f) : 0;
}

static bool is_call(const CaseEvent *event)
{
        return event->kind == EVENT_CONTACT || event_kind_is_attempt(event->kind);
}

/* times: 1, or -1 for one that is taken back. */
static int call_count(Txn *tx, const Case *c, const CaseEvent *call, int64_t times)
{
        const WallTime at = case_event_done_at(call);
        Followed f;
        const bool reaches = call->kind == EVENT_CONTACT || call->kind == EVENT_APPOINTMENT; /* see case/deadline.h */
        int r = is_call(call) || reaches ? followed_find(tx, c->customer, at, &f) : 0;
        if (r <= 0)
                return r;
        f.minutes += times * call->minutes;
        f.untimed += times * (is_call(call) && call->minutes == 0);
        if (reaches && times > 0)
                f.reached_at = wall_is_set(f.reached_at) ? wall_earlier(f.reached_at, at) : at;
        const WallTime met_at = deadline_current(c).met_at;
        if (reaches && times < 0 && f.reached_at.us == at.us)
                f.reached_at = wall_before(met_at, f.asked_at) ? WALL_NONE : met_at;
        return store_followed_put(tx->store, &f);
}

int cohort_on_event(Txn *tx, const Case *before, const Case *next, const CaseEvent *event)
{
        EventRow *undone;
        if (event->kind == EVENT_FORGET)
                return store_followed_lose(tx->store, next->number, tx->now);
        if (!tx->config->pilot.is_on)
                return 0;
        const bool is_agreed = wall_is_set(next->agreed_at);
        if (is_agreed != wall_is_set(before->agreed_at) && /* an appointment is cancelled, or that is undone */
            (is_agreed ? event->kind == EVENT_UNDO : event->kind == EVENT_CANCEL || event->kind == EVENT_CLOSE)) {
                const CaseEvent agreed = { EVENT_APPOINTMENT, .at = is_agreed ? next->agreed_at : before->agreed_at };
                return call_count(tx, next, &agreed, is_agreed ? 1 : -1);
        }
        if (event->kind != EVENT_UNDO)
                return call_count(tx, next, event, 1);
        int r = store_events_after(tx->store, next->number, event->undoes - 1, 1, tx->arena, &undone);
        return r <= 0 ? r : call_count(tx, next, &undone->event, -1);
}
