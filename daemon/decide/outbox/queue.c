/* queue.c - stores a notification in the outbox, and hands it to the event loop if it can leave at once.
 * Read outbox_enqueue() first. Whatever is not handed out here is found later by engine/dispatch.c. */
#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "config/team_channel.h"
#include "deliver/event_selection.h"
#include "outbox/alert_wait.h"
#include "outbox/channel_problem.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/state.h"
#include "outbox/team.h"
#include "store/outbox.h"
#include "txn/history.h"
#include "txn/reassignment.h"

enum {
        MERGE_ROWS_MAX = 64 /* Only so many of a case's newest deliveries are searched for a waiting update. */
};

/* One notification on its way into the outbox. */
typedef struct Queueing {
        Subject *subject; /* subject->c is the case before the event. */
        const Case *c;    /* The case after the event; NULL if the message is about a promoter or a review. */
        Delivery row;
        const Channel *channel;
        ListKind list_kind; /* The kind of grouped notification that the message would join. */
        /* It will not go now to the recipient that it names. dispatch_row() sends, forwards or drops it later. */
        bool is_diverted;
} Queueing;

/* ---- prepare ----------------------------------------------------------------------------------------------------- */

/* Returns whether the event closes a case whose owner has already been asked to call. */
static bool closes_case_after_owner_alert(const Case *before, const Case *after)
{
        if (after->state != CASE_CLOSED || before->steps.count == 0)
                return false;
        for (size_t i = 0; i < before->steps.count; i++)
                if (is_owner_alert(before->steps.items[i].message, before->steps.items[i].why))
                        return false;
        return true;
}

static void queue_prepare(const Txn *tx, Queueing *q)
{
        Delivery *row = &q->row;

        /* A silence holds escalation steps by itself. A postscript, which reports a changed or further response, is no
         * step, so it waits here for the silence's end. The news that no call is needed any more does not wait. */
        if (is_postscript(row->message) && !closes_case_after_owner_alert(&q->subject->c, q->c)) {
                const Silence *silence =
                        silence_find(session_silences(tx->session), &tx->config->roster, q->c, tx->now);
                if (silence)
                        row->due_at = wall_later(row->due_at, silence->until);
        }
        row->next_at = wall_later(row->due_at, tx->now);

        if (!delivery_is_of_step(row))
                row->note = outbox_note(tx, q->subject, row);
}

/* ---- merge ------------------------------------------------------------------------------------------------------- */

static bool is_waiting_update(const Txn *tx, const Delivery *other, const Delivery *row)
{
        if (other->message != row->message || !text_equal(other->recipient, row->recipient))
                return false;
        if (row->message == MESSAGE_NOTE && delivery_grouped_event_count(other) == 0)
                return false;
        return other->state == DELIVERY_PENDING && !outbox_is_in_flight(tx, other->row);
}

/* An update about a further or changed response replaces one that has not left yet, and reports its responses too. There
 * is at most one such update, but it may wait on several channels. The same goes for a grouped note with the customer's
 * messages. */
static int queue_merge(Txn *tx, Delivery *row)
{
        const bool is_grouped_note = delivery_grouped_event_count(row) > 0;
        const bool is_update = row->message == MESSAGE_JOINED || is_postscript(row->message);
        if (!is_update && !is_grouped_note)
                return 0;

        const DeliveryFilter filter = { .case_number = row->case_number, .limit = MERGE_ROWS_MAX };
        Delivery *others;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &others);
        if (count < 0)
                return count;

        int32_t unreported = 0;
        for (int i = 0; i < count; i++) {
                Delivery *other = &others[i];
                if (!is_waiting_update(tx, other, row))
                        continue;
                if (is_grouped_note)
                        delivery_add_grouped_events(row, other);
                else
                        unreported = delivery_further_response_count(other);
                delivery_end(other, DELIVERY_DROPPED, tx->now);
                const int r = store_delivery_save(tx->store, other);
                if (r < 0)
                        return r;
        }
        delivery_add_responses(row, unreported);
        return 0;
}

/* ---- choose the channel ------------------------------------------------------------------------------------------ */

/* Stores a message that no channel can carry as failed, so that the escalation goes on and the operators find out. */
static int undeliverable_message_store(Txn *tx, Delivery *row)
{
        if (message_has(row->message, KIND_IS_PRIVATE) && person_is_team_only(tx->config, txn_recipient(tx, row)))
                return private_message_drop_and_report(tx, row);

        row->channel = TEXT("");
        row->detail = TEXT("the recipient has no working channel");
        delivery_end(row, DELIVERY_FAILED, tx->now);
        int r = store_delivery_add(tx->store, row);
        if (r <= 0)
                return r;

        outbox_wake_escalation(tx, row);
        r = unreachable_person_problem_begin(tx, row);
        if (r < 0)
                return r;
        return outbox_forward_failed(tx, row);
}

