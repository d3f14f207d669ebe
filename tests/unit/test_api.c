#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../../daemon/interfaces/api/api_token.h"
#include "api/api.h"
#include "commands/action_json.h"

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

static Request q;

/* "" or why the request is invalid. */
static const char *act(const char *json)
{
        request_init(&q, NULL, arena, NULL, NULL);
        q.interface = INTERFACE_API;
        action_json_read(&q, 12, text_from(json));
        return q.error ? q.reason.data : "";
}

static const char *query(CommandId id, const char *text)
{
        request_init(&q, NULL, arena, NULL, NULL);
        q.interface = INTERFACE_API;
        api_query_read(&q, command_get(id), 0, text_from(text));
        return q.error ? q.reason.data : "";
}

static void an_action_fills_the_arguments_of_its_command(void **state)
{
        (void)state;
        assert_string_equal(act("{\"case\":12,\"act\":\"contact\",\"by\":\"ana\",\"note\":\"--by x\",\"at\":null}"),
                            "");
        const ActionArgs *a = q.arguments;
        assert_true(q.command->id == COMMAND_CONTACT && a->number == 12 && text_is(a->by, "ana"));
        assert_true(text_is(a->note, "--by x") && !a->at.data);
        assert_string_equal(act("{\"act\":\"close\",\"outcome\":\"partly\",\"amount\":12.5,\"may_quote\":true}"), "");
        a = q.arguments;
        double amount = 0;
        assert_true(text_is(a->outcome, "partly") && a->may_quote);
        assert_true(text_number(a->amount, &amount) && amount == 12.5);
        assert_string_equal(act("{\"act\":\"close\",\"may_quote\":false}"), "");
        assert_false(((ActionArgs *)q.arguments)->may_quote);
}

static void what_is_no_act_is_refused_with_the_reason(void **state)
{
        (void)state;
        assert_non_null(strstr(act("{\"act\":\"reload\"}"), "act must be one of contact, attempt, plan"));
        assert_non_null(strstr(act("{}"), "act must be one of"));
        assert_non_null(strstr(act("[]"), "an action must be an object"));
        assert_string_equal(act("{\"act\":\"claim\",\"result\":\"spoke\"}"), "claim has no field \"result\"");
        assert_string_equal(act("{\"act\":\"claim\",\"by=x\":\"y\"}"), "claim has no field \"by=x\"");
        assert_string_equal(act("{\"act\":\"claim\",\"by\":[\"ana\"]}"), "by must be a string");
        assert_string_equal(act("{\"act\":\"claim\",\"by\":\"a\\u0000b\"}"), "by must be a string");
        assert_string_equal(act("{\"act\":\"close\",\"may_quote\":\"no\"}"), "may_quote must be true or false");
        assert_string_equal(act("{\"act\":\"claim\",\"case\":13}"), "the case in the body does not match the case in the URL");
        assert_string_equal(act("{\"act\":\"assign\",\"from_owner\":\"ben\"}"),
                            "from_owner is available only in closedloopctl");
}

static void a_query_has_the_options_of_its_command(void **state)
{
        (void)state;
        assert_string_equal(query(COMMAND_CASES, "state=overdue&owner=a%20b&cursor=7"), "");
        const CasesArgs *a = q.arguments;
        assert_true(text_is(a->state, "overdue") && text_is(a->owner, "a b") && a->before == 7);
        assert_string_equal(query(COMMAND_CASES, ""), "");
        assert_string_equal(query(COMMAND_CASES, "for=ana"), "for is available only in closedloopctl");
        assert_string_equal(query(COMMAND_CASES, "teritory=x"), "unknown parameter \"teritory\" for this endpoint");
        assert_string_equal(query(COMMAND_DELIVERIES, "failed=true&limit=3"), "");
        assert_true(((DeliveriesArgs *)q.arguments)->failed && ((DeliveriesArgs *)q.arguments)->limit == 3);
        assert_string_equal(query(COMMAND_DELIVERIES, "failed=false"), "");
        assert_false(((DeliveriesArgs *)q.arguments)->failed);
        assert_string_equal(query(COMMAND_DELIVERIES, "failed=1"), "failed must be true or false");
}

static void reasons_are_without_the_dashes_of_options(void **state)
{
        (void)state;
        q = (Request){ .arena = arena, .reason = TEXT("--at takes a time, not \"--x\"; see --due") };
        assert_string_equal(request_plain_reason(&q).data, "at takes a time, not \"--x\"; see due");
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
                cmocka_unit_test_setup_teardown(an_action_fills_the_arguments_of_its_command, setup, teardown),
                cmocka_unit_test_setup_teardown(what_is_no_act_is_refused_with_the_reason, setup, teardown),
                cmocka_unit_test_setup_teardown(a_query_has_the_options_of_its_command, setup, teardown),
                cmocka_unit_test_setup_teardown(reasons_are_without_the_dashes_of_options, setup, teardown),
                cmocka_unit_test(a_token_is_found_by_all_of_it),
                cmocka_unit_test(a_hundred_at_once_and_twenty_a_second),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
