#include "runtime/committer.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sysexits.h>

#include "base/clock.h"

enum {
        ANSWERS_LEAST = 64,
        RESULTS_MAX = 64,      /* results of deliveries that may wait for company ... */
        RESULTS_US = 25 * 1000 /* ... and how long: from 40 alerts a second on, the next one takes them along */
};
static const uint64_t RETRY_US = 5 * 1000000;
static const uint64_t RECONNECT_US = 100 * 1000; /* the store has pauses of its own, which grow */
static const uint64_t LISTEN_US = 90 * 1000;     /* for news from other instances, when there is no turn */
static const uint64_t AT_ONCE_US = 1000;

struct Committer {
        sd_event *event;
        const CommitterOps *ops;
        void *userdata;
        JobThread *thread;
        Engine *engine;
        int64_t boot_id;
        Batch *lent; /* to the writer thread */
        Config *config;
        Batch *gather;        /* what arrived while the last one was being committed */
        Batch *failed;        /* could not be committed: tried again ... */
        bool retry_is_due;    /* ... now; until then only what people do and ask goes to the store */
        Batch *older;         /* gathered before a reload: goes to the store before the gather does */
        size_t lent_answers;  /* of the batch that is being committed: their messages come with it */
        size_t results;       /* of the gather's inputs */
        bool wants_turn;      /* something may be due although nothing was gathered */
        bool is_setting_back; /* a batch that has failed: nothing may overtake it, and fail in its place */
        bool is_finishing;
        bool is_low, is_hanging; /* the store's disk; the turn thread waits for it, and has for some time */
        bool is_used_up;         /* a write has failed although the reserve was released */
        MonoTime lent_at;        /* when the thread got its batch */
        char trouble[384];
        NoticeId failure;       /* why the process must exit ... */
        char failure_text[384]; /* ... and the database's error; "": it need not */
        bool is_shared;     /* the store */
        bool is_behind;     /* as the last batch said */
        size_t answers_max; /* of a batch for which others wait; follows how long they take */
        Presence presence;
        Arena *presence_memory;
        Tenure tenure;
        sd_event_source *due, *company, *retry, *listen;
};

/* ---- to the store ----------------------------------------------------------------------------------------------- */

static void on_returned(void *userdata);

/* On the writer thread, so that neither an fsync nor a slow database blocks the event loop. */
static void batch_run(void *userdata)
{
        const Committer *c = userdata;
        Batch *batch = c->lent;
        batch->now = clock_wall();
        batch->boot = clock_boot();
        batch->boot_id = c->boot_id;
        batch->is_synchronised = clock_is_synchronised();
        engine_run(c->engine, batch);
}

static void batch_lend(Committer *c, Batch *batch)
{
        c->lent_at = clock_mono();
        batch->presence = c->presence;
        batch->presence.config = batch->presence.state = TEXT_NONE;
        if (c->is_shared && batch->result.error == 0) { /* one that is tried for days does not grow */
                batch->presence.config = arena_text(batch->arena, c->presence.config);
                batch->presence.state = arena_text(batch->arena, c->presence.state);
        }
        must(!c->lent);
        c->lent = batch;
        job_thread_add(c->thread, (Job){ batch_run, on_returned, c });
}

static void batch_submit(Committer *c, Batch *batch)
{
        must(!c->lent && !c->failed);
        c->ops->room(c->userdata, batch);
        c->lent_answers = batch->answer_count;
        batch_lend(c, batch);
}

static void gather_submit(Committer *c)
{
        Batch *batch = c->gather;
        c->ops->offsets(c->userdata, batch);
        c->gather = batch_new(c->config);
        c->is_behind = batch->is_behind;
        c->wants_turn = false;
        c->results = 0;
        batch_submit(c, batch);
}

/* Where others wait for a place, results wait until three quarters of what is out have come back, so that the rest keeps
 * the receivers busy meanwhile; and never when there are many, since until they are stored a crash would repeat them. */
static bool results_may_wait(const Committer *c)
{
        if (c->gather->input_count > c->results || c->results >= RESULTS_MAX || c->is_finishing)
                return false;
        size_t awaited = c->ops->awaited(c->userdata);
        return awaited == 0 || c->results * 4 < awaited * 3;
}

