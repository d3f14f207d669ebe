/* outbound_load.c - reads the proxy and OAuth settings. */
#include "config/outbound.h"

#include "base/json.h"
#include "config/loader.h"

Text loader_setting_path(const Loader *l, const Setting *group, const char *name)
{
        Text path = setting_text(group, name);
        return path.data ? loader_path(l, path) : TEXT_NONE;
}

bool loader_check_url(Loader *l, const Setting *where, const char *key, Text url, bool allows_plain_http)
{
        const char *fault = url_fault(url, allows_plain_http ? "https|http" : "https", true, l->scratch);
        bool needs_plain = !allows_plain_http && text_starts(url, TEXT("http://"));
        if (fault)
                setting_error(l, where, "%s %s%s", key, fault,
                              needs_plain ? "; to allow http://, set plain_http = true" : "");
        return !fault;
}

/* ---- proxies ---------------------------------------------------------------------------------------------------- */

/* Returns the URL's host, without the port or the brackets of an IPv6 address. */
static Text url_host(Text url)
{
        Text rest = url_origin(url), host = TEXT("");
        const char *slash = memrchr(rest.data, '/', rest.len);
        if (slash)
                rest = text_from_offset(rest, (size_t)(slash - rest.data) + 1);
        bool is_ipv6 = text_starts(rest, TEXT("["));
        rest = text_from_offset(rest, is_ipv6);
        (void)text_split(&rest, is_ipv6 ? ']' : ':', &host);
        return host;
}

/* "*.example.com" and ".example.com" mean the same as "example.com". */
static Text pattern_domain(Text pattern)
{
        pattern = text_from_offset(pattern, text_starts(pattern, TEXT("*.")));
        return text_from_offset(pattern, text_starts(pattern, TEXT(".")));
}

static bool host_matches(Text host, Text pattern)
{
        Network network, address;
        if (text_is(pattern, "*"))
                return true;
        if (network_read(host, &address))
                return network_read(pattern, &network) && network_has(&network, &address);
        Text domain = pattern_domain(pattern);
        if (host.len < domain.len)
                return false;
        size_t start = host.len - domain.len;
        return (start == 0 || host.data[start - 1] == '.') &&
               text_is_in_any_case(text_from_offset(host, start), domain.data);
}

const Proxy *proxy_for(const Proxy *proxy, Text url)
{
        bool is_mail = text_starts(url, TEXT("smtp")) || text_starts(url, TEXT("imap"));
        if (!proxy || (is_mail && !proxy->carries_mail))
                return NULL;
        for (size_t i = 0; i < proxy->no_proxy_count; i++)
                if (host_matches(url_host(url), proxy->no_proxy[i]))
                        return NULL;
        return proxy;
}

/* libcurl resolves "localhost" itself, always to the loopback interface. */
bool url_direct_ip_address(const Proxy *proxy, Text url, Network *ret)
{
        const Text host = url_host(url);
        return !proxy_for(proxy, url) &&
               network_read(text_is_in_any_case(host, "localhost") ? TEXT("127.0.0.1") : host, ret);
}

void loader_check_private(Loader *l, const Setting *group, const Proxy *proxy, Text url)
{
        Network address;
        if (text_starts(url, TEXT("http")) && !setting_flag(group, "private_network") &&
            url_direct_ip_address(proxy, url, &address) && network_is_private(&address))
                setting_warning(l, group,
                                "the URL has a private or loopback address, so every request will fail; set "
                                "private_network = true to allow it");
}

static void proxy_group_read(Loader *l, const Setting *group, Proxy *proxy)
{
        *proxy = (Proxy){ .url = setting_text(group, "url"),
                          .user = setting_text(group, "user"),
                          .ca_file = loader_setting_path(l, group, "ca_file"),
                          .carries_mail = setting_flag(group, "mail") };
        (void)secret_read(l, group, "password", &proxy->password);
        if (!setting_child(group, "user") != !setting_child(group, "password"))
                setting_error(l, group, "a proxy login requires both user and password");
        proxy->no_proxy = setting_texts(l->arena, group, "no_proxy", &proxy->no_proxy_count);
        for (size_t i = 0; i < proxy->no_proxy_count; i++) {
                Network network;
                Text pattern = proxy->no_proxy[i];
                if (!text_is(pattern, "*") && !network_read(pattern, &network) &&
                    !text_is_word(pattern_domain(pattern), ".-_"))
                        setting_error(l, setting_child(group, "no_proxy"),
                                      "no_proxy entry %s is not a domain, address or network; give one per entry, "
                                      "without a scheme or port",
                                      quoted(l, pattern));
        }
}

const Proxy *loader_proxy(Loader *l, const Setting *group)
{
        const Setting *setting = setting_get(group, "proxy");
        if (!setting)
                return l->config->proxy;
        if (setting->type == SETTING_TEXT && text_is(setting->text, "none"))
                return NULL;
        Proxy *proxy = arena_new_of(l->arena, Proxy);
        if (setting->type == SETTING_TEXT)
                proxy->url = setting->text;
        else
                proxy_group_read(l, setting, proxy);
        /* A proxy that is set for one connection also carries that connection's mail. */
        proxy->carries_mail |= group != l->tree->main;
        const char *fault = proxy->url.data ? url_fault(proxy->url, "http|https", false, l->scratch) : NULL;
        if (fault)
                setting_error(l, setting, "proxy %s", fault);
        return proxy;
}

/* ---- OAuth clients ---------------------------------------------------------------------------------------------- */

