#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../../daemon/web/api_token.h"
#include "desk/words.h"
#include "web/web.h"

static Arena *arena;

static int setup(void **state)
{
        (void)state;
        arena = arena_new(4096);
        return 0;
}

static int teardown(void **state)
{
        (void)state;
        arena = arena_free(arena);
        return 0;
}

/* The words with "|" between them, or why there are none. */
static const char *said(const AskWords *w, bool is_good)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < w->count && is_good; i++)
                buffer_putf(&b, "%s" TEXT_F, i > 0 ? "|" : "", TEXT_ARG(w->words[i]));
        return is_good ? buffer_text(&b).data : arena_text(arena, w->fault).data;
}

static const char *act(const char *json)
{
        const JsonValue *body;
        AskWords w = { .arena = arena };
        assert_int_equal(json_read_in(arena, text_from(json), &body), JSON_FAULT_NONE);
        return said(&w, words_of_act(&w, 12, body));
}

static const char *query(VerbId verb, const char *text)
{
        AskWords w = { .arena = arena };
        bool is_good = true;
        Text key, value, rest = text_from(text);
        while (is_good && rest.len > 0 && web_pair(arena, &rest, &key, &value))
                is_good = words_of_pair(&w, &VERBS[verb], key, value);
        return said(&w, is_good);
}

static void an_act_is_the_verb_with_the_options_of_its_usage(void **state)
{
        (void)state;
        assert_string_equal(act("{\"case\":12,\"act\":\"contact\",\"by\":\"ana\",\"note\":\"--by x\",\"at\":null}"),
                            "contact|12|--by|ana|--note|--by x");
        assert_string_equal(act("{\"act\":\"close\",\"outcome\":\"partly\",\"amount\":12.5,\"may_quote\":true}"),
                            "close|12|--outcome|partly|--amount|12.5|--may-quote");
        assert_string_equal(act("{\"act\":\"close\",\"may_quote\":false}"), "close|12");
}

static void what_is_no_act_is_refused_with_the_reason(void **state)
{
        (void)state;
        assert_non_null(strstr(act("{\"act\":\"reload\"}"), "act is one of contact, attempt, plan"));
        assert_non_null(strstr(act("{}"), "act is one of"));
        assert_non_null(strstr(act("[]"), "an act is an object"));
        assert_string_equal(act("{\"act\":\"claim\",\"result\":\"spoke\"}"), "claim has no field \"result\"");
        assert_string_equal(act("{\"act\":\"claim\",\"by=x\":\"y\"}"), "claim has no field \"by=x\"");
        assert_string_equal(act("{\"act\":\"claim\",\"by\":[\"ana\"]}"), "by is a text");
        assert_string_equal(act("{\"act\":\"claim\",\"by\":\"a\\u0000b\"}"), "by is a text");
        assert_string_equal(act("{\"act\":\"close\",\"may_quote\":\"no\"}"), "may_quote is true or false");
        assert_string_equal(act("{\"act\":\"claim\",\"case\":13}"), "case is not the one of the address");
}

static void a_query_has_the_options_of_its_verb(void **state)
{
        (void)state;
        assert_string_equal(query(VERB_CASES, "state=overdue&owner=a%20b&cursor=7"),
                            "--overdue|--owner|a b|--before|7");
        assert_string_equal(query(VERB_CASES, ""), "");
        assert_string_equal(query(VERB_CASES, "state=closed"), "--state|closed");
        assert_string_equal(query(VERB_CASES, "teritory=x"), "there is no parameter \"teritory\" here");
        assert_string_equal(query(VERB_DELIVERIES, "failed=true&limit=3"), "--failed|--limit|3");
        assert_string_equal(query(VERB_DELIVERIES, "failed=false"), "");
        assert_string_equal(query(VERB_DELIVERIES, "failed=1"), "failed is true or false");
        Buffer many = buffer_in(arena);
        for (int i = 0; i < 60; i++) /* the API has words of its own to add */
                buffer_put_literal(&many, "state=open&");
        assert_string_equal(query(VERB_CASES, buffer_text(&many).data), "these are too many fields: 27 at most");
}

static void reasons_are_without_the_dashes_of_options(void **state)
{
        (void)state;
        assert_string_equal(words_plain(arena, TEXT("--at takes a time, not \"--x\"; see --due")).data,
                            "at takes a time, not \"--x\"; see due");
}

static void a_token_is_found_by_all_of_it(void **state)
{
        (void)state;
        const ApiToken tokens[] = { { .name = TEXT("one"), .token.value = TEXT("abcdefghijklmnopqrstuvwx") },
                                    { .name = TEXT("two"), .token.value = TEXT("abcdefghijklmnopqrstuvwy") } };
        const Config config = { .api_tokens = tokens, .api_token_count = COUNT_OF(tokens) };
        assert_ptr_equal(api_token_find(&config, TEXT("Bearer abcdefghijklmnopqrstuvwx")), &tokens[0]);
        assert_ptr_equal(api_token_find(&config, TEXT("bearer abcdefghijklmnopqrstuvwy")), &tokens[1]);
        assert_null(api_token_find(&config, TEXT("Bearer abcdefghijklmnopqrstuvw")));
        assert_null(api_token_find(&config, TEXT("Basic abcdefghijklmnopqrstuvwx")));
        assert_null(api_token_find(&config, TEXT("Bearer")));
        assert_null(api_token_find(&config, TEXT_NONE));
}

static void a_hundred_at_once_and_twenty_a_second(void **state)
{
        (void)state;
        MonoTime until = { 0 }, now = { 5000000 };
        const ApiToken token = { .asked_until = &until };
        for (int i = 0; i < 100; i++)
                assert_int_equal(api_token_take(&token, now).us, 0);
        assert_int_equal(api_token_take(&token, now).us, 50000);
        now.us += 1000000;
        for (int i = 0; i < 20; i++)
                assert_int_equal(api_token_take(&token, now).us, 0);
        assert_true(api_token_take(&token, now).us > 0);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(an_act_is_the_verb_with_the_options_of_its_usage, setup, teardown),
                cmocka_unit_test_setup_teardown(what_is_no_act_is_refused_with_the_reason, setup, teardown),
                cmocka_unit_test_setup_teardown(a_query_has_the_options_of_its_verb, setup, teardown),
                cmocka_unit_test_setup_teardown(reasons_are_without_the_dashes_of_options, setup, teardown),
                cmocka_unit_test(a_token_is_found_by_all_of_it),
                cmocka_unit_test(a_hundred_at_once_and_twenty_a_second),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
