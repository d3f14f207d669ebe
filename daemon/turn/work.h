/* work.h - a Turn, one run of it, and what its files do in that. */
#pragma once

#include "core/follow_up.h"
#include "deliver/channels.h"
#include "turn/number_set.h"
#include "turn/turn.h"

typedef struct OldPolicy OldPolicy;
struct OldPolicy {
        OldPolicy *next;
        Policy policy;
};

/* How far one case has been erased. */
typedef struct Erasing {
        int64_t case_number;
        Erasure erasure;
        WallTime before;      /* what is from then or later stays ... */
        WallTime oldest_left; /* ... and this is the oldest of it; WALL_NEVER: there is none */
        int64_t response;     /* the last row, and the last event, that were looked at */
        int32_t sequence;
        bool is_done;
} Erasing;

typedef struct Forgetting {
        ForgettingRow row;
        Erasing erasing;
        bool is_asked; /* cases may wait whose customer has asked for it */
        bool is_in_round;
        bool trusts_clock; /* an operator has said so since the last round */
        bool is_in_files;  /* what was erased may still be */
        WallTime next_round_at, wipe_at;
} Forgetting;

/* Through all that is counted, once a day: see signals.c. All zeros: find out whether one is due. */
typedef struct Round {
        WallTime at;          /* nothing is done before */
        WallTime waits_since; /* for Kafka to be read */
        int64_t day;          /* 0: none is under way */
        int64_t first_day;    /* that no round has judged */
        TallyKind kind;       /* how far it is: the kind, */
        size_t named;         /* of what the configuration names, */
        char after[TALLY_NAME_BYTES_MAX]; /* and of what was counted */
        size_t after_len;
        int64_t source_silent_day; /* the last on which a source was heard that is silent now */
} Round;

/* Through the readers of digests, when a day begins for one of them. All zeros: one is due. */
typedef struct DigestRound {
        WallTime at, next_at;
        size_t done;
} DigestRound;

/* See clock_turn.c. */
typedef struct DatabaseClock {
        bool is_followed; /* else, among instances, time is virtual ... */
        WallTime at_boot; /* ... and was this by the last turn */
        Span steps;   /* all together, as the store had them last */
        Span unsaved; /* seen here since */
} DatabaseClock;

/* See turn/accord.h. */
typedef struct Accord {
        Config *own; /* of this machine's files; NULL: the store is not shared */
        Text name;
        bool is_offered;
        int64_t enacts; /* its first turn puts its files in force with this number, if that is still free; 0: not */
        bool is_known; /* that turn->config is in force */
        WallTime differs_since, agreed_at, looked_at;
} Accord;

typedef struct Instance Instance;

/* Whoever changes something here that other instances go by, too, tells them: see news.c. The rounds need not: each
 * instance makes its own, and finds done what another has done. */
struct Turn {
        Store *store;
        Instance *instance; /* NULL: nobody shares the store */
        Arena *memory;  /* old policies, troubled channels; small, lives as long as the turn */
        Arena *scratch; /* of the turn under way */
        Config *config;
        NumberSet out;  /* deliveries that the loop has */
        NumberSet held; /* cases whose ladder waits for the owner's alert */
        OldPolicy *old_policies;
        LostAddress *disabled;
        Arena *disabled_memory;
        size_t disabled_count, disabled_capacity;
        Channels *channels;
        SilenceList silences; /* that are not over */
        Arena *silence_memory;
        bool knows_silences; /* else they are read again before anything is decided */
        WallTime drill_at;     /* none begins or ends before */
        bool awaits_drill;     /* each turn looks whether it has arrived */
        int64_t drill_written; /* the last one that the loop was asked to write */
        Round signals;
        DigestRound digests;
        int64_t digests_out[4]; /* the deliveries that were handed out last */
        WallTime due_at;      /* no case is due before */
        unsigned crowd_turns; /* one after the other that could not take all that was due */
        CasePlace due_after;  /* in doubt of the clock: how far what is due has been looked at */
        Growing *growing;
        int64_t growing_before; /* answers with a smaller number are not in it yet; 0: it has all */
        WallTime growing_since; /* none that was stored before belongs into it; unset: not known yet */
        WallTime settles_at;    /* no answer that waits is due before */
        Accord accord;
        DatabaseClock database_clock;
        Doubt doubt;
        Forgetting forgetting;
        Span clock_shift;      /* by which what is pending has still to be set back */
        DoubtNews clock_says;  /* what operators have still to be told */
        bool is_clock_trusted; /* an operator has said so */
        WallTime clock_saved_at;
        WallTime roster_at;     /* nobody who owns a case leaves before */
        CasePlace roster_after; /* how far their cases have been looked through */
        WallTime round_began_at;
        Arena *absence_memory;
        AbsenceList absences; /* of the configuration and of the store ... */
        int64_t absence_version; /* ... as of this; -1: to be read */
        NumberSet calendars;     /* marks of those by which due times were worked out ... */
        bool has_new_calendar;   /* ... and somebody has another one now */
        Text *troubled;         /* "CHANNEL RECIPIENT" that operators have been told of */
        size_t troubled_count, troubled_capacity;
        bool has_sweeps;       /* perhaps: see list.c */
        bool is_low, told_low; /* the disk; what operators have been told of it */
        Text reply_key;        /* signs the addresses to which people reply, and the marks of what was erased */
        Text installation;
};

