#include "outbox/channel_problem.h"

#include <errno.h>

#include "cluster/cluster.h"
#include "outbox/resend.h"
#include "outbox/state.h"
#include "outbox/sync.h"
#include "store/outbox.h"

#define NOTIFY_EVERY SPAN_HOUR /* the least time between notices of an intermittent failure */
#define RESEND_NOTICE ". Failed notifications to staff that are still needed are being resent"

enum {
        LEVEL_WIDENED = 1 /* The level of a problem that has replaced those of single recipients. */
};

Text outage_duration_text(Arena *arena, Span duration)
{
        if (duration.us >= span_times(SPAN_HOUR, 2).us)
                return span_text(arena, duration);
        return arena_textf(arena, "%lld minutes", (long long)(duration.us / SPAN_MINUTE.us));
}

NoticeId channel_problem_notice(FateKind fate, bool is_blocked)
{
        if (fate == FATE_GONE)
                return NOTICE_CHANNEL_GONE;
        if (fate == FATE_PERMANENT)
                return NOTICE_DELIVERY_REFUSED;
        return is_blocked ? NOTICE_CHANNEL_BLOCKED : NOTICE_DELIVERY_FAILED;
}

bool is_channel_problem(const ProblemType *type)
{
        return type && type->part == PART_CHANNEL && type->end == END_RECOVERED;
}

static bool row_is_channel_problem(const ProblemRow *row)
{
        return is_channel_problem(problem_type_named(row->name));
}

/* Begins the problem, and makes every instance check the open problems when its next delivery is accepted. */
static int delivery_problem_begin(Txn *tx, const ProblemRow *row)
{
        outbox_set_may_have_problems(tx->writer->outbox, true);
        cluster_invalidate(tx->writer->cluster, STALE_FAILURES);
        return problem_begin(tx, row);
}

static bool uses_channel(const Config *config, Text recipient, Text channel, WallTime now)
{
        const Person *person = roster_person(&config->roster, recipient, now);
        return person ? !channel.data || text_is_among(channel, person->channels, person->channel_count)
                      : text_starts(recipient, TEXT("channel:"));
}

/* Returns whether the problem's subject is gone: its person has left or no longer uses the channel, or its channel
 * or host is not configured. */
static bool problem_subject_is_removed(const Config *config, const ProblemRow *row, WallTime now)
{
        if (text_is(row->kind, "person"))
                return !uses_channel(config, row->subject, TEXT_NONE, now);
        if (text_is(row->kind, "channel")) {
                const Channel *channel = config_channel(config, row->subject);
                return !channel || (channel != config->customers.channel && row->item.len > 0 &&
                                    !uses_channel(config, row->item, row->subject, now));
        }
        for (size_t i = 0; i < config->channel_count; i++)
                if (text_equal(host_text(config->channels[i].target), row->subject))
                        return false;
        return text_is(row->kind, "host");
}

static bool is_same_fault(const Txn *tx, const ProblemRow *open, const ProblemRow *key, bool has_lasted)
{
        const Channel *channel = text_is(open->kind, "channel") ? config_channel(tx->config, open->subject) : NULL;
        if (text_is(key->kind, "host") && channel && open->item.len == 0)
                return text_equal(host_text(channel->target), key->subject);
        if (!text_equal(open->kind, key->kind) || !text_equal(open->subject, key->subject))
                return false;
        return text_equal(open->item, key->item) || (has_lasted && text_equal(open->name, key->name));
}

static int was_notified_lately(Txn *tx, ProblemRow key)
{
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                ProblemRow known;
                key.name = text_from(type->name);
                const int r =
                        is_channel_problem(type) ? store_problem_load(tx->store, &key, tx->arena, &known) : -ENOENT;
                if (r < 0 && r != -ENOENT)
                        return r;
                if (r >= 0 && !wall_before(tx->now, known.notified_at) &&
                    wall_since(tx->now, known.notified_at).us < NOTIFY_EVERY.us)
                        return 1;
        }
        return 0;
}

