/* hand_out.c - what waited in the store goes to the loop, or to its end. */
#include <errno.h>

#include "cases/owners.h"
#include "jobs/jobs.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"

static bool has_left(const Work *w, const Delivery *row)
{
        return !text_starts(row->recipient, TEXT("channel:")) && !work_reader(w, row);
}

static int fetched_of_nobody(Work *w, Delivery *row, Subject *s)
{
        int r = work_drop(
                w, row,
                arena_textf(w->arena, "not sent: " TEXT_F " is not in people.csv any more", TEXT_ARG(row->recipient)));
        if (r >= 0 && row->message == MESSAGE_LIST)
                return work_sweep_ask(w, row, DELIVERY_PENDING);
        if (r >= 0 && s && row->message == MESSAGE_TOO_OLD)
                return work_tell_too_old(w, s, &s->c);
        if (r >= 0 && s && is_postscript(row->message))
                return work_postscript_hand_on(w, s, row);
        if (s && s->c.is_held) /* perhaps for this one */
                work_wake(w, s->c.number);
        if (r < 0 || !s || row->rung < 0 || s->c.state != CASE_OPEN)
                return r;
        Text note = arena_textf(w->arena, TEXT_F " is not in people.csv any more: the " TEXT_F " goes to somebody else",
                                TEXT_ARG(row->recipient), TEXT_ARG(text_from(message_text(row->message))));
        return work_redirect(w, s, row, note);
}

/* They may be back sooner. */
static WallTime back_at(const Work *w, const Delivery *row)
{
        return wall_earlier(absence_ends(w->turn->absences, row->recipient, w->now), wall_add(w->now, SPAN_DAY));
}

/* Thanks wait for who is away. A mail that has come back since it was begun has shown that this one would, too,
 * and nobody would know of which cases. */
static int fetched_of_list(Work *w, Delivery *row)
{
        if (list_kind(row, NULL) == LIST_OF_THANKS && absence_at(w->turn->absences, row->recipient, w->now))
                return work_postpone(w, row, back_at(w, row));
        if (!work_is_disabled(w, row->channel, row->recipient))
                return work_list_hand_out(w, row);
        row->detail = TEXT("not tried: this address is no more");
        return work_fail(w, row, false, false);
}

/* Who may take it back. */
static int last_act_find(Work *w, Subject *s)
{
        EventRow *act;
        int count = store_acts(w->store, s->c.number, (Page){ .limit = 1 }, w->arena, &act);
        if (count > 0 && act->event.kind != EVENT_UNDO)
                s->last_act = act;
        return MIN_OF(count, 0);
}

/* 1: its reader is away, and it does not go to them now. */
static int away_divert(Work *w, Delivery *row, Subject *s)
{
        StepList readers = { 0 };
        Diversion way = ladder_divert(&s->scene, row, w->arena, &readers);
        int r = 0;
        if (way == DIVERT_NOT)
                return 0;
        for (size_t i = 0; i < readers.count && r >= 0; i++) {
                Delivery other = *row;
                other.row = other.attempts = other.fate.code = 0;
                other.fell_over = false;
                other.hold = HOLD_UNASKED;
                other.detail = TEXT_NONE;
                other.instead_of = row->instead_of.data ? row->instead_of : row->recipient;
                other.recipient = readers.items[i].recipient;
                other.due_at = readers.items[i].due_at;
                r = work_tell_apart(w, &other);
        }
        row->detail = arena_join(w->arena, row->recipient, TEXT(" is away"),
                                 readers.count > 0 ? TEXT(": it goes to ") : TEXT(""),
                                 readers.count > 0 ? readers.items[0].recipient : TEXT(""));
        row->next_at = back_at(w, row);
        if (way == DIVERT_WAIT)
                channels_expect(w->turn->channels, row->channel, row->next_at);
        else
                delivery_end(row, DELIVERY_DROPPED, w->now);
        if (s->c.is_held)
                work_wake(w, s->c.number);
        if (r >= 0)
                r = store_delivery_save(w->store, row);
        return r < 0 ? r : 1;
}

static int fetched_of_subject(Work *w, Delivery *row, Subject *s)
{
        const Case *c = subject_case(s);
        WallTime there = work_reader_is_there_at(w, row, s->policy, w->now);
        if (c && work_is_over(w, c, row))
                return work_drop(w, row, row->detail);
        if (has_left(w, row))
                return fetched_of_nobody(w, row, s);
        if (there.us > w->now.us)
                return work_postpone(w, row, there);
        row->next_at = there;
        int r = c ? away_divert(w, row, s) : 0;
        if (r != 0)
                return MIN_OF(r, 0);
        r = work_gate(w, s, c, row);
        if (r < 0 || row->list > 0)
                return r;
        r = row->changes.data ? last_act_find(w, s) : work_thread(w, row, &s->thread);
        if (r >= 0)
                work_send(w, s, c, row);
        return r;
}

int work_hand_out(Work *w, Delivery *row)
{
        if (!config_channel(w->config, row->channel))
                return work_lose_channel(w, row);
        row->was_kept = true;
        if (row->case_number == 0 && has_left(w, row))
                return fetched_of_nobody(w, row, NULL);
        if (row->message == MESSAGE_LIST)
                return fetched_of_list(w, row);
        if (row->message == MESSAGE_DIGEST)
                return work_digest_hand_out(w, row);
        CLEANUP(arena_freep) Arena *memory = arena_new(4096);
        Subject s = { .memory = memory };
        if (row->case_number == 0 && row->message != MESSAGE_THANKS) {
                work_send(w, &s, NULL, row);
                return 0;
        }
        int r = subject_of_message(w, row, memory, &s);
        if (r < 0)
                return r == -ENOENT ? work_drop(w, row, TEXT_NONE) : r;
        return fetched_of_subject(w, row, &s);
}
