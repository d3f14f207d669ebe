/* address_changes.c - stores the latest change of each person's email address: see store/people.h. */
#include <stdlib.h>

#include "base/json.h"
#include "store/meta.h"
#include "store/people.h"

static const char RECORD[] = "address changes";

int store_address_changes_text(Store *store, Arena *arena, Text *ret)
{
        return store_meta_get(store, RECORD, arena, ret);
}

static WallTime member_time(const JsonValue *object, const char *name)
{
        int64_t us;
        return json_integer(json_get(object, text_from(name)), &us) ? (WallTime){ us } : WALL_NONE;
}

AddressChanges address_changes_parse(Text text, Arena *arena)
{
        const JsonValue *list = NULL;
        if (!text.data || json_read_in(arena, text, &list) != JSON_FAULT_NONE)
                return (AddressChanges){ 0 };

        AddressChanges all = { arena_array(arena, AddressChange, json_count(list) + 1), 0 };
        for (JsonWalk walk = json_walk(list); json_next(&walk);)
                all.items[all.count++] = (AddressChange){
                        .key = json_text(json_get(walk.value, TEXT("key"))),
                        .address = json_text(json_get(walk.value, TEXT("address"))),
                        .changed_at = member_time(walk.value, "changed_at"),
                        .links_from = member_time(walk.value, "links_from"),
                        .is_announced = json_is_true(json_get(walk.value, TEXT("is_announced"))),
                };
        return all;
}

static int change_order(const void *left, const void *right)
{
        const AddressChange *a = left, *b = right;
        return text_compare(a->key, b->key);
}

int store_address_changes_save(Store *store, AddressChanges all)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        qsort(all.items, all.count, sizeof(AddressChange), change_order);
        json_open(&w, '[');
        for (const AddressChange *change = all.items; change < all.items + all.count; change++)
                json_object(&w, J_TEXT("key", change->key), J_TEXT("address", change->address),
                            J_INTEGER("changed_at", change->changed_at.us),
                            J_INTEGER("links_from", change->links_from.us),
                            J_BOOL("is_announced", change->is_announced));
        json_close(&w, ']');
        return store_meta_set(store, RECORD, buffer_text(&b));
}

AddressChange *address_changes_find(AddressChanges all, Text key)
{
        const size_t at = FIRST_INDEX(all.count, i, text_compare(all.items[i].key, key) >= 0);
        return at < all.count && text_equal(all.items[at].key, key) ? &all.items[at] : NULL;
}
