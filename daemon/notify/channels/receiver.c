#include "channels/receiver.h"

#include "autolink.h"
#include "deliver/answer.h"
#include "message/layout.h"
#include "store/id.h"
#include "text/grapheme.h"
#include "text/outside.h"

/* What a template may name; values are escaped for the receiver, then for JSON. */
enum {
        HOLE_TITLE,
        HOLE_PLAIN, /* the title for where there is no markup but perhaps a search for mentions */
        HOLE_TEXT,
        HOLE_COMMENT, /* what the customer wrote, for a field of its own */
        HOLE_LINE,    /* in `line` and `quote` only */
        HOLE_SMALL,
        HOLE_FOOT, /* the small print where there is no markup */
        HOLE_TO,
        HOLE_TOKEN,
        HOLE_ID,
        HOLE_KEY,
        HOLE_LEVEL,
        HOLE_ACTION,
        HOLE_LINK, /* the reader's page of the case, as it is: its signs mean nothing to anybody */
        HOLE_LABEL,
        HOLE_REPLIES, /* links to mails that are written already, each made by `reply`, where there is no page */
        HOLE_BUTTONS, /* each made by `button`, in a chat that has them */
        HOLE_CHANGES, /* the receipt of the message that it takes the place of */
        HOLE_THREAD,  /* that of the message that it stands below */
        HOLE_FACTS,
        HOLE_INERT,   /* the title, or a fact's value, for markup that has no escape */
        HOLE_NAME,    /* a fact's label, likewise */
        HOLE_HREF,    /* a fact's link, for HTML and for Slack */
        HOLE_MENTIONS,  /* each made by `mention`, in a team channel */
        HOLE_MENTIONED, /* likewise by `mentioned` */
        HOLE_MAX,
};

static const char *const HOLES[HOLE_MAX] = {
        [HOLE_TITLE] = "title",     [HOLE_PLAIN] = "plain",     [HOLE_TEXT] = "text",       [HOLE_COMMENT] = "comment",
        [HOLE_LINE] = "line",       [HOLE_SMALL] = "small",     [HOLE_FOOT] = "foot",
        [HOLE_TO] = "to",           [HOLE_TOKEN] = "token",     [HOLE_ID] = "id",           [HOLE_KEY] = "key",
        [HOLE_LEVEL] = "level",     [HOLE_ACTION] = "action",   [HOLE_LINK] = "link",       [HOLE_LABEL] = "label",
        [HOLE_REPLIES] = "replies", [HOLE_CHANGES] = "changes", [HOLE_BUTTONS] = "buttons", [HOLE_THREAD] = "thread",
        [HOLE_FACTS] = "facts",     [HOLE_INERT] = "inert",     [HOLE_NAME] = "name",       [HOLE_HREF] = "href",
        [HOLE_MENTIONS] = "mentions", [HOLE_MENTIONED] = "mentioned",
};

/* --- making it fit --- */

static size_t units_count(Text text, TextUnit unit)
{
        size_t count = 0;
        if (unit == UNIT_BYTE)
                return text.len;
        for (size_t i = 0; i < text.len; i++) {
                unsigned char c = (unsigned char)text.data[i];
                count += (c & 0xc0) != 0x80;
                count += unit == UNIT_UTF16 && c >= 0xf0;
        }
        return count;
}

typedef struct Yardstick {
        const Receiver *receiver;
        Arena *arena;
} Yardstick;

static Text escaped(const Receiver *r, Text text, Arena *arena)
{
        return r->escape ? r->escape(arena, text) : text;
}

static size_t escaped_cost(void *userdata, Text text)
{
        const Yardstick *m = userdata;
        ArenaMark mark = arena_mark(m->arena);
        size_t cost = units_count(escaped(m->receiver, text, m->arena), m->receiver->limits.unit);
        arena_rewind(m->arena, mark);
        return cost;
}

/* Cut at the end of a character as people see it, so that it fits once it is escaped. */
static Text part_cut(const Receiver *r, Text text, size_t units_max, Arena *arena)
{
        if (text_is_empty(text) || units_max == 0)
                return TEXT_NONE;
        if (!text_is_utf8(text))
                return TEXT("?");
        Yardstick measure = { r, arena };
        if (escaped_cost(&measure, text) > units_max)
                return grapheme_fit(arena, text, units_max, escaped_cost, &measure);
        return text;
}

