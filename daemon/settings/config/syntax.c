#include "config/syntax.h"

#include <arpa/inet.h>

#include "text/sink.h"
#include "text/url.h"

bool name_is_id(Text name)
{
        for (size_t i = 0; i < name.len; i++)
                if (strchr(" :,", name.data[i]))
                        return false;
        return name.len > 0 && name_is_printable(name);
}

bool name_is_printable(Text name)
{
        return name.len <= NAME_BYTES_MAX && !text_has_control(name) && text_is_utf8(name) && text_trim(name).len > 0;
}

/* ---- e-mail ----------------------------------------------------------------------------------------------------- */

bool mailbox_parse(Text text, Text *ret_name, Text *ret_address)
{
        Text address = text_trim(text), name = TEXT_NONE;
        const char *open = address.len > 0 ? memrchr(address.data, '<', address.len) : NULL;
        if (open) {
                name = text_trim((Text){ address.data, (size_t)(open - address.data) });
                address = text_from_offset(address, (size_t)(open + 1 - address.data));
                if (name.len >= 2 && name.data[0] == '"' && name.data[name.len - 1] == '"')
                        name = (Text){ name.data + 1, name.len - 2 };
                if (!text_ends(address, TEXT(">")) || !name_is_printable(name))
                        return false;
                address.len--;
        }
        for (size_t i = 0; i < name.len; i++)
                if (strchr("<>\"\\", name.data[i]))
                        return false;
        if (!sink_mail_address_is_valid(address))
                return false;
        *ret_name = name;
        *ret_address = address;
        return true;
}

/* ---- URLs ------------------------------------------------------------------------------------------------------- */

static bool has_bad_character(Text url)
{
        for (size_t i = 0; i < url.len; i++)
                if ((unsigned char)url.data[i] <= ' ' || (unsigned char)url.data[i] >= 0x7f ||
                    strchr("\"<>\\^`{|}", url.data[i]))
                        return true;
        return false;
}

/* How long "https://" is, if the URL begins with one of these; or 0, and b says with what it must begin. */
static size_t scheme_bytes(Text url, const char *schemes, Buffer *b)
{
        Text rest = text_from(schemes), scheme;
        while (text_split(&rest, '|', &scheme)) {
                if (text_starts(url, scheme) && text_starts(text_from_offset(url, scheme.len), TEXT("://")))
                        return scheme.len + 3;
                buffer_putf(b, "%s" TEXT_F "://", b->len > 0 ? " or " : "must begin with ", TEXT_ARG(scheme));
        }
        return 0;
}

static Text authority_of(Text url, size_t scheme_len)
{
        size_t end = scheme_len;
        while (end < url.len && !strchr("/?#", url.data[end]))
                end++;
        return (Text){ url.data + scheme_len, end - scheme_len };
}

static bool port_is_good(Text port)
{
        int64_t number;
        return port.len > 0 && port.len <= 5 && char_is_digit(port.data[0]) && text_integer(port, &number) &&
               number <= 65535;
}

static bool address_fits(Text host, int family)
{
        char copy[INET6_ADDRSTRLEN];
        unsigned char bytes[sizeof(struct in6_addr)];
        if (host.len >= sizeof(copy) || memchr(host.data, '\0', host.len))
                return false;
        memcpy(copy, host.data, host.len);
        copy[host.len] = '\0';
        return inet_pton(family, copy, bytes) == 1;
}

/* "host", "host:port", "[::1]:port". */
bool host_split(Text authority, Text *ret_host, Text *ret_port, bool *ret_is_ipv6)
{
        bool is_ipv6 = text_starts(authority, TEXT("["));
        size_t end = 0;
        while (end < authority.len && authority.data[end] != (is_ipv6 ? ']' : ':'))
                end++;
        if (is_ipv6 && end == authority.len)
                return false;
        Text port = text_from_offset(authority, end + is_ipv6);
        if (port.len > 0 && port.data[0] != ':')
                return false;
        *ret_host = (Text){ authority.data + is_ipv6, end - is_ipv6 };
        *ret_port = port.len > 0 ? text_from_offset(port, 1) : TEXT_NONE;
        *ret_is_ipv6 = is_ipv6;
        return true;
}

const char *url_fault(Text url, const char *schemes, bool has_path, Arena *arena)
{
        Buffer b = buffer_in(arena);
        size_t scheme_len = scheme_bytes(url, schemes, &b);
        if (url.len > URL_BYTES_MAX)
                return "is longer than 2048 bytes";
        if (has_bad_character(url))
                return "contains a character that is not allowed in a URL, such as a space";
        if (scheme_len == 0)
                return buffer_text(&b).data;
        Text authority = authority_of(url, scheme_len);
        const char *fault = url_authority_fault(authority);
        if (fault)
                return fault;
        Text path = text_from_offset(url, scheme_len + authority.len);
        if (!has_path && !text_is_empty(path) && !text_is(path, "/"))
                return "must contain only a host and port, without a path";
        if (memchr(url.data, '#', url.len))
                return "must not contain \"#\", because the part after it is never sent";
        return NULL;
}

Text url_origin(Text url)
{
        const char *colon = url.len > 0 ? memchr(url.data, ':', url.len) : NULL;
        if (!colon || (size_t)(colon - url.data) + 3 > url.len)
                return TEXT("");
        size_t scheme_len = (size_t)(colon - url.data) + 3;
        return (Text){ url.data, scheme_len + authority_of(url, scheme_len).len };
}

Text url_spaces_escape(Text url, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < url.len; i++)
                buffer_put(&b, url.data[i] == ' ' ? TEXT("%20") : (Text){ url.data + i, 1 });
        return buffer_text(&b);
}

bool listen_is_good(Text text)
{
        Text host, port;
        bool is_ipv6;
        return host_split(text, &host, &port, &is_ipv6) && port_is_good(port) && host.len > 0 &&
               address_fits(host, is_ipv6 ? AF_INET6 : AF_INET);
}

/* ---- others ----------------------------------------------------------------------------------------------------- */

bool webhook_secret_is_good(Text secret)
{
        if (!text_starts(secret, TEXT("whsec_")))
                return false;
        Text base64 = text_from_offset(secret, 6);
        size_t padding = 0;
        while (padding < 2 && padding < base64.len && base64.data[base64.len - 1 - padding] == '=')
                padding++;
        size_t bytes = base64.len / 4 * 3 - padding;
        return base64.len % 4 == 0 && base64.len >= 4 && bytes >= 24 && bytes <= 64 &&
               text_is_word((Text){ base64.data, base64.len - padding }, "+/");
}

bool brokers_are_good(Text brokers)
{
        Text rest = brokers, broker;
        if (text_is_empty(brokers))
                return false;
        while (text_split(&rest, ',', &broker))
                if (url_authority_fault(text_trim(broker)))
                        return false;
        return brokers.data[brokers.len - 1] != ',';
}

bool topic_is_good(Text topic)
{
        return topic.len > 0 && topic.len <= 249 && !text_is(topic, ".") && !text_is(topic, "..") &&
               text_is_word(topic, "._-");
}
