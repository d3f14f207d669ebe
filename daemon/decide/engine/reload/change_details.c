#include "change_details.h"
#include "base/memory_bound.h"
#include "math/tally.h"
#include "store/case_scan.h"
#include "store/retention.h"

enum {
        NAMED_MAX = 5,                 /* the most people or cases that one line names */
        DETAIL_MEMORY_BYTES = 8 << 10, /* a detail with its copies in the reply, and as much again for the edits */
        DETAILS_PER_CHECK = 100,
        LABEL_BYTES_MAX = 200,
};

static bool has_room_for_detail(const Change *change)
{
        if (change->unlisted_count > 0)
                return false;
        if (change->detail_count == 0 || change->detail_count % DETAILS_PER_CHECK != 0)
                return true;
        return memory_fits((change->detail_count + DETAILS_PER_CHECK) * DETAIL_MEMORY_BYTES);
}

static Buffer *detail_add(Change *change, const char *kind, Arena *arena)
{
        if (!has_room_for_detail(change)) {
                change->unlisted_count++;
                change->unlisted.text.arena = arena;
                change->unlisted.text.len = 0;
                return &change->unlisted.text;
        }
        change->details = arena_grow(arena, change->details, change->detail_count, &change->detail_capacity,
                                     sizeof(ChangeDetail));
        ChangeDetail *detail = &change->details[change->detail_count++];
        *detail = (ChangeDetail){ kind, buffer_in(arena) };
        return &detail->text;
}

static const char *route_mode_name(const Route *route)
{
        if (route->is_control)
                return "control";
        return route->is_shadow ? "shadow" : "live";
}

static Text route_owner_label(const Route *route, Arena *arena)
{
        if (route->owner_kind == ROUTE_OWNER_TERRITORY)
                return TEXT("territory");
        return route->owner_kind == ROUTE_OWNER_FIELD ? arena_join(arena, TEXT("field:"), route->owner) : route->owner;
}

static Buffer *route_detail_add(const Route *route, Arena *arena, Change *change)
{
        Buffer *b = detail_add(change, "route", arena);
        Text label = route->name.data ? route->name : route->when_text;
        if (!label.data)
                label = TEXT("catch-all");
        const Text shown = text_cut(label, LABEL_BYTES_MAX);
        buffer_putf(b, TEXT_F "%s: ", TEXT_ARG(shown), shown.len < label.len ? "..." : "");
        return b;
}

/* Returns the person or group that the configuration file names as the route's owner, even a missing catch-all owner
 * whom the loader has replaced. Returns absent if the owner comes from a territory or a field. */
static Text route_configured_owner(const Config *config, size_t index)
{
        const Route *route = &config->routes.routes[index];
        if (index + 1 == config->routes.count && config->absent_catch_all.data)
                return config->absent_catch_all;
        return route->owner_kind == ROUTE_OWNER_PARTY ? route->owner : TEXT_NONE;
}

/* Reports route owners whom neither configuration knows, which are probably typos. An owner who has merely dropped
 * out of the roster must not block a reload. */
static void unknown_owners_report(const Config *running, const Config *planned, Arena *arena, Change *change)
{
        for (size_t i = 0; i < planned->routes.count; i++) {
                const Text owner = route_configured_owner(planned, i);
                bool is_known = !owner.data || roster_resolve(&planned->roster, owner).data ||
                                roster_resolve(&running->roster, owner).data;
                for (size_t j = 0; j < running->routes.count && !is_known; j++)
                        is_known = text_equal(route_configured_owner(running, j), owner);
                if (is_known)
                        continue;
                Buffer *detail = route_detail_add(&planned->routes.routes[i], arena, change);
                const Text ambiguity = roster_ambiguity_text(&planned->roster, owner, arena);
                if (ambiguity.data)
                        buffer_putf(detail, "owner \"" TEXT_F "\": " TEXT_F, TEXT_ARG(owner), TEXT_ARG(ambiguity));
                else
                        buffer_putf(detail, "owner \"" TEXT_F "\" is not in people.csv or groups.csv", TEXT_ARG(owner));
                change->has_unknown_owner = true;
        }
}

/* Reports added, removed, moved and changed routes. Routes need not have names, so they are matched by their
 * condition. Order matters, because a shadow route's responses become live if it is removed or another route moves
 * above it. */
