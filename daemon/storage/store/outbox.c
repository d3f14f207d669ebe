#include "store/outbox.h"
#include "case/delivery_key.h"
#include "store/grouping.h"
#include "store/internal.h"

#include <errno.h>

/* ---- prefetching ------------------------------------------------------------------------------------------------- */

enum {
        KEYS_MAX = 256 /* the most delivery keys that are prefetched for one case */
};
#define KEYS_OF(case_number) VALUES(V_INTEGER(case_number), V_INTEGER(KEYS_MAX))
#define MESSAGE_OF(d)                                                                                                \
        VALUES(V_INTEGER((d)->case_number), V_INTEGER((d)->epoch), V_INTEGER((d)->rung), V_INTEGER((d)->occurrence), \
               V_TEXT((d)->recipient))

STATEMENT(SQL_DELIVERY_LAST, KEYED, "SELECT max(number) FROM delivery", PREFETCH("delivery"));
STATEMENT(SQL_DELIVERY_KEYS, KEYED,
          "SELECT epoch, rung, occurrence, recipient FROM delivery WHERE case_number = ? LIMIT ?",
          PREFETCH(NULL, { BY_MEMBER(Delivery, case_number) }));

void store_delivery_add_prefetch(Store *store, int64_t case_number)
{
        (void)prefetch_intercept_query(store->db, &SQL_DELIVERY_KEYS, KEYS_OF(case_number));
        (void)prefetch_intercept_query(store->db, &SQL_DELIVERY_LAST, NULL);
}

STATEMENT(SQL_DELIVERY_STATE, KEYED, "SELECT state FROM delivery WHERE number = ?",
          PREFETCH("delivery", { BY_MEMBER(Delivery, row) }));

void store_delivery_state_prefetch(Store *store, int64_t row)
{
        (void)prefetch_intercept_query(store->db, &SQL_DELIVERY_STATE, VALUES(V_INTEGER(row)));
}

STATEMENT(SQL_DELIVERY_ADD, KEYED,
          "INSERT INTO delivery ({delivery}) VALUES ({delivery?}) "
          "ON CONFLICT (case_number, epoch, rung, occurrence, recipient, channel) DO NOTHING", .row_key = { 0, 1 });

/* Returns an upper bound on the channels on which this message has a delivery, or -1 if prefetching does not show
 * it. Deliveries are never deleted, so prefetched keys stay valid. */
static int prefetched_delivery_count_upper_bound(Store *store, const Delivery *row)
{
        if (!store->db->ahead)
                return -1;
        int ways = prefetch_written_key_count(store->db, &SQL_DELIVERY_ADD, MESSAGE_OF(row)), count = 0, r;
        if (prefetch_written_key_count(store->db, &SQL_CASE_ADD, VALUES(V_INTEGER(row->case_number))) > 0)
                return ways;
        const Driver *d = store->db->driver;
        Cursor *s = prefetch_result(store->db, &SQL_DELIVERY_KEYS, KEYS_OF(row->case_number));
        if (!s)
                return -1;
        for (s = d->again(s); (r = d->step(store->db, s)) > 0; count++)
                ways += d->integer(s, 0) == row->epoch && d->integer(s, 1) == row->rung &&
                        d->integer(s, 2) == row->occurrence && text_equal(d->text(s, 3), row->recipient);
        d->done(store->db, s);
        return r < 0 || count == KEYS_MAX ? -1 : ways;
}