/* Returns NULL if none of the recipient's channels works. */
static const Channel *best_channel(const Txn *tx, const Queueing *q)
{
        const Channel *first = outbox_first_channel(tx, &q->row);
        if (!first || !first->driver->has_incidents)
                return first;

        /* A pager is only for cases that need a call. Other updates take the recipient's next channel, if there is
         * one. */
        if (!is_postscript(q->row.message) || q->c->state == CASE_OPEN)
                return first;
        const Channel *next =
                outbox_next_channel(tx, &(Delivery){ .recipient = q->row.recipient, .channel = first->name });
        return next ? next : first;
}

/* Returns 1 unless the message is for a channel whose option `events` leaves it out. An undone closing plans the alert
 * again, but must not open a second ticket. */
static int channel_wants_message(const Txn *tx, const Queueing *q)
{
        if (delivery_is_unselected(tx->config, &q->row, q->c))
                return 0;
        if (!delivery_opens_ticket(tx->config, &q->row, q->c))
                return 1;
        const int had_alert = history_has_alert(tx, q->c, q->row.recipient);
        return had_alert < 0 ? had_alert : !had_alert;
}

/* Returns 1 if the message is to be stored for the chosen channel, and 0 if nothing is left to do. */
static int queue_choose_channel(Txn *tx, Queueing *q)
{
        const int is_wanted = channel_wants_message(tx, q);
        if (is_wanted <= 0)
                return is_wanted;

        q->channel = best_channel(tx, q);
        if (!q->channel) {
                const int r = undeliverable_message_store(tx, &q->row);
                return r < 0 ? r : 0;
        }

        /* A channel with `sync` gets the case's state instead. This message could arrive after a newer state. */
        if (q->channel->is_sync)
                return 0;
        q->row.channel = q->channel->name;

        /* The members of a group may share a team channel, which needs the message only once. */
        const bool is_for_group = q->c && (q->c->owner_is_group || q->subject->c.owner_is_group);
        if (!q->channel->is_team || !is_for_group)
                return 1;
        const int is_duplicate = team_message_is_duplicate(tx, &q->row);
        return is_duplicate < 0 ? is_duplicate : !is_duplicate;
}

/* ---- set the time ------------------------------------------------------------------------------------------------ */

static void queue_set_time(Txn *tx, Queueing *q)
{
        Delivery *row = &q->row;
        q->list_kind = outbox_list_kind(tx, q->subject, q->c, row);

        if (q->list_kind == LIST_OF_SUMMARY || q->list_kind == LIST_OF_COMMITMENTS) {
                /* After an outage, the entry belongs to the morning's list that was missed. */
                const FollowUp *work = delivery_follow_up(&q->subject->c, row);
                if (work && wall_is_set(work->next_at))
                        row->due_at = wall_earlier(row->due_at, work->next_at);
                row->next_at = tx->now; /* A delegate's summary may leave before the recipient's. */
                return;
        }

        /* After an outage, thousands of messages may be late. They are spread out, oldest first; alerts never wait. */
        if (row->late.us >= SPAN_MINUTE.us && row->message != MESSAGE_ALERT)
                row->next_at = channels_late_at(tx->channels, q->channel, tx->now);
}

/* ---- group ------------------------------------------------------------------------------------------------------- */

/* Returns whether the message will be forwarded, postponed or dropped when its time comes, instead of going to the
 * person whom it names. */
static bool will_be_diverted(Txn *tx, const Queueing *q)
{
        const Delivery *row = &q->row;
        if (!q->c)
                return false;

        /* An alert's owner has just been chosen, so only an absence that begins before the alert matters. */
        if (is_owner_alert(row->message, row->why))
                return absence_at(session_absences(tx->session), row->recipient, wall_later(row->due_at, tx->now));

        Subject after = *q->subject;
        after.c = *q->c;
        const WallTime at = outbox_sending_time(tx, &after, row);

        /* A message that is due on the recipient's day off was planned for their delegate's hours. */
        const Person *recipient = txn_recipient(tx, row);
        const bool has_covered_days = recipient && recipient->covered_weekdays != 0;
        if (has_covered_days && wall_before(at, recipient_available_at(tx, &after, row, at)))
                return true;

        return recipient_address(tx, &after, row, at).handling != HANDLING_SEND;
}

