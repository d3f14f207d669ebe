/* intake.h - Kafka in: the topics of every source, read by assign() from offsets that the database gives; and dead
 * letters and events out. With a shared store, only the partitions that a consumer group gives this instance. The only
 * header that speaks for librdkafka.
 * Owns:    a consumer, its queues and wake-up descriptors; a producer once a record has to be written.
 * Errors:  what goes wrong with Kafka is a health state with words, not an error: reading goes on by itself.
 * Called:  from the loop thread; intake_find_starts() and intake_find_ends() alone block (at most the timeout) and are
 *          for the worker. They must have returned before intake_free(). No function of the intake may be called from
 *          ops->record but intake_continue(), record_hash() and record_header*(); from the other ops all but
 *          intake_free() and intake_reconfigure(). */
#pragma once

#include <systemd/sd-event.h>

#include "base/job_thread.h"
#include "base/notice.h"
#include "config/config.h"
#include "format/decode.h"
#include "store/dead_letters.h"

typedef struct Intake Intake;

/* One record as it came. Valid during the call only. */
typedef struct Record {
        const Source *source;
        Place place;
        Text key;           /* absent: null */
        Text value;         /* absent: a tombstone */
        const void *native; /* for record_header() and record_headers_write() */
        WallTime absent_at; /* when the broker last said that the log ended before it; unset: unknown */
} Record;

/* Of the value's bytes, for the anchor. It is stored, so it is the same in every version and on every machine; no
 * defence against somebody who looks for collisions. A tombstone is 0. */
uint64_t record_hash(const Record *record);

/* The last header of that name; absent if there is none. */
Text record_header(const Record *record, const char *name);
RecordContext record_context(const Record *record, Arena *arena);
/* JSON array of [name, base64 value or null], in order, for a dead letter; "[]" without headers. A name that is not
 * UTF-8 loses the bytes that are not. */
Text record_headers_write(const Record *record, Arena *arena);
/* All that sets it aside, but for the reason. */
DeadLetterRow record_letter(const Record *record, Arena *arena);

typedef enum KafkaHealth {
        KAFKA_OK,
        KAFKA_CONNECTING, /* not heard of any broker, or of every topic, yet */
        KAFKA_UNREACHABLE,
        KAFKA_DNS,
        KAFKA_TLS,
        KAFKA_AUTH,
        KAFKA_ACL,
        KAFKA_NO_TOPIC,
        KAFKA_OFFSET_GONE,    /* a partition stands still: its offset is not in the log */
        KAFKA_TOPIC_REPLACED, /* a partition stands still: where its last record was there is another one, or none */
        KAFKA_OTHER_CLUSTER,  /* all stand still: the brokers are not those that the offsets are of */
        KAFKA_STUCK,      /* a partition stands still, nobody knows why: it is assigned again, the client made anew */
        KAFKA_UNREADABLE, /* a partition stands still: a checksum is wrong, or a record too large; it is tried again */
        KAFKA_NO_GROUP,   /* the consumer group refuses this instance, or does not answer */
        KAFKA_NOT_STARTED, /* a partition has had no offset to read from for too long */
        KAFKA_REGISTRY,    /* a partition waits for a schema */
        KAFKA_TRANSACTION, /* records wait behind an open transaction */
        KAFKA_HEALTH_MAX,
} KafkaHealth;

typedef struct KafkaHealthRow {
        const char *text;  /* "ok", "unreachable", ... */
        NoticeId notice;   /* what the log says of it; NOTICE_MAX: not worth a word */
        const char *fault; /* whose it is: where to look first */
} KafkaHealthRow;
extern const KafkaHealthRow KAFKA_HEALTHS[KAFKA_HEALTH_MAX];

/* The last record that was read: tells whether the topic is still the same. */
typedef struct Anchor {
        int64_t offset; /* -1: none */
        uint64_t hash;
        WallTime time;
} Anchor;

