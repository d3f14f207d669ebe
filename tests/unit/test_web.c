#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <arpa/inet.h>
#include <cmocka.h>
#include <errno.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "web/web.h"

enum {
        TURNS_MAX = 3000, /* of the loop, until a test gives up */
        ANSWER_BYTES_MAX = 16 << 20,
};

typedef struct Bench {
        Arena *arena;
        sd_event *event;
        Web *web;
        bool is_ready;
        size_t metrics_bytes;
        int metrics_calls;
        WebRequest *unanswered; /* NULL: none */
        int forgotten;
} Bench;

/* ---- a service that has something to say ------------------------------------------------------------------------- */

static void on_alive(void *userdata UNUSED, WebRequest *r)
{
        web_answer(r, 200, WEB_PLAIN, TEXT("ok\n"), NULL);
}

static void on_ready(void *userdata, WebRequest *r)
{
        const Bench *bench = userdata;
        if (bench->is_ready)
                web_answer(r, 200, WEB_PLAIN, TEXT("ok\n"), NULL);
        else
                web_answer(r, 503, WEB_PLAIN, TEXT("kafka: brokers are down\n"), NULL);
}

static void on_metrics(void *userdata, WebRequest *r)
{
        Bench *bench = userdata;
        Buffer b = buffer_in(r->arena);
        bench->metrics_calls++;
        if (bench->metrics_bytes > 0)
                memset(buffer_room(&b, bench->metrics_bytes), 'm', bench->metrics_bytes);
        b.len += bench->metrics_bytes;
        buffer_put_literal(&b, "closedloop_kafka_up 1\n");
        web_answer(r, 200, "text/plain; version=0.0.4; charset=utf-8", buffer_text(&b), NULL);
}

static void put_named(Buffer *b, const char *name, Text value)
{
        if (value.data)
                buffer_putf(b, "%s=[" TEXT_F "]\n", name, TEXT_ARG(value));
}

/* Says what it was asked. */
static void on_case(void *userdata UNUSED, WebRequest *r)
{
        static const char *const fields[] = { "note", "empty", "bare", "zero", "broken", "percent", "none" };
        static const char *const headers[] = { "Cache-Control", "private", "X-Seen", "yes", NULL };
        Buffer b = buffer_in(r->arena);
        put_named(&b, "path", r->path);
        put_named(&b, "query", r->query);
        put_named(&b, "agent", web_header(r, "user-agent"));
        if (r->is_post)
                buffer_putf(&b, "%zu bytes\n", r->body.len);
        for (size_t i = 0; i < COUNT_OF(fields); i++)
                put_named(&b, fields[i], web_field(r, fields[i]));
        web_answer(r, 200, WEB_PLAIN, buffer_text(&b), headers);
}

static void on_later(void *userdata, WebRequest *r)
{
        Bench *bench = userdata;
        assert_null(bench->unanswered);
        bench->unanswered = r;
}

/* As long as the store hangs. */
static void on_never(void *userdata, WebRequest *r UNUSED)
{
        Bench *bench = userdata;
        bench->forgotten++;
}

/* No text of a header may begin another. */
static void on_split(void *userdata UNUSED, WebRequest *r)
{
        static const char *const headers[] = { "Location", "/\r\nSet-Cookie: a=b", NULL };
        web_answer(r, 303, WEB_PLAIN, TEXT(""), headers);
}

static const WebRoute ROUTES[] = {
        { "/healthz", .answer = on_alive },   { "/readyz", .answer = on_ready },
        { "/metrics", .answer = on_metrics }, { "/c/", true, on_case },
        { "/later", true, on_later },         { "/never", .answer = on_never },
        { "/split", .answer = on_split },     { NULL },
};

static int setup(void **state)
{
        static Bench bench;
        bench = (Bench){ .arena = arena_new(4096), .is_ready = true };
        assert_return_code(sd_event_new(&bench.event), 0);
        assert_return_code(web_new(bench.event, TEXT("127.0.0.1:0"), NULL, ROUTES, &bench, &bench.web), 0);
        *state = &bench;
        return 0;
}

static int teardown(void **state)
{
        Bench *bench = *state;
        bench->web = web_free(bench->web);
        bench->event = sd_event_unref(bench->event);
        bench->arena = arena_free(bench->arena);
        return 0;
}

/* ---- clients on raw sockets -------------------------------------------------------------------------------------- */

typedef struct Client {
        int fd;
        Buffer answer;
        bool is_closed;
} Client;

/* host: 1 for 127.0.0.1 */
static void client_connect_from(Bench *bench, Client *client, uint32_t host)
{
        const struct sockaddr_in own = { .sin_family = AF_INET, .sin_addr.s_addr = htonl((127u << 24) + host) };
        struct sockaddr_in address = { .sin_family = AF_INET,
                                       .sin_port = htons(web_port(bench->web)),
                                       .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
        *client = (Client){ .fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), .answer = buffer_in(bench->arena) };
        assert_return_code(client->fd, errno);
        assert_return_code(bind(client->fd, (const struct sockaddr *)&own, sizeof(own)), errno);
        assert_return_code(connect(client->fd, (struct sockaddr *)&address, sizeof(address)), errno);
}

static void client_connect(Bench *bench, Client *client)
{
        client_connect_from(bench, client, 1);
}

static void client_say(Client *client, Text request)
{
        while (request.len > 0) {
                ssize_t n = send(client->fd, request.data, request.len, MSG_NOSIGNAL | MSG_DONTWAIT);
                if (n <= 0)
                        return; /* the server has heard enough */
                request = text_from_offset(request, (size_t)n);
        }
}

