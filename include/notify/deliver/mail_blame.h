/* mail_blame.h - decides who is at fault when a mail server refuses a mail, immediately or in a bounce. The
 * functions are pure.
 * Source:  RFC 3463 and 7372; the error references of Gmail and Exchange Online. */
#pragma once

#include "case/delivery.h"

/* Returns the text's first enhanced status code of class 4 or 5, such as 5.1.1, that is not part of an IP address;
 * or TEXT_NONE. */
Text mail_status_find(Text text);

/* Assigns the blame from the enhanced status code, which may be absent, and the server's explanation.
 * is_of_recipient means that the refusal is the reply to RCPT TO, or a bounce. Never returns BLAME_UNKNOWN. */
Blame mail_blame(Text status, Text explanation, bool is_of_recipient, Arena *arena);
