/* survey_webhook.h - authenticates a survey platform's webhook. No I/O.
 * Source:  Typeform, "Secure your webhooks"; Tally, "Webhooks"; Standard Webhooks 1.0.0. */
#pragma once

#include "config/source_webhook.h"
#include "web/web.h"

/* Verifies the request's signature or token. Returns NULL if it matches a configured secret, and otherwise a
 * constant error text that is safe to log. */
const char *survey_webhook_check(const SourceWebhook *webhook, const WebRequest *r, WallTime now);

/* Returns whether the request carries a signature or token, valid or not. */
bool survey_webhook_has_credential(const SourceWebhook *webhook, const WebRequest *r);

/* Returns whether the request is Formbricks' connection test, which contains no survey response. */
bool survey_webhook_is_ping(const WebRequest *r);
