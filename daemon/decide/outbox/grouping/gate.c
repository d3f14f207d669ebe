/* gate.c - does a message go now, or does it wait on a list? Each reader has a gate on each channel for each kind of list:
 * it knows when the last message went through, and which list gathers behind it. list.c has what becomes of that. */
#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "txn/reassignment.h"

/* Above its owner's budget: it has waited for their morning, where not even the first goes by itself. */
static bool is_put_by(const Case *c, const Delivery *row)
{
        return c && c->cover.why == COVER_BUDGET && row->message == MESSAGE_ALERT &&
               text_equal(c->cover.of, row->recipient);
}

/* Responses that have waited in Kafka for longer than max_age come in their hundreds, so their escalation steps are grouped
 * even without `quiet`. So are those of the younger responses behind them, while that lasts, and the messages that an outage
 * has held up. */
typedef enum Backlog {
        BACKLOG_NONE,
        BACKLOG_JOINS,
        BACKLOG_BEGINS,
} Backlog;

#define BACKLOG_TOGETHER SPAN_MINUTE

static Backlog backlog_of(const Txn *tx, const Case *c, const Delivery *row)
{
        if (delivery_is_held_up_by_outage(row))
                return BACKLOG_BEGINS;
        if (!c || !delivery_is_of_step(row) || c->measure.is_woken || txn_clock_in_doubt(tx) || wall_before(tx->now, c->opened_at))
                return BACKLOG_NONE;
        const Span late = row->message == MESSAGE_ALERT ? row->late : wall_since(c->opened_at, c->submitted_at);
        const Source *source = late.us >= BACKLOG_TOGETHER.us ? config_source(tx->config, c->source) : NULL;
        return !source ? BACKLOG_NONE : late.us > source->max_age.us ? BACKLOG_BEGINS
               : late.us >= SPAN_HOUR.us ? BACKLOG_JOINS : BACKLOG_NONE;
}

static bool is_gated(const Txn *tx, const Case *c, const Delivery *row, ListKind kind)
{
        return list_is_of_morning(kind) || is_put_by(c, row) || quiet_is_on(&tx->config->quiet);
}

ListKind outbox_list_kind(const Txn *tx, const Subject *s, const Case *c, const Delivery *row)
{
        if (!tx->config->quiet.has_daily_summary) {
                const ListKind kind = list_kind(row, s->policy);
                return kind == LIST_OF_SUMMARY ? LIST_OF_UPDATES : kind;
        }
        const Person *reader = txn_recipient(tx, row);
        /* A webhook's receiver may keep a ticket open until it learns that the escalation is over. */
        const Channel *first = reader && daily_summary_section(row) == SUMMARY_SETTLED ? outbox_first_channel(tx, row) : NULL;
        return daily_summary_list_kind(row, first && first->driver->is_system ? NULL : reader, c, s->policy);
}

WallTime outbox_sending_time(const Txn *tx, const Subject *s, const Delivery *row)
{
        return list_sending_time(row, txn_recipient(tx, row), outbox_list_kind(tx, s, subject_case(s), row), tx->now);
}

/* A system and a pager keep a ticket or an incident for each case, which a list would neither open nor end. */
static ListKind gate_kind(const Txn *tx, const Subject *s, const Case *c, const Delivery *row, bool is_bulk,
                          Backlog backlog)
{
        ListKind kind = outbox_list_kind(tx, s, c, row);
        if (is_bulk && kind == LIST_KIND_MAX) /* an appointment or commitment that is handed over */
                kind = LIST_OF_ALERTS;
        if (row->hold != HOLD_UNASKED || row->attempts > 0 || !(is_bulk || backlog || is_gated(tx, c, row, kind)))
                return LIST_KIND_MAX;
        const Channel *channel = config_channel(tx->config, row->channel);
        if (!roster_person(&tx->config->roster, row->recipient, tx->now))
                return channel->is_shared && !list_is_of_morning(kind) && !delivery_is_win(tx, row) ? kind
                                                                                                    : LIST_KIND_MAX;
        return channel->driver->has_incidents && kind < LIST_OF_TOO_OLD ? LIST_KIND_MAX : kind;
}

/* What has passed by a clock that ran ahead keeps nothing waiting. */
static int gate_load(Txn *tx, const Delivery *row, ListKind kind, GateRow *ret)
{
        *ret = (GateRow){ .recipient = row->recipient, .channel = row->channel, .kind = kind };
        const Channel *private = kind == LIST_OF_SUMMARY ? outbox_private_channel(tx, row->recipient) : NULL;
        if (private)
                ret->channel = private->name;
        int r = store_gate_load(tx->store, tx->arena, ret);
        if (ret->passed_at.us > tx->now.us)
                ret->passed_at = WALL_NONE;
        return r;
}

