#include "cases/substitute_notice.h"

#include "case/delivery_key.h"
#include "case/shift.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "store/case_scan.h"
#include "store/events.h"
#include "txn/history.h"

/* Work that is due after the assignee's return needs no notice, although a substitute may do it meanwhile. */
static bool work_needs_notice(const Work *work, const Staff *staff)
{
        if (work->cover == COVER_NONE || work->is_silenced || !work->follow_up)
                return false;
        if (!work->assignee.person)
                return false;
        if (work_is_timed_call(work) && wall_before(work->due_at, staff->now))
                return false; /* The question whether it took place follows anyway. */
        return wall_before(work->due_at, work->back_at);
}

/* Returns when the cover began. All days off count as one, so that each week does not repeat the notice. */
static WallTime cover_began_at(const Work *work, const Staff *staff)
{
        const Absence *absence = absence_until_return(staff->absences, work->assignee.person->id, staff->now);
        return absence ? absence->from : work->follow_up->due_at;
}

/* The notice of a request for help says who asked for what, as the request did. */
static int help_request_quote(Txn *tx, Subject *s, const FollowUp *request)
{
        EventRow *row;
        const int count = store_events_after(tx->store, s->c.number, request->number - 1, 1, tx->arena, &row);
        if (count > 0)
                subject_say(s, PHRASE("%who% asked for help: %what%"), row->event.by, row->event.note);
        return MIN_OF(count, 0);
}

static int notice_enqueue(Txn *tx, int64_t case_number, const Work *work, const Step *reader, WallTime began_at)
{
        Subject s;
        int r = subject_load(tx, case_number, false, &s);
        if (r < 0)
                return r;

        const Person *assignee = work->assignee.person;
        Delivery notice = {
                .case_number = case_number,
                .epoch = s.c.epoch,
                .key = delivery_key_of_delegate_notice(zone_day(assignee->zone, began_at), work->follow_up),
                .sequence = s.c.sequence,
                .recipient = reader->recipient,
                .instead_of = work->cover == COVER_NONE ? TEXT_NONE : assignee->id,
                .why = RECIPIENT_PERSON,
                .message = reader->message,
                .due_at = reader->due_at,
        };
        if (work->kind == WORK_HELP) {
                notice.sequence = work->follow_up->number;
                notice.why = RECIPIENT_MANAGER;
                r = help_request_quote(tx, &s, work->follow_up);
        }
        if (r >= 0)
                r = outbox_reuse_copy(tx, &notice);
        if (r == 0)
                r = outbox_enqueue(tx, &s, &s.c, &notice);
        subject_done(&s);
        return MIN_OF(r, 0);
}

static int work_announce(Txn *tx, const Case *c, const Work *work, const Staff *staff)
{
        const WallTime began_at = cover_began_at(work, staff);
        const LadderScene scene = { .roster = staff->roster, .owner = work->acting, .now = tx->now };
        const StepList readers = ladder_tell_owner(&scene, work_rules(work->kind)->announcement, tx->arena);

        for (size_t i = 0; i < readers.count; i++) {
                int r = history_work_is_known_to(tx, c, work, readers.items[i].recipient, began_at);
                if (r == 0)
                        r = notice_enqueue(tx, c->number, work, &readers.items[i], began_at);
                if (r < 0)
                        return r;
        }
        return 0;
}

/* An assignee who is back before the substitute starts work need not wait for that. */
static int waiting_copies_return(Txn *tx, const Case *c, const Work *work)
{
        Delivery *copies;
        const int count = history_waiting_copies_list(tx, c, work, work->assignee.person->id, &copies);
        if (count <= 0)
                return count;

        CLEANUP(subject_done) Subject s = { 0 };
        int r = subject_load(tx, c->number, false, &s);
        for (int i = 0; i < count && r >= 0; i++)
                r = outbox_readdress(tx, &s, &copies[i], tx->now);
        return MIN_OF(r, 0);
}

