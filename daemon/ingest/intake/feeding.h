/* feeding.h - a Feed, and what its files tell each other about it. */
#pragma once

#include <limits.h>
#include <stdatomic.h>

#include "base/number_set.h"
#include "intake/feed.h"
#include "intake/lookback.h"
#include "intake/producer.h"
#include "mark.h"
#include "store/dead_letters.h"
#include "store/offsets.h"

enum {
        SOURCES_MAX = 64,
        INPUTS_MAX = 1024, /* in a batch, then no more is read: whoever waits for the next one does not wait long */
        ACTS_MAX = 64,     /* among them: each takes as long as many answers */
};

typedef struct SchemaLookup SchemaLookup;
typedef struct SourceHealth SourceHealth;

/* How far one partition has been read, and how far the store knows of it. */
typedef struct Bookmark {
        OffsetRow at;           /* behind the last record judged; its topic is in bookmark_memory */
        int64_t stored_offset;  /* as of the last batch that was submitted */
        WallTime arrived_at;    /* the last record judged reached Kafka no earlier; unset: unknown */
        bool is_new_log;        /* it is not the one that was read before */
        bool has_new_anchor;    /* to be stored although the offset has not moved */
        bool is_held;           /* while the next record is tried, or its schema is looked up */
        bool is_gone;           /* it is not in the log: where that begins and ends is being asked */
        const SchemaLookup *awaits;
        bool has_looked_up; /* the schema of the next record */
} Bookmark;

typedef enum SuspectState {
        SUSPECT_UNTRIED,
        SUSPECT_INNOCENT,
        SUSPECT_KILLS,
} SuspectState;

/* Looking up where the partitions of a topic start. */
typedef struct StartLookup StartLookup;

/* Translating a topic's offsets to another cluster. */
typedef struct TopicMove TopicMove;

/* A record that was being judged when a process ended. */
typedef struct Suspect {
        MarkedRecord at;
        SuspectState state;
} Suspect;

/* Of one of them, in a process of its own. */
typedef struct Trial Trial;
typedef void (*TrialDone)(void *userdata, const Place *place, bool kills);

typedef struct KafkaOutage {
        bool is_out;
        MonoTime since; /* it is out */
        bool was_well;  /* once since the start */
        unsigned told;  /* a bit for each state that was logged in this outage */
} KafkaOutage;

/* Answers of a source since then, while its mapping did not fit. */
typedef struct PassedOver {
        char source[128];
        WallTime since;
        uint64_t mapping; /* fit_settings() then */
} PassedOver;

enum {
        LETTERS_AT_ONCE = 32 /* each may be as large as a record */
};

/* Dead ones, on their way to their topic. */
typedef struct Letters {
        size_t gather_bytes_max; /* of a batch that has any: then no more is read */
        size_t out;    /* written, and no result yet */
        LetterList pending; /* in the store; its arena NULL: not asked for */
        bool has_more; /* of them wait there */
        unsigned ticks;
        bool is_full;     /* no room for more of them: reading pauses */
        bool has_dropped; /* it was said that some have lost their bytes */
        int error;        /* that was told of; 0: the last one went well */
} Letters;

/* One of them; those of a case stand together, in their order. */
typedef struct OutEvent {
        int64_t case_number;
        enum {
                OUT_WAITS,
                OUT_SENT,
                OUT_ARRIVED,
        } state;
        Text key, body;
} OutEvent;

/* Events on their way to kafka.events. */
typedef struct EventPage {
        Arena *arena; /* NULL: none are; the other members count as long as there is one */
        OutEvent *events;
        int count;    /* or an error of the store; the viewer's until they are read */
        int missing;  /* of these have not arrived; 0 until they are read */
        int64_t end;  /* the last of their rows */
} EventPage;

typedef struct Events {
        EventPage page;  /* what is out: the next one is read when all of it has arrived */
        int64_t arrived; /* all rows up to this one; ... */
        int64_t told;    /* ... up to this one the store was told so */
        int error;       /* of the last that did not arrive; 0: a whole page has since */
        unsigned ticks;
        bool is_stale; /* another instance may have gone on meanwhile */
} Events;

/* What has to be known of the store before a partition is read. */
typedef struct Footing {
        Arena *arena; /* NULL: it is not being asked */
        OffsetRow *offsets;
        Place *suspects;
        Text cluster, moved_topics;
        int offset_count, suspect_count; /* or errors */
        StoredIds counted;
        int counted_error;
        bool is_stale;                   /* others may have written since it was asked for */
} Footing;

/* A shared store at one moment. */
typedef struct GroupCensus {
        Arena *arena; /* NULL: it is not being asked */
        bool is_for_reread;
        int error;
        OffsetRow *offsets;
        int offset_count;
        int64_t gaps, gap_records;
        int64_t counted_after; /* Feed.counted_position when the census began */
        StoredIds counted;     /* the responses that any instance has counted since then */
        Text cluster, passed;
        bool is_passed_stale; /* this instance has changed it since */
        int64_t read;    /* partitions, as the instances say */
        int64_t members; /* of the group, likewise */
} GroupCensus;

