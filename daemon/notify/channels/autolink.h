/* autolink.h - keeps chat services from turning a web address in a customer's name or account into a link.
 * Owns:    nothing; results are in the arena.
 * Errors:  none. */
#pragma once

#include "channels/receiver.h"

/* Returns the wording with such addresses broken by sink_unlinked(). The title has no links at all. Elsewhere, our own
 * links and those of the company's templates stay as they are. */
Wording autolink_prevent(const Delivery *d, const Wording *wording, Arena *arena);
