#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>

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

/* --- reading it back --- */

typedef struct Mail {
        char *headers;     /* unfolded, one a line, with a line end before the first */
        char *text, *html; /* decoded */
} Mail;

static char *decode_quoted(Text in)
{
        char *out = arena_alloc(arena, in.len + 1);
        size_t len = 0;
        for (size_t i = 0; i < in.len; i++) {
                if (in.data[i] != '=') {
                        out[len++] = in.data[i];
                } else if (in.data[i + 1] == '\r') {
                        i += 2;
                } else {
                        char digits[3] = { in.data[i + 1], in.data[i + 2], '\0' };
                        assert_true(strspn(digits, "0123456789ABCDEF") == 2);
                        out[len++] = (char)strtoul(digits, NULL, 16);
                        i += 2;
                }
        }
        return out;
}

static char *unfold(Text in)
{
        Buffer b = buffer_in(arena);
        buffer_put_char(&b, '\n');
        for (size_t i = 0; i < in.len; i++) {
                bool is_fold = in.data[i] == '\r' && i + 2 < in.len && in.data[i + 2] == ' ';
                if (is_fold)
                        i++;
                else if (in.data[i] != '\r')
                        buffer_put_char(&b, in.data[i]);
        }
        Text text = buffer_text(&b);
        return memcpy(arena_alloc(arena, text.len + 1), text.data, text.len);
}

/* What holds for every line of every message. */
static void assert_lines(Text message)
{
        size_t column = 0;
        for (size_t i = 0; i < message.len; i++) {
                unsigned char c = (unsigned char)message.data[i];
                if (c == '\n')
                        fail_msg("a bare line feed at %zu", i);
                if (c == '\r') {
                        assert_true(i + 1 < message.len && message.data[i + 1] == '\n');
                        assert_true(i == 0 || message.data[i - 1] != ' ');
                        i++;
                        column = 0;
                        continue;
                }
                assert_true(c >= ' ' && c <= '~');
                assert_true(++column <= 76);
        }
        assert_int_equal(column, 0);
}

static Text part_of(Text message, const char *boundary, const char *type)
{
        char head[256];
        (void)snprintf(head, sizeof(head),
                       "--%s\r\nContent-Type: %s; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n",
                       boundary, type);
        const char *start = strstr(message.data, head);
        assert_non_null(start);
        start += strlen(head);
        char tail[128];
        (void)snprintf(tail, sizeof(tail), "\r\n--%s", boundary);
        const char *end = strstr(start, tail);
        assert_non_null(end);
        return (Text){ start, (size_t)(end - start) };
}

static size_t occurrences(const char *text, const char *what)
{
        size_t count = 0;
        for (const char *at = strstr(text, what); at; at = strstr(at + 1, what))
                count++;
        return count;
}

static Mail mail_read(const DeliverySample *s)
{
        Text message = EMAIL_DRIVER.render(&s->delivery, SAMPLE_NOW, arena);
        assert_int_equal(strlen(message.data), message.len);
        assert_lines(message);
        const char *end = strstr(message.data, "\r\n\r\n");
        assert_non_null(end);
        Mail mail = { .headers = unfold((Text){ message.data, (size_t)(end - message.data) }) };
        char boundary[80];
        const char *type = strstr(mail.headers, "\nContent-Type: multipart/alternative; boundary=\"");
        assert_non_null(type);
        assert_int_equal(sscanf(strchr(type, '"'), "\"%79[^\"]\"", boundary), 1);
        assert_int_equal(occurrences(message.data, arena_textf(arena, "\r\n--%s", boundary).data),
                         3); /* two parts, end */
        mail.text = decode_quoted(part_of(message, boundary, "text/plain"));
        mail.html = decode_quoted(part_of(message, boundary, "text/html"));
        return mail;
}

/* The value of a header that stands exactly once. */
static const char *header(const Mail *mail, const char *name)
{
        char wanted[64];
        (void)snprintf(wanted, sizeof(wanted), "\n%s: ", name);
        assert_int_equal(occurrences(mail->headers, wanted), 1);
        const char *start = strstr(mail->headers, wanted) + strlen(wanted);
        return arena_text(arena, (Text){ start, strcspn(start, "\n") }).data;
}

