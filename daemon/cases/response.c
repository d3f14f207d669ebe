/* answer.c - a flagged response becomes a case, joins one, or opens one again. */
#include <errno.h>

#include "cases/events.h"
#include "cases/inputs.h"
#include "cases/owners.h"
#include "jobs/retention.h"
#include "store/id.h"
#include "turn/judge.h"

static bool is_joinable(const Work *w, const Case *c, const Policy *of_case)
{
        if (c->state != CASE_CLOSED)
                return true;
        return of_case && w->now.us < wall_add(c->closed_at, of_case->reopens).us;
}

/* A case that was settled opens again only to alert. An answer that is too old for that would vanish in it, and gets a
 * case of its own instead. */
static bool is_too_old_to_open_again(const Answer *answer, const Case *c)
{
        return answer->is_too_old && c->state != CASE_OPEN &&
               case_starts_ladder(c, EVENT_FLAGGED, MODE_LIVE, answer->response->submitted);
}

/* The customer's newest case and its policy. One that joins nothing was opened beside whatever there was: behind it an
 * older case may still be open. */
static int case_of_customer(Work *w, Text source, Text customer, Case *ret, const Policy **ret_policy)
{
        int r = store_case_of_customer(w->store, source, customer, w->arena, ret);
        if (r < 0)
                return r;
        *ret_policy = work_policy(w, ret->policy_name, ret->policy_version);
        if (ret->state == CASE_OPEN || !*ret_policy || (*ret_policy)->joins)
                return 0;
        Case older;
        r = store_case_not_closed_of_customer(w->store, source, customer, w->arena, &older);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        *ret = older;
        *ret_policy = work_policy(w, older.policy_name, older.policy_version);
        return 0;
}

/* The customer's case that this answer belongs to; else a new one. */
static int case_find(Work *w, const Answer *answer, Subject *s)
{
        Response *r = answer->response;
        Text customer = response_text(r, FIELD_CUSTOMER);
        s->c = (Case){ 0 };
        s->policy = answer->rule->policy;
        if (!customer.data || answer->is_drill || !answer->rule->policy->joins)
                return 0;
        Case found;
        const Policy *of_case;
        int error = case_of_customer(w, r->source->name, customer, &found, &of_case);
        if (error < 0)
                return error == -ENOENT ? 0 : error;
        if (!is_joinable(w, &found, of_case) || is_too_old_to_open_again(answer, &found))
                return 0;
        s->c = found;
        if (of_case)
                s->policy = of_case;
        return 0;
}

static void trail_write(const Answer *answer, const Routed *routed, const Policy *policy, Buffer *b)
{
        JsonWriter w = json_writer(b);
        json_open(&w, '{');
        json_field_text(&w, "rule", answer->rule->name);
        json_key(&w, "rules");
        json_put_raw(&w, answer->rules_trail);
        json_key(&w, "routes");
        json_put_raw(&w, routed->trail);
        json_field_text(&w, "policy", policy->name);
        json_field_integer(&w, "version", policy->version);
        json_field_text(&w, "submitted", text_from(submitted_note_text(answer->response->submitted_note)));
        json_close(&w, '}');
}

ResponseRow work_response_row(Work *w, Response *r)
{
        Buffer fields = buffer_in(w->arena);
        JsonWriter writer = json_writer(&fields);
        response_write_fields(r, &writer);
        return (ResponseRow){
                .source = r->source->name,
                .id = r->id,
                .place = r->place,
                .submitted_at = r->submitted,
                .recorded_at = w->now,
                .submitted_note = (int32_t)r->submitted_note,
                .fields = buffer_text(&fields),
                .traceparent = r->traceparent,
        };
}

/* 1: it is stored now; 0: it is a repetition. */
static int response_store(Work *w, const Answer *answer, const Routed *routed, Subject *s)
{
        ResponseRow row = answer->waited ? *answer->waited : work_response_row(w, answer->response);
        Buffer trail = buffer_in(w->arena);
        if (!w->batch->is_played)
                trail_write(answer, routed, s->policy, &trail);
        row.case_number = s->c.number;
        row.trail = buffer_text(&trail);
        return store_response_add(w->store, &row);
}

static CaseMode answer_mode(const Answer *answer, const Routed *routed)
{
        if (routed->is_shadow)
                return routed->is_control ? MODE_CONTROL : MODE_SHADOW;
        return answer->is_too_old ? MODE_TOO_OLD : MODE_LIVE;
}

/* Who has the case keeps it when it opens again, as long as they are there. */
static Party owner_choose(const Work *w, const Subject *s, const Routed *routed)
{
        Party before = s->c.state == CASE_NEW ? (Party){ 0 } : roster_party(&w->config->roster, s->c.owner, w->now);
        return party_is_somebody(before) ? before : routed->owner;
}

