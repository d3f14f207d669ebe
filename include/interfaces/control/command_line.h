/* command_line.h - parses closedloopctl's command lines, and formats the control socket's replies. */
#pragma once

#include "commands/command.h"

enum { COMMAND_LINE_INTERFACES = INTERFACE_CLI | INTERFACE_LOCAL };

/* Parses words such as "case", "12", "--limit", "3" into the command and arguments of a request on q->interface.
 * Returns false if the request has failed; q->command may then be NULL. */
bool command_line_read(Request *q, const Text *words, size_t count);

/* Returns the finished request's reply as one line of JSON:
 *     {"exit": 0, "reason": null, "usage": null, "zone": "Europe/Berlin", "about": null, "data": ...}
 * "zone" is the configured time zone, for users who have none of their own. `config` may be NULL. */
Text command_line_reply(Request *q, const Config *config);
