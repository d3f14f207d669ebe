/* recipient.c - who gets this message, and why? A queued message names a person, but most are meant for a role, which
 * may have passed to somebody else since. So four questions are asked whenever a message or summary line leaves:
 *
 *   1. Is it still true and needed?
 *   2. Who has the role now, or substitutes for that person?
 *   3. May they read what it quotes?
 *   4. Which channel does it take?
 *
 * A review has no case, so reviewer.c answers question 2 for it.
 * `when`, `why` and `deliveries` ask the same functions ahead of time. */
#include "outbox/recipient.h"

#include <errno.h>

#include "access/link.h"
#include "case/delivery_key.h"
#include "case/overdue.h"
#include "case/substitute.h"
#include "outbox/alert_failure.h"
#include "outbox/customer.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "roster/person_label.h"
#include "store/cases.h"
#include "store/outbox.h"

/* ---- 1. Is it still true and needed? ----------------------------------------------------------------------------- */

static const char *follow_up_drop_reason(const Txn *tx, const FollowUp *work, const Delivery *row)
{
        if (!work)
                return "the work is done";
        if (delivery_is_of_cover(row) && !absence_at(session_absences(tx->session), work->who, tx->now))
                return "the assignee is back";
        if (row->message == MESSAGE_RESOLUTION_DUE && work->asked > 0)
                return "the deadline has passed";
        const bool says_overdue = row->message == MESSAGE_COMMITMENT_DUE || row->message == MESSAGE_UNRESOLVED;
        return says_overdue && work->asked == 0 && wall_before(tx->now, work->due_at) ? "the due time has changed"
                                                                                      : NULL;
}

/* Returns whether a later alert shows the response that this update is about, which makes the update redundant. */
static bool update_is_covered_by_later_alert(const Case *c, const Delivery *row)
{
        if (c->state != CASE_OPEN || row->epoch == c->epoch)
                return false;
        return !wall_is_set(c->told_at) || wall_before(row->due_at, c->told_at) ||
               !text_equal(row->recipient, c->owner);
}

static const char *case_drop_reason(const Txn *tx, const Case *c, const Delivery *row)
{
        const Message kind = row->message;
        if (is_postscript(kind))
                return update_is_covered_by_later_alert(c, row) ? "covered by a later alert" : NULL;
        if (kind == MESSAGE_OUTCOME_QUESTIONED && delivery_follow_up_number(row) > 0 &&
            !follow_up_find(c->follow_ups, delivery_follow_up_number(row)))
                return "the outcome has been checked";
        if ((kind == MESSAGE_HANDED_OVER && c->state != CASE_CONTACTED) ||
            (kind == MESSAGE_SHIFT && c->state != CASE_OPEN))
                return "the case was closed or reopened";
        if (kind == MESSAGE_WIN_UNDONE ? text_is(c->outcome, outcome_text(OUTCOME_RECOVERED))
                                       : delivery_is_win(tx, row) && !text_equal(row->note, c->outcome))
                return "the outcome has changed";
        const bool is_retry = row->attempts > 0 || delivery_is_held_up_by_outage(row);
        if (case_is_lost(c) ? kind == MESSAGE_LOSS_UNDONE : kind == MESSAGE_LOST && is_retry)
                return "the outcome has changed"; /* A retry must not follow its own correction. */
        if (kind == MESSAGE_ALERT_FAILED && alert_failure_notice_is_redundant(tx, row))
                return "the alert was delivered, or would arrive no later than this notification";
        if (delivery_is_to_former_owner(row))
                return text_equal(c->owner, row->recipient) ? "the case was reassigned back to the recipient" : NULL;
        if (outlasts_contact(kind))
                return NULL;
        if (row->epoch != c->epoch)
                return "the case was reassigned or reopened";
        const bool is_request = delivery_is_help_request(row) && c->state == CASE_CONTACTED;
        const bool needs_open_case = kind != MESSAGE_CONTACTED && kind != MESSAGE_CLOSED && !is_request;
        return needs_open_case && c->state != CASE_OPEN ? "the customer was reached or the case was closed" : NULL;
}

const char *recipient_drop_reason(const Txn *tx, const Case *c, const Delivery *row)
{
        if (row->message == MESSAGE_SYNC)
                return NULL;
        if (is_for_customer(row->message))
                return customer_message_is_obsolete(tx, c, row) ? "the case has changed" : NULL;
        if (case_is_forgotten(c) && row->sequence < c->sequence)
                return "the customer's data was erased";
        if (row->changes.data)
                return outbox_edit_is_obsolete(tx, c, row) ? "replaced by a later edit" : NULL;
        if (is_of_follow_up(row->message) && row->message != MESSAGE_COMMITMENT_SETTLED)
                return follow_up_drop_reason(tx, delivery_follow_up(c, row), row);
        return case_drop_reason(tx, c, row);
}

