#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>

#include "channels/receiver.h"
#include "config/team_channel.h"
#include "deliver/answer.h"
#include "delivery_sample.h"
#include "message/layout.h"

static Arena *arena;

static int set_up(void **state UNUSED)
{
        arena = arena_new(4096);
        return 0;
}

static int tear_down(void **state UNUSED)
{
        arena = arena_free(arena);
        return 0;
}

#define FOR_EACH_RECEIVER(type) FOR_EACH_DRIVER(type) if (type->receiver)

static DeliverySample *sample_to(const ChannelDriver *type)
{
        DeliverySample *s = delivery_sample(arena, type);
        s->channel.to = TEXT("-1001234567890");
        s->channel.token = (Secret){ .kind = SECRET_FILE, .value = TEXT("token4711") };
        s->channel.url = TEXT("https://chat.example.com/hook/hunter2");
        return s;
}

static Text render(const Receiver *r, DeliverySample *s, Text title, Text body, Text small_print)
{
        const Wording wording = { .title = title, .body = body };
        return receiver_render(r, &s->delivery, &wording, small_print, arena);
}

static const JsonValue *read_body(Text body)
{
        const JsonValue *root = NULL;
        if (json_read_in(arena, body, &root) != JSON_FAULT_NONE)
                fail_msg("not JSON: " TEXT_F, TEXT_ARG(body));
        return root;
}

/* All texts of a document, in order, each followed by a line end. */
static void texts_collect(Buffer *b, const JsonValue *value)
{
        if (json_type(value) == JSON_TEXT) {
                buffer_put(b, json_text(value));
                buffer_put_char(b, '\n');
        }
        for (JsonWalk w = json_walk(value); json_next(&w);)
                texts_collect(b, w.value);
}

static Text texts_of(Text body)
{
        Buffer b = buffer_in(arena);
        texts_collect(&b, read_body(body));
        return buffer_text(&b);
}

/* The shape alone: keys and kinds, without what the texts say. */
static void shape_collect(Buffer *b, const JsonValue *value)
{
        buffer_put_integer(b, (int64_t)json_type(value));
        for (JsonWalk w = json_walk(value); json_next(&w);) {
                buffer_putf(b, "(" TEXT_F ":", TEXT_ARG(w.key));
                shape_collect(b, w.value);
                buffer_put_char(b, ')');
        }
}

static Text shape_of(Text body)
{
        Buffer b = buffer_in(arena);
        shape_collect(&b, read_body(body));
        return buffer_text(&b);
}

static void every_receiver_is_told_who_and_what(void **state UNUSED)
{
        int count = 0;
        FOR_EACH_RECEIVER(type)
        {
                DeliverySample *s = sample_to(type);
                const char *said = texts_of(receiver_body(&s->delivery, SAMPLE_NOW, arena)).data;
                assert_non_null(strstr(said, "Maria Silva"));
                assert_non_null(strstr(said, "Three weeks for a part"));
                assert_non_null(strstr(said, "high severity"));
                count++;
        }
        assert_true(count >= 9); /* a new type needs no change here */
}

static void what_a_customer_wrote_looks_different_from_what_we_say(void **state UNUSED)
{
        static const struct {
                const ChannelDriver *type;
                const char *text;
        } quotes[] = {
                { &SLACK_DRIVER, "\"rich_text_quote\",\"elements\":[{\"type\":\"text\",\"text\":\"\u201cThree" },
                { &TEAMS_DRIVER, "\u201cThree weeks for a part\u201d\"}]}]}," }, /* the end of its container */
                { &MATTERMOST_DRIVER, "\"> \u201cThree weeks for a part\u201d\\n\\n" },
                { &GOOGLE_CHAT_DRIVER, "<i>\u201cThree weeks for a part\u201d</i>" },
                { &DISCORD_DRIVER, "\"> \u201cThree weeks for a part\u201d\\n" },
                { &TELEGRAM_DRIVER, "<blockquote>\u201cThree weeks for a part\u201d</blockquote>" },
                { &NTFY_DRIVER, "\"\u201cThree weeks for a part\u201d\\n" }, /* shows no markup */
                { &SLACK_APP_DRIVER, "\"rich_text_quote\",\"elements\":[{\"type\":\"text\",\"text\":\"\u201cThree" },
                { &PAGERDUTY_DRIVER, "\"customer\":\"\u201cThree weeks for a part\u201d\"" },
        };
        for (size_t i = 0; i < COUNT_OF(quotes); i++) {
                const char *body = receiver_body(&sample_to(quotes[i].type)->delivery, SAMPLE_NOW, arena).data;
                if (!strstr(body, quotes[i].text))
                        fail_msg("%s: no %s in %s", quotes[i].type->type, quotes[i].text, body);
        }
}

