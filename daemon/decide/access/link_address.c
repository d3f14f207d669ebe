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

bool link_has_ended_with_address(const Session *session, const Person *holder, const Link *link)
{
        const AddressChange *change = address_change_of(session, holder);
        return change && wall_before(wall_sub(link->until, LINK_LASTS), change->links_from);
}

Text reply_address_signer(const Session *session, const Person *person, Arena *arena)
{
        const AddressChange *change = address_change_of(session, person);
        if (!change || address_is_former(session, person))
                return person_key(person);
        return arena_textf(arena, TEXT_F "\n%lld", TEXT_ARG(change->key), (long long)change->links_from.us);
}
