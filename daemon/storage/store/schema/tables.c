/* Every column of the tables that hold whole rows, once: what binds and reads a row, the names in the
 * statements, the view for analysts with its documentation, a case's copy and what an undo brings back follow from these
 * lines. A new column is one of them, with a member in the row's struct and an ALTER TABLE in migrations.c.
 * Each text says whether it is OURS or PERSONAL (db/row.h).
 * The order is that of the view. The first column is the row's number, where it has one. */
#include "case/silence.h"
#include "math/field_score.h"
#include "message/digest.h"
#include "roster/absence.h"
#include "store/audit.h"
#include "store/channels.h"
#include "store/counts.h"
#include "store/customer_log.h"
#include "store/dead_letters.h"
#include "store/discontinuities.h"
#include "store/drills.h"
#include "store/events.h"
#include "store/grouping.h"
#include "store/improvements.h"
#include "store/instances.h"
#include "store/internal.h"
#include "store/offsets.h"
#include "store/pilots.h"
#include "store/polls.h"
#include "store/problems.h"
#include "store/promoters.h"
#include "store/quotations.h"
#include "store/reviews.h"
#include "store/reporting.h"
#include "store/resolutions.h"
#include "store/responses.h"
#include "store/retention.h"
#include "store/schema.h"
#include "store/scores.h"
#include "store/tallies.h"

/* clang-format off */

/* How a number becomes its word; the word comes from the program, so that both always agree. */
#define WORDS(function, Type)                        \
        static const char *function##_of(int number) \
        {                                            \
                return function((Type)number);       \
        }
WORDS(case_state_text, CaseState)
WORDS(case_mode_text, CaseMode)
WORDS(severity_text, Severity)
WORDS(event_kind_text, EventKind)
WORDS(recipient_kind_text, RecipientKind)
WORDS(customer_log_kind_text, CustomerLogKind)
WORDS(message_text, Message)
WORDS(delivery_state_text, DeliveryState)
WORDS(dead_letter_state_text, DeadLetterState)
WORDS(gap_why_text, GapWhy)
WORDS(digest_kind_text, DigestKind)
WORDS(rating_text, Rating)
WORDS(tally_kind_text, TallyKind)
WORDS(silence_state_text, SilenceState)
WORDS(hold_text, Hold)
WORDS(outcome_text, Outcome)
WORDS(question_text, QuestionState)

/* The core has sentences for these. */
static const char *submitted_note_of(int number)
{
        static const char *const words[SUBMITTED_NOTE_MAX] = {
                [SUBMITTED_GIVEN] = "given",           [SUBMITTED_MISSING] = "missing",
                [SUBMITTED_UNREADABLE] = "unreadable", [SUBMITTED_IN_FUTURE] = "in-future",
                [SUBMITTED_UNDATED] = "undated",       [SUBMITTED_EDITED] = "edited",
        };
        return words[number];
}

/* What the view works out. */
#define VIEW(column, expression) .name = column, .sql = expression
#define VIEW_TIME(column, expression) VIEW(column, expression), .is_time = true
/* Set once, when the row is added. */
#define FIXED .is_fixed = true
/* In an index; most changes of a case leave all of them as they are. */
#define SELDOM .is_seldom = true
#define MEASURED(column, member) AS(column, Case, measure.member), .back = column
#define WORD(function, count) .word_of = function##_of, .end = count
#define MEANS .meaning

#define UUID_PART(from, length) "substr(lower(hex(id)), " #from ", " #length ")"
#define UUID_OF_PARTS                                                                         \
        UUID_PART(1, 8)                                                                       \
        " || '-' || " UUID_PART(9, 4) " || '-' || " UUID_PART(13, 4) " || '-' || " UUID_PART( \
                17, 4) " || '-' || " UUID_PART(21, 12)
#define UUID EITHER(UUID_OF_PARTS, "encode(id, 'hex')::uuid::text")
#define DATE(day) \
        EITHER("date(" day " * 86400, 'unixepoch')", "to_char((date '1970-01-01' + " day "::int)::timestamp, 'YYYY-MM-DD')")

/* The case itself learns of it when a further rung falls due. */
#define TOLD_AT                                                                                            \
        "coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number " \
        "AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))"

#define CUSTOMER_CONFIRMED "nullif(customer_view, 0) - 1"

/* A member of a Deadline in the column deadlines: see deadlines_write() in case_codec.c. */
#define DEADLINE_AT(json, index) EITHER("json_extract(" json ", '$[" #index "]')", "(" json " ->> " #index ")")
#define DEADLINE_NUMBER(json, index) "nullif(" TYPED(DEADLINE_AT(json, index), "bigint") ", 0)"

static const Column CASES[] = {
        { KEPT(COLUMN_NUMBER, "number", Case, number), FIXED, MEANS = "case number" },
        { OF(Case, id), OURS, FIXED, .sql = UUID, MEANS = "UUID; unchanged by a restore" },
        { OF(Case, state), SELDOM, WORD(case_state_text, CASE_STATE_MAX), .least = CASE_OPEN, .back = "state",
          MEANS = "open, contacted or closed" },
        { OF(Case, mode), SELDOM, WORD(case_mode_text, MODE_MAX), .back = "mode",
          MEANS = "the route's live, shadow or control; too-old: too late for an alert; unit: opened by a control "
                  "chart" },
        { OF(Case, severity), SELDOM, WORD(severity_text, SEVERITY_MAX), .back = "severity",
          MEANS = "low, normal, high, critical: the highest of its responses" },
        { CODED(name_codec, "source", Case, source), FIXED, MEANS = "source name" },
        { OF(Case, customer), PERSONAL, FIXED, MEANS = "customer ID; null: anonymous or erased" },
        { OF(Case, territory), OURS, FIXED, MEANS = "territory of the first response; once erased, its row of territories.csv" },
        { OF(Case, unit), OURS, FIXED, MEANS = "the affected unit, if mode is unit" },
        { OF(Case, rule), OURS, FIXED, MEANS = "rule that flagged the first response" },
        { CODED(policy_codec, "policy", Case, policy_name), SELDOM,
          .sql = "(SELECT name FROM policy WHERE policy.number = cases.policy)",
          MEANS = "strictest policy of its responses" },
        { VIEW("policy_version", "(SELECT version FROM policy WHERE policy.number = cases.policy)"),
          MEANS = "policy version in use" },
        { OF(Case, owner), OURS, SELDOM, MEANS = "person or group ID" },
        { OF(Case, owner_is_group), MEANS = "1: a group's unclaimed case" },
        { OF(Case, submitted_at), .back = "submitted", MEANS = "submission time; after reopening, the latest" },
        { OF(Case, opened_at), FIXED, MEANS = "first opening" },
        { OF(Case, window_ends_at), SELDOM, .back = "window_ends", MEANS = "response deadline" },
        { OF(Case, told_at), .sql = TOLD_AT, MEANS = "delivery of the owner's alert" },
        { OF(Case, contacted_at), .back = "contacted", MEANS = "contact since the last opening" },
        { OF(Case, closed_at), .back = "closed", MEANS = "closing time" },
        { OF(Case, first_contact_at), .back = "first_contact", MEANS = "first contact" },
        { VIEW("seconds_to_contact", "(contacted_at - submitted_at) / 1000000"),
          MEANS = "elapsed time from response to contact" },
        { VIEW("is_in_time", "CASE WHEN mode <> " N_MODE_TOO_OLD " OR is_history = 0 THEN "
                             TYPED("coalesce(agreed_at, contacted_at) <= window_ends_at", "int") " END"),
          MEANS = "1: reached, or an appointment agreed, by the deadline; null: neither yet, or history" },
        { OF(Case, attempts), .back = "attempts", MEANS = "unsuccessful attempts since the last opening" },
        { OF(Case, last_attempt_at), .back = "last_attempt", MEANS = "latest attempt" },
        { OF(Case, last_attempt_channel), OURS, .back = "last_channel", MEANS = "phone, visit, email, chat" },
        { OF(Case, last_attempt_result), OURS, .back = "last_result", MEANS = "no-answer, voicemail, bounced, ..." },
        { OF(Case, attempts_apart), .back = "apart",
          MEANS = "attempts a pause apart since the last contact, which count towards unreachable" },
        { OF(Case, apart_until), .back = "apart_until", MEANS = "when another attempt counts" },
        { OF(Case, paused_until), .back = "paused_until", MEANS = "end of an attempt's escalation pause" },
        { OF(Case, level), .back = "level", MEANS = "escalations beyond the owner since the last opening" },
        { OF(Case, responses), SELDOM, .back = "responses", MEANS = "number of flagged responses" },
        { OF(Case, epoch), SELDOM, MEANS = "escalation run: 1, incremented by reopening or reassignment" },
        { OF(Case, sequence), .shown = "events", MEANS = "last event's sequence" },
        { OF(Case, outcome), OURS, SELDOM, .back = "outcome",
          MEANS = "as for closedloopctl close; withdrawn: response edited; reached-before: contact cooldown; "
                  "forgotten: erased before closing" },
        { OF(Case, cause), PERSONAL, SELDOM, .back = "cause", MEANS = "root cause" },
        { OF(Case, due_at), .shown = "next_step_at", MEANS = "next escalation step's due time, if any" },
        { OF(Case, is_held), MEANS = "1: a due step awaits the alert's delivery result" },
        { OF(Case, silence), SELDOM, .sql = "nullif(silence, 0)", MEANS = "silence currently deferring escalation" },
        { OF(Case, silenced_until), MEANS = "end of the latest silence's deferral" },
        { OF(Case, forgotten_at), FIXED, MEANS = "erasure time" },
        { CODED(steps_codec, "steps", Case, steps), OURS },
        { CODED(follow_ups_codec, "follow_ups", Case, follow_ups), PERSONAL },
        { AS("cover", Case, cover.why), .end = COVER_WHY_MAX },
        { AS("cover_of", Case, cover.of), OURS, .shown = "taken_over_from",
          MEANS = "previous owner, if absent, departed, over budget, a delegate or replaced by duty" },
        { CODED(shift_codec, "shift", Case, shift), OURS },
        { OF(Case, ladder_at) },
        { OF(Case, is_drill), FIXED },
        { OF(Case, account), PERSONAL, FIXED },
        { OF(Case, news_at), .back = "news_at" },
        { MEASURED("first_mode", mode), SELDOM, .end = MODE_MAX },
        { MEASURED("is_woken", is_woken), SELDOM },
        { MEASURED("asked_at", asked_at), SELDOM },
        { MEASURED("promised_at", promised_at), SELDOM },
        { MEASURED("rep", rep), OURS },
        { MEASURED("rep_unit", unit), OURS, SELDOM },
        { MEASURED("department", department), OURS, SELDOM },
        { MEASURED("value", value), SELDOM },
        { MEASURED("score", score), SELDOM },
        { MEASURED("amount", amount), SELDOM },
        { MEASURED("our_delay", our_delay) },
        { MEASURED("is_told", is_told) },
        { MEASURED("worked", worked) },
        { OF(Case, is_corrected), SELDOM, .back = "is_corrected" },
        { MEASURED("lacks_time", lacks_time) },
        { CODED(deadlines_codec, "deadlines", Case, measure.deadlines), OURS },
        { OF(Case, notice_from) },
        { CODED(resolutions_codec, "resolutions", Case, resolutions), OURS },
        { CODED(has_tasks_codec, "has_tasks", Case, follow_ups), OURS },
        { OF(Case, appointments), .back = "appointments" },
        { OF(Case, agreed_at), .back = "agreed" },
        { OF(Case, retry_at), .back = "retry" },
        { OF(Case, unread_note), .back = "unread_note" },
        { OF(Case, informs_customer), .back = "informs_customer" },
        { OF(Case, resolve_by_policy), .back = "resolve_by_policy" },
        { OF(Case, agreed_until), SELDOM, .back = "agreed_until",
          MEANS = "an appointment keeps the case from being overdue until then" },
        { OF(Case, resolve_by), SELDOM, .back = "resolve_by", MEANS = "resolution deadline" },
        { OF(Case, customer_view), SELDOM, .end = CUSTOMER_VIEW_MAX, .back = "customer_view", .shown = "customer_confirmed",
          .sql = CUSTOMER_CONFIRMED, MEANS = "customer's answer: 1 resolved, 0 not resolved" },
};

