/* erasure.h - erases a customer's data on request. One transaction stores the request. Later transactions carry it
 * out in bounded steps, and resume after a crash. Only a mark remains, which is a keyed hash of the customer's ID;
 * it identifies their records if Kafka delivers them again.
 * Errors:  negative errno from the store.
 * Called:  on the writer thread. The functions that only read may also use a reader's session.
 * Sources: erasure/erasure.c, erasure/erase.c. */
#pragma once

#include "store/dead_letters.h"
#include "store/polls.h"
#include "store/responses.h"
#include "txn/txn.h"

typedef struct FoundLetter {
        DeadLetterRow row;
        /* True if the record is certainly the customer's. Otherwise it merely contains their ID, and `row` omits its
         * content. */
        bool is_theirs;
} FoundLetter;

/* The dead letters that concern a customer. Zero the struct to begin a search. */
typedef struct FoundLetters {
        FoundLetter *items;
        size_t count, capacity;
        int64_t up_to; /* the last row that was searched */
} FoundLetters;

typedef struct FoundWebhook {
        StoredWebhook row;
        bool is_theirs; /* as in FoundLetter */
} FoundWebhook;

typedef struct FoundWebhooks {
        FoundWebhook *items;
        size_t count, capacity;
} FoundWebhooks;

/* The identifiers of one person: customer IDs, email addresses and case IDs. An erasure stores a mark for each. */
typedef struct ErasureIds {
        Text *items;
        size_t count;
} ErasureIds;

/* Returns the keyed hash that stands for an erased ID. */
Text erasure_mark(Text key, Text id, Arena *arena);
/* Lists every mark that an erasure of the ID may have left, and returns their count. `keys` comes from
 * session_hash_keys(). */
size_t erasure_marks(Text keys, Text id, Arena *arena, Text **ret);

/* Adds the dead letters that mention one of the IDs to *letters, continuing after letters->up_to. Only reads the
 * database. */
int erasure_find_letters(Session *session, ErasureIds ids, Arena *arena, FoundLetters *letters) MUST_CHECK;
/* Lists the webhooks that wait for Kafka and mention one of the IDs. Only reads. A body with several responses is left
 * out, because it must reach Kafka for the other customers; the erasure's mark applies when it is consumed. */
int erasure_find_webhooks(Session *session, ErasureIds ids, Arena *arena, FoundWebhooks *ret) MUST_CHECK;
/* Sets *ret to when the customer's erasure was requested; unset if it never was. Only reads. */
int erasure_requested_at(Session *session, Text customer, Arena *arena, WallTime *ret) MUST_CHECK;

/* Stores an erasure request and erases the customer's dead letters and stored webhooks, in a transaction of its own.
 * `letters` has the result of an earlier search on a reader, so that the writer need only search the newer ones. */
int erasure_request(Session *session, ErasureIds ids, WallTime now, Arena *arena, FoundLetters *letters) MUST_CHECK;
/* These two are for code that stores marks without erasure_request(). Call erasure_begin() before adding the marks,
 * and erasure_sweep_letters() once the session has reloaded. The latter erases the dead letters up to `until`, and
 * the stored webhooks, that match any mark. */
int erasure_begin(Txn *tx, WallTime at) MUST_CHECK;
int erasure_sweep_letters(const Txn *tx, WallTime until) MUST_CHECK;

/* Returns whether this kind of erasure removes the response's field `name`, whose stored value is `value`. */
bool field_is_erased(const Config *config, Text source, Text name, const JsonValue *value, Erasure erasure);

bool response_comments_are_erased(const ResponseRow *row);
/* These two return a positive number if an erasure covers the record, so that nothing of it may be stored, and 0 if
 * not. */
int response_is_erased(const Txn *tx, Response *r) MUST_CHECK;
int dead_letter_is_erased(const Txn *tx, const DeadLetterRow *row) MUST_CHECK;
void dead_letter_prefetch(const Txn *tx, const DeadLetterRow *row);

/* The progress of one case's erasure. */
typedef struct Erasing {
        int64_t case_number;
        Erasure erasure;
        WallTime before;      /* Only data from before this time is erased. */
        WallTime oldest_left; /* the time of the oldest data that was kept; WALL_NEVER: none */
        int64_t response;     /* the last response row that was processed; `sequence` is the last event */
        int32_t sequence;
        bool is_done;
        bool is_repair; /* Responses that are erased already are processed too. */
} Erasing;

/* Erases the customer's identity from the case and its newest response, and closes the case for good. Of *c,
 * only the territory is updated. Call case_erase_rows() in the same transaction, which rewrites the first event. */
int case_anonymise(Txn *tx, Case *c, Text by) MUST_CHECK;
/* Erases the case's next responses and events, and returns how many rows it has processed. */
int case_erase_rows(Txn *tx, Erasing *e, const Case *c) MUST_CHECK;
/* Removes from an erased case, its responses and its events whatever an erasure would remove today. */
int case_erase_again(Txn *tx, Case *c) MUST_CHECK;
