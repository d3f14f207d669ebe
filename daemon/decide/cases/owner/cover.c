/* cover.c - hands appointments and commitments over. They move with their case. If their assignee is away and the
 * case does not move, they stay with the assignee, and the delegate is notified of them. */
#include "case/delivery_key.h"
#include "case/follow_up.h"
#include "case/substitute.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "outbox/outbox.h"
#include "store/case_scan.h"
#include "store/cases.h"
#include "store/events.h"

/* Sets *ret to the event that created the follow-up, if the customer expects it: an appointment, a commitment or a
 * reply. For any other follow-up, *ret is NULL. */
static int customer_facing_follow_up_origin_find(Txn *tx, const Case *c, const FollowUp *f, const CaseEvent **ret)
{
        EventRow *row = NULL;
        const int count = f->kind != FOLLOW_UP_CALL && f->kind != FOLLOW_UP_COMMITMENT && f->kind != FOLLOW_UP_REPLY
                                  ? 0
                                  : store_events_after(tx->store, c->number, f->number - 1, 1, tx->arena, &row);
        *ret = count > 0 && row->event.kind != EVENT_PLAN ? &row->event : NULL;
        return MIN_OF(count, 0);
}

/* Returns whether the follow-up moves to the case's new owner. A task that was referred to the interim owner stays
 * with them when the case returns. */
static bool follow_up_moves_with_case(const Txn *tx, const Case *c, const FollowUp *f, const CaseEvent *origin,
                                      const CaseEvent *event)
{
        const bool returns = event->kind == EVENT_UNDO || event->cover.why == COVER_BACK;
        if (origin->kind == EVENT_REFER && returns && text_equal(origin->keeper, f->who))
                return false;
        return text_equal(f->who, c->owner) ||
               (origin->kind != EVENT_REFER && group_has(roster_group(&tx->config->roster, c->owner), f->who));
}

int follow_ups_hand_over(Txn *tx, const Subject *s, CaseEvent *event)
{
        const Case *c = &s->c;
        const Party heir = roster_party(&tx->config->roster, event->owner, tx->now);
        for (size_t i = 0; i < c->follow_ups.count && party_is_somebody(heir); i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                const CaseEvent *origin = NULL;
                const int r = follow_up_find(event->follow_ups, f->number)
                                      ? 0
                                      : customer_facing_follow_up_origin_find(tx, c, f, &origin);
                if (r < 0)
                        return r;
                if (origin && f->kind != FOLLOW_UP_REPLY && follow_up_moves_with_case(tx, c, f, origin, event))
                        follow_up_move(&s->scene, f, heir, tx->arena, event);
                /* Keep the call: a hand-over drops those that its event does not list. */
                else if (origin && f->kind == FOLLOW_UP_CALL)
                        follow_up_add(event, *f, tx->arena);
        }
        return 0;
}

/* Notifies the delegate of a follow-up that falls due while its assignee is away. The delivery's key holds the first
 * day of the absence, so each delegate is notified once, however often this runs. */
static int delegate_notify(Txn *tx, const Staff *staff, int64_t number, const FollowUp *f)
{
        const Absence *absence = absence_at(staff->absences, f->who, tx->now);
        const Party keeper = roster_party(staff->roster, f->who, tx->now);
        if (!absence || !keeper.person || !wall_before(f->due_at, absence_back_at(staff->absences, f->who, tx->now)))
                return 0;
        Subject s;
        const CaseEvent *origin = NULL;
        int r = customer_facing_follow_up_origin_find(tx, &(Case){ .number = number }, f, &origin);
        if (r < 0 || !origin || (r = subject_load(tx, number, false, &s)) < 0)
                return r;
        const Party substitute = substitute_find(staff, keeper, COVERING_CURRENT_WORK, TEXT_NONE, tx->arena).party;
        const LadderScene scene = { .roster = staff->roster, .owner = substitute, .now = tx->now };
        StepList readers = ladder_tell_owner(&scene, follow_up_message(f), tx->arena);
        if (f->kind == FOLLOW_UP_COMMITMENT && f->asked > 1) /* The manager's daily list has it already. */
                readers = steps_without(readers, party_manager(keeper));
        for (size_t i = 0; i < readers.count && r >= 0; i++) {
                Delivery row = {
                        .case_number = number,
                        .epoch = s.c.epoch,
                        .key = delivery_key_of_delegate_notice(zone_day(keeper.person->zone, absence->from), f),
                        .sequence = s.c.sequence,
                        .recipient = readers.items[i].recipient,
                        .why = RECIPIENT_PERSON,
                        .message = readers.items[i].message,
                        .due_at = readers.items[i].due_at,
                        .instead_of = f->who,
                };
                r = outbox_enqueue(tx, &s, &s.c, &row);
        }
        subject_done(&s);
        return r;
}

