#include "case/call_progress.h"
#include "case/daily_summary.h"
#include "case/delivery.h"
#include "case/delivery_key.h"
#include "case/follow_up.h"
#include "case/quiet.h"
#include "rules/route.h"

/* Steps under construction. */
typedef struct Plan {
        const LadderScene *scene;
        Arena *arena;
        StepList list;
        size_t capacity;
        bool any_time;         /* of the rung that is planned */
        size_t kept_for_later; /* however many a rung tells, no ladder ends because its first rung is a crowd */
} Plan;

enum {
        KEPT_FOR_EACH_RUNG = STEPS_MAX / RUNGS_MAX
};

/* ---- times ------------------------------------------------------------------------------------------------------ */

Hours ladder_hours(const LadderScene *scene, Party party)
{
        return shift_hours(shift_is_held_by(&scene->new_shift, party) ? &scene->new_shift : &scene->shift, party);
}

WallTime ladder_next_at_work(const LadderScene *scene, Party party, WallTime t)
{
        const Hours hours = ladder_hours(scene, party);
        return hours_next_open(&hours, party_zone(party), t);
}

Span ladder_working_time(const LadderScene *scene, Party party, WallTime from, WallTime until)
{
        const Hours hours = ladder_hours(scene, party);
        return hours_between(&hours, party_zone(party), from, until);
}

WallTime ladder_delay_from(const LadderScene *scene, Delay delay, WallTime from)
{
        const Hours hours = ladder_hours(scene, scene->owner);
        const Zone *zone = party_zone(scene->owner);
        switch (delay.kind) {
        case DELAY_ELAPSED:
                return wall_add(from, delay.span);
        case DELAY_WORKING_TIME:
                return hours_add(&hours, zone, from, delay.span);
        case DELAY_WORKING_DAYS:
                return hours_add_days(&hours, zone, from, delay.days);
        case DELAY_WINDOW:
                return scene->window_ends_at;
        default:
                must(false);
        }
}

WallTime ladder_deadline(const LadderScene *scene, WallTime from)
{
        /* Otherwise one working day from Saturday would end when the owner starts work on Monday. */
        if (scene->policy->window.kind == DELAY_WORKING_DAYS)
                from = ladder_next_at_work(scene, scene->owner, from);
        return ladder_delay_from(scene, scene->policy->window, from);
}

WallTime ladder_accountable_at(const LadderScene *scene, WallTime from, bool is_inherited)
{
        const Delay first = { DELAY_WORKING_TIME, { MIN_OF(SPAN_HOUR.us, delay_nominal(scene->policy->window).us / 2) } };
        const Delay needed = is_inherited ? scene->policy->least_notice : first;
        const Text id = party_id(scene->owner);
        const WallTime start = ladder_next_at_work(scene, scene->owner, from);
        const WallTime end = ladder_delay_from(scene, needed, start);
        const WallTime leaves_at = absence_begins(scene->absences, id, start);
        if (leaves_at.us > end.us)
                return end;
        const WallTime back_at = absence_back_at(scene->absences, id, leaves_at);
        if (back_at.us == WALL_NEVER.us)
                return back_at;
        /* A shift of duty can begin before the usual hours do. */
        const WallTime at_work = ladder_next_at_work(scene, scene->owner, absence_ends(scene->absences, id, leaves_at));
        return ladder_delay_from(scene, needed, absence_at(scene->absences, id, at_work) ? back_at : at_work);
}

static bool is_covered_on_days_off(Message message, RecipientKind why)
{
        if (message == MESSAGE_UNRESOLVED || message == MESSAGE_UNANSWERED || message == MESSAGE_COMMITMENT_DUE)
                return why != RECIPIENT_OWNER && why != RECIPIENT_PERSON; /* who is the assignee */
        const bool is_escalation = message == MESSAGE_HELP_NEEDED || message == MESSAGE_WINDOW_MISSED ||
                                   message == MESSAGE_ALERT_FAILED || message == MESSAGE_OUTCOME_QUESTIONED;
        return is_escalation && why != RECIPIENT_OWNER && why != RECIPIENT_INFORM;
}

DayOffCover ladder_day_off_cover(const LadderScene *scene, const Delivery *d, WallTime t)
{
        const DayOffCover nobody = { .at = WALL_NEVER };
        const Person *p = is_covered_on_days_off(d->message, d->why) ? roster_person(scene->roster, d->recipient, scene->now) : NULL;
        if (!p || p->covered_weekdays == 0)
                return nobody;
        Staff staff = ladder_staff(scene);
        staff.now = t;
        const DayOffCover cover = delivery_is_any_time(d, scene->policy)
                                          ? (DayOffCover){ staff_day_off_delegate(&staff, p), t }
                                          : staff_next_day_off_cover(&staff, p, hours_next_open(&p->hours, p->zone, t));
        return cover.delegate && cover.delegate != scene->owner.person ? cover : nobody;
}

const Person *ladder_day_off_owner(const LadderScene *scene, WallTime deadline)
{
        const Person *p = scene->owner.person;
        if (!p || p->covered_weekdays == 0)
                return NULL;
        const WallTime at_work = ladder_next_at_work(scene, scene->owner, scene->now);
        if (!wall_before(deadline, ladder_delay_from(scene, scene->policy->least_notice, at_work)))
                return NULL;
        const WallTime start = hours_next_open(&p->hours, p->zone, scene->now);
        /* If the deadline passes at the weekend, a delegate who starts on Monday is still better than waiting for Thursday. */
        const Staff staff = ladder_staff(scene);
        const Person *delegate = staff_next_day_off_cover(&staff, p, wall_later(deadline, start)).delegate;
        return staff_is_free(&staff, (Party){ delegate }) ? delegate : NULL;
}

