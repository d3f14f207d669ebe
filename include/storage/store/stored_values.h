/* stored_values.h - the numbers of stored enum members, as SQL text, and the conditions on them that recur.
 * A partial index serves only a statement that repeats its condition with the same literals, so these values cannot be
 * bound as parameters. schema/migrations.c pins the numbers that only migrations use. */
#pragma once

#include "case/delivery_key.h"
#include "case/silence.h"
#include "store/audit.h"
#include "store/customer_log.h"
#include "store/discontinuities.h"
#include "store/offsets.h"
#include "store/reporting.h"
#include "store/retention.h"

/* ---- cases ---- */

#define N_CASE_NEW "0"
#define N_CASE_OPEN "1"
#define N_CASE_CONTACTED "2"
#define N_CASE_CLOSED "3"
_Static_assert(CASE_NEW == 0 && CASE_OPEN == 1 && CASE_CONTACTED == 2 && CASE_CLOSED == 3, "stored");

#define N_MODE_LIVE "0"
#define N_MODE_SHADOW "1"
#define N_MODE_TOO_OLD "2"
#define N_MODE_UNIT "3"
#define N_MODE_CONTROL "4"
_Static_assert(MODE_LIVE == 0 && MODE_SHADOW == 1 && MODE_TOO_OLD == 2 && MODE_UNIT == 3 &&
               MODE_CONTROL == 4, "stored");

#define N_SEVERITY_CRITICAL "3"
#define N_SEVERITY_MAX "4"
_Static_assert(SEVERITY_CRITICAL == 3 && SEVERITY_MAX == 4, "stored");

#define N_COVER_AWAY "1"
#define N_CUSTOMER_SILENT "0"
#define N_CONFIRMATION_ASKED "1"
_Static_assert(COVER_AWAY == 1 && CUSTOMER_SILENT == 0 && CONFIRMATION_ASKED == 1, "stored");

#define N_MARK_NONE "0"
#define N_MARK_AT_RISK "3"
_Static_assert(MARK_NONE == 0 && MARK_AT_RISK == 3, "stored");

#define N_QUESTION_OFF "0"
#define N_QUESTION_NOT_SENT "4"
#define N_QUESTION_COMMITMENT "5"
#define N_QUESTION_PENDING "6"
#define N_QUESTION_ASKED "7"
_Static_assert(QUESTION_OFF == 0 && QUESTION_NOT_SENT == 4 && QUESTION_COMMITMENT == 5 && QUESTION_PENDING == 6 &&
               QUESTION_ASKED == 7, "stored");

/* The condition of the index case_not_closed. A statement adds it to a narrower one in order to use that index. */
#define IS_UNCLOSED "state < " N_CASE_CLOSED
#define IS_OPEN_OR_CONTACTED "state IN (" N_CASE_OPEN ", " N_CASE_CONTACTED ")"
#define IS_OPEN_AND_LIVE IS_UNCLOSED " AND state = " N_CASE_OPEN " AND mode = " N_MODE_LIVE
/* The modes in which somebody is expected to call the customer. */
#define CALL_MODES N_MODE_LIVE ", " N_MODE_TOO_OLD
#define NEEDS_CALL "mode IN (" CALL_MODES ")"
/* The modes that staff see: all but shadow and control. */
#define VISIBLE_MODES CALL_MODES ", " N_MODE_UNIT

/* ---- events ---- */

#define N_EVENT_FLAGGED "0"
#define N_EVENT_DUE "1"
#define N_EVENT_CLOSE "6"
#define N_EVENT_UNDO "7"
#define N_EVENT_REOPEN "8"
#define N_EVENT_CHANGED "16"
#define N_EVENT_CORRECT "18"
#define N_EVENT_DECLINE "20"
#define N_EVENT_AMEND "21"
_Static_assert(EVENT_FLAGGED == 0 && EVENT_DUE == 1 && EVENT_CLOSE == 6 && EVENT_UNDO == 7 && EVENT_REOPEN == 8 &&
               EVENT_CHANGED == 16 && EVENT_CORRECT == 18 && EVENT_DECLINE == 20 && EVENT_AMEND == 21, "stored");

/* The event is an action by a person. */
#define IS_ACTION "kind NOT IN (" N_EVENT_FLAGGED ", " N_EVENT_DUE ", " N_EVENT_CHANGED ")"

/* ---- deliveries ---- */

#define N_DELIVERY_PENDING "0"
#define N_DELIVERY_ACCEPTED "1"
#define N_DELIVERY_FAILED "2"
#define N_DELIVERY_DROPPED "3"
_Static_assert(DELIVERY_PENDING == 0 && DELIVERY_ACCEPTED == 1 && DELIVERY_FAILED == 2 &&
               DELIVERY_DROPPED == 3, "stored");

