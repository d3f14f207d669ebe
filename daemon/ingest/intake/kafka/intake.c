#include <errno.h>
#include <stdlib.h>
#include <syslog.h>

#include "base/clock.h"
#include "reading.h"

enum {
        RECORDS_PER_TURN = 2000, /* then other sources of the loop have theirs; fewer make small, costly commits */
        TURN_US = 3000,          /* the same limit for records that take long */
        RECORDS_PER_CLOCK_READ = 100,
        BYTES_PER_TURN = 1 << 20,
        REPORTS_PER_TURN = 100,
        TICK_US = 900000,
        TROUBLED_TICK_US = 100000,   /* while anything is wrong */
        HURRY_US = 5000,             /* until all topics are known: the first record need not wait for a tick */
        HURRY_LASTS_US = 1000000,    /* then it was in vain */
        CROWD_RECORDS = 100,         /* fewer in the queue are no backlog */
        WAKE_US = 5000,              /* at most so often */
        RENEWAL_PAUSE_US = 10000000, /* between two clients */
};

/* Within a quarter of that, so that it wakes the processor together with others. */
static void tick_within(Intake *intake, uint64_t us)
{
        must(sd_event_source_set_time_accuracy(intake->tick_source, us / 4) >= 0);
        must(sd_event_source_set_time_relative(intake->tick_source, us) >= 0);
        must(sd_event_source_set_enabled(intake->tick_source, SD_EVENT_ONESHOT) >= 0);
}

/* ---- records ---------------------------------------------------------------------------------------------------- */

static void partition_works(Intake *intake, Partition *p)
{
        partition_moved(intake, p);
        p->trouble = KAFKA_OK;
        p->retries = 0;
        health_connection_works(intake);
        health_update(intake);
}

/* Reports the last record that was handed out, and releases it. Hashing only this one keeps the anchor cheap. */
static void last_record_report(Intake *intake)
{
        if (!intake->last_record.event)
                return;
        const rd_kafka_message_t *message = intake->last_record.message;
        const Text topic = text_from(rd_kafka_topic_name(message->rkt));
        const Record record = record_of(message, topic, intake->arrives_at);
        const Anchor anchor = { message->offset, record_hash(&record), record.place.record_time };
        intake->ops->position(intake->userdata, topic, message->partition, message->offset + 1, anchor);
        rd_kafka_event_destroy(steal(intake->last_record.event));
}

static bool follows_last_record(const Intake *intake, const rd_kafka_message_t *message)
{
        const rd_kafka_message_t *last = intake->last_record.event ? intake->last_record.message : NULL;
        return last && last->rkt == message->rkt && last->partition == message->partition;
}

/* Returns false if the record is not wanted. */
static bool record_hand_out(Intake *intake, const rd_kafka_message_t *message)
{
        if (!intake->last_topic || intake->last_topic->native != message->rkt)
                intake->last_topic = intake_topic(intake, text_from(rd_kafka_topic_name(message->rkt)));
        Topic *topic = intake->last_topic;
        if (!topic || (size_t)message->partition >= topic->count)
                return false;
        Partition *p = &topic->partitions[message->partition];
        /* What was on its way when the partition was left, or repeated. */
        if (p->state != PARTITION_READING || (p->check.offset < 0 && message->offset < p->next_offset))
                return false;
        if (p->trouble != KAFKA_OK || intake->is_down)
                partition_works(intake, p);
        if (p->check.offset >= 0 || p->misses == 1) {
                const Record anchor = { .value = { message->payload, message->len } };
                partition_check(intake, p, message->offset, record_hash(&anchor));
                return false;
        }
        p->next_offset = message->offset + 1;
        intake->has_handed_out = true;
        intake->run_bytes += message->len;
        Record record = record_of(message, topic->name, intake->arrives_at);
        record.source = topic->source;
        record.absent_at = p->drained_at;
        continuity_note(intake, p, &record);
        intake->ops->record(intake->userdata, &record);
        return true;
}

/* The client has reached the end of the log. This event is queued behind the partition's records, so whatever lies
 * between the last of them and `offset` is transaction markers and aborted records. */
