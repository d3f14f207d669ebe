/* cases.h - cases: load, save, and the lists that the engine works through.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

/* With its texts and steps in the arena. */
Case case_copy(Arena *arena, const Case *c);

/* The number for a case that is about to be opened: its answer is stored first, and has it, too. */
int store_case_next(Store *store, int64_t *ret) MUST_CHECK;
/* The case's policy has to be kept before (-ENOENT). */
int store_case_add(Store *store, const Case *c) MUST_CHECK;
/* From what it was when it was loaded. -ESTALE if somebody else has changed it since. */
int store_case_save(Store *store, const Case *before, const Case *c) MUST_CHECK;
int store_case_load(Store *store, int64_t number, Arena *arena, Case *ret) MUST_CHECK; /* -ENOENT */
typedef struct CaseIdentity {
        int64_t number;
        CaseId id;
} CaseIdentity;
/* The cases whose IDs start with the first prefix_bytes of this one. Returns their count. */
int store_cases_with_id(Store *store, CaseId id, size_t prefix_bytes, Arena *arena, CaseIdentity **ret_rows) MUST_CHECK;
int store_case_number(Store *store, CaseId id, int64_t *ret) MUST_CHECK; /* -ENOENT */

/* An event of a case. opened_at tells the case from one that gets its number after a restore. */
typedef struct EventStamp {
        int64_t case_number, sequence;
        WallTime opened_at, at;
} EventStamp;
int store_newest_case_stamp(Store *store, EventStamp *ret) MUST_CHECK; /* at: its opening; all zeros: there is no case */
int store_has_stamp(Store *store, EventStamp stamp) MUST_CHECK;        /* 1 or 0 */

/* The newest case of this customer in this source. -ENOENT */
int store_case_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret) MUST_CHECK;
/* Of the newest 64 of them: the newest open one, else the newest contacted one. -ENOENT */
int store_case_not_closed_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret) MUST_CHECK;
/* The newest 64 over all sources, the newest first. Unlike store_cases(), it compiles its query only once. */
int store_cases_of_customer(Store *store, Text customer, Arena *arena, Case **ret_rows) MUST_CHECK;
/* Likewise the newest 256 of all, which scenarios read after every transaction. */
int store_cases_newest(Store *store, Arena *arena, Case **ret_rows) MUST_CHECK;

/* Of the newest 256 of a customer over all sources, or of an account: the live ones that wait for a call, and those in
 * which somebody was reached after `since`. The newest first. */
typedef struct InTouch {
        WallTime since;
        size_t limit;
        int64_t beside; /* a case that may be left out; 0: none */
} InTouch;
int store_customer_in_touch(Store *store, Text customer, InTouch which, Arena *arena, Case **ret_rows) MUST_CHECK;
int store_account_in_touch(Store *store, int64_t account, InTouch which, Arena *arena, Case **ret_rows) MUST_CHECK;

/* A place in a list of cases that is in the order of a time; zeros: its beginning. */
typedef struct CasePlace {
        WallTime at;
        int64_t number;
} CasePlace;
/* Cases with due_at <= now, behind `after`, the longest overdue first. */
int store_cases_due(Store *store, CasePlace after, WallTime now, size_t limit, Arena *arena,
                    CasePlace **ret_rows) MUST_CHECK;
/* The earliest due_at after that of all; WALL_NEVER if nothing waits. Also outside a transaction. */
int store_next_due(Store *store, WallTime after, WallTime *ret) MUST_CHECK;
/* How many are due; counts no further than 100,000. */
int store_count_due(Store *store, WallTime now, int64_t *ret) MUST_CHECK;

/* Who owns the open, live cases: a page of them, behind `after`, in the order of their windows. */
typedef struct CaseOwner {
        CasePlace place;
        Text owner;
        Text away; /* for whom they stand in; absent: nobody */
} CaseOwner;
int store_case_owners(Store *store, CasePlace after, size_t limit, Arena *arena, CaseOwner **ret_rows) MUST_CHECK;

/* Their live ones that are not closed: who waits for a call first, then by the end of the window. */
int store_cases_of_owner(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows) MUST_CHECK;

/* The open ones in MODE_UNIT; owner absent: anybody's. */
int store_cases_of_units(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows) MUST_CHECK;
