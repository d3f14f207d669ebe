#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "reading.h"

/* What to ask for: a time in milliseconds, or RD_KAFKA_OFFSET_END or _BEGINNING. */
void question_add(rd_kafka_topic_partition_list_t *list, Text topic, int32_t partition, int64_t what)
{
        char name[256]; /* Kafka's have at most 249 */
        (void)snprintf(name, sizeof name, TEXT_F, TEXT_ARG(topic));
        rd_kafka_topic_partition_list_add(list, name, partition)->offset = what;
}

typedef rd_kafka_resp_err_t OffsetCall(rd_kafka_t *client, rd_kafka_topic_partition_list_t *list, int timeout_ms);

/* librdkafka's call cannot be interrupted, so it runs on a thread that a shutdown can leave behind. */
typedef struct OffsetRequest {
        pthread_t thread;
        OffsetCall *call;
        rd_kafka_t *client;
        rd_kafka_topic_partition_list_t *list;
        int timeout_ms;
        rd_kafka_resp_err_t error;
} OffsetRequest;

static void *request_run(void *userdata)
{
        OffsetRequest *request = userdata;
        request->error = request->call(request->client, request->list, request->timeout_ms);
        return NULL;
}

/* Waits for 0.1 s at most. */
static bool request_join(const OffsetRequest *request)
{
        const int64_t us = clock_mono().us + SPAN_SECOND.us / 10;
        const struct timespec until = { us / SPAN_SECOND.us, us % SPAN_SECOND.us * 1000 };
        return pthread_clockjoin_np(request->thread, NULL, CLOCK_MONOTONIC, &until) == 0;
}

static void request_free(OffsetRequest *request)
{
        rd_kafka_topic_partition_list_destroy(request->list);
        free(request);
}

static rd_kafka_resp_err_t request_send(Intake *intake, OffsetCall *call, rd_kafka_topic_partition_list_t *list,
                                        Span timeout)
{
        OffsetRequest *request = malloc(sizeof(*request));
        must(request != NULL);
        *request = (OffsetRequest){ .call = call,
                                    .client = intake->consumer,
                                    .list = rd_kafka_topic_partition_list_copy(list),
                                    .timeout_ms = (int)MAX_OF(timeout.us / 1000, 1),
                                    .error = RD_KAFKA_RESP_ERR__FAIL };
        const bool is_running = !atomic_load(&intake->cancels_lookups) &&
                                pthread_create(&request->thread, NULL, request_run, request) == 0;
        while (is_running && !request_join(request))
                if (atomic_load(&intake->cancels_lookups)) {
                        intake->abandoned = request;
                        return RD_KAFKA_RESP_ERR__INTR;
                }
        for (int i = 0; i < list->cnt; i++) {
                list->elems[i].offset = request->list->elems[i].offset;
                list->elems[i].err = request->list->elems[i].err;
                list->elems[i].metadata = steal(request->list->elems[i].metadata);
                list->elems[i].metadata_size = request->list->elems[i].metadata_size;
        }
        const rd_kafka_resp_err_t error = request->error;
        request_free(request);
        return error;
}

/* All at once. The time-limited call of librdkafka; its call for both ends of a log waits longer than it was told in
 * 2.0.2. */
int offsets_ask(Intake *intake, rd_kafka_topic_partition_list_t *list, Span patience)
{
        pthread_mutex_lock(&intake->in_use);
        rd_kafka_resp_err_t error = request_send(intake, rd_kafka_offsets_for_times, list, patience);
        pthread_mutex_unlock(&intake->in_use);
        for (int i = 0; i < list->cnt; i++)
                error = list->elems[i].err ? list->elems[i].err : error;
        if (error)
                notice_debug("Kafka offset lookup failed: %s", rd_kafka_err2str(error));
        return error == RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION ? -ENOENT : error ? -EAGAIN : 0;
}

int commits_ask(Intake *intake, rd_kafka_topic_partition_list_t *list, Span patience)
{
        pthread_mutex_lock(&intake->in_use);
        const rd_kafka_resp_err_t error = request_send(intake, rd_kafka_committed, list, patience);
        pthread_mutex_unlock(&intake->in_use);
        return error ? -EAGAIN : 0;
}

void intake_cancel_lookups(Intake *intake)
{
        if (intake)
                atomic_store(&intake->cancels_lookups, true);
}

bool offsets_finish(Intake *intake)
{
        if (intake->abandoned && !request_join(intake->abandoned)) {
                pthread_detach(intake->abandoned->thread);
                return false;
        }
        if (intake->abandoned)
                request_free(steal(intake->abandoned));
        return true;
}

static int64_t start_wanted(const Source *source, bool is_new_topic)
{
        if (!is_new_topic || source->start == START_EARLIEST)
                return RD_KAFKA_OFFSET_BEGINNING;
        return source->start == START_LATEST ? RD_KAFKA_OFFSET_END : MAX_OF(source->start_time.us / 1000, 0);
}

/* Offsets of partitions that have no such record stay as they are. */
static int offsets_find(Intake *intake, Text topic, int32_t first, int32_t count, int64_t what, Span timeout,
                        int64_t *offsets)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(count);
        for (int32_t i = 0; i < count; i++)
                question_add(list, topic, first + i, what);
        int r = offsets_ask(intake, list, timeout);
        for (int32_t i = 0; r == 0 && i < count; i++)
                if (list->elems[i].offset >= 0)
                        offsets[i] = list->elems[i].offset;
                else if (what < 0)
                        r = -EAGAIN;
        rd_kafka_topic_partition_list_destroy(list);
        return r;
}

int intake_find_starts(Intake *intake, const Source *source, int32_t first, int32_t count, bool is_new_topic,
                       Span patience, int64_t *ret_offsets)
{
        const int64_t wanted = start_wanted(source, is_new_topic);
        /* A partition without a record that late starts at its end. The ends are asked for first: a record written
         * between the two requests would otherwise be skipped. */
        int r = wanted >= 0
                        ? offsets_find(intake, source->topic, first, count, RD_KAFKA_OFFSET_END, patience, ret_offsets)
                        : 0;
        return r < 0 ? r : offsets_find(intake, source->topic, first, count, wanted, patience, ret_offsets);
}

int intake_find_ends(Intake *intake, Text topic, int32_t partition, Span patience, int64_t *ret_begin, int64_t *ret_end)
{
        Source whole = { .topic = topic, .start = START_EARLIEST };
        int64_t begin = -1, end = -1;
        int r = intake_find_starts(intake, &whole, partition, 1, true, patience, &begin);
        whole.start = START_LATEST;
        if (r == 0)
                r = intake_find_starts(intake, &whole, partition, 1, true, patience, &end);
        if (r < 0)
                return r;
        *ret_begin = begin;
        *ret_end = end;
        return 0;
}
