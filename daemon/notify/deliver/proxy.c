#include "deliver/proxy.h"

#include "easy.h"

void proxy_apply(void *easy, const Proxy *proxy, Text url, Text ca_file)
{
        proxy = proxy_for(proxy, url);
        EASY_SET(easy, CURLOPT_PROXY, proxy ? proxy->url.data : "");
        EASY_SET(easy, CURLOPT_NOPROXY, "");
        /* CAINFO replaces libcurl's bundle, but not its directory of system certificates. */
        if (ca_file.len == 0 && proxy)
                ca_file = proxy->ca_file;
        if (ca_file.len > 0)
                EASY_SET(easy, CURLOPT_CAINFO, ca_file.data);
        if (!proxy)
                return;
        EASY_SET(easy, CURLOPT_HTTPPROXYTUNNEL, (long)!text_starts(url, TEXT("http:")));
        EASY_SET(easy, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
        EASY_SET(easy, CURLOPT_PROXYUSERNAME, proxy->user.data);
        EASY_SET(easy, CURLOPT_PROXYPASSWORD, proxy->password.value.data);
        if (proxy->ca_file.data)
                EASY_SET(easy, CURLOPT_PROXY_CAINFO, proxy->ca_file.data);
}

static int info_number(CURL *easy, CURLINFO info)
{
        long number = 0;
        return curl_easy_getinfo(easy, info, &number) == CURLE_OK ? (int)number : 0;
}

int proxy_refusal_status(void *easy)
{
        int status = info_number(easy, CURLINFO_HTTP_CONNECTCODE);
        if (status >= 300)
                return status;
        /* Without a tunnel, tinyproxy's 401 for a wrong password differs from a server's only in this header. */
        struct curl_header *server = NULL;
        status = info_number(easy, CURLINFO_RESPONSE_CODE);
        if (status == 401 && curl_easy_header(easy, "server", 0, CURLH_HEADER, -1, &server) == CURLHE_OK)
                return text_starts(text_from(server->value), TEXT("tinyproxy")) ? status : 0;
        return status == 407 ? status : 0;
}

Text proxy_error(void *easy, int code, const Proxy *proxy, Text url, Arena *arena)
{
        proxy = proxy_for(proxy, url);
        if (!proxy)
                return TEXT_NONE;
        const char *name = proxy->url.data;
        int status = proxy_refusal_status(easy);
        if (status == 407 || status == 401)
                return arena_textf(arena, "proxy %s rejected the login (HTTP %d); check proxy.user and proxy.password",
                                   name, status);
        if (status > 0)
                return arena_textf(
                        arena,
                        "proxy %s did not connect to the server (HTTP %d); check that it allows this host and port",
                        name, status);
        if (code == CURLE_COULDNT_RESOLVE_PROXY || code == CURLE_COULDNT_CONNECT)
                return arena_textf(arena, "could not %s proxy %s; check proxy.url",
                                   code == CURLE_COULDNT_CONNECT ? "connect to" : "resolve", name);
        bool is_tls = code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CONNECT_ERROR ||
                      code == CURLE_SSL_CACERT_BADFILE;
        if (is_tls && info_number(easy, CURLINFO_HTTP_CONNECTCODE) == 0)
                return arena_textf(arena, "TLS connection to proxy %s failed: %s; check proxy.ca_file", name,
                                   curl_easy_strerror((CURLcode)code));
        return TEXT_NONE;
}
