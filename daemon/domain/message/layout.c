#include "message/layout.h"

#include "message/details.h"
#include "message/wording_names.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "text/sink.h"
#include "values/contact_address.h"

enum {
        BUILT_IN_ROWS = 4,  /* score, value, phone, email */
        CHAT_ROWS_MAX = 24, /* Discord takes 25 fields */
        /* The number of additional scores above the phone number. The other scores go last, where a chat may cut
         * them. */
        SCORES_ABOVE_PHONE = 2,
        LABEL_CHARACTERS = 60,
        VALUE_CHARACTERS_MIN = 70, /* a phone number or an address is never cut */
        QUOTE_PER_VALUE = 8,       /* When shortening, a value gets one character for this many of the quotation. */
        /* When shortening, the table gets one more row for this many characters of the quotation. */
        QUOTE_PER_ROW = 50,
};

enum {
        QUOTE_BEGIN = '\x0e', /* ASCII's shift out and shift in */
        QUOTE_END = '\x0f',
        QUOTE_BREAK = '\v', /* Stands for a line break inside a quotation; grapheme_lines() converts it back. */
};

Text layout_quote(Arena *arena, Text text, size_t characters)
{
        Buffer b = buffer_in(arena);
        for (Text rest = grapheme_lines(arena, text, characters), line; text_split(&rest, '\n', &line);) {
                if (b.len == 0)
                        buffer_put_char(&b, QUOTE_BEGIN);
                buffer_put(&b, line);
                buffer_put_char(&b, rest.data ? QUOTE_BREAK : QUOTE_END);
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

Text layout_expand(Arena *arena, Text text, Text (*form)(Arena *arena, Text text, size_t characters))
{
        if (text.len == 0 || !memchr(text.data, QUOTE_BEGIN, text.len))
                return text;
        Buffer b = buffer_in(arena);
        for (Text ours, quote; text_split(&text, QUOTE_BEGIN, &ours);) {
                buffer_put(&b, ours);
                if (text_split(&text, QUOTE_END, &quote))
                        buffer_put(&b, form(arena, quote, QUOTE_CHARACTERS + 2));
        }
        return buffer_text(&b);
}

static const char *plain_line_prefix(BlockKind kind, Text line)
{
        if (kind != BLOCK_QUOTE)
                return "";
        return line.len > 0 ? "> " : ">";
}

Text layout_plain(Arena *arena, Text text)
{
        Buffer b = buffer_in(arena);
        for (TextBlock block; layout_next(NULL, &text, &block);)
                for (Text rest = layout_expand(arena, block.text, outside_lines), line; text_split(&rest, '\n', &line);)
                        buffer_putf(&b, "%s" TEXT_F "%s", plain_line_prefix(block.kind, line), TEXT_ARG(line),
                                    rest.data || text.data ? "\n" : "");
        return buffer_text(&b);
}

typedef struct TableDraft {
        const Facts *facts;
        Arena *arena;
        TableRow *rows;
        size_t count;
} TableDraft;

static void row_add(TableDraft *t, const char *label, Text value, Text url)
{
        if (value.len > 0)
                t->rows[t->count++] = (TableRow){ text_from(phrase(t->facts->language, label)), value, url };
}

/* Adds a row from a text of the form "Label: value", in which the score and the account's value are translated.
 * French has a no-break space before the colon. */
static void row_add_from_label_colon_value(TableDraft *t, Text value)
{
        Text label;
        if (text_split(&value, ':', &label) && value.data)
                t->rows[t->count++] =
                        (TableRow){ grapheme_excerpt(t->arena, label, LABEL_CHARACTERS), text_trim(value) };
}

static void scores_add(TableDraft *t, TextList scores, size_t from, size_t to)
{
        for (size_t i = from; i < MIN_OF(to, scores.count); i++)
                row_add_from_label_colon_value(t, scores.texts[i]);
}

bool contact_has_bounced(const Case *c, const char *channel)
{
        return c && text_is(c->last_attempt_result, "bounced") && !c->is_corrected &&
               text_is(c->last_attempt_channel, channel);
}

static size_t digits_count(Text text)
{
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++)
                count += char_is_digit(text.data[i]);
        return count;
}

static Text contact_url_if_usable(const TableDraft *t, const char *channel, Text scheme, Text address)
{
        const Case *c = t->facts->c;
        const bool is_drill = c && c->is_drill;
        if (!address.data || contact_has_bounced(c, channel) || is_drill)
                return TEXT_NONE;
        return arena_join(t->arena, scheme, address);
}

/* Adds the phone row. If the field has more digits than one number, such as a second number or a time to call, it is
 * shown as the customer wrote it. */
static void phone_add(TableDraft *t, const Text *values)
{
        const Text written = response_text(t->facts->response, FIELD_PHONE), phone = values[WORDING_PHONE];
        if (!phone.data) {
                row_add(t, PHRASE("Phone"), values[WORDING_EMAIL].data ? TEXT_NONE : values[WORDING_REACH], TEXT_NONE);
                return;
        }
        Text shown = phone;
        if (digits_count(outside_phone_without_fraction(written)) > digits_count(phone))
                shown = outside_words(t->arena, written, VALUE_CHARACTERS_MIN);
        /* Isolate the number, or right-to-left text would reorder its groups of digits. */
        if (language_is_from_right(t->facts->language))
                shown = arena_join(t->arena, TEXT("\u2068"), shown, TEXT("\u2069"));
        row_add(t, PHRASE("Phone"), shown,
                contact_url_if_usable(t, "phone", TEXT("tel:"), phone_dialled(t->arena, phone)));
}

/* Returns whether the message shows this field anyway, as the comment or in a built-in row. */
static bool field_is_already_shown(const Facts *facts, FieldId field, const Text *values)
{
        if (field == FIELD_COMMENT)
                return true;
        if (field == FIELD_PHONE && values[WORDING_PHONE].data)
                return true;
        if (field == FIELD_EMAIL && values[WORDING_EMAIL].data)
                return true;
        return values[WORDING_VALUE].data && text_is(facts->response->fields->fields[field].name, "value");
}

/* Adds rows for the customer's earlier complaints, and then for the labelled fields. */
static void earlier_feedback_and_fields_add(TableDraft *t, Details details, const Text *values)
{
        const FactTable earlier = wording_shows_response(t->facts) ? t->facts->occasion.earlier : (FactTable){ 0 };
        for (size_t i = 0; i < earlier.count; i++)
                t->rows[t->count++] = earlier.rows[i];
        const Response *response = t->facts->response;
        for (size_t i = 0; response && i < details.count; i++) {
                const Detail *d = &details.items[i];
                if (d->value.len > 0 && response->source->place_of[d->field]->in_alerts &&
                    (d->url.data || !field_is_already_shown(t->facts, d->field, values)))
                        t->rows[t->count++] = (TableRow){ grapheme_excerpt(t->arena, d->label, LABEL_CHARACTERS),
                                                          grapheme_isolate(t->arena, d->value),
                                                          t->facts->has_full_layout ? d->url : TEXT_NONE };
        }
}

FactTable layout_table(TableRow *rows, size_t count, const Language *language, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < count; i++) {
                if (i > 0)
                        buffer_put_char(&b, '\n');
                if (layout_begins_section(rows, i))
                        buffer_putf(&b, "%s" TEXT_F "\n", i > 0 ? "\n" : "", TEXT_ARG(rows[i].section));
                if (rows[i].section.data)
                        buffer_put_literal(&b, "\u2022 ");
                buffer_put(&b, phrase_with(arena, language, PHRASE("%label%: %value%"), { "label", rows[i].label },
                                           { "value", rows[i].value }));
                if (text_starts(rows[i].url, TEXT("http")))
                        buffer_putf(&b, "%s" TEXT_F, rows[i].section.data ? "\n  " : " ", TEXT_ARG(rows[i].url));
        }
        return (FactTable){ rows, count, count > 0 ? buffer_text(&b) : TEXT_NONE };
}

