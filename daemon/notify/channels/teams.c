/* teams.c - Microsoft Teams workflows. Text is in RichTextBlocks, because a TextBlock would interpret Markdown. */
#include "channels/receiver.h"

/* RUN_BEGIN and RUN_END enclose one line of text, because not all Teams apps show a line feed inside a TextRun. */
#define RUN_BEGIN(spacing) \
        "{\"type\":\"RichTextBlock\",\"spacing\":\"" spacing "\",\"inlines\":[{\"type\":\"TextRun\",\"text\":\""
#define RUN_END "\"}]}"

static const Receiver RECEIVER = {
        .name = "Microsoft Teams",
        .shows = "an Adaptive Card 1.4 with a FactSet, for a workflow that posts cards",
        .body = "{\"type\":\"message\",\"summary\":\"{{plain}}\",{{#to}}\"recipient\":\"{{to}}\","
                "{{/to}}\"attachments\":[{"
                "\"contentType\":\"application/vnd.microsoft.card.adaptive\",\"contentUrl\":null,\"content\":{"
                "\"$schema\":\"http://adaptivecards.io/schemas/adaptive-card.json\",\"type\":\"AdaptiveCard\","
                "\"version\":\"1.4\",\"fallbackText\":\"{{plain}}\","
                "{{#mentioned}}\"msteams\":{\"entities\":[{{mentioned}}]},{{/mentioned}}\"body\":["
                "{\"type\":\"RichTextBlock\",\"inlines\":["
                "{\"type\":\"TextRun\",\"text\":\"{{title}}\",\"size\":\"Medium\",\"weight\":\"Bolder\"}]}"
                "{{#mentions}},{\"type\":\"TextBlock\",\"wrap\":true,\"text\":\"{{mentions}}\"}{{/mentions}}"
                "{{#text}},{{text}}{{/text}}{{#replies}},{{replies}}{{/replies}}"
                "{{#small}},{\"type\":\"RichTextBlock\",\"inlines\":["
                "{\"type\":\"TextRun\",\"text\":\"{{small}}\",\"size\":\"Small\",\"isSubtle\":true}]}{{/small}}]"
                "{{#link}},\"actions\":[{\"type\":\"Action.OpenUrl\",\"title\":\"{{label}}\",\"url\":\"{{link}}\"}]"
                "{{/link}}}}]}",
        .line = "{\"type\":\"RichTextBlock\",\"inlines\":[{\"type\":\"TextRun\",\"text\":\"{{line}}\"}]}",
        .is_by_line = true,
        .quote = { "{\"type\":\"Container\",\"style\":\"emphasis\",\"items\":[" RUN_BEGIN("None") "{{line}}" RUN_END
                                                                                                  "]}",
                   RUN_END "," RUN_BEGIN("None"), RUN_END "," RUN_BEGIN("Default") },
        .table = { "{\"title\":\"{{label}}\",\"value\":\"{{#link}}[{{line}}]({{link}}){{/link}}{{^link}}{{line}}"
                   "{{/link}}\"}",
                   "{\"type\":\"FactSet\",\"facts\":[{{facts}}]}", .escape = sink_inert },
        .summary = { "{\"type\":\"RichTextBlock\",\"separator\":true,\"inlines\":["
                     "{\"type\":\"TextRun\",\"text\":\"{{line}}\",\"weight\":\"Bolder\"}]}",
                     "{\"type\":\"TextBlock\",\"wrap\":true,"
                     "\"text\":\"{{#link}}[{{label}}]({{link}}){{/link}}{{^link}}{{label}}{{/link}}\"}," RUN_BEGIN(
                             "None") "{{line}}" RUN_END },
        .mention = "<at>{{to}}</at>",
        .mentioned = "{\"type\":\"mention\",\"text\":\"<at>{{to}}</"
                     "at>\",\"mentioned\":{\"id\":\"{{to}}\",\"name\":\"{{to}}\"}}",
        /* Replies are Markdown links, because Action.OpenUrl may refuse a mailto: URL. */
        .reply = "{\"type\":\"TextBlock\",\"wrap\":true,\"text\":\"[{{label}}]({{link}})\"}",
        .is_to_email = true,
        .escape = sink_card,
        .limits = { UNIT_BYTE, .title = 1000, .text = 16000, .small = 1000, .bytes = 28000 },
        .no = "HTTPerror",
};

/* Warns about each person who uses the channel but has no email address. The workflow would accept their messages
 * and then fail silently. */
static void teams_warn(const Config *config, const Setting *group, const char *place, Buffer *b)
{
        for (size_t i = 0; i < config->roster.person_count; i++) {
                const Person *p = &config->roster.persons[i];
                if (p->email.len == 0 && text_is_among(setting_text(group, "name"), p->channels, p->channel_count))
                        buffer_putf(b,
                                    "%s: the workflow cannot address \"" TEXT_F "\"; add their email in people.csv\n",
                                    place, TEXT_ARG(p->id));
        }
}

const ChannelDriver TEAMS_DRIVER = {
        .type = "teams",
        .options = "url|oauth",
        .check = channel_url_read,
        .warn = teams_warn,
        SENT_AS(RECEIVER),
        .can_mention = sink_mail_address_is_valid,
        .chat_name_help = "the Microsoft 365 sign-in address (user principal name), if it is not the person's email",
        .mentions_by_email = true,
        .has_full_layout = true,
        .routes_by_recipient = true,
        .url_help = "In the channel's menu, choose Workflows and the template \"Send webhook alerts to a channel\".\n"
                    "Save it, and copy its webhook link.",
        .blocking_statuses = { 403 },
        .oauth_scope = "service.flow.",
        .scope_advice = "A Teams workflow needs a token with the scope https://service.flow.microsoft.com//.default.",
        .rate_messages = 25, /* Microsoft's limit for posting as the Flow bot */
        .rate_seconds = 300,
};
