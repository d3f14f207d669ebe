#include "service/service.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sysexits.h>
#include <systemd/sd-daemon.h>

#include "base/clock.h"
#include "base/descriptors.h"
#include "base/memory.h"
#include "base/notice.h"
#include "commands/action_json.h"
#include "config/credential_directory.h"
#include "deliver/oauth.h"
#include "engine/engine.h"
#include "engine/in_force.h"
#include "failure_notice.h"
#include "jobs/downtime.h"
#include "outbox/commands.h"
#include "parts.h"
#include "service/volume_watch.h"
#include "store/dead_letters.h"
#include "web/base_path.h"

static const uint64_t TICK_US = 900 * 1000,
                      TICK_STOPPING_US = 20 * 1000; /* the loop adds up to a quarter: see on_tick */
static const Span STOP_PATIENCE = { 4 * 1000000 };
static const Span THREAD_PATIENCE = { 900 * 1000 };

enum {
        CHECKPOINT_QUIET_TICKS = 3,
        QUIET_TICKS = 5, /* between two looks at the store when nothing happens */
        DESCRIPTOR_TICKS = 10,
        BACKLOG_ANSWERS = 2000, /* in a tick */
        BACKLOG_TICKS = 3,
};

/* ---- reload ----------------------------------------------------------------------------------------------------- */

typedef struct Reload {
        Service *service;
        Config *config;
        Arena *arena;
        ReloadWish wish;
        Change change;
        bool has_change; /* it was found out */
        Text words;
        Text failing_stories;
        ReloadEnd end;
        Text restart_keys;
        ReloadDone done;
        void *userdata;
} Reload;

static void reload_end(Reload *reload)
{
        Service *s = reload->service;
        ReloadEnd end = reload->end;
        s->reload_under_way = false;
        if (reload->wish != RELOAD_PLAN) {
                s->reload_failed = end != RELOAD_TAKEN && end != RELOAD_WAITS;
                Text words = text_trim(reload->words);
                if (end == RELOAD_TAKEN && text_is_empty(words))
                        notice_log_plain(NOTICE_RELOADED, ABOUT_NOTHING);
                else if (end == RELOAD_TAKEN) /* warnings: after SIGHUP nobody else hears of them */
                        notice_log(NOTICE_RELOADED, ABOUT_NOTHING, "\n" TEXT_F, TEXT_ARG(words));
                else if (s->reload_failed)
                        notice_log(NOTICE_RELOAD_REFUSED, ABOUT_NOTHING, "\n" TEXT_F, TEXT_ARG(words));
                (void)sd_notify(0, "READY=1");
        }
        if (reload->done)
                reload->done(reload->userdata, end, reload->words, reload->restart_keys,
                             reload->has_change ? &reload->change : NULL);
        (void)config_unref(reload->config);
        (void)arena_free(reload->arena); /* it lives there */
}

static void reload_run(void *userdata, Session *session, WallTime now)
{
        Reload *reload = userdata;
        Text words = TEXT_NONE, awaited = TEXT_NONE;
        bool is_plan = reload->wish == RELOAD_PLAN;
        int r = change_plan(session, reload->config, now, reload->arena, &reload->change);
        reload->has_change = r >= 0;
        if (r >= 0)
                r = change_check(&reload->change, reload->wish != RELOAD_CAREFULLY, reload->arena, &words);
        if (r >= 0 && !is_plan && service_is_shared(reload->service))
                r = engine_offer(engine_of(session), reload->config, reload->arena, &awaited);
        if (awaited.data) {
                reload->words = arena_join(reload->arena, reload->words, TEXT("the files differ on "), awaited);
                reload->end = RELOAD_WAITS;
                return;
        }
        if (r >= 0 && !is_plan)
                r = engine_reload(engine_of(session), reload->config, now, reload->arena, &words);
        if (r >= 0 && !is_plan)
                r = outbox_enable_channel(session, TEXT_NONE, TEXT_NONE);
        if (r == -ECANCELED && reload->change.has_unknown_owner) /* the warning has the line and the nearest name */
                words = arena_join(reload->arena, reload->words, words);
        if (r < 0)
                reload->words =
                        words.data ? words : arena_text(reload->arena, text_from(store_error(session_store(session))));
        bool is_wrong = r == -EPROTO || r == -EEXIST /* a policy of before */ || r == -ECANCELED;
        reload->end = is_wrong ? RELOAD_REFUSED : r < 0 ? RELOAD_LATER : is_plan ? RELOAD_PLANNED : RELOAD_TAKEN;
}

static void config_use(Service *s, const Config *config)
{
        service_outcomes_flush(s); /* of the old configuration's sources */
        feed_reconfigure(s->feed, config);
        (void)config_unref(s->config);
        s->config = config_ref(config);
        oauth_configure(config);
        audit_watch_configure(&s->audit);
        s->reloaded_at = clock_wall();
        mail_door_configure(s->mail);
        telegram_door_configure(s->telegram);
        slack_socket_configure(s->slack);
}

