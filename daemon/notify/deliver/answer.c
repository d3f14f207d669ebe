#include "deliver/answer.h"

#include <curl/curl.h>
#include <stdio.h>
#include <time.h>

#include "base/base64.h"
#include "config/outbound.h"
#include "config/syntax.h"
#include "deliver/mail_blame.h"
#include "deliver/refusal.h"
#include "deliver/reply_rule.h"
#include "text/sink.h"
#include "text/url.h"

/* Without half of a character at the end. */
static void words_keep(char to[static FATE_DETAIL_BYTES], Text words)
{
        Text kept = text_cut(words, FATE_DETAIL_BYTES - 1);
        *(char *)mempcpy(to, kept.data ?: "", kept.len) = '\0';
}

Text secret_hide(Text secret, Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        const char *at;
        while (secret.len > 0 && text.len > 0 && (at = memmem(text.data, text.len, secret.data, secret.len)) != NULL) {
                buffer_put(&b, (Text){ text.data, (size_t)(at - text.data) });
                buffer_put_literal(&b, "***");
                text = text_from_offset(text, (size_t)(at - text.data) + secret.len);
        }
        if (b.len == 0)
                return text;
        buffer_put(&b, text);
        return buffer_text(&b);
}

Text secrets_hide(const Channel *channel, Text text, Arena *arena)
{
        text = secret_hide(channel->secret.value, text, arena);
        text = secret_hide(channel->token.value, text, arena);
        text = secret_hide(channel->app_token.value, text, arena);
        text = secret_hide(channel->password.value, text, arena);
        return channel->is_smtp ? text : secret_hide(channel->url, text, arena);
}

/* Hides the pieces of a request part that are long enough to be a key. */
static Text pieces_hide(Text part, const char *separators, size_t bytes_min, Text text, Arena *arena)
{
        for (size_t start = 0, end = 0; end <= part.len; end++) {
                if (end < part.len && !strchr(separators, part.data[end]))
                        continue;
                if (end - start >= bytes_min)
                        text = secret_hide((Text){ part.data + start, end - start }, text, arena);
                start = end + 1;
        }
        return text;
}

enum {
        KEY_BYTES_MIN = 8,
        PATH_KEY_BYTES_MIN = 17, /* shorter segments are usually words */
};

/* The names of parameters stay, because errors refer to them, unless a digit suggests that the name is a key. */
static Text query_hide(Text query, Text text, Arena *arena)
{
        for (Text parameter, name; text_split(&query, '&', &parameter);) {
                (void)text_split(&parameter, '=', &name);
                if (strpbrk(arena_join(arena, name).data, "0123456789"))
                        text = pieces_hide(name, "=", KEY_BYTES_MIN, text, arena);
                const Text value = arena_text(arena, parameter.len > 1 ? parameter : name);
                text = pieces_hide(value, "=", KEY_BYTES_MIN, text, arena);
                text = pieces_hide(url_unescape(arena, value), "=", KEY_BYTES_MIN, text, arena);
        }
        return text;
}

Text request_secrets_hide(const Channel *channel, Text text, Arena *arena)
{
        text = secrets_hide(channel, text, arena);
        Text rest = text_from_offset(channel->url, url_origin(channel->url).len), part, name;
        for (bool is_path = true; !channel->driver->is_mail && text_split(&rest, '?', &part); is_path = false) {
                if (part.len >= KEY_BYTES_MIN)
                        text = secret_hide(part, text, arena);
                text = is_path ? pieces_hide(part, "/", PATH_KEY_BYTES_MIN, text, arena) : query_hide(part, text, arena);
        }
        for (rest = channel->headers; text_split(&rest, '\n', &part);)
                if (text_split(&part, ' ', &name) && part.len > KEY_BYTES_MIN)
                        text = pieces_hide(part, " \r=,\"", KEY_BYTES_MIN, secret_hide(text_trim(part), text, arena),
                                           arena);
        Buffer login = buffer_in(arena);
        if (channel->user.data)
                base64_put(&login, arena_join(arena, channel->user, TEXT(":"), channel->password.value));
        return secret_hide(buffer_text(&login), text, arena);
}

/* What another system wrote, fit for one line of a log. */
static Text outside(const Channel *channel, Arena *arena, Text text)
{
        enum {
                OUTSIDE_BYTES = 160
        };
        text = secrets_hide(channel, text, arena);
        return sink_log(arena, (Text){ text.data, MIN_OF(text.len, (size_t)OUTSIDE_BYTES) });
}

