/* fetch.c - what the table of channels asks of the store: messages that are due go to the loop, those of a channel that
 * does not work are put off. */
#include <errno.h>

#include "cases/prefetch.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "stages.h"
#include "store/outbox.h"

enum {
        ROWS_MAX = 2048, /* a turn looks at no more of them: somebody may be waiting for its end */
        ROWS_AHEAD = 256,
        ROWS_AT_ONCE = 128, /* of those that wait: whoever wants 200 of 100,000 does not pay for all of them */
};

typedef struct Fetch {
        int64_t *rows;
        size_t count, capacity;
        bool has_more;
} Fetch;

static void fetch_add(const Txn *tx, Fetch *f, int64_t row)
{
        f->rows = arena_grow(tx->arena, f->rows, f->count, &f->capacity, sizeof(int64_t));
        f->rows[f->count++] = row;
}

/* Those that are due and not with the loop yet, as many as are asked for. */
static int due_find(Txn *tx, const Errand *errand, Fetch *f)
{
        Page page = { .limit = ROWS_AT_ONCE };
        int64_t *rows;
        int count;
        do {
                count = store_deliveries_due(tx->store, errand->channel, tx->now, page, tx->arena, &rows);
                for (int i = 0; i < count && !f->has_more; i++) {
                        if (outbox_is_in_flight(tx, rows[i]))
                                continue;
                        f->has_more = f->count == errand->count;
                        if (!f->has_more)
                                fetch_add(tx, f, rows[i]);
                }
                page.skip += ROWS_AT_ONCE;
        } while (count == ROWS_AT_ONCE && !f->has_more);
        return MIN_OF(count, 0);
}

static int errand_wake(Txn *tx, const Errand *errand)
{
        size_t count = 0;
        int r = store_deliveries_wake(tx->store, errand->channel, tx->now, errand->count, &count);
        channels_errand_done(tx->channels, errand, count, tx->now, tx->now);
        return r;
}

/* One that was tried before, or put off: whenever its own time is. */
static int errand_try(Txn *tx, const Errand *errand)
{
        Delivery row;
        int r = (errand->wants_oldest ? store_delivery_first_tried : store_delivery_tried)(tx->store, errand->channel,
                                                                                           tx->arena, &row);
        size_t count = r >= 0;
        if (count > 0 && !outbox_is_in_flight(tx, row.row)) /* the table hears of a result before the store does */
                r = dispatch_row(tx, &row);
        else if (r == -ENOENT)
                r = 0;
        channels_errand_done(tx->channels, errand, count, WALL_NEVER, tx->now);
        return r;
}

static int row_follow(Txn *tx, const Errand *errand, int64_t number)
{
        Delivery row;
        const int r = store_delivery_load(tx->store, number, tx->arena, &row);
        if (r < 0)
                return r;
        return errand->kind == ERRAND_PUT_OFF ? outbox_defer(tx, &row, errand->paused_until) : dispatch_row(tx, &row);
}

/* Where messages are large there is room for fewer: the rest waits in the store. */
static int rows_follow(Txn *tx, const Errand *errand, Fetch *f)
{
        int r = 0;
        prefetch_deliveries(tx, f->rows, f->count, errand->kind != ERRAND_PUT_OFF);
        const MonoTime end = txn_slice(tx);
        for (size_t i = 0; i < f->count && r >= 0 && !f->has_more; i++) {
                const ArenaMark start = arena_mark(tx->arena);
                r = row_follow(tx, errand, f->rows[i]);
                arena_rewind(tx->arena, start);
                f->has_more = i + 1 < f->count &&
                              ((errand->kind == ERRAND_FETCH && batch_room(tx->batch) == 0) || slice_is_over(end));
        }
        return r;
}

static int errand_due(Txn *tx, const Errand *errand, size_t *ret_rows)
{
        Fetch f = { 0 };
        WallTime more_at = WALL_NEVER;
        int r = due_find(tx, errand, &f);
        bool has_more = f.has_more;
        f.has_more = false;
        if (r >= 0)
                r = rows_follow(tx, errand, &f);
        if (r >= 0)
                r = store_delivery_next(tx->store, errand->channel, tx->now, &more_at);
        channels_errand_done(tx->channels, errand, f.count, has_more || f.has_more ? tx->now : more_at, tx->now);
        *ret_rows += f.count;
        return r;
}

static int errand_run(Txn *tx, const Errand *errand, size_t *rows)
{
        if (errand->kind == ERRAND_WAKE)
                return errand_wake(tx, errand);
        return errand->kind == ERRAND_TRY ? errand_try(tx, errand) : errand_due(tx, errand, rows);
}

/* Of a shared store, for many channels at once: each may have only a message or two. */
static void errands_foresee(Txn *tx)
{
        Errand errands[ERRANDS_AHEAD];
        const size_t count = channels_errands_ahead(tx->channels, tx->now, batch_room(tx->batch), errands);
        size_t most = 0; /* they may all be of one host, and share its room */
        int64_t *rows;
        WallTime next;
        Fetch all = { 0 };
        store_ask_ahead(tx->store, true);
        for (size_t i = 0; i < count; i++) {
                (void)!store_deliveries_due(tx->store, errands[i].channel, tx->now, (Page){ .limit = ROWS_AT_ONCE },
                                            tx->arena, &rows);
                (void)!store_delivery_next(tx->store, errands[i].channel, tx->now, &next);
                most = MAX_OF(most, errands[i].count);
        }
        store_ask_ahead(tx->store, false);
        for (size_t i = 0; count > 1 && i < count && all.count < MIN_OF(most, (size_t)ROWS_AHEAD); i++) {
                int found = store_deliveries_due(tx->store, errands[i].channel, tx->now,
                                                 (Page){ .limit = ROWS_AT_ONCE }, tx->arena, &rows);
                for (int j = 0, taken = 0; j < found && (size_t)taken < errands[i].count; j++)
                        if (!outbox_is_in_flight(tx, rows[j])) {
                                fetch_add(tx, &all, rows[j]);
                                taken++;
                        }
        }
        prefetch_deliveries(tx, all.rows, all.count, true);
}

int dispatch_due(Txn *tx)
{
        const MonoTime end = txn_slice(tx);
        Errand errand;
        int r = 0;
        for (size_t rows = 0, done = 0; r >= 0 && rows < ROWS_MAX && (done == 0 || !slice_is_over(end));
             rows++, done++) {
                if (done % ERRANDS_AHEAD == 0 && store_is_shared(tx->store))
                        errands_foresee(tx);
                if (!channels_errand(tx->channels, tx->now, batch_room(tx->batch), &errand))
                        break;
                const ArenaMark start = arena_mark(tx->arena);
                r = errand_run(tx, &errand, &rows);
                arena_rewind(tx->arena, start);
        }
        return r;
}
