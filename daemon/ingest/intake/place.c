/* place.c - where partitions go on when their place in the log is gone, the log is another one, or an operator says
 * so. */
#include <errno.h>
#include <stdio.h>

#include "base/clock.h"
#include "base/notice.h"
#include "feeding.h"
#include "store/meta.h"
#include "store/offsets.h"

int places_load(Feed *f, Store *store)
{
        return store_gaps_count(store, &f->gaps, &f->gap_records);
}

/* ---- a log that is another one ---------------------------------------------------------------------------------- */

/* Only who reads the partition finds that out, and an operator may say where to go on at any instance: so it is noted in
 * the store, and counts as long as the partition stands where it stood. */
static const char *new_log_key(const OffsetRow *at, Arena *arena)
{
        return arena_textf(arena, "new_log " TEXT_F " %d", TEXT_ARG(at->topic), at->partition).data;
}

static Text new_log_value(const OffsetRow *at, Arena *arena)
{
        return arena_textf(arena, "%lld %lld", (long long)at->generation, (long long)at->next_offset);
}

static void new_log_note(Feed *f, Bookmark *b, bool is_new_log)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        b->is_new_log = is_new_log;
        if (is_new_log && f->is_shared)
                feed_keep(f, new_log_key(&b->at, arena), new_log_value(&b->at, arena));
}

static int new_log_find(Placement *p, Store *store)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        Text noted = TEXT_NONE;
        int r = store_meta_get(store, new_log_key(&p->row, arena), arena, &noted);
        p->is_new_log |= text_equal(noted, new_log_value(&p->row, arena));
        return r;
}

/* ---- a place that is gone --------------------------------------------------------------------------------------- */

/* Where its log begins and ends, and which offset is meant by that. */
static void place_choose(void *userdata)
{
        Placement *p = userdata;
        p->error = intake_find_ends(p->feed->intake, p->topic, p->partition, KAFKA_REQUEST_TIMEOUT, &p->begin, &p->end);
        p->to = p->where == PLACE_BEGINNING ? p->begin : p->where == PLACE_END ? p->end : p->offset;
        if (p->error == 0 && (p->to < p->begin || p->to > p->end))
                p->error = -ERANGE;
}

static void gap_done(void *userdata)
{
        Feed *f = userdata;
        feed_forget(f); /* the store knows where to go on */
}

static void gap_pass(Feed *f, const OffsetRow *at, int64_t begin)
{
        Arena *arena = committer_arena(f->committer);
        Text topic = arena_text(arena, at->topic);
        Text where = arena_textf(arena, "offset %lld to %lld", (long long)at->next_offset, (long long)begin - 1);
        int64_t count = begin - at->next_offset;
        PartitionMove *move = &committer_add(f->committer, INPUT_PLACE)->place;
        *move = (PartitionMove){ .from = *at, .to = begin, .why = GAP_EXPIRED };
        move->from.topic = topic;
        move->notice = arena_textf(arena, "%lld records of topic \"" TEXT_F "\", partition %d, " TEXT_F,
                                   (long long)count, TEXT_ARG(topic), at->partition, TEXT_ARG(where));
        f->gaps++;
        f->gap_records += count;
        f->ops->gap(f->userdata, topic, at->partition, count);
        notice_log(NOTICE_GAP, about_record(topic, at->partition, at->next_offset),
                   "\"" TEXT_F "\" partition %d, " TEXT_F, TEXT_ARG(topic), at->partition, TEXT_ARG(where));
        committer_call(f->committer, (Call){ .done = gap_done, .userdata = f });
}

static void gone_stand(Feed *f, const OffsetRow *at, const Placement *p)
{
        char words[128];
        bool is_beyond = at->next_offset > p->end;
        (void)snprintf(words, sizeof(words),
                       is_beyond ? "the log ends at offset %lld: the topic was recreated, or has lost records"
                                 : "the log begins at offset %lld: earlier records expired unread",
                       (long long)(is_beyond ? p->end : p->begin));
        intake_stand(f->intake, at->topic, at->partition, words);
}

static void gone_decide(Feed *f, Bookmark *b, const Placement *p)
{
        const Source *source = config_source_of(f->config, b->at.topic);
        new_log_note(f, b, b->at.next_offset > p->end);
        if (!b->is_new_log && b->at.next_offset >= p->begin)
                bookmark_resume(f, b); /* it was there after all */
        else if (b->is_new_log || !source || source->stops_at_gap)
                gone_stand(f, &b->at, p);
        else
                gap_pass(f, &b->at, p->begin);
}

static void gone_looked_at(void *userdata)
{
        Placement *p = userdata;
        Bookmark *b = bookmark_find(p->feed, p->topic, p->partition);
        bool is_awaited = b && b->is_gone; /* else the bookmarks were read anew meanwhile */
        if (is_awaited)
                b->is_gone = false;
        if (p->error < 0) /* no answer: it is read again, and found to be gone again */
                intake_ask_again(p->feed->intake, p->topic);
        else if (is_awaited && intake_reads(p->feed->intake, p->topic, p->partition))
                gone_decide(p->feed, b, p);
        (void)arena_free(p->userdata);
}

