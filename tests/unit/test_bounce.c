/* Bounces in many forms, and the text of replies below gateway banners and quotes. */
#include "survey.h"

#include "mail/message.h"

#define DSN(action, status, diagnostic)                                                                        \
        "Content-Type: message/delivery-status\n\nFinal-Recipient: rfc822; <ana@example.com>\nAction: " action \
        "\nStatus: " status "\nDiagnostic-Code: smtp; " diagnostic "\n"
#define PLAIN(subject, text)                                                                              \
        "From: MAILER-DAEMON@example.com\nSubject: " subject "\n\n" text "\n\n  From: loop@example.com\n" \
        "  To: Ana\n   <ana@example.com>\n  Message-Id: <1@example.com>\n\nYour service does not exist, error 5.1.1\n"

static void a_bounce_says_who_is_at_fault(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { DSN("failed", "5.1.1", ""), "gone" },
                { DSN("Failed", "5.1.10 (not found)", ""), "gone" },
                { DSN("failed", "5.0.0", "550 No such user here"), "gone" },
                { DSN("failed", "5.0.0", "550-5.1.1 sorry"), "gone" },
                { DSN("failed", "5.2.1", "account disabled"), "gone" },
                { DSN("failed", "5.2.1", "receiving mail too quickly"), "failed" },
                { DSN("failed", "5.0.0", "552 5.2.2 over quota and inactive"), "failed" },
                { DSN("failed", "5.7.1", "spam"), "failed" },
                { DSN("failed", "5.1.8", "sender domain does not exist"), "sender" },
                { DSN("failed", "5.4.1", "550 5.4.1 Recipient address rejected: Access denied. AS(201806281)"),
                  "gone" },
                { DSN("failed", "5.4.1", "no answer from host"), "failed" },
                { DSN("failed", "5.4.1", "550 5.4.1 Relay Access Denied"), "sender" },
                { DSN("failed", "5.5.0", "550 5.5.0 Requested action not taken: mailbox unavailable (S2017062302)"),
                  "gone" },
                { DSN("failed", "5.0.0", "550 mailbox unavailable; rejected due to policy restrictions"), "failed" },
                { DSN("failed", "5.4.4", "Host or domain name not found"), "gone" },
                { DSN("failed", "5.7.26", "550-5.7.26 Your email has been blocked"), "SPF" },
                { DSN("failed", "5.0.0", "550 5.7.515 Access denied"), "SPF" },
                { DSN("failed", "5.7.1", "550 rejected per DMARC policy"), "SPF" },
                { DSN("failed", "5.7.1", "550 <dkim@example.com> is not wanted"), "failed" },
                { DSN("failed", "5.7.1", "554 Client host [192.0.2.1] blocked using zen.spamhaus.org"), "sender" },
                { DSN("failed", "5.1.0", "550 5.1.0 Sender address rejected: User unknown"), "sender" },
                { DSN("failed", "4.4.7", "expired"), "failed" },
                { DSN("delayed", "4.4.1", "timeout"), "pending" },
                { DSN("relayed", "2.0.0", ""), "pending" },
                { PLAIN("failure notice", "no mailbox here by that name (#5.1.1)"), "gone" },
                { PLAIN("Returned mail", "550 User unknown"), "gone" },
                { PLAIN("Unzustellbar: Maria", "Das Postfach ist voll."), "failed" },
                { PLAIN("Undeliverable", "host 10.5.1.1 said: 554 refused"), "failed" },
                { PLAIN("Delivery failure", "Delayed for 5 days, giving up: 4.4.7"), "failed" },
                { PLAIN("Message delayed", "Delivery failed with 451 4.4.1; we will retry."), "pending" },
                { "From: ana@example.com\nSubject: Delivery failure\n\nHer address gives 550 5.1.1", "no bounce" },
                { "Return-Path: <>\nFrom: ana@example.com\nSubject: Out of office\n\nBack on 5.1.27", "no bounce" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                MailMessage m;
                mail_read(text_from(rows[i][0]), arena, &m);
                const char *got = m.blame == BLAME_ADDRESS          ? "gone"
                                  : m.blame == BLAME_AUTHENTICATION ? "SPF"
                                  : m.blame == BLAME_SENDER         ? "sender"
                                  : m.has_failed                    ? "failed"
                                  : m.is_report                     ? "pending"
                                                                    : "no bounce";
                if (strcmp(got, rows[i][1]) != 0)
                        fail_msg("%s, not %s:\n%s", got, rows[i][1], rows[i][0]);
                if (m.has_failed)
                        assert_text(m.failed_recipient, "ana@example.com");
        }
}

static void banners_and_quotes_do_not_hide_the_reply(void **state UNUSED)
{
        static const char *const before[] = {
                "[EXTERNAL] ",
                "*** EXTERNAL EMAIL ***\n",
                "⚠ Warning: external sender.\nDo not click links.\n----------\n",
                "[EXTERNAL EMAIL] Do not open attachments.\n\n",
                "You don't often get email from ana@example.com. Learn why this is important\n",
                "ACHTUNG: Diese E-Mail stammt von außerhalb der Organisation.\n\n",
                "PRECAUCIÓN: correo externo\n",
                "ATENÇÃO: mensagem de fora da empresa\n",
                "Ce courriel provient de l'extérieur.\n",
                "تحذير: رسالة من خارج المؤسسة\n",
                "Classification: Internal\n\n",
                "Sent from my iPhone\n\n> Call Maria\n\n",
                "",
        };
        for (size_t i = 0; i < COUNT_OF(before); i++) {
                MailMessage m;
                mail_read(arena_textf(arena, "\n%sCaution, she is angry", before[i]), arena, &m);
                assert_text(m.text, "Caution, she is angry");
        }
}

static void text_that_resembles_a_banner_is_kept(void **state UNUSED)
{
        static const char *const texts[] = { "External technician booked", "Don't call her outside office hours", "👍" };
        for (size_t i = 0; i < COUNT_OF(texts); i++) {
                MailMessage m;
                mail_read(arena_textf(arena, "\n%s", texts[i]), arena, &m);
                assert_text(m.text, texts[i]);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_bounce_says_who_is_at_fault),
                cmocka_unit_test(banners_and_quotes_do_not_hide_the_reply),
                cmocka_unit_test(text_that_resembles_a_banner_is_kept),
        };
        return cmocka_run_group_tests(tests, make_arena, free_arena);
}
