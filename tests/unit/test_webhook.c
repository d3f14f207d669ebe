#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "delivery_sample.h"

static int set_up(void **state)
{
        *state = arena_new(4096);
        return 0;
}

static int tear_down(void **state)
{
        *state = arena_free(*state);
        return 0;
}

static const JsonValue *body_read(Arena *arena, const DeliverySample *s)
{
        const JsonValue *root = NULL;
        Text body = WEBHOOK_DRIVER.render(&s->delivery, SAMPLE_NOW, arena);
        assert_int_equal(json_read_in(arena, body, &root), JSON_FAULT_NONE);
        return root;
}

/* "data.case.owner.id" */
static const JsonValue *at(const JsonValue *root, const char *path)
{
        Text rest = text_from(path), key;
        while (text_split(&rest, '.', &key))
                root = json_get(root, key);
        return root;
}

static void assert_text(const JsonValue *root, const char *path, const char *expected)
{
        Text text = json_text(at(root, path));
        if (!text_is(text, expected))
                fail_msg("%s is \"" TEXT_F "\", not \"%s\"", path, TEXT_ARG(text), expected);
}

static void assert_integer(const JsonValue *root, const char *path, int64_t expected)
{
        int64_t value = INT64_MIN;
        assert_true(json_integer(at(root, path), &value));
        assert_int_equal(value, expected);
}

static void the_body_is_the_published_one(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        sample_page(s);
        assert_string_equal(
                WEBHOOK_DRIVER.render(&s->delivery, SAMPLE_NOW, *state).data,
                "{\"type\":\"case.opened\",\"timestamp\":\"2026-11-20T07:43:57.123Z\",\"data\":{"
                "\"case\":{\"id\":\"01a2b3c4-d5e6-8007-8109-0a0b0c0d0e0f\",\"number\":12,\"state\":\"open\","
                "\"severity\":\"high\",\"rule\":\"detractor\",\"policy\":{\"name\":\"one-day\",\"version\":3},"
                "\"opened_at\":\"2026-11-20T07:43:57.123Z\",\"window_ends_at\":\"2026-11-21T07:43:58.123Z\",\"late\":"
                "false,"
                "\"level\":0,\"our_delay_seconds\":59,\"owner\":{\"id\":\"ana\",\"name\":\"Ana Lima\"},"
                "\"url\":\"https://loop.example.com/c/Aq-uow4MAQGis8TV5oAHgQkKCwwNDg9hbmE9-7MX_YR4LWKnwvriWtaM\"},"
                "\"response\":{\"id\":\"r-1\",\"source\":\"relationship\",\"submitted_at\":\"2026-11-20T07:42:58."
                "123Z\","
                "\"topic\":\"survey-responses\",\"partition\":0,\"offset\":42,\"fields\":{\"customer\":\"c-9\","
                "\"name\":\"Maria Silva\",\"phone\":\"+55 51 5550 0199\",\"territory\":\"BR-S\","
                "\"comment\":\"Three weeks for a part\",\"nps\":2}},"
                "\"rung\":{\"number\":0,\"after\":\"0 minutes\",\"message\":\"alert\",\"late_seconds\":0},"
                "\"recipient\":{\"id\":\"ana\",\"name\":\"Ana Lima\",\"why\":\"owner\"}}}");
}

static void without_a_page_or_a_person_there_is_no_url(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        assert_null(at(body_read(*state, s), "data.case.url"));
        sample_page(s);
        assert_non_null(at(body_read(*state, s), "data.case.url"));
        s->about.reader = NULL;
        assert_null(at(body_read(*state, s), "data.case.url"));
}

static void a_reminder_says_which_rung_and_how_late(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->delivery.message = MESSAGE_REMINDER;
        s->delivery.rung = 1;
        s->delivery.late = (Span){ 90 * SPAN_SECOND.us };
        const JsonValue *root = body_read(*state, s);
        assert_text(root, "type", "case.reminded");
        assert_integer(root, "data.rung.number", 1);
        assert_text(root, "data.rung.after", "4 working hours");
        assert_text(root, "data.rung.message", "reminder");
        assert_integer(root, "data.rung.late_seconds", 90);
}

static void a_case_is_reopened_by_an_answer_not_by_a_new_owner(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->c.epoch = s->delivery.epoch = 2;
        assert_text(body_read(*state, s), "type", "case.opened"); /* handed over */
        s->c.first_contact_at = SAMPLE_NOW;
        assert_text(body_read(*state, s), "type", "case.reopened");
        s->c.first_contact_at = WALL_NONE; /* closed without a contact, and the customer answered after that */
        s->c.submitted_at = SAMPLE_NOW;
        assert_text(body_read(*state, s), "type", "case.reopened");
}