static void partition_reach_end(Intake *intake, Partition *p, int64_t offset)
{
        const bool is_reading_on = p->state == PARTITION_READING && p->check.offset < 0;
        if (!is_reading_on || offset <= p->next_offset)
                return;
        p->next_offset = offset;
        intake->ops->position(intake->userdata, p->topic->name, p->number, offset, (Anchor){ .offset = -1 });
}

static void error_look(Intake *intake, rd_kafka_event_t *event)
{
        rd_kafka_topic_partition_t *where = rd_kafka_event_topic_partition(event);
        if (rd_kafka_event_error_is_fatal(event))
                intake->wants_renewal = true;
        /* Without a partition it is about the group, in which this client is not. */
        if (!where)
                return;
        Partition *p = partition_find(intake, text_from(where->topic), where->partition);
        const int64_t offset = where->offset;
        const rd_kafka_resp_err_t error = rd_kafka_event_error(event);
        rd_kafka_topic_partition_destroy(where);
        if (error == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
                if (p)
                        partition_reach_end(intake, p, offset);
                return;
        }
        if (p)
                partition_fail(intake, p, offset, health_of_partition_error(error), rd_kafka_event_error_string(event));
        health_update(intake);
        tick_within(intake, TROUBLED_TICK_US);
}

/* A fetch event holds one record. */
static void record_event_take(Intake *intake, rd_kafka_event_t *event)
{
        const rd_kafka_event_type_t type = rd_kafka_event_type(event);
        const rd_kafka_message_t *message = type == RD_KAFKA_EVENT_FETCH ? rd_kafka_event_message_next(event) : NULL;
        if (!message || !follows_last_record(intake, message))
                last_record_report(intake);
        if (type == RD_KAFKA_EVENT_ERROR)
                error_look(intake, event);
        if (!message || !record_hand_out(intake, message)) {
                rd_kafka_event_destroy(event);
                return;
        }
        if (intake->last_record.event)
                rd_kafka_event_destroy(intake->last_record.event);
        intake->last_record.event = event;
        intake->last_record.message = message;
}

void records_end(Intake *intake)
{
        last_record_report(intake);
        bool has_handed_out = intake->has_handed_out;
        intake->has_handed_out = false;
        if (has_handed_out)
                intake->ops->drained(intake->userdata);
}

static bool leader_is_asked(const rd_kafka_topic_partition_list_t *list, int64_t leader)
{
        for (int i = 0; i < list->cnt && leader >= 0; i++)
                if ((intptr_t)list->elems[i].opaque == leader)
                        return true;
        return false;
}

/* One partition of each broker that leads any; all of them, as long as it is not known who does. */
static rd_kafka_topic_partition_list_t *partition_of_each_leader(const Intake *intake)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(8);
        for (const Partition *p = NULL; (p = partition_next(intake, p));) {
                if (p->state != PARTITION_READING || leader_is_asked(list, p->leader))
                        continue;
                rd_kafka_topic_partition_t *asked =
                        rd_kafka_topic_partition_list_add(list, p->topic->name.data, p->number);
                asked->offset = RD_KAFKA_OFFSET_END;
                asked->opaque = (void *)(intptr_t)p->leader;
        }
        return list;
}

/* When its queue is full, the client's fetchers, one for each broker, look for room once a second only, unless
 * something else wakes them: a request to their broker does. Hence one to each whose answer nobody waits for, each time
 * half of what waited is gone. So the queue may be short, and its records are still in the processor's cache when they
 * are judged. */
static void fetchers_wake(Intake *intake)
{
        size_t waiting = rd_kafka_queue_length(intake->records.queue);
        MonoTime now = intake_now(intake);
        if (waiting > intake->queue_peak)
                intake->queue_peak = waiting;
        if (intake->queue_peak < CROWD_RECORDS || waiting > intake->queue_peak / 2 ||
            mono_since(now, intake->woken_at).us < WAKE_US)
                return;
        intake->queue_peak = waiting;
        intake->woken_at = now;
        rd_kafka_topic_partition_list_t *list = partition_of_each_leader(intake);
        if (list->cnt > 0)
                (void)rd_kafka_offsets_for_times(intake->consumer, list, 0);
        rd_kafka_topic_partition_list_destroy(list);
}

