#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <stdlib.h>

#include "message/body.h"

static Arena *arena;
static FieldTable fields;

static int set_up(void **state UNUSED)
{
        arena = arena_new(4096);
        fields = field_table_known();
        return 0;
}

static int tear_down(void **state UNUSED)
{
        arena = arena_free(arena);
        return 0;
}

static Body body_of(const char *content_type, const char *source)
{
        Body body = { .fields = &fields };
        TextFault fault = { 0 };
        assert_true(body_kind_of(text_from(content_type), &body.kind));
        if (body_compile(arena, text_from(source), &body, &fault) < 0)
                fail_msg("%s: " TEXT_F, source, TEXT_ARG(fault.message));
        return body;
}

static Text fill(const Body *body, Text title)
{
        const Text values[BODY_NAMES_MAX] = { [BODY_ID] = TEXT("1-2"), [BODY_TITLE] = title };
        return body_render(body, values, arena);
}

static void a_content_type_says_how_values_are_escaped(void **state UNUSED)
{
        static const struct {
                const char *type;
                int kind; /* -1: none */
        } rows[] = {
                { "application/json", BODY_JSON },
                { "Application/JSON; odata=verbose", BODY_JSON },
                { "application/cloudevents+json", BODY_JSON },
                { "application/x-www-form-urlencoded", BODY_FORM },
                { "text/xml; charset=utf-8", BODY_XML },
                { "application/soap+xml", BODY_XML },
                { "text/plain", BODY_PLAIN },
                { "text/csv", -1 },
                { "json", -1 },
                { "", -1 },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                BodyKind kind = BODY_JSON;
                assert_int_equal(body_kind_of(text_from(rows[i].type), &kind) ? (int)kind : -1, rows[i].kind);
        }
}

static const char *const HOSTILE[] = {
        "\",\"to\":\"+1900\",\"x\":\"",
        "&To=%2B1900&To=",
        "</text><to>+1900</to><text>",
        "\\",
        "%",
        "%26",
        "+",
        "=",
        "\n",
        "\r\n.\r\n",
        "{{title}}{{/id}}",
        "<!-- ",
        "]]>",
        "&#60;to&#62;",
        "'",
        "\x01\x1b[2J",
        "\xff\xfe",
        "\xc0\x80",

        "\u2028",
        "a\u00e9\U0001F600",
};

static void nothing_ends_its_text_in_json(void **state UNUSED)
{
        Body body = body_of("application/json", "{\"id\":\"{{id}}\",\"text\":\"{{title}}\"}");
        for (size_t i = 0; i < COUNT_OF(HOSTILE); i++) {
                const JsonValue *root = NULL;
                Text sent = fill(&body, text_from(HOSTILE[i]));
                assert_int_equal(json_read(arena, sent, (JsonLimits){ 4096, 4 }, &root), JSON_FAULT_NONE);
                assert_int_equal(json_count(root), 2);
                if (text_is_utf8(text_from(HOSTILE[i])))
                        assert_string_equal(json_text(json_get(root, TEXT("text"))).data, HOSTILE[i]);
        }
}

static Text form_decode(Text value)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < value.len; i++) {
                char hex[3] = { 0 };
                if (value.data[i] != '%') {
                        assert_true(text_is_word((Text){ &value.data[i], 1 }, "-._~"));
                        buffer_put_char(&b, value.data[i]);
                        continue;
                }
                memcpy(hex, value.data + i + 1, 2);
                buffer_put_char(&b, (char)strtol(hex, NULL, 16));
                i += 2;
        }
        return buffer_text(&b);
}

static void nothing_ends_its_value_in_a_form(void **state UNUSED)
{
        Body body = body_of("application/x-www-form-urlencoded", "Id={{id}}\nText={{title}}");
        for (size_t i = 0; i < COUNT_OF(HOSTILE); i++) {
                Text sent = fill(&body, text_from(HOSTILE[i]));
                assert_true(text_starts(sent, TEXT("Id=1-2&Text=")));
                Text said = form_decode(text_from_offset(sent, strlen("Id=1-2&Text=")));
                assert_true(text_is_utf8(said));
                if (text_is_utf8(text_from(HOSTILE[i])) && !strchr(HOSTILE[i], '\x1b'))
                        assert_string_equal(said.data, HOSTILE[i]);
        }
}

static void nothing_ends_its_element_or_attribute_in_xml(void **state UNUSED)
{
        Body body = body_of("text/xml", "<sms id='{{id}}' text=\"{{title}}\">{{title}}</sms>");
        for (size_t i = 0; i < COUNT_OF(HOSTILE); i++) {
                Text sent = fill(&body, text_from(HOSTILE[i]));
                size_t brackets = 0, quotes = 0;
                for (size_t at = 0; at < sent.len; at++) {
                        brackets += sent.data[at] == '<' || sent.data[at] == '>';
                        quotes += sent.data[at] == '"' || sent.data[at] == '\'';
                }
                assert_true(text_is_utf8(sent) && brackets == 4 && quotes == 4);
                assert_null(strpbrk(sent.data, "\x01\x1b"));
        }
}

