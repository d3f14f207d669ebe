#include "multi.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "base/clock.h"

enum {
        READY_MAX = 64, /* sockets served before other event sources get their turn */
        CANCEL_CHECK_MS = 100,
        TIMER_ACCURACY_US = 1000,
};

/* Set in the epoll data, beside the descriptor, while a connection is in libcurl's cache. */
static const uint64_t IDLE_FLAG = UINT64_C(1) << 32;

struct Multi {
        CURLM *handle;
        MultiDone done;
        /* an epoll instance nested in sd-event's, which polls again for every source that it dispatches */
        int epoll;
        /* A socket that libcurl has released, or -1. It stays in epoll for now, because multi_watch_idle() usually
         * follows. */
        int released;
        sd_event_source *sockets, *timer;
        sd_event_source *immediate; /* handles libcurl's timeout of zero, which starts every transfer */
};

static void released_socket_unwatch(Multi *m)
{
        if (m->released >= 0)
                (void)epoll_ctl(m->epoll, EPOLL_CTL_DEL, m->released, NULL);
        m->released = -1;
}

static void multi_socket_process(Multi *m, curl_socket_t fd, int events)
{
        int count;
        (void)curl_multi_socket_action(m->handle, fd, events, &count);
        for (const CURLMsg *message; (message = curl_multi_info_read(m->handle, &count));) {
                char *userdata = NULL;
                must(curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &userdata) == CURLE_OK);
                m->done(userdata, message->data.result);
        }
        released_socket_unwatch(m);
}

static int on_sockets(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata)
{
        struct epoll_event ready[READY_MAX];
        int count = epoll_wait(fd, ready, READY_MAX, 0);
        /* Shut down the idle connections that received data first, before libcurl can reuse them. */
        for (int i = 0; i < count; i++)
                if (ready[i].data.u64 & IDLE_FLAG)
                        (void)shutdown((int)(ready[i].data.u64 & ~IDLE_FLAG), SHUT_RDWR);
        /* An error counts as readable: a complete response may be waiting in front of it. */
        for (int i = 0; i < count; i++)
                if (!(ready[i].data.u64 & IDLE_FLAG))
                        multi_socket_process(userdata, (int)ready[i].data.u64,
                                             (ready[i].events & (EPOLLIN | EPOLLHUP | EPOLLERR) ? CURL_CSELECT_IN : 0) |
                                                     (ready[i].events & EPOLLOUT ? CURL_CSELECT_OUT : 0));
        return 0;
}

static int on_immediate(sd_event_source *source UNUSED, void *userdata)
{
        multi_socket_process(userdata, CURL_SOCKET_TIMEOUT, 0);
        return 0;
}

static int on_timer(sd_event_source *source, uint64_t usec UNUSED, void *userdata)
{
        return on_immediate(source, userdata);
}

/* Updates epoll as libcurl requests. Errors are ignored, so that only the socket's own transfer times out; returning
 * an error would abort all transfers. */
static int socket_watch(CURL *easy UNUSED, curl_socket_t fd, int wanted, void *userdata, void *assigned UNUSED)
{
        Multi *m = userdata;
        uint32_t in = wanted & CURL_POLL_IN ? EPOLLIN : 0, out = wanted & CURL_POLL_OUT ? EPOLLOUT : 0;
        struct epoll_event event = { in | out, { .u64 = (uint64_t)fd } };
        released_socket_unwatch(m);
        if (wanted == CURL_POLL_REMOVE)
                m->released = fd;
        else if (epoll_ctl(m->epoll, EPOLL_CTL_MOD, fd, &event) < 0)
                (void)epoll_ctl(m->epoll, EPOLL_CTL_ADD, fd, &event);
        return 0;
}

/* sd-event fails here only when the loop has finished, and then no timer is needed. */
static int timer_set(CURLM *multi UNUSED, long timeout_ms, void *userdata)
{
        const Multi *m = userdata;
        if (timeout_ms == 0) {
                (void)sd_event_source_set_enabled(m->immediate, SD_EVENT_ONESHOT);
                return 0;
        }
        /* The time is not taken from the loop's cached clock, because libcurl does not renew a timer that fires
         * early. */
        if (timeout_ms > 0)
                (void)sd_event_source_set_time(m->timer,
                                               (uint64_t)(clock_mono().us + (timeout_ms + 1) * INT64_C(1000)));
        (void)sd_event_source_set_enabled(m->timer, timeout_ms > 0 ? SD_EVENT_ONESHOT : SD_EVENT_OFF);
        return 0;
}

