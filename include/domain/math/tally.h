/* tally.h - how much there was of something on one day: what rhythms are learnt from, and charts are drawn of.
 * Owns:    nothing; a set lives in the arena that it is given. Pure.
 * Units:   days since 1970, in the company's zone. */
#pragma once

#include "base/arena.h"
#include "values/calendar.h"

/* Stored. */
typedef enum TallyKind {
        TALLY_SOURCE,
        TALLY_TERRITORY, /* as territories.csv has it */
        TALLY_ACCOUNT,   /* key accounts only */
        TALLY_RULE,      /* that matched, whether it decided or not */
        TALLY_UNIT,      /* of whom the routes name; only answers that could be judged */
        TALLY_OWNER,     /* a person or a group */
        TALLY_CAUSE,     /* "North: billing": `unhappy` are the live cases closed with it, by the day of their answer */
        TALLY_KIND_MAX,
} TallyKind;

const char *tally_kind_text(TallyKind kind);

enum {
        TALLY_NAME_BYTES_MAX = 256 /* what has a longer one is not counted */
};

typedef struct Tally {
        TallyKind kind;
        Text name;
        int64_t day;
        int64_t answers, unhappy;
        int64_t messages, acts; /* of an owner: they were asked to call; they did something with a case of theirs */
} Tally;

/* Those of one thing are its history: the newest first, and days without anything may be missing. */
typedef struct TallyList {
        const Tally *items;
        size_t count;
} TallyList;

TallyList tallies_until(TallyList history, int64_t day); /* that day is the last */

Text tally_day_text(Arena *arena, int64_t day); /* "2026-11-20" */

/* Added up by kind, name and day. All zeros: empty. */
typedef struct TallySet {
        Tally *slots; /* free where the name is absent */
        size_t count, capacity;
} TallySet;

void tally_set_add(TallySet *set, const Tally *more, Arena *arena);
