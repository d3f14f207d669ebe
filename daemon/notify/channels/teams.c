/* teams.c - Microsoft Teams workflows. Text is in RichTextBlocks, because a TextBlock would interpret Markdown. */
#include "channels/receiver.h"

/* RUN_BEGIN and RUN_END enclose one line of text, because not all Teams apps show a line feed inside a TextRun. */
#define RUN_BEGIN(spacing) \
        "{\"type\":\"RichTextBlock\",\"spacing\":\"" spacing "\",\"inlines\":[{\"type\":\"TextRun\",\"text\":\""
#define RUN_END "\"}]}"

static const Receiver RECEIVER = {
        .name = "Microsoft Teams",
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
        .mention = "<at>{{name}}</at>",
        .mentioned = "{\"type\":\"mention\",\"text\":\"<at>{{name}}</at>\","
                     "\"mentioned\":{\"id\":\"{{to}}\",\"name\":\"{{name}}\"}}",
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

static bool is_object_id(Text id)
{
        static const char FORM[] = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
        if (id.len != strlen(FORM))
                return false;
        for (size_t i = 0; i < id.len; i++) {
                const char c = char_lower(id.data[i]);
                const bool is_hexadecimal = char_is_digit(c) || (c >= 'a' && c <= 'f');
                if (FORM[i] == '-' ? c != '-' : !is_hexadecimal)
                        return false;
        }
        return true;
}

static bool is_sign_in_address_or_object_id(Text id)
{
        return sink_mail_address_is_valid(id) || is_object_id(id);
}

static const MentionRules MENTIONS = {
        .is_valid_id = is_sign_in_address_or_object_id,
        .chat_name_help = "the Microsoft 365 sign-in address or the Entra object ID, if the person does not sign in "
                          "with their email address",
        .per_message = 50, /* about half of the 28 kB that a card may have */
        .by_email = true,
};

const ChannelDriver TEAMS_DRIVER = {
        .type = "teams",
        .options = "url|oauth",
        .check = channel_url_read,
        .warn = teams_warn,
        SENT_AS(RECEIVER),
        .mentions = &MENTIONS,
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
