/* Figures are asked for every second and must cost the same at ten and at ten million cases. Counting walks through an
 * index (about 5 ms at 100,000 open cases, at every start and every second), so they are kept instead: added up by
 * every change, stored by its transaction in one row, gone with it when it is rolled back. Only `overdue` moves with
 * the clock: what has become overdue since the last look is counted in an index. */
#include "store/counts.h"
#include "store/internal.h"

#include <errno.h>

STATEMENT(SQL_FIGURES_LOAD, KEYED, "SELECT {figure} FROM figure WHERE one = 1");

int figures_load(Store *store)
{
        int r = row_find(store->db, &SQL_FIGURES_LOAD, NULL, NULL, &store->figures);
        if (r < 0)
                return r == -ENOENT ? db_refuse(store->db, -EUCLEAN, "the row of figures is missing") : r;
        store->stored = store->figures;
        return 0;
}

_Static_assert(sizeof(StoreCounts) == 15 * sizeof(int64_t), "compared as bytes: nothing but 64-bit numbers");

STATEMENT(SQL_FIGURES_SAVE, KEYED, "UPDATE figure SET {figure=} WHERE one = 1");

int figures_save(Store *store)
{
        const StoreCounts *f = &store->figures;
        return memcmp(f, &store->stored, sizeof(*f)) == 0 ? 0 : statement_run(store->db, &SQL_FIGURES_SAVE, f, NULL);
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

/* Counted in an index, which does not know drills; of these only the last one can be open. */
#define OVERDUE_BETWEEN "state < 3 AND state = 1 AND mode IN (0, 2) AND window_ends_at >= ?1 AND window_ends_at < ?2"
STATEMENT(SQL_CASES_OVERDUE_BETWEEN, KEYED,
          "SELECT count(*) - (SELECT count(*) FROM cases WHERE number = (SELECT max(case_number) FROM drill) "
          "AND " OVERDUE_BETWEEN ") FROM cases WHERE " OVERDUE_BETWEEN);

/* The clock may have been set back. That it goes on is no change that has to be stored: whoever loads the row finds out
 * what is overdue since. */
int figures_move(Store *store, WallTime now)
{
        WallTime before = store->figures.overdue_at;
        int64_t count;
        int r = number_find(store->db, &SQL_CASES_OVERDUE_BETWEEN,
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

STATEMENT(SQL_KAFKA_EVENTS_COUNT, KEYED,
          "SELECT (SELECT max(number) FROM kafka_event) - (SELECT min(number) FROM kafka_event) + 1");
STATEMENT(SQL_KAFKA_EVENTS_SINCE, KEYED,
          "SELECT (SELECT at FROM case_event WHERE case_number = kafka_event.case_number "
          "AND sequence = kafka_event.sequence) FROM kafka_event WHERE number = (SELECT min(number) "
          "FROM kafka_event)");
/* where the channels are many, it is quicker to pass by all that waits */
STATEMENT(SQL_DELIVERY_OLDEST, KEYED,
          PENDING_CHANNELS "SELECT CASE WHEN count(*) > 64 THEN (SELECT min(next_at) FROM delivery WHERE state = 0) "
          "ELSE min((SELECT min(next_at) FROM delivery WHERE state = 0 AND channel = text)) END "
          "FROM (SELECT text FROM pending LIMIT 65) AS pending");
STATEMENT(SQL_POISON, KEYED, "SELECT count(*) FROM dead_letter WHERE reason = 'poison' AND state < 3");
STATEMENT(SQL_POISON_SINCE, KEYED, "SELECT min(recorded_at) FROM dead_letter WHERE reason = 'poison' AND state < 3");

int store_counts(Store *store, WallTime now, StoreCounts *ret)
{
        int r = store->db->is_reader || (store->db->is_shared && !store->db->has_begun) ? figures_load(store) : 0;
        if (r >= 0)
                r = figures_move(store, now);
        if (r < 0)
                return r;
        *ret = store->figures;
        r = number_find(store->db, &SQL_DELIVERY_OLDEST, NULL, WALL_NEVER.us, &ret->oldest_pending.us);
        if (r >= 0)
                r = number_find(store->db, &SQL_POISON, NULL, 0, &ret->poison);
        if (r >= 0)
                r = number_find(store->db, &SQL_POISON_SINCE, NULL, 0, &ret->poison_since.us);
        if (r >= 0)
                r = number_find(store->db, &SQL_KAFKA_EVENTS_COUNT, NULL, 0, &ret->events_out);
        if (r >= 0)
                r = number_find(store->db, &SQL_KAFKA_EVENTS_SINCE, NULL, 0, &ret->events_since.us);
        return r;
}
