#include "survey.h"

#include <stdio.h>

#include "base/buffer.h"
#include "../../daemon/interfaces/mail/banner.h"
#include "mail/message.h"
#include "reply/reply.h"

/* What the mails in tests/data/replies say; run at the top of the tree. */
#define OURS "0193470e-2b5c-7d11-9a40-5f1f6f5e2a01@example.com"

typedef enum Sort {
        ANSWER,
        AUTOMATIC,
        RECEIPT
} Sort;

static const struct {
        const char *file, *from;
        Sort sort;
        ReplyKind kind;
        const char *text;
} MAILS[] = {
        { "01-gmail-web-en", "tom.miller@example.com", ANSWER, REPLY_SPOKE,
          "Called her, all fine. She wants the invoice by mail." },
        { "02-gmail-android-de", "juergen.mueller@example.com", ANSWER, REPLY_NO_ANSWER,
          "Hallo,\nda geht leider niemand ran." },
        { "03-gmail-web-es", "lucia.perez@example.com", ANSWER, REPLY_SPOKE, "Ya hablé con ella." },
        { "04-gmail-web-pt", "rui.costa@example.com", ANSWER, REPLY_SPOKE, "Falei com ela, está tudo resolvido." },
        { "05-gmail-ios-fr", "zoe.petit@example.com", ANSWER, REPLY_NO_ANSWER,
          "Pas pu la joindre, je réessaie lundi." },
        { "06-gmail-web-ar", "sara@example.com", ANSWER, REPLY_SPOKE, "تم التواصل مع العميل" },
        { "07-apple-mail-macos-en", "tom.miller@example.com", ANSWER, REPLY_NOTE,
          "I haven’t spoken to her yet, will do after lunch.\n\nTom" },
        { "08-apple-mail-ios-de", "eva.schmidt@example.com", ANSWER, REPLY_SPOKE, "Habe sie erreicht 👍" },
        { "09-apple-mail-ios-fr", "luc.martin@example.com", ANSWER, REPLY_SPOKE, "Je l’ai eue au téléphone" },
        { "10-apple-mail-ios-es-html", "lucia.perez@example.com", ANSWER, REPLY_VOICEMAIL,
          "No contesta, dejé un mensaje en el buzón." },
        { "11-apple-mail-ios-pt", "rui.costa@example.com", ANSWER, REPLY_VOICEMAIL, "Caiu na caixa postal" },
        { "12-apple-mail-ios-ar", "omar@example.com", ANSWER, REPLY_NO_ANSWER, "العميلة لا ترد" },
        { "13-outlook-desktop-en", "tom.miller@example.com", ANSWER, REPLY_NOT_MINE,
          "Not mine – that’s Eva’s customer." },
        { "14-outlook-desktop-de", "juergen.mueller@example.com", ANSWER, REPLY_SPOKE,
          "Ich habe mit Frau Silva gesprochen. Sie möchte eine Gutschrift über 50 €." },
        { "15-outlook-web-fr", "luc.martin@example.com", ANSWER, REPLY_VOICEMAIL,
          "Répondeur, j'ai laissé un message." },
        { "16-outlook-ios-en", "eva.smith@example.com", ANSWER, REPLY_VOICEMAIL, "Left a msg" },
        { "17-outlook-android-pt", "rui.costa@example.com", ANSWER, REPLY_NO_ANSWER, "Não consegui falar com ela." },
        { "18-outlook-desktop-es-html", "lucia.perez@example.com", ANSWER, REPLY_NOT_MINE,
          "No es mi cliente, es de Marta" },
        { "19-thunderbird-plain-de", "eva.schmidt@example.com", ANSWER, REPLY_SPOKE,
          "Mit ihr telefoniert, alles geklärt. Sie bekommt die fehlende Lieferung am Montag, und die Rechnung wird "
          "storniert." },
        { "20-thunderbird-html-en", "tom.miller@example.com", ANSWER, REPLY_SPOKE, "I reached her this morning." },
        { "21-samsung-email-en", "eva.smith@example.com", ANSWER, REPLY_NO_ANSWER, "nobody picks up" },
        { "22-k9-mail-de", "eva.schmidt@example.com", ANSWER, REPLY_VOICEMAIL, "Anrufbeantworter" },
        { "23-yahoo-web-en", "tom.miller@example.com", ANSWER, REPLY_NOTE, "Wrong person, please ask Eva." },
        { "24-yahoo-android-es", "marta.ruiz@example.com", ANSWER, REPLY_CLAIM, "Yo me encargo" },
        { "25-gmx-web-de", "eva.schmidt@example.com", ANSWER, REPLY_NOT_MINE, "Dafür bin ich nicht zuständig." },
        { "26-webde-android-de", "eva.schmidt@example.com", ANSWER, REPLY_SPOKE,
          "Sprach mit der Kundin, sie ist jetzt zufrieden." },
        { "27-protonmail-en", "tom.miller@example.com", ANSWER, REPLY_CLAIM, "I take it" },
        { "28-lotus-notes-de", "juergen.mueller@example.com", ANSWER, REPLY_NO_ANSWER, "Niemand erreicht." },
        { "29-mutt-en", "tom.miller@example.com", ANSWER, REPLY_SPOKE, "Spoke to Mrs Silva, she is happy again." },
        { "30-thunderbird-between-en", "eva.smith@example.com", ANSWER, REPLY_NOTE,
          "Her number is wrong, I need an other one.\nWho promised that?" },
        { "31-outlook-desktop-ar", "omar@example.com", ANSWER, REPLY_NOT_MINE, "ليس عميلي" },
        { "32-outlook-classic-en", "eva.smith@example.com", ANSWER, REPLY_NO_ANSWER, "No answer, tried twice." },
        { "33-mailto-es", "marta.ruiz@example.com", ANSWER, REPLY_SPOKE, "Ya hablamos" },
        { "40-exchange-out-of-office-en", "tom.miller@example.com", AUTOMATIC, REPLY_NOTE,
          "I am out of the office until 30 November. I spoke to Eva Smith, who stands in for me." },
        { "41-exchange-2007-abwesend-de", "eva.schmidt@example.com", AUTOMATIC, REPLY_NOTE,
          "Ich bin bis zum 30. November nicht im Büro." },
        { "42-gmail-vacation-en", "eva.smith@example.com", AUTOMATIC, REPLY_NOTE, "Back on Monday." },
        { "43-sieve-vacation-fr", "luc.martin@example.com", AUTOMATIC, REPLY_NOTE, "De retour lundi." },
        { "44-newsletter-en", "news@example.com", AUTOMATIC, REPLY_NOTE, "Ten ways\nRead & call." },
        { "45-outlook-read-receipt-en", "eva.smith@example.com", RECEIPT, REPLY_NOTE,
          "Your message was read on Friday, November 20, 2026 9:14:58 AM (UTC+00:00)." },
        { "56-own-alert-en", "closedloop@example.com", AUTOMATIC, REPLY_NOTE,
          "Call Ana Silva by Fri 16:40\n\nShe gave 2 of 10: \"Nobody called me back.\"\n\n"
          "Answer this mail when you have spoken to her." },
};