/* One turn. */
typedef struct Work {
        Turn *turn;
        Batch *batch;
        Store *store;
        const Config *config;
        Arena *arena; /* scratch, gone after the turn; what a due case has taken of it, after that case */
        Arena *notes; /* of the lists of numbers below */
        WallTime now;
        MonoTime began_at; /* since when other instances wait for it; 0: none do */
        Delivery **deliveries_end;
        bool has_letters; /* dead ones: they may have to make room */
        int64_t *sent;    /* deliveries handed out in this turn: out once it is committed */
        size_t sent_count, sent_capacity;
        int64_t *returned; /* deliveries whose result is in this batch: no longer out once it is committed */
        size_t returned_count, returned_capacity;
        int64_t *unheld; /* cases that are no longer held once this is committed */
        size_t unheld_count, unheld_capacity;
        int64_t *woken; /* cases to be looked at because of a result */
        size_t woken_count, woken_capacity, woken_done;
} Work;

/* Outside a batch: a look, or a write of its own. */
static inline Work work_alone(Turn *turn, Arena *arena, WallTime now)
{
        return (Work){ .turn = turn, .store = turn->store, .config = turn->config, .arena = arena, .notes = arena, .now = now };
}

/* What a decision is about; made for each case that is touched. */
typedef struct Subject {
        Case c;             /* as it was before */
        Response *response; /* NULL if none could be read, or none was wanted yet */
        const Policy *policy;
        LadderScene scene;
        Arena *memory;  /* of the response and of the deliveries; the subject is one of its users */
        StepList asked; /* what those hear who were asked for help, when that is over */
        Text note;      /* for the messages that this decision sends */
        const char *saying; /* a phrase with %who% and %what%, in which the note is the latter; NULL: it stands alone */
        Text sayer;         /* id of who says it */
        Text thread;    /* the receipt of the first message that its reader got of the case, for news that stand below it */
        const EventRow *last_act; /* of a person, if it can be taken back and somebody has to know it */
        const Linked *linked;     /* see subject_link() */
        Credit *credit;           /* see subject_credit() */
        const AboutList *list;    /* of a list, which has nothing else but its memory */
} Subject;

/* NULL: it is a promoter. */
static inline const Case *subject_case(const Subject *s)
{
        return s->c.number > 0 ? &s->c : NULL;
}

/* credit.c */
int subject_credit(Work *w, Subject *s, const Case *c, const Delivery *row) MUST_CHECK; /* if this message thanks */
int work_win_tell(Work *w, const Subject *s, CaseEvent *event) MUST_CHECK; /* rooms hear of a win, and of its undoing */
bool work_is_win(const Work *w, const Delivery *row);                      /* told to a room */

/* subject.c */
/* with_answer: what the customer said is wanted in any case; else subject_answer() reads it when it is, and most rungs
 * are decided without. -ENOENT */
