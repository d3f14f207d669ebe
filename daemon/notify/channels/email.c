/* email.c - a delivery as a mail with text and HTML, by SMTP or Microsoft Graph. Everything that is sent was made or
 * checked here; libcurl checks neither addresses nor headers. It is ASCII, in lines of at most 76 but for addresses.
 * Threads: each mail of a case refers to an id made of the case's UUID, which no mail has itself, so that mail programs
 *          put them together whatever arrives first, also for somebody who never got the alert.
 * Source:  RFC 5322, 2045, 2046, 2047, 3834. */
#include <time.h>

#include "base/base64.h"
#include "config/loader.h"
#include "deliver/about.h"
#include "deliver/calendar_entry.h"
#include "deliver/transport.h"
#include "message/layout.h"
#include "reply/reply.h"
#include "store/id.h"
#include "text/outside.h"
#include "text/sink.h"
#include "values/contact_address.h"

#define CRLF "\r\n"

enum {
        LINE_MAX_BYTES = 76,
        SHORT_ID = 19 /* where the last 62 bits of an id begin: there are programs that break longer names */
};

static const char *email_refusal(const Delivery *d)
{
        if (!d->about->reader)
                return "an email needs a person as its recipient";
        if (text_is_empty(d->about->reader->email))
                return "this person has no email address";
        if (!sink_mail_address_is_valid(d->about->reader->email))
                return "this person's email address is invalid";
        if (!sink_mail_address_is_valid(d->about->channel->from_address))
                return "the sender's email address is invalid";
        return NULL;
}

/* --- headers --- */

/* "Fri, 20 Nov 2026 07:43:58 +0000"; the daemon sets no language for times. */
static void put_date(Buffer *b, WallTime t)
{
        char date[64];
        time_t seconds = t.us / SPAN_SECOND.us;
        struct tm tm;
        must(gmtime_r(&seconds, &tm) && strftime(date, sizeof(date), "%a, %d %b %Y %H:%M:%S +0000", &tm) > 0);
        buffer_putf(b, "Date: %s" CRLF, date);
}

/* Returns when the mail was ready to be sent, which RFC 5322 asks for. Exchange discards a repeat only if it has the
 * same date as well as the same ID. The time of the first attempt would not do, because a crash loses it. */
static WallTime mail_date(const Delivery *d, WallTime now)
{
        return wall_is_set(d->due_at) ? wall_earlier(delivery_decided_at(d), now) : now;
}

/* The address has a line of its own, so that a long name cannot make the line too long. */
static void put_mailbox(Buffer *b, const char *header, Text name, Text address, Arena *arena)
{
        Text shown = sink_mail_name(arena, name);
        if (text_is_empty(shown))
                buffer_putf(b, "%s: <" TEXT_F ">" CRLF, header, TEXT_ARG(address));
        else
                buffer_putf(b, "%s: " TEXT_F CRLF " <" TEXT_F ">" CRLF, header, TEXT_ARG(shown), TEXT_ARG(address));
}

static void put_thread(Buffer *b, const Delivery *d)
{
        Text domain = d->about->channel->from_address, mailbox;
        must(text_split(&domain, '@', &mailbox));
        char id[ID_TEXT_BYTES], root[ID_TEXT_BYTES];
        Text own = id_text(d->id, id), rest = d->about->reply_to, tag;
        if (text_split(&rest, '+', &tag) &&
            text_split(&rest, '@', &tag)) /* an answer that goes elsewhere names it, too */
                own = arena_textf(b->arena, TEXT_F "+" TEXT_F, TEXT_ARG(text_from_offset(own, SHORT_ID)),
                                  TEXT_ARG(tag));
        buffer_putf(b, "Message-ID: <" TEXT_F "@" TEXT_F ">" CRLF, TEXT_ARG(own), TEXT_ARG(domain));
        if (!d->about->c || d->about->customer)
                return;
        (void)id_text(d->about->c->id, root);
        if (d->message != MESSAGE_ALERT)
                buffer_putf(b, "In-Reply-To: <%s@" TEXT_F ">" CRLF, root, TEXT_ARG(domain));
        buffer_putf(b, "References: <%s@" TEXT_F ">" CRLF, root, TEXT_ARG(domain));
}

