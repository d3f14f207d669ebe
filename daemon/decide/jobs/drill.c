/* drill.c - a made-up unhappy answer goes the whole way, and somebody waits at its end.
 *
 *     begun --the loop writes it to Kafka--> read, a case --the owner's alert is accepted--> passed
 *       `-------------- it opens no case, or its time is over --------------> failed: an alarm
 *
 * One at a time. Its case is closed when its time is over. */
#include <errno.h>

#include "cases/actions.h"
#include "cases/events.h"
#include "cases/open.h"
#include "classify/classifier.h"
#include "cluster/cluster.h"
#include "jobs/commands.h"
#include "jobs/jobs.h"
#include "outbox/outbox.h"
#include "outbox/problem_log.h"
#include "rules/timestamp.h"
#include "store/cases.h"
#include "store/dead_letters.h"
#include "store/drills.h"
#include "txn/scheduler.h"

#define DUE "drill_due" /* in the store, so that a start knows of one that it has missed */

typedef struct DrillJob {
        int64_t produced; /* the last drill whose record an instance was asked to produce */
        bool is_idle;     /* the last run found no unfinished drill */
} DrillJob;

/* Zeros: there was none yet. */
static int drill_last(Txn *tx, DrillRow *ret)
{
        DrillRow *rows;
        int count = store_drills(tx->store, 1, tx->arena, &rows);
        *ret = count > 0 ? rows[0] : (DrillRow){ 0 };
        return MIN_OF(count, 0);
}

static bool is_under_way(const DrillRow *d)
{
        return d->row > 0 && !wall_is_set(d->told_at) && !d->fault.data;
}

/* Another installation may read the same topic, and a restored backup uses numbers again. */
static Text drill_key(const Txn *tx, const DrillRow *d, Arena *arena)
{
        return arena_textf(arena, DRILL_KEY TEXT_F "/%lld/%lld", TEXT_ARG(session_installation(tx->session)),
                           (long long)d->row, (long long)d->began_at.us);
}

static int drill_fail(Txn *tx, DrillRow *d, Text fault)
{
        d->fault = tx->batch->result.figures.drill_fault = arena_text(tx->batch->arena, fault);
        const ProblemRow row = problem_row(NOTICE_DRILL_FAILED, NULL, TEXT_NONE,
                                           arena_textf(tx->arena, DRILL_MARK "drill %lld failed: " TEXT_F,
                                                       (long long)d->row, TEXT_ARG(fault)));
        int r = store_drill_save(tx->store, d);
        if (r >= 0)
                r = problem_forget(tx, &row); /* an earlier drill's: each one asks for a result */
        return r < 0 ? r : problem_begin(tx, &row);
}

