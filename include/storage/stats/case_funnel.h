/* case_funnel.h - how far the cases of a report have come, from the response to the customer's confirmation. Each case has
 * exactly one stage, so the count of a step and its remainders add up to the step above.
 * Owns:    nothing. Pure. */
#pragma once

#include "stats/quantity.h"
#include "store/reporting.h"

/* The stages, in order of progress. Each block lists where the cases are that have not reached the funnel's next
 * step. */
typedef enum CaseStage {
        STAGE_WAITING,
        STAGE_UNREACHABLE,
        STAGE_NOT_CONTACTED,

        STAGE_IN_PROGRESS,
        STAGE_AFTER_NO,
        STAGE_LOST,
        STAGE_CLOSED_AFTER_NO,
        STAGE_OTHER_OUTCOME,

        STAGE_NOT_ASKED, /* plus a QuestionState other than QUESTION_ASKED */

        STAGE_SILENT = STAGE_NOT_ASKED + QUESTION_ASKED,
        STAGE_REJECTED,
        /* Only in FUNNEL_FURTHEST: the customer has replied, and the case has moved on since. */
        STAGE_OPEN_SINCE_NO,
        STAGE_CLOSED_SINCE_NO,
        STAGE_RESOLVED_AGAIN,
        STAGE_CHANGED_SINCE_YES,

        STAGE_CONFIRMED,
        STAGE_MAX,
} CaseStage;

/* One count of the funnel, which also selects a list of cases. Values below STAGE_MAX are a CaseStage. */
typedef enum FunnelItem {
        FUNNEL_CONTACTED = STAGE_MAX,
        FUNNEL_RESOLVED,
        FUNNEL_ASKED,
        FUNNEL_SAID_NO,   /* The customer has replied "not resolved" at least once. */
        FUNNEL_CORRECTED, /* confirmed, after staff had changed the address */
        FUNNEL_REDIRECTED, /* asked at an address that staff had changed, without a reply */
        FUNNEL_HANDLED,   /* closed as already handled without a contact, which counts as contacted */
        FUNNEL_ITEM_MAX,
} FunnelItem;

/* The views differ for a case that has left the last steps after its customer replied. */
typedef enum FunnelView {
        FUNNEL_CURRENT,  /* It falls back to the step where it is now. This is the JSON member "funnel". */
        FUNNEL_FURTHEST, /* It still counts as asked, as in the percentages. This is "progress", which people read. */
        FUNNEL_VIEW_MAX,
} FunnelView;

typedef struct CaseFunnel {
        int64_t counts[FUNNEL_VIEW_MAX][FUNNEL_ITEM_MAX];
} CaseFunnel;

CaseStage case_stage(const Fact *f, WallTime now);
/* Returns a bit for each FunnelItem that counts the case. */
uint32_t funnel_items(const Fact *f, FunnelView view, WallTime now);
void funnel_add(CaseFunnel *funnel, const Fact *f, WallTime now);

const char *funnel_item_key(FunnelView view, FunnelItem item); /* in JSON, and for the list filter "figure" */
const char *funnel_item_title(FunnelItem item); /* a translatable phrase */

/* Writes the view's JSON member: {"steps": [{"key", "title", "count", "percent", "is_hidden", "remainders":
 * [{"key", "title", "count"}]}], "remarks": [like remainders], "cases", "asked", "confirmed", "first_time"}. It is
 * null with fewer than at_least cases. The steps that need the customer's reply are hidden if messages to customers
 * were off. */
void funnel_write(JsonWriter *w, const CaseFunnel *funnel, FunnelView view, int64_t at_least, Text first_time,
                  const Notation *notation);

/* The template that renders "progress" as plain text. */
#define FUNNEL_TEXT                                                                                           \
        "{*progress}\n{*steps}{?is_hidden}{;}{title}: {count}\n{*remainders}  ({title}: {count})\n{/}{/}{/}" \
        "{*remarks}{title}: {count}\n{/}{?first_time}{first_time}\n{/}{/}"
