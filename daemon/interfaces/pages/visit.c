#include "visit.h"

#include <errno.h>

#include "access/link.h"
#include "base/clock.h"
#include "commands/sheet.h"
#include "math/tally.h"
#include "render/table_export.h"
#include "render/view.h"
#include "templates.h"
#include "text/sink.h"

#define HTML "text/html; charset=utf-8"

/* ---- Sending responses ---- */

#define POLICY "default-src 'none'; style-src 'self'; img-src 'self'; "
#define POLICY_END "frame-ancestors 'none'; base-uri 'none'"

void visit_header_add(Visit *v, const char *name, const char *value)
{
        must(v->header_count + 2 <= COUNT_OF(v->headers));
        v->headers[v->header_count++] = name;
        v->headers[v->header_count++] = value;
}

/* Returns the visit's response headers, followed by the security headers. Those forbid external resources, scripts
 * and framing, and keep the signed link out of the Referer header. With single sign-on they are relaxed, because a
 * form may be redirected to the identity provider, and must be posted with its Origin header. */
static const char *const *response_headers(const Visit *v)
{
        const bool has_login = v->kind && v->config->web.user_header.data;
        const char *const usual[] = {
                "Content-Security-Policy",
                has_login ? POLICY POLICY_END : POLICY "form-action 'self'; " POLICY_END,
                /* X-Frame-Options repeats frame-ancestors for browsers from before 2016 and for security scanners. */
                "X-Frame-Options",
                "DENY",
                "Referrer-Policy",
                has_login ? "strict-origin" : "no-referrer",
                "X-Robots-Tag",
                "noindex, nofollow",
                "Permissions-Policy",
                "interest-cohort=()",
                NULL,
        };
        const char **headers = arena_array(v->request->arena, const char *, v->header_count + COUNT_OF(usual));
        memcpy(headers, v->headers, v->header_count * sizeof(*headers));
        memcpy(headers + v->header_count, usual, sizeof(usual));
        return headers;
}

static void visit_respond_and_release(Visit *v, unsigned status, const char *type, Text body,
                                      const char *const *headers)
{
        WebRequest *request = v->request;
        v->config = config_unref(v->config);
        web_answer(request, status, type, body, headers);
}

void visit_unsaved_text_write(const Visit *v, JsonWriter *w, Text html)
{
        enum {
                LINE_BYTES = 30 /* A phone shows about this much of an input field. */
        };
        Arena *arena = v->request->arena;
        json_field_open(w, "typed", '[');
        for (Text rest = v->request->body, name, value; rest.len > 0 && web_pair(arena, &rest, &name, &value);) {
                const Text escaped = sink_html(arena, text_trim(value));
                if (escaped.len > 0 && page_free_text_label(name) &&
                    !memmem(html.data, html.len, escaped.data, escaped.len))
                        json_object(w, J_WORD("label", page_free_text_label(name)), J_TEXT("value", value),
                                    J_BOOL("is_long", value.len > LINE_BYTES || text_has_control(value)));
        }
        json_close(w, ']');
}

/* Returns `html` with any posted text that it lacks inserted at the top, so that the user does not lose it. The
 * posted form may be missing because the case has changed or the database is busy. */
static Text html_insert_unsaved_text(const Visit *v, Text html)
{
        Arena *arena = v->request->arena;
        Buffer data = buffer_in(arena), b = buffer_in(arena);
        JsonWriter w = json_writer(&data);
        const JsonValue *root;
        const char *content = memmem(html.data, html.len, PAGE_MAIN, strlen(PAGE_MAIN));
        const size_t start = (size_t)(content - html.data) + strlen(PAGE_MAIN);
        json_open(&w, '{');
        json_field_bool(&w, "is_public", !v->kind);
        visit_unsaved_text_write(v, &w, text_from_offset(html, start));
        json_close(&w, '}');
        must(json_read_in(arena, buffer_text(&data), &root) == JSON_FAULT_NONE);
        view_put_html(&b, PAGE_UNSAVED_HTML, root, v->language);
        return arena_join(arena, (Text){ html.data, start }, buffer_text(&b), text_from_offset(html, start));
}

/* Renders a template with a JSON document, and sends it. The response to a POST may be cached privately: a rejected
 * form is shown without a redirect, and with the usual no-store the browser's Back button would show an error
 * instead. */
