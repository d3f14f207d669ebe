#include "deliver/download.h"

#include <curl/curl.h>

#include "base/buffer.h"
#include "deliver/proxy.h"
#include "multi.h"

typedef struct Download {
        Buffer body;
        size_t bytes_max;
} Download;

static size_t on_bytes(char *bytes, size_t one UNUSED, size_t count, void *userdata)
{
        Download *d = userdata;
        buffer_put(&d->body, (Text){ bytes, count });
        return d->body.len <= d->bytes_max ? count : 0;
}

const char *download(Text url, const Proxy *proxy, size_t bytes_max, const atomic_bool *is_ended, Arena *arena,
                     Text *ret)
{
        Download d = { buffer_in(arena), bytes_max };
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
        curl_easy_cleanup(easy);
        if (at_proxy.data)
                return at_proxy.data;
        if (code != CURLE_OK)
                return code == CURLE_WRITE_ERROR
                               ? arena_textf(arena, "it is too large (over %zu bytes)", bytes_max).data
                               : curl_easy_strerror(code);
        if (status != 200)
                return arena_textf(arena, "HTTP %ld", status).data;
        *ret = buffer_text(&d.body);
        return NULL;
}
