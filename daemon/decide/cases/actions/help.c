/* help.c - a request for help stays with whoever was asked until they answer, and the answer reaches whoever asked. The owner
 * is notified of other people's notes, too. */
#include "case/follow_up.h"
#include "cases/actions.h"
#include "store/events.h"
#include "text/phrase.h"

/* The person or group that these notifications ask. */
static Text helper_id(const LadderScene *scene, StepList tells)
{
        const Step *first = &tells.items[0];
        const Text named = first->why == RECIPIENT_MANAGER    ? party_manager(scene->owner)
                           : first->why == RECIPIENT_DIRECTOR ? party_director(scene->owner)
                                                              : party_id(scene->catch_all);
        const Text id = roster_canonical_id(scene->roster, named);
        return roster_group(scene->roster, id) ? id : first->recipient;
}

/* Who asks is not whom they ask: a manager's request goes to who is above them. */
int resolve_escalate(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        if (text_trim(act->note).len == 0)
                return act_refuse(tx->batch, act, "it takes a reason: what they can help with");
        if (case_mode_tells_nobody(s->c.mode))
                return act_refuse(tx->batch, act, "it is a shadow case: nobody is told of it");
        LadderScene scene = s->scene;
        event->tells = ladder_tell_above(&scene, MESSAGE_HELP_NEEDED, tx->arena);
        if (event->tells.count > 0 && text_equal(event->tells.items[0].recipient, act->by)) {
                scene.owner = roster_party(scene.roster, act->by, tx->now);
                event->tells = ladder_tell_above(&scene, MESSAGE_HELP_NEEDED, tx->arena);
        }
        if (event->tells.count == 0)
                return act_refuse(tx->batch, act, PHRASE("there is no manager to ask for help"));

        const FollowUp request = { s->c.sequence + 1, FOLLOW_UP_HELP, helper_id(&scene, event->tells),
                                   .due_at = tx->now };
        for (size_t i = 0; i < s->c.follow_ups.count; i++) {
                const FollowUp *f = &s->c.follow_ups.items[i];
                if (f->kind == FOLLOW_UP_HELP && text_equal(f->who, request.who))
                        follow_up_end(f, tx->arena, event);
        }
        follow_up_add(event, request, tx->arena);
        subject_say(s, PHRASE("%who% asked for help: %what%"), act->by, act->note);
        return 0;
}

int resolve_note(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        if (!case_mode_tells_nobody(s->c.mode) && !owner_is_gone(tx, s->c.owner))
                event->tells = steps_without(ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena), act->by);
        subject_say(s, PHRASE("%who% wrote: %what%"), act->by, text_trim(act->note));
        return 0;
}

/* Whoever was asked, their stand-in, or somebody else above the asker. An administrator's note is an answer, but a system
 * that records calls as the administrator answers nothing. */
static bool is_answer(Txn *tx, const FollowUp *request, Text asker, const CaseEvent *event)
{
        const Staff staff = txn_staff(tx);
        Party helper = roster_party(staff.roster, request->who, tx->now);
        if (text_is(event->by, "administrator"))
                return event->kind == EVENT_NOTE || event->kind == EVENT_ASSIGN;
        if (text_equal(event->by, asker))
                return false;
        if (text_equal(event->by, request->who) || group_has(helper.group, event->by) ||
            roster_is_under(staff.roster, asker, event->by, tx->now))
                return true;
        if (!party_is_somebody(helper))
                helper = staff.catch_all;
        else if (staff_is_away(&staff, helper))
                helper = staff_stand_in(&staff, helper, asker, tx->arena).party;
        return party_is_somebody(helper) &&
               (text_equal(party_id(helper), event->by) || group_has(helper.group, event->by));
}

/* If the asker is away, the owner gets the answer: the case may have moved, and a stand-in may be who answers.
 * Returns who is notified, if anybody is. */
static Text asker_notify(Txn *tx, Subject *s, Text asker, CaseEvent *event)
{
        if (absence_at(s->scene.absences, asker, tx->now))
                asker = s->c.owner;
        if (text_equal(asker, event->by))
                return TEXT_NONE;
        for (size_t i = 0; i < event->tells.count; i++)
                if (text_equal(event->tells.items[i].recipient, asker))
                        return asker;
        LadderScene theirs = s->scene;
        theirs.owner = roster_party(theirs.roster, asker, tx->now);
        StepList tells = theirs.owner.person ? ladder_tell_owner(&theirs, MESSAGE_NOTE, tx->arena) : (StepList){ 0 };
        s->asker_role = text_equal(asker, s->c.owner) ? RECIPIENT_OWNER : RECIPIENT_PERSON;
        for (size_t i = 0; i < tells.count; i++)
                tells.items[i].why = s->asker_role;
        steps_append(&event->tells, tells, tx->arena);
        s->answer = text_trim(event->note);
        s->answered_by = event->by;
        return tells.count > 0 ? tells.items[0].recipient : TEXT_NONE;
}

int help_answer(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const bool can_answer =
                event->kind != EVENT_UNDO && event->kind != EVENT_ESCALATE && event->kind != EVENT_CORRECT;
        for (size_t i = 0; i < s->c.follow_ups.count && can_answer; i++) {
                const FollowUp *f = &s->c.follow_ups.items[i];
                EventRow *request;
                const int count = f->kind == FOLLOW_UP_HELP ? store_events_after(tx->store, s->c.number, f->number - 1,
                                                                                 1, tx->arena, &request)
                                                            : 0;
                if (count < 0)
                        return count;
                if (count > 0 && is_answer(tx, f, request->event.by, event)) {
                        follow_up_end(f, tx->arena, event);
                        act->passed_to = arena_text(tx->batch->arena, asker_notify(tx, s, request->event.by, event));
                }
        }
        return 0;
}
