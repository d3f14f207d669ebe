/* easy.h - options and error codes common to the libcurl handles for HTTP and SMTP. */
#pragma once

#include <curl/curl.h>

#include "deliver/address.h"
#include "deliver/fetch.h"
#include "deliver/reply.h"

#define EASY_SET(easy, option, value) must(curl_easy_setopt((easy), (option), (value)) == CURLE_OK)

/* A libcurl easy handle and its state. The struct must not move while the handle is in use, because libcurl points
 * into it. */
typedef struct Easy {
        CURL *handle;
        Text url;
        Proxy proxy; /* only its URL is filled in, and that is absent for a direct connection */
        bool allows_private_network;
        char refused_address[ADDRESS_BYTES];
        char error[CURL_ERROR_SIZE];
} Easy;

/* Creates or resets easy->handle, and sets its URL, proxy, timeout and TLS options from `to`. Keeps no pointer into
 * `to`. */
void easy_prepare(Easy *easy, const HttpRequest *to, Arena *arena);
/* Returns a Reply with the fault and the reason of a failed transfer. Its texts are in the arena. */
Reply easy_failure_reply(const Easy *easy, CURLcode code, Arena *arena);
