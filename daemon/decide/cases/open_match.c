/* open_match.c - the step "match": does the response belong to a case that its customer already has?
 * The functions that find a case return 1 and set *ret, or return 0 if there is none. */
#include <errno.h>

#include "cases/complaint_join.h"
#include "opening.h"
#include "store/cases.h"
#include "txn/colleagues.h"
#include "values/customer_id.h"

/* Returns NULL if the case's policy is no longer known. */
static const Policy *case_policy_find(Txn *tx, const Case *c)
{
        return txn_policy(tx, c->policy_name, c->policy_version);
}

/* Returns whether the case's policy gives each response a case of its own. */
static bool case_policy_forbids_joining(Txn *tx, const Case *c)
{
        const Policy *policy = case_policy_find(tx, c);
        return policy && !policy->joins;
}

/* Finds the customer's newest case from the response's own source. */
static int same_source_case_find(Txn *tx, Text source, Text customer, Case *ret)
{
        int r = store_case_of_customer(tx->store, source, customer, tx->arena, ret);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        if (ret->state == CASE_OPEN || !case_policy_forbids_joining(tx, ret))
                return 1;

        /* A standalone case was opened beside the customer's other cases, so an older one may still be unclosed. */
        Case older;
        r = store_case_not_closed_of_customer(tx->store, source, customer, tx->arena, &older);
        if (r < 0)
                return r == -ENOENT ? 1 : r;
        *ret = older;
        return 1;
}

/* Finds a case from another source: a staff complaint may join the case of a survey response, and the other way
 * round. */
static int other_source_case_find(Txn *tx, const CaseRequest *request, Case *ret)
{
        int r = 0;
        if (request->matched)
                *ret = *request->matched;
        else if (request->complaint)
                r = complaint_find_case(tx, response_text(request->response, FIELD_CUSTOMER), ret);
        else
                r = response_find_complaint_case(tx, request->response, ret);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return 1;
}

/* Colleagues may share a customer ID, and each of them expects a call. */
static int colleagues_exclude(Txn *tx, CaseOpening *o, Text source, Case *c)
{
        const CaseRequest *request = o->request;
        Response *response = request->response;
        o->subject.is_only_case = false;

        /* A repeat ends in the next step. This query is prefetched, unlike those that compare people. */
        if (!request->waited && !request->complaint) {
                const int r = store_response_find(tx->store, response->source->name, response->id, tx->arena,
                                                  &(ResponseRow){ 0 });
                if (r != -ENOENT)
                        return r < 0 ? r : 1;
        }
        /* A response joins a complaint's case only while that is not closed. */
        const CaseScope scope = { source, .is_unclosed_only = !request->complaint && source_is_manual(source) };
        const int r = case_narrow_to_person(tx, scope, response, c);

        /* Staff who enter a complaint under an ID mean that customer's case, whoever has rung about it. */
        return r == 0 && request->complaint ? 1 : r;
}

static int last_case_find(Txn *tx, CaseOpening *o, Text customer, Case *ret)
{
        const CaseRequest *request = o->request;
        const Text source = request->response->source->name;
        Case c;
        int has_own = same_source_case_find(tx, source, customer, &c);
        if (has_own > 0)
                has_own = colleagues_exclude(tx, o, source, &c);
        if (has_own < 0)
                return has_own;
        if (has_own)
                *ret = c;

        /* A shadow route must not affect the live cases of another source. */
        if (o->routed.is_shadow)
                return has_own;
        /* An unclosed case of the same source wins, unless contact details have led to another case. */
        if (has_own && ret->state != CASE_CLOSED && !request->matched)
                return 1;

        int has_other = other_source_case_find(tx, request, &c);
        const bool is_found_by_id = has_other > 0 && !request->matched && customer_equal(c.customer, customer);
        if (is_found_by_id)
                has_other = colleagues_exclude(tx, o, request->complaint ? TEXT_NONE : TEXT(MANUAL_SOURCE), &c);
        if (has_other < 0)
                return has_other;
        if (has_other == 0 || case_policy_forbids_joining(tx, &c))
                return has_own;
        *ret = c;
        return 1;
}

static bool reopening_period_is_over(const Txn *tx, const Case *c, const Policy *policy)
{
        if (c->state != CASE_CLOSED)
                return false;
        return !policy || !wall_before(tx->now, wall_add(c->closed_at, policy->reopens));
}

/* Returns whether the case was closed with the loss of only a part of the customer's value. */
static bool is_partial_loss(const Txn *tx, const Case *c)
{
        const Measure *m = &c->measure;
        if (!case_is_lost(c) || !m->amount.is_known || tx->config->reports.is_value_per_case)
                return false;
        const bool is_whole_value = m->value.number > 0 && m->amount.number >= m->value.number;
        return !is_whole_value;
}

static bool may_join(const Txn *tx, const CaseOpening *o, const Case *c, const Policy *policy)
{
        if (reopening_period_is_over(tx, c, policy))
                return false;

        const WallTime submitted = o->request->response->submitted;
        const bool would_reopen = c->state != CASE_OPEN && case_starts_ladder(c, EVENT_FLAGGED, MODE_LIVE, submitted);
        if (!would_reopen)
                return true;

        /* A case reopens only to alert, so a response that is too old for that would vanish in it. After a partial loss,
         * the next closing would replace the lost amount. Both responses get a case of their own. */
        return !o->is_too_old && !is_partial_loss(tx, c);
}

int opening_match(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        const Text customer = response_text(request->response, FIELD_CUSTOMER);

        o->subject.policy = request->rule->policy;
        if (!customer.data || !o->rules->joins || !request->rule->policy->joins)
                return 0;

        o->subject.is_only_case = true; /* until a case of the ID is found */
        const int r = last_case_find(tx, o, customer, &o->last);
        if (r <= 0)
                return r;

        const Policy *policy = case_policy_find(tx, &o->last);
        if (!may_join(tx, o, &o->last, policy))
                return 0;

        /* A joined case keeps its own policy, if that is still known. */
        o->subject.c = o->last;
        if (policy)
                o->subject.policy = policy;
        return 0;
}
