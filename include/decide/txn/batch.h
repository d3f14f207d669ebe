/* batch.h - a batch holds the inputs of one transaction, which arrived while the previous one was being committed,
 * and its results. The event loop creates and frees a batch, and lends it to the writer thread in between; they
 * never use it at the same time.
 * Owns:    its arena, a reference to the Config that classified its responses, and the memory of those responses. */
#pragma once

#include "math/score.h"
#include "math/tally.h"
#include "store/cases.h"
#include "store/dead_letters.h"
#include "store/offsets.h"
#include "store/responses.h"
#include "txn/case_result.h"
#include "txn/kept_response.h"
#include "txn/session.h"

/* A survey response on its way to the writer and back. */
typedef struct ResponseInput {
        KeptResponse kept;
        Config *classified_with; /* A reference to the classifier's Config if that differs from the batch's; otherwise NULL. */
        /* Each attempt overwrites the result. A rollback does not clear it, because a doubtful commit may have succeeded. */
        CaseResult result;
} ResponseInput;

/* An action by a person, or by an administrator on their behalf: first the request, then its result. */
typedef struct Act Act;
struct Act {
        EventKind kind; /* the event to record; only kinds that a person can cause */
        int64_t case_number;
        Text by;           /* the person in whose name the action is recorded */
        Text door, caller; /* The interface that recorded the action, and the caller's identity there. */
        Text key, channel, result, note;
        bool omits_channel, omits_result, omits_outcome; /* The request left the field out, so its value is the default. */
        Text to;       /* ASSIGN, REFER: the new assignee. If an ASSIGN has none ("not mine"), the next in line is chosen. */
        /* The sequence of the action to undo, or of the commitment concerned. 0 means the actor's last action, or
         * the only open commitment. */
        int64_t event;
        WallTime due;  /* PLAN, APPOINTMENT, COMMIT, REFER, RESCHEDULE: the due time */
        bool is_due_relative; /* `due` was given as a duration, so a repeat of the request has a later `due`. */
        Text details[DETAIL_MAX]; /* CORRECT: the new contact details as typed; an absent one is unchanged */
        int32_t minutes; /* ATTEMPT, CONTACT: the time spent; 0: not given */
        Outcome outcome;
        Text cause, reference, credit;
        double amount;
        bool has_amount, may_quote;
        bool is_customers; /* The customer is the actor: see act_by_customer(). */
        bool is_mark; /* Staff record what a customer's message means: see cases/mark.h. */
        bool has_meaning; /* CONTACT, MESSAGE: the form also said what the customer's reply to "Is it resolved?" meant. */
        int64_t checks;   /* NOTE: it only says that the outcome looks right, as of this event; see cases/outcome_check.h */
        bool is_by_former_owner; /* CONTACT: see former_owner_call_counts() */
        bool is_bulk; /* ASSIGN: part of a bulk reassignment, whose notifications are grouped */
        Text from;    /* With is_bulk: only this assignee's item `event` moves, and the case keeps its owner. */
        int32_t expected; /* the case's sequence as the actor last saw it; 0: not checked */
        int64_t unread_from; /* the first event that the actor's page or notification did not show; 0: unknown */
        WallTime at;                            /* when the action was done; unset: the same as told_at */
        WallTime told_at;                       /* when the action was reported; unset: now */
        CaseId case_id; /* Optional. For a Kafka record, this ID selects the case; otherwise the case must have this ID. */
        /* The Kafka record that the action came from, or NULL. If the action is refused, the record becomes a dead
         * letter. If record->reason is set, the record is unreadable. If record->row is set, a dead letter is being
         * replayed; only then is a caller waiting for the result. */
        const DeadLetterRow *record;
        const struct StaffComplaint *complaint; /* FLAGGED: the complaint that staff entered; see cases/manual_case.h */
        int64_t review; /* FLAGGED without a complaint: the review list entry that gets a case; see cases/review.h */
        /* A further action on the same case, never an UNDO. Either all actions of the chain are recorded, or none is
         * and the first one has the reason. */
        Act *next;
        void (*done)(void *userdata, Act *act); /* called on the event loop after the transaction */
        void *userdata;

