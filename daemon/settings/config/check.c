/* What holds between the parts: everybody who can own a case or is told of one can be reached, and every ladder ends
 * at somebody, for all owners that are known when the configuration is loaded. */
#include "config/loader.h"

#include "config/condition_check.h"
#include "config/known_people.h"
#include "config/roster_load.h"
#include "config/vacancies.h"
#include "rules/lookup.h"

/* Why somebody has to be reachable: the first reason found, a row of people.csv each. */
typedef struct CrossCheck {
        Loader *l;
        const char **reasons;
        bool *owns_person, *owns_group; /* can own a case today */
        bool *is_group_needed;          /* its members have their reasons */
        bool has_fallback;
        uint32_t *vacancies; /* of persons, then groups; bit n: the lack of RecipientKind n was reported */
        struct {
                size_t count;
                Text first;
                const Setting *step;
        } without_director; /* The owners for whom a step finds no director. They share one warning. */
} CrossCheck;

static void person_must_be_reached(CrossCheck *c, Text id, const char *reason)
{
        const Roster *roster = &c->l->config->roster;
        for (size_t i = roster_first_row(roster, id); i < roster->person_count; i++) {
                if (!text_equal(roster->persons[i].id, id))
                        break;
                if (!c->reasons[i] && wall_before(c->l->now, roster->persons[i].until))
                        c->reasons[i] = reason;
        }
}

/* The persons of an id: itself, or a group's members. */
static const Text *persons_of(const Loader *l, const Text *id, size_t *ret_count)
{
        const Group *group = roster_knows_person(l, *id) ? NULL : roster_group(&l->config->roster, *id);
        *ret_count = group ? group->member_count : 1;
        return group ? group->members : id;
}

static void party_must_be_reached(CrossCheck *c, Text id, const char *reason)
{
        const Roster *roster = &c->l->config->roster;
        size_t count;
        const Text *persons = persons_of(c->l, &id, &count);
        if (count > 1) {
                bool *is_needed = &c->is_group_needed[roster_group(roster, id) - roster->groups];
                if (*is_needed)
                        return;
                *is_needed = true;
        }
        for (size_t i = 0; i < count; i++)
                person_must_be_reached(c, persons[i], reason);
}

/* ---- owners ----------------------------------------------------------------------------------------------------- */

/* A group's case is claimed by any of its members. */
static bool party_owns(CrossCheck *c, Text id)
{
        const Roster *roster = &c->l->config->roster;
        Party party = roster_party(roster, id, c->l->now);
        if (party.group && c->owns_group[party.group - roster->groups])
                return true;
        if (party.group)
                c->owns_group[party.group - roster->groups] = true;
        for (size_t i = 0; i < (party.group ? party.group->member_count : 1); i++) {
                const Person *person = roster_person(roster, party.group ? party.group->members[i] : id, c->l->now);
                if (person)
                        c->owns_person[person - roster->persons] = true;
        }
        return party_is_somebody(party);
}

static void collect_territories(CrossCheck *c)
{
        Loader *l = c->l;
        for (size_t i = 0; i < l->config->roster.territory_count; i++) {
                const Territory *t = &l->config->roster.territories[i];
                bool in_force = !wall_before(l->now, t->from) && wall_before(l->now, t->until);
                if (!wall_before(l->now, t->until))
                        continue;
                party_must_be_reached(c, t->owner,
                                      arena_textf(l->scratch, "they own territory %s", quoted(l, t->pattern)).data);
                if (!in_force || party_owns(c, t->owner))
                        continue;
                if (roster_employment(&l->config->roster, t->owner, l->now) == EMPLOYMENT_FUTURE)
                        row_fault(&l->territory_rows[i], "owner %s is not active today" TO_CATCH_ALL,
                                  quoted(l, t->owner));
        }
}

static void collect_groups(CrossCheck *c)
{
        const Roster *roster = &c->l->config->roster;
        for (size_t i = 0; i < roster->group_count; i++)
                party_must_be_reached(
                        c, roster->groups[i].id,
                        arena_textf(c->l->scratch, "they are in group %s", quoted(c->l, roster->groups[i].id)).data);
}