static const char *const GRANTS[OAUTH_GRANT_MAX] = {
        [OAUTH_CLIENT_CREDENTIALS] = "client_credentials",
        [OAUTH_REFRESH_TOKEN] = "refresh_token",
        [OAUTH_JWT_BEARER] = "jwt_bearer",
        [OAUTH_TOKEN_FILE] = "token_file",
};

static OAuthGrant grant_read(const Setting *group)
{
        if (setting_get(group, "grant"))
                return (OAuthGrant)text_index(setting_text(group, "grant"), GRANTS, COUNT_OF(GRANTS));
        if (setting_child(group, "token_file"))
                return OAUTH_TOKEN_FILE;
        if (setting_child(group, "service_account"))
                return OAUTH_JWT_BEARER;
        return setting_child(group, "refresh_token") ? OAUTH_REFRESH_TOKEN : OAUTH_CLIENT_CREDENTIALS;
}

static void required_keys_check(Loader *l, const Setting *group, OAuthGrant grant)
{
        static const char *const REQUIRED[OAUTH_GRANT_MAX][4] = {
                [OAUTH_CLIENT_CREDENTIALS] = { "token_url", "client_id", "client_secret" },
                [OAUTH_REFRESH_TOKEN] = { "token_url", "client_id", "refresh_token" },
                [OAUTH_JWT_BEARER] = { "service_account" },
                [OAUTH_TOKEN_FILE] = { "token_file" },
        };
        for (const char *const *key = REQUIRED[grant]; *key; key++)
                if (!setting_child(group, *key))
                        setting_error(l, group, "key \"%s\" is missing; grant \"%s\" requires it", *key, GRANTS[grant]);
}

static Text key_file_member(const Loader *l, const JsonValue *root, const char *name, Text fallback)
{
        Text value = json_text(json_get(root, text_from(name)));
        return value.data ? arena_text(l->arena, value) : fallback;
}

/* Reads service_account, which is a Google key file (JSON) or a bare PEM key. With a bare key, client_id is the
 * issuer. */
static void service_account_read(Loader *l, const Setting *group, OAuthClient *client)
{
        const JsonValue *root = NULL;
        Text content;
        if (!secret_key_read(l, group, "service_account", &content))
                return;
        bool is_json = json_read_in(l->scratch, text_without_bom(content), &root) == JSON_FAULT_NONE;
        client->private_key = key_file_member(l, root, "private_key", is_json ? TEXT("") : content);
        client->key_id = key_file_member(l, root, "private_key_id", TEXT_NONE);
        client->issuer = key_file_member(l, root, "client_email", client->client_id);
        if (!client->token_url.data)
                client->token_url = key_file_member(l, root, "token_uri", TEXT_NONE);
        if (!strstr(client->private_key.data, "PRIVATE KEY-----") || !client->issuer.data || !client->token_url.data)
                setting_error(l, setting_child(group, "service_account"),
                              "service_account must be a JSON key file with private_key, client_email and token_uri, "
                              "or a PEM private key together with client_id and token_url");
}

static void client_read(Loader *l, const Setting *group, OAuthClient *client)
{
        *client = (OAuthClient){
                .config = l->config,
                .name = setting_text(group, "name"),
                .grant = grant_read(group),
                .token_url = setting_text(group, "token_url"),
                .client_id = setting_text(group, "client_id"),
                .client_auth = setting_text(group, "client_auth"),
                .scope = setting_text(group, "scope"),
                .audience = setting_text(group, "audience"),
                .subject = setting_text(group, "subject"),
                .token_file = loader_setting_path(l, group, "token_file"),
                .ca_file = loader_setting_path(l, group, "ca_file"),
                .allows_private_network = setting_flag(group, "private_network"),
                .allows_plain_http = setting_flag(group, "plain_http"),
        };
        required_keys_check(l, group, client->grant);
        (void)secret_read(l, group, "client_secret", &client->client_secret);
        (void)secret_read(l, group, "refresh_token", &client->refresh_token);
        service_account_read(l, group, client);
        if (client->token_url.data &&
            loader_check_url(l, group, "token_url", client->token_url, client->allows_plain_http))
                loader_check_private(l, group, l->config->proxy, client->token_url);
}

const OAuthClient *config_oauth(const Config *config, Text name)
{
        for (size_t i = 0; i < config->oauth_client_count; i++)
                if (text_equal(config->oauth_clients[i].name, name))
                        return &config->oauth_clients[i];
        return NULL;
}

const OAuthClient *loader_oauth(Loader *l, const Setting *group)
{
        const Setting *name = setting_get(group, "oauth");
        const OAuthClient *client = name ? config_oauth(l->config, name->text) : NULL;
        if (!name || client)
                return client;
        Suggestion nearest = suggestion_for(name->text);
        for (size_t i = 0; i < l->config->oauth_client_count; i++)
                suggestion_offer(&nearest, l->config->oauth_clients[i].name);
        setting_error(l, name, "oauth %s is not defined in the top-level oauth list%s", quoted(l, name->text),
                      suggestion_text(&nearest, l->scratch));
        return NULL;
}

void load_outbound(Loader *l)
{
        Config *config = l->config;
        const Setting *list = setting_get(l->tree->main, "oauth");
        config->proxy = loader_proxy(l, l->tree->main);
        if (!list)
                return;
        OAuthClient *clients = arena_array(l->arena, OAuthClient, setting_count(list) + 1);
        config->oauth_clients = clients;
        for (const Setting *group = NULL; (group = setting_item(list, group));) {
                if (!setting_get(group, "name"))
                        continue;
                if (config_oauth(config, setting_text(group, "name")))
                        setting_error(l, group, "another OAuth client has the same name");
                client_read(l, group, &clients[config->oauth_client_count++]);
        }
}
