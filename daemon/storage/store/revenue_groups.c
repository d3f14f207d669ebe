#include "store/revenue_groups.h"

#include "store/internal.h"

/* ---- membership -------------------------------------------------------------------------------------------------- */

/* Returns an unused group number. A new case, whose sequence is 1, uses its own number. An older case adds its
 * sequence, because its number may already name the group that it leaves. */
static int64_t unused_group_number(const Case *c)
{
        return c->number + ((int64_t)MAX_OF(c->sequence - 1, 0) << 40);
}

#define OF_ACCOUNT(key) "account = " key " AND account <> 0"
#define OF_CUSTOMER(id) THEIRS(id) " AND account = 0"
STATEMENT(SQL_GROUP_OF_ACCOUNT, KEYED, "SELECT revenue_group FROM cases WHERE " OF_ACCOUNT("?1") " ORDER BY number LIMIT 1",
          PREFETCH("cases", { BY_MEMBER(Case, account) }));
STATEMENT(SQL_GROUP_OF_CUSTOMER, KEYED, "SELECT revenue_group FROM cases WHERE " OF_CUSTOMER("?1") " LIMIT 1",
          PREFETCH("cases", { BY_MEMBER(Case, customer) }));

int store_group_choose(Store *store, const Case *c, int64_t *ret)
{
        *ret = unused_group_number(c);
        if (c->account != 0)
                return number_find(store->db, &SQL_GROUP_OF_ACCOUNT, VALUES(V_INTEGER(c->account)), *ret, ret);
        return c->customer.data ? number_find(store->db, &SQL_GROUP_OF_CUSTOMER, VALUES(V_TEXT(c->customer)), *ret, ret)
                                : 0;
}

STATEMENT(SQL_GROUP_MOVE, KEYED, "UPDATE cases SET customer = ?, account = ?, revenue_group = ? WHERE number = ?");

int store_case_save_ids_and_group(Store *store, const Case *c)
{
        int64_t group;
        const int r = store_group_choose(store, c, &group);
        return r < 0 ? r
                     : statement_run(store->db, &SQL_GROUP_MOVE, NULL,
                                     VALUES(V_TEXT(c->customer), V_INTEGER(c->account), V_INTEGER(group),
                                            V_INTEGER(c->number)));
}

/* Finds another case of the customer that is not about to be erased. An erasure request queues all of them, so they
 * stay in one group. */
STATEMENT(SQL_GROUP_STAYS_IDENTIFIED, KEYED,
          "SELECT number FROM cases WHERE " OF_CUSTOMER("?1") " AND number <> ?2 AND "
          "(SELECT kind FROM ageing WHERE ageing.number = cases.number "
          "AND " NOT_BY("kind") " = " N_AGEING_ASKED ") IS NULL LIMIT 1");

int store_group_detach_erased_case(Store *store, const Case *c)
{
        if (c->account != 0 || !c->customer.data)
                return 0;
        int64_t other = 0;
        const int r = number_find(store->db, &SQL_GROUP_STAYS_IDENTIFIED,
                                  VALUES(V_TEXT(c->customer), V_INTEGER(c->number)), 0, &other);
        if (r < 0 || other == 0)
                return r;
        return store_case_save_ids_and_group(store, &(Case){ .number = c->number, .sequence = c->sequence + 1 });
}

#define FIRST_NUMBER(which) "(SELECT min(" which ") FROM cases AS other WHERE "
STATEMENT(SQL_GROUPS_FILL, SCAN,
          "UPDATE cases SET revenue_group = CASE "
          "WHEN account <> 0 THEN " FIRST_NUMBER("number") OF_ACCOUNT("cases.account") ") "
          "WHEN customer IS NOT NULL THEN " FIRST_NUMBER(NOT_BY("number")) OF_CUSTOMER("cases.customer") ") "
          "ELSE number END WHERE number BETWEEN ? AND ?");

int store_revenue_groups_backfill(Store *store, int64_t first, int64_t last, Arena *scratch UNUSED)
{
        return statement_run(store->db, &SQL_GROUPS_FILL, NULL, VALUES(V_INTEGER(first), V_INTEGER(last)));
}

