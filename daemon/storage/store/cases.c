#include "store/cases.h"
#include "store/internal.h"
#include "store/resolutions.h"
#include "store/revenue_groups.h"

#include <errno.h>

/* ---- writing ---------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_CASE_ADD, KEYED, "INSERT INTO cases ({cases}, revenue_group) VALUES ({cases?}, ?)", .row_key = { 0, 1 });

int store_case_add(Store *store, const Case *c)
{
        int64_t group;
        int r = store_group_choose(store, c, &group);
        if (r >= 0)
                r = statement_change_one(store->db, &SQL_CASE_ADD, c, VALUES(V_INTEGER(group)));
        if (r < 0)
                return r;
        if (store->db->ahead) {
                prefetch_written_key_add(store->db, &SQL_CASE_ADD, VALUES(V_INTEGER(c->number)));
                prefetch_assume_result(store->db, &SQL_ENTRIES_OF_CASE, VALUES(V_INTEGER(c->number)));
        }
        counters_add_case(store, 1, c);
        return 0;
}

STATEMENT(SQL_CASE_SAVE, KEYED, "UPDATE cases SET {cases=} WHERE number = ? AND sequence = ?", .row_key = { -2, 1 });
STATEMENT(SQL_CASE_SAVE_IN_PLACE, KEYED, "UPDATE cases SET {cases~} WHERE number = ? AND sequence = ?",
          .row_key = { -2, 1 });

static bool is_same_text_or_null(Text a, Text b)
{
        return !a.data == !b.data && text_equal(a, b);
}

static bool is_same_real(Real a, Real b)
{
        return a.is_known == b.is_known && a.number == b.number;
}

/* Returns whether the indexed columns that seldom change are the same. The update can then omit them. */
static bool has_same_indexed_columns(const Case *a, const Case *b)
{
        const bool same_state = a->state == b->state && a->mode == b->mode && a->silence == b->silence;
        const bool same_deadlines = a->window_ends_at.us == b->window_ends_at.us &&
                                    a->agreed_until.us == b->agreed_until.us && a->resolve_by.us == b->resolve_by.us;
        const bool same_handling = text_equal(a->owner, b->owner) && text_equal(a->policy_name, b->policy_name) &&
                                   a->severity == b->severity;
        const bool same_history =
                a->is_corrected == b->is_corrected && a->epoch == b->epoch && a->responses == b->responses;
        const bool same_measure = is_same_real(a->measure.value, b->measure.value) &&
                                  a->measure.asked_at.us == b->measure.asked_at.us &&
                                  is_same_text_or_null(a->measure.unit, b->measure.unit);
        const bool same_outcome = is_same_text_or_null(a->outcome, b->outcome) &&
                                  is_same_text_or_null(a->cause, b->cause) && a->customer_view == b->customer_view &&
                                  is_same_real(a->measure.amount, b->measure.amount);
        return same_state && same_deadlines && same_handling && same_history && same_measure && same_outcome;
}

static int case_row_update(Store *store, const Case *before, const Case *c)
{
        const bool is_in_place = has_same_indexed_columns(before, c);
        return statement_change_one(store->db, is_in_place ? &SQL_CASE_SAVE_IN_PLACE : &SQL_CASE_SAVE, c,
                                    VALUES(V_INTEGER(before->number), V_INTEGER(before->sequence)));
}

STATEMENT(SQL_CASE_FORGET, KEYED, "UPDATE cases SET customer = NULL, account = 0, forgotten_at = ? WHERE number = ?");

/* An ordinary save never writes the customer, the account or the revenue group. */
static int case_identity_update_or_erase(Store *store, const Case *before, const Case *c)
{
        if (!case_is_forgotten(c)) {
                const bool has_moved = c->account != before->account || !text_equal(c->customer, before->customer);
                return has_moved ? store_case_save_ids_and_group(store, c) : 0;
        }
        if (!case_is_forgotten(before)) {
                const int r = store_group_detach_erased_case(store, before);
                if (r < 0)
                        return r;
        }
        return statement_run(store->db, &SQL_CASE_FORGET, NULL, VALUES(V_TIME(c->forgotten_at), V_INTEGER(c->number)));
}

int store_case_save(Store *store, const Case *before, const Case *c)
{
        int r = case_row_update(store, before, c);
        if (r == 0)
                return db_refuse(store->db, -ESTALE, "case %lld was changed by another process", (long long)c->number);
        if (r < 0)
                return r;
        r = case_identity_update_or_erase(store, before, c);
        if (r < 0)
                return r;
        counters_add_case(store, -1, before);
        counters_add_case(store, 1, c);
        return 0;
}

