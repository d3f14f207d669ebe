/* context.c - collects a record's key and headers, from Kafka or from a dead letter. */
#include "base/base64.h"
#include "format/decode.h"

void record_context_add_header(RecordContext *context, Text name, Text value, Arena *arena)
{
        context->headers = arena_grow(arena, context->headers, context->header_count, &context->header_capacity,
                                      sizeof(RecordHeader));
        context->headers[context->header_count++] = (RecordHeader){ name, value };
}

Text record_context_header(RecordContext context, Text name)
{
        for (size_t i = context.header_count; i > 0; i--)
                if (text_equal(context.headers[i - 1].name, name))
                        return context.headers[i - 1].value;
        return TEXT_NONE;
}

SchemaHeader record_context_schema(RecordContext context)
{
        return (SchemaHeader){
                .confluent = record_context_header(context, TEXT("__value_schema_id")),
                .global_id = record_context_header(context, TEXT("apicurio.value.globalId")),
                .content_id = record_context_header(context, TEXT("apicurio.value.contentId")),
                .message_type = record_context_header(context, TEXT("apicurio.protobuf.type")),
        };
}

RecordContext record_context_copy(RecordContext context, Arena *arena)
{
        RecordContext copy = { .key = arena_text(arena, context.key), .has_text_key = context.has_text_key };
        for (size_t i = 0; i < context.header_count; i++)
                record_context_add_header(&copy, arena_text(arena, context.headers[i].name),
                                          arena_text(arena, context.headers[i].value), arena);
        return copy;
}

RecordContext record_context_of_letter(Text key, Text headers_json, Arena *arena)
{
        RecordContext context = { .key = key };
        const JsonValue *pairs;
        if (headers_json.len == 0 || json_read_in(arena, headers_json, &pairs) != JSON_FAULT_NONE)
                return context;

        for (JsonWalk pair = json_walk(pairs); json_next(&pair);) {
                const Text encoded = json_text(json_at(pair.value, 1));
                const Text value = encoded.data ? base64_read(encoded, arena) : TEXT_NONE;
                record_context_add_header(&context, json_text(json_at(pair.value, 0)), value, arena);
        }
        return context;
}
