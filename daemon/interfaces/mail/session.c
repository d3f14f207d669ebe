#include "session.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>

#include "base/base64.h"
#include "base/clock.h"
#include "deliver/oauth.h"
#include "deliver/proxy.h"
#include "text/sink.h"

enum {
        CONNECT_MS_MAX = 10 * 1000,
        LOGIN_MS_MAX = 30 * 1000, /* with connecting */
        COMMAND_SECONDS_MAX = 60,
        READ_BYTES = 16 * 1024,
        ANSWER_BYTES_MAX = 4 << 20, /* what a mail may have, or the numbers of 400,000 */
};

#define SET(easy, option, value) must(curl_easy_setopt((easy), (option), (value)) == CURLE_OK)

NoticeId mail_fault_notice(MailFault fault)
{
        return fault == MAIL_FAULT_LOGIN     ? NOTICE_INBOX_LOGIN
               : fault == MAIL_FAULT_REFUSED ? NOTICE_INBOX_REFUSED
                                             : NOTICE_INBOX_UNREACHABLE;
}

bool session_fail(ImapSession *s, MailFault fault, Text words)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Buffer shown = buffer_in(arena);
        for (size_t i = 0; i < words.len; i++) /* the text is shown in double quotes */
                buffer_put_char(&shown, words.data[i] == '"' ? '\'' : words.data[i]);
        s->fault = fault;
        (void)snprintf(s->words, sizeof(s->words), TEXT_F, TEXT_ARG(sink_log(arena, buffer_text(&shown))));
        return false;
}

void session_close(ImapSession *s)
{
        if (!s->easy)
                return;
        must(curl_multi_remove_handle(s->multi, s->easy) == CURLM_OK);
        curl_easy_cleanup(s->easy);
        must(curl_multi_cleanup(s->multi) == CURLM_OK); /* closes the connection */
        s->easy = NULL;
        s->multi = NULL;
}

static bool session_lose(ImapSession *s, Text words)
{
        session_close(s);
        return session_fail(s, MAIL_FAULT_UNREACHABLE, words);
}

/* ---- connecting ------------------------------------------------------------------------------------------------- */

/* The last one says why a login was refused: libcurl keeps that to itself. */
static size_t on_line(char *bytes, size_t one UNUSED, size_t count, void *userdata)
{
        ImapSession *s = userdata;
        Text line = text_trim((Text){ bytes, count });
        s->line_len = MIN_OF(line.len, sizeof(s->line));
        memcpy(s->line, line.data, s->line_len);
        return count;
}

