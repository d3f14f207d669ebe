#include "cases/version.h"

#include <errno.h>

#include "cases/age.h"
#include "cases/corrections.h"
#include "cases/edit.h"
#include "cases/erasure.h"
#include "cases/reused_id.h"
#include "classify/classify.h"
#include "rules/threat.h"
#include "store/audit.h"
#include "store/reviews.h"

/* ---- a response that is stored ----------------------------------------------------------------------------------- */

/* Returns whether the record is in the same partition as the stored one, at the same or an earlier position. */
static bool is_same_or_earlier_in_partition(const Place *record, const Place *stored)
{
        if (!text_equal(record->topic, stored->topic) || record->partition != stored->partition)
                return false;
        if (record->log != stored->log) /* The topic was recreated, so offsets cannot be compared. */
                return false;
        if (record->offset != stored->offset)
                return record->offset < stored->offset;
        return record->item <= stored->item;
}

/* Returns whether the incoming record is an older version than the stored one. Kafka repeats records, operators
 * replay them, and survey tools send a page again after the next one; none of that may undo a later version. */
static bool is_outdated(const Txn *tx, Response *incoming, const ResponseRow *row, Response *stored)
{
        if (is_same_or_earlier_in_partition(&incoming->place, &row->place))
                return true;
        if (wall_before(incoming->place.record_time, row->place.record_time))
                return true;

        const WallTime first_submitted = row->submitted_note == SUBMITTED_GIVEN ? row->submitted_at : WALL_NONE;
        const WallTime last_submitted = wall_later(first_submitted, row->changed_at);
        if (incoming->submitted_note == SUBMITTED_GIVEN && wall_before(incoming->submitted, last_submitted))
                return true;

        return response_complete_condition_eval(stored, tx->arena) == TRUTH_TRUE &&
               response_complete_condition_eval(incoming, tx->arena) == TRUTH_FALSE;
}

/* Returns whether the stored response may still be edited. Once it has a case, that lasts only for the source's
 * period for edits. */
static bool edit_is_in_time(const Txn *tx, const KeptResponse *kept, const ResponseRow *row)
{
        const Source *source = kept->response->source;
        if (row->case_number == 0)
                return true;
        if (source->edit_period.us == 0)
                return false;

        /* A polled edit may have been made right after the previous poll. */
        WallTime edited_at = kept->response->place.record_time;
        if (source->poll && wall_is_set(kept->arrived_at))
                edited_at = kept->arrived_at;
        return !wall_before(wall_add(row->recorded_at, source->edit_period), wall_earlier(edited_at, tx->now));
}

/* Returns a bit for each field that retention has erased. A repeat must not bring these back, but a later edit may. */
static uint64_t fields_to_leave_erased(const Response *incoming, const ResponseRow *row)
{
        if (edit_is_submitted_later(row, incoming) || !response_comments_are_erased(row))
                return 0;

        uint64_t fields = 0;
        for (size_t i = 0; i < incoming->source->place_count; i++) {
                const FieldPlace *place = &incoming->source->places[i];
                if (place->erased_with == ERASURE_COMMENTS)
                        fields |= UINT64_C(1) << place->field;
        }
        return fields;
}

/* Returns 1 if the record adds a score, comment or contact_me that the stored response lacks. After a change of the
 * settings it does not count, because every record that is sent again would have a newly mapped field. */
static int adds_to_what_was_said(Txn *tx, const ResponseRow *row, Response *stored, Response *incoming)
{
        bool adds = false;
        const uint64_t said = edit_said_fields(incoming->source);
        for (size_t field = 0; field < incoming->fields->count; field++)
                if (said >> field & 1)
                        adds |= response_has(incoming, (FieldId)field) && !response_has(stored, (FieldId)field);
        if (!adds || response_comments_are_erased(row))
                return 0;

        RuleHistoryRow *newest;
        const int count = store_rule_history(tx->store, 1, tx->arena, &newest);
        if (count < 0)
                return count;
        return count == 0 || !wall_before(row->recorded_at, newest->since);
}

/* Returns whether the response now matches a more severe rule, or has gained a threat to leave. */
static bool has_become_worse(Txn *tx, const KeptResponse *kept, Response *stored)
{
        Verdict before;
        rules_judge(&tx->config->rules, stored, tx->arena, &before);
        if (before.kind != VERDICT_CALL || kept->rule->severity > before.rule->severity)
                return true;

        const Text was = response_text(stored, FIELD_COMMENT), is = response_text(kept->response, FIELD_COMMENT);
        const ThreatFinder *threats = threat_finder_new(tx->arena);
        const bool had_threat = was.data && threat_find(threats, was, tx->arena).data;
        return !had_threat && is.data && threat_find(threats, is, tx->arena).data;
}

