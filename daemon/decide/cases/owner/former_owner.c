/* former_owner.c - tells a person that their case, or one that would have been theirs, has gone to somebody else. The
 * notice waits until they are at work, and is sent whatever has become of the case by then, unless it is theirs
 * again. */
#include "case/delivery_key.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "store/events.h"
#include "store/outbox.h"
#include "transfer_parts.h"

static WallTime next_at_work(const LadderScene *scene, const Person *p)
{
        const WallTime start = ladder_next_at_work(scene, (Party){ p }, scene->now);
        return absence_back_at(scene->absences, p->id, start);
}

static bool is_paged_first(const Txn *tx, const Person *p)
{
        const Channel *first = outbox_first_channel(tx, &(Delivery){ .recipient = p->id, .message = MESSAGE_CLAIMED });
        return first && first->driver->has_incidents;
}

/* Makes the notice wait for its recipient and outlast further events. Returns false if it is not to be sent. A pager
 * gets no such notice, because it would acknowledge whichever incident the case has by then. */
static bool notice_make_lasting(const Txn *tx, const LadderScene *scene, const Case *c, Step *notice)
{
        const Person *p = roster_person(&tx->config->roster, notice->recipient, tx->now);
        notice->occurrence = OCCURRENCE_FORMER_OWNER;
        notice->due_at = next_at_work(scene, p);
        const Delivery probe = { .key = delivery_key_of_event(c->sequence + 1, notice->occurrence),
                                 .recipient = p->id,
                                 .message = MESSAGE_CLAIMED };
        return !is_paged_first(tx, p) || outbox_first_channel(tx, &probe);
}

/* If the events cannot be read, a needless notice is better than a missing one. */
static bool knows_case(const Txn *tx, const Case *c, Text person)
{
        if (!case_is_unknown_to(c, person))
                return true;
        EventRow *acts;
        const int count = store_acts(tx->store, c->number, PAGE_ALL, tx->arena, &acts);
        for (int i = 0; i < count; i++)
                if (text_equal(acts[i].event.by, person))
                        return true;
        return count < 0;
}

static bool notice_prepare(const Txn *tx, const LadderScene *scene, const Case *c, Step *notice)
{
        if (!knows_case(tx, c, notice->recipient))
                return false;
        const Person *p = roster_person(&tx->config->roster, notice->recipient, tx->now);
        const bool is_at_work = !absence_at(session_absences(tx->session), p->id, tx->now);
        if (c->state == CASE_OPEN && (c->owner_is_group || (is_at_work && is_paged_first(tx, p))))
                return true; /* It remains ordinary news, which a contact makes obsolete. */
        return notice_make_lasting(tx, scene, c, notice);
}

void former_owner_notify(const Txn *tx, const Subject *s, CaseEvent *event)
{
        const Case *c = &s->c;
        const bool has_work = c->mode == MODE_LIVE && (c->state == CASE_OPEN || c->state == CASE_CONTACTED);
        if (!has_work || !event->owner.data || text_equal(event->owner, c->owner))
                return;

        LadderScene former = s->scene;
        former.owner = roster_party(former.roster, c->owner, tx->now);
        StepList notices = steps_without(ladder_tell_owner(&former, MESSAGE_CLAIMED, tx->arena), event->owner);
        /* The event's author knows of the change, unless their own absence has caused it. */
        if (!text_equal(event->cover.of, event->by))
                notices = steps_without(notices, event->by);
        for (size_t i = 0; i < notices.count; i++)
                if (notice_prepare(tx, &former, c, &notices.items[i]))
                        steps_append(&event->tells, (StepList){ &notices.items[i], 1 }, tx->arena);
}

/* A group that leaves its cases to whoever claims one has no usual owner. */
void usual_owner_notify(const Txn *tx, const Subject *s, CaseEvent *event)
{
        if (event->cover.why != COVER_DUTY || event->kind == EVENT_UNDO || !event->owner.data)
                return;
        LadderScene usual = s->scene;
        usual.owner = (Party){ .person = roster_person(usual.roster, event->cover.of, tx->now) };
        StepList notices = steps_without(ladder_tell_owner(&usual, MESSAGE_CLAIMED, tx->arena), event->by);
        for (size_t i = 0; i < event->tells.count; i++)
                if (event->tells.items[i].message == MESSAGE_CLAIMED)
                        notices = steps_without(notices, event->tells.items[i].recipient);
        if (notices.count == 0 || !knows_case(tx, &s->c, notices.items[0].recipient))
                return;
        if (notice_make_lasting(tx, &usual, &s->c, notices.items))
                steps_append(&event->tells, notices, tx->arena);
}

int former_owner_notices_reschedule(Txn *tx)
{
        Delivery *rows;
        const int count = store_former_owner_notices_waiting(tx->store, tx->now, tx->arena, &rows);
        if (count < 0)
                return count;
        const LadderScene scene = { .absences = session_absences(tx->session), .now = tx->now };
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                const Person *reader = txn_recipient(tx, row);
                const WallTime at = reader ? next_at_work(&scene, reader) : tx->now;
                if (at.us == row->due_at.us)
                        continue;
                const int r = store_delivery_reschedule(tx->store, row->row, at);
                if (r < 0)
                        return r;
                channels_expect(tx->channels, row->channel, at);
        }
        return 0;
}
