#include <errno.h>
#include <stdio.h>

#include "base/clock.h"
#include "reading.h"

/* A partition that could not be read is tried again after half a second, then twice as long each time up to this. */
enum {
        RETRY_FIRST_US = 500000,
        RETRY_DOUBLINGS_MAX = 4,
        MISSING_EVERY_US = 500000, /* how often a topic that is not there is looked for */
};

/* Tried again and nothing said against it for so long: librdkafka tells of each error within one fetch. */
static const Span trust_after = { 3 * INT64_C(1000000) };

/* ---- asking librdkafka ------------------------------------------------------------------------------------------ */

typedef rd_kafka_error_t *Assignment(rd_kafka_t *, const rd_kafka_topic_partition_list_t *);

static int assignment_change(Assignment *change, const Intake *intake, const Partition *p, int64_t offset)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(1);
        question_add(list, p->topic->name, p->number, offset);
        rd_kafka_error_t *error = change(intake->consumer, list);
        rd_kafka_topic_partition_list_destroy(list);
        if (error)
                rd_kafka_error_destroy(error);
        return error ? -EIO : 0;
}

static void partition_leave(const Intake *intake, Partition *p, PartitionState then)
{
        if (p->state == PARTITION_READING)
                (void)assignment_change(rd_kafka_incremental_unassign, intake, p, RD_KAFKA_OFFSET_INVALID);
        p->state = then;
}

/* Acts have a queue of their own. When a partition is left the client forgets that, some time later: it may be after the
 * partition was assigned again, and then its records wait where nobody looks. So the client is told each tick. */
static void acts_forward(const Intake *intake, const Partition *p)
{
        if (p->topic->source != intake->config->acts)
                return;
        rd_kafka_queue_t *queue = rd_kafka_queue_get_partition(intake->consumer, p->topic->name.data, p->number);
        if (!queue)
                return;
        rd_kafka_queue_forward(queue, intake->acts.queue);
        rd_kafka_queue_destroy(queue);
}

int partition_read(Intake *intake, Partition *p, int64_t offset)
{
        /* Without an offset, librdkafka would go by the one that some group has committed to Kafka. */
        must(offset >= 0);
        partition_leave(intake, p, PARTITION_NEW);
        acts_forward(intake, p);
        int r = assignment_change(rd_kafka_incremental_assign, intake, p,
                                  p->check.offset >= 0 ? p->check.offset : offset);
        p->state = r < 0 ? PARTITION_NEW : PARTITION_READING;
        p->next_offset = p->moved_to = offset;
        p->fetch_offset = -1;
        p->drained_at = WALL_NONE;
        if (p->trouble != KAFKA_STUCK)
                p->moved_at = intake_now(intake);
        return r;
}

/* ---- trouble ---------------------------------------------------------------------------------------------------- */

static Span retry_delay(int retries)
{
        return span_times((Span){ RETRY_FIRST_US }, INT64_C(1) << MIN_OF(retries, RETRY_DOUBLINGS_MAX));
}

static void partition_forget(Partition *p)
{
        p->state = PARTITION_NEW;
        p->trouble = KAFKA_OK;
        p->retries = p->stalls = p->misses = 0;
        p->check.offset = p->last.offset = p->unchecked.offset = -1;
        p->next_offset = -1;
        p->end_offset = -1;
        p->held_back = 0;
}

/* The topic was deleted, or some of it. Should it come back, its offsets mean other records, so its partitions are
 * reported again. What was read of them is to be stored before that. */
static void topic_shrink(Intake *intake, Topic *topic, int32_t count)
{
        topic->known_count = count;
        records_end(intake);
        for (size_t i = (size_t)count; i < topic->count; i++) {
                partition_leave(intake, &topic->partitions[i], PARTITION_NEW);
                partition_forget(&topic->partitions[i]);
        }
}

/* ---- is it still the same topic? -------------------------------------------------------------------------------- */

/* A log that ends below the anchor is believed after so long: a new leader may know of less for a moment. */
static const Span end_grace = { 3 * INT64_C(1000000) };

