/* dead_letters.h - records that could not be processed, with their original bytes.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "rules/response.h"
#include "store/connection.h"

typedef enum DeadLetterState {
        DEAD_LETTER_KEPT,    /* no topic is configured */
        DEAD_LETTER_PENDING, /* has to be written to the topic */
        DEAD_LETTER_PUBLISHED,
        DEAD_LETTER_REPLAYED, /* was processed successfully by a replay */
        DEAD_LETTER_LEFT,     /* dismissed by an operator */
        DEAD_LETTER_STATE_MAX,
} DeadLetterState;

/* The reason that is stored for a record that crashes the process. */
#define DEAD_LETTER_POISON "poison"

const char *dead_letter_state_text(DeadLetterState state);

typedef struct DeadLetterRow {
        int64_t row;
        Place place;
        Text reason;         /* "not JSON", "there is no such case", ... */
        Text key, value;     /* The original bytes. They are absent if the record had none, or once they are discarded. */
        int64_t value_bytes; /* The size of the value; set by store_dead_letters_all(). */
        int64_t bytes;       /* Set by the store: the size of key, value and headers, or 0 once they are discarded. */
        Text headers;        /* JSON array of [name, base64 value] */
        WallTime recorded_at;
        DeadLetterState state;
} DeadLetterRow;

/* Erases, in memory only, the record's bytes and whatever the reason quotes. */
void dead_letter_erase(DeadLetterRow *row, Arena *arena);

/* The key: (topic, partition, offset, log). */
int store_dead_letter_add(Store *store, DeadLetterRow *row) MUST_CHECK;
/* Sets the state. REPLAYED and LEFT may follow any state, and the others only PENDING. Returns 1 if it was set, or 0
 * if the row is missing or no longer pending. */
int store_dead_letter_save(Store *store, int64_t row, DeadLetterState state) MUST_CHECK;
/* Lists the dead letters, newest first, without key, value and headers. */
int store_dead_letters_all(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows) MUST_CHECK;
/* Lists the oldest dead letters that wait to be written to the topic. If they are large, it returns fewer than
 * `limit`, but at least one. */
int store_dead_letters_pending(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows) MUST_CHECK;
/* Lists, in order and with the same limit, the dead letters after `row` that still have their bytes and were not
 * replayed. */
int store_dead_letters_after(Store *store, int64_t row, size_t limit, Arena *arena,
                             DeadLetterRow **ret_rows) MUST_CHECK;
/* Discards the bytes of the oldest dead letters, at most 1,000 per call, until the total is within bytes_max. The
 * rows stay. Published, replayed and dismissed ones go first. If takes_all, the others follow, and *ret_lost counts
 * those. */
int store_dead_letters_trim(Store *store, int64_t bytes_max, bool takes_all, int64_t *ret_lost) MUST_CHECK;

typedef struct DeadLetterFilter {
        Text topic;
        int64_t after_number;
        WallTime recorded_since; /* unset: any time */
        size_t limit;            /* limits the rows, but not the count */
} DeadLetterFilter;

typedef struct OpenDeadLetters {
        int64_t count;
        DeadLetterRow *rows; /* the oldest, without key, value and headers */
        int row_count;
        int64_t last_number; /* the highest number in the table, where the next search can start */
} OpenDeadLetters;

/* Finds the dead letters that were neither replayed nor dismissed. Poison records are left out, because they are
 * reported as a separate problem. */
int store_unhandled_dead_letters(Store *store, const DeadLetterFilter *filter, Arena *arena, OpenDeadLetters *ret) MUST_CHECK;
