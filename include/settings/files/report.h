/* report.h - the problems found in a configuration, all of them, each with its file and line.
 * Owns:    an arena.
 * Bounds:  PROBLEMS_MAX are kept, the others counted. Warnings leave room for errors. */
#pragma once

#include "base/arena.h"
#include "base/buffer.h"

enum {
        PROBLEMS_MAX = 1000
};

typedef struct Problem {
        Text file;     /* relative to the main file's folder */
        unsigned line; /* 0: the file as a whole */
        bool is_warning;
        Text message; /* may have further lines: the offending text and a caret, indented */
} Problem;

typedef struct Report {
        Arena *arena;
        Problem *problems;
        size_t count, capacity;
        size_t errors;
        size_t dropped; /* beyond PROBLEMS_MAX */
        Text restart_keys; /* what caused errors that a restart would not have, separated by ", " */
} Report;

Report *report_new(void);
Report *report_free(Report *report);
DEFINE_CLEANUP(Report, report_free)

void report_put(Report *report, bool is_warning, Text file, unsigned line, const char *format, ...) PRINTF_LIKE(5, 6);
/* (report, file, line, format, ...) */
#define report_error(report, ...) report_put((report), false, __VA_ARGS__)
#define report_warning(report, ...) report_put((report), true, __VA_ARGS__)

/* False after many problems: searching for "did you mean" in each of them would take quadratic time. */
bool report_wants_suggestions(const Report *report);

/* An error at an offset of a file's content, whose line is shown with a caret. */
void report_at(Report *report, Text file, Text content, size_t offset, Text message);
unsigned report_line(Text content, size_t offset); /* the first is 1 */

/* "file:line: message" in order of file and line, warnings as "file:line: warning: message". */
void report_write(Report *report, Buffer *b);

/* What an operator wrote, in quotes, for a message: control characters as "?", cut to QUOTE_BYTES_MAX. */
enum {
        QUOTE_BYTES_MAX = 120
};
const char *report_quote(Arena *arena, Text text);

/* Two further lines for a message, each after a line feed: the text, and a caret under the byte at offset. Long texts
 * are cut on both sides. */
const char *report_caret(Arena *arena, Text text, size_t offset);

/* "; did you mean \"topic\"?", or "" if no candidate is near. */
const char *suggestion_text(const Suggestion *s, Arena *arena);