static const struct {
        const char *file, *recipient, *status, *id; /* NULL: absent */
} REPORTS[] = {
        { "50-postfix-bounce", "ana@example.com", "5.1.1", OURS },
        { "51-postfix-delayed", NULL, NULL, OURS },
        { "52-exim-bounce-old", "bob@example.com", NULL, OURS },
        { "53-exim-bounce", "bob@example.com", "5.0.0", OURS },
        { "54-exchange-bounce", "eva@example.com", "5.1.10", OURS },
        { "55-gmail-bounce", "ana@example.com", "5.1.1", OURS },
};

static Text mail_of(const char *name)
{
        Text path = arena_textf(arena, "tests/data/replies/%s.eml", name);
        FILE *file = fopen(path.data, "r");
        if (!file)
                fail_msg("%s: cannot be opened; run this at the top of the tree", path.data);
        char *bytes = arena_alloc(arena, 65536);
        size_t len = fread(bytes, 1, 65536, file);
        (void)fclose(file);
        return (Text){ bytes, len };
}

/* As it comes over SMTP, where each line ends in CR LF; in a mailbox it ends in LF. */
static Text with_line_ends(Text mail, const char *end)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < mail.len; i++)
                if (mail.data[i] == '\n')
                        buffer_put(&b, text_from(end));
                else if (mail.data[i] != '\r')
                        buffer_put_char(&b, mail.data[i]);
        return buffer_text(&b);
}

