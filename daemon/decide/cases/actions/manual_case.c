#include "cases/manual_case.h"

#include <errno.h>

#include "cases/actions.h"
#include "cases/complaint_join.h"
#include "cases/customer_match.h"
#include "cases/open.h"
#include "store/id.h"
#include "text/grapheme.h"
#include "text/sink.h"
#include "txn/case_view.h"
#include "txn/contact_details.h"
#include "values/person_name.h"
#include "values/placeholder.h"

enum {
        LINE_CHARACTERS_MAX = 100,
        COMMENT_CHARACTERS_MAX = 4000
};

static const struct {
        const char *name;
        FieldId field; /* FIELDS_MAX if the value is not stored in the response */
} FIELDS[COMPLAINT_FIELD_MAX] = {
        [COMPLAINT_NAME] = { "name", FIELD_NAME },
        [COMPLAINT_PHONE] = { "phone", FIELD_PHONE },
        [COMPLAINT_EMAIL] = { "email", FIELD_EMAIL },
        [COMPLAINT_COMMENT] = { "comment", FIELD_COMMENT },
        [COMPLAINT_CUSTOMER] = { "customer", FIELD_CUSTOMER },
        [COMPLAINT_ACCOUNT] = { "account", FIELD_ACCOUNT },
        [COMPLAINT_TERRITORY] = { "territory", FIELD_TERRITORY },
        [COMPLAINT_SEVERITY] = { "severity", FIELDS_MAX },
        [COMPLAINT_OWNER] = { "owner", FIELDS_MAX },
        [COMPLAINT_KEY] = { "key", FIELDS_MAX },
};

const char *complaint_field_text(ComplaintField field)
{
        return FIELDS[field].name;
}

/* ---- checking ---------------------------------------------------------------------------------------------------- */

static const char *single_line_clean_and_check(Text *value, Arena *arena)
{
        *value = grapheme_clean(arena, *value, value->len);
        const bool fits = value->len <= RESPONSE_ID_BYTES_MAX && grapheme_count(arena, *value) <= LINE_CHARACTERS_MAX;
        return value->len > 0 && fits ? NULL : PHRASE("enter 100 characters or fewer");
}

/* Normalises *value. Returns a translatable error, or NULL if the value is valid. */
static const char *value_normalise_and_check(ComplaintField field, Text *value, const Roster *roster, WallTime now,
                                             Arena *arena)
{
        Severity severity;
        if (field == COMPLAINT_NAME)
                return detail_parse(DETAIL_NAME, *value, arena, value);
        if (field == COMPLAINT_PHONE)
                return detail_parse(DETAIL_PHONE, *value, arena, value);
        if (field == COMPLAINT_EMAIL)
                return detail_parse(DETAIL_EMAIL, *value, arena, value);
        if (field == COMPLAINT_COMMENT && value->len == 0)
                return PHRASE("enter the complaint");
        if (field == COMPLAINT_COMMENT)
                return grapheme_count(arena, *value) <= COMMENT_CHARACTERS_MAX
                               ? NULL
                               : PHRASE("describe the complaint in 4,000 characters or fewer");
        if (field == COMPLAINT_SEVERITY)
                return severity_parse(*value, &severity) ? NULL : PHRASE("choose low, normal, high or critical");
        if (field == COMPLAINT_OWNER) {
                *value = arena_text(arena, roster_canonical_id(roster, *value));
                return roster_has(roster, *value, now) ? NULL : PHRASE("choose a person or group that can be notified");
        }
        const char *problem = single_line_clean_and_check(value, arena);
        if (problem || field != COMPLAINT_TERRITORY)
                return problem;
        *value = arena_text(arena, roster_canonical_territory(roster, *value));
        return roster->territory_count == 0 || roster_territory(roster, *value, now)
                       ? NULL
                       : PHRASE("this territory does not exist; choose another or leave it blank");
}

