/* command_line.h - commands as closedloopctl takes them, and the reply of the control socket. */
#pragma once

#include "commands/command.h"

enum { COMMAND_LINE_INTERFACES = INTERFACE_CLI | INTERFACE_LOCAL };

/* "case 12 --limit 3", word by word, for q->interface. False: the request has failed, and may have no command. */
bool command_line_read(Request *q, const Text *words, size_t count);

/* {"exit": 0, "reason": null, "usage": null, "zone": "Europe/Berlin", "about": null, "data": ...}. The zone is for
 * readers who have none; config may be NULL. */
Text command_line_reply(Request *q, const Config *config);
