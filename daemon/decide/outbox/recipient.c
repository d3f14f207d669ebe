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
#include "case/work.h"
#include "config/operators.h"
#include "deliver/event_selection.h"
#include "outbox/customer.h"
#include "outbox/lists.h"
#include "outbox/obsolete.h"
#include "outbox/outbox.h"
#include "roster/person_label.h"
#include "store/cases.h"
#include "store/outbox.h"
#include "txn/history.h"

/* ---- 1. Is it still true and needed? ----------------------------------------------------------------------------- */

static const char *follow_up_drop_reason(const Txn *tx, const Case *c, const Delivery *row)
{
        const FollowUp *work = delivery_follow_up(c, row);
        if (!work || !follow_up_is_open(c, work))
                return "the work is done";
        if (delivery_is_of_cover(row))
                return NULL;
        if (row->message == MESSAGE_RESOLUTION_DUE && work->asked > 0)
                return "the deadline has passed";
        const bool says_overdue = row->message == MESSAGE_COMMITMENT_DUE || row->message == MESSAGE_UNRESOLVED;
        return says_overdue && work->asked == 0 && wall_before(tx->now, work->due_at) ? "the due time has changed"
                                                                                      : NULL;
}

static const char *case_drop_reason(const Case *c, const Delivery *row)
{
        const Message kind = row->message;
        if (delivery_is_to_former_owner(row))
                return text_equal(c->owner, row->recipient) ? "the case was reassigned back to the recipient" : NULL;
        if (outlasts_contact(kind))
                return NULL;
        if (delivery_is_open_help_request(c, row))
                return NULL;
        if (row->epoch != c->epoch)
                return "the case was reassigned or reopened";
        const bool is_request = delivery_is_help_request(row) && c->state == CASE_CONTACTED;
        const bool needs_open_case = kind != MESSAGE_CONTACTED && kind != MESSAGE_CLOSED && !is_request;
        return needs_open_case && c->state != CASE_OPEN ? "the customer was reached or the case was closed" : NULL;
}

/* Returns whether this is a substitute's notice of work that they no longer cover. */
static bool cover_has_ended(const Txn *tx, const Case *c, const Delivery *row)
{
        const FollowUp *f = delivery_is_of_cover(row) && row->instead_of.data ? delivery_work(c, row) : NULL;
        if (!f)
                return false;
        const Staff staff = txn_staff(tx);
        return work_of(c, f, &staff, tx->arena).cover == COVER_NONE;
}

