/* scalar.h - writes JSON for the Avro and Protobuf types that JSON lacks. Values that are out of range become null. */
#pragma once

#include "base/json.h"

void scalar_put_text_or_base64(JsonWriter *w, Text bytes); /* Writes valid UTF-8 as text, and anything else as base64. */
void scalar_put_float(JsonWriter *w, uint32_t bits);
void scalar_put_double(JsonWriter *w, uint64_t bits);
void scalar_put_date(JsonWriter *w, int64_t days);
void scalar_put_time_of_day(JsonWriter *w, int64_t ticks, int64_t ticks_per_second);
/* Writes an ISO 8601 text with milliseconds, which ends in "Z" if is_utc. */
void scalar_put_timestamp(JsonWriter *w, int64_t ticks, int64_t ticks_per_second, bool is_utc);

Text uuid_format(Text bytes, Arena *arena); /* Empty unless there are UUID_BYTES. */