        /* The remaining members are the result. Their strings are in the batch's arena. */
        bool is_done;
        bool is_put_off;    /* The action was not recorded, because the database is unavailable. */
        bool is_in_doubt;   /* With is_put_off: the commit's outcome is unknown, so it may be recorded after all. */
        bool is_repeated;   /* An action with the same key was recorded before. */
        bool is_outdated;   /* The case has changed since the actor saw it. */
        const char *reason; /* why the action was not recorded */
        const char *invalid, *problem; /* the invalid parameter, if any, and a translatable phrase about it */
        const char *warning; /* a translatable warning for the actor about a recorded action */
        const char *customer_warning; /* a second such warning, about what the customer expects */
        Case after;         /* the case after the action; its number is 0 if there is no such case */
        Text customer;      /* the case's customer, for display */
        int pauses_used;    /* If this attempt no longer pauses the escalation, the number of attempts that did; otherwise -1. */
        WallTime next_at;   /* when the escalation continues; unset: it does not */
        int32_t stands; /* UNDO: the remaining event that keeps the case contacted or closed; 0: none */
        Text stands_by; /* the author of the event `stands` */
        Text passed_to; /* the person who is notified because the action answers their request for help; empty: nobody */
        WallTime reached_before; /* case_reached_at() before the action */
        bool has_reopened; /* A corrected address, a complaint or a review has reopened the case. */
        bool is_first_contact;
        Span contact_took; /* with is_first_contact: the time from the survey response to the contact */
};

/* Marks the action as the customer's own, made on their page or by mail. */
static inline void act_by_customer(Act *act)
{
        act->is_customers = true;
        act->by = TEXT(AUTHOR_CUSTOMER);
        act->door = TEXT("customer");
}

/* Returns the action's warnings, translated and joined; absent if there is none. */
Text act_warnings(const Act *act, const Language *language, Arena *arena);

enum { UNDO_MINUTES = 10 /* how long the actor can undo an action; later only an administrator can */ };

/* A function to run on a database thread: on the writer after the batch's transaction, or on a reader. Only for the
 * writer may `run` be NULL; then just `done` is called. */
typedef struct Call {
        void (*run)(void *userdata, Session *session, WallTime now);
        void (*done)(void *userdata); /* called on the event loop when the batch has returned */
        void *userdata;
} Call;

/* A request to continue a partition at another offset. Any skipped offsets are recorded as a gap. */
typedef struct PartitionMove {
        OffsetRow from; /* the stored offset; its topic is in the batch's arena */
        int64_t to;
        GapWhy why;  /* the reason for the gap, if offsets are skipped */
        Text notice; /* the detail of the problem records_expired; absent: none */
} PartitionMove;

#define DRILL_KEY "closedloop-drill/" /* the prefix of the Kafka key of a drill's record */

typedef enum InputKind {
        /* the result of a delivery attempt */
        INPUT_RESULT,
        INPUT_RESPONSE,
        INPUT_DEAD,   /* a record to store as a dead letter */
        INPUT_DRILL,  /* a drill's record; it also uses the member `dead` */
        INPUT_LETTER, /* a dead letter was written to the dead-letter topic, or has failed for good */
        INPUT_PLACE,  /* a partition continues at another offset */
        INPUT_NOTICE, /* a notification for the operators */
        INPUT_ACT,
        INPUT_CALL,
} InputKind;

typedef struct Input {
        InputKind kind;
        union {
                Delivery *sent; /* The event loop still owns the delivery; the writer only reads its result. */
                ResponseInput response;
                DeadLetterRow dead; /* Its strings are in the batch's arena. The writer assigns the row number. */
                struct {
                        int64_t row;
                        DeadLetterState state;
                } letter;
                PartitionMove place;
                Text notice; /* in the batch's arena */
                Act *act;
                Call call;
        };
} Input;

