/* contradiction.h - checks for signs that a sample is being misread, before `assess` or `init` states a result: a
 * missing header row, counts in place of responses, several questions in one column, and answers that are not on the
 * scale.
 * Owns:    nothing; messages are in the sample's arena.
 * Errors:  a message that names the cause and the remedy; NULL if the check finds nothing. */
#pragma once

#include "setup/source_plan.h"
#include "text/phrase.h"

/* Checks whether a table's first row holds data instead of headings. The message quotes nothing from the table. */
const char *contradiction_check_missing_headings(const ResponseSample *s);

/* Checks whether the table is a summary, with a count for each score. The plan must have its first score and the
 * detected fields. If the rows may still be single responses, returns NULL and only sets plan->counts. */
const char *contradiction_check_summary_table(const ResponseSample *s, SourcePlan *plan);
#define COUNTS_WARNING PHRASE("“%column%” may contain response counts. If the rows are not individual responses, these results are wrong")

/* Checks whether the column `answers` mixes several questions, and if so sets plan->questions. `given` is the user's
 * choice: a question, a part of one, "all", or absent. If it selects one question, sets plan->question and narrows
 * the sample to it. The plan must have the detected fields. */
const char *sample_narrow_to_chosen_question(ResponseSample *s, const SampleLeaf *answers, Text given, SourcePlan *plan);

/* Returns a column that has scores only where the first score is missing, as with one column per language, or NULL. */
const SampleLeaf *contradiction_find_gap_filling_score(const ResponseSample *s, const SourcePlan *plan);
#define TWIN_WARNING PHRASE("Some responses only have a score in “%column%” and are not counted. If it is the same question, merge the two columns")

typedef struct UnreadAnswers {
        const char *message;
        bool needs_scale; /* The user must list the scale's answers; false if the scale cannot be written as a list. */
        Text scale;       /* A value for --scale that includes those answers; absent if their places are not evident. */
} UnreadAnswers;

/* Checks the score column for answers in words that are not on its scale. The result's message is NULL if there are
 * too few to matter. */
UnreadAnswers contradiction_check_off_scale_words(const ResponseSample *s, const ScoreChoice *score);