static void routes_compare(const Config *running, const Config *planned, Arena *arena, Change *change)
{
        const RouteTable *before = &running->routes, *next = &planned->routes;
        bool *is_kept = arena_array(arena, bool, before->count);
        size_t furthest = 0;
        for (const Route *is = next->routes; is < next->routes + next->count; is++) {
                size_t i = 0;
                while (i < before->count && (is_kept[i] || !text_equal(before->routes[i].when_text, is->when_text)))
                        i++;
                const Text owner = route_owner_label(is, arena);
                if (i == before->count) {
                        buffer_putf(route_detail_add(is, arena, change), "added (%s, owner " TEXT_F ")",
                                    route_mode_name(is), TEXT_ARG(owner));
                        continue;
                }
                const Route *was = &before->routes[i];
                const Text former = roster_id_in(&planned->roster, &running->roster, route_owner_label(was, arena));
                if (strcmp(route_mode_name(was), route_mode_name(is)) != 0)
                        buffer_putf(route_detail_add(is, arena, change), "%s to %s", route_mode_name(was),
                                    route_mode_name(is));
                if (!text_equal(former, owner))
                        buffer_putf(route_detail_add(is, arena, change), "owner " TEXT_F " to " TEXT_F,
                                    TEXT_ARG(former), TEXT_ARG(owner));
                if (i < furthest)
                        buffer_putf(route_detail_add(is, arena, change), "moved down (%s)", route_mode_name(is));
                furthest = MAX_OF(furthest, i);
                is_kept[i] = true;
        }
        for (size_t i = 0; i < before->count; i++)
                if (!is_kept[i])
                        buffer_putf(route_detail_add(&before->routes[i], arena, change), "removed (was %s)",
                                    route_mode_name(&before->routes[i]));
        unknown_owners_report(running, planned, arena, change);
}

/* Only scheme, host and port are shown: a webhook's path or an ntfy topic is a secret. */
static void channel_compare(const Channel *was, const Channel *is, Arena *arena, Change *change)
{
        const bool has_moved = !text_equal(was->target, is->target);
        const struct {
                bool differs;
                const char *text;
        } edits[] = {
                { !has_moved && !text_equal(was->url, is->url), "address changed (same host, different URL)" },
                { !text_equal(was->to, is->to), "address changed (different chat, room or topic)" },
                { !text_equal(was->from_address, is->from_address), "sender address changed" },
                { was->driver != is->driver, "type changed" },
                { was->is_shared != is->is_shared, is->is_shared ? "now shared" : "no longer shared" },
                { !was->is_team && is->is_team, "now a team channel" },
                { was->is_team && !is->is_team && !is->is_shared,
                  "no longer a team channel, so it gets personal links (team = true prevents that)" },
        };
        if (has_moved)
                buffer_putf(detail_add(change, "channel", arena), TEXT_F ": address changed from " TEXT_F " to " TEXT_F,
                            TEXT_ARG(is->name), TEXT_ARG(was->target), TEXT_ARG(is->target));
        for (size_t i = 0; i < COUNT_OF(edits); i++)
                if (edits[i].differs)
                        buffer_putf(detail_add(change, "channel", arena), TEXT_F ": %s", TEXT_ARG(is->name),
                                    edits[i].text);
}

static void people_addresses_compare(const Roster *before, const Roster *next, WallTime now, Arena *arena,
                                     Change *change)
{
        Buffer names = buffer_in(arena);
        size_t count = 0;
        for (const Person *is = next->persons; is < next->persons + next->person_count; is++) {
                const Person *was = roster_person(before, roster_id_in(before, next, is->id), now);
                if (!was || roster_person(next, is->id, now) != is)
                        continue;
                bool is_same = text_equal(was->email, is->email) && text_equal(was->phone, is->phone) &&
                               was->channel_count == is->channel_count;
                for (size_t i = 0; is_same && i < is->channel_count; i++)
                        is_same = text_equal(was->channels[i], is->channels[i]);
                if (!is_same && ++count <= NAMED_MAX)
                        buffer_putf(&names, "%s" TEXT_F, count > 1 ? ", " : "", TEXT_ARG(is->id));
        }
        if (count > 0)
                buffer_putf(detail_add(change, "recipients", arena),
                            "%zu with a changed address or channel: " TEXT_F "%s", count, TEXT_ARG(buffer_text(&names)),
                            count > NAMED_MAX ? ", ..." : "");
}

