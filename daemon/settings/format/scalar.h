/* scalar.h - the JSON form of values that Avro and Protobuf have and JSON lacks. Values out of range become null. */
#pragma once

#include "base/json.h"

void scalar_put_bytes(JsonWriter *w, Text bytes); /* as text if they are UTF-8, else base64 */
void scalar_put_float(JsonWriter *w, uint32_t bits);
void scalar_put_double(JsonWriter *w, uint64_t bits);
void scalar_put_date(JsonWriter *w, int64_t days);
void scalar_put_time(JsonWriter *w, int64_t ticks, int64_t ticks_per_second);
void scalar_put_timestamp(JsonWriter *w, int64_t ticks, int64_t ticks_per_second, bool is_utc); /* to the millisecond */

enum {
        UUID_BYTES = 16
};
Text uuid_format(Text bytes, Arena *arena);
