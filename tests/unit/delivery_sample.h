/* delivery_sample.h - a case, its answer and a delivery about them, for the tests of daemon/notify/deliver/. Change what a test is
 * about after delivery_sample(). Everything lives in the arena. */
#pragma once

#include "channels/drivers.h"
#include "deliver/about.h"
#include "deliver/transport.h"
#include "values/calendar.h"

#define FOR_EACH_DRIVER(type) for (const ChannelDriver *const *at_ = CHANNEL_DRIVERS, *type; (type = *at_); at_++)

typedef struct DeliverySample {
        Config config;
        Channel channel;
        Source source;
        FieldTable fields;
        Response response;
        Policy policy;
        Rung ladder[2];
        Case c;
        Person reader;
        About about;
        Delivery delivery;
} DeliverySample;

#define SAMPLE_NOW ((WallTime){ INT64_C(1795160638123000) }) /* 2026-11-20 07:43:58.123 UTC, a Friday */

static inline void sample_field(DeliverySample *s, FieldId field, Value value)
{
        s->response.values[field] = value;
}

static inline void sample_text(DeliverySample *s, FieldId field, Text text)
{
        sample_field(s, field, (Value){ .type = VALUE_TEXT, .text = text });
}

static inline void sample_answer(DeliverySample *s, Arena *arena)
{
        s->source = (Source){ .name = TEXT("relationship"), .topic = TEXT("survey-responses") };
        s->fields = field_table_known();
        s->response = (Response){
                .source = &s->source,
                .fields = &s->fields,
                .place = { TEXT("survey-responses"), 0, 42, wall_sub(SAMPLE_NOW, SPAN_MINUTE), 0, false },
                .id = TEXT("r-1"),
                .submitted = wall_sub(SAMPLE_NOW, SPAN_MINUTE),
                .arena = arena,
                .read = UINT64_MAX,
        };
        sample_field(s, FIELD_NPS, (Value){ .type = VALUE_NUMBER, .number = 2 });
        sample_text(s, FIELD_COMMENT, TEXT("Three weeks for a part"));
        sample_text(s, FIELD_CUSTOMER, TEXT("c-9"));
        sample_text(s, FIELD_NAME, TEXT("Maria Silva"));
        sample_text(s, FIELD_TERRITORY, TEXT("BR-S"));
        sample_text(s, FIELD_PHONE, TEXT("+55 51 5550 0199"));
}

static inline void sample_case(DeliverySample *s)
{
        s->ladder[0] = (Rung){ .message = MESSAGE_ALERT };
        s->ladder[1] = (Rung){ .after = { .kind = DELAY_WORKING_TIME, .span = { 4 * 3600 * INT64_C(1000000) } },
                               .message = MESSAGE_REMINDER };
        s->policy = (Policy){ .name = TEXT("one-day"), .version = 3, .ladder = s->ladder, .rung_count = 2 };
        s->c = (Case){
                .number = 12,
                .id = { { 0x01, 0xa2, 0xb3, 0xc4, 0xd5, 0xe6, 0x80, 7, 0x81, 9, 10, 11, 12, 13, 14, 15 } },
                .state = CASE_OPEN,
                .severity = SEVERITY_HIGH,
                .epoch = 1,
                .source = TEXT("relationship"),
                .customer = TEXT("c-9"),
                .territory = TEXT("BR-S"),
                .rule = TEXT("detractor"),
                .policy_name = TEXT("one-day"),
                .policy_version = 3,
                .owner = TEXT("ana"),
                .submitted_at = wall_sub(SAMPLE_NOW, SPAN_MINUTE),
                .opened_at = wall_sub(SAMPLE_NOW, SPAN_SECOND),
                .window_ends_at = wall_add(SAMPLE_NOW, SPAN_DAY),
        };
}

/* An alert to the owner about an open case. */
static inline DeliverySample *delivery_sample(Arena *arena, const ChannelDriver *type)
{
        DeliverySample *s = arena_new_of(arena, DeliverySample);
        sample_answer(s, arena);
        sample_case(s);
        s->channel = (Channel){
                .name = TEXT("crm"),
                .driver = type,
                .is_smtp = type->is_mail,
                .from_name = TEXT("Customer follow-up"),
                .from_address = TEXT("loop@example.com"),
                .timeout = { 15 * INT64_C(1000000) },
        };
        s->reader = (Person){
                .id = TEXT("ana"), .name = TEXT("Ana Lima"), .email = TEXT("ana.lima@example.com"), .zone = &ZONE_UTC
        };
        s->about = (About){
                .config = &s->config,
                .channel = &s->channel,
                .reader = &s->reader,
                .c = &s->c,
                .response = &s->response,
                .policy = &s->policy,
                .owner_name = TEXT("Ana Lima"),
                .manager_name = TEXT("Joe Marsh"),
        };
        s->delivery = (Delivery){
                .id = { { 0x01, 0xa2, 0xb3, 0xc4, 0xd5, 0xe6, 0x8f, 1, 0x9f, 2, 3, 4, 5, 6, 7, 8 } },
                .about = &s->about,
                .channel = s->channel.name,
                .recipient = TEXT("ana"),
                .why = RECIPIENT_OWNER,
                .message = MESSAGE_ALERT,
                .epoch = 1,
                .due_at = wall_sub(SAMPLE_NOW, SPAN_SECOND),
        };
        return s;
}

static inline Exchange sample_request(const DeliverySample *s, Arena *arena)
{
        Exchange x = { .arena = arena, .now = SAMPLE_NOW, .body = s->channel.driver->render(&s->delivery, SAMPLE_NOW, arena) };
        s->channel.driver->request(&s->delivery, &x);
        return x;
}

/* There is a page where people answer. */
static inline void sample_page(DeliverySample *s)
{
        s->config.web = (WebAccess){ .url = TEXT("https://loop.example.com"),
                                     .key = { SECRET_FILE, TEXT("k"), TEXT("a key of thirty-two characters..") } };
        s->delivery.sequence = 1;
}

/* Without a case: `notify test`, or word to an operator. */
static inline DeliverySample *delivery_sample_note(Arena *arena, const ChannelDriver *type, Message message, Text note)
{
        DeliverySample *s = delivery_sample(arena, type);
        s->delivery.message = message;
        s->delivery.note = note;
        s->about.c = NULL;
        s->about.response = NULL;
        s->about.policy = NULL;
        s->delivery.rung = -1;
        return s;
}
