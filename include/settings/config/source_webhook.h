/* source_webhook.h - how a survey platform authenticates its POST /intake/SOURCE. */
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
        Text header;    /* of the signature or token; absent: the scheme's own */
        Text algorithm; /* "sha256" */
        Text keys[2];   /* the current and the previous secret; absent: none */
} SourceWebhook;

struct Loader;
struct Setting;
void load_source_webhook(struct Loader *l, const struct Setting *group, Source *source);
