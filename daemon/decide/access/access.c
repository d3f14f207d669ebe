#include "access/access.h"

static bool party_is_led_by(Party party, const Leaders *leaders)
{
        return party_is_somebody(party) && (text_is_among(party_manager(party), leaders->ids, leaders->count) ||
                                            text_is_among(party_director(party), leaders->ids, leaders->count));
}

static bool is_manager(const Roster *roster, Text id)
{
        const Leaders leader = LEADER(id);
        bool found = false;
        for (size_t i = 0; i < roster->person_count && !found; i++)
                found = party_is_led_by((Party){ .person = &roster->persons[i] }, &leader);
        for (size_t i = 0; i < roster->group_count && !found; i++)
                found = party_is_led_by((Party){ .group = &roster->groups[i] }, &leader);
        return found;
}

Principal principal_of_person(const Config *config, Text id, WallTime now)
{
        const Roster *roster = &config->roster;
        const ReportPlan *reports = &config->reports;
        Principal p = { .kind = PRINCIPAL_PERSON, .config = config, .now = now, .person = id, .scope = API_ACT };
        if (!roster_person(roster, id, now))
                return (Principal){ 0 };
        p.is_operator = text_is_among(id, config->operators, config->operator_count);
        p.is_report_reader = text_is_among(id, reports->readers, reports->reader_count);
        p.is_feedback_reader = text_is_among(id, reports->feedback_readers, reports->feedback_reader_count);
        p.is_case_reader = text_is_among(id, reports->case_readers, reports->case_reader_count);
        p.is_catch_all = principal_has_owner_rights(&p, config->routes.routes[config->routes.count - 1].owner);
        p.is_manager = is_manager(roster, id);
        p.teams = LEADER(id);
        return p;
}

void principal_add_covered_teams(Principal *p, const Leaders *managers)
{
        Leaders *teams = &p->teams;
        for (size_t i = 0; p->kind == PRINCIPAL_PERSON && i < managers->count && teams->count < COUNT_OF(teams->ids);
             i++)
                if (!text_is_among(managers->ids[i], teams->ids, teams->count) &&
                    is_manager(&p->config->roster, managers->ids[i])) {
                        teams->ids[teams->count++] = managers->ids[i];
                        p->is_manager = true;
                }
}

Principal principal_of_token(const Config *config, const ApiToken *token, WallTime now)
{
        if (token->person.data && !roster_person(&config->roster, token->person, now))
                return (Principal){ 0 };
        return (Principal){ PRINCIPAL_TOKEN,
                            config,
                            now,
                            token->person,
                            token->territory,
                            token->scope,
                            .teams = { { token->person }, token->person.data != NULL } };
}

bool principal_has_owner_rights(const Principal *p, Text owner)
{
        if (!p->person.data)
                return p->kind != PRINCIPAL_NOBODY;
        return text_equal(owner, p->person) || group_has(roster_group(&p->config->roster, owner), p->person);
}

bool principal_supervises(const Principal *p, Text owner)
{
        return p->is_operator || (p->is_manager && roster_is_under_any(&p->config->roster, owner, &p->teams, p->now));
}

bool principal_has_team(const Principal *p)
{
        return p->is_manager || p->is_operator;
}

bool principal_may_act_as(const Principal *p, Text by)
{
        if (p->person.data)
                return text_equal(by, p->person);
        return p->scope >= (text_is(by, AUTHOR_ADMINISTRATOR) ? API_ADMIN : API_ACT);
}

static bool event_kind_is_listed(EventKind kind, const EventKind *kinds, size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (kinds[i] == kind)
                        return true;
        return false;
}

bool principal_may_record(const Principal *p, EventKind kind)
{
        static const EventKind WITH_ANY_TEAM_LINK[] = { EVENT_CLAIM,      EVENT_ASSIGN, EVENT_ATTEMPT, EVENT_CONTACT,
                                                        EVENT_NOTE,       EVENT_CLOSE,  EVENT_UNDO,    EVENT_KEPT,
                                                        EVENT_RESCHEDULE, EVENT_DECLINE };
        /* EVENT_CONFIRM stands for every kind of mark: see cases/mark.h. */
        static const EventKind WITH_FULL_TEAM_LINK[] = { EVENT_PLAN,   EVENT_APPOINTMENT, EVENT_CANCEL,
                                                         EVENT_COMMIT, EVENT_REFER,       EVENT_AMEND,
                                                         EVENT_REOPEN, EVENT_DISMISS,     EVENT_CONFIRM };

        if (p->kind != PRINCIPAL_TEAM || event_kind_is_listed(kind, WITH_ANY_TEAM_LINK, COUNT_OF(WITH_ANY_TEAM_LINK)))
                return true;
        return !p->is_summary && event_kind_is_listed(kind, WITH_FULL_TEAM_LINK, COUNT_OF(WITH_FULL_TEAM_LINK));
}

