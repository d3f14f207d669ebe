#include "runtime/viewer.h"

#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/job_thread.h"

enum {
        SHORT_NICE = 5, /* alerts have the processor first */
        LONG_NICE = 10,
        WATCH_US = 100 * 1000, /* between two looks at the clients */
};

typedef struct Question Question;
struct Question {
        Question *next;
        Config *config;
        Call call;
        const ViewerClient *client; /* NULL: it has no limits */
        MonoTime deadline;
        int error; /* why it is given up */
};

/* The thread gets one question at a time, so that an interrupt cannot hit the next one. */
typedef struct ReadLane {
        Session *session; /* the thread's */
        JobThread *thread;
        Question *running, *waiting;
} ReadLane;

struct Viewer {
        ReadLane short_lane, long_lane;
        sd_event_source *watch;
};

static void question_free(Question *q)
{
        if (q)
                (void)config_unref(q->config);
        free(q);
}

static void question_end(Question *q)
{
        if (q->error < 0)
                q->client->failed(q->call.userdata, q->error);
        else if (q->call.done)
                q->call.done(q->call.userdata);
        question_free(q);
}

/* ---- a lane ----------------------------------------------------------------------------------------------------- */

static void lane_run(void *userdata)
{
        const ReadLane *lane = userdata;
        const Question *q = lane->running;
        store_set_time_limit(session_store(lane->session), q->client ? q->config->query_timeout : SPAN_ZERO);
        (void)!session_begin_read(lane->session, q->config); /* if it fails, so does what reads: it says so itself */
        q->call.run(q->call.userdata, lane->session, clock_wall());
        session_end_read(lane->session);
}

static void lane_done(void *userdata);

static void lane_continue(ReadLane *lane)
{
        if (lane->running || !lane->waiting)
                return;
        lane->running = lane->waiting;
        lane->waiting = lane->running->next;
        job_thread_add(lane->thread, (Job){ lane_run, lane_done, lane });
}

/* The next question starts only after this one's done(), which may change what that reads. */
static void lane_done(void *userdata)
{
        ReadLane *lane = userdata;
        question_end(lane->running);
        lane->running = NULL;
        lane_continue(lane);
}

static void lane_add(ReadLane *lane, const Config *config, Call call, const ViewerClient *client)
{
        Question *q = malloc(sizeof(*q)), **end = &lane->waiting;
        must(q != NULL);
        *q = (Question){ NULL, config_ref(config), call, client, mono_add(clock_mono(), config->query_timeout) };
        while (*end)
                end = &(*end)->next;
        *end = q;
        lane_continue(lane);
}

static int lane_open(ReadLane *lane, sd_event *event, const Session *writer, const char *name, int nice)
{
        const int r = session_new_reader(writer, &lane->session);
        return r < 0 ? r : job_thread_new(event, name, nice, &lane->thread);
}

static bool lane_close(ReadLane *lane, Span patience)
{
        if (lane->session)
                store_interrupt(session_store(lane->session)); /* a look through a large table takes seconds */
        if (!job_thread_stop(lane->thread, patience))
                return false;
        question_free(lane->running);
        for (Question *q; (q = lane->waiting); question_free(q))
                lane->waiting = q->next;
        (void)session_free(lane->session);
        return true;
}

/* ---- clients of the long lane ----------------------------------------------------------------------------------- */

static bool is_given_up(Question *q)
{
        if (q->client && q->error == 0)
                q->error = q->client->has_left(q->call.userdata)    ? -ECANCELED
                           : mono_before(q->deadline, clock_mono()) ? -ETIMEDOUT
                                                                    : 0;
        return q->error < 0;
}

static size_t clients_count(const ReadLane *lane)
{
        size_t count = lane->running && lane->running->client;
        for (const Question *q = lane->waiting; q; q = q->next)
                count += q->client != NULL;
        return count;
}

static void watch_arm(const Viewer *v)
{
        int is_armed = 0;
        (void)sd_event_source_get_enabled(v->watch, &is_armed);
        if (is_armed || clients_count(&v->long_lane) == 0)
                return;
        (void)sd_event_source_set_time_relative(v->watch, WATCH_US);
        (void)sd_event_source_set_enabled(v->watch, SD_EVENT_ONESHOT);
}

/* The interrupt is repeated: one that comes before the transaction begins is lost. */
static int on_watch(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Viewer *v = userdata;
        ReadLane *lane = &v->long_lane;
        if (lane->running && is_given_up(lane->running))
                store_interrupt(session_store(lane->session));
        for (Question **at = &lane->waiting, *q; (q = *at);) {
                if (!is_given_up(q)) {
                        at = &q->next;
                        continue;
                }
                *at = q->next;
                question_end(q);
        }
        watch_arm(v);
        return 0;
}

/* ---- interface -------------------------------------------------------------------------------------------------- */

void viewer_ask(Viewer *v, const Config *config, Call call)
{
        lane_add(&v->long_lane, config, call, NULL);
}

void viewer_ask_short(Viewer *v, const Config *config, Call call)
{
        lane_add(&v->short_lane, config, call, NULL);
}

void viewer_ask_for(Viewer *v, const Config *config, Call call, const ViewerClient *client)
{
        if (clients_count(&v->long_lane) >= VIEWER_CLIENTS_MAX) {
                client->failed(call.userdata, -EBUSY);
                return;
        }
        lane_add(&v->long_lane, config, call, client);
        watch_arm(v);
}

int viewer_new(sd_event *event, Session *session, Viewer **ret)
{
        Viewer *v = calloc(1, sizeof(*v));
        must(v != NULL);
        int r = lane_open(&v->short_lane, event, session, "viewer", SHORT_NICE);
        if (r >= 0)
                r = lane_open(&v->long_lane, event, session, "viewer-long", LONG_NICE);
        if (r >= 0)
                r = sd_event_add_time(event, &v->watch, CLOCK_MONOTONIC, UINT64_MAX, WATCH_US / 4, on_watch, v);
        if (r >= 0)
                r = sd_event_source_set_enabled(v->watch, SD_EVENT_OFF);
        if (r < 0) {
                (void)viewer_stop(v, SPAN_MINUTE);
                return r;
        }
        *ret = v;
        return 0;
}

bool viewer_stop(Viewer *v, Span patience)
{
        if (!v)
                return true;
        if (!lane_close(&v->long_lane, patience) || !lane_close(&v->short_lane, patience))
                return false;
        (void)sd_event_source_disable_unref(v->watch);
        free(v);
        return true;
}
