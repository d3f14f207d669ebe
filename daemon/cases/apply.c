/* case_write.c - what case_step() decided becomes rows; nothing else writes a case. */
#include "cases/events.h"
#include "cluster/cluster.h"
#include "deliver/cloud_event.h"
#include "jobs/jobs.h"
#include "jobs/retention.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"

static void figures_count(Work *w, const Delivery *told)
{
        w->batch->figures.rungs[told->message]++;
        if (told->rung >= 0)
                w->batch->figures.rung_late_us = MAX_OF(w->batch->figures.rung_late_us, told->late.us);
}

/* But for those that are with a transport. */
static int pending_drop(Work *w, int64_t case_number)
{
        int64_t *rows;
        int count = store_deliveries_pending(w->store, case_number, w->arena, &rows), r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                if (!work_is_out(w, rows[i]))
                        r = store_delivery_drop(w->store, rows[i], w->now);
        return r;
}

static int outcome_follow(Work *w, Subject *s, const CaseEvent *event, const CaseOutcome *outcome)
{
        int r = 0;
        if (outcome->drops_queued)
                r = pending_drop(w, outcome->next.number);
        if (r >= 0 && outcome->drops_queued)
                r = work_withdraw(
                        w, (Withdrawal){ .case_number = outcome->next.number, .is_all = event->kind == EVENT_FORGET });
        for (size_t i = 0; i < outcome->tell_count && r >= 0; i++) {
                r = work_tell(w, s, &outcome->next, &outcome->tells[i]);
                if (!outcome->next.is_drill)
                        figures_count(w, &outcome->tells[i]);
        }
        if (r >= 0 && outcome->next.mode == MODE_TOO_OLD && outcome->next.epoch != s->c.epoch)
                r = work_tell_too_old(w, s, &outcome->next);
        if (r >= 0)
                r = work_entries_follow(w, s, event, &outcome->next);
        return r < 0 ? r : work_overtake(w, s, event, &outcome->next);
}

/* Once this is committed: see daemon/intake/events.c. */
static int event_publish(Work *w, const Case *before, const CaseEvent *event, const CaseOutcome *outcome)
{
        EventOut out = {
                .case_number = outcome->next.number,
                .sequence = outcome->next.sequence,
                .type = text_from(cloud_event_type(before, event, outcome)),
        };
        return store_event_out_add(w->store, &out);
}

/* Whether those who are asked to call ever do anything. A system that tells for them does so as the administrator. */
static int owner_tally(Work *w, const Case *before, const CaseEvent *event, const CaseOutcome *outcome)
{
        if (w->config->signals.reader_count == 0 || outcome->next.is_drill)
                return 0;
        const int64_t day = zone_day(w->config->zone, w->now);
        Tally told = { TALLY_OWNER, outcome->next.owner, day };
        for (size_t i = 0; i < outcome->tell_count; i++)
                told.messages += outcome->tells[i].why == RECIPIENT_OWNER && outcome->tells[i].rung >= 0;
        bool has_acted = text_equal(event->by, before->owner) || text_is(event->by, "administrator") ||
                         group_has(roster_group(&w->config->roster, before->owner), event->by);
        int r = told.messages > 0 ? store_tally_add(w->store, &told) : 0;
        return r < 0 || !has_acted ? r
                                   : store_tally_add(w->store, &(Tally){ TALLY_OWNER, before->owner, day, .acts = 1 });
}

int work_decide(Work *w, Subject *s, CaseEvent *event, CaseOutcome *ret)
{
        int r = work_measure(w, s, event);
        if (r < 0)
                return r;
        silence_step(w->turn->silences, &w->config->roster, &s->c, event, w->arena, ret);
        if (!ret->is_recorded)
                return 0;
        bool is_new = s->c.state == CASE_NEW;
        r = is_new ? store_case_add(w->store, &ret->next) : store_case_save(w->store, &s->c, &ret->next);
        if (r >= 0)
                r = store_event_add(w->store, &(EventRow){ ret->next.number, ret->next.sequence, *event });
        if (r >= 0 && event->kind != EVENT_DUE && event->kind != EVENT_FORGET)
                r = work_words_added(w, s->c.number, s->c.source,
                                     event->kind == EVENT_FLAGGED ? event->submitted_at : event->at);
        if (r >= 0 && w->config->kafka.events.data && !ret->next.is_drill)
                r = event_publish(w, &s->c, event, ret);
        if (r >= 0)
                r = work_sample(w, &s->c, &ret->next);
        if (r >= 0)
                r = owner_tally(w, &s->c, event, ret);
        if (r >= 0)
                r = work_cause_tally(w, &s->c, &ret->next);
        if (r >= 0)
                r = work_follow_event(w, &ret->next, event);
        if (r >= 0)
                r = outcome_follow(w, s, event, ret);
        if (r < 0)
                return r;
        if (ret->next.is_held && instance_others_send(w->turn->instance))
                news_say(w->turn, &(NewsItem){ NEWS_HELD, { ret->next.number } });
        if (ret->next.is_held)
                number_set_add(&w->turn->held, ret->next.number);
        work_note(w, holds, ret->next.is_held ? ret->next.number : -ret->next.number);
        if (wall_is_set(ret->next.due_at))
                w->turn->due_at = wall_earlier(w->turn->due_at, ret->next.due_at);
        s->c = ret->next;
        return 0;
}

/* ---- the clock's decisions --------------------------------------------------------------------------------------- */

int work_alert(Work *w, const Case *c, AlertState *ret, WallTime *ret_told_at)
{
        if (wall_is_set(c->told_at)) {
                *ret = ALERT_ACCEPTED;
                *ret_told_at = wall_earlier(c->told_at, w->now); /* not by a clock that ran ahead */
                return 0;
        }
        *ret_told_at = WALL_NONE;
        int r = store_alert_state(w->store, c->number, c->epoch, ret, ret_told_at);
        *ret_told_at = r >= 0 && *ret == ALERT_ACCEPTED ? wall_earlier(*ret_told_at, w->now) : WALL_NONE;
        return r;
}

int work_decide_due(Work *w, Subject *s, Text by, Text note, StepList more)
{
        AlertState alert;
        WallTime told_at;
        int r = work_alert(w, &s->c, &alert, &told_at);
        if (r < 0)
                return r;
        CaseEvent event = ladder_due(&s->scene, &s->c, alert, told_at, w->arena);
        event.by = by;
        event.note = note;
        if (event.steps.count + more.count <= STEPS_MAX)
                steps_append(&event.steps, more, w->arena);
        CaseOutcome outcome;
        return work_decide(w, s, &event, &outcome);
}
