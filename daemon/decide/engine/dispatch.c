/* dispatch.c - what waited in the store goes to the loop, or to its end. */
#include <errno.h>

#include "jobs/jobs.h"
#include "outbox/alert_wait.h"
#include "outbox/customer.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/sync.h"
#include "stages.h"
#include "store/events.h"
#include "store/outbox.h"

/* Thanks wait for who is away. A mail that has come back since it was begun has shown that this one would, too,
 * and nobody would know of which cases. */
static int fetched_of_list(Txn *tx, Delivery *row)
{
        if (list_kind(row, NULL) == LIST_OF_THANKS &&
            absence_at(session_absences(tx->session), row->recipient, tx->now))
                return outbox_await_return(tx, row);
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

static int fetched_of_subject(Txn *tx, Delivery *row, Subject *s)
{
        const Case *c = subject_case(s);
        WallTime there = recipient_available_at(tx, s, row, tx->now);
        const bool is_line = joins_summary(tx, s, row); /* what counts is whether the recipient is away when that leaves */
        const WallTime cover_at = recipient_day_off_cover(tx, s, row, row->recipient, tx->now).at;
        const bool is_early = !is_line && wall_before(tx->now, wall_earlier(there, cover_at));
        if (is_early && !(c && recipient_drop_reason(tx, c, row)) && !recipient_work_is_covered(tx, s, row, row->recipient, tx->now))
                return outbox_postpone(tx, row, wall_earlier(there, cover_at));
        int r = outbox_readdress(tx, s, row, is_line ? wall_later(outbox_sending_time(tx, s, row), there) : tx->now);
        if (r != 0)
                return MIN_OF(r, 0);
        if (!is_line && wall_before(tx->now, there))
                return outbox_postpone(tx, row, there);
        r = c && !list_is_of_morning(outbox_list_kind(tx, s, c, row)) ? alert_wait_apply(tx, &s->scene, &s->c, row) : 0;
        if (r != 0)
                return MIN_OF(r, 0);
        row->next_at = there;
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
        int r = has_subject ? 0 : outbox_readdress(tx, &(Subject){ 0 }, row, tx->now);
        if (r != 0)
                return r > 0 && row->message == MESSAGE_LIST ? outbox_sweep_request(tx, row, DELIVERY_PENDING) : MIN_OF(r, 0);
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
        r = subject_of_message(tx, row, memory, &s);
        if (r < 0)
                return r == -ENOENT ? outbox_drop(tx, row, TEXT_NONE) : r;
        return fetched_of_subject(tx, row, &s);
}
