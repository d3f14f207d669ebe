/* statement_tbl.h - every statement on one page, for both databases (dialect.h): name, who runs it, text.
 * TURN: in a turn, or every second: finds its rows by a key or an index (tests/unit/test_store.c asks for each plan).
 * LIST: for a person; may walk, but no further than its LIMIT.
 * "{cases}" stands for the columns of that table (table.h), of whose rows the statement then speaks.
 * Numbers of states and kinds are those of the enums; schema.c pins them. */
#pragma once

#include "dialect.h"

/* clang-format off */
/* Of V_PAGE(); a limit of -1 is none. */
#define PAGED " LIMIT " EITHER("?", "nullif(?::bigint, -1)") " OFFSET ?"
/* To PostgreSQL all ways through a table that is still empty are alike. These leave it one: the rows are not to be found by
 * this column; they are looked up one by one, not joined. */
#define NOT_BY(column) EITHER(column, "coalesce(" column ")")
#define AMONG(select) EITHER(" IN (", " = ANY (ARRAY(") select EITHER(")", "))")
#define NEWEST_FIRST " ORDER BY " NOT_BY("number") " DESC"
#define OLDEST_IN(state) \
        EITHER("state = " state " ORDER BY number", "state BETWEEN " state " AND " state " ORDER BY state, number")
#define NEXT_NUMBER(table) "(SELECT coalesce(max(number), 0) + 1 FROM " table ")"
#define THEIRS(mark) "customer = " mark IN_PGSQL(" AND " INDEXED("customer") " = " INDEXED(mark))
#define THEIR_NEWEST(customer, source)                                  \
        " FROM cases WHERE " THEIRS(customer)                           \
                EITHER(" AND source = " source " ORDER BY number DESC", \
                       " AND source BETWEEN " source " AND " source " ORDER BY source DESC, number DESC")
#define THEIR_NUMBERS(customer, source, limit) AMONG("SELECT number" THEIR_NEWEST(customer, source) " LIMIT " limit)
/* The mark is NULL for any. */
#define ANY_OR(column, mark) "(" TYPED(mark, "text") " IS NULL OR " column " = " mark ")"
#define IS_OFF(mark) TYPED(mark, "bigint") " = 0"

/* Of each list of cases: ?1 how far it may walk, ?2 owner, ?3 territory, ?4 customer (NULL: any), ?5 and ?6 whether only
 * open and only overdue ones are asked for, ?7 now, ?8 how many are wanted. */
#define CASE_FILTER                                                                                    \
        ANY_OR("owner", "?2") " AND " ANY_OR("territory", "?3") " AND " ANY_OR("customer", "?4")       \
        " AND (" IS_OFF("?5") " OR state < 3) AND (" IS_OFF("?6") " OR (state = 1 AND mode IN (0, 2) " \
        "AND window_ends_at < ?7)) ORDER BY number DESC LIMIT ?8"

/* Counted in an index, which does not know drills; of these only the last one can be open. */
#define OVERDUE_BETWEEN "state < 3 AND state = 1 AND mode IN (0, 2) AND window_ends_at >= ?1 AND window_ends_at < ?2"

/* Of the newest of some cases, those that wait for a call or have had one since ?2. */
#define IN_TOUCH(which)                                                                                      \
        "SELECT {cases} FROM cases WHERE number" AMONG("SELECT number FROM cases WHERE " which " LIMIT 256") \
        " AND ((state = 1 AND mode = 0) OR coalesce(contacted_at, first_contact_at) > ?2) "                  \
        "ORDER BY number DESC LIMIT ?3"

/* From name to name, so that it costs as many look-ups as there are channels, however many messages wait. */
#define PENDING_CHANNELS                                                                                        \
        "WITH RECURSIVE pending (text) AS (SELECT min(channel) FROM delivery WHERE state = 0 UNION ALL SELECT " \
        "(SELECT min(channel) FROM delivery WHERE state = 0 AND channel > text) FROM pending WHERE text IS NOT NULL) "

/* Rows of `ageing` for the cases behind ?1, up to ?2. */
#define AGES_OF_CASES(kind, which)                                                             \
        "SELECT number, " #kind ", (SELECT text FROM name WHERE name.number = cases.source), " \
        "(SELECT " which "(submitted_at) FROM response WHERE case_number = cases.number) "     \
        "FROM cases WHERE number > ?1 AND number <= ?2 AND source > 0"

/* Not null: that would be a silence for every customer. */
#define SILENCE_ERASED "customer = '" WORDS_ERASED "', reason = '" WORDS_ERASED "'"

#define IS_FACT "is_drill = 0 AND first_mode <> 3"
/* In the order of fact.c. */
#define FACTS_WHERE \
        "SELECT " EACH("number, first_mode, asked_at, promised_at, first_contact_at, closed_at, " \
                       "CASE WHEN state = 1 AND mode IN (0, 2) THEN window_ends_at END, owner, rep, rep_unit, " \
                       "department, territory, rule, source, outcome, cause, coalesce(amount, value), our_delay, " \
                       "worked, score, second_score, second_at, confirmation") \
        " FROM cases WHERE " IS_FACT " AND "
#define IS_ASKED "asked_at BETWEEN ?1 AND ?2"

