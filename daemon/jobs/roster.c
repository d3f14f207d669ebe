/* roster_turn.c - people, absences or calendars have changed: open cases follow, a page of them in each turn. And the same
 * said beforehand, for a reload (promise S9). */
#include <errno.h>

#include "cases/events.h"
#include "cases/owners.h"
#include "cluster/cluster.h"
#include "core/wording.h"
#include "engine/change.h"
#include "engine/in_force.h"

enum {
        CASES_AT_ONCE = 512, /* a turn */
        PLANNED_MAX = 1000,  /* cases that a reload looks at beforehand, while alerts wait ... */
        SHOWN_MAX = 20,      /* ... and names */
};
static const char CALENDARS[] = "calendars"; /* in the store's meta: the marks, with a space behind each */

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
        return party_is_somebody(p) ? (party_hours(p)->mark ^ (int64_t)(text_hash(party_id(p)) >> 1)) | 1 : 1;
}

static bool has_new_calendar(const Work *w, Text id)
{
        Party p = roster_party(&w->config->roster, id, w->now);
        return party_is_somebody(p) && !number_set_has(&w->turn->calendars, mark_of(p));
}

static Text calendars_text(const Work *w, const Roster *roster)
{
        Buffer b = buffer_in(w->arena);
        for (size_t i = 0; i < roster->person_count + roster->group_count; i++)
                buffer_putf(&b, "%lld ", (long long)mark_of(party_of(roster, i, w->now)));
        return buffer_text(&b);
}

static void calendars_compare(Work *w, Text kept)
{
        const Roster *roster = &w->config->roster;
        int64_t mark;
        number_set_clear(&w->turn->calendars);
        number_set_add(&w->turn->calendars, 1);
        for (Text word; text_split(&kept, ' ', &word);)
                if (text_integer(word, &mark) && mark > 0)
                        number_set_add(&w->turn->calendars, mark);
        w->turn->has_new_calendar = false;
        for (size_t i = 0; i < roster->person_count + roster->group_count; i++)
                w->turn->has_new_calendar |= !number_set_has(&w->turn->calendars, mark_of(party_of(roster, i, w->now)));
}

/* 1: a step moves; the event does it, and names the first in the owner's time. */
static int retime_resolve(Work *w, const Subject *s, CaseEvent *ret)
{
        AlertState alert;
        WallTime told_at;
        bool is_new = has_new_calendar(w, s->c.owner);
        for (size_t i = 0; i < s->c.steps.count && !is_new; i++)
                is_new = has_new_calendar(w, s->c.steps.items[i].recipient);
        int r = is_new ? work_alert(w, &s->c, &alert, &told_at) : 0;
        if (r < 0 || !is_new)
                return r;
        Case moved = s->c;
        moved.steps = ladder_retime(&s->scene, &s->c, alert, w->arena);
        const StepList was = ladder_refit(&s->scene, &s->c, alert, told_at, w->arena);
        const Reader owner = { party_zone(s->scene.owner) };
        *ret = ladder_due(&s->scene, &moved, alert, told_at, w->arena);
        ret->by = TEXT("calendar");
        for (size_t i = 0; i < MIN_OF(was.count, ret->steps.count) && !ret->choice.data; i++) {
                const Step *old = &was.items[i], *new = &ret->steps.items[i];
                if (old->due_at.us != new->due_at.us)
                        ret->choice = arena_join(
                                w->arena, text_from(message_text(old->message)), TEXT(" to "), old->recipient,
                                TEXT(": "), wording_time(w->arena, &owner, w->now, new->due_at, DAY_NEAR),
                                TEXT(", not "), wording_time(w->arena, &owner, w->now, old->due_at, DAY_NEAR));
        }
        return ret->choice.data != NULL;
}

static int case_retime(Work *w, int64_t number)
{
        Subject s;
        CaseEvent event;
        CaseOutcome outcome;
        ArenaMark start = arena_mark(w->arena);
        int r = subject_load(w, number, false, &s);
        if (r < 0)
                return r;
        r = retime_resolve(w, &s, &event);
        if (r > 0)
                r = work_decide(w, &s, &event, &outcome);
        subject_done(&s);
        arena_rewind(w->arena, start);
        return r;
}

/* ---- the round -------------------------------------------------------------------------------------------------- */

static int round_begin(Work *w)
{
        Text kept;
        int r = store_meta_get(w->store, CALENDARS, w->arena, &kept);
        if (r < 0)
                return r;
        calendars_compare(w, kept);
        w->turn->round_began_at = w->now;
        return turn_absences_refresh(w->turn);
}

/* Cases of leavers whose customer was reached. 1: there may be more. */
static int reached_hand_over(Work *w)
{
        Text owner = TEXT("");
        int r;
        while ((r = store_owner_after(w->store, owner, w->arena, &owner)) >= 0) {
                Case *cases, after = { 0 };
                int count = work_owner_is_gone(w, owner)
                                    ? store_cases_of_owner(w->store, owner, CASES_AT_ONCE, w->arena, &cases)
                                    : 0;
                r = MIN_OF(count, 0);
                for (int i = 0; i < count && r >= 0; i++)
                        r = work_due(w, cases[i].number);
                if (r >= 0 && count > 0)
                        r = store_case_load(w->store, cases[0].number, w->arena, &after);
                if (r < 0 || (count > 0 && !text_equal(after.owner, owner)))
                        return r < 0 ? r : 1;
        }
        return r == -ENOENT ? 0 : r;
}

