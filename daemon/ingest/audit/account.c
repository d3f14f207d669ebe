/* account.c - decides what became of each response. A flagged one is looked up in the database; it is missing if it is
 * not there without good reason, or if its case has reached no person and will not. */
#include <errno.h>

#include "audit/consistency.h"
#include "cases/edit.h"
#include "cases/erasure.h"
#include "cases/reused_id.h"
#include "cases/version.h"
#include "checks.h"
#include "outbox/problem_log.h"
#include "store/cases.h"
#include "store/discontinuities.h"
#include "store/id.h"
#include "store/offsets.h"
#include "store/outbox.h"
#include "txn/colleagues.h"
#include "txn/subject.h"

enum {
        LARGE_CASE_RESPONSES = 10,
        DELIVERIES_MAX = 1000, /* only this many of a case's newest deliveries are examined */
        /* The most incarnations (logs) of a recreated topic that are searched for one offset. The daemon may not
         * have noticed them. */
        LOGS_MAX = 8,
};

/* ---- the period ------------------------------------------------------------------------------------------------- */

/* Sets a->source_start, before which responses were skipped on purpose; see intake/start_time.c. If the database
 * replaces a lost one, the start moves back to include the responses that could still alert. */
static int source_start_find(Audit *a, Store *store)
{
        if (a->source->start == START_TIME)
                a->source_start = a->source->start_time;
        if (a->source->start != START_LATEST)
                return 0;
        Discontinuity restore = { 0 };
        a->source_start = a->state.configured_at;
        int r = store_first_start(store, a->source->topic, &a->source_start);
        if (r < 0)
                return r;
        r = store_last_restore(store, WALL_NEVER, &restore);
        if (r < 0 || !wall_is_set(restore.at) || wall_is_set(restore.since))
                return r;
        WallTime since;
        r = store_discontinuity_missing_since(store, &restore, a->source->max_age, &since);
        a->source_start = wall_earlier(a->source_start, since);
        return r;
}

/* Sets a->since for an audit without an explicit start: the last day, plus whatever earlier audits left open. */
static int default_period_start_find(Audit *a, Store *store)
{
        OpenFindings open = { 0 };
        const int r = store_findings_open(store, a->source->name, a->arena, &open);
        a->since = wall_earlier(wall_sub(a->began_at, SPAN_DAY), a->state.resume_at);
        if (a->scope.is_nightly)
                a->since = wall_later(a->since, wall_earlier(a->state.configured_at, a->state.resume_at));
        if (wall_is_set(a->scope.at_least_since))
                a->since = wall_earlier(a->since, a->scope.at_least_since);
        if (open.count > 0)
                a->since = wall_earlier(a->since, open.oldest);
        return r;
}

/* Sets a->expired_unread to the number of offsets that Kafka deleted unread. Such a gap is reported until it is
 * dismissed, even if it is older than the audited period. */
static int expired_unread_offsets_load(Audit *a, Store *store)
{
        const ProblemRow key = problem_row(NOTICE_GAP, "source", a->source->name, TEXT_NONE);
        ProblemRow gap;
        const int r = store_problem_load(store, &key, a->arena, &gap);
        if (r < 0 && r != -ENOENT)
                return r;
        const WallTime since = r >= 0 && !wall_is_set(gap.ended_at) ? wall_earlier(a->since, gap.since) : a->since;
        return store_expired_offsets_count(store, a->source->topic, wall_later(since, a->state.dismissed_at),
                                           &a->expired_unread);
}

/* Loads the source's audit state, and determines the audited period and its offsets. */
static int period_load(Audit *a, Store *store)
{
        int r = store_audit_load(store, a->source->name, a->arena, &a->state);
        if (r < 0 && r != -ENOENT)
                return r;
        r = source_start_find(a, store);
        if (r < 0)
                return r;
        if (!wall_is_set(a->since)) {
                r = default_period_start_find(a, store);
                if (r < 0)
                        return r;
        }
        r = expired_unread_offsets_load(a, store);
        if (r < 0)
                return r;
        r = arrival_offsets_load(a, store);
        if (r < 0)
                return r;
        a->dismissed_count = store_audit_offsets(store, a->source->topic, a->arena, &a->dismissed);
        return a->dismissed_count;
}