STATEMENT(SQL_GROUP_MISSING, KEYED, "SELECT number FROM cases WHERE revenue_group = 0 LIMIT 1");
#define GROUP_AMONG(cases) \
        "(SELECT coalesce(min(nullif(revenue_group, 0)), min(number)) FROM cases AS other WHERE " cases ") "
STATEMENT(SQL_GROUPS_COMPLETE, SCAN,
          "UPDATE cases SET revenue_group = CASE WHEN account <> 0 THEN " GROUP_AMONG(OF_ACCOUNT("cases.account"))
          "WHEN customer IS NOT NULL THEN " GROUP_AMONG(OF_CUSTOMER("cases.customer"))
          "ELSE number END WHERE revenue_group = 0");

int store_groups_assign_missing(Store *store)
{
        int64_t missing = 0;
        int r = number_find(store->db, &SQL_GROUP_MISSING, NULL, 0, &missing);
        if (r < 0 || missing == 0)
                return r;
        r = store_begin(store);
        return store_end(store, r < 0 ? r : statement_run(store->db, &SQL_GROUPS_COMPLETE, NULL, NULL));
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

ROW_TYPE(GROUP_CASE, "group_case", Fact, REVENUE_COLUMNS, { OF(Fact, territory) });
#define GROUP_CASES                                                                             \
        "SELECT {group_case} FROM cases WHERE is_drill = 0 AND first_mode IN (" CALL_MODES ") " \
        "AND revenue_group"
STATEMENT(SQL_GROUP_VALUES, SCAN,
          GROUP_CASES AMONG(EITHER("SELECT j.value FROM json_each(?1) AS j", "SELECT json_array_elements_text(?1::json)::bigint"))
          " AND asked_at < ?2 AND (value > 0 OR erasure_value > 0)", .rows = &GROUP_CASE);

int store_scan_group_cases_with_value(Store *store, Text groups, WallTime until, ScanVisitor visit, void *userdata)
{
        return rows_visit(store->db, &SQL_GROUP_VALUES, VALUES(V_TEXT(groups), V_INTEGER(until.us)), visit, userdata);
}

STATEMENT(SQL_GROUP_LATEST, KEYED,
          GROUP_CASES " = (SELECT revenue_group FROM cases WHERE number = ?) ORDER BY asked_at DESC LIMIT 200", .rows = &GROUP_CASE);

int store_group_latest_cases(Store *store, int64_t case_number, Arena *arena, Fact **ret_rows)
{
        return rows_find(store->db, &SQL_GROUP_LATEST, VALUES(V_INTEGER(case_number)), arena, ret_rows);
}

/* The note has only the day of the loss, and the part of the value that the erased case counts. If that part left
 * nothing over, it is read as a loss of the whole value, unless another case has a loss of its own. */
ROW_TYPE(UNLINKED_LOSS, "unlinked_loss", Fact, { OF(Fact, revenue_group) }, { AS("erased_loss_from", Fact, asked_at) },
         { AS("erased_loss_at + 86399999999", Fact, lost_at) },
         { CODED(outcome_codec, TYPED("'lost'", "text"), Fact, outcome) },
         { AS("CASE WHEN erased_loss < max(erasure_value) OR count(*) FILTER (WHERE outcome = 'lost') > 0 THEN "
              "erased_loss END",
              Fact, amount) });
STATEMENT(SQL_UNLINKED_LOSSES, SCAN,
          "SELECT {unlinked_loss} FROM cases" EITHER(" INDEXED BY case_erased_loss", "") " WHERE erased_loss_at IS NOT NULL "
          "GROUP BY revenue_group, erased_loss_from, erased_loss_at, erased_loss", .rows = &UNLINKED_LOSS);

int store_unlinked_erased_losses(Store *store, ScanVisitor visit, void *userdata)
{
        return rows_visit(store->db, &SQL_UNLINKED_LOSSES, NULL, visit, userdata);
}
