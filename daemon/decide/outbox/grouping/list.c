/* list.c - one message in the place of many.
 *
 * Each of the many keeps its row, and is an entry: pending, with the list's number and without a time of its own. So a contact
 * drops it, an undo owes it again and the ladder waits for it as for any other. The list is a delivery, too, about no case: it
 * is tried again and falls over to the next channel, where it has the same number, its occurrence. It takes entries whenever
 * it is not with a transport. What becomes of it is passed on to them by a sweep, some hundreds a turn. */
#include <errno.h>

#include "case/delivery_key.h"
#include "outbox/alert_wait.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/summary.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "txn/history.h"

enum {
        SUMMARY_LINES_AT_ONCE = 1500, /* about 0.1 s, which an alert may have to wait */
        SUMMARY_BASE_LINES = 20       /* what the search for a reader's lines costs */
};

/* ---- it leaves -------------------------------------------------------------------------------------------------- */

/* The head of a list as it is now. */
typedef struct ListHead {
        Delivery *rows;
        const Delivery **shown; /* the rows, prepared for sending */
        SummaryCounts summary;
        int count;
        bool has_shrunk;   /* there was nothing more to say of some: it has to be read again */
        WallTime there_at; /* when the first of them may come */
} ListHead;

static int head_entries_read(Txn *tx, const Delivery *list, Arena *memory, ListHead *head)
{
        if (list_kind(list, NULL) != LIST_OF_SUMMARY)
                return store_entries(tx->store, delivery_list_number(list), true, (Page){ .limit = LIST_SHOWN_MAX }, tx->arena, &head->rows);
        return summary_assemble(tx, list, memory, &head->rows, &head->summary);
}

/* Returns 1 if the entry has left the list, and otherwise 0. */
static int entry_check(Txn *tx, const Delivery *list, Subject *s, Delivery *row)
{
        const int r = outbox_readdress(tx, s, row, tx->now);
        if (r != 0 || list_is_of_morning(list_kind(list, NULL)))
                return r;
        return alert_wait_apply(tx, &s->scene, &s->c, row);
}

/* Checks one entry of the head, and prepares it in `memory`. Returns 1 if it has left the list, and otherwise 0. */
static int head_entry_prepare(Txn *tx, const Delivery *list, Arena *memory, ListHead *head, int index)
{
        Delivery *row = &head->rows[index];
        Delivery carried = *row;
        carried.channel = list->channel;
        Subject s = { 0 };
        int r = subject_of_message(tx, &carried, memory, &s);
        if (r == -ENOENT)
                r = outbox_drop(tx, row, TEXT_NONE) ?: 1;
        else if (r >= 0 && head->summary.lines == 0) /* a summary's lines have been checked */
                r = entry_check(tx, list, &s, row);
        else if (r >= 0)
                r = summary_line_describe(tx, &s, row);
        if (r != 0)
                return r;

        head->there_at = wall_earlier(head->there_at, recipient_available_at(tx, &s, row, tx->now));
        if (list->obstacle == OBSTACLE_CONTENT)
                carried.obstacle = OBSTACLE_CONTENT;
        head->shown[index] = outbox_prepare(tx, &s, subject_case(&s), &carried);
        return 0;
}

static int head_read(Txn *tx, const Delivery *list, Arena *memory, ListHead *ret)
{
        *ret = (ListHead){ .there_at = WALL_NEVER };
        ret->count = head_entries_read(tx, list, memory, ret);
        if (ret->count < 0)
                return ret->count;
        ret->shown = arena_array(memory, const Delivery *, (size_t)ret->count);
        for (int i = 0; i < ret->count; i++) {
                const ArenaMark start = arena_mark(tx->arena);
                const int r = head_entry_prepare(tx, list, memory, ret, i);
                arena_rewind(tx->arena, start);
                if (r < 0)
                        return r;
                ret->has_shrunk |= r > 0;
        }
        return 0;
}

static int list_send(Txn *tx, const Delivery *list, const ListHead *head, Arena *memory)
{
        AboutList *about = arena_new_of(memory, AboutList);
        int64_t *cases = NULL;
        ListCounts counts;
        int r = store_list_counts(tx->store, delivery_list_number(list), &counts);
        if (r >= 0 && config_channel(tx->config, list->channel)->driver->is_system)
                r = store_list_cases(tx->store, delivery_list_number(list), memory, &cases);
        if (r < 0)
                return r;
        if (head->summary.lines > 0)
                counts.pending = head->summary.lines;
        *about = (AboutList){ counts, head->shown, (size_t)head->count, cases, (size_t)r, head->summary };
        outbox_send(tx, &(Subject){ .memory = memory, .list = about }, NULL, list);
        tx->effects.summary_lines += head->summary.lines > 0 ? head->summary.lines + SUMMARY_BASE_LINES : 0;
        if (tx->effects.summary_lines >= SUMMARY_LINES_AT_ONCE)
                tx->batch->deliveries_wanted = tx->batch->result.delivery_count;
        return 0;
}

