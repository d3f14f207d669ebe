/* Each step is a callback of the one before, so only one thread at a time touches the audit:
 *
 *     pass_begin()                loop thread
 *     audit_open_on_reader()
 *     records_read()              loop thread   <--+
 *     batch_check_on_reader()                      | for each batch
 *     batch_store_on_writer()                   ---+
 *     pass_verify_or_finish()                  loop thread
 *     audit_finish_on_writer()
 *     on_source_finished()        loop thread, which begins the next source
 *
 * A repair is a separate pass, followed by a normal one, so the report always describes the state after the repair.
 * After a reload, the pass continues under the new configuration from the start of its current batch. */
#include "intake/auditor.h"

#include <stdlib.h>

#include "base/clock.h"
#include "feeding.h"

enum {
        BATCH_ITEMS = 256,  /* the size of a batch; a record with many responses can exceed it */
        STALL_SECONDS = 15, /* if no stored offset moves for this long, unread records count as missing */
        DELIVERY_TICKS = 3, /* the pause after a repair, in which the requeued alerts have time to fail */
};

struct Auditor {
        Feed *feed;
        ScoreDetector detect_scores;
        void (*changed)(void *userdata);
        void *userdata;
        AuditRequest *request; /* the queue of requests; the first is running */
        Config *listed;        /* the configuration at the request's start, which lists the sources to audit */
        size_t source_index;

        /* The state of one pass over one source. */
        Config *config;
        bool is_reconfigured; /* the configuration was replaced, and audit_rule_history_reload() is still to be called */
        Audit audit;
        AuditBatch batch;
        /* The values of lookback_tell() and `records` at the start of the batch, for reading it again after a
         * reload. */
        size_t batch_position, batch_records;
        LookBack *back;
        Classifier *classifier;
        SchemaRecheck recheck;
        size_t records;
        Text error;
        int64_t read_to;
        MonoTime moved_at;
        bool is_stalled, has_alerted;
        int64_t missing_before; /* the number of missing responses that the repair pass found */

        void (*resume)(Auditor *x); /* called when ticks_left reaches 0 */
        int ticks_left;
};

static void pass_begin(Auditor *x, bool repairs);
static void records_read(void *userdata);

static void pass_clear(Auditor *x)
{
        audit_batch_clear(&x->batch);
        x->back = lookback_free(x->back);
        x->classifier = classifier_free(x->classifier);
        x->audit.arena = arena_free(x->audit.arena);
        x->config = config_unref(x->config);
}

static void resume_after_ticks(Auditor *x, int ticks, void (*resume)(Auditor *x))
{
        x->ticks_left = ticks;
        x->resume = resume;
}

static void database_error_note(Auditor *x, Session *session, int r)
{
        if (r < 0 && !x->error.data)
                x->error = arena_textf(x->audit.arena, "database error: %s", store_error(session_store(session)));
}

static int32_t partition_log_generation(const Auditor *x, int32_t partition)
{
        const Bookmark *b = bookmark_find(x->feed, x->audit.source->topic, partition);
        return b ? b->at.log : 0;
}

/* ---- requests and sources --------------------------------------------------------------------------------------- */

/* Returns the source at source_index as it is configured now. Returns NULL if the request does not cover it, if a
 * reload has removed it, or if it is the topic of actions. */
static const Source *current_source_if_auditable(const Auditor *x)
{
        const Text wanted = x->request->parameters.source;
        const Source *listed = &x->listed->sources[x->source_index],
                     *source = config_source(x->feed->config, listed->name);
        if (wanted.data && !text_equal(wanted, listed->name))
                return NULL;
        if (!source && !wanted.data) /* the source may have been renamed */
                source = config_source_of(x->feed->config, listed->topic);
        return source == x->feed->config->acts ? NULL : source;
}

/* Advances source_index past the sources that need no audit. Returns false if no source is left. */
static bool advance_to_auditable_source(Auditor *x)
{
        while (x->source_index < x->listed->source_count && !current_source_if_auditable(x))
                x->source_index++;
        return x->source_index < x->listed->source_count;
}