/* When the step's recipient is at work, or the delegate who covers their day off. */
static WallTime attended_time(const LadderScene *scene, const Person *p, const Step *s, WallTime t)
{
        const WallTime own = ladder_next_at_work(scene, (Party){ p }, t);
        if (p->covered_weekdays == 0)
                return own;
        const Delivery d = { .key = delivery_key_unique(), .recipient = p->id, .why = s->why, .message = s->message };
        return wall_earlier(own, ladder_day_off_cover(scene, &d, t).at);
}

static WallTime reader_time(const LadderScene *scene, const Step *s, WallTime t)
{
        bool any_time = s->rung < scene->policy->rung_count && scene->policy->ladder[s->rung].any_time;
        const Person *person = any_time ? NULL : roster_person(scene->roster, s->recipient, scene->now);
        return person ? attended_time(scene, person, s, t) : t;
}

static void step_not_before(const LadderScene *scene, Step *s, WallTime t)
{
        if (s->due_at.us < t.us)
                s->due_at = reader_time(scene, s, t);
}

/* ---- people ----------------------------------------------------------------------------------------------------- */

static bool is_owner(const LadderScene *scene, Text id)
{
        return scene->owner.person && text_equal(scene->owner.person->id, id);
}

static bool is_channel(Text recipient)
{
        return text_starts(recipient, TEXT("channel:"));
}

static bool steps_have(const StepList *list, size_t rung, Text recipient)
{
        for (size_t i = 0; i < list->count; i++)
                if (list->items[i].rung == rung && text_equal(list->items[i].recipient, recipient))
                        return true;
        return false;
}

static void plan_add(Plan *p, Step step)
{
        if (steps_have(&p->list, step.rung, step.recipient) || p->list.count + p->kept_for_later >= STEPS_MAX)
                return;
        p->list.items = arena_grow(p->arena, p->list.items, p->list.count, &p->capacity, sizeof(Step));
        step.again_at = WALL_NONE;
        p->list.items[p->list.count++] = step;
}

/* A person at their own working moment; each member of a group. False if the party is nobody that can be told. */
static bool plan_party(Plan *p, Party party, Step step, bool owner_counts)
{
        bool somebody = false;
        Step at = step;
        if (party.person && !wall_before(p->scene->now, party.person->until)) /* a catch-all without a successor */
                return false;
        if (party.person && (owner_counts || !is_owner(p->scene, party.person->id))) {
                at.recipient = party.person->id;
                if (!p->any_time)
                        at.due_at = attended_time(p->scene, party.person, &step, step.due_at);
                plan_add(p, at);
                return true;
        }
        for (size_t i = 0; party.group && i < party.group->member_count; i++) {
                Party member = { .person = roster_person(p->scene->roster, party.group->members[i], p->scene->now) };
                if (member.person)
                        somebody |= plan_party(p, member, step, owner_counts);
        }
        return somebody;
}

static bool plan_id(Plan *p, Text id, Step step)
{
        const Roster *roster = p->scene->roster;
        return plan_party(p, roster_party(roster, roster_canonical_id(roster, id), p->scene->now), step, false);
}

/* Manager, director, catch-all: the first of them that is there and is not the owner. */
static void plan_above(Plan *p, RecipientKind from, Step step)
{
        const LadderScene *scene = p->scene;
        if (from == RECIPIENT_MANAGER && plan_id(p, roster_manager(scene->roster, scene->owner, scene->now), step))
                return;
        step.why = RECIPIENT_DIRECTOR;
        const Text director = from == RECIPIENT_DIRECTOR ? roster_director(scene->roster, scene->owner, scene->now)
                                                         : party_director(scene->owner);
        if (from != RECIPIENT_CATCH_ALL && plan_id(p, director, step))
                return;
        step.why = RECIPIENT_CATCH_ALL;
        (void)plan_party(p, scene->catch_all, step, false);
}

static bool plan_field(Plan *p, Text name, Step step)
{
        FieldId field;
        if (!p->scene->response || !field_find(p->scene->response->fields, name, &field))
                return false;
        const Value *value = response_value(p->scene->response, field);
        bool somebody = false;
        if (value->type == VALUE_TEXT)
                somebody = plan_id(p, value->text, step);
        for (size_t i = 0; value->type == VALUE_LIST && i < value->list.count; i++)
                somebody |= plan_id(p, value->list.items[i], step);
        return somebody;
}

Party ladder_territory_owner(const LadderScene *scene)
{
        const Text id = scene->response ? territory_owner_id(scene->roster, scene->response, scene->now) : TEXT_NONE;
        return roster_owner(scene->roster, id, scene->now);
}

/* The territory's owner usually owns the case too. An alert, or a step that also goes to the owner, then needs no second
 * recipient. Any other step does, or the escalation could end in silence. False: the step still needs a recipient. */
static bool plan_territory_owner(Plan *p, Step step)
{
        const LadderScene *scene = p->scene;
        const Party party = ladder_territory_owner(scene);
        if (!party_is_somebody(party))
                return false;
        const Text id = party_id(party);
        const bool owns_case = text_equal(id, party_id(scene->owner)) || party_includes(scene->owner, id);
        if (!owns_case && plan_party(p, party, step, false))
                return true;
        return step.message == MESSAGE_ALERT || rung_tells(&scene->policy->ladder[step.rung], RECIPIENT_OWNER);
}

static void plan_channel(Plan *p, Text name, Step step)
{
        step.recipient = arena_textf(p->arena, "channel:" TEXT_F, TEXT_ARG(name));
        plan_add(p, step);
}

