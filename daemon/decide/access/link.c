#include "access/link.h"

#include <errno.h>

#include "case/delivery_key.h"
#include "case/overdue.h"
#include "case/substitute.h"
#include "config/team_channel.h"
#include "store/outbox.h"

enum {
        NOTIFICATIONS_MAX = 1000 /* how many of a case's newest notifications are searched */
};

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

/* Returns 1 if the person has got a notification that asks for the owner's work, 0 if not, or a negative errno. */
static int owners_work_was_sent_to(Store *store, const Case *c, Text person, Arena *arena)
{
        Delivery *rows;
        const int count =
                store_deliveries(store, &(DeliveryFilter){ c->number, .limit = NOTIFICATIONS_MAX }, arena, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                const bool is_forwarded_work = row->instead_of.data && delivery_is_to_assignee(row);
                const bool is_owners_work = is_forwarded_work || row->why == RECIPIENT_DELEGATE;
                if (is_owners_work && text_equal(row->recipient, person) && !delivery_has_ended_unsent(row))
                        return 1;
        }
        return MIN_OF(count, 0);
}

int principal_add_cover(Session *session, const Case *c, Arena *arena, Principal *p)
{
        if (!p->person.data || p->kind == PRINCIPAL_TEAM || text_equal(p->person, c->owner))
                return 0;
        Txn tx = txn_new(session, arena, p->now);
        const Staff staff = txn_staff(&tx);
        const Party owner = roster_party(staff.roster, c->owner, p->now);
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        if (reply && principal_has_owner_rights(p, reply->who) && !reply_has_returned(&staff, c, reply)) {
                p->covered_case = c->number;
                return 0;
        }

        if (p->kind != PRINCIPAL_PERSON)
                return 0;
        if (!party_includes(substitute_find(&staff, owner, COVERING_REQUESTS, TEXT_NONE, arena).party, p->person))
                return 0;
        const int was_sent = owners_work_was_sent_to(tx.store, c, p->person, arena);
        if (was_sent > 0)
                p->covered_case = c->number;
        return MIN_OF(was_sent, 0);
}

/* Returns whether `person` is `other`, or stands in for `other` during an absence or a day off. The owner never stands
 * in for their own manager or colleague. */
static bool is_or_stands_in_for(const Subject *s, Text person, Text other)
{
        if (text_equal(person, other))
                return true;
        const Staff staff = ladder_staff(&s->scene);
        const Party party = roster_party(staff.roster, other, staff.now);
        const Text excluded = text_equal(other, s->c.owner) ? TEXT_NONE : s->c.owner;
        return party_includes(substitute_find(&staff, party, COVERING_REQUESTS, excluded, s->memory).party, person);
}

static bool is_responsible_for_follow_up(const Subject *s, Text person, const FollowUp *f)
{
        const Staff staff = ladder_staff(&s->scene);
        if (f->kind == FOLLOW_UP_REPLY && reply_has_returned(&staff, &s->c, f))
                return is_or_stands_in_for(s, person, s->c.owner);
        return is_or_stands_in_for(s, person, f->who) || group_has(roster_group(s->scene.roster, f->who), person);
}

static bool has_follow_up(const Subject *s, Text person)
{
        for (size_t i = 0; i < s->c.follow_ups.count; i++)
                if (is_responsible_for_follow_up(s, person, &s->c.follow_ups.items[i]))
                        return true;
        return false;
}

bool access_has_to_answer(const Subject *s, Text person)
{
        const FollowUp *reply = follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY);
        return reply && is_responsible_for_follow_up(s, person, reply);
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
                { has_follow_up(s, person), RECIPIENT_PERSON },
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

/* Returns whether a route's `inform` or a step has named the message's recipient. Steps that tell the owner or a
 * superior name only a role. */
static bool names_recipient(const Subject *s, const Delivery *row)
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

/* Returns whether the person for whom a forwarded message was meant still cannot get it: all their channels are
 * disabled, or their own copy has failed. */
static bool intended_recipient_is_unreachable(const Txn *tx, const Delivery *forwarded, const Delivery *rows, int count)
{
        const Person *intended = roster_person(&tx->config->roster, forwarded->instead_of, tx->now);
        if (!intended)
                return false;
        bool has_channel = false;
        for (size_t i = 0; i < intended->channel_count; i++)
                has_channel |= !session_address_is_disabled(tx->session, intended->channels[i], intended->id);

        Delivery theirs = *forwarded;
        theirs.recipient = intended->id;
        bool has_state[DELIVERY_STATE_MAX] = { false };
        for (int i = 0; i < count; i++)
                has_state[rows[i].state] |= delivery_is_same_notification(&rows[i], &theirs);
        return !has_channel || (has_state[DELIVERY_FAILED] && !has_state[DELIVERY_ACCEPTED]);
}

