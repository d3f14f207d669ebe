/* protobuf.c - decodes Protobuf messages to JSON. Fields come in any order and may repeat, so each message is first
 * sorted into one slot per field. */
#include "protobuf.h"

#include <inttypes.h>
#include <stdlib.h>

#include "rules/connect.h"
#include "scalar.h"
#include "values/number.h"

enum {
        FIELD_NUMBER_MAX = (1 << 29) - 1
};

static const ProtoWire WIRE_OF[PROTO_KIND_MAX] = {
        [PROTO_DOUBLE] = PROTO_WIRE_FIXED64,   [PROTO_FIXED64] = PROTO_WIRE_FIXED64,
        [PROTO_SFIXED64] = PROTO_WIRE_FIXED64, [PROTO_FLOAT] = PROTO_WIRE_FIXED32,
        [PROTO_FIXED32] = PROTO_WIRE_FIXED32,  [PROTO_SFIXED32] = PROTO_WIRE_FIXED32,
        [PROTO_STRING] = PROTO_WIRE_BYTES,     [PROTO_BYTES] = PROTO_WIRE_BYTES,
        [PROTO_MESSAGE] = PROTO_WIRE_BYTES,
};

static const ProtoValue ZERO = { .bytes = { "", 0 } };

typedef struct ProtoSlot {
        ProtoValue *first, *last;
        struct ProtoSlot *chosen; /* In slot N, this points to the slot of the member of oneof N + 1 that is set. */
} ProtoSlot;

typedef struct ProtoReader {
        JsonWriter *out;
        Arena *arena;
        JsonLimits limits;
        unsigned depth;
        const char *error;
} ProtoReader;

/* ---- wire format ------------------------------------------------------------------------------------------------ */

static uint64_t numeric_value_read(ByteCursor *in, ProtoWire wire)
{
        return wire == PROTO_WIRE_VARINT ? cursor_varint(in)
                                         : cursor_little_endian(in, wire == PROTO_WIRE_FIXED32 ? 4 : 8);
}

static inline ProtoValue tag_and_value_read(ByteCursor *in)
{
        const uint64_t tag = cursor_varint(in), number = tag >> 3;
        ProtoValue v = { .number = (int32_t)number, .wire = (ProtoWire)(tag & 7), .bytes = TEXT("") };
        if (number == 0 || number > FIELD_NUMBER_MAX || (tag & 7) > PROTO_WIRE_FIXED32)
                cursor_fail(in, "invalid field tag");
        else if (v.wire == PROTO_WIRE_BYTES)
                v.bytes = cursor_bytes(in, cursor_varint(in));
        else if (v.wire != PROTO_WIRE_GROUP && v.wire != PROTO_WIRE_GROUP_END)
                v.bits = numeric_value_read(in, v.wire);
        return v;
}

static Text group_read(ByteCursor *in, int32_t number)
{
        const Text start = in->rest;
        for (size_t open = 1; !in->error;) {
                const size_t length = start.len - in->rest.len;
                const ProtoValue v = tag_and_value_read(in);
                open += v.wire == PROTO_WIRE_GROUP;
                if (v.wire != PROTO_WIRE_GROUP_END || --open > 0)
                        continue;
                if (v.number == number)
                        return (Text){ start.data, length };
                cursor_fail(in, "unmatched end of group");
        }
        return TEXT("");
}

bool proto_next(ByteCursor *in, ProtoValue *ret)
{
        if (in->rest.len == 0)
                return false;
        *ret = tag_and_value_read(in);
        if (ret->wire == PROTO_WIRE_GROUP_END)
                cursor_fail(in, "unmatched end of group");
        if (ret->wire == PROTO_WIRE_GROUP) {
                ret->bytes = group_read(in, ret->number);
                ret->wire = PROTO_WIRE_BYTES;
        }
        return !in->error;
}

/* ---- slots ------------------------------------------------------------------------------------------------------ */

static void reader_fail(ProtoReader *r, const char *error)
{
        if (!r->error)
                r->error = error;
}

static const ProtoField *field_by_number(const ProtoType *type, int32_t number)
{
        if (number > 0 && (size_t)number <= type->field_count && type->fields[number - 1].number == number)
                return &type->fields[number - 1];
        for (size_t i = 0; i < type->field_count; i++)
                if (type->fields[i].number == number)
                        return &type->fields[i];
        return NULL;
}

