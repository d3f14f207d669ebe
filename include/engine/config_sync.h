/* accord.h - instances that share a store all go by one configuration, which is kept in it. An instance's own files are
 * what it offers. They come into force, for all in the same transaction, when every instance that runs offers the same;
 * until then each works by the one before, also after a restart. What an instance has offered since before the last
 * change is behind and stays out, so a machine that was off for a week brings no old roster back.
 * Owns:    nothing; the turn keeps a reference to what it offers.
 * Errors:  those of the store; -ENOKEY: what is in force cannot be loaded here, as when a secret of it is missing.
 * Called:  from the turn thread, outside transactions. */
#pragma once

#include "engine/engine.h"

/* turn_start() for one of several, which goes by the database's clock from now on.
 * Afterwards turn_config() may be another than own; own->rescued says why that is not even offered. */
int turn_start_among(Turn *turn, Config *own, Arena *arena, Text *reterr_message) MUST_CHECK;

/* For a reload that was checked. *ret_awaited: the instances that have other files, "b, c"; absent: it is in force, and
 * to be adopted. */
int turn_offer(Turn *turn, const Config *own, Arena *arena, Text *ret_awaited) MUST_CHECK;
