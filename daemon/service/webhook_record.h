/* webhook_record.h - turns a survey webhook into a Kafka record. No I/O. */
#pragma once

#include "config/config.h"
#include "web/web.h"

/* The body, or a plain or multipart form as a JSON object. */
Text webhook_record_value(const WebRequest *r);

/* The same for all versions of one response, so that they stay in order in one partition. */
Text webhook_record_key(const Config *config, const Source *source, Text value, WallTime now, Arena *arena);
