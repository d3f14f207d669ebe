#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>

#include "deliver/answer.h"
#include "deliver/dialogue.h"
#include "delivery_sample.h"

static Arena *arena;

static int set_up(void **state UNUSED)
{
        arena = arena_new(4096);
        return 0;
}

static int tear_down(void **state UNUSED)
{
        arena = arena_free(arena);
        return 0;
}

static Fate judge(const ChannelDriver *type, const Reply *answer)
{
        DeliverySample *s = delivery_sample(arena, type);
        s->channel.url = TEXT("https://crm.example.com/hook?token=hunter2");
        Fate result;
        answer_judge(answer, &s->channel, SAMPLE_NOW, arena, &result);
        return result;
}

static void retry_after_is_read_in_all_its_forms(void **state UNUSED)
{
        /* now is Fri, 20 Nov 2026 07:43:58.123 GMT */
        static const struct {
                const char *text;
                int64_t ms;
        } rows[] = {
                { "0", 0 },
                { "120", 120000 },
                { " 7\t", 7000 },
                { "3600", 3600000 },
                { "3601", 3600000 },
                { "99999999999999999999999999", 3600000 },
                { "Fri, 20 Nov 2026 07:44:58 GMT", 59877 },
                { "Friday, 20-Nov-26 07:44:58 GMT", 59877 },
                { "Fri Nov 20 07:44:58 2026", 59877 },
                { "Fri, 20 Nov 2026 08:44:58 +0100", 59877 },
                { "Fri, 20 Nov 2026 07:44:58 GMT and more", 59877 },
                { "Fri, 20 Nov 2026", 0 },
                { "Fri, 20 Nov 2026 07:00:00 GMT", 0 },
                { "Thu, 01 Jan 1970 00:00:00 GMT", 0 },
                { "Fri, 20 Nov 2099 07:00:00 GMT", 3600000 },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                Span span = { -1 };
                if (!retry_after_parse(text_from(rows[i].text), SAMPLE_NOW, &span) || span.us != rows[i].ms * 1000)
                        fail_msg("\"%s\" is %lld us", rows[i].text, (long long)span.us);
        }
}

static void what_is_no_retry_after_is_left_alone(void **state UNUSED)
{
        static const char *const bad[] = {
                "",
                "-1",
                "+1",
                "1.5",
                "soon",
                "12 seconds",
                "Fri, 99 Nov 2026 07:44:58 GMT",
                "Fri, 20 Nov 2026 07:44:58 GMTxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx",
        };
        for (size_t i = 0; i < COUNT_OF(bad); i++) {
                Span span = { -1 };
                assert_false(retry_after_parse(text_from(bad[i]), SAMPLE_NOW, &span));
                assert_int_equal(span.us, -1);
        }
        Span span;
        assert_false(retry_after_parse(TEXT_NONE, SAMPLE_NOW, &span));
}

/* A probe that only connects gets no status. */
static void a_connection_without_a_request_blocks_no_channel(void **state UNUSED)
{
        FOR_EACH_DRIVER(type)
        {
                assert_false(judge(type, &(Reply){ .was_greeted = true }).is_blocking);
        }
}

static void only_what_is_tried_again_has_to_wait(void **state UNUSED)
{
        Reply answer = { .status = 503, .retry_after = TEXT("30") };
        assert_int_equal(judge(&WEBHOOK_DRIVER, &answer).retry_after.us, 30000000);
        answer.status = 400;
        assert_int_equal(judge(&WEBHOOK_DRIVER, &answer).retry_after.us, 0);
        answer.status = 200;
        assert_int_equal(judge(&WEBHOOK_DRIVER, &answer).retry_after.us, 0);
}

static void every_fault_has_a_class_and_a_line_without_the_url(void **state UNUSED)
{
        for (Fault fault = FAULT_URL; fault < FAULT_MAX; fault++) {
                FOR_EACH_DRIVER(type)
                {
                        Reply answer = { .fault = fault, .reason = TEXT("Some \"reason\"\r\nof\x1b[31m theirs") };
                        Fate result = judge(type, &answer);
                        bool is_permanent = fault == FAULT_URL || fault == FAULT_PRIVATE;
                        assert_int_equal(result.kind, is_permanent ? FATE_PERMANENT : FATE_TEMPORARY);
                        assert_true(strlen(result.detail) > 10);
                        assert_null(strpbrk(result.detail, "\r\n\x1b"));
                        assert_null(strstr(result.detail, "hunter2"));
                }
        }
}