static void person_ids_compare(const Roster *before, const Roster *next, Arena *arena, Change *change)
{
        Buffer names = buffer_in(arena);
        size_t count = 0;
        for (const Person *was = before->persons; was < before->persons + before->person_count; was++) {
                const Text id = roster_id_in(next, before, was->id);
                const bool is_renumbered = roster_person_last(before, was->id, WALL_NEVER) == was &&
                                           !text_equal(id, was->id) && roster_person_last(next, id, WALL_NEVER);
                if (is_renumbered && ++count <= NAMED_MAX)
                        buffer_putf(&names, "%s" TEXT_F ", formerly " TEXT_F, count > 1 ? "; " : "", TEXT_ARG(id),
                                    TEXT_ARG(was->id));
        }
        if (count > 0)
                buffer_putf(detail_add(change, "renumbered", arena), "%zu, with their cases and links: " TEXT_F "%s",
                            count, TEXT_ARG(buffer_text(&names)), count > NAMED_MAX ? "; ..." : "");
}

/* A person whose ID, name and address all change looks like a leaver and a joiner. */
static void dropped_leave_report(const Session *session, const Roster *next, WallTime now, Arena *arena, Change *change)
{
        const Roster *before = &session_config(session)->roster;
        Buffer names = buffer_in(arena);
        size_t count = 0;
        for (const Person *was = before->persons; was < before->persons + before->person_count; was++) {
                const bool is_removed = roster_person(before, was->id, now) == was &&
                                        !roster_person_last(next, roster_id_in(next, before, was->id), WALL_NEVER);
                if (!is_removed || !wall_before(absence_begins(session_absences(session), was->id, now), WALL_NEVER))
                        continue;
                if (++count <= NAMED_MAX)
                        buffer_putf(&names, "%s" TEXT_F, count > 1 ? ", " : "", TEXT_ARG(was->id));
        }
        if (count > 0)
                buffer_putf(detail_add(change, "leave", arena),
                            "dropped with the row of " TEXT_F "%s; to rename a person, put their old ID in the column "
                            "former_id",
                            TEXT_ARG(buffer_text(&names)), count > NAMED_MAX ? ", ..." : "");
}

static void models_compare(const FieldTable *before, const FieldTable *next, Arena *arena, Change *change)
{
        for (const NamedModel *is = next->models; is < next->models + next->model_count; is++) {
                const NamedModel *was = field_model_find(before, is->name);
                if (!was || was->model.checksum != is->model.checksum)
                        buffer_putf(detail_add(change, "model", arena), TEXT_F ": %s (checksum %016llx)",
                                    TEXT_ARG(is->name), was ? "replaced" : "added",
                                    (unsigned long long)is->model.checksum);
        }
}

static void policies_compare(const Config *before, const Config *next, Arena *arena, Change *change)
{
        for (const Policy *is = next->policies; is < next->policies + next->policy_count; is++)
                for (const Policy *was = before->policies; was < before->policies + before->policy_count; was++)
                        if (text_equal(was->name, is->name) && was->version != is->version)
                                buffer_putf(detail_add(change, "policy", arena),
                                            TEXT_F ": version %d applies to new cases; open cases keep their version",
                                            TEXT_ARG(is->name), is->version);
}

static bool adds_source(const Config *before, const Config *next)
{
        for (size_t i = 0; i < next->source_count; i++)
                if (!config_source(before, next->sources[i].name))
                        return true;
        return false;
}

typedef struct SourceCases {
        Text source;
        Buffer numbers;
        int count;
} SourceCases;

static int source_case_collect(const void *row, void *userdata)
{
        const Case *c = row;
        SourceCases *found = userdata;
        if (text_equal(c->source, found->source) && !c->is_drill && ++found->count <= NAMED_MAX)
                buffer_putf(&found->numbers, "%s#%lld", found->count > 1 ? ", " : "", (long long)c->number);
        return 0;
}

/* Reports the open cases of a source that is removed or renamed. A response joins only a case of its own source, so
 * after a rename these customers would get a second case. */
static int removed_source_report(Session *session, Text source, bool may_be_renamed, Arena *arena, Change *change)
{
        SourceCases found = { source, buffer_in(arena) };
        const int r = store_cases_visit(session_store(session), (CaseFilter){ STATE_FILTER_OPEN }, source_case_collect,
                                        &found);
        if (r < 0 || found.count == 0)
                return r;
        Buffer *b = detail_add(change, "source", arena);
        buffer_putf(b, TEXT_F ": removed or renamed; new responses will not join its ", TEXT_ARG(source));
        buffer_put_count(b, found.count, "open case");
        buffer_putf(b, ": " TEXT_F "%s", TEXT_ARG(buffer_text(&found.numbers)), found.count > NAMED_MAX ? ", ..." : "");
        change->is_large |= may_be_renamed;
        return 0;
}

