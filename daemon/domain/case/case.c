#include "case/case.h"

#include "case/deadline.h"
#include "case/delivery.h"
#include "case/delivery_key.h"
#include "case/measure.h"
#include "case/resolution_history.h"
#include "case/time_limits.h"
#include "case/work.h"
#include "case_tbl.h"
#include "values/customer_id.h"

StepList steps_copy(StepList list, size_t room, Arena *arena)
{
        StepList copy = { arena_array(arena, Step, list.count + room), list.count };
        if (list.count > 0)
                memcpy(copy.items, list.items, list.count * sizeof(Step));
        return copy;
}

void steps_append(StepList *list, StepList more, Arena *arena)
{
        *list = steps_copy(*list, more.count, arena);
        for (size_t i = 0; i < more.count; i++)
                list->items[list->count++] = more.items[i];
}

/* An event being worked into its case. */
typedef struct CaseWork {
        const Case *c;
        const CaseEvent *event;
        Arena *arena;
        Case next;
        bool drops_queued;
        Delivery *tells;
        size_t count, capacity;
        const char *refusal;
        bool is_silent; /* nothing to record */
} CaseWork;

/* rung below 0: because of the event itself. */
static void tell_add(CaseWork *w, const Step *s, int32_t rung, Span late, Text note)
{
        w->tells = arena_grow(w->arena, w->tells, w->count, &w->capacity, sizeof(Delivery));
        w->tells[w->count++] = (Delivery){
                .case_number = w->next.number,
                .epoch = w->next.epoch,
                .sequence = w->next.sequence,
                .key = rung < 0 ? delivery_key_of_event(w->next.sequence, s->occurrence)
                                : delivery_key_of_step(rung, s->occurrence),
                .recipient = s->recipient,
                .why = s->why,
                .message = s->message,
                .due_at = s->due_at,
                .late = late,
                .note = note,
        };
}

/* Of the ladder alone. */
static WallTime ladder_due_at(const Case *c)
{
        return c->follow_ups.count > 0 ? c->ladder_at : c->due_at;
}

bool case_is_unknown_to(const Case *c, Text reader)
{
        if (c->attempts > 0 || c->follow_ups.count > 0 || wall_is_set(c->first_contact_at)) /* they know of the case all the same */
                return false;
        for (size_t i = 0; wall_is_set(c->silenced_until) && i < c->steps.count; i++)
                if (c->steps.items[i].message == MESSAGE_ALERT && text_equal(c->steps.items[i].recipient, reader))
                        return true;
        return false;
}

/* Who was never asked to call, because a silence has held their alert, need not hear that they need not. The notice to
 * a former owner was decided from the whole history. */
static bool is_needless(const Case *c, const Step *s)
{
        bool is_relief = s->message == MESSAGE_CLAIMED || s->message == MESSAGE_CONTACTED ||
                         s->message == MESSAGE_CLOSED || s->message == MESSAGE_CHANGED;
        return is_relief && s->occurrence != OCCURRENCE_FORMER_OWNER && case_is_unknown_to(c, s->recipient);
}

static void tells_of_event(CaseWork *w)
{
        for (size_t i = 0; i < w->event->tells.count; i++)
                if (!is_needless(w->c, &w->event->tells.items[i]))
                        tell_add(w, &w->event->tells.items[i], -1, SPAN_ZERO, TEXT_NONE);
}

static bool is_due(const CaseWork *w, const Step *s)
{
        return s->due_at.us <= w->event->at.us && w->event->silence == 0;
}

/* More answers have joined: a message of its own beside those of the rungs, but for the alert, which says it, too. */
static bool is_news(const Step *s)
{
        return s->message == MESSAGE_JOINED;
}

/* The event itself asks them to call: what is overdue goes with it. */
static bool event_asks(const CaseWork *w, Text recipient)
{
        const StepList *tells = &w->event->tells;
        for (size_t i = 0; i < tells->count; i++)
                if (tells->items[i].message == MESSAGE_REOPENED && text_equal(tells->items[i].recipient, recipient))
                        return true;
        return false;
}

static bool recipient_gets_alert(const CaseWork *w, StepList steps, Text recipient)
{
        for (size_t i = 0; i < steps.count; i++) {
                const Step *s = &steps.items[i];
                if (s->message == MESSAGE_ALERT && is_due(w, s) && text_equal(s->recipient, recipient))
                        return true;
        }
        return event_asks(w, recipient);
}

/* Has the owner's alert still to be accepted or given up? Of a group: the first member's. */
static bool alert_is_open(const CaseWork *w, StepList steps)
{
        AlertState alert = w->event->alert;
        if (alert == ALERT_PENDING || alert == ALERT_ACCEPTED)
                return alert == ALERT_PENDING;
        for (size_t i = 0; i < steps.count; i++)
                if (is_owner_alert(steps.items[i].message, steps.items[i].why))
                        return true;
        return false;
}

/* No further rung before that; what goes to the same reader as an alert does not wait, it collapses into it. But for
 * the news that somebody was asked for help: nobody was yet. */
static bool may_go(const CaseWork *w, StepList steps, const Step *s)
{
        return s->message == MESSAGE_ALERT ||
               (s->message != MESSAGE_HELP_TOLD && recipient_gets_alert(w, steps, s->recipient));
}

/* Of several messages for one reader the alert counts, else the latest rung. */
static const Step *winner_for(StepList decided, Text recipient)
{
        const Step *winner = NULL;
        for (const Step *s = decided.items; s < decided.items + decided.count; s++) {
                bool is_stronger = !winner || (winner->message != MESSAGE_ALERT &&
                                               (s->message == MESSAGE_ALERT || s->rung >= winner->rung));
                if (is_stronger && s->rung != RUNG_NONE && text_equal(s->recipient, recipient))
                        winner = s;
        }
        return winner;
}

