/* scale_wording.h - infers a scale's range and direction from the wording of a question and of its answer labels.
 * All functions are pure. */
#pragma once

#include "detect/sample.h"

typedef struct StatedScale {
        int64_t min, max; /* Both are 0 if no range is stated. */
        int direction;    /* 1: high is good; -1: low is good; 0: not stated */
} StatedScale;

/* Returns the scale that the leaf's question or labels state. Understands "(1-5)", "1 = very satisfied, 5 = very
 * dissatisfied", "poor (1) to good (4)", and values like "1 - Very good". */
StatedScale scale_read_from_wording(const ResponseSample *s, const SampleLeaf *leaf);

/* Returns true if the cell holds an answer in words rather than a number. Non-answers such as "Don't know" and "Not
 * applicable" do not count. */
bool scale_is_worded_answer(Text cell);

/* Returns true if the leaf's question asks for the amount of something bad, such as effort. */
bool scale_is_higher_worse(const SampleLeaf *leaf);