int subject_load(Work *w, int64_t case_number, bool with_answer, Subject *ret) MUST_CHECK;
int subject_answer(Work *w, Subject *s) MUST_CHECK;
void subject_done(Subject *s);
void response_restore(Work *w, const ResponseRow *row, Arena *arena, Response *r); /* points into the row */
/* Of its case there is only contacted_at: when they were thanked. -ENOENT: there is nobody to thank any more. */
int subject_of_promoter(Work *w, int64_t number, Arena *memory, Subject *ret) MUST_CHECK;
/* The case with its answer, or the promoter, in memory that stays the caller's. -ENOENT */
int subject_of_message(Work *w, const Delivery *row, Arena *memory, Subject *ret) MUST_CHECK;
/* The note's words, for each reader in their language. */
static inline void subject_say(Subject *s, const char *saying, Text by, Text what)
{
        s->saying = saying;
        s->sayer = by;
        s->note = what;
}
Text work_name(const Work *w, Text by); /* "an administrator" */
/* The contact that counts, or the act that has closed it; *ret NULL: it is open, or nobody knows any more. */
int work_settled_by(Work *w, const Case *c, const CaseEvent **ret) MUST_CHECK;
/* Fills the scene for this owner; the response's route gives the list of whom to inform. */
void subject_scene(Work *w, Subject *s, Party owner);
Party work_catch_all(Work *w);
Staff work_staff(Work *w);
const Person *work_reader(const Work *w, const Delivery *row); /* NULL: a channel, or they have left */
bool work_owner_is_gone(const Work *w, Text owner);
/* Lives as long as the batch's Config, or as the turn: a delivery, which holds the former, may point to it. */
const Policy *work_policy(Work *w, Text name, int version);
void work_wake(Work *w, int64_t case_number);
/* Is this delivery with the loop, that of any instance, or on its way there with this turn? */
bool work_is_out(const Work *w, int64_t row);
/* A number that is kept under this name; *ret stays as it is where there is none. */
int work_number_get(Work *w, const char *key, int64_t *ret) MUST_CHECK;
int work_number_set(Work *w, const char *key, int64_t number) MUST_CHECK;
/* case_write.c */
/* Stores what case_step() decided. */
int work_decide(Work *w, Subject *s, CaseEvent *event, CaseOutcome *ret) MUST_CHECK;
/* The clock's decision about an open case; `more` are steps that it owes besides those that wait. */
int work_decide_due(Work *w, Subject *s, Text by, Text note, StepList more) MUST_CHECK;
/* Has its owner been told? */
int work_alert(Work *w, const Case *c, AlertState *ret, WallTime *ret_told_at) MUST_CHECK;
/* answer.c */
int work_answer(Work *w, Answer *answer) MUST_CHECK;
int work_repeat(Work *w, Answer *answer); /* it is known already, and nothing is done: 0 */
int work_dead(Work *w, DeadLetterRow *row) MUST_CHECK;
/* Their bytes fit into the budget again, as far as that is allowed. */
int work_letters_trim(Work *w) MUST_CHECK;
/* As it is stored, but for its case and its trail. */
ResponseRow work_response_row(Work *w, Response *r);
/* grow.c */
/* Any answer from a record: it waits, changes one that is known, or is one for work_answer(). */
int work_grow(Work *w, Answer *answer) MUST_CHECK;
/* Those that have waited long enough. */
int work_settle(Work *w) MUST_CHECK;
/* linked.c */
/* Finds the nearest other case, for a message that is about to leave. */
int subject_link(Work *w, Subject *s, const Case *c) MUST_CHECK;
/* The case whose contact stands for a call of this severity, too; 0: none, the customer is to be called. */
int work_reached_in(Work *w, Text customer, Severity severity, int64_t *ret) MUST_CHECK;
/* quarantine.c */
/* An open case needs no call for that reason. */
int work_spare(Work *w, Subject *s, int64_t reached_in) MUST_CHECK;
/* A person's act has changed a case: what follows for the customer's others. */
int work_quarantine(Work *w, const Act *act) MUST_CHECK;
/* postscript.c: what follows for a case although nobody has done anything with it */
/* The owner hears a postscript: once an hour, unless it is urgent, and not what an alert is still to say. */
int work_postscript(Work *w, const Subject *s, Message message, bool is_urgent, StepList *ret) MUST_CHECK;
/* It is open again, with an alert, as for an answer that was given then. */
int work_go_on(Work *w, Subject *s, Text by, WallTime submitted) MUST_CHECK;
/* gate.c */
/* A stored message that is due: row->list says afterwards whether it waits on one. */
int work_gate(Work *w, Subject *s, const Case *c, Delivery *row) MUST_CHECK;
/* A list that is about to leave is counted; or list->next_at says afterwards that it is too early. */
int work_list_pass(Work *w, Delivery *list) MUST_CHECK;
/* What waits of a case moves with its severity, and nobody is reminded of what they have just seen to. */
int work_entries_follow(Work *w, Subject *s, const CaseEvent *event, const Case *now) MUST_CHECK;
/* pending.c */
typedef struct ListSight { /* of all its channels together */
        Delivery *first, *best; /* NULL: there is no such list */
        DeliveryState state;    /* of the best */
        bool is_out, is_given_up;
} ListSight;
int work_drop(Work *w, Delivery *row, Text why) MUST_CHECK;
int work_postpone(Work *w, Delivery *row, WallTime until) MUST_CHECK;
/* The first moment from t on at which this message may come. policy: of its case; NULL: it has none. */
WallTime work_reader_is_there_at(const Work *w, const Delivery *row, const Policy *policy, WallTime t);
int work_list_look(Work *w, int64_t number, ListSight *ret) MUST_CHECK;
/* It is a message by itself again, and due. */
int work_entry_release(Work *w, Delivery *row, Hold hold) MUST_CHECK;
/* Something became of this list: its entries in that state have to hear of it. */
int work_sweep_ask(Work *w, const Delivery *list, DeliveryState of) MUST_CHECK;
/* list.c */
int work_list_hand_out(Work *w, Delivery *list) MUST_CHECK;
int work_sweep(Work *w) MUST_CHECK;
/* This case came too late to alert: it goes onto the next list of whoever has the catch-all. */
int work_tell_too_old(Work *w, Subject *s, const Case *c) MUST_CHECK;
/* thanks.c */
int work_promoter(Work *w, Answer *answer) MUST_CHECK;
/* ladder_turn.c */
int work_due(Work *w, int64_t case_number) MUST_CHECK;
/* The case and what its ladder will say until then. */
int work_forecast(Work *w, const Subject *s, WallTime until, size_t max, Arena *arena, CaseOutlook *ret) MUST_CHECK;
/* roster_turn.c */
/* When people, absences or calendars have changed, and when somebody leaves or is back: their cases. */
int work_roster(Work *w) MUST_CHECK;
/* What of that w->config would do, which is not in force yet. */
struct Change;
int work_roster_plan(Work *w, const Config *before, Arena *arena, struct Change *change) MUST_CHECK;

