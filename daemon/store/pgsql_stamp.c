/* Which blocks of cases have changed, for the readers' shelves. Triggers note it, so it does not matter who writes, as long as
 * no case gets another number. Stamps are not ordered: a standby that takes over may go back to an older one, which is a
 * change, too. */
#include "pgsql.h"

/* clang-format off */
#define SPELT(number) #number
#define SLOT_BY(cases, slots) "number / " SPELT(cases) " % " SPELT(slots)
#define TRIGGER(event, rows)                                                                                        \
        "CREATE OR REPLACE TRIGGER stamp_" event " AFTER " event " ON cases REFERENCING " rows " TABLE AS changed " \
        "FOR EACH STATEMENT EXECUTE FUNCTION cases_stamp();"

/* One stamp for a transaction; its number alone may be given out again after a crash. Who writes without the turn has rows of
 * their own, whose locks no turn waits for; and may have any search_path, which the function's SET puts back. */
const char pgsql_stamping[] =
        "CREATE TABLE IF NOT EXISTS case_stamp (slot bigint, has_turn boolean, stamp bigint NOT NULL, "
        "PRIMARY KEY (slot, has_turn)) WITH (fillfactor = 50, vacuum_truncate = off);"
        "CREATE OR REPLACE FUNCTION cases_stamp() RETURNS trigger LANGUAGE plpgsql SET search_path = '' AS $$ "
        "DECLARE path text := set_config('search_path', quote_ident(TG_TABLE_SCHEMA), true); BEGIN "
        "INSERT INTO case_stamp SELECT slot, EXISTS (SELECT FROM turn WHERE one = 1 AND xmax = pg_current_xact_id()::xid), "
        "hashtextextended(now()::text || pg_current_xact_id(), 0) "
        "FROM (SELECT DISTINCT " SLOT_BY(BLOCK_CASES, BLOCK_SLOTS) " AS slot FROM changed) AS slots "
        "ON CONFLICT (slot, has_turn) DO UPDATE SET stamp = excluded.stamp WHERE case_stamp.stamp <> excluded.stamp; "
        "RETURN NULL; END $$;"
        TRIGGER("insert", "NEW")
        TRIGGER("update", "NEW")
        TRIGGER("delete", "OLD");
/* clang-format on */

int pgsql_stamps_find(Store *reader, int64_t *stamps)
{
        CLEANUP(pgsql_result_freep) PGresult *rows = NULL;
        int r = pgsql_read(reader, &(Query){ .sql = "SELECT slot, stamp FROM case_stamp" }, NULL, &rows);
        for (int i = 0; r >= 0 && i < PQntuples(rows); i++)
                stamps[(uint64_t)pgsql_integer(rows, i, 0) % BLOCK_SLOTS] ^= pgsql_integer(rows, i, 1);
        return r;
}
