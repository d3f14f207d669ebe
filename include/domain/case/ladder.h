/* ladder.h - who is told when: a policy's rungs resolved to steps for this owner, these people, these working hours.
 * Pure; called before case_step(), which stores what is found here with the event.
 *
 * Times count from `submitted`. "working" times are the owner's. A message waits for its reader's working hours unless
 * the rung says `at = "any time"`; a channel (a room, a system) is always awake. Where a rung's recipient would be the
 * owner again or nobody, the next above takes it: manager, director, then the catch-all. */
#pragma once

#include "case/shift.h"
#include "case/silence.h"
#include "roster/absence.h"

typedef struct LadderScene {
        const Policy *policy;
        const Roster *roster;
        SilenceList silences;
        AbsenceList absences;
        Party owner;
        DutyShift shift, new_shift; /* the case's, and the one that the event being planned brings */
        Party catch_all;
        const Text *inform; /* the route's list */
        size_t inform_count;
        Response *response; /* for recipients that a field or the territory names; may be NULL */
        WallTime submitted_at;
        WallTime window_ends_at;
        WallTime now;
        bool holds; /* `now` is in doubt: what is overdue by it, alerts aside, keeps its time */
} LadderScene;

/* The party's working hours, with their shift of duty in this case. Use these for all that concerns one case. */
Hours ladder_hours(const LadderScene *scene, Party party);
WallTime ladder_next_at_work(const LadderScene *scene, Party party, WallTime t); /* t itself, if they are at work then */
Span ladder_working_time(const LadderScene *scene, Party party, WallTime from, WallTime until);

/* The whole ladder, for a case that opens or opens again. People whom the route informs get the first alert, unless a
 * step names them. */
StepList ladder_plan(const LadderScene *scene, Arena *arena);

/* Whom `tell = "territory"` means now; nobody if the response has no row, or its owner has left. */
Party ladder_territory_owner(const LadderScene *scene);

/* The waiting steps for another owner: who was told stays told, what waited goes to the new owner and their manager.
 * with_alert: the new owner is told at once (assign); otherwise they know already (claim). */
StepList ladder_retarget(const LadderScene *scene, const Case *c, bool with_alert, Arena *arena);

/* ladder_retarget() with an alert. If all reminders were sent to the former owner, the last is repeated after least_notice,
 * for the new owner and for superiors to whom the case is new. */
StepList ladder_hand_over(const LadderScene *scene, const Case *c, Arena *arena);

/* Something that others hear of the owner, and so not before the owner had least_notice. */
bool step_is_about_the_owner(const Step *s);

/* When an attempt's pause ends: the policy's delay in the owner's hours, from now. */
WallTime ladder_pause_end(const LadderScene *scene);

/* A pause may end after the deadline, so one retry is due before it, in working hours. Returns its time after an attempt
 * at tried_at. Unset: the retry is due when the pause ends. */
WallTime ladder_early_retry_time(const LadderScene *scene, const Case *c, WallTime tried_at);

/* Adds the owner's reminder of such a retry to the steps, unless retry_at is unset or has come. A planned call or an
 * appointment takes its place. */
void ladder_add_retry_reminder(const LadderScene *scene, const Case *c, WallTime retry_at, StepList *steps, Arena *arena);

/* May a customer be kept waiting for an appointment until then? */
bool ladder_allows_appointment(const LadderScene *scene, WallTime at);

/* The waiting steps, none before `until`. The reminder of an earlier retry ends. */
StepList ladder_pause(const LadderScene *scene, const Case *c, WallTime until, Arena *arena);

/* Likewise, but only the owner's reminders wait. */
StepList ladder_hold_reminders(const LadderScene *scene, const Case *c, WallTime until, Arena *arena);

/* The waiting steps as they stand now that the fate of the owner's alert is known: nobody hears of it before the owner
 * had the accepted alert for least_notice. Repeating steps that are due get the time of their next occurrence. */
StepList ladder_refit(const LadderScene *scene, const Case *c, AlertState alert, WallTime told_at, Arena *arena);

