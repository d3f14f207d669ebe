/* world.h - the world of a story: its virtual time, its company, its receivers, and what was said in it.
 * Owns:    an arena, a stage.
 * Errors:  fail() says what was expected, ends the story and does not come back. */
#pragma once

#include <setjmp.h>

#include "calendar/zones.h"
#include "config/config.h"
#include "engine/change.h"
#include "rehearsal/stage.h"

enum {
        WORDS_MAX = 48
};

/* A message that was accepted by its receiver. */
typedef struct Told {
        WallTime at;
        Text recipient, channel;
        Message message;
        RecipientKind why;
        int64_t case_number;
        int64_t count; /* that the message speaks of */
        Text cases;    /* that a list shows, in its order: "4 2 3" */
        Text key;
        Text words; /* title and body */
        size_t instance; /* that has sent it */
        bool is_expected;
} Told;

/* When a receiver that takes its time will have answered this message, also if it is sent again after a restart. */
typedef struct Slow {
        Text key;
        WallTime answer_at;
} Slow;

typedef struct Behaviour {
        Text channel;
        FateKind fate;
        bool is_silent; /* temporary: not even a status */
        Span takes;
        int tries;
} Behaviour;

typedef struct StoryRecord {
        Text id, topic, value;
        const Source *source;
        WallTime record_time;
        bool has_waited; /* in Kafka, since record_time */
} StoryRecord;

typedef struct StoryTopic {
        Text name;
        int64_t next_offset;
} StoryTopic;

typedef struct World {
        const struct Venue *venue;
        Buffer *said; /* to who has written the story */
        bool is_misspelt; /* it has failed by how it is written, not by what happens */
        int64_t effort;   /* see world_spend() */
        bool has_outage;  /* a delivery has failed */
        const char *file;
        int line;
        jmp_buf failed;
        Arena *arena;
        ZoneCache *zones;
        Text config_name;
        Stage stage;
        const Zone *zone;
        Span jumped;   /* the wall clock, against the one that nobody sets */
        Span set_back; /* all its steps back together */
        Span believed; /* so much of that nobody doubts any more */
        int64_t boot_id;
        WallTime booted_at;
        bool is_synchronised, in_doubt;
        bool clock_waits; /* `before the clock`: what is due now waits for the next statement's turn */
        bool has_started;
        bool has_crashed; /* since the turn began: what it has told may be told again */
        size_t instance;    /* to which the next line goes */
        bool has_instances; /* the story itself says which that is, and which of them run */
        unsigned cut_off;   /* from all receivers; a bit for each */
        unsigned stalled;   /* for a time: what they had sent may be told again */

        Told *told;
        size_t told_count, told_capacity;
        Slow *slow;
        size_t slow_count, slow_capacity;
        Behaviour *behaviours;
        size_t behaviour_count, behaviour_capacity;
        StoryRecord *records;
        size_t record_count, record_capacity;
        StoryTopic *topics;
        size_t topic_count;
        bool delivers_twice;
        Text drill_key; /* of a record that was written and is not read yet */
        bool loses_drills;
        bool is_behind; /* in reading Kafka */
        struct StoryLine *habits; /* `every day ...` */
        size_t habit_count, habit_capacity;

        Text words;          /* of the message that was expected last */
        const char *verdict; /* of the last answer */
        const char *reason;  /* why the last act was refused; NULL: it was not */
        const char *warning;
        bool is_repeated, refusal_is_open;
        bool anything_goes; /* only the promises are checked */
        BatchCounts figures;
} World;

/* One line of a story. */
typedef struct StoryLine {
        Text words[WORDS_MAX];
        size_t count;
        struct {
                Text name, value;
                bool is_quoted;
        } options[WORDS_MAX];
        size_t option_count;
        uint64_t *asked; /* bit n: option n means something to its statement */
        Text stars[8]; /* what the pattern's * stood for */
        Text *rest;    /* what its ... stood for */
        size_t rest_count;
} StoryLine;

typedef struct StoryStatement {
        const char *pattern; /* see line_matches() */
        void (*run)(World *w, StoryLine *line);
} StoryStatement;

/* Where stories are played: beside a company's rules, or in our tests, which watch each step. */
typedef struct Venue {
        Config *(*config)(World *w, Text name); /* as of w->stage.now */
        const StoryStatement *statements;       /* that only this venue knows, up to one without a pattern */
        const char *store;                      /* its path; NULL: in memory */
        bool is_shared;                         /* see Stage */
        const char *place;                      /* where config() finds its files */
        bool restarts_everywhere;
        size_t instances; /* that share the store, of which each line goes to another; 0: it is not shared */
        bool shows; /* `show it` does */
        /* Answers name fields, not the keys of a record; what goes to operators and leaders need not be expected; the
         * story's effort is bounded. */
        bool is_company;
        /* Each may be NULL. */
        void (*turned)(World *w);
        void (*rests)(World *w);
        void (*sends)(World *w, const Delivery *d);
        void (*waits)(World *w, WallTime until); /* nobody does anything until then */
        void (*waited)(World *w);
        void (*failed)(World *w); /* may say more */
} Venue;

typedef struct CaseList {
        Arena *arena;
        Case *cases;
        size_t count;
} CaseList;

/* [Mon] [2026-11-20] 16:00[:30] [Europe/Berlin] */
typedef struct Moment {
        int weekday; /* -1: not said */
        bool has_date;
        int32_t year;
        int month, day, hour, minute, second;
        const Zone *zone;
} Moment;

/* line.c: words, options and times of a statement */
_Noreturn void fail(World *w, const char *format, ...) PRINTF_LIKE(2, 3);
#define misspelt(w, ...) ((w)->is_misspelt = true, fail((w), __VA_ARGS__))
void check(World *w, int error, const char *what);
void line_read(World *w, const char *text, StoryLine *ret);
Text option_of(const StoryLine *line, const char *name);
bool line_matches(StoryLine *line, const char *pattern);
Text words_join(World *w, const Text *words, size_t count);
bool moment_is_valid(World *w, Text text);
Moment moment_read(World *w, const Text *words, size_t count);
WallTime moment_instant(World *w, const Moment *m);
Text time_text(World *w, const Zone *zone, WallTime t);
bool time_is(World *w, WallTime t, const Text *words, size_t count);
Span span_read(World *w, Text text);
void value_write(JsonWriter *json, Text value, bool is_quoted); /* a plain number stays one, [a b] is a list */

/* made_answer.c: the record of this source in which the line's options are the fields. Its time is the record's own. */
Text answer_of_fields(World *w, const Source *source, const StoryLine *line, Text id);

/* statement.c: the language. What is wrong is said in `words`, in one line or more. */
bool story_play(const Venue *venue, const char *file, Text story, Buffer *words);
Text told_text(World *w, const Told *t); /* as it would be expected */

/* world.c: receivers, turns, beginning and ending */
Behaviour *behaviour_of(World *w, Text channel);
void world_spend(World *w); /* for a turn, a message, an answer, a line or a day: an endless story fails */
void world_turn(World *w); /* with what is in stage_batch() */
void world_advance(World *w, WallTime until, bool also_then);
void world_settle(World *w);
CaseList cases_read(World *w, Arena *arena);
void config_swap(World *w, Config *config);
void world_start(World *w);
void world_restart(World *w);
void world_end(World *w);
