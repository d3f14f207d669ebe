/* The totals are read every second, and must cost the same with ten cases as with ten million. Counting in an index
 * takes about 5 ms per 100,000 open cases, so each change updates counters instead. They are stored in one row, and
 * are committed or rolled back with the transaction. Only `overdue` also changes with the clock: the cases that have
 * become overdue since the last update are counted in an index. */
#include "store/counts.h"
#include "case/delivery_key.h"
#include "store/cases.h"
#include "store/internal.h"

#include <errno.h>
#include <stdlib.h>

struct Counters {
        StoreCounts current; /* including the changes of this transaction */
        StoreCounts stored;  /* as of the last commit */
        WallTime probed_at;  /* if shared: the next transaction counts what is overdue by then */
        int64_t case_next;   /* 0: not known */
};

STATEMENT(SQL_FIGURES_LOAD, KEYED, "SELECT {figure} FROM figure WHERE one = 1");

Counters *counters_new(Db *db)
{
        Counters *counters = calloc(1, sizeof(*counters));
        must(counters);
        db->cache_load = &SQL_FIGURES_LOAD;
        db->cache = &counters->current;
        return counters;
}

const StoreCounts *counters_get(const Store *store)
{
        return &store->counters->current;
}

int counters_load(Store *store)
{
        int r = row_find(store->db, &SQL_FIGURES_LOAD, NULL, NULL, &store->counters->current);
        if (r < 0)
                return r == -ENOENT ? db_refuse(store->db, -EUCLEAN, "the row of counters is missing") : r;
        store->counters->stored = store->counters->current;
        return 0;
}

_Static_assert(sizeof(StoreCounts) == 16 * sizeof(int64_t), "compared as bytes: nothing but 64-bit numbers");

STATEMENT(SQL_FIGURES_SAVE, KEYED, "UPDATE figure SET {figure=} WHERE one = 1");

int counters_save(Store *store)
{
        const StoreCounts *f = &store->counters->current;
        return memcmp(f, &store->counters->stored, sizeof(*f)) == 0
                       ? 0
                       : statement_run(store->db, &SQL_FIGURES_SAVE, f, NULL);
}

void counters_committed(Store *store)
{
        store->counters->stored = store->counters->current;
}

void counters_rolled_back(Store *store)
{
        store->counters->current = store->counters->stored;
        store->counters->case_next = 0;
}

STATEMENT(SQL_CASE_NEXT, KEYED, "SELECT max(number) + 1 FROM cases", PREFETCH("cases"));

int store_case_next(Store *store, int64_t *ret)
{
        int r = store->counters->case_next != 0
                        ? 0
                        : number_find(store->db, &SQL_CASE_NEXT, NULL, 1, &store->counters->case_next);
        *ret = store->counters->case_next;
        return r;
}

void counters_add_case(Store *store, int64_t by, const Case *c)
{
        StoreCounts *f = &store->counters->current;
        if (store->counters->case_next > 0)
                store->counters->case_next = MAX_OF(store->counters->case_next, c->number + 1);
        if (c->is_drill)
                return;
        bool is_overdue = wall_is_set(c->window_ends_at) && case_is_overdue(c, f->overdue_at);
        f->cases[c->state] += by;
        f->overdue += is_overdue ? by : 0;
}

void counters_add_dead_letters(Store *store, int64_t count, int64_t bytes)
{
        store->counters->current.dead_letters += count;
        store->counters->current.dead_letter_bytes += bytes;
}

void counters_add_delivery(Store *store, int64_t by, DeliveryState state)
{
        StoreCounts *f = &store->counters->current;
        f->deliveries_pending += state == DELIVERY_PENDING ? by : 0;
        f->deliveries_failed += state == DELIVERY_FAILED ? by : 0;
}

/* This count uses an index that cannot tell drills from other cases. Only the last drill can be open, so it is
 * subtracted. */
#define OVERDUE_BETWEEN IS_OPEN_AND_LIVE " AND window_ends_at >= ?1 AND window_ends_at < ?2 AND agreed_until IS NULL"
STATEMENT(SQL_CASES_OVERDUE_BETWEEN, KEYED,
          "SELECT count(*) - (SELECT count(*) FROM cases WHERE number = (SELECT max(case_number) FROM drill) "
          "AND " OVERDUE_BETWEEN ") + (SELECT count(*) FROM cases WHERE agreed_until >= ?1 AND agreed_until < ?2 "
          "AND " NOT_BY("mode") " = " N_MODE_LIVE " AND is_drill = 0) FROM cases WHERE " OVERDUE_BETWEEN);

/* Brings the overdue count forward to now, or back if the clock was set back. This need not be stored: whoever loads
 * the row repeats the update. */