/* Erasure clears account_key, so a query that counts each account once would count such a case's value again. */
#define IS_ERASED_REPEAT                                                                                              \
        "forgotten_at IS NOT NULL AND outcome <> 'lost' AND EXISTS (SELECT 1 FROM cases AS other WHERE other.revenue_group = " \
        "f.revenue_group AND (other.forgotten_at IS NULL OR (other.forgotten_at, other.number) > (f.forgotten_at, f.number)))"
#define UNLESS_HISTORY(value) "CASE WHEN NOT (" IS_HISTORY ") THEN " value " END"
/* store/reporting.c reads the same columns. */
static const Column FACT[] = {
        { VIEW("number", "number"), MEANS = "case number" },
        { VIEW("mode", "first_mode"), WORD(case_mode_text, MODE_MAX), MEANS = "as in v_case, at asked_at" },
        { VIEW_TIME("asked_at", "asked_at"), MEANS = "first response, or when an uncontacted case became live" },
        { VIEW_TIME("promised_at", UNLESS_HISTORY("promised_at")),
          MEANS = "its deadline, or an earlier one set by a more severe response; null for history" },
        { VIEW_TIME("reached_at", "first_contact_at"), MEANS = "the first contact" },
        { VIEW_TIME("closed_at", "closed_at"), MEANS = "null: not closed" },
        { VIEW("rep", "coalesce(rep, owner)"),
          MEANS = "owner at the first contact or the deadline, whichever came first" },
        { VIEW("unit", "rep_unit"), MEANS = "the rep's unit at assignment" },
        { VIEW("department", "department"), MEANS = "that response's department" },
        { VIEW("territory", "territory"), MEANS = "as in v_case" },
        { VIEW("rule", "rule"), MEANS = "as in v_case" },
        { VIEW("source", "(SELECT text FROM name WHERE name.number = source)"), MEANS = "as in v_case" },
        { VIEW("outcome", "outcome"), MEANS = "as in v_case" },
        { VIEW("cause", "cause"), MEANS = "as in v_case" },
        { VIEW("worth", "coalesce(amount, value)"), MEANS = "closing amount, else the field reports.value; each case repeats its account's value" },
        { VIEW("our_delay_seconds", "our_delay / 1000000"),
          MEANS = "owner's working time from asked_at to their alert, as of the last event" },
        { VIEW("worked_seconds", "worked"), MEANS = "the owner's working time from asked_at to reached_at" },
        { VIEW("score", "score"), MEANS = "that response's score, 0 to 10" },
        { VIEW("second_score", "second_score"),
          MEANS = "next score, 0 to 10, after the contact, or else after the deadline" },
        { VIEW_TIME("second_at", "second_at"), MEANS = "its submission time" },
        { VIEW_TIME("sampled_at", "sampled_at"), MEANS = "when the contact was sampled for confirmation" },
        { VIEW("confirmed", "CASE confirmation WHEN 2 THEN 0 WHEN 3 THEN 1 END"),
          MEANS = "customer's answer: 1 contacted, 0 not contacted" },
        { VIEW_TIME("resolve_by", "resolve_by"), MEANS = "as in v_case" },
        { VIEW_TIME("customer_asked_at", "customer_asked_at"), MEANS = "first \"Is it resolved?\" message" },
        { VIEW("customer_confirmed", CUSTOMER_CONFIRMED), MEANS = "as in v_case" },
        { VIEW("account_key", "nullif(account, 0)"), MEANS = "equal for the cases of one account; null: none, or erased" },
        { VIEW("value", UNLESS_REPEATED("CASE WHEN NOT (" IS_ERASED_REPEAT ") THEN value END")),
          MEANS = "the field reports.value; null if the case was erased while its account had others" },
        { VIEW("amount", "amount"), MEANS = "closing amount" },
};

