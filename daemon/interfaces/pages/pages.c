#include "pages/pages.h"

#include <errno.h>

#include "api/api.h"
#include "base/clock.h"
#include "chat/buttons.h"
#include "commands/digest.h"
#include "outbox/commands.h"
#include "query/links.h"
#include "store/discontinuities.h"
#include "store/improvements.h"
#include "team.h"
#include "templates.h"
#include "visit.h"

/* ---- a new link ------------------------------------------------------------------------------------------------- */

static void on_link_sent(Request *q)
{
        Visit *v = q->userdata;
        if (q->error)
                visit_notice(v, 503, "is_busy");
        else
                visit_redirect(v, TEXT("?sent"));
}

/* To the person whose the old link was, or to whom the address belongs: only there, and an answer says nothing of it. */
static void link_send_run(Request *q, Session *session, WallTime now)
{
        const Visit *v = q->userdata;
        const Roster *roster = &session_config(session)->roster;
        const Person *person = q->caller.data
                                       ? roster_person(roster, q->caller, now)
                                       : roster_person_by_email(roster, text_trim(web_field(v->request, "email")), now);
        (void)store_answered(q, session, person ? outbox_send_link(session, person->id, now) : 0);
}

static void link_send(Visit *v)
{
        visit_request_init(v, &v->q, on_link_sent);
        request_update(&v->q, link_send_run);
}

/* ---- routes ------------------------------------------------------------------------------------------------------ */

static Visit *visit_new(const Backend *backend, WebRequest *r)
{
        Visit *v = arena_new_of(r->arena, Visit);
        *v = (Visit){
                .request = r, .backend = backend, .config = config_ref(*backend->config), .errors = buffer_in(r->arena)
        };
        v->language = language_find(web_header(r, "Accept-Language"));
        return v;
}

/* /report/TOKEN?page=COMMAND: the command's page, with the parameters that pages may set. */
static void sheet_show(Visit *v)
{
        Arena *arena = v->request->arena;
        const Text name = visit_parameter(v, "page");
        const Command *c = command_find(name.data ? name : TEXT("report"), INTERFACE_PAGE);
        const bool is_of_digest = text_is(visit_parameter(v, "period"), "digest");
        const int64_t first = v->link.sequence / LINK_DAYS, days = v->link.sequence % LINK_DAYS;
        if (!c || !c->html || (is_of_digest && first < civil_days(1999, 1, 1))) {
                visit_notice(v, 404, "is_wrong");
                return;
        }
        PageKind *kind = arena_new_of(arena, PageKind);
        *kind = (PageKind){ .view = c->html, .section = "reports", .name = c->name, .rows = c->csv };
        v->kind = kind;
        visit_request_init(v, &v->q, visit_render);
        (void)arguments_begin(&v->q, c);
        v->q.has_signed_days = is_of_digest;
        v->q.is_download = visit_parameter(v, "csv").data || visit_parameter(v, "export").data;
        int64_t day = first;
        for (const Parameter *p = c->parameters; p->member; p++) {
                const Text value = visit_parameter(v, parameter_name(p, '-', arena).data);
                if (is_of_digest && p->type == PARAMETER_DAY) { /* the first and then the last, from the signed link */
                        *(OptionalInteger *)arguments_value(&v->q, p) = (OptionalInteger){ day, true };
                        day += days - 1;
                } else if (value.len > 0 && !p->is_operand && !(p->excluded & INTERFACE_PAGE) &&
                           !(is_of_digest && text_is(value, "digest"))) {
                        (void)arguments_set(&v->q, p, value);
                }
        }
        visit_command_run(v, &v->q);
}

static int lists_probe(Visit *v, Session *session, WallTime now)
{
        CaseQuery query = { principal_of_person(v->config, v->link.person, now), v->config,
                            .scope = SCOPE_FILTER_MINE };
        CaseFilter filter = case_list_filter(&query, v->q.arena);
        int r = store_case_exists(session_store(session), &filter);
        v->has_own_cases = r > 0;
        if (r == 0) {
                query.scope = SCOPE_FILTER_ANY;
                filter = case_list_filter(&query, v->q.arena);
                r = store_case_exists(session_store(session), &filter);
        }
        v->has_cases = r > 0;
        return r;
}

