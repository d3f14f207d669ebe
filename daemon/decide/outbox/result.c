/* result.c - records the result of a delivery: accepted, retried, passed to the next channel, or bounced. */
#include <errno.h>
#include <stdio.h>

#include "case/delivery_key.h"
#include "case/retry.h"
#include "cluster/cluster.h"
#include "deliver/link.h"
#include "outbox/channel_problem.h"
#include "outbox/commands.h"
#include "outbox/customer.h"
#include "outbox/customer_health.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/rejected_words.h"
#include "outbox/resend.h"
#include "outbox/state.h"
#include "outbox/sync.h"
#include "store/cases.h"
#include "store/channels.h"
#include "store/customer_log.h"
#include "store/due.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "store/quotations.h"
#include "txn/scheduler.h"

/* A message that waits for a broken channel is checked at least this often for a fallback, or for giving up. */
static const Span RECHECK_INTERVAL = { INT64_C(1800) * 1000000 };

enum {
        HTTP_GATEWAY_TIMEOUT = 504,
        BOUNCE_ROWS_MAX = 64, /* how many of a case's newest deliveries are searched for a bounced mail */
};

/* The codes 530 to 539 concern authentication (RFC 4954). */
static bool smtp_code_is_auth_failure(int32_t code)
{
        return code >= 530 && code <= 539;
}

static bool channel_is_mail(const Txn *tx, Text channel)
{
        const Channel *found = config_channel(tx->config, channel);
        return found && found->driver->is_mail;
}

static int channel_health_save(Txn *tx, Text channel, bool is_host)
{
        const ChannelRow row = channels_row(tx->channels, channel, is_host, tx->arena);
        return store_channel_save(tx->store, &row);
}

static int channel_recovery_record(Txn *tx, const Delivery *sent, HealthNews works)
{
        const Channel *channel = sent->about->channel;
        int r = 0;
        for (Text name; r >= 0 && (name = channels_relief(tx->channels, channel->name, works)).data;)
                r = store_channel_forget(tx->store, name);
        return r < 0 ? r : channel_problems_end(tx, channel, sent->fate.kind == FATE_ACCEPTED ? sent : NULL);
}

static int delivery_problem_report(Txn *tx, const Delivery *row, bool is_of_target, Text detail)
{
        const bool is_blocked = row->fate.is_blocking || channels_is_blocked(tx->channels, row->channel);
        ProblemRow key =
                problem_row(channel_problem_notice(row->fate.kind, is_blocked), "channel", row->channel, detail);
        key.since = row->first_tried_at;
        key.item = is_of_target ? key.item : row->recipient;
        return channel_problem_begin(tx, key, false);
}

/* Passes a delivery's result on to whatever waits for it: the case's escalation, or a list's entries. A failed
 * notice of a case that was too old to alert goes on the next list, because no escalation makes up for it. */
static int result_propagate(Txn *tx, Delivery *row)
{
        /* The next channel took the alert over at the first rejection, so the second tells the case nothing new. */
        const bool is_second_rejection =
                row->state == DELIVERY_FAILED && row->obstacle == OBSTACLE_CONTENT && row->fell_over;
        if (!is_second_rejection || !outbox_next_channel(tx, row))
                outbox_wake_escalation(tx, row);
        if (message_has(row->message, KIND_IS_RELISTED) && row->state == DELIVERY_FAILED &&
            !outbox_next_channel(tx, row) && config_channel(tx->config, row->channel))
                return outbox_entry_release(tx, row, HOLD_UNASKED);
        return row->message == MESSAGE_LIST ? outbox_sweep_request(tx, row, DELIVERY_PENDING) : 0;
}

/* Queues a copy of the message on the recipient's next channel, if there is one. */
static int fallback_enqueue(Txn *tx, Delivery *row)
{
        const Channel *next = outbox_next_channel(tx, row);
        row->fell_over = true;
        if (!next)
                return 0;
        Delivery other = *row;
        other.row = 0;
        other.channel = next->name;
        other.state = DELIVERY_PENDING;
        other.next_at = tx->now;
        other.first_tried_at = other.ended_at = WALL_NONE;
        other.attempts = other.fate.code = 0;
        other.detail = TEXT_NONE;
        other.fell_over = false;
        other.obstacle = OBSTACLE_NONE;
        if (other.hold == HOLD_NONE && other.message != MESSAGE_LIST) /* The next channel has its own rate limit. */
                other.hold = HOLD_UNASKED;
        channels_expect(tx->channels, other.channel, tx->now);
        const int r = store_delivery_add(tx->store, &other);
        return MIN_OF(r, 0);
}