/* What one address answers is that address's; a host is down where nobody answers, or its gateway does. */
static void only_what_is_no_answer_speaks_of_the_host(void **state UNUSED)
{
        static const int of_host[] = { 502, 503, 504 };
        static const int of_one[] = { 200, 302, 400, 401, 403, 404, 408, 410, 421, 429, 500, 501, 507 };
        for (size_t i = 0; i < COUNT_OF(of_host); i++)
                assert_true(judge(&WEBHOOK_DRIVER, &(Reply){ .status = of_host[i] }).is_of_host);
        for (size_t i = 0; i < COUNT_OF(of_one); i++)
                assert_false(judge(&SLACK_DRIVER, &(Reply){ .status = of_one[i], .body = TEXT("no") }).is_of_host);
        for (Fault fault = FAULT_URL; fault < FAULT_MAX; fault++) {
                bool is_ours =
                        fault == FAULT_URL || fault == FAULT_PRIVATE || fault == FAULT_LOGIN || fault == FAULT_TOKEN;
                assert_int_equal(judge(&WEBHOOK_DRIVER, &(Reply){ .fault = fault }).is_of_host, !is_ours);
        }
        Reply busy = { .status = 421, .was_greeted = true, .line = TEXT("421 4.7.0 Too many connections") };
        assert_true(judge(&EMAIL_DRIVER, &busy).is_of_host);
        Reply wrong = { .status = 535, .was_greeted = true, .line = TEXT("535 5.7.8 no") };
        assert_false(judge(&EMAIL_DRIVER, &wrong).is_of_host);
}

/* A mail server's reply, in the words of real ones. */
static void each_reply_of_a_mail_server_says_when_to_come_back(void **state UNUSED)
{
        static const struct {
                const char *line;
                FateKind class;
                bool is_of_target;
                int seconds;
        } rows[] = {
                { "250 2.0.0 Ok: queued as 4711", FATE_ACCEPTED, false, 0 },
                { "450 4.2.0 Greylisted, see http://postgrey.schweikert.ch/", FATE_TEMPORARY, false, 300 },
                { "451 4.7.1 Greylisting in action, please come back later", FATE_TEMPORARY, false, 300 },
                { "452 4.2.2 mailbox full", FATE_TEMPORARY, false, 300 },
                { "452 4.3.1 Insufficient system storage", FATE_TEMPORARY, false, 300 },
                { "421 4.7.0 Too many messages", FATE_TEMPORARY, true, 0 },
                { "454 4.7.0 TLS not available due to local problem", FATE_TEMPORARY, false, 0 },
                { "530 5.7.0 Must issue a STARTTLS command first", FATE_TEMPORARY, true, 300 },
                { "535 5.7.8 Username and Password not accepted", FATE_TEMPORARY, true, 300 },
                { "550 5.1.1 <nobody@example.com>: no such user", FATE_GONE, false, 0 },
                { "550 5.1.10 the domain does not accept email (null MX)", FATE_GONE, false, 0 },
                { "551 5.1.6 user has moved", FATE_GONE, false, 0 },
                { "550 5.1.8 bad sender", FATE_TEMPORARY, true, 0 },
                { "550 5.7.1 not wanted here", FATE_TEMPORARY, false, 0 },
                { "550 no such user", FATE_TEMPORARY, false, 0 }, /* not at RCPT, so perhaps our own */
                { "552 5.2.2 mailbox full", FATE_PERMANENT, false, 0 },
                { "552 5.3.4 message too big", FATE_PERMANENT, false, 0 },
                { "554 5.7.1 looks like spam", FATE_PERMANENT, false, 0 },
                { "554 5.1.1 not at this stage", FATE_PERMANENT, false, 0 },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                Reply answer = { .was_greeted = true, .line = text_from(rows[i].line) };
                answer.status = atoi(rows[i].line);
                Fate result = judge(&EMAIL_DRIVER, &answer);
                if (result.kind != rows[i].class || result.is_unknown ||
                    result.retry_after.us != rows[i].seconds * SPAN_SECOND.us ||
                    (result.kind == FATE_TEMPORARY && result.is_of_target != rows[i].is_of_target))
                        fail_msg("%s: %s, %lld s", rows[i].line, fate_kind_text(result.kind),
                                 (long long)result.retry_after.us / 1000000);
        }
}

