/* reading.h - an Intake while it reads: what its files tell each other about it.
 * Owns:    the Intake owns its Topics and its clients. */
#pragma once

#include <pthread.h>
#include <stdatomic.h>

#include "client.h"
#include "intake/producer.h"
#include "topic.h"

typedef enum MemberState {
        MEMBER_ALONE, /* the store is not shared: there is no group */
        MEMBER_OUT,
        MEMBER_JOINING,
        MEMBER_SHARING,
        MEMBER_YIELDING,
} MemberState;

typedef struct Membership {
        MemberState state;
        MonoTime since;
        rd_kafka_t *client;   /* NULL: it is alone, or out */
        Inbox inbox;
        ClientEnding ending; /* of the client before */
        Span session;
        uint64_t subscribed;  /* a hash of the topics as they were then */
        bool has_joined;      /* once */
        bool has_resigned;    /* and got no partitions since */
        MonoTime waits_since; /* for partitions */
        MonoTime joins_at;    /* not before */
        MonoTime polled_at, could_store_at;
        MonoTime apart_since;     /* from a broker that leads one of its partitions; 0: it is not */
        MonoTime others_could_at; /* read in its place */
        int stood_back;           /* for that reason, so many times in a row */
        bool stands_back;
        char refusal[TROUBLE_BYTES]; /* the group's; "": none */
} Membership;

typedef struct GroupOffsets {
        rd_kafka_t *client; /* NULL in a group, and before the first commit */
        uint64_t hash;      /* of the offsets last sent */
        MonoTime sent_at;
        rd_kafka_topic_partition_list_t *commits; /* being read; NULL: none are */
        int error;
        CommitVisitor each;
        void *userdata;
} GroupOffsets;

struct Intake {
        sd_event *event;
        JobThread *worker;
        Config *config;
        Config *started_with; /* no reload changes the brokers or the group */
        const IntakeOps *ops;
        void *userdata;

        rd_kafka_t *consumer;
        Inbox records; /* records and what is wrong with a partition */
        Inbox acts;    /* the same of config->acts: answers do not wait behind them */
        Inbox reports; /* everything else, so that back-pressure never keeps it waiting */
        sd_event_source *again_source, *tick_source;

        Membership member;
        GroupOffsets group_offsets;
        Topic *topics;
        Topic *last_topic;      /* of the last record */
        struct {
                rd_kafka_event_t *event; /* NULL: none; always so after records_end() */
                const rd_kafka_message_t *message;
        } last_record; /* that was handed out, until ops->position has reported it */
        bool is_blocked;        /* has_room() said no */
        bool has_handed_out;    /* records since ops->drained */
        pthread_mutex_t in_use; /* the consumer, by the turn thread: it may not be replaced */
        TlsWatch tls_watch;
        bool wants_renewal;     /* of the consumer */
        MonoTime renewed_at;
        atomic_bool cancels_lookups;
        struct OffsetRequest *abandoned; /* still running, and using the consumer */

        rd_kafka_topic_partition_list_t *ends; /* of logs that are asked for; NULL: none */

        WallTime arrives_at; /* what is being handed out: sampled for each run of records */
        MonoTime run_at;     /* when there was last room for one, by the boot clock */
        size_t run_bytes;    /* handed out in this run */
        size_t queue_peak;   /* records that waited, at most since the fetcher was woken */
        MonoTime woken_at;

        /* Of the connection */
        uint64_t cluster_hash;              /* of the ID that ops->cluster was told; 0: none */
        bool is_foreign;                    /* cluster */
        bool has_met;                       /* some broker's metadata has come */
        MonoTime opened_at, met_at;
        bool is_down;                       /* no broker is up, or not the ones that lead what we read */
        bool lacked_leader;                 /* in the last statistics */
        KafkaHealth cause;                  /* of the last failure; KAFKA_OK: none heard of */
        char cause_text[HEALTH_TEXT_BYTES]; /* begins with the broker's name */
        MonoTime cause_at;

        KafkaHealth health;
        char health_text[HEALTH_TEXT_BYTES];

        Producer *producer;
};

static inline MonoTime intake_now(const Intake *intake)
{
        uint64_t us = 0;
        must(sd_event_now(intake->event, CLOCK_MONOTONIC, &us) >= 0);
        return (MonoTime){ (int64_t)us };
}

