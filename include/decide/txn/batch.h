/* batch.h - what arrived while the last batch was being committed: the inputs of one turn, and what came of them.
 * Made and freed on the loop thread, lent to the turn thread in between; never both at once.
 * Owns:    its arena, a reference to the Config it was judged with, and the memory of its answers. */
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
        Config *classified_with; /* A reference, if that is no longer the batch's configuration; otherwise NULL. */
        /* Each attempt overwrites the result. A rollback does not clear it, because a doubtful commit may have succeeded. */
        CaseResult result;
} ResponseInput;

/* What a person did, or an administrator for them. */
typedef struct Act Act;
struct Act {
        EventKind kind; /* what a person can do */
        int64_t case_number;
        Text by;           /* whose act it is */
        Text door, caller; /* over which way it was told, and who told it there, as that way knows them */
        Text key, channel, result, note;
        bool omits_channel, omits_result, omits_outcome; /* the value is only the default */
        Text to;       /* ASSIGN, REFER; of ASSIGN absent: whoever is next ("not mine") */
        int64_t event; /* the act to undo, or the commitment that is meant; 0: their last one, the only one that is open */
        WallTime due;  /* PLAN, APPOINTMENT, COMMIT, REFER, RESCHEDULE: when it is to be */
        bool is_due_relative; /* it was given as a span, so a repeated request has a later one */
        Text details[DETAIL_MAX]; /* CORRECT: as typed; absent: stays */
        int32_t minutes; /* ATTEMPT, CONTACT: of work; 0: not said */
        Outcome outcome;
        Text cause, reference, credit;
        double amount;
        bool has_amount, may_quote;
        bool is_customers; /* see act_by_customer() */
        bool is_mark; /* see cases/mark.h */
        bool has_meaning; /* CONTACT, MESSAGE: the form has said what the customer's reply to the closing question meant */
        bool is_bulk; /* ASSIGN: one of several whose notifications are grouped */
        int32_t expected; /* the case's sequence, as whoever acts has seen it; 0: they do not say */
        int64_t unread_from; /* the first event that their page or notification has not shown; 0: they do not say */
        WallTime at;                            /* when it was done; unset: when it was told */
        WallTime told_at;                       /* unset: now */
        CaseId case_id; /* if set, it names the case of a Kafka record; any other act's case must have it */
        /* Read from there; nobody waits for what comes of it. If it is refused the record is set aside; reason given:
         * it cannot be read. row given: judged again from the dead letter, for somebody who does wait. NULL: none. */
        const DeadLetterRow *record;
        const struct StaffComplaint *complaint; /* FLAGGED: see cases/manual_case.h */
        int64_t review; /* FLAGGED, without a complaint: see cases/review.h */
        Act *next; /* a further action on the case: all are recorded, or none and this one has the reason; never an UNDO */
        void (*done)(void *userdata, Act *act); /* on the loop, once it is committed */
        void *userdata;

        /* out: in the batch's arena */
        bool is_done;
        bool is_put_off;    /* not done, because nothing can be stored now: nothing has changed ... */
        bool is_in_doubt;   /* ... unless the store does not know that yet */
        bool is_repeated;   /* the same key again */
        bool is_outdated;   /* the case is not as expected */
        const char *reason; /* not done: why */
        const char *invalid, *problem; /* the parameter that is to blame, if any, and a phrase about it */
        const char *warning; /* done, but the actor should know this; a phrase */
        const char *customer_warning; /* likewise, about what the customer expects */
        Case after;         /* the case as it stands; number 0: there is none */
        Text customer;      /* whom it is about */
        int pauses_used;    /* an attempt that does not pause any more: how many did; else -1 */
        WallTime next_at;   /* when the ladder goes on; unset: not */
        int32_t stands; /* UNDO that leaves the case settled: the event that settles it; 0: none */
        Text stands_by; /* whose that is */
        Text passed_to; /* if the action answers a request for help, who is notified; empty: nobody */
        WallTime reached_before; /* case_reached_at() without it */
        bool has_reopened; /* CORRECT: the customer was unreachable, and can be called now; also by a complaint */
        bool is_first_contact;
        Span contact_took; /* it: from the customer's answer */
};

