/* load_memory.c - finds the file that is to blame when a configuration does not fit into the memory limit, and checks
 * that one which does fit leaves room to run it. What a file costs depends on its content and its faults, so the memory
 * is measured during the load, and not estimated from the file's size. */
#include <stdatomic.h>

#include "base/memory.h"
#include "base/memory_bound.h"
#include "config/leave_calendar.h"
#include "config/loader.h"

enum {
        SERVICE_THREADS = 9,             /* The threads of an idle daemon, including librdkafka's. */
        SERVICE_START_BYTES = 12 << 20,  /* What such a daemon allocates after the load. */
        RESTART_MARGIN_BYTES = 3 << 20,  /* By this much the next start may differ from the last. */
        SMALL_CONFIG_BYTES = 3 << 20,    /* A smaller configuration is never the cause of a memory shortage. */
        KNOWN_PEOPLE_COPIES = 6,         /* Copies of Config.known_people while the database stores or compares it. */
        FORMER_PEOPLE_NOTABLE = 1000,    /* Fewer former people need too little memory to be mentioned. */
        EDITION_COPIES = 3,              /* Copies of the shared files on their way to PostgreSQL. */
        SOURCE_SERVICE_BYTES = 96 << 10, /* The statistics of its mapping, and librdkafka's state of its topic. */
};

/* At a start, `running` is only this machine's own configuration, beside that of the cluster. */
static bool is_reload(const Loader *l)
{
        return l->purpose.running && !l->purpose.is_start;
}

/* ---- what each file costs ---------------------------------------------------------------------------------------- */

/* If the table is full, the cheapest file makes room. */
static void cost_add(Loader *l, Text file, size_t bytes)
{
        FileCost *cheapest = l->costs;
        for (FileCost *cost = l->costs; cost < l->costs + COUNT_OF(l->costs); cost++) {
                if (text_equal(cost->file, file)) {
                        cost->bytes += bytes;
                        return;
                }
                if (cost->bytes < cheapest->bytes)
                        cheapest = cost;
        }
        if (bytes > cheapest->bytes)
                *cheapest = (FileCost){ file, bytes };
}

Text loader_charge_to(Loader *l, Text file)
{
        const Text previous = l->charged_file;
        const size_t bytes = memory_bound_take_requested();
        if (bytes > 0 && previous.len > 0)
                cost_add(l, previous, bytes);
        l->charged_file = file;
        return previous;
}

static FileCost folder_cost(const Loader *l, const char *folder)
{
        FileCost sum = { text_from(folder) };
        for (const FileCost *cost = l->costs; cost < l->costs + COUNT_OF(l->costs); cost++)
                if (text_starts(cost->file, sum.file))
                        sum.bytes += cost->bytes;
        return sum;
}

/* Returns the file that needed the most memory; the one that was being read may be a small one. Returns a folder such
 * as rules.d if its files needed far more together. */
static Text costliest_file(const Loader *l)
{
        FileCost most = { l->main_file };
        for (const FileCost *cost = l->costs; cost < l->costs + COUNT_OF(l->costs); cost++)
                if (cost->bytes > most.bytes)
                        most = *cost;

        for (Section i = 0; i < SECTION_MAX; i++) {
                if (!SECTIONS[i].folder)
                        continue;
                const FileCost folder = folder_cost(l, SECTIONS[i].folder);
                if (folder.bytes > 2 * most.bytes)
                        most = folder;
        }
        return most.file;
}

bool loader_is_unaffordable(const Loader *l, Text file)
{
        for (Text rest = l->purpose.unaffordable, line; text_split(&rest, '\n', &line);)
                if (line.len > 0 && text_equal(line, file))
                        return true;
        return false;
}

/* A file that is skipped already may still have a cost, as a holiday calendar. */
static bool is_absence_file_read(const Loader *l, const Setting *item, Text file)
{
        if (item->type != SETTING_TEXT || !text_equal(item->text, file))
                return false;
        return !memchr(file.data, '\n', file.len) && !loader_is_unaffordable(l, file);
}

Text loader_costliest_absence_file(const Loader *l)
{
        const Setting *list = l->tree ? setting_get(l->tree->main, "absences") : NULL;
        FileCost most = { 0 };
        for (const Setting *item = NULL; (item = setting_item(list, item));)
                for (const FileCost *cost = l->costs; cost < l->costs + COUNT_OF(l->costs); cost++)
                        if (cost->bytes > most.bytes && is_absence_file_read(l, item, cost->file))
                                most = *cost;
        return most.file;
}

/* ---- the refusal ------------------------------------------------------------------------------------------------- */