/* --- Retry-After --- */

bool http_date_parse(Text text, WallTime *ret)
{
        char date[64];
        if (text.len >= sizeof(date))
                return false;
        (void)snprintf(date, sizeof(date), TEXT_F, TEXT_ARG(text));
        const time_t seconds = curl_getdate(date, NULL);
        if (seconds == -1 || seconds > INT64_MAX / 1000000 || seconds < INT64_MIN / 1000000)
                return false;
        *ret = (WallTime){ (int64_t)seconds * 1000000 };
        return true;
}

bool retry_after_parse(Text text, WallTime now, Span *ret)
{
        WallTime at;
        int64_t seconds;
        Text value = text_trim(text);
        Span asked = RETRY_AFTER_MAX;
        size_t digits = 0;
        while (digits < value.len && char_is_digit(value.data[digits]))
                digits++;
        if (digits > 0 && digits == value.len) {
                /* More digits than a number holds are still only a long time. */
                if (text_integer(value, &seconds) && seconds < asked.us / 1000000)
                        asked = span_times(SPAN_SECOND, seconds);
        } else if (http_date_parse(value, &at)) {
                int64_t us = MAX_OF(at.us, now.us) - now.us;
                asked.us = MIN_OF(us, asked.us);
        } else {
                return false;
        }
        *ret = asked;
        return true;
}

/* --- nothing came --- */

static Text timeout_words(const Reply *a, const Channel *channel, Arena *arena)
{
        long long seconds = (a->took.us + 500000) / 1000000;
        if (a->was_greeted)
                return arena_textf(arena, "no reply within %lld s%s", seconds,
                                   a->was_sent ? DETAIL_MAY_HAVE_ARRIVED : "");
        return arena_textf(arena, "no connection within %lld s (timeout of channel \"" TEXT_F "\": %lld s)", seconds,
                           TEXT_ARG(channel->name), (long long)channel->timeout.us / 1000000);
}

static Text url_words(const Channel *channel, Arena *arena)
{
        if (channel->is_smtp || !text_starts(channel->url, TEXT("http:")))
                return arena_textf(arena, "the URL of channel \"" TEXT_F "\" is not valid", TEXT_ARG(channel->name));
        return arena_textf(arena,
                           "only https is allowed; set plain_http = true in channel \"" TEXT_F "\" to allow http",
                           TEXT_ARG(channel->name));
}

static Text connect_words(Text reason, Arena *arena)
{
        char first = reason.len > 0 ? char_lower(reason.data[0]) : '?';
        Text rest = reason.len > 0 ? text_from_offset(reason, 1) : reason;
        return arena_textf(arena, "could not connect: %c" TEXT_F, first, TEXT_ARG(rest));
}

static Text no_tls_words(const Reply *a, const Channel *channel, Arena *arena)
{
        if (a->status >= 400 && a->status < 500)
                return arena_textf(arena, "%d TLS is temporarily unavailable on the mail server", a->status);
        return arena_textf(arena,
                           "the mail server does not offer TLS, which channel \"" TEXT_F
                           "\" requires; set tls = \"opportunistic\" to allow unencrypted delivery",
                           TEXT_ARG(channel->name));
}

static Text login_advice(const Channel *channel, Arena *arena)
{
        if (channel->oauth)
                return arena_textf(arena, "check the scope and permissions of OAuth client \"" TEXT_F "\"",
                                   TEXT_ARG(channel->oauth->name));
        const char *options = channel->user.data          ? "the user and password"
                              : channel->token.value.data ? "the token"
                                                          : "the credentials";
        return arena_textf(arena, "check %s of channel \"" TEXT_F "\"", options, TEXT_ARG(channel->name));
}

static Text login_words(const Reply *a, const Channel *channel, Arena *arena)
{
        if (a->status >= 400 && a->status < 500)
                return arena_textf(arena, "%d authentication is temporarily unavailable on the mail server", a->status);
        if (text_starts(a->line, TEXT("250"))) /* still the reply to EHLO */
                return channel->oauth
                               ? TEXT("authentication failed: the mail server does not offer XOAUTH2")
                               : TEXT("authentication failed: the mail server offers no password login; set oauth");
        /* Gmail explains a refused token in a challenge. */
        Text line = text_starts(a->line, TEXT("334 ")) ? base64_read(text_from_offset(a->line, 4), arena) : a->line;
        return arena_join(arena, TEXT("authentication failed: "), login_advice(channel, arena), TEXT(": "),
                          outside(channel, arena, line));
}