/* A delivery has ended if it was dropped while it was being sent, or if its case has made it obsolete. */
int delivery_has_ended(Txn *tx, const Delivery *row, bool *ret)
{
        Case c;
        *ret = row->state != DELIVERY_PENDING;
        if (*ret || row->case_number == 0)
                return 0;
        int r = store_case_load(tx->store, row->case_number, tx->arena, &c);
        if (r >= 0)
                *ret = recipient_drop_reason(tx, &c, row);
        return r == -ENOENT ? 0 : r;
}

/* ---- 2. Who has the role now? ------------------------------------------------------------------------------------ */

typedef struct KindRule {
        Handling if_role_moved; /* HANDLING_SEND: the message is for the named person, not for a role. */
        Handling if_away;
} KindRule;

#define WORK HANDLING_FORWARD, HANDLING_FORWARD
#define NEWS HANDLING_SEND, HANDLING_DROP
#define HAND_OVER HANDLING_DROP, HANDLING_FORWARD /* The new assignee gets a hand-over message of their own. */

/* What happens to each kind of message if its role has moved, or its recipient is away. Kinds that are not listed,
 * such as receipts and sign-in links, never go to anybody else. */
/* clang-format off */
static const KindRule RULES[MESSAGE_MAX] = {
        [MESSAGE_ALERT]              = { HANDLING_DROP, HANDLING_DROP },
        [MESSAGE_REOPENED]           = { HANDLING_DROP, HANDLING_DROP },
        [MESSAGE_HELP_TOLD]          = { HANDLING_DROP, HANDLING_DROP },
        [MESSAGE_SHIFT]              = { HANDLING_DROP, HANDLING_SEND },
        [MESSAGE_DID_YOU_MEET]       = { HANDLING_DROP, HANDLING_WAIT },
        [MESSAGE_HOW_IT_ENDED]       = { HANDLING_FORWARD, HANDLING_WAIT },
        [MESSAGE_HANDED_OVER]        = { HAND_OVER },
        [MESSAGE_APPOINTMENT]        = { HAND_OVER },
        [MESSAGE_COMMITMENT]         = { HAND_OVER },
        [MESSAGE_CLAIMED]            = { NEWS },
        [MESSAGE_CONTACTED]          = { NEWS },
        [MESSAGE_CLOSED]             = { NEWS },
        [MESSAGE_COMMITMENT_SETTLED] = { NEWS },
        [MESSAGE_REMINDER]           = { WORK },
        [MESSAGE_ALERT_FAILED]       = { WORK },
        [MESSAGE_HELP_NEEDED]        = { WORK },
        [MESSAGE_WINDOW_MISSED]      = { WORK },
        [MESSAGE_WAITING_LIST]       = { WORK },
        [MESSAGE_TOO_OLD]            = { WORK },
        [MESSAGE_JOINED]             = { WORK },
        [MESSAGE_CHANGED]            = { WORK },
        [MESSAGE_NO_SECOND_CALL]     = { WORK },
        [MESSAGE_NOTE]               = { WORK },
        [MESSAGE_UNANSWERED]         = { WORK },
        [MESSAGE_COMMITMENT_DUE]     = { WORK },
        [MESSAGE_RESOLUTION_DUE]     = { WORK },
        [MESSAGE_UNRESOLVED]         = { WORK },
        [MESSAGE_OUTCOME_QUESTIONED] = { WORK },
        [MESSAGE_OUTCOME_CHECK]      = { WORK },
        [MESSAGE_LOST]               = { WORK },
};
/* clang-format on */

static bool recipient_is_channel(const Delivery *row)
{
        return text_starts(row->recipient, TEXT("channel:"));
}

static bool is_for_superior(RecipientKind why)
{
        return why == RECIPIENT_MANAGER || why == RECIPIENT_DIRECTOR || why == RECIPIENT_CATCH_ALL;
}

Party responsible_party(Txn *tx, const Subject *s, const FollowUp *work)
{
        bool is_owners = !work || work->kind == FOLLOW_UP_OUTCOME || work->kind == FOLLOW_UP_RESOLUTION;
        if (work && work->kind == FOLLOW_UP_REPLY) {
                const Staff staff = txn_staff(tx);
                is_owners = reply_is_owners_work(&staff, roster_party(staff.roster, s->c.owner, tx->now), work);
        }
        const Party party = roster_owner(&tx->config->roster,
                                         is_owners || owner_is_gone(tx, work->who) ? s->c.owner : work->who, tx->now);
        return party_is_somebody(party) ? party : owner_successor(tx, s);
}

/* Returns whom the message's escalation step names today, except those for whom the case still has that step
 * pending. */
