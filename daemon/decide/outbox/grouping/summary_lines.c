/* summary_lines.c - computes from the cases which overdue work a reader's daily summary lists: their own, that of their
 * groups and direct reports, and what a step has escalated to them. A substitute gets the absent person's lines. */
#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/recipient.h"
#include "store/case_scan.h"
#include "store/grouping.h"
#include "store/outbox.h"

enum {
        ESCALATIONS_MAX = 500,
        /* How long a case stays listed for somebody other than the manager after a single escalation to them. */
        ESCALATION_DAYS = 30,
        DELIVERIES_MAX = 256 /* how many of a case's newest deliveries are searched */
};

static Delivery line_new(const Txn *tx, const Case *c, const FollowUp *work, Delivery address)
{
        return (Delivery){ .case_number = c->number,
                           .epoch = c->epoch,
                           .key = delivery_key_of_summary_line(zone_day(txn_recipient(tx, &address)->zone, tx->now),
                                                               work),
                           .sequence = c->sequence,
                           .recipient = address.recipient,
                           .instead_of = address.instead_of,
                           .why = address.why,
                           .message = overdue_work_message_kind(work),
                           .due_at = tx->now,
                           .next_at = tx->now,
                           .rank = list_rank(c, NULL) };
}

/* ---- a reader's lines -------------------------------------------------------------------------------------------- */

typedef struct LineSearch {
        Txn *tx;
        Text reader;
        Delivery *lines;
        size_t count, capacity;
} LineSearch;

static void line_add_if_overdue(LineSearch *search, const Case *c, const FollowUp *work, Delivery address)
{
        Txn *tx = search->tx;
        if (!work_or_first_contact_is_overdue(c, work, tx->now) ||
            summary_is_silenced(tx, c, overdue_work_message_kind(work)))
                return;
        search->lines = arena_grow(tx->arena, search->lines, search->count, &search->capacity, sizeof(Delivery));
        search->lines[search->count++] = line_new(tx, c, work, address);
}

static bool reader_is_or_covers(const LineSearch *search, Text person, RecipientKind why, Text excluded, Delivery *ret)
{
        Txn *tx = search->tx;
        const bool is_self = text_equal(person, search->reader);
        *ret = (Delivery){ .recipient = search->reader, .why = why, .instead_of = is_self ? TEXT_NONE : person };
        const Staff staff = txn_staff(tx);
        const Party delegate = {
                why == RECIPIENT_OWNER ? NULL
                                       : staff_day_off_delegate(&staff, roster_person(staff.roster, person, tx->now))
        };
        return is_self || party_includes(delegate, search->reader) ||
               (recipient_cover_reason(tx, person, tx->now) != COVER_NONE &&
                party_includes(recipient_substitute(tx, NULL, person, excluded, tx->now), search->reader));
}

/* Returns whether the assignee's work belongs in the reader's summary. If so, *ret has the recipient and their role. */
static bool concerns_reader(const LineSearch *search, Party assignee, Delivery *ret)
{
        Txn *tx = search->tx;
        if (party_includes(assignee, search->reader))
                return reader_is_or_covers(search, search->reader, RECIPIENT_OWNER, TEXT_NONE, ret);
        const LadderScene scene = { .roster = &tx->config->roster, .owner = assignee, .now = tx->now };
        const ArenaMark start = arena_mark(tx->arena);
        const StepList above = ladder_tell_above(&scene, MESSAGE_WINDOW_MISSED, tx->arena);
        bool is_above = false;
        for (size_t i = 0; i < above.count && !is_above; i++)
                is_above = reader_is_or_covers(search, above.items[i].recipient, above.items[i].why, party_id(assignee),
                                               ret);
        arena_rewind(tx->arena, start);
        if (is_above)
                return true;
        return absence_at(session_absences(tx->session), party_id(assignee), tx->now) &&
               reader_is_or_covers(search, party_id(assignee), RECIPIENT_OWNER, TEXT_NONE, ret);
}

static int owner_overdue_lines_add(LineSearch *search, Party owner)
{
        Delivery address;
        Case *cases;
        Txn *tx = search->tx;
        if (!concerns_reader(search, owner, &address))
                return 0;
        CLEANUP(arena_freep) Arena *rows = arena_new(1 << 16);
        const int count = store_overdue_of_owner(tx->store, party_id(owner), tx->now, rows, &cases);
        for (int i = 0; i < count; i++)
                line_add_if_overdue(
                        search, &cases[i],
                        cases[i].state == CASE_OPEN ? NULL : follow_up_last(cases[i].follow_ups, FOLLOW_UP_RESOLUTION),
                        address);
        return MIN_OF(count, 0);
}

/* Adds lines for a case's overdue commitments and replies. These have their own assignee, and remain after the case
 * is closed. */
static int overdue_task_lines_add(const void *row, void *userdata)
{
        LineSearch *search = userdata;
        const Case *c = row;
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *work = &c->follow_ups.items[i];
                Delivery address;
                if (work->kind == FOLLOW_UP_RESOLUTION || !work_or_first_contact_is_overdue(c, work, search->tx->now))
                        continue;
                const Subject s = { .c = *c };
                /* A reply concerns the owner's managers even while a substitute has to write it. */
                const bool may_concern_managers =
                        work->kind == FOLLOW_UP_REPLY && !text_equal(search->reader, c->owner);
                if (concerns_reader(search, responsible_party(search->tx, &s, work), &address) ||
                    (may_concern_managers &&
                     concerns_reader(search, responsible_party(search->tx, &s, NULL), &address)))
                        line_add_if_overdue(search, c, work, address);
        }
        return 0;
}

