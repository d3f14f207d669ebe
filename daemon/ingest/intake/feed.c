#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/memory.h"
#include "base/notice.h"
#include "feeding.h"
#include "intake/producer.h"
#include "own_records.h"
#include "store/dead_letters.h"
#include "store/offsets.h"

enum {
        COMMIT_TICKS = 3 /* between commits to the consumer group */
};

/* ---- where a new topic starts ----------------------------------------------------------------------------------- */

struct StartLookup {
        StartLookup *next;
        Feed *feed;
        Arena *arena; /* holds this */
        Source source;
        int32_t first, count; /* partitions to place */
        bool is_new_topic;
        int64_t *offsets; /* found; one a partition */
        int32_t added;    /* if fewer, another instance was first with the next one, and its place counts */
        int error;
        OwnRecordSearch search; /* without done(): none is needed */
};

static OffsetRow start_row(const StartLookup *l, int32_t i)
{
        return (OffsetRow){
                .topic = l->source.topic, .partition = l->first + i, .next_offset = l->offsets[i], .anchor_offset = -1
        };
}

static void starts_find(void *userdata)
{
        StartLookup *l = userdata;
        l->error = intake_find_starts(l->feed->intake, &l->source, l->first, l->count, l->is_new_topic,
                                      KAFKA_REQUEST_TIMEOUT, l->offsets);
}

static void starts_store(void *userdata, Session *session, WallTime now UNUSED)
{
        StartLookup *l = userdata;
        Store *store = session_store(session);
        int r = store_begin(store);
        while (l->added < l->count && r >= 0) {
                OffsetRow row = start_row(l, l->added);
                r = store_offset_add(store, &row);
                l->added += r >= 0;
        }
        l->error = store_end(store, r == -EEXIST ? 0 : r);
}

static void starts_read(Feed *f, const StartLookup *l)
{
        for (int32_t i = 0; i < l->added; i++) {
                OffsetRow row = start_row(l, i);
                if (f->is_continued && !bookmark_find(f, row.topic, row.partition))
                        bookmark_resume(f, bookmark_add(f, &row));
                notice_log(NOTICE_PARTITION_NEW, about_record(row.topic, row.partition, row.next_offset),
                           "\"" TEXT_F "\" partition %d, from offset %lld", TEXT_ARG(row.topic), row.partition,
                           (long long)row.next_offset);
        }
        if (l->added < l->count || !f->is_continued)
                feed_forget(f);
}

static void lookup_free(StartLookup *l)
{
        StartLookup **at = &l->feed->lookups;
        while (*at != l)
                at = &(*at)->next;
        *at = l->next;
        (void)lookback_free(l->search.reader);
        (void)arena_free(l->arena);
}

static void starts_done(void *userdata)
{
        StartLookup *l = userdata;
        if (l->error == 0)
                starts_read(l->feed, l);
        intake_ask_again(l->feed->intake, l->source.topic);
        lookup_free(l);
}

static void starts_chosen(void *userdata, int error)
{
        StartLookup *l = userdata;
        l->error = error;
        committer_call(l->feed->committer,
                       (Call){ .run = error < 0 ? NULL : starts_store, .done = starts_done, .userdata = l });
}

static void starts_found(void *userdata)
{
        StartLookup *l = userdata;
        l->search.start = l->source.start_time;
        if (l->error < 0)
                starts_done(l);
        else if (l->search.done)
                own_records_search(&l->search, l->feed->event, l->feed->config, l->source.topic, l->count, l->arena);
        else
                starts_chosen(l, 0);
}

static void start_time_read(void *userdata, Session *session, WallTime now UNUSED)
{
        StartLookup *l = userdata;
        l->error = start_time_get(session_store(session), &l->source, l->source.start_time, &l->source.start_time);
}

static void starts_ask(void *userdata)
{
        StartLookup *l = userdata;
        if (l->error < 0)
                starts_done(l);
        else
                job_thread_add(l->feed->worker, (Job){ starts_find, starts_found, l });
}

bool feed_knows_topic(const Feed *f, Text topic)
{
        for (size_t i = 0; i < f->bookmark_count; i++)
                if (text_equal(topic, f->bookmarks[i].at.topic))
                        return true;
        return false;
}

