/* easy.h - options and error codes common to the libcurl handles for HTTP and SMTP. */
#pragma once

#include <curl/curl.h>

#include "deliver/address.h"
#include "deliver/fetch.h"
#include "deliver/reply.h"

#define EASY_SET(easy, option, value) must(curl_easy_setopt((easy), (option), (value)) == CURLE_OK)

/* Must not move while its handle is in use. */
typedef struct Easy {
        CURL *handle;
        Text url;
        Proxy proxy; /* only the URL, which is absent for a direct connection */
        bool allows_private_network;
        char refused_address[ADDRESS_BYTES];
        char error[CURL_ERROR_SIZE];
} Easy;

/* Creates the handle, or resets the one that it has, and sets where it connects to. Keeps no pointer into `to`. */
void easy_prepare(Easy *easy, const HttpRequest *to, Arena *arena);
/* The fault and reason of a failed transfer; texts are in the arena. */
Reply easy_failure(const Easy *easy, CURLcode code, Arena *arena);
