/* internal.h - private to daemon/storage/store and its tests: the parts of a store, and the SQL that several entities share. */
#pragma once

#include "case/delivery.h"
#include "db/prefetch.h"
#include "store/counts.h"
#include "store/stored_values.h"

typedef struct Counters Counters;   /* counts.c */
typedef struct NameCache NameCache; /* numbered.c */

/* store_new() sets all members, and they never change. */
struct Store {
        Db *db;
        Counters *counters;
        NameCache *numbered;
};

/* Creates a store that is not yet connected. For a reader, `writer` is the store that it belongs to; otherwise it is
 * NULL. */
Store *store_new(const Driver *driver, const Store *writer);

extern const Table store_tables[]; /* cases first; the last one has no name */
extern const Codec name_codec;     /* a Text that is stored as its number in the table `name` */
extern const Codec policy_codec, steps_codec, follow_ups_codec, has_tasks_codec, deadlines_codec, resolutions_codec,
        shift_codec, event_codec;
extern const Codec outcome_codec; /* reads an Outcome; OUTCOME_MAX: none */

/* ---- SQL ---- */

/* V_LIMIT() binds the "LIMIT ?" of a list for display, capped at STORE_LIST_MAX. V_PAGE() binds PAGED. */
#define LIMIT_OF(limit) ((limit) > 0 ? MIN_OF((size_t)(limit), (size_t)STORE_LIST_MAX) : (size_t)STORE_LIST_MAX)
#define V_LIMIT(limit) V_INTEGER(LIMIT_OF(limit))
#define V_PAGE(page) V_INTEGER((page).limit > 0 ? (int64_t)(page).limit : -1), V_INTEGER((page).skip)

#define NEWEST_FIRST " ORDER BY " NOT_BY("number") " DESC"
/* The SQL form of customer_key() in values/customer_id.h. Indexes are built on this text, so changing it takes a
 * migration. */
#define CUSTOMER_KEY(id) "(CASE WHEN " id " LIKE '%_@_%' THEN lower(" id IN_PGSQL(" COLLATE \"C\"") ") ELSE " id " END)"
#define CUSTOMER_INDEXED(id) IN_PGSQL("left(") CUSTOMER_KEY(id) IN_PGSQL(", 512)") /* see INDEXED() */
#define SAME_CUSTOMER(a, b) CUSTOMER_KEY(a) " = " CUSTOMER_KEY(b)
#define THEIRS(mark)                                            \
        "customer IS NOT NULL AND " SAME_CUSTOMER("customer", mark) \
        " AND " CUSTOMER_INDEXED("customer") " = " CUSTOMER_INDEXED(mark)
#define THEIR_NEWEST(customer, source)                                  \
        " FROM cases WHERE " THEIRS(customer)                           \
                EITHER(" AND source = " source " ORDER BY number DESC", \
                       " AND source BETWEEN " source " AND " source " ORDER BY source DESC, number DESC")
#define THEIR_NUMBERS(customer, source, limit) AMONG("SELECT number" THEIR_NEWEST(customer, source) " LIMIT " limit)
/* Always true. Only a statement that says so can use the index case_list, which would otherwise attract worse plans. */
#define IN_CASE_LIST "severity >= 0"
/* Live cases in these states, through case_list. PostgreSQL must not see the states, or it might take case_not_closed. */
#define LIVE_IN(states) IN_CASE_LIST " AND mode = " N_MODE_LIVE \
        " AND state" EITHER(" IN (" states ")", " = ANY ((SELECT ARRAY[" states "])::bigint[])")
#define CALL_BY "coalesce(agreed_until, window_ends_at)" /* case_call_by() */
#define FIRST_RESPONSE "(SELECT fields FROM response WHERE case_number = cases.number ORDER BY number LIMIT 1)"
/* A case's value, or NULL if an erasure by a release up to 0.6.0 has left the case no part of it. See ValueMark. */
#define UNLESS_REPEATED(value)                                                                            \
        "CASE WHEN (erased_loss_at IS NULL OR outcome = 'lost') "                                         \
        "AND (coalesce(value_repeats, 0) IN (" N_MARK_NONE ", " N_MARK_AT_RISK ") OR erasure_value > 0) " \
        "THEN " value " END"
