/* Avro, Protobuf, prefixes, split records and sample files. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <zlib.h>

#include <cmocka.h>

#include "base/base64.h"
#include "files/file.h"
#include "format/record_file.h"
#include "format/schema_cache.h"

#define RECORD(type) TEXT("{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"v\",\"type\":" type "}]}")
#define UUID "0123456789abcdef"
/* syntax = "proto3"; message Z { int32 z = 1; } message A { A a = 1; } */
#define DESCRIPTORS                                                                                                   \
        TEXT("\x0a\x25\x22\x0c\x0a\x01Z\x12\x07\x0a\x01z\x18\x01\x28\x05\x22\x0d\x0a\x01\x41\x12\x08\x0a\x01\x61\x18" \
             "\x01\x32\x01\x41\x62\x06proto3")

static Arena *arena;
static RecordFormat format;
static Source source = { .topic = { "t", 1 }, .format = &format, .limits = { 256 * 1024, 64 } };

static int setup(void **state UNUSED)
{
        arena = arena_new(4096);
        format = (RecordFormat){ 0 };
        return 0;
}

static int teardown(void **state UNUSED)
{
        arena = arena_free(arena);
        return 0;
}

static void schema_use(Text file)
{
        const char *error = NULL;
        format.schema = schema_from_avro_or_descriptor_set(&file, 1, arena, &error);
        if (!format.schema)
                fail_msg("%s", error);
}

/* The responses, separated by spaces, or the error. */
static const char *decoded_in(Text value, RecordContext context)
{
        DecodedRecord d = record_decode(&source, value, context, arena);
        Buffer b = buffer_in(arena);
        for (Text json; decoded_next(&d, &json);)
                buffer_putf(&b, "%s" TEXT_F, d.item > 0 ? " " : "", TEXT_ARG(json));
        return d.error ? d.error : buffer_text(&b).data;
}

static const char *decoded_with(Text value, SchemaHeader header)
{
        RecordContext context = { 0 };
        record_context_add_header(&context, TEXT("__value_schema_id"), header.confluent, arena);
        record_context_add_header(&context, TEXT("apicurio.value.globalId"), header.global_id, arena);
        record_context_add_header(&context, TEXT("apicurio.protobuf.type"), header.message_type, arena);
        return decoded_in(value, context);
}

static const char *decoded(Text value)
{
        return decoded_with(value, (SchemaHeader){ 0 });
}

#define assert_decodes(bytes, expected) assert_string_equal(decoded(TEXT(bytes)), expected)

static bool is_same(const JsonValue *a, const JsonValue *b)
{
        char first[INTEGER_BYTES], second[INTEGER_BYTES];
        double x, y;
        if (json_type(a) == JSON_INTEGER && json_type(b) == JSON_INTEGER)
                return text_equal(integer_text(a, first), integer_text(b, second));
        if (json_number(a, &x) && json_number(b, &y))
                return x == y;
        size_t i = 0;
        for (JsonWalk w = json_walk(a); json_next(&w); i++)
                if (!is_same(w.value, w.is_object ? json_get(b, w.key) : json_at(b, i)))
                        return false;
        return json_type(a) == json_type(b) && i == json_count(b) && json_is_true(a) == json_is_true(b) &&
               text_equal(json_text(a), json_text(b));
}

static const JsonValue *parsed(Text json)
{
        const JsonValue *root = NULL;
        if (json_read_in(arena, json, &root) != JSON_FAULT_NONE)
                fail_msg("not JSON: " TEXT_F, TEXT_ARG(json));
        return root;
}

static void results_equal_those_of_the_official_libraries(void **state UNUSED)
{
        const char *path = getenv("ORACLE");
        Text rest, line;
        size_t lines = 0;
        assert_true(file_read(arena, path ? path : "tests/formats/oracle.jsonl", 1 << 28, &rest) >= 0);
        format.framing = FRAMING_NONE;
        for (const ArenaMark mark = arena_mark(arena); text_split(&rest, '\n', &line) && line.len > 0; lines++) {
                const JsonValue *test = parsed(line);
                schema_use(base64_read(json_text(json_get(test, TEXT("schema"))), arena));
                for (JsonWalk w = json_walk(json_get(test, TEXT("records"))); json_next(&w);) {
                        const Text value = base64_read(json_text(json_at(w.value, 0)), arena);
                        if (!is_same(parsed(text_from(decoded(value))), json_at(w.value, 1)))
                                fail_msg("line %zu gives %s", lines + 1, decoded(value));
                        assert_int_not_equal(decoded((Text){ value.data, value.len - 1 })[0], '{');
                }
                arena_rewind(arena, mark);
        }
        assert_true(lines >= 80);
}