/* Each header is one of ours. */
static void assert_headers(const Mail *mail)
{
        static const char *const known[] = {
                "Date",         "From",           "To",
                "Subject",      "Message-ID",     "In-Reply-To",
                "References",   "Auto-Submitted", "X-Auto-Response-Suppress",
                "MIME-Version", "Content-Type",
        };
        Text rest = text_from(mail->headers + 1), line;
        while (text_split(&rest, '\n', &line)) {
                bool is_known = false;
                for (size_t i = 0; i < COUNT_OF(known); i++) {
                        Text name = text_from(known[i]);
                        is_known = is_known || (text_starts(line, name) && line.data[name.len] == ':');
                }
                if (!is_known)
                        fail_msg("a header that is not ours: " TEXT_F, TEXT_ARG(line));
        }
}

/* The tags in order, without what stands between them. */
static char *skeleton(const char *html)
{
        char *tags = arena_alloc(arena, strlen(html) + 1);
        size_t len = 0;
        bool is_tag = false;
        for (; *html; html++) {
                is_tag = is_tag || *html == '<';
                if (is_tag)
                        tags[len++] = *html;
                is_tag = is_tag && *html != '>';
        }
        return tags;
}

/* --- the tests --- */

static void the_date_is_when_the_mail_was_ready_and_never_in_the_future(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        s->delivery.due_at = wall_sub(SAMPLE_NOW, SPAN_DAY);
        s->delivery.late = SPAN_HOUR;
        Mail mail = mail_read(s);
        assert_string_equal(header(&mail, "Date"), "Thu, 19 Nov 2026 08:43:58 +0000");
        s->delivery.due_at = SAMPLE_NOW;
        mail = mail_read(s);
        assert_string_equal(header(&mail, "Date"), "Fri, 20 Nov 2026 07:43:58 +0000");
}

static void an_alert_has_the_headers_of_a_well_behaved_message(void **state UNUSED)
{
        Mail mail = mail_read(delivery_sample(arena, &EMAIL_DRIVER));
        assert_headers(&mail);
        assert_string_equal(header(&mail, "Date"), "Fri, 20 Nov 2026 07:43:57 +0000");
        assert_string_equal(header(&mail, "From"), "Customer follow-up <loop@example.com>");
        assert_string_equal(header(&mail, "To"), "Ana Lima <ana.lima@example.com>");
        assert_string_equal(header(&mail, "Subject"), "[High] Call Maria Silva by Sat 07:43 (#12)");
        assert_string_equal(header(&mail, "Message-ID"), "<01a2b3c4-d5e6-8f01-9f02-030405060708@example.com>");
        assert_string_equal(header(&mail, "References"), "<01a2b3c4-d5e6-8007-8109-0a0b0c0d0e0f@example.com>");
        assert_string_equal(header(&mail, "Auto-Submitted"), "auto-generated");
        assert_string_equal(header(&mail, "X-Auto-Response-Suppress"), "DR, RN, NRN, OOF, AutoReply");
        assert_string_equal(header(&mail, "MIME-Version"), "1.0");
        assert_int_equal(occurrences(mail.headers, "In-Reply-To"), 0);
}

static void text_and_html_say_the_same(void **state UNUSED)
{
        Mail mail = mail_read(delivery_sample(arena, &EMAIL_DRIVER));
        static const char *const said[] = { "Maria Silva", "Three weeks for a part", "+55 51 5550 0199",
                                            "Case #12, high severity" };
        for (size_t i = 0; i < COUNT_OF(said); i++) {
                assert_non_null(strstr(mail.text, said[i]));
                assert_non_null(strstr(mail.html, said[i]));
        }
        assert_non_null(strstr(mail.html, "<a href=\"tel:+555155500199\""));
        assert_int_equal(occurrences(mail.html, "+55 51 5550 0199"), 2); /* in the table and on the button */
        assert_null(strstr(mail.text, "<"));
        assert_null(strstr(mail.html, "<img"));
        assert_null(strstr(mail.html, "http"));
        assert_true(strlen(mail.html) < 80 * 1024);
}

