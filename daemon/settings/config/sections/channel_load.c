/* Channels: how people, rooms and systems are reached. */
#include <stdlib.h>
#include <string.h>

#include "config/loader.h"
#include "config/outbound.h"

/* ---- where to, and as whom -------------------------------------------------------------------------------------- */

/* A webhook's may have tags, but not in its host: who is connected to is not decided by a message. */
static bool url_sample(Loader *l, const Setting *setting, Channel *channel, Text *url)
{
        Text values[BODY_NAMES_MAX], written = *url;
        TextFault fault;
        if (!channel->driver->has_url_tags || !memmem(url->data, url->len, "{{", 2))
                return true;
        if (body_url_compile(l->arena, written, &l->config->fields, &channel->url_template, &fault) < 0) {
                setting_error(l, setting, "url: " TEXT_F, TEXT_ARG(fault.message));
                return false;
        }
        for (size_t i = 0; i < COUNT_OF(values); i++)
                values[i] = TEXT("x");
        *url = body_url_render(channel->url_template, values, l->scratch);
        if (text_equal(url_origin(written), url_origin(*url)))
                return true;
        setting_error(l, setting, "url has a template variable in its host name; variables are allowed only in the path and query");
        return false;
}

void channel_url_read(Loader *l, Setting *group, Channel *channel)
{
        Setting *setting = setting_child(group, "url");
        if (!setting || setting->is_bad || !secret_read(l, group, "url", &channel->url_secret))
                return;
        bool is_secret = channel->url_secret.kind != SECRET_NONE;
        Text url = is_secret ? channel->url_secret.value : setting->text, sent = url;
        if (!url_sample(l, setting, channel, &sent) ||
            !loader_check_url(l, setting, "url", sent, channel->allows_plain_http))
                return;
        channel->url = arena_text(l->arena, url);
        setting_note_hidden(setting, url);
        if (!is_secret) /* -T prints this text, and chat systems put their keys into the path */
                setting->text = arena_textf(l->arena, TEXT_F "/***", TEXT_ARG(url_origin(url)));
}

void channel_login_read(Loader *l, Setting *group, Channel *channel)
{
        bool has_password = setting_child(group, "password") != NULL;
        const Setting *user = setting_child(group, "user");
        channel->user = setting_text(group, "user");
        (void)secret_read(l, group, "password", &channel->password);
        bool has_oauth = setting_child(group, "oauth") != NULL;
        if (has_oauth && (has_password || setting_child(group, "token") || (user && !channel->is_smtp)))
                setting_error(l, setting_child(group, "oauth"),
                              "oauth cannot be combined with password or token, and can be combined with user only for SMTP");
        if (has_oauth && channel->tls != MAIL_TLS_REQUIRED)
                setting_warning(l, setting_child(group, "tls"),
                                "the OAuth token may be sent without encryption unless tls is \"required\"");
        if (user && !has_password && !has_oauth)
                setting_error(l, user, "user requires password");
        if (has_password && !user)
                setting_error(l, setting_child(group, "password"), "password requires user");
        if (has_password && channel->tls != MAIL_TLS_REQUIRED)
                setting_warning(l, setting_child(group, "tls"),
                                "tls = \"" TEXT_F "\" may send the password without encryption",
                                TEXT_ARG(setting_text(group, "tls")));
}

void channel_token_read(Loader *l, Setting *group, Channel *channel)
{
        enum {
                TOKEN_BYTES_MAX = 4096
        };
        const Setting *token = setting_get(group, "token");
        if (token && secret_read(l, group, "token", &channel->token) &&
            (channel->token.value.len > TOKEN_BYTES_MAX || !text_is_word(channel->token.value, "-_.~+/=!")))
                setting_error(l, token, "token contains invalid characters, or is longer than %d characters", TOKEN_BYTES_MAX);
        channel->is_bearer = channel->token.value.data != NULL;
}

/* What two would say differently, and what decides where a request ends. */
static bool header_is_ours(Text name)
{
        static const char *const OURS[] = {
                "accept", "connection",  "content-length",    "content-type", "expect",
                "host",   "traceparent", "transfer-encoding", "upgrade",      "user-agent"
        };
        for (size_t i = 0; i < COUNT_OF(OURS); i++)
                if (text_is_in_any_case(name, OURS[i]))
                        return true;
        return text_is_in_any_case((Text){ name.data, MIN_OF(name.len, strlen("webhook-")) }, "webhook-");
}