/* ---- reading ---------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_CASE_LOAD, KEYED, "SELECT {cases} FROM cases WHERE number = ?",
          PREFETCH("cases", { BY_MEMBER(Case, number) }));

int store_case_load(Store *store, int64_t number, Arena *arena, Case *ret)
{
        return row_find(store->db, &SQL_CASE_LOAD, VALUES(V_INTEGER(number)), arena, ret);
}

static int customer_case_find(Store *store, const Statement *id, Text source, Text customer, Arena *arena, Case *ret)
{
        int64_t number;
        int r = number_of_name(store, source, &number);
        return r < 0 ? r : row_find(store->db, id, VALUES(V_TEXT(customer), V_INTEGER(number)), arena, ret);
}

STATEMENT(SQL_CASE_OF_CUSTOMER, KEYED, "SELECT {cases}" THEIR_NEWEST("?1", "?2") " LIMIT 1",
          PREFETCH("cases", { BY_MEMBER(Case, customer) }));

int store_case_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret)
{
        return customer_case_find(store, &SQL_CASE_OF_CUSTOMER, source, customer, arena, ret);
}

STATEMENT(SQL_CASE_NOT_CLOSED_OF_CUSTOMER, KEYED,
          "SELECT {cases} FROM cases WHERE number" THEIR_NUMBERS("?1", "?2", "64")
          " AND " NOT_BY("state") " < " N_CASE_CLOSED " "
          "ORDER BY state, number DESC LIMIT 1");

int store_case_not_closed_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret)
{
        return customer_case_find(store, &SQL_CASE_NOT_CLOSED_OF_CUSTOMER, source, customer, arena, ret);
}

STATEMENT(SQL_CASES_OF_CUSTOMER, KEYED,
          "SELECT {cases} FROM cases WHERE number"
          AMONG("SELECT number FROM cases WHERE " THEIRS("?1") NEWEST_FIRST " LIMIT 64") " ORDER BY number DESC");

int store_cases_of_customer(Store *store, Text customer, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_OF_CUSTOMER, VALUES(V_TEXT(customer)), arena, ret_rows);
}

STATEMENT(SQL_CASES_NEWEST, SCAN, "SELECT {cases} FROM cases ORDER BY number DESC LIMIT 256");

int store_cases_newest(Store *store, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_NEWEST, NULL, arena, ret_rows);
}

static int waiting_or_contacted_cases_find(Store *store, const Statement *id, BoundValue whose, InTouch which,
                                           Arena *arena, Case **ret_rows)
{
        const BoundValue *values = VALUES(whose, V_INTEGER(which.since.us), V_INTEGER(which.limit));
        if (prefetch_finds_no_other_row(store->db, id, values, which.beside))
                return 0;
        return rows_find(store->db, id, values, arena, ret_rows);
}

/* clang-format off */
/* Selects, among the newest 256 cases that match `which`, those that wait for a call or have had one since ?2. */
#define IN_TOUCH(which)                                                                                      \
        "SELECT {cases} FROM cases WHERE number" AMONG("SELECT number FROM cases WHERE " which " LIMIT 256") \
        " AND ((state = " N_CASE_OPEN " AND mode = " N_MODE_LIVE ") "                                        \
        "OR coalesce(contacted_at, first_contact_at) > ?2) "                                                 \
        "ORDER BY number DESC LIMIT ?3"
/* clang-format on */
STATEMENT(SQL_CUSTOMER_IN_TOUCH, KEYED, IN_TOUCH(THEIRS("?1") NEWEST_FIRST),
          PREFETCH("cases", { BY_MEMBER(Case, customer) }));

int store_customer_in_touch(Store *store, Text customer, InTouch which, Arena *arena, Case **ret_rows)
{
        return waiting_or_contacted_cases_find(store, &SQL_CUSTOMER_IN_TOUCH, (BoundValue)V_TEXT(customer), which,
                                               arena, ret_rows);
}

STATEMENT(SQL_ACCOUNT_IN_TOUCH, KEYED, IN_TOUCH("account = ?1 AND account <> 0 ORDER BY number DESC"),
          PREFETCH("cases", { BY_MEMBER(Case, account) }));

