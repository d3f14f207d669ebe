/* ntfy.c - ntfy push notifications, published as JSON. */
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "ntfy",
        .body = "{\"topic\":\"{{to}}\",\"title\":\"{{title}}\","
                "\"message\":\"{{text}}{{#small}}{{#text}}\\n\\n{{/text}}{{small}}{{/small}}"
                "{{^text}}{{^small}}{{title}}{{/small}}{{/text}}\","
                "{{#replies}}\"actions\":[{{replies}}],{{/replies}}{{#link}}\"click\":\"{{link}}\","
                "\"actions\":[{\"action\":\"view\",\"label\":\"{{label}}\",\"url\":\"{{link}}\"}],{{/link}}"
                "\"priority\":{{level}}}",
        .reply = "{\"action\":\"view\",\"label\":\"{{label}}\",\"url\":\"{{link}}\"}",
        .levels = { "2", "3", "4", "5" },
        .limits = { UNIT_BYTE, .title = 250, .text = 3000, .small = 500, .bytes = 8192 },
        .yes = "{",
};

static void ntfy_settings_read(Loader *l, Setting *group, Channel *channel)
{
        channel->to = setting_text(group, "to");
        channel_url_read(l, group, channel);
        if (channel->url.len > url_origin(channel->url).len + 1)
                setting_error(l, setting_child(group, "url"),
                              "url must name only the server, such as https://ntfy.sh; put the topic in \"to\"");
        if (channel->to.len > 64 || !text_is_word(channel->to, "-_"))
                setting_error(l, setting_child(group, "to"),
                              "to %s is not a valid topic; use at most 64 letters, digits, - and _",
                              quoted(l, channel->to));
        channel_token_read(l, group, channel);
}

const ChannelDriver NTFY_DRIVER = { .type = "ntfy",
                                    .options = "url|to|token",
                                    .check = ntfy_settings_read,
                                    SENT_AS(RECEIVER),
                                    .has_mailto_links = true };
