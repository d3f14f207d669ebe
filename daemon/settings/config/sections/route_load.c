/* Routes: who owns a case. The first that matches counts, and the last one matches always. */
#include "config/loader.h"

#include "config/known_people.h"

/* A field that carries ids of people: mapped, and of a type that can. */
static bool route_field(Loader *l, const Setting *where, Text name, bool allows_list, FieldId *ret)
{
        const FieldTable *fields = &l->config->fields;
        Suggestion nearest = suggestion_for(name);
        if (!field_find(fields, name, ret)) {
                for (size_t i = 0; i < fields->count; i++)
                        suggestion_offer(&nearest, fields->fields[i].name);
                if (!l->is_incomplete[SECTION_SOURCE])
                        setting_error(l, where, TEXT_F ": unknown field %s%s", TEXT_ARG(where->name), quoted(l, name),
                                      nearest.nearest.data ? suggestion_text(&nearest, l->scratch) : loader_mapped_text(l));
                return false;
        }
        FieldType type = fields->fields[*ret].type;
        if (type != FIELD_TYPE_TEXT && (type != FIELD_TYPE_LIST || !allows_list)) {
                setting_error(l, where, TEXT_F ": field %s is a %s field, but people's IDs require a text field%s",
                              TEXT_ARG(where->name), quoted(l, name), field_type_text(type),
                              allows_list ? " or a list" : "");
                return false;
        }
        return loader_fields_are_mapped(l, where, UINT64_C(1) << *ret);
}

/* "manager, director" as it should have been written. */
static const char *as_list(const Loader *l, Text names)
{
        Buffer b = buffer_in(l->scratch);
        Text name;
        for (Text rest = names; text_split(&rest, ',', &name);)
                buffer_putf(&b, "%s%s", b.len > 0 ? ", " : "", quoted(l, text_trim(name)));
        return arena_textf(l->scratch, "; to name several, use a list: [ " TEXT_F " ]", TEXT_ARG(buffer_text(&b))).data;
}

/* A misspelt "manager" looks like the id of a person. */
static void keywords_offer(const Setting *where, RecipientKind kind, Suggestion *nearest)
{
        static const RecipientKind words[] = { RECIPIENT_OWNER, RECIPIENT_MANAGER, RECIPIENT_DIRECTOR,
                                               RECIPIENT_DELEGATE, RECIPIENT_INFORM };
        for (size_t i = 0; i < COUNT_OF(words) && kind == RECIPIENT_PERSON && text_is(where->name, "tell"); i++)
                suggestion_offer(nearest, text_from(recipient_kind_text(words[i])));
        const bool takes_territory = text_is(where->name, "tell") || text_is(where->name, "inform");
        if (text_is(where->name, "owner") || (takes_territory && kind == RECIPIENT_PERSON))
                suggestion_offer(nearest, TEXT("territory"));
}

/* A misspelt keyword or list is an error. Any other name may be that of a leaver, who must not block a reload. */
static void recipient_report(Loader *l, const Setting *where, const Recipient *recipient)
{
        const Text name = recipient->name;
        const Text ambiguity = roster_ambiguity_text(&l->config->roster, name, l->scratch);
        if (ambiguity.data) {
                setting_fault(l, where, name, TEXT_F " %s: %s; use the ID (the name is skipped)", TEXT_ARG(where->name),
                              quoted(l, name), ambiguity.data);
                return;
        }
        Text rest = name, first = name;
        (void)text_split(&rest, ',', &first);
        Suggestion nearest = suggestion_for(first);
        keywords_offer(where, recipient->kind, &nearest);
        const bool is_slip = (nearest.nearest.data || (rest.data && roster_resolve(&l->config->roster, first).data)) &&
                             !known_person_named(l, name);
        parties_offer(l, &nearest, recipient->kind == RECIPIENT_GROUP);
        const Text message = arena_textf(
                l->scratch, TEXT_F ": %s is %s%s", TEXT_ARG(where->name), quoted(l, name),
                recipient->kind == RECIPIENT_GROUP ? "not in groups.csv" : "not in people.csv or groups.csv",
                is_slip && rest.data ? as_list(l, name) : suggestion_text(&nearest, l->scratch));
        if (is_slip)
                setting_error(l, where, "%s", message.data);
        else
                setting_fault(l, where, name, "%s (the name is skipped)", message.data);
}

static void territory_namesake_warn(const Loader *l, const Setting *where, Text id)
{
        const char *kind = roster_knows_person(l, id) ? "person" : "group";
        setting_warning(l, where,
                        TEXT_F ": \"territory\" means the %s with that ID, not the territory's owner; write "
                               "\"%s:" TEXT_F "\" if you mean this %s, or else change the ID",
                        TEXT_ARG(where->name), kind, kind, TEXT_ARG(id), kind);
}