static void request_begin(Auditor *x)
{
        (void)config_unref(x->listed);
        x->listed = x->request ? config_ref(x->feed->config) : NULL;
        x->source_index = 0;
        if (x->request)
                x->request->report = audit_report_new(x->request->arena);
}

/* Starts the next pass, and completes each request that has no source left. `repairs` is false if the current
 * source's repair pass is done, so that its verifying pass follows. */
static void next_pass_begin(Auditor *x, bool repairs)
{
        while (x->request && !advance_to_auditable_source(x)) {
                AuditRequest *request = x->request;
                /* If no source was audited, a reload has removed the requested one. */
                request->report.is_incomplete |= request->report.sources.len == 0;
                x->request = request->next;
                request_begin(x);
                repairs = true;
                auditor_reload_findings(x, request->done, request->userdata);
        }
        if (repairs)
                x->missing_before = 0;
        if (x->request)
                pass_begin(x, repairs && x->request->parameters.repairs);
}

static void audit_finish_on_writer(void *userdata, Session *session, WallTime now)
{
        Auditor *x = userdata;
        database_error_note(x, session, audit_finish(&x->audit, x->error, session, now));
}

static void source_result_log(const Auditor *x)
{
        const Audit *a = &x->audit;
        const char *name = arena_textf(a->arena, "source \"" TEXT_F "\"", TEXT_ARG(a->source->name)).data;
        if (a->has_new_findings)
                notice_log(NOTICE_AUDIT_MISSING, about_topic(a->source->topic), "%s: %lld", name,
                           (long long)a->open_findings);
        if (a->has_new_warning)
                notice_log(NOTICE_FUNNEL_IMPLAUSIBLE, about_topic(a->source->topic), "%s: " TEXT_F, name,
                           TEXT_ARG(a->warning));
        for (NoticeId hint = 0; hint < NOTICE_MAX; hint++)
                if (a->hints[hint].data)
                        notice_log(hint, about_topic(a->source->topic), "%s: " TEXT_F, name, TEXT_ARG(a->hints[hint]));
        if (x->error.data)
                notice_log(NOTICE_AUDIT_INCOMPLETE, about_topic(a->source->topic), "%s: " TEXT_F, name,
                           TEXT_ARG(x->error));
}

static void on_source_finished(void *userdata)
{
        Auditor *x = userdata;
        const Audit *a = &x->audit;
        AuditReport *report = &x->request->report;
        if (!x->error.data && !a->repairs)
                report->repaired += MAX_OF(x->missing_before - a->outcomes[AUDIT_MISSING], INT64_C(0));
        const bool is_futile =
                x->missing_before == 0 && a->outcomes[AUDIT_ANONYMOUS] + a->outcomes[AUDIT_UNCLASSIFIED] > 0;
        if (!x->error.data && x->request->parameters.repairs && a->open_findings == 0 && !is_futile)
                passed_forget(x->feed, a->source->name, a->since);
        report->records += x->records;
        audit_report_source(report, a, x->error);
        source_result_log(x);
        pass_clear(x);
        x->source_index++;
        next_pass_begin(x, true);
}

static void verifying_pass_begin(Auditor *x)
{
        const size_t index = x->source_index;
        (void)advance_to_auditable_source(x);
        next_pass_begin(x, index != x->source_index);
}

/* Reports the partitions in which Kafka may have deleted part of the period. That is possible whenever records were
 * deleted and none older than the period is left. */
static void expired_partitions_report(Auditor *x)
{
        const LookRange *ranges;
        const size_t count = x->back && !x->error.data ? lookback_ranges(x->back, &ranges) : 0;
        for (size_t i = 0; i < count; i++) {
                if (!ranges[i].has_older &&
                    (ranges[i].log_start > 0 || partition_log_generation(x, ranges[i].partition) > 0))
                        audit_report_add_expired(&x->request->report, &x->audit, ranges[i].partition,
                                                 ranges[i].log_start, ranges[i].first_at);
        }
}

