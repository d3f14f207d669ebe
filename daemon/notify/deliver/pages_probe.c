#include "deliver/pages_probe.h"

#include <strings.h>

#include "config/syntax.h"
#include "deliver/fetch.h"

enum {
        TIMEOUT_SECONDS = 5,
        RESPONSE_BYTES_MAX = 1 << 20,
};

/* The pages answer this path with the installation's ID, which `status` has too. */
#define INSTALLATION_PATH "/installation"

#define TEST_FROM_A_DEVICE \
        "Send a test with closedloopctl notify test CHANNEL PERSON, and open its link on a rep's device."

/* RFC 2606 reserves these domains for examples, so they can only have been copied from the manual. */
static bool is_example_url(Text url, Arena *arena)
{
        static const char *const DOMAINS[] = { ".example.com", ".example.net", ".example.org", ".example", ".invalid" };
        Text authority = url_origin(url), scheme, host, port;
        bool is_ipv6;
        (void)text_split(&authority, '/', &scheme);
        if (authority.len == 0 || !host_split(text_from_offset(authority, 1), &host, &port, &is_ipv6))
                return false;

        const Text dotted = arena_join(arena, TEXT("."), host);
        for (size_t i = 0; i < COUNT_OF(DOMAINS); i++) {
                const size_t length = strlen(DOMAINS[i]);
                if (dotted.len >= length && strncasecmp(dotted.data + dotted.len - length, DOMAINS[i], length) == 0)
                        return true;
        }
        return false;
}

static bool asks_for_login(int status)
{
        const bool is_redirect = status >= 300 && status < 400;
        return is_redirect || status == 401 || status == 403;
}

static Diagnosis diagnosis_of(Text url, Text finding, const char *advice, Arena *arena)
{
        return (Diagnosis){ .finding = arena_join(arena, TEXT("web.url "), url, TEXT(" "), finding), .advice = advice };
}

Diagnosis pages_probe(Text url, Text installation, const Proxy *proxy, Text ca_file, Arena *arena)
{
        if (is_example_url(url, arena))
                return diagnosis_of(url, TEXT("is an example address, so the links in alerts do not work"),
                                    "Set web.url to the address at which reps reach the pages, and restart.", arena);

        const HttpRequest request = { .url = arena_join(arena, url, TEXT(INSTALLATION_PATH)),
                                      .proxy = proxy,
                                      .ca_file = ca_file,
                                      .allows_private_network = true,
                                      .allows_plain_http = true,
                                      .timeout = span_times(SPAN_SECOND, TIMEOUT_SECONDS),
                                      .response_bytes_max = RESPONSE_BYTES_MAX };
        HttpResponse response;
        if (http_fetch(&request, arena, &response) < 0)
                return diagnosis_of(url,
                                    arena_join(arena, TEXT("is not reachable from this machine: "), response.error),
                                    "Check DNS, the firewall, the reverse proxy and web.listen. The URL may still "
                                    "work from other machines. " TEST_FROM_A_DEVICE,
                                    arena);
        if (response.status == 200 && text_equal(text_trim(response.body), installation))
                return diagnosis_of(url, TEXT("reaches this installation"), NULL, arena);
        if (asks_for_login(response.status))
                return diagnosis_of(url,
                                    arena_textf(arena,
                                                "returns a login page or a redirect (HTTP %d), so the pages behind "
                                                "it were not checked",
                                                response.status),
                                    "If that is intended, let the proxy pass " INSTALLATION_PATH
                                    " without a login. " TEST_FROM_A_DEVICE,
                                    arena);
        return diagnosis_of(url,
                            arena_textf(arena, "responds (HTTP %d), but not from this installation", response.status),
                            "Check that DNS and the reverse proxy point to web.listen. " TEST_FROM_A_DEVICE, arena);
}