bool loader_recipient(Loader *l, const Setting *where, Recipient *recipient)
{
        Text name = recipient->name;
        FieldId field;
        if (recipient->kind == RECIPIENT_FIELD)
                return route_field(l, where, name, true, &field);
        if (recipient_is_territory_owner(recipient, &l->config->roster))
                return loader_fields_are_mapped(l, where, UINT64_C(1) << FIELD_TERRITORY);
        if (recipient->may_be_territory)
                territory_namesake_warn(l, where, name);
        bool is_person = recipient->kind == RECIPIENT_PERSON, is_group = recipient->kind == RECIPIENT_GROUP;
        if ((!is_person && !is_group) || l->people_are_incomplete || (is_person && roster_knows_person(l, name)))
                return true;
        if (roster_group(&l->config->roster, name)) {
                recipient->kind = RECIPIENT_GROUP;
                return true;
        }
        recipient_report(l, where, recipient);
        return false;
}

/* Who can be named by an id, or stand in a field. */
static bool is_somebody(const Loader *l, Text text, Recipient *ret)
{
        const Roster *roster = &l->config->roster;
        if (!recipient_parse(text, ret) && !recipient_parse(roster_canonical_id(roster, text), ret)) {
                *ret = (Recipient){ RECIPIENT_PERSON, text }; /* a leaver's full name */
                return text.len > 0 && !memchr(text.data, ':', text.len);
        }
        if (ret->kind != RECIPIENT_PERSON && ret->kind != RECIPIENT_GROUP)
                return ret->kind == RECIPIENT_FIELD;
        ret->name = roster_canonical_id(roster, ret->name);
        return true;
}

static void route_owner(Loader *l, const Setting *group, Route *route)
{
        const Setting *owner = setting_get(group, "owner");
        Recipient recipient;
        if (!owner)
                return;
        if (text_is(owner->text, "territory")) {
                route->owner_kind = ROUTE_OWNER_TERRITORY;
        } else if (!is_somebody(l, owner->text, &recipient)) {
                setting_error(l, owner,
                              "owner %s is not allowed; expected \"territory\", \"field:NAME\", or the ID of a "
                              "person or group",
                              quoted(l, owner->text));
        } else if (recipient.kind == RECIPIENT_FIELD) {
                route->owner = recipient.name;
                route->owner_kind = ROUTE_OWNER_FIELD;
                (void)route_field(l, owner, recipient.name, false, &route->owner_field);
        } else {
                route->owner = recipient.name;
                route->owner_kind = ROUTE_OWNER_PARTY;
                /* A leaver is reported as a vacancy. */
                if (!roster_resolve_with_leavers(&l->config->roster, recipient.name).data || recipient.kind == RECIPIENT_GROUP)
                        (void)loader_recipient(l, owner, &recipient);
        }
}

static void route_inform(Loader *l, const Setting *group, Route *route)
{
        const Setting *setting = setting_get(group, "inform");
        const Text *texts = setting_texts(l->arena, group, "inform", &route->inform_count);
        Recipient *inform = arena_array(l->arena, Recipient, route->inform_count + 1);
        route->inform = inform;
        for (size_t i = 0; i < route->inform_count; i++)
                if (is_somebody(l, texts[i], &inform[i]))
                        (void)loader_recipient(l, setting, &inform[i]);
                else
                        setting_error(
                                l, setting,
                                "inform %s is not allowed; expected \"territory\", \"field:NAME\", or the ID of a person or group",
                                quoted(l, texts[i]));
}

static void check_catch_all(Loader *l)
{
        const RouteTable *table = &l->config->routes;
        const Setting *always = NULL, *last = NULL;
        for (const Setting *group = NULL; (group = loader_next(l, SECTION_ROUTE, group)); last = group)
                if (always)
                        setting_error(l, group,
                                      "this route is never used, because the route on line %u matches every response",
                                      always->line);
                else if (!setting_child(group, "when"))
                        always = group;
        if (last && !always)
                setting_error(l, last,
                              "the last route must match every response, so that each case has an owner; remove its "
                              "\"when\"");
        else if (last && always == last && table->routes[table->count - 1].owner_kind != ROUTE_OWNER_PARTY)
                setting_error(l, last,
                              "the last route must name a person or group, so that every case has an owner");
}

void load_routes(Loader *l)
{
        Route *routes = arena_array(l->arena, Route, setting_count(l->tree->sections[SECTION_ROUTE]) + 1);
        l->config->routes.routes = routes;
        for (const Setting *group = NULL; (group = loader_next(l, SECTION_ROUTE, group));) {
                Route *route = &routes[l->config->routes.count++];
                route->is_control = text_is(setting_text(group, "mode"), "control");
                route->is_shadow = route->is_control || text_is(setting_text(group, "mode"), "shadow");
                route->name = setting_text(group, "name");
                route->when_text = setting_text(group, "when");
                route->when = loader_condition(l, group, EXPR_HAS_SEVERITY | (route->is_shadow ? 0 : EXPR_MISSING_TEXT_IS_EMPTY));
                route_owner(l, group, route);
                route_inform(l, group, route);
        }
        check_catch_all(l);
}
