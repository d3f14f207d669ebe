/* new_paths.c - finds unclassified records with an unmapped path that no classified record of the audit has. A customer who
 * skips the score adds no path, whereas a changed or translated form does. The paths of scored records are remembered for later
 * audits, because one day of a small source does not show all optional questions.
 *
 * A key can be customer data, so paths are known only by a short hash. The items of an array share one path, unless the
 * mapping selects them by a member, as in answers[ref='nps']. */
#include "checks.h"
#include "store/meta.h"

#define REPORTED_KEY "reported paths"

enum {
        PATH_ID_BITS = 20, /* among 200 known paths, one new path in 5,000 is overlooked */
        CANDIDATES_MAX = 4096,
        LIST_BYTES_MAX = 64 * 1024, /* the size limit of a stored list of path IDs; the oldest are dropped */
};

typedef struct PathSet {
        uint8_t bits[(1 << PATH_ID_BITS) / 8];
} PathSet;

typedef struct PathCandidate {
        uint32_t id;
        Place place; /* the position of the first unclassified record that has the path */
} PathCandidate;

struct AuditPaths {
        PathSet known, scored, unclassified;
        Buffer scored_list;
        PathCandidate *candidates;
        size_t count, capacity;
};

typedef struct ArraySelector {
        uint64_t array; /* the hash of the array's path */
        const Segment *search;
} ArraySelector;

typedef struct PathWalk {
        const Audit *audit;
        Arena *scratch;
        ArraySelector *selectors;
        size_t selector_count, selector_capacity;
        EmbeddedJson *embedded;    /* of the record that is walked */
        const Place *unclassified; /* NULL while a classified record is walked */
        bool is_scored;
} PathWalk;

static uint64_t path_hash_extend(uint64_t parent, Text key)
{
        return (parent + text_hash(key)) * UINT64_C(0x9e3779b97f4a7c15);
}

static uint32_t path_id(uint64_t hash)
{
        return (uint32_t)(hash >> (64 - PATH_ID_BITS));
}

/* Returns whether the path is new to the set. */
static bool path_set_add(PathSet *set, uint32_t id)
{
        const bool is_new = !(set->bits[id / 8] >> id % 8 & 1);
        set->bits[id / 8] |= (uint8_t)(1 << id % 8);
        return is_new;
}

static bool path_list_next(Text *rest, uint32_t *ret_id)
{
        Text word;
        int64_t id;
        if (!text_split(rest, ' ', &word) || !text_integer(word, &id) || id < 0 || id >= 1 << PATH_ID_BITS)
                return false;
        *ret_id = (uint32_t)id;
        return true;
}

static void classified_path_add(AuditPaths *p, uint32_t id, bool is_scored)
{
        (void)path_set_add(&p->known, id);
        if (is_scored && p->scored_list.len < LIST_BYTES_MAX && path_set_add(&p->scored, id))
                buffer_putf(&p->scored_list, "%u ", id);
}

static void mapped_path_add(PathWalk *w, const Path *path)
{
        uint64_t hash = 0;
        for (const Segment *s = path->segments; s < path->segments + path->count; s++) {
                if (s->kind == SEGMENT_SEARCH) {
                        w->selectors = arena_grow(w->scratch, w->selectors, w->selector_count, &w->selector_capacity,
                                                  sizeof(ArraySelector));
                        w->selectors[w->selector_count++] = (ArraySelector){ hash, s };
                }
                if (s->kind != SEGMENT_INDEX)
                        hash = path_hash_extend(hash, s->kind == SEGMENT_KEY ? s->key : s->wanted);
        }
        (void)path_set_add(&w->audit->paths->known, path_id(hash));
}

static uint64_t array_item_path_hash(const PathWalk *w, uint64_t array, const JsonValue *item)
{
        char digits[INTEGER_BYTES];
        for (size_t i = 0; i < w->selector_count; i++) {
                const JsonValue *name =
                        w->selectors[i].array == array ? segment_member(w->selectors[i].search, item) : NULL;
                if (name)
                        return path_hash_extend(array,
                                                json_text(name).data ? json_text(name) : integer_text(name, digits));
        }
        return array;
}

static bool is_nonempty_scalar(const JsonValue *value)
{
        const JsonType type = json_type(value);
        return type == JSON_TEXT ? json_text(value).len > 0
                                 : type != JSON_NULL && type != JSON_ARRAY && type != JSON_OBJECT;
}

static void value_paths_collect(const PathWalk *w, const JsonValue *value, uint64_t hash)
{
        AuditPaths *p = w->audit->paths;
        if (!w->unclassified) {
                classified_path_add(p, path_id(hash), w->is_scored);
        } else if (is_nonempty_scalar(value) && p->count < CANDIDATES_MAX &&
                   path_set_add(&p->unclassified, path_id(hash))) {
                p->candidates =
                        arena_grow(w->audit->arena, p->candidates, p->count, &p->capacity, sizeof(PathCandidate));
                p->candidates[p->count] = (PathCandidate){ path_id(hash), *w->unclassified };
                p->candidates[p->count++].place.topic = TEXT_NONE; /* a reload may free the topic's name */
        }
        for (JsonWalk child = json_walk(embedded_json_open(w->embedded, value)); json_next(&child);)
                value_paths_collect(w, child.value,
                                    child.is_object ? path_hash_extend(hash, child.key)
                                                    : array_item_path_hash(w, hash, child.value));
}

