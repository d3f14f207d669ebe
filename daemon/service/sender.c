#include "sender.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/memory.h"
#include "base/notice.h"
#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "commands/digest.h"
#include "deliver/link.h"
#include "deliver/sample.h"
#include "deliver/sample_alert.h"
#include "direct_notice.h"
#include "outbox/channel_problem.h"
#include "outbox/commands.h"
#include "query/work_list.h"
#include "store/id.h"
#include "values/contact_address.h"

enum {
        LANE_SECONDS_MAX = 5, /* that a delivery waits for its place at the receiver */
        CROWD = 1024,
        CROWD_US = 250 * 1000,
};

/* Of messages in memory. More than that would go to the store and be read back from there, at a fifth of all costs: so
 * records wait while it leaves, an eighth at least in each quarter of a second. Where receivers are slower than that,
 * others' answers do not wait for them. */
typedef enum Crowd {
        CROWD_NONE,
        CROWD_LEAVES,
        CROWD_STAYS,
} Crowd;

struct Sender {
        Channels *channels;
        Committer *committer;
        Viewer *viewer;
        Delivery *digests;       /* that wait for their words; the viewer has the first */
        bool digest_is_stale;    /* a customer was forgotten since it began with that */
        size_t digests_recalled; /* the first so many */
        Metrics *metrics;
        Notifier *notifier;
        size_t bytes_max; /* of answers and messages in memory, wherever: above it no more are read */
        bool is_full, is_stopped;
        Crowd crowd;
        size_t crowd_count; /* when its time began */
        sd_event_source *patience;
        sd_event_source *pace;
};

static void failure_log(const Delivery *d)
{
        int64_t number = d->about->c ? d->about->c->number : 0;
        bool has_text = d->fate.said[0] && number > 0; /* it may quote the customer, so it is kept with the case */
        notice_log(d->fate.kind == FATE_GONE        ? NOTICE_CHANNEL_GONE
                   : d->fate.kind == FATE_PERMANENT ? NOTICE_DELIVERY_REFUSED
                                                    : NOTICE_DELIVERY_FAILED,
                   about_delivery(number, d->row, d->channel),
                   "delivery %lld of case %lld to \"" TEXT_F "\" on channel \"" TEXT_F "\", attempt %d: %s%s",
                   (long long)d->row, (long long)number, TEXT_ARG(d->recipient), TEXT_ARG(d->channel), d->attempts + 1,
                   d->fate.detail, has_text ? "; closedloopctl deliveries shows the receiver's error text" : "");
}

static void news_log(const Delivery *d, const ChannelNews *news)
{
        if (news->works == HEALTH_HOST_WORKS)
                notice_log(NOTICE_CHANNEL_WORKS, about_channel(d->channel),
                           "all channels of " TEXT_F ", after %lld failures", TEXT_ARG(news->host),
                           (long long)news->failures);
        else if (news->works == HEALTH_CHANNEL_WORKS)
                notice_log(NOTICE_CHANNEL_WORKS, about_channel(d->channel),
                           "channel \"" TEXT_F "\", after %lld failures", TEXT_ARG(d->channel),
                           (long long)news->failures);
        if (news->is_failure)
                failure_log(d);
        if (d->fate.is_blocking && d->fate.health == HEALTH_CHANNEL_BREAKS)
                notice_log(NOTICE_CHANNEL_BLOCKED, about_channel(d->channel), "channel \"" TEXT_F "\": %s",
                           TEXT_ARG(d->channel), d->fate.detail);
}

/* Its fate is known: the table of channels learns of it, then the store. */
static void delivery_settle(Sender *s, Delivery *d)
{
        ChannelNews news;
        channels_learn(s->channels, d, clock_wall(), &news);
        news_log(d, &news);
        committer_add(s->committer, INPUT_RESULT)->sent = d;
}

/* Withdrawn ones do not wait for company, as results do: the turn thread may be asked for something else before their
 * batch is settled. */
static void deliveries_settle(Sender *s, Delivery *list, FateKind kind)
{
        while (list) {
                Delivery *d = list;
                list = d->next;
                d->fate = (Fate){ .kind = kind };
                delivery_settle(s, d);
                if (kind != FATE_WITHDRAWN)
                        committer_result_added(s->committer);
        }
}

/* What waits for a receiver that does not work, or has waited too long for one that is slow, would fill the loop, and
 * with it everybody's way out and the way in: the store keeps it. */
static void deliveries_return(Sender *s)
{
        if (!s->is_stopped)
                deliveries_settle(s, channels_returned(s->channels), FATE_UNTRIED);
}

static bool is_withdrawn(const void *userdata, const Delivery *delivery)
{
        return batch_withdraws(userdata, delivery);
}

