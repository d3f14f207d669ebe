/* work_transfer.c - gives items of open work another assignee. The table in case/work.c says which kinds move. */
#include "case/delivery_key.h"
#include "case/follow_up.h"
#include "case/overdue.h"
#include "case/work.h"
#include "cases/actions.h"
#include "cases/events.h"
#include "cases/transfer.h"
#include "outbox/outbox.h"
#include "store/case_scan.h"
#include "store/events.h"
#include "transfer_parts.h"
#include "txn/reassignment.h"

/* Sets *ret to the event that created the item. */
static int origin_load(Store *store, Arena *arena, const Case *c, const FollowUp *f, const CaseEvent **ret)
{
        EventRow *row;
        const int count = store_events_after(store, c->number, f->number - 1, 1, arena, &row);
        if (count < 0)
                return count;
        must(count == 1);
        *ret = &row->event;
        return 0;
}

int work_is_referred_task(Store *store, Arena *arena, const Case *c, const FollowUp *f)
{
        if (work_kind_of(c, f) != WORK_COMMITMENT)
                return 0;
        const CaseEvent *origin;
        const int r = origin_load(store, arena, c, f, &origin);
        if (r < 0)
                return r;
        return origin->kind == EVENT_REFER && text_equal(origin->keeper, f->who);
}

/* ---- with the case ----------------------------------------------------------------------------------------------- */

/* Returns 1 if the assignee has the item because they have the case, 0 if not, or a negative errno. A task that was
 * referred to a member of the owning group is their own. So is one of an interim owner, when the case returns. */
static int is_former_owners(Txn *tx, const Case *c, const FollowUp *f, const CaseEvent *event)
{
        const bool is_owner = text_equal(f->who, c->owner);
        if (!is_owner && !group_has(roster_group(&tx->config->roster, c->owner), f->who))
                return 0;
        const bool returns = event->kind == EVENT_UNDO || event->cover.why == COVER_BACK;
        if (is_owner && !returns)
                return 1;
        const int is_referred = work_is_referred_task(tx->store, tx->arena, c, f);
        return is_referred < 0 ? is_referred : !is_referred;
}

/* A reply follows the case by itself, but keeps the time of its escalation. */
static void reply_retime(const Txn *tx, const Subject *s, Party next, CaseEvent *event)
{
        const FollowUp *reply = follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY);
        if (!reply || !overdue_notice_waits(reply, tx->now) || follow_up_find(event->follow_ups, reply->number))
                return;
        LadderScene theirs = s->scene;
        theirs.owner = next;
        follow_up_add(event, overdue_reassign(&theirs, *reply, party_id(next)), tx->arena);
}

int work_move_with_case(Txn *tx, const Subject *s, CaseEvent *event)
{
        const Case *c = &s->c;
        const Party next = roster_party(&tx->config->roster, event->owner, tx->now);
        if (!party_is_somebody(next))
                return 0;

        reply_retime(tx, s, next, event);
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                const WorkKind kind = work_kind_of(c, f);
                const TransferRule rule = work_rules(kind)->if_transferred;
                const bool may_change = rule == TRANSFER_RULE_MOVE || rule == TRANSFER_RULE_END;
                if (!may_change || follow_up_find(event->follow_ups, f->number))
                        continue;
                const int is_affected = is_former_owners(tx, c, f, event);
                if (is_affected < 0)
                        return is_affected;

                if (is_affected && rule == TRANSFER_RULE_END && !text_equal(f->who, event->owner))
                        follow_up_end(f, tx->arena, event);
                else if (is_affected && rule == TRANSFER_RULE_MOVE && !follow_up_is_open(c, f))
                        follow_up_add(event, follow_up_reassigned(*f, party_id(next)), tx->arena); /* no announcement */
                else if (is_affected && rule == TRANSFER_RULE_MOVE)
                        follow_up_move(&s->scene, f, next, tx->arena, event);
                else if (f->kind == FOLLOW_UP_CALL) /* case_step() drops a call that the event does not list. */
                        follow_up_add(event, *f, tx->arena);
        }
        return 0;
}

void reply_announce(const Txn *tx, const Subject *s, CaseEvent *event)
{
        const FollowUp *reply = follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY);
        const Party next = roster_party(&tx->config->roster, event->owner, tx->now);
        if (!reply || !party_is_somebody(next) || text_equal(event->owner, s->c.owner))
                return;
        if (!text_equal(reply->who, event->owner) && !follow_up_find(event->follow_ups, reply->number))
                follow_up_move(&s->scene, reply, next, tx->arena, event);
}