static void partition_replaced(Intake *intake, Partition *p, const char *what)
{
        partition_leave(intake, p, PARTITION_STOPPED);
        p->trouble = KAFKA_TOPIC_REPLACED;
        snprintf(p->why, sizeof p->why, "%s at offset %" PRId64 ", which held a record that was already consumed", what,
                 p->check.offset);
        p->last = p->check;
        p->check.offset = -1;
        intake->ops->stopped(intake->userdata, p->topic->name, p->number, KAFKA_TOPIC_REPLACED);
        health_update(intake);
}

static void partition_unverified(Intake *intake, Partition *p)
{
        p->check.offset = -1;
        if (p->misses < 2)
                intake->ops->unverified(intake->userdata, p->topic->name, p->number);
}

void partition_check(Intake *intake, Partition *p, int64_t offset, uint64_t hash)
{
        Anchor anchor = p->check;
        if (p->misses == 1) { /* the log may be a new one that was too short then */
                p->misses++;
                p->check = p->missed;
                p->checked_at = intake_now(intake);
                (void)!partition_read(intake, p, p->next_offset);
                return;
        }
        if (offset < anchor.offset)
                return;
        if (offset == anchor.offset && hash != anchor.hash) {
                partition_replaced(intake, p, "there is a different record");
                return;
        }
        if (offset > anchor.offset)
                partition_unverified(intake, p);
        p->check.offset = -1;
        /* Of what comes next anyway, nothing has to be fetched twice. Refused: it is new again, and reported. */
        if (offset + 1 != p->next_offset)
                (void)!partition_read(intake, p, p->next_offset);
}

static void partition_check_end(Intake *intake, Partition *p)
{
        int64_t low, high;
        if (p->check.offset < 0)
                return;
        if (rd_kafka_get_watermark_offsets(intake->consumer, p->topic->name.data, p->number, &low, &high) ||
            high < 0 || high > p->check.offset)
                p->checked_at = intake_now(intake);
        else if (mono_before(mono_add(p->checked_at, end_grace), intake_now(intake)))
                partition_replaced(intake, p, "there is no longer a record");
}

/* The anchor alone may be gone: then it is the next record's turn. */
static void partition_gone(Intake *intake, Partition *p)
{
        if (p->check.offset >= 0) {
                p->missed = p->check;
                p->misses += p->misses == 0;
                partition_unverified(intake, p);
                (void)!partition_read(intake, p, p->next_offset);
                return;
        }
        partition_leave(intake, p, PARTITION_ASKED);
        intake->ops->stopped(intake->userdata, p->topic->name, p->number, KAFKA_OFFSET_GONE);
}

/* While it is read, too, a log can be replaced: by a failover to a mirror, or a recreated topic. Older versions of librdkafka
 * know no topic IDs and simply fetch on. After a lost connection or a pause of ours, the anchor is compared before anything
 * more is handed out. There may be no such sign, so after new records an earlier one is compared once all is quiet. */
static const Span pause_max = { 2 * INT64_C(1000000) };       /* longer than a tick */
static const Span quiet_after = { 5 * INT64_C(1000000) };       /* a comparison delays records for a fetch or two */
static const Span unchecked_max = { 300 * INT64_C(1000000) }; /* at most, if the partition is never quiet */

static bool may_check(const Partition *p)
{
        return (p->state == PARTITION_READING || p->state == PARTITION_WAITING) && p->check.offset < 0 &&
               p->misses != 1;
}

static void check_start(Intake *intake, Partition *p, Anchor anchor)
{
        p->check = anchor;
        p->misses = 0;
        p->checked_at = intake_now(intake);
        if (p->state == PARTITION_READING)
                (void)!partition_read(intake, p, p->next_offset); /* if refused, it is reported again */
}

void intake_verify_logs(Intake *intake)
{
        for (Partition *p = NULL; (p = partition_next(intake, p));)
                if (may_check(p) && p->last.offset >= 0)
                        check_start(intake, p, p->last);
}

void continuity_begin_run(Intake *intake)
{
        const MonoTime now = clock_boot();
        if (mono_since(now, intake->run_at).us > pause_max.us)
                intake_verify_logs(intake);
        intake->run_at = now;
}

