/* source_plan.h - the source file that init writes: a preset of conf/presets, adapted to the sample and the answers.
 * Presets have one field per line, so that lines can be replaced and the comments stay.
 * Owns:    nothing; texts are in the arena. */
#pragma once

#include "detect/score_detect.h"
#include "setup/field_detect.h"

typedef struct SourcePreset {
        const char *name, *text;
        const char *signatures; /* paths that identify its records, separated by '|'; NULL: only chosen by name */
        const char *rule;
        bool has_one_score; /* the platform fixes where the score is */
        const char *score_words; /* if the signatures are common: the values of its "score", separated by '|' */
        const char *polling;     /* its file in conf/presets/polling; NULL: none */
} SourcePreset;

typedef enum PresetKind {
        PRESETS_ALL,
        PRESETS_POLLING,
} PresetKind;

typedef struct SourcePlan {
        const SourcePreset *preset;
        Text topic;
        Text start;   /* absent: "latest" */
        Text webhook; /* the settings of that group; absent: none */
        Text polling; /* lines to add to the source; absent: it is not polled */
        Text split; /* absent: a record is one response */
        const SampleLeaf *chosen[FIELD_KNOWN_MAX]; /* by the user; a leaf without a path unmaps the field */
        ScoreChoice scores[2];                     /* without a leaf in the first: the preset's */
        bool identifies_by_contact; /* without a customer id, the email address or phone number serves as one */
        bool is_score_guessed;                     /* from its values alone */
        const SampleLeaf *questions;               /* if a record is one answer: the field that names its question */
        Text question;                             /* the one whose answers count; absent: all of them */
        const SampleLeaf *counts;                  /* a column that may hold numbers of responses */
        struct {
                const SampleLeaf *leaf, *candidate; /* what is mapped, and otherwise what looks like it; NULL: nothing */
                Text unit;                          /* empty: unknown */
                char decimal_mark;                  /* 0: the sample does not need one */
                bool mixes_currencies;
        } value; /* of the account */
        Detection detected;
} SourcePlan;

extern const SourcePreset PRESET_GENERIC;

const SourcePreset *preset_find(Text name);                 /* NULL: none */
const SourcePreset *preset_detect(const ResponseSample *s); /* the generic one if none fits */
Text preset_names(Arena *arena, PresetKind kind);
/* NULL if the sample has none of the preset's paths for the score. */
const SampleLeaf *preset_score(const SourcePreset *preset, const ResponseSample *s);

/* What the user chose, or else what was detected; NULL: nothing. */
const SampleLeaf *source_plan_leaf(const SourcePlan *plan, FieldId field);
bool source_plan_has_spare(const SourcePlan *plan, const ResponseSample *s, const SampleLeaf *leaf); /* no score or person */
LeafList source_plan_comments(const SourcePlan *plan, Arena *arena);
Text source_plan_text(const SourcePlan *plan, const ResponseSample *s);

/* A string literal of the configuration syntax. */
const char *conf_quote(Arena *arena, Text text);
