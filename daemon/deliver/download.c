#include "deliver/download.h"

#include <curl/curl.h>

#include "base/buffer.h"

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

const char *download(Text url, size_t bytes_max, const atomic_bool *is_ended, Arena *arena, Text *ret)
{
        Download d = { buffer_in(arena), bytes_max };
        CURL *easy = curl_easy_init();
        CURLM *multi = curl_multi_init();
        long status = 0;
        must(easy && multi);
        (void)curl_easy_setopt(easy, CURLOPT_URL, arena_text(arena, url).data);
        (void)curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, text_starts(url, TEXT("https:")) ? "https" : "http,https");
        (void)curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 1L);
        (void)curl_easy_setopt(easy, CURLOPT_MAXREDIRS, 5L);
        (void)curl_easy_setopt(easy, CURLOPT_TIMEOUT, 30L);
        (void)curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
        (void)curl_easy_setopt(easy, CURLOPT_USERAGENT, "closedloopd/" CLOSEDLOOP_VERSION);
        (void)curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, on_bytes);
        (void)curl_easy_setopt(easy, CURLOPT_WRITEDATA, &d);
        (void)curl_multi_add_handle(multi, easy);
        for (int running; !atomic_load(is_ended) && curl_multi_perform(multi, &running) == CURLM_OK && running > 0;)
                (void)curl_multi_poll(multi, NULL, 0, 100, NULL);
        const CURLMsg *end = curl_multi_info_read(multi, &(int){ 0 });
        CURLcode code = end ? end->data.result : CURLE_ABORTED_BY_CALLBACK;
        (void)curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
        (void)curl_multi_remove_handle(multi, easy);
        curl_easy_cleanup(easy);
        (void)curl_multi_cleanup(multi);
        if (code != CURLE_OK)
                return code == CURLE_WRITE_ERROR ? "it is too large" : curl_easy_strerror(code);
        if (status != 200)
                return arena_textf(arena, "HTTP %ld", status).data;
        *ret = buffer_text(&d.body);
        return NULL;
}
