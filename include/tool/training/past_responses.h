/* past_responses.h - makes examples of survey responses, labelled by their scores. They come from Kafka or an export,
 * because satisfied responses are not stored.
 * Errors:  unreadable records are counted; `error` is set if the schema registry is unavailable. */
#pragma once

#include "config/response_file.h"
#include "intake/intake.h"
#include "training/examples.h"

typedef struct PastResponses {
        const Config *config;
        const Source *source;
        ResponseFile file; /* if the records come from one */
        double max_score;  /* of a dissatisfied customer; NAN: the lower 60 % of the scale */
        Examples *examples;
        size_t unreadable;
        const char *error;
} PastResponses;

/* userdata: PastResponses */
void past_responses_add(void *userdata, const Record *record);
