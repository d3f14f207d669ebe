#include "control/control.h"

#include <errno.h>
#include <grp.h>
#include <poll.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/descriptors.h"
#include "base/hex.h"
#include "base/notice.h"
#include "control/command_line.h"
#include "control/peer.h"

enum {
        REQUEST_BYTES_MAX = 4 << 20,
        READ_BYTES = 65536,
        EXCHANGES_MAX = 64,
        ACCEPTS_MAX = 50, /* in ACCEPT_US */
        GROUPS_MAX = 256
};
static const uint64_t REQUEST_US = 30 * 1000000;
static const uint64_t HURRY_US =
        1000 * 1000; /* for a request, while there are no descriptors for all who may want one */
static const uint64_t STORE_US = 5 * 1000000;
static const uint64_t PROGRESS_US = 500 * 1000;

/* Who cannot be accepted for want of a descriptor stays in the queue: the loop would do nothing else. */
static const uint64_t ACCEPT_US = 100 * 1000;

#define NOBODYS ((gid_t)-1)

typedef struct ControlExchange ControlExchange;

struct Control {
        sd_event *event;
        const Backend *backend;
        const char *path; /* NULL: the socket's file is not ours */
        gid_t group;      /* NOBODYS: none */
        int fd;
        sd_event_source *io;
        Reserve reserve;
        bool is_short; /* of descriptors */
        ControlExchange *exchanges;
        size_t exchange_count;
};

/* A request and its answer. */
struct ControlExchange {
        Control *control;
        ControlExchange *next;
        int fd;
        sd_event_source *io, *timer;
        Arena *arena;
        Buffer in;
        Text reply;          /* what the peer has not taken yet */
        bool is_waiting;     /* for the answer: it must not be freed, and its memory is others' */
        bool wants_progress; /* see peer_ask() */
        Request q;
};

/* ---- who may ---------------------------------------------------------------------------------------------------- */

static bool is_member(int fd, gid_t primary, gid_t wanted)
{
        gid_t groups[GROUPS_MAX];
        socklen_t bytes = sizeof(groups);
        bool is_one = primary == wanted;
        if (getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, groups, &bytes) == 0)
                for (size_t i = 0; i < bytes / sizeof(*groups); i++)
                        is_one = is_one || groups[i] == wanted;
        return is_one;
}

static bool peer_may(const Control *control, int fd, uid_t *ret_user)
{
        struct ucred peer;
        socklen_t len = sizeof(peer);
        if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &len) < 0)
                return false;
        *ret_user = peer.uid;
        return peer.uid == 0 || peer.uid == geteuid() || is_member(fd, peer.gid, control->group);
}

static Text caller_name(uid_t uid, Arena *arena)
{
        const struct passwd *user = getpwuid(uid);
        return user ? arena_text(arena, text_from(user->pw_name)) : arena_textf(arena, "uid %u", uid);
}

/* ---- a request -------------------------------------------------------------------------------------------------- */

static void exchange_free(ControlExchange *x)
{
        ControlExchange **at = &x->control->exchanges;
        while (*at != x)
                at = &(*at)->next;
        *at = x->next;
        x->control->exchange_count--;
        x->io = sd_event_source_disable_unref(x->io);
        x->timer = sd_event_source_disable_unref(x->timer);
        if (x->fd >= 0)
                (void)close(x->fd);
        (void)arena_free(x->arena);
}

static int on_writable(sd_event_source *source, int fd, uint32_t revents, void *userdata);

/* The peer takes its time over the answer: it has as long as it had for the request. */
static bool reply_wait(ControlExchange *x)
{
        if (x->io)
                return true;
        return sd_event_add_io(x->control->event, &x->io, x->fd, EPOLLOUT, on_writable, x) >= 0 &&
               sd_event_source_set_time_relative(x->timer, REQUEST_US) >= 0 &&
               sd_event_source_set_enabled(x->timer, SD_EVENT_ONESHOT) >= 0;
}

static void reply_send(ControlExchange *x)
{
        while (x->reply.len > 0) {
                ssize_t n = send(x->fd, x->reply.data, x->reply.len, MSG_NOSIGNAL | MSG_DONTWAIT);
                if (n < 0 && errno == EAGAIN && reply_wait(x))
                        return;
                if (n <= 0)
                        break;
                x->reply = text_from_offset(x->reply, (size_t)n);
        }
        exchange_free(x);
}

static int on_writable(sd_event_source *source UNUSED, int fd UNUSED, uint32_t revents UNUSED, void *userdata)
{
        reply_send(userdata);
        return 0;
}

/* A connection that takes nothing yet has room for so little. */
static void refuse(int fd, Text answer)
{
        (void)send(fd, answer.data, answer.len, MSG_NOSIGNAL | MSG_DONTWAIT);
        (void)close(fd);
}

