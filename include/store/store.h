/* store.h - what must not be forgotten: offsets, cases, events, deliveries, in one transaction each turn.
 * Written for two backends: SQLite (embedded, the default), and PostgreSQL, which comes beside it. Nothing here speaks
 * of either: rows are plain structs, texts of a row that is read live in the caller's arena.
 * Owns:    one connection.
 * Errors:  negative errno. After any error the transaction is gone: call store_rollback() and drop the batch.
 *          -ESTALE  another instance has moved this offset      -ENOSPC  disk full (reading still works)
 *          -EIO     the disk failed: leave, do not try again    -EUCLEAN the file is damaged
 *          -EBUSY   another instance has this store             -EPROTO  written by a newer version
 *          -EPERM   it is somebody else's or open to others     -ENOTSUP its folder is on a network file system
 *          -ENXIO   its file was removed or replaced: only reading and a backup are of use
 *          -ENOTCONN the database is away or read-only: try again
 *          -ENOENT and -EEXIST where a function says so are answers: nothing changed, the transaction goes on.
 *          Where the store is shared, the error of a write may come from a later call, at the latest from the commit.
 *          store_error() has the words, without anything a customer wrote.
 * Called:  by one thread at a time, a store that writes from the turn's. Every call between store_begin() and
 *          store_commit(), but for the ones that say otherwise.
 * Adding:  store_X_add(row) gives 1 when the row is there now, with its number in row->row, where 0 stood: the store
 *          hands out the numbers. 0: one with the same key was there already, and nothing changed.
 * Lists:   a function that has Arena and ret_rows gives the number of rows, which it puts into the arena. */
#pragma once

#include "core/absence.h"
#include "core/digest.h"
#include "core/quiet.h"
#include "core/silence.h"
#include "core/tally.h"

typedef struct Store Store;

/* ":memory:" for tests. Creates the file (mode 0600) and its folder's entry, migrates in order, takes the store for
 * this process alone. On failure *reterr_message says what an administrator should know and do; it lives in arena. */