/* True: there may be more. */
static bool inbox_drain(Intake *intake, const Inbox *inbox)
{
        intake->run_bytes = 0;
        const MonoTime began = clock_mono();
        for (int i = 0; i < RECORDS_PER_TURN && intake->run_bytes < BYTES_PER_TURN; i++) {
                if (i > 0 && i % RECORDS_PER_CLOCK_READ == 0 && mono_since(clock_mono(), began).us >= TURN_US)
                        break;
                bool has_room = intake->ops->has_room(intake->userdata, inbox == &intake->acts);
                if (has_room && i == 0)
                        continuity_begin_run(intake);
                rd_kafka_event_t *event = has_room ? rd_kafka_queue_poll(inbox->queue, 0) : NULL;
                intake->is_blocked |= !has_room;
                if (!event)
                        return false;
                record_event_take(intake, event);
        }
        return true;
}

/* Acts first: a batch takes few of them, so neither a flood of them nor one of answers holds the other up. */
static void records_drain(void *userdata)
{
        Intake *intake = userdata;
        intake->arrives_at = clock_wall();
        member_wake(intake);
        cluster_ask(intake);
        if (intake->topics)
                fetchers_wake(intake);
        intake->is_blocked = false;
        bool has_more_acts = inbox_drain(intake, &intake->acts);
        last_record_report(intake);
        bool has_more = inbox_drain(intake, &intake->records) || has_more_acts;
        /* A queue writes to its descriptor only when it was empty before: nobody else would wake us. */
        if (has_more)
                intake_again(intake);
        records_end(intake); /* an alert does not wait for the rest of a backlog */
}

void intake_continue(Intake *intake)
{
        if (intake->is_blocked)
                intake_again(intake);
}

/* ---- reports ---------------------------------------------------------------------------------------------------- */

static void log_look(Intake *intake, rd_kafka_event_t *event)
{
        const char *facility, *text;
        int level;
        if (rd_kafka_event_log(event, &facility, &text, &level) < 0)
                return;
        if (level < LOG_DEBUG) /* its own debug output can contain credentials */
                notice_debug("librdkafka %s: %s", facility, text);
        if (strcmp(facility, "FAIL") != 0)
                return;
        intake_verify_logs(intake);
        /* "[thrd:NAME]: " */
        const char *words = strncmp(text, "[thrd:", 6) == 0 ? strstr(text, "]: ") : NULL;
        /* Errors come as events of their own with the same words; this is for what was only logged. */
        if (intake->cause == KAFKA_OK && (!intake->has_met || intake->is_down))
                health_connection_failed(intake, RD_KAFKA_RESP_ERR__TRANSPORT, words ? words + 3 : text);
}

static void report_take(Intake *intake, rd_kafka_event_t *event)
{
        rd_kafka_event_type_t type = rd_kafka_event_type(event);
        if (type == RD_KAFKA_EVENT_STATS)
                statistics_read(intake, text_from(rd_kafka_event_stats(event)));
        else if (type == RD_KAFKA_EVENT_LOG)
                log_look(intake, event);
        else if (type == RD_KAFKA_EVENT_ERROR && rd_kafka_event_error_is_fatal(event))
                intake->wants_renewal = true; /* it answers nothing any more but that error */
        else if (type == RD_KAFKA_EVENT_ERROR)
                health_connection_failed(intake, rd_kafka_event_error(event), rd_kafka_event_error_string(event));
        rd_kafka_event_destroy(event);
}

static void reports_drain(void *userdata)
{
        Intake *intake = userdata;
        for (int i = 0; i < REPORTS_PER_TURN; i++) {
                rd_kafka_event_t *event = rd_kafka_queue_poll(intake->reports.queue, 0);
                if (!event) {
                        if (i > 0)
                                health_update(intake);
                        return;
                }
                report_take(intake, event);
        }
        intake_again(intake);
}

/* ---- the loop's callbacks --------------------------------------------------------------------------------------- */

static bool has_hurry(const Intake *intake)
{
        for (const Topic *topic = intake->topics; topic; topic = topic->next)
                if (topic->known_count == 0 && mono_since(intake_now(intake), topic->listed_at).us < HURRY_LASTS_US)
                        return true;
        return false;
}

static void client_renew(Intake *intake);

static int again_ready(sd_event_source *source UNUSED, uint64_t due_us UNUSED, void *userdata)
{
        Intake *intake = userdata;
        reports_drain(intake);
        client_renew(intake);
        intake_sort_out(intake);
        member_follow(intake);
        progress_watch(intake);
        continuity_watch(intake);
        records_drain(intake);
        return 0;
}