static StepList step_recipients(const LadderScene *scene, const Case *c, const Delivery *row, Arena *arena)
{
        StepList plan = ladder_plan(scene, arena), found = { plan.items, 0 };
        for (size_t i = 0; i < plan.count; i++) {
                const Step step = plan.items[i];
                if (step.rung == row->rung && step.message == row->message &&
                    (is_for_superior(step.why) || step.why == row->why))
                        found.items[found.count++] = step;
        }
        for (size_t i = 0; i < c->steps.count; i++)
                if (c->steps.items[i].rung == row->rung && c->steps.items[i].occurrence == row->occurrence)
                        found = steps_without(found, c->steps.items[i].recipient);
        return found;
}

static bool is_about_leavers_case(const Txn *tx, const Case *c, const Delivery *row)
{
        return !is_of_follow_up(row->message) && owner_is_gone(tx, c->owner);
}

/* Returns the ID of the owner's manager or director, if the message is for exactly that role; otherwise absent. */
static Text addressed_superior(const Delivery *row, Party owner)
{
        if (row->why == RECIPIENT_MANAGER)
                return party_manager(owner);
        if (row->why == RECIPIENT_DIRECTOR && !delivery_is_of_step(row) && !is_of_follow_up(row->message))
                return party_director(owner);
        return TEXT_NONE;
}

/* Returns whether the role that the message is for has passed from `meant` to others, and if so sets *ret to them.
 * Returns false for a message that is for `meant` personally. */
static bool role_has_moved(Txn *tx, const Subject *s, const Delivery *row, Text meant, StepList *ret)
{
        if (RULES[row->message].if_role_moved == HANDLING_SEND)
                return false;
        const FollowUp *request =
                row->message == MESSAGE_HELP_NEEDED ? follow_up_find(s->c.follow_ups, row->sequence) : NULL;
        const bool is_employed = roster_person(&tx->config->roster, meant, tx->now);
        const bool is_own = delivery_is_to_assignee(row) || row->message == MESSAGE_TOO_OLD;
        /* A leaver's closed cases remain their manager's, and a request for help stays with the person who was asked. */
        const bool is_help_request = request && request->kind == FOLLOW_UP_HELP;
        const bool is_named = !is_for_superior(row->why) || is_about_leavers_case(tx, &s->c, row) || is_help_request;
        if (!is_own && (is_employed ? is_named : !delivery_is_of_step(row) && !is_for_superior(row->why)))
                return false;

        LadderScene scene = s->scene;
        scene.now = tx->now;
        scene.owner = row->message == MESSAGE_TOO_OLD ? scene.catch_all
                                                      : responsible_party(tx, s, delivery_follow_up(&s->c, row));
        const Text holder = is_own ? party_id(scene.owner) : addressed_superior(row, scene.owner);
        if (is_employed && party_includes(roster_party(scene.roster, holder, tx->now), meant))
                return false;
        if (is_own)
                *ret = ladder_tell_owner(&scene, row->message, tx->arena);
        else if (delivery_is_of_step(row))
                *ret = step_recipients(&scene, &s->c, row, tx->arena);
        else
                *ret = ladder_tell_above(&scene, row->message, tx->arena);
        bool has_moved = true;
        for (size_t i = 0; i < ret->count; i++) {
                has_moved &= !text_equal(ret->items[i].recipient, meant);
                ret->items[i].why = is_own ? row->why : ret->items[i].why;
        }
        return has_moved;
}

/* ---- 2. ... or substitutes for that person? ---------------------------------------------------------------------- */

CoverWhy recipient_cover_reason(const Txn *tx, Text person, WallTime at)
{
        if (!roster_person(&tx->config->roster, person, tx->now))
                return COVER_LEFT;
        if (absence_at(session_absences(tx->session), person, at))
                return COVER_AWAY;
        return outbox_first_channel(tx, &(Delivery){ .recipient = person }) ? COVER_NONE : COVER_UNREACHABLE;
}

/* Adds a brief absence of the person to `staff`. Somebody with no working channel is treated as absent, so that the
 * usual chain of substitutes applies. */
static void absence_assume(Staff *staff, Text person, Arena *arena)
{
        AbsenceList all = { 0 };
        for (size_t i = 0; i < staff->absences.count; i++)
                absences_add(&all, &staff->absences.items[i], arena);
        absences_add(&all, &(Absence){ person, staff->now, wall_add(staff->now, SPAN_SECOND) }, arena);
        absences_sort(&all, staff->roster);
        staff->absences = all;
}

/* Returns whether this message for a superior has failed on all the person's channels, although none of them is
 * disabled. */