static CaseEvent flagged_event(Work *w, const Answer *answer, const Subject *s, CaseMode mode, Party owner)
{
        Response *r = answer->response;
        CaseEvent e = { .kind = EVENT_FLAGGED, .engine = CASE_ENGINE, .at = w->now, .by = TEXT("survey") };
        e.response_id = r->id;
        e.source = r->source->name;
        e.is_drill = answer->is_drill;
        e.customer = e.is_drill ? TEXT_NONE : response_text(r, FIELD_CUSTOMER); /* no real answer finds it */
        e.territory = response_text(r, FIELD_TERRITORY);
        e.account = w->config->links_cases && !e.is_drill ? response_account(r, w->arena) : 0;
        e.rule = answer->rule->name;
        e.case_id = s->c.state == CASE_NEW ? id_of_case(r->submitted, r->source->name, r->id) : s->c.id;
        e.mode = mode;
        e.severity = answer->rule->severity;
        e.policy_name = s->policy->name;
        e.policy_version = s->policy->version;
        e.submitted_at = r->submitted;
        e.window_ends_at = wall_add(r->submitted, s->policy->window);
        e.owner = party_id(owner);
        e.owner_is_group = owner.group != NULL;
        e.holds = work_holds(w);
        return e;
}

/* What was given before the contact is told once an hour at most, or not at all: after it nothing waits. */
static StepList news_resolve(Work *w, const Subject *s, CaseMode mode, Severity severity)
{
        if (s->c.mode != MODE_LIVE || case_mode_tells_nobody(mode) || s->c.state == CASE_CLOSED)
                return (StepList){ 0 };
        StepList news = ladder_tell_news(&s->scene, &s->c, severity, w->arena);
        bool is_too_late = s->c.state != CASE_OPEN && news.count > 0 && news.items[0].due_at.us > w->now.us;
        return is_too_late || (s->c.state != CASE_OPEN && mode == MODE_TOO_OLD) ? (StepList){ 0 } : news;
}

static void event_resolve(Work *w, const Subject *s, CaseMode mode, CaseEvent *event)
{
        bool starts = case_starts_ladder(&s->c, EVENT_FLAGGED, mode, event->submitted_at);
        event->has_steps = starts;
        if (starts && mode == MODE_LIVE)
                event->steps = ladder_plan(&s->scene, w->arena);
        if (!starts) {
                event->tells = news_resolve(w, s, mode, event->severity);
                event->owner = TEXT_NONE;
        }
}

/* An alert is not late by the time for which it was meant to wait. */
static void alerts_excuse(const Work *w, const Answer *answer, StepList steps)
{
        Span waited = wall_since(w->now, answer->waited->recorded_at);
        waited.us = MIN_OF(waited.us, answer->source->settle_at_most.us);
        for (size_t i = 0; i < steps.count; i++)
                if (steps.items[i].message == MESSAGE_ALERT && wall_before(steps.items[i].due_at, w->now))
                        steps.items[i].due_at = wall_earlier(wall_add(steps.items[i].due_at, waited), w->now);
}

/* In quarantine no ladder starts. A case that is settled stays so, and its owner hears of the answer; a new one is
 * closed at once, which tells them, too. */
static int quarantine_resolve(Work *w, const Subject *s, CaseEvent *event)
{
        if (event->reached_in == 0)
                return 0;
        event->steps = (StepList){ 0 };
        if (s->c.state == CASE_NEW || s->c.state == CASE_OPEN)
                return 0;
        event->has_steps = false;
        event->owner = TEXT_NONE;
        int r = work_postscript(w, s, MESSAGE_NO_SECOND_CALL, false, &event->tells);
        for (size_t i = 0; i < event->tells.count; i++)
                event->tells.items[i].occurrence = 1;
        return r;
}

static void answer_count(TurnFigures *figures, CaseState before, bool starts, const CaseOutcome *outcome,
                         bool is_too_old)
{
        if (before == CASE_NEW)
                figures->opened++;
        else if (starts && before != CASE_OPEN)
                figures->reopened++;
        else
                figures->joined++;
        if (is_too_old)
                figures->too_old++;
        must(outcome->is_recorded); /* a flagged response always changes its case */
}

