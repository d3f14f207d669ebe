#include "chat/buttons.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include "base/clock.h"
#include "base/hex.h"
#include "chat/press.h"
#include "web/problem.h"

static const Span SIGNED_LASTS = { INT64_C(300) * 1000000 };

/* Mattermost shows the response where the button was pressed. A 503 shows the user that nothing was recorded. */
static void on_press(Press *p)
{
        WebRequest *request = p->userdata;
        Buffer body = buffer_in(request->arena);
        JsonWriter w = json_writer(&body);
        if (!p->reply.said)
                buffer_put_literal(&body, "{}");
        else if (p->route == REPLIES_BY_CALLBACK)
                json_object(&w, J_WORD("ephemeral_text", p->reply.said));
        web_answer(request, p->reply.is_put_off ? 503 : 200, "application/json", buffer_text(&body), NULL);
}

static Press *press_for(const Backend *backend, WebRequest *request, ReplyRoute route)
{
        Press *p = arena_new_of(request->arena, Press);
        *p = (Press){
                .backend = backend, .arena = request->arena, .route = route, .done = on_press, .userdata = request
        };
        return p;
}

/* ---- Slack ------------------------------------------------------------------------------------------------------- */

static bool is_signed_with(Text secret, const WebRequest *r, Text timestamp, Text signature)
{
        unsigned char mac[EVP_MAX_MD_SIZE];
        unsigned mac_bytes = 0;
        Text said = arena_textf(r->arena, "v0:" TEXT_F ":" TEXT_F, TEXT_ARG(timestamp), TEXT_ARG(r->body));
        must(HMAC(EVP_sha256(), secret.data, (int)secret.len, (const unsigned char *)said.data, said.len, mac,
                  &mac_bytes));
        const Text hex = arena_join(r->arena, TEXT("v0="), hex_text((Text){ (const char *)mac, mac_bytes }, r->arena));
        return hex.len == signature.len && CRYPTO_memcmp(hex.data, signature.data, hex.len) == 0;
}

/* By any of the apps: whose it is, the button says. */
static bool is_of_slack(const Config *config, const WebRequest *r)
{
        Text timestamp = web_header(r, "X-Slack-Request-Timestamp"), signature = web_header(r, "X-Slack-Signature");
        int64_t seconds = 0, now = clock_wall().us / SPAN_SECOND.us, lasts = SIGNED_LASTS.us / SPAN_SECOND.us;
        bool is_signed = false;
        if (!text_integer(timestamp, &seconds) || seconds < now - lasts || seconds > now + lasts)
                return false;
        for (size_t i = 0; i < config->channel_count; i++) {
                Text secret = config->channels[i].signing_secret.value;
                is_signed |= secret.len > 0 && is_signed_with(secret, r, timestamp, signature);
        }
        return is_signed;
}

void slack_pressed(void *userdata, WebRequest *r)
{
        const Backend *backend = userdata;
        const JsonValue *payload = NULL;
        Text form = r->is_post ? web_field(r, "payload") : TEXT_NONE;
        if (!form.data || !is_of_slack(*backend->config, r)) {
                web_answer(r, 401, WEB_PLAIN, TEXT("this endpoint accepts only signed requests from Slack\n"), NULL);
                return;
        }
        if (json_read_in(r->arena, form, &payload) != JSON_FAULT_NONE)
                payload = NULL;
        press_take_slack(press_for(backend, r, REPLIES_BY_EVENT), payload);
}

/* ---- Mattermost -------------------------------------------------------------------------------------------------- */

/* It signs nothing, but hands a button's context to nobody else. Each press counts, and one that is sent twice does no harm:
 * the case has moved on. */
void mattermost_pressed(void *userdata, WebRequest *r)
{
        const JsonValue *body = NULL;
        if (!r->is_post || json_read_in(r->arena, r->body, &body) != JSON_FAULT_NONE)
                body = NULL;
        Text pressed = json_text(json_get(json_get(body, TEXT("context")), TEXT("answer")));
        press_take(press_for(userdata, r, REPLIES_BY_CALLBACK), pressed, json_text(json_get(body, TEXT("trigger_id"))));
}
