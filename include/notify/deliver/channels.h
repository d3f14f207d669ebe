/* channels.h - the one table of hosts and of the channels under them: how much each may have, what waits on the loop
 * for a place, and what works and what does not.
 *
 *     works --(so many failures in a row)--> broken --(one send is accepted)--> works
 *                                            `--(that send fails)--> broken, tried later
 *
 * A channel that fails alone is its own affair: a workflow is switched off, an address has moved. Where several get no
 * answer, or one that comes from a gateway, their host does not work: all of them are tried by one send at a time. What
 * else is due waits in the store, where its patience runs; when it works again it goes out as fast as it is taken.
 *
 * The loop learns first what became of a message; the turn asks what there is to do, and is sent to those channels only
 * that have something. Nobody pays for the number of the others.
 * Owns:    the deliveries that were given to it until they are settled.
 * Units:   the caller's clock, so that tests run it on virtual time.
 * Called:  from any thread, under a mutex of its own that is never held over anything that waits. */
#pragma once

#include "deliver/about.h"
#include "store/channels.h"

typedef struct Channels Channels;

enum {
        OUTBOX_ROOM_MAX = 3072 /* messages on the loop */
};

Channels *channels_new(void);
Channels *channels_ref(Channels *table);
Channels *channels_unref(Channels *table);

/* From now on they lead where this configuration says; somebody may have mended those that were broken. */
void channels_aim(Channels *table, const Config *config);
/* The clock was set by so much. */
void channels_shift(Channels *table, WallTime now, Span by);

/* ---- the loop: messages on their way ---------------------------------------------------------------------------- */

/* A delivery counts as out until its result is committed, so that a crash repeats at most what is out (promise S4). */

/* Sets the clock by which conversations are paced and slow recipients recognised. Call it before the following. */
void channels_advance(Channels *table, MonoTime now);
/* When a paced message may go next; zero: none waits. */
MonoTime channels_paced_until(Channels *table);
/* Takes a list over (linked by next). */
void channels_add(Channels *table, Delivery *list);
/* The next that may be sent: the hosts take turns, and so do the channels of each. bytes_max: of all that is out; one
 * that is larger goes alone. NULL: none now. */
Delivery *channels_send(Channels *table, size_t bytes_max);

/* What the log has to say of a result: one failure is said once. */
typedef struct ChannelNews {
        bool is_failure; /* this one is worth a line */
        HealthNews works;
        int64_t failures; /* before it worked again */
        Text host;        /* HEALTH_HOST_WORKS: which; lives as long as the table */
} ChannelNews;
/* What became of one: once for each, before the turn hears of it. Its fate says then whether something works again. */
void channels_learn(Channels *table, Delivery *delivery, WallTime now, ChannelNews *ret);
/* What has to go back to the store unsent: its channel broke while it waited, or made it wait too long. A list; it is
 * out like the rest until it is settled. */
Delivery *channels_returned(Channels *table);
void channels_return(Channels *table, Delivery *delivery); /* one that was not added yet, and what waits before it */
/* Called each second: what has waited for so many of them is returned. */
void channels_age(Channels *table, int seconds_max);
/* Likewise what waits and passes the test: a list. */
typedef bool (*OutboxTest)(const void *userdata, const Delivery *delivery);
Delivery *channels_withdraw(Channels *table, OutboxTest test, const void *userdata);
/* Its result is committed: frees it. */
void channels_settle(Channels *table, Delivery *delivery);

typedef struct ChannelsLoad {
        size_t count;    /* waiting and out */
        size_t out;      /* with a transport, or with a result that is not committed yet */
        size_t waiting;  /* for a place */
        uint64_t visits; /* of entries so far: what it all costs, in tests */
} ChannelsLoad;
ChannelsLoad channels_load(Channels *table);

/* ---- the turn: what is in the store ----------------------------------------------------------------------------- */

void channels_begin(Channels *table);
/* The turn has failed: all is looked for again. */
void channels_look_again(Channels *table);

bool channels_has_room(Channels *table, Text channel, WallTime now);
/* A rejected credential or an exhausted quota blocks the channel: its messages fall back without waiting. */
bool channels_is_blocked(Channels *table, Text channel);
/* Returns when the channel last accepted a message from this process; unset if it never has. */
WallTime channels_accepted_at(Channels *table, Text channel);
/* Returns the timeout of the channel's next attempt. Each late reply makes the receiver get a message twice, so a
 * default timeout doubles then, up to two minutes, and stays until the process ends. */