/* Replaces a channel's open problem with the same problem for the one recipient who turns out to be affected,
 * without notifying the operators again. Another recipient's success then no longer ends it. */
static int problem_narrow_to_recipient(Txn *tx, const ProblemRow *open, const ProblemRow *key)
{
        ProblemRow row = *key;
        row.since = open->since;
        row.notified_at = open->notified_at;
        const int r = problem_forget(tx, open);
        return r < 0 ? r : store_problem_save(tx->store, &row);
}

/* Returns whether the problem of another recipient has lasted without any message getting through, so that the new
 * failure shows the channel itself to be at fault. */
static bool is_sign_of_outage(const Txn *tx, const ProblemRow *open, const ProblemRow *key)
{
        if (key->item.len == 0 || open->item.len == 0 ||
            problem_type_named(key->name)->notice != NOTICE_DELIVERY_FAILED)
                return false;
        if (!text_equal(open->name, key->name) || !text_equal(open->subject, key->subject))
                return false;
        return !wall_before(open->since, channels_accepted_at(tx->channels, key->subject));
}

/* Replaces the problems of single recipients with one for the channel, which any success ends. */
static int problems_widen_to_channel(Txn *tx, const ProblemRow *rows, int count, const ProblemRow *key)
{
        ProblemRow wide = *key;
        wide.item = TEXT("");
        wide.level = LEVEL_WIDENED;
        wide.detail = arena_join(tx->arena, TEXT("several recipients are affected, and nothing is being delivered; "),
                                 key->detail);
        for (int i = 0; i < count; i++) {
                if (!is_sign_of_outage(tx, &rows[i], key))
                        continue;
                wide.since = wall_earlier(wide.since, rows[i].since);
                const int r = problem_forget(tx, &rows[i]);
                if (r < 0)
                        return r;
        }
        return delivery_problem_begin(tx, &wide);
}

int channel_problem_begin(Txn *tx, ProblemRow key, bool has_lasted)
{
        const Text host = key.item.len == 0 ? channels_broken_host(tx->channels, key.subject) : TEXT_NONE;
        ProblemRow *rows = NULL;
        if (problem_subject_is_removed(tx->config, &key, tx->now))
                return 0;
        if (host.data)
                key = problem_row(
                        NOTICE_DELIVERY_FAILED, "host", host,
                        arena_join(tx->arena, key.detail, TEXT(". All channels on "), host, TEXT(" are affected")));
        const int count = store_problems(tx->store, tx->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++)
                if (row_is_channel_problem(&rows[i]) && is_same_fault(tx, &rows[i], &key, has_lasted))
                        return 0;
        for (int i = 0; i < count; i++) {
                if (rows[i].item.len > 0 || !text_equal(rows[i].name, key.name) ||
                    !text_equal(rows[i].subject, key.subject))
                        continue;
                return rows[i].level == LEVEL_WIDENED ? 0 : problem_narrow_to_recipient(tx, &rows[i], &key);
        }
        for (int i = 0; i < count; i++)
                if (is_sign_of_outage(tx, &rows[i], &key))
                        return problems_widen_to_channel(tx, rows, count, &key);
        const int r = has_lasted ? 0 : was_notified_lately(tx, key);
        return r != 0 ? MIN_OF(r, 0) : delivery_problem_begin(tx, &key);
}

int unreachable_person_problem_begin(Txn *tx, const Delivery *row)
{
        const bool is_digest = row->message == MESSAGE_DIGEST;
        const ProblemRow key = problem_row(
                is_digest ? NOTICE_DIGEST_UNDELIVERABLE : NOTICE_PERSON_UNREACHABLE, "person", row->recipient,
                is_digest ? TEXT("none of their email channels works") : TEXT("none of their channels works"));
        const int r = problem_subject_is_removed(tx->config, &key, tx->now) ? 0 : delivery_problem_begin(tx, &key);
        return r < 0 || !is_digest ? r : hints_send_weekly_summary(tx);
}