static bool message_failed_on_all_channels(const Txn *tx, const Delivery *row, Text person)
{
        if (!row || row->case_number == 0 || delivery_is_to_assignee(row))
                return false;
        if (row->state != DELIVERY_FAILED && !row->instead_of.data)
                return false;
        Delivery theirs = *row, *rows;
        bool has_state[DELIVERY_STATE_MAX] = { false };
        theirs.recipient = person;
        const int count = store_deliveries(tx->store, &(DeliveryFilter){ row->case_number }, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                has_state[rows[i].state] |= delivery_is_same_notification(&rows[i], &theirs);
        return has_state[DELIVERY_FAILED] && !has_state[DELIVERY_PENDING] && !has_state[DELIVERY_ACCEPTED];
}

CoverWhy recipient_message_cover_reason(const Txn *tx, const Delivery *row, Text person, WallTime at)
{
        return recipient_cover_reason(tx, person, at)
                       ?: message_failed_on_all_channels(tx, row, person) ? COVER_UNREACHABLE
                                                                          : COVER_NONE;
}

Party recipient_substitute(Txn *tx, const Delivery *row, Text person, Text excluded, WallTime at)
{
        Staff staff = txn_staff(tx);
        staff.now = at;
        const Person *known = roster_person_last(staff.roster, person, tx->now) ?: roster_named(staff.roster, person);
        const Party missing = { known ?: &(Person){ .id = person } };
        for (;;) { /* each round rules out one person */
                const Substitute substitute = substitute_find(&staff, missing, COVERING_NEW_WORK, excluded, tx->arena);
                const Party found = substitute.why == COVER_NONE ? missing : substitute.party;
                if (!found.person || recipient_message_cover_reason(tx, row, found.person->id, at) != COVER_UNREACHABLE)
                        return found;
                absence_assume(&staff, found.person->id, tx->arena);
        }
}

/* Returns the party's members who can get messages, each with their next working time. */
static StepList reachable_members_steps(Txn *tx, Party party, WallTime at)
{
        const LadderScene scene = { .roster = &tx->config->roster, .owner = party, .now = at };
        StepList all = ladder_tell_owner(&scene, MESSAGE_ALERT, tx->arena), present = { all.items, 0 };
        for (size_t i = 0; i < all.count; i++)
                if (recipient_cover_reason(tx, all.items[i].recipient, all.items[i].due_at) == COVER_NONE)
                        present.items[present.count++] = all.items[i];
        return present;
}

static bool is_operator(const Txn *tx, Text person)
{
        return text_is_among(person, tx->config->operators, tx->config->operator_count);
}

TextList recipient_operators(Txn *tx)
{
        const Staff staff = txn_staff(tx);
        TextList all = staff_with_delegates(&staff, tx->config->operators, tx->config->operator_count, tx->arena);
        size_t capacity = all.count;
        for (size_t i = 0; i < tx->config->operator_count; i++) {
                const Delivery probe = { .recipient = all.texts[i] };
                if (recipient_is_channel(&probe) || outbox_first_channel(tx, &probe))
                        continue;
                const StepList others = reachable_members_steps(
                        tx, recipient_substitute(tx, NULL, probe.recipient, TEXT_NONE, tx->now), tx->now);
                for (size_t j = 0; j < others.count; j++) {
                        all.texts = arena_grow(tx->arena, all.texts, all.count, &capacity, sizeof(Text));
                        if (!text_is_among(others.items[j].recipient, all.texts, all.count))
                                all.texts[all.count++] = arena_text(tx->arena, others.items[j].recipient);
                }
        }
        return all;
}

static Handling absence_handling(Txn *tx, const Subject *s, const Delivery *row)
{
        if (delivery_is_to_former_owner(row))
                return HANDLING_WAIT;
        /* An appointment that fell within the absence was the substitute's, who alone knows its result. */
        const FollowUp *call = row->message == MESSAGE_DID_YOU_MEET ? delivery_follow_up(&s->c, row) : NULL;
        if (call && call->is_appointment && absence_at(session_absences(tx->session), call->who, call->due_at))
                return HANDLING_FORWARD;
        return RULES[row->message].if_away;
}

/* Returns how to handle a message whose recipient cannot get it, for the reason `cover`. */
static Handling cover_handling(Txn *tx, const Subject *s, const Delivery *row, CoverWhy cover, WallTime at)
{
        const Handling if_away = absence_handling(tx, s, row);
        if (row->message == MESSAGE_OPERATOR && cover != COVER_AWAY) /* A delegate already has their own copy. */
                return is_operator(tx, row->recipient) ? HANDLING_FORWARD : HANDLING_DROP;
        if (cover == COVER_LEFT) /* Any role of theirs has been forwarded already. */
                return txn_recipient(tx, row) ? HANDLING_SEND : HANDLING_DROP;
        /* The case of an owner who cannot be alerted escalates instead (L3). */
        const bool is_owners_step = row->why == RECIPIENT_OWNER && delivery_is_of_step(row);
        if (if_away == HANDLING_SEND || (cover == COVER_UNREACHABLE && (if_away != HANDLING_FORWARD || is_owners_step)))
                return HANDLING_SEND;
        Staff staff = txn_staff(tx);
        staff.now = at;
        const Group *peers = row->why == RECIPIENT_OWNER       ? roster_group(staff.roster, s->c.owner)
                             : row->why == RECIPIENT_CATCH_ALL ? staff.catch_all.group
                                                               : NULL;
        if (row->why == RECIPIENT_INFORM ||
            (group_has(peers, row->recipient) && !staff_is_away(&staff, (Party){ .group = peers })))
                return HANDLING_DROP;
        if (!is_owner_alert(row->message, row->why))
                return if_away;
        /* Otherwise the case is still the absent owner's only if nobody can substitute. */
        return case_waits_for_absent_owner(&s->c, staff.absences, at) ? HANDLING_WAIT : HANDLING_SEND;
}

static Addressing forwarding_copies_make(Txn *tx, const Subject *s, const Delivery *row, StepList readers,
                                         Text instead_of, WallTime at)
{
        Addressing decision = { readers.count > 0 ? HANDLING_FORWARD : HANDLING_DROP,
                                .copies = arena_array(tx->arena, Delivery, readers.count),
                                .copy_count = readers.count };
        for (size_t i = 0; i < readers.count; i++) {
                Delivery *copy = &decision.copies[i];
                *copy = *row;
                delivery_restart(copy, at);
                copy->row = copy->list = 0;
                copy->hold = HOLD_UNASKED;
                copy->channel = TEXT_NONE;
                copy->recipient = readers.items[i].recipient;
                copy->why = instead_of.data ? row->why : readers.items[i].why;
                copy->instead_of = instead_of;
                const ListKind kind = outbox_list_kind(tx, s, subject_case(s), copy);
                if (kind == LIST_OF_SUMMARY) /* The copy is still in time for this morning's summary. */
                        copy->due_at = wall_earlier(row->due_at, tx->now);
                else if (list_is_of_morning(kind)) /* Today's list may just have been sent, so take the next. */
                        copy->due_at = list_morning(kind, txn_recipient(tx, copy), wall_add(at, SPAN_SECOND));
                /* A postscript keeps its time, since a silence may hold it. */
                else if (subject_case(s) && !is_postscript(row->message))
                        copy->due_at = recipient_available_at(tx, copy, s->policy, at);
        }
        return decision;
}

static const char *cover_state_text(const Txn *tx, Text person, CoverWhy cover)
{
        if (cover == COVER_AWAY)
                return "is away";
        if (cover == COVER_DAY_OFF)
                return "has a day off";
        if (cover == COVER_UNREACHABLE)
                return "has no working channel";
        if (cover == COVER_LEFT)
                return person_gone_reason(&tx->config->roster, person, tx->now) ?: "is not in people.csv";
        return "is no longer responsible";
}

static Text cover_explanation_text(const Txn *tx, Text person, CoverWhy cover)
{
        const char *state = cover_state_text(tx, person, cover);
        return arena_textf(tx->arena, "%s" TEXT_F " %s", cover == COVER_LEFT ? "not sent: " : "", TEXT_ARG(person),
                           state);
}

/* Returns the delegate who has to answer the customer's message because the owner has a day off, or NULL. */
static const Person *reply_delegate(Txn *tx, const Subject *s, WallTime at)
{
        const FollowUp *reply = follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY);
        if (!reply || recipient_cover_reason(tx, s->c.owner, at) != COVER_NONE)
                return NULL;
        const Person *responsible = responsible_party(tx, s, reply).person;
        if (!responsible || text_equal(responsible->id, s->c.owner))
                return NULL;
        return recipient_cover_reason(tx, responsible->id, at) == COVER_NONE ? responsible : NULL;
}

