/* resolutions.h - the stored attempts to resolve a case (case/resolution_history.h), and their reconstruction for cases that
 * an earlier release wrote.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/delivery.h"
#include "store/connection.h"

/* What became of the question "Is it resolved?" about one attempt. */
typedef enum QuestionState {
        QUESTION_OFF, /* the case gets no such message */
        QUESTION_NO_ADDRESS = OBSTACLE_NO_ADDRESS,
        QUESTION_STOPPED = OBSTACLE_STOPPED,
        QUESTION_BOUNCED = OBSTACLE_BOUNCED,
        QUESTION_NOT_SENT, /* not sent for another reason, which its delivery records */
        QUESTION_COMMITMENT,
        QUESTION_PENDING,
        QUESTION_ASKED,
        QUESTION_MAX,
} QuestionState;

const char *question_text(QuestionState question);

ResolutionList resolutions_copy(Arena *arena, ResolutionList list);

/* For a migration: replays the events of these cases, and stores their attempts. */
int store_resolutions_rebuild(Store *store, int64_t first, int64_t last, Arena *arena) MUST_CHECK;
