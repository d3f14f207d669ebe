#include "store/scores.h"
#include "store/internal.h"

STATEMENT(SQL_SCORE_ADD, KEYED,
          "INSERT INTO score ({score}) VALUES ({score?}) "
          "ON CONFLICT (day, source, unit, owner, territory, department) DO UPDATE SET {score+}");

int store_scores_add(Store *store, const ScoreList *more)
{
        int r = 0;
        for (size_t i = 0; i < more->count && r >= 0; i++)
                r = statement_run(store->db, &SQL_SCORE_ADD, &more->items[i], NULL);
        return r;
}

STATEMENT(SQL_SCORES, SCAN, "SELECT {score} FROM score WHERE day >= ? AND day < ? ORDER BY day", .is_binary = true);

int store_scores(Store *store, int64_t from, int64_t until, RowVisit visit, void *userdata)
{
        return rows_visit(store->db, &SQL_SCORES, VALUES(V_INTEGER(from), V_INTEGER(until)), visit, userdata);
}