static void a_password_is_not_tried_every_few_seconds(void **state UNUSED)
{
        Reply answer = { .fault = FAULT_LOGIN, .status = 535 };
        Fate result = judge(&EMAIL_DRIVER, &answer);
        assert_int_equal(result.kind, FATE_TEMPORARY);
        assert_int_equal(result.retry_after.us, MAIL_PAUSE.us);
        assert_true(result.is_of_target);
        answer.status = 454;
        result = judge(&EMAIL_DRIVER, &answer);
        assert_string_equal(result.detail, "454 authentication is temporarily unavailable on the mail server");
        answer = (Reply){ .fault = FAULT_NO_TLS, .status = 454 };
        result = judge(&EMAIL_DRIVER, &answer);
        assert_string_equal(result.detail, "454 TLS is temporarily unavailable on the mail server");
        assert_int_equal(result.kind, FATE_TEMPORARY);
}

static void what_was_sent_and_not_answered_may_have_arrived(void **state UNUSED)
{
        FOR_EACH_DRIVER(type)
        {
                Reply answer = { .fault = FAULT_LOST, .was_greeted = true };
                assert_false(judge(type, &answer).is_unknown);
                answer.was_sent = true;
                Fate result = judge(type, &answer);
                assert_true(result.is_unknown);
                assert_int_equal(result.kind, FATE_TEMPORARY);
                assert_non_null(strstr(result.detail, "it may have arrived"));
                answer = (Reply){ .status = 503, .was_greeted = true, .was_sent = true };
                assert_false(judge(type, &answer).is_unknown);
        }
}

static void slack_is_quoted_only_in_words_we_know(void **state UNUSED)
{
        Reply answer = { .status = 404, .body = TEXT("no_service\n") };
        Fate result = judge(&SLACK_DRIVER, &answer);
        assert_int_equal(result.kind, FATE_GONE);
        assert_string_equal(result.detail, "HTTP 404 no_service");
        answer = (Reply){ .status = 400, .body = TEXT("<script>alert(1)</script> invalid_payload") };
        result = judge(&SLACK_DRIVER, &answer);
        assert_int_equal(result.kind, FATE_PERMANENT);
        assert_string_equal(result.detail, "HTTP 400");
        answer = (Reply){ .status = 429, .body = TEXT("rate_limited"), .retry_after = TEXT("30") };
        result = judge(&SLACK_DRIVER, &answer);
        assert_int_equal(result.kind, FATE_TEMPORARY);
        assert_int_equal(result.retry_after.us, 30000000);
}

static void a_long_hostile_line_is_cut_and_stays_utf8(void **state UNUSED)
{
        char line[DIALOGUE_LINE_BYTES];
        memset(line, 'x', sizeof(line));
        memcpy(line, "550 ", 4);
        for (size_t start = 4; start < 120; start++) {
                for (size_t i = start; i + 1 < sizeof(line); i += 2)
                        memcpy(line + i, "\xc3\xa9", 2);
                Reply answer = { .status = 550, .was_greeted = true, .line = { line, sizeof(line) } };
                Fate result = judge(&EMAIL_DRIVER, &answer);
                assert_true(strlen(result.said) > 50 && strlen(result.said) < FATE_DETAIL_BYTES);
                assert_true(text_is_utf8(text_from(result.said)));
        }
        memset(line, 0xff, sizeof(line));
        Reply answer = { .status = 550, .was_greeted = true, .line = { line, sizeof(line) } };
        assert_true(text_is_utf8(text_from(judge(&EMAIL_DRIVER, &answer).said)));
}

