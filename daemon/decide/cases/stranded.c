#include "cases/stranded.h"

#include <errno.h>

#include "case/reschedule.h"
#include "cases/age.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "store/due.h"
#include "store/events.h"
#include "txn/scheduler.h"

#define TOLERANCE span_times(SPAN_DAY, 7)

static bool due_time_is_too_late(const LadderScene *scene, const Case *c, Arena *arena)
{
        CaseEvent event;
        CaseOutcome outcome;
        (void)reschedule_event_build(scene, c, arena, &event);
        case_step(c, &event, arena, &outcome);
        const WallTime earliest =
                c->silence != 0 ? wall_add(scene->now, span_times(SPAN_DAY, SILENCE_DAYS_MAX)) : scene->now;
        return wall_before(wall_add(wall_later(outcome.next.due_at, earliest), TOLERANCE), c->due_at);
}

/* Returns 1 if the case is stranded, 0 if not, or a negative errno. A held case is not, since it waits for its
 * alert. Nor is one whose due time fits the calendar of a former owner, who may have had longer holidays. */
static int case_due_time_is_missing_or_too_late(Txn *tx, const Subject *s)
{
        const Case *c = &s->c;
        if (!wall_is_set(c->due_at))
                return follow_up_last(c->follow_ups, FOLLOW_UP_RESOLUTION) ||
                       follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        if (c->is_held || !due_time_is_too_late(&s->scene, c, s->memory))
                return 0;
        EventRow *events = NULL;
        const int count = store_events(tx->store, c->number, PAGE_ALL, s->memory, &events);
        for (int i = 0; i < count; i++) {
                LadderScene former = s->scene;
                former.owner = (Party){ 0 };
                if (events[i].event.owner.data)
                        former.owner = roster_party(former.roster, events[i].event.owner, events[i].event.at);
                if (party_is_somebody(former.owner) && !due_time_is_too_late(&former, c, s->memory))
                        return 0;
        }
        return count < 0 ? count : 1;
}

int cases_due_too_late_find(Txn *tx, int64_t **ret_numbers)
{
        int64_t *numbers = NULL;
        const int count = store_cases_due_after_horizon(tx->store, wall_add(tx->now, TOLERANCE), tx->arena, &numbers);
        int kept = 0;
        for (int i = 0; i < count; i++) {
                Subject s;
                int r = subject_load(tx, numbers[i], false, &s);
                if (r < 0)
                        return r;
                r = case_due_time_is_missing_or_too_late(tx, &s);
                subject_done(&s);
                if (r < 0)
                        return r;
                if (r > 0)
                        numbers[kept++] = numbers[i];
        }
        *ret_numbers = numbers;
        return count < 0 ? count : kept;
}

/* Returns 1 if the case is too old only by a clock that has been set back since. */
static int is_too_old_by_wrong_clock(Txn *tx, const Case *c)
{
        const Source *source = config_source(tx->config, c->source);
        if (c->state != CASE_OPEN || c->mode != MODE_TOO_OLD || !source || !wall_before(tx->now, c->opened_at))
                return 0;
        bool is_too_old;
        const int r = age_check(tx, source, c->submitted_at, tx->now, &is_too_old);
        return r < 0 ? r : !is_too_old;
}

static int subject_reschedule(Txn *tx, Subject *s, bool is_stranded)
{
        CaseEvent event;
        CaseOutcome outcome;
        const bool has_changed = reschedule_event_build(&s->scene, &s->c, tx->arena, &event);
        const int wakes = is_too_old_by_wrong_clock(tx, &s->c);
        if (wakes < 0)
                return wakes;
        if (!has_changed && !wakes && !is_stranded)
                return 0;
        int r = wakes ? subject_answer(tx, s) : case_alert_state(tx, &s->c, &event.alert, &event.told_at);
        if (r < 0)
                return r;
        if (wakes) {
                event.mode = MODE_LIVE;
                event.holds = s->scene.holds;
                r = event_restart_escalation(tx, s, s->scene.owner, wall_earlier(s->c.submitted_at, tx->now), &event);
                if (r < 0)
                        return r;
        }
        return case_apply(tx, s, &event, &outcome);
}

int case_due_times_recompute(Txn *tx, int64_t case_number, bool is_stranded)
{
        Subject s;
        const ArenaMark start = arena_mark(tx->arena);
        int r = subject_load(tx, case_number, false, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        r = subject_reschedule(tx, &s, is_stranded);
        subject_done(&s);
        arena_rewind(tx->arena, start);
        return r;
}

int stranded_request_job(Txn *tx, bool is_wanted)
{
        scheduler_hint(tx->writer->scheduler, JOB_RESCHEDULE, tx->now);
        return txn_number_set(tx, STRANDED_JOB_KEY, is_wanted ? 0 : -1);
}