static void topic_compare(const Source *was, const Source *is, Arena *arena, Change *change)
{
        if (was && !text_equal(was->topic, is->topic))
                buffer_putf(detail_add(change, "source", arena),
                            TEXT_F ": topic changed from " TEXT_F " to " TEXT_F "%s; records left in " TEXT_F
                                   " will not be read",
                            TEXT_ARG(is->name), TEXT_ARG(was->topic), TEXT_ARG(is->topic),
                            is->start == START_LATEST ? ", whose recent responses will trigger alerts" : "",
                            TEXT_ARG(was->topic));
}

/* A territory that gets another owner, and the open cases that its former owner keeps. */
typedef struct Handover {
        const Territory *territory;
        Text former;
        int64_t cases;
} Handover;

typedef struct Handovers {
        const Config *before, *next;
        WallTime now;
        Arena *arena;
        Handover *items;
        size_t count, capacity;
} Handovers;

/* Returns the territory's row in territories.csv, or NULL if it has none or no route uses that table. */
static const Territory *routed_territory(const Config *config, Text territory, WallTime now)
{
        return routes_have_owner(&config->routes, ROUTE_OWNER_TERRITORY)
                       ? roster_territory(&config->roster, territory, now)
                       : NULL;
}

/* Returns the territory's Handover, which is added if it is new, or NULL if the territory keeps its owner. A
 * territory that had no row belonged to the catch-all owner. */
static Handover *handover_find_or_add_if_new_owner(Handovers *h, Text territory)
{
        const Territory *was = routed_territory(h->before, territory, h->now),
                        *is = routed_territory(h->next, territory, h->now);
        const Text former =
                roster_id_in(&h->next->roster, &h->before->roster,
                             was ? was->owner : h->before->routes.routes[h->before->routes.count - 1].owner);
        if (!is || text_equal(former, is->owner))
                return NULL;
        for (size_t i = 0; i < h->count; i++)
                if (h->items[i].territory == is && text_equal(h->items[i].former, former))
                        return &h->items[i];
        h->items = arena_grow(h->arena, h->items, h->count, &h->capacity, sizeof(Handover));
        h->items[h->count] = (Handover){ is, former };
        return &h->items[h->count++];
}

static int handover_count_case(const void *row, void *userdata)
{
        const Case *c = row;
        Handovers *h = userdata;
        const Text owner = roster_id_in(&h->next->roster, &h->before->roster, c->owner);
        /* The cases of somebody who leaves are reassigned automatically. */
        if (c->mode != MODE_LIVE || c->is_drill || !roster_has(&h->next->roster, owner, h->now))
                return 0;
        Handover *handover = handover_find_or_add_if_new_owner(h, c->territory);
        if (handover && text_equal(handover->former, owner))
                handover->cases++;
        return 0;
}

static void handover_report(const Handovers *all, const Handover *h, Change *change)
{
        Arena *arena = all->arena;
        const Roster *roster = &all->next->roster;
        const Text start = roster_start_text(roster, h->territory->owner, all->now, arena);
        Buffer *b = detail_add(change, "territory", arena), command = buffer_in(arena);
        buffer_putf(b, TEXT_F ": " TEXT_F " to " TEXT_F, TEXT_ARG(h->territory->pattern), TEXT_ARG(h->former),
                    TEXT_ARG(h->territory->owner));
        if (h->cases == 0)
                return;
        const char *them = h->cases == 1 ? "it" : "them";
        buffer_putf(b, "; %lld open %s with " TEXT_F, (long long)h->cases, h->cases == 1 ? "case stays" : "cases stay",
                    TEXT_ARG(h->former));
        if (start.data)
                buffer_putf(b, "; " TEXT_F, TEXT_ARG(start));
        if (!roster_has(roster, h->territory->owner, all->now))
                return;
        buffer_putf(b, "\nTo move %s after the reload, run:", them);
        buffer_put_literal(&command, "closedloopctl assign --from-owner ");
        buffer_put_shell_word(&command, h->former);
        buffer_put_literal(&command, " --territory ");
        buffer_put_shell_word(&command, h->territory->pattern);
        buffer_put_literal(&command, " --to ");
        buffer_put_shell_word(&command, h->territory->owner);
        if (change->unlisted_count == 0)
                change->details[change->detail_count - 1].command = buffer_text(&command);
}

