#include "commands/digest.h"

#include <errno.h>

#include "answers.h"
#include "case/delivery_key.h"
#include "commands/sheet.h"
#include "deliver/link.h"
#include "jobs/commands.h"
#include "query/links.h"
#include "render/view.h"
#include "report/digest.h"
#include "store/digests.h"
#include "templates.h"

static int digest_prepare(Digesting *g)
{
        g->principal = principal_of_person(session_config(g->session), g->digest.reader, g->now);
        const AccessLevel level = access_decide(&g->principal, OPERATION_READ_REPORTS, NULL);
        g->has_board = level != ACCESS_NONE;
        g->sees_all = level == ACCESS_FULL;
        const int r = digest_choose(g);
        if (r < 0 || !wall_is_set(g->links_until))
                return r;
        FigureQuery shown = g->query; /* the bars go back further than the numbers */
        shown.from = zone_day_begins(g->reader->zone, g->days[DIGEST_PERIODS]);
        return reach_find(session_store(g->session), &g->principal, &shown, &g->reach);
}

/* tapped: what its reader is about to say of it. */
static int digest_make(Digesting *g, Rating tapped, JsonWriter *w)
{
        int r = digest_prepare(g);
        if (r < 0)
                return r;
        json_open(w, '{');
        json_members(w, J_WORD("rating", rating_text(g->digest.rating)), J_WORD("tapped", rating_text(tapped)));
        r = digest_write(g, w);
        json_close(w, '}');
        return r;
}

/* ---- the mail --------------------------------------------------------------------------------------------------- */

void digest_fill(const Delivery *d, Session *session, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16384);
        Digesting g = { session, arena, now, .links_until = wall_add(delivery_link_issue_time(d, now), LINK_LASTS) };
        Buffer data = buffer_in(arena), text = buffer_in(arena), html = buffer_in(arena);
        JsonWriter w = json_writer(&data);
        const JsonValue *root;
        *d->about->digest = (AboutDigest){ 0 };
        if (!digest_reader(&session_config(session)->digest, d->recipient) || /* handed out during a reload */
            store_digest_load(session_store(session), delivery_digest_number(d), arena, &g.digest) < 0 ||
            digest_make(&g, RATING_NONE, &w) < 0)
                return;
        const Text mail = arena_textf(arena, "{\"color\": \"%s\", \"digest\": " TEXT_F "}",
                                      brand_color(&session_config(session)->brand), TEXT_ARG(buffer_text(&data)));
        must(json_read_in(arena, mail, &root) == JSON_FAULT_NONE);
        view_put_html(&html, "{*digest}" PAGE_DIGEST_MAIL_HTML "{/}", root, g.notation.language);
        root = json_get(root, TEXT("digest"));
        view_put(&text, DIGEST_TEXT("", "\n"), root);
        *d->about->digest = (AboutDigest){
                .head = arena_join(d->memory, json_text(json_get(root, TEXT("title"))), TEXT("\n"),
                                   json_text(json_get(root, TEXT("scope")))),
                .text = arena_text(d->memory, buffer_text(&text)),
                .html = arena_text(d->memory, buffer_text(&html)),
        };
}

/* ---- the page --------------------------------------------------------------------------------------------------- */

static void digest_answer(Request *q, Digesting *g, Rating tapped)
{
        int r = digest_make(g, tapped, &q->json);
        if (r == -E2BIG)
                (void)request_fail(q, ERROR_UNAVAILABLE, "this period has too many cases for the memory limit");
        else
                (void)!store_answered(q, g->session, r);
}

/* The one that the link is of. */
static int digest_find(const PageView *p, Digesting *g)
{
        *g = (Digesting){ p->session, p->q->arena, p->now, .links_until = p->link.until,
                          .has_stable_links = p->link.is_stable };
        const int r = store_digest_load(session_store(p->session), p->link.sequence, g->arena, &g->digest);
        if (r < 0)
                return r;
        return text_equal(g->digest.reader, p->reader->id) && digest_reader(&p->config->digest, p->reader->id)
                       ? 0
                       : -ENOENT;
}