/* Returns 1 if the record is a complaint that comes too late to edit the stored response, and says something new. */
static int is_late_edit(Txn *tx, const KeptResponse *kept, const ResponseRow *row, Response *stored)
{
        Response *incoming = kept->response;
        if (!kept->rule || edit_is_in_time(tx, kept, row) || is_outdated(tx, incoming, row, stored))
                return 0;
        if (edit_is_earlier_version(row, incoming))
                return 0;
        /* Pages that trail in after the alert belong to the same complaint. */
        if (incoming->source->edit_period.us == 0 && incoming->source->settle.us > 0)
                return 0;

        const uint64_t contradicted = edit_contradicted_fields(stored, incoming, edit_said_fields(incoming->source));
        if ((contradicted & ~(UINT64_C(1) << FIELD_COMMENT)) != 0)
                return 1;
        const int differs = contradicted != 0 ? 1 : adds_to_what_was_said(tx, row, stored, incoming);
        if (differs <= 0)
                return differs;

        /* A clean-up of old comments, such as a redaction, keeps their submission times. */
        const bool keeps_time = incoming->submitted_note == SUBMITTED_GIVEN && !edit_is_submitted_later(row, incoming);
        return !keeps_time || has_become_worse(tx, kept, stored);
}

typedef struct SeparateResponse {
        Text id; /* absent if the record belongs to the stored response */
        bool is_late_edit;
} SeparateResponse;

static int separate_response_find(Txn *tx, const KeptResponse *kept, const ResponseRow *row, Response *stored,
                                  SeparateResponse *ret)
{
        Response *incoming = kept->response;
        if (reused_id_customers_differ(stored, incoming)) {
                *ret = (SeparateResponse){ reused_id_of_other_customer(stored, incoming, incoming->arena) };
                return 0;
        }
        const int r = is_late_edit(tx, kept, row, stored);
        if (r < 0)
                return r;
        *ret = (SeparateResponse){ r > 0 ? reused_id_of_late_edit(incoming, incoming->arena) : TEXT_NONE, r > 0 };
        return 0;
}

int version_stored_id(Txn *tx, const KeptResponse *kept, const ResponseRow *row, Text *ret)
{
        Response stored;
        SeparateResponse separate;
        response_restore(tx, row, tx->arena, &stored);
        const int r = separate_response_find(tx, kept, row, &stored, &separate);
        if (r < 0)
                return r;
        *ret = separate.id.data ? separate.id : kept->response->id;
        return 0;
}

/* Satisfied versions from before the first flagged one were not stored, but the score counter has seen them. A source
 * with `updates` says that its records are edits, so each of them counts. */
static bool is_resent_version(const KeptResponse *kept, const ResponseRow *row, Response *stored)
{
        Response *incoming = kept->response;
        if (incoming->source->updates.us > 0 || edit_is_submitted_later(row, incoming))
                return false;
        const uint64_t contradicted = edit_contradicted_fields(stored, incoming, edit_said_fields(incoming->source));
        if (contradicted != 0 && edit_is_earlier_version(row, incoming))
                return true;
        const uint64_t scores = UINT64_C(1) << FIELD_NPS | UINT64_C(1) << FIELD_CSAT | UINT64_C(1) << FIELD_CES;
        return !kept->rule && kept->score_history.is_seen && (contradicted & scores) != 0;
}

static bool may_edit(const Txn *tx, const KeptResponse *kept, const ResponseRow *row, Response *stored)
{
        if (!edit_is_in_time(tx, kept, row) || reused_id_customers_differ(stored, kept->response))
                return false;
        return !is_outdated(tx, kept->response, row, stored);
}

bool version_is_new_edit(Txn *tx, const KeptResponse *kept, const ResponseRow *row)
{
        Response stored, *incoming = kept->response;
        response_restore(tx, row, tx->arena, &stored);
        if (!may_edit(tx, kept, row, &stored) || edit_is_earlier_version(row, incoming))
                return false;
        return edit_contradicted_fields(&stored, incoming, edit_said_fields(incoming->source)) != 0;
}

static void stored_response_compare(Txn *tx, Response *stored, ResponseVersion *version)
{
        const KeptResponse *kept = &version->kept;
        const ResponseRow *row = &version->stored;
        Response *incoming = kept->response;

        version->kind = VERSION_REPEATED;
        if (!may_edit(tx, kept, row, stored))
                return;

        version->is_resent = is_resent_version(kept, row, stored);
        const Text versions = edit_versions_add(row->versions, stored, version->memory);
        version->versions = edit_versions_add(versions, incoming, version->memory);
        version->changed_fields = response_merge(stored, incoming, fields_to_leave_erased(incoming, row));
        if (version->changed_fields != 0)
                version->kind = VERSION_CHANGED;
}

/* ---- a response that is not stored ------------------------------------------------------------------------------- */