static void winner_tell(CaseWork *w, StepList decided, const Step *winner)
{
        Buffer b = buffer_in(w->arena);
        JsonWriter collapsed = json_writer(&b);
        for (const Step *s = decided.items; s < decided.items + decided.count; s++) {
                if (s == winner || s->rung == RUNG_NONE || !text_equal(s->recipient, winner->recipient))
                        continue;
                if (b.len == 0)
                        json_open(&collapsed, '[');
                json_put_integer(&collapsed, s->rung);
        }
        if (b.len > 0)
                json_close(&collapsed, ']');
        tell_add(w, winner, winner->rung, wall_since(w->event->at, winner->due_at),
                 b.len > 0 ? buffer_text(&b) : TEXT_NONE);
}

static int step_compare(const Step *a, const Step *b)
{
        if (a->due_at.us != b->due_at.us)
                return a->due_at.us < b->due_at.us ? -1 : 1;
        return (int)a->rung - (int)b->rung;
}

/* What waits from now on, in order. */
static void next_wait(CaseWork *w, StepList list)
{
        Step *steps = list.items;
        for (size_t i = 1; i < list.count; i++) {
                Step s = steps[i];
                size_t j = i;
                for (; j > 0 && step_compare(&s, &steps[j - 1]) < 0; j--)
                        steps[j] = steps[j - 1];
                steps[j] = s;
        }
        w->next.steps = list;
}

/* What is due and held does not wake by the clock: the result of the alert does. But what the clock's doubt holds is
 * overdue as soon as that is over, at whatever time it is then. */
static void next_arm(CaseWork *w)
{
        const StepList *waiting = &w->next.steps;
        w->next.due_at = w->event->holds && waiting->count > 0 ? waiting->items[0].due_at : WALL_NONE;
        for (size_t i = 0; i < waiting->count && !wall_is_set(w->next.due_at); i++)
                if (!is_due(w, &waiting->items[i]))
                        w->next.due_at = waiting->items[i].due_at;
}

/* Takes the steps that are due and may go; the others, and those that repeat, wait from now on. */
static StepList steps_decide(CaseWork *w, StepList steps)
{
        StepList decided = { arena_array(w->arena, Step, steps.count), 0 };
        StepList waiting = { arena_array(w->arena, Step, steps.count), 0 };
        bool is_open = alert_is_open(w, steps);
        w->next.is_held = false;
        for (size_t i = 0; i < steps.count; i++) {
                Step s = steps.items[i];
                bool goes = !is_open || may_go(w, steps, &s),
                     is_doubted = w->event->holds && s.message != MESSAGE_ALERT;
                w->next.is_held |= is_due(w, &s) && !goes;
                if (is_due(w, &s) && goes && !is_doubted) {
                        decided.items[decided.count++] = s;
                        if (!wall_is_set(s.again_at))
                                continue;
                        s.occurrence++;
                        s.due_at = s.again_at;
                }
                s.again_at = WALL_NONE;
                waiting.items[waiting.count++] = s;
        }
        next_wait(w, waiting);
        next_arm(w);
        return decided;
}

static void ladder_climb(CaseWork *w, StepList steps)
{
        must(steps.count <= STEPS_MAX);
        StepList decided = steps_decide(w, steps);
        uint32_t escalated = 0;
        for (const Step *s = decided.items; s < decided.items + decided.count; s++) {
                if (is_news(s)) {
                        w->next.news_at = w->event->at;
                        if (!recipient_gets_alert(w, decided, s->recipient))
                                tell_add(w, s, -1, wall_since(w->event->at, s->due_at), TEXT_NONE);
                } else if (step_is_retry_reminder(s)) {
                        if (!winner_for(decided, s->recipient) && !event_asks(w, s->recipient))
                                tell_add(w, s, -1, wall_since(w->event->at, s->due_at), TEXT_NONE);
                } else if (winner_for(decided, s->recipient) == s && !event_asks(w, s->recipient)) {
                        winner_tell(w, decided, s);
                }
                if (step_is_escalation(s) && s->occurrence == 0) /* the list of the next day is no higher level */
                        escalated |= 1u << s->rung;
        }
        w->next.level += __builtin_popcount(escalated);
}

static bool outlasts_event(const CaseWork *w, const FollowUp *f)
{
        if (f->is_appointment)
                return w->event->keeps_appointment && w->next.state != CASE_CLOSED && wall_before(w->event->at, f->due_at);
        return f->kind == FOLLOW_UP_COMMITMENT || f->kind == FOLLOW_UP_REPLY ||
               (f->kind == FOLLOW_UP_HELP && w->next.state != CASE_CLOSED);
}

/* Whether they met and how it ended is not asked any more. */
static void questions_drop(CaseWork *w)
{
        FollowUpList kept = { arena_array(w->arena, FollowUp, w->next.follow_ups.count), 0 };
        for (size_t i = 0; i < w->next.follow_ups.count; i++) {
                const FollowUp *f = &w->next.follow_ups.items[i];
                if (outlasts_event(w, f))
                        kept.items[kept.count++] = *f;
        }
        w->next.follow_ups = kept;
}

static void ladder_stop(CaseWork *w)
{
        w->next.steps = (StepList){ 0 };
        w->next.is_held = false;
        w->next.due_at = w->next.agreed_until = w->next.retry_at = WALL_NONE;
        w->drops_queued = true;
        questions_drop(w);
}