static bool is_any(const void *userdata UNUSED, const Delivery *delivery UNUSED)
{
        return true;
}

static bool names_without_case(const void *userdata UNUSED, const Delivery *delivery)
{
        return delivery->message == MESSAGE_LIST || message_has(delivery->message, KIND_OF_RESPONSE) ||
               delivery_is_filled_by_reader(delivery);
}

/* ---- a test ----------------------------------------------------------------------------------------------------- */

/* A message marked [TEST], past the store: for the moment a channel is set up. */
typedef struct TestSend {
        Delivery delivery; /* as the notifier knows it; in its memory */
        TestDone done;
        void *userdata;
        Buffer sent;
        About plain; /* without a sample */
} TestSend;

static void test_end(void *userdata)
{
        TestSend *t = userdata;
        const Fate *fate = &t->delivery.fate;
        t->done(t->userdata, fate->kind == FATE_ACCEPTED, buffer_text(&t->sent),
                text_from(fate->said[0] && !fate->is_page ? fate->said : fate->detail));
        (void)delivery_free(&t->delivery);
}

static void enable_run(void *userdata, Session *session, WallTime now)
{
        const TestSend *t = userdata;
        Txn tx = txn_new(session, session_scratch(session), now);
        (void)!outbox_enable_channel(session, t->delivery.channel, t->delivery.recipient);
        const int r = cluster_begin(&tx);
        (void)!cluster_end(&tx, r < 0 ? r : channel_problems_end(&tx, t->delivery.about->channel, &t->delivery));
}

static void test_sent(const Sender *s, TestSend *t);

static void test_send(const Sender *s, TestSend *t)
{
        Delivery *d = &t->delivery;
        if (t->sent.len > 0)
                buffer_put_literal(&t->sent, "\n\n");
        buffer_put(&t->sent, notifier_preview(d, d->due_at, d->memory));
        if (!notifier_send(s->notifier, d, clock_wall()))
                test_sent(s, t);
}

/* The first message from this one on that customers get. False: there is none. */
static bool sample_send(const Sender *s, TestSend *t, Message from)
{
        while (is_for_customer(from) && !t->plain.config->customers.sends[from])
                from++;
        if (!is_for_customer(from))
                return false;
        About *about = arena_new_of(t->delivery.memory, About);
        *about = t->plain;
        t->delivery.about = about;
        sample_fill(&t->delivery, about, from);
        test_send(s, t);
        return true;
}

static void test_sent(const Sender *s, TestSend *t)
{
        if (t->delivery.fate.kind != FATE_ACCEPTED) {
                test_end(t);
                return;
        }
        if (t->delivery.about->customer && sample_send(s, t, t->delivery.message + 1))
                return;
        /* The channel works: release its backlog, and re-enable an address that a 410 had disabled. */
        channels_note_test(s->channels, &t->delivery);
        channels_probe_now(s->channels, t->delivery.channel);
        committer_call(s->committer, (Call){ .run = enable_run, .done = test_end, .userdata = t });
}

const char *sender_test(Sender *s, const Config *config, Text channel_name, Text person, bool of_customers,
                        TestDone done, void *userdata)
{
        WallTime now = clock_wall();
        const Channel *channel = config_channel(config, channel_name);
        const Person *reader = roster_person(&config->roster, person, now);
        if (!channel || !reader)
                return !channel ? "there is no such channel" : "there is no such person";
        if (channel->is_sync)
                return "a test would leave a record in that system; send a real case with closedloopctl sync NUMBER";
        const CustomerPlan *plan = &config->customers;
        if (of_customers && (!plan->channel || (channel != plan->channel && channel != plan->channel->original)))
                return plan->channel ? "this channel is not customer_messages.channel" : "customer_messages is not configured";
        if (of_customers && !plan->url.data)
                return "a restart is needed to serve the customer's page";
        channel = of_customers ? plan->channel : channel;
        Arena *memory = arena_new(4096);
        if (of_customers && !channel_addresses_by_email(channel) && !phone_normalise(reader->phone, plan->calling_code, memory).data) {
                (void)arena_free(memory);
                return "this person has no phone number that can receive an SMS";
        }
        TestSend *t = arena_new_of(memory, TestSend);
        About about = { .config = config_ref(config), .channel = channel, .reader = reader };
        /* A server may refuse the tagged envelope sender of a real alert. This tag is invalid, so replies are ignored. */
        if (channel->driver->is_mail && config->inbox.address.data)
                about.reply_to = link_address(TEXT("notify test"), config->inbox.address,
                                              &(Link){ .person = reader->id }, memory);
        *t = (TestSend){
                .delivery = { .memory = memory,
                              .about = &t->plain,
                              .id = id_of_case(now, TEXT("test"), reader->id),
                              .channel = channel->name,
                              .recipient = reader->id,
                              .why = RECIPIENT_PERSON,
                              .message = MESSAGE_TEST,
                              .key = delivery_key_plain(0),
                              .due_at = now },
                .done = done,
                .userdata = userdata,
                .sent = buffer_in(memory),
                .plain = about,
        };
        if (!of_customers && sample_alert_is_wanted(config, channel, reader))
                sample_alert_fill(&t->delivery, &t->plain);
        if (!of_customers || !sample_send(s, t, MESSAGE_CUSTOMER_RECEIVED))
                test_send(s, t);
        return NULL;
}

