/* postscript.c - what follows for a case although nobody has done anything with it. */
#include "cases/events.h"
#include "cases/owners.h"
#include "outbox/state.h"
#include "store/outbox.h"

enum {
        ROWS_MAX = 64 /* the newest messages of a case that are looked at */
};

static bool is_unsent(const Txn *tx, const Delivery *row)
{
        return row->state == DELIVERY_PENDING && !outbox_is_in_flight(tx, row->row);
}

/* In the place of one that waits (see queue_merge()), or an hour after the last. */
static WallTime next_time(const Txn *tx, const Delivery *newest, int count, Message message)
{
        for (int i = 0; i < count; i++) {
                const Delivery *row = &newest[i];
                if (row->message != message || row->state == DELIVERY_DROPPED)
                        continue;
                WallTime at = is_unsent(tx, row) ? row->due_at : wall_add(row->due_at, SPAN_HOUR);
                return wall_earlier(wall_later(at, tx->now), wall_add(tx->now, SPAN_HOUR));
        }
        return tx->now;
}

/* A message is put into words when it leaves: an alert that has not left says how it is by then. */
int case_postscript(Txn *tx, const Subject *s, Message message, bool is_urgent, StepList *ret)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = s->c.number, .limit = ROWS_MAX };
        int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        if (count < 0)
                return count;
        LadderScene then = s->scene;
        then.now = is_urgent ? tx->now : next_time(tx, rows, count, message);
        if (!roster_can_tell(then.roster, then.owner, then.now))
                then.now = tx->now;
        *ret = ladder_tell_owner(&then, message, tx->arena);
        for (int i = 0; i < count && s->c.state == CASE_OPEN; i++)
                if (is_owner_alert(rows[i].message, rows[i].why) && is_unsent(tx, &rows[i]))
                        *ret = steps_without(*ret, rows[i].recipient);
        for (size_t i = 0; i < s->c.steps.count; i++)
                if (s->c.steps.items[i].message == MESSAGE_ALERT)
                        *ret = steps_without(*ret, s->c.steps.items[i].recipient);
        return 0;
}

int case_reopen(Txn *tx, Subject *s, Text by, WallTime submitted)
{
        CaseOutcome outcome;
        Party owner = owner_is_gone(tx, s->c.owner) ? owner_successor(tx, s) : s->scene.owner;
        CaseEvent event = {
                .kind = EVENT_REOPEN,
                .engine = CASE_ENGINE,
                .at = tx->now,
                .by = by,
                .mode = s->c.mode == MODE_TOO_OLD ? MODE_LIVE : s->c.mode,
                .holds = txn_clock_in_doubt(tx),
        };
        const int r = event_restart_escalation(tx, s, owner, submitted, &event);
        if (r < 0)
                return r;
        return case_apply(tx, s, &event, &outcome);
}

/* A more severe rule with "4 working hours" is stricter than "24 hours" even on a Friday, when its deadline is later. */
static bool is_stricter(const Subject *s, const Rule *rule)
{
        LadderScene other = s->scene;
        other.policy = rule->policy;
        if (wall_before(ladder_deadline(&other, other.now), ladder_deadline(&s->scene, other.now)))
                return true;
        return rule->severity > s->c.severity &&
               delay_nominal(rule->policy->window).us <= delay_nominal(s->policy->window).us;
}

void policy_tighten(Subject *s, const Rule *rule, CaseEvent *event)
{
        const Policy *policy = rule->policy;
        if (rule->severity < s->c.severity || text_equal(policy->name, s->c.policy_name) || !is_stricter(s, rule))
                return;
        s->policy = s->scene.policy = policy;
        event->changes_policy = true;
        event->policy_name = policy->name;
        event->policy_version = policy->version;
}

/* least_notice still counts from the first alert, so that no escalation comes later because the case got worse. */
int escalation_replan(Txn *tx, Subject *s, WallTime submitted, CaseEvent *event)
{
        AlertState alert;
        event_start_escalation(tx, s, s->c.mode, submitted, event);
        if (s->c.mode == MODE_LIVE && wall_before(s->c.window_ends_at, event->window_ends_at)) {
                s->scene.window_ends_at = s->c.window_ends_at;
                event->steps = ladder_plan(&s->scene, tx->arena);
        }
        return case_alert_state(tx, &s->c, &alert, &event->told_at);
}
