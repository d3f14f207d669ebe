/* daily_summary.h - which notifications become lines of the daily summary, and in which section.
 *
 * The summary takes the daily lists, repeats of a day or longer, and what a manager hears about other people's work. Four
 * of the latter stay immediate: an escalation step for an unreached customer, a colleague's request, a customer's no, and a
 * lost customer. It is a grouped notification (outbox/grouping/list.c), so each line is a stored delivery.
 * Pure. */
#pragma once

#include "case/quiet.h"

typedef enum SummarySection {
        SUMMARY_NONE,
        SUMMARY_UNREACHED,
        SUMMARY_UNANSWERED,
        SUMMARY_UNRESOLVED,
        SUMMARY_TOO_OLD,
        SUMMARY_OUTCOMES, /* from here on, no customer is waiting */
        SUMMARY_REVIEWS,
        SUMMARY_SETTLED,
        SUMMARY_SECTION_MAX,
} SummarySection;

/* For the title. */
typedef struct SummaryCounts {
        int64_t lines, overdue, waiting, outcomes, reviews;
        bool is_about_team;
        bool has_merged_work; /* a line stands for several messages */
        bool is_partial;      /* not all queued entries were read */
} SummaryCounts;

/* list_kind(), or LIST_OF_SUMMARY if the summary takes the message. Every pointer but d may be NULL. */
ListKind daily_summary_list_kind(const Delivery *d, const Person *reader, const Case *c, const Policy *policy);
bool daily_summary_takes_repeats(const Rung *step);
SummarySection daily_summary_section(const Delivery *entry);

/* In both, work NULL stands for the first contact. */
Message daily_summary_message(const FollowUp *work);
bool daily_summary_is_overdue(const Case *c, const FollowUp *work, WallTime now);
/* The contact met the deadline, but was recorded after it. */
bool daily_summary_is_correction(const Case *c, WallTime recorded_at);
/* The first summary after `after` that a missed deadline may cause. One of the reader's working days must have ended
 * since the miss, which leaves the escalation time to come first. Readers without hours count as Mo-Fr. */
WallTime daily_summary_of_miss(const Person *reader, WallTime missed_at, WallTime after);
