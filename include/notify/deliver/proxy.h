/* proxy.h - applies the proxy and CA settings to a libcurl easy handle, for any protocol. */
#pragma once

#include "config/outbound.h"

/* Routes the handle through proxy_for(proxy, url), or directly; proxy variables in the environment are ignored. It
 * also makes libcurl trust ca_file (NUL-terminated), or else the proxy's. A directory of system certificates that
 * libcurl was built with, as on Debian, stays trusted. */
void proxy_apply(void *easy, const Proxy *proxy, Text url, Text ca_file);

/* Describes what went wrong at the proxy in a transfer that ended with this CURLcode. Returns TEXT_NONE if the proxy
 * is not the cause. */
Text proxy_error(void *easy, int code, const Proxy *proxy, Text url, Arena *arena);
/* Returns the HTTP status with which the proxy refused the transfer, or 0 if it did not. */
int proxy_refusal_status(void *easy);
