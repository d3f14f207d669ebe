/* autolink.c - finds the words of a message that come from a customer's name or account, and breaks their addresses. */
#include "autolink.h"

#include "text/grapheme.h"
#include "text/sink.h"

enum {
        COMPARED_BYTES_MAX = 1024,
};

/* Says which words of a message may have been written by a customer. */
typedef struct Suspects {
        Text names;    /* the words that occur in this text */
        bool are_all;  /* or all words, because the names are not known */
        Text own_site; /* but never a link to our pages */
} Suspects;

static bool is_letter_or_digit(char c)
{
        return char_is_letter(c) || char_is_digit(c);
}

/* Removes the punctuation, quotation marks or ellipsis that the message has put around a name. */
static Text word_core(Text word)
{
        while (word.len > 0 && !is_letter_or_digit(word.data[0]))
                word = text_from_offset(word, 1);
        while (word.len > 0 && !is_letter_or_digit(word.data[word.len - 1]))
                word.len--;
        return word;
}

static bool word_is_suspect(const Suspects *suspects, Text word)
{
        const Text core = word_core(word);
        if (suspects->own_site.len > 0 && text_starts(core, suspects->own_site))
                return false;
        return suspects->are_all || core.len == 0 ||
               memmem(suspects->names.data, suspects->names.len, core.data, core.len);
}

static Text suspects_unlink(const Suspects *suspects, Text text, Arena *arena)
{
        if (text.len == 0)
                return text;
        Buffer b = buffer_in(arena);
        size_t start = 0;
        for (size_t i = 0; i <= text.len; i++) {
                if (i < text.len && (unsigned char)text.data[i] > ' ')
                        continue;
                const Text word = { text.data + start, i - start };
                buffer_put(&b, word.len > 0 && word_is_suspect(suspects, word) ? sink_unlinked(arena, word) : word);
                if (i < text.len)
                        buffer_put_char(&b, text.data[i]);
                start = i + 1;
        }
        return buffer_text(&b);
}

/* Names are cleaned as the message cleans them, since an invisible character would hide the match. */
static void names_put(Buffer *b, Response *response)
{
        static const FieldId FIELDS[] = { FIELD_NAME, FIELD_ACCOUNT, FIELD_CUSTOMER };
        for (size_t i = 0; response && i < COUNT_OF(FIELDS); i++) {
                buffer_put(b, grapheme_clean(b->arena, response_text(response, FIELDS[i]), COMPARED_BYTES_MAX));
                buffer_put_char(b, ' ');
        }
}

static Suspects suspects_of(const Delivery *d, Arena *arena)
{
        const About *about = d->about;
        Buffer names = buffer_in(arena);
        buffer_put_char(&names, ' ');
        names_put(&names, about->response);
        for (size_t i = 0; about->list && i < about->list->shown_count; i++)
                names_put(&names, about->list->shown[i]->about->response);
        const Text url = about->config ? about->config->web.url : TEXT_NONE;
        const bool needs_slash = url.len > 0 && !text_ends(url, TEXT("/"));
        return (Suspects){ .names = buffer_text(&names),
                           .are_all = about->digest || d->message == MESSAGE_SIGNAL,
                           .own_site = needs_slash ? arena_join(arena, url, TEXT("/")) : url };
}

Wording autolink_prevent(const Delivery *d, const Wording *wording, Arena *arena)
{
        const Suspects suspects = suspects_of(d, arena);
        Wording safe = *wording;
        safe.title = sink_unlinked(arena, wording->title);
        safe.body = suspects_unlink(&suspects, wording->body, arena);
        safe.comment = suspects_unlink(&suspects, wording->comment, arena);
        safe.table.text = suspects_unlink(&suspects, wording->table.text, arena);
        safe.table.rows = arena_array(arena, TableRow, wording->table.count);
        for (size_t i = 0; i < wording->table.count; i++) {
                TableRow row = wording->table.rows[i];
                row.label = wording->is_list ? sink_unlinked(arena, row.label)
                                             : suspects_unlink(&suspects, row.label, arena);
                row.value = suspects_unlink(&suspects, row.value, arena);
                safe.table.rows[i] = row;
        }
        return safe;
}
