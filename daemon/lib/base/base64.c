#include "base/base64.h"

static const char SIGNS[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

void base64_put(Buffer *b, Text bytes)
{
        for (size_t i = 0; i < bytes.len; i += 3) {
                size_t count = MIN_OF(bytes.len - i, (size_t)3);
                uint32_t bits = 0;
                for (size_t j = 0; j < 3; j++)
                        bits = bits << 8 | (j < count ? (uint8_t)bytes.data[i + j] : 0);
                char signs[] = { SIGNS[bits >> 18], SIGNS[bits >> 12 & 63], '=', '=' };
                if (count > 1)
                        signs[2] = SIGNS[bits >> 6 & 63];
                if (count > 2)
                        signs[3] = SIGNS[bits & 63];
                buffer_put(b, (Text){ signs, sizeof(signs) });
        }
}

static int sign_value(char c)
{
        const char *at = c ? strchr(SIGNS, c) : NULL;
        return at ? (int)(at - SIGNS) : -1;
}

Text base64_read(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        uint32_t bits = 0;
        int count = 0;
        for (size_t i = 0; i < text.len; i++) {
                int value = sign_value(text.data[i]);
                if (text.data[i] == '=') /* an end; some put several pieces behind each other */
                        count = 0;
                if (value < 0)
                        continue;
                bits = bits << 6 | (uint32_t)value;
                count += 6;
                if (count >= 8) {
                        count -= 8;
                        buffer_put_char(&b, (char)(bits >> count & 0xff));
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