static bool prefetched_state_is(Store *store, int64_t row, DeliveryState wanted)
{
        const BoundValue *marks = VALUES(V_INTEGER(row));
        int64_t state;
        if (prefetch_result_is_assumed(store->db, &SQL_DELIVERY_STATE, marks))
                return wanted == DELIVERY_PENDING;
        return prefetch_result(store->db, &SQL_DELIVERY_STATE, marks) &&
               number_find(store->db, &SQL_DELIVERY_STATE, marks, -1, &state) >= 0 && state == wanted;
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

int store_delivery_last(Store *store, int64_t *ret)
{
        return number_find(store->db, &SQL_DELIVERY_LAST, NULL, 0, ret);
}

int store_delivery_add(Store *store, Delivery *row)
{
        must(wall_is_set(row->state == DELIVERY_PENDING ? row->next_at : row->ended_at));
        int r;
        if (row->occurrence == OCCURRENCE_OWN) {
                int64_t last = 0;
                r = store_delivery_last(store, &last);
                if (r < 0)
                        return r;
                row->occurrence = (int32_t)(last + 1);
        }
        if (prefetched_delivery_count_upper_bound(store, row) == 0)
                r = row_add_deferred(store->db, &SQL_DELIVERY_ADD, &SQL_DELIVERY_LAST, row);
        else
                r = row_add(store->db, &SQL_DELIVERY_ADD, row);
        if (r <= 0)
                return r;
        if (store->db->ahead) {
                prefetch_written_key_add(store->db, &SQL_DELIVERY_ADD, MESSAGE_OF(row));
                if (row->state == DELIVERY_PENDING)
                        prefetch_assume_result(store->db, &SQL_DELIVERY_STATE, VALUES(V_INTEGER(row->row)));
        }
        counters_add_delivery(store, 1, row->state);
        return r;
}

STATEMENT(SQL_DELIVERY_SAVE, KEYED, "UPDATE delivery SET {delivery=} WHERE number = ? AND state = ?",
          .row_key = { -2, 1 });

/* Returns 1, or 0 if the delivery is missing or not in the state `from`. */
static int delivery_save_if_in_state(Store *store, const Delivery *row, DeliveryState from)
{
        const BoundValue *which = VALUES(V_INTEGER(row->row), V_INTEGER(from));
        int r = prefetched_state_is(store, row->row, from)
                        ? statement_change_one(store->db, &SQL_DELIVERY_SAVE, row, which)
                        : statement_change(store->db, &SQL_DELIVERY_SAVE, row, which);
        if (r > 0) {
                counters_add_delivery(store, -1, from);
                counters_add_delivery(store, 1, row->state);
        }
        return r;
}

/* The delivery is nearly always pending, which takes one statement. Otherwise it was dropped while in flight, or an
 * administrator retries it. An accepted delivery stays accepted (guarantee S4). */
int store_delivery_save(Store *store, const Delivery *row)
{
        must(row->state == DELIVERY_PENDING ? wall_is_set(row->next_at) == (row->list == 0)
                                            : wall_is_set(row->ended_at));
        int64_t state = -1;
        int r = delivery_save_if_in_state(store, row, DELIVERY_PENDING);
        if (r != 0)
                return MIN_OF(r, 0);
        r = number_find(store->db, &SQL_DELIVERY_STATE, VALUES(V_INTEGER(row->row)), -1, &state);
        if (r < 0)
                return r;
        if (state < 0)
                return db_refuse(store->db, -ENOENT, "there is no delivery %lld", (long long)row->row);
        if (state == DELIVERY_FAILED || state == DELIVERY_DROPPED)
                r = delivery_save_if_in_state(store, row, (DeliveryState)state);
        return MIN_OF(r, 0);
}

int store_delivery_record_bounce(Store *store, const Delivery *row)
{
        must(delivery_has_ended_unsent(row));
        const int r = delivery_save_if_in_state(store, row, DELIVERY_ACCEPTED);
        return MIN_OF(r, 0);
}

static int counters_subtract_dropped(Store *store, int r)
{
        counters_add_delivery(store, -MAX_OF(r, 0), DELIVERY_PENDING);
        return MIN_OF(r, 0);
}

STATEMENT(SQL_DELIVERY_DROP, KEYED,
          "UPDATE delivery " SET_DROPPED " WHERE number = ? AND +" IS_PENDING);

int store_delivery_drop(Store *store, int64_t row, WallTime now)
{
        return counters_subtract_dropped(
                store, statement_change(store->db, &SQL_DELIVERY_DROP, NULL, VALUES(V_TIME(now), V_INTEGER(row))));
}

STATEMENT(SQL_DELIVERY_DROP_OTHERS, KEYED,
          "UPDATE delivery " SET_DROPPED " WHERE case_number = ? AND epoch = ? "
          "AND rung = ? AND occurrence = ? AND recipient = ? AND channel <> ? AND +" IS_PENDING);

int store_delivery_drop_others(Store *store, const Delivery *accepted, WallTime now)
{
        if (prefetched_delivery_count_upper_bound(store, accepted) == 1)
                return 0;
        return counters_subtract_dropped(
                store,
                statement_change(store->db, &SQL_DELIVERY_DROP_OTHERS, NULL,
                                 VALUES(V_TIME(now), V_INTEGER(accepted->case_number), V_INTEGER(accepted->epoch),
                                        V_INTEGER(accepted->rung), V_INTEGER(accepted->occurrence),
                                        V_TEXT(accepted->recipient), V_TEXT(accepted->channel))));
}

STATEMENT(SQL_DELIVERIES_SHIFT, SCAN,
          "UPDATE delivery SET next_at = next_at + " EITHER("min(?1, 0)", "least(?1::bigint, 0)") ", "
          "first_tried_at = first_tried_at + ?1 WHERE " IS_PENDING);

int store_deliveries_shift(Store *store, Span by)
{
        return statement_run(store->db, &SQL_DELIVERIES_SHIFT, NULL, VALUES(V_INTEGER(by.us)));
}

STATEMENT(SQL_DELIVERIES_WAKE, KEYED,
          "UPDATE delivery SET next_at = ?1 WHERE number"
          AMONG("SELECT number FROM delivery WHERE " IS_PENDING " AND channel = ?2 AND next_at > ?1 AND "
                "first_tried_at IS NOT NULL ORDER BY next_at LIMIT ?3"));

int store_deliveries_wake(Store *store, Text channel, WallTime now, size_t max, size_t *ret_count)
{
        int r = statement_change(store->db, &SQL_DELIVERIES_WAKE, NULL,
                                 VALUES(V_INTEGER(now.us), V_TEXT(channel), V_INTEGER(max)));
        if (r < 0)
                return r;
        *ret_count = (size_t)r;
        return 0;
}

STATEMENT(SQL_DELIVERY_RESCHEDULE, KEYED,
          "UPDATE delivery SET due_at = ?1, next_at = ?1 WHERE number = ?2 AND +state = " N_DELIVERY_PENDING);

int store_delivery_reschedule(Store *store, int64_t row, WallTime due_at)
{
        return statement_run(store->db, &SQL_DELIVERY_RESCHEDULE, NULL, VALUES(V_TIME(due_at), V_INTEGER(row)));
}

/* ---- reading ---------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_DELIVERY_LOAD, KEYED, "SELECT {delivery} FROM delivery WHERE number = ?",
          PREFETCH("delivery", { BY_MEMBER(Delivery, row) }));

int store_delivery_load(Store *store, int64_t number, Arena *arena, Delivery *ret)
{
        return row_find(store->db, &SQL_DELIVERY_LOAD, VALUES(V_INTEGER(number)), arena, ret);
}

STATEMENT(SQL_FORMER_OWNER_NOTICES, KEYED,
          "SELECT {delivery} FROM delivery WHERE " IS_PENDING " AND message = " N_MESSAGE_CLAIMED
          " AND " NOT_BY("occurrence") " = ?1 AND due_at > ?2 AND next_at IS NOT NULL");

int store_former_owner_notices_waiting(Store *store, WallTime now, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_FORMER_OWNER_NOTICES, VALUES(V_INTEGER(OCCURRENCE_FORMER_OWNER), V_TIME(now)),
                         arena, ret_rows);
}

STATEMENT(SQL_DELIVERY_TRIED, KEYED,
          "SELECT {delivery} FROM delivery WHERE number"
          AMONG("SELECT number FROM delivery WHERE " IS_PENDING " AND channel = ? AND next_at IS NOT NULL "
                "ORDER BY next_at LIMIT 512") " AND first_tried_at IS NOT NULL "
          "ORDER BY obstacle = " N_OBSTACLE_ALERT ", next_at, number LIMIT 1");

int store_delivery_tried(Store *store, Text channel, Arena *arena, Delivery *ret)
{
        return row_find(store->db, &SQL_DELIVERY_TRIED, VALUES(V_TEXT(channel)), arena, ret);
}

/* A pending delivery that has fallen over to the next channel counts as given up, although it is still being
 * retried. */
static AlertState alert_state_of(const Delivery *d)
{
        if (d->state == DELIVERY_ACCEPTED)
                return ALERT_ACCEPTED;
        if (d->state == DELIVERY_DROPPED) /* The entries of a dropped list are about to be sent individually. */
                return ALERT_PENDING;
        return d->state == DELIVERY_PENDING && !d->fell_over ? ALERT_PENDING : ALERT_GIVEN_UP;
}

/* Merges one delivery into the alert's state: accepted beats pending, which beats given up. Among equals, the
 * earliest time wins. */
static void alert_state_merge(const Delivery *d, AlertState *best, WallTime *told_at)
{
        static const int says[ALERT_STATE_MAX] = { [ALERT_GIVEN_UP] = 1, [ALERT_PENDING] = 2, [ALERT_ACCEPTED] = 3 };
        AlertState state = alert_state_of(d);
        WallTime at = WALL_NONE;
        if (state != ALERT_GIVEN_UP)
                at = state == ALERT_PENDING ? d->next_at : d->ended_at;
        if (says[state] < says[*best] || (state == *best && at.us >= told_at->us))
                return;
        *best = state;
        *told_at = at;
}

ROW_TYPE(ALERT, "alert", Delivery, { OF(Delivery, state) }, { OF(Delivery, next_at) }, { OF(Delivery, ended_at) },
         { OF(Delivery, fell_over) }, { OF(Delivery, list) });
STATEMENT(SQL_ALERT, KEYED,
          "SELECT {alert} FROM delivery WHERE case_number = ? AND epoch = ? AND state <> " N_DELIVERY_DROPPED " "
          "AND (" IS_OWNER_ALERT " OR +rung > 0 AND why = " N_RECIPIENT_OWNER " AND +state = " N_DELIVERY_ACCEPTED ")",
          .rows = &ALERT,
          PREFETCH("delivery", { BY_MEMBER(Delivery, case_number) }));

/* An alert that waits on a list has the state of that list. A reminder that has reached the owner counts as their alert. */
int store_alert_state(Store *store, int64_t case_number, int32_t epoch, AlertState *ret, WallTime *ret_told_at)
{
        Delivery *rows;
        arena_reset(store->db->scratch);
        int count = rows_find(store->db, &SQL_ALERT, VALUES(V_INTEGER(case_number), V_INTEGER(epoch)),
                              store->db->scratch, &rows);
        *ret = ALERT_NONE;
        *ret_told_at = WALL_NONE;
        for (int i = 0; i < count; i++) {
                Delivery *ways = &rows[i];
                int way_count = ways->list > 0 && ways->state == DELIVERY_PENDING
                                        ? store_list(store, ways->list, store->db->scratch, &ways)
                                        : 1;
                if (way_count < 0)
                        return way_count;
                for (int j = 0; j < way_count; j++)
                        alert_state_merge(&ways[j], ret, ret_told_at);
        }
        return MIN_OF(count, 0);
}

STATEMENT(SQL_DELIVERY_NEXT, KEYED,
          "SELECT next_at FROM delivery WHERE " IS_PENDING " AND channel = ? AND next_at > ? ORDER BY next_at LIMIT 1",
          PREFETCH("delivery", { BY_MEMBER(Delivery, channel) }));

int store_delivery_next(Store *store, Text channel, WallTime after, WallTime *ret)
{
        return number_find(store->db, &SQL_DELIVERY_NEXT, VALUES(V_TEXT(channel), V_INTEGER(after.us)), WALL_NEVER.us,
                           &ret->us);
}

/* ---- lists ------------------------------------------------------------------------------------------------------ */

STATEMENT(SQL_DELIVERIES_PENDING, KEYED,
          "SELECT {delivery} FROM delivery WHERE case_number = ? AND +" IS_PENDING);

int store_deliveries_pending(Store *store, int64_t case_number, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_DELIVERIES_PENDING, VALUES(V_INTEGER(case_number)), arena, ret_rows);
}

