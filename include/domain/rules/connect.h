/* connect.h - interprets the record conventions of Kafka Connect and Debezium: deletions, decimals and placeholders.
 * Pure.
 * Source:  the Javadoc of org.apache.kafka.connect.data.Decimal; Debezium's "Decimal types", "Toasted values" and
 *          "New Record State Extraction". */
#pragma once

#include "rules/field.h"

/* Debezium's type { scale, value } for a NUMERIC column without a scale. Only in JSON is the value always base64, so the
 * Avro and Protobuf decoders add the number under this key. */
#define CONNECT_DECIMAL_TYPE "VariableScaleDecimal"
#define CONNECT_DECIMAL_KEY "_decimal"

/* Returns whether the record is a Debezium change event, or a flattened row with the marker __op or __deleted. */
bool connect_is_debezium(const JsonValue *record);

/* Returns whether the record is a delete or truncate event, or a flattened row that is marked as deleted. */
bool connect_is_deletion(const JsonValue *record);

/* Returns whether the record is an existing row that a snapshot has read, rather than a change. */
bool connect_is_snapshot(const JsonValue *record);

/* Decodes the value that was found at this path. Returns a number for an encoded decimal, JSON null for the
 * placeholder of an unchanged column, and otherwise the value itself. schema is the record's member "schema"; if it
 * is NULL, path is not used. */
const JsonValue *connect_value(const JsonValue *value, const JsonValue *schema, const Path *path, Arena *arena);

/* Returns whether the text is short, padded base64. That is probably a decimal, which cannot be decoded without the
 * scale from its schema. */
bool connect_looks_like_decimal(Text text, Arena *arena);