/* The nearest manager who is there, as people.csv has or last had them; else the first operator who is. */
static Text catch_all_substitute(const Loader *l, Text id)
{
        enum {
                LEVELS_MAX = 8
        };
        const Config *config = l->config;
        for (int level = 0; level < LEVELS_MAX && id.data; level++) {
                const Person *person = roster_person_last(&config->roster, id, WALL_NEVER);
                const KnownPerson *known = known_person_named(l, id);
                id = roster_canonical_id(&config->roster, person ? person->manager : known ? known->manager : TEXT_NONE);
                if (roster_has(&config->roster, id, l->now))
                        return arena_text(l->arena, id);
        }
        for (size_t i = 0; i < config->operator_count; i++)
                if (roster_has(&config->roster, config->operators[i], l->now))
                        return config->operators[i];
        return TEXT_NONE;
}

static void catch_all_check(Loader *l, const Setting *setting, Route *route)
{
        const Roster *roster = &l->config->roster;
        const Text id = route->owner;
        if (roster_has(roster, id, l->now))
                return;
        const bool has_row = roster_knows_person(l, id);
        Text substitute = has_row ? party_id(roster_catch_all(roster, id, l->now)) : TEXT_NONE;
        if (!roster_has(roster, substitute, l->now) && (substitute = catch_all_substitute(l, id)).data) {
                l->config->absent_catch_all = id;
                route->owner = substitute;
        }
        const char *fault = has_row                           ? "is not active today according to people.csv"
                            : roster_group(roster, id)        ? "has no active members"
                            : roster_is_ambiguous(roster, id) ? "is ambiguous" /* loader_recipient() lists the people */
                                                              : "is not in people.csv or groups.csv";
        if (substitute.data)
                setting_warning(l, setting, "owner %s of the last route %s (%s gets its cases)", quoted(l, id), fault,
                                quoted(l, substitute));
        /* A last day that has passed must not keep the daemon from starting with the tables that it has accepted. */
        else if (!l->purpose.is_provisional && !roster_group(roster, id) && !(has_row && (l->lists || l->purpose.own)))
                setting_error(l, setting,
                              "owner %s of the last route %s, and no manager or operator can take its cases; name "
                              "another owner",
                              quoted(l, id), fault);
}

static void collect_routes(CrossCheck *c)
{
        const RouteTable *table = &c->l->config->routes;
        const Setting *group = NULL;
        for (size_t i = 0; (group = loader_next(c->l, SECTION_ROUTE, group)); i++) {
                const Route *route = &table->routes[i];
                const char *reason = arena_textf(c->l->scratch, "they are named in route %zu", i + 1).data;
                for (size_t j = 0; j < route->inform_count; j++)
                        party_must_be_reached(c, route->inform[j].name, reason);
                if (route->owner_kind != ROUTE_OWNER_PARTY || !route->owner.data)
                        continue;
                if (i + 1 == table->count && !c->l->people_are_incomplete)
                        catch_all_check(c->l, group, (Route *)(uintptr_t)route);
                party_must_be_reached(c, route->owner, reason);
                (void)party_owns(c, route->owner);
        }
}

static const Setting *route_setting(Loader *l, const Route *route)
{
        const Setting *group = loader_next(l, SECTION_ROUTE, NULL);
        for (const Route *before = l->config->routes.routes; before < route; before++)
                group = loader_next(l, SECTION_ROUTE, group);
        return group;
}

/* These are no faults, which would become hints: the operators are notified by the roster job. */
static void vacancies_warn(Loader *l)
{
        const Config *config = l->config;
        const Vacancies all = vacancies_find(config, l->now, l->scratch);
        for (const Vacancy *v = all.items; v < all.items + all.count; v++) {
                const char *cause = vacancy_cause(v, l->scratch).data;
                if (v->route)
                        setting_warning(l, route_setting(l, v->route), "%s; name a successor", cause);
                else if (v->rows)
                        report_warning(l->report, v->rows->file, v->rows->line, "%s; name a successor in %zu %s", cause,
                                       v->rows->rows, v->rows->rows == 1 ? "row" : "rows");
                else
                        row_report(&l->territory_rows[v->territory - config->roster.territories], true, "%s; name a successor", cause);
        }
}