static void logins_update(Intake *intake, Text new_password)
{
        rd_kafka_t *const clients[] = { intake->consumer, intake->member.client, intake->group_offsets.client };
        for (size_t i = 0; i < COUNT_OF(clients); i++) {
                login_refresh(clients[i]);
                login_set_password(clients[i], new_password);
        }
}

/* The group's member and the client that commits offsets are created again when they are next needed. */
static void tls_files_follow(Intake *intake, bool is_reload)
{
        const KafkaConfig kafka = intake_kafka(intake);
        if (!login_tls_files_changed(&intake->tls_watch, &kafka, is_reload))
                return;
        intake->wants_renewal = true;
        intake_resign(intake, "the TLS certificates have changed");
        if (intake->group_offsets.client)
                (void)client_destroy(steal(intake->group_offsets.client), 0);
}

static int tick_ready(sd_event_source *source, uint64_t due_us, void *userdata)
{
        Intake *intake = userdata;
        if (intake->health != KAFKA_OK)
                tls_files_follow(intake, false);
        (void)again_ready(source, due_us, intake);
        logins_update(intake, TEXT_NONE);
        producer_tick(intake->producer);
        tick_within(intake, has_hurry(intake) ? HURRY_US : intake->health != KAFKA_OK ? TROUBLED_TICK_US : TICK_US);
        return 0;
}

/* ---- made, changed, ended --------------------------------------------------------------------------------------- */

static void topic_list(Intake *intake, const Source *source)
{
        Topic *topic = intake_topic(intake, source->topic);
        if (!topic) {
                topic = topic_new(intake->consumer, source->topic, intake_now(intake));
                topic->next = intake->topics;
                intake->topics = topic;
        }
        topic->source = source;
}

/* In their order: the list grows at its head. */
static void topics_list(Intake *intake, const Config *config)
{
        if (config->acts)
                topic_list(intake, config->acts);
        for (size_t i = config->source_count; i-- > 0;)
                topic_list(intake, &config->sources[i]);
}

static void topics_drop(Intake *intake, const Config *config)
{
        for (Topic **link = &intake->topics; *link;) {
                Topic *topic = *link;
                if (config_source_of(config, topic->name)) {
                        link = &topic->next;
                        continue;
                }
                topic_leave(intake, topic);
                intake_rebalance(intake); /* should it be back at once, nobody knows whose its partitions were */
                *link = topic->next;
                topic_free(topic);
        }
        intake->last_topic = NULL;
}

void intake_reconfigure(Intake *intake, const Config *config)
{
        topics_list(intake, config);
        topics_drop(intake, config);
        Config *old = intake->config;
        if (!text_equal(old->kafka.password.value, config->kafka.password.value))
                logins_update(intake, config->kafka.password.value);
        intake->config = config_ref(config);
        config_unref(old);
        tls_files_follow(intake, true);
        tick_within(intake, HURRY_US);
}

static void inboxes_close(Intake *intake)
{
        inbox_close(&intake->records);
        inbox_close(&intake->acts);
        inbox_close(&intake->reports);
}

/* Another client takes the place of the one before, if there is one. */
static int client_open(Intake *intake)
{
        char why[ERROR_TEXT_BYTES];
        const KafkaConfig kafka = intake_kafka(intake);
        rd_kafka_t *consumer = client_new(RD_KAFKA_CONSUMER, &kafka, why);
        if (!consumer)
                return -EINVAL;
        inboxes_close(intake);
        intake->consumer = consumer;
        intake->opened_at = clock_mono();
        int r = inbox_open(&intake->records, intake->event, rd_kafka_queue_get_consumer(consumer), records_drain,
                           intake);
        int s = inbox_open(&intake->acts, intake->event, rd_kafka_queue_new(consumer), records_drain, intake);
        int t = inbox_open(&intake->reports, intake->event, rd_kafka_queue_get_main(consumer), reports_drain, intake);
        rd_kafka_set_log_queue(consumer, intake->reports.queue);
        return MIN_OF(MIN_OF(r, s), MIN_OF(t, 0));
}

