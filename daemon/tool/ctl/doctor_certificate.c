#include "doctor_certificate.h"

#include "config/syntax.h"

#define USE_A_PROXY "an HTTPS reverse proxy with a trusted certificate; see docs/start/proxies.md."

bool url_has_self_signed_certificate(const Config *config, Text url, Arena *arena)
{
        Text host, port, listen_host, listen_port;
        bool is_ipv6;
        if (!config->web.certificate.chain.data || !text_starts(url, TEXT("https://")))
                return false;
        if (!host_split(text_from_offset(url_origin(url), strlen("https://")), &host, &port, &is_ipv6) ||
            !host_split(config->web.listen, &listen_host, &listen_port, &is_ipv6))
                return false;
        if (!text_equal(port.data ? port : TEXT("443"), listen_port))
                return false;
        return certificate_is_self_signed_for(&config->web.certificate, arena_text(arena, host).data);
}

static bool buttons_call_web_url(const Channel *channel)
{
        const ReplyRoute route = channel->driver->replies;
        const bool uses_socket_mode = channel->app_token.value.len > 0;
        return channel->has_buttons && !uses_socket_mode && (route == REPLIES_BY_CALLBACK || route == REPLIES_BY_EVENT);
}

static Diagnosis fault_of(Text what, Text url, const char *advice, Arena *arena)
{
        const Text finding = arena_join(arena, what, TEXT(" "), url, TEXT(", whose certificate is self-signed"));
        return (Diagnosis){ .is_fault = true, .finding = finding, .advice = advice };
}

size_t self_signed_faults_find(const Config *config, Arena *arena, Diagnosis **ret)
{
        Diagnosis *faults = arena_array(arena, Diagnosis, 1 + config->source_count + config->channel_count);
        size_t count = 0;
        *ret = faults;
        if (config->customers.channel && url_has_self_signed_certificate(config, config->customers.url, arena))
                faults[count++] = fault_of(TEXT("customers get a browser warning, because their links lead to"),
                                           config->customers.url, "Set customer_messages.url to " USE_A_PROXY, arena);

        const Text url = config->web.url;
        if (!url_has_self_signed_certificate(config, url, arena))
                return count;
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++) {
                if (!source->webhook || config->intake_listen.data)
                        continue;
                const Text what = arena_textf(arena, "source \"" TEXT_F "\": survey platforms do not send webhooks to",
                                              TEXT_ARG(source->name));
                faults[count++] = fault_of(what, url, "Set intake.listen, and put it behind " USE_A_PROXY, arena);
        }
        for (const Channel *channel = config->channels; channel < config->channels + config->channel_count; channel++) {
                if (!buttons_call_web_url(channel))
                        continue;
                const Text what =
                        arena_textf(arena, "channel \"" TEXT_F "\": chat services do not send button presses to",
                                    TEXT_ARG(channel->name));
                faults[count++] = fault_of(what, url, "Turn the buttons off, or set web.url to " USE_A_PROXY, arena);
        }
        return count;
}
