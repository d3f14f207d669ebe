#include "init_web.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <unistd.h>

#include "base/clock.h"
#include "config/syntax.h"
#include "deliver/address.h"
#include "init_secret.h"

enum {
        PORT_UNPRIVILEGED = 1024,
        PORT_FIRST = 8443,
        PORT_LAST = 8462
};

typedef struct HostAddresses {
        Text private_address; /* The first private address; absent if there is none. */
        bool has_public;
} HostAddresses;

/* Returns true if other machines may reach the interface: it is running, and is neither loopback nor a bridge for
 * containers or virtual machines. */
static bool interface_is_reachable(const struct ifaddrs *interface)
{
        static const char *const bridges[] = { "docker", "br-", "podman", "cni", "virbr", "lxcbr", "lxdbr" };
        for (size_t i = 0; i < COUNT_OF(bridges); i++)
                if (text_starts(text_from(interface->ifa_name), text_from(bridges[i])))
                        return false;
        return (interface->ifa_flags & (IFF_RUNNING | IFF_LOOPBACK)) == IFF_RUNNING;
}

static HostAddresses host_addresses(Arena *arena)
{
        HostAddresses host = { 0 };
        struct ifaddrs *all;
        char text[ADDRESS_BYTES];
        if (getifaddrs(&all) < 0)
                return host;
        for (const struct ifaddrs *interface = all; interface; interface = interface->ifa_next) {
                if (!interface->ifa_addr || interface->ifa_addr->sa_family != AF_INET ||
                    !interface_is_reachable(interface))
                        continue;
                if (!address_is_private(interface->ifa_addr, sizeof(struct sockaddr_in), text))
                        host.has_public = true;
                else if (!host.private_address.data && !text_starts(text_from(text), TEXT("169.254.")))
                        host.private_address = arena_text(arena, text_from(text));
        }
        freeifaddrs(all);
        return host;
}

static int unused_port_find(void)
{
        const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (fd < 0)
                return PORT_FIRST;
        (void)setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, sizeof(int));
        int port = PORT_FIRST;
        for (; port < PORT_LAST; port++) {
                const struct sockaddr_in any = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
                if (bind(fd, (const struct sockaddr *)&any, sizeof(any)) == 0)
                        break;
        }
        (void)close(fd);
        return port;
}

static bool is_page_url_or_none(Text text)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        return text.len == 0 || text_is(text, "none") || !url_fault(text, "https|http", true, scratch);
}

static const InitQuestion PAGE_URL = { "url", "URL of the web pages, or none", is_page_url_or_none,
                                       "an https:// or http:// URL, or none" };
static const InitQuestion LISTEN = { "listen", "Listen on", listen_is_good,
                                     "an IP address and port, such as 0.0.0.0:8080" };

/* Explains the web pages and returns the URL to suggest, or "none". It never suggests a public address, because
 * that would open the pages to the internet. */
static Text url_explain_and_propose(HostAddresses host, Text listen, Arena *arena)
{
        fprintf(stderr, "\nEach alert links to a web page where the rep records the call.\n");
        if (!host.private_address.data || listen.data) {
                fprintf(stderr, "Enter the URL that reps will use, such as the URL of your HTTPS reverse proxy.\n");
                return TEXT("none");
        }
        fprintf(stderr, "The suggested URL opens a port to your company's network, with a self-signed certificate.\n"
                        "If you have an HTTPS reverse proxy, enter its URL instead.\n");
        return arena_textf(arena, "https://%s:%d", host.private_address.data, unused_port_find());
}

/* Chooses the listen address. The service can serve an http:// URL itself, or an https:// URL with an IP address,
 * unless its port is privileged. Any other URL belongs to a reverse proxy. */