TableRow layout_more_row(size_t count, const Language *language, Arena *arena)
{
        return (TableRow){ TEXT("\u2026"), phrase_with(arena, language, PHRASE("And %n% more."),
                                                       { "n", arena_textf(arena, "%zu", count) }) };
}

FactTable layout_values(const Facts *facts, Arena *arena, Text *values)
{
        const bool shows_response = wording_shows_response(facts) && facts->response;
        const Details details = details_of(shows_response ? facts->response : NULL, facts->language, arena);
        const Text email = values[WORDING_EMAIL];
        const bool has_score = !text_equal(values[WORDING_RATING], values[WORDING_ANSWER]);
        const TextList scores = has_score ? wording_other_scores(facts, arena) : (TextList){ 0 };
        TableDraft t = { facts, arena,
                         arena_array(arena, TableRow,
                                     BUILT_IN_ROWS + scores.count + facts->occasion.earlier.count + details.count) };
        if (!facts->has_full_layout) {
                row_add(&t, PHRASE("Email"), values[WORDING_PHONE].data ? email : TEXT_NONE, TEXT_NONE);
                scores_add(&t, scores, 0, scores.count);
                earlier_feedback_and_fields_add(&t, details, values);
                values[WORDING_DETAILS] =
                        layout_expand(arena, layout_table(t.rows, t.count, facts->language, arena).text, outside_words);
                return (FactTable){ 0 };
        }
        if (has_score)
                row_add_from_label_colon_value(&t, values[WORDING_RATING]);
        else
                row_add(&t, PHRASE("Feedback"), values[WORDING_RATING], TEXT_NONE);
        scores_add(&t, scores, 0, SCORES_ABOVE_PHONE);
        if (shows_response) {
                values[WORDING_WORDS] =
                        layout_quote(arena, response_text(facts->response, FIELD_COMMENT), QUOTE_CHARACTERS);
                row_add_from_label_colon_value(&t, values[WORDING_ACCOUNT_VALUE]);
                phone_add(&t, values);
                row_add(&t, PHRASE("Email"), email,
                        email.data ? contact_url_if_usable(&t, "email", TEXT("mailto:"), sink_mailto(arena, email))
                                   : TEXT_NONE);
                earlier_feedback_and_fields_add(&t, details, values);
        }
        scores_add(&t, scores, SCORES_ABOVE_PHONE, scores.count);
        const FactTable table = layout_table(t.rows, t.count, facts->language, arena);
        values[WORDING_FACTS] = table.text;
        return table;
}