static FailureScope problem_scope(const Txn *tx, const ProblemRow *problem, const Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        if (!channel || !row_is_channel_problem(problem))
                return FAILURE_NONE;
        if (text_is(problem->kind, "host"))
                return text_equal(problem->subject, host_text(channel->target)) ? FAILURE_OF_CHANNEL : FAILURE_NONE;
        if (!text_is(problem->kind, "channel") || !text_equal(problem->subject, channel->name))
                return FAILURE_NONE;
        if (problem->item.len == 0)
                return FAILURE_OF_CHANNEL;
        return text_equal(problem->item, row->recipient) ? FAILURE_OF_RECIPIENT : FAILURE_NONE;
}

int channel_failure_scope(Txn *tx, const Delivery *row)
{
        ProblemRow *problems = NULL;
        const int count = store_problems(tx->store, tx->arena, &problems);
        if (count < 0)
                return count;

        FailureScope widest = FAILURE_NONE;
        for (int i = 0; i < count; i++)
                widest = MAX_OF(widest, problem_scope(tx, &problems[i], row));
        return (int)widest;
}

static bool problem_is_disproved(const ProblemRow *row, const Channel *channel, const Delivery *accepted)
{
        if (text_is(row->kind, "host") || !accepted)
                return text_is(row->kind, "host") && text_equal(row->subject, host_text(channel->target));
        if (text_is(row->kind, "person"))
                return text_equal(row->subject, accepted->recipient) &&
                       (problem_type_named(row->name)->notice != NOTICE_DIGEST_UNDELIVERABLE ||
                        accepted->message == MESSAGE_DIGEST);
        const WallTime shared_since = accepted->fate.shared_since;
        const bool was_shared = wall_is_set(shared_since) && !wall_before(row->notified_at, shared_since) &&
                                problem_type_named(row->name)->notice == NOTICE_DELIVERY_FAILED;
        return text_equal(row->subject, channel->name) &&
               (row->item.len == 0 || text_equal(row->item, accepted->recipient) || was_shared);
}

/* The channel for customers is a copy of one for staff, with the same server and login. If nothing is queued on it, no
 * message of its own would end its outage for days. Returns 1 if this success for staff ends that problem. */
static int customer_outage_is_disproved(Txn *tx, const ProblemRow *row, const Channel *channel)
{
        const Channel *copy = tx->config->customers.channel;
        if (!copy || !text_equal(copy->original->name, channel->name) || !text_equal(row->subject, copy->name))
                return 0;
        const NoticeId notice = problem_type_named(row->name)->notice;
        if (notice != NOTICE_DELIVERY_FAILED && notice != NOTICE_CHANNEL_BLOCKED)
                return 0;
        const int r = store_channel_has_probe(tx->store, copy->name, TEXT_NONE, wall_add(tx->now, SPAN_HOUR));
        return r < 0 ? r : r == 0;
}

/* Ends the problem and notifies the operators. It is reported as closed, not resolved, if the success proves too
 * little: a sync channel still has failed cases, which notifications_given_up goes on reporting, a gateway has
 * accepted one customer's message but may still reject another country, or only staff have been reached. */
static int recovery_report(Txn *tx, const Channel *channel, const ProblemRow *row)
{
        Delivery *failed;
        if (text_is(row->kind, "channel") && !text_equal(row->subject, channel->name))
                return problem_close(tx, row,
                                     "the server accepts notifications to staff, but no message to a "
                                     "customer has been sent since");
        if (channel == tx->config->customers.channel &&
            problem_type_named(row->name)->notice == NOTICE_DELIVERY_REFUSED)
                return problem_close(tx, row,
                                     "a message to one customer was accepted, but others may still be rejected; "
                                     "see closedloopctl deliveries --failed");
        const int r = channel->is_sync ? sync_failures(tx, channel->name, 1, &failed) : 0;
        if (r <= 0)
                return r < 0 ? r : problem_end(tx, row);
        return problem_close(tx, row,
                             "the channel accepts other cases, but those listed by closedloopctl deliveries "
                             "--failed have still not been sent");
}

