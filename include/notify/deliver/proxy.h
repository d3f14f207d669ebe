/* proxy.h - applies the proxy and CA settings to a libcurl easy handle, for any protocol. */
#pragma once

#include "config/outbound.h"

/* Routes the handle through proxy_for(proxy, url), or directly; proxy variables in the environment are ignored.
 * Also sets the trusted certificates: ca_file (NUL-terminated) if given, else the system's and the proxy's. */
void proxy_apply(void *easy, const Proxy *proxy, Text url, Text ca_file);

/* Describes what went wrong at the proxy in a transfer that ended with this CURLcode. Returns TEXT_NONE if the proxy
 * is not the cause. */
Text proxy_error(void *easy, int code, const Proxy *proxy, Text url, Arena *arena);
/* Returns the HTTP status with which the proxy refused the transfer, or 0 if it did not. */
int proxy_refusal_status(void *easy);
