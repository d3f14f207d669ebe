/* mark.h - what is being judged, and how the processes before this one have ended, in a page of memory that outlives the
 * process: a file beside the control socket, in memory like everything below /run. It costs a few stores a record, unlike
 * a transaction before each, and names the record exactly, also when the kernel or the watchdog has ended the process.
 * Errors:  where there can be no such file, the marks go nowhere.
 * Called:  from the loop thread. */
#pragma once

#include "base/instant.h"
#include "rules/response.h"

/* As long as processes end one soon after the other. */
typedef struct Deaths {
        int64_t count;       /* in a row; an end in good order is none */
        WallTime first_at;   /* of them */
        WallTime started_at; /* of this process ... */
        WallTime alive_at;   /* ... and when it was last seen */
        WallTime told_at;    /* to the log; unset: never */
} Deaths;

typedef struct MarkedRecord {
        char topic[256]; /* Kafka's names are shorter */
        int32_t partition;
        int64_t offset; /* below 0: there is none */
} MarkedRecord;

typedef struct JudgingMark JudgingMark;

/* *ret_left: what the last process was judging when it died. */
JudgingMark *mark_open(Text control_socket, WallTime now, MarkedRecord *ret_left);
/* After an end in good order the next process need not know of this one. NULL: there is none. */
JudgingMark *mark_close(JudgingMark *mark, bool is_good_end);

/* The same pointer is the same topic, until mark_forget(). */
void mark_set(JudgingMark *mark, const Place *place);
void mark_forget(JudgingMark *mark);
void mark_clear(JudgingMark *mark);

/* Seen alive now. */
Deaths *mark_live(JudgingMark *mark, WallTime now);
/* So many that something must be wrong. */
bool deaths_are_many(const Deaths *deaths);
