/* The tables, as ordered migrations, for both databases. What people may build on are the views
 * (views.c); these tables are ours to change.
 *
 * Lean, because each index and each text costs a microsecond an answer: numbers that the process hands out are the
 * keys, ids are 16 bytes that begin with their time (so they append), indexes cover only the rows that somebody looks
 * for. No foreign keys: every row is written in the transaction that writes what it refers to, by one program, and each
 * declared key would cost a look-up for each row. Times are microseconds since 1970, states and kinds the numbers of
 * their enums: those never change their meaning. */
#include "case/delivery_key.h"
#include "case/quiet.h"
#include "case/silence.h"
#include "store/dead_letters.h"
#include "store/offsets.h"
#include "store/reporting.h"
#include "store/resolutions.h"
#include "store/retention.h"
#include "store/schema.h"

_Static_assert(CASE_OPEN == 1 && CASE_CONTACTED == 2 && CASE_CLOSED == 3 && CASE_STATE_MAX == 4, "stored");
_Static_assert(MODE_LIVE == 0 && MODE_SHADOW == 1 && MODE_TOO_OLD == 2 && MODE_UNIT == 3 && MODE_CONTROL == 4 &&
                       MODE_MAX == 5,
               "stored");
_Static_assert(CONFIRMATION_ASKED == 1 && CONFIRMATION_NO == 2 && CONFIRMATION_YES == 3, "stored");
_Static_assert(DELIVERY_PENDING == 0 && DELIVERY_ACCEPTED == 1 && DELIVERY_FAILED == 2 && DELIVERY_DROPPED == 3,
               "stored");
_Static_assert(DEAD_LETTER_PENDING == 1 && DEAD_LETTER_PUBLISHED == 2 && DEAD_LETTER_REPLAYED == 3 &&
                       DEAD_LETTER_LEFT == 4,
               "stored");
_Static_assert(MESSAGE_CUSTOMER_RESOLVED == 40 && OBSTACLE_BOUNCED == 3 && QUESTION_NOT_SENT == 4 && QUESTION_ASKED == 7,
               "stored");
_Static_assert(OUTCOME_PARTLY == 1 && OUTCOME_ALREADY_HANDLED == 5 && OUTCOME_FORGOTTEN == 11, "stored");
_Static_assert(COVER_AWAY == 1, "stored");
_Static_assert(GAP_EXPIRED == 0 && GAP_SKIPPED == 1 && GAP_WHY_MAX == 2, "stored");
_Static_assert(SILENCE_ENDING == 2 && SILENCE_OVER == 3, "stored");
_Static_assert(EVENT_UNDO == 7 && EVENT_COMMIT == 11 && EVENT_REFER == 12 && EVENT_KEPT == 13, "stored");
_Static_assert(MESSAGE_OPERATOR == 12 && MESSAGE_COMMITMENT == 16 && MESSAGE_COMMITMENT_SETTLED == 18, "stored");
_Static_assert(MESSAGE_ALERT == 0 && MESSAGE_TOO_OLD == 11 && EPOCH_OF_LISTS == 1 && RECIPIENT_OWNER == 0, "stored");
_Static_assert(AGEING_ASKED == 0 && AGEING_PERSON == 1 && AGEING_COMMENTS == 2 && AGEING_LETTER == 3, "stored");

_Static_assert(MESSAGE_LIST == 25 && HOLD_STORM == 2 && HOLD_MORNING == 4 && LIST_OF_THANKS == 4, "stored");

/* One text a version; never changed once it was released. What a store lacks is applied in one transaction.
 * They are in SQLite's words, which postgres_ddl.c translates; EITHER() is for what it cannot. */
/* clang-format off */
/* Starts one of backfill.c for all cases. Without the table's name, PostgreSQL would sort by the text, 9 after 10. */
#define BACKFILL(key) "DELETE FROM meta WHERE key = '" key "';" \
        "INSERT INTO meta SELECT '" key "', CAST(number AS TEXT) FROM cases ORDER BY cases.number DESC LIMIT 1;"

#define OCCURRENCES(column, text) "(length(" column ") - length(replace(" column ", '" text "', ''))) / length('" text "')"

#define BUCKET(name, i) " " name "_" #i " INTEGER NOT NULL,"
#define HISTOGRAM(name)                                                                                 \
        BUCKET(name, 0) BUCKET(name, 1) BUCKET(name, 2) BUCKET(name, 3) BUCKET(name, 4) BUCKET(name, 5) \
        BUCKET(name, 6) BUCKET(name, 7) BUCKET(name, 8) BUCKET(name, 9) BUCKET(name, 10)                \
        " " name "_sum REAL NOT NULL, " name "_squares REAL NOT NULL,"

