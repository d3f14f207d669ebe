/* apply.c - what case_step() decided becomes rows; nothing else writes a case. */
#include "case/delivery_key.h"
#include "case/resolution_deadline.h"
#include "cases/actions.h"
#include "cases/case_log.h"
#include "cases/erasure.h"
#include "cases/events.h"
#include "cases/outcome_check.h"
#include "cases/owners.h"
#include "cases/substitute_notice.h"
#include "deliver/cloud_event.h"
#include "outbox/alert_failure.h"
#include "outbox/customer.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/sync.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/outbox.h"
#include "store/tallies.h"
#include "txn/scheduler.h"

static void figures_count(Txn *tx, const Delivery *told)
{
        tx->batch->result.figures.rungs[told->message]++;
        if (delivery_is_of_step(told))
                tx->batch->result.figures.rung_late_us = MAX_OF(tx->batch->result.figures.rung_late_us, told->late.us);
}

static int outcome_follow(Txn *tx, Subject *s, const CaseEvent *event, const CaseOutcome *outcome)
{
        int r = outbox_follow_case(tx, s, outcome);
        if (r >= 0 && outcome->drops_queued)
                r = outbox_cancel(
                        tx, (Withdrawal){ .case_number = outcome->next.number, .is_all = event->kind == EVENT_FORGET });
        for (size_t i = 0; i < outcome->tell_count && r >= 0; i++) {
                r = outbox_enqueue(tx, s, &outcome->next, &outcome->tells[i]);
                if (!outcome->next.is_drill)
                        figures_count(tx, &outcome->tells[i]);
        }
        if (r >= 0 && outcome->next.mode == MODE_TOO_OLD && outcome->next.epoch != s->c.epoch)
                r = outbox_enqueue_too_old(tx, s, &outcome->next);
        if (r >= 0)
                r = outcome_check_notify(tx, s, event, &outcome->next);
        if (r >= 0)
                r = help_end_notify(tx, s, event, outcome);
        if (r >= 0)
                r = customer_messages_decide(tx, s, event, &outcome->next);
        if (r >= 0)
                r = outbox_entries_update(tx, s, event, &outcome->next);
        return r < 0 ? r : outbox_edit_sent(tx, s, event, &outcome->next);
}

/* Once this is committed: see daemon/ingest/intake/events.c. */
static int event_publish(Txn *tx, const Case *before, const CaseEvent *event, const CaseOutcome *outcome)
{
        EventOut out = {
                .case_number = outcome->next.number,
                .sequence = outcome->next.sequence,
                .type = text_from(cloud_event_type(before, event, outcome)),
        };
        return store_event_out_add(tx->store, &out);
}

/* Whether those who are asked to call ever do anything. A system that tells for them does so as the administrator. */
static int owner_tally(Txn *tx, const Case *before, const CaseEvent *event, const CaseOutcome *outcome)
{
        if (tx->config->signals.reader_count == 0 || outcome->next.is_drill)
                return 0;
        const int64_t day = zone_day(tx->config->zone, tx->now);
        Tally told = { TALLY_OWNER, outcome->next.owner, day };
        for (size_t i = 0; i < outcome->tell_count; i++)
                told.messages += outcome->tells[i].why == RECIPIENT_OWNER && delivery_is_of_step(&outcome->tells[i]);
        bool has_acted = text_equal(event->by, before->owner) || text_is(event->by, AUTHOR_ADMINISTRATOR) ||
                         group_has(roster_group(&tx->config->roster, before->owner), event->by);
        int r = told.messages > 0 ? store_tally_add(tx->store, &told) : 0;
        return r < 0 || !has_acted ? r
                                   : store_tally_add(tx->store, &(Tally){ TALLY_OWNER, before->owner, day, .acts = 1 });
}

/* The resolution deadline depends on what the event leaves open, and belongs to the same event. */
static void event_step(Txn *tx, const Subject *s, WallTime kept_until, CaseEvent *event, CaseOutcome *ret)
{
        event->keeps_appointment = event->kind != EVENT_DUE && follow_up_appointment(s->c.follow_ups, tx->now);
        silence_step(session_silences(tx->session), &tx->config->roster, &s->c, event, tx->arena, ret);
        if (ret->is_recorded && resolution_update(&s->scene, &ret->next, kept_until, tx->arena, event))
                case_step(&s->c, event, tx->arena, ret);
}

