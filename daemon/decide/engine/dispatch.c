/* dispatch.c - what waited in the store goes to the loop, or to its end. */
#include <errno.h>

#include "cases/owners.h"
#include "cases/review.h"
#include "jobs/jobs.h"
#include "outbox/customer.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/sync.h"
#include "roster/person_label.h"
#include "stages.h"
#include "store/events.h"
#include "store/outbox.h"

static bool has_left(const Txn *tx, const Delivery *row)
{
        return !text_starts(row->recipient, TEXT("channel:")) && !txn_recipient(tx, row);
}

static int fetched_of_nobody(Txn *tx, Delivery *row, Subject *s)
{
        const char *why = person_gone_reason(&tx->config->roster, row->recipient, tx->now) ?: "is not in people.csv";
        int r = outbox_drop(tx, row, arena_textf(tx->arena, "not sent: " TEXT_F " %s", TEXT_ARG(row->recipient), why));
        if (r >= 0 && row->message == MESSAGE_LIST)
                return outbox_sweep_request(tx, row, DELIVERY_PENDING);
        if (r >= 0 && s && row->message == MESSAGE_TOO_OLD)
                return outbox_enqueue_too_old(tx, s, &s->c);
        if (r >= 0 && s && is_postscript(row->message))
                return handover_postscript(tx, s, row);
        if (s && s->c.is_held) /* perhaps for this one */
                txn_wake_case(tx, s->c.number);
        if (r < 0 || !s || row->rung < 0 || s->c.state != CASE_OPEN)
                return r;
        Text note = arena_textf(tx->arena, TEXT_F " %s: the %s goes to somebody else", TEXT_ARG(row->recipient), why,
                                message_text(row->message));
        return handover_redirect(tx, s, row, note);
}

/* They may be back sooner. */
static WallTime back_at(const Txn *tx, const Delivery *row)
{
        return wall_earlier(absence_ends(session_absences(tx->session), row->recipient, tx->now),
                            wall_add(tx->now, SPAN_DAY));
}

/* Thanks wait for who is away. A mail that has come back since it was begun has shown that this one would, too,
 * and nobody would know of which cases. */
static int fetched_of_list(Txn *tx, Delivery *row)
{
        if (list_kind(row, NULL) == LIST_OF_THANKS &&
            absence_at(session_absences(tx->session), row->recipient, tx->now))
                return outbox_postpone(tx, row, back_at(tx, row));
        if (list_kind(row, NULL) == LIST_OF_REVIEWS && !review_can_reach(tx, row->recipient, tx->now)) {
                const int r = outbox_drop(tx, row, arena_join(tx->arena, row->recipient, TEXT(" is away or cannot be reached")));
                return r < 0 ? r : outbox_sweep_request(tx, row, DELIVERY_PENDING);
        }
        if (!session_address_is_disabled(tx->session, row->channel, row->recipient))
                return outbox_list_dispatch(tx, row);
        row->detail = TEXT("not tried: this address is disabled");
        return outbox_fail(tx, row, false, false);
}

/* Who may take it back. */
static int last_act_find(Txn *tx, Subject *s)
{
        EventRow *act;
        int count = store_acts(tx->store, s->c.number, (Page){ .limit = 1 }, tx->arena, &act);
        if (count > 0 && act->event.kind != EVENT_UNDO)
                s->last_act = act;
        return MIN_OF(count, 0);
}

static bool joins_summary(const Txn *tx, const Subject *s, const Delivery *row)
{
        return row->hold == HOLD_UNASKED && row->attempts == 0 && outbox_list_kind(tx, s, subject_case(s), row) == LIST_OF_SUMMARY;
}

/* 1: its reader is away, and it does not go to them now. */
static int away_divert(Txn *tx, Delivery *row, Subject *s)
{
        StepList readers = { 0 };
        Diversion way = ladder_divert(&s->scene, row, tx->arena, &readers);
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
                other.due_at = joins_summary(tx, s, &other) ? wall_earlier(row->due_at, tx->now) : readers.items[i].due_at;
                r = outbox_enqueue_plain(tx, &other);
        }
        row->detail = arena_join(tx->arena, row->recipient, TEXT(" is away"),
                                 readers.count > 0 ? TEXT(": it goes to ") : TEXT(""),
                                 readers.count > 0 ? readers.items[0].recipient : TEXT(""));
        row->next_at = back_at(tx, row);
        if (way == DIVERT_WAIT)
                channels_expect(tx->channels, row->channel, row->next_at);
        else
                delivery_end(row, DELIVERY_DROPPED, tx->now);
        if (s->c.is_held)
                txn_wake_case(tx, s->c.number);
        if (r >= 0)
                r = store_delivery_save(tx->store, row);
        return r < 0 ? r : 1;
}

static int fetched_of_subject(Txn *tx, Delivery *row, Subject *s)
{
        const Case *c = subject_case(s);
        WallTime there = recipient_available_at(tx, row, s->policy, tx->now);
        if (c)
                there = wall_earlier(there, ladder_day_off_cover(&s->scene, row, tx->now).at);
        if (c && outbox_is_obsolete(tx, c, row))
                return outbox_drop(tx, row, row->detail);
        int r = row->message == MESSAGE_REVIEW && !review_can_reach(tx, row->recipient, tx->now) ? review_forward(tx, s, row) : 0;
        if (r != 0)
                return MIN_OF(r, 0);
        if (has_left(tx, row))
                return fetched_of_nobody(tx, row, s);
        if (joins_summary(tx, s, row)) /* what counts is whether the recipient is away then */
                s->scene.now = list_sending_time(row, txn_recipient(tx, row), LIST_OF_SUMMARY, there);
        else if (there.us > tx->now.us)
                return outbox_postpone(tx, row, there);
        row->next_at = there;
        r = c ? away_divert(tx, row, s) : 0;
        if (r != 0)
                return MIN_OF(r, 0);
        r = outbox_rate_limit(tx, s, c, row);
        if (r < 0 || row->list > 0)
                return r;
        r = row->changes.data ? last_act_find(tx, s) : outbox_find_thread(tx, row, &s->thread);
        if (r >= 0)
                outbox_send(tx, s, c, row);
        return r;
}

int dispatch_row(Txn *tx, Delivery *row)
{
        if (is_for_customer(row->message))
                return customer_message_dispatch(tx, row);
        const Channel *channel = config_channel(tx->config, row->channel);
        if (row->message == MESSAGE_SYNC || (channel && channel->is_sync))
                return sync_dispatch(tx, row);
        if (!channel)
                return outbox_channel_removed(tx, row);
        row->was_kept = true;
        const bool has_subject = row->case_number > 0 || message_has(row->message, KIND_OF_RESPONSE);
        if (!has_subject && has_left(tx, row))
                return fetched_of_nobody(tx, row, NULL);
        if (row->message == MESSAGE_LIST)
                return fetched_of_list(tx, row);
        if (row->message == MESSAGE_DIGEST)
                return digest_dispatch(tx, row);
        CLEANUP(arena_freep) Arena *memory = arena_new(4096);
        Subject s = { .memory = memory };
        if (!has_subject) {
                outbox_send(tx, &s, NULL, row);
                return 0;
        }
        int r = subject_of_message(tx, row, memory, &s);
        if (r < 0)
                return r == -ENOENT ? outbox_drop(tx, row, TEXT_NONE) : r;
        return fetched_of_subject(tx, row, &s);
}