Span channels_timeout(Channels *table, const Channel *channel);
/* An operator believes that the channel works again: probe it without further delay. */
void channels_probe_now(Channels *table, Text channel);
/* The loop gets one more. */
void channels_hand_out(Channels *table, Text channel);
/* It does not: the turn has failed. */
void channels_take_back(Channels *table, Text channel);
/* There is something for it in the store, from then on. */
void channels_expect(Channels *table, Text channel, WallTime at);
/* It works again, or all of its host does: what was put off is due now. */
void channels_wake(Channels *table, Text channel, HealthNews which, WallTime now);
/* When the next of a crowd of late messages leaves: so many a second, in the order in which they are asked for. */
WallTime channels_late_at(Channels *table, const Channel *channel, WallTime now);

typedef enum ErrandKind {
        ERRAND_WAKE,    /* count rows that were put off are due now */
        ERRAND_TRY,     /* one row that was tried before: does it work again? */
        ERRAND_PUT_OFF, /* count rows that are due cannot be sent now */
        ERRAND_FETCH,   /* count rows that are due */
} ErrandKind;

/* Something that the turn has to do for a channel. */
typedef struct Errand {
        ErrandKind kind;
        Text channel;
        size_t count;
        bool wants_oldest; /* ERRAND_TRY: the row that was queued first, so that the backlog leaves in order */
        WallTime paused_until; /* ERRAND_PUT_OFF: the rows are due again then; unset: when a probe succeeds */
} Errand;

enum {
        ERRANDS_AHEAD = 128
};

/* The next one that is due; room: for messages on the loop. Each has to be done before the next is asked for. */
bool channels_errand(Channels *table, WallTime now, size_t room, Errand *ret);
/* Of the next few, those that fetch; they are still to be asked for, and may be for fewer rows then. Gives how many. */
size_t channels_errands_ahead(Channels *table, WallTime now, size_t room, Errand ret[static ERRANDS_AHEAD]);
/* found: rows there were. more_at: when there is more for it, as far as the store knows. */
void channels_errand_done(Channels *table, const Errand *errand, size_t found, WallTime more_at, WallTime now);
/* When there is one next; what waits for a place needs no clock: a result makes the place, and comes in a batch. */
WallTime channels_wake_at(Channels *table, size_t room);

/* ---- the turn, where instances share a store -------------------------------------------------------------------- */

typedef struct HostLease {
        Text host;
        bool is_here; /* else nothing is handed out for it */
} HostLease;
void channels_lease(Channels *table, const HostLease *leases, size_t count); /* all that there are now */
void channels_pass_over(Channels *table, WallTime now); /* what is due at others' hosts is no reason for a turn */
Text channels_host(Channels *table, Text channel);      /* lives as long as the table */
/* What has changed, into an array that is open; and such an array of another instance. */
void channels_tell(Channels *table, JsonWriter *w);
void channels_hear(Channels *table, const JsonValue *ways);
/* After news was missed: each channel with messages waiting counts as changed, since the others may think that it has none. */
void channels_tell_again(Channels *table);

/* ---- what a restart has to know --------------------------------------------------------------------------------- */

Text channels_broken_host(Channels *table, Text channel); /* as host_text(); absent: its host works */
/* It works again, or its host does. One name after the other of what the store keeps of that, TEXT_NONE at the end. */
Text channels_relief(Channels *table, Text channel, HealthNews which);
/* What the store keeps of it, or of its host, from now on. */
ChannelRow channels_row(Channels *table, Text channel, bool is_host, Arena *arena);
/* As it was kept before a restart. */
void channels_remember(Channels *table, const ChannelRow *row);
void channels_forget_kept(Channels *table);
/* One that the store keeps and that is in no file any more; TEXT_NONE: there is none. */
Text channels_gone(Channels *table, const Config *config);

/* "hooks.example.com" of "https://hooks.example.com", as people are told of it. */
Text host_text(Text name);

/* ---- for status, metrics and whoever asks ----------------------------------------------------------------------- */

typedef struct ChannelView {
        Text name;
        Text host; /* "hooks.example.com"; absent: none is known */
        bool is_used, host_is_broken, is_in_trouble;
        size_t waiting, out;
        int64_t failures; /* in a row; 0: it works */
        WallTime failing_since;
        FateKind fate; /* of the last of them */
        bool was_blocking; /* that one: a login or a quota */
        bool got_page;     /* see Fate.is_page */
        Text detail;
} ChannelView;

void channels_note_test(Channels *table, const Delivery *accepted); /* of `notify test` */

/* One after the other, from *place = 0; false at the end. Texts in the arena. */
bool channels_view(Channels *table, size_t *place, Arena *arena, ChannelView *ret);
