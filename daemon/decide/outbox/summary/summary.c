#include <errno.h>

#include "case/delivery_key.h"
#include "draft.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "store/grouping.h"

enum {
        ESCALATION_WAIT_DAYS = 7 /* how long an escalation may have waited before it was sent */
};

/* Lists the escalations that the reader has received within the hour, or is about to. */
static int recent_escalations_load(Txn *tx, Text reader, Delivery **ret)
{
        const RecentEscalations which = {
                .recipient = reader,
                .due_since = wall_sub(tx->now, span_times(SPAN_DAY, ESCALATION_WAIT_DAYS)),
                .accepted_since = wall_sub(tx->now, SPAN_HOUR),
                .now = tx->now,
                .limit = SUMMARY_ENTRIES_MAX,
        };
        return store_recent_escalations(tx->store, &which, tx->arena, ret);
}

int summary_awaits_escalation(Txn *tx, const Delivery *list)
{
        /* The due time is still ahead if the clock was set back. */
        const bool is_first_minute =
                !wall_before(tx->now, list->due_at) && wall_before(tx->now, wall_add(list->due_at, SPAN_MINUTE));
        if (list_kind(list, NULL) != LIST_OF_SUMMARY || !is_first_minute)
                return 0;

        Delivery *rows;
        const int count = recent_escalations_load(tx, list->recipient, &rows);
        for (int i = 0; i < count; i++)
                if (rows[i].state == DELIVERY_PENDING && rows[i].attempts == 0)
                        return 1;
        return MIN_OF(count, 0);
}

/* The caller ends the subject, even after an error. */
static int entry_subject_load(Txn *tx, const Delivery *entry, Subject *s)
{
        if (entry->case_number > 0)
                return subject_load(tx, entry->case_number, false, s);
        s->memory = arena_new(4096);
        return subject_of_message(tx, entry, s->memory, s);
}

static int entry_read(SummaryDraft *draft, Delivery *entry)
{
        Txn *tx = draft->tx;
        CLEANUP(subject_done) Subject s = { 0 };
        int r = entry_subject_load(tx, entry, &s);
        if (r == -ENOENT)
                return outbox_drop(tx, entry, TEXT_NONE);
        if (r < 0)
                return r;

        r = outbox_readdress(tx, &s, entry, tx->now);
        if (r != 0) /* It was dropped or forwarded. */
                return MIN_OF(r, 0);
        if (daily_summary_is_reminder(entry))
                return draft_add_reminder(draft, &s.c, entry);
        return draft_add_news(draft, &s, entry);
}

/* Reads the most urgent of the queued entries, and returns their count. */
static int entries_read(SummaryDraft *draft)
{
        Txn *tx = draft->tx;
        Delivery *entries;
        const int count = store_entries(tx->store, delivery_list_number(draft->list), true,
                                        (Page){ .limit = SUMMARY_ENTRIES_MAX }, tx->arena, &entries);
        for (int i = 0; i < count; i++) {
                const ArenaMark start = arena_mark(tx->arena);
                const int r = entry_read(draft, &entries[i]);
                arena_rewind(tx->arena, start);
                if (r < 0)
                        return r;
        }
        return count;
}

static int draft_discard(SummaryDraft *draft)
{
        for (size_t i = 0; i < draft->count; i++) {
                const SummaryLine *line = &draft->lines[i];
                if (line->waits_for_next)
                        continue;
                const int r = outbox_drop(draft->tx, line->entry, TEXT("not enough for a daily summary on its own"));
                if (r < 0)
                        return r;
        }
        return 0;
}

int summary_assemble(Txn *tx, const Delivery *list, Arena *memory, Delivery **ret_lines, SummaryCounts *ret_counts)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        SummaryDraft draft = { .tx = tx, .list = list, .staff = txn_staff(tx), .scratch = scratch, .memory = memory };
        draft.escalation_count = recent_escalations_load(tx, list->recipient, &draft.escalations);
        if (draft.escalation_count < 0)
                return draft.escalation_count;

        const int entry_count = entries_read(&draft);
        if (entry_count < 0)
                return entry_count;
        if (!draft.is_needed)
                return draft_discard(&draft);

        int r = draft_add_overdue_work(&draft);
        if (r < 0)
                return r;
        r = draft_reduce(&draft, ret_counts);
        if (r < 0)
                return r;
        if (entry_count == SUMMARY_ENTRIES_MAX) {
                r = draft_count_unread(&draft, ret_counts);
                if (r < 0)
                        return r;
        }
        return draft_store_and_select(&draft, SUMMARY_ENTRIES_MAX - entry_count, ret_lines);
}
