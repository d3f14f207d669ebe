/* telegram.c - Telegram bots. chat/telegram.c fetches the replies. Source: Telegram Bot API. */
#include "base/json.h"
#include "channels/receiver.h"

static const Receiver RECEIVER = {
        .name = "Telegram",
        .body = "{\"chat_id\":\"{{to}}\",\"parse_mode\":\"HTML\","
                "\"text\":\"{{#mentions}}{{mentions}} "
                "{{/mentions}}<b>{{title}}</b>{{#text}}\\n\\n{{text}}{{/text}}{{#small}}\\n\\n<i>{{small}}</i>"
                "{{/small}}\","
                "{{#changes}}\"message_id\":{{changes}},{{/changes}}"
                "{{#buttons}}\"reply_markup\":{\"inline_keyboard\":[{{buttons}}"
                "{{#link}},[{\"text\":\"{{label}}\",\"url\":\"{{link}}\"}]{{/link}}]},{{/buttons}}"
                "{{^buttons}}{{#link}}\"reply_markup\":{\"inline_keyboard\":["
                "[{\"text\":\"{{label}}\",\"url\":\"{{link}}\"}]]},{{/link}}{{/buttons}}"
                "\"link_preview_options\":{\"is_disabled\":true}}",
        .quote = { "<blockquote>{{line}}</blockquote>" },
        .table = { "<b>{{label}}:</b> {{#link}}<a "
                   "href=\\\"{{href}}\\\">{{line}}</a>{{/link}}{{^link}}{{line}}{{/link}}",
                   "{{facts}}" },
        .summary = { "\\n<b>{{line}}</b>",
                     "\u2022 {{#link}}<a href=\\\"{{href}}\\\">{{label}}</a>{{/link}}{{^link}}{{label}}{{/link}}: "
                     "{{line}}",
                     .has_free_links = true },
        .mention = "@{{to}}",
        .mention_by_number = "<a href=\\\"tg://user?id={{to}}\\\">{{label}}</a>",
        .button = "[{\"text\":\"{{label}}\",\"callback_data\":\"{{link}}\"}]",
        .change = "editMessageText",
        .receipt = "\"message_id\":",
        .escape = sink_telegram,
        .limits = { UNIT_UTF16, .title = 400, .text = 3200, .small = 400, .bytes = 65536 },
        .yes = "{",
        .no = "\"ok\":false",
        .gone = "bot was blocked by the user|bot was kicked|user is deactivated|chat not found",
        .refusals = "message is too long|can't parse entities|Unauthorized|Too Many Requests|Wrong HTTP URL|"
                    "BUTTON_URL_INVALID",
};

static void telegram_settings_read(Loader *l, Setting *group, Channel *channel)
{
        Text to = channel->to = setting_text(group, "to");
        channel_url_read(l, group, channel);
        if (channel->url.data && !text_ends(channel->url, TEXT("/sendMessage")))
                setting_error(l, setting_child(group, "url"),
                              "url must have the form https://api.telegram.org/botTOKEN/sendMessage");
        if (to.len > 64 || !text_is_word(to, "-_@"))
                setting_error(l, setting_child(group, "to"),
                              "to %s is not a valid chat; use its numeric ID, such as \"-1001234567890\", or @name",
                              quoted(l, to));
        bool is_person = to.data && strspn(to.data, "0123456789") == to.len; /* a group's chat ID is negative */
        channel->has_buttons = is_person && (!setting_child(group, "buttons") || setting_flag(group, "buttons"));
}

static const char *telegram_probe_prepare(const Channel *channel, Exchange *x)
{
        x->url = receiver_method(channel, "getMe", x->arena);
        x->headers = TEXT("content-type: application/json\r\n");
        x->body = TEXT("{}");
        return NULL;
}

/* A group that becomes a supergroup has a new ID for good. Its messages wait until the configuration has that ID. */
static Text telegram_read_answer(const Reply *reply, const Channel *channel, Arena *arena, Fate *fate)
{
        const JsonValue *root = NULL;
        (void)json_read_in(arena, reply->body, &root);
        const JsonValue *new_id = json_get(json_get(root, TEXT("parameters")), TEXT("migrate_to_chat_id"));
        int64_t id;
        if (!json_integer(new_id, &id))
                return receiver_read_answer(reply, channel, arena, fate);

        fate->is_blocking = true;
        return arena_textf(arena,
                           "HTTP %d: the group has become a supergroup with a new ID; set to = \"%lld\" in channel "
                           "\"" TEXT_F "\", then reload",
                           reply->status, (long long)id, TEXT_ARG(channel->name));
}

/* Accepts a numeric user ID, which has at most 52 bits, or a username. A dot or a hyphen would end the mention. */
static bool is_user_id_or_name(Text id)
{
        enum {
                USER_ID_DIGITS_MAX = 16
        };
        if (chat_name_is_number(id))
                return id.len <= USER_ID_DIGITS_MAX;
        return id.len > 0 && char_is_letter(id.data[0]) && text_is_word(id, "_");
}

static const MentionRules MENTIONS = {
        .is_valid_id = is_user_id_or_name,
        .chat_name_help = "the username, such as ana_lima (shown after the @ in the person's profile), or the numeric "
                          "user ID",
        .per_message = 5, /* Telegram accepts more, but notifies only the first five. */
};

const ChannelDriver TELEGRAM_DRIVER = {
        .type = "telegram",
        .options = "url|to|buttons",
        .check = telegram_settings_read,
        .receiver = &RECEIVER,
        .render = receiver_body,
        .request = receiver_request,
        .read_answer = telegram_read_answer,
        .mentions = &MENTIONS,
        .has_full_layout = true,
        .probe = telegram_probe_prepare,
        .replies = REPLIES_BY_POLLING,
        .edits_messages = true,
        .pace_ms = 1000,
        .group_pace_ms = 3000,
};
