/* handover.c - a case whose owner is no longer there goes to whom the routes name today (promise S3); that of
 * somebody who is away goes to who stands in, and comes back if the policy says so. */
#include "case/delivery_key.h"
#include "config/team_channel.h"
#include "case/substitute.h"
#include "cases/actions.h"
#include "cases/events.h"
#include "cases/transfer.h"
#include "outbox/outbox.h"
#include "roster/person_label.h"
#include "store/events.h"
#include "transfer_parts.h"

bool handover_is_possible(Txn *tx, Text owner, Text away)
{
        if (session_absences(tx->session).count == 0 && !away.data)
                return owner_is_gone(tx, owner);
        const Staff staff = txn_staff(tx);
        return owner_is_gone(tx, owner) || staff_is_away(&staff, roster_party(staff.roster, owner, tx->now)) ||
               staff_is_back(&staff, roster_party(staff.roster, away, tx->now));
}

Party owner_or_successor(Txn *tx, const Subject *s, Text id)
{
        return owner_is_gone(tx, id) ? owner_successor(tx, s) : roster_party(&tx->config->roster, id, tx->now);
}

/* 1 if this person has given the case away as not theirs. */
static int has_refused(Txn *tx, const Case *c, Text id)
{
        EventRow *newest;
        const int count = store_events(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        for (int i = 0; i < count; i++) {
                if (newest[i].event.kind != EVENT_ASSIGN || !text_equal(newest[i].event.by, id) || events_is_undone(newest, i))
                        continue;
                const EventRow *before = events_last_owner(newest + i + 1, count - i - 1);
                if (before && text_equal(before->event.owner, id))
                        return 1;
        }
        return MIN_OF(count, 0);
}

/* Another route or stand-in takes the place of whoever has refused it. */
static int refuser_replace(Txn *tx, Subject *s, CaseEvent *event, Party *next)
{
        const Staff staff = txn_staff(tx);
        int r = has_refused(tx, &s->c, party_id(*next));
        if (r <= 0)
                return r;
        Party other = { 0 };
        if (owner_is_gone(tx, s->c.owner))
                r = owner_next(tx, s, &other);
        else
                other = substitute_find(&staff, s->scene.owner, COVERING_NEW_WORK, party_id(*next), tx->arena).party;
        if (party_is_somebody(other)) {
                event->choice = arena_join(tx->arena, party_id(*next), TEXT(" has already passed this case on"));
                *next = other;
        }
        return MIN_OF(r, 0);
}

int handover_resolve(Txn *tx, Subject *s, CaseEvent *event, Party *ret)
{
        const Case *c = &s->c;
        Text away = c->cover.why == COVER_AWAY ? c->cover.of : TEXT_NONE;
        *ret = (Party){ 0 };
        if (c->mode != MODE_LIVE || c->state == CASE_CLOSED ||
            !handover_is_possible(tx, c->owner, s->policy->returns ? away : TEXT_NONE))
                return 0;
        const Staff staff = txn_staff(tx);
        if (!owner_is_gone(tx, c->owner) && case_waits_for_absent_owner(c, staff.absences, tx->now))
                return 0;
        Party next = s->scene.owner, first = roster_party(staff.roster, away, tx->now);
        int r = subject_answer(tx, s);
        if (owner_is_gone(tx, c->owner)) {
                event->cover = (Cover){ COVER_LEFT, c->owner };
                event->note = arena_textf(tx->arena, TEXT_F " %s", TEXT_ARG(c->owner),
                                          person_gone_reason(staff.roster, c->owner, tx->now));
                next = owner_cover(tx, owner_successor(tx, s), event);
        } else if (c->state == CASE_OPEN && staff_is_free(&staff, first)) {
                event->cover = (Cover){ COVER_BACK, c->owner };
                event->choice = arena_join(tx->arena, away, TEXT(" is back"));
                next = first;
        } else if (c->state == CASE_OPEN) {
                next = owner_cover(tx, next, event);
                event->cover.of = party_is_somebody(first) ? away : c->owner;
        }
        if (r >= 0 && event->cover.why != COVER_BACK && !text_equal(party_id(next), c->owner))
                r = refuser_replace(tx, s, event, &next);
        if (!text_equal(party_id(next), c->owner))
                *ret = next;
        return r;
}

void handover_recheck(Txn *tx, const Case *before, const Case *after)
{
        const AbsenceList absences = session_absences(tx->session);
        if (case_waits_for_absent_owner(before, absences, tx->now) && !case_waits_for_absent_owner(after, absences, tx->now))
                txn_wake_case(tx, after->number);
}

/* Once, however many cases they had, and nothing of a customer: they do not work here any more. */
static int leaver_tell(Txn *tx, Text id)
{
        const Person *p = roster_person_last(&tx->config->roster, id, tx->now);
        if (!p || p->channel_count == 0 || person_is_team_only(tx->config, p))
                return 0;
        Delivery row = {
                .key = delivery_key_of_leaver(zone_day(p->zone, p->until)),
                .recipient = id,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_HANDED_ON,
                .due_at = hours_next_open(&p->hours, p->zone, tx->now),
        };
        return outbox_enqueue_plain(tx, &row);
}

int case_hand_over(Txn *tx, Subject *s, bool *ret_is_done)
{
        CaseEvent event = transfer_event(tx, TEXT(AUTHOR_ROSTER));
        CaseTransfer transfer = { owner_is_gone(tx, s->c.owner) ? TRANSFER_DEPARTURE : TRANSFER_ABSENCE };
        *ret_is_done = false;
        int r = handover_resolve(tx, s, &event, &transfer.to);
        if (r < 0 || !party_is_somebody(transfer.to))
                return r;
        r = transfer_choose(tx, s, &transfer, &event);
        if (r >= 0 && transfer.reason == TRANSFER_DEPARTURE)
                r = leaver_tell(tx, s->c.owner);
        if (r < 0)
                return r;

        const int32_t sequence = s->c.sequence;
        r = transfer_apply(tx, s, &transfer, &event);
        *ret_is_done = s->c.sequence != sequence && s->c.state == CASE_OPEN;
        return r;
}

void event_start_escalation(Txn *tx, Subject *s, CaseMode mode, WallTime submitted, CaseEvent *event)
{
        Routed routed;
        event->submitted_at = s->scene.submitted_at = submitted;
        event->window_ends_at = s->scene.window_ends_at =
                deadline_resumes(&s->c, event) ? s->c.window_ends_at : ladder_deadline(&s->scene, submitted);
        if (s->response) {
                route_resolve(&tx->config->routes, &tx->config->roster, s->response, s->c.severity, tx->now, tx->arena, &routed);
                s->scene.inform = routed.inform;
                s->scene.inform_count = routed.inform_count;
        }
        event_steps(event, mode == MODE_LIVE ? ladder_plan(&s->scene, tx->arena) : (StepList){ 0 });
}

int event_restart_escalation(Txn *tx, Subject *s, Party owner, WallTime submitted, CaseEvent *event)
{
        CaseTransfer transfer = { TRANSFER_RESTART, owner };
        event->submitted_at = submitted;
        const int r = transfer_choose(tx, s, &transfer, event);
        if (r < 0)
                return r;
        transfer_scene(tx, s, &transfer);
        event_start_escalation(tx, s, event->mode, submitted, event);
        return transfer_plan(tx, s, &transfer, event);
}
