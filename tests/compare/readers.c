/* readers.c - the records of what people may read: their access levels, and the pages behind their links. */
#include <errno.h>

#include "../../daemon/interfaces/pages/visit.h"
#include "access/link.h"
#include "dump.h"
#include "query/links.h"
#include "store/case_scan.h"

enum {
        PEOPLE_MAX = 32, /* the first rows of people.csv */
        CASES_MAX = 12,  /* the newest */
        LINKS_MAX = 256, /* the first */
        PAGES_MAX = 40,
};

static struct {
        uint64_t access_hashes[PEOPLE_MAX]; /* of each person's last record */
        char urls[LINKS_MAX][LINK_BYTES_MAX + 1];
        size_t url_count;
} readers;

void dump_readers_reset(void)
{
        memset(readers.access_hashes, 0, sizeof(readers.access_hashes));
        readers.url_count = 0;
}

/* ---- access ----------------------------------------------------------------------------------------------------- */

/* One letter for each Operation, in their order: "-" is no access, "p" partial and "F" full. */
static void levels_write(const Principal *p, const Case *c, JsonWriter *w)
{
        static const char LETTERS[] = { [ACCESS_NONE] = '-', [ACCESS_PARTIAL] = 'p', [ACCESS_FULL] = 'F' };
        char levels[OPERATION_ADMINISTER];
        for (Operation operation = OPERATION_READ_CASES; operation <= OPERATION_ADMINISTER; operation++)
                levels[operation - OPERATION_READ_CASES] = LETTERS[access_decide(p, operation, c)];
        json_key_text(w, c ? arena_textf(w->buffer->arena, "%lld", (long long)c->number) : TEXT("any"));
        json_put_text(w, (Text){ levels, sizeof(levels) });
}

void dump_access(const Stage *stage)
{
        if (!dump_is_on())
                return;
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        const Roster *roster = &stage->config->roster;
        Case *cases = NULL;
        const int case_count = store_cases_newest(session_store(stage->session), arena, &cases);
        must(case_count >= 0);
        for (size_t i = 0; i < MIN_OF(roster->person_count, (size_t)PEOPLE_MAX); i++) {
                const Principal p = principal_at_work(stage->session, roster->persons[i].id, stage->now);
                Buffer b = buffer_in(arena);
                JsonWriter w = json_writer(&b);
                json_open(&w, '{');
                levels_write(&p, NULL, &w);
                for (int j = 0; j < MIN_OF(case_count, (int)CASES_MAX); j++)
                        levels_write(&p, &cases[j], &w);
                json_close(&w, '}');
                const uint64_t hash = text_hash(buffer_text(&b));
                if (hash != readers.access_hashes[i])
                        dump_record("access", J_TEXT("person", roster->persons[i].id), J_RAW("cases", buffer_text(&b)));
                readers.access_hashes[i] = hash;
        }
}

/* ---- pages ------------------------------------------------------------------------------------------------------ */

void dump_link_remember(Text url)
{
        if (url.len == 0 || url.len > LINK_BYTES_MAX || readers.url_count == LINKS_MAX)
                return;
        char *kept = readers.urls[readers.url_count++];
        memcpy(kept, url.data, url.len);
        kept[url.len] = '\0';
}

/* False: the URL is not a valid link to a case's page, or no longer. */
static bool link_parse(const Stage *stage, const char *url, Arena *arena, Link *ret)
{
        const char *token = strrchr(url, '/') + 1;
        const Text path = { url, (size_t)(token - url) };
        LinkState state = LINK_BAD;
        if (text_ends(path, TEXT("/t/")))
                state = link_read_team(stage->config, text_from(token), stage->now, arena, ret);
        else if (text_ends(path, TEXT("/c/")))
                state = link_read(&stage->config->web, text_from(token), stage->now, arena, ret);
        if (state != LINK_GOOD)
                return false;
        link_identify(ret, &stage->config->roster);
        return link_resolve_case(session_store(stage->session), ret, arena) >= 0;
}

static bool is_same_page(const Link *a, const Link *b)
{
        return a->case_number == b->case_number && a->is_summary == b->is_summary && text_equal(a->person, b->person) &&
               text_equal(a->team, b->team);
}

/* A team link is opened as the person whom its message was for. */
static void page_dump(Stage *stage, const Link *link)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        const Backend backend = { .config = &stage->config, .stage = stage };
        Visit visit = { .request = &(WebRequest){ .arena = arena }, .config = stage->config, .link = *link };
        Request q;
        request_init(&q, &backend, arena, NULL, &visit);
        q.interface = INTERFACE_PAGE;
        q.principal = link->team.data ? principal_of_team_link(stage->config, link, link->person, stage->now)
                                      : principal_at_work(stage->session, link->person, stage->now);
        PageView view = page_view(&q, stage->session, stage->now);
        view.link = *link;
        int r = -ENOENT;
        if (q.principal.kind != PRINCIPAL_NOBODY)
                r = link->team.data ? team_case_page(&view) : case_page(&view);
        const bool is_shown = r >= 0 && q.error == 0;
        dump_record("page", J_INTEGER("case", link->case_number), J_TEXT("person", link->person),
                    J_TEXT("team", link->team), J_BOOL("is_shown", is_shown),
                    J_RAW("data", is_shown ? buffer_text(&q.data) : TEXT_NONE));
}

void dump_pages(Stage *stage)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 14);
        Link opened[PAGES_MAX];
        size_t count = 0;
        for (size_t i = 0; i < readers.url_count && count < PAGES_MAX; i++) {
                Link link;
                bool is_new = link_parse(stage, readers.urls[i], arena, &link);
                for (size_t j = 0; is_new && j < count; j++)
                        is_new = !is_same_page(&opened[j], &link);
                if (!is_new)
                        continue;
                opened[count++] = link;
                page_dump(stage, &link);
        }
}
