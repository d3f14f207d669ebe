/* list.c - one message in the place of many.
 *
 * Each of the many keeps its row, and is an entry: pending, with the list's number and without a time of its own. So a contact
 * drops it, an undo owes it again and the ladder waits for it as for any other. The list is a delivery, too, about no case: it
 * is tried again and falls over to the next channel, where it has the same number, its occurrence. It takes entries whenever
 * it is not with a transport. What becomes of it is passed on to them by a sweep, some hundreds a turn. */
#include <errno.h>

#include "outbox/lists.h"
#include "outbox/outbox.h"

enum {
        SHOWN_MAX = 10, /* entries in a message; the page has all */
        SWEPT_MAX = 256 /* a turn */
};

/* ---- it leaves -------------------------------------------------------------------------------------------------- */

/* The head of a list as it is now. */
typedef struct ListHead {
        Delivery *rows;
        Subject subjects[SHOWN_MAX];
        int count;
        bool has_shrunk;   /* there was nothing more to say of some: it has to be read again */
        bool is_diverted;  /* its reader is away, and some have another way to go */
        WallTime there_at; /* when the first of them may come */
} ListHead;

static int head_read(Work *w, const Delivery *list, Arena *memory, ListHead *ret)
{
        *ret = (ListHead){ .there_at = WALL_NEVER };
        ret->count =
                store_entries(w->store, list->occurrence, true, (Page){ .limit = SHOWN_MAX }, w->arena, &ret->rows);
        int r = MIN_OF(ret->count, 0);
        for (int i = 0; i < ret->count && r >= 0; i++) {
                Subject *s = &ret->subjects[i];
                Delivery *row = &ret->rows[i];
                r = subject_of_message(w, row, memory, s);
                if (r == -ENOENT || (r >= 0 && subject_case(s) && work_is_over(w, &s->c, row))) {
                        ret->has_shrunk = true;
                        r = work_drop(w, row, TEXT_NONE);
                } else if (r >= 0) {
                        StepList others;
                        ret->is_diverted |=
                                subject_case(s) && ladder_divert(&s->scene, row, w->arena, &others) != DIVERT_NOT;
                        ret->there_at = wall_earlier(ret->there_at, work_reader_is_there_at(w, row, s->policy, w->now));
                }
        }
        return r;
}

static int list_send(Work *w, const Delivery *list, const ListHead *head, Arena *memory)
{
        AboutList *about = arena_new_of(memory, AboutList);
        const Delivery **shown = arena_array(memory, const Delivery *, (size_t)head->count);
        int64_t *cases = NULL;
        ListCounts counts;
        int r = store_list_counts(w->store, list->occurrence, &counts);
        if (r >= 0 && config_channel(w->config, list->channel)->type == CHANNEL_WEBHOOK)
                r = store_list_cases(w->store, list->occurrence, memory, &cases);
        if (r < 0)
                return r;
        for (int i = 0; i < head->count; i++) {
                Delivery row = head->rows[i];
                row.channel = list->channel;
                shown[i] = work_dress(w, &head->subjects[i], subject_case(&head->subjects[i]), &row);
        }
        *about = (AboutList){ counts, shown, (size_t)head->count, cases, (size_t)r };
        work_send(w, &(Subject){ .memory = memory, .list = about }, NULL, list);
        return 0;
}

int work_list_hand_out(Work *w, Delivery *list)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(16 * 1024);
        ListHead head;
        bool is_untried = list->hold == HOLD_UNASKED && list->row == list->occurrence && !list->fell_over;
        bool is_growing = w->turn->crowd_turns > 0 && list_is_of_morning(list_kind(list, NULL));
        if (is_growing || w->turn->has_sweeps) /* more of its entries may be on their way to it */
                return work_postpone(w, list, wall_add(w->now, SPAN_SECOND));
        int r = head_read(w, list, memory, &head);
        if (r < 0)
                return r;
        if (head.count == 0)
                return work_drop(w, list, TEXT("nothing was left on it"));
        if (head.is_diverted) {
                r = work_drop(w, list, arena_join(w->arena, list->recipient, TEXT(" is away")));
                return r < 0 ? r : work_sweep_ask(w, list, DELIVERY_PENDING);
        }
        if (head.has_shrunk || head.there_at.us > w->now.us)
                return work_postpone(w, list, head.has_shrunk ? w->now : head.there_at);
        list->next_at = w->now;
        r = work_list_pass(w, list);
        if (r < 0 || list->next_at.us > w->now.us)
                return r < 0 ? r : work_postpone(w, list, list->next_at);
        if (head.count > 1 || !is_untried)
                return list_send(w, list, &head, memory);
        r = work_entry_release(w, head.rows, head.rows->hold); /* with all its words and buttons */
        return r < 0 ? r : work_drop(w, list, TEXT("its only entry goes by itself"));
}