int audit_open(Audit *a, Session *session, WallTime now)
{
        Store *store = session_store(session);
        CaseNumbers unnotified = { 0 };
        a->since = a->scope.since;
        a->began_at = now;
        a->state = (AuditRow){ .configured_at = a->config->loaded_at, .resume_at = now };
        int r = period_load(a, store);
        if (r >= 0)
                r = unnotified_find(store, a->source->name, now, &unnotified);
        a->unnotified = unnotified_text(&unnotified, a->arena);
        second_opinion_init(a);
        new_paths_init(a);
        if (r < 0)
                return r;
        r = shares_init(a, store);
        return r < 0 ? r : rule_history_load(a, store);
}

int audit_rule_history_reload(Audit *a, Session *session)
{
        return rule_history_load(a, session_store(session));
}

/* ---- batches ---------------------------------------------------------------------------------------------------- */

AuditItem *audit_add_with_outcome(AuditBatch *batch, const Place *place, AuditOutcome outcome)
{
        batch->items = arena_grow(batch->arena, batch->items, batch->count, &batch->capacity, sizeof(AuditItem));
        batch->items[batch->count] = (AuditItem){ .place = *place, .unchecked = outcome };
        return &batch->items[batch->count++];
}

static bool source_has_updates(const Source *source)
{
        return source_grows_for(source).us > 0;
}

void audit_add(const Audit *a, AuditBatch *batch, Classifier *classifier, const Place *place, Text json, WallTime now)
{
        static const AuditOutcome OUTCOMES[RECORD_CLASS_MAX] = {
                [RECORD_SATISFIED] = AUDIT_SATISFIED,       [RECORD_FLAGGED] = AUDIT_MISSING,
                [RECORD_UNCLASSIFIED] = AUDIT_UNCLASSIFIED, [RECORD_UNREADABLE] = AUDIT_UNREADABLE,
                [RECORD_IGNORED] = AUDIT_IGNORED,
        };
        KeptResponse answer;
        const char *reason;
        const SurveyRecord survey_record = { a->config, a->source, place, json, now };
        const RecordClass judged = classifier_process(classifier, &survey_record, &answer, &reason);
        AuditItem *item = audit_add_with_outcome(batch, place, OUTCOMES[judged]);
        item->fault = judged == RECORD_UNREADABLE ? text_from(reason) : TEXT_NONE;
        item->json = a->repairs ? TEXT_NONE : arena_text(batch->arena, json);
        if (answer.memory && (judged == RECORD_FLAGGED || source_has_updates(a->source)))
                item->answer = answer;
        else
                (void)arena_free(answer.memory);
}

void audit_batch_clear(AuditBatch *batch)
{
        for (size_t i = 0; i < batch->count; i++)
                (void)arena_free(batch->items[i].answer.memory);
        arena_reset(batch->arena);
        *batch = (AuditBatch){ .arena = batch->arena };
}

/* ---- whether a person was notified ------------------------------------------------------------------------------ */

static bool recipient_is_not_channel(Text recipient)
{
        return !text_starts(recipient, TEXT("channel:"));
}

/* Returns whether the case has a waiting step for a person, not counting people to whom a delivery has already
 * failed. */
static bool has_step_for_reachable_person(const Case *c, const Delivery *deliveries, int count)
{
        for (const Step *s = c->steps.items; s < c->steps.items + c->steps.count; s++) {
                bool is_promising = recipient_is_not_channel(s->recipient);
                for (int i = 0; i < count && is_promising; i++)
                        is_promising = deliveries[i].state != DELIVERY_FAILED ||
                                       !text_equal(deliveries[i].recipient, s->recipient);
                if (is_promising)
                        return true;
        }
        return false;
}

