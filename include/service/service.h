/* service.h - the loop: everything that waits, put together. Records come in, are judged and gathered; batches go to
 * the turn thread and come back; deliveries go out; what became of them joins the next batch.
 * Owns:    the event loop, intake, notifier, outbox, turn thread, web and control sockets.
 * Errors:  service_run() gives the exit code (sysexits): 0 stopped as asked, 65 damaged store, 74 disk error, 70 own.
 */
#pragma once

#include "txn/batch.h"

typedef struct Service Service;

/* Takes a reference of the config, and opens the port for survey webhooks: they need no database. */
int service_new(const char *config_path, const Config *config, Service **ret) MUST_CHECK;
/* Calls open_database() on another thread, and serves webhooks until it returns. */
void service_await(Service *service, void (*open_database)(void *userdata), void *userdata);
/* Takes the session's engine over and starts the rest. On failure the words are in *reterr_message, in arena. */
int service_start(Service *service, Session *session, Arena *arena, Text *reterr_message) MUST_CHECK;
void service_notify_operators(Service *service, Text text); /* after service_start(), through the outbox */
int service_run(Service *service, uint64_t loaded_version); /* the volume_version() before the configuration was read */
Service *service_free(Service *service);
DEFINE_CLEANUP(Service, service_free)