DayOffCover recipient_day_off_cover(Txn *tx, const Subject *s, const Delivery *row, Text meant, WallTime at)
{
        const bool is_owners_note = subject_case(s) && delivery_is_customer_note(row) && text_equal(meant, s->c.owner);
        const Person *delegate = is_owners_note ? reply_delegate(tx, s, at) : NULL;
        if (delegate)
                return (DayOffCover){ delegate, at };
        if (!subject_case(s) || delivery_is_to_assignee(row))
                return (DayOffCover){ .at = WALL_NEVER };
        Delivery original = *row;
        LadderScene scene = s->scene;
        original.recipient = meant;
        scene.owner = responsible_party(tx, s, delivery_follow_up(&s->c, row));
        const DayOffCover cover = ladder_day_off_cover(&scene, &original, at);
        return cover.delegate && recipient_message_cover_reason(tx, row, cover.delegate->id, cover.at) == COVER_NONE
                       ? cover
                       : (DayOffCover){ .at = WALL_NEVER };
}

/* Addresses the message to the substitute of `meant`. If there is none, it goes to the absent person anyway. */
static Addressing addressing_for_substitute(Txn *tx, const Subject *s, const Delivery *row, Text meant, CoverWhy cover,
                                            WallTime at)
{
        Delivery original = *row;
        original.recipient = meant;
        const Handling handling = cover_handling(tx, s, &original, cover, at);
        if (handling != HANDLING_FORWARD)
                return (Addressing){ handling };
        /* Nobody gets an escalation about their own work. */
        const Text excluded = subject_case(s) && !delivery_is_to_assignee(row)
                                      ? party_id(responsible_party(tx, s, delivery_follow_up(&s->c, row)))
                                      : TEXT_NONE;
        const Party substitute = recipient_substitute(tx, row, meant, excluded, at);
        StepList readers = steps_without(reachable_members_steps(tx, substitute, at), excluded);
        for (size_t i = 0; row->message == MESSAGE_OPERATOR && i < tx->config->operator_count; i++)
                readers = steps_without(readers, tx->config->operators[i]);
        const bool stays = readers.count == 0 ? txn_recipient(tx, row) != NULL
                                              : party_includes(substitute, row->recipient) &&
                                                        recipient_cover_reason(tx, row->recipient, at) == COVER_NONE;
        return stays ? (Addressing){ HANDLING_SEND } : forwarding_copies_make(tx, s, row, readers, meant, at);
}

