/* mail_blame.h - decides who is at fault when a mail server refuses a mail, immediately or in a bounce. The
 * functions are pure.
 * Source:  RFC 3463 and 7372; the error references of Gmail and Exchange Online. */
#pragma once

#include "case/delivery.h"
#include "deliver/reply.h"

/* Returns the text's first enhanced status code of class 4 or 5, such as 5.1.1, that is not part of an IP address;
 * or TEXT_NONE. */
Text mail_status_find(Text text);

/* Assigns the blame from the enhanced status code, which may be absent, and the server's explanation.
 * is_of_recipient means that the refusal is the reply to RCPT TO, or a bounce. Never returns BLAME_UNKNOWN. */
Blame mail_blame(Text status, Text explanation, bool is_of_recipient, Arena *arena);

/* What a permanent SMTP reply gives as its cause. */
typedef enum MailCause {
        MAIL_CAUSE_UNCLEAR, /* none, or both the sender and the content */
        MAIL_CAUSE_SENDER,
        MAIL_CAUSE_RECIPIENT,
        MAIL_CAUSE_CONTENT,
} MailCause;

/* Unlike mail_blame(), this does not infer a cause that the reply omits. status is its enhanced code, or absent. */
MailCause mail_cause(const Reply *reply, Text status, Arena *arena);

/* Returns whether the explanation mentions the name that the client gave in EHLO or HELO. */
bool mail_mentions_ehlo(Text explanation, Arena *arena);
