/* retry.h - when a delivery that failed for now is tried again. Pure: the jitter comes from the caller's number.
 * Source: capped exponential back-off with jitter; the receiver's Retry-After is a floor, up to an hour. */
#pragma once

#include "base/instant.h"

/* attempts: made so far, from 1. chance: any number, say of the delivery's key; spreads the herd over +-20 %. */
Span retry_delay(int attempts, Span retry_after, uint64_t chance);
/* The same after a rejection, which may end at any moment: at most a minute, or a tenth of the time tried. */
Span retry_delay_after_rejection(int attempts, Span tried, uint64_t chance);
/* For a message behind its recipient's backlog: about half of the time waited so far, from 5 seconds to 2 minutes. */
Span retry_delay_in_backlog(Span waited, uint64_t chance);
/* Before somebody who is asked again and again, and has no herd around them, is asked again: at most five minutes.
 * failures: one after the other before this one, from 0. */
Span retry_pause(int failures);
