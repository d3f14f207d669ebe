#include "config/operators.h"

#include "config/loader.h"

enum {
        LEVELS_MAX = 8 /* of managers, who may form a loop */
};

typedef struct ReaderSearch {
        const Roster *roster;
        Reachability reachability;
        WallTime now;
        Arena *arena;
        TextList found;
        size_t capacity;
} ReaderSearch;

static void id_add(ReaderSearch *search, Text id)
{
        TextList *found = &search->found;
        if (text_is_among(id, found->texts, found->count))
                return;
        found->texts = arena_grow(search->arena, found->texts, found->count, &search->capacity, sizeof(Text));
        found->texts[found->count++] = arena_text(search->arena, id);
}

/* Adds the person, or the group's members, as far as they are reachable. Returns whether anybody is. */
static bool party_add(ReaderSearch *search, Text id)
{
        const Group *group = roster_party(search->roster, id, search->now).group;
        bool has_reader = false;
        for (size_t i = 0; i < (group ? group->member_count : 1); i++) {
                const Person *person = roster_person(search->roster, group ? group->members[i] : id, search->now);
                if (!person || !search->reachability.test(search->reachability.userdata, person))
                        continue;
                id_add(search, person->id);
                has_reader = true;
        }
        return has_reader;
}

static void nearest_manager_add(ReaderSearch *search, Text id)
{
        for (int level = 0; level < LEVELS_MAX; level++) {
                const Party party = roster_party_or_leaver(search->roster, id, search->now);
                if (!party_is_somebody(party))
                        return;
                id = roster_resolve_with_leavers(search->roster, party_manager(party));
                if (!id.data || party_add(search, id))
                        return;
        }
}

TextList operators_named(const Config *config, Arena *arena)
{
        const Roster *roster = &config->roster;
        ReaderSearch search = { .arena = arena };
        size_t count;
        const Text *names = setting_texts(arena, config->tree->main, "operators", &count);
        for (size_t i = 0; i < count; i++) {
                const Group *group = roster_group(roster, roster_canonical_id(roster, names[i]));
                for (size_t j = 0; j < (group ? group->member_count : 1); j++) {
                        const Text id = roster_resolve_with_leavers(roster, group ? group->members[j] : names[i]);
                        if (id.data)
                                id_add(&search, id);
                }
        }
        return search.found;
}

TextList operators_fallback(const Config *config, Reachability reachability, WallTime now, Arena *arena)
{
        ReaderSearch search = { &config->roster, reachability, now, arena };
        const TextList named = operators_named(config, arena);
        for (size_t i = 0; i < named.count; i++)
                nearest_manager_add(&search, named.texts[i]);

        const Text catch_all = config->routes.routes[config->routes.count - 1].owner;
        if (search.found.count == 0 && !party_add(&search, catch_all))
                nearest_manager_add(&search, catch_all);
        return search.found;
}

static bool has_channel(const void *config, const Person *person)
{
        for (size_t i = 0; i < person->channel_count; i++) {
                const Channel *channel = config_channel(config, person->channels[i]);
                if (channel && !channel->is_shared)
                        return true;
        }
        return false;
}

TextList operators_without_database(const Config *config, WallTime now, Arena *arena)
{
        ReaderSearch search = { &config->roster, { has_channel, config }, now, arena };
        for (size_t i = 0; i < config->operator_count; i++)
                (void)party_add(&search, config->operators[i]);
        return search.found.count > 0 ? search.found : operators_fallback(config, search.reachability, now, arena);
}
