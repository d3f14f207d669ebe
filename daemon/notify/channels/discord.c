/* discord.c - Discord webhooks. In an embed, mentions notify nobody and links get no preview. */
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "Discord",
        .shows = "an embed that pings nobody",
        .body = "{\"allowed_mentions\":{\"parse\":[]},\"embeds\":[{\"title\":\"{{title}}\""
                "{{#link}},\"url\":\"{{link}}\",\"description\":\"{{text}}\\n\\n**[{{label}}]({{link}})**\"{{/link}}"
                "{{^link}}{{#text}},\"description\":\"{{text}}\"{{/text}}{{/link}}"
                "{{#foot}},\"footer\":{\"text\":\"{{foot}}\"}{{/foot}}}]}",
        .quote = "> {{line}}",
        .query = "wait=true",
        .escape = sink_discord,
        .limits = { UNIT_UTF16, .title = 256, .text = 3600, .small = 2000, .bytes = 65536 },
        .yes = "{",
        .gone = "Unknown Webhook|Invalid Webhook Token",
        .refusals = "Cannot send an empty message|Invalid Form Body|You are being rate limited.",
};

const ChannelDriver DISCORD_DRIVER = {
        .type = "discord", .options = "url", .check = channel_url_read, SENT_AS(RECEIVER)
};