static void template_respond(Visit *v, unsigned status, const char *view, Text document)
{
        const JsonValue *root;
        Buffer b = buffer_in(v->request->arena);
        must(json_read_in(v->request->arena, document, &root) == JSON_FAULT_NONE);
        sheet_put_framed(&b, view, root, v->language);
        if (v->request->is_post)
                visit_header_add(v, "Cache-Control", "private, max-age=0");
        visit_respond_and_release(v, status, HTML,
                                  v->request->is_post && v->is_verified ? html_insert_unsaved_text(v, buffer_text(&b))
                                                                        : buffer_text(&b),
                                  response_headers(v));
}

/* Adds the language, stylesheet and brand for head.html and nav.html. The URLs contain a content hash, so that
 * browsers can cache the stylesheet and the logo. */
static void page_layout_write(const Visit *v, JsonWriter *w)
{
        Arena *arena = v->request->arena;
        const Brand *brand = &v->config->brand;
        const char *root = v->kind || v->request->path.len > 0 ? "../" : "";
        const uint32_t style = (uint32_t)(text_hash(TEXT(PAGE_PAGE_CSS)) + text_hash(brand->style));
        const Text logo = arena_textf(arena, "%slogo?%08x", root, (uint32_t)text_hash(brand->logo));
        json_members(w, J_WORD("language", language_tag(v->language)),
                     J_BOOL("is_from_right", language_is_from_right(v->language)), J_BOOL("is_served", true),
                     J_TEXT("stylesheet", arena_textf(arena, "%spage.css?%08x", root, style)));
        json_key(w, "brand");
        json_object(w, J_TEXT("name", brand->name), J_TEXT("logo", brand->logo_type ? logo : TEXT_NONE));
}

Principal visit_principal(const Visit *v)
{
        if (v->link.team.data)
                return principal_of_team_link(v->config, &v->link, visit_parameter(v, "as"), clock_wall());
        Principal p = principal_of_person(v->config, v->link.person, clock_wall());
        principal_add_covered_teams(&p, &v->teams);
        return p;
}

/* Adds the navigation bar's data: the pages that the user may open. Its links expire together with the link that
 * opened this page. */
static void navigation_write(const Visit *v, JsonWriter *w)
{
        if (!v->is_signed_in)
                return;
        const Principal reader = visit_principal(v);
        const Person *person = roster_person(&v->config->roster, v->link.person, reader.now);
        const Link link = { .key = roster_key(&v->config->roster, v->link.person),
                            .until = v->link.until,
                            .is_stable = v->link.is_stable };
        const bool has_feedback = (v->has_cases || reader.is_feedback_reader) &&
                                  access_decide(&reader, OPERATION_READ_COMMENTS, NULL) != ACCESS_NONE;
        json_key(w, "nav");
        json_object(w, J_TEXT("token", link_token(v->config->web.key.value, &link, v->request->arena)),
                    J_WORD("section", v->kind->section), J_TEXT("name", person ? person->name : TEXT_NONE),
                    J_BOOL("owns_improvements", v->improvements_owned > 0), J_BOOL("has_own_cases", v->has_own_cases),
                    J_BOOL("has_cases", v->has_cases),
                    J_BOOL("has_accounts", v->has_cases && config_maps_field(v->config, FIELD_ACCOUNT)),
                    J_BOOL("has_feedback", has_feedback),
                    J_BOOL("has_reports", access_decide(&reader, OPERATION_READ_REPORTS, NULL) != ACCESS_NONE));
}

/* Returns the relative URL of the current page. */
static Text current_page_url(const Visit *v)
{
        return v->request->path.len > 0 ? v->request->path : TEXT("./");
}

static bool has_team_channel(const Config *config)
{
        for (size_t i = 0; i < config->channel_count; i++)
                if (config->channels[i].is_team)
                        return true;
        return false;
}

/* A request for a new link is the only POST to a staff page that has nothing to save. */
static bool visit_posts_form(const Visit *v)
{
        return v->kind && v->request->is_post && !text_is(web_field(v->request, "result"), "new-link");
}