/* An undo has the shift that it restores, even if that is none. */
static bool shift_stays(const Case *c, const CaseEvent *e)
{
        return e->shift.count == 0 && e->kind != EVENT_UNDO && text_equal(c->owner, e->owner);
}

static void owner_change(CaseWork *w)
{
        if (w->event->owner.data) {
                if (!shift_stays(w->c, w->event))
                        w->next.shift = w->event->shift;
                w->next.owner = w->event->owner;
                if (!text_equal(w->c->owner, w->event->owner))
                        w->next.cover = w->event->cover;
                w->next.owner_is_group = w->event->owner_is_group;
        }
}

static void start_first(Case *n, const CaseEvent *e)
{
        n->id = e->case_id;
        n->is_drill = e->is_drill;
        n->source = e->source;
        n->customer = e->customer;
        n->account = e->account;
        n->territory = e->territory;
        n->unit = e->unit;
        n->rule = e->rule;
        n->policy_name = e->policy_name;
        n->policy_version = e->policy_version;
        n->opened_at = e->at;
        n->first_contact_at = WALL_NONE;
        n->is_corrected = e->is_corrected;
}

/* From the answer, and with the promise, that stand in the event. */
static void ladder_start(CaseWork *w)
{
        const CaseEvent *e = w->event;
        Case *n = &w->next;
        n->submitted_at = e->submitted_at;
        n->window_ends_at = n->mode == MODE_UNIT ? WALL_NONE : e->window_ends_at;
        n->epoch++;
        n->attempts = 0;
        n->level = 0;
        n->attempts_apart = 0;
        n->told_at = n->paused_until = n->apart_until = n->last_attempt_at = n->contacted_at = n->closed_at = WALL_NONE;
        n->news_at = n->agreed_at = n->agreed_until = n->retry_at = WALL_NONE;
        n->appointments = 0;
        n->last_attempt_result = n->last_attempt_channel = n->outcome = n->cause = TEXT_NONE;
        owner_change(w);
        n->cover = e->cover;
        must(n->owner.len > 0);
        questions_drop(w);
        if (w->c->state != CASE_NEW)
                w->drops_queued = true; /* of the last time: old news by now */
        tells_of_event(w);
        ladder_climb(w, e->steps);
}

static void policy_change(CaseWork *w)
{
        if (!w->event->changes_policy)
                return;
        w->next.policy_name = w->event->policy_name;
        w->next.policy_version = w->event->policy_version;
}

static void steps_set(CaseWork *w, StepList steps)
{
        next_wait(w, steps_copy(steps, 0, w->arena));
        w->next.is_held = false;
        w->next.due_at = w->next.steps.count > 0 ? w->next.steps.items[0].due_at : WALL_NONE; /* also what is overdue */
}

/* An open case goes on under the stricter policy. Its attempts and escalation level stay; its pause ends. */
static void escalation_restart(CaseWork *w)
{
        const CaseEvent *e = w->event;
        Case *n = &w->next;
        n->submitted_at = e->submitted_at;
        n->window_ends_at = wall_earlier(n->window_ends_at, e->window_ends_at);
        n->epoch++;
        n->told_at = e->told_at;
        n->paused_until = n->agreed_until = n->retry_at = WALL_NONE;
        w->drops_queued = true;
        steps_set(w, e->steps);
}

static void verb_start(CaseWork *w)
{
        const CaseEvent *e = w->event;
        Case *n = &w->next;
        if (w->c->state == CASE_NEW)
                start_first(n, e);
        n->severity = w->c->state == CASE_NEW ? e->severity : MAX_OF(e->severity, n->severity);
        n->mode = e->mode;
        n->responses += e->mode != MODE_UNIT;
        n->informs_customer = e->informs_customer;
        n->customer_view = CUSTOMER_SILENT;
        ladder_start(w);
}

/* However many answers join, one message waits for each reader, and says how many. */
static void news_wait(CaseWork *w)
{
        const CaseEvent *e = w->event;
        StepList list = steps_copy(w->next.steps, e->tells.count, w->arena);
        for (size_t i = 0; i < e->tells.count; i++) {
                const Step *told = &e->tells.items[i];
                Step *s = list.items, *end = s + list.count;
                while (s < end && !(is_news(s) && text_equal(s->recipient, told->recipient)))
                        s++;
                if (s == list.items + STEPS_MAX)
                        continue;
                if (s == end)
                        list.items[list.count++] = *told;
                s->occurrence++;
                s->due_at = wall_earlier(s->due_at, told->due_at);
                w->next.due_at = wall_is_set(w->next.due_at) ? wall_earlier(w->next.due_at, s->due_at) : s->due_at;
        }
        next_wait(w, list);
}

/* Earlier attempts no longer count towards "unreachable", and the next one may be made at once. */
static void attempts_reset(Case *n)
{
        n->attempts_apart = 0;
        n->apart_until = n->retry_at = WALL_NONE;
}

static void details_correct(CaseWork *w)
{
        w->next.is_corrected = true;
        if (w->event->resets_attempts)
                attempts_reset(&w->next);
}

