/* base_path.h - removes the path of web.url or customer_messages.url from a request, if the proxy has left it there.
 * Limits:  with single sign-on and a base path that is a page's name, such as /feedback, "/feedback/" means that
 *          page and not the start page.
 * Owns:    nothing. Pure. */
#pragma once

#include "config/config.h"
#include "web/web.h"

/* Returns the path of a base URL, such as "/loop"; empty if it has none. */
Text base_path_of(Text url);

/* Returns the part of the request's path that selects one of the web's routes. */
Text base_path_remove(const Config *config, const Web *web, Text path);
