#include "files/encoding.h"

#include <iconv.h>

#include "base/buffer.h"
#include "base/memory_bound.h"

enum {
        SNIFF_BYTES = 256,
        UTF8_GROWTH = 3 /* The most output bytes that one input byte can produce. */
};

/* Appends the bytes to b as UTF-8. A code unit that cannot be converted becomes U+FFFD. */
static void utf8_convert_append(iconv_t converter, size_t unit_bytes, Text bytes, Buffer *b)
{
        char *in = (char *)(uintptr_t)bytes.data;
        size_t in_left = bytes.len, room = bytes.len * UTF8_GROWTH, out_left = room;
        char *out = buffer_room(b, room);
        while (in_left > 0 && iconv(converter, &in, &in_left, &out, &out_left) == (size_t)-1) {
                size_t skipped = MIN_OF(unit_bytes, in_left);
                out = mempcpy(out, "\ufffd", UTF8_GROWTH);
                out_left -= UTF8_GROWTH;
                in += skipped;
                in_left -= skipped;
        }
        b->len += room - out_left;
}

/* Returns the iconv name of the text's UTF-16 or UTF-32 encoding, or NULL for any other. Without a byte order mark,
 * UTF-16 is recognised by the NUL in every other byte of ASCII text. */
static const char *wide_encoding_detect(Text bytes)
{
        size_t zeros[2] = { 0 }, sniffed = MIN_OF(bytes.len, (size_t)SNIFF_BYTES);
        if (text_starts(bytes, TEXT("\xff\xfe\0\0")) || text_starts(bytes, TEXT("\0\0\xfe\xff")))
                return "UTF-32";
        if (text_starts(bytes, TEXT("\xff\xfe")) || text_starts(bytes, TEXT("\xfe\xff")))
                return "UTF-16";
        for (size_t i = 0; i < sniffed; i++)
                zeros[i % 2] += bytes.data[i] == '\0';
        if (sniffed < 4 || MAX_OF(zeros[0], zeros[1]) <= sniffed / 4 || MIN_OF(zeros[0], zeros[1]) > sniffed / 32)
                return NULL;
        return zeros[1] > zeros[0] ? "UTF-16LE" : "UTF-16BE";
}

static void converter_close(void *converter)
{
        (void)iconv_close(converter);
}

Text text_decode_unicode(Arena *arena, Text bytes)
{
        const char *encoding = wide_encoding_detect(bytes);
        iconv_t converter = encoding ? iconv_open("UTF-8", encoding) : (iconv_t)-1;
        if (converter == (iconv_t)-1)
                return text_without_bom(bytes);
        MemoryHold hold = { converter_close, converter };
        memory_bound_hold(&hold);
        Buffer b = buffer_in(arena);
        utf8_convert_append(converter, strcmp(encoding, "UTF-32") == 0 ? 4 : 2, bytes, &b);
        memory_bound_release(&hold);
        converter_close(converter);
        return text_without_bom(buffer_text(&b));
}

/* Returns whether the bytes are text, but not UTF-8. Any low control byte marks a binary file, because such files,
 * for example Protobuf descriptor sets, do not always contain a NUL. */
static bool is_non_utf8_text(Text bytes)
{
        if (bytes.len == 0 || text_is_utf8(bytes))
                return false;
        for (size_t i = 0; i < bytes.len; i++)
                if ((uint8_t)bytes.data[i] < '\t')
                        return false;
        return true;
}

/* Each line is converted separately, because tools that write Windows-1252 sometimes append rows to UTF-8 files. */
Text text_decode(Arena *arena, Text bytes)
{
        Text rest = text_decode_unicode(arena, bytes), line;
        iconv_t converter = is_non_utf8_text(rest) ? iconv_open("UTF-8", "WINDOWS-1252") : (iconv_t)-1;
        if (converter == (iconv_t)-1)
                return rest;
        MemoryHold hold = { converter_close, converter };
        memory_bound_hold(&hold);
        Buffer b = buffer_in(arena);
        while (text_split(&rest, '\n', &line)) {
                if (text_is_utf8(line))
                        buffer_put(&b, line);
                else
                        utf8_convert_append(converter, 1, line, &b);
                if (rest.data)
                        buffer_put_char(&b, '\n');
        }
        memory_bound_release(&hold);
        converter_close(converter);
        return buffer_text(&b);
}

/* Western text has no unassigned bytes, no long runs of accented letters and no symbols inside words. */
static bool is_plausible_1252(Text line)
{
        static const char unassigned[] = "\x81\x8d\x8f\x90\x9d",
                          in_words[] = "\x85\x92\x96\x97\x9a\x9c\x9e\xa0\xad\xb4\xb7";
        size_t run = 0;
        for (size_t i = 0; i < line.len; i++) {
                uint8_t byte = (uint8_t)line.data[i];
                run = byte < 0x80 ? 0 : run + 1;
                if (run == 0)
                        continue;
                bool is_in_word = i > 0 && i + 1 < line.len && char_is_letter(line.data[i - 1]) &&
                                  char_is_letter(line.data[i + 1]);
                const bool is_symbol_in_word = is_in_word && byte < 0xc0 && !strchr(in_words, byte);
                if (run > 3 || strchr(unassigned, byte) || is_symbol_in_word)
                        return false;
        }
        return true;
}

unsigned text_undecodable_line(Text bytes)
{
        Text rest = is_non_utf8_text(bytes) ? text_without_bom(bytes) : TEXT_NONE, line;
        for (unsigned number = 1; text_split(&rest, '\n', &line); number++)
                if (!text_is_utf8(line) && !is_plausible_1252(line))
                        return number;
        return 0;
}
