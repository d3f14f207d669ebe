/* roster.c - people, absences or calendars have changed: open cases follow, a page of them in each turn. And the same
 * said beforehand, for a reload (promise S9). */
#include <errno.h>

#include "base/number_set.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "cases/transfer.h"
#include "outbox/reviewer.h"
#include "jobs/address_changes.h"
#include "jobs/jobs.h"
#include "message/wording.h"
#include "store/case_scan.h"
#include "store/cases.h"
#include "store/meta.h"
#include "store/people.h"
#include "txn/scheduler.h"
#include "cases/substitute_notice.h"
#include "vacancy_notice.h"

enum {
        CASES_AT_ONCE = 512, /* a turn */
        PLANNED_MAX = 1000,  /* cases that a reload looks at beforehand, while alerts wait ... */
        SHOWN_MAX = 20,      /* ... and names */
};
static const char CALENDARS[] = "calendars"; /* in the store's meta: the marks, with a space behind each */

typedef struct RosterJob {
        WallTime at; /* the next departure or absence after the last round; unset: a round is due */
        WallTime began_at;
        CasePlace after;     /* progress of the current round */
        NumberSet calendars; /* hashes of the calendars from which due times were computed */
        bool has_new_calendar;
} RosterJob;

/* ---- calendars -------------------------------------------------------------------------------------------------- */

/* Persons, then groups; nobody where a row is not in force. */
static Party party_of(const Roster *roster, size_t i, WallTime now)
{
        if (i >= roster->person_count)
                return (Party){ .group = &roster->groups[i - roster->person_count] };
        const Person *p = &roster->persons[i];
        return (Party){ !wall_before(now, p->from) && wall_before(now, p->until) ? p : NULL };
}

static int64_t mark_of(Party p)
{
        return party_is_somebody(p) ? (party_hours(p)->mark ^ (int64_t)(text_hash(p.person ? person_key(p.person) : p.group->id) >> 1)) | 1 : 1;
}

static bool has_new_calendar(const Txn *tx, RosterJob *job, Text id)
{
        Party p = roster_party(&tx->config->roster, id, tx->now);
        return party_is_somebody(p) && !number_set_has(&job->calendars, mark_of(p));
}

static Text calendars_text(const Txn *tx, const Roster *roster)
{
        Buffer b = buffer_in(tx->arena);
        for (size_t i = 0; i < roster->person_count + roster->group_count; i++)
                buffer_putf(&b, "%lld ", (long long)mark_of(party_of(roster, i, tx->now)));
        return buffer_text(&b);
}

static void calendars_compare(Txn *tx, RosterJob *job, Text kept)
{
        const Roster *roster = &tx->config->roster;
        int64_t mark;
        number_set_clear(&job->calendars);
        number_set_add(&job->calendars, 1);
        for (Text word; text_split(&kept, ' ', &word);)
                if (text_integer(word, &mark) && mark > 0)
                        number_set_add(&job->calendars, mark);
        job->has_new_calendar = false;
        for (size_t i = 0; i < roster->person_count + roster->group_count; i++)
                job->has_new_calendar |= !number_set_has(&job->calendars, mark_of(party_of(roster, i, tx->now)));
}

/* 1: a step moves; the event does it, and names the first in the owner's time. */
static int retime_resolve(Txn *tx, RosterJob *job, const Subject *s, CaseEvent *ret)
{
        AlertState alert;
        WallTime told_at;
        bool is_new = has_new_calendar(tx, job, s->c.owner);
        for (size_t i = 0; i < s->c.steps.count && !is_new; i++)
                is_new = has_new_calendar(tx, job, s->c.steps.items[i].recipient);
        int r = is_new ? case_alert_state(tx, &s->c, &alert, &told_at) : 0;
        if (r < 0 || !is_new)
                return r;
        Case moved = s->c;
        moved.steps = ladder_retime(&s->scene, &s->c, tx->arena);
        const StepList was = ladder_refit(&s->scene, &s->c, alert, told_at, tx->arena);
        const Reader owner = { party_zone(s->scene.owner) };
        *ret = ladder_due(&s->scene, &moved, alert, told_at, tx->arena);
        ret->by = TEXT(AUTHOR_CALENDAR);
        for (size_t i = 0; i < MIN_OF(was.count, ret->steps.count) && !ret->choice.data; i++) {
                const Step *old = &was.items[i], *new = &ret->steps.items[i];
                if (old->due_at.us != new->due_at.us)
                        ret->choice = arena_join(
                                tx->arena, text_from(message_kind(old->message)->description), TEXT(" to "), old->recipient,
                                TEXT(": "), wording_time(tx->arena, &owner, tx->now, new->due_at, DAY_NEAR),
                                TEXT(", not "), wording_time(tx->arena, &owner, tx->now, old->due_at, DAY_NEAR));
        }
        return ret->choice.data != NULL;
}

