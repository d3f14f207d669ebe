/* desk.c - who answers which verb, and where that runs. */
#include "answers.h"
#include "desk/reassign.h"
#include "names.h"

/* One of these. */
typedef struct Answerer {
        AskRun look;          /* at the store, beside the turns; then the ask has ended */
        AskRun work;          /* between turns, for what also writes */
        EventKind act;        /* what somebody did is checked, and done by a turn */
        bool (*task)(Ask *q); /* on the loop; false: that was all; true: ask_end() will be called */
} Answerer;

#define VERB_ANSWERER(id, how, function, least, most, usage, help) [VERB_##id] = { .how = function },
static const Answerer ANSWERERS[VERB_ID_MAX] = { VERB_ROWS(VERB_ANSWERER) };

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
        ask_resolve_names(q, &(*q->desk->config)->roster);
        const Answerer *answerer = &ANSWERERS[q->verb - VERBS];
        if (q->verb == &VERBS[VERB_ASSIGN] && q->operand_count == 0)
                desk_reassign_owner(q);
        else if (answerer->look)
                ask_look(q, answerer->look);
        else if (answerer->work)
                ask_work(q, answerer->work);
        else if (answerer->act ? !act_start(q, answerer->act) : !answerer->task(q))
                ask_end(q);
}
