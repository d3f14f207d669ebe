#include "base/base64.h"

#include <limits.h>
#include <openssl/evp.h>

enum {
        CHUNK_SIGNS = 1024, /* A multiple of 4. */
};

void base64_put(Buffer *b, Text bytes)
{
        must(bytes.len <= INT_MAX / 2);
        char *out = buffer_room(b, (bytes.len + 2) / 3 * 4 + 1); /* The library appends a NUL. */
        b->len += (size_t)EVP_EncodeBlock((unsigned char *)out, (const unsigned char *)bytes.data, (int)bytes.len);
}

static bool is_sign(char c)
{
        return char_is_letter(c) || char_is_digit(c) || c == '+' || c == '/';
}

/* The library takes whole groups of four signs. The bytes that come from filling the last group are not kept. */
static void chunk_decode(Buffer *b, unsigned char signs[static CHUNK_SIGNS], size_t count)
{
        const size_t padded = (count + 3) / 4 * 4;
        memset(signs + count, 'A', padded - count);
        must(EVP_DecodeBlock((unsigned char *)buffer_room(b, padded / 4 * 3 + 1), signs, (int)padded) >= 0);
        b->len += count * 3 / 4;
}

/* RFC 2045 has other characters ignored. Some mail programs join several padded pieces. */
Text base64_read(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        unsigned char signs[CHUNK_SIGNS];
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++) {
                if (is_sign(text.data[i]))
                        signs[count++] = (unsigned char)text.data[i];
                const bool is_end = text.data[i] == '=' || i + 1 == text.len;
                if (count == CHUNK_SIGNS || (is_end && count > 0)) {
                        chunk_decode(&b, signs, count);
                        count = 0;
                }
        }
        return buffer_text(&b);
}

bool base64_read_exactly(Text text, Arena *arena, Text *ret)
{
        Text bytes = base64_read(text, arena);
        Buffer b = buffer_in(arena);
        base64_put(&b, bytes);
        if (!text_equal(buffer_text(&b), text))
                return false;
        *ret = bytes;
        return true;
}

static Text signs_change(Text text, const char *from, const char *to, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < text.len; i++)
                buffer_put_char(&b, text.data[i] == from[0] ? to[0] : text.data[i] == from[1] ? to[1] : text.data[i]);
        return buffer_text(&b);
}

Text base64url_write(Text bytes, Arena *arena)
{
        Buffer b = buffer_in(arena);
        base64_put(&b, bytes);
        return signs_change((Text){ b.data, (bytes.len * 4 + 2) / 3 }, "+/", "-_", arena);
}

Text base64url_read(Text text, Arena *arena)
{
        return base64_read(signs_change(text, "-_", "+/", arena), arena);
}
