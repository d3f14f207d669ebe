/* hosts.h - decides from a request's headers whether it came through the staff's host (web.url) or the customers'
 * host (customer_messages.url).
 * Limits:  if a proxy replaces Host, as nginx does by default, the two cannot be told apart. A client can forge
 *          X-Forwarded-Host, so that header can deny access to the staff's pages but never grant it.
 * Owns:    nothing. Pure. */
#pragma once

#include "config/config.h"

/* Returns whether the request may reach the staff's pages, and not only the customers'. `host` is the Host header,
 * and `forwarded` all X-Forwarded-Host values, separated by commas. */
bool host_serves_staff(const Config *config, Text host, Text forwarded);