static Text part_make(const Receiver *r, Text text, size_t units_max, Arena *arena)
{
        return escaped(r, part_cut(r, text, units_max, arena), arena);
}

/* --- filling the template --- */

static Text template_fill(const char *source, const Text *values, Arena *arena)
{
        Mustache *template = NULL;
        TextFault fault;
        int r = mustache_compile(arena, text_from(source), HOLES, HOLE_MAX, &template, &fault);
        must(r == 0);
        return mustache_render(template, values, arena, SIZE_MAX);
}

static void separator_put(Buffer *b, bool is_json)
{
        if (b->len > 0)
                buffer_put(b, is_json ? TEXT(",") : TEXT("\\n"));
}

/* One line or several as this receiver takes them: JSON, or what stands inside a text of it. */
static void inside_put(const Receiver *r, Buffer *b, Text inside, const char *template)
{
        if (inside.len == 0 || (template && !template[0]))
                return;
        separator_put(b, r->line);
        buffer_put(b, template ? template_fill(template, (const Text[HOLE_MAX]){ [HOLE_LINE] = inside }, b->arena) : inside);
}

/* Each line is escaped by itself, since some markup counts only at the start of one. */
static Text quote_inside(const Receiver *r, Text quote, Arena *arena)
{
        const Text line_break = text_from(r->quote.line_break ?: "\\n");
        const Text paragraph_break = r->quote.paragraph_break ? text_from(r->quote.paragraph_break) : arena_join(arena, line_break, line_break);
        Buffer b = buffer_in(arena);
        for (Text rest = layout_expand(arena, quote, outside_lines), line; text_split(&rest, '\n', &line);) {
                buffer_put(&b, json_inside(arena, r->quote.escape ? r->quote.escape(arena, line) : escaped(r, line, arena)));
                if (rest.data)
                        buffer_put(&b, text_scan(&rest, "\n") ? paragraph_break : line_break);
        }
        return buffer_text(&b);
}

static Text row_make(const Receiver *r, const Delivery *d, const TableRow *row, Arena *arena)
{
        enum {
                LABEL_UNITS = 200, /* Discord's limits are the lowest: 256, and 1024 with the link */
                VALUE_UNITS = 510
        };
        Receiver cell = *r;
        cell.escape = r->table.escape ?: r->escape;
        cell.limits.unit = UNIT_UTF16;
        const Text label = part_cut(&cell, row->label, LABEL_UNITS, arena), value = part_cut(&cell, row->value, VALUE_UNITS, arena);
        const Text url = text_starts(row->url, TEXT("http")) || d->about->channel->driver->has_mailto_links ? row->url : TEXT_NONE;
        const Text values[HOLE_MAX] = {
                [HOLE_LABEL] = json_inside(arena, escaped(&cell, label, arena)),
                [HOLE_LINE] = json_inside(arena, escaped(&cell, value, arena)),
                [HOLE_PLAIN] = json_inside(arena, sink_plain(arena, label)),
                [HOLE_NAME] = json_inside(arena, (r->table.inert ?: sink_inert)(arena, label)),
                [HOLE_INERT] = json_inside(arena, (r->table.inert ?: sink_inert)(arena, value)),
                [HOLE_LINK] = json_inside(arena, url),
                [HOLE_HREF] = json_inside(arena, sink_slack(arena, url)),
        };
        return template_fill(row->section.data ? r->summary.entry : r->table.row, values, arena);
}

static Text rows_make(const Receiver *r, const Delivery *d, const TableRow *rows, size_t count, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < count; i++) {
                separator_put(&b, r->line || r->table.is_apart);
                buffer_put(&b, row_make(r, d, &rows[i], arena));
        }
        return buffer_text(&b);
}

static void table_put(const Receiver *r, const Delivery *d, const FactTable *table, Buffer *b)
{
        const size_t step = r->table.rows_max ?: table->count;
        for (size_t i = 0; i < table->count; i += step) {
                const Text values[HOLE_MAX] = { [HOLE_FACTS] = rows_make(r, d, table->rows + i, MIN_OF(step, table->count - i), b->arena) };
                separator_put(b, r->line);
                buffer_put(b, template_fill(r->table.around, values, b->arena));
        }
}

