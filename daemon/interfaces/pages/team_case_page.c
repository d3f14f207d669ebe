/* team_case_page.c - produces the case page for a link that was posted to a team channel. It has its own template,
 * so that additions to the normal case page do not reach a whole team by accident. Of the case's events,
 * page_event_write() quotes only the customer's messages that were sent to the channel. */
#include <errno.h>

#include "access/link.h"
#include "config/team_channel.h"
#include "page_parts.h"
#include "store/quotations.h"

const Person *team_link_locale_person(const Principal *p, const Link *link)
{
        const Roster *roster = &p->config->roster;
        const Channel *channel = config_channel(p->config, link->team);
        const Person *reader = roster_person(roster, p->person.data ? p->person : link->person, p->now);
        for (size_t i = 0; !reader && i < roster->person_count; i++)
                if (channel_is_listed_by_person(channel, &roster->persons[i]))
                        reader = roster_person(roster, roster->persons[i].id, p->now);
        return reader;
}

/* Adds the comment and the contact details, which an alert shows only to a recipient who is asked to call. */
static int response_details_write(const CasePage *page)
{
        const PageView *p = page->p;
        const Text *values = page->s->values;
        Response response;
        const int r = page_response_load(p, page->c, 0, p->q->arena, &response);
        if (r < 0)
                return r;
        json_members(&p->q->json, J_TEXT("comment", page->s->comment), J_TEXT("phone", values[WORDING_PHONE]),
                     J_TEXT("email", values[WORDING_EMAIL]), J_TEXT("flagged_for", values[WORDING_FLAGGED_FOR]));
        page_contact_write(page, &response);
        return page_details_write(p, page->c, &response);
}

static int quotations_load(CasePage *page)
{
        const PageView *p = page->p;
        Quotation *rows = NULL;
        const int count =
                store_quotations(session_store(p->session), page->c->number, p->link.team, p->q->arena, &rows);
        if (count < 0)
                return count;
        page->quotations = rows;
        page->quotation_count = count;
        return 0;
}

static int case_details_write(CasePage *page)
{
        const PageView *p = page->p;
        const Case *c = page->c;
        const Text *values = page->s->values;
        JsonWriter *w = &p->q->json;
        int r = page_conversation_load(page);
        if (r < 0 || (r = quotations_load(page)) < 0)
                return r;
        page->has_messages = false;
        json_members(w, J_TEXT("customer", values[WORDING_CUSTOMER_FIRST]), J_TEXT("account", values[WORDING_ACCOUNT]),
                     J_TEXT("rating", values[WORDING_RATING]), J_TEXT("unit", c->unit), J_BOOL("is_drill", c->is_drill),
                     J_BOOL("is_group", c->owner_is_group), J_BOOL("is_summary", !page->has_words),
                     J_WORD("state", case_state_text(c->state)));
        json_members(w, J_BOOL("is_owner", text_equal(c->owner, p->principal.person)),
                     J_BOOL("takes_calls", page_takes_calls(page)),
                     J_BOOL("asks_minutes", p->config->pilot.hourly_rate > 0), J_BOOL("is_limited", !page->has_words),
                     J_TEXT("recipient", c->owner_is_group ? TEXT_NONE : p->link.person));
        if (p->principal.person.data) {
                r = page_status_write(page);
                if (r < 0)
                        return r;
        } else {
                page_deadlines_and_calls_write(page);
                page_customer_messages_write(page);
        }
        page_facts_write(p, page->s);
        if (page->has_words && c->mode != MODE_UNIT)
                r = response_details_write(page);
        if (r < 0 || !p->principal.person.data) {
                page_channel_people_write(p, config_channel(p->config, p->link.team));
                return r;
        }
        page_forms_write(page);
        return page_actions_write(p, page->s, false);
}

/* Loads the case with the access that the team link grants, regardless of the user's own role in the case. Sets *ret
 * to that access level. */
static int case_load_with_link_access(const PageView *p, CaseSight *s, AccessLevel *ret)
{
        const int r = query_case(p->session, p->link.case_number, p->reader->id, p->now, p->q->arena, s);
        if (r < 0)
                return r;
        *ret = access_decide(&p->principal, OPERATION_READ_CASES, &s->outlook.c);
        if (*ret == ACCESS_FULL)
                return query_case_widen(p->session, p->now, p->q->arena, s);
        s->role = RECIPIENT_INFORM;
        return 0;
}

int team_case_page(const PageView *view)
{
        PageView p = *view;
        p.reader = team_link_locale_person(&p.principal, &p.link);
        if (!p.reader)
                return -ENOENT;
        p.eyes = (Reader){ p.reader->zone, language_find(p.reader->language), true };
        CaseSight s;
        AccessLevel level = ACCESS_NONE;
        EventRow *events;
        int r = access_team_narrow(p.session, &p.link, p.q->arena, &p.principal);
        if (r < 0)
                return r;
        r = case_load_with_link_access(&p, &s, &level);
        if (r < 0)
                return r;
        const int count = store_events(session_store(p.session), p.link.case_number, PAGE_ALL, p.q->arena, &events);
        if (count < 0)
                return count;
        const Case *c = &s.outlook.c;
        const bool is_shown = level != ACCESS_NONE && !case_is_forgotten(c);
        CasePage page = { &p, &s, c, events, count, INT32_MAX, .has_words = level == ACCESS_FULL };
        page.work = page_case_work(&p, c, p.q->arena);
        JsonWriter *w = &p.q->json;
        json_open(w, '{');
        json_members(w, J_BOOL("is_team", true), J_INTEGER("number", c->number), J_INTEGER("sequence", c->sequence),
                     J_BOOL("is_theirs", is_shown), J_BOOL("is_forgotten", case_is_forgotten(c)),
                     J_TEXT("has_it", page_name(&p, c->owner)), J_TEXT("ended", page_outcome(&p, c)));
        r = is_shown ? case_details_write(&page) : 0;
        if (r >= 0 && p.principal.person.data) {
                json_field_text(w, "actor", page_name(&p, p.reader->id));
                page_saved_write(&page);
        }
        json_close(w, '}');
        return r;
}
