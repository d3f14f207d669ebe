#include "query/access.h"

static bool leads(Party party, Text person)
{
        return party_is_somebody(party) &&
               (text_equal(party_manager(party), person) || text_equal(party_director(party), person));
}

Access access_of(const Config *config, Text person, WallTime now)
{
        const Roster *roster = &config->roster;
        Access access = { .config = config, .now = now, .person = person };
        if (!person.data)
                return access;
        access.is_operator = text_is_among(person, config->operators, config->operator_count);
        access.is_feedback_reader =
                text_is_among(person, config->reports.feedback_readers, config->reports.feedback_reader_count);
        access.is_catch_all = access_owns(&access, config->routes.routes[config->routes.count - 1].owner);
        for (size_t i = 0; i < roster->person_count && !access.is_manager; i++)
                access.is_manager = leads((Party){ .person = &roster->persons[i] }, person);
        for (size_t i = 0; i < roster->group_count && !access.is_manager; i++)
                access.is_manager = leads((Party){ .group = &roster->groups[i] }, person);
        return access;
}

bool access_owns(const Access *access, Text owner)
{
        return !access->person.data || text_equal(owner, access->person) ||
               group_has(roster_group(&access->config->roster, owner), access->person);
}

bool access_supervises(const Access *access, Text owner)
{
        return !access->person.data || access->is_operator ||
               (access->is_manager && roster_is_under(&access->config->roster, owner, access->person, access->now));
}

AccessLevel access_level(const Access *access, Text owner)
{
        const Roster *roster = &access->config->roster;
        if (access_owns(access, owner))
                return ACCESS_FULL;
        if (!access_supervises(access, owner))
                return ACCESS_NONE;
        Party party = roster_party(roster, owner, access->now);
        if (!party_is_somebody(party))
                party.person = roster_person_last(roster, owner, access->now);
        /* The catch-all may be asked to call any customer, so the case page hides nothing from it either. */
        return access->is_catch_all || leads(party, access->person) ? ACCESS_FULL : ACCESS_SUMMARY;
}

bool access_has_team(const Access *access)
{
        return access->is_manager || access->is_operator;
}

bool access_has_feedback(const Access *access)
{
        return access->is_manager || access->is_feedback_reader || (access->is_operator && access->is_catch_all);
}
