/* group_revenue.h - the revenue rules of docs/reports/reports.md, applied to one group: the cases of an account, or of a
 * customer without one. Reports, digests, Accounts, pilots and a case's own value all come from group_revenue().
 * Owns:    nothing. Pure. */
#pragma once

#include "store/reporting.h"

/* A case's role in the reported period. */
typedef enum RevenueRole {
        REVENUE_PRIOR_LOSS,   /* The case was lost before the period, which reduces what others can count. */
        REVENUE_IN_PERIOD,    /* The case began in the period. */
        REVENUE_EARLIER_LOSS, /* The case began before the period, and was lost in it. */
        REVENUE_VALUE_ONLY,   /* an earlier case, which only supplies the account's value */
} RevenueRole;

/* A report keeps one for each of its cases, so the members are narrow. */
typedef struct RevenueCase {
        int64_t group;
        WallTime asked_at, lost_at; /* lost_at is set only for VALUE_LOST. */
        double amount;              /* entered at closing; NAN: none */
        double value;               /* NAN: unknown. group_revenue() replaces it with the account's value for this case. */
        double worth;               /* the result: what the case adds to the sum of its class; NAN: unknown */
        uint32_t number;
        uint8_t class, role; /* ValueClass, RevenueRole */
        bool is_unclosed : 1, is_disputed : 1, was_erased_unclosed : 1;

        /* For reports; group_revenue() ignores these. */
        bool is_counted : 1, is_erased : 1;           /* is_counted: the case is in the report's scope. */
        bool has_answer_figure : 1, is_confirmed : 1; /* The case is in the sample of kept_confirmed; its customer has confirmed. */
        bool is_lost_in_period : 1;                   /* Its loss was recorded in the report's period. */
        bool is_readable : 1;                         /* The report's reader may read it in full. */
        uint16_t labels[4];                           /* its row in each of the report's groupings */
} RevenueCase;

typedef struct GroupRevenue {
        double value;      /* The account's latest value or, if it is lost, its highest value at a loss; 0: unknown. */
        ValueClass status; /* VALUE_CLASS_MAX: no case says anything about revenue */
} GroupRevenue;

/* The fact needs the columns REVENUE_COLUMNS of store/internal.h. */
RevenueCase revenue_case_of(const Fact *f, RevenueRole role);
/* Sets each case's worth, and returns the group's value and status. The cases must be sorted by asked_at and number.
 * With reports.value_per = "case", each is worth its own amount or value. */
GroupRevenue group_revenue(RevenueCase *cases, size_t count, bool is_value_per_case);