static bool is_urgent(const Input *input)
{
        return (input->kind == INPUT_ACT && !input_is_of_log(input)) || input->kind == INPUT_CALL;
}

static bool has_urgent(const Batch *batch)
{
        for (size_t i = 0; i < batch->input_count; i++)
                if (is_urgent(&batch->inputs[i]))
                        return true;
        return false;
}

static void urgent_move(Batch *from, Batch *to)
{
        size_t kept = 0;
        for (size_t i = 0; i < from->input_count; i++) {
                if (is_urgent(&from->inputs[i]))
                        *batch_add(to, from->inputs[i].kind) = from->inputs[i];
                else
                        from->inputs[kept++] = from->inputs[i];
        }
        from->input_count = kept;
        to->wants_probe |= from->wants_probe;
        from->wants_probe = false;
}

/* While a batch waits for the store: what people do and ask is tried on its own, and answered in any case. Answers and
 * results come after what waits, in their order. */
static void past_failed_submit(Committer *c)
{
        Batch *batch = c->failed;
        if (c->retry_is_due) {
                c->failed = NULL;
                c->retry_is_due = false;
        } else if (has_urgent(c->gather)) {
                batch = batch_new(c->config);
                urgent_move(c->gather, batch);
                batch->is_urgent = true;
        } else {
                return;
        }
        batch_lend(c, batch);
}

/* Satisfied answers alone wait for the tick: their offsets cost a commit, not more often than each second. */
void committer_submit(Committer *c)
{
        if (c->lent || c->is_setting_back)
                return;
        if (c->failed) {
                past_failed_submit(c);
                return;
        }
        if (c->older) {
                batch_submit(c, steal(c->older));
                return;
        }
        if (c->is_finishing)
                c->ops->offsets(c->userdata, c->gather);
        if (c->wants_turn || batch_has_moved(c->gather) || (c->gather->input_count > 0 && !results_may_wait(c)))
                gather_submit(c);
}

void committer_wake(Committer *c)
{
        c->wants_turn = true;
        committer_submit(c);
}

void committer_poll(Committer *c)
{
        c->gather->wants_poll = true;
        committer_wake(c);
}

void committer_probe(Committer *c, void (*done)(void *userdata), void *userdata)
{
        c->gather->wants_probe = c->wants_turn = true;
        committer_call(c, (Call){ .done = done, .userdata = userdata });
}

/* What people do and ask has not been looked at yet: it goes with the new configuration. */
void committer_reconfigure(Committer *c, const Config *config)
{
        must(!c->older);
        Batch *older = c->gather;
        if (roster_renumbers(&config->roster, &c->config->roster)) { /* by the previous IDs, their cases would have no owner */
                batch_reconfigure(older, config);
                if (c->failed)
                        batch_reconfigure(c->failed, config);
        }
        (void)config_unref(c->config);
        c->config = config_ref(config);
        c->gather = batch_new(c->config);
        urgent_move(older, c->gather);
        if (older->input_count == 0) {
                (void)batch_free(older);
                return;
        }
        c->ops->offsets(c->userdata, older);
        c->results = 0;
        c->older = older;
        committer_submit(c);
}

/* ---- what is gathered ------------------------------------------------------------------------------------------- */

Input *committer_add(Committer *c, InputKind kind)
{
        return batch_add(c->gather, kind);
}

Arena *committer_arena(const Committer *c)
{
        return c->gather->arena;
}

const Batch *committer_gather(const Committer *c)
{
        return c->gather;
}

void committer_act(Committer *c, Act *act)
{
        batch_add(c->gather, INPUT_ACT)->act = act;
        committer_submit(c);
}

void committer_call(Committer *c, Call call)
{
        batch_add(c->gather, INPUT_CALL)->call = call;
        committer_submit(c);
}

void committer_tell(Committer *c, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        batch_add(c->gather, INPUT_NOTICE)->notice = arena_textv(c->gather->arena, format, args);
        va_end(args);
}

static int on_due(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        committer_wake(userdata);
        return 0;
}

