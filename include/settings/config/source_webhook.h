/* source_webhook.h - the settings for authenticating a survey platform's POST /intake/SOURCE. */
#pragma once

#include "config/config.h"

typedef enum WebhookScheme {
        WEBHOOK_TYPEFORM,
        WEBHOOK_TALLY,
        WEBHOOK_STANDARD, /* Standard Webhooks */
        WEBHOOK_HMAC,
        WEBHOOK_TOKEN,
} WebhookScheme;

typedef struct SourceWebhook {
        WebhookScheme scheme;
        Text header;    /* The HTTP header with the signature or token; if absent, the scheme's default. */
        Text algorithm; /* "sha256" */
        Text keys[2];   /* The current and the previous secret; either may be absent. */
} SourceWebhook;

struct Loader;
struct Setting;
void load_source_webhook(struct Loader *l, const struct Setting *group, Source *source);
