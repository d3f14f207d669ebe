#include "deliver/fetch.h"

#include <errno.h>

#include "base/clock.h"
#include "base/encoding.h"
#include "config/syntax.h"
#include "deliver/answer.h"
#include "multi.h"
#include "text/sink.h"
#include "text/url.h"
#include "transfer.h"

static Text error_text(const HttpRequest *request, const Reply *reply, Arena *arena)
{
        Text origin = url_origin(request->url);
        if (reply->fault == FAULT_PROXY)
                return reply->reason;
        if (reply->fault == FAULT_PRIVATE)
                return arena_textf(arena, "address " TEXT_F " is private; set private_network = true to allow it",
                                   TEXT_ARG(reply->reason));
        return arena_join(arena, TEXT("request to "), origin, TEXT(" failed: "), sink_log(arena, reply->reason));
}

static WallTime date_header_read(const HttpTransfer *t)
{
        struct curl_header *header;
        WallTime date;
        const bool is_given = curl_easy_header(t->easy.handle, "date", 0, CURLH_HEADER, -1, &header) == CURLHE_OK;
        return is_given && http_date_parse(text_from(header->value), &date) ? date : WALL_NONE;
}

static const char *declared_encoding_read(const HttpTransfer *t, Arena *arena)
{
        const char *content_type = NULL;
        (void)curl_easy_getinfo(t->easy.handle, CURLINFO_CONTENT_TYPE, &content_type);
        return encoding_of_content_type(text_from(content_type), arena);
}

/* Returns the URL with rel="next" in the Link headers, or TEXT_NONE. Their form is <URL>; rel="next", <URL>;
 * rel="last" (RFC 8288). */
static Text next_link_read(const HttpTransfer *t, Arena *arena)
{
        struct curl_header *header;
        for (size_t i = 0; curl_easy_header(t->easy.handle, "link", i, CURLH_HEADER, -1, &header) == CURLHE_OK; i++)
                for (Text rest = text_from(header->value), link, url; text_split(&rest, '<', &link);) {
                        const char *relation = text_split(&link, '>', &url) && link.len > 0
                                                       ? strstr(arena_lower(arena, link).data, "rel=")
                                                       : NULL;
                        if (relation && memmem(relation, strcspn(relation, ";,"), "next", strlen("next")))
                                return arena_text(arena, url);
                }
        return TEXT_NONE;
}

int http_fetch(const HttpRequest *request, Arena *arena, HttpResponse *ret)
{
        HttpTransfer t = { 0 };
        transfer_prepare(&t, request, arena);
        CURLcode code = multi_run_alone(t.easy.handle, request->is_cancelled);
        Reply reply = transfer_reply(&t, code);
        if (reply.fault == FAULT_NONE && code != CURLE_OK) /* the body is incomplete */
                reply = easy_failure_reply(&t.easy, code, arena);
        const WallTime date = date_header_read(&t);
        const Text next_link = next_link_read(&t, arena);
        const char *encoding = declared_encoding_read(&t, arena);
        transfer_cleanup(&t);
        if (code == CURLE_WRITE_ERROR && t.status > 0) {
                *ret = (HttpResponse){ .status = t.status,
                                       .body = buffer_text(&t.body),
                                       .error =
                                               arena_textf(arena, "the response exceeds %zu bytes", t.body_bytes_max) };
                return -EFBIG;
        }
        if (reply.fault != FAULT_NONE) {
                *ret = (HttpResponse){ .error = error_text(request, &reply, arena) };
                return code == CURLE_ABORTED_BY_CALLBACK ? -ECANCELED : -EIO;
        }
        *ret = (HttpResponse){ .status = reply.status, .body = reply.body, .date = date, .next_link = next_link };
        ret->encoding = encoding;
        (void)retry_after_parse(reply.retry_after, clock_wall(), &ret->retry_after);
        return 0;
}

static Text url_part(CURLU *url, CURLUPart part, unsigned flags, Arena *arena)
{
        char *value = NULL;
        (void)curl_url_get(url, part, &value, flags);
        const Text copy = arena_text(arena, text_from(value));
        curl_free(value);
        return copy;
}

static Text url_origin_and_login_key(CURLU *url, Arena *arena)
{
        static const CURLUPart PARTS[] = { CURLUPART_SCHEME, CURLUPART_USER, CURLUPART_PASSWORD, CURLUPART_HOST,
                                           CURLUPART_PORT };
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < COUNT_OF(PARTS); i++) {
                buffer_put(&b, url_part(url, PARTS[i], CURLU_DEFAULT_PORT, arena));
                buffer_put_char(&b, ' ');
        }
        return arena_lower(arena, buffer_text(&b));
}

Text url_resolve_same_origin(Text base, Text link, Arena *arena)
{
        CURLU *url = curl_url();
        must(url != NULL);
        bool is_good = curl_url_set(url, CURLUPART_URL, arena_text(arena, base).data, 0) == CURLUE_OK;
        const Text origin = url_origin_and_login_key(url, arena);
        is_good = is_good && !text_has_control(link) &&
                  curl_url_set(url, CURLUPART_URL, url_spaces_escape(link, arena).data, 0) == CURLUE_OK &&
                  text_equal(url_origin_and_login_key(url, arena), origin);
        const Text resolved = is_good ? url_part(url, CURLUPART_URL, 0, arena) : TEXT_NONE;
        curl_url_cleanup(url);
        return resolved;
}

/* Returns the name in a name=value pair, percent-decoded because page[size] and page%5Bsize%5D are the same
 * parameter. */
static Text parameter_name(Text pair, Arena *arena)
{
        Text name = pair;
        (void)text_split(&pair, '=', &name);
        return url_unescape(arena, name);
}

static bool query_has(Text query, Text name, Arena *arena)
{
        for (Text pair; text_split(&query, '&', &pair);)
                if (text_equal(parameter_name(pair, arena), name))
                        return true;
        return false;
}

Text url_inherit_query(Text base, Text link, Arena *arena)
{
        CURLU *url = curl_url();
        must(url != NULL);
        bool is_good = curl_url_set(url, CURLUPART_URL, arena_text(arena, base).data, 0) == CURLUE_OK;
        const Text path = url_part(url, CURLUPART_PATH, 0, arena);
        Text inherited = url_part(url, CURLUPART_QUERY, 0, arena);
        is_good = is_good && curl_url_set(url, CURLUPART_URL, arena_text(arena, link).data, 0) == CURLUE_OK &&
                  text_equal(path, url_part(url, CURLUPART_PATH, 0, arena));
        const Text own = url_part(url, CURLUPART_QUERY, 0, arena);
        for (Text pair; is_good && own.len > 0 && text_split(&inherited, '&', &pair);)
                if (pair.len > 0 && !query_has(own, parameter_name(pair, arena), arena) &&
                    curl_url_set(url, CURLUPART_QUERY, arena_text(arena, pair).data, CURLU_APPENDQUERY) == CURLUE_OK)
                        link = url_part(url, CURLUPART_URL, 0, arena);
        curl_url_cleanup(url);
        return link;
}
