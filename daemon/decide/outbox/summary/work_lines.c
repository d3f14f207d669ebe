/* work_lines.c - finds the overdue work that a summary lists: the reader's own, that of their groups and direct reports,
 * and what a step has escalated to them. Whoever covers for somebody gets that person's lines. */
#include "draft.h"
#include "outbox/recipient.h"
#include "store/case_scan.h"
#include "store/grouping.h"

enum {
        /* How long a case stays listed for somebody other than the manager after a single escalation to them. */
        ESCALATED_DAYS = 30
};

/* ---- what is left out -------------------------------------------------------------------------------------------- */

/* Work.is_silenced would miss a case that has no message for the silence to hold. */
bool case_is_silenced_now(const Txn *tx, const Case *c)
{
        return silence_find(session_silences(tx->session), &tx->config->roster, c, tx->now) != NULL;
}

static bool escalation_has_just_arrived(const SummaryDraft *draft, const Case *c)
{
        for (int i = 0; i < draft->escalation_count; i++) {
                const Delivery *sent = &draft->escalations[i];
                if (sent->case_number != c->number || sent->epoch != c->epoch)
                        continue;
                if (sent->state == DELIVERY_ACCEPTED && sent->message == MESSAGE_WINDOW_MISSED)
                        return true;
        }
        return false;
}

const char *work_omission_reason(const SummaryDraft *draft, const Case *c, const Work *work)
{
        if (work_rules(work->kind)->can_be_silenced && case_is_silenced_now(draft->tx, c))
                return SUMMARY_CASE_SILENCED;
        if (work->kind == WORK_CALL && escalation_has_just_arrived(draft, c))
                return "an escalation has just reported the same";
        return NULL;
}

/* ---- the reader's role ------------------------------------------------------------------------------------------- */

/* Returns whether the reader gets this manager's messages about the assignee's work today. */
static bool reader_covers_manager(const SummaryDraft *draft, Text manager, Party assignee)
{
        Txn *tx = draft->tx;
        const Text reader = draft->list->recipient;
        const Person *person = roster_person(draft->staff.roster, manager, tx->now);
        if (party_includes((Party){ staff_day_off_delegate(&draft->staff, person) }, reader))
                return true;
        if (recipient_cover_reason(tx, manager, tx->now) == COVER_NONE)
                return false;
        return party_includes(recipient_substitute(tx, NULL, manager, party_id(assignee), tx->now), reader);
}

/* Returns whether the reader is the assignee, their manager, or covers for that manager. */
static bool role_towards_assignee(const SummaryDraft *draft, Party assignee, ReaderRole *ret)
{
        const Text reader = draft->list->recipient;
        if (party_includes(assignee, reader)) {
                *ret = (ReaderRole){ RECIPIENT_OWNER };
                return true;
        }

        const LadderScene scene = { .roster = draft->staff.roster, .owner = assignee, .now = draft->staff.now };
        const StepList managers = ladder_tell_above(&scene, MESSAGE_WINDOW_MISSED, draft->tx->arena);
        for (size_t i = 0; i < managers.count; i++) {
                const Step *manager = &managers.items[i];
                if (text_equal(manager->recipient, reader)) {
                        *ret = (ReaderRole){ manager->why };
                        return true;
                }
                if (reader_covers_manager(draft, manager->recipient, assignee)) {
                        *ret = (ReaderRole){ manager->why, arena_text(draft->scratch, manager->recipient) };
                        return true;
                }
        }
        return false;
}

static bool role_towards_work(const SummaryDraft *draft, const Work *work, ReaderRole *ret)
{
        if (role_towards_assignee(draft, work->assignee, ret))
                return true;
        if (!party_includes(work->acting, draft->list->recipient))
                return false;
        *ret = (ReaderRole){ RECIPIENT_OWNER, party_id(work->assignee) };
        return true;
}

/* ---- the search -------------------------------------------------------------------------------------------------- */

/* A reader who is away still gets a summary of the entries that nobody else can take. Returns whether this work is in
 * the summary of their substitute instead. */
static bool substitute_gets_line(const SummaryDraft *draft, const Work *work, ReaderRole role)
{
        Txn *tx = draft->tx;
        const Text reader = draft->list->recipient;
        if (recipient_cover_reason(tx, reader, tx->now) != COVER_AWAY)
                return false;
        const Text excluded = role.why == RECIPIENT_OWNER ? TEXT_NONE : party_id(work->assignee);
        return party_is_somebody(recipient_substitute(tx, NULL, reader, excluded, tx->now));
}

