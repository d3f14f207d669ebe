#include "deliver/download.h"

#include <curl/curl.h>
#include <stdlib.h>
#include <string.h>

#include "base/encoding.h"
#include "base/memory.h"
#include "base/memory_bound.h"
#include "deliver/proxy.h"
#include "multi.h"

/* The body grows by realloc(), because an arena would keep each smaller copy. */
typedef struct Download {
        char *body;
        size_t len, capacity, bytes_max;
        bool is_out_of_memory;
} Download;

static void download_clear(Download *d)
{
        free(d->body);
}

static bool body_grow(Download *d, size_t needed)
{
        const size_t capacity = needed + needed / 4;
        char *body = memory_fits(capacity - d->capacity) ? realloc(d->body, capacity) : NULL;
        d->is_out_of_memory = !body;
        if (!body)
                return false;
        d->body = body;
        d->capacity = capacity;
        return true;
}

static size_t on_bytes(char *bytes, size_t one UNUSED, size_t count, void *userdata)
{
        Download *d = userdata;
        const size_t needed = d->len + count;
        if (count == 0 || needed > d->bytes_max)
                return 0;
        if (needed > d->capacity && !body_grow(d, needed))
                return 0;
        memcpy(d->body + d->len, bytes, count);
        d->len = needed;
        return count;
}

const char *download(Text url, const Proxy *proxy, size_t bytes_max, const atomic_bool *is_ended, Arena *arena,
                     Text *ret)
{
        CLEANUP(download_clear) Download d = { .bytes_max = bytes_max };
        CURL *easy = curl_easy_init();
        long status = 0;
        must(easy != NULL);
        (void)curl_easy_setopt(easy, CURLOPT_URL, arena_text(arena, url).data);
        (void)curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, text_starts(url, TEXT("https:")) ? "https" : "http,https");
        (void)curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 1L);
        (void)curl_easy_setopt(easy, CURLOPT_MAXREDIRS, 5L);
        (void)curl_easy_setopt(easy, CURLOPT_TIMEOUT, 30L);
        (void)curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
        (void)curl_easy_setopt(easy, CURLOPT_USERAGENT, "closedloopd/" CLOSEDLOOP_VERSION);
        (void)curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, on_bytes);
        (void)curl_easy_setopt(easy, CURLOPT_WRITEDATA, &d);
        if (proxy)
                proxy_apply(easy, proxy, url, TEXT_NONE);
        CURLcode code = multi_run_alone(easy, is_ended);
        Text at_proxy = proxy_error(easy, (int)code, proxy, url, arena);
        (void)curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
        const char *content_type = NULL;
        (void)curl_easy_getinfo(easy, CURLINFO_CONTENT_TYPE, &content_type);
        const char *declared = encoding_of_content_type(text_from(content_type), arena);
        curl_easy_cleanup(easy);
        if (at_proxy.data)
                return at_proxy.data;
        if (d.is_out_of_memory || (code == CURLE_OK && !memory_fits(d.len)))
                return arena_textf(arena, "the file is too large for the memory limit of %lld MiB; raise the limit, "
                                          "or publish a smaller file",
                                   (long long)(memory_limit() >> 20)).data;
        if (code != CURLE_OK)
                return code == CURLE_WRITE_ERROR
                               ? arena_textf(arena, "the file is too large (over %zu bytes)", bytes_max).data
                               : curl_easy_strerror(code);
        if (status != 200)
                return arena_textf(arena, "HTTP %ld", status).data;
        const Text body = { d.body ? d.body : "", d.len };
        const char *encoding = encoding_choose(body, declared);
        *ret = encoding ? text_convert(arena, body, encoding).text : arena_text(arena, body);
        return NULL;
}
