/* google_chat.c - Google Chat webhooks. The service recognises a retry by its requestId. */
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "Google Chat",
        .shows = "a card, in one thread for each case",
        .body = "{\"fallbackText\":\"{{plain}}\",\"thread\":{\"threadKey\":\"{{key}}\"},\"cardsV2\":[{"
                "\"cardId\":\"{{id}}\",\"card\":{\"header\":{\"title\":\"{{plain}}\"},\"sections\":[{\"widgets\":["
                "{\"textParagraph\":{\"text\":\"{{text}}{{^text}}{{title}}{{/text}}\"}}"
                "{{#link}},{\"buttonList\":{\"buttons\":["
                "{\"text\":\"{{label}}\",\"onClick\":{\"openLink\":{\"url\":\"{{link}}\"}}}]}}{{/link}}"
                "{{#small}},{\"textParagraph\":{\"text\":\"{{small}}\"}}{{/small}}]}]}}]}",
        .quote = "<i>{{line}}</i>",
        .query = "messageReplyOption=REPLY_MESSAGE_FALLBACK_TO_NEW_THREAD&requestId={{id}}",
        .escape = sink_slack,
        .limits = { UNIT_BYTE, .title = 1000, .text = 20000, .small = 1000, .bytes = 32000 },
        .yes = "{",
};

const ChannelDriver GOOGLE_CHAT_DRIVER = {
        .type = "google-chat", .options = "url", .check = channel_url_read, SENT_AS(RECEIVER), .pace_ms = 1000
};