static Rating rating_said(Text word)
{
        Rating rating;
        return rating_parse(word, &rating) && rating != RATING_OPENED ? rating : RATING_NONE;
}

int digest_page(const PageView *p)
{
        Digesting g;
        const int r = digest_find(p, &g);
        if (r >= 0)
                digest_answer(p->q, &g, rating_said(p->query));
        return r;
}

/* Opens the case that the digest presents, which is the first. Any other needs access to the case. */
int story_page(const PageView *p)
{
        Digesting g;
        int64_t number = 0;
        int r = digest_find(p, &g);
        if (r >= 0)
                r = digest_prepare(&g);
        (void)text_integer(p->query, &number);
        for (size_t i = 0; r >= 0 && i < g.won.count; i++)
                if (g.won.items[i].number == number && !g.won.items[i].is_forgotten &&
                    (i == 0 || g.won.items[i].access == ACCESS_FULL)) {
                        story_write(p->q, p->session, p->now, number, digest_covers, &g);
                        return 0;
                }
        return r < 0 ? r : -ENOENT;
}

static int rating_keep(Store *store, int64_t number, Text reader, Rating rating)
{
        int r = store_begin(store);
        return store_end(store, r < 0 ? r : store_digest_rate(store, number, reader, rating));
}

int digest_rate(const PageView *p, Text word)
{
        if (rating_said(word) != RATING_NONE)
                return rating_keep(session_store(p->session), p->link.sequence, p->reader->id, rating_said(word));
        (void)request_fail(p->q, ERROR_USAGE, "the rating must be useful or not-useful");
        return -EINVAL;
}

int digest_opened(Session *session, Text reader, const Text *addresses, size_t count, Arena *arena)
{
        int64_t number = 0;
        int r = -ENOENT;
        for (size_t i = 0; i < count && r == -ENOENT; i++)
                r = link_receipt_find(session, addresses[i], reader, arena, &number);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return rating_keep(session_store(session), number, reader, RATING_OPENED);
}

/* ---- closedloopctl ---------------------------------------------------------------------------------------------- */

static bool digest_take(Request *q, const DigestSendArgs *a, const Config *config, WallTime now, Digest *ret)
{
        const Person *reader = roster_person(&config->roster, a->person, now);
        if (!reader)
                return request_fail(q, ERROR_NOT_FOUND, "there is no person \"" TEXT_F "\" in people.csv", TEXT_ARG(a->person));
        must(digest_kind_parse(a->of.data ? a->of : TEXT("week"), &ret->kind));
        WallTime from = WALL_NONE,
                 until = zone_day_begins(reader->zone, digest_last_end(ret->kind, zone_day(reader->zone, now)));
        if (!sheet_period(q, (OptionalInteger){ 0 }, a->until, reader->zone, &from, &until))
                return false;
        ret->reader = reader->id;
        ret->end = zone_day(reader->zone, until);
        return ret->end > civil_days(2000, 1, 1) || request_fail(q, ERROR_USAGE, "--until is too far in the past");
}

void command_digest(Request *q, const DigestArgs *a, Session *session, WallTime now)
{
        Digesting g = { session, q->arena, now, .notation = request_notation(q, NULL, TEXT_NONE) };
        if (digest_take(q, &(DigestSendArgs){ a->person, a->of, a->until }, session_config(session), now, &g.digest))
                digest_answer(q, &g, RATING_NONE);
}

void command_digest_send(Request *q, const DigestSendArgs *a, Session *session, WallTime now)
{
        Digest digest = { 0 };
        if (!digest_take(q, a, session_config(session), now, &digest))
                return;
        if (!digest_reader(&session_config(session)->digest, digest.reader))
                (void)request_fail(q, ERROR_CONFIG, "this person is not listed in digest.readers in closedloopd.conf");
        else if (store_answered(q, session, digest_request(session, &digest, now)))
                json_object(&q->json, J_INTEGER("digest", digest.row), J_TEXT("reader", digest.reader));
}