/* Returns whether the role has passed to somebody for whom the current recipient substitutes, so that a forwarded
 * message would only come back. */
static bool forwarding_would_return(Txn *tx, const Subject *s, const Delivery *row, const Addressing *decision,
                                    WallTime at)
{
        for (size_t i = 0; i < decision->copy_count; i++) {
                const Delivery *copy = &decision->copies[i];
                const CoverWhy cover = recipient_cover_reason(tx, copy->recipient, at);
                const Addressing next = cover == COVER_NONE
                                                ? (Addressing){ 0 }
                                                : addressing_for_substitute(tx, s, copy, copy->recipient, cover, at);
                const Party delegate = { recipient_day_off_cover(tx, s, copy, copy->recipient, at).delegate };
                bool is_back = party_includes(delegate, row->recipient);
                for (size_t j = 0; j < next.copy_count; j++)
                        is_back |= text_equal(next.copies[j].recipient, row->recipient);
                if (is_back)
                        return true;
        }
        return false;
}

/* Sends the message if its recipient is one of the readers, and otherwise replaces it with a copy for each of them. */
static Addressing send_or_forward_decide(Txn *tx, const Subject *s, const Delivery *row, StepList readers,
                                         Text instead_of, WallTime at)
{
        for (size_t i = 0; i < readers.count; i++)
                if (text_equal(readers.items[i].recipient, row->recipient))
                        return (Addressing){ HANDLING_SEND };
        return forwarding_copies_make(tx, s, row, readers, instead_of, at);
}

/* Gives the decision its reason, followed by the recipients of its copies. */
static void reason_set(const Txn *tx, Text cause, Addressing *decision)
{
        decision->reason = cause;
        for (size_t i = 0; i < decision->copy_count; i++)
                decision->reason = arena_join(tx->arena, decision->reason, i == 0 ? TEXT(": it goes to ") : TEXT(", "),
                                              decision->copies[i].recipient);
}

/* Addresses a message whose role has passed from `meant` to the successors. They get the message, unless its kind is
 * not forwarded. */
static Addressing addressing_for_successors(Txn *tx, const Subject *s, const Delivery *row, Text meant,
                                            StepList successors, WallTime at)
{
        const bool is_passed_on = RULES[row->message].if_role_moved == HANDLING_FORWARD;
        const StepList readers = is_passed_on ? successors : (StepList){ 0 };
        Addressing decision = send_or_forward_decide(tx, s, row, readers, TEXT_NONE, tx->now);
        if (decision.handling == HANDLING_SEND || forwarding_would_return(tx, s, row, &decision, at))
                return (Addressing){ HANDLING_SEND };

        decision.has_role_moved = true;
        reason_set(tx, cover_explanation_text(tx, meant, recipient_message_cover_reason(tx, row, meant, at)),
                   &decision);
        return decision;
}

/* Addresses a message that is still for `meant`. It goes to their delegate on a day off, to a substitute while they
 * cannot get it, and otherwise to them. */
