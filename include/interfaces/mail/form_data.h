/* form_data.h - reads multipart/form-data (RFC 7578) with the MIME parser of mail/mime.c.
 * Sources: mime.c. */
#pragma once

#include "base/arena.h"

typedef void (*FormDataVisitor)(void *userdata, Text name, Text value);

/* Calls visit() for each field except file uploads. Returns false if the body is malformed or truncated. */
bool form_data_read(Text content_type, Text body, Arena *arena, FormDataVisitor visit, void *userdata);
