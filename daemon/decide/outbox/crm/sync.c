#include "outbox/sync.h"

#include <errno.h>

#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/sync_response.h"
#include "store/cases.h"
#include "store/outbox.h"
#include "store/sync.h"
#include "txn/scheduler.h"

enum {
        QUEUE_SECONDS_MAX = 6 /* the longest that a delivery waits on the event loop before it is sent or returned */
};

/* the meta key of the first case number after the last restore */
static const char RESTORED_KEY[] = "sync restored before";
static const char DISMISSED_KEY[] = "sync failures dismissed at";

/* ---- queueing --------------------------------------------------------------------------------------------------- */

bool sync_takes(const Case *c)
{
        return !c->is_drill && (c->mode == MODE_LIVE || c->mode == MODE_TOO_OLD);
}

static int sync_delivery_add(Txn *tx, const Case *c, Text channel)
{
        Delivery row = { .case_number = c->number,
                         .key = delivery_key_of_sync(),
                         .sequence = c->sequence,
                         .recipient = arena_join(tx->arena, TEXT("channel:"), channel),
                         .channel = channel,
                         .why = RECIPIENT_CHANNEL,
                         .message = MESSAGE_SYNC,
                         .due_at = tx->now,
                         .next_at = tx->now };
        return store_delivery_add(tx->store, &row);
}

static bool channel_has_sync(const Txn *tx, Text name)
{
        const Channel *channel = config_channel(tx->config, name);
        return channel && channel->is_sync;
}

/* Queues the case on each sync channel that already has it and, if may_add, on the others too. If a channel that had
 * the case no longer syncs, it may have been renamed, so the case is queued on all. Returns the number of channels
 * on which it was queued. */
static int case_sync_enqueue(Txn *tx, const Case *c, bool is_new, const Channel *only, bool may_add)
{
        Delivery *rows = NULL;
        const int count = is_new ? 0 : store_syncs(tx->store, c->number, tx->arena, &rows);
        if (count < 0)
                return count;
        int queued = 0;
        for (int i = 0; i < count; i++)
                may_add |= !channel_has_sync(tx, rows[i].channel);
        for (size_t i = 0; i < tx->config->sync_channel_count; i++) {
                const Text name = tx->config->sync_channels[i]->name;
                int at = 0;
                while (at < count && !text_equal(rows[at].channel, name))
                        at++;
                if ((only && !text_equal(name, only->name)) || (at == count && !may_add))
                        continue;
                const int r = at < count ? store_sync_requeue(tx->store, &rows[at], c->sequence, tx->now)
                                         : sync_delivery_add(tx, c, name);
                channels_expect(tx->channels, name, tx->now);
                if (r < 0)
                        return r;
                queued++;
        }
        return queued;
}

/* Returns whether the event is worth a request of the external system's quota. Most timer events are not, since they
 * only send a reminder. */
static bool event_needs_sync(const Case *before, const CaseEvent *event, const Case *c)
{
        if (event->kind != EVENT_DUE)
                return true;
        const bool has_new_deadline =
                before->window_ends_at.us != c->window_ends_at.us || before->resolve_by.us != c->resolve_by.us;
        return before->state != c->state || before->level != c->level || !text_equal(before->owner, c->owner) ||
               has_new_deadline;
}

/* Returns 1 if an erasure by retention may be sent to systems that have no delivery for the case, 0 if not, or a
 * negative errno. That would create an empty record for each old case, so it is done only if a restore may have lost
 * the case's deliveries. */
static int retention_erasure_may_create_crm_record(Txn *tx, const Case *c)
{
        int64_t restored_before = 0;
        const int r = txn_number_get(tx, RESTORED_KEY, &restored_before);
        return r < 0 ? r : sync_takes(c) && c->number < restored_before;
}

int sync_on_event(Txn *tx, const Case *before, const CaseEvent *event, const Case *c)
{
        /* An erasure at the customer's request is always sent, since an escalation step may have given the system
         * the case. */
        const bool has_expired = event->kind == EVENT_FORGET && text_is(event->by, AUTHOR_CLOCK);
        if (c->is_drill || !event_needs_sync(before, event, c))
                return 0;
        const int may_add = has_expired ? retention_erasure_may_create_crm_record(tx, c) : sync_takes(c);
        const int r = may_add < 0 ? may_add : case_sync_enqueue(tx, c, before->state == CASE_NEW, NULL, may_add);
        return MIN_OF(r, 0);
}

