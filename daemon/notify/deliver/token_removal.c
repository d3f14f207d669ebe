#include "deliver/token_removal.h"

#include "base/base64.h"
#include "base/hex.h"
#include "deliver/link.h"

enum {
        CHARACTERS_MAX = 400,      /* No token is longer. */
        CHARACTERS_MIN = 21,       /* The shortest fields and holder, and half a signature. */
        FIELD_CHARACTERS_MAX = 28, /* The version and the three numbers. */
        TAG_CHARACTERS_MIN = 29,
        GAP_BYTES_MAX = 32,
};

#define REMOVED TEXT("[\u2026]")

/* ---- reading through encodings ----------------------------------------------------------------------------------- */

/* The characters that may be a token, without their encoding. */
typedef struct TokenCandidate {
        char characters[CHARACTERS_MAX];
        size_t ends[CHARACTERS_MAX]; /* The offset in the text after each character. */
        size_t count;
        size_t unspaced_count; /* How many come before the first gap that is no line break. */
} TokenCandidate;

/* Returns the character at *at, and advances *at. "-", "%2D" and "%252D" are the same. Proofpoint writes "-2D", which
 * may also be three characters of a token, so the caller tries both readings. */
static char character_decode(Text text, bool has_dash_escapes, size_t *at)
{
        char c = text.data[(*at)++];
        bool is_escape = c == '%' || (c == '-' && has_dash_escapes);
        while (is_escape && hex_byte_at(text, *at) >= 0) {
                c = (char)hex_byte_at(text, *at);
                *at += 2;
                is_escape = c == '%';
        }
        return c;
}

/* Returns the length of what wrapping may have put at `at`: white space, and the marks of a quote or a soft break. */
static size_t gap_length(Text text, size_t at)
{
        size_t len = 0;
        while (len < GAP_BYTES_MAX && at + len < text.len && text.data[at + len] != '\0' &&
               strchr("= \t\r\n>|", text.data[at + len]))
                len++;
        return len;
}

static void candidate_read(Text text, size_t at, bool has_dash_escapes, size_t count_max, TokenCandidate *ret)
{
        ret->count = 0;
        ret->unspaced_count = CHARACTERS_MAX;
        while (ret->count < count_max) {
                const size_t gap = gap_length(text, at);
                if (at + gap == text.len)
                        break;
                if (gap > 0 && !memchr(text.data + at, '\n', gap))
                        ret->unspaced_count = MIN_OF(ret->unspaced_count, ret->count);
                at += gap;

                const char c = character_decode(text, has_dash_escapes, &at);
                if (!char_is_letter(c) && !char_is_digit(c) && c != '-' && c != '_')
                        break;
                ret->characters[ret->count] = c;
                ret->ends[ret->count++] = at;
        }
        ret->unspaced_count = MIN_OF(ret->unspaced_count, ret->count);
}

/* ---- the token of a link ----------------------------------------------------------------------------------------- */

static size_t base64_length(size_t bytes)
{
        return (bytes * 4 + 2) / 3;
}

static bool token_is_signed(const Config *config, Text token, Arena *scratch)
{
        Link link;
        return link_read(&config->web, token, WALL_NEVER, scratch, &link) != LINK_BAD ||
               link_read_team(config, token, WALL_NEVER, scratch, &link) != LINK_BAD;
}

/* Returns how many of the candidate's characters are a token, or 0. One without a valid signature counts if half of
 * the signature is there, because the rest might be guessed. But with spaces in it, it may as well be words. */
static size_t token_length(const Config *config, const TokenCandidate *c, Arena *scratch)
{
        const Text bytes = base64url_read((Text){ c->characters, c->count }, scratch);
        const size_t holder = link_holder_offset(bytes);

        size_t unsigned_length = 0;
        for (size_t end = holder + 1; holder > 0 && end + LINK_MAC_BYTES / 2 <= bytes.len; end++) {
                if (!roster_stored_id(&config->roster, (Text){ bytes.data + holder, end - holder }).data)
                        continue;
                const size_t whole = base64_length(end + LINK_MAC_BYTES);
                if (whole <= c->count && token_is_signed(config, (Text){ c->characters, whole }, scratch))
                        return whole;
                if (base64_length(end + LINK_MAC_BYTES / 2) <= c->unspaced_count)
                        unsigned_length = MIN_OF(whole, c->unspaced_count);
        }
        return unsigned_length;
}

/* Returns the offset after the token at `at`, or 0 if there is none. */
static size_t token_end(const Config *config, Text text, size_t at, Arena *scratch)
{
        size_t end = 0;
        for (int has_dash_escapes = 0; has_dash_escapes < 2; has_dash_escapes++) {
                TokenCandidate c;
                candidate_read(text, at, has_dash_escapes, FIELD_CHARACTERS_MAX, &c);
                if (link_holder_offset(base64url_read((Text){ c.characters, c.count }, scratch)) == 0)
                        continue; /* Nearly all text ends here, after a few characters. */

                candidate_read(text, at, has_dash_escapes, CHARACTERS_MAX, &c);
                const size_t length = token_length(config, &c, scratch);
                if (length > 0 && token_is_signed(config, (Text){ c.characters, length }, scratch))
                        return c.ends[length - 1];
                if (length > 0)
                        end = MAX_OF(end, c.ends[length - 1]);
        }
        return end;
}

/* ---- the tag of a reply address ---------------------------------------------------------------------------------- */

static bool ends_with_mailbox(const Config *config, Text before)
{
        Text rest = config->inbox.address, mailbox;
        if (!text_split(&rest, '@', &mailbox) || before.len < mailbox.len)
                return false;
        return strncasecmp(before.data + before.len - mailbox.len, mailbox.data, mailbox.len) == 0;
}

/* Returns the offset after the tag that follows the "+" of "loop+TAG@example.com", or 0 if there is none. */
static size_t tag_end(Text text, size_t after_plus)
{
        TokenCandidate c;
        candidate_read(text, after_plus, false, CHARACTERS_MAX, &c);
        return c.unspaced_count >= TAG_CHARACTERS_MIN ? c.ends[c.unspaced_count - 1] : 0;
}

/* ---- the text ---------------------------------------------------------------------------------------------------- */

Text staff_tokens_remove(const Config *config, Text text, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = NULL;
        Buffer b = buffer_in(arena);
        size_t copied = 0;
        for (size_t at = 0, next = 0; at + CHARACTERS_MIN <= text.len; at = next) {
                const char c = character_decode(text, false, &next);
                size_t end = 0;
                if (c == 'A') { /* In base64, the version makes every token begin with it. */
                        scratch = scratch ?: arena_new(2048);
                        arena_reset(scratch);
                        end = token_end(config, text, at, scratch);
                } else if (c == '+' && config->inbox.address.data &&
                           ends_with_mailbox(config, (Text){ text.data, at })) {
                        at = next;
                        end = tag_end(text, at);
                }
                if (end == 0) {
                        next = at + 1; /* "%AQ" may be a percent sign before a token. */
                        continue;
                }
                buffer_put(&b, (Text){ text.data + copied, at - copied });
                buffer_put(&b, REMOVED);
                copied = next = end;
        }
        if (copied == 0)
                return text;
        buffer_put(&b, text_from_offset(text, copied));
        return buffer_text(&b);
}