/* With a batch of its own: the offsets of satisfied answers would make a commit of it. */
static int on_listen(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Committer *c = userdata;
        if (c->lent || c->failed || c->is_finishing)
                return 0;
        Batch *batch = batch_new(c->config);
        batch->is_behind = c->is_behind;
        batch_submit(c, batch);
        return 0;
}

static int on_company(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Committer *c = userdata;
        c->wants_turn |= c->results > 0;
        committer_submit(c);
        return 0;
}

void committer_result_added(Committer *c)
{
        if (c->results++ == 0) {
                (void)sd_event_source_set_time_relative(c->company, RESULTS_US);
                (void)sd_event_source_set_enabled(c->company, SD_EVENT_ONESHOT);
        }
        committer_submit(c);
}

bool committer_has_results(const Committer *c)
{
        return c->results > 0 && !c->failed && !c->lent;
}

static void records_forget(Batch *batch)
{
        size_t kept = 0;
        for (size_t i = 0; i < batch->input_count; i++) {
                Input *input = &batch->inputs[i];
                if (!input_is_of_log(input))
                        batch->inputs[kept++] = *input;
                else if (input->kind == INPUT_RESPONSE)
                        (void)arena_free(input->response.kept.memory);
        }
        batch_cut(batch, kept);
        batch->move_count = 0;
        batch->backlog_responses = 0;
        batch->tallies = (TallySet){ 0 };
        batch->scores = (ScoreList){ 0 };
}

void committer_forget_records(Committer *c)
{
        records_forget(c->gather);
}

/* ---- back from it ----------------------------------------------------------------------------------------------- */

/* An instant in the past fires at once, a step of the clock moves with it. */
static void due_arm(Committer *c, const Batch *batch)
{
        if (batch->result.has_more) {
                c->wants_turn = true;
                return;
        }
        bool is_never = batch->result.wake_at.us == WALL_NEVER.us;
        int64_t at = MAX_OF(batch->result.wake_at.us, INT64_C(1));
        if (c->is_shared) /* the kernel does not know the database's clock */
                at = clock_mono().us + MAX_OF(at - clock_wall().us, INT64_C(0));
        (void)sd_event_source_set_time(c->due, (uint64_t)at);
        (void)sd_event_source_set_enabled(c->due, is_never ? SD_EVENT_OFF : SD_EVENT_ONESHOT);
}

static void urgent_done(Batch *batch)
{
        for (size_t i = 0; i < batch->input_count; i++) {
                Act *act = batch->inputs[i].kind == INPUT_ACT ? batch->inputs[i].act : NULL;
                if (act && act->done)
                        act->done(act->userdata, act);
        }
        for (size_t i = 0; i < batch->input_count && batch->result.calls_ran; i++) {
                const Input *input = &batch->inputs[i];
                if (input->kind == INPUT_CALL && input->call.done)
                        input->call.done(input->call.userdata);
        }
}

static void trouble_set(Committer *c, Text words)
{
        (void)snprintf(c->trouble, sizeof(c->trouble), TEXT_F, TEXT_ARG(words));
}

/* The turn has given up what was kept for a full disk, or could keep it again. */
static void low_follow(Committer *c, const Batch *batch)
{
        c->is_used_up &= batch->result.is_low;
        if (batch->result.is_low == c->is_low)
                return;
        c->is_low = batch->result.is_low;
        if (c->is_low) {
                trouble_set(c, c->is_used_up ? TEXT("the disk is full and the reserve is used up: no records are "
                                                    "being consumed, "
                                                    "and actions may be refused")
                                             : TEXT("the disk is full: no records are being consumed, but actions "
                                                    "are still recorded"));
                notice_log_plain(NOTICE_STORE_LOW, ABOUT_NOTHING);
        }
}

