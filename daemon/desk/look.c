/* look.c - an ask goes to where the store is, and comes back. */
#include "desk/sheet.h"

static void ask_run(void *userdata, Session *session, WallTime now)
{
        Ask *q = userdata;
        q->run(q, session, now);
}

static void ask_done(void *userdata)
{
        Ask *q = userdata;
        q->is_quick = !q->then;
        if (q->then)
                q->then(q);
        else
                ask_end(q);
}

static void look_now(void *userdata)
{
        const Ask *q = userdata;
        viewer_ask(q->desk->viewer, *q->desk->config, (Call){ .run = ask_run, .done = ask_done, .userdata = userdata });
}

/* A leader's page reads years of cases, and yields to every alert. */
static bool takes_long(const Verb *verb)
{
        return verb && sheet_find((Text){ verb->usage, strcspn(verb->usage, " ") });
}

/* Whoever sees a message arrive and asks for it finds that it did; unless a turn is under way, for which no look waits. */
void ask_look(Ask *q, AskRun run)
{
        q->run = run;
        q->is_quick = !takes_long(q->verb);
        if (committer_has_results(q->desk->committer))
                committer_call(q->desk->committer, (Call){ .done = look_now, .userdata = q });
        else
                look_now(q);
}

void ask_work(Ask *q, AskRun run)
{
        q->run = run;
        q->is_quick = true;
        committer_call(q->desk->committer, (Call){ .run = ask_run, .done = ask_done, .userdata = q });
}
