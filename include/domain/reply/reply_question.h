/* reply_question.h - reads a reply as the answer to the question that it replies to. "Yes" means nothing by itself, but
 * after "Did you meet Anna?" it reports a contact. Use this only for a reply in which reply_intent() has found nothing.
 * Owns:    nothing; the note is part of the text.
 * Pure. */
#pragma once

#include "reply/reply.h"

typedef enum ReplyQuestion {
        ASKED_NOTHING,
        ASKED_PLANNED_CALL, /* Did you meet or reach them, as planned? */
        ASKED_CONTACT,      /* Did you reach them? No call was planned, so a no alone does not report an attempt. */
        ASKED_OUTCOME,      /* What was the outcome? */
        ASKED_COMMITMENT,   /* This commitment is due. */
} ReplyQuestion;

typedef struct QuestionAnswer {
        ReplyIntent intent; /* REPLY_NOTE without an outcome, if the reply does not change the case */
        bool is_no;         /* The customer was not reached, so the question need not be asked again. */
} QuestionAnswer;

/* `text` and `customer` are as for reply_read(). */
QuestionAnswer reply_answer_read(ReplyQuestion question, Text text, Text customer, Arena *arena);