static AccessLevel access_level_for_owner(const Principal *p, Text owner)
{
        if (principal_has_owner_rights(p, owner))
                return ACCESS_FULL;
        if (!principal_supervises(p, owner))
                return ACCESS_NONE;
        const Party party = roster_party_or_leaver(&p->config->roster, owner, p->now);
        /* The catch-all owner may be asked to call any customer, so nothing is hidden from them. */
        return p->is_catch_all || party_is_led_by(party, &p->teams) ? ACCESS_FULL : ACCESS_PARTIAL;
}

/* Returns the access that follows from the principal's relation to the case's owner. */
static AccessLevel access_level_by_role(const Principal *p, const Case *c)
{
        if (p->covered_case > 0 && c->number == p->covered_case)
                return ACCESS_FULL;
        return access_level_for_owner(p, c->owner);
}

static bool is_in_territory(const Principal *p, const Case *c)
{
        return !p->territory.data || text_equal(c->territory, p->territory) ||
               text_equal(c->territory, roster_canonical_territory(&p->config->roster, p->territory));
}

static AccessLevel access_level_for_case(const Principal *p, const Case *c)
{
        if (!c)
                return p->person.data || p->territory.data ? ACCESS_PARTIAL : ACCESS_FULL;
        if (!is_in_territory(p, c))
                return ACCESS_NONE;
        if (p->person.data && case_mode_tells_nobody(c->mode))
                return ACCESS_NONE;
        const AccessLevel level = p->person.data && c->is_drill ? ACCESS_NONE : access_level_by_role(p, c);
        return level == ACCESS_NONE && p->linked_case > 0 && c->number == p->linked_case ? ACCESS_PARTIAL : level;
}

static AccessLevel access_level_for_reading(const Principal *p, const Case *c)
{
        const bool is_visible_to_staff = c && !c->is_drill && !case_mode_tells_nobody(c->mode);
        if (p->is_case_reader && is_visible_to_staff)
                return ACCESS_FULL;
        return access_level_for_case(p, c);
}

static AccessLevel access_level_for_commitments(const Principal *p, const Case *c)
{
        const AccessLevel level = access_level_for_case(p, c);
        for (size_t i = 0; level == ACCESS_NONE && !p->territory.data && !c->is_drill && i < c->follow_ups.count; i++)
                if (c->follow_ups.items[i].kind == FOLLOW_UP_COMMITMENT &&
                    access_level_for_owner(p, c->follow_ups.items[i].who) != ACCESS_NONE)
                        return ACCESS_PARTIAL;
        return level;
}

static AccessLevel access_level_for_comment(const Principal *p, const Case *c)
{
        const bool is_listed_reader = p->is_feedback_reader || p->is_case_reader;
        const bool is_catch_all_operator = p->is_operator && p->is_catch_all;
        if (!p->is_manager && !is_listed_reader && !p->has_counted_cases && !is_catch_all_operator)
                return ACCESS_NONE;
        if (!c)
                return ACCESS_PARTIAL;
        if (access_level_for_reading(p, c) == ACCESS_FULL)
                return ACCESS_FULL;
        const bool is_theirs =
                !case_mode_tells_nobody(c->mode) &&
                (p->has_counted_cases || roster_is_under_any(&p->config->roster, c->owner, &p->teams, p->now));
        return (p->is_feedback_reader || is_theirs) && !c->is_drill ? ACCESS_PARTIAL : ACCESS_NONE;
}

static AccessLevel access_level_for_reports(const Principal *p, const Case *c)
{
        if (access_level_for_case(p, NULL) == ACCESS_FULL || p->is_operator || p->is_report_reader)
                return ACCESS_FULL;
        return (c ? principal_supervises(p, c->owner) : p->is_manager) ? ACCESS_PARTIAL : ACCESS_NONE;
}

