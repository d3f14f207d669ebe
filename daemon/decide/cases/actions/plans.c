/* plans.c - what was planned, agreed or promised becomes an event of the case; so does "not mine". */
#include "case/call_progress.h"
#include "case/resolution_history.h"
#include "cases/actions.h"
#include "outbox/customer.h"
#include "store/events.h"
#include "text/fold.h"

static const Span AHEAD_MAX = { 366 * INT64_C(86400) * 1000000 };

/* Nobody is asked about a case that nobody is told of. */
static bool is_told_of(const Subject *s)
{
        return !case_mode_tells_nobody(s->c.mode);
}

static Party actor_or_owner(const Txn *tx, const Subject *s, const Act *act)
{
        Party actor = roster_party(&tx->config->roster, act->by, tx->now);
        return party_is_somebody(actor) ? actor : s->scene.owner;
}

/* False: refused. */
static bool due_is_ahead(const Txn *tx, Act *act, CaseEvent *event)
{
        event->due_at = act->due;
        if (!wall_is_set(act->due))
                return act_refuse(tx->batch, act, "a time is required") != 0;
        if (act->due.us <= tx->now.us)
                return act_reject(act, "due", PHRASE("the time must be in the future")) != 0;
        if (act->due.us > wall_add(tx->now, AHEAD_MAX).us)
                return act_reject(act, "due", PHRASE("the date must be within the next 12 months")) != 0;
        return true;
}

/* ---- calls and appointments -------------------------------------------------------------------------------------- */

/* Whoever means to call at three need not be reminded before, but not beyond the deadline. */
int resolve_plan(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        if (!due_is_ahead(tx, act, event) || !is_told_of(s))
                return 0;
        if (s->c.state == CASE_OPEN && s->c.mode == MODE_LIVE) {
                WallTime until = wall_earlier(act->due, s->c.window_ends_at);
                event_steps(event, ladder_hold_reminders(&s->scene, &s->c, until, tx->arena));
        }
        if (call_would_miss_deadline(&s->c, tx->now, act->due))
                act->warning = PHRASE("the planned call is after the deadline");
        follow_up_call(&s->scene, &s->c, party_id(actor_or_owner(tx, s, act)), act->due, tx->arena, event);
        return 0;
}

/* The customer expects them then: the ladder goes on if nobody has said by then that they met. */
int resolve_appointment(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        if (!due_is_ahead(tx, act, event) || !is_told_of(s))
                return 0;
        if (s->c.state == CASE_OPEN && !ladder_allows_appointment(&s->scene, act->due)) {
                (void)act_reject(act, "due", PHRASE("the appointment is further ahead than your company allows; choose an earlier date"));
                return act_refuse(tx->batch, act, "the customer would wait too long: an appointment must be within " TEXT_F,
                                  TEXT_ARG(delay_text(tx->arena, s->policy->appointment_within)));
        }
        if (s->c.state == CASE_OPEN && s->c.mode == MODE_LIVE) {
                const Resolution *attempt = resolution_last(s->c.resolutions);
                LadderScene then = s->scene;
                then.now = act->due;
                event->paused_until = ladder_pause_end(&then);
                event_steps(event, ladder_pause(&s->scene, &s->c, event->paused_until, tx->arena));
                if (s->c.appointments >= s->policy->appointments_max) {
                        event->tells = steps_without(ladder_tell_above(&s->scene, MESSAGE_HELP_NEEDED, tx->arena), act->by);
                        subject_say(s, PHRASE("%what% appointments have been booked with no contact recorded. The next one is %when%."), act->by,
                                    arena_textf(tx->arena, "%d", (int)s->c.appointments + 1));
                        s->when = act->due;
                } else if (resolution_is_due_before(attempt, act->due)) {
                        /* A case that is open again has no reminder of its resolution deadline. */
                        event_notify_above(event, &s->scene, MESSAGE_HELP_NEEDED, tx->arena);
                        subject_say(s, PHRASE("The case was reopened, and its next appointment, %when%, is after the resolution deadline."),
                                    act->by, TEXT_NONE);
                        s->when = act->due;
                }
        }
        follow_up_call(&s->scene, &s->c, party_id(actor_or_owner(tx, s, act)), act->due, tx->arena, event);
        return 0;
}