static Text fault_words(const Reply *a, const Channel *channel, Arena *arena)
{
        Text reason = outside(channel, arena, a->reason);
        switch (a->fault) {
        case FAULT_URL:
                return url_words(channel, arena);
        case FAULT_PRIVATE:
                return arena_textf(arena,
                                   "address " TEXT_F
                                   " is private; set private_network = true to allow it",
                                   TEXT_ARG(reason));
        case FAULT_NAME:
                return arena_textf(arena, "could not resolve the host name of channel \"" TEXT_F "\"",
                                   TEXT_ARG(channel->name));
        case FAULT_CONNECT:
                return connect_words(reason, arena);
        case FAULT_PROXY:
        case FAULT_TOKEN:
                return text_has_control(a->reason) ? reason : a->reason; /* our own sentence */
        case FAULT_TLS:
                return arena_textf(arena, "TLS failed: " TEXT_F, TEXT_ARG(reason));
        case FAULT_NO_TLS:
                return no_tls_words(a, channel, arena);
        case FAULT_LOGIN:
                return login_words(a, channel, arena);
        case FAULT_TIMEOUT:
                return timeout_words(a, channel, arena);
        case FAULT_LOST:
                return arena_textf(arena, "the connection was lost before a reply%s",
                                   a->was_sent ? DETAIL_MAY_HAVE_ARRIVED : "");
        case FAULT_GARBAGE:
                return channel->is_smtp ? TEXT("the reply is not SMTP") : TEXT("the reply is not HTTP");
        case FAULT_OTHER:
                return arena_textf(arena, "could not send: " TEXT_F, TEXT_ARG(reason));
        case FAULT_NONE:
        case FAULT_MAX:
        default:
                must(false);
        }
}

/* --- HTTP --- */

static FateKind class_of_http(int status)
{
        if (status >= 200 && status < 300)
                return FATE_ACCEPTED;
        if (status == 410)
                return FATE_GONE;
        if (status == 408 || status == 425 || status == 429 || status >= 500)
                return FATE_TEMPORARY;
        return FATE_PERMANENT;
}

static Text status_words(const Reply *a, const Channel *channel, Arena *arena, const Fate *result)
{
        if (a->status >= 300 && a->status < 400)
                return arena_textf(arena,
                                   "HTTP %d: redirects are not followed; set the url of channel \"" TEXT_F "\" to the final address",
                                   a->status, TEXT_ARG(channel->name));
        if (result->retry_after.us > 0 && result->kind == FATE_TEMPORARY)
                return arena_textf(arena, "HTTP %d, retry after %lld s", a->status,
                                   (long long)result->retry_after.us / 1000000);
        Buffer b = buffer_in(arena);
        buffer_put_literal(&b, "HTTP ");
        buffer_put_integer(&b, a->status);
        return buffer_text(&b);
}

static void scope_apply(RefusalScope scope, Fate *result)
{
        if (scope == REFUSAL_UNKNOWN)
                return;
        result->kind = scope == REFUSAL_MESSAGE     ? FATE_PERMANENT
                       : scope == REFUSAL_RECIPIENT ? FATE_GONE
                                                    : FATE_TEMPORARY;
        result->is_of_target = result->kind == FATE_TEMPORARY;
        result->is_blocking = scope == REFUSAL_ACCOUNT;
        result->is_ambiguous = result->is_rejection = false;
}

/* These statuses blame the message. Any other 3xx or 4xx may come from a proxy, or from a deployment in progress. */
static bool is_final_refusal(int status)
{
        return status == 400 || status == 413 || status == 414 || status == 415 || status == 422;
}

static bool is_html_page(Text body)
{
        body = text_trim(text_without_bom(body));
        const char *start = body.len > 0 && body.data[0] == '<' ? body.data : NULL;
        for (const char *at = start; at && at + 5 <= start + MIN_OF(body.len, (size_t)512); at++)
                for (Text rest = TEXT("<html|<head>|<body|<form|<!doctype html"), tag; text_split(&rest, '|', &tag);)
                        if (tag.len <= body.len - (size_t)(at - start) && strncasecmp(at, tag.data, tag.len) == 0)
                                return true;
        return false;
}

