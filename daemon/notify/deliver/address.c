#include "deliver/address.h"

#include <arpa/inet.h>
#include <stdio.h>

#include "config/network.h"

static const Network PRIVATE[] = {
        { AF_INET, { 0 }, 8 }, /* this host */
        { AF_INET, { 10 }, 8 },
        { AF_INET, { 100, 64 }, 10 }, /* carrier-grade NAT */
        { AF_INET, { 127 }, 8 },
        { AF_INET, { 169, 254 }, 16 }, /* link-local: the metadata service of clouds */
        { AF_INET, { 172, 16 }, 12 },
        { AF_INET, { 192, 0, 0 }, 24 },
        { AF_INET, { 192, 0, 2 }, 24 },   /* documentation */
        { AF_INET, { 192, 88, 99 }, 24 }, /* 6to4 relays */
        { AF_INET, { 192, 168 }, 16 },
        { AF_INET, { 198, 18 }, 15 },                             /* benchmarks */
        { AF_INET, { 198, 51, 100 }, 24 },                        /* documentation */
        { AF_INET, { 203, 0, 113 }, 24 },                         /* documentation */
        { AF_INET, { 224 }, 4 },                                  /* multicast */
        { AF_INET, { 240 }, 4 },                                  /* reserved, and broadcast */
        { AF_INET6, { 0 }, 96 },                                  /* ::, ::1, and IPv4-compatible */
        { AF_INET6, { [10] = 0xff, [11] = 0xff }, 96 },           /* IPv4-mapped */
        { AF_INET6, { [8] = 0xff, [9] = 0xff }, 96 },             /* IPv4-translated */
        { AF_INET6, { 0x00, 0x64, 0xff, 0x9b }, 96 },             /* NAT64: an IPv4 address inside */
        { AF_INET6, { 0x00, 0x64, 0xff, 0x9b, 0x00, 0x01 }, 48 }, /* NAT64 of one's own network */
        { AF_INET6, { 0x01, 0x00 }, 64 },                         /* discard */
        { AF_INET6, { 0x20, 0x01 }, 23 },                         /* protocol assignments, Teredo among them */
        { AF_INET6, { 0x20, 0x01, 0x0d, 0xb8 }, 32 },             /* documentation */
        { AF_INET6, { 0x20, 0x02 }, 16 },                         /* 6to4: an IPv4 address inside */
        { AF_INET6, { 0x3f, 0xff }, 20 },                         /* documentation */
        { AF_INET6, { 0x5f, 0x00 }, 16 },                         /* segment routing */
        { AF_INET6, { 0xfc }, 7 },                                /* unique local */
        { AF_INET6, { 0xfe, 0x80 }, 10 },                         /* link-local */
        { AF_INET6, { 0xfe, 0xc0 }, 10 },                         /* site-local */
        { AF_INET6, { 0xff }, 8 },                                /* multicast */
};

bool address_is_private(const struct sockaddr *address, size_t bytes, char ret_text[static ADDRESS_BYTES])
{
        const Network own = network_of(address, bytes);
        bool is_private = own.family == AF_UNSPEC;
        if (is_private || !inet_ntop(own.family, own.bytes, ret_text, ADDRESS_BYTES))
                (void)snprintf(ret_text, ADDRESS_BYTES, "of an unknown family");
        for (size_t i = 0; i < COUNT_OF(PRIVATE) && !is_private; i++)
                is_private = network_has(&PRIVATE[i], &own);
        return is_private;
}
