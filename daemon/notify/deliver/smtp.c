#include "smtp.h"

#include <stdlib.h>

#include "base/clock.h"
#include "config/outbound.h"
#include "config/syntax.h"
#include "deliver/dialogue.h"
#include "easy.h"
#include "multi.h"

/*     connecting --> sending <--> idle --> closed
 *          `------------'-- on any failure --^      */

enum {
        SESSIONS_MAX = EXCHANGES_MAX,
        MAILS_PER_SESSION_MAX = 50, /* many servers have such a limit */
        IDLE_SECONDS = 30,
        READ_BYTES = 4096,
        STATUS_CLOSING = 421, /* the server is closing the connection (RFC 5321) */
};

typedef struct SmtpSession {
        SmtpPool *pool;
        uint64_t account;  /* hash of server and user */
        uint64_t settings; /* hash of everything that the connection was made with */
        Easy easy;
        sd_event_source *socket; /* NULL while connecting */
        sd_event_source *timer;
        bool is_logged_in;
        int mails;
        SmtpReply reply; /* the last one while connecting */

        Exchange *exchange; /* the mail being sent; NULL while idle, when the members below are unused */
        const Channel *channel;
        Text token;
        MonoTime deadline;
        Dialogue dialogue;
        Text unsent;
} SmtpSession;

struct SmtpPool {
        sd_event *event;
        SmtpDone done;
        Multi *multi;
        SmtpSession *sessions[SESSIONS_MAX];
        size_t session_count;
};

static void session_connect(SmtpSession *s);

static void session_timer_set(SmtpSession *s, MonoTime at)
{
        must(sd_event_source_set_time(s->timer, (uint64_t)at.us) >= 0);
        must(sd_event_source_set_enabled(s->timer, SD_EVENT_ONESHOT) >= 0);
}

/* Sends QUIT without waiting for the reply. */
static void session_disconnect(SmtpSession *s)
{
        static const char QUIT[] = "QUIT\r\n";
        size_t sent;
        if (s->socket)
                (void)curl_easy_send(s->easy.handle, QUIT, sizeof(QUIT) - 1, &sent);
        s->socket = sd_event_source_disable_unref(s->socket);
        multi_remove(s->pool->multi, s->easy.handle);
        curl_easy_cleanup(steal(s->easy.handle));
        s->mails = 0;
}

static void session_free(SmtpSession *s)
{
        SmtpPool *pool = s->pool;
        size_t i = 0;
        while (pool->sessions[i] != s)
                i++;
        pool->sessions[i] = pool->sessions[--pool->session_count];
        session_disconnect(s);
        (void)sd_event_source_disable_unref(s->timer);
        free(s);
}

/* ---- sending ---------------------------------------------------------------------------------------------------- */

static void session_update_socket_events(SmtpSession *s)
{
        must(sd_event_source_set_io_events(s->socket, s->unsent.len > 0 ? EPOLLIN | EPOLLOUT : EPOLLIN) >= 0);
}

static void session_finish_exchange(SmtpSession *s, Reply reply)
{
        SmtpDone done = s->pool->done;
        Exchange *x = steal(s->exchange);
        reply.line = arena_text(x->arena, reply.line);
        reply.was_greeted = s->socket != NULL;
        reply.was_logged_in = s->is_logged_in;
        if (s->dialogue.state == DIALOGUE_ACCEPTED && ++s->mails < MAILS_PER_SESSION_MAX) {
                s->unsent = TEXT_NONE;
                session_update_socket_events(s);
                session_timer_set(s, mono_add(clock_mono(), span_times(SPAN_SECOND, IDLE_SECONDS)));
        } else {
                session_free(s);
        }
        done(x, reply);
}

static void session_fail(SmtpSession *s, Fault fault)
{
        session_finish_exchange(s, (Reply){ .fault = fault,
                                            .was_sent = s->unsent.len == 0 && s->dialogue.steps == DIALOGUE_END,
                                            .is_of_recipient = s->dialogue.steps >= DIALOGUE_RCPT });
}

/* Sends s->unsent. Returns CURLE_AGAIN if a part of it could not be sent yet. */
static CURLcode session_write(SmtpSession *s)
{
        CURLcode code = CURLE_OK;
        while (code == CURLE_OK && s->unsent.len > 0) {
                size_t sent = 0;
                code = curl_easy_send(s->easy.handle, s->unsent.data, s->unsent.len, &sent);
                s->unsent = text_from_offset(s->unsent, sent);
        }
        return code;
}

static CURLcode session_read(SmtpSession *s)
{
        char bytes[READ_BYTES];
        size_t count = 0;
        CURLcode code = curl_easy_recv(s->easy.handle, bytes, sizeof(bytes), &count);
        if (code != CURLE_OK)
                return code;
        if (count == 0)
                return CURLE_GOT_NOTHING;
        int steps = s->dialogue.steps;
        if (dialogue_hear(&s->dialogue, (Text){ bytes, count }) && s->dialogue.steps > steps)
                s->unsent = s->dialogue.say;
        return CURLE_OK;
}

