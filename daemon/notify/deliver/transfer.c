#include "transfer.h"

#include <stdlib.h>

#include "deliver/proxy.h"

enum {
        BODY_BYTES_DEFAULT = 64 * 1024,
        HEADER_BYTES_MAX = 64 * 1024,
        HEADER_LINES_MAX = 128,
        CONNECT_SECONDS_MAX = 10,
        IDLE_SECONDS_MAX = 30,
};

static int on_request_start(void *userdata, char *peer UNUSED, char *local UNUSED, int port UNUSED,
                            int local_port UNUSED)
{
        HttpTransfer *t = userdata;
        t->requests++;
        return CURL_PREREQFUNC_OK;
}

static size_t on_header(char *bytes, size_t one UNUSED, size_t count, void *userdata)
{
        HttpTransfer *t = userdata;
        long status = 0;
        t->header_bytes += count;
        if (++t->header_lines > HEADER_LINES_MAX || t->header_bytes > HEADER_BYTES_MAX)
                return 0;
        bool is_end = count > 0 && (bytes[0] == '\r' || bytes[0] == '\n');
        if (is_end && curl_easy_getinfo(t->easy.handle, CURLINFO_RESPONSE_CODE, &status) == CURLE_OK && status >= 200)
                t->status = (int)status;
        return count;
}

/* Taking fewer bytes than offered ends the transfer with CURLE_WRITE_ERROR. */
static size_t on_body(char *bytes, size_t one UNUSED, size_t count, void *userdata)
{
        HttpTransfer *t = userdata;
        size_t taken = MIN_OF(count, t->body_bytes_max - t->body.len);
        buffer_put(&t->body, (Text){ bytes, taken });
        return taken;
}

/* libcurl only reads the list, so it can live in the arena. */
static struct curl_slist **header_append(struct curl_slist **end, Text line, Arena *arena)
{
        *end = arena_new_of(arena, struct curl_slist);
        (*end)->data = memcpy(arena_alloc(arena, line.len + 1), line.data, line.len);
        return &(*end)->next;
}

static struct curl_slist *headers_make(const HttpRequest *request, Arena *arena)
{
        struct curl_slist *list = NULL, **end = header_append(&list, TEXT("Expect:"), arena);
        for (Text rest = request->headers, line; text_split(&rest, '\n', &line);)
                if (line.len > 0)
                        end = header_append(end, text_trim(line), arena);
        if (request->bearer.len > 0)
                (void)header_append(end, arena_join(arena, TEXT("authorization: Bearer "), request->bearer), arena);
        return list;
}

static void text_option_set(CURL *e, CURLoption option, Text value, Arena *arena)
{
        if (value.len > 0)
                EASY_SET(e, option, arena_text(arena, value).data);
}

/* Gives libcurl a cached, parsed URL, because a handle mostly posts to the same URL, which libcurl would parse and
 * print for each request. Two kinds stay as text: a malformed URL, so that libcurl reports it, and an IPv6 address,
 * whose zone older versions lose when parsing. */
static void parsed_url_apply(HttpTransfer *t)
{
        const char *url = t->easy.url.data;
        if (!t->last_url || strcmp(url, t->last_url) != 0) {
                curl_url_cleanup(t->parsed_url);
                free(t->last_url);
                t->parsed_url = curl_url();
                t->last_url = strdup(url);
                must(t->parsed_url && t->last_url);
                if (strchr(url, '[') || curl_url_set(t->parsed_url, CURLUPART_URL, url, CURLU_PATH_AS_IS) != CURLUE_OK)
                        curl_url_cleanup(steal(t->parsed_url));
        }
        if (t->parsed_url)
                EASY_SET(t->easy.handle, CURLOPT_CURLU, t->parsed_url);
}