/* Drops a pending delivery without reporting it. This is also used for an edit that cannot be made because its chat
 * message was deleted or is too old. */
static int delivery_drop_silently(Txn *tx, Delivery *row)
{
        if (row->state != DELIVERY_PENDING)
                return 0;
        delivery_end(row, DELIVERY_DROPPED, tx->now);
        return store_delivery_save(tx->store, row);
}

/* Records that the channel was sent a quotation of the customer's message, because a team link shows only such
 * messages. */
static int quotation_record(Txn *tx, const Delivery *sent)
{
        const Occasion *occasion = &sent->about->occasion;
        const Text excerpt = occasion->excerpt;
        const bool is_in_note = excerpt.len > 0 && sent->note.data &&
                                memmem(sent->note.data, sent->note.len, excerpt.data, excerpt.len);
        const bool is_quoted = occasion->is_from_customer ? is_in_note : excerpt.len > 0;
        if (!is_quoted)
                return 0;
        return store_quotation_add(tx->store, &(Quotation){ sent->case_number, sent->channel, occasion->quoted_event });
}

static int team_channel_quotations_record(Txn *tx, const Delivery *sent)
{
        const AboutList *list = sent->about->list;
        if (!sent->about->channel->is_team)
                return 0;
        int r = quotation_record(tx, sent);
        if (r < 0)
                return r;
        for (size_t i = 0; list && i < list->shown_count; i++) {
                r = quotation_record(tx, list->shown[i]);
                if (r < 0)
                        return r;
        }
        return r;
}

static int acceptance_record(Txn *tx, Delivery *row, const Delivery *sent)
{
        const bool is_whole = sent->obstacle != OBSTACLE_CONTENT;
        if (!is_whole)
                row->detail = arena_join(tx->arena, row->detail,
                                         TEXT("; resent without the customer's comments after a rejection"));
        delivery_end(row, DELIVERY_ACCEPTED, tx->now);
        int r = store_delivery_save(tx->store, row);
        if (r >= 0)
                r = team_channel_quotations_record(tx, sent);
        if (r >= 0 && row->message == MESSAGE_CUSTOMER_RESOLVED)
                r = store_customer_asked_at_set_once(tx->store, row->case_number, tx->now);
        if (r >= 0 && is_owner_alert(row->message, row->why) && sent->about->c && sent->about->c->informs_customer)
                r = customer_acknowledgement_release(tx, row->case_number);
        if (r >= 0 && sent->about->customer)
                r = customer_health_record_acceptance(tx, row, sent->about->reader->email);
        if (r >= 0)
                r = outbox_edit_late(tx, sent, row);
        const bool is_late = cluster_is_late(tx->writer->cluster, row->row);
        const bool has_other_channels = sent->about->reader && sent->about->reader->channel_count > 1;
        if (r >= 0 && (sent->was_kept || is_late) && has_other_channels && is_whole) {
                const MessageKey key = { sent->row, sent->epoch, sent->rung, sent->occurrence, sent->recipient };
                r = store_delivery_drop_others(tx->store, row, tx->now);
                if (r >= 0)
                        r = outbox_cancel(tx, (Withdrawal){ .case_number = row->case_number, .accepted = key });
        }
        bool is_held = false;
        if (sent->about->c && sent->about->c->is_drill)
                scheduler_hint(tx->writer->scheduler, JOB_DRILL, tx->now);
        if (r >= 0 && is_owner_alert(row->message, row->why))
                r = store_case_has_held_steps(tx->store, row->case_number, &is_held);
        if (r >= 0 && (is_held || row->message == MESSAGE_LIST))
                r = result_propagate(tx, row);
        return r;
}

/* Returns an error text that is safe to store outside the case, where no erasure reaches it. It avoids a mail
 * server's or a CRM's own words, which may quote the message. */