/* RFC 2369 and 8058 */
static void put_customer_headers(Buffer *b, const AboutCustomer *customer)
{
        if (customer->replies_to)
                put_mailbox(b, "Reply-To", customer->replies_to->name, customer->replies_to->email, b->arena);
        buffer_putf(b, "List-Unsubscribe: <" TEXT_F ">" CRLF "List-Unsubscribe-Post: List-Unsubscribe=One-Click" CRLF,
                    TEXT_ARG(customer->unsubscribe_url));
}

static Text unsubscribe_label(const Delivery *d)
{
        return text_from(phrase(delivery_language(d), PHRASE("Stop these messages")));
}

static void put_headers(Buffer *b, const Delivery *d, const Wording *wording, WallTime now)
{
        const Channel *channel = d->about->channel;
        const bool wants_receipt = d->about->digest && d->about->reply_to.data;
        put_date(b, mail_date(d, now));
        put_mailbox(b, "From", channel->from_name, channel->from_address, b->arena);
        put_mailbox(b, "To", d->about->reader->name, d->about->reader->email, b->arena);
        if (d->about->customer)
                put_customer_headers(b, d->about->customer);
        if (d->about->reply_to.data && !d->about->list)
                buffer_putf(b, "%s: <" TEXT_F ">" CRLF, wants_receipt ? "Disposition-Notification-To" : "Reply-To",
                            TEXT_ARG(d->about->reply_to));
        buffer_putf(b, "Subject: " TEXT_F CRLF, TEXT_ARG(sink_mail_header(b->arena, wording->title)));
        put_thread(b, d);
        buffer_putf(b,
                    "Auto-Submitted: auto-generated" CRLF "X-Auto-Response-Suppress: %s" CRLF "MIME-Version: 1.0" CRLF,
                    wants_receipt ? "DR, NRN, OOF, AutoReply" : "DR, RN, NRN, OOF, AutoReply"); /* not NDR: bounces */
}

/* --- quoted-printable --- */

static bool is_line_end(Text text, size_t at)
{
        return at + 1 < text.len && text.data[at] == '\r' && text.data[at + 1] == '\n';
}

/* A space at the end of a line may get lost on the way; a dot or "From " at its start means something to some. */
static bool is_plain(Text text, size_t at, size_t column)
{
        char c = text.data[at];
        if (c == ' ' || c == '\t')
                return at + 1 < text.len && !is_line_end(text, at + 1);
        if (column == 0 && (c == '.' || c == 'F'))
                return false;
        return c > ' ' && c <= '~' && c != '=';
}

/* Lines of the text are ended by CR LF. */
static void put_quoted(Buffer *b, Text text)
{
        size_t column = 0;
        for (size_t at = 0; at < text.len; at++) {
                if (is_line_end(text, at)) {
                        buffer_put_literal(b, CRLF);
                        column = 0;
                        at++;
                        continue;
                }
                if (column + sizeof("=XX=") - 1 >
                    LINE_MAX_BYTES) { /* the longest that may follow, and the "=" of a break */
                        buffer_put_literal(b, "=" CRLF);
                        column = 0;
                }
                size_t before = b->len;
                if (is_plain(text, at, column))
                        buffer_put_char(b, text.data[at]);
                else
                        buffer_putf(b, "=%02X", (uint8_t)text.data[at]);
                column += b->len - before;
        }
}

/* --- parts --- */

static const char *replies_heading(const Wording *wording)
{
        return wording->link.data       ? PHRASE("Or reply with one tap:")
               : wording->asks_for_call ? PHRASE("After the call, reply with one tap:")
                                        : PHRASE("Reply with one tap:");
}