/* The rule of case/deadline.h: the implied deadlines, then the stored ones. */
#define EACH_DEADLINE                                                                                                     \
        "(SELECT number, 1 AS position, first_mode, asked_at, promised_at, first_contact_at AS met_at, "                  \
        "CASE WHEN first_contact_at IS NULL AND closed_at <= promised_at AND outcome NOT IN ('unreachable', 'lost') THEN " \
        "closed_at END AS waived_at, coalesce(rep, owner) AS rep, rep_unit, lacks_time, NULL AS former, NULL AS former_unit, " \
        "our_delay, worked, " TYPED("NULL", "float8") " AS own_work FROM cases WHERE deadlines IS NULL AND " IS_FACT      \
        " AND NOT (" IS_HISTORY ")"                                                                                       \
        " UNION ALL SELECT number, " EITHER("d.key + 1", "d.ordinality") ", first_mode, " DEADLINE_NUMBER("d.value", 0)   \
        ", " DEADLINE_NUMBER("d.value", 1) ", " DEADLINE_NUMBER("d.value", 2) ", " DEADLINE_NUMBER("d.value", 3) ", "     \
        DEADLINE_AT("d.value", 7) ", " DEADLINE_AT("d.value", 8) ", " TYPED(DEADLINE_AT("d.value", 6), "bigint") ", "     \
        DEADLINE_AT("d.value", 9) ", " DEADLINE_AT("d.value", 10) ", our_delay, worked, "                                 \
        TYPED(DEADLINE_AT("d.value", 11), "float8") " FROM cases, "                                                       \
        EITHER("json_each(deadlines) AS d", "json_array_elements(deadlines::json) WITH ORDINALITY AS d")                  \
        " WHERE deadlines IS NOT NULL AND " IS_FACT                                                                       \
        " AND NOT (" IS_HISTORY " AND " EITHER("d.key = 0", "d.ordinality = 1") ")) AS deadline"
#define SPARES_REP "lacks_time = 1 AND waived_at IS NULL AND (met_at IS NULL OR met_at > promised_at)"
#define OF_ACCOUNTABLE(own, former) "CASE WHEN " SPARES_REP " AND former IS NOT NULL THEN " former " ELSE " own " END"
#define IS_DELAYED "position = 1 AND (first_mode = 2 OR our_delay > 900000000)"
static const Column DEADLINE[] = {
        { VIEW("case_number", "number"), MEANS = "case number" },
        { VIEW("position", "position"), MEANS = "1, incremented by each reopening" },
        { VIEW("mode", "first_mode"), WORD(case_mode_text, MODE_MAX), MEANS = "as in v_fact" },
        { VIEW_TIME("asked_at", "asked_at"), MEANS = "the response that opened or reopened the case" },
        { VIEW_TIME("due_at", "promised_at"), MEANS = "the deadline" },
        { VIEW_TIME("met_at", "met_at"), MEANS = "the contact, or when an appointment was agreed" },
        { VIEW_TIME("waived_at", "waived_at"), MEANS = "closed in time as needing no call" },
        { VIEW("rep", OF_ACCOUNTABLE("rep", "former")), MEANS = "who met it, or is accountable for missing it" },
        { VIEW("unit", OF_ACCOUNTABLE("rep_unit", "former_unit")), MEANS = "their unit" },
        { VIEW("is_delayed", "CASE WHEN " IS_DELAYED " THEN 1 ELSE 0 END"), MEANS = "1: the first alert was late" },
        { VIEW("counts_for_rep", "CASE WHEN (" IS_DELAYED ") OR (" SPARES_REP " AND former IS NULL) THEN 0 ELSE 1 END"),
          MEANS = "0: delayed, or nobody could have prevented a miss" },
        { VIEW("worked_seconds", "coalesce(own_work, CASE WHEN position = 1 THEN worked - our_delay / 1e6 END)"),
          MEANS = "the rep's working time from their alert to met_at" },
};

/* The arrays of resolution_write() in resolutions.c. `until` is the event that began the next attempt. */
#define OF_ATTEMPT(index) TYPED(DEADLINE_AT("attempt", index), "bigint")
#define ATTEMPT_TIME(index) DEADLINE_NUMBER("attempt", index)
#define ATTEMPT_POSITION EITHER("a.key + 1", "a.ordinality")
#define EACH_RESOLUTION                                                                                              \
        "(SELECT number, first_mode, has_tasks, informs_customer, " ATTEMPT_POSITION " AS position, a.value AS attempt, " \
        "lead(" DEADLINE_NUMBER("a.value", 0) ") OVER (PARTITION BY number ORDER BY " ATTEMPT_POSITION ") AS until "   \
        "FROM cases, "                                                                                               \
        EITHER("json_each(resolutions) AS a", "json_array_elements(resolutions::json) WITH ORDINALITY AS a")         \
        " WHERE resolutions IS NOT NULL AND " IS_FACT ") AS resolution"
#define IN_ATTEMPT "BETWEEN " OF_ATTEMPT(0) " AND coalesce(until - 1, 2147483647)"
#define ATTEMPT_CLAIMS OF_ATTEMPT(1) " IN (0, 1, 5)"
static const Column RESOLUTION[] = {
        { VIEW("case_number", "number"), MEANS = "case number" },
        { VIEW("position", "position"), MEANS = "1, 2, ... within its case" },
        { VIEW("mode", "first_mode"), WORD(case_mode_text, MODE_MAX), MEANS = "as in v_fact" },
        { VIEW_TIME("began_at", ATTEMPT_TIME(5)), MEANS = "the contact, or a closing without one" },
        { VIEW_TIME("first_due_at", ATTEMPT_TIME(6)), MEANS = "resolution deadline as first set, if the policy has one" },
        { VIEW_TIME("due_at", ATTEMPT_TIME(7)), MEANS = "the same as extended" },
        { VIEW_TIME("missed_at", ATTEMPT_TIME(8)), MEANS = "the first deadline that passed; never cleared" },
        { VIEW("missed_by", "CASE WHEN " OF_ATTEMPT(3) " = 0 THEN " DEADLINE_AT("attempt", 14) " END"),
          MEANS = "who is accountable for the miss; null: nobody had time to prevent it" },
        { VIEW_TIME("closed_at", ATTEMPT_TIME(9)), MEANS = "closing time" },
        { VIEW("outcome", OF_ATTEMPT(1)), WORD(outcome_text, OUTCOME_MAX), MEANS = "as in v_case" },
        { VIEW("rep", DEADLINE_AT("attempt", 12)), MEANS = "the owner, as of the closing; the answer counts for them" },
        { VIEW("unit", DEADLINE_AT("attempt", 13)), MEANS = "their unit" },
        { VIEW("question", "CASE WHEN " ATTEMPT_CLAIMS " THEN "
                           QUESTION("resolution.number", IN_ATTEMPT, "has_tasks = 1 AND informs_customer = 1 AND " OF_ATTEMPT(11) " = 0") " END"),
          WORD(question_text, QUESTION_MAX),
          MEANS = "asked, pending, commitment (waits for one, or for an answer to the customer), off, no-address, stopped, bounced or not-sent (see "
                  "v_delivery); null: no resolution is claimed" },
        { VIEW_TIME("asked_at", OF_QUESTION("CASE WHEN q.state = 1 THEN q.ended_at END", "resolution.number", IN_ATTEMPT)),
          MEANS = "when \"Is it resolved?\" was sent" },
        { VIEW("address_corrected", OF_ATTEMPT(4)), MEANS = "1: staff had changed the customer's address" },
        { VIEW("customer_confirmed", "CASE WHEN " OF_ATTEMPT(2) " = 1 THEN 0 WHEN " OF_ATTEMPT(2) " = 2 AND " ATTEMPT_CLAIMS " THEN 1 END"),
          MEANS = "customer's answer: 1 resolved, 0 not resolved" },
        { VIEW_TIME("answered_at", ATTEMPT_TIME(10)), MEANS = "its time" },
        { VIEW_TIME("ended_at", ATTEMPT_TIME(11)), MEANS = "a no, a new response or a reopening; null: the current attempt" },
};

static const Column RESPONSE[] = {
        { KEPT(COLUMN_NUMBER, "number", ResponseRow, row), MEANS = "sequence number; an edited response gets a new one" },
        { OF(ResponseRow, case_number), .sql = "nullif(case_number, 0)",
          MEANS = "case opened or joined; null: awaiting updates" },
        { CODED(name_codec, "source", ResponseRow, source), MEANS = "source name" },
        { AS("response_id", ResponseRow, id), PERSONAL,
          MEANS = "response ID, else TOPIC/PARTITION/OFFSET, plus /LOG unless that is 0" },
        { CODED(name_codec, "topic", ResponseRow, place.topic),
          MEANS = "position in Kafka; (manual): entered by staff, and the offset is a serial number" },
        { AS("partition", ResponseRow, place.partition), MEANS = "position in Kafka" },
        { AS("record_offset", ResponseRow, place.offset), .shown = "offset", MEANS = "position in Kafka" },
        { AS("log", ResponseRow, place.log), MEANS = "topic incarnation, as in v_offset" },
        { AS("record_at", ResponseRow, place.record_time), MEANS = "Kafka timestamp" },
        { OF(ResponseRow, submitted_at), MEANS = "submission time" },
        { OF(ResponseRow, submitted_note), WORD(submitted_note, SUBMITTED_NOTE_MAX),
          MEANS = "given; missing, unreadable, in-future (after record_at) or edited (score changed): record_at is "
                  "used; undated: the arrival time is used" },
        { OF(ResponseRow, recorded_at), MEANS = "storage time; the wait counts as system delay" },
        { OF(ResponseRow, fields), PERSONAL, MEANS = "mapped fields, as a JSON object" },
        { OF(ResponseRow, trail), PERSONAL, MEANS = "rule and route evaluation, as JSON" },
        { OF(ResponseRow, traceparent), PERSONAL, MEANS = "W3C trace context, if any" },
        { OF(ResponseRow, settles_at), MEANS = "end of the wait for updates; null: in a case" },
        { OF(ResponseRow, changes), MEANS = "number of edits; the Kafka position is the last edit's" },
        { OF(ResponseRow, is_withdrawn), MEANS = "1: no longer flagged after an edit" },
        { OF(ResponseRow, changed_at) },
        { AS("item", ResponseRow, place.item), MEANS = "index in a batched record, from 0" },
        { OF(ResponseRow, versions), PERSONAL },
};

