/* silence.h - somebody has said that the ladders of some cases shall wait: who, why, and until when.
 * Cases still open, their windows run, and what people say to each other still arrives. What the ladder owes stays owed.
 * Owns:    nothing. Pure. */
#pragma once

#include "case/case.h"
#include "roster/people.h"

typedef enum SilenceState {
        SILENCE_RUNS,
        SILENCE_REMINDED, /* its author was told that it ends soon */
        SILENCE_ENDING,   /* it holds nothing any more; its cases are being looked at */
        SILENCE_OVER,
        SILENCE_STATE_MAX,
} SilenceState;

const char *silence_state_text(SilenceState state);

enum {
        SILENCES_MAX = 256,   /* at one time */
        SILENCE_DAYS_MAX = 90 /* ahead: a later end is as good as none */
};

typedef struct Silence {
        int64_t number;
        SilenceState state;
        Text rule, source, territory, customer, unit; /* absent: any. A territory may end in '*' */
        Severity severity; /* of the rule: a case that has become worse than that is no longer the rule's */
        Text author;       /* a person's id */
        Text reason;
        WallTime began_at, remind_at, until;
        Text changed_by; /* who has last moved its end; absent: nobody */
} Silence;

typedef struct SilenceList {
        Silence *items;
        size_t count;
} SilenceList;

/* Of those that match this case at that time, whatever its state, the one that ends last. NULL: none does. */
const Silence *silence_find(SilenceList list, const Roster *roster, const Case *c, WallTime at);

/* case_step(), after the silence that holds the case from then on was put into the event. */
void silence_step(SilenceList list, const Roster *roster, const Case *c, CaseEvent *event, Arena *arena,
                  CaseOutcome *ret);

/* When three quarters of what is left have passed, a day before the end at the earliest; earlier if the author is not at
 * work then. */
WallTime silence_remind_at(const Person *author, WallTime now, WallTime until);

Text silence_scope(const Silence *s, Arena *arena); /* "rule detractor, territory BR-*"; never which customer */