enum {
        WITNESS_BYTES = 128
};

typedef struct RestoreWatch {
        char installation[32], place[PATH_MAX];
        WallTime started_at, since; /* since: when the newest case at the start was opened */
        bool is_new;                /* the database had no offsets then */
        bool has_journal;           /* of erasures */
        EventStamp last, written;   /* committed by this instance; in the file */
        EventStamp evidence;        /* an event that the database must have */
        WallTime former_at;         /* the newest event of another database */
        bool has_evidence;          /* it is still to be checked */
        bool has_checked_file;      /* so the file may be overwritten */
        int group_tries;            /* left, to read the consumer group's evidence */
        bool is_busy;               /* another thread uses this */
        Discontinuity found, recorded; /* by the running check; by an earlier one */
        int error;
} RestoreWatch;

/* Ends the reason of a dead letter whose other responses were processed. */
#define PARTLY_READ " in some of its responses"

/* Rows of the store's meta table. */
#define CLUSTER_KEY "kafka_cluster"
#define MOVED_TOPICS_KEY "kafka_moved_topics" /* their offsets are of the former cluster; separated by spaces */
#define PASSED_KEY "passed_over"

struct Feed {
        sd_event *event;
        Config *config;
        Committer *committer;
        Viewer *viewer;
        JobThread *worker;
        const FeedOps *ops;
        void *userdata;
        Intake *intake;
        Classifier *classifier;
        Arena *decoding; /* of one record */
        struct {
                SchemaLookup *lookups;
                JobThread *thread; /* NULL until the registry is needed */
                atomic_bool is_cancelled;
        } schemas;
        struct {
                SourceHealth *sources; /* in the configuration's order */
        } health;
        unsigned ticks;

        bool is_stopping;
        bool is_continued; /* the bookmarks are those of the store */
        bool has_caught_up; /* as of the last tick; only where signals, a downtime or other instances may ask for it */
        bool awaits_backlog; /* of a downtime */
        int64_t answers_batched; /* of `answers`: those that have left with a batch, or were discarded */
        WallTime now;      /* sampled once for each run of records */
        int64_t records, answers, replays;
        size_t acts_gathered; /* in the batch that has not left yet */
        Growing *growing; /* the turn's */
        int64_t (*judged)[RECORD_CLASS_MAX]; /* of each source, since they were last asked for */

        bool is_shared; /* the store */
        GroupCensus census;
        int64_t members;      /* instances that are in the group */
        bool is_all_read;     /* each partition, by some instance */
        int64_t unread;       /* partitions that no instance has read for long */
        MonoTime all_read_at; /* or it could not be known */

        Footing footing;
        int64_t counted_position; /* The observer has loaded the stored response IDs up to here. */
        Arena *bookmark_memory;
        Bookmark *bookmarks;
        size_t bookmark_count, bookmark_capacity;
        size_t bookmark_last; /* where the last record belonged: runs of one partition are long */
        StartLookup *lookups; /* under way */
        char *cluster;        /* whose offsets these are; NULL: not known yet */
        char *met_cluster;    /* of the brokers; NULL: not known yet */
        Text moved_topics;    /* see MOVED_TOPICS_KEY; in bookmark_memory */
        TopicMove *moves;     /* under way */
        ClusterAcceptance *acceptance; /* the running command */
        RestoreWatch restore;
        int64_t gaps, gap_records;
        KafkaOutage outage;

        JudgingMark *mark;
        Suspect *suspects;
        size_t suspect_count;
        NumberSet suspect_offsets;
        bool wants_hold;     /* of partitions whose next record is tried */
        Trial *trials;       /* under way */

        Letters letters;
        Events events;
        Fit *fits; /* of each source of the configuration */
        PassedOver passed[SOURCES_MAX];
        size_t passed_count;
        Reread *reread; /* under way, until all of it is committed */
        bool reread_waits; /* for a census: how far the others have read */
        bool reread_needs_schema;
        SchemaRecheck reread_recheck;
        LookBack *back; /* which reads it */
};

