#include "text/url.h"

#include <curl/curl.h>
#include <limits.h>

Text url_unescape(Arena *arena, Text escaped)
{
        must(escaped.len <= INT_MAX);
        char *copy = arena_alloc(arena, escaped.len + 1);
        if (escaped.len == 0)
                return (Text){ copy, 0 };
        int len = 0;
        char *plain = curl_easy_unescape(NULL, escaped.data, (int)escaped.len, &len);
        must(plain != NULL);
        memcpy(copy, plain, (size_t)len);
        curl_free(plain);
        return (Text){ copy, (size_t)len };
}

/* libcurl also accepts names that no resolver knows, such as "a..b" and "*.b", an empty port, and the port 0. */
const char *url_authority_fault(Text authority)
{
        if (authority.len == 0)
                return "has no host";
        if (memchr(authority.data, '@', authority.len))
                return "must not contain a username or password";

        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        const Text origin = arena_join(arena, TEXT("https://"), authority);
        CURLU *url = curl_url();
        must(url != NULL);
        const CURLUcode code = curl_url_set(url, CURLUPART_URL, origin.data, 0);
        curl_url_cleanup(url);

        if (code == CURLUE_BAD_PORT_NUMBER || text_ends(authority, TEXT(":")) || text_ends(authority, TEXT(":0")))
                return "has an invalid port; use 1 to 65535";
        const bool has_empty_label = authority.data[0] == '.' || strstr(origin.data, "..");
        if (code != CURLUE_OK || has_empty_label || !text_is_word(authority, "-_.:[]"))
                return "has an invalid host name or address";
        return NULL;
}