/* ---- what became of it ------------------------------------------------------------------------------------------ */

/* Somebody wants their list tried again. */
static int entry_revive(Work *w, Delivery *row)
{
        Case c;
        int r = row->case_number > 0 ? store_case_load(w->store, row->case_number, w->arena, &c) : 0;
        if (r < 0 || (row->case_number > 0 && work_is_over(w, &c, row)))
                return r == -ENOENT ? 0 : r;
        row->state = DELIVERY_PENDING;
        row->ended_at = WALL_NONE;
        return store_delivery_save(w->store, row);
}

static int entry_end(Work *w, Delivery *row, const Delivery *list)
{
        delivery_end(row, list->state, list->ended_at);
        row->first_tried_at = list->first_tried_at;
        row->fate.code = list->fate.code;
        row->detail = arena_textf(w->arena, "with its list, on " TEXT_F, TEXT_ARG(list->channel));
        int r = store_delivery_save(w->store, row);
        return r < 0 || row->state != DELIVERY_ACCEPTED ? r : store_delivery_drop_others(w->store, row, w->now);
}

/* A list is dropped with entries on it when its reader has left or is away: each finds its own way then. And no ladder makes up for what
 * was too old. */
static int entry_sweep(Work *w, const ListSight *list, Delivery *row)
{
        if (row->state == DELIVERY_FAILED)
                return list->state == DELIVERY_PENDING ? entry_revive(w, row) : 0;
        if (!list->best || list->state == DELIVERY_DROPPED ||
            (list->state == DELIVERY_FAILED && row->message == MESSAGE_TOO_OLD))
                return work_entry_release(w, row, HOLD_UNASKED);
        if (is_owner_alert(row->message, row->why) && (list->is_given_up || list->state == DELIVERY_ACCEPTED))
                work_wake(w, row->case_number);
        return list->state == DELIVERY_PENDING ? 0 : entry_end(w, row, list->best);
}

/* Gives the number of entries that it has seen to. */
static int sweep_step(Work *w, SweepRow *sweep)
{
        ListSight list;
        Delivery *rows;
        int count = store_sweep_entries(w->store, sweep, SWEPT_MAX, w->arena, &rows);
        int r = count < 0 ? count : work_list_look(w, sweep->list, &list);
        for (int i = 0; i < count && r >= 0; i++) {
                sweep->after = rows[i].row;
                r = entry_sweep(w, &list, &rows[i]);
        }
        if (r >= 0)
                r = count == SWEPT_MAX ? store_sweep_save(w->store, sweep) : store_sweep_end(w->store, sweep);
        return r < 0 ? r : count;
}

int work_sweep(Work *w)
{
        for (int swept = 0; w->turn->has_sweeps && swept < SWEPT_MAX;) {
                SweepRow sweep;
                int r = store_sweep_next(w->store, &sweep);
                w->turn->has_sweeps = r != -ENOENT;
                if (r >= 0)
                        r = sweep_step(w, &sweep);
                if (r < 0)
                        return w->turn->has_sweeps ? r : 0;
                swept += r + 1;
        }
        return 0;
}

/* ---- what came too late to alert -------------------------------------------------------------------------------- */

int work_tell_too_old(Work *w, Subject *s, const Case *c)
{
        LadderScene scene = s->scene;
        scene.owner = scene.catch_all;
        StepList readers = ladder_tell_owner(&scene, MESSAGE_TOO_OLD, w->arena);
        Delivery *rows; /* an undo has opened it again: who has had it is not told twice */
        int count = c->epoch > 1
                            ? store_deliveries(w->store, &(DeliveryFilter){ .case_number = c->number }, w->arena, &rows)
                            : 0;
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count; i++)
                if (rows[i].message == MESSAGE_TOO_OLD && rows[i].state == DELIVERY_ACCEPTED)
                        readers = steps_without(readers, rows[i].recipient);
        for (size_t i = 0; i < readers.count && r >= 0; i++) {
                const Delivery told = {
                        .case_number = c->number,
                        .epoch = c->epoch,
                        .rung = -1,
                        .sequence = c->sequence,
                        .recipient = readers.items[i].recipient,
                        .why = RECIPIENT_CATCH_ALL,
                        .message = MESSAGE_TOO_OLD,
                        .due_at = w->now,
                };
                w->batch->figures.rungs[MESSAGE_TOO_OLD]++;
                r = work_tell(w, s, c, &told);
        }
        return r;
}
