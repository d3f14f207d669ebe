/* case.h - one dissatisfied customer until somebody has reached them: state, event, and who is told.
 *
 *                       FLAGGED joins, DUE climbs, ATTEMPT pauses,
 *                       CLAIM and ASSIGN change the owner
 *                                  +------+
 *                                  |      v
 *     new --FLAGGED--> OPEN -------+------+--CONTACT--> CONTACTED --CLOSE--> CLOSED
 *                       ^  \                              |                   |
 *                       |   `------------CLOSE------------|------------------>|
 *                       +-- FLAGGED, REOPEN, REJECT ------+-------------------+
 *
 *     UNDO leads from any of them to where the case would be without the act that is taken back. Whatever the state,
 *     what was promised to the customer is asked about until it is kept (FollowUp).
 *     FORGET closes any of them for good: no event follows it.
 *
 * case_step() is the only way to change a case. It is pure and total: what it needs from outside (owner, people of
 * each rung and their working moments, whether the alert was accepted) is resolved before and stands in the event, so
 * that the stored events replay to the stored case whatever became of the roster and the files.
 * Owns:    nothing. Texts of the result point into the case, the event and the arena.
 * Errors:  an act that is not possible now is answered with the reason, and changes nothing. */
#pragma once

#include "base/arena.h"
#include "base/instant.h"
#include "roster/author.h"
#include "rules/field.h"
#include "rules/policy.h"
#include "rules/rules.h"

/* Stored with every event: how case_step() read it. 1 took the time of telling for that of a contact or attempt. Up to 2, a
 * case had one deadline, which an appointment did not meet. Up to 3, later actions could excuse a missed deadline, and the
 * customer could confirm any outcome. Up to 4, a silence held no follow-up, and attempts after a contact were not counted. */
enum { CASE_ENGINE = 5 };

typedef struct CaseId {
        uint8_t bytes[16]; /* UUID version 8: 48 bits of milliseconds of `submitted`, then a hash (see id.h) */
} CaseId;

typedef enum CaseState {
        CASE_NEW, /* there is none yet */
        CASE_OPEN,
        CASE_CONTACTED,
        CASE_CLOSED,
        CASE_STATE_MAX,
} CaseState;

const char *case_state_text(CaseState state);

typedef enum CaseMode {
        MODE_LIVE,
        MODE_SHADOW, /* kept and measured, nobody is told */
        MODE_TOO_OLD, /* kept, no ladder, the catch-all has it on its list */
        MODE_UNIT, /* about a unit's answers as a whole: nobody to call, no window, no ladder */
        MODE_CONTROL, /* like a shadow, and meant to stay so: what a pilot is compared with */
        MODE_MAX,
} CaseMode;

const char *case_mode_text(CaseMode mode);

static inline bool case_mode_tells_nobody(CaseMode mode)
{
        return mode == MODE_SHADOW || mode == MODE_CONTROL;
}

typedef enum EventKind {
        EVENT_FLAGGED, /* a response that asks for a call */
        EVENT_DUE, /* a step of the ladder may be due */
        EVENT_ATTEMPT,
        EVENT_CONTACT,
        EVENT_CLAIM,
        EVENT_ASSIGN,
        EVENT_CLOSE,
        EVENT_UNDO, /* an act is taken back */
        EVENT_REOPEN, /* a person says why it has to go on */
        EVENT_PLAN, /* when somebody means to call */
        EVENT_APPOINTMENT, /* when the customer expects them */
        EVENT_COMMIT, /* something was promised to the customer */
        EVENT_REFER, /* likewise, and somebody else has to do it */
        EVENT_KEPT, /* it was done */
        EVENT_ESCALATE, /* a person asks the next above for help, now */
        EVENT_NOTE, /* a person has something to add */
        EVENT_CHANGED, /* one of its answers has come again, and says something else */
        EVENT_FORGET, /* who the customer is was erased: they have asked for it, or it is long ago */
        EVENT_CORRECT, /* the customer's name, phone number or email address */
        EVENT_RESCHEDULE, /* a commitment gets another due time */
        EVENT_DECLINE, /* a commitment will not be kept */
        EVENT_AMEND, /* the outcome, cause or amount of a closed case is corrected */
        EVENT_PREFER, /* these three by the customer: when they would like to be called */
        EVENT_CONFIRM, /* it is resolved */
        EVENT_REJECT, /* it is not */
        EVENT_MESSAGE, /* staff write to the customer */
        EVENT_UNDELIVERED, /* that message has not arrived */
        EVENT_DISMISS, /* what the customer wrote needs no answer */
        EVENT_CANCEL, /* an appointment */
        EVENT_UNSUBSCRIBE, /* staff stop the messages to the customer's address */
        EVENT_UNBLOCK, /* they allow them again, also after a bounce */
        EVENT_KIND_MAX,
} EventKind;

