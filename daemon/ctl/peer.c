#include "peer.h"

#include <errno.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/buffer.h"
#include "progress.h"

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
        if (connect(fd, (const struct sockaddr *)&address, sizeof(address)) == 0)
                return fd;
        r = -errno;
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

int peer_ask(int fd, Text request, Arena *arena, Text *ret)
{
        for (size_t sent = 0; sent < request.len;) {
                ssize_t n = send(fd, request.data + sent, request.len - sent, MSG_NOSIGNAL);
                if (n < 0 && (errno == EPIPE || errno == ECONNRESET))
                        break; /* refused unheard: why is there to be read */
                if (n < 0)
                        return -errno;
                sent += (size_t)n;
        }
        Buffer b = buffer_in(arena);
        size_t start = 0;
        ssize_t n;
        while ((n = read(fd, buffer_room(&b, 65536), 65536)) > 0) {
                b.len += (size_t)n;
                start += counts_take(text_from_offset(buffer_text(&b), start));
        }
        *ret = text_from_offset(buffer_text(&b), start);
        return ret->len > 0 ? 0 : n < 0 ? -errno : -EPIPE;
}
