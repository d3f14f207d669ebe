/* invocation.h - holds the arguments that main() passes to a mode's handler, and loads the configuration for that
 * handler. */
#pragma once

#include "config/config.h"

typedef struct Invocation {
        const char *config_path;
        const char *file; /* The argument of the mode's option, or NULL. */

        /* invocation_load() sets these. */
        Config *config;
        /* Configuration warnings that are held back until the database is open, which may make them obsolete. */
        Text withheld_warnings;
        uint64_t volume_version; /* volume_version() before the first load; see service/volume_watch.h. */
} Invocation;

/* Why the configuration is loaded. LOAD_RULES in invocation.c says what follows from that. */
typedef enum LoadPurpose {
        LOAD_NOT_NEEDED,
        LOAD_TO_START,
        LOAD_TO_START_AGAIN, /* The database has supplied the record of people that the first load lacked. */
        LOAD_TO_CHECK,
        LOAD_TO_CHECK_OFFLINE,
        LOAD_TO_PRINT,
        LOAD_TO_RECOVER,
        LOAD_PURPOSE_MAX,
} LoadPurpose;

/* Replaces invocation->config, and reports the configuration's errors and warnings. Returns 0 or EX_CONFIG. */
int invocation_load(Invocation *invocation, LoadPurpose purpose) MUST_CHECK;

void invocation_clear(Invocation *invocation);
