/* way.h - an entry of the table of hosts and channels: a way out. For the files of the table only:
 * channels.c finds, aims and shows them, breaker.c learns from results, errands.c says what the turn has to do,
 * sending.c is the way of the messages over the loop, sharing.c keeps the tables of several instances alike. */
#pragma once

#include <pthread.h>

#include "deliver/channels.h"
#include "fairness.h"
#include "rate.h"

typedef struct Way Way;

/* Ways that wait for their turn. One may stand in a line of each kind. */
typedef enum LineKind {
        LINE_SEND,  /* channels of a host, and hosts: something can be sent */
        LINE_FETCH, /* channels of a host that has enough: more of theirs is due */
        LINE_LEASE, /* hosts that an instance has; channels that have something for one that is elsewhere */
        LINE_NEWS,  /* it may have changed since other instances were told */
        LINE_PACE,  /* channels whose next message waits for the pace of its conversation */
        LINE_KIND_MAX,
} LineKind;

typedef struct Line {
        LineKind kind;
        Way *first, *last;
} Line;

enum {
        WITNESSES_MAX = 8, /* so many recipients with the same gateway error or timeout show an outage */
        IN_ORDER_MAX = 100, /* messages of a backlog that are sent strictly one after the other */
};

struct Way {
        Text name; /* of a channel; of a host "https://hooks.example.com" */
        bool is_host;
        Way *host;               /* of a channel; never NULL */
        Way *channels, *sibling; /* of a host; the next of them */
        Way *partner;            /* of a channel and its copy for customers: the other. Its limits hold for both */
        bool yields;             /* it is that copy */
        Way *next[LINE_KIND_MAX];
        bool is_in[LINE_KIND_MAX];
        Line senders, fetchers; /* of a host */

        /* whether it works */
        bool is_broken;
        bool is_blocked; /* broken by a credential or a quota */
        int failures, probes;    /* without success in a row; since it is broken */
        const Way *failed_first; /* of a host: the channel that began, and whether there are more of them */
        bool has_several;
        WallTime blocked_until; /* broken: the next try; else the receiver asked for it */
        WallTime paused_until;  /* by Retry-After, which neither a success in flight nor a reload ends */
        uint64_t witnesses[WITNESSES_MAX]; /* hashes of recipients or channels that failed ambiguously since a success */
        size_t witness_count;
        bool has_retries;  /* messages are backing off, or wait behind a backlog */
        WallTime retries_woken_at;
        bool skips_oldest; /* the next probe is not the oldest message */
        int in_order;      /* so many more messages go one at a time */
        WallTime accepted_at; /* of the last message that this process got through */
        Span timeout;      /* what a slow receiver has been given; 0: it has always replied in time */
        RateWindow rate;
        int64_t rate_count; /* recorded there so far */

        /* how much the loop has, in messages */
        size_t load, share; /* without a result; how many there may be: grows with what is accepted */
        size_t out, limit;  /* with a transport, or the result is not committed; how many at once */
        Delivery *first, **end;
        size_t waiting;
        Fairness fairness;
        bool is_reserving; /* slots are free, but not for the recipients that wait */

        /* what the turn has to do */
        WallTime fetch_at; /* nothing that is in the store, and not out, has its time before */
        bool wakes;        /* what was put off is due now */
        unsigned woken_in; /* the turn that has done it */
        bool is_idle;      /* of a broken host: there is nothing to try it with */
        const Way *tried;  /* the channel that it was tried with last */
        WallTime due_at;   /* its place among all that are due */
        uint64_t ticket;
        size_t place;
        WallTime late_since; /* a crowd of late messages leaves since then, so many of them */
        int64_t late_count;

        /* what people know */
        bool is_kept; /* the store has a row of it */
        bool is_used, is_logged;
        bool got_page; /* see Fate.is_page: of the last accepted message */
        int64_t failed; /* in a row, also what the breaker does not count: an address that is wrong */
        WallTime failing_since;
        FateKind fate;
        bool was_blocking; /* that fate */
        char *detail;

        /* among instances */
        bool is_here, is_elsewhere; /* of a host; both for a moment, after one was taken for dead */
        Line parked;
        uint64_t known_as; /* a hash of what the others know of it */
};

struct Channels {
        pthread_mutex_t mutex;
        int references; /* atomic */
        Config *config;
        Way **ways; /* in the order of their coming */
        size_t way_count, way_capacity;
        Way **slots; /* by name */
        size_t slot_count;
        Way **due; /* a heap: the earliest first */
        size_t due_count, due_capacity;
        uint64_t tickets, visits;
        unsigned turns;
        Line senders; /* hosts */
        Delivery *returned, **returned_end;
        size_t out, waiting, out_bytes;
        unsigned seconds; /* for the age of what waits */
        MonoTime now, paced_until; /* see channels_advance() */
        Line paced;
        bool is_shared;
        Line leased, changed;
};

enum {
        SHARE_FIRST = 1024,
        HOST_SHARE_FIRST = 1024,         /* one that hangs leaves room for the others */
        SHARE_MAX = OUTBOX_ROOM_MAX / 2, /* the rest waits in the store, and others are read of and told meanwhile */
        SHARE_OF_SEVERAL = 256,          /* at least, with several recipients: slow ones must not fill it */
        SHARE_AFTER_OUTAGE = 2,
        HOST_OUT_MAX = 64, /* not more at once than leave connections for others, however many channels lead there */
};

/* channels.c */
Way *way_named(Channels *t, Text name);
Way *host_named(Channels *t, Text name);
void way_describe(Way *way, Text detail);
Way *way_of(Channels *t, const Channel *channel);
void line_put(Line *line, Way *way);
Way *line_take(Line *line);
/* errands.c */
void lane_wake(Channels *t, Way *lane, WallTime now);
void way_schedule(Channels *t, Way *way);
void host_schedule_all(Channels *t, Way *host);
/* sending.c */
void lane_line_up(Channels *t, Way *lane);
void lane_return(Channels *t, Way *lane);
Responsiveness lane_responsiveness(const Channels *t, const Way *lane, const Delivery *d);

static inline size_t way_room(const Way *way)
{
        return way->share - MIN_OF(way->load, way->share);
}

/* CLEANUP(channels_unlock) Channels *t = channels_lock(table): nobody else has it until the function returns. */
static inline Channels *channels_lock(Channels *table)
{
        must(pthread_mutex_lock(&table->mutex) == 0);
        return table;
}
static inline void channels_unlock(Channels **t)
{
        must(pthread_mutex_unlock(&(*t)->mutex) == 0);
}