typedef struct MessageKey {
        int64_t row;
        int32_t epoch, rung, occurrence;
        Text recipient;
} MessageKey;

/* Identifies deliveries that a transaction has dropped while they were queued on the event loop, and that must not
 * be sent. These are either a case's deliveries up to the row `up_to`, or the copies of an accepted message on the
 * recipient's other channels. */
typedef struct Withdrawal {
        int64_t case_number;
        int64_t up_to;
        MessageKey accepted; /* the accepted message; all zeros: the withdrawal covers the whole case */
        bool is_all;         /* If false, messages for which outlasts_contact() holds are still sent. */
} Withdrawal;

typedef struct OffsetMove {
        OffsetRow to;
        int64_t from;
} OffsetMove;

/* A list with one entry for each case that was opened for a partial response after its wait. */
typedef struct Settled {
        const struct Settled *next;
        const Rule *rule;
} Settled;

/* What a batch has done, for metrics and the log. */
typedef struct BatchCounts {
        int64_t opened, joined, reopened, repeated, anonymous, too_old;
        int64_t rungs[MESSAGE_MAX];
        int64_t rung_late_us; /* the longest delay of an escalation step */
        int64_t dead;
        int64_t dead_dropped; /* dead letters whose only copy was deleted because of the size limit */
        /* The remaining members are not counters, and are lost if the attempt to commit fails. */
        Text drill_key;   /* If set, a drill's response must be written to Kafka with this key. */
        Text drill_fault; /* why a drill has failed; absent: none has */
        const Settled *settled;
        struct CaseLogLine *first_line, *last_line; /* see cases/case_log.h */
        EventStamp last_event;
        Text taken_over;   /* the name of an instance that was declared dead, and whose work was taken over */
        bool has_rejoined; /* This instance had been declared dead, and has rejoined the cluster. */
} BatchCounts;

/* Work that only one of the instances may do at a time. */
typedef enum Duty {
        DUTY_MAILBOX,
        DUTY_TELEGRAM,
        DUTY_EVENTS,
        DUTY_DEAD_LETTERS,
        DUTY_ABSENCES,
        DUTY_AUDIT,
        DUTY_POLLS,
        DUTY_WEBHOOKS,
        DUTY_MAX,
} Duty;

const char *duty_text(Duty duty); /* Returns the name of the duty's lease. */

/* The state that this instance publishes to the cluster. */
typedef struct Presence {
        Text config, state; /* see InstanceRow */
        unsigned duties;    /* a bit for each Duty for which the instance applies */
        bool is_stopping;   /* The instance sends no more notifications. */
        bool is_leaving;    /* The other instances may take over its unfinished work now. */
} Presence;

/* This instance's lease, and the duties that it was granted. */
typedef struct Tenure {
        MonoTime until;  /* the time, by clock_boot(), at which sending and duties stop unless the lease is renewed */
        unsigned duties; /* a bit for each Duty */
} Tenure;

/* The results of a batch, which the engine fills in. */
typedef struct BatchResult {
        Tenure tenure;
        int error; /* 0, or the store's error, in which case the batch has had no effect */
        Text error_text;
        /* With -ESTALE: the configuration to which the cluster has switched; NULL if the error has another cause. */
        const Config *in_force;
        /* The value of store_doubt() if a failed COMMIT may have succeeded, or else 0. The batch is retried anyway,
         * and this value keeps the retry from applying anything twice. */
        int64_t doubt;
        BatchCounts figures_in_doubt;
        /* The calls were run. They run even if the transaction failed, because they only read or report their own
         * errors. */
        bool calls_ran;
        /* The value of store_failure(). If it is not 0, the process must exit even if this batch was committed. */
        int store_failure;
        bool is_low;       /* The disk is so full that consumption must pause. */
        Delivery *deliveries;   /* to be sent now, in order */
        size_t delivery_count;
        int64_t delivery_bytes;
        Withdrawal *withdrawals; /* Apply these before sending any delivery. */
        size_t withdrawal_count, withdrawal_capacity;
        /* All deliveries queued on the event loop must return to the database, because another instance may have
         * sent them. */
        bool recalls;
        bool has_forgotten;     /* A customer was erased. Queued lists and thank-you requests may name them, and must be rebuilt. */
        DeadLetterRow *letters; /* dead letters to write to the dead-letter topic */
        size_t letter_count;
        bool is_backlog_read; /* The backlog of a downtime is no longer awaited. */
        DoubtNews clock_news;
        Doubt clock;        /* the clock guard's current state */
        int64_t cases_held; /* the number of cases whose escalation waits until the clock is trusted; -1: not counted */
        WallTime wake_at;   /* when something is due next */
        bool has_more;      /* More work was due than fits one transaction, so the next must follow at once. */
        BatchCounts figures;
        bool holds_up; /* This transaction kept other instances waiting, so the next batch should be smaller. */
        Span commit_took;
} BatchResult;

