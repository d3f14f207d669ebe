/* Cases for figures: nothing is copied, and there is no index for them, which each answer would pay for.
 * An id begins with the time of the first answer, so the index of ids says between which numbers a period lies. */
#include "backend.h"

#include <errno.h>

#include "base/beside.h"

enum {
        HALVED_CASES_MIN = 1024 /* fewer are not worth a thread */
};

typedef struct FactWalk {
        Store *store;
        WallTime from, until;
        int64_t first, last; /* numbers */
        FactVisit visit;
        void *userdata;
        StatementId id; /* that is under way */
        bool is_twin;   /* its store is, and has no transaction yet */
        int result;
} FactWalk;

static Text text_of(const Driver *d, Cursor *s, int column)
{
        Text text = d->text(s, column);
        return text.len > 0 ? text : TEXT_NONE;
}

/* The columns of FACTS_WHERE. False: this program cannot have written them. */
static bool fact_read(const FactWalk *w, const Driver *d, Cursor *s, Fact *f)
{
        int i = 0;
        f->number = d->integer(s, i++);
        f->mode = (CaseMode)d->integer(s, i++);
        f->asked_at.us = d->integer(s, i++);
        f->promised_at.us = d->integer(s, i++);
        f->reached_at.us = d->integer(s, i++);
        f->closed_at.us = d->integer(s, i++);
        f->waits_until.us = d->integer(s, i++);
        f->owner = text_of(d, s, i++);
        f->rep = text_of(d, s, i++);
        f->unit = text_of(d, s, i++);
        const Text outcome = text_of(d, s, i++);
        f->cause = text_of(d, s, i++);
        f->worth = d->real(s, i++);
        f->our_delay.us = d->integer(s, i++);
        f->worked = d->real(s, i++);
        f->score = d->real(s, i++);
        f->second_score = d->real(s, i++);
        f->second_at.us = d->integer(s, i++);
        f->confirmation = (Confirmation)d->integer(s, i++);
        const bool is_brief = w->id == STATEMENT_FACTS_BRIEF;
        f->department = is_brief ? TEXT_NONE : text_of(d, s, i++);
        f->territory = is_brief ? TEXT_NONE : text_of(d, s, i++);
        f->rule = is_brief ? TEXT_NONE : text_of(d, s, i++);
        f->rep = f->rep.data ? f->rep : f->owner;
        f->outcome = OUTCOME_MAX;
        return f->mode < MODE_MAX && (!outcome.data || outcome_parse(outcome, &f->outcome)) &&
               name_of_number(w->store, is_brief ? 0 : d->integer(s, i), NULL, &f->source);
}

static int fact_visit(const Driver *reads, Cursor *row, void *userdata)
{
        const FactWalk *w = userdata;
        Fact fact;
        return fact_read(w, reads, row, &fact) ? w->visit(&fact, w->userdata)
                                               : row_unreadable(w->store, "case", fact.number);
}

static int facts_walk(FactWalk *w, StatementId id)
{
        const Driver *d = w->store->driver;
        const int64_t until = wall_is_set(w->until) ? w->until.us - 1 : INT64_MAX;
        const bool has_numbers = id == STATEMENT_FACTS || id == STATEMENT_FACTS_BRIEF || id == STATEMENT_FACTS_WOKEN;
        Cursor *s = d->ask(
                w->store, id,
                has_numbers ? VALUES(V_INTEGER(w->from.us), V_INTEGER(until), V_INTEGER(w->first), V_INTEGER(w->last))
                            : VALUES(V_INTEGER(w->from.us), V_INTEGER(until)),
                true);
        w->id = id;
        int r = d->walk(w->store, s, fact_visit, w);
        d->done(w->store, s);
        return r;
}

static int numbers_find(FactWalk *w)
{
        const Driver *d = w->store->driver;
        if (w->from.us <= 0)
                return number_find(w->store, STATEMENT_CASE_LAST, NULL, 0, &w->last);
        const int64_t most = (INT64_C(1) << 48) - 1;
        const int64_t ms[] = { w->from.us / 1000, wall_is_set(w->until) ? MIN_OF(w->until.us / 1000 + 1, most) : most };
        char ids[2][6];
        for (int i = 0; i < 2; i++)
                for (int j = 0; j < 6; j++)
                        ids[i][j] = (char)(ms[i] >> (40 - 8 * j));
        Cursor *s =
                d->ask(w->store, STATEMENT_FACT_NUMBERS,
                       VALUES({ BOUND_BYTES, .text = { ids[0], 6 } }, { BOUND_BYTES, .text = { ids[1], 6 } }), false);
        int r = d->step(w->store, s);
        w->first = r > 0 ? d->integer(s, 0) : 0;
        w->last = r > 0 ? d->integer(s, 1) : 0;
        d->done(w->store, s);
        return r;
}

int store_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        return store_facts_halved(store, from, until, false, visit, userdata, NULL);
}

static void half_walk(void *userdata)
{
        FactWalk *w = userdata;
        w->result = w->is_twin ? store_begin(w->store) : 0;
        if (w->result >= 0)
                w->result = facts_walk(w, w->id);
        if (w->is_twin)
                store_rollback(w->store);
}

int store_facts_halved(Store *store, WallTime from, WallTime until, bool is_brief, FactVisit visit, void *userdata,
                       void *older_userdata)
{
        FactWalk w = { store, from, until, 0, 0, visit, userdata, is_brief ? STATEMENT_FACTS_BRIEF : STATEMENT_FACTS };
        int r = numbers_find(&w);
        if (r < 0)
                return r;
        const bool is_halved = store->twin && older_userdata && w.last - w.first >= HALVED_CASES_MIN;
        const int64_t middle = w.first + (w.last - w.first) / 2;
        FactWalk newer = w, older = { store->twin, from, until, w.first, middle, visit, older_userdata, w.id, true };
        newer.first = is_halved ? middle + 1 : w.first;
        run_beside(half_walk, &newer, is_halved ? &older : NULL);
        if (older.result < 0)
                return store_refuse(store, older.result, "%s", store->twin->error);
        return newer.result < 0 ? newer.result : facts_walk(&w, STATEMENT_FACTS_WOKEN);
}

int store_fact_acts(Store *store, WallTime from, WallTime until, EventKind kind, ActVisit visit, void *userdata)
{
        const Driver *d = store->driver;
        FactWalk w = { store, from, until };
        int r = numbers_find(&w);
        if (r < 0)
                return r;
        Cursor *s = d->ask(store, STATEMENT_FACT_ACTS, VALUES(V_INTEGER(w.first), V_INTEGER(w.last), V_INTEGER(kind)),
                           true);
        while (r >= 0 && (r = d->step(store, s)) > 0)
                r = visit(d->integer(s, 0), text_of(d, s, 1), userdata);
        d->done(store, s);
        return r;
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