static void work_add(SummaryDraft *draft, const Case *c, const Work *work, ReaderRole role)
{
        if (!work_omission_reason(draft, c, work) && !substitute_gets_line(draft, work, role))
                draft_add(draft, line_of_work(c, work, role));
}

static int case_visit(const void *row, void *userdata)
{
        const Case *c = row;
        SummaryDraft *draft = userdata;
        const ArenaMark start = arena_mark(draft->tx->arena);
        const WorkList list = case_work(c, &draft->staff, draft->tx->arena);
        for (size_t i = 0; i < list.count; i++) {
                const Work *work = &list.items[i];
                ReaderRole role;
                if (work->is_overdue && role_towards_work(draft, work, &role))
                        work_add(draft, c, work, role);
        }
        arena_rewind(draft->tx->arena, start);
        return 0;
}

/* The reader may be acting for any owner who is away. */
static int owner_cases_visit(SummaryDraft *draft, Party owner)
{
        Txn *tx = draft->tx;
        const ArenaMark start = arena_mark(tx->arena);
        const bool may_concern_reader =
                role_towards_assignee(draft, owner, &(ReaderRole){ 0 }) || staff_is_away(&draft->staff, owner);
        arena_rewind(tx->arena, start);
        if (!may_concern_reader)
                return 0;
        return store_scan_overdue_of_owner(tx->store, party_id(owner), tx->now, case_visit, draft);
}

static int owned_cases_visit(SummaryDraft *draft)
{
        const Roster *roster = draft->staff.roster;
        for (size_t i = 0; i < roster->person_count; i++) {
                const Person *person = &roster->persons[i];
                if (wall_before(draft->staff.now, person->from) || !wall_before(draft->staff.now, person->until))
                        continue;
                const int r = owner_cases_visit(draft, (Party){ .person = person });
                if (r < 0)
                        return r;
        }
        for (size_t i = 0; i < roster->group_count; i++) {
                const int r = owner_cases_visit(draft, (Party){ .group = &roster->groups[i] });
                if (r < 0)
                        return r;
        }
        return 0;
}

/* Adds the call that the step has escalated, if it is still overdue and the step would still go to the reader. */
static int escalated_call_add(SummaryDraft *draft, const Delivery *step)
{
        Txn *tx = draft->tx;
        CLEANUP(subject_done) Subject s = { 0 };
        const int r = subject_load(tx, step->case_number, false, &s);
        if (r < 0)
                return r;

        const Work own = work_of(&s.c, NULL, &draft->staff, tx->arena);
        if (own.kind != WORK_CALL || !own.is_overdue)
                return 0;
        if (step->instead_of.data && !reader_covers_manager(draft, step->instead_of, own.assignee))
                return 0; /* The reader may only have got one message that was rejected. */
        if (recipient_address(tx, &s, step, tx->now).handling == HANDLING_SEND)
                work_add(draft, &s.c, &own, (ReaderRole){ step->why, step->instead_of });
        return 0;
}

static int escalated_calls_add(SummaryDraft *draft)
{
        Txn *tx = draft->tx;
        const WallTime since = wall_sub(tx->now, span_times(SPAN_DAY, ESCALATED_DAYS));
        Delivery *steps;
        const int count = store_escalations_beyond_manager(tx->store, draft->list->recipient, since,
                                                           SUMMARY_ENTRIES_MAX, tx->arena, &steps);
        for (int i = 0; i < count; i++) {
                const ArenaMark start = arena_mark(tx->arena);
                const int r = escalated_call_add(draft, &steps[i]);
                arena_rewind(tx->arena, start);
                if (r < 0)
                        return r;
        }
        return MIN_OF(count, 0);
}

int draft_add_overdue_work(SummaryDraft *draft)
{
        int r = escalated_calls_add(draft);
        if (r < 0)
                return r;
        r = owned_cases_visit(draft);
        if (r < 0)
                return r;
        /* Commitments and replies have an assignee of their own, and outlive the closing. */
        return store_scan_live_cases_with_follow_ups(draft->tx->store, case_visit, draft);
}
