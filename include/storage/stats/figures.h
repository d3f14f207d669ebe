/* figures.h - the one place from which figures about cases come: for a period, a scope and some groupings, each with its
 * number of cases and its interval. docs/reports/report-definitions.md defines them, by the view v_fact.
 * Owns:    nothing; results are in the arena.
 * Errors:  those of the store; -E2BIG: more cases than there is memory for, at 88 bytes each, or too many accounts.
 * Called:  where the store is. It reads every case of the period: a long one belongs on the reader's connection. */
#pragma once

#include "config/config.h"
#include "math/estimate.h"
#include "stats/case_funnel.h"
#include "stats/ledger.h"
#include "stats/quantity.h"
#include "store/reporting.h"

typedef enum FigureId {
        FIGURE_IN_TIME,      /* as the customer sees it */
        FIGURE_IN_TIME_OWN,  /* without what no rep could have prevented: the one to show beside a person's name */
        FIGURE_WAIT,         /* median, to the first contact */
        FIGURE_WORKING_WAIT, /* likewise in working hours, without our delay */
        FIGURE_RECOVERY,
        FIGURE_SECOND_SCORE, /* after the contact, 0 to 10 */
        FIGURE_SCORE_CHANGE, /* that, less the same customers' first one */
        FIGURE_KEPT,
        FIGURE_AT_RISK,
        FIGURE_LOST,
        FIGURE_COST, /* at risk and lost together: causes are ranked by it */
        FIGURE_CONFIRMED, /* by the customers who were asked about the contact */
        FIGURE_RESOLUTION, /* median, from the response to the close */
        FIGURE_RESOLVED_IN_TIME,
        FIGURE_RECOVERY_CONFIRMED, /* these three: of the customers who were asked whether it is resolved */
        FIGURE_ANSWERED,
        FIGURE_KEPT_CONFIRMED,
        FIGURE_RESOLVED_FIRST_TIME,
        FIGURE_SAID_NO,
        FIGURE_NOT_ASKED,
        FIGURE_LOST_EARLIER, /* recorded in the period, in cases that began before it */
        FIGURE_MAX,
} FigureId;

typedef struct FigureKind {
        const char *key; /* in JSON, CSV and metrics */
        Quantity quantity;
        const char *title, *definition; /* phrases */
        int64_t at_least;               /* cases, however few the configuration allows */
} FigureKind;
extern const FigureKind FIGURE_KINDS[FIGURE_MAX];

typedef enum Grouping {
        BY_NOTHING,
        BY_REP,
        BY_UNIT,
        BY_DEPARTMENT,
        BY_TERRITORY,
        BY_RULE,
        BY_SOURCE,
        BY_CAUSE, /* the most costly first; all others by name, the nameless last */
        BY_FIELD,
        BY_ACCOUNT, /* the most costly first; no figure is hidden, so set is_visible */
        BY_WEEK,  /* named by its Monday, "2026-11-16" */
        BY_MONTH, /* "2026-11" */
        BY_YEAR,
        BY_MAX,
} Grouping;

const char *grouping_text(Grouping by);
bool grouping_parse(Text text, Grouping *ret);

enum {
        GROUPINGS_MAX = 4,
        RECENT_DAYS = 30 /* with today: of status, metrics, and a report that names no period */
};

typedef struct FigureQuery {
        WallTime from, until; /* of the customer's answer, half-open; unset: no bound */
        WallTime now;
        Span ago;         /* the cases count as they stood so long before now: see figures_before() */
        const Zone *zone; /* of weeks, months and years; NULL: the company's */
        Leaders under;    /* only what is under these managers; none: all */
        Grouping scope;   /* only the group of this grouping ... */
        Text name;        /* ... that has this name */
        Text field;       /* of BY_FIELD: the name of a response field */
        bool with_all_waiting;      /* `waiting`, `contacted` and their parts also count answers from outside the period */
        bool with_numbers;          /* fill FigureTable.numbers */
        bool skips_revenue;         /* the sums of money stay empty */
        Grouping by[GROUPINGS_MAX]; /* each by itself, all in one reading */
        FactTest includes;          /* only the cases that pass; it gets their fields if `field` is set. NULL: all */
        const void *userdata;
        FactTest is_visible; /* the others do not even take a share of their account's value. NULL: all */
        const void *viewer;  /* its userdata */
} FigureQuery;

bool figures_name_accounts(const FigureQuery *query); /* it groups or selects by account */

typedef struct Figure {
        Estimate estimate;
        Moments moments; /* what it was made of; of a share, `sum` is the part; of a median only `n` */
        bool is_enough;  /* false: "too few to say"; nothing but n may be shown */
} Figure;

typedef enum ContactAge {
        AGE_WEEK, /* contacted less than 7 days ago */
        AGE_MONTH, /* less than 30 */
        AGE_OLDER,
        AGE_MAX,
} ContactAge;

