#include "rules/route.h"

#include "text/grapheme.h"
#include "values/placeholder.h"

enum {
        FOREIGN_ID_BYTES_MAX = 64
}; /* of an id or a territory that a message brought, in the trail */

typedef struct Router {
        const RouteTable *table;
        const Roster *roster;
        Response *r;
        WallTime at;
        Arena *arena;
        JsonWriter trail;
        size_t not_informed; /* notes in the trail */
        size_t left_out;     /* of those who are to be informed, beyond the limit */
} Router;

static Text foreign(const Router *router, Text text)
{
        return grapheme_clean(router->arena, text, FOREIGN_ID_BYTES_MAX);
}

static Text field_name(const Router *router, FieldId field)
{
        return router->r->fields->fields[field].name;
}

/* Says why nobody was found for the name `written`. The result begins with `subject`, which ends with that name.
 * `link` joins it to the verb: "", or ", who". */
static Text not_found_text(const Router *router, Text subject, const char *link, Text written)
{
        const Text ambiguity = roster_ambiguity_text(router->roster, written, router->arena);
        if (ambiguity.data)
                return arena_join(router->arena, subject, TEXT(": "), ambiguity);
        return arena_textf(router->arena, TEXT_F "%s is not currently in the roster", TEXT_ARG(subject), link);
}

static Text foreign_quoted(const Router *router, Text text)
{
        return arena_join(router->arena, TEXT("\""), foreign(router, text), TEXT("\""));
}

static Party party_owner(const Router *router, Text id, Text *ret_why)
{
        Party owner = roster_owner(router->roster, id, router->at);
        *ret_why = party_is_somebody(owner) ? TEXT("named by the route") : not_found_text(router, id, "", id);
        return owner;
}

static Party territory_owner(const Router *router, Text *ret_why)
{
        const Value *value = response_value(router->r, FIELD_TERRITORY);
        Text territory = response_text(router->r, FIELD_TERRITORY);
        const Territory *row = territory.data ? roster_territory(router->roster, territory, router->at) : NULL;
        Party owner = row ? roster_owner(router->roster, row->owner, router->at) : (Party){ 0 };
        if (!territory.data)
                *ret_why = arena_textf(router->arena, "territory is %s", value_why_text(value->why));
        else if (!row)
                *ret_why = arena_textf(router->arena, "territory \"" TEXT_F "\" has no current row in territories.csv",
                                       TEXT_ARG(foreign(router, territory)));
        else
                *ret_why = arena_join(router->arena, TEXT("territory "), row->pattern, TEXT(" belongs to "), row->owner);
        if (row && !party_is_somebody(owner))
                *ret_why = not_found_text(router, *ret_why, ", who", row->owner);
        return owner;
}

static Party field_owner(const Router *router, FieldId field, Text *ret_why)
{
        const Value *value = response_value(router->r, field);
        Text id = response_text(router->r, field);
        Text name = field_name(router, field);
        Party owner = id.data ? roster_owner(router->roster, roster_canonical_id(router->roster, id), router->at)
                              : (Party){ 0 };
        if (!id.data)
                *ret_why = arena_textf(router->arena, TEXT_F " is %s", TEXT_ARG(name),
                                       value->type == VALUE_UNKNOWN ? value_why_text(value->why) : "not a string");
        else if (!party_is_somebody(owner))
                *ret_why = not_found_text(router, arena_join(router->arena, name, TEXT(" is "), foreign_quoted(router, id)),
                                          ", who", id);
        else
                *ret_why = arena_join(router->arena, TEXT("named by "), name);
        return owner;
}

static Party route_owner(const Router *router, const Route *route, Text *ret_why)
{
        return route->owner_kind == ROUTE_OWNER_PARTY       ? party_owner(router, route->owner, ret_why)
               : route->owner_kind == ROUTE_OWNER_TERRITORY ? territory_owner(router, ret_why)
                                                            : field_owner(router, route->owner_field, ret_why);
}

static Text owner_as_written(const Router *router, const Route *route)
{
        return route->owner_kind == ROUTE_OWNER_PARTY ? route->owner
               : route->owner_kind == ROUTE_OWNER_TERRITORY
                       ? TEXT("territory")
                       : arena_textf(router->arena, "field:" TEXT_F, TEXT_ARG(route->owner));
}

/* Opens the object of a route; whoever resolves its owner closes it. */
static Truth route_try(Router *router, size_t index)
{
        const Route *route = &router->table->routes[index];
        Truth truth = route->when ? expr_eval(route->when, router->r, router->arena) : TRUTH_TRUE;
        JsonWriter *w = &router->trail;
        json_open(w, '{');
        json_members(
                w, J_INTEGER("route", index + 1), J_WORD("result", truth_text(truth)),
                J_TEXT("clause", route->when ? expr_explain(route->when, router->r, router->arena) : TEXT("always")),
                J_TEXT("names", owner_as_written(router, route)));
        if (route->name.data)
                json_field_text(w, "name", route->name);
        return truth;
}

