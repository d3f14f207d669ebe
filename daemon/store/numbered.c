/* Texts that repeat: policies (name and version), sources and topics. An answer's row and its two unique keys would
 * hold the same long names over and over: by number, an answer costs a tenth less. There are as many as the
 * configuration ever named, so a list is enough; what was found moves to its front. */
#include "backend.h"

#include <errno.h>

void numbered_forget(Store *store)
{
        arena_reset(store->numbered_memory);
        store->policies = store->names = (NumberedList){ 0 };
}

/* A number never changes its meaning, so what is known stays; but each reading anew takes memory. */
void numbered_doubt(Store *store)
{
        enum {
                BYTES_MAX = 1 << 18
        };
        if (arena_bytes(store->numbered_memory) > BYTES_MAX)
                numbered_forget(store);
        store->policies.may_lack = store->names.may_lack = true;
}

static int list_read(Store *store, NumberedList *list)
{
        StatementId id = list == &store->policies ? STATEMENT_POLICIES : STATEMENT_NAMES;
        int r = rows_find(store, id, NULL, store->numbered_memory, &list->items);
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
        store->numbered_error = 0;
        *ret = list_find(list, wanted);
        /* Outside a turn others may add names at any time. What is only asked ahead can do without. */
        const bool is_outside = store->is_shared && !store->has_begun && !store->asks_first;
        if (!*ret && (!list->is_read || list->may_lack || is_outside)) {
                store->numbered_error = list_read(store, list);
                *ret = list_find(list, wanted);
        }
        return *ret ? 0 : store->numbered_error < 0 ? store->numbered_error : -ENOENT;
}

int row_unreadable(Store *store, const char *row, int64_t number)
{
        return store->numbered_error < 0
                       ? store->numbered_error
                       : store_refuse(store, -EUCLEAN, "%s %lld cannot be read back", row, (long long)number);
}

/* A statement that adds one and gives its number. */
static int numbered_add(Store *store, NumberedList *list, StatementId id, const BoundValue *values, Numbered new,
                        int64_t *ret)
{
        int r = number_find(store, id, values, 0, ret);
        if (r < 0 || !list->is_read)
                return r;
        list->items =
                arena_grow(store->numbered_memory, list->items, list->count, &list->capacity, sizeof(*list->items));
        list->items[list->count++] = (Numbered){ *ret, arena_text(store->numbered_memory, new.text), new.version };
        return 0;
}

/* ---- policies --------------------------------------------------------------------------------------------------- */

int number_of_policy(Store *store, Text name, int version, int64_t *ret)
{
        const Numbered *n;
        int r = numbered_find(store, &store->policies, (Numbered){ .text = name, .version = version }, &n);
        if (r == -ENOENT)
                return store_refuse(store, r, "policy \"" TEXT_F "\" version %d is not kept", TEXT_ARG(name), version);
        if (r >= 0)
                *ret = n->number;
        return r;
}

int policy_add(Store *store, const Policy *p, WallTime now)
{
        int64_t number;
        const BoundValue *values = VALUES(V_TEXT(p->name), V_INTEGER(p->version), V_TEXT(p->text), V_TIME(now));
        Numbered new = { .text = p->name, .version = p->version };
        return numbered_add(store, &store->policies, STATEMENT_POLICY_ADD, values, new, &number);
}

bool policy_of_number(Store *store, int64_t number, Arena *arena, Text *ret_name, int32_t *ret_version)
{
        const Numbered *n;
        if (numbered_find(store, &store->policies, (Numbered){ .number = number }, &n) < 0)
                return false;
        *ret_name = arena_text(arena, n->text);
        *ret_version = n->version;
        return true;
}

/* ---- names ------------------------------------------------------------------------------------------------------ */

int number_of_name(Store *store, Text name, int64_t *ret)
{
        const Numbered *n;
        int r = name.data ? numbered_find(store, &store->names, (Numbered){ .text = name }, &n) : 0;
        if (r >= 0)
                *ret = name.data ? n->number : 0;
        return r;
}

int number_for_name(Store *store, Text name, int64_t *ret)
{
        const Numbered unknown = { .text = name };
        int r = number_of_name(store, name, ret);
        return r != -ENOENT
                       ? r
                       : numbered_add(store, &store->names, STATEMENT_NAME_ADD, VALUES(V_TEXT(name)), unknown, ret);
}

bool name_of_number(Store *store, int64_t number, Arena *arena, Text *ret)
{
        const Numbered *n;
        if (number != 0 && numbered_find(store, &store->names, (Numbered){ .number = number }, &n) < 0)
                return false;
        *ret = number == 0 ? TEXT_NONE : arena ? arena_text(arena, n->text) : n->text;
        return true;
}
