/* cases.h - cases: load, save, and the lists that the engine works through.
 * Errors and conventions: store/connection.h.
 * Sources: cases.c, counts.c. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

/* Returns a deep copy, with all texts and lists in the arena. */
Case case_copy(Arena *arena, const Case *c);

/* Gives the number that the next new case will have. The case's response is stored first, and needs it. */
int store_case_next(Store *store, int64_t *ret) MUST_CHECK;
/* Adds a case. Returns -ENOENT unless store_policy_keep() has stored its policy. */
int store_case_add(Store *store, const Case *c) MUST_CHECK;
/* Saves `c`, which was loaded as `before`. Returns -ESTALE if somebody else has changed the case since. */
int store_case_save(Store *store, const Case *before, const Case *c) MUST_CHECK;
int store_case_load(Store *store, int64_t number, Arena *arena, Case *ret) MUST_CHECK; /* -ENOENT */
typedef struct CaseIdentity {
        int64_t number;
        CaseId id;
} CaseIdentity;
/* Lists the cases whose IDs start with the first prefix_bytes of `id`. */
int store_cases_with_id_prefix(Store *store, CaseId id, size_t prefix_bytes, Arena *arena, CaseIdentity **ret_rows) MUST_CHECK;
int store_case_number(Store *store, CaseId id, int64_t *ret) MUST_CHECK; /* -ENOENT */

/* Identifies an event of a case. opened_at distinguishes the case from another that gets its number after a restore. */
typedef struct EventStamp {
        int64_t case_number, sequence;
        WallTime opened_at, at;
} EventStamp;
/* Gives the newest case's latest event, with `at` set to the case's opening time. All zeros if there is no case. */
int store_newest_case_stamp(Store *store, EventStamp *ret) MUST_CHECK;
int store_has_stamp(Store *store, EventStamp stamp) MUST_CHECK;        /* Returns 1 if the store has this event, else 0. */

/* Loads the customer's newest case in this source. Returns -ENOENT if there is none. */
int store_case_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret) MUST_CHECK;
/* Searches the customer's newest 64 cases in this source for the newest open one, or else the newest contacted one.
 * Returns -ENOENT if there is none. */
int store_case_not_closed_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret) MUST_CHECK;
/* Lists the customer's newest 64 cases in all sources, newest first. Unlike store_cases(), it compiles its query
 * only once. */
int store_cases_of_customer(Store *store, Text customer, Arena *arena, Case **ret_rows) MUST_CHECK;
/* Lists the newest 256 of all cases, also with a precompiled query. Scenario tests call it after every transaction. */
int store_cases_newest(Store *store, Arena *arena, Case **ret_rows) MUST_CHECK;

/* Selects, among the newest 256 cases of a customer or an account, the live ones that wait for a call and those with
 * a contact after `since`. The result is sorted newest first. */
typedef struct InTouch {
        WallTime since;
        size_t limit;
        int64_t beside; /* A case that the caller ignores, so that the result may omit it; 0: none. */
} InTouch;
int store_customer_in_touch(Store *store, Text customer, InTouch which, Arena *arena, Case **ret_rows) MUST_CHECK;
int store_account_in_touch(Store *store, int64_t account, InTouch which, Arena *arena, Case **ret_rows) MUST_CHECK;

/* A paging position in a list of cases that is sorted by a time and then by number. All zeros is the start. */
typedef struct CasePlace {
        WallTime at;
        int64_t number;
} CasePlace;
/* Lists the cases with due_at <= now, longest overdue first, starting behind `after`. */
int store_cases_due(Store *store, CasePlace after, WallTime now, size_t limit, Arena *arena,
                    CasePlace **ret_rows) MUST_CHECK;
/* Finds the earliest due_at that is later than `after`, or WALL_NEVER. It also works outside a transaction. */
int store_next_due(Store *store, WallTime after, WallTime *ret) MUST_CHECK;
/* Counts the cases that are due, up to 100,000. */
int store_count_due(Store *store, WallTime now, int64_t *ret) MUST_CHECK;

/* The owner of an open live case. store_case_owners() lists them by response deadline, starting behind `after`. */
typedef struct CaseOwner {
        CasePlace place;
        Text owner;
        Text away; /* The absent person for whom the owner is a substitute, if any. */
} CaseOwner;
int store_case_owners(Store *store, CasePlace after, size_t limit, Arena *arena, CaseOwner **ret_rows) MUST_CHECK;

/* Lists the owner's live, unclosed cases: open before contacted, each by deadline. */
int store_cases_of_owner(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows) MUST_CHECK;

/* Lists the open cases in MODE_UNIT that this person owns, or all of them if `owner` is absent. */
int store_cases_of_units(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows) MUST_CHECK;
