/* open_assign.c - the step "assign": who gets the case?
 *
 * The routes have named a person or a group. transfer_choose() lists the rules that may replace that choice. */
#include "cases/complaint_join.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "opening.h"
#include "outbox/customer.h"

bool opening_may_reroute_by_severity(const CaseOpening *o)
{
        const CaseRequest *request = o->request;
        const Case *c = &o->subject.c;
        if (request->rule->severity <= c->severity || o->is_too_old)
                return false;
        if (request->named_owner.data)
                return false;
        return !request->complaint || complaint_author_may_act_on(request->complaint, c);
}

/* Returns whether the case reopens with a higher severity, for which the routes name somebody else. */
static bool reopens_with_other_owner(const Txn *tx, const CaseOpening *o)
{
        const Case *c = &o->subject.c;
        Response *response = o->request->response;
        if (c->state == CASE_OPEN || !opening_may_reroute_by_severity(o))
                return false;
        return case_starts_ladder(c, EVENT_FLAGGED, MODE_LIVE, response->submitted) &&
               severity_changes_owner(tx, c, response, c->severity, &o->routed);
}

/* A new case goes to the routed owner. An existing case stays with its owner, unless that person has left, or it
 * reopens with a severity that routes it elsewhere. */
static Party initial_owner(const Txn *tx, const CaseOpening *o)
{
        if (opening_is_new_case(o) || reopens_with_other_owner(tx, o))
                return o->routed.owner;
        const Party current = roster_owner(&tx->config->roster, o->subject.c.owner, tx->now);
        return party_is_somebody(current) ? current : o->routed.owner;
}

/* Returns whether the response may give the case that it joins a stricter policy. It may not if it is too old, or if
 * its route is a shadow and the case has another mode. */
static bool may_tighten_policy(const CaseOpening *o)
{
        if (opening_is_new_case(o) || o->mode == MODE_TOO_OLD)
                return false;
        return o->mode == MODE_LIVE || o->mode == o->subject.c.mode;
}

static bool may_inform_customer(const Txn *tx, const CaseOpening *o)
{
        const CaseRequest *request = o->request;
        if (!o->rules->informs_customer || request->is_reread || request->is_replayed)
                return false;
        return customer_may_be_informed(tx, request->response);
}

static TransferReason transfer_reason(const CaseOpening *o)
{
        const bool has_budget = o->rules->has_budget && opening_is_new_case(o) && !o->request->named_owner.data;
        return has_budget ? TRANSFER_NEW_CASE : TRANSFER_RESPONSE;
}

int opening_assign(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        Subject *s = &o->subject;
        CaseEvent *event = &o->event;

        o->transfer = (CaseTransfer){ transfer_reason(o), initial_owner(tx, o), .named = request->named_owner };
        event_owner(event, o->transfer.to);
        if (opening_is_new_case(o) && request->named_owner.data && text_equal(request->named_owner, event->owner))
                event->choice = arena_join(tx->arena, event->by, TEXT(" named "), event->owner);

        /* The policy is settled here, because the choice of a person depends on its deadline. */
        if (may_tighten_policy(o)) {
                subject_scene(tx, s, o->transfer.to);
                policy_tighten(s, request->rule, event);
        }

        /* The rest matters only if somebody is to be asked to call. */
        if (o->mode != MODE_LIVE || !case_starts_ladder(&s->c, EVENT_FLAGGED, o->mode, event->submitted_at))
                return 0;

        /* The cooldown: a recent contact in another case of this customer replaces the call. */
        if (o->rules->has_cooldown) {
                const int r =
                        cooldown_find_contact(tx, event->customer, s->response, event->severity, &event->reached_in);
                if (r < 0)
                        return r;
                if (event->reached_in != 0)
                        return 0;
        }

        event->informs_customer = may_inform_customer(tx, o);
        return transfer_choose(tx, s, &o->transfer, event);
}
