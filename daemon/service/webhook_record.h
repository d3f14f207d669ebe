/* webhook_record.h - turns a survey webhook into a Kafka record. No I/O. */
#pragma once

#include "config/config.h"
#include "web/web.h"

/* Returns the Kafka record's value: a URL-encoded or multipart form is converted to a JSON object, and any other
 * body is unchanged. */
Text webhook_record_value(const WebRequest *r);
