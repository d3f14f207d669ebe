#include <stdio.h>

#include "survey.h"

/* One field "f" at "v" (or at v, w, x) of the type, and what it is in this answer, in one line. */
static Text written(const Value *value)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        switch (value->type) {
        case VALUE_UNKNOWN:
                buffer_put_literal(&b, "unknown: ");
                buffer_put(&b, text_from(value_why_text(value->why)));
                break;
        case VALUE_NUMBER:
                buffer_putf(&b, "number %.17g", value->number);
                break;
        case VALUE_TEXT:
                buffer_put_literal(&b, "text ");
                buffer_put(&b, value->text);
                break;
        case VALUE_FLAG:
                buffer_put(&b, value->flag ? TEXT("yes") : TEXT("no"));
                break;
        case VALUE_LIST:
                buffer_put_literal(&b, "list ");
                json_open(&w, '[');
                for (size_t i = 0; i < value->list.count; i++)
                        json_put_text(&w, value->list.items[i]);
                json_close(&w, ']');
                break;
        }
        return buffer_text(&b);
}

typedef struct Case {
        const char *json; /* of "v" */
        const char *expected;
} Case;

static void check(Survey *s, const Case *cases, size_t count)
{
        for (size_t i = 0; i < count; i++) {
                Response *r = survey_read(s, arena_textf(arena, "{\"v\":%s}", cases[i].json).data);
                Text found = written(value_of(s, r, "f"));
                if (!text_is(found, cases[i].expected))
                        fail_msg("%s is \"" TEXT_F "\" instead of \"%s\"", cases[i].json, TEXT_ARG(found),
                                 cases[i].expected);
        }
}

static void numbers_are_numbers_and_texts_that_are_numbers(void **state UNUSED)
{
        static const Case cases[] = {
                { "7", "number 7" },
                { "7.5", "number 7.5" },
                { "-7", "number -7" },
                { "7e0", "number 7" },
                { "\"7\"", "number 7" },
                { "\" 7 \"", "number 7" },
                { "\"+7\"", "number 7" },
                { "\"-7.25\"", "number -7.25" },
                { "\"7e2\"", "number 700" },
                { "\"7 \\t\\n\"", "number 7" },
                { "18446744073709551615", "number 1.8446744073709552e+19" },
                { "123456789012345678901234567890", "number 1.2345678901234568e+29" },
                { "\"123456789012345678901234567890\"", "number 1.2345678901234568e+29" },
                { "1e999", "unknown: a number that is too large" },
                { "-1e999", "unknown: a number that is too large" },
                { "\"1e999\"", "unknown: a number that is too large" },
                { "\"-1.5E999\"", "unknown: a number that is too large" },
                { "\"e9\"", "unknown: not a number" },
                { "\"7,5\"", "number 7.5" },
                { "\"7 of 10\"", "unknown: not a number" },
                { "\"NaN\"", "unknown: empty" },
                { "\"Infinity\"", "unknown: not a number" },
                { "\"inf\"", "unknown: not a number" },
                { "\"0x7\"", "unknown: not a number" },
                { "\"1_000\"", "unknown: not a number" },
                { "\"7\\u0000\"", "unknown: not a number" },
                { "\"７\"", "number 7" },
                { "true", "unknown: not a number" },
                { "[7]", "number 7" },
                { "[7,8]", "unknown: not a number" },
                { "\"1,200\"", "unknown: an ambiguous number (decimal or thousands separator?)" },
                { "{\"v\":7}", "unknown: not a number" },
                { "null", "unknown: empty" },
                { "\"\"", "unknown: empty" },
                { "\"  \"", "unknown: empty" },
                { "[]", "unknown: empty" },
        };
        Survey *s = survey_empty();
        (void)survey_place(s, "f", FIELD_TYPE_NUMBER, "v");
        check(s, cases, COUNT_OF(cases));
}

