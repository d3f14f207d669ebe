#include "websocket.h"

#include <curl/curl.h>
#include <openssl/rand.h>
#include <openssl/sha.h>
#include <poll.h>
#include <stdlib.h>
#include <wslay/wslay.h>

#include "base/base64.h"
#include "base/clock.h"
#include "deliver/address.h"
#include "deliver/proxy.h"

enum {
        HANDSHAKE_SECONDS_MAX = 30,
        CANCEL_CHECK_MS = 100,
        HEADER_BYTES_MAX = 16 * 1024,
        MESSAGE_BYTES_MAX = 1 << 20,
        QUEUED_BYTES_MAX = 1 << 20,
        READS_PER_WAKEUP = 64,
        PING_MICROSECONDS = 10 * 1000 * 1000,
        UNANSWERED_PINGS_MAX = 2,
};

#define SET(easy, option, value) must(curl_easy_setopt((easy), (option), (value)) == CURLE_OK)

struct WebSocket {
        CURLM *multi;
        CURL *easy;
        curl_socket_t socket;
        char error[CURL_ERROR_SIZE];
        bool allows_private_network, was_private;
        wslay_event_context_ptr frames;
        sd_event_source *io, *ping_timer;
        int unanswered_pings, reads_left;
        WebSocketHandler handler;
};

typedef struct Handshake {
        WebSocket *ws;
        const atomic_bool *is_cancelled;
        MonoTime deadline;
        Arena *arena;
} Handshake;

WebSocket *websocket_free(WebSocket *ws)
{
        if (!ws)
                return NULL;
        if (ws->frames) {
                (void)wslay_event_queue_close(ws->frames, WSLAY_CODE_GOING_AWAY, NULL, 0);
                (void)wslay_event_send(ws->frames);
                wslay_event_context_free(ws->frames);
        }
        (void)sd_event_source_disable_unref(ws->io);
        (void)sd_event_source_disable_unref(ws->ping_timer);
        (void)curl_multi_remove_handle(ws->multi, ws->easy);
        curl_easy_cleanup(ws->easy);
        (void)curl_multi_cleanup(ws->multi);
        free(ws);
        return NULL;
}

/* ---- handshake --------------------------------------------------------------------------------------------------- */