static Text error_text_safe_to_store(const Txn *tx, const Delivery *row)
{
        if (row->fate.detail[0])
                return text_from(row->fate.detail);
        if (row->message == MESSAGE_SYNC && row->fate.code > 0)
                return arena_textf(tx->arena, "HTTP %d", row->fate.code);
        /* The server has not seen the message if the login failed. */
        bool is_of_login = smtp_code_is_auth_failure(row->fate.code);
        bool is_quoted = fate_has_error_status(&row->fate) && !is_of_login && channel_is_mail(tx, row->channel);
        return is_quoted ? arena_textf(tx->arena, "SMTP %d", row->fate.code) : row->detail;
}

static int failure_report(Txn *tx, const Delivery *row, bool is_of_target)
{
        Text words = error_text_safe_to_store(tx, row);
        return delivery_problem_report(tx, row, is_of_target,
                                       arena_textf(tx->arena, "delivery failed for \"" TEXT_F "\": " TEXT_F,
                                                   TEXT_ARG(row->recipient), TEXT_ARG(words)));
}

int outbox_fail(Txn *tx, Delivery *row, bool is_of_target, bool has_ended)
{
        if (row->changes.data)
                return delivery_drop_silently(tx, row);
        delivery_end(row, DELIVERY_FAILED, tx->now);
        txn_undelivered(tx, row);
        int r = row->fell_over || has_ended ? 0 : fallback_enqueue(tx, row);
        if (r < 0)
                return r;
        r = store_delivery_save(tx->store, row);
        if (r < 0)
                return r;
        r = failure_report(tx, row, is_of_target);
        if (r < 0)
                return r;
        if (!has_ended) {
                r = outbox_forward_failed(tx, row);
                if (r < 0)
                        return r;
        }
        return result_propagate(tx, row);
}

static int address_disable_and_fail(Txn *tx, Delivery *row, bool has_ended)
{
        int r = store_address_lose(tx->store, row->channel, row->recipient, tx->now, error_text_safe_to_store(tx, row));
        if (r < 0)
                return r;
        cluster_invalidate(tx->writer->cluster, STALE_ADDRESSES);
        session_address_disable(tx->session, row->channel, row->recipient, tx->now);
        return outbox_fail(tx, row, false, has_ended);
}

/* Returns whether an expired credential or an exhausted quota blocks the channel, so that waiting for it is
 * pointless. */
static bool channel_is_blocked_by_auth_or_quota(const Txn *tx, const Delivery *row)
{
        return row->fate.is_blocking || channels_is_blocked(tx->channels, row->channel);
}

/* Handles a message that has waited for the channel's `patience`, or cannot wait. It queues a copy on the next
 * channel and reports the problem, while this channel is still retried. */
static int fallback_start_and_report(Txn *tx, Delivery *row, bool is_of_target, Span tried)
{
        Text words = error_text_safe_to_store(tx, row);
        const Text whom = is_of_target ? TEXT("") : arena_join(tx->arena, TEXT(" for \""), row->recipient, TEXT("\""));
        int r = fallback_enqueue(tx, row);
        if (r < 0)
                return r;
        if (channel_is_blocked_by_auth_or_quota(tx, row))
                r = delivery_problem_report(tx, row, true,
                                            arena_join(tx->arena, TEXT("the channel is blocked: "), words));
        else if (tried.us < SPAN_MINUTE.us && row->fate.is_rejection)
                r = failure_report(tx, row, is_of_target);
        else
                r = delivery_problem_report(tx, row, is_of_target,
                                            arena_join(tx->arena, TEXT("the channel has been failing for "),
                                                       outage_duration_text(tx->arena, tried), whom, TEXT(": "),
                                                       words));
        return r < 0 ? r : result_propagate(tx, row);
}

/* Schedules the next attempt after `delay`, but no later than when the fallback channel is due. Starts the fallback
 * if it is due now. */
