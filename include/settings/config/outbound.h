/* outbound.h - settings for outbound connections: HTTP proxies and OAuth clients.
 * Owns:    nothing; all values live in their Config. Every text is absent or NUL-terminated.
 * Sources: sections/outbound_load.c. */
#pragma once

#include "config/config.h"
#include "config/network.h"

struct Proxy {
        Text url;
        Text user;
        Secret password;
        Text ca_file;         /* trusted for the proxy, and for servers whose TLS it inspects */
        const Text *no_proxy; /* domains, addresses, networks or "*" */
        size_t no_proxy_count;
        bool carries_mail; /* SMTP and IMAP are tunnelled through it, too */
};

/* Returns the proxy to use for this URL (http, https, smtp, imap, ...), or NULL to connect directly. proxy may be
 * NULL. */
const Proxy *proxy_for(const Proxy *proxy, Text url);
/* Finds the IP address to which a request for the URL connects. Returns false if that depends on DNS or on the
 * proxy. */
bool url_direct_ip_address(const Proxy *proxy, Text url, Network *ret);

typedef enum OAuthGrant {
        OAUTH_CLIENT_CREDENTIALS,
        OAUTH_REFRESH_TOKEN,
        OAUTH_JWT_BEARER,
        OAUTH_TOKEN_FILE,
        OAUTH_GRANT_MAX,
} OAuthGrant;

struct OAuthClient {
        const Config *config; /* The configuration that owns this client. */
        Text name;
        OAuthGrant grant;
        Text token_url, client_id, scope, audience;
        Secret client_secret, refresh_token;
        Text client_auth;                          /* "auto", "basic" or "post" */
        Text issuer, subject, private_key, key_id; /* JWT bearer; the key is PEM and secret */
        Text token_file;
        Text ca_file;
        bool allows_private_network, allows_plain_http;
};

const OAuthClient *config_oauth(const Config *config, Text name);

struct Loader;
struct Setting;

/* Reads the top-level "proxy" and "oauth" settings. Runs before everything that refers to them. */
void load_outbound(struct Loader *l);
/* Returns the client that the group's "oauth" key names. Returns NULL if there is no such key, or after reporting an
 * unknown name. */
const OAuthClient *loader_oauth(struct Loader *l, const struct Setting *group);
/* Returns the proxy from the group's "proxy" key (a URL, a group or "none"), or the top-level proxy if there is no
 * such key. */
const Proxy *loader_proxy(struct Loader *l, const struct Setting *group);