int store_account_in_touch(Store *store, int64_t account, InTouch which, Arena *arena, Case **ret_rows)
{
        return waiting_or_contacted_cases_find(store, &SQL_ACCOUNT_IN_TOUCH, (BoundValue)V_INTEGER(account), which,
                                               arena, ret_rows);
}

STATEMENT(SQL_CASE_NEXT_DUE, KEYED, "SELECT due_at FROM cases WHERE due_at > ? ORDER BY due_at LIMIT 1");

int store_next_due(Store *store, WallTime after, WallTime *ret)
{
        return number_find(store->db, &SQL_CASE_NEXT_DUE, VALUES(V_INTEGER(after.us)), WALL_NEVER.us, &ret->us);
}

STATEMENT(SQL_CASES_COUNT_DUE, SCAN,
          "SELECT count(*) FROM (SELECT due_at FROM cases WHERE due_at <= ? LIMIT 100000) AS due");

int store_count_due(Store *store, WallTime now, int64_t *ret)
{
        return number_find(store->db, &SQL_CASES_COUNT_DUE, VALUES(V_INTEGER(now.us)), 0, ret);
}

/* ---- lists ------------------------------------------------------------------------------------------------------ */

ROW_TYPE(CASE_DUE, "case_due", CasePlace, { AS("due_at", CasePlace, at) }, { OF(CasePlace, number) });
/* SQLite gets a union of two ranges, because its row-value comparison would scan all cases that are due at the same
 * time. */
STATEMENT(SQL_CASES_DUE, KEYED,
          "SELECT {case_due} FROM cases WHERE "
          EITHER("due_at = ?1 AND number > ?2 UNION ALL SELECT {case_due} FROM cases WHERE due_at > ?1 "
                "AND due_at <= ?3", "(due_at, number) > (?1, ?2) AND due_at <= greatest(?1, ?3)")
          " ORDER BY due_at, number LIMIT ?4", .rows = &CASE_DUE);

int store_cases_due(Store *store, CasePlace after, WallTime now, size_t limit, Arena *arena, CasePlace **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_DUE,
                         VALUES(V_INTEGER(after.at.us), V_INTEGER(after.number), V_INTEGER(now.us), V_INTEGER(limit)),
                         arena, ret_rows);
}

ROW_TYPE(CASE_OWNER, "case_owner", CaseOwner, { AS("window_ends_at", CaseOwner, place.at) },
         { AS("number", CaseOwner, place.number) }, { OF(CaseOwner, owner) },
         { AS("CASE cover WHEN " N_COVER_AWAY " THEN cover_of END", CaseOwner, away) });
STATEMENT(SQL_CASE_OWNERS, KEYED,
          "SELECT {case_owner} FROM cases WHERE " IS_OPEN_AND_LIVE " AND "
          EITHER("window_ends_at = ?1 AND number > ?2 UNION ALL SELECT {case_owner} FROM cases WHERE " IS_OPEN_AND_LIVE
                " AND window_ends_at > ?1", "(window_ends_at, number) > (?1, ?2)")
          " ORDER BY window_ends_at, number LIMIT ?3", .rows = &CASE_OWNER);

int store_case_owners(Store *store, CasePlace after, size_t limit, Arena *arena, CaseOwner **ret_rows)
{
        return rows_find(store->db, &SQL_CASE_OWNERS,
                         VALUES(V_INTEGER(after.at.us), V_INTEGER(after.number), V_INTEGER(limit)), arena, ret_rows);
}

STATEMENT(SQL_CASES_OF_OWNER, KEYED,
          "SELECT {cases} FROM cases WHERE " LIVE_IN(N_CASE_OPEN ", " N_CASE_CONTACTED) " AND owner = ? "
          "ORDER BY state, window_ends_at, number LIMIT ?");

int store_cases_of_owner(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_OF_OWNER, VALUES(V_TEXT(owner), V_INTEGER(limit)), arena, ret_rows);
}

STATEMENT(SQL_CASES_OF_UNITS, KEYED,
          "SELECT {cases} FROM cases WHERE " IS_UNCLOSED " AND state = " N_CASE_OPEN " AND mode = " N_MODE_UNIT
          " AND " ANY_OR("owner", "?1")
          " LIMIT ?2");

int store_cases_of_units(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_OF_UNITS, VALUES(V_TEXT(owner), V_LIMIT(limit)), arena, ret_rows);
}