ComplaintField complaint_check(StaffComplaint *complaint, const Roster *roster, WallTime now, Arena *arena)
{
        ComplaintField first = COMPLAINT_FIELD_MAX;
        for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++) {
                Text *value = &complaint->values[f];
                const bool is_required = f == COMPLAINT_NAME || f == COMPLAINT_COMMENT || f == COMPLAINT_KEY;
                *value = text_trim(*value);
                if (value->len == 0 || (f == COMPLAINT_CUSTOMER && placeholder_is_identity(*value)))
                        *value = is_required ? TEXT("") : TEXT_NONE;
                complaint->problems[f] = value->data ? value_normalise_and_check(f, value, roster, now, arena) : NULL;
                if (complaint->problems[f])
                        first = MIN_OF(first, f);
        }
        return first;
}

/* ---- joining ----------------------------------------------------------------------------------------------------- */

/* Returns whether correcting the case would put one person's name beside another's phone number or address. */
static bool would_mix_people(const StaffComplaint *complaint, Response *view)
{
        const Text *values = complaint->values, name = response_text(view, FIELD_NAME);
        if (!name.data || person_names_agree(values[COMPLAINT_NAME], name, view->arena))
                return false;
        if (!values[COMPLAINT_PHONE].data && response_text(view, FIELD_PHONE).data)
                return true;
        return !values[COMPLAINT_EMAIL].data && response_text(view, FIELD_EMAIL).data;
}

/* Returns a copy of the complaint that joins a case without correcting it. The contact details move into the
 * comment, where the owner can read them and decide on a correction. */
static const StaffComplaint *complaint_copy_as_comment_only(const StaffComplaint *given, const Case *c, Arena *arena)
{
        StaffComplaint *restricted = arena_new_of(arena, StaffComplaint);
        *restricted = *given;
        Text *values = restricted->values;
        const Text phone = values[COMPLAINT_PHONE], email = values[COMPLAINT_EMAIL];
        if (phone.data || email.data)
                values[COMPLAINT_COMMENT] =
                        arena_join(arena, values[COMPLAINT_COMMENT], TEXT(" ("), values[COMPLAINT_NAME], TEXT(", "),
                                   phone, phone.data && email.data ? TEXT(", ") : TEXT_NONE, email, TEXT(")"));
        values[COMPLAINT_PHONE] = values[COMPLAINT_EMAIL] = TEXT_NONE;
        if (!complaint_author_may_act_on(given, c))
                values[COMPLAINT_ACCOUNT] = values[COMPLAINT_TERRITORY] = values[COMPLAINT_OWNER] = TEXT_NONE;
        return restricted;
}

static void response_set_text_if_given(Response *r, FieldId field, Text text)
{
        if (text.data)
                r->values[field] = (Value){ .type = VALUE_TEXT, .text = arena_text(r->arena, text) };
}

/* Sets the last of the fields that staff give. Any of them may be a lookup's key. */
static void response_set_customer(Response *r, Text customer)
{
        response_set_text_if_given(r, FIELD_CUSTOMER, customer);
        response_look_up(r);
}

/* ---- the request ------------------------------------------------------------------------------------------------- */

/* Derives a customer ID from the email address or the unformatted phone number. Without either, or if is_unique,
 * generates one. Every case needs an ID, by which it is joined and erased. */
static Text customer_derive(const Txn *tx, const StaffComplaint *complaint, bool is_unique)
{
        const Text email = complaint->values[COMPLAINT_EMAIL], phone = complaint->values[COMPLAINT_PHONE];
        if (is_unique || (!email.data && !phone.data))
                return arena_textf(tx->arena, UNIQUE_ID_PREFIX "%016llx",
                                   (unsigned long long)text_hash(complaint->values[COMPLAINT_KEY]));
        return email.data ? email : customer_phone_key(tx, phone, tx->arena);
}

static Response *response_build(const Txn *tx, const CaseRequest *request, Text customer, int64_t serial)
{
        const Text *values = request->complaint->values;
        Arena *arena = request->memory;
        Response *r = arena_new_of(arena, Response);
        *r = (Response){
                .source = &tx->config->manual_source,
                .place = { .topic = TEXT(MANUAL_TOPIC), .offset = serial, .record_time = tx->now },
                .id = arena_text(arena, values[COMPLAINT_KEY]),
                .submitted = tx->now,
        };
        response_read_fields(NULL, &tx->config->fields, arena, r);
        r->entered_by = arena_text(arena, request->act->by);
        for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++)
                if (FIELDS[f].field != FIELDS_MAX)
                        response_set_text_if_given(r, FIELDS[f].field, values[f]);
        response_set_customer(r, customer);
        return r;
}

