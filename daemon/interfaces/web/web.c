#include "web/web.h"

#include <arpa/inet.h>
#include <errno.h>
#include <microhttpd.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/descriptors.h"
#include "base/memory.h"
#include "identity.h"
#include "request.h"
#include "web/problem.h"
#include "web/quota.h"

enum {
        CONNECTIONS_MAX = 256,            /* more wait in the kernel */
        PLACES_EACH = 128,                /* of these for one address: a hundred people may be behind it */
        WAITING_MAX = 512,                /* requests whose answers come later; of some the clients have gone */
        CONNECTION_BYTES_MAX = 16 * 1024, /* request line and headers; more is refused with 431 */
        SMALL_BODY_BYTES = 256 * 1024,    /* every connection may hold so much */
        BACKLOG = 512,
        /* Between requests, in units of the patience. A load balancer reuses a connection for up to 10 minutes, and
         * answers 502 if we close it just then. */
        IDLE_PATIENCES = 62,
        IDLE_SECONDS = 660, /* the library's own limit, should ours fail to end a connection */
};

static const uint64_t PAUSE_US = 100 * 1000; /* when nobody can be accepted */
static const Span PATIENCE = { 10 * INT64_C(1000000) };
static const Quota QUOTA = { .per_second = 50, .at_once = 500 }; /* of an address: a page and its form are three */
static const Network LOOPBACK[] = { { AF_INET, { 127 }, 8 }, { AF_INET6, { [15] = 1 }, 128 } };

/* However lively it drips, a client has the web's patience for a request, and for taking its answer: the library by
 * itself only ends those that say nothing. */
typedef struct Client {
        Web *web; /* NULL: the place is free */
        int fd;
        bool is_proxy;
        bool is_ended; /* the library has yet to see it */
        Network guest; /* whose request it is; of no family: nobody knows */
        sd_event_source *late;
        MonoTime waits_since;
        bool is_idle;         /* between two requests */
        WebExchange *request; /* NULL: none yet */
} Client;

struct Web {
        const WebRoute *routes, *mounted;
        void *userdata, *mounted_userdata;
        bool (*admits)(void *userdata, const WebRequest *r); /* NULL: every request */
        WebPathMap *path_map;                                /* NULL: paths are routed as they came */
        void *path_map_userdata;
        struct MHD_Daemon *http;
        sd_event *event;
        sd_event_source *io, *timer;
        Span patience;
        uint16_t port;
        bool is_secure;
        bool wants_run; /* without the library saying so: a connection has ended or is resumed */
        Reserve reserve;
        size_t client_count;
        Network proxies[COUNT_OF(LOOPBACK)];
        Client clients[CONNECTIONS_MAX];
        WebExchange *waiting[WAITING_MAX]; /* NULL: there is room for one */
        GuestBook guests;
};

/* ---- answering -------------------------------------------------------------------------------------------------- */

static void on_answered(void *userdata)
{
        (void)arena_free(userdata);
}

static bool header_default(struct MHD_Response *response, const char *name, const char *value)
{
        return MHD_get_response_header(response, name) || MHD_add_response_header(response, name, value) == MHD_YES;
}

static bool headers_add(struct MHD_Response *response, unsigned status, const char *type, const char *const *headers)
{
        bool is_later = status == MHD_HTTP_TOO_MANY_REQUESTS || status == MHD_HTTP_SERVICE_UNAVAILABLE;
        bool is_good = MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, type) == MHD_YES &&
                       MHD_add_response_header(response, "X-Content-Type-Options", "nosniff") == MHD_YES;
        for (; is_good && headers && headers[0]; headers += 2)
                is_good = MHD_add_response_header(response, headers[0], headers[1]) == MHD_YES;
        return is_good && header_default(response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store") &&
               (!is_later || header_default(response, MHD_HTTP_HEADER_RETRY_AFTER, "5"));
}

/* The response holds a reference to the request's arena. NULL: there was no memory for one. */
static void response_queue(WebExchange *r, struct MHD_Response *response, unsigned status, const char *type,
                           const char *const *headers)
{
        r->state = REQUEST_LOST;
        if (!response)
                return;
        (void)arena_ref(r->seen.arena);
        if (headers_add(response, status, type, headers) &&
            MHD_queue_response(r->connection, status, response) == MHD_YES)
                r->state = REQUEST_ANSWERED;
        MHD_destroy_response(response);
}