int store_open(const char *path, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
/* The same in PostgreSQL, beside other instances. password: NULL for none. -ENOTSUP: its settings will not do. */
int store_open_shared(const char *conninfo, const char *password, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
Store *store_free(Store *store); /* checkpoints and closes */
DEFINE_CLEANUP(Store, store_free)

/* Of an empty one in memory that is thrown away after the first error: from now on nothing can be rolled back, no event is kept,
 * and only cases and responses are erased for good. So it is not for acts that look back (undo, "not mine", a key), for words
 * that say who did what, or for second scores, confirmations and thanks that were given. Cases are numbered 1, 2, 3, ... */
int store_hurry(Store *store) MUST_CHECK;

/* Another connection to the same store, for a thread that only reads: what was committed when its store_begin() came,
 * until its store_commit(), however much is written meanwhile. Not for one in memory. On failure the words are
 * store_error(store). To be freed before the store. */
int store_open_reader(Store *store, Store **ret) MUST_CHECK;
/* From any thread: what it is doing ends soon, with -ECANCELED. */
void store_interrupt(Store *reader);

const char *store_error(const Store *store);
const char *store_path(const Store *store); /* "" in memory */
Text store_library(Arena *arena);           /* what it is made with: "SQLite 3.40.1" */
/* What belongs behind the words about -EUCLEAN. */
#define STORE_WAY_OUT "The file is kept as it is; restore the last backup: closedloopd --restore BACKUP"
/* -EIO or -EUCLEAN once any call has met it, over whichever connection, also one whose caller went on: the process has to
 * leave, and until then nothing is written any more. store_error() has the words then. Otherwise 0. */
int store_failure(Store *store);

/* The most rows of a list for a person, also where its limit is 0. */
enum {
        STORE_LIST_MAX = 10000
};

int store_begin(Store *store) MUST_CHECK;
int store_commit(Store *store) MUST_CHECK;
void store_rollback(Store *store);
/* Commits what went well, and rolls back what ended with an error r, also that of store_begin(). Gives the error. */
int store_end(Store *store, int r) MUST_CHECK;

/* A ticket, if the last transaction's commit has failed and may have been made all the same; else 0. Whether it was is known
 * from the next store_begin() on that succeeds. */
int64_t store_doubt(const Store *store);
bool store_was_committed(const Store *store, int64_t ticket);

/* May other instances write to it? They take turns: from store_begin() to its end a writer has the store to itself. */
bool store_is_shared(const Store *store);

/* All zeros where the store is not shared. */
typedef struct StoreTurn {
        int64_t number;    /* grows with each commit that has written, whoever makes it */
        bool others_wrote; /* since the last commit of this connection; also if that was lost meanwhile */
        WallTime now;      /* by the database's clock */
} StoreTurn;
StoreTurn store_turn(const Store *store); /* after store_begin() */
/* The same outside transactions: waits for nobody and writes nothing. */
int store_peek(Store *store, StoreTurn *ret) MUST_CHECK;

/* Outside transactions. A trivial read for the watchdog, which also counts what has become overdue; a checkpoint when
 * there is nothing else to do. */
int store_probe(Store *store, WallTime now) MUST_CHECK;
int store_checkpoint(Store *store) MUST_CHECK;

/* So many bytes of the disk are kept for the hour in which it is full; 0: none. -ENOSPC: there is too little room for
 * them and as much again; other errors: they cannot be kept, which changes nothing else. Outside transactions. */
int store_room_keep(Store *store, int64_t bytes) MUST_CHECK;
/* Gives them up. False: there are none. */
bool store_room_release(Store *store);

/* ---- asking ahead ------------------------------------------------------------------------------------------------ */

/* Saves a turn on a shared store round trips, and changes nothing of what it finds. While is_asking, the usual look-ups of a
 * case, its answers and its deliveries are only sent on their way, and what they give means nothing; made again later, they
 * need not wait. */
void store_ask_ahead(Store *store, bool is_asking);
/* The next store_begin() calls this, perhaps more than once: what it asks ahead needs no round trip of its own. */
void store_ask_first(Store *store, void (*ask)(void *userdata), void *userdata);
/* Likewise, so that no write has to be waited for: of this answer, of new deliveries of this case, of this delivery. */
void store_response_foresee(Store *store, Text source, Text id, const Place *place);
void store_deliveries_foresee(Store *store, int64_t case_number);
void store_delivery_foresee(Store *store, int64_t row);

/* ---- checks ----------------------------------------------------------------------------------------------------- */

/* How far the store has been looked through; all zeros at the beginning. */
typedef struct StoreCheck {
        int tables, checked;
        bool is_done, is_too_large; /* to be looked through while it is in use */
} StoreCheck;
/* The next table with its indexes. -EUCLEAN: damaged. */
int store_check_step(Store *store, StoreCheck *check) MUST_CHECK;

/* A look from outside, before a start or beside a daemon that has it: whose it is (user: whom the service runs as),
 * what it lies on, what it says that it is. 1: it can be used, 0: it is not there yet. Writes nothing, needs no Store.
 */
int store_look(const char *path, unsigned user, Arena *arena, Text *ret_message) MUST_CHECK;
/* The same of PostgreSQL; 0: a start will make or upgrade the tables. */
int store_look_shared(const char *conninfo, const char *password, Arena *arena, Text *ret_message) MUST_CHECK;

/* ---- backups ---------------------------------------------------------------------------------------------------- */

/* A copy of the store as it is when it begins, in steps, from a reader; one at a time. Nothing is at `file` before
 * store_copy_publish(): until then it is FILE.part. -EEXIST: there is something; -EAGAIN: too much is written meanwhile.
 * An error's words are in store_error(); free the copy before the store. */
typedef struct StoreCopy StoreCopy;
int store_copy_begin(Store *reader, const char *file, StoreCopy **ret) MUST_CHECK;
int store_copy_step(StoreCopy *copy, int *ret_percent) MUST_CHECK; /* 100: it is all there, synced and closed */
const char *store_copy_part(const StoreCopy *copy);
int store_copy_publish(StoreCopy *copy, const char *file, int64_t *ret_bytes) MUST_CHECK;
StoreCopy *store_copy_free(StoreCopy *copy); /* what was not published goes */
DEFINE_CLEANUP(StoreCopy, store_copy_free)

/* Reads a whole backup: 0 if it is one, of a version that this program knows, and undamaged. *ret_message says what is
 * wrong with it. Needs no Store. */
int store_verify(const char *file, Arena *arena, Text *ret_message) MUST_CHECK;
/* Puts a copy of a good backup in the place of the store at path, which is kept beside it under a name with the time.
 * -EBUSY while a daemon has the store. *ret_message says what was done, or why nothing was. */
int store_restore(const char *path, const char *backup, WallTime now, Arena *arena, Text *ret_message) MUST_CHECK;

/* ---- from one database into the other --------------------------------------------------------------------------- */

typedef struct TableProof {
        const char *table;
        int64_t rows;
        uint64_t digest; /* of all their values */
} TableProof;

typedef struct Transfer {
        const char *file; /* SQLite's */
        bool is_back;     /* into that, which is not there yet; else out of it */
        TableProof *tables; /* as they were read from the source, and again from the target before it committed */
        size_t table_count;
        Text message; /* of a failure */
} Transfer;
/* All or nothing; afterwards `shared` is only good for store_doubt() and store_free(). -EBUSY: either is in use; -EEXIST: the
 * target is not empty; -EUCLEAN: the proof has failed. */
int store_transfer(Store *shared, Transfer *t, Arena *arena) MUST_CHECK;

/* ---- offsets ---------------------------------------------------------------------------------------------------- */

typedef struct OffsetRow {
        Text topic;
        int32_t partition;
        int64_t next_offset;
        int64_t generation;    /* an operator's reset raises it: fences whoever had the old one */
        int64_t anchor_offset; /* the last record read; -1: none yet */
        WallTime anchor_time;
        uint64_t anchor_hash;
        int32_t log; /* see Place */
} OffsetRow;

/* Compare and swap: from the stored (next_offset = from, generation) to row->next_offset and its anchor. -ESTALE if
 * the row is not as expected. The first statements of every intake transaction. */
int store_offset_move(Store *store, const OffsetRow *row, int64_t from) MUST_CHECK;
/* A partition that was never seen. -EEXIST if it was. */
int store_offset_add(Store *store, const OffsetRow *row) MUST_CHECK;
int store_offsets(Store *store, Arena *arena, OffsetRow **ret_rows) MUST_CHECK; /* also outside a transaction */

/* An operator, or a gap, moves a partition: from what is stored in row (next_offset, generation) to next_offset in this
 * log, without an anchor and as the next generation. -ESTALE if the row is not as expected. */
int store_offset_place(Store *store, const OffsetRow *row, int64_t next_offset, int32_t log) MUST_CHECK;

/* Records that were never read, and never will be unless somebody puts the partition back. */
typedef enum GapWhy {
        GAP_EXPIRED, /* Kafka had deleted them before they were read */
        GAP_SKIPPED, /* an operator went on behind them */
        GAP_WHY_MAX,
} GapWhy;

const char *gap_why_text(GapWhy why);

typedef struct GapRow {
        Text topic;
        int32_t partition;
        int64_t from, to; /* the first that is missing, and the one behind the last */
        GapWhy why;
        WallTime found_at;
} GapRow;

int store_gap_add(Store *store, const GapRow *row) MUST_CHECK;
/* How many there are and how many offsets they hold. Also outside a transaction. */
int store_gaps_count(Store *store, int64_t *ret_gaps, int64_t *ret_records) MUST_CHECK;

/* The process has died while it judged this record: one death more. A thousand of them are kept; of more, those that
 * reading has passed are forgotten. */
int store_attempt_add(Store *store, Text topic, int32_t partition, int64_t offset) MUST_CHECK;
int store_attempts(Store *store, Arena *arena, Place **ret_rows) MUST_CHECK; /* also outside a transaction */

/* A part of a long list, counted from its newest row. */
typedef struct Page {
        size_t skip, limit; /* limit 0: all */
} Page;
#define PAGE_ALL ((Page){ 0, 0 })

/* ---- responses -------------------------------------------------------------------------------------------------- */

typedef struct ResponseRow {
        int64_t row;
        int64_t case_number; /* 0: it waits for more of itself */
        Text source, id;
        Place place;
        WallTime submitted_at, recorded_at;
        int32_t submitted_note;
        Text fields; /* JSON object of the mapped fields */
        Text trail;  /* JSON object: rules tried, routes tried */
        Text traceparent;

        /* of one that grows; its place is that of its newest record, its times are those of its first */
        WallTime settles_at; /* it waits until then; unset: it is in a case */
        WallTime changed_at; /* the last `submitted` that a later record gave */
        int32_t changes;
        bool is_withdrawn; /* as it reads now, it asks for no call */
} ResponseRow;

/* The keys: (source, id), and (topic, partition, offset, log). */
int store_response_add(Store *store, ResponseRow *row) MUST_CHECK;
int store_response_find(Store *store, Text source, Text id, Arena *arena, ResponseRow *ret) MUST_CHECK; /* -ENOENT */
int store_response_remove(Store *store, int64_t row) MUST_CHECK;
/* Of those that wait, the one that settles first. -ENOENT */
int store_response_waiting(Store *store, Arena *arena, ResponseRow *ret) MUST_CHECK;
/* The clock was set back: they wait no longer for that. */
int store_responses_shift(Store *store, Span by) MUST_CHECK;
typedef struct ResponseKey {
        int64_t row;
        Text source, id, customer;
        WallTime recorded_at;
} ResponseKey;
/* Of those with a smaller number, the newest first. */
int store_response_ids(Store *store, int64_t before, size_t limit, bool with_customers, Arena *arena,
                       ResponseKey **ret_rows) MUST_CHECK;
/* What a case is about: its newest answer that is not withdrawn, else its newest. -ENOENT */
int store_response_of_case(Store *store, int64_t case_number, Arena *arena, ResponseRow *ret) MUST_CHECK;
/* When the first of a case's answers was given that was not given before t; WALL_NEVER: there is none. */
int store_response_after(Store *store, int64_t case_number, WallTime t, WallTime *ret) MUST_CHECK;
/* The newest first. */
int store_responses_of_case(Store *store, int64_t case_number, Page page, Arena *arena,
                            ResponseRow **ret_rows) MUST_CHECK;
/* Of whatever source: ids repeat between them. */
int store_responses_of_id(Store *store, Text id, Arena *arena, ResponseRow **ret_rows) MUST_CHECK;

/* A customer who is to be thanked. */
typedef struct PromoterRow {
        ResponseRow answer; /* row: that of the delivery that asks for the thanks */
        Text customer;
        WallTime thanked_at;
} PromoterRow;

/* The key: the customer. Some of those who answered before kept_from go, this customer first. */
int store_promoter_add(Store *store, const PromoterRow *row, WallTime kept_from) MUST_CHECK;
int store_promoter_load(Store *store, int64_t number, Arena *arena, PromoterRow *ret) MUST_CHECK; /* -ENOENT */
/* Once, and only by who was asked to; anything else changes nothing. */
int store_promoter_thank(Store *store, int64_t number, Text by, WallTime now) MUST_CHECK;

/* ---- cases ------------------------------------------------------------------------------------------------------ */

/* With its texts and steps in the arena. */
Case case_copy(Arena *arena, const Case *c);

/* The number for a case that is about to be opened: its answer is stored first, and has it, too. */
int store_case_next(Store *store, int64_t *ret) MUST_CHECK;
/* The case's policy has to be kept before (-ENOENT). */
int store_case_add(Store *store, const Case *c) MUST_CHECK;
/* From what it was when it was loaded. -ESTALE if somebody else has changed it since. */
int store_case_save(Store *store, const Case *before, const Case *c) MUST_CHECK;
int store_case_load(Store *store, int64_t number, Arena *arena, Case *ret) MUST_CHECK; /* -ENOENT */
/* The newest case of this customer in this source. -ENOENT */
int store_case_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret) MUST_CHECK;
/* Of the newest 64 of them: the newest open one, else the newest contacted one. -ENOENT */
int store_case_not_closed_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret) MUST_CHECK;