const char *event_kind_text(EventKind kind);

static inline bool event_kind_is_customers(EventKind kind)
{
        return kind >= EVENT_PREFER && kind <= EVENT_REJECT;
}

/* A message to a customer who has not been reached is an attempt, too. */
static inline bool event_kind_is_attempt(EventKind kind)
{
        return kind == EVENT_ATTEMPT || kind == EVENT_MESSAGE;
}

/* These have had their effect outside the case. */
static inline bool event_kind_is_final(EventKind kind)
{
        return kind == EVENT_MESSAGE || kind == EVENT_UNSUBSCRIBE || kind == EVENT_UNBLOCK;
}

/* Of an update (MESSAGE_JOINED) and of a retry's reminder, which wait among the steps and belong to no rung. */
enum { RUNG_NONE = RUNGS_MAX };

/* One message that the ladder still owes: (epoch,) rung, recipient, occurrence. Decided steps leave the list. */
typedef struct Step {
        uint8_t rung; /* index in the policy's ladder; or RUNG_NONE */
        int32_t occurrence; /* 0, then 1, 2 ... of a rung that repeats; of an update: how many answers it tells of */
        RecipientKind why;
        Message message;
        Text recipient; /* a person's id, or "channel:NAME" */
        WallTime due_at; /* its own earliest time, in the reader's hours */
        WallTime again_at; /* in a DUE event: when the next occurrence would be; unset: does not repeat */
        bool is_in_summary; /* in a forecast: it is a line of the daily summary */
} Step;

static inline bool step_is_retry_reminder(const Step *s)
{
        return s->rung == RUNG_NONE && s->message == MESSAGE_REMINDER;
}

static inline bool step_is_escalation(const Step *s)
{
        return s->message != MESSAGE_ALERT && s->why != RECIPIENT_OWNER;
}

enum { STEPS_MAX = 256 };
enum { SHIFT_INTERVALS_MAX = 8 }; /* in Case.shift: a week of nights */

typedef struct StepList {
        Step *items;
        size_t count;
} StepList;

StepList steps_copy(StepList list, size_t room, Arena *arena); /* with room for so many more */
void steps_append(StepList *list, StepList more, Arena *arena);

typedef enum FollowUpKind {
        FOLLOW_UP_CALL, /* a plan or an appointment: asked once whether it took place */
        FOLLOW_UP_OUTCOME, /* the customer was reached: asked once how it ended. In a closed case: the outcome is in question */
        FOLLOW_UP_COMMITMENT, /* promised to the customer: asked until it was kept */
        FOLLOW_UP_RESOLUTION, /* the deadline for closing a contacted case; its number is FOLLOW_UP_OF_CASE */
        FOLLOW_UP_HELP, /* a request for help: in the queue of whoever was asked until it is answered */
        FOLLOW_UP_REPLY, /* the customer has written, and awaits an answer: see overdue.h. A case has at most one */
        FOLLOW_UP_KIND_MAX,
} FollowUpKind;

/* What somebody is asked about a case, beside its ladder and in any state. */
typedef struct FollowUp {
        int32_t number; /* of the event that it comes from */
        FollowUpKind kind;
        Text who; /* it is theirs: a person's or a group's id */
        Text what; /* COMMITMENT: in the words of who promised it */
        WallTime due_at; /* when it was to be; in an event, unset: there is nothing more to ask */
        WallTime next_at; /* when they are asked next; unset: they were */
        int32_t asked; /* how often, since it was due */
        bool is_appointment; /* CALL: agreed with the customer. Events up to engine 2 do not say */
        WallTime notified_at; /* see overdue.h: the scheduled sending time of the last message to `who`; may be unset */
} FollowUp;