static int timers_join(Intake *intake)
{
        /* A timer that is always due. A deferred source would keep its place at the head of sd-event's queue, and
         * starve deliveries, pages and timers for as long as there is a backlog. */
        int r = sd_event_add_time(intake->event, &intake->again_source, CLOCK_MONOTONIC, 0, 1, again_ready, intake);
        if (r >= 0)
                r = sd_event_source_set_enabled(intake->again_source, SD_EVENT_OFF);
        if (r >= 0)
                r = sd_event_add_time_relative(intake->event, &intake->tick_source, CLOCK_MONOTONIC, HURRY_US,
                                               HURRY_US / 4, tick_ready, intake);
        return r < 0 ? r : 0;
}

int intake_new(sd_event *event, JobThread *worker, const Config *config, const IntakeOps *ops, void *userdata,
               Intake **ret)
{
        CLEANUP(intake_freep) Intake *intake = calloc(1, sizeof(*intake));
        must(intake != NULL);
        *intake = (Intake){
                .event = sd_event_ref(event),
                .worker = worker,
                .config = config_ref(config),
                .started_with = config_ref(config),
                .tls_watch = { config->kafka.tls_files_hash },
                .ops = ops,
                .userdata = userdata,
                .health = KAFKA_CONNECTING,
                .health_text = "no broker has responded yet",
        };
        must(pthread_mutex_init(&intake->in_use, NULL) == 0);
        intake->producer = producer_new(event, &config->kafka, &intake->config, record_written, intake);
        int r = client_open(intake);
        if (r >= 0)
                r = timers_join(intake);
        if (r < 0)
                return r;
        member_open(intake);
        topics_list(intake, config);
        *ret = steal(intake);
        return 0;
}

Intake *intake_free(Intake *intake)
{
        if (!intake)
                return NULL;
        ClientEnding committing = { 0 };
        if (intake->group_offsets.client)
                committing = client_end(intake->group_offsets.client, false);
        member_close(intake);
        (void)producer_free(intake->producer);
        sd_event_source_disable_unref(intake->again_source);
        sd_event_source_disable_unref(intake->tick_source);
        while (intake->topics) {
                Topic *topic = intake->topics;
                intake->topics = topic->next;
                topic_free(topic);
        }
        if (intake->consumer) {
                inboxes_close(intake);
                if (offsets_finish(intake))
                        (void)client_destroy(intake->consumer, INTAKE_CLOSE_SECONDS);
        }
        (void)client_await(&committing, 1);
        if (intake->ends)
                rd_kafka_topic_partition_list_destroy(intake->ends);
        if (intake->group_offsets.commits)
                rd_kafka_topic_partition_list_destroy(intake->group_offsets.commits);
        sd_event_unref(intake->event);
        pthread_mutex_destroy(&intake->in_use);
        config_unref(intake->config);
        config_unref(intake->started_with);
        free(intake);
        return NULL;
}

/* ---- another client --------------------------------------------------------------------------------------------- */

/* Of what was read nothing is lost: all goes on from the next offset. What was fetched and not handed out comes again.
 */
static int client_replace(Intake *intake)
{
        rd_kafka_t *old = intake->consumer;
        int r = client_open(intake);
        if (intake->consumer == old)
                return r;
        intake->last_topic = NULL;
        intake->has_met = intake->is_down = false;
        for (Topic *topic = intake->topics; topic; topic = topic->next)
                topic_renew(topic, intake->consumer, intake_now(intake));
        (void)client_destroy(old, 0);
        return r;
}

static void client_renew(Intake *intake)
{
        if (!intake->wants_renewal || atomic_load(&intake->cancels_lookups) ||
            mono_since(intake_now(intake), intake->renewed_at).us < RENEWAL_PAUSE_US ||
            pthread_mutex_trylock(&intake->in_use) != 0)
                return;
        intake->wants_renewal = false;
        intake->renewed_at = intake_now(intake);
        intake_verify_logs(intake);
        int r = client_replace(intake);
        pthread_mutex_unlock(&intake->in_use);
        if (r < 0) {
                intake->wants_renewal = true;
                return;
        }
        for (Partition *p = NULL; (p = partition_next(intake, p));) {
                if (p->state != PARTITION_READING)
                        continue;
                p->state = PARTITION_NEW;                         /* of this client there is nothing to leave */
                (void)!partition_read(intake, p, p->next_offset); /* refused: it stays new, and is reported */
        }
        tick_within(intake, HURRY_US);
}
