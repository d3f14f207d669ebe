/* audit.h - accounts for the responses of one source by comparing them with the database. It knows nothing of Kafka: the
 * caller supplies the records, in batches of one partition in offset order.
 *
 *     audit_open()   then for each batch:  audit_add() ...  audit_check()  audit_store()  audit_count()   audit_finish()
 *       reader                              any thread       reader         writer        any thread       writer
 *
 * Owns:    an audit lives in the caller's arena; a batch owns the responses of its items until audit_batch_clear().
 * Errors:  those of the store.
 * Called:  by one thread at a time. */
#pragma once

#include "base/notice.h"
#include "classify/classifier.h"
#include "store/audit.h"

/* In the order of the report. */
#define AUDIT_OUTCOMES(X) \
        X(SATISFIED, "satisfied") \
        X(UNCLASSIFIED, "unclassified") /* it has no score that the rules use */ \
        X(UNREADABLE, "unreadable") \
        X(IGNORED, "ignored") /* tombstones, drills, and what its source leaves out */ \
        X(BEFORE_START, "before_start") \
        X(RULE_CHANGED, "rule_changed") /* only later rules flag it */ \
        X(ERASED, "erased") \
        X(ANONYMOUS, "anonymous") \
        X(DUPLICATE, "duplicate") \
        X(UPDATED, "updated") /* a later record replaced or withdrew it */ \
        X(TOO_OLD, "too_old") \
        X(SHADOW, "shadow") \
        X(CONTROL, "control") \
        X(JOINED, "joined") \
        X(HELD, "held") /* settling, queued, silenced, or waiting for working hours */ \
        X(CLOSED, "closed") /* its case ended before anybody had to be notified */ \
        X(NOTIFIED, "notified") \
        X(DISMISSED, "dismissed") \
        X(MISSING, "missing")
#define AUDIT_OUTCOME_ID(id, name) AUDIT_##id,
typedef enum AuditOutcome { AUDIT_OUTCOMES(AUDIT_OUTCOME_ID) AUDIT_OUTCOME_MAX } AuditOutcome;

/* Why a response is missing. Stored. */
typedef enum AuditReason {
        MISSING_NOT_PROCESSED,
        MISSING_SKIPPED,
        MISSING_BEFORE_START,
        MISSING_UNREAD,
        MISSING_DEAD_LETTER,
        MISSING_SOURCE_CHANGED,
        MISSING_ID_CONFLICT,
        MISSING_UNDELIVERED,
        MISSING_NO_PERSON,
        MISSING_ID_REUSED,
        MISSING_REASON_MAX,
} AuditReason;

/* Ways for a record to end that are suspect if they are frequent; see shares.c. Stored. */
typedef enum AuditSign {
        SIGN_TOO_OLD,
        SIGN_ANONYMOUS,
        SIGN_DUPLICATE,
        SIGN_ONE_CASE,
        SIGN_ALL_FLAGGED,
        SIGN_LOST, /* dissatisfied, and unclassified, unreadable, or anonymous despite contact details */
        SIGN_RULE_CHANGED,
        SIGN_UNCLASSIFIED,
        SIGN_UNREADABLE,
        SIGN_NO_RESPONSE,
        SIGN_IGNORED,
        SIGN_UNFLAGGED,
        SIGN_OTHER_SCORE,
        SIGN_OVERRIDDEN,
        SIGN_SHADOW,
        SIGN_CLOSED,
        SIGN_FEW_FLAGGED,
        SIGN_MAX,
        SIGN_VOLUME = 30, /* no share: see arrivals.c */
} AuditSign;

/* Where a score seems to be, found without the mapping. */
typedef struct ScoreGuess {
        Path path;
        int64_t min, max;
        const char *labels; /* static, as in ScoreChoice; NULL: it is a number */
        bool is_overall;    /* it is named as an NPS or CSAT */
} ScoreGuess;

typedef struct ScoreGuesses {
        ScoreGuess *items;
        size_t count;
} ScoreGuesses;

/* Supplied by the caller, because the detection belongs to a higher layer. */
typedef ScoreGuesses (*ScoreDetector)(const Text *responses, size_t count, Arena *arena);

typedef struct AuditItem {
        Place place;
        KeptResponse answer; /* no memory: the outcome is known without the database */
        AuditOutcome outcome, unchecked;
        AuditReason reason;
        int64_t case_number;
        bool is_in_large_case;
        bool has_other_content; /* than the stored response of its id */
        bool is_newly_flagged;  /* by rules that are newer than the last complete audit */

        /* for the shares */
        Text json;
        Text fault; /* why it is unreadable */
        bool is_drill;
        bool is_exempt; /* history, a copy, a part of a response, or dismissed */
        bool is_resent; /* exempt only as a duplicate */
        bool is_dissatisfied;
        AuditSign sign; /* of a dissatisfied one; SIGN_MAX: none */
        uint16_t kind;  /* a hash of what gave it the sign, such as its survey; without one, of what a shadow route would read */
        Text cause;

        enum { FINDING_KEEP, FINDING_ADD, FINDING_REMOVE } change;
} AuditItem;