static int territories_compare(Session *session, const Config *next, WallTime now, Arena *arena, Change *change)
{
        Handovers h = { session_config(session), next, now, arena };
        const Roster *before = &h.before->roster;
        if (text_equal(h.before->lists[LIST_TERRITORIES], next->lists[LIST_TERRITORIES]) && !h.before->rescued.data &&
            routes_have_owner(&h.before->routes, ROUTE_OWNER_TERRITORY))
                return 0;
        for (size_t i = 0; i < before->territory_count; i++)
                (void)handover_find_or_add_if_new_owner(&h, before->territories[i].pattern);
        const int r =
                store_cases_visit(session_store(session), (CaseFilter){ STATE_FILTER_OPEN }, handover_count_case, &h);
        for (size_t i = 0; i < h.count; i++)
                if (h.items[i].cases > 0 || roster_territory(before, h.items[i].territory->pattern, now))
                        handover_report(&h, &h.items[i], change);
        return r;
}

static const Retention *source_retention_or_default(const Config *config, Text name)
{
        const Source *source = config_source(config, name);
        return source ? &source->retention : &config->retention;
}

static int retention_compare(Session *session, const Config *next, Text source, WallTime now, Arena *arena,
                             Change *change)
{
        for (Erasure erasure = ERASURE_COMMENTS; erasure < ERASURE_MAX; erasure++) {
                const WallTime old = retention_start(source_retention_or_default(session_config(session), source),
                                                     erasure, now),
                               new = retention_start(source_retention_or_default(next, source), erasure, now);
                int64_t cases = 0;
                if (new.us <= old.us)
                        continue;
                const int r = store_retention_affected_count(session_store(session), source, erasure, old, new, &cases);
                if (r < 0)
                        return r;
                if (cases == 0 && !config_source(next, source))
                        continue;
                Buffer *b = detail_add(change, "retention", arena);
                buffer_putf(b, TEXT_F ": permanently erases %s from before %s, immediately in ", TEXT_ARG(source),
                            erasure == ERASURE_PERSON ? "customer identities" : "comments, notes and dead letters",
                            tally_day_text(arena, zone_day(next->zone, new)).data);
                buffer_put_count(b, cases, "case");
                buffer_put_literal(b, ", and in other cases once their work is finished");
        }
        return 0;
}

/* The database also has the cases of sources that were removed. */
static int retentions_compare(Session *session, const Config *next, WallTime now, Arena *arena, Change *change)
{
        Text *stored = NULL;
        const int count = next->has_retention ? store_sources(session_store(session), arena, &stored) : 0;
        if (count < 0)
                return count;
        for (size_t i = 0; i < next->source_count; i++) {
                const int r = retention_compare(session, next, next->sources[i].name, now, arena, change);
                if (r < 0)
                        return r;
        }
        for (int i = 0; i < count; i++) {
                if (config_source(next, stored[i]))
                        continue;
                const int r = retention_compare(session, next, stored[i], now, arena, change);
                if (r < 0)
                        return r;
        }
        return 0;
}

int change_details_find(Session *session, const Config *next, WallTime now, Arena *arena, Change *change)
{
        const Config *before = session_config(session);
        int r = territories_compare(session, next, now, arena, change);
        if (r >= 0)
                r = retentions_compare(session, next, now, arena, change);
        routes_compare(before, next, arena, change);
        for (const Channel *is = next->channels; is < next->channels + next->channel_count; is++)
                if (config_channel(before, is->name))
                        channel_compare(config_channel(before, is->name), is, arena, change);
        policies_compare(before, next, arena, change);
        models_compare(&before->fields, &next->fields, arena, change);
        person_ids_compare(&before->roster, &next->roster, arena, change);
        dropped_leave_report(session, &next->roster, now, arena, change);
        people_addresses_compare(&before->roster, &next->roster, now, arena, change);
        for (const Source *is = next->sources; is < next->sources + next->source_count; is++)
                topic_compare(config_source(before, is->name), is, arena, change);
        for (size_t i = 0; i < before->source_count && r >= 0; i++)
                if (!config_source(next, before->sources[i].name))
                        r = removed_source_report(session, before->sources[i].name, adds_source(before, next), arena,
                                                  change);
        return r;
}
