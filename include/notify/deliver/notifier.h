/* notifier.h - sends deliveries: webhook, chats and pagers, e-mail, over connections of its own on the loop.
 * Owns:    the transport; a delivery stays the caller's until its fate is known.
 * Units:   durations in Span; the timeout of a send is its channel's, unless the delivery has a longer one.
 * Errors:  what goes wrong is a Fate. notifier_free() drops what is under way without calling `done`.
 * Called:  from the loop thread only. */
#pragma once

#include <systemd/sd-event.h>

#include "deliver/about.h"

/* What became of it is in delivery->fate. Called once for each, from the loop, never from inside notifier_send(). */
typedef void (*SendDone)(void *userdata, Delivery *delivery);

typedef struct Notifier Notifier;

int notifier_new(sd_event *event, SendDone done, void *userdata, Notifier **ret) MUST_CHECK;
Notifier *notifier_free(Notifier *notifier);
DEFINE_CLEANUP(Notifier, notifier_free)

size_t notifier_in_flight(const Notifier *notifier);
/* For one more. */
bool notifier_has_room(const Notifier *notifier);

/* now: for signatures, Date headers and times in the text. False: it cannot be sent, as its fate says; `done` is not
 * called. */
bool notifier_send(Notifier *notifier, Delivery *delivery, WallTime now) MUST_CHECK;

/* What would be sent, for `notify test` and tests: the body as the receiver gets it (JSON; e-mail: the
 * whole message), without the channel's secrets. */
Text notifier_preview(const Delivery *delivery, WallTime now, Arena *arena);