/* A topic never seen: all its partitions are placed by the source's rule, in one transaction, before the first record
 * is read. Partitions that are added to a known topic start at their beginning; they are its last ones. */
static void starts_look_up(Feed *f, const Source *source, int32_t partition, int32_t partition_count)
{
        Arena *arena = arena_new(1024);
        StartLookup *l = arena_new_of(arena, StartLookup);
        *l = (StartLookup){ .next = f->lookups, .feed = f, .arena = arena, .source = *source };
        l->source.name = arena_text(arena, source->name);
        l->source.topic = arena_text(arena, source->topic);
        l->is_new_topic = !feed_knows_topic(f, source->topic);
        l->first = l->is_new_topic ? 0 : partition;
        l->count = partition_count - l->first;
        l->offsets = arena_array(arena, int64_t, (size_t)l->count);
        f->lookups = l;
        if (l->is_new_topic && source->start != START_EARLIEST && (source->poll || source->webhook))
                l->search = (OwnRecordSearch){ .is_explicit = source->start == START_TIME, l->offsets, starts_chosen, l };
        if (!l->is_new_topic || source->start != START_LATEST) {
                starts_ask(l);
                return;
        }
        l->source.start = START_TIME;
        l->source.start_time = f->config->loaded_at;
        committer_call(f->committer, (Call){ .run = start_time_read, .done = starts_ask, .userdata = l });
}

static bool is_looked_up(const Feed *f, Text topic)
{
        for (const StartLookup *l = f->lookups; l; l = l->next)
                if (text_equal(l->source.topic, topic))
                        return true;
        return false;
}

static void on_partition(void *userdata, const Source *source, int32_t partition, int32_t partition_count)
{
        Feed *f = userdata;
        if (f->is_stopping || !f->is_continued || restore_holds(f, source))
                return;
        if (topic_awaits_move(f, source->topic)) {
                move_start(f, source->topic, partition_count);
                return;
        }
        Bookmark *known = bookmark_find(f, source->topic, partition);
        if (known && !known->is_gone)
                bookmark_resume(f, known);
        else if (!known && !is_looked_up(f, source->topic))
                starts_look_up(f, source, partition, partition_count);
}

/* ---- records ---------------------------------------------------------------------------------------------------- */

static void dead_add(Feed *f, const Record *record, const char *reason)
{
        const Place *at = &record->place;
        const Text limit = record_limit_text(record->source, reason, committer_arena(f->committer));
        if (strcmp(reason, DEAD_LETTER_POISON) == 0)
                poison_note(at);
        else
                notice_log(NOTICE_RECORD_SET_ASIDE, about_record(at->topic, at->partition, at->offset),
                           "\"" TEXT_F "\" partition %d, offset %lld: %s%s" TEXT_F, TEXT_ARG(at->topic), at->partition,
                           (long long)at->offset, reason, limit.data ? "; " : "", TEXT_ARG(limit));
        Input *input = committer_add(f->committer, INPUT_DEAD);
        input->dead = record_letter(record, committer_arena(f->committer));
        input->dead.reason = arena_text(committer_arena(f->committer), text_from(reason));
}

/* A producer may set any timestamp, or none. But a record has arrived after those before it, and after the broker last said
 * that there was nothing to read. */
static void arrival_update(const Feed *f, Bookmark *b, const Record *record)
{
        const WallTime plausible = wall_add(f->now, f->config->clock.step);
        const bool is_known = wall_is_set(b->arrived_at) && wall_before(b->arrived_at, plausible);
        const WallTime bounds[] = { is_known ? b->arrived_at : b->at.anchor_time, record->absent_at,
                                    record->place.is_undated ? WALL_NONE : record->place.record_time };
        b->arrived_at = WALL_NONE;
        for (size_t i = 0; i < COUNT_OF(bounds); i++)
                if (wall_before(bounds[i], plausible))
                        b->arrived_at = wall_later(b->arrived_at, bounds[i]);
}

/* A polled response may have waited on the platform since the previous poll, which is no more its fault than a wait in Kafka. */
static WallTime arrival_find(const Bookmark *b, const Record *record)
{
        WallTime polled_at;
        bool has_zone;
        if (record->source->poll && wall_parse(record_header(record, POLL_HEADER), &polled_at, &has_zone))
                return wall_earlier(b->arrived_at, polled_at);
        return b->arrived_at;
}