static curl_socket_t on_open_socket(void *userdata, curlsocktype purpose UNUSED, struct curl_sockaddr *address)
{
        WebSocket *ws = userdata;
        char text[ADDRESS_BYTES];
        ws->was_private = !ws->allows_private_network && address_is_private(&address->addr, address->addrlen, text);
        return ws->was_private ? CURL_SOCKET_BAD
                               : socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

static bool handshake_may_continue(const Handshake *h)
{
        return !(h->is_cancelled && *h->is_cancelled) && mono_before(clock_mono(), h->deadline);
}

/* Opens the TCP or TLS connection. Returns an error message, or an absent text on success. */
static Text tcp_or_tls_connect(const Handshake *h, const Channel *channel, Text origin)
{
        WebSocket *ws = h->ws;
        ws->allows_private_network = channel->allows_private_network || proxy_for(channel->proxy, origin);
        proxy_apply(ws->easy, channel->proxy, origin, channel->ca_file);
        SET(ws->easy, CURLOPT_URL, origin.data);
        SET(ws->easy, CURLOPT_CONNECT_ONLY, 1L);
        SET(ws->easy, CURLOPT_HTTPPROXYTUNNEL, 1L);
        SET(ws->easy, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1); /* HTTP/2 has no Upgrade */
        SET(ws->easy, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
        SET(ws->easy, CURLOPT_NOSIGNAL, 1L);
        SET(ws->easy, CURLOPT_QUICK_EXIT, 1L);
        SET(ws->easy, CURLOPT_ERRORBUFFER, ws->error);
        SET(ws->easy, CURLOPT_OPENSOCKETFUNCTION, on_open_socket);
        SET(ws->easy, CURLOPT_OPENSOCKETDATA, ws);
        must(curl_multi_add_handle(ws->multi, ws->easy) == CURLM_OK);
        int running, queued;
        while (curl_multi_perform(ws->multi, &running) == CURLM_OK && running > 0 && handshake_may_continue(h))
                (void)curl_multi_poll(ws->multi, NULL, 0, CANCEL_CHECK_MS, NULL);
        const CURLMsg *done = curl_multi_info_read(ws->multi, &queued);
        CURLcode code = done ? done->data.result : CURLE_OPERATION_TIMEDOUT;
        if (code == CURLE_OK)
                code = curl_easy_getinfo(ws->easy, CURLINFO_ACTIVESOCKET, &ws->socket);
        if (code == CURLE_OK)
                return TEXT_NONE;
        if (ws->was_private)
                return TEXT("the WebSocket server has a private address; set private_network to allow it");
        Text error = proxy_error(ws->easy, (int)code, channel->proxy, origin, h->arena);
        return error.data ? error
                          : arena_text(h->arena, text_from(ws->error[0] ? ws->error : curl_easy_strerror(code)));
}

static bool handshake_poll_and_may_continue(const Handshake *h, short events)
{
        (void)poll(&(struct pollfd){ .fd = h->ws->socket, .events = events }, 1, CANCEL_CHECK_MS);
        return handshake_may_continue(h);
}

/* Sends the request and returns the response's headers, or an absent text on failure. Reads byte by byte, so that a
 * frame directly after the headers is not consumed. */
static Text handshake_exchange(const Handshake *h, Text request)
{
        Buffer response = buffer_in(h->arena);
        while (request.len > 0) {
                size_t count = 0;
                CURLcode code = curl_easy_send(h->ws->easy, request.data, request.len, &count);
                if (code == CURLE_AGAIN ? !handshake_poll_and_may_continue(h, POLLOUT) : code != CURLE_OK)
                        return TEXT_NONE;
                request = text_from_offset(request, count);
        }
        while (!text_ends(buffer_text(&response), TEXT("\r\n\r\n"))) {
                size_t count = 0;
                CURLcode code = curl_easy_recv(h->ws->easy, buffer_room(&response, 1), 1, &count);
                if (code == CURLE_AGAIN ? !handshake_poll_and_may_continue(h, POLLIN)
                                        : count == 0 || response.len == HEADER_BYTES_MAX)
                        return TEXT_NONE;
                response.len += count;
        }
        return buffer_text(&response);
}

static Text base64_of(const unsigned char *bytes, size_t count, Arena *arena)
{
        Buffer b = buffer_in(arena);
        base64_put(&b, (Text){ (const char *)bytes, count });
        return buffer_text(&b);
}

/* Performs the HTTP Upgrade handshake. Returns an error message, or an absent text on success. */
static Text connection_upgrade(const Handshake *h, Text host, Text target)
{
        unsigned char nonce[16], digest[SHA_DIGEST_LENGTH];
        must(RAND_bytes(nonce, sizeof(nonce)) == 1);
        Text key = base64_of(nonce, sizeof(nonce), h->arena);
        Text salted = arena_join(h->arena, key, TEXT("258EAFA5-E914-47DA-95CA-C5AB0DC85B11"));
        Text expected =
                base64_of(SHA1((const unsigned char *)salted.data, salted.len, digest), sizeof(digest), h->arena);
        Text request =
                arena_textf(h->arena,
                            "GET %s" TEXT_F " HTTP/1.1\r\nHost: " TEXT_F "\r\n"
                            "Upgrade: websocket\r\nConnection: Upgrade\r\n"
                            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: %s\r\n\r\n",
                            text_starts(target, TEXT("/")) ? "" : "/", TEXT_ARG(target), TEXT_ARG(host), key.data);
        Text response = handshake_exchange(h, request), line, name;
        if (!text_split(&response, '\n', &line))
                return TEXT("no response to the WebSocket handshake");
        if (!text_starts(line, TEXT("HTTP/1.1 101")))
                return arena_join(h->arena, TEXT("WebSocket handshake refused: "), text_trim(line));
        while (text_split(&response, '\n', &line))
                if (text_split(&line, ':', &name) && text_is_in_any_case(name, "Sec-WebSocket-Accept") &&
                    text_equal(text_trim(line), expected))
                        return TEXT_NONE;
        return TEXT("the WebSocket handshake has no valid Sec-WebSocket-Accept");
}

WebSocket *websocket_connect(const Channel *channel, Text url, const atomic_bool *is_cancelled, Arena *arena,
                             Text *reterr_message)
{
        Text rest = arena_text(arena, url);
        bool is_tls = text_scan(&rest, "wss://");
        if (text_has_control(url) || !(is_tls || (channel->allows_plain_http && text_scan(&rest, "ws://")))) {
                *reterr_message = TEXT("the server did not return a wss:// URL");
                return NULL;
        }
        WebSocket *ws = calloc(1, sizeof(*ws));
        must(ws != NULL);
        ws->easy = curl_easy_init();
        ws->multi = curl_multi_init();
        must(ws->easy != NULL && ws->multi != NULL);
        const Handshake h = { ws, is_cancelled, mono_add(clock_mono(), span_times(SPAN_SECOND, HANDSHAKE_SECONDS_MAX)),
                              arena };
        Text host = { rest.data, strcspn(rest.data, "/?") };
        Text error =
                tcp_or_tls_connect(&h, channel, arena_join(arena, is_tls ? TEXT("https://") : TEXT("http://"), host));
        if (!error.data)
                error = connection_upgrade(&h, host, text_from_offset(rest, host.len));
        if (!error.data)
                return ws;
        *reterr_message = error;
        return websocket_free(ws);
}

/* ---- frames ------------------------------------------------------------------------------------------------------ */

static ssize_t curl_result_to_wslay(wslay_event_context_ptr frames, CURLcode code, size_t count)
{
        if (code == CURLE_OK && count > 0)
                return (ssize_t)count;
        wslay_event_set_error(frames, code == CURLE_AGAIN ? WSLAY_ERR_WOULDBLOCK : WSLAY_ERR_CALLBACK_FAILURE);
        return -1;
}

static ssize_t socket_read_for_wslay(wslay_event_context_ptr frames, uint8_t *data, size_t size, int flags UNUSED,
                                     void *userdata)
{
        WebSocket *ws = userdata;
        size_t count = 0;
        CURLcode code = ws->reads_left-- > 0 ? curl_easy_recv(ws->easy, data, size, &count) : CURLE_AGAIN;
        return curl_result_to_wslay(frames, code, count);
}

static ssize_t socket_write_for_wslay(wslay_event_context_ptr frames, const uint8_t *data, size_t size,
                                      int flags UNUSED, void *userdata)
{
        const WebSocket *ws = userdata;
        size_t count = 0;
        CURLcode code = curl_easy_send(ws->easy, data, size, &count);
        return curl_result_to_wslay(frames, code, count);
}

static int frame_mask_generate(wslay_event_context_ptr frames UNUSED, uint8_t *mask, size_t size, void *userdata UNUSED)
{
        return RAND_bytes(mask, (int)size) == 1 ? 0 : -1;
}

static void on_message(wslay_event_context_ptr frames UNUSED, const struct wslay_event_on_msg_recv_arg *message,
                       void *userdata)
{
        WebSocket *ws = userdata;
        ws->unanswered_pings = 0;
        if (message->opcode == WSLAY_TEXT_FRAME)
                ws->handler.on_text(ws->handler.userdata, ws,
                                    (Text){ (const char *)message->msg, message->msg_length });
}

/* epoll does not report data that TLS has already buffered. If reading stops at READS_PER_WAKEUP, this function
 * therefore waits for EPOLLOUT too, in order to be called again at once. */
static int on_io(sd_event_source *source, int fd UNUSED, uint32_t events UNUSED, void *userdata)
{
        WebSocket *ws = userdata;
        ws->reads_left = READS_PER_WAKEUP;
        if (wslay_event_recv(ws->frames) < 0 || wslay_event_send(ws->frames) < 0 ||
            !wslay_event_want_read(ws->frames) || wslay_event_get_queued_msg_length(ws->frames) > QUEUED_BYTES_MAX) {
                ws->handler.on_close(ws->handler.userdata, ws, "the WebSocket connection was closed");
                return 0;
        }
        bool has_work = ws->reads_left < 0 || wslay_event_want_write(ws->frames);
        return sd_event_source_set_io_events(source, has_work ? EPOLLIN | EPOLLOUT : EPOLLIN);
}

/* Queueing fails only on a connection that is closing, which on_io() reports. */
static void frame_queue(WebSocket *ws, uint8_t opcode, Text data)
{
        (void)wslay_event_queue_msg(ws->frames,
                                    &(struct wslay_event_msg){ opcode, (const uint8_t *)data.data, data.len });
        (void)sd_event_source_set_io_events(ws->io, EPOLLIN | EPOLLOUT);
}

void websocket_send(WebSocket *ws, Text text)
{
        frame_queue(ws, WSLAY_TEXT_FRAME, text);
}

static int on_ping_timer(sd_event_source *source, uint64_t usec UNUSED, void *userdata)
{
        WebSocket *ws = userdata;
        if (ws->unanswered_pings++ == UNANSWERED_PINGS_MAX) {
                ws->handler.on_close(ws->handler.userdata, ws, "the WebSocket server does not respond to pings");
                return 0;
        }
        frame_queue(ws, WSLAY_PING, TEXT("ping"));
        must(sd_event_source_set_time_relative(source, PING_MICROSECONDS) >= 0);
        return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int websocket_start(WebSocket *ws, sd_event *event, WebSocketHandler handler)
{
        static const struct wslay_event_callbacks callbacks = {
                .recv_callback = socket_read_for_wslay,
                .send_callback = socket_write_for_wslay,
                .genmask_callback = frame_mask_generate,
                .on_msg_recv_callback = on_message,
        };
        ws->handler = handler;
        must(wslay_event_context_client_init(&ws->frames, &callbacks, ws) == 0);
        wslay_event_config_set_max_recv_msg_length(ws->frames, MESSAGE_BYTES_MAX);
        int r = sd_event_add_io(event, &ws->io, ws->socket, EPOLLIN | EPOLLOUT, on_io, ws);
        if (r < 0)
                return r;
        return sd_event_add_time_relative(event, &ws->ping_timer, CLOCK_MONOTONIC, PING_MICROSECONDS, 0, on_ping_timer,
                                          ws);
}