static Text part_text(const Delivery *d, const Wording *wording, Text small_print, Arena *arena)
{
        const Language *language = delivery_language(d);
        Buffer b = buffer_in(arena);
        buffer_put(&b, wording->title);
        Text rest = wording->body.len > 0 ? wording->body : TEXT_NONE;
        for (TextBlock block, last = { 0 }; layout_next(wording, &rest, &block); last = block) {
                const bool is_apart = wording->table.count > 0 && block.kind != last.kind;
                buffer_putf(&b, "%s" TEXT_F, is_apart || !last.text.data ? "\n\n" : "\n", TEXT_ARG(layout_plain(arena, block.text)));
        }
        if (wording->link.data)
                buffer_putf(&b, "\n\n" TEXT_F "%s\n" TEXT_F,
                            TEXT_ARG(wording->lead.data ? wording->lead : wording->label),
                            wording->lead.data ? "" : ":", TEXT_ARG(wording->link));
        if (wording->asks_for_call) {
                buffer_put_literal(&b, "\n\n");
                buffer_put(&b, phrase_with(arena, language,
                                           PHRASE("You can reply to this email in your own words, such as \"%yes%\" or \"%no%\"."),
                                           { "yes", text_from(phrase(language, reply_ready(REPLY_SPOKE))) },
                                           { "no", text_from(phrase(language, reply_ready(REPLY_NO_ANSWER))) }));
        }
        ReadyReply replies[READY_REPLIES_MAX];
        size_t count = wording->asks_for_call ? 0 : delivery_ready_replies(d, wording, arena, replies);
        if (count > 0)
                buffer_putf(&b, "\n\n%s", phrase(language, replies_heading(wording)));
        for (size_t i = 0; i < count; i++)
                buffer_putf(&b, "\n" TEXT_F ": " TEXT_F, TEXT_ARG(replies[i].words), TEXT_ARG(replies[i].url));
        if (d->about->customer)
                small_print = arena_join(arena, unsubscribe_label(d), TEXT(":\n"), d->about->customer->unsubscribe_url);
        if (small_print.len > 0)
                buffer_putf(&b, "\n\n-- \n" TEXT_F, TEXT_ARG(small_print));
        buffer_put_char(&b, '\n');
        return sink_mail_text(arena, buffer_text(&b));
}

static void put_row(Buffer *b, const char *style, Text text)
{
        buffer_putf(b, "<tr><td dir=\"auto\" style=\"%s\">" TEXT_F "</td></tr>" CRLF, style,
                    TEXT_ARG(sink_html_lines(b->arena, text)));
}

/* A cell of a table may quote the customer too. */
static Text cell_html(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (TextBlock block; layout_next(NULL, &text, &block);) {
                const Text html = sink_html_lines(arena, layout_expand(arena, block.text, outside_lines));
                if (block.kind == BLOCK_QUOTE)
                        buffer_putf(&b, "<div dir=\"auto\" style=\"margin:4px 0;padding:4px 8px;border:1px solid #a9b4b1;border-radius:6px\">" TEXT_F "</div>", TEXT_ARG(html));
                else
                        buffer_put(&b, html);
        }
        return buffer_text(&b);
}

/* A command stays in one line, so that nobody copies half of it; the comment looks like the customer's. */
static const char *line_style(BlockKind kind, Text line)
{
        if (kind == BLOCK_QUOTE)
                return "padding:12px 16px;border:1px solid #a9b4b1;border-radius:10px;font-size:18px;line-height:26px";
        if (text_starts(line, TEXT("closedloopctl ")))
                return "padding:0 0 12px 0;font-family:monospace;font-size:12px;white-space:nowrap";
        return "padding:8px 0";
}

/* As wide as the text and 52 pixels high, for a thumb. Its own colours, which light and dark backgrounds bear. */
static void put_button(Buffer *b, Text url, Text label, const char *color, bool is_main)
{
        buffer_putf(b,
                    "<tr><td style=\"padding:10px 0 0 0\">" CRLF
                    "<table role=\"presentation\" width=\"100%%\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\"><tr>"
                    "<td align=\"center\" bgcolor=\"%s\" style=\"padding:0;border:2px solid %s;border-radius:8px\">" CRLF
                    "<a href=\"" TEXT_F "\" style=\"display:block;padding:12px;color:%s;text-decoration:none;font-weight:bold\">" TEXT_F
                    "</a></td></tr></table></td></tr>" CRLF,
                    is_main ? color : "#ffffff", color, TEXT_ARG(sink_html(b->arena, url)), is_main ? "#ffffff" : color,
                    TEXT_ARG(sink_html(b->arena, label)));
}

