/* mattermost.c - Mattermost incoming webhooks. The text is in an attachment, where links get no preview. */
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "Mattermost",
        .body = "{\"text\":\"{{#mentions}}{{mentions}} {{/mentions}}{{inert}}\",{{#to}}\"channel\":\"{{to}}\",{{/to}}"
                "\"attachments\":[{\"fallback\":\"{{plain}}\",\"text\":\"{{text}}"
                "{{#link}}\\n\\n**[{{label}}]({{link}})**{{/link}}{{#replies}}\\n\\n{{replies}}{{/replies}}\""
                "{{#facts}},\"fields\":[{{facts}}]{{/facts}}"
                "{{#buttons}},\"actions\":[{{buttons}}]{{/buttons}}{{#foot}},\"footer\":\"{{foot}}\"{{/foot}}}]}",
        .quote = { "> {{line}}\\n", "\\n> " },
        .table = { "{\"short\":true,\"title\":\"{{plain}}\","
                   "\"value\":\"{{#link}}[{{line}}]({{link}}){{/link}}{{^link}}{{line}}{{/link}}\"}",
                   .is_apart = true },
        .summary = { "\\n**{{line}}**",
                     "\u2022 {{#link}}[{{label}}]({{link}}){{/link}}{{^link}}{{label}}{{/link}}: {{line}}" },
        .mention = "@{{to}}",
        .reply = "**[{{label}}]({{link}})**",
        .button = "{\"id\":\"{{id}}\",\"type\":\"button\",\"name\":\"{{label}}\",\"integration\":{"
                  "\"url\":\"{{to}}/chat/mattermost\",\"context\":{\"answer\":\"{{link}}\"}}}",
        .escape = sink_mattermost,
        .limits = { UNIT_CHARACTER, .title = 1000, .text = 12000, .small = 300, .bytes = 65536 },
        .yes = "ok",
};

static void mattermost_settings_read(Loader *l, Setting *group, Channel *channel)
{
        channel_url_read(l, group, channel);
        channel->has_buttons = setting_flag(group, "buttons") && l->config->web.url.data;
        channel->is_direct = setting_flag(group, "direct");
        if (channel->is_direct && channel->is_shared)
                setting_error(l, group,
                              "direct and shared cannot be combined; use one channel for people and one for the room");
}

static void mattermost_warn(const Config *config UNUSED, const Setting *group, const char *place, Buffer *b)
{
        if (!setting_child(group, "direct"))
                buffer_putf(b,
                            "%s: several people's notifications go to one Mattermost channel; add direct = true for "
                            "direct messages\n",
                            place);
}

static bool is_user_name(Text name)
{
        return name.len > 0 && text_is_word(name, "._-");
}

static const MentionRules MENTIONS = {
        .is_valid_id = is_user_name,
        .chat_name_help = "the username, such as ana.lima (shown after the @ in the person's profile)",
        .per_message = 50, /* Mattermost has no limit; this leaves room for the title. */
};

const ChannelDriver MATTERMOST_DRIVER = {
        .type = "mattermost",
        .options = "url|buttons|direct",
        .check = mattermost_settings_read,
        .warn = mattermost_warn,
        SENT_AS(RECEIVER),
        .mentions = &MENTIONS,
        .has_full_layout = true,
        .replies = REPLIES_BY_CALLBACK,
        .has_mailto_links = true,
};