void transfer_prepare(HttpTransfer *t, const HttpRequest *request, Arena *arena)
{
        *t = (HttpTransfer){
                .easy.handle = t->easy.handle,
                .parsed_url = t->parsed_url,
                .last_url = t->last_url,
                .body = buffer_in(arena),
                .body_bytes_max = request->response_bytes_max > 0 ? request->response_bytes_max : BODY_BYTES_DEFAULT,
                .request_bytes = request->body.len,
        };
        easy_prepare(&t->easy, request, arena);
        parsed_url_apply(t);
        CURL *e = t->easy.handle;
        EASY_SET(e, CURLOPT_PROTOCOLS_STR, request->allows_plain_http ? "https,http" : "https");
        EASY_SET(e, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
        EASY_SET(e, CURLOPT_PATH_AS_IS, 1L); /* ".." from a URL template must not change the path */
        EASY_SET(e, CURLOPT_CONNECTTIMEOUT, (long)CONNECT_SECONDS_MAX);
        EASY_SET(e, CURLOPT_MAXAGE_CONN, (long)IDLE_SECONDS_MAX);
        EASY_SET(e, CURLOPT_HTTPHEADER, headers_make(request, arena));
        EASY_SET(e, CURLOPT_PREREQFUNCTION, on_request_start);
        EASY_SET(e, CURLOPT_PREREQDATA, t);
        EASY_SET(e, CURLOPT_HEADERFUNCTION, on_header);
        EASY_SET(e, CURLOPT_HEADERDATA, t);
        EASY_SET(e, CURLOPT_WRITEFUNCTION, on_body);
        EASY_SET(e, CURLOPT_WRITEDATA, t);
        if (request->body.data || text_is(request->method, "POST")) {
                EASY_SET(e, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)request->body.len);
                EASY_SET(e, CURLOPT_POSTFIELDS, request->body.data ? request->body.data : "");
        }
        text_option_set(e, CURLOPT_CUSTOMREQUEST, request->method, arena);
        text_option_set(e, CURLOPT_USERNAME, request->user, arena);
        text_option_set(e, CURLOPT_PASSWORD, request->password, arena);
        text_option_set(e, CURLOPT_SSLCERT, request->certificate_file, arena);
        text_option_set(e, CURLOPT_SSLKEY, request->key_file, arena);
}

/* Returns the CURLcode that explains why no complete response header arrived. libcurl itself reports a truncated
 * header as success, a response that is not HTTP as an unsupported protocol, and an endless header line as lack of
 * memory. */
static CURLcode incomplete_response_curl_code(const HttpTransfer *t, CURLcode code)
{
        if (code == CURLE_OK)
                return CURLE_GOT_NOTHING;
        bool is_garbage =
                code == CURLE_UNSUPPORTED_PROTOCOL || code == CURLE_WRITE_ERROR || code == CURLE_OUT_OF_MEMORY;
        return t->requests > 0 && is_garbage ? CURLE_WEIRD_SERVER_REPLY : code;
}

Reply transfer_reply(HttpTransfer *t, CURLcode code)
{
        Arena *arena = t->body.arena;
        struct curl_header *header = NULL;
        curl_off_t sent = 0;
        Reply reply = { .status = t->status, .body = buffer_text(&t->body) };
        if (t->status == 0 || (t->easy.proxy.url.data && proxy_refusal_status(t->easy.handle) > 0))
                reply = easy_failure_reply(&t->easy, incomplete_response_curl_code(t, code), arena);
        else if (curl_easy_header(t->easy.handle, "retry-after", 0, CURLH_HEADER, -1, &header) == CURLHE_OK)
                reply.retry_after = arena_text(arena, text_from(header->value));
        (void)curl_easy_getinfo(t->easy.handle, CURLINFO_SIZE_UPLOAD_T, &sent);
        reply.was_greeted = t->requests > 0;
        reply.was_sent = t->requests > 0 && reply.fault != FAULT_PROXY && (size_t)sent >= t->request_bytes;
        reply.was_repeated = t->requests > 1;
        return reply;
}

void transfer_cleanup(HttpTransfer *t)
{
        curl_easy_cleanup(t->easy.handle);
        curl_url_cleanup(t->parsed_url);
        free(t->last_url);
}
