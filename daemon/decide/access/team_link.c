/* team_link.c - decides what a link in a team channel opens. Anybody in the room may hold it. */
#include <errno.h>

#include "access/link.h"
#include "case/delivery_key.h"
#include "config/team_channel.h"
#include "link_parts.h"
#include "store/events.h"
#include "txn/history.h"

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

static bool is_owners_superior(const Subject *s, Text person)
{
        const RecipientKind role = access_role(s, person);
        return role == RECIPIENT_MANAGER || role == RECIPIENT_DIRECTOR || party_includes(s->scene.catch_all, person);
}

static bool has_follow_up(const Subject *s, Text person, const FollowUp *f)
{
        const Staff staff = ladder_staff(&s->scene);
        const Work work = work_of(&s->c, f, &staff, s->memory);
        return work_belongs_to(&work, person);
}

/* Returns the most that the message's purpose still justifies for `person`, for whom it was meant. */
static AccessLevel message_purpose_level(const Subject *s, const Delivery *row, Text person)
{
        const FollowUp *work = delivery_work(&s->c, row);
        const bool has_ended = is_of_follow_up(row->message) ? !work : row->epoch != s->c.epoch;
        if (has_ended || delivery_is_to_former_owner(row))
                return ACCESS_NONE;
        if (work && has_follow_up(s, person, work))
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

static AccessLevel message_level(const Txn *tx, const Subject *s, const Delivery *row)
{
        const AccessLevel own = message_purpose_level(s, row, row->recipient);
        if (!row->instead_of.data || own == ACCESS_FULL)
                return own;
        const bool still_covers =
                is_or_stands_in_for(s, row->recipient, row->instead_of) || intended_recipient_is_unreachable(tx, row);
        return still_covers ? message_purpose_level(s, row, row->instead_of) : ACCESS_NONE;
}

/* Finds the most that the link's own message still justifies. One event may cause several messages with the same
 * link. */
static int team_link_message_level(const Txn *tx, const Link *link, const Subject *s, AccessLevel *ret)
{
        Delivery *rows;
        const int count = history_event_messages_list(tx, &s->c, link->sequence, link->person, &rows);
        if (count < 0)
                return count;

        AccessLevel best = ACCESS_NONE;
        for (int i = 0; i < count && best != ACCESS_FULL; i++) {
                const Delivery *row = &rows[i];
                const AccessLevel level =
                        text_equal(row->channel, link->team) ? message_level(tx, s, row) : ACCESS_NONE;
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
