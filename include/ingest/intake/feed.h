/* feed.h - from Kafka to the turn: records are judged where they come in, and what has to be stored joins the committer's
 * batch. Partitions find their place and go on from there; a record that kills the process is tried apart; what did not
 * fit its source is known, and can be judged again.
 * Owns:    the Kafka client, the classifier, and how far each partition has been read.
 * Errors:  in the log, and to operators: reading goes on by itself wherever it can.
 * Called:  from the loop thread. */
#pragma once

#include "base/notice.h"
#include "classify/classifier.h"
#include "intake/intake.h"
#include "runtime/committer.h"
#include "runtime/viewer.h"
#include "store/dead_letters.h"
#include "store/discontinuities.h"
#include "store/offsets.h"

typedef struct Feed Feed;

/* What the feed asks of others, and tells them. */
typedef struct FeedOps {
        bool (*has_room)(void *userdata); /* for messages of more records; else feed_continue() when there is */
        size_t (*messages)(void *userdata); /* on their way */
        void (*gap)(void *userdata, Text topic, int32_t partition, int64_t records); /* never read */
        /* What a record of kafka.acts tells, in the arena: NULL, or why it cannot be read. */
        const char *(*act)(void *userdata, const DeadLetterRow *record, Arena *arena, Act *ret);
} FeedOps;

/* Reads where the partitions stand, before the turn thread has the store. */
int feed_new(const Config *config, Session *session, const FeedOps *ops, void *userdata, Feed **ret) MUST_CHECK;
/* Begins to read. worker: for what blocks. -EINVAL: librdkafka refuses its settings. */
int feed_start(Feed *feed, sd_event *event, Committer *committer, Viewer *viewer, JobThread *worker) MUST_CHECK;
/* After the threads have ended. is_good_end: of the process. */
Feed *feed_free(Feed *feed, bool is_good_end);

/* Another configuration counts from now on. */
void feed_reconfigure(Feed *feed, const Config *config);
void feed_stop(Feed *feed); /* nothing more is read */
/* While the backlog of a downtime is awaited, batches count their responses, and are behind until all is read. */
void feed_await_backlog(Feed *feed, bool awaits);
/* There is room again, perhaps. */
void feed_continue(Feed *feed);
void feed_tick(Feed *feed); /* each second */
/* For the committer: up to where the batch has read, and events have been written; and all is read again from where the store stands. */
void feed_offsets_add(Feed *feed, Batch *batch);
void feed_forget(Feed *feed); /* all is read again from where the store stands */
void feed_fenced(Feed *feed);
/* Records that a turn has set aside, to their topic. */
void feed_letters_write(Feed *feed, const DeadLetterRow *rows, size_t count);
/* So many bytes of them are in the store, and so many of them have just lost theirs. */
void feed_letters_budget(Feed *feed, int64_t bytes, int64_t dropped);
/* So many events of cases are in the store that kafka.events does not have yet. */
void feed_events_write(Feed *feed, int64_t waiting);
/* Every batch's result, also a failed one's: the last event is kept as evidence of a later restore. */
void feed_witness(Feed *feed, const BatchResult *result);
Text restore_text(const Config *config, const Discontinuity *restore, Arena *arena); /* what it means, for operators */
/* What a turn has to say of a drill. */
void feed_drill(Feed *feed, const BatchCounts *figures);
/* What became of a flagged answer, once it is committed. */
void feed_note_again(Feed *feed, const ResponseInput *input);
/* What became of an act that was read from a record. */
void feed_note_act(const Act *act);

/* ---- how it goes ------------------------------------------------------------------------------------------------ */

Intake *feed_intake(const Feed *feed);
bool feed_knows_topic(const Feed *f, Text topic); /* its offsets are stored */
/* committer_has_duty() for work that writes to Kafka: an instance that cannot reach it leaves the duty to another. */
bool feed_may_publish(Feed *feed, Duty duty);
bool feed_is_ready(const Feed *feed); /* Kafka answers, or did not long ago */

typedef struct FeedFigures {
        int64_t answers; /* read since the start */
        int64_t records; /* likewise, but a record that is split counts once */
        int64_t replays; /* completed since the start */
        int64_t gaps, gap_records;
        int64_t unread; /* partitions that no instance has read for long */
        Text cluster; /* whose offsets these are; absent: not known yet */
        WallTime out_since;   /* Kafka is unwell; unset: it is not */
        bool is_full;         /* of dead letters: nothing is read */
        int letters_error;    /* of the last dead letter; 0: it went well */
        int events_error;     /* likewise of an event */
        int64_t deaths;       /* of this service, one soon after the other */
        WallTime dying_since; /* they are so many that something must be wrong; unset: they are not */
        Discontinuity restore; /* that this process has recorded; zeros: none */
} FeedFigures;
FeedFigures feed_figures(const Feed *feed);
/* Answers of a source, by its place in the configuration, since this was last asked for. */
int64_t feed_judged_take(Feed *feed, size_t source, RecordClass judged);
size_t feed_misfit_count(const Feed *feed, size_t source);
/* Accepts what does not fit a source, or all, and returns how much that was. A mismatch that lasts returns after a restart. */
int feed_dismiss(Feed *feed, Text source);
/* What does not fit a source, of the kind that this notice is for; "" if all does. */
Text feed_misfits(const Feed *feed, size_t source, NoticeId id, Arena *arena);
const Fit *feed_fit(const Feed *feed, size_t source);

