/* sample_alert.h - turns `notify test` into an alert about an invented case, so that a system gets the variables and
 * fields of a real one. */
#pragma once

#include "deliver/about.h"

/* Returns whether the channel's real messages are for the system itself, and not for this person. */
bool sample_alert_is_wanted(const Config *config, const Channel *channel, const Person *person);

/* On entry, about->reader is the person, who becomes the case's owner. The delivery stays a MESSAGE_TEST. New data is
 * allocated in d->memory. */
void sample_alert_fill(Delivery *d, About *about);
