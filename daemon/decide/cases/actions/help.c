/* help.c - handles requests for help, and notes. A request stays in the helper's queue until they answer, and the
 * answer is passed to whoever asked. The owner is also notified of other people's notes. */
#include "case/delivery_key.h"
#include "case/follow_up.h"
#include "case/substitute.h"
#include "case/work.h"
#include "cases/actions.h"
#include "store/events.h"
#include "store/outbox.h"
#include "text/phrase.h"
#include "txn/history.h"

/* Returns the ID of the person or group whom these notifications ask for help. */
static Text helper_id(const LadderScene *scene, StepList tells)
{
        const Step *first = &tells.items[0];
        const Text named = first->why == RECIPIENT_MANAGER    ? party_manager(scene->owner)
                           : first->why == RECIPIENT_DIRECTOR ? party_director(scene->owner)
                                                              : party_id(scene->catch_all);
        const Text id = roster_canonical_id(scene->roster, named);
        return roster_group(scene->roster, id) ? id : first->recipient;
}

/* Returns whether the request would come back to whoever makes it, as the helper or as their substitute. */
static bool request_would_return(Txn *tx, const Subject *s, StepList tells, Text asker)
{
        if (text_equal(tells.items[0].recipient, asker))
                return true;
        const FollowUp request = { .kind = FOLLOW_UP_HELP, .who = helper_id(&s->scene, tells), .due_at = tx->now };
        const Staff staff = txn_staff(tx);
        return text_equal(party_id(work_of(&s->c, &request, &staff, tx->arena).acting), asker);
}

/* Prepares a request for help to the owner's manager. If that manager or their substitute is the one who asks, the
 * request goes to the manager's superior. */
int resolve_escalate(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        if (text_trim(act->note).len == 0)
                return act_refuse(tx->batch, act, "a reason is required: say what the manager can help with");
        if (case_mode_tells_nobody(s->c.mode))
                return act_refuse(tx->batch, act, "this is a shadow case, so nobody is notified");
        LadderScene scene = s->scene;
        event->tells = ladder_tell_above(&scene, MESSAGE_HELP_NEEDED, tx->arena);
        if (event->tells.count > 0 && request_would_return(tx, s, event->tells, act->by)) {
                scene.owner = roster_party(scene.roster, event->tells.items[0].recipient, tx->now);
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

int help_may_answer(Txn *tx, const Case *c, const FollowUp *request, Text asker, Text person)
{
        if (text_equal(person, asker))
                return 0;
        const Staff staff = txn_staff(tx);
        const Work work = work_of(c, request, &staff, tx->arena);
        if (work_belongs_to(&work, person) || roster_is_under(staff.roster, asker, person, tx->now))
                return 1;
        return history_help_was_asked_of(tx, c, request, person);
}

/* Returns 1 if the event answers the request for help, 0 if not, or a negative errno. A reassignment does so only if
 * it is by the helper or their substitute. Of the administrator's actions only notes count, because a system may
 * record calls under that name. */
static int event_answers_help_request(Txn *tx, const Case *c, const FollowUp *request, Text asker,
                                      const CaseEvent *event)
{
        if (text_is(event->by, AUTHOR_ADMINISTRATOR))
                return event->kind == EVENT_NOTE;
        if (event->kind == EVENT_ASSIGN) {
                const Staff staff = txn_staff(tx);
                const Work work = work_of(c, request, &staff, tx->arena);
                return !text_equal(event->by, asker) && work_belongs_to(&work, event->by);
        }
        return help_may_answer(tx, c, request, asker, event->by);
}

/* Adds a notification with the answer for whoever asked, and returns its recipient, or absent. If the asker is away,
 * the owner is notified instead, since the case may have moved. */
static Text asker_notification_add(Txn *tx, Subject *s, Text asker, CaseEvent *event)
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
                const int answers =
                        count > 0 ? event_answers_help_request(tx, &s->c, f, request->event.by, event) : count;
                if (answers < 0)
                        return answers;
                if (answers > 0) {
                        follow_up_end(f, tx->arena, event);
                        act->passed_to =
                                arena_text(tx->batch->arena, asker_notification_add(tx, s, request->event.by, event));
                }
        }
        return 0;
}
