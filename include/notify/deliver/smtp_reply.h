/* smtp_reply.h - joins the lines of an SMTP reply into one, because any of them may hold the reason. Google puts it
 * first, and Exim last.
 * Limits:  The first SMTP_REPLY_BYTES bytes are kept.
 * Source:  RFC 5321, section 4.2.1; RFC 2034, section 4. */
#pragma once

#include "base/text.h"

enum {
        SMTP_REPLY_BYTES = 2048
};

/* A zeroed value is empty. */
typedef struct SmtpReply {
        bool is_continued; /* The last line announced another. */
        size_t len;
        char bytes[SMTP_REPLY_BYTES];
} SmtpReply;

/* Adds a line without its line end. A line that follows a complete reply begins a new one. */
void smtp_reply_add_line(SmtpReply *reply, Text line);

/* Returns the reply as if it had come in one line: "550-5.1.1 no" and "550 5.1.1 such user" give
 * "550 5.1.1 no such user". */
static inline Text smtp_reply_text(const SmtpReply *reply)
{
        return (Text){ reply->bytes, reply->len };
}
