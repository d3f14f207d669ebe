/* taxonomy.h - the topics of comments, and the display names of topics and root causes.
 * Owns:    nothing; it lives in the configuration's arena, as config->reports.taxonomy. */
#pragma once

#include "config/config.h"
#include "rules/expr.h"
#include "text/phrase.h"

typedef struct Category {
        Text name;
        Text labels[LANGUAGE_MAX]; /* Indexed by language_index(); absent if not configured. */
        const Expr *when;          /* The condition of a topic; NULL for a cause. */
        Text when_text;
} Category;

typedef struct TopicCache TopicCache;

typedef struct Taxonomy {
        Category *topics, *causes; /* `causes` has only the causes that have labels. */
        size_t topic_count, cause_count;
        TopicCache *cache;
        const NamedModel *cause_model; /* The model that suggests causes; may be NULL. */
} Taxonomy;

struct Loader;
void load_taxonomy(struct Loader *l);

const Category *topic_find(const Config *config, Text name); /* Returns NULL if there is no such topic. */

/* Each returns the name of the topic or cause that has `written` as its name or label, ignoring case. If there is
 * none, it returns `written`. */
Text topic_canonical(const Config *config, Text written, Arena *scratch);
Text cause_canonical(const Config *config, Text written, Arena *scratch);

/* Returns the entry of outcomes.causes that outcomes.model finds most likely for the response, if its probability
 * exceeds 0.5. Otherwise the result is absent. */
Text cause_suggest(const Config *config, Response *r, Arena *scratch);

/* Each returns the first of these that exists: the label in that language, the English label, the translation of a
 * built-in name, and the name. */
Text topic_label(const Category *topic, const Language *language);
Text cause_label(const Config *config, Text cause, const Language *language);