static void client_listen(Client *client)
{
        while (!client->is_closed && client->answer.len < ANSWER_BYTES_MAX) {
                ssize_t n = recv(client->fd, buffer_room(&client->answer, 65536), 65536, MSG_DONTWAIT);
                if (n < 0 && errno == EAGAIN)
                        return;
                client->is_closed = n <= 0;
                client->answer.len += n > 0 ? (size_t)n : 0;
        }
}

static void loop_turn(Bench *bench)
{
        assert_return_code(sd_event_run(bench->event, 5000), 0);
}

/* Until the server has closed. */
static Text client_finish(Bench *bench, Client *client)
{
        for (int i = 0; i < TURNS_MAX && !client->is_closed; i++) {
                loop_turn(bench);
                client_listen(client);
        }
        assert_true(client->is_closed);
        (void)close(client->fd);
        return buffer_text(&client->answer);
}

static Text ask(Bench *bench, Text request)
{
        Client client;
        client_connect(bench, &client);
        client_say(&client, request);
        return client_finish(bench, &client);
}

static Text ask_for(Bench *bench, const char *method, const char *path)
{
        return ask(bench,
                   arena_textf(bench->arena, "%s %s HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n", method, path));
}

static size_t count_in(Text text, const char *part)
{
        size_t n = 0, len = strlen(part);
        for (size_t at = 0; at + len <= text.len; at++)
                n += memcmp(text.data + at, part, len) == 0;
        return n;
}

static bool has(Text answer, const char *part)
{
        return count_in(answer, part) > 0;
}

static int status_of(Text answer)
{
        if (!text_starts(answer, TEXT("HTTP/1.1 ")) && !text_starts(answer, TEXT("HTTP/1.0 ")))
                return 0;
        return (answer.data[9] - '0') * 100 + (answer.data[10] - '0') * 10 + (answer.data[11] - '0');
}

static Text body_of(Text answer)
{
        const char *end = memmem(answer.data, answer.len, "\r\n\r\n", 4);
        assert_non_null(end);
        return text_from_offset(answer, (size_t)(end - answer.data) + 4);
}

#define FORM "Content-Type: application/x-www-form-urlencoded\r\n"

/* Until a route has the request. */
static void client_ask(Bench *bench, Client *client, Text request)
{
        client_connect(bench, client);
        client_say(client, request);
        for (int i = 0; i < TURNS_MAX && !bench->unanswered; i++)
                loop_turn(bench);
        assert_non_null(bench->unanswered);
}

static const Text LATER = { "POST /later HTTP/1.1\r\nHost: x\r\n" FORM "Content-Length: 3\r\n\r\na=b",
                            sizeof("POST /later HTTP/1.1\r\nHost: x\r\n" FORM "Content-Length: 3\r\n\r\na=b") - 1 };

static void answer_waiting(Bench *bench, const char *const *headers)
{
        WebRequest *r = bench->unanswered;
        assert_non_null(r);
        bench->unanswered = NULL;
        web_answer(r, 200, WEB_PLAIN, arena_textf(r->arena, "later: " TEXT_F "\n", TEXT_ARG(r->body)), headers);
}

static void is_still_well(Bench *bench)
{
        assert_int_equal(status_of(ask_for(bench, "GET", "/healthz")), 200);
}

/* ---- pages ------------------------------------------------------------------------------------------------------- */

static void healthz_says_ok(void **state)
{
        Text answer = ask_for(*state, "GET", "/healthz");
        assert_int_equal(status_of(answer), 200);
        assert_true(text_is(body_of(answer), "ok\n"));
}

static void readyz_says_what_is_missing_with_503(void **state)
{
        Bench *bench = *state;
        assert_int_equal(status_of(ask_for(bench, "GET", "/readyz")), 200);
        bench->is_ready = false;
        Text answer = ask_for(bench, "GET", "/readyz");
        assert_int_equal(status_of(answer), 503);
        assert_true(text_is(body_of(answer), "kafka: brokers are down\n"));
        assert_int_equal(status_of(ask_for(bench, "GET", "/healthz")), 200);
}

static void metrics_are_prometheus_text(void **state)
{
        Text answer = ask_for(*state, "GET", "/metrics?format=x");
        assert_int_equal(status_of(answer), 200);
        assert_true(has(answer, "Content-Type: text/plain; version=0.0.4; charset=utf-8\r\n"));
        assert_true(text_is(body_of(answer), "closedloop_kafka_up 1\n"));
}

static void every_answer_of_ours_carries_the_security_headers(void **state)
{
        static const char *const asked[][2] = { { "GET", "/healthz" },
                                                { "GET", "/metrics" },
                                                { "HEAD", "/readyz" },
                                                { "GET", "/none" },
                                                { "POST", "/metrics" } };
        for (size_t i = 0; i < COUNT_OF(asked); i++) {
                Text answer = ask_for(*state, asked[i][0], asked[i][1]);
                assert_true(has(answer, "X-Content-Type-Options: nosniff\r\n"));
                assert_true(has(answer, "Cache-Control: no-store\r\n"));
                assert_true(has(answer, "charset=utf-8\r\n"));
        }
}

static void head_is_get_without_the_body(void **state)
{
        Bench *bench = *state;
        bench->metrics_bytes = 1000;
        Text answer = ask_for(bench, "HEAD", "/metrics");
        assert_int_equal(status_of(answer), 200);
        assert_true(has(answer, "Content-Length: 1022\r\n"));
        assert_int_equal(body_of(answer).len, 0);
}