/* Returns whether a mapped score path has a value. Only the paths of such records are remembered, because a rule may
 * classify a record of an unknown survey form by its comment alone. */
static bool has_score(const Source *source, const JsonValue *root, EmbeddedJson *embedded)
{
        for (const FieldPlace *p = source->places; p < source->places + source->place_count; p++)
                for (size_t i = 0; p->has_scale && i < p->path_count; i++)
                        if (json_type(path_find(&p->paths[i], root, embedded)) > JSON_NULL)
                                return true;
        return false;
}

static void item_paths_collect(PathWalk *w, const AuditItem *item)
{
        const bool is_classified = item->unchecked == AUDIT_SATISFIED || item->unchecked == AUDIT_MISSING;
        /* Records from before the last change of the mapping are not suspect: the current mapping need not fit them. */
        const bool is_suspect = item->outcome == AUDIT_UNCLASSIFIED && !item->is_exempt &&
                                !wall_before(item->place.record_time, w->audit->mapped_since);
        const JsonValue *root;
        if ((!is_classified && !is_suspect) ||
            json_read(w->scratch, json_unframed(item->json), w->audit->source->limits, &root) != JSON_FAULT_NONE)
                return;
        w->unclassified = is_suspect ? &item->place : NULL;
        w->embedded = arena_new_of(w->scratch, EmbeddedJson);
        *w->embedded = (EmbeddedJson){ w->scratch, w->audit->source->limits };
        w->is_scored = has_score(w->audit->source, root, w->embedded);
        value_paths_collect(w, root, 0);
}

void new_paths_init(Audit *a)
{
        a->paths = arena_new_of(a->arena, AuditPaths);
        a->paths->scored_list = buffer_in(a->arena);
}

void new_paths_collect(const Audit *a, const AuditBatch *batch, Arena *scratch)
{
        PathWalk w = { a, scratch };
        if (!audit_expects_scores(a))
                return;
        for (const FieldPlace *p = a->source->places; p < a->source->places + a->source->place_count; p++)
                for (size_t i = 0; i < p->path_count; i++)
                        mapped_path_add(&w, &p->paths[i]);
        const ArenaMark start = arena_mark(scratch);
        for (const AuditItem *item = batch->items; item < batch->items + batch->count; item++) {
                item_paths_collect(&w, item);
                arena_rewind(scratch, start);
        }
}

static int scored_paths_merge(Audit *a, Txn *tx)
{
        const char *key = topic_meta_key(a, "scored paths", tx->arena);
        Text stored = TEXT_NONE;
        const int r = store_meta_get(tx->store, key, tx->arena, &stored);
        for (uint32_t id; path_list_next(&stored, &id);)
                classified_path_add(a->paths, id, true);
        return r < 0 ? r : store_meta_set(tx->store, key, buffer_text(&a->paths->scored_list));
}

static void example_add(NewPaths *found, const Place *at)
{
        const Place *last = found->count > 0 ? &found->examples[found->count - 1] : NULL;
        found->oldest = last ? wall_earlier(found->oldest, at->record_time) : at->record_time;
        if (found->count < POSITIONS_SHOWN && (!last || last->partition != at->partition || last->offset != at->offset))
                found->examples[found->count++] = *at;
}

int new_paths_find_and_store_scored(Audit *a, Txn *tx, NewPaths *ret)
{
        AuditPaths *p = a->paths;
        Buffer ids = buffer_in(tx->arena);
        Text reported = TEXT_NONE;
        uint32_t id;
        int r = scored_paths_merge(a, tx);
        if (r < 0)
                return r;
        r = store_meta_get(tx->store, topic_meta_key(a, REPORTED_KEY, tx->arena), tx->arena, &reported);
        if (r < 0)
                return r;
        for (Text rest = reported; path_list_next(&rest, &id);)
                (void)path_set_add(&p->known, id);
        *ret = (NewPaths){ 0 };
        for (size_t i = 0; i < p->count; i++) {
                if (!path_set_add(&p->known, p->candidates[i].id))
                        continue;
                buffer_putf(&ids, "%u ", p->candidates[i].id);
                example_add(ret, &p->candidates[i].place);
        }
        buffer_put(&ids, reported);
        ret->ids = text_cut(buffer_text(&ids), LIST_BYTES_MAX);
        return 0;
}

int new_paths_mark_reported(const Audit *a, Txn *tx, const NewPaths *found)
{
        return found->count > 0 ? store_meta_set(tx->store, topic_meta_key(a, REPORTED_KEY, tx->arena), found->ids) : 0;
}
