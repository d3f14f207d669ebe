/* restore.c - detects at startup whether the database was restored to an earlier state, records that and notifies
 * the operators. A SQLite backup carries a marker, and so does a new database that replaces another. To detect other
 * restores (pg_restore, a promoted standby, a copied file), the last committed case event (the "witness") is noted
 * outside the database: in a local file, and with the consumer group's offsets. A database that lacks this event was
 * restored. */
#include <errno.h>
#include <stdio.h>

#include "base/clock.h"
#include "cluster/cluster.h"
#include "engine/erasure_journal.h"
#include "engine/in_force.h"
#include "feeding.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "outbox/sync.h"
#include "store/file.h"
#include "store/meta.h"

enum {
        GROUP_TRIES = 2
};

static const char FILE_NAME[] = "last-event.txt";
static const WallTime BEFORE_ANY_RESTORE = { 1 }; /* the earliest time that counts as set */

void witness_format(const RestoreWatch *w, EventStamp event, char ret[static WITNESS_BYTES])
{
        (void)snprintf(ret, WITNESS_BYTES, "closedloopd %s %lld %lld %lld %lld", w->installation,
                       (long long)event.case_number, (long long)event.sequence, (long long)event.opened_at.us,
                       (long long)event.at.us);
}

/* Parses a text from witness_format(), and keeps the newest event in w->evidence. Another installation may share the
 * consumer group, so a foreign or invalid text counts only if the database is new, and then as an event older than
 * any recorded restore. */
static void evidence_update_from_witness(RestoreWatch *w, Text text)
{
        Text word;
        EventStamp seen = { 0 };
        int64_t *const numbers[] = { &seen.case_number, &seen.sequence, &seen.opened_at.us, &seen.at.us };
        bool is_valid = text_split(&text, ' ', &word) && text_is(word, "closedloopd") && text_split(&text, ' ', &word);
        const bool is_ours = is_valid && text_is(word, w->installation);
        for (size_t i = 0; is_valid && i < COUNT_OF(numbers); i++)
                is_valid = text_split(&text, ' ', &word) && text_integer(word, numbers[i]);
        if (is_valid && !is_ours)
                w->former_at = wall_later(w->former_at, seen.at);
        if (!is_valid || !is_ours)
                seen = (EventStamp){ .at = w->is_new ? BEFORE_ANY_RESTORE : WALL_NONE };
        if (wall_before(w->evidence.at, seen.at))
                w->evidence = seen;
}

void restore_load(Feed *f, Session *session)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        RestoreWatch *w = &f->restore;
        *w = (RestoreWatch){ .started_at = clock_wall(), .has_evidence = true };
        w->group_tries = f->config->kafka.commits_offsets ? GROUP_TRIES : 0;
        (void)snprintf(w->installation, sizeof(w->installation), TEXT_F, TEXT_ARG(session_installation(session)));
        (void)snprintf(w->place, sizeof(w->place), TEXT_F, TEXT_ARG(in_force_place(session_store(session), f->config)));
        evidence_update_from_witness(w, in_force_get(text_from(w->place), FILE_NAME, arena));
        w->is_new = f->bookmark_count == 0;
        w->has_journal = erasure_journal_was_found(session);
        /* A failure is ignored here, because the first transaction will report it. */
        (void)!store_newest_case_stamp(session_store(session), &w->last);
        w->since = w->last.at;
        outbox_set_awaits_restore_check(session_writer(session)->outbox, true);
}

/* Returns 1 if the database lacks the event and no instance has recorded a restore since; otherwise 0 or an error. */
static int evidence_shows_unrecorded_restore(Store *store, EventStamp seen)
{
        Discontinuity last;
        int r = store_last_restore(store, WALL_NEVER, &last);
        if (r < 0 || !wall_before(last.at, seen.at))
                return r;
        r = store_has_stamp(store, seen);
        return r < 0 ? r : !r;
}

Text restore_text(const Config *config, const Discontinuity *restore, Arena *arena)
{
        char since[ISO8601_BYTES];
        const Text what = wall_is_set(restore->since) ? arena_join(arena, TEXT(" to its state at about "),
                                                                   wall_format(restore->since, since))
                                                      : TEXT(" or replaced by an empty one");
        return arena_join(arena, TEXT("the database was restored"), what,
                          TEXT(". Alerts sent since then may be repeated under different case numbers. Any later "
                               "actions and manually opened cases must be entered again. "),
                          restore->has_erasures
                                  ? TEXT("The erasures and unsubscriptions known to this machine were kept")
                                  : TEXT("Later erasures and unsubscriptions may have been lost and must be repeated"),
                          sync_restore_advice(config, arena));
}