/* The persons of a list of people and groups, each once. reason: why they need a channel; NULL: they do not. */
static const Text *readers_collect(CrossCheck *c, const Setting *group, const char *name, const char *reason,
                                   size_t *ret_count)
{
        Loader *l = c->l;
        size_t count, person_count;
        const Text *names = setting_texts(l->scratch, group, name, &count);
        Text *readers = count > 0 ? arena_array(l->arena, Text, l->config->roster.person_count + 1) : NULL;
        bool *is_reader = arena_array(l->scratch, bool, l->config->roster.person_count + 1);
        *ret_count = 0;
        for (size_t i = 0; i < count; i++) {
                Recipient recipient = { RECIPIENT_PERSON, roster_canonical_id(&l->config->roster, names[i]) };
                if (!loader_recipient(l, setting_get(group, name), &recipient))
                        continue;
                if (reason)
                        party_must_be_reached(c, recipient.name, reason);
                const Text *persons = persons_of(l, &recipient.name, &person_count);
                for (size_t j = 0; j < person_count; j++) {
                        size_t row = roster_first_row(&l->config->roster, persons[j]);
                        if (!roster_knows_person(l, persons[j]) || is_reader[row])
                                continue;
                        is_reader[row] = true;
                        readers[(*ret_count)++] = persons[j];
                }
        }
        return readers;
}

static void collect_signals(CrossCheck *c)
{
        Loader *l = c->l;
        SignalPlan *plan = &l->config->signals;
        const Setting *signals = setting_get(l->tree->main, "signals"),
                      *accounts = setting_get(signals, "key_accounts");
        plan->readers = readers_collect(c, signals, "tell", "they are notified of signals", &plan->reader_count);
        if (accounts && loader_fields_are_mapped(l, accounts, UINT64_C(1) << FIELD_ACCOUNT))
                plan->key_accounts = loader_expression(l, accounts, NULL);
        for (const Setting *unit = NULL; (unit = setting_item(setting_get(l->tree->main, "units"), unit));) {
                const Setting *leader = setting_get(unit, "leader");
                Text id = leader ? roster_canonical_id(&l->config->roster, leader->text) : TEXT_NONE;
                if (leader && loader_recipient(l, leader, &(Recipient){ RECIPIENT_PERSON, id }))
                        party_must_be_reached(c, id, "they lead a unit");
        }
}

static void collect_reports(CrossCheck *c)
{
        ReportPlan *plan = &c->l->config->reports;
        plan->readers = readers_collect(c, setting_get(c->l->tree->main, "reports"), "readers",
                                        "they get links to reports", &plan->reader_count);
        plan->feedback_readers = readers_collect(c, setting_get(c->l->tree->main, "reports"), "feedback_readers",
                                                 "they get links to the feedback page", &plan->feedback_reader_count);
        plan->case_readers = readers_collect(c, setting_get(c->l->tree->main, "reports"), "case_readers",
                                             "they get links to cases", &plan->case_reader_count);
}

/* ---- digests ---------------------------------------------------------------------------------------------------- */

/* Of who is not there today nothing can be said. */
static bool gets_mail(const Loader *l, Text id)
{
        const Person *person = roster_person(&l->config->roster, id, l->now);
        for (size_t i = 0; person && i < person->channel_count; i++) {
                const Channel *channel = config_channel(l->config, person->channels[i]);
                if (!channel || (channel->driver->takes_digests && !channel->is_shared))
                        return true;
        }
        return !person || person->channel_count == 0; /* person_check() reports that */
}