/* A group's member has to take the case before calling, so the link comes first for them. */
static void put_buttons(Buffer *b, const Delivery *d, const Wording *wording, const char *color)
{
        Arena *arena = b->arena;
        const Language *language = delivery_language(d);
        const bool can_reach = wording->phone.data || wording->email.data;
        const bool is_link_first = !can_reach || d->about->c->owner_is_group;
        if (wording->lead.data && !can_reach)
                put_row(b, "padding:16px 0 0 0;font-weight:bold", wording->lead);
        if (wording->link.data && is_link_first)
                put_button(b, wording->link, wording->label, color, true);
        if (wording->phone.data)
                put_button(b, arena_join(arena, TEXT("tel:"), phone_dialled(arena, wording->phone)),
                           phrase_with(arena, language, PHRASE("Call %phone%"), { "phone", wording->phone }), color, !is_link_first);
        if (wording->email.data)
                put_button(b, arena_join(arena, TEXT("mailto:"), sink_mailto(arena, wording->email)),
                           phrase_with(arena, language, PHRASE("Email %email%"), { "email", wording->email }), color, !is_link_first);
        if (wording->link.data && !is_link_first)
                put_button(b, wording->link, wording->label, color, false);
}

/* The severity, from "[Critical] Call ...", and the account's value stand above the title. */
static void put_heading(Buffer *b, const Wording *wording, bool has_value)
{
        const Text mark = arena_join(b->arena, TEXT("["), wording->severe, TEXT("] "));
        const bool is_marked = wording->severe.data && text_starts(wording->title, mark);
        if (is_marked || has_value) {
                buffer_put_literal(b, "<tr><td style=\"padding:0 0 8px 0;font-size:14px\">");
                if (is_marked)
                        buffer_putf(b, "<b style=\"padding:3px 10px;border-radius:12px;color:#ffffff;background-color:#9c1f19\">" TEXT_F "</b> &nbsp;",
                                    TEXT_ARG(sink_html(b->arena, wording->severe)));
                buffer_putf(b, TEXT_F "</td></tr>" CRLF, TEXT_ARG(sink_html(b->arena, has_value ? wording->value : TEXT(""))));
        }
        buffer_putf(b, "<tr><td dir=\"auto\"><h1 style=\"margin:0 0 8px 0;font-size:22px;line-height:28px\">" TEXT_F "</h1></td></tr>" CRLF,
                    TEXT_ARG(sink_html_lines(b->arena, text_from_offset(wording->title, is_marked ? mark.len : 0))));
}

/* Is this value alone in the line? Right-to-left templates put isolation marks around it. */
static bool line_is(Text line, Text value, Arena *arena)
{
        return value.data && (text_equal(line, value) || text_equal(line, arena_join(arena, TEXT("\u2068"), value, TEXT("\u2069"))));
}

static void put_table(Buffer *b, const FactTable *table)
{
        buffer_put_literal(b, "<tr><td style=\"padding:8px 0\"><table width=\"100%\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\">" CRLF);
        for (const TableRow *row = table->rows; row < table->rows + table->count; row++) {
                Text value = cell_html(row->value, b->arena);
                if (row->url.data)
                        value = arena_join(b->arena, TEXT("<a style=\"color:inherit\" href=\""), sink_html(b->arena, row->url), TEXT("\">"), value, TEXT("</a>"));
                buffer_putf(b, "<tr><td width=\"36%%\" style=\"padding:4px;vertical-align:top;font-size:14px;opacity:0.75\">" TEXT_F
                               "</td>" CRLF "<td style=\"padding:4px;vertical-align:top\"><span dir=\"auto\">" TEXT_F "</span></td></tr>" CRLF,
                            TEXT_ARG(sink_html(b->arena, row->label)), TEXT_ARG(value));
        }
        buffer_put_literal(b, "</table></td></tr>" CRLF);
}

/* The entries of a summary: a linked name, and its state below. */
static void put_sections(Buffer *b, const FactTable *table)
{
        for (size_t i = 0; i < table->count; i++) {
                const TableRow *row = &table->rows[i];
                Text label = sink_html(b->arena, row->label);
                if (layout_begins_section(table->rows, i))
                        put_row(b, "padding:20px 0 4px 0;font-weight:bold;border-bottom:1px solid #a9b4b1", row->section);
                if (row->url.data)
                        label = arena_join(b->arena, TEXT("<a style=\"color:inherit\" href=\""), sink_html(b->arena, row->url), TEXT("\">"), label, TEXT("</a>"));
                buffer_putf(b, "<tr><td dir=\"auto\" style=\"padding:8px 0 0 0\">" TEXT_F "</td></tr>" CRLF, TEXT_ARG(label));
                buffer_putf(b, "<tr><td dir=\"auto\" style=\"padding:0 0 4px 0;font-size:14px;line-height:20px\">" TEXT_F "</td></tr>" CRLF,
                            TEXT_ARG(cell_html(row->value, b->arena)));
        }
}

