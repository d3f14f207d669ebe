#include "txn/txn.h"

#include "base/clock.h"
#include "store/meta.h"
#include "store/retention.h"

static const Span SLICE = { 100 * INT64_C(1000) };

Txn txn_new(Session *session, Arena *arena, WallTime now)
{
        return (Txn){ .session = session,
                      .store = session_store(session),
                      .channels = session_channels(session),
                      .config = session_config(session),
                      .arena = arena,
                      .now = now,
                      .writer = session_writer(session) };
}

/* Without a batch the case is not woken here; the recheck job finds it. */
void txn_undelivered(Txn *tx, const Delivery *row)
{
        if (row->message != MESSAGE_CUSTOMER_MESSAGE)
                return;
        tx->effects.has_undelivered = true;
        txn_wake_case(tx, row->case_number);
}

void txn_wake_case(Txn *tx, int64_t case_number)
{
        TxnEffects *e = &tx->effects;
        if (!tx->batch)
                return;
        for (size_t i = e->woken_done; i < e->woken_count; i++)
                if (e->woken[i] == case_number)
                        return;
        e->woken = arena_grow(tx->batch->arena, e->woken, e->woken_count, &e->woken_capacity, sizeof(int64_t));
        e->woken[e->woken_count++] = case_number;
}

bool txn_clock_in_doubt(const Txn *tx)
{
        return tx->writer->doubt && tx->writer->doubt->is_open;
}

WallTime txn_trusted_now(const Txn *tx)
{
        return txn_clock_in_doubt(tx) ? wall_earlier(tx->now, doubt_past(tx->writer->doubt).believed) : tx->now;
}

bool txn_has_erasures(const Txn *tx)
{
        const ForgettingRow row = session_erasures(tx->session);
        return wall_is_set(row.asked_at) || wall_is_set(row.round_at);
}

MonoTime txn_slice(const Txn *tx)
{
        return tx->began_at.us != 0 ? mono_add(clock_boot(), SLICE) : tx->began_at;
}

bool slice_is_over(MonoTime end)
{
        return end.us != 0 && mono_before(end, clock_boot());
}

int txn_number_get(Txn *tx, const char *key, int64_t *ret)
{
        const int r = store_meta_integer(tx->store, key, tx->arena, ret);
        return MIN_OF(r, 0);
}

int txn_number_set(Txn *tx, const char *key, int64_t number)
{
        return store_meta_set(tx->store, key, arena_textf(tx->arena, "%lld", (long long)number));
}

/* A case without a source concerns no customer, so retention does not apply to it. */
int retention_track(const Txn *tx, int64_t case_number, Text source, WallTime since)
{
        if (!source.data || case_number == 0 || case_number > session_erasures(tx->session).last_case)
                return 0;
        return store_ageing_add(tx->store, &(AgeingRow){ case_number, AGEING_COMMENTS, source, since });
}
