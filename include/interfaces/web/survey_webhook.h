/* survey_webhook.h - authenticates a survey platform's webhook. No I/O.
 * Source:  Typeform, "Secure your webhooks"; Tally, "Webhooks"; Standard Webhooks 1.0.0. */
#pragma once

#include "config/source_webhook.h"
#include "web/web.h"

/* NULL if the sender knows a secret. Otherwise the reason, a constant that is safe to log. */
const char *survey_webhook_check(const SourceWebhook *webhook, const WebRequest *r, WallTime now);

/* It has a signature or token, right or wrong. */
bool survey_webhook_has_credential(const SourceWebhook *webhook, const WebRequest *r);

/* Formbricks' test of the URL, which is no response. */
bool survey_webhook_is_ping(const WebRequest *r);
