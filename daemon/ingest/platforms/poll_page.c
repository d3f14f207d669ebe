#include "platforms/poll_page.h"

#include <errno.h>

#include "base/encoding.h"
#include "config/syntax.h"
#include "deliver/answer.h"
#include "deliver/oauth.h"
#include "deliver/refusal.h"
#include "text/sink.h"
#include "values/spelling.h"

enum {
        PAGE_MIB_MAX = 16,
        PAGE_ITEMS_MAX = 100000,
        NEXT_BYTES_MAX = 8192,
        /* Estimated bytes of memory per byte or item of a page. The budget has to cover the download, the parser and
         * the copies of the items. */
        MEMORY_PER_BYTE = 16,
        COPY_MEMORY_PER_BYTE = 7, /* the JSON writer reserves room to escape every character */
        MEMORY_PER_ITEM = 512,
};

static const JsonValue *value_at(const Path *path, const JsonValue *root)
{
        if (!path)
                return NULL;
        return path->count == 0 ? root : path_find(path, root, NULL);
}

/* Returns false for an absent value, null, false, zero, an empty text or an empty container. */
static bool value_is_truthy(const JsonValue *value)
{
        double number = 0;
        if (json_number(value, &number) && number != 0)
                return true;
        return json_is_true(value) || json_text(value).len > 0 || json_count(value) > 0;
}

static Text platform_text_sanitise(const SourcePoll *poll, Text text, Arena *arena)
{
        return sink_log(arena, request_secrets_hide(&poll->http, text, arena));
}

/* ---- the next page ---------------------------------------------------------------------------------------------- */

/* Guesses whether a JSON member indicates a further page, from the member names that well-known APIs use. */
static bool member_indicates_next_page(const PollRequest *request, Text key, const JsonValue *value, Arena *arena)
{
        static const char *const ENDS[] = { "islast", "is_last", "done", "end_of_stream" };
        static const char *const TOKENS[] = { "cursor", "offset", "continuation", "continuationtoken",
                                              "continuation_token" };
        const Text name = arena_lower(arena, key);
        int64_t pages;
        if (json_integer(value, &pages) &&
            (text_ends(name, TEXT("pages")) || text_is(name, "page_count") || text_is(name, "last_page")))
                return pages > request->earlier_pages + 1;
        if (json_type(value) == JSON_BOOL)
                return json_is_true(value) ? memmem(name.data, name.len, "more", strlen("more")) ||
                                                     text_starts(name, TEXT("hasnext"))
                                           : text_index(name, ENDS, COUNT_OF(ENDS)) < COUNT_OF(ENDS);
        if (json_text(value).len > 0 && text_index(name, TOKENS, COUNT_OF(TOKENS)) < COUNT_OF(TOKENS))
                return true;
        return value_is_truthy(value) && (text_starts(name, TEXT("next")) || text_ends(name, TEXT("nextlink")));
}

/* Returns the path of a member that indicates a further page, such as links.next or has_more, or TEXT_NONE. Only the
 * first two levels are searched. */
static Text next_page_member_path_find(const PollRequest *request, const JsonValue *root, Arena *arena)
{
        for (JsonWalk outer = json_walk(root); outer.is_object && json_next(&outer);) {
                if (member_indicates_next_page(request, outer.key, outer.value, arena))
                        return outer.key;
                for (JsonWalk inner = json_walk(outer.value); inner.is_object && json_next(&inner);)
                        if (member_indicates_next_page(request, inner.key, inner.value, arena))
                                return arena_join(arena, outer.key, TEXT("."), inner.key);
        }
        return TEXT_NONE;
}

/* Returns the URL with name=value in its query, replacing any parameter of that name, such as page=1. */
static Text url_with_parameter(Text url, Text name, Text value, Arena *arena)
{
        const Text prefix = arena_join(arena, sink_url(arena, name), TEXT("="));
        Buffer b = buffer_in(arena);
        Text part;
        (void)text_split(&url, '?', &part);
        buffer_putf(&b, TEXT_F "?", TEXT_ARG(part));
        while (text_split(&url, '&', &part))
                if (part.len > 0 && !text_starts(part, prefix) &&
                    !text_starts(part, arena_join(arena, name, TEXT("="))))
                        buffer_putf(&b, TEXT_F "&", TEXT_ARG(part));
        buffer_putf(&b, TEXT_F TEXT_F, TEXT_ARG(prefix), TEXT_ARG(sink_url(arena, value)));
        return buffer_text(&b);
}

/* Resolves the link to the next page into *ret_url. Like the next two functions, it returns an error message or
 * TEXT_NONE. */
static Text next_link_resolve(const PollRequest *request, Text link, Arena *arena, Text *ret_url)
{
        *ret_url = url_resolve_same_origin(request->url, link, arena);
        return ret_url->data
                       ? TEXT_NONE
                       : arena_textf(arena, "the link to the next page was not followed because it is not on " TEXT_F,
                                     TEXT_ARG(url_origin(request->first_url)));
}

