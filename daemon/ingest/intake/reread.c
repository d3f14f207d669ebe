/* reread.c - what stands in Kafka already is read again, beside normal reading: to be judged anew after a mapping
 * was mended, or because somebody asks what became of an answer. What is judged takes the road of every answer, where
 * those that are known already are told apart; alerts of new answers go before. */
#include <errno.h>

#include "base/clock.h"
#include "feeding.h"
#include "store/offsets.h"

enum {
        AGAIN_ANSWERS_MAX = 256, /* in the batches and in the outbox, with which more of them come */
};

static bool has_room(const Feed *f)
{
        if (f->reread->look) /* it adds no work, and is needed most while a channel or the database fails */
                return !f->is_stopping;
        committer_submit(f->committer); /* what the last portion gave */
        if (observer_is_full(f->classifier->observer))
                committer_wake(f->committer);
        return committer_can_write(f->committer) && !committer_is_changing(f->committer) && f->is_continued &&
               !f->is_stopping && committer_answers(f->committer) < AGAIN_ANSWERS_MAX &&
               f->ops->messages(f->userdata) < AGAIN_ANSWERS_MAX;
}

static void record_judge(Feed *f, const Record *record)
{
        KeptResponse answer;
        if (is_of_drill(record))
                return;
        const SurveyRecord survey_record = { f->config, record->source, &record->place, record->value, clock_wall() };
        const Bookmark *b = bookmark_find(f, record->place.topic, record->place.partition);
        const bool was_read = !offset_was_skipped(&b->at, record->place.offset);
        RecordClass judged = classifier_replay(f->classifier, &survey_record, was_read, &answer);
        f->reread->judged[judged]++;
        if (!answer.memory)
                return;
        keep_traceparent(&answer, record_header(record, "traceparent"));
        answer.is_reread = true;
        committer_add(f->committer, INPUT_RESPONSE)->response.kept = answer;
}

static void schema_found(void *userdata, const char *error)
{
        Feed *f = userdata;
        f->reread_needs_schema = false;
        f->reread_recheck.is_unavailable = error != NULL;
        if (error)
                f->reread->words = arena_text(f->reread->arena, text_from(error));
        reread_continue(f);
}

static void responses_take(Feed *f, Record *record)
{
        Reread *reread = f->reread;
        arena_reset(f->decoding);
        DecodedRecord d = record_decode(record->source, record->value, record_context(record, f->decoding), f->decoding);
        if (recheck_is_due(&f->reread_recheck, &d)) {
                f->reread_needs_schema = true;
                lookback_unread(f->back);
                feed_schema_lookup(f, d.schema_url, schema_found, f);
                return;
        }
        reread->judged[RECORD_UNREADABLE] += d.error != NULL;
        if (d.error && reread->look)
                reread->look(reread, record, d.error);
        for (; decoded_next(&d, &record->value); record->place.item++)
                if (reread->look)
                        reread->look(reread, record, NULL);
                else
                        record_judge(f, record);
}

/* False: no more of them are wanted. */
static bool record_take(Feed *f, Record *record)
{
        Reread *reread = f->reread;
        const Bookmark *b = bookmark_find(f, record->place.topic, record->place.partition);
        record->source = config_source(f->config, reread->source);
        if (!record->source || !b)
                return false; /* a reload has taken it away */
        record->place.topic = record->source->topic;
        record->place.log = b->at.log;
        const Suspect *suspect = suspect_find(f, &record->place);
        mark_set(f->mark, &record->place);
        if (suspect && suspect->state != SUSPECT_INNOCENT) /* it may kill the process */
                reread->judged[RECORD_UNREADABLE]++;
        else
                responses_take(f, record);
        mark_clear(f->mark);
        const WallTime at = record->place.is_undated ? WALL_NONE : record->place.record_time;
        reread->oldest = reread->read > 0 ? wall_earlier(reread->oldest, at) : at;
        reread->read += !f->reread_needs_schema;
        return true;
}

static void committed_done(void *userdata)
{
        Feed *f = userdata;
        Reread *reread = f->reread;
        if (reread->error == 0 && committer_is_failing(f->committer) && !reread->look) {
                reread->error = -EAGAIN;
                reread->words = TEXT("the database is not writable; the results will be stored once it recovers");
        }
        const AgainCounts *n = &reread->became;
        const bool is_futile = reread->read == 0 || /* Kafka may no longer have what was asked for */
                               (n->opened + n->joined + n->growing == 0 && n->anonymous + reread->judged[RECORD_UNCLASSIFIED] > 0);
        if (reread->error == 0 && !reread->look && reread->partition < 0 && reread->from < 0 && reread->to < 0 && !is_futile)
                passed_forget(f, reread->source, reread->oldest);
        f->replays += !reread->look;
        f->reread = NULL;
        reread->done(reread);
}

