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
