#include "intake/lookback.h"

#include <errno.h>
#include <stdio.h>

#include "base/clock.h"
#include "base/job_thread.h"
#include "reading.h"

enum {
        NICE = 10, /* also of the client's threads: alerts come first */
        POLL_MS = 200,
        PATIENCE_MS = 15000, /* for a broker's answer, and for the next record */
        THROTTLED_MS_MAX = 10 * 60 * 1000,
};

/* The thread's while it fetches a portion, else the loop's. */
struct LookBack {
        Arena *arena; /* holds this */
        JobThread *thread;
        void (*ready)(void *userdata);
        void *userdata;
        bool is_ready; /* the loop's alone */

        Config *config;
        rd_kafka_conf_t *conf; /* NULL: the client has it */
        rd_kafka_t *client;
        const char *topic;
        WallTime since;
        OffsetMark *marks;
        size_t mark_count;
        int64_t marked_from; /* of the range that is read */
        LookRange *ranges;
        LookRange *range, *end; /* the one that is read; behind the last */
        bool is_seeking;        /* the broker cannot look up times: records before `since` are skipped here */
        rd_kafka_message_t *portion[LOOK_BACK_PORTION];
        size_t portion_count, portion_at;
        int waited_ms;
        int error;
        char words[ERROR_TEXT_BYTES];
};

/* ---- the thread ------------------------------------------------------------------------------------------------- */

/* The broker answers a client that is over its quota with nothing, and then keeps it waiting for so long. Each LookBack has
 * a thread of its own. */
static _Thread_local int throttled_ms;

static void on_throttle(rd_kafka_t *client UNUSED, const char *broker UNUSED, int32_t id UNUSED, int ms,
                        void *opaque UNUSED)
{
        throttled_ms = MIN_OF(throttled_ms + ms, THROTTLED_MS_MAX);
}

static void back_fail(LookBack *b, int error, const char *words)
{
        b->error = error;
        (void)snprintf(b->words, sizeof(b->words), "%s", words);
}

/* Of the range that is read; what: a time in milliseconds, or the beginning. -1: no record is so late. */
static int64_t offset_ask(LookBack *b, int64_t what)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_t *asked = rd_kafka_topic_partition_list_add(list, b->topic, b->range->partition);
        asked->offset = what;
        rd_kafka_resp_err_t error = rd_kafka_offsets_for_times(b->client, list, PATIENCE_MS + throttled_ms);
        error = error ? error : asked->err;
        int64_t offset = asked->offset;
        rd_kafka_topic_partition_list_destroy(list);
        if (error)
                back_fail(b, -ETIMEDOUT, rd_kafka_err2str(error));
        return offset;
}

/* "No record is so late" is also the answer of a broker that cannot look up times, but then even for 1970. */
static int64_t offset_of_time(LookBack *b)
{
        const int64_t offset = offset_ask(b, MAX_OF(b->since.us / 1000, INT64_C(0)));
        b->is_seeking = b->error == 0 && offset < 0 && offset_ask(b, 0) < 0;
        return offset < 0 && !b->is_seeking ? b->range->to : offset;
}

/* It begins not before its log does. */
static void range_begin(LookBack *b)
{
        LookRange *range = b->range;
        b->is_seeking = false;
        range->log_start = offset_ask(b, RD_KAFKA_OFFSET_BEGINNING);
        if (b->error == 0 && range->to < 0)
                range->to = offset_ask(b, RD_KAFKA_OFFSET_END);
        if (b->error == 0 && range->from < 0 && wall_is_set(b->since))
                range->from = offset_of_time(b);
        range->has_older = range->from > range->log_start;
        b->marked_from = INT64_MAX;
        for (const OffsetMark *m = b->marks; m < b->marks + b->mark_count; m++)
                b->marked_from =
                        m->partition == range->partition ? MIN_OF(b->marked_from, m->next_offset) : b->marked_from;
        range->from = MAX_OF(MIN_OF(range->from, b->marked_from), range->log_start);
        if (b->error < 0 || range->from >= range->to)
                return;
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_list_add(list, b->topic, range->partition)->offset = range->from;
        rd_kafka_resp_err_t error = rd_kafka_assign(b->client, list);
        rd_kafka_topic_partition_list_destroy(list);
        if (error)
                back_fail(b, -EIO, rd_kafka_err2str(error));
}