/* CURLOPT_QUICK_EXIT: who ends while a name is being resolved does not wait for the resolver's thread. */
static void session_set_up(ImapSession *s, const Config *config, Text token, char error[static CURL_ERROR_SIZE])
{
        static const long TLS[] = { [MAIL_TLS_REQUIRED] = CURLUSESSL_ALL,
                                    [MAIL_TLS_OPPORTUNISTIC] = CURLUSESSL_TRY,
                                    [MAIL_TLS_NONE] = CURLUSESSL_NONE };
        const InboxAccess *access = &config->inbox;
        CURL *e = s->easy = curl_easy_init();
        s->multi = curl_multi_init();
        must(e != NULL && s->multi != NULL);
        SET(e, CURLOPT_CONNECT_ONLY, 1L);
        SET(e, CURLOPT_ERRORBUFFER, error);
        SET(e, CURLOPT_PROTOCOLS_STR, "imap,imaps");
        SET(e, CURLOPT_URL, access->imap.data);
        proxy_apply(e, config->proxy, access->imap, access->ca_file);
        SET(e, CURLOPT_NOSIGNAL, 1L);
        SET(e, CURLOPT_QUICK_EXIT, 1L);
        SET(e, CURLOPT_CONNECTTIMEOUT_MS, (long)CONNECT_MS_MAX);
        SET(e, CURLOPT_TIMEOUT_MS, (long)LOGIN_MS_MAX);
        SET(e, CURLOPT_TCP_KEEPALIVE, 1L);
        SET(e, CURLOPT_USE_SSL, TLS[access->tls]);
        SET(e, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
        SET(e, CURLOPT_HEADERFUNCTION, on_line);
        SET(e, CURLOPT_HEADERDATA, s);
        SET(e, CURLOPT_USERNAME, access->user.data);
        if (token.data) {
                SET(e, CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2");
                SET(e, CURLOPT_XOAUTH2_BEARER, token.data);
        } else {
                SET(e, CURLOPT_PASSWORD, access->password.value.data);
        }
        must(curl_multi_add_handle(s->multi, e) == CURLM_OK);
}

static CURLcode session_log_in(ImapSession *s)
{
        struct curl_waitfd stop = { .fd = s->stop, .events = CURL_WAIT_POLLIN };
        int running = 1, count;
        while (running > 0 && stop.revents == 0) {
                (void)curl_multi_perform(s->multi, &running);
                if (running > 0)
                        (void)curl_multi_poll(s->multi, &stop, 1, 1000, NULL);
        }
        CURLMsg *m = curl_multi_info_read(s->multi, &count);
        return m ? m->data.result : CURLE_ABORTED_BY_CALLBACK;
}

/* The last line is the tagged refusal, or XOAUTH2's error as a base64 challenge. If it is the OK to CAPABILITY, libcurl
 * found no mechanism to try. */
static Text login_error(const ImapSession *s, const OAuthClient *oauth, Arena *arena)
{
        Text line = { s->line, s->line_len }, tag = TEXT_NONE;
        (void)text_split(&line, ' ', &tag);
        if (text_starts(line, TEXT("OK")))
                return oauth ? TEXT("the server does not offer XOAUTH2")
                             : TEXT("the server offers no password login; it may require inbox.oauth");
        if (!oauth)
                return line.len > 0 ? line : TEXT("login denied");
        Text reply = text_is(tag, "+") ? base64_read(line, arena) : line;
        return arena_textf(arena, "the token of OAuth client " TEXT_F " was rejected (check its scope and "
                                                                      "inbox.user): " TEXT_F,
                           TEXT_ARG(oauth->name), TEXT_ARG(reply));
}

static bool session_open(ImapSession *s, const Config *config, Text token, Arena *arena)
{
        char error[CURL_ERROR_SIZE] = "";
        curl_socket_t fd = CURL_SOCKET_BAD;
        s->line_len = 0;
        session_set_up(s, config, token, error);
        CURLcode code = session_log_in(s);
        if (code == CURLE_OK)
                code = curl_easy_getinfo(s->easy, CURLINFO_ACTIVESOCKET, &fd);
        if (code == CURLE_OK && fd != CURL_SOCKET_BAD) {
                SET(s->easy, CURLOPT_ERRORBUFFER, NULL);
                s->socket = fd;
                s->commands = 0;
                return true;
        }
        Text why = proxy_error(s->easy, (int)code, config->proxy, config->inbox.imap, arena);
        notice_debug("inbox: IMAP connection failed: %s: %s", curl_easy_strerror(code), error);
        session_close(s);
        if (code == CURLE_LOGIN_DENIED)
                return session_fail(s, MAIL_FAULT_LOGIN, login_error(s, config->inbox.oauth, arena));
        return session_fail(s, MAIL_FAULT_UNREACHABLE,
                            why.data ? why : text_from(error[0] ? error : curl_easy_strerror(code)));
}

/* A rejected token is replaced once. */
bool session_connect(ImapSession *s, const Config *config)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const OAuthClient *oauth = config->inbox.oauth;
        for (bool is_retry = false;; is_retry = true) {
                OAuthToken token = { 0 };
                int r = oauth ? oauth_token(oauth, &s->is_cancelled, arena, &token) : 0;
                if (r < 0)
                        return session_fail(s, r == -EACCES ? MAIL_FAULT_LOGIN : MAIL_FAULT_UNREACHABLE, token.error);
                if (session_open(s, config, token.value, arena))
                        return true;
                if (!oauth || is_retry || s->fault != MAIL_FAULT_LOGIN)
                        return false;
                oauth_reject(oauth, token.value);
        }
}

/* ---- commands --------------------------------------------------------------------------------------------------- */

static bool session_wait(const ImapSession *s, short events, MonoTime until)
{
        struct pollfd files[] = { { .fd = s->socket, .events = events }, { .fd = s->stop, .events = POLLIN } };
        int64_t left_ms = mono_since(until, clock_mono()).us / 1000;
        return left_ms > 0 && poll(files, COUNT_OF(files), (int)left_ms) > 0 && files[1].revents == 0;
}

static bool session_say(ImapSession *s, Text say, MonoTime until)
{
        while (say.len > 0) {
                size_t sent = 0;
                CURLcode code = curl_easy_send(s->easy, say.data, say.len, &sent);
                if (code != CURLE_OK && (code != CURLE_AGAIN || !session_wait(s, POLLOUT, until)))
                        return false;
                say = text_from_offset(say, sent);
        }
        return true;
}

/* More of the answer; false: there is no more. */
static bool session_hear(ImapSession *s, Buffer *b, MonoTime until)
{
        for (;;) {
                size_t count = 0;
                CURLcode code = curl_easy_recv(s->easy, buffer_room(b, READ_BYTES), READ_BYTES, &count);
                b->len += count;
                if (code != CURLE_AGAIN)
                        return code == CURLE_OK && count > 0;
                if (!session_wait(s, POLLIN, until))
                        return false;
        }
}

/* What was read may have moved while it grew, so places in it are counted from its begin. */
static bool session_listen(ImapSession *s, Text tag, Arena *arena, MonoTime until, ImapAnswer *ret)
{
        Buffer b = buffer_in(arena);
        size_t lines_len = 0;
        while (b.len < ANSWER_BYTES_MAX && session_hear(s, &b, until)) {
                Text rest = text_from_offset((Text){ b.data, b.len }, lines_len), how;
                ImapLine line;
                while (imap_next(&rest, &line)) {
                        if (imap_is_end(line.words, tag, &how, &ret->why)) {
                                ret->lines = (Text){ b.data, lines_len };
                                ret->is_ok = text_is_in_any_case(how, "OK");
                                return true;
                        }
                        lines_len = b.len - rest.len;
                }
        }
        return false;
}

bool session_ask(ImapSession *s, Arena *arena, ImapAnswer *ret, const char *format, ...)
{
        MonoTime until = mono_add(clock_mono(), span_times(SPAN_SECOND, COMMAND_SECONDS_MAX));
        va_list arguments;
        va_start(arguments, format);
        Text command = arena_textv(arena, format, arguments), tag = arena_textf(arena, "c%u", ++s->commands);
        va_end(arguments);
        Text say = arena_textf(arena, TEXT_F " " TEXT_F "\r\n", TEXT_ARG(tag), TEXT_ARG(command));
        if (session_say(s, say, until) && session_listen(s, tag, arena, until, ret))
                return true;
        return session_lose(s, TEXT("the connection was lost, or no reply came within a minute"));
}