/* Of the newest 256 of a customer over all sources, or of an account: the live ones that wait for a call, and those in
 * which somebody was reached after `since`. The newest first. */
typedef struct InTouch {
        WallTime since;
        size_t limit;
        int64_t beside; /* a case that may be left out; 0: none */
} InTouch;
int store_customer_in_touch(Store *store, Text customer, InTouch which, Arena *arena, Case **ret_rows) MUST_CHECK;
int store_account_in_touch(Store *store, int64_t account, InTouch which, Arena *arena, Case **ret_rows) MUST_CHECK;

/* A place in a list of cases that is in the order of a time; zeros: its beginning. */
typedef struct CasePlace {
        WallTime at;
        int64_t number;
} CasePlace;
/* Cases with due_at <= now, behind `after`, the longest overdue first. */
int store_cases_due(Store *store, CasePlace after, WallTime now, size_t limit, Arena *arena,
                    CasePlace **ret_rows) MUST_CHECK;
/* The earliest due_at after that of all; WALL_NEVER if nothing waits. Also outside a transaction. */
int store_next_due(Store *store, WallTime after, WallTime *ret) MUST_CHECK;
/* How many are due; counts no further than 100,000. */
int store_count_due(Store *store, WallTime now, int64_t *ret) MUST_CHECK;

/* Who owns the open, live cases: a page of them, behind `after`, in the order of their windows. */
typedef struct CaseOwner {
        CasePlace place;
        Text owner;
        Text away; /* for whom they stand in; absent: nobody */
        bool is_held;
} CaseOwner;
int store_case_owners(Store *store, CasePlace after, size_t limit, Arena *arena, CaseOwner **ret_rows) MUST_CHECK;

