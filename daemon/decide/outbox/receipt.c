/* receipt.c - queues the messages that answer a person: the receipt for their reply, and the sign-in or team link that
 * they have asked for. Each has a transaction of its own. */
#include <errno.h>

#include "access/link.h"
#include "access/link_address.h"
#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "outbox/commands.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/cases.h"
#include "store/id.h"

enum {
        LINK_PERIOD_MINUTES = 10 /* A link is sent once in this time, however often somebody asks for it. */
};

/* Returns the channel for a receipt: mail for a reply by mail, and the person's first working channel of the same
 * chat service for a pressed button. Falls back on their first working channel, or NULL if they have none. */
static const Channel *receipt_channel(const Txn *tx, const Person *person, ReplyRoute route)
{
        for (size_t i = 0; i < person->channel_count; i++) {
                const Channel *channel = config_channel(tx->config, person->channels[i]);
                if (!channel || channel->is_team || channel->driver->replies != route)
                        continue;
                if (!session_address_is_disabled(tx->session, channel->name, person->id))
                        return channel;
        }
        return outbox_first_channel(tx, &(Delivery){ .recipient = person->id, .message = MESSAGE_ANSWER });
}

static int receipt_enqueue(const Txn *tx, const Person *person, int64_t case_number, ReplyRoute route, Text reply_id,
                           Text text)
{
        const Channel *channel = receipt_channel(tx, person, route);
        if (!channel)
                return 0;

        Case c = { 0 };
        const int r = case_number > 0 ? store_case_load(tx->store, case_number, tx->arena, &c) : 0;
        if (r < 0)
                return r == -ENOENT ? 0 : r;

        Delivery row = {
                .case_number = case_number,
                .epoch = c.epoch,
                .key = delivery_key_of_receipt(id_of_case(WALL_NONE, reply_id, TEXT("mail"))),
                .sequence = c.sequence,
                .recipient = person->id,
                .why = RECIPIENT_PERSON,
                .message = case_number > 0 ? MESSAGE_ANSWER : MESSAGE_SIGNAL,
                .due_at = tx->now,
                .note = text,
        };
        return outbox_store_pending(tx, &row, channel);
}

int outbox_reply(Session *session, int64_t case_number, Text person, ReplyRoute route, Text key, Text words,
                 WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        if (r < 0)
                return cluster_end(&tx, r);

        const Person *recipient = roster_person(&session_config(session)->roster, person, now);
        r = recipient ? receipt_enqueue(&tx, recipient, case_number, route, key, words) : 0;
        return cluster_end(&tx, r);
}

int outbox_send_link(Session *session, Text person, Text expired, WallTime now)
{
        /* Anybody can vary the query, so it must not make a request a new one. */
        Text query = expired, signed_path = TEXT("");
        (void)text_split(&query, '?', &signed_path);
        Delivery row = {
                .key = delivery_key_of_sign_in_link(now, span_times(SPAN_MINUTE, LINK_PERIOD_MINUTES), signed_path),
                .recipient = person,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_LINK,
                .note = expired,
                .due_at = now,
        };
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        if (r < 0)
                return cluster_end(&tx, r);

        /* A link that has just gone to their former address must not use up the period. */
        const AddressChange *change = address_change_of(session, txn_recipient(&tx, &row));
        row.epoch = change ? (int32_t)(change->links_from.us / SPAN_MINUTE.us) : 0;
        r = outbox_enqueue_plain(&tx, &row);
        return cluster_end(&tx, r);
}

/* Returns 1 if the link would open a case that has open work, 0 if not, or a negative errno. */
static int team_link_is_needed(const Txn *tx, const Link *link)
{
        Case c;
        Principal p = principal_of_team_link(tx->config, link, TEXT_NONE, tx->now);
        int r = access_team_narrow(tx->session, link, tx->arena, &p);
        if (r >= 0)
                r = store_case_load(tx->store, link->case_number, tx->arena, &c);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        const bool has_open_work = c.state != CASE_CLOSED || c.follow_ups.count > 0;
        return has_open_work && !case_is_forgotten(&c) && access_decide(&p, OPERATION_READ_CASES, &c) != ACCESS_NONE;
}

static int team_link_enqueue(Txn *tx, const Link *ended, Text token)
{
        const AddressChange *departure = address_change_of_team(tx->session, ended->team, tx->arena);
        const int is_needed = departure ? team_link_is_needed(tx, ended) : 0;
        if (is_needed <= 0)
                return is_needed;

        const Text scope = arena_textf(tx->arena, "%lld %lld %d " TEXT_F, (long long)departure->links_from.us,
                                       (long long)ended->case_number, ended->is_summary, TEXT_ARG(link_holder(ended)));
        Delivery row = {
                .epoch = (int32_t)zone_day(tx->config->zone, tx->now),
                .key = delivery_key_of_team_link(scope),
                .sequence = (int32_t)ended->case_number,
                .recipient = arena_join(tx->arena, TEXT("channel:"), ended->team),
                .why = RECIPIENT_CHANNEL,
                .message = MESSAGE_LINK,
                .note = token,
                .due_at = tx->now,
        };
        const Channel *channel = outbox_first_channel(tx, &row);
        return channel ? outbox_store_pending(tx, &row, channel) : 0;
}

int outbox_send_team_link(Session *session, const Link *ended, Text token, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = team_link_enqueue(&tx, ended, token);
        return cluster_end(&tx, r);
}