static void plan_recipient(Plan *p, const Recipient *to, Step step)
{
        const LadderScene *scene = p->scene;
        bool is_there = true;
        step.why = to->kind;
        switch (to->kind) {
        case RECIPIENT_OWNER:
                is_there = plan_party(p, scene->owner, step, true); /* a group may have no member left */
                break;
        case RECIPIENT_MANAGER:
        case RECIPIENT_DIRECTOR:
        case RECIPIENT_CATCH_ALL:
                plan_above(p, to->kind, step);
                break;
        case RECIPIENT_DELEGATE:
                is_there = scene->owner.person && plan_id(p, scene->owner.person->delegate, step);
                break;
        case RECIPIENT_INFORM:
                for (size_t i = 0; i < scene->inform_count; i++)
                        (void)plan_id(p, scene->inform[i], step);
                break;
        case RECIPIENT_GROUP:
        case RECIPIENT_PERSON:
                if (recipient_is_territory_owner(to, scene->roster)) {
                        step.why = RECIPIENT_FIELD; /* The response names this person too, and the rights are the same. */
                        is_there = plan_territory_owner(p, step);
                } else {
                        is_there = plan_id(p, to->name, step);
                }
                break;
        case RECIPIENT_FIELD:
                is_there = plan_field(p, to->name, step);
                break;
        case RECIPIENT_CHANNEL:
                plan_channel(p, to->name, step);
                break;
        case RECIPIENT_CUSTOMER:
        case RECIPIENT_KIND_MAX:
        default:
                must(false);
        }
        if (!is_there)
                plan_above(p, RECIPIENT_MANAGER, step);
}

/* WALL_NEVER: nobody but the owner is asked. */
static WallTime help_asked_at(const StepList *list, uint8_t rung)
{
        WallTime asked = WALL_NEVER;
        for (size_t i = 0; i < list->count; i++) {
                const Step *s = &list->items[i];
                if (s->rung == rung && s->message == MESSAGE_HELP_NEEDED && s->why != RECIPIENT_OWNER)
                        asked = wall_earlier(asked, s->due_at);
        }
        return asked;
}

/* Who is asked for help, the owner hears of: not before them, and as one message with their name. */
static void plan_help_told(Plan *p, uint8_t rung)
{
        Step step = { .rung = rung, .why = RECIPIENT_OWNER, .message = MESSAGE_HELP_TOLD };
        step.due_at = help_asked_at(&p->list, rung);
        if (step.due_at.us != WALL_NEVER.us && p->scene->owner.person)
                (void)plan_party(p, p->scene->owner, step, true);
}

static bool gets_alert_now(const LadderScene *scene, const StepList *list, Text recipient)
{
        for (size_t i = 0; i < list->count; i++)
                if (list->items[i].message == MESSAGE_ALERT && list->items[i].due_at.us <= scene->now.us &&
                    text_equal(list->items[i].recipient, recipient))
                        return true;
        return false;
}

static void step_wait_for_reader(const LadderScene *scene, Step *s)
{
        if (scene->holds && s->message != MESSAGE_ALERT)
                return;
        WallTime awake = reader_time(scene, s, scene->now);
        if (s->due_at.us <= scene->now.us && awake.us > scene->now.us)
                s->due_at = awake;
}

/* What is overdue, after an outage or because the answer came late, does not wake anybody either; but what an alert
 * stands for goes with it, and that may come at any time. */
static void steps_wait_for_readers(const LadderScene *scene, StepList *list)
{
        for (size_t i = 0; i < list->count; i++)
                if (list->items[i].message == MESSAGE_ALERT)
                        step_wait_for_reader(scene, &list->items[i]);
        for (size_t i = 0; i < list->count; i++)
                if (!gets_alert_now(scene, list, list->items[i].recipient))
                        step_wait_for_reader(scene, &list->items[i]);
}

/* Who has this step on the list of a morning. NULL: it goes by itself. */
static const Person *morning_reader(const LadderScene *scene, const Step *s)
{
        bool is_listed = s->message == MESSAGE_WAITING_LIST && s->rung < scene->policy->rung_count &&
                         !scene->policy->ladder[s->rung].any_time;
        return is_listed ? roster_person(scene->roster, s->recipient, scene->now) : NULL;
}

static void steps_wait_for_mornings(const LadderScene *scene, StepList *list)
{
        for (size_t i = 0; i < list->count; i++) {
                const Person *reader = morning_reader(scene, &list->items[i]);
                if (reader)
                        list->items[i].due_at = list_morning(LIST_OF_WAITING, reader, list->items[i].due_at);
        }
}

/* By the reader's days, so that nobody who still waits is missing from a list because their owner has a day off. */
static WallTime morning_again(const LadderScene *scene, const Person *reader, Delay repeat)
{
        LadderScene theirs = *scene;
        theirs.owner = (Party){ .person = reader };
        Civil then = zone_local(reader->zone, ladder_delay_from(&theirs, repeat, scene->now));
        Civil day = civil_from_days(civil_days(then.year, then.month, then.day));
        return list_morning(LIST_OF_WAITING, reader,
                            wall_later(zone_instant(reader->zone, &day), wall_add(scene->now, SPAN_SECOND)));
}

/* A repeat for a daily list or summary is due on the morning of its day, or it would miss that day's message. */
static WallTime repeat_time(const LadderScene *scene, const Step *s, const Rung *rung)
{
        const Person *reader = roster_person(scene->roster, s->recipient, scene->now);
        if (reader && (morning_reader(scene, s) || (reader->gets_daily_summary && daily_summary_takes_repeats(rung))))
                return morning_again(scene, reader, rung->repeat);
        return reader_time(scene, s, ladder_delay_from(scene, rung->repeat, scene->now));
}

/* What is due now and repeats knows when it comes again. */
static void steps_repeat(const LadderScene *scene, StepList *list)
{
        for (size_t i = 0; i < list->count; i++) {
                Step *s = &list->items[i];
                const Rung *rung = s->rung < scene->policy->rung_count ? &scene->policy->ladder[s->rung] : NULL;
                if (!rung || !rung->repeats || s->message != rung->message || s->due_at.us > scene->now.us)
                        continue;
                s->again_at = repeat_time(scene, s, rung);
        }
}