static void avro_that_the_python_library_does_not_write_is_read(void **state UNUSED)
{
        schema_use(RECORD("{\"type\":\"array\",\"items\":\"int\"}"));
        assert_decodes("\x03\x04\x02\x04\x02\x06\x00", "{\"v\":[1,2,3]}");
        schema_use(RECORD("{\"type\":\"long\",\"logicalType\":\"local-timestamp-nanos\"}"));
        assert_decodes("\x01", "{\"v\":\"1969-12-31T23:59:59.999\"}");
        schema_use(RECORD("{\"type\":\"fixed\",\"name\":\"F\",\"size\":16,\"logicalType\":\"uuid\"}"));
        assert_decodes(UUID, "{\"v\":\"30313233-3435-3637-3839-616263646566\"}");
        schema_use(RECORD("{\"type\":\"fixed\",\"name\":\"F\",\"size\":9,\"logicalType\":\"decimal\"}"));
        assert_decodes("\xff\0\0\0\0\0\0\0\0", "{\"v\":-18446744073709551616}");
        schema_use(RECORD("\"float\""));
        assert_decodes("\xcd\xcc\x6c\x40", "{\"v\":3.7}");
}

static void work_is_bounded_and_corruption_is_named(void **state UNUSED)
{
        schema_use(RECORD("[\"null\",\"R\"]"));
        assert_string_equal(decoded((Text){ memset(arena_alloc(arena, 200000), 2, 200000), 200000 }),
                            "nested too deep");
        assert_decodes("\x04", "corrupt Avro record: union index out of range");
        assert_decodes("\x00\x00", "corrupt Avro record: unexpected data after the value");
        schema_use(RECORD("\"R\""));
        assert_decodes("x", "nested too deep");
        schema_use(RECORD("{\"type\":\"array\",\"items\":\"null\"}"));
        assert_decodes("\xfe\xff\xff\xff\xff\xff\x7f", "too long");
        schema_use(RECORD("\"string\""));
        assert_decodes("\x01x", "corrupt Avro record: unexpected end of data");
        schema_use(DESCRIPTORS);
        assert_decodes("\x0a\x01x", "corrupt Protobuf record: a field's type differs from the schema");
        assert_decodes("\0\0\0\0\1\x02\x04", "corrupt Protobuf record: message type is not in the schema");
}

static Text glue_compressed(Text payload)
{
        char packed[4096];
        uLongf length = sizeof(packed);
        assert_int_equal(compress((Bytef *)packed, &length, (const Bytef *)payload.data, payload.len), Z_OK);
        return arena_join(arena, TEXT("\3\5" UUID), (Text){ packed, length });
}

static void every_prefix_works_with_a_schema_file(void **state UNUSED)
{
        const Text values[] = { TEXT("\6"),
                                TEXT("\0\0\0\0\7\6"),
                                TEXT("\0\0\0\0\0\0\0\0\7\6"),
                                TEXT("\3\0" UUID "\6"),
                                glue_compressed(TEXT("\6")),
                                TEXT("\xc3\1--------\6"),
                                TEXT("{\"v\":3}") };
        schema_use(RECORD("\"int\""));
        for (size_t i = 0; i < COUNT_OF(values); i++)
                assert_string_equal(decoded(values[i]), "{\"v\":3}");
        assert_string_equal(decoded(glue_compressed((Text){ arena_alloc(arena, 1 << 20), 1 << 20 })), "too long");
        schema_use(RECORD("\"double\""));
        assert_decodes("\0\0\0\0\0\0\x08\x40", "{\"v\":3}"); /* only looks like a prefix */

        schema_use(DESCRIPTORS);
        assert_decodes("\x08\x03", "{\"z\":3}");
        assert_decodes("\0\0\0\0\7\0", "{\"z\":0}");
        assert_decodes("\0\0\0\0\7\2\2", "{\"a\":null}");
        assert_decodes("\0\0\0\0\7\3\x0a\1A", "{\"a\":null}");
        assert_decodes("\3\0" UUID "\1\x08\x03", "{\"z\":3}");
        format.message_type = TEXT("A");
        assert_decodes("\x0a\0", "{\"a\":{\"a\":null}}");
}

