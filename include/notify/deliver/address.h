/* address.h - which network addresses are private, so that a webhook cannot be aimed at the inside of the network.
 * The address that is really connected to is judged, after the name was resolved: neither the spelling of a URL
 * (0x7f.1, 2130706433) nor a name that is resolved differently the second time can get around it.
 * Source:  IANA special-purpose address registries (RFC 6890), RFC 4291, RFC 6052 and 8215 (NAT64), RFC 3056 (6to4). */
#pragma once

#include <sys/socket.h>

#include "base/text.h"

enum {
        ADDRESS_BYTES = 64
};

/* Also true for what is neither IPv4 nor IPv6, and for IPv6 forms that carry an IPv4 address inside. ret_text: "10.1.2.3",
 * "fe80::1"; "of an unknown family" if it is neither. */
bool address_is_private(const struct sockaddr *address, size_t bytes, char ret_text[static ADDRESS_BYTES]);
