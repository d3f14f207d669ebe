/* stall.c - what librdkafka does by itself when a consumer stalls past max.poll.interval.ms during a rebalance.
 *
 *   stall BOOTSTRAP TOPIC ASSIGNOR       the topic has two partitions
 *
 * One consumer has both. It stalls when it is asked to share them with a second one, until that has got both, and then does
 * what it was asked. Prints how many partitions it still reads. No step waits for a time, so there is no luck in it. */
#include <librdkafka/rdkafka.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sysexits.h>
#include <time.h>
#include <unistd.h>

static time_t began; /* makes the group a new one */

static rd_kafka_t *member_new(const char *bootstrap, const char *topic, const char *assignor, const char *patience_ms)
{
        char group[300];
        (void)snprintf(group, sizeof(group), "%s-%s-%lld", topic, assignor, (long long)began);
        const char *const settings[][2] = {
                { "bootstrap.servers", bootstrap },
                { "group.id", group },
                { "partition.assignment.strategy", assignor },
                { "session.timeout.ms", patience_ms },
                { "max.poll.interval.ms", patience_ms },
                { "heartbeat.interval.ms", "250" },
                { "enable.auto.commit", "false" },
        };
        rd_kafka_conf_t *conf = rd_kafka_conf_new();
        for (size_t i = 0; i < sizeof(settings) / sizeof(*settings); i++)
                if (rd_kafka_conf_set(conf, settings[i][0], settings[i][1], NULL, 0) != RD_KAFKA_CONF_OK)
                        _exit(EX_USAGE);
        rd_kafka_conf_set_events(conf, RD_KAFKA_EVENT_REBALANCE);
        rd_kafka_t *member = rd_kafka_new(RD_KAFKA_CONSUMER, conf, NULL, 0);
        rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(1);
        (void)rd_kafka_topic_partition_list_add(topics, topic, RD_KAFKA_PARTITION_UA);
        if (!member || rd_kafka_subscribe(member, topics))
                _exit(EX_SOFTWARE);
        rd_kafka_topic_partition_list_destroy(topics);
        return member;
}

static bool is_assignment(rd_kafka_event_t *event)
{
        return rd_kafka_event_error(event) == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
}

static rd_kafka_event_t *rebalance_await(rd_kafka_t *member)
{
        rd_kafka_queue_t *queue = rd_kafka_queue_get_consumer(member);
        rd_kafka_event_t *event;
        while (rd_kafka_event_type(event = rd_kafka_queue_poll(queue, 100)) != RD_KAFKA_EVENT_REBALANCE)
                rd_kafka_event_destroy(event);
        rd_kafka_queue_destroy(queue);
        return event;
}

/* As the manual says. Gives how many partitions it has then. */
static int rebalance_obey(rd_kafka_t *member, rd_kafka_event_t *event)
{
        rd_kafka_topic_partition_list_t *named = rd_kafka_event_topic_partition_list(event), *held;
        bool has_failed = strcmp(rd_kafka_rebalance_protocol(member), "COOPERATIVE") != 0
                                  ? rd_kafka_assign(member, is_assignment(event) ? named : NULL) != 0
                          : is_assignment(event) ? rd_kafka_incremental_assign(member, named) != NULL
                                                 : rd_kafka_incremental_unassign(member, named) != NULL;
        if (has_failed || rd_kafka_assignment(member, &held))
                _exit(EX_SOFTWARE);
        int count = held->cnt;
        rd_kafka_topic_partition_list_destroy(held);
        rd_kafka_event_destroy(event);
        return count;
}

static void both_await(rd_kafka_t *member)
{
        while (rebalance_obey(member, rebalance_await(member)) < 2)
                continue;
}

int main(int argc, char **argv)
{
        if (argc != 4)
                return EX_USAGE;
        began = time(NULL);
        rd_kafka_t *first = member_new(argv[1], argv[2], argv[3], "6000");
        both_await(first);
        rd_kafka_t *second = member_new(argv[1], argv[2], argv[3], "60000");
        rd_kafka_event_t *asked;
        while (is_assignment(asked = rebalance_await(first)))
                (void)rebalance_obey(first, asked);
        if (rd_kafka_assignment_lost(first)) /* the machine is so busy that its session has ended before the stall */
                return execv(argv[0], argv);
        both_await(second);
        dprintf(STDOUT_FILENO, "%d\n", rebalance_obey(first, asked));
        _exit(0);
}
