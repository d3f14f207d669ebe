/* signature.h - signs webhooks.
 * Source:  Standard Webhooks 1.0.0, "Signature scheme": symmetric, HMAC-SHA256.
 * Called:  from one thread. */
#pragma once

#include "base/arena.h"

/* "v1,<base64>". secret: of the configuration, which takes only webhook_secret_is_good(). id has no dot. */
Text webhook_sign(Text secret, Text id, int64_t timestamp_seconds, Text body, Arena *arena);