/* The file is for closedloopd -t. */
static void failing_stories_set(Service *s, Text names)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const Text place = s->started_with->sqlite_path, stored = in_force_get(place, STORIES_TOLERATED, arena);
        free(s->failing_stories);
        s->failing_stories = names.len > 0 ? strndup(names.data, names.len) : NULL;
        if (stored.len + names.len > 0 && !text_equal(stored, names))
                (void)!in_force_put(place, STORIES_TOLERATED, names);
}

static void reload_done(void *userdata)
{
        Reload *reload = userdata;
        Service *s = reload->service;
        if (reload->end == RELOAD_TAKEN) {
                config_use(s, reload->config);
                committer_reconfigure(s->committer, s->config);
        }
        if (reload->end == RELOAD_TAKEN || reload->end == RELOAD_WAITS) {
                (void)config_unref(s->own);
                s->own = config_ref(reload->config);
                failing_stories_set(s, reload->failing_stories);
                notice_set_level(s->own->log_level);
                notice_set_json(s->own->logs_json);
                if (s->pages)
                        web_renew(s->pages, &s->own->web.certificate);
                company_tick(s);
        }
        reload_end(reload);
}

/* Compared with what the process was started with: a key goes on waiting, however often it is read again. */
static void reload_warn(Service *s, Reload *reload, Buffer *words)
{
        config_write_unused(reload->config, s->config, words);
        const Text keys = reload->restart_keys = restart_keys(s, reload->config, reload->arena);
        webhooks_warn_of_addresses(s->config, reload->config, words);
        credential_directory_warn(reload->config->folder, words);
        if (!keys.data)
                return;
        buffer_putf(words, "warning: " TEXT_F ": a restart is needed before this change takes effect\n",
                    TEXT_ARG(keys));
        if (restart_stale_credentials(reload->config, reload->arena).data)
                buffer_put_literal(words, "A reload applies a credential only if its file has the group closedloop and mode 0440.\n");
        if (reload->wish != RELOAD_PLAN)
                notice_log(NOTICE_RESTART_NEEDED, ABOUT_NOTHING, TEXT_F, TEXT_ARG(keys));
}

static void reload_go_on(void *userdata, const StoryResults *stories)
{
        Reload *reload = userdata;
        const StoryVerdict verdict = stories_judge(stories, text_from(reload->service->failing_stories), reload->arena);
        reload->words = arena_join(reload->arena, reload->words, verdict.warning, verdict.refusal);
        reload->failing_stories = verdict.failing;
        if (!verdict.refusal.data) {
                committer_call(reload->service->committer,
                               (Call){ .run = reload_run, .done = reload_done, .userdata = reload });
                return;
        }
        reload->end = stories->json.data ? RELOAD_REFUSED : RELOAD_LATER;
        reload_end(reload);
}

static void reload_stories_play(Service *s, Reload *reload)
{
        if (s->auditions[AUDITION_START].done)
                s->reload_parked = reload;
        else if (stories_exist(s->config_path))
                audition_start(&s->auditions[AUDITION_RELOAD], s->event, s->config_path, reload_go_on, reload);
        else
                reload_go_on(reload, &(StoryResults){ 0 });
}

static bool reload_is_possible(const Service *s)
{
        return !s->reload_under_way && !committer_is_changing(s->committer);
}

/* Otherwise the old certificate would stay in use until it expires, and nobody would know. */
static int tls_files_check(const Service *s, const Config *next, Report *report)
{
        Text why;
        if (next->kafka.tls_files_hash == s->own->kafka.tls_files_hash ||
            intake_check(&next->kafka, report->arena, &why) >= 0)
                return 0;
        report_error(report, text_from(s->config_path), 0, "cannot use the TLS files in kafka.properties: " TEXT_F,
                     TEXT_ARG(why));
        return -EINVAL;
}

