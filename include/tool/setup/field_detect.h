/* field_detect.h - finds the standard fields other than the score in a sample, by their names and their values.
 * A wrong id, time or customer loses alerts unnoticed, so without evidence those stay unmapped.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "detect/sample.h"

typedef struct Detection {
        const SampleLeaf *fields[FIELD_KNOWN_MAX]; /* NULL: not found. Without the comment and the scores */
        const char *doubts[FIELD_KNOWN_MAX];       /* why a field may be wrong; NULL: it is certain */
        const SampleLeaf *first_name, *last_name;
        const SampleLeaf *other_time; /* without a time of the response: the one that would do for a trend */
        LeafList comments;
        LeafList guessed_comments; /* those of them whose headings do not ask for comments */
        LeafList other_texts; /* like comments, but praise, choices or unrelated */
        const SampleLeaf *test_flag, *channel; /* these tell previews from real responses */
        const SampleLeaf *status; /* if it marks rows of the sample as no responses */
        Text ignored_statuses;    /* its values that do, in lower case, separated by '|' */
} Detection;

/* score: NULL if it is not known. now: unset for an export of past responses, whose times need not be recent.
 * is_for_alerts: the time of an order or a visit does not stand in for that of the response, which would seem too old. */
Detection fields_detect(const ResponseSample *s, const SampleLeaf *score, WallTime now, bool is_for_alerts);

/* Several answers, mostly of a word or two and without praise or complaints: a gender, a job title, a town. */
bool leaf_holds_labels(const ResponseSample *s, const SampleLeaf *leaf);

/* The path of the array of responses in records that hold several; absent if each record is one response. */
Text split_detect(const ResponseSample *s);
