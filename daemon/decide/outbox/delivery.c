/* delivery.c - queues notifications, and hands those that are due to the event loop. */
#include <errno.h>

#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "config/team_channel.h"
#include "outbox/channel_problem.h"
#include "outbox/commands.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/state.h"
#include "outbox/team.h"
#include "store/cases.h"
#include "store/id.h"
#include "store/outbox.h"
#include "txn/reassignment.h"

/* ---- operators -------------------------------------------------------------------------------------------------- */

static int tell_nowhere(Txn *tx, Delivery *row);

int outbox_enqueue_plain(Txn *tx, Delivery *row)
{
        const Channel *channel = outbox_first_channel(tx, row);
        if (row->rung == 0 && row->case_number == 0) {
                row->rung = -1;
                row->occurrence = OCCURRENCE_OWN;
        }
        row->next_at = row->due_at;
        row->first_tried_at = row->ended_at = WALL_NONE;
        if (!channel)
                return row->message == MESSAGE_OPERATOR ? 0 : tell_nowhere(tx, row);
        row->channel = channel->name;
        channels_expect(tx->channels, row->channel, row->next_at);
        return MIN_OF(store_delivery_add(tx->store, row), 0);
}

int outbox_send_link(Session *session, Text person, Text expired, WallTime now)
{
        const Span pause = { 10 * SPAN_MINUTE.us }; /* one in that time, however often somebody asks */
        Txn tx = txn_new(session, session_scratch(session), now);
        Delivery row = {
                .rung = -2,
                .occurrence = (int32_t)(now.us / pause.us),
                .recipient = person,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_LINK,
                .note = expired,
                .due_at = now,
        };
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = outbox_enqueue_plain(&tx, &row);
        return cluster_end(&tx, r);
}

static int note_enqueue(Txn *tx, Text recipient, Message message, WallTime at, Text text)
{
        Delivery row = {
                .recipient = recipient, .why = RECIPIENT_PERSON, .message = message, .due_at = at, .note = text
        };
        return outbox_enqueue_plain(tx, &row);
}

int outbox_notify_operators(Txn *tx, Text text)
{
        const TextList operators = recipient_operators(tx);
        int r = 0;
        for (size_t i = 0; i < operators.count && r >= 0; i++)
                r = note_enqueue(tx, operators.texts[i], MESSAGE_OPERATOR, tx->now, text);
        return r;
}

int outbox_notify_operators_daily(Txn *tx, const char *key, Text text)
{
        const int64_t today = zone_day(tx->config->zone, tx->now);
        int64_t notified = 0;
        int r = txn_number_get(tx, key, &notified);
        if (r < 0 || notified == today || (r = txn_number_set(tx, key, today)) < 0)
                return r;
        return outbox_notify_operators(tx, text);
}

int outbox_notify_person(Txn *tx, const Person *reader, WallTime at, Text text)
{
        return note_enqueue(tx, reader->id, MESSAGE_SIGNAL, at, text);
}

/* ---- telling ---------------------------------------------------------------------------------------------------- */

/* Nobody can be reached this way: kept as failed, so that the ladder goes on and an operator hears of it. */
static int tell_nowhere(Txn *tx, Delivery *row)
{
        if (message_has(row->message, KIND_IS_PRIVATE) && person_is_team_only(tx->config, txn_recipient(tx, row)))
                return team_message_withhold(tx, row);
        row->channel = TEXT("");
        delivery_end(row, DELIVERY_FAILED, tx->now);
        row->detail = TEXT("no channel works for this recipient");
        int r = store_delivery_add(tx->store, row);
        if (r <= 0)
                return r;
        outbox_wake_escalation(tx, row);
        r = channel_problem_unreachable(tx, row);
        return r < 0 ? r : outbox_forward_failed(tx, row);
}

/* After an outage a thousand of them are late: people and receivers get them one after the other, the oldest first. */
static bool is_of_a_crowd(const Delivery *row)
{
        return row->late.us >= SPAN_MINUTE.us && row->message != MESSAGE_ALERT;
}

/* An update that still waits for its channel when the next one is decided. There is one at most, on one channel or
 * several: the next one speaks of its answers, too. */
