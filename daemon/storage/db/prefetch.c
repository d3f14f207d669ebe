/* Nobody else writes during a transaction, so a prefetched result stays valid until this transaction writes a row
 * that it depends on. The query then goes to the database as usual. */
#include "db/prefetch.h"

enum {
        BUCKETS = 4096
};

typedef struct Known Known;
struct Known {
        Known *next;      /* the next entry in the same bucket */
        uint64_t subject; /* hash of statement and keys */
        Text whole;       /* the statement's index and all parameters */
        int64_t era;      /* the statement's entry in Ahead.eras when this was added */
        Cursor *cursor;   /* NULL for entries of prefetch_written_key_add() and prefetch_assume_result() */
        bool is_learnt;   /* added by prefetch_assume_result() */
        /* The number of the only row of the result that was written since; 0: none was; -1: several or unknown ones
         * were. */
        int64_t written;
};

struct Ahead {
        Arena *memory;
        bool is_asking;
        /* The statements whose Lookup names a table. The list ends with NULL. */
        const Statement *lookups[STATEMENTS_MAX + 1];
        int64_t eras[STATEMENTS_MAX];  /* incremented to invalidate all results of a statement */
        int64_t lasts[STATEMENTS_MAX]; /* See prefetch_highest_number_slot(). */
        Known *buckets[BUCKETS];
};

/* Ignores ASCII case, as some statements do. A collision only invalidates more than necessary. */
static uint64_t key_hash(Text text)
{
        uint64_t hash = 0;
        for (size_t i = 0; i < text.len; i++)
                hash = hash * 131 + ((uint8_t)text.data[i] | 0x20U);
        return hash;
}

static uint64_t lookup_hash(const Statement *q, const BoundValue *marks)
{
        uint64_t parts[1 + COUNT_OF(q->prefetch->keys)] = { q->index };
        for (size_t i = 0; marks && i < COUNT_OF(q->prefetch->keys) && q->prefetch->keys[i].kind; i++)
                parts[1 + i] = marks[i].kind == BOUND_TEXT ? key_hash(marks[i].text) : (uint64_t)marks[i].integer;
        return text_hash((Text){ (const char *)parts, sizeof(parts) });
}

static Text query_key(Ahead *a, const Statement *statement, const BoundValue *marks)
{
        Buffer b = buffer_in(a->memory);
        buffer_put_integer(&b, (int64_t)statement->index);
        for (const BoundValue *v = marks; v && v->kind != BOUND_END; v++) {
                int64_t number = v->integer;
                if (v->kind == BOUND_TEXT)
                        number = v->text.data ? (int64_t)v->text.len : -1;
                buffer_put(&b, (Text){ (const char *)&number, sizeof(number) });
                buffer_put(&b, v->kind == BOUND_TEXT ? v->text : TEXT_NONE);
        }
        return buffer_text(&b);
}

static void cache_entry_add(Ahead *a, Known known)
{
        Known **first = &a->buckets[known.subject % BUCKETS];
        known.next = *first;
        *first = arena_new_of(a->memory, Known);
        **first = known;
}

/* A write to the row `ignored_row` does not invalidate the entry. */
static bool cache_entry_is_valid(const Ahead *a, const Statement *q, const Known *k, int64_t ignored_row)
{
        return k->era == a->eras[q->index] && (k->written == 0 || k->written == ignored_row);
}

static const Known *cache_entry_find(Ahead *a, const Statement *q, const BoundValue *marks, int64_t but_for)
{
        ArenaMark start = arena_mark(a->memory);
        Text whole = query_key(a, q, marks);
        const Known *k = a->buckets[lookup_hash(q, marks) % BUCKETS];
        while (k && !(cache_entry_is_valid(a, q, k, but_for) && text_equal(k->whole, whole)))
                k = k->next;
        arena_rewind(a->memory, start);
        return k;
}

