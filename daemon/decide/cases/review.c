#include "cases/review.h"

#include <errno.h>

#include "cases/actions.h"
#include "cases/age.h"
#include "cases/edit.h"
#include "cases/erasure.h"
#include "cases/events.h"
#include "cases/open.h"
#include "cases/owners.h"
#include "outbox/outbox.h"
#include "outbox/reviewer.h"
#include "store/outbox.h"
#include "store/reviews.h"

/* ---- entries ----------------------------------------------------------------------------------------------------- */

/* Returns a positive number if the response is too old, erased or already stored as flagged, and so stays off the
 * list. Otherwise returns 0 or a negative errno. */
static int response_is_excluded_from_review(Txn *tx, const KeptResponse *kept)
{
        Response *r = kept->response;
        bool is_too_old;
        int error = age_check(tx, r->source, r->submitted, kept->arrived_at, &is_too_old);
        if (error < 0)
                return error;
        is_too_old &= wall_since(tx->now, r->submitted).us > span_times(SPAN_DAY, REVIEW_RECENT_DAYS).us;
        is_too_old |= wall_before(r->submitted, retention_start(&r->source->retention, ERASURE_COMMENTS, tx->now));
        if (is_too_old && !txn_clock_in_doubt(tx))
                return 1;
        error = store_response_find(tx->store, r->source->name, r->id, tx->arena, &(ResponseRow){ 0 });
        if (error == -ENOENT)
                return response_is_erased(tx, r);
        return error < 0 ? error : 1;
}

static int entry_add_and_request_review(Txn *tx, const KeptResponse *kept)
{
        Subject s = { .memory = kept->memory, .response = kept->response };
        const Routed routed = review_route(tx, s.response);
        int64_t last;
        int r = routed.is_shadow ? 1 : response_is_excluded_from_review(tx, kept);
        if (r != 0 || (r = store_delivery_last(tx->store, &last)) < 0)
                return MIN_OF(r, 0);
        ReviewRow row = { response_to_row(tx, s.response), response_text(s.response, FIELD_CUSTOMER) };
        row.response.row = last + 1;
        r = store_review_add(tx->store, &row);
        if (r <= 0 || (r = subject_link_review(tx, &s)) < 0)
                return r;
        const Delivery request = review_request_make(tx, &s, row.response.row, tx->now);
        return outbox_enqueue(tx, &s, NULL, &request);
}

static int entry_merge_later_response(Txn *tx, ReviewRow *row, const KeptResponse *kept)
{
        Response *later = kept->response;
        if (source_editable_for(later->source).us == 0)
                return 0;
        if (response_has(later, FIELD_CUSTOMER) && !response_is_known_as(later, row->customer))
                return 0;

        Subject s = { .memory = kept->memory, .response = arena_new_of(kept->memory, Response) };
        ResponseRow *listed = &row->response;
        response_restore(tx, listed, kept->memory, s.response);
        const bool is_resent = edit_is_earlier_version(listed, later);
        listed->versions =
                edit_versions_add(edit_versions_add(listed->versions, s.response, tx->arena), later, tx->arena);
        const uint64_t changed = response_merge(s.response, later, 0);
        if (changed == 0)
                return 0;

        /* A later page may replace a guest ID with the customer's own, by which export and forget look for the entry. */
        row->customer = response_text(s.response, FIELD_CUSTOMER);
        listed->fields = response_to_row(tx, s.response).fields;
        const int r = store_review_update(tx->store, row);
        if (r < 0)
                return r;

        /* Once the response has a case, its owner hears of the edit. */
        const bool has_new_words = (changed >> FIELD_COMMENT & 1) && !is_resent && kept->review == REVIEW_NEEDED;
        return has_new_words && listed->case_number == 0 ? review_request_again(tx, &s, listed->row) : 0;
}

int review_record(Txn *tx, const KeptResponse *kept)
{
        Response *r = kept->response;
        ReviewRow row;
        if (kept->review == REVIEW_UNNEEDED)
                return store_review_remove(tx->store, r->source->name, r->id);
        const int error = store_review_find(tx->store, r->source->name, r->id, tx->arena, &row);
        if (error >= 0)
                return entry_merge_later_response(tx, &row, kept);
        if (error != -ENOENT)
                return error;
        return kept->review == REVIEW_NEEDED ? entry_add_and_request_review(tx, kept) : 0;
}

/* ---- opening the case -------------------------------------------------------------------------------------------- */

/* Opens or joins a case for the listed response, and sets row->case_number. */
static int review_case_open(Txn *tx, Act *act, Arena *memory, ResponseRow *row)
{
        Verdict verdict;
        Response *r = arena_new_of(memory, Response);
        response_restore(tx, row, memory, r);
        if (!config_source(tx->config, row->source))
                return act_reject(act, NULL,
                                  PHRASE("the source of this response no longer exists; enter it as a new case"));
        const Rule *rule = review_case_rule_or_default(tx, r, memory, &verdict);
        const CaseRequest request = {
                .origin = ORIGIN_REVIEW,
                .memory = memory,
                .response = r,
                .rule = rule,
                .rules_trail = rules_trail_json(&tx->config->rules, &verdict, r, tx->arena, memory),
                .act = act,
                .claimant = act->by,
        };
        CaseResult result;
        const int error = case_on_request(tx, &request, &result);
        if (error < 0)
                return error;
        act->has_reopened = result.kind == CASE_RESULT_REOPENED;
        row->case_number = result.case_number;
        return 0;
}

int case_on_review(Txn *tx, Act *act)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(8192);
        ReviewRow row = { 0 };
        act_clear(act);
        if (!text_is(act->by, AUTHOR_ADMINISTRATOR) && !roster_person(&tx->config->roster, act->by, tx->now))
                return act_refuse_stranger(tx, act, act->by);
        int r = store_review_load(tx->store, act->review, memory, &row);
        act->is_repeated = row.response.case_number > 0;
        if (r >= 0 && !act->is_repeated)
                r = review_case_open(tx, act, memory, &row.response);
        if ((r < 0 && r != -ENOENT) || act->reason)
                return r;
        if (row.response.case_number == 0)
                return act_reject(act, NULL, PHRASE("this response is not on the review list"));
        act->is_done = true;
        return store_case_load(tx->store, row.response.case_number, tx->batch->arena, &act->after);
}