static Text next_url_from_value(const PollRequest *request, const JsonValue *next, Arena *arena, Text *ret_url)
{
        const SourcePoll *poll = request->poll;
        char digits[INTEGER_BYTES];
        const Text value = json_type(next) == JSON_INTEGER ? integer_text(next, digits) : json_text(next);
        if (value.len == 0 || value.len > NEXT_BYTES_MAX)
                return arena_textf(arena, "the value at poll.next is not a string of at most %d bytes", NEXT_BYTES_MAX);
        if (poll->next_parameter.data) {
                *ret_url = url_with_parameter(request->first_url, poll->next_parameter, value, arena);
                return TEXT_NONE;
        }
        if (!memchr(value.data, '/', value.len) && !memchr(value.data, '?', value.len))
                return TEXT("the value at poll.next is not a URL; for a token, set poll.next_parameter");
        return next_link_resolve(request, value, arena, ret_url);
}

static Text next_url_find(const PollRequest *request, const JsonValue *root, Text link, Arena *arena, Text *ret_url)
{
        const SourcePoll *poll = request->poll;
        const JsonValue *more = value_at(poll->more, root), *next = value_at(poll->next, root);
        if (more && !value_is_truthy(more))
                return TEXT_NONE;
        if (value_is_truthy(next))
                return next_url_from_value(request, next, arena, ret_url);
        if (link.data)
                return next_link_resolve(request, link, arena, ret_url);
        /* If `next` is present but empty, its path is right and this is the last page. */
        const bool is_trusted = next || (poll->more && text_is(poll->more->text, "none"));
        Text announced = TEXT_NONE;
        if (json_is_true(more))
                announced = poll->more->text;
        else if (!is_trusted)
                announced = next_page_member_path_find(request, root, arena);
        if (!announced.data)
                return TEXT_NONE;
        return arena_textf(arena,
                           "\"" TEXT_F "\" indicates another page, but poll.next does not point to one; if there "
                           "are no further pages, set poll.more = \"none\"",
                           TEXT_ARG(platform_text_sanitise(poll, announced, arena)));
}

/* ---- the items -------------------------------------------------------------------------------------------------- */

/* Returns whether the page is an object with nothing set but its paging members. Only then is a missing list taken
 * as empty; Google omits empty lists. */
static bool page_has_only_paging(const SourcePoll *poll, const JsonValue *root)
{
        const Path *const paging[] = { poll->next, poll->more };
        for (JsonWalk member = json_walk(root); member.is_object && json_next(&member);) {
                bool is_known = !value_is_truthy(member.value);
                for (size_t i = 0; i < COUNT_OF(paging); i++)
                        is_known |=
                                paging[i] && paging[i]->count > 0 && text_equal(paging[i]->segments[0].key, member.key);
                if (!is_known)
                        return false;
        }
        return json_type(root) == JSON_OBJECT && poll->items->count > 0;
}

/* Returns the platform's error message in the page, or TEXT_NONE. The rest of the page is not quoted, because it may
 * hold customers' data. */
static Text page_error_message(const SourcePoll *poll, const JsonValue *root, Arena *arena)
{
        static const char *const KEYS[] = { "error", "errors", "message" };
        for (size_t i = 0; i < COUNT_OF(KEYS); i++) {
                const JsonValue *error = json_get(root, text_from(KEYS[i]));
                if (value_is_truthy(error))
                        return platform_text_sanitise(
                                poll, json_text(error).data ? json_text(error) : json_format(arena, error), arena);
        }
        return TEXT_NONE;
}

/* Returns whether the page has no items and reports an error. Some platforms do that with HTTP status 200. */
static bool page_reports_error(const JsonValue *root, const JsonValue *items)
{
        const JsonValue *success = json_get(root, TEXT("success")) ?: json_get(root, TEXT("ok"));
        const JsonValue *status = json_get(root, TEXT("status")) ?: json_get(root, TEXT("code"));
        double code;
        const bool has_error_status = json_number(status, &code)
                                              ? code >= 400 && code < 600
                                              : spelling_is_one_of(json_text(status), "error|fail|failed|failure");
        if (json_count(items) > 0)
                return false;
        const bool has_error_member =
                value_is_truthy(json_get(root, TEXT("error"))) || value_is_truthy(json_get(root, TEXT("errors")));
        const bool denies_success = json_type(success) == JSON_BOOL && !json_is_true(success);
        return has_error_status || has_error_member || denies_success;
}

static Text missing_items_message(const SourcePoll *poll, const JsonValue *root, Arena *arena)
{
        const Text error = page_error_message(poll, root, arena);
        if (error.data)
                return arena_join(arena, TEXT("the page has no items and says: "), error);
        const Text near = poll->items->count > 0 ? path_near(poll->items, root, NULL, arena) : TEXT("");
        return arena_textf(arena, "the page has no array at poll.items \"" TEXT_F "\"%s" TEXT_F,
                           TEXT_ARG(poll->items->text), near.len > 0 ? "; it has " : "",
                           TEXT_ARG(platform_text_sanitise(poll, near, arena)));
}

