/* action_json.h - reads an action that another system sends as JSON, through the API or Kafka:
 *     {"case": 12, "act": "contact", "by": "ana", "result": "spoke", ...} */
#pragma once

#include "commands/command.h"
#include "store/dead_letters.h"

/* Fills the request, or fails it; it has a command either way. number: of the case; 0: the JSON names it. */
void action_json_read(Request *q, int64_t number, Text json);

/* Likewise the arguments of another command, after arguments_begin(). An empty text gives none. */
void arguments_json_read(Request *q, Text json);

/* Returns NULL, or why the record is not a valid action. Without a key, its offset keeps it from being applied twice. */
const char *action_record_read(const Backend *backend, const DeadLetterRow *record, Arena *arena, Act *ret);

const Parameter *api_parameter(const Request *q, Text key); /* NULL: the command has none of that name */