STATEMENT(SQL_DELIVERIES_DUE, KEYED,
          "SELECT {number} FROM delivery WHERE " IS_PENDING " AND channel = ? AND next_at <= ? "
          "ORDER BY next_at, number" PAGED, PREFETCH("delivery", { BY_MEMBER(Delivery, channel) }));

int store_deliveries_due(Store *store, Text channel, WallTime now, Page page, Arena *arena, int64_t **ret_rows)
{
        return rows_find(store->db, &SQL_DELIVERIES_DUE, VALUES(V_TEXT(channel), V_INTEGER(now.us), V_PAGE(page)),
                         arena, ret_rows);
}

STATEMENT(SQL_DELIVERIES_ALL, SCAN, "SELECT {delivery} FROM delivery ORDER BY number DESC LIMIT ?");
STATEMENT(SQL_DELIVERIES_FAILED, SCAN,
          "SELECT {delivery} FROM delivery WHERE number"
          AMONG("SELECT number FROM delivery WHERE state = " N_DELIVERY_FAILED " ORDER BY number DESC LIMIT ?")
          " ORDER BY number DESC");
STATEMENT(SQL_DELIVERIES_OF_CASE, SCAN,
          "SELECT {delivery} FROM delivery WHERE case_number = ?2 AND (" IS_OFF("?3")
          " OR state = " N_DELIVERY_FAILED ") AND (" IS_OFF("?4") " OR list = ?4) AND message <> ?5" NEWEST_FIRST
          " LIMIT ?1");

