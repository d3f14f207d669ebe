/* figures.h - computes all statistics about cases for a period, a scope and some groupings, each with its number of
 * cases and its confidence interval. docs/reports/report-definitions.md defines them in terms of the view v_fact.
 * Owns:    nothing; results are in the arena.
 * Errors:  those of the store; -E2BIG if the cases, at 88 bytes each, or the accounts do not fit in memory.
 * Called:  on the thread that owns the Store. It reads every case of the period, so use a reader for a long one.
 * Sources: figures.c, definitions.c, small_groups.c. */
#pragma once

#include "config/config.h"
#include "math/estimate.h"
#include "stats/case_funnel.h"
#include "stats/ledger.h"
#include "stats/quantity.h"
#include "store/reporting.h"

typedef enum FigureId {
        FIGURE_IN_TIME,      /* the share contacted on time, from the customer's point of view */
        FIGURE_IN_TIME_OWN,  /* The same without misses that no rep could have prevented. Show this one beside a person's name. */
        FIGURE_WAIT,         /* the median time to the first contact */
        FIGURE_WORKING_WAIT, /* the same in working hours, without the daemon's own delay */
        FIGURE_RECOVERY,
        FIGURE_SECOND_SCORE, /* the customer's next score after the contact, 0 to 10 */
        FIGURE_SCORE_CHANGE, /* the second score minus the same customers' first score */
        FIGURE_KEPT,
        FIGURE_AT_RISK,
        FIGURE_LOST, /* in the period's cases, whenever the loss was recorded */
        FIGURE_COST, /* at risk and lost together: causes are ranked by it */
        FIGURE_CONFIRMED, /* the share of sampled customers who confirm the contact */
        FIGURE_RESOLUTION, /* the median time from the response to the closing */
        FIGURE_RESOLVED_IN_TIME,
        FIGURE_RECOVERY_CONFIRMED, /* This and the next two count only customers who were asked whether the case is resolved. */
        FIGURE_ANSWERED,
        FIGURE_KEPT_CONFIRMED,
        FIGURE_RESOLVED_FIRST_TIME,
        FIGURE_SAID_NO,
        FIGURE_NOT_ASKED,
        FIGURE_LOST_EARLIER, /* losses recorded in the period, in cases that began before it */
        FIGURE_LOST_IN_PERIOD, /* all losses recorded in the period; readers know it as "Revenue lost" */
        FIGURE_MAX,
} FigureId;

typedef struct FigureKind {
        const char *key; /* in JSON, CSV and metrics */
        Quantity quantity;
        const char *title, *definition; /* translatable phrases */
        int64_t at_least;               /* The fewest cases for which it is shown, even if the configuration allows fewer. */
} FigureKind;
extern const FigureKind FIGURE_KINDS[FIGURE_MAX];

typedef enum Grouping {
        BY_NOTHING,
        BY_REP,
        BY_UNIT,
        BY_DEPARTMENT,
        BY_TERRITORY, /* the matching row of territories.csv */
        BY_RULE,
        BY_SOURCE,
        BY_MANAGER, /* today's manager of the rep */
        BY_CAUSE, /* Sorted by cost, highest first. Other groupings are sorted by name, with the nameless group last. */
        BY_FIELD,
        BY_ACCOUNT, /* The most costly first. Cases that the reader cannot read in full are in the nameless group. */
        BY_WEEK,  /* named by its Monday, "2026-11-16" */
        BY_MONTH, /* "2026-11" */
        BY_YEAR,
        BY_MAX,
} Grouping;

const char *grouping_text(Grouping by);
bool grouping_parse(Text text, Grouping *ret);
bool grouping_is_of_people(Grouping by); /* Its rows are named by a person's ID, and get extra protection. */

enum {
        GROUPINGS_MAX = 4,
        RECENT_DAYS = 30 /* The default period of status, metrics and reports, including today. */
};

/* Says which cases the reader of the figures may read in full. Zeros stand for somebody who may read none. */
typedef struct FigureReader {
        bool reads_all;
        bool (*reads_cases_of)(Text owner, const void *userdata);
        const void *userdata;
} FigureReader;