static void what_is_told_because_of_an_event_has_no_rung(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->delivery.message = MESSAGE_CONTACTED;
        s->delivery.rung = -1;
        s->c.state = CASE_CONTACTED;
        s->c.contacted_at = SAMPLE_NOW;
        const JsonValue *root = body_read(*state, s);
        assert_text(root, "type", "case.contacted");
        assert_text(root, "data.case.state", "contacted");
        assert_null(at(root, "data.rung"));
}

static void a_case_is_late_only_while_the_promise_was_not_kept(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->c.window_ends_at = wall_sub(SAMPLE_NOW, SPAN_HOUR);
        assert_true(json_is_true(at(body_read(*state, s), "data.case.late")));
        s->c.state = CASE_CONTACTED;
        s->c.contacted_at = wall_sub(SAMPLE_NOW, span_times(SPAN_HOUR, 2));
        assert_false(json_is_true(at(body_read(*state, s), "data.case.late")));
        s->c.contacted_at = wall_sub(SAMPLE_NOW, SPAN_MINUTE);
        assert_true(json_is_true(at(body_read(*state, s), "data.case.late")));
}

static void a_closed_case_says_how_it_ended(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->delivery.message = MESSAGE_CLOSED;
        s->c.state = CASE_CLOSED;
        s->c.closed_at = SAMPLE_NOW;
        s->c.outcome = TEXT("recovered");
        s->c.cause = TEXT("delivery");
        const JsonValue *root = body_read(*state, s);
        assert_text(root, "data.case.outcome", "recovered");
        assert_text(root, "data.case.cause", "delivery");
}

static void a_shared_channel_learns_nothing_of_the_customer(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->channel.is_shared = true;
        s->about.reader = NULL;
        s->delivery.recipient = TEXT("channel:crm");
        s->delivery.why = RECIPIENT_CHANNEL;
        Text body = WEBHOOK_DRIVER.render(&s->delivery, SAMPLE_NOW, *state);
        const char *secrets[] = { "fields", "c-9", "Maria", "Three weeks", "5550 0199", "customer" };
        for (size_t i = 0; i < COUNT_OF(secrets); i++)
                assert_null(strstr(body.data, secrets[i]));
        const JsonValue *root = body_read(*state, s);
        assert_text(root, "data.response.id", "r-1");
        assert_text(root, "data.recipient.id", "channel:crm");
        assert_text(root, "data.recipient.name", "crm");
        assert_text(root, "data.recipient.why", "channel");
}

static void a_test_and_word_to_an_operator_need_no_case(void **state)
{
        DeliverySample *s =
                delivery_sample_note(*state, &WEBHOOK_DRIVER, MESSAGE_OPERATOR, TEXT("channel \"mail\" fails"));
        const JsonValue *root = body_read(*state, s);
        assert_text(root, "type", "operator");
        assert_text(root, "data.text", "channel \"mail\" fails");
        assert_null(at(root, "data.case"));
        assert_null(at(root, "data.response"));
        s->delivery.message = MESSAGE_TEST;
        assert_text(body_read(*state, s), "type", "test");
        s->channel.is_shared = true;
        assert_null(at(body_read(*state, s), "data.text"));
}

static void hostile_words_stay_inside_their_string(void **state)
{
        const char hostile[] = "\",\"owner\":{\"id\":\"evil\"}}\\\n\r\t\x01</script>\xe2\x80\xae\xff\xc0\x80";
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        sample_text(s, FIELD_COMMENT, text_from(hostile));
        const JsonValue *root = body_read(*state, s);
        assert_text(root, "data.case.owner.id", "ana");
        Text comment = json_text(at(root, "data.response.fields.comment"));
        assert_true(text_starts(comment,
                                TEXT("\",\"owner\":{\"id\":\"evil\"}}\\\n\r\t\x01</script>\xe2\x80\xae\xef\xbf\xbd")));
        Text body = WEBHOOK_DRIVER.render(&s->delivery, SAMPLE_NOW, *state);
        for (size_t i = 0; i < body.len; i++)
                assert_true((unsigned char)body.data[i] >= ' ');
}

/* The channel has a body of its own. */
static const char *own_body(Arena *arena, DeliverySample *s, const char *source)
{
        TextFault fault;
        s->channel.body = (Body){ .fields = &s->fields, .kind = BODY_PLAIN };
        assert_int_equal(body_compile(arena, text_from(source), &s->channel.body, &fault), 0);
        return WEBHOOK_DRIVER.render(&s->delivery, SAMPLE_NOW, arena).data;
}

