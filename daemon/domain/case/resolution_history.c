#include "case/resolution_history.h"

#include "case/deadline.h"

enum {
        RESOLUTIONS_MAX = 256 /* The limit per case; further attempts replace the last one. */
};

/* The working state of resolutions_step(): the case before and after the event, and the new list of attempts. */
typedef struct History {
        const Case *c, *next;
        const CaseEvent *event;
        ResolutionList list;
} History;

/* Returns the last attempt if it has not ended, otherwise NULL. */
static Resolution *current_resolution_attempt(const History *h)
{
        Resolution *r = resolution_last(h->list);
        return r && !wall_is_set(r->ended_at) ? r : NULL;
}

static Text owner_unit(const History *h)
{
        const Deadline d = deadline_current(h->next);
        const Resolution *last = resolution_last(h->list);
        if (text_equal(d.rep, h->next->owner))
                return d.unit;
        return last && text_equal(last->rep, h->next->owner) ? last->unit : h->event->measure.unit;
}

static Resolution *attempt_begin(History *h, WallTime at)
{
        const Resolution r = { .sequence = h->next->sequence,
                               .began_at = at,
                               .rep = h->next->owner,
                               .unit = owner_unit(h),
                               .outcome = OUTCOME_MAX };
        h->list.count += h->list.count < RESOLUTIONS_MAX;
        Resolution *last = &h->list.items[h->list.count - 1];
        *last = r;
        return last;
}

static void closing_record(Resolution *r, const Case *closed)
{
        if (!wall_is_set(r->closed_at))
                r->closed_at = wall_later(closed->closed_at, r->began_at);
        if (!outcome_parse(closed->outcome, &r->outcome))
                r->outcome = OUTCOME_MAX;
}

bool resolution_is_missed_by(const Resolution *r, const CaseEvent *event)
{
        if (!resolution_is_running(r) || !wall_is_set(r->due_at) || wall_is_set(r->missed_at))
                return false;
        /* A closing at the deadline is in time, unless the timer has already reported the miss. */
        return event->kind == EVENT_DUE ? r->due_at.us <= event->at.us : r->due_at.us < event->at.us;
}

static void miss_record(const History *h)
{
        Resolution *r = current_resolution_attempt(h);
        if (!r || !resolution_is_missed_by(r, h->event))
                return;
        const bool is_named = h->event->missed_by.data != NULL;
        r->missed_at = r->due_at;
        r->missed_by = is_named ? h->event->missed_by : r->rep;
        r->missed_unit = is_named ? h->event->missed_unit : r->unit;
        r->spares_rep = h->event->spares_rep;
}

/* Clears the recorded miss if the closing happened in time, but waited in a mailbox or topic until after the
 * deadline. */
static void miss_clear_if_closed_in_time(const History *h)
{
        Resolution *r = current_resolution_attempt(h);
        if (!r || !wall_is_set(h->event->happened_at) || !wall_before(h->next->closed_at, r->missed_at))
                return;
        r->missed_at = WALL_NONE;
        r->missed_by = r->missed_unit = TEXT_NONE;
        r->spares_rep = false;
}

/* Returns whether the undo removes the attempt: the contact or closing that began it is undone, and it has no
 * customer's answer or miss that must be kept. */
static bool attempt_is_removed_by_undo(const History *h, const Resolution *r)
{
        const bool keeps_miss = wall_is_set(r->missed_at) && !wall_before(r->missed_at, h->event->undone_at);
        if (r->answer != CUSTOMER_SILENT || keeps_miss)
                return false;
        const bool start_remains =
                r->began_at.us == h->next->contacted_at.us || r->began_at.us == h->next->closed_at.us;
        return r->sequence >= h->event->undoes && h->c->state != CASE_OPEN && !start_remains;
}

static void attempts_apply_undo(History *h)
{
        Resolution *r = current_resolution_attempt(h);
        if (r && attempt_is_removed_by_undo(h, r))
                h->list.count--;
        r = resolution_last(h->list);
        if (!r || r->answer == CUSTOMER_REJECTS)
                return;

        if (h->next->state == CASE_OPEN && wall_is_set(h->event->resolve_by_policy))
                r->due_at = h->event->resolve_by_policy;

        const bool is_closed = h->next->state == CASE_CLOSED;
        const bool was_reopening = r->ended_at.us == h->event->undone_at.us || !wall_is_set(h->event->undone_at);
        if (is_closed && was_reopening && r->closed_at.us == h->next->closed_at.us)
                r->ended_at = WALL_NONE;
        if (is_closed || wall_is_set(r->ended_at))
                return;
        if (r->answer == CUSTOMER_CONFIRMS) {
                r->ended_at = h->event->at;
        } else {
                r->closed_at = WALL_NONE;
                r->outcome = OUTCOME_MAX;
        }
}