static void service_reload(Service *s, ReloadWish wish, ReloadDone done, void *userdata)
{
        if (!reload_is_possible(s)) {
                CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
                const char *trouble = committer_trouble(s->committer, NULL);
                done(userdata, RELOAD_LATER,
                     arena_textf(scratch, "the previous reload has not finished yet%s%s", *trouble ? "; database error: " : "",
                                 trouble),
                     TEXT_NONE, NULL);
                return;
        }
        CLEANUP(report_freep) Report *report = report_new();
        Arena *arena = arena_new(1024);
        Reload *reload = arena_new_of(arena, Reload);
        *reload = (Reload){ .service = s, .arena = arena, .wish = wish, .done = done, .userdata = userdata };
        s->reload_under_way = true;
        if (wish != RELOAD_PLAN)
                (void)sd_notifyf(0, "RELOADING=1\nMONOTONIC_USEC=%lld", (long long)clock_mono().us);
        int r = config_reload(s->own, s->config->known_people, clock_wall(), report, &reload->config);
        if (r >= 0 && service_is_shared(s) != (reload->config->postgresql.conninfo.data != NULL)) {
                report_error(report, text_from(s->config_path), 0, "changing the database type requires a restart");
                report->restart_keys = TEXT("store.postgresql");
                r = -EINVAL;
        }
        if (r >= 0)
                r = tls_files_check(s, reload->config, report);
        Buffer words = buffer_in(reload->arena);
        report_write(report, &words);
        reload->restart_keys = arena_text(arena, report->restart_keys);
        report = report_free(report); /* it holds the load's scratch memory, and the comparison needs that room */
        if (r >= 0)
                reload_warn(s, reload, &words);
        reload->words = buffer_text(&words);
        reload->end = RELOAD_REFUSED;
        if (r < 0)
                reload_end(reload);
        else
                reload_stories_play(s, reload);
}

static void service_stories(Service *s, StoriesDone done, void *userdata)
{
        audition_start(&s->auditions[AUDITION_ASKED], s->event, s->config_path, done, userdata);
}

static bool files_are_as_at_start(const Service *s)
{
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = NULL;
        return config_load(s->config_path, s->own->loaded_at, report, &config) >= 0 &&
               config->files_hash == s->own->files_hash;
}

/* A scenario that fails from the start blocks no reload, and neither does a check that is outdated from the start.
 * The scenarios read the files on disk, so their results do not count if somebody has edited those meanwhile. */
static void start_stories_done(void *userdata, const StoryResults *stories)
{
        Service *s = userdata;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const bool counts = !s->is_stopping && (s->own->rescued.data || files_are_as_at_start(s));
        if (counts && stories->refusal.data && !s->own->rescued.data)
                notice_log(NOTICE_STORIES_FAIL, ABOUT_NOTHING, "\n" TEXT_F, TEXT_ARG(text_trim(stories->refusal)));
        if (!s->is_stopping)
                failing_stories_set(s, counts ? stories_judge(stories, TEXT_NONE, arena).failing : TEXT(""));
        if (s->reload_parked)
                reload_stories_play(s, steal(s->reload_parked));
}

/* While one is under way the files may change after they were read: then the next tick reads them again. */
static void reload_if_asked(Service *s)
{
        if (s->reload_is_asked && !s->is_stopping && reload_is_possible(s)) {
                s->reload_is_asked = false;
                service_reload(s, RELOAD_CAREFULLY, NULL, NULL);
        }
}

static void volume_look(Service *s)
{
        const uint64_t version = volume_version(s->config_path);
        s->reload_is_asked |= version != s->volume_version;
        s->volume_version = version;
}

static int on_hup(sd_event_source *source UNUSED, const struct signalfd_siginfo *info UNUSED, void *userdata)
{
        Service *s = userdata;
        s->reload_is_asked = true;
        reload_if_asked(s);
        return 0;
}

/* ---- the tick --------------------------------------------------------------------------------------------------- */

static void checkpoint_run(void *userdata UNUSED, Session *session, WallTime now UNUSED)
{
        (void)!store_checkpoint(session_store(session));
}

/* When nothing has happened for some seconds: the write-ahead log goes back into the database. */
static void checkpoint_ask(Service *s)
{
        if (s->quiet_ticks == CHECKPOINT_QUIET_TICKS)
                committer_call(s->committer, (Call){ .run = checkpoint_run });
}

/* The loop is here, and the turn thread has come round with a read of the database. */
static void probe_done(void *userdata)
{
        Service *s = userdata;
        if (s->watchdog_us > 0)
                (void)sd_notify(0, "WATCHDOG=1");
        service_overview_ask(s);
}

static bool is_settled(const Service *s)
{
        return !s->maintenance.backup && sender_is_idle(s->sender) && committer_is_settled(s->committer);
}

/* Then only the passing of time changes what is known of the store. Whoever watches us hears twice in its time. */
static bool is_quiet(Service *s)
{
        static const uint64_t REST_US = QUIET_TICKS * UINT64_C(1000000);
        int64_t answers = feed_figures(s->feed).answers;
        bool is_busy = answers != s->quiet_since_answer || !is_settled(s);
        s->quiet_since_answer = answers;
        s->quiet_ticks = is_busy ? 0 : s->quiet_ticks + 1;
        bool has_time = s->watchdog_us == 0 || s->watchdog_us / 2 >= REST_US;
        return has_time && s->quiet_ticks > 1 && s->quiet_ticks % QUIET_TICKS != 0;
}