static void a_number_off_its_scale_is_unknown(void **state UNUSED)
{
        static const Case cases[] = {
                { "0", "number 0" },
                { "-0.0", "number -0" },
                { "10", "number 10" },
                { "\"10\"", "number 10" },
                { "9.99", "number 9.9900000000000002" },
                { "11", "unknown: outside its scale" },
                { "-1", "unknown: outside its scale" },
                { "10.0000001", "unknown: outside its scale" },
                { "99", "unknown: outside its scale" }, /* how some tools write "not answered" */
                { "9007199254740993", "unknown: outside its scale" },
                { "18446744073709551615", "unknown: outside its scale" },
                { "1e999", "unknown: a number that is too large" },
        };
        Survey *s = survey_empty();
        (void)survey_scale(s, "f", "v", 0, 10);
        check(s, cases, COUNT_OF(cases));
}

static void labels_stand_for_their_numbers(void **state UNUSED)
{
        static const Label labels[] = {
                { TEXT("Very satisfied"), 5 }, { TEXT("Größte Mühe"), 1 }, { TEXT("3"), 4 }, { TEXT("Off"), 9 }
        };
        static const Case cases[] = {
                { "\"Very satisfied\"", "number 5" },
                { "\" VERY SATISFIED \"", "number 5" },
                { "\"GRÖSSTE MÜHE\"", "number 1" },
                { "\"3\"", "number 4" }, /* a label first */
                { "3", "number 3" },     /* but not for a number */
                { "\"2\"", "number 2" },
                { "\"Off\"", "unknown: outside its scale" },
                { "\"Very satisfie\"", "unknown: not one of its labels" },
                { "\"Very satisfied!\"", "unknown: not one of its labels" },
                { "true", "unknown: not a number" },
        };
        Survey *s = survey_empty();
        FieldPlace *place = survey_scale(s, "f", "v", 1, 5);
        place->labels = labels;
        place->label_count = COUNT_OF(labels);
        check(s, cases, COUNT_OF(cases));
}

static void flags_are_what_people_and_programs_write_for_yes_and_no(void **state UNUSED)
{
        static const Case cases[] = {
                { "true", "yes" },
                { "false", "no" },
                { "1", "yes" },
                { "0", "no" },
                { "1.0", "yes" },
                { "\"true\"", "yes" },
                { "\"FALSE\"", "no" },
                { "\"Yes\"", "yes" },
                { "\" no \"", "no" },
                { "\"1\"", "yes" },
                { "\"0\"", "no" },
                { "2", "unknown: neither yes nor no" },
                { "-1", "unknown: neither yes nor no" },
                { "\"y\"", "yes" },
                { "\"maybe\"", "unknown: neither yes nor no" },
                { "\"yes please\"", "yes" },
                { "\"falsefalse\"", "unknown: neither yes nor no" },
                { "\"no\\u0000\"", "unknown: neither yes nor no" },
                { "[true]", "yes" },
                { "1e999", "unknown: neither yes nor no" },
                { "null", "unknown: empty" },
                { "\"\"", "unknown: empty" },
        };
        Survey *s = survey_empty();
        (void)survey_place(s, "f", FIELD_TYPE_FLAG, "v");
        check(s, cases, COUNT_OF(cases));
}

