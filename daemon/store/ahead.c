/* What a turn will ask is asked ahead, in one round trip. Nobody else writes during a turn, so an answer stays true until
 * this turn writes what it is about; then it is forgotten, and the database is asked as usual. */
#include "table.h"

enum {
        BUCKETS = 4096
};

typedef struct Key {
        ColumnKind kind; /* 0: none */
        size_t offset;
} Key;
#define KEY(Type, member)                                     \
        {                                                     \
                KIND_OF(Type, member), offsetof(Type, member) \
        }

/* Its first marks are these members, which never change, of all the rows that its answer depends on. Without any it depends
 * only on which rows there are. */
typedef struct Lookup {
        StatementId id;
        const char *table; /* NULL: who asks keeps notes of what is written since */
        Key keys[2];
        bool recurs; /* nobody asks it ahead, but many times in a turn */
} Lookup;

static const Lookup LOOKUPS[] = {
        { STATEMENT_NEWS, "news " },
        { STATEMENT_CASE_NEXT, "cases " },
        { STATEMENT_CASE_LOAD, "cases ", { KEY(Case, number) } },
        { STATEMENT_CASE_OF_CUSTOMER, "cases ", { KEY(Case, customer) } },
        { STATEMENT_CUSTOMER_IN_TOUCH, "cases ", { KEY(Case, customer) } },
        { STATEMENT_ACCOUNT_IN_TOUCH, "cases ", { KEY(Case, account) } },
        { STATEMENT_RESPONSE_LAST, "response " },
        { STATEMENT_RESPONSE_FIND, "response ", { KEY(ResponseRow, id) } },
        { STATEMENT_RESPONSES_OF_ID, "response ", { KEY(ResponseRow, id) } },
        { STATEMENT_RESPONSE_AT, "response ", { KEY(ResponseRow, place.offset), KEY(ResponseRow, place.partition) } },
        { STATEMENT_RESPONSE_STANDING, "response ", { KEY(ResponseRow, case_number) } },
        { STATEMENT_DELIVERY_LAST, "delivery " },
        { STATEMENT_DELIVERY_LOAD, "delivery ", { KEY(Delivery, row) } },
        { STATEMENT_DELIVERY_STATE, "delivery ", { KEY(Delivery, row) } },
        { STATEMENT_ALERT, "delivery ", { KEY(Delivery, case_number) } },
        { STATEMENT_ENTRIES_OF_CASE, "delivery ", { KEY(Delivery, case_number) } },
        { STATEMENT_DELIVERIES_DUE, "delivery ", { KEY(Delivery, channel) } },
        { STATEMENT_DELIVERY_NEXT, "delivery ", { KEY(Delivery, channel) } },
        { STATEMENT_DELIVERY_KEYS, NULL, { KEY(Delivery, case_number) } },
        { STATEMENT_FORGOTTEN_AT, "forgotten ", { { COLUMN_TEXT } } },
        { STATEMENT_LIST, "delivery ", { KEY(Delivery, occurrence) }, .recurs = true },
        { STATEMENT_GATE_LOAD, "gate ", { { COLUMN_TEXT } }, .recurs = true },
        { STATEMENT_PASSED_AT, "passed ", { { COLUMN_TEXT } }, .recurs = true },
};

/* These write the row that is bound to them, and no other. */
static bool is_of_its_row(StatementId id)
{
        return id == STATEMENT_CASE_ADD || id == STATEMENT_CASE_SAVE || id == STATEMENT_CASE_SAVE_IN_PLACE ||
               id == STATEMENT_RESPONSE_ADD || id == STATEMENT_DELIVERY_ADD || id == STATEMENT_DELIVERY_SAVE;
}

typedef struct Known Known;
struct Known {
        Known *next;      /* in its bucket */
        uint64_t subject; /* hash of statement and keys */
        Text whole;       /* statement and all marks */
        int64_t era;      /* of its look-up */
        Cursor *cursor;   /* NULL: a note, or ... */
        bool is_learnt;   /* ... what it would find is as the one who has said so knows */
        int64_t written;  /* the one of its rows that was, since; 0: none; -1: who knows */
};

struct Ahead {
        Arena *memory;
        bool is_asking;
        int64_t eras[COUNT_OF(LOOKUPS)]; /* one more: all its answers are forgotten */
        int64_t lasts[COUNT_OF(
                LOOKUPS)]; /* of those for the last row's number: what they would say now; 0: not known */
        Known *buckets[BUCKETS];
};

