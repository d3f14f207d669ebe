#include "avro.h"

#include "cursor.h"
#include "rules/connect.h"
#include "scalar.h"
#include "values/number.h"

typedef struct AvroReader {
        ByteCursor in;
        JsonWriter *out;
        JsonLimits limits;
} AvroReader;

static void value_decode(AvroReader *r, const AvroType *type, unsigned depth);

static Text bytes_read(AvroReader *r)
{
        return cursor_bytes(&r->in, (uint64_t)cursor_zigzag(&r->in));
}

static Text string_read(AvroReader *r)
{
        const Text text = bytes_read(r);
        if (!text_is_utf8(text))
                cursor_fail(&r->in, "string is not valid UTF-8");
        return text;
}

static void boolean_decode(AvroReader *r)
{
        const uint64_t byte = cursor_big_endian(&r->in, 1);
        if (byte > 1)
                cursor_fail(&r->in, "invalid boolean");
        json_put_bool(r->out, byte == 1);
}

static void integer_decode(AvroReader *r, const AvroType *type)
{
        const int64_t value = cursor_zigzag(&r->in);
        if (type->kind == AVRO_INT && value != (int32_t)value)
                cursor_fail(&r->in, "int out of range");
        else if (type->logical == AVRO_PLAIN)
                json_put_integer(r->out, value);
        else if (type->logical == AVRO_DATE)
                scalar_put_date(r->out, value);
        else if (type->logical == AVRO_TIME)
                scalar_put_time_of_day(r->out, value, type->scale);
        else
                scalar_put_timestamp(r->out, value, type->scale, type->logical == AVRO_TIMESTAMP);
}

static void duration_put(JsonWriter *w, Text bytes)
{
        static const char *const PARTS[] = { "months", "days", "milliseconds" };
        ByteCursor in = { bytes };
        json_open(w, '{');
        for (size_t i = 0; i < COUNT_OF(PARTS); i++) {
                json_key(w, PARTS[i]);
                json_put_integer(w, (int64_t)cursor_little_endian(&in, 4));
        }
        json_close(w, '}');
}

static void bytes_decode(AvroReader *r, const AvroType *type)
{
        const Text bytes = type->kind == AVRO_FIXED ? cursor_bytes(&r->in, type->size) : bytes_read(r);
        if (type->logical == AVRO_DECIMAL)
                json_put_unscaled_decimal(r->out, bytes, type->scale);
        else if (type->logical == AVRO_UUID)
                json_put_text(r->out, uuid_format(bytes, r->out->buffer->arena));
        else if (type->logical == AVRO_DURATION)
                duration_put(r->out, bytes);
        else
                scalar_put_text_or_base64(r->out, bytes);
}

static void enum_or_union_decode(AvroReader *r, const AvroType *type, unsigned depth)
{
        const uint64_t index = (uint64_t)cursor_zigzag(&r->in);
        if (index >= type->member_count)
                cursor_fail(&r->in, type->kind == AVRO_ENUM ? "enum index out of range" : "union index out of range");
        else if (type->kind == AVRO_ENUM)
                json_put_text(r->out, type->members[index].name);
        else
                value_decode(r, type->members[index].type, depth);
}

static void fields_decode(AvroReader *r, const AvroType *type, unsigned depth)
{
        AvroReader again = *r;
        json_open(r->out, '{');
        for (size_t i = 0; i < type->member_count && !r->in.error; i++) {
                json_key_ours(r->out, type->members[i].name);
                value_decode(r, type->members[i].type, depth + 1);
        }
        if (type->logical == AVRO_DECIMAL) {
                const int64_t scale = cursor_zigzag(&again.in);
                json_key(r->out, CONNECT_DECIMAL_KEY);
                json_put_unscaled_decimal(r->out, bytes_read(&again), scale);
        }
        json_close(r->out, '}');
}

static uint64_t block_item_count_read(AvroReader *r)
{
        const int64_t count = cursor_zigzag(&r->in);
        if (count >= 0)
                return (uint64_t)count;
        (void)cursor_zigzag(&r->in); /* the block's size in bytes */
        return -(uint64_t)count;
}

static void array_or_map_decode(AvroReader *r, const AvroType *type, unsigned depth)
{
        const bool is_map = type->kind == AVRO_MAP;
        json_open(r->out, is_map ? '{' : '[');
        for (uint64_t left = block_item_count_read(r); left > 0 && !r->in.error;
             left = left > 1 ? left - 1 : block_item_count_read(r)) {
                if (is_map)
                        json_key_text(r->out, string_read(r));
                value_decode(r, type->items, depth + 1);
        }
        json_close(r->out, is_map ? '}' : ']');
}

/* A value may consume no input, but it always produces output. So the limit on the output's size also bounds the
 * work. */
static void value_decode(AvroReader *r, const AvroType *type, unsigned depth)
{
        if (depth > r->limits.depth_max || r->out->buffer->len > r->limits.bytes_max) {
                cursor_fail(&r->in,
                            json_fault_text(depth > r->limits.depth_max ? JSON_FAULT_TOO_DEEP : JSON_FAULT_TOO_LONG));
                return;
        }
        switch (type->kind) {
        case AVRO_NULL:
                json_put_null(r->out);
                break;
        case AVRO_BOOLEAN:
                boolean_decode(r);
                break;
        case AVRO_INT:
        case AVRO_LONG:
                integer_decode(r, type);
                break;
        case AVRO_FLOAT:
                scalar_put_float(r->out, (uint32_t)cursor_little_endian(&r->in, 4));
                break;
        case AVRO_DOUBLE:
                scalar_put_double(r->out, cursor_little_endian(&r->in, 8));
                break;
        case AVRO_BYTES:
        case AVRO_FIXED:
                bytes_decode(r, type);
                break;
        case AVRO_STRING:
                json_put_text(r->out, string_read(r));
                break;
        case AVRO_RECORD:
                fields_decode(r, type, depth);
                break;
        case AVRO_ENUM:
        case AVRO_UNION:
                enum_or_union_decode(r, type, depth);
                break;
        case AVRO_ARRAY:
        case AVRO_MAP:
                array_or_map_decode(r, type, depth);
                break;
        }
}

const char *avro_decode(const AvroType *type, Text data, JsonLimits limits, JsonWriter *w)
{
        AvroReader r = { .in = { data }, .out = w, .limits = limits };
        value_decode(&r, type, 0);
        return r.in.rest.len > 0 ? "unexpected data after the value" : r.in.error;
}
