/* turn.h - one unit of work: inputs -> core -> one transaction -> deliveries. The only writer of cases.
 * The same function is called by the turn thread and, without threads, by the tests that run on virtual time.
 * Owns:    the store; what it keeps in memory (numbers handed out, deliveries that are out, cases that are held,
 *          disabled channels, old policies) follows from the store and is rebuilt from it.
 * Errors:  in the batch: nothing of it has happened, and the same batch may be run again.
 * Called:  from one thread only. */
#pragma once

#include "core/forecast.h"
#include "core/wording_names.h"
#include "txn/batch.h"
#include "turn/growing.h"
#include "deliver/channels.h"

enum {
        UNDO_MINUTES = 10 /* for who has done it to take it back; later it takes an administrator */
};

/* Takes the store over. *reterr_message in arena. */
int turn_new(Store *store, Arena *arena, Turn **ret, Text *reterr_message) MUST_CHECK;
Turn *turn_free(Turn *turn);
DEFINE_CLEANUP(Turn, turn_free)

/* From now on cases follow this configuration. Keeps its policies; -EEXIST when a version is there already with another
 * text: *reterr_message says which, and nothing has changed. */
int turn_adopt(Turn *turn, const Config *config, WallTime now, Arena *arena, Text *reterr_message) MUST_CHECK;

void turn_run(Turn *turn, Batch *batch);

/* It is one of several that share the store; after the first turn_adopt(), before the first turn. seat: see InstanceRow. */
void turn_join(Turn *turn, Text name, int64_t seat, Span lease);
/* Learns what the others have done, without a lock; turn_run() does, too. */
int turn_listen(Turn *turn, WallTime now) MUST_CHECK;

/* One that decides nothing, for the thread that only reads: what takes a turn to look at something may use it there,
 * between turn_look() and turn_look_end(), in which the store is as it was at one moment. To be freed first. */
int turn_new_reader(Turn *turn, Turn **ret) MUST_CHECK;
int turn_look(Turn *reader, const Config *config) MUST_CHECK;
void turn_look_end(Turn *reader);

Store *turn_store(Turn *turn);
Store *turn_store_steal(Turn *turn); /* the turn is good for turn_free() only */
Channels *turn_channels(Turn *turn);
Growing *turn_growing(Turn *turn);

/* An operator says that the clock is right: from the next turn on. False: nobody doubts it. */
bool turn_clock_trust(Turn *turn);
/* Why it is in doubt: "it was set forward by 10 h". */
Text clock_words(const Doubt *doubt, Arena *arena);

/* For `when` and `why`: the policy a case was opened under. NULL if the archive has lost it. */
const Policy *turn_policy(Turn *turn, Text name, int version);

/* A case as it stands, with what the ladder knows only when it looks at it: whether the owner has been told, and what it
 * will say next if nobody does anything. -ENOENT. Texts in the arena. */
typedef struct CaseOutlook {
        Case c; /* told_at: as soon as the owner's alert was accepted */
        AlertState alert;
        StepList said;
        const Silence *silence; /* that holds it back, until the turn is used again; NULL: none */
        WallTime hands_over_at; /* see forecast_hand_over() */
} CaseOutlook;
int turn_forecast(Turn *turn, int64_t case_number, WallTime now, size_t max, Arena *arena,
                  CaseOutlook *ret) MUST_CHECK;

/* The same as one person is shown it, in their zone. -ENOENT: no such case, or nobody of that id. Texts in the arena. */
typedef struct CaseSight {
        CaseOutlook outlook;
        const Person *reader;     /* the configuration's */
        RecipientKind role;       /* why it concerns them today; RECIPIENT_INFORM: it does not */
        Text values[WORDING_MAX]; /* what a message to them would say; of the customer's words only to who has to act */
        Text comment;             /* all of it */
} CaseSight;
int turn_sight(Turn *turn, int64_t case_number, Text reader, WallTime now, Arena *arena, CaseSight *ret) MUST_CHECK;
/* Of its case there is only contacted_at: when they were thanked. -ENOENT: there is nobody to thank any more. */
int turn_sight_of_promoter(Turn *turn, int64_t number, const Person *reader, WallTime now, Arena *arena,
                           CaseSight *ret) MUST_CHECK;

/* Who else is in touch, the nearest first: the customer before the account, a contact before a call that is to come.
 * Gives how many. Texts in the arena, or the configuration's. */