static int retry_schedule(Txn *tx, Delivery *row, const Channel *channel, bool is_of_target, Span delay)
{
        row->first_tried_at = wall_earlier(row->first_tried_at, tx->now); /* A clock that was ahead may have set it. */
        Span tried = wall_since(tx->now, row->first_tried_at);
        bool is_urgent = channel_is_blocked_by_auth_or_quota(tx, row) ||
                         (row->fate.is_rejection && outbox_next_channel(tx, row));
        bool loses_patience = (tried.us >= channel->patience.us || is_urgent) && !row->fell_over;
        row->next_at = wall_add(tx->now, delay);
        if (!row->fell_over && !loses_patience)
                row->next_at = wall_earlier(row->next_at, wall_add(row->first_tried_at, channel->patience));
        channels_expect(tx->channels, row->channel, row->next_at);
        int r = loses_patience ? fallback_start_and_report(tx, row, is_of_target, tried) : 0;
        return r < 0 ? r : store_delivery_save(tx->store, row);
}

enum {
        /* How long a notice to operators is retried. They get each only once, so it must outlast an outage of their
         * channel. */
        OPERATOR_DAYS = 30
};

/* Returns how long the message may still be retried. No time runs out while the clock is in doubt. A first attempt
 * in the future, from a clock that was ahead, is moved to now. */
static Span retry_time_left(const Txn *tx, Delivery *row, const Channel *channel)
{
        row->first_tried_at = wall_earlier(row->first_tried_at, tx->now);
        const Span limit = row->message == MESSAGE_OPERATOR ? span_times(SPAN_DAY, OPERATOR_DAYS) : channel->give_up;
        const bool outlasts_outage = row->message == MESSAGE_SYNC && !row->fate.is_rejection;
        return txn_clock_in_doubt(tx) || outlasts_outage ? limit
                                                         : wall_since(wall_add(row->first_tried_at, limit), tx->now);
}

static int delivery_give_up(Txn *tx, Delivery *row, const Channel *channel, bool is_of_target)
{
        const int r = resend_plan(tx, row, channel);
        return r < 0 ? r : outbox_fail(tx, row, is_of_target, false);
}

static int temporary_failure_record(Txn *tx, Delivery *row, const Channel *channel, bool has_ended)
{
        const Fate *fate = &row->fate;
        if (has_ended) {
                delivery_end(row, DELIVERY_DROPPED, tx->now);
                return store_delivery_save(tx->store, row);
        }
        if (retry_time_left(tx, row, channel).us <= 0)
                return delivery_give_up(tx, row, channel, fate->is_of_target);
        Span tried = wall_since(tx->now, row->first_tried_at);
        Span delay = fate->is_rejection ? retry_delay_after_rejection(row->attempts, tried, delivery_chance(row))
                                        : retry_delay(row->attempts, fate->retry_after, delivery_chance(row));
        return retry_schedule(tx, row, channel, fate->is_of_target, delay);
}

static int delivery_defer_or_fail(Txn *tx, Delivery *row, bool is_of_target, Span delay)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        if (!channel)
                return 0;
        if (!wall_is_set(row->first_tried_at))
                row->first_tried_at = tx->now;
        if (row->attempts == 0)
                row->detail = is_of_target ? TEXT("not tried yet: the channel is failing")
                                           : TEXT("not tried yet: earlier notifications to this recipient are queued");
        Span left = retry_time_left(tx, row, channel);
        if (left.us <= 0)
                return delivery_give_up(tx, row, channel, is_of_target);
        return retry_schedule(tx, row, channel, is_of_target, (Span){ MIN_OF(left.us, delay.us) });
}

int outbox_defer(Txn *tx, Delivery *row, WallTime until)
{
        return delivery_defer_or_fail(tx, row, true,
                                      wall_before(tx->now, until) ? wall_since(until, tx->now) : RECHECK_INTERVAL);
}

static int deferral_record(Txn *tx, const Delivery *sent)
{
        Delivery row;
        int r = store_delivery_load(tx->store, sent->row, tx->arena, &row);
        if (r < 0 || row.state != DELIVERY_PENDING || row.list > 0 || cluster_is_late(tx->writer->cluster, row.row))
                return r;
        Span waited = wall_is_set(row.first_tried_at) ? wall_since(tx->now, row.first_tried_at) : SPAN_ZERO;
        return delivery_defer_or_fail(tx, &row, false, retry_delay_in_backlog(waited, delivery_chance(sent)));
}

/* Handles a rejected message to a customer when the receiver has said who is at fault. Operators hear of it only
 * through customer_health.h. */
