/* group_offsets.c - copies offsets to the consumer group, for lag monitors. Only the commits' metadata is ever read
 * back.
 * Only a member may commit to a group that has members. When the daemon reads without a group, a separate client
 * commits, because librdkafka delays assignments while a commit is pending and drops them after some errors. */
#include "reading.h"

/* Unchanged offsets are committed again at this interval, because group offsets expire and a commit may have failed. */
static const Span REPEAT_INTERVAL = { 60 * INT64_C(1000000) };
static const Span READ_TIMEOUT = { 3 * INT64_C(1000000) };

static void commit_done(rd_kafka_t *client UNUSED, rd_kafka_resp_err_t error,
                        rd_kafka_topic_partition_list_t *offsets UNUSED, void *opaque UNUSED)
{
        if (error)
                notice_debug("could not commit the consumer group's offsets, which are used only for monitoring: %s",
                             rd_kafka_err2str(error));
}

static rd_kafka_t *commit_client_get_or_create(Intake *intake)
{
        GroupOffsets *g = &intake->group_offsets;
        if (g->client)
                return g->client;
        char error[ERROR_TEXT_BYTES];
        const KafkaConfig kafka = intake_kafka(intake);
        rd_kafka_conf_t *conf = client_settings_to_look(&kafka, "1", "1024", error);
        if (conf)
                rd_kafka_conf_set_offset_commit_cb(conf, commit_done);
        g->client = client_create(RD_KAFKA_CONSUMER, conf, &kafka, error);
        if (g->client)
                (void)rd_kafka_poll_set_consumer(g->client);
        return g->client;
}

static void commit_send(Intake *intake, const PartitionView *offsets, size_t count, const char *metadata)
{
        rd_kafka_t *client =
                intake->member.state == MEMBER_ALONE ? commit_client_get_or_create(intake) : intake->member.client;
        if (!client)
                return;
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new((int)count);
        for (size_t i = 0; i < count; i++) {
                question_add(list, offsets[i].topic, offsets[i].partition, offsets[i].next_offset);
                list->elems[i].metadata_size = strlen(metadata);
                list->elems[i].metadata =
                        memcpy(rd_kafka_mem_malloc(NULL, strlen(metadata)), metadata, strlen(metadata));
        }
        (void)rd_kafka_commit(client, list, 1);
        rd_kafka_topic_partition_list_destroy(list);
}

static bool cluster_is_usable(const Intake *intake)
{
        return intake->has_met && !intake->is_down && !intake->is_foreign;
}

void intake_commit(Intake *intake, const PartitionView *offsets, size_t count, const char *metadata)
{
        GroupOffsets *g = &intake->group_offsets;
        for (rd_kafka_message_t *error; g->client && (error = rd_kafka_consumer_poll(g->client, 0));)
                rd_kafka_message_destroy(error);
        const bool may_commit = intake->member.state == MEMBER_ALONE || intake->member.state == MEMBER_SHARING;
        if (count == 0 || !may_commit || !cluster_is_usable(intake))
                return;
        uint64_t hash = (uint64_t)intake->member.since.us + text_hash(text_from(metadata));
        for (size_t i = 0; i < count; i++)
                hash = hash * 31 + (uint64_t)offsets[i].next_offset + 1;
        if (hash == g->hash && mono_since(intake_now(intake), g->sent_at).us < REPEAT_INTERVAL.us)
                return;
        g->hash = hash;
        g->sent_at = intake_now(intake);
        commit_send(intake, offsets, count, metadata);
}

static void commits_read_on_worker(void *userdata)
{
        Intake *intake = userdata;
        intake->group_offsets.error = commits_ask(intake, intake->group_offsets.commits, READ_TIMEOUT);
}

static void on_commits_read(void *userdata)
{
        GroupOffsets *g = &((Intake *)userdata)->group_offsets;
        for (const rd_kafka_topic_partition_t *c = g->commits->elems; c < g->commits->elems + g->commits->cnt; c++)
                if (c->offset >= 0)
                        g->each(g->userdata, c->metadata ? (Text){ c->metadata, c->metadata_size } : TEXT(""), 0);
        rd_kafka_topic_partition_list_destroy(steal(g->commits));
        g->each(g->userdata, TEXT_NONE, g->error);
}

bool intake_read_commits(Intake *intake, CommitVisitor each, void *userdata)
{
        GroupOffsets *g = &intake->group_offsets;
        if (!cluster_is_usable(intake) || !partition_next(intake, NULL))
                return false;
        g->commits = rd_kafka_topic_partition_list_new(8);
        for (const Partition *p = NULL; (p = partition_next(intake, p));)
                question_add(g->commits, p->topic->name, p->number, RD_KAFKA_OFFSET_INVALID);
        g->each = each;
        g->userdata = userdata;
        job_thread_add(intake->worker, (Job){ commits_read_on_worker, on_commits_read, intake });
        return true;
}