static int case_retime(Txn *tx, RosterJob *job, int64_t number)
{
        Subject s;
        CaseEvent event;
        CaseOutcome outcome;
        ArenaMark start = arena_mark(tx->arena);
        int r = subject_load(tx, number, false, &s);
        if (r < 0)
                return r;
        r = retime_resolve(tx, job, &s, &event);
        if (r > 0)
                r = case_apply(tx, &s, &event, &outcome);
        subject_done(&s);
        arena_rewind(tx->arena, start);
        return r;
}

/* ---- the round -------------------------------------------------------------------------------------------------- */

static int round_begin(Txn *tx, RosterJob *job)
{
        Text kept;
        int r = store_meta_get(tx->store, CALENDARS, tx->arena, &kept);
        if (r < 0)
                return r;
        calendars_compare(tx, job, kept);
        job->began_at = tx->now;
        r = session_reload(tx->session, STALE_ABSENCES);
        if (r >= 0)
                r = vacancies_notify(tx);
        return r < 0 ? r : address_changes_follow(tx);
}

/* Cases of leavers whose customer was reached. 1: there may be more. */
static int reached_hand_over(Txn *tx)
{
        Text owner = TEXT("");
        int r;
        while ((r = store_owner_after(tx->store, owner, tx->arena, &owner)) >= 0) {
                Case *cases, after = { 0 };
                int count = owner_is_gone(tx, owner)
                                    ? store_cases_of_owner(tx->store, owner, CASES_AT_ONCE, tx->arena, &cases)
                                    : 0;
                r = MIN_OF(count, 0);
                for (int i = 0; i < count && r >= 0; i++)
                        r = case_on_timer(tx, cases[i].number);
                if (r >= 0 && count > 0)
                        r = store_case_load(tx->store, cases[0].number, tx->arena, &after);
                if (r < 0 || (count > 0 && !text_equal(after.owner, owner)))
                        return r < 0 ? r : 1;
        }
        return r == -ENOENT ? 0 : r;
}

/* The next one is when somebody leaves, goes away or is back; also if that was while this one went on. */
static int round_end(Txn *tx, RosterJob *job)
{
        const Roster *roster = &tx->config->roster;
        job->after = (CasePlace){ 0 };
        job->at = absences_next_change(session_absences(tx->session), job->began_at);
        job->at = wall_earlier(job->at, address_changes_next_joiner(tx->config, job->began_at));
        job->at = wall_earlier(job->at, substitutes_next_day_off(roster, job->began_at));
        for (size_t i = 0; i < roster->person_count; i++)
                if (wall_before(job->began_at, roster->persons[i].until))
                        job->at = wall_earlier(job->at, roster->persons[i].until);
        int r = job->has_new_calendar ? store_meta_set(tx->store, CALENDARS, calendars_text(tx, roster)) : 0;
        if (r >= 0)
                r = reviews_cover(tx);
        if (r >= 0)
                r = former_owner_notices_reschedule(tx);
        if (r >= 0)
                r = leavers_work_transfer_all(tx);
        return r < 0 ? r : substitutes_notify(tx);
}

