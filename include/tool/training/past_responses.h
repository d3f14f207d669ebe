/* past_responses.h - turns survey responses into training examples, labelled by their scores. The responses come
 * from Kafka or an export, because the database does not store satisfied ones.
 * Errors:  unreadable records are counted; `error` is set if the schema registry is unavailable. */
#pragma once

#include "config/response_file.h"
#include "intake/intake.h"
#include "training/examples.h"

typedef struct PastResponses {
        const Config *config;
        const Source *source;
        ResponseFile file; /* The export file; unused if the records come from Kafka. */
        double max_score;  /* The highest score of a dissatisfied customer; NAN selects the lower 60 % of the scale. */
        Examples *examples;
        size_t unreadable;
        const char *error;
} PastResponses;

/* Decodes a record and adds its responses as examples. `userdata` is a PastResponses. */
void past_responses_add(void *userdata, const Record *record);
