/* event_selection.h - applies a webhook's option `events` to the messages of the steps that name it as channel:NAME.
 * The functions are pure. `c` is the delivery's case, or NULL if it has none. */
#pragma once

#include "case/delivery.h"
#include "config/config.h"

struct Loader;
struct Setting;

/* Reads the option, and reports its errors. Channel.is_sync must be set. */
void channel_events_read(struct Loader *l, const struct Setting *group, Channel *channel);

/* Returns whether the delivery is for a channel that has not selected its type. */
bool delivery_is_unselected(const Config *config, const Delivery *d, const Case *c);

/* Returns whether the delivery is a `case.opened` that a system has selected, and the case is still open. It is sent
 * once per case, and also if the case gets another owner while the system is down. Like every step, it ends with a
 * contact or a closing (guarantee S3). */
bool delivery_opens_ticket(const Config *config, const Delivery *d, const Case *c);
