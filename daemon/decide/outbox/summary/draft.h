/* draft.h - a daily summary while it is being assembled. Read summary_assemble() in summary.c first. */
#pragma once

#include "case/work.h"
#include "outbox/summary.h"

enum {
        SUMMARY_ENTRIES_MAX = 500 /* how many deliveries one summary reads or stores */
};

#define SUMMARY_CASE_SILENCED "the case is silenced"

/* Why the reader hears of an item of work. */
typedef struct ReaderRole {
        RecipientKind why;
        Text instead_of; /* the ID of the person whom they cover for; may be absent */
} ReaderRole;

/* A candidate for a case's line. A backlog has thousands, so it holds neither the case nor a whole delivery. */
typedef struct SummaryLine {
        int64_t case_number; /* 0: a response to review */
        int64_t rank;        /* see list_rank() */
        SummarySection section;
        bool is_overdue;
        bool waits_for_next; /* It stays queued if this summary is not sent. */
        Delivery *entry;     /* the queued delivery that records the line; may be NULL */
        Text notes;          /* those of the case's other entries */

        /* Without an entry, a delivery is made from these. */
        Message message;
        int32_t epoch, sequence, follow_up_number;
        ReaderRole role;
} SummaryLine;

typedef struct SummaryDraft {
        Txn *tx;
        const Delivery *list;
        Staff staff;
        /* tx->arena is rewound after each case, so the lines are in `scratch`, and rewritten notes in `memory`. */
        Arena *scratch, *memory;
        SummaryLine *lines;
        size_t count, capacity;
        bool is_needed;        /* An entry justifies sending the summary. */
        Delivery *escalations; /* the reader's recent ones */
        int escalation_count;
} SummaryDraft;

/* lines.c */
void draft_add(SummaryDraft *draft, SummaryLine line);
SummaryLine line_of_entry(Delivery *entry);
SummaryLine line_of_work(const Case *c, const Work *work, ReaderRole role);
/* Returns the delivery for a line that has no entry. It is not stored yet. */
Delivery line_delivery(const Txn *tx, const SummaryLine *line, const Person *reader);
/* Leaves one line for each case, ordered by case, and counts them. */
int draft_reduce(SummaryDraft *draft, SummaryCounts *counts) MUST_CHECK;
/* Returns the count of the lines that the message shows. Of the lines without an entry, it stores those, and others
 * for the summary's page until `room` is used up. */
int draft_store_and_select(SummaryDraft *draft, int room, Delivery **ret_shown) MUST_CHECK;

/* unread.c. Call it after draft_reduce(). */
int draft_count_unread(const SummaryDraft *draft, SummaryCounts *counts) MUST_CHECK;

/* work_lines.c */
/* Adds a line for each overdue item that the reader has to know of. */
int draft_add_overdue_work(SummaryDraft *draft) MUST_CHECK;
/* Returns why the summary leaves the item out although it concerns the reader, or NULL if it does not. */
const char *work_omission_reason(const SummaryDraft *draft, const Case *c, const Work *work);
bool case_is_silenced_now(const Txn *tx, const Case *c);

/* reminders.c and news.c. Each checks one queued entry, and either adds its line or takes it off the list. */
int draft_add_reminder(SummaryDraft *draft, const Case *c, Delivery *reminder) MUST_CHECK;
int draft_add_news(SummaryDraft *draft, const Subject *s, Delivery *news) MUST_CHECK;