/* Call before is_quiet(). */
static void memory_look(Service *s)
{
        if (feed_figures(s->feed).answers - s->quiet_since_answer >= BACKLOG_ANSWERS) {
                s->backlog_ticks = BACKLOG_TICKS;
                memory_tune(true);
        } else if (s->backlog_ticks > 0 && --s->backlog_ticks == 0) {
                memory_tune(false);
        }
        if (s->backlog_ticks == 0 && memory_has_grown(&s->memory_mark))
                job_thread_add(s->worker, (Job){ memory_release });
}

static void funnel_flush(Service *s, bool is_urgent)
{
        service_outcomes_flush(s);
        if (funnel_save(&s->funnel, s->committer, is_urgent))
                s->quiet_ticks = 0;
}

static void stop_check(Service *s)
{
        committer_submit(s->committer);
        if (!(is_settled(s) && webhooks_is_idle(s->webhooks)) && mono_before(clock_mono(), s->stop_at))
                return;
        if (committer_leave(s->committer))
                s->stop_at = mono_add(clock_mono(), THREAD_PATIENCE);
        else
                (void)sd_event_exit(s->event, 0);
}

/* Over when there has been one for some time: what ends makes room for the next that waits. */
static void descriptors_look(Service *s)
{
        int before = s->descriptor_ticks;
        if (!descriptors_left())
                s->descriptor_ticks = DESCRIPTOR_TICKS;
        else if (before > 0)
                s->descriptor_ticks--;
        if ((before > 0) != (s->descriptor_ticks > 0))
                notice_log_plain(before > 0 ? NOTICE_DESCRIPTORS_AGAIN : NOTICE_DESCRIPTORS_OUT, ABOUT_NOTHING);
}

/* Before the service has started, the event loop runs only in service_await(), while the worker opens the database. A
 * backup, a migration or a wait for PostgreSQL takes as long as it takes, and a restart would only begin it again. The
 * worker cannot report this itself, because one statement or a stalled disk may block it. */
static void start_timeout_extend(void)
{
        const Span extension = span_times(SPAN_SECOND, 90); /* The rest of the start gets the unit's whole timeout. */
        (void)sd_notifyf(0, "EXTEND_TIMEOUT_USEC=%lld", (long long)extension.us);
}

/* As exact as need be: timers that may come together wake the processor once, on the second. */
static int on_tick(sd_event_source *source, uint64_t usec UNUSED, void *userdata)
{
        Service *s = userdata;
        uint64_t pause = s->is_stopping ? TICK_STOPPING_US : TICK_US;
        (void)sd_event_source_set_time_accuracy(source, pause / 4);
        (void)sd_event_source_set_time_relative(source, pause);
        (void)sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        notice_flush(false);
        case_log_flush(&s->case_log, clock_mono(), false);
        webhooks_tick(s->webhooks);
        if (!s->committer) {
                start_timeout_extend();
                return 0;
        }
        committer_watch(s->committer);
        descriptors_look(s);
        company_tick(s);
        telegram_door_tick(s->telegram);
        auditor_tick(s->audit.auditor);
        if (s->is_stopping) {
                stop_check(s);
                return 0;
        }
        service_problems_notify(s);
        if (committer_is_failing(s->committer)) { /* the store cannot be written to now: it can still be asked */
                committer_probe(s->committer, probe_done, s);
                service_notify(s, "");
                return 0;
        }
        memory_look(s);
        bool rests = is_quiet(s);
        checkpoint_ask(s);
        maintenance_tick(&s->maintenance);
        copy_expiry_tick(&s->maintenance, &s->clock.doubt);
        subscriber_tick(s->subscriber, s->config);
        if (s->volume_version != 0)
                volume_look(s);
        reload_if_asked(s);
        feed_tick(s->feed);
        poller_tick(s->poller);
        webhook_spool_tick(webhooks_spool(s->webhooks));
        sender_tick(s->sender);
        audit_watch_tick(&s->audit);
        funnel_flush(s, false);
        if (rests)
                committer_poll(s->committer);
        else
                committer_probe(s->committer, probe_done, s);
        feed_continue(s->feed);
        service_notify(s, "");
        return 0;
}

/* ---- stopping --------------------------------------------------------------------------------------------------- */

