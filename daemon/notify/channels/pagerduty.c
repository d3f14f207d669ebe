/* pagerduty.c - PagerDuty Events API v2. An event with the key of an open incident notifies nobody. */
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "PagerDuty",
        .body = "{\"routing_key\":\"{{token}}\",\"event_action\":\"{{action}}\",\"dedup_key\":\"{{key}}\","
                "\"client\":\"closedloopd\",{{#link}}\"links\":[{\"href\":\"{{link}}\",\"text\":\"{{label}}\"}],{{/"
                "link}}"
                "\"payload\":{\"summary\":\"{{title}}\",\"source\":\"closedloopd\",\"severity\":\"{{level}}\""
                "{{#text}},\"custom_details\":{\"text\":\"{{text}}\""
                "{{#comment}},\"customer\":\"{{comment}}\"{{/comment}}"
                "{{#small}},\"note\":\"{{small}}\"{{/small}}}{{/text}}}}",
        .quote = { "" },
        .levels = { "info", "warning", "error", "critical" },
        .limits = { UNIT_UTF16, .title = 1024, .text = 20000, .small = 1000, .bytes = 512000 },
        .status = 202,
        .yes = "{",
        .gone = "Invalid routing key",
        .refusals = "invalid event",
};

static void pagerduty_settings_read(Loader *l, Setting *group, Channel *channel)
{
        channel_url_read(l, group, channel);
        if (channel->url.data && !text_ends(channel->url, TEXT("/v2/enqueue")))
                setting_error(l, setting_child(group, "url"),
                              "url must end in /v2/enqueue, such as https://events.pagerduty.com/v2/enqueue");
        if (!setting_child(group, "token"))
                setting_error(l, group, "token is missing; set it to the integration key of a PagerDuty service");
        channel_token_read(l, group, channel);
        channel->is_bearer = false; /* the integration key goes in the body, not in a header */
}

const ChannelDriver PAGERDUTY_DRIVER = { .type = "pagerduty",
                                         .options = "url|token",
                                         .check = pagerduty_settings_read,
                                         SENT_AS(RECEIVER),
                                         .has_incidents = true };
