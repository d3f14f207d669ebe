#include "pages/pages.h"

#include "api/api.h"
#include "chat/buttons.h"
#include "commands/digest.h"
#include "query/links.h"
#include "team.h"
#include "templates.h"
#include "visit.h"
#include "web/hosts.h"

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
        v->q.has_signed_days = is_of_digest && !v->link.is_stable;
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

static void on_page(void *userdata, WebRequest *r)
{
        Visit *v = visit_new(userdata, r);
        v->kind = r->route_data;
        staff_page_serve(v);
}

static void on_start(void *userdata, WebRequest *r)
{
        start_page_serve(visit_new(userdata, r));
}

static void on_sign_out(void *userdata, WebRequest *r)
{
        Visit *v = visit_new(userdata, r);
        const bool has_login = v->config->web.user_header.data != NULL; /* a link cannot be ended */
        login_end(v);
        visit_notice(v, has_login ? 200 : 404, has_login ? "is_signed_out" : "is_wrong");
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
        web_answer(r, is_ready ? 200 : 503, WEB_PLAIN, is_ready ? TEXT("ok\n") : TEXT("temporarily unavailable\n"), NULL);
}

/* For `closedloopctl doctor`. The ID is no secret: it is in the source of every event. */
static void on_installation(void *userdata, WebRequest *r)
{
        const Backend *backend = userdata;
        web_answer(r, 200, WEB_PLAIN, arena_join(r->arena, backend->installation, TEXT("\n")), NULL);
}

/* A staff page: its path, whether it takes forms, and the members of its PageKind. */
/* clang-format off */
#define PAGE(at, takes_posts, ...) { at, takes_posts, on_page, .data = &(const PageKind){ __VA_ARGS__, .path = at } }
/* clang-format on */

static const WebRoute ROUTES[] = {
        PAGE("/c/", true, case_page, PAGE_CASE_HTML, "cases", .is_of_case = true, .resolve = link_resolve_case,
             .post = case_form_post),
        PAGE("/t/", true, team_case_page, PAGE_TEAM_CASE_HTML, .is_of_case = true, .is_of_team = true,
             .resolve = link_resolve_case, .post = case_form_post),
        PAGE("/me/", true, own_page, PAGE_OWN_HTML, "mine", .post = own_form_post),
        PAGE("/list/", true, list_page, PAGE_LIST_HTML, "mine", .resolve = link_resolve_list, .post = list_form_post),
        PAGE("/digest/", true, digest_page, PAGE_DIGEST_HTML, "reports", .resolve = link_resolve_digest, .post = rating_form_post,
             .is_long = true),
        PAGE("/story/", true, story_page, PAGE_STORY_HTML, "reports", .resolve = link_resolve_digest,
             .is_long = true),
        PAGE("/board/", true, board_page, PAGE_BOARD_HTML, "team", .name = "team", .rows = "territories",
             .post = outcome_check_form_post, .is_long = true),
        PAGE("/queue/", false, team_queue_page, PAGE_QUEUE_HTML, "team"),
        PAGE("/rep/", false, rep_page, PAGE_REP_HTML, "results", .is_long = true),
        PAGE("/absence/", true, absence_page, PAGE_ABSENCE_HTML, "absence", .post = absence_form_post),
        PAGE("/new/", true, new_case_page, PAGE_NEW_CASE_HTML, "mine", .post = new_case_form_post),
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
        { "/customer/", true, on_customer_page, .body_limit = any_body, .is_public = true },
        { "/page.css", false, on_style, .is_public = true },
        { "/logo", false, on_logo, .is_public = true },
        { "/readyz", false, on_ready, .is_public = true },
        { "/installation", false, on_installation },
        { "/chat/slack", true, slack_pressed },
        { "/chat/mattermost", true, mattermost_pressed, true },
        { "/v1/", true, api_answer, true },
        { "/sign-out", false, on_sign_out },
        { "/", true, on_start },
        { NULL, false, NULL },
};

static bool is_on_staff_host(void *userdata, const WebRequest *r)
{
        const Backend *backend = userdata;
        return host_serves_staff(*backend->config, web_header(r, "Host"), web_header_list(r, "X-Forwarded-Host"));
}

void pages_serve(Web *web, Backend *backend)
{
        web_set_routes(web, ROUTES, backend);
        web_set_gate(web, is_on_staff_host);
}