/* ---- what people ask for ---------------------------------------------------------------------------------------- */

/* An operator puts a partition elsewhere; kept by the caller until done is called, on the loop. */
typedef enum PlaceWhere {
        PLACE_BEGINNING,
        PLACE_END,
        PLACE_OFFSET,
} PlaceWhere;
typedef struct Placement Placement;
struct Placement {
        Text topic;
        int32_t partition;
        PlaceWhere where;
        int64_t offset; /* PLACE_OFFSET */
        void (*done)(Placement *placement);
        void *userdata;

        /* out */
        int error;          /* 0; -EAGAIN: Kafka does not answer; -ERANGE: not in the log; else the store's */
        int64_t begin, end; /* of the log; unless -EAGAIN */
        int64_t from, to;   /* from -1: the partition was never read */
        int64_t skipped;    /* recorded as a gap */

        /* the feed's */
        Feed *feed;
        bool is_new_log; /* what was read before was another one */
        OffsetRow row;   /* as it was stored; topic absent: it was not */
};

typedef enum AcceptanceStage {
        ACCEPTANCE_CONNECTING,
        ACCEPTANCE_STORING,
        ACCEPTANCE_STORED,
} AcceptanceStage;

/* An operator accepts the brokers as the new cluster. Kept by the caller until done is called, later, on the loop. */
typedef struct ClusterAcceptance ClusterAcceptance;
struct ClusterAcceptance {
        Arena *arena;
        void (*done)(ClusterAcceptance *acceptance);
        void *userdata;

        /* out */
        int error; /* 0; -EALREADY: it is the same cluster; -ENOTCONN: no broker answers; else the store's */

        /* the feed's */
        Feed *feed;
        Text id;
        AcceptanceStage stage;
        int ticks_left;
};

/* Puts a registry schema into the schema cache, or the fact that there is none. done runs later, on the loop; error is NULL
 * unless the registry is unavailable. */
typedef void (*SchemaLookupDone)(void *userdata, const char *error);
void feed_schema_lookup(Feed *feed, Text schema_url, SchemaLookupDone done, void *userdata);

/* A command that decodes records asks the registry again about schemas that failed before the command began. */
typedef struct SchemaRecheck {
        WallTime since;
        bool is_done; /* for the current record; guarantees progress if the clock steps */
        bool is_unavailable;
} SchemaRecheck;

static inline bool recheck_is_due(SchemaRecheck *recheck, const DecodedRecord *d)
{
        recheck->is_done = !recheck->is_unavailable && decoded_needs_lookup(d, recheck->is_done ? SCHEMA_EVER : recheck->since);
        return recheck->is_done;
}

typedef struct LetterList {
        Arena *arena; /* of the rows */
        DeadLetterRow *rows;
        int count; /* or an error */
} LetterList;

/* Dead letters are judged again; kept by the caller until done is called, on the loop, after all is committed. */
typedef struct Replay Replay;
struct Replay {
        int64_t number; /* this one alone; 0: not by number */
        Text reason;    /* those with this reason; absent: all but those that somebody has decided to leave */
        void (*done)(Replay *replay);
        void *userdata;

        /* out */
        int error; /* of the store: what was done until then is done */
        size_t found, replayed, flagged, unreadable, homeless;
        size_t deadly;     /* what tries them dies of them still */
        size_t refused;    /* acts */
        char refusal[304]; /* why the last of them was */

        /* the feed's */
        Feed *feed;
        LetterList list;
        int at;        /* in the list: the one that is being judged */
        int64_t after; /* letters up to this number are done */
        SchemaRecheck recheck;
};

/* What became of answers that were read again. */
typedef struct AgainCounts {
        size_t opened, joined, known, anonymous;
        size_t too_old; /* of the opened: they alert nobody */
        size_t growing; /* wait for more of themselves, or have changed what was known */
} AgainCounts;

/* What a source's topic had until now is judged again, or only looked at. Kept by the caller until done is called,
 * on the loop, after all is committed. One at a time. */
typedef struct Reread Reread;
struct Reread {
        Arena *arena;
        Text source;
        int32_t partition;                                  /* -1: all */
        int64_t from, to;                                   /* offsets; -1: not given */
        WallTime since;                                     /* where `from` is not given; unset: the beginning */
        /* Instead of judging: gets each response as JSON, or the record as it is and why it cannot be decoded. */
        void (*look)(Reread *reread, const Record *record, const char *error);
        void (*done)(Reread *reread);
        void *userdata;

        /* out */
        int error; /* 0; -ETIMEDOUT, -EIO: Kafka; -EAGAIN: the store */
        Text words;
        size_t read, judged[RECORD_CLASS_MAX];
        WallTime oldest; /* of the records that were read */
        AgainCounts became; /* of the flagged ones */
};

bool feed_place(Feed *feed, Placement *placement); /* false: no source reads this topic */
void feed_replay(Feed *feed, Replay *replay);
const char *feed_reread(Feed *feed, Reread *reread); /* NULL, or why not */
bool feed_accept_cluster(Feed *feed, ClusterAcceptance *acceptance); /* false: one is running, or the daemon stops */