/* IS_LOSS_EVENT matches a closing or an amendment with the outcome "lost". It is the condition of the index
 * case_event_loss. */
#define IS_LOSS_EVENT "(kind = " N_EVENT_CLOSE " OR kind = " N_EVENT_AMEND ") AND " HAS_OUTCOME("lost")
#define HAS_OUTCOME(outcome) "detail LIKE '%\"outcome\":\"" outcome "\"%'"
/* SINCE_RECOVERY selects a case's events that record a loss since its last recovery. Undone events do not count. */
#define IS_NOT_UNDONE                                                                        \
        "NOT EXISTS (SELECT 1 FROM case_event AS u WHERE u.case_number = cases.number "      \
        "AND u.sequence > case_event.sequence AND " NOT_BY("u.kind") " = " N_EVENT_UNDO      \
        " AND CAST(" MEMBER("u.detail", "undoes") " AS bigint) = case_event.sequence)"
#define OUTCOME_EVENTS " FROM case_event WHERE case_number = cases.number " \
        "AND " NOT_BY("kind") " IN (" N_EVENT_CLOSE ", " N_EVENT_AMEND ") AND " IS_NOT_UNDONE " AND "
#define LAST_RECOVERY "(SELECT coalesce(max(sequence), 0)" OUTCOME_EVENTS "(" HAS_OUTCOME("recovered") " OR " HAS_OUTCOME("partly") "))"
#define SINCE_RECOVERY OUTCOME_EVENTS HAS_OUTCOME("lost") " AND sequence > " LAST_RECOVERY
/* Reopening has cleared the columns of a loss, so its amount comes from the latest event that set one, or from the closing. */
#define MAY_BE_REOPENED "epoch > 1 AND resolutions IS NOT NULL"
#define LOST_AMOUNT                                                                                               \
        "(SELECT CAST(" MEMBER("detail", "amount") " AS double precision)" SINCE_RECOVERY " AND (" NOT_BY("kind") \
        " = " N_EVENT_CLOSE " OR " MEMBER("detail", "amount") " IS NOT NULL) ORDER BY sequence DESC LIMIT 1)"
/* The columns of a Fact that revenue_case_of() reads, in two parts: those that a whole Fact has in this form too, and the rest.
 * For a case that was neither lost nor reopened, the index case_group has all that they need. The keys of that index come
 * first, where PostgreSQL's sort finds them at a fixed offset. */
#define VALUE_COLUMNS                                                                                                   \
        { OF(Fact, number) }, { OF(Fact, revenue_group) }, { OF(Fact, asked_at) }, { OF(Fact, account) }, { OF(Fact, owner) }, \
        { CODED(outcome_codec, "outcome", Fact, outcome) },                                                             \
        { AS(MOSTLY_ZERO("customer_view"), Fact, customer_view), .end = CUSTOMER_VIEW_MAX },                            \
        { OF(Fact, value) }, { OF(Fact, amount) }, { OF(Fact, forgotten_at) }, { OF(Fact, erasure_value) },             \
        { AS(MOSTLY_ZERO("value_repeats"), Fact, mark), .end = MARK_MAX },                                              \
        { AS("CASE WHEN outcome = 'lost' OR (" MAY_BE_REOPENED ") THEN (SELECT at" SINCE_RECOVERY " ORDER BY sequence LIMIT 1) END", Fact, lost_at) }, \
        { AS("CASE WHEN " MAY_BE_REOPENED " THEN " LOST_AMOUNT " END", Fact, lost_amount) }
#define REVENUE_COLUMNS                                                                                          \
        VALUE_COLUMNS, { AS("CASE WHEN outcome = 'lost' THEN closed_at END", Fact, closed_at) },                 \
        { AS("CASE WHEN epoch > 1 THEN contacted_at END", Fact, contacted_at) },                                 \
        { CODED(resolutions_codec, "CASE WHEN epoch > 1 THEN resolutions END", Fact, resolutions) }
#define IS_HISTORY "first_mode = " N_MODE_TOO_OLD " AND is_history = 1" /* see store_case_mark_history() */
#define IS_FACT "is_drill = 0 AND first_mode <> " N_MODE_UNIT
/* Reads `what` from the delivery that asked the customer "Is it resolved?". Among those of the case `number` whose
 * event's sequence satisfies `which`, it takes an accepted one, or else the last. */
