/* session.h - holds one thread's database connection, its configuration, and caches of small tables.
 * A reader thread has only a session. The writer's session also has the engine's modules attached.
 * Owns:    the store, a reference to the configuration, and a reference to the channel table.
 * Errors:  negative errno from the store. A cache that fails to load stays stale, and the next session_reload()
 *          tries again. */
#pragma once

#include "case/silence.h"
#include "deliver/channels.h"
#include "store/people.h"
#include "store/retention.h"

typedef struct Session Session;

/* Bits that say what has changed, so that caches and jobs can catch up. The values are stored in the change log. */
typedef enum Stale {
        STALE_MEMBERS = 1 << 0,
        STALE_WORK = 1 << 1,  /* an instance has given up its unfinished work */
        STALE_LANES = 1 << 2, /* the notifications that are queued on the event loop */
        STALE_FAILURES = 1 << 3, /* the recorded failures of channels and recipients */
        STALE_ADDRESSES = 1 << 4, /* disabled addresses, and changes of email addresses */
        STALE_ABSENCES = 1 << 5,
        STALE_SILENCES = 1 << 6,
        STALE_FORGETTING = 1 << 7, /* retention has advanced */
        STALE_CUSTOMER = 1 << 8,   /* a customer has requested erasure */
        STALE_GROWING = 1 << 9,
        STALE_CONFIG = 1 << 10,
        STALE_CLOCK = 1 << 11,
        STALE_CONSENT = 1 << 12, /* an address was unsubscribed, stopped or unblocked */
        STALE_HEALTH = 1 << 15, /* the health of the channels */
        STALE_ALL = 0xffff,
        STALE_DISTRUST = 1 << 16, /* an operator has confirmed that the clock is right */
        /* These never leave the process. */
        STALE_RELOAD = 1 << 24,
        STALE_ROLLBACK = 1 << 25, /* a transaction was rolled back; also set at startup */
        STALE_TIME = 1 << 26,     /* the clock stepped, or doubt about it began or ended */
} Stale;

/* Opaque handles of the writer's modules. All are NULL in a reader's session. */
typedef struct WriterModules {
        struct Engine *engine;
        struct Cluster *cluster; /* NULL unless the database is shared */
        struct Outbox *outbox;
        struct Scheduler *scheduler;
        struct Growing *growing;
        const Doubt *doubt;
} WriterModules;

Session *session_new(Store *store, Channels *channels);
int session_new_reader(const Session *writer, Session **ret) MUST_CHECK; /* Free it before the writer's session. */
Session *session_free(Session *session);
DEFINE_CLEANUP(Session, session_free)
Store *session_steal_store(Session *session); /* afterwards the session can only be freed */

/* Turns the session into the writer's session, and creates the database's keys on first use. `modules` must outlive
 * the session. */
int session_attach(Session *session, const WriterModules *modules) MUST_CHECK;
void session_configure(Session *session, const Config *config);
int session_reload(Session *session, unsigned stale) MUST_CHECK;
/* Makes the session behave as if this absence had been saved, until its absences are reloaded. Previews use this. */
int session_assume_absence(Session *session, const Absence *a) MUST_CHECK;
/* Between these two calls, a reader sees one snapshot of the database. */
int session_begin_read(Session *session, const Config *config) MUST_CHECK;
void session_end_read(Session *session);

const WriterModules *session_writer(const Session *session);
Store *session_store(const Session *session);
const Config *session_config(const Session *session);
Channels *session_channels(const Session *session);
Arena *session_scratch(Session *session);          /* Each call resets the arena. */
Text session_reply_key(const Session *session);    /* the key that signs reply addresses and erasure marks */
Text session_hash_keys(const Session *session);    /* the reply key, then the keys of restored marks, space-separated */
Text session_installation(const Session *session); /* the ID by which other systems know this database */
bool session_is_new(const Session *session);       /* true if this session created the database's keys */

/* These functions use the session's caches. A result is valid until the next reload. */
SilenceList session_silences(const Session *session);
AbsenceList session_absences(const Session *session);
AddressChanges session_address_changes(const Session *session);
ForgettingRow session_erasures(const Session *session);
bool session_address_is_disabled(const Session *session, Text channel, Text recipient);
WallTime session_address_disabled_at(const Session *session, Text channel, Text recipient); /* WALL_NEVER if it works */
void session_address_disable(Session *session, Text channel, Text recipient, WallTime now); /* Updates only the cache; store the change first. */
/* Returns this version of the policy, from the configuration or else from the archive; NULL if the archive lacks it. */
const Policy *session_policy(Session *session, Text name, int version);
const Policy *session_archived_policy(Session *session, Text name, int version);

/* Returns whether the absence applies. One from a calendar feed that is no longer configured does not. */
bool absence_counts(const Config *config, const Absence *a);
