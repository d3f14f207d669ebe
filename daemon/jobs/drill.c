/* drill.c - a made-up unhappy answer goes the whole way, and somebody waits at its end.
 *
 *     begun --the loop writes it to Kafka--> read, a case --the owner's alert is accepted--> passed
 *       `-------------- it opens no case, or its time is over --------------> failed: an alarm
 *
 * One at a time. Its case is closed when its time is over. */
#include <errno.h>

#include "cases/events.h"
#include "cases/inputs.h"
#include "cluster/cluster.h"
#include "core/timestamp.h"
#include "jobs/jobs.h"
#include "outbox/outbox.h"
#include "turn/judge.h"

#define DUE "drill_due" /* in the store, so that a start knows of one that it has missed */

/* Zeros: there was none yet. */
static int drill_last(Work *w, DrillRow *ret)
{
        DrillRow *rows;
        int count = store_drills(w->store, 1, w->arena, &rows);
        *ret = count > 0 ? rows[0] : (DrillRow){ 0 };
        return MIN_OF(count, 0);
}

static bool is_under_way(const DrillRow *d)
{
        return d->row > 0 && !wall_is_set(d->told_at) && !d->fault.data;
}

/* Another installation may read the same topic, and a restored backup uses numbers again. */
static Text drill_key(const Work *w, const DrillRow *d, Arena *arena)
{
        return arena_textf(arena, DRILL_KEY TEXT_F "/%lld/%lld", TEXT_ARG(w->turn->installation), (long long)d->row,
                           (long long)d->began_at.us);
}

static int drill_fail(Work *w, DrillRow *d, Text fault)
{
        d->fault = w->batch->figures.drill_fault = arena_text(w->batch->arena, fault);
        int r = store_drill_save(w->store, d);
        if (r < 0)
                return r;
        return work_tell_operators(w, arena_textf(w->arena, DRILL_MARK "drill %lld has failed: " TEXT_F,
                                                  (long long)d->row, TEXT_ARG(fault)));
}