static void apicurios_type_header_selects_the_message(void **state UNUSED)
{
        SchemaHeader header = { .global_id = TEXT("\1"), .message_type = TEXT("Z") };
        schema_use(DESCRIPTORS);
        format.message_type = TEXT("A");
        assert_string_equal(decoded_with(TEXT("\x08\x03"), header), "{\"z\":3}");
        assert_string_equal(decoded_with(TEXT("\3\x0a\1Z\x08\x03"), header), "{\"z\":3}");
        assert_string_equal(decoded_with(TEXT("\3\x0a\1Z\0\x08\x03"), header), "{\"z\":3}");
        header = (SchemaHeader){ .message_type = TEXT("A") };
        format.message_type = TEXT_NONE;
        format.framing = FRAMING_NONE;
        assert_string_equal(decoded_with(TEXT("\3\x0a\1A\2\2"), header), "{\"a\":null}");
        header.message_type = TEXT("Other");
        assert_string_equal(decoded_with(TEXT("\x08\x03"), header),
                            "corrupt Protobuf record: message type is not in the schema");
}

/* A length-delimited Protobuf field of less than 128 bytes. */
static Text nested(char number, Text content)
{
        const char head[] = { (char)(number << 3 | 2), (char)content.len };
        return arena_join(arena, ((Text){ head, 2 }), content);
}

/* message R { TYPE v = 1; } and one more message */
static Text descriptors_of(const char *type, Text other)
{
        const Text field = arena_join(arena, nested(1, TEXT("v")), TEXT("\x18\1"), nested(6, text_from(type)));
        const Text message = arena_join(arena, nested(1, TEXT("R")), nested(2, field));
        return nested(1, arena_join(arena, nested(4, message), nested(4, other)));
}

static void karapaces_maps_need_no_entry_message(void **state UNUSED)
{
        const Text z = TEXT("\x0a\x01Z\x12\x07\x0a\x01z\x18\x01\x28\x05");
        schema_use(descriptors_of("map<string, string>", z));
        assert_decodes("\x0a\6\x0a\1k\x12\1x\x0a\3\x0a\1l", "{\"v\":{\"k\":\"x\",\"l\":\"\"}}");
        schema_use(descriptors_of("map<int32,sint64>", z));
        assert_decodes("\x0a\4\x08\7\x10\3", "{\"v\":{\"7\":-2}}");
        schema_use(descriptors_of("map<string, Z>", z));
        assert_decodes("\x0a\7\x0a\1k\x12\2\x08\3", "{\"v\":{\"k\":{\"z\":3}}}");
        const char *const invalid[] = { "map<>", "map<string>", "map<Z, Z>", "map<string, Y>",
                                        "map<string, map<a, b>>" };
        for (size_t i = 0; i < COUNT_OF(invalid); i++) {
                const Text file = descriptors_of(invalid[i], z);
                assert_null(schema_from_avro_or_descriptor_set(&file, 1, arena, &(const char *){ NULL }));
        }
}

static void debeziums_variable_scale_decimals_are_numbers(void **state UNUSED)
{
        schema_use(RECORD("{\"type\":\"record\",\"name\":\"io.debezium.data.VariableScaleDecimal\",\"fields\":["
                          "{\"name\":\"scale\",\"type\":\"int\"},{\"name\":\"value\",\"type\":\"bytes\"}]}"));
        assert_decodes("\2\2\x14", "{\"v\":{\"scale\":1,\"value\":\"\\u0014\",\"_decimal\":2}}");
        assert_non_null(strstr(decoded(TEXT("\4\x08\x01\x7d\x78\x72")), "\"_decimal\":2500005e-1}"));
        schema_use(descriptors_of("VariableScaleDecimal", arena_join(arena, nested(1, TEXT("VariableScaleDecimal")),
                                                                     nested(2, TEXT("\x0a\5scale\x18\1\x28\5")),
                                                                     nested(2, TEXT("\x0a\5value\x18\2\x28\x0c")))));
        assert_decodes("\x0a\5\x08\1\x12\1\x14", "{\"v\":{\"scale\":1,\"value\":\"\\u0014\",\"_decimal\":2}}");
}

static void without_a_schema_json_is_read_and_the_option_is_named(void **state UNUSED)
{
        assert_decodes("\0\0\0\0\n{}", "{}");
        assert_decodes("\0\0\0\0\0{\"a\":1}", "{\"a\":1}");
        assert_string_equal(decoded(glue_compressed(TEXT("{}"))), "{}");
        assert_decodes("\0\0\0\0\7\6", "looks like Avro or Protobuf; set kafka.schema_registry");
        assert_non_null(strstr(decoded(TEXT("\3\0" UUID "\6")), "schema_file"));
}