static int customer_refusal_retry_or_bounce(Txn *tx, Delivery *row, const Channel *channel, bool has_ended)
{
        int r = customer_health_record_refusal(tx, row, TEXT_NONE, false);
        if (r < 0)
                return r;
        if (row->fate.kind == FATE_TEMPORARY && !has_ended && retry_time_left(tx, row, channel).us > 0) {
                row->next_at =
                        wall_add(tx->now, retry_delay(row->attempts, row->fate.retry_after, delivery_chance(row)));
                channels_expect(tx->channels, row->channel, row->next_at);
        } else {
                r = customer_message_record_bounce(tx, row);
        }
        return r < 0 ? r : store_delivery_save(tx->store, row);
}

/* Returns whether a message to a customer may have arrived, and has been repeated once already. A gateway cannot
 * recognise a repeat and sends another SMS for each, so this limits the customer to two. */
static bool customer_may_have_message_twice(const Delivery *row)
{
        const Fate *fate = &row->fate;
        const bool may_have_arrived =
                fate->kind == FATE_TEMPORARY && (fate->is_unknown || fate->code == HTTP_GATEWAY_TIMEOUT);
        const bool was_repeated = row->attempts > 1 || fate->was_repeated;
        return is_for_customer(row->message) && may_have_arrived && was_repeated;
}

/* Stops retrying a message that may have arrived. It is dropped, not failed, so that `closedloopctl retry` does not
 * repeat it either. */
static int uncertain_message_drop(Txn *tx, Delivery *row)
{
        const int r = outbox_drop(tx, row, arena_join(tx->arena, row->detail, TEXT(CUSTOMER_UNSURE)));
        return r < 0 ? r : failure_report(tx, row, true);
}

/* The next channel does not wait for the result, because it can carry the whole message. */
static int retry_without_customer_words(Txn *tx, Delivery *row)
{
        const int r = !row->fell_over && outbox_next_channel(tx, row) ? fallback_enqueue(tx, row) : 0;
        if (r < 0)
                return r;
        row->obstacle = OBSTACLE_CONTENT;
        row->next_at = tx->now;
        channels_expect(tx->channels, row->channel, row->next_at);
        return store_delivery_save(tx->store, row);
}

/* The server refuses the sender, so the customer's words are restored. If the next channel took over at the first
 * refusal, the retry would not report this one. */
static int retry_with_customer_words(Txn *tx, Delivery *row, const Channel *channel)
{
        row->obstacle = OBSTACLE_NONE;
        const int r = row->fell_over ? failure_report(tx, row, row->fate.is_of_target) : 0;
        return r < 0 ? r : temporary_failure_record(tx, row, channel, false);
}

static int failed_attempt_record(Txn *tx, Delivery *row, const Delivery *sent)
{
        const Channel *channel = sent->about->channel;
        bool has_ended;
        int r = delivery_has_ended(tx, row, &has_ended);
        if (r < 0)
                return r;
        if (!has_ended && rejected_words_may_be_cause(sent))
                return retry_without_customer_words(tx, row);
        if (!has_ended && row->obstacle == OBSTACLE_CONTENT && row->fate.is_rejection)
                return retry_with_customer_words(tx, row, channel);
        if (is_for_customer(row->message) && row->fate.blame != BLAME_UNKNOWN)
                return customer_refusal_retry_or_bounce(tx, row, channel, has_ended);
        if (customer_may_have_message_twice(row))
                return uncertain_message_drop(tx, row);
        if (row->fate.kind == FATE_TEMPORARY)
                return temporary_failure_record(tx, row, channel, has_ended);
        /* HTTP 410 concerns the gateway, not the customer's address. */
        if (is_for_customer(row->message) && row->fate.kind == FATE_GONE)
                return outbox_fail(tx, row, true, true);
        return row->fate.kind == FATE_GONE ? address_disable_and_fail(tx, row, has_ended)
                                           : outbox_fail(tx, row, row->fate.is_of_target, has_ended);
}

/* Applies what the result says about the channel's health, which the event loop has already worked out. It stores an
 * outage or a pause for restarts, wakes waiting messages after a recovery, and ends the channel's problems. */
