#include "bounce.h"

#include "decode.h"
#include "marker.h"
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
static const char NO_MAILBOX[] =
        "no such user|no such mailbox|no such recipient|no such address|user unknown|unknown user|unknown recipient|"
        "recipient unknown|user not found|recipient not found|address not found|mailbox not found|no mailbox here|"
        "does not exist|doesn't exist|unrouteable address|invalid recipient|disabled|inactive";

/* The first enhanced status code of a failure, such as 5.1.1, that is not part of an IP address. */
static Text status_find(Text text)
{
        for (size_t begin = 0, end = 0; begin < text.len; begin = ++end) {
                size_t dots = 0;
                for (; end < text.len && (char_is_digit(text.data[end]) || text.data[end] == '.'); end++)
                        dots += text.data[end] == '.';
                Text code = { text.data + begin, end - begin };
                if (dots == 2 && code.len <= strlen("5.999.999") && marker_prefix(code, "4.|5.") &&
                    !text_ends(code, TEXT(".")))
                        return code;
        }
        return TEXT_NONE;
}

/* In doubt the address stays in use: another bounce costs less than a rep who gets no more mail. */
static bool is_unknown_address(Text status, Text explanation)
{
        static const char *const definite[] = { "5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10" };
        static const char *const vague[] = { "", "5.0.0", "5.1.0", "5.2.1", "5.3.0", "5.5.0" };
        if (text_is_one_of(status, vague))
                status = status_find(explanation);
        return text_is_one_of(status, definite) ||
               (text_is_one_of(status, vague) && marker_occurs(explanation, NO_MAILBOX) &&
                !marker_occurs(explanation, "quota|is full|spam|sender address|sender verify"));
}

/* "ana@example.com" of "rfc822; <ana@example.com>". */
static Text recipient_of(const MailHeaders *fields, const char *name, Arena *arena)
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

/* "Action: failed" is final even with a 4.x.x status: the server has stopped retrying. */
static void notification_read(Text report, Text explanation, Arena *arena, MailMessage *m)
{
        for (size_t i = 0; i <= RECIPIENTS_MAX && report.data && !m->has_failed; i++) {
                MailHeaders fields = headers_read(&report, arena);
                if (!text_is(header_word(header_find(&fields, "Action"), arena), "failed"))
                        continue;
                Text original = recipient_of(&fields, "Original-Recipient", arena);
                Text diagnostic = header_find(&fields, "Diagnostic-Code");
                diagnostic.len = MIN_OF(diagnostic.len, (size_t)EXPLANATION_BYTES_MAX);
                m->has_failed = true;
                m->failed_recipient = original.data ? original : recipient_of(&fields, "Final-Recipient", arena);
                m->status = status_find(header_find(&fields, "Status"));
                m->is_address_unknown = is_unknown_address(m->status, diagnostic.data ? diagnostic : explanation);
        }
}

/* Cuts off the server's text. The returned mail remains: it quotes the customer, whose words must not decide anything. */
static Text explanation_cut(Text *body)
{
        Text explanation = *body, rest = *body, line;
        while (text_split(&rest, '\n', &line) &&
               !marker_prefix(text_trim(line), "return-path:|received:|from:|reply-to:|message-id:"))
                *body = rest;
        explanation.len -= body->len;
        return text_cut(explanation, EXPLANATION_BYTES_MAX);
}

/* Servers indent the returned headers, or put a summary of their own before them. */
static Text returned_value(Text returned, const char *name, Arena *arena)
{
        for (Text line; text_split(&returned, '\n', &line);) {
                line = text_trim(line);
                size_t name_len = marker_prefix(line, name);
                if (name_len == 0)
                        continue;
                line = text_from_offset(line, name_len);
                if (!marker_occurs(line, "@")) /* folded */
                        (void)text_split(&returned, '\n', &line);
                Text value = header_id(text_trim(line), false);
                return value.data ? text_repair(value, arena) : TEXT_NONE;
        }
        return TEXT_NONE;
}

static void plain_read(const MailHeaders *headers, Text explanation, Text returned, Arena *arena, MailMessage *m)
{
        Text listed = first_address(headers, "X-Failed-Recipients", arena), status = status_find(explanation);
        /* An out-of-office reply has a null sender too, and can quote anything. */
        bool is_from_server = marker_prefix(m->from, DAEMONS) ||
                              (text_is(header_find(headers, "Return-Path"), "<>") &&
                               (!m->from.data || (status.data && marker_occurs(m->subject, FAILURE))));
        if (!listed.data && !is_from_server)
                return;
        Text text = arena_join(arena, text_cut(m->subject, EXPLANATION_BYTES_MAX), TEXT("\n"), explanation);
        bool is_delay = marker_occurs(text, DELAY) && !text_starts(status, TEXT("5")) && !marker_occurs(text, FINAL);
        m->has_failed = listed.data || (!is_delay && (status.data || marker_occurs(text, FAILURE)));
        m->is_report = m->has_failed || is_delay;
        if (!m->has_failed)
                return;
        m->failed_recipient = listed.data ? listed : returned_value(returned, "to:", arena);
        m->status = status;
        m->is_address_unknown = is_unknown_address(status, explanation);
}

void bounce_read(const MailHeaders *headers, const MailBody *body, Arena *arena, MailMessage *m)
{
        Text returned = text_cut(body->text, MAIL_TEXT_BYTES_MAX), explanation = explanation_cut(&returned);
        if (body->returned.data)
                returned = body->returned;
        m->is_report = body->report.data != NULL;
        if (m->is_report)
                notification_read(body->report, explanation, arena, m);
        else
                plain_read(headers, explanation, returned, arena, m);
        if (!m->is_report)
                return;
        m->failed_id = returned_value(returned, "message-id:", arena);
        m->failed_reply_to = returned_value(returned, "reply-to:", arena);
}
