#include "request.h"

#include <microhttpd.h>

#include "text/url.h"

enum {
        REFUSED_BYTES_MAX = 1 << 20, /* heard out, so that its sender hears that it is too large */
        REFUSED_UPLOAD_BYTES_MAX = 64 << 20, /* the same on a route with body_limit */
};

WebExchange *request_new(struct MHD_Connection *connection, const char *uri)
{
        Arena *arena = arena_new(4096);
        WebExchange *r = arena_new_of(arena, WebExchange);
        Text query = arena_text(arena, text_from(uri ? uri : ""));
        *r = (WebExchange){ .connection = connection, .body = buffer_in(arena), .body_bytes_max = WEB_BODY_BYTES_MAX };
        r->seen.arena = arena;
        (void)text_split(&query, '?', &r->seen.path);
        r->seen.query = query;
        return r;
}

WebExchange *request_free(WebExchange *r)
{
        if (r)
                (void)arena_free(r->seen.arena);
        return NULL;
}

void request_read(WebExchange *r, Text piece)
{
        r->body_bytes += piece.len;
        const size_t refused_max = r->route && r->route->body_limit ? REFUSED_UPLOAD_BYTES_MAX : REFUSED_BYTES_MAX;
        if (r->body_bytes <= r->body_bytes_max && !r->is_shed)
                buffer_put(&r->body, piece);
        else if (r->body_bytes > MAX_OF(refused_max, 2 * r->body_bytes_max))
                r->state = REQUEST_LOST;
}

/* ---- headers ---------------------------------------------------------------------------------------------------- */

static enum MHD_Result on_header(void *userdata, enum MHD_ValueKind kind UNUSED, const char *name, const char *value)
{
        WebExchange *r = userdata;
        Arena *arena = r->seen.arena;
        r->headers = arena_grow(arena, r->headers, r->header_count, &r->header_capacity, sizeof(*r->headers));
        r->headers[r->header_count++] =
                (Header){ arena_text(arena, text_from(name)), arena_text(arena, text_from(value)) };
        return MHD_YES;
}

/* The library forgets them when it has an answer, and a route may ask for one later. */
void request_read_headers(WebExchange *r)
{
        (void)MHD_get_connection_values(r->connection, MHD_HEADER_KIND, on_header, r);
}

Text web_header(const WebRequest *seen, const char *name)
{
        const WebExchange *r = (const WebExchange *)seen;
        for (size_t i = 0; i < r->header_count; i++)
                if (text_is_in_any_case(r->headers[i].name, name))
                        return r->headers[i].value;
        return TEXT_NONE;
}

Text web_header_list(const WebRequest *seen, const char *name)
{
        const WebExchange *r = (const WebExchange *)seen;
        Buffer b = buffer_in(seen->arena);
        for (size_t i = 0; i < r->header_count; i++)
                if (text_is_in_any_case(r->headers[i].name, name))
                        buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? "," : "", TEXT_ARG(r->headers[i].value));
        return buffer_text(&b);
}

Text request_forwarded(const WebExchange *r)
{
        Text rest = web_header_list(&r->seen, "X-Forwarded-For"), found = TEXT_NONE;
        while (text_split(&rest, ',', &found))
                ;
        return text_trim(found);
}

/* ---- what a request may look like ------------------------------------------------------------------------------- */

typedef enum Single {
        SINGLE_HOST,
        SINGLE_LENGTH,
        SINGLE_ENCODING,
        SINGLE_MAX
} Single;

/* The library takes the first or the last of several, and a proxy in front may take another, or "Content-Length :" for
 * what it looks like (RFC 9112, 5.1), or the length where there is an encoding too. NULL: nothing is wrong. */
static const char *headers_fault(const WebExchange *r)
{
        static const char *const single[SINGLE_MAX] = { MHD_HTTP_HEADER_HOST, MHD_HTTP_HEADER_CONTENT_LENGTH,
                                                        MHD_HTTP_HEADER_TRANSFER_ENCODING };
        size_t seen[SINGLE_MAX] = { 0 };
        for (const Header *h = r->headers; h < r->headers + r->header_count; h++) {
                if (h->name.data[strcspn(h->name.data, " \t")] != '\0')
                        return "a header name must not contain spaces\n";
                for (Single i = 0; i < SINGLE_MAX; i++)
                        if (text_is_in_any_case(h->name, single[i]) && ++seen[i] > 1)
                                return "a header that may occur only once is repeated\n";
        }
        return seen[SINGLE_LENGTH] && seen[SINGLE_ENCODING] ? "a request must not have both Content-Length and "
                                                              "Transfer-Encoding\n" : NULL;
}

typedef struct Reason {
        bool holds;
        unsigned status;
        const char *words;
} Reason;

static unsigned reason_find(const Reason *reasons, size_t count, const char **ret_words)
{
        for (size_t i = 0; i < count; i++) {
                if (reasons[i].holds) {
                        *ret_words = reasons[i].words;
                        return reasons[i].status;
                }
        }
        return 0;
}