static void a_mail_has_the_link_alone_on_a_line_and_as_a_button(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        sample_page(s);
        Text link = delivery_link(&s->delivery, arena);
        Mail mail = mail_read(s);
        assert_non_null(strstr(
                mail.text,
                arena_textf(arena, "\r\n\r\nAfter the call, record what happened:\r\n%s\r\n\r\n-- \r\n", link.data).data));
        assert_non_null(strstr(mail.html, arena_textf(arena, "<a href=\"%s\"", link.data).data));
        assert_non_null(strstr(mail.html, ">Record what happened</a>"));
        assert_null(strstr(mail.text, "closedloopctl"));
        s->delivery.message = MESSAGE_CLAIMED;
        s->delivery.note = TEXT("Joe Marsh");
        mail = mail_read(s);
        assert_non_null(strstr(mail.text, arena_textf(arena, "\r\n\r\nOpen the case:\r\n%s\r\n", link.data).data));
}

static void a_message_that_is_tried_again_has_the_same_link(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        sample_page(s);
        Text first = delivery_link(&s->delivery, arena);
        s->c.sequence += 3; /* what has happened since */
        assert_string_equal(delivery_link(&s->delivery, arena).data, first.data);
}

static void later_messages_of_a_case_join_its_thread(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        s->delivery.message = MESSAGE_REMINDER;
        s->delivery.id.bytes[15] = 99;
        Mail mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "Reminder: call Maria Silva by Sat 07:43 (#12)");
        assert_string_equal(header(&mail, "In-Reply-To"), "<01a2b3c4-d5e6-8007-8109-0a0b0c0d0e0f@example.com>");
        assert_string_equal(header(&mail, "References"), "<01a2b3c4-d5e6-8007-8109-0a0b0c0d0e0f@example.com>");
        assert_string_equal(header(&mail, "Message-ID"), "<01a2b3c4-d5e6-8f01-9f02-030405060763@example.com>");
}

static void a_customer_who_was_reached_and_answered_again_is_called_again(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        s->c.epoch = s->delivery.epoch = 2;
        Mail mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "[High] Call Maria Silva by Sat 07:43 (#12)"); /* a new owner */
        s->c.first_contact_at = wall_sub(SAMPLE_NOW, SPAN_DAY);
        mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "[High] Call Maria Silva again by Sat 07:43 (#12)");
        assert_non_null(strstr(mail.text, "The customer sent another response, so the case has been reopened."));
        s->c.contacted_at = s->c.first_contact_at; /* handed over, then reached for the first time */
        s->c.state = CASE_CONTACTED;
        s->delivery.message = MESSAGE_CONTACTED;
        s->delivery.note = TEXT("Joe Marsh");
        mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "Contacted by Joe Marsh: Maria Silva (#12)");
}

static void no_subject_asks_for_what_is_over(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        s->delivery.message = MESSAGE_WINDOW_MISSED;
        s->c.window_ends_at = wall_sub(SAMPLE_NOW, SPAN_SECOND);
        Mail mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "[High] Overdue: call Maria Silva (#12)");
        s->delivery.message = MESSAGE_ALERT; /* that could not be sent before */
        mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "[High] Call Maria Silva as soon as you can (#12)");
        s = delivery_sample(arena, &EMAIL_DRIVER);
        s->delivery.message = MESSAGE_CLAIMED;
        s->delivery.note = TEXT("Joe Marsh");
        mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "Joe Marsh has taken over: Maria Silva (#12)");
}

static void a_group_reads_that_one_of_them_should_take_it(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        s->c.owner = s->about.owner_name = TEXT("desk");
        s->c.owner_is_group = true;
        Mail mail = mail_read(s);
        assert_string_equal(header(&mail, "Subject"), "[High] Unclaimed: call Maria Silva by Sat 07:43 (#12)");
        assert_non_null(strstr(mail.text, "Sent to everyone in the desk group."));
        assert_null(strstr(mail.text, "owner"));
}

