#include "poll_item.h"

#include <errno.h>

#include "cases/erasure.h"
#include "record_key.h"
#include "rules/response.h"

static bool item_parse_response(const Config *config, const Source *source, Text json, WallTime now, Arena *arena,
                                Response *ret)
{
        const Place place = { .topic = source->topic, .record_time = now };
        const JsonValue *root;
        if (json_read(arena, json, source->limits, &root) != JSON_FAULT_NONE ||
            response_read(source, &config->fields, root, &place, arena, ret))
                return false;
        response_date(ret);
        return true;
}

/* Returns the item's submission time, or WALL_NONE. Even a time in the future is accepted, so that every poll gets
 * the same result. */
static WallTime submitted_time_read(const Config *config, const Source *source, Text json, Arena *arena)
{
        Response r;
        const bool is_read = item_parse_response(config, source, json, wall_sub(WALL_NEVER, SPAN_DAY), arena, &r);
        return is_read && r.submitted_note == SUBMITTED_GIVEN ? r.submitted : WALL_NONE;
}

/* The digest covers `start`, so that changing it produces the same items again. Each `submitted` has its own row: two
 * listed versions of a response would otherwise replace each other in every poll. */
PollItem *poll_items_make(const Config *config, const Source *source, const JsonValue *array, WallTime now,
                          Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(64 * 1024);
        PollItem *items = arena_array(arena, PollItem, json_count(array)), *item = items;
        const int64_t start = source->start_time.us + source->start;
        for (JsonWalk w = json_walk(array); json_next(&w); arena_reset(scratch)) {
                const Text json = json_format(scratch, w.value);
                const Text key = platform_record_key(config, source, json, now, scratch);
                const WallTime submitted = submitted_time_read(config, source, json, scratch);
                const int64_t id = (int64_t)text_hash(arena_join(scratch, source->topic, TEXT(" "), key));
                *item++ = (PollItem){
                        .key = arena_text(arena, key),
                        .json = arena_text(arena, json),
                        .submitted = submitted,
                        .row = { id ^ submitted.us, (int64_t)text_hash(json) ^ start, now },
                        .undated_item = id,
                };
        }
        return items;
}

/* Returns 1 if the item's customer was erased, 0 if not, or the store's error. An unreadable item gives 0, so that
 * it goes to Kafka and becomes a dead letter. */
static int item_customer_is_erased(const Txn *tx, const Source *source, Text json)
{
        Response r;
        if (!txn_has_erasures(tx) || !item_parse_response(tx->config, source, json, tx->now, tx->arena, &r))
                return 0;
        return response_is_erased(tx, &r);
}

/* Returns whether the item is skipped as historical. Unless `start` is a time, an old item that appears or changes
 * in a later poll is not skipped, or a wrong `submitted` would silently drop every response. `stored` is NULL for a
 * new item; the row of a skipped item has its digest inverted. */
static bool item_is_historical(const Source *source, PollCutoff cutoff, const PollItem *item, const PollItemRow *stored)
{
        if (!wall_is_set(item->submitted) || !wall_before(item->submitted, cutoff.at))
                return false;
        return source->start == START_TIME || (stored ? stored->digest == ~item->row.digest : cutoff.expects_older);
}

int poll_item_compare_with_stored(Session *session, const Source *source, PollCutoff cutoff, WallTime now,
                                  PollItem *item)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const Txn tx = txn_new(session, scratch, now);
        PollItemRow stored;
        int r = store_poll_item_load(tx.store, item->row.item, scratch, &stored);
        if (r == -ENOENT && item->undated_item != item->row.item)
                r = store_poll_item_load(tx.store, item->undated_item, scratch, &stored);
        if (r < 0 && r != -ENOENT)
                return r;
        const bool is_old = item_is_historical(source, cutoff, item, r >= 0 ? &stored : NULL);
        if (is_old)
                item->row.digest = ~item->row.digest;
        const bool is_unchanged = r >= 0 && stored.digest == item->row.digest;
        if (is_old || is_unchanged) {
                item->needs_save = !is_unchanged || wall_before(stored.seen_at, wall_sub(now, SPAN_DAY));
                return 0;
        }
        r = item_customer_is_erased(&tx, source, item->json);
        item->is_wanted = r == 0;
        return MIN_OF(r, 0);
}
