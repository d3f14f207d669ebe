/* jwt.h - signs the assertion of the JWT bearer grant, and reads a token's expiry.
 * Source:  RFC 7515, 7519 and 7523. */
#pragma once

#include "config/outbound.h"

/* Returns the assertion, signed with RS256, or TEXT_NONE if the client's key is not an unencrypted RSA key. */
Text jwt_assertion(const OAuthClient *client, WallTime now, Arena *arena);
/* Returns the token's "exp" claim without verifying the signature, or WALL_NONE if the token is not a JWT or has no
 * such claim. */
WallTime jwt_expiry(Text token, Arena *arena);