/* Of a gate that opens by the rules of `quiet`: when, and by which of them. */
static int gate_opens(Txn *tx, const GateRow *gate, Span together, WallTime *ret, Hold *ret_hold)
{
        const Quiet *quiet = &tx->config->quiet;
        WallTime oldest = WALL_NONE;
        int r = quiet->at_most > 0 ? store_passed_at(tx->store, gate->recipient, tx->now, quiet->at_most, &oldest) : 0;
        WallTime storm = wall_is_set(gate->passed_at) ? wall_add(gate->passed_at, together) : tx->now;
        WallTime limit = wall_is_set(oldest) ? wall_add(oldest, quiet->within) : tx->now;
        *ret = wall_later(tx->now, wall_later(storm, limit));
        *ret_hold = limit.us > wall_later(storm, tx->now).us || together.us == 0 ? HOLD_LIMIT : HOLD_STORM;
        return r;
}

static int gate_pass(Txn *tx, GateRow *gate, Delivery *row)
{
        const Quiet *quiet = &tx->config->quiet;
        bool counts = quiet->at_most > 0 && row->hold == HOLD_UNASKED && !list_is_of_morning(gate->kind);
        gate->passed_at = tx->now;
        row->hold = HOLD_NONE;
        int r = store_gate_save(tx->store, gate);
        if (r >= 0 && counts)
                r = store_passed_add(tx->store, gate->recipient, tx->now, wall_sub(tx->now, quiet->within));
        return r < 0 ? r : store_delivery_save(tx->store, row);
}

int outbox_list_admit(Txn *tx, Delivery *list)
{
        GateRow gate;
        Hold hold;
        int r = gate_load(tx, list, list_kind(list, NULL), &gate);
        if (r >= 0 && list->hold == HOLD_UNASKED && !list_is_of_morning(gate.kind))
                r = gate_opens(tx, &gate, tx->config->quiet.together, &list->next_at, &hold);
        return r < 0 || list->next_at.us > tx->now.us ? r : gate_pass(tx, &gate, list);
}

/* ---- onto a list ------------------------------------------------------------------------------------------------ */

static int list_begin(Txn *tx, GateRow *gate, const Delivery *first, WallTime due_at, WallTime next_at)
{
        Delivery list = {
                .epoch = EPOCH_OF_LISTS,
                .key = delivery_key_unique(),
                /* part of its ID: after a clock that ran ahead, the same morning comes twice */
                .sequence = list_is_of_morning(gate->kind) ? first->sequence : 0,
                .recipient = gate->recipient,
                .channel = gate->channel,
                .why = first->why,
                .message = MESSAGE_LIST,
                .due_at = due_at,
                .next_at = next_at,
                .note = text_from(list_kind_text(gate->kind)),
        };
        channels_expect(tx->channels, list.channel, next_at);
        int r = store_delivery_add(tx->store, &list);
        gate->list = delivery_list_number(&list);
        return r < 0 ? r : store_gate_save(tx->store, gate);
}

/* What may come at any time does not wait for the morning because others do. */
static int list_hurry(Txn *tx, Delivery *list, WallTime at)
{
        at = wall_later(at, list->due_at);
        if (list->state != DELIVERY_PENDING || wall_is_set(list->first_tried_at) || list->next_at.us <= at.us)
                return 0;
        list->next_at = at;
        channels_expect(tx->channels, list->channel, at);
        return store_delivery_save(tx->store, list);
}

/* A case stands on a list once, with the latest of its rungs. So does each overdue commitment. */
static int entry_add(Txn *tx, Subject *s, const Case *c, Delivery *row)
{
        Delivery *others;
        const bool is_commitment = row->message == MESSAGE_COMMITMENT_DUE;
        int count = delivery_is_of_step(row) || is_commitment
                            ? store_entries_of_case(tx->store, row->case_number, row->row, tx->arena, &others)
                            : 0;
        int r = count < 0 ? count : subject_answer(tx, s);
        for (int i = 0; i < count && r >= 0; i++)
                if (others[i].list == row->list &&
                    (is_commitment ? others[i].message == row->message && others[i].occurrence == row->occurrence : delivery_is_of_step(&others[i])))
                        r = outbox_drop(tx, &others[i], TEXT("replaced on the list by a later notification"));
        row->next_at = WALL_NONE;
        row->rank = list_rank(c, s->response);
        return r < 0 ? r : store_delivery_save(tx->store, row);
}

/* The attempts to send such a list have reached into the next morning, which must not lose its own list by that. */
static bool list_has_failed_overnight(const ListSight *list)
{
        if (list->state != DELIVERY_FAILED || !list->best)
                return false;
        return wall_since(list->best->ended_at, list->best->due_at).us >= SPAN_DAY.us;
}