static void instances_follow(Committer *c, const Batch *batch)
{
        if (!c->is_shared)
                return;
        if (batch->result.holds_up)
                c->answers_max = MAX_OF(c->answers_max / 2, (size_t)ANSWERS_LEAST);
        else if (batch->answer_count >= c->answers_max)
                c->answers_max += c->answers_max / 2;
        c->tenure = batch->result.tenure;
        c->tenure.duties &= c->presence.duties;
        if (batch->result.figures.taken_over.data)
                notice_log(NOTICE_INSTANCE_GONE, ABOUT_NOTHING, TEXT_F, TEXT_ARG(batch->result.figures.taken_over));
        if (batch->result.figures.has_rejoined)
                notice_log_plain(NOTICE_INSTANCE_BACK, ABOUT_NOTHING);
        (void)sd_event_source_set_time_relative(c->listen, LISTEN_US);
        (void)sd_event_source_set_enabled(c->listen, SD_EVENT_ONESHOT);
}

static void batch_done(Committer *c, Batch *batch)
{
        low_follow(c, batch);
        if (c->trouble[0] && !c->is_low && !batch->is_urgent) {
                notice_log_plain(NOTICE_STORE_AGAIN, ABOUT_NOTHING);
                c->trouble[0] = '\0';
        }
        c->lent_answers = batch->is_urgent ? c->lent_answers : 0;
        instances_follow(c, batch);
        c->ops->committed(c->userdata, batch);
        urgent_done(batch);
        due_arm(c, batch);
        (void)batch_free(batch);
}

static int on_retry(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Committer *c = userdata;
        c->retry_is_due = true;
        committer_submit(c);
        return 0;
}

static void batch_retry(Committer *c, Batch *batch, uint64_t us)
{
        c->failed = batch;
        (void)sd_event_source_set_time_relative(c->retry, us);
        (void)sd_event_source_set_enabled(c->retry, SD_EVENT_ONESHOT);
}

/* What people did and what became of deliveries stays. */
static void batch_fenced(Committer *c, Batch *batch)
{
        notice_log_plain(NOTICE_OFFSET_CONFLICT, ABOUT_NOTHING);
        records_forget(batch);
        c->lent_answers = batch->answer_count;
        c->ops->fenced(c->userdata);
        batch_retry(c, batch, AT_ONCE_US);
}

/* Whoever waits for an answer gets one; only what nobody waits for is tried again. */
static void urgent_answer(Batch *batch)
{
        for (size_t i = 0; i < batch->input_count; i++) {
                Act *act = batch->inputs[i].kind == INPUT_ACT ? batch->inputs[i].act : NULL;
                if (!act || !is_urgent(&batch->inputs[i]))
                        continue;
                act->is_done = act->is_repeated = false;
                act->is_put_off = true;
                act->is_in_doubt = batch->result.doubt != 0;
                act->reason = arena_textf(batch->arena, TEXT_F, TEXT_ARG(batch->result.error_text)).data;
        }
        urgent_done(batch);
        size_t kept = 0;
        for (size_t i = 0; i < batch->input_count; i++)
                if (!is_urgent(&batch->inputs[i]))
                        batch->inputs[kept++] = batch->inputs[i];
        batch->input_count = kept;
}

/* The files stay as they are. What was not committed is read again from Kafka after a start. */
static void store_leave(Committer *c, Batch *batch)
{
        bool is_disk = batch->result.store_failure == -EIO;
        c->failure = !is_disk ? NOTICE_STORE_DAMAGED : c->is_shared ? NOTICE_DATABASE_CHANGED : NOTICE_STORE_FAILED;
        (void)snprintf(c->failure_text, sizeof(c->failure_text), TEXT_F,
                       TEXT_ARG(batch->result.error_text.len > 0 ? batch->result.error_text : TEXT("unknown")));
        if (is_disk)
                notice_log(c->failure, ABOUT_NOTHING, TEXT_F, TEXT_ARG(batch->result.error_text));
        else
                notice_log(NOTICE_STORE_DAMAGED, ABOUT_NOTHING, TEXT_F ". " STORE_WAY_OUT,
                           TEXT_ARG(batch->result.error_text));
        (void)sd_event_exit(c->event, is_disk ? EX_IOERR : EX_DATAERR);
        if (batch->result.error == 0) {
                batch_done(c, batch);
                return;
        }
        urgent_answer(batch);
        (void)batch_free(c->failed);
        c->failed = batch;
}

