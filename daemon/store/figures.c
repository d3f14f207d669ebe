/* Figures are asked for every second and must cost the same at ten and at ten million cases. Counting walks through an
 * index (about 5 ms at 100,000 open cases, at every start and every second), so they are kept instead: added up by
 * every change, stored by its transaction in one row, gone with it when it is rolled back. Only `overdue` moves with
 * the clock: what has become overdue since the last look is counted in an index. */
#include "backend.h"

#include <errno.h>

int figures_load(Store *store)
{
        int r = row_find(store, STATEMENT_FIGURES_LOAD, NULL, NULL, &store->figures);
        if (r < 0)
                return r == -ENOENT ? store_refuse(store, -EUCLEAN, "the row of figures is missing") : r;
        store->stored = store->figures;
        return 0;
}

_Static_assert(sizeof(StoreCounts) == 15 * sizeof(int64_t), "compared as bytes: nothing but 64-bit numbers");

int figures_save(Store *store)
{
        const StoreCounts *f = &store->figures;
        return memcmp(f, &store->stored, sizeof(*f)) == 0 ? 0 : statement_run(store, STATEMENT_FIGURES_SAVE, f, NULL);
}

void figures_count_case(StoreCounts *f, int64_t by, const Case *c)
{
        if (c->is_drill)
                return;
        bool is_overdue = wall_is_set(c->window_ends_at) && case_is_overdue(c, f->overdue_at);
        f->cases[c->state] += by;
        f->overdue += is_overdue ? by : 0;
}

void figures_count_delivery(StoreCounts *f, int64_t by, DeliveryState state)
{
        f->deliveries_pending += state == DELIVERY_PENDING ? by : 0;
        f->deliveries_failed += state == DELIVERY_FAILED ? by : 0;
}

/* The clock may have been set back. That it goes on is no change that has to be stored: whoever loads the row finds out
 * what is overdue since. */
int figures_move(Store *store, WallTime now)
{
        WallTime before = store->figures.overdue_at;
        int64_t count;
        int r = number_find(store, STATEMENT_CASES_OVERDUE_BETWEEN,
                            VALUES(V_INTEGER(wall_earlier(before, now).us), V_INTEGER(wall_later(before, now).us)), 0,
                            &count);
        if (r < 0)
                return r;
        StoreCounts *both[] = { &store->figures, &store->stored };
        for (size_t i = 0; i < COUNT_OF(both); i++) {
                both[i]->overdue += wall_before(before, now) ? count : -count;
                both[i]->overdue_at = now;
        }
        return 0;
}

int store_counts(Store *store, WallTime now, StoreCounts *ret)
{
        int r = store->is_reader || (store->is_shared && !store->has_begun) ? figures_load(store) : 0;
        if (r >= 0)
                r = figures_move(store, now);
        if (r < 0)
                return r;
        *ret = store->figures;
        r = number_find(store, STATEMENT_DELIVERY_OLDEST, NULL, WALL_NEVER.us, &ret->oldest_pending.us);
        if (r >= 0)
                r = number_find(store, STATEMENT_POISON, NULL, 0, &ret->poison);
        if (r >= 0)
                r = number_find(store, STATEMENT_POISON_SINCE, NULL, 0, &ret->poison_since.us);
        if (r >= 0)
                r = number_find(store, STATEMENT_KAFKA_EVENTS_COUNT, NULL, 0, &ret->events_out);
        if (r >= 0)
                r = number_find(store, STATEMENT_KAFKA_EVENTS_SINCE, NULL, 0, &ret->events_since.us);
        return r;
}
