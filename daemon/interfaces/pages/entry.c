/* entry.c - authenticates the user of a staff page, by a signed link or by the login, and dispatches to the page. */
#include <errno.h>

#include "access/link.h"
#include "access/link_address.h"
#include "base/clock.h"
#include "outbox/commands.h"
#include "query/case_list.h"
#include "store/discontinuities.h"
#include "store/improvements.h"
#include "visit.h"

/* ---- Sending a new link ---- */

static void on_link_sent(Request *q)
{
        Visit *v = q->userdata;
        if (q->error)
                visit_notice(v, 503, "is_busy");
        else
                visit_redirect(v, TEXT("?sent"));
}

/* Returns the relative URL of the expired link, such as "report/TOKEN?period=month". It is stored with the message
 * that carries the new link, so parameters that may identify a customer are omitted. */
static Text expired_link_url(const Visit *v)
{
        static const char *const PERSONAL[] = { "search", "account", "name", "group" };
        Buffer b = buffer_in(v->request->arena);
        buffer_putf(&b, "%s" TEXT_F, v->kind->path + 1, TEXT_ARG(v->request->path));
        const size_t start = b.len;
        for (Text rest = v->request->query, pair; rest.len > 0 && text_split(&rest, '&', &pair);) {
                Text value = pair, name;
                if (!text_is_word(pair, "=%+-._") || !text_split(&value, '=', &name))
                        continue;
                const bool may_identify_customer =
                        text_is_one_of(name, PERSONAL) || text_starts(pair, TEXT("only=account"));
                if (!may_identify_customer)
                        buffer_putf(&b, "%c" TEXT_F, b.len > start ? '&' : '?', TEXT_ARG(pair));
        }
        return buffer_text(&b);
}

/* Several rows may have one address, such as a person's ordinary account and their administrator's account. */
static int links_for_address_enqueue(Session *session, Text address, WallTime now)
{
        const Roster *roster = &session_config(session)->roster;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count && address.len > 0; p++) {
                if (!email_addresses_match(p->email, address) || roster_person(roster, p->id, now) != p)
                        continue;
                const int r = outbox_send_link(session, p->id, TEXT_NONE, now);
                if (r < 0)
                        return r;
        }
        return 0;
}

/* The new link goes to the team channel, so a stranger who asks for it gains nothing. */
static int team_link_request(const Visit *v, Session *session, WallTime now)
{
        Link link = v->link;
        const int r = v->kind->resolve(session_store(session), &link, v->q.arena);
        if (r < 0)
                return r == -ESTALE ? 0 : r;
        return outbox_send_team_link(session, &link, v->request->path, now);
}

/* Queues a new link for the holder of the expired link, or for everybody with the posted email address. A link goes
 * only to its holder, and the response does not reveal whether they exist. */
static void new_link_enqueue(Request *q, Session *session, WallTime now)
{
        const Visit *v = q->userdata;
        int r = 0;
        if (!v->kind)
                r = links_for_address_enqueue(session, text_trim(web_field(v->request, "email")), now);
        else if (v->link.team.data)
                r = team_link_request(v, session, now);
        else if (roster_person(&session_config(session)->roster, q->caller, now))
                r = outbox_send_link(session, q->caller, expired_link_url(v), now);
        (void)store_answered(q, session, r);
}

static void new_link_send(Visit *v)
{
        visit_request_init(v, &v->q, on_link_sent);
        request_update(&v->q, new_link_enqueue);
}

/* ---- Serving an authenticated user ---- */