static void a_large_page_arrives_whole(void **state)
{
        Bench *bench = *state;
        bench->metrics_bytes = 4 << 20;
        Text answer = ask_for(bench, "GET", "/metrics");
        assert_int_equal(body_of(answer).len, bench->metrics_bytes + strlen("closedloop_kafka_up 1\n"));
}

static void other_paths_are_not_found(void **state)
{
        static const char *const paths[] = {
                "/",           "/metrics/",  "/Metrics",    "/metrics%00",      "/%6detrics", "//metrics",
                "/../metrics", "/healthz;x", "/healthz%20", "http://x/metrics", "*"
        };
        for (size_t i = 0; i < COUNT_OF(paths); i++)
                assert_int_equal(status_of(ask_for(*state, "GET", paths[i])), 404);
        assert_int_equal(((const Bench *)*state)->metrics_calls, 0);
}

static void other_methods_are_not_allowed(void **state)
{
        static const char *const methods[] = { "POST",  "PUT",     "DELETE", "OPTIONS", "TRACE",
                                               "PATCH", "CONNECT", "BREW",   "get" };
        for (size_t i = 0; i < COUNT_OF(methods); i++) {
                Text answer = ask_for(*state, methods[i], "/metrics");
                assert_int_equal(status_of(answer), 405);
                assert_true(has(answer, "Allow: GET, HEAD\r\n"));
        }
        assert_int_equal(((const Bench *)*state)->metrics_calls, 0);
}

/* ---- connections ------------------------------------------------------------------------------------------------- */

static void a_kept_connection_answers_again(void **state)
{
        Bench *bench = *state;
        Client client;
        client_connect(bench, &client);
        for (size_t round = 1; round <= 5; round++) {
                client_say(&client, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"));
                for (int i = 0; i < TURNS_MAX && count_in(buffer_text(&client.answer), "\r\n\r\nok\n") < round; i++) {
                        loop_turn(bench);
                        client_listen(&client);
                }
                assert_int_equal(count_in(buffer_text(&client.answer), "\r\n\r\nok\n"), round);
        }
        assert_false(client.is_closed);
        (void)close(client.fd);
        is_still_well(bench);
}

static void pipelined_requests_are_answered_in_order(void **state)
{
        Bench *bench = *state;
        Text answer = ask(bench, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"
                                      "GET /none HTTP/1.0\r\nHost: x\r\nConnection: keep-alive\r\n\r\n"));
        assert_int_equal(count_in(answer, "HTTP/1.1 200 OK\r\n"), 1);
        assert_true(text_is(body_of(body_of(answer)), "there is no such page\n"));
        answer = ask(bench, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\nHEAD /metrics HTTP/1.1\r\nHost: x\r\n\r\n"
                                 "GET /readyz HTTP/1.1\r\nHost: x\r\n\r\nGET /metrics HTTP/1.1\r\nHost: "
                                 "x\r\nConnection: close\r\n\r\n"));
        assert_int_equal(count_in(answer, "HTTP/1.1 200 OK\r\n"), 4);
        assert_int_equal(bench->metrics_calls, 2);
        assert_int_equal(count_in(answer, "closedloop_kafka_up 1\n"), 1);
}

static void a_request_in_single_bytes_is_understood(void **state)
{
        Bench *bench = *state;
        Client client;
        client_connect(bench, &client);
        Text request = TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        for (size_t i = 0; i < request.len; i++) {
                client_say(&client, (Text){ request.data + i, 1 });
                assert_return_code(sd_event_run(bench->event, 100), 0);
        }
        assert_int_equal(status_of(client_finish(bench, &client)), 200);
}