static void ranges_set(LookBack *b, size_t count)
{
        b->range = b->ranges = arena_array(b->arena, LookRange, count);
        b->end = b->range + count;
}

static void partitions_find(LookBack *b)
{
        const struct rd_kafka_metadata *metadata;
        rd_kafka_topic_t *topic = rd_kafka_topic_new(b->client, b->topic, NULL);
        must(topic != NULL);
        rd_kafka_resp_err_t error = rd_kafka_metadata(b->client, 0, topic, &metadata, PATIENCE_MS);
        rd_kafka_topic_destroy(topic);
        if (error) {
                back_fail(b, -ETIMEDOUT, "no broker is responding");
                return;
        }
        const int count = metadata->topic_cnt == 1 ? metadata->topics->partition_cnt : 0;
        error = metadata->topic_cnt == 1 ? metadata->topics->err : RD_KAFKA_RESP_ERR_NO_ERROR;
        rd_kafka_metadata_destroy(metadata);
        if (error || count == 0)
                back_fail(b, -EIO, rd_kafka_err2str(error ? error : RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART));
        ranges_set(b, (size_t)count);
        for (int i = 0; i < count; i++)
                b->ranges[i] = (LookRange){ .partition = i, .from = -1, .to = -1 };
}

static void client_start(LookBack *b)
{
        char why[ERROR_TEXT_BYTES];
        b->client = client_create(RD_KAFKA_CONSUMER, steal(b->conf), &b->config->kafka, why);
        if (!b->client) {
                back_fail(b, -EIO, why);
                return;
        }
        (void)rd_kafka_poll_set_consumer(b->client);
        if (b->range == b->end)
                partitions_find(b);
        if (b->error == 0)
                range_begin(b);
}

/* One partition after the other. */
static bool goes_on(LookBack *b)
{
        while (b->error == 0 && b->range < b->end && b->range->from >= b->range->to)
                if (++b->range < b->end)
                        range_begin(b);
        return b->error == 0 && b->range < b->end;
}

static bool is_in_period(LookBack *b, const rd_kafka_message_t *message)
{
        if (wall_is_set(b->range->first_at))
                return true;
        const WallTime at = record_of(message, TEXT_NONE, clock_wall()).place.record_time;
        const bool is_older = b->is_seeking && message->offset < b->marked_from && at.us / 1000 < b->since.us / 1000;
        b->range->has_older |= is_older;
        b->range->first_at = is_older ? WALL_NONE : at;
        return !is_older;
}

/* True if it belongs to the portion. */
static bool message_take(LookBack *b, const rd_kafka_message_t *message)
{
        bool is_end = message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF;
        if (message->err && !is_end) {
                if (!client_error_is_harmless(message->err))
                        back_fail(b, -EIO, rd_kafka_message_errstr(message));
                return false;
        }
        if (message->partition != b->range->partition)
                return false;
        bool is_wanted = !is_end && message->offset < b->range->to;
        b->range->from = is_wanted ? message->offset + 1 : b->range->to;
        return is_wanted && is_in_period(b, message);
}

/* After the queue was full, the client fetches again only a second later, unless a request wakes it: see fetchers_wake(). */
static rd_kafka_message_t *message_await(const LookBack *b)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_list_add(list, b->topic, b->range->partition)->offset = RD_KAFKA_OFFSET_END;
        if (b->waited_ms == 0)
                (void)rd_kafka_offsets_for_times(b->client, list, 0);
        rd_kafka_topic_partition_list_destroy(list);
        return rd_kafka_consumer_poll(b->client, POLL_MS);
}

/* As many as are there, up to a portion; none, if nothing comes for a moment. */
static void portion_fetch(void *userdata)
{
        LookBack *b = userdata;
        if (!b->client)
                client_start(b);
        while (b->portion_count < LOOK_BACK_PORTION && goes_on(b)) {
                rd_kafka_message_t *message = rd_kafka_consumer_poll(b->client, 0);
                if (!message && b->portion_count == 0)
                        message = message_await(b);
                b->waited_ms = message || b->portion_count > 0 ? 0 : b->waited_ms + POLL_MS;
                if (!message)
                        break;
                if (message_take(b, message))
                        b->portion[b->portion_count++] = message;
                else
                        rd_kafka_message_destroy(message);
        }
        if (b->waited_ms >= PATIENCE_MS + throttled_ms)
                back_fail(b, -ETIMEDOUT,
                          throttled_ms > 0 ? "the broker is throttling this client; raise its consumer_byte_rate quota"
                                           : "no broker is responding");
}