static void texts_are_trimmed_and_ids_keep_every_digit(void **state UNUSED)
{
        static const Case cases[] = {
                { "\" as it is \"", "text as it is" },
                { "\"a  b\"", "text a  b" },
                { "\"tab\\t\"", "text tab" },
                { "7", "text 7" },
                { "9007199254740993", "text 9007199254740993" },
                { "-9223372036854775808", "text -9223372036854775808" },
                { "18446744073709551615", "text 18446744073709551615" },
                { "123456789012345678901234567890", "text 123456789012345678901234567890" },
                { "1e999", "text 1e999" },
                { "1.5", "text 1.5" },
                { "1e3", "text 1000" },
                { "0.1", "text 0.1" },
                { "true", "text true" },
                { "false", "text false" },
                { "[\"only one\"]", "text only one" },
                { "[7]", "text 7" },
                { "[\" \"]", "unknown: empty" },
                { "[\"one\",\"two\"]", "unknown: not a string" },
                { "[[\"one\"]]", "unknown: not a string" },
                { "[null]", "unknown: empty" },
                { "{\"text\":\"x\"}", "unknown: not a string" },
                { "[]", "unknown: empty" },
                { "null", "unknown: empty" },
                { "\"\"", "unknown: empty" },
                { "\" \\r\\n\\t \"", "unknown: empty" },
        };
        Survey *s = survey_empty();
        (void)survey_place(s, "f", FIELD_TYPE_TEXT, "v");
        check(s, cases, COUNT_OF(cases));

        Response *r = survey_read(s, "{\"v\":\"a\\u0000b\"}");
        assert_true(text_equal(response_text(r, field_of(s, "f")), TEXT("a\0b")));
}

static void lists_are_texts_or_one_text(void **state UNUSED)
{
        static const Case cases[] = {
                { "[\"a\",\" b \",3,true,1.5]", "list [\"a\",\"b\",\"3\",\"true\",\"1.5\"]" },
                { "[\"a\",\"\",null,\"  \"]", "list [\"a\"]" },
                { "\"ana, ben\"", "list [\"ana, ben\"]" },
                { "9007199254740993", "list [\"9007199254740993\"]" },
                { "[]", "list []" }, /* none of these: an answer */
                { "[null]", "list []" },
                { "[\"a\",[\"b\"]]", "unknown: not a list of strings" },
                { "[{\"a\":1}]", "unknown: not a list of strings" },
                { "{\"a\":1}", "unknown: not a list of strings" },
                { "null", "unknown: empty" },
                { "\"\"", "unknown: empty" },
        };
        Survey *s = survey_empty();
        (void)survey_place(s, "f", FIELD_TYPE_LIST, "v");
        check(s, cases, COUNT_OF(cases));

        Buffer b = buffer_in(arena);
        buffer_put_literal(&b, "{\"v\":[0");
        for (int i = 1; i < LIST_ITEMS_MAX; i++)
                buffer_put_literal(&b, ",1");
        size_t len = b.len;
        buffer_put_literal(&b, "]}");
        assert_int_equal(value_of(s, survey_read(s, buffer_text(&b).data), "f")->list.count, LIST_ITEMS_MAX);
        b.len = len;
        buffer_put_literal(&b, ",1]}");
        assert_text(written(value_of(s, survey_read(s, buffer_text(&b).data), "f")),
                    "unknown: a list of more than 1000 items");
}

static void of_several_paths_the_first_that_says_something_counts(void **state UNUSED)
{
        static const struct {
                const char *json, *expected;
        } cases[] = {
                { "{\"v\":\"one\",\"w\":\"two\"}", "text one" },
                { "{\"w\":\"two\",\"x\":\"three\"}", "text two" },
                { "{\"v\":null,\"w\":\"  \",\"x\":\"three\"}", "text three" },
                { "{\"v\":[],\"x\":\"three\"}", "text three" },
                { "{\"v\":{},\"w\":\"two\"}", "text two" },
                { "{\"v\":{\"a\":1},\"w\":\"two\"}", "unknown: not a string" },
                { "{\"v\":null,\"w\":\"\"}", "unknown: empty" },
                { "{\"w\":null}", "unknown: empty" },
                { "{}", "unknown: missing from the record" },
        };
        Survey *s = survey_empty();
        (void)survey_place(s, "f", FIELD_TYPE_TEXT, "v|w|x");
        for (size_t i = 0; i < COUNT_OF(cases); i++)
                assert_text(written(value_of(s, survey_read(s, cases[i].json), "f")), cases[i].expected);
        Response *r = survey_read(s, "{}");
        assert_text(written(value_of(s, r, "nps")), "unknown: not mapped in its source");
}