/* The escalation, which waited for the appointment, goes on after one pause. */
int resolve_cancel(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const FollowUp *f = follow_up_appointment(s->c.follow_ups, tx->now);
        if (!f)
                return s->c.state == CASE_CLOSED ? 0 : act_refuse(tx->batch, act, PHRASE("there is no upcoming appointment"));
        event->due_at = s->when = f->due_at;
        follow_up_end(f, tx->arena, event);
        if (s->c.state == CASE_OPEN && s->c.mode == MODE_LIVE) {
                Case waiting = s->c;
                waiting.paused_until = event->paused_until = wall_earlier(s->c.paused_until, ladder_pause_end(&s->scene));
                waiting.steps = ladder_retarget(&s->scene, &waiting, false, tx->arena);
                event_steps(event, ladder_pause(&s->scene, &waiting, event->paused_until, tx->arena));
        }
        event->tells = steps_without(ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena), act->by);
        subject_say(s, PHRASE("%who% cancelled the appointment %when%."), act->by, TEXT_NONE);
        return 0;
}

/* ---- promises ---------------------------------------------------------------------------------------------------- */

static size_t commitments_count(const Case *c)
{
        size_t count = 0;
        for (size_t i = 0; i < c->follow_ups.count; i++)
                count += c->follow_ups.items[i].kind == FOLLOW_UP_COMMITMENT;
        return count;
}

static int promise(Txn *tx, Subject *s, Act *act, Party keeper, CaseEvent *event)
{
        bool is_new_to_them = !text_equal(party_id(keeper), act->by);
        if (text_trim(act->note).len == 0)
                return act_refuse(tx->batch, act, "a description of the commitment is required");
        const size_t open = commitments_count(&s->c);
        if (open >= COMMITMENTS_MAX || s->c.follow_ups.count >= FOLLOW_UPS_MAX)
                return act_refuse(tx->batch, act, "this case already has %zu open commitments", open);
        event->keeper = party_id(keeper);
        if (due_is_ahead(tx, act, event) && is_told_of(s))
                follow_up_commitment(&s->scene, &s->c, keeper, is_new_to_them, tx->arena, event);
        return 0;
}

int resolve_commit(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        return promise(tx, s, act, actor_or_owner(tx, s, act), event);
}

/* Returns who gets a task that is referred to `named`: they, or their delegate if a day off leaves them too little time.
 * An absence needs no choice here, because a substitute acts on the task until the return. */
static Party task_assignee_choose(Txn *tx, const Subject *s, const Act *act, Party named, CaseEvent *event)
{
        const Staff staff = txn_staff(tx);
        if (text_equal(party_id(named), act->by) || staff_is_away(&staff, named))
                return named;

        LadderScene theirs = s->scene;
        theirs.owner = named;
        const Person *delegate = ladder_day_off_owner(&theirs, act->due);
        if (delegate && !text_equal(delegate->id, act->by)) {
                event->cover = (Cover){ COVER_DAY_OFF, party_id(named) };
                return (Party){ delegate };
        }
        return named;
}

const char *referral_warning(const Roster *roster, const CaseEvent *event)
{
        if (event->cover.why == COVER_DAY_OFF)
                return PHRASE("the person you chose has a day off, so the task has gone to their delegate");
        const Party assignee = roster_party(roster, event->keeper, event->at);
        if (!party_is_somebody(assignee) || text_equal(event->keeper, event->by))
                return NULL;
        if (!party_works_before(assignee, event->at, event->due_at))
                return PHRASE("the person you chose is not at work before the task is due");
        return NULL;
}

int resolve_refer(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const Party named = roster_party(&tx->config->roster, act->to, tx->now);
        if (!party_is_somebody(named))
                return act_refuse_stranger(tx, act, act->to);
        const int r = promise(tx, s, act, task_assignee_choose(tx, s, act, named, event), event);
        if (r < 0 || act->reason)
                return r;
        act->warning = referral_warning(&tx->config->roster, event);
        return 0;
}

/* The one that is meant; NULL: refused. */
static const FollowUp *promise_choose(Txn *tx, const Case *c, Act *act)
{
        const FollowUp *found = NULL;
        Buffer open = buffer_in(tx->batch->arena);
        int count = 0;
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (f->kind != FOLLOW_UP_COMMITMENT || (act->event > 0 && act->event != f->number))
                        continue;
                found = f;
                buffer_putf(&open, "%s--event %d (" TEXT_F ")", count++ > 0 ? ", " : "", (int)f->number,
                            TEXT_ARG(f->what));
        }
        if (count > 1)
                act_refuse(tx->batch, act, "several commitments are open. Choose one: " TEXT_F,
                           TEXT_ARG(buffer_text(&open)));
        else if (!found) {
                act->problem = PHRASE("this commitment is no longer open");
                act_refuse(tx->batch, act, "no such commitment is open");
        }
        return count == 1 ? found : NULL;
}