/* Only the first record of a run is hashed. */
void continuity_note(const Intake *intake, Partition *p, const Record *record)
{
        if (p->last_at.us == intake->run_at.us)
                return;
        if (p->unchecked.offset < 0) {
                p->unchecked = p->last;
                p->unchecked_at = intake->run_at;
        }
        p->last = (Anchor){ record->place.offset, record_hash(record), record->place.record_time };
        p->last_at = intake->run_at;
}

void continuity_watch(Intake *intake)
{
        for (Partition *p = NULL; (p = partition_next(intake, p));) {
                if (p->unchecked.offset < 0 || !may_check(p) ||
                    (mono_since(intake->run_at, p->last_at).us < quiet_after.us &&
                     mono_since(intake->run_at, p->unchecked_at).us < unchecked_max.us))
                        continue;
                check_start(intake, p, p->unchecked);
                p->unchecked.offset = -1;
        }
}

Anchor intake_anchor(const Intake *intake, Text topic, int32_t partition)
{
        return partition_find(intake, topic, partition)->last;
}

/* ---- trouble ---------------------------------------------------------------------------------------------------- */

static void partition_blame(Partition *p, KafkaHealth trouble, const char *why)
{
        p->trouble = trouble;
        if (p->next_offset < 0)
                snprintf(p->why, sizeof p->why, "%s", why);
        else
                snprintf(p->why, sizeof p->why, "at offset %" PRId64 ": %s", p->next_offset, why);
}

/* librdkafka delivers this error even if the partition was assigned another offset since, and may deliver it twice. An error
 * about another offset than ours proves nothing, but it has stopped the fetcher, so the partition is read again. */
static void partition_out_of_range(Intake *intake, Partition *p, int64_t offset)
{
        if (offset < 0 || offset == (p->check.offset >= 0 ? p->check.offset : p->next_offset))
                partition_gone(intake, p);
        else if (may_check(p) && p->last.offset >= 0)
                check_start(intake, p, p->last);
        else
                (void)!partition_read(intake, p, p->next_offset); /* if refused, it is reported again */
}

/* Whatever was wrong, records behind it must not be read before it: librdkafka goes on behind a batch with a wrong
 * checksum, for one. */
void partition_fail(Intake *intake, Partition *p, int64_t offset, KafkaHealth trouble, const char *why)
{
        int32_t known_count = p->topic->known_count;
        if (p->state != PARTITION_READING)
                return;
        if (trouble == KAFKA_NO_TOPIC && (p->number < known_count || known_count == 0)) {
                topic_shrink(intake, p->topic, 0);
                return;
        }
        if (trouble == KAFKA_OFFSET_GONE) {
                partition_out_of_range(intake, p, offset);
                return;
        }
        partition_leave(intake, p, PARTITION_WAITING);
        partition_blame(p, trouble, why);
        p->retry_at = mono_add(intake_now(intake), retry_delay(p->retries++));
}

static void partition_retry(Intake *intake, Partition *p)
{
        p->trusted_at = mono_add(intake_now(intake), trust_after);
        /* Refused: it is new again, and whoever is asked for it will see. */
        if (partition_read(intake, p, p->next_offset) < 0)
                p->trouble = KAFKA_OK;
}

static void partition_sort_out(Intake *intake, Partition *p)
{
        MonoTime now = intake_now(intake);
        bool is_known = p->number < p->topic->known_count;
        if (p->state > PARTITION_ASKED || !is_known || !partition_is_ours(intake, p) || intake->is_blocked ||
            intake->is_down)
                p->unstarted_since.us = 0;
        else if (p->unstarted_since.us == 0)
                p->unstarted_since = now;
        if (p->state == PARTITION_READING) {
                partition_check_end(intake, p);
                acts_forward(intake, p);
        }
        if (p->state == PARTITION_WAITING && !mono_before(now, p->retry_at)) {
                partition_retry(intake, p);
        } else if (p->state == PARTITION_READING && p->trouble != KAFKA_OK && is_known &&
                   !mono_before(now, p->trusted_at)) {
                p->trouble = KAFKA_OK;
                p->retries = 0;
        } else if (p->state == PARTITION_NEW && is_known && partition_is_ours(intake, p)) {
                p->state = PARTITION_ASKED;
                intake->ops->partition(intake->userdata, p->topic->source, p->number, p->topic->known_count);
        }
}

