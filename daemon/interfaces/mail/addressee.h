/* addressee.h - identifies the person and the case of an incoming mail by its signed reply address, regardless of
 * the From header. A mail without a signed address is attributed to a customer if messages to that customer were
 * sent to its From address.
 * Errors:  negative errno from the store. */
#pragma once

#include "mail/message.h"
#include "txn/session.h"

enum {
        REPLY_ADDRESSES_MAX = 32
};

typedef struct Addressee {
        const Person *person; /* The person to whom the mail is attributed; NULL if nobody was identified. */
        int64_t case_number;
        int32_t sequence; /* The sequence number of the event whose notification this mail replies to. */
        Text address; /* The reply address or Message-ID that carries the signature. */
        int64_t list; /* The delivery row of a grouped notification that bounced; set instead of case_number. */
        bool is_customer; /* The mail is from the case's customer, and `person` is a placeholder without an address. */
        bool is_outdated; /* The mail has a reply tag, but no case and person in this database match it. */
        bool has_ended; /* The reply address is from before the first change of the person's email address. */
        bool has_sender_changed_address; /* This explains is_outdated for one from between two changes. */
} Addressee;

/* Identifies the mail's person and case. The signature is checked against `likely` first, which may be NULL. */
int addressee_find(Session *session, const MailMessage *mail, const Roster *roster, const Person *likely, WallTime now,
                   Addressee *ret) MUST_CHECK;
