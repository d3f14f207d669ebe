/* cooldown.c - one customer, one call: a contact in one case ends the ladders of their others, unless those are more
 * severe, and they go on when it is taken back. Their owners hear of both (promise S3). */
#include <errno.h>

#include "cases/actions.h"
#include "cases/events.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/responses.h"

enum {
        EVENTS_MAX = 64 /* the newest of a case */
};

int cooldown_close(Txn *tx, Subject *s, int64_t reached_in)
{
        CaseEvent close = { .by = TEXT(AUTHOR_COOLDOWN), .outcome = OUTCOME_REACHED_BEFORE, .reached_in = reached_in };
        return case_close(tx, s, &close, MESSAGE_NO_SECOND_CALL);
}

/* The customer expects somebody: unlike a plan, that pauses the ladder beyond its time. */
static bool has_appointment(const Case *c, WallTime now)
{
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (c->follow_ups.items[i].kind == FOLLOW_UP_CALL &&
                    wall_before(c->follow_ups.items[i].due_at, c->paused_until))
                        return true;
        return follow_up_appointment(c->follow_ups, now) != NULL;
}

static int case_spare(Txn *tx, Subject *s)
{
        int64_t reached_in;
        if (s->c.state != CASE_OPEN || has_appointment(&s->c, tx->now))
                return 0;
        int r = cooldown_find_contact(tx, s->c.customer, s->response, s->c.severity, &reached_in);
        return r < 0 || reached_in == 0 ? r : cooldown_close(tx, s, reached_in);
}

/* The event by which it asks for no call, if nobody has decided anything else since. */
static const CaseEvent *sparing_find(const EventRow *newest, int count)
{
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                if (e->reached_in != 0)
                        return e;
                if (e->kind == EVENT_CONTACT || e->kind == EVENT_CLOSE)
                        break;
        }
        return NULL;
}

/* since: the contact that is taken back. */
static int case_resume(Txn *tx, Subject *s, WallTime since)
{
        EventRow *events;
        int64_t reached_in;
        if (s->c.state == CASE_OPEN)
                return 0;
        int count = store_events(tx->store, s->c.number, (Page){ .limit = EVENTS_MAX }, tx->arena, &events);
        const CaseEvent *spared = count > 0 ? sparing_find(events, count) : NULL;
        if (!spared || wall_before(spared->at, since))
                return MIN_OF(count, 0);
        ResponseRow answer;
        int r = store_response_of_case(tx->store, s->c.number, tx->arena, &answer);
        if (r < 0 || answer.is_withdrawn)
                return r == -ENOENT ? 0 : r;
        r = cooldown_find_contact(tx, s->c.customer, s->response, s->c.severity, &reached_in);
        if (r < 0 || reached_in != 0)
                return r;
        return case_reopen(tx, s, TEXT(AUTHOR_COOLDOWN), wall_later(s->c.submitted_at, wall_earlier(spared->submitted_at, tx->now)));
}

int cooldown_on_action(Txn *tx, const Act *act)
{
        const Case *c = &act->after;
        bool is_reached = act->kind != EVENT_UNDO && wall_before(act->reached_before, case_reached_at(c)) &&
                          tx->config->quarantine.us > 0;
        bool is_taken_back = act->kind == EVENT_UNDO && wall_before(case_reached_at(c), act->reached_before);
        if (!c->customer.data || !(is_reached || is_taken_back))
                return 0;
        Case *cases;
        int count = store_cases_of_customer(tx->store, c->customer, tx->arena, &cases);
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                Subject s;
                if (cases[i].number == c->number || cases[i].mode != MODE_LIVE)
                        continue;
                r = subject_load(tx, cases[i].number, true, &s);
                if (r < 0)
                        break;
                r = is_reached ? case_spare(tx, &s) : case_resume(tx, &s, act->reached_before);
                subject_done(&s);
        }
        return r;
}