void layout_plain_values(const Facts *facts, Arena *arena, Text *values)
{
        Facts layout = *facts;
        layout.has_full_layout = false;
        (void)layout_values(&layout, arena, values);
        layout.has_full_layout = true;
        (void)layout_values(&layout, arena, values);
        values[WORDING_WORDS] = layout_expand(arena, values[WORDING_WORDS], outside_lines);
        values[WORDING_FACTS] = layout_expand(arena, values[WORDING_FACTS], outside_words);
}

/* Searches only outside quotations, because the quoted survey comment may contain the same words as the customer's
 * later message. */
static const char *find_outside_quotes(Text text, Text part)
{
        const char *at = NULL;
        for (Text ours, quote; !at && text_split(&text, QUOTE_BEGIN, &ours); (void)text_split(&text, QUOTE_END, &quote))
                at = memmem(ours.data, ours.len, part.data, part.len);
        return at;
}

void layout_quote_message(const Facts *facts, Arena *arena, Wording *wording)
{
        const Occasion *occasion = &facts->occasion;
        const Text body = wording->body, excerpt = occasion->excerpt;
        const char *at = excerpt.len > 0 ? find_outside_quotes(body, excerpt) : NULL;
        if (!at)
                return;
        Text before = { body.data, (size_t)(at - body.data) }, after = text_from_offset(body, before.len + excerpt.len);
        if (text_starts(after, TEXT("\u2069"))) { /* a right-to-left note is isolated as a whole */
                before = arena_join(arena, text_trim(before), TEXT("\u2069"));
                after = text_from_offset(after, strlen("\u2069"));
        }
        TextBlock next;
        if (layout_next(wording, (Text[]){ text_trim(after) }, &next) && next.kind == BLOCK_QUOTE)
                after = arena_join(arena, text_from(phrase(facts->language, PHRASE("Their earlier feedback:"))), after);
        wording->body = text_trim(arena_join(arena, text_trim(before), TEXT("\n"),
                                             layout_quote(arena, occasion->message, QUOTE_CHARACTERS), TEXT("\n"),
                                             text_trim(after)));
}

/* Splits a line at the start or end of a quotation. Returns the first part, and puts the remainder back into *rest.
 * The separator that wording_join() put between the parts is dropped. */