static void session_continue(SmtpSession *s)
{
        const Dialogue *d = &s->dialogue;
        CURLcode code = CURLE_OK;
        while (code == CURLE_OK && !dialogue_is_over(d)) {
                code = session_write(s);
                if (code == CURLE_OK)
                        code = session_read(s);
        }
        /* The server may close an idle connection just as it is reused. */
        bool is_stale = s->mails > 0 && d->steps == 0 && (d->status == 0 || d->status == STATUS_CLOSING);
        if (code == CURLE_AGAIN) {
                session_update_socket_events(s);
        } else if (d->state == DIALOGUE_GARBAGE) {
                session_fail(s, FAULT_GARBAGE);
        } else if (is_stale) {
                session_disconnect(s);
                session_connect(s);
        } else if (code != CURLE_OK) {
                session_fail(s, FAULT_LOST);
        } else {
                session_finish_exchange(s, (Reply){ .status = d->status,
                                                    .line = dialogue_line(d),
                                                    .is_of_sender = d->steps == DIALOGUE_MAIL,
                                                    .is_of_recipient = d->steps == DIALOGUE_RCPT,
                                                    .is_of_content = d->steps == DIALOGUE_END });
        }
}

static int on_socket(sd_event_source *source UNUSED, int fd UNUSED, uint32_t events UNUSED, void *userdata)
{
        SmtpSession *s = userdata;
        if (s->exchange)
                session_continue(s);
        else
                session_free(s); /* a server writes to an idle client only to close the connection */
        return 0;
}

static int on_timer(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        SmtpSession *s = userdata;
        if (s->exchange)
                session_fail(s, FAULT_TIMEOUT);
        else
                session_free(s);
        return 0;
}

static void session_begin_mail(SmtpSession *s)
{
        const Exchange *x = s->exchange;
        dialogue_begin(&s->dialogue, x->from, x->to, x->body, x->arena);
        s->unsent = s->dialogue.say;
        session_timer_set(s, s->deadline);
        (void)session_write(s); /* an error makes the socket ready, and is handled from the loop */
        session_update_socket_events(s);
}

/* ---- connecting ------------------------------------------------------------------------------------------------- */

static size_t on_reply_line(char *bytes, size_t one UNUSED, size_t count, void *userdata)
{
        SmtpSession *s = userdata;
        Text line = text_trim((Text){ bytes, count });
        s->is_logged_in |= text_starts(line, TEXT("235"));
        smtp_reply_add_line(&s->reply, line);
        return count;
}

static Reply connect_failure_reply(const SmtpSession *s, CURLcode code)
{
        long status = 0;
        Reply reply = easy_failure_reply(&s->easy, code, s->exchange->arena);
        if (reply.fault == FAULT_PROXY)
                return reply;
        reply.line = smtp_reply_text(&s->reply);
        if (curl_easy_getinfo(s->easy.handle, CURLINFO_RESPONSE_CODE, &status) != CURLE_OK || status < 400)
                return reply;
        reply.status = (int)status;
        if (reply.fault == FAULT_LOST || reply.fault == FAULT_GARBAGE || reply.fault == FAULT_OTHER)
                reply.fault = FAULT_NONE; /* the server's reply is the explanation */
        return reply;
}

static void on_connected(void *userdata, CURLcode code)
{
        SmtpSession *s = userdata;
        curl_socket_t fd = CURL_SOCKET_BAD;
        if (code == CURLE_OK)
                code = curl_easy_getinfo(s->easy.handle, CURLINFO_ACTIVESOCKET, &fd);
        if (code == CURLE_OK &&
            (fd == CURL_SOCKET_BAD || sd_event_add_io(s->pool->event, &s->socket, fd, EPOLLIN, on_socket, s) < 0))
                code = CURLE_RECV_ERROR;
        if (code != CURLE_OK)
                session_finish_exchange(s, connect_failure_reply(s, code));
        else if (s->exchange->only_connects)
                session_finish_exchange(s, (Reply){ 0 });
        else
                session_begin_mail(s);
}

/* A local relay's certificate is usually self-signed, and not issued for "localhost". Verifying it protects nothing if
 * the channel would also send without TLS. */
static bool channel_skips_certificate_check(const Channel *channel)
{
        Network address;
        const bool is_tls_optional = channel->tls == MAIL_TLS_OPPORTUNISTIC && text_starts(channel->url, TEXT("smtp:"));
        if (!is_tls_optional || channel->ca_file.len > 0)
                return false;
        return url_direct_ip_address(channel->proxy, channel->url, &address) && network_is_loopback(&address);
}

