#include "case/measure.h"

#include "case/deadline.h"

/* Some systems write their largest number for "not known": one such would drown every sum, for years. */
static Real worth_of(double number)
{
        return number > -1e15 && number < 1e15 ? (Real){ number, true } : (Real){ 0 };
}

bool measure_begins(const Case *c, const CaseEvent *event)
{
        bool starts = event->kind == EVENT_REOPEN || event->kind == EVENT_REJECT ||
                      ((event->kind == EVENT_FLAGGED || event->kind == EVENT_CHANGED || event->reschedules) && event->has_steps);
        return c->state == CASE_NEW ||
               (starts && c->mode != MODE_LIVE && event->mode == MODE_LIVE && !wall_is_set(c->first_contact_at));
}

static Measure measure_begin(const Case *c, const CaseEvent *event, const Case *next)
{
        Measure m = event->measure;
        m.mode = next->mode;
        m.is_woken = c->state != CASE_NEW;
        m.asked_at = next->submitted_at;
        m.promised_at = next->window_ends_at;
        if (event->kind != EVENT_FLAGGED) {
                m.department = c->measure.department;
                m.value = m.value.is_known ? m.value : c->measure.value;
                m.score = c->measure.score;
        }
        return m;
}

/* Who takes over what was reached or missed already gets neither the praise nor the blame, unless the miss is their own. */
static void rep_follow(const Case *c, const CaseEvent *event, const Case *next, Measure *m)
{
        const Deadline d = deadline_current(c);
        const bool is_own = event->engine >= 4 && d.lacks_time && text_equal(d.former, next->owner);
        if (wall_is_set(c->first_contact_at) || (wall_before(m->promised_at, case_event_done_at(event)) && !is_own))
                m->rep = c->owner;
        else
                m->unit = event->measure.unit;
}

Measure measure_step(const Case *c, const CaseEvent *event, const Case *next)
{
        if (event->kind == EVENT_UNDO) /* one from before there were measures brings none back */
                return wall_is_set(next->measure.asked_at) ? next->measure : c->measure;
        if (measure_begins(c, event))
                return measure_begin(c, event, next);
        Measure m = c->measure;
        if (event->changes_policy && c->state == CASE_OPEN && !wall_is_set(c->first_contact_at))
                m.promised_at = wall_earlier(m.promised_at, next->window_ends_at);
        if (event->measure.value.number > 0) /* a later response has the account's present value */
                m.value = event->measure.value;
        if (!m.rep.data && !text_equal(c->owner, next->owner))
                rep_follow(c, event, next, &m);
        if (!m.is_told && (event->measure.is_told || event->measure.our_delay.us > 0)) {
                m.our_delay = event->measure.our_delay;
                m.is_told = event->measure.is_told;
        }
        if (event->kind == EVENT_CONTACT &&
            (!wall_is_set(c->first_contact_at) || wall_before(next->first_contact_at, c->first_contact_at)))
                m.worked = event->measure.worked;
        const bool changes_outcome = event->kind == EVENT_AMEND && event->engine >= 4 && !text_equal(c->outcome, next->outcome);
        const bool has_amount = event->has_amount && (event->kind == EVENT_CLOSE || (event->kind == EVENT_AMEND && event->engine >= 5));
        if (event->kind == EVENT_CLOSE || has_amount || changes_outcome || next->state != CASE_CLOSED)
                m.amount = has_amount ? worth_of(event->amount) : (Real){ 0 };
        return m;
}

bool measure_may_keep(const Response *r, FieldId field)
{
        return r->source->place_of[field] && r->source->place_of[field]->erased_with == ERASURE_NONE;
}

Real measure_value(Response *r, FieldId field)
{
        const Value *value = measure_may_keep(r, field) ? response_value(r, field) : NULL;
        return value && value->type == VALUE_NUMBER ? worth_of(value->number) : (Real){ 0 };
}

Real measure_score(Response *r)
{
        for (FieldId field = FIELD_NPS; field < r->fields->count; field++) {
                const FieldPlace *place = r->source->place_of[field];
                if (!measure_may_keep(r, field) || !place->has_scale)
                        continue;
                const Value *value = response_value(r, field);
                if (value->type != VALUE_NUMBER || !(place->scale_max > place->scale_min))
                        break;
                const double score = 10 * (value->number - place->scale_min) / (place->scale_max - place->scale_min);
                return (Real){ score < 1e-9 ? 0 : score, true }; /* PostgreSQL refuses to square 1e-200 */
        }
        return (Real){ 0 };
}