/* L3: notifies the recipients of the next escalation step that the owner's alert was not delivered, unless that step
 * reaches them as early. The step itself stays. A notice's occurrence is the index of the step. */
StepList ladder_tell_alert_failed(const LadderScene *scene, StepList waiting, Arena *arena);

/* The clock looks at an open case: the event with the steps as they stand now. */
CaseEvent ladder_due(const LadderScene *scene, const Case *c, AlertState alert, WallTime told_at, Arena *arena);

/* Makes an event of ladder_due() remind the owner that the next attempt is due now. "Overdue" and the escalation wait for
 * least_notice, unless the case has had more attempts than may pause it. ladder_due() does this itself when a pause ends. */
void ladder_remind_of_retry(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *due);

/* The owner, or the members of the owning group, told `message` in their own working hours. */
StepList ladder_tell_owner(const LadderScene *scene, Message message, Arena *arena);

/* Likewise, but at any time if the policy's alert goes at any time: the customer has spoken, and a deadline runs. */
StepList ladder_alert_owner(const LadderScene *scene, Message message, Arena *arena);

/* The owner, or the members of the owning group: another unhappy answer has joined. At most once an hour, but at once
 * if it is a more severe one. */
StepList ladder_tell_news(const LadderScene *scene, const Case *c, Severity severity, Arena *arena);

/* "channel:NAME", told `message` now; or somebody who was asked for help, in their own working hours; nobody if they are
 * the owner or gone. */
StepList ladder_tell(const LadderScene *scene, Text recipient, RecipientKind why, Message message, Arena *arena);

/* The first above the owner who is there, in their own working hours: manager, director, the catch-all. */
StepList ladder_tell_above(const LadderScene *scene, Message message, Arena *arena);

/* The rooms and systems that the policy tells of cases, told `message` now. */
StepList ladder_tell_channels(const LadderScene *scene, Message message, Arena *arena);

/* The waiting steps by today's holidays and rules of the zones. What a person's act has moved comes later
 * where its reader is not there then, but never sooner. */
StepList ladder_retime(const LadderScene *scene, const Case *c, Arena *arena);
/* The waiting steps in their order, each at the latest time that the policy can have given it by now. */
StepList ladder_limits(const LadderScene *scene, const Case *c, Arena *arena);
/* The owner's alert does not go before this, nor outside the reader's hours. */
void ladder_delay_alert(const LadderScene *scene, StepList steps, WallTime until);
WallTime ladder_delay_from(const LadderScene *scene, Delay delay, WallTime from); /* by the owner's hours */
/* The end of the policy's window if it begins at `from`. Store the result: owner and calendar may change later. */
WallTime ladder_deadline(const LadderScene *scene, WallTime from);
/* When the owner, alerted at `from`, has had the case long enough to be accountable for a miss: after least_notice if they
 * inherited it, else after one working hour or half of a shorter window. Time in which they are away does not count. */
WallTime ladder_accountable_at(const LadderScene *scene, WallTime from, bool is_inherited);

static inline Staff ladder_staff(const LadderScene *scene)
{
        return (Staff){ scene->roster, scene->absences, scene->catch_all, scene->now };
}

/* Who takes this escalation because its recipient has a day off, and when, from t on. Nobody if it is no escalation, if
 * the recipient is at work first, or if the delegate owns the case. Steps are planned for that time. */
DayOffCover ladder_day_off_cover(const LadderScene *scene, const Delivery *d, WallTime t);

/* Returns the delegate who gets new work because a day off leaves the owner less than least_notice before its deadline, or NULL. */
const Person *ladder_day_off_owner(const LadderScene *scene, WallTime deadline);

/* They are what waits from the event on. */
void event_steps(CaseEvent *event, StepList steps);
/* But for this recipient. */
StepList steps_without(StepList list, Text id);

/* Adds the owner's manager to those whom the event notifies, unless they have acted or get another message from it. */
void event_notify_above(CaseEvent *event, const LadderScene *scene, Message message, Arena *arena);