/* What is needed of an event is taken out of its JSON where an analyst waits for it, instead of being written twice. */
#define JSON(column, key) VIEW(column, MEMBER("detail", key))
#define INTEGER_IN(json, key) TYPED(MEMBER(json, key), "bigint")
#define JSON_INTEGER(key) VIEW(key, INTEGER_IN("detail", key))
static const Column CASE_EVENT[] = {
        { OF(EventRow, case_number), FIXED, MEANS = "case number" },
        { OF(EventRow, sequence), FIXED, MEANS = "1, 2, ... within its case" },
        { AS("kind", EventRow, event.kind), .shown = "event", WORD(event_kind_text, EVENT_KIND_MAX),
          MEANS = "flagged, changed: a response; due: a timer; prefer, confirm, reject: the customer, or a marked "
                  "message; otherwise a staff action" },
        { AS("at", EventRow, event.at), .shown = "recorded_at", MEANS = "recording time, which escalation uses" },
        { VIEW_TIME("happened_at", "coalesce(" INTEGER_IN("detail", "happened") ", at)"),
          MEANS = "time stated by the person" },
        { JSON("by_whom", "by"), MEANS = "person ID; or survey, quarantine, clock, roster, administrator" },
        { JSON("door", "door"), MEANS = "interface, such as closedloopctl" },
        { JSON("caller", "caller"), MEANS = "the interface's caller: a local user, or uid N" },
        { AS("act_key", EventRow, event.key), PERSONAL, MEANS = "idempotency key" },
        { VIEW_TIME("due_at", INTEGER_IN("detail", "due")),
          MEANS = "for plan, appointment, commit, refer and reschedule: due time" },
        { JSON("keeper", "keeper"), MEANS = "for commit and refer: assignee" },
        { JSON_INTEGER("keeps"), MEANS = "for kept, reschedule and decline: the commitment's sequence" },
        { JSON_INTEGER("reached_in"), MEANS = "case whose contact spared a second call" },
        { JSON_INTEGER("undoes"), MEANS = "for undo: the undone action's sequence" },
        { JSON("response_id", "response"), MEANS = "for flagged and changed: the response" },
        { JSON("owner", "owner"), MEANS = "the new owner, if it changed" },
        { JSON("channel", "channel"), MEANS = "for attempt and contact: phone, visit, email, chat" },
        { JSON("result", "result"), MEANS = "for attempt and contact: no-answer, voicemail, spoke, ..." },
        { JSON_INTEGER("minutes"), MEANS = "for attempt and contact: duration, if recorded" },
        { JSON("note", "note"), MEANS = "what the person wrote" },
        { JSON("outcome", "outcome"), MEANS = "for close and amend: the outcome" },
        { JSON("cause", "cause"), MEANS = "for close and amend: root cause" },
        { VIEW("amount", TYPED(MEMBER("detail", "amount"), "float8")), MEANS = "for close and amend: money at stake or saved" },
        { JSON("reference", "reference"), MEANS = "for close: ticket, order, credit note" },
        { JSON("credit", "credit"), MEANS = "for close: departments and people who helped" },
        { VIEW("may_quote", "coalesce(" TYPED(MEMBER("detail", "may_quote"), "boolean::int") ", 0)"),
          MEANS = "for close: 1 if quoting is allowed" },
        { CODED(event_codec, "detail", EventRow, event), PERSONAL,
          MEANS = "the whole event as JSON, sufficient for replay" },
};

/* Undone acts do not count: commit and refer are 11 and 12, kept is 13, undo 7. */
#define NOT_UNDONE(event)                                                                          \
        " AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = " event ".case_number " \
        "AND u.kind = 7 AND " INTEGER_IN("u.detail", "undoes") " = " event ".sequence)"
/* From the last event of that kind about the commitment p. */
#define LATEST(kind, what)                                                                                    \
        "(SELECT " what " FROM case_event k WHERE k.case_number = p.case_number AND k.kind = " #kind " AND " \
        INTEGER_IN("k.detail", "keeps") " = p.sequence" NOT_UNDONE("k") " ORDER BY k.sequence DESC LIMIT 1)"
_Static_assert(EVENT_RESCHEDULE == 19 && EVENT_DECLINE == 20, "in v_commitment");
static const Column COMMITMENT[] = {
        { VIEW("case_number", "case_number"), MEANS = "case number" },
        { VIEW("sequence", "sequence"), MEANS = "the event that recorded it" },
        { JSON("what", "note"), MEANS = "commitment text" },
        { JSON("by_whom", "by"), MEANS = "who recorded it" },
        { JSON("keeper", "keeper"), MEANS = "responsible person or group" },
        { VIEW_TIME("promised_at", "at"), MEANS = "when it was recorded" },
        { VIEW_TIME("due_at", "coalesce(" LATEST(19, INTEGER_IN("k.detail", "due")) ", " INTEGER_IN("detail", "due") ")"),
          MEANS = "due time, as last rescheduled" },
        { VIEW_TIME("kept_at", LATEST(13, "k.at")), MEANS = "completion time" },
        { VIEW_TIME("declined_at", LATEST(20, "k.at")), MEANS = "when it was declined" },
};

static const Column DELIVERY[] = {
        { KEPT(COLUMN_NUMBER, "number", Delivery, row), FIXED, MEANS = "as shown by closedloopctl deliveries" },
        { OF(Delivery, case_number), FIXED, .sql = "nullif(case_number, 0)", MEANS = "null: not about a case" },
        { OF(Delivery, epoch), FIXED, MEANS = "escalation run, as in v_case" },
        { OF(Delivery, rung), FIXED, .sql = "CASE WHEN rung >= 0 THEN rung END",
          MEANS = "escalation step, from 0; null: an event notification" },
        { OF(Delivery, occurrence), FIXED, MEANS = "repetition of the step, from 0" },
        { OF(Delivery, sequence), FIXED, .shown = "event", MEANS = "case event that caused it" },
        { OF(Delivery, recipient), OURS, FIXED, MEANS = "person ID, or channel:NAME" },
        { OF(Delivery, channel), OURS, FIXED, MEANS = "channel name" },
        { OF(Delivery, why), FIXED, WORD(recipient_kind_text, RECIPIENT_KIND_MAX),
          MEANS = "recipient's role in the case" },
        { OF(Delivery, message), FIXED, WORD(message_text, MESSAGE_MAX), MEANS = "alert, reminder, ..." },
        { OF(Delivery, state), WORD(delivery_state_text, DELIVERY_STATE_MAX),
          MEANS = "pending; accepted; failed; dropped: the customer was reached, or another channel was faster" },
        { OF(Delivery, due_at), FIXED, MEANS = "due time" },
        { OF(Delivery, next_at), MEANS = "next attempt, if pending" },
        { OF(Delivery, first_tried_at), MEANS = "first attempt" },
        { OF(Delivery, ended_at), MEANS = "when it was accepted, failed or dropped" },
        { OF(Delivery, attempts), MEANS = "number of attempts" },
        { AS("code", Delivery, fate.code), MEANS = "last HTTP status or SMTP code; 0: none" },
        { OF(Delivery, detail), PERSONAL, MEANS = "receiver's last reply" },
        { OF(Delivery, late), FIXED, .shown = "late_seconds", .sql = "late / 1000000",
          MEANS = "how late its step was executed" },
        { OF(Delivery, fell_over), MEANS = "1: slow or failed, so the next channel was used too" },
        { OF(Delivery, note), PERSONAL, FIXED,
          MEANS = "other steps covered (JSON), an operator notification's text, or a list's kind" },
        { OF(Delivery, hold), .shown = "held", WORD(hold_text, HOLD_MAX),
          MEANS = "reason for grouping: no, storm, rate-limit, morning" },
        { OF(Delivery, list), .sql = "nullif(list, 0)",
          MEANS = "grouped notification whose result it shares; null: sent individually" },
        { VIEW("delay_seconds", "CASE WHEN state = 1 THEN (ended_at - due_at) / 1000000 END"),
          MEANS = "from due time to acceptance" },
        { OF(Delivery, rank) },
        { OF(Delivery, obstacle), .end = OBSTACLE_MAX },
        { OF(Delivery, language), OURS, FIXED },
        { OF(Delivery, receipt), OURS },
        { OF(Delivery, changes), OURS, FIXED },
        { OF(Delivery, instead_of), OURS, FIXED, MEANS = "the absent original recipient" },
};