/* Returns 1 if a notification gives the person a part in the case that no role shows: the configuration names them or
 * somebody for whom they stand in, or they have the open work of a colleague who cannot be notified. Being named counts
 * only since `hand_over`, the sequence of the event that gave the case to its owner. */
static int is_involved_by_notification(const Txn *tx, const Subject *s, Text person, int32_t hand_over)
{
        Delivery *rows;
        const DeliveryFilter filter = { s->c.number, .limit = NOTIFICATIONS_MAX };
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                if (!text_equal(row->recipient, person) || row->state == DELIVERY_DROPPED)
                        continue;
                const Text intended = row->instead_of.data ? row->instead_of : person;
                if (row->sequence >= hand_over && names_recipient(s, row) && is_or_stands_in_for(s, person, intended))
                        return 1;
                if (row->instead_of.data && is_about_open_work(&s->c, row) &&
                    intended_recipient_is_unreachable(tx, row, rows, count))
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
        if (has_follow_up(s, p.person) || access_decide(&p, OPERATION_SETTLE, &s->c) != ACCESS_NONE)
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

        Delivery *rows;
        count = store_deliveries(store, &(DeliveryFilter){ number, .limit = NOTIFICATIONS_MAX }, arena, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                const bool is_work = row->instead_of.data || delivery_is_to_assignee(row);
                if (is_work && text_equal(row->recipient, person) && !delivery_has_ended_unsent(row))
                        return 1;
        }
        return MIN_OF(count, 0);
}