/* Tells an assignee who acts again of an item that only their substitute has heard of. */
static int missed_work_announce(Txn *tx, const Case *c, const Work *work, const Staff *staff)
{
        const Person *assignee = work->assignee.person;
        const bool is_assigned_to_person = assignee && !work_rules(work->kind)->is_owners;
        if (!is_assigned_to_person || work->cover != COVER_NONE || work->is_silenced)
                return 0;
        if (absence_at(staff->absences, assignee->id, staff->now))
                return 0;
        const int r = waiting_copies_return(tx, c, work);
        if (r < 0)
                return r;

        const DutyShift shift = case_shift(c, staff->roster, tx->now);
        const Hours hours = shift_hours(&shift, work->assignee);
        const Step reader = { .recipient = assignee->id,
                              .message = work_rules(work->kind)->announcement,
                              .due_at = hours_next_open(&hours, assignee->zone, tx->now) };
        const int was_missed = history_work_was_missed_by(tx, c, work, assignee->id, reader.due_at);
        if (was_missed <= 0)
                return was_missed;
        return notice_enqueue(tx, c->number, work, &reader, tx->now);
}

static int cases_announce(Txn *tx, const Case *cases, int count)
{
        const Staff staff = txn_staff(tx);
        for (const Case *c = cases; c < cases + count; c++) {
                const ArenaMark start = arena_mark(tx->arena);
                const WorkList list = case_work(c, &staff, tx->arena);
                for (const Work *work = list.items; work < list.items + list.count; work++) {
                        const int r = work_needs_notice(work, &staff) ? work_announce(tx, c, work, &staff)
                                                                      : missed_work_announce(tx, c, work, &staff);
                        if (r < 0)
                                return r;
                }
                arena_rewind(tx->arena, start);
        }
        return 0;
}

int substitutes_notify_of_event(Txn *tx, const Case *c, const CaseEvent *event)
{
        const bool may_change_work = event->follow_ups.count > 0 || event->owner.data;
        const bool is_only_reminder = event->kind == EVENT_DUE && text_is(event->by, AUTHOR_CLOCK);
        if (!may_change_work || is_only_reminder || c->follow_ups.count == 0 || c->is_drill)
                return 0;
        return cases_announce(tx, c, 1);
}

static int absent_owners_cases_announce(Txn *tx, Text owner)
{
        CLEANUP(arena_freep) Arena *rows = arena_new(1 << 16);
        for (int are_critical = 0; are_critical <= 1; are_critical++) {
                Case *cases = NULL;
                int r = store_work_queue_of_owner(tx->store, owner, are_critical, INT32_MAX, rows, &cases);
                if (r > 0)
                        r = cases_announce(tx, cases, r);
                if (r < 0)
                        return r;
        }
        return 0;
}

int substitutes_notify(Txn *tx)
{
        CLEANUP(arena_freep) Arena *rows = arena_new(1 << 16);
        Case *cases = NULL;
        int r = store_work_with_follow_ups(tx->store, rows, &cases);
        if (r > 0)
                r = cases_announce(tx, cases, r);

        /* That query leaves out the cases whose only work is to close them. */
        const AbsenceList absences = session_absences(tx->session);
        for (const Absence *a = absences.items; a < absences.items + absences.count && r >= 0; a++)
                if (absence_until_return(absences, a->person, tx->now) == a)
                        r = absent_owners_cases_announce(tx, a->person);
        return r;
}

/* A part-timer stops acting as a substitute when their work ends, and a day off begins at midnight. */
static WallTime part_timer_next_change(const Person *p, WallTime after)
{
        const WallTime midnight = zone_day_begins(p->zone, zone_day(p->zone, after) + 1);
        WorkSpan work;
        return hours_spans(&p->hours, p->zone, after, midnight, &work, 1) > 0 ? work.until : midnight;
}

WallTime substitutes_next_day_off(const Roster *roster, WallTime after)
{
        WallTime next = WALL_NEVER;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (p->covered_weekdays != 0 && wall_before(after, p->until))
                        next = wall_earlier(next, part_timer_next_change(p, after));
        return next;
}
