/* open.c - the stage "open". Read case_on_request(), at the end, first.
 *
 * A request passes these steps. Together they build one event, EVENT_FLAGGED, which the last step applies to the case.
 *
 *     admit      May the response have a case at all?
 *     route      Whom do the routes name, and is the route live or a shadow?
 *     match      Does the customer have a case already?                       open_match.c
 *     store      Store the response. A repeat ends here.                      open_store.c
 *     describe   What does the event say about the response?                  open_store.c
 *     assign     Who gets the case?                                           open_assign.c
 *     plan       What is the deadline, and who is notified when?              open_plan.c
 *     apply      Store the case and the event, and queue the notifications.
 */
#include "cases/open.h"

#include "cases/age.h"
#include "cases/erasure.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "classify/classify.h"
#include "opening.h"
#include "store/reporting.h"

/* A request by staff is live even on a shadow route, where nobody would ever see it. It has no cooldown, because a
 * customer who gets in touch expects a call, however recent the last one was. */
static const OriginRules ORIGIN_RULES[ORIGIN_MAX] = {
        [ORIGIN_SURVEY] = { .joins = true,
                            .checks_erasure = true,
                            .obeys_shadow = true,
                            .has_cooldown = true,
                            .has_budget = true,
                            .informs_customer = true,
                            .is_in_pilot = true,
                            .is_counted = true },
        [ORIGIN_COMPLAINT] = { .joins = true, .has_budget = true, .informs_customer = true, .is_counted = true },
        [ORIGIN_REVIEW] = { .joins = true,
                            .checks_erasure = true,
                            .has_budget = true,
                            .informs_customer = true,
                            .is_counted = true },
        [ORIGIN_DRILL] = { .checks_erasure = true, .obeys_shadow = true },
};

static void opening_init(CaseOpening *o, const CaseRequest *request)
{
        *o = (CaseOpening){
                .request = request,
                .rules = &ORIGIN_RULES[request->origin],
                .subject = { .memory = request->memory, .response = request->response },
        };
}

static void repeated_response_record(Txn *tx, CaseResult *ret)
{
        tx->batch->result.figures.repeated++;
        *ret = (CaseResult){ .kind = CASE_RESULT_REPEATED };
}

/* ---- admit ------------------------------------------------------------------------------------------------------- */

/* Counts an anonymous response for its territory. Not even its ID is stored, so the response can be read again once
 * the mapping finds its customer. */
static int anonymous_response_count(Txn *tx, const CaseRequest *request)
{
        Response *response = request->response;
        if (request->is_reread)
                return 0;
        /* A response that arrives page by page counts with its last page. */
        if (response_complete_condition_eval(response, tx->arena) == TRUTH_FALSE)
                return 0;

        const Territory *territory =
                roster_territory(&tx->config->roster, response_text(response, FIELD_TERRITORY), tx->now);
        tx->batch->result.figures.anonymous++;
        return store_anonymous_add(tx->store, response->source->name, territory ? territory->pattern : TEXT_NONE,
                                   tx->now);
}

/* Returns 1 if the response may have a case. Otherwise it returns 0, and *ret says why not. */
static int opening_admit(Txn *tx, CaseOpening *o, CaseResult *ret)
{
        const CaseRequest *request = o->request;

        if (response_is_anonymous(request->response)) {
                *ret = (CaseResult){ .kind = CASE_RESULT_ANONYMOUS };
                const int r = anonymous_response_count(tx, request);
                return r < 0 ? r : 0;
        }

        const int is_erased = o->rules->checks_erasure ? response_is_erased(tx, request->response) : 0;
        if (is_erased < 0)
                return is_erased;
        if (is_erased) {
                repeated_response_record(tx, ret);
                return 0;
        }

        /* A clock that may be wrong must not suppress an alert. */
        o->is_too_old = request->is_too_old && !txn_clock_in_doubt(tx);
        return 1;
}

/* ---- route ------------------------------------------------------------------------------------------------------- */

/* Returns the owner whom staff have chosen, or nobody. */
static Party owner_chosen_by_staff_or_nobody(const Txn *tx, const CaseRequest *request, Party routed)
{
        const bool is_claimed = request->claimant.data && group_has(routed.group, request->claimant);
        const Text id = is_claimed ? request->claimant : request->named_owner;
        return id.data ? roster_owner(&tx->config->roster, id, tx->now) : (Party){ 0 };
}

