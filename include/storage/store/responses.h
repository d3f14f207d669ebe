/* responses.h - flagged survey responses, and counts of anonymous ones.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "rules/response.h"
#include "store/connection.h"

typedef struct ResponseRow {
        int64_t row;
        int64_t case_number; /* 0 while a partial response waits for further pages */
        Text source, id;
        Place place;
        WallTime submitted_at, recorded_at;
        int32_t submitted_note;
        Text fields; /* JSON object of the mapped fields */
        Text trail;  /* JSON object: rules tried, routes tried */
        Text traceparent;

        /* These apply to responses that arrive in parts or are edited. `place` is then that of the newest record,
         * and the times above are those of the first. */
        WallTime settles_at; /* when the wait for further pages ends; unset: it is in a case */
        WallTime changed_at; /* the last `submitted` that a later record gave */
        int32_t changes;
        Text versions;     /* The hashes of its versions, once it has been edited: see cases/edit.h. */
        bool is_withdrawn; /* Its latest version no longer asks for a call. */
} ResponseRow;

/* The keys: (source, id), and (topic, partition, offset, log). */
int store_response_add(Store *store, ResponseRow *row) MUST_CHECK;
int store_response_find(Store *store, Text source, Text id, Arena *arena, ResponseRow *ret) MUST_CHECK; /* -ENOENT */
/* Finds the last serial number of a manual complaint, or 0. Such complaints use it in place of a Kafka offset. */
int store_last_manual_serial(Store *store, int64_t *ret) MUST_CHECK;
/* Lists the complaints that this person has entered, newest first, among the last 10,000 manual complaints. */
int store_responses_entered_by(Store *store, Text person, size_t limit, Arena *arena, ResponseRow **ret_rows) MUST_CHECK;
/* A complaint entered without a customer ID gets one, which a survey's ID may replace later. *ret is that survey's ID if no
 * case has `customer` any more, and otherwise `customer`. Searches the last 10,000 manual complaints. */
int store_customer_current_id(Store *store, Text customer, Arena *arena, Text *ret) MUST_CHECK;
int store_response_remove(Store *store, int64_t row) MUST_CHECK;
/* Loads the partial response whose wait ends first. Returns -ENOENT if there is none. */
int store_response_waiting(Store *store, Arena *arena, ResponseRow *ret) MUST_CHECK;
/* Adjusts the waiting times of partial responses to a step of the clock. */
int store_responses_shift(Store *store, Span by) MUST_CHECK;
typedef struct ResponseKey {
        int64_t row;
        Text source, id, customer;
        WallTime recorded_at;
} ResponseKey;
/* Lists the keys of the responses with a number below `before`, newest first. */
int store_response_keys(Store *store, int64_t before, size_t limit, bool with_customers, Arena *arena,
                        ResponseKey **ret_rows) MUST_CHECK;
/* Loads the case's newest response that is not withdrawn, or else its newest. Returns -ENOENT if there is none. */
int store_response_of_case(Store *store, int64_t case_number, Arena *arena, ResponseRow *ret) MUST_CHECK;
/* Finds the submission time of the case's earliest response at or after t, ignoring withdrawn ones; WALL_NEVER if
 * there is none. */
int store_response_after(Store *store, int64_t case_number, WallTime t, WallTime *ret) MUST_CHECK;
/* Lists the case's responses, newest first. */
int store_responses_of_case(Store *store, int64_t case_number, Page page, Arena *arena,
                            ResponseRow **ret_rows) MUST_CHECK;
/* Lists the responses with this ID in all sources; different sources may use the same ID. */
int store_responses_of_id(Store *store, Text id, Arena *arena, ResponseRow **ret_rows) MUST_CHECK;

/* The number of flagged responses of one source and territory that opened no case, because they name no customer. */
typedef struct AnonymousRow {
        Text source, territory; /* The territory is spelt as in territories.csv, and is absent if it is not listed there. */
        int64_t answers;
        WallTime first_at, last_at;
} AnonymousRow;
int store_anonymous_add(Store *store, Text source, Text territory, WallTime now) MUST_CHECK;
int store_anonymous(Store *store, size_t limit, Arena *arena, AnonymousRow **ret_rows) MUST_CHECK; /* highest count first */

/* Prefetches what store_response_add() will look up; see store_ask_ahead(). */
void store_response_prefetch(Store *store, Text source, Text id, const Place *place);

typedef struct CurrentResponse {
        int64_t case_number;
        bool is_corrected;
        Text customer, email, phone;
} CurrentResponse;
/* Visits the responses of the unclosed cases that staff work on, the newest case first. With closed_since, instead those of
 * the cases among the last 20,000 that were closed since then, except as duplicates. */
int store_scan_unclosed_or_closed_since(Store *store, WallTime closed_since, int (*visit)(const void *row, void *userdata),
                       void *userdata) MUST_CHECK;
/* Lists those of the last 1,000 manual complaints that are in unclosed cases without a survey response, newest case
 * first. */
int store_unclosed_complaints_without_survey(Store *store, Arena *arena, CurrentResponse **ret_rows) MUST_CHECK;
