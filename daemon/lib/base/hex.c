#include "base/hex.h"

#include <gnutls/gnutls.h>
#include <limits.h>

static const size_t UUID_GROUP_BYTES[] = { 4, 2, 2, 2, 6 };

/* GnuTLS does not change its input, although the type lacks const. */
static gnutls_datum_t datum_of(const void *bytes, size_t count)
{
        must(count <= UINT_MAX);
        unsigned char *data = (unsigned char *)(uintptr_t)bytes; /* NOLINT(performance-no-int-to-ptr) */
        return (gnutls_datum_t){ data, (unsigned)count };
}

Text hex_write(const void *bytes, size_t count, char *out)
{
        const gnutls_datum_t input = datum_of(bytes, count);
        size_t room = 2 * count + 1;
        must(gnutls_hex_encode(&input, out, &room) == 0);
        return (Text){ out, 2 * count };
}

Text hex_text(Text bytes, Arena *arena)
{
        return hex_write(bytes.data, bytes.len, arena_alloc(arena, 2 * bytes.len + 1));
}

bool hex_read(Text digits, void *out, size_t count)
{
        const gnutls_datum_t input = datum_of(digits.data, digits.len);
        return digits.len == 2 * count && gnutls_hex_decode(&input, out, &count) == 0;
}

bool hex_decode(Text digits, Arena *arena, Text *ret)
{
        const size_t count = digits.len / 2;
        char *bytes = arena_array(arena, char, count + 1);
        if (!hex_read(digits, bytes, count))
                return false;
        *ret = (Text){ bytes, count };
        return true;
}

int hex_byte_at(Text text, size_t offset)
{
        uint8_t byte = 0;
        if (offset + 2 > text.len || !hex_read((Text){ text.data + offset, 2 }, &byte, 1))
                return -1;
        return byte;
}

Text uuid_write(const void *bytes, char out[static UUID_TEXT_BYTES])
{
        const uint8_t *rest = bytes;
        char *end = out;
        for (size_t i = 0; i < COUNT_OF(UUID_GROUP_BYTES); i++) {
                if (i > 0)
                        *end++ = '-';
                end += hex_write(rest, UUID_GROUP_BYTES[i], end).len;
                rest += UUID_GROUP_BYTES[i];
        }
        return (Text){ out, UUID_TEXT_BYTES - 1 };
}

bool uuid_read(Text text, uint8_t out[static UUID_BYTES])
{
        for (size_t i = 0; i < COUNT_OF(UUID_GROUP_BYTES); i++) {
                Text group;
                if (!text_split(&text, '-', &group) || !hex_read(group, out, UUID_GROUP_BYTES[i]))
                        return false;
                out += UUID_GROUP_BYTES[i];
        }
        return !text.data;
}
