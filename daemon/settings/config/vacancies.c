#include "config/vacancies.h"

/* Returns the first time from `at` on at which neither the person nor any member of the group is employed. */
static WallTime employment_end(const Roster *roster, Party owner, WallTime at)
{
        const size_t count = owner.group ? owner.group->member_count : 1;
        for (;;) { /* each round passes the end of a row */
                WallTime until = at;
                for (size_t i = 0; i < count; i++) {
                        const Person *person =
                                roster_person(roster, owner.group ? owner.group->members[i] : owner.person->id, at);
                        until = person ? wall_later(until, person->until) : until;
                }
                if (!wall_before(at, until))
                        return at;
                at = until;
        }
}

/* Returns the person or group that is or was meant. Somebody who has never been employed is nobody. */
static Party owner_find(const Roster *roster, Text written, WallTime at)
{
        const Text id = roster_resolve_with_leavers(roster, written);
        const Party owner = id.data ? roster_party_or_leaver(roster, id, at) : (Party){ 0 };
        if (!owner.group)
                return owner;
        for (size_t i = 0; i < owner.group->member_count; i++) {
                const Text member = roster_resolve_with_leavers(roster, owner.group->members[i]);
                if (member.data && roster_party_or_leaver(roster, member, at).person)
                        return owner;
        }
        return (Party){ 0 };
}

/* Sets the owner and the time, and returns whether the owner leaves before the end of the period [start, end). */
static bool vacancy_resolve(const Roster *roster, Text owner, WallTime now, WallTime start, WallTime end,
                            Vacancy *vacancy)
{
        vacancy->owner = owner_find(roster, owner, start);
        if (!party_is_somebody(vacancy->owner))
                return false;
        const bool is_employed_at_start =
                roster_can_tell(roster, roster_party(roster, party_id(vacancy->owner), start), start);
        const WallTime from = employment_end(roster, vacancy->owner, is_employed_at_start ? start : now);
        vacancy->from = wall_before(now, from) ? from : WALL_NONE;
        return wall_before(from, end);
}

static void vacancy_add(Vacancies *all, Vacancy vacancy, Arena *arena)
{
        all->items = arena_grow(arena, all->items, all->count, &all->capacity, sizeof(Vacancy));
        all->items[all->count++] = vacancy;
}

Vacancies vacancies_find(const Config *config, WallTime now, Arena *arena)
{
        const Roster *roster = &config->roster;
        const RouteTable *table = &config->routes;
        Vacancies all = { 0 };
        for (const Route *route = table->routes; route < table->routes + table->count; route++) {
                Vacancy vacancy = { .route = route };
                if (route->owner_kind != ROUTE_OWNER_PARTY ||
                    !vacancy_resolve(roster, route->owner, now, now, WALL_NEVER, &vacancy))
                        continue;
                const bool is_last = route + 1 == table->routes + table->count;
                if (!is_last || wall_is_set(vacancy.from))
                        vacancy_add(&all, vacancy, arena);
        }
        for (const Territory *row = roster->territories; row < roster->territories + roster->territory_count; row++) {
                Vacancy vacancy = { .territory = row };
                if (vacancy_resolve(roster, row->owner, now, wall_later(now, row->from), row->until, &vacancy))
                        vacancy_add(&all, vacancy, arena);
        }
        for (const TableOwner *rows = config->table_owners; rows; rows = rows->next) {
                Vacancy vacancy = { .rows = rows };
                if (vacancy_resolve(roster, rows->name, now, now, WALL_NEVER, &vacancy))
                        vacancy_add(&all, vacancy, arena);
        }
        return all;
}

Text vacancy_subject(const Config *config, const Vacancy *vacancy, Arena *arena)
{
        const Route *route = vacancy->route;
        const TableOwner *rows = vacancy->rows;
        if (rows)
                return arena_textf(arena, TEXT_F " (%zu %s of \"" TEXT_F "\")", TEXT_ARG(rows->file), rows->rows,
                                   rows->rows == 1 ? "row" : "rows", TEXT_ARG(rows->name));
        if (!route)
                return arena_join(arena, TEXT("territory "), vacancy->territory->pattern);
        const size_t number = (size_t)(route - config->routes.routes) + 1;
        const Text label = route->name.data ? route->name : route->when_text;
        if (!label.data)
                return arena_textf(arena, "route %zu", number);
        return arena_textf(arena, "route %zu (\"" TEXT_F "\")", number, TEXT_ARG(label));
}

Text vacancy_cause(const Vacancy *vacancy, Arena *arena)
{
        const Text id = party_id(vacancy->owner);
        const bool is_group = vacancy->owner.group != NULL;
        if (!wall_is_set(vacancy->from))
                return arena_textf(arena, "owner \"" TEXT_F "\" has %s", TEXT_ARG(id),
                                   is_group ? "no members left" : "left");
        /* A group's last member may be in another zone. Noon is on the right day in both. */
        const Civil day = zone_local(party_zone(vacancy->owner), wall_sub(vacancy->from, span_times(SPAN_HOUR, 12)));
        return arena_textf(arena, "owner \"" TEXT_F "\" %s after %04d-%02d-%02d", TEXT_ARG(id),
                           is_group ? "has no members" : "leaves", (int)day.year, day.month, day.day);
}
