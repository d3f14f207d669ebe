/* discord.c - Discord webhooks. In an embed, mentions notify nobody and links get no preview. The embed has no
 * url of its own: Discord refuses one whose host has no dot, and the whole message with it. */
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "Discord",
        .body = "{ {{#mentions}}\"content\":\"{{mentions}}\",{{/mentions}}"
                "\"allowed_mentions\":{\"parse\":[]{{#mentioned}},\"users\":[{{mentioned}}]{{/mentioned}}},"
                "\"embeds\":[{\"title\":\"{{inert}}\""
                "{{#link}},\"description\":\"{{text}}\\n\\n**[{{label}}]({{link}})**\"{{/link}}"
                "{{^link}}{{#text}},\"description\":\"{{text}}\"{{/text}}{{/link}}"
                "{{#facts}},\"fields\":[{{facts}}]{{/facts}}"
                "{{#foot}},\"footer\":{\"text\":\"{{foot}}\"}{{/foot}}}]}",
        .quote = { "> {{line}}", "\\n> " },
        .table = { "{\"inline\":true,\"name\":\"{{label}}\","
                   "\"value\":\"{{#link}}[{{inert}}]({{link}}){{/link}}{{^link}}{{line}}{{/link}}\"}",
                   .is_apart = true },
        .summary = { "\\n**{{line}}**",
                     "\u2022 {{#link}}[{{name}}]({{link}}){{/link}}{{^link}}{{label}}{{/link}}: {{line}}" },
        .mention = "<@{{to}}>",
        .mentioned = "\"{{to}}\"",
        .query = "wait=true",
        .escape = sink_discord,
        .limits = { UNIT_UTF16, .title = 256, .text = 3600, .small = 2000, .bytes = 65536 },
        .yes = "{",
        .gone = "Unknown Webhook|Invalid Webhook Token",
        .refusals = "Cannot send an empty message|Invalid Form Body|You are being rate limited.",
};

/* Discord rejects the whole message if an ID in allowed_mentions exceeds 2^63 - 1. */
static bool is_user_id(Text id)
{
        const Text largest = TEXT("9223372036854775807");
        const bool fits = id.len < largest.len || (id.len == largest.len && text_compare(id, largest) <= 0);
        return chat_name_is_number(id) && fits;
}

static const MentionRules MENTIONS = {
        .is_valid_id = is_user_id,
        .chat_name_help =
                "the numeric user ID (turn on Developer Mode, right-click the person, and choose Copy User ID)",
        .per_message = 50, /* well within the 2,000 characters of `content` */
};

const ChannelDriver DISCORD_DRIVER = {
        .type = "discord",
        .options = "url",
        .check = channel_url_read,
        SENT_AS(RECEIVER),
        .mentions = &MENTIONS,
        .has_full_layout = true,
};