/* The settings for a new client. */
static inline KafkaConfig intake_kafka(const Intake *intake)
{
        KafkaConfig kafka = intake->started_with->kafka;
        if (intake->config->kafka.password.value.data)
                kafka.password = intake->config->kafka.password;
        return kafka;
}

/* Comes round again as soon as all other events that are ready have been handled. */
static inline void intake_again(Intake *intake)
{
        must(sd_event_source_set_enabled(intake->again_source, SD_EVENT_ONESHOT) >= 0);
}

static inline bool partition_is_ours(const Intake *intake, const Partition *p)
{
        return intake->member.state == MEMBER_ALONE || p->is_given;
}

/* member.c */
void member_open(Intake *intake);
void member_close(Intake *intake);
void member_follow(Intake *intake); /* each tick */
void member_reaches(Intake *intake, bool all_leaders); /* of what it reads, as the client reports */
void member_wake(Intake *intake);   /* before records are handed out */
/* The group answers, and has given it nothing: then the client that reads needs no connection. */
bool member_is_spare(const Intake *intake);
KafkaHealth member_health(const Intake *intake, const char **ret_why);

/* intake.c */
/* What was handed out so far is to be stored. */
void records_end(Intake *intake);

/* record.c: without a source; dated when it was made, or, if that cannot be, now. */
Record record_of(const rd_kafka_message_t *message, Text topic, WallTime now);

/* partition.c: assignment. NULL: there is none. */
Topic *intake_topic(const Intake *intake, Text name);
Partition *partition_find(const Intake *intake, Text topic, int32_t number);
/* Of all topics; p NULL: the first. */
Partition *partition_next(const Intake *intake, const Partition *p);
void partition_fail(Intake *intake, Partition *p, int64_t offset, KafkaHealth trouble, const char *why);
int partition_read(Intake *intake, Partition *p, int64_t offset) MUST_CHECK;
/* The first record since the anchor was asked for. */
void partition_check(Intake *intake, Partition *p, int64_t offset, uint64_t hash);
void partitions_disown(Intake *intake); /* none is given any more, or read */
void topic_leave(Intake *intake, Topic *topic);
void cluster_ask(Intake *intake); /* tells ops->cluster if the brokers are another one */
/* Looks for new partitions, reports them, tries again what waits. */
void intake_sort_out(Intake *intake);

/* partition.c: is it still the same log? */
void continuity_begin_run(Intake *intake); /* when there is room for records */
void continuity_note(const Intake *intake, Partition *p, const Record *record);
void continuity_watch(Intake *intake); /* each tick */

/* start.c: what is a time in milliseconds, or RD_KAFKA_OFFSET_END or _BEGINNING. */
void question_add(rd_kafka_topic_partition_list_t *list, Text topic, int32_t partition, int64_t what);
/* Blocks. 0, or -EAGAIN if not all have an answer. */
int offsets_ask(Intake *intake, rd_kafka_topic_partition_list_t *list, Span patience) MUST_CHECK;
/* The same for the consumer group's commits. */
int commits_ask(Intake *intake, rd_kafka_topic_partition_list_t *list, Span patience) MUST_CHECK;

/* False: a cancelled request still uses the consumer. */
bool offsets_finish(Intake *intake);

/* progress.c: watches over partitions that stand still: one is assigned again, then the client is made anew; its health
 * says so meanwhile. */
void progress_watch(Intake *intake);
void partition_moved(Intake *intake, Partition *p);
void progress_read(Intake *intake, Partition *p, int64_t fetch_offset);

/* statistics.c */
void statistics_read(Intake *intake, Text json);

/* health.c */
void health_connection_works(Intake *intake);
void health_connection_failed(Intake *intake, rd_kafka_resp_err_t error, const char *text);
KafkaHealth health_of_partition_error(rd_kafka_resp_err_t error);
KafkaHealth health_of_connection_error(rd_kafka_resp_err_t error, const char *text, bool has_worked);
const char *health_hint(KafkaHealth cause, const char *text); /* to append to librdkafka's text; may be "" */
/* Looks at everything and tells ops->health if something else is to be said than before. */
void health_update(Intake *intake);

/* producer.c */
typedef enum OutgoingKind {
        OUTGOING_DEAD_LETTER,
        OUTGOING_EVENT,
        OUTGOING_DRILL,
        OUTGOING_MAX,
} OutgoingKind;
int record_write(Intake *intake, OutgoingKind kind, ProducerRecord record) MUST_CHECK;
void record_written(void *intake, int64_t tag, int error); /* the ProducerDone of these */
