#include "failure_notice.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "config/operators.h"
#include "direct_notice.h"
#include "files/file.h"
#include "store/file.h"

enum {
        SEND_SECONDS = 5,
        RETRY_MINUTES = 10, /* after a notice that certainly reached nobody */
        WAIT_MINUTES = 5,   /* before a wait for PostgreSQL is reported, as for an outage while the daemon runs */
        STAMP_BYTES_MAX = 32,
};

#define WAIT_STAMP TEXT(".wait-stamp") /* While it exists, a wait has been reported and its end has not. */

/* ---- the stamp --------------------------------------------------------------------------------------------------- */

/* The stamp holds the time before which no further notice is sent, in seconds since 1970. It has two copies, because
 * the state folder may be the very thing that has failed, and the runtime folder does not survive a reboot. */
typedef struct Stamp {
        Arena *arena;
        const char *state_path, *runtime_path;
} Stamp;

static Stamp stamp_of(const Config *config, Text suffix, Arena *arena)
{
        return (Stamp){ .arena = arena,
                        .state_path = arena_join(arena, config->sqlite_path, suffix).data,
                        .runtime_path = arena_join(arena, config->control_socket, suffix).data };
}

/* A time more than a day ahead was written by a wrong clock, and must not silence the daemon for longer. */
static bool stamp_file_forbids(const char *path, WallTime now, Arena *arena)
{
        Text content;
        int64_t until;
        if (file_read(arena, path, STAMP_BYTES_MAX, &content) < 0 || !text_integer(text_trim(content), &until))
                return false;
        const int64_t seconds = now.us / SPAN_SECOND.us;
        const int64_t latest = seconds + (SPAN_DAY.us + SPAN_HOUR.us) / SPAN_SECOND.us;
        return until > seconds && until <= latest;
}

static bool stamp_file_write(const char *path, WallTime until, Arena *arena)
{
        /* If root starts the daemon by hand, it must not leave files in the service's folders. */
        struct stat folder;
        if (stat(folder_of(path, arena), &folder) < 0 || (geteuid() == 0 && folder.st_uid != 0))
                return false;

        const char *part = arena_textf(arena, "%s.part", path).data;
        const int fd = open(part, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
        if (fd < 0)
                return false;
        /* There is no fsync(), which can hang on a failing disk. */
        const bool is_written = dprintf(fd, "%lld\n", (long long)(until.us / SPAN_SECOND.us)) > 0;
        if (close(fd) == 0 && is_written && rename(part, path) == 0)
                return true;
        (void)unlink(part);
        return false;
}

/* Returns whether the next start will find the stamp. systemd and Kubernetes keep the runtime folder during a restart,
 * but Docker and Podman empty a tmpfs. So in a container the copy there counts only once a file has survived: the
 * first failure leaves an expired stamp, and the next start sends the notice. */
static bool stamp_write(const Stamp *stamp, WallTime until)
{
        const bool is_in_state = stamp_file_write(stamp->state_path, until, stamp->arena);
        const bool runtime_survives = !getenv("CLOSEDLOOP_CONTAINER") || access(stamp->runtime_path, F_OK) == 0;
        if (!is_in_state && !runtime_survives) {
                (void)stamp_file_write(stamp->runtime_path, WALL_NONE, stamp->arena);
                return false;
        }
        return stamp_file_write(stamp->runtime_path, until, stamp->arena) || is_in_state;
}

/* ---- the notice -------------------------------------------------------------------------------------------------- */

static const char *host_name(Arena *arena)
{
        char host[HOST_NAME_MAX + 1] = "";
        (void)gethostname(host, sizeof(host) - 1);
        return arena_text(arena, text_from(host)).data;
}

static Text notice_text(const FatalFailure *failure, Arena *arena)
{
        const NoticeRow *row = notice_row(failure->notice);
        const PostgresAccess *postgresql = &failure->started_with->postgresql;
        const char *host = host_name(arena);

        Buffer b = buffer_in(arena);
        buffer_putf(&b, "closedloopd has stopped: %s.\n", row->subject); /* The first line is the subject. */
        if (postgresql->conninfo.data)
                buffer_putf(&b,
                            "Instance \"" TEXT_F "\" on %s sends no alerts until it is running again. Check that "
                            "the other instances are working. ",
                            TEXT_ARG(postgresql->instance), host);
        else
                buffer_putf(&b,
                            "No alerts are sent until it is running again on %s. New responses are kept in "
                            "Kafka. ",
                            host);
        buffer_putf(&b, "The error was: " TEXT_F ". %s ", TEXT_ARG(text_trim(failure->detail)), row->cure);
        buffer_put_literal(&b, "Afterwards, run closedloopctl doctor. This notification is sent at most once a day.");
        return buffer_text(&b);
}

typedef struct Sending {
        Notifier *notifier;
        bool may_have_arrived;
} Sending;

static void on_sent(void *userdata, Delivery *d)
{
        Sending *sending = userdata;
        sending->may_have_arrived |= d->fate.kind == FATE_ACCEPTED || d->fate.is_unknown;
        if (d->fate.kind != FATE_ACCEPTED)
                notice_log(NOTICE_FAILURE_UNREPORTED, about_channel(d->channel),
                           "to \"" TEXT_F "\" on channel \"" TEXT_F "\": %s", TEXT_ARG(d->recipient),
                           TEXT_ARG(d->channel), d->fate.detail);
        direct_notice_continue(sending->notifier, d);
}

/* Returns whether the text may have reached anybody. The service's event loop has ended, so this runs its own. */
static bool operators_notify(const Config *config, TextList operators, Text text)
{
        const MonoTime deadline = mono_add(clock_mono(), span_times(SPAN_SECOND, SEND_SECONDS));
        Sending sending = { 0 };
        sd_event *event = NULL;
        if (sd_event_new(&event) < 0 || notifier_new(event, on_sent, &sending, &sending.notifier) < 0) {
                (void)sd_event_unref(event);
                return false;
        }

        direct_notice_send(sending.notifier, config, operators, text);
        while (notifier_in_flight(sending.notifier) > 0) {
                const Span left = mono_since(deadline, clock_mono());
                if (left.us <= 0 || sd_event_run(event, (uint64_t)left.us) < 0)
                        break;
        }
        if (notifier_in_flight(sending.notifier) > 0) {
                notice_log(NOTICE_FAILURE_UNREPORTED, ABOUT_NOTHING, "no reply within %d seconds", SEND_SECONDS);
                sending.may_have_arrived = true;
        }

        (void)notifier_free(sending.notifier);
        (void)sd_event_unref(event);
        return sending.may_have_arrived;
}

void failure_notice_send(const FatalFailure *failure)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Config *config = failure->config;
        const WallTime now = clock_wall();
        const TextList operators =
                failure->operators.count > 0 ? failure->operators : operators_without_database(config, now, arena);
        if (operators.count == 0)
                return;

        const Stamp stamp = stamp_of(failure->started_with, TEXT(".failure-stamp"), arena);
        if (stamp_file_forbids(stamp.state_path, now, arena) || stamp_file_forbids(stamp.runtime_path, now, arena))
                return;
        if (!stamp_write(&stamp, wall_add(now, SPAN_DAY))) {
                notice_log(NOTICE_FAILURE_UNREPORTED, ABOUT_NOTHING,
                           "neither \"%s\" nor \"%s\" is known to survive a restart, so the daily limit cannot be "
                           "recorded",
                           stamp.state_path, stamp.runtime_path);
                return;
        }

        if (!operators_notify(config, operators, notice_text(failure, arena)))
                (void)stamp_write(&stamp, wall_add(now, span_times(SPAN_MINUTE, RETRY_MINUTES)));
}

