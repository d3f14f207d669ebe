/* gate.c - does a message go now, or does it wait on a list? Each reader has a gate on each channel for each kind of list:
 * it knows when the last message went through, and which list gathers behind it. list.c has what becomes of that. */
#include "outbox/lists.h"

/* Above its owner's budget: it has waited for their morning, where not even the first goes by itself. */
static bool is_put_by(const Case *c, const Delivery *row)
{
        return c && c->cover.why == COVER_BUDGET && row->message == MESSAGE_ALERT &&
               text_equal(c->cover.of, row->recipient);
}

/* A system and a pager keep a ticket or an incident for each case, which a list would neither open nor end. */
static ListKind gate_kind(const Work *w, const Subject *s, const Case *c, const Delivery *row)
{
        ListKind kind = list_kind(row, s->policy);
        if (row->hold != HOLD_UNASKED || row->attempts > 0 ||
            !(list_is_of_morning(kind) || is_put_by(c, row) || quiet_is_on(&w->config->quiet)))
                return LIST_KIND_MAX;
        const Channel *channel = config_channel(w->config, row->channel);
        if (!roster_person(&w->config->roster, row->recipient, w->now))
                return channel->is_shared && !list_is_of_morning(kind) && !work_is_win(w, row) ? kind : LIST_KIND_MAX;
        return channel->type == CHANNEL_PAGERDUTY && kind < LIST_OF_TOO_OLD ? LIST_KIND_MAX : kind;
}

/* What has passed by a clock that ran ahead keeps nothing waiting. */
static int gate_load(Work *w, const Delivery *row, ListKind kind, GateRow *ret)
{
        *ret = (GateRow){ .recipient = row->recipient, .channel = row->channel, .kind = kind };
        int r = store_gate_load(w->store, w->arena, ret);
        if (ret->passed_at.us > w->now.us)
                ret->passed_at = WALL_NONE;
        return r;
}

/* Of a gate that opens by the rules of `quiet`: when, and by which of them. */
static int gate_opens(Work *w, const GateRow *gate, WallTime *ret, Hold *ret_hold)
{
        const Quiet *quiet = &w->config->quiet;
        WallTime oldest = WALL_NONE;
        int r = quiet->at_most > 0 ? store_passed_at(w->store, gate->recipient, w->now, quiet->at_most, &oldest) : 0;
        WallTime storm = wall_is_set(gate->passed_at) ? wall_add(gate->passed_at, quiet->together) : w->now;
        WallTime limit = wall_is_set(oldest) ? wall_add(oldest, quiet->within) : w->now;
        *ret = wall_later(w->now, wall_later(storm, limit));
        *ret_hold = limit.us > wall_later(storm, w->now).us || quiet->together.us == 0 ? HOLD_LIMIT : HOLD_STORM;
        return r;
}

static int gate_pass(Work *w, GateRow *gate, Delivery *row)
{
        const Quiet *quiet = &w->config->quiet;
        bool counts = quiet->at_most > 0 && row->hold == HOLD_UNASKED && !list_is_of_morning(gate->kind);
        gate->passed_at = w->now;
        row->hold = HOLD_NONE;
        int r = store_gate_save(w->store, gate);
        if (r >= 0 && counts)
                r = store_passed_add(w->store, gate->recipient, w->now, wall_sub(w->now, quiet->within));
        return r < 0 ? r : store_delivery_save(w->store, row);
}

int work_list_pass(Work *w, Delivery *list)
{
        GateRow gate;
        Hold hold;
        int r = gate_load(w, list, list_kind(list, NULL), &gate);
        if (r >= 0 && list->hold == HOLD_UNASKED && !list_is_of_morning(gate.kind))
                r = gate_opens(w, &gate, &list->next_at, &hold);
        return r < 0 || list->next_at.us > w->now.us ? r : gate_pass(w, &gate, list);
}

/* ---- onto a list ------------------------------------------------------------------------------------------------ */

static int list_begin(Work *w, GateRow *gate, const Delivery *first, WallTime due_at, WallTime next_at)
{
        Delivery list = {
                .epoch = EPOCH_OF_LISTS,
                .rung = -1,
                .occurrence = OCCURRENCE_OWN,
                .recipient = gate->recipient,
                .channel = gate->channel,
                .why = first->why,
                .message = MESSAGE_LIST,
                .due_at = due_at,
                .next_at = next_at,
                .note = text_from(list_kind_text(gate->kind)),
        };
        channels_expect(w->turn->channels, list.channel, next_at);
        int r = store_delivery_add(w->store, &list);
        gate->list = list.occurrence;
        return r < 0 ? r : store_gate_save(w->store, gate);
}