/* Responds with the section `what` of link.html. */
static void notice_respond(Visit *v, unsigned status, const char *what, Text bad_filter, Text page)
{
        Buffer b = buffer_in(v->request->arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        page_layout_write(v, &w);
        navigation_write(v, &w);
        json_members(&w, J_BOOL(what, true), J_TEXT("bad_filter", bad_filter), J_TEXT("own_token", current_page_url(v)),
                     J_RAW("page", page), J_BOOL("is_incomplete", v->request->is_post),
                     J_TEXT("email", web_field(v->request, "email")), J_BOOL("is_team", v->kind && v->kind->is_of_team),
                     J_BOOL("has_team_channel", has_team_channel(v->config)),
                     J_BOOL("has_unsaved_form", visit_posts_form(v)));
        json_close(&w, '}');
        template_respond(v, status, PAGE_LINK_HTML, buffer_text(&b));
}

void visit_respond_public(Visit *v, unsigned status, const char *view, Text page)
{
        Buffer b = buffer_in(v->request->arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        page_layout_write(v, &w);
        json_members(&w, J_RAW("page", page), J_BOOL("is_public", true));
        json_close(&w, '}');
        template_respond(v, status, view, buffer_text(&b));
}

void visit_notice(Visit *v, unsigned status, const char *what)
{
        notice_respond(v, status, what, TEXT_NONE, TEXT("{}"));
}

void visit_notice_with_data(Visit *v, unsigned status, const char *what, Text page)
{
        notice_respond(v, status, what, TEXT_NONE, page);
}

static void redirect(Visit *v, unsigned status, Text where)
{
        visit_header_add(v, "Location", where.len > 0 ? arena_text(v->request->arena, where).data : "./");
        visit_respond_and_release(v, status, WEB_PLAIN, TEXT(""), response_headers(v));
}

void visit_redirect_keeping_method(Visit *v, Text where)
{
        redirect(v, v->request->is_post ? 307 : 303, where);
}

/* Redirects with HTTP 303, so that the browser fetches the location with GET, and reloading does not submit the form
 * again. */
void visit_redirect(Visit *v, Text where)
{
        redirect(v, 303, where);
}

/* ---- Loading and rendering pages ---- */

/* Writes the posted values, so that a rejected form keeps its input and a second submission repeats no action. */
static void posted_values_write(const Visit *v, JsonWriter *w)
{
        json_field_open(w, "given", '{');
        Text rest = v->request->body, name, value;
        while (rest.len > 0 && web_pair(v->request->arena, &rest, &name, &value))
                if (name.len > 0) {
                        json_key_text(w, name);
                        json_put_text(w, value);
                }
        json_close(w, '}');
}

Text visit_parameter(const Visit *v, const char *name)
{
        const WebRequest *r = v->request;
        Text rest = r->query, key, value;
        while (web_pair(r->arena, &rest, &key, &value))
                if (text_is(key, name))
                        return value.data ? value : TEXT("");
        return TEXT_NONE;
}

/* Adds the data of part-period.html: the named periods, and the URL parameters to keep when the user selects one. */
static void period_control_write(const Visit *v, JsonWriter *w)
{
        static const char *const DROPPED[] = { "period",  "from",      "until",  "to",     "reassigned",
                                               "covered", "unchanged", "failed", "skipped" };
        json_field_open(w, "period_control", '{');
        json_field_open(w, "choices", '[');
        for (const FilterChoice *choice = FILTER_KINDS[FILTER_PERIOD].choices; choice->value; choice++)
                json_object(w, J_WORD("value", choice->value), J_WORD("label", choice->label));
        json_close(w, ']');
        json_field_open(w, "kept", '[');
        for (Text rest = v->request->query, name, value; web_pair(v->request->arena, &rest, &name, &value);) {
                const bool is_page_number = text_is(name, "page") && text_integer(value, &(int64_t){ 0 });
                const bool is_dropped = text_is_one_of(name, DROPPED) || is_page_number;
                if (name.len > 0 && text_is_word(name, "-") && !is_dropped)
                        json_object(w, J_TEXT("name", name), J_TEXT("value", value.data ? value : TEXT("")));
        }
        json_close(w, ']');
        json_close(w, '}');
}

static void raw_csv_respond(Visit *v, const JsonValue *page)
{
        Buffer b = buffer_in(v->request->arena);
        table_export_raw(&b, json_get(page, text_from(v->kind->rows)));
        visit_respond_and_release(v, 200, WEB_CSV, buffer_text(&b), response_headers(v));
}

const char *const *visit_csv_download_headers(Visit *v, const char *name)
{
        Arena *arena = v->request->arena;
        const Text today = tally_day_text(arena, zone_day(v->config->zone, clock_wall()));
        const Text disposition =
                arena_textf(arena, "attachment; filename=\"%s-" TEXT_F ".csv\"", name, TEXT_ARG(today));
        visit_header_add(v, "Content-Disposition", disposition.data);
        return response_headers(v);
}

static void table_export_respond(Visit *v, const JsonValue *page, Text table)
{
        Buffer b = buffer_in(v->request->arena);
        if (table_export(&b, v->kind->name, table, page, v->language))
                visit_respond_and_release(v, 200, WEB_CSV, buffer_text(&b),
                                          visit_csv_download_headers(v, v->kind->name));
        else
                visit_notice(v, 404, "is_wrong");
}

static void error_page_respond(Visit *v, const Request *q)
{
        if (q->error == ERROR_USAGE)
                notice_respond(v, 400, "is_invalid", q->reason, TEXT("{}"));
        else if (q->error == ERROR_NOT_FOUND || q->error == ERROR_FORBIDDEN || q->error == ERROR_CONFIG)
                visit_notice(v, 404, "is_wrong");
        else
                visit_notice(v, 503, q->is_long && q->error == ERROR_TEMPORARY ? "is_crowded" : "is_busy");
}

void visit_render(Request *q)
{
        Visit *v = q->userdata;
        const JsonValue *page = NULL;
        Buffer b = buffer_in(q->arena);
        JsonWriter w = json_writer(&b);
        if (q->error) {
                error_page_respond(v, q);
                return;
        }
        must(json_read_in(q->arena, buffer_text(&q->data), &page) == JSON_FAULT_NONE);
        if (v->kind->rows && visit_parameter(v, "csv").data) {
                raw_csv_respond(v, page);
                return;
        }
        if (v->kind->name && visit_parameter(v, "export").data) {
                table_export_respond(v, page, visit_parameter(v, "export"));
                return;
        }
        json_open(&w, '{');
        page_layout_write(v, &w);
        json_members(&w, J_RAW("page", buffer_text(&q->data)), J_TEXT("refused", v->refused),
                     J_TEXT("own_token", current_page_url(v)), J_BOOL("is_stable", v->link.is_stable),
                     J_TEXT("restored", arena_textf(q->arena, "%lld", (long long)v->restored_at.us)));
        navigation_write(v, &w);
        period_control_write(v, &w);
        posted_values_write(v, &w);
        json_field_open(&w, "errors", '[');
        buffer_put(&b, buffer_text(&v->errors));
        json_close(&w, ']');
        json_close(&w, '}');
        unsigned status = 200;
        if (v->errors.len > 0)
                status = 422;
        else if (v->refused.data)
                status = 409;
        else if (json_get(page, TEXT("bad_filter")))
                status = 400;
        template_respond(v, status, v->kind->view, buffer_text(&b));
}

void visit_request_init(Visit *v, Request *q, void (*answered)(Request *q))
{
        request_init(q, v->backend, v->request->arena, answered, v);
        q->interface = INTERFACE_PAGE;
        q->has_left = web_has_left;
        q->client = v->request;
        q->door = v->link.team.data ? TEXT(DOOR_TEAM) : TEXT("page");
        q->caller = v->link.team.data ? v->link.team : v->link.person;
}

void visit_command_run(const Visit *v, Request *q)
{
        Principal person = visit_principal(v);
        person.linked_case = v->link.case_number;
        command_run(&person, q);
}

static void page_callback_run(Request *q, Session *session, WallTime now)
{
        const Visit *v = q->userdata;
        q->principal = v->link.team.data ? principal_of_team_link(session_config(session), &v->link,
                                                                  visit_parameter(v, "as"), now)
                                         : principal_at_work(session, v->link.person, now);
        PageView p = page_view(q, session, now);
        p.link = v->link;
        p.query = v->request->query;
        const int r = q->principal.kind != PRINCIPAL_NOBODY ? v->work(&p) : -ENOENT;
        if (!q->error)
                (void)store_answered(q, session, r);
}

static bool visit_is_long_query(const Visit *v)
{
        static const char *const PARAMETERS[] = { "search", "topic", "figure", "group" };
        bool is_long =
                v->kind->is_long || visit_parameter(v, "export").data || text_is(visit_parameter(v, "sort"), "value");
        for (size_t i = 0; i < COUNT_OF(PARAMETERS); i++)
                is_long |= visit_parameter(v, PARAMETERS[i]).len > 0;
        return is_long;
}

void visit_run_on_database_thread(Visit *v, void (*where)(Request *q, RequestRun run), PageData work,
                                  void (*answered)(Request *q))
{
        visit_request_init(v, &v->q, answered);
        v->work = work;
        v->q.is_long = visit_is_long_query(v);
        where(&v->q, page_callback_run);
}

void visit_show(Visit *v)
{
        visit_run_on_database_thread(v, request_query, v->kind->data, visit_render);
}
