#include "access/link_address.h"

const AddressChange *address_change_of(const Session *session, const Person *person)
{
        return person ? address_changes_find(session_address_changes(session), person_key(person)) : NULL;
}

bool address_has_changed_since(const Session *session, const Person *person, WallTime at)
{
        const AddressChange *change = address_change_of(session, person);
        return change && wall_before(at, change->changed_at);
}

bool address_is_former(const Session *session, const Person *person)
{
        const AddressChange *change = address_change_of(session, person);
        return change && !email_addresses_match(change->address, person->email);
}

static bool link_precedes_change(const Link *link, const AddressChange *change)
{
        return change && wall_before(wall_sub(link->until, LINK_LASTS), change->links_from);
}

bool link_has_ended_with_address(const Session *session, const Person *holder, const Link *link)
{
        return link_precedes_change(link, address_change_of(session, holder));
}

/* A person's key has no colon. */
Text team_address_key(Text channel, Arena *arena)
{
        return arena_join(arena, TEXT("channel:"), channel);
}

const AddressChange *address_change_of_team(const Session *session, Text channel, Arena *scratch)
{
        const Text key = team_address_key(channel, scratch);
        const AddressChange *change = address_changes_find(session_address_changes(session), key);
        return change && wall_is_set(change->links_from) ? change : NULL;
}

bool team_link_has_ended(const Session *session, const Link *link, Arena *scratch)
{
        return link_precedes_change(link, address_change_of_team(session, link->team, scratch));
}

Text reply_address_signer(const Session *session, const Person *person, Arena *arena)
{
        const AddressChange *change = address_change_of(session, person);
        if (!change || address_is_former(session, person))
                return person_key(person);
        return arena_textf(arena, TEXT_F "\n%lld", TEXT_ARG(change->key), (long long)change->links_from.us);
}
