/* contradiction.h - looks for what contradicts the way a sample is read, before `assess` or `init` states a result: headings
 * that are data, counts in place of responses, several questions in one column, and answers that are not on the scale.
 * Owns:    nothing; messages are in the sample's arena.
 * Errors:  a message that names the cause and the remedy; NULL if nothing contradicts. */
#pragma once

#include "setup/source_plan.h"
#include "text/phrase.h"

/* For a table. The message quotes nothing of it. */
const char *contradiction_headings(const ResponseSample *s);

/* The plan has its first score and the detected fields. If the rows may be responses after all, this only sets plan->counts. */
const char *contradiction_summary(const ResponseSample *s, SourcePlan *plan);
#define COUNTS_WARNING PHRASE("“%column%” may contain response counts. If the rows are not individual responses, these results are wrong")

/* The plan has the detected fields. given: a question, a part of one, "all", or absent. Sets plan->questions if the answers
 * are to several; once one is chosen, sets plan->question and narrows the sample to it. */
const char *contradiction_question_choose(ResponseSample *s, const SampleLeaf *answers, Text given, SourcePlan *plan);

/* A column that has scores only where the first score is missing, as with one column per language; NULL: none. */
const SampleLeaf *contradiction_twin(const ResponseSample *s, const SourcePlan *plan);
#define TWIN_WARNING PHRASE("Some responses only have a score in “%column%” and are not counted. If it is the same question, merge the two columns")

typedef struct UnreadAnswers {
        const char *message;
        Text scale; /* a value for --scale that includes them; absent if the scale cannot be written as a list */
} UnreadAnswers;

UnreadAnswers contradiction_unread(const ResponseSample *s, const ScoreChoice *score);
