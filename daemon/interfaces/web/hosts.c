#include "web/hosts.h"

#include <strings.h>

#include "config/syntax.h"

typedef struct Host {
        Text name;
        int64_t port; /* 0: not given */
} Host;

static Host host_parse(Text authority)
{
        Host host = { TEXT("") };
        Text port;
        bool is_ipv6;
        if (authority.len > 0 && host_split(text_trim(authority), &host.name, &port, &is_ipv6))
                (void)text_integer(port, &host.port);
        host.name.len -= text_ends(host.name, TEXT("."));
        return host;
}

static int64_t default_port(Text url)
{
        return url.len > 5 && strncasecmp(url.data, "https", 5) == 0 ? 443 : 80;
}

static Host host_of_url(Text url)
{
        Text rest = url_origin(url), scheme;
        (void)text_split(&rest, '/', &scheme);
        Host host = host_parse(text_from_offset(rest, rest.len > 0));
        host.port = host.port ?: default_port(url);
        return host;
}

static bool has_same_name(Host a, Host b)
{
        return a.name.len > 0 && a.name.len == b.name.len && strncasecmp(a.name.data, b.name.data, a.name.len) == 0;
}

static bool has_same_name_and_port(Host a, Host b)
{
        return has_same_name(a, b) && a.port == b.port;
}

static bool customers_have_own_host(const Config *config)
{
        return config->customers.url.data &&
               !has_same_name_and_port(host_of_url(config->customers.url), host_of_url(config->web.url));
}

/* Proxies and load balancers drop or change the port, so ports are compared only if the staff's and the customers'
 * URLs have the same host name. */
static bool is_customer_host(const Config *config, Host host)
{
        const Host customers = host_of_url(config->customers.url);
        if (!customers_have_own_host(config) || has_same_name_and_port(host, host_parse(config->web.listen)))
                return false;
        return has_same_name(customers, host_of_url(config->web.url)) ? has_same_name_and_port(host, customers)
                                                                      : has_same_name(host, customers);
}

static bool is_staff_host(const Config *config, Host host)
{
        const Host staff = host_of_url(config->web.url);
        const bool shares_name =
                has_same_name(staff, host_parse(config->web.listen)) ||
                (customers_have_own_host(config) && has_same_name(staff, host_of_url(config->customers.url)));
        host.port = host.port ?: default_port(config->web.url);
        return shares_name ? has_same_name_and_port(host, staff) : has_same_name(host, staff);
}

bool host_serves_staff(const Config *config, Text host, Text forwarded)
{
        for (Text one; text_split(&forwarded, ',', &one);)
                if (is_customer_host(config, host_parse(one)))
                        return false;
        return config->web.checks_host ? is_staff_host(config, host_parse(host))
                                       : !is_customer_host(config, host_parse(host));
}
