/* miss_reminders.c - says who has yet to hear of a missed deadline, and with which summary (guarantee L6). */
#include "draft.h"
#include "outbox/recipient.h"
#include "txn/history.h"

typedef struct ReminderList {
        Delivery *items;
        size_t count, capacity;
} ReminderList;

static StepList escalations_to_party(StepList plan, Party party, Arena *arena)
{
        StepList found = { arena_array(arena, Step, plan.count), 0 };
        for (size_t i = 0; i < plan.count; i++)
                if (step_is_escalation(&plan.items[i]) && party_includes(party, plan.items[i].recipient))
                        found.items[found.count++] = plan.items[i];
        return found;
}

static StepList escalations_to_people(StepList plan, Arena *arena)
{
        StepList found = { arena_array(arena, Step, plan.count), 0 };
        for (size_t i = 0; i < plan.count; i++) {
                const Step *step = &plan.items[i];
                const bool has_to_act = step->why != RECIPIENT_CHANNEL && step->why != RECIPIENT_INFORM;
                if (step_is_escalation(step) && has_to_act)
                        found.items[found.count++] = *step;
        }
        return found;
}

/* Returns who must hear of a missed deadline: the manager if any escalation step names them, or else the people in
 * the first step that escalates. */
static StepList miss_recipients(Txn *tx, const Subject *s)
{
        const Roster *roster = s->scene.roster;
        const StepList plan = ladder_plan(&s->scene, tx->arena);
        const Party manager = roster_party(roster, roster_manager(roster, s->scene.owner, tx->now), tx->now);
        StepList steps = escalations_to_party(plan, manager, tx->arena);
        if (steps.count == 0)
                steps = escalations_to_people(plan, tx->arena);

        StepList first = { steps.items, 0 };
        for (size_t i = 0; i < steps.count; i++)
                if (steps.items[i].rung == steps.items[0].rung)
                        first.items[first.count++] = steps.items[i];
        return first;
}

/* Adds the reminder for its recipient, or for whoever gets their messages at `at`. */
static void reminder_add(Txn *tx, const Subject *s, Delivery reminder, WallTime after, WallTime at, ReminderList *list)
{
        const Case *c = &s->c;
        const WallTime missed_at = wall_later(wall_later(case_call_by(c), c->opened_at), c->silenced_until);
        Addressing to = recipient_address(tx, s, &reminder, at);
        if (to.handling == HANDLING_SEND)
                to = (Addressing){ .copies = &reminder, .copy_count = 1 };

        for (size_t i = 0; i < to.copy_count; i++) {
                const Person *reader = txn_recipient(tx, &to.copies[i]);
                if (!reader->gets_daily_summary)
                        continue;
                to.copies[i].due_at = daily_summary_time_after_miss(reader, missed_at, after);
                list->items = arena_grow(tx->arena, list->items, list->count, &list->capacity, sizeof(Delivery));
                list->items[list->count++] = to.copies[i];
        }
}

int summary_miss_reminders(Txn *tx, const Subject *s, WallTime after, WallTime at, Delivery **ret)
{
        const Case *c = &s->c;
        if (c->state != CASE_OPEN || c->mode != MODE_LIVE || c->is_drill)
                return 0;

        const Staff staff = txn_staff(tx);
        const Work call = work_of(c, NULL, &staff, tx->arena);
        const StepList steps = miss_recipients(tx, s);
        ReminderList list = { 0 };
        for (size_t i = 0; i < steps.count; i++) {
                const Step *step = &steps.items[i];
                const int is_reported = history_miss_is_reported(tx, c, step->recipient);
                if (is_reported < 0)
                        return is_reported;
                if (is_reported)
                        continue;
                const SummaryLine line = line_of_work(c, &call, (ReaderRole){ step->why });
                const Person *reader = roster_person(staff.roster, step->recipient, tx->now);
                reminder_add(tx, s, line_delivery(tx, &line, reader), after, at, &list);
        }
        *ret = list.items;
        return (int)list.count;
}