static void what_a_mail_server_repeats_of_us_stays_out_of_the_log(void **state UNUSED)
{
        static const struct {
                const char *line, *detail;
        } cases[] = {
                { "550 5.1.1 <ana@example.com> unknown", "SMTP 550 5.1.1: no such mailbox" },
                { "452 4.2.2 ana's mailbox", "SMTP 452 4.2.2: the mailbox is full" },
                { "554 5.7.99 ana said \"I cancel\"", "SMTP 554 5.7.99: policy error" },
                { "550 ana is unknown", "SMTP 550" },
                { "554 5.ana.1 x", "SMTP 554" },
                { "554", "SMTP 554" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Reply answer = { .status = (int)strtol(cases[i].line, NULL, 10),
                                 .was_greeted = true,
                                 .line = text_from(cases[i].line) };
                Fate result = judge(&EMAIL_DRIVER, &answer);
                assert_string_equal(result.detail, cases[i].detail);
                assert_int_equal(strncmp(result.said, cases[i].line, 9), 0);
        }
}

static void no_secret_of_a_channel_is_shown(void **state UNUSED)
{
        FOR_EACH_DRIVER(type)
        {
                DeliverySample *s = delivery_sample(arena, type);
                s->channel.token.value = s->channel.password.value = TEXT("hunter2");
                s->channel.to = TEXT("alerts");
                if (type == &WEBHOOK_DRIVER) { /* which would escape a part of it */
                        TextFault fault;
                        s->channel.token.value = TEXT("hunter2=");
                        s->channel.body = (Body){ .fields = &s->fields, .kind = BODY_FORM };
                        assert_int_equal(body_compile(arena, TEXT("key={{token}}"), &s->channel.body, &fault), 0);
                }
                Text sent = notifier_preview(&s->delivery, SAMPLE_NOW, arena);
                assert_true(sent.len > 0 && !strstr(sent.data, "hunter2"));
                assert_true(type != &PAGERDUTY_DRIVER || strstr(sent.data, "\"routing_key\":\"***\""));
                Reply answer = { .status = 535, .was_greeted = true, .line = TEXT("535 \"hunter2\" is no password") };
                Fate result;
                answer_judge(&answer, &s->channel, SAMPLE_NOW, arena, &result);
                assert_true(!strstr(result.detail, "hunter2") && !strstr(result.said, "hunter2"));
        }
}

static void a_code_without_a_line_is_still_told(void **state UNUSED)
{
        Reply answer = { .status = 451, .was_greeted = true };
        assert_string_equal(judge(&EMAIL_DRIVER, &answer).detail, "SMTP 451");
}

static void an_error_response_is_classified_and_quoted(void **state UNUSED)
{
        static const struct {
                const ChannelDriver *type;
                int status;
                const char *body;
                FateKind kind;
                bool is_blocking, is_ambiguous;
                const char *shown;
        } rows[] = {
                { &WEBHOOK_DRIVER, 500, "Maria is locked", FATE_TEMPORARY, false, true, "HTTP 500: Maria is locked" },
                { &WEBHOOK_DRIVER, 400, "{\"error\":\"Maria\"}", FATE_PERMANENT, false, false, "Maria" },
                { &WEBHOOK_DRIVER, 404, "no /hook?token=hunter2", FATE_TEMPORARY, false, true, "no /hook?***" },
                { &SLACK_DRIVER, 404, "<h1>Not Found</h1>", FATE_TEMPORARY, false, true, "Not Found" },
                { &SLACK_DRIVER, 404, "no_service", FATE_GONE, false, false, "no_service" },
                { &SLACK_DRIVER, 403, "action_prohibited", FATE_PERMANENT, false, false, "action_prohibited" },
                { &WEBHOOK_DRIVER, 401, "", FATE_TEMPORARY, true, false, "check the credentials" },
                { &WEBHOOK_DRIVER, 403, "[{\"errorCode\":\"REQUEST_LIMIT_EXCEEDED\"}]", FATE_TEMPORARY, true, false,
                  "LIMIT" },
                { &TEAMS_DRIVER, 403, "{\"error\":{\"code\":\"NoWay\",\"message\":\"Ask IT\"}}", FATE_TEMPORARY, true,
                  false, "Ask IT" },
                { &TEAMS_DRIVER, 200, "<!DOCTYPE html><html>Sign in</html>", FATE_ACCEPTED, false, false, "HTML page" },
#define SLACK(code, ...) { &SLACK_APP_DRIVER, 200, "{\"ok\":false,\"error\":\"" code "\"}", __VA_ARGS__, code }
                SLACK("token_expired", FATE_TEMPORARY, true, false),
                SLACK("ratelimited", FATE_TEMPORARY, false, false),
                SLACK("app_access_restricted", FATE_GONE, false, false),
                SLACK("msg_blocks_too_long", FATE_PERMANENT, false, false),
                SLACK("something_new", FATE_TEMPORARY, false, true),
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                Fate fate = judge(rows[i].type, &(Reply){ .status = rows[i].status, .body = text_from(rows[i].body) });
                if (fate.kind != rows[i].kind || fate.is_blocking != rows[i].is_blocking ||
                    fate.is_ambiguous != rows[i].is_ambiguous ||
                    !strstr(fate.said[0] ? fate.said : fate.detail, rows[i].shown) || strstr(fate.detail, "Maria"))
                        fail_msg("row %zu: %s, \"%s\", \"%s\"", i, fate_kind_text(fate.kind), fate.detail, fate.said);
        }
}

static void a_refusal_of_the_recipient_says_who_is_at_fault(void **state UNUSED)
{
        static const struct {
                const char *line;
                bool is_of_recipient;
                Blame blame;
        } rows[] = {
                { "550 No such user here", true, BLAME_ADDRESS },
                { "550 5.4.1 Recipient address rejected: Access denied", true, BLAME_ADDRESS },
                { "450 4.1.2 <a@exmaple.org>: Recipient address rejected: Domain not found", true, BLAME_MAILBOX },
                { "452 4.2.2 mailbox full", true, BLAME_MAILBOX },
                { "552 5.2.2 mailbox full", false, BLAME_MAILBOX },
                { "554 5.7.1 <a@example.org>: Relay access denied", true, BLAME_SENDER },
                { "553 sorry, that domain isn't in my list of allowed rcpthosts (#5.7.1)", true, BLAME_SENDER },
                { "550 5.1.90 you've reached your daily limit for message recipients", true, BLAME_SENDER },
                { "550 5.2.2 Submission quota exceeded", true, BLAME_SENDER },
                { "550 5.7.233 your tenant exceeded its daily limit", true, BLAME_SENDER },
                { "550 5.0.350 Remote server returned an error -> 550 SPF check failed", true, BLAME_AUTHENTICATION },
                { "550 account disabled", false, BLAME_SENDER },
                { "554 Message rejected: Email address is not verified", false, BLAME_SENDER },
                { "550 5.7.26 unauthenticated", false, BLAME_AUTHENTICATION },
                /* These concern the channel, and are retried. */
                { "454 4.7.1 <a@example.org>: Relay access denied", true, BLAME_UNKNOWN },
                { "451 4.3.0 Temporary lookup failure", true, BLAME_UNKNOWN },
                { "421 4.7.0 Too many messages", true, BLAME_UNKNOWN },
                { "550 5.4.5 Daily user sending limit exceeded", true, BLAME_UNKNOWN },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                const Reply reply = { .status = atoi(rows[i].line), .was_greeted = true, .line = text_from(rows[i].line),
                                      .is_of_recipient = rows[i].is_of_recipient };
                const Fate fate = judge(&EMAIL_DRIVER, &reply);
                if (fate.blame != rows[i].blame || (fate.kind == FATE_GONE) != (fate.blame == BLAME_ADDRESS))
                        fail_msg("%s: %d, %s", rows[i].line, (int)fate.blame, fate_kind_text(fate.kind));
        }
}

typedef struct RefusalRow {
        DialogueState stage;
        const char *line;
        const char *for_staff;
        Blame for_customer;
} RefusalRow;

static const RefusalRow REFUSALS[] = {
        { DIALOGUE_MAIL, "550 5.7.0 Mail relay denied [192.0.2.7]", "retried", BLAME_SENDER },
        { DIALOGUE_MAIL, "550 5.1.1 <loop@example.com>... User unknown", "retried", BLAME_SENDER },
        { DIALOGUE_MAIL, "552 5.2.2 mailbox full", "retried", BLAME_SENDER },
        { DIALOGUE_MAIL, "550 5.7.1 You have sent spam", "retried", BLAME_SENDER },
        { DIALOGUE_RCPT, "550 5.7.1 Invalid credentials for relay [192.0.2.7]", "retried", BLAME_SENDER },
        { DIALOGUE_RCPT, "504 5.5.2 <vm1>: Helo command rejected: need fully-qualified hostname", "retried", BLAME_SENDER },
        { DIALOGUE_RCPT, "550 Access denied - Invalid HELO name (See RFC2821 4.1.1.1)", "retried", BLAME_SENDER },
        { DIALOGUE_RCPT, "550 Verification failed for <loop@example.com> Unrouteable address Sender verify failed", "retried", BLAME_SENDER },
        { DIALOGUE_RCPT, "554 5.7.1 <a@example.org>: Recipient address rejected: Access denied", "retried", BLAME_MAILBOX },
        { DIALOGUE_RCPT, "550 Administrative prohibition", "retried", BLAME_MAILBOX },
        { DIALOGUE_RCPT, "550 5.7.1 Your account is disabled", "retried", BLAME_MAILBOX },
        { DIALOGUE_RCPT, "550 5.7.1 Ask Michelotti <helo@example.org>", "retried", BLAME_MAILBOX },
        { DIALOGUE_RCPT, "550 5.1.1 <a@example.org>: User unknown in relay recipient table", "gone", BLAME_ADDRESS },
        { DIALOGUE_RCPT, "550 Unrouteable address", "gone", BLAME_ADDRESS },
        { DIALOGUE_RCPT, "550 5.7.1 No such user!", "final", BLAME_MAILBOX },
        { DIALOGUE_RCPT, "552 5.2.2 The account is out of storage space", "final", BLAME_MAILBOX },
        { DIALOGUE_RCPT, "552 Exceeded storage allocation", "final", BLAME_MAILBOX },
        { DIALOGUE_DATA, "554 5.7.1 <DATA>: Data command rejected: Access denied", "retried", BLAME_SENDER },
        { DIALOGUE_END, "554 Message rejected: Email address is not verified.", "retried", BLAME_SENDER },
        { DIALOGUE_END, "554 Access denied: User arn:aws:iam::1:user/a is not authorized to perform ses:SendRawEmail", "retried", BLAME_SENDER },
        { DIALOGUE_END, "550 The from address does not match a verified Sender Identity.", "retried", BLAME_SENDER },
        { DIALOGUE_END, "550 5.7.26 Unauthenticated email is not accepted", "retried", BLAME_AUTHENTICATION },
        { DIALOGUE_END, "550 5.7.1 Command rejected", "shortened, retried", BLAME_SENDER },
        { DIALOGUE_END, "554 5.7.1 Blocked using dbl.spamhaus.org", "shortened, retried", BLAME_SENDER },
        { DIALOGUE_END, "550 5.7.28 Unusual rate of unsolicited mail from your IP address", "shortened, retried", BLAME_SENDER },
        { DIALOGUE_END, "554 5.7.1 Spam message rejected", "shortened, final", BLAME_SENDER },
        { DIALOGUE_END, "554 5.6.0 Abgelehnt", "shortened, final", BLAME_SENDER },
        { DIALOGUE_END, "552 Message is too long.", "shortened, final", BLAME_SENDER },
};

static Fate refusal_judge(const RefusalRow *row, bool is_for_customer)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        Channel channel = s->channel;
        channel.original = is_for_customer ? &s->channel : NULL;
        const Reply reply = { .status = atoi(row->line),
                              .was_greeted = true,
                              .line = text_from(row->line),
                              .is_of_sender = row->stage == DIALOGUE_MAIL,
                              .is_of_recipient = row->stage == DIALOGUE_RCPT,
                              .is_of_content = row->stage == DIALOGUE_END };
        Fate fate;
        answer_judge(&reply, &channel, SAMPLE_NOW, arena, &fate);
        return fate;
}