static void pass_verify_or_finish(Auditor *x)
{
        if (x->audit.repairs && !x->error.data) {
                const bool has_alerted = x->has_alerted;
                x->missing_before = x->audit.outcomes[AUDIT_MISSING];
                pass_clear(x);
                if (has_alerted)
                        resume_after_ticks(x, DELIVERY_TICKS, verifying_pass_begin);
                else
                        verifying_pass_begin(x);
                return;
        }
        if (x->audit.repairs) /* a failed repair pass has listed no responses, so its counts are discarded */
                memset(x->audit.outcomes, 0, sizeof(x->audit.outcomes));
        expired_partitions_report(x);
        if (x->feed->is_stopping)
                on_source_finished(x);
        else
                committer_call(x->feed->committer,
                               (Call){ .run = audit_finish_on_writer, .done = on_source_finished, .userdata = x });
}

/* Handles an error, a shutdown or a reload, and returns true if that has ended the pass. Responses point into the
 * configuration, so a reload drops the batch, which is then read again. */
static bool pass_end_if_interrupted(Auditor *x)
{
        if (x->feed->is_stopping && !x->error.data)
                x->error = TEXT("the daemon is stopping");
        if (x->error.data) {
                pass_verify_or_finish(x);
                return true;
        }
        if (x->config == x->feed->config)
                return false;
        const Source *source = current_source_if_auditable(x);
        if (!source || !text_equal(source->name, x->audit.source->name) ||
            !text_equal(source->topic, x->audit.source->topic)) {
                pass_clear(x);
                next_pass_begin(x, true);
                return true;
        }
        if (x->batch.count > 0) {
                lookback_seek(x->back, x->batch_position);
                x->records = x->batch_records;
        }
        audit_batch_clear(&x->batch);
        (void)config_unref(x->config);
        x->audit.config = x->config = config_ref(x->feed->config);
        x->audit.source = source;
        x->is_reconfigured = true;
        return false;
}

/* ---- batches ---------------------------------------------------------------------------------------------------- */

static void batch_store_on_writer(void *userdata, Session *session, WallTime now)
{
        Auditor *x = userdata;
        database_error_note(x, session, audit_store(&x->audit, &x->batch, session, now));
}

static void on_batch_stored(void *userdata)
{
        Auditor *x = userdata;
        audit_batch_clear(&x->batch);
        records_read(x);
}

/* Passes the responses that need a replay to the writer. Returns whether there were any; they must be committed
 * before the next batch is checked. */
static bool responses_replay(Auditor *x)
{
        bool has_any = false;
        for (AuditItem *item = x->batch.items; item < x->batch.items + x->batch.count; item++) {
                if (!audit_needs_replay(&x->audit, item))
                        continue;
                item->answer.is_reread = has_any = true;
                item->answer.end = arena_mark(item->answer.memory);
                committer_add(x->feed->committer, INPUT_RESPONSE)->response.kept = item->answer;
                item->answer.memory = NULL;
        }
        return has_any;
}

/* Returns whether the batch must be checked again later, and tracks the daemon's progress. Unread records are not
 * lost, so the audit waits as long as the daemon makes progress. A repair also waits for a configuration change to
 * end. */
static bool batch_must_wait(Auditor *x)
{
        if (x->batch.read_to != x->read_to || x->moved_at.us == 0) {
                x->read_to = x->batch.read_to;
                x->moved_at = clock_mono();
        }
        x->is_stalled |=
                x->batch.has_unread && mono_since(clock_mono(), x->moved_at).us > STALL_SECONDS * SPAN_SECOND.us;
        return (x->batch.has_unread && !x->is_stalled) ||
               (x->audit.repairs && committer_is_changing(x->feed->committer));
}

static void batch_check_on_reader(void *userdata, Session *session, WallTime now UNUSED)
{
        Auditor *x = userdata;
        if (x->is_reconfigured)
                database_error_note(x, session, audit_rule_history_reload(&x->audit, session));
        x->is_reconfigured = false;
        database_error_note(x, session, audit_check(&x->audit, &x->batch, session));
}

