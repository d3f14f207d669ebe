/* compatibility.h - the option that selects a release's defaults, so that an older configuration keeps its meaning. */
#pragma once

#include "config/loader.h"

/* Sets Config.defaults; call it before the other parts are loaded. */
void load_compatibility(Loader *l);

/* One line on what the newest level would change in this configuration. Nothing if that is nothing, or if the
 * configuration names its level. */
void compatibility_notice_write(const Config *config, Buffer *b);
