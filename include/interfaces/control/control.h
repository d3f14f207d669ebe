/* control.h - the control socket: what closedloopctl talks to. One request, one answer, closed.
 * Form:    the request is one line of JSON {"args": ["case", "12"]}, with "input" the bytes of a file, hexadecimal; the answer
 *          is one line, see command_line_reply().
 * Peers:   root, the daemon's own user, and members of the configured group (SO_PEERCRED and the socket's mode).
 * Owns:    the listening socket and the connections; the socket file is removed at the end.
 * Errors:  -EADDRINUSE when another daemon answers there; a dead socket file is replaced. */
#pragma once

#include <systemd/sd-event.h>

#include "commands/request.h"

typedef struct Control Control;

/* path: has to last. group: NULL: none. */
int control_new(sd_event *event, const Backend *backend, const char *path, const char *group, Control **ret) MUST_CHECK;
Control *control_free(Control *control);
DEFINE_CLEANUP(Control, control_free)