static DigestReader digest_reader_read(Loader *l, const Setting *group)
{
        const Text every = setting_text(group, "every");
        DigestReader reader = {
                .gets = { [DIGEST_WEEK] = !text_is(every, "month"),
                          [DIGEST_MONTH] = !text_is(every, "week"),
                          [DIGEST_FIRST] = true },
                .unit = roster_canonical_unit(&l->config->roster, setting_text(group, "unit")),
                .department = setting_text(group, "department"),
        };
        (void)digest_role_parse(setting_text(group, "role"), &reader.role);
        if (reader.unit.data && !roster_has_unit(&l->config->roster, reader.unit))
                setting_fault(l, setting_get(group, "unit"), reader.unit, "nobody in people.csv belongs to unit %s (its digest will be empty)",
                              quoted(l, reader.unit));
        if (reader.unit.data && reader.department.data)
                setting_error(l, group, "a digest can have a unit or a department, but not both");
        if (reader.department.data)
                (void)loader_fields_are_mapped(l, setting_get(group, "department"), UINT64_C(1) << FIELD_DEPARTMENT);
        return reader;
}

static void collect_digests(CrossCheck *c)
{
        Loader *l = c->l;
        DigestPlan *plan = &l->config->digest;
        const Setting *digest = setting_get(l->tree->main, "digest");
        if (!digest)
                return;
        DigestReader *readers = arena_array(l->arena, DigestReader, l->config->roster.person_count + 1);
        plan->readers = readers;
        for (const Setting *group = NULL; (group = setting_item(setting_get(digest, "readers"), group));) {
                size_t count;
                DigestReader reader = digest_reader_read(l, group);
                const Text *ids = readers_collect(c, group, "to", "they get a digest", &count);
                for (size_t i = 0; i < count; i++) {
                        reader.id = ids[i];
                        if (digest_reader(plan, ids[i]))
                                setting_fault(l, group, ids[i], "%s is listed for more than one digest (only the first applies)",
                                              quoted(l, ids[i]));
                        else if (!gets_mail(l, ids[i]))
                                setting_fault(l, group, ids[i],
                                              "digests are sent by email, but %s has no email channel (they get no "
                                              "digest)",
                                              quoted(l, ids[i]));
                        else
                                readers[plan->reader_count++] = reader;
                }
        }
        plan->asks_receipts = setting_flag(digest, "receipts");
        if (plan->asks_receipts && !setting_child(l->tree->main, "inbox"))
                setting_error(l, setting_get(digest, "receipts"), "read receipts require the inbox section");
        if (!setting_child(l->tree->main, "web"))
                setting_warning(l, digest,
                                "without the web section, digests have no links and readers cannot give feedback on them");
}

/* ---- ladders ---------------------------------------------------------------------------------------------------- */

/* Is there anybody in it but the owner? */
static bool is_another(Party party, Party owner)
{
        bool another = party.person && party.person != owner.person;
        for (size_t i = 0; party.group && i < party.group->member_count && !another; i++)
                another |= !owner.person || !text_equal(party.group->members[i], owner.person->id);
        return another;
}

/* Once for each owner and office, however many steps name it. */
static void vacancy_report(CrossCheck *c, const Setting *rung, RecipientKind kind, Party owner, const char *lack)
{
        Loader *l = c->l;
        const Roster *roster = &l->config->roster;
        const size_t index = owner.person ? (size_t)(owner.person - roster->persons)
                                          : roster->person_count + (size_t)(owner.group - roster->groups);
        /* Such a group's cases go to a member, whose own manager is notified. */
        if ((owner.group && owner.group->sharing != SHARING_CLAIM) || c->vacancies[index] & 1u << kind)
                return;
        c->vacancies[index] |= 1u << kind;
        if (kind == RECIPIENT_DIRECTOR) {
                if (c->without_director.count++ == 0) {
                        c->without_director.first = party_id(owner);
                        c->without_director.step = rung;
                }
                return;
        }
        const Text catch_all = l->config->routes.count > 0 ? l->config->routes.routes[l->config->routes.count - 1].owner : TEXT_NONE;
        const bool has_next = !text_equal(party_id(owner), catch_all) ||
                              is_another(roster_party(roster, party_director(owner), l->now), owner) ||
                              is_another(roster_party(roster, party_manager(owner), l->now), owner);
        setting_fault(l, rung, party_id(owner), "tell \"%s\": %s %s %s (%s is notified)", recipient_kind_text(kind),
                      quoted(l, party_id(owner)), lack, recipient_kind_text(kind), has_next ? "the next person in line" : "nobody");
}