static void mail_to_staff_is_retried_unless_the_address_or_the_content_is_blamed(void **state UNUSED)
{
        for (const RefusalRow *row = REFUSALS; row < REFUSALS + COUNT_OF(REFUSALS); row++) {
                const Fate fate = refusal_judge(row, false);
                const char *end = fate.kind == FATE_GONE ? "gone" : fate.kind == FATE_PERMANENT ? "final" : "retried";
                const Text got = arena_textf(arena, "%s%s", fate.is_of_content ? "shortened, " : "", end);
                if (!text_is(got, row->for_staff))
                        fail_msg("%s: %s", row->line, got.data);
                assert_int_equal(fate.is_rejection, fate.kind == FATE_TEMPORARY);
                assert_false(fate.is_blocking || fate.is_of_target || fate.is_of_host);
        }
}

static void a_refused_mail_to_a_customer_is_not_retried(void **state UNUSED)
{
        for (const RefusalRow *row = REFUSALS; row < REFUSALS + COUNT_OF(REFUSALS); row++) {
                const Fate fate = refusal_judge(row, true);
                if (fate.blame != row->for_customer)
                        fail_msg("%s: blame %d", row->line, (int)fate.blame);
                assert_int_equal(fate.kind, fate.blame == BLAME_ADDRESS ? FATE_GONE : FATE_PERMANENT);
        }
}