/* Times have moved: the owner still does not hear of help before it was asked for. */
static void steps_order_help(const LadderScene *scene, StepList *list)
{
        for (size_t i = 0; i < list->count; i++) {
                Step *s = &list->items[i];
                WallTime asked = s->message == MESSAGE_HELP_TOLD ? help_asked_at(list, s->rung) : WALL_NEVER;
                if (asked.us != WALL_NEVER.us)
                        step_not_before(scene, s, asked);
        }
}

/* Times have been worked out or have moved: what follows from them. */
static void steps_settle(const LadderScene *scene, StepList *list)
{
        steps_wait_for_mornings(scene, list);
        steps_wait_for_readers(scene, list);
        steps_order_help(scene, list);
        steps_repeat(scene, list);
}

StepList ladder_plan(const LadderScene *scene, Arena *arena)
{
        Plan p = { .scene = scene, .arena = arena };
        bool must_inform = !policy_tells(scene->policy, RECIPIENT_INFORM);
        for (size_t i = 0; i < scene->policy->rung_count; i++) {
                const Rung *rung = &scene->policy->ladder[i];
                p.any_time = rung->any_time;
                p.kept_for_later = (scene->policy->rung_count - 1 - i) * KEPT_FOR_EACH_RUNG;
                Step step = { .rung = (uint8_t)i, .message = rung->message };
                /* An answer from the future, by a clock that is behind, does not keep its alert waiting. */
                bool is_alert = rung->message == MESSAGE_ALERT;
                step.due_at = ladder_delay_from(scene, rung->after,
                                                is_alert ? wall_earlier(scene->submitted_at, scene->now)
                                                         : scene->submitted_at);
                for (size_t j = 0; j < rung->tell_count; j++)
                        plan_recipient(&p, &rung->tell[j], step);
                if (is_alert && must_inform)
                        plan_recipient(&p, &(Recipient){ RECIPIENT_INFORM }, step);
                must_inform &= !is_alert;
                if (rung->message == MESSAGE_HELP_NEEDED)
                        plan_help_told(&p, step.rung);
        }
        steps_settle(scene, &p.list);
        return p.list;
}

/* ---- what waits, changed ---------------------------------------------------------------------------------------- */

/* Is this waiting step the same part of the ladder, for whoever has it? What the owner was told stays told, what others
 * were told stays told; the news of help waits as long as the question does. */
static bool is_same_part(const Step *waiting, const Step *wanted)
{
        Message message = wanted->message == MESSAGE_HELP_TOLD ? MESSAGE_HELP_NEEDED : wanted->message;
        bool is_owners = wanted->why == RECIPIENT_OWNER && wanted->message != MESSAGE_HELP_TOLD;
        return waiting->rung == wanted->rung && waiting->message == message &&
               (waiting->why == RECIPIENT_OWNER) == is_owners;
}

/* Those whom the route informs have nothing to do with the owner. What joined of late, a member who takes the case has
 * still to hear; an alert says it, too. */
static bool step_stays(const LadderScene *scene, const Step *s, bool with_alert)
{
        if (s->message == MESSAGE_JOINED)
                return !with_alert && is_owner(scene, s->recipient);
        return s->why == RECIPIENT_INFORM && !is_owner(scene, s->recipient);
}

static void steps_stay(const LadderScene *scene, const Case *c, bool with_alert, StepList *list)
{
        for (size_t i = 0; i < c->steps.count; i++)
                if (step_stays(scene, &c->steps.items[i], with_alert) && list->count < STEPS_MAX)
                        list->items[list->count++] = c->steps.items[i];
}

bool step_is_about_the_owner(const Step *s)
{
        return s->message != MESSAGE_ALERT && (s->why != RECIPIENT_OWNER || s->message == MESSAGE_HELP_TOLD);
}

/* Returns whether the step asks the owner for the call, without reporting it as overdue. */
static bool step_asks_owner_to_call(const Step *s)
{
        const bool is_request = s->message == MESSAGE_ALERT || s->message == MESSAGE_REMINDER || s->message == MESSAGE_JOINED;
        return is_request && !step_is_about_the_owner(s);
}

static void steps_give_notice(const LadderScene *scene, StepList *list, WallTime told_at)
{
        WallTime notice = ladder_delay_from(scene, scene->policy->least_notice, told_at);
        for (size_t i = 0; i < list->count; i++)
                if (step_is_about_the_owner(&list->items[i]))
                        step_not_before(scene, &list->items[i], notice);
}

/* A waiting rung for its new reader, not before the time that a repeat or a pause has given it. False: it does not wait
 * any more. */
static bool step_carry(const LadderScene *scene, const Case *c, Step *s)
{
        WallTime due = WALL_NEVER;
        for (size_t i = c->steps.count; i-- > 0;) {
                if (is_same_part(&c->steps.items[i], s)) {
                        s->occurrence = c->steps.items[i].occurrence;
                        due = wall_earlier(due, c->steps.items[i].due_at);
                }
        }
        s->again_at = WALL_NONE;
        if (s->occurrence > 0)
                step_not_before(scene, s, due);
        if (wall_is_set(c->paused_until))
                step_not_before(scene, s, c->paused_until);
        return due.us != WALL_NEVER.us;
}

StepList ladder_retarget(const LadderScene *scene, const Case *c, bool with_alert, Arena *arena)
{
        StepList fresh = ladder_plan(scene, arena);
        StepList kept = { arena_array(arena, Step, fresh.count + c->steps.count + 1), 0 };
        for (size_t i = 0; i < fresh.count; i++) {
                Step s = fresh.items[i];
                bool is_alert = is_owner_alert(s.message, s.why);
                if (s.why == RECIPIENT_INFORM || (is_alert ? !with_alert : !step_carry(scene, c, &s)))
                        continue;
                if (is_alert)
                        s.due_at = scene->now;
                kept.items[kept.count++] = s;
        }
        steps_stay(scene, c, with_alert, &kept);
        if (!with_alert) /* who claims it knows of it since now */
                steps_give_notice(scene, &kept, scene->now);
        steps_settle(scene, &kept);
        return kept;
}

