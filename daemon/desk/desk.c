/* desk.c - who answers which verb, and where that runs. */
#include "answers.h"
#include "desk/sheet.h"

/* One of these. */
typedef struct Answerer {
        AskRun look;          /* at the store, beside the turns; then the ask has ended */
        AskRun work;          /* between turns, for what also writes */
        EventKind act;        /* what somebody did is checked, and done by a turn */
        bool (*task)(Ask *q); /* on the loop; false: that was all; true: ask_end() will be called */
} Answerer;

#define VERB_ANSWERER(id, how, function, least, most, usage, help) [VERB_##id] = { .how = function },
static const Answerer ANSWERERS[VERB_ID_MAX] = { VERB_ROWS(VERB_ANSWERER) };

static void ask_run(void *userdata, Turn *turn, WallTime now)
{
        Ask *q = userdata;
        q->run(q, turn, now);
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

/* Whoever sees a message arrive and asks for it finds that it did. */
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

EventKind verb_event(const Verb *verb)
{
        return ANSWERERS[verb - VERBS].act;
}

AskRun verb_look(const Verb *verb)
{
        return ANSWERERS[verb - VERBS].look;
}

static bool act_start(Ask *q, EventKind kind)
{
        q->is_quick = true;
        if (!act_take(q, kind))
                return false;
        committer_act(q->desk->committer, &q->act);
        return true;
}

void desk_answer(Ask *q)
{
        const Answerer *answerer = &ANSWERERS[q->verb - VERBS];
        if (answerer->look)
                ask_look(q, answerer->look);
        else if (answerer->work)
                ask_work(q, answerer->work);
        else if (answerer->act ? !act_start(q, answerer->act) : !answerer->task(q))
                ask_end(q);
}
