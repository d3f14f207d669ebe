/* What is read of librdkafka's statistics: how far each log reaches, who leads each partition, which brokers are up. */
#include "reading.h"

enum {
        STATISTICS_BYTES_MAX = 64 * 1024 * 1024,
        STATISTICS_DEPTH_MAX = 16
};

static int64_t integer_of(const JsonValue *object, const char *key, int64_t otherwise)
{
        int64_t value;
        return json_integer(json_get(object, text_from(key)), &value) ? value : otherwise;
}

/* number -1: is any of them? Logical brokers (the group's coordinator) have a connection of their own, which we do not
 * need. */
static bool broker_is_up(const JsonValue *brokers, int64_t number)
{
        for (JsonWalk w = json_walk(brokers); json_next(&w);) {
                int64_t id = integer_of(w.value, "nodeid", -1);
                if (id >= 0 && (number < 0 || id == number) &&
                    text_is(json_text(json_get(w.value, TEXT("state"))), "UP") &&
                    !text_is(json_text(json_get(w.value, TEXT("source"))), "logical"))
                        return true;
        }
        return false;
}

static void partition_update(Intake *intake, Topic *topic, const JsonValue *statistics)
{
        int64_t number = integer_of(statistics, "partition", -1), end = integer_of(statistics, "ls_offset", -1);
        if (number < 0 || (size_t)number >= topic->count || !partition_is_ours(intake, &topic->partitions[number]))
                return;
        Partition *p = &topic->partitions[number];
        p->leader = integer_of(statistics, "leader", -1);
        if (end != p->end_offset || p->held_back == 0)
                p->held_back_since = intake_now(intake);
        p->held_back = end >= 0 ? MAX_OF(integer_of(statistics, "hi_offset", -1) - end, INT64_C(0)) : 0;
        if (end >= 0)
                p->end_offset = end;
        progress_read(intake, p, integer_of(statistics, "next_offset", -1));
}

/* *ret_is_apart: one that is not has a leader all the same, which others may well reach. */
static bool topic_is_led(const Topic *topic, const JsonValue *brokers, bool *ret_is_apart)
{
        int64_t last_up = -1;
        bool is_led = true;
        for (size_t i = 0; i < topic->count && i < (size_t)topic->known_count; i++) {
                const Partition *p = &topic->partitions[i];
                if (p->state != PARTITION_READING || (last_up >= 0 && p->leader == last_up))
                        continue;
                const bool is_up = p->leader >= 0 && broker_is_up(brokers, p->leader);
                is_led &= is_up;
                *ret_is_apart |= !is_up && p->leader >= 0;
                last_up = is_up ? p->leader : last_up;
        }
        return is_led;
}

void statistics_read(Intake *intake, Text json)
{
        const JsonLimits limits = { STATISTICS_BYTES_MAX, STATISTICS_DEPTH_MAX };
        const JsonValue *root;
        CLEANUP(arena_freep) Arena *arena = arena_new(64 * 1024);
        if (json_read(arena, json, limits, &root) != JSON_FAULT_NONE)
                return;
        const JsonValue *brokers = json_get(root, TEXT("brokers"));
        const JsonValue *topics = json_get(root, TEXT("topics"));
        bool is_led = broker_is_up(brokers, -1), is_apart = false;
        for (Topic *topic = intake->topics; topic; topic = topic->next) {
                const JsonValue *partitions = json_get(json_get(topics, topic->name), TEXT("partitions"));
                for (JsonWalk w = json_walk(partitions); json_next(&w);)
                        partition_update(intake, topic, w.value);
                is_led &= topic_is_led(topic, brokers, &is_apart);
        }
        member_reaches(intake, !is_apart);
        /* After an election, the client needs a moment to connect to the new leader. One sample may fall into it. */
        const bool is_outage = intake->lacked_leader || !broker_is_up(brokers, -1);
        intake->lacked_leader = !is_led;
        if (is_led || member_is_spare(intake))
                health_connection_works(intake);
        else if (intake->has_met && is_outage)
                intake->is_down = true;
}