/* NULL, or why it is unreadable. */
static const char *response_judge(Feed *f, const Bookmark *b, const Record *record, const Place *place, Text json)
{
        const SurveyRecord survey_record = { f->config, record->source, place, json, f->now };
        KeptResponse kept;
        const char *fault;
        const RecordClass kind = classifier_process(f->classifier, &survey_record, &kept, &fault);
        if (kind == RECORD_UNREADABLE)
                return fault;
        f->judged[record->source - f->config->sources][kind]++;
        if (kept.memory) {
                kept.arrived_at = offset_was_counted(&b->at, place->offset) ? WALL_NONE : arrival_find(b, record);
                keep_traceparent(&kept, record_header(record, "traceparent"));
                committer_add(f->committer, INPUT_RESPONSE)->response.kept = kept;
        }
        return NULL;
}

/* One unreadable response makes the record a dead letter; its other responses count all the same. */
static void record_judge(Feed *f, const Bookmark *b, const Record *record, DecodedRecord *d)
{
        const char *reason = d->error;
        bool has_readable = false;
        Place place = record->place;
        for (Text json; decoded_next(d, &json); place.item++) {
                const char *own = response_judge(f, b, record, &place, json);
                reason = reason ? reason : own;
                has_readable |= !own;
        }
        if (reason && has_readable)
                reason = arena_join(f->decoding, text_from(reason), TEXT(PARTLY_READ)).data;
        f->answers += d->count - 1; /* on_record() counts one */
        source_health_count(f, record->source, has_readable ? NULL : reason);
        if (reason) {
                f->judged[record->source - f->config->sources][RECORD_UNREADABLE]++;
                dead_add(f, record, reason);
        }
}

static void drill_add(Feed *f, const Record *record, DecodedRecord *d)
{
        Record decoded = *record;
        (void)decoded_next(d, &decoded.value);
        committer_add(f->committer, INPUT_DRILL)->dead = record_letter(&decoded, committer_arena(f->committer));
}

/* How recent the registry's last answer must be to reject a record. An unknown id may have been registered before the
 * record was written; a known one only changes if the registry is rebuilt. */
static WallTime lookup_needed_since(const Feed *f, const Record *record, const DecodedRecord *d)
{
        if (d->has_schema)
                return wall_sub(f->now, span_times(SPAN_MINUTE, 5));
        const bool is_dated = wall_before(record->place.record_time, f->now) && !record->place.is_undated;
        return wall_later(is_dated ? record->place.record_time : WALL_NONE,
                          wall_sub(f->now, span_times(SPAN_SECOND, 10)));
}

static bool survey_record_take(Feed *f, Bookmark *b, const Record *record)
{
        RecordContext context = { 0 };
        if (!record_is_plain_json(record->source, record->value)) {
                arena_reset(f->decoding);
                context = record_context(record, f->decoding);
                context.has_text_key = is_of_drill(record);
        }
        DecodedRecord d = record_decode(record->source, record->value, context, f->decoding);
        b->has_looked_up = d.error && decoded_needs_lookup(&d, b->has_looked_up ? SCHEMA_EVER
                                                                                : lookup_needed_since(f, record, &d));
        if (b->has_looked_up)
                schema_await(f, b, d.schema_url);
        else if (is_of_drill(record))
                drill_add(f, record, &d);
        else
                record_judge(f, b, record, &d);
        return !b->has_looked_up;
}

/* False: it comes again, once it has been tried or has its schema. What kills the process is not even looked at. */
static bool record_take(Feed *f, Bookmark *b, const Record *record)
{
        const Suspect *suspect = suspect_find(f, &record->place);
        if (suspect && suspect->state == SUSPECT_UNTRIED) {
                suspect_try(f, b, record);
                return false;
        }
        if (suspect && suspect->state == SUSPECT_KILLS) {
                dead_add(f, record, DEAD_LETTER_POISON);
                return true;
        }
        mark_set(f->mark, &record->place);
        observer_skip_scores(f->classifier->observer, offset_was_counted(&b->at, record->place.offset));
        bool is_taken = true;
        if (record->source == f->config->acts)
                act_read(f, record);
        else
                is_taken = survey_record_take(f, b, record);
        observer_skip_scores(f->classifier->observer, false);
        mark_clear(f->mark);
        return is_taken;
}