static bool is_same(Text text, const char *expected)
{
        return !text.data == !expected && text_is(text, expected);
}

static void check_answer(size_t i, Text bytes)
{
        MailMessage m;
        Text note;
        mail_read(bytes, arena, &m);
        ReplyKind kind = reply_read(m.text, TEXT_NONE, arena, &note);
        if (!is_same(m.from, MAILS[i].from) || !is_same(m.text, MAILS[i].text) || m.is_report ||
            kind != MAILS[i].kind || m.is_automatic != (MAILS[i].sort != ANSWER) ||
            m.was_opened != (MAILS[i].sort == RECEIPT))
                fail_msg("%s: from \"" TEXT_F "\", kind %d, automatic %d, report %d, text \"" TEXT_F "\"",
                         MAILS[i].file, TEXT_ARG(m.from), (int)kind, m.is_automatic, m.is_report, TEXT_ARG(m.text));
}

static void what_people_wrote_is_found_whatever_program_sent_it(void **state UNUSED)
{
        for (size_t i = 0; i < COUNT_OF(MAILS); i++) {
                Text mail = mail_of(MAILS[i].file);
                check_answer(i, mail);
                check_answer(i, with_line_ends(mail, "\r\n"));
                check_answer(i, with_line_ends(mail, "\n"));
        }
}

static void reports_say_whom_a_mail_did_not_reach(void **state UNUSED)
{
        for (size_t i = 0; i < COUNT_OF(REPORTS); i++) {
                MailMessage m;
                mail_read(mail_of(REPORTS[i].file), arena, &m);
                if (!m.is_report || !m.is_automatic || m.text.data ||
                    !is_same(m.failed_recipient, REPORTS[i].recipient) || !is_same(m.status, REPORTS[i].status) ||
                    !is_same(m.failed_id, REPORTS[i].id))
                        fail_msg("%s: report %d, automatic %d, to \"" TEXT_F "\", status \"" TEXT_F "\", id \"" TEXT_F
                                 "\"",
                                 REPORTS[i].file, m.is_report, m.is_automatic, TEXT_ARG(m.failed_recipient),
                                 TEXT_ARG(m.status), TEXT_ARG(m.failed_id));
        }
}

static MailMessage read(const char *mail)
{
        MailMessage m;
        mail_read(text_from(mail), arena, &m);
        return m;
}

static void headers_are_read_for_what_they_say(void **state UNUSED)
{
        MailMessage m;
        mail_read(mail_of("29-mutt-en"), arena, &m);
        static const char *const to[] = { "closedloop@example.com", "eva.smith@example.com", "luc@example.com",
                                          "zoe@example.com",        "loop@example.com",      "reply+k7@example.com" };
        assert_int_equal(m.to_count, COUNT_OF(to));
        for (size_t i = 0; i < COUNT_OF(to); i++)
                assert_text(m.to[i], to[i]);
        assert_text(m.subject, "Re: Call Ana Silva by Fri 16:40");
        assert_text(m.message_id, "ZzCafe01@example.com");
        assert_text(m.in_reply_to, OURS);
        mail_read(mail_of("19-thunderbird-plain-de"), arena, &m); /* has References only */
        assert_text(m.in_reply_to, OURS);
        mail_read(mail_of("02-gmail-android-de"), arena, &m);
        assert_text(m.subject, "Re: Ana Silva bis Fr. 16:40 Uhr anrufen – zurückgerufen");
        mail_read(mail_of("31-outlook-desktop-ar"), arena, &m);
        assert_text(m.subject, "رد: اتصل بالعميل");
}