static const Lookup *lookup_of(StatementId id)
{
        for (const Lookup *q = LOOKUPS; q < LOOKUPS + COUNT_OF(LOOKUPS); q++)
                if (q->id == id)
                        return q;
        return NULL;
}

static uint64_t subject_of(const Lookup *q, const BoundValue *marks)
{
        uint64_t parts[1 + COUNT_OF(q->keys)] = { q->id };
        for (size_t i = 0; marks && i < COUNT_OF(q->keys) && q->keys[i].kind; i++)
                parts[1 + i] = marks[i].kind == BOUND_TEXT ? text_hash(marks[i].text) : (uint64_t)marks[i].integer;
        return text_hash((Text){ (const char *)parts, sizeof(parts) });
}

static Text whole_of(Ahead *a, StatementId id, const BoundValue *marks)
{
        Buffer b = buffer_in(a->memory);
        buffer_put_integer(&b, id);
        for (const BoundValue *v = marks; v && v->kind != BOUND_END; v++) {
                int64_t number = v->kind != BOUND_TEXT ? v->integer : v->text.data ? (int64_t)v->text.len : -1;
                buffer_put(&b, (Text){ (const char *)&number, sizeof(number) });
                buffer_put(&b, v->kind == BOUND_TEXT ? v->text : TEXT_NONE);
        }
        return buffer_text(&b);
}

static void known_add(Ahead *a, Known known)
{
        Known **first = &a->buckets[known.subject % BUCKETS];
        known.next = *first;
        *first = arena_new_of(a->memory, Known);
        **first = known;
}

static const Known *known_find(Ahead *a, const Lookup *q, const BoundValue *marks, int64_t but_for)
{
        ArenaMark start = arena_mark(a->memory);
        Text whole = whole_of(a, q->id, marks);
        const Known *k = a->buckets[subject_of(q, marks) % BUCKETS];
        while (k && (k->era != a->eras[q - LOOKUPS] || (k->written != 0 && k->written != but_for) ||
                     !text_equal(k->whole, whole)))
                k = k->next;
        arena_rewind(a->memory, start);
        return k;
}

static Cursor *answer_find(Ahead *a, const Lookup *q, const BoundValue *marks, int64_t but_for)
{
        const Known *k = known_find(a, q, marks, but_for);
        return k ? k->cursor : NULL;
}

/* ---- asking ------------------------------------------------------------------------------------------------------ */

void store_ask_ahead(Store *store, bool is_asking)
{
        must(store->is_shared && (store->has_begun || store->asks_first));
        if (!store->ahead) {
                Arena *memory = arena_new(1 << 16);
                store->ahead = arena_new_of(memory, Ahead);
                store->ahead->memory = memory;
        }
        store->ahead->is_asking = is_asking;
}

void store_ask_first(Store *store, void (*ask)(void *userdata), void *userdata)
{
        store->asks_first = ask;
        store->asker = userdata;
}

bool ahead_ask(Store *store, StatementId id, const BoundValue *marks)
{
        Ahead *a = store->ahead;
        const Lookup *q = a ? lookup_of(id) : NULL;
        if (q && (a->is_asking || q->recurs) && !answer_find(a, q, marks, 0))
                known_add(a, (Known){ NULL, subject_of(q, marks), whole_of(a, id, marks), a->eras[q - LOOKUPS],
                                      a->is_asking ? store->driver->ask_ahead(store, id, marks)
                                                   : store->driver->ask(store, id, marks, false) });
        return q && a->is_asking;
}

Cursor *ahead_answer(Store *store, StatementId id, const BoundValue *marks)
{
        const Lookup *q = store->ahead ? lookup_of(id) : NULL;
        return q ? answer_find(store->ahead, q, marks, 0) : NULL;
}

bool ahead_finds_only(Store *store, StatementId id, const BoundValue *marks, int64_t number)
{
        const Driver *d = store->driver;
        Ahead *a = store->ahead;
        const Known *k = a && !a->is_asking ? known_find(a, lookup_of(id), marks, number) : NULL;
        if (!k || k->is_learnt)
                return k != NULL;
        Cursor *s = k->cursor;
        int r = d->step(store, d->again(s));
        if (r > 0 && d->integer(s, 0) == number)
                r = d->step(store, s);
        d->done(store, s);
        return r == 0;
}