static const Column DEAD_LETTER[] = {
        { KEPT(COLUMN_NUMBER, "number", DeadLetterRow, row), MEANS = "as shown by closedloopctl dead-letters" },
        { AS("topic", DeadLetterRow, place.topic), OURS, MEANS = "position in Kafka" },
        { AS("partition", DeadLetterRow, place.partition), MEANS = "position in Kafka" },
        { AS("record_offset", DeadLetterRow, place.offset), .shown = "offset", MEANS = "position in Kafka" },
        { AS("log", DeadLetterRow, place.log), MEANS = "topic incarnation, as in v_offset" },
        { AS("record_at", DeadLetterRow, place.record_time), MEANS = "Kafka timestamp" },
        { OF(DeadLetterRow, reason), PERSONAL, MEANS = "why it is unreadable" },
        { KEPT(COLUMN_BYTES, "key", DeadLetterRow, key), PERSONAL, MEANS = "the original bytes" },
        { KEPT(COLUMN_BYTES, "value", DeadLetterRow, value), PERSONAL, MEANS = "the original bytes" },
        { OF(DeadLetterRow, headers), PERSONAL, MEANS = "JSON array of name and base64 value" },
        { OF(DeadLetterRow, bytes), MEANS = "size of key, value and headers; 0 once purged" },
        { OF(DeadLetterRow, recorded_at), MEANS = "storage time" },
        { OF(DeadLetterRow, state), WORD(dead_letter_state_text, DEAD_LETTER_STATE_MAX),
          MEANS = "kept: database only; pending, published: for the dead-letter topic; replayed; left: dismissed" },
};

static const Column KAFKA_OFFSET[] = {
        { OF(OffsetRow, topic), OURS, MEANS = "topic" },
        { OF(OffsetRow, partition), MEANS = "partition" },
        { OF(OffsetRow, next_offset), MEANS = "next record to process; -1 until you choose one after a move" },
        { OF(OffsetRow, generation), MEANS = "incremented by each offset reset" },
        { OF(OffsetRow, anchor_offset), .sql = "nullif(anchor_offset, -1)", MEANS = "last record read, if any" },
        { AS("anchor_at", OffsetRow, anchor_time), MEANS = "its time" },
        { OF(OffsetRow, anchor_hash), .sql = EITHER("printf('%016x', anchor_hash)", "lpad(to_hex(anchor_hash), 16, '0')"),
          MEANS = "its hash, which reveals a recreated topic" },
        { OF(OffsetRow, log), MEANS = "topic incarnation: 0, incremented by each recreation" },
        { OF(OffsetRow, run_from) },
        { OF(OffsetRow, counted_from) },
        { OF(OffsetRow, counted_until) },
};

static const Column ANONYMOUS[] = {
        { CODED(name_codec, "source", AnonymousRow, source), MEANS = "source name" },
        { OF(AnonymousRow, territory), OURS, .sql = "nullif(territory, '')",
          MEANS = "as in territories.csv; null: not listed" },
        { OF(AnonymousRow, answers), MEANS = "number of responses" },
        { OF(AnonymousRow, first_at), MEANS = "first counted" },
        { OF(AnonymousRow, last_at), MEANS = "last counted" },
};

static const Column KAFKA_GAP[] = {
        { OF(GapRow, topic), OURS, MEANS = "topic" },
        { OF(GapRow, partition), MEANS = "partition" },
        { AS("from_offset", GapRow, from), MEANS = "first unread offset" },
        { AS("to_offset", GapRow, to), MEANS = "first offset after the gap" },
        { OF(GapRow, why), WORD(gap_why_text, GAP_WHY_MAX),
          MEANS = "expired: deleted by Kafka; skipped: by an operator" },
        { OF(GapRow, found_at), MEANS = "when found or skipped" },
};

static const Column GATE[] = {
        { OF(GateRow, recipient), OURS }, { OF(GateRow, channel), OURS }, { OF(GateRow, kind), .end = LIST_KIND_MAX },
        { OF(GateRow, passed_at) },       { OF(GateRow, list) },
};

static const Column PASSED[] = { { OF(GateRow, recipient), OURS }, { AS("at", GateRow, passed_at) } };

static const Column SWEEP[] = { { OF(SweepRow, list) }, { OF(SweepRow, state) }, { AS("after_entry", SweepRow, after) } };

static const Column REVIEW[] = {
        { AS("number", ReviewRow, response.row) },
        { CODED(name_codec, "source", ReviewRow, response.source) },
        { AS("response_id", ReviewRow, response.id), PERSONAL },
        { OF(ReviewRow, customer), PERSONAL },
        { CODED(name_codec, "topic", ReviewRow, response.place.topic) },
        { AS("partition", ReviewRow, response.place.partition) },
        { AS("record_offset", ReviewRow, response.place.offset) },
        { AS("log", ReviewRow, response.place.log) },
        { AS("item", ReviewRow, response.place.item) },
        { AS("record_at", ReviewRow, response.place.record_time) },
        { AS("submitted_at", ReviewRow, response.submitted_at) },
        { AS("submitted_note", ReviewRow, response.submitted_note), WORD(submitted_note, SUBMITTED_NOTE_MAX) },
        { AS("fields", ReviewRow, response.fields), PERSONAL },
        { AS("versions", ReviewRow, response.versions), PERSONAL },
};

static const Column PROMOTER[] = {
        { AS("number", PromoterRow, answer.row) },
        { CODED(name_codec, "source", PromoterRow, answer.source) },
        { OF(PromoterRow, customer), PERSONAL },
        { AS("response_id", PromoterRow, answer.id), PERSONAL },
        { CODED(name_codec, "topic", PromoterRow, answer.place.topic) },
        { AS("partition", PromoterRow, answer.place.partition) },
        { AS("record_offset", PromoterRow, answer.place.offset) },
        { AS("submitted_at", PromoterRow, answer.submitted_at) },
        { OF(PromoterRow, thanked_at) },
        { AS("fields", PromoterRow, answer.fields), PERSONAL },
};

static const Column POLICY[] = {
        { OF(Policy, name), OURS },
        { OF(Policy, version) },
        { OF(Policy, text), OURS },
};

static const Column SILENCE[] = {
        { KEPT(COLUMN_NUMBER, "number", Silence, number), FIXED, MEANS = "as shown by closedloopctl silences" },
        { OF(Silence, state), WORD(silence_state_text, SILENCE_STATE_MAX),
          MEANS = "runs; ends-soon: author reminded; ending: releasing its cases; over" },
        { OF(Silence, rule), OURS, FIXED, MEANS = "filter; null: any" },
        { OF(Silence, source), OURS, FIXED, MEANS = "filter; null: any" },
        { OF(Silence, territory), OURS, FIXED, MEANS = "filter; null: any" },
        { OF(Silence, customer), PERSONAL, FIXED, MEANS = "filter; null: any" },
        { OF(Silence, unit), OURS, FIXED, MEANS = "filter; null: any" },
        { OF(Silence, severity), FIXED, .end = SEVERITY_MAX },
        { OF(Silence, author), OURS, FIXED, MEANS = "person ID" },
        { OF(Silence, reason), PERSONAL, FIXED, MEANS = "the author's reason" },
        { OF(Silence, began_at), FIXED, MEANS = "start time" },
        { OF(Silence, remind_at) },
        { AS("ends_at", Silence, until), MEANS = "end time" },
        { OF(Silence, changed_by), OURS, MEANS = "who last extended or ended it" },
};

