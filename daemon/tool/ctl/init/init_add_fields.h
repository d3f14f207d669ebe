/* init_add_fields.h - gives an added source the fields that the installation's tables, routes and rules read.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_source.h"

/* Maps the keys of the lookups and the territory by their values, and other fields by their paths or names, with the
 * types that they already have. `before` is the configuration without the new source. */
bool init_add_fields_ask(InitRun *x, const Config *before);

/* Names the fields that routes or lookups read, and that the new source still lacks. */
void init_add_fields_explain(const InitRun *x);
