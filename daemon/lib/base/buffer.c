#include "base/buffer.h"

#include <stdio.h>
#include <unistr.h>

char *buffer_grow(Buffer *b, size_t bytes)
{
        size_t larger = MAX_OF(b->capacity * 2, MAX_OF(b->len + bytes, (size_t)128));
        b->data = arena_stretch(b->arena, b->data, b->capacity, larger);
        b->capacity = larger;
        return b->data + b->len;
}

/* Where there is room for it, it is written once. */
void buffer_putf(Buffer *b, const char *format, ...)
{
        must(format != NULL);
        va_list args;
        va_start(args, format);
        va_list again;
        va_copy(again, args);
        char *at = buffer_room(b, 64);
        size_t room = b->capacity - b->len;
        int len = vsnprintf(at, room, format, again);
        va_end(again);
        must(len >= 0);
        if ((size_t)len >= room)
                (void)vsnprintf(buffer_room(b, (size_t)len + 1), (size_t)len + 1, format, args);
        b->len += (size_t)len;
        va_end(args);
}

/* Two digits at a time, from the end: most numbers are times, which have sixteen. */
void buffer_put_integer(Buffer *b, int64_t value)
{
        static const char pairs[] = "00010203040506070809101112131415161718192021222324252627282930313233343536373839"
                                    "40414243444546474849505152535455565758596061626364656667686970717273747576777879"
                                    "8081828384858687888990919293949596979899";
        char *to = buffer_room(b, sizeof("-9223372036854775808"));
        uint64_t left = value < 0 ? 0 - (uint64_t)value : (uint64_t)value;
        *to = '-';
        size_t len = (value < 0) + 1U;
        for (uint64_t power = 10; left >= power && len < 19U + (value < 0); power *= 10)
                len++;
        b->len += len;
        for (to += len; left >= 100; left /= 100)
                memcpy(to -= 2, &pairs[left % 100 * 2], 2);
        if (left >= 10)
                memcpy(to - 2, &pairs[left * 2], 2);
        else
                to[-1] = (char)('0' + left);
}

void buffer_put_character(Buffer *b, uint32_t code)
{
        int len = u8_uctomb((uint8_t *)buffer_room(b, 4), code, 4);
        must(len > 0);
        b->len += (size_t)len;
}

static void line_begin(Buffer *b, size_t indent)
{
        buffer_put_char(b, '\n');
        memset(buffer_room(b, indent), ' ', indent);
        b->len += indent;
}

void buffer_put_wrapped(Buffer *b, Text words, size_t column, size_t indent)
{
        Text line, word;
        for (bool is_first = true; text_split(&words, '\n', &line); is_first = false) {
                size_t at = is_first ? column : indent;
                if (!is_first)
                        line_begin(b, indent);
                for (bool is_start = true; text_split(&line, ' ', &word); is_start = false) {
                        size_t width = text_characters(word);
                        if (!is_start && at + 1 + width > TEXT_COLUMNS) {
                                line_begin(b, indent);
                                at = indent;
                        } else if (!is_start) {
                                buffer_put_char(b, ' ');
                                at++;
                        }
                        buffer_put(b, word);
                        at += width;
                }
        }
}

void buffer_put_count(Buffer *b, int64_t count, const char *noun)
{
        buffer_put_integer(b, count);
        buffer_putf(b, " %s%s", noun, count == 1 ? "" : "s");
}

Text buffer_text(Buffer *b)
{
        *buffer_room(b, 1) = '\0';
        return (Text){ b->data, b->len };
}

void buffer_put_shell_word(Buffer *b, Text word)
{
        if (word.len > 0 && text_is_word(word, "-_.@+/:")) {
                buffer_put(b, word);
                return;
        }
        buffer_put_char(b, '\'');
        for (size_t i = 0; i < word.len; i++)
                buffer_put(b, word.data[i] == '\'' ? TEXT("'\\''") : (Text){ word.data + i, 1 });
        buffer_put_char(b, '\'');
}