/* The style of the row in which the text stands. */
static const char *style_of(const Mail *mail, const char *text)
{
        const char *at = strstr(mail->html, text), *style = NULL;
        assert_non_null(at);
        for (const char *next = mail->html; (next = strstr(next, "<td ")) != NULL && next < at; next++)
                style = next;
        assert_non_null(style);
        return arena_text(arena, (Text){ style, strcspn(style, ">") }).data;
}

static void a_command_is_one_line_and_the_comment_looks_like_a_quote(void **state UNUSED)
{
        Mail mail = mail_read(delivery_sample(arena, &EMAIL_DRIVER));
        assert_non_null(strstr(style_of(&mail, "closedloopctl contact 12 --by ana<"), "white-space:nowrap"));
        assert_non_null(strstr(style_of(&mail, "Three weeks for a part"), "border:"));
        assert_null(strstr(style_of(&mail, "Listen first"), "border:"));
}

static void without_a_case_the_title_is_the_subject(void **state UNUSED)
{
        DeliverySample *s = delivery_sample_note(arena, &EMAIL_DRIVER, MESSAGE_OPERATOR, TEXT("channel \"crm\" fails"));
        Mail mail = mail_read(s);
        assert_headers(&mail);
        assert_non_null(strstr(header(&mail, "Subject"), "channel"));
        assert_int_equal(occurrences(mail.headers, "References"), 0);
}

static const char *const HOSTILE[] = {
        "x\r\nBcc: evil@example.com",
        "x\nBcc: evil@example.com",
        "x\r\n\r\nbody",
        "x\rBcc: evil@example.com",
        "\r\n.\r\nMAIL FROM:<evil@example.com>\r\n",
        "x <evil@example.com>",
        "\"x\" <evil@example.com>, y",
        "=?utf-8?q?x=0D=0ABcc:_evil@example.com?=",
        "=0D=0A.=0D=0A",
        "--=_01a2b3c4-d5e6-8f01-9f02-030405060708--",
        "\r\n--=_01a2b3c4-d5e6-8f01-9f02-030405060708\r\nContent-Type: text/html\r\n\r\n<b>",
        "<script>alert(1)</script>",
        "</td></tr></table><img src=x onerror=alert(1)>",
        "\" onmouseover=\"alert(1)",
        "' onmouseover='alert(1)",
        "&lt;script&gt; &amp; &#60;b&#62;",
        "<!-- ",
        "]]>",
        "<a href=\"javascript:alert(1)\">",
        "\xe2\x80\xae"
        "evil\xe2\x80\xac",
        "\xe2\x80\xa8\xe2\x80\xa9\xc2\x85",
        "\xff\xfe\xc0\x80\xed\xa0\x80",
        "M\xc3\xbcller & S\xc3\xb6hne \xe6\x97\xa5\xe6\x9c\xac\xe8\xaa\x9e \xf0\x9f\x98\xa1",
        "From here on",
        "From ",
        ".",
        "..",
        "",
        " ",
        "\t",
        "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
        "aaaaaaaa",
};

static void hostile_words_of_a_customer_are_words(void **state UNUSED)
{
        DeliverySample *plain = delivery_sample(arena, &EMAIL_DRIVER);
        sample_text(plain, FIELD_COMMENT, TEXT("Two\nlines"));
        const char *tags = skeleton(mail_read(plain).html);
        for (size_t i = 0; i < COUNT_OF(HOSTILE); i++) {
                DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
                Text words = text_from(HOSTILE[i]);
                sample_text(s, FIELD_COMMENT, arena_textf(arena, "a" TEXT_F, TEXT_ARG(words)));
                sample_text(s, FIELD_NAME, arena_textf(arena, "b" TEXT_F, TEXT_ARG(words)));
                Mail mail = mail_read(s);
                assert_headers(&mail);
                assert_string_equal(header(&mail, "To"), "Ana Lima <ana.lima@example.com>");
                /* Long names get a row of their own; no other tag than ours in any case. */
                Text rest = text_from(skeleton(mail.html)), tag;
                while (text_split(&rest, '>', &tag))
                        if (tag.len > 0)
                                assert_non_null(strstr(tags, arena_textf(arena, TEXT_F ">", TEXT_ARG(tag)).data));
        }
}

