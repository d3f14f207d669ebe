/* diagnosis.h - explains in one sentence why a customer has not been called, and advises what to do about it.
 * Owns:    nothing; texts live in the arena.
 * Errors:  negative errno from the store.
 * Called:  on the reader thread. */
#pragma once

#include "audit/audit.h"
#include "txn/session.h"

typedef struct CallDiagnosis {
        const char *code; /* A machine-readable reason, such as "silenced" or "before_start". */
        Text who;         /* The customer's name or ID. */
        int64_t case_number; /* 0: there is no case */
        WallTime at;         /* The response's submission time. */
        bool is_settled;     /* The customer does not need a call, or no longer does. */
        Text reason;
        Text advice;  /* The suggested remedy; absent if there is nothing to do. */
        Text command; /* The closedloopctl arguments that carry out the advice, or absent. */
} CallDiagnosis;

int diagnose_case(Session *session, int64_t number, WallTime now, Arena *arena, CallDiagnosis *ret) MUST_CHECK;

/* Diagnoses a Kafka record. `error` says why the record cannot be decoded; if it is NULL, `json` is the decoded
 * response. */
int diagnose_record(Session *session, const Source *source, const Place *place, Text json, const char *error,
                    WallTime now, Arena *arena, CallDiagnosis *ret) MUST_CHECK;

/* Diagnoses a stored response that has no case yet because it is waiting for further parts. */
CallDiagnosis diagnose_waiting(const Session *session, const ResponseRow *row, WallTime now, Arena *arena);

/* Loads the case's response with case_view_load(). If is_corrected is false, corrections to the customer's contact
 * details are not applied. Returns 0 on success. */
int case_response_load(Session *session, const Case *c, bool is_corrected, Arena *arena, Response *ret) MUST_CHECK;

/* Sorts the list, unsettled diagnoses first and then newest first, and writes it as the JSON member "reasons". */
void diagnoses_write(JsonWriter *w, CallDiagnosis *list, size_t count);
