/* mail_blame.h - who is at fault when a mail server refuses a mail, at once or in a bounce.
 * Pure.
 * Source:  RFC 3463 and 7372; the error references of Gmail and Exchange Online. */
#pragma once

#include "case/delivery.h"

/* The first enhanced status code of a failure, such as 5.1.1, that is not part of an IP address. */
Text mail_status_find(Text text);

/* status may be absent. is_of_recipient: the reply to RCPT TO, or a bounce. Never BLAME_UNKNOWN. */
Blame mail_blame(Text status, Text explanation, bool is_of_recipient, Arena *arena);