static void put_text(Buffer *b, const Wording *wording, Text body)
{
        Buffer rows = buffer_in(b->arena);
        bool has_value = false;
        for (TextBlock block; layout_next(wording, &body, &block);) {
                const Text line = text_trim(block.text);
                if (block.kind == BLOCK_TABLE)
                        (layout_has_sections(&wording->table) ? put_sections : put_table)(&rows, &wording->table);
                else if (line_is(line, wording->value, b->arena))
                        has_value = true;
                else if (line.len > 0 && !line_is(line, wording->phone, b->arena) && !line_is(line, wording->email, b->arena))
                        put_row(&rows, line_style(block.kind, line), layout_expand(b->arena, line, outside_lines));
        }
        put_heading(b, wording, has_value);
        buffer_put(b, buffer_text(&rows));
}

static void put_ready_replies(Buffer *b, const Delivery *d, const Wording *wording, const char *color)
{
        ReadyReply replies[READY_REPLIES_MAX];
        size_t count = delivery_ready_replies(d, wording, b->arena, replies);
        if (count == 0)
                return;
        put_row(b, "padding:16px 0 0 0", text_from(phrase(delivery_language(d), replies_heading(wording))));
        for (size_t i = 0; i < count; i++)
                put_button(b, replies[i].url, replies[i].words, color, false);
}

/* Tables and inline styles only: what all mail programs show, and no colour that only a light or a dark background
 * bears. No images: nothing is fetched, nothing looks like tracking. */
static Text part_html(const Delivery *d, const Wording *wording, Text small_print, Arena *arena)
{
        const Brand *brand = d->about->config ? &d->about->config->brand : NULL;
        Buffer b = buffer_in(arena);
        buffer_putf(&b,
                    "<!DOCTYPE html>" CRLF "<html lang=\"%s\"%s><head><meta charset=\"utf-8\">" CRLF
                    "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">" CRLF
                    "<meta name=\"color-scheme\" content=\"light dark\">" CRLF "<title>" TEXT_F "</title></head>" CRLF
                    "<body style=\"margin:0;padding:0\"><div role=\"main\">" CRLF
                    "<table role=\"presentation\" width=\"100%%\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\">"
                    "<tr><td style=\"padding:16px\">" CRLF
                    "<table role=\"presentation\" width=\"100%%\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\" "
                    "style=\"max-width:600px;overflow-wrap:anywhere;font-family:Arial,Helvetica,sans-serif;font-size:16px;line-height:"
                    "24px\">" CRLF,
                    language_tag(delivery_language(d)),
                    language_is_from_right(delivery_language(d)) ? " dir=\"rtl\"" : "",
                    TEXT_ARG(sink_html(arena, wording->title)));
        if (brand && brand->name.data)
                put_row(&b, "padding:0 0 12px 0;font-size:14px;font-weight:bold;opacity:0.7", brand->name);
        Text body = wording->body.len > 0 ? wording->body : TEXT_NONE;
        if (d->about->digest) /* the body ends with its text */
                body.len -= d->about->digest->text.len;
        put_text(&b, wording, body);
        if (d->about->digest)
                buffer_put(&b, sink_mail_text(arena, d->about->digest->html));
        put_buttons(&b, d, wording, brand_color(brand));
        put_ready_replies(&b, d, wording, brand_color(brand));
        if (small_print.len > 0)
                put_row(&b, "padding:12px 0 0 0;font-size:13px;line-height:18px;opacity:0.7", small_print);
        if (d->about->customer)
                buffer_putf(&b, "<tr><td style=\"padding:12px 0 0 0;font-size:13px\"><a style=\"color:inherit\" href=\"" TEXT_F "\">" TEXT_F
                            "</a></td></tr>" CRLF, TEXT_ARG(sink_html(arena, d->about->customer->unsubscribe_url)),
                            TEXT_ARG(sink_html(arena, unsubscribe_label(d))));
        buffer_put_literal(&b, "</table></td></tr></table>" CRLF "</div></body></html>" CRLF);
        return buffer_text(&b);
}

