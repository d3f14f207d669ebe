#include "outbox/customer_link.h"

#include "base/buffer.h"

enum {
        TOKEN_CHARACTERS = 75,      /* of a customer's link */
        ENCODING_CHARACTERS_MAX = 8 /* between "customer" and the token: "/", "%2F", "%252F", "_" */
};

/* Steps over a line break within a link, with the next line's quotation marks. */
static size_t wrap_skip(Text text, size_t at)
{
        size_t end = at;
        while (end < text.len && strchr("= \t\r", text.data[end]))
                end++;
        if (end == text.len || text.data[end] != '\n')
                return at;
        while (end < text.len && strchr("\n> \t", text.data[end]))
                end++;
        return end;
}

/* Behind `word`, if it stands at `at`; else 0. */
static size_t word_end(Text text, size_t at, const char *word)
{
        for (; *word; word++) {
                if (at >= text.len || text.data[at] != *word)
                        return 0;
                at = word[1] ? wrap_skip(text, at + 1) : at + 1;
        }
        return at;
}

/* Behind the token that follows `at`, if there is most of one; else 0. */
static size_t token_end(Text text, size_t at)
{
        size_t count = 0, digits_and_capitals = 0;
        while (count < TOKEN_CHARACTERS + ENCODING_CHARACTERS_MAX) {
                const size_t next = count <= TOKEN_CHARACTERS ? wrap_skip(text, at) : at;
                if (next == text.len ||
                    !text_is_word((Text){ text.data + next, 1 }, count < ENCODING_CHARACTERS_MAX ? "-_/%" : "-_"))
                        break;
                digits_and_capitals += text.data[next] <= 'Z';
                at = next + 1;
                count++;
        }
        return count >= TOKEN_CHARACTERS / 3 && digits_and_capitals >= count / 4 ? at : 0;
}

Text customer_links_remove(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t at = 0; at < text.len;) {
                const size_t path = word_end(text, at, "customer"), end = path > 0 ? token_end(text, path) : 0;
                buffer_put(&b, end > 0 ? TEXT("customer/") : (Text){ text.data + at, 1 });
                at = end > 0 ? end : at + 1;
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}
