/* diff.h - lists the differences between two configurations: in settings, rows of the roster's tables, and other
 * files.
 * It walks the tree of validated settings, so a new option needs no code here.
 * Owns:    nothing; results live in the arena and never contain a secret. */
#pragma once

#include "config/config.h"

typedef struct ConfigEdit {
        const char *option; /* "rule.when"; a table such as "people"; or "file" */
        Text path;          /* "rule[detractor].when", "people[ana].manager" */
        Text old, new;      /* The values as written. old is absent for an addition, and new for a removal. */
        const char *note;   /* A remark such as "needs a restart"; may be NULL. */
} ConfigEdit;

typedef struct ConfigDiff {
        ConfigEdit *edits;
        size_t count, capacity;
} ConfigDiff;

ConfigDiff config_diff(const Config *before, const Config *next, Arena *arena);

void config_diff_put(const ConfigDiff *diff, Buffer *b); /* Writes one line per edit, marked +, - or ~. */
void config_diff_write(const ConfigDiff *diff, JsonWriter *w);
