/* overtaken.c - what a chat can change does not stay as it was sent: a call that somebody has made is no longer asked for. */
#include "access/link_address.h"
#include "case/delivery_key.h"
#include "outbox/outbox.h"
#include "store/cases.h"
#include "store/outbox.h"

enum {
        ROWS_MAX = 64,           /* the newest messages of a case that are looked at */
        CHANGES_MAX = 12,        /* of them, in chats */
        INCIDENT_ROWS_MAX = 512, /* with a pager: an incident stays open until it is resolved */
};

static bool has_moved(const Case *before, const Case *now)
{
        return before->state != now->state || !text_equal(before->owner, now->owner);
}

static bool asked(const Delivery *row)
{
        return row->state == DELIVERY_ACCEPTED && row->receipt.data && !message_has(row->message, KIND_IS_NEWS) &&
               !is_of_commitment(row->message);
}

/* Whoever has it, and who stands in for them. */
static bool is_theirs(const Txn *tx, const Case *c, const Delivery *row)
{
        const Person *owner = roster_person(&tx->config->roster, c->owner, tx->now);
        bool stands_in = row->why == RECIPIENT_DELEGATE && owner && text_equal(owner->delegate, row->recipient);
        return stands_in || text_equal(row->recipient, c->owner) || (c->owner_is_group && row->why == RECIPIENT_OWNER);
}

/* As a reader who comes to it now has to hear it. */
static Message message_now(const Txn *tx, const Case *c, const Delivery *row)
{
        if (c->state != CASE_OPEN)
                return c->state == CASE_CLOSED ? MESSAGE_CLOSED : MESSAGE_CONTACTED;
        return is_theirs(tx, c, row) ? MESSAGE_REMINDER : MESSAGE_CLAIMED;
}

/* Who has reached them, how it ended, or who has it: whatever the event was that has led there. */
static int note_now(Txn *tx, const Case *c, Message message, Text *ret)
{
        const CaseEvent *end = NULL;
        Party owner = roster_party(&tx->config->roster, c->owner, tx->now);
        int r = message == MESSAGE_CONTACTED ? case_settled_by(tx, c, &end) : 0;
        *ret = end                                                      ? txn_actor_name(tx, end->by)
               : message == MESSAGE_CLOSED                              ? c->outcome
               : message == MESSAGE_CLAIMED && party_is_somebody(owner) ? party_name(owner)
                                                                        : TEXT_NONE;
        return r;
}

static bool has_incidents(const Txn *tx, const Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        return channel && channel->driver->has_incidents;
}

/* A chat may find its reader by their email address. An edit would then give the former address new buttons. */
static bool went_to_former_address(const Txn *tx, const Delivery *sent)
{
        const Channel *channel = config_channel(tx->config, sent->channel);
        if (!channel || channel->is_team || channel->driver->has_incidents)
                return false;
        const WallTime sent_at = wall_is_set(sent->first_tried_at) ? sent->first_tried_at : sent->due_at;
        return address_has_changed_since(tx->session, txn_recipient(tx, sent), sent_at);
}

static int change_add(Txn *tx, const Case *c, const Delivery *old, int32_t place)
{
        Delivery row = {
                .case_number = c->number,
                .epoch = c->epoch,
                .key = delivery_key_of_event(c->sequence, place),
                .sequence = c->sequence,
                .recipient = old->recipient,
                .channel = old->channel,
                .why = old->why,
                .message = message_now(tx, c, old),
                .due_at = tx->now,
                .next_at = tx->now,
                .fell_over = true, /* to no other channel: there is nothing to change */
                .language = old->language,
                .changes = old->changes.data ? old->changes : old->receipt,
        };
        if (row.message == MESSAGE_REMINDER && has_incidents(tx, old)) /* it would page again */
                return 0;
        if (went_to_former_address(tx, old))
                return 0;
        int r = note_now(tx, c, row.message, &row.note);
        if (r < 0)
                return r;
        channels_expect(tx->channels, row.channel, tx->now);
        const int added = store_delivery_add(tx->store, &row);
        return MIN_OF(added, 0);
}

bool outbox_edit_is_obsolete(const Txn *tx, const Case *c, const Delivery *change)
{
        return change->message != message_now(tx, c, change) ||
               (change->message == MESSAGE_CLAIMED && change->epoch != c->epoch);
}

int outbox_edit_late(Txn *tx, const Delivery *sent, const Delivery *row)
{
        Case now;
        if (!sent->about->c || !(row->changes.data || asked(row)))
                return 0;
        int r = store_case_load(tx->store, row->case_number, tx->arena, &now);
        return r < 0 || !has_moved(sent->about->c, &now) ? r : change_add(tx, &now, row, OCCURRENCE_OWN);
}

int outbox_find_thread(Txn *tx, const Delivery *row, Text *ret)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = row->case_number, .limit = ROWS_MAX };
        const Channel *channel = config_channel(tx->config, row->channel);
        if (!channel || !channel->driver->has_threads || row->changes.data || !message_has(row->message, KIND_IS_NEWS))
                return 0;
        int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                if (rows[i].receipt.data && text_equal(rows[i].recipient, row->recipient) &&
                    text_equal(rows[i].channel, row->channel) && !went_to_former_address(tx, &rows[i]))
                        *ret = rows[i].receipt;
        return MIN_OF(count, 0);
}

int outbox_edit_sent(Txn *tx, const Subject *s, const CaseEvent *event, const Case *now)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = now->number,
                                        .limit = tx->config->has_pager ? INCIDENT_ROWS_MAX : ROWS_MAX };
        if (event->kind == EVENT_FORGET && text_is(event->by, AUTHOR_CLOCK)) /* nobody looks at such old ones */
                return 0;
        const bool edits_chats = event->kind != EVENT_FLAGGED; /* which has messages of its own */
        if (!((tx->config->has_changing_chats && edits_chats) || tx->config->has_pager) || !has_moved(&s->c, now))
                return 0;
        int count = store_deliveries(tx->store, &filter, tx->arena, &rows), r = MIN_OF(count, 0);
        int32_t place = 0;
        for (int i = 0; i < count && r >= 0; i++)
                if (asked(&rows[i]) && config_channel(tx->config, rows[i].channel) &&
                    ((edits_chats && place < CHANGES_MAX) || has_incidents(tx, &rows[i])))
                        r = change_add(tx, now, &rows[i], ++place);
        return r;
}
