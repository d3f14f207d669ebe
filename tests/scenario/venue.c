/* venue.c - plays our own stories, each with a company of config/. After each turn the promises S1 to S5 are checked.
 * README in this folder has the language, daemon/analysis/rehearsal/statement.c speaks it.
 *
 *     scenario [--restart-everywhere] [--instances N] [--trace | --dump] FILE...        closes with "N passed, N failed"
 *
 * Under tests/system/harness/postgres.py they are played on that database. */
#include "venue.h"

#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include "query/work_queue.h"

#include "../unit/postgres_sample.h"
#include "base/memory.h"
#include "commands/digest.h"
#include "commands/sheet.h"
#include "config/loader.h"
#include "control/command_line.h"
#include "files/file.h"
#include "render/view.h"
#include "store/digests.h"

static bool is_dumping;
static bool is_summary_off, is_cover_off; /* in all of the scenario's configurations */

static void do_config(World *w, StoryLine *line)
{
        if (w->has_started)
                fail(w, "config must precede the first time");
        w->config_name = line->stars[0];
        is_summary_off = text_is(option_of(line, "daily_summary"), "no");
        is_cover_off = text_is(option_of(line, "cover_days_off"), "no");
}

/* The files of the company, and over them those of this configuration. */
static void config_copy(World *w, Text name)
{
        char path[PATH_MAX];
        (void)snprintf(path, sizeof(path), "%s", w->file);
        const char *here = dirname(path);
        Text command = arena_textf(w->arena,
                                   "rm -rf '%s/etc' && cp -rT '%s/config/example' '%s/etc' && cp -rT '%s/config/" TEXT_F
                                   "' '%s/etc'",
                                   w->venue->place, here, w->venue->place, here, TEXT_ARG(name), w->venue->place);
        if (system(command.data) != 0)
                fail(w, "there is no configuration \"" TEXT_F "\"", TEXT_ARG(name));
}

static void summary_turn_off(World *w, Text path)
{
        const Text command = arena_textf(w->arena,
                                         "f='%s'; grep -q '^quiet = {' \"$f\" || echo 'quiet = { };' >>\"$f\"; "
                                         "sed -i 's/^quiet = {/& daily_summary = false;/' \"$f\"",
                                         path.data);
        must(system(command.data) == 0);
}

static Config *config_make(World *w, Text name)
{
        CLEANUP(report_freep) Report *report = report_new();
        Config *config = NULL;
        if (!name.data)
                fail(w, "expected \"config NAME\" before the first time");
        if (is_dumping && !w->stage.config) /* world_start() has just set the hooks */
                dumping_attach(w);
        config_copy(w, name);
        Text path = arena_textf(w->arena, "%s/etc/closedloopd.conf", w->venue->place);
        if (is_summary_off)
                summary_turn_off(w, path);
        if (is_cover_off)
                must(system(arena_textf(w->arena, "echo 'cover_days_off = false;' >>'%s'", path.data).data) == 0);
        if (config_load(path.data, w->stage.now, report, &config) < 0) {
                Buffer b = buffer_in(w->arena);
                report_write(report, &b);
                fail(w, "the configuration is refused: " TEXT_F, TEXT_ARG(buffer_text(&b)));
        }
        if (w->venue->is_shared) {
                config->postgresql.conninfo = text_from(w->venue->store);
                config->sqlite_path = arena_textf(config->arena, "%s/closedloop.db", w->venue->place);
        }
        return config;
}

static void message_send(World *w, const Delivery *d)
{
        promise_message(w, d);
        if (d->about->digest)
                digest_fill(d, w->stage.session, w->stage.now);
        if (getenv("PRINT_MESSAGES"))
                message_print(w, d);
}

static void do_rate(World *w, StoryLine *line)
{
        Store *store = session_store(w->stage.session);
        Digest *last = NULL;
        Rating rating = RATING_NONE;
        check(w, store_begin(store), "begin");
        if (store_digests_got(store, line->stars[0], 1, w->arena, &last) != 1 || !rating_parse(line->stars[1], &rating))
                fail(w, "expected that they have got a digest, and useful or not-useful");
        check(w, store_end(store, store_digest_rate(store, last->row, last->reader, rating)), "rate");
}