/* Returns the escalation step as in: in policy "one-day", step 3 */
static Text step_location(const Loader *l, const Setting *step)
{
        const Text context = text_from(setting_context(l, step));
        return (Text){ context.data, context.len - strlen(": ") };
}

static void told_by_office(CrossCheck *c, const Setting *rung, RecipientKind kind, Party owner)
{
        Loader *l = c->l;
        const char *office = recipient_kind_text(kind);
        Text id = kind == RECIPIENT_MANAGER    ? party_manager(owner)
                  : kind == RECIPIENT_DIRECTOR ? roster_director(&l->config->roster, owner, l->now)
                                               : owner.person->delegate;
        Party party = roster_party(&l->config->roster, id, l->now);
        if (text_is_empty(id)) {
                vacancy_report(c, rung, kind, owner, "has no");
        } else if (!party_is_somebody(party)) {
                /* Dates pass while the daemon runs: what was good yesterday must not keep it from starting today. */
                if (roster_knows_person(l, id))
                        setting_warning(l, rung,
                                        "tell \"%s\": %s of %s is not active today; the next manager up is notified",
                                        office, quoted(l, id), quoted(l, party_id(owner)));
        } else if (!is_another(party, owner)) {
                vacancy_report(c, rung, kind, owner, "is their own");
        } else if (!party.person || !c->reasons[party.person - l->config->roster.persons]) {
                party_must_be_reached(c, id,
                                      arena_textf(l->scratch, "they are notified as %s of %s " TEXT_F, office,
                                                  quoted(l, party_id(owner)), TEXT_ARG(step_location(l, rung)))
                                              .data);
        }
}

/* One recipient of one rung, for one of those who can own a case. */
static void told_check(CrossCheck *c, const Setting *rung, const Recipient *recipient, Party owner)
{
        RecipientKind kind = recipient->kind;
        if (kind == RECIPIENT_MANAGER || kind == RECIPIENT_DIRECTOR || (kind == RECIPIENT_DELEGATE && owner.person))
                told_by_office(c, rung, kind, owner);
        if (kind != RECIPIENT_PERSON && kind != RECIPIENT_GROUP)
                return;
        Party party = roster_party(&c->l->config->roster, recipient->name, c->l->now);
        if (party_is_somebody(party) && !is_another(party, owner))
                setting_warning(c->l, rung, "tell %s: their own cases escalate to the next manager instead",
                              quoted(c->l, recipient->name));
}

static void channel_check(CrossCheck *c, const Setting *setting, const Rung *rung, Text name)
{
        Loader *l = c->l;
        const Channel *channel = config_channel(l->config, name);
        if (!channel) {
                if (!l->is_incomplete[SECTION_CHANNEL])
                        setting_error(l, setting, "tell: unknown channel %s%s", quoted(l, name),
                                      loader_nearest(l, SECTION_CHANNEL, name));
        } else if (channel->needs_email || channel->needs_phone) {
                setting_error(l, setting, "tell: channel %s has no fixed recipient; name a person who uses it",
                              quoted(l, name));
        } else if (channel->is_shared && rung->message != MESSAGE_ALERT) {
                setting_error(l, setting, "tell: channel %s is shared, so it gets only alerts and not \"%s\"; "
                                          "replace shared with team = true to allow that",
                              quoted(l, name), message_text(rung->message));
        } else if (rung->message != MESSAGE_ALERT && !channel_takes_event(channel, "case.escalated")) {
                setting_warning(l, setting, "tell: channel %s does not get this step; add \"case.escalated\" to its events",
                                quoted(l, name));
        }
}