int store_deliveries(Store *store, const DeliveryFilter *filter, Arena *arena, Delivery **ret_rows)
{
        if (filter->case_number != 0)
                return rows_find(store->db, &SQL_DELIVERIES_OF_CASE,
                                 VALUES(V_LIMIT(filter->limit), V_INTEGER(filter->case_number),
                                        V_INTEGER(filter->only_failed), V_INTEGER(filter->list),
                                        V_INTEGER(filter->with_sync ? MESSAGE_MAX : MESSAGE_SYNC)),
                                 arena, ret_rows);
        if (filter->list != 0)
                return store_entries(store, filter->list, false, (Page){ .limit = filter->limit }, arena, ret_rows);
        return rows_find(store->db, filter->only_failed ? &SQL_DELIVERIES_FAILED : &SQL_DELIVERIES_ALL,
                         VALUES(V_LIMIT(filter->limit)), arena, ret_rows);
}

STATEMENT(SQL_DELIVERY_FIRST_TRIED, SCAN,
          "SELECT {delivery} FROM delivery WHERE number = (SELECT min(+number) FROM delivery "
          "WHERE " IS_PENDING " AND channel = ? AND next_at IS NOT NULL AND first_tried_at IS NOT NULL)");

int store_delivery_first_tried(Store *store, Text channel, Arena *arena, Delivery *ret)
{
        return row_find(store->db, &SQL_DELIVERY_FIRST_TRIED, VALUES(V_TEXT(channel)), arena, ret);
}