static void fields_are_read_when_they_are_asked_for(void **state UNUSED)
{
        Survey *s = survey_example();
        Response *r = survey_read(s, "{\"response_id\":\"r-1\",\"answers\":{\"nps\":2}}");
        assert_int_equal(r->read, 0);
        const Value *nps = value_of(s, r, "nps");
        assert_int_equal(r->read, UINT64_C(1) << FIELD_NPS);
        assert_ptr_equal(value_of(s, r, "nps"), nps);
        assert_true(nps->number == 2);
}

/* Reading writes nothing where no value is yet: clearing them would cost more than the rest. */
static void values_that_nobody_asked_for_are_left_alone(void **state UNUSED)
{
        Survey *s = survey_example();
        Place place = place_of_record();
        Response r;
        memset(&r, 0xa5, sizeof(r));
        assert_null(response_read(&s->source, &s->fields, json_of("{\"response_id\":1}"), &place, arena, &r));
        for (size_t i = 0; i < sizeof(r.values); i++)
                assert_int_equal(((const unsigned char *)r.values)[i], 0xa5);
}

static void an_answer_has_an_id_or_is_no_answer(void **state UNUSED)
{
        static const struct {
                const char *json, *id; /* NULL: none */
        } cases[] = {
                { "{\"response_id\":\" r-1 \"}", "r-1" },
                { "{\"response_id\":9007199254740993}", "9007199254740993" },
                { "{\"response_id\":123456789012345678901234567890}", "123456789012345678901234567890" },
                { "{\"response_id\":0}", "0" },
                { "{\"response_id\":\"\"}", NULL },
                { "{\"response_id\":null}", NULL },
                { "{\"response_id\":true}", NULL },
                { "{\"response_id\":[\"r-1\"]}", NULL },
                { "{\"response_id\":{}}", NULL },
                { "{}", NULL },
        };
        Survey *s = survey_example();
        Place place = place_of_record();
        Response r;
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                const char *reason = response_read(&s->source, &s->fields, json_of(cases[i].json), &place, arena, &r);
                if (cases[i].id)
                        assert_text(r.id, cases[i].id);
                else
                        assert_string_equal(reason, "no id");
        }
        assert_string_equal(response_read(&s->source, &s->fields, json_of("[]"), &place, arena, &r),
                            "not a JSON object");
        assert_string_equal(response_read(&s->source, &s->fields, json_of("\"r-1\""), &place, arena, &r),
                            "not a JSON object");

        char id[RESPONSE_ID_BYTES_MAX + 2];
        memset(id, 'i', sizeof(id));
        id[RESPONSE_ID_BYTES_MAX + 1] = '\0';
        Text json = arena_textf(arena, "{\"response_id\":\"%s\"}", id);
        assert_string_equal(response_read(&s->source, &s->fields, json_of(json.data), &place, arena, &r),
                            "id longer than 512 bytes");
        json = arena_textf(arena, "{\"response_id\":\"%s\"}", id + 1);
        assert_null(response_read(&s->source, &s->fields, json_of(json.data), &place, arena, &r));
}

static void without_a_place_for_it_the_id_is_where_the_answer_stood(void **state UNUSED)
{
        Survey *s = survey_empty();
        assert_text(survey_read(s, "{\"response_id\":1}")->id, "survey-responses/3/42");
}

