#include "decode.h"

#include "base/buffer.h"
#include "base/encoding.h"
#include "base/hex.h"

/* --- quoted-printable --- */

/* How many bytes the line break behind "=" has, with the blanks that a mail server may have put before it; 0: none. */
static size_t soft_break_bytes(Text text, size_t at)
{
        size_t end = at;
        while (end < text.len && (text.data[end] == ' ' || text.data[end] == '\t' || text.data[end] == '\r'))
                end++;
        return end == text.len ? end - at : text.data[end] == '\n' ? end + 1 - at : 0;
}

Text quoted_printable_read(Text text, bool is_header, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                if (c != '=') {
                        buffer_put_char(&b, is_header && c == '_' ? ' ' : c);
                        continue;
                }
                const int byte = hex_byte_at(text, i + 1);
                if (byte >= 0) {
                        buffer_put_char(&b, (char)byte);
                        i += 2;
                } else {
                        size_t bytes = soft_break_bytes(text, i + 1);
                        if (bytes == 0 && i + 1 < text.len)
                                buffer_put_char(&b, c); /* an equals sign that was not encoded */
                        i += bytes;
                }
        }
        return buffer_text(&b);
}

/* --- character sets --- */

Text charset_read(Text bytes, Text charset, Arena *arena)
{
        const char *encoding = encoding_of_charset(charset);
        return encoding ? text_convert(arena, bytes, encoding).text : bytes;
}

Text text_repair(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        while (text.len > 0) {
                Character c = text_next(&text);
                if (c.is_broken)
                        buffer_put_literal(&b, "\uFFFD");
                else if (c.code == '\t')
                        buffer_put_char(&b, ' ');
                else if (c.code == '\n' || (c.code >= 0x20 && (c.code < 0x7f || c.code >= 0xa0)))
                        buffer_put(&b, c.bytes);
        }
        return buffer_text(&b);
}