/* Rows are renewed even on channels whose sync is off. They are then dropped, which marks the change as missed. */
int sync_on_comments_erased(Txn *tx, int64_t case_number)
{
        Case c;
        Delivery *rows = NULL;
        const int count = store_syncs(tx->store, case_number, tx->arena, &rows);
        if (count < 0)
                return count;
        int r = 0;
        for (int i = 0; i < count; i++) {
                if (channel_has_sync(tx, rows[i].channel))
                        continue;
                channels_expect(tx->channels, rows[i].channel, tx->now);
                r = store_sync_requeue(tx->store, &rows[i], rows[i].sequence, tx->now);
                if (r < 0)
                        return r;
        }
        if (tx->config->sync_channel_count == 0)
                return r;
        r = store_case_load(tx->store, case_number, tx->arena, &c);
        if (r >= 0)
                r = retention_erasure_may_create_crm_record(tx, &c);
        if (r >= 0 && !c.is_drill)
                r = case_sync_enqueue(tx, &c, false, NULL, r > 0);
        return r == -ENOENT ? 0 : MIN_OF(r, 0);
}

int sync_resend(Txn *tx, const Case *c, const Channel *only)
{
        return c->is_drill ? 0 : case_sync_enqueue(tx, c, false, only, sync_takes(c) && !case_is_forgotten(c));
}

/* ---- passes over existing cases --------------------------------------------------------------------------------- */

static const char *pass_meta_key(const Txn *tx, const char *what, const Channel *channel)
{
        return arena_textf(tx->arena, "sync %s " TEXT_F, what, TEXT_ARG(channel->name)).data;
}

int sync_pass_load(Txn *tx, const Channel *channel, SyncPass *ret)
{
        *ret = (SyncPass){ .after = -1 };
        const int r = txn_number_get(tx, pass_meta_key(tx, "after", channel), &ret->after);
        return r < 0 || ret->after < 0 ? r : txn_number_get(tx, pass_meta_key(tx, "all", channel), &ret->wants_all);
}

int sync_pass_save(Txn *tx, const Channel *channel, SyncPass pass)
{
        const int r = txn_number_set(tx, pass_meta_key(tx, "after", channel), pass.after);
        return r < 0 ? r : txn_number_set(tx, pass_meta_key(tx, "all", channel), pass.wants_all);
}

int sync_pass_start(Txn *tx, const Channel *only, bool wants_all)
{
        int r = 0;
        for (size_t i = 0; i < tx->config->sync_channel_count && r >= 0; i++) {
                const Channel *channel = tx->config->sync_channels[i];
                SyncPass running;
                if (only && !text_equal(channel->name, only->name))
                        continue;
                r = sync_pass_load(tx, channel, &running);
                if (r >= 0)
                        r = sync_pass_save(tx, channel, (SyncPass){ 0, wants_all || running.wants_all });
                scheduler_hint(tx->writer->scheduler, JOB_SYNC, tx->now);
        }
        return r;
}

int sync_on_restore(Txn *tx)
{
        int64_t next = 0;
        if (tx->config->sync_channel_count == 0)
                return 0;
        int r = store_case_next(tx->store, &next);
        if (r < 0)
                return r;
        r = txn_number_set(tx, RESTORED_KEY, next);
        return r < 0 ? r : sync_pass_start(tx, NULL, false);
}

Text sync_restore_advice(const Config *config, Arena *arena)
{
        if (config->sync_channel_count == 0)
                return TEXT("");
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < config->sync_channel_count; i++)
                buffer_putf(&b, "%s\"" TEXT_F "\"", i > 0 ? ", " : ". The systems connected by sync channels (",
                            TEXT_ARG(config->sync_channels[i]->name));
        buffer_put_literal(&b,
                           ") still have records of the cases lost in the restore, and erasure does not reach them. "
                           "Once Kafka has been read again, delete any newer records in those systems that have no "
                           "case here");
        return buffer_text(&b);
}

/* ---- failures --------------------------------------------------------------------------------------------------- */