static void the_time_is_the_answers_own_or_the_records(void **state UNUSED)
{
        static const struct {
                const char *json;
                int64_t seconds; /* after the record's */
                SubmittedNote note;
        } cases[] = {
                { "{\"response_id\":1,\"submitted_at\":\"2026-11-20T07:00:00Z\"}", -3600, SUBMITTED_GIVEN },
                { "{\"response_id\":1,\"submitted_at\":\"2026-11-20T08:05:00Z\"}", 300, SUBMITTED_GIVEN },
                { "{\"response_id\":1,\"submitted_at\":\"2026-11-20T08:05:00.001Z\"}", 0, SUBMITTED_IN_FUTURE },
                { "{\"response_id\":1,\"submitted_at\":\"2199-11-20T08:05:00.001Z\"}", 0, SUBMITTED_IN_FUTURE },
                { "{\"response_id\":1,\"submitted_at\":\"yesterday\"}", 0, SUBMITTED_UNREADABLE },
                { "{\"response_id\":1,\"submitted_at\":17}", 0, SUBMITTED_UNREADABLE },
                { "{\"response_id\":1,\"submitted_at\":[]}", 0, SUBMITTED_MISSING },
                { "{\"response_id\":1,\"submitted_at\":{\"day\":1}}", 0, SUBMITTED_UNREADABLE },
                { "{\"response_id\":1,\"submitted_at\":null}", 0, SUBMITTED_MISSING },
                { "{\"response_id\":1,\"submitted_at\":\" \"}", 0, SUBMITTED_MISSING },
                { "{\"response_id\":1}", 0, SUBMITTED_MISSING },
        };
        Survey *s = survey_example();
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Response *r = survey_read(s, cases[i].json);
                assert_int_equal(r->submitted_note, cases[i].note);
                assert_int_equal(r->submitted.us, RECORD_TIME.us + cases[i].seconds * 1000000);
        }
        s = survey_empty();
        assert_int_equal(survey_read(s, "{}")->submitted_note, SUBMITTED_MISSING);
}

static Survey *survey_of_people(void)
{
        Survey *s = survey_empty();
        FieldPlace *customer = survey_place(s, "customer", FIELD_TYPE_TEXT, "customer|second");
        static const Text walk_in = { "K-9999", 6 };
        customer->placeholders = &walk_in;
        customer->placeholder_count = 1;
        survey_place(s, "id", FIELD_TYPE_TEXT, "id");
        survey_place(s, "name", FIELD_TYPE_TEXT, "name");
        survey_place(s, "phone", FIELD_TYPE_TEXT, "phone");
        survey_place(s, "email", FIELD_TYPE_TEXT, "email|other_email");
        survey_place(s, "comment", FIELD_TYPE_TEXT, "reason|comment");
        return s;
}

static Text customer_with(const char *customer, const char *more)
{
        Text json = arena_textf(arena, "{\"id\":\"r1\",\"customer\":%s%s}", customer, more);
        return response_text(survey_read(survey_of_people(), json.data), FIELD_CUSTOMER);
}

static void a_placeholder_is_no_customer(void **state UNUSED)
{
        Text rest = TEXT("N/A|null|None|UNKNOWN|-| n/a |00000000-0000-0000-0000-000000000000|0|000000|-1|0.0|???|"
                         "Guest|GUEST_USER|anonymousUser|(not set)|#N/A|—|xxxxx|{{customer_id}}|{{ field1 }}|"
                         "${e://Field/id}|%%id%%|[object Object]|<id>|%7B%7Bid%7D%7D|No-Reply@shop.example|K-9999"),
             word;
        while (text_split(&rest, '|', &word)) {
                const char *id = arena_textf(arena, "\"" TEXT_F "\"", TEXT_ARG(word)).data;
                if (customer_with(id, "").data || customer_with(id, ",\"name\":\"N/A\",\"phone\":\"000-0000\"").data)
                        fail_msg("%s is a customer", id);
                assert_text(customer_with(id, ",\"second\":\"C-1\""), "C-1");
                assert_text(customer_with(id, ",\"email\":\"null\",\"other_email\":\"li@example.com\""),
                            "li@example.com");
        }
        assert_text(customer_with("0", ",\"second\":7"), "7");
        assert_text(customer_with("[\"null\"]", ",\"second\":[\"C-1\"]"), "C-1");
}