/* ---- what is new ------------------------------------------------------------------------------------------------ */

static void topic_count(Intake *intake, Topic *topic)
{
        int32_t before = topic->known_count, count = before;
        while (count > 0 && !topic_has_partition(topic, count - 1))
                count--;
        while (count < INT32_MAX && topic_has_partition(topic, count))
                count++;
        if (count < before)
                topic_shrink(intake, topic, count);
        topic->known_count = count;
        if (count > 0)
                (void)topic_partition(topic, count - 1);
}

static void broker_meet(Intake *intake)
{
        /* With no time to wait this only looks whether metadata has come. */
        bool has_come = intake->has_met || rd_kafka_controllerid(intake->consumer, 0) >= 0;
        for (const Topic *topic = intake->topics; topic && !has_come; topic = topic->next)
                has_come = topic->known_count > 0;
        if (intake->has_met || !has_come)
                return;
        intake->has_met = true;
        intake->met_at = intake_now(intake);
        health_connection_works(intake);
}

/* Asked for an offset without time to wait, the client looks at what it knows of the topic, asks the brokers for what
 * it does not know, and gives up. */
static KafkaHealth topic_missing(rd_kafka_t *consumer, const Topic *topic)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_t *asked = rd_kafka_topic_partition_list_add(list, topic->name.data, 0);
        asked->offset = RD_KAFKA_OFFSET_END;
        (void)rd_kafka_offsets_for_times(consumer, list, 0);
        KafkaHealth missing = health_of_partition_error(asked->err);
        rd_kafka_topic_partition_list_destroy(list);
        return missing == KAFKA_ACL || missing == KAFKA_NO_TOPIC ? missing : topic->missing;
}

static void topic_look_for(Intake *intake, Topic *topic)
{
        MonoTime now = intake_now(intake);
        if (topic->known_count > 0 || !intake->has_met || mono_since(now, topic->missing_at).us < MISSING_EVERY_US)
                return;
        topic->missing_at = now;
        topic->missing = topic_missing(intake->consumer, topic);
}

/* Offsets mean nothing in another cluster. The ID is in the client's memory, and follows the brokers' metadata. */
void cluster_ask(Intake *intake)
{
        char *id = intake->has_met ? rd_kafka_clusterid(intake->consumer, 0) : NULL;
        if (!id)
                return;
        const uint64_t hash = text_hash(text_from(id)), before = intake->cluster_hash;
        intake->cluster_hash = hash;
        if (hash != before)
                intake->is_foreign = !intake->ops->cluster(intake->userdata, text_from(id));
        rd_kafka_mem_free(intake->consumer, id);
        if (hash == before || before == 0)
                return;
        (void)!intake_restart(intake);
        intake->wants_renewal = true; /* this client remembers the other cluster's brokers and leader epochs */
}

void intake_meet_again(Intake *intake)
{
        intake->cluster_hash = 0;
        intake_again(intake);
}

void intake_sort_out(Intake *intake)
{
        for (Topic *topic = intake->topics; topic; topic = topic->next) {
                topic_count(intake, topic);
                topic_look_for(intake, topic);
        }
        broker_meet(intake);
        cluster_ask(intake);
        for (Partition *p = NULL; !intake->is_foreign && (p = partition_next(intake, p));)
                partition_sort_out(intake, p);
        health_update(intake);
}

/* ---- what others ask for ---------------------------------------------------------------------------------------- */

Topic *intake_topic(const Intake *intake, Text name)
{
        for (Topic *topic = intake->topics; topic; topic = topic->next)
                if (text_equal(topic->name, name))
                        return topic;
        return NULL;
}

void intake_ask_again(Intake *intake, Text topic_name)
{
        Topic *topic = intake_topic(intake, topic_name);
        for (size_t i = 0; topic && i < topic->count; i++)
                if (topic->partitions[i].state == PARTITION_ASKED)
                        topic->partitions[i].state = PARTITION_NEW;
}