static void answer(WebExchange *r, unsigned status, const char *type, Text body, const char *const *headers)
{
        struct MHD_Response *response = MHD_create_response_from_buffer_with_free_callback_cls(
                body.len, (char *)(uintptr_t)body.data, on_answered, r->seen.arena);
        response_queue(r, response, status, type, headers);
}

static void refuse(WebExchange *r, unsigned status, const char *words)
{
        const char *allowed = r->route && r->route->takes_posts ? "GET, HEAD, POST" : "GET, HEAD";
        const char *const allow[] = { MHD_HTTP_HEADER_ALLOW, allowed, NULL };
        bool is_problem = r->route && r->route->takes_json;
        Text said = text_from(words);
        if (r->route && r->route->refused && r->state == REQUEST_ACCEPTED)
                r->route->refused(r->userdata, &r->seen, status, said);
        answer(r, status, is_problem ? PROBLEM_TYPE : WEB_PLAIN,
               is_problem ? problem_text(r->seen.arena, status, text_trim(said), TEXT_NONE) : said,
               status == MHD_HTTP_METHOD_NOT_ALLOWED ? allow : NULL);
}

static Client *client_of(struct MHD_Connection *connection)
{
        const union MHD_ConnectionInfo *info = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
        must(info != NULL && info->socket_context != NULL);
        return info->socket_context;
}

/* The time for what comes next begins. */
static void client_wait(Client *client)
{
        const Span patience = span_times(client->web->patience, client->is_idle ? IDLE_PATIENCES : 1);
        client->waits_since = clock_mono();
        (void)sd_event_source_set_time_relative(client->late, (uint64_t)patience.us);
        (void)sd_event_source_set_enabled(client->late, SD_EVENT_ONESHOT);
}

/* The library does not say that it wants to be run for this. */
static void client_resume(Client *client)
{
        Web *web = client->web;
        client_wait(client);
        MHD_resume_connection(client->request->connection);
        web->wants_run = true; /* again, should it be running */
        (void)sd_event_source_set_time_relative(web->timer, 0);
        (void)sd_event_source_set_enabled(web->timer, SD_EVENT_ONESHOT);
}

void web_answer(WebRequest *seen, unsigned status, const char *type, Text body, const char *const *headers)
{
        WebExchange *r = (WebExchange *)seen;
        bool is_late = r->state == REQUEST_WAITS;
        if (r->place)
                *r->place = NULL;
        if (r->state == REQUEST_LEFT) {
                (void)request_free(r);
                return;
        }
        must(is_late || r->state == REQUEST_ASKED);
        answer(r, status, type, body, headers);
        if (is_late)
                client_resume(client_of(r->connection));
}

/* The library does not watch a suspended connection. */
bool web_has_left(const void *request)
{
        const WebExchange *r = request;
        return r->state == REQUEST_LEFT ||
               (r->state == REQUEST_WAITS &&
                poll(&(struct pollfd){ client_of(r->connection)->fd, POLLRDHUP }, 1, 0) > 0);
}

/* ---- streaming -------------------------------------------------------------------------------------------------- */

static ssize_t on_stream_read(void *userdata, uint64_t position UNUSED, char *buffer, size_t room)
{
        WebStream *s = userdata;
        WebExchange *r = (WebExchange *)s->request;
        const size_t bytes = MIN_OF(room, s->piece.len);
        if (s->has_failed)
                return MHD_CONTENT_READER_END_WITH_ERROR;
        client_wait(client_of(r->connection));
        if (bytes > 0) {
                memcpy(buffer, s->piece.data, bytes);
                s->piece = text_from_offset(s->piece, bytes);
        } else if (s->is_last) {
                return MHD_CONTENT_READER_END_OF_STREAM;
        } else if (r->state != REQUEST_PULLS) {
                r->state = REQUEST_PULLS;
                MHD_suspend_connection(r->connection);
                s->pull(s);
        }
        return (ssize_t)bytes;
}

static void on_stream_closed(void *userdata)
{
        WebStream *s = userdata;
        s->closed(s);
        (void)arena_free(s->request->arena);
}