static void opening_route(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        Routed *routed = &o->routed;
        route_resolve(&tx->config->routes, &tx->config->roster, request->response, request->rule->severity, tx->now,
                      tx->arena, routed);

        const Party chosen = owner_chosen_by_staff_or_nobody(tx, request, routed->owner);
        if (party_is_somebody(chosen))
                routed->owner = chosen;
        if (!o->rules->obeys_shadow)
                routed->is_shadow = routed->is_control = false;

        if (routed->is_shadow)
                o->mode = routed->is_control ? MODE_CONTROL : MODE_SHADOW;
        else
                o->mode = o->is_too_old ? MODE_TOO_OLD : MODE_LIVE;
}

/* ---- apply ------------------------------------------------------------------------------------------------------- */

static CaseResultKind result_kind(CaseState state_before, const CaseEvent *event)
{
        if (state_before == CASE_NEW)
                return CASE_RESULT_OPENED;
        if (state_before != CASE_OPEN && event->has_steps)
                return CASE_RESULT_REOPENED;
        return CASE_RESULT_JOINED;
}

static void result_count(const CaseResult *result, BatchCounts *counts)
{
        counts->opened += result->kind == CASE_RESULT_OPENED;
        counts->joined += result->kind == CASE_RESULT_JOINED;
        counts->reopened += result->kind == CASE_RESULT_REOPENED;
        counts->too_old += result->is_too_old;
}

static int opening_apply(Txn *tx, CaseOpening *o, CaseResult *ret)
{
        Subject *s = &o->subject;
        CaseEvent *event = &o->event;

        /* case_apply() replaces s->c with the new case. */
        const CaseState state_before = s->c.state;
        const Severity severity_before = s->c.severity;
        const bool may_reroute = state_before == CASE_OPEN && opening_may_reroute_by_severity(o);

        CaseOutcome outcome;
        int r = case_apply(tx, s, event, &outcome);
        if (r < 0)
                return r;
        must(outcome.is_recorded); /* A flagged response always changes its case. */

        /* During a cooldown, the case that has just opened needs no call. */
        if (event->reached_in != 0 && event->has_steps) {
                r = cooldown_close(tx, s, event->reached_in);
                if (r < 0)
                        return r;
        }
        const int is_history = o->mode == MODE_TOO_OLD ? age_is_history(tx, o->request->response) : 0;
        if (is_history < 0)
                return is_history;
        if (is_history && state_before == CASE_NEW) {
                r = store_case_mark_history(tx->store, s->c.number);
                if (r < 0)
                        return r;
        }
        if (o->rules->is_in_pilot) {
                r = cohort_add(tx, s, event, o->routed.owner);
                if (r < 0)
                        return r;
        }
        if (may_reroute) {
                r = case_reroute(tx, s, s->response, severity_before);
                if (r < 0)
                        return r;
        }

        *ret = (CaseResult){
                .kind = result_kind(state_before, event),
                .case_number = s->c.number,
                .is_too_old = o->is_too_old,
        };
        if (o->rules->is_counted)
                result_count(ret, &tx->batch->result.figures);
        return 0;
}

/* ---- the stage --------------------------------------------------------------------------------------------------- */

int case_on_request(Txn *tx, const CaseRequest *request, CaseResult *ret)
{
        CaseOpening o;
        opening_init(&o, request);

        int r = opening_admit(tx, &o, ret);
        if (r <= 0)
                return r;

        /* Routing comes first, because matching depends on whether the route is a shadow. */
        opening_route(tx, &o);

        r = opening_match(tx, &o);
        if (r < 0)
                return r;

        /* Storing comes before assigning, so that a repeat cannot use up a budget or a round-robin turn. */
        r = opening_store(tx, &o);
        if (r < 0)
                return r;
        if (r == 0) {
                repeated_response_record(tx, ret);
                return 0;
        }

        r = opening_describe(tx, &o);
        if (r < 0)
                return r;

        r = opening_assign(tx, &o);
        if (r < 0)
                return r;

        r = opening_plan(tx, &o);
        if (r < 0)
                return r;

        return opening_apply(tx, &o, ret);
}

int request_find_case_to_join(Txn *tx, const CaseRequest *request, Case *ret)
{
        CaseOpening o;
        opening_init(&o, request);
        o.is_too_old = request->is_too_old;

        const int r = opening_match(tx, &o);
        if (r < 0)
                return r;
        if (opening_is_new_case(&o))
                return 0;
        *ret = o.subject.c;
        return 1;
}
