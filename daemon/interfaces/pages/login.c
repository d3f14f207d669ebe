/* login.c - single sign-on.
 *
 *     /c/12  --not signed in-->  /?return=c/12  --the proxy's login, its header-->  cookie  -->  /c/12
 *
 * The proxy's header signs somebody in on the start page only, because that is the one location which existing proxy
 * configurations protect. Elsewhere it can only contradict a cookie or a link. */
#include "base/clock.h"
#include "config/syntax.h"
#include "text/sink.h"
#include "visit.h"
#include "web/base_path.h"

enum {
        LOGIN_HOURS = 12,
        /* The cookie outlives the login, because it still identifies the browser's user. */
        LOGIN_COOKIE_SECONDS = 30 * 24 * 3600,
        RETURN_COOKIE_SECONDS = 600,
        /* The limit on the encoded return URL. It is sent in two headers, and nginx accepts 4 KiB of headers. */
        RETURN_BYTES_MAX = 1500
};

#define LOGIN_COOKIE "closedloop"
/* This cookie keeps the return URL, because the identity provider sends users back to "/" without the query string. */
#define RETURN_COOKIE "closedloop-return"

/* ---- cookies ----------------------------------------------------------------------------------------------------- */

static bool site_uses_https(const Visit *v)
{
        return text_starts(v->config->web.url, TEXT("https:"));
}

/* Returns the cookie's name, with the prefix "__Host-" where possible. Browsers do not let other subdomains set a
 * cookie with that prefix. */
static const char *cookie_name(const Visit *v, const char *name)
{
        return arena_textf(v->request->arena, "%s%s",
                           site_uses_https(v) && base_path_of(v->config->web.url).len == 0 ? "__Host-" : "", name)
                .data;
}

static Text cookie_get(const Visit *v, const char *name)
{
        Text rest = web_header(v->request, "Cookie"), value, key;
        while (text_split(&rest, ';', &value))
                if (text_split(&value, '=', &key) && text_is(text_trim(key), cookie_name(v, name)))
                        return text_trim(value);
        return TEXT_NONE;
}

static void cookie_set(Visit *v, const char *name, Text value, int seconds)
{
        const Text cookie =
                arena_textf(v->request->arena, "%s=" TEXT_F "; Path=" TEXT_F "/; Max-Age=%d; HttpOnly; SameSite=Lax%s",
                            cookie_name(v, name), TEXT_ARG(value), TEXT_ARG(base_path_of(v->config->web.url)), seconds,
                            site_uses_https(v) ? "; Secure" : "");
        visit_header_add(v, "Set-Cookie", cookie.data);
}

/* Returns the web settings with the keys that sign login cookies. They differ from the keys for links, so that a
 * link cannot be used as a login cookie. */
static WebAccess web_access_with_login_keys(const Visit *v)
{
        WebAccess web = v->config->web;
        Text *keys[] = { &web.key.value, &web.old_key.value };
        for (size_t i = 0; i < COUNT_OF(keys); i++)
                if (keys[i]->len > 0)
                        *keys[i] = arena_join(v->request->arena, *keys[i], TEXT("\nlogin"));
        return web;
}

/* ---- Identifying the user ---- */

Text login_header_email(const Visit *v)
{
        const Text header = v->config->web.user_header;
        return header.data ? text_trim(web_header(v->request, header.data)) : TEXT_NONE;
}

/* Returns the digest of the person's address that their cookie carries, so that the login ends with that address. */
static CaseId login_id(const Person *person, Arena *arena)
{
        return id_of_case(WALL_NONE, TEXT("login"), arena_lower(arena, person->email));
}

static bool cookie_is_of_former_address(const Link *cookie, const Person *person, Arena *arena)
{
        return person && id_is_set(cookie->id) &&
               memcmp(cookie->id.bytes, login_id(person, arena).bytes, sizeof(cookie->id.bytes)) != 0;
}

