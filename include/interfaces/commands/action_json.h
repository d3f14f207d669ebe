/* action_json.h - reads an action that another system sends as JSON, through the API or Kafka:
 *     {"case": 12, "act": "contact", "by": "ana", "result": "spoke", ...} */
#pragma once

#include "commands/command.h"
#include "store/dead_letters.h"

/* Sets the request's command and arguments from the JSON, or fails the request. q->command is set even on failure.
 * `number` is the case number from the URL, or 0 if the JSON must name the case. */
void action_json_read(Request *q, int64_t number, Text json);

/* Reads the arguments of any command from a JSON object, or fails the request. Call arguments_begin() first. An
 * empty text sets no arguments. */
void arguments_json_read(Request *q, Text json);

/* Converts a Kafka record to an action. Returns NULL on success, or the reason why the record is not a valid action.
 * If the record has no idempotency key, its topic, partition and offset serve as the key. */
const char *action_record_read(const Backend *backend, const DeadLetterRow *record, Arena *arena, Act *ret);

/* Returns the command's parameter for a JSON or query key, such as "may_quote", or NULL if there is none. */
const Parameter *api_parameter(const Request *q, Text key);
