#include "store/events.h"
#include "store/cases.h"
#include "store/internal.h"

#include <errno.h>

STATEMENT(SQL_EVENT_ADD, KEYED, "INSERT INTO case_event ({case_event}) VALUES ({case_event?})", .row_key = { 0, 2 });

int store_event_add(Store *store, const EventRow *row)
{
        return statement_run(store->db, &SQL_EVENT_ADD, row, NULL);
}

/* Prefers an event of the same case: in a store from an earlier release, another case may have the same key. */
STATEMENT(SQL_EVENT_OF_KEY, KEYED,
          "SELECT {case_event} FROM case_event WHERE act_key = ?1 AND case_number = ?2 "
          "UNION ALL SELECT {case_event} FROM case_event WHERE act_key = ?1 LIMIT 1");

int store_event_of_key(Store *store, Text key, int64_t case_number, Arena *arena, EventRow *ret)
{
        return row_find(store->db, &SQL_EVENT_OF_KEY, VALUES(V_TEXT(key), V_INTEGER(case_number)), arena, ret);
}

STATEMENT(SQL_EVENT_TIME, KEYED, "SELECT at FROM case_event WHERE case_number = ? AND sequence = ?");

int store_event_time(Store *store, int64_t case_number, int64_t sequence, WallTime *ret)
{
        return number_find(store->db, &SQL_EVENT_TIME, VALUES(V_INTEGER(case_number), V_INTEGER(sequence)),
                           WALL_NONE.us, &ret->us);
}

STATEMENT(SQL_EVENTS, KEYED, "SELECT {case_event} FROM case_event WHERE case_number = ? ORDER BY sequence DESC" PAGED);

int store_events(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows)
{
        return rows_find(store->db, &SQL_EVENTS, VALUES(V_INTEGER(case_number), V_PAGE(page)), arena, ret_rows);
}

STATEMENT(SQL_ACTS, KEYED,
          "SELECT {case_event} FROM case_event WHERE case_number = ? AND " IS_ACTION " "
          "ORDER BY sequence DESC" PAGED);

int store_acts(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows)
{
        return rows_find(store->db, &SQL_ACTS, VALUES(V_INTEGER(case_number), V_PAGE(page)), arena, ret_rows);
}

/* The kind is a key, so that adding an event of another kind leaves a prefetched result valid. */
STATEMENT(SQL_HAS_EVENT, KEYED, "SELECT 1 FROM case_event WHERE case_number = ? AND kind = ? LIMIT 1",
          PREFETCH("case_event", { BY_MEMBER(EventRow, case_number), { COLUMN_INT32, offsetof(EventRow, event.kind) } }));

int store_case_has_event(Store *store, int64_t case_number, EventKind kind)
{
        _Static_assert(sizeof(kind) == sizeof(int32_t), "the key's type");
        int64_t is_found = 0;
        const int r =
                number_find(store->db, &SQL_HAS_EVENT, VALUES(V_INTEGER(case_number), V_INTEGER(kind)), 0, &is_found);
        return r < 0 ? r : is_found != 0;
}

STATEMENT(SQL_CORRECTIONS, SCAN,
          "SELECT {case_event} FROM case_event WHERE case_number" AMONG("SELECT number FROM cases WHERE is_corrected = 1")
          " AND kind IN (" N_EVENT_FLAGGED ", " N_EVENT_UNDO ", " N_EVENT_CORRECT ") "
          "ORDER BY case_number, sequence DESC");

int store_contact_details_corrections(Store *store, Arena *arena, EventRow **ret_rows)
{
        return rows_find(store->db, &SQL_CORRECTIONS, NULL, arena, ret_rows);
}

STATEMENT(SQL_OTHER_SENDERS, SCAN, "SELECT {case_event} FROM case_event WHERE detail LIKE '%" OTHER_SENDER_MARK "%'");

int store_events_by_other_senders(Store *store, Arena *arena, EventRow **ret_rows)
{
        return rows_find(store->db, &SQL_OTHER_SENDERS, NULL, arena, ret_rows);
}

STATEMENT(SQL_EVENTS_UP_TO, KEYED,
          "SELECT {case_event} FROM case_event WHERE case_number = ? AND sequence <= ? ORDER BY sequence DESC LIMIT "
          "?");

/* Usually the case's last event is wanted. Otherwise the case is rebuilt from its events, unless there are too many. */
int store_case_then(Store *store, int64_t number, int32_t sequence, Arena *arena, CaseEvent *ret_event, Case *ret)
{
        enum {
                EVENTS_MAX = 100
        };
        EventRow *events;
        int r = store_case_load(store, number, arena, ret);
        if (r < 0)
                return r;
        bool is_now = ret->sequence == sequence || sequence > EVENTS_MAX;
        r = rows_find(store->db, &SQL_EVENTS_UP_TO,
                      VALUES(V_INTEGER(number), V_INTEGER(sequence), V_INTEGER(is_now ? 1 : sequence)), arena, &events);
        if (r <= 0)
                return r < 0 ? r : db_refuse(store->db, -EUCLEAN, "an event to be published is missing");
        *ret_event = events[0].event;
        ret->sequence = sequence;
        if (is_now)
                return 0;
        *ret = (Case){ .number = number };
        while (r-- > 0) {
                CaseOutcome outcome;
                case_step(ret, &events[r].event, arena, &outcome);
                *ret = outcome.next;
        }
        return 0;
}

STATEMENT(SQL_KAFKA_EVENT_LAST, KEYED, "SELECT max(number) FROM kafka_event");

/* Loads the last queue number on first use. The publisher tracks its progress by these numbers, so none is reused,
 * even after a rollback or when the table is empty. */
static int kafka_event_last_number_load(Store *store)
{
        int64_t *last = &store->db->sequence;
        return *last != 0 ? 0 : number_find(store->db, &SQL_KAFKA_EVENT_LAST, NULL, 0, last);
}

STATEMENT(SQL_KAFKA_EVENT_ADD, KEYED, "INSERT INTO kafka_event ({kafka_event}) VALUES ({kafka_event?})",
          .row_key = { 0, 1 });

int store_event_out_add(Store *store, EventOut *row)
{
        int r = kafka_event_last_number_load(store);
        if (r < 0)
                return r;
        row->row = ++store->db->sequence;
        return statement_run(store->db, &SQL_KAFKA_EVENT_ADD, row, NULL);
}

STATEMENT(SQL_KAFKA_EVENTS, SCAN,
          "SELECT {kafka_event} FROM (SELECT * FROM kafka_event WHERE number > ? ORDER BY number LIMIT ?) AS oldest "
          "ORDER BY case_number, sequence, number");

int store_events_out(Store *store, int64_t after, size_t limit, Arena *arena, EventOut **ret_rows)
{
        return rows_find(store->db, &SQL_KAFKA_EVENTS, VALUES(V_INTEGER(after), V_INTEGER(limit)), arena, ret_rows);
}

STATEMENT(SQL_KAFKA_EVENTS_TRIM, KEYED, "DELETE FROM kafka_event WHERE number <= ?");

int store_events_out_trim(Store *store, int64_t up_to)
{
        int r = kafka_event_last_number_load(store);
        if (r < 0)
                return r;
        store->db->sequence = MAX_OF(store->db->sequence, up_to);
        return statement_run(store->db, &SQL_KAFKA_EVENTS_TRIM, NULL, VALUES(V_INTEGER(up_to)));
}
