/* case_funnel.h - how far the cases of a report have come, from the response to the customer's confirmation. Each case has
 * exactly one stage, so the count of a step and its remainders add up to the step above.
 * Owns:    nothing. Pure. */
#pragma once

#include "stats/quantity.h"
#include "store/reporting.h"

/* In order of progress. Each group is what remains beside the step that follows it. */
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

        STAGE_CONFIRMED,
        STAGE_MAX,
} CaseStage;

/* A number of the funnel, and so a list of cases. Below STAGE_MAX it is a CaseStage. */
typedef enum FunnelItem {
        FUNNEL_CONTACTED = STAGE_MAX,
        FUNNEL_RESOLVED,
        FUNNEL_ASKED,
        FUNNEL_SAID_NO,   /* at least once */
        FUNNEL_CORRECTED, /* confirmed, after staff had changed the address */
        FUNNEL_REDIRECTED, /* asked there, without an answer */
        FUNNEL_HANDLED,   /* of those who count as contacted: closed as already handled, without a contact */
        FUNNEL_ITEM_MAX,
} FunnelItem;

typedef struct CaseFunnel {
        int64_t counts[FUNNEL_ITEM_MAX];
} CaseFunnel;

CaseStage case_stage(const Fact *f, WallTime now);
uint32_t funnel_items(const Fact *f, WallTime now); /* a bit for each item that counts the case */
void funnel_add(CaseFunnel *funnel, const Fact *f, WallTime now);

const char *funnel_item_key(FunnelItem item);   /* in JSON, and for the list filter "figure" */
const char *funnel_item_title(FunnelItem item); /* a phrase */

/* The member "funnel": {"steps": [{"key", "title", "count", "percent", "is_hidden", "remainders": [{"key", "title",
 * "count"}]}], "remarks": [like remainders], "cases", "asked", "confirmed", "first_time"}; null with fewer than at_least cases.
 * The customer's steps are hidden if nobody was to be asked. */
void funnel_write(JsonWriter *w, const CaseFunnel *funnel, int64_t at_least, Text first_time, const Notation *notation);

/* The same as a view for plain text. */
#define FUNNEL_TEXT                                                                                         \
        "{*funnel}\n{*steps}{?is_hidden}{;}{title}: {count}\n{*remainders}  ({title}: {count})\n{/}{/}{/}" \
        "{*remarks}{title}: {count}\n{/}{?first_time}{first_time}\n{/}{/}"