Login login_read(const Visit *v, const Person *holder)
{
        const Roster *roster = &v->config->roster;
        const WallTime now = clock_wall();
        const WebAccess keys = web_access_with_login_keys(v);
        Link cookie;
        const LinkState state = link_read(&keys, cookie_get(v, LOGIN_COOKIE), now, v->request->arena, &cookie);
        const Person *known =
                state == LINK_BAD ? NULL : roster_person(roster, roster_id_of_key(roster, cookie.person), now);
        const Text address = login_header_email(v);
        const Person *named = roster_person_by_email(roster, address, now);
        const bool header_agrees_with_cookie = address.len == 0 || named == known;
        const bool cookie_names_other = state != LINK_BAD && known != holder;
        const bool header_names_other = address.len > 0 && named != holder;
        const bool is_valid = state == LINK_GOOD && !cookie_is_of_former_address(&cookie, known, v->request->arena);
        return (Login){
                .person = is_valid && header_agrees_with_cookie ? known : NULL,
                .is_other = cookie_names_other || header_names_other,
        };
}

/* Protects against cross-site request forgery in the same way as Go's net/http. Browsers send one of these two
 * headers with every form. SameSite cookies alone would also admit the company's other subdomains. */
bool visit_is_same_origin(const Visit *v)
{
        const Text site = web_header(v->request, "Sec-Fetch-Site"), origin = web_header(v->request, "Origin");
        if (site.data)
                return text_is(site, "same-origin") || text_is(site, "none");
        return !origin.data ||
               text_is_in_any_case(origin, arena_text(v->request->arena, url_origin(v->config->web.url)).data);
}

/* ---- signing in and out ------------------------------------------------------------------------------------------ */

/* Returns `to` if it is a relative URL within this site, such as "c/12?seen=3", and otherwise an absent text. */
static Text return_url_validate(Text to)
{
        Text rest = to, page = TEXT_NONE;
        if (to.len > RETURN_BYTES_MAX || !text_split(&rest, '/', &page) || !rest.data)
                return TEXT_NONE;
        if (page.len == 0 || !text_is_word(page, ""))
                return TEXT_NONE;
        for (size_t i = 0; i < to.len; i++) {
                const bool is_visible_ascii = to.data[i] > ' ' && to.data[i] < 0x7f;
                if (!is_visible_ascii)
                        return TEXT_NONE;
        }
        return to;
}

Text login_return_url(const Visit *v)
{
        return return_url_validate(visit_parameter(v, "return"));
}

Text login_url_and_return_cookie_make(Visit *v, Text to)
{
        Arena *arena = v->request->arena;
        const Text encoded = sink_url(arena, to);
        if (!return_url_validate(to).data || encoded.len > RETURN_BYTES_MAX)
                return TEXT("../");
        cookie_set(v, RETURN_COOKIE, encoded, RETURN_COOKIE_SECONDS);
        return arena_join(arena, TEXT("../?return="), encoded);
}

void login_set_cookie_and_redirect(Visit *v, const Person *person)
{
        Arena *arena = v->request->arena;
        const WebAccess keys = web_access_with_login_keys(v);
        const Link link = { .key = person_key(person),
                            .until = wall_add(clock_wall(), span_times(SPAN_HOUR, LOGIN_HOURS)) };
        const Text kept = cookie_get(v, RETURN_COOKIE);
        Text to = login_return_url(v).data ? login_return_url(v) : return_url_validate(web_decode(arena, kept));
        to = to.data ? to : TEXT("me/");
        Link cookie = link;
        cookie.id = login_id(person, arena);
        cookie_set(v, LOGIN_COOKIE, link_token(keys.key.value, &cookie, arena), LOGIN_COOKIE_SECONDS);
        if (kept.data)
                cookie_set(v, RETURN_COOKIE, TEXT(""), 0);
        /* If the client has sent no cookie yet, redirect through a signed link, so that the client still gets a page
         * if it rejects cookies. */
        if (!kept.data && !cookie_get(v, LOGIN_COOKIE).data)
                to = arena_join(arena, TEXT("me/"), link_token(v->config->web.key.value, &link, arena),
                                TEXT("?return="), sink_url(arena, to));
        visit_redirect(v, to);
}

void login_end(Visit *v)
{
        cookie_set(v, LOGIN_COOKIE, TEXT(""), 0);
}