void web_stream_start(WebStream *s, const char *type, const char *const *headers)
{
        WebExchange *r = (WebExchange *)s->request;
        const bool is_late = r->state == REQUEST_WAITS;
        struct MHD_Response *response =
                r->state == REQUEST_LEFT ? NULL
                                         : MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, CONNECTION_BYTES_MAX,
                                                                             on_stream_read, s, on_stream_closed);
        if (!response) {
                s->closed(s);
                web_answer(s->request, MHD_HTTP_SERVICE_UNAVAILABLE, WEB_PLAIN, TEXT(""), NULL);
                return;
        }
        if (r->place)
                *r->place = NULL;
        response_queue(r, response, MHD_HTTP_OK, type, headers);
        if (is_late)
                client_resume(client_of(r->connection));
}

void web_stream_resume(WebStream *s)
{
        WebExchange *r = (WebExchange *)s->request;
        must(r->state == REQUEST_PULLS);
        r->state = REQUEST_ANSWERED;
        client_resume(client_of(r->connection));
}

/* ---- guests ----------------------------------------------------------------------------------------------------- */

static size_t guest_count(const Web *web, const Network *guest, bool only_waiting)
{
        size_t count = 0;
        for (const Client *c = web->clients; c < web->clients + CONNECTIONS_MAX; c++) {
                bool counts = only_waiting ? c->request && c->request->state == REQUEST_WAITS : c->web && !c->is_ended;
                count += counts && network_equal(&c->guest, guest);
        }
        return count;
}

/* How long whoever asks has to wait before they ask again. Behind a proxy it is the one whom that names. */
static Span guest_wait(Client *client, const WebExchange *r)
{
        Web *web = client->web;
        Network named;
        if (client->is_proxy)
                client->guest = network_read(request_forwarded(r), &named) ? guest_of(&named) : (Network){ 0 };
        if (client->guest.family == AF_UNSPEC)
                return SPAN_ZERO;
        if (guest_count(web, &client->guest, true) >= PLACES_EACH)
                return SPAN_SECOND;
        return guest_take(&web->guests, &QUOTA, &client->guest, clock_mono());
}

void web_refund(const WebRequest *r)
{
        const Client *client = client_of(((const WebExchange *)r)->connection);
        if (client->guest.family != AF_UNSPEC)
                guest_refund(&client->web->guests, &QUOTA, &client->guest);
}

static void client_end(Client *client)
{
        client->is_ended = true;
        (void)shutdown(client->fd, SHUT_RDWR);
}

/* Browsers keep connections for later, and some send no request at all: where places run short, the one of them that has
 * been silent the longest ends. */
static void place_clear(Web *web, const Client *newest)
{
        bool is_full = web->client_count == CONNECTIONS_MAX;
        Client *longest = NULL;
        if (!is_full && (newest->guest.family == AF_UNSPEC || guest_count(web, &newest->guest, false) <= PLACES_EACH))
                return;
        for (Client *c = web->clients; c < web->clients + CONNECTIONS_MAX; c++) {
                bool asks = c->request && c->request->state > REQUEST_ACCEPTED;
                if (c->web && !c->is_ended && !asks && c != newest &&
                    (is_full || network_equal(&c->guest, &newest->guest)) &&
                    (!longest || mono_before(c->waits_since, longest->waits_since)))
                        longest = c;
        }
        if (longest)
                client_end(longest);
}

/* ---- requests --------------------------------------------------------------------------------------------------- */

const WebRoute *web_route_find(const Web *web, Text path)
{
        if (web->mounted && text_starts(path, text_from(web->mounted->path)))
                return web->mounted;
        for (const WebRoute *route = web->routes; route->path; route++) {
                Text own = text_from(route->path);
                if (text_ends(own, TEXT("/")) ? text_starts(path, own) : text_equal(path, own))
                        return route;
        }
        return NULL;
}

/* The pages' links are relative, so "/loop" must become "/loop/". */
static void on_missing_slash(void *userdata UNUSED, WebRequest *r)
{
        const Text query = r->query.len > 0 ? arena_join(r->arena, TEXT("?"), r->query) : TEXT_NONE;
        const Text location = arena_join(r->arena, r->path, TEXT("/"), query);
        const char *const headers[] = { MHD_HTTP_HEADER_LOCATION, location.data, NULL };
        web_answer(r, MHD_HTTP_TEMPORARY_REDIRECT, WEB_PLAIN, TEXT(""), headers);
}

