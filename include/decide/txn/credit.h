/* credit.h - works out who helped a customer, for praise that is shown to people outside the case. The credit is
 * computed from the case's events each time, so it reflects an undo, and a later wish not to be named.
 * Owns:    nothing; the results are in the caller's arena.
 * Errors:  negative errno from the store.
 * Called:  on the thread that owns the session. */
#pragma once

#include "store/events.h"
#include "text/mask.h"
#include "txn/session.h"

/* A case's actions and responses, and the credit that follows from them. */
typedef struct Deeds {
        const EventRow *acts; /* the latest actions, newest first, without undone ones */
        size_t act_count;
        const CaseEvent *close; /* the event that closed the case; NULL if there is none */
        Response *answers;      /* the latest survey responses, newest first */
        size_t answer_count;
        bool may_quote; /* At the closing, the customer agreed to be quoted, and no response was added or edited since. */
        Credit credit;
} Deeds;

int deeds_load(Session *session, const Case *c, WallTime now, Arena *arena, Deeds *ret) MUST_CHECK;
/* Returns a mask that hides the names of staff who do not want to be named and, if with_customer, those of the
 * customer and their company. */
Mask deeds_mask(const Deeds *deeds, const Config *config, bool with_customer, Arena *arena);
/* Returns the name under which a person or a group is praised. It is absent if they do not want to be named, or if
 * the ID is unknown. */
Text credit_name(const Config *config, Text id, WallTime now);