#define STORE_STATEMENTS(X)                                                                                            \
        X(BEGIN, TURN, "BEGIN" EITHER(" IMMEDIATE", ""))                                                               \
        X(COMMIT, TURN, "COMMIT")                                                                                      \
        X(ROLLBACK, TURN, "ROLLBACK")                                                                                  \
        /* offsets */                                                                                                  \
        X(OFFSET_MOVE, TURN,                                                                                           \
          "UPDATE kafka_offset SET next_offset = ?, anchor_offset = ?, anchor_at = ?, anchor_hash = ? "                \
          "WHERE topic = ? AND partition = ? AND next_offset = ? AND generation = ?")                                  \
        X(OFFSET_ADD, TURN,                                                                                            \
          "INSERT INTO kafka_offset ({kafka_offset}) VALUES ({kafka_offset?}) ON CONFLICT DO NOTHING")                 \
        X(OFFSETS, LIST, "SELECT {kafka_offset} FROM kafka_offset ORDER BY topic, partition")                          \
        X(OFFSET_PLACE, TURN,                                                                                          \
          "UPDATE kafka_offset SET next_offset = ?, generation = generation + 1, anchor_offset = -1, "                 \
          "anchor_at = NULL, anchor_hash = 0, log = ? WHERE topic = ? AND partition = ? AND next_offset = ? AND "      \
          "generation = ?")                                                                                            \
        X(GAP_ADD, TURN,                                                                                               \
          "INSERT INTO kafka_gap (number, {kafka_gap}) VALUES (" NEXT_NUMBER("kafka_gap") ", {kafka_gap?})")           \
        X(GAPS, LIST, "SELECT count(*) FROM kafka_gap")                                                                \
        X(GAP_RECORDS, LIST, "SELECT " TYPED("sum(to_offset - from_offset)", "bigint") " FROM kafka_gap")              \
        X(ATTEMPT_ADD, TURN,                                                                                           \
          "INSERT INTO kafka_attempt (topic, partition, record_offset, deaths) VALUES (?, ?, ?, 1) "                   \
          "ON CONFLICT (topic, partition, record_offset) DO UPDATE SET deaths = kafka_attempt.deaths + 1")             \
        X(ATTEMPTS_TRIM, LIST,                                                                                         \
          "DELETE FROM kafka_attempt WHERE (SELECT count(*) FROM kafka_attempt) > ? AND EXISTS (SELECT 1 FROM "        \
          "kafka_offset AS o WHERE o.topic = kafka_attempt.topic AND o.partition = kafka_attempt.partition AND "       \
          "o.next_offset > kafka_attempt.record_offset)")                                                              \
        X(ATTEMPTS, LIST, "SELECT {kafka_attempt} FROM kafka_attempt ORDER BY topic, partition, record_offset")        \
        /* responses */                                                                                                \
        X(RESPONSES_OF_ID, LIST, "SELECT {response} FROM response WHERE response_id = ?")                              \
        X(ANONYMOUS_ADD, TURN,                                                                                         \
          "INSERT INTO anonymous (source, territory, answers, first_at, last_at) VALUES (?1, ?2, 1, ?3, ?3) "          \
          "ON CONFLICT (source, territory) DO UPDATE SET answers = anonymous.answers + 1, last_at = excluded.last_at") \
        X(ANONYMOUS, LIST, "SELECT {anonymous} FROM anonymous ORDER BY answers DESC, territory, source LIMIT ?")       \
        X(RESPONSE_ADD, TURN,                                                                                          \
          "INSERT INTO response ({response}) VALUES ({response?}) ON CONFLICT "                                        \
          EITHER("(source, response_id) DO NOTHING ON CONFLICT (topic, partition, record_offset, log) ", "")           \
          "DO NOTHING")                                                                                                \
        X(RESPONSES_OF_CASE, TURN, "SELECT {response} FROM response WHERE case_number = ? ORDER BY number DESC" PAGED) \
        X(RESPONSE_STANDING, TURN,                                                                                     \
          "SELECT {response} FROM response WHERE case_number = ? AND is_withdrawn = 0 ORDER BY number DESC LIMIT 1")   \
        X(RESPONSE_FIND, TURN, "SELECT {response} FROM response WHERE response_id = ? AND source = ?")                 \
        X(RESPONSE_AT, TURN,                                                                                           \
          "SELECT number FROM response WHERE record_offset = ? AND partition = ? AND topic = ? AND log = ?")           \
        X(RESPONSE_LAST, TURN, "SELECT max(number) FROM response")                                                     \
        X(RESPONSE_REMOVE, TURN, "DELETE FROM response WHERE number = ?")                                              \
        X(RESPONSE_WAITING, TURN,                                                                                      \
          "SELECT {response} FROM response WHERE settles_at IS NOT NULL ORDER BY settles_at, number LIMIT 1")          \
        X(RESPONSES_SHIFT, LIST, "UPDATE response SET settles_at = settles_at + ? WHERE settles_at IS NOT NULL")       \
        X(RESPONSE_IDS, TURN, "SELECT {response_id} FROM response WHERE number < ?1 ORDER BY number DESC LIMIT ?2")    \
        X(RESPONSE_AFTER, TURN,                                                                                        \
          "SELECT min(submitted_at) FROM response WHERE case_number = ? AND submitted_at >= ? AND is_withdrawn = 0")   \
        /* cases */                                                                                                    \
        X(CASE_NEXT, TURN, "SELECT max(number) + 1 FROM cases")                                                        \
        X(CASE_ADD, TURN, "INSERT INTO cases ({cases}) VALUES ({cases?})")                                             \
        X(CASE_SAVE, TURN, "UPDATE cases SET {cases=} WHERE number = ? AND sequence = ?")                              \
        X(CASE_SAVE_IN_PLACE, TURN, "UPDATE cases SET {cases~} WHERE number = ? AND sequence = ?")                     \
        X(CASE_LOAD, TURN, "SELECT {cases} FROM cases WHERE number = ?")                                               \
        X(CASE_OF_CUSTOMER, TURN, "SELECT {cases}" THEIR_NEWEST("?1", "?2") " LIMIT 1")                                \
        X(CASE_NOT_CLOSED_OF_CUSTOMER, TURN,                                                                           \
          "SELECT {cases} FROM cases WHERE number" THEIR_NUMBERS("?1", "?2", "64") " AND " NOT_BY("state") " < 3 "     \
          "ORDER BY state, number DESC LIMIT 1")                                                                       \
        X(CUSTOMER_IN_TOUCH, TURN, IN_TOUCH(THEIRS("?1") NEWEST_FIRST))                                                \
        X(ACCOUNT_IN_TOUCH, TURN, IN_TOUCH("account = ?1 AND account <> 0 ORDER BY number DESC"))                      \
        /* two halves: SQLite's comparison of pairs would walk through all that are due at the same moment */          \
        X(CASES_DUE, TURN,                                                                                             \
          "SELECT {case_due} FROM cases WHERE "                                                                        \
          EITHER("due_at = ?1 AND number > ?2 UNION ALL SELECT {case_due} FROM cases WHERE due_at > ?1 "               \
                "AND due_at <= ?3", "(due_at, number) > (?1, ?2) AND due_at <= greatest(?1, ?3)")                      \
          " ORDER BY due_at, number LIMIT ?4")                                                                         \
        X(CASE_NEXT_DUE, TURN, "SELECT due_at FROM cases WHERE due_at > ? ORDER BY due_at LIMIT 1")                    \
        X(CASES_COUNT_DUE, LIST,                                                                                       \
          "SELECT count(*) FROM (SELECT due_at FROM cases WHERE due_at <= ? LIMIT 100000) AS due")                     \
        X(CASE_OWNERS, TURN,                                                                                           \
          "SELECT {case_owner} FROM cases WHERE state < 3 AND state = 1 AND mode = 0 AND "                             \
          EITHER("window_ends_at = ?1 AND number > ?2 UNION ALL SELECT {case_owner} FROM cases WHERE state < 3 "       \
                "AND state = 1 AND mode = 0 AND window_ends_at > ?1", "(window_ends_at, number) > (?1, ?2)")           \
          " ORDER BY window_ends_at, number LIMIT ?3")                                                                 \
        X(CASES_OF_OWNER, TURN,                                                                                        \
          "SELECT {cases} FROM cases WHERE owner = ? AND state < 3 AND mode = 0 "                                      \
          "ORDER BY state, window_ends_at, number LIMIT ?")                                                            \
        X(CASES_OVERDUE_BETWEEN, TURN,                                                                                 \
          "SELECT count(*) - (SELECT count(*) FROM cases WHERE number = (SELECT max(case_number) FROM drill) "         \
          "AND " OVERDUE_BETWEEN ") FROM cases WHERE " OVERDUE_BETWEEN)                                                \
        X(CASES_ALL, LIST,                                                                                             \
          "SELECT {cases} FROM (SELECT * FROM cases WHERE number < ?9 ORDER BY number DESC LIMIT ?1) AS newest "       \
          "WHERE " CASE_FILTER)                                                                                        \
        X(CASES_OPEN, LIST,                                                                                            \
          "SELECT {cases} FROM cases WHERE number"                                                                     \
          AMONG("SELECT number FROM cases WHERE state < 3 AND number < ?9 ORDER BY number DESC LIMIT ?1")              \
          " AND " CASE_FILTER)                                                                                         \
        /* by their index, where a walk back from the newest would mostly pass closed ones */                          \
        X(CASES_OPEN_FEW, LIST,                                                                                        \
          "SELECT {cases} FROM cases WHERE number"                                                                     \
          AMONG("SELECT number FROM cases WHERE state < 3 AND +number < ?9 ORDER BY +number DESC LIMIT ?1")            \
          " AND " CASE_FILTER)                                                                                         \
        X(CASES_OVERDUE, LIST,                                                                                         \
          "SELECT {cases} FROM cases WHERE number"                                                                     \
          AMONG("SELECT number FROM cases WHERE state < 3 AND state = 1 AND mode IN (0, 2) "                           \
                "AND window_ends_at < ?7 AND number < ?9 ORDER BY number DESC LIMIT ?1") " AND " CASE_FILTER)          \
        X(CASES_OF_CUSTOMER, LIST,                                                                                     \
          "SELECT {cases} FROM cases WHERE number"                                                                     \
          AMONG("SELECT number FROM cases WHERE " THEIRS("?4") " AND number < ?9" NEWEST_FIRST " LIMIT ?1")            \
          " AND " CASE_FILTER)                                                                                         \
        /* facts: these walk as far as their period goes */                                                            \
        X(FACT_NUMBERS, LIST,                                                                                          \
          "SELECT min(" NOT_BY("number") "), max(" NOT_BY("number") ") FROM cases WHERE id >= ? AND id < ?")           \
        X(FACTS, LIST, FACTS_WHERE "number BETWEEN ?3 AND ?4 AND " IS_ASKED " ORDER BY number")                        \
        X(FACTS_WOKEN, LIST, FACTS_WHERE "is_woken = 1 AND number NOT BETWEEN ?3 AND ?4 AND " IS_ASKED)                \
        X(FACTS_WAITING, LIST, FACTS_WHERE "state < 3 AND state = 1 AND mode IN (0, 2) AND NOT " IS_ASKED)             \
        X(FACT_ACTS, LIST,                                                                                             \
          "SELECT case_number, " MEMBER("detail", "by") " FROM case_event WHERE case_number BETWEEN ?1 AND ?2 "        \
          "AND kind = ?3 AND (kind <> 6 OR " MEMBER("detail", "may_quote") " IS NOT NULL)")                            \
        X(SECOND_SCORE_OF, TURN, "SELECT {second_score} FROM cases WHERE number = ?")                                  \
        X(SECOND_SCORE, TURN,                                                                                          \
          "UPDATE cases SET {second_score=} WHERE asked_at >= ?5 AND asked_at < ?2 "                                   \
          "AND coalesce(first_contact_at, promised_at) < ?2 "                                                          \
          "AND (second_at IS NULL OR second_at > ?2 OR second_at <= first_contact_at) "                                \
          "AND number" THEIR_NUMBERS("?3", "?4", "16"))                                                                \
        X(FACTS_FOLLOWED_UP, LIST, FACTS_WHERE "due_at BETWEEN ?1 AND ?2 AND follow_ups IS NOT NULL")                  \
        /* pilots */                                                                                                   \
        X(FOLLOWED, TURN,                                                                                              \
          "SELECT {followed} FROM followed WHERE case_number"                                                          \
          AMONG("SELECT number FROM cases WHERE " THEIRS("?1") " " NEWEST_FIRST " LIMIT 256") " AND asked_at <= ? "    \
          "ORDER BY asked_at DESC LIMIT 1")                                                                            \
        X(FOLLOWED_PUT, TURN,                                                                                          \
          "INSERT INTO followed ({followed}) VALUES ({followed?}) ON CONFLICT (unit, day, case_number) DO UPDATE "     \
          "SET reached_at = excluded.reached_at, second_score = excluded.second_score, kept = excluded.kept, "         \
          "second_at = excluded.second_at, minutes = excluded.minutes, untimed = excluded.untimed")                    \
        X(FOLLOWED_LOSE, TURN, "UPDATE followed SET ends_at = NULL WHERE case_number = ? AND ends_at > ?")             \
        X(FOLLOWED_UNIT, LIST, "SELECT unit AS {text} FROM followed WHERE unit > ? ORDER BY unit LIMIT 1")             \
        X(FOLLOWED_DAYS, LIST,                                                                                         \
          "SELECT {followed_day} FROM (SELECT f.*, c.amount - f.value AS more FROM followed AS f LEFT JOIN cases AS "  \
          "c "                                                                                                         \
          "ON f.mode = 0 AND f.kept = 1 AND c.number = f.case_number AND c.outcome = 'recovered' "                     \
          "AND c.amount > f.value AND c.closed_at BETWEEN f.asked_at AND f.ends_at) AS followed "                      \
          "WHERE unit = ?2 AND day >= ?3 AND day < ?4 GROUP BY day ORDER BY day")                                      \
        X(THEIR_FOLLOWED, TURN,                                                                                        \
          "SELECT {followed} FROM followed WHERE case_number" AMONG("SELECT number FROM cases WHERE " THEIRS("?1")))   \
        X(CONTACT_SAMPLE, TURN, "UPDATE cases SET sampled_at = ?, confirmation = 1 WHERE number = ?")                  \
        X(CONTACT_CONFIRM, TURN,                                                                                       \
          "UPDATE cases SET confirmation = ?1 WHERE confirmation = 1 AND number = (SELECT max(number) FROM cases "     \
          "WHERE " THEIRS("?2") " AND sampled_at = (SELECT max(sampled_at) FROM cases WHERE " THEIRS("?2")             \
          " AND sampled_at <= ?3))")                                                                                   \
        X(CONFIRMATION, TURN, "SELECT confirmation FROM cases WHERE number = ?")                                       \
        /* events */                                                                                                   \
        X(EVENT_ADD, TURN, "INSERT INTO case_event ({case_event}) VALUES ({case_event?})")                             \
        /* the same case first: in an old store another one may have the key, too */                                   \
        X(EVENT_OF_KEY, TURN,                                                                                          \
          "SELECT {case_event} FROM case_event WHERE act_key = ?1 AND case_number = ?2 "                               \
          "UNION ALL SELECT {case_event} FROM case_event WHERE act_key = ?1 LIMIT 1")                                  \
        X(EVENTS, TURN, "SELECT {case_event} FROM case_event WHERE case_number = ? ORDER BY sequence DESC" PAGED)      \
        X(ACTS, TURN,                                                                                                  \
          "SELECT {case_event} FROM case_event WHERE case_number = ? AND kind NOT IN (0, 1, 16) "                      \
          "ORDER BY sequence DESC" PAGED)                                                                              \
        X(EVENTS_UP_TO, TURN,                                                                                          \
          "SELECT {case_event} FROM case_event WHERE case_number = ? AND sequence <= ? ORDER BY sequence DESC LIMIT "  \
          "?")                                                                                                         \
        X(KAFKA_EVENT_LAST, TURN, "SELECT max(number) FROM kafka_event")                                               \
        X(KAFKA_EVENT_ADD, TURN, "INSERT INTO kafka_event ({kafka_event}) VALUES ({kafka_event?})")                    \
        X(KAFKA_EVENTS, LIST,                                                                                          \
          "SELECT {kafka_event} FROM (SELECT * FROM kafka_event WHERE number > ? ORDER BY number LIMIT ?) AS oldest "  \
          "ORDER BY case_number, sequence, number")                                                                    \
        X(KAFKA_EVENTS_TRIM, TURN, "DELETE FROM kafka_event WHERE number <= ?")                                        \
        X(KAFKA_EVENTS_COUNT, TURN,                                                                                    \
          "SELECT (SELECT max(number) FROM kafka_event) - (SELECT min(number) FROM kafka_event) + 1")                  \
        X(KAFKA_EVENTS_SINCE, TURN,                                                                                    \
          "SELECT (SELECT at FROM case_event WHERE case_number = kafka_event.case_number "                             \
          "AND sequence = kafka_event.sequence) FROM kafka_event WHERE number = (SELECT min(number) "                  \
          "FROM kafka_event)")                                                                                         \
        /* deliveries */                                                                                               \
        X(DELIVERY_LAST, TURN, "SELECT max(number) FROM delivery")                                                     \
        X(DELIVERY_ADD, TURN,                                                                                          \
          "INSERT INTO delivery ({delivery}) VALUES ({delivery?}) "                                                    \
          "ON CONFLICT (case_number, epoch, rung, occurrence, recipient, channel) DO NOTHING")                         \
        X(DELIVERY_SAVE, TURN, "UPDATE delivery SET {delivery=} WHERE number = ? AND state = ?")                       \
        X(DELIVERY_KEYS, TURN,                                                                                         \
          "SELECT epoch, rung, occurrence, recipient FROM delivery WHERE case_number = ? LIMIT ?")                     \
        X(DELIVERY_STATE, TURN, "SELECT state FROM delivery WHERE number = ?")                                         \
        X(DELIVERY_LOAD, TURN, "SELECT {delivery} FROM delivery WHERE number = ?")                                     \
        /* but for those about commitments */                                                                          \
        X(DELIVERIES_PENDING, TURN,                                                                                    \
          "SELECT {number} FROM delivery WHERE case_number = ? AND message < 16 AND +state = 0")                       \
        X(DELIVERY_DROP, TURN,                                                                                         \
          "UPDATE delivery SET state = 3, next_at = NULL, ended_at = ? WHERE number = ? AND +state = 0")               \
        X(DELIVERY_DROP_OTHERS, TURN,                                                                                  \
          "UPDATE delivery SET state = 3, next_at = NULL, ended_at = ? WHERE case_number = ? AND epoch = ? "           \
          "AND rung = ? AND occurrence = ? AND recipient = ? AND channel <> ? AND +state = 0")                         \
        X(ALERT, TURN,                                                                                                 \
          "SELECT {alert} FROM delivery WHERE case_number = ? AND epoch = ? AND message IN (0, 7) AND why = 0 "        \
          "AND state <> 3")                                                                                            \
        X(DELIVERIES_DUE, TURN,                                                                                        \
          "SELECT {number} FROM delivery WHERE state = 0 AND channel = ? AND next_at <= ? "                            \
          "ORDER BY next_at, number" PAGED)                                                                            \
        X(DELIVERY_TRIED, TURN,                                                                                        \
          "SELECT {delivery} FROM delivery WHERE number"                                                               \
          AMONG("SELECT number FROM delivery WHERE state = 0 AND channel = ? AND next_at IS NOT NULL "                 \
                "ORDER BY next_at LIMIT 512") " AND first_tried_at IS NOT NULL ORDER BY next_at, number LIMIT 1")      \
        X(DELIVERY_NEXT, TURN,                                                                                         \
          "SELECT next_at FROM delivery WHERE state = 0 AND channel = ? AND next_at > ? ORDER BY next_at LIMIT 1")     \
        X(DELIVERIES_SHIFT, LIST,                                                                                      \
          "UPDATE delivery SET next_at = next_at + " EITHER("min(?1, 0)", "least(?1::bigint, 0)") ", "                 \
          "first_tried_at = first_tried_at + ?1 WHERE state = 0")                                                      \
        X(DELIVERY_CHANNELS, TURN, PENDING_CHANNELS "SELECT {text} FROM pending WHERE text IS NOT NULL")               \
        /* where the channels are many, it is quicker to pass by all that waits */                                     \
        X(DELIVERY_OLDEST, TURN,                                                                                       \
          PENDING_CHANNELS "SELECT CASE WHEN count(*) > 64 THEN (SELECT min(next_at) FROM delivery WHERE state = 0) "  \
          "ELSE min((SELECT min(next_at) FROM delivery WHERE state = 0 AND channel = text)) END "                      \
          "FROM (SELECT text FROM pending LIMIT 65) AS pending")                                                       \
        X(DELIVERIES_WAKE, TURN,                                                                                       \
          "UPDATE delivery SET next_at = ?1 WHERE number"                                                              \
          AMONG("SELECT number FROM delivery WHERE state = 0 AND channel = ?2 AND next_at > ?1 AND "                   \
                "first_tried_at IS NOT NULL ORDER BY next_at LIMIT ?3"))                                               \
        X(DELIVERIES_ALL, LIST, "SELECT {delivery} FROM delivery ORDER BY number DESC LIMIT ?")                        \
        X(DELIVERIES_FAILED, LIST,                                                                                     \
          "SELECT {delivery} FROM delivery WHERE number"                                                               \
          AMONG("SELECT number FROM delivery WHERE state = 2 ORDER BY number DESC LIMIT ?") " ORDER BY number DESC")   \
        X(DELIVERIES_OF_CASE, LIST,                                                                                    \
          "SELECT {delivery} FROM delivery WHERE case_number = ?2 AND (" IS_OFF("?3")                                  \
          " OR state = 2) " NEWEST_FIRST " LIMIT ?1")                                                                  \
        /* people */                                                                                                   \
        X(ABSENCES, LIST, "SELECT {absence} FROM absence")                                                             \
        X(ABSENCE_ADD, TURN, "INSERT INTO absence ({absence}) VALUES ({absence?})")                                    \
        X(ABSENCES_CLEAR, LIST, "DELETE FROM absence")                                                                 \
        X(OWNER_AFTER, TURN,                                                                                           \
          "SELECT owner AS {text} FROM cases WHERE owner > ? AND state < 3 AND mode = 0 ORDER BY owner LIMIT 1")       \
        X(OWNER_LOAD, LIST,                                                                                            \
          "SELECT count(*) FROM "                                                                                      \
          "(SELECT 1 FROM cases WHERE owner = ? AND state < 3 AND state = 1 AND mode = 0 LIMIT ?) AS theirs")          \
        /* lists: the number of one is its occurrence, also on another channel */                                      \
        X(GATE_LOAD, TURN, "SELECT {gate} FROM gate WHERE recipient = ? AND channel = ? AND kind = ?")                 \
        X(GATE_SAVE, TURN,                                                                                             \
          "INSERT INTO gate ({gate}) VALUES ({gate?}) ON CONFLICT (recipient, channel, kind) "                         \
          "DO UPDATE SET passed_at = excluded.passed_at, list = excluded.list")                                        \
        X(PASSED_ADD, TURN, "INSERT INTO passed (recipient, at) VALUES (?, ?)")                                        \
        X(PASSED_TRIM, TURN, "DELETE FROM passed WHERE recipient = ? AND at NOT BETWEEN ? AND ?")                      \
        X(PASSED_AT, TURN, "SELECT at FROM passed WHERE recipient = ? AND at <= ? ORDER BY at DESC LIMIT 1 OFFSET ?")  \
        X(LIST, TURN,                                                                                                  \
          "SELECT {delivery} FROM delivery WHERE case_number = 0 AND epoch = 1 AND rung = -1 AND occurrence = ? "      \
          "ORDER BY " NOT_BY("number"))                                                                                \
        X(LIST_COUNTS, TURN, "SELECT {list_counts} FROM delivery WHERE list > 0 AND list = ?1")                        \
        X(LIST_CASES, TURN,                                                                                            \
          "SELECT {entry_case} FROM delivery WHERE list > 0 AND list = ? AND +state = 0 AND case_number <> 0 "         \
          "ORDER BY rank, number LIMIT ?")                                                                             \
        X(ENTRIES, TURN,                                                                                               \
          "SELECT {delivery} FROM delivery WHERE list > 0 AND list = ? "                                               \
          "AND (state = 0 OR (" IS_OFF("?") " AND state <> 3)) ORDER BY rank, number" PAGED)                           \
        X(ENTRIES_OF_CASE, TURN, "SELECT {delivery} FROM delivery WHERE case_number = ? AND +state = 0 AND list <> 0") \
        X(SWEEP_SAVE, TURN,                                                                                            \
          "INSERT INTO sweep ({sweep}) VALUES ({sweep?}) "                                                             \
          "ON CONFLICT (list, state) DO UPDATE SET after_entry = excluded.after_entry")                                \
        X(SWEEP_NEXT, TURN, "SELECT {sweep} FROM sweep WHERE list > 0 ORDER BY list LIMIT 1")                          \
        X(SWEEP_ENTRIES, TURN,                                                                                         \
          "SELECT {delivery} FROM delivery WHERE list > 0 AND list = ? AND state = ? AND number > ? "                  \
          "ORDER BY number LIMIT ?")                                                                                   \
        X(SWEEP_END, TURN, "DELETE FROM sweep WHERE list = ? AND state = ?")                                           \
        /* promoters */                                                                                                \
        X(PROMOTER_ADD, TURN, "INSERT INTO promoter ({promoter}) VALUES ({promoter?}) ON CONFLICT DO NOTHING")         \
        X(PROMOTER_LOAD, TURN, "SELECT {promoter} FROM promoter WHERE number = ?")                                     \
        X(PROMOTER_THANK, TURN,                                                                                        \
          "UPDATE promoter SET thanked_at = ?1 WHERE number = ?2 AND thanked_at IS NULL "                              \
          "AND (SELECT recipient FROM delivery WHERE number = ?2) = ?3")                                               \
        X(PROMOTERS_TRIM, TURN,                                                                                        \
          "DELETE FROM promoter WHERE number"                                                                          \
          AMONG("SELECT number FROM promoter WHERE " THEIRS("?2") " AND " NOT_BY("submitted_at") " < ?1 "              \
                "UNION ALL SELECT number FROM promoter WHERE submitted_at < ?1 LIMIT 65"))                             \
        /* channels */                                                                                                 \
        X(CHANNEL_SAVE, TURN,                                                                                          \
          "INSERT INTO channel_state ({channel_state}) VALUES ({channel_state?}) ON CONFLICT (name) DO UPDATE "        \
          "SET failing_since = excluded.failing_since, told_at = excluded.told_at, again_at = excluded.again_at, "     \
          "detail = excluded.detail")                                                                                  \
        X(CHANNEL_FORGET, TURN, "DELETE FROM channel_state WHERE name = ?")                                            \
        X(CHANNELS, LIST, "SELECT {channel_state} FROM channel_state ORDER BY name")                                   \
        X(ADDRESS_LOSE, TURN,                                                                                          \
          "INSERT INTO address_lost (channel, recipient, disabled_at, reason) VALUES (?, ?, ?, ?) "                    \
          "ON CONFLICT DO NOTHING")                                                                                    \
        X(ADDRESSES_TRY, LIST,                                                                                         \
          "DELETE FROM address_lost WHERE " ANY_OR("channel", "?1") " AND " ANY_OR("recipient", "?2"))                 \
        X(ADDRESSES_LOST, LIST, "SELECT {address_lost} FROM address_lost ORDER BY channel, recipient")                 \
        /* instances */                                                                                                \
        X(INSTANCE_SAVE, TURN,                                                                                         \
          "INSERT INTO instance ({instance}) VALUES ({instance?}) ON CONFLICT (id) DO UPDATE SET "                     \
          "config = excluded.config, state = excluded.state, seen_at = excluded.seen_at, "                             \
          "expires_at = excluded.expires_at, heard = excluded.heard")                                                  \
        X(INSTANCE_REMOVE, TURN, "DELETE FROM instance WHERE id = ?")                                                  \
        X(INSTANCES, LIST, "SELECT {instance} FROM instance ORDER BY name, started_at")                                \
        X(LEASE_ADD, TURN, "INSERT INTO lease ({lease}) VALUES ({lease?})")                                            \
        X(LEASE_REMOVE, TURN, "DELETE FROM lease WHERE name = ?")                                                      \
        X(LEASES_END, LIST, "DELETE FROM lease WHERE instance = ?")                                                    \
        X(LEASES, LIST, "SELECT {lease} FROM lease ORDER BY name")                                                     \
        X(NEWS_ADD, TURN, "INSERT INTO news ({news}) VALUES ({news?})")                                                \
        X(NEWS, TURN, "SELECT {news} FROM news WHERE sequence >= ? ORDER BY sequence LIMIT ?")                         \
        X(NEWS_TRIM, TURN, "DELETE FROM news WHERE sequence < ?")                                                      \
        /* silences */                                                                                                 \
        X(SILENCE_ADD, TURN, "INSERT INTO silence ({silence}) VALUES ({silence?})")                                    \
        X(SILENCE_SAVE, TURN, "UPDATE silence SET {silence=} WHERE number = ?")                                        \
        X(SILENCES, LIST, "SELECT {silence} FROM silence WHERE state < 3 ORDER BY number DESC LIMIT ?")                \
        X(SILENCES_ALL, LIST, "SELECT {silence} FROM silence ORDER BY number DESC LIMIT ?")                            \
        X(CASES_SILENCED, TURN, "SELECT {number} FROM cases WHERE silence > 0 AND silence = ? LIMIT ?")                \
        X(CASES_COUNT_SILENCED, TURN, "SELECT count(*) FROM cases WHERE silence > 0 AND silence = ?")                  \
        /* digests */                                                                                                  \
        X(DIGEST_ADD, TURN, "INSERT INTO digest ({digest}) VALUES ({digest?}) ON CONFLICT DO NOTHING")                 \
        X(DIGEST_LOAD, TURN, "SELECT {digest} FROM digest WHERE number = ?")                                           \
        X(DIGEST_RATE, TURN, "UPDATE digest SET rating = ? WHERE rating <= ? AND number = ? AND " NOT_BY("reader") " = ?")             \
        X(DIGESTS_GOT, LIST,                                                                                           \
          "SELECT {digest} FROM digest WHERE reader = ? AND EXISTS (SELECT 1 FROM delivery WHERE case_number = 0 "     \
          "AND epoch = 0 AND rung = -3 AND occurrence = digest.number AND state = 1) "                                 \
          "ORDER BY number DESC LIMIT ?")                                                                              \
        /* drills */                                                                                                   \
        X(DRILL_ADD, TURN, "INSERT INTO drill ({drill}) VALUES ({drill?})")                                            \
        X(DRILL_SAVE, TURN, "UPDATE drill SET {drill=} WHERE number = ?")                                              \
        X(DRILLS, LIST, "SELECT {drill} FROM drill ORDER BY number DESC LIMIT ?")                                      \
        /* the counts of each day, signals */                                                                          \
        X(TALLY_ADD, TURN,                                                                                             \
          "INSERT INTO tally ({tally}) VALUES ({tally?}) ON CONFLICT (kind, name, day) DO UPDATE SET "                 \
          "answers = tally.answers + excluded.answers, unhappy = tally.unhappy + excluded.unhappy, "                   \
          "messages = tally.messages + excluded.messages, acts = tally.acts + excluded.acts")                          \
        X(SHIFT_ADD, TURN, "INSERT INTO shift ({shift}) VALUES ({shift?})")                                            \
        X(SHIFTS, TURN,                                                                                                \
          "SELECT {shift} FROM shift WHERE unit = ? AND case_number <= ? ORDER BY case_number DESC LIMIT ?")           \
        X(TALLIES, TURN, "SELECT {tally} FROM tally WHERE kind = ? AND name = ? ORDER BY day DESC LIMIT ?")            \
        X(TALLY_AFTER, TURN, "SELECT name AS {text} FROM tally WHERE kind = ? AND name > ? ORDER BY name LIMIT 1")     \
        X(TALLIES_REMOVE, TURN, "DELETE FROM tally WHERE kind = ? AND name = ?")                                       \
        X(SIGNAL_NOTES_ERASE, TURN,                                                                                    \
          "UPDATE delivery SET note = replace(note, ?1, '" WORDS_ERASED "') WHERE case_number = 0 AND epoch = 0 "      \
          "AND rung = -1 AND message = ?2 AND replace(note, ?1, '') <> note")                                          \
        X(SIGNAL_ADD, TURN, "INSERT INTO signal ({signal}) VALUES ({signal?})")                                        \
        X(SIGNAL_REMOVE, TURN, "DELETE FROM signal WHERE kind = ? AND name = ?")                                       \
        X(SIGNAL_LOAD, TURN, "SELECT {signal} FROM signal WHERE kind = ? AND name = ?")                                \
        X(SIGNALS, LIST, "SELECT {signal} FROM signal ORDER BY day DESC, kind, name LIMIT ?")                          \
        X(SIGNALS_UNTOLD, TURN, "SELECT {signal} FROM signal WHERE kind = ? AND is_told = 0 ORDER BY name LIMIT ?")    \
        X(SIGNALS_TOLD, TURN, "UPDATE signal SET is_told = 1 WHERE kind = ? AND is_told = 0")                          \
        X(CASES_OF_UNITS, TURN,                                                                                        \
          "SELECT {cases} FROM cases WHERE state < 3 AND state = 1 AND mode = 3 AND " ANY_OR("owner", "?1")            \
          " LIMIT ?2")                                                                                                 \
        /* policies and names */                                                                                       \
        X(POLICIES, LIST, "SELECT {numbered} FROM (SELECT number, name AS text, version FROM policy) AS kept")         \
        X(NAMES, LIST,                                                                                                 \
          "SELECT {numbered} FROM (SELECT number, text, " TYPED("0", "bigint") " AS version FROM name) AS kept")       \
        X(NAME_ADD, TURN, "INSERT INTO name (number, text) VALUES (" NEXT_NUMBER("name") ", ?) RETURNING number")      \
        X(POLICY_ADD, TURN,                                                                                            \
          "INSERT INTO policy (number, name, version, text, kept_at) "                                                 \
          "VALUES (" NEXT_NUMBER("policy") ", ?, ?, ?, ?) RETURNING number")                                           \
        X(POLICY_TEXTS, LIST, "SELECT {policy} FROM policy ORDER BY name, version")                                    \
        X(POLICY_TEXT, TURN, "SELECT {text} FROM policy WHERE name = ? AND version = ?")                               \
        /* dead letters */                                                                                             \
        X(DEAD_LETTER_ADD, TURN,                                                                                       \
          "INSERT INTO dead_letter ({dead_letter}) VALUES ({dead_letter?}) "                                           \
          "ON CONFLICT (topic, partition, record_offset, log) DO NOTHING")                                             \
        X(DEAD_LETTER_SAVE, TURN,                                                                                      \
          "UPDATE dead_letter SET state = ?1 WHERE number = ?2 AND (state = 1 OR " TYPED("?1", "bigint") " >= 3)")     \
        X(DEAD_LETTERS_ALL, LIST, "SELECT {dead_letter_line} FROM dead_letter ORDER BY number DESC LIMIT ?")           \
        X(DEAD_LETTERS_PENDING, TURN, "SELECT {dead_letter} FROM dead_letter WHERE " OLDEST_IN("1") " LIMIT ?")        \
        X(DEAD_LETTER_OLDEST, TURN,                                                                                    \
          "SELECT {dead_letter_line} FROM dead_letter WHERE bytes > 0 AND " OLDEST_IN("?1") " LIMIT 1")                \
        X(DEAD_LETTER_TRIM, TURN,                                                                                      \
          "UPDATE dead_letter SET key = NULL, value = NULL, headers = NULL, bytes = 0, reason = ?, "                   \
          "state = CASE state WHEN 1 THEN 0 ELSE state END WHERE number = ?")                                          \
        X(DEAD_LETTERS_AFTER, TURN,                                                                                    \
          "SELECT {dead_letter} FROM dead_letter WHERE number > ? AND bytes > 0 AND state <> 3 ORDER BY number LIMIT " \
          "?")                                                                                                         \
        X(POISON, TURN, "SELECT count(*) FROM dead_letter WHERE reason = 'poison' AND state < 3")                      \
        X(POISON_SINCE, TURN, "SELECT min(recorded_at) FROM dead_letter WHERE reason = 'poison' AND state < 3")        \
        /* forgetting */                                                                                               \
        X(FORGETTING, TURN, "SELECT {forgetting} FROM forgetting WHERE one = 1")                                       \
        X(FORGETTING_SAVE, TURN, "UPDATE forgetting SET {forgetting=} WHERE one = 1")                                  \
        X(FORGOTTEN_AT, TURN, "SELECT at FROM forgotten WHERE mark = ?")                                               \
        X(FORGOTTEN_ADD, TURN,                                                                                         \
          "INSERT INTO forgotten VALUES (?, ?) "                                                                       \
          "ON CONFLICT (mark) DO UPDATE SET at = excluded.at WHERE excluded.at > forgotten.at")                        \
        /* the newest first: it is the one that another answer would join */                                           \
        X(AGEING_OF_CUSTOMER, TURN,                                                                                    \
          "INSERT INTO ageing SELECT number, 0, '*', -number FROM cases WHERE " THEIRS("?1")                           \
          " ON CONFLICT DO NOTHING")                                                                                   \
        X(CASE_LAST, TURN, "SELECT max(number) FROM cases")                                                            \
        X(CASE_FROM, TURN, "SELECT min(number) FROM cases WHERE number >= ?")                                          \
        X(AGEING_OF_CASES, TURN, "INSERT INTO ageing " AGES_OF_CASES(1, "max") " UNION ALL " AGES_OF_CASES(2, "min"))  \
        X(DEAD_LETTER_LAST, TURN, "SELECT max(number) FROM dead_letter")                                               \
        X(AGEING_OF_LETTERS, TURN,                                                                                     \
          "INSERT INTO ageing SELECT number, 3, topic, CASE WHEN record_at < recorded_at THEN record_at ELSE "         \
          "recorded_at END FROM dead_letter WHERE number > ? AND number <= ?")                                         \
        X(AGEING_ADD, TURN,                                                                                            \
          "INSERT INTO ageing ({ageing}) VALUES ({ageing?}) "                                                          \
          "ON CONFLICT (number, kind) DO UPDATE SET since = excluded.since WHERE excluded.since < ageing.since")       \
        X(AGEING_TAKE, TURN, "DELETE FROM ageing WHERE number = ? AND " NOT_BY("kind") " = ?")                         \
        X(AGEING_OLDEST, TURN,                                                                                         \
          "SELECT {ageing} FROM ageing WHERE kind = ? AND source > ? ORDER BY source, since NULLS FIRST, number "      \
          "LIMIT 1")                                                                                                   \
        X(CASE_FORGET, TURN, "UPDATE cases SET customer = NULL, account = 0, forgotten_at = ? WHERE number = ?")       \
        X(RESPONSE_LATEST, TURN, "SELECT max(submitted_at) FROM response WHERE case_number = ?")                       \
        X(RESPONSES_AFTER, TURN,                                                                                       \
          "SELECT {response} FROM response WHERE case_number = ? AND number > ? ORDER BY number LIMIT ?")              \
        X(RESPONSE_ERASE, TURN,                                                                                        \
          "UPDATE response SET response_id = ?, fields = ?, trail = ?, traceparent = ? WHERE number = ?")              \
        X(EVENTS_AFTER, TURN,                                                                                          \
          "SELECT {case_event} FROM case_event WHERE case_number = ? AND sequence > ? ORDER BY sequence LIMIT ?")      \
        X(EVENT_ERASE, TURN, "UPDATE case_event SET {case_event=} WHERE case_number = ? AND sequence = ?")             \
        X(DELIVERIES_DROP, TURN,                                                                                       \
          "UPDATE delivery SET state = 3, next_at = NULL, ended_at = ? WHERE case_number = ? AND +state = 0")          \
        X(DELIVERIES_ERASE, TURN,                                                                                      \
          "UPDATE delivery SET note = NULL, detail = NULL WHERE case_number = ? AND state <> 0")                       \
        X(DEAD_LETTER_LINE, TURN, "SELECT {dead_letter_line} FROM dead_letter WHERE number = ?")                       \
        X(DEAD_LETTERS_WHOLE, TURN,                                                                                    \
          "SELECT {dead_letter} FROM dead_letter WHERE number > ? AND bytes > 0 ORDER BY number LIMIT ?")              \
        X(SOURCES, LIST, "SELECT {text} FROM name ORDER BY text")                                                      \
        /* beside cases: see Beside */                                                                                 \
        X(THEIR_WAITING, TURN,                                                                                         \
          "SELECT {response} FROM response WHERE case_number = 0 AND " MEMBER("fields", "customer") " = ?")            \
        X(FORGET_WAITING, TURN, "DELETE FROM response WHERE case_number = 0 AND " MEMBER("fields", "customer") " = ?") \
        X(THEIR_SILENCES, LIST, "SELECT {silence} FROM silence WHERE customer = ? ORDER BY number")                    \
        X(FORGET_SILENCES, LIST,                                                                                       \
          "UPDATE silence SET " SILENCE_ERASED ", state = 3, "                                                         \
          "ends_at = CASE WHEN state < 2 THEN (SELECT asked_at FROM forgetting) ELSE ends_at END WHERE customer = ?")  \
        X(AGE_SILENCES, LIST,                                                                                          \
          "UPDATE silence SET " SILENCE_ERASED " WHERE number"                                                         \
          AMONG("SELECT number FROM silence WHERE state = 3 AND customer <> '" WORDS_ERASED "' "                       \
                "AND coalesce(source, ?1) = ?1 AND ends_at < ?2 LIMIT ?3"))                                            \
        X(THEIR_PROMOTERS, TURN, "SELECT {promoter} FROM promoter WHERE " THEIRS("?1"))                                \
        X(THEIR_THANKS, TURN,                                                                                          \
          "SELECT {delivery} FROM delivery WHERE case_number = 0 AND epoch = 0 AND rung = -1 "                         \
          "AND occurrence = (SELECT number FROM promoter WHERE " THEIRS("?1") ")")                                     \
        X(FORGET_PROMOTERS, TURN, "DELETE FROM promoter WHERE " THEIRS("?1"))                                          \
        X(AGE_PROMOTERS, TURN,                                                                                         \
          "DELETE FROM promoter WHERE number"                                                                          \
          AMONG("SELECT number FROM promoter WHERE source = (SELECT number FROM name WHERE text = ?) "                 \
                "AND submitted_at < ? LIMIT ?"))                                                                       \
        /* meta and figures */                                                                                         \
        X(TABLES, LIST,                                                                                                \
          EITHER("SELECT name AS {text} FROM sqlite_schema WHERE type = 'table'",                                      \
                "SELECT tablename::text AS {text} FROM pg_tables WHERE schemaname = current_schema") " ORDER BY 1")    \
        X(TABLE_CHECK, LIST, EITHER("SELECT quick_check AS {text} FROM pragma_quick_check(?)", ""))                    \
        X(PAGES, LIST, EITHER("SELECT page_count FROM pragma_page_count", ""))                                         \
        X(META_GET, TURN, "SELECT value AS {text} FROM meta WHERE key = ?")                                            \
        X(META_SET, TURN,                                                                                              \
          "INSERT INTO meta (key, value) VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value = excluded.value")        \
        X(META_TAKE, TURN, "DELETE FROM meta WHERE key = ?")                                                           \
        X(FIGURES_LOAD, TURN, "SELECT {figure} FROM figure WHERE one = 1")                                             \
        X(FIGURES_SAVE, TURN, "UPDATE figure SET {figure=} WHERE one = 1")
