/* pending.c - what is asked of, and done with, a message or a list that waits in the store. */
#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/state.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "txn/scheduler.h"

int outbox_store_pending(const Txn *tx, Delivery *row, const Channel *channel)
{
        row->channel = channel->name;
        row->next_at = row->due_at;
        channels_expect(tx->channels, row->channel, row->next_at);
        const int r = store_delivery_add(tx->store, row);
        return r < 0 ? r : 0;
}

int outbox_drop(Txn *tx, Delivery *row, Text why)
{
        row->detail = why;
        delivery_end(row, DELIVERY_DROPPED, tx->now);
        txn_undelivered(tx, row);
        return store_delivery_save(tx->store, row);
}

/* In the morning the channel that was asked last goes first: if it is accepted, this one is dropped. */
int outbox_postpone(Txn *tx, Delivery *row, WallTime until)
{
        row->next_at = until.us > tx->now.us && row->fell_over ? wall_add(until, SPAN_MINUTE) : until;
        channels_expect(tx->channels, row->channel, until);
        return store_delivery_save(tx->store, row);
}

/* It is looked at daily, because they may return sooner. */
int outbox_await_return(Txn *tx, Delivery *row)
{
        const AbsenceList absences = session_absences(tx->session);
        WallTime back_at = absence_ends(absences, row->recipient, tx->now);
        if (row->instead_of.data)
                back_at = wall_later(back_at, absence_ends(absences, row->instead_of, tx->now));
        if (!wall_before(tx->now, back_at)) /* A message that stayed due would be fetched again without end. */
                back_at = wall_add(tx->now, SPAN_MINUTE);
        return outbox_postpone(tx, row, wall_earlier(back_at, wall_add(tx->now, SPAN_DAY)));
}

/* What has waited longer than it should, during an outage or for its channel, does not come at night for that. */
WallTime recipient_available_at(const Txn *tx, const Subject *s, const Delivery *row, WallTime t)
{
        const Person *reader = roster_person(&tx->config->roster, row->recipient, tx->now);
        bool is_asked_for = delivery_is_receipt(row) || row->changes.data; /* a change makes no sound */
        if (!reader || is_asked_for || delivery_is_any_time(row, s->policy))
                return t;

        /* A message for somebody who stays away is passed on now, and then waits for the substitute's hours. */
        const WallTime at_work = ladder_next_at_work(&s->scene, (Party){ reader }, t);
        const AbsenceList absences = session_absences(tx->session);
        const bool stays_away = wall_before(at_work, absence_back_at(absences, reader->id, t)) &&
                                absence_at(absences, reader->id, at_work); /* A shift may come after the absence. */
        return stays_away && delivery_asks_for_work(row) ? t : at_work;
}

bool outbox_is_same_host(const Txn *tx, const Delivery *a, const Delivery *b)
{
        const Channel *first = config_channel(tx->config, a->channel), *second = config_channel(tx->config, b->channel);
        return first && second && text_equal(first->target, second->target);
}

int outbox_list_load(Txn *tx, int64_t number, ListSight *ret)
{
        static const int says[DELIVERY_STATE_MAX] = {
                [DELIVERY_DROPPED] = 1, [DELIVERY_PENDING] = 2, [DELIVERY_ACCEPTED] = 3
        };
        Delivery *rows;
        int count = store_list(tx->store, number, tx->arena, &rows);
        *ret = (ListSight){ .state = DELIVERY_FAILED, .is_given_up = true };
        for (int i = 0; i < count; i++) {
                bool is_pending = rows[i].state == DELIVERY_PENDING;
                ret->first = rows;
                ret->is_out |= is_pending && outbox_is_in_flight(tx, rows[i].row);
                ret->is_given_up &= !is_pending || rows[i].fell_over;
                if (says[rows[i].state] < says[ret->state])
                        continue;
                ret->state = rows[i].state;
                ret->best = &rows[i];
        }
        return MIN_OF(count, 0);
}

int outbox_entry_release(Txn *tx, Delivery *row, Hold hold)
{
        row->state = DELIVERY_PENDING;
        row->list = row->attempts = 0;
        row->hold = hold;
        row->next_at = tx->now;
        row->first_tried_at = row->ended_at = WALL_NONE;
        channels_expect(tx->channels, row->channel, tx->now);
        return store_delivery_save(tx->store, row);
}

int outbox_sweep_request(Txn *tx, const Delivery *list, DeliveryState of)
{
        scheduler_hint(tx->writer->scheduler, JOB_SWEEP, tx->now);
        return store_sweep_save(tx->store, &(SweepRow){ .list = delivery_list_number(list), .state = of });
}

/* The ladder waits for what becomes of it. */
void outbox_wake_escalation(Txn *tx, const Delivery *row)
{
        if (is_owner_alert(row->message, row->why) && row->case_number > 0)
                txn_wake_case(tx, row->case_number);
}
