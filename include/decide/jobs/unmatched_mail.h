/* unmatched_mail.h - tells the operators how many incoming mails matched no case, at most once in 24 hours.
 * Errors:  those of the store. */
#pragma once

#include "txn/session.h"

/* Records one more unmatched mail for the next notice, in a transaction of its own. */
int unmatched_mail_count(Session *session, WallTime now) MUST_CHECK;