void reread_continue(Feed *f)
{
        Record record;
        Text words;
        if (!lookback_is_ready(f->back) || !has_room(f))
                return;
        bool goes_on = true;
        while (goes_on && !f->reread_needs_schema && lookback_next(f->back, &record))
                goes_on = record_take(f, &record);
        if (f->reread_needs_schema || (goes_on && lookback_fetch(f->back)))
                return;
        f->reread->error = lookback_error(f->back, &words);
        if (f->reread_recheck.is_unavailable)
                f->reread->error = -EIO;
        else
                f->reread->words = arena_text(f->reread->arena, words);
        reread_forget(f);
        /* Behind the last answers: the end comes when all are committed. */
        committer_call(f->committer, (Call){ .done = committed_done, .userdata = f });
}

static void on_ready(void *userdata)
{
        reread_continue(userdata);
}

/* Up to where normal reading stands: what comes behind it does not need this. */
static size_t ranges_find(const Feed *f, const Source *source, const Reread *reread, LookRange **ret)
{
        size_t count = 0;
        *ret = arena_array(reread->arena, LookRange, f->bookmark_count + 1);
        for (size_t i = 0; i < f->bookmark_count; i++) {
                const OffsetRow *at = &f->bookmarks[i].at;
                if (!text_equal(source->topic, at->topic) ||
                    (reread->partition >= 0 && reread->partition != at->partition))
                        continue;
                const int32_t partition_count = intake_partition_count(f->intake, at->topic);
                const bool is_of_former_cluster = partition_count > 0 && at->partition >= partition_count;
                if (is_of_former_cluster || (at->next_offset == OFFSET_NONE && !reread->look))
                        continue;
                int64_t to = reread->to >= 0 ? MIN_OF(reread->to, at->next_offset) : at->next_offset;
                to = reread->look ? -1 : to; /* a search also wants what has not been processed yet */
                (*ret)[count++] = (LookRange){ at->partition, reread->from, to };
        }
        return count;
}

static const char *look_start(Feed *f, Reread *reread)
{
        LookRange *ranges;
        const Source *source = config_source(f->config, reread->source);
        if (!source)
                return "there is no such source";
        size_t count = ranges_find(f, source, reread, &ranges);
        if (count == 0)
                return "nothing has been read from this source yet";
        if (lookback_new(f->event, f->config, source->topic, ranges, count, reread->since, on_ready, f, &f->back) < 0)
                return "the Kafka client rejected its settings";
        f->reread = reread;
        f->reread_recheck = (SchemaRecheck){ clock_wall() };
        reread->became = (AgainCounts){ 0 };
        return NULL;
}

void reread_begin(Feed *f, int error)
{
        if (error == 0 && !f->is_continued)
                return; /* with the next census */
        f->reread_waits = false;
        const char *why = error < 0 ? "could not read the stored offsets from the database" : look_start(f, f->reread);
        if (!why)
                return;
        f->reread->error = -EAGAIN;
        f->reread->words = text_from(why);
        committed_done(f);
}

const char *feed_reread(Feed *f, Reread *reread)
{
        if (f->reread)
                return "another replay or search is running; try again when it has finished";
        if (!f->is_shared || !config_source(f->config, reread->source))
                return look_start(f, reread);
        f->reread = reread;
        f->reread_waits = true;
        census_ask(f);
        return NULL;
}

void reread_forget(Feed *f)
{
        f->back = lookback_free(f->back);
}

void feed_note_again(Feed *f, const ResponseInput *input)
{
        const CaseResultKind kind = input->result.kind;
        if (!f->reread || !input->kept.is_reread)
                return;
        AgainCounts *became = &f->reread->became;
        became->known += kind == CASE_RESULT_REPEATED;
        became->anonymous += kind == CASE_RESULT_ANONYMOUS;
        became->opened += kind == CASE_RESULT_OPENED;
        became->too_old += kind == CASE_RESULT_OPENED && input->result.is_too_old;
        became->growing += kind == CASE_RESULT_WAITING || kind == CASE_RESULT_CHANGED;
        became->joined += kind == CASE_RESULT_JOINED || kind == CASE_RESULT_REOPENED;
}
