/* kept_response.h - what the event loop hands to the writer about one survey response. The stage "keep" fills it. */
#pragma once

#include "config/config.h"
#include "math/score.h"
#include "math/tally.h"

/* What a record means for the review list. */
typedef enum ReviewEffect {
        REVIEW_UNAFFECTED,
        REVIEW_NEEDED,   /* No rule can classify the response, so a person has to. */
        REVIEW_UPDATED,  /* It may add to a response that is on the list. */
        REVIEW_UNNEEDED, /* It may bring the good score that such a response lacked. */
} ReviewEffect;

typedef struct KeptResponse {
        Arena *memory; /* The arena of this response, and later of its deliveries. NULL: the response was not kept. */
        ArenaMark end; /* A failed transaction rewinds the memory to this mark. */
        Response *response;

        /* These come from the classification. */
        const Rule *rule;  /* The rule that flagged the response, or NULL if it is kept for another reason. */
        Text rules_trail;  /* A JSON array of the rules that were tried. */
        /* The response was older than max_age when it was read. The writer may discount the time spent in Kafka: see
         * cases/age.h. */
        bool is_too_old;
        TallyList tallies; /* The daily counts to which it adds, if the writer finds that it is new. */
        ScoreHistory score_history;

        /* These are the other reasons to keep a response. */
        ReviewEffect review;
        bool is_promoter;      /* The customer is to be thanked. */
        bool declines_contact; /* The customer asks for no contact, and an overriding rule honours that. */
        bool has_left;         /* The rule pilot.left says that the customer has left. */
        bool may_be_edit;      /* A response with this ID may have been stored or listed for review lately. */
        bool may_be_second;    /* The customer may have had a recent case, for which this response would be the follow-up score. */

        /* The intake adds how the record arrived. */
        WallTime arrived_at; /* The earliest time at which it can have reached Kafka. Unset if unknown, and in a replay. */
        bool is_reread;      /* It was read before, so the batch's offsets do not cover it. */
        int64_t dead_letter; /* The row of the dead letter that is being replayed, or 0. */
} KeptResponse;
