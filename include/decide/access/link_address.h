/* link_address.h - ends a person's links, reply addresses and chat buttons when their email address changes, because
 * the former address may have been a stranger's. jobs/address_changes.h records the changes.
 *
 *     a page link       has ended if its expiry less LINK_LASTS is before AddressChange.links_from
 *     a team link       likewise, but the change is that somebody has left its channel
 *     a chat button     has ended if its time of issue is before AddressChange.changed_at
 *     a reply address   has no room for a time, so its signature covers the time of the change
 *
 * Called:  on any session. Where a person is NULL, nothing has changed. */
#pragma once

#include "deliver/link.h"
#include "txn/session.h"

/* Returns NULL if the person's address has never changed. */
const AddressChange *address_change_of(const Session *session, const Person *person);

/* Returns whether the person's address has changed after this time. */
bool address_has_changed_since(const Session *session, const Person *person, WallTime at);

/* Returns whether `person` is a row from before the latest change. A transaction may still use the previous
 * configuration for the responses that were classified with it. */
bool address_is_former(const Session *session, const Person *person);

/* Returns whether this personal page link was issued before the latest change of its holder's address. */
bool link_has_ended_with_address(const Session *session, const Person *holder, const Link *link);

/* Returns the AddressChange.key of a team channel. */
Text team_address_key(Text channel, Arena *arena);

/* Returns the latest departure from the team channel, or NULL if nobody has left it. */
const AddressChange *address_change_of_team(const Session *session, Text channel, Arena *scratch);

/* Returns whether somebody has left this team link's channel since the link was issued. */
bool team_link_has_ended(const Session *session, const Link *link, Arena *scratch);

/* Returns the Link.key with which the person's reply addresses for cases are signed. */
Text reply_address_signer(const Session *session, const Person *person, Arena *arena);
