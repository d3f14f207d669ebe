/* A page of a polled survey platform. The first line is the next link of its Link header, the rest its body. */
#include "deliver/fetch.h"
#include "harness.h"
#include "platforms/poll_page.h"

#define FIRST "https://api.example.com/v1/responses?since=1&page=1"
#define TOKEN "s3cret-token"

static const Path *path_of(const char *text, Arena *arena)
{
        Path *path = arena_new_of(arena, Path);
        must(path_parse(arena, text_from(text), path, &(TextFault){ 0 }) == 0);
        return path;
}

static void page_check(const SourcePoll *poll, Text body, Text link, Arena *arena)
{
        const PollPage page =
                poll_page_read(&(PollRequest){ poll, TEXT(FIRST), TEXT(FIRST), SIZE_MAX }, body, NULL, link, arena);
        must(!page.error.data || (!page.items && !page.next_url.data && !strstr(page.error.data, TOKEN)));
        must(text_is_utf8(page.error) && text_is_utf8(page.paging_error));
        must(!page.next_url.data || url_resolve_same_origin(TEXT(FIRST), page.next_url, arena).data);
        for (JsonWalk item = json_walk(page.items); json_next(&item);)
                must(text_is_utf8(json_format(arena, item.value)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
        static const ChannelDriver NO_DRIVER = { 0 };
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text body = { (const char *)data, size }, link;
        if (!text_split(&body, '\n', &link))
                return 0;
        SourcePoll poll = { .http = { .driver = &NO_DRIVER, .url = TEXT(FIRST), .token = { .value = TEXT(TOKEN) } },
                            .items = path_of("data", arena),
                            .next = path_of("links.next", arena) };
        page_check(&poll, body, link.len > 0 ? link : TEXT_NONE, arena);
        poll.more = path_of("has_more", arena);
        poll.next_parameter = TEXT("page");
        page_check(&poll, body, TEXT_NONE, arena);
        return 0;
}