static void a_sender_is_one_address(void **state UNUSED)
{
        static const struct {
                const char *header, *from;
        } cases[] = {
                { "From: Ana@Example.COM", "ana@example.com" },
                { "FROM: \"Silva, Ana <boss@example.com>\" <ana@example.com>", "ana@example.com" },
                { "From: ana@example.com (Ana, home)", "ana@example.com" },
                { "From: =?utf-8?Q?boss=40example.com?= <ana@example.com>", "ana@example.com" },
                { "From: \n <ana@example.com>", "ana@example.com" },
                { "From: ana@example.com, bob@example.com", NULL },
                { "From: ana@example.com\nFrom: bob@example.com", NULL },
                { "From: ana", NULL },
                { "From: <>", NULL },
                { "From:", NULL },
                { "Form: ana@example.com", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Text mail = arena_textf(arena, "%s\n\nhello\n", cases[i].header);
                MailMessage m = read(mail.data);
                if (!is_same(m.from, cases[i].from))
                        fail_msg("%s is from \"" TEXT_F "\"", cases[i].header, TEXT_ARG(m.from));
                assert_text(m.text, "hello");
        }
}

static void a_person_is_told_from_a_program(void **state UNUSED)
{
        static const struct {
                const char *header;
                bool is_automatic;
        } cases[] = {
                { "Auto-Submitted: no", false },
                { "Auto-Submitted: No (a person)", false },
                { "Auto-Submitted: auto-replied; owner-email=\"x@example.com\"", true },
                { "Precedence: Bulk", true },
                { "Precedence: first-class", false },
                { "X-Auto-Response-Suppress: DR, OOF, AutoReply", false },
                { "X-Auto-Response-Suppress: DR, RN, NRN", false },
                { "List-Id: <news.example.com>", true },
                { "Return-Path: <>", true },
                { "Return-Path: <ana@example.com>", false },
                { "Subject: Respuesta automática: Ana", true },
                { "Subject: Re: Automatic reply: Ana", false },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++)
                if (read(arena_textf(arena, "%s\n\nhello\n", cases[i].header).data).is_automatic !=
                    cases[i].is_automatic)
                        fail_msg("%s", cases[i].header);
}

static void texts_come_out_of_what_they_travelled_in(void **state UNUSED)
{
        static const struct {
                const char *mail, *text;
        } cases[] = {
                { "Content-Type: text/plain; charset=nonsense\n\ncaf\xe9", "caf\uFFFD" },
                { "\ncaf\xc3\xa9", "café" },
                { "Content-Type: text/plain; charset=\"ISO-8859-1\"\n\ncaf\xe9 \x80", "café €" },
                { "Content-Type: text/plain; charset=utf-16le\nContent-Transfer-Encoding: base64\n\nYQDpAA==", "aé" },
                { "Content-Type: text/plain; charset=gb2312\n\n\xc4\xe3\xba\xc3\xff", "你好\uFFFD" },
                { "Content-Transfer-Encoding: quoted-printable\n\na=\nb=3D=C3=A9=zz 1=2", "ab=é=zz 1=2" },
                { "Content-Transfer-Encoding: BASE64\n\naGV\r\nsbG8=\r\n", "hello" },
                { "Content-Type: text/html\n\n<p>a &lt;b&gt; &#x20ac;&#8364;&euro;&nope; &amp</p><ul><li>c<li>d</ul>1 "
                  "< 2",
                  "a <b> €€€&nope; &amp\nc\nd\n1 < 2" },
                { "Content-Type: text/html\n\na<script>b</script><!-- c -->d<br>\n e <img alt='>'>f", "ad\ne f" },
                { "Content-Type: text/html\n\n<div>a</div><blockquote>mine</blockquote><blockquote type=\"cite\">b",
                  "a\nmine" },
                { "Content-Type: text/html\n\nPhotos are <A class=x HREF=\"https://p.example/Ab?c=1&amp;d\">here</a>.",
                  "Photos are here <https://p.example/Ab?c=1&d>." },
                { "Content-Type: text/html\n\n<a href='http://p.example'>http://p.example</a> <a href=tel:1>call</a>"
                  "<a href=http://p.example><img></a><a href=",
                  "http://p.example call" },
                { "Content-Type: multipart/mixed\n\nno boundary", "no boundary" },
                { "Content-Type: multipart/mixed; boundary=x\n\nno part", NULL },
                { "Content-Type: multipart/mixed; boundary=x\n\n--x\n\na\n--x\nContent-Type: image/png\n\nb\n--x\n\nc",
                  "a\n\nc" },
                { "Content-Type: multipart/mixed; boundary=x\n\n--x\nContent-Type: multipart/mixed; "
                  "boundary=xy\n\n--xy\n\na\n--xy--\n--x--\nb",
                  "a" },
                { "Content-Type: message/rfc822\n\nFrom: ana@example.com\n\na", NULL },
                { "Subject: x", NULL },
                { "", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                MailMessage m = read(cases[i].mail);
                if (!is_same(m.text, cases[i].text))
                        fail_msg("%s\nis \"" TEXT_F "\"", cases[i].mail, TEXT_ARG(m.text));
        }
}

static void words_that_only_look_like_a_quote_stay(void **state UNUSED)
{
        static const char *const texts[] = {
                "On Monday she wrote that all is fine:\nno 1, 2 and 3",
                "From: one to four stars",
                "Von ihr kam 2026 eine Mail.",
                "a -- b\n--- c\n1 > 0",
                "To do:\n- call\nDate: open",
                "Sent from the office a new part to her",
                "Von meinem Kollegen übernommen",
                "Obtener una respuesta",
        };
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                assert_text(read(arena_textf(arena, "\n%s", texts[i]).data).text, texts[i]);
}

static void line_breaks_that_the_plain_part_lacks_come_from_the_html_part(void **state UNUSED)
{
        static const struct {
                const char *plain, *html, *text;
        } cases[] = {
                { "I spoke to themSent from my Galaxy", "<div>I spoke to them</div><div><br></div><div>Sent from my Galaxy</div>",
                  "I spoke to them" },
                { "I could not reach them\u00a0Verzonden vanaf mijn Galaxy",
                  "I could not reach them&nbsp;<br>Verzonden vanaf mijn Galaxy",
                  "I could not reach them\nVerzonden vanaf mijn Galaxy" },
                { "Hi,no answerKind regardsAna", "Hi,<div>no answer</div><p>Kind regards<br>Ana", "Hi,\nno answer" },
                { "تحدثت معهمتم الإرسال من جهاز Galaxy", "تحدثت معهم<br>تم الإرسال من جهاز Galaxy", "تحدثت معهم" },
                { "no answerAna Lima", "no answer<div class=gmail_signature>Ana Lima</div>", "no answer\nAna Lima" },
                /* The plain part still decides what the mail says. */
                { "I spoke to nobody", "I spoke to<br>them", "I spoke to nobody" },
                { "one\n\n  two *three* four", "one two <b>three</b><br>four", "one\n\n  two *three* four" },
                { "> Call Maria\nno answer", "<blockquote type=cite>Call<br>Maria</blockquote>no answer", "no answer" },
                { "no answer", "", "no answer" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                const Text mail = arena_textf(arena,
                                              "Content-Type: multipart/alternative; boundary=x\n\n--x\n\n%s\n--x\n"
                                              "Content-Type: multipart/related; boundary=y\n\n--y\nContent-Type: text/html\n\n%s\n"
                                              "--y\nContent-Type: image/png\n\nlogo\n--y--\n--x--\n",
                                              cases[i].plain, cases[i].html);
                const MailMessage m = read(mail.data);
                assert_text(m.text, cases[i].text);
                assert_false(m.has_attachment);
        }
}

static void a_signature_without_a_line_break_is_cut_off(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "I spoke to themSent from my Galaxy", "I spoke to them" },
                { "I spoke to them Sent from my Samsung Galaxy smartphone.", "I spoke to them" },
                { "No answer.Get Outlook for Android", "No answer." },
                { "Nicht erreichtVon meinem/meiner Galaxy gesendet-------- Nachricht --------Von: Loop", "Nicht erreicht" },
                { "Hola,\nya habléEnviado desde mi Galaxy\n> a", "Hola,\nya hablé" },
                { "The photo was sent from my iPhone", "The photo was sent from my iPhone" },
                { "Spoke to her. Sent from stock a new Galaxy", "Spoke to her. Sent from stock a new Galaxy" },
                { "NO CONSENT FROM MOBILE TEAM", "NO CONSENT FROM MOBILE TEAM" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++)
                assert_text(read(arena_textf(arena, "\n%s", cases[i][0]).data).text, cases[i][1]);
}

/* "I spoke to them", signed with openssl cms -sign -nodetach -nocerts -noattr. */
static const char SIGNED[] =
        "MIHzBgkqhkiG9w0BBwKggeUwgeICAQExDTALBglghkgBZQMEAgEwPAYJKoZIhvcN\n"
        "AQcBoC8ELUNvbnRlbnQtVHlwZTogdGV4dC9wbGFpbg0KDQpJIHNwb2tlIHRvIHRo\n"
        "ZW0NCjGBjzCBjAIBATAmMA4xDDAKBgNVBAMMA0FuYQIUFp7gjK+kufQrXFL8bubM\n"
        "u9E46acwCwYJYIZIAWUDBAIBMAoGCCqGSM49BAMCBEYwRAIgTYQpMiojRDOVe4ml\n"
        "FHzDAH/ToR1Ol1r9p1oSBmae4q4CIFuZLQ3zBk4SWmrrwnaJq2S+yE1OhSHlTU74\n"
        "epoo4C+a\n";

static MailMessage base64_part_read(const char *type, size_t bytes)
{
        return read(arena_textf(arena, "Content-Type: %s\nContent-Transfer-Encoding: base64\n\n%.*s", type, (int)bytes, SIGNED).data);
}

static void an_opaque_signature_is_opened(void **state UNUSED)
{
        static const char *const types[] = { "application/pkcs7-mime; smime-type=signed-data", "application/x-pkcs7-mime",
                                             "application/octet-stream; name=SMIME.P7M" };
        for (size_t i = 0; i < COUNT_OF(types); i++) {
                const MailMessage m = base64_part_read(types[i], strlen(SIGNED));
                assert_text(m.text, "I spoke to them");
                assert_false(m.has_attachment || m.has_unreadable_part);
        }
        const MailMessage document = base64_part_read("application/pkcs7-mime; name=contract.pdf.p7m", strlen(SIGNED));
        assert_true(!document.text.data && document.has_attachment && !document.has_unreadable_part);
}

static void a_part_that_cannot_be_read_is_recognised(void **state UNUSED)
{
        static const char *const types[] = { "application/pkcs7-mime", "application/ms-tnef", "application/pgp-encrypted",
                                             "application/octet-stream; name=winmail.dat" };
        for (size_t i = 0; i < COUNT_OF(types); i++)
                for (size_t bytes = 0; bytes < strlen(SIGNED) / 2; bytes++) {
                        const MailMessage m = base64_part_read(types[i], bytes);
                        assert_true(!m.text.data && m.has_attachment && m.has_unreadable_part);
                }
}

static void a_quote_may_begin_in_the_next_line(void **state UNUSED)
{
        static const struct {
                const char *own, *quote;
        } cases[] = {
                { "Le client ne répond pas", "Le 20/11/2026 à 08:43, Closed loop a écrit :\n> a" },
                { "Am 20.11. erreicht", "Am 20.11.26 um 08:43 schrieb Closed loop:\n> a" },
                { "Her address is ana@example.com", "loop@example.com wrote on 11/20/2026 08:43:12 AM:\na" },
                { "Reached her", "On Friday, November 20, 2026 at 08:43:12 AM GMT+1, The closed loop of our\n"
                                 "wonderful company and all its affiliates <loop@example.com>\nwrote:\na" },
                { "a", "Op vr 20 nov 2026 om 08:43 schreef Closed loop <loop@example.com>:\nb" },
                { "a", "*From:* Closed loop\n*Sent:* Friday\n*To:* Tom\nb" },
                { "a", "----- Reply message -----\nb" },
                { "a", "Best regards,\nTom\nExample Ltd, 1 Main Road" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++)
                assert_text(read(arena_textf(arena, "\n%s\n%s", cases[i].own, cases[i].quote).data).text, cases[i].own);
}

/* --- hostile mails --- */

static bool is_clean(Text text)
{
        for (Text rest = text, line; text_split(&rest, '\n', &line);)
                if (text_has_control(line))
                        return false;
        return text_is_utf8(text);
}

static void expect_bounded(Text bytes)
{
        Arena *own = arena_new(1 << 16);
        MailMessage m;
        mail_read(bytes, own, &m);
        assert_true(is_clean(m.text) && is_clean(m.subject) && is_clean(m.message_id));
        assert_true(is_clean(m.in_reply_to) && is_clean(m.failed_id) && is_clean(m.status));
        assert_true(arena_bytes(own) < (size_t)48 << 20 && m.text.len <= MAIL_TEXT_BYTES_MAX);
        (void)arena_free(own);
}

static void every_truncation_is_read(void **state UNUSED)
{
        static const char *const files[] = { "17-outlook-android-pt", "54-exchange-bounce" };
        for (size_t i = 0; i < COUNT_OF(files); i++) {
                Text mail = mail_of(files[i]);
                for (size_t len = 0; len <= mail.len; len++) {
                        Arena *own = arena_new(1 << 16);
                        char *copy = arena_alloc(own, len + 1); /* so that reading behind it is seen */
                        memcpy(copy, mail.data, len);
                        expect_bounded((Text){ copy, len });
                        (void)arena_free(own);
                }
        }
}

static uint64_t next_number(uint64_t *seed)
{
        *seed ^= *seed << 13;
        *seed ^= *seed >> 7;
        *seed ^= *seed << 17;
        return *seed;
}

static void mutated_mails_are_read(void **state UNUSED)
{
        enum {
                COPIES = 20000
        };
        static const char signs[] = "\n\r\t =<>&;:\"'()?-_/@,\\%\0\x80\xc3\xff";
        uint64_t seed = 20261120;
        Text mails[COUNT_OF(MAILS)];
        for (size_t i = 0; i < COUNT_OF(MAILS); i++)
                mails[i] = mail_of(MAILS[i].file);
        for (int i = 0; i < COPIES; i++) {
                Text mail = mails[next_number(&seed) % COUNT_OF(MAILS)],
                     other = mails[next_number(&seed) % COUNT_OF(MAILS)];
                Arena *own = arena_new(1 << 16);
                char *copy = arena_alloc(own, mail.len);
                memcpy(copy, mail.data, mail.len);
                for (uint64_t changes = next_number(&seed) % 12 + 1; changes > 0; changes--) {
                        size_t at = next_number(&seed) % mail.len, from = next_number(&seed) % other.len;
                        size_t most = next_number(&seed) % 64,
                               len = MIN_OF(MIN_OF(mail.len - at, other.len - from), most);
                        copy[at] = signs[next_number(&seed) % sizeof(signs)];
                        if (changes % 3 == 0)
                                memcpy(copy + at, other.data + from, len);
                }
                expect_bounded((Text){ copy, mail.len });
                (void)arena_free(own);
        }
}

/* So much of the same that anything of more than linear time or memory would be seen. */
static void a_megabyte_of_the_same_is_read(void **state UNUSED)
{
        static const struct {
                const char *before, *again;
        } cases[] = {
                { "", "a" },
                { "", "a: b\n" },
                { "To: ", "a@example.com," },
                { "To: ", "<" },
                { "To: ", "(" },
                { "Subject: ", "=?utf-8?q?=" },
                { "Subject: ", "=?utf-8?b?4oKs?= " },
                { "References: ", "<a@b> " },
                { "Content-Type: text/plain", "; a=\"" },
                { "Content-Type: text/html\n\n", "<" },
                { "Content-Type: text/html\n\n", "<a>" },
                { "Content-Type: text/html\n\n", "<a href=http://a>b" },
                { "Content-Type: text/html\n\n", "<div class=gmail_quote>a" },
                { "Content-Type: text/html\n\n", "<a href='" },
                { "Content-Type: text/html\n\n", "<style></x" },
                { "Content-Type: text/html\n\n", "&#1;" },
                { "Content-Type: text/plain; format=flowed\n\n", "a \n" },
                { "\n", "\n" },
                { "\n", "> a\n" },
                { "\n", "on 2026 @\n" },
                { "\n", "from: a\n\n\n\n" },
                { "Content-Transfer-Encoding: quoted-printable\n\n", "= " },
                { "Content-Type: text/plain; charset=iso-2022-jp\n\n", "\xff" },
                { "Content-Type: multipart/mixed; boundary=x\n\n", "--x\n" },
                { "Content-Type: multipart/mixed; boundary=x\n\n",
                  "--x\nContent-Type: multipart/mixed; boundary=x\n\n" },
                { "Content-Type: message/delivery-status\n\n", "Action: failed\n\n" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Arena *own = arena_new(1 << 16);
                Buffer b = buffer_in(own);
                buffer_put(&b, text_from(cases[i].before));
                while (b.len < MAIL_BYTES_MAX + 1000)
                        buffer_put(&b, text_from(cases[i].again));
                expect_bounded(buffer_text(&b));
                (void)arena_free(own);
        }
}

static void a_name_in_our_subject_is_not_read_as_the_reply(void **state UNUSED)
{
        static const struct {
                const char *subject, *typed;
        } rows[] = {
                { "Re: Call Bob (#77) customer lost by Fri (#12)", NULL },
                { "Re: Call Bob lost Re: x by Fri (#12)", NULL },
                { "SV: Call Bob lost Re: x by Fri (#12)", NULL },
                { "Re: #1 Plumbing has been contacted (#12)", NULL },
                { "Re: Call Store (#77) by Fri (#12) - spoke to her", "spoke to her" },
                { "Spoke to her Re: Call Store (#77) by Fri (#12)", "Spoke to her" },
                { "#12 no answer", "no answer" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                if (!text_equal(subject_own_text(text_from(rows[i].subject), &(bool){ false }), text_from(rows[i].typed)))
                        fail_msg("%s", rows[i].subject);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(what_people_wrote_is_found_whatever_program_sent_it),
                cmocka_unit_test(reports_say_whom_a_mail_did_not_reach),
                cmocka_unit_test(headers_are_read_for_what_they_say),
                cmocka_unit_test(a_sender_is_one_address),
                cmocka_unit_test(a_person_is_told_from_a_program),
                cmocka_unit_test(texts_come_out_of_what_they_travelled_in),
                cmocka_unit_test(words_that_only_look_like_a_quote_stay),
                cmocka_unit_test(line_breaks_that_the_plain_part_lacks_come_from_the_html_part),
                cmocka_unit_test(a_signature_without_a_line_break_is_cut_off),
                cmocka_unit_test(an_opaque_signature_is_opened),
                cmocka_unit_test(a_part_that_cannot_be_read_is_recognised),
                cmocka_unit_test(a_quote_may_begin_in_the_next_line),
                cmocka_unit_test(every_truncation_is_read),
                cmocka_unit_test(mutated_mails_are_read),
                cmocka_unit_test(a_megabyte_of_the_same_is_read),
                cmocka_unit_test(a_name_in_our_subject_is_not_read_as_the_reply),
        };
        return cmocka_run_group_tests_name("message", tests, make_arena, free_arena);
}
