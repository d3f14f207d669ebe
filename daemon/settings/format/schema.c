#include "format/schema.h"

#include "avro.h"
#include "base/base64.h"
#include "protobuf.h"

static const RecordSchema *schema_compile(Text type, const Text *texts, size_t count, Arena *arena,
                                          const char **reterr_message)
{
        RecordSchema *schema = arena_new_of(arena, RecordSchema);
        if (text_is(type, "JSON"))
                return schema;
        if (text_is(type, "AVRO") && count > 0)
                schema->avro = avro_schema_parse(texts, count, arena, reterr_message);
        else if (text_is(type, "PROTOBUF"))
                schema->protobuf = proto_schema_parse(texts, count, arena, reterr_message);
        else
                *reterr_message = "unsupported schema type";
        return schema->avro || schema->protobuf ? schema : NULL;
}

const RecordSchema *schema_from_bundle(Text bundle, Arena *arena, const char **reterr_message)
{
        const JsonValue *root = NULL;
        (void)json_read_in(arena, bundle, &root);
        const JsonValue *list = json_get(root, TEXT("schemas"));
        const Text type = json_text(json_get(root, TEXT("type")));
        Text *texts = arena_array(arena, Text, json_count(list));
        size_t count = 0;
        for (JsonWalk item = json_walk(list); json_next(&item) && json_text(item.value).data; count++) {
                texts[count] = json_text(item.value);
                if (text_is(type, "PROTOBUF") && !base64_read_exactly(texts[count], arena, &texts[count])) {
                        *reterr_message =
                                "the registry does not support format=serialized; set the source's schema_file";
                        return NULL;
                }
        }
        return schema_compile(type, texts, count, arena, reterr_message);
}

/* Splits a FileDescriptorSet, which consists only of field 1 repeated, into its files. Returns their number, or 0 if
 * the data is anything else. */
static size_t descriptors_split(Text set, Arena *arena, Text **ret_files)
{
        ByteCursor in = { set };
        size_t count = 0, capacity = 0;
        *ret_files = NULL;
        for (ProtoValue v; proto_next(&in, &v); count++) {
                if (v.number != 1 || v.wire != PROTO_WIRE_BYTES)
                        return 0;
                *ret_files = arena_grow(arena, *ret_files, count, &capacity, sizeof(Text));
                (*ret_files)[count] = v.bytes;
        }
        return in.error ? 0 : count;
}

const RecordSchema *schema_from_avro_or_descriptor_set(const Text *files, size_t count, Arena *arena,
                                                       const char **reterr_message)
{
        Text *descriptors;
        const size_t descriptor_count = descriptors_split(arena_join_all(arena, files, count), arena, &descriptors);
        if (descriptor_count > 0)
                return schema_compile(TEXT("PROTOBUF"), descriptors, descriptor_count, arena, reterr_message);
        const Text last = text_trim(text_without_bom(files[count - 1]));
        if (text_starts(last, TEXT("{")) || text_starts(last, TEXT("[")))
                return schema_compile(TEXT("AVRO"), files, count, arena, reterr_message);
        *reterr_message = "neither an Avro schema nor a descriptor set; compile a .proto file with protoc "
                          "--include_imports --descriptor_set_out=FILE";
        return NULL;
}

bool schema_has_message(const RecordSchema *schema, Text name)
{
        return schema->protobuf && proto_message_find(schema->protobuf, name);
}