static void rule_apply(const ReplyRule *rule, const Reply *a, const Channel *channel, Arena *arena, Fate *result)
{
        static const RefusalScope SCOPES[MEANS_MAX] = { [MEANS_UNSUBSCRIBED] = REFUSAL_RECIPIENT,
                                                        [MEANS_INVALID] = REFUSAL_RECIPIENT,
                                                        [MEANS_BLOCKED] = REFUSAL_ACCOUNT };
        const ReplyMeaning means = rule->means;
        result->kind = means == MEANS_ACCEPTED ? FATE_ACCEPTED : means == MEANS_RETRY ? FATE_TEMPORARY : FATE_PERMANENT;
        result->is_ambiguous = means == MEANS_RETRY && result->retry_after.us == 0;
        result->blame = means == MEANS_UNSUBSCRIBED ? BLAME_UNSUBSCRIBED
                        : means == MEANS_INVALID    ? BLAME_ADDRESS
                                                    : BLAME_UNKNOWN;
        scope_apply(SCOPES[means], result);
        const Text text = means == MEANS_ACCEPTED ? TEXT_NONE : refusal_of_http(a, channel, arena).text;
        if (text.len > 0)
                words_keep(result->said, arena_join(arena, rule->detail, TEXT(": "),
                                                    outside(channel, arena, request_secrets_hide(channel, text, arena))));
}

static Text http_judge(const Reply *a, const Channel *channel, Arena *arena, Fate *result)
{
        const ReplyRule *rule = reply_rule_find(channel->replies, a, arena);
        if (rule) {
                rule_apply(rule, a, channel, arena, result);
                return rule->detail;
        }
        result->kind = class_of_http(a->status);
        Text reason =
                channel->driver->read_answer ? channel->driver->read_answer(a, channel, arena, result) : TEXT_NONE;
        Text detail = reason.data ? reason : status_words(a, channel, arena, result);
        if (result->is_blocking) { /* The driver has found a fault in the channel's settings. */
                scope_apply(REFUSAL_ACCOUNT, result);
                return detail;
        }
        result->is_page = result->kind == FATE_ACCEPTED && is_html_page(a->body);
        if (result->is_page && channel->is_sync) { /* it may be an erasure, and repeating it is harmless */
                result->kind = FATE_TEMPORARY;
                result->is_ambiguous = true;
                result->is_page = false;
                return arena_textf(arena, "HTTP %d with an HTML page, possibly from a sign-in proxy; if this reply "
                                          "is normal for the receiver, accept it in the channel's replies option", a->status);
        }
        if (result->is_page)
                return arena_textf(arena, "HTTP %d; WARNING: the reply is an HTML page, possibly from a sign-in "
                                          "proxy", a->status);
        if (result->kind == FATE_ACCEPTED)
                return detail;
        Refusal refusal = refusal_of_http(a, channel, arena);
        bool asks_to_wait = a->status == 429 || result->retry_after.us > 0;
        if (result->kind == FATE_PERMANENT && !reason.data && !is_final_refusal(a->status)) {
                result->kind = FATE_TEMPORARY;
                result->is_rejection = !asks_to_wait;
        }
        result->is_ambiguous = result->kind == FATE_TEMPORARY && !asks_to_wait;
        scope_apply(refusal.scope, result);
        if (refusal.code.len > 0 && !asks_to_wait)
                detail = arena_textf(arena, "HTTP %d %s", a->status, outside(channel, arena, refusal.code).data);
        if (result->is_blocking && (a->status == 401 || a->status == 403))
                detail = arena_join(arena, detail, TEXT(" ("), login_advice(channel, arena), TEXT(")"));
        if (refusal.text.len > 0 && !text_ends(detail, refusal.text))
                words_keep(result->said,
                           arena_join(arena, detail, TEXT(": "),
                                      outside(channel, arena, request_secrets_hide(channel, refusal.text, arena))));
        return detail;
}

/* --- mail --- */

/* Who we are to the mail server, and how we came, is a matter of our configuration, not of the address. */
static bool is_about_us(const Reply *a)
{
        return a->status == 530 || a->status == 534 || a->status == 535 || a->status == 538 || !a->was_greeted;
}