/* Sets the request's route, and removes from its path what led there. */
static void request_route(const Web *web, WebExchange *r)
{
        static const WebRoute MISSING_SLASH = { "", true, on_missing_slash };
        const Text path = web->path_map ? web->path_map(web->path_map_userdata, web, r->seen.path) : r->seen.path;
        if (path.len == 0 && r->seen.path.len > 0) {
                r->route = &MISSING_SLASH;
                return;
        }
        r->route = web_route_find(web, path);
        if (r->route && !r->route->is_public && web->admits && !web->admits(web->userdata, &r->seen))
                r->route = NULL;
        r->seen.path = text_from_offset(path, r->route ? strlen(r->route->path) : 0);
}

#define TOO_LATE "This is taking too long. Please try again in a minute.\n"

/* NULL: the store is behind, and more would only wait as well. */
static WebExchange **waiting_place(Web *web)
{
        WebExchange **place = web->waiting;
        while (place < web->waiting + WAITING_MAX && *place)
                place++;
        return place < web->waiting + WAITING_MAX ? place : NULL;
}

/* An answer now ends the connection, which is right for a refusal: what comes next may be the body that was not read. */
static void request_begin(Web *web, WebExchange *r, const char *method)
{
        const char *words = NULL;
        request_read_headers(r);
        request_route(web, r);
        r->seen.is_post = strcmp(method, MHD_HTTP_METHOD_POST) == 0;
        r->seen.is_head = strcmp(method, MHD_HTTP_METHOD_HEAD) == 0;
        r->userdata = web->mounted && r->route == web->mounted ? web->mounted_userdata : web->userdata;
        if (r->route && r->route->body_limit)
                r->body_bytes_max = r->route->body_limit(r->userdata, &r->seen);
        r->state = REQUEST_ACCEPTED;
        unsigned status = request_check(r, method, &words);
        if (guest_wait(client_of(r->connection), r).us > 0)
                refuse(r, MHD_HTTP_TOO_MANY_REQUESTS, "too many requests from your address: the limit is 50 per "
                                                      "second\n");
        else if (status)
                refuse(r, status, words);
}

static void request_end(Web *web, WebExchange *r)
{
        WebExchange **place = waiting_place(web);
        if (r->body_bytes > r->body_bytes_max) {
                refuse(r, MHD_HTTP_CONTENT_TOO_LARGE, request_too_large(r));
                return;
        }
        if (r->is_shed) {
                refuse(r, MHD_HTTP_SERVICE_UNAVAILABLE, "too many large requests at once\n");
                return;
        }
        if (!place) {
                refuse(r, MHD_HTTP_SERVICE_UNAVAILABLE, TOO_LATE);
                return;
        }
        r->seen.body = r->seen.is_post ? buffer_text(&r->body) : TEXT_NONE;
        r->state = REQUEST_ASKED;
        r->seen.route_data = r->route->data;
        r->route->answer(r->userdata, &r->seen);
        if (r->state != REQUEST_ASKED)
                return;
        r->state = REQUEST_WAITS;
        *(r->place = place) = r;
        MHD_suspend_connection(r->connection);
}

/* A body is held before its signature can be checked, so large ones share a budget. One alone always fits. */
static bool upload_fits(const Web *web, const WebExchange *r)
{
        if (r->body.len <= SMALL_BODY_BYTES)
                return true;
        size_t bytes = 0;
        for (const Client *c = web->clients; c < web->clients + CONNECTIONS_MAX; c++)
                bytes += c->request && c->request->body.len > SMALL_BODY_BYTES ? c->request->body.len : 0;
        return bytes == r->body.len || bytes <= (size_t)memory_share(16, 2 << 20, 64 << 20);
}

/* Called with the headers, with each piece of the body, when the request is complete, and again if its answer was lost. */
static enum MHD_Result on_request(void *userdata, struct MHD_Connection *connection, const char *url UNUSED,
                                  const char *method, const char *version UNUSED, const char *upload,
                                  size_t *upload_bytes, void **context UNUSED)
{
        WebExchange *r = client_of(connection)->request;
        if (*upload_bytes > 0) {
                r->is_shed = r->is_shed || !upload_fits(userdata, r);
                request_read(r, (Text){ upload, *upload_bytes });
                *upload_bytes = 0;
        } else if (r->state == REQUEST_NEW) {
                request_begin(userdata, r, method);
        } else if (r->state == REQUEST_ACCEPTED) {
                request_end(userdata, r);
        }
        return r->state == REQUEST_LOST ? MHD_NO : MHD_YES;
}