static void session_connect(SmtpSession *s)
{
        static const long TLS[] = { [MAIL_TLS_REQUIRED] = CURLUSESSL_ALL,
                                    [MAIL_TLS_OPPORTUNISTIC] = CURLUSESSL_TRY,
                                    [MAIL_TLS_NONE] = CURLUSESSL_NONE };
        const Channel *channel = s->channel;
        Arena *arena = s->exchange->arena;
        const HttpRequest to = {
                .url = arena_textf(arena, TEXT_F "/" TEXT_F, TEXT_ARG(url_origin(channel->url)),
                                   TEXT_ARG(channel->ehlo)),
                .ca_file = channel->ca_file,
                .proxy = channel->proxy,
                .allows_private_network = true, /* a local relay is the usual case */
                .timeout = channel->timeout,
        };
        easy_prepare(&s->easy, &to, arena);
        CURL *e = s->easy.handle;
        EASY_SET(e, CURLOPT_CONNECT_ONLY, 1L);
        EASY_SET(e, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
        EASY_SET(e, CURLOPT_USE_SSL, TLS[channel->tls]);
        if (channel_skips_certificate_check(channel)) {
                EASY_SET(e, CURLOPT_SSL_VERIFYPEER, 0L);
                EASY_SET(e, CURLOPT_SSL_VERIFYHOST, 0L);
        }
        EASY_SET(e, CURLOPT_HEADERFUNCTION, on_reply_line);
        EASY_SET(e, CURLOPT_HEADERDATA, s);
        EASY_SET(e, CURLOPT_USERNAME, channel->user.data);
        EASY_SET(e, CURLOPT_PASSWORD, channel->password.value.data);
        if (s->token.data) {
                EASY_SET(e, CURLOPT_XOAUTH2_BEARER, s->token.data);
                EASY_SET(e, CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2");
        }
        multi_add(s->pool->multi, e, s);
}

/* ---- the pool --------------------------------------------------------------------------------------------------- */

static uint64_t settings_hash(const Channel *c, Text token)
{
        const Text parts[] = {
                c->url, c->user, c->password.value, token, c->ca_file, c->ehlo, c->proxy ? c->proxy->url : TEXT_NONE
        };
        uint64_t hash = c->tls;
        for (size_t i = 0; i < COUNT_OF(parts); i++)
                hash = hash * 31 + text_hash(parts[i]);
        return hash;
}

/* Returns an idle session with these settings, or a new one, for which it may close another idle session. Returns
 * NULL if the account or the pool has no connection to spare. */
static SmtpSession *session_acquire(SmtpPool *pool, const Channel *channel, Text token)
{
        const Channel *limits = channel->original ? channel->original : channel;
        const uint64_t account = text_hash(limits->target) * 31 + text_hash(channel->user);
        const uint64_t settings = settings_hash(channel, token);
        SmtpSession *idle = NULL, *idle_of_account = NULL;
        int connections = 0;
        for (size_t i = 0; i < pool->session_count; i++) {
                SmtpSession *s = pool->sessions[i];
                connections += s->account == account;
                if (s->exchange)
                        continue;
                if (s->settings == settings)
                        return s;
                idle = s;
                idle_of_account = s->account == account ? s : idle_of_account;
        }
        bool is_account_full = channel->user.data && limits->in_flight > 0 && connections >= limits->in_flight;
        if (is_account_full || pool->session_count == SESSIONS_MAX) {
                SmtpSession *evicted = is_account_full ? idle_of_account : idle;
                if (!evicted)
                        return NULL;
                session_free(evicted);
        }
        SmtpSession *s = pool->sessions[pool->session_count++] = calloc(1, sizeof(*s));
        must(s != NULL);
        *s = (SmtpSession){ .pool = pool, .account = account, .settings = settings };
        must(sd_event_add_time(pool->event, &s->timer, CLOCK_MONOTONIC, UINT64_MAX, 0, on_timer, s) >= 0);
        return s;
}

bool smtp_start(SmtpPool *pool, const Channel *channel, Text token, Exchange *x)
{
        SmtpSession *s = session_acquire(pool, channel, token);
        if (!s)
                return false;
        s->exchange = x;
        s->channel = channel;
        s->token = token;
        s->deadline = mono_add(clock_mono(), channel->timeout);
        if (s->socket)
                session_begin_mail(s);
        else
                session_connect(s);
        return true;
}

int smtp_pool_new(sd_event *event, SmtpDone done, SmtpPool **ret)
{
        Multi *multi;
        /* The limit is generous, so that libcurl never evicts a session's connection. */
        int r = multi_new(event, 2L * SESSIONS_MAX, on_connected, &multi);
        if (r < 0)
                return r;
        SmtpPool *pool = calloc(1, sizeof(*pool));
        must(pool != NULL);
        *pool = (SmtpPool){ .event = event, .done = done, .multi = multi };
        *ret = pool;
        return 0;
}

SmtpPool *smtp_pool_free(SmtpPool *pool)
{
        if (!pool)
                return NULL;
        for (size_t i = pool->session_count; i > 0; i--)
                session_free(pool->sessions[i - 1]);
        (void)multi_free(pool->multi);
        free(pool);
        return NULL;
}