int turn_linked(Turn *turn, const Case *c, WallTime now, Arena *arena, Linked **ret) MUST_CHECK;

/* The owner's working time, from the answer to the last rung and to the contact, or until now: spans, and between them
 * the moments that they add up to. By today's hours and holidays. -ENOENT. Texts in the arena. */
typedef struct ClockLine {
        WorkSpan span;    /* of a moment both ends are the same */
        Span sum;         /* since the answer */
        const char *what; /* "answered", "rung", "told", "notice", "paused", "reached", "now"; NULL: it is a span */
        Text after;       /* rung, notice: "4 working hours" */
        const char *message;
} ClockLine;
typedef struct CaseClock {
        Party owner;
        ClockLine *lines;
        size_t count;
        bool is_cut; /* there are more than `max` spans */
} CaseClock;
int turn_explain(Turn *turn, int64_t case_number, WallTime now, size_t max, Arena *arena, CaseClock *ret) MUST_CHECK;

/* Who is there and who is away; good until the next turn or look. */
Staff turn_staff(Turn *turn, WallTime now);
/* These in place of all that the feed which->origin has said; without an origin, of what was told of which->person and
 * overlaps that time. Their cases follow with the next turn. */
int turn_absences_replace(Turn *turn, const Absence *which, AbsenceList with, WallTime now) MUST_CHECK;

/* Signs the addresses to which people reply; made with the store. */
Text turn_reply_key(const Turn *turn);

/* Which one this is, for other systems: made with the store, and the same as long as that is kept. */
Text turn_installation(const Turn *turn);

const Config *turn_config(const Turn *turn); /* by which it looks, or decides */

/* A delivery that had ended is tried again now, by an administrator. -ENOENT, -EINVAL if it is still pending. */
int turn_retry(Turn *turn, int64_t delivery, WallTime now) MUST_CHECK;

/* What s->author asks for. Number 0: a new silence. Else that one lasts until s->until, or with SILENCE_ENDING ends now.
 * Then *s is the silence as it stands, in the arena, unless *ret_refusal says why nothing was done. */
int turn_silence(Turn *turn, Silence *s, WallTime now, Arena *arena, const char **ret_refusal) MUST_CHECK;
size_t turn_silence_count(const Turn *turn);

/* Begins a drill, unless one is under way; *ret is that. -ENOENT: none is configured. */
int turn_drill(Turn *turn, WallTime now, Arena *arena, DrillRow *ret) MUST_CHECK;

/* One more digest, of which reader, kind and end are given; it goes now. */
int turn_digest_send(Turn *turn, Digest *digest, WallTime now) MUST_CHECK;

/* What waits for a channel that does not work. */
typedef struct Waiting {
        Text channel;
        Text host;         /* that does not work: then of all its channels; absent: of this one */
        int64_t count;     /* messages */
        bool is_more;      /* than that */
        WallTime since;    /* when the oldest of them was due */
        int64_t fell_over; /* that went over their reader's next channel as well */
        WallTime next_at;  /* when the first of the others loses patience; WALL_NEVER: there is none */
        Text reader;       /* whose it is */
        Text next_channel; /* over which it goes then; absent: there is none, and its ladder goes on early */
} Waiting;
/* Of max channels, those of one broken host together; texts in the arena. */
int turn_waiting(Turn *turn, WallTime now, Arena *arena, Waiting *ret, size_t max, size_t *ret_count) MUST_CHECK;

/* A message with a link to their pages, to a person who asks for it; at most one in ten minutes. */
int turn_send_link(Turn *turn, Text person, WallTime now) MUST_CHECK;

/* What came of a person's answer about that case, over the type of channel by which it came. key: names that answer; one
 * with the same key says nothing more. */
int turn_answer(Turn *turn, int64_t case_number, Text person, ChannelType type, Text key, Text words,
                WallTime now) MUST_CHECK;
/* A mail about that case came back from this person's address: it is not used until a reload, and their next channel is.
 * -EAGAIN: that it was sent is not stored yet. */
int turn_bounce(Turn *turn, int64_t case_number, Text person, Text detail, WallTime now) MUST_CHECK;

/* Clears what 404 and 410 have disabled: after a reload or a test message. recipient absent: all. */
int turn_enable_channel(Turn *turn, Text channel, Text recipient) MUST_CHECK;