/* The first line is there. Afterwards the library takes the query apart. */
static void *on_uri(void *userdata UNUSED, const char *uri, struct MHD_Connection *connection)
{
        Client *client = client_of(connection);
        if (client->is_idle) {
                client->is_idle = false;
                client_wait(client);
        }
        return client->request = request_new(connection, uri);
}

/* Paths are compared as they came: "/metrics%00" is not "/metrics". */
static size_t on_unescape(void *userdata UNUSED, struct MHD_Connection *connection UNUSED, char *text)
{
        return strlen(text);
}

/* ---- clients ---------------------------------------------------------------------------------------------------- */

/* Whoever works on it keeps the request; its client has an answer, and soon no place. */
static void request_leave(Client *client)
{
        WebExchange *r = client->request;
        client->request = request_new(r->connection, NULL);
        client->request->route = r->route;
        r->state = REQUEST_LEFT;
        refuse(client->request, MHD_HTTP_SERVICE_UNAVAILABLE, TOO_LATE);
        client_resume(client);
}

/* The library sees the end of the stream and closes. */
static int on_late(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Client *client = userdata;
        if (client->request && client->request->state == REQUEST_WAITS)
                request_leave(client);
        else
                client_end(client);
        return 0;
}

static Client *client_new(Web *web, int fd, const struct sockaddr *address)
{
        const Network from = network_of(address, sizeof(struct sockaddr_in6));
        Client *client = web->clients;
        must(web->client_count < CONNECTIONS_MAX);
        while (client->web)
                client++;
        *client = (Client){ .web = web, .fd = fd, .waits_since = clock_mono() };
        for (size_t i = 0; i < COUNT_OF(web->proxies); i++)
                client->is_proxy = client->is_proxy || network_has(&web->proxies[i], &from);
        if (!client->is_proxy)
                client->guest = guest_of(&from);
        must(sd_event_add_time_relative(web->event, &client->late, CLOCK_MONOTONIC, (uint64_t)web->patience.us, 1000,
                                        on_late, client) >= 0);
        web->client_count++;
        return client;
}

static void client_free(Client *client)
{
        client->web->client_count--;
        client->web->wants_run = true;
        (void)sd_event_source_disable_unref(client->late);
        (void)request_free(client->request); /* the library can lose a connection without a word about its request */
        *client = (Client){ 0 };
}

static void on_connection(void *userdata, struct MHD_Connection *connection, void **client,
                          enum MHD_ConnectionNotificationCode what)
{
        if (what == MHD_CONNECTION_NOTIFY_CLOSED) {
                client_free(*client);
                return;
        }
        /* One after the other: the library has room for one answer. */
        const union MHD_ConnectionInfo *info = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);
        must(info != NULL);
        int fd = info->connect_fd;
        info = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
        must(info != NULL);
        Web *web = userdata;
        Client *guest = *client = client_new(web, fd, info->client_addr);
        place_clear(web, guest);
        /* A handshake costs more than a page, and the loop's time. */
        if (web->is_secure && guest->guest.family != AF_UNSPEC &&
            guest_take(&web->guests, &QUOTA, &guest->guest, clock_mono()).us > 0)
                client_end(guest);
}

/* The answer is out: the time for the next request on this connection begins. */
static void on_completed(void *userdata UNUSED, struct MHD_Connection *connection, void **context UNUSED,
                         enum MHD_RequestTerminationCode why)
{
        Client *client = client_of(connection);
        client->request = request_free(client->request);
        client->is_idle = why == MHD_REQUEST_TERMINATED_COMPLETED_OK;
        if (client->is_idle)
                client_wait(client);
}

/* ---- on the loop ------------------------------------------------------------------------------------------------ */

/* The library's descriptor alone is not enough: it also wants to be run when its timeout has passed, and once more
 * after a connection has ended: only then does it listen again, if it had too many. */
static uint64_t wait_us(const Web *web)
{
        MHD_UNSIGNED_LONG_LONG ms = 0;
        if (web->wants_run)
                return 0;
        return MHD_get_timeout(web->http, &ms) == MHD_YES ? MIN_OF((uint64_t)ms, UINT64_C(3600000)) * 1000 : UINT64_MAX;
}

/* Without a descriptor for its first connection the library would be run again and again, for as long as somebody waits
 * to be accepted: it has the reserve, and if that was not enough, a pause. True: a pause. */
