/* addressee.h - finds the person and the case that an incoming mail's signed reply address was issued for, whoever the
 * sender claims to be. Without one, mail from an address that messages to a customer went to belongs to that customer.
 * Errors:  those of the store. */
#pragma once

#include "mail/message.h"
#include "txn/session.h"

enum {
        REPLY_ADDRESSES_MAX = 32
};

typedef struct Addressee {
        const Person *person; /* NULL: the mail carries no valid signature */
        int64_t case_number;
        int32_t sequence; /* of the event that caused the mail which is answered */
        Text address; /* or Message-ID, with the signature */
        int64_t list; /* instead of a case: the delivery of the list that has bounced */
        bool is_customer; /* the person only stands for the case's customer, and has no address */
        bool is_outdated; /* without a person: it has a tag, but not for any case in this database */
} Addressee;

/* likely is tried first and may be NULL. */
int addressee_find(Session *session, const MailMessage *mail, const Roster *roster, const Person *likely, WallTime now,
                   Addressee *ret) MUST_CHECK;