/* After a restore, the numbers in a link or in a form that was already open may mean something else. */
static void resolve_run(Request *q, Session *session, WallTime now)
{
        Visit *v = q->userdata;
        Discontinuity restore;
        int64_t seen;
        int r = store_last_restore(session_store(session), WALL_NEVER, &restore);
        v->restored_at = restore.at;
        if (r >= 0 && text_integer(web_field(v->request, "restored"), &seen) && seen != restore.at.us)
                r = -ESTALE;
        if (r >= 0)
                r = store_improvements_owned(session_store(session), v->link.person, &v->improvements_owned);
        if (r >= 0)
                r = lists_probe(v, session, now);
        if (r >= 0 && v->kind->resolve)
                r = v->kind->resolve(session_store(session), &v->link, q->arena);
        q->error = r == -ESTALE ? ERROR_REFUSED : r < 0 ? ERROR_IO : 0;
}

static void visit_serve(Request *q)
{
        Visit *v = q->userdata;
        if (q->error == ERROR_REFUSED)
                visit_notice(v, 410, "is_outdated");
        else if (q->error)
                visit_notice(v, 503, "is_busy");
        else if (v->request->is_post && v->kind->post)
                v->kind->post(v);
        else if (v->kind->get)
                v->kind->get(v);
        else
                visit_show(v);
}

static void on_page(void *userdata, WebRequest *r)
{
        Visit *v = visit_new(userdata, r);
        v->kind = r->route_data;
        LinkState state = link_read(&v->config->web, r->path, clock_wall(), r->arena, &v->link);
        const Person *reader =
                state == LINK_BAD ? NULL : roster_person(&v->config->roster, v->link.person, clock_wall());
        if (reader && reader->language.len > 0) /* else the browser knows it */
                v->language = language_find(reader->language);
        v->is_signed_in = reader && state == LINK_GOOD && (v->link.case_number > 0) == v->kind->is_of_case;
        visit_request_init(v, &v->q, visit_serve);
        if (state == LINK_EXPIRED && text_is(web_field(r, "result"), "new-link"))
                link_send(v);
        else if (state == LINK_EXPIRED && visit_parameter(v, "sent").data)
                visit_notice(v, 200, "is_sent");
        else if (state == LINK_EXPIRED)
                visit_notice(v, 410, "is_expired");
        else if (!v->is_signed_in)
                visit_notice(v, 404, "is_wrong");
        else
                request_query(&v->q, resolve_run);
}

/* Whom the company's login has let in: a link of their own, for a day. NULL: nobody. */
static const char *login_link(const Visit *v)
{
        const WebAccess *web = &v->config->web;
        WallTime now = clock_wall();
        Text address = web->user_header.data ? text_trim(web_header(v->request, web->user_header.data)) : TEXT_NONE;
        const Person *person = roster_person_by_email(&v->config->roster, address, now);
        if (!person)
                return NULL;
        const Link link = { .person = person->id, .until = wall_add(now, SPAN_DAY) };
        return arena_textf(v->request->arena, "me/" TEXT_F,
                           TEXT_ARG(link_token(web->key.value, &link, v->request->arena)))
                .data;
}

/* Who has no link asks for one with their mail address. */
static void on_start(void *userdata, WebRequest *r)
{
        Visit *v = visit_new(userdata, r);
        const char *own = login_link(v);
        const Text email = web_field(r, "email");
        if (r->path.len > 0)
                visit_notice(v, 404, "is_wrong");
        else if (own)
                visit_redirect(v, text_from(own));
        else if (email.len > 0 && memchr(email.data, '@', email.len))
                link_send(v);
        else
                visit_notice(v, email.len > 0 ? 422 : 200, visit_parameter(v, "sent").data ? "is_sent" : "is_start");
}

static void on_customer_page(void *userdata, WebRequest *r)
{
        customer_page_serve(visit_new(userdata, r));
}

/* RFC 8058 prefers multipart/form-data for unsubscribing. */
static size_t any_body(void *userdata UNUSED, const WebRequest *r UNUSED)
{
        return WEB_BODY_BYTES_MAX;
}

