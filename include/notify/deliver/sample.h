/* sample.h - a message to a customer about an invented case, for a colleague to look at. */
#pragma once

#include "deliver/about.h"

/* Completes a test message: about->reader is the colleague, and about->channel the customers'. Its link leads to no case.
 * What it adds is in d->memory. */
void sample_fill(Delivery *d, About *about, Message message);