/* From their page or mail. */
static inline void act_by_customer(Act *act)
{
        act->is_customers = true;
        act->by = act->door = TEXT("customer");
}

/* Both warnings, translated. Absent: there is none. */
Text act_warnings(const Act *act, const Language *language, Arena *arena);

enum { UNDO_MINUTES = 10 /* for the actor to undo an action; later only an administrator can */ };

/* Anything else that needs the store: run on the turn thread, outside the transaction. NULL: only waits its turn. */
typedef struct Call {
        void (*run)(void *userdata, Session *session, WallTime now);
        void (*done)(void *userdata); /* on the loop, once the batch is back */
        void *userdata;
} Call;

/* A partition is read on from another offset. What it jumps over is recorded as a gap. */
typedef struct PartitionMove {
        OffsetRow from; /* as it is stored; topic in the batch's arena */
        int64_t to;
        GapWhy why;  /* where it goes forward */
        Text notice; /* the detail of the problem records_expired; absent: none */
} PartitionMove;

#define DRILL_KEY "closedloop-drill/" /* what the key of a drill's record begins with */

typedef enum InputKind {
        INPUT_RESULT,
        INPUT_RESPONSE,
        INPUT_DEAD,   /* a record to set aside */
        INPUT_DRILL,  /* a record of a drill, in `dead` as well */
        INPUT_LETTER, /* a dead letter is in its topic now, or will never be */
        INPUT_PLACE,  /* a partition goes on somewhere else */
        INPUT_NOTICE, /* operators have to be told */
        INPUT_ACT,
        INPUT_CALL,
} InputKind;