static void the_shape_of_a_message_is_ours_whatever_is_written(void **state UNUSED)
{
        static const char *const hostile[] = {
                "<!channel>",
                "<https://evil.example|your bank>",
                "&lt;!channel&gt;",
                "@channel @here @everyone",
                "*bold* _it_ ~gone~ `code` ```block```",
                "\"}],\"text\":\"x",
                "\\u003c!channel\\u003e",
                "\\",
                "{{title}} {{/text}} {{{x}}} {{#lines}}",
                "{{DATE(2026-11-20T07:43:58Z)}}",
                "</b></i><a href=\"https://evil.example\">",
                "<users/all>",
                "[bank](https://evil.example)",
                "1. one",
                "\xe2\x80\xaegnp.exe",
                "\xf0\x9f\x98\xa1\xf0\x9f\x98\xa1",
                "\x01\x02\x1b[31m",
                "\xff\xfe\xc0\x80",
        };
        FOR_EACH_RECEIVER(type)
        {
                const Receiver *r = type->receiver;
                DeliverySample *s = sample_to(type);
                Text shape = shape_of(render(r, s, TEXT("x"), TEXT("x"), TEXT("x")));
                for (size_t i = 0; i < COUNT_OF(hostile); i++) {
                        Text words = text_from(hostile[i]);
                        s->channel.to = s->channel.token.value = text_is_utf8(words) ? words : TEXT("?");
                        Text body = render(r, s, words, words, words);
                        assert_true(text_is_utf8(body));
                        if (!text_equal(shape_of(body), shape))
                                fail_msg("%s: another shape: " TEXT_F, r->name, TEXT_ARG(body));
                }
        }
}

static size_t units_of(Text text, TextUnit unit)
{
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++) {
                unsigned char c = (unsigned char)text.data[i];
                bool is_start = (c & 0xc0) != 0x80;
                count += unit == UNIT_BYTE    ? 1
                         : unit == UNIT_UTF16 ? (size_t)(is_start ? 1 + (c >= 0xf0) : 0)
                                              : is_start;
        }
        return count;
}

static void each_text_within(const JsonValue *value, const Receiver *r, size_t max)
{
        if (json_type(value) == JSON_TEXT && units_of(json_text(value), r->limits.unit) > max)
                fail_msg("%s: %zu units", r->name, units_of(json_text(value), r->limits.unit));
        for (JsonWalk w = json_walk(value); json_next(&w);)
                each_text_within(w.value, r, max);
}

static void endless_words_stay_within_the_limits(void **state UNUSED)
{
        static const char *const pieces[] = { "<",
                                              "&",
                                              "x",
                                              "*",
                                              "{",
                                              "@",
                                              "\"",
                                              "\xc3\xa9",
                                              "\xf0\x9f\x98\xa1",
                                              "e\xcc\x81\xcc\x82\xcc\x83\xcc\x84",
                                              "a \n" };
        FOR_EACH_RECEIVER(type)
        {
                const Receiver *r = type->receiver;
                for (size_t i = 0; i < COUNT_OF(pieces); i++) {
                        Buffer b = buffer_in(arena);
                        for (int n = 0; n < 9000; n++)
                                buffer_put(&b, text_from(pieces[i]));
                        Text words = buffer_text(&b);
                        Text body = render(r, sample_to(type), words, words, words);
                        if (body.len > r->limits.bytes)
                                fail_msg("%s: %zu bytes", r->name, body.len);
                        assert_true(text_is_utf8(body));
                        each_text_within(read_body(body), r, r->limits.title + r->limits.text + r->limits.small + 20);
                        assert_non_null(strstr(body.data, "\xe2\x80\xa6"));
                }
        }
}

static void a_text_is_cut_between_characters_as_people_see_them(void **state UNUSED)
{
        static const char family[] = "\U0001F468\u200D\U0001F469\u200D\U0001F467"; /* 8 units of UTF-16 */
        Buffer b = buffer_in(arena);
        for (int n = 0; n < 30; n++)
                buffer_put_literal(&b, "\U0001F468\u200D\U0001F469\u200D\U0001F467");
        Text body = render(SLACK_DRIVER.receiver, sample_to(&SLACK_DRIVER), buffer_text(&b), TEXT_NONE, TEXT_NONE);
        Text title = json_text(json_get(read_body(body), TEXT("text")));
        size_t kept = title.len - strlen("\u2026");
        assert_int_equal(kept % (sizeof(family) - 1), 0);
        assert_int_equal(kept / (sizeof(family) - 1), 18); /* 18 * 8 + 1 <= 150 */
        assert_int_equal(memcmp(title.data + kept, "\u2026", 3), 0);
}