/* Returns a sentence that lists the open problems if the recovery may concern an operator's address; otherwise "".
 * Each problem is reported only once and a rejected message is not retried, so the operators may have missed those
 * reports. */
static Text missed_problems_text(const Txn *tx, const ProblemRow *over, const ProblemRow *rows, int count)
{
        const NoticeId notice = problem_type_named(over->name)->notice;
        const Text recipient = text_is(over->kind, "person") ? over->subject : over->item;
        Buffer b = buffer_in(tx->arena);
        if (notice == NOTICE_DELIVERY_FAILED || notice == NOTICE_CHANNEL_BLOCKED ||
            (recipient.len > 0 && !text_is_among(recipient, tx->config->operators, tx->config->operator_count)))
                return TEXT("");
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                bool is_open = false;
                for (int i = 0; i < count; i++)
                        is_open |= text_is(rows[i].name, type->name) && !wall_is_set(rows[i].ended_at);
                if (is_open && type->kind != KIND_HINT)
                        buffer_putf(&b, "%s%s", b.len > 0 ? ", " : "", type->name);
        }
        return b.len == 0 ? TEXT("")
                          : arena_join(tx->arena,
                                       TEXT(". Some notifications to operators may have been lost. Open problems: "),
                                       buffer_text(&b), TEXT("; see closedloopctl status"));
}

int channel_problems_end(Txn *tx, const Channel *channel, const Delivery *accepted)
{
        ProblemRow *rows = NULL;
        const int count =
                outbox_may_have_problems(tx->writer->outbox) ? store_problems(tx->store, tx->arena, &rows) : 0;
        int r = MIN_OF(count, 0);
        bool has_others = false;
        for (int i = 0; i < count; i++) {
                ProblemRow *row = &rows[i];
                const int of_copy =
                        accepted && row_is_channel_problem(row) ? customer_outage_is_disproved(tx, row, channel) : 0;
                if (of_copy < 0)
                        return of_copy;
                const bool is_over =
                        of_copy || (row_is_channel_problem(row) && problem_is_disproved(row, channel, accepted));
                has_others |= row_is_channel_problem(row) && !is_over;
                row->ended_at = is_over ? tx->now : WALL_NONE;
        }
        for (int i = 0; i < count && r >= 0; i++) {
                ProblemRow *row = &rows[i];
                if (!wall_is_set(row->ended_at))
                        continue;
                row->detail = text_is(row->kind, "person") ? TEXT("a notification has reached them")
                              : row->item.len > 0 && text_equal(row->subject, channel->name)
                                      ? arena_join(tx->arena, TEXT("the channel works again for \""),
                                                   accepted->recipient, TEXT("\""))
                                      : arena_join(tx->arena, row->subject, TEXT(" works again after "),
                                                   outage_duration_text(tx->arena, wall_since(tx->now, row->since)));
                row->detail = arena_join(tx->arena, row->detail, missed_problems_text(tx, row, rows, count));
                r = resend_wake(tx);
                if (r > 0)
                        row->detail = arena_join(tx->arena, row->detail, TEXT(RESEND_NOTICE));
                if (r >= 0)
                        r = recovery_report(tx, channel, row);
        }
        outbox_set_may_have_problems(tx->writer->outbox, has_others || r < 0);
        return MIN_OF(r, 0);
}

int channel_problems_close(Txn *tx, const Config *config)
{
        ProblemRow *rows = NULL;
        const int count = store_problems(tx->store, tx->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const bool may_be_removed =
                        problem_type_named(rows[i].name) && rows[i].kind.len > 0 && !text_is(rows[i].kind, "source");
                if (!may_be_removed || !problem_subject_is_removed(config, &rows[i], tx->now))
                        continue;
                const int r = problem_forget(tx, &rows[i]);
                if (r < 0)
                        return r;
        }
        return 0;
}
