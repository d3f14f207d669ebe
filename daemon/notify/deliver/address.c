#include "deliver/address.h"

#include <arpa/inet.h>
#include <stdio.h>

#include "config/network.h"

bool address_is_private(const struct sockaddr *address, size_t bytes, char ret_text[static ADDRESS_BYTES])
{
        const Network own = network_of(address, bytes);
        if (own.family == AF_UNSPEC || !inet_ntop(own.family, own.bytes, ret_text, ADDRESS_BYTES))
                (void)snprintf(ret_text, ADDRESS_BYTES, "of an unknown family");
        return network_is_private(&own);
}
