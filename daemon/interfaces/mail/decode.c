#include "decode.h"

#include <errno.h>
#include <iconv.h>

#include "base/buffer.h"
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

/* iconv(3) loads a module for whatever name it is given, and some of the rare ones have had holes: only these. Where two
 * names stand, programs write the first and mean the second, which has more characters. */
static const struct {
        const char *name, *meant;
} CHARSETS[] = {
        { "iso-8859-1", "CP1252" },
        { "latin1", "CP1252" },
        { "windows-1252", "CP1252" },
        { "cp1252", "CP1252" },
        { "iso-8859-15", "ISO-8859-15" },
        { "iso-8859-2", "ISO-8859-2" },
        { "iso-8859-3", "ISO-8859-3" },
        { "iso-8859-4", "ISO-8859-4" },
        { "iso-8859-5", "ISO-8859-5" },
        { "iso-8859-6", "ISO-8859-6" },
        { "iso-8859-7", "ISO-8859-7" },
        { "iso-8859-8", "ISO-8859-8" },
        { "iso-8859-9", "CP1254" },
        { "windows-1250", "CP1250" },
        { "windows-1251", "CP1251" },
        { "windows-1253", "CP1253" },
        { "windows-1254", "CP1254" },
        { "windows-1255", "CP1255" },
        { "windows-1256", "CP1256" },
        { "windows-1257", "CP1257" },
        { "windows-1258", "CP1258" },
        { "koi8-r", "KOI8-R" },
        { "koi8-u", "KOI8-U" },
        { "macintosh", "MACINTOSH" },
        { "utf-16", "UTF-16" },
        { "utf-16le", "UTF-16LE" },
        { "utf-16be", "UTF-16BE" },
        { "gb2312", "GB18030" },
        { "gbk", "GB18030" },
        { "gb18030", "GB18030" },
        { "big5", "BIG5" },
        { "shift_jis", "CP932" },
        { "euc-jp", "EUC-JP" },
        { "iso-2022-jp", "ISO-2022-JP" },
        { "euc-kr", "UHC" },
        { "ks_c_5601-1987", "UHC" },
};

static const char *charset_meant(Text name)
{
        for (size_t i = 0; i < COUNT_OF(CHARSETS); i++)
                if (text_is_in_any_case(name, CHARSETS[i].name))
                        return CHARSETS[i].meant;
        return NULL;
}

static void converted_put(Buffer *b, iconv_t way, char *in, size_t left)
{
        enum {
                ROOM = 4096
        };
        while (left > 0) {
                char *out = buffer_room(b, ROOM);
                size_t room = ROOM;
                size_t done = iconv(way, &in, &left, &out, &room);
                int error = errno;
                b->len += ROOM - room;
                if (done != (size_t)-1 || error == E2BIG)
                        continue;
                buffer_put_literal(b, "\uFFFD");
                if (error != EILSEQ || left == 0) /* it ends within a character */
                        break;
                in++;
                left--;
        }
}

Text charset_read(Text bytes, Text charset, Arena *arena)
{
        const char *meant = charset_meant(charset);
        iconv_t way = meant ? iconv_open("UTF-8", meant) : (iconv_t)-1;
        if (way == (iconv_t)-1)
                return bytes;
        Buffer in = buffer_in(arena), out = buffer_in(arena);
        buffer_put(&in, bytes);
        converted_put(&out, way, in.data, in.len);
        (void)iconv_close(way);
        return buffer_text(&out);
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
