/* The customer's link, as it comes back in replies. */
#include "survey.h"

#include "deliver/link.h"
#include "outbox/customer_link.h"

static Text token_make(void)
{
        const Link link = { .person = TEXT(":0123456789abcdef"),
                            .until = { INT64_C(1800000000) * 1000000 },
                            .id = { { 1, 2, 3, 4, 5, 6, 0x87, 8, 0x89 } } };
        return link_token(TEXT("a key for this test only"), &link, arena);
}

static void expect_removed(Text quoted, Text token)
{
        const Text left = customer_link_tokens_remove(
                arena_join(arena, TEXT("Dear customer service: "), quoted, TEXT("\n\nPlease call.")), arena);
        assert_true(text_starts(left, TEXT("Dear customer service: ")) && text_ends(left, TEXT("\n\nPlease call.")));
        for (size_t at = 0; at + 8 <= token.len; at++)
                if (memmem(left.data, left.len, token.data + at, 8))
                        fail_msg("it is still in " TEXT_F, TEXT_ARG(left));
}

static void a_link_goes_wherever_it_is_wrapped(void **state UNUSED)
{
        static const char *const breaks[] = { "", "\n", "\n> ", " \r\n> > ", "=\n", "\n\n", " ", "\n| " };
        const Text token = token_make(), url = arena_join(arena, TEXT("https://loop.example.com/customer/"), token);
        for (size_t i = 0; i < COUNT_OF(breaks); i++)
                for (size_t at = 0; at < url.len; at++)
                        expect_removed(arena_join(arena, (Text){ url.data, at }, text_from(breaks[i]),
                                                  text_from_offset(url, at)),
                                       token);
}

static void a_link_goes_also_if_a_scanner_has_encoded_it(void **state UNUSED)
{
        static const char *const forms[][2] = {
                { "https://scan.example/?url=https%3A%2F%2Floop.example.com%2Fcustomer%2F", "&data=05" },
                { "https://scan.example/?u=https%253A%252F%252Floop.example.com%252Fcustomer%252F",
                  "%253Funsubscribe" },
                { "https://scan.example/v2/url?u=https-3A__loop.example.com_customer_", "&d=x" },
        };
        const Text token = token_make();
        for (size_t i = 0; i < COUNT_OF(forms); i++)
                expect_removed(arena_join(arena, text_from(forms[i][0]), token, text_from(forms[i][1])), token);
}

static void other_text_stays(void **state UNUSED)
{
        static const char *const texts[] = { "customer", "customer-4711",
                                             "see https://shop.example/customer/orders/12345",
                                             "a loyal customer\nORDER-2026-000123456789-ABCDEF\nis late" };
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                assert_true(text_is(customer_link_tokens_remove(text_from(texts[i]), arena), texts[i]));
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_link_goes_wherever_it_is_wrapped),
                cmocka_unit_test(a_link_goes_also_if_a_scanner_has_encoded_it),
                cmocka_unit_test(other_text_stays),
        };
        return cmocka_run_group_tests(tests, make_arena, free_arena);
}
