/* dead_letter.c - the record as it was. In its headers stand the record's own, then what the tools for dead letters of
 * Kafka Connect (UTF-8 text) and of Spring for Apache Kafka (numbers in network byte order) look for. */
#include <endian.h>
#include <errno.h>
#include <inttypes.h>

#include "base/base64.h"
#include "reading.h"
#include "store/dead_letters.h"

#define PROGRAM TEXT("closedloopd")

static bool header_put(rd_kafka_headers_t *headers, const char *name, const void *value, size_t len)
{
        return rd_kafka_header_add(headers, name, -1, value, (ssize_t)len) == RD_KAFKA_RESP_ERR_NO_ERROR;
}

static bool tools_put(rd_kafka_headers_t *headers, Arena *arena, const DeadLetterRow *letter, Text group)
{
        const Place *place = &letter->place;
        const uint32_t partition = htobe32((uint32_t)place->partition);
        const uint64_t offset = htobe64((uint64_t)place->offset);
        const uint64_t timestamp = htobe64((uint64_t)(place->record_time.us / 1000));
        const struct {
                const char *name;
                Text value;
        } all[] = {
                { "__connect.errors.topic", place->topic },
                { "__connect.errors.partition", arena_textf(arena, "%d", place->partition) },
                { "__connect.errors.offset", arena_textf(arena, "%" PRId64, place->offset) },
                { "__connect.errors.connector.name", group },
                { "__connect.errors.task.id", TEXT("0") },
                { "__connect.errors.stage", TEXT("VALUE_CONVERTER") },
                { "__connect.errors.class.name", PROGRAM },
                { "__connect.errors.exception.class.name", PROGRAM },
                { "__connect.errors.exception.message", letter->reason },
                { "kafka_dlt-original-topic", place->topic },
                { "kafka_dlt-original-partition", { (const char *)&partition, sizeof(partition) } },
                { "kafka_dlt-original-offset", { (const char *)&offset, sizeof(offset) } },
                { "kafka_dlt-original-timestamp", { (const char *)&timestamp, sizeof(timestamp) } },
                { "kafka_dlt-original-timestamp-type", TEXT("CreateTime") },
                { "kafka_dlt-original-consumer-group", group },
                { "kafka_dlt-exception-fqcn", PROGRAM },
                { "kafka_dlt-exception-message", letter->reason },
        };
        for (size_t i = 0; i < COUNT_OF(all); i++)
                if (!header_put(headers, all[i].name, all[i].value.data ? all[i].value.data : "", all[i].value.len))
                        return false;
        return true;
}

/* ---- the record's own ------------------------------------------------------------------------------------------- */

static bool own_put(rd_kafka_headers_t *headers, Arena *arena, const JsonValue *pair)
{
        Text name = json_text(json_at(pair, 0)), bytes = TEXT_NONE;
        const JsonValue *value = json_at(pair, 1);
        if (json_count(pair) != 2 || !name.data)
                return false;
        if (json_type(value) != JSON_NULL &&
            (!json_text(value).data || !base64_read_exactly(json_text(value), arena, &bytes)))
                return false;
        return header_put(headers, arena_text(arena, name).data, bytes.data, bytes.len);
}

static bool all_own_put(rd_kafka_headers_t *headers, Arena *arena, Text written)
{
        const JsonValue *root;
        if (text_is_empty(written))
                return true;
        if (json_read_in(arena, written, &root) != JSON_FAULT_NONE || json_type(root) != JSON_ARRAY)
                return false;
        for (JsonWalk w = json_walk(root); json_next(&w);)
                if (json_type(w.value) != JSON_ARRAY || !own_put(headers, arena, w.value))
                        return false;
        return true;
}

static rd_kafka_headers_t *all_headers(const DeadLetterRow *letter, Text group)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        rd_kafka_headers_t *headers = rd_kafka_headers_new(32);
        if (all_own_put(headers, arena, letter->headers) && tools_put(headers, arena, letter, group))
                return headers;
        rd_kafka_headers_destroy(headers);
        return NULL;
}

int intake_write_dead_letter(Intake *intake, const DeadLetterRow *letter)
{
        const KafkaConfig *kafka = &intake->config->kafka;
        if (text_is_empty(kafka->dead_letters))
                return -EINVAL;
        const ProducerRecord out = {
                .number = letter->row,
                .topic = kafka->dead_letters,
                .key = letter->key,
                .value = letter->value,
                .time = letter->place.record_time,
                .headers = all_headers(letter, kafka->group),
        };
        return out.headers ? record_write(intake, OUTGOING_DEAD_LETTER, out) : -EBADMSG;
}
