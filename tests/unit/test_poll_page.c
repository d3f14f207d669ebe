#include "platforms/poll_page.h"
#include "survey.h"

#define FIRST "https://api.example.com/v1/responses?since=1&page=1"

typedef struct Row {
        const char *items, *next, *parameter, *more; /* the options */
        const char *body;
        size_t count;
        const char *next_url, *error; /* a part of the error */
} Row;

static const Path *optional_path(const char *text)
{
        if (!text)
                return NULL;
        Path *path = arena_new_of(arena, Path);
        *path = strcmp(text, ".") == 0 ? (Path){ TEXT(".") } : path_of(text_from(text));
        return path;
}

static void rows_check(const Row *rows, size_t count)
{
        static const ChannelDriver NO_DRIVER = { 0 };
        for (const Row *row = rows; row < rows + count; row++) {
                const SourcePoll poll = {
                        .http = { .driver = &NO_DRIVER,
                                  .headers = TEXT("Authorization: Token token=header-key\r\n"),
                                  .url = TEXT(FIRST "&key=query%2Bkey&k3y-as-name=11&modified_since=12"),
                                  .token = { .value = TEXT("s3cret-token") } },
                        .items = optional_path(row->items),
                        .next = optional_path(row->next),
                        .more = optional_path(row->more),
                        .next_parameter = text_from(row->parameter),
                };
                const PollRequest request = { &poll, TEXT(FIRST), TEXT(FIRST), SIZE_MAX };
                const PollPage page = poll_page_read(&request, text_from(row->body), NULL, TEXT_NONE, arena);
                const char *error = page.error.data ? page.error.data : page.paging_error.data;
                if (json_count(page.items) != row->count || !page.next_url.data != !row->next_url ||
                    (row->next_url && !text_is(page.next_url, row->next_url)) || !error != !row->error ||
                    (error && !strstr(error, row->error)))
                        fail_msg("%s: %zu items, next \"" TEXT_F "\", error \"%s\"", row->body, json_count(page.items),
                                 TEXT_ARG(page.next_url), error ? error : "");
        }
}

static void a_missing_list_is_an_empty_page_only_if_nothing_else_is_there(void **state UNUSED)
{
        static const Row ROWS[] = {
                { "data", .body = "{\"data\":[{},{}]}", .count = 2 },
                { "data", .body = "\xef\xbb\xbf{\"data\":[{\"c\":\"M\xfcller \\ud83d\",\"c\":1}]}", .count = 1 },
                { ".", .body = "[{}]", .count = 1 },
                { "data", .body = "{}" },
                { "data", .body = "{\"data\":null,\"page\":1}" },
                { "data", .body = "{\"total\":0,\"links\":{}}" },
                { "data", "token", "page", .body = "{\"token\":\"a\"}",
                  .next_url = "https://api.example.com/v1/responses?since=1&page=a" },
                { "data", .body = "{\"responses\":[{}]}",
                  .error = "no array at poll.items \"data\"; it has responses" },
                { "data", .body = "{\"data\":{\"items\":[]}}", .error = "no array at poll.items" },
                { "data", .body = "[{}]", .error = "no array at poll.items" },
                { ".", .body = "{}", .error = "no array at poll.items" },
                { "data", .body = "{\"ok\":false,\"error\":\"s3cret-token expired\"}", .error = "says: *** expired" },
                { "data", .body = "{\"data\":[],\"errors\":[{\"message\":\"timeout\"}]}", .error = "timeout" },
                { "data", .body = "{\"data\":null,\"status\":\"error\",\"message\":\"expired\"}",
                  .error = "says: expired" },
                { "data", .body = "{\"data\":null,\"code\":401,\"message\":\"expired\"}", .error = "says: expired" },
                { "data", .body = "{\"success\":false,\"data\":null,\"message\":\"Bad key\"}",
                  .error = "says: Bad key" },
                { "data", .body = "{\"error\":\"header-key, query+key\"}", .error = "says: ***, ***" },
                { "data", .body = "{\"error\":\"k3y-as-name, modified_since\"}", .error = "says: ***, modified_since" },
                { "data", .body = "<html>Sign in</html>", .error = "not JSON but HTML" },
                { "data", .body = "{\"data\":[{}", .error = "not JSON" },
                { "data", .body = "", .error = "empty" },
        };
        rows_check(ROWS, COUNT_OF(ROWS));
}