/* A live answer wakes a case that nobody was told of. */
static void verb_join(CaseWork *w)
{
        const CaseEvent *e = w->event;
        const bool restarts = e->changes_policy && w->c->state == CASE_OPEN &&
                              !case_starts_ladder(w->c, e->kind, e->mode, e->submitted_at);
        policy_change(w);
        if (e->engine >= 5 && source_is_manual(w->c->source) && !customer_equal(e->customer, w->c->customer))
                w->next.customer = e->customer; /* a survey's ID replaces the one that was made up for a complaint */
        if (e->is_corrected && case_event_is_complaint(e))
                details_correct(w);
        if (e->has_steps && !restarts) { /* case_starts_ladder(), when it was read */
                verb_start(w);
                return;
        }
        w->next.severity = MAX_OF(w->next.severity, w->event->severity);
        w->next.responses++;
        if (restarts) {
                escalation_restart(w);
                return;
        }
        bool waits = w->event->engine >= 2; /* 1 told of each at once */
        if (waits && w->c->state == CASE_OPEN) {
                news_wait(w);
                return;
        }
        tells_of_event(w);
        if (waits && w->event->tells.count > 0)
                w->next.news_at = w->event->at;
}

/* What was said before the call was settled by the call: the owner hears of it, the case stays as it is. */
static void verb_again(CaseWork *w)
{
        verb_join(w);
        if (w->next.epoch == w->c->epoch)
                w->next.state = w->c->state;
}

/* A recent edit wakes a case that was too old to alert. */
static void verb_follow(CaseWork *w)
{
        const CaseEvent *e = w->event;
        w->next.severity = e->severity;
        policy_change(w);
        if (e->has_steps && w->c->state == CASE_OPEN && w->c->mode == MODE_TOO_OLD) {
                w->next.mode = e->mode;
                ladder_start(w);
        } else if (e->changes_policy && w->c->state == CASE_OPEN) {
                escalation_restart(w);
        } else {
                tells_of_event(w);
        }
}

static void steps_replace(CaseWork *w)
{
        if (w->event->has_steps)
                steps_set(w, w->event->steps);
}

bool case_can_be_silenced(const Case *c)
{
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (follow_up_can_be_silenced(&c->follow_ups.items[i]))
                        return true;
        return c->state == CASE_OPEN;
}

/* A silence begins or ends for this case, or holds something that would otherwise stay due. */
static bool silence_has_effect(const CaseWork *w)
{
        const CaseEvent *e = w->event;
        return e->silence != w->c->silence || (e->silence != 0 && !e->holds && !wall_before(e->at, w->c->due_at));
}

/* A ladder that is silenced looks again at the silence's end; one that no longer is, at once. */
static void silence_follow(CaseWork *w)
{
        const CaseEvent *e = w->event;
        Case *n = &w->next;
        bool is_open = n->state == CASE_OPEN;
        n->silence = is_open || e->engine >= 5 ? e->silence : 0;
        n->silenced_until = n->epoch == w->c->epoch ? wall_earlier(w->c->silenced_until, e->at) : WALL_NONE;
        if (n->silence != 0)
                n->silenced_until = e->silenced_until;
        if (n->silence != 0 && is_open)
                n->due_at = e->silenced_until;
        else if (w->c->silence != 0 && is_open && e->kind != EVENT_DUE)
                n->due_at = e->at;
}

/* It notifies nobody, unless the case was too old only by the wrong clock. */
static void steps_reschedule(CaseWork *w)
{
        if (w->c->mode == MODE_TOO_OLD && w->event->has_steps) {
                w->next.mode = MODE_LIVE;
                ladder_start(w);
        } else {
                steps_replace(w);
        }
}

static void verb_climb(CaseWork *w)
{
        const CaseEvent *e = w->event;
        if (e->reschedules) {
                steps_reschedule(w);
                return;
        }
        if (e->alert == ALERT_ACCEPTED)
                w->next.told_at = e->told_at;
        tells_of_event(w);
        ladder_climb(w, e->has_steps ? e->steps : w->c->steps);
        silence_follow(w);
        w->is_silent = w->count == 0 && !text_is(e->by, AUTHOR_CALENDAR) && e->follow_ups.count == 0 &&
                       !silence_has_effect(w) && w->next.is_held == w->c->is_held &&
                       w->next.due_at.us == ladder_due_at(w->c).us && w->next.told_at.us == w->c->told_at.us;
}

/* The customer was reached: no ladder, but what was promised. */
static void verb_ask(CaseWork *w)
{
        tells_of_event(w);
        w->is_silent = w->event->follow_ups.count == 0 && !w->event->reschedules && !silence_has_effect(w);
}

static void verb_wait(CaseWork *w)
{
        const CaseEvent *e = w->event;
        w->next.paused_until = wall_later(w->next.paused_until, e->paused_until);
        if (e->kind == EVENT_APPOINTMENT && e->engine >= 3) {
                const WallTime until = wall_later(e->due_at, e->paused_until);
                w->next.agreed_until = wall_before(w->c->window_ends_at, until) ? until : WALL_NONE;
                w->next.appointments++;
                if (!wall_is_set(w->next.agreed_at))
                        w->next.agreed_at = case_event_done_at(e);
        }
        tells_of_event(w);
        steps_replace(w);
}

/* The appointment is cancelled. */
static void verb_resume(CaseWork *w)
{
        const WallTime until = w->event->paused_until;
        w->next.paused_until = until;
        w->next.agreed_at = WALL_NONE;
        w->next.agreed_until = wall_before(w->c->window_ends_at, until) ? until : WALL_NONE;
        tells_of_event(w);
        steps_replace(w);
}

static void verb_help(CaseWork *w)
{
        w->next.level++;
        tells_of_event(w);
}

static void attempt_note(CaseWork *w)
{
        w->next.last_attempt_at = case_event_done_at(w->event);
        w->next.last_attempt_result = w->event->result;
        w->next.last_attempt_channel = w->event->channel;
}