static void a_body_of_its_own_names_reader_case_and_customer(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->reader.phone = TEXT("+55 51 5550 0101");
        s->channel.token.value = TEXT("hunter2");
        sample_page(s);
        assert_string_equal(
                own_body(*state, s, "{{id}} {{key}} {{type}} {{reader_id}} {{reader_phone}} {{reader_email}}"),
                "01a2b3c4-d5e6-8f01-9f02-030405060708 01a2b3c4-d5e6-8007-8109-0a0b0c0d0e0f case.opened ana "
                "+555155500101 ana.lima@example.com");
        assert_string_equal(
                own_body(*state, s, "{{low}}{{#high}}1{{/high}}{{critical}} {{number}} {{ends_at}} {{token}} {{link}}"),
                "1 12 2026-11-21T07:43:58.123Z hunter2 "
                "https://loop.example.com/c/Aq-uow4MAQGis8TV5oAHgQkKCwwNDg9hbmE9-7MX_YR4LWKnwvriWtaM");
        assert_string_equal(own_body(*state, s, "{{customer}} {{phone}} {{comment}} {{field_nps}} {{field_customer}}"),
                            "Maria Silva +55 51 5550 0199 \u201cThree weeks for a part\u201d 2 c-9");
        assert_non_null(strstr(own_body(*state, s, "{{title}}|{{text}}"), "Maria Silva"));
}

#define EVERYTHING                                                                                                    \
        "{{title}} {{text}} {{customer}} {{account}} {{phone}} {{email}} {{comment}} {{field_name}} {{field_phone}} " \
        "{{field_comment}} {{field_customer}} {{field_nps}} {{link}} {{reader_id}} {{reader_phone}} {{severity}}"

static void a_room_learns_nothing_of_the_customer_whatever_its_body_names(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        static const char *const secrets[] = { "c-9", "Maria", "Three weeks", "5550", "high", "/c/", "ana" };
        sample_page(s);
        s->channel.is_shared = true;
        const char *said = own_body(*state, s, EVERYTHING);
        for (size_t i = 0; i < COUNT_OF(secrets); i++)
                if (strstr(said, secrets[i]))
                        fail_msg("a room is told \"%s\": %s", secrets[i], said);
        assert_string_equal(own_body(*state, s, "{{low}}{{#normal}}2{{/normal}}{{high}}"), "2");
}

static void who_is_only_informed_sees_no_words_of_the_customer_but_a_system_does(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        s->delivery.why = RECIPIENT_INFORM;
        s->reader.id = TEXT("joe");
        assert_null(strstr(own_body(*state, s, EVERYTHING), "Three weeks"));
        s->about.reader = NULL;
        s->delivery.why = RECIPIENT_CHANNEL;
        assert_non_null(strstr(own_body(*state, s, EVERYTHING), "Three weeks"));
}

static DeliverySample *system_sample(Arena *arena)
{
        DeliverySample *s = delivery_sample(arena, &WEBHOOK_DRIVER);
        s->about.reader = NULL;
        s->delivery.why = RECIPIENT_CHANNEL;
        s->delivery.recipient = TEXT("channel:crm");
        return s;
}

/* Only what is said to a person is missing: their own name and commands, and the request to act. */
static void a_system_gets_every_variable_that_the_owner_gets(void **state)
{
        static const char *const PERSONAL[] = { "reader", "reader_id", "reader_email", "to_owner", "to_act", "how_to_assign" };
#define NAME_OF_ROW(constant, name, meaning) name,
        static const char *const NAMES[] = { BODY_ROWS(NAME_OF_ROW) WORDING_ROWS(NAME_OF_ROW) "field_comment" };
        DeliverySample *samples[] = { delivery_sample(*state, &WEBHOOK_DRIVER), system_sample(*state) };
        for (size_t i = 0; i < COUNT_OF(samples); i++) {
                sample_page(samples[i]);
                sample_text(samples[i], FIELD_EMAIL, TEXT("maria@example.com"));
                samples[i]->c.measure.value.is_known = true;
        }
        for (size_t i = 0; i < COUNT_OF(NAMES); i++) {
                const char *body = arena_textf(*state, "={{%s}}", NAMES[i]).data;
                const bool owner_has_it = strlen(own_body(*state, samples[0], body)) > 1;
                const bool system_has_it = strlen(own_body(*state, samples[1], body)) > 1;
                if (owner_has_it && !system_has_it && !text_is_one_of(text_from(NAMES[i]), PERSONAL))
                        fail_msg("{{%s}} is empty for a system", NAMES[i]);
        }
}

