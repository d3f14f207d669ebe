/* work.h - a Turn, and one run of it. What its files do in that stands in the headers beside this one. */
#pragma once

#include "core/follow_up.h"
#include "deliver/channels.h"
#include "base/number_set.h"
#include "engine/engine.h"

typedef struct OldPolicy OldPolicy;
struct OldPolicy {
        OldPolicy *next;
        Policy policy;
};

/* How far one case has been erased. */
typedef struct Erasing {
        int64_t case_number;
        Erasure erasure;
        WallTime before;      /* what is from then or later stays ... */
        WallTime oldest_left; /* ... and this is the oldest of it; WALL_NEVER: there is none */
        int64_t response;     /* the last row, and the last event, that were looked at */
        int32_t sequence;
        bool is_done;
} Erasing;

typedef struct Forgetting {
        ForgettingRow row;
        Erasing erasing;
        bool is_asked; /* cases may wait whose customer has asked for it */
        bool is_in_round;
        bool trusts_clock; /* an operator has said so since the last round */
        bool is_in_files;  /* what was erased may still be */
        WallTime next_round_at, wipe_at;
} Forgetting;

/* Through all that is counted, once a day: see signals.c. All zeros: find out whether one is due. */
typedef struct Round {
        WallTime at;          /* nothing is done before */
        WallTime waits_since; /* for Kafka to be read */
        int64_t day;          /* 0: none is under way */
        int64_t first_day;    /* that no round has judged */
        TallyKind kind;       /* how far it is: the kind, */
        size_t named;         /* of what the configuration names, */
        char after[TALLY_NAME_BYTES_MAX]; /* and of what was counted */
        size_t after_len;
        int64_t source_silent_day; /* the last on which a source was heard that is silent now */
} Round;

/* Through the readers of digests, when a day begins for one of them. All zeros: one is due. */
typedef struct DigestRound {
        WallTime at, next_at;
        size_t done;
} DigestRound;

/* See clock_turn.c. */
typedef struct DatabaseClock {
        bool is_followed; /* else, among instances, time is virtual ... */
        WallTime at_boot; /* ... and was this by the last turn */
        Span steps;   /* all together, as the store had them last */
        Span unsaved; /* seen here since */
} DatabaseClock;

/* See turn/accord.h. */
typedef struct Accord {
        Config *own; /* of this machine's files; NULL: the store is not shared */
        Text name;
        bool is_offered;
        int64_t enacts; /* its first turn puts its files in force with this number, if that is still free; 0: not */
        bool is_known; /* that turn->config is in force */
        WallTime differs_since, agreed_at, looked_at;
} Accord;

typedef struct Instance Instance;

/* Whoever changes something here that other instances go by, too, tells them: see news.c. The rounds need not: each
 * instance makes its own, and finds done what another has done. */
