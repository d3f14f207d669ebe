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

/* What can become of an audited response, in the order in which the report lists the outcomes. */
#define AUDIT_OUTCOMES(X) \
        X(SATISFIED, "satisfied") \
        X(UNCLASSIFIED, "unclassified") /* the response has no score that the rules use */ \
        X(UNREADABLE, "unreadable") \
        X(IGNORED, "ignored") /* tombstones, drills, and records that the source ignores */ \
        X(BEFORE_START, "before_start") \
        X(RULE_CHANGED, "rule_changed") /* only rules that were introduced later flag the response */ \
        X(ERASED, "erased") \
        X(ANONYMOUS, "anonymous") \
        X(DUPLICATE, "duplicate") \
        X(UPDATED, "updated") /* a later record replaced or withdrew the response */ \
        X(TOO_OLD, "too_old") \
        X(SHADOW, "shadow") \
        X(CONTROL, "control") \
        X(JOINED, "joined") \
        X(HELD, "held") /* settling, queued, silenced, or waiting for working hours */ \
        X(CLOSED, "closed") /* the case ended before anybody had to be notified */ \
        X(NOTIFIED, "notified") \
        X(DISMISSED, "dismissed") \
        X(MISSING, "missing")
#define AUDIT_OUTCOME_ID(id, name) AUDIT_##id,
typedef enum AuditOutcome { AUDIT_OUTCOMES(AUDIT_OUTCOME_ID) AUDIT_OUTCOME_MAX } AuditOutcome;

/* Why a flagged response is missing. The numbers are stored in the database. */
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

/* A sign is an outcome of a record that suggests a fault if it is frequent; see shares.c. The numbers are stored in
 * the database. */
typedef enum AuditSign {
        SIGN_TOO_OLD,
        SIGN_ANONYMOUS,
        SIGN_DUPLICATE,
        SIGN_ONE_CASE,
        SIGN_ALL_FLAGGED,
        SIGN_LOST, /* dissatisfied, and unclassified or unreadable */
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
        SIGN_VOLUME = 30, /* low volume; only a bit in AuditRow.dismissed, set for the check in volume.c */
} AuditSign;

/* A JSON path that seems to hold a score, detected without the source's mapping. */
typedef struct ScoreGuess {
        Path path;
        int64_t min, max;
        const char *labels; /* the scale's labels, a static string as in ScoreChoice; NULL for a numeric score */
        bool is_overall;    /* the field's name suggests an NPS or CSAT score */
} ScoreGuess;

typedef struct ScoreGuesses {
        ScoreGuess *items;
        size_t count;
} ScoreGuesses;

/* Detects scores in a sample of JSON responses. The caller supplies it, because detection belongs to a higher layer. */
typedef ScoreGuesses (*ScoreDetector)(const Text *responses, size_t count, Arena *arena);

typedef struct AuditItem {
        Place place;
        KeptResponse answer; /* the classified response; answer.memory is NULL if no database lookup is needed */
        /* `unchecked` is the outcome before the database lookup, in which every flagged response is AUDIT_MISSING. */
        AuditOutcome outcome, unchecked;
        AuditReason reason;
        int64_t case_number;
        bool is_in_large_case;
        bool has_other_content; /* the content differs from the stored response with the same ID */
        bool is_newly_flagged;  /* flagged only by rules that are newer than the last complete audit */

        /* Input for the statistics in shares.c. */
        Text json;
        Text fault; /* why the record is unreadable */
        bool is_drill;
        bool is_exempt; /* left out of the statistics: historical, a copy, a partial response, or dismissed */
        bool is_resent; /* the item is exempt only because it is a duplicate */
        bool is_dissatisfied;
        AuditSign sign; /* the sign that a dissatisfied response shows, or SIGN_MAX for none */
        /* A hash that groups similar responses. It covers the fields that caused the sign, such as the survey's
         * name, or without a sign the fields that shadow routes read. */
        uint16_t kind;
        Text cause;

        enum { FINDING_KEEP, FINDING_ADD, FINDING_REMOVE } change;
} AuditItem;

typedef struct AuditBatch {
        Arena *arena;
        AuditItem *items;
        size_t count, capacity;
        int64_t end_offset; /* input: the offset after the last record that the audit will read in this partition */
        int64_t read_to;   /* the sum of the topic's stored offsets: shows whether the daemon makes progress */
        bool has_unread;   /* the daemon has not yet read some of the batch's flagged responses */
        bool needs_writer; /* audit_store() has something to do */
} AuditBatch;

/* Which records are audited. */
typedef struct AuditScope {
        /* The start of the period. If it is set, responses from before the source's start count as missing. If it is
         * unset, the period is the last day plus whatever earlier audits left open. */
        WallTime since;
        WallTime at_least_since; /* if set, the default period reaches back at least to this time */
        /* The default period begins no earlier than when the source was configured, which is when its rule history
         * begins. */
        bool is_nightly;
} AuditScope;