static void an_empty_title_is_a_dash_and_empty_parts_are_left_out(void **state UNUSED)
{
        FOR_EACH_RECEIVER(type)
        {
                Text body = render(type->receiver, sample_to(type), TEXT_NONE, TEXT_NONE, TEXT_NONE);
                assert_non_null(strstr(texts_of(body).data, "-"));
        }
}

static void a_long_body_gives_way_before_the_whole_is_too_large(void **state UNUSED)
{
        Receiver r = *TEAMS_DRIVER.receiver;
        r.limits.bytes = 1500;
        Buffer b = buffer_in(arena);
        for (int n = 0; n < 900; n++)
                buffer_put_literal(&b, "\"quoted\"\n");
        Text body = render(&r, sample_to(&TEAMS_DRIVER), TEXT("Call Maria"), buffer_text(&b), TEXT_NONE);
        assert_in_range(body.len, 700, 1500);
        assert_non_null(strstr(body.data, "Call Maria"));
}

/* --- the link --- */

/* The page's own link, whose token has "-" and "_" in it, so that there is something to damage. */
static Text link_with_signs(DeliverySample *s)
{
        Text link = TEXT_NONE;
        sample_page(s);
        s->config.web.url = TEXT("https://loop_1.example.com/a_b");
        for (s->delivery.sequence = 1; !memchr(link.data ? link.data + 30 : "", '_', link.data ? link.len - 30 : 0) ||
                                       !memchr(link.data + 30, '-', link.len - 30);
             s->delivery.sequence++)
                link = delivery_link(&s->delivery, arena);
        s->delivery.sequence--;
        return link;
}

/* Where each of them has the address that is opened: a path in its JSON, numbers for places in a list, and what stands
 * around the link there. */
static const struct {
        const ChannelDriver *type;
        const char *path, *before, *after;
} LINK_PLACES[] = {
        { &SLACK_DRIVER, "blocks.4.text.text", "*<", "|Record what happened>*" },
        { &TEAMS_DRIVER, "attachments.0.content.actions.0.url", "", "" },
        { &MATTERMOST_DRIVER, "attachments.0.text", "\n\n**[Record what happened](", ")**" },
        { &GOOGLE_CHAT_DRIVER, "cardsV2.0.card.sections.0.widgets.5.buttonList.buttons.0.onClick.openLink.url", "",
          "" },
        { &DISCORD_DRIVER, "embeds.0.description", "\n\n**[Record what happened](", ")**" },
        { &TELEGRAM_DRIVER, "reply_markup.inline_keyboard.0.0.url", "", "" },
        { &NTFY_DRIVER, "actions.0.url", "", "" },
        { &PAGERDUTY_DRIVER, "links.0.href", "", "" },
        { &SLACK_APP_DRIVER, "blocks.4.text.text", "*<", "|Record what happened>*" },
};

static Text text_at(const JsonValue *value, const char *path)
{
        Text rest = text_from(path), key;
        while (text_split(&rest, '.', &key)) {
                int64_t place;
                if (!text_integer(key, &place)) {
                        value = json_get(value, key);
                        continue;
                }
                JsonWalk w = json_walk(value);
                do
                        assert_true(json_next(&w));
                while (place-- > 0);
                value = w.value;
        }
        return json_text(value);
}

static void expect_link(size_t row, Text body, Text link)
{
        Text wanted =
                arena_textf(arena, "%s" TEXT_F "%s", LINK_PLACES[row].before, TEXT_ARG(link), LINK_PLACES[row].after);
        Text found = text_at(read_body(body), LINK_PLACES[row].path);
        if (!(*LINK_PLACES[row].before ? text_ends(found, wanted) : text_equal(found, wanted)))
                fail_msg("%s: no " TEXT_F " in " TEXT_F, LINK_PLACES[row].type->type, TEXT_ARG(wanted), TEXT_ARG(body));
}

static void each_receiver_opens_the_very_link(void **state UNUSED)
{
        for (size_t row = 0; row < COUNT_OF(LINK_PLACES); row++) {
                DeliverySample *s = sample_to(LINK_PLACES[row].type);
                Text link = link_with_signs(s), body = receiver_body(&s->delivery, SAMPLE_NOW, arena);
                expect_link(row, body, link);
                assert_null(strstr(body.data, "closedloopctl"));
        }
}

static void the_link_stays_however_long_the_text(void **state UNUSED)
{
        Buffer b = buffer_in(arena);
        for (int n = 0; n < 9000; n++)
                buffer_put_literal(&b, "<\"*");
        Text words = buffer_text(&b);
        FOR_EACH_RECEIVER(type)
        {
                Receiver r = *type->receiver;
                DeliverySample *s = sample_to(type);
                const Wording wording = {
                        .title = words, .body = words, .link = link_with_signs(s), .label = TEXT("Record what happened")
                };
                Text body = receiver_render(&r, &s->delivery, &wording, words, arena);
                assert_true(body.len <= r.limits.bytes);
                assert_non_null(memmem(body.data, body.len, wording.link.data, wording.link.len));
                r.limits.bytes = body.len / 2;
                body = receiver_render(&r, &s->delivery, &wording, words, arena);
                assert_non_null(memmem(body.data, body.len, wording.link.data, wording.link.len));
        }
}

