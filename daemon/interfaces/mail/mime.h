/* mime.h - what stands in the parts of a mail.
 * Owns:    nothing; texts are in the arena or part of the mail.
 * Limits:  PARTS_MAX parts, DEPTH_MAX within each other; what is more is passed over.
 * Errors:  none. */
#pragma once

#include "header.h"

enum {
        PARTS_MAX = 100,
        DEPTH_MAX = 8
};

typedef struct MailBody {
        Text text;     /* for people, of all parts that are no attachment; UTF-8 lines */
        Text report;   /* message/delivery-status */
        Text receipt;  /* message/disposition-notification */
        Text feedback; /* message/feedback-report */
        Text returned; /* the mail that came back, or its headers */
        bool has_attachment;
        bool has_unreadable_part; /* one that is encrypted, or winmail.dat */
} MailBody;

void body_read(const MailHeaders *headers, Text body, Arena *arena, MailBody *ret);
