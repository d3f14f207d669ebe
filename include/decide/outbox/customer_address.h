/* customer_address.h - finds the address for messages to a customer, and tracks whether it has bounced or opted out.
 * The database knows an address only by a keyed hash, which is kept after an erasure.
 * Errors:  negative errno from the store. */
#pragma once

#include "store/customer_log.h"
#include "txn/subject.h"

enum {
        CUSTOMER_LIMIT_DAYS = 7 /* the period of the limit customer_messages.per_address */
};

bool customer_channel_is_email(const Config *config); /* False means that customers get SMS. */
/* Returns the customer's email address or phone number, whichever the channel uses; absent unless the response has
 * exactly one valid value. */
Text customer_address(const Config *config, Response *response, Arena *arena);
Text customer_address_choose(const Config *config, Text email, Text phone, Arena *arena);
bool customer_address_is_staffs(const Txn *tx, Text address);
Text address_stored_hash(const Txn *tx, Text address);
/* Returns whether this hash, from a link, belongs to the current address of the subject's customer. */
bool customer_address_has_hash(const Txn *tx, const Subject *s, Text hash);
/* Returns the hash of the current address of the subject's customer; absent if they have no valid address. */
Text customer_current_address_hash(const Txn *tx, const Subject *s);

/* Whether an address gets messages. If several states apply, the later one wins. */
typedef enum AddressState {
        ADDRESS_WORKING,
        ADDRESS_AT_LIMIT, /* it has reached customer_messages.per_address */
        ADDRESS_BOUNCED,
        ADDRESS_STOPPED,      /* staff have stopped the messages */
        ADDRESS_UNSUBSCRIBED, /* the customer has stopped the messages */
        ADDRESS_OF_STAFF,     /* staff have entered an address that is in people.csv */
        ADDRESS_INVALID,      /* the address is invalid or missing */
        ADDRESS_STATE_MAX,
} AddressState;

const char *address_state_text(AddressState state);    /* "working", "at-limit", ... */
bool address_is_opted_out(AddressState state);
/* Returns whether the address works. An address at its message limit still works, because the limit is temporary. */
bool address_is_usable(AddressState state);
/* Returns a translatable reason why such an address gets no message; NULL for ADDRESS_WORKING. */
const char *address_state_problem(AddressState state);

/* Finds the state of the current address of the subject's customer. It is ADDRESS_STOPPED if they have opted out
 * under another address: see opt_out.h. */
int customer_address_state(const Txn *tx, const Subject *s, AddressState *ret) MUST_CHECK;
/* Finds the state of the address with this hash, which usually comes from a link. */
int customer_address_state_by_hash(const Txn *tx, Text address_hash, AddressState *ret) MUST_CHECK;

/* Sets *ret to the case of the last message that was sent to this email address within 90 days, or to 0. */
int customer_last_messaged_case_or_zero(const Txn *tx, Text address, int64_t *ret) MUST_CHECK;

/* Carries out an EVENT_UNSUBSCRIBE or EVENT_UNBLOCK. */
int customer_address_stop_or_unblock(Txn *tx, const Subject *s, EventKind kind) MUST_CHECK;
/* Allows messages to the address again after a bounce or a stop by staff. */
int customer_address_unblock(Txn *tx, Text address_hash) MUST_CHECK;
/* Records the customer's own unsubscription, in a transaction of its own. case_number is 0 if the case is unknown. */
int customer_unsubscribe(Session *session, Text address_hash, int64_t case_number, WallTime now) MUST_CHECK;
/* Handles a spam complaint, in a transaction of its own: unsubscribes the address that got the message for the case's
 * event `sequence`. */
int customer_spam_report(Session *session, int64_t case_number, int32_t sequence, WallTime now) MUST_CHECK;
/* Ends a message that was refused or has bounced, according to row->fate.blame. An address that does not exist or
 * has unsubscribed gets no further messages. The caller saves the row. */
int customer_message_record_bounce(Txn *tx, Delivery *row) MUST_CHECK;