static void rung_check(CrossCheck *c, const Setting *group, const Rung *rung)
{
        const Setting *tell = setting_get(group, "tell");
        for (size_t i = 0; tell && i < rung->tell_count; i++) {
                Recipient recipient = rung->tell[i];
                if (recipient.kind == RECIPIENT_PERSON)
                        recipient.name = roster_canonical_id(&c->l->config->roster, recipient.name);
                if (recipient.kind == RECIPIENT_CHANNEL)
                        channel_check(c, tell, rung, recipient.name);
                else if (!loader_recipient(c->l, tell, &recipient))
                        continue;
                if (recipient.kind == RECIPIENT_PERSON || recipient.kind == RECIPIENT_GROUP)
                        party_must_be_reached(
                                c, recipient.name,
                                arena_textf(c->l->scratch, "they are notified " TEXT_F, TEXT_ARG(step_location(c->l, tell))).data);
                const Roster *roster = &c->l->config->roster;
                for (size_t j = 0; j < roster->person_count; j++)
                        if (c->owns_person[j])
                                told_check(c, tell, &recipient, (Party){ .person = &roster->persons[j] });
                for (size_t j = 0; j < roster->group_count; j++)
                        if (c->owns_group[j])
                                told_check(c, tell, &recipient, (Party){ .group = &roster->groups[j] });
        }
}

static void missing_directors_warn(const CrossCheck *c)
{
        Loader *l = c->l;
        const size_t count = c->without_director.count;
        if (count == 0)
                return;
        setting_warning(l, c->without_director.step,
                        "tell \"director\": found no director and no manager's manager for %s%s (the catch-all is "
                        "notified, except about their own cases)",
                        quoted(l, c->without_director.first),
                        count > 1 ? arena_textf(l->scratch, " and %zu more", count - 1).data : "");
}

static void collect_ladders(CrossCheck *c)
{
        const Policy *policy = c->l->config->policies;
        for (const Setting *group = NULL; (group = loader_next(c->l, SECTION_POLICY, group)); policy++) {
                const Setting *ladder = setting_get(group, "ladder"), *rung = setting_item(ladder, NULL);
                for (size_t i = 0; rung && i < policy->rung_count; i++, rung = setting_item(ladder, rung))
                        rung_check(c, rung, &policy->ladder[i]);
        }
        missing_directors_warn(c);
}

/* ---- channels of people ----------------------------------------------------------------------------------------- */

/* A channel that is not known was reported. */
static bool has_own_channel(const Config *config, const Person *person)
{
        for (size_t i = 0; i < person->channel_count; i++) {
                const Channel *channel = config_channel(config, person->channels[i]);
                if (!channel || !channel->is_shared)
                        return true;
        }
        return false;
}

static void person_check(const CrossCheck *c, size_t index)
{
        const Person *person = &c->l->config->roster.persons[index];
        if (!c->reasons[index] || has_own_channel(c->l->config, person))
                return;
        const RosterRow *row = &c->l->person_rows[index];
        const char *fault = "no usable channel", *advice = "";
        const bool lacks_email = person->channel_count == 0 && roster_row_lacks_email(row);
        if (person->channel_count > 0) {
                fault = "no usable channel other than shared ones";
                advice = ". To notify them in the shared channel, replace shared with team = true";
        } else if (lacks_email) {
                fault = "no email address";
                if (!row->cells[PERSON_EMAIL].data)
                        advice = ". Add an \"email\" column, or set columns.people.email to the heading of the column with the addresses";
        } else if (c->l->config->default_channel_count == 0 && text_is_empty(row->cells[PERSON_CHANNELS])) {
                advice = ". Name one in the \"channels\" column, or set default_channels for everybody";
        }
        if (c->has_fallback)
                row_fault(row, "%s, so their notifications go to the next person in line (%s)%s", fault, c->reasons[index], advice);
        else
                row_error(row, "%s, %s because %s%s", fault, lacks_email ? "which they need" : "but they need one",
                          c->reasons[index], advice);
}