int case_audit_outcome_find(Txn *tx, const Case *c, WallTime recorded_at, AuditOutcome *ret, AuditReason *ret_reason)
{
        Delivery *rows = NULL;
        const DeliveryFilter filter = { .case_number = c->number, .limit = DELIVERIES_MAX };
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        bool is_known = wall_is_set(c->told_at) || c->attempts > 0, is_queued = false, has_failed = false;
        for (const Delivery *d = rows; count > 0 && d < rows + count; d++) {
                if (!recipient_is_not_channel(d->recipient) || is_for_customer(d->message))
                        continue;
                /* An alert from before the case was reopened says nothing about this response. */
                is_known |= d->state == DELIVERY_ACCEPTED &&
                            (d->epoch == c->epoch || !wall_before(d->ended_at, recorded_at));
                is_queued |= d->state == DELIVERY_PENDING;
                has_failed |= d->state == DELIVERY_FAILED;
        }
        const bool is_coming = is_queued || has_step_for_reachable_person(c, rows, count);
        const bool is_lost = c->state == CASE_OPEN && !is_known && !is_coming;
        *ret_reason = has_failed ? MISSING_UNDELIVERED : MISSING_NO_PERSON;
        if (case_mode_tells_nobody(c->mode))
                *ret = c->mode == MODE_SHADOW ? AUDIT_SHADOW : AUDIT_CONTROL;
        else if (c->mode == MODE_TOO_OLD)
                *ret = is_lost && has_failed ? AUDIT_MISSING : AUDIT_TOO_OLD;
        else if (is_lost)
                *ret = AUDIT_MISSING;
        else if (is_known)
                *ret = AUDIT_NOTIFIED;
        else
                *ret = c->state == CASE_OPEN ? AUDIT_HELD : AUDIT_CLOSED;
        return MIN_OF(count, 0);
}

static int item_outcome_set_from_case(Txn *tx, const ResponseRow *row, AuditItem *item)
{
        Case c;
        int r = store_case_load(tx->store, row->case_number, tx->arena, &c);
        if (r < 0)
                return r;
        r = case_audit_outcome_find(tx, &c, row->recorded_at, &item->outcome, &item->reason);
        if (r < 0)
                return r;
        const CaseId own = id_of_case(row->submitted_at, row->source, row->id);
        const bool has_joined = c.responses > 1 && memcmp(&own, &c.id, sizeof(own)) != 0;
        item->case_number = c.number;
        item->is_in_large_case = has_joined && c.responses >= LARGE_CASE_RESPONSES;
        if (has_joined && (item->outcome == AUDIT_NOTIFIED || item->outcome == AUDIT_CLOSED))
                item->outcome = AUDIT_JOINED;
        return 0;
}

/* ---- finding the stored response -------------------------------------------------------------------------------- */

/* Returns whether the record supplied the response's ID. Otherwise the ID is derived from its Kafka position. */
static bool has_own_id(const Response *r, Arena *scratch)
{
        return !text_equal(r->id, place_text(&r->place, scratch));
}

static void response_set_topic_generation(Response *r, int32_t log, Arena *scratch)
{
        const bool is_renamed = log != r->place.log && !has_own_id(r, scratch);
        r->place.log = log;
        if (is_renamed)
                r->id = place_text(&r->place, r->arena);
}

static bool is_of_another_customer(Txn *tx, const ResponseRow *row, Response *r)
{
        Response stored;
        response_restore(tx, row, tx->arena, &stored);
        return reused_id_customers_differ(&stored, r);
}

static bool is_undated_or_has_same_record_time(const ResponseRow *row, const Response *r)
{
        return r->place.is_undated || row->place.record_time.us == r->place.record_time.us;
}

/* Loads the stored row of a response, or returns -ENOENT. It searches by ID, also under a former name of the source,
 * and then by offset, since the ID may have been mapped differently. If the offset holds another record, the topic
 * was recreated: r->place.log is incremented and the search is repeated. */
static int stored_response_find(Txn *tx, Response *r, ResponseRow *ret)
{
        for (int tries = 0; tries < LOGS_MAX; tries++) {
                ResponseRow *rows = NULL;
                const int count =
                        has_own_id(r, tx->arena) ? store_responses_of_id(tx->store, r->id, tx->arena, &rows) : 0;
                const ResponseRow *best = NULL;
                for (int i = 0; i < count; i++)
                        if (text_equal(rows[i].source, r->source->name) ||
                            (!best && text_equal(rows[i].place.topic, r->place.topic)))
                                best = &rows[i];
                if (best)
                        *ret = *best;
                if (best || count < 0)
                        return MIN_OF(count, 0);
                const int error = store_response_at(tx->store, &r->place, tx->arena, ret);
                if (error < 0 || (is_undated_or_has_same_record_time(ret, r) && !is_of_another_customer(tx, ret, r)))
                        return error;
                response_set_topic_generation(r, r->place.log + 1, tx->arena);
        }
        return -ENOENT;
}

