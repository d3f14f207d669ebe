/* network.h - addresses of machines, and the networks they are in. Pure.
 * Source:  RFC 4632 and 4291: "10.0.0.5", "172.18.0.0/16", "fd00::/8". */
#pragma once

#include <sys/socket.h>

#include "base/text.h"

typedef struct Network {
        int family;
        uint8_t bytes[16]; /* what stands behind the bits is 0 */
        unsigned bits;
} Network;

/* One address; family AF_UNSPEC: it is neither IPv4 nor IPv6. */
Network network_of(const struct sockaddr *address, size_t bytes);
/* False: it is none, or the address has more bits than the network. */
bool network_read(Text text, Network *ret);
Network network_cut(const Network *network, unsigned bits); /* the larger one around it */
bool network_equal(const Network *a, const Network *b);
bool network_has(const Network *network, const Network *part);
bool network_is_private(const Network *address); /* see deliver/address.h */
bool network_is_loopback(const Network *address);