static AccessLevel access_level_to_record_absence(const Principal *p, const Case *c)
{
        if (p->kind != PRINCIPAL_PERSON)
                return ACCESS_NONE;
        return !c || text_equal(c->owner, p->person) || principal_supervises(p, c->owner) ? ACCESS_PARTIAL
                                                                                          : ACCESS_NONE;
}

static AccessLevel access_level_for_improvement(const Principal *p, const Case *c)
{
        const AccessLevel level = access_level_for_reports(p, c);
        const bool is_owner = p->person.data && !p->territory.data && (!c || principal_has_owner_rights(p, c->owner));
        return level == ACCESS_NONE && is_owner ? ACCESS_PARTIAL : level;
}

static bool has_own_commitment(const Principal *p, const Case *c)
{
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (c->follow_ups.items[i].kind == FOLLOW_UP_COMMITMENT &&
                    principal_has_owner_rights(p, c->follow_ups.items[i].who))
                        return true;
        return false;
}

static bool team_link_allows_action(const Principal *p, Operation operation, const Case *c)
{
        if (operation == OPERATION_AMEND)
                return !p->is_summary;
        if (operation == OPERATION_SETTLE)
                return !p->is_summary || !c || has_own_commitment(p, c);
        return operation == OPERATION_ACT;
}

static AccessLevel access_level_for_team_link(const Principal *p, Operation operation, const Case *c)
{
        const bool may_act = team_link_allows_action(p, operation, c) && p->person.data;
        if (operation != OPERATION_READ_CASES && !may_act)
                return ACCESS_NONE;
        if (c && (c->number != p->linked_case || case_mode_tells_nobody(c->mode)))
                return ACCESS_NONE;
        return c && !p->is_summary ? ACCESS_FULL : ACCESS_PARTIAL;
}

AccessLevel access_decide(const Principal *p, Operation operation, const Case *c)
{
        if (p->kind == PRINCIPAL_NOBODY || operation == OPERATION_UNSET)
                return ACCESS_NONE;
        if (p->kind == PRINCIPAL_ADMINISTRATOR)
                return ACCESS_FULL;
        if (p->kind == PRINCIPAL_TEAM)
                return access_level_for_team_link(p, operation, c);
        switch (operation) {
        case OPERATION_READ_CASES:
                return access_level_for_reading(p, c);
        case OPERATION_ACT:
                return p->scope == API_READ ? ACCESS_NONE : access_level_for_case(p, c);
        case OPERATION_OPEN_CASE:
                return p->scope == API_READ || (c && !is_in_territory(p, c)) ? ACCESS_NONE : ACCESS_FULL;
        case OPERATION_SETTLE:
                return p->scope == API_READ ? ACCESS_NONE : access_level_for_commitments(p, c);
        case OPERATION_AMEND:
                return p->scope == API_READ || (c && access_level_by_role(p, c) == ACCESS_NONE)
                               ? ACCESS_NONE
                               : access_level_for_case(p, c);
        case OPERATION_READ_COMMENTS:
                return access_level_for_comment(p, c);
        case OPERATION_READ_REPORTS:
                return access_level_for_reports(p, c);
        case OPERATION_RECORD_ABSENCE:
                return access_level_to_record_absence(p, c);
        case OPERATION_READ_IMPROVEMENTS:
                return p->is_manager ? ACCESS_FULL : access_level_for_improvement(p, c);
        case OPERATION_EDIT_IMPROVEMENTS:
                return p->scope == API_READ ? ACCESS_NONE : access_level_for_improvement(p, c);
        case OPERATION_UNSET:
        case OPERATION_ADMINISTER:
                break;
        }
        return ACCESS_NONE;
}

bool principal_sees_value(const Principal *p, const Case *c)
{
        const AccessLevel level = access_decide(p, OPERATION_READ_CASES, c);
        return level == ACCESS_FULL || (level != ACCESS_NONE && p->is_report_reader);
}

bool principal_could_identify_comment(const Principal *p, const Case *c)
{
        return access_decide(p, OPERATION_READ_COMMENTS, c) == ACCESS_PARTIAL &&
               access_decide(p, OPERATION_READ_CASES, c) != ACCESS_NONE;
}
