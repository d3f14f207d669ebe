/* smtp.h - a pool of SMTP sessions on an event loop. libcurl connects, starts TLS and logs in; dialogue.h sends the
 * mails, because libcurl would block the loop while it waits for the reply to a message.
 * Limits:  a channel that logs in opens at most in_flight connections to its account, counting other channels' too. */
#pragma once

#include "deliver/transport.h"

typedef struct SmtpPool SmtpPool;
/* Called from the loop. The reply's texts are in the exchange's arena. */
typedef void (*SmtpDone)(Exchange *x, Reply reply);

int smtp_pool_new(sd_event *event, SmtpDone done, SmtpPool **ret) MUST_CHECK;
SmtpPool *smtp_pool_free(SmtpPool *pool); /* drops running exchanges without calling `done` */

/* Starts sending a mail. `token` is the OAuth token for XOAUTH2, or absent. All arguments must stay valid until
 * `done` is called. Returns false if all connections are busy. */
bool smtp_start(SmtpPool *pool, const Channel *channel, Text token, Exchange *x) MUST_CHECK;
