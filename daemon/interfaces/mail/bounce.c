#include "bounce.h"

#include "decode.h"
#include "deliver/mail_blame.h"
#include "text/marker.h"
#include "text/sink.h"

enum {
        RECIPIENTS_MAX = 500,
        EXPLANATION_BYTES_MAX = 4096,
};

static const char DAEMONS[] = "mailer-daemon@|mailerdaemon@|mail-daemon@|postmaster@|microsoftexchange";
static const char FAILURE[] =
        "undeliver|fail|not deliver|not be delivered|n't be delivered|unable to deliver|returned mail|rejected|"
        "unzustellbar|nicht zugestellt|no se puede entregar|no entregad|non remis|non distribu|não entregue|"
        "não é possível entregar|تعذر تسليم|غير قابل للتسليم";
static const char DELAY[] = "delay|warning only|will retry|will be retried|will keep trying|will continue|still trying|"
                            "not yet been delivered|not need to resend|verzöger|retras|retard|atras";
static const char FINAL[] = "permanent|given up|giving up|gave up|for good|expired";

/* Returns the address in a recipient field, such as "ana@example.com" from "rfc822; <ana@example.com>". */
static Text recipient_field_parse(const MailHeaders *fields, const char *name, Arena *arena)
{
        Text value = header_find(fields, name), type;
        if (!text_split(&value, ';', &type))
                return TEXT_NONE;
        Text address = arena_lower(arena, header_id(text_trim(value), false));
        return sink_mail_address_is_valid(address) ? address : TEXT_NONE;
}

static Text first_address(const MailHeaders *headers, const char *name, Arena *arena)
{
        MailAddresses *addresses = arena_new_of(arena, MailAddresses);
        header_addresses(headers, name, arena, addresses);
        return addresses->list[0];
}

/* Reads the first failed recipient of a delivery status notification. "Action: failed" is final even with a 4.x.x
 * status, because the server has stopped retrying. */
static void delivery_status_read(Text report, Text explanation, Arena *arena, MailMessage *m)
{
        for (size_t i = 0; i <= RECIPIENTS_MAX && report.data && !m->has_failed; i++) {
                MailHeaders fields = headers_read(&report, arena);
                if (!text_is(header_word(header_find(&fields, "Action"), arena), "failed"))
                        continue;
                Text original = recipient_field_parse(&fields, "Original-Recipient", arena);
                Text diagnostic = header_find(&fields, "Diagnostic-Code");
                diagnostic.len = MIN_OF(diagnostic.len, (size_t)EXPLANATION_BYTES_MAX);
                m->has_failed = true;
                m->failed_recipient =
                        original.data ? original : recipient_field_parse(&fields, "Final-Recipient", arena);
                m->status = mail_status_find(header_find(&fields, "Status"));
                m->blame = mail_blame(m->status, diagnostic.data ? diagnostic : explanation, true, arena);
        }
}

/* Returns the mail server's explanation at the start of a bounce, and leaves the returned original mail in *body.
 * The original is excluded because it quotes the customer, whose words must not affect how the bounce is classified. */
static Text server_explanation_split(Text *body)
{
        Text explanation = *body, rest = *body, line;
        while (text_split(&rest, '\n', &line) &&
               !marker_prefix_length(text_trim(line), "return-path:|received:|from:|reply-to:|message-id:"))
                *body = rest;
        explanation.len -= body->len;
        return text_cut(explanation, EXPLANATION_BYTES_MAX);
}

/* Returns the address or ID in a header of the returned original mail. Every line is searched, because servers
 * indent those headers or put their own summary before them. */
static Text returned_header_id_find(Text returned, const char *name, Arena *arena)
{
        for (Text line; text_split(&returned, '\n', &line);) {
                line = text_trim(line);
                size_t name_len = marker_prefix_length(line, name);
                if (name_len == 0)
                        continue;
                line = text_from_offset(line, name_len);
                if (!marker_occurs(line, "@")) /* The header is folded, and its value is on the next line. */
                        (void)text_split(&returned, '\n', &line);
                Text value = header_id(text_trim(line), false);
                return value.data ? text_repair(value, arena) : TEXT_NONE;
        }
        return TEXT_NONE;
}

static bool is_from_mail_server(const MailHeaders *headers, const MailMessage *m, Text status)
{
        if (marker_prefix_length(m->from, DAEMONS))
                return true;
        if (!text_is(header_find(headers, "Return-Path"), "<>"))
                return false;
        /* An empty Return-Path alone does not prove a bounce: an out-of-office reply has one too, and can quote
         * anything. */
        return !m->from.data || (status.data && marker_occurs(m->subject, FAILURE));
}

static void plain_text_bounce_read(const MailHeaders *headers, Text explanation, Text returned, Arena *arena,
                                   MailMessage *m)
{
        Text listed = first_address(headers, "X-Failed-Recipients", arena), status = mail_status_find(explanation);
        bool is_from_server = is_from_mail_server(headers, m, status);
        if (!listed.data && !is_from_server)
                return;
        Text text = arena_join(arena, text_cut(m->subject, EXPLANATION_BYTES_MAX), TEXT("\n"), explanation);
        bool is_delay = marker_occurs(text, DELAY) && !text_starts(status, TEXT("5")) && !marker_occurs(text, FINAL);
        m->has_failed = listed.data || (!is_delay && (status.data || marker_occurs(text, FAILURE)));
        m->is_report = m->has_failed || is_delay;
        if (!m->has_failed)
                return;
        m->failed_recipient = listed.data ? listed : returned_header_id_find(returned, "to:", arena);
        m->status = status;
        m->blame = mail_blame(status, explanation, true, arena);
}

/* Reads a spam complaint (abuse feedback report). Its Original-Mail-From is closedloopd's reply address, which may
 * be the only identifier that the provider has not redacted. */
static void spam_report_read(Text report, Arena *arena, MailMessage *m)
{
        const MailHeaders fields = headers_read(&report, arena);
        m->is_spam_report = text_is(header_word(header_find(&fields, "Feedback-Type"), arena), "abuse");
        m->failed_reply_to = first_address(&fields, "Original-Mail-From", arena);
}

void bounce_read(const MailHeaders *headers, const MailBody *body, Arena *arena, MailMessage *m)
{
        Text returned = text_cut(body->text, MAIL_TEXT_BYTES_MAX), explanation = server_explanation_split(&returned);
        if (body->returned.data)
                returned = body->returned;
        m->is_report = body->report.data || body->feedback.data;
        if (body->feedback.data)
                spam_report_read(body->feedback, arena, m);
        else if (m->is_report)
                delivery_status_read(body->report, explanation, arena, m);
        else
                plain_text_bounce_read(headers, explanation, returned, arena, m);
        if (!m->is_report)
                return;
        m->failed_id = returned_header_id_find(returned, "message-id:", arena);
        const Text reply_to = returned_header_id_find(returned, "reply-to:", arena);
        if (reply_to.data)
                m->failed_reply_to = reply_to;
}