typedef struct RulePeriod RulePeriod;
typedef struct AuditOpinion AuditOpinion;
typedef struct AuditPaths AuditPaths;
typedef struct AuditShares AuditShares;

typedef struct Audit {
        /* Set by the caller. */
        Arena *arena;
        const Config *config;
        const Source *source;
        ScoreDetector detect_scores;
        AuditScope scope;
        bool repairs; /* repair mode: audit_store() queues alerts again, and records no findings */

        /* Set by audit_open(). */
        WallTime since, began_at, source_start;
        AuditRow state;
        RulePeriod *periods;
        size_t period_count;
        /* The times of the last change within the period to any setting, and to the source's mapping. */
        WallTime configured_since, mapped_since;
        int64_t expired_unread;
        OffsetMark *arrivals; /* the period includes the records from these offsets on, whatever their timestamps */
        size_t arrival_count;
        AuditOffset *dismissed;
        int dismissed_count;
        AuditOpinion *opinion;
        AuditPaths *paths;

        /* Set by audit_count(). */
        int64_t outcomes[AUDIT_OUTCOME_MAX];
        WallTime oldest_undecided, newest_response;
        AuditShares *shares;
        AuditOffset *offsets; /* the audit's progress in each partition read so far */
        size_t offset_count, offset_capacity;
        int64_t first_offset; /* the first audited offset of the current partition */
        struct {
                int64_t newly; /* how many AUDIT_RULE_CHANGED responses have is_newly_flagged */
                WallTime oldest;
        } rule_changed;

        /* Set by audit_finish(). */
        Text warning;
        Text mention, hints[NOTICE_MAX]; /* the text of all hints joined, and the same text split by notice */
        /* Describes the open cases with no notification in their first week (audit/consistency.h). Set by
         * audit_open(). */
        Text unnotified;
        int64_t open_findings; /* the source's open findings, including those about records that this audit did not read */
        bool has_new_findings, has_new_warning;
} Audit;

/* account.c
 * Determines the audited period and loads the source's audit state. */
int audit_open(Audit *a, Session *session, WallTime now) MUST_CHECK;
/* Reloads the rule history. Call it between two batches, after replacing a->config and a->source. The source must
 * keep its topic. */
int audit_rule_history_reload(Audit *a, Session *session) MUST_CHECK;
/* Classifies one response and adds it to the batch. */
void audit_add(const Audit *a, AuditBatch *batch, Classifier *classifier, const Place *place, Text json, WallTime now);
/* Adds an item whose outcome is known without classifying it, such as a drill or an undecodable record. */
AuditItem *audit_add_with_outcome(AuditBatch *batch, const Place *place, AuditOutcome outcome);
/* Looks up the batch's responses in the database and sets their outcomes. It may be called again for the same batch. */
int audit_check(const Audit *a, AuditBatch *batch, Session *session) MUST_CHECK;
/* Adds a checked batch to the audit's totals. */
void audit_count(Audit *a, const AuditBatch *batch);
void audit_batch_clear(AuditBatch *batch);
/* Returns whether a repair must pass the response to the engine again, because it is missing or may update a missing
 * one. */
bool audit_needs_replay(const Audit *a, const AuditItem *item);

/* findings.c
 * Adds and removes the batch's findings in one transaction. In repair mode, it queues the lost alerts again instead. */
int audit_store(const Audit *a, const AuditBatch *batch, Session *session, WallTime now) MUST_CHECK;
/* Stores the audit's result, warnings and hints. `error` says why the audit is incomplete, and is absent if it is
 * complete. */
int audit_finish(Audit *a, Text error, Session *session, WallTime now) MUST_CHECK;
/* Dismisses the findings, problems and hints of a source. If `source` is absent, it dismisses those of all sources
 * and the delivery problems, and enables all disabled addresses again. Returns how many were dismissed. */
int audit_dismiss(Session *session, Text source, WallTime now) MUST_CHECK;
/* The meta key that lists the channels whose warning about HTML responses was dismissed. Each name is between line
 * feeds. */
#define HTML_ACCEPTED_KEY "html_accepted"
bool audit_html_warning_is_dismissed(Text accepted, Text channel, Arena *scratch);
/* Returns whether the row's source was removed and no other source reads its topic, unless that was dismissed. */
bool audit_source_is_removed(const AuditRow *row, const Config *config);
Text audit_missing_text(const OpenFindings *open, Arena *arena); /* Returns a text such as "3 flagged responses since ...". */

/* arrivals.c: stores the partitions' end offsets and the daily record counts. The writer calls this about hourly.
 * The marks of one topic must be adjacent. */
int audit_record_arrivals(Session *session, const OffsetMark *marks, size_t count) MUST_CHECK;

/* history.c: adds the current configuration to the rule history. The writer calls this whenever a configuration
 * takes effect. */
int audit_record_config(Session *session, WallTime now) MUST_CHECK;