/* The new assignee has not had the reminder. */
static inline FollowUp follow_up_reassigned(FollowUp f, Text who)
{
        f.who = who;
        f.notified_at = WALL_NONE;
        return f;
}

enum {
        COMMITMENTS_MAX = 32, /* with the other follow-ups, for which there is always room */
        FOLLOW_UPS_MAX = 40,
        FOLLOW_UP_OF_CASE = 0, /* the number of one that comes from no single event */
};

typedef struct FollowUpList {
        FollowUp *items;
        size_t count;
} FollowUpList;

const FollowUp *follow_up_find(FollowUpList list, int32_t number); /* NULL: there is none */
const FollowUp *follow_up_last(FollowUpList list, FollowUpKind kind); /* the one that is due last; NULL: there is none */
const FollowUp *follow_up_appointment(FollowUpList list, WallTime after); /* one that is still to come; likewise */

/* Has the owner been told? Of a group: the first member. */
typedef enum AlertState {
        ALERT_NONE, /* no alert was decided in this epoch, or nobody is told (shadow) */
        ALERT_PENDING,
        ALERT_ACCEPTED,
        ALERT_GIVEN_UP, /* every channel failed for good or outlasted its patience */
        ALERT_STATE_MAX,
} AlertState;

#define DRILL_MARK "[DRILL] "

/* Why a case is with somebody else than it would be. */
typedef enum CoverWhy {
        COVER_NONE,
        COVER_AWAY,
        COVER_LEFT,   /* the company */
        COVER_BUDGET, /* they have had their share of this week */
        COVER_BACK,   /* it has returned from who stood in */
        COVER_DAY_OFF, /* unlike after an absence, the case never returns */
        COVER_UNREACHABLE, /* of a message only: all their channels reject them */
        COVER_DUTY,        /* they had too little working time before the deadline; the case never returns either */
        COVER_WHY_MAX,
} CoverWhy;
const char *cover_why_text(CoverWhy why);

typedef struct Cover {
        CoverWhy why;
        Text of; /* the id of whom it comes from */
} Cover;

typedef enum ContactDetail {
        DETAIL_NAME,
        DETAIL_PHONE,
        DETAIL_EMAIL,
        DETAIL_MAX,
} ContactDetail;

/* See txn/contact_details.h. */
typedef struct Correction {
        Text value[DETAIL_MAX];    /* absent: not corrected */
        Text original[DETAIL_MAX]; /* what the responses said; may be absent */
} Correction;

typedef struct Real {
        double number;
        bool is_known;
} Real;

/* One response deadline, as the figures count it: see deadline.h. */
typedef struct Deadline {
        WallTime asked_at, due_at;
        WallTime met_at;    /* the contact, or when an appointment was agreed; also after due_at */
        WallTime waived_at; /* closed by due_at as needing no call */
        Text rep, unit;     /* who had the case when it was met or passed, whichever came first */
        WallTime since;     /* when it was handed over to them; unset: they are its first owner */
        int32_t epoch;      /* of their alert */
        bool lacks_time;    /* they cannot prevent a miss */
        Text former, former_unit; /* the last earlier owner who could have; absent: nobody */
        Real worked;        /* the rep's working seconds until met_at; unknown: as in the Measure */
        bool is_self_set;   /* staff have reopened the case, so meeting it earns nothing */
} Deadline;

typedef struct DeadlineList {
        Deadline *items;
        size_t count;
} DeadlineList;

/* What the figures need of a case, as it was then: opening it again, a reorganisation and forgetting leave it alone. It
 * decides nothing. See measure.h. */
typedef struct Measure {
        CaseMode mode;
        bool is_woken;                  /* it began anew, when the case became live */
        WallTime asked_at, promised_at; /* the first answer, and the end of its window */
        Text rep;                       /* who had it at the contact, or when the window ended; absent: its owner */
        Real amount;                    /* of the close, as amended */
        DeadlineList deadlines;         /* empty: the only one is deadline_from_case_fields() */

        /* these come with an event */
        Text unit; /* of the rep */
        Text department;
        Real value, score; /* of the account; of the answer, 0 to 10 */
        Span our_delay;    /* working time from the answer until the owner was told, or so far */
        bool is_told;
        Real worked; /* seconds of it from the answer to the first contact */
        bool lacks_time; /* of the first deadline; in an event, of the owner and the deadline that it brings */
} Measure;

