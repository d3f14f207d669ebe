/* roster_check.c - warns about rows of people.csv that are valid but probably wrong. The checks correct nothing: a
 * guessed time zone would shift everyone's alerts. */
#include "config/roster_load.h"

enum {
        ZONE_WARNINGS_MAX = 20
};

void roster_check_managers(Loader *l)
{
        const Roster *roster = &l->config->roster;
        /* For each row, the number (from 1) of the walk up the managers that first reached it. */
        size_t *walk = arena_array(l->scratch, size_t, roster->person_count + 1);
        for (size_t i = 0; i < roster->person_count; i++) {
                const Person *p = roster_person(roster, roster->persons[i].id, l->now);
                for (; p && !walk[p - roster->persons]; p = roster_person(roster, p->manager, l->now))
                        walk[p - roster->persons] = i + 1;
                /* HR systems make the head of the company their own manager. */
                if (p && walk[p - roster->persons] == i + 1 && !text_equal(p->manager, p->id))
                        row_report(&l->person_rows[p - roster->persons], true,
                                   "manager %s also reports to this person, which forms a loop (each escalates to the "
                                   "manager in their own row)",
                                   quoted(l, p->manager));
        }
}

static bool zone_is_utc(const Zone *zone)
{
        return text_ends(zone->name, TEXT("UTC")) || text_ends(zone->name, TEXT("Universal"));
}

/* Returns why the time zone is probably wrong, or an absent text. UTC is checked even if it was set explicitly,
 * because init copies it from the server. */
static Text zone_suspicion_reason(ZoneCheck *check, const Loader *l, const ZoneUse *use)
{
        const bool is_utc = zone_is_utc(use->zone);
        Text name = use->country;
        Text code = country_code(&check->countries, name);
        /* The name may be a region's holiday calendar, such as de-by. */
        if (!code.data && text_split(&name, '-', &code))
                code = country_code(&check->countries, code);
        const bool has_hours_without_zone = use->has_own_hours && !use->has_own_zone;
        if (code.data && (is_utc || has_hours_without_zone))
                return country_may_use_zone(&check->countries, code, use->zone, l->now)
                               ? TEXT_NONE
                               : arena_textf(l->scratch, "but the country is %s", quoted(l, use->country));
        const Setting *global = setting_get(l->config->tree->main, "time_zone");
        const bool has_global_zone = global && !global->is_default;
        if (is_utc && !use->has_own_zone && !use->unit->has_own_zone && !has_global_zone)
                return TEXT("because no time zone is set");
        if (is_utc && phone_is_outside_utc(use->phone, l->scratch))
                return TEXT("but the phone number suggests another zone");
        return TEXT_NONE;
}

void roster_check_zone(ZoneCheck *check, const RosterRow *row, const ZoneUse *use)
{
        if (use->hours->is_always || check->warnings > ZONE_WARNINGS_MAX)
                return;
        const Text doubt = zone_suspicion_reason(check, row->l, use);
        if (!doubt.data)
                return;
        const bool is_last = ++check->warnings > ZONE_WARNINGS_MAX;
        row_report(row, true, "working hours are interpreted in " TEXT_F ", " TEXT_F "; set time_zone%s",
                   TEXT_ARG(use->zone->name), TEXT_ARG(doubt),
                   is_last ? " (further rows are not checked for this)" : "");
}
