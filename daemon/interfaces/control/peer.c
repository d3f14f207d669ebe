#include "control/peer.h"

#include <errno.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/buffer.h"
#include "control/progress.h"

enum {
        SILENCE_MS = 5000,  /* after which the daemon is asked whether it is still there */
        PATIENCE_MS = 15000, /* for that answer, and for connecting and sending */
};

int peer_address(const char *path, struct sockaddr_un *ret)
{
        *ret = (struct sockaddr_un){ .sun_family = AF_UNIX };
        if (strlen(path) >= sizeof(ret->sun_path))
                return -ENAMETOOLONG;
        memcpy(ret->sun_path, path, strlen(path));
        return 0;
}

int peer_connect(const char *path)
{
        struct sockaddr_un address;
        int r = peer_address(path, &address);
        if (r < 0)
                return r;
        int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (fd < 0)
                return -errno;
        const struct timeval patience = { PATIENCE_MS / 1000 };
        if (setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof(patience)) == 0 &&
            connect(fd, (const struct sockaddr *)&address, sizeof(address)) == 0)
                return fd;
        r = errno == EAGAIN ? -ETIMEDOUT : -errno;
        (void)close(fd);
        return r;
}

/* Reports the counts that `received` starts with, and returns how many bytes they take. */
static size_t counts_take(Text received)
{
        size_t taken = 0;
        int64_t count;
        Text line;
        while (received.len > 0 && char_is_digit(received.data[0]) && text_split(&received, '\n', &line) &&
               received.data && text_integer(line, &count)) {
                progress_set(count, 0);
                taken += line.len + 1;
        }
        return taken;
}

/* A command may take minutes, so no time limit fits. But a daemon that works rejects an empty request at once. */
static int readable_await(const char *path, int fd)
{
        struct pollfd fds[] = { { fd, POLLIN }, { -1, POLLIN } };
        while (poll(fds, 1, SILENCE_MS) == 0) {
                fds[1].fd = peer_connect(path);
                if (fds[1].fd == -ETIMEDOUT)
                        return -ETIMEDOUT;
                if (fds[1].fd < 0) /* it is shutting down, which also ends this connection */
                        continue;
                (void)send(fds[1].fd, "{}\n", 3, MSG_NOSIGNAL);
                const int ready = poll(fds, COUNT_OF(fds), PATIENCE_MS);
                (void)close(fds[1].fd);
                if (ready == 0)
                        return -ETIMEDOUT;
        }
        return 0;
}

int peer_ask(const char *path, int fd, Text request, Arena *arena, Text *ret)
{
        for (size_t sent = 0; sent < request.len;) {
                ssize_t n = send(fd, request.data + sent, request.len - sent, MSG_NOSIGNAL);
                if (n < 0 && (errno == EPIPE || errno == ECONNRESET))
                        break; /* refused unheard: why is there to be read */
                if (n < 0)
                        return errno == EAGAIN ? -ETIMEDOUT : -errno;
                sent += (size_t)n;
        }
        Buffer b = buffer_in(arena);
        size_t start = 0;
        ssize_t n = 0;
        int r;
        while ((r = readable_await(path, fd)) >= 0 && (n = read(fd, buffer_room(&b, 65536), 65536)) > 0) {
                b.len += (size_t)n;
                start += counts_take(text_from_offset(buffer_text(&b), start));
        }
        *ret = text_from_offset(buffer_text(&b), start);
        return r < 0 ? r : ret->len > 0 ? 0 : n < 0 ? -errno : -EPIPE;
}
