/* credit.h - who has done what for a customer, as it may be told to those who had no part in it. It follows from the
 * case's events whenever it is asked for: so an undo counts, and so does a wish not to be named that came later.
 * Owns:    nothing; all is in the arena.
 * Errors:  those of the store.
 * Called:  where the store is. */
#pragma once

#include "store/events.h"
#include "text/mask.h"
#include "txn/session.h"

typedef struct Deeds {
        const EventRow *acts; /* the newest first, without what was taken back; of very many the last */
        size_t act_count;
        const CaseEvent *close; /* by which it is closed; NULL: there is none */
        Response *answers;      /* likewise the newest first */
        size_t answer_count;
        bool may_quote; /* they agreed at that close, and nothing of theirs has come since */
        Credit credit;
} Deeds;

int deeds_load(Session *session, const Case *c, WallTime now, Arena *arena, Deeds *ret) MUST_CHECK;
/* Of those who do not want to be named, and with_customer of the customer and their company. */
Mask deeds_mask(const Deeds *deeds, const Config *config, bool with_customer, Arena *arena);
/* Of a person or a group, for praise. Absent: they do not want to be named, or nobody has that id. */
Text credit_name(const Config *config, Text id, WallTime now);