/* Can the owner of the last route be notified? */
static bool has_fallback(const Loader *l)
{
        const RouteTable *table = &l->config->routes;
        size_t count = 0;
        Text id = table->count > 0 ? table->routes[table->count - 1].owner : TEXT_NONE;
        if (roster_knows_person(l, id))
                id = party_id(roster_catch_all(&l->config->roster, id, l->now));
        const Text *ids = persons_of(l, &id, &count);
        for (size_t i = 0; i < count; i++) {
                const Person *person = roster_person(&l->config->roster, ids[i], l->now);
                if (person && has_own_channel(l->config, person))
                        return true;
        }
        return false;
}

void check_people(Loader *l)
{
        (void)loader_charge_to(l, setting_text(l->tree->main, "people"));
        size_t persons = l->config->roster.person_count, groups = l->config->roster.group_count;
        CrossCheck c = {
                .l = l,
                .vacancies = arena_array(l->scratch, uint32_t, persons + groups + 1),
                .reasons = arena_array(l->scratch, const char *, persons + 1),
                .owns_person = arena_array(l->scratch, bool, persons + 1),
                .owns_group = arena_array(l->scratch, bool, groups + 1),
                .is_group_needed = arena_array(l->scratch, bool, groups + 1),
        };
        collect_territories(&c);
        collect_groups(&c);
        l->config->names_operators = setting_item(setting_get(l->tree->main, "operators"), NULL) != NULL;
        l->config->operators =
                readers_collect(&c, l->tree->main, "operators", "they are an operator", &l->config->operator_count);
        collect_routes(&c);
        if (!l->people_are_incomplete)
                vacancies_warn(l);
        c.has_fallback = l->purpose.is_provisional || has_fallback(l);
        collect_signals(&c);
        collect_reports(&c);
        collect_digests(&c);
        l->config->reports.unnamed = readers_collect(&c, setting_get(l->tree->main, "reports"), "unnamed", NULL,
                                                     &l->config->reports.unnamed_count);
        collect_ladders(&c);
        for (size_t i = 0; i < persons; i++)
                person_check(&c, i);
}

/* ---- Tables and channels that are valid, but have no effect ---- */

/* As "NAME", "group:NAME" or "channel:NAME". Any option counts, so that a new one needs nothing here. */
static bool setting_mentions(const Setting *s, Text name)
{
        if (s->type == SETTING_TEXT)
                return !text_is(s->name, "name") && !(s->option && s->option->kind == OPTION_CHOICE) &&
                       text_ends(s->text, name) &&
                       (s->text.len == name.len || s->text.data[s->text.len - name.len - 1] == ':');
        for (const Setting *child = s->first; child; child = child->next)
                if (setting_mentions(child, name))
                        return true;
        return false;
}

static bool is_mentioned(const ConfigTree *tree, Text name)
{
        return setting_mentions(tree->main, name) || setting_mentions(tree->sections[SECTION_POLICY], name) ||
               setting_mentions(tree->sections[SECTION_ROUTE], name);
}

static bool uses_groups(const Config *config)
{
        const Roster *roster = &config->roster;
        bool is_used = routes_have_owner(&config->routes, ROUTE_OWNER_FIELD);
        for (size_t i = 0; i < roster->group_count && !is_used; i++)
                is_used = is_mentioned(config->tree, roster->groups[i].id);
        for (size_t i = 0; i < roster->territory_count && !is_used; i++)
                is_used = roster_group(roster, roster->territories[i].owner);
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count && !is_used; p++)
                is_used = roster_group(roster, p->manager) || roster_group(roster, p->director) ||
                          roster_group(roster, p->delegate);
        return is_used;
}

bool config_uses_territories(const Config *config)
{
        const RouteTable *table = &config->routes;
        for (const Route *route = table->routes; route < table->routes + table->count; route++)
                if (recipients_have_territory_owner(route->inform, route->inform_count, &config->roster))
                        return true;
        for (const Policy *policy = config->policies; policy < config->policies + config->policy_count; policy++)
                for (const Rung *rung = policy->ladder; rung < policy->ladder + policy->rung_count; rung++)
                        if (recipients_have_territory_owner(rung->tell, rung->tell_count, &config->roster))
                                return true;
        return routes_have_owner(table, ROUTE_OWNER_TERRITORY);
}

