/* case_result.h - what the writer did with one response. */
#pragma once

#include <stdbool.h>
#include <stdint.h>

typedef enum CaseResultKind {
        CASE_RESULT_NONE,      /* The response is not flagged, and does not edit a stored one. */
        CASE_RESULT_OPENED,    /* It opened a new case. */
        CASE_RESULT_JOINED,    /* It was added to the customer's case. */
        CASE_RESULT_REOPENED,  /* It reopened the customer's contacted or closed case. */
        CASE_RESULT_REPEATED,  /* It was stored or erased before, so nothing changed. */
        CASE_RESULT_ANONYMOUS, /* It names no customer, so it was only counted. */
        CASE_RESULT_CHANGED,   /* It edited a stored response. */
        CASE_RESULT_WAITING,   /* It is partial, and waits for its remaining pages. */
} CaseResultKind;

typedef struct CaseResult {
        CaseResultKind kind;
        int64_t case_number; /* The case that was opened, joined or reopened; otherwise 0. */
        bool is_too_old;     /* The response was too old to alert anybody. */
} CaseResult;

/* Returns whether the response was seen for the first time. Only then may it be counted. */
static inline bool case_result_is_new_response(const CaseResult *result)
{
        return result->kind != CASE_RESULT_REPEATED && result->kind != CASE_RESULT_CHANGED;
}