/* ---- without the case -------------------------------------------------------------------------------------------- */

/* Prepares the event that moves items and leaves the owner as it is. Like any EVENT_DUE, it also sends what is due. */
static int work_event_make(Txn *tx, const Subject *s, Text author, CaseEvent *ret)
{
        AlertState alert;
        WallTime told_at;
        const int r = case_alert_state(tx, &s->c, &alert, &told_at);
        if (r < 0)
                return r;
        *ret = ladder_due(&s->scene, &s->c, alert, told_at, tx->arena);
        ret->by = author;
        return 0;
}

static void item_move(const Txn *tx, const Subject *s, const FollowUp *f, Party next, CaseEvent *event)
{
        const FollowUp *latest = follow_up_find(event->follow_ups, f->number) ?: f;
        follow_up_move(&s->scene, latest, next, tx->arena, event);
}

/* Queues the message for the party's members, in their working hours, with the subject's note. */
static int party_notify(Txn *tx, Subject *s, Party party, Delivery row)
{
        LadderScene theirs = s->scene;
        theirs.owner = party;
        const StepList readers = ladder_tell_owner(&theirs, row.message, tx->arena);
        row.case_number = s->c.number;
        row.epoch = s->c.epoch;
        row.key = delivery_key_of_event(row.sequence, 0);
        for (size_t i = 0; i < readers.count; i++) {
                row.recipient = readers.items[i].recipient;
                row.due_at = readers.items[i].due_at;
                const int r = outbox_enqueue(tx, s, &s->c, &row);
                if (r < 0)
                        return r;
        }
        return 0;
}

/* ---- leavers ----------------------------------------------------------------------------------------------------- */

static bool is_leavers_item(const Txn *tx, const Case *c, const FollowUp *f)
{
        return !work_rules(work_kind_of(c, f))->is_owners && follow_up_is_open(c, f) && owner_is_gone(tx, f->who);
}

/* Returns the nearest superior of whoever asked, or of the owner if the asker is not on the roster. */
static Party next_manager(Txn *tx, const Subject *s, Text asker)
{
        const Roster *roster = &tx->config->roster;
        const Party known = roster_party(roster, asker, tx->now);
        const Party below = party_is_somebody(known) ? known : s->scene.owner;
        const Text superiors[] = { roster_manager(roster, below, tx->now), roster_director(roster, below, tx->now) };
        for (size_t i = 0; i < COUNT_OF(superiors); i++)
                if (!owner_is_gone(tx, superiors[i]) && !text_equal(superiors[i], asker))
                        return roster_party(roster, superiors[i], tx->now);
        return txn_catch_all(tx);
}

static void departure_record(const Txn *tx, const FollowUp *f, Party next, CaseEvent *event)
{
        event->cover = (Cover){ COVER_LEFT, f->who };
        event->note = arena_join(tx->arena, party_id(next), TEXT(" takes over from "), f->who);
}

/* The next manager gets the original request under its own key, as if it had been forwarded. So a request that was still
 * waiting to be sent arrives only once. */
static int request_pass_on(Txn *tx, Subject *s, const FollowUp *f, CaseEvent *event)
{
        const CaseEvent *request;
        const int r = origin_load(tx->store, tx->arena, &s->c, f, &request);
        if (r < 0)
                return r;
        const Party next = next_manager(tx, s, request->by);
        if (owner_is_gone(tx, party_id(next)))
                return 0;
        follow_up_add(event, follow_up_reassigned(*f, party_id(next)), tx->arena);
        departure_record(tx, f, next, event);

        Subject about = *s;
        subject_say(&about, PHRASE("%who% asked for help: %what%"), request->by, request->note);
        const Delivery row = {
                .sequence = f->number, .why = RECIPIENT_MANAGER, .message = MESSAGE_HELP_NEEDED, .instead_of = f->who
        };
        return party_notify(tx, &about, next, row);
}

static int leavers_item_move(Txn *tx, Subject *s, const FollowUp *f, CaseEvent *event)
{
        if (work_rules(work_kind_of(&s->c, f))->if_left == DEPARTURE_RULE_MANAGER)
                return request_pass_on(tx, s, f, event);
        const Party next = owner_or_successor(tx, s, s->c.owner);
        if (owner_is_gone(tx, party_id(next)))
                return 0;
        item_move(tx, s, f, next, event);
        departure_record(tx, f, next, event);
        return 0;
}