static void asset_answer(WebRequest *r, const char *type, Text body)
{
        /* An SVG logo that is opened by itself runs no script. */
        static const char *const headers[] = { "Cache-Control", "public, max-age=3600", "Content-Security-Policy",
                                               "default-src 'none'; style-src 'unsafe-inline'; sandbox", NULL };
        web_answer(r, 200, type, body, headers);
}

static void on_style(void *userdata, WebRequest *r)
{
        const Backend *backend = userdata;
        asset_answer(r, "text/css; charset=utf-8",
                     arena_join(r->arena, TEXT(PAGE_PAGE_CSS), (*backend->config)->brand.style));
}

static void on_logo(void *userdata, WebRequest *r)
{
        const Backend *backend = userdata;
        const Brand *brand = &(*backend->config)->brand;
        if (brand->logo_type)
                asset_answer(r, brand->logo_type, arena_text(r->arena, brand->logo));
        else
                visit_notice(visit_new(backend, r), 404, "is_wrong");
}

/* For a load balancer. Pages need no Kafka; and why it is not ready is nothing that strangers are told. */
static void on_ready(void *userdata, WebRequest *r)
{
        const Backend *backend = userdata;
        const bool is_ready = committer_takes_acts(backend->committer);
        web_answer(r, is_ready ? 200 : 503, WEB_PLAIN, is_ready ? TEXT("ok\n") : TEXT("not now\n"), NULL);
}

/* A page behind a signed link: its path, whether it takes forms, and the members of its PageKind. */
/* clang-format off */
#define PAGE(path, takes_posts, ...) { path, takes_posts, on_page, .data = &(const PageKind){ __VA_ARGS__ } }
/* clang-format on */

const WebRoute PAGE_ROUTES[] = {
        PAGE("/c/", true, case_page, PAGE_CASE_HTML, .is_of_case = true, .resolve = link_resolve_case,
             .post = case_form_post),
        PAGE("/me/", true, own_page, PAGE_OWN_HTML, "mine", .post = absence_form_post),
        PAGE("/list/", true, list_page, PAGE_LIST_HTML, .resolve = link_resolve_list, .post = thanks_form_post),
        PAGE("/digest/", true, digest_page, PAGE_DIGEST_HTML, .resolve = link_resolve_digest, .post = rating_form_post,
             .is_long = true),
        PAGE("/story/", true, story_page, PAGE_STORY_HTML, .resolve = link_resolve_digest,
             .is_long = true),
        PAGE("/board/", true, board_page, PAGE_BOARD_HTML, "team", .name = "team", .rows = "territories",
             .is_long = true),
        PAGE("/queue/", false, team_queue_page, PAGE_QUEUE_HTML, "team"),
        PAGE("/rep/", false, rep_page, PAGE_REP_HTML, .is_long = true),
        PAGE("/absence/", true, absence_page, PAGE_ABSENCE_HTML, "absence", .post = absence_form_post),
        PAGE("/new/", true, new_case_page, PAGE_NEW_CASE_HTML, .post = new_case_form_post),
        PAGE("/cases/", true, cases_page, PAGE_CASES_HTML, "cases", .name = "cases", .get = list_get,
             .post = list_post),
        PAGE("/accounts/", false, accounts_page, PAGE_ACCOUNTS_HTML, "accounts", .is_long = true),
        PAGE("/account/", false, account_page, PAGE_ACCOUNT_HTML, "accounts"),
        PAGE("/feedback/", false, feedback_page, PAGE_FEEDBACK_HTML, "feedback", .name = "feedback", .get = list_get,
             .is_long = true),
        PAGE("/improvements/", true, improvements_page, PAGE_IMPROVEMENTS_HTML, "improvements",
             .post = improvement_form_post,
             .is_long = true),
        PAGE("/report/", true, .get = sheet_show),
        { "/customer/", true, on_customer_page, .body_limit = any_body },
        { "/page.css", false, on_style },
        { "/logo", false, on_logo },
        { "/readyz", false, on_ready },
        { "/chat/slack", true, slack_pressed },
        { "/chat/mattermost", true, mattermost_pressed, true },
        { "/v1/", true, api_answer, true },
        { "/", true, on_start },
        { NULL, false, NULL },
};