#define N_MESSAGE_ALERT "0"
#define N_MESSAGE_WINDOW_MISSED "4"
#define N_MESSAGE_WAITING_LIST "5"
#define N_MESSAGE_REOPENED "7"
#define N_MESSAGE_CLAIMED "8"
#define N_MESSAGE_COMMITMENT_DUE "17"
#define N_MESSAGE_UNRESOLVED "33"
#define N_MESSAGE_CUSTOMER_RESOLVED "40"
#define N_MESSAGE_UNANSWERED "44"
_Static_assert(MESSAGE_ALERT == 0 && MESSAGE_WINDOW_MISSED == 4 && MESSAGE_WAITING_LIST == 5 && MESSAGE_REOPENED == 7 &&
               MESSAGE_COMMITMENT_DUE == 17 && MESSAGE_UNRESOLVED == 33 && MESSAGE_CUSTOMER_RESOLVED == 40 &&
               MESSAGE_UNANSWERED == 44 && MESSAGE_CLAIMED == 8, "stored");

#define N_OBSTACLE_OUTAGE "4"
#define N_OBSTACLE_ALERT "6"
_Static_assert(OBSTACLE_OUTAGE == 4 && OBSTACLE_ALERT == 6, "stored");

#define N_RECIPIENT_OWNER "0"
#define N_RECIPIENT_MANAGER "1"
#define N_RECIPIENT_CUSTOMER "10"
_Static_assert(RECIPIENT_OWNER == 0 && RECIPIENT_MANAGER == 1 && RECIPIENT_CUSTOMER == 10, "stored");

#define N_RUNG_PLAIN "-1"
#define N_RUNG_OF_DIGESTS "-3"
#define N_RUNG_OF_SYNC "-4"
#define N_EPOCH_OF_LISTS "1"
_Static_assert(RUNG_PLAIN == -1 && RUNG_OF_DIGESTS == -3 && RUNG_OF_SYNC == -4 && EPOCH_OF_LISTS == 1, "stored");

/* A statement writes "+" before this to keep SQLite from choosing the index of pending deliveries. */
#define IS_PENDING "state = " N_DELIVERY_PENDING
#define SET_DROPPED "SET state = " N_DELIVERY_DROPPED ", next_at = NULL, ended_at = ?"
#define IS_OWNER_ALERT "message IN (" N_MESSAGE_ALERT ", " N_MESSAGE_REOPENED ") AND why = " N_RECIPIENT_OWNER
/* The condition of the index delivery_overdue. */
#define IS_ABOUT_MISSED_DEADLINE                                                          \
        "(message = " N_MESSAGE_WINDOW_MISSED " OR message = " N_MESSAGE_WAITING_LIST     \
        " OR message = " N_MESSAGE_COMMITMENT_DUE " OR message = " N_MESSAGE_UNRESOLVED   \
        " OR message = " N_MESSAGE_UNANSWERED ")"

/* ---- other tables ---- */

#define N_DEAD_LETTER_KEPT "0"
#define N_DEAD_LETTER_PENDING "1"
#define N_DEAD_LETTER_REPLAYED "3"
#define N_DEAD_LETTER_LEFT "4"
_Static_assert(DEAD_LETTER_KEPT == 0 && DEAD_LETTER_PENDING == 1 && DEAD_LETTER_REPLAYED == 3 &&
               DEAD_LETTER_LEFT == 4, "stored");

#define N_SILENCE_ENDING "2"
#define N_SILENCE_OVER "3"
_Static_assert(SILENCE_ENDING == 2 && SILENCE_OVER == 3, "stored");

#define N_AGEING_ASKED "0"
#define N_AGEING_PERSON "1"
#define N_AGEING_COMMENTS "2"
#define N_AGEING_LETTER "3"
_Static_assert(AGEING_ASKED == 0 && AGEING_PERSON == 1 && AGEING_COMMENTS == 2 && AGEING_LETTER == 3, "stored");

#define N_CUSTOMER_LOG_UNSUBSCRIBED "2"
#define N_CUSTOMER_LOG_STOPPED "4"
_Static_assert(CUSTOMER_LOG_UNSUBSCRIBED == 2 && CUSTOMER_LOG_STOPPED == 4, "stored");

#define N_DISCONTINUITY_RESTORE "0"
#define N_FINDING_DISMISSED "2"
#define N_GAP_EXPIRED "0"
#define N_TALLY_OWNER "5"
_Static_assert(DISCONTINUITY_RESTORE == 0 && FINDING_DISMISSED == 2 && GAP_EXPIRED == 0 && TALLY_OWNER == 5, "stored");

/* The dead letter was neither replayed nor dismissed. */
#define IS_UNHANDLED_LETTER "state < " N_DEAD_LETTER_REPLAYED
