#include "deliver/smtp_reply.h"

enum {
        STATUS_BYTES = 3
};

static void reply_append(SmtpReply *reply, Text text)
{
        const size_t kept = MIN_OF(text.len, sizeof(reply->bytes) - reply->len);
        if (kept > 0)
                memcpy(reply->bytes + reply->len, text.data, kept);
        reply->len += kept;
}

static Text line_words(Text line)
{
        return text_trim(text_from_offset(line, MIN_OF(line.len, (size_t)STATUS_BYTES + 1)));
}

/* Returns the enhanced status code that the words begin with, or an empty text. */
static Text leading_code(Text words)
{
        size_t len = 0;
        while (len < words.len && (char_is_digit(words.data[len]) || words.data[len] == '.'))
                len++;
        return (Text){ words.data, len };
}

/* Returns the line's text without the codes that every line repeats. */
static Text continuation_words(const SmtpReply *reply, Text line)
{
        const Text words = line_words(line), code = leading_code(words);
        const bool is_repeated = text_equal(code, leading_code(line_words(smtp_reply_text(reply))));
        return is_repeated ? text_trim(text_from_offset(words, code.len)) : words;
}

void smtp_reply_add_line(SmtpReply *reply, Text line)
{
        const bool is_first = !reply->is_continued;
        reply->is_continued = line.len > STATUS_BYTES && line.data[STATUS_BYTES] == '-';
        if (is_first) {
                reply->len = 0;
                reply_append(reply, text_trim(line));
                if (reply->is_continued)
                        reply->bytes[STATUS_BYTES] = ' ';
                return;
        }

        const Text words = continuation_words(reply, line);
        if (words.len > 0 && !text_ends(smtp_reply_text(reply), TEXT(" ")))
                reply_append(reply, TEXT(" "));
        reply_append(reply, words);
}
