/* change.h - what a new configuration would change for those who are there: said before it happens (promise S9).
 * A list that was cut off at the end of a line can be read, and would hand everybody's cases over; one of which a single
 * column was sorted would send them to the wrong people. What would change much at once is done only when somebody has
 * said that it is meant.
 * Owns:    nothing; texts live in the arena.
 * Called:  change_plan() from the turn thread; change_look() by anybody, also beside a daemon that runs. */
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
        CHANGE_OWNERS,    /* gone: who is there and loses territories to others */
        CHANGE_ADDRESSES, /* gone: who has an address that was somebody else's, who is there */
        CHANGE_KIND_MAX,
} ChangeKind;

typedef struct ChangeCount {
        size_t before, gone, fresh;
        Text gone_names; /* the first of them */
} ChangeCount;

typedef struct ChangeDetail {
        const char *kind; /* "route", "channel", "recipients", "source", "territory", "retention" */
        Buffer text;
        Text command; /* that the text recommends; absent: none */
} ChangeDetail;

typedef struct Change {
        const Config *next; /* these two only after change_plan() */
        ConfigDiff diff;
        ChangeDetail *details;
        size_t detail_count, detail_capacity;
        ChangeCount counts[CHANGE_KIND_MAX];
        int64_t cases;   /* open ones that would go to others, because whose they are is gone */
        Text owners;     /* "5 of ana, 2 of ben" */
        RosterPlan open_cases;
        Text policies;   /* a line for each that was changed without a new version: refused; absent: none */
        bool is_large;   /* somebody has to say that it is meant */
        bool has_unknown_owner; /* likewise: a route names somebody new who is not in the roster */
} Change;

/* Against what is in force; before anything is, against what was when the service ended. */
int change_plan(Session *session, const Config *next, WallTime now, Arena *arena, Change *ret) MUST_CHECK;
/* A start asks only about people and policies. */
int change_at_start(const Config *in_force, const Config *next, Store *store, WallTime now, Arena *arena, Change *ret) MUST_CHECK;
/* Against what is, or was, in force by the store at next->sqlite_path. Opens no store and counts no cases. -EACCES: this
 * user may not look there; -ENOENT: there was none yet. */
int change_look(const Config *next, WallTime now, Arena *arena, Change *ret) MUST_CHECK;

/* All that speaks against it, at once: -EEXIST a policy without a new version, -ECANCELED it changes much. */
int change_check(const Change *change, bool is_meant, Arena *arena, Text *reterr_message) MUST_CHECK;

#define CHANGE_ADVICE \
        "A change this large can mean a truncated or wrongly sorted file.\nIf it is intended: closedloopctl reload --yes"
/* A line for each kind of which something changes. */
void change_put(const Change *change, Buffer *b);
void change_write(const Change *change, JsonWriter *w);

/* For a start whose files are wrong, because of `why`: with the lists of people that were in force, which may be all that
 * is wrong. -ENOENT: there were none; -EINVAL: it does not help. */
int config_load_in_force(const char *path, WallTime now, Text why, Config **ret) MUST_CHECK;

/* engine_reload() for the start. Where a reload would be refused, people and policies are as they were before, until there
 * is one that is not: config->rescued says why. The configuration is nobody else's yet. */
int engine_start(Engine *engine, Config *config, WallTime now, Arena *arena, Text *reterr_message) MUST_CHECK;