/* By a clock in doubt nobody has left: all are looked at again when that is over. */
static int roster_run(Txn *tx, void *state)
{
        RosterJob *job = state;
        if (tx->config != session_config(tx->session)) /* a batch from before the reload */
                job->at = wall_later(job->at, wall_add(tx->now, SPAN_SECOND));
        if (job->at.us > tx->now.us)
                return 0;
        CaseOwner *cases;
        int r = job->after.number == 0 ? round_begin(tx, job) : 0;
        int count = r < 0 ? r : store_case_owners(tx->store, job->after, CASES_AT_ONCE, tx->arena, &cases);
        r = MIN_OF(count, 0);
        const MonoTime end = txn_slice(tx);
        bool is_cut = false;
        for (int i = 0; i < count && r >= 0 && !is_cut; i++) {
                is_cut = slice_is_over(end);
                job->after = cases[i].place;
                if (handover_is_possible(tx, cases[i].owner, cases[i].away))
                        r = case_on_timer(tx, cases[i].place.number);
                if (r >= 0 && job->has_new_calendar)
                        r = case_retime(tx, job, cases[i].place.number);
        }
        if (r >= 0)
                r = count == CASES_AT_ONCE || is_cut ? 1 : reached_hand_over(tx);
        tx->batch->result.has_more |= r > 0;
        return r == 0 ? round_end(tx, job) : MIN_OF(r, 0);
}

/* ---- beforehand ------------------------------------------------------------------------------------------------- */

static int case_plan(Txn *tx, RosterJob *job, int64_t number, Text owner, WallTime at, Buffer *lines,
                     RosterPlan *change)
{
        Subject s;
        Party heir;
        CaseEvent event = { 0 };
        Txn then = *tx;
        then.now = at;
        int r = subject_load(tx, number, false, &s);
        if (r < 0)
                return r;
        s.c.owner = owner; /* differs if their ID passes to somebody else */
        r = handover_resolve(&then, &s, &event, &heir);
        if (r >= 0 && party_is_somebody(heir)) {
                Text when = wording_time(tx->arena, &(Reader){ party_zone(s.scene.owner) }, tx->now,
                                         at.us > tx->now.us ? at : WALL_NONE, DAY_NEAR);
                if (++change->handed <= SHOWN_MAX)
                        buffer_putf(lines, "  #%lld from " TEXT_F " to " TEXT_F "%s" TEXT_F "\n", (long long)number,
                                    TEXT_ARG(s.c.owner), TEXT_ARG(party_id(heir)), when.data ? ", " : "",
                                    TEXT_ARG(when));
        } else if (r >= 0 && (r = retime_resolve(tx, job, &s, &event)) > 0 && ++change->retimed <= SHOWN_MAX) {
                buffer_putf(lines, "  #%lld " TEXT_F "\n", (long long)number, TEXT_ARG(event.choice));
        }
        subject_done(&s);
        return MIN_OF(r, 0);
}

/* The database has their previous ID until the reload. */
static bool is_renumbered(const Txn *tx, const Roster *before, Text id)
{
        const Text next = roster_id_in(&tx->config->roster, before, id);
        return !text_equal(next, id) && roster_person_last(&tx->config->roster, next, WALL_NEVER);
}

/* When their cases would go to others; unset: they stay, as far as this reload is concerned. */
static WallTime parting_at(Txn *tx, const Roster *before, Party was)
{
        const Text id = roster_id_in(&tx->config->roster, before, party_id(was));
        const Person *is = roster_person(&tx->config->roster, id, tx->now);
        if (handover_is_possible(tx, id, TEXT_NONE))
                return tx->now;
        bool has_catch_all = is && roster_has(&tx->config->roster, party_id(txn_catch_all(tx)), is->until);
        return has_catch_all && was.person && wall_before(is->until, was.person->until) ? is->until : WALL_NONE;
}

/* Those who leave first, then those who have a new calendar, then all whose cases may tell one of these. */
static int owners_plan(Txn *tx, RosterJob *job, const Roster *before, Buffer *lines, RosterPlan *change)
{
        int left = PLANNED_MAX, r = 0;
        for (int pass = 0; pass < (job->has_new_calendar ? 3 : 1); pass++)
                for (size_t i = 0; i < before->person_count + before->group_count && left > 0 && r >= 0; i++) {
                        Party was = party_of(before, i, tx->now);
                        if (party_is_somebody(was) && is_renumbered(tx, before, party_id(was)))
                                continue;
                        WallTime at = party_is_somebody(was) ? parting_at(tx, before, was) : WALL_NONE;
                        Case *cases;
                        if (!party_is_somebody(was) || pass != (wall_is_set(at)                            ? 0
                                                                : has_new_calendar(tx, job, party_id(was)) ? 1
                                                                                                           : 2))
                                continue;
                        arena_reset(tx->arena);
                        int count = r = store_cases_of_owner(tx->store, party_id(was), (size_t)left, tx->arena, &cases);
                        const Text owner = roster_id_in(&tx->config->roster, before, party_id(was));
                        for (int j = 0; j < count && r >= 0; j++, left--)
                                r = case_plan(tx, job, cases[j].number, owner, wall_later(at, tx->now), lines, change);
                }
        change->is_more = left == 0;
        return MIN_OF(r, 0);
}