struct Turn {
        Store *store;
        Instance *instance; /* NULL: nobody shares the store */
        Arena *memory;  /* old policies, troubled channels; small, lives as long as the turn */
        Arena *scratch; /* of the turn under way */
        Config *config;
        NumberSet out;  /* deliveries that the loop has */
        NumberSet held; /* cases whose ladder waits for the owner's alert */
        OldPolicy *old_policies;
        LostAddress *disabled;
        Arena *disabled_memory;
        size_t disabled_count, disabled_capacity;
        Channels *channels;
        SilenceList silences; /* that are not over */
        Arena *silence_memory;
        bool knows_silences; /* else they are read again before anything is decided */
        WallTime drill_at;     /* none begins or ends before */
        bool awaits_drill;     /* each turn looks whether it has arrived */
        int64_t drill_written; /* the last one that the loop was asked to write */
        Round signals;
        DigestRound digests;
        int64_t digests_out[4]; /* the deliveries that were handed out last */
        MonoTime reviewed_at; /* when all that waits was last looked for in the store */
        WallTime due_at;      /* no case is due before */
        unsigned crowd_turns; /* one after the other that could not take all that was due */
        CasePlace due_after;  /* in doubt of the clock: how far what is due has been looked at */
        Growing *growing;
        int64_t growing_before; /* answers with a smaller number are not in it yet; 0: it has all */
        WallTime growing_since; /* none that was stored before belongs into it; unset: not known yet */
        WallTime settles_at;    /* no answer that waits is due before */
        Accord accord;
        DatabaseClock database_clock;
        Doubt doubt;
        Forgetting forgetting;
        Span clock_shift;      /* by which what is pending has still to be set back */
        DoubtNews clock_says;  /* what operators have still to be told */
        bool is_clock_trusted; /* an operator has said so */
        WallTime clock_saved_at;
        WallTime roster_at;     /* nobody who owns a case leaves before */
        CasePlace roster_after; /* how far their cases have been looked through */
        WallTime round_began_at;
        Arena *absence_memory;
        AbsenceList absences; /* of the configuration and of the store ... */
        int64_t absence_version; /* ... as of this; -1: to be read */
        NumberSet calendars;     /* marks of those by which due times were worked out ... */
        bool has_new_calendar;   /* ... and somebody has another one now */
        Text *troubled;         /* "CHANNEL RECIPIENT" that operators have been told of */
        size_t troubled_count, troubled_capacity;
        bool has_sweeps;       /* perhaps: see list.c */
        bool is_low, told_low; /* the disk; what operators have been told of it */
        Text reply_key;        /* signs the addresses to which people reply, and the marks of what was erased */
        Text installation;
};

/* One turn. */
typedef struct Work {
        Turn *turn;
        Batch *batch;
        Store *store;
        const Config *config;
        Arena *arena; /* scratch, gone after the turn; what a due case has taken of it, after that case */
        Arena *notes; /* of the lists of numbers below */
        WallTime now;
        MonoTime began_at; /* since when other instances wait for it; 0: none do */
        Delivery **deliveries_end;
        bool has_letters; /* dead ones: they may have to make room */
        int64_t *sent;    /* deliveries handed out in this turn: out once it is committed */
        size_t sent_count, sent_capacity;
        int64_t *returned; /* deliveries whose result is in this batch: no longer out once it is committed */
        size_t returned_count, returned_capacity;
        int64_t *holds; /* what was decided, in order: a case's number if it is held, its negative if not */
        size_t holds_count, holds_capacity;
        int64_t *woken; /* cases to be looked at because of a result */
        size_t woken_count, woken_capacity, woken_done;
} Work;

/* Outside a batch: a look, or a write of its own. */
static inline Work work_alone(Turn *turn, Arena *arena, WallTime now)
{
        return (Work){ .turn = turn, .store = turn->store, .config = turn->config, .arena = arena, .notes = arena, .now = now };
}

static inline bool work_holds(const Work *w)
{
        return w->turn->doubt.is_open;
}

/* May anything ever have been erased? */
static inline bool work_forgets(const Work *w)
{
        return wall_is_set(w->turn->forgetting.row.asked_at) || wall_is_set(w->turn->forgetting.row.round_at);
}

/* Appends to one of the lists of numbers above. */
#define work_note(w, list, number)                                                                                    \
        ({                                                                                                            \
                (w)->list =                                                                                           \
                        arena_grow((w)->notes, (w)->list, (w)->list##_count, &(w)->list##_capacity, sizeof(int64_t)); \
                (w)->list[(w)->list##_count++] = (number);                                                            \
        })

/* subject.c */
void work_wake(Work *w, int64_t case_number);
/* Is this delivery with the loop, that of any instance, or on its way there with this turn? */
bool work_is_out(const Work *w, int64_t row);
/* A number that is kept under this name; *ret stays as it is where there is none. */
int work_number_get(Work *w, const char *key, int64_t *ret) MUST_CHECK;
int work_number_set(Work *w, const char *key, int64_t number) MUST_CHECK;