/* Returns a copy of the response that this stage may change. The input stays as it is, for a retry of the transaction. */
static Response *response_detach(ResponseVersion *version)
{
        Response *copy = arena_new_of(version->kept.memory, Response);
        *copy = *version->kept.response;
        version->kept.response = copy;
        return copy;
}

/* The response's age and deadline then count from the edit. */
static void response_redate_to_edit(ResponseVersion *version, WallTime edited_at)
{
        if (!wall_before(version->kept.response->submitted, edited_at))
                return;
        Response *r = response_detach(version);
        r->submitted = edited_at;
        r->submitted_note = SUBMITTED_EDITED;
}

/* A record may hold only what has changed, and may keep the first submission time. */
static void late_edit_prepare(const Txn *tx, Text id, Response *stored, ResponseVersion *version)
{
        Response *r = response_detach(version);
        r->id = id;
        uint64_t own = edit_said_fields(r->source);
        for (size_t field = 0; field < r->fields->count; field++)
                own |= (uint64_t)response_has(r, (FieldId)field) << field;
        if (!response_has(r, FIELD_CUSTOMER) && response_text(stored, FIELD_CUSTOMER).data) {
                (void)response_merge(r, stored, own);
                r->lacks_customer_id = r->is_guest = false;
        }

        if (!edit_is_submitted_later(&version->stored, r))
                response_redate_to_edit(version, wall_earlier(r->place.record_time, tx->now));
}

static int first_flagged_version_decide(Txn *tx, ResponseVersion *version)
{
        const KeptResponse *kept = &version->kept;

        /* An earlier version may have been satisfied, and therefore not stored. */
        WallTime edited_at;
        int r = response_score_edit_time(tx, kept, &edited_at);
        if (r < 0)
                return r;
        response_redate_to_edit(version, edited_at);

        Response *response = kept->response;
        version->kind = VERSION_NEW;
        r = age_check(tx, response->source, response->submitted, kept->arrived_at, &version->is_too_old);
        if (r < 0 || response_is_anonymous(response) || !response_is_partial(response, tx->arena))
                return r;

        const int is_erased = response_is_erased(tx, response);
        if (is_erased < 0)
                return is_erased;
        version->kind = is_erased ? VERSION_REPEATED : VERSION_WAITING;
        return 0;
}

/* Another customer's response must neither replace nor remove an entry of the review list. Returns 1 if the response
 * has got another ID for that reason. */
static int review_id_avoid(Txn *tx, ResponseVersion *version)
{
        Response *incoming = version->kept.response;
        if (!version->kept.may_be_edit || !tx->config->rules.has_review)
                return 0;

        ReviewRow row;
        const int r = store_review_find(tx->store, incoming->source->name, incoming->id, tx->arena, &row);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        Response listed;
        response_restore(tx, &row.response, tx->arena, &listed);
        const Text id = reused_id_of_other_customer(&listed, incoming, incoming->arena);
        if (id.data)
                reused_id_assign(response_detach(version), id);
        return id.data != NULL;
}

/* ---- the stage --------------------------------------------------------------------------------------------------- */

/* Looks up the response's ID, and sets version->merged if the record belongs to a stored response. Returns 1 if the
 * response has got another ID, which must be looked up in turn. */
static int stored_response_look_up(Txn *tx, ResponseVersion *version)
{
        const Response *incoming = version->kept.response;
        ResponseRow *row = &version->stored;
        int r = store_response_find(tx->store, incoming->source->name, incoming->id, version->memory, row);
        if (r < 0)
                return r == -ENOENT ? review_id_avoid(tx, version) : r;

        Response *stored = arena_new_of(version->memory, Response);
        SeparateResponse separate;
        response_restore(tx, row, version->memory, stored);
        r = separate_response_find(tx, &version->kept, row, stored, &separate);
        if (r < 0)
                return r;
        if (!separate.id.data) {
                version->merged = stored;
                return 0;
        }

        if (separate.is_late_edit)
                late_edit_prepare(tx, separate.id, stored, version);
        else
                reused_id_assign(response_detach(version), separate.id);
        return 1;
}

int version_decide(Txn *tx, const KeptResponse *kept, ResponseVersion *version)
{
        version->kept = *kept;
        version->kind = VERSION_UNFLAGGED;

        if (kept->response->source->place_of[FIELD_ID]) {
                int r = 1;
                version->memory = arena_new(8192);
                for (int i = 0; i < REUSED_ID_LOOKUPS_MAX && r > 0; i++)
                        r = stored_response_look_up(tx, version);
                if (r < 0)
                        return r;
        }

        if (version->merged) {
                stored_response_compare(tx, version->merged, version);
                return 0;
        }
        return kept->rule ? first_flagged_version_decide(tx, version) : 0;
}

void version_clear(ResponseVersion *version)
{
        version->memory = arena_free(version->memory);
}
