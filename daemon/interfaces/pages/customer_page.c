/* customer_page.c - the page behind the link in a message to the customer: progress, when to call, whether it is resolved,
 * and unsubscribing. Whoever has the link sees dates and the owner's name, and nothing else of the case. */
#include <errno.h>

#include "base/clock.h"
#include "outbox/customer.h"
#include "outbox/customer_link.h"
#include "query/links.h"
#include "templates.h"
#include "visit.h"

enum {
        WISH_BYTES_MAX = 800 /* 200 characters in any script */
};

typedef struct CustomerVisit {
        Visit *v;
        Text address_hash;
        bool is_expired;
        /* read from the store */
        bool is_valid; /* the case exists, and its customer still has this address */
        bool is_unsubscribed;
        Case c;
} CustomerVisit;

/* ---- responses -------------------------------------------------------------------------------------------------- */

static void notice_answer(const CustomerVisit *x, unsigned status, const char *notice)
{
        Buffer b = buffer_in(x->v->request->arena);
        JsonWriter w = json_writer(&b);
        json_object(&w, J_WORD("notice", notice), J_TEXT("privacy_url", x->v->config->customers.privacy_url),
                    J_BOOL("can_unsubscribe", status == 410 && !x->is_unsubscribed));
        visit_answer_public(x->v, status, PAGE_CUSTOMER_HTML, buffer_text(&b));
}

static const char *stage_of(const Case *c)
{
        if (c->state != CASE_CLOSED)
                return c->state == CASE_OPEN ? "open" : "working";
        if (!case_takes_customer_view(c))
                return "ended";
        if (follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT))
                return "working";
        return c->customer_view == CUSTOMER_CONFIRMS ? "confirmed" : "closed";
}

static Text day_text(const CustomerVisit *x, const Zone *zone, WallTime t)
{
        return wall_is_set(t) ? wording_date(x->v->request->arena, x->v->language, zone_local(zone, t)) : TEXT_NONE;
}

/* error: a phrase, or NULL. */
static void page_answer(const CustomerVisit *x, unsigned status, const char *error)
{
        Visit *v = x->v;
        Arena *arena = v->request->arena;
        const Case *c = &x->c;
        const WallTime now = clock_wall();
        const Party owner = roster_party(&v->config->roster, c->owner, now);
        const Zone *zone = party_is_somebody(owner) ? party_zone(owner) : v->config->zone;
        const FollowUp *call = follow_up_last(c->follow_ups, FOLLOW_UP_CALL);
        const WallTime appointment =
                call && call->is_appointment && wall_before(now, call->due_at) ? call->due_at : WALL_NONE;
        const WallTime received = wall_earlier(c->opened_at, c->submitted_at);
        const char *stage = stage_of(c);
        const bool is_completed = c->state == CASE_CLOSED && strcmp(stage, "working") != 0;

        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_object(&w, J_WORD("stage", stage), J_TEXT("owner", owner.person ? owner.person->name : TEXT_NONE),
                    J_TEXT("received", wording_full_date(arena, v->language, zone_day(zone, received))),
                    J_TEXT("received_day", day_text(x, zone, received)),
                    J_TEXT("contacted", day_text(x, zone, c->state == CASE_OPEN ? WALL_NONE : c->contacted_at)),
                    J_TEXT("completed", day_text(x, zone, is_completed ? c->closed_at : WALL_NONE)),
                    J_TEXT("appointment",
                           wording_time(arena, &(Reader){ zone, v->language }, WALL_NONE, appointment, DAY_NAMED)),
                    J_TEXT("zone", zone->name), J_BOOL("is_reopened", c->customer_view == CUSTOMER_REJECTS),
                    J_BOOL("is_claimed", case_claims_resolution(c)),
                    J_BOOL("takes_answer", case_takes_customer_view(c)),
                    J_BOOL("takes_wish", c->state == CASE_OPEN && !wall_is_set(appointment)),
                    J_TEXT("closed", arena_textf(arena, "%lld", (long long)c->closed_at.us)),
                    J_WORD("error", error ? phrase(v->language, error) : NULL),
                    J_TEXT("comment", web_field(v->request, "comment")),
                    J_BOOL("is_saved", !error && visit_parameter(v, "saved").data),
                    J_BOOL("can_unsubscribe", !x->is_unsubscribed),
                    J_TEXT("privacy_url", v->config->customers.privacy_url));
        visit_answer_public(v, status, PAGE_CUSTOMER_HTML, buffer_text(&b));
}

/* ---- forms ------------------------------------------------------------------------------------------------------ */

#define CHANGED PHRASE("Your request has moved on since this page was opened. Nothing was sent.")

static void on_recorded(void *userdata, Act *act)
{
        CustomerVisit *x = userdata;
        if (act->after.number > 0)
                x->c = case_copy(x->v->request->arena, &act->after);
        const bool was_rejected = act->kind == EVENT_REJECT && x->c.state == CASE_OPEN && act->note.len == 0;
        if (act->is_done || was_rejected)
                visit_redirect(x->v, TEXT("?saved"));
        else if (act->is_put_off)
                page_answer(x, 503, PHRASE("Please try again in a minute."));
        else if (act->invalid)
                page_answer(x, 429, PHRASE("We have your earlier messages, and will contact you."));
        else
                page_answer(x, 409, CHANGED);
}