Partition *partition_find(const Intake *intake, Text topic_name, int32_t number)
{
        const Topic *topic = intake_topic(intake, topic_name);
        return topic && number >= 0 && (size_t)number < topic->count ? &topic->partitions[number] : NULL;
}

Partition *partition_next(const Intake *intake, const Partition *p)
{
        const Topic *topic = p ? p->topic : intake->topics;
        size_t number = p ? (size_t)p->number + 1 : 0;
        for (; topic && number >= topic->count; topic = topic->next)
                number = 0;
        return topic ? &topic->partitions[number] : NULL;
}

void intake_stand(Intake *intake, Text topic, int32_t partition, const char *why)
{
        Partition *p = partition_find(intake, topic, partition);
        if (!p || p->state != PARTITION_ASKED)
                return;
        p->state = PARTITION_STOPPED;
        partition_blame(p, KAFKA_OFFSET_GONE, why);
        health_update(intake);
}

void intake_hold(Intake *intake, Text topic, int32_t partition, int64_t offset)
{
        Partition *p = partition_find(intake, topic, partition);
        if (!p || p->state != PARTITION_READING)
                return;
        partition_leave(intake, p, PARTITION_STOPPED);
        p->next_offset = offset;
}

void intake_await_schema(Intake *intake, Text topic, int32_t partition, const char *why)
{
        Partition *p = partition_find(intake, topic, partition);
        if (!p || p->state != PARTITION_STOPPED)
                return;
        partition_blame(p, KAFKA_REGISTRY, why);
        health_update(intake);
}

int intake_resume(Intake *intake, Text topic_name, int32_t partition, int64_t offset, Anchor anchor)
{
        Topic *topic = intake_topic(intake, topic_name);
        if (!topic)
                return -ENOENT;
        Partition *p = topic_partition(topic, partition);
        if (intake->is_foreign)
                partition_leave(intake, p, PARTITION_NEW);
        if (!partition_is_ours(intake, p) || intake->is_foreign)
                return 0;
        p->trouble = KAFKA_OK;
        p->retries = 0;
        p->check = p->last = anchor;
        p->misses = 0;
        p->checked_at = intake_now(intake);
        return partition_read(intake, p, offset);
}

int intake_restart(Intake *intake)
{
        rd_kafka_resp_err_t error = rd_kafka_assign(intake->consumer, NULL);
        for (Partition *p = NULL; (p = partition_next(intake, p));)
                partition_forget(p);
        intake->has_handed_out = false;
        intake_again(intake);
        return error ? -EIO : 0;
}

void partitions_disown(Intake *intake)
{
        for (Partition *p = NULL; (p = partition_next(intake, p));) {
                partition_leave(intake, p, PARTITION_NEW);
                partition_forget(p);
                p->is_given = false;
        }
}

bool intake_reads(const Intake *intake, Text topic, int32_t partition)
{
        const Partition *p = partition_find(intake, topic, partition);
        return p && partition_is_ours(intake, p);
}

int32_t intake_partition_count(const Intake *intake, Text topic_name)
{
        const Topic *topic = intake_topic(intake, topic_name);
        return topic ? topic->known_count : 0;
}

PartitionShare intake_share(const Intake *intake)
{
        PartitionShare share = { .is_dealt = intake->member.state == MEMBER_SHARING };
        for (const Partition *p = NULL; (p = partition_next(intake, p));) {
                share.own += partition_is_ours(intake, p);
                share.all += p->number < p->topic->known_count;
        }
        return share;
}

void topic_leave(Intake *intake, Topic *topic)
{
        for (size_t i = 0; i < topic->count; i++)
                partition_leave(intake, &topic->partitions[i], PARTITION_NEW);
}

bool intake_partition_next(const Intake *intake, PartitionView *view)
{
        const Partition *p =
                partition_next(intake, view->topic.data ? partition_find(intake, view->topic, view->partition) : NULL);
        while (p && !partition_is_ours(intake, p))
                p = partition_next(intake, p);
        if (!p)
                return false;
        *view = (PartitionView){ p->topic->name, p->number, p->next_offset, p->end_offset };
        return true;
}
