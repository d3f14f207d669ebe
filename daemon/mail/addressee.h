/* addressee.h - finds the person and the case that an incoming mail's signed reply address was issued for, whoever the
 * sender claims to be.
 * Pure. */
#pragma once

#include "config/config.h"
#include "mail/message.h"

typedef struct Addressee {
        const Person *person; /* NULL: the mail carries no valid signature */
        int64_t case_number;
        Text address; /* or Message-ID, with the signature */
} Addressee;

/* likely is tried first and may be NULL. */
Addressee addressee_find(const MailMessage *mail, const Roster *roster, const Person *likely, Text key, WallTime now);