const char *memory_shortage_text(Text file, Arena *arena)
{
        static const struct {
                const char *suffix, *subject, *remedy;
        } KINDS[] = {
                { ".ics", "the calendar", "export a shorter period" },
                { ".csv", "the table", "remove rows" },
                { ".conf", "the configuration", "remove settings from this file" },
                { ".d", "the configuration", "remove settings from this directory" },
                { "", "the file", "use a smaller one" },
        };
        const Text name = arena_lower(arena, file);
        size_t kind = 0;
        while (kind + 1 < COUNT_OF(KINDS) && !text_ends(name, text_from(KINDS[kind].suffix)))
                kind++;
        return arena_textf(arena, "%s is too large for the memory limit of %lld MiB; raise the limit, or %s",
                           KINDS[kind].subject, (long long)(memory_limit() >> 20), KINDS[kind].remedy)
                .data;
}

#define PRUNE_REMEDY "stop the service and run closedloopd --prune-people"

/* The record of known people is charged to their table, however few rows that has now. */
static bool former_people_are_the_cause(const Loader *l, Text file)
{
        if (l->former_people_count < FORMER_PEOPLE_NOTABLE || !text_equal(file, setting_text(l->tree->main, "people")))
                return false;
        const Text table = l->config->lists[LIST_PEOPLE];
        const size_t line_count = report_line(table, table.len) - 1;
        return l->former_people_count > MAX_OF(line_count, l->present_people_count);
}

static const char *shortage_describe(const Loader *l, Text file)
{
        if (former_people_are_the_cause(l, file))
                return arena_textf(l->scratch,
                                   "the record of %zu former people, whose rows were removed from this table, is too "
                                   "large for the memory limit of %lld MiB; raise the limit, or " PRUNE_REMEDY,
                                   l->former_people_count, (long long)(memory_limit() >> 20))
                        .data;
        const char *shortage = memory_shortage_text(file, l->scratch);
        if (l->former_people_count < FORMER_PEOPLE_NOTABLE)
                return shortage;
        return arena_textf(l->scratch,
                           "%s. The record of %zu former people needs memory too; to shrink it, " PRUNE_REMEDY,
                           shortage, l->former_people_count)
                .data;
}

void loader_report_shortage(Loader *l)
{
        const Text file = costliest_file(l);
        const char *advice =
                is_reload(l)
                        ? ". A reload keeps both the old and the new configuration in memory, so a restart needs less"
                        : "";
        report_error(l->report, file, 0, "%s%s", shortage_describe(l, file), advice);
}

/* ---- room to run ------------------------------------------------------------------------------------------------- */

static size_t growth(size_t before, size_t after)
{
        return after > before ? after - before : 0;
}

/* Returns what the service will allocate for a configuration, beyond what it holds for `running`, which may be NULL. */
static size_t service_bytes(const Config *config, const Config *running)
{
        const size_t new_absences = growth(running ? running->absences.count : 0, config->absences.count);
        return KNOWN_PEOPLE_COPIES * config->known_people.len + EDITION_COPIES * config->edition.files.len +
               SOURCE_SERVICE_BYTES * config->source_count + ABSENCE_SERVICE_BYTES * new_absences;
}

/* What this process had available for its configuration and the service when it started; 0: it has not started. */
static atomic_size_t start_room_bytes;

/* Otherwise a reload could accept files that keep the daemon down after its next restart. */
static bool restart_would_fit(const Loader *l)
{
        const size_t room = atomic_load(&start_room_bytes);
        const size_t needed = arena_bytes(l->arena) + service_bytes(l->config, NULL) + SERVICE_START_BYTES;
        return room == 0 || needed + memory_reserve() + RESTART_MARGIN_BYTES <= room;
}

bool loader_leaves_room(Loader *l)
{
        const size_t held = arena_bytes(l->arena), freed = arena_bytes(l->scratch);
        const size_t needed = service_bytes(l->config, is_reload(l) ? l->purpose.running : NULL);
        for (const Setting *source = l->tree->sections[SECTION_SOURCE]->first; source; source = source->next)
                cost_add(l, source->file, SOURCE_SERVICE_BYTES);
        if (l->purpose.is_start && atomic_load(&start_room_bytes) == 0)
                atomic_store(&start_room_bytes, memory_available_with_threads(SERVICE_THREADS, held + freed));

        if (held + needed < SMALL_CONFIG_BYTES)
                return true;
        if (!is_reload(l))
                return memory_fits_with_threads(needed + SERVICE_START_BYTES, SERVICE_THREADS, freed);
        return memory_fits_with_threads(needed, 0, freed) && restart_would_fit(l);
}
