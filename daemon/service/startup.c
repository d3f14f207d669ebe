#include "service/startup.h"

#include <errno.h>
#include <signal.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/notice.h"
#include "control/peer.h"
#include "engine/change.h"
#include "engine/engine.h"
#include "engine/erasure_journal.h"
#include "engine/in_force.h"
#include "failure_notice.h"
#include "service/exit_code.h"
#include "service/service.h"

enum {
        RETRY_PAUSE_US = 500 * 1000,
        LOAD_AGAIN = -1, /* Returned in place of an exit code: load the configuration again and retry. */
};

/* ---- one attempt to open the database ---------------------------------------------------------------------------- */

typedef struct Attempt {
        Config *config;
        Arena *arena;
        Engine *engine; /* The engine, set on success. */
        int error;      /* -ENOTCONN: the database is unreachable. -ERESTART: the configuration must be loaded again. */
        Text message;   /* The error's explanation. */
        bool is_open;   /* The database could be opened and read, so the error may be the configuration's. */
} Attempt;

static int database_open(Attempt *a, Store **ret)
{
        const PostgresAccess *postgresql = &a->config->postgresql;
        if (!postgresql->conninfo.data)
                return store_open(a->config->sqlite_path.data, a->arena, ret, &a->message);

        const StoreLogin login = { postgresql->conninfo.data, postgresql->password.value.data,
                                   postgresql->password.path.data };
        return store_open_postgres(&login, a->arena, ret, &a->message);
}

/* Recalls what the database knows about the people. Returns -ERESTART if the configuration must be loaded again with
 * that knowledge. */
static int known_people_load_from_database(Engine *engine, Config *config)
{
        Session *session = engine_session(engine);
        int r = in_force_mark_replaced(session, config);
        if (r < 0)
                return r;
        r = in_force_recall_people(session_store(session), config);
        if (r < 0)
                return r;
        return r > 0 || config->is_provisional ? -ERESTART : 0;
}

static int engine_open(Attempt *a)
{
        CLEANUP(store_freep) Store *store = NULL;
        CLEANUP(engine_freep) Engine *engine = NULL;

        a->message = TEXT("could not open the database");
        a->is_open = false;
        int r = database_open(a, &store);
        if (r < 0)
                return r;
        r = engine_new(store, a->arena, &engine, &a->message);
        if (r < 0)
                return r;
        store = NULL; /* The engine owns it now. */
        a->is_open = true;

        r = known_people_load_from_database(engine, a->config);
        if (r < 0)
                return r;

        a->message = TEXT_NONE;
        if (a->config->postgresql.conninfo.data)
                r = engine_start_shared(engine, a->config, a->arena, &a->message);
        else
                r = engine_start(engine, a->config, clock_wall(), a->arena, &a->message);
        if (r < 0)
                return r;

        Session *session = engine_session(engine);
        r = erasure_journal_apply(session, clock_wall());
        if (r < 0) {
                a->message = arena_textf(a->arena, "could not apply the erasure journal: %s",
                                         store_error(session_store(session)));
                return r;
        }

        if (!a->config->postgresql.conninfo.data && in_force_detect_copy(a->config->sqlite_path))
                engine_note_move(engine);
        a->engine = steal(engine);
        return 0;
}

/* This runs on a thread of its own, while the service already accepts survey webhooks. */
static void database_open_attempt(void *userdata)
{
        Attempt *a = userdata;
        if (a->error < 0)
                (void)usleep(RETRY_PAUSE_US);
        arena_reset(a->arena);
        a->error = engine_open(a);
}

/* ---- the start --------------------------------------------------------------------------------------------------- */

/* Repeats the attempt while the database is unreachable. No signal is caught yet, so any signal ends the wait. */
static void database_await(Service *service, Attempt *a, WaitNotice *wait)
{
        uint64_t logged_hash = 0;

        (void)sd_notify(0, "STATUS=opening the database; after an upgrade, this includes its migration");
        service_await(service, database_open_attempt, a);
        while (a->error == -ENOTCONN) {
                if (text_hash(a->message) != logged_hash)
                        notice_log(NOTICE_STORE_WAITING, ABOUT_NOTHING, TEXT_F, TEXT_ARG(a->message));
                logged_hash = text_hash(a->message);
                (void)sd_notifyf(0, "STATUS=waiting: " TEXT_F, TEXT_ARG(a->message));
                wait_notice_update(wait, a->config, a->message);
                service_await(service, database_open_attempt, a);
        }

        if (a->error >= 0 && logged_hash != 0)
                notice_log_plain(NOTICE_STORE_AGAIN, ABOUT_NOTHING);
}

static bool is_storage_error(int error)
{
        return error == -EUCLEAN || error == -EIO || error == -ENOSPC;
}

static bool another_daemon_runs(const Config *config, int error)
{
        const int fd = peer_connect(config->control_socket.data);
        if (fd >= 0)
                (void)close(fd);
        return fd >= 0 || error == -EBUSY;
}

/* Notifies the operators, unless this is a second daemon that was started by mistake: then alerts are still sent. */
static void database_failure_report(const Config *config, int error, Text message)
{
        if (another_daemon_runs(config, error))
                return;
        failure_notice_send(&(FatalFailure){
                .notice = start_failure_notice(error), .detail = message, .started_with = config, .config = config });
}

static void on_early_stop(int number UNUSED)
{
        _exit(0);
}

/* Returns the exit code, or LOAD_AGAIN. */
static int service_start_and_run(const Invocation *invocation, WaitNotice *wait)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        CLEANUP(service_freep) Service *service = NULL;

        /* A container's first process ignores the signals for which it has no handler. */
        if (getpid() == 1) {
                (void)signal(SIGTERM, on_early_stop);
                (void)signal(SIGINT, on_early_stop);
        }

        int r = service_new(invocation->config_path, invocation->config, &service);
        if (r < 0)
                return start_failure_log_and_exit_code(r, TEXT("could not start"));

        Attempt attempt = { .config = invocation->config, .arena = arena };
        database_await(service, &attempt, wait);
        if (attempt.error == -ERESTART)
                return LOAD_AGAIN;
        const int code = attempt.error < 0 ? start_failure_log_and_exit_code(attempt.error, attempt.message) : 0;
        notice_warnings(invocation->withheld_warnings);
        if (code != 0) {
                if (!attempt.is_open || is_storage_error(attempt.error))
                        database_failure_report(invocation->config, attempt.error, attempt.message);
                return code;
        }

        Text message;
        r = service_start(service, engine_session(attempt.engine), arena, &message);
        if (r >= 0) {
                const Text all_clear = wait_notice_end(wait, invocation->config, arena);
                if (all_clear.data)
                        service_notify_operators(service, all_clear);
                return service_run(service, invocation->volume_version);
        }

        const int failure_code = start_failure_log_and_exit_code(r, message);
        if (is_storage_error(r))
                database_failure_report(invocation->config, r, message);
        return failure_code;
}

int startup_run_service(Invocation *invocation)
{
        WaitNotice wait = { 0 };
        int code = service_start_and_run(invocation, &wait);
        while (code == LOAD_AGAIN) {
                code = invocation_load(invocation, LOAD_TO_START_AGAIN);
                if (code != 0)
                        return code;
                code = service_start_and_run(invocation, &wait);
        }
        return code;
}