/* From now on "it" is what closedloopctl story prints; with PAGES set its page is written into that folder. */
static void do_story(World *w, StoryLine *line)
{
        const Backend backend = { .config = &w->stage.config, .stage = &w->stage };
        Buffer text = buffer_in(w->arena), page = buffer_in(w->arena);
        const JsonValue *root;
        Request q;
        zone_apply(w);
        request_init(&q, &backend, w->arena, NULL, NULL);
        q.interface = INTERFACE_CLI;
        StoryArgs *a = arguments_begin(&q, command_get(COMMAND_STORY));
        a->viewer = option_of(line, "for");
        must(text_integer(line->stars[0], &a->number));
        command_run(&PRINCIPAL_OF_ADMINISTRATOR, &q);
        w->words = q.reason;
        if (q.reason.data)
                return;
        must(json_read_in(w->arena, command_line_reply(&q, w->stage.config), &root) == JSON_FAULT_NONE);
        view_put(&text, q.command->view, root);
        w->words = text_trim(buffer_text(&text));
        sheet_put_html(&page, q.command->html, buffer_text(&q.data), json_get(root, TEXT("brand")));
        const char *folder = getenv("PAGES");
        FILE *file = folder ? fopen(arena_textf(w->arena, "%s/story-%03d.html", folder, w->line).data, "we") : NULL;
        if (file)
                must(fputs(buffer_text(&page).data, file) >= 0 && fclose(file) == 0);
}

/* "joe moves to ben 1@1 2@1": one bulk reassignment of these cases, each as it was seen at that sequence. */
static void do_move(World *w, StoryLine *line)
{
        for (size_t i = 0; i < line->rest_count; i++) {
                Act *act = arena_new_of(w->arena, Act);
                int number, sequence;
                if (!text_scan(&line->rest[i], "1@1", &number, &sequence) &&
                    !text_scan(&line->rest[i], "2@1", &number, &sequence))
                        fail(w, "expected CASE@SEQUENCE, with a sequence of one digit");
                *act = (Act){ .kind = EVENT_ASSIGN,
                              .is_bulk = true,
                              .case_number = number,
                              .expected = sequence,
                              .by = line->stars[0],
                              .to = line->stars[1],
                              .note = option_of(line, "note") };
                batch_add(stage_batch(&w->stage), INPUT_ACT)->act = act;
        }
        world_settle(w);
}

static void do_busy(World *w, StoryLine *line)
{
        w->stage.is_busy = text_is(line->words[3], "busy");
        w->stage.wake_at = w->stage.now;
        world_settle(w);
}

/* Every five working minutes they do the first item that is due. Every third customer wants an appointment. */
static void do_work(World *w, StoryLine *line)
{
        const Text who = line->stars[0];
        int64_t minutes = 0;
        for (must(text_integer(line->stars[1], &minutes)); minutes > 0; minutes -= 5) {
                world_advance(w, wall_add(w->stage.now, span_times(SPAN_MINUTE, 5)), true);
                const Person *person = roster_person(&w->stage.config->roster, who, w->stage.now);
                WorkQueue *queue = NULL;
                if (!hours_is_open(&person->hours, person->zone, w->stage.now) ||
                    absence_at(session_absences(w->stage.session), who, w->stage.now))
                        continue;
                check(w, work_queues(w->stage.session, (TextList){ line->stars, 1 }, w->stage.now, w->arena, &queue), "read a queue");
                const WorkItem *item = queue->items;
                if (queue->count == 0 || item->section != WORK_NOW)
                        continue;
                Act act = { .kind = EVENT_CONTACT, .case_number = item->case_number, .by = who, .result = TEXT("spoke") };
                if ((item->kind == WORK_CALL || item->kind == WORK_PLANNED_CALL) && item->case_number % 3 == 0)
                        act = (Act){ EVENT_APPOINTMENT, item->case_number, who, .due = wall_add(w->stage.now, SPAN_DAY) };
                else if (item->kind == WORK_RESULT)
                        act = (Act){ EVENT_CLOSE, item->case_number, who, .outcome = OUTCOME_RECOVERED };
                batch_add(stage_batch(&w->stage), INPUT_ACT)->act = &act;
                world_settle(w);
                if (!act.is_done)
                        fail(w, "the first item of the queue, of case %lld, is refused", (long long)act.case_number);
        }
}

