#include "runtime/viewer.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/job_thread.h"

enum {
        NICE = 10 /* alerts have the processor first */
};

typedef struct Question Question;
struct Question {
        Question *next; /* asked after it, and done after it */
        Viewer *viewer;
        Config *config;
        Call call;
};

struct Viewer {
        Session *session; /* the thread's */
        JobThread *thread;
        Question *asked; /* in their order; their answers have not been taken */
};

static void question_run(void *userdata)
{
        const Question *q = userdata;
        Session *session = q->viewer->session;
        (void)!session_begin_read(session, q->config); /* if it fails, so does what reads: it says so itself */
        q->call.run(q->call.userdata, session, clock_wall());
        session_end_read(session);
}

static void first_forget(Viewer *v)
{
        Question *q = v->asked;
        v->asked = q->next;
        (void)config_unref(q->config);
        free(q);
}

static void question_done(void *userdata)
{
        const Question *q = userdata;
        Viewer *v = q->viewer;
        must(q == v->asked);
        if (q->call.done)
                q->call.done(q->call.userdata);
        first_forget(v);
}

void viewer_ask(Viewer *v, const Config *config, Call call)
{
        Question *q = malloc(sizeof(*q)), **end = &v->asked;
        must(q != NULL);
        *q = (Question){ NULL, v, config_ref(config), call };
        while (*end)
                end = &(*end)->next;
        *end = q;
        job_thread_add(v->thread, (Job){ question_run, question_done, q });
}

int viewer_new(sd_event *event, Session *session, Viewer **ret)
{
        Viewer *v = calloc(1, sizeof(*v));
        must(v != NULL);
        int r = session_new_reader(session, &v->session);
        if (r >= 0)
                r = job_thread_new(event, "viewer", NICE, &v->thread);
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
        if (v->session)
                store_interrupt(session_store(v->session)); /* a look through a large table takes seconds */
        if (!job_thread_stop(v->thread, patience))
                return false;
        while (v->asked)
                first_forget(v);
        (void)session_free(v->session);
        free(v);
        return true;
}
