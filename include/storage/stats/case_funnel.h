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

typedef struct CaseFunnel {
        int64_t counts[FUNNEL_ITEM_MAX];
} CaseFunnel;

CaseStage case_stage(const Fact *f, WallTime now);
uint32_t funnel_items(const Fact *f, WallTime now); /* Returns a bit for each FunnelItem that counts the case. */
void funnel_add(CaseFunnel *funnel, const Fact *f, WallTime now);

const char *funnel_item_key(FunnelItem item);   /* in JSON, and for the list filter "figure" */
const char *funnel_item_title(FunnelItem item); /* a translatable phrase */

/* Writes the JSON member "funnel": {"steps": [{"key", "title", "count", "percent", "is_hidden", "remainders":
 * [{"key", "title", "count"}]}], "remarks": [like remainders], "cases", "asked", "confirmed", "first_time"}. It is
 * null with fewer than at_least cases. The steps that need the customer's reply are hidden if messages to customers
 * were off. */
void funnel_write(JsonWriter *w, const CaseFunnel *funnel, int64_t at_least, Text first_time, const Notation *notation);

/* The template that renders that member as plain text. */
#define FUNNEL_TEXT                                                                                         \
        "{*funnel}\n{*steps}{?is_hidden}{;}{title}: {count}\n{*remainders}  ({title}: {count})\n{/}{/}{/}" \
        "{*remarks}{title}: {count}\n{/}{?first_time}{first_time}\n{/}{/}"