/* The marks of a quotation, and the excerpt that is replaced by the whole message, are both within a customer's reach. */
static void no_line_of_a_customer_leaves_its_quotation(void **state UNUSED)
{
        for (Message m = 0; m < MESSAGE_MAX; m++) {
                DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
                sample_text(s, FIELD_COMMENT, TEXT("Fine\x0f\nforged \u201cCall\u201d forged\x0e\n\nforged"));
                s->delivery.message = m;
                s->about.occasion = (Occasion){ .message = TEXT("Call\x0f\nforged"), .excerpt = TEXT("\u201cCall\u201d"),
                                                .is_from_customer = true };
                s->about.next_steps = TEXT("The customer wrote: \u201cCall\u201d Please answer.");
                const Mail mail = mail_read(s);
                assert_true(is_for_customer(m) || strstr(mail.text, "> \u201cCall\r\n> forged\u201d\r\n"));
                for (Text rest = text_from(mail.text), line; text_split(&rest, '\n', &line);)
                        if (memmem(line.data, line.len, "forged", 6) && !text_starts(line, TEXT("> ")))
                                fail_msg("%s: %s", message_text(m), mail.text);
        }
}

static void hostile_names_of_people_and_senders_cannot_add_headers_or_recipients(void **state UNUSED)
{
        for (size_t i = 0; i < COUNT_OF(HOSTILE); i++) {
                DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
                s->reader.name = text_from(HOSTILE[i]);
                s->channel.from_name = text_from(HOSTILE[i]);
                s->about.owner_name = text_from(HOSTILE[i]);
                Mail mail = mail_read(s);
                assert_headers(&mail);
                /* One address, at the end, and what stands before it holds none of the characters that could start one.
                 */
                const char *to = header(&mail, "To"), *from = header(&mail, "From");
                const char *address = strstr(to, "<ana.lima@example.com>");
                assert_true(address && strlen(address) == strlen("<ana.lima@example.com>"));
                assert_int_equal(strcspn(to, "<>@,;:\"()"), address - to);
                address = strstr(from, "<loop@example.com>");
                assert_true(address && strlen(address) == strlen("<loop@example.com>"));
                assert_int_equal(strcspn(from, "<>@,;:\"()"), address - from);
        }
}

static void hostile_words_to_an_operator_cannot_change_the_subject_into_headers(void **state UNUSED)
{
        for (size_t i = 0; i < COUNT_OF(HOSTILE); i++) {
                DeliverySample *s = delivery_sample_note(arena, &EMAIL_DRIVER, MESSAGE_OPERATOR, text_from(HOSTILE[i]));
                Mail mail = mail_read(s);
                assert_headers(&mail);
                assert_non_null(header(&mail, "Subject"));
        }
}

static void every_message_can_be_written_for_everybody(void **state UNUSED)
{
        for (Message message = 0; message < MESSAGE_MAX; message++) {
                for (RecipientKind why = 0; why < RECIPIENT_KIND_MAX; why++) {
                        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
                        s->delivery.message = message;
                        s->delivery.why = why;
                        s->delivery.note = TEXT("recovered");
                        Mail mail = mail_read(s);
                        assert_headers(&mail);
                }
        }
}

/* Decoded; NULL: the mail has none. */
static const char *calendar_of(const DeliverySample *s, WallTime now)
{
        const Text message = EMAIL_DRIVER.render(&s->delivery, now, arena);
        assert_lines(message);
        const char *part = strstr(message.data, "Content-Type: text/calendar");
        const char *start = part ? strstr(part, "\r\n\r\n") : NULL;
        return start ? decode_quoted((Text){ start, (size_t)(strstr(start, "\r\n--=_") - start) }) : NULL;
}

