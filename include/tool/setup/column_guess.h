/* column_guess.h - finds the column of a user's table that has a given meaning, by the words of its heading and by its
 * values. The daemon's reader knows only exact headings, so init writes what it finds here into the configuration.
 * Owns:    nothing; results point into the table's profile. */
#pragma once

#include "setup/field_match.h"
#include "setup/table_profile.h"

typedef enum ColumnMeaning {
        MEANING_NONE, /* No column is ever found for it. */
        MEANING_PERSON_ID,
        MEANING_PERSON_NAME,
        MEANING_FIRST_NAME,
        MEANING_LAST_NAME,
        MEANING_EMAIL,
        MEANING_MANAGER,
        MEANING_PHONE,
        MEANING_UNIT,
        MEANING_LEAVING_DATE,
        MEANING_TERRITORY,
        MEANING_OWNER,
        MEANING_REGION,
        MEANING_ACCOUNT_NAME,
        MEANING_ACCOUNT_ID,
        MEANING_ACCOUNT_MANAGER,
        MEANING_ACCOUNT_TERRITORY,
        MEANING_TIER,
        MEANING_MAX,
} ColumnMeaning;

/* What a column's values are compared with. */
typedef struct ColumnEvidence {
        const Roster *roster; /* The people and territories, as far as their columns are known. */
        const ResponseSample *sample;
        const SourcePlan *plan;
        WallTime now;
} ColumnEvidence;

typedef struct ColumnGuess {
        TableColumn *columns[2]; /* The second is set only for a name in two columns. */
        Certainty certainty;
} ColumnGuess;

/* Considers only the columns that are not taken. */
ColumnGuess column_guess(const TableProfile *t, ColumnMeaning meaning, const ColumnEvidence *evidence);