/* Records of the new log may have been read since. After a restart the old anchor stops the partition again. */
static void anchor_rewind(Feed *f, Bookmark *b)
{
        const Anchor anchor = intake_anchor(f->intake, b->at.topic, b->at.partition);
        b->has_new_anchor = anchor.offset != b->at.anchor_offset;
        b->at.anchor_offset = anchor.offset;
        b->at.anchor_hash = anchor.hash;
        b->at.anchor_time = anchor.time;
}

void on_stopped(void *userdata, Text topic, int32_t partition, KafkaHealth why)
{
        Feed *f = userdata;
        Bookmark *b = bookmark_find(f, topic, partition);
        if (why == KAFKA_OFFSET_GONE) {
                if (b)
                        b->is_gone = true;
                Arena *arena = arena_new(1024);
                Placement *p = arena_new_of(arena, Placement);
                *p = (Placement){
                        .topic = arena_text(arena, topic), .partition = partition, .userdata = arena, .feed = f
                };
                job_thread_add(f->worker, (Job){ place_choose, gone_looked_at, p });
                return;
        }
        if (b) {
                anchor_rewind(f, b);
                new_log_note(f, b, true);
        }
}

void on_unverified(void *userdata UNUSED, Text topic, int32_t partition)
{
        notice_log(NOTICE_ANCHOR_UNVERIFIED, about_partition(topic, partition), "\"" TEXT_F "\" partition %d",
                   TEXT_ARG(topic), partition);
}

/* ---- an operator says where ------------------------------------------------------------------------------------- */

static int place_find(Placement *p, Store *store)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        OffsetRow *rows;
        int count = store_offsets(store, arena, &rows);
        for (int i = 0; i < count; i++) {
                if (rows[i].partition != p->partition || !text_equal(rows[i].topic, p->topic))
                        continue;
                p->row = rows[i];
                p->row.topic = p->topic;
        }
        return p->row.topic.data ? new_log_find(p, store) : MIN_OF(count, 0);
}

static int place_store(const Placement *p, Store *store, WallTime now)
{
        const OffsetRow *row = &p->row;
        const OffsetRow first = {
                .topic = p->topic, .partition = p->partition, .next_offset = p->to, .anchor_offset = -1
        };
        if (!row->topic.data)
                return store_offset_add(store, &first);
        /* Of another log, what lies in between says nothing. */
        int r = store_offset_place(store, row, p->to, row->log + p->is_new_log);
        if (r >= 0 && p->is_new_log)
                return store_discontinuity_add(
                        store, &(Discontinuity){ 0, DISCONTINUITY_TOPIC, now, row->anchor_time, p->topic });
        if (r < 0 || row->next_offset == OFFSET_NONE || p->to <= row->next_offset)
                return r;
        return store_gap_add(store, &(GapRow){ .topic = p->topic,
                                               .partition = p->partition,
                                               .from = row->next_offset,
                                               .to = p->to,
                                               .why = GAP_SKIPPED,
                                               .found_at = now });
}

static void place_run(void *userdata, Session *session, WallTime now)
{
        Placement *p = userdata;
        Store *store = session_store(session);
        int r = store_begin(store);
        if (r >= 0)
                r = place_find(p, store);
        if (r >= 0)
                r = place_store(p, store, now);
        p->error = store_end(store, r);
        p->from = p->row.topic.data ? p->row.next_offset : -1;
}

static void place_reply(void *userdata)
{
        Placement *p = userdata;
        p->done(p);
}

static void place_done(void *userdata)
{
        Placement *p = userdata;
        Feed *f = p->feed;
        p->skipped = p->from >= 0 && !p->is_new_log ? MAX_OF(p->to - p->from, INT64_C(0)) : 0;
        if (p->error != 0) {
                place_reply(p);
                return;
        }
        notice_log(NOTICE_PARTITION_PLACED, about_record(p->topic, p->partition, p->to),
                   "\"" TEXT_F "\" partition %d resumes at offset %lld instead of %lld", TEXT_ARG(p->topic),
                   p->partition, (long long)p->to, (long long)p->from);
        f->gaps += p->skipped > 0;
        f->gap_records += p->skipped;
        feed_forget(f);
        /* Reply after the offsets have been reloaded. Until then `status` shows the old offset, and no lag. */
        committer_call(f->committer, (Call){ .done = place_reply, .userdata = p });
}

static void place_chosen(void *userdata)
{
        const Placement *p = userdata;
        if (p->error < 0)
                place_done(userdata);
        else
                committer_call(p->feed->committer,
                               (Call){ .run = place_run, .done = place_done, .userdata = userdata });
}

bool feed_place(Feed *f, Placement *p)
{
        if (!config_source_of(f->config, p->topic))
                return false;
        const Bookmark *b = bookmark_find(f, p->topic, p->partition);
        p->feed = f;
        p->is_new_log = b && b->is_new_log;
        job_thread_add(f->worker, (Job){ place_choose, place_chosen, p });
        return true;
}
