/* bounce.h - recognises delivery status notifications (RFC 3464) and plain-text bounces.
 * Pure.    Results are in the arena. */
#pragma once

#include "mail/message.h"
#include "mime.h"

/* Sets is_report and the failure fields of m, whose from and subject must be set. */
void bounce_read(const MailHeaders *headers, const MailBody *body, Arena *arena, MailMessage *m);
