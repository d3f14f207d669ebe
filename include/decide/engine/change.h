/* change.h - previews what a new configuration would change, before it is applied (guarantee S9).
 * A roster file that was truncated at the end of a line still parses, and would reassign many cases. A file with
 * only one column sorted would send cases to the wrong people. So a large change is applied only after an operator
 * has confirmed it.
 * Owns:    nothing; the strings are in the caller's arena.
 * Called:  change_plan() on the writer thread; change_look() from any process, even while the daemon runs. */
#pragma once

#include "config/diff.h"
#include "engine/engine.h"
#include "jobs/jobs.h"

typedef enum ChangeKind {
        CHANGE_PEOPLE,
        CHANGE_GROUPS,
        CHANGE_TERRITORIES,
        CHANGE_CHANNELS,
        CHANGE_SOURCES,
        CHANGE_RULES,
        CHANGE_OWNERS,    /* `gone` counts the people who stay, but lose territories to others. */
        CHANGE_ADDRESSES, /* `gone` counts the people who get an address that belonged to somebody who stays. */
        CHANGE_ROWS,       /* of the lookups' files */
        CHANGE_ROW_OWNERS, /* `gone` counts those rows whose owner stays, but is no longer named in them. */
        CHANGE_KIND_MAX,
} ChangeKind;

typedef struct ChangeCount {
        size_t before, gone, fresh;
        Text gone_names; /* the names of the first few that `gone` counts */
} ChangeCount;

typedef struct ChangeDetail {
        const char *kind; /* "route", "channel", "recipients", "source", "territory", "retention" */
        Buffer text;
        Text command; /* a command that the text recommends; absent: none */
} ChangeDetail;

typedef struct Change {
        const Config *next; /* Only change_plan() sets `next` and `diff`. */
        ConfigDiff diff;
        ChangeDetail *details;
        size_t detail_count, detail_capacity;
        size_t unlisted_count; /* further details, for which the memory limit leaves no room */
        ChangeDetail unlisted; /* the last of those */
        ChangeCount counts[CHANGE_KIND_MAX];
        int64_t cases;   /* the number of open cases that would be reassigned because their owner is gone */
        Text owners;     /* those cases by owner, such as "5 of ana, 2 of ben" */
        RosterPlan open_cases;
        Text policies;   /* A line for each policy that changed without a new version, which is refused; absent: none. */
        bool is_large;   /* The change is so large that an operator must confirm it. */
        bool has_unknown_owner; /* A route has a new owner who is not in the roster, which also needs confirmation. */
} Change;

/* Compares `next` with the session's configuration, and works out the effect on open cases. */
int change_plan(Session *session, const Config *next, WallTime now, Arena *arena, Change *ret) MUST_CHECK;
/* Compares two configurations at startup, when only the tables and the policies are checked. */
int change_at_start(const Config *in_force, const Config *next, Store *store, WallTime now, Arena *arena, Change *ret) MUST_CHECK;
/* Compares `next` with the copy of the last accepted configuration that is kept beside next->sqlite_path. Does not
 * open the database, and so counts no cases. Returns -EACCES if this user may not read the copy, or -ENOENT if there
 * is none yet. */
int change_look(const Config *next, WallTime now, Arena *arena, Change *ret) MUST_CHECK;

/* Checks whether the change may be applied; is_meant says that an operator has confirmed it. Returns -EEXIST if a
 * policy changed without a new version, or -ECANCELED if a confirmation is missing. *reterr_message lists all
 * objections. */
int change_check(const Change *change, bool is_meant, Arena *arena, Text *reterr_message) MUST_CHECK;

#define CHANGE_ADVICE \
        "A change this large can mean a truncated or wrongly sorted file.\nIf it is intended, run closedloopctl " \
        "reload --yes"
/* Appends a summary of the change to b, with a line for each kind of thing that changes. */
void change_put(const Change *change, Buffer *b);
void change_write(const Change *change, JsonWriter *w);

/* Applies the first configuration, like engine_reload(). If a reload would refuse it, the previous roster and
 * policies stay in use until a reload succeeds, and config->rescued says why. This modifies `config`, so nothing
 * else may be using it yet. */
int engine_start(Engine *engine, Config *config, WallTime now, Arena *arena, Text *reterr_message) MUST_CHECK;