/* The store hangs. The request's memory is the turn's, and it may still be done: only its peer is let go. */
static void peer_dismiss(ControlExchange *x)
{
        x->io = sd_event_source_disable_unref(x->io);
        refuse(x->fd,
               TEXT("{\"exit\":75,\"reason\":\"the database has not responded for 5 seconds; see closedloopctl "
                    "status. The request may still be executed. An action with a --key is safe to "
                    "repeat\",\"data\":null}\n"));
        x->fd = -1;
}

static void on_answer(Request *ask)
{
        ControlExchange *x = ask->userdata;
        if (x->fd < 0) {
                exchange_free(x);
                return;
        }
        x->is_waiting = false;
        x->io = sd_event_source_disable_unref(x->io);
        x->reply = command_line_reply(ask, *x->control->backend->config);
        reply_send(x);
}

static bool request_read(ControlExchange *x)
{
        const JsonValue *root;
        size_t count = 0;
        if (json_read_in(x->arena, buffer_text(&x->in), &root) != JSON_FAULT_NONE)
                return request_fail(&x->q, ERROR_MALFORMED, "the request is not JSON");
        const JsonValue *args = json_get(root, TEXT("args"));
        Text *words = arena_array(x->arena, Text, json_count(args) + 1);
        for (JsonWalk walk = json_walk(args); json_next(&walk);)
                words[count++] = json_text(walk.value).data ? json_text(walk.value) : TEXT("");
        x->wants_progress = json_get(root, TEXT("progress")) != NULL;
        x->q.wants_data = !json_is_true(json_get(root, TEXT("is_for_people")));
        Text hex = json_text(json_get(root, TEXT("input")));
        if (hex.len > 0 && !hex_decode(hex, x->arena, &x->q.input))
                return request_fail(&x->q, ERROR_MALFORMED, "the input is not hexadecimal");
        return command_line_read(&x->q, words, count);
}

static void request_start(ControlExchange *x)
{
        x->is_waiting = true;
        const bool is_read = request_read(x);
        x->wants_progress = x->wants_progress && is_read && x->q.command->progress;
        (void)sd_event_source_set_time_relative(x->timer, x->wants_progress ? PROGRESS_US : STORE_US);
        if (is_read)
                command_run(&PRINCIPAL_OF_ADMINISTRATOR, &x->q);
        else
                on_answer(&x->q);
}

static int on_readable(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata)
{
        ControlExchange *x = userdata;
        if (x->is_waiting) { /* the peer says more, or has hung up: sending will show. The memory is the turn's */
                x->io = sd_event_source_disable_unref(x->io);
                return 0;
        }
        ssize_t n = recv(fd, buffer_room(&x->in, READ_BYTES), READ_BYTES, MSG_DONTWAIT);
        if (n < 0 && (errno == EAGAIN || errno == EINTR))
                return 0;
        if (n <= 0 || x->in.len + (size_t)n > REQUEST_BYTES_MAX) {
                exchange_free(x);
                return 0;
        }
        x->in.len += (size_t)n;
        if (x->in.data[x->in.len - 1] == '\n')
                request_start(x);
        return 0;
}

/* A UNIX socket takes so short a line whole or not at all. */
static void progress_send(ControlExchange *x)
{
        char line[32];
        const int len = snprintf(line, sizeof(line), "%zu\n", *x->q.progress);
        (void)send(x->fd, line, (size_t)len, MSG_NOSIGNAL | MSG_DONTWAIT);
        (void)sd_event_source_set_time_relative(x->timer, PROGRESS_US);
        (void)sd_event_source_set_enabled(x->timer, SD_EVENT_ONESHOT);
}

/* Not one that has only shut down its sending side. */
static bool peer_has_left(const void *exchange)
{
        const ControlExchange *x = exchange;
        return x->fd < 0 || poll(&(struct pollfd){ .fd = x->fd }, 1, 0) > 0;
}

/* A long read may take its time, unless the disk hangs: then nothing can interrupt it. */
static void long_read_watch(ControlExchange *x)
{
        NoticeId trouble;
        (void)committer_trouble(x->control->backend->committer, &trouble);
        if (trouble == NOTICE_STORE_HANGS) {
                peer_dismiss(x);
                return;
        }
        (void)sd_event_source_set_time_relative(x->timer, HURRY_US);
        (void)sd_event_source_set_enabled(x->timer, SD_EVENT_ONESHOT);
}

static int on_too_slow(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        ControlExchange *x = userdata;
        if (!x->is_waiting)
                exchange_free(x);
        else if (x->wants_progress && x->q.progress)
                progress_send(x);
        else if (x->q.is_quick && x->fd >= 0)
                peer_dismiss(x);
        else if (x->q.is_long && x->q.run && x->fd >= 0)
                long_read_watch(x);
        return 0;
}

