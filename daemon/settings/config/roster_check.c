/* roster_check.c - warnings about rows of people.csv that load well but probably do not mean what they say. They change
 * nothing: a guessed zone would move everyone's alerts, and a guessed leaver could leave cases without an owner. */
#include "roster_load.h"
#include "values/spelling.h"

enum {
        ZONE_WARNINGS_MAX = 20
};

static bool status_is_inactive(Text status)
{
        static const char WORDS[] =
                "terminated|inactive|left|leaver|former|resigned|retired|separated|dismissed|deceased|"
                "withdrawn|disabled|deactivated|offboarded|exited|not|no|n|false|"
                "ausgeschieden|ausgetreten|inaktiv|gekundigt|nein|baja|inactivo|inactiva|inactif|"
                "sorti|inativo|inativa|desligado|desligada|demitido|demitida";
        if (text_is(status, "0"))
                return true;
        while (status.len > 0) {
                const Text word = spelling_word(status);
                if (word.len > 0 && spelling_is_one_of(word, WORDS))
                        return true;
                status = text_from_offset(status, word.len);
                if (status.len > 0)
                        (void)text_next(&status);
        }
        return false;
}

void roster_check_status(const RosterRow *row, const Person *person, Text status)
{
        if (person->until.us == WALL_NEVER.us && status_is_inactive(status))
                row_report(row, true, "status is %s, but they still get cases and alerts; set until or delete the row",
                           quoted(row->l, status));
}

static bool zone_is_utc(const Zone *zone)
{
        return text_ends(zone->name, TEXT("UTC")) || text_ends(zone->name, TEXT("Universal"));
}

/* Why the zone is in doubt, or absent. UTC always can be, because init takes it from the server. */
static Text zone_doubt(ZoneCheck *check, const Loader *l, const ZoneUse *use)
{
        const bool is_utc = zone_is_utc(use->zone);
        Text name = use->country;
        Text code = country_code(&check->countries, name);
        if (!code.data && text_split(&name, '-', &code)) /* the calendar of a region, such as de-by */
                code = country_code(&check->countries, code);
        if (code.data && (is_utc || (use->has_own_hours && !use->has_own_zone)))
                return country_may_use_zone(&check->countries, code, use->zone, l->now)
                               ? TEXT_NONE
                               : arena_textf(l->scratch, "but the country is %s", quoted(l, use->country));
        const Setting *global = setting_get(l->config->tree->main, "time_zone");
        if (is_utc && !use->has_own_zone && !use->unit->has_own_zone && (!global || global->is_default))
                return TEXT("because no time zone is set");
        if (is_utc && phone_is_outside_utc(use->phone, l->scratch))
                return TEXT("but the phone number suggests another zone");
        return TEXT_NONE;
}

void roster_check_zone(ZoneCheck *check, const RosterRow *row, const ZoneUse *use)
{
        if (use->hours->is_always || check->warnings > ZONE_WARNINGS_MAX)
                return;
        const Text doubt = zone_doubt(check, row->l, use);
        if (!doubt.data)
                return;
        const bool is_last = ++check->warnings > ZONE_WARNINGS_MAX;
        row_report(row, true, "working hours are read in " TEXT_F ", " TEXT_F "; set time_zone%s",
                   TEXT_ARG(use->zone->name), TEXT_ARG(doubt),
                   is_last ? " (further rows are not checked for this)" : "");
}