/* Their live ones that are not closed: who waits for a call first, then by the end of the window. */
int store_cases_of_owner(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows) MUST_CHECK;

typedef struct CaseFilter {
        bool only_open;    /* not closed */
        bool only_overdue; /* open and not a shadow, and the window has ended before `now` */
        WallTime now;
        Text owner, customer, territory; /* absent: any */
        int64_t before; /* only numbers below it; 0: all */
        size_t limit;
} CaseFilter;
/* Newest first. Also outside a transaction. By owner or territory alone, only the newest 100,000 (of the open ones, if
 * only those are asked for) are looked through. */
int store_cases(Store *store, const CaseFilter *filter, Arena *arena, Case **ret_rows) MUST_CHECK;

/* The stored form of an event. Its JSON is complete: reading it back gives the same event (S5). */
void case_event_write(const CaseEvent *event, JsonWriter *w);
bool case_event_read(Arena *arena, const JsonValue *object, EventKind kind, CaseEvent *ret);

/* ---- events ----------------------------------------------------------------------------------------------------- */

typedef struct EventRow {
        int64_t case_number;
        int32_t sequence;
        CaseEvent event;
} EventRow;
/* Has the case been with them? */
bool events_name_owner(const EventRow *events, int count, Text id);

int store_event_add(Store *store, const EventRow *row) MUST_CHECK;
/* What this key stands for; that of the case, if several have it. -ENOENT */
int store_event_of_key(Store *store, Text key, int64_t case_number, Arena *arena, EventRow *ret) MUST_CHECK;
/* The newest first. */
int store_events(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows) MUST_CHECK;
/* Of these, what people did. */
int store_acts(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows) MUST_CHECK;

/* An event that kafka.events does not have yet. */
typedef struct EventOut {
        int64_t row; /* counts them in the order in which they were committed */
        int64_t case_number;
        int32_t sequence;
        Text type; /* as other systems know it: "case.opened" */
} EventOut;
/* Hands out row->row: never the same one twice, as long as the store is open. */
int store_event_out_add(Store *store, EventOut *row) MUST_CHECK;
/* The next `limit` behind `after`, those of a case together and in their order. */
int store_events_out(Store *store, int64_t after, size_t limit, Arena *arena, EventOut **ret_rows) MUST_CHECK;
/* They are there now, up to this row. */
int store_events_out_trim(Store *store, int64_t up_to) MUST_CHECK;

/* An event, and the case as it stood after it. Of a case with more than a hundred events: as it stands now. */
int store_case_then(Store *store, int64_t number, int32_t sequence, Arena *arena, CaseEvent *ret_event,
                    Case *ret) MUST_CHECK;

/* ---- deliveries ------------------------------------------------------------------------------------------------- */

int store_delivery_add(Store *store, Delivery *row) MUST_CHECK;
/* The largest number so far; 0: there is none. */
int store_delivery_last(Store *store, int64_t *ret) MUST_CHECK;
/* state, next_at, first_tried_at, ended_at, attempts, code, detail, fell_over of a delivery that is pending, or that
 * was dropped or failed meanwhile (its result came later; an administrator retries it). An accepted one stays as it is,
 * which is no error. -ENOENT */
int store_delivery_save(Store *store, const Delivery *row) MUST_CHECK;
/* One that was accepted has failed all the same: it came back. */
int store_delivery_come_back(Store *store, const Delivery *row) MUST_CHECK;
int store_delivery_load(Store *store, int64_t row, Arena *arena, Delivery *ret) MUST_CHECK; /* -ENOENT */

/* The numbers of a case's pending ones. */
int store_deliveries_pending(Store *store, int64_t case_number, Arena *arena, int64_t **ret_rows) MUST_CHECK;
/* A pending one becomes dropped; others stay as they are. */
int store_delivery_drop(Store *store, int64_t row, WallTime now) MUST_CHECK;
/* Pending ones for the same case, epoch, rung, occurrence and recipient on other channels become dropped: another
 * channel was accepted. */
int store_delivery_drop_others(Store *store, const Delivery *accepted, WallTime now) MUST_CHECK;

/* What became of the owner's alert in this epoch: the messages `alert` and `reopened` with why = owner, dropped ones
 * aside. A pending one that fell over counts as given up, as it has outlasted its patience.
 * *ret_told_at: the first acceptance; of a pending one when it is tried next. */
int store_alert_state(Store *store, int64_t case_number, int32_t epoch, AlertState *ret,
                      WallTime *ret_told_at) MUST_CHECK;

/* Pending on this channel with next_at <= now, in order of next_at: the page begins with the first of them. Only their
 * rows' numbers, which stand in the index: whoever looks for a few passes over many that are on their way. */
int store_deliveries_due(Store *store, Text channel, WallTime now, Page page, Arena *arena,
                         int64_t **ret_rows) MUST_CHECK;
/* Of the first 512 that are pending on this channel, whenever their time is: one that was tried, or put off. -ENOENT */
int store_delivery_tried(Store *store, Text channel, Arena *arena, Delivery *ret) MUST_CHECK;
/* The clock was set: what is pending waits no longer for that, and has been tried for as long as before. */
int store_deliveries_shift(Store *store, Span by) MUST_CHECK;
/* The earliest next_at of a pending delivery on this channel after `after`; WALL_NEVER. */
int store_delivery_next(Store *store, Text channel, WallTime after, WallTime *ret) MUST_CHECK;
/* Those that were tried, or put off, and have their next time after now: it is now. At most max of them. */
int store_deliveries_wake(Store *store, Text channel, WallTime now, size_t max, size_t *ret_count) MUST_CHECK;
/* Channels for which something is pending, by name. Also outside a transaction. */
int store_delivery_channels(Store *store, Arena *arena, Text **ret_rows) MUST_CHECK;
typedef struct DeliveryFilter {
        int64_t case_number; /* 0: any */
        int64_t list;        /* given: its entries in their order, whatever else is asked for */
        bool only_failed;
        size_t limit;
} DeliveryFilter;
/* The newest first. */
int store_deliveries(Store *store, const DeliveryFilter *filter, Arena *arena, Delivery **ret_rows) MUST_CHECK;