int case_apply(Txn *tx, Subject *s, CaseEvent *event, CaseOutcome *ret)
{
        WallTime kept_until;
        int r = case_measure(tx, s, event);
        if (r >= 0)
                r = kept_work_until(tx, s, event, &kept_until);
        if (r < 0)
                return r;
        event_step(tx, s, kept_until, event, ret);
        if (!ret->is_recorded)
                return 0;
        tx->complaints.is_loaded &= !source_is_manual(ret->next.source);
        bool is_new = s->c.state == CASE_NEW;
        r = is_new ? store_case_add(tx->store, &ret->next) : store_case_save(tx->store, &s->c, &ret->next);
        if (r >= 0)
                r = store_event_add(tx->store, &(EventRow){ ret->next.number, ret->next.sequence, *event });
        if (r >= 0 && event->kind != EVENT_DUE && event->kind != EVENT_FORGET)
                r = retention_track(tx, s->c.number, s->c.source,
                                    event->kind == EVENT_FLAGGED ? event->submitted_at : event->at);
        if (r >= 0 && tx->config->kafka.events.data && !ret->next.is_drill)
                r = event_publish(tx, &s->c, event, ret);
        if (r >= 0)
                r = confirmation_sample(tx, &s->c, &ret->next);
        if (r >= 0)
                r = owner_tally(tx, &s->c, event, ret);
        if (r >= 0)
                r = tally_cause(tx, &s->c, &ret->next);
        if (r >= 0)
                r = cohort_on_event(tx, &s->c, &ret->next, event);
        if (r >= 0)
                r = outcome_follow(tx, s, event, ret);
        if (r >= 0)
                r = substitutes_notify_of_event(tx, &ret->next, event);
        if (r >= 0 && tx->config->sync_channel_count > 0)
                r = sync_on_event(tx, &s->c, event, &ret->next);
        if (r < 0)
                return r;
        if (tx->batch) {
                tx->batch->result.figures.last_event =
                        (EventStamp){ ret->next.number, ret->next.sequence, ret->next.opened_at, event->at };
                case_log_collect(tx->batch, &s->c, event, ret);
        }
        handover_recheck(tx, &s->c, &ret->next);
        if (ret->next.is_drill)
                scheduler_hint(tx->writer->scheduler, JOB_DRILL, tx->now);
        if (wall_is_set(ret->next.due_at))
                scheduler_hint(tx->writer->scheduler, JOB_ESCALATION, ret->next.due_at);
        s->c = ret->next;
        return 0;
}

/* ---- the clock's decisions --------------------------------------------------------------------------------------- */

int case_alert_state(Txn *tx, const Case *c, AlertState *ret, WallTime *ret_told_at)
{
        if (wall_is_set(c->told_at)) {
                *ret = ALERT_ACCEPTED;
                *ret_told_at = wall_earlier(c->told_at, tx->now); /* not by a clock that ran ahead */
                return 0;
        }
        *ret_told_at = WALL_NONE;
        int r = store_alert_state(tx->store, c->number, c->epoch, ret, ret_told_at);
        *ret_told_at = r >= 0 && *ret == ALERT_ACCEPTED ? wall_earlier(*ret_told_at, tx->now) : WALL_NONE;
        return r;
}

int case_apply_due(Txn *tx, Subject *s, Text by, Text note, StepList more)
{
        AlertState alert;
        WallTime told_at;
        int r = case_alert_state(tx, &s->c, &alert, &told_at);
        if (r < 0)
                return r;
        CaseEvent event = ladder_due(&s->scene, &s->c, alert, told_at, tx->arena);
        event.by = by;
        event.note = note;
        r = alert_failure_notify(tx, s, &event);
        if (r < 0)
                return r;
        if (event.steps.count + more.count <= STEPS_MAX)
                steps_append(&event.steps, more, tx->arena);
        CaseOutcome outcome;
        return case_apply(tx, s, &event, &outcome);
}