/* "Unreachable" counts the attempts since the last contact, if they are a pause apart. */
static void attempts_count(CaseWork *w)
{
        const CaseEvent *e = w->event;
        const WallTime at = case_event_done_at(e);
        if (w->c->state == CASE_CLOSED || (e->engine < 5 && w->next.state != CASE_OPEN))
                return;
        if (event_kind_is_attempt(e->kind) && !wall_before(at, w->c->apart_until)) {
                w->next.attempts_apart++;
                w->next.apart_until = e->apart_until;
        } else if (e->kind == EVENT_CONTACT && !wall_before(at, w->c->last_attempt_at)) {
                attempts_reset(&w->next);
        }
}

static void verb_pause(CaseWork *w)
{
        w->next.attempts++;
        attempt_note(w);
        attempts_count(w);
        if (w->event->owner.data) { /* a member of the group has taken it */
                owner_change(w);
                w->next.told_at = w->event->at;
                w->drops_queued = true;
        }
        w->next.paused_until = w->event->paused_until;
        w->next.retry_at = w->event->retry_at;
        tells_of_event(w);
        steps_replace(w);
}

/* Told late, after the customer was unhappy again: what they said then waits for a contact of its own. */
static void verb_reach(CaseWork *w)
{
        if (!wall_is_set(w->next.first_contact_at))
                w->next.first_contact_at = case_event_done_at(w->event);
        if (w->event->has_steps) {
                w->next.state = CASE_OPEN;
                ladder_start(w);
                return;
        }
        w->next.contacted_at = case_event_done_at(w->event);
        attempts_count(w);
        owner_change(w);
        ladder_stop(w);
        tells_of_event(w);
}

static void contact_backdate(CaseWork *w)
{
        const WallTime at = case_event_done_at(w->event);
        Case *n = &w->next;
        n->contacted_at = wall_is_set(n->contacted_at) ? wall_earlier(n->contacted_at, at) : at;
        n->first_contact_at = wall_is_set(n->first_contact_at) ? wall_earlier(n->first_contact_at, at) : at;
}

/* After the contact: on record, the state stays. */
static void verb_note(CaseWork *w)
{
        if (w->event->backdates)
                contact_backdate(w);
        attempts_count(w);
        if (w->event->kind == EVENT_ATTEMPT)
                attempt_note(w);
        if (w->event->kind == EVENT_UNDELIVERED && text_is(w->c->last_attempt_result, "written"))
                w->next.last_attempt_result = TEXT("undelivered");
        if (w->event->engine >= 3 || (w->event->kind != EVENT_ATTEMPT && w->event->kind != EVENT_CONTACT))
                tells_of_event(w);
}

static void verb_answer(CaseWork *w)
{
        if (w->event->backdates)
                contact_backdate(w);
        else if (!w->event->answers && !follow_up_last(w->c->follow_ups, FOLLOW_UP_REPLY))
                w->refusal = PHRASE("the case is closed");
}

static void verb_correct(CaseWork *w)
{
        details_correct(w);
        tells_of_event(w);
}

static void verb_take(CaseWork *w)
{
        if (!w->c->owner_is_group) {
                w->refusal = "the case already has an owner";
                return;
        }
        owner_change(w);
        w->next.told_at = w->event->at; /* who claims it knows of it */
        w->drops_queued = true;
        tells_of_event(w);
        if (w->event->has_steps)
                ladder_climb(w, w->event->steps);
}

static void verb_give(CaseWork *w)
{
        if (text_equal(w->event->owner, w->c->owner)) {
                w->refusal = "the case already belongs to them";
                return;
        }
        bool goes_on = w->c->state == CASE_OPEN && w->event->has_steps;
        owner_change(w);
        w->next.level += text_is(w->event->by, AUTHOR_POLICY); /* an escalation step */
        w->next.epoch += goes_on; /* its messages are new ones, also to somebody who had the case before */
        tells_of_event(w);
        if (!goes_on)
                return;
        questions_drop(w);
        w->next.told_at = WALL_NONE;
        w->drops_queued = true;
        ladder_climb(w, w->event->steps);
}

static const char *end_refusal(const Case *c, const CaseEvent *e)
{
        if (e->outcome < OUTCOME_LOST && !wall_is_set(c->contacted_at))
                return PHRASE("the customer must be contacted before you can choose this outcome");
        if (e->outcome == OUTCOME_UNREACHABLE && c->attempts_apart < e->attempts_needed)
                return "the policy requires more attempts, with a pause between them, before a customer counts as "
                       "unreachable";
        return NULL;
}

static void verb_end(CaseWork *w)
{
        w->refusal = end_refusal(w->c, w->event);
        if (w->refusal)
                return;
        if (w->event->engine >= 4 && w->c->state == CASE_OPEN && !case_event_is_nobodys(w->event) &&
            (follow_up_appointment(w->c->follow_ups, w->c->last_attempt_at) || !wall_before(w->c->agreed_at, w->c->last_attempt_at)))
                w->next.agreed_at = WALL_NONE; /* closing cancels the appointment, or nobody has tried to keep it */
        w->next.closed_at = case_event_done_at(w->event);
        w->next.outcome = text_from(outcome_text(w->event->outcome));
        w->next.cause = w->event->cause;
        if (case_claims_resolution(&w->next))
                w->next.customer_view = CUSTOMER_SILENT;
        if (w->c->is_drill) /* what was promised in it was promised to nobody */
                w->next.follow_ups = (FollowUpList){ 0 };
        ladder_stop(w);
        tells_of_event(w);
}

