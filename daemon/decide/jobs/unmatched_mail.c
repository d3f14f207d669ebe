#include "jobs/unmatched_mail.h"

#include "cluster/cluster.h"
#include "outbox/outbox.h"
#include "txn/scheduler.h"

enum {
        GATHER_SECONDS = 3 /* the delay that lets the mails of one fetch share a notice */
};

/* Meta keys: the number of unreported mails, and the earliest time for the next notice. */
static const char COUNT_KEY[] = "unmatched_mail_count", DUE_KEY[] = "unmatched_mail_due";

typedef struct Unreported {
        int64_t count;
        WallTime due_at;
} Unreported;

static int unreported_load(Txn *tx, Unreported *u)
{
        *u = (Unreported){ 0 };
        const int r = txn_number_get(tx, DUE_KEY, &u->due_at.us);
        if (wall_since(u->due_at, tx->now).us > 2 * SPAN_DAY.us) /* set by a clock that was ahead */
                u->due_at = tx->now;
        return r < 0 || !wall_is_set(u->due_at) ? r : txn_number_get(tx, COUNT_KEY, &u->count);
}

static int unreported_save(Txn *tx, Unreported u)
{
        const int r = txn_number_set(tx, COUNT_KEY, u.count);
        return r < 0 ? r : txn_number_set(tx, DUE_KEY, u.due_at.us);
}

static int unreported_add(Txn *tx)
{
        Unreported u;
        const int r = unreported_load(tx, &u);
        if (u.count++ == 0)
                u.due_at = wall_later(u.due_at, wall_add(tx->now, span_times(SPAN_SECOND, GATHER_SECONDS)));
        return r < 0 ? r : unreported_save(tx, u);
}

int unmatched_mail_count(Session *session, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        const int r = cluster_begin(&tx);
        return cluster_end(&tx, r < 0 ? r : unreported_add(&tx));
}

static int unmatched_next_due(Txn *tx, void *state UNUSED, WallTime *ret)
{
        Unreported u = { 0 };
        const int r = tx->config->inbox.address.data ? unreported_load(tx, &u) : 0;
        if (u.count > 0)
                *ret = u.due_at;
        return r;
}

static Text notice_text(const Txn *tx, int64_t count)
{
        const InboxAccess *inbox = &tx->config->inbox;
        return arena_textf(tx->arena,
                           "%lld incoming %s matched no case.\nA customer may be waiting for a reply. Check the "
                           "mailbox of " TEXT_F
                           "%s. The log lists each one as \"incoming email was not applied to a case\".",
                           (long long)count, count == 1 ? "email" : "emails", TEXT_ARG(inbox->address),
                           inbox->imap.data || inbox->graph.data
                                   ? ", where such emails are kept and marked as read"
                                   : ", if your mail server keeps a copy of what it pipes to closedloopctl");
}

static int unmatched_run(Txn *tx, void *state UNUSED)
{
        Unreported u = { 0 };
        int r = tx->config->inbox.address.data ? unreported_load(tx, &u) : 0;
        if (r < 0 || u.count == 0 || wall_before(tx->now, u.due_at))
                return r;
        r = outbox_notify_operators(tx, notice_text(tx, u.count));
        return r < 0 ? r : unreported_save(tx, (Unreported){ .due_at = wall_add(tx->now, SPAN_DAY) });
}

const JobType UNMATCHED_MAIL_JOB = { .next_due = unmatched_next_due, .run = unmatched_run };
