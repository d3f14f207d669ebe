/* multi.h - drives libcurl transfers from an event loop.
 * Owns:    a multi handle with its connection cache; easy handles stay the caller's. */
#pragma once

#include <curl/curl.h>
#include <stdatomic.h>
#include <systemd/sd-event.h>

#include "base/must.h"

typedef struct Multi Multi;
/* Reports a finished transfer. It is called from the loop, never from inside multi_add(). The easy handle is still
 * attached. */
typedef void (*MultiDone)(void *userdata, CURLcode code);

int multi_new(sd_event *event, long connections_max, MultiDone done, Multi **ret) MUST_CHECK;
Multi *multi_free(Multi *m); /* remove all easy handles first */
DEFINE_CLEANUP(Multi, multi_free)

void multi_add(Multi *m, CURL *easy, void *userdata);
void multi_remove(Multi *m, CURL *easy);
/* Watches the cached connection of a finished transfer, and shuts it down if the server sends anything more. libcurl
 * 7.88 would mistake such data, for example a 408 before closing, for the response to the next request. */
void multi_watch_idle(Multi *m, CURL *easy);

/* Runs one transfer without an event loop, and blocks until it ends. Returns CURLE_ABORTED_BY_CALLBACK once
 * *is_cancelled is set; is_cancelled may be NULL. */
CURLcode multi_run_alone(CURL *easy, const atomic_bool *is_cancelled);