static void batch_check_start(Auditor *x);

static void on_batch_checked(void *userdata)
{
        Auditor *x = userdata;
        Committer *committer = x->feed->committer;
        if (x->audit.repairs && !committer_can_write(committer) && !x->error.data)
                x->error = TEXT("the database is not writable");
        if (pass_end_if_interrupted(x))
                return;
        if (x->batch.count == 0) {
                records_read(x);
                return;
        }
        if (batch_must_wait(x)) {
                resume_after_ticks(x, 1, batch_check_start);
                return;
        }
        audit_count(&x->audit, &x->batch);
        if (!x->audit.repairs)
                audit_report_batch(&x->request->report, &x->audit, &x->batch);
        x->has_alerted |= x->batch.needs_writer;
        const bool has_replayed = x->audit.repairs && responses_replay(x);
        if (has_replayed || x->batch.needs_writer)
                committer_call(committer, (Call){ .run = x->batch.needs_writer ? batch_store_on_writer : NULL,
                                                  .done = on_batch_stored,
                                                  .userdata = x });
        else
                on_batch_stored(x);
}

static void batch_check_start(Auditor *x)
{
        viewer_ask(x->feed->viewer, x->config,
                   (Call){ .run = batch_check_on_reader, .done = on_batch_checked, .userdata = x });
}

/* ---- records ---------------------------------------------------------------------------------------------------- */

static void on_schema_lookup_done(void *userdata, const char *error)
{
        Auditor *x = userdata;
        if (error)
                x->error = arena_text(x->audit.arena, text_from(error));
        records_read(x);
}

/* Decodes a record and adds its responses to the batch. If a schema must be looked up first, it adds nothing and
 * returns the schema's URL. */
static Text record_add_or_get_missing_schema_url(Auditor *x, const Record *record)
{
        Feed *f = x->feed;
        const Suspect *suspect = suspect_find(f, &record->place);
        if (is_of_drill(record) || (suspect && suspect->state != SUSPECT_INNOCENT)) {
                audit_add_with_outcome(&x->batch, &record->place,
                                       is_of_drill(record) ? AUDIT_IGNORED : AUDIT_UNREADABLE)
                        ->is_drill = is_of_drill(record);
                return TEXT_NONE;
        }
        arena_reset(f->decoding);
        DecodedRecord d =
                record_decode(x->audit.source, record->value, record_context(record, f->decoding), f->decoding);
        if (recheck_is_due(&x->recheck, &d))
                return d.schema_url;
        if (d.error || d.count == 0)
                audit_add_with_outcome(&x->batch, &record->place, d.error ? AUDIT_UNREADABLE : AUDIT_IGNORED)->fault =
                        arena_text(x->batch.arena, text_from(d.error));
        Place place = record->place;
        for (Text json; decoded_next(&d, &json); place.item++)
                audit_add(&x->audit, &x->batch, x->classifier, &place, json, clock_wall());
        return TEXT_NONE;
}

static int64_t partition_lookback_end(const Auditor *x, int32_t partition)
{
        const LookRange *ranges;
        const size_t count = lookback_ranges(x->back, &ranges);
        must(partition >= 0 && (size_t)partition < count);
        return ranges[partition].to;
}