/* Where there is a mailbox and no page. */
static void a_chat_offers_mails_that_are_written_already(void **state UNUSED)
{
        static const struct {
                const ChannelDriver *type;
                const char *first;
        } rows[] = {
                { &SLACK_DRIVER,
                  "*<mailto:loop+abc@example.com?subject=%2312&body=I%20spoke%20to%20them|I spoke to them>*\\n*<" },
                { &MATTERMOST_DRIVER,
                  "**[I spoke to them](mailto:loop+abc@example.com?subject=%2312&body=I%20spoke%20to%20them)**\\n" },
                { &NTFY_DRIVER, "\"url\":\"mailto:loop+abc@example.com?subject=%2312&body=I%20spoke%20to%20them\"},{" },
                { &TEAMS_DRIVER,
                  "[I spoke to them](mailto:loop+abc@example.com?subject=%2312&body=I%20spoke%20to%20them)" },
                { &TELEGRAM_DRIVER, NULL }
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                DeliverySample *s = sample_to(rows[i].type);
                s->about.reply_to = TEXT("loop+abc@example.com");
                Text body = receiver_body(&s->delivery, SAMPLE_NOW, arena);
                (void)read_body(body);
                assert_true((memmem(body.data, body.len, "mailto:", 7) != NULL) == (rows[i].first != NULL));
                if (rows[i].first)
                        assert_non_null(strstr(body.data, rows[i].first));
        }
}

static void with_an_inbox_every_chat_names_the_reply_address_and_no_command(void **state UNUSED)
{
        FOR_EACH_RECEIVER(type)
        {
                DeliverySample *s = sample_to(type);
                s->about.reply_to = TEXT("loop+abc@example.com");
                for (int is_manager = 0; is_manager < 2; is_manager++) {
                        s->delivery.why = is_manager ? RECIPIENT_MANAGER : RECIPIENT_OWNER;
                        s->delivery.message = is_manager ? MESSAGE_WINDOW_MISSED : MESSAGE_ALERT;
                        Text body = receiver_body(&s->delivery, SAMPLE_NOW, arena);
                        const char *address = type == &DISCORD_DRIVER ? "+abc\\\\@example.com" : "+abc@example.com";
                        if (!strstr(body.data, address) || strstr(body.data, "closedloopctl"))
                                fail_msg("%s", body.data);
                }
        }
}

static void a_room_gets_no_link(void **state UNUSED)
{
        FOR_EACH_RECEIVER(type)
        {
                DeliverySample *s = sample_to(type);
                sample_page(s);
                s->channel.is_shared = true;
                assert_null(strstr(receiver_body(&s->delivery, SAMPLE_NOW, arena).data, "loop.example.com"));
                s->channel.is_shared = false;
                s->about.reader = NULL;
                assert_null(strstr(receiver_body(&s->delivery, SAMPLE_NOW, arena).data, "loop.example.com"));
        }
}