void channel_headers_read(Loader *l, const Setting *group, Channel *channel)
{
        Setting *headers = setting_child(group, "headers");
        Buffer b = buffer_in(l->arena);
        if (channel->is_bearer && channel->user.data)
                setting_error(l, setting_child(group, "token"), "token and user cannot be combined; remove one");
        for (Setting *s = headers ? headers->first : NULL; s; s = s->next) {
                Secret secret = { 0 }; /* offline it gets a stand-in, so that the header's name is still checked */
                if (s->is_bad || (!secret_read(l, headers, s->name.data, &secret) && !secret.value.data))
                        continue;
                Text value = secret.kind == SECRET_NONE ? s->text : secret.value;
                if (header_is_ours(s->name))
                        setting_error(l, s, "header %s is set by closedloopd and cannot be overridden", quoted(l, s->name));
                else if (text_is_in_any_case(s->name, "authorization") &&
                         (channel->user.data || channel->is_bearer || channel->oauth))
                        setting_error(l, s, "header %s conflicts with user, token or oauth; remove one",
                                      quoted(l, s->name));
                else if (!text_is_word(value, " !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~"))
                        setting_error(l, s, "header %s may contain only printable ASCII characters",
                                      quoted(l, s->name));
                buffer_putf(&b, TEXT_F ": " TEXT_F "\r\n", TEXT_ARG(s->name), TEXT_ARG(value));
                setting_note_hidden(s, value);
                if (secret.kind == SECRET_NONE)
                        s->text = TEXT("***"); /* -T prints it, and many are keys */
        }
        channel->headers = b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

MailTls mail_tls_read(const Setting *group)
{
        Text tls = setting_text(group, "tls");
        return text_is(tls, "none")            ? MAIL_TLS_NONE
               : text_is(tls, "opportunistic") ? MAIL_TLS_OPPORTUNISTIC
                                               : MAIL_TLS_REQUIRED;
}

/* Host names are the same in capitals, and a port that is the scheme's own need not be written. */
static Text target_make(Loader *l, const Channel *channel)
{
        static const char *const USUAL[][2] = {
                { "https://", ":443" }, { "http://", ":80" }, { "smtp://", ":25" }, { "smtps://", ":465" }
        };
        Text origin = url_origin(channel->url);
        if (origin.len == 0)
                return TEXT_NONE;
        for (size_t i = 0; i < COUNT_OF(USUAL); i++)
                if (text_starts(origin, text_from(USUAL[i][0])) && text_ends(origin, text_from(USUAL[i][1])))
                        origin.len -= strlen(USUAL[i][1]);
        return arena_lower(l->arena, origin);
}

static bool setting_is_stated(const Setting *group, const char *name)
{
        const Setting *setting = setting_get(group, name);
        return setting && !setting->is_default;
}

static void channel_read(Loader *l, Setting *group, Channel *channel)
{
        *channel = (Channel){
                .name = setting_text(group, "name"),
                .driver = loader_driver(l, setting_text(group, "type")),
                .is_shared = setting_flag(group, "shared"),
                .is_team = setting_flag(group, "team"),
                .allows_private_network = setting_flag(group, "private_network"),
                .allows_plain_http = setting_flag(group, "plain_http"),
                .in_flight = (int)setting_integer(group, "in_flight"),
                .late_per_second = (int)setting_integer(group, "late_per_second"),
                .timeout = setting_span(group, "timeout"),
                .states_timeout = setting_is_stated(group, "timeout"),
                .patience = setting_span(group, "patience"),
                .give_up = setting_span(group, "give_up"),
                .states_give_up = setting_is_stated(group, "give_up"),
                .rate_messages = (int)setting_integer(setting_get(group, "rate_limit"), "messages"),
                .rate_window = setting_span(setting_get(group, "rate_limit"), "per"),
                .proxy = loader_proxy(l, group),
                .oauth = loader_oauth(l, group),
                .ca_file = loader_setting_path(l, group, "ca_file"),
        };
        channel->driver->check(l, group, channel);
        channel->is_unpaced = setting_child(group, "rate_limit") && channel->rate_messages == 0;
        channel->target = target_make(l, channel);
        loader_check_private(l, group, channel->proxy, channel->url);
        channel->has_buttons &= !channel->is_shared;
        l->config->has_changing_chats |= !channel->is_shared && channel->driver->edits_messages;
        l->config->has_pager |= channel->driver->has_incidents;
}

static void default_channels_read(Loader *l)
{
        const Text *names = setting_texts(l->arena, l->tree->main, "default_channels", &l->config->default_channel_count);
        l->config->default_channels = names;
        for (size_t i = 0; i < l->config->default_channel_count && !l->is_incomplete[SECTION_CHANNEL]; i++)
                if (!config_channel(l->config, names[i]))
                        setting_error(l, setting_get(l->tree->main, "default_channels"),
                                      "default_channels: unknown channel %s%s", quoted(l, names[i]),
                                      loader_nearest(l, SECTION_CHANNEL, names[i]));
}

void load_channels(Loader *l)
{
        size_t count = 0;
        Channel *channels = arena_array(l->arena, Channel, setting_count(l->tree->sections[SECTION_CHANNEL]) + 1);
        l->config->channels = channels;
        for (Setting *group = NULL; (group = loader_next(l, SECTION_CHANNEL, group)); count++) {
                /* Known by its name at least, so that nobody is said to name a channel that is not there. */
                channels[count] = (Channel){ .name = setting_text(group, "name"), .driver = l->drivers[0] };
                if (setting_get(group, "type"))
                        channel_read(l, group, &channels[count]);
        }
        qsort(channels, count, sizeof(Channel), channel_order);
        l->config->channel_count = count;
        const Channel **sync_channels = arena_array(l->arena, const Channel *, count + 1);
        for (size_t i = 0; i < count; i++)
                if (channels[i].is_sync)
                        sync_channels[l->config->sync_channel_count++] = &channels[i];
        l->config->sync_channels = sync_channels;
        default_channels_read(l);
}
