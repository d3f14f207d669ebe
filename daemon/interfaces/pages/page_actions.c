/* page_actions.c - decides which actions the case page offers to the user, and lists the choices for them. */
#include <stdlib.h>

#include "case/ladder.h"
#include "config/taxonomy.h"
#include "config/team_channel.h"
#include "page_parts.h"
#include "store/case_scan.h"

enum {
        PEERS_MAX = 50,
        /* With more people than this, a colleague from another team is typed instead of picked from a menu. */
        MENU_MAX = 100,
        SUGGESTIONS_MAX = 2000 /* Up to this many people, the browser autocompletes a typed name. */
};

typedef struct Parties {
        Party *items;
        size_t count;
} Parties;

static int party_order_by_name(const void *a, const void *b)
{
        return text_compare(party_name(*(const Party *)a), party_name(*(const Party *)b));
}

/* Returns the current people except `except`, and optionally the groups that can be notified now. */
static Parties parties_current(const PageView *p, Text except, bool with_groups)
{
        const Roster *roster = &p->config->roster;
        Parties all = { arena_array(p->q->arena, Party, roster->person_count + roster->group_count), 0 };
        for (const Person *person = roster->persons; person < roster->persons + roster->person_count; person++)
                if (person->from.us <= p->now.us && p->now.us < person->until.us && !text_equal(person->id, except))
                        all.items[all.count++] = (Party){ .person = person };
        for (size_t i = 0; with_groups && i < roster->group_count; i++) {
                const Party group = { .group = &roster->groups[i] };
                if (roster_can_tell(roster, group, p->now) && !text_equal(party_id(group), except))
                        all.items[all.count++] = group;
        }
        return all;
}

/* Returns the colleagues to offer: first the user's team, then their peers, manager and groups. The catch-all owner
 * is offered everybody, because they distribute cases. */
static Parties colleagues_find(const PageView *p, Text except, bool with_groups)
{
        Parties all = parties_current(p, except, with_groups);
        const Channel *channel = p->link.team.data ? config_channel(p->config, p->link.team) : NULL;
        Party peers[PEERS_MAX];
        size_t team_count = 0, peer_count = 0;
        for (size_t i = 0; i < all.count; i++) {
                const Party party = all.items[i];
                if (p->principal.is_catch_all || principal_supervises(&p->principal, party_id(party)) ||
                    (channel && channel_is_listed_by_person(channel, party.person)))
                        all.items[team_count++] = party;
                else if (peer_count < PEERS_MAX &&
                         (text_equal(party_manager(party), p->reader->manager) ||
                          text_equal(party_id(party), p->reader->manager) || group_has(party.group, p->reader->id)))
                        peers[peer_count++] = party;
        }
        qsort(all.items, team_count, sizeof(Party), party_order_by_name);
        qsort(peers, peer_count, sizeof(Party), party_order_by_name);
        memcpy(all.items + team_count, peers, peer_count * sizeof(Party));
        all.count = team_count + peer_count;
        return all;
}

static int64_t owner_live_case_count(const OwnerLoad *loads, int count, Text owner)
{
        for (int i = 0; i < count; i++)
                if (text_equal(loads[i].owner, owner))
                        return loads[i].live;
        return 0;
}

int page_colleagues_write_and_count_present(const PageView *p, Text except, bool with_groups)
{
        const Staff staff = query_staff(p->session, p->now);
        const Parties colleagues = colleagues_find(p, except, with_groups);
        OwnerLoad *loads = NULL;
        const CaseQuery team = { p->principal, p->config, { .state = STATE_FILTER_OPEN }, SCOPE_FILTER_TEAM };
        const CaseFilter filter = case_list_filter(&team, p->q->arena);
        const int load_count = principal_has_team(&p->principal)
                                       ? store_owner_loads(session_store(p->session), &filter, p->q->arena, &loads)
                                       : 0;
        int present = 0;
        json_field_open(&p->q->json, "colleagues", '[');
        for (size_t i = 0; i < colleagues.count; i++) {
                const Party party = colleagues.items[i];
                const Text id = party_id(party);
                const bool is_away = staff_is_away(&staff, party);
                const WallTime back =
                        is_away && party.person ? absence_back_at(staff.absences, id, p->now) : WALL_NEVER;
                json_object(
                        &p->q->json, J_TEXT("id", id), J_TEXT("name", party_name(party)), J_BOOL("is_away", is_away),
                        J_TEXT("back", back.us == WALL_NEVER.us ? TEXT_NONE : wording_day(p->q->arena, &p->eyes, back)),
                        J_BOOL("has_load", principal_supervises(&p->principal, id)),
                        J_INTEGER("load", owner_live_case_count(loads, load_count, id)));
                present += !is_away;
        }
        json_close(&p->q->json, ']');
        return load_count < 0 ? load_count : present;
}

static bool parties_have(Parties parties, Text id)
{
        for (size_t i = 0; i < parties.count; i++)
                if (text_equal(party_id(parties.items[i]), id))
                        return true;
        return false;
}