void ahead_learn(Store *store, StatementId id, const BoundValue *marks)
{
        Ahead *a = store->ahead;
        const Lookup *q = lookup_of(id);
        if (a)
                known_add(a, (Known){ NULL, subject_of(q, marks), whole_of(a, id, marks), a->eras[q - LOOKUPS],
                                      .is_learnt = true });
}

bool ahead_has_learnt(Store *store, StatementId id, const BoundValue *marks)
{
        const Known *k = store->ahead ? known_find(store->ahead, lookup_of(id), marks, 0) : NULL;
        return k && k->is_learnt;
}

int64_t *ahead_last(Store *store, StatementId id)
{
        return &store->ahead->lasts[lookup_of(id) - LOOKUPS];
}

void ahead_end(Store *store)
{
        Ahead *a = steal(store->ahead);
        if (!a)
                return;
        for (size_t i = 0; i < BUCKETS; i++)
                for (const Known *k = a->buckets[i]; k; k = k->next)
                        if (k->cursor)
                                store->driver->done(store, k->cursor);
        (void)arena_free(a->memory);
}

/* ---- writing ----------------------------------------------------------------------------------------------------- */

static void row_forget(Ahead *a, const Lookup *q, const Table *t, const void *row)
{
        const int64_t number = *(const int64_t *)((const char *)row + t->columns->offset);
        BoundValue marks[COUNT_OF(q->keys)] = { 0 };
        for (size_t i = 0; i < COUNT_OF(marks) && q->keys[i].kind; i++) {
                const void *at = (const char *)row + q->keys[i].offset;
                if (q->keys[i].kind == COLUMN_TEXT)
                        marks[i] = (BoundValue)V_TEXT(*(const Text *)at);
                else
                        marks[i].integer =
                                q->keys[i].kind == COLUMN_INT32 ? *(const int32_t *)at : *(const int64_t *)at;
        }
        const uint64_t subject = subject_of(q, marks);
        for (Known *k = a->buckets[subject % BUCKETS]; k; k = k->next)
                if (k->subject == subject && (k->cursor || k->is_learnt))
                        k->written = number > 0 && (k->written == 0 || k->written == number) ? number : -1;
}

/* Its text from the name of the table on; NULL: it may write any. */
static const char *table_written(StatementId id)
{
        static const char *const verbs[] = { "INSERT INTO ", "UPDATE ", "DELETE FROM " };
        for (size_t i = 0; i < COUNT_OF(verbs); i++)
                if (strncmp(statement_texts[id], verbs[i], strlen(verbs[i])) == 0)
                        return statement_texts[id] + strlen(verbs[i]);
        return NULL;
}

void ahead_written(Store *store, StatementId id, const void *row)
{
        Ahead *a = store->ahead;
        must(!a->is_asking);
        if (id == STATEMENT_SECOND_SCORE || id == STATEMENT_CONTACT_CONFIRM) /* columns that no Case has */
                return;
        const char *table = table_written(id);
        for (size_t i = 0; i < COUNT_OF(LOOKUPS); i++) {
                const Lookup *q = &LOOKUPS[i];
                if (!q->table || (table && strncmp(table, q->table, strlen(q->table)) != 0))
                        continue;
                if (is_of_its_row(id) && q->keys[0].kind) {
                        row_forget(a, q, store->tables[id], row);
                } else if (!is_of_its_row(id) || store->binds[id] == '?') {
                        a->eras[i]++;
                        a->lasts[i] = 0;
                }
        }
}

void ahead_note(Store *store, StatementId id, const BoundValue *marks)
{
        Text whole = whole_of(store->ahead, id, marks);
        known_add(store->ahead, (Known){ .subject = text_hash(whole), .whole = whole });
}

int ahead_notes(Store *store, StatementId id, const BoundValue *marks)
{
        Ahead *a = store->ahead;
        ArenaMark start = arena_mark(a->memory);
        Text whole = whole_of(a, id, marks);
        int count = 0;
        for (const Known *k = a->buckets[text_hash(whole) % BUCKETS]; k; k = k->next)
                count += text_equal(k->whole, whole);
        arena_rewind(a->memory, start);
        return count;
}
