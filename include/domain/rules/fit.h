/* fit.h - does what the configuration says of a source fit the messages that come? It looks at some of the answers and
 * notices a field that is never there, an id that is always the same, times that cannot be read, answers of which
 * hardly one can be judged, and a share of unhappy ones that has changed all at once: a wrong path, or a survey that
 * was rebuilt.
 *
 * Nobody is alarmed by few answers, nor by a field that customers leave out: what the service itself needs is missed
 * after FIT_SOON answers without it, anything else after FIT_LATE, and what was ever there only if most answers had it
 * until then. A field that is there and empty says nothing, and neither does one that comes and goes.
 * Owns:    nothing; no clock: the caller decides how many answers are looked at. */
#pragma once

#include "base/notice.h"
#include "roster/people.h"
#include "rules/rules.h"

enum {
        FIT_SOON = 20,
        FIT_LATE = 200,
        FIT_CLEAN = 1000,
        MISFITS_MAX = 16, /* of one source; further fields are the same mistake */
        MISFIT_BYTES = 400,
        UNREADABLE_FIELDS_MAX = 3, /* that are described at once */
        IDS_KNOWN = 8, /* the last ones: as many surveys may come side by side */
};

/* What does not fit: a field's number, or one of these. */
enum {
        MISFIT_JUDGED = FIELDS_MAX, /* hardly an answer can be read or judged */
        MISFIT_SHARE,
        MISFIT_SCORE,     /* some values that rules or routes need are unreadable */
        MISFIT_DECIMALS,  /* some numbers are ambiguous: see value_is_ambiguous() */
        MISFIT_ZONE,      /* submitted times differ from Kafka's by the same number of hours */
        MISFIT_TERRITORY, /* some territories are not in the roster */
        MISFIT_OWNER,     /* likewise owners that a field names */
};

typedef struct Misfit {
        uint8_t what;
        WallTime since;           /* of the records, as far as they were looked at */
        bool is_told, is_dismissed; /* the caller's */
        bool is_hint;             /* no customer is lost by it */
        bool is_over;             /* was told, and fits again */
        char words[(UNREADABLE_FIELDS_MAX + 1) * MISFIT_BYTES];
        char keys[MISFIT_BYTES]; /* for a missing field: the keys that the record has instead, such as "id, nps" */
} Misfit;

typedef struct FitTally {          /* how often something is there */
        uint32_t looked, there; /* the older, the less they count */
        uint16_t recent;        /* bit n: it was there the nth last time */
        uint32_t missed;        /* the last ones in a row ... */
        WallTime since;         /* ... and when the first of them was made */
} FitTally;

typedef struct Share {
        uint32_t answers, unhappy;
        WallTime since;
} Share;

/* A fault that matters even if few responses have it. It is over after FIT_CLEAN responses without it. */
typedef struct FitSporadic {
        uint32_t count, clean;
} FitSporadic;

typedef struct FitUnreadable {
        FieldId field;
        uint32_t count; /* 0: unused */
        char words[MISFIT_BYTES];
} FitUnreadable;

/* What has to survive a restart, as long as the source's mapping is the same: a bit for each field. */
typedef struct FitMemory {
        uint64_t seen, optional;
} FitMemory;

typedef struct Fit {
        FitMemory memory;
        uint32_t sampled;  /* classified responses, up to FIT_CLEAN */
        uint8_t recovered; /* a bit for each kind of misfit that has ended; see fit_is_proven() */
        FitTally tallies[MISFIT_JUDGED + 1]; /* of fields, and of what could be judged */
        uint64_t ids[IDS_KNOWN];          /* hashed */
        uint64_t copies[IDS_KNOWN];       /* the same with the customer and the scores */
        uint32_t id_next;
        Share before, now;
        FitSporadic scores, decimals, territories, owners;
        int lag_half_hours; /* by which the last submitted times were earlier than their records' ... */
        uint32_t lag_run;   /* ... and how many in a row */
        FitUnreadable unreadable[UNREADABLE_FIELDS_MAX];
        uint64_t unreadable_fields; /* also those that have no place above */
        Misfit misfits[MISFITS_MAX];
        size_t misfit_count;
} Fit;

void fit_look(Fit *fit, Response *r, VerdictKind kind, Arena *scratch);
/* For every response, not only for a sample: each may be a dissatisfied customer. unreadable: bit n for field n.
 * It also notes the ambiguous numbers among the fields that have been read. */
void fit_look_values(Fit *fit, Response *r, uint64_t unreadable, Arena *scratch);
void fit_look_territory(Fit *fit, const Roster *roster, Response *r, WallTime now, Arena *scratch);
void fit_look_owner(Fit *fit, Response *r, FieldId unknown, Arena *scratch); /* see route_unknown_owner() */
void fit_forget_routing(Fit *fit, uint8_t what); /* MISFIT_TERRITORY or MISFIT_OWNER, once the roster has changed */
/* A later route supplies the owner, so these are only shown in status. */
static inline bool misfit_is_of_routing(const Misfit *m)
{
        return m->what >= MISFIT_TERRITORY;
}
/* A record that is no answer; r: NULL, or one that lacks its id. */
void fit_look_unreadable(Fit *fit, Response *r, const char *reason, WallTime at, Arena *scratch);
NoticeId misfit_notice(const Misfit *m);
/* Is there evidence against the misfits of this notice, also against those that an earlier process has found? */
bool fit_is_proven(const Fit *fit, NoticeId notice);
/* What is over has been told. */
void fit_forget_over(Fit *fit);
/* Which paths, scales and rules these are, as a number: as long as it is the same, what was noticed still holds. */
uint64_t fit_mapping(const Source *source, const RuleSet *rules);
/* Likewise with the settings that only make a value readable. They are apart, because earlier releases stored fit_mapping(). */
uint64_t fit_settings(const Source *source, const FieldTable *fields, const RuleSet *rules);
int64_t fit_field_mapping(const Source *source); /* fit_mapping() without the rules, as it is stored */