/* The customer's answer to "Is it resolved?". Stored. */
typedef enum CustomerView {
        CUSTOMER_SILENT,
        CUSTOMER_REJECTS,
        CUSTOMER_CONFIRMS,
        CUSTOMER_VIEW_MAX,
} CustomerView;

/* Outcomes of a close. */
typedef enum Outcome {
        OUTCOME_RECOVERED, /* these two need a contact */
        OUTCOME_PARTLY,
        OUTCOME_LOST,
        OUTCOME_DECLINED,
        OUTCOME_WRONG_PERSON,
        OUTCOME_ALREADY_HANDLED,
        OUTCOME_DUPLICATE,
        OUTCOME_NOT_A_COMPLAINT,
        OUTCOME_UNREACHABLE, /* after the attempts the policy asks for, since the last contact */
        OUTCOME_WITHDRAWN, /* from here on nobody chooses them: the answer was changed, and asks for no call any more */
        OUTCOME_REACHED_BEFORE, /* in another case, within the quarantine */
        OUTCOME_FORGOTTEN, /* it was not closed when it was erased who its customer is */
        OUTCOME_MAX,
} Outcome;

const char *outcome_text(Outcome outcome);
bool outcome_parse(Text text, Outcome *ret);

/* One attempt to resolve a case: see resolution_history.h. */
typedef struct Resolution {
        int32_t sequence; /* of the event that began it */
        WallTime began_at;
        WallTime first_due_at, due_at; /* the resolution deadline as first set, and as extended; unset: the policy has none */
        WallTime missed_at;            /* the first deadline that passed */
        Text missed_by, missed_unit;   /* who is accountable for that */
        bool spares_rep;               /* nobody had the time to prevent the miss; missed_by had the case */
        Text rep, unit;                /* the owner, as of the closing if there is one */
        WallTime closed_at;
        Outcome outcome;   /* OUTCOME_MAX: not closed */
        bool is_corrected; /* staff had changed the address to which messages go */
        CustomerView answer;
        WallTime answered_at;
        WallTime ended_at; /* by a no, a new response or a reopening; unset: it describes the case as it is */
} Resolution;

typedef struct ResolutionList {
        Resolution *items;
        size_t count;
} ResolutionList;

/* All zeros: there is none yet. */
typedef struct Case {
        int64_t number; /* for people */
        CaseId id;
        CaseState state;
        CaseMode mode;
        bool is_drill; /* treated like any other, marked wherever it is shown, counted nowhere */
        Severity severity;
        int32_t epoch; /* how often the ladder was started: 1, 2 ... */
        int32_t sequence; /* of the last event: 1, 2 ... */
        Text source;
        Text customer; /* absent: anonymous, never joins */
        int64_t account; /* a hash of its name, by which cases are linked; 0: none */
        Text territory;
        Text unit; /* MODE_UNIT: whose it is */
        Text rule;
        Text policy_name;
        int32_t policy_version;
        Text owner; /* a person's or a group's id */
        bool owner_is_group;
        WallTime submitted_at;
        WallTime opened_at;
        WallTime window_ends_at;
        WallTime told_at; /* when the owner's alert was accepted, as far as the ladder knows */
        WallTime notice_from; /* least_notice counts from then, as the case has come back to its owner; unset: from told_at */
        WallTime news_at; /* when the owner was last told that more answers have joined */
        WallTime paused_until; /* by an attempt */
        int32_t attempts;
        WallTime last_attempt_at;
        Text last_attempt_result;
        Text last_attempt_channel;
        int32_t attempts_apart; /* that count towards `unreachable` */
        WallTime apart_until; /* from when another one counts */
        int32_t level; /* rungs that told somebody other than the owner */
        int32_t responses; /* 1, more with joins */
        WallTime first_contact_at, contacted_at, closed_at;
        Text outcome, cause;
        WallTime forgotten_at;
        bool is_corrected; /* one of its events has a Correction */
        StepList steps; /* in order of due_at */
        bool is_held; /* due, but the owner's alert is still on its way */
        int32_t silence; /* the one that holds its ladder back; 0: none */
        WallTime silenced_until; /* by that one; or by the last one, since the ladder was started */
        FollowUpList follow_ups;
        WallTime ladder_at; /* where there are some: when the ladder looks again; else that is due_at */
        WallTime due_at; /* when to look again; unset: never */
        Cover cover;
        IntervalList shift; /* the owner's hours of duty, which count for this case alone: see shift.h */
        int32_t appointments; /* agreed since the case was opened, while the customer was not reached */
        WallTime agreed_at; /* the first of them since the last cancellation */
        WallTime agreed_until; /* open: an appointment keeps it from being overdue until then */
        WallTime retry_at; /* open: the next attempt, if that is due before the pause ends */
        WallTime resolve_by; /* the resolution deadline; it stays when the case is closed */
        WallTime resolve_by_policy; /* the same before commitments and appointments moved it */
        int32_t unread_note; /* the event with a note by somebody else, until the owner acts; 0: none */
        bool informs_customer; /* its response qualifies for messages to the customer */
        CustomerView customer_view; /* about the last closing */
        Measure measure;
        ResolutionList resolutions;
} Case;