static void form_post(CustomerVisit *x)
{
        Visit *v = x->v;
        const Text resolved = web_field(v->request, "resolved"), comment = text_trim(web_field(v->request, "comment"));
        const EventKind kind = !resolved.data ? EVENT_PREFER : text_is(resolved, "yes") ? EVENT_CONFIRM : EVENT_REJECT;
        int64_t closed_us = 0;
        const bool names_closing = resolved.data && text_integer(web_field(v->request, "closed"), &closed_us);
        if (kind == EVENT_REJECT ? !text_is(resolved, "no") : kind == EVENT_PREFER && x->c.state == CASE_CLOSED) {
                page_answer(x, 422, PHRASE("Please answer yes or no."));
        } else if (kind == EVENT_PREFER && comment.len == 0) {
                page_answer(x, 422, PHRASE("Please tell us when to call."));
        } else if (comment.len > (kind == EVENT_PREFER ? WISH_BYTES_MAX : REQUEST_TEXT_BYTES_MAX)) {
                page_answer(x, 422, PHRASE("Please shorten your text."));
        } else if (names_closing && x->c.state == CASE_CLOSED && closed_us != x->c.closed_at.us) {
                page_answer(x, 409, CHANGED);
        } else {
                v->q.act = (Act){ .kind = kind,
                                  .case_number = x->c.number,
                                  .case_id = x->c.id,
                                  .note = customer_links_remove(comment, v->request->arena),
                                  .done = on_recorded,
                                  .userdata = x };
                if (names_closing) /* a second click is the same action */
                        v->q.act.key = arena_textf(v->request->arena, "customer %lld %lld " TEXT_F,
                                                   (long long)x->c.number, (long long)closed_us, TEXT_ARG(resolved));
                act_by_customer(&v->q.act);
                committer_act(v->backend->committer, &v->q.act);
        }
}

static void unsubscribe_run(Request *q, Session *session, WallTime now)
{
        const CustomerVisit *x = q->userdata;
        const int64_t number = case_is_forgotten(&x->c) ? 0 : x->c.number;
        (void)store_answered(q, session, customer_unsubscribe(session, x->address_hash, number, now));
}

/* RFC 8058 forbids a redirect. */
static void on_unsubscribed(Request *q)
{
        notice_answer(q->userdata, q->error ? 503 : 200, q->error ? "busy" : "unsubscribed");
}

/* ---- the request ------------------------------------------------------------------------------------------------ */

static void load_run(Request *q, Session *session, WallTime now)
{
        CustomerVisit *x = q->userdata;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Txn tx = txn_new(session, scratch, now);
        Subject s;
        AddressState state;
        int r = customer_hash_state(&tx, x->address_hash, &state);
        x->is_unsubscribed = state >= ADDRESS_STOPPED;
        if (r >= 0)
                r = link_resolve_case(tx.store, &x->v->link, scratch);
        if (r >= 0)
                r = subject_load(&tx, x->v->link.case_number, true, &s);
        if (r >= 0) {
                x->c = case_copy(q->arena, &s.c);
                x->is_valid = !case_is_forgotten(&s.c) && customer_address_has_hash(&tx, &s, x->address_hash);
                x->v->language = customer_language(tx.config, s.response);
                subject_done(&s);
        }
        (void)store_answered(q, session, r == -ESTALE || r == -ENOENT ? 0 : r);
}

/* Any link that was ever valid can unsubscribe. */
static void on_loaded(Request *q)
{
        CustomerVisit *x = q->userdata;
        Visit *v = x->v;
        const bool unsubscribes =
                (visit_parameter(v, "unsubscribe").data || web_field(v->request, "List-Unsubscribe").data) &&
                !web_field(v->request, "resolved").data;
        if (q->error) {
                notice_answer(x, 503, "busy");
        } else if (unsubscribes && v->request->is_post) {
                request_init(q, v->backend, v->request->arena, on_unsubscribed, x);
                request_update(q, unsubscribe_run);
        } else if (unsubscribes) {
                notice_answer(x, 200, x->is_unsubscribed ? "unsubscribed" : "unsubscribe");
        } else if (x->is_expired || !x->is_valid) {
                notice_answer(x, 410, "invalid");
        } else if (v->request->is_post) {
                form_post(x);
        } else {
                page_answer(x, 200, NULL);
        }
}

void customer_page_serve(Visit *v)
{
        Arena *arena = v->request->arena;
        const LinkState state = link_read(&v->config->web, v->request->path, clock_wall(), arena, &v->link);
        CustomerVisit *x = arena_new_of(arena, CustomerVisit);
        *x = (CustomerVisit){ v, link_address_hash(&v->link), state == LINK_EXPIRED };
        if (state == LINK_BAD || !x->address_hash.data) {
                notice_answer(x, 404, "invalid");
                return;
        }
        request_init(&v->q, v->backend, arena, on_loaded, x);
        request_query(&v->q, load_run);
}
