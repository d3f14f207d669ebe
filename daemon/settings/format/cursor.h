/* cursor.h - bounds-checked reading of binary data.
 * Errors:  the cursor keeps the first error and becomes empty, so callers can check once after a series of reads. */
#pragma once

#include "base/text.h"

enum {
        VARINT_BYTES_MAX = 10
};

typedef struct ByteCursor {
        Text rest;
        const char *error;
} ByteCursor;

static inline void cursor_fail(ByteCursor *c, const char *error)
{
        c->rest.len = 0;
        if (!c->error)
                c->error = error;
}

static inline Text cursor_bytes(ByteCursor *c, uint64_t count)
{
        if (count > c->rest.len)
                cursor_fail(c, "unexpected end of data");
        if (count == 0 || c->error)
                return TEXT("");
        const Text bytes = { c->rest.data, (size_t)count };
        c->rest = text_from_offset(c->rest, bytes.len);
        return bytes;
}

static inline uint64_t cursor_little_endian(ByteCursor *c, size_t count)
{
        const Text bytes = cursor_bytes(c, count);
        uint64_t value = 0;
        for (size_t i = bytes.len; i-- > 0;)
                value = value << 8 | (uint8_t)bytes.data[i];
        return value;
}

static inline uint64_t cursor_big_endian(ByteCursor *c, size_t count)
{
        const Text bytes = cursor_bytes(c, count);
        uint64_t value = 0;
        for (size_t i = 0; i < bytes.len; i++)
                value = value << 8 | (uint8_t)bytes.data[i];
        return value;
}

static inline uint64_t cursor_varint(ByteCursor *c)
{
        uint64_t value = 0;
        for (size_t i = 0; i < c->rest.len && i < VARINT_BYTES_MAX; i++) {
                const uint64_t byte = (uint8_t)c->rest.data[i];
                value |= (byte & 0x7f) << (7 * i);
                if (byte < 0x80) {
                        c->rest = text_from_offset(c->rest, i + 1);
                        return value;
                }
        }
        cursor_fail(c, c->rest.len < VARINT_BYTES_MAX ? "unexpected end of data" : "integer longer than 64 bits");
        return 0;
}

static inline int64_t zigzag_decode(uint64_t value)
{
        return (int64_t)(value >> 1) ^ -(int64_t)(value & 1);
}

static inline int64_t cursor_zigzag(ByteCursor *c)
{
        return zigzag_decode(cursor_varint(c));
}