/* "=_" cannot stand in quoted-printable text. */
static void put_part(Buffer *b, const char *boundary, const char *type, Text text)
{
        buffer_putf(b,
                    "--=_%s" CRLF "Content-Type: %s; charset=utf-8" CRLF
                    "Content-Transfer-Encoding: quoted-printable" CRLF CRLF,
                    boundary, type);
        put_quoted(b, text);
}

/* As an attachment: among the alternatives, Outlook would show it in place of the text. */
static void put_calendar(Buffer *b, const char *id, CalendarEntry entry)
{
        buffer_putf(b,
                    CRLF "--=_m%s" CRLF "Content-Type: text/calendar; charset=utf-8; method=%s" CRLF
                    "Content-Disposition: attachment; filename=appointment.ics" CRLF
                    "Content-Transfer-Encoding: quoted-printable" CRLF CRLF,
                    id, entry.method);
        put_quoted(b, entry.text);
        buffer_putf(b, CRLF "--=_m%s--" CRLF, id);
}

static Text email_message(const Delivery *d, WallTime now, Arena *arena)
{
        must(email_refusal(d) == NULL);
        char id[ID_TEXT_BYTES];
        (void)id_text(d->id, id);
        Wording wording = delivery_wording(d, now, arena);
        Text small_print = delivery_small_print(d, arena);
        Buffer b = buffer_in(arena);
        const CalendarEntry entry = calendar_entry_make(d, arena);
        put_headers(&b, d, &wording, now);
        if (entry.method)
                buffer_putf(&b, "Content-Type: multipart/mixed;" CRLF " boundary=\"=_m%s\"" CRLF CRLF "--=_m%s" CRLF, id, id);
        buffer_putf(&b, "Content-Type: multipart/alternative;" CRLF " boundary=\"=_%s\"" CRLF CRLF, id);
        put_part(&b, id, "text/plain", part_text(d, &wording, small_print, arena));
        put_part(&b, id, "text/html", part_html(d, &wording, small_print, arena));
        buffer_putf(&b, "--=_%s--" CRLF, id);
        if (entry.method)
                put_calendar(&b, id, entry);
        return buffer_text(&b);
}

/* --- sending --- */

static void graph_request(const Channel *channel, Text body, Exchange *x)
{
        x->url = arena_join(x->arena, channel->url, TEXT("/sendMail"));
        x->headers = TEXT("content-type: text/plain\r\n");
        x->body = body;
}

static void email_request(const Delivery *d, Exchange *x)
{
        const Channel *channel = d->about->channel;
        if (channel->is_smtp) { /* bounces go to the envelope sender; the reply address tells which message bounced */
                Text from = d->about->reply_to.data ? d->about->reply_to : channel->from_address;
                x->from = channel->envelope_from.data ? channel->envelope_from : from;
                x->to = d->about->reader->email;
                return;
        }
        Buffer body = buffer_in(x->arena);
        base64_put(&body, x->body);
        graph_request(channel, buffer_text(&body), x);
}

static Text graph_read_answer(const Reply *reply, const Channel *channel UNUSED, Arena *arena, Fate *fate)
{
        if (fate->kind != FATE_ACCEPTED || reply->status == 202)
                return TEXT_NONE;
        fate->kind = FATE_TEMPORARY;
        return arena_textf(arena, "HTTP %d instead of Microsoft Graph's 202", reply->status);
}

static const char *email_probe(const Channel *channel, Exchange *x)
{
        if (channel->is_smtp)
                return channel->oauth
                               ? "The application needs access to this mailbox: SMTP.SendAsApp in Microsoft 365, "
                                 "domain-wide delegation in Google Workspace."
                               : NULL;
        graph_request(channel, TEXT("!"), x); /* invalid base64 is refused with 400, after the permission check */
        return "The mailbox must exist, and the application needs the permission Mail.Send with administrator consent.";
}

/* --- options --- */