static int channel_health_apply(Txn *tx, const Delivery *sent)
{
        HealthNews news = sent->fate.health;
        bool pauses = news == HEALTH_SAME && sent->fate.retry_after.us > SPAN_MINUTE.us / 2 && sent->fate.is_of_target;
        if (pauses || news == HEALTH_CHANNEL_BREAKS || news == HEALTH_HOST_BREAKS)
                return channel_health_save(tx, sent->channel, news == HEALTH_HOST_BREAKS);
        if (news != HEALTH_SAME)
                channels_wake(tx->channels, sent->channel, news, tx->now);
        return news == HEALTH_HOST_WORKS || sent->fate.kind == FATE_ACCEPTED ? channel_recovery_record(tx, sent, news)
                                                                             : 0;
}

/* Builds the delivery's row with the result of this attempt. The stored row may have changed, so it is loaded unless
 * the first attempt was accepted. */
static int result_row_build(Txn *tx, const Delivery *sent, Delivery *ret)
{
        *ret = *sent;
        int r = sent->attempts > 0 || sent->fate.kind != FATE_ACCEPTED ||
                                cluster_is_late(tx->writer->cluster, sent->row)
                        ? store_delivery_load(tx->store, sent->row, tx->arena, ret)
                        : 0;
        ret->id = sent->id;
        ret->fate = sent->fate;
        ret->attempts = sent->attempts + 1;
        Case c = { 0 };
        if (r >= 0 && sent->fate.said[0] && sent->case_number > 0 && txn_has_erasures(tx))
                r = store_case_load(tx->store, sent->case_number, tx->arena, &c);
        /* The receiver's own words are stored only where an erasure of the customer reaches them. */
        bool may_quote = sent->case_number > 0 ? !case_is_forgotten(&c) : sent->message == MESSAGE_OPERATOR;
        may_quote &= !strstr(sent->fate.said, "customer/"); /* They might contain the customer's link. */
        ret->detail = text_from(sent->fate.said[0] && may_quote ? sent->fate.said : sent->fate.detail);
        ret->receipt = sent->fate.receipt[0] && !sent->changes.data ? text_from(sent->fate.receipt) : TEXT_NONE;
        if (!wall_is_set(ret->first_tried_at)) /* The wait for a reply counts towards the channel's patience. */
                ret->first_tried_at = sent->fate.has_timed_out ? wall_sub(tx->now, sent->fate.took) : tx->now;
        return r;
}

/* Handles a result that arrives after another instance has taken the message over. Only an acceptance is still
 * recorded, and not for a list that has grown since. */
static int result_after_takeover_record(Txn *tx, const Delivery *sent)
{
        Delivery row;
        ListCounts counts;
        const AboutList *list = sent->about->list;
        if (sent->fate.kind != FATE_ACCEPTED)
                return 0;
        int r = result_row_build(tx, sent, &row);
        if (r >= 0 && list)
                r = store_list_counts(tx->store, delivery_list_number(sent), &counts);
        if (r < 0 || row.state == DELIVERY_ACCEPTED || (list && counts.entries != list->counts.entries))
                return r;
        cluster_invalidate(tx->writer->cluster, STALE_LANES);
        return acceptance_record(tx, &row, sent);
}

int outbox_record_result(Txn *tx, const Delivery *sent)
{
        Delivery row;
        int r = channel_health_apply(tx, sent);
        if (r < 0)
                return r;
        if (sent->message == MESSAGE_SYNC) {
                r = sync_on_result(tx, sent);
                if (r <= 0)
                        return r;
        }
        if (sent->is_deferred)
                return deferral_record(tx, sent);
        if (delivery_is_untried(sent))
                return r;
        if (cluster_is_late(tx->writer->cluster, sent->row))
                return result_after_takeover_record(tx, sent);
        if (sent->fate.kind == FATE_WITHDRAWN) {
                r = store_delivery_load(tx->store, sent->row, tx->arena, &row);
                if (r >= 0 && sent->fate.detail[0])
                        row.detail = text_from(sent->fate.detail);
                return r < 0 ? r : delivery_drop_silently(tx, &row);
        }
        r = result_row_build(tx, sent, &row);
        if (r < 0)
                return r;
        return sent->fate.kind == FATE_ACCEPTED ? acceptance_record(tx, &row, sent)
                                                : failed_attempt_record(tx, &row, sent);
}