/* Sets the request's rule. A configured rule that matches, such as one for legal threats, applies unless staff have
 * chosen another severity. No rule can dismiss a complaint. */
static void rule_choose(const Txn *tx, Text chosen_severity, CaseRequest *request)
{
        const RuleSet *rules = &tx->config->rules;
        Severity severity = SEVERITY_NORMAL;
        Verdict verdict;
        const bool is_chosen = chosen_severity.data && severity_parse(chosen_severity, &severity);
        rules_judge(rules, request->response, tx->arena, &verdict);
        if (verdict.kind != VERDICT_CALL ||
            (is_chosen ? verdict.rule->severity != severity : verdict.rule->severity < severity))
                verdict.rule = NULL;
        Rule *own = arena_new_of(request->memory, Rule);
        *own = (Rule){ .name = TEXT(MANUAL_SOURCE),
                       .then = THEN_CALL,
                       .severity = severity,
                       .policy = config_policy_of_severity(tx->config, severity) };
        request->rule = verdict.rule ? verdict.rule : own;
        request->rules_trail = rules_trail_json(rules, &verdict, request->response, tx->arena, request->memory);
}

/* Sets the customer ID of a complaint that has none: the ID of the case with matching contact details, or else an ID
 * that joins no case. */
static int customer_identify(Txn *tx, const StaffComplaint *complaint, CaseRequest *request)
{
        Case *c = arena_new_of(request->memory, Case);
        int r = complaint_match_case_by_contact(tx, complaint, c);
        if (r > 0 && (c->state != CASE_CLOSED || !c->customer.data))
                request->matched = c;
        response_set_customer(request->response,
                              r > 0 && c->customer.data ? c->customer : customer_derive(tx, complaint, false));
        /* A rule may test the ID, so that is set first. */
        rule_choose(tx, complaint->values[COMPLAINT_SEVERITY], request);
        if (r == 0 && (r = request_find_case_to_join(tx, request, c)) > 0)
                response_set_customer(request->response, customer_derive(tx, complaint, true));
        return r;
}

/* If the complaint joins a case that it must not correct, it is restricted to a comment. */
static int request_restrict_to_comment_if_needed(Txn *tx, CaseRequest *request)
{
        Case joined;
        int r = request_find_case_to_join(tx, request, &joined);
        if (r <= 0)
                return r;

        Response view;
        r = case_view_load(tx, &joined, tx->arena, &view);
        if (r < 0)
                return r;
        if (complaint_author_may_act_on(request->complaint, &joined) && !would_mix_people(request->complaint, &view))
                return 0;

        /* Without its contact details, the complaint might be matched with the case of a colleague. */
        Case *matched = arena_new_of(request->memory, Case);
        *matched = joined;
        request->matched = matched;

        Response *whole = request->response;
        request->complaint = complaint_copy_as_comment_only(request->complaint, &joined, tx->arena);
        request->response = response_build(tx, request, response_text(whole, FIELD_CUSTOMER), whole->place.offset);
        return 0;
}

static int request_build(Txn *tx, const Act *act, Arena *memory, CaseRequest *ret)
{
        const StaffComplaint *complaint = act->complaint;
        const Text customer = complaint->values[COMPLAINT_CUSTOMER];
        int64_t last_serial;
        int r = store_last_manual_serial(tx->store, &last_serial);
        if (r < 0)
                return r;

        CaseRequest request = { .origin = ORIGIN_COMPLAINT, .memory = memory, .act = act, .complaint = complaint };
        request.response = response_build(tx, &request, customer, last_serial + 1);
        if (customer.data) {
                rule_choose(tx, complaint->values[COMPLAINT_SEVERITY], &request);
        } else {
                r = customer_identify(tx, complaint, &request);
                if (r < 0)
                        return r;
        }

        r = request_restrict_to_comment_if_needed(tx, &request);
        if (r < 0)
                return r;
        request.named_owner = request.complaint->values[COMPLAINT_OWNER];
        *ret = request;
        return 0;
}