static const Column DIGEST[] = {
        { KEPT(COLUMN_NUMBER, "number", Digest, row), MEANS = "sequence number" },
        { OF(Digest, reader), OURS, MEANS = "recipient ID" },
        { OF(Digest, kind), WORD(digest_kind_text, DIGEST_KIND_MAX), MEANS = "week, month, first" },
        { AS("end_day", Digest, end), .sql = DATE("end_day"), MEANS = "day after the period" },
        { OF(Digest, is_asked_for), MEANS = "1: by `closedloopctl digest send`" },
        { OF(Digest, due_at), MEANS = "due time" },
        { OF(Digest, rating), WORD(rating_text, RATING_MAX), MEANS = "useful, not-useful; else opened, by a read receipt; or none" },
};

static const Column DRILL[] = {
        { KEPT(COLUMN_NUMBER, "number", DrillRow, row), FIXED },
        { OF(DrillRow, began_at), FIXED },
        { OF(DrillRow, read_at) },
        { OF(DrillRow, told_at) },
        { AS("ends_at", DrillRow, until) },
        { OF(DrillRow, case_number) },
        { OF(DrillRow, fault), OURS },
        { OF(DrillRow, is_over) },
};

static const Column FOLLOWED[] = {
        { OF(Followed, unit), OURS, MEANS = "unit of the flagged response's owner; empty: none" },
        { OF(Followed, day), .sql = DATE("day"), MEANS = "of that response, in time_zone" },
        { OF(Followed, case_number), MEANS = "case opened or joined" },
        { OF(Followed, mode), WORD(case_mode_text, MODE_MAX), MEANS = "of that response, as in v_case" },
        { CODED(name_codec, "source", Followed, source), MEANS = "source name" },
        { OF(Followed, asked_at), MEANS = "submission time" },
        { OF(Followed, promised_at), MEANS = "its deadline" },
        { OF(Followed, ends_at), MEANS = "end of the period; null: erased earlier" },
        { OF(Followed, value), MEANS = "its field reports.value" },
        { OF(Followed, reached_at), MEANS = "next contact or agreed appointment, in any case" },
        { OF(Followed, second_score), MEANS = "that source's first score after the deadline, 0 to 10" },
        { OF(Followed, second_at), MEANS = "its submission time" },
        { OF(Followed, kept), MEANS = "0: churn recorded; 1: none; null: no pilot.left" },
        { OF(Followed, minutes), MEANS = "duration of later contacts and attempts" },
        { OF(Followed, untimed), MEANS = "number of those without a duration" },
};

static const Column TALLY[] = {
        { OF(Tally, kind), WORD(tally_kind_text, TALLY_KIND_MAX), MEANS = "source, territory, account, rule, unit, owner, cause" },
        { OF(Tally, name), OURS, MEANS = "its name; for a territory, as in territories.csv" },
        { OF(Tally, day), .sql = DATE("day"), MEANS = "in time_zone; for responses, by Kafka timestamp" },
        { OF(Tally, answers), MEANS = "responses; for a rule those matched, for a unit those classified" },
        { OF(Tally, unhappy), MEANS = "flagged responses; for a cause, the unit's live cases closed with it" },
        { OF(Tally, messages), MEANS = "an owner's alerts and reminders" },
        { OF(Tally, acts), MEANS = "an owner's recorded actions" },
};

static int double_bind(Db *db UNUSED, const void *row UNUSED, const void *member, BoundValue *ret)
{
        *ret = (BoundValue){ BOUND_REAL, .real = { *(const double *)member, true } };
        return 0;
}

static int double_read(Db *db, Cursor *cursor, int column, Arena *arena UNUSED, void *row UNUSED, void *member)
{
        *(double *)member = db->driver->real(cursor, column).number;
        return 1;
}

static const Codec double_codec = { double_bind, double_read };

#define BUCKET(name, kind, i) { AS(name "_" #i, ScoreCell, counts.of[kind].buckets[i]) }
#define HISTOGRAM(name, kind)                                                                       \
        BUCKET(name, kind, 0), BUCKET(name, kind, 1), BUCKET(name, kind, 2), BUCKET(name, kind, 3), \
        BUCKET(name, kind, 4), BUCKET(name, kind, 5), BUCKET(name, kind, 6), BUCKET(name, kind, 7), \
        BUCKET(name, kind, 8), BUCKET(name, kind, 9), BUCKET(name, kind, 10),                       \
        { CODED(double_codec, name "_sum", ScoreCell, counts.of[kind].sum) },                       \
        { CODED(double_codec, name "_squares", ScoreCell, counts.of[kind].squares) }
#define UP_TO_6(name) name "_0 + " name "_1 + " name "_2 + " name "_3 + " name "_4 + " name "_5 + " name "_6"
#define FROM_8(name) name "_8 + " name "_9 + " name "_10"

static const Column SCORE[] = {
        { OF(ScoreCell, day), FIXED, .sql = DATE("day"), MEANS = "day of submission, in time_zone" },
        { OF(ScoreCell, source), OURS, FIXED, MEANS = "source name" },
        { OF(ScoreCell, unit), OURS, FIXED, .sql = "nullif(unit, '')", MEANS = "the routed owner's unit" },
        { OF(ScoreCell, owner), OURS, FIXED },
        { OF(ScoreCell, territory), OURS, FIXED, .sql = "nullif(territory, '')",
          MEANS = "the matching row of territories.csv; without that table, as in the response" },
        { OF(ScoreCell, department), OURS, FIXED, .sql = "nullif(department, '')", MEANS = "as in the response" },
        { AS("responses", ScoreCell, counts.responses), MEANS = "responses with at least one score" },
        HISTOGRAM("nps", SCORE_NPS), HISTOGRAM("csat", SCORE_CSAT), HISTOGRAM("ces", SCORE_CES),
        { VIEW("promoters", "nps_9 + nps_10"), MEANS = "NPS 9 or 10" },
        { VIEW("passives", "nps_7 + nps_8"), MEANS = "NPS 7 or 8" },
        { VIEW("detractors", UP_TO_6("nps")), MEANS = "NPS 0 to 6" },
        { VIEW("csat_responses", UP_TO_6("csat") " + csat_7 + " FROM_8("csat")), MEANS = "responses with a CSAT score" },
        { VIEW("csat_satisfied", FROM_8("csat")), MEANS = "those in the scale's top quarter" },
        { VIEW("ces_responses", UP_TO_6("ces") " + ces_7 + " FROM_8("ces")), MEANS = "responses with a CES score" },
        { VIEW("ces_total", "ces_sum"), MEANS = "sum of their scores, rescaled to 0..1" },
};

/* Its mark is what remains of an erased response, and leads to no customer. */
static const Column SCORE_VERSION[] = {
        { AS("mark", ScoreVersion, id), OURS },
        { AS("day", ScoreVersion, cell.day) },
        { AS("source", ScoreVersion, cell.source), OURS },
        { AS("unit", ScoreVersion, cell.unit), OURS },
        { AS("owner", ScoreVersion, cell.owner), OURS },
        { AS("territory", ScoreVersion, cell.territory), OURS },
        { AS("department", ScoreVersion, cell.department), OURS },
        { AS("nps", ScoreVersion, scores[SCORE_NPS]) },
        { AS("csat", ScoreVersion, scores[SCORE_CSAT]) },
        { AS("ces", ScoreVersion, scores[SCORE_CES]) },
        { OF(ScoreVersion, given_at) },
        { OF(ScoreVersion, record_at) },
        { OF(ScoreVersion, edited_at) },
        { OF(ScoreVersion, editable_until) },
        { OF(ScoreVersion, is_complete) },
        { OF(ScoreVersion, field_values), OURS },
};

/* The user has declared that these fields identify no customer, with erased_with = "nothing". */
static const Column FIELD_SCORE[] = {
        { OF(FieldScore, field), OURS, FIXED },
        { OF(FieldScore, day), FIXED },
        { OF(FieldScore, source), OURS, FIXED },
        { OF(FieldScore, unit), OURS, FIXED },
        { OF(FieldScore, owner), OURS, FIXED },
        { OF(FieldScore, value), OURS, FIXED },
        { OF(FieldScore, scores), FIXED },
        { OF(FieldScore, times) },
};

static const Column SHIFT[] = {
        { OF(Shift, case_number) }, { OF(Shift, unit), OURS }, { OF(Shift, cause), OURS },
        { OF(Shift, first_day) },   { OF(Shift, last_day) },
};

static const Column SIGNAL[] = {
        { OF(SignalRow, kind), .end = TALLY_KIND_MAX },
        { OF(SignalRow, name), OURS },
        { OF(SignalRow, day) },
        { OF(SignalRow, words), OURS },
};