static int navigation_case_flags_load(Visit *v, Session *session)
{
        CaseQuery query = { visit_principal(v), v->config, .scope = SCOPE_FILTER_MINE };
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

static RequestError request_error_from_errno(int r)
{
        if (r == -ESTALE)
                return ERROR_REFUSED;
        if (r == -ENOENT)
                return ERROR_NOT_FOUND;
        return r < 0 ? ERROR_IO : ERROR_NONE;
}

/* Loads the data for the navigation bar, and resolves the link. Fails with ERROR_REFUSED if a database restore has
 * made the link or the posted form stale, because its numbers may now refer to something else. */
static void visit_context_load(Request *q, Session *session, WallTime now)
{
        Visit *v = q->userdata;
        Discontinuity restore;
        int64_t seen;
        const Person *holder = roster_person(&v->config->roster, v->link.person, now);
        if (v->link.team.data)
                v->has_link_ended = team_link_has_ended(session, &v->link, q->arena);
        else
                v->has_link_ended = !v->link.is_stable && link_has_ended_with_address(session, holder, &v->link);
        if (v->has_link_ended)
                return;

        const Principal reader = principal_at_work(session, v->link.person, now);
        for (; v->teams.count < reader.teams.count; v->teams.count++)
                v->teams.ids[v->teams.count] = arena_text(q->arena, reader.teams.ids[v->teams.count]);
        int r = store_last_restore(session_store(session), WALL_NEVER, &restore);
        v->restored_at = restore.at;
        if (r >= 0 && text_integer(web_field(v->request, "restored"), &seen) && seen != restore.at.us)
                r = -ESTALE;
        if (r >= 0)
                r = store_improvements_count_of_owner(session_store(session), v->link.person, &v->improvements_owned);
        if (r >= 0 && v->is_signed_in)
                r = navigation_case_flags_load(v, session);
        if (r >= 0 && v->kind->resolve && !v->link.is_stable)
                r = v->kind->resolve(session_store(session), &v->link, q->arena);
        if (r >= 0 && v->kind->is_of_case && v->link.is_stable)
                r = access_check_without_link(session, &reader, v->link.case_number, q->arena);
        q->error = request_error_from_errno(r);
}

static void expired_link_serve(Visit *v);

static void visit_dispatch(Request *q)
{
        Visit *v = q->userdata;
        if (v->has_link_ended)
                expired_link_serve(v);
        else if (q->error == ERROR_REFUSED)
                visit_notice(v, 410, "is_outdated");
        else if (q->error == ERROR_NOT_FOUND)
                visit_notice(v, 404, "is_wrong");
        else if (q->error)
                visit_notice(v, 503, "is_busy");
        else if (v->request->is_post && v->kind->post)
                v->kind->post(v);
        else if (v->kind->get)
                v->kind->get(v);
        else
                visit_show(v);
}

static void authenticated_visit_start(Visit *v)
{
        v->is_verified = true;
        visit_request_init(v, &v->q, visit_dispatch);
        request_query(&v->q, visit_context_load);
}

/* ---- Expired links, and redirects to the login ---- */

/* Returns the page's relative URL without a signed token, such as "c/12?seen=3". */
static Text tokenless_url(const Visit *v)
{
        Arena *arena = v->request->arena;
        const Text query = v->request->query;
        Link link = v->link;
        link.is_stable = true;
        return arena_join(arena, text_from(v->kind->is_of_team ? "c/" : v->kind->path + 1),
                          link_token(TEXT_NONE, &link, arena), query.len > 0 ? TEXT("?") : TEXT(""), query);
}

/* Writes a posted form that could not be saved: all its fields, so that it can be submitted again, and its free
 * text, so that the user can copy it. */
static void unsaved_form_write(const Visit *v, JsonWriter *w)
{
        Arena *arena = v->request->arena;
        Text name, value;
        json_field_open(w, "fields", '[');
        for (Text rest = v->request->body; rest.len > 0 && web_pair(arena, &rest, &name, &value);)
                json_object(w, J_TEXT("name", web_decode(arena, name)), J_TEXT("value", value));
        json_close(w, ']');
        visit_unsaved_text_write(v, w, TEXT(""));
}

static void reauthentication_page_respond(Visit *v, unsigned status, const char *what)
{
        Buffer b = buffer_in(v->request->arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_field_bool(&w, "has_ended", v->has_link_ended);
        if (v->config->web.user_header.data)
                json_members(&w, J_TEXT("login", login_url_and_return_cookie_make(v, tokenless_url(v))),
                             J_TEXT("address", tokenless_url(v)));
        if (v->request->is_post && (!v->config->web.user_header.data || visit_is_same_origin(v)))
                unsaved_form_write(v, &w);
        json_close(&w, '}');
        visit_notice_with_data(v, status, what, buffer_text(&b));
}

/* Offers a new link in place of one that has expired, or has ended with its holder's former address or with somebody's
 * departure from its team channel. */
static void expired_link_serve(Visit *v)
{
        v->is_signed_in = v->is_verified = false;
        if (text_is(web_field(v->request, "result"), "new-link"))
                new_link_send(v);
        else if (visit_parameter(v, "sent").data)
                visit_notice(v, 200, "is_sent");
        else
                reauthentication_page_respond(v, 410, "is_expired");
}

/* Handles a link that only selects the page, because the login decides who the user is. Sends a signed-in user to
 * the page's URL without a token, and anybody else to the login. */
static void tokenless_url_or_login_redirect(Visit *v)
{
        if (v->is_signed_in)
                visit_redirect_keeping_method(
                        v, arena_join(v->request->arena, TEXT("../"),
                                      login_return_url(v).data ? login_return_url(v) : tokenless_url(v)));
        else if (v->request->is_post)
                reauthentication_page_respond(v, 403, "needs_login");
        else if (login_return_url(v).data) /* The user has logged in, but the browser did not keep the cookie. */
                visit_notice(v, 403, "needs_cookies");
        else
                visit_redirect(v, login_url_and_return_cookie_make(v, tokenless_url(v)));
}

static void link_target_resolve(Request *q, Session *session, WallTime now UNUSED)
{
        Visit *v = q->userdata;
        q->error = request_error_from_errno(
                v->kind->resolve ? v->kind->resolve(session_store(session), &v->link, q->arena) : 0);
}

static void on_link_target_resolved(Request *q)
{
        Visit *v = q->userdata;
        if (!q->error) {
                tokenless_url_or_login_redirect(v);
                return;
        }
        v->is_signed_in = false; /* Do not show the navigation bar of the link's holder. */
        visit_dispatch(q);
}

/* ---- Authentication ---- */

static void visit_language_set(Visit *v, const Person *reader)
{
        if (reader && reader->language.len > 0) /* Otherwise the browser's language stays in effect. */
                v->language = language_find(reader->language);
}

static void personal_link_serve(Visit *v, const Person *holder, LinkState state)
{
        visit_language_set(v, holder);
        v->is_signed_in = holder && state == LINK_GOOD && (v->link.case_number > 0) == v->kind->is_of_case;
        if (state == LINK_EXPIRED)
                expired_link_serve(v);
        else if (!v->is_signed_in)
                visit_notice(v, 404, "is_wrong");
        else
                authenticated_visit_start(v);
}

/* A team link signs nobody in, and cannot be renewed once it has expired. */
static void team_link_serve(Visit *v, LinkState state)
{
        if (state == LINK_EXPIRED) {
                reauthentication_page_respond(v, 410, "is_expired");
        } else if (state == LINK_BAD) {
                visit_notice(v, 404, "is_wrong");
        } else {
                const Principal p = visit_principal(v);
                visit_language_set(v, team_link_locale_person(&p, &v->link));
                authenticated_visit_start(v);
        }
}

/* Parses a URL that has no token, such as "/c/12", "/digest/7" or "/cases/", into v->link. Returns false if the URL
 * has another form. */
static bool tokenless_url_parse(Visit *v)
{
        const Text path = v->request->path;
        int64_t number = 0;
        if (path.len == 0 ? v->kind->resolve != NULL
                          : !text_integer(path, &number) || number <= 0 || number > INT32_MAX)
                return false;
        v->link = v->kind->is_of_case ? (Link){ number } : (Link){ .sequence = (int32_t)number };
        v->link.is_stable = true;
        v->link.until = WALL_NEVER;
        return true;
}

static void tokenless_url_serve(Visit *v, const Person *reader)
{
        if (!reader) {
                tokenless_url_or_login_redirect(v);
        } else if (v->request->is_post && !visit_is_same_origin(v)) {
                visit_notice(v, 403, "is_foreign");
        } else {
                v->link.person = reader->id;
                v->is_signed_in = true;
                authenticated_visit_start(v);
        }
}

void staff_page_serve(Visit *v)
{
        const WebAccess *web = &v->config->web;
        const WebRequest *r = v->request;
        const bool is_team = v->kind->is_of_team;
        const LinkState state = is_team ? link_read_team(v->config, r->path, clock_wall(), r->arena, &v->link)
                                        : link_read(web, r->path, clock_wall(), r->arena, &v->link);
        if (state != LINK_BAD)
                link_identify(&v->link, &v->config->roster);
        const Person *holder =
                state == LINK_BAD || is_team ? NULL : roster_person(&v->config->roster, v->link.person, clock_wall());
        const bool has_login = web->user_header.data != NULL;
        const Login login = has_login ? login_read(v, holder) : (Login){ 0 };
        visit_language_set(v, login.person);
        if (has_login && !is_team && tokenless_url_parse(v)) {
                tokenless_url_serve(v, login.person);
        } else if (state != LINK_BAD && (login.person || login.is_other || web->requires_login)) {
                v->is_signed_in = login.person != NULL;
                visit_request_init(v, &v->q, on_link_target_resolved);
                request_query(&v->q, link_target_resolve);
        } else if (is_team) {
                team_link_serve(v, state);
        } else {
                personal_link_serve(v, holder, state);
        }
}

/* Signs in the person whom the proxy's header names. Anybody else can request a link by entering their email
 * address. */
void start_page_serve(Visit *v)
{
        const Text address = login_header_email(v), email = web_field(v->request, "email");
        const Person *person = roster_person_by_email(&v->config->roster, address, clock_wall());
        if (v->request->path.len > 0) {
                visit_notice(v, 404, "is_wrong");
        } else if (person) {
                login_set_cookie_and_redirect(v, person);
        } else if (email.len > 0 && memchr(email.data, '@', email.len) && !v->config->web.requires_login) {
                new_link_send(v);
        } else {
                Buffer b = buffer_in(v->request->arena);
                JsonWriter w = json_writer(&b);
                if (address.len > 0)
                        login_end(v);
                json_object(&w, J_TEXT("stranger", text_is_utf8(address) ? address : TEXT_NONE),
                            J_BOOL("requires_login", v->config->web.requires_login), J_BOOL("asks_address", true));
                visit_notice_with_data(v, email.len > 0 ? 422 : 200,
                                       visit_parameter(v, "sent").data ? "is_sent" : "is_start", buffer_text(&b));
        }
}
