/* daily_summary.h - decides which notifications become lines of the daily summary, and in which section.
 *
 * The summary includes the daily lists, messages that repeat at intervals of a day or longer, and notifications to a
 * manager about other people's work. Four of the latter are still sent at once: an escalation step for an unreached
 * customer, a colleague's request for help, a customer's "not resolved", and a lost customer. The summary is a
 * grouped notification (outbox/grouping/list.c), so each line is a stored delivery. outbox/summary.h assembles it.
 * Pure. */
#pragma once

#include "case/quiet.h"

typedef enum SummarySection {
        SUMMARY_NONE,
        SUMMARY_UNREACHED,
        SUMMARY_UNANSWERED,
        SUMMARY_UNRESOLVED,
        SUMMARY_TOO_OLD,
        SUMMARY_OUTCOMES, /* In this section and the later ones, no customer is waiting. */
        SUMMARY_REVIEWS,
        SUMMARY_SETTLED,
        SUMMARY_SECTION_MAX,
} SummarySection;

/* The reason that is stored with a queued line which was no longer true when its summary left. */
#define SUMMARY_LINE_OBSOLETE "the line is no longer true or needed"

/* The counts and flags from which the summary's title is worded. */
typedef struct SummaryCounts {
        int64_t lines, overdue, waiting, outcomes, reviews;
        bool is_about_team;
        bool has_merged_work; /* a line stands for several messages */
} SummaryCounts;

/* Returns LIST_OF_SUMMARY if the message belongs in the reader's daily summary, otherwise list_kind(). Every pointer
 * but d may be NULL. */
ListKind daily_summary_list_kind(const Delivery *d, const Person *reader, const Case *c, const Policy *policy);
/* Returns whether the repeats of this escalation step go into the summary instead of being sent separately. */
bool daily_summary_takes_repeats(const Rung *step);
SummarySection daily_summary_section(const Delivery *entry);
SummarySection daily_summary_section_of_kind(Message message); /* of a message that no step has sent */
/* Returns whether the entry reminds of open work: a step, a repeat or a missed deadline. Any other entry is news. */
bool daily_summary_is_reminder(const Delivery *entry);

/* Returns whether the contact met the response deadline, but was recorded after the deadline had passed. */
bool daily_summary_is_correction(const Case *c, WallTime recorded_at);
/* Returns the time of the first summary after `after` that may be sent because of a missed deadline. One of the
 * reader's working days must have ended since the miss, so that the escalation can arrive first. Readers without
 * working hours are taken to work Monday to Friday. */
WallTime daily_summary_time_after_miss(const Person *reader, WallTime missed_at, WallTime after);