const char *recipient_drop_reason(const Txn *tx, const Case *c, const Delivery *row)
{
        if (row->message == MESSAGE_SYNC)
                return NULL;
        if (is_for_customer(row->message))
                return customer_message_is_obsolete(tx, c, row) ? "the case has changed" : NULL;
        if (case_is_forgotten(c) && row->sequence < c->sequence)
                return "the customer's data was erased";
        if (delivery_opens_ticket(tx->config, row, c))
                return NULL;
        if (cover_has_ended(tx, c, row))
                return "the assignee is back";
        if (row->changes.data)
                return outbox_edit_is_obsolete(tx, c, row) ? "replaced by a later edit" : NULL;
        const char *reason = obsolete_reason(tx, c, row);
        if (reason)
                return reason;
        if (is_of_follow_up(row->message) && row->message != MESSAGE_COMMITMENT_SETTLED)
                return follow_up_drop_reason(tx, c, row);
        return case_drop_reason(c, row);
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
        [MESSAGE_COMMITMENT_SETTLED] = { WORK },
        [MESSAGE_HANDED_OVER]        = { HAND_OVER },
        [MESSAGE_APPOINTMENT]        = { HAND_OVER },
        [MESSAGE_COMMITMENT]         = { HAND_OVER },
        [MESSAGE_CLAIMED]            = { NEWS },
        [MESSAGE_CONTACTED]          = { NEWS },
        [MESSAGE_CLOSED]             = { NEWS },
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

/* A closed case stays with an owner who has left, but messages about it go to their successor. */
static Party case_owner_or_successor(Txn *tx, const Subject *s)
{
        const Party owner = roster_owner(&tx->config->roster, s->c.owner, tx->now);
        return party_is_somebody(owner) ? owner : owner_successor(tx, s);
}

static Party item_assignee(Txn *tx, const Case *c, const FollowUp *f)
{
        const Staff staff = txn_staff(tx);
        return work_of(c, f, &staff, tx->arena).assignee;
}

/* Returns the assignee of the work that the message is about. News of a colleague's task is for the case's owner. */
static Party message_assignee(Txn *tx, const Subject *s, const Delivery *row)
{
        const FollowUp *f = row->message == MESSAGE_COMMITMENT_SETTLED ? NULL : delivery_follow_up(&s->c, row);
        return f ? item_assignee(tx, &s->c, f) : case_owner_or_successor(tx, s);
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

/* Whom a message is for. */
typedef enum Role {
        ROLE_NONE, /* the person whom it names */
        ROLE_ASSIGNEE,
        ROLE_CATCH_ALL,
        ROLE_OF_STEP,  /* whom its escalation step names */
        ROLE_SUPERIOR, /* the first above the assignee */
} Role;

/* A leaver's closed cases remain their manager's. */
static bool stays_with_superior(const Txn *tx, const Case *c, const Delivery *row)
{
        return !is_of_follow_up(row->message) && owner_is_gone(tx, c->owner);
}

/* Returns the request for help that the message is about, or the one that has replaced it; otherwise NULL. */
static const FollowUp *open_help_request(const Case *c, const Delivery *row)
{
        if (!delivery_is_help_request(row))
                return NULL;
        for (const FollowUp *f = c->follow_ups.items; f < c->follow_ups.items + c->follow_ups.count; f++)
                if (f->kind == FOLLOW_UP_HELP && f->number >= row->sequence)
                        return f;
        return NULL;
}

static Role message_role(const Txn *tx, const Case *c, const Delivery *row, bool is_employed)
{
        if (RULES[row->message].if_role_moved == HANDLING_SEND)
                return ROLE_NONE;
        if (row->message == MESSAGE_TOO_OLD)
                return ROLE_CATCH_ALL;
        if (row->message == MESSAGE_COMMITMENT_SETTLED && row->why != RECIPIENT_OWNER)
                return ROLE_NONE; /* They had the task, or had asked for it. */
        if (delivery_is_to_assignee(row) || open_help_request(c, row))
                return ROLE_ASSIGNEE;

        if (is_employed && (!is_for_superior(row->why) || stays_with_superior(tx, c, row)))
                return ROLE_NONE;
        if (delivery_is_of_step(row))
                return ROLE_OF_STEP;
        return is_for_superior(row->why) ? ROLE_SUPERIOR : ROLE_NONE;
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

/* scene->owner is the assignee or, for ROLE_CATCH_ALL, the catch-all. */
static StepList role_holders(const LadderScene *scene, const Case *c, const Delivery *row, Role role, Arena *arena)
{
        if (role == ROLE_OF_STEP)
                return step_recipients(scene, c, row, arena);
        if (role == ROLE_SUPERIOR)
                return ladder_tell_above(scene, row->message, arena);

        const StepList holders = ladder_tell_owner(scene, row->message, arena);
        for (size_t i = 0; i < holders.count; i++)
                holders.items[i].why = row->why;
        return holders;
}

static bool steps_include(StepList steps, Text recipient)
{
        for (size_t i = 0; i < steps.count; i++)
                if (text_equal(steps.items[i].recipient, recipient))
                        return true;
        return false;
}

/* Returns whether the role that the message is for has passed from `meant` to others, and if so sets *ret to them. */
static bool role_has_moved(Txn *tx, const Subject *s, const Delivery *row, Text meant, StepList *ret)
{
        const bool is_employed = roster_person(&tx->config->roster, meant, tx->now);
        const Role role = message_role(tx, &s->c, row, is_employed);
        if (role == ROLE_NONE)
                return false;

        LadderScene scene = s->scene;
        scene.now = tx->now;
        scene.owner = role == ROLE_CATCH_ALL ? scene.catch_all : message_assignee(tx, s, row);
        const FollowUp *request = open_help_request(&s->c, row);
        if (request)
                scene.owner = item_assignee(tx, &s->c, request);
        const bool is_for_owner = role == ROLE_ASSIGNEE || role == ROLE_CATCH_ALL;
        const Text usual_holder = is_for_owner ? party_id(scene.owner) : addressed_superior(row, scene.owner);
        if (is_employed && party_includes(roster_party(scene.roster, usual_holder, tx->now), meant))
                return false;

        *ret = role_holders(&scene, &s->c, row, role, tx->arena);
        return !steps_include(*ret, meant);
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

/* Returns whether this message for a superior or a substitute has failed on all the person's channels, although none
 * of them is disabled. */
static bool message_failed_on_all_channels(const Txn *tx, const Delivery *row, Text person)
{
        if (!row || row->case_number == 0)
                return false;
        const bool is_substitute = row->instead_of.data && !text_equal(person, row->instead_of);
        if (delivery_is_to_assignee(row) && !is_substitute)
                return false;
        if (row->state != DELIVERY_FAILED && !row->instead_of.data)
                return false;
        MessageStates theirs;
        if (history_message_states(tx, row, person, &theirs) < 0)
                return false;
        return theirs.has[DELIVERY_FAILED] && !theirs.has[DELIVERY_PENDING] && !theirs.has[DELIVERY_ACCEPTED];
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
                const Substitute substitute =
                        substitute_find(&staff, missing, COVERING_CURRENT_WORK, excluded, tx->arena);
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
        const TextList named = operators_named(tx->config, tx->arena);
        return text_is_among(person, named.texts, named.count);
}

static bool has_working_channel(const void *tx, const Person *person)
{
        return outbox_first_channel(tx, &(Delivery){ .recipient = person->id, .message = MESSAGE_OPERATOR }) != NULL;
}

bool recipient_any_is_reachable(const Txn *tx, const Text *ids, size_t count)
{
        for (size_t i = 0; i < count; i++) {
                const Person *person = roster_person(&tx->config->roster, ids[i], tx->now);
                if (person && has_working_channel(tx, person))
                        return true;
        }
        return false;
}

static TextList operators_with_substitutes(Txn *tx)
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

TextList recipient_operators(Txn *tx)
{
        const TextList all = operators_with_substitutes(tx);
        if (recipient_any_is_reachable(tx, all.texts, all.count))
                return all;
        const Staff staff = txn_staff(tx);
        const TextList others =
                operators_fallback(tx->config, (Reachability){ has_working_channel, tx }, tx->now, tx->arena);
        return staff_with_delegates(&staff, others.texts, others.count, tx->arena);
}

/* Returns whether the message asks for an open item, and if so sets *ret to who has that item at `at`. */
static bool requested_work_find(const Txn *tx, const Subject *s, const Delivery *row, WallTime at, Work *ret)
{
        const FollowUp *f = subject_case(s) && delivery_asks_for_work(row) ? delivery_work(&s->c, row) : NULL;
        if (!f)
                return false;
        Staff staff = txn_staff(tx);
        staff.now = at;
        *ret = work_of(&s->c, f, &staff, tx->arena);
        return true;
}

/* A request to do an item goes to whoever acts on it, and so waits if the item does. */
static Handling absence_handling(Txn *tx, const Subject *s, const Delivery *row, CoverWhy cover, WallTime at)
{
        if (delivery_is_to_former_owner(row))
                return HANDLING_WAIT;
        if (cover == COVER_AWAY && row->message == MESSAGE_HANDED_OVER) /* A substitute is told of each item instead. */
                return HANDLING_WAIT;
        const FollowUp *f = delivery_follow_up(&s->c, row);
        if (cover != COVER_AWAY || !f || !delivery_asks_for_work(row))
                return RULES[row->message].if_away;

        Staff staff = txn_staff(tx);
        staff.now = at;
        const Work work = work_of(&s->c, f, &staff, tx->arena);
        return work_waits_for_assignee(&work, &staff) ? HANDLING_WAIT : HANDLING_FORWARD;
}

/* Returns how to handle a message whose recipient cannot get it, for the reason `cover`. */
static Handling cover_handling(Txn *tx, const Subject *s, const Delivery *row, CoverWhy cover, WallTime at)
{
        const Handling if_away = absence_handling(tx, s, row, cover, at);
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
        const bool is_alert = is_owner_alert(row->message, row->why);
        if ((is_alert || row->message == MESSAGE_JOINED) && case_waits_for_absent_owner(&s->c, staff.absences, at))
                return HANDLING_WAIT;
        /* Otherwise the case is still the absent owner's only if nobody can substitute. */
        return is_alert ? HANDLING_SEND : if_away;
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
                        copy->due_at = recipient_available_at(tx, s, copy, at);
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
        const Staff staff = txn_staff(tx);
        const Work *reply = work_find(case_work(&s->c, &staff, tx->arena), WORK_REPLY);
        if (!reply || recipient_cover_reason(tx, s->c.owner, at) != COVER_NONE)
                return NULL;
        const Person *responsible = reply->assignee.person;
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
        scene.owner = message_assignee(tx, s, row);
        const DayOffCover cover = ladder_day_off_cover(&scene, &original, at);
        return cover.delegate && recipient_message_cover_reason(tx, row, cover.delegate->id, cover.at) == COVER_NONE
                       ? cover
                       : (DayOffCover){ .at = WALL_NEVER };
}

/* Returns the person who acts for a group if the message asks for its covered item, and otherwise `meant`. The
 * substitute of a group need not be that of its member. */
static Text first_choice(Txn *tx, const Subject *s, const Delivery *row, Text meant, WallTime at)
{
        Work work;
        if (!requested_work_find(tx, s, row, at, &work))
                return meant;
        return work.assignee.group && work.acting.person ? work.acting.person->id : meant;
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
        const Text excluded =
                subject_case(s) && !delivery_is_to_assignee(row) ? party_id(message_assignee(tx, s, row)) : TEXT_NONE;
        const Party substitute = recipient_substitute(tx, row, first_choice(tx, s, row, meant, at), excluded, at);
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
        if (steps_include(readers, row->recipient))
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

/* Replaces a message whose role has passed from `meant` to others with a copy for each of the readers, if any. */
static Addressing addressing_for_successors(Txn *tx, const Subject *s, const Delivery *row, Text meant,
                                            StepList readers, WallTime at)
{
        Addressing decision = forwarding_copies_make(tx, s, row, readers, TEXT_NONE, tx->now);
        if (forwarding_would_return(tx, s, row, &decision, at))
                return (Addressing){ HANDLING_SEND };

        decision.has_role_moved = true;
        reason_set(tx, cover_explanation_text(tx, meant, recipient_message_cover_reason(tx, row, meant, at)),
                   &decision);
        return decision;
}

bool recipient_work_is_covered(Txn *tx, const Subject *s, const Delivery *row, Text person, WallTime at)
{
        Work work;
        if (!requested_work_find(tx, s, row, at, &work))
                return false;
        return work.cover == COVER_AWAY && text_equal(party_id(work.assignee), person);
}

/* Addresses a message that is still for `meant`. It goes to their delegate on a day off, to a substitute while they
 * cannot get it, and otherwise to them. */
static Addressing addressing_for_person(Txn *tx, const Subject *s, const Delivery *row, Text meant, WallTime at)
{
        const DayOffCover day_off = recipient_day_off_cover(tx, s, row, meant, at);
        CoverWhy cover = recipient_message_cover_reason(tx, row, meant, at);
        if (day_off.delegate && cover != COVER_AWAY) /* An absence has a substitute of its own. */
                cover = COVER_DAY_OFF;
        else if (cover == COVER_NONE && recipient_work_is_covered(tx, s, row, meant, at))
                cover = COVER_AWAY;
        Step reader = { .recipient = meant, .why = row->why };
        Addressing decision;

        if (cover == COVER_DAY_OFF) {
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
        if (delivery_is_unselected(tx->config, row, subject_case(s)))
                return (Addressing){ HANDLING_DROP, TEXT("the channel's events do not include it") };
        if (has_fixed_recipient(tx, row))
                return (Addressing){ HANDLING_SEND };

        /* A substitute's copy is still meant for the person whom they replace. */
        Text meant = row->instead_of.data ? row->instead_of : row->recipient;
        const bool has_role = subject_case(s) && !row->changes.data;
        StepList successors;
        if (has_role && role_has_moved(tx, s, row, meant, &successors)) {
                const bool is_passed_on = RULES[row->message].if_role_moved == HANDLING_FORWARD;
                const StepList readers = is_passed_on ? successors : (StepList){ 0 };
                if (!steps_include(readers, row->recipient))
                        return addressing_for_successors(tx, s, row, meant, readers, at);
                meant = row->recipient; /* who has the role now, but may be away */
        }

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
         * message is about. A substitute does not inherit this right. A step for the director may reach a manager's
         * manager, whom nobody has named, so the access rules decide. They also do for a copy of the alert, whose
         * reader has nothing to do. */
        const bool is_copy = is_alert_copy(row->message, row->why);
        const bool is_step =
                delivery_step(row) >= 0 || (delivery_is_computed_line(row) && !is_of_follow_up(row->message));
        const bool is_own_task = is_of_follow_up(row->message) && row->why == RECIPIENT_PERSON;
        const bool is_named = is_step && row->why != RECIPIENT_DIRECTOR && !is_copy;
        if ((is_named || is_own_task) && !row->instead_of.data)
                return QUOTING_ALL;
        if ((row->why == RECIPIENT_INFORM && !is_copy) || row->message == MESSAGE_ANSWER)
                return QUOTING_ALL;
        Subject now = *s;
        Txn reading = *tx;
        now.c = *c;
        subject_scene(&reading, &now, case_owner_or_successor(&reading, &now));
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