const char *const schema_migrations[] = {
        /* version 1 */
        "CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID, STRICT;"

        "CREATE TABLE kafka_offset ("
        " topic TEXT NOT NULL,"
        " partition INTEGER NOT NULL,"
        " next_offset INTEGER NOT NULL,"
        " generation INTEGER NOT NULL," /* raised by every reset: fences whoever had the old one */
        " anchor_offset INTEGER NOT NULL,"
        " anchor_at INTEGER,"
        " anchor_hash INTEGER NOT NULL,"
        " PRIMARY KEY (topic, partition)) WITHOUT ROWID, STRICT;"

        /* sources and topics */
        "CREATE TABLE name ("
        " number INTEGER PRIMARY KEY,"
        " text TEXT NOT NULL UNIQUE) STRICT;"

        "CREATE TABLE response ("
        " number INTEGER PRIMARY KEY,"
        " case_number INTEGER NOT NULL,"
        " source INTEGER NOT NULL," /* name.number */
        " response_id TEXT NOT NULL,"
        " topic INTEGER NOT NULL," /* name.number */
        " partition INTEGER NOT NULL,"
        " record_offset INTEGER NOT NULL,"
        " record_at INTEGER,"
        " submitted_at INTEGER,"
        " recorded_at INTEGER,"
        " submitted_note INTEGER NOT NULL,"
        " fields TEXT,"
        " trail TEXT,"
        " traceparent TEXT) STRICT;"
        "CREATE UNIQUE INDEX response_id ON response (response_id, source);"
        "CREATE UNIQUE INDEX response_place ON response (record_offset, partition, topic);"
        "CREATE INDEX response_case ON response (case_number);"

        "CREATE TABLE cases ("
        " number INTEGER PRIMARY KEY,"
        " id BLOB NOT NULL,"
        " source INTEGER NOT NULL," /* name.number; 0: none */
        " customer TEXT,"
        " territory TEXT,"
        " rule TEXT,"
        " policy INTEGER," /* policy.number */
        " opened_at INTEGER,"
        " state INTEGER NOT NULL,"
        " mode INTEGER NOT NULL,"
        " severity INTEGER NOT NULL,"
        " epoch INTEGER NOT NULL,"
        " sequence INTEGER NOT NULL," /* of the last event: compared and swapped by every change */
        " owner TEXT,"
        " owner_is_group INTEGER NOT NULL,"
        " submitted_at INTEGER,"
        " window_ends_at INTEGER,"
        " told_at INTEGER,"
        " paused_until INTEGER,"
        " attempts INTEGER NOT NULL,"
        " last_attempt_at INTEGER,"
        " last_attempt_result TEXT,"
        " last_attempt_channel TEXT,"
        " level INTEGER NOT NULL,"
        " responses INTEGER NOT NULL,"
        " first_contact_at INTEGER,"
        " contacted_at INTEGER,"
        " closed_at INTEGER,"
        " outcome TEXT,"
        " cause TEXT,"
        " is_held INTEGER NOT NULL,"
        " due_at INTEGER,"
        " steps TEXT) STRICT;" /* JSON: what the ladder still owes */
        "CREATE UNIQUE INDEX case_id ON cases (id);"
        /* closed ones too: they open again */
        "CREATE INDEX case_customer ON cases (customer, source) WHERE customer IS NOT NULL;"
        "CREATE INDEX case_due ON cases (due_at) WHERE due_at IS NOT NULL;"
        "CREATE INDEX case_not_closed ON cases (state, mode, window_ends_at) WHERE state < 3;"

        "CREATE TABLE case_event ("
        " case_number INTEGER NOT NULL,"
        " sequence INTEGER NOT NULL,"
        " kind INTEGER NOT NULL,"
        " at INTEGER NOT NULL,"
        " act_key TEXT,"
        " detail TEXT NOT NULL," /* the whole event as JSON: replayed, it gives the case */
        " PRIMARY KEY (case_number, sequence)) WITHOUT ROWID, STRICT;"
        "CREATE UNIQUE INDEX case_event_act ON case_event (case_number, act_key) WHERE act_key IS NOT NULL;"

        "CREATE TABLE delivery ("
        " number INTEGER PRIMARY KEY,"
        " case_number INTEGER NOT NULL," /* 0: not about a case */
        " epoch INTEGER NOT NULL,"
        " rung INTEGER NOT NULL," /* below 0: minus the sequence of the event that it tells of */
        " occurrence INTEGER NOT NULL,"
        " sequence INTEGER NOT NULL,"
        " recipient TEXT NOT NULL,"
        " channel TEXT NOT NULL,"
        " why INTEGER NOT NULL,"
        " message INTEGER NOT NULL,"
        " state INTEGER NOT NULL,"
        " due_at INTEGER,"
        " next_at INTEGER,"
        " first_tried_at INTEGER,"
        " ended_at INTEGER,"
        " attempts INTEGER NOT NULL,"
        " code INTEGER NOT NULL,"
        " detail TEXT,"
        " late INTEGER NOT NULL,"
        " fell_over INTEGER NOT NULL,"
        " note TEXT) STRICT;"
        /* the key of promise S4, and the way to the deliveries of a case */
        "CREATE UNIQUE INDEX delivery_key ON delivery (case_number, epoch, rung, occurrence, recipient, channel);"
        "CREATE INDEX delivery_due ON delivery (next_at) WHERE state = 0;"
        "CREATE INDEX delivery_failed ON delivery (state) WHERE state = 2;"

        "CREATE TABLE channel_state ("
        " channel TEXT NOT NULL,"
        " recipient TEXT NOT NULL,"
        " disabled_at INTEGER,"
        " reason TEXT,"
        " PRIMARY KEY (channel, recipient)) WITHOUT ROWID, STRICT;"

        "CREATE TABLE policy ("
        " number INTEGER PRIMARY KEY,"
        " name TEXT NOT NULL,"
        " version INTEGER NOT NULL,"
        " kept_at INTEGER,"
        " text TEXT NOT NULL) STRICT;"
        "CREATE UNIQUE INDEX policy_version ON policy (name, version);"

        "CREATE TABLE dead_letter ("
        " number INTEGER PRIMARY KEY,"
        " topic TEXT NOT NULL,"
        " partition INTEGER NOT NULL,"
        " record_offset INTEGER NOT NULL,"
        " record_at INTEGER,"
        " reason TEXT NOT NULL,"
        " key BLOB,"
        " value BLOB,"
        " headers TEXT,"
        " recorded_at INTEGER,"
        " state INTEGER NOT NULL,"
        " bytes INTEGER NOT NULL) STRICT;" /* of key, value and headers, as long as they are kept */
        "CREATE UNIQUE INDEX dead_letter_place ON dead_letter (topic, partition, record_offset);"
        "CREATE INDEX dead_letter_state ON dead_letter (state);"
        "CREATE INDEX dead_letter_bytes ON dead_letter (state) WHERE state = 2 AND bytes > 0;"

        "CREATE TABLE figure ("
        " one INTEGER PRIMARY KEY CHECK (one = 1),"
        " cases_open INTEGER NOT NULL,"
        " cases_contacted INTEGER NOT NULL,"
        " cases_closed INTEGER NOT NULL,"
        " deliveries_pending INTEGER NOT NULL,"
        " deliveries_failed INTEGER NOT NULL,"
        " dead_letters INTEGER NOT NULL,"
        " dead_letter_bytes INTEGER NOT NULL,"
        " overdue INTEGER NOT NULL,"
        " overdue_at INTEGER) STRICT;"
        "INSERT INTO figure VALUES (1, 0, 0, 0, 0, 0, 0, 0, 0, NULL);",

        /* version 2 */
        /* by channel: what waits for one that is slow or broken is not walked through for the others */
        "DROP INDEX delivery_due;"
        "CREATE INDEX delivery_due ON delivery (channel, next_at) WHERE state = 0;"

        "CREATE TABLE kafka_gap ("
        " number INTEGER PRIMARY KEY,"
        " topic TEXT NOT NULL,"
        " partition INTEGER NOT NULL,"
        " from_offset INTEGER NOT NULL,"
        " to_offset INTEGER NOT NULL,"
        " why INTEGER NOT NULL,"
        " found_at INTEGER) STRICT;"

        "CREATE TABLE kafka_attempt (" /* records that the process died of */
        " topic TEXT NOT NULL,"
        " partition INTEGER NOT NULL,"
        " record_offset INTEGER NOT NULL,"
        " deaths INTEGER NOT NULL,"
        " PRIMARY KEY (topic, partition, record_offset)) WITHOUT ROWID, STRICT;"

        /* which log of that name: a topic that was made anew has other records at the same offsets */
        "ALTER TABLE kafka_offset ADD COLUMN log INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE response ADD COLUMN log INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE dead_letter ADD COLUMN log INTEGER NOT NULL DEFAULT 0;"
        "DROP INDEX response_place;"
        "CREATE UNIQUE INDEX response_place ON response (record_offset, partition, topic, log);"
        "DROP INDEX dead_letter_place;"
        "CREATE UNIQUE INDEX dead_letter_place ON dead_letter (topic, partition, record_offset, log);"

        /* in the order in which they lose their bytes, within a state */
        "DROP INDEX dead_letter_bytes;"
        "CREATE INDEX dead_letter_bytes ON dead_letter (state) WHERE bytes > 0;",

        /* version 3 */
        /* what kills the process, as long as nobody has decided what becomes of it */
        "CREATE INDEX dead_letter_poison ON dead_letter (recorded_at) WHERE reason = 'poison' AND state < 3;"

        /* answers without a customer: counted, and nothing of them kept */
        "CREATE TABLE anonymous ("
        " source INTEGER NOT NULL,"
        " territory TEXT NOT NULL," /* '': none of those in territories.csv */
        " answers INTEGER NOT NULL,"
        " first_at INTEGER,"
        " last_at INTEGER,"
        " PRIMARY KEY (source, territory)) WITHOUT ROWID, STRICT;"
        "INSERT INTO anonymous SELECT source, '', count(*), min(recorded_at), max(recorded_at) FROM response "
        "WHERE case_number = 0 GROUP BY source;"
        "DELETE FROM response WHERE case_number = 0;"

        /* an act's key is known in every case; what is there already may have used one twice */
        "DROP INDEX case_event_act;"
        "CREATE INDEX case_event_act ON case_event (act_key) WHERE act_key IS NOT NULL;"

        /* attempts that count towards `unreachable`; until now all of them did */
        "ALTER TABLE cases ADD COLUMN attempts_apart INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN apart_until INTEGER;"
        "UPDATE cases SET attempts_apart = attempts WHERE attempts > 0;"

        "ALTER TABLE cases ADD COLUMN news_at INTEGER;" /* when the owner was last told that answers have joined */

        /* the lists of answers that came too late to alert: a reader's last one */
        "CREATE INDEX delivery_list ON delivery (recipient, number) WHERE message = 11;"
        /* such a list begins with the case that was its only one until now */
        "UPDATE delivery SET note = CAST(case_number AS TEXT), occurrence = number, rung = -1, epoch = 0, "
        "case_number = 0 WHERE message = 11;"
        /* what nobody is told of by a ladder is overdue, too */
        "UPDATE figure SET overdue = (SELECT count(*) FROM cases WHERE state < 3 AND state = 1 AND mode IN (0, 2) "
        "AND window_ends_at < overdue_at);",

        /* version 4 */
        "ALTER TABLE delivery ADD COLUMN language TEXT;" /* its reader's when it was decided; null: the company's */

        /* two indexes less for each message: those that failed stand behind those that are due, and lists are found by
         * their key, in an epoch of their own */
        "UPDATE delivery SET epoch = 1 WHERE message = 11;"
        "DROP INDEX delivery_list;"
        "DROP INDEX delivery_due;"
        "DROP INDEX delivery_failed;"
        "CREATE INDEX delivery_due ON delivery (state, channel, next_at) WHERE state = 0 OR state = 2;"

        /* what a message is about, if that is not one case: its own case_number is 0 then */
        "CREATE TABLE delivery_case ("
        " case_number INTEGER NOT NULL,"
        " delivery INTEGER NOT NULL,"
        " PRIMARY KEY (case_number, delivery)) WITHOUT ROWID, STRICT;"
        "CREATE INDEX delivery_case_delivery ON delivery_case (delivery);"

        /* of whom a channel has no address any more; how it does as such has a table of its own now */
        "ALTER TABLE channel_state RENAME TO address_lost;"
        IN_PGSQL("ALTER INDEX channel_state_pkey RENAME TO address_lost_pkey;")
        "CREATE TABLE channel_state ("
        " name TEXT PRIMARY KEY," /* of a channel, or of the host that several lead to */
        " failing_since INTEGER,"
        " told_at INTEGER,"  /* to operators */
        " again_at INTEGER," /* it is not tried before */
        " detail TEXT) WITHOUT ROWID, STRICT;"
        "INSERT INTO channel_state (name, failing_since, told_at, detail) "
        "SELECT channel, disabled_at, disabled_at, reason FROM address_lost WHERE recipient = '';"
        "DELETE FROM address_lost WHERE recipient = '';",

        /* version 5 */
        "ALTER TABLE cases ADD COLUMN follow_ups TEXT; ALTER TABLE cases ADD COLUMN ladder_at INTEGER;",

        /* version 6 */
        "ALTER TABLE delivery ADD COLUMN receipt TEXT; ALTER TABLE delivery ADD COLUMN changes TEXT;",

        /* version 7 */
        /* events that kafka.events does not have yet, in the order in which they were committed */
        "CREATE TABLE kafka_event ("
        " number INTEGER PRIMARY KEY,"
        " case_number INTEGER NOT NULL,"
        " sequence INTEGER NOT NULL,"
        " type TEXT NOT NULL) STRICT;", /* as other systems know it: "case.opened" */

        /* version 8 */
        /* everybody looks for their own */
        "CREATE INDEX case_owner ON cases (owner, state, window_ends_at) WHERE state < 3 AND mode = 0;",

        /* version 9 */
        /* who is to be thanked, for some weeks. A row may be deleted at any time: its message is then not sent */
        "CREATE TABLE promoter ("
        " number INTEGER PRIMARY KEY," /* of the delivery that asks for the thanks */
        " source INTEGER NOT NULL,"    /* name.number */
        " customer TEXT NOT NULL,"
        " response_id TEXT NOT NULL,"
        " topic INTEGER NOT NULL," /* name.number */
        " partition INTEGER NOT NULL,"
        " record_offset INTEGER NOT NULL,"
        " submitted_at INTEGER NOT NULL,"
        " thanked_at INTEGER,"
        " fields TEXT) STRICT;"
        "CREATE UNIQUE INDEX promoter_customer ON promoter (customer);"
        "CREATE INDEX promoter_age ON promoter (submitted_at);",

        /* version 10 */
        /* answers that grow; one that waits for more of itself has the case_number 0 */
        "ALTER TABLE response ADD COLUMN settles_at INTEGER;"
        "ALTER TABLE response ADD COLUMN changed_at INTEGER;"
        "ALTER TABLE response ADD COLUMN changes INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE response ADD COLUMN is_withdrawn INTEGER NOT NULL DEFAULT 0;"
        "CREATE INDEX response_settles ON response (settles_at) WHERE settles_at IS NOT NULL;",

        /* version 11 */
        "CREATE TABLE silence ("
        " number INTEGER PRIMARY KEY,"
        " state INTEGER NOT NULL,"
        " rule TEXT,"
        " source TEXT,"
        " territory TEXT,"
        " customer TEXT,"
        " unit TEXT,"
        " severity INTEGER NOT NULL,"
        " author TEXT NOT NULL,"
        " reason TEXT,"
        " began_at INTEGER NOT NULL,"
        " remind_at INTEGER NOT NULL,"
        " ends_at INTEGER NOT NULL,"
        " changed_by TEXT) STRICT;"
        "CREATE INDEX silence_in_force ON silence (number) WHERE state < 3;"
        "ALTER TABLE cases ADD COLUMN silence INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN silenced_until INTEGER;"
        "CREATE INDEX case_silence ON cases (silence) WHERE silence > 0;",

        /* version 12 */
        "CREATE TABLE drill ("
        " number INTEGER PRIMARY KEY,"
        " began_at INTEGER NOT NULL,"
        " read_at INTEGER,"
        " told_at INTEGER,"
        " ends_at INTEGER NOT NULL,"
        " case_number INTEGER NOT NULL,"
        " fault TEXT,"
        " is_over INTEGER NOT NULL) STRICT;"
        "CREATE INDEX drill_case ON drill (case_number);" /* for who counts cases in an index */
        "ALTER TABLE cases ADD COLUMN is_drill INTEGER NOT NULL DEFAULT 0;",

        /* version 13 */
        "ALTER TABLE cases ADD COLUMN account INTEGER NOT NULL DEFAULT 0;"
        "CREATE INDEX case_account ON cases (account) WHERE account <> 0;",

        /* version 14 */
        /* what people have told, and what feeds said when they were last read */
        "CREATE TABLE absence ("
        " person TEXT NOT NULL,"
        " from_at INTEGER NOT NULL,"
        " until_at INTEGER NOT NULL,"
        " delegate TEXT,"
        " origin TEXT) STRICT;"
        "ALTER TABLE cases ADD COLUMN cover INTEGER NOT NULL DEFAULT 0; ALTER TABLE cases ADD COLUMN cover_of TEXT;"
        "ALTER TABLE delivery ADD COLUMN instead_of TEXT;",

        /* version 15 */
        "ALTER TABLE cases ADD COLUMN forgotten_at INTEGER;"
        "CREATE TABLE forgotten (mark TEXT PRIMARY KEY, at INTEGER NOT NULL) WITHOUT ROWID, STRICT;"
        /* filled by the rounds of retention, not when an answer comes: without any it stays empty */
        "CREATE TABLE ageing ("
        " number INTEGER NOT NULL," /* of a case or a dead letter */
        " kind INTEGER NOT NULL,"
        " source TEXT NOT NULL,"
        " since INTEGER,"
        " PRIMARY KEY (number, kind)) WITHOUT ROWID, STRICT;"
        "CREATE INDEX ageing_oldest ON ageing (kind, source, since" IN_PGSQL(" NULLS FIRST") ");"
        "CREATE TABLE forgetting ("
        " one INTEGER PRIMARY KEY CHECK (one = 1),"
        " last_case INTEGER NOT NULL,"
        " last_letter INTEGER NOT NULL,"
        " round_at INTEGER,"
        " asked_at INTEGER) STRICT;"
        "INSERT INTO forgetting VALUES (1, 0, 0, NULL, NULL);",

        /* version 16 */
        /* a message on a list keeps its row */
        "DROP TABLE delivery_case;"
        "ALTER TABLE delivery ADD COLUMN hold INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE delivery ADD COLUMN list INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE delivery ADD COLUMN rank INTEGER NOT NULL DEFAULT 0;"
        "CREATE INDEX delivery_entry ON delivery (list, state) WHERE list > 0;"
        "CREATE INDEX delivery_rank ON delivery (list, rank) WHERE list > 0;"

        "CREATE TABLE gate ("
        " recipient TEXT NOT NULL,"
        " channel TEXT NOT NULL,"
        " kind INTEGER NOT NULL,"
        " passed_at INTEGER,"
        " list INTEGER NOT NULL,"
        " PRIMARY KEY (recipient, channel, kind)) WITHOUT ROWID, STRICT;"

        "CREATE TABLE passed (recipient TEXT NOT NULL, at INTEGER NOT NULL) STRICT;"
        "CREATE INDEX passed_recipient ON passed (recipient, at);"

        "CREATE TABLE sweep ("
        " list INTEGER NOT NULL,"
        " state INTEGER NOT NULL,"
        " after_entry INTEGER NOT NULL,"
        " PRIMARY KEY (list, state)) WITHOUT ROWID, STRICT;"

        /* a list of what was too old named its first case, and reached to where the reader's next one began */
        "INSERT OR IGNORE INTO delivery (case_number, epoch, rung, occurrence, sequence, recipient, channel, why, "
        "message, state, due_at, attempts, code, late, fell_over, hold, list) "
        "SELECT c.number, c.epoch, -1, 0, c.sequence, l.recipient, min(l.channel), l.why, 11, 0, c.opened_at, 0, 0, "
        "0, 0, 4, l.occurrence FROM delivery l JOIN cases c ON c.number >= CAST(l.note AS INTEGER) "
        "WHERE l.message = 11 AND l.state = 0 AND c.state = 1 AND c.mode = 2 AND NOT EXISTS (SELECT 1 FROM delivery n "
        "WHERE n.case_number = 0 AND n.epoch = 1 AND n.rung = -1 AND n.occurrence > l.occurrence "
        "AND n.recipient = l.recipient AND CAST(n.note AS INTEGER) <= c.number) GROUP BY l.occurrence, c.number;"
        "UPDATE figure SET deliveries_pending = deliveries_pending + (SELECT count(*) FROM delivery WHERE list > 0);"
        "UPDATE delivery SET message = 25, note = 'too-old' WHERE case_number = 0 AND message = 11;",

        /* version 17 */
        "CREATE TABLE tally ("
        " kind INTEGER NOT NULL,"
        " name TEXT NOT NULL,"
        " day INTEGER NOT NULL," /* since 1970 */
        " answers INTEGER NOT NULL,"
        " unhappy INTEGER NOT NULL,"
        " messages INTEGER NOT NULL,"
        " acts INTEGER NOT NULL,"
        " PRIMARY KEY (kind, name, day)) WITHOUT ROWID, STRICT;"
        "CREATE TABLE signal ("
        " kind INTEGER NOT NULL,"
        " name TEXT NOT NULL,"
        " day INTEGER NOT NULL,"
        " words TEXT NOT NULL,"
        " is_told INTEGER NOT NULL DEFAULT 0,"
        " PRIMARY KEY (kind, name)) WITHOUT ROWID, STRICT;"
        "ALTER TABLE cases ADD COLUMN unit TEXT;",

        /* version 18 */
        /* for figures; in the row of the case, which is written anyway and can be read without a join */
        "ALTER TABLE cases ADD COLUMN first_mode INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN is_woken INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN asked_at INTEGER;"
        "ALTER TABLE cases ADD COLUMN promised_at INTEGER;"
        "ALTER TABLE cases ADD COLUMN rep TEXT;"
        "ALTER TABLE cases ADD COLUMN rep_unit TEXT;"
        "ALTER TABLE cases ADD COLUMN department TEXT;"
        "ALTER TABLE cases ADD COLUMN value REAL;"
        "ALTER TABLE cases ADD COLUMN score REAL;"
        "ALTER TABLE cases ADD COLUMN amount REAL;"
        "ALTER TABLE cases ADD COLUMN our_delay INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN is_told INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN worked REAL;"
        "ALTER TABLE cases ADD COLUMN second_score REAL;"
        "ALTER TABLE cases ADD COLUMN second_at INTEGER;"
        "UPDATE cases SET first_mode = mode, asked_at = submitted_at, promised_at = window_ends_at, is_woken = epoch > "
        "1, "
        "amount = (SELECT detail ->> 'amount' FROM case_event WHERE case_number = number AND kind = 6 AND at = "
        "closed_at);"
        "UPDATE cases SET asked_at = detail ->> 'submitted', promised_at = detail ->> 'window_ends', is_woken = 0 "
        "FROM case_event e WHERE epoch > 1 AND case_number = number AND e.sequence = 1 "
        "AND coalesce(detail ->> 'mode', 0) = mode;"
        "CREATE INDEX case_woken ON cases (asked_at) WHERE is_woken = 1;",

        /* version 19 */
        "CREATE TABLE digest ("
        " number INTEGER PRIMARY KEY,"
        " reader TEXT NOT NULL,"
        " kind INTEGER NOT NULL,"
        " end_day INTEGER NOT NULL,"
        " is_asked_for INTEGER NOT NULL,"
        " due_at INTEGER NOT NULL,"
        " rating INTEGER NOT NULL) STRICT;"
        "CREATE UNIQUE INDEX digest_key ON digest (reader, kind, end_day) WHERE is_asked_for = 0;"
        "CREATE INDEX digest_reader ON digest (reader, number);",

        /* version 20 */
        /* in the order in which it is added up; empty without a pilot */
        "CREATE TABLE followed ("
        " unit TEXT NOT NULL,"
        " day INTEGER NOT NULL,"
        " case_number INTEGER NOT NULL,"
        " mode INTEGER NOT NULL,"
        " source INTEGER NOT NULL,"
        " asked_at INTEGER NOT NULL,"
        " promised_at INTEGER NOT NULL,"
        " ends_at INTEGER,"
        " value REAL,"
        " reached_at INTEGER,"
        " second_score REAL,"
        " second_at INTEGER,"
        " kept REAL,"
        " minutes INTEGER NOT NULL,"
        " untimed INTEGER NOT NULL,"
        " PRIMARY KEY (unit, day, case_number)) WITHOUT ROWID, STRICT;"
        "CREATE INDEX followed_case ON followed (case_number);",

        /* version 21 */
        "CREATE TABLE shift ("
        " unit TEXT NOT NULL,"
        " case_number INTEGER NOT NULL,"
        " cause TEXT,"
        " first_day INTEGER NOT NULL,"
        " last_day INTEGER NOT NULL,"
        " PRIMARY KEY (unit, case_number)) WITHOUT ROWID, STRICT;",

        /* version 22 */
        "ALTER TABLE cases ADD COLUMN sampled_at INTEGER;"
        "ALTER TABLE cases ADD COLUMN confirmation INTEGER;",

        /* version 23 */
        /* empty unless the store is shared, and of no use in a copy */
        "CREATE TABLE instance ("
        " id INTEGER PRIMARY KEY,"
        " seat INTEGER NOT NULL,"
        " name TEXT NOT NULL,"
        " version TEXT NOT NULL,"
        " config TEXT,"
        " state TEXT,"
        " started_at INTEGER NOT NULL,"
        " seen_at INTEGER NOT NULL,"
        " expires_at INTEGER NOT NULL,"
        " heard INTEGER NOT NULL) STRICT;"
        "CREATE TABLE lease ("
        " name TEXT PRIMARY KEY,"
        " instance INTEGER NOT NULL) WITHOUT ROWID, STRICT;"
        "CREATE TABLE news ("
        " sequence INTEGER PRIMARY KEY,"
        " instance INTEGER NOT NULL,"
        " items TEXT NOT NULL) STRICT;",

        /* version 24 */
        /* as in SQLite, the index alone says between which numbers a period lies; for WHERE see index_with_number() */
        IN_PGSQL("DROP INDEX case_id; CREATE UNIQUE INDEX case_id ON cases (id) INCLUDE (number) WHERE id IS NOT NULL;"),

        /* version 25 */
        IN_PGSQL("DROP FUNCTION IF EXISTS cases_stamp CASCADE; DROP TABLE IF EXISTS case_stamp;")
        /* when a held case is looked at again */
        "ALTER TABLE cases ADD COLUMN recheck_at INTEGER NOT NULL DEFAULT 0;"
        "CREATE INDEX case_recheck ON cases (recheck_at) WHERE is_held = 1;"
        /* daily score histograms, and which offsets they have counted */
        "CREATE TABLE score ("
        " day INTEGER NOT NULL,"
        " source TEXT NOT NULL,"
        " unit TEXT NOT NULL,"
        " owner TEXT NOT NULL,"
        " territory TEXT NOT NULL,"
        " department TEXT NOT NULL,"
        " responses INTEGER NOT NULL," HISTOGRAM("nps") HISTOGRAM("csat") HISTOGRAM("ces")
        " PRIMARY KEY (day, source, unit, owner, territory, department)) WITHOUT ROWID, STRICT;"
        "ALTER TABLE kafka_offset ADD COLUMN run_from INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE kafka_offset ADD COLUMN counted_from INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE kafka_offset ADD COLUMN counted_until INTEGER NOT NULL DEFAULT 0;"
        "UPDATE kafka_offset SET run_from = next_offset;"
        /* one record may hold several responses */
        "ALTER TABLE response ADD COLUMN item INTEGER NOT NULL DEFAULT 0;"
        "DROP INDEX response_place;"
        "CREATE UNIQUE INDEX response_place ON response (record_offset, partition, topic, log, item);"
        /* customer ids that are e-mail addresses match ignoring case */
        "DROP INDEX case_customer;"
        "CREATE INDEX case_customer ON cases (" CUSTOMER_INDEXED("customer") ", source" IN_PGSQL(", number") ") "
        "WHERE customer IS NOT NULL;"
        "DELETE FROM promoter WHERE number IN (SELECT number FROM promoter EXCEPT "
        "SELECT min(number) FROM promoter GROUP BY " CUSTOMER_KEY("customer") ");"
        "DROP INDEX promoter_customer;"
        "CREATE UNIQUE INDEX promoter_customer ON promoter (" CUSTOMER_INDEXED("customer") ", "
        EITHER("length(", "hashtextextended(") CUSTOMER_KEY("customer") IN_PGSQL(", 0") "));",

        /* version 26 */
        "CREATE TABLE discontinuity ("
        " number INTEGER PRIMARY KEY,"
        " kind INTEGER NOT NULL,"
        " at INTEGER NOT NULL,"
        " since INTEGER,"
        " topic TEXT) STRICT;"
        /* logical replication needs a primary key on every table */
        "ALTER TABLE absence RENAME TO absence_25;"
        "CREATE TABLE absence ("
        " number INTEGER PRIMARY KEY,"
        " person TEXT NOT NULL,"
        " from_at INTEGER NOT NULL,"
        " until_at INTEGER NOT NULL,"
        " delegate TEXT,"
        " origin TEXT) STRICT;"
        "INSERT INTO absence SELECT row_number() OVER (), person, from_at, until_at, delegate, origin FROM absence_25;"
        "DROP TABLE absence_25;"
        "ALTER TABLE passed RENAME TO passed_25;"
        "CREATE TABLE passed ("
        " recipient TEXT NOT NULL,"
        " at INTEGER NOT NULL,"
        " occurrence INTEGER NOT NULL," /* from 0, among those of the same moment */
        " PRIMARY KEY (recipient, at, occurrence)) WITHOUT ROWID, STRICT;"
        "INSERT INTO passed SELECT recipient, at, row_number() OVER (PARTITION BY recipient, at) - 1 FROM passed_25;"
        "DROP TABLE passed_25;"
        /* what each response of a source with `updates` has added to the table score */
        "CREATE TABLE score_version ("
        " mark TEXT PRIMARY KEY,"
        " day INTEGER NOT NULL,"
        " source TEXT NOT NULL,"
        " unit TEXT NOT NULL,"
        " owner TEXT NOT NULL,"
        " territory TEXT NOT NULL,"
        " department TEXT NOT NULL,"
        " nps REAL,"
        " csat REAL,"
        " ces REAL,"
        " given_at INTEGER,"
        " record_at INTEGER,"
        " edited_at INTEGER,"
        " editable_until INTEGER NOT NULL,"
        " is_complete INTEGER NOT NULL) WITHOUT ROWID, STRICT;"
        "CREATE INDEX score_version_expiry ON score_version (editable_until);"
        /* audits; see store/audit.h */
        "CREATE TABLE audit ("
        " source TEXT PRIMARY KEY,"
        " configured_at INTEGER NOT NULL,"
        " audited_at INTEGER,"
        " resume_at INTEGER NOT NULL,"
        " dismissed_at INTEGER,"
        " warnings INTEGER NOT NULL,"
        " dismissed INTEGER NOT NULL,"
        " warning TEXT,"
        " error TEXT) WITHOUT ROWID, STRICT;"
        "CREATE TABLE audit_finding ("
        " source TEXT NOT NULL,"
        " partition INTEGER NOT NULL,"
        " record_offset INTEGER NOT NULL,"
        " item INTEGER NOT NULL,"
        " record_at INTEGER NOT NULL,"
        " reason INTEGER NOT NULL,"
        " state INTEGER NOT NULL,"
        " PRIMARY KEY (source, partition, record_offset, item, record_at)) WITHOUT ROWID, STRICT;"
        "CREATE INDEX audit_finding_open ON audit_finding (source, record_at, reason) WHERE state < 2;"
        "CREATE TABLE rule_history (number INTEGER PRIMARY KEY, since INTEGER NOT NULL, settings TEXT NOT NULL) STRICT;"
        "CREATE TABLE discarded (mark TEXT PRIMARY KEY, record_at INTEGER NOT NULL) WITHOUT ROWID, STRICT;"
        "CREATE TABLE funnel ("
        " hour INTEGER NOT NULL," /* since 1970 */
        " stage TEXT NOT NULL,"
        " count INTEGER NOT NULL,"
        " PRIMARY KEY (hour, stage)) WITHOUT ROWID, STRICT;"
        "CREATE TABLE improvement ("
        " number INTEGER PRIMARY KEY,"
        " version INTEGER NOT NULL,"
        " state INTEGER NOT NULL,"
        " title TEXT NOT NULL,"
        " owner TEXT NOT NULL,"
        " department TEXT,"
        " notes TEXT,"
        " cause TEXT,"
        " topic TEXT,"
        " unit TEXT,"
        " due_day INTEGER NOT NULL,"
        " done_day INTEGER NOT NULL,"
        " created_by TEXT,"
        " created_at INTEGER NOT NULL,"
        " closed_at INTEGER,"
        " remind_at INTEGER) STRICT;"
        "CREATE INDEX improvement_reminder ON improvement (remind_at) WHERE remind_at > 0;"
        /* see txn/contact_details.h */
        "ALTER TABLE cases ADD COLUMN is_corrected INTEGER NOT NULL DEFAULT 0;"
        "CREATE INDEX case_corrected ON cases (number) WHERE is_corrected = 1;"
        /* for work queues */
        "CREATE INDEX case_follow_up ON cases (number) WHERE due_at IS NOT NULL AND follow_ups IS NOT NULL;"
        /* case lists read only this index; PostgreSQL limits the size of an entry, so long texts get indexes of their own */
        "DROP INDEX case_owner;"
        "CREATE INDEX case_list ON cases (state, mode, owner, window_ends_at, number, is_drill, severity, asked_at, department"
        EITHER(", unit, rep_unit, territory, cause", "") ") WHERE " IN_CASE_LIST ";"
        IN_PGSQL("CREATE INDEX case_territory ON cases USING btree (" INDEXED("territory") ");"
                 "CREATE INDEX case_unit ON cases USING btree (" INDEXED("coalesce(unit, rep_unit)") ");"),

        /* version 27 */
        /* see store/audit.h */
        "ALTER TABLE audit ADD COLUMN topic TEXT;"
        "ALTER TABLE audit ADD COLUMN settings INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE audit ADD COLUMN changed_at INTEGER;"
        "ALTER TABLE audit ADD COLUMN learnt_at INTEGER;"
        "CREATE TABLE audit_share ("
        " source TEXT NOT NULL,"
        " sign INTEGER NOT NULL,"
        " count INTEGER NOT NULL,"
        " base INTEGER NOT NULL,"
        " found INTEGER NOT NULL,"
        " accepted INTEGER NOT NULL,"
        " accepted_at INTEGER,"
        " PRIMARY KEY (source, sign)) WITHOUT ROWID, STRICT;"
        "CREATE TABLE audit_offset ("
        " topic TEXT NOT NULL,"
        " partition INTEGER NOT NULL,"
        " log INTEGER NOT NULL,"
        " audited_to INTEGER NOT NULL,"
        " dismissed_to INTEGER NOT NULL,"
        " PRIMARY KEY (topic, partition, log)) WITHOUT ROWID, STRICT;"
        "CREATE TABLE offset_mark ("
        " topic TEXT NOT NULL,"
        " partition INTEGER NOT NULL,"
        " at INTEGER NOT NULL,"
        " next_offset INTEGER NOT NULL,"
        " PRIMARY KEY (topic, partition, at)) WITHOUT ROWID, STRICT;"
        "CREATE TABLE source_day ("
        " source TEXT NOT NULL,"
        " day INTEGER NOT NULL,"
        " records INTEGER NOT NULL,"
        " PRIMARY KEY (source, day)) WITHOUT ROWID, STRICT;"
        "CREATE TABLE problem ("
        " name TEXT NOT NULL,"
        " subject TEXT NOT NULL,"
        " title TEXT NOT NULL,"
        " PRIMARY KEY (name, subject)) WITHOUT ROWID, STRICT;"
        /* see case/deadline.h and case/resolution_deadline.h */
        "ALTER TABLE cases ADD COLUMN lacks_time INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN deadlines TEXT;"
        "ALTER TABLE cases ADD COLUMN has_tasks INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN appointments INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN retry_at INTEGER;"
        "ALTER TABLE cases ADD COLUMN unread_note INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN informs_customer INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN resolve_by_policy INTEGER;"
        "ALTER TABLE cases ADD COLUMN agreed_at INTEGER;"
        "ALTER TABLE cases ADD COLUMN agreed_until INTEGER;"
        "ALTER TABLE cases ADD COLUMN resolve_by INTEGER;"
        "ALTER TABLE cases ADD COLUMN customer_view INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE cases ADD COLUMN customer_asked_at INTEGER;"
        "UPDATE cases SET has_tasks = 1 WHERE due_at IS NOT NULL AND follow_ups IS NOT NULL;"
        "DROP INDEX case_follow_up;"
        "CREATE INDEX case_follow_up ON cases (number) WHERE has_tasks = 1;"
        "CREATE INDEX case_agreed ON cases (agreed_until) WHERE agreed_until IS NOT NULL;"
        "CREATE INDEX case_deadlines ON cases (submitted_at) WHERE deadlines IS NOT NULL;"
        "DROP INDEX case_list;"
        "CREATE INDEX case_list ON cases (state, mode, owner, window_ends_at, number, is_drill, severity, asked_at, agreed_until, "
        "resolve_by, department" EITHER(", unit, rep_unit, territory, cause", "") ") WHERE " IN_CASE_LIST ";"
        "CREATE TABLE customer_log ("
        " number INTEGER PRIMARY KEY,"
        " address TEXT NOT NULL," /* a keyed hash */
        " kind INTEGER NOT NULL,"
        " at INTEGER NOT NULL,"
        " case_number INTEGER NOT NULL,"
        " delivery INTEGER NOT NULL) STRICT;"
        "CREATE INDEX customer_log_address ON customer_log (address);"
        "CREATE INDEX customer_log_case ON customer_log (case_number);"
        "CREATE INDEX customer_log_sent ON customer_log (at) WHERE delivery > 0;",

        /* version 28 */
        /* see store/accounts.h */
        "ALTER TABLE cases ADD COLUMN value_repeats INTEGER NOT NULL DEFAULT 0;"
        BACKFILL("accounts_unfilled"),

        /* version 29 */
        /* see case/resolution_history.h; backfill.c fills it */
        "ALTER TABLE cases ADD COLUMN resolutions TEXT;"
        BACKFILL("resolutions_to_rebuild")
        "ALTER TABLE cases ADD COLUMN notice_from INTEGER;"
        "ALTER TABLE delivery ADD COLUMN obstacle INTEGER NOT NULL DEFAULT 0;"
        "CREATE INDEX delivery_question ON delivery (case_number) WHERE message = 40;"
        "UPDATE delivery SET obstacle = CASE "
        "WHEN detail LIKE 'not sent: there is no valid %' OR detail = 'not sent: the address is in people.csv' THEN 1 "
        "WHEN detail = 'not sent: the customer has unsubscribed' THEN 2 "
        "WHEN detail = 'not sent: the address does not exist' THEN 3 "
        "WHEN detail NOT LIKE 'not sent: %' AND EXISTS (SELECT 1 FROM customer_log AS l "
        "WHERE l.case_number = delivery.case_number AND l.kind = 3) THEN 3 ELSE 0 END WHERE message = 40 AND state = 3;",

        /* version 30 */
        "ALTER TABLE customer_log ADD COLUMN text TEXT;",

        /* version 31 */
        /* These bits of audit.warnings became hints; see audit/audit.h. */
        "UPDATE audit SET warnings = 0, warning = NULL WHERE (warnings & ~1073824400) = 0;"
        "CREATE TABLE problem_log ("
        " name TEXT NOT NULL,"
        " subject TEXT NOT NULL,"
        " item TEXT NOT NULL,"
        " kind TEXT,"
        " detail TEXT,"
        " level INTEGER NOT NULL,"
        " since INTEGER,"
        " notified_at INTEGER,"
        " ended_at INTEGER,"
        " PRIMARY KEY (name, subject, item)) WITHOUT ROWID, STRICT;"
        "INSERT INTO problem_log (name, subject, item, kind, level) "
        "SELECT name, subject, '', CASE WHEN subject = '' THEN NULL WHEN title LIKE '%, channel \"%' THEN 'channel' ELSE 'source' END, 0 "
        "FROM problem WHERE name NOT IN ('channel_failing', 'channel_blocked', 'receiver_gone', 'notification_rejected', "
        "'field_missing', 'flagged_share_changed', 'other_instance_unhealthy') "
        "AND (name <> 'funnel_implausible' OR subject IN (SELECT source FROM audit WHERE warnings <> 0));"
        "INSERT INTO problem_log (name, subject, item, kind, detail, level, since, notified_at) "
        "SELECT 'channel_failing', name, '', 'channel', detail, 0, failing_since, told_at FROM channel_state "
        "WHERE told_at IS NOT NULL AND name NOT LIKE '%://%';"
        "DROP TABLE problem;"
        "ALTER TABLE channel_state DROP COLUMN told_at;"
        "ALTER TABLE audit_share ADD COLUMN kinds INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE audit_share ADD COLUMN hours INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE audit_share ADD COLUMN accepted_kinds INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE audit_share ADD COLUMN raised_kinds INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE audit_share ADD COLUMN raised_count INTEGER NOT NULL DEFAULT 0;"
        "ALTER TABLE audit_share ADD COLUMN raised_from INTEGER;"
        "ALTER TABLE audit_share ADD COLUMN raised_until INTEGER;",

        /* version 32 */
        "CREATE TABLE poll ("
        " topic TEXT PRIMARY KEY,"
        " query_hash INTEGER NOT NULL,"
        " cursor_at INTEGER NOT NULL,"
        " created_at INTEGER NOT NULL,"
        " polled_at INTEGER,"
        " retry_at INTEGER,"
        " failing_since INTEGER,"
        " error TEXT,"
        " restore INTEGER NOT NULL,"
        " produced INTEGER NOT NULL) WITHOUT ROWID, STRICT;"
        "CREATE TABLE poll_item ("
        " item INTEGER NOT NULL,"
        " digest INTEGER NOT NULL,"
        " seen_at INTEGER NOT NULL,"
        " PRIMARY KEY (item)) WITHOUT ROWID, STRICT;"
        "CREATE INDEX poll_item_expiry ON poll_item (seen_at);",

        /* version 33 */
        BACKFILL("authors_to_refresh")
        /* A PostgreSQL database that release 0.5.0 migrated has these only up to case 9, 99, 999 and so on. */
        IN_PGSQL(BACKFILL("accounts_unfilled") BACKFILL("resolutions_to_rebuild"))
        /* The example of an unreadable score may be a customer's words. */
        "UPDATE problem_log SET detail = substr(detail, 1, " EITHER("instr", "strpos") "(detail, ', for example \"') - 1) "
        "WHERE name = 'score_unreadable' AND detail LIKE '%, for example \"%';"
        "UPDATE delivery SET note = substr(note, 1, " EITHER("instr", "strpos") "(note, ', for example \"') - 1) "
        "WHERE message = 12 AND note LIKE '%unreadable score%, for example \"%';",

        /* version 34 */
        "CREATE INDEX delivery_overdue ON delivery (recipient, due_at) "
        "WHERE message = 4 OR message = 5 OR message = 17 OR message = 33 OR message = 44;"
        "CREATE INDEX case_event_outcome ON case_event (at, kind) WHERE kind = 6 OR kind = 8 OR kind = 20 OR kind = 21;"
        "CREATE INDEX case_event_loss ON case_event (at) WHERE (kind = 6 OR kind = 21) AND detail LIKE '%\"outcome\":\"lost\"%';"
        "ALTER TABLE cases ADD COLUMN erasure_value REAL;"
        "ALTER TABLE cases ADD COLUMN erased_loss_at INTEGER;"
        "ALTER TABLE cases ADD COLUMN erased_loss_from INTEGER;"
        "ALTER TABLE cases ADD COLUMN erased_loss REAL;"
        "CREATE INDEX case_erased_loss ON cases (erased_loss_at) WHERE erased_loss_at IS NOT NULL;"
        /* "number > 0" is always true. It reserves the index for the Accounts list, which says so too. */
        "CREATE INDEX case_account_asked ON cases (asked_at) WHERE account <> 0 AND number > 0;"
        "CREATE TABLE review ("
        " number INTEGER PRIMARY KEY," /* of the first delivery that asks for the review */
        " source INTEGER NOT NULL,"    /* name.number */
        " response_id TEXT NOT NULL,"
        " customer TEXT NOT NULL,"
        " topic INTEGER NOT NULL," /* name.number */
        " partition INTEGER NOT NULL,"
        " record_offset INTEGER NOT NULL,"
        " log INTEGER NOT NULL,"
        " item INTEGER NOT NULL,"
        " record_at INTEGER,"
        " submitted_at INTEGER NOT NULL,"
        " submitted_note INTEGER NOT NULL,"
        " fields TEXT NOT NULL) STRICT;"
        "CREATE UNIQUE INDEX review_response ON review (response_id, source);"
        "CREATE INDEX review_customer ON review (" CUSTOMER_INDEXED("customer") ");"
        "CREATE INDEX review_age ON review (submitted_at);",

        /* version 35 */
        "ALTER TABLE cases ADD COLUMN revenue_group INTEGER NOT NULL DEFAULT 0;"
        BACKFILL("groups_unfilled")
        /* Releases up to 0.5.0 marked a customer's cases before erasing them. */
        "UPDATE cases SET value_repeats = 0 WHERE value_repeats = 1 AND forgotten_at IS NULL;"
        /* On SQLite, the Accounts list reads only this index for most cases. */
        "DROP INDEX case_account_asked;"
        "CREATE INDEX case_group ON cases (revenue_group, asked_at, number" EITHER(
                ", account, state, mode, is_drill, owner, window_ends_at, agreed_until, responses, epoch, outcome, customer_view, "
                "value, amount, forgotten_at, value_repeats, erasure_value", "") ");"
        EITHER("CREATE INDEX case_territory ON cases (territory) WHERE territory IS NOT NULL;", ""),

        /* version 36 */
        "CREATE TABLE quotation ("
        " case_number INTEGER NOT NULL,"
        " channel TEXT NOT NULL,"
        " sequence INTEGER NOT NULL,"
        " PRIMARY KEY (case_number, channel, sequence)) WITHOUT ROWID, STRICT;"
        /* Release 0.7.0 reported numbers such as "950.000" as unreadable. The problem ends if it names no other fault. */
        "DELETE FROM problem_log WHERE name = 'score_unreadable' AND detail LIKE '%if 1.200 means%' AND "
        OCCURRENCES("detail", "if 1.200 means") " = " OCCURRENCES("detail", "most recently at") ";",

        /* version 37 */
        "CREATE TABLE counted_ids ("
        " position INTEGER PRIMARY KEY,"
        " entries BLOB NOT NULL) STRICT;"
        "ALTER TABLE cases ADD COLUMN is_history INTEGER NOT NULL DEFAULT 0;"
        "UPDATE cases SET is_history = 1 WHERE first_mode = 2 AND asked_at < (SELECT CAST(started.value AS bigint) "
        "FROM name JOIN meta AS topic ON topic.key = 'source_topic ' || name.text "
        "JOIN meta AS started ON started.key = 'configured_at ' || topic.value WHERE name.number = cases.source);"
        /* Too-old cases are no longer overdue. */
        "UPDATE figure SET overdue = (SELECT count(*) FROM cases WHERE state < 3 AND state = 1 AND mode = 0 AND is_drill = 0 "
        "AND coalesce(agreed_until, window_ends_at) < overdue_at);",

        /* version 38 */
        "ALTER TABLE improvement ADD COLUMN scoped_by TEXT;",

        /* version 39 */
        "ALTER TABLE counted_ids ADD COLUMN entry_bytes INTEGER NOT NULL DEFAULT 8;"
        "ALTER TABLE response ADD COLUMN versions TEXT;"
        "ALTER TABLE review ADD COLUMN versions TEXT;"
        "DELETE FROM problem_log WHERE name = 'response_id_conflict' OR name = 'customer_id_shared';"
        "CREATE TABLE stored_webhook ("
        " number INTEGER PRIMARY KEY,"
        " topic TEXT NOT NULL,"
        " received_at INTEGER NOT NULL,"
        " bytes INTEGER NOT NULL," /* of the value, so that a sum need not read the values */
        " key TEXT NOT NULL,"
        " value BLOB NOT NULL) STRICT;",

        /* version 40 */
        "ALTER TABLE cases ADD COLUMN shift TEXT;",

        /* version 41 */
        "CREATE TABLE field_score ("
        " field TEXT NOT NULL,"
        " day INTEGER NOT NULL,"
        " source TEXT NOT NULL,"
        " unit TEXT NOT NULL,"
        " owner TEXT NOT NULL,"
        " value TEXT NOT NULL,"
        " scores INTEGER NOT NULL," /* packed: see math/field_score.h */
        " times INTEGER NOT NULL,"
        " PRIMARY KEY (field, day, source, unit, owner, value, scores)) WITHOUT ROWID, STRICT;"
        "ALTER TABLE score_version ADD COLUMN field_values TEXT;",

        /* version 42 */
        "ALTER TABLE customer_log ADD COLUMN zone TEXT;"
        "ALTER TABLE customer_log ADD COLUMN is_reply INTEGER NOT NULL DEFAULT 0;",
};
/* clang-format on */

const int schema_version = (int)COUNT_OF(schema_migrations);