static void slot_add(ProtoReader *r, const ProtoType *type, const ProtoValue *v, ProtoSlot *slots)
{
        const ProtoField *field = field_by_number(type, v->number);
        if (!field)
                return;
        /* Other decoders skip a field with the wrong wire type. Here that would turn a score into 0, so it is an
         * error. */
        if (v->wire != WIRE_OF[field->kind] && field->kind != PROTO_OPAQUE &&
            !(field->is_repeated && v->wire == PROTO_WIRE_BYTES))
                reader_fail(r, "a field's type differs from the schema");
        ProtoSlot *slot = &slots[field - type->fields];
        if (field->oneof > 0) {
                ProtoSlot *before = slots[field->oneof - 1].chosen;
                if (before && before != slot)
                        before->first = before->last = NULL;
                slots[field->oneof - 1].chosen = slot;
        }
        ProtoValue *copy = arena_stretch(r->arena, NULL, 0, sizeof(*copy));
        *copy = *v;
        if (slot->last && (field->is_repeated || field->kind == PROTO_MESSAGE))
                slot->last->next = copy;
        else
                slot->first = copy;
        slot->last = copy;
}

/* Sorts a message's fields into one slot each. If the message occurs in several parts, they are merged. */
static const ProtoSlot *message_fields_read_into_slots(ProtoReader *r, const ProtoType *type, const ProtoValue *parts)
{
        ProtoSlot *slots = arena_array(r->arena, ProtoSlot, type->field_count);
        for (; parts; parts = parts->next) {
                ByteCursor in = { parts->bytes };
                for (ProtoValue v; proto_next(&in, &v);)
                        slot_add(r, type, &v, slots);
                reader_fail(r, in.error);
        }
        return slots;
}

static const ProtoValue *slot_first_value_or_zero(const ProtoSlot *slot)
{
        return slot->first ? slot->first : &ZERO;
}

static int32_t slot_int32(const ProtoSlot *slot)
{
        return (int32_t)slot_first_value_or_zero(slot)->bits;
}

/* ---- JSON ------------------------------------------------------------------------------------------------------- */

static void message_put(ProtoReader *r, const ProtoType *type, const ProtoValue *parts);

static void number_put(JsonWriter *w, ProtoKind kind, uint64_t bits)
{
        if (kind == PROTO_BOOL)
                json_put_bool(w, bits != 0);
        else if (kind == PROTO_DOUBLE)
                scalar_put_double(w, bits);
        else if (kind == PROTO_FLOAT)
                scalar_put_float(w, (uint32_t)bits);
        else if (kind == PROTO_INT32 || kind == PROTO_SFIXED32 || kind == PROTO_ENUM)
                json_put_integer(w, (int32_t)bits);
        else if (kind == PROTO_SINT32 || kind == PROTO_SINT64)
                json_put_integer(w, zigzag_decode(bits));
        else if (kind == PROTO_INT64 || kind == PROTO_SFIXED64 || bits <= INT64_MAX)
                json_put_integer(w, (int64_t)bits);
        else
                json_put_raw(w, arena_textf(w->buffer->arena, "%" PRIu64, bits));
}

static void single_value_put(ProtoReader *r, const ProtoField *field, const ProtoValue *v)
{
        const ProtoField *symbol = field->kind == PROTO_ENUM ? field_by_number(field->type, (int32_t)v->bits) : NULL;
        if (r->out->buffer->len > r->limits.bytes_max)
                reader_fail(r, json_fault_text(JSON_FAULT_TOO_LONG));
        else if (symbol)
                json_put_text(r->out, text_from(symbol->name));
        else if (field->kind == PROTO_STRING && !text_is_utf8(v->bytes))
                reader_fail(r, "string is not valid UTF-8");
        else if (field->kind == PROTO_STRING)
                json_put_text(r->out, v->bytes);
        else if (field->kind == PROTO_BYTES)
                scalar_put_text_or_base64(r->out, v->bytes);
        else if (field->kind == PROTO_MESSAGE)
                message_put(r, field->type, v);
        else if (field->kind == PROTO_OPAQUE)
                json_put_null(r->out);
        else
                number_put(r->out, field->kind, v->bits);
}

static void list_put(ProtoReader *r, const ProtoField *field, const ProtoValue *v)
{
        json_open(r->out, '[');
        for (; v && !r->error; v = v->next) {
                ProtoValue item = { .bits = v->bits, .bytes = v->bytes };
                if (v->wire == WIRE_OF[field->kind] || field->kind == PROTO_OPAQUE) {
                        single_value_put(r, field, &item);
                        continue;
                }
                for (ByteCursor packed = { v->bytes }; packed.rest.len > 0 && !r->error;) {
                        item.bits = numeric_value_read(&packed, WIRE_OF[field->kind]);
                        reader_fail(r, packed.error);
                        single_value_put(r, field, &item);
                }
        }
        json_close(r->out, ']');
}

typedef struct ProtoMapEntry {
        Text key;
        size_t position;
        const ProtoValue *value;
} ProtoMapEntry;

static int entry_order(const void *left, const void *right)
{
        const ProtoMapEntry *a = left, *b = right;
        const int order = text_compare(a->key, b->key);
        return order != 0 ? order : (a->position > b->position) - (a->position < b->position);
}