static int news_gather(Txn *tx, Delivery *next)
{
        enum {
                NEWEST = 64
        };
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = next->case_number, .limit = NEWEST };
        int count = store_deliveries(tx->store, &filter, tx->arena, &rows), r = MIN_OF(count, 0);
        int32_t missed = 0;
        for (int i = 0; i < count && r >= 0; i++) {
                Delivery *row = &rows[i];
                if (row->message != next->message || row->state != DELIVERY_PENDING ||
                    !text_equal(row->recipient, next->recipient) || outbox_is_in_flight(tx, row->row))
                        continue;
                missed = row->occurrence;
                delivery_end(row, DELIVERY_DROPPED, tx->now);
                r = store_delivery_save(tx->store, row);
        }
        next->occurrence += missed;
        return r;
}

/* A pager is for calls that are wanted: what asks for none goes to its reader's next channel, if they have one. */
static const Channel *channel_for(const Txn *tx, const Case *c, const Delivery *row)
{
        const Channel *first = outbox_first_channel(tx, row);
        if (!first || !first->driver->has_incidents || !is_postscript(row->message) || c->state == CASE_OPEN)
                return first;
        const Channel *next =
                outbox_next_channel(tx, &(Delivery){ .recipient = row->recipient, .channel = first->name });
        return next ? next : first;
}

/* A postscript is no step of a ladder, which a silence holds by itself: it waits for the end that is known now. */
static WallTime silence_end(const Txn *tx, const Case *c)
{
        const Silence *silence = silence_find(session_silences(tx->session), &tx->config->roster, c, tx->now);
        return silence ? silence->until : WALL_NONE;
}

/* Its owner has been asked to call, and must hear at once that they need not. */
static bool is_relief(const Case *before, const Case *c)
{
        for (size_t i = 0; i < before->steps.count; i++)
                if (is_owner_alert(before->steps.items[i].message, before->steps.items[i].why))
                        return false;
        return before->steps.count > 0 && c->state == CASE_CLOSED;
}

static void morning_entry_schedule(const Txn *tx, const Case *before, Delivery *row)
{
        const FollowUp *work = delivery_follow_up(before, row);
        if (work && wall_is_set(work->next_at)) /* after an outage, it belongs to the list that was missed */
                row->due_at = wall_earlier(row->due_at, work->next_at);
        row->next_at = tx->now; /* a delegate's summary may leave before the recipient's */
}

/* Such a message is only stored, and dispatch_row() passes it on. An alert's owner has just been chosen. */
static bool goes_elsewhere(Txn *tx, const Subject *s, const Case *c, const Delivery *row)
{
        if (is_owner_alert(row->message, row->why))
                return absence_at(session_absences(tx->session), row->recipient, wall_later(row->due_at, tx->now));
        Subject now = *s;
        now.c = *c;
        const WallTime at = outbox_sending_time(tx, &now, row);
        const Person *reader = txn_recipient(tx, row);
        if (reader && reader->covered_weekdays != 0 && wall_before(at, recipient_available_at(tx, row, s->policy, at)))
                return true; /* it was planned for a delegate's hours */
        return recipient_address(tx, &now, row, at).handling != HANDLING_SEND;
}