static int drill_close(Txn *tx, DrillRow *d)
{
        Subject s;
        CaseEvent close = { .by = TEXT(AUTHOR_CLOCK), .outcome = OUTCOME_NOT_A_COMPLAINT };
        d->is_over = true;
        int r = store_drill_save(tx->store, d);
        if (r >= 0)
                r = subject_load(tx, d->case_number, true, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        r = case_close(tx, &s, &close, MESSAGE_CLOSED);
        subject_done(&s);
        return r;
}

static int drill_add(Txn *tx, WallTime at, DrillRow *ret)
{
        *ret = (DrillRow){ .began_at = at, .until = wall_add(at, session_config(tx->session)->drill.within) };
        return store_drill_add(tx->store, ret);
}

int drill_request(Session *session, WallTime now, Arena *arena, DrillRow *ret)
{
        Txn tx = txn_new(session, arena, now);
        if (!session_config(session)->drill.source)
                return -ENOENT;
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = drill_last(&tx, ret);
        if (r >= 0 && !is_under_way(ret))
                r = drill_add(&tx, now, ret);
        scheduler_hint(tx.writer->scheduler, JOB_DRILL, now);
        return cluster_end(&tx, r);
}

/* ---- its record ------------------------------------------------------------------------------------------------- */

/* An alert that waits for its reader's hours is not absent. */
static WallTime alert_due_at(const Txn *tx, const Case *c)
{
        for (size_t i = 0; i < c->steps.count; i++)
                if (is_owner_alert(c->steps.items[i].message, c->steps.items[i].why))
                        return wall_later(c->steps.items[i].due_at, tx->now);
        return tx->now;
}

/* The same bytes each time: id and time are the drill's. */
static int drill_open(Txn *tx, DrillRow *d, const KeptResponse *answer, Text key)
{
        Case c;
        CaseResult result;
        const CaseRequest request = {
                .origin = ORIGIN_DRILL,
                .memory = answer->memory,
                .response = answer->response,
                .rule = answer->rule,
                .rules_trail = answer->rules_trail,
        };
        answer->response->id = arena_join(answer->memory, TEXT(DRILL_MARK), key);
        answer->response->submitted = tx->now;
        int r = store_case_next(tx->store, &d->case_number);
        if (r >= 0)
                r = case_on_request(tx, &request, &result);
        if (r >= 0 && result.kind != CASE_RESULT_OPENED) {
                d->case_number = 0;
                return drill_fail(tx, d, TEXT("the test response opened no case"));
        }
        if (r >= 0)
                r = store_case_load(tx->store, d->case_number, tx->arena, &c);
        if (r < 0)
                return r;
        if (case_mode_tells_nobody(c.mode))
                return drill_fail(tx, d, TEXT("the route is in shadow mode, so nobody is notified"));
        d->until = wall_add(d->until, wall_since(alert_due_at(tx, &c), tx->now));
        return store_drill_save(tx->store, d);
}

int drill_on_record(Txn *tx, const DeadLetterRow *record)
{
        DrillRow d;
        KeptResponse answer;
        const char *reason;
        const Source *source = config_source_of(tx->config, record->place.topic);
        int r = drill_last(tx, &d);
        if (r < 0 || !source || !is_under_way(&d) || wall_is_set(d.read_at) ||
            !text_equal(record->key, drill_key(tx, &d, tx->arena)))
                return r;
        CLEANUP(classifier_freep) Classifier *classifier = classifier_new(NULL);
        const SurveyRecord survey_record = { tx->config, source, &record->place, record->value, tx->now };
        RecordClass judged = classifier_process(classifier, &survey_record, &answer, &reason);
        d.read_at = tx->now;
        if (judged == RECORD_UNREADABLE)
                r = drill_fail(tx, &d, arena_textf(tx->arena, "the test response cannot be read: %s", reason));
        else if (judged != RECORD_FLAGGED)
                r = drill_fail(tx, &d, TEXT("no rule flags the test response"));
        else if (response_is_anonymous(answer.response))
                r = drill_fail(tx, &d, TEXT("the test response has no customer ID"));
        else
                r = drill_open(tx, &d, &answer, record->key);
        (void)arena_free(answer.memory);
        return r;
}

/* ---- as time passes --------------------------------------------------------------------------------------------- */

/* Once in each process: the one before may have died before it wrote. What comes twice is read once. */
static int record_await(Txn *tx, DrillJob *job, DrillRow *d, bool is_time_over)
{
        if (is_time_over)
                return drill_fail(tx, d, TEXT("the test response did not come back from Kafka"));
        if (job->produced == d->row)
                return 0;
        tx->batch->result.figures.drill_key = drill_key(tx, d, tx->batch->arena);
        cluster_publish(tx->writer->cluster, &(ClusterEvent){ CLUSTER_DRILL, { d->row } });
        job->produced = d->row;
        return 0;
}

static int alert_await(Txn *tx, DrillRow *d, bool is_time_over)
{
        Case c;
        AlertState alert;
        int r = store_case_load(tx->store, d->case_number, tx->arena, &c);
        if (r >= 0)
                r = case_alert_state(tx, &c, &alert, &d->told_at);
        if (r < 0)
                return r;
        if (alert == ALERT_ACCEPTED)
                return store_drill_save(tx->store, d);
        if (!is_time_over)
                return 0;
        return drill_fail(tx, d,
                          arena_textf(tx->arena, "no channel of " TEXT_F " accepted the alert for case %lld",
                                      TEXT_ARG(c.owner), (long long)c.number));
}

/* When the case of the one before is still open, that is over now. */
static int drills_follow(Txn *tx, DrillJob *job)
{
        DrillRow *rows;
        int count = store_drills(tx->store, 2, tx->arena, &rows), r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                DrillRow *d = &rows[i];
                const bool is_in_future = wall_since(d->began_at, tx->now).us > tx->config->clock.step.us;
                bool is_time_over = i > 0 || !wall_before(tx->now, d->until) || is_in_future;
                if (is_under_way(d))
                        r = wall_is_set(d->read_at) ? alert_await(tx, d, is_time_over)
                                                    : record_await(tx, job, d, is_time_over);
                if (r >= 0 && is_time_over && !d->is_over)
                        r = drill_close(tx, d);
        }
        job->is_idle = count <= 0 || rows[0].is_over;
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
static int planned_begin(Txn *tx, WallTime due)
{
        DrillRow d;
        bool is_missed = wall_since(tx->now, due).us >= session_config(tx->session)->drill.within.us;
        int r = drill_last(tx, &d);
        if (r < 0 || is_under_way(&d))
                return r;
        r = drill_add(tx, is_missed ? due : tx->now, &d);
        return r >= 0 && is_missed ? drill_fail(tx, &d, TEXT("the service was unavailable at the scheduled time")) : r;
}

static int plan_follow(Txn *tx)
{
        WallTime due = WALL_NEVER, next = next_planned(session_config(tx->session), tx->now);
        int r = txn_number_get(tx, DUE, &due.us);
        if (r >= 0 && !wall_before(tx->now, due) && next.us != WALL_NEVER.us)
                r = planned_begin(tx, due);
        return r < 0 || due.us == next.us ? r : txn_number_set(tx, DUE, next.us);
}

static int drill_run(Txn *tx, void *state)
{
        int r = plan_follow(tx);
        return r < 0 ? r : drills_follow(tx, state);
}

static int drill_next_due(Txn *tx, void *state, WallTime *ret)
{
        const DrillJob *job = state;
        AlertState alert = ALERT_NONE;
        DrillRow d;
        Case c;
        if (job->is_idle && !session_config(tx->session)->drill.source)
                return 0;
        int r = txn_number_get(tx, DUE, &ret->us);
        if (r >= 0)
                r = drill_last(tx, &d);
        if (r < 0 || d.row == 0 || d.is_over)
                return r;
        if (is_under_way(&d) && wall_is_set(d.read_at) &&
            (r = store_case_load(tx->store, d.case_number, tx->arena, &c)) >= 0)
                r = case_alert_state(tx, &c, &alert, &c.told_at);
        const bool needs_record = is_under_way(&d) && !wall_is_set(d.read_at) && job->produced != d.row;
        *ret = needs_record || alert == ALERT_ACCEPTED ? WALL_NONE : wall_earlier(*ret, d.until);
        return r;
}

void drill_on_produced(Session *session, int64_t drill)
{
        *(DrillJob *)job_state(session, JOB_DRILL) = (DrillJob){ .produced = drill };
}

const JobType DRILL_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(DrillJob),
        .resets_on = STALE_WORK,
        .next_due = drill_next_due,
        .run = drill_run,
};