/* ---- copies ----------------------------------------------------------------------------------------------------- */

/* Returns whether r has the stored row's scores and comment, and was submitted at most a day later. */
static bool has_same_content(Txn *tx, const ResponseRow *row, Response *r)
{
        Response stored;
        response_restore(tx, row, tx->arena, &stored);
        if (edit_version_hash(&stored) != edit_version_hash(r))
                return false;
        const bool has_times = row->submitted_note == SUBMITTED_GIVEN && r->submitted_note == SUBMITTED_GIVEN;
        return !has_times || wall_since(r->submitted, wall_later(row->submitted_at, row->changed_at)).us <= SPAN_DAY.us;
}

/* Returns 1 if the customer's case has the same response under an ID from an earlier mapping, 0 if not, or an error. */
static int is_stored_under_other_id(const Audit *a, Txn *tx, Response *r)
{
        const Text customer = response_text(r, FIELD_CUSTOMER);
        ResponseRow *rows = NULL;
        Case c;
        if (!customer.data)
                return 0;
        const int error = store_case_of_customer(tx->store, a->source->name, customer, tx->arena, &c);
        if (error < 0)
                return error == -ENOENT ? 0 : error;
        const int has_case = case_narrow_to_person(tx, (CaseScope){ .source = a->source->name }, r, &c);
        if (has_case <= 0)
                return has_case;
        const int count =
                store_responses_of_case(tx->store, c.number, (Page){ .limit = LARGE_CASE_RESPONSES }, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                if (has_same_content(tx, &rows[i], r))
                        return 1;
        return count == -ENOENT ? 0 : MIN_OF(count, 0);
}

/* A flagged record that would still change what its stored response says has not been applied. It is missing if the case
 * had been contacted or closed by then. */
static int unapplied_edit_check(const Audit *a, Txn *tx, const OffsetRow *offsets, const ResponseRow *row,
                                AuditItem *item)
{
        const Place *at = &item->answer.response->place;
        if (!item->answer.rule || row->case_number == 0 || wall_before(row->recorded_at, a->mapped_since))
                return 0;
        if (!version_is_new_edit(tx, &item->answer, row))
                return 0;

        Case c;
        const int error = store_case_load(tx->store, row->case_number, tx->arena, &c);
        if (error < 0)
                return error;
        const WallTime ended_at = wall_is_set(c.contacted_at) ? c.contacted_at : c.closed_at;
        item->has_other_content = true;
        if (wall_is_set(ended_at) && wall_before(ended_at, at->record_time) && !case_mode_tells_nobody(c.mode)) {
                item->outcome = AUDIT_MISSING;
                item->reason = at->offset >= offsets->next_offset ? MISSING_UNREAD : MISSING_ID_REUSED;
        }
        return 0;
}

/* ---- one response ----------------------------------------------------------------------------------------------- */

static bool was_skipped_before_start_time(const Audit *a, const OffsetRow *offsets, const Place *at)
{
        const bool may_be_skipped = offset_was_skipped(offsets, at->offset) || !offsets->topic.data;
        if (!may_be_skipped || !wall_is_set(a->source_start))
                return false;
        return at->is_undated || wall_before(at->record_time, a->source_start);
}

/* Returns why the daemon has not read the record, or MISSING_NOT_PROCESSED if the stored offsets say that it has. */
static AuditReason unread_reason(const Audit *a, const OffsetRow *offsets, const RecordTrace *trace, const Place *at)
{
        if (trace->gaps > 0)
                return MISSING_SKIPPED;
        if (was_skipped_before_start_time(a, offsets, at))
                return MISSING_BEFORE_START;
        if (at->offset >= offsets->next_offset)
                return MISSING_UNREAD;
        return offset_was_skipped(offsets, at->offset) ? MISSING_SKIPPED : MISSING_NOT_PROCESSED;
}

/* Sets the outcome and the reason of a flagged response that is not in the database. */
static int unstored_response_outcome_set(const Audit *a, Txn *tx, const OffsetRow *offsets, AuditItem *item)
{
        Response *r = item->answer.response;
        RecordTrace trace = { 0 };
        WallTime discarded_at = WALL_NONE;
        int error = store_gaps_and_dead_letters_count(tx->store, &item->place, tx->arena, &trace);
        if (error < 0)
                return error;
        if (a->source->settle.us > 0) {
                error = store_discarded_record_time(
                        tx->store, id_mark(session_reply_key(tx->session), a->source->name, r->id, tx->arena),
                        &discarded_at);
                if (error < 0)
                        return error;
        }
        item->reason = unread_reason(a, offsets, &trace, &item->place);
        const bool was_read = item->reason == MISSING_NOT_PROCESSED;
        const PastVerdict past = was_read ? rule_history_classify(a, r, tx->arena) : (PastVerdict){ 0 };
        const int is_copy = past.was_mapped_differently ? is_stored_under_other_id(a, tx, r) : 0;
        item->is_newly_flagged = past.was_last_unflagged;
        if (is_copy > 0)
                item->outcome = AUDIT_DUPLICATE;
        else if (item->reason == MISSING_BEFORE_START && !wall_is_set(a->scope.since))
                item->outcome = AUDIT_BEFORE_START;
        else if (wall_is_set(discarded_at) &&
                 (item->place.is_undated || !wall_before(discarded_at, item->place.record_time)))
                item->outcome = AUDIT_UPDATED;
        else if (response_is_anonymous(r) || past.was_anonymous)
                item->outcome = AUDIT_ANONYMOUS;
        else if (trace.dismissed_letters > 0)
                item->outcome = AUDIT_DISMISSED;
        else if (past.was_unflagged)
                item->outcome = AUDIT_RULE_CHANGED;
        else if (trace.letters > 0)
                item->reason = MISSING_DEAD_LETTER;
        else if (past.was_mapped_differently)
                item->reason = MISSING_SOURCE_CHANGED;
        return MIN_OF(is_copy, 0);
}

/* Sets the outcome of a response that has a stored row. If the response has several records, the row holds the
 * position of the newest. A copy in another topic or log, such as a mirror, counts as the stored response, not as a
 * duplicate. */
static int stored_response_outcome_set(const Audit *a, Txn *tx, const OffsetRow *offsets, const ResponseRow *row,
                                       AuditItem *item)
{
        Response *r = item->answer.response;
        const Place *stored = &row->place, *at = &r->place;
        const bool is_same_log = text_equal(stored->topic, at->topic) && stored->log == at->log;
        const bool is_same_place = is_same_log && stored->partition == at->partition && stored->offset == at->offset &&
                                   stored->item == at->item;
        const bool is_flagged = item->answer.rule != NULL, has_updates = source_has_updates(a->source);
        if (!is_flagged && (!is_same_place || row->is_withdrawn))
                return 0;
        if (row->is_withdrawn && stored->partition == at->partition && stored->offset < at->offset &&
            wall_since(at->record_time, row->recorded_at).us <= a->source->edit_period.us) {
                RecordTrace trace = { 0 };
                const int error = store_gaps_and_dead_letters_count(tx->store, &item->place, tx->arena, &trace);
                item->reason = unread_reason(a, offsets, &trace, at);
                if (error < 0 || item->reason != MISSING_NOT_PROCESSED)
                        return error; /* once read, the record would flag the withdrawn response again */
        }
        if (row->is_withdrawn || (is_same_log && !is_same_place)) {
                item->outcome = has_updates || row->changes > 0 ? AUDIT_UPDATED : AUDIT_DUPLICATE;
                return is_same_log ? unapplied_edit_check(a, tx, offsets, row, item) : 0;
        }
        item->outcome = AUDIT_HELD;
        return row->case_number == 0 ? 0 : item_outcome_set_from_case(tx, row, item);
}

static bool is_at_place(const ResponseRow *row, const Response *r)
{
        const bool is_same_offset = row->place.partition == r->place.partition && row->place.offset == r->place.offset;
        return is_same_offset && row->place.item == r->place.item && is_undated_or_has_same_record_time(row, r);
}

/* Returns 1 if the response has got another ID, because it is separate from the stored one, and must be looked up again. */
static int id_outcome_find(const Audit *a, Txn *tx, const OffsetRow *offsets, AuditItem *item)
{
        Response *r = item->answer.response;
        ResponseRow row;
        const int is_erased = item->answer.rule ? response_is_erased(tx, r) : 0;
        if (is_erased < 0)
                return is_erased;
        if (is_erased > 0) {
                item->outcome = AUDIT_ERASED;
                return 0;
        }
        int error = stored_response_find(tx, r, &row);
        if (error == -ENOENT)
                return item->answer.rule ? unstored_response_outcome_set(a, tx, offsets, item) : 0;
        if (error < 0)
                return error;

        Text id = r->id;
        if (item->answer.rule && !is_at_place(&row, r) && text_equal(row.id, r->id))
                error = version_stored_id(tx, &item->answer, &row, &id);
        if (error < 0)
                return error;
        if (text_equal(id, r->id))
                return stored_response_outcome_set(a, tx, offsets, &row, item);
        r->id = id;
        return 1;
}

static int response_outcome_find(const Audit *a, Txn *tx, const OffsetRow *offsets, AuditItem *item)
{
        Response *r = item->answer.response;
        response_set_topic_generation(r, offsets->log, tx->arena);
        const Text given = r->id;
        int result = 1;
        for (int i = 0; i < REUSED_ID_LOOKUPS_MAX && result > 0; i++)
                result = id_outcome_find(a, tx, offsets, item);
        if (!text_equal(reused_id_given(r->id), r->id))
                r->id = given; /* A repair passes the record on as it is. */
        return MIN_OF(result, 0);
}

/* ---- a batch ---------------------------------------------------------------------------------------------------- */

/* Loads the stored offsets of the batch's partition into *ret, which stays unchanged if there are none. Sets
 * batch->read_to. */
static int partition_offsets_load(const Audit *a, Store *store, AuditBatch *batch, Arena *arena, OffsetRow *ret)
{
        OffsetRow *rows = NULL;
        const int count = store_offsets(store, arena, &rows);
        batch->read_to = 0;
        for (int i = 0; i < count; i++) {
                if (!text_equal(rows[i].topic, a->source->topic))
                        continue;
                batch->read_to += rows[i].next_offset;
                if (rows[i].partition == batch->items->place.partition)
                        *ret = rows[i];
        }
        return MIN_OF(count, 0);
}

/* Sets item->change by comparing the outcome with the stored findings. A finding is removed only when its record is
 * accounted for. No finding is added for an unread record, which resolves itself and has its own alarms, or for a
 * record from before the source's start, which was skipped on purpose. */
static void finding_change_decide(AuditItem *item, const FindingRow *findings, int count)
{
        const FindingRow *known = NULL;
        for (int i = 0; i < count && !known; i++)
                if (findings[i].place.offset == item->place.offset && findings[i].place.item == item->place.item &&
                    (item->place.is_undated || findings[i].place.record_time.us == item->place.record_time.us))
                        known = &findings[i];
        const bool is_missing = item->outcome == AUDIT_MISSING;
        item->change = FINDING_KEEP;
        if (known && is_missing && known->state == FINDING_DISMISSED)
                item->outcome = AUDIT_DISMISSED;
        else if (known && !is_missing && item->outcome != AUDIT_UNREADABLE && known->state != FINDING_DISMISSED)
                item->change = FINDING_REMOVE;
        else if (!known && is_missing && item->reason != MISSING_UNREAD && item->reason != MISSING_BEFORE_START)
                item->change = FINDING_ADD;
        if (known)
                item->place.record_time = known->place.record_time;
}

/* Returns whether the item is left out of the statistics in shares.c, as dismissed, a drill or historical. */
static bool is_excluded_from_share_statistics(const Audit *a, const OffsetRow *offsets, const AuditItem *item)
{
        const Place *at = &item->place;
        const bool is_old = item->answer.is_too_old ||
                            wall_since(a->state.configured_at, at->record_time).us > a->source->max_age.us;
        for (int i = 0; i < a->dismissed_count; i++)
                if (a->dismissed[i].partition == at->partition && a->dismissed[i].log == at->log &&
                    at->offset < a->dismissed[i].dismissed_to)
                        return true;
        return item->is_drill || was_skipped_before_start_time(a, offsets, at) ||
               (is_old && wall_before(at->record_time, a->state.configured_at));
}

int audit_check(const Audit *a, AuditBatch *batch, Session *session)
{
        CLEANUP(arena_freep) Arena *arena = arena_new((size_t)64 * 1024);
        Txn tx = txn_new(session, arena, a->began_at);
        OffsetRow offsets = { 0 };
        FindingRow *findings = NULL;
        must(batch->count > 0);
        batch->has_unread = batch->needs_writer = false;
        int r = session_reload(session, STALE_FORGETTING);
        if (r < 0)
                return r;
        r = partition_offsets_load(a, tx.store, batch, arena, &offsets);
        if (r < 0)
                return r;
        const int finding_count = store_findings(tx.store, a->source->name, &batch->items[0].place,
                                                 &batch->items[batch->count - 1].place, arena, &findings);
        if (finding_count < 0)
                return finding_count;
        const ArenaMark start = arena_mark(arena);
        for (AuditItem *item = batch->items; item < batch->items + batch->count; item++) {
                item->place.log = offsets.log;
                item->outcome = item->unchecked;
                item->reason = MISSING_NOT_PROCESSED;
                item->case_number = 0;
                item->has_other_content = false;
                if (item->answer.memory)
                        r = response_outcome_find(a, &tx, &offsets, item);
                finding_change_decide(item, findings, finding_count);
                const bool is_copy = (item->outcome == AUDIT_UPDATED || item->outcome == AUDIT_DUPLICATE) &&
                                     !item->has_other_content;
                item->is_exempt = is_excluded_from_share_statistics(a, &offsets, item);
                item->is_resent = is_copy && !item->is_exempt && item->outcome == AUDIT_DUPLICATE;
                item->is_exempt |= is_copy;
                const bool is_missing = item->outcome == AUDIT_MISSING;
                batch->has_unread |= is_missing && item->reason == MISSING_UNREAD;
                batch->needs_writer |= a->repairs ? is_missing && item->case_number > 0 : item->change != FINDING_KEEP;
                arena_rewind(arena, start);
                if (r < 0)
                        return r;
        }
        if (a->repairs)
                return 0;
        r = second_opinion_assess_batch(a, &tx, batch);
        arena_rewind(arena, start);
        new_paths_collect(a, batch, arena);
        return r;
}

void audit_count(Audit *a, const AuditBatch *batch)
{
        const Place *first = &batch->items->place;
        if (a->offset_count == 0 || a->offsets[a->offset_count - 1].partition != first->partition) {
                a->offsets =
                        arena_grow(a->arena, a->offsets, a->offset_count, &a->offset_capacity, sizeof(AuditOffset));
                a->offsets[a->offset_count++] =
                        (AuditOffset){ arena_text(a->arena, a->source->topic), first->partition, first->log };
                a->first_offset = first->offset;
        }
        a->offsets[a->offset_count - 1].audited_to = batch->items[batch->count - 1].place.offset + 1;
        for (const AuditItem *item = batch->items; item < batch->items + batch->count; item++) {
                a->outcomes[item->outcome]++;
                if (item->unchecked != AUDIT_IGNORED && item->unchecked != AUDIT_UNREADABLE && !item->is_drill)
                        a->newest_response = wall_later(a->newest_response, item->place.record_time);
                if (item->outcome == AUDIT_HELD || (item->outcome == AUDIT_MISSING && item->reason == MISSING_UNREAD))
                        earliest_time_update(&a->oldest_undecided, item->place.record_time);
                if (item->outcome == AUDIT_RULE_CHANGED) {
                        earliest_time_update(&a->rule_changed.oldest, item->place.record_time);
                        a->rule_changed.newly += item->is_newly_flagged;
                }
        }
        if (!a->repairs)
                shares_count(a, batch, a->first_offset);
}

/* Records that follow a missing response may complete or withdraw it, so they are replayed too. The engine ignores
 * records that it has already seen. */
bool audit_needs_replay(const Audit *a, const AuditItem *item)
{
        if (!item->answer.memory)
                return false;
        if (item->outcome == AUDIT_MISSING)
                return item->case_number == 0;
        const bool may_be_update =
                !item->answer.rule || item->outcome == AUDIT_ANONYMOUS || item->outcome == AUDIT_UPDATED;
        return a->outcomes[AUDIT_MISSING] > 0 && source_has_updates(a->source) && may_be_update;
}