static void summary_put(const Receiver *r, const Delivery *d, const FactTable *table, Buffer *b)
{
        for (size_t i = 0; i < table->count; i++) {
                if (layout_begins_section(table->rows, i))
                        inside_put(r, b, json_inside(b->arena, escaped(r, table->rows[i].section, b->arena)), r->summary.heading);
                separator_put(b, r->line);
                buffer_put(b, row_make(r, d, &table->rows[i], b->arena));
        }
}

/* The customer's words and the table look different from what we say. */
static Text text_make(const Receiver *r, const Delivery *d, const Wording *wording, Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        Text rest = text.len > 0 ? text : TEXT_NONE, ours = { rest.data, 0 };
        for (TextBlock block; layout_next(wording, &rest, &block);) {
                const bool is_ours = block.kind == BLOCK_LINE || (block.kind == BLOCK_QUOTE && !r->quote.around);
                if (is_ours)
                        ours.len = (size_t)(block.text.data + block.text.len - ours.data);
                if (is_ours && !r->is_by_line && rest.data)
                        continue;
                inside_put(r, &b, json_inside(arena, escaped(r, text_trim(ours), arena)), r->line);
                if (block.kind == BLOCK_TABLE && layout_has_sections(&wording->table))
                        summary_put(r, d, &wording->table, &b);
                else if (block.kind == BLOCK_TABLE && !r->table.is_apart)
                        table_put(r, d, &wording->table, &b);
                else if (block.kind == BLOCK_QUOTE && r->quote.around)
                        inside_put(r, &b, quote_inside(r, block.text, arena), r->quote.around);
                ours = (Text){ rest.data, 0 };
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

static Text title_of(const Wording *wording)
{
        if (text_is_empty(wording->title)) /* which most of them refuse */
                return TEXT("-");
        return text_is_utf8(wording->title) ? wording->title : TEXT("?");
}

static Text part_escape(const Receiver *r, Text (*escape)(Arena *arena, Text text), Text text, size_t units_max, Arena *arena)
{
        Receiver other = *r;
        other.escape = escape;
        return part_make(&other, text, units_max, arena);
}

static const char *action_of(const Delivery *d)
{
        bool is_settled = (d->message == MESSAGE_COMMITMENT_SETTLED || is_postscript(d->message)) && d->about->c &&
                          d->about->c->state != CASE_OPEN;
        if (d->message == MESSAGE_CONTACTED || d->message == MESSAGE_CLOSED || is_settled)
                return "resolve";
        return d->message == MESSAGE_CLAIMED ? "acknowledge" : "trigger";
}

/* template NULL: this chat has none of them. */
static Text replies_make(const char *template, const Delivery *d, const Wording *wording, Arena *arena)
{
        ReadyReply replies[READY_REPLIES_MAX];
        Buffer b = buffer_in(arena);
        size_t count = template ? delivery_ready_replies(d, wording, arena, replies) : 0;
        for (size_t i = 0; i < count; i++) {
                const Text values[HOLE_MAX] = { [HOLE_LINK] = json_inside(arena, replies[i].url),
                                                [HOLE_LABEL] = json_inside(arena, replies[i].words),
                                                [HOLE_ID] = arena_textf(arena, "answer%zu", i),
                                                [HOLE_TO] = json_inside(arena, d->about->config->web.url) };
                if (i > 0) /* JSON, or lines inside a text of it */
                        buffer_put(&b, strchr("{[", template[0]) ? TEXT(",") : TEXT("\\n"));
                buffer_put(&b, template_fill(template, values, arena));
        }
        return buffer_text(&b);
}

/* How the payload names the recipient, where one webhook serves everybody. */
static Text recipient_address(const Delivery *d, Arena *arena)
{
        const Channel *channel = d->about->channel;
        const Person *reader = channel->is_shared ? NULL : d->about->reader;
        if (reader && channel->driver->receiver->is_to_email)
                return reader->email;
        if (reader && channel->is_direct)
                return arena_join(arena, TEXT("@"),
                                  arena_lower(arena, reader->chat_name.len > 0 ? reader->chat_name : reader->id));
        return d->address;
}

/* A receipt may say where it is as well: "D024BE91L 1503435956.000247". */
static void place_put(const Delivery *d, Text *values, Arena *arena)
{
        Text rest = d->changes.data ? d->changes : d->about->thread, to = d->about->channel->to;
        if (!to.data)
                to = recipient_address(d, arena);
        if (rest.len > 0 && memchr(rest.data, ' ', rest.len))
                (void)text_split(&rest, ' ', &to);
        values[HOLE_TO] = json_inside(arena, to);
        values[d->changes.data ? HOLE_CHANGES : HOLE_THREAD] = json_inside(arena, rest);
}

bool chat_name_is_number(Text chat_name)
{
        size_t digits = 0;
        while (digits < chat_name.len && char_is_digit(chat_name.data[digits]))
                digits++;
        return digits > 0 && digits == chat_name.len;
}

static Text mention_make(const Receiver *r, const char *template, Mention mention, Arena *arena)
{
        const Text values[HOLE_MAX] = {
                [HOLE_TO] = json_inside(arena, mention.id),
                [HOLE_LABEL] = json_inside(arena, escaped(r, mention.name, arena)),
                [HOLE_NAME] = json_inside(arena, sink_inert(arena, mention.name)),
        };
        return template_fill(template, values, arena);
}

static Text mentions_make(const Receiver *r, MentionList mentions, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < mentions.count; i++) {
                const bool is_by_number = r->mention_by_number && chat_name_is_number(mentions.items[i].id);
                buffer_put(&b, i > 0 ? TEXT(" ") : TEXT(""));
                buffer_put(&b, mention_make(r, is_by_number ? r->mention_by_number : r->mention, mentions.items[i], arena));
        }
        return buffer_text(&b);
}

static Text mentioned_make(const Receiver *r, MentionList mentions, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; r->mentioned && i < mentions.count; i++) {
                buffer_put(&b, i > 0 ? TEXT(",") : TEXT(""));
                buffer_put(&b, mention_make(r, r->mentioned, mentions.items[i], arena));
        }
        return buffer_text(&b);
}