int outbox_enqueue(Txn *tx, Subject *s, const Case *c, const Delivery *told)
{
        Delivery row = *told;
        if (is_postscript(row.message) && !is_relief(&s->c, c))
                row.due_at = wall_later(row.due_at, silence_end(tx, c));
        row.next_at = wall_later(row.due_at, tx->now);
        if (row.rung < 0)
                row.note = outbox_note(tx, s, &row);
        int r = row.message == MESSAGE_JOINED || is_postscript(row.message) ? news_gather(tx, &row) : 0;
        if (r < 0)
                return r;
        const Channel *channel = channel_for(tx, c, &row);
        if (!channel)
                return tell_nowhere(tx, &row);
        if (channel->is_sync) /* a step's message could arrive after a newer state */
                return 0;
        row.channel = channel->name;
        r = channel->is_team && c && (c->owner_is_group || s->c.owner_is_group) ? team_message_is_duplicate(tx, &row) : 0;
        if (r != 0)
                return MIN_OF(r, 0);
        const ListKind kind = outbox_list_kind(tx, s, c, &row);
        if (kind == LIST_OF_SUMMARY || kind == LIST_OF_COMMITMENTS)
                morning_entry_schedule(tx, &s->c, &row);
        else if (is_of_a_crowd(&row))
                row.next_at = channels_late_at(tx->channels, channel, tx->now);
        r = store_delivery_add(tx->store, &row);
        if (r <= 0)
                return r; /* 0: promise S4, it was decided before */
        /* An entry of a morning's list joins it now. At the start of the day, the list might leave first. */
        const bool is_diverted = c && goes_elsewhere(tx, s, c, &row);
        r = (row.due_at.us <= tx->now.us || list_is_of_morning(kind)) && !is_diverted ? outbox_rate_limit(tx, s, c, &row) : 0;
        if (r < 0 || row.list > 0)
                return r;
        bool is_now = row.next_at.us <= tx->now.us && !is_diverted && batch_room(tx->batch) > 0 &&
                      channels_has_room(tx->channels, row.channel, tx->now);
        if (!is_now) {
                channels_expect(tx->channels, row.channel, row.next_at);
                return 0;
        }
        r = tx->batch->is_played ? 0 : subject_answer(tx, s);
        if (r >= 0)
                r = subject_link(tx, s, c);
        if (r >= 0)
                r = subject_credit(tx, s, c, &row);
        if (r >= 0)
                r = reassignment_describe(tx, s, c, &row);
        if (r >= 0)
                outbox_send(tx, s, c, &row);
        return r;
}

int outbox_cancel(Txn *tx, Withdrawal withdrawal)
{
        if (outbox_is_idle(tx))
                return 0;
        int r = store_delivery_last(tx->store, &withdrawal.up_to);
        batch_withdraw(tx->batch, withdrawal);
        cluster_withdraw(tx->writer->cluster, &withdrawal);
        return r;
}

/* ---- mail from people --------------------------------------------------------------------------------------------- */

/* Who writes a mail is answered by mail, who presses a button in that chat. */
static const Channel *channel_of_route(const Txn *tx, const Person *reader, ReplyRoute route)
{
        for (size_t i = 0; i < reader->channel_count; i++) {
                const Channel *channel = config_channel(tx->config, reader->channels[i]);
                if (channel && !channel->is_team && channel->driver->replies == route &&
                    !session_address_is_disabled(tx->session, channel->name, reader->id))
                        return channel;
        }
        return outbox_first_channel(tx, &(Delivery){ .recipient = reader->id, .message = MESSAGE_ANSWER });
}

static int answer_add(const Txn *tx, const Person *reader, int64_t case_number, ReplyRoute route, Text key, Text words)
{
        Case c = { 0 };
        const Channel *channel = reader ? channel_of_route(tx, reader, route) : NULL;
        int r = !channel ? -ENOENT : case_number > 0 ? store_case_load(tx->store, case_number, tx->arena, &c) : 0;
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        CaseId id = id_of_case(WALL_NONE, key, TEXT("mail"));
        Delivery row = {
                .case_number = case_number,
                .epoch = c.epoch,
                .rung = RUNG_OF_REPLIES, /* of no event ... */
                .occurrence =
                        id.bytes[12] << 16 | id.bytes[13] << 8 | id.bytes[14], /* ... but of their answer: heard once */
                .sequence = c.sequence,
                .recipient = reader->id,
                .channel = channel->name,
                .why = RECIPIENT_PERSON,
                .message = case_number > 0 ? MESSAGE_ANSWER : MESSAGE_SIGNAL,
                .due_at = tx->now,
                .next_at = tx->now,
                .note = words,
        };
        channels_expect(tx->channels, row.channel, tx->now);
        return MIN_OF(store_delivery_add(tx->store, &row), 0);
}

int outbox_reply(Session *session, int64_t case_number, Text person, ReplyRoute route, Text key, Text words,
                 WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = answer_add(&tx, roster_person(&session_config(session)->roster, person, now), case_number, route,
                               key, words);
        return cluster_end(&tx, r);
}