static void smtp_read(Loader *l, const Setting *group, Channel *channel)
{
        const Setting *smtp = setting_get(group, "smtp");
        const char *fault = smtp ? url_fault(smtp->text, "smtp|smtps", false, l->scratch) : NULL;
        if (fault)
                setting_error(l, smtp, "smtp %s", fault);
        else if (smtp && text_starts(smtp->text, TEXT("smtp://")) && text_ends(smtp->text, TEXT(":465")))
                setting_warning(l, smtp, "port 465 requires smtps://");
        else if (smtp && text_starts(smtp->text, TEXT("smtps://")) &&
                 (text_ends(smtp->text, TEXT(":587")) || text_ends(smtp->text, TEXT(":25"))))
                setting_warning(l, smtp, "this port uses STARTTLS and requires smtp://");
        channel->url = setting_text(group, "smtp");
        channel->ehlo = setting_text(group, "ehlo");
        channel->envelope_from = setting_text(group, "envelope_from");
        if (!text_is_word(channel->ehlo, ".-"))
                setting_error(l, setting_child(group, "ehlo"), "ehlo must be a host name, such as loop.example.com");
        if (channel->envelope_from.data && !sink_mail_address_is_valid(channel->envelope_from))
                setting_error(l, setting_child(group, "envelope_from"),
                              "envelope_from must be a bare address, such as loop@example.com");
}

/* The mailbox in the URL is the default sender. */
static void graph_read(Loader *l, const Setting *group, Channel *channel)
{
        const Setting *graph = setting_get(group, "graph");
        Text url = graph->text;
        url.len -= text_ends(url, TEXT("/"));
        channel->url = arena_text(l->arena, url);
        const char *fault = url_fault(url, channel->allows_plain_http ? "https|http" : "https", true, l->scratch);
        const char *users = strstr(channel->url.data, "/users/");
        Text mailbox = text_from(users ? users + strlen("/users/") : NULL);
        if (fault)
                setting_error(l, graph, "graph %s", fault);
        else if (users ? strpbrk(mailbox.data, "/?") != NULL : !text_ends(url, TEXT("/me")))
                setting_error(
                        l, graph,
                        "graph must end with the mailbox: https://graph.microsoft.com/v1.0/users/loop@example.com");
        if (!setting_child(group, "oauth"))
                setting_error(l, graph, "graph requires oauth, the name of an OAuth client");
        if (sink_mail_address_is_valid(mailbox))
                channel->from_address = mailbox;
}

static void email_check(Loader *l, Setting *group, Channel *channel)
{
        enum {
                EXCHANGE_CONNECTIONS_MAX = 3 /* per mailbox; Graph allows a fourth request, which the inbox needs */
        };
        const Setting *from = setting_get(group, "from");
        Setting *in_flight = setting_child(group, "in_flight");
        channel->tls = mail_tls_read(group);
        channel->needs_email = true;
        channel->is_smtp = !setting_get(group, "graph");
        if (!setting_child(group, "smtp") == !setting_child(group, "graph"))
                setting_error(l, group, "an email channel needs either smtp (smtp://host:587) or graph");
        if (channel->is_smtp)
                smtp_read(l, group, channel);
        else
                graph_read(l, group, channel);
        if (from && !mailbox_parse(from->text, &channel->from_name, &channel->from_address))
                setting_error(l, from, "from %s is not a valid sender; write \"Name <name@example.com>\"",
                              quoted(l, from->text));
        channel->from_name = arena_text(l->arena, channel->from_name);
        channel->from_address = arena_text(l->arena, channel->from_address);
        channel_login_read(l, group, channel);
        if (channel->oauth && channel->is_smtp) { /* the mailbox is both the login and the sender */
                if (!channel->user.data)
                        channel->user = channel->from_address;
                else if (!from && sink_mail_address_is_valid(channel->user))
                        channel->from_address = channel->user;
        }
        if (!channel->from_address.data && !setting_child(group, "from"))
                setting_error(l, group, "key \"from\" is missing; set it to the sender, as \"Name <address>\" or a "
                                        "bare address");
        if (in_flight->is_default && (channel->user.data || !channel->is_smtp))
                in_flight->integer = channel->in_flight = EXCHANGE_CONNECTIONS_MAX;
}

const ChannelDriver EMAIL_DRIVER = {
        .type = "email",
        .options = "smtp|graph|ehlo|envelope_from|oauth|from|user|password|tls",
        .check = email_check,
        .refuse = email_refusal,
        .render = email_message,
        .request = email_request,
        .read_answer = graph_read_answer,
        .probe = email_probe,
        .blocking_statuses = { 403, 404 }, /* Graph does not look at the recipient yet */
        .replies = REPLIES_BY_MAIL,
        .is_mail = true,
        .has_full_layout = true,
        .takes_digests = true,
};