static const StoryStatement STATEMENTS[] = {
        { "config *", do_config },
        { "the service is busy", do_busy },
        { "the service is free again", do_busy },
        { "* moves to * ...", do_move },
        { "* finds the digest *", do_rate },
        { "the story of case * is told", do_story },
        { "customer * is forgotten", do_forget },
        { "expect the disk has ...", do_expect_stored },
        { "expect no trace of ...", do_expect_erased },
        { "expect L5 within ...", do_expect_l5 },
        { "expect stranded *", do_expect_stranded },
        { "expect figure * is * of *", do_expect_figure },
        { "expect closedloopctl * says *", do_expect_verb },
        { "print closedloopctl *", do_print_reply },
        { "print * to *", do_print_sample },
        { "dump the tables", do_dump_tables },
        { "dump the pages", do_dump_pages },
        { "dump closedloopctl *", do_dump_reply },
        { "dump the plan of *", do_dump_plan },
        { "commits fail once", do_rollbacks },
        { "commits succeed", do_rollbacks },
        { "* works for * minutes", do_work },
        { "there are * instances", do_instances },
        { "there is one machine", do_one_machine },
        { "instance * ...", do_instance },
        { "expect it came from instance *", do_expect_sender },
        { "expect the mailbox is read by *", do_expect_duty },
        { NULL },
};

/* Creating the schema would be half of a short scenario, so all but the first get a copy of the empty database. */
static void database_create(const char *path)
{
        static Arena *arena;
        static Text empty;
        if (arena) {
                const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
                must(fd >= 0 && write(fd, empty.data, empty.len) == (ssize_t)empty.len && close(fd) == 0);
                return;
        }
        Store *store = NULL;
        arena = arena_new(4096);
        must(store_open(path, arena, &store, &(Text){ 0 }) == 0);
        (void)store_free(store);
        must(file_read(arena, path, 16 << 20, &empty) >= 0);
}

static bool file_play(Venue venue, const char *file)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Buffer words = buffer_in(arena);
        Text story;
        char folder
                [64]; /* in memory, if it can be: no story is about a disk, which would take its time over each commit */
        (void)snprintf(folder, sizeof(folder), "%s/closedloop-scenario-XXXXXX",
                       access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp");
        venue.place = mkdtemp(folder);
        must(venue.place != NULL);
        venue.is_shared = postgres_conninfo() != NULL;
        if (venue.is_shared)
                postgres_empty();
        venue.store = venue.is_shared ? postgres_conninfo() : arena_textf(arena, "%s/closedloop.db", folder).data;
        if (!venue.is_shared)
                database_create(venue.store);
        int r = file_read(arena, file, 64 << 20, &story);
        if (r < 0)
                printf("%s: could not be read: %s\n", file, strerror(-r));
        if (r >= 0 && is_dumping)
                story = dumping_begin(file, story, arena);
        bool passed = r >= 0 && story_play(&venue, file, story, &words);
        printf(TEXT_F, TEXT_ARG(buffer_text(&words)));
        (void)!system(arena_textf(arena, "rm -rf '%s'", folder).data);
        forecast_forget();
        return passed;
}

int main(int argc, char **argv)
{
        int passed = 0, failed = 0;
        Venue venue = {
                .config = config_make,
                .statements = STATEMENTS,
                .shows = getenv("SHOW") != NULL,
                .turned = promises_check,
                .rests = promise_lists,
                .sends = message_send,
                .waits = forecast_take,
                .waited = forecast_check,
        };
        memory_tune(true); /* the checks after each transaction reuse their memory */
        (void)setvbuf(stdout, NULL, _IOLBF, 0);
        for (int i = 1; i < argc; i++) {
                if (strcmp(argv[i], "--restart-everywhere") == 0) {
                        venue.restarts_everywhere = true;
                        continue;
                }
                if (strcmp(argv[i], "--instances") == 0 && i + 1 < argc) {
                        venue.instances = strtoul(argv[++i], NULL, 10);
                        must(venue.instances <= STAGE_INSTANCES_MAX);
                        continue;
                }
                if (strcmp(argv[i], "--trace") == 0) { /* without the checks that read the whole database, which are slow */
                        venue.turned = venue.waited = NULL;
                        venue.waits = NULL;
                        venue.rests = trace_step;
                        venue.sends = trace_message;
                        continue;
                }
                if (strcmp(argv[i], "--dump") == 0) {
                        is_dumping = true;
                        dumping_configure(&venue);
                        continue;
                }
                if (venue.sends == trace_message)
                        trace_begin(argv[i]);
                bool is_good = file_play(venue, argv[i]);
                passed += is_good;
                failed += !is_good;
        }
        printf("%d passed, %d failed\n", passed, failed);
        return failed > 0 || passed == 0;
}