static void route_close(Router *router, Party owner, Text why)
{
        JsonWriter *w = &router->trail;
        json_field_bool(w, "decided", party_is_somebody(owner));
        if (why.data)
                json_field_text(w, "why", why);
        if (party_is_somebody(owner))
                json_field_text(w, "owner", party_id(owner));
}

/* The first that matches; the last one always does. Its object stays open. */
static size_t route_match(Router *router, size_t from)
{
        for (size_t i = from;; i++) {
                must(i < router->table->count);
                if (route_try(router, i) == TRUTH_TRUE)
                        return i;
                route_close(router, (Party){ 0 }, TEXT_NONE);
                json_close(&router->trail, '}');
        }
}

static void not_informed(Router *router, Text why)
{
        if (router->not_informed++ == 0) {
                json_key(&router->trail, "not_informed");
                json_open(&router->trail, '[');
        }
        json_put_text(&router->trail, why);
}

static void inform_add(Router *router, Text id, Routed *ret)
{
        Party party = roster_party(router->roster, roster_canonical_id(router->roster, id), router->at);
        bool is_there = party_is_somebody(party);
        Text found = is_there ? party_id(party) : TEXT_NONE;
        if (is_there &&
            (text_equal(found, party_id(ret->owner)) || text_is_among(found, ret->inform, ret->inform_count)))
                return;
        if ((is_there ? ret->inform_count : router->not_informed) >= INFORM_MAX)
                router->left_out++;
        else if (is_there)
                ret->inform[ret->inform_count++] = found;
        else
                not_informed(router, not_found_text(router, foreign_quoted(router, id), "", id));
}

static void inform_field(Router *router, Text name, Routed *ret)
{
        FieldId field;
        if (!field_find(router->r->fields, name, &field))
                return;
        const Value *value = response_value(router->r, field);
        if (value->type == VALUE_TEXT)
                inform_add(router, value->text, ret);
        for (size_t i = 0; value->type == VALUE_LIST && i < value->list.count; i++)
                inform_add(router, value->list.items[i], ret);
        if (value->type == VALUE_UNKNOWN)
                not_informed(router,
                             arena_textf(router->arena, TEXT_F " is %s", TEXT_ARG(name), value_why_text(value->why)));
}

static void inform_territory_owner(Router *router, Routed *ret)
{
        Text why;
        const Party owner = territory_owner(router, &why);
        if (party_is_somebody(owner))
                inform_add(router, party_id(owner), ret);
        else
                not_informed(router, why);
}

static void inform_resolve(Router *router, const Route *route, Routed *ret)
{
        ret->inform = route->inform_count > 0 ? arena_array(router->arena, Text, INFORM_MAX) : NULL;
        ret->inform_count = 0;
        for (size_t i = 0; i < route->inform_count; i++) {
                const Recipient *to = &route->inform[i];
                must(to->kind == RECIPIENT_PERSON || to->kind == RECIPIENT_GROUP || to->kind == RECIPIENT_FIELD);
                if (to->kind == RECIPIENT_FIELD)
                        inform_field(router, to->name, ret);
                else if (recipient_is_territory_owner(to, router->roster))
                        inform_territory_owner(router, ret);
                else
                        inform_add(router, to->name, ret);
        }
        if (router->left_out > 0)
                not_informed(router, arena_textf(router->arena, "%zu more, because at most %d can be informed", router->left_out,
                                                 INFORM_MAX));
        if (router->not_informed > 0)
                json_close(&router->trail, ']');
        if (ret->inform_count == 0)
                return;
        json_field_open(&router->trail, "informed", '[');
        for (size_t i = 0; i < ret->inform_count; i++)
                json_put_text(&router->trail, ret->inform[i]);
        json_close(&router->trail, ']');
}

/* Somebody, even if the list of people has outlived them: a case without an owner would be a customer forgotten. */
static Party catch_all_owner(Router *router, Text *ret_why)
{
        const Route *route = &router->table->routes[router->table->count - 1];
        must(route->owner_kind == ROUTE_OWNER_PARTY);
        const Party owner = party_owner(router, route->owner, ret_why);
        return party_is_somebody(owner) ? owner : roster_catch_all(router->roster, route->owner, router->at);
}

/* Leaves the object of the route that names the owner open. */
static void owner_resolve(Router *router, size_t matched, Routed *ret)
{
        const RouteTable *table = router->table;
        for (ret->route = matched;; ret->route = route_match(router, ret->route + 1)) {
                Text why;
                const bool is_last = ret->route == table->count - 1;
                ret->owner = is_last ? catch_all_owner(router, &why) : route_owner(router, &table->routes[ret->route], &why);
                ret->is_catch_all = is_last && ret->route != matched;
                route_close(router, ret->owner,
                            ret->is_catch_all ? TEXT("the catch-all owner, because the matching route names nobody") : why);
                if (party_is_somebody(ret->owner))
                        return;
                json_close(&router->trail, '}');
        }
}

