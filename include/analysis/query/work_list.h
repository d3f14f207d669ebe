/* work_list.h - writes the list of open work that a person gets after their email address has changed.
 * Called:  on a reader connection, after the message was handed out and before it is sent, like digest_fill(). The
 *          list is therefore current, and no customer's name is stored with the message. */
#pragma once

#include "case/delivery.h"
#include "txn/session.h"

/* Fills d->about->digest. Its head stays absent if the database could not be read. */
void work_list_fill(const Delivery *d, Session *session, WallTime now);