/* What may come at any time does not wait for the morning because others do. */
static int list_hurry(Work *w, Delivery *list, WallTime at)
{
        at = wall_later(at, list->due_at);
        if (list->state != DELIVERY_PENDING || wall_is_set(list->first_tried_at) || list->next_at.us <= at.us)
                return 0;
        list->next_at = at;
        channels_expect(w->turn->channels, list->channel, at);
        return store_delivery_save(w->store, list);
}

/* A case stands on a list once, with the latest of its rungs. */
static int entry_add(Work *w, Subject *s, const Case *c, Delivery *row)
{
        Delivery *others;
        int count = row->rung >= 0 ? store_entries_of_case(w->store, row->case_number, row->row, w->arena, &others) : 0;
        int r = count < 0 ? count : subject_answer(w, s);
        for (int i = 0; i < count && r >= 0; i++)
                if (others[i].list == row->list && others[i].rung >= 0)
                        r = work_drop(w, &others[i], TEXT("a later message has taken its place on the list"));
        row->next_at = WALL_NONE;
        row->rank = list_rank(c, s->response);
        return r < 0 ? r : store_delivery_save(w->store, row);
}

/* One a morning; that of a morning on which the service was down comes late. */
static WallTime morning_next(const Work *w, const GateRow *gate, const ListSight *last, const Delivery *row)
{
        bool is_spent = last->first && last->first->due_at.us <= w->now.us;
        WallTime had = wall_later(gate->passed_at, is_spent ? last->first->due_at : WALL_NONE);
        return list_morning(gate->kind, roster_person(&w->config->roster, row->recipient, w->now),
                            wall_later(row->due_at, (WallTime){ had.us + 1 }));
}

static int gate_ask(Work *w, GateRow *gate, Subject *s, const Case *c, Delivery *row)
{
        ListSight last;
        WallTime at = w->now;
        Hold hold = HOLD_MORNING;
        int r = work_list_look(w, gate->list, &last);
        if (r >= 0 && list_is_of_morning(gate->kind))
                at = morning_next(w, gate, &last, row);
        else if (r >= 0)
                r = gate_opens(w, gate, &at, &hold);
        if (r < 0)
                return r;
        if (is_put_by(c, row))
                hold = HOLD_MORNING;
        bool gathers = last.state == DELIVERY_PENDING && !last.is_out;
        if (!gathers && hold != HOLD_MORNING && at.us <= w->now.us)
                return gate_pass(w, gate, row);
        WallTime there = work_reader_is_there_at(w, row, s->policy, at);
        r = gathers ? list_hurry(w, last.first, there) : list_begin(w, gate, row, at, there);
        if (gathers && last.is_given_up && is_owner_alert(row->message, row->why))
                work_wake(w, row->case_number);
        row->list = gate->list;
        row->hold = hold;
        return r < 0 ? r : entry_add(w, s, c, row);
}

int work_gate(Work *w, Subject *s, const Case *c, Delivery *row)
{
        GateRow gate;
        ListKind kind = gate_kind(w, s, c, row);
        if (kind == LIST_KIND_MAX || (c && c->is_drill)) /* which is timed, and must keep no real alert waiting */
                return 0;
        int r = gate_load(w, row, kind, &gate);
        return r < 0 ? r : gate_ask(w, &gate, s, c, row);
}

int work_entries_follow(Work *w, Subject *s, const CaseEvent *event, const Case *now)
{
        Delivery *rows;
        bool is_at_it = event->kind == EVENT_ATTEMPT || event->kind == EVENT_PLAN || event->kind == EVENT_APPOINTMENT;
        bool has_moved = s->c.state != CASE_NEW && s->c.severity != now->severity;
        if (has_moved && now->severity == SEVERITY_CRITICAL && now->cover.why != COVER_NONE)
                work_wake(w, now->number); /* its alert may wait for a morning */
        if (!has_moved && !(is_at_it && quiet_is_on(&w->config->quiet)))
                return 0;
        int count = store_entries_of_case(w->store, now->number, 0, w->arena, &rows);
        int r = count > 0 ? subject_answer(w, s) : count;
        for (int i = 0; i < count && r >= 0; i++) {
                rows[i].rank = list_rank(now, s->response);
                r = is_at_it && rows[i].message == MESSAGE_REMINDER
                            ? work_drop(w, &rows[i], TEXT("somebody has tried or planned the call meanwhile"))
                            : store_delivery_save(w->store, &rows[i]);
        }
        return r;
}