void multi_add(Multi *m, CURL *easy, void *userdata)
{
        must(curl_easy_setopt(easy, CURLOPT_PRIVATE, userdata) == CURLE_OK);
        must(curl_multi_add_handle(m->handle, easy) == CURLM_OK);
}

void multi_watch_idle(Multi *m, CURL *easy)
{
        curl_socket_t fd = CURL_SOCKET_BAD;
        if (curl_easy_getinfo(easy, CURLINFO_ACTIVESOCKET, &fd) != CURLE_OK || fd == CURL_SOCKET_BAD)
                return;
        struct epoll_event event = { EPOLLIN | EPOLLONESHOT, { .u64 = IDLE_FLAG | (uint64_t)fd } };
        if (fd != m->released || epoll_ctl(m->epoll, EPOLL_CTL_MOD, fd, &event) < 0)
                (void)epoll_ctl(m->epoll, EPOLL_CTL_ADD, fd, &event); /* EEXIST if another transfer has it already */
        if (fd == m->released)
                m->released = -1;
}

void multi_remove(Multi *m, CURL *easy)
{
        must(curl_multi_remove_handle(m->handle, easy) == CURLM_OK);
        released_socket_unwatch(m);
}

int multi_new(sd_event *event, long connections_max, MultiDone done, Multi **ret)
{
        CLEANUP(multi_freep) Multi *m = calloc(1, sizeof(*m));
        must(m != NULL);
        must(curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK);
        *m = (Multi){ .handle = curl_multi_init(), .done = done, .released = -1 };
        must(m->handle != NULL);
        must(curl_multi_setopt(m->handle, CURLMOPT_SOCKETFUNCTION, socket_watch) == CURLM_OK);
        must(curl_multi_setopt(m->handle, CURLMOPT_SOCKETDATA, m) == CURLM_OK);
        must(curl_multi_setopt(m->handle, CURLMOPT_TIMERFUNCTION, timer_set) == CURLM_OK);
        must(curl_multi_setopt(m->handle, CURLMOPT_TIMERDATA, m) == CURLM_OK);
        must(curl_multi_setopt(m->handle, CURLMOPT_MAXCONNECTS, connections_max) == CURLM_OK);
        m->epoll = epoll_create1(EPOLL_CLOEXEC);
        int r = m->epoll < 0 ? -errno : sd_event_add_io(event, &m->sockets, m->epoll, EPOLLIN, on_sockets, m);
        if (r < 0)
                return r;
        r = sd_event_add_time(event, &m->timer, CLOCK_MONOTONIC, UINT64_MAX, TIMER_ACCURACY_US, on_timer, m);
        if (r < 0)
                return r;
        r = sd_event_add_defer(event, &m->immediate, on_immediate, m);
        if (r < 0)
                return r;
        *ret = steal(m);
        return 0;
}

Multi *multi_free(Multi *m)
{
        if (!m)
                return NULL;
        (void)curl_multi_cleanup(m->handle);
        (void)sd_event_source_disable_unref(m->immediate);
        (void)sd_event_source_disable_unref(m->timer);
        (void)sd_event_source_disable_unref(m->sockets);
        if (m->epoll >= 0)
                (void)close(m->epoll);
        curl_global_cleanup();
        free(m);
        return NULL;
}

CURLcode multi_run_alone(CURL *easy, const atomic_bool *is_cancelled)
{
        CURLM *multi = curl_multi_init();
        int count;
        must(multi != NULL);
        must(curl_multi_add_handle(multi, easy) == CURLM_OK);
        while (!(is_cancelled && atomic_load(is_cancelled)) && curl_multi_perform(multi, &count) == CURLM_OK &&
               count > 0)
                (void)curl_multi_poll(multi, NULL, 0, CANCEL_CHECK_MS, NULL);
        const CURLMsg *end = curl_multi_info_read(multi, &count);
        CURLcode code = end ? end->data.result : CURLE_ABORTED_BY_CALLBACK;
        (void)curl_multi_remove_handle(multi, easy);
        (void)curl_multi_cleanup(multi);
        return code;
}