static int overdue_update(Store *store, WallTime now)
{
        WallTime before = store->counters->current.overdue_at;
        int64_t count;
        int r = number_find(store->db, &SQL_CASES_OVERDUE_BETWEEN,
                            VALUES(V_INTEGER(wall_earlier(before, now).us), V_INTEGER(wall_later(before, now).us)), 0,
                            &count);
        if (r < 0)
                return r;
        StoreCounts *both[] = { &store->counters->current, &store->counters->stored };
        for (size_t i = 0; i < COUNT_OF(both); i++) {
                both[i]->overdue += wall_before(before, now) ? count : -count;
                both[i]->overdue_at = now;
        }
        return 0;
}

int counters_refresh_overdue(Store *store, WallTime now)
{
        store->counters->probed_at = now;
        return store->db->is_shared ? 0 : overdue_update(store, now);
}

/* If other instances have written, the driver has already reloaded `current`. */
int counters_begin_shared(Store *store)
{
        Counters *counters = store->counters;
        const WallTime probed_at = counters->probed_at;
        if (store->db->snapshot.others_wrote) {
                counters->stored = counters->current;
                counters->case_next = 0;
        }
        counters->probed_at = WALL_NONE;
        return wall_is_set(probed_at) ? overdue_update(store, probed_at) : 0;
}

STATEMENT(SQL_KAFKA_EVENTS_COUNT, KEYED,
          "SELECT (SELECT max(number) FROM kafka_event) - (SELECT min(number) FROM kafka_event) + 1");
STATEMENT(SQL_KAFKA_EVENTS_SINCE, KEYED,
          "SELECT (SELECT at FROM case_event WHERE case_number = kafka_event.case_number "
          "AND sequence = kafka_event.sequence) FROM kafka_event WHERE number = (SELECT min(number) "
          "FROM kafka_event)");
/* With more than 64 channels, one scan of all pending deliveries is faster than a look-up for each channel. */
STATEMENT(SQL_DELIVERY_OLDEST, KEYED,
          PENDING_CHANNELS "SELECT CASE WHEN count(*) > 64 THEN (SELECT min(next_at) FROM delivery "
          "WHERE " IS_PENDING ") "
          "ELSE min((SELECT min(next_at) FROM delivery WHERE " IS_PENDING " AND channel = text)) END "
          "FROM (SELECT text FROM pending LIMIT 65) AS pending");
STATEMENT(SQL_DELIVERY_LATE, KEYED,
          PENDING_CHANNELS "SELECT min((SELECT CASE WHEN rung <> " N_RUNG_OF_SYNC " OR next_at < ?2 THEN next_at END "
          "FROM delivery "
          "WHERE " IS_PENDING " AND channel = text AND next_at < ?1 ORDER BY next_at LIMIT 1)) FROM pending");
STATEMENT(SQL_POISON, KEYED, "SELECT count(*) FROM dead_letter WHERE reason = 'poison' AND " IS_UNHANDLED_LETTER);
STATEMENT(SQL_POISON_SINCE, KEYED, "SELECT min(recorded_at) FROM dead_letter WHERE reason = 'poison' "
          "AND " IS_UNHANDLED_LETTER);

int store_counts(Store *store, WallTime now, StoreCounts *ret)
{
        Db *db = store->db;
        const bool may_be_stale = db->is_reader || (db->is_shared && !db->has_begun);
        int r = may_be_stale ? counters_load(store) : 0;
        if (r < 0)
                return r;
        r = overdue_update(store, now);
        if (r < 0)
                return r;
        *ret = store->counters->current;
        ret->late_since = WALL_NONE;
        r = number_find(db, &SQL_DELIVERY_OLDEST, NULL, WALL_NEVER.us, &ret->oldest_pending.us);
        if (r < 0)
                return r;
        const WallTime minute_ago = wall_sub(now, SPAN_MINUTE);
        if (wall_before(ret->oldest_pending, minute_ago)) {
                r = number_find(db, &SQL_DELIVERY_LATE, VALUES(V_TIME(minute_ago), V_TIME(wall_sub(now, SPAN_DAY))),
                                WALL_NONE.us, &ret->late_since.us);
                if (r < 0)
                        return r;
        }
        r = number_find(db, &SQL_POISON, NULL, 0, &ret->poison);
        if (r < 0)
                return r;
        r = number_find(db, &SQL_POISON_SINCE, NULL, 0, &ret->poison_since.us);
        if (r < 0)
                return r;
        r = number_find(db, &SQL_KAFKA_EVENTS_COUNT, NULL, 0, &ret->events_out);
        if (r < 0)
                return r;
        return number_find(db, &SQL_KAFKA_EVENTS_SINCE, NULL, 0, &ret->events_since.us);
}