static TextBlock line_split_at_quote(Text line, const char *begin, Text *rest)
{
        const Text separator = TEXT(" \u00b7 ");
        const char *end = begin > line.data ? begin - 1 : memchr(line.data, QUOTE_END, line.len);
        Text part = { line.data, end ? (size_t)(end + 1 - line.data) : line.len };
        if (part.len < line.len) {
                *rest = (Text){ part.data + part.len, line.len - part.len + (rest->data ? rest->len + 1 : 0) };
                *rest = text_from_offset(*rest,
                                         text_starts(*rest, separator) ? separator.len : text_starts(*rest, TEXT(" ")));
        }
        part.len -= text_ends(part, separator) ? separator.len : 0;
        return (TextBlock){ begin > line.data ? BLOCK_LINE : BLOCK_QUOTE, text_trim(part) };
}

bool layout_next(const Wording *wording, Text *rest, TextBlock *ret)
{
        const Text table = wording ? wording->table.text : TEXT_NONE;
        Text line;
        if (table.len > 0 && text_starts(*rest, table) && (rest->len == table.len || rest->data[table.len] == '\n')) {
                *rest = rest->len > table.len ? text_from_offset(*rest, table.len + 1) : TEXT_NONE;
                *ret = (TextBlock){ BLOCK_TABLE, table };
                return true;
        }
        if (!text_split(rest, '\n', &line))
                return false;
        const char *begin = memchr(line.data, QUOTE_BEGIN, line.len);
        const bool is_excerpt = wording && line.len > 0 && text_equal(line, wording->comment);
        *ret = begin ? line_split_at_quote(line, begin, rest)
                     : (TextBlock){ is_excerpt ? BLOCK_QUOTE : BLOCK_LINE, line };
        return true;
}

/* Removes the last row of the longest section, so that a backlog does not hide the sections below it. */
static void longest_section_drop_row(TableRow *rows, size_t count)
{
        size_t last = 0;
        for (size_t i = 0, run = 0, longest = 0; i < count; i++) {
                run = layout_begins_section(rows, i) ? 1 : run + 1;
                last = run >= longest ? i : last;
                longest = MAX_OF(longest, run);
        }
        for (size_t i = last + 1; i < count; i++)
                rows[i - 1] = rows[i];
}

/* Shortens a summary by dropping whole rows. In other tables the values are cut first. */
static FactTable table_shorten(const Wording *wording, size_t characters, const Language *language, Arena *arena)
{
        const FactTable *table = &wording->table;
        const bool is_summary = layout_has_sections(table);
        const size_t rows_max = is_summary ? MAX_OF(table->count * characters / QUOTE_CHARACTERS, (size_t)1)
                                           : MIN_OF(BUILT_IN_ROWS + characters / QUOTE_PER_ROW, (size_t)CHAT_ROWS_MAX);
        const size_t value_characters =
                MAX_OF((is_summary ? QUOTE_CHARACTERS : characters) / QUOTE_PER_VALUE, (size_t)VALUE_CHARACTERS_MIN);
        TableRow *rows = arena_array(arena, TableRow, table->count + 1);
        size_t count = 0;
        for (; count < table->count; count++) {
                rows[count] = table->rows[count];
                rows[count].value =
                        grapheme_cut(arena, layout_expand(arena, rows[count].value, outside_words), value_characters);
        }
        for (; count > rows_max; count--)
                longest_section_drop_row(rows, count);
        if (table->count > rows_max && !wording->is_list)
                rows[count++] = layout_more_row(table->count - rows_max, language, arena);
        return layout_table(rows, count, language, arena);
}

Wording layout_shorten(const Wording *wording, size_t characters, const Language *language, Arena *arena)
{
        Wording shorter = *wording;
        Buffer b = buffer_in(arena);
        Text rest = wording->body, former_count;
        shorter.table = table_shorten(wording, characters, language, arena);
        shorter.more += wording->is_list ? wording->table.count - shorter.table.count : 0;
        for (TextBlock block; layout_next(wording, &rest, &block);) {
                if (block.kind == BLOCK_QUOTE && block.text.data[0] == QUOTE_BEGIN)
                        block.text = layout_quote(arena, block.text, characters);
                buffer_put(&b, block.kind == BLOCK_TABLE ? shorter.table.text : block.text);
                if (block.kind == BLOCK_TABLE && shorter.more > 0)
                        buffer_putf(&b, "\n" TEXT_F, TEXT_ARG(layout_more_row(shorter.more, language, arena).value));
                if (block.kind == BLOCK_TABLE && wording->more > 0)
                        (void)text_split(&rest, '\n', &former_count);
                if (rest.data)
                        buffer_put_char(&b, '\n');
        }
        shorter.body = buffer_text(&b);
        return shorter;
}
