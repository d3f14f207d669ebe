/* field_detect.h - finds the standard fields other than the score in a sample, by their names and their values.
 * A wrong id, time or customer loses alerts unnoticed, so without evidence those stay unmapped.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "detect/sample.h"

typedef struct Detection {
        const SampleLeaf *fields[FIELD_KNOWN_MAX]; /* NULL if not found. The comment and the scores are not set here. */
        const char *doubts[FIELD_KNOWN_MAX];       /* The reason why a field may be wrong; NULL if it is certain. */
        const SampleLeaf *first_name, *last_name;
        const SampleLeaf *possible_phone; /* If no phone number was found, a field whose name suggests one. */
        const SampleLeaf *constant_account; /* If no account was found, one that was left out because it never varies. */
        const SampleLeaf *other_time; /* If no submission time was found, another time field that would do for a trend. */
        LeafList comments;
        /* The subset of `comments` that was chosen by content, because the heading asks for no comment. */
        LeafList guessed_comments;
        LeafList other_texts; /* Text fields that are not used as comments: praise, multiple choice or unrelated text. */
        const SampleLeaf *test_flag, *channel; /* Fields that distinguish survey previews from real responses. */
        const SampleLeaf *status; /* A status field that marks some sampled rows as tests, spam or unanswered; may be NULL. */
        Text ignored_statuses;    /* The status values that mark such rows, in lower case, separated by '|'. */
} Detection;

/* Detects the standard fields. `score` is NULL if it is not known. `now` is unset for an export of past responses,
 * whose times need not be recent. With is_for_alerts, the time of an order or a visit is not accepted as the
 * submission time, because the response would seem too old. */
Detection fields_detect(const ResponseSample *s, const SampleLeaf *score, WallTime now, bool is_for_alerts);

/* Returns true if the field has at least three values, mostly of a word or two and without praise or complaints,
 * such as a gender, a job title or a town. */
bool leaf_holds_short_labels(const ResponseSample *s, const SampleLeaf *leaf);

/* Returns true if most responses have the same value in the field, and none has another. */
bool leaf_may_name_own_company(const ResponseSample *s, const SampleLeaf *leaf);

/* Returns the path of the array of responses in records that hold several, or TEXT_NONE if each record is one
 * response. */
Text response_array_path_detect(const ResponseSample *s);
