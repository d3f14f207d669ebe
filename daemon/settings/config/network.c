#include "config/network.h"

#include <arpa/inet.h>
#include <netinet/in.h>

static unsigned bits_of(int family)
{
        return family == AF_INET ? 32 : family == AF_INET6 ? 128 : 0;
}

Network network_cut(const Network *n, unsigned bits)
{
        Network cut = { .family = n->family, .bits = bits };
        memcpy(cut.bytes, n->bytes, (bits + 7) / 8);
        if (bits % 8 > 0)
                cut.bytes[bits / 8] &= (uint8_t)(0xff00 >> bits % 8);
        return cut;
}

/* An IPv4 address in the clothes of IPv6, as a socket for both has it, is one. */
static Network network_plain(Network n)
{
        static const Network mapped = { AF_INET6, { [10] = 0xff, [11] = 0xff }, 96 };
        if (!network_has(&mapped, &n))
                return n;
        Network v4 = { .family = AF_INET, .bits = n.bits - 96 };
        memcpy(v4.bytes, n.bytes + 12, 4);
        return v4;
}

Network network_of(const struct sockaddr *address, size_t bytes)
{
        Network n = { .family = address->sa_family, .bits = bits_of(address->sa_family) };
        if (n.family == AF_INET && bytes >= sizeof(struct sockaddr_in))
                memcpy(n.bytes, (const char *)address + offsetof(struct sockaddr_in, sin_addr), 4);
        else if (n.family == AF_INET6 && bytes >= sizeof(struct sockaddr_in6))
                memcpy(n.bytes, (const char *)address + offsetof(struct sockaddr_in6, sin6_addr), 16);
        else
                n = (Network){ .family = AF_UNSPEC };
        return network_plain(n);
}

bool network_read(Text text, Network *ret)
{
        char host[INET6_ADDRSTRLEN] = "";
        Text part;
        if (!text_split(&text, '/', &part) || part.len >= sizeof(host))
                return false;
        memcpy(host, part.data, part.len);
        Network n = { .family = memchr(host, ':', part.len) ? AF_INET6 : AF_INET };
        int64_t bits = n.bits = bits_of(n.family);
        if (inet_pton(n.family, host, n.bytes) != 1 || (text.data && !text_integer(text, &bits)) || bits < 0 ||
            bits > n.bits)
                return false;
        const Network cut = network_cut(&n, (unsigned)bits);
        if (memcmp(cut.bytes, n.bytes, sizeof(n.bytes)) != 0)
                return false;
        *ret = network_plain(cut);
        return true;
}

bool network_equal(const Network *a, const Network *b)
{
        return a->family == b->family && a->bits == b->bits && memcmp(a->bytes, b->bytes, sizeof(a->bytes)) == 0;
}

bool network_has(const Network *network, const Network *part)
{
        if (part->family != network->family || part->bits < network->bits)
                return false;
        const Network around = network_cut(part, network->bits);
        return network_equal(network, &around);
}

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

bool network_is_private(const Network *address)
{
        bool is_private = address->family == AF_UNSPEC;
        for (size_t i = 0; i < COUNT_OF(PRIVATE) && !is_private; i++)
                is_private = network_has(&PRIVATE[i], address);
        return is_private;
}

bool network_is_loopback(const Network *address)
{
        return network_has(&(Network){ AF_INET, { 127 }, 8 }, address) ||
               network_has(&(Network){ AF_INET6, { [15] = 1 }, 128 }, address);
}