static void batch_failed(Committer *c, Batch *batch, bool was_hanging)
{
        if (!c->trouble[0] || c->is_low || was_hanging)
                notice_log(NOTICE_STORE_WAITING, ABOUT_NOTHING, TEXT_F, TEXT_ARG(batch->result.error_text));
        c->is_used_up |= batch->result.error == -ENOSPC;
        c->is_low = false; /* worse than that */
        trouble_set(c, batch->result.error_text.len > 0 ? batch->result.error_text : TEXT("a write failed"));
        urgent_answer(batch);
        if (batch->is_urgent)
                (void)batch_free(batch);
        else
                batch_retry(c, batch, batch->result.error == -ENOTCONN ? RECONNECT_US : RETRY_US);
}

/* Nothing is decided by a configuration that the others have left. */
static void batch_overruled(Committer *c, Batch *batch)
{
        Batch *const all[] = { batch, c->failed, c->older, c->gather };
        (void)config_unref(c->config);
        c->config = config_ref(steal(batch->result.in_force));
        for (size_t i = 0; i < COUNT_OF(all); i++)
                if (all[i]) {
                        records_forget(all[i]);
                        batch_reconfigure(all[i], c->config);
                }
        if (batch->is_urgent) {
                urgent_move(batch, c->failed);
                (void)batch_free(batch);
                batch = c->failed;
        }
        c->lent_answers = batch->answer_count;
        c->failed = batch;
        c->retry_is_due = true;
        c->ops->follow(c->userdata, c->config);
}

static void on_returned(void *userdata)
{
        Committer *c = userdata;
        Batch *batch = steal(c->lent);
        bool was_hanging = c->is_hanging;
        c->is_hanging = false;
        c->ops->returns(c->userdata, batch);
        if (batch->result.store_failure != 0) {
                store_leave(c, batch);
                return;
        }
        if (batch->result.error == -ENOKEY) {
                notice_log(NOTICE_CONFIG_APART, ABOUT_NOTHING, TEXT_F, TEXT_ARG(batch->result.error_text));
                (void)sd_event_exit(c->event, EX_TEMPFAIL);
        }
        c->is_setting_back = batch->result.error != 0;
        if (batch->result.error == 0)
                batch_done(c, batch);
        else if (batch->result.in_force)
                batch_overruled(c, batch);
        else if (batch->result.error == -ESTALE)
                batch_fenced(c, batch);
        else
                batch_failed(c, batch, was_hanging);
        c->is_setting_back = false;
        c->ops->idle(c->userdata);
        committer_submit(c);
}

/* ---- how it goes ------------------------------------------------------------------------------------------------ */

/* A disk that neither does nor refuses: whoever asks is told, and so is the log. */
void committer_watch(Committer *c)
{
        static const Span PATIENCE = { 5 * INT64_C(1000000) };
        Span silent = mono_since(clock_mono(), c->lent_at);
        if (!c->lent || silent.us < PATIENCE.us)
                return;
        if (!c->is_hanging)
                notice_log_plain(NOTICE_STORE_HANGS, ABOUT_NOTHING);
        c->is_hanging = true;
        (void)snprintf(c->trouble, sizeof(c->trouble), "no reply for %lld seconds", (long long)silent.us / 1000000);
}

const char *committer_trouble(const Committer *c, NoticeId *ret_notice)
{
        if (ret_notice)
                *ret_notice = c->is_hanging ? NOTICE_STORE_HANGS : c->is_low ? NOTICE_STORE_LOW : NOTICE_STORE_WAITING;
        return c->trouble;
}

const char *committer_fatal_error(const Committer *c, NoticeId *ret_notice)
{
        *ret_notice = c->failure;
        return c->failure_text[0] ? c->failure_text : NULL;
}

bool committer_is_changing(const Committer *c)
{
        return c->older != NULL;
}

bool committer_is_failing(const Committer *c)
{
        return c->failed != NULL;
}

bool committer_is_low(const Committer *c)
{
        return c->is_low;
}

bool committer_can_write(const Committer *c)
{
        return !c->failed && !c->is_low;
}

bool committer_takes_acts(const Committer *c)
{
        return (!c->trouble[0] || c->is_low) && !c->is_hanging && !c->is_finishing;
}

size_t committer_answers(const Committer *c)
{
        return c->lent_answers + c->gather->answer_count + (c->older ? c->older->answer_count : 0);
}

