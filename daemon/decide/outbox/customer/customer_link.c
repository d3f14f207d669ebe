#include "outbox/customer_link.h"

#include "base/buffer.h"

enum {
        TOKEN_CHARACTERS = 75, /* of a customer's link: see link_token() */
        WORD_CHARACTERS_MAX = 16,
};

/* Steps over what a line break leaves within a link, with the next line's quotation marks. */
static size_t wrap_skip(Text text, size_t at)
{
        while (at < text.len && strchr("= \t\r\n>|", text.data[at]))
                at++;
        return at;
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

/* Behind the path's slash, as it is written or encoded; 0: there is none. */
static size_t slash_end(Text text, size_t at)
{
        static const char *const SLASHES[] = { "/", "%2F", "%2f", "%252F", "%252f", "_" };
        size_t end = 0;
        for (size_t i = 0; i < COUNT_OF(SLASHES) && end == 0; i++)
                end = word_end(text, wrap_skip(text, at), SLASHES[i]);
        return end;
}

/* Behind the token at `at`, if there is a good part of one; else 0. What follows a gap belongs to it unless it looks like a word. */
static size_t token_end(Text text, size_t at)
{
        size_t count = 0;
        while (count < TOKEN_CHARACTERS) {
                const size_t begin = wrap_skip(text, at);
                size_t len = 0;
                while (count + len < TOKEN_CHARACTERS && begin + len < text.len &&
                       text_is_word((Text){ text.data + begin + len, 1 }, "-_"))
                        len++;
                if (len == 0 || (count > 0 && len < WORD_CHARACTERS_MAX && count + len < TOKEN_CHARACTERS))
                        break;
                count += len;
                at = begin + len;
        }
        return count >= TOKEN_CHARACTERS / 3 ? at : 0;
}

Text customer_links_remove(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t at = 0; at < text.len;) {
                const size_t path = word_end(text, at, "customer"), token = path > 0 ? slash_end(text, path) : 0;
                const size_t end = token > 0 ? token_end(text, token) : 0;
                buffer_put(&b, end > 0 ? TEXT("customer/") : (Text){ text.data + at, 1 });
                at = end > 0 ? end : at + 1;
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}