/* ---- without the database --------------------------------------------------------------------------------------- */

void sender_notify_operators(Sender *s, const Config *config, TextList operators, Text text)
{
        direct_notice_send(s->notifier, config, operators, text);
}

/* ---- back from the receivers ------------------------------------------------------------------------------------ */

static void on_sent(void *userdata, Delivery *d)
{
        Sender *s = userdata;
        if (d->message == MESSAGE_TEST || (d->about->customer && d->about->customer->is_sample)) {
                test_sent(s, (TestSend *)d);
                return;
        }
        if (d->message == MESSAGE_OPERATOR && d->row == 0) {
                if (d->fate.kind != FATE_ACCEPTED)
                        failure_log(d);
                direct_notice_continue(s->notifier, d);
                return;
        }
        metrics_add(s->metrics, METRIC_DELIVERIES, d->channel, text_from(fate_kind_text(d->fate.kind)), 1);
        if (d->fate.is_unknown)
                metrics_add(s->metrics, METRIC_POSSIBLE_REPEATS, d->channel, TEXT_NONE, 1);
        metrics_observe(s->metrics, METRIC_DELIVERY_SECONDS, d->channel, (double)d->fate.took.us / 1e6);
        delivery_settle(s, d);
        deliveries_return(s);
        committer_result_added(s->committer);
}

/* All that may go now. */
static void sender_send(Sender *s)
{
        Delivery *d;
        channels_advance(s->channels, clock_mono());
        while (!s->is_stopped && committer_may_send(s->committer) && notifier_has_room(s->notifier) &&
               (d = channels_send(s->channels, s->bytes_max)))
                if (!notifier_send(s->notifier, d, clock_wall()))
                        on_sent(s, d);
        const MonoTime paced_until = channels_paced_until(s->channels);
        if (paced_until.us > 0) {
                (void)sd_event_source_set_time(s->pace, (uint64_t)paced_until.us);
                (void)sd_event_source_set_enabled(s->pace, SD_EVENT_ONESHOT);
        }
}

static int on_pace(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        sender_send(userdata);
        return 0;
}

/* ---- digests ---------------------------------------------------------------------------------------------------- */

static void digest_ask(Sender *s);

static void digest_run(void *userdata, Session *session, WallTime now)
{
        const Sender *s = userdata;
        if (delivery_is_work_list(s->digests))
                work_list_fill(s->digests, session, now);
        else
                digest_fill(s->digests, session, now);
}

static void digest_done(void *userdata)
{
        Sender *s = userdata;
        Delivery *d = s->digests;
        if (s->digests_recalled > 0) {
                s->digests_recalled--;
                s->digests = steal(d->next);
                channels_return(s->channels, d);
                deliveries_return(s);
        } else if (!s->digest_is_stale) {
                s->digests = steal(d->next);
                channels_add(s->channels, d);
                sender_send(s);
                deliveries_return(s);
        }
        digest_ask(s);
}

/* One at a time, so that people's pages come in between. */
static void digest_ask(Sender *s)
{
        s->digest_is_stale = false;
        if (s->digests && !s->is_stopped)
                viewer_ask(s->viewer, s->digests->about->config, (Call){ digest_run, digest_done, s });
}

static void digests_take(Sender *s, Batch *batch)
{
        const bool is_asked = s->digests != NULL;
        Delivery **end = &s->digests;
        s->digest_is_stale |= batch->result.has_forgotten;
        for (Delivery **at = &batch->result.deliveries, *d; (d = *at);) {
                if (!delivery_is_filled_by_reader(d)) {
                        at = &d->next;
                        continue;
                }
                while (*end)
                        end = &(*end)->next;
                *at = steal(d->next);
                *end = d;
        }
        if (batch->result.recalls)
                s->digests_recalled = 0;
        for (const Delivery *d = s->digests; d && batch->result.recalls; d = d->next)
                s->digests_recalled++;
        if (!is_asked)
                digest_ask(s);
}

/* ---- between the store and the receivers ------------------------------------------------------------------------ */

