#include "easy.h"

#include "base/notice.h"
#include "config/syntax.h"
#include "deliver/proxy.h"

static const long TIMEOUT_MS_DEFAULT = 15000;

/* Opens libcurl's socket, unless the address is private and that is not allowed. It checks the resolved address, so
 * that neither the URL's spelling nor DNS rebinding can bypass the check. */
static curl_socket_t on_socket_open(void *userdata, curlsocktype purpose UNUSED, struct curl_sockaddr *address)
{
        Easy *easy = userdata;
        char text[ADDRESS_BYTES];
        if (!easy->allows_private_network && address_is_private(&address->addr, address->addrlen, text)) {
                memcpy(easy->refused_address, text, sizeof(text));
                return CURL_SOCKET_BAD;
        }
        return socket(address->family, address->socktype | SOCK_CLOEXEC | SOCK_NONBLOCK, address->protocol);
}

void easy_prepare(Easy *easy, const HttpRequest *to, Arena *arena)
{
        if (easy->handle)
                curl_easy_reset(easy->handle);
        CURL *e = easy->handle ? easy->handle : curl_easy_init();
        must(e != NULL);
        const Proxy *proxy = proxy_for(to->proxy, to->url);
        *easy = (Easy){
                .handle = e,
                .url = arena_text(arena, to->url),
                .proxy = { .url = proxy ? arena_text(arena, proxy->url) : TEXT_NONE, .carries_mail = true },
                /* with a proxy, the proxy restricts the targets */
                .allows_private_network = to->allows_private_network || proxy,
        };
        EASY_SET(e, CURLOPT_URL, easy->url.data);
        EASY_SET(e, CURLOPT_ERRORBUFFER, easy->error);
        EASY_SET(e, CURLOPT_NOSIGNAL, 1L);
        EASY_SET(e, CURLOPT_QUICK_EXIT, 1L); /* a timeout must not wait for the resolver thread */
        EASY_SET(e, CURLOPT_TIMEOUT_MS,
                 to->timeout.us > 0 ? (long)MAX_OF(to->timeout.us / 1000, INT64_C(1)) : TIMEOUT_MS_DEFAULT);
        EASY_SET(e, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
        EASY_SET(e, CURLOPT_USERAGENT, "closedloopd/" CLOSEDLOOP_VERSION);
        EASY_SET(e, CURLOPT_TCP_KEEPALIVE, 1L);
        EASY_SET(e, CURLOPT_OPENSOCKETFUNCTION, on_socket_open);
        EASY_SET(e, CURLOPT_OPENSOCKETDATA, easy);
        proxy_apply(e, proxy, to->url, to->ca_file);
}

static Fault fault_from_curl_code(const Easy *easy, CURLcode code)
{
        switch ((int)code) {
        case CURLE_URL_MALFORMAT:
        case CURLE_UNSUPPORTED_PROTOCOL:
                return FAULT_URL;
        case CURLE_COULDNT_RESOLVE_HOST:
                return FAULT_NAME;
        case CURLE_COULDNT_CONNECT:
                return easy->refused_address[0] ? FAULT_PRIVATE : FAULT_CONNECT;
        case CURLE_OPERATION_TIMEDOUT:
                return FAULT_TIMEOUT;
        case CURLE_SSL_CONNECT_ERROR:
        case CURLE_PEER_FAILED_VERIFICATION:
        case CURLE_SSL_CACERT_BADFILE:
        case CURLE_SSL_CERTPROBLEM:
        case CURLE_SSL_CIPHER:
                return FAULT_TLS;
        case CURLE_USE_SSL_FAILED:
                return FAULT_NO_TLS;
        case CURLE_LOGIN_DENIED:
                return FAULT_LOGIN;
        case CURLE_GOT_NOTHING:
        case CURLE_PARTIAL_FILE:
        case CURLE_SEND_ERROR:
        case CURLE_RECV_ERROR:
                return FAULT_LOST;
        case CURLE_WEIRD_SERVER_REPLY:
                return FAULT_GARBAGE;
        default:
                return FAULT_OTHER;
        }
}

Reply easy_failure_reply(const Easy *easy, CURLcode code, Arena *arena)
{
        const char *reason = easy->error[0] ? easy->error : curl_easy_strerror(code);
        notice_debug("transfer to " TEXT_F " failed with libcurl error %d: %s", TEXT_ARG(url_origin(easy->url)),
                     (int)code, reason);
        Text at_proxy =
                proxy_error(easy->handle, (int)code, easy->proxy.url.data ? &easy->proxy : NULL, easy->url, arena);
        if (at_proxy.data)
                return (Reply){ .fault = FAULT_PROXY,
                                .status = proxy_refusal_status(easy->handle),
                                .reason = at_proxy };
        Fault fault = fault_from_curl_code(easy, code);
        long number = 0;
        if (fault == FAULT_PRIVATE)
                reason = easy->refused_address;
        if (fault == FAULT_CONNECT && curl_easy_getinfo(easy->handle, CURLINFO_OS_ERRNO, &number) == CURLE_OK &&
            number > 0)
                reason = strerrordesc_np((int)number);
        return (Reply){ .fault = fault, .reason = arena_text(arena, text_from(reason)) };
}