typedef struct Input {
        InputKind kind;
        union {
                Delivery *sent; /* still the loop's; its fate is read here */
                ResponseInput response;
                DeadLetterRow dead; /* texts in the batch's arena; row is handed out by the turn */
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

/* What a turn has dropped while it waited for a place in its channel's lane: not to be sent any more. All messages of a
 * case up to that delivery; or, of the same message, what waits on the reader's other channels. */
typedef struct Withdrawal {
        int64_t case_number;
        int64_t up_to;
        MessageKey accepted; /* zeros: all of the case */
        bool is_all;         /* else those of outlasts_contact() go on */
} Withdrawal;

typedef struct OffsetMove {
        OffsetRow to;
        int64_t from;
} OffsetMove;

/* A case was opened for an answer that had waited. */
typedef struct Settled {
        const struct Settled *next;
        const Rule *rule;
} Settled;

/* What was done, for metrics. */
typedef struct BatchCounts {
        int64_t opened, joined, reopened, repeated, anonymous, too_old;
        int64_t rungs[MESSAGE_MAX];
        int64_t rung_late_us; /* the latest of them */
        int64_t dead;
        int64_t dead_dropped; /* dead letters that were nowhere else and have lost their bytes */
        /* no counts, and gone with an attempt that fails */
        Text drill_key;   /* the answer of a drill has to be written to Kafka, with this key */
        Text drill_fault; /* one has failed */
        const Settled *settled;
        struct CaseLogLine *first_line, *last_line; /* see cases/case_log.h */
        EventStamp last_event;
        Text taken_over;   /* the name of an instance that was taken for dead */
        bool has_rejoined; /* this one had been */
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
        DUTY_MAX,
} Duty;

const char *duty_text(Duty duty); /* the name of its lease */

/* What the loop has to say to the other instances. */
typedef struct Presence {
        Text config, state; /* see InstanceRow */
        unsigned duties;    /* that it would do, a bit each */
        bool is_stopping;   /* it sends nothing more */
        bool is_leaving;    /* what it has not finished is theirs from now on */
} Presence;

/* What it may do. */
typedef struct Tenure {
        MonoTime until;  /* by clock_boot(); unless it is renewed, nothing is sent and no duty done from then on */
        unsigned duties; /* a bit each */
} Tenure;

/* Filled by the engine. */
typedef struct BatchResult {
        Tenure tenure;
        int error; /* 0, or what the store said: nothing of it has happened */
        Text error_text;
        const Config *in_force; /* with -ESTALE: the instances go by this one now, the turn's; NULL: that is not why */
        int64_t doubt; /* but for store_doubt(): then it is run again all the same, and nothing of it happens twice */
        BatchCounts figures_in_doubt;
        bool calls_ran; /* also when the rest could not be stored: they read, or say themselves what they could not do
                         */
        int store_failure; /* of store_failure(): the process has to leave, even if this batch is good */
        bool is_low;       /* the disk is so full that no further answer should come */
        Delivery *deliveries;   /* to be sent now, in order */
        size_t delivery_count;
        int64_t delivery_bytes;
        Withdrawal *withdrawals; /* before anything else is sent */
        size_t withdrawal_count, withdrawal_capacity;
        bool recalls;           /* all that waits in a lane goes back to the store: another instance may have sent it */
        bool has_forgotten;     /* a customer: lists and thanks that wait in a lane may name them, and have to be made anew */
        DeadLetterRow *letters; /* to be written to the topic */
        size_t letter_count;
        DoubtNews clock_news;
        Doubt clock;        /* as it is now */
        int64_t cases_held; /* whose ladder waits for the end of the doubt; -1: not counted this time */
        WallTime wake_at;   /* when something is due next */
        bool has_more;      /* more was due than one turn takes: come again at once */
        BatchCounts figures;
        bool holds_up; /* other instances: the next one should be smaller */
        Span commit_took;
} BatchResult;

typedef struct Batch Batch;
struct Batch {
        Arena *arena;
        Config *config;
        WallTime now;         /* sampled once, when the turn starts */
        MonoTime boot;        /* with it; 0: nobody asks whether it may be believed */
        int64_t boot_id;      /* of which boot; 0: not known */
        bool is_synchronised; /* likewise */
        OffsetMove *moves;
        size_t move_count, move_capacity;
        TallySet tallies; /* of the records that these cover and that are no inputs */
        ScoreList scores; /* of all responses that these cover */
        bool is_behind;   /* Kafka may have records of yesterday that are not read yet */
        int64_t published; /* events up to this one are in Kafka by now; 0: no more than before */
        Input *inputs;
        size_t input_count, input_capacity;
        size_t answer_count;
        size_t deliveries_wanted; /* how many the outbox has room for ... */
        int64_t bytes_wanted;  /* ... and how much of what is not in memory yet */
        bool wants_poll;  /* ask the database what is due */
        bool wants_probe; /* likewise, and check the database and its disk */
        bool is_played; /* in a rehearsal: what only people would read is left out, of messages, trails and acts */
        bool is_urgent; /* what people do and ask, while the rest waits for the store: nothing that is due is looked for
                         */
        Presence presence;
        BatchResult result;
};

Batch *batch_new(const Config *config);
Batch *batch_free(Batch *batch);
DEFINE_CLEANUP(Batch, batch_free)

Input *batch_add(Batch *batch, InputKind kind);
/* Does it stand and fall with the offsets? What is judged again from a dead letter does not. */
bool input_is_of_log(const Input *input);
/* The first count inputs stay. */
void batch_cut(Batch *batch, size_t count);
/* It is decided by another configuration. Its records have been forgotten. */
void batch_reconfigure(Batch *batch, const Config *config);
bool batch_has_moved(const Batch *batch); /* how far Kafka was read, or written */
bool batch_is_empty(const Batch *batch);
size_t batch_room(const Batch *batch); /* deliveries that it may still hand out */
void batch_withdraw(Batch *batch, Withdrawal withdrawal);
bool batch_withdraws(const Batch *batch, const Delivery *d);
/* An answer, not an error: 0. */
int act_refuse(const Batch *batch, Act *act, const char *format, ...) PRINTF_LIKE(3, 4);

/* Refuses it because of one parameter. Returns 0. */
static inline int act_reject(Act *act, const char *parameter, const char *problem)
{
        act->invalid = parameter;
        act->reason = act->problem = problem;
        return 0;
}