static void a_refused_ehlo_name_comes_with_advice(void **state UNUSED)
{
        const Reply replies[] = {
                { .status = 504, .line = TEXT("504 5.5.2 <vm1>: Helo command rejected"), .was_greeted = true, .is_of_recipient = true },
                { .status = 450, .line = TEXT("450 4.7.1 <vm1>: Helo command rejected"), .was_greeted = true, .is_of_recipient = true },
                { .status = 501, .line = TEXT("501 5.5.4 Invalid HELO/EHLO argument") },
        };
        for (size_t i = 0; i < COUNT_OF(replies); i++) {
                const Fate fate = judge(&EMAIL_DRIVER, &replies[i]);
                assert_int_equal(fate.kind, FATE_TEMPORARY);
                assert_non_null(strstr(fate.detail, "; set ehlo of channel"));
                assert_true(!fate.said[0] || strstr(fate.said, "; set ehlo of channel"));
        }
}

static void only_the_senders_full_mailbox_blocks_the_channel(void **state UNUSED)
{
        Reply reply = { .status = 554, .was_greeted = true, .line = TEXT("554 5.2.2 mailbox full") };
        assert_true(judge(&EMAIL_DRIVER, &reply).is_blocking);
        reply.is_of_recipient = true;
        assert_int_equal(judge(&EMAIL_DRIVER, &reply).kind, FATE_PERMANENT);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
        const struct CMUnitTest tests[] = {
                TEST(retry_after_is_read_in_all_its_forms),
                TEST(what_is_no_retry_after_is_left_alone),
                TEST(a_connection_without_a_request_blocks_no_channel),
                TEST(only_what_is_tried_again_has_to_wait),
                TEST(every_fault_has_a_class_and_a_line_without_the_url),
                TEST(slack_is_quoted_only_in_words_we_know),
                TEST(a_long_hostile_line_is_cut_and_stays_utf8),
                TEST(what_a_mail_server_repeats_of_us_stays_out_of_the_log),
                TEST(no_secret_of_a_channel_is_shown),
                TEST(an_error_response_is_classified_and_quoted),
                TEST(a_refusal_of_the_recipient_says_who_is_at_fault),
                TEST(mail_to_staff_is_retried_unless_the_address_or_the_content_is_blamed),
                TEST(a_refused_mail_to_a_customer_is_not_retried),
                TEST(a_refused_ehlo_name_comes_with_advice),
                TEST(only_the_senders_full_mailbox_blocks_the_channel),
                TEST(a_code_without_a_line_is_still_told),
                TEST(only_what_is_no_answer_speaks_of_the_host),
                TEST(each_reply_of_a_mail_server_says_when_to_come_back),
                TEST(a_password_is_not_tried_every_few_seconds),
                TEST(what_was_sent_and_not_answered_may_have_arrived),
        };
        return cmocka_run_group_tests_name("answer", tests, NULL, NULL);
}
