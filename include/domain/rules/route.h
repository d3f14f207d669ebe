/* route.h - who owns a response: the first route that matches.
 * Pure; routes live in the Config's arena. */
#pragma once

#include "roster/people.h"
#include "rules/rules.h"

typedef enum RouteOwnerKind {
        ROUTE_OWNER_PARTY,     /* a person's or a group's id */
        ROUTE_OWNER_TERRITORY, /* looked up in the territories */
        ROUTE_OWNER_FIELD,     /* a field that carries the id */
} RouteOwnerKind;

typedef struct Route {
        Text name;        /* absent: it has only its number */
        Text when_text;   /* absent: always */
        const Expr *when; /* NULL: always */
        RouteOwnerKind owner_kind;
        Text owner; /* id, or the field's name */
        FieldId owner_field;
        const Recipient *inform; /* persons, groups, fields, the territory's owner */
        size_t inform_count;
        bool is_shadow;  /* nobody is told */
        bool is_control; /* a shadow that a pilot is compared with */
} Route;

typedef struct RouteTable {
        const Route *routes;
        size_t count; /* the last one matches always and names somebody */
} RouteTable;

bool routes_have_owner(const RouteTable *table, RouteOwnerKind kind);

/* Bit n: a route takes its owner from field n. */
static inline uint64_t routes_owner_fields(const RouteTable *table)
{
        uint64_t fields = 0;
        for (size_t i = 0; i < table->count; i++)
                if (table->routes[i].owner_kind == ROUTE_OWNER_FIELD)
                        fields |= UINT64_C(1) << table->routes[i].owner_field;
        return fields;
}

/* Returns whether the recipient is the owner of the response's row in territories.csv. That is what "territory" means,
 * unless a person or group has this ID. An archived policy is read without a roster, so parsing cannot decide it. */
bool recipient_is_territory_owner(const Recipient *to, const Roster *roster);
bool recipients_have_territory_owner(const Recipient *list, size_t count, const Roster *roster);

/* Returns the ID of the owner of the response's row in territories.csv, who may have left; absent if it has no row. */
Text territory_owner_id(const Roster *roster, Response *r, WallTime at);

enum {
        INFORM_MAX = 64
};

typedef struct Routed {
        size_t route; /* the one that named the owner */
        Party owner;  /* always somebody */
        /* The route that matched could name nobody, and only the last one could. */
        bool is_catch_all;
        bool is_shadow, is_control;
        /* Ids of persons and groups that exist, without the owner and without repeats; at most INFORM_MAX. */
        Text *inform;
        size_t inform_count;
        Text trail; /* JSON array: an object a route tried: route, result, clause, and why the owner is who it is */
} Routed;

/* Where the route that matched can name nobody, a later one supplies the owner, and the first still says who is informed and
 * whether it is a shadow. at: when the roster is asked. */
void route_resolve(const RouteTable *table, const Roster *roster, Response *r, Severity severity, WallTime at, Arena *arena, Routed *ret);

/* Only whom the routes name, for an answer that gets no case: without a word of why, and at normal severity. */
Party route_party(const RouteTable *table, const Roster *roster, Response *r, WallTime at, Arena *arena);

/* Bit n: field n is unreadable, and the choice of the route, its owner or whom it informs depends on it. */
uint64_t route_unreadable_fields(const RouteTable *table, Response *r, Severity severity, Arena *arena);

/* The first field in which a route that is tried finds an owner who is not in the roster; FIELDS_MAX if there is none. */
FieldId route_unknown_owner(const RouteTable *table, const Roster *roster, Response *r, Severity severity, WallTime at,
                            Arena *arena);
