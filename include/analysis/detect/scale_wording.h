/* scale_wording.h - what a question or the labels of its answers say about a scale. Pure. */
#pragma once

#include "detect/sample.h"

typedef struct StatedScale {
        int64_t min, max; /* equal: no range is stated */
        int direction;    /* 1: high is good; -1: low is good; 0: not stated */
} StatedScale;

/* Reads "(1-5)", "1 = very satisfied, 5 = very dissatisfied", "poor (1) to good (4)", and values like "1 - Very good". */
StatedScale scale_stated(const ResponseSample *s, const SampleLeaf *leaf);

/* The cell is in words, and they do not mean "no answer", as "Don't know" and "Not applicable" do. */
bool scale_is_worded_answer(Text cell);

/* It asks for an amount of something bad, such as effort. */
bool scale_measures_trouble(const SampleLeaf *leaf);
