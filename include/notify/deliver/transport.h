/* transport.h - sends HTTP requests and SMTP mails from an event loop, with a channel's proxy, TLS settings and login.
 * An OAuth token is fetched first if needed, and renewed once if the server rejects it. answer.h interprets the reply.
 * Owns:    exchanges and connections, both of which are reused.
 * Errors:  a failed exchange is a Reply with a Fault.
 * Limits:  no redirects, cookies, .netrc or proxies from the environment.
 * Called:  from the loop thread only. The program must ignore SIGPIPE. */
#pragma once

#include <systemd/sd-event.h>

#include "config/config.h"
#include "deliver/reply.h"

enum {
        EXCHANGES_MAX = 256
};

/* One request and its reply. Its texts must stay valid until the reply arrives. */
typedef struct Exchange {
        Arena *arena;              /* reset when the exchange is closed */
        Text method, url, headers; /* HTTP: as in fetch.h */
        Text from, to;             /* SMTP: the envelope, validated by the caller */
        Text body;                 /* SMTP: the whole mail with CRLF line ends */
        size_t response_bytes_max; /* HTTP: a longer body is truncated; 0: 64 KiB */
        bool only_connects;        /* and logs in to SMTP; for a transport that is used for nothing else */

        /* for the caller's own use */
        void *userdata;
        bool is_question;
        WallTime now;
} Exchange;

/* Called from the loop, never from inside transport_start(). It must close the exchange, which frees the reply. */
typedef void (*ExchangeDone)(void *userdata, Exchange *x, const Reply *answer);

typedef struct Transport Transport;

int transport_new(sd_event *event, ExchangeDone done, void *userdata, Transport **ret) MUST_CHECK;
/* Drops running exchanges without calling `done`. */
Transport *transport_free(Transport *transport);
DEFINE_CLEANUP(Transport, transport_free)

/* An empty exchange to fill and start. The channel is copied; with SMTP or OAuth its Config must outlive the exchange. */
Exchange *transport_open(Transport *transport, const Channel *channel);
void transport_start(Exchange *x);
/* For an exchange that is done or was never started. */
void transport_close(Exchange *x);
