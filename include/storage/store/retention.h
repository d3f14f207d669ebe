/* retention.h - erasure on request and by age.
 * Errors and conventions: store/connection.h.
 * Sources: retention.c, case_codec.c. */
#pragma once

#include "case/delivery.h"
#include "store/connection.h"
#include "store/dead_letters.h"
#include "store/events.h"
#include "store/responses.h"

typedef struct ForgettingRow {
        int64_t last_case, last_letter; /* the last case and dead letter that were added to the table `ageing` */
        WallTime round_at;              /* the time that the last retention run used as "now"; unset: there was none */
        WallTime asked_at;              /* when the last erasure on request took place; unset: never */
} ForgettingRow;
int store_forgetting(Store *store, ForgettingRow *ret) MUST_CHECK; /* also outside a transaction */
int store_forgetting_save(Store *store, const ForgettingRow *row) MUST_CHECK;

/* Erases the customer's data that belongs to no case, and queues all of the customer's cases for erasure. */
int store_customer_forget(Store *store, Text customer) MUST_CHECK;
int store_caseless_data_erase(Store *store, Text customer) MUST_CHECK; /* Erases only the data that belongs to no case. */
/* Queues one case for erasure. */
int store_case_forget(Store *store, int64_t number) MUST_CHECK;
/* Records when an ID, hashed by id_mark(), was erased. A later stored time is kept. */
int store_forgotten_add(Store *store, Text mark, WallTime at) MUST_CHECK;
int store_forgotten_at(Store *store, Text mark, WallTime *ret) MUST_CHECK; /* *ret is unset if the ID was never erased. */

/* Writes the customer's data that belongs to no case, as a JSON array of {what, row}. */
int store_beside_write(Store *store, Text customer, bool with_personal, Arena *arena, JsonWriter *w) MUST_CHECK;
/* These list the deliveries that ask somebody to thank the customer, or to review the customer's response. */
int store_thanks_of_customer(Store *store, Text customer, Arena *arena, Delivery **ret_rows) MUST_CHECK;
int store_review_requests_of_customer(Store *store, Text customer, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Erases at most `limit` expired rows of a source that belong to no case. Returns their count. */
int store_beside_age(Store *store, Text source, const Retention *retention, WallTime now, int limit) MUST_CHECK;
/* Lists the names of all sources and topics for which anything was ever stored. */
int store_sources(Store *store, Arena *arena, Text **ret_rows) MUST_CHECK;

typedef enum AgeingKind {
        AGEING_ASKED, /* a case whose customer has requested erasure, whatever its age */
        AGEING_PERSON,
        AGEING_COMMENTS,
        AGEING_LETTER,
        AGEING_KIND_MAX,
} AgeingKind;

/* An entry in the queue of data that is erased once it is too old. The key is (number, kind). */
typedef struct AgeingRow {
        int64_t number; /* of the case, or of the dead letter */
        AgeingKind kind;
        Text source;    /* for a dead letter, its topic */
        WallTime since; /* The data is from this time or later. */
} AgeingRow;
int store_case_last_number(Store *store, int64_t *ret) MUST_CHECK; /* 0: there is no case */
/* Adds the next `limit` cases or dead letters to the queue. Returns 1 if there are more. */
int store_ageing_fill(Store *store, int64_t limit, ForgettingRow *so_far) MUST_CHECK;
int store_ageing_add(Store *store, const AgeingRow *row) MUST_CHECK; /* If the key exists, the earlier `since` is kept. */
/* Removes the entry from the queue. */
int store_ageing_take(Store *store, const AgeingRow *row) MUST_CHECK;
/* Loads the oldest entry of the first source whose name sorts after `after`. Returns -ENOENT if there is none. */
int store_ageing_oldest(Store *store, AgeingKind kind, Text after, Arena *arena, AgeingRow *ret) MUST_CHECK;
/* Finds the submission time of the case's latest response. */
int store_case_answered_at(Store *store, int64_t case_number, WallTime *ret) MUST_CHECK;

/* Counts the source's cases that this kind of erasure would reach if its cut-off moved from `old`, which may be
 * unset, to `new`. Cases that are still in use do not count. */
int store_retention_affected_count(Store *store, Text source, Erasure erasure, WallTime old, WallTime new, int64_t *ret) MUST_CHECK;

/* Lists up to `limit` erased cases with a number in (after, last], in order, and returns their count. */
int store_erased_cases(Store *store, int64_t after, int64_t last, size_t limit, Arena *arena, Case **ret_rows) MUST_CHECK;

/* These list the rows after the given one, in order. Dead letters are listed only if they still have their bytes,
 * and fewer than `limit` if they are large. */
int store_responses_after(Store *store, int64_t case_number, int64_t row, size_t limit, Arena *arena,
                          ResponseRow **ret_rows) MUST_CHECK;
int store_events_after(Store *store, int64_t case_number, int32_t sequence, size_t limit, Arena *arena,
                       EventRow **ret_rows) MUST_CHECK;
int store_dead_letters_whole(Store *store, int64_t row, size_t limit, Arena *arena,
                             DeadLetterRow **ret_rows) MUST_CHECK;

/* Erases, in memory only, every text of the event that may be personal, except those of follow-ups. */
void case_event_erase(CaseEvent *event, Arena *arena);

/* These two erase nothing themselves: they overwrite the stored row's personal data with the values in `row`, which
 * the caller has erased. */
int store_response_erase(Store *store, const ResponseRow *row) MUST_CHECK;
int store_event_rewrite(Store *store, const EventRow *row) MUST_CHECK;
/* Replaces the case's territory. The caller rewrites the case's first event too, so that the events still replay. */
int store_case_territory_replace(Store *store, int64_t case_number, Text territory) MUST_CHECK;
int store_dead_letter_erase(Store *store, int64_t row) MUST_CHECK;
/* Clears the note and detail of the case's deliveries that are no longer pending. */
int store_deliveries_erase(Store *store, int64_t case_number) MUST_CHECK;
/* Drops all pending deliveries of the case. */
int store_deliveries_drop(Store *store, int64_t case_number, WallTime now) MUST_CHECK;

/* Removes erased data from SQLite's files too. Call it outside a transaction. Returns -EBUSY while a reader is
 * active. */
int store_wipe(Store *store) MUST_CHECK;
