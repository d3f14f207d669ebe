/* taxonomy.h - the topics of comments, and the display names of topics and root causes.
 * Owns:    nothing; it lives in the configuration's arena, as config->reports.taxonomy. */
#pragma once

#include "config/config.h"
#include "rules/expr.h"
#include "text/phrase.h"

typedef struct Category {
        Text name;
        Text labels[LANGUAGE_MAX]; /* by language_index(); absent: not configured */
        const Expr *when;          /* of a topic */
        Text when_text;
} Category;

typedef struct Taxonomy {
        Category *topics, *causes; /* only the causes that have labels */
        size_t topic_count, cause_count;
        const NamedModel *cause_model; /* NULL: no cause is suggested */
} Taxonomy;

struct Loader;
void load_taxonomy(struct Loader *l);

const Category *topic_find(const Config *config, Text name); /* NULL: there is none */

/* The name of the topic or cause with this name or label, ignoring case; what was written if there is none. */
Text topic_canonical(const Config *config, Text written, Arena *scratch);
Text cause_canonical(const Config *config, Text written, Arena *scratch);

/* The one of outcomes.causes that outcomes.model finds likely; absent: there is none. */
Text cause_suggest(const Config *config, Response *r, Arena *scratch);

/* The label in that language, else the English one, else our translation of a built-in name, else the name. */
Text topic_label(const Category *topic, const Language *language);
Text cause_label(const Config *config, Text cause, const Language *language);