/* No more records; what was judged is committed, what is with a transport gets its result; the rest is in the store. */
static int on_stop(sd_event_source *source UNUSED, const struct signalfd_siginfo *info UNUSED, void *userdata)
{
        Service *s = userdata;
        if (s->is_stopping)
                return 0;
        s->is_stopping = true;
        for (size_t i = 0; i < AUDITION_MAX; i++)
                audition_stop(&s->auditions[i]);
        webhooks_stop(s->webhooks);
        poller_cancel(s->poller);
        feed_stop(s->feed);
        sender_stop(s->sender);
        funnel_flush(s, true);
        committer_finish(s->committer);
        maintenance_stop(&s->maintenance);
        s->stop_at = mono_add(clock_mono(), STOP_PATIENCE);
        notice_log_plain(NOTICE_STOPPING, ABOUT_NOTHING);
        service_notify(s, "STOPPING=1");
        (void)sd_event_source_set_time_relative(s->tick, 0);
        (void)sd_event_source_set_enabled(s->tick, SD_EVENT_ONESHOT);
        return 0;
}

/* ---- what comes back from the store ----------------------------------------------------------------------------- */

static void offsets_add(void *userdata, Batch *batch)
{
        const Service *s = userdata;
        feed_offsets_add(s->feed, batch);
}

static void room_set(void *userdata, Batch *batch)
{
        const Service *s = userdata;
        sender_room(s->sender, batch);
}

static void on_returned(void *userdata, const Batch *batch)
{
        Service *s = userdata;
        feed_witness(s->feed, &batch->result);
        if (clock_note(&s->clock, batch))
                metrics_add(s->metrics, METRIC_CLOCK_JUMP, TEXT_NONE, TEXT_NONE, 1);
}

static void on_committed(void *userdata, Batch *batch)
{
        Service *s = userdata;
        if (batch->result.commit_took.us > 0)
                s->quiet_ticks = 0;
        funnel_count_batch(&s->funnel, batch);
        sender_take(s->sender, batch);
        case_log_write(&s->case_log, batch);
        feed_letters_write(s->feed, batch->result.letters, batch->result.letter_count);
        feed_drill(s->feed, &batch->result.figures);
        if (batch->result.is_backlog_read)
                feed_await_backlog(s->feed, false);
        service_figures_add(s, batch);
}

static void on_fenced(void *userdata)
{
        Service *s = userdata;
        metrics_add(s->metrics, METRIC_OFFSET_CONFLICTS, TEXT_NONE, TEXT_NONE, 1);
        feed_fenced(s->feed);
}

static void on_follow(void *userdata, const Config *config)
{
        Service *s = userdata;
        feed_forget(s->feed);
        if (config == s->config)
                return;
        config_use(s, config);
        notice_log(NOTICE_CONFIG_FOLLOWED, ABOUT_NOTHING, TEXT_F, TEXT_ARG(config->edition.mark));
}

static void on_idle(void *userdata)
{
        const Service *s = userdata;
        feed_continue(s->feed);
}

static size_t places_awaited(void *userdata)
{
        const Service *s = userdata;
        return sender_awaited(s->sender);
}

static const CommitterOps COMMITTER_OPS = {
        .offsets = offsets_add,
        .room = room_set,
        .returns = on_returned,
        .committed = on_committed,
        .fenced = on_fenced,
        .follow = on_follow,
        .idle = on_idle,
        .awaited = places_awaited,
};

/* ---- what comes in ---------------------------------------------------------------------------------------------- */

static bool has_room(void *userdata)
{
        const Service *s = userdata;
        return sender_has_room(s->sender);
}

static size_t messages_count(void *userdata)
{
        const Service *s = userdata;
        return channels_load(s->channels).count;
}

static void on_gap(void *userdata, Text topic, int32_t partition, int64_t records)
{
        const Service *s = userdata;
        char number[16];
        (void)snprintf(number, sizeof(number), "%d", partition);
        metrics_add(s->metrics, METRIC_GAP_RECORDS, topic, text_from(number), (double)records);
}

static const char *act_read(void *userdata, const DeadLetterRow *record, Arena *arena, Act *ret)
{
        const Service *s = userdata;
        return action_record_read(&s->backend, record, arena, ret);
}

static const FeedOps FEED_OPS = {
        .has_room = has_room,
        .messages = messages_count,
        .gap = on_gap,
        .act = act_read,
};

/* ---- building --------------------------------------------------------------------------------------------------- */

/* However short the suspension was, a topic may have been recreated during it. */
static int on_continue(sd_event_source *source UNUSED, const struct signalfd_siginfo *info UNUSED, void *userdata)
{
        const Service *s = userdata;
        intake_verify_logs(feed_intake(s->feed));
        return 0;
}

static int signals_add(Service *s)
{
        sigset_t set;
        (void)sigemptyset(&set);
        (void)sigaddset(&set, SIGTERM);
        (void)sigaddset(&set, SIGINT);
        (void)sigaddset(&set, SIGHUP);
        (void)sigaddset(&set, SIGCONT);
        (void)pthread_sigmask(SIG_BLOCK, &set, NULL);
        int r = sd_event_add_signal(s->event, NULL, SIGTERM, on_stop, s);
        if (r >= 0)
                r = sd_event_add_signal(s->event, NULL, SIGINT, on_stop, s);
        if (r >= 0)
                r = sd_event_add_signal(s->event, NULL, SIGHUP, on_hup, s);
        if (r >= 0)
                r = sd_event_add_signal(s->event, NULL, SIGCONT, on_continue, s);
        return r;
}

