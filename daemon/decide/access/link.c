#include "access/link.h"

#include <errno.h>

#include "case/delivery_key.h"
#include "case/substitute.h"
#include "case/work.h"
#include "link_parts.h"
#include "store/events.h"
#include "txn/history.h"

Principal principal_at_work(Session *session, Text id, WallTime now)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        Txn tx = txn_new(session, scratch, now);
        const Staff staff = txn_staff(&tx);
        Principal p = principal_of_person(tx.config, id, now);
        for (size_t i = 0; p.person.data && i < staff.roster->person_count; i++) {
                const Person *other = &staff.roster->persons[i];
                if (other != roster_person(staff.roster, other->id, now))
                        continue;
                const Substitute found =
                        substitute_find(&staff, (Party){ other }, COVERING_REQUESTS, TEXT_NONE, scratch);
                if (found.is_delegate && party_includes(found.party, id))
                        principal_add_covered_teams(&p, &LEADER(other->id));
        }
        return p;
}

int principal_add_cover(Session *session, const Case *c, Arena *arena, Principal *p)
{
        if (!p->person.data || p->kind == PRINCIPAL_TEAM || text_equal(p->person, c->owner))
                return 0;
        Txn tx = txn_new(session, arena, p->now);
        const Staff staff = txn_staff(&tx);
        const Party owner = roster_party(staff.roster, c->owner, p->now);
        const Work *reply = work_find(case_work(c, &staff, arena), WORK_REPLY);
        if (reply && work_belongs_to(reply, p->person)) {
                p->covered_case = c->number;
                return 0;
        }

        if (p->kind != PRINCIPAL_PERSON)
                return 0;
        if (!party_includes(substitute_find(&staff, owner, COVERING_REQUESTS, TEXT_NONE, arena).party, p->person))
                return 0;
        const int was_sent = history_colleagues_work_was_sent_to(&tx, c, p->person);
        if (was_sent > 0)
                p->covered_case = c->number;
        return MIN_OF(was_sent, 0);
}

bool is_or_stands_in_for(const Subject *s, Text person, Text other)
{
        if (text_equal(person, other))
                return true;
        const Staff staff = ladder_staff(&s->scene);
        const Party party = roster_party(staff.roster, other, staff.now);
        const Text excluded = text_equal(other, s->c.owner) ? TEXT_NONE : s->c.owner;
        return party_includes(substitute_find(&staff, party, COVERING_REQUESTS, excluded, s->memory).party, person);
}

static WorkList subject_work(const Subject *s)
{
        const Staff staff = ladder_staff(&s->scene);
        return case_work(&s->c, &staff, s->memory);
}

bool principal_has_part_in_work(const Principal *p, WorkList list)
{
        for (const Work *work = list.items; work < list.items + list.count; work++)
                if (work_belongs_to(work, p->person) || principal_supervises(p, party_id(work->assignee)))
                        return true;
        return false;
}

bool access_has_to_answer(const Subject *s, Text person)
{
        const Work *reply = work_find(subject_work(s), WORK_REPLY);
        return reply && work_belongs_to(reply, person);
}

RecipientKind access_role(const Subject *s, Text person)
{
        const Party owner = s->scene.owner, catch_all = s->scene.catch_all;
        /* The catch-all stands in for a leaver, but the leaver's closed cases remain those of their team. */
        const Party last = roster_party_or_leaver(s->scene.roster, s->c.owner, s->scene.now);
        const bool has_left = last.person && !roster_person(s->scene.roster, s->c.owner, s->scene.now);
        const struct {
                bool holds;
                RecipientKind role;
        } roles[] = {
                { text_equal(party_id(owner), person) || group_has(owner.group, person), RECIPIENT_OWNER },
                { is_or_stands_in_for(s, person, roster_manager(s->scene.roster, owner, s->scene.now)),
                  RECIPIENT_MANAGER },
                { is_or_stands_in_for(s, person, party_director(owner)), RECIPIENT_DIRECTOR },
                { has_left && is_or_stands_in_for(s, person, party_manager(last)), RECIPIENT_MANAGER },
                { has_left && is_or_stands_in_for(s, person, party_director(last)), RECIPIENT_DIRECTOR },
                { owner.person && text_equal(owner.person->delegate, person), RECIPIENT_DELEGATE },
                { text_equal(party_id(catch_all), person) || group_has(catch_all.group, person), RECIPIENT_CATCH_ALL },
                { work_list_involves(subject_work(s), person), RECIPIENT_PERSON },
                /* This holds even after the substitute has replied to the customer. */
                { is_or_stands_in_for(s, person, s->c.owner), RECIPIENT_DELEGATE },
        };
        for (size_t i = 0; i < COUNT_OF(roles); i++)
                if (roles[i].holds)
                        return roles[i].role;
        return RECIPIENT_INFORM;
}