static bool listen_ask(InitPrompt *p, HostAddresses host, InitAnswers *a)
{
        const InitUrl url = init_url_split(a->url);
        int64_t port;
        if (p->args->listen.data)
                return prompt_ask(p, &LISTEN, p->args->listen, &a->listen);
        if (a->is_container || !(url.is_plain_http || host_is_ip_address(url.host)))
                return true;
        if (url.is_loopback && listen_is_good(url.authority)) {
                a->listen = arena_text(p->q->arena, url.authority);
                return true;
        }
        if (!p->is_interactive || !url.port.data || !text_integer(url.port, &port) || port < PORT_UNPRIVILEGED)
                return true;
        /* With the wildcard, the service still starts after the machine's address has changed. */
        const char *address = url.is_loopback ? NULL : host.has_public ? host.private_address.data : "0.0.0.0";
        a->listen = arena_textf(p->q->arena, "%s:%d", address ? address : "127.0.0.1", (int)port);
        return prompt_ask(p, &LISTEN, TEXT_NONE, &a->listen);
}

/* An https:// URL with another port, or with a host name, belongs to a reverse proxy that has its own certificate. */
static bool needs_certificate(const InitAnswers *a)
{
        const InitUrl url = init_url_split(a->url), listen = init_url_split(a->listen);
        if (a->is_container || url.is_plain_http || !host_is_ip_address(url.host))
                return false;
        const bool is_reachable = url.is_loopback || !listen.is_loopback;
        return is_reachable && text_equal(url.port, listen.port);
}

bool init_web_ask(InitPrompt *p, InitAnswers *a)
{
        Arena *arena = p->q->arena;
        const HostAddresses host = p->is_interactive && !a->is_container ? host_addresses(arena) : (HostAddresses){ 0 };
        if (p->is_interactive && !p->args->url.data)
                a->url = url_explain_and_propose(host, p->args->listen, arena);
        if (!prompt_ask(p, &PAGE_URL, p->args->url, &a->url))
                return false;
        if (a->url.len == 0 || text_is(a->url, "none")) {
                a->url = TEXT_NONE;
                return !p->args->listen.data || request_fail(p->q, ERROR_USAGE, "--listen requires --url");
        }
        a->link_key = init_secret_make(arena, "");
        if (!listen_ask(p, host, a))
                return false;
        if (!needs_certificate(a))
                return true;
        const char *fault =
                certificate_create_self_signed(init_url_split(a->url).host, clock_wall(), arena, &a->certificate);
        if (fault)
                return request_fail(p->q, ERROR_CANNOT_CREATE, "could not create a certificate for %s: %s", a->url.data,
                                    fault);
        return true;
}

bool init_web_is_exposed_without_proxy(const InitAnswers *a)
{
        if (a->certificate.chain.data)
                return true;
        return a->url.len > 0 && !a->is_container && init_url_split(a->url).is_plain_http &&
               !init_url_split(a->listen).is_loopback;
}

void init_web_explain(const InitPrompt *p, const InitAnswers *a)
{
        if (a->url.len == 0)
                fprintf(p->out, "Without --url, alerts have no link, and reps cannot record their calls.\n"
                                "An administrator can record them with closedloopctl contact.\n");
        else if (a->certificate.chain.data)
                fprintf(p->out,
                        "Reps record their calls at %s, from your network or VPN.\n"
                        "The service will listen on %s. Open that port in your firewall, but not to the internet.\n"
                        "The certificate is self-signed, so a browser first warns \"Your connection is not private\".\n"
                        "Tell your reps to choose \"Advanced\" and then \"Proceed\"; the words vary with the browser.\n"
                        "To remove the warning, see \"HTTPS\" in "
                        "/usr/share/doc/closedloop/docs/start/getting-started.md.\n",
                        a->url.data, a->listen.data);
        else if (init_web_is_exposed_without_proxy(a))
                fprintf(p->out,
                        "Reps record their calls at %s, from your network or VPN.\n"
                        "The service will listen on %s. Open that port in your firewall, but not to the internet.\n"
                        "A page opens only with the signed link from a notification. The traffic is not encrypted, so\n"
                        "anyone who intercepts it can read customer data and use the links.\n"
                        "To add HTTPS, see \"HTTPS\" in /usr/share/doc/closedloop/docs/start/getting-started.md.\n",
                        a->url.data, a->listen.data);
        else if (init_url_split(a->url).is_loopback)
                fprintf(p->out, "Links to %s work only on this machine.\n", a->url.data);
        else
                fprintf(p->out, "Links work once a reverse proxy forwards %s to %s%s.\n", a->url.data, a->listen.data,
                        a->is_container ? " in the container" : ". To change that address, use --listen");
}
