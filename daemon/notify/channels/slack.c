/* slack.c - Slack, by an incoming webhook or as an app whose bot token serves all people. Blocks are plain text;
 * "text" is for notifications and screen readers. Source: Block Kit; Slack's error reference. */
#include "channels/receiver.h"
#include "deliver/refusal.h"

static const char BODY[] =
        "{\"text\":\"{{title}}\",{{#to}}\"channel\":\"{{to}}\",{{/to}}"
        "{{#changes}}\"ts\":\"{{changes}}\",{{/changes}}{{#thread}}\"thread_ts\":\"{{thread}}\",{{/thread}}"
        "\"mrkdwn\":false,\"link_names\":false,\"unfurl_links\":false,\"unfurl_media\":false,\"blocks\":["
        "{\"type\":\"header\",\"text\":{\"type\":\"plain_text\",\"text\":\"{{title}}\",\"emoji\":false}}"
        "{{#mentions}},{\"type\":\"section\",\"text\":{\"type\":\"mrkdwn\",\"text\":\"{{mentions}}\"}}{{/mentions}}"
        "{{#text}},{{text}}{{/text}}"
        "{{#link}},{\"type\":\"section\",\"text\":{\"type\":\"mrkdwn\",\"text\":\"*<{{link}}|{{label}}>*\"}}{{/link}}"
        "{{#buttons}},{\"type\":\"actions\",\"elements\":[{{buttons}}]}{{/buttons}}"
        "{{#replies}},{\"type\":\"section\",\"text\":{\"type\":\"mrkdwn\",\"text\":\"{{replies}}\"}}{{/replies}}"
        "{{#small}},{\"type\":\"context\",\"elements\":["
        "{\"type\":\"plain_text\",\"text\":\"{{small}}\",\"emoji\":false}]}{{/small}}]}";

static const char LINE[] =
        "{\"type\":\"section\",\"text\":{\"type\":\"plain_text\",\"text\":\"{{line}}\",\"emoji\":false}}";
static const char QUOTE[] = "{\"type\":\"rich_text\",\"elements\":[{\"type\":\"rich_text_quote\","
                            "\"elements\":[{\"type\":\"text\",\"text\":\"{{line}}\"}]}]}";

/* Slack's rich text has no escape syntax, so a line is altered only if it has a pair of angle brackets, which could
 * be read as a mention or a link. */
static Text quoted_line_escape(Arena *arena, Text line)
{
        const char *open = memchr(line.data, '<', line.len);
        return open && memchr(open, '>', line.len - (size_t)(open - line.data)) ? sink_plain(arena, line) : line;
}

static const char FIELD[] =
        "{{#link}}{\"type\":\"mrkdwn\",\"verbatim\":true,\"text\":\"{{name}}\\n<{{href}}|{{inert}}>\"}{{/link}}"
        "{{^link}}{\"type\":\"plain_text\",\"text\":\"{{label}}\\n{{line}}\",\"emoji\":false}{{/link}}";
static const char FIELDS[] = "{\"type\":\"section\",\"fields\":[{{facts}}]}";

static const char HEADING[] = "{\"type\":\"section\",\"text\":{\"type\":\"mrkdwn\",\"text\":\"*{{line}}*\"}}";
static const char ENTRY[] = "{\"type\":\"section\",\"text\":{\"type\":\"mrkdwn\",\"verbatim\":true,\"text\":\""
                            "{{#link}}<{{href}}|{{name}}>{{/link}}{{^link}}{{name}}{{/link}}\\n{{inert}}\"}}";

static bool is_member_id(Text name)
{
        bool is_id = name.len >= 9 && strchr("UW", name.data[0]);
        for (size_t i = 0; i < name.len; i++)
                is_id &= char_is_digit(name.data[i]) || (name.data[i] >= 'A' && name.data[i] <= 'Z');
        return is_id;
}

static const MentionRules MENTIONS = {
        .is_valid_id = is_member_id,
        .chat_name_help = "the member ID, such as U012AB3CD (open the profile, click the three dots, and choose "
                          "Copy member ID)",
        .per_message = 50, /* well within the 3,000 characters of a section */
};

#define BLOCK_KIT                                                                      \
        .body = BODY, .line = LINE, .quote = { QUOTE, .escape = quoted_line_escape },  \
        .reply = "*<{{link}}|{{label}}>*", .escape = sink_slack,                       \
        .table = { FIELD, FIELDS, .rows_max = 10, .inert = sink_slack_mrkdwn },        \
        .summary = { HEADING, ENTRY, .has_free_links = true }, .mention = "<@{{to}}>", \
        .limits = { UNIT_UTF16, .title = 150, .text = 3000, .small = 2000, .bytes = 65536 }

