/* compatibility.h - the option that selects a release's defaults, so that an older configuration keeps its meaning. */
#pragma once

#include "config/loader.h"

/* Sets Config.defaults; call it before the other parts are loaded. */
void load_compatibility(Loader *l);

/* Writes a one-line notice of what the newest level would change in this configuration. Writes nothing if nothing
 * would change, or if the configuration sets `compatibility` explicitly. */
void compatibility_notice_write(const Config *config, Buffer *b);