typedef struct IntakeOps {
        /* The next record, in the order of its partition. Must not keep any of it. */
        void (*record)(void *userdata, Record *record);
        /* Every record before next_offset has been handed out. This follows the last of a partition's consecutive
         * records, which is then `last`. It also reports transaction markers and aborted records at the end of the
         * log, which are never handed out; last.offset is then -1. */
        void (*position)(void *userdata, Text topic, int32_t partition, int64_t next_offset, Anchor last);
        /* A run of records has ended: time to commit what was gathered. Only after at
         * least one record. */
        void (*drained)(void *userdata);
        /* May more records come now, or (is_act) more of config->acts? Asked before each, also when none may be there;
         * after false, call intake_continue() when there is room again. It is asked again each second in any case. */
        bool (*has_room)(void *userdata, bool is_act);
        /* A partition of a source's topic that is not assigned: answer, now or later, with intake_resume(). Told once,
         * and again after intake_ask_again(), intake_restart() and when a deleted topic comes back: then after
         * ops->drained, for what was read of it before. partition_count is how many the topic has. */
        void (*partition)(void *userdata, const Source *source, int32_t partition, int32_t partition_count);
        /* Before any partition is reported, and when it changes: which cluster this is. False: nothing of it is read until
         * intake_meet_again(). Never told of brokers that have no such id. */
        bool (*cluster)(void *userdata, Text id);
        /* A partition stands still until it is assigned again. KAFKA_OFFSET_GONE: its offset is not in the log; find
         * out with intake_find_ends(), then assign it or say with intake_stand() why it stays. KAFKA_TOPIC_REPLACED: it
         * has been said. */
        void (*stopped)(void *userdata, Text topic, int32_t partition, KafkaHealth why);
        /* The anchor's record is not in the log any more, by age or compaction: reading goes on unverified. */
        void (*unverified)(void *userdata, Text topic, int32_t partition);
        /* health changed, or what is wrong with topics and partitions; text is one line for an operator, without
         * secrets. Other words for the same outage are not told: intake_health() has the latest. */
        void (*health)(void *userdata, KafkaHealth health, Text text);
        /* A dead letter was written (error 0), or could not be (negative errno): try again later. -EMSGSIZE: the broker
         * does not take records of this size; -ENOENT: no such topic; -EACCES: not allowed to write to it. */
        void (*dead_letter)(void *userdata, int64_t row, int error);
        /* The same of an event, by the number that it was given with. */
        void (*event)(void *userdata, int64_t number, int error);
        void (*drill)(void *userdata, int64_t number, int error); /* and of a drill */

        /* The rest only in a group. Whoever cannot store what it reads leaves its partitions to others. */
        bool (*can_store)(void *userdata);
        bool (*others_can_read)(void *userdata); /* in its place: they are in the group */
        /* It has its partitions, perhaps none. Others may have read them: only the store knows where they stand. */
        void (*given)(void *userdata);
        /* Nothing more of them is handed out. Store what was, then intake_yield(); that is waited for some seconds. */
        void (*recalled)(void *userdata);
        /* They may be somebody else's already: what was read and is not stored is to be dropped. */
        void (*lost)(void *userdata, const char *why);
} IntakeOps;

/* What librdkafka thinks of the brokers' properties, without connecting: 0, or -EINVAL and what is wrong, in arena. */
int intake_check(const KafkaConfig *kafka, Arena *arena, Text *reterr_message) MUST_CHECK;

/* Returns at once; connecting goes on in the background. -EINVAL: see intake_check(). The configuration may be replaced
 * by intake_reconfigure() later; references are counted. ops must outlive the intake. worker: for what blocks; it has to
 * end first. */
int intake_new(sd_event *event, JobThread *worker, const Config *config, const IntakeOps *ops, void *userdata,
               Intake **ret) MUST_CHECK;
/* Closes within INTAKE_CLOSE_SECONDS, though brokers are gone: then what librdkafka still holds is left to the end of
 * the process. What is still in Kafka's queues is forgotten, the database knows where to go on. */
enum {
        INTAKE_CLOSE_SECONDS = 3
};
Intake *intake_free(Intake *intake);
DEFINE_CLEANUP(Intake, intake_free)

/* Of a partition that has stopped with KAFKA_TOPIC_REPLACED: the record that is missing. Later ones may have been read. */
Anchor intake_anchor(const Intake *intake, Text topic, int32_t partition);
/* Compares every partition's anchor again before more of it is handed out. */
void intake_verify_logs(Intake *intake);
/* Reads this partition from this offset (>= 0) on, also if it is being read already, after a look at the anchor: it is
 * fetched again and compared, but not handed out. Right for a partition that was not reported yet: at a restart, assign
 * what the database knows at once. -ENOENT: no source has this topic. -EIO: librdkafka refused; the partition is
 * reported again. That of another instance is left alone. */
int intake_resume(Intake *intake, Text topic, int32_t partition, int64_t offset, Anchor anchor) MUST_CHECK;
/* Nobody could say yet where those of its partitions that were reported go on: soon they are reported again. */
void intake_ask_again(Intake *intake, Text topic);
/* A partition whose offset is gone stands still: why, for its health. If it has not been assigned, `why` must name it. */
void intake_stand(Intake *intake, Text topic, int32_t partition, const char *why);
/* Nothing more of this partition until it is assigned again; it stands before this offset. */
void intake_hold(Intake *intake, Text topic, int32_t partition, int64_t offset);
/* Reports why a held partition cannot get its schema, until it is assigned again. */
void intake_await_schema(Intake *intake, Text topic, int32_t partition, const char *why);
/* ops->cluster is asked once more, which has refused the cluster. */
void intake_meet_again(Intake *intake);
/* The first offset in the log and the one behind the last that may be read. Like intake_find_starts(), and -ENOENT: the
 * topic has no such partition. */
