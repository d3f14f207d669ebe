/* conversation.h - lists all messages to and from a case's customer, and says whether staff can write to the
 * customer. The case page, the customer's page, the command and the API all show this.
 * Owns:    nothing; results are in the transaction's arena or in the configuration. The caller must check access.
 * Errors:  those of the store. */
#pragma once

#include "outbox/customer_history.h"

typedef enum ConversationKind {
        CONVERSATION_RECEIVED,     /* The customer sent a message, a request, a yes or a no. */
        CONVERSATION_WRITTEN,      /* Staff wrote a message. */
        CONVERSATION_AUTOMATIC,    /* An automatic message. It is omitted if it became obsolete before it was sent. */
        CONVERSATION_UNSUBSCRIBED, /* The customer unsubscribed. */
        CONVERSATION_KIND_MAX,
} ConversationKind;

const char *conversation_kind_text(ConversationKind kind);

typedef struct ConversationEntry {
        ConversationKind kind;
        /* The time at which the message was written or sent; for a pending automatic message, its due time. */
        WallTime at;
        /* The sequence number of the entry's event, or of the event that caused an automatic message; 0 if there is
         * none. */
        int32_t sequence;
        const CaseEvent *event; /* Set for RECEIVED and WRITTEN entries. */
        const Delivery *row;    /* The delivery of a WRITTEN or AUTOMATIC entry, with its state and message type. */
        Text text;              /* Absent if the entry has no text, was not sent yet, or its text is no longer stored. */
        /* The reason why the message was not or will not be delivered: a translatable phrase, or the receiver's
         * error text. */
        Text problem;
        bool awaits_answer;     /* This RECEIVED entry still needs a reply from staff. */
} ConversationEntry;

typedef struct Conversation {
        ConversationEntry *entries; /* The entries, oldest first. */
        size_t count;
        CustomerHistory history; /* The loaded history, for use with the functions of customer_history.h. */
        Text address;            /* The customer's address for messages; absent if there is no valid one. */
        AddressState address_state;
        const char *refusal; /* A translatable phrase that says why staff cannot write now; NULL if they can. */
} Conversation;

/* Loads the conversation. The Subject must have been loaded with its response. */
int conversation_load(const Txn *tx, const Subject *s, Conversation *ret) MUST_CHECK;
