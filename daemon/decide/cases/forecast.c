#include "cases/forecast.h"

#include "case/delivery_key.h"
#include "case/substitute.h"
#include "outbox/lists.h"
#include "outbox/recipient.h"
#include "outbox/replaced.h"

enum {
        LOOKS_MAX = 256 /* of the clock: most say something */
};

typedef struct Said {
        Delivery row;
        bool is_in_summary;
} Said;

typedef struct Outlook {
        const Txn *tx;
        LadderScene scene;
        Case c;
        AlertState alert;
        WallTime told_at; /* pending: when it is to arrive */
        Said *said; /* in the order in which they leave */
        size_t count, capacity;
        Arena *arena;
} Outlook;

/* Some messages wait for their reader's hours, and one that is still waiting may be replaced by this one. */
static void said_add(Outlook *o, const Subject *s, Delivery d)
{
        d.due_at = wall_later(d.due_at, o->scene.now);
        size_t kept = 0;
        for (size_t i = 0; i < o->count; i++) {
                const bool is_waiting = !wall_before(o->said[i].row.due_at, d.due_at);
                if (!is_waiting || !delivery_would_be_replaced(o->tx, s, &o->said[i].row, &d))
                        o->said[kept++] = o->said[i];
        }

        o->said = arena_grow(o->arena, o->said, kept, &o->capacity, sizeof(Said));
        o->count = kept + 1;
        Said *place = &o->said[kept];
        for (; place > o->said && wall_before(d.due_at, place[-1].row.due_at); place--)
                *place = place[-1];
        d.recipient = arena_text(o->arena, d.recipient);
        const ListKind list = daily_summary_list_kind(&d, txn_recipient(o->tx, &d), &o->c, o->scene.policy);
        *place = (Said){ d, list == LIST_OF_SUMMARY };

        if (is_owner_alert(d.message, d.why) && o->alert != ALERT_ACCEPTED) {
                o->alert = ALERT_ACCEPTED;
                o->told_at = d.due_at;
        }
}

static void said_divert(Outlook *o, Delivery d)
{
        Txn then = *o->tx;
        then.now = o->scene.now;
        then.arena = o->arena;
        const Subject s = { o->c, o->scene.response, o->scene.policy, o->scene, o->arena };
        const Person *reader = txn_recipient(&then, &d);
        const WallTime at = outbox_sending_time(&then, &s, &d);
        const Addressing decision = recipient_address(&then, &s, &d, at);
        d.due_at = decision.handling == HANDLING_WAIT ? absence_back_at(o->scene.absences, reader->id, at) : at;
        if (decision.handling == HANDLING_SEND || decision.handling == HANDLING_WAIT)
                said_add(o, &s, d);
        for (size_t i = 0; i < decision.copy_count; i++) {
                decision.copies[i].due_at = outbox_sending_time(&then, &s, &decision.copies[i]);
                said_add(o, &s, decision.copies[i]);
        }
}

/* Returns the start of the owner's next absence that will move the case. */
static WallTime moving_absence_begins(const LadderScene *scene, const Case *c)
{
        WallTime at = absence_begins(scene->absences, c->owner, scene->now);
        while (case_waits_for_absent_owner(c, scene->absences, at))
                at = absence_begins(scene->absences, c->owner, absence_ends(scene->absences, c->owner, at));
        return at;
}

WallTime forecast_hand_over(const LadderScene *scene, const Case *c)
{
        WallTime at = scene->owner.person ? scene->owner.person->until : WALL_NEVER;
        if (c->state != CASE_OPEN || c->mode != MODE_LIVE)
                return at;
        const WallTime more[] = { moving_absence_begins(scene, c),
                                  c->cover.why == COVER_AWAY && scene->policy->returns
                                          ? absence_back_at(scene->absences, c->cover.of, scene->now)
                                          : WALL_NEVER };
        for (size_t i = 0; i < COUNT_OF(more); i++)
                if (wall_before(scene->now, more[i]))
                        at = wall_earlier(at, more[i]);
        return at;
}

/* Once the owner's alert has arrived, what it held goes on at once. Else when the case says. */
static WallTime next_look(const Outlook *o)
{
        if (o->c.is_held && o->alert == ALERT_ACCEPTED)
                return o->scene.now;
        WallTime next = wall_is_set(o->c.due_at) ? wall_later(o->c.due_at, o->scene.now) : WALL_NEVER;
        return o->alert == ALERT_PENDING ? wall_earlier(next, o->told_at) : next;
}

static StepList steps_make(const Said *said, size_t count, Arena *arena)
{
        const StepList steps = { arena_array(arena, Step, count), count };
        for (size_t i = 0; i < count; i++) {
                const Delivery *d = &said[i].row;
                steps.items[i] = (Step){
                        .rung = delivery_is_of_step(d) ? (uint8_t)d->rung : RUNG_NONE,
                        .occurrence = d->occurrence,
                        .why = d->why,
                        .message = d->message,
                        .recipient = d->recipient,
                        .due_at = d->due_at,
                        .is_in_summary = said[i].is_in_summary,
                };
        }
        return steps;
}

StepList forecast_make(const Txn *tx, const LadderScene *scene, const Case *c, AlertState alert, WallTime told_at, WallTime until,
                       size_t max, Arena *arena)
{
        Outlook o = { .tx = tx, .scene = *scene, .c = *c, .alert = alert, .told_at = told_at, .arena = arena };
        o.scene.holds = false;
        if (alert == ALERT_PENDING)
                o.told_at = wall_later(told_at, scene->now);
        WallTime owner_leaves_at = forecast_hand_over(scene, c);
        for (int looks = 0; looks < LOOKS_MAX && o.count < max; looks++) {
                WallTime at = next_look(&o);
                if (at.us == WALL_NEVER.us || at.us > until.us || at.us >= owner_leaves_at.us)
                        break;
                o.scene.now = at;
                if (o.alert == ALERT_PENDING && at.us == o.told_at.us)
                        o.alert = ALERT_ACCEPTED;
                CaseEvent due = ladder_due(&o.scene, &o.c, o.alert, o.told_at, arena);
                CaseOutcome outcome;
                silence_step(scene->silences, scene->roster, &o.c, &due, arena, &outcome);
                o.c = outcome.next;
                for (size_t i = 0; i < outcome.tell_count; i++)
                        said_divert(&o, outcome.tells[i]);
        }
        return steps_make(o.said, MIN_OF(o.count, max), arena);
}
