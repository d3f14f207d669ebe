/* reroute.c - applies the routes to an open case that a later response has joined or changed. */
#include "cases/events.h"
#include "cases/owners.h"
#include "cases/transfer.h"
#include "txn/reassignment.h"

static int case_reassign_to_routed_owner(Txn *tx, Subject *s, Party next)
{
        CaseEvent event = transfer_event(tx, TEXT(AUTHOR_POLICY));
        CaseTransfer transfer = { TRANSFER_SEVERITY, next };
        event.choice = arena_textf(tx->arena, CHOICE_SEVERITY " %s", severity_text(s->c.severity));
        const int r = transfer_choose(tx, s, &transfer, &event);
        if (r < 0 || text_equal(event.owner, s->c.owner))
                return r;
        return transfer_apply(tx, s, &transfer, &event);
}

static bool step_is_planned(const Case *c, const Step *step)
{
        for (size_t i = 0; i < c->steps.count; i++)
                if (c->steps.items[i].rung == step->rung && text_equal(c->steps.items[i].recipient, step->recipient))
                        return true;
        return false;
}

/* Alerts the people whom the new route informs. The outbox drops an alert that its recipient has had already
 * (guarantee S4). */
static int informed_recipients_alert(Txn *tx, Subject *s, const Routed *routed)
{
        LadderScene scene = s->scene;
        scene.inform = routed->inform;
        scene.inform_count = routed->inform_count;
        scene.submitted_at = tx->now;
        const StepList plan = ladder_plan(&scene, tx->arena);
        StepList alerts = { plan.items, 0 };
        for (size_t i = 0; i < plan.count; i++)
                if (plan.items[i].why == RECIPIENT_INFORM && plan.items[i].message == MESSAGE_ALERT &&
                    !step_is_planned(&s->c, &plan.items[i]))
                        alerts.items[alerts.count++] = plan.items[i];
        return alerts.count > 0 ? case_apply_due(tx, s, TEXT(AUTHOR_SURVEY), TEXT_NONE, alerts) : 0;
}

bool severity_changes_owner(const Txn *tx, const Case *c, Response *r, Severity before, const Routed *routed)
{
        Routed was;
        route_resolve(&tx->config->routes, &tx->config->roster, r, before, tx->now, tx->arena, &was);
        return !routed->is_shadow && routed->route != was.route &&
               !text_equal(party_id(was.owner), party_id(routed->owner)) && !group_has(routed->owner.group, c->owner);
}

int case_reroute(Txn *tx, Subject *s, Response *r, Severity before)
{
        Routed routed;
        if (s->c.state != CASE_OPEN || s->c.mode != MODE_LIVE || s->c.severity <= before)
                return 0;
        route_resolve(&tx->config->routes, &tx->config->roster, r, s->c.severity, tx->now, tx->arena, &routed);
        const int error = severity_changes_owner(tx, &s->c, r, before, &routed)
                                  ? case_reassign_to_routed_owner(tx, s, routed.owner)
                                  : 0;
        return error < 0 || routed.is_shadow ? error : informed_recipients_alert(tx, s, &routed);
}