static const Column CHANNEL_STATE[] = {
        { OF(ChannelRow, name), OURS },     { OF(ChannelRow, failing_since) },
        { OF(ChannelRow, again_at) }, { OF(ChannelRow, detail), OURS },
};

static const Column INSTANCE[] = {
        { OF(InstanceRow, id) },            { OF(InstanceRow, seat) },         { OF(InstanceRow, name), OURS },
        { OF(InstanceRow, version), OURS }, { OF(InstanceRow, config), OURS }, { OF(InstanceRow, state), OURS },
        { OF(InstanceRow, started_at) },    { OF(InstanceRow, seen_at) },      { OF(InstanceRow, expires_at) },
        { OF(InstanceRow, heard) },
};

static const Column IMPROVEMENT[] = {
        { KEPT(COLUMN_NUMBER, "number", Improvement, number), FIXED },
        { OF(Improvement, version) },
        { OF(Improvement, state), .end = IMPROVEMENT_STATE_MAX },
        { OF(Improvement, title), OURS },
        { OF(Improvement, owner), OURS },
        { OF(Improvement, department), OURS },
        { OF(Improvement, notes), OURS },
        { OF(Improvement, cause), OURS },
        { OF(Improvement, topic), OURS },
        { OF(Improvement, unit), OURS },
        { OF(Improvement, due_day) },
        { OF(Improvement, done_day) },
        { OF(Improvement, created_by), OURS, FIXED },
        { OF(Improvement, created_at), FIXED },
        { OF(Improvement, closed_at) },
        { OF(Improvement, remind_at) },
        { OF(Improvement, scoped_by), OURS },
};

static const Column DISCONTINUITY[] = {
        { KEPT(COLUMN_NUMBER, "number", Discontinuity, number) },
        { OF(Discontinuity, kind), .end = DISCONTINUITY_KIND_MAX },
        { OF(Discontinuity, at) },
        { OF(Discontinuity, since) },
        { OF(Discontinuity, topic), OURS },
};

static const Column LEASE[] = { { OF(LeaseRow, name), OURS }, { OF(LeaseRow, instance) } };

static const Column NEWS[] = { { OF(NewsRow, sequence) }, { OF(NewsRow, instance) }, { OF(NewsRow, items), OURS } };

static const Column FIGURE[] = {
        { AS("cases_open", StoreCounts, cases[CASE_OPEN]) },
        { AS("cases_contacted", StoreCounts, cases[CASE_CONTACTED]) },
        { AS("cases_closed", StoreCounts, cases[CASE_CLOSED]) },
        { OF(StoreCounts, deliveries_pending) },
        { OF(StoreCounts, deliveries_failed) },
        { OF(StoreCounts, dead_letters) },
        { OF(StoreCounts, dead_letter_bytes) },
        { OF(StoreCounts, overdue) },
        { OF(StoreCounts, overdue_at) },
};

static const Column KAFKA_ATTEMPT[] = {
        { OF(Place, topic), OURS },
        { OF(Place, partition) },
        { AS("record_offset", Place, offset) },
};

static const Column KAFKA_EVENT[] = {
        { KEPT(COLUMN_NUMBER, "number", EventOut, row) },
        { OF(EventOut, case_number) },
        { OF(EventOut, sequence) },
        { OF(EventOut, type), OURS },
};

static const Column ADDRESS_LOST[] = {
        { OF(LostAddress, channel), OURS },
        { OF(LostAddress, recipient), OURS },
        { OF(LostAddress, disabled_at) },
        { .name = "reason", OURS },
};

static const Column CUSTOMER_LOG[] = {
        { KEPT(COLUMN_NUMBER, "number", CustomerLogRow, row) },
        { OF(CustomerLogRow, address), PERSONAL },
        { OF(CustomerLogRow, kind), WORD(customer_log_kind_text, CUSTOMER_LOG_KIND_MAX) },
        { OF(CustomerLogRow, at) },
        { OF(CustomerLogRow, case_number) },
        { OF(CustomerLogRow, delivery) },
        { OF(CustomerLogRow, text), PERSONAL },
        { OF(CustomerLogRow, zone), PERSONAL },
        { OF(CustomerLogRow, is_reply) },
};

static const Column AGEING[] = {
        { OF(AgeingRow, number) },
        { OF(AgeingRow, kind), .end = AGEING_KIND_MAX },
        { OF(AgeingRow, source), OURS },
        { OF(AgeingRow, since) },
};

static const Column FORGETTING[] = {
        { OF(ForgettingRow, last_case) },
        { OF(ForgettingRow, last_letter) },
        { OF(ForgettingRow, round_at) },
        { OF(ForgettingRow, asked_at) },
};

static const Column AUDIT[] = {
        { OF(AuditRow, source), OURS, .is_fixed = true },
        { OF(AuditRow, configured_at), .is_fixed = true },
        { OF(AuditRow, audited_at) },
        { OF(AuditRow, resume_at) },
        { OF(AuditRow, dismissed_at) },
        { OF(AuditRow, warnings) },
        { OF(AuditRow, dismissed) },
        { OF(AuditRow, warning), OURS },
        { OF(AuditRow, error), OURS },
        { OF(AuditRow, topic), OURS },
        { OF(AuditRow, settings) },
        { OF(AuditRow, changed_at) },
        { OF(AuditRow, learnt_at) },
};

static const Column AUDIT_SHARE[] = {
        { OF(ShareRow, source), OURS }, { OF(ShareRow, sign) },     { OF(ShareRow, count) },       { OF(ShareRow, base) },
        { OF(ShareRow, found) },        { OF(ShareRow, accepted) }, { OF(ShareRow, accepted_at) }, { OF(ShareRow, kinds) },
        { OF(ShareRow, hours) }, { OF(ShareRow, accepted_kinds) }, { OF(ShareRow, raised_kinds) },
        { OF(ShareRow, raised_count) }, { OF(ShareRow, raised_from) }, { OF(ShareRow, raised_until) },
};

static const Column AUDIT_OFFSET[] = {
        { OF(AuditOffset, topic), OURS }, { OF(AuditOffset, partition) },    { OF(AuditOffset, log) },
        { OF(AuditOffset, audited_to) },  { OF(AuditOffset, dismissed_to) },
};

static const Column OFFSET_MARK[] = {
        { OF(OffsetMark, topic), OURS }, { OF(OffsetMark, partition) }, { OF(OffsetMark, at) }, { OF(OffsetMark, next_offset) },
};

static const Column AUDIT_FINDING[] = {
        { OF(FindingRow, source), OURS },
        { AS("partition", FindingRow, place.partition) },
        { AS("record_offset", FindingRow, place.offset) },
        { AS("item", FindingRow, place.item) },
        { AS("record_at", FindingRow, place.record_time) },
        { OF(FindingRow, reason) },
        { OF(FindingRow, state) },
};

static const Column POLL[] = {
        { OF(PollRow, topic), OURS },    { OF(PollRow, query_hash) },   { AS("cursor_at", PollRow, cursor) },
        { OF(PollRow, created_at) },     { OF(PollRow, polled_at) },    { OF(PollRow, retry_at) },
        { OF(PollRow, failing_since) },  { OF(PollRow, error), OURS },  { OF(PollRow, restore) },
        { OF(PollRow, produced) },
};

static const Column POLL_ITEM[] = { { OF(PollItemRow, item) }, { OF(PollItemRow, digest) }, { OF(PollItemRow, seen_at) } };

static const Column PROBLEM[] = {
        { OF(ProblemRow, name), OURS },
        { OF(ProblemRow, subject), OURS },
        { OF(ProblemRow, item), OURS },
        { OF(ProblemRow, kind), OURS },
        { OF(ProblemRow, detail), OURS },
        { OF(ProblemRow, level) },
        { OF(ProblemRow, since) },
        { OF(ProblemRow, notified_at) },
        { OF(ProblemRow, ended_at) },
};

static const Column RULE_HISTORY[] = { { OF(RuleHistoryRow, since) }, { OF(RuleHistoryRow, settings), OURS } };

/* No struct has their rows. */
static const Column DISCARDED[] = { { .name = "mark", OURS } };
static const Column FUNNEL[] = { { .name = "stage", OURS } };
static const Column SOURCE_DAY[] = { { .name = "source", OURS } };
static const Column FORGOTTEN[] = { { .name = "mark", OURS } };
static const Column META[] = { { .name = "key", OURS }, { .name = "value", OURS } };
static const Column NAME[] = { { .name = "text", OURS } };