int outbox_list_dispatch(Txn *tx, Delivery *list)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(16 * 1024);
        ListHead head;
        bool is_untried = list->hold == HOLD_UNASKED && list->row == delivery_list_number(list) && !list->fell_over;
        bool is_growing = tx->effects.has_backlog && list_is_of_morning(list_kind(list, NULL));
        int r = store_sweep_next(tx->store, &(SweepRow){ 0 });
        if (r < 0 && r != -ENOENT)
                return r;
        if (is_growing || r >= 0) /* more of its entries may be on their way to it */
                return outbox_postpone(tx, list, wall_add(tx->now, SPAN_SECOND));
        r = summary_awaits_escalation(tx, list);
        if (r != 0)
                return r < 0 ? r : outbox_postpone(tx, list, wall_add(tx->now, SPAN_SECOND));
        const Person *reader = txn_recipient(tx, list);
        const ListKind kind = list_kind(list, NULL);
        /* When the clock is set back, retry times move with it. A daily list still leaves in the morning. */
        if (reader && list_is_of_morning(kind) && !wall_is_set(list->first_tried_at) && wall_before(tx->now, list->due_at) &&
            wall_before(tx->now, list_morning(kind, reader, list->next_at)))
                return outbox_postpone(tx, list, list_morning(kind, reader, list->next_at));
        /* Hundreds of summaries are due in the same second, and an alert must not wait for them all. */
        const bool has_queue = kind == LIST_OF_SUMMARY && wall_since(tx->now, list->next_at).us > SPAN_SECOND.us / 5;
        r = has_queue ? store_lists_requeue(tx->store, list, tx->now) : 0;
        if (r >= 0)
                r = head_read(tx, list, memory, &head);
        if (r < 0)
                return r;
        if (head.count == 0) { /* entries of a summary may be unread, or wait for the next one */
                ListCounts left;
                r = outbox_drop(tx, list, TEXT("nothing to report")) ?: store_list_counts(tx->store, delivery_list_number(list), &left);
                return r < 0 || left.pending == 0 ? r : outbox_sweep_request(tx, list, DELIVERY_PENDING);
        }
        if (head.has_shrunk || head.there_at.us > tx->now.us)
                return outbox_postpone(tx, list, head.has_shrunk ? tx->now : head.there_at);
        list->next_at = tx->now;
        r = outbox_list_admit(tx, list);
        if (r < 0 || list->next_at.us > tx->now.us)
                return r < 0 ? r : outbox_postpone(tx, list, list->next_at);
        if (head.count > 1 || !is_untried || head.summary.is_about_team || head.summary.has_merged_work)
                return list_send(tx, list, &head, memory);
        r = outbox_entry_release(tx, head.rows, head.rows->hold); /* with all its words and buttons */
        return r < 0 ? r : outbox_drop(tx, list, TEXT("its only entry is sent separately"));
}

/* ---- what came too late to alert -------------------------------------------------------------------------------- */

int outbox_enqueue_too_old(Txn *tx, Subject *s, const Case *c)
{
        LadderScene scene = s->scene;
        scene.owner = scene.catch_all;
        const StepList readers = ladder_tell_owner(&scene, MESSAGE_TOO_OLD, tx->arena);
        for (size_t i = 0; i < readers.count; i++) {
                /* If an undo has opened the case again, nobody is told twice. */
                int r = c->epoch > 1 ? history_too_old_is_reported(tx, c, readers.items[i].recipient) : 0;
                if (r < 0)
                        return r;
                if (r > 0)
                        continue;
                const Delivery told = {
                        .case_number = c->number,
                        .epoch = c->epoch,
                        .key = delivery_key_plain(0),
                        .sequence = c->sequence,
                        .recipient = readers.items[i].recipient,
                        .why = RECIPIENT_CATCH_ALL,
                        .message = MESSAGE_TOO_OLD,
                        .due_at = tx->now,
                };
                tx->batch->result.figures.rungs[MESSAGE_TOO_OLD]++;
                r = outbox_enqueue(tx, s, c, &told);
                if (r < 0)
                        return r;
        }
        return 0;
}
