/* channel_usage.h - derives defaults and warnings for the channels from the people who use them. */
#pragma once

#include "config/config.h"

struct Loader;

/* Sets the channel defaults that depend on who uses each channel. Runs after the roster is loaded. */
void load_channel_usage(struct Loader *l);
/* Writes a warning for `closedloopd -t` about each channel on which people cannot respond, or would read each
 * other's messages. */
void channel_warnings_write(const Config *config, Buffer *b);