/* bookmark.c */
int bookmarks_load(Feed *f, Session *session) MUST_CHECK; /* and the suspects; before the turn thread has the store */
Bookmark *bookmark_add(Feed *f, const OffsetRow *row);
Bookmark *bookmark_find(Feed *f, Text topic, int32_t partition); /* NULL */
void bookmark_resume(Feed *f, Bookmark *b);                      /* reads on from there */
void bookmark_follow(Feed *f, const OffsetRow *row);             /* of another instance's partition */
/* A row of the store's meta table, with the next batch. What cannot be written now is with the next change. */
void feed_keep(Feed *f, const char *key, Text value);
/* cluster_id.c */
bool cluster_differs(const Feed *f, Text stored);
void cluster_follow(Feed *f, Text stored); /* only with the bookmarks, which belong to that cluster */
bool on_cluster(void *userdata, Text id);
void acceptance_tick(Feed *f);
/* move.c */
bool topic_awaits_move(const Feed *f, Text topic); /* its offsets must not be used */
void move_start(Feed *f, Text topic, int32_t partition_count); /* its partitions are reported again afterwards */
void moves_free(Feed *f);
const char *missing_offsets_text(const Feed *f, Arena *arena); /* lists the partitions with OFFSET_NONE */
/* restore.c */
void restore_load(Feed *f, Session *session); /* after the bookmarks */
void restore_tick(Feed *f);
void restore_close(Feed *f);
bool restore_holds(const Feed *f, const Source *source); /* its topic is not read yet */
bool restore_is_checked(const Feed *f); /* until then no action is read and no offset committed to the group */
void witness_format(const RestoreWatch *w, EventStamp event, char ret[static WITNESS_BYTES]);
/* schema_lookup.c */
void schema_await(Feed *f, Bookmark *b, Text schema_url); /* holds the partition; its next record then comes again */
void schema_lookups_tick(Feed *f);
bool schema_lookups_stop(Feed *f); /* false: the thread still runs and uses the feed */
/* source_health.c */
void source_health_load(Feed *f, Store *store);
void source_health_renew(Feed *f, const Config *before);
void source_health_free(Feed *f);
void source_health_tick(Feed *f);
void source_health_count(Feed *f, const Source *source, const char *dead_reason); /* NULL: the record was readable */
int source_health_dismiss(Feed *f, const Source *source); /* returns how many problems there were */
void source_health_replayed(Feed *f, const Source *source);
Text source_health_text(const Feed *f, size_t source, Arena *arena); /* absent: no such problem */
/* start_time.c: where start = "latest" begins in the source's topic. Stored on first use. */
int start_time_get(Store *store, const Source *source, WallTime configured_at, WallTime *ret) MUST_CHECK;
void start_times_record(Store *store, const Config *config);
void start_times_record_later(Feed *f); /* with the next batch */
/* sharing.c */
bool can_store(void *userdata);
bool others_can_read(void *userdata);
void on_given(void *userdata);
void on_recalled(void *userdata);
void on_lost(void *userdata, const char *why);
void census_ask(Feed *f);
/* act.c: records of kafka.acts */
void act_read(Feed *f, const Record *record);
void act_again(Replay *replay, const DeadLetterRow *row);
/* place.c */
int places_load(Feed *f, Store *store) MUST_CHECK;
void on_stopped(void *userdata, Text topic, int32_t partition, KafkaHealth why);
void on_unverified(void *userdata, Text topic, int32_t partition);
/* outage.c */
void on_health(void *userdata, KafkaHealth health, Text words);
WallTime outage_began_at(const KafkaOutage *outage); /* unset: there is none */
/* suspect.c */
int death_load(Feed *f, Store *store) MUST_CHECK; /* what the last process was judging is a suspect in the store */
void suspect_add(Feed *f, const Place *place);
Suspect *suspect_find(const Feed *f, const Place *place); /* NULL: it is none */
/* Its partition is held meanwhile, then the record comes again. */
void suspect_try(Feed *f, Bookmark *b, const Record *record);
void poison_note(const Place *at);
void deaths_tick(Feed *f);
/* trial.c */
void trial_start(Feed *f, const Source *source, const Place *place, Text value, RecordContext context, TrialDone done,
                 void *userdata);
void trials_forget(Feed *f);
/* fit_watch.c */
void fits_renew(Feed *f, const Config *before); /* NULL: at the start */
void fits_tick(Feed *f);
/* passed_over.c */
void passed_load(Feed *f, Store *store);
void passed_set(Feed *f, Text stored);
void passed_note(Feed *f, const Source *source, WallTime since); /* each second, as long as it is so */
void passed_forget(Feed *f, Text source, WallTime since);        /* judged again since then */
/* The command that judges them again; absent: none are known, or the mapping is still the same. */
Text passed_words(const Feed *f, const Source *source, Arena *arena);
/* drill.c */
void on_drill(void *userdata, int64_t number, int error);
static inline bool is_of_drill(const Record *record)
{
        return text_starts(record->key, TEXT(DRILL_KEY));
}
/* events.c */
void on_event(void *userdata, int64_t number, int error);
void events_tick(Feed *f);
/* letters.c */
void on_dead_letter(void *userdata, int64_t row, int error);
void letters_tick(Feed *f);
void letter_decide(Feed *f, int64_t row, DeadLetterState state); /* what became of one, with the next batch */
/* reread.c */
void reread_begin(Feed *f, int error); /* of the census that it has waited for */
void reread_continue(Feed *f);
void reread_forget(Feed *f); /* nothing more of it is read */
