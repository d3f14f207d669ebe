/* avro_schema.c - parses the JSON of Avro schemas. Defaults and aliases only matter to reader schemas and are ignored. */
#include "avro.h"

#include "rules/connect.h"

static const JsonLimits SCHEMA_LIMITS = { .bytes_max = 4 << 20, .depth_max = 256 };

static const char *const KIND_NAMES[AVRO_UNION] = { "null",   "boolean", "int",  "long",  "float", "double", "bytes",
                                                    "string", "record",  "enum", "fixed", "array", "map" };

static const struct {
        const char *name;
        AvroKind kind;
        AvroLogical logical;
        int64_t ticks_per_second;
        uint64_t size; /* The required size of an AVRO_FIXED; 0 allows any. */
} LOGICAL_TYPES[] = {
        { "decimal", AVRO_BYTES, AVRO_DECIMAL },
        { "decimal", AVRO_FIXED, AVRO_DECIMAL },
        { "uuid", AVRO_FIXED, AVRO_UUID, .size = 16 },
        { "duration", AVRO_FIXED, AVRO_DURATION, .size = 12 },
        { "date", AVRO_INT, AVRO_DATE },
        { "time-millis", AVRO_INT, AVRO_TIME, 1000 },
        { "time-micros", AVRO_LONG, AVRO_TIME, 1000000 },
        { "timestamp-millis", AVRO_LONG, AVRO_TIMESTAMP, 1000 },
        { "timestamp-micros", AVRO_LONG, AVRO_TIMESTAMP, 1000000 },
        { "timestamp-nanos", AVRO_LONG, AVRO_TIMESTAMP, 1000000000 },
        { "local-timestamp-millis", AVRO_LONG, AVRO_LOCAL_TIMESTAMP, 1000 },
        { "local-timestamp-micros", AVRO_LONG, AVRO_LOCAL_TIMESTAMP, 1000000 },
        { "local-timestamp-nanos", AVRO_LONG, AVRO_LOCAL_TIMESTAMP, 1000000000 },
};

typedef struct AvroParser {
        Arena *arena;
        const AvroType *named; /* The most recently defined named type; see AvroType.previous. */
        const char *error;
} AvroParser;

static const AvroType *type_parse(AvroParser *p, const JsonValue *json, Text space);

static void parser_fail(AvroParser *p, const char *problem, Text name)
{
        if (!p->error)
                p->error = arena_textf(p->arena, "%s \"" TEXT_F "\"", problem, TEXT_ARG(text_cut(name, 100))).data;
}

static Text name_qualify(AvroParser *p, Text name, Text space)
{
        if (space.len == 0 || name.len == 0 || memchr(name.data, '.', name.len))
                return name;
        return arena_join(p->arena, space, TEXT("."), name);
}

static const AvroType *name_resolve(AvroParser *p, Text name, Text space)
{
        const Text candidates[] = { name_qualify(p, name, space), name };
        for (size_t i = 0; i < COUNT_OF(candidates); i++)
                for (const AvroType *type = p->named; type; type = type->previous)
                        if (text_equal(type->name, candidates[i]))
                                return type;
        parser_fail(p, "undefined type", name);
        return NULL;
}

/* Registers the type under its full name. Returns the namespace for the types nested in it. */
static Text name_define(AvroParser *p, const JsonValue *json, Text space, AvroType *type)
{
        const Text name = json_text(json_get(json, TEXT("name"))), own = json_text(json_get(json, TEXT("namespace")));
        if (name.len == 0) {
                parser_fail(p, "missing type name", text_from(KIND_NAMES[type->kind]));
                return space;
        }
        type->name = name_qualify(p, name, own.data ? own : space);
        type->previous = p->named;
        p->named = type;
        const char *dot = memrchr(type->name.data, '.', type->name.len);
        return (Text){ type->name.data, dot ? (size_t)(dot - type->name.data) : 0 };
}