static void real_ids_are_no_placeholders(void **state UNUSED)
{
        Text rest = TEXT("Nullinger|1|007|10|c0|A00|x|guest-17|test|nan@example.com|<li@example.com>|王伟|"
                         "{3F2504E0-4F89-11D3-9A0C-0305E82C3301}|$anna|K-99990"),
             word;
        while (text_split(&rest, '|', &word))
                assert_text(customer_with(arena_textf(arena, "\"" TEXT_F "\"", TEXT_ARG(word)).data, ""),
                            arena_text(arena, word).data);
}

static void a_person_behind_a_placeholder_gets_an_id_of_their_own(void **state UNUSED)
{
        assert_text(customer_with("\"guest\"", ",\"name\":\"Li Wei\",\"email\":\"noreply@shop.example\""), "guest/r1");
        assert_text(customer_with("0", ",\"phone\":\"+44 20 7946 0000\""), "0/r1");
        assert_null(customer_with("null", ",\"name\":\"Li Wei\"").data);
}

static void placeholders_hide_no_comment_and_merge_no_responses(void **state UNUSED)
{
        Survey *s = survey_of_people();
        Response *r = survey_read(s, "{\"id\":\"undefined\",\"reason\":\"N/A\",\"comment\":\"Late\",\"name\":\"Null\"}");
        assert_text(response_text(r, FIELD_COMMENT), "Late");
        assert_text(response_text(r, FIELD_NAME), "Null");
        assert_text(r->id, place_text(&r->place, arena).data);
        assert_false(response_has(survey_read(s, "{\"id\":0,\"reason\":\"None\"}"), FIELD_COMMENT));
        assert_text(response_text(survey_read(s, "{\"id\":0,\"reason\":\"**Bad**\",\"comment\":\"Late\"}"), FIELD_COMMENT), "**Bad**");
}

static void where_nobody_knows_the_time_it_is_that_of_the_arrival(void **state UNUSED)
{
        static const struct {
                const char *json;
                SubmittedNote note;
        } cases[] = {
                { "{\"response_id\":1,\"submitted_at\":\"2026-11-20T07:00:00Z\"}", SUBMITTED_GIVEN },
                { "{\"response_id\":1,\"submitted_at\":\"58930-11-20T07:00:00Z\"}", SUBMITTED_UNDATED },
                { "{\"response_id\":1,\"submitted_at\":\"2199-11-20T07:00:00Z\"}", SUBMITTED_UNDATED },
                { "{\"response_id\":1}", SUBMITTED_UNDATED },
        };
        Survey *s = survey_example();
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Response *r = survey_read(s, cases[i].json);
                r->place.is_undated = true;
                response_date(r);
                assert_int_equal(r->submitted_note, cases[i].note);
                assert_int_equal(r->submitted.us, RECORD_TIME.us - (i == 0 ? SPAN_HOUR.us : 0));
        }
}

static const char *const WHOLE =
        "{\"response_id\":\"r-1\",\"submitted_at\":\"2026-11-20T07:00:00Z\",\"customer\":{\"id\":9007199254740993,"
        "\"segment\":\"gold\"},\"account\":{\"annual_value\":\"250000.5\",\"team\":[\"ben\",\"joe\"],\"territory\":"
        "\"BR-S\"},"
        "\"answers\":{\"nps\":2,\"csat\":9,\"contact_me\":\"yes\",\"reason\":\"  \",\"comment\":\" Sch\\u00f6n "
        "\\\"laut\\\"\\u0000 \"}}";
static const char *const WHOLE_FIELDS =
        "{\"id\":\"r-1\",\"submitted\":\"2026-11-20T07:00:00Z\",\"customer\":\"9007199254740993\",\"territory\":\"BR-"
        "S\","
        "\"comment\":\"Schön "
        "\\\"laut\\\"\\u0000\",\"nps\":2,\"contact_me\":true,\"segment\":\"gold\",\"value\":250000.5,"
        "\"account_team\":[\"ben\",\"joe\"]}";