static Text map_key_text(ProtoKind kind, const ProtoValue *key, Arena *arena)
{
        if (kind == PROTO_STRING)
                return key->bytes;
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        number_put(&w, kind, key->bits);
        return buffer_text(&b);
}

/* If several entries have the same key, the last one wins. */
static void map_put(ProtoReader *r, const ProtoType *type, const ProtoValue *v)
{
        ProtoMapEntry *entries = NULL;
        size_t count = 0, capacity = 0;
        for (; v; v = v->next, count++) {
                const ProtoSlot *slots = message_fields_read_into_slots(r, type, &(ProtoValue){ .bytes = v->bytes });
                const Text key = map_key_text(type->fields[0].kind, slot_first_value_or_zero(&slots[0]), r->arena);
                entries = arena_grow(r->arena, entries, count, &capacity, sizeof(*entries));
                entries[count] = (ProtoMapEntry){ key, count, slot_first_value_or_zero(&slots[1]) };
        }
        if (count > 1)
                qsort(entries, count, sizeof(*entries), entry_order);
        json_open(r->out, '{');
        for (size_t i = 0; i < count && !r->error; i++) {
                if (i + 1 < count && text_equal(entries[i].key, entries[i + 1].key))
                        continue;
                json_key_text(r->out, entries[i].key);
                single_value_put(r, &type->fields[1], entries[i].value);
        }
        json_close(r->out, '}');
}

static void field_put(ProtoReader *r, const ProtoField *field, const ProtoSlot *slot)
{
        if (field->is_repeated && field->kind == PROTO_MESSAGE && field->type->form == PROTO_AS_MAP_ENTRY)
                map_put(r, field->type, slot->first);
        else if (field->is_repeated)
                list_put(r, field, slot->first);
        else if (field->has_presence && !slot->first)
                json_put_null(r->out);
        else
                single_value_put(r, field, slot_first_value_or_zero(slot));
}

static void object_put(ProtoReader *r, const ProtoType *type, const ProtoSlot *slots)
{
        json_open(r->out, '{');
        for (size_t i = 0; i < type->field_count && !r->error; i++) {
                json_key(r->out, type->fields[i].name);
                field_put(r, &type->fields[i], &slots[i]);
        }
        if (type->form == PROTO_AS_VARIABLE_DECIMAL) {
                json_key(r->out, CONNECT_DECIMAL_KEY);
                json_put_unscaled_decimal(r->out, slot_first_value_or_zero(&slots[1])->bytes, slot_int32(&slots[0]));
        }
        json_close(r->out, '}');
}

static void timestamp_put(JsonWriter *w, int64_t seconds, int32_t nanos)
{
        int64_t ms;
        if (__builtin_mul_overflow(seconds, 1000, &ms) || __builtin_add_overflow(ms, nanos / 1000000, &ms))
                json_put_null(w);
        else
                scalar_put_timestamp(w, ms, 1000, true);
}

static void message_put(ProtoReader *r, const ProtoType *type, const ProtoValue *parts)
{
        if (r->depth == r->limits.depth_max) {
                reader_fail(r, json_fault_text(JSON_FAULT_TOO_DEEP));
                return;
        }
        const ProtoSlot *slots = message_fields_read_into_slots(r, type, parts);
        r->depth++;
        switch (type->form) {
        case PROTO_AS_WRAPPER: {
                const ProtoSlot *set = slots[0].chosen ? slots[0].chosen : &slots[0];
                field_put(r, &type->fields[set - slots], set);
                break;
        }
        case PROTO_AS_TIMESTAMP:
                timestamp_put(r->out, (int64_t)slot_first_value_or_zero(&slots[0])->bits, slot_int32(&slots[1]));
                break;
        case PROTO_AS_DURATION:
                json_put_number(r->out, (double)(int64_t)slot_first_value_or_zero(&slots[0])->bits +
                                                slot_int32(&slots[1]) / 1e9);
                break;
        case PROTO_AS_DATE:
                json_put_text(r->out, arena_textf(r->arena, "%04d-%02d-%02d", slot_int32(&slots[0]),
                                                  slot_int32(&slots[1]), slot_int32(&slots[2])));
                break;
        case PROTO_AS_DECIMAL:
                json_put_unscaled_decimal(r->out, slot_first_value_or_zero(&slots[0])->bytes, slot_int32(&slots[1]));
                break;
        case PROTO_AS_OBJECT:
        case PROTO_AS_VARIABLE_DECIMAL:
        case PROTO_AS_MAP_ENTRY:
        case PROTO_AS_ENUM:
                object_put(r, type, slots);
                break;
        }
        r->depth--;
}

const char *proto_decode(const ProtoType *type, Text data, JsonLimits limits, JsonWriter *w)
{
        ProtoReader r = { .out = w, .arena = w->buffer->arena, .limits = limits };
        message_put(&r, type, &(ProtoValue){ .bytes = data });
        return r.error;
}