static void exchange_new(Control *control, int fd, uid_t user)
{
        Arena *arena = arena_new(8192);
        ControlExchange *x = arena_new_of(arena, ControlExchange);
        *x = (ControlExchange){ .control = control, .fd = fd, .arena = arena, .in = buffer_in(arena) };
        request_init(&x->q, control->backend, arena, on_answer, x);
        x->q.interface = INTERFACE_CLI;
        x->q.has_left = peer_has_left;
        x->q.client = x;
        x->q.door = TEXT("closedloopctl");
        x->q.caller = caller_name(user, arena);
        x->next = control->exchanges;
        control->exchanges = x;
        control->exchange_count++;
        int r = sd_event_add_io(control->event, &x->io, fd, EPOLLIN, on_readable, x);
        if (r >= 0)
                r = sd_event_add_time_relative(control->event, &x->timer, CLOCK_MONOTONIC,
                                               control->is_short ? HURRY_US : REQUEST_US, 0, on_too_slow, x);
        if (r < 0)
                exchange_free(x);
}

static void peer_take(Control *control, int fd)
{
        uid_t user;
        if (!peer_may(control, fd, &user))
                refuse(fd, TEXT("{\"exit\":77,\"reason\":\"permission denied: only root and members of "
                                "control.group may use this socket. To allow the group " PEER_GROUP ", add this line to "
                                "closedloopd.conf and restart the service:\\n  control = { group = \\\"" PEER_GROUP
                                "\\\"; };\",\"data\":null}\n"));
        else if (control->exchange_count >= EXCHANGES_MAX)
                refuse(fd, TEXT("{\"exit\":75,\"reason\":\"too many requests are waiting for a reply (limit: 64); "
                                "try again "
                                "later\",\"data\":null}\n"));
        else
                exchange_new(control, fd, user);
}

static int on_connection(sd_event_source *source UNUSED, int listening, uint32_t revents UNUSED, void *userdata)
{
        Control *control = userdata;
        reserve_open(&control->reserve);
        int fd = accept4(listening, NULL, NULL, SOCK_CLOEXEC);
        if (fd >= 0)
                peer_take(control, fd);
        control->is_short = !reserve_fill(&control->reserve);
        return 0;
}

/* ---- the socket ------------------------------------------------------------------------------------------------- */

/* A socket file whose daemon is gone is in the way; one that answers belongs to another daemon. What is no socket is
 * somebody's file, and the path a mistake: connecting to it is refused as well. */
static int leftover_remove(const char *path)
{
        struct stat info;
        if (lstat(path, &info) == 0 && !S_ISSOCK(info.st_mode))
                return -ENOTSOCK;
        int fd = peer_connect(path);
        if (fd == -ECONNREFUSED)
                (void)unlink(path);
        if (fd < 0)
                return 0;
        (void)close(fd);
        return -EADDRINUSE;
}

static int socket_open(Control *control)
{
        struct sockaddr_un address;
        int r = peer_address(control->path, &address);
        if (r >= 0)
                r = leftover_remove(control->path);
        if (r < 0)
                return r;
        control->fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        if (control->fd < 0)
                return -errno;
        mode_t before = umask(0117);
        r = bind(control->fd, (const struct sockaddr *)&address, sizeof(address));
        int error = errno;
        (void)umask(before);
        if (r < 0)
                return -error;
        struct stat st;
        bool is_given = control->group == NOBODYS || (stat(control->path, &st) == 0 && st.st_gid == control->group);
        if (!is_given && chown(control->path, (uid_t)-1, control->group) < 0)
                notice_log(NOTICE_CONTROL_GROUP_DENIED, ABOUT_NOTHING, "\"%s\": %s", control->path, strerror(errno));
        return listen(control->fd, 64) < 0 ? -errno : 0;
}

static gid_t group_find(const char *name)
{
        const struct group *group = name ? getgrnam(name) : NULL;
        if (name && !group)
                notice_log(NOTICE_CONTROL_GROUP_UNKNOWN, ABOUT_NOTHING, "\"%s\" (control.group)", name);
        return group ? group->gr_gid : NOBODYS;
}

int control_new(sd_event *event, const Backend *backend, const char *path, const char *group, Control **ret)
{
        CLEANUP(control_freep) Control *control = calloc(1, sizeof(*control));
        must(control != NULL);
        *control = (Control){ .event = event, .backend = backend, .fd = -1, .path = path, .group = group_find(group) };
        int r = socket_open(control);
        if (r < 0) {
                if (r == -EADDRINUSE || control->fd < 0)
                        control->path = NULL;
                return r;
        }
        r = sd_event_add_io(event, &control->io, control->fd, EPOLLIN, on_connection, control);
        if (r >= 0)
                r = sd_event_source_set_ratelimit(control->io, ACCEPT_US, ACCEPTS_MAX);
        if (r < 0)
                return r;
        (void)reserve_fill(&control->reserve);
        *ret = steal(control);
        return 0;
}

Control *control_free(Control *control)
{
        if (!control)
                return NULL;
        while (control->exchanges)
                exchange_free(control->exchanges);
        control->io = sd_event_source_disable_unref(control->io);
        reserve_open(&control->reserve);
        if (control->fd >= 0)
                (void)close(control->fd);
        if (control->path)
                (void)unlink(control->path);
        free(control);
        return NULL;
}
