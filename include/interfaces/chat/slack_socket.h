/* slack_socket.h - Slack Socket Mode: receives button presses over an outbound WebSocket, so no inbound port is needed.
 * An envelope is acknowledged after its action is committed; a redelivered one is recorded once. Every instance of a
 * cluster connects, and Slack sends each envelope to one of them.
 * Owns:    one connection per app token (two while one replaces the other), and a thread that opens them.
 * Errors:  logged, and shown by slack_socket_state(). Connecting is retried with a growing delay.
 * Called:  from the loop thread, except slack_socket_probe(). */
#pragma once

#include <systemd/sd-event.h>

#include "commands/request.h"

typedef struct SlackSocket SlackSocket;

SlackSocket *slack_socket_new(sd_event *event, const Backend *backend);
void slack_socket_configure(SlackSocket *s);          /* Applies the current configuration. Call it after a reload. */
/* Returns the error that prevents button presses from being received, or NULL if there is none. */
const char *slack_socket_state(const SlackSocket *s);
SlackSocket *slack_socket_free(SlackSocket *s);       /* Call it only after the backend's threads have stopped. */

/* Tests the channel's Socket Mode settings by opening and closing one connection. The call blocks. */
bool slack_socket_probe(const Channel *channel, Arena *arena, Text *reterr_message);
