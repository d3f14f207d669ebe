/* protobuf_schema.c - reads file descriptors in two passes: all type names first, then the fields that refer to them. */
#include <stdlib.h>

#include "protobuf.h"
#include "rules/connect.h"

/* Field numbers and values from descriptor.proto. */
enum {
        ANY_NAME = 1,
        ANY_MEMBER = 2, /* a message's field, an enum's value */
        FILE_PACKAGE = 2,
        FILE_MESSAGE = 4,
        FILE_ENUM = 5,
        FILE_OPTIONS = 8,
        FILE_SYNTAX = 12,
        FILE_OPTION_FEATURES = 50,
        MESSAGE_NESTED = 3,
        MESSAGE_ENUM = 4,
        MESSAGE_OPTIONS = 7,
        MESSAGE_OPTION_MAP_ENTRY = 7,
        FIELD_NUMBER = 3,
        FIELD_LABEL = 4,
        FIELD_TYPE = 5,
        FIELD_TYPE_NAME = 6,
        FIELD_OPTIONS = 8,
        FIELD_ONEOF = 9,
        FIELD_PROTO3_OPTIONAL = 17,
        FIELD_OPTION_FEATURES = 21,
        ENUM_VALUE_NUMBER = 2,
        FEATURE_PRESENCE = 1,
        PRESENCE_IMPLICIT = 2,
        LABEL_REPEATED = 3,
};

enum {
        NAME_BYTES_MAX = 512 /* The limit for a full name, which also bounds the depth of nesting. */
};

typedef struct ProtoDeclaration {
        ProtoType type;
        Text descriptor;
        bool has_presence; /* The default field presence of the type's file. */
        struct ProtoDeclaration *previous;
} ProtoDeclaration;

typedef struct ProtoParser {
        Arena *arena;
        ProtoDeclaration *last;
        size_t message_count;
        bool has_presence; /* The default field presence of the current file. */
        const char *error;
} ProtoParser;

static void parser_fail(ProtoParser *p, const char *error)
{
        if (!p->error)
                p->error = error;
}

static bool member_next(ProtoParser *p, ByteCursor *in, int32_t number, ProtoValue *ret)
{
        while (!p->error && proto_next(in, ret))
                if (ret->number == number)
                        return true;
        if (in->error)
                parser_fail(p, "malformed descriptor");
        return false;
}

/* Returns the descriptor's first field with this number. If there is none, the result's `number` is 0. */
static ProtoValue member_get(ProtoParser *p, Text descriptor, int32_t number)
{
        ProtoValue value;
        return member_next(p, &(ByteCursor){ descriptor }, number, &value) ? value : (ProtoValue){ .bytes = TEXT("") };
}

static const char *qualified_name_get(ProtoParser *p, Text descriptor, int32_t number, const char *scope)
{
        const Text own = member_get(p, descriptor, number).bytes;
        const Text name = arena_join(p->arena, text_from(scope), scope[0] ? TEXT(".") : TEXT(""), own);
        if (name.len > NAME_BYTES_MAX || !text_is_word(own, "._") || (number == ANY_NAME && own.len == 0))
                parser_fail(p, "invalid name in descriptor");
        return name.data;
}

/* With editions, presence is a feature that fields inherit from their file. */
static bool field_presence_resolve(ProtoParser *p, Text options, int32_t features, bool inherited)
{
        const uint64_t presence = member_get(p, member_get(p, options, features).bytes, FEATURE_PRESENCE).bits;
        return presence == 0 ? inherited : presence != PRESENCE_IMPLICIT;
}

static ProtoType *type_declare(ProtoParser *p, Text descriptor, const char *scope, ProtoForm form)
{
        ProtoDeclaration *d = arena_new_of(p->arena, ProtoDeclaration);
        *d = (ProtoDeclaration){
                { qualified_name_get(p, descriptor, ANY_NAME, scope), form }, descriptor, p->has_presence, p->last
        };
        p->last = d;
        p->message_count += form != PROTO_AS_ENUM;
        return &d->type;
}

static void scope_declare(ProtoParser *p, Text descriptor, int32_t messages, int32_t enums, ProtoType *scope)
{
        ProtoValue v;
        size_t capacity = 0;
        for (ByteCursor in = { descriptor }; member_next(p, &in, enums, &v);)
                (void)type_declare(p, v.bytes, scope->name, PROTO_AS_ENUM);
        for (ByteCursor in = { descriptor }; member_next(p, &in, messages, &v);) {
                const Text options = member_get(p, v.bytes, MESSAGE_OPTIONS).bytes;
                const bool is_entry = member_get(p, options, MESSAGE_OPTION_MAP_ENTRY).bits != 0;
                ProtoType *type =
                        type_declare(p, v.bytes, scope->name, is_entry ? PROTO_AS_MAP_ENTRY : PROTO_AS_OBJECT);
                scope->nested =
                        arena_grow(p->arena, scope->nested, scope->nested_count, &capacity, sizeof(ProtoType *));
                scope->nested[scope->nested_count++] = type;
                scope_declare(p, v.bytes, MESSAGE_NESTED, MESSAGE_ENUM, type);
        }
}