static int escalated_line_add_if_overdue(LineSearch *search, const Delivery *step)
{
        Subject s;
        const int r = subject_load(search->tx, step->case_number, false, &s);
        if (r < 0)
                return r;
        const ArenaMark start = arena_mark(search->tx->arena);
        const bool is_recipient = recipient_address(search->tx, &s, step, search->tx->now).handling == HANDLING_SEND;
        arena_rewind(search->tx->arena, start);
        if (is_recipient)
                line_add_if_overdue(search, &s.c, NULL, *step);
        subject_done(&s);
        return 0;
}

int summary_lines_compute(Txn *tx, Text reader, Delivery **ret)
{
        const Roster *roster = &tx->config->roster;
        LineSearch search = { tx, reader };
        Delivery *steps;
        const WallTime since = wall_sub(tx->now, span_times(SPAN_DAY, ESCALATION_DAYS));
        const int count =
                store_escalations_beyond_manager(tx->store, reader, since, ESCALATIONS_MAX, tx->arena, &steps);
        int r = count < 0 ? count : store_scan_live_cases_with_follow_ups(tx->store, overdue_task_lines_add, &search);
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count && r >= 0; p++)
                if (!wall_before(tx->now, p->from) && wall_before(tx->now, p->until))
                        r = owner_overdue_lines_add(&search, (Party){ .person = p });
        for (size_t i = 0; i < roster->group_count && r >= 0; i++)
                r = owner_overdue_lines_add(&search, (Party){ .group = &roster->groups[i] });
        for (int i = 0; i < count && r >= 0; i++)
                r = escalated_line_add_if_overdue(&search, &steps[i]);
        *ret = search.lines;
        return r < 0 ? r : (int)search.count;
}

/* No silence applies to a commitment, because the customer was promised its date. */
bool summary_is_silenced(const Txn *tx, const Case *c, Message message)
{
        return !is_of_commitment(message) &&
               silence_find(session_silences(tx->session), &tx->config->roster, c, tx->now);
}

/* ---- a missed deadline that no escalation has reported (L6) ------------------------------------------------------ */

/* Returns who must hear of a missed deadline: the manager if any escalation step names them, or else the people in
 * the first step that escalates. */
static StepList missed_deadline_recipients(Txn *tx, const Subject *s)
{
        StepList plan = ladder_plan(&s->scene, tx->arena), found = { plan.items, 0 };
        const Party manager =
                roster_party(s->scene.roster, roster_manager(s->scene.roster, s->scene.owner, tx->now), tx->now);
        bool has_manager = false;
        for (size_t i = 0; i < plan.count; i++)
                has_manager |= step_is_escalation(&plan.items[i]) && party_includes(manager, plan.items[i].recipient);
        for (size_t i = 0; i < plan.count; i++) {
                const Step step = plan.items[i];
                const bool is_reader = has_manager ? party_includes(manager, step.recipient)
                                                   : step.why != RECIPIENT_CHANNEL && step.why != RECIPIENT_INFORM;
                if (step_is_escalation(&step) && is_reader && (found.count == 0 || found.items[0].rung == step.rung))
                        found.items[found.count++] = step;
        }
        return found;
}

int summary_miss_is_reported(Txn *tx, const Case *c, Text reader)
{
        Delivery *rows;
        const int count =
                store_deliveries(tx->store, &(DeliveryFilter){ c->number, .limit = DELIVERIES_MAX }, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                const bool is_theirs = text_equal(row->recipient, reader) || text_equal(row->instead_of, reader);
                const bool is_held = wall_before(tx->now, row->due_at) || row->obstacle == OBSTACLE_ALERT;
                const bool is_on_its_way =
                        row->state == DELIVERY_PENDING && row->list == 0 && delivery_is_of_step(row) && !is_held;
                const bool has_arrived =
                        row->state == DELIVERY_ACCEPTED && !wall_before(row->ended_at, case_call_by(c));
                const bool is_escalation = row->why != RECIPIENT_OWNER &&
                                           (delivery_is_of_step(row) || row->message == MESSAGE_WINDOW_MISSED);
                if (is_theirs && is_escalation && (is_on_its_way || has_arrived))
                        return 1;
        }
        return MIN_OF(count, 0);
}

int summary_unreported_lines(Txn *tx, const Subject *s, WallTime after, WallTime at, Delivery **ret)
{
        const Case *c = &s->c;
        LineSearch found = { tx };
        if (c->state != CASE_OPEN || c->mode != MODE_LIVE || c->is_drill)
                return 0;
        const WallTime missed_at = wall_later(wall_later(case_call_by(c), c->opened_at), c->silenced_until);
        const StepList readers = missed_deadline_recipients(tx, s);
        for (const Step *step = readers.items; step < readers.items + readers.count; step++) {
                const int is_reported = summary_miss_is_reported(tx, c, step->recipient);
                if (is_reported < 0)
                        return is_reported;
                Delivery own = line_new(tx, c, NULL, (Delivery){ .recipient = step->recipient, .why = step->why });
                Addressing to = recipient_address(tx, s, &own, at);
                if (to.handling == HANDLING_SEND)
                        to = (Addressing){ .copies = &own, .copy_count = 1 };
                for (size_t i = 0; i < to.copy_count && !is_reported; i++) {
                        const Person *reader = txn_recipient(tx, &to.copies[i]);
                        to.copies[i].due_at = daily_summary_time_after_miss(reader, missed_at, after);
                        found.lines =
                                arena_grow(tx->arena, found.lines, found.count, &found.capacity, sizeof(Delivery));
                        if (reader->gets_daily_summary)
                                found.lines[found.count++] = to.copies[i];
                }
        }
        *ret = found.lines;
        return (int)found.count;
}