/* Another case of the same customer or account, as far as an owner has to know it. */
typedef struct Linked {
        int64_t number;
        bool is_same_customer; /* else somebody else of the account */
        Text owner, owner_name;
        WallTime reached_at; /* unset: the call is still to come */
} Linked;

typedef struct CaseEvent {
        EventKind kind;
        int32_t engine;
        WallTime at; /* when it was recorded: what the ladder goes by */
        WallTime happened_at; /* when the person says it happened; unset: the same */
        Text by; /* A person's ID, or a name from roster/author.h. */
        Text door; /* of an act: over which way it was told, "closedloopctl" */
        Text caller; /* who told it there, as the door knows them: a user of this machine */
        Text key; /* of an act: the same key twice is one act */

        int64_t new_account; /* the key of an account that became known after the case was opened; 0: no change */

        /* FLAGGED; of CHANGED the answer, its rule (absent: it asks for no call) and the case's severity from now on */
        Text response_id;
        Text source, customer, territory, rule, unit;
        int64_t account;
        CaseId case_id; /* for a case that has to be opened */
        bool is_drill;  /* likewise */
        bool informs_customer;
        CaseMode mode;
        Severity severity;
        Text policy_name;
        int32_t policy_version;
        bool changes_policy; /* to this stricter one; an open case gets its steps, and its deadline if that is earlier */
        WallTime submitted_at, window_ends_at;

        /* FLAGGED that starts a ladder, CLAIM, ASSIGN; ATTEMPT and CONTACT by a member of the owning group */
        Text owner; /* absent: stays */
        bool owner_is_group;
        Cover cover;
        IntervalList shift; /* empty: the case keeps its shift, unless it gets another owner */
        Text choice; /* for `why`: how the owner was chosen beyond the routes, or which step a new calendar has moved */

        /* the ladder's waiting steps from now on, times resolved; has_steps false: they stay as they are */
        bool has_steps;
        StepList steps;

        int64_t reached_in; /* FLAGGED, CHANGED, CLOSE: no call is asked for, because of the contact in this case */

        StepList tells; /* who else is told of it, and from when */
        FollowUpList follow_ups; /* those that are new or have changed */

        bool holds; /* the clock is in doubt: of the ladder only alerts go, what else is due waits */
        int32_t silence; /* the one that holds the whole ladder back from now on; 0: none */
        WallTime silenced_until;

        bool reschedules; /* DUE: after a clock that was ahead; see reschedule.h */

        /* DUE; REOPEN: the owner is being told by the event itself */
        AlertState alert;
        WallTime told_at;

        /* ATTEMPT, CONTACT */
        Text channel, result, note;
        int32_t minutes; /* of work; 0: not said */
        WallTime paused_until; /* ATTEMPT that pauses, APPOINTMENT */
        WallTime apart_until; /* ATTEMPT: another one counts from then on; unset: it does not matter when */
        WallTime retry_at; /* ATTEMPT */
        bool backdates; /* CONTACT: it took place before the contact or closing that ended the escalation, and counts instead */

        /* CLOSE; AMEND: outcome, cause and any new amount; FORGET: the cause, if it stays */
        Outcome outcome;
        Text cause, reference, credit;
        double amount;
        bool has_amount, may_quote;
        int32_t attempts_needed; /* for OUTCOME_UNREACHABLE, from the policy */

        WallTime due_at; /* PLAN, APPOINTMENT, COMMIT, REFER, RESCHEDULE, CANCEL, PREFER: when it is to be */
        Text keeper;     /* COMMIT, REFER: who has to do it */
        int32_t keeps; /* KEPT, RESCHEDULE, DECLINE: the sequence of what was promised; UNDELIVERED: of the message */

        bool wants_answer;      /* the customer has written something that staff have to answer */
        bool answers;           /* everything that the customer has written so far */
        int32_t checks;         /* NOTE, AMEND: a manager has checked the outcome up to this event; 0: none has */
        bool leaves_unmarked;   /* it answers a reply to the closing question, and nobody has said what that meant */
        bool is_mark;           /* staff say what the customer's message means (cases/mark.h); UNDO: of such an event */
        bool keeps_appointment; /* an appointment is ahead, and only a close or a cancellation ends it early */

        /* CORRECT; FLAGGED: taken over from the customer's earlier case, or what a joining complaint changes;
         * ATTEMPT: only the original, which has bounced */
        Correction correction;
        /* These two outlast the erasure of the correction, so that the events still replay to the case. */
        bool is_corrected;    /* FLAGGED */
        bool resets_attempts; /* CORRECT, FLAGGED: of the phone number or email address */

        WallTime resolve_by_policy; /* of the event that sets the resolution deadline, or of an undo that restores a reopened case's */

        Measure measure;
        WallTime notice_from; /* ASSIGN, UNDO: see Case */
        bool is_brief_return; /* ASSIGN: back to an earlier owner, before the present one has had least_notice */
        bool had_no_time; /* the owner so far could not have met the deadline: alerted too late, or not at all */
        Real worked;      /* CONTACT, APPOINTMENT: for Deadline.worked */

        /* For the Resolution whose deadline passes with this event; missed_by absent: the owner */
        Text missed_by, missed_unit;
        bool spares_rep;
        bool has_corrected_address; /* for Resolution.is_corrected */
        bool overrides_no;          /* CLOSE, AMEND: the customer has said no, and was not contacted since */
        bool is_joined_no;          /* REJECT: another case of the customer takes it over, or it comes from one */

        /* UNDO */
        int32_t undoes; /* the sequence of that act */
        WallTime undone_at; /* when that was recorded */
        const Case *back; /* the case as it would be without it, but for who owns it and its steps */
} CaseEvent;

