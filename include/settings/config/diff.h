/* diff.h - every difference between two configurations: settings, rows of the roster's tables, and other files.
 * It walks the checked settings, so a new row of the option table needs nothing here.
 * Owns:    nothing; results live in the arena and never contain a secret. */
#pragma once

#include "config/config.h"

typedef struct ConfigEdit {
        const char *option; /* "rule.when"; a table such as "people"; or "file" */
        Text path;          /* "rule[detractor].when", "people[ana].manager" */
        Text old, new;      /* as they are written; absent: added, removed */
        const char *note;   /* NULL: none */
} ConfigEdit;

typedef struct ConfigDiff {
        ConfigEdit *edits;
        size_t count, capacity;
} ConfigDiff;

ConfigDiff config_diff(const Config *before, const Config *next, Arena *arena);

void config_diff_put(const ConfigDiff *diff, Buffer *b); /* a line each, marked +, - or ~ */
void config_diff_write(const ConfigDiff *diff, JsonWriter *w);
