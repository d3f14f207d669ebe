/* refusal.h - parses a receiver's error response into its text and its scope: the message, the recipient, the
 * channel or the account. The functions are pure.
 * Source:  RFC 3463 and 6750; the error references of Microsoft Graph, Exchange Online and Gmail. */
#pragma once

#include "config/config.h"
#include "deliver/reply.h"

typedef enum RefusalScope {
        REFUSAL_UNKNOWN,   /* no known error code; the caller decides by the status */
        REFUSAL_MESSAGE,   /* this message will never be accepted */
        REFUSAL_RECIPIENT, /* this address no longer works */
        REFUSAL_CHANNEL,   /* nothing is accepted for the moment */
        REFUSAL_ACCOUNT,   /* nothing is accepted until a credential, permission or quota is restored */
} RefusalScope;

typedef struct KnownCodes {
        RefusalScope scope;
        const char *codes; /* separated by spaces; NULL ends a table */
} KnownCodes;

typedef struct Refusal {
        RefusalScope scope;
        Text code; /* an identifier such as "token_expired", safe to log; may be absent */
        Text text; /* the error's free text, which may quote the sent message; may be absent */
} Refusal;

Refusal refusal_of_http(const Reply *reply, const Channel *channel, Arena *arena);
/* Returns the scope of an SMTP refusal. enhanced_code is a code such as "5.4.5", or absent. */
RefusalScope refusal_of_smtp(const Reply *reply, Text enhanced_code, Arena *arena);