static void on_record(void *userdata, Record *record)
{
        Feed *f = userdata;
        Bookmark *b = bookmark_find(f, record->place.topic, record->place.partition);
        if (!b || b->is_held || record->place.offset < b->at.next_offset)
                return; /* Kafka may hand out what was read already; the database knows better */
        if (!wall_is_set(f->now))
                f->now = clock_wall();
        record->place.log = b->at.log;
        arrival_update(f, b, record);
        if (!record_take(f, b, record))
                return;
        const bool is_from_survey = record->source != f->config->acts && !is_of_drill(record);
        f->records += is_from_survey;
        f->answers += is_from_survey;
        b->at.next_offset = record->place.offset + 1;
        if (b->at.anchor_offset < b->stored_offset) { /* one for each batch: hashing every record would cost a tenth */
                b->at.anchor_offset = record->place.offset;
                b->at.anchor_time = record->place.record_time;
                b->at.anchor_hash = record_hash(record);
        }
}

/* The next batch stores the position. Its anchor is the last record before it, so that a match proves that all
 * records up to the position were read. */
static void on_position(void *userdata, Text topic, int32_t partition, int64_t next_offset, Anchor last)
{
        Bookmark *b = bookmark_find(userdata, topic, partition);
        if (!b || b->is_held || next_offset < b->at.next_offset)
                return;
        b->at.next_offset = next_offset;
        if (last.offset <= b->at.anchor_offset)
                return;
        b->at.anchor_offset = last.offset;
        b->at.anchor_time = last.time;
        b->at.anchor_hash = last.hash;
        b->has_new_anchor = true;
}

/* Not from inside on_record(). Until then what comes of them is passed over. */
static void partitions_hold(Feed *f)
{
        for (size_t i = 0; i < f->bookmark_count; i++) {
                const OffsetRow *at = &f->bookmarks[i].at;
                if (f->bookmarks[i].is_held)
                        intake_hold(f->intake, at->topic, at->partition, at->next_offset);
        }
        f->wants_hold = false;
}

static void on_drained(void *userdata)
{
        Feed *f = userdata;
        if (f->wants_hold)
                partitions_hold(f);
        f->now = WALL_NONE;
        committer_submit(f->committer);
}

static bool gather_has_room(const Feed *f)
{
        const Batch *gather = committer_gather(f->committer);
        bool has_letters = gather->input_count > gather->answer_count;
        return gather->input_count < INPUTS_MAX && gather->answer_count < committer_answers_max(f->committer) &&
               (!has_letters || arena_bytes(gather->arena) < f->letters.gather_bytes_max);
}

static bool has_room(void *userdata, bool is_act)
{
        Feed *f = userdata;
        if (f->is_stopping || !f->is_continued || f->letters.is_full || !committer_can_write(f->committer))
                return false;
        if (observer_is_full(f->classifier->observer))
                committer_wake(f->committer);
        bool has = gather_has_room(f) && !observer_is_full(f->classifier->observer) && f->ops->has_room(f->userdata) &&
                   (!is_act || f->acts_gathered < ACTS_MAX);
        if (!has) {
                f->now = WALL_NONE;
                committer_submit(f->committer);
        }
        return has;
}

void feed_offsets_add(Feed *f, Batch *batch)
{
        f->acts_gathered = 0;
        for (size_t i = 0; i < f->bookmark_count; i++) {
                Bookmark *b = &f->bookmarks[i];
                if (b->at.next_offset == b->stored_offset && !b->has_new_anchor)
                        continue;
                b->has_new_anchor = false;
                batch->moves = arena_grow(batch->arena, batch->moves, batch->move_count, &batch->move_capacity,
                                          sizeof(OffsetMove));
                OffsetMove *move = &batch->moves[batch->move_count++];
                *move = (OffsetMove){ .from = b->stored_offset, .to = b->at };
                move->to.topic = arena_text(batch->arena, b->at.topic);
                b->stored_offset = b->at.next_offset;
        }
        observer_move_counts(f->classifier->observer, batch);
        batch->is_behind = !f->has_caught_up;
        if (f->awaits_backlog)
                batch->backlog_responses += f->answers - f->answers_batched;
        f->answers_batched = f->answers;
        if (f->events.arrived > f->events.told)
                batch->published = f->events.told = f->events.arrived;
}