static int commitment_plan(Txn *tx, const Roster *before, const Case *c, const FollowUp *f, Buffer *lines, RosterPlan *change)
{
        const Party keeper = roster_party(before, f->who, tx->now);
        const bool moves_with_case = c->state != CASE_CLOSED && text_equal(c->owner, f->who);
        if ((f->kind != FOLLOW_UP_COMMITMENT && !f->is_appointment) || moves_with_case || !party_is_somebody(keeper) ||
            is_renumbered(tx, before, f->who))
                return 0;
        Txn then = *tx;
        Party heir = { 0 };
        then.now = wall_later(parting_at(tx, before, keeper), tx->now);
        FollowUp kept = *f;
        Case next = *c;
        kept.who = roster_id_in(&tx->config->roster, before, f->who);
        next.owner = roster_id_in(&tx->config->roster, before, c->owner);
        const int r = leavers_work_preview(&then, &next, &kept, &heir);
        if (r >= 0 && party_is_somebody(heir) && ++change->commitments <= SHOWN_MAX)
                buffer_putf(lines, "  #%lld %s from " TEXT_F " to " TEXT_F "\n", (long long)c->number,
                            f->is_appointment ? "appointment" : "commitment", TEXT_ARG(kept.who), TEXT_ARG(party_id(heir)));
        return r;
}

static int commitments_plan(Txn *tx, const Roster *before, Buffer *lines, RosterPlan *change)
{
        Case *cases = NULL;
        const int count = store_work_with_follow_ups(tx->store, tx->arena, &cases);
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                for (size_t j = 0; j < cases[i].follow_ups.count && r >= 0; j++)
                        r = commitment_plan(tx, before, &cases[i], &cases[i].follow_ups.items[j], lines, change);
        return r;
}

/* Reads through a second session on the same connection, which has the next configuration. */
int roster_plan(Session *session, const Config *next, WallTime now, Arena *arena, RosterPlan *ret)
{
        const Roster *before = &session_config(session)->roster;
        CLEANUP(session_freep) Session *preview = session_new(session_store(session), session_channels(session));
        session_configure(preview, next);
        Txn tx = txn_new(preview, session_scratch(session), now);
        Buffer lines = buffer_in(arena);
        RosterJob job = { 0 };
        *ret = (RosterPlan){ 0 };
        calendars_compare(&tx, &job, calendars_text(&tx, before));
        int r = session_reload(preview, 0);
        if (r >= 0)
                r = owners_plan(&tx, &job, before, &lines, ret);
        if (r >= 0)
                r = commitments_plan(&tx, before, &lines, ret);
        const int64_t counts[] = { ret->handed, ret->retimed, ret->commitments };
        int64_t hidden = 0;
        for (size_t i = 0; i < COUNT_OF(counts); i++)
                hidden += MAX_OF(counts[i] - SHOWN_MAX, INT64_C(0));
        if (hidden > 0)
                buffer_putf(&lines, "  and %lld more\n", (long long)hidden);
        ret->lines = buffer_text(&lines);
        number_set_done(&job.calendars);
        (void)session_steal_store(preview);
        return r;
}

static void roster_reset(void *state, const Session *session UNUSED, unsigned stale UNUSED)
{
        RosterJob *job = state;
        *job = (RosterJob){ .calendars = job->calendars };
}

static void roster_done(void *state)
{
        number_set_done(&((RosterJob *)state)->calendars);
}

static int roster_next_due(Txn *tx UNUSED, void *state, WallTime *ret)
{
        *ret = ((const RosterJob *)state)->at;
        return 0;
}

const JobType ROSTER_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(RosterJob),
        .resets_on = STALE_ROLLBACK | STALE_RELOAD | STALE_TIME | STALE_ABSENCES,
        .next_due = roster_next_due,
        .run = roster_run,
        .reset = roster_reset,
        .done = roster_done,
};