static const char *service_test(Service *s, Text channel, Text person, bool of_customers, TestDone done, void *userdata)
{
        return sender_test(s->sender, s->config, channel, person, of_customers, done, userdata);
}

static void service_mail(Service *s, Text bytes, MailDone done, void *userdata)
{
        mail_door_take(s->mail, bytes, done, userdata);
}

static void on_starting(void *userdata UNUSED, WebRequest *r)
{
        web_answer(r, 503, WEB_PLAIN, TEXT("The service is starting. Please try again in a minute.\n"), NULL);
}

static Text request_path_map(void *userdata, const Web *web, Text path)
{
        const Service *s = userdata;
        return base_path_remove(s->config, web, path);
}

static int pages_listen(Service *s)
{
        static const WebRoute STARTING[] = { { "/", .takes_posts = true, .answer = on_starting }, { NULL } };
        if (s->pages || !s->own->web.listen.data)
                return 0;
        const int r = web_new(s->event, s->own->web.listen, &s->own->web.certificate, STARTING, NULL, &s->pages);
        if (r >= 0)
                web_set_path_map(s->pages, request_path_map, s);
        if (r >= 0 && s->own->web.proxy.family != AF_UNSPEC)
                web_set_proxy(s->pages, &s->own->web.proxy);
        if (r >= 0 && !s->own->intake_listen.data)
                web_mount(s->pages, WEBHOOK_ROUTES, s->webhooks);
        return r;
}

static int intake_listen(Service *s)
{
        if (s->intake_web || !s->own->intake_listen.data)
                return 0;
        const int r = web_new(s->event, s->own->intake_listen, NULL, WEBHOOK_ROUTES, s->webhooks, &s->intake_web);
        if (r >= 0)
                web_set_path_map(s->intake_web, request_path_map, s);
        if (r >= 0 && s->own->intake_proxy.family != AF_UNSPEC)
                web_set_proxy(s->intake_web, &s->own->intake_proxy);
        return r;
}

static int metrics_listen(Service *s)
{
        return s->own->metrics_listen.data ? web_new(s->event, s->own->metrics_listen, NULL, SERVICE_PAGES, s, &s->web)
                                           : 0;
}

static int ports_open(Service *s, Arena *arena, Text *reterr_message)
{
        const struct {
                Text address;
                const char *option;
                int (*listen)(Service *s);
        } ports[] = { { s->own->metrics_listen, "metrics.listen", metrics_listen },
                      { s->own->web.listen, "web.listen", pages_listen },
                      { s->own->intake_listen, "intake.listen", intake_listen } };
        for (size_t i = 0; i < COUNT_OF(ports); i++) {
                const int r = ports[i].listen(s);
                if (r >= 0)
                        continue;
                *reterr_message = arena_textf(arena, "could not listen on \"" TEXT_F "\" (%s): %s",
                                              TEXT_ARG(ports[i].address), ports[i].option, strerror(-r));
                return r;
        }
        if (s->pages)
                pages_serve(s->pages, &s->backend);
        return 0;
}

static int listeners_add(Service *s, Arena *arena, Text *reterr_message)
{
        s->backend = (Backend){
                .service = s,
                .config = &s->config,
                .installation = text_from(s->installation),
                .feed = s->feed,
                .auditor = s->audit.auditor,
                .committer = s->committer,
                .viewer = s->viewer,
                .maintenance = &s->maintenance,
                .status = service_status,
                .reload = service_reload,
                .stories = service_stories,
                .test = service_test,
                .mail = service_mail,
        };
        int r = control_new(s->event, &s->backend, s->started_with->control_socket.data,
                            s->started_with->control_group.data, &s->control);
        if (r < 0) {
                *reterr_message = arena_textf(arena, "could not listen on control socket \"" TEXT_F "\": %s",
                                              TEXT_ARG(s->config->control_socket), strerror(-r));
                return r;
        }
        r = ports_open(s, arena, reterr_message);
        if (r >= 0)
                r = mail_door_new(s->event, &s->backend, &s->mail);
        if (r >= 0)
                r = telegram_door_new(s->event, &s->backend, &s->telegram);
        if (r >= 0)
                s->slack = slack_socket_new(s->event, &s->backend);
        return r;
}