typedef struct Batch Batch;
struct Batch {
        Arena *arena;
        Config *config;
        WallTime now;         /* sampled once, when the writer starts the batch */
        MonoTime boot;        /* the time since boot, sampled with `now`; 0 disables the clock guard */
        int64_t boot_id;      /* identifies the machine's current boot; 0: unknown */
        bool is_synchronised; /* The kernel reports that the clock is synchronised. */
        OffsetMove *moves;
        size_t move_count, move_capacity;
        TallySet tallies; /* the tallies of the records that `moves` covers and that are not among the inputs */
        ScoreList scores; /* the scores of all responses that `moves` covers */
        bool is_behind;   /* Kafka may still have unread records from yesterday or, after a downtime, any at all. */
        int64_t backlog_responses; /* after a downtime: the number of responses that `moves` covers */
        int64_t published; /* the last event that was published to Kafka; 0: no progress */
        Input *inputs;
        size_t input_count, input_capacity;
        size_t answer_count;
        size_t deliveries_wanted; /* the most deliveries that the batch may hand to the event loop */
        int64_t bytes_wanted;  /* the most bytes that deliveries loaded from the database may take */
        bool wants_poll;  /* Query the database for due work. */
        bool wants_probe; /* Query for due work, and also check the database and its disk. */
        bool is_played; /* The batch is simulated, so messages, trails and actions omit the text that only people would read. */
        bool is_urgent; /* The batch has only actions and calls, which overtake a failed batch. It runs no timed work. */
        Presence presence;
        BatchResult result;
};

Batch *batch_new(const Config *config);
Batch *batch_free(Batch *batch);
DEFINE_CLEANUP(Batch, batch_free)

Input *batch_add(Batch *batch, InputKind kind);
/* Returns whether the input comes from a Kafka record that the batch's offsets cover, so that both are committed or
 * discarded together. That is not so for a replayed dead letter or a record that is read a second time. */
bool input_is_of_log(const Input *input);
/* Truncates the batch to its first `count` inputs. */
void batch_cut(Batch *batch, size_t count);
/* Switches the batch to another configuration. Responses that are still in the batch keep a reference to the
 * configuration that classified them. */
void batch_reconfigure(Batch *batch, const Config *config);
/* Returns whether the batch has Kafka progress to store: offsets, their counts, or published events. */
bool batch_has_moved(const Batch *batch);
bool batch_is_empty(const Batch *batch);
size_t batch_room(const Batch *batch); /* Returns how many more deliveries the batch may hand out. */
void batch_withdraw(Batch *batch, Withdrawal withdrawal);
/* Returns whether one of the batch's withdrawals covers the delivery or, for a list, an entry that it shows. */
bool batch_withdraws(const Batch *batch, const Delivery *d);
/* Refuses the action by setting act->reason. Returns 0, because a refusal is not an error. */
int act_refuse(const Batch *batch, Act *act, const char *format, ...) PRINTF_LIKE(3, 4);

/* Refuses the action because one parameter is invalid. Returns 0. */
static inline int act_reject(Act *act, const char *parameter, const char *problem)
{
        act->invalid = parameter;
        act->reason = act->problem = problem;
        return 0;
}
