/* Cases for figures, a million a second: nothing is copied, and there is no index for them, which each answer would pay
 * for. An id begins with the time of the first answer, so the index of ids says between which numbers a period lies. */
#include "backend.h"

#include <errno.h>

typedef struct FactWalk {
        Store *store;
        WallTime from, until;
        int64_t first, last; /* numbers */
        FactVisit visit;
        void *userdata;
} FactWalk;

static Text text_of(sqlite3_stmt *s, int column)
{
        sqlite3_value *v = sqlite3_column_value(s, column);
        const char *data = sqlite3_value_blob(v);
        return data ? (Text){ data, (size_t)sqlite3_value_bytes(v) } : TEXT_NONE;
}

static Real real_of(sqlite3_stmt *s, int column)
{
        sqlite3_value *v = sqlite3_column_value(s, column);
        return sqlite3_value_type(v) == SQLITE_NULL ? (Real){ 0 } : (Real){ sqlite3_value_double(v), true };
}

/* The columns of FACTS_WHERE. False: this program cannot have written them. */
static bool fact_read(Store *store, sqlite3_stmt *s, Fact *f)
{
        int i = 0;
        f->number = sqlite3_column_int64(s, i++);
        f->mode = (CaseMode)sqlite3_column_int64(s, i++);
        f->asked_at.us = sqlite3_column_int64(s, i++);
        f->promised_at.us = sqlite3_column_int64(s, i++);
        f->reached_at.us = sqlite3_column_int64(s, i++);
        f->closed_at.us = sqlite3_column_int64(s, i++);
        f->waits_until.us = sqlite3_column_int64(s, i++);
        f->owner = text_of(s, i++);
        f->rep = text_of(s, i++);
        f->unit = text_of(s, i++);
        f->department = text_of(s, i++);
        f->territory = text_of(s, i++);
        f->rule = text_of(s, i++);
        const int64_t source = sqlite3_column_int64(s, i++);
        const Text outcome = text_of(s, i++);
        f->cause = text_of(s, i++);
        f->worth = real_of(s, i++);
        f->our_delay.us = sqlite3_column_int64(s, i++);
        f->worked = real_of(s, i++);
        f->score = real_of(s, i++);
        f->second_score = real_of(s, i++);
        f->second_at.us = sqlite3_column_int64(s, i++);
        f->confirmation = (Confirmation)sqlite3_column_int64(s, i);
        f->rep = f->rep.data ? f->rep : f->owner;
        f->outcome = OUTCOME_MAX;
        return f->mode < MODE_MAX && (!outcome.data || outcome_parse(outcome, &f->outcome)) &&
               name_of_number(store, source, NULL, &f->source);
}

static int facts_walk(const FactWalk *w, StatementId id)
{
        sqlite3_stmt *s = w->store->statements[id];
        const int64_t marks[] = { w->from.us, wall_is_set(w->until) ? w->until.us : INT64_MAX, w->first, w->last };
        for (int i = 0; i < (int)COUNT_OF(marks) && i < sqlite3_bind_parameter_count(s); i++)
                mark_integer(s, i + 1, marks[i]);
        Fact fact;
        int r = 0;
        while (r >= 0 && (r = statement_step(w->store, s)) > 0)
                r = fact_read(w->store, s, &fact)
                            ? w->visit(&fact, w->userdata)
                            : store_refuse(w->store, -EUCLEAN, "case %lld cannot be read back", (long long)fact.number);
        (void)sqlite3_reset(s);
        return r;
}

static int numbers_find(FactWalk *w)
{
        sqlite3_stmt *s = w->store->statements[STATEMENT_FACT_NUMBERS];
        const int64_t most = (INT64_C(1) << 48) - 1;
        const int64_t ms[] = { w->from.us / 1000, wall_is_set(w->until) ? MIN_OF(w->until.us / 1000 + 1, most) : most };
        char ids[2][6];
        for (int i = 0; i < 2; i++) {
                for (int j = 0; j < 6; j++)
                        ids[i][j] = (char)(ms[i] >> (40 - 8 * j));
                mark_bytes(s, i + 1, (Text){ ids[i], 6 });
        }
        int r = statement_step(w->store, s);
        w->first = r > 0 ? sqlite3_column_int64(s, 0) : 0;
        w->last = r > 0 ? sqlite3_column_int64(s, 1) : 0;
        (void)sqlite3_reset(s);
        return r;
}

int store_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        FactWalk w = { store, from, until, 0, INT64_MAX, visit, userdata };
        int r = from.us > 0 ? numbers_find(&w) : 0;
        if (r >= 0)
                r = facts_walk(&w, STATEMENT_FACTS);
        return r < 0 ? r : facts_walk(&w, STATEMENT_FACTS_WOKEN);
}

int store_facts_waiting(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        return facts_walk(&(FactWalk){ store, from, until, .visit = visit, .userdata = userdata },
                          STATEMENT_FACTS_WAITING);
}

int store_contact_sample(Store *store, int64_t number, WallTime now)
{
        return statement_run(store, STATEMENT_CONTACT_SAMPLE, NULL, VALUES(V_TIME(now), V_INTEGER(number)));
}

int store_contact_confirm(Store *store, Text customer, WallTime said_at, bool was_reached)
{
        return statement_run(
                store, STATEMENT_CONTACT_CONFIRM, NULL,
                VALUES(V_INTEGER(was_reached ? CONFIRMATION_YES : CONFIRMATION_NO), V_TEXT(customer), V_TIME(said_at)));
}

int store_confirmation(Store *store, int64_t number)
{
        int64_t found;
        int r = number_find(store, STATEMENT_CONFIRMATION, VALUES(V_INTEGER(number)), CONFIRMATION_NONE, &found);
        return r < 0 ? r : (int)found;
}

int store_second_score(Store *store, Text source, Text customer, WallTime since, const SecondScore *second)
{
        int64_t number;
        int r = number_of_name(store, source, &number);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return statement_run(store, STATEMENT_SECOND_SCORE, second,
                             VALUES(V_TEXT(customer), V_INTEGER(number), V_INTEGER(since.us)));
}

int store_facts_followed_up(Store *store, FactVisit visit, void *userdata)
{
        return facts_walk(&(FactWalk){ store, .visit = visit, .userdata = userdata }, STATEMENT_FACTS_FOLLOWED_UP);
}

int store_second_score_of(Store *store, int64_t case_number, SecondScore *ret)
{
        return row_find(store, STATEMENT_SECOND_SCORE_OF, VALUES(V_INTEGER(case_number)), NULL, ret);
}
