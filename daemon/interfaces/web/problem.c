#include "web/problem.h"

/* As RFC 9110 and 6585 call them. */
static const char *title_of(unsigned status)
{
        static const struct {
                unsigned status;
                const char *title;
        } titles[] = {
                { 400, "Bad Request" },
                { 401, "Unauthorized" },
                { 403, "Forbidden" },
                { 404, "Not Found" },
                { 405, "Method Not Allowed" },
                { 409, "Conflict" },
                { 412, "Precondition Failed" },
                { 413, "Content Too Large" },
                { 415, "Unsupported Media Type" },
                { 422, "Unprocessable Content" },
                { 429, "Too Many Requests" },
        };
        for (size_t i = 0; i < COUNT_OF(titles); i++)
                if (titles[i].status == status)
                        return titles[i].title;
        return "Service Unavailable";
}

Text problem_text(Arena *arena, unsigned status, Text detail, Text more)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_members(&w, J_WORD("type", "about:blank"), J_WORD("title", title_of(status)), J_INTEGER("status", status),
                     J_TEXT("detail", detail));
        if (more.len > 0) {
                buffer_put_char(&b, ',');
                buffer_put(&b, text_from_offset(more, 1));
        } else {
                json_close(&w, '}');
        }
        return buffer_text(&b);
}