/* A close or a reopening that follows from something else: see daemon/decide/cases/postscript.c. */
static inline bool case_event_is_nobodys(const CaseEvent *event)
{
        return text_is(event->by, AUTHOR_SURVEY) || text_is(event->by, AUTHOR_COOLDOWN);
}

/* A complaint that staff have entered. */
static inline bool case_event_is_complaint(const CaseEvent *event)
{
        return event->kind == EVENT_FLAGGED && source_is_manual(event->source);
}

#define CHANNEL_EMAIL "email" /* of the customer's EVENT_NOTE by mail from the case's address */

/* Of the customer's EVENT_NOTE by mail, if it is not plainly theirs. Their page does not show these. */
#define CHANNEL_OTHER_SENDER "other-email" /* from another address than the case's */
#define OTHER_SENDER_MARK "[From: "        /* starts the note of such a mail; the address and "] " follow */
#define CHANNEL_AUTOMATIC "automatic-email" /* probably not written by a person, so it is no work unless it threatens */

/* Also a note, which is what they write on their page or by mail. */
static inline bool case_event_is_customers(const CaseEvent *event)
{
        return (event_kind_is_customers(event->kind) && !event->is_mark) || text_is(event->door, "customer");
}

/* When the person has done it, which may be long before it was told. */
WallTime case_event_done_at(const CaseEvent *event);