/* ---- parts of rows ---------------------------------------------------------------------------------------------- */

static const Column COUNTED_IDS[] = {
        { OF(CountedIds, position) },
        { KEPT(COLUMN_BYTES, "entries", CountedIds, entries), OURS },
        { OF(CountedIds, entry_bytes) },
};

static const Column QUOTATION[] = {
        { OF(Quotation, case_number) },
        { OF(Quotation, channel), OURS },
        { OF(Quotation, sequence) },
};

static const Column STORED_WEBHOOK[] = {
        { KEPT(COLUMN_NUMBER, "number", StoredWebhook, row) },
        { OF(StoredWebhook, topic), OURS },
        { OF(StoredWebhook, received_at) },
        { OF(StoredWebhook, bytes) },
        { OF(StoredWebhook, key), PERSONAL },
        { KEPT(COLUMN_BYTES, "value", StoredWebhook, value), PERSONAL },
};

static const Column NUMBER[] = { { .name = "number", .kind = COLUMN_INTEGER } };
static const Column TEXT_ALONE[] = { { .name = "text", .kind = COLUMN_TEXT } };

static const Column ABSENCE[] = {
        { OF(Absence, person), OURS },   { AS("from_at", Absence, from) }, { AS("until_at", Absence, until) },
        { OF(Absence, delegate), OURS }, { OF(Absence, origin), OURS },
};

/* For a list of many: without key, value and headers. */
static const Column DEAD_LETTER_LINE[] = {
        { AS("number", DeadLetterRow, row) },
        { AS("topic", DeadLetterRow, place.topic) },
        { AS("partition", DeadLetterRow, place.partition) },
        { AS("record_offset", DeadLetterRow, place.offset) },
        { OF(DeadLetterRow, reason) },
        { AS(TYPED("coalesce(length(value), 0)", "bigint"), DeadLetterRow, value_bytes) },
        { OF(DeadLetterRow, bytes) },
        { OF(DeadLetterRow, recorded_at) },
        { OF(DeadLetterRow, state) },
};

#define OF_NO_DRILL "case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0)"
#define TABLE(columns, table, Type, row) .name = table, row, sizeof(Type), columns, COUNT_OF(columns)
/* In the order in which the documentation has the views. */
const Table store_tables[] = {
        { TABLE(CASES, "cases", Case, "case"), "v_case",
          "one row per case", .where = "is_drill = 0" },
        { TABLE(FACT, "cases f", Fact, "case"), "v_fact", "one row per case, as reports count it",
          .where = IS_FACT },
        { TABLE(DEADLINE, EACH_DEADLINE, Deadline, "deadline"), "v_deadline",
          "one row per response deadline, as on-time figures count it" },
        { TABLE(RESOLUTION, EACH_RESOLUTION, Resolution, "resolution"), "v_resolution",
          "one row per attempt to resolve a case" },
        { TABLE(RESPONSE, "response", ResponseRow, "response"), "v_response",
          "one row per flagged response", .where = OF_NO_DRILL },
        { TABLE(CASE_EVENT, "case_event", EventRow, "event of case"), "v_case_event",
          "one row per case event", .where = OF_NO_DRILL },
        { TABLE(COMMITMENT, "case_event p", EventRow, "commitment"),
          "v_commitment", "one row per commitment that was not undone",
          .where = "p.kind IN (11, 12) AND " OF_NO_DRILL NOT_UNDONE("p") },
        { TABLE(DELIVERY, "delivery", Delivery, "delivery"), "v_delivery",
          "one row per notification, recipient and channel", .where = OF_NO_DRILL },
        { TABLE(DEAD_LETTER, "dead_letter", DeadLetterRow, "dead letter"), "v_dead_letter",
          "one row per dead letter", .is_large = true },
        { TABLE(KAFKA_OFFSET, "kafka_offset", OffsetRow, "offset"), "v_offset",
          "one row per partition" },
        { TABLE(ANONYMOUS, "anonymous", AnonymousRow, "count"), "v_anonymous",
          "flagged responses without a customer, which are only counted" },
        { TABLE(SILENCE, "silence", Silence, "silence"), "v_silence", "one row per silence" },
        { TABLE(TALLY, "tally", Tally, "count"), "v_day", "one row per day and subject monitored by signals" },
        { TABLE(FOLLOWED, "followed", Followed, "followed customer"), "v_followed",
          "one row per period in which a pilot tracks a dissatisfied customer" },
        { TABLE(KAFKA_GAP, "kafka_gap", GapRow, "gap"), "v_gap",
          "one row per range of unread records" },
        { TABLE(DIGEST, "digest", Digest, "digest"), "v_digest", "one row per digest, without its content" },
        { TABLE(SCORE, "score", ScoreCell, "day of scores"), "v_score", "daily score counts over all responses; sum the rows" },
        { TABLE(SCORE_VERSION, "score_version", ScoreVersion, "counted score") },
        { TABLE(FIELD_SCORE, "field_score", FieldScore, "count of scores by field") },
        { TABLE(COUNTED_IDS, "counted_ids", CountedIds, "list of counted responses") },
        { TABLE(GATE, "gate", GateRow, "gate") },
        { TABLE(PASSED, "passed", GateRow, "message") },
        { TABLE(SWEEP, "sweep", SweepRow, "sweep") },
        { TABLE(PROMOTER, "promoter", PromoterRow, "promoter") },
        { TABLE(REVIEW, "review", ReviewRow, "review") },
        { TABLE(POLICY, "policy", Policy, "policy") },
        { TABLE(DRILL, "drill", DrillRow, "drill") },
        { TABLE(IMPROVEMENT, "improvement", Improvement, "improvement") },
        { TABLE(DISCONTINUITY, "discontinuity", Discontinuity, "discontinuity") },
        { TABLE(ABSENCE, "absence", Absence, "absence") },
        { TABLE(SHIFT, "shift", Shift, "shift") },
        { TABLE(SIGNAL, "signal", SignalRow, "signal") },
        { TABLE(CHANNEL_STATE, "channel_state", ChannelRow, "channel") },
        { TABLE(INSTANCE, "instance", InstanceRow, "instance") },
        { TABLE(LEASE, "lease", LeaseRow, "lease") },
        { TABLE(NEWS, "news", NewsRow, "news") },
        { TABLE(FIGURE, "figure", StoreCounts, "row of counters") },
        { TABLE(KAFKA_ATTEMPT, "kafka_attempt", Place, "record") },
        { TABLE(KAFKA_EVENT, "kafka_event", EventOut, "event") },
        { TABLE(ADDRESS_LOST, "address_lost", LostAddress, "address") },
        { TABLE(CUSTOMER_LOG, "customer_log", CustomerLogRow, "entry of the customer log") },
        { TABLE(AGEING, "ageing", AgeingRow, "row to be erased") },
        { TABLE(FORGETTING, "forgetting", ForgettingRow, "state of retention") },
        { TABLE(AUDIT, "audit", AuditRow, "audit") },
        { TABLE(AUDIT_FINDING, "audit_finding", FindingRow, "finding") },
        { TABLE(AUDIT_SHARE, "audit_share", ShareRow, "share") },
        { TABLE(AUDIT_OFFSET, "audit_offset", AuditOffset, "offset") },
        { TABLE(OFFSET_MARK, "offset_mark", OffsetMark, "offset") },
        { TABLE(SOURCE_DAY, "source_day", Text, "count") },
        { TABLE(PROBLEM, "problem_log", ProblemRow, "problem") },
        { TABLE(POLL, "poll", PollRow, "poll") },
        { TABLE(POLL_ITEM, "poll_item", PollItemRow, "polled item") },
        { TABLE(QUOTATION, "quotation", Quotation, "quotation") },
        { TABLE(STORED_WEBHOOK, "stored_webhook", StoredWebhook, "stored webhook"), .is_large = true },
        { TABLE(RULE_HISTORY, "rule_history", RuleHistoryRow, "rule set") },
        { TABLE(DISCARDED, "discarded", Text, "mark") },
        { TABLE(FUNNEL, "funnel", Text, "count") },
        { TABLE(FORGOTTEN, "forgotten", Text, "mark") },
        { TABLE(META, "meta", Text, "value") },
        { TABLE(NAME, "name", Text, "name") },
        { TABLE(NUMBER, "number", int64_t, "number") },
        { TABLE(TEXT_ALONE, "text", Text, "text") },
        { TABLE(DEAD_LETTER_LINE, "dead_letter_line", DeadLetterRow, "dead letter") },
        { 0 },
};