/* The owner, and whoever had it to do, but for who says it. */
static StepList tells_of_promise(Txn *tx, const Subject *s, const Act *act, const FollowUp *f)
{
        StepList tells = ladder_tell_owner(&s->scene, MESSAGE_COMMITMENT_SETTLED, tx->arena);
        steps_append(&tells, ladder_tell(&s->scene, f->who, RECIPIENT_PERSON, MESSAGE_COMMITMENT_SETTLED, tx->arena),
                     tx->arena);
        for (size_t i = 0; i < tells.count; i++)
                tells.items[i].occurrence = f->number;
        return steps_without(tells, act->by);
}

/* The commitment that the event is about; NULL: refused. Its owner and keeper are notified. */
static const FollowUp *commitment_take(Txn *tx, const Subject *s, Act *act, CaseEvent *event)
{
        if (act->kind != EVENT_KEPT && text_trim(act->note).len == 0) {
                (void)act_reject(act, "note", "a reason is required");
                return NULL;
        }
        const FollowUp *f = promise_choose(tx, &s->c, act);
        if (f) {
                event->keeps = f->number;
                event->tells = tells_of_promise(tx, s, act, f);
        }
        return f;
}

int resolve_kept(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const FollowUp *f = commitment_take(tx, s, act, event);
        if (!f)
                return 0;
        follow_up_end(f, tx->arena, event);
        subject_say(s, PHRASE("Marked as done by %who%: %what%"), act->by, f->what);
        return 0;
}

static Text with_reason(const Txn *tx, const FollowUp *f, const Act *act)
{
        return arena_join(tx->arena, f->what, TEXT(" ("), text_trim(act->note), TEXT(")"));
}

int resolve_reschedule(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const FollowUp *f = commitment_take(tx, s, act, event);
        if (!f || !due_is_ahead(tx, act, event))
                return 0;
        follow_up_reschedule(&s->scene, &s->c, f, tx->arena, event);
        subject_say(s, PHRASE("Rescheduled by %who%, now due %when%: %what%"), act->by, with_reason(tx, f, act));
        s->when = act->due;
        return 0;
}

int resolve_decline(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const FollowUp *f = commitment_take(tx, s, act, event);
        if (!f)
                return 0;
        follow_up_end(f, tx->arena, event);
        if (s->c.informs_customer)
                act->customer_warning = DECLINE_WARNING;
        subject_say(s, PHRASE("%who% declined this commitment: %what%"), act->by, with_reason(tx, f, act));
        return 0;
}

/* ---- "not mine" -------------------------------------------------------------------------------------------------- */

int owner_next(Txn *tx, Subject *s, Party *ret)
{
        EventRow *events;
        RouteTable rest = tx->config->routes;
        const Staff staff = txn_staff(tx);
        int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &events);
        *ret = txn_catch_all(tx);
        while (count >= 0 && s->response && rest.count > 0) {
                Routed routed;
                route_resolve(&rest, &tx->config->roster, s->response, s->c.severity, tx->now, tx->arena, &routed);
                if (!routed.is_catch_all && staff_is_free(&staff, routed.owner) &&
                    !events_name_owner(events, count, party_id(routed.owner))) {
                        *ret = routed.owner;
                        break;
                }
                rest.routes += routed.route + 1;
                rest.count -= routed.route + 1;
        }
        return MIN_OF(count, 0);
}

/* People write the name or the address of whom they mean. */
int act_refuse_unknown(const Txn *tx, Act *act, Text given, const char *reason)
{
        const Roster *roster = &tx->config->roster;
        const Text start = roster_start_text(roster, given, tx->now, tx->arena);
        if (start.data)
                return act_refuse(tx->batch, act, TEXT_F, TEXT_ARG(start));
        const Text ambiguity = roster_ambiguity_text(roster, given, tx->arena);
        if (ambiguity.data)
                return act_refuse(tx->batch, act, TEXT_F, TEXT_ARG(ambiguity));
        for (size_t i = 0; i < roster->person_count; i++) {
                const Person *p = &roster->persons[i];
                if (text_fold_equal(tx->arena, p->id, given) || text_fold_equal(tx->arena, p->name, given) ||
                    text_fold_equal(tx->arena, p->email, given))
                        return act_refuse(tx->batch, act, "%s; " TEXT_F " has the ID " TEXT_F, reason,
                                          TEXT_ARG(p->name), TEXT_ARG(p->id));
        }
        const Suggestion nearest = roster_suggestion(roster, given, tx->now);
        return act_refuse(tx->batch, act, "%s%s", reason, suggestion_text(&nearest, tx->arena));
}

int act_refuse_stranger(const Txn *tx, Act *act, Text given)
{
        (void)act_reject(act, "to", PHRASE("this person or group does not exist"));
        return act_refuse_unknown(tx, act, given, act->problem);
}
