/* connect.h - what Kafka Connect and Debezium mean by their records. Pure.
 * Source:  the Javadoc of org.apache.kafka.connect.data.Decimal; Debezium's "Decimal types", "Toasted values" and
 *          "New Record State Extraction". */
#pragma once

#include "rules/field.h"

/* Debezium's type { scale, value } for a NUMERIC column without a scale. Only in JSON is the value always base64, so the
 * Avro and Protobuf decoders add the number under this key. */
#define CONNECT_DECIMAL_TYPE "VariableScaleDecimal"
#define CONNECT_DECIMAL_KEY "_decimal"

bool connect_is_debezium(const JsonValue *record); /* a change event, or a flattened row with a marker */

/* A delete or truncate event, or a flattened row that is marked as deleted. */
bool connect_is_deletion(const JsonValue *record);

/* What the value at this path stands for: a number for an encoded decimal, null for the placeholder of an unchanged
 * column, and otherwise itself. schema is the record's member of that name; without it, no path is needed. */
const JsonValue *connect_value(const JsonValue *value, const JsonValue *schema, const Path *path, Arena *arena);

/* Short, padded base64: probably a decimal, whose scale only its schema knows. */
bool connect_looks_like_decimal(Text text, Arena *arena);
