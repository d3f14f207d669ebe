/* daily_summary.c - makes a daily summary describe the moment at which it leaves: each piece of work once, nothing that is
 * done, and all overdue work that its recipient has been notified of. */
#include <errno.h>

#include "config/team_channel.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/cases.h"
#include "store/grouping.h"
#include "store/outbox.h"

enum {
        ENTRIES_MAX = 500, /* further ones are only on the list's page */
        CARRIED_OVER_DAYS = 14
};

typedef struct SummaryDraft {
        const Delivery *list;
        Delivery *entries;
        size_t count, capacity;
        SummaryCounts counts;
        bool is_needed;
} SummaryDraft;

static bool is_same_line(const Delivery *kept, const Delivery *row)
{
        const SummarySection section = daily_summary_section(row);
        if (kept->case_number != row->case_number)
                return false;
        if (section == SUMMARY_SETTLED) /* any line about the case says more */
                return true;
        if (section == SUMMARY_UNREACHED)
                return daily_summary_section(kept) == section;
        return kept->message == row->message && kept->occurrence == row->occurrence &&
               (section != SUMMARY_OUTCOMES || kept->sequence == row->sequence);
}

static Delivery *draft_find(const SummaryDraft *draft, const Delivery *row)
{
        for (size_t i = 0; i < draft->count; i++)
                if (is_same_line(&draft->entries[i], row))
                        return &draft->entries[i];
        return NULL;
}

static void draft_add(Txn *tx, SummaryDraft *draft, const Delivery *row, const Case *c)
{
        draft->entries = arena_grow(tx->arena, draft->entries, draft->count, &draft->capacity, sizeof(Delivery));
        draft->entries[draft->count++] = *row;
        daily_summary_count(row, c, tx->now, &draft->counts);
}

/* Within a section they keep their order, the most urgent first. */
static Delivery *entries_sort(const Delivery *rows, size_t count, Arena *arena)
{
        Delivery *sorted = arena_array(arena, Delivery, count), *next = sorted;
        for (SummarySection section = 0; section < SUMMARY_SECTION_MAX; section++)
                for (size_t i = 0; i < count; i++)
                        if (daily_summary_section(&rows[i]) == section)
                                *next++ = rows[i];
        return sorted;
}

/* ---- stored entries ---------------------------------------------------------------------------------------------- */

/* If the team channel is only the fallback, the entry waits for the next summary. */
static int entry_withhold(Txn *tx, Delivery *row)
{
        if (person_is_team_only(tx->config, txn_recipient(tx, row)))
                return outbox_drop(tx, row, TEXT("not sent: the recipient has only a team channel"));
        const int r = outbox_entry_release(tx, row, HOLD_UNASKED);
        return r < 0 ? r : outbox_postpone(tx, row, wall_add(tx->now, SPAN_HOUR));
}

/* 1: the message about this entry's loss has failed, so the summary has to say it. */
static int loss_is_undelivered(Txn *tx, const Delivery *entry)
{
        Delivery *rows = NULL;
        const DeliveryFilter filter = { .case_number = entry->case_number, .limit = ENTRIES_MAX };
        const int count =
                entry->message == MESSAGE_OUTCOME_CHECK ? store_deliveries(tx->store, &filter, tx->arena, &rows) : 0;
        bool has_state[DELIVERY_STATE_MAX] = { false };
        for (int i = 0; i < count; i++)
                has_state[rows[i].state] |= rows[i].message == MESSAGE_LOST && rows[i].sequence == entry->sequence;
        return count < 0 ? count : has_state[DELIVERY_FAILED] && !has_state[DELIVERY_ACCEPTED];
}

static int entry_read(Txn *tx, SummaryDraft *draft, Delivery *row)
{
        Case loaded = { 0 };
        const Case *c = row->case_number > 0 ? &loaded : NULL;
        const int r = c ? store_case_load(tx->store, row->case_number, tx->arena, &loaded) : 0;
        if (r == -ENOENT || (r >= 0 && c && outbox_is_obsolete(tx, c, row)))
                return outbox_drop(tx, row, TEXT_NONE);
        if (r < 0)
                return r;
        if (daily_summary_section(row) >= SUMMARY_OUTCOMES && config_channel(tx->config, draft->list->channel)->is_team)
                return entry_withhold(tx, row);

        const int is_needed = daily_summary_is_needed_for(row, c, tx->now) ? 1 : loss_is_undelivered(tx, row);
        if (is_needed < 0)
                return is_needed;
        Delivery *twin = draft_find(draft, row);
        draft->is_needed |= is_needed > 0;
        if (!twin) {
                draft_add(tx, draft, row, c);
                return 0;
        }
        Delivery duplicate = is_needed ? *twin : *row; /* a retry must still find the reason for the summary */
        if (is_needed)
                *twin = *row;
        return outbox_drop(tx, &duplicate, TEXT("another line of the summary says the same"));
}

