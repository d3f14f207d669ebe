#include "deliver/transport.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/queue.h>

#include "base/clock.h"
#include "deliver/answer.h"
#include "deliver/oauth.h"
#include "multi.h"
#include "smtp.h"
#include "transfer.h"

enum {
        ARENA_BYTES = 8 * 1024,
        TIMER_ACCURACY_US = 1000,
};

typedef TAILQ_HEAD(SlotList, Slot) SlotList;

/* An exchange, and the memory and libcurl handle that the next one reuses. */
typedef struct Slot {
        Exchange exchange; /* first, so that an Exchange can be cast to its Slot */
        Transport *transport;
        SlotList *list;
        TAILQ_ENTRY(Slot) link;
        Channel channel;
        HttpTransfer transfer;
        Multi *multi; /* that runs the transfer; NULL: none does */
        OAuthToken token;
        bool has_renewed_token;
        MonoTime started_at;
} Slot;

struct Transport {
        ExchangeDone done;
        void *userdata;
        /* Two connection caches, so that no channel reuses a connection to an address that it may not reach. */
        Multi *public_http, *private_http;
        SmtpPool *smtp;
        SlotList unused, active;
        SlotList waiting; /* for a token or an SMTP connection, oldest first */
        sd_event_source *timer;
};

static void slot_move(Slot *s, SlotList *list)
{
        if (s->list)
                TAILQ_REMOVE(s->list, s, link);
        TAILQ_INSERT_TAIL(list, s, link);
        s->list = list;
}

static void waiting_schedule(Transport *t, Span delay)
{
        if (TAILQ_EMPTY(&t->waiting))
                return;
        must(sd_event_source_set_time_relative(t->timer, (uint64_t)delay.us) >= 0);
        must(sd_event_source_set_enabled(t->timer, SD_EVENT_ONESHOT) >= 0);
}

static void http_start(Slot *s)
{
        const Channel *channel = &s->channel;
        const Exchange *x = &s->exchange;
        const HttpRequest request = {
                .method = x->method,
                .url = x->url,
                .headers = x->headers,
                .body = x->body,
                .user = channel->user,
                .password = channel->password.value,
                .bearer = channel->is_bearer ? channel->token.value : s->token.value,
                .proxy = channel->proxy,
                .ca_file = channel->ca_file,
                .allows_private_network = channel->allows_private_network,
                .allows_plain_http = channel->allows_plain_http,
                .timeout = channel->timeout,
                .response_bytes_max = x->response_bytes_max,
        };
        transfer_prepare(&s->transfer, &request, x->arena);
        EASY_SET(s->transfer.easy.handle, CURLOPT_CONNECT_ONLY, (long)x->only_connects);
        s->multi = channel->allows_private_network ? s->transport->private_http : s->transport->public_http;
        multi_add(s->multi, s->transfer.easy.handle, s);
}

/* -EINPROGRESS: it has to wait. Any other error: there is no token. */
static int slot_try_start(Slot *s)
{
        if (s->channel.oauth && !s->token.value.data) {
                int r = oauth_token_poll(s->channel.oauth, s->exchange.arena, &s->token);
                if (r < 0)
                        return r;
        }
        if (!s->channel.is_smtp)
                http_start(s);
        else if (!smtp_start(s->transport->smtp, &s->channel, s->token.value, &s->exchange))
                return -EINPROGRESS;
        return 0;
}

/* True if the exchange is to be repeated with a new token. */
static bool token_renew(const Slot *s, const Reply *reply)
{
        if (!s->token.value.data || reply->fault == FAULT_PROXY)
                return false;
        if (!s->channel.is_smtp)
                return oauth_renew_after(s->channel.oauth, s->token.value, reply->status);
        bool is_rejected = reply->fault == FAULT_LOGIN || reply->status == 530 || reply->status == 535;
        if (is_rejected)
                oauth_reject(s->channel.oauth, s->token.value);
        return is_rejected;
}

static void exchange_finish(Exchange *x, Reply reply)
{
        Slot *s = (Slot *)(void *)x;
        Transport *t = s->transport;
        if (!s->has_renewed_token && token_renew(s, &reply)) {
                s->token = (OAuthToken){ 0 };
                s->has_renewed_token = true;
                slot_move(s, &t->waiting);
        } else {
                reply.body = secret_hide(s->token.value, reply.body, x->arena);
                reply.line = secret_hide(s->token.value, reply.line, x->arena);
                reply.took = mono_since(clock_mono(), s->started_at);
                t->done(t->userdata, x, &reply);
        }
        waiting_schedule(t, SPAN_ZERO);
}