/* One a morning; that of a morning on which the service was down comes late. */
static WallTime morning_next(const Txn *tx, const GateRow *gate, const ListSight *last, const Delivery *row)
{
        bool is_spent = last->first && last->first->due_at.us <= tx->now.us;
        WallTime had = wall_later(list_has_failed_overnight(last) ? WALL_NONE : gate->passed_at, is_spent ? last->first->due_at : WALL_NONE);
        return list_morning(gate->kind, roster_person(&tx->config->roster, row->recipient, tx->now),
                            wall_later(wall_earlier(row->due_at, tx->now), (WallTime){ had.us + 1 }));
}

/* A team channel gets no link to a list's page, so alerts and updates that do not fit into the message need another list. */
static int list_is_full(Txn *tx, const GateRow *gate)
{
        ListCounts counts;
        if (list_is_of_morning(gate->kind) || !config_channel(tx->config, gate->channel)->is_team)
                return 0;
        const int r = store_list_counts(tx->store, gate->list, &counts);
        return r < 0 ? r : counts.pending >= LIST_SHOWN_MAX;
}

static int gate_ask(Txn *tx, GateRow *gate, Subject *s, const Case *c, Delivery *row, bool is_bulk, Span together)
{
        ListSight last;
        WallTime at = tx->now;
        Hold hold = HOLD_MORNING;
        int r = outbox_list_load(tx, gate->list, &last);
        if (r >= 0 && list_is_of_morning(gate->kind))
                at = morning_next(tx, gate, &last, row);
        else if (r >= 0)
                r = gate_opens(tx, gate, together, &at, &hold);
        if (r < 0)
                return r;
        if (is_bulk && at.us <= tx->now.us)
                hold = HOLD_STORM;
        if (is_put_by(c, row))
                hold = HOLD_MORNING;
        bool gathers = last.state == DELIVERY_PENDING && !last.is_out;
        if (!gathers && !is_bulk && hold != HOLD_MORNING && at.us <= tx->now.us)
                return gate_pass(tx, gate, row);
        r = gathers ? list_is_full(tx, gate) : 0;
        if (r < 0)
                return r;
        if (r > 0) { /* the due time is part of a list's ID, so it must differ */
                at = wall_later(at, (WallTime){ last.first->due_at.us + 1000 });
                gathers = false;
        }
        WallTime there = recipient_available_at(tx, s, row, at);
        r = gathers ? list_hurry(tx, last.first, there) : list_begin(tx, gate, row, at, there);
        if (gathers && last.is_given_up && is_owner_alert(row->message, row->why))
                txn_wake_case(tx, row->case_number);
        row->list = gate->list;
        row->hold = hold;
        return r < 0 ? r : entry_add(tx, s, c, row);
}

int outbox_rate_limit(Txn *tx, Subject *s, const Case *c, Delivery *row)
{
        GateRow gate;
        const int bulk = reassignment_is_bulk(tx, c, row);
        if (bulk < 0)
                return bulk;
        const Backlog backlog = backlog_of(tx, c, row);
        ListKind kind = gate_kind(tx, s, c, row, bulk > 0, backlog);
        if (kind == LIST_KIND_MAX || (c && c->is_drill)) /* which is timed, and must keep no real alert waiting */
                return 0;
        int r = gate_load(tx, row, kind, &gate);
        const bool is_recent = wall_since(tx->now, gate.passed_at).us < BACKLOG_TOGETHER.us;
        const bool is_backlog = backlog == BACKLOG_BEGINS || (backlog == BACKLOG_JOINS && is_recent);
        if (r < 0 || !(bulk || is_backlog || is_gated(tx, c, row, kind)))
                return r;
        const Span together = tx->config->quiet.together;
        return gate_ask(tx, &gate, s, c, row, bulk > 0, is_backlog && together.us == 0 ? BACKLOG_TOGETHER : together);
}

int outbox_entries_update(Txn *tx, Subject *s, const CaseEvent *event, const Case *now)
{
        Delivery *rows;
        bool is_at_it = event_kind_is_attempt(event->kind) || event->kind == EVENT_PLAN || event->kind == EVENT_APPOINTMENT;
        bool has_moved = s->c.state != CASE_NEW && s->c.severity != now->severity;
        if (has_moved && now->severity == SEVERITY_CRITICAL && now->cover.why != COVER_NONE)
                txn_wake_case(tx, now->number); /* its alert may wait for a morning */
        if (!has_moved && !(is_at_it && quiet_is_on(&tx->config->quiet)))
                return 0;
        int count = store_entries_of_case(tx->store, now->number, 0, tx->arena, &rows);
        int r = count > 0 ? subject_answer(tx, s) : count;
        for (int i = 0; i < count && r >= 0; i++) {
                rows[i].rank = list_rank(now, s->response);
                r = is_at_it && rows[i].message == MESSAGE_REMINDER
                            ? outbox_drop(tx, &rows[i], TEXT("somebody has since attempted or planned the call"))
                            : store_delivery_save(tx->store, &rows[i]);
        }
        return r;
}
