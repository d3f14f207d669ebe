#include "deliver/probe.h"

#include <curl/curl.h>

#include "deliver/answer.h"
#include "deliver/fetch.h"
#include "deliver/oauth.h"

typedef struct Probe {
        const Channel *channel;
        Arena *arena;
        const char *login_advice; /* the driver's */
        bool checks_login, is_done;
        Diagnosis diagnosis;
} Probe;

/* The identity provider issues a token for any valid scope; only the service would notice that it is another's. */
static const struct {
        const char *host, *resource, *advice;
} SCOPES[] = {
        { "graph.microsoft.com", "graph.microsoft.com", "Set scope to https://graph.microsoft.com/.default." },
        { "smtp.office365.com", "outlook.office", "Set scope to https://outlook.office365.com/.default." },
        { "smtp.gmail.com", "mail.google.com", "Set scope to https://mail.google.com/." },
};

static const char *scope_advice(const Channel *channel)
{
        const OAuthClient *client = channel->oauth;
        if (!client || client->grant == OAUTH_TOKEN_FILE || client->grant == OAUTH_REFRESH_TOKEN)
                return NULL;
        const char *scope = client->scope.data ? client->scope.data : "";
        if (channel->driver->oauth_scope && !strstr(scope, channel->driver->oauth_scope))
                return channel->driver->scope_advice;
        for (size_t i = 0; i < COUNT_OF(SCOPES); i++)
                if (strstr(channel->target.data, SCOPES[i].host) && !strstr(scope, SCOPES[i].resource))
                        return SCOPES[i].advice;
        return NULL;
}

static const char *fault_advice(const Probe *p, const Reply *reply, const Fate *fate)
{
        if (reply->fault == FAULT_PROXY)
                return "Correct the proxy setting, or list the host in proxy.no_proxy.";
        if (reply->fault == FAULT_TOKEN)
                return "Fix the OAuth client first.";
        if (!fate->is_blocking)
                return "Check the address, the firewall and ca_file. To send a message, run closedloopctl notify test "
                       "CHANNEL PERSON.";
        if (scope_advice(p->channel))
                return scope_advice(p->channel);
        return p->login_advice ? p->login_advice
                               : "Correct the secret, then reload.";
}

static void request_make(Probe *p, Exchange *x)
{
        x->url = p->channel->target;
        p->login_advice = p->channel->driver->probe ? p->channel->driver->probe(p->channel, x) : NULL;
        p->checks_login = x->body.data != NULL;
        if (p->checks_login)
                return;
        if (text_starts(x->url, TEXT("http:")) && proxy_for(p->channel->proxy, x->url))
                x->method = TEXT("OPTIONS"); /* without a tunnel, only a request logs in to the proxy */
        else
                x->only_connects = true;
}

static Diagnosis reply_diagnose(const Probe *p, const Reply *reply, Arena *arena)
{
        const Channel *channel = p->channel;
        Fate fate;
        answer_judge(reply, channel, WALL_NONE, arena, &fate);
        bool is_refused = channel->is_smtp ? reply->status != 0 : fate.is_blocking || fate.is_of_host;
        if (reply->fault != FAULT_NONE || is_refused)
                return (Diagnosis){ true, arena_text(arena, text_from(fate.said[0] ? fate.said : fate.detail)),
                                    fault_advice(p, reply, &fate) };
        if (channel->is_smtp && channel->user.data && !reply->was_logged_in)
                return (Diagnosis){ false, TEXT("the mail server offers no login, so the credentials were not used"),
                                    "Check the port and tls, or remove the login if the relay needs none." };
        bool is_recognised = !fate.is_ambiguous && (reply->status < 300 || reply->status == 400);
        if (reply->was_logged_in || (p->checks_login && is_recognised))
                return (Diagnosis){ .finding = TEXT(
                                            "the receiver is reachable and accepts the login; nothing was sent") };
        return (Diagnosis){ false, TEXT("the receiver is reachable; nothing was sent"), scope_advice(channel) };
}

static void on_reply(void *userdata, Exchange *x, const Reply *reply)
{
        Probe *p = userdata;
        p->diagnosis = reply_diagnose(p, reply, p->arena);
        p->is_done = true;
        transport_close(x);
}

Diagnosis channel_probe(const Channel *channel, Arena *arena)
{
        Probe probe = { .channel = channel, .arena = arena, .diagnosis = { true, TEXT("could not start the connection") } };
        sd_event *event = NULL;
        Transport *transport = NULL;
        if (sd_event_new(&event) >= 0 && transport_new(event, on_reply, &probe, &transport) >= 0) {
                Exchange *x = transport_open(transport, channel);
                request_make(&probe, x);
                transport_start(x);
                while (!probe.is_done && sd_event_run(event, UINT64_MAX) >= 0)
                        ;
        }
        (void)transport_free(transport);
        (void)sd_event_unref(event);
        return probe.diagnosis;
}

Diagnosis oauth_probe(const OAuthClient *client, Arena *arena)
{
        OAuthToken token;
        if (oauth_token(client, NULL, arena, &token) < 0)
                return (Diagnosis){ true, token.error,
                                    "Everything that uses this client is paused until it gets a token." };
        return (Diagnosis){ .finding = arena_textf(arena, "got a token that is valid for %lld seconds",
                                                   (long long)(token.lifetime.us / SPAN_SECOND.us)) };
}

/* The start page names a signed-in user who is not in people.csv. */
Diagnosis login_probe(Text url, Text user_header, const Proxy *proxy, Arena *arena)
{
        const Text user = TEXT("doctor@closedloop.invalid");
        const HttpRequest request = { .url = arena_join(arena, url, TEXT("/")),
                                      .headers = arena_join(arena, user_header, TEXT(": "), user, TEXT("\r\n")),
                                      .proxy = proxy,
                                      .allows_private_network = true,
                                      .allows_plain_http = true,
                                      .timeout = span_times(SPAN_SECOND, 5),
                                      .response_bytes_max = 1 << 20 };
        HttpResponse response;
        const int r = http_fetch(&request, arena, &response);
        if (r < 0 || response.status >= 500) {
                const Text why = r < 0 ? response.error : arena_textf(arena, "HTTP %d", response.status);
                return (Diagnosis){ false, arena_join(arena, request.url, TEXT(" was not checked: "), why),
                                    "Check it with curl from another machine; see docs/start/proxies.md." };
        }
        if (response.body.len > 0 && memmem(response.body.data, response.body.len, user.data, user.len))
                return (Diagnosis){ true,
                                    arena_join(arena, TEXT("anyone can sign in as any user: "), request.url,
                                               TEXT(" forwards a forged value of the header "), user_header),
                                    "Make the proxy set or clear this header; see the examples in docs/start/proxies.md." };
        return (Diagnosis){ .finding = arena_join(arena, request.url, TEXT(" does not accept a forged "), user_header) };
}

Text channel_library(Arena *arena)
{
        const curl_version_info_data *curl = curl_version_info(CURLVERSION_NOW);
        return arena_textf(arena, "libcurl %s, %s", curl->version, curl->ssl_version ? curl->ssl_version : "no TLS");
}