/* news.c. Instances of other versions listen: new values go to the end. */
typedef enum Stale { /* what has to be read again */
        STALE_MEMBERS = 1 << 0,
        STALE_WORK = 1 << 1,  /* whatever is due */
        STALE_LANES = 1 << 2, /* messages that wait on the loop */
        STALE_TOLD = 1 << 3,  /* to operators, of channels */
        STALE_ADDRESSES = 1 << 4,
        STALE_ABSENCES = 1 << 5,
        STALE_SILENCES = 1 << 6,
        STALE_FORGETTING = 1 << 7,
        STALE_CUSTOMER = 1 << 8, /* one is being forgotten */
        STALE_GROWING = 1 << 9,
        STALE_CONFIG = 1 << 10, /* which one is in force */
        STALE_CLOCK = 1 << 11,  /* the doubt of the database's */
        STALE_HEALTH = 1 << 15, /* of channels: found out as at a start */
        STALE_ALL = 0xffff,
        STALE_DISTRUST = 1 << 16, /* of the clock, for retention: an operator vouches for it. Never assumed */
} Stale;
typedef enum NewsKind {
        NEWS_WITHDRAWN,
        NEWS_HELD,     /* a case */
        NEWS_GROWING,  /* a mark, and its last day */
        NEWS_TROUBLED, /* whether it is; which */
        NEWS_DRILL,    /* the one that is being written */
        NEWS_AGED,     /* when the next round is due */
} NewsKind;
typedef struct NewsItem {
        NewsKind kind;
        int64_t numbers[7];
        Text text; /* nothing of a customer */
} NewsItem;
/* In the place of store_begin() and store_end(), for whatever goes by the turn's memory or changes it. */
int turn_begin(Turn *turn) MUST_CHECK;
int turn_end(Turn *turn, int r) MUST_CHECK;
int work_begin(Work *w) MUST_CHECK;
int work_commit(Work *w) MUST_CHECK;
/* When work that begins now has to leave the rest to a later turn, because others wait: a row costs a database a hundred
 * times as much on one day as on another. 0: counts alone bound it. */
