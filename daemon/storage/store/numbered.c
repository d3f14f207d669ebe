/* Texts that repeat: policies (name and version), sources and topics. An answer's row and its two unique keys would
 * hold the same long names over and over: by number, an answer costs a tenth less. There are as many as the
 * configuration ever named, so a list is enough; what was found moves to its front. */
#include "store/internal.h"

#include <errno.h>
#include <stdlib.h>

typedef struct Numbered {
        int64_t number; /* from 1 */
        Text text;
        int32_t version; /* of a policy */
} Numbered;

typedef struct NumberedList {
        Numbered *items; /* the one used last is the first */
        size_t count, capacity;
        bool is_read;
        bool may_lack; /* what others have added since */
} NumberedList;

struct NameCache {
        Arena *memory;
        NumberedList policies, names;
};

NameCache *name_cache_new(void)
{
        NameCache *cache = calloc(1, sizeof(*cache));
        must(cache);
        cache->memory = arena_new(1024);
        return cache;
}

NameCache *name_cache_free(NameCache *cache)
{
        if (cache)
                (void)arena_free(cache->memory);
        free(cache);
        return NULL;
}

void numbered_forget(Store *store)
{
        arena_reset(store->numbered->memory);
        store->numbered->policies = store->numbered->names = (NumberedList){ 0 };
}

/* A number never changes its meaning, so what is known stays; but each reading anew takes memory. */
void numbered_doubt(Store *store)
{
        enum {
                BYTES_MAX = 1 << 18
        };
        if (arena_bytes(store->numbered->memory) > BYTES_MAX)
                numbered_forget(store);
        store->numbered->policies.may_lack = store->numbered->names.may_lack = true;
}

ROW_TYPE(NUMBERED, "numbered", Numbered, { OF(Numbered, number) }, { OF(Numbered, text) }, { OF(Numbered, version) });
STATEMENT(SQL_POLICIES, SCAN, "SELECT {numbered} FROM (SELECT number, name AS text, version FROM policy) AS kept",
          .rows = &NUMBERED);
STATEMENT(SQL_NAMES, SCAN,
          "SELECT {numbered} FROM (SELECT number, text, " TYPED("0", "bigint") " AS version FROM name) AS kept",
          .rows = &NUMBERED);

static int list_read(Store *store, NumberedList *list)
{
        const Statement *id = list == &store->numbered->policies ? &SQL_POLICIES : &SQL_NAMES;
        int r = rows_find(store->db, id, NULL, store->numbered->memory, &list->items);
        if (r >= 0)
                *list = (NumberedList){ list->items, (size_t)r, (size_t)r, .is_read = true };
        return MIN_OF(r, 0);
}

/* By its number; 0: by text and version. */
static const Numbered *list_find(NumberedList *list, Numbered wanted)
{
        for (size_t i = 0; i < list->count; i++) {
                Numbered found = list->items[i];
                if (wanted.number != 0 ? found.number != wanted.number
                                       : found.version != wanted.version || !text_equal(found.text, wanted.text))
                        continue;
                list->items[i] = list->items[0];
                list->items[0] = found;
                return list->items;
        }
        return NULL;
}

static int numbered_find(Store *store, NumberedList *list, Numbered wanted, const Numbered **ret)
{
        int r = 0;
        *ret = list_find(list, wanted);
        /* Outside a turn others may add names at any time. What is only asked ahead can do without. */
        const bool is_outside = store->db->is_shared && !store->db->has_begun && !store->db->asks_first;
        if (!*ret && (!list->is_read || list->may_lack || is_outside)) {
                r = list_read(store, list);
                *ret = list_find(list, wanted);
        }
        return *ret ? 0 : r < 0 ? r : -ENOENT;
}

/* A statement that adds one and gives its number. */
static int numbered_add(Store *store, NumberedList *list, const Statement *id, const BoundValue *values, Numbered new,
                        int64_t *ret)
{
        int r = number_find(store->db, id, values, 0, ret);
        if (r < 0 || !list->is_read)
                return r;
        list->items =
                arena_grow(store->numbered->memory, list->items, list->count, &list->capacity, sizeof(*list->items));
        list->items[list->count++] = (Numbered){ *ret, arena_text(store->numbered->memory, new.text), new.version };
        return 0;
}

/* ---- policies --------------------------------------------------------------------------------------------------- */

static int number_of_policy(Store *store, Text name, int version, int64_t *ret)
{
        const Numbered *n;
        int r = numbered_find(store, &store->numbered->policies, (Numbered){ .text = name, .version = version }, &n);
        if (r == -ENOENT)
                return db_refuse(store->db, r, "policy \"" TEXT_F "\" version %d is not stored", TEXT_ARG(name), version);
        if (r >= 0)
                *ret = n->number;
        return r;
}

STATEMENT(SQL_POLICY_ADD, KEYED,
          "INSERT INTO policy (number, name, version, text, kept_at) "
          "VALUES (" NEXT_NUMBER("policy") ", ?, ?, ?, ?) RETURNING number");

int policy_add(Store *store, const Policy *p, WallTime now)
{
        int64_t number;
        const BoundValue *values = VALUES(V_TEXT(p->name), V_INTEGER(p->version), V_TEXT(p->text), V_TIME(now));
        Numbered new = { .text = p->name, .version = p->version };
        return numbered_add(store, &store->numbered->policies, &SQL_POLICY_ADD, values, new, &number);
}

static int policy_bind(Db *db, const void *row, const void *member, BoundValue *ret)
{
        ret->kind = BOUND_INTEGER;
        return number_of_policy(db->userdata, *(const Text *)member, ((const Case *)row)->policy_version,
                                &ret->integer);
}

static int policy_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row, void *member)
{
        Store *store = db->userdata;
        const Numbered *n;
        const int r =
                numbered_find(store, &store->numbered->policies, (Numbered){ db->driver->integer(cursor, column) }, &n);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        *(Text *)member = arena_text(arena, n->text);
        ((Case *)row)->policy_version = n->version;
        return 1;
}

const Codec policy_codec = { policy_bind, policy_read };

/* ---- names ------------------------------------------------------------------------------------------------------ */

int number_of_name(Store *store, Text name, int64_t *ret)
{
        const Numbered *n;
        int r = name.data ? numbered_find(store, &store->numbered->names, (Numbered){ .text = name }, &n) : 0;
        if (r >= 0)
                *ret = name.data ? n->number : 0;
        return r;
}

STATEMENT(SQL_NAME_ADD, KEYED, "INSERT INTO name (number, text) VALUES (" NEXT_NUMBER("name") ", ?) RETURNING number");

int number_for_name(Store *store, Text name, int64_t *ret)
{
        const Numbered unknown = { .text = name };
        int r = number_of_name(store, name, ret);
        return r != -ENOENT ? r
                            : numbered_add(store, &store->numbered->names, &SQL_NAME_ADD, VALUES(V_TEXT(name)), unknown,
                                           ret);
}

static int name_bind(Db *db, const void *row UNUSED, const void *member, BoundValue *ret)
{
        ret->kind = BOUND_INTEGER;
        return number_for_name(db->userdata, *(const Text *)member, &ret->integer);
}

static int name_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row UNUSED, void *member)
{
        Store *store = db->userdata;
        const Numbered wanted = { db->driver->integer(cursor, column) }, *n = &wanted;
        const int r = wanted.number == 0 ? 0 : numbered_find(store, &store->numbered->names, wanted, &n);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        *(Text *)member = arena_text(arena, n->text);
        return 1;
}

const Codec name_codec = { name_bind, name_read };