static Text fields_of(Response *r)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        response_write_fields(r, &w);
        return buffer_text(&b);
}

static void what_is_known_is_written_and_read_back(void **state UNUSED)
{
        Survey *s = survey_example();
        Text fields = fields_of(survey_read(s, WHOLE));
        assert_text(fields, WHOLE_FIELDS);
        Response back;
        memset(&back, 0xa5, sizeof(back));
        response_read_fields(json_of(fields.data), &s->fields, arena, &back);
        assert_text(fields_of(&back), WHOLE_FIELDS);
        assert_text(written(value_of(s, &back, "csat")), "unknown: missing from the record");
        assert_text(written(value_of(s, &back, "account_team")), "list [\"ben\",\"joe\"]");
        size_t count;
        assert_text(response_folded(&back, FIELD_TERRITORY, &count)[0], "br-s");
}

static size_t stored_item_count(Survey *s, Response *r)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        response_store_fields(r, &w);
        Response back;
        response_read_fields(json_of(buffer_text(&b).data), &s->fields, arena, &back);
        size_t count;
        (void)value_items(value_of(s, &back, "account_team"), arena, &count);
        return count;
}

static void a_stored_array_is_not_split_and_a_stored_string_is(void **state UNUSED)
{
        Survey *s = survey_example();
        Response *r = survey_read(s, "{\"response_id\":\"r\",\"account\":{\"team\":[\"ben, joe\"]}}");
        assert_int_equal(stored_item_count(s, r), 1);
        assert_text(fields_of(r), "{\"id\":\"r\",\"account_team\":[\"ben, joe\"]}");
        r = survey_read(s, "{\"response_id\":\"r\",\"account\":{\"team\":\"ben, joe\"}}");
        assert_int_equal(stored_item_count(s, r), 3);
        assert_text(fields_of(r), "{\"id\":\"r\",\"account_team\":[\"ben, joe\"]}");
}

/* A reload may have given a field another type, or taken it away. */
static void stored_fields_follow_the_table_of_today(void **state UNUSED)
{
        Survey *s = survey_empty();
        s->fields.fields[FIELD_CUSTOMER].type = FIELD_TYPE_NUMBER;
        s->fields.fields[FIELD_NPS].type = FIELD_TYPE_TEXT;
        Response back;
        response_read_fields(json_of(WHOLE_FIELDS), &s->fields, arena, &back);
        assert_text(written(response_value(&back, FIELD_CUSTOMER)), "number 9007199254740992");
        assert_text(written(response_value(&back, FIELD_NPS)), "text 2");
        response_read_fields(json_of("{\"nps\":null,\"comment\":{\"x\":1}}"), &s->fields, arena, &back);
        assert_text(written(response_value(&back, FIELD_NPS)), "unknown: empty");
        assert_text(written(response_value(&back, FIELD_COMMENT)), "unknown: not a string");
        response_read_fields(NULL, &s->fields, arena, &back);
        assert_text(written(response_value(&back, FIELD_COMMENT)), "unknown: missing from the record");
}

