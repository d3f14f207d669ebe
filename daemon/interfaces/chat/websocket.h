/* websocket.h - a WebSocket client (RFC 6455). libcurl provides the connection, proxy and TLS, libwslay the framing.
 * Owns:    the connection and its event sources.
 * Called:  websocket_connect() from a thread that may wait; after websocket_start(), from the loop only. */
#pragma once

#include <stdatomic.h>
#include <systemd/sd-event.h>

#include "config/config.h"

typedef struct WebSocket WebSocket;

typedef struct WebSocketHandler {
        void (*on_text)(void *userdata, WebSocket *ws, Text text);           /* This callback must not free ws. */
        void (*on_close)(void *userdata, WebSocket *ws, const char *reason); /* This callback must free ws. */
        void *userdata;
} WebSocketHandler;

/* Connects and performs the handshake, with the channel's proxy, CA and network restrictions. On failure, returns
 * NULL and sets a message that does not contain the URL. */
WebSocket *websocket_connect(const Channel *channel, Text url, const atomic_bool *is_cancelled, Arena *arena,
                             Text *reterr_message);
/* Starts reading on the event loop. The peer's pings are answered, and on_close is called if the peer stops
 * answering the client's pings. */
int websocket_start(WebSocket *ws, sd_event *event, WebSocketHandler handler) MUST_CHECK;
void websocket_send(WebSocket *ws, Text text);
WebSocket *websocket_free(WebSocket *ws);