static Text render(const Receiver *r, const Delivery *d, const Wording *wording, Text small_print, size_t text_max,
                   Arena *arena)
{
        const Channel *channel = d->about->channel;
        const MentionList mentions = delivery_mentions(d, arena);
        char id[ID_TEXT_BYTES], key[ID_TEXT_BYTES];
        const Receiver inert = { .escape = sink_inert, .limits = r->limits }; /* measures the title at its longest */
        Text title = title_of(wording), text = part_cut(r, wording->body, text_max, arena);
        Text values[HOLE_MAX] = {
                [HOLE_TITLE] = json_inside(arena, part_make(r, title, r->limits.title, arena)),
                [HOLE_PLAIN] = json_inside(arena, sink_plain(arena, grapheme_cut(arena, title, 150))),
                [HOLE_TEXT] = text_make(r, d, wording, text, arena),
                [HOLE_FACTS] = r->table.is_apart && !layout_has_sections(&wording->table) ? rows_make(r, d, wording->table.rows, wording->table.count, arena) : TEXT_NONE,
                [HOLE_INERT] = json_inside(arena, sink_title(arena, part_cut(&inert, title, r->limits.title, arena))),
                [HOLE_MENTIONS] = mentions_make(r, mentions, arena),
                [HOLE_MENTIONED] = mentioned_make(r, mentions, arena),
                [HOLE_COMMENT] = json_inside(arena, escaped(r, wording->comment, arena)),
                [HOLE_SMALL] = json_inside(arena, part_make(r, small_print, r->limits.small, arena)),
                [HOLE_FOOT] = json_inside(arena, part_escape(r, sink_plain, small_print, r->limits.small, arena)),
                [HOLE_TOKEN] = json_inside(arena, channel->token.value),
                [HOLE_ID] = id_text(d->id, id),
                [HOLE_KEY] = id_text(d->about->c && !delivery_opens_incident(d) ? d->about->c->id : d->id, key),
                [HOLE_LEVEL] = text_from(r->levels[delivery_severity(d)]),
                [HOLE_ACTION] = text_from(action_of(d)),
                [HOLE_LINK] = json_inside(arena, wording->link),
                [HOLE_LABEL] = json_inside(arena, wording->label),
        };
        values[channel->has_buttons ? HOLE_BUTTONS : HOLE_REPLIES] =
                replies_make(channel->has_buttons ? r->button : r->reply, d, wording, arena);
        place_put(d, values, arena);
        if (channel->driver->has_incidents && d->changes.data)
                values[HOLE_KEY] = values[HOLE_CHANGES];
        return template_fill(r->body, values, arena);
}