/* Returns 0 if the person has a notification about the case whose link has not expired; otherwise -ENOENT. */
static int recent_notification_require(Store *store, const Principal *p, int64_t number, Arena *arena)
{
        Delivery *rows;
        const int count =
                store_deliveries(store, &(DeliveryFilter){ number, .limit = NOTIFICATIONS_MAX }, arena, &rows);
        for (int i = 0; i < count; i++)
                if (text_equal(rows[i].recipient, p->person) && !is_for_customer(rows[i].message) &&
                    rows[i].state != DELIVERY_DROPPED && wall_before(p->now, wall_add(rows[i].due_at, LINK_LASTS)))
                        return 0;
        return count < 0 ? count : -ENOENT;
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
        const bool has_part = role_opens_case(access_role(&s, p->person)) || has_follow_up(&s, p->person) ||
                              access_decide(p, OPERATION_SETTLE, &s.c) != ACCESS_NONE;
        const bool reads_all = p->is_case_reader && !s.c.is_drill;
        subject_done(&s);
        if (has_part || reads_all)
                return 0;
        r = recent_notification_require(tx.store, p, number, arena);
        return r == -ENOENT ? past_involvement_require(tx.store, p, number, arena) : r;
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

Principal principal_of_team_link(const Config *config, const Link *link, Text actor, WallTime now)
{
        const Channel *channel = config_channel(config, link->team);
        const Person *person = roster_person(&config->roster, actor, now);
        if (!channel || !channel->is_team)
                return (Principal){ 0 };
        return (Principal){ .kind = PRINCIPAL_TEAM,
                            .config = config,
                            .now = now,
                            .person = channel_is_listed_by_person(channel, person) ? person->id : TEXT_NONE,
                            .scope = API_ACT,
                            .linked_case = link->case_number,
                            .is_summary = link->is_summary };
}

static bool channel_is_listed_by_owner(const Channel *channel, const Roster *roster, Text owner, WallTime now)
{
        const Party party = roster_party(roster, owner, now);
        for (size_t i = 0; party.group && i < party.group->member_count; i++)
                if (channel_is_listed_by_person(channel, roster_person(roster, party.group->members[i], now)))
                        return true;
        return channel_is_listed_by_person(channel, party.person);
}

/* Returns 1 if the case has belonged to people of the channel ever since the link's message, 0 if not, or a negative
 * errno. A hand-over that was undone does not count. */
static int case_has_stayed_in_channel(const Txn *tx, const Link *link, const Channel *channel, const Case *c)
{
        const Roster *roster = &tx->config->roster;
        if (!channel_is_listed_by_owner(channel, roster, c->owner, tx->now))
                return 0;

        EventRow *newest;
        const int count = store_events(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                if (!e->owner.data || e->kind == EVENT_UNDO || events_is_undone(newest, i))
                        continue;
                if (!channel_is_listed_by_owner(channel, roster, e->owner, tx->now) &&
                    !channel_is_listed_by_owner(channel, roster, e->owner, e->at))
                        return 0;
                if (newest[i].sequence <= link->sequence)
                        break;
        }
        return 1;
}

/* Returns the open follow-up that the message is about, or NULL. */
static const FollowUp *message_open_follow_up(const Case *c, const Delivery *row)
{
        if (delivery_is_help_request(row))
                return follow_up_find(c->follow_ups, row->sequence);
        if (!delivery_is_customer_note(row))
                return delivery_follow_up(c, row);
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        return reply && reply->number <= row->sequence ? reply : NULL;
}

static bool is_owners_superior(const Subject *s, Text person)
{
        const RecipientKind role = access_role(s, person);
        return role == RECIPIENT_MANAGER || role == RECIPIENT_DIRECTOR || party_includes(s->scene.catch_all, person);
}

/* Returns the most that the message's purpose still justifies for `person`, for whom it was meant. */
static AccessLevel message_purpose_level(const Subject *s, const Delivery *row, Text person)
{
        const FollowUp *work = message_open_follow_up(&s->c, row);
        const bool has_ended = is_of_follow_up(row->message) ? !work : row->epoch != s->c.epoch;
        if (has_ended || delivery_is_to_former_owner(row))
                return ACCESS_NONE;
        if (work && is_responsible_for_follow_up(s, person, work))
                return ACCESS_FULL;

        if (row->why == RECIPIENT_OWNER)
                return party_includes(s->scene.owner, person) ? ACCESS_FULL : ACCESS_NONE;
        if (row->why == RECIPIENT_MANAGER || row->why == RECIPIENT_DIRECTOR || row->why == RECIPIENT_CATCH_ALL)
                return is_owners_superior(s, person) ? ACCESS_FULL : ACCESS_PARTIAL;
        const bool is_named = names_recipient(s, row);
        if (row->why == RECIPIENT_DELEGATE)
                return is_named || is_or_stands_in_for(s, person, s->c.owner) ? ACCESS_FULL : ACCESS_NONE;
        return is_named ? ACCESS_PARTIAL : ACCESS_NONE;
}

/* `rows` are all the notifications about the case. */
static AccessLevel message_level(const Txn *tx, const Subject *s, const Delivery *row, const Delivery *rows, int count)
{
        const AccessLevel own = message_purpose_level(s, row, row->recipient);
        if (!row->instead_of.data || own == ACCESS_FULL)
                return own;
        const bool still_covers = is_or_stands_in_for(s, row->recipient, row->instead_of) ||
                                  intended_recipient_is_unreachable(tx, row, rows, count);
        return still_covers ? message_purpose_level(s, row, row->instead_of) : ACCESS_NONE;
}

/* Finds the most that the link's own message still justifies. One event may cause several messages with the same
 * link. */
static int team_link_message_level(const Txn *tx, const Link *link, const Subject *s, AccessLevel *ret)
{
        Delivery *rows;
        const DeliveryFilter filter = { s->c.number, .limit = NOTIFICATIONS_MAX };
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        if (count < 0)
                return count;

        AccessLevel best = ACCESS_NONE;
        for (int i = 0; i < count && best != ACCESS_FULL; i++) {
                const Delivery *row = &rows[i];
                const bool carries_link = row->sequence == link->sequence && text_equal(row->channel, link->team) &&
                                          text_equal(row->recipient, link->person);
                const AccessLevel level = carries_link ? message_level(tx, s, row, rows, count) : ACCESS_NONE;
                if (level != ACCESS_NONE)
                        best = level;
        }
        *ret = best;
        return 0;
}

static int team_principal_restrict(const Txn *tx, const Link *link, Subject *s, Principal *p)
{
        const Roster *roster = &tx->config->roster;
        const Channel *channel = config_channel(tx->config, link->team);
        int r = case_has_stayed_in_channel(tx, link, channel, &s->c);
        if (r != 0)
                return MIN_OF(r, 0);

        AccessLevel level = ACCESS_NONE;
        if (channel_is_listed_by_person(channel, roster_person(roster, link->person, p->now)))
                r = team_link_message_level(tx, link, s, &level);

        const Principal recipient = principal_at_work(tx->session, link->person, p->now);
        const CaseLink own = { &recipient, &s->c, access_role(s, link->person) };
        bool opens = false;
        int32_t history_end = 0;
        if (r >= 0 && level != ACCESS_NONE)
                r = access_link_opens(tx->session, &own, tx->arena, &opens);
        if (r >= 0 && opens)
                r = access_history_end(tx->store, &own, tx->arena, &history_end);
        p->is_summary |= level != ACCESS_FULL || own.role == RECIPIENT_INFORM;
        if (history_end != INT32_MAX)
                p->linked_case = 0;
        return r;
}

int access_team_narrow(Session *session, const Link *link, Arena *arena, Principal *p)
{
        if (p->kind != PRINCIPAL_TEAM)
                return -ENOENT;
        Txn tx = txn_new(session, arena, p->now);
        Subject s;
        int r = subject_load(&tx, link->case_number, false, &s);
        if (r < 0)
                return r;
        r = team_principal_restrict(&tx, link, &s, p);
        subject_done(&s);
        return r;
}
