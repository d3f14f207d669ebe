/* topic.h - a topic that is read, and how it stands with each of its partitions.
 * Owns:    the arena that its partitions live in, and librdkafka's handle of the topic. */
#pragma once

#include <librdkafka/rdkafka.h>

#include "intake/intake.h"

/*   NEW --reported--> ASKED --assign--> READING --error--> WAITING --retry--> READING
 *    ^                                     |
 *    |<------------ restart ---------------+--offset gone--> ASKED --nobody knows--> STOPPED --assign--> READING  */
typedef enum PartitionState {
        PARTITION_NEW, /* has to be reported */
        PARTITION_ASKED,
        PARTITION_READING,
        PARTITION_WAITING, /* is assigned again at retry_at */
        PARTITION_STOPPED, /* until somebody assigns another offset */
} PartitionState;

enum {
        TROUBLE_BYTES = 896,
        HEALTH_TEXT_BYTES = 1024,
        CAUSE_BYTES_MAX = 320, /* of librdkafka's words */
};

typedef struct Topic Topic;
typedef struct Partition {
        Topic *topic;
        int32_t number;
        PartitionState state;
        bool is_given;           /* to this instance, by its group; those of others stay NEW */
        KafkaHealth trouble;     /* KAFKA_OK: none */
        int64_t next_offset;     /* the position, also past transaction markers; -1: not known */
        Anchor check;            /* READING: is read from here, to compare; offset -1: it has been, or there is none */
        Anchor missed;           /* it was not there ... */
        int misses;              /* 1: ... and is asked for again when a record comes; 2: it has been */
        MonoTime checked_at;     /* since when */
        Anchor last, unchecked;  /* of the last run of records, and the oldest not compared since */
        MonoTime last_at, unchecked_at;
        int64_t end_offset;      /* -1: not known */
        int64_t leader;          /* broker's number; -1: none, or not known */
        int retries;             /* in a row */
        MonoTime retry_at;       /* WAITING */
        MonoTime trusted_at;     /* READING with trouble: it is over if nothing comes until then */
        int64_t fetch_offset;    /* where the client goes on, beyond what is no record to us; -1: not known */
        MonoTime moved_at;       /* when one of these offsets was last seen to be another, or could not be */
        int64_t moved_to;        /* next_offset then */
        MonoTime asked_at;       /* for its log's end, because nothing came */
        WallTime drained_at;     /* when the reply last showed that all of it was read */
        int stalls;              /* how often it was found to stand still though its log goes on, in a row */
        MonoTime unstarted_since; /* it has been ours without an offset to read from; 0: not so */
        int64_t held_back;        /* records behind an open transaction that began at end_offset ... */
        MonoTime held_back_since; /* ... and when that was first seen */
        char why[TROUBLE_BYTES]; /* trouble, for people; without the names of topic and partition */
} Partition;

struct Topic {
        Topic *next;
        Arena *arena;
        Text name;
        const Source *source; /* in the intake's configuration */
        rd_kafka_topic_t *native;
        Partition *partitions;
        size_t count, capacity;
        int32_t known_count; /* how many Kafka says that there are; 0: no such topic, or not heard of it yet */
        MonoTime listed_at;  /* since when the configuration has it */
        KafkaHealth missing; /* while it has no partitions: KAFKA_NO_TOPIC or KAFKA_ACL */
        MonoTime missing_at; /* when that was asked */
};

Topic *topic_new(rd_kafka_t *consumer, Text name, MonoTime now);
Topic *topic_free(Topic *topic);
/* With another client; nothing is assigned there. */
void topic_renew(Topic *topic, rd_kafka_t *consumer, MonoTime now);
/* The partition, made if need be; pointers to others of this topic may move. */
Partition *topic_partition(Topic *topic, int32_t number);
/* Asks the client's memory, never the network: has the topic got this partition? */
bool topic_has_partition(const Topic *topic, int32_t number);