static int drill_close(Work *w, DrillRow *d)
{
        Subject s;
        CaseEvent close = { .by = TEXT("clock"), .outcome = OUTCOME_NOT_A_COMPLAINT };
        d->is_over = true;
        int r = store_drill_save(w->store, d);
        if (r >= 0)
                r = subject_load(w, d->case_number, true, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        r = work_close(w, &s, &close, MESSAGE_CLOSED);
        subject_done(&s);
        return r;
}

static int drill_add(Work *w, WallTime at, DrillRow *ret)
{
        *ret = (DrillRow){ .began_at = at, .until = wall_add(at, w->turn->config->drill.within) };
        return store_drill_add(w->store, ret);
}

int turn_drill(Turn *turn, WallTime now, Arena *arena, DrillRow *ret)
{
        Work w = work_alone(turn, arena, now);
        if (!turn->config->drill.source)
                return -ENOENT;
        int r = turn_begin(turn);
        if (r >= 0)
                r = drill_last(&w, ret);
        if (r >= 0 && !is_under_way(ret))
                r = drill_add(&w, now, ret);
        turn->drill_at = WALL_NONE;
        return turn_end(turn, r);
}

/* ---- its record ------------------------------------------------------------------------------------------------- */

/* An alert that waits for its reader's hours is not absent. */
static WallTime alert_due_at(const Work *w, const Case *c)
{
        for (size_t i = 0; i < c->steps.count; i++)
                if (is_owner_alert(c->steps.items[i].message, c->steps.items[i].why))
                        return wall_later(c->steps.items[i].due_at, w->now);
        return w->now;
}

/* The same bytes each time: id and time are the drill's. */
static int drill_open(Work *w, DrillRow *d, Answer *answer, Text key)
{
        Case c;
        answer->is_drill = true;
        answer->is_too_old = false;
        answer->response->id = arena_join(answer->memory, TEXT(DRILL_MARK), key);
        answer->response->submitted = w->now;
        int r = store_case_next(w->store, &d->case_number);
        if (r >= 0)
                r = work_answer(w, answer);
        if (r >= 0 && !answer->opened) {
                d->case_number = 0;
                return drill_fail(w, d, TEXT("its answer has opened no case"));
        }
        if (r >= 0)
                r = store_case_load(w->store, d->case_number, w->arena, &c);
        if (r < 0)
                return r;
        if (case_mode_tells_nobody(c.mode))
                return drill_fail(w, d, TEXT("its route is a shadow, so nobody is told"));
        d->until = wall_add(d->until, wall_since(alert_due_at(w, &c), w->now));
        return store_drill_save(w->store, d);
}

int work_drill_read(Work *w, const DeadLetterRow *record)
{
        DrillRow d;
        Answer answer;
        const char *reason;
        const Source *source = config_source_of(w->config, record->place.topic);
        int r = drill_last(w, &d);
        if (r < 0 || !source || !is_under_way(&d) || wall_is_set(d.read_at) ||
            !text_equal(record->key, drill_key(w, &d, w->arena)))
                return r;
        CLEANUP(judge_freep) Judge *judge = judge_new();
        Judged judged = judge_record(judge, w->config, source, &record->place, record->value, w->now, &answer, &reason);
        d.read_at = w->now;
        if (judged == JUDGED_DEAD)
                r = drill_fail(w, &d, arena_textf(w->arena, "its answer cannot be read: %s", reason));
        else if (judged != JUDGED_FLAGGED)
                r = drill_fail(w, &d, TEXT("no rule asks for a call for its answer"));
        else if (answer_is_anonymous(answer.response))
                r = drill_fail(w, &d, TEXT("no customer is found in its answer"));
        else
                r = drill_open(w, &d, &answer, record->key);
        (void)arena_free(answer.memory);
        return r;
}

/* ---- as time passes --------------------------------------------------------------------------------------------- */

/* Once in each process: the one before may have died before it wrote. What comes twice is read once. */
static int record_await(Work *w, DrillRow *d, bool is_time_over)
{
        if (is_time_over)
                return drill_fail(w, d, TEXT("its answer did not come back from Kafka"));
        if (w->turn->drill_written == d->row)
                return 0;
        w->batch->figures.drill_key = drill_key(w, d, w->batch->arena);
        news_say(w->turn, &(NewsItem){ NEWS_DRILL, { d->row } });
        w->turn->drill_written = d->row;
        return 0;
}

static int alert_await(Work *w, DrillRow *d, bool is_time_over)
{
        Case c;
        AlertState alert;
        int r = store_case_load(w->store, d->case_number, w->arena, &c);
        if (r >= 0)
                r = work_alert(w, &c, &alert, &d->told_at);
        if (r < 0)
                return r;
        if (alert == ALERT_ACCEPTED)
                return store_drill_save(w->store, d);
        if (!is_time_over)
                return 0;
        return drill_fail(w, d,
                          arena_textf(w->arena, "no channel of " TEXT_F " has accepted the alert of case %lld",
                                      TEXT_ARG(c.owner), (long long)c.number));
}

/* When the case of the one before is still open, that is over now. */
static int drills_follow(Work *w)
{
        DrillRow *rows;
        int count = store_drills(w->store, 2, w->arena, &rows), r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                DrillRow *d = &rows[i];
                bool is_time_over = i > 0 || !wall_before(w->now, d->until);
                if (is_under_way(d))
                        r = wall_is_set(d->read_at) ? alert_await(w, d, is_time_over)
                                                    : record_await(w, d, is_time_over);
                if (r >= 0 && is_time_over && !d->is_over)
                        r = drill_close(w, d);
                if (!d->is_over)
                        w->turn->drill_at = wall_earlier(w->turn->drill_at, d->until);
        }
        w->turn->awaits_drill = count > 0 && is_under_way(&rows[0]);
        return r;
}

static WallTime next_planned(const Config *config, WallTime now)
{
        WallTime next = WALL_NEVER, t;
        for (size_t i = 0; i < config->drill.time_count; i++)
                if (timestamp_said(config->drill.times[i], config->zone, now, true, &t) && wall_before(now, t))
                        next = wall_earlier(next, t);
        return next;
}

/* One that was missed is not made up for, at whatever hour it is now. */
static int planned_begin(Work *w, WallTime due)
{
        DrillRow d;
        bool is_missed = wall_since(w->now, due).us >= w->turn->config->drill.within.us;
        int r = drill_last(w, &d);
        if (r < 0 || is_under_way(&d))
                return r;
        r = drill_add(w, is_missed ? due : w->now, &d);
        return r >= 0 && is_missed ? drill_fail(w, &d, TEXT("the service did not work at its time")) : r;
}

static int plan_follow(Work *w)
{
        WallTime due = WALL_NEVER, next = next_planned(w->turn->config, w->now);
        int r = work_number_get(w, DUE, &due.us);
        if (r >= 0 && !wall_before(w->now, due) && next.us != WALL_NEVER.us)
                r = planned_begin(w, due);
        w->turn->drill_at = next;
        return r < 0 || due.us == next.us ? r : work_number_set(w, DUE, next.us);
}

int work_drill(Work *w)
{
        if (work_holds(w) || (!w->turn->awaits_drill && wall_before(w->now, w->turn->drill_at)))
                return 0;
        int r = plan_follow(w);
        return r < 0 ? r : drills_follow(w);
}