typedef struct FigureQuery {
        WallTime from, until; /* A half-open range for the time of the response; unset: no bound. */
        WallTime now;
        Span ago;         /* Cases count as they stood this long before now: see figures_before(). */
        const Zone *zone; /* for grouping by week, month or year; NULL: the company's */
        Leaders under;    /* only the cases of these managers' teams; empty: all */
        Grouping scope;   /* With `name`, it restricts the query to one group of this grouping. */
        Text name;
        Text field;       /* for BY_FIELD: the name of a response field */
        bool with_all_waiting;      /* `waiting`, `contacted` and their parts also count cases from outside the period. */
        bool with_numbers;          /* fill FigureTable.numbers */
        bool with_varying;          /* fill FigureTable.varying */
        bool skips_revenue;         /* the sums of money stay empty */
        bool scopes_by_loss_date;   /* A scope of a week, month or year selects lost cases by the date of the loss. */
        Grouping by[GROUPINGS_MAX]; /* Each grouping is independent, and all are computed in one scan. */
        FactTest includes;          /* Filters the cases. It gets their fields if `field` is set. NULL accepts all. */
        const void *userdata;
        FigureReader reader; /* It changes no figure, only what is shown. */
} FigureQuery;

typedef struct Figure {
        Estimate estimate;
        Moments moments; /* The sample behind it. For a share, `sum` is the numerator; for a median, only `n` is set. */
        bool is_enough;  /* false: there are too few cases, so only n may be shown */
        bool shows_part; /* A share's numerator may be shown, even if its percentage may not. */
} Figure;

typedef enum ContactAge {
        AGE_WEEK, /* contacted less than 7 days ago */
        AGE_MONTH, /* less than 30 */
        AGE_OLDER,
        AGE_MAX,
} ContactAge;

/* Waiting times and on-time shares count deadlines (case/deadline.h), of which a reopened case has several. The
 * other figures count cases. Resolution deadlines and the customer's replies count for the rep of that attempt
 * (case/resolution_history.h). */
typedef struct Figures {
        Text name; /* the group's name; absent for the nameless group and for the total */
        int64_t cases;
        int64_t excused; /* closed before the deadline as needing no call */
        int64_t delayed; /* delayed by the daemon or its inputs, not by a rep */
        int64_t untold;  /* Only in `all`: shadow and control cases, which `cases` does not include. */
        /* Only in `all`: lost cases, including earlier ones, that lack a value although reports.value is set. */
        int64_t unvalued_losses;
        int64_t claimed, sampled; /* Cases with a recorded contact, and those among them whose customer was asked to confirm it. */
        int64_t waiting, overdue; /* as of now */
        int64_t contacted, unresolved, contacted_by_age[AGE_MAX]; /* as of now */
        int64_t noes, resolutions_missed; /* These count attempts, of which a case may have several. */
        double lost_later;   /* The part of FIGURE_LOST that was recorded after the period. */
        bool has_unreadable; /* It counts a case that the reader may not read in full. */
        Figure of[FIGURE_MAX];
} Figures;

/* Returns whether any counted case has a value or an amount. */
bool figures_have_amounts(const Figures *figures);

typedef struct FigureGroups {
        Figures *items;
        size_t count;
} FigureGroups;

typedef struct FigureTable {
        Figures all;
        FigureGroups by[GROUPINGS_MAX];
        CaseFunnel funnel; /* for all cases together */
        unsigned varying;  /* 1 << Grouping for each grouping before BY_CAUSE that would have several rows */
        Text numbers;      /* with with_numbers: the result of figures_cases() for SUBSET_CASES */
} FigureTable;

int figures_make(Store *store, const Config *config, const FigureQuery *query, Arena *arena,
                 FigureTable *ret) MUST_CHECK;

/* Selects the cases behind one number of a report. A value below FIGURE_MAX is a FigureId, and selects that figure's
 * sample. */