static ProtoType file_declare(ProtoParser *p, Text descriptor)
{
        ProtoType file = { qualified_name_get(p, descriptor, FILE_PACKAGE, "") };
        const bool is_proto3 = text_is(member_get(p, descriptor, FILE_SYNTAX).bytes, "proto3");
        p->has_presence = field_presence_resolve(p, member_get(p, descriptor, FILE_OPTIONS).bytes, FILE_OPTION_FEATURES,
                                                 !is_proto3);
        scope_declare(p, descriptor, FILE_MESSAGE, FILE_ENUM, &file);
        return file;
}

static const ProtoType *type_find(const ProtoParser *p, Text name)
{
        const ProtoType *type = proto_well_known(name);
        for (const ProtoDeclaration *d = p->last; d && !type; d = d->previous)
                if (text_is(name, d->type.name))
                        type = &d->type;
        return type;
}

/* protoc writes absolute names, but descriptors may hold relative ones: those are tried from the innermost scope out. */
static const ProtoType *type_resolve(ProtoParser *p, Text name, Text scope)
{
        if (text_starts(name, TEXT("."))) {
                name = text_from_offset(name, 1);
                scope.len = 0;
        }
        while (scope.len > 0) {
                const ArenaMark mark = arena_mark(p->arena);
                const ProtoType *inner = type_find(p, arena_join(p->arena, scope, TEXT("."), name));
                arena_rewind(p->arena, mark);
                if (inner)
                        return inner;
                const char *dot = memrchr(scope.data, '.', scope.len);
                scope.len = dot ? (size_t)(dot - scope.data) : 0;
        }
        const ProtoType *type = type_find(p, name);
        if (!type && !text_starts(name, TEXT("google.")) && !text_starts(name, TEXT("confluent.")))
                parser_fail(p,
                            arena_textf(p->arena, "undefined type \"" TEXT_F "\"; an import is missing", TEXT_ARG(name))
                                    .data);
        return type;
}

static ProtoKind kind_of_named_type(const ProtoType *type)
{
        return !type ? PROTO_OPAQUE : type->form == PROTO_AS_ENUM ? PROTO_ENUM : PROTO_MESSAGE;
}

static ProtoField map_entry_field_from_type_name(ProtoParser *p, int32_t number, Text type_name, Text scope)
{
        static const char *const SCALARS[PROTO_KIND_MAX] = {
                "", "double", "float", "int64",  "uint64", "int32",    "fixed64",  "fixed32", "bool",   "string",
                "", "",       "bytes", "uint32", "",       "sfixed32", "sfixed64", "sint32",  "sint64",
        };
        ProtoField field = { "", number, (ProtoKind)text_index(type_name, SCALARS, PROTO_KIND_MAX) };
        if (type_name.len == 0 || type_name.len > NAME_BYTES_MAX || !text_is_word(type_name, "._"))
                parser_fail(p, "invalid map in descriptor");
        else if (field.kind == PROTO_KIND_MAX)
                field.type = type_resolve(p, type_name, scope);
        if (field.kind == PROTO_KIND_MAX)
                field.kind = kind_of_named_type(field.type);
        return field;
}

/* Builds the entry message for a type name "map<KEY, VALUE>", or returns NULL for any other name. Karapace writes a
 * map as a single field of such a type, without an entry message. */
static const ProtoType *map_entry_from_type_name(ProtoParser *p, Text type_name, Text scope)
{
        if (!text_starts(type_name, TEXT("map<")) || !text_ends(type_name, TEXT(">")))
                return NULL;
        Text value = { type_name.data + strlen("map<"), type_name.len - strlen("map<>") }, key = TEXT("");
        (void)text_split(&value, ',', &key);
        ProtoField *fields = arena_array(p->arena, ProtoField, 2);
        fields[0] = map_entry_field_from_type_name(p, 1, text_trim(key), scope);
        fields[1] = map_entry_field_from_type_name(p, 2, text_trim(value), scope);
        if (fields[0].type)
                parser_fail(p, "invalid map in descriptor");
        ProtoType *entry = arena_new_of(p->arena, ProtoType);
        *entry = (ProtoType){ "map", PROTO_AS_MAP_ENTRY, fields, 2 };
        return entry;
}