MonoTime work_slice(const Work *w);
bool slice_is_over(MonoTime end);
void news_foresee(Turn *turn);
void news_undo(Turn *turn);
/* To the others, with the transaction under way. */
void news_stale(Turn *turn, Stale what);
void news_say(Turn *turn, const NewsItem *item);
void news_withdraw(Turn *turn, const Withdrawal *withdrawal);
void news_pass_on(Turn *turn, Batch *batch); /* what the loop has to know of all that was heard */

/* instance.c; each takes NULL */
Instance *instance_free(Instance *me);
bool instance_others_send(const Instance *me);
bool instance_is_out(const Instance *me, int64_t row);  /* with another */
bool instance_is_late(const Instance *me, int64_t row); /* it was taken for dead while it had this message */
WallTime instance_wake_at(const Instance *me, const Batch *batch);
Tenure instance_tenure(const Instance *me);
bool work_is_behind(const Work *w); /* any of them, in reading Kafka */

/* kept.c */
int kept_read(Turn *turn, unsigned stale) MUST_CHECK;
int silences_load(Turn *turn) MUST_CHECK;
int disabled_load(Turn *turn);
int channels_load_kept(Turn *turn);
int channels_load_pending(Turn *turn, bool is_start) MUST_CHECK;
bool troubled_set(Turn *turn, Text trouble, bool is_told); /* false: it was so already */
void turn_roster_ask(Turn *turn);
void turn_growing_ask(Turn *turn);
void turn_due_ask(Turn *turn);
bool absence_counts(const Config *config, const Absence *a);
int absences_read(Store *store, const Config *config, Arena *arena, AbsenceList *ret) MUST_CHECK;
int turn_absences_refresh(Turn *turn) MUST_CHECK; /* if they may have changed */

/* assignment.c: each makes somebody the event's owner, and says there why */
void event_owner(CaseEvent *event, Party owner);
/* Who it is, or who stands in for them. */
Party work_cover(Work *w, Party owner, CaseEvent *event);
const Person *work_person_for(Work *w, Text id); /* they, or the one person who stands in; NULL: they have left */
/* The same, and of a group whose turn it is. */
int work_share(Work *w, Party *owner, CaseEvent *event) MUST_CHECK;
/* Counts a new case, or gives it to who has room for it. *ret_waits: nobody has, it is for the morning's list. */
int work_budget(Work *w, Party *owner, CaseEvent *event, bool *ret_waits) MUST_CHECK;

