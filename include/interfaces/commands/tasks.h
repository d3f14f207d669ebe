/* tasks.h - the Backend: the parts of the service that commands use.
 * Owns:    nothing. What a task is about stays the caller's until its end was told, on the loop. */
#pragma once

#include "engine/change.h"
#include "intake/auditor.h"
#include "rehearsal/stories.h"
#include "runtime/maintenance.h"

typedef enum ReloadWish {
        RELOAD_CAREFULLY, /* not if it would change much at once */
        RELOAD_ANYWAY,    /* somebody has said that this is meant */
        RELOAD_PLAN,      /* not at all: what would it change? */
} ReloadWish;

/* A checked configuration takes the old one's place, or nothing changes. done gets the words, and what changes if it
 * came to that; on the loop. */
typedef enum ReloadEnd {
        RELOAD_TAKEN,
        RELOAD_WAITS, /* for other instances to have the same files */
        RELOAD_PLANNED,
        RELOAD_REFUSED, /* the files are wrong, or would change much */
        RELOAD_LATER,   /* nothing is wrong with them, it was not possible now */
        RELOAD_END_MAX,
} ReloadEnd;
/* restart_keys: what only a restart applies, separated by commas; absent: nothing. */
typedef void (*ReloadDone)(void *userdata, ReloadEnd end, Text words, Text restart_keys, const Change *change);
void restart_needed_write(JsonWriter *w, Text restart_keys); /* a member of an open object */

/* Their json and refusal, good for this call. Without json they could not be played, and refusal says why. */
typedef void (*StoriesDone)(void *userdata, const StoryResults *stories);

/* Sends a message marked [TEST] over this channel to this person now. */
typedef void (*TestDone)(void *userdata, bool is_accepted, Text sent, Text answer);

/* A mail that somebody sent us. is_taken: it was dealt with, and need not come again. Bytes last until then. */
typedef enum MailFate {
        MAIL_PUT_OFF, /* it has to come again */
        MAIL_TAKEN,
        MAIL_TAKEN_IN_PART, /* no case has all of it; from here on, the mail must not be deleted */
        MAIL_REFUSED,
} MailFate;

typedef void (*MailDone)(void *userdata, MailFate fate);

struct Service;
struct Stage;

typedef struct Backend {
        struct Service *service;
        Config *const *config; /* the one in force */
        Text installation;     /* the database's random ID */
        Feed *feed;
        Auditor *auditor;
        Committer *committer;
        Viewer *viewer;
        Maintenance *maintenance;
        const struct Stage *stage; /* in scenarios, instead of the threads: requests run at once */
        bool (*status)(struct Service *s, bool is_for_programs, JsonWriter *w, Arena *arena); /* members of an open object; true: healthy */
        void (*reload)(struct Service *s, ReloadWish wish, ReloadDone done, void *userdata);
        void (*stories)(struct Service *s, StoriesDone done, void *userdata);
        /* NULL, or why not. */
        const char *(*test)(struct Service *s, Text channel, Text person, bool of_customers, TestDone done,
                            void *userdata);
        void (*mail)(struct Service *s, Text bytes, MailDone done, void *userdata);
} Backend;