/* Returns 1 if the message is a step that an outage would let overtake the owner's alert, and has been postponed. */
static int queue_wait_for_alert(Txn *tx, Queueing *q)
{
        if (!q->c || wall_is_set(q->c->told_at) || list_is_of_morning(q->list_kind))
                return 0;
        Case c = *q->c;
        return alert_wait_apply(tx, &q->subject->scene, &c, &q->row);
}

/* Applies the rate limits and the daily lists. Afterwards, row.list says whether the message has joined a list. */
static int queue_group(Txn *tx, Queueing *q)
{
        q->is_diverted = will_be_diverted(tx, q);
        if (q->is_diverted)
                return 0;

        const int r = queue_wait_for_alert(tx, q);
        q->is_diverted = r > 0;
        if (r != 0)
                return MIN_OF(r, 0);

        /* An entry of a morning's list joins it now, because the list might leave before the entry is looked at again. */
        const bool is_due = !wall_before(tx->now, q->row.due_at);
        if (!is_due && !list_is_of_morning(q->list_kind))
                return 0;
        return outbox_rate_limit(tx, q->subject, q->c, &q->row);
}

/* ---- hand out ---------------------------------------------------------------------------------------------------- */

static bool can_leave_now(const Txn *tx, const Queueing *q)
{
        if (q->is_diverted || wall_before(tx->now, q->row.next_at))
                return false;
        return batch_room(tx->batch) > 0 && channels_has_room(tx->channels, q->row.channel, tx->now);
}

/* Loads what the message's text needs, because the event loop has no access to the database. */
static int content_load(Txn *tx, Queueing *q)
{
        Subject *s = q->subject;
        int r = tx->batch->is_played ? 0 : subject_answer(tx, s);
        if (r < 0)
                return r;
        r = subject_link(tx, s, q->c);
        if (r < 0)
                return r;
        r = subject_credit(tx, s, q->c, &q->row);
        if (r < 0)
                return r;
        return reassignment_describe(tx, s, q->c, &q->row);
}

static int queue_hand_out(Txn *tx, Queueing *q)
{
        if (!can_leave_now(tx, q)) {
                channels_expect(tx->channels, q->row.channel, q->row.next_at);
                return 0;
        }

        const int r = content_load(tx, q);
        if (r < 0)
                return r;
        outbox_send(tx, q->subject, q->c, &q->row); /* The event loop gets it when the transaction has committed. */
        return 0;
}

/* ---- the interface ----------------------------------------------------------------------------------------------- */

int outbox_enqueue(Txn *tx, Subject *s, const Case *c, const Delivery *message)
{
        Queueing q = { .subject = s, .c = c, .row = *message };
        queue_prepare(tx, &q);

        int r = queue_merge(tx, &q.row);
        if (r < 0)
                return r;

        r = queue_choose_channel(tx, &q);
        if (r <= 0)
                return r;

        queue_set_time(tx, &q);

        /* This returns 0 if a message with the same key was stored before (guarantee S4). */
        r = store_delivery_add(tx->store, &q.row);
        if (r <= 0)
                return r;

        r = queue_group(tx, &q);
        if (r < 0)
                return r;
        if (q.row.list > 0)
                return 0;

        return queue_hand_out(tx, &q);
}

int outbox_enqueue_plain(Txn *tx, Delivery *row)
{
        if (delivery_lacks_key(row))
                row->key = delivery_key_unique();

        const Channel *channel = outbox_first_channel(tx, row);
        if (channel)
                return outbox_store_pending(tx, row, channel);
        if (row->message == MESSAGE_OPERATOR) /* It is a forwarded notice: see operators.c. */
                return 0;
        return undeliverable_message_store(tx, row);
}

int outbox_notify_person(Txn *tx, const Person *reader, WallTime at, Text text)
{
        Delivery row = {
                .recipient = reader->id, .why = RECIPIENT_PERSON, .message = MESSAGE_SIGNAL, .due_at = at, .note = text
        };
        return outbox_enqueue_plain(tx, &row);
}

int outbox_cancel(Txn *tx, Withdrawal withdrawal)
{
        if (outbox_has_nothing_in_flight(tx))
                return 0;

        const int r = store_delivery_last(tx->store, &withdrawal.up_to);
        if (r < 0)
                return r;
        batch_withdraw(tx->batch, withdrawal);
        cluster_withdraw(tx->writer->cluster, &withdrawal);
        return 0;
}
