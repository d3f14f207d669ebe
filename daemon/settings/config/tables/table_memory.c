/* table_memory.c - refuses tables that do not fit into the memory limit. What a row costs depends on its cells and its
 * faults, so the memory is measured while the tables are read, and not estimated from their size. */
#include <setjmp.h>
#include <sys/stat.h>

#include "base/memory.h"
#include "config/loader.h"

enum {
        SERVICE_THREADS = 9,           /* The threads of an idle daemon, including librdkafka's. */
        SMALL_TABLES_BYTES = 64 << 10, /* Smaller tables are never the cause of a memory shortage. */
        RECORD_COPIES = 6,             /* Copies of Config.known_people while the database stores or compares it. */
        /* Each database session has its own list of absences, which grows by doubling. */
        ABSENCE_COPIES = 8,
};

/* Returns the memory to keep free for the rest of the configuration, and for the responses that arrive during the
 * load. */
static size_t memory_reserve_bytes(void)
{
        return (size_t)memory_share(24, 4 << 20, 64 << 20);
}

static void largest_file_update(const Config *config, const Setting *file, Arena *arena, Text *largest, off_t *bytes)
{
        struct stat info;
        if (!file || file->is_bad)
                return;
        const Text folder = text_starts(file->text, TEXT("/")) ? TEXT("") : config->folder;
        if (stat(arena_join(arena, folder, TEXT("/"), file->text).data, &info) == 0 && info.st_size > *bytes) {
                *largest = file->text;
                *bytes = info.st_size;
        }
}

/* Reports the memory shortage against the largest table, because the table that was being read may be a small one. */
static void shortage_report(const Config *config, bool is_reload, Report *report)
{
        const Setting *main = config->tree->main;
        Text largest = main->file;
        off_t bytes = 0;
        for (ListId i = 0; i < LIST_MAX; i++)
                largest_file_update(config, setting_get(main, list_name(i)), report->arena, &largest, &bytes);
        for (const Setting *item = NULL; (item = setting_item(setting_get(main, "absences"), item));)
                largest_file_update(config, item, report->arena, &largest, &bytes);
        report_error(report, largest, 0,
                     "the table is too large for the memory limit of %lld MiB; raise the limit, or remove rows%s",
                     (long long)(memory_limit() >> 20),
                     is_reload ? ". A reload holds the old and the new tables; a restart needs less" : "");
}

static _Thread_local struct {
        const Loader *l;
        jmp_buf abandon;
} bounded;

static void abandon_if_memory_is_short(const Arena *arena, size_t block_bytes)
{
        if ((arena == bounded.l->arena || arena == bounded.l->scratch) &&
            memory_available() < block_bytes + memory_reserve_bytes())
                longjmp(bounded.abandon, 1);
}

bool loader_run_bounded(Loader *l, void (*work)(void *userdata), void *userdata)
{
        if (l->is_out_of_memory)
                return false;
        bounded.l = l;
        if (setjmp(bounded.abandon) == 0) {
                arena_watch(abandon_if_memory_is_short);
                work(userdata);
                arena_watch(NULL);
                return true;
        }
        arena_watch(NULL);
        l->is_out_of_memory = true;
        shortage_report(l->config, l->purpose.running != NULL, l->report);
        return false;
}

bool config_leaves_room(const Config *config, const Config *running, Report *report)
{
        const size_t absences = config->absences.capacity, held = running ? running->absences.capacity : 0;
        size_t table_bytes = absences * sizeof(Absence);
        for (ListId i = 0; i < LIST_MAX; i++)
                table_bytes += config->lists[i].len;
        const size_t needed = memory_reserve_bytes() + RECORD_COPIES * config->known_people.len +
                              ABSENCE_COPIES * sizeof(Absence) * (absences - MIN_OF(held, absences));
        if (table_bytes < SMALL_TABLES_BYTES ||
            memory_available_with_threads(running ? 0 : SERVICE_THREADS, arena_bytes(report->arena)) >= needed)
                return true;
        shortage_report(config, running != NULL, report);
        return false;
}
