/* A schema file and a record: two bytes of length, the schema, the record. Decoders must write well-formed JSON. */
#include "format/record_file.h"
#include "harness.h"

static void record_try(const Source *source, Text value, RecordContext context)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        DecodedRecord d = record_decode(source, value, context, arena);
        size_t end;
        for (Text json; decoded_next(&d, &json);)
                must(!json.data || json_is_whole(arena, json, &end));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
        if (size < 2)
                return 0;
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        const Text all = { (const char *)data + 2, size - 2 };
        const Text file = { all.data, MIN_OF((size_t)(data[0] << 8 | data[1]), all.len) },
                   value = text_from_offset(all, file.len);
        const char *error;
        RecordFormat format = { .schema = schema_from_avro_or_descriptor_set(&file, 1, arena, &error),
                                .uses_envelope = true };
        const Source source = { .format = &format, .limits = { 16 * 1024, 32 } };
        if (format.schema)
                record_try(&source, value, (RecordContext){ 0 });
        format.split = &(Path){ 0 };
        RecordContext context = { 0 };
        record_context_add_header(&context, TEXT("__value_schema_id"), value, arena);
        record_try(&source, value, context);
        RecordFile records = record_file_open(&source, value);
        for (Text next; record_file_next(&records, &next);)
                record_try(&source, next, (RecordContext){ 0 });

        format = (RecordFormat){ .uses_key = true };
        for (format.key_type = 0; format.key_type < KEY_TYPE_MAX; format.key_type++)
                record_try(&source, TEXT("{}"), (RecordContext){ .key = value });
        return 0;
}