typedef struct Delivery Delivery; /* see delivery.h */

typedef struct CaseOutcome {
        const char *refusal; /* "the case is closed"; NULL: done */
        bool is_recorded; /* false: refused, or nothing to write (a DUE with nothing due) */
        Case next;
        bool drops_queued; /* first: every delivery of the case that was not handed to a transport yet */
        const Delivery *tells; /* what is told to whom, not before; without a channel */
        size_t tell_count;
} CaseOutcome;

void case_step(const Case *c, const CaseEvent *event, Arena *arena, CaseOutcome *ret);

/* What the step will do with this event in this state, for those who resolve it: does it (re)start the ladder? */
bool case_starts_ladder(const Case *c, EventKind kind, CaseMode mode, WallTime submitted_at);

/* Has it reminders or escalations to come that a silence would hold? */
bool case_can_be_silenced(const Case *c);

/* The last contact that it knows of; unset: there was none. */
static inline WallTime case_reached_at(const Case *c)
{
        return wall_is_set(c->contacted_at) ? c->contacted_at : c->first_contact_at;
}

/* When an open case becomes overdue. */
static inline WallTime case_call_by(const Case *c)
{
        return wall_is_set(c->agreed_until) ? c->agreed_until : c->window_ends_at;
}

/* Nobody has reached the customer in the time that they were promised. Only a live case asks anybody to call in time. */
static inline bool case_is_overdue(const Case *c, WallTime now)
{
        return c->state == CASE_OPEN && c->mode == MODE_LIVE && !c->is_drill && case_call_by(c).us < now.us;
}

static inline bool case_is_unresolved(const Case *c, WallTime now)
{
        return c->state == CASE_CONTACTED && wall_is_set(c->resolve_by) && c->resolve_by.us < now.us;
}

/* A commitment was declined after closing, and nobody has confirmed or amended the outcome since. */
static inline bool case_outcome_is_questioned(const Case *c)
{
        return c->state == CASE_CLOSED && follow_up_last(c->follow_ups, FOLLOW_UP_OUTCOME);
}

static inline bool case_is_lost(const Case *c)
{
        return text_is(c->outcome, outcome_text(OUTCOME_LOST));
}

/* Wholly or in part. */
static inline bool case_is_won(const Case *c)
{
        return text_is(c->outcome, outcome_text(OUTCOME_RECOVERED)) || text_is(c->outcome, outcome_text(OUTCOME_PARTLY));
}

/* Staff say that nothing is wrong any more, which the customer can confirm. */
static inline bool outcome_claims_resolution(Outcome outcome)
{
        return outcome == OUTCOME_RECOVERED || outcome == OUTCOME_PARTLY || outcome == OUTCOME_ALREADY_HANDLED;
}

static inline bool case_claims_resolution(const Case *c)
{
        Outcome outcome;
        return c->outcome.data && outcome_parse(c->outcome, &outcome) && outcome_claims_resolution(outcome);
}

/* The customer has said no, and nobody has contacted them or claimed a resolution since. */
static inline bool case_ends_with_no(ResolutionList list)
{
        return list.count > 0 && list.items[list.count - 1].answer == CUSTOMER_REJECTS;
}

static inline bool case_is_forgotten(const Case *c)
{
        return wall_is_set(c->forgotten_at);
}

/* It is closed, and not because it was somebody else's matter. A customer who has said no can repeat it
 * whatever the outcome is, unless another case has taken the no over. */
static inline bool case_takes_customer_view(const Case *c)
{
        if (c->state != CASE_CLOSED || case_is_forgotten(c))
                return false;
        if (case_ends_with_no(c->resolutions) || c->customer_view == CUSTOMER_REJECTS)
                return !case_claims_resolution(c) || !case_ends_with_no(c->resolutions);
        return !text_is(c->outcome, outcome_text(OUTCOME_WRONG_PERSON));
}

/* Returns whether a silence has held the reader's alert, and the case shows no sign that anybody knows of it. */
bool case_is_unknown_to(const Case *c, Text reader);

/* The table, for its test: what the event does in that state, and which one follows. NULL: it is refused. */
const char *case_cell_text(CaseState state, EventKind kind, CaseState *ret_next);
