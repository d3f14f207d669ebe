/* unread.c - counts the entries beyond those that a summary reads, so that its title has the true numbers. They are
 * neither checked nor kept in memory. */
#include <stdlib.h>

#include "case/delivery_key.h"
#include "draft.h"
#include "store/grouping.h"

typedef struct UnreadCount {
        const SummaryDraft *draft;
        SummaryCounts *counts;
        int64_t reviews;   /* all that are queued, read or not */
        int64_t last_case; /* the case that was counted last */
} UnreadCount;

static int line_compare_to_case(const void *number, const void *element)
{
        const int64_t wanted = *(const int64_t *)number;
        const SummaryLine *line = element;
        return (wanted > line->case_number) - (wanted < line->case_number);
}

static bool draft_has_case(const SummaryDraft *draft, int64_t number)
{
        return bsearch(&number, draft->lines, draft->count, sizeof(SummaryLine), line_compare_to_case) != NULL;
}

static int entry_count(const void *row, void *userdata)
{
        const Delivery *entry = row;
        UnreadCount *unread = userdata;
        const SummarySection section = daily_summary_section(entry);
        if (section == SUMMARY_REVIEWS) {
                unread->reviews++;
                return 0;
        }
        /* Overdue work was counted from the cases. */
        if (daily_summary_is_reminder(entry) && entry->message != MESSAGE_WAITING_LIST)
                return 0;
        if (entry->case_number == unread->last_case || draft_has_case(unread->draft, entry->case_number))
                return 0;

        unread->last_case = entry->case_number;
        unread->counts->lines++;
        unread->counts->waiting += section <= SUMMARY_TOO_OLD;
        unread->counts->outcomes += section == SUMMARY_OUTCOMES;
        return 0;
}

int draft_count_unread(const SummaryDraft *draft, SummaryCounts *counts)
{
        UnreadCount unread = { draft, counts };
        const int r = store_scan_entries(draft->tx->store, delivery_list_number(draft->list), entry_count, &unread);
        if (r < 0)
                return r;
        counts->lines += unread.reviews - counts->reviews;
        counts->reviews = unread.reviews;
        return 0;
}