/* Telegram counts the mentions as text, and like Slack not the addresses of a summary's links. */
static size_t text_room(const Receiver *r, const Delivery *d, const FactTable *table, Arena *arena)
{
        size_t room = r->limits.text - MIN_OF(mentions_make(r, delivery_mentions(d, arena), arena).len, r->limits.text / 2);
        for (size_t i = 0; r->summary.has_free_links && layout_has_sections(table) && i < table->count; i++)
                room += table->rows[i].url.len;
        return room;
}

/* The customer's words and the table give way first, so that the lines on how to answer stay. */
Text receiver_render(const Receiver *r, const Delivery *d, const Wording *wording, Text small_print, Arena *arena)
{
        enum {
                QUOTE_CHARACTERS_MIN = 100
        };
        _Static_assert(COUNT_OF(r->levels) == SEVERITY_MAX, "a level for each severity");
        const ArenaMark mark = arena_mark(arena);
        Wording shorter = *wording;
        for (size_t characters = QUOTE_CHARACTERS; r->table.row && characters >= QUOTE_CHARACTERS_MIN; characters -= characters / 10) {
                arena_rewind(arena, mark);
                shorter = layout_shorten(wording, characters, delivery_language(d), arena);
                const size_t room = text_room(r, d, &shorter.table, arena);
                const bool fits = escaped_cost(&(Yardstick){ r, arena }, layout_plain(arena, shorter.body)) <= room;
                const Text body = fits ? render(r, d, &shorter, small_print, room, arena) : TEXT_NONE;
                if (fits && body.len <= r->limits.bytes)
                        return body;
        }
        wording = &shorter;
        size_t text_max = text_room(r, d, &(FactTable){ 0 }, arena);
        Text body = render(r, d, wording, small_print, text_max, arena);
        while (body.len > r->limits.bytes && text_max > 0) {
                text_max /= 2;
                body = render(r, d, wording, small_print, text_max, arena);
        }
        return body;
}

Text receiver_body(const Delivery *d, WallTime now, Arena *arena)
{
        const Wording written = delivery_wording(d, now, arena);
        const Wording wording = autolink_prevent(d, &written, arena);
        return receiver_render(d->about->channel->driver->receiver, d, &wording, delivery_small_print(d, arena), arena);
}

Text receiver_method(const Channel *channel, const char *method, Arena *arena)
{
        const char *slash = memrchr(channel->url.data, '/', channel->url.len);
        if (!method || !slash)
                return channel->url;
        return arena_textf(arena, "%.*s%s", (int)(slash + 1 - channel->url.data), channel->url.data, method);
}

void receiver_request(const Delivery *d, Exchange *x)
{
        const Receiver *r = d->about->channel->driver->receiver;
        char id[ID_TEXT_BYTES];
        const Text values[HOLE_MAX] = { [HOLE_ID] = id_text(d->id, id) };
        x->headers = TEXT("content-type: application/json\r\n");
        x->url = receiver_method(d->about->channel, d->changes.data ? r->change : NULL, x->arena);
        if (r->query)
                x->url = arena_join(x->arena, x->url, memchr(x->url.data, '?', x->url.len) ? TEXT("&") : TEXT("?"),
                                    template_fill(r->query, values, x->arena));
}

/* --- answers --- */

static const char *find(Text text, Text wanted)
{
        return memmem(text.data ? text.data : "", text.len, wanted.data, wanted.len);
}