static const Receiver INCOMING_WEBHOOK = {
        .name = "Slack",
        BLOCK_KIT,
        .yes = "ok",
        .gone = "channel_is_archived|channel_not_found|invalid_token|no_active_hooks|no_service|no_service_id|no_team|"
                "team_disabled|user_not_found",
        .refusals = "action_prohibited|invalid_blocks|invalid_blocks_format|invalid_payload|no_text|"
                    "posting_to_general_channel_denied|rate_limited|rollup_error|too_many_attachments",
};

const ChannelDriver SLACK_DRIVER = {
        .type = "slack",
        .options = "url",
        .check = channel_url_read,
        SENT_AS(INCOMING_WEBHOOK),
        .mentions = &MENTIONS,
        .has_full_layout = true,
        .has_mailto_links = true,
        .pace_ms = 1000,
};

static const Receiver APP = {
        .name = "Slack, as an app",
        BLOCK_KIT,
        .button = "{\"type\":\"button\",\"text\":{\"type\":\"plain_text\",\"text\":\"{{label}}\"},"
                  "\"action_id\":\"{{link}}\"}",
        .change = "chat.update",
        .receipt = "\"channel\":|\"ts\":",
        .yes = "{",
        .no = "\"ok\":false",
};

static const KnownCodes ERROR_CODES[] = {
        { REFUSAL_MESSAGE,
          "cannot_reply_to_message cant_update_message edit_window_closed invalid_arguments invalid_blocks "
          "invalid_blocks_format message_not_found msg_blocks_too_long msg_too_long no_text "
          "not_in_channel restricted_action too_many_attachments" },
        { REFUSAL_RECIPIENT,
          "app_access_restricted channel_not_found is_archived user_disabled user_not_found users_not_found" },
        { REFUSAL_CHANNEL, "org_login_required rate_limited ratelimited service_unavailable team_added_to_org" },
        { REFUSAL_ACCOUNT, "accesslimited account_inactive ekm_access_denied invalid_auth messages_tab_disabled "
                           "missing_scope not_allowed_token_type not_authed token_expired token_revoked" },
        { 0 },
};

static void app_settings_read(Loader *l, Setting *group, Channel *channel)
{
        channel_url_read(l, group, channel);
        if (channel->url.data && !text_ends(channel->url, TEXT("/chat.postMessage")))
                setting_error(l, setting_child(group, "url"), "url must be https://slack.com/api/chat.postMessage");
        channel->to = setting_text(group, "room");
        channel->needs_email = !channel->to.data;
        (void)secret_read(l, group, "signing_secret", &channel->signing_secret);
        (void)secret_read(l, group, "app_token", &channel->app_token);
        if (!setting_child(group, "token"))
                setting_error(l, group, "token is missing; set it to the Slack app's bot token (xoxb-...)");
        if (channel->is_shared && !channel->to.data)
                setting_error(l, group, "room is missing; a shared channel needs the room's ID, such as C012AB3CD");
        channel_token_read(l, group, channel);
        bool has_callback = channel->signing_secret.value.len > 0 && l->config->web.url.data;
        channel->has_buttons = !channel->to.data && (has_callback || setting_child(group, "app_token"));
}

static void user_lookup_prepare(const Delivery *d, Exchange *x)
{
        x->url = receiver_method(d->about->channel, "users.lookupByEmail", x->arena);
        x->headers = TEXT("content-type: application/x-www-form-urlencoded\r\n");
        x->body = arena_join(x->arena, TEXT("email="), sink_url(x->arena, d->about->reader->email));
}

static Text user_id_parse(Text body, Arena *arena)
{
        const JsonValue *root = NULL;
        (void)json_read_in(arena, body, &root);
        return json_text(json_get(json_get(root, TEXT("user")), TEXT("id")));
}

static const char *app_probe_prepare(const Channel *channel, Exchange *x)
{
        x->url = receiver_method(channel, channel->to.data ? "auth.test" : "users.lookupByEmail", x->arena);
        x->body = channel->to.data ? TEXT("") : TEXT("email=nobody%40example.invalid");
        return "The bot token needs the scopes chat:write, users:read and users:read.email.";
}

const ChannelDriver SLACK_APP_DRIVER = {
        .type = "slack-app",
        .options = "url|token|room|app_token|signing_secret",
        .check = app_settings_read,
        SENT_AS(APP),
        .mentions = &MENTIONS,
        .has_full_layout = true,
        .lookup = user_lookup_prepare,
        .read_lookup = user_id_parse,
        .probe = app_probe_prepare,
        .error_codes = ERROR_CODES,
        .replies = REPLIES_BY_EVENT,
        .edits_messages = true,
        .has_threads = true,
        .has_mailto_links = true,
        .pace_ms = 1000,
};
