/* conversation.h - everything that was sent to a case's customer or came from them, and whether staff can write.
 * The case page, the customer's page, the command and the API all show this.
 * Owns:    nothing; results are in the transaction's arena or in the configuration. Access is the caller's to check.
 * Errors:  those of the store. */
#pragma once

#include "outbox/customer_history.h"

typedef enum ConversationKind {
        CONVERSATION_RECEIVED,     /* from the customer: a message, a wish, a yes or a no */
        CONVERSATION_WRITTEN,      /* by staff */
        CONVERSATION_AUTOMATIC,    /* those that events overtook before they left are omitted */
        CONVERSATION_UNSUBSCRIBED, /* by the customer */
        CONVERSATION_KIND_MAX,
} ConversationKind;

const char *conversation_kind_text(ConversationKind kind);

typedef struct ConversationEntry {
        ConversationKind kind;
        WallTime at;            /* when it was written or left; of an automatic message that waits, when it is due */
        int32_t sequence;       /* of its event; of an automatic message, of the event that caused it; 0: none */
        const CaseEvent *event; /* RECEIVED, WRITTEN */
        const Delivery *row;    /* WRITTEN, AUTOMATIC: its state, and in `message` which one it is */
        Text text;              /* absent: there is none, or it has not left, or it is no longer known */
        Text problem;           /* why it was not or will not be delivered: a phrase, or the receiver's own words */
        bool awaits_answer;     /* RECEIVED */
} ConversationEntry;

typedef struct Conversation {
        ConversationEntry *entries; /* the oldest first */
        size_t count;
        CustomerHistory history; /* for the functions of customer_history.h */
        Text address;            /* to which messages go; absent: there is no valid one */
        AddressState address_state;
        const char *refusal; /* why staff cannot write now, as a phrase; NULL: they can */
} Conversation;

/* The subject has its response. */
int conversation_load(const Txn *tx, const Subject *s, Conversation *ret) MUST_CHECK;