/* The next one is when somebody leaves, goes away or is back; also if that was while this one went on. */
static int round_end(Work *w)
{
        const Roster *roster = &w->config->roster;
        Turn *turn = w->turn;
        turn->roster_after = (CasePlace){ 0 };
        turn->roster_at = absences_next_change(turn->absences, turn->round_began_at);
        for (size_t i = 0; i < roster->person_count; i++)
                if (wall_before(turn->round_began_at, roster->persons[i].until))
                        turn->roster_at = wall_earlier(turn->roster_at, roster->persons[i].until);
        return turn->has_new_calendar ? store_meta_set(w->store, CALENDARS, calendars_text(w, roster)) : 0;
}

/* By a clock in doubt nobody has left: all are looked at again when that is over. */
int work_roster(Work *w)
{
        Turn *turn = w->turn;
        if (work_holds(w))
                turn->roster_at = WALL_NEVER;
        if (w->config != turn->config) /* a batch from before the reload */
                turn->roster_at = wall_later(turn->roster_at, wall_add(w->now, SPAN_SECOND));
        if (turn->roster_at.us > w->now.us)
                return 0;
        CaseOwner *cases;
        int r = turn->roster_after.number == 0 ? round_begin(w) : 0;
        int count = r < 0 ? r : store_case_owners(w->store, turn->roster_after, CASES_AT_ONCE, w->arena, &cases);
        r = MIN_OF(count, 0);
        const MonoTime end = work_slice(w);
        bool is_cut = false;
        for (int i = 0; i < count && r >= 0 && !is_cut; i++) {
                is_cut = slice_is_over(end);
                turn->roster_after = cases[i].place;
                /* No time wakes one that is held: should the fate of its alert have been missed, it goes on here. */
                if (cases[i].is_held || work_may_hand_over(w, cases[i].owner, cases[i].away))
                        r = work_due(w, cases[i].place.number);
                if (r >= 0 && turn->has_new_calendar)
                        r = case_retime(w, cases[i].place.number);
        }
        if (r >= 0)
                r = count == CASES_AT_ONCE || is_cut ? 1 : reached_hand_over(w);
        w->batch->has_more |= r > 0;
        return r == 0 ? round_end(w) : MIN_OF(r, 0);
}

/* ---- beforehand ------------------------------------------------------------------------------------------------- */

static int case_plan(Work *w, int64_t number, WallTime at, Buffer *lines, Change *change)
{
        Subject s;
        Party heir;
        CaseEvent event = { 0 };
        Work then = *w;
        then.now = at;
        int r = subject_load(w, number, false, &s);
        if (r < 0)
                return r;
        r = work_heir(&then, &s, &event, &heir);
        if (r >= 0 && party_is_somebody(heir)) {
                Text when = wording_time(w->arena, &(Reader){ party_zone(s.scene.owner) }, w->now,
                                         at.us > w->now.us ? at : WALL_NONE, DAY_NEAR);
                if (++change->handed <= SHOWN_MAX)
                        buffer_putf(lines, "  #%lld from " TEXT_F " to " TEXT_F "%s" TEXT_F "\n", (long long)number,
                                    TEXT_ARG(s.c.owner), TEXT_ARG(party_id(heir)), when.data ? ", " : "",
                                    TEXT_ARG(when));
        } else if (r >= 0 && (r = retime_resolve(w, &s, &event)) > 0 && ++change->retimed <= SHOWN_MAX) {
                buffer_putf(lines, "  #%lld " TEXT_F "\n", (long long)number, TEXT_ARG(event.choice));
        }
        subject_done(&s);
        return MIN_OF(r, 0);
}

/* When their cases would go to others; unset: they stay, as far as this reload is concerned. */
static WallTime parting_at(Work *w, Party was)
{
        const Person *is = roster_person(&w->config->roster, party_id(was), w->now);
        if (work_may_hand_over(w, party_id(was), TEXT_NONE))
                return w->now;
        bool has_catch_all = is && roster_has(&w->config->roster, party_id(work_catch_all(w)), is->until);
        return has_catch_all && was.person && wall_before(is->until, was.person->until) ? is->until : WALL_NONE;
}

/* Those who leave first, then those who have a new calendar, then all whose cases may tell one of these. */
static int owners_plan(Work *w, const Roster *before, Buffer *lines, Change *change)
{
        int left = PLANNED_MAX, r = 0;
        for (int pass = 0; pass < (w->turn->has_new_calendar ? 3 : 1); pass++)
                for (size_t i = 0; i < before->person_count + before->group_count && left > 0 && r >= 0; i++) {
                        Party was = party_of(before, i, w->now);
                        WallTime at = party_is_somebody(was) ? parting_at(w, was) : WALL_NONE;
                        Case *cases;
                        if (!party_is_somebody(was) || pass != (wall_is_set(at)                      ? 0
                                                                : has_new_calendar(w, party_id(was)) ? 1
                                                                                                     : 2))
                                continue;
                        arena_reset(w->arena);
                        int count = r = store_cases_of_owner(w->store, party_id(was), (size_t)left, w->arena, &cases);
                        for (int j = 0; j < count && r >= 0; j++, left--)
                                r = case_plan(w, cases[j].number, wall_later(at, w->now), lines, change);
                }
        change->is_more = left == 0;
        return MIN_OF(r, 0);
}

int work_roster_plan(Work *w, const Config *before, Arena *arena, Change *change)
{
        /* A turn of its own, which only looks. */
        Turn next = { .store = w->store, .memory = arena };
        Buffer lines = buffer_in(arena);
        Work then = *w;
        then.turn = &next;
        calendars_compare(&then, calendars_text(w, &before->roster));
        int r = absences_read(w->store, w->config, arena, &next.absences);
        if (r >= 0)
                r = owners_plan(&then, &before->roster, &lines, change);
        number_set_done(&next.calendars);
        change->lines = buffer_text(&lines);
        return r;
}