typedef struct AuditBatch {
        Arena *arena;
        AuditItem *items;
        size_t count, capacity;
        int64_t end_offset; /* in: behind the last record of the partition that the audit will read */
        int64_t read_to;   /* the sum of the topic's stored offsets: shows whether the daemon makes progress */
        bool has_unread;   /* the daemon has not reached some of its flagged responses */
        bool needs_writer; /* audit_store() has something to do */
} AuditBatch;

/* Which records are audited. */
typedef struct AuditScope {
        /* Given: responses before the source's start count as missing. Unset: the last day, and what earlier audits left open. */
        WallTime since;
        WallTime at_least_since; /* extends that default */
        bool is_nightly;         /* limits it to the time since the source was configured, when its rule history begins */
} AuditScope;

typedef struct RulePeriod RulePeriod;
typedef struct AuditOpinion AuditOpinion;
typedef struct AuditPaths AuditPaths;
typedef struct AuditShares AuditShares;

typedef struct Audit {
        /* in */
        Arena *arena;
        const Config *config;
        const Source *source;
        ScoreDetector detect_scores;
        AuditScope scope;
        bool repairs; /* audit_store() queues alerts again, and records no findings */

        /* audit_open() */
        WallTime since, began_at, source_start;
        AuditRow state;
        RulePeriod *periods;
        size_t period_count;
        WallTime configured_since, mapped_since; /* the last change within the period: of any setting, of the mapping */
        int64_t expired_unread;
        OffsetMark *arrivals; /* the period includes the records from these offsets on, whatever their timestamps */
        size_t arrival_count;
        AuditOffset *dismissed;
        int dismissed_count;
        AuditOpinion *opinion;
        AuditPaths *paths;

        /* audit_count() */
        int64_t outcomes[AUDIT_OUTCOME_MAX];
        WallTime oldest_undecided, newest_response;
        AuditShares *shares;
        AuditOffset *offsets; /* of the partitions so far */
        size_t offset_count, offset_capacity;
        int64_t first_offset; /* of the last of them */
        struct {
                int64_t newly; /* flagged */
                WallTime oldest;
        } rule_changed;

        /* audit_finish() */
        Text warning;
        Text mention, hints[NOTICE_MAX]; /* the details of all hints; those of each kind */
        Text unnotified; /* see audit/consistency.h; from audit_open() */
        int64_t open_findings; /* also of records that it did not see */
        bool has_new_findings, has_new_warning;
} Audit;

/* account.c */
int audit_open(Audit *a, Session *session, WallTime now) MUST_CHECK;
/* Call it after replacing config and source, which must keep its topic, between two batches. */
int audit_reconfigure(Audit *a, Session *session) MUST_CHECK;
/* Classifies one response. Of a drill or an undecodable record, only the place and the outcome are given. */
void audit_add(const Audit *a, AuditBatch *batch, Classifier *classifier, const Place *place, Text json, WallTime now);
AuditItem *audit_add_known(AuditBatch *batch, const Place *place, AuditOutcome outcome);
int audit_check(const Audit *a, AuditBatch *batch, Session *session) MUST_CHECK; /* may be repeated */
void audit_count(Audit *a, const AuditBatch *batch);
void audit_batch_clear(AuditBatch *batch);
/* Must the response go through the engine to repair it, or one that it belongs with? */
bool audit_needs_replay(const Audit *a, const AuditItem *item);

/* findings.c */
int audit_store(const Audit *a, const AuditBatch *batch, Session *session, WallTime now) MUST_CHECK;
/* Records the result and its hints. error: why it is incomplete; absent: it is not. */
int audit_finish(Audit *a, Text error, Session *session, WallTime now) MUST_CHECK;
/* Accepts the findings, problems and hints of a source as they are; without a source, also those of deliveries.
 * Returns how many there were. */
int audit_dismiss(Session *session, Text source, WallTime now) MUST_CHECK;
/* The channels whose HTML answers were dismissed: each name between line feeds. */
#define HTML_ACCEPTED_KEY "html_accepted"
bool audit_html_is_accepted(Text accepted, Text channel, Arena *scratch);
bool audit_source_is_removed(const AuditRow *row, const Config *config); /* nothing reads its topic any more */
Text audit_missing_text(const OpenFindings *open, Arena *arena); /* "3 flagged responses since ..." */

/* arrivals.c: the writer calls this about hourly, with the marks of a topic next to each other. */
int audit_record_arrivals(Session *session, const OffsetMark *marks, size_t count) MUST_CHECK;

/* history.c: the writer calls this whenever a configuration takes effect. */
int audit_record_config(Session *session, WallTime now) MUST_CHECK;