/* Of a temporary refusal only a recipient's is known to pass, or not to matter to the others. */
static void mail_blame_apply(const Reply *a, Text code, Arena *arena, Fate *result)
{
        Blame blame = mail_blame(code, a->line, a->is_of_recipient, arena);
        if (blame == BLAME_ADDRESS && a->status == 554 &&
            !a->is_of_recipient) /* the transaction has failed as a whole */
                blame = BLAME_MAILBOX;
        if (a->is_of_sender && !blame_is_ours(blame)) /* The server does not know the recipient yet. */
                blame = BLAME_SENDER;
        if (result->kind == FATE_PERMANENT) {
                result->blame = blame;
                result->kind = blame == BLAME_ADDRESS ? FATE_GONE : FATE_PERMANENT;
        } else if (a->is_of_recipient && !blame_is_ours(blame) && !text_starts(code, TEXT("4.3."))) {
                result->blame = BLAME_MAILBOX;
        }
}

/* Who does not know us yet ("greylisting") asks us to come back later without saying when: it is minutes, not seconds.
 * A password does not become right by being tried again, but accounts are locked for that. */
static bool mail_can_wait(const Reply *a, const Channel *channel)
{
        bool is_later = a->status >= 450 && a->status <= 452 && a->fault == FAULT_NONE && a->was_greeted;
        bool is_login = a->fault == FAULT_LOGIN || (a->status >= 500 && a->fault != FAULT_PROXY && is_about_us(a));
        return is_later || (is_login && !channel->oauth);
}

/* What the server says of this message may repeat the address or the text: its codes are said in our words. "" if it
 * gave none of RFC 3463; *ret_code is then empty. */
static const char *mail_words(Text line, Text *ret_code)
{
        static const struct {
                const char *code, *words;
        } WORDS[] = {
                { "1.1", "no such mailbox" },
                { "1.2", "no such mail domain" },
                { "1.3", "the address is malformed" },
                { "1.6", "the mailbox has moved" },
                { "1.8", "the sender is unknown or blocked" },
                { "1.10", "no such recipient, or the domain does not accept email" },
                { "2.1", "the mailbox is disabled" },
                { "2.2", "the mailbox is full" },
                { "2.252", "not allowed to send as this address; check from and envelope_from" },
                { "2.3", "the message is too large for the mailbox" },
                { "3.1", "the mail server is full" },
                { "3.2", "the mail server is not accepting email" },
                { "3.4", "the message is too large for the mail server" },
                { "4.1", "no reply from the next host" },
                { "4.5", "sending quota exceeded or server congested" },
                { "4.7", "the delivery time has expired" },
                { "7.1", "rejected by the server's policy" },
                { "7.26", "not authenticated (SPF, DKIM)" },
        };
        static const char *const CLASSES[] = { "",
                                               "",
                                               "mailbox error",
                                               "mail server error",
                                               "network or routing error",
                                               "SMTP protocol error",
                                               "content error",
                                               "policy error" };
        Text rest = text_from_offset(line, MIN_OF(line.len, (size_t)4));
        *ret_code = TEXT_NONE;
        (void)text_split(&rest, ' ', ret_code);
        Text code = *ret_code;
        bool is_code =
                code.len >= 5 && code.len <= 8 && strspn(code.data, "0123456789.") >= code.len && code.data[1] == '.';
        if (!is_code) {
                *ret_code = code = mail_status_find(line); /* A later line may have it. */
                if (!code.data)
                        return "";
        }
        for (size_t i = 0; i < COUNT_OF(WORDS); i++)
                if (text_is(text_from_offset(code, 2), WORDS[i].code))
                        return WORDS[i].words;
        size_t class = (size_t)(code.data[2] - '0');
        return class < COUNT_OF(CLASSES) ? CLASSES[class] : "";
}

/* A 5xx that blames neither the recipient nor the content comes from the server's settings, and ends when they are
 * corrected. An unclear reply to the data may also be a filter's: see outbox/rejected_words.h. */
static void staff_refusal_apply(const Reply *a, Text code, Arena *arena, Fate *result)
{
        const MailCause cause = mail_cause(a, code, arena);
        result->is_of_content = a->is_of_content && (cause == MAIL_CAUSE_CONTENT || cause == MAIL_CAUSE_UNCLEAR);
        if (cause == MAIL_CAUSE_SENDER || cause == MAIL_CAUSE_UNCLEAR) {
                result->kind = FATE_TEMPORARY;
                result->is_rejection = true;
        }
}

/* Returns what to append to a refusal of the EHLO name, and "" for any other reply. */
static Text ehlo_advice(const Reply *a, const Channel *channel, Arena *arena)
{
        if (a->status < 400 || !mail_mentions_ehlo(a->line, arena))
                return TEXT("");
        return arena_textf(arena, "; set ehlo of channel \"" TEXT_F "\" to a full host name that the server accepts",
                           TEXT_ARG(channel->name));
}