static Addressing addressing_for_person(Txn *tx, const Subject *s, const Delivery *row, Text meant, WallTime at)
{
        const DayOffCover day_off = recipient_day_off_cover(tx, s, row, meant, at);
        const CoverWhy cover = day_off.delegate ? COVER_DAY_OFF : recipient_message_cover_reason(tx, row, meant, at);
        Step reader = { .recipient = meant, .why = row->why };
        Addressing decision;

        if (day_off.delegate) {
                reader.recipient = day_off.delegate->id;
                decision = send_or_forward_decide(tx, s, row, (StepList){ &reader, 1 }, meant, day_off.at);
                /* The delegate may have fallen ill since the copy was made, and still be back before `meant`. */
                if (decision.handling == HANDLING_SEND && recipient_cover_reason(tx, row->recipient, at) == COVER_AWAY)
                        return (Addressing){ HANDLING_WAIT, cover_explanation_text(tx, row->recipient, COVER_AWAY) };
        } else if (cover != COVER_NONE) {
                decision = addressing_for_substitute(tx, s, row, meant, cover, at);
        } else {
                decision = send_or_forward_decide(tx, s, row, (StepList){ &reader, 1 }, TEXT_NONE, tx->now);
        }

        if (decision.handling != HANDLING_SEND) {
                const Text cause = cover == COVER_NONE ? arena_join(tx->arena, meant, TEXT(" is back"))
                                                       : cover_explanation_text(tx, meant, cover);
                reason_set(tx, cause, &decision);
        }
        return decision;
}

/* Returns whether the message stays with its recipient, whoever has their role and whether or not they are away. */
static bool has_fixed_recipient(const Txn *tx, const Delivery *row)
{
        const bool edits_sent_message = row->changes.data && txn_recipient(tx, row);
        return recipient_is_channel(row) || is_for_customer(row->message) || edits_sent_message;
}

/* Returns whether this is a substitute's copy that is not due yet. Such a copy is readdressed only when it is sent.
 * Two people's summaries leave at different times, so deciding earlier could pass it back and forth. */
static bool is_substitute_copy_not_yet_due(const Txn *tx, const Delivery *row, WallTime at)
{
        return row->instead_of.data && wall_before(tx->now, at) && txn_recipient(tx, row);
}

Addressing recipient_address(Txn *tx, const Subject *s, const Delivery *row, WallTime at)
{
        if (has_fixed_recipient(tx, row))
                return (Addressing){ HANDLING_SEND };

        /* A substitute's copy is still meant for the person whom they replace. */
        const Text meant = row->instead_of.data ? row->instead_of : row->recipient;
        const bool has_role = subject_case(s) && !row->changes.data;
        StepList successors;
        if (has_role && role_has_moved(tx, s, row, meant, &successors))
                return addressing_for_successors(tx, s, row, meant, successors, at);

        if (is_substitute_copy_not_yet_due(tx, row, at))
                return (Addressing){ HANDLING_SEND };
        return addressing_for_person(tx, s, row, meant, at);
}

/* ---- 3. May they read what it quotes? ---------------------------------------------------------------------------- */

static Quoting quoting_allowed_for_reader(const Txn *tx, const Subject *s, const Case *c, const Delivery *row)
{
        if (recipient_is_channel(row) || is_for_customer(row->message))
                return QUOTING_ALL;

        /* A recipient whom the configuration names may read everything, and so may one whose own reply or task the
         * message is about. A substitute does not inherit this right. */
        const bool is_step =
                delivery_step(row) >= 0 || (delivery_is_computed_line(row) && !is_of_follow_up(row->message));
        const bool is_own_task = is_of_follow_up(row->message) && row->why == RECIPIENT_PERSON;
        if ((is_step || is_own_task) && !row->instead_of.data)
                return QUOTING_ALL;
        if (row->why == RECIPIENT_INFORM || row->message == MESSAGE_ANSWER)
                return QUOTING_ALL;
        Subject now = *s;
        Txn reading = *tx;
        now.c = *c;
        subject_scene(&reading, &now, responsible_party(&reading, &now, NULL));
        const RecipientKind role = access_role(&now, row->recipient);
        if (role != RECIPIENT_INFORM &&
            (role != RECIPIENT_DELEGATE || (row->instead_of.data && delivery_is_to_assignee(row))))
                return QUOTING_ALL;
        const Principal reader = principal_at_work(tx->session, row->recipient, tx->now);
        if (access_decide(&reader, OPERATION_READ_CASES, c) == ACCESS_FULL)
                return QUOTING_ALL;
        return delivery_is_to_assignee(row) || access_decide(&reader, OPERATION_SETTLE, c) != ACCESS_NONE
                       ? QUOTING_COMMITMENTS
                       : QUOTING_NONE;
}

/* Returns the kind of message by which the channel is chosen. A list is as private as its entries, and a colleague's
 * request for help counts as a note. */
static Message message_kind_for_channel_choice(const Delivery *row)
{
        const ListKind list = row->message == MESSAGE_LIST ? list_kind(row, NULL) : LIST_KIND_MAX;
        if (list == LIST_OF_SUMMARY || delivery_is_help_request(row))
                return MESSAGE_NOTE;
        return list == LIST_OF_REVIEWS ? MESSAGE_REVIEW : row->message;
}