static void the_registry_decides_the_format_and_headers_come_first(void **state UNUSED)
{
        const Text url = TEXT("http://r/schemas/ids/7?subject=t-value"), value = TEXT("\0\0\0\0\7{");
        format.registry_url = TEXT("http://r");
        assert_true(text_equal(record_missing_schema(&source, value, (RecordContext){ 0 }, arena), url));
        schema_cache_put_failure(url, SCHEMA_UNKNOWN, SCHEMA_EVER);
        assert_string_equal(decoded(value), "unknown schema ID 7");
        assert_true(schema_cache_compile_and_put(url, TEXT("{\"type\":\"AVRO\",\"schemas\":[\"\\\"int\\\"\"]}"),
                                                 SCHEMA_EVER));
        for (int i = 0; i < 1000; i++)
                schema_cache_put_failure(arena_textf(arena, "http://r/schemas/ids/%d", i), SCHEMA_UNKNOWN, SCHEMA_EVER);
        assert_string_equal(decoded(value), "-62");
        assert_decodes("\0\0\0\0\0\0\0\0\7\6", "3");
        assert_string_equal(decoded_with(TEXT("\0"), (SchemaHeader){ .confluent = TEXT("\0\0\0\0\7") }), "0");
        assert_string_equal(decoded_with(TEXT("\6"), (SchemaHeader){ .global_id = TEXT("\0\0\0\0\0\0\0\7") }), "3");
        assert_string_equal(decoded_with(value, (SchemaHeader){ .confluent = TEXT("\1\2") }),
                            "corrupt __value_schema_id header");
}

static void an_array_is_split_into_responses(void **state UNUSED)
{
        Path path = { 0 };
        TextFault fault;
        format.split = &path;
        assert_decodes("[{\"a\":18446744073709551615},{\"a\":[0.1,true]}]",
                       "{\"a\":18446744073709551615} {\"a\":[0.1,true]}");
        assert_int_equal(path_parse(arena, TEXT("r"), &path, &fault), 0);
        assert_decodes("{\"r\":[]}", "");
        assert_decodes("{\"r\":{\"a\":1}}", "{\"a\":1}");
        assert_decodes("{}", "no array of responses at the source's split path");
        static FieldPlace score;
        score = (FieldPlace){ .paths = &path, .path_count = 1, .has_scale = true };
        source.places = &score;
        source.place_count = 1;
        assert_decodes("{\"r\":[],\"links\":[{\"next\":1}]}", "");
        assert_decodes("{\"r\":[],\"new\":{\"list\":[{\"r\":2}]}}",
                       "the array at the source's split path is empty, but another array contains responses");
        source.place_count = 0;
        format.uses_envelope = true;
        assert_decodes("{\"s\":1,\"r\":[{},2]}", "{\"_record\":{\"s\":1,\"r\":null}} 2");

        /* A string that holds the responses is not copied into each of them either. */
        assert_decodes("{\"s\":1,\"r\":\"[{}]\"}", "{\"_record\":{\"s\":1,\"r\":null}}");
        assert_decodes("{\"r\":\"[{\"}", "embedded JSON is invalid or cut off");
        assert_int_equal(path_parse(arena, TEXT("d.r"), &path, &fault), 0);
        assert_decodes("{\"d\":\"{\\\"s\\\":1,\\\"r\\\":[{}]}\"}", "{\"_record\":{\"d\":{\"s\":1,\"r\":null}}}");
}

static const char *decoded_key(Text key)
{
        format.uses_key = true;
        return decoded_in(TEXT("{}"), (RecordContext){ .key = key });
}

#define assert_key(key, json) assert_string_equal(decoded_key(TEXT(key)), "{\"_key\":" json "}")

static void an_integer_key_that_ends_like_json_is_an_integer(void **state UNUSED)
{
        assert_key("\0\0\0\0\0{ }", "8069245");
        assert_key("\0\0\0\0\0{} ", "8092960");
        assert_key("\0\0\0\0\0{\n}", "8063613");
        assert_key("\0\0\0\0\1{}\t", "24870153");

        assert_key("\0\0\0\0\1{\"a\":1}", "{\"a\":1}");
        assert_key("{\n\"a\":1}", "{\n\"a\":1}");
        assert_key("ABCD", "\"ABCD\"");
}