static bool answers_in_json(const Receiver *r)
{
        return r->yes && r->yes[0] == '{';
}

/* A whole word where the answer is one, else words in its JSON. */
static Text word_in(const Receiver *r, Text body, const char *words)
{
        for (Text rest = text_from(words), word; text_split(&rest, '|', &word);)
                if (answers_in_json(r) ? find(body, word) != NULL : text_equal(text_trim(body), word))
                        return word;
        return TEXT_NONE;
}

/* The beginning of a body without its white space. */
static Text squeeze(Text body, Arena *arena)
{
        enum {
                SQUEEZED_BYTES = 512
        };
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < body.len && b.len < SQUEEZED_BYTES; i++)
                if (!strchr(" \t\r\n", body.data[i]) || body.data[i] == '\0')
                        buffer_put_char(&b, body.data[i]);
        return buffer_text(&b);
}

static bool says_yes(const Receiver *r, const Reply *reply, Text squeezed)
{
        if ((r->status != 0 && reply->status != r->status) || (r->no && find(squeezed, text_from(r->no))))
                return false;
        if (!r->yes || reply->status == 204)
                return true;
        return answers_in_json(r) ? text_starts(squeezed, TEXT("{")) : text_is(text_trim(reply->body), r->yes);
}

/* What the first such member says; absent: there is none. Only the beginning of an answer is there. */
static Text member_of(const Receiver *r, Text member, Text squeezed)
{
        const char *at = answers_in_json(r) ? find(squeezed, member) : NULL;
        if (!at)
                return TEXT_NONE;
        Text value = text_from_offset(squeezed, (size_t)(at - squeezed.data) + member.len);
        value = text_from_offset(value, text_starts(value, TEXT("\"")));
        size_t len = 0;
        while (len < value.len && text_is_word((Text){ value.data + len, 1 }, "."))
                len++;
        return (Text){ value.data, len < value.len ? len : 0 };
}

static void receipt_keep(const Receiver *r, Text squeezed, Arena *arena, Fate *fate)
{
        Buffer b = buffer_in(arena);
        for (Text rest = text_from(r->receipt), member; text_split(&rest, '|', &member);) {
                Text value = member_of(r, member, squeezed);
                if (value.len == 0)
                        return;
                buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? " " : "", TEXT_ARG(value));
        }
        if (b.len > 0 && b.len < sizeof(fate->receipt))
                memcpy(fate->receipt, b.data, b.len);
}

/* A yes that is not in the receiver's own words comes from something in between, such as a login page of a proxy. */
Text receiver_read_answer(const Reply *reply, const Channel *channel, Arena *arena, Fate *fate)
{
        const Receiver *r = channel->driver->receiver;
        Text squeezed = squeeze(reply->body, arena);
        double seconds;
        if (text_number(member_of(r, TEXT("\"retry_after\":"), squeezed), &seconds)) {
                int64_t asked_us = (int64_t)MIN_OF(MAX_OF(seconds, 0.0) * 1e6, (double)RETRY_AFTER_MAX.us);
                fate->retry_after.us = MAX_OF(fate->retry_after.us, asked_us);
        }
        if (fate->kind == FATE_ACCEPTED && says_yes(r, reply, squeezed)) {
                if (!channel->is_shared)
                        receipt_keep(r, squeezed, arena, fate);
                return TEXT_NONE;
        }
        Text gone = word_in(r, reply->body, r->gone), word = gone.data ? gone : word_in(r, reply->body, r->refusals);
        if (word.data) {
                if (fate->kind == FATE_ACCEPTED || fate->kind == FATE_PERMANENT) /* some say no with a 200 */
                        fate->kind = gone.data ? FATE_GONE : FATE_PERMANENT;
                return arena_textf(arena, "HTTP %d " TEXT_F, reply->status, TEXT_ARG(word));
        }
        if (fate->kind != FATE_ACCEPTED)
                return TEXT_NONE;
        fate->kind = FATE_TEMPORARY;
        const char *expected = r->yes && !answers_in_json(r) ? arena_textf(arena, " \"%s\"", r->yes).data : "";
        return arena_textf(arena, "HTTP %d, but the reply is not %s's%s", reply->status, r->name, expected);
}
