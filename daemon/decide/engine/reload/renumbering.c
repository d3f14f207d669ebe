#include "engine/renumbering.h"

#include "cluster/cluster.h"
#include "config/known_people.h"
#include "jobs/address_changes.h"
#include "roster/author.h"
#include "store/meta.h"
#include "store/renaming.h"

static const char RECORD[] = "known people";

int renumbering_record(Store *store, Arena *arena, Text *ret)
{
        return store_meta_get(store, RECORD, arena, ret);
}

int renumbering_record_replace(Store *store, Text record)
{
        return store_meta_set(store, RECORD, record);
}

/* Messages to customers are stored with this recipient, and would be sent again under another. The cases of a person
 * or group with that ID are routed again instead. */
static bool is_customers_recipient(Text id)
{
        return text_is(id, AUTHOR_CUSTOMER);
}

/* The record has no groups, but a group's ID changes only if it is reserved. */
static size_t group_renames_find(const Roster *roster, Rename *renames)
{
        size_t count = 0;
        for (size_t i = 0; i < RESERVED_ID_COUNT; i++) {
                const Rename rename = { text_from(RESERVED_IDS[i].author), text_from(RESERVED_IDS[i].replacement) };
                if (roster_group(roster, rename.to) && !is_customers_recipient(rename.from))
                        renames[count++] = rename;
        }
        return count;
}

static size_t renames_find(const JsonValue *record, const Roster *roster, Rename *renames)
{
        size_t count = 0;
        for (JsonWalk walk = json_walk(record); json_next(&walk);) {
                const Text key = json_text(json_get(walk.value, TEXT("key"))),
                           was = json_text(json_get(walk.value, TEXT("id")));
                const Text is = roster_stored_id(roster, key);
                if (!was.data || !is.data || text_equal(was, is) || is_customers_recipient(was))
                        continue;
                const bool still_has_old_id =
                        roster_person_last(roster, was, WALL_NEVER) && text_equal(roster_key(roster, was), key);
                if (!still_has_old_id)
                        renames[count++] = (Rename){ was, is };
        }
        return count;
}

int renumbering_apply(Txn *tx, const Config *config)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const JsonValue *record = NULL;
        Text stored;
        int r = renumbering_record(tx->store, arena, &stored);
        if (r < 0)
                return r;
        if (!config->known_people.data || text_equal(stored, config->known_people))
                return 0;
        if (!stored.data || json_read_in(arena, stored, &record) != JSON_FAULT_NONE)
                record = NULL;
        r = address_changes_record(tx, config, record);
        if (r < 0)
                return r;
        Rename *renames = arena_array(arena, Rename, json_count(record) + RESERVED_ID_COUNT);
        size_t count = renames_find(record, &config->roster, renames);
        if (known_people_record_is_old(stored))
                count += group_renames_find(&config->roster, renames + count);
        if (count > 0) {
                r = store_people_rename(tx->store, renames, count, tx->now);
                cluster_invalidate(tx->writer->cluster, STALE_PERSON_IDS);
                if (r < 0)
                        return r;
        }
        r = store_meta_set(tx->store, RECORD, config->known_people);
        return r < 0 ? r : (int)count;
}