int intake_find_ends(Intake *intake, Text topic, int32_t partition, Span patience, int64_t *ret_begin,
                     int64_t *ret_end) MUST_CHECK;

/* Where partitions never seen start by their source's rule: the end, the beginning or the first record since a time;
 * `count` of them from `first` on, in one request to each broker. Each request blocks at most `patience`; -EAGAIN: no answer for
 * all, ask again later. Thread-safe. For later partitions of a topic that is known already the beginning is right,
 * whatever the rule: pass is_new_topic false. */
int intake_find_starts(Intake *intake, const Source *source, int32_t first, int32_t count, bool is_new_topic,
                       Span patience, int64_t *ret_offsets) MUST_CHECK;

/* For one request: enough to connect, log in and ask over a WAN. */
#define KAFKA_REQUEST_TIMEOUT ((Span){ 6 * INT64_C(1000000) })
/* At shutdown: running and future offset lookups return -EAGAIN at once. */
void intake_cancel_lookups(Intake *intake);

void intake_continue(Intake *intake);

/* Forgets everything that was fetched and reads all partitions again from where the database stands: after an offset
 * conflict. Every partition is asked for again through ops->partition. */
int intake_restart(Intake *intake) MUST_CHECK;

/* In a group; without one these do nothing. */
void intake_yield(Intake *intake);
void intake_resign(Intake *intake, const char *why); /* gives up all partitions, and joins again with a new client */
void intake_leave(Intake *intake);                   /* for good */
void intake_rebalance(Intake *intake);               /* asks the group to deal the partitions again */
bool intake_is_cut_off(const Intake *intake);        /* from Kafka: another instance may not be */

typedef struct PartitionShare {
        int64_t own, all; /* partitions */
        bool is_dealt;    /* false: during a rebalance, or out of the group */
} PartitionShare;
PartitionShare intake_share(const Intake *intake);
int32_t intake_partition_count(const Intake *intake, Text topic);       /* 0: not known yet, or no such topic */
bool intake_reads(const Intake *intake, Text topic, int32_t partition); /* it is this instance's */

/* New sources, topics and password. Brokers, group and properties wait for a restart of the daemon. */
void intake_reconfigure(Intake *intake, const Config *config);

/* Writes original key, value, headers and time with both Connect's and Spring's headers to the dead-letter topic; the
 * result comes through ops->dead_letter, within DEAD_LETTER_SECONDS, never from inside this call. -ENOBUFS: later.
 * -EMSGSIZE: too large for any broker. -EBADMSG: these headers are not ours. -EINVAL: no topic is configured. */
enum {
        DEAD_LETTER_SECONDS = 30
};
int intake_write_dead_letter(Intake *intake, const DeadLetterRow *letter) MUST_CHECK;
/* Likewise a cloud_event() to kafka.events, which is configured. */
int intake_write_event(Intake *intake, Text key, Text event, int64_t number) MUST_CHECK;
int intake_write_drill(Intake *intake, Text key) MUST_CHECK; /* the answer of config->drill, to its source's topic */

bool intake_is_foreign(const Intake *intake); /* the brokers are of another cluster, of which nothing is read */

/* For status and metrics. */
typedef struct PartitionView {
        Text topic;
        int32_t partition;
        int64_t next_offset; /* of the record that would be handed out next; -1: not known yet */
        int64_t end_offset;  /* of what may be read (last stable offset), at most some seconds old; -1: not known yet */
} PartitionView;
/* Of this instance's: the one behind it, or the first if it is { 0 }. False: there are no more. */
bool intake_partition_next(const Intake *intake, PartitionView *view);
/* Commits each next_offset to the consumer group, for display only. Call every few seconds; failures are ignored. */
void intake_commit(Intake *intake, const PartitionView *offsets, size_t count, const char *metadata);
/* Later calls each() with the metadata of every commit in the group, and at last without any: error is 0 or -EAGAIN.
 * False: the partitions are not known yet. One at a time. */
typedef void (*CommitVisitor)(void *userdata, Text metadata, int error);
bool intake_read_commits(Intake *intake, CommitVisitor each, void *userdata);
KafkaHealth intake_health(const Intake *intake, Text *ret_text);
