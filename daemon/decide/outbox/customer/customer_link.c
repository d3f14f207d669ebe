#include "outbox/customer_link.h"

#include "base/buffer.h"

enum {
        TOKEN_CHARACTERS = 75, /* the length of the token in a customer's link: see link_token() */
        WORD_CHARACTERS_MAX = 16,
};

/* Returns the offset after any characters at `at` that a line break may leave inside a link, including the next
 * line's quote markers. */
static size_t line_wrap_skip(Text text, size_t at)
{
        while (at < text.len && strchr("= \t\r\n>|", text.data[at]))
                at++;
        return at;
}

/* Returns the offset after `word` if it starts at `at`, possibly wrapped; otherwise 0. */
static size_t word_end(Text text, size_t at, const char *word)
{
        for (; *word; word++) {
                if (at >= text.len || text.data[at] != *word)
                        return 0;
                at = word[1] ? line_wrap_skip(text, at + 1) : at + 1;
        }
        return at;
}

/* Returns the offset after the plain or encoded slash at `at`, or 0 if there is none. */
static size_t slash_end(Text text, size_t at)
{
        static const char *const SLASHES[] = { "/", "%2F", "%2f", "%252F", "%252f", "_" };
        size_t end = 0;
        for (size_t i = 0; i < COUNT_OF(SLASHES) && end == 0; i++)
                end = word_end(text, line_wrap_skip(text, at), SLASHES[i]);
        return end;
}

/* Returns the offset after the token at `at`, or 0 unless at least a third of a token is there. Characters after a
 * gap count as part of the token, unless they are short enough to be a word. */
static size_t token_end(Text text, size_t at)
{
        size_t count = 0;
        while (count < TOKEN_CHARACTERS) {
                const size_t begin = line_wrap_skip(text, at);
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

Text customer_link_tokens_remove(Text text, Arena *arena)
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