static bool has_namesake(Parties sorted, size_t i)
{
        const Party *party = &sorted.items[i];
        return (i > 0 && party_order_by_name(party - 1, party) == 0) ||
               (i + 1 < sorted.count && party_order_by_name(party, party + 1) == 0);
}

void page_channel_people_write(const PageView *p, const Channel *channel)
{
        const Parties all = parties_current(p, TEXT_NONE, false);
        qsort(all.items, all.count, sizeof(Party), party_order_by_name);
        json_field_open(&p->q->json, "members", '[');
        for (size_t i = 0; i < all.count; i++)
                if (channel_is_listed_by_person(channel, all.items[i].person))
                        json_object(&p->q->json, J_TEXT("id", party_id(all.items[i])),
                                    J_TEXT("name", party_name(all.items[i])), J_BOOL("needs_id", has_namesake(all, i)));
        json_close(&p->q->json, ']');
}

/* Writes all people and groups, for referrals and hand-overs to other teams. Returns how many of them are not in the
 * menu of colleagues. Above SUGGESTIONS_MAX it writes no list, and returns the total. */
static size_t staff_directory_write_and_count_others(const PageView *p, const Staff *staff, Text owner)
{
        const Parties all = parties_current(p, p->reader->id, true), near = colleagues_find(p, owner, true);
        JsonWriter *w = &p->q->json;
        size_t other_count = 0;
        json_field_bool(w, "is_large_company", all.count > MENU_MAX);
        if (all.count > SUGGESTIONS_MAX)
                return all.count;
        qsort(all.items, all.count, sizeof(Party), party_order_by_name);
        json_field_open(w, "everyone", '[');
        for (size_t i = 0; i < all.count; i++) {
                const Party *party = &all.items[i];
                const Text id = party_id(*party);
                const bool is_other = !text_equal(id, owner) && !parties_have(near, id);
                json_object(w, J_TEXT("id", id), J_TEXT("name", party_name(*party)), J_BOOL("is_other", is_other),
                            J_BOOL("needs_id", has_namesake(all, i) || party->group),
                            J_BOOL("is_away", staff_is_away(staff, *party)));
                other_count += is_other;
        }
        json_close(w, ']');
        json_field_bool(w, "has_others", other_count > 0);
        return other_count;
}

/* Returns the ID of the first recipient who is notified when this party asks for help, or absent if there is none. */
static Text help_recipient_find(const PageView *p, const Staff *staff, Party party)
{
        const LadderScene scene = {
                .roster = staff->roster, .owner = party, .catch_all = staff->catch_all, .now = p->now
        };
        const StepList above = ladder_tell_above(&scene, MESSAGE_HELP_NEEDED, p->q->arena);
        return above.count > 0 ? above.items[0].recipient : TEXT_NONE;
}

static bool can_ask_for_help(const PageView *p, const Staff *staff, const Case *c)
{
        const Party owner = roster_party(staff->roster, c->owner, p->now);
        Text helper = help_recipient_find(p, staff, party_is_somebody(owner) ? owner : staff->catch_all);
        if (text_equal(helper, p->reader->id))
                helper = help_recipient_find(p, staff, (Party){ .person = p->reader });
        return helper.data && !case_mode_tells_nobody(c->mode) && principal_may_record(&p->principal, EVENT_ESCALATE);
}

static void closing_options_write(const PageView *p, const Case *c)
{
        JsonWriter *w = &p->q->json;
        const Policy *policy = session_policy(p->session, c->policy_name, c->policy_version);
        const int needed = policy ? policy->unreachable_after : 0;
        json_members(w, J_BOOL("can_give_up", c->attempts_apart >= needed), J_INTEGER("attempts", c->attempts_apart),
                     J_INTEGER("attempts_needed", needed), J_BOOL("needs_cause", policy && policy->requires_cause));
        json_field_open(w, "causes", '[');
        for (size_t i = 0; i < p->config->cause_count; i++)
                json_object(w, J_TEXT("name", p->config->causes[i]),
                            J_TEXT("label", cause_label(p->config, p->config->causes[i], p->eyes.language)));
        json_close(w, ']');
}

int page_actions_write(const PageView *p, const CaseSight *s, bool is_former_owner)
{
        const Case *c = &s->outlook.c;
        const Staff staff = query_staff(p->session, p->now);
        const int present = page_colleagues_write_and_count_present(p, c->owner, true);
        const size_t other_count = staff_directory_write_and_count_others(p, &staff, c->owner);
        const bool can_reroute = s->role == RECIPIENT_OWNER && !text_equal(c->owner, party_id(staff.catch_all));
        const bool can_hand_over = !is_former_owner && (can_reroute || present > 0 || other_count > 0);
        const bool can_claim =
                !is_former_owner && c->owner_is_group && !absence_at(staff.absences, p->reader->id, p->now);
        json_members(&p->q->json, J_BOOL("is_former_owner", is_former_owner), J_BOOL("can_reroute", can_reroute),
                     J_BOOL("can_hand_over", can_hand_over), J_BOOL("can_claim", can_claim),
                     J_BOOL("can_ask_for_help", can_ask_for_help(p, &staff, c)));
        closing_options_write(p, c);
        return MIN_OF(present, 0);
}