/* Returns whether a colleague has claimed the case from the principal's group. The principal may have been calling
 * the customer at that moment, and must be able to record the call. */
static bool was_claimed_from_group(const Principal *p, const EventRow *newest, int count)
{
        const EventRow *last = events_last_owner(newest, count);
        if (!last || last->event.kind == EVENT_ASSIGN || last->event.kind == EVENT_FLAGGED)
                return false;
        const EventRow *before = events_last_owner(last + 1, count - 1 - (int)(last - newest));
        return before && before->event.owner_is_group && principal_has_owner_rights(p, before->event.owner);
}

bool names_recipient(const Subject *s, const Delivery *row)
{
        if (row->why == RECIPIENT_INFORM)
                return true;
        if (delivery_step(row) < 0)
                return false;
        if (row->why == RECIPIENT_DELEGATE)
                return s->scene.owner.person && text_equal(s->scene.owner.person->delegate,
                                                           row->instead_of.data ? row->instead_of : row->recipient);
        return row->why == RECIPIENT_PERSON || row->why == RECIPIENT_GROUP || row->why == RECIPIENT_FIELD;
}

static bool is_about_open_work(const Case *c, const Delivery *row)
{
        if (is_of_follow_up(row->message))
                return delivery_follow_up(c, row) != NULL;
        return row->epoch == c->epoch && (c->state != CASE_CLOSED || c->follow_ups.count > 0);
}

bool intended_recipient_is_unreachable(const Txn *tx, const Delivery *forwarded)
{
        const Person *intended = roster_person(&tx->config->roster, forwarded->instead_of, tx->now);
        if (!intended)
                return false;

        /* A message from before the addresses were disabled was forwarded for another reason, such as an absence. */
        const WallTime sent_at = forwarded->state == DELIVERY_PENDING ? tx->now : forwarded->ended_at;
        bool had_channel = false;
        for (size_t i = 0; i < intended->channel_count; i++)
                had_channel |= wall_before(
                        sent_at, session_address_disabled_at(tx->session, intended->channels[i], intended->id));
        if (!had_channel)
                return true;

        MessageStates theirs;
        if (history_message_states(tx, forwarded, intended->id, &theirs) < 0)
                return false;
        return theirs.has[DELIVERY_FAILED] && !theirs.has[DELIVERY_ACCEPTED];
}

/* Returns 1 if a notification gives the person a part in the case that no role shows: the configuration names them or
 * somebody for whom they stand in, or they have the open work of a colleague who cannot be notified. Being named counts
 * only since `hand_over`, the sequence of the event that gave the case to its owner. */
static int is_involved_by_notification(const Txn *tx, const Subject *s, Text person, int32_t hand_over)
{
        Delivery *rows;
        const int count = history_messages_list(tx, &s->c, person, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                const Text intended = row->instead_of.data ? row->instead_of : person;
                if (row->sequence >= hand_over && names_recipient(s, row) && is_or_stands_in_for(s, person, intended))
                        return 1;
                if (row->instead_of.data && is_about_open_work(&s->c, row) &&
                    intended_recipient_is_unreachable(tx, row))
                        return 1;
        }
        return MIN_OF(count, 0);
}

/* Returns 1 if somebody who is neither the owner nor a superior has a part in the case now. */
static int is_involved(const Txn *tx, const Subject *s, const Principal *holder)
{
        Principal p = *holder;
        int r = principal_add_cover(tx->session, &s->c, tx->arena, &p);
        if (r < 0)
                return r;
        if (principal_has_part_in_work(&p, subject_work(s)) || access_decide(&p, OPERATION_ACT, &s->c) != ACCESS_NONE)
                return 1;

        EventRow *events;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &events);
        if (count < 0)
                return count;
        if (was_claimed_from_group(&p, events, count))
                return 1;
        const EventRow *hand_over = events_last_owner(events, count);
        return is_involved_by_notification(tx, s, p.person, hand_over ? hand_over->sequence : 0);
}

/* A delegate has that role at all times, but a part in the case only while they cover or a step names them. */
static bool role_opens_case(RecipientKind role)
{
        return role != RECIPIENT_INFORM && role != RECIPIENT_DELEGATE;
}

