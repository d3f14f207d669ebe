/* letters.c - records that cannot be read go to a topic of their own, or stay in the store as long as there is room. */
#include <errno.h>

#include "feeding.h"
#include "store/dead_letters.h"

void letter_decide(Feed *f, int64_t row, DeadLetterState state)
{
        Input *input = committer_add(f->committer, INPUT_LETTER);
        input->letter.row = row;
        input->letter.state = state;
}

/* For good, if it is too large: then it is in the store and nowhere else. */
static void letter_failed(Feed *f, int64_t row, int error)
{
        if (error == -EMSGSIZE || error == -EBADMSG) {
                notice_log(NOTICE_DEAD_LETTER_KEPT, about_topic(f->config->kafka.dead_letters),
                           "dead letter %lld is %s for topic \"" TEXT_F "\"", (long long)row,
                           error == -EMSGSIZE ? "too large" : "not valid", TEXT_ARG(f->config->kafka.dead_letters));
                letter_decide(f, row, DEAD_LETTER_KEPT);
                return;
        }
        if (error != f->letters.error && error != -ENOBUFS)
                notice_log(NOTICE_DEAD_LETTERS_WAIT, about_topic(f->config->kafka.dead_letters), "\"" TEXT_F "\": %s",
                           TEXT_ARG(f->config->kafka.dead_letters), topic_error_words(error));
        f->letters.error = error;
}

static void letters_ask(Feed *f);

void on_dead_letter(void *userdata, int64_t row, int error)
{
        Feed *f = userdata;
        f->letters.out -= f->letters.out > 0;
        if (error < 0) {
                letter_failed(f, row, error);
        } else {
                letter_decide(f, row, DEAD_LETTER_PUBLISHED);
                f->letters.error = 0;
        }
        if (f->is_shared && f->letters.has_more && f->letters.error == 0)
                letters_ask(f);
        committer_submit(f->committer);
}

/* What cannot be written now is pending in the store, and asked for again. */
static void letters_write(Feed *f, const DeadLetterRow *rows, size_t count)
{
        for (size_t i = 0; i < count; i++) {
                int r = intake_write_dead_letter(f->intake, &rows[i]);
                if (r < 0)
                        letter_failed(f, rows[i].row, r);
                else
                        f->letters.out++;
                if (r == -ENOBUFS)
                        return;
        }
}

/* Of several instances one writes them all, from the store: so they stand in their order, and once. */
void feed_letters_write(Feed *f, const DeadLetterRow *rows, size_t count)
{
        if (!f->is_shared)
                letters_write(f, rows, count);
}

enum {
        LETTERS_TICKS = 60
};

static void letters_run(void *userdata, Session *session, WallTime now UNUSED)
{
        LetterList *list = &((Feed *)userdata)->letters.pending;
        list->count = store_dead_letters_pending(session_store(session), LETTERS_AT_ONCE, list->arena, &list->rows);
}

/* What the same batch has set aside is on its way already, and among the pending ones: later then. */
static void letters_done(void *userdata)
{
        Feed *f = userdata;
        LetterList *list = &f->letters.pending;
        f->letters.has_more = f->letters.out > 0 || list->count == LETTERS_AT_ONCE;
        if (f->letters.out == 0 && list->count > 0 && !committer_is_failing(f->committer) &&
            feed_may_publish(f, DUTY_DEAD_LETTERS))
                letters_write(f, list->rows, (size_t)list->count);
        list->arena = arena_free(list->arena);
}

/* Not before there are results of the last ones: they would be written twice. */
static void letters_ask(Feed *f)
{
        if (f->letters.out > 0 || f->letters.pending.arena || f->is_stopping)
                return;
        f->letters.pending.arena = arena_new(4096);
        committer_call(f->committer, (Call){ .run = letters_run, .done = letters_done, .userdata = f });
}

/* What was left pending by a crash, by a topic that refused, by a crowd or by other instances. At once, if there may be
 * more and they can be written; else each minute. */
void letters_tick(Feed *f)
{
        bool may_have_more = f->letters.has_more || f->is_shared;
        bool is_time = f->letters.ticks++ % LETTERS_TICKS == 0 || (may_have_more && f->letters.error == 0);
        if (!f->config->kafka.dead_letters.data)
                return;
        if (!feed_may_publish(f, DUTY_DEAD_LETTERS))
                f->letters.error = 0;
        else if (is_time)
                letters_ask(f);
}

/* As of the last look at the store, which is each second: until then some more may have come. */
void feed_letters_budget(Feed *f, int64_t bytes, int64_t dropped)
{
        if (dropped > 0 && !f->letters.has_dropped) {
                f->letters.has_dropped = true;
                notice_log_plain(NOTICE_DEAD_LETTERS_DROPPED, ABOUT_NOTHING);
                committer_tell(f->committer,
                               "the oldest dead letters were dropped from the database\nToo many records are "
                               "unreadable to store them all. closedloopctl dead-letters still lists their Kafka "
                               "offsets.");
        }
        bool is_full = f->config->pauses_for_dead_letters && bytes >= f->config->dead_letter_bytes_max;
        if (is_full == f->letters.is_full)
                return;
        f->letters.is_full = is_full;
        notice_log_plain(is_full ? NOTICE_DEAD_LETTERS_FULL : NOTICE_DEAD_LETTERS_ROOM, ABOUT_NOTHING);
}