/* Undoes a mark, by which staff classified a customer's message. No later event can have changed the attempts: see
 * mark_undo_refusal(). */
static void attempts_apply_mark_undo(History *h)
{
        Resolution *r = resolution_last(h->list);
        if (!r)
                return;
        r->ended_at = WALL_NONE;
        r->answer = h->next->customer_view == CUSTOMER_CONFIRMS ? CUSTOMER_CONFIRMS : CUSTOMER_SILENT;
        if (r->answer == CUSTOMER_SILENT)
                r->answered_at = WALL_NONE;
        h->list.count -= r->sequence == h->event->undoes;
}

/* Records the customer's answer to "Is it resolved?". A no counts whatever the outcome was, and replaces a yes. A
 * yes counts only if the outcome claims a resolution. */
static void customer_answer_record(History *h)
{
        const bool is_no = h->event->kind == EVENT_REJECT;
        Resolution *r = current_resolution_attempt(h);
        if (!is_no && (!r || r->answer != CUSTOMER_SILENT || !outcome_claims_resolution(r->outcome)))
                return;
        if (!r) {
                r = attempt_begin(h, h->c->closed_at);
                r->rep = h->c->owner;
                closing_record(r, h->c);
        }
        r->answer = is_no ? CUSTOMER_REJECTS : CUSTOMER_CONFIRMS;
        r->answered_at = h->event->at;
        if (is_no)
                r->ended_at = h->event->at;
}

static void attempt_end_on_reopening(const History *h)
{
        Resolution *r = current_resolution_attempt(h);
        if (r && (wall_is_set(r->closed_at) || (h->event->kind != EVENT_REOPEN && !case_event_is_complaint(h->event))))
                r->ended_at = h->event->at;
}

/* Makes the current attempt agree with the case. */
static void attempt_sync_with_case(History *h)
{
        const Case *next = h->next;
        const bool is_claim =
                next->state == CASE_CLOSED && case_claims_resolution(next) && next->customer_view != CUSTOMER_REJECTS;
        const bool is_new_loss = h->event->engine >= 5 && case_is_lost(next) && !case_is_lost(h->c);
        Resolution *r = current_resolution_attempt(h);
        const bool needs_attempt = next->state == CASE_CONTACTED || is_claim || is_new_loss;
        if (!r && needs_attempt)
                r = attempt_begin(h, next->state == CASE_CLOSED ? next->closed_at : next->contacted_at);
        if (!r)
                return;

        if (resolution_is_running(r) && !text_equal(r->rep, next->owner)) {
                r->unit = h->event->measure.unit;
                r->rep = next->owner;
        }
        if (next->state == CASE_CLOSED) {
                closing_record(r, next);
        } else if (wall_is_set(next->resolve_by)) {
                r->due_at = next->resolve_by;
                if (!wall_is_set(r->first_due_at))
                        r->first_due_at = wall_is_set(next->resolve_by_policy) ? next->resolve_by_policy : r->due_at;
        }
}

/* Records that staff corrected the customer's address, unless the customer has already answered: a later correction
 * casts no doubt on who answered. Events before engine 4 record only that some contact detail was corrected. */
static void attempt_mark_address_corrected(const History *h)
{
        Resolution *r = current_resolution_attempt(h);
        if (r && r->answer == CUSTOMER_SILENT)
                r->is_corrected |= h->event->engine >= 4 ? h->event->has_corrected_address : h->next->is_corrected;
}

ResolutionList resolutions_step(const Case *c, const CaseEvent *event, const Case *next, Arena *arena)
{
        const bool stays_open = (c->state == CASE_NEW || c->state == CASE_OPEN) && next->state == CASE_OPEN;
        if (next->mode == MODE_UNIT || (c->resolutions.count == 0 && stays_open))
                return c->resolutions;

        History h = {
                c, next, event, { arena_array(arena, Resolution, c->resolutions.count + 2), c->resolutions.count }
        };
        for (size_t i = 0; i < h.list.count; i++)
                h.list.items[i] = c->resolutions.items[i];
        miss_record(&h);
        if (event->kind == EVENT_UNDO)
                (event->is_mark ? attempts_apply_mark_undo : attempts_apply_undo)(&h);
        else if (event->kind == EVENT_CLOSE)
                miss_clear_if_closed_in_time(&h);
        else if (c->state == CASE_CLOSED && (event->kind == EVENT_CONFIRM || event->kind == EVENT_REJECT))
                customer_answer_record(&h);
        else if (c->state != CASE_OPEN && next->state == CASE_OPEN)
                attempt_end_on_reopening(&h);
        attempt_sync_with_case(&h);
        attempt_mark_address_corrected(&h);
        miss_record(&h); /* A contact that is recorded late, or an undone closing, can reveal a further miss. */
        return h.list;
}