static Text mail_judge(const Reply *a, const Channel *channel, Arena *arena, Fate *result)
{
        Text line = outside(channel, arena, a->line), code;
        const Text advice = ehlo_advice(a, channel, arena);
        result->is_of_target = a->status == 421 || is_about_us(a);
        result->kind = a->status / 100 == 2 ? FATE_ACCEPTED : a->status < 500 ? FATE_TEMPORARY : FATE_PERMANENT;
        if (a->status >= 500 && is_about_us(a)) {
                scope_apply(REFUSAL_ACCOUNT, result);
                if (advice.len > 0 && !a->was_greeted)
                        return arena_join(arena, line, advice);
                return arena_textf(arena, TEXT_F "; check user, password and tls of channel \"" TEXT_F "\"",
                                   TEXT_ARG(line), TEXT_ARG(channel->name));
        }
        const char *words = mail_words(arena_join(arena, a->line), &code);
        if (result->kind != FATE_ACCEPTED)
                scope_apply(refusal_of_smtp(a, code, arena), result);
        if (result->kind != FATE_ACCEPTED && !result->is_of_target)
                mail_blame_apply(a, code, arena, result);
        /* Mail to customers is not retried; outbox/customer_health.h reports its refusals. */
        if (result->kind == FATE_PERMANENT && !channel->original)
                staff_refusal_apply(a, code, arena, result);
        words_keep(result->said, arena_join(arena, line, advice));
        return arena_textf(arena, "SMTP %d%s" TEXT_F "%s%s%s" TEXT_F, a->status, code.len > 0 ? " " : "", TEXT_ARG(code),
                           words[0] ? ": " : "", words,
                           result->blame == BLAME_AUTHENTICATION ? blame_advice(result->blame) : "", TEXT_ARG(advice));
}

/* 500 is what one address of it does with our message. */
static bool host_fails(const Reply *a)
{
        if (a->fault == FAULT_NONE)
                return a->status == 502 || a->status == 503 || a->status == 504 || a->status == 421;
        return a->fault != FAULT_URL && a->fault != FAULT_PRIVATE && a->fault != FAULT_LOGIN;
}

static bool credential_fails(const Reply *a)
{
        return a->fault == FAULT_TOKEN || (a->fault == FAULT_LOGIN && a->status / 100 != 4) ||
               (a->fault == FAULT_PROXY && (a->status == 401 || a->status == 407));
}

void answer_judge(const Reply *answer, const Channel *channel, WallTime now, Arena *arena, Fate *ret)
{
        *ret = (Fate){ .code = answer->status, .took = answer->took, .was_repeated = answer->was_repeated };
        if (answer->retry_after.data)
                (void)retry_after_parse(answer->retry_after, now, &ret->retry_after);
        ret->is_unknown = answer->was_repeated || (answer->fault != FAULT_NONE && answer->was_sent);
        ret->is_of_target = true;
        if (channel->is_smtp && mail_can_wait(answer, channel))
                ret->retry_after = MAIL_PAUSE;
        Text detail;
        if (answer->fault != FAULT_NONE) {
                bool is_ours = answer->fault == FAULT_URL || answer->fault == FAULT_PRIVATE;
                ret->kind = is_ours ? FATE_PERMANENT : FATE_TEMPORARY;
                ret->is_blocking = credential_fails(answer);
                ret->has_timed_out = answer->fault == FAULT_TIMEOUT && answer->was_sent;
                ret->is_ambiguous = answer->was_sent || answer->is_of_recipient;
                detail = fault_words(answer, channel, arena);
        } else if (channel->is_smtp) {
                detail = mail_judge(answer, channel, arena, ret);
        } else {
                detail = http_judge(answer, channel, arena, ret);
        }
        words_keep(ret->detail, detail);
        if (ret->kind != FATE_TEMPORARY)
                ret->retry_after = SPAN_ZERO;
        ret->is_of_host = ret->kind == FATE_TEMPORARY && !ret->is_blocking && !ret->is_rejection && host_fails(answer);
}

void answer_refuse(const char *detail, const Channel *channel, Fate *ret)
{
        *ret = (Fate){ .kind = FATE_PERMANENT };
        char words[2 * FATE_DETAIL_BYTES];
        (void)snprintf(words, sizeof(words), "%s (channel \"" TEXT_F "\")", detail, TEXT_ARG(channel->name));
        words_keep(ret->detail, text_from(words));
}