#define FAILED_ON_ALL_CHANNELS                                                                                   \
        "SELECT {delivery} FROM delivery AS d WHERE state = " N_DELIVERY_FAILED " "                              \
        "AND NOT EXISTS (SELECT 1 FROM delivery AS o WHERE o.case_number = d.case_number AND o.epoch = d.epoch " \
        "AND o.rung = d.rung AND o.occurrence = d.occurrence AND o.recipient = d.recipient "                     \
        "AND +o.state < " N_DELIVERY_FAILED ") "

STATEMENT(SQL_DELIVERIES_GIVEN_UP, SCAN,
          FAILED_ON_ALL_CHANNELS "AND message <> ? AND ended_at > ? ORDER BY ended_at DESC LIMIT ?");

int store_deliveries_given_up(Store *store, WallTime since, size_t limit, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_DELIVERIES_GIVEN_UP,
                         VALUES(V_INTEGER(MESSAGE_SYNC), V_INTEGER(since.us), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_DELIVERIES_RETRYABLE, SCAN,
          FAILED_ON_ALL_CHANNELS "AND (" ANY_OR("channel", "?1") " OR channel = '') AND +number > ?2 "
          "ORDER BY +number LIMIT ?3");

int store_deliveries_retryable(Store *store, Text channel, int64_t after_row, size_t limit, Arena *arena,
                               Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_DELIVERIES_RETRYABLE,
                         VALUES(V_TEXT(channel), V_INTEGER(after_row), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_DELIVERIES_AWAITING_RESEND, SCAN,
          FAILED_ON_ALL_CHANNELS "AND obstacle = " N_OBSTACLE_OUTAGE " AND list = 0 AND +number > ? "
          "ORDER BY +number LIMIT ?");

int store_deliveries_awaiting_resend(Store *store, int64_t after_row, size_t limit, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_DELIVERIES_AWAITING_RESEND, VALUES(V_INTEGER(after_row), V_LIMIT(limit)),
                         arena, ret_rows);
}

STATEMENT(SQL_CHANNEL_HAS_PROBE, SCAN,
          "SELECT 1 FROM delivery WHERE " IS_PENDING " AND channel = ?1 AND next_at <= ?3 AND " ANY_OR("recipient", "?2") " "
          "AND obstacle <> " N_OBSTACLE_ALERT " LIMIT 1");

int store_channel_has_probe(Store *store, Text channel, Text recipient, WallTime until)
{
        int64_t found;
        const int r = number_find(store->db, &SQL_CHANNEL_HAS_PROBE,
                                  VALUES(V_TEXT(channel), V_TEXT(recipient), V_TIME(until)), 0, &found);
        return r < 0 ? r : found > 0;
}