/* ---- a long wait for the database -------------------------------------------------------------------------------- */

static bool stamp_exists(const Stamp *stamp)
{
        return access(stamp->state_path, F_OK) == 0 || access(stamp->runtime_path, F_OK) == 0;
}

static Text wait_text(const Config *config, Text error, Arena *arena)
{
        return arena_textf(
                arena,
                "closedloopd cannot start: PostgreSQL is unreachable.\n"
                "Instance \"" TEXT_F "\" on %s has been waiting for its database for at least %d minutes, "
                "and sends no alerts until it can connect. The error is: " TEXT_F ". Check PostgreSQL and "
                "the network. The instance keeps trying, and sends another notification when it has started.",
                TEXT_ARG(config->postgresql.instance), host_name(arena), WAIT_MINUTES, TEXT_ARG(text_trim(error)));
}

void wait_notice_update(WaitNotice *wait, const Config *config, Text error)
{
        const MonoTime now = clock_boot();
        if (wait->due_at.us == 0)
                wait->due_at = mono_add(now, span_times(SPAN_MINUTE, WAIT_MINUTES));
        if (wait->is_sent || mono_before(now, wait->due_at))
                return;

        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Stamp stamp = stamp_of(config, WAIT_STAMP, arena);
        const TextList operators = operators_without_database(config, clock_wall(), arena);
        wait->due_at = mono_add(now, span_times(SPAN_MINUTE, RETRY_MINUTES));
        wait->is_sent = stamp_exists(&stamp) || operators_notify(config, operators, wait_text(config, error, arena));
        if (!wait->is_sent)
                return;
        (void)stamp_file_write(stamp.state_path, WALL_NONE, arena);
        (void)stamp_file_write(stamp.runtime_path, WALL_NONE, arena);
}

Text wait_notice_end(const WaitNotice *wait, const Config *config, Arena *arena)
{
        const Stamp stamp = stamp_of(config, WAIT_STAMP, arena);
        const bool had_state_stamp = unlink(stamp.state_path) == 0;
        const bool had_runtime_stamp = unlink(stamp.runtime_path) == 0;
        const bool was_reported = wait->is_sent || had_state_stamp || had_runtime_stamp;
        if (!was_reported || !config->postgresql.conninfo.data)
                return TEXT_NONE;
        return arena_textf(arena, "resolved: PostgreSQL is reachable again\nInstance \"" TEXT_F "\" on %s has started.",
                           TEXT_ARG(config->postgresql.instance), host_name(arena));
}