static void on_http_done(void *userdata, CURLcode code)
{
        Slot *s = userdata;
        bool is_connected = s->exchange.only_connects && code == CURLE_OK;
        Reply reply = is_connected ? (Reply){ .was_greeted = true } : transfer_reply(&s->transfer, code);
        multi_watch_idle(s->multi, s->transfer.easy.handle);
        multi_remove(steal(s->multi), s->transfer.easy.handle);
        exchange_finish(&s->exchange, reply);
}

static int on_timer(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Transport *t = userdata;
        for (Slot *s = TAILQ_FIRST(&t->waiting), *next; s; s = next) {
                next = TAILQ_NEXT(s, link);
                int r = slot_try_start(s);
                if (r == -EINPROGRESS)
                        continue;
                slot_move(s, &t->active);
                if (r < 0)
                        exchange_finish(&s->exchange, (Reply){ .fault = FAULT_TOKEN, .reason = s->token.error });
        }
        waiting_schedule(t, OAUTH_POLL_INTERVAL);
        return 0;
}

Exchange *transport_open(Transport *t, const Channel *channel)
{
        Slot *s = TAILQ_LAST(&t->unused, SlotList);
        if (!s) {
                s = calloc(1, sizeof(*s));
                must(s != NULL);
                s->transport = t;
                s->exchange.arena = arena_new(ARENA_BYTES);
        }
        slot_move(s, &t->active);
        s->channel = *channel;
        s->token = (OAuthToken){ 0 };
        s->has_renewed_token = false;
        return &s->exchange;
}

void transport_start(Exchange *x)
{
        Slot *s = (Slot *)(void *)x;
        Transport *t = s->transport;
        bool could_overtake = !TAILQ_EMPTY(&t->waiting) && (s->channel.oauth || s->channel.is_smtp);
        s->started_at = clock_mono();
        if (could_overtake || slot_try_start(s) < 0) {
                slot_move(s, &t->waiting);
                waiting_schedule(t, SPAN_ZERO);
        }
}

void transport_close(Exchange *x)
{
        Slot *s = (Slot *)(void *)x;
        arena_reset(x->arena);
        *x = (Exchange){ .arena = x->arena };
        slot_move(s, &s->transport->unused);
}

int transport_new(sd_event *event, ExchangeDone done, void *userdata, Transport **ret)
{
        CLEANUP(transport_freep) Transport *t = calloc(1, sizeof(*t));
        must(t != NULL);
        *t = (Transport){ .done = done, .userdata = userdata };
        TAILQ_INIT(&t->unused);
        TAILQ_INIT(&t->active);
        TAILQ_INIT(&t->waiting);
        int r = multi_new(event, EXCHANGES_MAX, on_http_done, &t->public_http);
        if (r >= 0)
                r = multi_new(event, EXCHANGES_MAX, on_http_done, &t->private_http);
        if (r >= 0)
                r = smtp_pool_new(event, exchange_finish, &t->smtp);
        if (r >= 0)
                r = sd_event_add_time(event, &t->timer, CLOCK_MONOTONIC, UINT64_MAX, TIMER_ACCURACY_US, on_timer, t);
        if (r >= 0)
                *ret = steal(t);
        return MIN_OF(r, 0);
}

static void slots_free(SlotList *list)
{
        for (Slot *s = TAILQ_FIRST(list), *next; s; s = next) {
                next = TAILQ_NEXT(s, link);
                if (s->multi)
                        multi_remove(s->multi, s->transfer.easy.handle);
                transfer_cleanup(&s->transfer);
                (void)arena_free(s->exchange.arena);
                free(s);
        }
}

Transport *transport_free(Transport *t)
{
        if (!t)
                return NULL;
        (void)smtp_pool_free(t->smtp);
        slots_free(&t->active);
        slots_free(&t->waiting);
        slots_free(&t->unused);
        (void)multi_free(t->public_http);
        (void)multi_free(t->private_http);
        (void)sd_event_source_disable_unref(t->timer);
        free(t);
        return NULL;
}