static int edges_add(Service *s, Arena *arena, Text *reterr_message)
{
        s->maintenance.event = s->event;
        s->maintenance.config = &s->config;
        s->maintenance.committer = s->committer;
        s->maintenance.viewer = s->viewer;
        s->audit =
                (AuditWatch){ .config = &s->config, .feed = s->feed, .committer = s->committer, .viewer = s->viewer };
        audit_watch_start(&s->audit);
        webhooks_attach(s->webhooks, s->feed, s->committer);
        s->subscriber = subscriber_new(s->event, s->committer);
        s->poller = poller_new(s->event, &s->started_with->kafka, &s->config, s->feed, s->committer, s->viewer);
        int r = sender_new(s->event, s->channels, s->committer, s->viewer, s->metrics, &s->sender);
        if (r < 0)
                return r;
        r = listeners_add(s, arena, reterr_message);
        if (r < 0)
                return r;
        r = feed_start(s->feed, s->event, s->committer, s->viewer, s->worker);
        if (r < 0)
                *reterr_message = arena_textf(arena, "could not set up the Kafka client: check kafka.properties");
        return r;
}

/* Two that run on one machine cannot have one socket. */
static void others_join(Session *session, const Config *config, Arena *arena)
{
        const PostgresAccess *access = &config->postgresql;
        const int64_t boot = clock_boot_id() ?: clock_boot().us;
        Text seat = arena_textf(arena, TEXT_F " %lld " TEXT_F, TEXT_ARG(access->instance), (long long)boot,
                                TEXT_ARG(config->control_socket));
        if (store_is_shared(session_store(session)))
                engine_join(engine_of(session), access->instance, (int64_t)(text_hash(seat) >> 1), access->lease);
}

int service_new(const char *config_path, const Config *config, Service **ret)
{
        CLEANUP(service_freep) Service *s = calloc(1, sizeof(*s));
        sigset_t pipe;
        must(s != NULL);
        (void)sigemptyset(&pipe);
        (void)sigaddset(&pipe, SIGPIPE);
        (void)pthread_sigmask(SIG_BLOCK, &pipe, NULL);
        s->config_path = config_path;
        s->config = config_ref(config);
        s->own = config_ref(config);
        s->started_with = config_ref(config);
        s->metrics = metrics_new();
        s->backlog_ticks = BACKLOG_TICKS; /* a start often has one */
        int r = sd_event_new(&s->event);
        if (r >= 0)
                r = job_thread_new(s->event, "worker", 0, &s->worker);
        if (r >= 0)
                r = sd_event_add_time_relative(s->event, &s->tick, CLOCK_MONOTONIC, 0, 1000, on_tick, s);
        if (r < 0)
                return r;
        s->webhooks = webhooks_new(s->event, &s->started_with->kafka, &s->config, s->metrics);
        /* If the port is taken, service_start() says so, unless the database shows that another daemon runs. */
        (void)(config->intake_listen.data ? intake_listen(s) : config_has_webhooks(config) ? pages_listen(s) : 0);
        *ret = steal(s);
        return 0;
}

typedef struct DatabaseWait {
        void (*open_database)(void *userdata);
        void *userdata;
        bool is_over;
} DatabaseWait;

static void database_open(void *userdata)
{
        const DatabaseWait *wait = userdata;
        wait->open_database(wait->userdata);
}

static void database_opened(void *userdata)
{
        ((DatabaseWait *)userdata)->is_over = true;
}

void service_await(Service *s, void (*open_database)(void *userdata), void *userdata)
{
        DatabaseWait wait = { open_database, userdata };
        job_thread_add(s->worker, (Job){ database_open, database_opened, &wait });
        while (!wait.is_over)
                must(sd_event_run(s->event, UINT64_MAX) >= 0);
}

/* If the database cannot be written, the downtime goes unreported, but the first transaction reports that error. */
static void downtime_look(Service *s, Session *session)
{
        const ClockReading now = { .wall = clock_wall(), .boot = clock_boot(), .boot_id = clock_boot_id() };
        feed_await_backlog(s->feed, downtime_detect(session, now) > 0);
}

int service_start(Service *s, Session *session, Arena *arena, Text *reterr_message)
{
        *reterr_message = TEXT("could not start");
        (void)config_unref(s->config);
        s->config = config_ref(session_config(session));
        notice_set_level(s->own->log_level);
        s->started_at = s->reloaded_at = clock_wall();
        s->channels = channels_ref(session_channels(session));
        (void)snprintf(s->installation, sizeof(s->installation), TEXT_F, TEXT_ARG(session_installation(session)));
        others_join(session, s->own, arena);
        /* A URL that was gone may have been replaced, and the first transaction already queues messages. If the database cannot
         * be written, the addresses stay disabled, and status says so. */
        (void)!outbox_enable_channel(session, TEXT_NONE, TEXT_NONE);
        int r = signals_add(s);
        if (r >= 0)
                r = feed_new(s->config, session, &FEED_OPS, s, &s->feed);
        if (r >= 0)
                downtime_look(s, session);
        if (r >= 0)
                maintenance_load(&s->maintenance, session_store(session));
        if (r >= 0)
                r = viewer_new(s->event, session, &s->viewer);
        if (r >= 0)
                r = committer_new(s->event, session, s->config, &COMMITTER_OPS, s, &s->committer);
        if (r >= 0)
                r = edges_add(s, arena, reterr_message);
        if (r >= 0)
                r = clock_watch(&s->clock, s->event, s->committer);
        if (r >= 0)
                r = sd_event_source_set_time_relative(s->tick, 0);
        if (r < 0)
                return r;
        committer_wake(s->committer);
        return 0;
}