static bool library_run(Web *web)
{
        reserve_open(&web->reserve);
        (void)MHD_run(web->http); /* fails only for want of memory, and then with the connections concerned */
        return !reserve_fill(&web->reserve) && web->client_count == 0;
}

static int web_run(Web *web)
{
        web->wants_run = false;
        bool pauses = library_run(web);
        uint64_t wait = MIN_OF(wait_us(web), pauses ? PAUSE_US : UINT64_MAX);
        (void)sd_event_source_set_enabled(web->io, pauses ? SD_EVENT_OFF : SD_EVENT_ON);
        if (wait == UINT64_MAX)
                return sd_event_source_set_enabled(web->timer, SD_EVENT_OFF);
        int r = sd_event_source_set_time_relative(web->timer, wait);
        return r < 0 ? r : sd_event_source_set_enabled(web->timer, SD_EVENT_ONESHOT);
}

static int on_io(sd_event_source *source UNUSED, int fd UNUSED, uint32_t revents UNUSED, void *userdata)
{
        return web_run(userdata);
}

static int on_timer(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        return web_run(userdata);
}

/* ---- building --------------------------------------------------------------------------------------------------- */

/* Family and port have the same places in both. */
typedef union Address {
        struct sockaddr any;
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
} Address;

static int address_read(Text listen, Address *ret)
{
        const char *colon = listen.len > 0 ? memrchr(listen.data, ':', listen.len) : NULL;
        int64_t port;
        char text[INET6_ADDRSTRLEN] = "";
        if (!colon || !text_integer(text_from_offset(listen, (size_t)(colon - listen.data) + 1), &port) || port < 0 ||
            port > UINT16_MAX)
                return -EINVAL;
        Text host = { listen.data, (size_t)(colon - listen.data) };
        bool is_v6 = host.len >= 2 && host.data[0] == '[' && host.data[host.len - 1] == ']';
        if (is_v6)
                host = (Text){ host.data + 1, host.len - 2 };
        if (host.len >= sizeof(text))
                return -EINVAL;
        memcpy(text, host.data, host.len);
        *ret = (Address){ .v4 = { .sin_family = is_v6 ? AF_INET6 : AF_INET, .sin_port = htons((uint16_t)port) } };
        if (inet_pton(ret->any.sa_family, text, is_v6 ? (void *)&ret->v6.sin6_addr : &ret->v4.sin_addr) != 1)
                return -EINVAL;
        return 0;
}

static int socket_bind(int fd, const Address *address)
{
        socklen_t len = address->any.sa_family == AF_INET6 ? sizeof(address->v6) : sizeof(address->v4);
        int yes = 1;
        if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes)) < 0 || bind(fd, &address->any, len) < 0 ||
            listen(fd, BACKLOG) < 0)
                return -errno;
        return 0;
}

/* A socket of our own: the library would not say why it cannot have one. */
static int socket_listen(const Address *address, uint16_t *ret_port)
{
        int fd = socket(address->any.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        if (fd < 0)
                return -errno;
        Address bound = { 0 };
        socklen_t len = sizeof(bound);
        int r = socket_bind(fd, address);
        if (r >= 0 && getsockname(fd, &bound.any, &len) < 0)
                r = -errno;
        if (r < 0) {
                (void)close(fd);
                return r;
        }
        *ret_port = ntohs(bound.v4.sin_port);
        return fd;
}

/* fd is the library's from here on, also where it fails: it does not say whether it has closed it. */
static int http_start(Web *web, int fd, bool is_v6, bool is_secure)
{
        const struct MHD_OptionItem secure[] = {
                { MHD_OPTION_HTTPS_PRIORITIES, 0, (char *)(uintptr_t) "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2" },
                { MHD_OPTION_HTTPS_CERT_CALLBACK, 0, (void *)identity_give },
                { MHD_OPTION_END, 0, NULL },
        };
        web->http = MHD_start_daemon(
                MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME | (is_v6 ? MHD_USE_IPv6 : MHD_NO_FLAG) |
                        (is_secure ? MHD_USE_TLS : MHD_NO_FLAG),
                web->port, NULL, NULL, on_request, web, MHD_OPTION_LISTEN_SOCKET, fd, MHD_OPTION_CONNECTION_LIMIT,
                (unsigned)CONNECTIONS_MAX, MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)IDLE_SECONDS,
                MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)CONNECTION_BYTES_MAX, MHD_OPTION_STRICT_FOR_CLIENT, 1,
                MHD_OPTION_UNESCAPE_CALLBACK, on_unescape, NULL, MHD_OPTION_URI_LOG_CALLBACK, on_uri, web,
                MHD_OPTION_NOTIFY_CONNECTION, on_connection, web, MHD_OPTION_NOTIFY_COMPLETED, on_completed, web,
                MHD_OPTION_ARRAY, is_secure ? secure : secure + COUNT_OF(secure) - 1, MHD_OPTION_END);
        return web->http ? 0 : -ENOMEM;
}