static void territories_warn(const Config *config, Buffer *b)
{
        bool is_mapped = false;
        for (size_t i = 0; i < config->source_count; i++)
                is_mapped |= config->sources[i].place_of[FIELD_TERRITORY] != NULL;
        buffer_putf(b,
                    "%s: warning: no route uses this table, so its owners get no cases. Add this before the last "
                    "route:\n"
                    "    { when = \"exists territory\"; owner = \"territory\"; },\n"
                    "%s",
                    setting_text(config->tree->main, "territories").data,
                    is_mapped ? "" : "  and add this to the source's fields:\n    territory = \"PATH\";\n");
}

static bool has_hours(const Config *config)
{
        bool has_any = setting_get(config->tree->main, "hours") != NULL;
        for (size_t i = 0; i < config->roster.person_count; i++)
                has_any |= !config->roster.persons[i].hours.is_always;
        const ListTable *people = &config->roster.tables[LIST_PEOPLE];
        for (size_t i = 0; i < people->count; i++) /* "24/7" */
                has_any |= people->rows[i][PERSON_HOURS].len > 0;
        return has_any;
}

/* The ID of a person or group for whom a window in working time would run day and night, for lack of default hours. */
static Text owner_without_hours(const Config *config)
{
        const Roster *roster = &config->roster;
        bool needs_hours = false;
        for (size_t i = 0; i < config->policy_count; i++)
                needs_hours |= config->policies[i].window.kind != DELAY_ELAPSED;
        if (!needs_hours || setting_get(config->tree->main, "hours"))
                return TEXT_NONE;
        for (size_t i = 0; i < roster->person_count; i++)
                if (roster->persons[i].hours.is_always)
                        return roster->persons[i].id;
        for (size_t i = 0; i < roster->group_count; i++)
                if (roster->groups[i].hours.is_always && roster->groups[i].sharing == SHARING_CLAIM)
                        return roster->groups[i].id;
        return TEXT_NONE;
}

void config_write_unused(const Config *config, const Config *running, Buffer *b)
{
        if (!has_hours(config) && (!running || has_hours(running)))
                buffer_putf(b,
                            TEXT_F ": warning: nobody has working hours, so reminders and escalations are also sent "
                            "at night. Add hours = \"Mo-Fr 09:00-17:00\", or hours = \"24/7\" if that is intended\n",
                            TEXT_ARG(config->tree->main->file));
        const Text owner = owner_without_hours(config);
        if (owner.data)
                buffer_putf(b,
                            TEXT_F ": warning: a policy's window is in working time, but nights and weekends count "
                            "for owners without working hours, such as \"" TEXT_F "\". Add the default hours = "
                            "\"Mo-Fr 09:00-17:00\", or hours = \"24/7\" if that is intended\n",
                            TEXT_ARG(config->tree->main->file), TEXT_ARG(owner));
        unread_scores_write(config, b);
        if (config->roster.territory_count > 0 && !config_uses_territories(config) && !lookup_of_territories(&config->fields))
                territories_warn(config, b);
        if (config->roster.group_count > 0 && !uses_groups(config))
                buffer_putf(
                        b,
                        "%s: warning: no route, territory or policy uses these groups, so they get only cases and "
                        "tasks that are assigned manually\n",
                        setting_text(config->tree->main, "groups").data);
        for (const Setting *s = config->tree->sections[SECTION_CHANNEL]->first; s; s = s->next) {
                const Channel *channel = config_channel(config, setting_text(s, "name"));
                if (channel && channel->person_count == 0 && !channel->is_sync && !is_mentioned(config->tree, channel->name))
                        buffer_putf(
                                b,
                                TEXT_F ":%u: warning: channel \"%s\" is not used; add %s\"channel:%s\" to tell in a "
                                "policy\n",
                                TEXT_ARG(s->file), s->line, channel->name.data,
                                channel->is_shared ? "" : "it to the channels of a person in people.csv, or ",
                                channel->name.data);
        }
}