static void links_are_followed_only_on_the_same_origin(void **state UNUSED)
{
#define LINK(url) "d", "n", .body = "{\"d\":[],\"n\":\"" url "\"}"
        static const Row ROWS[] = {
                { LINK("https://api.example.com/p?a[b]=c%3D"), .next_url = "https://api.example.com/p?a[b]=c%3D" },
                { LINK("/query/01g-2000"), .next_url = "https://api.example.com/query/01g-2000" },
                { LINK("?page=2&q=a b"), .next_url = "https://api.example.com/v1/responses?page=2&q=a%20b&since=1" },
                { LINK("?p%61ge=2#top"), .next_url = "https://api.example.com/v1/responses?p%61ge=2&since=1#top" },
                { LINK("?since=5&page=1"), .next_url = "https://api.example.com/v1/responses?since=5&page=1" },
                { LINK("https://API.example.com:443/p"), .next_url = "https://API.example.com:443/p" },
                { LINK("http://api.example.com/p"), .error = "not followed" },
                { LINK("https://api.example.com:8443/p"), .error = "not followed" },
                { LINK("https://api.example.com.other.example/p"), .error = "not followed" },
                { LINK("https://api.example.com@other.example/p"), .error = "not followed" },
                { LINK("https://me@api.example.com/p"), .error = "not followed" },
                { LINK("//other.example/p"), .error = "not followed" },
                { LINK("/p\\r\\nHost: other.example"), .error = "not followed" },
                { LINK("Q2F0"), .error = "next_parameter" },
                { LINK("") },
        };
        rows_check(ROWS, COUNT_OF(ROWS));
}

static void a_further_page_is_never_ignored(void **state UNUSED)
{
        static const Row ROWS[] = {
                { "d", "n", "page[after]", .body = "{\"d\":[],\"n\":\"a+b=\"}",
                  .next_url = FIRST "&page%5Bafter%5D=a%2Bb%3D" },
                { "d", "n", "page", .body = "{\"d\":[],\"n\":2}",
                  .next_url = "https://api.example.com/v1/responses?since=1&page=2" },
                { "d", "n", "page", .body = "{\"d\":[],\"n\":null}" },
                { "d", "n", "page", .body = "{\"d\":[],\"n\":{\"a\":1}}", .error = "not a string" },
                { "d", "n", "page", "m", .body = "{\"d\":[],\"n\":\"a\",\"m\":false}" },
                { "d", "n", "page", "d", .body = "{\"d\":[],\"n\":\"a\"}" },
                { "d", "n", "page", "m", .body = "{\"d\":[],\"m\":true}", .error = "\"m\" indicates" },
                { "d", .body = "{\"d\":[{}],\"links\":{\"next\":\"/2\"}}", .count = 1, .error = "\"links.next\"" },
                { "d", "next", .body = "{\"d\":[],\"nextPageToken\":\"a\"}", .error = "\"nextPageToken\"" },
                { "d", .body = "{\"d\":[],\"@odata.nextLink\":\"/2\"}", .error = "indicates" },
                { "d", .body = "{\"d\":[],\"meta\":{\"has_more\":true}}", .error = "\"meta.has_more\"" },
                { "d", .body = "{\"d\":[],\"meta\":{\"has_more\":false,\"next\":null}}" },
                { "d", .body = "{\"d\":[],\"page_count\":3}", .error = "page_count" },
                { "d", "ofset", "offset", .body = "{\"d\":[],\"offset\":\"itr\"}", .error = "\"offset\"" },
                { "d", .body = "{\"d\":[],\"info\":{\"more_records\":true}}", .error = "info.more_records" },
                { "d", .body = "{\"d\":[],\"isLast\":false}", .error = "isLast" },
                { "d", .body = "{\"d\":[],\"isLast\":true,\"offset\":100}" },
                { "d", "n", "page", .body = "{\"d\":[],\"n\":null,\"cursor\":\"this-page\"}" },
                { "d", .more = "none", .body = "{\"d\":[],\"next_sync\":\"a\"}" },
                { "d", "n", "page", "m", .body = "{\"d\":[],\"has_more\":true}", .error = "\"has_more\"" },
                { "d", "n", "page", "d", .body = "{\"d\":[{}],\"next_cursor\":\"a\"}", .count = 1,
                  .error = "next_cursor" },
                { "d", .body = "{\"d\":[],\"page\":1,\"total_pages\":3}", .error = "total_pages" },
                { "d", .body = "{\"d\":[],\"page\":1,\"total_pages\":1}" },
        };
        rows_check(ROWS, COUNT_OF(ROWS));
}

static void a_page_has_a_limited_number_of_items(void **state UNUSED)
{
        Buffer b = buffer_in(arena);
        for (int i = 1; i < 100000; i++)
                buffer_put_literal(&b, "0,");
        const Row rows[] = {
                { ".", .body = arena_textf(arena, "[%s0]", buffer_text(&b).data).data, .count = 100000 },
                { ".", .body = arena_textf(arena, "[%s0,0]", buffer_text(&b).data).data, .error = "100000 items" },
        };
        rows_check(rows, COUNT_OF(rows));
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_missing_list_is_an_empty_page_only_if_nothing_else_is_there),
                cmocka_unit_test(links_are_followed_only_on_the_same_origin),
                cmocka_unit_test(a_further_page_is_never_ignored),
                cmocka_unit_test(a_page_has_a_limited_number_of_items),
        };
        return cmocka_run_group_tests(tests, make_arena, free_arena);
}