static void what_is_kept_needs_the_message_no_more(void **state UNUSED)
{
        Survey *s = survey_example();
        Arena *message = arena_new(4096), *kept = arena_new(4096);
        char json[1024];
        (void)snprintf(json, sizeof(json), "%s", WHOLE);
        const JsonValue *root = NULL;
        char topic[] = "survey-responses";
        Place place = { .topic = text_from(topic), .partition = 1, .offset = 2, .record_time = RECORD_TIME };
        Response r;
        assert_int_equal(json_read_in(message, text_from(json), &root), JSON_FAULT_NONE);
        assert_null(response_read(&s->source, &s->fields, root, &place, message, &r));
        r.traceparent = arena_text(message, TEXT("00-trace-01"));
        size_t count;
        (void)response_folded(&r, FIELD_COMMENT, &count);
        response_keep(&r, kept);
        memset(json, 'x', sizeof(json));
        memset(topic, 'x', sizeof(topic) - 1);
        arena_free(message);

        assert_text(fields_of(&r), WHOLE_FIELDS);
        assert_text(r.id, "r-1");
        assert_text(r.place.topic, "survey-responses");
        assert_text(r.traceparent, "00-trace-01");
        assert_true(text_equal(response_folded(&r, FIELD_COMMENT, &count)[0], TEXT("schön \"laut\"\0")));
        assert_text(written(value_of(s, &r, "csat")), "unknown: outside its scale");
        assert_text(written(response_value(&r, FIELD_CES)), "unknown: not mapped in its source");
        assert_int_equal(r.submitted_note, SUBMITTED_GIVEN);
        WallTime submitted = r.submitted;
        response_keep(&r, kept); /* once more does no harm */
        assert_true(r.submitted_note == SUBMITTED_GIVEN && r.submitted.us == submitted.us);
        assert_text(fields_of(&r), WHOLE_FIELDS);
        arena_free(kept);
}

static void a_text_is_folded_once(void **state UNUSED)
{
        Survey *s = survey_example();
        Response *r = survey_read(s, WHOLE);
        size_t count = 9;
        const Text *folded = response_folded(r, FIELD_COMMENT, &count);
        assert_int_equal(count, 1);
        const Text *team = response_folded(r, field_of(s, "account_team"), &count);
        assert_int_equal(count, 2);
        assert_text(team[1], "joe");
        assert_ptr_equal(response_folded(r, FIELD_COMMENT, &count), folded);
        assert_null(response_folded(r, FIELD_NPS, &count));
        assert_int_equal(count, 0);
        assert_null(response_folded(r, FIELD_CES, &count));
}

static void every_reason_and_note_has_its_words(void **state UNUSED)
{
        for (ValueWhy why = 0; why < WHY_MAX; why++)
                assert_true(strlen(value_why_text(why)) > 0);
        for (SubmittedNote note = 0; note < SUBMITTED_NOTE_MAX; note++)
                assert_true(strlen(submitted_note_text(note)) > 0);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(numbers_are_numbers_and_texts_that_are_numbers),
                cmocka_unit_test(a_number_off_its_scale_is_unknown),
                cmocka_unit_test(labels_stand_for_their_numbers),
                cmocka_unit_test(flags_are_what_people_and_programs_write_for_yes_and_no),
                cmocka_unit_test(texts_are_trimmed_and_ids_keep_every_digit),
                cmocka_unit_test(lists_are_texts_or_one_text),
                cmocka_unit_test(of_several_paths_the_first_that_says_something_counts),
                cmocka_unit_test(fields_are_read_when_they_are_asked_for),
                cmocka_unit_test(values_that_nobody_asked_for_are_left_alone),
                cmocka_unit_test(an_answer_has_an_id_or_is_no_answer),
                cmocka_unit_test(without_a_place_for_it_the_id_is_where_the_answer_stood),
                cmocka_unit_test(the_time_is_the_answers_own_or_the_records),
                cmocka_unit_test(a_placeholder_is_no_customer),
                cmocka_unit_test(real_ids_are_no_placeholders),
                cmocka_unit_test(a_person_behind_a_placeholder_gets_an_id_of_their_own),
                cmocka_unit_test(placeholders_hide_no_comment_and_merge_no_responses),
                cmocka_unit_test(where_nobody_knows_the_time_it_is_that_of_the_arrival),
                cmocka_unit_test(what_is_known_is_written_and_read_back),
                cmocka_unit_test(a_stored_array_is_not_split_and_a_stored_string_is),
                cmocka_unit_test(stored_fields_follow_the_table_of_today),
                cmocka_unit_test(what_is_kept_needs_the_message_no_more),
                cmocka_unit_test(a_text_is_folded_once),
                cmocka_unit_test(every_reason_and_note_has_its_words),
        };
        return cmocka_run_group_tests_name("response", tests, make_arena, free_arena);
}