/* handover.c */
/* Whom a new answer like this one would go to. */
Party work_successor(Work *w, const Subject *s);
/* Has its owner left, are they away, or is `away` back, for whom they stand in? */
bool work_may_hand_over(Work *w, Text owner, Text away);
/* Who would get it now, and why; nobody: it stays. */
int work_heir(Work *w, Subject *s, CaseEvent *event, Party *ret) MUST_CHECK;
/* Not done: it stays with whom it is, there is nobody better. */
int work_hand_over(Work *w, Subject *s, bool *ret_is_done) MUST_CHECK;
/* A message waits for somebody who has left: it goes to whom its rung names today, and the case's events say so. */
int work_redirect(Work *w, Subject *s, const Delivery *row, Text note) MUST_CHECK;
/* Likewise a postscript, to whom the routes name: no ladder would ever speak of it. */
int work_postscript_hand_on(Work *w, Subject *s, const Delivery *row) MUST_CHECK;
/* A ladder that begins with what the customer said then. */
void work_event_start(Work *w, Subject *s, CaseMode mode, WallTime submitted, CaseEvent *event);
/* in_force.c: beside the store, for whoever may not open that */
typedef struct InForce {
        Text lists[LIST_MAX];
        Text policies;
} InForce;
Text in_force_place(const Store *store, const Config *config); /* beside which file; empty: nowhere */
int in_force_read(Text store, Arena *arena, InForce *ret) MUST_CHECK;         /* -ENOENT: there is nothing yet */
/* A start goes on with what was in force. False: it did so for the same reason before, and operators know. */
bool in_force_note(Text store, Text why);
int in_force_write(Store *store, const Config *config) MUST_CHECK;
/* The policies that were changed without a new version, a line each; absent: none. One of store and files. */
Text policies_changed(const Config *config, Store *store, const InForce *files, Arena *arena);
/* As they were kept. What cannot be read any more stays as it is, and is refused. */
void policies_restore(Config *config, Store *store);
/* accord.c */
int work_accord(Work *w) MUST_CHECK;        /* before anything is decided. -EKEYEXPIRED: another configuration is in force */
void turn_follow(Turn *turn, Batch *batch); /* after that: see Batch.in_force */
/* silences.c */
WallTime silences_wake_at(const Turn *turn);
int work_silences(Work *w) MUST_CHECK;
/* digests.c */
int work_digests(Work *w) MUST_CHECK;
int work_digest_hand_out(Work *w, Delivery *row) MUST_CHECK;
/* drill.c */
int work_drill(Work *w) MUST_CHECK;
int work_drill_read(Work *w, const DeadLetterRow *record) MUST_CHECK;
/* signals.c */
int work_tallies(Work *w, TallyList list) MUST_CHECK; /* stored; but for those without a name */
int work_signals(Work *w) MUST_CHECK;
/* shift.c */
/* known: the shift that the unit is in; NULL: none. */
int work_shift_look(Work *w, Round *round, TallyList history, const SignalRow *known) MUST_CHECK;
Party work_unit_leader(Work *w, Text unit); /* or who stands in; always somebody */
int work_cause_tally(Work *w, const Case *before, const Case *next) MUST_CHECK;
int work_unit_cases_hand_over(Work *w) MUST_CHECK; /* of those who have left */
/* clock_turn.c */
int turn_clock_load(Turn *turn) MUST_CHECK;
void turn_clock(Turn *turn, Batch *batch); /* first of all in a turn: may its time be believed? */
WallTime turn_clock_wake_at(const Turn *turn, const Batch *batch);
bool turn_clock_writes(const Turn *turn, const Batch *batch);
int turn_clock_follow(Turn *turn) MUST_CHECK; /* from now on clock_wall() is the database's */
int work_clock(Work *w) MUST_CHECK;
void turn_clock_committed(Turn *turn);
/* In doubt of the clock: not later than it would be had nobody set it. Nobody waits longer for a clock that runs ahead. */
WallTime work_now_at_least(const Work *w);
static inline bool work_holds(const Work *w)
{
        return w->turn->doubt.is_open;
}
/* act.c */
int work_act(Work *w, Act *act) MUST_CHECK;
/* A close that is nobody's act; by and outcome are given. The owner is told why, others that it is closed. */
int work_close(Work *w, Subject *s, CaseEvent *event, Message why) MUST_CHECK;
/* Nothing has come of it yet: what had lived in the batch's arena. */
void act_clear(Act *act);
/* "ana" has the id ..." where somebody with this name or address is meant. */
int act_refuse_stranger(const Work *w, Act *act, Text given);
/* Who hears that a case is over although nobody has closed it: whoever was asked to call. */
int work_tell_over(Work *w, Subject *s, CaseEvent *event) MUST_CHECK;
/* forget.c: more than 0 if it was erased or would have been, so that nothing of it may be kept */
int work_answer_is_forgotten(const Work *w, Response *r) MUST_CHECK;
int work_letter_is_forgotten(const Work *w, const DeadLetterRow *row) MUST_CHECK;
/* May anything ever have been erased? */
static inline bool work_forgets(const Work *w)
{
        return wall_is_set(w->turn->forgetting.row.asked_at) || wall_is_set(w->turn->forgetting.row.round_at);
}
/* What is added to a case grows old, too, although what was there before may have been erased. */
int work_words_added(const Work *w, int64_t case_number, Text source, WallTime since) MUST_CHECK;
/* erase.c */
int work_case_forget(Work *w, int64_t case_number, Text by) MUST_CHECK;
int work_erase(Work *w, Erasing *e) MUST_CHECK; /* the next rows; gives how many */
/* ageing.c */
int turn_ageing_load(Turn *turn) MUST_CHECK;
void turn_ageing_ask(Turn *turn); /* a round begins with the next turn */
WallTime turn_ageing_at(const Turn *turn, WallTime now);
int work_ageing(Work *w) MUST_CHECK;
/* After a turn. Gives when it has to be tried again. */
WallTime turn_wipe(Turn *turn, WallTime now);
/* plans.c */
int resolve_plan(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_appointment(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_commit(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_refer(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_kept(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_escalate(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Whom the next route names that matches and has not had the case yet, else the catch-all. */
int work_next_owner(Work *w, Subject *s, Party *ret) MUST_CHECK;
/* undo.c: fill the event from the circumstances, or refuse the act. */
int resolve_undo(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_reopen(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* delivery.c */
int work_result(Work *w, const Delivery *sent) MUST_CHECK;
/* What the store has dropped of this case until now is not sent from the lanes either. */
int work_withdraw(Work *w, Withdrawal withdrawal) MUST_CHECK;
/* What is not about one case: recipient, why, message, due_at and note are given. */
int work_tell_apart(Work *w, Delivery *row) MUST_CHECK;
/* Words for whoever has to mend something. */
int work_tell_operators(Work *w, Text text) MUST_CHECK;
/* A title, a line feed, and words, for somebody who runs the programme. */
int work_tell_signal(Work *w, const Person *reader, WallTime at, Text text) MUST_CHECK;
/* The reader's next channel; NULL: none. */
const Channel *work_channel_after(const Work *w, const Delivery *row);
/* Decides one message: a row on the reader's first channel that works, and a delivery if it is due. */
int work_tell(Work *w, Subject *s, const Case *c, const Delivery *told) MUST_CHECK;
/* A copy with all that it is about, in the subject's memory; c NULL: it is about no case. */
Delivery *work_dress(const Work *w, const Subject *s, const Case *c, const Delivery *row);
/* Such a copy goes to the loop. */
void work_send(Work *w, const Subject *s, const Case *c, const Delivery *row);
/* The reader has no address there any more. */
bool work_is_disabled(const Work *w, Text channel, Text recipient);
/* For good, or given up. has_ended: no other channel is asked. */
int work_fail(Work *w, Delivery *row, bool is_of_target, bool has_ended) MUST_CHECK;
/* Nothing more to say: the customer was reached, the case opened again or changed hands since it was decided. */
bool work_is_over(const Work *w, const Case *c, const Delivery *row);
/* Not tried, because its channel does not work: its patience runs. */
int work_put_off(Work *w, Delivery *row) MUST_CHECK;
/* Its channel is no longer in the configuration. */
int work_lose_channel(Work *w, Delivery *row) MUST_CHECK;
/* overtaken.c */
int work_thread(Work *w, const Delivery *row, Text *ret) MUST_CHECK; /* see Subject.thread */
/* Messages in chats that speak of how it was before this event say how it is now. */
int work_overtake(Work *w, const Subject *s, const CaseEvent *event, const Case *now) MUST_CHECK;
/* The same for one that was accepted when the case had moved on since it left. */
int work_catch_up(Work *w, const Delivery *sent, const Delivery *row) MUST_CHECK;
/* It would say what is no longer so; a later one has said how it is. */
bool work_change_is_old(const Work *w, const Case *c, const Delivery *change);
/* hand_out.c */
/* A pending row that is due: to the loop, or to its end. */
int work_hand_out(Work *w, Delivery *row) MUST_CHECK;
/* fetch.c */
int work_fetch(Work *w) MUST_CHECK;
/* Appends to one of the lists of numbers above. */
#define work_note(w, list, number)                                                                                    \
        ({                                                                                                            \
                (w)->list =                                                                                           \
                        arena_grow((w)->notes, (w)->list, (w)->list##_count, &(w)->list##_capacity, sizeof(int64_t)); \
                (w)->list[(w)->list##_count++] = (number);                                                            \
        })

/* ---- following.c ---- */

int work_follow_begin(Work *w, const Subject *s, const CaseEvent *flagged, Party routed) MUST_CHECK;
int work_follow_answer(Work *w, const Answer *answer) MUST_CHECK; /* any, also a satisfied one */
int work_follow_event(Work *w, const Case *next, const CaseEvent *event) MUST_CHECK;

/* ---- confirmation.c ---- */

int work_sample(Work *w, const Case *before, const Case *c) MUST_CHECK; /* after any step */
int work_confirm(Work *w, const Answer *answer) MUST_CHECK;             /* any answer */

/* ---- measuring.c ---- */

/* What the figures have to know of this moment goes into the event. */
int work_measure(Work *w, const Subject *s, CaseEvent *event) MUST_CHECK;
int work_second_score(Work *w, const Answer *answer) MUST_CHECK; /* once it is known whether it is a new one */

/* ---- foresight.c ---- */

void work_foresee_begin(Work *w); /* before work_begin() */
void work_foresee_inputs(Work *w);
void work_foresee_due(Work *w, const CasePlace *due, int count);
void work_foresee_deliveries(Work *w, const int64_t *rows, size_t count, bool are_sent); /* or else put off */