static const IntakeOps INTAKE_OPS = {
        .record = on_record,
        .position = on_position,
        .drained = on_drained,
        .has_room = has_room,
        .partition = on_partition,
        .cluster = on_cluster,
        .stopped = on_stopped,
        .unverified = on_unverified,
        .health = on_health,
        .dead_letter = on_dead_letter,
        .event = on_event,
        .drill = on_drill,
        .can_store = can_store,
        .others_can_read = others_can_read,
        .given = on_given,
        .recalled = on_recalled,
        .lost = on_lost,
};

/* ---- its life --------------------------------------------------------------------------------------------------- */

int feed_new(const Config *config, Session *session, const FeedOps *ops, void *userdata, Feed **ret)
{
        Store *store = session_store(session);
        Feed *f = calloc(1, sizeof(*f));
        must(f != NULL);
        *f = (Feed){
                .ops = ops, .userdata = userdata, .is_shared = store_is_shared(store), .all_read_at = clock_mono()
        };
        f->config = config_ref(config);
        f->bookmark_memory = arena_new(4096);
        f->decoding = arena_new(64 * 1024);
        f->classifier = classifier_new(observer_new());
        f->growing = session_writer(session)->growing;
        f->classifier->keep.growing = f->growing;
        f->letters.gather_bytes_max = (size_t)memory_share(32, 1 << 20, 4 << 20);
        fits_renew(f, NULL);
        passed_load(f, store);
        source_health_load(f, store);
        int r = places_load(f, store);
        if (r >= 0)
                r = death_load(f, store);
        if (r >= 0)
                r = bookmarks_load(f, session);
        if (r >= 0)
                restore_load(f, session);
        if (r >= 0)
                start_times_record(store, config);
        if (r < 0)
                (void)feed_free(f, false);
        else
                *ret = f;
        return r;
}

int feed_start(Feed *f, sd_event *event, Committer *committer, Viewer *viewer, JobThread *worker)
{
        f->event = event;
        f->committer = committer;
        f->viewer = viewer;
        f->worker = worker;
        restore_tick(f);
        return intake_new(event, worker, f->config, &INTAKE_OPS, f, &f->intake);
}

void feed_reconfigure(Feed *f, const Config *config)
{
        intake_reconfigure(f->intake, config); /* what it hands out points into the new one from now on */
        fits_tick(f);                          /* what was noticed since the last one is of the old mapping */
        Config *before = f->config;
        f->config = config_ref(config);
        mark_forget(f->mark);
        fits_renew(f, before);
        source_health_renew(f, before);
        start_times_record_later(f);
        (void)config_unref(before);
}

static void leave_done(void *userdata)
{
        intake_leave(((Feed *)userdata)->intake);
}

/* Others get its partitions as soon as the offsets are stored, while its last messages are still on their way. */
void feed_stop(Feed *f)
{
        f->is_stopping = true;
        intake_cancel_lookups(f->intake);
        acceptance_tick(f);
        if (f->is_shared)
                committer_add(f->committer, INPUT_CALL)->call = (Call){ .done = leave_done, .userdata = f };
}

void feed_continue(Feed *f)
{
        if (f->intake && has_room(f, false))
                intake_continue(f->intake);
        reread_continue(f);
}

void feed_await_backlog(Feed *f, bool awaits)
{
        f->awaits_backlog = awaits;
}