/* Returns whether the message takes a team channel only because no private one works. Only then may it show the
 * customer's message. Reminders, escalations and hand-overs go to a team channel by choice. Other kinds try the
 * private channels first, unless they are part of a list. */
static bool team_channel_is_last_resort(const Txn *tx, const Delivery *row)
{
        const bool prefers_private = !message_has(message_kind_for_channel_choice(row), KIND_FOR_TEAMS);
        const bool is_entry = row->list > 0 || delivery_is_computed_line(row);
        if (prefers_private && !is_entry)
                return true;
        const bool brings_message = prefers_private || row->message == MESSAGE_REOPENED;
        return brings_message && !outbox_private_channel(tx, row->recipient);
}

Quoting recipient_quoting(const Txn *tx, const Subject *s, const Case *c, const Delivery *row)
{
        const Quoting own =
                text_equal(row->recipient, c->owner) ? QUOTING_ALL : quoting_allowed_for_reader(tx, s, c, row);
        if (own != QUOTING_ALL || !config_channel(tx->config, row->channel)->is_team)
                return own;
        return team_channel_is_last_resort(tx, row) ? QUOTING_WITHOUT_NOTES : QUOTING_WITHOUT_MESSAGES;
}

/* ---- 4. Which channel? ------------------------------------------------------------------------------------------- */

static bool channel_suits_message(const Channel *channel, const Delivery *row)
{
        const Message kind = message_kind_for_channel_choice(row);
        if (channel->driver->has_incidents && delivery_is_to_former_owner(row)) /* See cases/owner/former_owner.c. */
                return false;
        if (channel->is_shared || (channel->is_team && message_has(kind, KIND_IS_PRIVATE)))
                return false;
        return kind != MESSAGE_DIGEST || channel->driver->takes_digests;
}

/* Returns the recipient's next usable channel after `after`, or their first if `after` is not theirs. The order is
 * that of people.csv, but team channels come last for the kinds that are not meant for them. */
static const Channel *usable_channel_after(const Txn *tx, const Delivery *row, Text after)
{
        const Person *reader = txn_recipient(tx, row);
        const Message kind = message_kind_for_channel_choice(row);
        bool is_past = !reader || !after.data || !text_is_among(after, reader->channels, reader->channel_count);
        for (size_t i = 0; reader && i < 2 * reader->channel_count; i++) {
                const Channel *channel = config_channel(
                        tx->config, reader->channels[i < reader->channel_count ? i : i - reader->channel_count]);
                if (!channel ||
                    (channel->is_team && !message_has(kind, KIND_FOR_TEAMS)) != (i >= reader->channel_count))
                        continue;
                if (is_past && channel_suits_message(channel, row) &&
                    !session_address_is_disabled(tx->session, channel->name, reader->id))
                        return channel;
                is_past |= text_equal(channel->name, after);
        }
        return NULL;
}

const Channel *outbox_first_channel(const Txn *tx, const Delivery *row)
{
        if (!recipient_is_channel(row))
                return usable_channel_after(tx, row, TEXT_NONE);
        const Text name = text_from_offset(row->recipient, sizeof("channel:") - 1);
        return session_address_is_disabled(tx->session, name, row->recipient) ? NULL : config_channel(tx->config, name);
}

const Channel *outbox_next_channel(const Txn *tx, const Delivery *row)
{
        return usable_channel_after(tx, row, row->channel);
}

const Channel *outbox_private_channel(const Txn *tx, Text person)
{
        return outbox_first_channel(tx, &(Delivery){ .recipient = person, .message = MESSAGE_REVIEW });
}

/* Returns whether the message's channel no longer suits it: it was removed from the recipient's row in people.csv,
 * or has become a team channel. */
static bool has_wrong_channel(const Txn *tx, const Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        const Person *reader = channel && row->list == 0 && !row->changes.data ? txn_recipient(tx, row) : NULL;
        return reader && !(channel_suits_message(channel, row) &&
                           text_is_among(channel->name, reader->channels, reader->channel_count));
}

Addressing recipient_decide(Txn *tx, const Subject *s, const Delivery *row, WallTime at)
{
        const char *reason = subject_case(s) ? recipient_drop_reason(tx, &s->c, row) : NULL;
        if (reason)
                return (Addressing){ HANDLING_DROP, text_from(reason) };
        Addressing decision = recipient_address(tx, s, row, at);
        if (decision.handling == HANDLING_SEND && has_wrong_channel(tx, row)) {
                decision = forwarding_copies_make(
                        tx, s, row, (StepList){ &(Step){ .recipient = row->recipient, .why = row->why }, 1 },
                        row->instead_of, at);
                decision.reason = TEXT("the recipient's channels have changed");
        }
        return decision;
}
