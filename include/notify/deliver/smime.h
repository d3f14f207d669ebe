/* smime.h - takes the mail out of an opaque S/MIME signature. The signature is not verified, because a reply is
 * authorised by the address that it was sent to.
 * Source:  RFC 8551, section 3.5.2. */
#pragma once

#include "base/arena.h"

/* Returns the signed MIME entity, in the arena. It is absent if the CMS structure is encrypted, damaged or cut off. */
Text smime_signed_content(Text der, Arena *arena);
