/* google_chat.c - Google Chat webhooks. The service recognises a retry by its requestId. Each message is a new
 * post, because a reply in a thread notifies only those who follow it. */
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "Google Chat",
        .body = "{\"text\":\"{{#mentions}}{{mentions}} {{/mentions}}{{inert}}\","
                "\"fallbackText\":\"{{plain}}\",\"cardsV2\":[{"
                "\"cardId\":\"{{id}}\",\"card\":{\"header\":{\"title\":\"{{plain}}\"},\"sections\":[{\"widgets\":["
                "{{text}}{{^text}}{\"textParagraph\":{\"text\":\"{{title}}\"}}{{/text}}"
                "{{#link}},{\"buttonList\":{\"buttons\":["
                "{\"text\":\"{{label}}\",\"onClick\":{\"openLink\":{\"url\":\"{{link}}\"}}}]}}{{/link}}"
                "{{#small}},{\"textParagraph\":{\"text\":\"{{small}}\"}}{{/small}}]}]}}]}",
        .line = "{\"textParagraph\":{\"text\":\"{{line}}\"}}",
        .quote = { "{\"textParagraph\":{\"text\":\"<i>{{line}}</i>\"}},{\"divider\":{}}", "<br>" },
        .table = { "{\"decoratedText\":{\"topLabel\":\"{{plain}}\",\"wrapText\":true,"
                   "\"text\":\"{{#link}}<a href=\\\"{{href}}\\\">{{line}}</a>{{/link}}{{^link}}{{line}}{{/link}}\"}}",
                   "{{facts}}" },
        .summary = { "{\"textParagraph\":{\"text\":\"<b>{{line}}</b>\"}}",
                     "{\"textParagraph\":{\"text\":\"{{#link}}<a href=\\\"{{href}}\\\">{{label}}</a>{{/link}}"
                     "{{^link}}{{label}}{{/link}}<br>{{line}}\"}}" },
        .mention = "<users/{{to}}>",
        .query = "requestId={{id}}",
        .escape = sink_slack,
        .limits = { UNIT_BYTE, .title = 1000, .text = 20000, .small = 1000, .bytes = 32000 },
        .yes = "{",
};

static const MentionRules MENTIONS = {
        .is_valid_id = chat_name_is_number,
        .chat_name_help = "the numeric user ID (the person's id in Google Workspace's Directory API)",
        .per_message = 50, /* Google documents no limit; this leaves room for the card. */
};

const ChannelDriver GOOGLE_CHAT_DRIVER = {
        .type = "google-chat",
        .options = "url",
        .check = channel_url_read,
        SENT_AS(RECEIVER),
        .mentions = &MENTIONS,
        .has_full_layout = true,
        .pace_ms = 1000,
};