static int answer_case(Work *w, Answer *answer, const Routed *routed, Subject *s)
{
        CaseState before = s->c.state;
        CaseMode mode = answer_mode(answer, routed);
        Party owner = owner_choose(w, s, routed);
        CaseEvent event = flagged_event(w, answer, s, mode, owner);
        bool waits = false,
             alerts = mode == MODE_LIVE && case_starts_ladder(&s->c, EVENT_FLAGGED, mode, event.submitted_at);
        int r = alerts ? work_reached_in(w, event.customer, event.severity, &event.reached_in) : 0;
        alerts &= event.reached_in == 0;
        if (r >= 0 && alerts)
                r = work_share(w, &owner, &event);
        if (r >= 0 && alerts && before == CASE_NEW && !event.is_drill)
                r = work_budget(w, &owner, &event, &waits);
        if (r < 0)
                return r;
        subject_scene(w, s, owner);
        s->scene.inform = routed->inform;
        s->scene.inform_count = routed->inform_count;
        if (case_starts_ladder(&s->c, EVENT_FLAGGED, mode, event.submitted_at)) {
                s->scene.submitted_at = event.submitted_at;
                s->scene.window_ends_at = event.window_ends_at;
        }
        event_resolve(w, s, mode, &event);
        if (waits)
                ladder_delay_alert(&s->scene, event.steps,
                                   zone_day_begins(party_zone(owner), zone_day(party_zone(owner), w->now) + 1));
        if (answer->waited)
                alerts_excuse(w, answer, event.steps);
        CaseOutcome outcome;
        r = quarantine_resolve(w, s, &event);
        if (r >= 0)
                r = work_decide(w, s, &event, &outcome);
        if (r >= 0 && event.reached_in != 0 && event.has_steps)
                r = work_spare(w, s, event.reached_in);
        if (r >= 0)
                r = work_follow_begin(w, s, &event, routed->owner);
        answer->opened = before == CASE_NEW;
        if (r >= 0 && !answer->is_drill)
                answer_count(&w->batch->figures, before, event.has_steps, &outcome, answer->is_too_old);
        return r;
}

/* Nobody can be called. Neither words nor name are kept, nor that it was read: once it is seen where the customer
 * stands in the message, the same answer is judged anew. */
static int anonymous_count(Work *w, Answer *answer)
{
        const Territory *row =
                roster_territory(&w->config->roster, response_text(answer->response, FIELD_TERRITORY), w->now);
        answer->is_anonymous = true;
        if (answer->is_again) /* counted when it was read */
                return 0;
        if (answer_is_complete(answer->response, w->arena) == TRUTH_FALSE) /* not once a page */
                return 0;
        w->batch->figures.anonymous++;
        return store_anonymous_add(w->store, answer->source->name, row ? row->pattern : TEXT_NONE, w->now);
}

int work_repeat(Work *w, Answer *answer)
{
        answer->is_repeated = true;
        w->batch->figures.repeated++;
        return 0;
}

int work_answer(Work *w, Answer *answer)
{
        Response *r = answer->response;
        Subject s = { .memory = answer->memory, .response = r };
        Routed routed;
        if (answer_is_anonymous(r))
                return anonymous_count(w, answer);
        int forgotten = work_answer_is_forgotten(w, r);
        if (forgotten != 0)
                return forgotten < 0 ? forgotten : work_repeat(w, answer);
        answer->is_too_old &= !work_holds(w); /* by a clock that may be wrong nobody is left unalerted */
        route_resolve(&w->config->routes, &w->config->roster, r, w->now, w->arena, &routed);
        int error = case_find(w, answer, &s);
        if (error < 0)
                return error;
        if (s.c.state == CASE_NEW)
                error = store_case_next(w->store, &s.c.number);
        int is_new = error < 0 ? error : response_store(w, answer, &routed, &s);
        if (is_new > 0)
                return answer_case(w, answer, &routed, &s);
        return is_new < 0 ? is_new : work_repeat(w, answer);
}

int work_letters_trim(Work *w)
{
        int64_t lost = 0;
        int r = store_dead_letters_trim(w->store, w->config->dead_letter_bytes_max, !w->config->pauses_for_dead_letters,
                                        &lost);
        w->batch->figures.dead_dropped += lost;
        return r;
}

int work_dead(Work *w, DeadLetterRow *row)
{
        DeadLetterRow numbered = *row;
        numbered.recorded_at = w->now;
        int r = work_letter_is_forgotten(w, row);
        if (r > 0)
                dead_letter_erase(&numbered, w->arena);
        numbered.state = r == 0 && w->config->kafka.dead_letters.data ? DEAD_LETTER_PENDING : DEAD_LETTER_KEPT;
        if (r >= 0)
                r = store_dead_letter_add(w->store, &numbered);
        if (r <= 0)
                return r;
        w->batch->figures.dead++;
        if (numbered.state == DEAD_LETTER_PENDING) {
                Batch *batch = w->batch;
                if (!batch->letters)
                        batch->letters = arena_array(batch->arena, DeadLetterRow, batch->input_count);
                batch->letters[batch->letter_count++] = numbered;
        }
        w->has_letters = true;
        return 0;
}
