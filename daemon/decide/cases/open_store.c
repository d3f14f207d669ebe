/* open_store.c - the steps "store" and "describe": the response becomes a row, and its event is begun. */
#include "cases/complaint_join.h"
#include "opening.h"
#include "rules/lookup.h"
#include "store/cases.h"
#include "store/id.h"
#include "txn/case_view.h"
#include "txn/contact_details.h"

/* ---- store ------------------------------------------------------------------------------------------------------- */

/* Decides whether the new case inherits details from the customer's last one, which it does unless that would
 * disclose them to a complaint's author. For a complaint, also loads the last case's view, and may copy its account. */
static int last_case_inheritance_prepare(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        const StaffComplaint *complaint = request->complaint;
        o->inherits_details = !complaint || !complaint_would_disclose_last_case(complaint, &o->last, o->routed.owner);
        if (!complaint)
                return 0;

        Response *response = request->response;
        o->last_view = arena_new_of(response->arena, Response);
        const int r = case_view_load(tx, &o->last, response->arena, o->last_view);
        if (r < 0)
                return r;

        /* The complaint stores its own copy of the account, because retention erases the last case first. */
        if (o->inherits_details || complaint_author_gave_customer_details(tx, complaint, o->last_view))
                complaint_inherit_account_and_language(o->last_view, response);
        return 0;
}

/* Returns the JSON from which `closedloopctl why` explains the case's rule, route and policy. */
static Text decision_explanation_json(const CaseOpening *o, Arena *arena)
{
        const CaseRequest *request = o->request;
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_field_text(&w, "rule", request->rule->name);
        lookups_write_trail(request->response, arena, &w);
        json_key(&w, "rules");
        json_put_raw(&w, request->rules_trail);
        json_key(&w, "routes");
        json_put_raw(&w, o->routed.trail);
        json_field_text(&w, "policy", o->subject.policy->name);
        json_field_integer(&w, "version", o->subject.policy->version);
        json_field_text(&w, "submitted", text_from(submitted_note_text(request->response->submitted_note)));
        json_close(&w, '}');
        return buffer_text(&b);
}

int opening_store(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;

        if (opening_is_new_case(o)) {
                int r = store_case_next(tx->store, &o->subject.c.number);
                if (r < 0)
                        return r;
                r = o->last.number != 0 ? last_case_inheritance_prepare(tx, o) : 0;
                if (r < 0)
                        return r;
        }

        ResponseRow row = request->waited ? *request->waited : response_to_row(tx, request->response);
        row.case_number = o->subject.c.number;
        row.trail = tx->batch->is_played
                            ? TEXT("")
                            : decision_explanation_json(o, tx->arena); /* Nobody reads a simulation's trail. */
        return store_response_add(tx->store, &row);
}

/* ---- describe ---------------------------------------------------------------------------------------------------- */

static void event_begin(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        const Subject *s = &o->subject;
        Response *response = request->response;
        CaseEvent *event = &o->event;

        event->kind = EVENT_FLAGGED;
        event->engine = CASE_ENGINE;
        event->at = tx->now;
        event->holds = txn_clock_in_doubt(tx);
        event->mode = o->mode;
        event->case_id = opening_is_new_case(o) ? id_of_case(response->submitted, response->source->name, response->id)
                                                : s->c.id;

        event->source = response->source->name;
        event->response_id = response->id;
        event->territory = response_text(response, FIELD_TERRITORY);
        event->rule = request->rule->name;
        event->severity = request->rule->severity;
        event->policy_name = s->policy->name;
        event->policy_version = s->policy->version;

        /* A drill's case has no customer, so that no real response can find it. */
        event->is_drill = request->origin == ORIGIN_DRILL;
        if (!event->is_drill) {
                event->customer = response_text(response, FIELD_CUSTOMER);
                event->account = response_account(response, tx->arena);
        }

        /* The deadline counts from submitted_at: from the action by staff, or else from the customer's response. */
        if (request->act) {
                event->by = request->act->by;
                event->door = request->act->door;
                event->caller = request->act->caller;
                event->submitted_at = tx->now;
        } else {
                event->by = TEXT(AUTHOR_SURVEY);
                event->submitted_at = response->submitted;
        }
}

/* The notifications about a joined case show all its responses as one. A complaint may correct their contact details. */
static int joined_case_details_load(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        Subject *s = &o->subject;
        Case joined = s->c;
        joined.responses++; /* The new response is stored, but the case does not count it yet. */

        int r = complaint_case_adopt_customer_id(tx, &joined, response_text(request->response, FIELD_CUSTOMER));
        if (r < 0)
                return r;

        s->response = arena_new_of(s->memory, Response);
        r = case_view_load(tx, &joined, s->memory, s->response);
        if (r < 0)
                return r;

        if (request->complaint && complaint_author_may_act_on(request->complaint, &s->c))
                contact_corrections_from_complaint(request->response, s->response, &o->event);
        return 0;
}

/* A number or address that staff replaced in the customer's last case stays replaced in the new one. */
static int new_case_details_inherit(Txn *tx, CaseOpening *o)
{
        Subject *s = &o->subject;
        if (!o->inherits_details)
                return 0;

        if (o->last.is_corrected) {
                /* The request's response must stay as it is, because a retried transaction stores it again. */
                s->response = arena_new_of(s->memory, Response);
                *s->response = *o->request->response;
                const int r = contact_corrections_inherit(tx->store, o->last.number, s->response, &o->event.correction);
                if (r < 0)
                        return r;
        }

        /* If a complaint's details differ from the last case's, the event shows that staff have changed them. */
        if (o->last_view)
                contact_corrections_from_complaint(s->response, o->last_view, &o->event);
        return 0;
}

int opening_describe(Txn *tx, CaseOpening *o)
{
        CaseEvent *event = &o->event;
        event_begin(tx, o);

        const int r = opening_is_new_case(o) ? new_case_details_inherit(tx, o) : joined_case_details_load(tx, o);
        if (r < 0)
                return r;

        for (ContactDetail detail = 0; detail < DETAIL_MAX; detail++)
                if (event->correction.value[detail].data)
                        event->is_corrected = true;
        return 0;
}
