#include "config/source_webhook.h"

#include "base/base64.h"
#include "config/loader.h"

enum {
        TOKEN_BYTES_MIN = 24
};

static Text key_read(Loader *l, const Setting *group, const char *name, WebhookScheme scheme)
{
        Secret secret;
        if (!secret_read(l, group, name, &secret) || secret.kind == SECRET_NONE)
                return TEXT_NONE;
        Text key = secret.value;
        if (scheme == WEBHOOK_TOKEN && key.len < TOKEN_BYTES_MIN)
                setting_warning(l, setting_get(group, name),
                                "webhook.%s is shorter than %d characters and could be guessed; generate one with: "
                                "openssl rand -hex 24",
                                name, TOKEN_BYTES_MIN);
        if (scheme != WEBHOOK_STANDARD)
                return key;
        const Text encoded = text_from_offset(key, text_starts(key, TEXT("whsec_")) ? strlen("whsec_") : 0);
        key = base64_read(encoded, l->arena);
        if (key.len == 0 || !text_is_word(encoded, "+/="))
                setting_error(l, setting_get(group, name), "webhook.%s must be whsec_ followed by base64", name);
        return key;
}

static Text header_read(Loader *l, const Setting *group, WebhookScheme scheme)
{
        const Setting *header = setting_get(group, "header");
        if (header && (header->text.len == 0 || !text_is_word(header->text, "-_")))
                setting_error(l, header, "webhook.header %s is not a valid header name", quoted(l, header->text));
        if (!setting_child(group, "header") && scheme == WEBHOOK_HMAC)
                setting_error(
                        l, group,
                        "signature = \"hmac\" requires header, the name of the header that contains the signature");
        return scheme == WEBHOOK_TYPEFORM ? TEXT("Typeform-Signature")
               : scheme == WEBHOOK_TALLY  ? TEXT("Tally-Signature")
                                          : setting_text(group, "header");
}

void load_source_webhook(Loader *l, const Setting *group, Source *source)
{
        static const char *const SCHEMES[] = { "typeform", "tally", "standard", "hmac", "token" };
        const Setting *written = setting_get(group, "webhook");
        if (!setting_get(written, "signature"))
                return;
        const WebhookScheme scheme =
                (WebhookScheme)text_index(setting_text(written, "signature"), SCHEMES, COUNT_OF(SCHEMES));
        const Text algorithm = setting_text(written, "algorithm");
        SourceWebhook *webhook = arena_new_of(l->arena, SourceWebhook);
        *webhook =
                (SourceWebhook){ scheme, header_read(l, written, scheme), algorithm.data ? algorithm : TEXT("sha256") };
        webhook->keys[0] = key_read(l, written, "secret", scheme);
        webhook->keys[1] = key_read(l, written, "old_secret", scheme);
        source->webhook = webhook;
        if (!l->purpose.own && !setting_child(l->tree->main, "web") && !setting_child(l->tree->main, "intake"))
                setting_error(l, written,
                              "webhook requires a listener; add intake = { listen = \"127.0.0.1:8081\"; } or the web "
                              "section to closedloopd.conf");
}
