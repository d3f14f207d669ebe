/* record_notice.c - notifies the operators of single records that may hide a dissatisfied customer: new dead letters, and
 * unclassified records with new paths. The notice has only positions, so erasure need not cover it. What has been reported is
 * stored per topic in the same transaction, so a restart, another instance or a renamed source does not repeat it. */
#include <stdlib.h>

#include "checks.h"
#include "outbox/outbox.h"
#include "store/dead_letters.h"

/* The least time between two notices. It is less than a day, so that the next day's scheduled audit can send one. */
#define NOTICE_EVERY span_times(SPAN_HOUR, 23)

/* Loads the open dead letters that were not yet reported, and marks them as reported. The first notice after an
 * upgrade leaves out the dead letters of earlier audits. */
static int new_dead_letters_take(const Audit *a, Txn *tx, OpenDeadLetters *ret)
{
        const char *key = topic_meta_key(a, "reported dead letters", tx->arena);
        int64_t after = -1;
        int r = txn_number_get(tx, key, &after);
        const WallTime since = after < 0 ? wall_earlier(a->since, wall_sub(a->began_at, SPAN_DAY)) : WALL_NONE;
        if (r < 0)
                return r;
        r = store_unhandled_dead_letters(
                tx->store, &(DeadLetterFilter){ a->source->topic, after, since, POSITIONS_SHOWN }, tx->arena, ret);
        return r < 0 ? r : txn_number_set(tx, key, ret->last_number);
}

static void position_put(Buffer *b, const Place *at)
{
        buffer_putf(b, "\n- partition %d, offset %lld", at->partition, (long long)at->offset);
}

static void dead_letters_put(Buffer *b, Text topic, const OpenDeadLetters *letters)
{
        buffer_putf(b, "\nThese records of topic \"" TEXT_F "\" could not be read, so they triggered no alerts:",
                    TEXT_ARG(topic));
        for (int i = 0; i < letters->row_count; i++) {
                position_put(b, &letters->rows[i].place);
                buffer_putf(b, " (dead letter %lld)", (long long)letters->rows[i].row);
        }
        if (letters->count > letters->row_count)
                buffer_putf(b, "\n- and %lld more", (long long)(letters->count - letters->row_count));
        buffer_put_literal(
                b, "\nclosedloopctl dead-letters shows the reasons. If a record is malformed, have the producer "
                   "resend it. Otherwise correct the source's settings, reload, and run closedloopctl replay --all.\n");
}

static void paths_put(Buffer *b, const Source *source, const NewPaths *paths)
{
        buffer_putf(b,
                    "\nThese records of topic \"" TEXT_F
                    "\" could not be classified, and have fields that the other records lack. The survey may have "
                    "been changed or translated:",
                    TEXT_ARG(source->topic));
        for (size_t i = 0; i < paths->count; i++)
                position_put(b, &paths->examples[i]);
        buffer_putf(b,
                    "\nCheck one with closedloopctl map test " TEXT_F
                    " FILE. If it has a score, add the paths to the source's "
                    "fields, reload, and run closedloopctl audit --repair. Further records with these fields will "
                    "not be reported.\n",
                    TEXT_ARG(source->name));
}

static Text record_notice_text(const Source *source, const OpenDeadLetters *letters, const NewPaths *paths,
                               Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_putf(&b, "source \"" TEXT_F "\" has ", TEXT_ARG(source->name));
        if (letters->count > 0)
                buffer_put_count(&b, letters->count, "new dead letter");
        if (paths->count > 0)
                buffer_putf(&b, "%srecords with unknown fields", letters->count > 0 ? " and " : "");
        if (letters->count > 0)
                dead_letters_put(&b, source->topic, letters);
        if (paths->count > 0)
                paths_put(&b, source, paths);
        buffer_putf(&b, "\nTo read a record: kcat -C -b BROKER -t " TEXT_F " -p PARTITION -o OFFSET -c 1",
                    TEXT_ARG(source->topic));
        return buffer_text(&b);
}

int suspect_records_notify(Audit *a, Txn *tx, bool is_whole)
{
        const char *key = topic_meta_key(a, "records reported at", tx->arena);
        WallTime last = WALL_NONE;
        NewPaths paths = { 0 };
        OpenDeadLetters letters = { 0 };
        int r = txn_number_get(tx, key, &last.us);
        if (r >= 0 && is_whole)
                r = new_paths_find_and_store_scored(a, tx, &paths);
        if (r < 0)
                return r;
        if (llabs(wall_since(tx->now, last).us) < NOTICE_EVERY.us) {
                if (paths.count > 0) /* the next audit must read these records again */
                        earliest_time_update(&a->oldest_undecided, paths.oldest);
                return 0;
        }
        r = new_dead_letters_take(a, tx, &letters);
        if (r < 0 || (letters.count == 0 && paths.count == 0))
                return r;
        r = new_paths_mark_reported(a, tx, &paths);
        if (r < 0)
                return r;
        r = txn_number_set(tx, key, tx->now.us);
        return r < 0 ? r : outbox_notify_operators(tx, record_notice_text(a->source, &letters, &paths, tx->arena));
}