void route_resolve(const RouteTable *table, const Roster *roster, Response *r, Severity severity, WallTime at,
                   Arena *arena, Routed *ret)
{
        Buffer buffer = buffer_in(arena);
        Router router = { table, roster, r, at, arena, .trail = json_writer(&buffer) };
        must(table->count > 0);
        r->severity = severity_text(severity);
        json_open(&router.trail, '[');
        const size_t matched = route_match(&router, 0);
        const Route *route = &table->routes[matched];
        ret->is_shadow = route->is_shadow;
        ret->is_control = route->is_control;
        owner_resolve(&router, matched, ret);
        inform_resolve(&router, route, ret);
        json_close(&router.trail, '}');
        json_close(&router.trail, ']');
        ret->trail = buffer_text(&buffer);
}

bool recipient_is_territory_owner(const Recipient *to, const Roster *roster)
{
        return to->may_be_territory && !roster_resolve(roster, to->name).data;
}

bool recipients_have_territory_owner(const Recipient *list, size_t count, const Roster *roster)
{
        for (size_t i = 0; i < count; i++)
                if (recipient_is_territory_owner(&list[i], roster))
                        return true;
        return false;
}

Text territory_owner_id(const Roster *roster, Response *r, WallTime at)
{
        const Territory *row = roster_territory(roster, response_text(r, FIELD_TERRITORY), at);
        return row ? row->owner : TEXT_NONE;
}

static Text owner_id(const Route *route, const Roster *roster, Response *r, WallTime at)
{
        if (route->owner_kind != ROUTE_OWNER_TERRITORY)
                return route->owner_kind == ROUTE_OWNER_FIELD ? response_text(r, route->owner_field) : route->owner;
        return territory_owner_id(roster, r, at);
}

/* As route_resolve(), but without a trail, because every satisfied response passes here. */
static Party owner_find(const RouteTable *table, const Roster *roster, Response *r, WallTime at, Arena *arena,
                        FieldId *ret_unknown)
{
        *ret_unknown = FIELDS_MAX;
        for (size_t i = 0; i < table->count - 1; i++) {
                const Route *route = &table->routes[i];
                if (route->when && expr_eval(route->when, r, arena) != TRUTH_TRUE)
                        continue;
                const Text id = owner_id(route, roster, r, at);
                const Party party = roster_owner(roster, roster_canonical_id(roster, id), at);
                if (party_is_somebody(party))
                        return party;
                if (route->owner_kind == ROUTE_OWNER_FIELD && id.data && !placeholder_is_identity(id) && *ret_unknown == FIELDS_MAX)
                        *ret_unknown = route->owner_field;
        }
        return roster_catch_all(roster, table->routes[table->count - 1].owner, at);
}

Party route_party(const RouteTable *table, const Roster *roster, Response *r, WallTime at, Arena *arena)
{
        FieldId unknown;
        r->severity = severity_text(SEVERITY_NORMAL);
        return owner_find(table, roster, r, at, arena, &unknown);
}

FieldId route_unknown_owner(const RouteTable *table, const Roster *roster, Response *r, Severity severity, WallTime at,
                            Arena *arena)
{
        FieldId unknown;
        r->severity = severity_text(severity);
        (void)owner_find(table, roster, r, at, arena, &unknown);
        return unknown;
}

static uint64_t bit_if_unreadable(Response *r, FieldId field)
{
        return value_is_unreadable(response_value(r, field)) ? UINT64_C(1) << field : 0;
}

uint64_t route_unreadable_fields(const RouteTable *table, Response *r, Severity severity, Arena *arena)
{
        uint64_t fields = 0;
        FieldId field;
        r->severity = severity_text(severity);
        for (const Route *route = table->routes; route < table->routes + table->count; route++) {
                const bool matches = !route->when || expr_eval(route->when, r, arena) == TRUTH_TRUE;
                fields |= route->when && r->has_doubt ? expr_unreadable_fields(route->when, r, arena) : 0;
                if (!matches)
                        continue;
                for (const Recipient *to = route->inform; to < route->inform + route->inform_count; to++)
                        if (to->kind == RECIPIENT_FIELD && field_find(r->fields, to->name, &field))
                                fields |= bit_if_unreadable(r, field);
                        else if (to->may_be_territory)
                                fields |= bit_if_unreadable(r, FIELD_TERRITORY);
                if (route->owner_kind == ROUTE_OWNER_PARTY)
                        break;
                field = route->owner_kind == ROUTE_OWNER_FIELD ? route->owner_field : FIELD_TERRITORY;
                fields |= bit_if_unreadable(r, field);
                if (response_has(r, field) || response_is_looked_up(r, field))
                        break;
        }
        return fields;
}

bool routes_have_owner(const RouteTable *table, RouteOwnerKind kind)
{
        for (size_t i = 0; i < table->count; i++)
                if (table->routes[i].owner_kind == kind)
                        return true;
        return false;
}