typedef enum Subset {
        SUBSET_CASES = FIGURE_MAX,
        SUBSET_MISSED, /* not contacted on time */
        SUBSET_DELAYED,
        SUBSET_EXCUSED,
        SUBSET_NOES,
        SUBSET_RESOLUTIONS_MISSED,
        SUBSET_FUNNEL, /* plus a FunnelItem, for each FunnelView in turn */
        SUBSET_WAITING = SUBSET_FUNNEL + FUNNEL_VIEW_MAX * FUNNEL_ITEM_MAX, /* This and the following subsets ignore the period. */
        SUBSET_OVERDUE,
        SUBSET_CONTACTED,
        SUBSET_UNRESOLVED,
        SUBSET_CONTACTED_BY_AGE, /* plus a ContactAge */
        SUBSET_CONTACTED_OLDER = SUBSET_CONTACTED_BY_AGE + AGE_OLDER,
        SUBSET_MAX,
} Subset;

bool subset_parse(Text key, Subset *ret);
const char *subset_key(Subset subset);
const char *subset_title(Subset subset); /* a translatable phrase */
bool subset_is_money(Subset subset);
/* Gives the subset's case numbers as a JSON array. A case appears once for each of its deadlines that counts. For a
 * sum of money, use figures_amounts(). */
int figures_cases(Store *store, const Config *config, const FigureQuery *query, Subset subset, Arena *arena,
                  Text *ret) MUST_CHECK;

typedef struct CaseAmount {
        int64_t number;
        double amount; /* Of a sum of money, never 0. Of a share, the case's part of the numerator. */
        int64_t of;    /* Only of a share: the case's part of the denominator. */
} CaseAmount;

/* Lists the cases that add to a sum of money, in no order. Returns their count. */
int figures_amounts(Store *store, const Config *config, const FigureQuery *query, FigureId id, Arena *arena,
                    CaseAmount **ret) MUST_CHECK;

/* Lists what each case adds to a share, in no order. Returns their count. */
int figures_share_parts(Store *store, const Config *config, const FigureQuery *query, FigureId id, Arena *arena,
                        CaseAmount **ret) MUST_CHECK;

/* Returns the same query for an earlier period, whose cases get no more time to be contacted and closed than those
 * of `query` have had. Otherwise each week would look worse than the one before. `query` must have a zone and an
 * end. */
FigureQuery figures_before(FigureQuery query, WallTime from, WallTime until);

bool fact_was_promised(const Fact *fact); /* Returns whether the customer was owed a call. Only such cases count. */
/* Returns whether an appointment ended the wait for the first contact, rather than the contact itself. */
bool fact_is_met_by_appointment(const Fact *fact);

/* Computes what one case adds to a figure, by its first deadline, for callers that scan with store_facts(). Returns
 * false if the case is not in the figure's sample, or the figure is a sum of money.
 * For a share, the value is 0 or 1. For a median, it is the seconds until the contact. Without a contact, it is the
 * seconds so far, or infinite for working time. */
bool fact_value(const Fact *fact, FigureId id, WallTime now, double *ret);

/* Writes {"n", "is_enough", "value", "low", "high", "part", "text": "87 %", "range": "81 % to 91 %"}. Members that
 * may not be shown are null. */
void figure_write(JsonWriter *w, const Figures *figures, FigureId id, const Notation *notation);
Text figure_counts(const Figure *f, Quantity quantity, const Notation *notation, Arena *arena); /* absent if it is hidden */
/* Returns the counts behind a share with their unit, such as "95 of 173 deadlines", or a small group's "2 of 3". The
 * result is absent if they are hidden. */
Text figure_basis(const Figures *figures, FigureId id, const Notation *notation, Arena *arena);
/* Writes the name, the counts and each figure, under its key, as members of an open JSON object. */
void figures_write(JsonWriter *w, const Figures *figures, const Notation *notation);
void figures_write_labelled(JsonWriter *w, const Figures *figures, const char *key, Text label, const Notation *notation);
void figures_funnel_write(JsonWriter *w, const FigureTable *table, int64_t at_least, const Notation *notation);
/* Writes the member "definitions", with {"key", "title", "definition", "is_hidden", "trend", "figure", "earlier"}
 * for each figure. A figure is hidden if its feature is off, or if it would say nothing new. */
void definitions_write(JsonWriter *w, const Config *config, const Figures *figures, const Figures *earlier, const Notation *notation);