static ProtoField field_parse(ProtoParser *p, const ProtoDeclaration *owner, Text descriptor)
{
        ProtoField field = { qualified_name_get(p, descriptor, ANY_NAME, "") };
        if (owner->type.form == PROTO_AS_ENUM) {
                field.number = (int32_t)member_get(p, descriptor, ENUM_VALUE_NUMBER).bits;
                return field;
        }
        const Text scope = text_from(owner->type.name);
        const ProtoType *entry = map_entry_from_type_name(p, member_get(p, descriptor, FIELD_TYPE_NAME).bytes, scope);
        const Text type_name = entry ? TEXT_NONE : text_from(qualified_name_get(p, descriptor, FIELD_TYPE_NAME, ""));
        const uint64_t kind = member_get(p, descriptor, FIELD_TYPE).bits;
        if (entry)
                field.type = entry;
        else if (type_name.len > 0)
                field.type = type_resolve(p, type_name, scope);
        else if (kind >= PROTO_KIND_MAX || kind == PROTO_GROUP || kind == PROTO_MESSAGE || kind == PROTO_ENUM)
                parser_fail(p, "invalid field type in descriptor");
        else
                field.kind = (ProtoKind)kind;
        if (field.type)
                field.kind = kind_of_named_type(field.type);

        const ProtoValue oneof = member_get(p, descriptor, FIELD_ONEOF);
        const Text options = member_get(p, descriptor, FIELD_OPTIONS).bytes;
        field.number = (int32_t)member_get(p, descriptor, FIELD_NUMBER).bits;
        field.is_repeated = entry || member_get(p, descriptor, FIELD_LABEL).bits == LABEL_REPEATED;
        field.oneof = oneof.number != 0 ? (size_t)oneof.bits + 1 : 0;
        field.has_presence = field.kind == PROTO_MESSAGE || field.oneof > 0 ||
                             member_get(p, descriptor, FIELD_PROTO3_OPTIONAL).bits != 0 ||
                             field_presence_resolve(p, options, FIELD_OPTION_FEATURES, owner->has_presence);
        return field;
}

static void type_fields_parse(ProtoParser *p, ProtoDeclaration *d)
{
        ProtoField *fields = NULL;
        size_t count = 0, capacity = 0;
        ProtoValue v;
        for (ByteCursor in = { d->descriptor }; member_next(p, &in, ANY_MEMBER, &v);) {
                fields = arena_grow(p->arena, fields, count, &capacity, sizeof(ProtoField));
                fields[count++] = field_parse(p, d, v.bytes);
        }
        for (size_t i = 0; i < count; i++)
                if (fields[i].oneof > count)
                        parser_fail(p, "invalid oneof in descriptor");
        if (d->type.form == PROTO_AS_MAP_ENTRY && (count != 2 || fields[0].type))
                parser_fail(p, "invalid map in descriptor");
        if (count == 2 && text_ends(text_from(d->type.name), TEXT(CONNECT_DECIMAL_TYPE)) &&
            fields[0].kind == PROTO_INT32 && fields[1].kind == PROTO_BYTES)
                d->type.form = PROTO_AS_VARIABLE_DECIMAL;
        d->type.fields = fields;
        d->type.field_count = count;
}

static int name_order(const void *a, const void *b)
{
        return strcmp((*(const ProtoType *const *)a)->name, (*(const ProtoType *const *)b)->name);
}

const ProtoSchema *proto_schema_parse(const Text *files, size_t count, Arena *arena, const char **reterr_message)
{
        ProtoParser p = { .arena = arena };
        ProtoSchema *schema = arena_new_of(arena, ProtoSchema);
        for (size_t i = 0; i < count; i++) {
                const size_t imported = p.message_count;
                schema->file = file_declare(&p, files[i]);
                schema->own_count = p.message_count - imported;
        }
        schema->messages = arena_array(arena, const ProtoType *, p.message_count);
        for (ProtoDeclaration *d = p.last; d; d = d->previous) {
                type_fields_parse(&p, d);
                if (d->type.form != PROTO_AS_ENUM)
                        schema->messages[schema->message_count++] = &d->type;
        }
        if (schema->message_count == 0)
                parser_fail(&p, "no message type in descriptor");
        if (p.error) {
                *reterr_message = p.error;
                return NULL;
        }
        qsort(schema->messages, schema->own_count, sizeof(ProtoType *), name_order);
        return schema;
}

/* The shortest match wins: "Answer" is survey.Answer rather than survey.Kiosk.Answer. */
const ProtoType *proto_message_find(const ProtoSchema *schema, Text name)
{
        const ProtoType *best = NULL;
        for (size_t i = 0; i < schema->message_count && !(best && i == schema->own_count); i++) {
                const Text full = text_from(schema->messages[i]->name);
                const bool matches =
                        text_ends(full, name) && (full.len == name.len || full.data[full.len - name.len - 1] == '.');
                if (matches && (!best || full.len < strlen(best->name)))
                        best = schema->messages[i];
        }
        return best;
}
