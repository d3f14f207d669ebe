/* source_plan.h - builds the source configuration that init writes: a preset from conf/presets, adapted to the
 * sample and the user's answers. Presets have one field per line, so that lines can be replaced and the comments
 * stay.
 * Owns:    nothing; texts are in the arena. */
#pragma once

#include "detect/score_detect.h"
#include "setup/field_detect.h"

typedef struct SourcePreset {
        const char *name, *text;
        /* Paths that identify the platform's records, separated by '|'. If NULL, the preset can only be chosen by
         * name. */
        const char *signatures;
        const char *rule;
        bool has_one_score; /* The platform always puts the score at the same path. */
        /* The values that the field "score" must have for the preset to match, separated by '|'; NULL accepts any.
         * This is needed where other platforms use the same paths. */
        const char *score_words;
        const char *polling;     /* The text of the preset's file in conf/presets/polling; NULL if there is none. */
} SourcePreset;

typedef enum PresetKind {
        PRESETS_ALL,
        PRESETS_POLLING,
} PresetKind;

/* A field that is not a standard one, and that a lookup or a route reads. */
typedef struct CustomField {
        Text name;
        const SampleLeaf *leaf;
        FieldType type;
} CustomField;

typedef struct SourcePlan {
        const SourcePreset *preset;
        Text name; /* The name of an added source. Absent in a first configuration, which uses the preset's. */
        Text topic;
        Text start;   /* The source's `start` setting; absent means "latest". */
        Text webhook; /* The settings inside the source's `webhook` group; absent if there is no webhook. */
        Text polling; /* The polling settings to add to the source; absent if it is not polled. */
        Text split; /* The path of each record's array of responses; absent if a record is one response. */
        /* The fields that the user chose. A leaf without a path leaves the field unmapped. */
        const SampleLeaf *chosen[FIELD_KNOWN_MAX];
        /* The score and an optional second one. If the first has no leaf, the preset's score is used. */
        ScoreChoice scores[2];
        Text score_name; /* The name of the first score's field; absent: the standard one for its kind. */
        bool identifies_by_contact; /* without a customer id, the email address or phone number serves as one */
        bool is_score_guessed;                     /* The score field was chosen without clear evidence from its name. */
        const SampleLeaf *questions;               /* If each record is one answer, the field that names its question. */
        Text question;                             /* The question whose answers count; absent if all do. */
        const SampleLeaf *counts;                  /* A column that may hold response counts, as in a summary table. */
        struct {
                /* The mapped field, and the detected field to suggest if none is mapped. Either may be NULL. */
                const SampleLeaf *leaf, *candidate;
                Text unit;                          /* The currency, with any multiple ("kEUR"); empty if unknown. */
                Text name; /* The field's name; absent: "value". */
                char decimal_mark;                  /* 0: the sample does not need one */
                bool mixes_currencies;
        } value; /* The mapping of the account's monetary value. */
        CustomField *custom;
        size_t custom_count, custom_capacity;
        Detection detected;
} SourcePlan;

extern const SourcePreset PRESET_GENERIC;

const SourcePreset *preset_find(Text name);                 /* Returns NULL if no preset has this name. */
const SourcePreset *preset_detect(const ResponseSample *s); /* Returns PRESET_GENERIC if no preset fits. */
Text preset_names(Arena *arena, PresetKind kind);
/* Returns the leaf at the preset's score path, or NULL if the sample has none of those paths. */
const SampleLeaf *preset_score_leaf(const SourcePreset *preset, const ResponseSample *s);

Text source_plan_name(const SourcePlan *plan);
/* Returns the leaf that the user chose for the field, or else the detected one, or NULL. */
const SampleLeaf *source_plan_leaf(const SourcePlan *plan, FieldId field);
void source_plan_add_custom(SourcePlan *plan, CustomField field, Arena *arena);
/* Returns the leaf from which a loaded source reads the field: that of its first path with values. Returns NULL if the
 * source has no path for the field. */
const SampleLeaf *source_mapped_leaf(const Source *source, FieldId field, const ResponseSample *s);
/* Returns true if the leaf is free for another role: it is not a score, the customer, a question's label or a field
 * about staff. */
bool source_plan_leaf_is_available(const SourcePlan *plan, const ResponseSample *s, const SampleLeaf *leaf);
LeafList source_plan_comments(const SourcePlan *plan, Arena *arena);
/* Returns the text of the source's configuration file. */
Text source_plan_text(const SourcePlan *plan, const ResponseSample *s);

/* Returns the settings of a field with amounts of money, each with a space before it. The unit may be empty, and the
 * decimal mark 0. */
Text amount_options_text(Text unit, char decimal_mark, Arena *arena);
/* Returns the text as a quoted and escaped string in the configuration syntax. */
const char *conf_quote(Arena *arena, Text text);
