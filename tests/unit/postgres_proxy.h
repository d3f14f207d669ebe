/* postgres_proxy.h - stands between one store and PostgreSQL, and does to a COMMIT what a network may.
 * Owns:    a thread and a port, until the program ends. */
#pragma once

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <unistd.h>

#include "postgres_sample.h"

typedef enum Cut {
        CUT_NOTHING,
        CUT_COMMIT, /* the next one does not arrive */
        CUT_ANSWER, /* its answer does not */
} Cut;

static struct {
        int listener;
        struct sockaddr_in server;
        _Atomic Cut cut;
        atomic_bool stays_down, is_down; /* after the cut; now */
        atomic_bool is_silent;
} proxy;

static void proxy_carry(int client, int server)
{
        struct pollfd ends[] = { { client, POLLIN }, { server, POLLIN } };
        static char bytes[1 << 16];
        for (int i = 0; i < 2; i++)
                (void)setsockopt(ends[i].fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
        while (poll(ends, 2, -1) > 0) {
                const bool is_answer = ends[1].revents != 0;
                const ssize_t count = read(ends[is_answer].fd, bytes, sizeof(bytes));
                if (count <= 0)
                        return;
                const bool is_commit = memmem(bytes, (size_t)count, "COMMIT", sizeof("COMMIT")) != NULL;
                if (is_commit && proxy.cut == (is_answer ? CUT_ANSWER : CUT_COMMIT)) {
                        proxy.cut = CUT_NOTHING;
                        proxy.is_down = proxy.stays_down;
                        return;
                }
                if (!proxy.is_silent && send(ends[!is_answer].fd, bytes, (size_t)count, MSG_NOSIGNAL) != count)
                        return;
        }
}

static void *proxy_run(void *userdata UNUSED)
{
        for (int client; (client = accept(proxy.listener, NULL, NULL)) >= 0; (void)close(client)) {
                int server = socket(AF_INET, SOCK_STREAM, 0);
                if (!proxy.is_down && connect(server, (struct sockaddr *)&proxy.server, sizeof(proxy.server)) == 0)
                        proxy_carry(client, server);
                (void)close(server);
        }
        return NULL;
}

/* Gives its port. */
static int proxy_start(void)
{
        struct sockaddr_in own = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
        pthread_t thread;
        proxy.server = own;
        proxy.server.sin_port = htons((uint16_t)strtol(strstr(postgres_conninfo(), "port=") + strlen("port="), NULL, 10));
        proxy.listener = socket(AF_INET, SOCK_STREAM, 0);
        must(bind(proxy.listener, (struct sockaddr *)&own, sizeof(own)) == 0 && listen(proxy.listener, 8) == 0);
        must(getsockname(proxy.listener, (struct sockaddr *)&own, &(socklen_t){ sizeof(own) }) == 0);
        must(pthread_create(&thread, NULL, proxy_run, NULL) == 0 && pthread_detach(thread) == 0);
        return ntohs(own.sin_port);
}