static int sources_add(Web *web)
{
        const union MHD_DaemonInfo *info = MHD_get_daemon_info(web->http, MHD_DAEMON_INFO_EPOLL_FD);
        if (!info)
                return -EOPNOTSUPP;
        int r = sd_event_add_io(web->event, &web->io, info->epoll_fd, EPOLLIN, on_io, web);
        if (r >= 0)
                r = sd_event_add_time_relative(web->event, &web->timer, CLOCK_MONOTONIC, 0, 1000, on_timer, web);
        if (r < 0)
                return r;
        (void)sd_event_source_set_description(web->io, "web");
        (void)sd_event_source_set_description(web->timer, "web-timeout");
        return 0;
}

int web_new(sd_event *event, Text listen, const Certificate *certificate, const WebRoute *routes,
            void *userdata, Web **ret)
{
        Address address;
        int r = address_read(listen, &address);
        if (r < 0)
                return r;
        CLEANUP(web_freep) Web *web = calloc(1, sizeof(*web));
        must(web != NULL);
        *web = (Web){ .event = event, .routes = routes, .userdata = userdata, .patience = PATIENCE };
        memcpy(web->proxies, LOOPBACK, sizeof(web->proxies));
        int fd = socket_listen(&address, &web->port);
        if (fd < 0)
                return fd;
        web->is_secure = certificate && certificate->chain.data;
        if (web->is_secure)
                identity_show(certificate);
        r = http_start(web, fd, address.any.sa_family == AF_INET6, web->is_secure);
        if (r >= 0)
                r = sources_add(web);
        if (r < 0)
                return r;
        (void)reserve_fill(&web->reserve);
        *ret = steal(web);
        return 0;
}

/* The library does not end while a connection is suspended. */
static void waiting_end(Web *web)
{
        for (const Client *c = web->clients; c < web->clients + CONNECTIONS_MAX; c++)
                if (c->request && c->request->state == REQUEST_PULLS)
                        MHD_resume_connection(c->request->connection);
        for (WebExchange **place = web->waiting; place < web->waiting + WAITING_MAX; place++) {
                if (*place && (*place)->state == REQUEST_WAITS)
                        MHD_resume_connection((*place)->connection); /* which has it still */
                else
                        (void)request_free(*place);
        }
}

Web *web_free(Web *web)
{
        if (!web)
                return NULL;
        web->io = sd_event_source_disable_unref(web->io);
        web->timer = sd_event_source_disable_unref(web->timer);
        waiting_end(web);
        if (web->http)
                MHD_stop_daemon(web->http);
        if (web->is_secure)
                identity_forget();
        reserve_open(&web->reserve);
        free(web);
        return NULL;
}

uint16_t web_port(const Web *web)
{
        return web->port;
}

void web_set_routes(Web *web, const WebRoute *routes, void *userdata)
{
        web->routes = routes;
        web->userdata = userdata;
}

void web_set_gate(Web *web, bool (*admits)(void *userdata, const WebRequest *r))
{
        web->admits = admits;
}

void web_set_path_map(Web *web, WebPathMap *map, void *userdata)
{
        web->path_map = map;
        web->path_map_userdata = userdata;
}

void web_mount(Web *web, const WebRoute *route, void *userdata)
{
        web->mounted = route;
        web->mounted_userdata = userdata;
}

void web_set_patience(Web *web, Span patience)
{
        web->patience = patience;
}

void web_set_proxy(Web *web, const Network *proxy)
{
        web->proxies[0] = *proxy;
        web->proxies[1] = (Network){ 0 };
}

void web_renew(const Web *web, const Certificate *certificate)
{
        if (web->is_secure && certificate->chain.data)
                identity_show(certificate);
}