static unsigned read_check(const WebExchange *r, const char **ret_words)
{
        Text length = web_header(&r->seen, MHD_HTTP_HEADER_CONTENT_LENGTH);
        bool has_length = length.data && !text_is(length, "0");
        if (!has_length && !web_header(&r->seen, MHD_HTTP_HEADER_TRANSFER_ENCODING).data)
                return 0;
        *ret_words = "this request must not have a body\n";
        return MHD_HTTP_CONTENT_TOO_LARGE;
}

bool web_has_type(const WebRequest *r, const char *wanted)
{
        Text type = web_header(r, MHD_HTTP_HEADER_CONTENT_TYPE), name = TEXT_NONE;
        (void)text_split(&type, ';', &name);
        return text_is_in_any_case(text_trim(name), wanted);
}

const char *request_too_large(const WebExchange *r)
{
        return arena_textf(r->seen.arena, "the body is too large: the limit is %zu KiB\n", r->body_bytes_max / 1024).data;
}

/* Other encodings the library would read to the end of the connection. */
static unsigned post_check(const WebExchange *r, const char **ret_words)
{
        must(r->route != NULL);
        Text encoding = web_header(&r->seen, MHD_HTTP_HEADER_TRANSFER_ENCODING);
        const char *type = r->route->takes_json ? "application/json" : MHD_HTTP_POST_ENCODING_FORM_URLENCODED;
        int64_t length = 0;
        (void)text_integer(web_header(&r->seen, MHD_HTTP_HEADER_CONTENT_LENGTH), &length);
        /* An early answer closes the connection, and a sender that is still writing sees only that. */
        const bool is_read_first = r->route->body_limit && length <= REFUSED_UPLOAD_BYTES_MAX &&
                                   !web_header(&r->seen, MHD_HTTP_HEADER_EXPECT).data;
        const Reason reasons[] = {
                { encoding.data && !text_is_in_any_case(encoding, "chunked"), MHD_HTTP_BAD_REQUEST,
                  "the only supported transfer encoding is chunked\n" },
                { text_is(web_header(&r->seen, "Sec-Fetch-Site"), "cross-site"), MHD_HTTP_FORBIDDEN,
                  "the form was submitted from another site\n" },
                { !r->route->body_limit && !web_has_type(&r->seen, type), MHD_HTTP_UNSUPPORTED_MEDIA_TYPE,
                  arena_textf(r->seen.arena, "the content type must be %s\n", type).data },
                { length > (int64_t)r->body_bytes_max && !is_read_first, MHD_HTTP_CONTENT_TOO_LARGE,
                  request_too_large(r) },
        };
        return reason_find(reasons, COUNT_OF(reasons), ret_words);
}

unsigned request_check(const WebExchange *r, const char *method, const char **ret_words)
{
        bool reads = strcmp(method, MHD_HTTP_METHOD_GET) == 0 || strcmp(method, MHD_HTTP_METHOD_HEAD) == 0;
        bool takes_posts = r->route && r->route->takes_posts;
        const char *fault = headers_fault(r);
        const Reason reasons[] = {
                { fault != NULL, MHD_HTTP_BAD_REQUEST, fault },
                { !r->route, MHD_HTTP_NOT_FOUND, "there is no such page\n" },
                { !reads && !(takes_posts && r->seen.is_post), MHD_HTTP_METHOD_NOT_ALLOWED,
                  takes_posts ? "only GET, HEAD and POST are allowed\n" : "only GET and HEAD are allowed\n" },
        };
        unsigned status = reason_find(reasons, COUNT_OF(reasons), ret_words);
        if (status)
                return status;
        return r->seen.is_post ? post_check(r, ret_words) : read_check(r, ret_words);
}

/* ---- what routes ask of it -------------------------------------------------------------------------------------- */

Text web_decode(Arena *arena, Text coded)
{
        char *spaced = arena_alloc(arena, coded.len + 1);
        for (size_t i = 0; i < coded.len; i++)
                spaced[i] = coded.data[i] == '+' ? ' ' : coded.data[i];
        return url_unescape(arena, (Text){ spaced, coded.len });
}

bool web_pair(Arena *arena, Text *rest, Text *ret_name, Text *ret_value)
{
        Text value;
        if (!text_split(rest, '&', &value))
                return false;
        (void)text_split(&value, '=', ret_name);
        Text plain = web_decode(arena, value);
        *ret_value = memchr(plain.data, '\0', plain.len) || !text_is_utf8(plain) ? TEXT_NONE : plain;
        return true;
}

Text web_parameter(Arena *arena, Text pairs, const char *name)
{
        for (Text key, value; web_pair(arena, &pairs, &key, &value);)
                if (text_is(key, name))
                        return value;
        return TEXT_NONE;
}

Text web_field(const WebRequest *r, const char *name)
{
        return web_parameter(r->arena, r->body, name);
}