static bool is_sent_once(const Policy *policy, const Step *s)
{
        const Rung *rung = s->rung < policy->rung_count ? &policy->ladder[s->rung] : NULL;
        return rung && !rung->repeats && s->message != MESSAGE_ALERT && s->message != MESSAGE_HELP_TOLD &&
               s->why != RECIPIENT_INFORM && s->why != RECIPIENT_CHANNEL;
}

StepList ladder_hand_over(const LadderScene *scene, const Case *c, Arena *arena)
{
        const StepList kept = ladder_retarget(scene, c, true, arena), fresh = ladder_plan(scene, arena);
        int last = -1;
        for (size_t i = 0; i < kept.count; i++)
                if (is_sent_once(scene->policy, &kept.items[i]))
                        return kept;
        for (size_t i = 0; i < fresh.count; i++)
                if (is_sent_once(scene->policy, &fresh.items[i]) && !scene->policy->ladder[fresh.items[i].rung].reassigns)
                        last = MAX_OF(last, (int)fresh.items[i].rung);

        LadderScene before = *scene;
        before.owner = roster_party(scene->roster, c->owner, scene->now);
        const StepList notified = party_is_somebody(before.owner) ? ladder_plan(&before, arena) : (StepList){ 0 };
        const WallTime alert_at = ladder_next_at_work(scene, scene->owner, scene->now);
        const WallTime at = wall_later(ladder_delay_from(scene, scene->policy->least_notice, alert_at), c->paused_until);
        StepList list = steps_copy(kept, fresh.count, arena);
        for (size_t i = 0; i < fresh.count && list.count < STEPS_MAX; i++) {
                Step s = fresh.items[i];
                if (s.rung != last || !is_sent_once(scene->policy, &s) ||
                    (s.why != RECIPIENT_OWNER && steps_have(&notified, s.rung, s.recipient)))
                        continue;
                s.due_at = reader_time(scene, &s, at);
                list.items[list.count++] = s;
        }
        return list;
}

WallTime ladder_pause_end(const LadderScene *scene)
{
        WallTime end = ladder_delay_from(scene, scene->policy->attempt_pause, scene->now);
        return ladder_next_at_work(scene, scene->owner, end);
}

bool ladder_allows_appointment(const LadderScene *scene, WallTime at)
{
        const Zone *zone = party_zone(scene->owner);
        Civil asked = zone_local(zone, at);
        Civil last = zone_local(zone, ladder_delay_from(scene, scene->policy->appointment_within, scene->now));
        return civil_days(asked.year, asked.month, asked.day) <= civil_days(last.year, last.month, last.day);
}

static StepList ladder_wait(const LadderScene *scene, const Case *c, WallTime until, bool only_reminders, Arena *arena)
{
        StepList list = { arena_array(arena, Step, c->steps.count + 1), 0 };
        for (size_t i = 0; i < c->steps.count; i++)
                if (!step_is_retry_reminder(&c->steps.items[i]))
                        list.items[list.count++] = c->steps.items[i];

        for (size_t i = 0; i < list.count; i++) {
                Message message = list.items[i].message;
                if (only_reminders ? message == MESSAGE_REMINDER
                                   : message != MESSAGE_ALERT && message != MESSAGE_JOINED)
                        step_not_before(scene, &list.items[i], until);
        }
        steps_order_help(scene, &list);
        return list;
}

StepList ladder_pause(const LadderScene *scene, const Case *c, WallTime until, Arena *arena)
{
        return ladder_wait(scene, c, until, false, arena);
}

StepList ladder_hold_reminders(const LadderScene *scene, const Case *c, WallTime until, Arena *arena)
{
        return ladder_wait(scene, c, until, true, arena);
}

StepList ladder_retime(const LadderScene *scene, const Case *c, Arena *arena)
{
        StepList list = steps_copy(c->steps, 0, arena);
        bool was_moved = wall_is_set(c->paused_until) || c->follow_ups.count > 0;
        for (Step *s = list.items; s < list.items + list.count; s++) {
                if (s->due_at.us <= scene->now.us)
                        continue;
                bool is_first = s->rung < scene->policy->rung_count && s->occurrence == 0 && s->message != MESSAGE_ALERT;
                WallTime t = is_first ? ladder_delay_from(scene, scene->policy->ladder[s->rung].after, c->submitted_at)
                                      : s->due_at;
                s->due_at = reader_time(scene, s, wall_later(t, was_moved ? s->due_at : scene->now));
        }
        return list;
}

/* A case that waits for the shift of its absent owner has no substitute who could be reminded of the call. */
static void steps_wait_for_owners_shift(const LadderScene *scene, const Case *c, StepList *list)
{
        const WallTime back_at = case_shift_after_absence(c, scene->absences, scene->now);
        if (!wall_before(back_at, case_call_by(c)))
                return;
        for (Step *s = list->items; s < list->items + list->count; s++)
                if (s->message == MESSAGE_REMINDER && !step_is_about_the_owner(s))
                        step_not_before(scene, s, back_at);
}

