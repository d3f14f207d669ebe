#include "service/people_prune.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/known_people.h"
#include "config/loader.h"
#include "engine/in_force.h"
#include "engine/renumbering.h"
#include "service/recovery.h"
#include "store/file.h"
#include "store/instances.h"
#include "store/renaming.h"

#define UNCHANGED ". Nothing was changed"

/* ---- the database ------------------------------------------------------------------------------------------------ */

static int database_open(const Config *config, Arena *arena, Store **ret, Text *reterr_message)
{
        const PostgresAccess *postgresql = &config->postgresql;
        if (postgresql->conninfo.data)
                return store_open_shared(postgresql->conninfo.data, postgresql->password.value.data, arena, ret,
                                         reterr_message);
        if (access(config->sqlite_path.data, F_OK) == 0)
                return store_open(config->sqlite_path.data, arena, ret, reterr_message);
        const int error = errno;
        *reterr_message =
                arena_textf(arena, "could not open \"%s\": %s" UNCHANGED, config->sqlite_path.data, strerror(error));
        return -error;
}

/* A running instance would store its own record again at its next reload. SQLite's lock has excluded one already. */
static int instances_check(Store *store, Arena *arena, Text *reterr_message)
{
        InstanceRow *rows = NULL;
        const int count = store_is_shared(store) ? store_instances(store, arena, &rows) : 0;
        for (int i = 0; i < count; i++) {
                if (!wall_before(store_turn(store).now, rows[i].expires_at))
                        continue;
                *reterr_message =
                        arena_textf(arena, "instance \"" TEXT_F "\" is running; stop all instances first" UNCHANGED,
                                    TEXT_ARG(rows[i].name));
                return -EBUSY;
        }
        return MIN_OF(count, 0);
}

/* ---- who stays --------------------------------------------------------------------------------------------------- */

/* The people of the record, sorted by ID. */
typedef struct RecordPeople {
        Text *ids;
        bool *is_kept;
        size_t count;
} RecordPeople;

static Text entry_text(const JsonValue *entry, const char *name)
{
        return json_text(json_get(entry, text_from(name)));
}

/* Returns NULL if nobody has the ID. */
static bool *kept_flag_find(const RecordPeople *all, Text id)
{
        const Text *found = id.len > 0 ? bsearch(&id, all->ids, all->count, sizeof(Text), text_order) : NULL;
        return found ? &all->is_kept[found - all->ids] : NULL;
}

static bool entry_is_kept(const RecordPeople *all, const JsonValue *entry)
{
        const bool *is_kept = kept_flag_find(all, entry_text(entry, "id"));
        return !known_entry_is_former(entry) || !is_kept || *is_kept;
}

/* Escalations and operator notices pass from a person who has left to their superiors, who may have left too. Returns
 * whether it has kept somebody else. */
static bool superiors_keep(const RecordPeople *all, const JsonValue *record)
{
        static const char *const SUPERIORS[] = { "manager", "director" };
        bool has_changed = false;
        for (JsonWalk walk = json_walk(record); json_next(&walk);) {
                if (!entry_is_kept(all, walk.value))
                        continue;
                for (size_t i = 0; i < COUNT_OF(SUPERIORS); i++) {
                        bool *is_kept = kept_flag_find(all, entry_text(walk.value, SUPERIORS[i]));
                        if (is_kept && !*is_kept)
                                has_changed = *is_kept = true;
                }
        }
        return has_changed;
}

/* A setting that names a former person still has an effect: `operators` passes to their manager, for example. */
static void named_people_keep(const RecordPeople *all, const Roster *roster, const Setting *setting)
{
        if (setting->type == SETTING_TEXT) {
                bool *is_kept = kept_flag_find(all, roster_resolve_with_leavers(roster, setting->text));
                if (is_kept)
                        *is_kept = true;
        }
        for (const Setting *child = setting->first; child; child = child->next)
                named_people_keep(all, roster, child);
}

static int candidates_find(Store *store, const Config *config, const JsonValue *record, Arena *arena, RecordPeople *ret)
{
        RecordPeople all = { .ids = arena_array(arena, Text, json_count(record) + 1),
                             .is_kept = arena_array(arena, bool, json_count(record) + 1) };
        for (JsonWalk walk = json_walk(record); json_next(&walk);)
                if (entry_text(walk.value, "id").len > 0)
                        all.ids[all.count++] = entry_text(walk.value, "id");
        qsort(all.ids, all.count, sizeof(Text), text_order);

        const int r = store_people_mark_mentioned(store, all.ids, all.count, all.is_kept);
        if (r < 0)
                return r;
        named_people_keep(&all, &config->roster, config->tree->main);
        for (Section i = 0; i < SECTION_MAX; i++)
                named_people_keep(&all, &config->roster, config->tree->sections[i]);
        while (superiors_keep(&all, record))
                continue;
        *ret = all;
        return 0;
}