static int restore_detect_and_record(Txn *tx, RestoreWatch *w)
{
        int64_t backup_us = -1;
        int r = txn_number_get(tx, STORE_BACKUP_KEY, &backup_us);
        if (r < 0)
                return r;
        r = backup_us >= 0 ? 1 : evidence_shows_unrecorded_restore(tx->store, w->evidence);
        if (r <= 0)
                return r;
        w->found = (Discontinuity){ .kind = DISCONTINUITY_RESTORE,
                                    .at = w->started_at,
                                    .since = backup_us > 0 ? (WallTime){ backup_us } : w->since,
                                    .has_erasures = w->has_journal };
        r = store_meta_set(tx->store, STORE_BACKUP_KEY, TEXT_NONE);
        if (r < 0)
                return r;
        if (wall_is_set(w->former_at)) {
                r = txn_number_set(tx, STORE_FORMER_EVENT_KEY, w->former_at.us);
                if (r < 0)
                        return r;
        }
        r = store_discontinuity_add(tx->store, &w->found);
        if (r < 0)
                return r;
        r = sync_on_restore(tx);
        if (r < 0)
                return r;
        return outbox_notify_operators(tx, arena_join(tx->arena, TEXT("database restore detected\n"),
                                                      restore_text(tx->config, &w->found, tx->arena)));
}

static void restore_check_on_writer(void *userdata, Session *session, WallTime now)
{
        RestoreWatch *w = &((Feed *)userdata)->restore;
        Txn tx = txn_new(session, session_scratch(session), now);
        w->found = (Discontinuity){ 0 };
        const int r = cluster_begin(&tx);
        w->error = cluster_end(&tx, r < 0 ? r : restore_detect_and_record(&tx, w));
        if (w->error >= 0 && w->group_tries == 0)
                outbox_set_awaits_restore_check(tx.writer->outbox, false);
}

/* Returns whether reading responses must wait for the restore check. Without an erasure journal, operators must
 * learn of lost erasures before the responses of erased customers are read again. */
static bool responses_must_wait_for_check(const RestoreWatch *w)
{
        return !w->has_journal && !w->is_new;
}

static void on_restore_checked(void *userdata)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Feed *f = userdata;
        RestoreWatch *w = &f->restore;
        w->is_busy = false;
        w->has_evidence = w->error < 0; /* after an error, the next tick checks again */
        w->has_checked_file |= w->error >= 0;
        if (w->error >= 0 && w->found.number > 0) {
                w->recorded = w->found;
                notice_log(NOTICE_RESTORED, ABOUT_NOTHING, TEXT_F, TEXT_ARG(restore_text(f->config, &w->found, arena)));
        }
        if (restore_is_checked(f) && f->config->acts)
                intake_ask_again(f->intake, f->config->acts->topic);
        for (size_t i = 0; restore_is_checked(f) && responses_must_wait_for_check(w) && i < f->config->source_count;
             i++)
                intake_ask_again(f->intake, f->config->sources[i].topic);
}

static void restore_check_start(Feed *f)
{
        f->restore.is_busy = true;
        committer_call(f->committer,
                       (Call){ .run = restore_check_on_writer, .done = on_restore_checked, .userdata = f });
}

static void on_group_commit_read(void *userdata, Text metadata, int error)
{
        Feed *f = userdata;
        RestoreWatch *w = &f->restore;
        if (metadata.data) {
                evidence_update_from_witness(w, metadata);
                return;
        }
        w->group_tries = error < 0 ? w->group_tries - 1 : 0;
        w->has_evidence = true;
        restore_check_start(f);
}

/* Writes the witness file. A failure is ignored, because the consumer group still holds the evidence. */
static void witness_file_write(void *userdata)
{
        const RestoreWatch *w = &((Feed *)userdata)->restore;
        char text[WITNESS_BYTES];
        witness_format(w, w->written, text);
        (void)!in_force_put(text_from(w->place), FILE_NAME, text_from(text));
}

static void on_witness_file_written(void *userdata)
{
        ((Feed *)userdata)->restore.is_busy = false;
}

bool restore_is_checked(const Feed *f)
{
        return !f->restore.has_evidence && f->restore.group_tries == 0;
}

/* Actions always wait for the check, because old ones may name case numbers that are about to be reused. */
bool restore_holds(const Feed *f, const Source *source)
{
        return !restore_is_checked(f) && (source == f->config->acts || responses_must_wait_for_check(&f->restore));
}

void restore_tick(Feed *f)
{
        RestoreWatch *w = &f->restore;
        if (w->is_busy)
                return;
        if (w->has_evidence) {
                restore_check_start(f);
        } else if (w->group_tries > 0 && intake_read_commits(f->intake, on_group_commit_read, f)) {
                w->is_busy = true;
        } else if (w->last.at.us != w->written.at.us) {
                w->is_busy = true;
                w->written = w->last;
                job_thread_add(f->worker, (Job){ witness_file_write, on_witness_file_written, f });
        }
}

void restore_close(Feed *f)
{
        f->restore.written = f->restore.last;
        if (f->restore.has_checked_file && wall_is_set(f->restore.last.at))
                witness_file_write(f);
}

void feed_witness(Feed *f, const BatchResult *result)
{
        EventStamp *last = &f->restore.last;
        if (result->error == 0 && result->figures.last_event.sequence > 0)
                *last = result->figures.last_event;
        /* Commits were lost. Keep a stamp that matches no event, so that the next start detects a restore. */
        if (f->is_shared && result->store_failure == -EIO)
                *last = (EventStamp){ .at = wall_is_set(last->at) ? last->at : f->restore.started_at };
}