static WallTime step_limit(const LadderScene *scene, const Case *c, const Step *s)
{
        if (step_is_retry_reminder(s))
                return scene->window_ends_at;
        if (s->rung >= scene->policy->rung_count) /* an update */
                return wall_add(scene->now, SPAN_HOUR);
        const Rung *rung = &scene->policy->ladder[s->rung];
        WallTime t = wall_later(ladder_delay_from(scene, rung->after, scene->submitted_at), scene->now);
        if (s->message == MESSAGE_ALERT && s->occurrence == 0)
                return c->cover.why == COVER_BUDGET ? ladder_next_at_work(scene, scene->owner, wall_add(t, SPAN_DAY)) : t;
        const bool may_wait_for_retry = c->attempts > 0 && !step_asks_owner_to_call(s);
        if (step_is_about_the_owner(s) || may_wait_for_retry || t.us == scene->now.us)
                t = wall_later(t, ladder_delay_from(scene, scene->policy->least_notice, ladder_next_at_work(scene, scene->owner, scene->now)));
        if (s->message == MESSAGE_REMINDER && follow_up_last(c->follow_ups, FOLLOW_UP_CALL))
                t = wall_later(t, scene->window_ends_at);
        if (s->occurrence > 0 && rung->repeats)
                t = wall_later(t, repeat_time(scene, s, rung));
        return wall_later(t, c->paused_until);
}

StepList ladder_limits(const LadderScene *scene, const Case *c, Arena *arena)
{
        StepList list = steps_copy(c->steps, 0, arena);
        for (Step *s = list.items; s < list.items + list.count; s++)
                s->due_at = reader_time(scene, s, step_limit(scene, c, s));
        steps_wait_for_owners_shift(scene, c, &list);
        steps_wait_for_mornings(scene, &list);
        steps_order_help(scene, &list);
        return list;
}

void ladder_delay_alert(const LadderScene *scene, StepList steps, WallTime until)
{
        for (size_t i = 0; i < steps.count; i++) {
                Step *s = &steps.items[i];
                const Person *reader = is_owner_alert(s->message, s->why)
                                               ? roster_person(scene->roster, s->recipient, scene->now)
                                               : NULL;
                if (reader)
                        s->due_at = ladder_next_at_work(scene, (Party){ reader }, wall_later(s->due_at, until));
        }
}

StepList ladder_tell_alert_failed(const LadderScene *scene, StepList waiting, Arena *arena)
{
        StepList notices = { arena_array(arena, Step, waiting.count), 0 };
        int next = RUNGS_MAX;
        for (size_t i = 0; i < waiting.count; i++)
                if (step_is_escalation(&waiting.items[i]))
                        next = MIN_OF(next, (int)waiting.items[i].rung);
        for (size_t i = 0; i < waiting.count; i++) {
                Step s = waiting.items[i];
                if (s.rung != next || !step_is_escalation(&s))
                        continue;
                s.message = MESSAGE_ALERT_FAILED;
                s.occurrence = next;
                s.due_at = reader_time(scene, &s, scene->now);
                if (wall_before(s.due_at, waiting.items[i].due_at))
                        notices.items[notices.count++] = s;
        }
        return notices;
}

/* The step is for the manager, and was planned for somebody else while that post was vacant. */
static bool replaces_manager(const LadderScene *scene, const Step *s)
{
        const Rung *rung = s->rung < scene->policy->rung_count ? &scene->policy->ladder[s->rung] : NULL;
        unsigned kinds = 0;
        for (size_t i = 0; rung && i < rung->tell_count; i++)
                kinds |= 1U << rung->tell[i].kind;
        return (s->why == RECIPIENT_DIRECTOR || s->why == RECIPIENT_CATCH_ALL) && kinds & 1U << RECIPIENT_MANAGER &&
               !(kinds & 1U << s->why);
}

/* Its recipient has left, or is no longer the owner's manager or director, or a member of the group that owns the case. */
static bool is_outdated(const LadderScene *scene, const Step *s)
{
        if (!is_channel(s->recipient) && !roster_person(scene->roster, s->recipient, scene->now))
                return true;
        if (s->why == RECIPIENT_OWNER && scene->owner.group)
                return !group_has(scene->owner.group, s->recipient);
        if (replaces_manager(scene, s) && roster_has(scene->roster, party_manager(scene->owner), scene->now))
                return true;
        if (s->why != RECIPIENT_MANAGER && s->why != RECIPIENT_DIRECTOR)
                return false;
        const Text id = s->why == RECIPIENT_MANAGER ? roster_manager(scene->roster, scene->owner, scene->now)
                                                    : roster_director(scene->roster, scene->owner, scene->now);
        return !text_equal(id, s->recipient) && !group_has(roster_group(scene->roster, id), s->recipient);
}

/* Their rung goes to whom it names today, at the time that it has; who has it already is not told twice. */
static void step_replace(const LadderScene *scene, const Step *gone, StepList today, StepList *list)
{
        for (size_t i = 0; i < today.count; i++) {
                Step s = today.items[i];
                if (s.rung != gone->rung || s.message != gone->message || steps_have(list, s.rung, s.recipient) ||
                    list->count == STEPS_MAX)
                        continue;
                if (s.why == RECIPIENT_OWNER && gone->why != RECIPIENT_OWNER) /* The owner has had this step. */
                        continue;
                s.occurrence = gone->occurrence;
                s.again_at = WALL_NONE;
                s.due_at = reader_time(scene, &s, gone->due_at);
                list->items[list->count++] = s;
        }
}

/* The waiting steps; the outdated ones go to others. */
static StepList steps_today(const LadderScene *scene, const Case *c, Arena *arena)
{
        size_t gone = 0;
        for (size_t i = 0; i < c->steps.count; i++)
                gone += is_outdated(scene, &c->steps.items[i]);
        if (gone == 0 || scene->holds)
                return steps_copy(c->steps, 0, arena);
        StepList today = ladder_plan(scene, arena);
        StepList list = { arena_array(arena, Step, c->steps.count + today.count + 1), 0 };
        for (size_t i = 0; i < c->steps.count; i++)
                if (!is_outdated(scene, &c->steps.items[i]))
                        list.items[list.count++] = c->steps.items[i];
        for (size_t i = 0; i < c->steps.count; i++)
                if (is_outdated(scene, &c->steps.items[i]))
                        step_replace(scene, &c->steps.items[i], today, &list);
        return list;
}