static void a_form_is_written_as_it_is_read(void **state UNUSED)
{
        Body body =
                body_of("application/x-www-form-urlencoded",
                        "To=+1500 555\r\n  From=J\u00fcrgen & Co\n\n{{#title}}\nBody={{title}}%0A{{id}}\n{{/title}}\n");
        assert_string_equal(fill(&body, TEXT("a b")).data,
                            "To=%2B1500%20555&From=J%C3%BCrgen%20&%20Co&Body=a%20b%0A1-2");
        assert_string_equal(fill(&body, TEXT_NONE).data, "To=%2B1500%20555&From=J%C3%BCrgen%20&%20Co");
}

static void what_reads_markup_finds_none(void **state UNUSED)
{
        Body body = body_of("application/json", "\"{{title}} {{id}}\"");
        Text hostile = TEXT("<b>[bank](https://evil.example)</b>\n@all");
        body.markup = MARKUP_HTML;
        assert_string_equal(fill(&body, hostile).data,
                            "\"&lt;b&gt;[bank](https://evil.example)&lt;/b&gt;<br>@all 1-2\"");
        body.markup = MARKUP_MARKDOWN;
        Text sent = fill(&body, hostile);
        assert_null(strstr(sent.data, "]("));
        assert_null(strstr(sent.data, "<b>"));
        assert_true(text_ends(sent, TEXT(" 1-2\""))); /* ours: its signs mean what they are */
}

static void a_url_takes_what_is_ours_as_one_part_of_it(void **state UNUSED)
{
        const Mustache *template = NULL;
        TextFault fault;
        const Text values[BODY_NAMES_MAX] = { [BODY_ID] = TEXT("1-2"), [BODY_READER_ID] = TEXT("../a?b#c&d") };
        const Text url = TEXT("https://x.test/{{id}}?to={{reader_id}}");
        assert_int_equal(body_url_compile(arena, url, &fields, &template, &fault), 0);
        assert_string_equal(body_url_render(template, values, arena).data, "https://x.test/1-2?to=..%2Fa%3Fb%23c%26d");
        assert_int_equal(body_url_compile(arena, TEXT("https://x.test/{{comment}}"), &fields, &template, &fault), -EINVAL);
}

static void a_field_in_a_url_never_names_another_resource(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { "A-7", "https://x.test/A-7/case" }, { "../7?x", "https://x.test/..%2F7%3Fx/case" },
                { "%2e", "https://x.test/%252e/case" }, { NULL }, { "" }, { " " }, { "." }, { ".." },
        };
        const Mustache *template = NULL;
        TextFault fault;
        assert_int_equal(body_url_compile(arena, TEXT("https://x.test/{{field_account}}/case"), &fields, &template, &fault), 0);
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                Text values[BODY_NAMES_MAX] = { 0 };
                values[body_name_find(&fields, TEXT("field_account"), arena)] = text_from(rows[i][0]);
                assert_int_equal(body_url_is_complete(template, values), rows[i][1] != NULL);
                if (rows[i][1])
                        assert_string_equal(body_url_render(template, values, arena).data, rows[i][1]);
        }
}

static void a_case_has_exactly_one_state(void **state UNUSED)
{
        static const struct {
                const char *source;
                bool is_of_case, is_good;
        } rows[] = {
                { "[{{number}}, {{#open}}1{{/open}}{{#contacted}}true{{/contacted}}{{#closed}}null{{/closed}}]", true, true },
                { "{\"a\": {{#open}}1{{/open}}{{#closed}}2{{/closed}}}", true, false },
                { "{\"a\": {{#open}}1{{/open}}{{#contacted}}2{{/contacted}}{{#closed}}3{{/closed}}}", false, false },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                Body body = { .fields = &fields, .is_of_case = rows[i].is_of_case };
                TextFault fault;
                assert_int_equal(body_compile(arena, text_from(rows[i].source), &body, &fault) == 0, rows[i].is_good);
        }
}

static void a_value_is_shortened_before_it_is_escaped(void **state UNUSED)
{
        static const int32_t lengths[BODY_NAMES_MAX] = { [BODY_TITLE] = 4 };
        Body body = body_of("application/json", "\"{{title}}\"");
        body.max_lengths = lengths;
        assert_string_equal(fill(&body, TEXT("\"äöü")).data, "\"\\\"äöü\"");
        assert_string_equal(fill(&body, TEXT("ab\U0001F600c")).data, "\"ab…\"");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
        const struct CMUnitTest tests[] = {
                TEST(a_content_type_says_how_values_are_escaped),
                TEST(nothing_ends_its_text_in_json),
                TEST(nothing_ends_its_value_in_a_form),
                TEST(nothing_ends_its_element_or_attribute_in_xml),
                TEST(a_form_is_written_as_it_is_read),
                TEST(what_reads_markup_finds_none),
                TEST(a_url_takes_what_is_ours_as_one_part_of_it),
                TEST(a_field_in_a_url_never_names_another_resource),
                TEST(a_case_has_exactly_one_state),
                TEST(a_value_is_shortened_before_it_is_escaped),
        };
        return cmocka_run_group_tests_name("body", tests, NULL, NULL);
}