static void a_hundred_clients_at_once_are_all_served(void **state)
{
        Bench *bench = *state;
        static Client clients[100];
        for (size_t i = 0; i < COUNT_OF(clients); i++) {
                client_connect(bench, &clients[i]);
                client_say(&clients[i], TEXT("GET /metrics HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
        }
        for (size_t i = 0; i < COUNT_OF(clients); i++)
                assert_int_equal(status_of(client_finish(bench, &clients[i])), 200);
        assert_int_equal(bench->metrics_calls, 100);
}

/* ---- hostile clients --------------------------------------------------------------------------------------------- */

static const Span SHORT = { 60 * 1000 };

static void drip(Bench *bench, Text begun)
{
        Client client;
        client_connect(bench, &client);
        client_say(&client, begun);
        for (int i = 0; i < TURNS_MAX && !client.is_closed; i++) {
                if (i % 4 == 0)
                        client_say(&client, TEXT("a"));
                loop_turn(bench);
                client_listen(&client);
        }
        assert_true(client.is_closed);
        assert_int_equal(status_of(buffer_text(&client.answer)), 0);
        (void)close(client.fd);
        is_still_well(bench);
}

static void a_client_that_drips_is_ended(void **state)
{
        Bench *bench = *state;
        web_set_patience(bench->web, SHORT);
        drip(bench, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\nX: "));
        drip(bench, TEXT("POST /c/ HTTP/1.1\r\nHost: x\r\n" FORM "Content-Length: 60000\r\n\r\na="));
        drip(bench, TEXT("POST /c/ HTTP/1.1\r\nHost: x\r\n" FORM "Transfer-Encoding: chunked\r\n\r\nfff\r\na="));
}

static void a_connection_may_idle_between_requests(void **state)
{
        Bench *bench = *state;
        Client proxy, silent;
        web_set_patience(bench->web, SHORT);
        client_connect(bench, &proxy);
        client_say(&proxy, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"));
        for (int i = 0; i < 2; i++) { /* each lasts as long as the patience */
                client_connect(bench, &silent);
                (void)client_finish(bench, &silent);
        }
        client_say(&proxy, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
        assert_int_equal(count_in(client_finish(bench, &proxy), "HTTP/1.1 200 OK\r\n"), 2);
}

static void silent_clients_cannot_keep_others_out(void **state)
{
        Bench *bench = *state;
        static Client silent[300];
        web_set_patience(bench->web, SHORT);
        for (size_t i = 0; i < COUNT_OF(silent); i++)
                client_connect(bench, &silent[i]);
        is_still_well(bench);
        for (size_t i = 0; i < COUNT_OF(silent); i++)
                (void)client_finish(bench, &silent[i]);
}

static void one_address_leaves_places_for_others(void **state)
{
        Bench *bench = *state;
        static const Network elsewhere = { AF_INET, { 10 }, 8 };
        static Client silent[400];
        Client client;
        size_t open = 0;
        web_set_proxy(bench->web, &elsewhere);
        client_ask(bench, &client, LATER);
        for (size_t i = 0; i < COUNT_OF(silent); i++) {
                client_connect(bench, &silent[i]);
                assert_return_code(sd_event_run(bench->event, 0), 0);
        }
        for (int i = 0; i < TURNS_MAX && sd_event_run(bench->event, 0) > 0; i++)
                ;
        for (size_t i = 0; i < COUNT_OF(silent); i++) {
                client_listen(&silent[i]);
                open += !silent[i].is_closed;
                (void)close(silent[i].fd);
        }
        assert_in_range(open, 100, 128);
        answer_waiting(bench, NULL);
        client_say(&client, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
        assert_int_equal(count_in(client_finish(bench, &client), "HTTP/1.1 200 OK\r\n"), 2);
}

/* Of 700, sent one after the other, how many were answered. */
static size_t ask_often(Bench *bench, const char *headers)
{
        size_t answered = 0;
        Text request =
                arena_textf(bench->arena, "GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n%s\r\n", headers);
        for (int i = 0; i < 700; i++) {
                Text answer = ask(bench, request);
                answered += status_of(answer) == 200;
                assert_true(status_of(answer) == 200 || (status_of(answer) == 429 && has(answer, "Retry-After: ")));
        }
        return answered;
}

static void an_address_behind_the_proxy_asks_only_so_often(void **state)
{
        Bench *bench = *state;
        /* Only what the proxy has added counts, and that stands last. */
        assert_in_range(ask_often(bench, "X-Forwarded-For: 10.0.0.1\r\nX-Forwarded-For: 10.0.0.9, 10.1.1.1\r\n"), 500,
                        699);
        assert_int_equal(status_of(ask(bench, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n"
                                                   "X-Forwarded-For: 10.1.1.1, 10.0.0.1\r\n\r\n"))),
                         200);
        assert_int_equal(ask_often(bench, ""), 700);
        assert_int_equal(ask_often(bench, "X-Forwarded-For: unknown\r\n"), 700);
}

static void a_client_that_does_not_take_its_answer_is_ended(void **state)
{
        Bench *bench = *state;
        Client client;
        bench->metrics_bytes = 12 << 20;
        web_set_patience(bench->web, SHORT);
        client_connect(bench, &client);
        client_say(&client, TEXT("GET /metrics HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
        for (int i = 0; i < 40; i++)
                loop_turn(bench);
        assert_true(client_finish(bench, &client).len < bench->metrics_bytes);
        is_still_well(bench);
}

static void a_client_that_leaves_half_way_does_no_harm(void **state)
{
        Bench *bench = *state;
        bench->metrics_bytes = 4 << 20;
        for (int round = 0; round < 20; round++) {
                Client client;
                struct linger reset = { .l_onoff = 1, .l_linger = 0 };
                client_connect(bench, &client);
                client_say(&client, round % 2 ? TEXT("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n") : TEXT("GET /metr"));
                for (int i = 0; i < round; i++)
                        assert_return_code(sd_event_run(bench->event, 0), 0);
                (void)setsockopt(client.fd, SOL_SOCKET, SO_LINGER, &reset, sizeof(reset));
                (void)close(client.fd);
        }
        bench->metrics_bytes = 0;
        is_still_well(bench);
}

static void a_body_is_refused_and_ends_the_connection(void **state)
{
        static const char *const requests[] = {
                "GET /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nhello",
                "GET /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 1073741824\r\n\r\nhello",
                "GET /metrics HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
                "HEAD /healthz HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\nExpect: 100-continue\r\n\r\n",
                ("GET /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"
                 "GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n"),
        };
        for (size_t i = 0; i < COUNT_OF(requests); i++) {
                Text answer = ask(*state, text_from(requests[i]));
                assert_in_set((uintmax_t)status_of(answer), ((const uintmax_t[]){ 400, 413 }), 2);
                assert_int_equal(count_in(answer, "HTTP/1.1 "), 1);
        }
        assert_int_equal(((const Bench *)*state)->metrics_calls, 0);
}

static void an_empty_body_is_none(void **state)
{
        Text answer =
                ask(*state, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"));
        assert_int_equal(status_of(answer), 200);
}

static void headers_that_may_stand_once_are_refused_twice(void **state)
{
        static const char *const twice[] = {
                "Host: x\r\nhost: y\r\n",
                "Host: x\r\nContent-Length: 0\r\ncontent-length: 0\r\n",
                "Host: x\r\nContent-Length: 0\r\nContent-Length: 40\r\n",
                "Host: x\r\nTransfer-Encoding: chunked\r\nTransfer-Encoding: identity\r\n",
        };
        for (size_t i = 0; i < COUNT_OF(twice); i++) {
                Text answer = ask(*state,
                                  arena_textf(((const Bench *)*state)->arena,
                                              "GET /healthz HTTP/1.1\r\n%s\r\nGET /metrics HTTP/1.1\r\nHost: x\r\n\r\n",
                                              twice[i]));
                assert_int_equal(status_of(answer), 400);
                assert_int_equal(count_in(answer, "HTTP/1.1 "), 1);
        }
        assert_int_equal(((const Bench *)*state)->metrics_calls, 0);
}

static void a_space_before_the_colon_of_a_header_hides_nothing(void **state)
{
        static const char *const hidden[] = { "Content-Length : 35", "Content-Length\t: 35",
                                              "Transfer-Encoding : chunked" };
        for (size_t i = 0; i < COUNT_OF(hidden); i++) {
                Text answer = ask(*state, arena_textf(((const Bench *)*state)->arena,
                                                      "GET /healthz HTTP/1.1\r\nHost: x\r\n%s\r\n\r\n"
                                                      "GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n",
                                                      hidden[i]));
                assert_int_equal(status_of(answer), 400);
                assert_int_equal(count_in(answer, "HTTP/1.1 "), 1);
        }
        assert_int_equal(((const Bench *)*state)->metrics_calls, 0);
}

static void a_request_without_a_host_is_refused(void **state)
{
        assert_int_equal(status_of(ask(*state, TEXT("GET /healthz HTTP/1.1\r\n\r\n"))), 400);
}

static Text with_header_of(Bench *bench, size_t bytes, bool in_many)
{
        Buffer b = buffer_in(bench->arena);
        buffer_put_literal(&b, "GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX: ");
        for (size_t i = 0; i < bytes; i++)
                buffer_put(&b, in_many && i % 8 == 7 ? TEXT("\r\nX: ") : TEXT("a"));
        buffer_put_literal(&b, "\r\n\r\n");
        return buffer_text(&b);
}

static void huge_headers_are_refused_and_ordinary_ones_are_not(void **state)
{
        Bench *bench = *state;
        assert_int_equal(status_of(ask(bench, with_header_of(bench, 4000, false))), 200);
        static const size_t sizes[] = { 17000, 100000, 2000000 };
        for (size_t i = 0; i < COUNT_OF(sizes);
             i++) { /* where more is sent than was read, a reset may take the answer away */
                int one = status_of(ask(bench, with_header_of(bench, sizes[i], false)));
                int many = status_of(ask(bench, with_header_of(bench, sizes[i], true)));
                assert_true((one == 0 || (one >= 400 && one < 500)) && (many == 0 || (many >= 400 && many < 500)));
                is_still_well(bench);
        }
}

static void what_is_no_http_is_refused(void **state)
{
        static const char *const requests[] = {
                "\r\n\r\n\r\n\r\n\x16\x03\x01\x02\r\n\r\n",
                "GET\r\n\r\n",
                "GET /healthz\r\n\r\n",
                "GET /healthz HTTP/9.9\r\nHost: x\r\n\r\n",
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
                "GET /healthz HTTP/1.1\r\nno colon\r\nHost: x\r\n\r\n",
                "GET /healthz HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n",
                "GET /healthz HTTP/1.1\r\nHost: x\r\nContent-Length: 99999999999999999999999\r\n\r\n",
        };
        Bench *bench = *state;
        web_set_patience(bench->web, SHORT);
        for (size_t i = 0; i < COUNT_OF(requests); i++) {
                assert_int_not_equal(status_of(ask(bench, text_from(requests[i]))), 200);
                is_still_well(bench);
        }
}

/* ---- forms ------------------------------------------------------------------------------------------------------- */

/* headers: each with its line end. */
static Text post(Bench *bench, const char *path, const char *headers, Text body)
{
        return ask(bench, arena_textf(bench->arena,
                                      "POST %s HTTP/1.1\r\nHost: x\r\nConnection: close\r\n%s"
                                      "Content-Length: %zu\r\n\r\n" TEXT_F,
                                      path, headers, body.len, TEXT_ARG(body)));
}

static Text post_chunks(Bench *bench, size_t count, size_t bytes)
{
        Buffer b = buffer_in(bench->arena);
        buffer_put_literal(&b, "POST /c/ HTTP/1.1\r\nHost: x\r\nConnection: close\r\n" FORM
                               "Transfer-Encoding: chunked\r\n\r\n");
        for (size_t i = 0; i < count; i++) {
                buffer_putf(&b, "%zx\r\n", bytes);
                memset(buffer_room(&b, bytes), 'a', bytes);
                b.len += bytes;
                buffer_put_literal(&b, "\r\n");
        }
        buffer_put_literal(&b, "0\r\n\r\n");
        return ask(bench, buffer_text(&b));
}

static void a_prefix_route_sees_what_stands_behind_it_as_it_came(void **state)
{
        assert_true(text_is(body_of(ask_for(*state, "GET", "/c/")), "path=[]\n"));
        assert_true(
                text_is(body_of(ask_for(*state, "GET", "/c/a%2Fb/c?x=%31&y?")), "path=[a%2Fb/c]\nquery=[x=%31&y?]\n"));
        assert_true(text_is(body_of(ask_for(*state, "GET", "/c/a?")), "path=[a]\nquery=[]\n"));
        assert_int_equal(status_of(ask_for(*state, "GET", "/c")), 404);
}

static void headers_are_seen_and_added(void **state)
{
        Text answer = ask(*state, TEXT("GET /c/ HTTP/1.1\r\nHost: x\r\nConnection: close\r\nUser-Agent: me\r\n\r\n"));
        assert_true(text_is(body_of(answer), "path=[]\nagent=[me]\n"));
        assert_true(has(answer, "X-Seen: yes\r\n"));
        assert_true(has(answer, "Cache-Control: private\r\n"));
        assert_false(has(answer, "no-store"));
}

static void a_header_cannot_begin_another(void **state)
{
        assert_int_equal(ask_for(*state, "GET", "/split").len, 0);
        is_still_well(*state);
}

static void fields_of_a_form_are_decoded(void **state)
{
        Text answer =
                post(*state, "/c/7", FORM,
                     TEXT("note=caf%C3%A9+%2B1%0D%0A%26&empty=&bare&zero=a%00b&broken=%ff&percent=100%&note=second"));
        assert_true(text_is(body_of(answer), "path=[7]\n87 bytes\nnote=[caf\xc3\xa9 +1\r\n&]\nempty=[]\nbare=[]\n"
                                             "percent=[100%]\n"));
        answer = post(*state, "/c/", "Content-Type: Application/X-WWW-Form-Urlencoded ; charset=utf-8\r\n",
                      TEXT("%6eote=a"));
        assert_true(text_is(body_of(answer), "path=[]\n8 bytes\n"));
}

static void a_body_has_at_most_so_many_bytes(void **state)
{
        Bench *bench = *state;
        Text most = { arena_alloc(bench->arena, WEB_BODY_BYTES_MAX), WEB_BODY_BYTES_MAX };
        memset((char *)(uintptr_t)most.data, 'a', most.len);
        assert_true(has(post(bench, "/c/", FORM, most), "\n65536 bytes\n"));
        assert_true(has(post_chunks(bench, 64, 1024), "\n65536 bytes\n"));
        assert_int_equal(status_of(post_chunks(bench, 65, 1024)), 413);
        assert_int_equal(status_of(post_chunks(bench, 1, 300000)), 413);
        assert_int_equal(status_of(post_chunks(bench, 1, 8 << 20)), 0); /* nobody hears that out */
        /* Refused before it is read. */
        Text answer = ask(bench, TEXT("POST /c/ HTTP/1.1\r\nHost: x\r\n" FORM "Content-Length: 65537\r\n\r\n"));
        assert_int_equal(status_of(answer), 413);
}

/* Who reads a length in another way than a proxy in front would answer what another person's request begins with. */
static void no_length_hides_another_request(void **state)
{
#define HIDDEN "GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n"
#define CHUNKED "Transfer-Encoding: chunked\r\n\r\n"
        static const char *const rest[] = {
                "Content-Length: +3\r\n\r\na=b" HIDDEN,
                "Content-Length: 0x3\r\n\r\na=b" HIDDEN,
                "Content-Length: 3, 3\r\n\r\na=b" HIDDEN,
                "Content-Length: 3\r\n 0\r\n\r\na=b" HIDDEN,
                "Content-Length:\r\n\r\n" HIDDEN,
                "Transfer-Encoding: chunked, chunked\r\n\r\n0\r\n\r\n" HIDDEN,
                "Transfer-Encoding: \vchunked\r\n\r\n0\r\n\r\n" HIDDEN,
                CHUNKED "zz\r\n\r\n0\r\n\r\n" HIDDEN,
                CHUNKED "-3\r\na=b\r\n0\r\n\r\n" HIDDEN,
                CHUNKED "0x3\r\na=b\r\n0\r\n\r\n" HIDDEN,
                CHUNKED "fffffffffffffffffffff\r\na=b\r\n0\r\n\r\n" HIDDEN,
                CHUNKED "3\r\na=bc\r\n0\r\n\r\n" HIDDEN,
                CHUNKED "\r\n0\r\n\r\n" HIDDEN,
        };
        Bench *bench = *state;
        web_set_patience(bench->web, SHORT);
        for (size_t i = 0; i < COUNT_OF(rest); i++) {
                (void)ask(bench, arena_textf(bench->arena, "POST /c/ HTTP/1.1\r\nHost: x\r\n" FORM "%s", rest[i]));
                if (bench->metrics_calls > 0)
                        fail_msg("answered what stands behind \"%s\"", rest[i]);
        }
        is_still_well(bench);
}

static void a_post_is_refused_for_a_reason(void **state)
{
        static const struct {
                const char *path, *headers;
                int status;
        } posts[] = {
                { "/c/", "", 415 },
                { "/c/", "Content-Type: text/plain\r\n", 415 },
                { "/c/", "Content-Type: multipart/form-data; boundary=a\r\n", 415 },
                { "/c/", FORM "Sec-Fetch-Site: cross-site\r\n", 403 },
                { "/c/", FORM "Sec-Fetch-Site: same-origin\r\n", 200 },
                { "/c/", FORM "Transfer-Encoding: chunked\r\n", 400 },
                { "/c/", FORM "Content-Length: 3\r\n", 400 },
                { "/healthz", FORM, 405 },
                { "/none", FORM, 404 },
        };
        for (size_t i = 0; i < COUNT_OF(posts); i++) {
                Text answer = post(*state, posts[i].path, posts[i].headers, TEXT("a=b"));
                assert_int_equal(status_of(answer), posts[i].status);
                assert_int_equal(count_in(answer, "HTTP/1.1 "), 1);
        }
        Text answer = ask(*state, TEXT("POST /c/ HTTP/1.1\r\nHost: x\r\n" FORM "Transfer-Encoding: gzip\r\n\r\n"));
        assert_int_equal(status_of(answer), 400);
}

static void a_route_for_posts_is_also_read(void **state)
{
        assert_int_equal(status_of(ask_for(*state, "HEAD", "/c/")), 200);
        Text answer = ask_for(*state, "PUT", "/c/");
        assert_int_equal(status_of(answer), 405);
        assert_true(has(answer, "Allow: GET, HEAD, POST\r\n"));
        answer = ask(*state, TEXT("GET /c/ HTTP/1.1\r\nHost: x\r\n" FORM "Content-Length: 3\r\n\r\na=b"));
        assert_int_equal(status_of(answer), 413);
}

/* ---- answers that come later ------------------------------------------------------------------------------------- */

static int on_time(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        answer_waiting(userdata, NULL);
        return 0;
}

static void an_answer_may_come_later(void **state)
{
        Bench *bench = *state;
        Client client;
        client_ask(bench, &client, LATER);
        is_still_well(bench); /* meanwhile */
        assert_return_code(sd_event_add_time_relative(bench->event, NULL, CLOCK_MONOTONIC, 1000, 1, on_time, bench), 0);
        for (int i = 0; i < TURNS_MAX && !has(buffer_text(&client.answer), "later: a=b\n"); i++) {
                loop_turn(bench);
                client_listen(&client);
        }
        client_say(&client, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
        assert_int_equal(count_in(client_finish(bench, &client), "HTTP/1.1 200 OK\r\n"), 2);
}

static void the_loop_rests_while_an_answer_is_awaited(void **state)
{
        Bench *bench = *state;
        Client client;
        client_ask(bench, &client, LATER);
        for (int i = 0; i < 10; i++)
                assert_return_code(sd_event_run(bench->event, 0), 0);
        assert_int_equal(sd_event_run(bench->event, 1000), 0);
        (void)close(client.fd);
}

static void late_answers_keep_the_order_of_pipelined_requests(void **state)
{
        Bench *bench = *state;
        Client client;
        client_ask(bench, &client,
                   TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\nGET /later HTTP/1.1\r\nHost: x\r\n\r\n"
                        "HEAD /later HTTP/1.1\r\nHost: x\r\n\r\nGET /metrics HTTP/1.1\r\nHost: x\r\nConnection: "
                        "close\r\n\r\n"));
        answer_waiting(bench, NULL);
        for (int i = 0; i < TURNS_MAX && !bench->unanswered; i++)
                loop_turn(bench);
        assert_int_equal(bench->metrics_calls, 0);
        answer_waiting(bench, NULL);
        Text answer = client_finish(bench, &client);
        assert_int_equal(count_in(answer, "HTTP/1.1 200 OK\r\n"), 4);
        assert_int_equal(count_in(answer, "\r\n\r\nlater: \n"), 1);
        assert_true(text_ends(answer, TEXT("closedloop_kafka_up 1\n")));
}

static void a_client_that_leaves_before_its_answer_does_no_harm(void **state)
{
        Bench *bench = *state;
        for (int round = 0; round < 4; round++) {
                Client client;
                struct linger reset = { .l_onoff = round % 2, .l_linger = 0 };
                client_ask(bench, &client, LATER);
                (void)setsockopt(client.fd, SOL_SOCKET, SO_LINGER, &reset, sizeof(reset));
                (void)close(client.fd);
                is_still_well(bench);
                answer_waiting(bench, NULL);
                is_still_well(bench);
        }
}

static void who_waits_too_long_for_an_answer_is_told_to_try_again(void **state)
{
        Bench *bench = *state;
        Client client;
        web_set_patience(bench->web, SHORT);
        client_ask(bench, &client, LATER);
        Text answer = client_finish(bench, &client);
        assert_int_equal(status_of(answer), 503);
        assert_true(has(answer, "Retry-After: "));
        assert_true(text_is(bench->unanswered->body, "a=b"));
        assert_true(text_is(web_header(bench->unanswered, "host"), "x"));
        answer_waiting(bench, NULL);
        is_still_well(bench);
}

static void of_a_store_that_hangs_only_so_much_is_asked(void **state)
{
        Bench *bench = *state;
        web_set_patience(bench->web, SHORT);
        int refused = 0;
        for (int round = 0; round < 6; round++) {
                static Client clients[100];
                for (size_t i = 0; i < COUNT_OF(clients); i++) {
                        client_connect(bench, &clients[i]);
                        client_say(&clients[i], TEXT("GET /never HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
                }
                for (size_t i = 0; i < COUNT_OF(clients); i++)
                        refused += status_of(client_finish(bench, &clients[i])) == 503;
        }
        assert_int_equal(refused, 600);
        assert_int_equal(bench->forgotten, 512);
}

static void a_late_answer_that_cannot_be_sent_ends_the_connection(void **state)
{
        static const char *const headers[] = { "Location", "/\n", NULL };
        Bench *bench = *state;
        Client client;
        client_ask(bench, &client, LATER);
        answer_waiting(bench, headers);
        assert_int_equal(client_finish(bench, &client).len, 0);
        is_still_well(bench);
}

static void stopping_frees_what_is_not_answered(void **state)
{
        Bench *bench = *state;
        Client client;
        client_ask(bench, &client, LATER);
        bench->web = web_free(bench->web);
        client_listen(&client);
        assert_true(client.is_closed);
        assert_int_equal(client.answer.len, 0);
        (void)close(client.fd);
}

/* ---- listening --------------------------------------------------------------------------------------------------- */

static int listen_on(Bench *bench, Text listen)
{
        CLEANUP(web_freep) Web *web = NULL;
        return web_new(bench->event, listen, NULL, ROUTES, bench, &web);
}

static void any_address_is_listened_on(void **state)
{
        assert_int_equal(listen_on(*state, TEXT("127.8.9.10:0")), 0);
        assert_int_equal(listen_on(*state, TEXT("0.0.0.0:0")), 0);
}

static void ipv6_loopback_serves_where_the_machine_has_it(void **state)
{
        Bench *bench = *state;
        CLEANUP(web_freep) Web *web = NULL;
        int r = web_new(bench->event, TEXT("[::1]:0"), NULL, ROUTES, bench, &web);
        if (r < 0)
                assert_true(r == -EADDRNOTAVAIL || r == -EAFNOSUPPORT);
        else
                assert_int_not_equal(web_port(web), 0);
}

static void what_is_no_address_and_port_is_invalid(void **state)
{
        static const char *const wrong[] = { "",
                                             "127.0.0.1",
                                             ":80",
                                             "127.0.0.1:",
                                             "127.0.0.1:65536",
                                             "127.0.0.1:-1",
                                             "127.0.0.1:8o",
                                             "localhost:80",
                                             "[::1]",
                                             "[::1]80",
                                             "::1:80",
                                             "[127.0.0.1]:80",
                                             "[]:80",
                                             "127.0.0.1 :80",
                                             "127.1:80" };
        for (size_t i = 0; i < COUNT_OF(wrong); i++)
                assert_int_equal(listen_on(*state, text_from(wrong[i])), -EINVAL);
        assert_int_equal(listen_on(*state, TEXT_NONE), -EINVAL);
}

static void a_port_in_use_is_said_to_be(void **state)
{
        Bench *bench = *state;
        Text listen = arena_textf(bench->arena, "127.0.0.1:%u", web_port(bench->web));
        assert_int_equal(listen_on(bench, listen), -EADDRINUSE);
}

static void stopping_ends_the_connections(void **state)
{
        Bench *bench = *state;
        Client client;
        client_connect(bench, &client);
        client_say(&client, TEXT("GET /healthz HTTP/1.1\r\nHost: x\r\n"));
        loop_turn(bench);
        bench->web = web_free(bench->web);
        client_listen(&client);
        assert_true(client.is_closed);
        (void)close(client.fd);
}

int main(void)
{
#define WITH_BENCH(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
        const struct CMUnitTest tests[] = {
                WITH_BENCH(healthz_says_ok),
                WITH_BENCH(readyz_says_what_is_missing_with_503),
                WITH_BENCH(metrics_are_prometheus_text),
                WITH_BENCH(every_answer_of_ours_carries_the_security_headers),
                WITH_BENCH(head_is_get_without_the_body),
                WITH_BENCH(a_large_page_arrives_whole),
                WITH_BENCH(other_paths_are_not_found),
                WITH_BENCH(other_methods_are_not_allowed),
                WITH_BENCH(a_kept_connection_answers_again),
                WITH_BENCH(pipelined_requests_are_answered_in_order),
                WITH_BENCH(a_request_in_single_bytes_is_understood),
                WITH_BENCH(a_hundred_clients_at_once_are_all_served),
                WITH_BENCH(a_client_that_drips_is_ended),
                WITH_BENCH(a_connection_may_idle_between_requests),
                WITH_BENCH(silent_clients_cannot_keep_others_out),
                WITH_BENCH(one_address_leaves_places_for_others),
                WITH_BENCH(an_address_behind_the_proxy_asks_only_so_often),
                WITH_BENCH(a_client_that_does_not_take_its_answer_is_ended),
                WITH_BENCH(a_client_that_leaves_half_way_does_no_harm),
                WITH_BENCH(a_body_is_refused_and_ends_the_connection),
                WITH_BENCH(an_empty_body_is_none),
                WITH_BENCH(headers_that_may_stand_once_are_refused_twice),
                WITH_BENCH(a_space_before_the_colon_of_a_header_hides_nothing),
                WITH_BENCH(a_request_without_a_host_is_refused),
                WITH_BENCH(huge_headers_are_refused_and_ordinary_ones_are_not),
                WITH_BENCH(what_is_no_http_is_refused),
                WITH_BENCH(a_prefix_route_sees_what_stands_behind_it_as_it_came),
                WITH_BENCH(headers_are_seen_and_added),
                WITH_BENCH(a_header_cannot_begin_another),
                WITH_BENCH(fields_of_a_form_are_decoded),
                WITH_BENCH(a_body_has_at_most_so_many_bytes),
                WITH_BENCH(no_length_hides_another_request),
                WITH_BENCH(a_post_is_refused_for_a_reason),
                WITH_BENCH(a_route_for_posts_is_also_read),
                WITH_BENCH(an_answer_may_come_later),
                WITH_BENCH(the_loop_rests_while_an_answer_is_awaited),
                WITH_BENCH(late_answers_keep_the_order_of_pipelined_requests),
                WITH_BENCH(a_client_that_leaves_before_its_answer_does_no_harm),
                WITH_BENCH(who_waits_too_long_for_an_answer_is_told_to_try_again),
                WITH_BENCH(of_a_store_that_hangs_only_so_much_is_asked),
                WITH_BENCH(a_late_answer_that_cannot_be_sent_ends_the_connection),
                WITH_BENCH(stopping_frees_what_is_not_answered),
                WITH_BENCH(any_address_is_listened_on),
                WITH_BENCH(ipv6_loopback_serves_where_the_machine_has_it),
                WITH_BENCH(what_is_no_address_and_port_is_invalid),
                WITH_BENCH(a_port_in_use_is_said_to_be),
                WITH_BENCH(stopping_ends_the_connections),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