int sync_failures(Txn *tx, Text channel, size_t limit, Delivery **ret_rows)
{
        WallTime dismissed_at = WALL_NONE;
        const int r = txn_number_get(tx, DISMISSED_KEY, &dismissed_at.us);
        if (wall_before(wall_add(tx->now, SPAN_MINUTE), dismissed_at)) /* the clock was set back */
                dismissed_at = WALL_NONE;
        return r < 0 ? r : store_syncs_failed(tx->store, channel, dismissed_at, limit, tx->arena, ret_rows);
}

int sync_failures_dismiss(Txn *tx)
{
        return txn_number_set(tx, DISMISSED_KEY, tx->now.us);
}

/* Ends a delivery whose channel no longer syncs. An ordinary change is dropped, and is sent once sync is on again.
 * An erasure fails, so that the operators learn that the system still has the data. */
static int sync_delivery_abandon(Txn *tx, Delivery *row)
{
        Case c;
        const int r = store_case_load(tx->store, row->case_number, tx->arena, &c);
        if (r < 0)
                return r;
        if (!case_is_forgotten(&c))
                return outbox_drop(tx, row, TEXT("not sent: the channel no longer has sync = true"));
        row->detail = TEXT("erasure not sent: the channel no longer has sync = true; check the record in that system");
        delivery_end(row, DELIVERY_FAILED, tx->now);
        return store_delivery_save(tx->store, row);
}

/* ---- sending ---------------------------------------------------------------------------------------------------- */

int sync_dispatch(Txn *tx, Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        if (!channel_has_sync(tx, row->channel))
                return sync_delivery_abandon(tx, row);
        if (row->message != MESSAGE_SYNC)
                return outbox_drop(tx, row, TEXT("not sent: the channel receives each change through sync"));

        /* A process that was killed may have left a request with the receiver, which must not arrive after a newer one. */
        const Span timeout = channels_timeout(tx->channels, channel);
        const WallTime over_at = wall_add(wall_add(tx->now, timeout), span_times(SPAN_SECOND, QUEUE_SECONDS_MAX));
        if (wall_before(tx->now, row->busy_until)) {
                row->busy_until = wall_earlier(row->busy_until, over_at); /* the clock may have been set back */
                row->next_at = row->busy_until;
                channels_expect(tx->channels, row->channel, row->next_at);
                return store_delivery_save(tx->store, row);
        }

        Subject s;
        row->busy_until = over_at;
        int r = store_delivery_save(tx->store, row);
        if (r < 0)
                return r;
        r = subject_load(tx, row->case_number, true, &s);
        if (r < 0)
                return r;
        row->busy_until = WALL_NONE; /* This copy of the row is saved when the request is over. */
        Text missing = TEXT_NONE;
        r = sync_response_fill_fields(tx, channel, &s, &missing);
        if (r >= 0 && missing.data)
                r = outbox_drop(tx, row,
                                arena_join(tx->arena, TEXT("not sent: none of the case's responses has the field \""),
                                           missing, TEXT("\", which the channel's url needs")));
        else if (r >= 0)
                outbox_send(tx, &s, &s.c, row);
        subject_done(&s);
        return r;
}

int sync_on_result(Txn *tx, const Delivery *sent)
{
        const FateKind fate = sent->fate.kind;
        const bool was_tried = fate != FATE_UNTRIED && fate != FATE_WITHDRAWN;
        Delivery row;
        int r = store_delivery_load(tx->store, sent->row, tx->arena, &row);
        if (r < 0)
                return r;
        const bool is_outdated = row.occurrence != sent->occurrence;
        channels_expect(tx->channels, sent->channel, tx->now);

        /* Another instance has taken the row over, and this request may have overwritten what that one sent. */
        if (cluster_is_late(tx->writer->cluster, sent->row))
                return was_tried && is_outdated ? store_sync_requeue(tx->store, &row, row.sequence, tx->now) : 0;

        const bool is_superseded = is_outdated && was_tried && fate != FATE_TEMPORARY;
        if (is_superseded)
                delivery_restart(&row, tx->now);
        row.busy_until = WALL_NONE;
        r = store_delivery_save(tx->store, &row);
        return r < 0 ? r : sent->is_deferred || (was_tried && !is_superseded);
}