/* Each of its partitions is read to its end, or, unless a downtime's backlog is awaited, into today. Other instances speak for theirs; for one that has no reader, nobody would. */
static bool has_caught_up(Feed *f)
{
        Text words;
        const WallTime today = zone_day_begins(f->config->zone, zone_day(f->config->zone, clock_wall()));
        if (!f->is_continued || intake_health(f->intake, &words) != KAFKA_OK)
                return false;
        if (f->awaits_backlog && !restore_is_checked(f)) /* After a restore, no downtime is reported. */
                return false;
        if (f->is_shared && !(f->is_all_read && intake_share(f->intake).is_dealt))
                return false;
        for (PartitionView view = { 0 }; intake_partition_next(f->intake, &view);) {
                const Bookmark *b = bookmark_find(f, view.topic, view.partition);
                bool is_at_end = view.end_offset >= 0 && view.next_offset >= view.end_offset;
                if (!b || (!is_at_end && (f->awaits_backlog || wall_before(b->at.anchor_time, today))))
                        return false;
        }
        return true;
}

static void offsets_display(Feed *f)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        PartitionView *offsets = arena_array(arena, PartitionView, f->bookmark_count);
        size_t count = 0;
        const bool is_wanted = f->config->kafka.commits_offsets && !f->is_stopping && can_store(f) && restore_is_checked(f);
        for (PartitionView view = { 0 }; is_wanted && intake_partition_next(f->intake, &view);) {
                const Bookmark *b = bookmark_find(f, view.topic, view.partition);
                if (!b || b->stored_offset == OFFSET_NONE || topic_awaits_move(f, view.topic))
                        continue;
                view.next_offset = b->stored_offset;
                offsets[count++] = view;
        }
        char witness[WITNESS_BYTES];
        witness_format(&f->restore, f->restore.last, witness);
        intake_commit(f->intake, offsets, count, witness);
}

void feed_tick(Feed *f)
{
        fits_tick(f);
        source_health_tick(f);
        schema_lookups_tick(f);
        restore_tick(f);
        acceptance_tick(f);
        if (++f->ticks % COMMIT_TICKS == 0)
                offsets_display(f);
        letters_tick(f);
        events_tick(f);
        deaths_tick(f);
        if (!f->is_continued && !f->footing.arena)
                feed_forget(f);
        if (f->is_shared)
                census_ask(f);
        const bool is_asked = f->awaits_backlog || f->is_shared || f->config->signals.reader_count > 0;
        f->has_caught_up = is_asked && has_caught_up(f);
}

Feed *feed_free(Feed *f, bool is_good_end)
{
        if (!f)
                return NULL;
        restore_close(f);
        trials_forget(f);
        reread_forget(f);
        f->intake = intake_free(f->intake);
        while (f->lookups)
                lookup_free(f->lookups);
        moves_free(f);
        f->classifier = classifier_free(f->classifier);
        f->mark = mark_close(f->mark, is_good_end);
        f->bookmark_memory = arena_free(f->bookmark_memory);
        f->letters.pending.arena = arena_free(f->letters.pending.arena);
        f->events.page.arena = arena_free(f->events.page.arena);
        f->footing.arena = arena_free(f->footing.arena);
        f->census.arena = arena_free(f->census.arena);
        free(f->cluster);
        free(f->met_cluster);
        free(f->suspects);
        number_set_done(&f->suspect_offsets);
        free(f->fits);
        free(f->judged);
        source_health_free(f);
        (void)arena_free(f->decoding);
        (void)config_unref(f->config);
        if (schema_lookups_stop(f))
                free(f);
        return NULL;
}

/* ---- how it goes ------------------------------------------------------------------------------------------------ */

Intake *feed_intake(const Feed *f)
{
        return f->intake;
}

FeedFigures feed_figures(const Feed *f)
{
        const Deaths *deaths = mark_live(f->mark, clock_wall());
        return (FeedFigures){
                .answers = f->answers,
                .records = f->records,
                .replays = f->replays,
                .gaps = f->gaps,
                .unread = f->unread,
                .gap_records = f->gap_records,
                .cluster = f->cluster ? text_from(f->cluster) : TEXT_NONE,
                .out_since = outage_began_at(&f->outage),
                .is_full = f->letters.is_full,
                .letters_error = f->letters.error,
                .events_error = f->config->kafka.events.data ? f->events.error : 0,
                .deaths = deaths->count,
                .restore = f->restore.recorded,
                .dying_since = deaths_are_many(deaths) ? deaths->first_at : WALL_NONE,
        };
}

int64_t feed_judged_take(Feed *f, size_t source, RecordClass judged)
{
        int64_t count = f->judged[source][judged];
        f->judged[source][judged] = 0;
        return count;
}