static void members_parse(AvroParser *p, const JsonValue *list, Text space, AvroType *type)
{
        if (json_type(list) != JSON_ARRAY)
                parser_fail(p, "missing fields or symbols in", type->name);
        type->members = arena_array(p->arena, AvroMember, json_count(list));
        for (JsonWalk item = json_walk(list); !p->error && json_next(&item);) {
                AvroMember *member = &type->members[type->member_count++];
                if (type->kind == AVRO_UNION) {
                        member->type = type_parse(p, item.value, space);
                        if (member->type && member->type->kind == AVRO_UNION)
                                parser_fail(p, "union directly inside a union, in namespace", space);
                        continue;
                }
                member->name = json_text(type->kind == AVRO_ENUM ? item.value : json_get(item.value, TEXT("name")));
                if (member->name.len == 0)
                        parser_fail(p, "unnamed field or symbol in", type->name);
                if (type->kind == AVRO_RECORD) {
                        member->name = json_inside(p->arena, member->name);
                        member->type = type_parse(p, json_get(item.value, TEXT("type")), space);
                }
        }
}

/* The specification has readers ignore logical types that are unknown or do not fit. */
static void logical_type_parse(const JsonValue *json, AvroType *type)
{
        const Text name = json_text(json_get(json, TEXT("logicalType")));
        for (size_t i = 0; i < COUNT_OF(LOGICAL_TYPES); i++)
                if (text_is(name, LOGICAL_TYPES[i].name) && type->kind == LOGICAL_TYPES[i].kind &&
                    (LOGICAL_TYPES[i].size == 0 || LOGICAL_TYPES[i].size == type->size)) {
                        type->logical = LOGICAL_TYPES[i].logical;
                        type->scale = LOGICAL_TYPES[i].ticks_per_second;
                }
        if (type->logical == AVRO_DECIMAL)
                (void)json_integer(json_get(json, TEXT("scale")), &type->scale);
}

static bool is_debezium_decimal(const AvroType *type)
{
        if (type->kind != AVRO_RECORD || !text_ends(type->name, TEXT(CONNECT_DECIMAL_TYPE)))
                return false;
        return type->member_count == 2 && type->members[0].type->kind == AVRO_INT &&
               type->members[1].type->kind == AVRO_BYTES;
}

static const AvroType *type_build(AvroParser *p, AvroKind kind, const JsonValue *json, Text space)
{
        AvroType *type = arena_new_of(p->arena, AvroType);
        type->kind = kind;
        if (kind == AVRO_RECORD || kind == AVRO_ENUM || kind == AVRO_FIXED)
                space = name_define(p, json, space, type);
        if (kind == AVRO_UNION)
                members_parse(p, json, space, type);
        else if (kind == AVRO_RECORD || kind == AVRO_ENUM)
                members_parse(p, json_get(json, kind == AVRO_RECORD ? TEXT("fields") : TEXT("symbols")), space, type);
        else if (kind == AVRO_ARRAY || kind == AVRO_MAP)
                type->items = type_parse(p, json_get(json, kind == AVRO_ARRAY ? TEXT("items") : TEXT("values")), space);
        else if (kind == AVRO_FIXED && !json_unsigned(json_get(json, TEXT("size")), &type->size))
                parser_fail(p, "missing size in", type->name);
        logical_type_parse(json, type);
        if (!p->error && is_debezium_decimal(type))
                type->logical = AVRO_DECIMAL;
        return type;
}

static const AvroType *type_parse(AvroParser *p, const JsonValue *json, Text space)
{
        if (json_type(json) == JSON_ARRAY)
                return type_build(p, AVRO_UNION, json, space);
        const bool is_object = json_type(json) == JSON_OBJECT;
        const JsonValue *inner = is_object ? json_get(json, TEXT("type")) : json;
        const Text name = json_text(inner);
        if (is_object && !name.data)
                return type_parse(p, inner, space);
        const size_t kind = text_is(name, "error") ? AVRO_RECORD : text_index(name, KIND_NAMES, COUNT_OF(KIND_NAMES));
        if (kind > (is_object ? AVRO_MAP : AVRO_STRING))
                return name_resolve(p, name, space);
        return type_build(p, (AvroKind)kind, json, space);
}

const AvroType *avro_schema_parse(const Text *texts, size_t count, Arena *arena, const char **reterr_message)
{
        AvroParser p = { .arena = arena };
        const AvroType *type = NULL;
        for (size_t i = 0; i < count && !p.error; i++) {
                const JsonValue *json;
                const JsonFault fault = json_read(arena, text_without_bom(texts[i]), SCHEMA_LIMITS, &json);
                if (fault == JSON_FAULT_NONE)
                        type = type_parse(&p, json, TEXT_NONE);
                else
                        p.error = json_fault_text(fault);
        }
        if (!p.error)
                return type;
        *reterr_message = p.error;
        return NULL;
}