int access_link_opens(Session *session, const CaseLink *link, Arena *arena, bool *ret)
{
        const Principal *p = link->holder;
        if (case_mode_tells_nobody(link->c->mode))
                return -ENOENT;
        if (role_opens_case(link->role) || principal_supervises(p, link->c->owner)) {
                *ret = true;
                return 0;
        }

        Txn tx = txn_new(session, arena, p->now);
        Subject s;
        int r = subject_load(&tx, link->c->number, false, &s);
        if (r < 0)
                return r;
        r = is_involved(&tx, &s, p);
        subject_done(&s);
        if (r < 0)
                return r;
        *ret = r > 0;
        return 0;
}

int access_had_work(Store *store, int64_t number, Text person, Arena *arena)
{
        EventRow *events;
        int count = store_events(store, number, PAGE_ALL, arena, &events);
        if (count < 0)
                return count;
        if (events_name_owner(events, count, person))
                return 1;

        return history_work_was_sent_to(&(Txn){ .store = store, .arena = arena }, &(Case){ .number = number }, person);
}

/* Returns 0 if the person has ever owned the case or acted on it, and so may learn who has it now; otherwise
 * -ENOENT. */
static int past_involvement_require(Store *store, const Principal *p, int64_t number, Arena *arena)
{
        EventRow *events;
        const int count = store_events(store, number, PAGE_ALL, arena, &events);
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &events[i].event;
                if ((e->owner.data && principal_has_owner_rights(p, e->owner)) ||
                    (text_equal(e->by, p->person) && !case_event_is_customers(e)))
                        return 0;
        }
        return count < 0 ? count : -ENOENT;
}

int access_check_without_link(Session *session, const Principal *p, int64_t number, Arena *arena)
{
        Txn tx = txn_new(session, arena, p->now);
        Subject s;
        int r = p->person.data ? subject_load(&tx, number, false, &s) : -ENOENT;
        if (r < 0)
                return r;
        const bool has_part = role_opens_case(access_role(&s, p->person)) ||
                              principal_has_part_in_work(p, subject_work(&s)) ||
                              access_decide(p, OPERATION_ACT, &s.c) != ACCESS_NONE;
        const bool reads_all = p->is_case_reader && !s.c.is_drill;
        subject_done(&s);
        if (has_part || reads_all)
                return 0;

        /* They could have a link that has not expired. */
        r = history_has_message_since(&tx, &(Case){ .number = number }, p->person, wall_sub(p->now, LINK_LASTS));
        if (r != 0)
                return MIN_OF(r, 0);
        return past_involvement_require(tx.store, p, number, arena);
}

static bool message_asks_to_act(Message message)
{
        return message == MESSAGE_HELP_NEEDED || message == MESSAGE_WINDOW_MISSED || message == MESSAGE_WAITING_LIST ||
               message == MESSAGE_UNANSWERED;
}

static bool steps_ask_person_to_act(StepList steps, Text person, WallTime at)
{
        for (const Step *s = steps.items; s && s < steps.items + steps.count; s++)
                if (text_equal(s->recipient, person) && s->due_at.us <= at.us && message_asks_to_act(s->message))
                        return true;
        return false;
}

/* A former owner may still open the case: for a commitment, as a delegate or as the catch-all owner. But they see
 * its history only up to the hand-over, unless somebody has asked for their help since. */
int access_history_end(Store *store, const CaseLink *link, Arena *arena, int32_t *ret)
{
        const Principal *p = link->holder;
        EventRow *events = NULL;
        const bool is_owner_or_superior =
                link->role == RECIPIENT_OWNER || link->role == RECIPIENT_MANAGER || link->role == RECIPIENT_DIRECTOR;
        const bool is_responsible =
                is_owner_or_superior || p->is_case_reader || principal_supervises(p, link->c->owner);
        const int count = is_responsible ? 0 : store_events(store, link->c->number, PAGE_ALL, arena, &events);
        bool is_owner = false;
        *ret = INT32_MAX;
        for (int i = count - 1; i >= 0; i--) {
                const CaseEvent *e = &events[i].event;
                const bool is_claim =
                        e->kind == EVENT_CLAIM || event_kind_is_attempt(e->kind) || e->kind == EVENT_CONTACT;
                if (e->owner.data && (!is_claim || !is_owner)) { /* a claim keeps the case within its group */
                        *ret = is_owner ? events[i].sequence : *ret;
                        is_owner = principal_has_owner_rights(p, e->owner);
                }
                const bool is_asked = (e->kind == EVENT_REFER && principal_has_owner_rights(p, e->keeper)) ||
                                      steps_ask_person_to_act(e->tells, p->person, WALL_NEVER) ||
                                      steps_ask_person_to_act(e->steps, p->person, e->at);
                if (is_owner || (is_asked && !text_equal(e->by, p->person)))
                        *ret = INT32_MAX;
        }
        return MIN_OF(count, 0);
}
