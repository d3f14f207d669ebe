/* daily_summary.h - which notifications become lines of the daily summary, and in which section.
 *
 * The summary takes the daily lists, repeats of a day or longer, and what a manager hears about other people's work. Four
 * of the latter stay immediate: an escalation step for an unreached customer, a colleague's request, a customer's no, and a
 * lost customer. It is a grouped notification (outbox/list.c), so each line is a stored delivery.
 * Pure. */
#pragma once

#include "case/quiet.h"

typedef enum SummarySection {
        SUMMARY_NONE,
        SUMMARY_UNREACHED,
        SUMMARY_UNANSWERED,
        SUMMARY_UNRESOLVED,
        SUMMARY_TOO_OLD,
        SUMMARY_OUTCOMES, /* from here on, no customer is waiting, and a team channel does not get the lines */
        SUMMARY_REVIEWS,
        SUMMARY_SETTLED,
        SUMMARY_SECTION_MAX,
} SummarySection;

/* For the title. */
typedef struct SummaryCounts {
        int64_t overdue, waiting, outcomes, reviews;
        bool is_about_team;
} SummaryCounts;

/* list_kind(), or LIST_OF_SUMMARY if the summary takes the message. Every pointer but d may be NULL. */
ListKind daily_summary_list_kind(const Delivery *d, const Person *reader, const Case *c, const Policy *policy);
bool daily_summary_takes_repeats(const Rung *step);
SummarySection daily_summary_section(const Delivery *entry);

/* The entry repeats overdue work that the recipient already knows of, so that the summary is complete. */
static inline bool daily_summary_is_carried_over(const Delivery *entry)
{
        return entry->rung <= RUNG_OF_SUMMARIES && entry->rung > RUNG_OF_CUSTOMERS;
}

/* False: the entry is shown beside others, but is not worth a message by itself. c is NULL for a review. */
bool daily_summary_is_needed_for(const Delivery *entry, const Case *c, WallTime now);
void daily_summary_count(const Delivery *entry, const Case *c, WallTime now, SummaryCounts *counts);