static PollPage page_with_memory_error(void)
{
        return (PollPage){ .error = TEXT("a page is too large for the service's memory limit; request fewer items in "
                                         "poll.url, or raise the limit") };
}

PollPage poll_page_read(const PollRequest *request, Text body, const char *encoding, Text link, Arena *arena)
{
        const SourcePoll *poll = request->poll;
        const JsonValue *root;
        const Text json = text_decode(arena, body, encoding).text;
        const size_t reserved = MIN_OF(arena_bytes(arena) + json.len * COPY_MEMORY_PER_BYTE, request->memory_bytes);
        const JsonFault fault = json_read_bounded(arena, json, request->memory_bytes - reserved, &root);
        if (fault == JSON_FAULT_TOO_LONG)
                return page_with_memory_error();
        if (fault != JSON_FAULT_NONE)
                return (PollPage){ .is_transient = true,
                                   .error = arena_textf(arena, "the page is %s%s", json_fault_text(fault),
                                                        text_starts(text_trim(json), TEXT("<")) ? " but HTML or XML"
                                                                                                : "") };
        const JsonValue *items = value_at(poll->items, root);
        const bool is_list = json_type(items) == JSON_ARRAY || json_type(items) == JSON_NULL;
        if (page_reports_error(root, items) || (!is_list && (items || !page_has_only_paging(poll, root))))
                return (PollPage){ .error = missing_items_message(poll, root, arena) };
        if (json_count(items) > PAGE_ITEMS_MAX)
                return (PollPage){ .error = arena_textf(arena, "a page exceeds %d items; request fewer in poll.url",
                                                        PAGE_ITEMS_MAX) };
        if (json_count(items) > request->memory_bytes / MEMORY_PER_ITEM)
                return page_with_memory_error();
        PollPage page = { .items = json_count(items) > 0 ? items : NULL,
                          .has_more = json_is_true(value_at(poll->more, root)) };
        page.paging_error = next_url_find(request, root, link, arena, &page.next_url);
        const Text given = page.next_url;
        if (given.data && !request->uses_exact_links)
                page.next_url = url_inherit_query(request->first_url, given, arena);
        page.is_link_extended = page.next_url.len != given.len;
        return page;
}

/* ---- the request ------------------------------------------------------------------------------------------------ */

static Text http_error_message(const SourcePoll *poll, const HttpResponse *response, Arena *arena)
{
        if (response->status / 100 == 3)
                return arena_textf(arena, "HTTP %d: redirects are not followed; correct poll.url", response->status);
        const Reply reply = { .status = response->status, .body = response->body };
        const Refusal refusal = refusal_of_http(&reply, &poll->http, arena);
        const Text text = arena_join(arena, refusal.code, text_from(refusal.code.data ? ": " : ""), refusal.text);
        return arena_textf(arena, "HTTP %d%s" TEXT_F, response->status, text.len > 0 ? ": " : "",
                           TEXT_ARG(platform_text_sanitise(poll, text, arena)));
}

PollPage poll_page_fetch(const PollRequest *request, Arena *arena)
{
        const Channel *http = &request->poll->http;
        const HttpRequest get = {
                .url = request->url,
                .headers = arena_join(arena, TEXT("accept: application/json\r\n"), http->headers),
                .user = http->user,
                .password = http->password.value,
                .bearer = http->token.value,
                .proxy = http->proxy,
                .ca_file = http->ca_file,
                .allows_private_network = http->allows_private_network,
                .allows_plain_http = http->allows_plain_http,
                .timeout = http->timeout,
                .response_bytes_max = MIN_OF(request->memory_bytes / MEMORY_PER_BYTE + 1, (size_t)PAGE_MIB_MAX << 20),
                .is_cancelled = request->is_cancelled,
        };
        HttpResponse response;
        const int r = http_fetch_with_oauth(http->oauth, &get, arena, &response);
        if (r == -EFBIG && get.response_bytes_max < PAGE_MIB_MAX << 20)
                return page_with_memory_error();
        if (r == -EFBIG)
                return (PollPage){ .error = arena_textf(arena, "a page exceeds %d MiB; request fewer items in poll.url",
                                                        PAGE_MIB_MAX) };
        if (r < 0)
                return (PollPage){ .error = response.error, .is_transient = r != -EACCES };
        if (response.status / 100 != 2)
                return (PollPage){ .error = http_error_message(request->poll, &response, arena),
                                   .status = response.status,
                                   .is_transient = response.status >= 500 || response.status == 408 ||
                                                   response.status == 429 || response.retry_after.us > 0,
                                   .retry_after = response.retry_after };
        PollPage page = response.status == 204
                                ? (PollPage){ 0 }
                                : poll_page_read(request, response.body, response.encoding, response.next_link, arena);
        page.date = response.date;
        return page;
}