size_t committer_answers_max(const Committer *c)
{
        return c->answers_max;
}

void committer_finish(Committer *c)
{
        c->is_finishing = c->presence.is_stopping = true;
        c->wants_turn |= c->is_shared;
}

bool committer_leave(Committer *c)
{
        if (!c->is_shared || c->presence.is_leaving)
                return false;
        c->presence.is_leaving = true;
        c->presence.duties = c->tenure.duties = 0;
        committer_wake(c);
        return true;
}

bool committer_is_settled(const Committer *c)
{
        return !c->lent && !c->older && batch_is_empty(c->gather);
}

/* ---- among other instances -------------------------------------------------------------------------------------- */

bool committer_may_send(const Committer *c)
{
        return !c->is_shared || mono_before(clock_boot(), c->tenure.until);
}

bool committer_has_duty(Committer *c, Duty duty)
{
        c->presence.duties |= 1U << duty;
        return !c->is_shared || ((c->tenure.duties & 1U << duty) && committer_may_send(c));
}

void committer_resign(Committer *c, Duty duty)
{
        c->presence.duties &= ~(1U << duty);
        c->tenure.duties &= ~(1U << duty);
}

void committer_describe(Committer *c, Text config_hash, Text state)
{
        (void)arena_free(c->presence_memory);
        c->presence_memory = arena_new(1024);
        c->presence.config = arena_text(c->presence_memory, config_hash);
        c->presence.state = arena_text(c->presence_memory, state);
}

/* ---- its life --------------------------------------------------------------------------------------------------- */

static int timers_add(Committer *c)
{
        int r = sd_event_add_time(c->event, &c->due, c->is_shared ? CLOCK_MONOTONIC : CLOCK_REALTIME, UINT64_MAX, 1000,
                                  on_due, c);
        if (r >= 0)
                r = sd_event_add_time(c->event, &c->company, CLOCK_MONOTONIC, UINT64_MAX, 1000, on_company, c);
        if (r >= 0)
                r = sd_event_add_time(c->event, &c->retry, CLOCK_MONOTONIC, UINT64_MAX, 1000, on_retry, c);
        if (r >= 0)
                r = sd_event_add_time(c->event, &c->listen, CLOCK_MONOTONIC, UINT64_MAX, 10000, on_listen, c);
        return r;
}

int committer_new(sd_event *event, Session *session, const Config *config, const CommitterOps *ops, void *userdata,
                  Committer **ret)
{
        CLEANUP(committer_freep) Committer *c = calloc(1, sizeof(*c));
        must(c != NULL);
        *c = (Committer){ .event = sd_event_ref(event), .ops = ops, .userdata = userdata };
        c->config = config_ref(config);
        c->gather = batch_new(config);
        c->is_shared = store_is_shared(session_store(session));
        c->answers_max = c->is_shared ? ANSWERS_LEAST : SIZE_MAX;
        c->wants_turn = true; /* what fell due while nobody looked */
        int r = timers_add(c);
        if (r >= 0)
                r = job_thread_new(event, "turn", 0, &c->thread);
        if (r < 0)
                return r;
        c->engine = engine_of(session);
        c->boot_id = clock_boot_id();
        *ret = steal(c);
        return 0;
}

bool committer_stop(Committer *c, Span patience)
{
        if (!c)
                return true;
        if (!job_thread_stop(c->thread, patience))
                return false;
        c->thread = NULL;
        c->lent = batch_free(c->lent);
        c->engine = engine_free(c->engine);
        return true;
}

Committer *committer_free(Committer *c)
{
        if (!c)
                return NULL;
        must(!c->thread);
        sd_event_source **sources[] = { &c->due, &c->company, &c->retry, &c->listen };
        for (size_t i = 0; i < COUNT_OF(sources); i++)
                *sources[i] = sd_event_source_disable_unref(*sources[i]);
        (void)arena_free(c->presence_memory);
        (void)batch_free(c->gather);
        (void)batch_free(c->older);
        (void)batch_free(c->failed);
        (void)config_unref(c->config);
        (void)sd_event_unref(c->event);
        free(c);
        return NULL;
}
