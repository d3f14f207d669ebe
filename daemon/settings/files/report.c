#include "files/report.h"

#include <stdlib.h>

Report *report_new(void)
{
        Report *report = calloc(1, sizeof(*report));
        must(report != NULL);
        report->arena = arena_new(4096);
        return report;
}

Report *report_free(Report *report)
{
        if (report)
                arena_free(report->arena);
        free(report);
        return NULL;
}

void report_put(Report *report, bool is_warning, Text file, unsigned line, const char *format, ...)
{
        report->errors += !is_warning;
        if (report->count >= (is_warning ? PROBLEMS_MAX / 2 : PROBLEMS_MAX)) {
                report->dropped++;
                return;
        }
        va_list args;
        va_start(args, format);
        Problem problem = { arena_text(report->arena, file), line, is_warning,
                            arena_textv(report->arena, format, args) };
        va_end(args);
        report->problems =
                arena_grow(report->arena, report->problems, report->count, &report->capacity, sizeof(Problem));
        report->problems[report->count++] = problem;
}

bool report_wants_suggestions(const Report *report)
{
        enum {
                SUGGESTIONS_MAX = 30
        };
        return report->count < SUGGESTIONS_MAX;
}

unsigned report_line(Text content, size_t offset)
{
        unsigned line = 1;
        for (size_t i = 0; i < offset; i++)
                line += content.data[i] == '\n';
        return line;
}

void report_at(Report *report, Text file, Text content, size_t offset, Text message)
{
        size_t at = MIN_OF(offset, content.len), from = at, until = at;
        while (from > 0 && content.data[from - 1] != '\n')
                from--;
        while (until < content.len && !strchr("\r\n", content.data[until]))
                until++;
        while (from < at && strchr(" \t", content.data[from]))
                from++;
        report_error(report, file, report_line(content, at), TEXT_F "%s", TEXT_ARG(message),
                     report_caret(report->arena, (Text){ content.data + from, until - from }, at - from));
}

/* Problems of one line stay in their order. */
static int problem_order(const void *left, const void *right)
{
        const Problem *a = *(const Problem *const *)left, *b = *(const Problem *const *)right;
        int order = text_compare(a->file, b->file);
        if (order == 0)
                order = (a->line > b->line) - (a->line < b->line);
        return order != 0 ? order : (a > b) - (a < b);
}

void report_write(Report *report, Buffer *b)
{
        const Problem **sorted = arena_array(report->arena, const Problem *, report->count + 1);
        for (size_t i = 0; i < report->count; i++)
                sorted[i] = &report->problems[i];
        qsort(sorted, report->count, sizeof(const Problem *), problem_order);
        for (size_t i = 0; i < report->count; i++) {
                const Problem *p = sorted[i];
                buffer_put(b, p->file);
                if (p->line > 0)
                        buffer_putf(b, ":%u", p->line);
                buffer_putf(b, ": %s" TEXT_F "\n", p->is_warning ? "warning: " : "", TEXT_ARG(p->message));
        }
        if (report->dropped > 0)
                buffer_putf(b, "further problems not shown: %zu\n", report->dropped);
}

/* One line that a terminal shows as it is. Bytes that are not UTF-8 become "?" one by one. */
static void put_visible(Buffer *b, Text text)
{
        bool is_utf8 = text_is_utf8(text);
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                buffer_put_char(b,
                                text_has_control((Text){ &c, 1 }) || (!is_utf8 && (unsigned char)c >= 0x80) ? '?' : c);
        }
}

const char *report_quote(Arena *arena, Text text)
{
        Text shown = text_cut(text, QUOTE_BYTES_MAX);
        Buffer b = buffer_in(arena);
        buffer_put_char(&b, '"');
        put_visible(&b, shown);
        if (shown.len < text.len)
                buffer_put_literal(&b, "...");
        buffer_put_char(&b, '"');
        return buffer_text(&b).data;
}

const char *report_caret(Arena *arena, Text text, size_t offset)
{
        enum {
                BEFORE = 80,
                AFTER = 60
        };
        size_t at = MIN_OF(offset, text.len);
        size_t from = text_cut(text, at > BEFORE ? at - BEFORE : 0).len, until = text_cut(text, at + AFTER).len;
        Text left = { text.data + from, at - from }, right = { text.data + at, until - at };
        Buffer b = buffer_in(arena);
        buffer_putf(&b, "\n    %s", from > 0 ? "..." : "");
        put_visible(&b, left);
        put_visible(&b, right);
        buffer_putf(&b, "%s\n    ", until < text.len ? "..." : "");
        for (size_t column = text_characters(left) + (from > 0 ? 3 : 0); column > 0; column--)
                buffer_put_char(&b, ' ');
        buffer_put_char(&b, '^');
        return buffer_text(&b).data;
}

const char *suggestion_text(const Suggestion *s, Arena *arena)
{
        if (!s->nearest.data)
                return "";
        return arena_textf(arena, "; did you mean %s?", report_quote(arena, s->nearest)).data;
}
