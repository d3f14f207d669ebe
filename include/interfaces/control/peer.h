/* peer.h - the tool's side of the control socket.
 * Errors:  negative errno. */
#pragma once

#include <sys/un.h>

#include "base/arena.h"
#include "base/text.h"

#define PEER_SOCKET "/run/closedloop/control.sock"
#define PEER_GROUP "closedloop-admin" /* of the package */

int peer_address(const char *path, struct sockaddr_un *ret) MUST_CHECK;
int peer_connect(const char *path) MUST_CHECK; /* a descriptor */
/* Sends the request, a line of JSON, and reads the answer to its end. If the request has a member "progress", lines with
 * a count may precede the answer; they go to progress_set(). -ETIMEDOUT: the daemon at this path hangs. */
int peer_ask(const char *path, int fd, Text request, Arena *arena, Text *ret) MUST_CHECK;
