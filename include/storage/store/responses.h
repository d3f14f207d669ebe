/* responses.h - flagged survey responses, and counts of anonymous ones.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "rules/response.h"
#include "store/connection.h"

typedef struct ResponseRow {
        int64_t row;
        int64_t case_number; /* 0: it waits for more of itself */
        Text source, id;
        Place place;
        WallTime submitted_at, recorded_at;
        int32_t submitted_note;
        Text fields; /* JSON object of the mapped fields */
        Text trail;  /* JSON object: rules tried, routes tried */
        Text traceparent;

        /* of one that grows; its place is that of its newest record, its times are those of its first */
        WallTime settles_at; /* it waits until then; unset: it is in a case */
        WallTime changed_at; /* the last `submitted` that a later record gave */
        int32_t changes;
        bool is_withdrawn; /* as it reads now, it asks for no call */
} ResponseRow;

/* The keys: (source, id), and (topic, partition, offset, log). */
int store_response_add(Store *store, ResponseRow *row) MUST_CHECK;
int store_response_find(Store *store, Text source, Text id, Arena *arena, ResponseRow *ret) MUST_CHECK; /* -ENOENT */
/* Manual complaints are numbered in place of a Kafka offset. The last number; 0: there is none. */
int store_manual_serial(Store *store, int64_t *ret) MUST_CHECK;
/* Newest first, among the last 10,000 manual complaints. */
int store_responses_entered_by(Store *store, Text person, size_t limit, Arena *arena, ResponseRow **ret_rows) MUST_CHECK;
/* A complaint entered without a customer ID gets one, which a survey's ID may replace later. *ret is that survey's ID if no
 * case has `customer` any more, and otherwise `customer`. Searches the last 10,000 manual complaints. */
int store_customer_current_id(Store *store, Text customer, Arena *arena, Text *ret) MUST_CHECK;
int store_response_remove(Store *store, int64_t row) MUST_CHECK;
/* Of those that wait, the one that settles first. -ENOENT */
int store_response_waiting(Store *store, Arena *arena, ResponseRow *ret) MUST_CHECK;
/* The clock was set back: they wait no longer for that. */
int store_responses_shift(Store *store, Span by) MUST_CHECK;
typedef struct ResponseKey {
        int64_t row;
        Text source, id, customer;
        WallTime recorded_at;
} ResponseKey;
/* Of those with a smaller number, the newest first. */
int store_response_ids(Store *store, int64_t before, size_t limit, bool with_customers, Arena *arena,
                       ResponseKey **ret_rows) MUST_CHECK;
/* What a case is about: its newest answer that is not withdrawn, else its newest. -ENOENT */
int store_response_of_case(Store *store, int64_t case_number, Arena *arena, ResponseRow *ret) MUST_CHECK;
/* When the first of a case's answers was given that was not given before t; WALL_NEVER: there is none. */
int store_response_after(Store *store, int64_t case_number, WallTime t, WallTime *ret) MUST_CHECK;
/* The newest first. */
int store_responses_of_case(Store *store, int64_t case_number, Page page, Arena *arena,
                            ResponseRow **ret_rows) MUST_CHECK;
/* Of whatever source: ids repeat between them. */
int store_responses_of_id(Store *store, Text id, Arena *arena, ResponseRow **ret_rows) MUST_CHECK;

/* Unhappy answers that were only counted, because they have no customer: of each source, by territory. */
typedef struct AnonymousRow {
        Text source, territory; /* the latter as territories.csv has it; absent: none of these */
        int64_t answers;
        WallTime first_at, last_at;
} AnonymousRow;
int store_anonymous_add(Store *store, Text source, Text territory, WallTime now) MUST_CHECK;
int store_anonymous(Store *store, size_t limit, Arena *arena, AnonymousRow **ret_rows) MUST_CHECK; /* most first */

/* Prefetches what store_response_add() will look up; see store_ask_ahead(). */
void store_response_foresee(Store *store, Text source, Text id, const Place *place);

/* The numbers of the unclosed cases with at least so many responses, most first. */
int store_cases_most_joined(Store *store, int responses_min, size_t limit, Arena *arena, int64_t **ret_rows) MUST_CHECK;

typedef struct CurrentResponse {
        int64_t case_number;
        bool is_corrected;
        Text customer, email, phone;
} CurrentResponse;
/* Visits the responses of the unclosed cases that staff work on, the newest case first. With closed_since, instead those of
 * the cases among the last 20,000 that were closed since then, except as duplicates. */
int store_scan_current(Store *store, WallTime closed_since, int (*visit)(const void *row, void *userdata),
                       void *userdata) MUST_CHECK;
/* Of the last 1,000 complaints that staff have entered, those in unclosed cases without a survey response, in the same order. */
int store_unclosed_complaints(Store *store, Arena *arena, CurrentResponse **ret_rows) MUST_CHECK;
