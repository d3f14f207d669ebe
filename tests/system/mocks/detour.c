/* detour.c - preloaded into a daemon: what it sends to 127.0.0.1 goes to the same port of the address in DETOUR, where
 * its own wires listen. Brokers say themselves where they are, so no setting could put a proxy before them. */
#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

int connect(int fd, __CONST_SOCKADDR_ARG to, socklen_t bytes)
{
        struct sockaddr_in other;
        const struct sockaddr *address = to.__sockaddr__;
        const char *detour = getenv("DETOUR");
        if (detour && address->sa_family == AF_INET) {
                memcpy(&other, address, sizeof(other));
                if (other.sin_addr.s_addr == htonl(INADDR_LOOPBACK) && inet_pton(AF_INET, detour, &other.sin_addr) == 1)
                        address = (const struct sockaddr *)&other;
        }
        return (int)syscall(SYS_connect, fd, address, bytes);
}