/* What a silence has held is not late, and wakes nobody: its end may be at midnight. */
static void steps_release(const LadderScene *scene, StepList *list, WallTime end)
{
        for (size_t i = 0; i < list->count; i++) {
                Step *s = &list->items[i];
                const Person *reader = roster_person(scene->roster, s->recipient, scene->now);
                if (wall_before(s->due_at, end))
                        s->due_at = reader ? attended_time(scene, reader, s, end) : end;
        }
}

/* An alert that was put off by ladder_delay_alert(), and whose case has turned critical since. */
static void steps_hurry_alert(const LadderScene *scene, StepList *list)
{
        for (size_t i = 0; i < list->count; i++) {
                Step *s = &list->items[i];
                if (!is_owner_alert(s->message, s->why) || s->rung >= scene->policy->rung_count || s->occurrence > 0)
                        continue;
                WallTime due = ladder_delay_from(scene, scene->policy->ladder[s->rung].after, scene->submitted_at);
                s->due_at = wall_earlier(s->due_at, reader_time(scene, s, wall_later(due, scene->now)));
        }
}

/* Steps that fall due together become one message, that of the latest step in the policy. */
static void steps_collapse_overtaken(const LadderScene *scene, StepList *list)
{
        for (size_t i = 0; i < list->count; i++) {
                const Step *missed = &list->items[i];
                if (missed->message != MESSAGE_WINDOW_MISSED || wall_before(scene->now, missed->due_at))
                        continue;
                for (Step *s = list->items; s < list->items + list->count; s++)
                        if (s->rung < MIN_OF((size_t)missed->rung, scene->policy->rung_count) && text_equal(s->recipient, missed->recipient) &&
                            rung_can_be_overtaken(&scene->policy->ladder[s->rung]))
                                s->due_at = wall_earlier(s->due_at, missed->due_at);
        }
}

StepList ladder_refit(const LadderScene *scene, const Case *c, AlertState alert, WallTime told_at, Arena *arena)
{
        StepList list = steps_today(scene, c, arena);
        if (c->severity == SEVERITY_CRITICAL && c->cover.why != COVER_NONE && !wall_is_set(c->silenced_until))
                steps_hurry_alert(scene, &list);
        if (c->silence != 0 && !scene->holds && !silence_find(scene->silences, scene->roster, c, scene->now))
                steps_release(scene, &list, wall_earlier(c->silenced_until, scene->now));
        if (scene->holds)
                ; /* nothing is moved by a time that may be wrong */
        else if (alert == ALERT_ACCEPTED)
                steps_give_notice(scene, &list, wall_is_set(c->notice_from) ? c->notice_from : told_at);
        if (!scene->holds)
                steps_wait_for_owners_shift(scene, c, &list);
        steps_settle(scene, &list);
        if (!scene->holds)
                steps_collapse_overtaken(scene, &list);
        return list;
}

/* ---- the start of a retry ---------------------------------------------------------------------------------------- */

WallTime ladder_early_retry_time(const LadderScene *scene, const Case *c, WallTime tried_at)
{
        const Hours hours = ladder_hours(scene, scene->owner);
        const Zone *zone = party_zone(scene->owner);
        const bool was_retry = wall_is_set(c->retry_at) && !wall_before(tried_at, c->retry_at) &&
                               !text_is(c->last_attempt_result, "bounced");
        if (was_retry || c->appointments > 0 || !wall_before(tried_at, c->window_ends_at))
                return WALL_NONE;
        const Span left = hours_between(&hours, zone, tried_at, c->window_ends_at);
        if (left.us < MIN_OF(SPAN_HOUR.us / 2, delay_nominal(scene->policy->window).us / 4))
                return WALL_NONE;
        const Span wait = { left.us - MIN_OF(left.us / 2, SPAN_HOUR.us) };
        const WallTime at = hours_next_open(&hours, zone, hours_add(&hours, zone, tried_at, wait));
        return wall_before(at, ladder_pause_end(scene)) ? at : WALL_NONE;
}

void ladder_add_retry_reminder(const LadderScene *scene, const Case *c, WallTime retry_at, StepList *steps, Arena *arena)
{
        if (c->mode != MODE_LIVE || !wall_is_set(retry_at) || !wall_before(scene->now, retry_at))
                return;
        const FollowUp *planned = follow_up_last(c->follow_ups, FOLLOW_UP_CALL);
        if (planned && wall_before(scene->now, planned->due_at))
                return;
        Plan p = { .scene = scene, .arena = arena, .kept_for_later = steps->count };
        const Step reminder = { .rung = RUNG_NONE, .why = RECIPIENT_OWNER, .message = MESSAGE_REMINDER, .due_at = retry_at };
        (void)plan_party(&p, scene->owner, reminder, true);
        steps_append(steps, p.list, arena);
}

static WallTime retry_notice_end(const LadderScene *scene, WallTime starts_at)
{
        const WallTime at_work = ladder_next_at_work(scene, scene->owner, starts_at);
        return ladder_delay_from(scene, scene->policy->least_notice, at_work);
}

/* Returns whether a step is due that would leave the owner no time for the retry, because both have waited for the end
 * of the same pause. Only attempt.at_most attempts pause the escalation, which bounds the delay (guarantee L5). */
static bool retry_collides_with_step(const LadderScene *scene, const Case *c, StepList steps)
{
        const WallTime starts_at = call_retry_starts_at(c);
        if (!wall_is_set(starts_at) || starts_at.us != c->paused_until.us)
                return false;
        if (call_progress(c, scene->now).stage == CALL_APPOINTMENT_UNRECORDED) /* Its result is awaited, not a retry. */
                return false;

        const WallTime notice_end = retry_notice_end(scene, starts_at);
        for (const Step *s = steps.items; s < steps.items + steps.count; s++) {
                if (step_asks_owner_to_call(s) || wall_before(scene->now, s->due_at))
                        continue;
                const bool has_waited_for_pause = !wall_before(reader_time(scene, s, starts_at), s->due_at);
                if (has_waited_for_pause && wall_before(s->due_at, notice_end))
                        return true;
        }
        return false;
}