static void verb_amend(CaseWork *w)
{
        const Text outcome = text_from(outcome_text(w->event->outcome));
        w->refusal = text_equal(outcome, w->c->outcome) ? NULL : end_refusal(w->c, w->event);
        w->next.outcome = outcome;
        w->next.cause = w->event->cause;
        if (w->event->engine >= 4 && w->c->customer_view == CUSTOMER_REJECTS && !case_claims_resolution(w->c) &&
            case_claims_resolution(&w->next))
                w->next.customer_view = CUSTOMER_SILENT; /* a new claim, about which they are asked */
        questions_drop(w);
        tells_of_event(w);
}

static void verb_confirm(CaseWork *w)
{
        if (w->event->engine < 4 || case_claims_resolution(w->c))
                w->next.customer_view = CUSTOMER_CONFIRMS;
        questions_drop(w);
        tells_of_event(w);
}

/* What has happened since stands in it, too: who took the act back has looked through the events. */
static void verb_back(CaseWork *w)
{
        const Case *c = w->c;
        Case n = *w->event->back;
        n.number = c->number;
        n.id = c->id;
        n.is_drill = c->is_drill;
        n.source = c->source;
        n.customer = c->customer;
        n.account = c->account;
        n.territory = c->territory;
        n.unit = c->unit;
        n.rule = c->rule;
        n.policy_name = c->policy_name;
        n.policy_version = c->policy_version;
        n.opened_at = c->opened_at;
        n.cover = c->cover;
        n.shift = c->shift;
        n.sequence = w->next.sequence;
        n.epoch = c->epoch + (n.state == CASE_OPEN); /* its messages are new ones */
        n.level = MAX_OF(n.level, c->level);
        n.told_at = w->event->told_at;
        n.due_at = WALL_NONE;
        n.follow_ups = c->follow_ups; /* the event has what changes in them */
        w->next = n;
        owner_change(w);
        if (n.state != CASE_OPEN && n.state == c->state) {
                tells_of_event(w);
                return; /* it was only noted: the news of the contact or the close is still true */
        }
        ladder_stop(w);
        w->next.follow_ups = c->follow_ups;
        w->next.agreed_until = n.agreed_until;
        w->next.retry_at = n.retry_at;
        steps_replace(w);
        tells_of_event(w);
}

static void verb_go_on(CaseWork *w)
{
        w->next.mode = w->event->mode;
        if (w->event->kind == EVENT_REJECT || w->c->customer_view == CUSTOMER_CONFIRMS)
                w->next.customer_view = w->event->kind == EVENT_REJECT ? CUSTOMER_REJECTS : CUSTOMER_SILENT;
        ladder_start(w);
}

/* A customer has one unclosed case: a no about an earlier one is recorded in both, and changes the state of neither. */
static void verb_object(CaseWork *w)
{
        if (w->event->is_joined_no) {
                w->next.state = w->c->state;
                w->next.customer_view = CUSTOMER_REJECTS;
                tells_of_event(w);
        } else if (w->c->state == CASE_OPEN) {
                w->refusal = PHRASE("the case is not closed");
        } else {
                verb_go_on(w);
        }
}

/* Nobody can be called any more, and no promise be kept. */
static void verb_forget(CaseWork *w)
{
        Case *n = &w->next;
        if (w->c->state != CASE_CLOSED) {
                n->closed_at = w->event->at;
                n->outcome = text_from(outcome_text(OUTCOME_FORGOTTEN));
        }
        n->forgotten_at = w->event->at;
        n->customer = TEXT_NONE;
        n->account = 0;
        n->cause = w->event->cause;
        n->follow_ups = (FollowUpList){ 0 };
        ladder_stop(w);
        tells_of_event(w);
}

typedef struct CaseVerb {
        void (*act)(CaseWork *w);
        const char *text;
} CaseVerb;

#define VERB(name, act, text) static const CaseVerb VERB_##name = { act, text };
CASE_VERBS(VERB)

typedef struct Cell {
        const CaseVerb *verb;
        CaseState next;
        const char *reason;
} Cell;

#define ONE_PER_CELL(state, event, verb, next, reason) +1
_Static_assert(0 CASE_CELLS(ONE_PER_CELL) == (int)CASE_STATE_MAX * (int)EVENT_KIND_MAX, "a cell is missing");

#define CELL(state, event, verb, to, why) [CASE_##state][EVENT_##event] = { &VERB_##verb, CASE_##to, why },
static const Cell cells[CASE_STATE_MAX][EVENT_KIND_MAX] = { CASE_CELLS(CELL) };
static const Cell cell_forgotten = { &VERB_REFUSE, CASE_CLOSED, PHRASE("the customer's data was erased") };

/* ---- follow-ups -------------------------------------------------------------------------------------------------- */

static void follow_up_put(FollowUpList *list, const FollowUp *f)
{
        size_t i = 0;
        while (i < list->count && list->items[i].number != f->number)
                i++;
        if (!wall_is_set(f->due_at)) {
                list->count -= i < list->count;
                for (; i < list->count; i++)
                        list->items[i] = list->items[i + 1];
        } else if (i < FOLLOW_UPS_MAX) {
                list->items[i] = *f;
                list->count = MAX_OF(list->count, i + 1);
        }
}

/* A waiting message ends with an answer, and moves with the case. Neither is stored as a change of the follow-up, so that
 * an undo, which replays the other events, finds what they would have done. */
