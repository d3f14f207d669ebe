#include "outbox/state.h"

#include "base/number_set.h"
#include "cluster/cluster.h"
#include "store/channels.h"
#include "store/due.h"

struct Outbox {
        Arena *memory;
        NumberSet in_flight;
        Delivery *last; /* the last of the current batch's deliveries */
        bool awaits_restore_check;
        bool has_problems;
};

Outbox *outbox_new(void)
{
        Arena *memory = arena_new(1024);
        Outbox *outbox = arena_new_of(memory, Outbox);
        outbox->memory = memory;
        outbox->has_problems = true;
        return outbox;
}

Outbox *outbox_free(Outbox *outbox)
{
        number_set_done(&outbox->in_flight);
        (void)arena_free(outbox->memory);
        return NULL;
}

static int channel_failures_load(Txn *tx)
{
        ChannelRow *rows;
        tx->writer->outbox->has_problems = true;
        channels_forget_kept(tx->channels);
        int count = store_channels(tx->store, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                channels_remember(tx->channels, &rows[i]);
        return MIN_OF(count, 0);
}

static int channel_due_times_load(Txn *tx, bool retries_deferred)
{
        ChannelDue *rows;
        int count = store_channel_next_due_times(tx->store, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                channels_expect(tx->channels, rows[i].channel, rows[i].next_at);
                if (retries_deferred)
                        channels_wake(tx->channels, rows[i].channel, HEALTH_CHANNEL_WORKS, WALL_NONE);
        }
        return MIN_OF(count, 0);
}

int outbox_poll(Txn *tx)
{
        return channel_due_times_load(tx, false);
}

int outbox_reload(Session *session, unsigned stale)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Txn tx = txn_new(session, arena, WALL_NONE);
        if (stale & STALE_WORK)
                channels_tell_again(tx.channels);
        int r = stale & STALE_FAILURES ? channel_failures_load(&tx) : 0;
        return r >= 0 && (stale & STALE_WORK) ? channel_due_times_load(&tx, stale & STALE_HEALTH) : r;
}

void outbox_add_to_batch_result(Txn *tx, Delivery *d)
{
        Outbox *outbox = tx->writer->outbox;
        if (tx->batch->result.deliveries)
                outbox->last->next = d;
        else
                tx->batch->result.deliveries = d;
        outbox->last = d;
        number_set_add(&outbox->in_flight, d->row);
        channels_hand_out(tx->channels, d->channel);
}

void outbox_committed(Txn *tx)
{
        for (size_t i = 0; i < tx->batch->input_count; i++)
                if (tx->batch->inputs[i].kind == INPUT_RESULT)
                        number_set_remove(&tx->writer->outbox->in_flight, tx->batch->inputs[i].sent->row);
}

void outbox_rolled_back(Txn *tx)
{
        while (tx->batch->result.deliveries) {
                Delivery *d = tx->batch->result.deliveries;
                tx->batch->result.deliveries = d->next;
                number_set_remove(&tx->writer->outbox->in_flight, d->row);
                channels_take_back(tx->channels, d->channel);
                (void)delivery_free(d);
        }
        channels_look_again(tx->channels);
}

bool outbox_is_in_flight(const Txn *tx, int64_t row)
{
        return number_set_has(&tx->writer->outbox->in_flight, row) || cluster_is_in_flight(tx->writer->cluster, row);
}

bool outbox_has_nothing_in_flight(const Txn *tx)
{
        return tx->writer->outbox->in_flight.count == 0 && !cluster_others_send(tx->writer->cluster);
}

void outbox_set_may_have_problems(Outbox *outbox, bool has_problems)
{
        outbox->has_problems = has_problems;
}

bool outbox_may_have_problems(const Outbox *outbox)
{
        return outbox->has_problems;
}

void outbox_set_awaits_restore_check(Outbox *outbox, bool is_pending)
{
        outbox->awaits_restore_check = is_pending;
}

bool outbox_awaits_restore_check(const Outbox *outbox)
{
        return outbox->awaits_restore_check;
}
