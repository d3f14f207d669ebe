#include "line_breaks.h"

#include "base/buffer.h"

enum {
        COMPARED_BYTES_MAX = 16 * 1024
};

/* Cuts off the white space at the start of the text, and returns it. Only the HTML part's gaps include ">", so the
 * comparison ends at a quote in the plain part, where a new line would lack its mark. */
static Text gap_cut(Text *rest, bool includes_quote_marks)
{
        size_t len = 0;
        while (len < rest->len) {
                const bool is_quote_mark = includes_quote_marks && rest->data[len] == '>';
                const size_t bytes = is_quote_mark ? 1 : text_blank_bytes(*rest, len);
                if (bytes == 0)
                        break;
                len += bytes;
        }
        const Text gap = { rest->data, len };
        *rest = text_from_offset(*rest, len);
        return gap;
}

static bool has_line_break(Text gap)
{
        return gap.len > 0 && memchr(gap.data, '\n', gap.len);
}

Text line_breaks_restore(Text plain, Text html_text, Arena *arena)
{
        if (html_text.len == 0)
                return plain;

        html_text = text_cut(html_text, COMPARED_BYTES_MAX);
        Buffer restored = buffer_in(arena);
        for (;;) {
                const Text plain_gap = gap_cut(&plain, false), html_gap = gap_cut(&html_text, true);
                const Text character = plain.len > 0 ? text_next(&plain).bytes : TEXT_NONE;
                const bool agree = character.len > 0 && text_starts(html_text, character);
                const bool lacks_break = restored.len > 0 && has_line_break(html_gap) && !has_line_break(plain_gap);
                buffer_put(&restored, agree && lacks_break ? TEXT("\n") : plain_gap);
                buffer_put(&restored, character);
                if (!agree)
                        break;
                html_text = text_from_offset(html_text, character.len);
        }
        buffer_put(&restored, plain);
        return buffer_text(&restored);
}
