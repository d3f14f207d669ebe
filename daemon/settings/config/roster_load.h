/* roster_load.h - the checks of the rows of people.csv and groups.csv, and what they need to know. */
#pragma once

#include "calendar/country.h"
#include "config/loader.h"

/* False if the `channels` cell was left empty on purpose. */
bool roster_row_wants_channel(const RosterRow *row);

/* roster_check.c */

/* Warns if the status is that of a leaver and the row has no last day. */
void roster_check_status(const RosterRow *row, const Person *person, Text status);

typedef struct ZoneCheck {
        Countries countries;
        size_t warnings;
} ZoneCheck;

/* Of a person or a group. */
typedef struct ZoneUse {
        const Hours *hours;
        const Zone *zone;
        const Unit *unit;
        bool has_own_hours, has_own_zone;
        Text country, phone;
} ZoneUse;

/* Warns if the working hours are probably read in the wrong time zone. */
void roster_check_zone(ZoneCheck *check, const RosterRow *row, const ZoneUse *use);
