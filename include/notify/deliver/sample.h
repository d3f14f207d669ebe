/* sample.h - builds a sample of a customer message, about an invented case, so that a colleague can preview it. */
#pragma once

#include "deliver/about.h"

/* Turns the test delivery *d into a sample of `message`. On entry, about->reader is the colleague and about->channel
 * is the customers' channel. The sample's link leads to no case. New data is allocated in d->memory. */
void sample_fill(Delivery *d, About *about, Message message);