/* ---- lists: see daemon/turn/gate.c and list.c ------------------------------------------------------------------- */

typedef struct GateRow {
        Text recipient, channel;
        ListKind kind;
        WallTime passed_at; /* when the last message or list left */
        int64_t list;       /* the last one that was begun; 0: none */
} GateRow;
/* By its first three members; one that was never saved stays as it is. */
int store_gate_load(Store *store, Arena *arena, GateRow *gate) MUST_CHECK;
int store_gate_save(Store *store, const GateRow *gate) MUST_CHECK;

/* One more message counts towards their limit; those before kept_from and after now no longer do. */
int store_passed_add(Store *store, Text recipient, WallTime now, WallTime kept_from) MUST_CHECK;
/* When the one so far back left; 1: the last. Unset: there are fewer. */
int store_passed_at(Store *store, Text recipient, WallTime now, int back, WallTime *ret) MUST_CHECK;

/* The list itself, on each channel that was asked, in that order. */
int store_list(Store *store, int64_t list, Arena *arena, Delivery **ret_rows) MUST_CHECK;
int store_list_counts(Store *store, int64_t list, ListCounts *ret) MUST_CHECK;
/* The cases of its pending entries, by rank. */
int store_list_cases(Store *store, int64_t list, Arena *arena, int64_t **ret_rows) MUST_CHECK;
/* By rank; never those that were dropped. */
int store_entries(Store *store, int64_t list, bool only_pending, Page page, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* The pending ones, on whatever list. beside: one that may be left out; 0: none. */
int store_entries_of_case(Store *store, int64_t case_number, int64_t beside, Arena *arena, Delivery **ret_rows) MUST_CHECK;

/* The entries of a list that are in this state have to hear what became of it. */
typedef struct SweepRow {
        int64_t list;
        DeliveryState state;
        int64_t after; /* up to this one they have */
} SweepRow;
int store_sweep_save(Store *store, const SweepRow *sweep) MUST_CHECK;
int store_sweep_next(Store *store, SweepRow *ret) MUST_CHECK; /* -ENOENT */
int store_sweep_entries(Store *store, const SweepRow *sweep, size_t limit, Arena *arena, Delivery **ret_rows) MUST_CHECK;
int store_sweep_end(Store *store, const SweepRow *sweep) MUST_CHECK;

/* ---- silences --------------------------------------------------------------------------------------------------- */

int store_silence_add(Store *store, Silence *s) MUST_CHECK;
int store_silence_save(Store *store, const Silence *s) MUST_CHECK;
/* The newest first. Also outside a transaction. */
int store_silences(Store *store, bool with_over, Arena *arena, Silence **ret_rows) MUST_CHECK;
/* The cases that it holds back. */
int store_cases_silenced(Store *store, int64_t silence, size_t limit, Arena *arena, int64_t **ret_rows) MUST_CHECK;
int store_count_silenced(Store *store, int64_t silence, int64_t *ret) MUST_CHECK;

/* ---- drills ----------------------------------------------------------------------------------------------------- */

typedef struct DrillRow {
        int64_t row;
        WallTime began_at, read_at, told_at; /* as far as it has come; the last: it has passed */
        WallTime until;
        int64_t case_number; /* 0: none */
        Text fault;          /* absent: it has not failed */
        bool is_over;        /* its case was closed */
} DrillRow;
int store_drill_add(Store *store, DrillRow *row) MUST_CHECK;
int store_drill_save(Store *store, const DrillRow *row) MUST_CHECK;
int store_drills(Store *store, size_t limit, Arena *arena, DrillRow **ret_rows) MUST_CHECK; /* the newest first */

/* ---- digests ---------------------------------------------------------------------------------------------------- */

int store_digest_add(Store *store, Digest *row) MUST_CHECK; /* the key, unless it is asked for: reader, kind, end */
int store_digest_load(Store *store, int64_t row, Arena *arena, Digest *ret) MUST_CHECK; /* -ENOENT */
/* Only one of their own. That it was opened does not replace what they have said. */
int store_digest_rate(Store *store, int64_t row, Text reader, Rating rating) MUST_CHECK;
/* Those that a mail server has accepted, the newest first. */
int store_digests_got(Store *store, Text reader, size_t limit, Arena *arena, Digest **ret_rows) MUST_CHECK;

/* ---- people ----------------------------------------------------------------------------------------------------- */

/* Those that were told, or that feeds have said. They are few, and are written all at once. */
int store_absences(Store *store, Arena *arena, Absence **ret_rows) MUST_CHECK;
int store_absences_save(Store *store, AbsenceList all) MUST_CHECK;
int store_absences_version(Store *store, int64_t *ret) MUST_CHECK; /* one more each time that they are saved */
/* The next, in byte order, who has a live case that is not closed. -ENOENT */
int store_owner_after(Store *store, Text owner, Arena *arena, Text *ret) MUST_CHECK;
/* How many of their live cases wait for a call; counts no further than max. */
int store_owner_load(Store *store, Text owner, int64_t max, int64_t *ret) MUST_CHECK;
/* ---- the counts of each day, signals ---------------------------------------------------------------------------- */

int store_tally_add(Store *store, const Tally *more) MUST_CHECK; /* to what that day has */
int store_tallies(Store *store, TallyKind kind, Text name, size_t limit, Arena *arena, TallyList *ret) MUST_CHECK;
/* The next name of which something was counted. -ENOENT */
int store_tally_after(Store *store, TallyKind kind, Text name, Arena *arena, Text *ret) MUST_CHECK;

/* There as long as it holds. */
typedef struct SignalRow {
        TallyKind kind;
        Text name;
        int64_t day; /* on which it was found */
        Text words;
} SignalRow;
int store_signal_add(Store *store, const SignalRow *row) MUST_CHECK;
int store_signal_remove(Store *store, TallyKind kind, Text name) MUST_CHECK;
int store_signal_load(Store *store, TallyKind kind, Text name, Arena *arena, SignalRow *ret) MUST_CHECK; /* -ENOENT */
int store_signals(Store *store, Arena *arena, SignalRow **ret_rows) MUST_CHECK; /* the newest first */
/* Those that were not told yet; from now on they were. */
int store_signals_take(Store *store, TallyKind kind, Arena *arena, SignalRow **ret_rows) MUST_CHECK;
/* A key account's counts and its signal go, and its name, as it was shown, from the messages of signals. */
int store_account_erase(Store *store, Text name, Text shown) MUST_CHECK;
/* The point of a chart that has opened a unit's case. */
typedef struct Shift {
        int64_t case_number;
        Text unit, cause; /* one of outcomes.causes; absent: unhappy answers as a whole */
        int64_t first_day, last_day;
} Shift;

int store_shift_add(Store *store, const Shift *shift) MUST_CHECK;
/* Back from that case. */
int store_shifts(Store *store, Text unit, int64_t case_number, size_t limit, Arena *arena, Shift **ret_rows) MUST_CHECK;
/* The open ones in MODE_UNIT; owner absent: anybody's. */
int store_cases_of_units(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows) MUST_CHECK;

/* ---- channels, policies, dead letters, meta --------------------------------------------------------------------- */

/* How a channel does, or the host that several lead to: what has to survive a restart. One that works has no row. */
typedef struct ChannelRow {
        Text name;
        WallTime failing_since;
        WallTime told_at;  /* to operators */
        WallTime again_at; /* it is not tried before */
        Text detail;
} ChannelRow;
int store_channel_save(Store *store, const ChannelRow *row) MUST_CHECK;
int store_channel_forget(Store *store, Text name) MUST_CHECK;
int store_channels(Store *store, Arena *arena, ChannelRow **ret_rows) MUST_CHECK;

/* A person's address on a channel is no more (HTTP 404, 410), until somebody wants it tried again: that of one
 * recipient, recipient absent: all of the channel's; channel absent, too: all there are. */
int store_address_lose(Store *store, Text channel, Text recipient, WallTime now, Text reason) MUST_CHECK;
int store_addresses_try(Store *store, Text channel, Text recipient) MUST_CHECK;
typedef struct LostAddress {
        Text channel, recipient;
} LostAddress;
int store_addresses_lost(Store *store, Arena *arena, LostAddress **ret_rows) MUST_CHECK;

/* Keeps the policy's text by name and version. -EEXIST: that version is there with another text. */
int store_policy_keep(Store *store, const Policy *policy, WallTime now) MUST_CHECK;
int store_policy_text(Store *store, Text name, int version, Arena *arena, Text *ret) MUST_CHECK; /* -ENOENT */
/* All, with name, version and text. Also outside a transaction. */
int store_policies(Store *store, Arena *arena, Policy **ret_rows) MUST_CHECK;

typedef enum DeadLetterState {
        DEAD_LETTER_KEPT,    /* no topic is configured */
        DEAD_LETTER_PENDING, /* has to be written to the topic */
        DEAD_LETTER_PUBLISHED,
        DEAD_LETTER_REPLAYED, /* could be read after all */
        DEAD_LETTER_LEFT,     /* somebody has decided that it stays as it is */
        DEAD_LETTER_STATE_MAX,
} DeadLetterState;

/* The reason of a record that the process dies of. */
#define DEAD_LETTER_POISON "poison"

const char *dead_letter_state_text(DeadLetterState state);

typedef struct DeadLetterRow {
        int64_t row;
        Place place;
        Text reason;         /* "not JSON", "there is no such case", ... */
        Text key, value;     /* the original bytes; absent: null */
        int64_t value_bytes; /* out, of store_dead_letters_all() */
        int64_t bytes;       /* out: of key, value and headers, as long as they are kept */
        Text headers;        /* JSON array of [name, base64 value] */
        WallTime recorded_at;
        DeadLetterState state;
} DeadLetterRow;

/* The key: (topic, partition, offset, log). */
int store_dead_letter_add(Store *store, DeadLetterRow *row) MUST_CHECK;
/* Replayed and left are somebody's decision; the others follow on pending. 1: it is in this state now;
 * 0: it is not there, or not pending any more, which is no error. */
int store_dead_letter_save(Store *store, int64_t row, DeadLetterState state) MUST_CHECK;
/* The newest first, without key, value and headers. */
int store_dead_letters_all(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows) MUST_CHECK;
/* The oldest of those that have to be written to the topic; those with a larger number that still have their bytes and
 * were not replayed, in order. Both are fewer than `limit`, but at least one, where they are large. */
int store_dead_letters_pending(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows) MUST_CHECK;
int store_dead_letters_after(Store *store, int64_t row, size_t limit, Arena *arena,
                             DeadLetterRow **ret_rows) MUST_CHECK;
/* Takes the bytes (not the row) of the oldest until what is kept fits, at most 1,000 a call: of those that are in their
 * topic or were replayed, and then, if takes_all, of those that are nowhere else; *ret_lost is how many of these. */
int store_dead_letters_trim(Store *store, int64_t bytes_max, bool takes_all, int64_t *ret_lost) MUST_CHECK;

int store_meta_get(Store *store, const char *key, Arena *arena, Text *ret) MUST_CHECK; /* absent: TEXT_NONE */
int store_meta_set(Store *store, const char *key, Text value) MUST_CHECK;

/* Unhappy answers that were only counted, because they have no customer: of each source, by territory. */
typedef struct AnonymousRow {
        Text source, territory; /* the latter as territories.csv has it; absent: none of these */
        int64_t answers;
        WallTime first_at, last_at;
} AnonymousRow;
int store_anonymous_add(Store *store, Text source, Text territory, WallTime now) MUST_CHECK;
int store_anonymous(Store *store, size_t limit, Arena *arena, AnonymousRow **ret_rows) MUST_CHECK; /* most first */

/* ---- instances that share a store: see daemon/turn/instance.c --------------------------------------------------- */

typedef struct InstanceRow {
        int64_t id;   /* another one at each start */
        int64_t seat; /* the same after a restart, and never that of another process that runs */
        Text name, version;
        Text config; /* a hash of its configuration; absent, like the next: it has not said yet */
        Text state;  /* JSON object */
        WallTime started_at, seen_at, expires_at;
        int64_t heard; /* the news up to this one */
} InstanceRow;
int store_instance_save(Store *store, const InstanceRow *row) MUST_CHECK;
int store_instance_remove(Store *store, int64_t id) MUST_CHECK;                     /* with its leases */
int store_instances(Store *store, Arena *arena, InstanceRow **ret_rows) MUST_CHECK; /* by name; also outside a turn */

/* Work that only this instance may do, as long as it has its row. */
typedef struct LeaseRow {
        Text name;
        int64_t instance;
} LeaseRow;
int store_lease_add(Store *store, const LeaseRow *row) MUST_CHECK;
int store_lease_remove(Store *store, Text name) MUST_CHECK;
int store_leases(Store *store, Arena *arena, LeaseRow **ret_rows) MUST_CHECK; /* also outside a transaction */

/* What one transaction has changed of that which instances keep in memory. */
typedef struct NewsRow {
        int64_t sequence; /* one more than the last */
        int64_t instance;
        Text items; /* JSON */
} NewsRow;
int store_news_add(Store *store, const NewsRow *row) MUST_CHECK;
/* From that one on, in order. Also outside a transaction. */
int store_news(Store *store, int64_t from, size_t limit, Arena *arena, NewsRow **ret_rows) MUST_CHECK;
int store_news_trim(Store *store, int64_t before) MUST_CHECK;

/* ---- forgetting ------------------------------------------------------------------------------------------------- */

typedef struct ForgettingRow {
        int64_t last_case, last_letter; /* up to which they were put among those that age */
        WallTime round_at;              /* by which time the last round of retention went; unset: there was none */
        WallTime asked_at;              /* when the last customer was forgotten who had asked for it; unset: none */
} ForgettingRow;
int store_forgetting(Store *store, ForgettingRow *ret) MUST_CHECK; /* also outside a transaction */
int store_forgetting_save(Store *store, const ForgettingRow *row) MUST_CHECK;

/* Keeps the mark (id_mark()); all their cases wait to be erased, and what belongs to no case is. */
int store_customer_forget(Store *store, Text customer, Text mark, WallTime now) MUST_CHECK;
int store_forgotten_at(Store *store, Text mark, WallTime *ret) MUST_CHECK; /* unset: never */

/* What is stored about a customer beside their cases, as an array of {what, row}. */
int store_beside_write(Store *store, Text customer, bool with_personal, Arena *arena, JsonWriter *w) MUST_CHECK;
/* The messages that ask somebody to thank them. */
int store_thanks_of_customer(Store *store, Text customer, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Erases at most `limit` such rows of a source that are too old; gives how many. */
int store_beside_age(Store *store, Text source, const Retention *retention, WallTime now, int limit) MUST_CHECK;
/* Of which anything was ever stored; names of topics are among them. */
int store_sources(Store *store, Arena *arena, Text **ret_rows) MUST_CHECK;

typedef enum AgeingKind {
        AGEING_ASKED, /* a case whose customer has asked to be forgotten, however old it is */
        AGEING_PERSON,
        AGEING_COMMENTS,
        AGEING_LETTER,
        AGEING_KIND_MAX,
} AgeingKind;

/* Something that is to be erased once it is too old. The key: (number, kind). */
typedef struct AgeingRow {
        int64_t number; /* of the case, or of the dead letter */
        AgeingKind kind;
        Text source;    /* of a dead letter: its topic */
        WallTime since; /* it is not older than this */
} AgeingRow;
/* The next `limit` cases or dead letters begin to wait. 1: there are more. */
int store_ageing_fill(Store *store, int64_t limit, ForgettingRow *so_far) MUST_CHECK;
int store_ageing_add(Store *store, const AgeingRow *row) MUST_CHECK; /* of two the older stays */
int store_ageing_take(Store *store, const AgeingRow *row) MUST_CHECK;
/* Of the first source whose name comes behind `after`. -ENOENT */
int store_ageing_oldest(Store *store, AgeingKind kind, Text after, Arena *arena, AgeingRow *ret) MUST_CHECK;
int store_case_answered_at(Store *store, int64_t case_number, WallTime *ret) MUST_CHECK; /* last */

/* In their order, behind that one; of dead letters those that have their bytes, and fewer where they are large. */
int store_responses_after(Store *store, int64_t case_number, int64_t row, size_t limit, Arena *arena,
                          ResponseRow **ret_rows) MUST_CHECK;
int store_events_after(Store *store, int64_t case_number, int32_t sequence, size_t limit, Arena *arena,
                       EventRow **ret_rows) MUST_CHECK;
int store_dead_letters_whole(Store *store, int64_t row, size_t limit, Arena *arena,
                             DeadLetterRow **ret_rows) MUST_CHECK;

/* In memory: every text that may be personal, but for those of follow-ups; the bytes, and what the reason quotes. */
void case_event_erase(CaseEvent *event, Arena *arena);
void dead_letter_erase(DeadLetterRow *row, Arena *arena);

/* What is personal in the row becomes what is given. */
int store_response_erase(Store *store, const ResponseRow *row) MUST_CHECK;
int store_event_erase(Store *store, const EventRow *row) MUST_CHECK;
int store_dead_letter_erase(Store *store, int64_t row) MUST_CHECK;
int store_deliveries_erase(Store *store, int64_t case_number) MUST_CHECK; /* those that have ended lose their words */
int store_deliveries_drop(Store *store, int64_t case_number, WallTime now) MUST_CHECK; /* all that are pending */

/* Outside transactions: what was erased from the tables leaves the files, too. -EBUSY: not while somebody reads. */
int store_wipe(Store *store) MUST_CHECK;

/* ---- figures ---------------------------------------------------------------------------------------------------- */

typedef struct StoreCounts {
        int64_t cases[CASE_STATE_MAX];
        int64_t overdue;     /* open, not a shadow, the window ended ... */
        WallTime overdue_at; /* ... before this */
        int64_t deliveries_pending, deliveries_failed;
        WallTime oldest_pending; /* next in line since; WALL_NEVER */
        int64_t dead_letters, dead_letter_bytes;
        int64_t poison;        /* of these: the process dies of them, and nobody has decided yet what becomes of them */
        WallTime poison_since; /* the first of them */
        int64_t events_out;    /* that kafka.events does not have yet */
        WallTime events_since; /* when the first of them was recorded */
} StoreCounts;
/* Also outside a transaction; reads indexes only where it can. */
int store_counts(Store *store, WallTime now, StoreCounts *ret) MUST_CHECK;

/* A row of v_followed, which says what each is. */
typedef struct Followed {
        Text unit, source;
        int64_t day, case_number;
        CaseMode mode;
        WallTime asked_at, promised_at, ends_at, reached_at, second_at;
        Real value, second_score, kept;
        int64_t minutes, untimed;
} Followed;

/* What is found out of each. */
typedef enum Gauge {
        GAUGE_IN_TIME,
        GAUGE_WAIT, /* seconds, a week at most */
        GAUGE_SECOND_SCORE,
        GAUGE_KEPT,
        GAUGE_MAX,
} Gauge;

/* Those of one unit and day. In a gauge they count once its time has run out: else the quick ones would count first. */
typedef struct FollowedDay {
        int64_t day, customers, live, control;
        struct {
                int64_t n;
                Real sum, squares;
        } of[GAUGE_MAX];
        int64_t ended; /* were followed to the end; the rest is of these */
        int64_t minutes, untimed;
        Real value, value_kept;
        int64_t buyers; /* stayed, and their case was recovered with an amount above their value ... */
        Real won;       /* ... by so much */
} FollowedDay;

/* Their last one that began then or before. -ENOENT: there is none. */
int store_followed(Store *store, Text customer, WallTime at, Arena *arena, Followed *ret) MUST_CHECK;
int store_followed_put(Store *store, const Followed *row) MUST_CHECK;
int store_followed_lose(Store *store, int64_t case_number, WallTime now) MUST_CHECK; /* sight of them */
int store_followed_unit(Store *store, Text after, Arena *arena, Text *ret) MUST_CHECK; /* -ENOENT: it was the last */
/* Half-open, the oldest first. */
int store_followed_days(Store *store, Text unit, int64_t from, int64_t until, WallTime now, Arena *arena,
                        FollowedDay **ret_rows) MUST_CHECK;

/* "Did we get in touch?" Stored. */
typedef enum Confirmation {
        CONFIRMATION_NONE,
        CONFIRMATION_ASKED,
        CONFIRMATION_NO,
        CONFIRMATION_YES,
} Confirmation;

/* The case's customer is asked now; what they have said before no longer counts. */
int store_contact_sample(Store *store, int64_t number, WallTime now) MUST_CHECK;
/* For the case about which they were asked last by then, unless it has its answer. */
int store_contact_confirm(Store *store, Text customer, WallTime said_at, bool was_reached) MUST_CHECK;
int store_confirmation(Store *store, int64_t number) MUST_CHECK; /* gives that of the case */

/* A case as figures count it: a row of v_fact, which says what each is. No drills, no cases of units. Each member stands in
 * fact.c, too. */
typedef struct Fact {
        int64_t number;
        CaseMode mode;
        WallTime asked_at, promised_at, reached_at, closed_at, second_at;
        WallTime waits_until; /* the end of its present window; unset: it waits for no call */
        Text owner, rep, unit, department, territory, rule, source, cause;
        Outcome outcome; /* OUTCOME_MAX: it is not closed */
        Span our_delay;
        Real worth, worked, score, second_score;
        Confirmation confirmation;
} Fact;

typedef struct SecondScore {
        Real score;
        WallTime at;
} SecondScore;
/* For the customer's newest cases that were asked since then, where it is the earliest after the contact or, without one,
 * after the window. It stands in their rows, but is no part of a Case. */
int store_second_score(Store *store, Text source, Text customer, WallTime since, const SecondScore *second) MUST_CHECK;
int store_second_score_of(Store *store, int64_t case_number, SecondScore *ret) MUST_CHECK;

/* Its texts last until it returns. Below 0: the walk ends with that. */
typedef int (*FactVisit)(const Fact *fact, void *userdata);
/* Those that were asked in this time, half-open; unset: no bound. In no order. */
int store_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;
/* A reader keeps facts packed, where they are read several times as fast. This packs some of those that have
 * changed or were never read, for some milliseconds, from the case *next on. A round begins with 0 and is over when that is
 * left there again; also by an error. -EAGAIN: they cannot be kept now; store_facts() then reads the rows. */
int store_facts_pack(Store *reader, int64_t *next) MUST_CHECK;
/* Where it may pay to read a case of about this time: its acts of one kind, also those that were taken back; of closes only
 * those with `may_quote`. */
typedef int (*ActVisit)(int64_t case_number, Text by, void *userdata);
int store_fact_acts(Store *store, WallTime from, WallTime until, EventKind kind, ActVisit visit, void *userdata) MUST_CHECK;
/* Those of any time about which somebody is still to be asked: see FollowUp. */
int store_facts_followed_up(Store *store, FactVisit visit, void *userdata) MUST_CHECK;
/* Those from any other time that wait for a call. */
int store_facts_waiting(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata) MUST_CHECK;

/* ---- for analysts ----------------------------------------------------------------------------------------------- */

/* The columns of the views, for the documentation. False at the end. */
typedef struct StoreViewColumn {
        const char *view, *view_meaning;
        const char *column, *meaning;
        bool is_time; /* there is a second column, NAME_us, in microseconds since 1970 */
} StoreViewColumn;
bool store_view_column(size_t index, StoreViewColumn *ret);