/* ---- overdue work between two of its repeats --------------------------------------------------------------------- */

static bool still_concerns_recipient(const Txn *tx, const Delivery *sent, const Case *c)
{
        const FollowUp *work = is_of_follow_up(sent->message) ? follow_up_find(c->follow_ups, sent->occurrence) : NULL;
        const Text meant = sent->instead_of.data ? sent->instead_of : sent->recipient;
        if (outbox_is_obsolete(tx, c, sent) ||
            !(work ? wall_before(work->due_at, tx->now) : case_is_overdue(c, tx->now) && c->silence == 0))
                return false;
        if (sent->instead_of.data && !absence_at(session_absences(tx->session), meant, tx->now))
                return false;
        if (work && delivery_is_to_keeper(sent))
                return text_equal(work->who, meant);
        return sent->why != RECIPIENT_MANAGER ||
               roster_is_under(&tx->config->roster, work ? work->who : c->owner, meant, tx->now);
}

static int entry_carry_over(Txn *tx, SummaryDraft *draft, const Delivery *sent)
{
        Case c;
        int r = store_case_load(tx->store, sent->case_number, tx->arena, &c);
        if (r < 0 || !still_concerns_recipient(tx, sent, &c))
                return r == -ENOENT ? 0 : r;
        Delivery row = { .case_number = c.number,
                         .epoch = c.epoch,
                         .rung = RUNG_OF_SUMMARIES - (int32_t)zone_day(tx->config->zone, tx->now),
                         .occurrence = is_of_follow_up(sent->message) ? sent->occurrence : 0,
                         .sequence = sent->sequence,
                         .recipient = sent->recipient,
                         .instead_of = sent->instead_of,
                         .channel = draft->list->channel,
                         .why = sent->why,
                         .message = sent->message,
                         .due_at = tx->now,
                         .next_at = tx->now };
        r = store_delivery_add(tx->store, &row);
        if (r <= 0)
                return r;
        row.list = draft->list->occurrence;
        row.hold = HOLD_MORNING;
        row.rank = list_rank(&c, NULL);
        row.next_at = WALL_NONE;
        draft_add(tx, draft, &row, &c);
        return store_delivery_save(tx->store, &row);
}

static int overdue_work_carry_over(Txn *tx, SummaryDraft *draft)
{
        Delivery *sent;
        const WallTime since = wall_sub(tx->now, span_times(SPAN_DAY, CARRIED_OVER_DAYS));
        const int count =
                store_overdue_notices(tx->store, draft->list->recipient, since, ENTRIES_MAX, tx->arena, &sent);
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                if (!daily_summary_is_carried_over(&sent[i]) && !draft_find(draft, &sent[i]))
                        r = entry_carry_over(tx, draft, &sent[i]);
        return r;
}

int daily_summary_collect(Txn *tx, const Delivery *list, Delivery **ret_entries, SummaryCounts *ret_counts)
{
        SummaryDraft draft = { .list = list };
        Delivery *rows;
        const int count =
                store_entries(tx->store, list->occurrence, true, (Page){ .limit = ENTRIES_MAX }, tx->arena, &rows);
        if (count <= 0)
                return count;
        rows = entries_sort(rows, (size_t)count, tx->arena);
        int r = 0;
        for (int i = 0; i < count && r >= 0; i++)
                r = entry_read(tx, &draft, &rows[i]);
        while (!draft.is_needed && draft.count > 0 && r >= 0)
                r = outbox_drop(tx, &draft.entries[--draft.count], TEXT("not worth a daily summary by itself"));

        /* A single entry about the recipient's own work goes as its own message, which can be answered. */
        const bool is_list = draft.count > 1 || (draft.count == 1 && draft.counts.is_about_team);
        if (r >= 0 && is_list && count < ENTRIES_MAX)
                r = overdue_work_carry_over(tx, &draft);
        *ret_entries = entries_sort(draft.entries, draft.count, tx->arena);
        *ret_counts = draft.counts;
        return r < 0 ? r : (int)draft.count;
}