/* ---- the action -------------------------------------------------------------------------------------------------- */

static int act_result_case_load(Txn *tx, Act *act, int64_t case_number)
{
        return store_case_load(tx->store, case_number, tx->batch->arena, &act->after);
}

/* Finds the complaint that was stored with this key. Also tries the key's hash, which replaces it after an erasure. */
static int complaint_find_by_key(Txn *tx, Text key, ResponseRow *ret)
{
        const Text source = TEXT(MANUAL_SOURCE);
        const int r = store_response_find(tx->store, source, key, tx->arena, ret);
        if (r != -ENOENT)
                return r;
        return store_response_find(tx->store, source, id_mark(session_reply_key(tx->session), source, key, tx->arena),
                                   tx->arena, ret);
}

static bool complaint_matches(const StaffComplaint *complaint, Response *known)
{
        for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++) {
                const Text given = complaint->values[f];
                const Text stored = FIELDS[f].field == FIELDS_MAX ? TEXT_NONE : response_text(known, FIELDS[f].field);
                if (given.data && stored.data && !text_equal(given, stored))
                        return false;
        }
        return true;
}

/* Handles a complaint whose key is stored already. A true repeat succeeds. A different complaint is rejected, so
 * that it is not silently lost. */
static int repeated_key_handle(Txn *tx, Act *act, const ResponseRow *row)
{
        Response known;
        const int r = act_result_case_load(tx, act, row->case_number);
        if (r < 0)
                return r;
        response_restore(tx, row, tx->arena, &known);
        const bool is_same =
                complaint_matches(act->complaint, &known) ||
                complaint_matches(complaint_copy_as_comment_only(act->complaint, &act->after, tx->arena), &known);
        if (!is_same || (known.entered_by.data && !text_equal(known.entered_by, act->by)))
                return act_reject(act, "key", "this key was already used for a different complaint");
        act->is_done = act->is_repeated = true;
        return 0;
}

static int complaint_record(Txn *tx, Act *act)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(8192);
        CaseRequest request;
        int r = request_build(tx, act, memory, &request);
        if (r < 0)
                return r;

        CaseResult result;
        r = case_on_request(tx, &request, &result);
        if (r < 0)
                return r;

        act->is_done = true;
        act->is_repeated = result.kind == CASE_RESULT_REPEATED;
        act->has_reopened = result.kind == CASE_RESULT_REOPENED;
        return act_result_case_load(tx, act, result.case_number);
}

/* Replaces an outdated customer ID with the current one. The caller may have kept the ID that an earlier complaint
 * returned. */
static int complaint_use_current_customer_id(Txn *tx, Act *act)
{
        const Text given = act->complaint->values[COMPLAINT_CUSTOMER];
        Text current;
        if (!given.data)
                return 0;
        const int r = store_customer_current_id(tx->store, given, tx->batch->arena, &current);
        if (r < 0 || text_equal(current, given))
                return r;
        StaffComplaint *updated = arena_new_of(tx->batch->arena, StaffComplaint);
        *updated = *act->complaint;
        updated->values[COMPLAINT_CUSTOMER] = current;
        act->complaint = updated;
        return 0;
}

int case_on_complaint(Txn *tx, Act *act)
{
        ResponseRow known;
        act_clear(act);
        if (!text_is(act->by, AUTHOR_ADMINISTRATOR) && !roster_person(&tx->config->roster, act->by, tx->now))
                return act_refuse_stranger(tx, act, act->by);
        int r = complaint_use_current_customer_id(tx, act);
        if (r < 0)
                return r;
        r = complaint_find_by_key(tx, act->complaint->values[COMPLAINT_KEY], &known);
        if (r == -ENOENT)
                return complaint_record(tx, act);
        return r < 0 ? r : repeated_key_handle(tx, act, &known);
}
