/* roster_load.h - the columns of the roster's CSV tables, and the checks of their rows. */
#pragma once

#include "calendar/country.h"
#include "config/csv.h"
#include "config/loader.h"

enum {
        PERSON_ID,
        PERSON_NAME,
        PERSON_EMAIL,
        PERSON_CHANNELS,
        PERSON_PHONE,
        PERSON_TIME_ZONE,
        PERSON_HOURS,
        PERSON_LANGUAGE,
        PERSON_MANAGER,
        PERSON_DIRECTOR,
        PERSON_DELEGATE,
        PERSON_UNIT,
        PERSON_FROM,
        PERSON_UNTIL,
        PERSON_COUNTRY,
        PERSON_HOLIDAYS,
        PERSON_CHAT_NAME,
        PERSON_FORMER_ID,
        PERSON_STATUS,
        PERSON_COLUMNS,
};

enum {
        TERRITORY_PATTERN,
        TERRITORY_OWNER,
        TERRITORY_FROM,
        TERRITORY_UNTIL,
        TERRITORY_COLUMNS
};

enum {
        DAY_MIN = 0,
        DAY_MAX = 84006 /* 2200-01-01. Exports that cannot express an open end write 9999-12-31. */
};

#define TO_CATCH_ALL " (its cases go to a later route's owner)"

CsvLayout roster_layout(ListId list);

/* Returns whether the person could use the default channel, but has no email address for it. */
bool roster_row_lacks_email(const RosterRow *row);

/* roster_overlap.c */

/* Resolves overlapping rows, so that only one row applies per ID and day. The rows must be sorted by ID and first
 * day. Returns the number of remaining rows. */
size_t rows_separate(RosterRow *rows, size_t count);

/* roster_check.c */

void roster_check_managers(Loader *l); /* Warns of cycles in the chain of managers. */

typedef struct ZoneCheck {
        Countries countries;
        size_t warnings;
} ZoneCheck;

/* The working hours and time zone of a person or group, with the evidence for checking the zone. */
typedef struct ZoneUse {
        const Hours *hours;
        const Zone *zone;
        const Unit *unit;
        bool has_own_hours, has_own_zone;
        Text country, phone;
} ZoneUse;

/* Warns if the working hours are probably read in the wrong time zone. */
void roster_check_zone(ZoneCheck *check, const RosterRow *row, const ZoneUse *use);

/* territory_check.c */

const char *territory_pattern_fault(Text pattern); /* Returns why the pattern is invalid, or NULL if it is valid. */
void roster_check_territories(Loader *l);