static void key_type_decides_what_the_bytes_leave_open(void **state UNUSED)
{
        format.registry_url = TEXT("http://keys");
        assert_true(schema_cache_compile_and_put(TEXT("http://keys/schemas/ids/1?subject=t-key"),
                                                 TEXT("{\"type\":\"AVRO\",\"schemas\":[\"\\\"long\\\"\"]}"),
                                                 SCHEMA_EVER));
        assert_key("\0\0\0\0\1\x81\x81\1", "\"-8257\"");

        format.key_type = KEY_TYPE_INT64;
        assert_key("\0\0\0\0\1\x81\x81\1", "25264385");
        assert_key("{\"a\":12}", "8872761015506383485");
        assert_key("\x80\0\0\0\0\0\0\0", "-9223372036854775808");
        assert_key("", "null");
        assert_string_equal(decoded_key(TEXT("ABCD")), "key: not 8 bytes long, but key_type is \"int64\"");
        const RecordContext unregistered = { .key = TEXT("\0\0\0\0\2abc") };
        assert_null(record_missing_schema(&source, TEXT("{}"), unregistered, arena).data);
        const RecordContext of_drill = { .key = TEXT("drill/1"), .has_text_key = true };
        assert_string_equal(decoded_in(TEXT("{}"), of_drill), "{\"_key\":\"drill/1\"}");

        format.key_type = KEY_TYPE_INT32;
        assert_key("ABCD", "1094861636");
        assert_key("\xff\xff\xff\xfe", "-2");
        assert_string_equal(decoded_key(TEXT("ABCDEFGH")), "key: not 4 bytes long, but key_type is \"int32\"");

        format.key_type = KEY_TYPE_TEXT;
        assert_key("[17]", "\"[17]\"");
        assert_string_equal(decoded_key(TEXT("\0\0\0\7")), "key: not text, but key_type is \"text\"");

        format.key_type = KEY_TYPE_JSON;
        assert_key("\"C-1\"", "\"C-1\"");
        assert_key("\0\0\0\0\1{\"a\":1}", "{\"a\":1}");
        assert_key("4711", "\"4711\"");
        assert_key("null", "null");
        assert_string_equal(decoded_key(TEXT("C-1")), "key: not JSON, but key_type is \"json\"");
        assert_string_equal(decoded_key(TEXT("\"M\xfcller\"")), "key: not JSON, but key_type is \"json\"");

        format.key_type = KEY_TYPE_SCHEMA;
        assert_key("\0\0\0\0\1\x81\x81\1", "\"-8257\"");
        assert_non_null(strstr(decoded_key(TEXT("\0\0\0\0\1\x81\x81\x81")), "key: corrupt Avro record"));
        assert_string_equal(decoded_key(TEXT("C-1")), "key: no schema ID, but key_type is \"schema\"");
}

static size_t records_in(Text bytes)
{
        RecordFile file = record_file_open(&source, bytes);
        size_t count = 0;
        for (Text value; record_file_next(&file, &value);)
                count++;
        return count;
}

static void binary_sample_files_are_not_cut_into_lines(void **state UNUSED)
{
        assert_int_equal(records_in(TEXT("[{},\n{}]")), 2);
        assert_int_equal(records_in(TEXT("\0\0\0\0\n{\n}\n\0\0\0\0\n{}\0\0\0\0\n{}\n")), 3);
        assert_int_equal(records_in(TEXT("\0\0\0\0\n\nab\nc")), 1);
        assert_int_equal(records_in(TEXT("\0\0\0\2\n\n\xff\xff\xff\xff\0\0\0\1x")), 3);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int main(void)
{
        const struct CMUnitTest tests[] = {
                TEST(results_equal_those_of_the_official_libraries),
                TEST(avro_that_the_python_library_does_not_write_is_read),
                TEST(work_is_bounded_and_corruption_is_named),
                TEST(every_prefix_works_with_a_schema_file),
                TEST(apicurios_type_header_selects_the_message),
                TEST(karapaces_maps_need_no_entry_message),
                TEST(debeziums_variable_scale_decimals_are_numbers),
                TEST(without_a_schema_json_is_read_and_the_option_is_named),
                TEST(the_registry_decides_the_format_and_headers_come_first),
                TEST(an_array_is_split_into_responses),
                TEST(an_integer_key_that_ends_like_json_is_an_integer),
                TEST(key_type_decides_what_the_bytes_leave_open),
                TEST(binary_sample_files_are_not_cut_into_lines),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