#define OF_QUESTION(what, number, which)                                         \
        "(SELECT " what " FROM delivery AS q WHERE q.case_number = " number      \
        " AND q.message = " N_MESSAGE_CUSTOMER_RESOLVED " AND q.sequence " which \
        " ORDER BY q.state = " N_DELIVERY_ACCEPTED " DESC, q.number DESC LIMIT 1)"
/* Computes a QuestionState. In a closed case, tasks are commitments, or the doubt about the outcome that a declined
 * one has left. */
#define QUESTION(number, which, has_tasks)                                                              \
        "coalesce(" OF_QUESTION("CASE WHEN q.state = " N_DELIVERY_ACCEPTED " THEN " N_QUESTION_ASKED    \
                                " WHEN " has_tasks " THEN " N_QUESTION_COMMITMENT                       \
                                " WHEN q." IS_PENDING " THEN " N_QUESTION_PENDING                       \
                                " WHEN q.obstacle > 0 THEN q.obstacle ELSE " N_QUESTION_NOT_SENT " END", \
                                number, which)                                                          \
        ", CASE WHEN " has_tasks " THEN " N_QUESTION_COMMITMENT " ELSE " N_QUESTION_OFF " END)"
/* The channels with pending deliveries. It skips from name to name in the index, so it costs one look-up per
 * channel, however many messages wait. */
#define PENDING_CHANNELS                                                                                             \
        "WITH RECURSIVE pending (text) AS (SELECT min(channel) FROM delivery WHERE " IS_PENDING " UNION ALL SELECT " \
        "(SELECT min(channel) FROM delivery WHERE " IS_PENDING " AND channel > text) FROM pending "                  \
        "WHERE text IS NOT NULL) "

extern Statement SQL_CASE_ADD, SQL_CASE_LAST, SQL_CASE_NEXT, SQL_DEAD_LETTER_TRIM, SQL_DELIVERY_LAST,
        SQL_DELIVERY_STATE, SQL_ENTRIES_OF_CASE, SQL_META_GET, SQL_TABLES;

/* ---- numbered.c ---- */

NameCache *name_cache_new(void);
NameCache *name_cache_free(NameCache *cache);

/* Finds the number of a name in the table `name`; an absent name has the number 0. Returns -ENOENT if it is unknown. */
int number_of_name(Store *store, Text name, int64_t *ret) MUST_CHECK;
int number_for_name(Store *store, Text name, int64_t *ret) MUST_CHECK; /* Like number_of_name(), but adds an unknown name. */
int policy_add(Store *store, const Policy *policy, WallTime now) MUST_CHECK;

/* Empties the cache of names and policies. */
void numbered_forget(Store *store);
void numbered_doubt(Store *store); /* Marks the cache as possibly incomplete, because another instance has written. */

/* ---- counts.c ---- */

Counters *counters_new(Db *db); /* release with free() */
int counters_load(Store *store) MUST_CHECK;
int counters_refresh_overdue(Store *store, WallTime now) MUST_CHECK; /* updates the overdue count; if shared, in the next transaction */
const StoreCounts *counters_get(const Store *store);

/* The counters are committed and rolled back with the transaction. */
int counters_begin_shared(Store *store) MUST_CHECK;
int counters_save(Store *store) MUST_CHECK;
void counters_committed(Store *store);
void counters_rolled_back(Store *store);

void counters_add_case(Store *store, int64_t by, const Case *c);
void counters_add_delivery(Store *store, int64_t by, DeliveryState state);
void counters_add_dead_letters(Store *store, int64_t count, int64_t bytes);

/* ---- retention.c ---- */

/* A kind of row that is about a customer, but belongs to no case. Each table with a PERSONAL column needs an entry
 * in retention.c, which drives export, erasure and retention; tests/unit/test_schema.c checks this. */
typedef struct Beside {
        const char *what;
        const Statement *find, *forget; /* ?1 is the customer. `forget` is NULL if only the case links the rows to the customer. */
        const Statement *age;          /* Erases old rows. ?1 is the source, ?2 the cut-off time, and ?3 the limit. */
        Erasure erasure;          /* The retention period that applies; ERASURE_NONE if the rows never expire. */
} Beside;
extern const Beside store_besides[]; /* the last one has no `what` */