typedef struct Pruned {
        Text record;
        size_t removed_count, kept_count; /* of former people */
} Pruned;

static Pruned record_prune(const JsonValue *record, const RecordPeople *all, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Pruned pruned = { 0 };
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        for (JsonWalk walk = json_walk(record); json_next(&walk); arena_reset(scratch)) {
                if (!entry_is_kept(all, walk.value)) {
                        pruned.removed_count++;
                        continue;
                }
                pruned.kept_count += known_entry_is_former(walk.value);
                json_put_raw(&w, json_format(scratch, walk.value));
        }
        json_close(&w, ']');
        pruned.record = buffer_text(&b);
        return pruned;
}

/* ---- the configuration ------------------------------------------------------------------------------------------- */

/* Loads the configuration with this record, and returns its errors and warnings. */
static Text load_findings(const Config *config, Text record, Arena *arena)
{
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *loaded = NULL;
        (void)!config_load_trial_with_people(config->path.data, config->loaded_at, record, report, &loaded);
        Buffer findings = buffer_in(arena);
        report_write(report, &findings);
        return text_trim(buffer_text(&findings));
}

/* Tables may go on naming a former person, but not an unknown one. */
static int configuration_check(const Config *config, Text stored, Text pruned, Arena *arena, Text *reterr_message)
{
        const Text after = load_findings(config, pruned, arena);
        if (after.len == 0 || text_equal(load_findings(config, stored, arena), after))
                return 0;
        *reterr_message = arena_textf(arena,
                                      "the configuration still names former people; replace them first" UNCHANGED
                                      ". Without them, it would give:\n" TEXT_F,
                                      TEXT_ARG(after));
        return -ENOTSUP;
}

/* ---- the task ---------------------------------------------------------------------------------------------------- */

/* Sets *reterr_message unless the error is the store's. */
static int stored_record_prune(Store *store, const Config *config, Arena *arena, Pruned *ret, Text *reterr_message)
{
        int r = instances_check(store, arena, reterr_message);
        if (r < 0)
                return r;
        Text stored;
        r = renumbering_record(store, arena, &stored);
        if (r < 0)
                return r;
        const JsonValue *record;
        if (!stored.data || json_read_in(arena, stored, &record) != JSON_FAULT_NONE) {
                *ret = (Pruned){ 0 };
                return 0;
        }

        RecordPeople all;
        r = candidates_find(store, config, record, arena, &all);
        if (r < 0)
                return r;
        const Pruned pruned = record_prune(record, &all, arena);
        r = configuration_check(config, stored, pruned.record, arena, reterr_message);
        if (r < 0)
                return r;
        *ret = pruned;
        return renumbering_record_replace(store, pruned.record);
}

int people_prune(const Config *config, Arena *arena, Text *ret_message)
{
        CLEANUP(store_freep) Store *store = NULL;
        int r = recovery_become_owner(folder_of(config->sqlite_path.data, arena), arena, ret_message);
        if (r < 0)
                return r;
        r = database_open(config, arena, &store, ret_message);
        if (r < 0)
                return r;

        Pruned pruned = { 0 };
        Text refusal = TEXT_NONE;
        r = store_begin(store);
        r = store_end(store, r < 0 ? r : stored_record_prune(store, config, arena, &pruned, &refusal));
        if (r < 0) {
                *ret_message = refusal.data ? refusal : arena_textf(arena, "database error: %s", store_error(store));
                return r;
        }

        /* A start reads this copy before it opens the database. */
        r = pruned.record.data ? in_force_put(in_force_place(store, config), KNOWN_PEOPLE_FILE, pruned.record) : 0;
        if (r < 0) {
                *ret_message = arena_textf(arena, "could not replace " KNOWN_PEOPLE_FILE " beside the database: %s",
                                           strerror(-r));
                return r;
        }
        *ret_message =
                arena_textf(arena, "former people removed: %zu; kept: %zu", pruned.removed_count, pruned.kept_count);
        return 0;
}