static FollowUpList reply_follow(const CaseWork *w, FollowUpList list)
{
        if (!follow_up_last(list, FOLLOW_UP_REPLY))
                return list;
        FollowUpList kept = { arena_array(w->arena, FollowUp, list.count), 0 };
        bool is_over = w->event->answers;
        for (size_t i = 0; i < list.count; i++) {
                FollowUp f = list.items[i];
                if (f.kind == FOLLOW_UP_REPLY && is_over)
                        continue;
                is_over |= f.kind == FOLLOW_UP_REPLY;
                if (f.kind == FOLLOW_UP_REPLY && !text_equal(w->c->owner, w->next.owner))
                        f = follow_up_reassigned(f, w->next.owner);
                kept.items[kept.count++] = f;
        }
        return kept;
}

/* And when the case is looked at again, for these or for the ladder. */
static void follow_ups_merge(CaseWork *w)
{
        Case *n = &w->next;
        const FollowUpList changes = w->event->follow_ups, old = n->follow_ups;
        if (changes.count > 0) {
                n->follow_ups.items = arena_array(w->arena, FollowUp, old.count + changes.count);
                if (old.count > 0)
                        memcpy(n->follow_ups.items, old.items, old.count * sizeof(FollowUp));
        }
        for (size_t i = 0; i < changes.count; i++) /* a replay without the contact still has later events of the deadline */
                if (changes.items[i].kind != FOLLOW_UP_RESOLUTION || n->state == CASE_CONTACTED ||
                    !wall_is_set(changes.items[i].due_at))
                        follow_up_put(&n->follow_ups, &changes.items[i]);
        n->follow_ups = reply_follow(w, n->follow_ups);
        if (n->silence != 0 && !case_can_be_silenced(n)) /* in a replay without an undone action */
                n->silence = 0;
        n->ladder_at = n->follow_ups.count > 0 ? n->due_at : WALL_NONE;
        for (size_t i = 0; i < n->follow_ups.count; i++) {
                WallTime next = n->follow_ups.items[i].next_at;
                if (n->silence != 0 && w->event->engine >= 5 && follow_up_can_be_silenced(&n->follow_ups.items[i]))
                        next = wall_later(next, n->silenced_until);
                if (wall_is_set(next))
                        n->due_at = wall_is_set(n->due_at) ? wall_earlier(n->due_at, next) : next;
        }
}

static void resolve_by_update(CaseWork *w)
{
        Case *n = &w->next;
        const FollowUp *deadline = follow_up_find(n->follow_ups, FOLLOW_UP_OF_CASE);
        if (n->state == CASE_CLOSED)
                return;
        if (!deadline || wall_is_set(w->event->resolve_by_policy))
                n->resolve_by_policy = deadline ? w->event->resolve_by_policy : WALL_NONE;
        n->resolve_by = deadline ? deadline->due_at : WALL_NONE;
}

static void unread_note_update(CaseWork *w)
{
        const CaseEvent *e = w->event;
        const bool is_note = e->kind == EVENT_NOTE || e->kind == EVENT_PREFER || e->kind == EVENT_REJECT ||
                             (e->kind == EVENT_ASSIGN && !text_is(e->by, AUTHOR_ROSTER));
        if (e->engine < 3 || e->kind == EVENT_UNDO || (e->kind == EVENT_NOTE && e->checks > 0))
                return;
        if (w->next.state == CASE_CLOSED || text_equal(e->by, w->next.owner))
                w->next.unread_note = 0;
        else if (is_note && e->note.data && !text_is(e->channel, CHANNEL_AUTOMATIC))
                w->next.unread_note = w->next.sequence;
}

/* What must hold of every case that is about to be written. */
static void case_check(const Case *c)
{
        must(c->sequence >= 1 && c->epoch >= 1);
        must(c->owner.len > 0);
        must(c->state == CASE_OPEN || c->steps.count == 0);
        must(c->state == CASE_OPEN || !wall_is_set(ladder_due_at(c)));
        must(c->state != CASE_CONTACTED || wall_is_set(c->contacted_at));
        must(c->state != CASE_CLOSED || wall_is_set(c->closed_at));
}

void case_step(const Case *c, const CaseEvent *event, Arena *arena, CaseOutcome *ret)
{
        must(c->state < CASE_STATE_MAX && event->kind < EVENT_KIND_MAX);
        const Cell *cell = case_is_forgotten(c) ? &cell_forgotten : &cells[c->state][event->kind];
        Case corrected;
        if (event->reschedules && cell->verb->act) {
                corrected = *c;
                (void)time_limits_apply(event, arena, &corrected);
                c = &corrected;
        }
        CaseWork w = { .c = c, .event = event, .arena = arena, .next = *c, .refusal = cell->reason };
        w.next.due_at = c->state == CASE_OPEN ? ladder_due_at(c) : WALL_NONE;
        w.next.state = cell->next;
        w.next.sequence++;
        if (cell->verb->act)
                cell->verb->act(&w);
        if (!cell->verb->act || w.refusal || w.is_silent) {
                *ret = (CaseOutcome){ .refusal = w.refusal, .next = *c };
                return;
        }
        if (w.next.epoch != c->epoch || event->kind == EVENT_UNDO || !text_equal(w.next.owner, c->owner))
                w.next.notice_from = event->notice_from;
        if (event->new_account != 0)
                w.next.account = event->new_account;
        silence_follow(&w);
        follow_ups_merge(&w);
        resolve_by_update(&w);
        unread_note_update(&w);
        w.next.measure = measure_step(c, event, &w.next);
        w.next.measure.deadlines = deadlines_step(c, event, &w.next, arena);
        w.next.resolutions = resolutions_step(c, event, &w.next, arena);
        case_check(&w.next);
        *ret = (CaseOutcome){
                .is_recorded = true,
                .next = w.next,
                .drops_queued = w.drops_queued,
                .tells = w.tells,
                .tell_count = w.count,
        };
}