/* ---- the loop --------------------------------------------------------------------------------------------------- */

static void portion_ready(void *userdata)
{
        LookBack *b = userdata;
        b->is_ready = true;
        b->ready(b->userdata);
}

bool lookback_is_ready(const LookBack *b)
{
        return b && b->is_ready;
}

bool lookback_next(LookBack *b, Record *ret)
{
        if (b->portion_at == b->portion_count)
                return false;
        *ret = record_of(b->portion[b->portion_at++], text_from(b->topic), clock_wall());
        return true;
}

void lookback_unread(LookBack *b)
{
        must(b->portion_at > 0);
        b->portion_at--;
}

size_t lookback_tell(const LookBack *b)
{
        return b->portion_at;
}

void lookback_seek(LookBack *b, size_t position)
{
        must(position <= b->portion_count);
        b->portion_at = position;
}

static void portion_free(LookBack *b)
{
        while (b->portion_count > 0)
                rd_kafka_message_destroy(b->portion[--b->portion_count]);
        b->portion_at = 0;
}

bool lookback_fetch(LookBack *b)
{
        portion_free(b);
        if (b->error < 0 || (b->client && b->range == b->end))
                return false;
        b->is_ready = false;
        job_thread_add(b->thread, (Job){ portion_fetch, portion_ready, b });
        return true;
}

int lookback_error(const LookBack *b, Text *ret_words)
{
        *ret_words = text_from(b->words);
        return b->error;
}

size_t lookback_ranges(const LookBack *b, const LookRange **ret_ranges)
{
        *ret_ranges = b->ranges;
        return (size_t)(b->end - b->ranges);
}

static LookBack *back_new(const Config *config, Text topic, WallTime since, void (*ready)(void *userdata),
                          void *userdata)
{
        Arena *arena = arena_new(sizeof(LookBack) + 1024);
        LookBack *b = arena_new_of(arena, LookBack);
        *b = (LookBack){ .arena = arena, .ready = ready, .userdata = userdata, .since = since };
        b->config = config_ref(config);
        b->topic = arena_text(arena, topic).data;
        return b;
}

static int back_start(LookBack *b, sd_event *event, LookBack **ret)
{
        char why[ERROR_TEXT_BYTES];
        b->conf = client_settings_to_look(&b->config->kafka, "1000", "4096", why); /* nobody is in a hurry */
        const int r = b->conf ? job_thread_new(event, "look-back", NICE, &b->thread) : -EINVAL;
        if (r < 0) {
                (void)lookback_free(b);
                return r;
        }
        rd_kafka_conf_set_throttle_cb(b->conf, on_throttle);
        (void)lookback_fetch(b);
        *ret = b;
        return 0;
}

int lookback_new(sd_event *event, const Config *config, Text topic, const LookRange *ranges, size_t count,
                 WallTime since, void (*ready)(void *userdata), void *userdata, LookBack **ret)
{
        LookBack *b = back_new(config, topic, since, ready, userdata);
        ranges_set(b, count);
        for (size_t i = 0; i < count; i++)
                b->ranges[i] = ranges[i];
        return back_start(b, event, ret);
}

int lookback_new_since(sd_event *event, const Config *config, Text topic, WallTime since, const OffsetMark *marks,
                       size_t count, void (*ready)(void *userdata), void *userdata, LookBack **ret)
{
        LookBack *b = back_new(config, topic, since, ready, userdata);
        b->marks = arena_array(b->arena, OffsetMark, count);
        for (; b->mark_count < count; b->mark_count++)
                b->marks[b->mark_count] = marks[b->mark_count];
        return back_start(b, event, ret);
}

/* A thread that waits for a broker longer than that is left behind: so it is only at the end of the process. */
LookBack *lookback_free(LookBack *b)
{
        if (!b || !job_thread_stop(b->thread, (Span){ 2 * POLL_MS * 1000 }))
                return NULL;
        portion_free(b);
        if (b->client)
                (void)client_destroy(b->client, 0);
        if (b->conf)
                rd_kafka_conf_destroy(b->conf);
        (void)config_unref(b->config);
        (void)arena_free(b->arena);
        return NULL;
}