void sender_room(const Sender *s, Batch *batch)
{
        size_t busy = channels_load(s->channels).count;
        batch->deliveries_wanted = s->is_stopped || busy >= OUTBOX_ROOM_MAX ? 0 : OUTBOX_ROOM_MAX - busy;
        batch->bytes_wanted = 2 * (int64_t)s->bytes_max - (int64_t)arenas_weighed();
}

void sender_take(Sender *s, Batch *batch)
{
        Delivery *outdated =
                batch->result.has_forgotten ? channels_withdraw(s->channels, names_without_case, NULL) : NULL;
        channels_advance(s->channels, clock_mono());
        digests_take(s, batch);
        channels_add(s->channels, steal(batch->result.deliveries));
        if (batch->result.withdrawal_count > 0) /* before a place becomes free for one of them */
                deliveries_settle(s, channels_withdraw(s->channels, is_withdrawn, batch), FATE_WITHDRAWN);
        for (size_t i = 0; i < batch->input_count; i++)
                if (batch->inputs[i].kind == INPUT_RESULT)
                        channels_settle(s->channels, batch->inputs[i].sent);
        deliveries_settle(s, outdated, FATE_UNTRIED);
        if (batch->result.recalls) {
                deliveries_settle(s, channels_withdraw(s->channels, is_any, NULL), FATE_UNTRIED);
                deliveries_settle(s, channels_returned(s->channels), FATE_UNTRIED);
        }
        sender_send(s);
        deliveries_return(s);
}

/* Messages, and answers that become some. */
static size_t coming(const Sender *s)
{
        return channels_load(s->channels).count + committer_answers(s->committer);
}

static int on_patience(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Sender *s = userdata;
        s->crowd = coming(s) + CROWD / 8 <= s->crowd_count ? CROWD_NONE : CROWD_STAYS;
        committer_wake(s->committer);
        return 0;
}

static void crowd_look(Sender *s, size_t count)
{
        if (count < CROWD / 4 * 3)
                s->crowd = CROWD_NONE;
        if (count < CROWD || s->crowd != CROWD_NONE)
                return;
        s->crowd = CROWD_LEAVES;
        s->crowd_count = count;
        (void)sd_event_source_set_time_relative(s->patience, CROWD_US);
        (void)sd_event_source_set_enabled(s->patience, SD_EVENT_ONESHOT);
}

/* Full at its mark, of messages or bytes, it has room again at three quarters: records then come in bulk, and so do
 * their commits. */
bool sender_has_room(Sender *s)
{
        size_t count = coming(s), quarters = s->is_full ? 3 : 4;
        s->is_full = count >= OUTBOX_ROOM_MAX / 4 * quarters || arenas_weighed() >= s->bytes_max / 4 * quarters;
        crowd_look(s, count);
        return !s->is_full && s->crowd != CROWD_LEAVES;
}

size_t sender_awaited(const Sender *s)
{
        ChannelsLoad load = channels_load(s->channels);
        return load.waiting > 0 ? load.out : 0;
}

bool sender_is_idle(const Sender *s)
{
        return notifier_in_flight(s->notifier) == 0;
}

void sender_tick(Sender *s)
{
        channels_age(s->channels, LANE_SECONDS_MAX);
        deliveries_return(s);
}

void sender_stop(Sender *s)
{
        s->is_stopped = true;
}

int sender_new(sd_event *event, Channels *channels, Committer *committer, Viewer *viewer, Metrics *metrics,
               Sender **ret)
{
        Sender *s = calloc(1, sizeof(*s));
        must(s != NULL);
        *s = (Sender){
                .committer = committer, .viewer = viewer, .metrics = metrics, .channels = channels_ref(channels)
        };
        s->bytes_max = (size_t)memory_share(16, 1 << 20, 64 << 20);
        int r = sd_event_add_time(event, &s->patience, CLOCK_MONOTONIC, UINT64_MAX, 1000, on_patience, s);
        if (r >= 0)
                r = sd_event_add_time(event, &s->pace, CLOCK_MONOTONIC, UINT64_MAX, 1000, on_pace, s);
        if (r >= 0)
                r = notifier_new(event, on_sent, s, &s->notifier);
        if (r < 0)
                (void)sender_free(s);
        else
                *ret = s;
        return r;
}

Sender *sender_free(Sender *s)
{
        if (s) {
                for (Delivery *d; (d = s->digests); (void)delivery_free(d))
                        s->digests = d->next;
                (void)notifier_free(s->notifier);
                (void)sd_event_source_disable_unref(s->patience);
                (void)sd_event_source_disable_unref(s->pace);
                (void)channels_unref(s->channels);
                free(s);
        }
        return NULL;
}
