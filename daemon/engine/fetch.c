/* fetch.c - what the table of channels asks of the store: messages that are due go to the loop, those of a channel that
 * does not work are put off. */
#include <errno.h>

#include "cluster/cluster.h"
#include "outbox/outbox.h"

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

static void fetch_add(const Work *w, Fetch *f, int64_t row)
{
        f->rows = arena_grow(w->arena, f->rows, f->count, &f->capacity, sizeof(int64_t));
        f->rows[f->count++] = row;
}

/* Those that are due and not with the loop yet, as many as are asked for. */
static int due_find(Work *w, const Errand *errand, Fetch *f)
{
        Page page = { .limit = ROWS_AT_ONCE };
        int64_t *rows;
        int count;
        do {
                count = store_deliveries_due(w->store, errand->channel, w->now, page, w->arena, &rows);
                for (int i = 0; i < count && !f->has_more; i++) {
                        if (work_is_out(w, rows[i]))
                                continue;
                        f->has_more = f->count == errand->count;
                        if (!f->has_more)
                                fetch_add(w, f, rows[i]);
                }
                page.skip += ROWS_AT_ONCE;
        } while (count == ROWS_AT_ONCE && !f->has_more);
        return MIN_OF(count, 0);
}

static int errand_wake(Work *w, const Errand *errand)
{
        size_t count = 0;
        int r = store_deliveries_wake(w->store, errand->channel, w->now, errand->count, &count);
        channels_errand_done(w->turn->channels, errand, count, w->now, w->now);
        return r;
}

/* One that was tried before, or put off: whenever its own time is. */
static int errand_try(Work *w, const Errand *errand)
{
        Delivery row;
        int r = store_delivery_tried(w->store, errand->channel, w->arena, &row);
        size_t count = r >= 0;
        if (count > 0 && !work_is_out(w, row.row)) /* the table hears of a result before the store does */
                r = work_hand_out(w, &row);
        else if (r == -ENOENT)
                r = 0;
        channels_errand_done(w->turn->channels, errand, count, WALL_NEVER, w->now);
        return r;
}

/* Where messages are large there is room for fewer: the rest waits in the store. */
static int rows_follow(Work *w, const Errand *errand, Fetch *f)
{
        int r = 0;
        work_foresee_deliveries(w, f->rows, f->count, errand->kind != ERRAND_PUT_OFF);
        const MonoTime end = work_slice(w);
        for (size_t i = 0; i < f->count && r >= 0 && !f->has_more; i++) {
                Delivery row;
                r = store_delivery_load(w->store, f->rows[i], w->arena, &row);
                if (r >= 0)
                        r = errand->kind == ERRAND_PUT_OFF ? work_put_off(w, &row) : work_hand_out(w, &row);
                f->has_more = i + 1 < f->count &&
                              ((errand->kind == ERRAND_FETCH && batch_room(w->batch) == 0) || slice_is_over(end));
        }
        return r;
}

static int errand_due(Work *w, const Errand *errand, size_t *ret_rows)
{
        Fetch f = { 0 };
        WallTime more_at = WALL_NEVER;
        int r = due_find(w, errand, &f);
        bool has_more = f.has_more;
        f.has_more = false;
        if (r >= 0)
                r = rows_follow(w, errand, &f);
        if (r >= 0)
                r = store_delivery_next(w->store, errand->channel, w->now, &more_at);
        channels_errand_done(w->turn->channels, errand, f.count, has_more || f.has_more ? w->now : more_at, w->now);
        *ret_rows += f.count;
        return r;
}

static int errand_run(Work *w, const Errand *errand, size_t *rows)
{
        if (errand->kind == ERRAND_WAKE)
                return errand_wake(w, errand);
        return errand->kind == ERRAND_TRY ? errand_try(w, errand) : errand_due(w, errand, rows);
}

/* Of a shared store, for many channels at once: each may have only a message or two. */
static void errands_foresee(Work *w)
{
        Errand errands[ERRANDS_AHEAD];
        const size_t count = channels_errands_ahead(w->turn->channels, w->now, batch_room(w->batch), errands);
        size_t most = 0; /* they may all be of one host, and share its room */
        int64_t *rows;
        WallTime next;
        Fetch all = { 0 };
        store_ask_ahead(w->store, true);
        for (size_t i = 0; i < count; i++) {
                (void)!store_deliveries_due(w->store, errands[i].channel, w->now, (Page){ .limit = ROWS_AT_ONCE },
                                            w->arena, &rows);
                (void)!store_delivery_next(w->store, errands[i].channel, w->now, &next);
                most = MAX_OF(most, errands[i].count);
        }
        store_ask_ahead(w->store, false);
        for (size_t i = 0; count > 1 && i < count && all.count < MIN_OF(most, (size_t)ROWS_AHEAD); i++) {
                int found = store_deliveries_due(w->store, errands[i].channel, w->now, (Page){ .limit = ROWS_AT_ONCE },
                                                 w->arena, &rows);
                for (int j = 0, taken = 0; j < found && (size_t)taken < errands[i].count; j++)
                        if (!work_is_out(w, rows[j])) {
                                fetch_add(w, &all, rows[j]);
                                taken++;
                        }
        }
        work_foresee_deliveries(w, all.rows, all.count, true);
}

int work_fetch(Work *w)
{
        const MonoTime end = work_slice(w);
        Errand errand;
        int r = 0;
        for (size_t rows = 0, done = 0; r >= 0 && rows < ROWS_MAX && (done == 0 || !slice_is_over(end));
             rows++, done++) {
                if (done % ERRANDS_AHEAD == 0 && store_is_shared(w->store))
                        errands_foresee(w);
                if (!channels_errand(w->turn->channels, w->now, batch_room(w->batch), &errand))
                        break;
                r = errand_run(w, &errand, &rows);
        }
        return r;
}