/* Times and shares on time count deadlines (case/deadline.h), of which a reopened case has several; the rest counts cases.
 * Resolution deadlines and the customer's answers count for the rep of the attempt (case/resolution_history.h). */
typedef struct Figures {
        Text name; /* of the group; absent: those without one, or all */
        int64_t cases;
        int64_t excused; /* closed within the window as needing no call */
        int64_t delayed; /* by us */
        int64_t untold;  /* only of `all`: shadows and controls, which are not among `cases` */
        int64_t unvalued_losses; /* only of `all`: lost cases, also earlier ones, that lack a value although others have one */
        int64_t claimed, sampled; /* were reached, it is said; of these, the customer was asked */
        int64_t waiting, overdue; /* now */
        int64_t contacted, unresolved, contacted_by_age[AGE_MAX]; /* likewise */
        int64_t noes, resolutions_missed; /* attempts, of which a case may have several */
        Figure of[FIGURE_MAX];
} Figures;

typedef struct FigureGroups {
        Figures *items;
        size_t count;
} FigureGroups;

typedef struct FigureTable {
        Figures all;
        FigureGroups by[GROUPINGS_MAX];
        CaseFunnel funnel; /* of all */
        Text numbers;      /* if asked for: what figures_cases() gives for SUBSET_CASES */
} FigureTable;

int figures_make(Store *store, const Config *config, const FigureQuery *query, Arena *arena,
                 FigureTable *ret) MUST_CHECK;

/* The cases behind a number of a report. A value below FIGURE_MAX is a FigureId: the n cases of that figure. */
typedef enum Subset {
        SUBSET_CASES = FIGURE_MAX,
        SUBSET_MISSED, /* not contacted on time */
        SUBSET_DELAYED,
        SUBSET_EXCUSED,
        SUBSET_NOES,
        SUBSET_RESOLUTIONS_MISSED,
        SUBSET_FUNNEL, /* plus a FunnelItem */
        SUBSET_WAITING = SUBSET_FUNNEL + FUNNEL_ITEM_MAX, /* from here on they ignore the period */
        SUBSET_OVERDUE,
        SUBSET_CONTACTED,
        SUBSET_UNRESOLVED,
        SUBSET_CONTACTED_BY_AGE, /* plus a ContactAge */
        SUBSET_CONTACTED_OLDER = SUBSET_CONTACTED_BY_AGE + AGE_OLDER,
        SUBSET_MAX,
} Subset;

bool subset_parse(Text key, Subset *ret);
const char *subset_title(Subset subset); /* a phrase */
bool subset_is_money(Subset subset);
/* Their numbers, as a JSON array. A case is there once for each of its deadlines that counts. Not for a sum of money. */
int figures_cases(Store *store, const Config *config, const FigureQuery *query, Subset subset, Arena *arena,
                  Text *ret) MUST_CHECK;

typedef struct CaseAmount {
        int64_t number;
        double amount; /* never 0 */
} CaseAmount;

/* The cases that add to a sum of money, in no order. Returns their count. */
int figures_amounts(Store *store, const Config *config, const FigureQuery *query, FigureId id, Arena *arena,
                    CaseAmount **ret) MUST_CHECK;

/* The same question about earlier days, whose cases get no more time to be reached and closed than those of `query` have had.
 * Otherwise each week would look worse than the one before. It must have a zone and an end. */
FigureQuery figures_before(FigureQuery query, WallTime from, WallTime until);

bool fact_was_promised(const Fact *fact); /* a call: only these cases count */

/* For who needs the cases one by one (store_facts()): what a case adds to a figure, by its first deadline; false: it is not one of its n,
 * or the figure is a sum of money.
 * Of a share 0 or 1. Of a median the seconds until the contact or, without fact->reached_at, so far (working: infinite). */
bool fact_value(const Fact *fact, FigureId id, WallTime now, double *ret);

/* {"n", "is_enough", "value", "low", "high", "part", "text": "87 %", "range": "81 % to 91 %"}; null what may not be said. */
void figure_write(JsonWriter *w, const Figures *figures, FigureId id, const Notation *notation);
/* Members of an open object: name, the counts, and each figure by its key. */
void figures_write(JsonWriter *w, const Figures *figures, const Notation *notation);
void figures_write_labelled(JsonWriter *w, const Figures *figures, const char *key, Text label, const Notation *notation);
void figures_funnel_write(JsonWriter *w, const FigureTable *table, int64_t at_least, const Notation *notation);
/* The member "definitions": [{"key", "title", "definition", "is_hidden", "trend", "figure", "earlier"}], for each figure.
 * Hidden are the customers' answers, if nobody was asked. */
void definitions_write(JsonWriter *w, const Figures *figures, const Figures *earlier, const Notation *notation);
