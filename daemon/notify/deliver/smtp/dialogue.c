#include "deliver/dialogue.h"

#include <ctype.h>

/* The message with its dots doubled, and the end. */
static Text message_to_say(Text rest, Arena *arena)
{
        Buffer b = buffer_in(arena);
        (void)buffer_room(&b, rest.len + rest.len / 64 + 16);
        while (rest.len > 0) {
                const char *end = memchr(rest.data, '\n', rest.len);
                size_t len = end ? (size_t)(end - rest.data) + 1 : rest.len;
                if (rest.data[0] == '.')
                        buffer_put_char(&b, '.');
                buffer_put(&b, (Text){ rest.data, len });
                rest = text_from_offset(rest, len);
        }
        if (b.len > 0 && b.data[b.len - 1] != '\n')
                buffer_put_literal(&b, "\r\n");
        buffer_put_literal(&b, ".\r\n");
        return buffer_text(&b);
}

void dialogue_begin(Dialogue *d, Text from, Text to, Text message, Arena *arena)
{
        *d = (Dialogue){ .says = {
                                 [DIALOGUE_MAIL] = arena_textf(arena, "MAIL FROM:<" TEXT_F ">\r\n", TEXT_ARG(from)),
                                 [DIALOGUE_RCPT] = arena_textf(arena, "RCPT TO:<" TEXT_F ">\r\n", TEXT_ARG(to)),
                                 [DIALOGUE_DATA] = TEXT("DATA\r\n"),
                                 [DIALOGUE_END] = message_to_say(message, arena),
                         } };
        d->say = d->says[DIALOGUE_MAIL];
}

/* 0: not the beginning of a reply. */
static int status_of(Text line)
{
        if (line.len < 3 || line.data[0] < '2' || line.data[0] > '5')
                return 0;
        if (!isdigit((unsigned char)line.data[1]) || !isdigit((unsigned char)line.data[2]))
                return 0;
        if (line.len > 3 && line.data[3] != ' ' && line.data[3] != '-')
                return 0;
        return (line.data[0] - '0') * 100 + (line.data[1] - '0') * 10 + (line.data[2] - '0');
}

/* A reply may have several lines, all of them but the last with a "-" behind the status. */
static void dialogue_take_line(Dialogue *d, Text line)
{
        int status = status_of(line);
        d->status = status > 0 ? status : d->status;
        smtp_reply_add_line(&d->reply, line);
        if (status > 0 && line.len > 3 && line.data[3] == '-')
                return;
        if (status / 100 == (d->state == DIALOGUE_DATA ? 3 : 2))
                d->state = (DialogueState)++d->steps;
        else
                d->state = status >= 400 ? DIALOGUE_REFUSED : DIALOGUE_GARBAGE;
        d->say = dialogue_is_over(d) ? TEXT_NONE : d->says[d->state];
}

/* Returns how many were taken. */
static size_t line_hear(Dialogue *d, Text bytes)
{
        const char *end = memchr(bytes.data, '\n', bytes.len);
        size_t taken = end ? (size_t)(end - bytes.data) : bytes.len;
        d->line_kept = d->is_line_whole ? 0 : d->line_kept;
        size_t kept = MIN_OF(taken, sizeof(d->line) - d->line_kept);
        memcpy(d->line + d->line_kept, bytes.data, kept);
        d->line_kept += kept;
        d->is_line_whole = end != NULL;
        if (!end)
                return taken;
        d->line_kept -= d->line_kept > 0 && d->line[d->line_kept - 1] == '\r';
        dialogue_take_line(d, (Text){ d->line, d->line_kept });
        return taken + 1;
}

bool dialogue_hear(Dialogue *d, Text bytes)
{
        d->heard_bytes += bytes.len;
        if (d->heard_bytes > DIALOGUE_HEARD_BYTES_MAX)
                d->state = DIALOGUE_GARBAGE;
        while (bytes.len > 0 && !dialogue_is_over(d))
                bytes = text_from_offset(bytes, line_hear(d, bytes));
        return !dialogue_is_over(d);
}