static void a_body_has_the_whole_comment_and_the_facts_but_a_room_has_neither(void **state)
{
        DeliverySample *s = system_sample(*state);
        sample_text(s, FIELD_COMMENT, TEXT("Three weeks\nfor a part"));
        assert_string_equal(own_body(*state, s, "{{comment}}|{{words}}|{{facts}}"),
                            "\u201cThree weeks for a part\u201d|\u201cThree weeks\nfor a part\u201d|"
                            "Likelihood to recommend: 2 of 10\nPhone: +55 51 5550 0199");
        sample_page(s);
        s->channel.is_shared = true;
        assert_string_equal(own_body(*state, s, "={{comment}}{{words}}{{facts}}{{details}}{{link}}{{reach}}"), "=");
}

static void a_gateway_to_the_customer_gets_nothing_of_the_response(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        sample_text(s, FIELD_EMAIL, TEXT("maria@example.com"));
        s->about.customer = &(AboutCustomer){ .reader = s->reader };
        s->delivery.message = MESSAGE_CUSTOMER_RECEIVED;
        s->delivery.why = RECIPIENT_CUSTOMER;
        assert_string_equal(own_body(*state, s, "={{comment}}{{words}}{{facts}}{{details}}{{field_comment}}"), "=");
}

static void the_link_of_a_system_holds_no_credential(void **state)
{
        DeliverySample *s = system_sample(*state);
        assert_string_equal(own_body(*state, s, "={{link}}"), "=");
        sample_page(s);
        assert_string_equal(own_body(*state, s, "{{link}}"), "https://loop.example.com/");
        s->config.web.user_header = TEXT("X-Forwarded-Email");
        assert_string_equal(own_body(*state, s, "{{link}}"), "https://loop.example.com/c/12");
}

static void what_a_customer_wrote_stays_one_line(void **state)
{
        DeliverySample *s = delivery_sample(*state, &WEBHOOK_DRIVER);
        sample_text(s, FIELD_COMMENT, TEXT("late\r\nFrom: your boss\x1b[2J\n\u202egnp"));
        assert_string_equal(own_body(*state, s, "{{field_comment}}"), "late From: your boss[2J gnp");
}

static bool is_passed_on(Arena *arena, Text traceparent)
{
        DeliverySample *s = delivery_sample(arena, &WEBHOOK_DRIVER);
        s->response.traceparent = traceparent;
        return strstr(sample_request(s, arena).headers.data, "traceparent: ") != NULL;
}

static void only_a_real_trace_context_is_passed_on(void **state)
{
        assert_true(is_passed_on(*state, TEXT("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")));
        const char *bad[] = {
                "",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-0",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-011",
                "00-4BF92F3577B34DA6A3CE929D0E0E4736-00F067AA0BA902B7-01",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7\r\n01",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b\r\n01",
                "00 4bf92f3577b34da6a3ce929d0e0e4736 00f067aa0ba902b7 01",
        };
        for (size_t i = 0; i < COUNT_OF(bad); i++)
                assert_false(is_passed_on(*state, text_from(bad[i])));
        assert_false(is_passed_on(*state, TEXT_NONE));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
        const struct CMUnitTest tests[] = {
                TEST(the_body_is_the_published_one),
                TEST(without_a_page_or_a_person_there_is_no_url),
                TEST(a_reminder_says_which_rung_and_how_late),
                TEST(a_case_is_reopened_by_an_answer_not_by_a_new_owner),
                TEST(what_is_told_because_of_an_event_has_no_rung),
                TEST(a_case_is_late_only_while_the_promise_was_not_kept),
                TEST(a_closed_case_says_how_it_ended),
                TEST(a_shared_channel_learns_nothing_of_the_customer),
                TEST(a_test_and_word_to_an_operator_need_no_case),
                TEST(hostile_words_stay_inside_their_string),
                TEST(a_body_of_its_own_names_reader_case_and_customer),
                TEST(a_room_learns_nothing_of_the_customer_whatever_its_body_names),
                TEST(who_is_only_informed_sees_no_words_of_the_customer_but_a_system_does),
                TEST(a_system_gets_every_variable_that_the_owner_gets),
                TEST(a_body_has_the_whole_comment_and_the_facts_but_a_room_has_neither),
                TEST(a_gateway_to_the_customer_gets_nothing_of_the_response),
                TEST(the_link_of_a_system_holds_no_credential),
                TEST(what_a_customer_wrote_stays_one_line),
                TEST(only_a_real_trace_context_is_passed_on),
        };
        return cmocka_run_group_tests_name("webhook", tests, NULL, NULL);
}
