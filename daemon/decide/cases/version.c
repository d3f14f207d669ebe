#include "cases/version.h"

#include <errno.h>

#include "cases/age.h"
#include "cases/corrections.h"
#include "cases/erasure.h"
#include "classify/classify.h"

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
 * period `updates`. */
static bool edit_is_in_time(const Txn *tx, const KeptResponse *kept, const ResponseRow *row)
{
        const Source *source = kept->response->source;
        if (row->case_number == 0)
                return true;
        if (source->updates.us == 0)
                return false;

        /* A polled edit may have been made right after the previous poll. */
        WallTime edited_at = kept->response->place.record_time;
        if (source->poll && wall_is_set(kept->arrived_at))
                edited_at = kept->arrived_at;
        return !wall_before(wall_add(row->recorded_at, source->updates), wall_earlier(edited_at, tx->now));
}

static bool is_of_other_customer(Response *incoming, Response *stored)
{
        const Text customer = response_text(stored, FIELD_CUSTOMER);
        return customer.data && response_has(incoming, FIELD_CUSTOMER) && !response_is_known_as(incoming, customer);
}

/* Returns a bit for each field that retention has erased. A repeat must not bring these back, but a later edit may. */
static uint64_t fields_to_leave_erased(const Response *incoming, const ResponseRow *row)
{
        const WallTime last_submitted = wall_later(row->submitted_at, row->changed_at);
        const bool is_later_edit =
                incoming->submitted_note == SUBMITTED_GIVEN && wall_before(last_submitted, incoming->submitted);
        if (is_later_edit || !response_comments_are_erased(row))
                return 0;

        uint64_t fields = 0;
        for (size_t i = 0; i < incoming->source->place_count; i++) {
                const FieldPlace *place = &incoming->source->places[i];
                if (place->erased_with == ERASURE_COMMENTS)
                        fields |= UINT64_C(1) << place->field;
        }
        return fields;
}

static void stored_response_compare(Txn *tx, const KeptResponse *kept, ResponseVersion *version)
{
        const ResponseRow *row = &version->stored;
        Response *incoming = kept->response;
        Response *stored = arena_new_of(version->memory, Response);
        response_restore(tx, row, version->memory, stored);

        version->kind = VERSION_REPEATED;
        if (!edit_is_in_time(tx, kept, row) || is_of_other_customer(incoming, stored) ||
            is_outdated(tx, incoming, row, stored))
                return;

        version->changed_fields = response_merge(stored, incoming, fields_to_leave_erased(incoming, row));
        version->merged = stored;
        if (version->changed_fields != 0)
                version->kind = VERSION_CHANGED;
}

/* ---- a response that is not stored ------------------------------------------------------------------------------- */

static int first_flagged_version_decide(Txn *tx, const KeptResponse *kept, ResponseVersion *version)
{
        /* An earlier version may have been satisfied, and therefore not stored. The deadline then counts from the edit. */
        const int r = response_redate_to_edit(tx, kept, &version->is_too_old);
        if (r < 0)
                return r;

        if (response_is_anonymous(kept->response) || !response_is_partial(kept->response, tx->arena))
                return 0;

        const int is_erased = response_is_erased(tx, kept->response);
        if (is_erased < 0)
                return is_erased;
        version->kind = is_erased ? VERSION_REPEATED : VERSION_WAITING;
        return 0;
}

/* ---- the stage --------------------------------------------------------------------------------------------------- */

int version_decide(Txn *tx, const KeptResponse *kept, ResponseVersion *version)
{
        const Response *response = kept->response;
        int r;

        version->kind = kept->rule ? VERSION_NEW : VERSION_UNFLAGGED;
        if (kept->rule) {
                r = age_check(tx, kept, response->submitted, &version->is_too_old);
                if (r < 0)
                        return r;
        }

        const bool has_versions = source_grows_for(response->source).us > 0;
        if (!has_versions)
                return 0;

        version->memory = arena_new(8192);
        r = store_response_find(tx->store, response->source->name, response->id, version->memory, &version->stored);
        if (r == -ENOENT)
                return kept->rule ? first_flagged_version_decide(tx, kept, version) : 0;
        if (r < 0)
                return r;

        stored_response_compare(tx, kept, version);
        return 0;
}

void version_clear(ResponseVersion *version)
{
        version->memory = arena_free(version->memory);
}
