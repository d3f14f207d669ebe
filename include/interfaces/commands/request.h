/* request.h - a request from any interface, and its result: JSON, or an error with its reason.
 * Owns:    nothing. A request lives in its interface's arena, which another thread may use until the request has ended.
 * Called:  on the loop. Work on the database runs on the reader or writer thread. */
#pragma once

#include <sysexits.h>

#include "access/access.h"
#include "calendar/future_time.h"
#include "commands/tasks.h"
#include "text/localize.h"

enum { REQUEST_TEXT_BYTES_MAX = 8000 }; /* of a note: 2,000 characters in any script */

typedef enum Interface {
        INTERFACE_CLI = 1,   /* the control socket */
        INTERFACE_LOCAL = 2, /* closedloopctl without the daemon */
        INTERFACE_API = 4,
        INTERFACE_PAGE = 8,
        INTERFACE_REPLY = 16, /* mail and chat */
        INTERFACE_KAFKA = 32,
} Interface;

/* The values are closedloopctl's exit codes. */
typedef enum RequestError {
        ERROR_NONE = 0,
        ERROR_USAGE = EX_USAGE,
        ERROR_REFUSED = EX_DATAERR,
        ERROR_NOT_FOUND = EX_NOINPUT,
        ERROR_UNAVAILABLE = EX_UNAVAILABLE,
        ERROR_INTERNAL = EX_SOFTWARE,
        ERROR_CANNOT_CREATE = EX_CANTCREAT,
        ERROR_IO = EX_IOERR,
        ERROR_TEMPORARY = EX_TEMPFAIL,
        ERROR_MALFORMED = EX_PROTOCOL,
        ERROR_FORBIDDEN = EX_NOPERM,
        ERROR_CONFIG = EX_CONFIG,
} RequestError;

typedef struct Command Command;
typedef struct Request Request;
typedef void (*RequestRun)(Request *q, Session *session, WallTime now);
struct Request {
        const Backend *backend; /* NULL: in closedloopctl */
        Arena *arena;
        void (*answered)(Request *q); /* NULL: the request is synchronous */
        void *userdata;
        Interface interface;
        Text door, caller; /* recorded with actions: the name of the interface, and of the user or token */
        Principal principal;

        const Command *command; /* NULL: a page's or mail's own work */
        void *arguments;        /* the command's struct */
        bool has_signed_days;   /* its first and last day come from a digest's link */
        bool is_download;       /* a page's table is wanted as CSV */
        bool wants_data; /* closedloopctl prints the result as JSON or CSV */
        Text input;             /* the content of a file */
        WallTime told_at;       /* when it was made, if it was queued; unset: now */
        CaseId case_id;         /* the id that an action's case must have; unset: any */
        int32_t sequence;       /* the one that an action's case must have (0: any); afterwards the case's own */

        RequestError error;
        Text reason;     /* of an error without data */
        Text warning;    /* for closedloopctl's standard error */
        bool is_misused; /* the usage should be shown */
        Buffer data;     /* JSON; empty: null */
        Buffer about;    /* a JSON object about a list as a whole; empty: null */
        JsonWriter json; /* writes to data */
        Buffer names;    /* see request_names_add() */
        Act act;
        bool is_deferred; /* the action is only checked and filled in, to be another request's next_act */
        Act *next_act;

        const size_t *progress; /* records done so far, counted on the loop; NULL: unknown */
        bool is_quick;          /* it waits only for the database */
        bool is_long;           /* its queries may read many cases: they take the long lane, and have its limits */
        bool (*has_left)(const void *client); /* NULL: the client always waits */
        const void *client;
        RequestRun run;
        void (*then)(Request *q); /* continues on the loop after run; NULL: the request ends */
};

void request_init(Request *q, const Backend *backend, Arena *arena, void (*answered)(Request *q), void *userdata);
void request_query(Request *q, RequestRun run); /* on a reader thread */
void request_query_more(Request *q, RequestRun run); /* a further piece of a long read, which is never refused */
void request_update(Request *q, RequestRun run); /* on the writer thread, between transactions */
void request_end(Request *q);

/* How the result writes numbers inside its texts. */
Notation request_notation(const Request *q, const Language *language, Text currency);

/* Lets closedloopctl name people whom the running configuration does not have. */
void request_names_add(Request *q, const Roster *roster);

/* Reads an option's value and passes on its warning, or fails the request. */
bool request_time_read(Request *q, const char *option, Text value, const TimeContext *context, FutureTime *ret);

/* These return false. */
bool request_fail(Request *q, RequestError error, const char *format, ...) PRINTF_LIKE(3, 4);
bool request_misused(Request *q, Text reason); /* "": the usage says it all */

/* True if it has failed the request with "Ana Lima starts on 4 January". */
bool request_fail_joiner(Request *q, RequestError error, const Roster *roster, Text id, WallTime now);
/* For an ID that is not in people.csv; suggests the nearest one. option: "--for: ", or "". Returns false. */
bool request_fail_stranger(Request *q, RequestError error, const char *option, const Roster *roster, Text id);
bool store_answered(Request *q, Session *session, int r); /* fails the request if r is an error */
Text request_refusal(const Request *q);                       /* the reason of an error or of a refused action */
Text request_plain_reason(const Request *q);                  /* for programs: without the dashes of option names */