static void records_read(void *userdata)
{
        Auditor *x = userdata;
        Record record;
        if (pass_end_if_interrupted(x))
                return;
        if (x->batch.count == 0) {
                x->batch_position = lookback_tell(x->back);
                x->batch_records = x->records;
        }
        while (x->batch.count < BATCH_ITEMS && lookback_next(x->back, &record)) {
                if (x->batch.count > 0 && x->batch.items->place.partition != record.place.partition) {
                        lookback_unread(x->back);
                        break;
                }
                record.place.topic = x->audit.source->topic;
                record.place.log = partition_log_generation(x, record.place.partition);
                mark_set(x->feed->mark, &record.place);
                const Text schema_url = record_add_or_get_missing_schema_url(x, &record);
                mark_clear(x->feed->mark);
                if (schema_url.data) {
                        lookback_unread(x->back);
                        feed_schema_lookup(x->feed, schema_url, on_schema_lookup_done, x);
                        return;
                }
                x->records++;
                x->request->progress++;
        }
        Text error;
        if (x->batch.count > 0) {
                x->batch.end_offset = partition_lookback_end(x, x->batch.items->place.partition);
                batch_check_start(x);
        } else if (!lookback_fetch(x->back)) {
                if (lookback_error(x->back, &error) < 0)
                        x->error = arena_textf(x->audit.arena, "could not read topic \"" TEXT_F "\": " TEXT_F,
                                               TEXT_ARG(x->audit.source->topic), TEXT_ARG(error));
                pass_verify_or_finish(x);
        }
}

static void audit_open_on_reader(void *userdata, Session *session, WallTime now)
{
        Auditor *x = userdata;
        database_error_note(x, session, audit_open(&x->audit, session, now));
}

static void on_audit_opened(void *userdata)
{
        Auditor *x = userdata;
        const Audit *a = &x->audit;
        if (pass_end_if_interrupted(x) ||
            lookback_new_since(x->feed->event, a->config, a->source->topic, a->since, a->arrivals, a->arrival_count,
                               records_read, x, &x->back) >= 0)
                return;
        x->error = TEXT("could not create a Kafka client");
        pass_verify_or_finish(x);
}

static void pass_begin(Auditor *x, bool repairs)
{
        x->config = config_ref(x->feed->config);
        x->audit = (Audit){
                .arena = arena_new(4096),
                .config = x->config,
                .source = current_source_if_auditable(x),
                .detect_scores = x->detect_scores,
                .scope = x->request->parameters.scope,
                .repairs = repairs,
        };
        x->classifier = classifier_new(NULL);
        if (repairs)
                x->classifier->keep.growing = x->feed->growing;
        else
                x->classifier->keep.omits_trail = true;
        x->recheck = (SchemaRecheck){ clock_wall() };
        x->records = 0;
        x->error = TEXT_NONE;
        x->moved_at.us = 0;
        x->is_stalled = x->has_alerted = false;
        viewer_ask(x->feed->viewer, x->config,
                   (Call){ .run = audit_open_on_reader, .done = on_audit_opened, .userdata = x });
}

/* ---- the auditor ------------------------------------------------------------------------------------------------ */

Auditor *auditor_new(Feed *feed, ScoreDetector detect_scores, void (*changed)(void *userdata), void *userdata)
{
        Auditor *x = calloc(1, sizeof(*x));
        must(x != NULL);
        *x = (Auditor){ .feed = feed, .detect_scores = detect_scores, .changed = changed, .userdata = userdata };
        x->batch.arena = arena_new((size_t)128 * 1024);
        return x;
}

Auditor *auditor_free(Auditor *x)
{
        if (x) {
                pass_clear(x);
                (void)arena_free(x->batch.arena);
                (void)config_unref(x->listed);
                free(x);
        }
        return NULL;
}

void auditor_submit(Auditor *x, AuditRequest *request)
{
        AuditRequest **end = &x->request;
        while (*end)
                end = &(*end)->next;
        *end = request;
        if (x->request != request)
                return;
        request_begin(x);
        next_pass_begin(x, true);
}

static void do_nothing(void *userdata UNUSED, Session *session UNUSED, WallTime now UNUSED)
{
}

void auditor_reload_findings(Auditor *x, void (*done)(void *userdata), void *userdata)
{
        x->changed(x->userdata);
        viewer_ask(x->feed->viewer, x->feed->config, (Call){ .run = do_nothing, .done = done, .userdata = userdata });
}

void auditor_tick(Auditor *x)
{
        if (x->ticks_left > 0 && --x->ticks_left == 0)
                x->resume(x);
}

bool auditor_is_busy(const Auditor *x)
{
        return x->request != NULL;
}