/* The message fails, and falls back on the recipient's next channel. */
int outbox_channel_removed(Txn *tx, Delivery *row)
{
        row->detail = TEXT("the channel is no longer in the configuration");
        if (row->changes.data)
                return delivery_drop_silently(tx, row);
        delivery_end(row, DELIVERY_FAILED, tx->now);
        txn_undelivered(tx, row);
        int r = row->fell_over ? 0 : fallback_enqueue(tx, row);
        if (r < 0)
                return r;
        r = store_delivery_save(tx->store, row);
        if (r < 0)
                return r;
        r = outbox_notify_operators_daily(
                tx, arena_join(tx->arena, TEXT("removed channel "), row->channel).data,
                arena_textf(tx->arena,
                            "a notification was queued on a removed channel\nChannel \"" TEXT_F
                            "\" is no longer in the configuration, so it did not deliver "
                            "a notification to \"" TEXT_F "\"",
                            TEXT_ARG(row->channel), TEXT_ARG(row->recipient)));
        return r < 0 ? r : result_propagate(tx, row);
}

static int bounce_record_for_delivery(Txn *tx, Delivery *row, const Bounce *bounce)
{
        Case c;
        const bool is_list = row->message == MESSAGE_LIST;
        int r = is_list                ? outbox_sweep_request(tx, row, DELIVERY_ACCEPTED)
                : row->case_number > 0 ? store_case_load(tx->store, row->case_number, tx->arena, &c)
                                       : 0;
        row->fate.kind = bounce->blame == BLAME_ADDRESS ? FATE_GONE : FATE_PERMANENT;
        row->fate.blame = bounce->blame;
        row->detail = arena_join(tx->arena, TEXT("the email bounced: "),
                                 bounce->status.data ? bounce->status : TEXT("no status code"),
                                 text_from(blame_advice(bounce->blame)));
        delivery_end(row, DELIVERY_FAILED, tx->now);
        if (r >= 0 && is_for_customer(row->message)) {
                (void)snprintf(row->fate.detail, sizeof(row->fate.detail), TEXT_F, TEXT_ARG(row->detail));
                r = customer_health_record_refusal(tx, row, bounce->address, true);
                if (r >= 0)
                        r = customer_message_record_bounce(tx, row);
        }
        if (r >= 0)
                r = store_delivery_record_bounce(tx->store, row);
        if (r < 0 || is_for_customer(row->message))
                return r;
        const bool has_ended = row->case_number > 0 && recipient_drop_reason(tx, &c, row);
        return row->fate.kind == FATE_GONE ? address_disable_and_fail(tx, row, has_ended)
                                           : outbox_fail(tx, row, false, has_ended);
}

/* Finds the newest sent mail that matches the bounce, and records the bounce for it. */
static int bounce_match_and_record(Txn *tx, const Bounce *bounce)
{
        Delivery list, *rows = &list;
        const DeliveryFilter filter = { .case_number = bounce->case_number, .limit = BOUNCE_ROWS_MAX };
        int count = bounce->list > 0 ? store_delivery_load(tx->store, bounce->list, tx->arena, &list) ?: 1
                                     : store_deliveries(tx->store, &filter, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                Delivery *row = &rows[i];
                const bool is_unsent = row->state == DELIVERY_PENDING && !outbox_is_in_flight(tx, row->row);
                const Text reader = is_for_customer(row->message) ? TEXT(CUSTOMER_SIGNER) : row->recipient;
                const bool is_their_mail = text_equal(reader, bounce->person) && channel_is_mail(tx, row->channel);
                const bool is_of_other_event = bounce->sequence > 0 && row->sequence != bounce->sequence;
                if (!is_their_mail || is_unsent || row->list > 0 || is_of_other_event)
                        continue;
                if (row->state == DELIVERY_PENDING) /* The bounce arrived before the result of sending was stored. */
                        return -EAGAIN;
                if (row->state == DELIVERY_ACCEPTED)
                        return bounce_record_for_delivery(tx, row, bounce);
        }
        return MIN_OF(count, 0);
}

int outbox_bounce(Session *session, const Bounce *bounce, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = bounce_match_and_record(&tx, bounce);
        return cluster_end(&tx, r);
}