void service_notify_operators(Service *s, Text text)
{
        committer_tell(s->committer, TEXT_F, TEXT_ARG(text));
}

/* After PostgreSQL has lost commits, the restart succeeds and reports the loss itself. */
static void fatal_error_report(const Service *s)
{
        FatalFailure failure = { .started_with = s->started_with, .config = s->config, .operators = s->overview.operators };
        const char *error = committer_fatal_error(s->committer, &failure.notice);
        if (!error || failure.notice == NOTICE_DATABASE_CHANGED)
                return;
        failure.detail = text_from(error);
        failure_notice_send(&failure);
}

int service_run(Service *s, uint64_t loaded_version)
{
        s->volume_version = loaded_version;
        s->watchdog_us = 0;
        (void)sd_watchdog_enabled(0, &s->watchdog_us);
        service_notify(s, "READY=1");
        notice_log_plain(NOTICE_READY, ABOUT_NOTHING);
        if (memory_limit() < MEMORY_ENOUGH)
                notice_log(NOTICE_MEMORY_LITTLE, ABOUT_NOTHING, "%lld MiB", (long long)(memory_limit() >> 20));
        if (service_skipped_absences(s).data)
                notice_log(NOTICE_ABSENCES_SKIPPED, ABOUT_NOTHING, TEXT_F, TEXT_ARG(service_skipped_absences(s)));
        if (s->own->rescued.data) {
                s->reload_failed = true; /* what is in the files is not what is in force */
                notice_log(NOTICE_PART_KEPT, ABOUT_NOTHING, "\n" TEXT_F, TEXT_ARG(s->own->rescued));
        }
        if (stories_exist(s->config_path))
                audition_start(&s->auditions[AUDITION_START], s->event, s->config_path, start_stories_done, s);
        else
                failing_stories_set(s, TEXT(""));
        committer_submit(s->committer);
        int r = sd_event_loop(s->event);
        if (r < 0) {
                notice_log(NOTICE_LOOP_FAILED, ABOUT_NOTHING, "%s", strerror(-r));
                r = EX_SOFTWARE;
        }
        fatal_error_report(s);
        return s->exit_code = r;
}

Service *service_free(Service *s)
{
        if (!s)
                return NULL;
        case_log_flush(&s->case_log, clock_mono(), true);
        /* First: until they have ended, they may write to a request's memory and ask Kafka where a topic begins. */
        if (!job_thread_stop(s->worker, THREAD_PATIENCE) || !viewer_stop(s->viewer, THREAD_PATIENCE) ||
            !committer_stop(s->committer, THREAD_PATIENCE) || !subscriber_stop(s->subscriber, THREAD_PATIENCE) ||
            !poller_stop(s->poller, THREAD_PATIENCE)) {
                notice_log_plain(NOTICE_STOP_LATE, ABOUT_NOTHING);
                notice_flush(true);
                _exit(s->exit_code);
        }
        maintenance_end(&s->maintenance);
        audit_watch_end(&s->audit);
        problem_watch_end(&s->problem_watch);
        (void)arena_free(s->problem_news.arena);
        s->control = control_free(s->control);
        s->web = web_free(s->web);
        s->pages = web_free(s->pages);
        s->intake_web = web_free(s->intake_web);
        s->webhooks = webhooks_free(s->webhooks);
        s->mail = mail_door_free(s->mail);
        s->telegram = telegram_door_free(s->telegram);
        s->slack = slack_socket_free(s->slack);
        s->feed = feed_free(s->feed, s->exit_code == 0);
        s->sender = sender_free(s->sender);
        s->channels = channels_unref(s->channels);
        (void)arena_free(s->overview.arena);
        (void)arena_free(s->overview_found.arena);
        s->committer = committer_free(s->committer);
        s->tick = sd_event_source_unref(s->tick);
        clock_forget(&s->clock);
        s->event = sd_event_unref(s->event);
        s->metrics = metrics_free(s->metrics);
        (void)config_unref(s->config);
        (void)config_unref(s->own);
        (void)config_unref(s->started_with);
        free(s->failing_stories);
        free(s);
        return NULL;
}
