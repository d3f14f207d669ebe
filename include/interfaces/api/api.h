/* api.h - the HTTP API for other systems, below /v1/: the same questions and acts as closedloopctl's, the same answers. An
 * interface: who shows a token is the system that it was made for (Config.api_tokens).
 * Owns:    nothing. userdata of the route is the Backend.
 * Called:  from the loop thread only. */
#pragma once

#include "commands/command.h"
#include "web/web.h"

#define API_ACTIONS_PATH "cases/{number}/acts"
enum { API_ROWS_MAX = 200 };

void api_answer(void *userdata, WebRequest *r);
void api_query_read(Request *q, const Command *command, int64_t number, Text query); /* number: of the path; 0: none */
Text openapi_text(Text base_path, Arena *arena); /* base_path: that of web.url, such as "/loop" */
bool api_is_in_path(const Parameter *p); /* it is the {number} of its route */