static Cursor *result_find(Ahead *a, const Statement *q, const BoundValue *marks, int64_t but_for)
{
        const Known *k = cache_entry_find(a, q, marks, but_for);
        return k ? k->cursor : NULL;
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

void prefetch_phase_set(Db *db, bool is_asking)
{
        must(db->is_shared && (db->has_begun || db->asks_first));
        if (!db->ahead) {
                Arena *memory = arena_new(1 << 16);
                db->ahead = arena_new_of(memory, Ahead);
                db->ahead->memory = memory;
                for (size_t i = 0, count = 0; i < statement_count; i++)
                        if (statements[i]->prefetch && statements[i]->prefetch->table)
                                db->ahead->lookups[count++] = statements[i];
        }
        db->ahead->is_asking = is_asking;
}

bool prefetch_intercept_query(Db *db, const Statement *statement, const BoundValue *marks)
{
        Ahead *a = db->ahead;
        if (!a || !statement->prefetch)
                return false;
        const bool is_wanted = a->is_asking || statement->prefetch->recurs;
        if (is_wanted && !result_find(a, statement, marks, 0)) {
                Known known = { .subject = lookup_hash(statement, marks),
                                .whole = query_key(a, statement, marks),
                                .era = a->eras[statement->index] };
                if (a->is_asking)
                        known.cursor = db->driver->ask_ahead(db, statement, marks);
                else
                        known.cursor = db->driver->ask(db, statement, marks, false);
                cache_entry_add(a, known);
        }
        return a->is_asking;
}

Cursor *prefetch_result(Db *db, const Statement *statement, const BoundValue *marks)
{
        return db->ahead && statement->prefetch ? result_find(db->ahead, statement, marks, 0) : NULL;
}

bool prefetch_finds_no_other_row(Db *db, const Statement *statement, const BoundValue *marks, int64_t number)
{
        const Driver *d = db->driver;
        Ahead *a = db->ahead;
        const Known *k = a && !a->is_asking ? cache_entry_find(a, statement, marks, number) : NULL;
        if (!k || k->is_learnt)
                return k != NULL;
        Cursor *s = k->cursor;
        int r = d->step(db, d->again(s));
        if (r > 0 && d->integer(s, 0) == number)
                r = d->step(db, s);
        d->done(db, s);
        return r == 0;
}

void prefetch_assume_result(Db *db, const Statement *statement, const BoundValue *marks)
{
        Ahead *a = db->ahead;
        if (a)
                cache_entry_add(a, (Known){ NULL, lookup_hash(statement, marks), query_key(a, statement, marks),
                                            a->eras[statement->index], .is_learnt = true });
}

bool prefetch_result_is_assumed(Db *db, const Statement *statement, const BoundValue *marks)
{
        const Known *k = db->ahead ? cache_entry_find(db->ahead, statement, marks, 0) : NULL;
        return k && k->is_learnt;
}

int64_t *prefetch_highest_number_slot(Db *db, const Statement *statement)
{
        return &db->ahead->lasts[statement->index];
}

void ahead_end(Db *db)
{
        Ahead *a = steal(db->ahead);
        if (!a)
                return;
        for (size_t i = 0; i < BUCKETS; i++)
                for (const Known *k = a->buckets[i]; k; k = k->next)
                        if (k->cursor)
                                db->driver->done(db, k->cursor);
        (void)arena_free(a->memory);
}

/* ---- writing ----------------------------------------------------------------------------------------------------- */

static void results_invalidate_for_row(Ahead *a, const Statement *q, const Table *t, const void *row)
{
        const int64_t number = *(const int64_t *)((const char *)row + t->columns->offset);
        BoundValue marks[COUNT_OF(q->prefetch->keys)] = { 0 };
        for (size_t i = 0; i < COUNT_OF(marks) && q->prefetch->keys[i].kind; i++) {
                const void *at = (const char *)row + q->prefetch->keys[i].offset;
                if (q->prefetch->keys[i].kind == COLUMN_TEXT)
                        marks[i] = (BoundValue)V_TEXT(*(const Text *)at);
                else
                        marks[i].integer =
                                q->prefetch->keys[i].kind == COLUMN_INT32 ? *(const int32_t *)at : *(const int64_t *)at;
        }
        const uint64_t subject = lookup_hash(q, marks);
        for (Known *k = a->buckets[subject % BUCKETS]; k; k = k->next) {
                const bool is_result = k->cursor || k->is_learnt;
                if (k->subject != subject || !is_result)
                        continue;
                const bool is_only_row = number > 0 && (k->written == 0 || k->written == number);
                k->written = is_only_row ? number : -1;
        }
}

/* Returns the table that the statement writes, or an absent Text if it may write any. */
static Text written_table_name(const Statement *statement)
{
        static const char *const verbs[] = { "INSERT INTO ", "UPDATE ", "DELETE FROM " };
        for (size_t i = 0; i < COUNT_OF(verbs); i++) {
                const size_t len = strlen(verbs[i]);
                if (strncmp(statement->sql, verbs[i], len) == 0)
                        return (Text){ statement->sql + len, strcspn(statement->sql + len, " ") };
        }
        return TEXT_NONE;
}

void prefetch_invalidate(Db *db, const Statement *statement, const void *row)
{
        Ahead *a = db->ahead;
        must(!a->is_asking);
        if (statement->keeps_prefetched)
                return;
        const Text table = written_table_name(statement);
        const bool is_of_row = row && statement->row_key.count > 0;
        for (const Statement **each = a->lookups; *each; each++) {
                const Statement *q = *each;
                if (table.data && !text_is(table, q->prefetch->table))
                        continue;
                if (is_of_row && q->prefetch->keys[0].kind) {
                        results_invalidate_for_row(a, q, statement_table(db, statement), row);
                } else if (!is_of_row || db->bindings[statement->index].how == '?') {
                        a->eras[q->index]++;
                        a->lasts[q->index] = 0;
                }
        }
}

void prefetch_written_key_add(Db *db, const Statement *statement, const BoundValue *marks)
{
        Text whole = query_key(db->ahead, statement, marks);
        cache_entry_add(db->ahead, (Known){ .subject = text_hash(whole), .whole = whole });
}

int prefetch_written_key_count(Db *db, const Statement *statement, const BoundValue *marks)
{
        Ahead *a = db->ahead;
        ArenaMark start = arena_mark(a->memory);
        Text whole = query_key(a, statement, marks);
        int count = 0;
        for (const Known *k = a->buckets[text_hash(whole) % BUCKETS]; k; k = k->next)
                count += text_equal(k->whole, whole);
        arena_rewind(a->memory, start);
        return count;
}