static DeadlineList deadlines_copy(Arena *arena, DeadlineList list)
{
        const DeadlineList copy = { arena_array(arena, Deadline, list.count), list.count };
        for (size_t i = 0; i < list.count; i++) {
                Deadline *d = &copy.items[i];
                *d = list.items[i];
                Text *const texts[] = { &d->rep, &d->unit, &d->former, &d->former_unit };
                for (size_t j = 0; j < COUNT_OF(texts); j++)
                        *texts[j] = arena_text(arena, *texts[j]);
        }
        return copy;
}

Case case_copy(Arena *arena, const Case *c)
{
        Case copy = *c;
        const Table *t = &store_tables[0];
        for (const Column *column = t->columns; column < t->columns + t->count; column++) {
                Text *text = (void *)((char *)&copy + column->offset);
                if (column->kind == COLUMN_TEXT || column->codec == &name_codec || column->codec == &policy_codec)
                        *text = arena_text(arena, *text);
        }
        copy.steps.items = arena_array(arena, Step, c->steps.count);
        for (size_t i = 0; i < c->steps.count; i++) {
                copy.steps.items[i] = c->steps.items[i];
                copy.steps.items[i].recipient = arena_text(arena, c->steps.items[i].recipient);
        }
        copy.follow_ups.items = arena_array(arena, FollowUp, c->follow_ups.count);
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                copy.follow_ups.items[i] = c->follow_ups.items[i];
                copy.follow_ups.items[i].who = arena_text(arena, c->follow_ups.items[i].who);
                copy.follow_ups.items[i].what = arena_text(arena, c->follow_ups.items[i].what);
        }
        if (c->shift.count > 0)
                copy.shift.items = memcpy(arena_array(arena, Interval, c->shift.count), c->shift.items,
                                          c->shift.count * sizeof(Interval));
        copy.measure.deadlines = deadlines_copy(arena, c->measure.deadlines);
        copy.resolutions = resolutions_copy(arena, c->resolutions);
        return copy;
}

ROW_TYPE(IDENTITY, "identity", CaseIdentity, { OF(CaseIdentity, number) }, { OF(CaseIdentity, id) });
STATEMENT(SQL_CASES_WITH_ID, KEYED, "SELECT {identity} FROM cases WHERE id >= ? AND id <= ?", .rows = &IDENTITY);

int store_cases_with_id_prefix(Store *store, CaseId id, size_t prefix_bytes, Arena *arena, CaseIdentity **ret_rows)
{
        char last[sizeof(id.bytes)];
        memset(last, 0xff, sizeof(last));
        memcpy(last, id.bytes, prefix_bytes);
        return rows_find(store->db, &SQL_CASES_WITH_ID,
                         VALUES({ BOUND_BYTES, .text = { last, prefix_bytes } },
                                { BOUND_BYTES, .text = { last, sizeof(last) } }),
                         arena, ret_rows);
}

int store_case_number(Store *store, CaseId id, int64_t *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        CaseIdentity *cases;
        const int count = store_cases_with_id_prefix(store, id, sizeof(id.bytes), arena, &cases);
        if (count > 0)
                *ret = cases->number;
        return count == 0 ? -ENOENT : MIN_OF(count, 0);
}

ROW_TYPE(STAMP, "stamp", EventStamp, { AS("number", EventStamp, case_number) }, { OF(EventStamp, sequence) },
         { OF(EventStamp, opened_at) });
STATEMENT(SQL_NEWEST_CASE_STAMP, SCAN, "SELECT {stamp} FROM cases ORDER BY number DESC LIMIT 1", .rows = &STAMP);

int store_newest_case_stamp(Store *store, EventStamp *ret)
{
        *ret = (EventStamp){ 0 };
        const int r = row_find(store->db, &SQL_NEWEST_CASE_STAMP, NULL, NULL, ret);
        ret->at = ret->opened_at;
        return r == -ENOENT ? 0 : r;
}

STATEMENT(SQL_STAMP_SEQUENCE, KEYED, "SELECT sequence FROM cases WHERE number = ? AND " NOT_BY("opened_at") " = ?");

int store_has_stamp(Store *store, EventStamp stamp)
{
        int64_t sequence;
        const int r = number_find(store->db, &SQL_STAMP_SEQUENCE,
                                  VALUES(V_INTEGER(stamp.case_number), V_INTEGER(stamp.opened_at.us)), -1, &sequence);
        return r < 0 ? r : sequence >= stamp.sequence;
}