static int leavers_items_move(Txn *tx, Subject *s)
{
        CaseEvent event;
        int r = work_event_make(tx, s, TEXT(AUTHOR_ROSTER), &event);
        if (r < 0)
                return r;

        for (size_t i = 0; i < s->c.follow_ups.count; i++) {
                const FollowUp *f = &s->c.follow_ups.items[i];
                if (!is_leavers_item(tx, &s->c, f))
                        continue;
                r = leavers_item_move(tx, s, f, &event);
                if (r < 0)
                        return r;
        }
        if (event.cover.why != COVER_LEFT) /* Not even the catch-all is there. */
                return 0;
        CaseOutcome outcome;
        return case_apply(tx, s, &event, &outcome);
}

int leavers_work_transfer(Txn *tx, const Case *listed)
{
        bool has_leavers_item = false;
        for (size_t i = 0; i < listed->follow_ups.count; i++)
                has_leavers_item |= is_leavers_item(tx, listed, &listed->follow_ups.items[i]);
        if (!has_leavers_item)
                return 0;

        Subject s;
        int r = subject_load(tx, listed->number, true, &s);
        if (r < 0)
                return r;
        r = leavers_items_move(tx, &s);
        subject_done(&s);
        return r;
}

int leavers_work_transfer_all(Txn *tx)
{
        Case *cases = NULL;
        const int count = store_work_with_follow_ups(tx->store, tx->arena, &cases);
        for (int i = 0; i < count; i++) {
                const int r = leavers_work_transfer(tx, &cases[i]);
                if (r < 0)
                        return r;
        }
        return MIN_OF(count, 0);
}

int leavers_work_preview(Txn *tx, const Case *listed, const FollowUp *f, Party *ret)
{
        *ret = (Party){ 0 };
        if (!is_leavers_item(tx, listed, f))
                return 0;

        Subject s;
        const int r = subject_load(tx, listed->number, true, &s);
        if (r < 0)
                return r;
        *ret = owner_or_successor(tx, &s, listed->owner);
        subject_done(&s);
        return 0;
}

/* ---- in bulk ----------------------------------------------------------------------------------------------------- */

bool work_is_reassignable(const Case *c, const FollowUp *f, Text from)
{
        const TransferRule rule = work_rules(work_kind_of(c, f))->if_transferred;
        const bool moves = rule == TRANSFER_RULE_MOVE || rule == TRANSFER_RULE_FOLLOW;
        return moves && text_equal(f->who, from) && follow_up_is_open(c, f);
}

/* Somebody who is away is not notified, because their substitute would get the note. */
static int former_assignee_notify(Txn *tx, Subject *s, const FollowUp *f, Party next, Text author)
{
        static const char *const WORDS[WORK_KIND_MAX] = {
                [WORK_APPOINTMENT] = PHRASE("%who% has taken over your appointment %when%."),
                [WORK_COMMITMENT] = PHRASE("%who% has taken over your commitment: %what%"),
                [WORK_REPLY] = PHRASE("%who% will answer the customer's message."),
        };
        const Person *former = roster_person(&tx->config->roster, f->who, tx->now);
        if (!former || text_equal(former->id, author) || absence_at(s->scene.absences, former->id, tx->now))
                return 0;
        subject_say(s, WORDS[work_kind_of(&s->c, f)], party_id(next), f->what);
        s->when = f->due_at;
        const Delivery row = { .sequence = s->c.sequence, .why = RECIPIENT_PERSON, .message = MESSAGE_NOTE };
        return party_notify(tx, s, (Party){ former }, row);
}

int work_reassign(Txn *tx, Subject *s, Act *act)
{
        const FollowUp *f = follow_up_find(s->c.follow_ups, (int32_t)act->event);
        const Party next = roster_party(&tx->config->roster, act->to, tx->now);
        if (!party_is_somebody(next))
                return act_refuse_stranger(tx, act, act->to);
        if (!f || !work_is_reassignable(&s->c, f, act->from)) { /* It has ended or moved since it was selected. */
                act->is_done = act->is_repeated = true;
                return 0;
        }

        CaseEvent event;
        int r = work_event_make(tx, s, act->by, &event);
        if (r < 0)
                return r;
        event.choice = TEXT(CHOICE_BULK);
        event.note = act->note;
        item_move(tx, s, f, next, &event);

        CaseOutcome outcome;
        r = case_apply(tx, s, &event, &outcome);
        if (r < 0)
                return r;
        act->is_done = true;
        return former_assignee_notify(tx, s, f, next, act->by);
}