static bool steps_may_leave(const LadderScene *scene, const Case *c, const CaseEvent *due)
{
        if (due->alert != ALERT_ACCEPTED || scene->holds)
                return false;
        return !silence_find(scene->silences, scene->roster, c, scene->now);
}

void ladder_remind_of_retry(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *due)
{
        if (!steps_may_leave(scene, c, due))
                return;

        const bool delays_steps = c->attempts <= scene->policy->attempts_max;
        for (Step *s = due->steps.items; s < due->steps.items + due->steps.count; s++)
                if (delays_steps && s->message != MESSAGE_ALERT && !step_asks_owner_to_call(s))
                        step_not_before(scene, s, retry_notice_end(scene, scene->now));
        steps_settle(scene, &due->steps);

        /* Whoever gets another message about the case now needs no reminder. */
        StepList reminders = ladder_tell_owner(scene, MESSAGE_REMINDER, arena);
        for (const Step *s = due->steps.items; s < due->steps.items + due->steps.count; s++)
                if (!wall_before(scene->now, s->due_at))
                        reminders = steps_without(reminders, s->recipient);
        for (size_t i = 0; i < due->tells.count; i++)
                if (due->tells.items[i].message == MESSAGE_DID_YOU_MEET)
                        reminders = steps_without(reminders, due->tells.items[i].recipient);
        steps_append(&due->tells, reminders, arena);
}

/* ---- the clock --------------------------------------------------------------------------------------------------- */

CaseEvent ladder_due(const LadderScene *scene, const Case *c, AlertState alert, WallTime told_at, Arena *arena)
{
        CaseEvent event = {
                .kind = EVENT_DUE,
                .engine = CASE_ENGINE,
                .at = scene->now,
                .by = TEXT(AUTHOR_CLOCK),
                .has_steps = true,
                .steps = ladder_refit(scene, c, alert, told_at, arena),
                .holds = scene->holds,
                .alert = alert,
                .told_at = told_at,
        };
        follow_ups_ask(scene, c, arena, &event);
        if (retry_collides_with_step(scene, c, event.steps))
                ladder_remind_of_retry(scene, c, arena, &event);
        return event;
}

/* ---- news ------------------------------------------------------------------------------------------------------- */

StepList ladder_tell_owner(const LadderScene *scene, Message message, Arena *arena)
{
        Plan p = { .scene = scene, .arena = arena };
        Step step = { .why = RECIPIENT_OWNER, .message = message, .due_at = scene->now };
        (void)plan_party(&p, scene->owner, step, true);
        return p.list;
}

StepList ladder_alert_owner(const LadderScene *scene, Message message, Arena *arena)
{
        Plan p = { .scene = scene, .arena = arena, .any_time = policy_alerts_any_time(scene->policy) };
        (void)plan_party(&p, scene->owner, (Step){ .why = RECIPIENT_OWNER, .message = message, .due_at = scene->now }, true);
        return p.list;
}

StepList ladder_tell_news(const LadderScene *scene, const Case *c, Severity severity, Arena *arena)
{
        Plan p = { .scene = scene, .arena = arena };
        Step step = { .rung = RUNG_NONE, .why = RECIPIENT_OWNER, .message = MESSAGE_JOINED, .due_at = scene->now };
        if (severity <= c->severity && wall_is_set(c->news_at))
                step.due_at = wall_later(scene->now, wall_add(c->news_at, SPAN_HOUR));
        (void)plan_party(&p, scene->owner, step, true);
        return p.list;
}

StepList ladder_tell(const LadderScene *scene, Text recipient, RecipientKind why, Message message, Arena *arena)
{
        Plan p = { .scene = scene, .arena = arena };
        Step step = { .why = why, .message = message, .recipient = recipient, .due_at = scene->now };
        if (is_channel(recipient))
                plan_add(&p, step);
        else
                (void)plan_id(&p, recipient, step);
        return p.list;
}

StepList ladder_tell_above(const LadderScene *scene, Message message, Arena *arena)
{
        Plan p = { .scene = scene, .arena = arena };
        plan_above(&p, RECIPIENT_MANAGER, (Step){ .why = RECIPIENT_MANAGER, .message = message, .due_at = scene->now });
        return p.list;
}

StepList ladder_tell_channels(const LadderScene *scene, Message message, Arena *arena)
{
        Plan p = { .scene = scene, .arena = arena };
        for (size_t i = 0; i < scene->policy->rung_count; i++) {
                const Rung *rung = &scene->policy->ladder[i];
                Step step = { .why = RECIPIENT_CHANNEL, .message = message, .due_at = scene->now };
                for (size_t j = 0; j < rung->tell_count; j++)
                        if (rung->message == MESSAGE_ALERT && rung->tell[j].kind == RECIPIENT_CHANNEL)
                                plan_channel(&p, rung->tell[j].name, step);
        }
        return p.list;
}

StepList steps_without(StepList list, Text id)
{
        size_t kept = 0;
        for (size_t i = 0; i < list.count; i++)
                if (!text_equal(list.items[i].recipient, id))
                        list.items[kept++] = list.items[i];
        list.count = kept;
        return list;
}

void event_notify_above(CaseEvent *event, const LadderScene *scene, Message message, Arena *arena)
{
        StepList above = steps_without(ladder_tell_above(scene, message, arena), event->by);
        for (size_t i = 0; i < event->tells.count; i++)
                above = steps_without(above, event->tells.items[i].recipient);
        steps_append(&event->tells, above, arena);
}

void event_steps(CaseEvent *event, StepList steps)
{
        event->has_steps = true;
        event->steps = steps;
}