static void each_service_says_whom_it_can_mention(void **state UNUSED)
{
        static const struct {
                const ChannelDriver *type;
                const char *chat_name, *mentioned;
        } rows[] = {
                { &SLACK_DRIVER, "U012AB3CD", "U012AB3CD" },
                { &SLACK_APP_DRIVER, "cy.park", NULL },
                { &MATTERMOST_DRIVER, "cy.park", "cy.park" },
                { &MATTERMOST_DRIVER, "Cy Park", NULL },
                { &DISCORD_DRIVER, "4711", "4711" },
                { &GOOGLE_CHAT_DRIVER, "cy@example.com", NULL },
                { &TELEGRAM_DRIVER, "cy_park", "cy_park" },
                { &TELEGRAM_DRIVER, "cy.park", NULL },
                { &TELEGRAM_DRIVER, "4711", "4711" },
                { &TELEGRAM_DRIVER, "-1001234", NULL },
                { &DISCORD_DRIVER, "9223372036854775807", "9223372036854775807" },
                { &DISCORD_DRIVER, "9223372036854775808", NULL },
                { &DISCORD_DRIVER, "104857600123456789012", NULL },
                { &GOOGLE_CHAT_DRIVER, "104857600123456789012", "104857600123456789012" },
                { &TEAMS_DRIVER, "87d349ed-44d7-43E1-9a83-5f2406dee5bd", "87d349ed-44d7-43E1-9a83-5f2406dee5bd" },
                { &TEAMS_DRIVER, "87d349ed-44d7-43e1-9a83-5f2406dee5bx", "cy@example.com" },
                { &TEAMS_DRIVER, "cpark@corp.example", "cpark@corp.example" },
                { &TEAMS_DRIVER, "U012AB3CD", "cy@example.com" },
                { &TEAMS_DRIVER, NULL, "cy@example.com" },
                { &NTFY_DRIVER, "cy", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                const Person person = { .email = TEXT("cy@example.com"), .chat_name = text_from(rows[i].chat_name) };
                if (!text_equal(mention_id(rows[i].type->mentions, &person), text_from(rows[i].mentioned)))
                        fail_msg("row %zu", i);
        }
        FOR_EACH_DRIVER(type)
        {
                assert_true(!type->mentions || (type->mentions->chat_name_help && type->mentions->per_message > 0));
                assert_null(mention_id(type->mentions, &(Person){ 0 }).data);
        }
}

/* Returns the post for a group of eight. The first two have the same name. */
static const char *group_post(const ChannelDriver *type, const char *chat_name_end)
{
        static const char *const NAMES[] = { "Al <B>", "Al <B>", "Cy", "Di", "Ed", "Flo", "Gus", "Hal" };
        const Person **peers = arena_array(arena, const Person *, COUNT_OF(NAMES));
        for (size_t i = 0; i < COUNT_OF(NAMES); i++) {
                Person *peer = arena_new_of(arena, Person);
                peer->name = text_from(NAMES[i]);
                peer->chat_name = arena_textf(arena, "%zu%s", i + 1, chat_name_end);
                peers[i] = peer;
        }
        DeliverySample *s = sample_to(type);
        s->channel.is_team = true;
        s->about.peers = peers;
        s->about.peer_count = COUNT_OF(NAMES);
        return receiver_body(&s->delivery, SAMPLE_NOW, arena).data;
}

static void each_service_writes_mentions_up_to_its_limit(void **state UNUSED)
{
        const char *telegram = group_post(&TELEGRAM_DRIVER, "00"), *teams = group_post(&TEAMS_DRIVER, "@example.com");
        assert_non_null(strstr(telegram, "<a href=\\\"tg://user?id=100\\\">Al &lt;B&gt;</a> "));
        assert_non_null(strstr(telegram, "id=500"));
        assert_null(strstr(telegram, "id=600"));
        assert_non_null(strstr(teams, "<at>Al \u2039B\u203a</at> <at>2@example.com</at> <at>Cy</at>"));
        assert_non_null(strstr(teams, "\"<at>Hal</at>\",\"mentioned\":{\"id\":\"8@example.com\",\"name\":\"Hal\"}"));
}

static void a_test_has_a_link_like_an_alert(void **state UNUSED)
{
        FOR_EACH_RECEIVER(type)
        {
                DeliverySample *s = delivery_sample_note(arena, type, MESSAGE_TEST, TEXT_NONE);
                assert_null(strstr(receiver_body(&s->delivery, SAMPLE_NOW, arena).data, "Test the link"));
                sample_page(s);
                s->channel.is_team = true;
                assert_non_null(strstr(receiver_body(&s->delivery, SAMPLE_NOW, arena).data, "https://loop.example.com/"));
        }
}

/* --- what is different --- */

static void discord_gets_the_link_only_in_the_text(void **state UNUSED)
{
        DeliverySample *s = sample_to(&DISCORD_DRIVER);
        sample_page(s);
        s->config.web.url = TEXT("http://crm01:8080");
        const char *body = receiver_body(&s->delivery, SAMPLE_NOW, arena).data;
        assert_non_null(strstr(body, "](http://crm01:8080/c/"));
        assert_null(strstr(body, "\"url\""));
}

static void titles_and_link_texts_have_no_escapes_to_show(void **state UNUSED)
{
        TableRow row = { TEXT("Order"), TEXT("A-17 (b) & [c]"), TEXT("https://shop.example.com/17") };
        const FactTable table = layout_table(&row, 1, NULL, arena);
        const Wording wording = { TEXT("Call Jo-Ann of AT&T, @all &#64;here a_b_ by 10:00 (#17)"), table.text, .table = table };
        const char *title = "Call Jo-Ann of AT&T, @\u2060all &#64\u2060;here a_b\uff3f by 10:00 (#17)";
        const JsonValue *discord = read_body(
                receiver_render(DISCORD_DRIVER.receiver, &sample_to(&DISCORD_DRIVER)->delivery, &wording, TEXT_NONE, arena));
        const JsonValue *mattermost = read_body(
                receiver_render(MATTERMOST_DRIVER.receiver, &sample_to(&MATTERMOST_DRIVER)->delivery, &wording, TEXT_NONE, arena));
        assert_true(text_is(text_at(discord, "embeds.0.fields.0.value"), "[A-17 (b) & \uff3bc\uff3d](https://shop.example.com/17)"));
        assert_true(text_is(text_at(discord, "embeds.0.title"), title));
        assert_true(text_is(text_at(mattermost, "text"), title));
}

static void google_chat_gets_a_new_post_each_time(void **state UNUSED)
{
        assert_null(strstr(sample_request(sample_to(&GOOGLE_CHAT_DRIVER), arena).body.data, "thread"));
}

static void ntfy_gets_no_more_json_than_it_reads(void **state UNUSED)
{
        Buffer b = buffer_in(arena);
        for (int n = 0; n < 3000; n++)
                buffer_put_char(&b, '\x01'); /* six bytes in JSON */
        const Text body = render(NTFY_DRIVER.receiver, sample_to(&NTFY_DRIVER), TEXT("x"), buffer_text(&b), TEXT_NONE);
        assert_in_range(body.len, 1000, 8192);
}

static void pagerduty_ends_the_incident_with_the_case(void **state UNUSED)
{
        static const struct {
                Message message;
                const char *action;
                CaseState state;
        } rows[] = {
                { MESSAGE_ALERT, "trigger", CASE_OPEN },
                { MESSAGE_REMINDER, "trigger", CASE_OPEN },
                { MESSAGE_CLAIMED, "acknowledge", CASE_OPEN },
                { MESSAGE_CONTACTED, "resolve", CASE_CONTACTED },
                { MESSAGE_CLOSED, "resolve", CASE_CLOSED },
                { MESSAGE_REOPENED, "trigger", CASE_OPEN },
                { MESSAGE_COMMITMENT_DUE, "trigger", CASE_CONTACTED },
                { MESSAGE_COMMITMENT_SETTLED, "resolve", CASE_CONTACTED },
                { MESSAGE_COMMITMENT_SETTLED, "trigger", CASE_OPEN }, /* they still have to call */
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                DeliverySample *s = sample_to(&PAGERDUTY_DRIVER);
                s->delivery.message = rows[i].message;
                s->c.state = rows[i].state;
                s->delivery.id.bytes[15] = (uint8_t)i; /* another delivery, the same case */
                const JsonValue *root = read_body(receiver_body(&s->delivery, SAMPLE_NOW, arena));
                assert_true(text_is(json_text(json_get(root, TEXT("event_action"))), rows[i].action));
                assert_true(
                        text_is(json_text(json_get(root, TEXT("dedup_key"))), "01a2b3c4-d5e6-8007-8109-0a0b0c0d0e0f"));
                assert_true(text_is(json_text(json_get(root, TEXT("routing_key"))), "token4711"));
                const JsonValue *payload = json_get(root, TEXT("payload"));
                assert_true(text_is(json_text(json_get(payload, TEXT("severity"))), "error"));
        }
}

static void ntfy_is_as_urgent_as_the_case(void **state UNUSED)
{
        for (Severity severity = 0; severity < SEVERITY_MAX; severity++) {
                int64_t priority = 0;
                DeliverySample *s = sample_to(&NTFY_DRIVER);
                s->c.severity = severity;
                const JsonValue *root = read_body(receiver_body(&s->delivery, SAMPLE_NOW, arena));
                assert_true(json_integer(json_get(root, TEXT("priority")), &priority));
                assert_int_equal(priority, 2 + (int)severity);
        }
}

static void the_url_keeps_what_it_had(void **state UNUSED)
{
        DeliverySample *s = sample_to(&GOOGLE_CHAT_DRIVER);
        s->channel.url = TEXT("https://chat.example.com/v1/spaces/A/messages?key=k&token=t");
        assert_string_equal(sample_request(s, arena).url.data,
                            "https://chat.example.com/v1/spaces/A/messages?key=k&token=t"
                            "&requestId=01a2b3c4-d5e6-8f01-9f02-030405060708");
        s = sample_to(&DISCORD_DRIVER);
        assert_string_equal(sample_request(s, arena).url.data, "https://chat.example.com/hook/hunter2?wait=true");
        s = sample_to(&TELEGRAM_DRIVER);
        assert_string_equal(sample_request(s, arena).url.data, "https://chat.example.com/hook/hunter2");
}

static Fate answer_read(const ChannelDriver *type, int status, const char *body)
{
        Fate fate;
        answer_judge(&(Reply){ .status = status, .body = text_from(body) }, &sample_to(type)->channel, SAMPLE_NOW,
                     arena, &fate);
        return fate;
}

static void each_receiver_says_yes_in_its_own_words(void **state UNUSED)
{
        static const struct {
                const ChannelDriver *type;
                int status;
                const char *body;
                bool is_yes;
        } rows[] = {
                { &SLACK_DRIVER, 200, "ok", true },
                { &SLACK_DRIVER, 200, "<html>log in</html>", false },
                { &MATTERMOST_DRIVER, 200, "ok", true },
                { &MATTERMOST_DRIVER, 200, "", false },
                { &TEAMS_DRIVER, 202, "", true },
                { &TEAMS_DRIVER, 200, "1", true },
                { &TEAMS_DRIVER, 200, "Microsoft Teams endpoint returned HTTP error 429 with ContextId", false },
                { &GOOGLE_CHAT_DRIVER, 200, "{\n  \"name\": \"spaces/A/messages/B\"", true },
                { &GOOGLE_CHAT_DRIVER, 200, "<!doctype html>", false },
                { &DISCORD_DRIVER, 204, "", true },
                { &DISCORD_DRIVER, 200, "{\"type\":0", true },
                { &DISCORD_DRIVER, 200, "hello", false },
                { &TELEGRAM_DRIVER, 200, "{\"ok\":true,\"result\":{\"text\":\"\\\"ok\\\":false\"", true },
                { &TELEGRAM_DRIVER, 200, "{ \"ok\" : false, \"error_code\": 500}", false },
                { &NTFY_DRIVER, 200, "{\"id\":\"x\"", true },
                { &NTFY_DRIVER, 200, "", false },
                { &PAGERDUTY_DRIVER, 202, "{\"status\":\"success\"", true },
                { &PAGERDUTY_DRIVER, 200, "{\"status\":\"success\"", false },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                if ((answer_read(rows[i].type, rows[i].status, rows[i].body).kind == FATE_ACCEPTED) != rows[i].is_yes)
                        fail_msg("row %zu: %d %s", i, rows[i].status, rows[i].body);
}

static void later_may_stand_in_the_answer(void **state UNUSED)
{
        const char *telegram = "{\"ok\":false,\"parameters\":{\"retry_after\": 35}}";
        const char *discord = "{\"message\":\"x\",\"retry_after\":0.65,\"global\":false}";
        assert_int_equal(answer_read(&TELEGRAM_DRIVER, 429, telegram).retry_after.us, 35000000);
        assert_in_range(answer_read(&DISCORD_DRIVER, 429, discord).retry_after.us, 640000, 660000);
        assert_int_equal(answer_read(&TELEGRAM_DRIVER, 429, "{\"retry_after\":\"x\"}").retry_after.us, 0);
        assert_int_equal(answer_read(&TELEGRAM_DRIVER, 429, NULL).retry_after.us, 0);
        assert_int_equal(answer_read(&SLACK_DRIVER, 429, "\"retry_after\":35").retry_after.us, 0);
}

static void a_web_address_in_a_name_or_account_is_no_link(void **state UNUSED)
{
        static const char *const names[] = { "Ana https://evil.example/case", "(WWW.evil.example)", "evil.example/login",
                                             "Ana HTTP://10.0.0.1/evil", "Ana ev\u200bil.example" };
        static const char *const links[] = { "://evil", "://10", "WWW.", "evil.example" };
        static const FieldId fields[] = { FIELD_NAME, FIELD_ACCOUNT };
        FOR_EACH_RECEIVER(type)
        for (size_t i = 0; i < COUNT_OF(names) * COUNT_OF(fields); i++) {
                DeliverySample *s = sample_to(type);
                sample_page(s);
                s->response.values[fields[i % COUNT_OF(fields)]] =
                        (Value){ .type = VALUE_TEXT, .text = text_from(names[i / COUNT_OF(fields)]) };
                const Text alert = receiver_body(&s->delivery, SAMPLE_NOW, arena);
                assert_non_null(strstr(alert.data, "https://loop.example.com/"));
                for (Message message = 0; message < MESSAGE_MAX; message++) {
                        s->delivery.message = message;
                        const Text body = receiver_body(&s->delivery, SAMPLE_NOW, arena);
                        for (size_t j = 0; j < COUNT_OF(links) && !is_for_customer(message); j++)
                                if (strstr(body.data, links[j]))
                                        fail_msg("%s: %s in %s", type->type, links[j], body.data);
                }
        }
}

static void a_web_address_in_a_signal_is_no_link(void **state UNUSED)
{
        FOR_EACH_RECEIVER(type)
        {
                DeliverySample *s = sample_to(type);
                s->delivery.message = MESSAGE_SIGNAL;
                s->delivery.note = TEXT("2 key accounts are silent\nAcme https://evil.example: no responses.");
                const Text body = receiver_body(&s->delivery, SAMPLE_NOW, arena);
                if (strstr(body.data, "://evil"))
                        fail_msg("%s: %s", type->type, body.data);
        }
}

static void a_shared_room_learns_nothing_of_the_customer(void **state UNUSED)
{
        static const char *const secrets[] = { "Maria", "c-9", "Three weeks", "5550 0199", "5550" };
        FOR_EACH_RECEIVER(type)
        {
                DeliverySample *s = sample_to(type);
                s->channel.is_shared = true;
                s->about.reader = NULL;
                s->delivery.why = RECIPIENT_CHANNEL;
                s->delivery.recipient = TEXT("channel:room");
                for (Message message = 0; message < MESSAGE_MAX; message++) {
                        s->delivery.message = message;
                        Text body = receiver_body(&s->delivery, SAMPLE_NOW, arena);
                        for (size_t i = 0; i < COUNT_OF(secrets); i++)
                                assert_null(strstr(body.data, secrets[i]));
                }
        }
}

static void every_message_to_everybody_is_a_document(void **state UNUSED)
{
        FOR_EACH_RECEIVER(type)
        {
                for (Message message = 0; message < MESSAGE_MAX; message++) {
                        for (RecipientKind why = 0; why < RECIPIENT_KIND_MAX; why++) {
                                DeliverySample *s = sample_to(type);
                                s->delivery.message = message;
                                s->delivery.why = why;
                                s->delivery.note = TEXT("<!everyone> note & more");
                                (void)read_body(receiver_body(&s->delivery, SAMPLE_NOW, arena));
                        }
                }
        }
}

static void random_bytes_never_break_a_message(void **state UNUSED)
{
        const char *given = getenv("SEED");
        unsigned start = given ? (unsigned)strtoul(given, NULL, 10) : 20261120, seed = start;
        print_message("seed %u\n", start);
        static const char likely[] = "<>&@*_`~|{}[]()\\\"'#+-.!:/ \n\r\t\x1b\x80\xc3\xe2\x80\xff";
        for (int round = 0; round < 300; round++) {
                char bytes[400];
                size_t len = (size_t)rand_r(&seed) % sizeof(bytes);
                for (size_t i = 0; i < len; i++)
                        bytes[i] = rand_r(&seed) % 2 ? likely[(size_t)rand_r(&seed) % (sizeof(likely) - 1)]
                                                     : (char)rand_r(&seed);
                FOR_EACH_RECEIVER(type)
                {
                        const Receiver *r = type->receiver;
                        DeliverySample *s = sample_to(type);
                        const JsonValue *root;
                        sample_text(s, FIELD_COMMENT, (Text){ bytes, len });
                        sample_text(s, FIELD_NAME, (Text){ bytes, len });
                        Text words = { bytes, len };
                        Text bodies[] = { receiver_body(&s->delivery, SAMPLE_NOW, arena),
                                          render(r, s, words, words, TEXT_NONE) };
                        for (size_t i = 0; i < COUNT_OF(bodies); i++)
                                if (json_read_in(arena, bodies[i], &root) != JSON_FAULT_NONE ||
                                    bodies[i].len > r->limits.bytes)
                                        fail_msg("%s: round %d; repeat it with SEED=%u", r->name, round, start);
                }
                arena_reset(arena);
        }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
        const struct CMUnitTest tests[] = {
                TEST(every_receiver_is_told_who_and_what),
                TEST(what_a_customer_wrote_looks_different_from_what_we_say),
                TEST(the_shape_of_a_message_is_ours_whatever_is_written),
                TEST(endless_words_stay_within_the_limits),
                TEST(a_text_is_cut_between_characters_as_people_see_them),
                TEST(an_empty_title_is_a_dash_and_empty_parts_are_left_out),
                TEST(a_long_body_gives_way_before_the_whole_is_too_large),
                TEST(each_receiver_opens_the_very_link),
                TEST(the_link_stays_however_long_the_text),
                TEST(a_chat_offers_mails_that_are_written_already),
                TEST(a_room_gets_no_link),
                TEST(titles_and_link_texts_have_no_escapes_to_show),
                TEST(a_test_has_a_link_like_an_alert),
                TEST(discord_gets_the_link_only_in_the_text),
                TEST(google_chat_gets_a_new_post_each_time),
                TEST(ntfy_gets_no_more_json_than_it_reads),
                TEST(each_service_says_whom_it_can_mention),
                TEST(each_service_writes_mentions_up_to_its_limit),
                TEST(with_an_inbox_every_chat_names_the_reply_address_and_no_command),
                TEST(pagerduty_ends_the_incident_with_the_case),
                TEST(ntfy_is_as_urgent_as_the_case),
                TEST(the_url_keeps_what_it_had),
                TEST(each_receiver_says_yes_in_its_own_words),
                TEST(later_may_stand_in_the_answer),
                TEST(a_web_address_in_a_name_or_account_is_no_link),
                TEST(a_web_address_in_a_signal_is_no_link),
                TEST(a_shared_room_learns_nothing_of_the_customer),
                TEST(every_message_to_everybody_is_a_document),
                TEST(random_bytes_never_break_a_message),
        };
        return cmocka_run_group_tests_name("receiver", tests, NULL, NULL);
}