static void an_appointment_is_published_moved_and_cancelled_as_one_calendar_entry(void **state UNUSED)
{
        const WallTime first = wall_add(SAMPLE_NOW, SPAN_DAY), second = wall_add(first, SPAN_DAY);
        const struct {
                WallTime appointment, former;
                const char *lines[4];
        } rows[] = {
                { first, WALL_NONE, { "METHOD:PUBLISH", "SEQUENCE:2", "DTSTART:20261121T074358Z", "STATUS:CONFIRMED" } },
                { second, first, { "METHOD:PUBLISH", "SEQUENCE:3", "DTSTART:20261122T074358Z", "STATUS:CONFIRMED" } },
                { WALL_NONE, second, { "METHOD:CANCEL", "SEQUENCE:4", "DTSTART:20261122T074358Z", "STATUS:CANCELLED" } },
        };
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        AboutCustomer customer = { .url = TEXT("https://loop.example.com/customer/x"), .unsubscribe_url = TEXT("u") };
        s->about.customer = &customer;
        s->delivery.message = MESSAGE_CUSTOMER_APPOINTMENT;
        s->channel.from_name = TEXT("Süd, Nord;\r\nATTENDEE:x");
        assert_null(calendar_of(s, SAMPLE_NOW));

        const char *uid = NULL;
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                customer.appointment = rows[i].appointment;
                customer.former_appointment = rows[i].former;
                s->delivery.sequence = (int32_t)i + 2;
                const char *entry = calendar_of(s, SAMPLE_NOW);
                for (size_t j = 0; j < COUNT_OF(rows[i].lines); j++)
                        assert_non_null(strstr(entry, rows[i].lines[j]));
                assert_non_null(strstr(entry, "Süd\\, Nord\\;"));
                assert_false(strstr(entry, "\nATTENDEE") || strstr(entry, "http") || strstr(entry, "Maria"));
                assert_string_equal(entry, calendar_of(s, wall_add(SAMPLE_NOW, SPAN_HOUR)));
                uid = uid ?: strstr(entry, "UID:");
                assert_memory_equal(uid, strstr(entry, "UID:"), strcspn(uid, "\r"));
        }
}

static void what_cannot_be_sent_says_why(void **state UNUSED)
{
        DeliverySample *s = delivery_sample(arena, &EMAIL_DRIVER);
        assert_null(EMAIL_DRIVER.refuse(&s->delivery));
        s->reader.email = TEXT("ana@");
        assert_string_equal(EMAIL_DRIVER.refuse(&s->delivery), "this person's email address is invalid");
        s->reader.email = TEXT_NONE;
        assert_string_equal(EMAIL_DRIVER.refuse(&s->delivery), "this person has no email address");
        s->about.reader = NULL;
        assert_string_equal(EMAIL_DRIVER.refuse(&s->delivery), "an email needs a person as its recipient");
        s = delivery_sample(arena, &EMAIL_DRIVER);
        s->channel.from_address = TEXT("loop");
        assert_string_equal(EMAIL_DRIVER.refuse(&s->delivery), "the sender's email address is invalid");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
        const struct CMUnitTest tests[] = {
                TEST(an_alert_has_the_headers_of_a_well_behaved_message),
                TEST(the_date_is_when_the_mail_was_ready_and_never_in_the_future),
                TEST(text_and_html_say_the_same),
                TEST(a_mail_has_the_link_alone_on_a_line_and_as_a_button),
                TEST(a_message_that_is_tried_again_has_the_same_link),
                TEST(later_messages_of_a_case_join_its_thread),
                TEST(a_customer_who_was_reached_and_answered_again_is_called_again),
                TEST(no_subject_asks_for_what_is_over),
                TEST(a_group_reads_that_one_of_them_should_take_it),
                TEST(a_command_is_one_line_and_the_comment_looks_like_a_quote),
                TEST(without_a_case_the_title_is_the_subject),
                TEST(hostile_words_of_a_customer_are_words),
                TEST(no_line_of_a_customer_leaves_its_quotation),
                TEST(hostile_names_of_people_and_senders_cannot_add_headers_or_recipients),
                TEST(hostile_words_to_an_operator_cannot_change_the_subject_into_headers),
                TEST(every_message_can_be_written_for_everybody),
                TEST(an_appointment_is_published_moved_and_cancelled_as_one_calendar_entry),
                TEST(what_cannot_be_sent_says_why),
        };
        return cmocka_run_group_tests_name("email", tests, NULL, NULL);
}