bool case_starts_ladder(const Case *c, EventKind kind, CaseMode mode, WallTime submitted_at)
{
        if (kind != EVENT_FLAGGED)
                return false;
        if (c->state == CASE_NEW)
                return true;
        if (c->state == CASE_OPEN)
                return mode == MODE_LIVE && c->mode != MODE_LIVE;
        /* Only a contact settles what was said before it. A case that was closed without one settles nothing. */
        return mode != MODE_TOO_OLD && submitted_at.us >= case_reached_at(c).us;
}

/* The clock of who says it may be a little ahead. */
WallTime case_event_done_at(const CaseEvent *e)
{
        bool counts = e->engine >= 2 && wall_is_set(e->happened_at);
        return counts ? wall_earlier(e->happened_at, e->at) : e->at;
}

const char *case_cell_text(CaseState state, EventKind kind, CaseState *ret_next)
{
        const Cell *cell = &cells[state][kind];
        *ret_next = cell->next;
        return cell->verb->act ? cell->verb->text : NULL;
}

static const char *const case_state_texts[CASE_STATE_MAX] = {
        [CASE_NEW] = "new", [CASE_OPEN] = "open", [CASE_CONTACTED] = "contacted", [CASE_CLOSED] = "closed"
};
DEFINE_TEXT(CaseState, case_state)

static const char *const case_mode_texts[MODE_MAX] = { [MODE_LIVE] = "live",
                                                       [MODE_SHADOW] = "shadow",
                                                       [MODE_TOO_OLD] = "too-old",
                                                       [MODE_UNIT] = "unit",
                                                       [MODE_CONTROL] = "control" };
DEFINE_TEXT(CaseMode, case_mode)

static const char *const event_kind_texts[EVENT_KIND_MAX] = {
        [EVENT_FLAGGED] = "flagged", [EVENT_DUE] = "due",         [EVENT_ATTEMPT] = "attempt",
        [EVENT_CONTACT] = "contact", [EVENT_CLAIM] = "claim",     [EVENT_ASSIGN] = "assign",
        [EVENT_CLOSE] = "close",     [EVENT_UNDO] = "undo",       [EVENT_REOPEN] = "reopen",
        [EVENT_PLAN] = "plan",       [EVENT_COMMIT] = "commit",   [EVENT_APPOINTMENT] = "appointment",
        [EVENT_REFER] = "refer",     [EVENT_KEPT] = "kept",       [EVENT_ESCALATE] = "escalate",
        [EVENT_NOTE] = "note",       [EVENT_CHANGED] = "changed", [EVENT_FORGET] = "forget",
        [EVENT_CORRECT] = "correct", [EVENT_DECLINE] = "decline", [EVENT_RESCHEDULE] = "reschedule",
        [EVENT_AMEND] = "amend",     [EVENT_PREFER] = "prefer",   [EVENT_CONFIRM] = "confirm",
        [EVENT_REJECT] = "reject",   [EVENT_MESSAGE] = "message", [EVENT_UNDELIVERED] = "undelivered",
        [EVENT_DISMISS] = "dismiss", [EVENT_CANCEL] = "cancel",   [EVENT_UNSUBSCRIBE] = "unsubscribe",
        [EVENT_UNBLOCK] = "unblock",
};
DEFINE_TEXT(EventKind, event_kind)

static const char *const outcome_texts[OUTCOME_MAX] = {
        [OUTCOME_RECOVERED] = "recovered",
        [OUTCOME_PARTLY] = "partly",
        [OUTCOME_LOST] = "lost",
        [OUTCOME_DECLINED] = "declined",
        [OUTCOME_WRONG_PERSON] = "wrong-person",
        [OUTCOME_ALREADY_HANDLED] = "already-handled",
        [OUTCOME_DUPLICATE] = "duplicate",
        [OUTCOME_NOT_A_COMPLAINT] = "not-a-complaint",
        [OUTCOME_UNREACHABLE] = "unreachable",
        [OUTCOME_WITHDRAWN] = "withdrawn",
        [OUTCOME_REACHED_BEFORE] = "reached-before",
        [OUTCOME_FORGOTTEN] = "forgotten",
};
DEFINE_TEXT(Outcome, outcome)
DEFINE_PARSE(Outcome, outcome)

static const char *const cover_why_texts[COVER_WHY_MAX] = {
        "none", "away", "left", "budget", "back", "day-off", "unreachable", "duty",
};
DEFINE_TEXT(CoverWhy, cover_why)

const FollowUp *follow_up_find(FollowUpList list, int32_t number)
{
        const FollowUp *found = NULL;
        for (size_t i = 0; i < list.count && !found; i++)
                found = list.items[i].number == number ? list.items + i : NULL;
        return found;
}

const FollowUp *follow_up_last(FollowUpList list, FollowUpKind kind)
{
        const FollowUp *last = NULL;
        for (size_t i = 0; i < list.count; i++)
                if (list.items[i].kind == kind && (!last || last->due_at.us <= list.items[i].due_at.us))
                        last = &list.items[i];
        return last;
}

const FollowUp *follow_up_appointment(FollowUpList list, WallTime after)
{
        for (size_t i = 0; i < list.count; i++)
                if (list.items[i].is_appointment && wall_before(after, list.items[i].due_at))
                        return &list.items[i];
        return NULL;
}