static bool follow_up_is_orphaned(const Txn *tx, const FollowUp *f)
{
        return (f->kind == FOLLOW_UP_COMMITMENT || f->kind == FOLLOW_UP_REPLY || f->is_appointment) &&
               owner_is_gone(tx, f->who);
}

int follow_ups_heir(Txn *tx, const Case *c, Party *ret)
{
        Subject s;
        bool has_orphan = false;
        *ret = (Party){ 0 };
        for (size_t i = 0; i < c->follow_ups.count; i++)
                has_orphan |= follow_up_is_orphaned(tx, &c->follow_ups.items[i]);
        const int r = has_orphan ? subject_load(tx, c->number, true, &s) : 0;
        if (r < 0 || !has_orphan)
                return r;
        *ret = owner_is_gone(tx, c->owner) ? owner_successor(tx, &s)
                                           : roster_party(&tx->config->roster, c->owner, tx->now);
        subject_done(&s);
        return 0;
}

/* Reassigns the follow-ups of people who have left, where these did not move with a case: in a closed case, or in
 * somebody else's. */
static int leavers_follow_ups_reassign(Txn *tx, const Case *listed)
{
        Subject s;
        Party heir;
        AlertState alert;
        WallTime told_at;
        CaseOutcome outcome;
        int r = follow_ups_heir(tx, listed, &heir);
        if (r < 0 || !party_is_somebody(heir) || (r = subject_load(tx, listed->number, false, &s)) < 0)
                return r;
        r = case_alert_state(tx, &s.c, &alert, &told_at);
        CaseEvent event = ladder_due(&s.scene, &s.c, alert, told_at, tx->arena);
        event.by = TEXT(AUTHOR_ROSTER);
        for (size_t i = 0; i < s.c.follow_ups.count; i++) {
                const FollowUp *f = &s.c.follow_ups.items[i];
                if (!follow_up_is_orphaned(tx, f))
                        continue;
                event.cover = (Cover){ COVER_LEFT, f->who };
                event.note = arena_join(tx->arena, party_id(heir), TEXT(" takes over from "), f->who);
                follow_up_move(&s.scene, follow_up_find(event.follow_ups, f->number) ?: f, heir, tx->arena, &event);
        }
        if (r >= 0)
                r = case_apply(tx, &s, &event, &outcome);
        subject_done(&s);
        return r;
}

int follow_ups_cover(Txn *tx)
{
        const Staff staff = txn_staff(tx);
        Case *cases = NULL;
        const int count = store_work_with_follow_ups(tx->store, tx->arena, &cases);
        if (count < 0)
                return count;
        int r = 0;
        for (int i = 0; i < count; i++) {
                r = leavers_follow_ups_reassign(tx, &cases[i]);
                if (r < 0)
                        return r;
                for (size_t j = 0; j < cases[i].follow_ups.count; j++) {
                        r = delegate_notify(tx, &staff, cases[i].number, &cases[i].follow_ups.items[j]);
                        if (r < 0)
                                return r;
                }
        }
        return r;
}
