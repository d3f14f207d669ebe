/* lookback.h - reads what stands in a topic already, beside normal reading and without touching its offsets: for what
 * is judged again after a mapping was mended, and for whoever asks what became of an answer.
 * Owns:    a client and a thread of its own, which alone waits for Kafka; the records come on the loop, in portions, as
 *          fast as the loop asks for them.
 * Errors:  lookback_error(), when no portion comes any more.
 * Called:  from the loop. */
#pragma once

#include "intake/intake.h"
#include "store/audit.h"

typedef struct LookBack LookBack;

typedef struct LookRange { /* of one partition */
        int32_t partition;
        int64_t from; /* the first offset; -1: the first record since a time; what has expired is left out */
        int64_t to;   /* the offset behind the last; -1: the end of the log */

        /* out */
        int64_t log_start;
        bool has_older;    /* the log has records before the range */
        WallTime first_at; /* of the first record that was read; unset: there was none */
} LookRange;

enum {
        LOOK_BACK_PORTION = 200 /* records */
};

/* ready: a portion has come, or the end. Fetches the first one. */
int lookback_new(sd_event *event, const Config *config, Text topic, const LookRange *ranges, size_t count,
                 WallTime since, void (*ready)(void *userdata), void *userdata, LookBack **ret) MUST_CHECK;
/* Every partition since that time, and from its lowest mark on if that is earlier. */
int lookback_new_since(sd_event *event, const Config *config, Text topic, WallTime since, const OffsetMark *marks,
                       size_t count, void (*ready)(void *userdata), void *userdata, LookBack **ret) MUST_CHECK;
bool lookback_is_ready(const LookBack *back);
/* Of the portion that is ready; its source is NULL. Valid until the next portion is fetched. False: that was the last. */
bool lookback_next(LookBack *back, Record *ret);
void lookback_unread(LookBack *back); /* lookback_next() returns its last record again */
/* A place in the portion, to which lookback_seek() returns. */
size_t lookback_tell(const LookBack *back);
void lookback_seek(LookBack *back, size_t position);
/* The next portion. False: there is none. */
bool lookback_fetch(LookBack *back);
/* 0, or -ETIMEDOUT, -EIO with words for an operator. */
int lookback_error(const LookBack *back, Text *ret_words);
size_t lookback_ranges(const LookBack *back, const LookRange **ret_ranges); /* while it is ready */
LookBack *lookback_free(LookBack *back);
