#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/base64.h"

/* RFC 4648, section 10. */
static const char *const VECTORS[][2] = {
        { "", "" },
        { "f", "Zg==" },
        { "fo", "Zm8=" },
        { "foo", "Zm9v" },
        { "foob", "Zm9vYg==" },
        { "fooba", "Zm9vYmE=" },
        { "foobar", "Zm9vYmFy" },
        { "\xff\xef\xbe", "/+++" },
};

static void the_vectors_of_the_standard_hold_both_ways(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        for (size_t i = 0; i < COUNT_OF(VECTORS); i++) {
                Buffer b = buffer_in(arena);
                Text read;
                base64_put(&b, text_from(VECTORS[i][0]));
                assert_string_equal(buffer_text(&b).data, VECTORS[i][1]);
                assert_true(base64_read_exactly(text_from(VECTORS[i][1]), arena, &read));
                assert_true(text_is(read, VECTORS[i][0]));
        }
}

static void a_mails_line_breaks_are_passed_over_and_only_there(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        Text read;
        assert_true(text_is(base64_read(TEXT("Zm9v\r\n YmFy"), arena), "foobar"));
        assert_true(text_is(base64_read(TEXT("Zg==Zg=="), arena), "ff"));
        static const char *const OTHERS[] = { "Zm9v\n", "Zg", "Zh==", "Zg=", "Z", "Zg==Zg==" };
        for (size_t i = 0; i < COUNT_OF(OTHERS); i++)
                assert_false(base64_read_exactly(text_from(OTHERS[i]), arena, &read));
}

static void a_long_text_is_read_whatever_its_length(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        char bytes[2000];
        for (size_t i = 0; i < sizeof(bytes); i++)
                bytes[i] = (char)(i * 7 + i / 256);
        for (size_t len = 0; len <= sizeof(bytes); len++) {
                const Text text = { bytes, len };
                assert_true(text_equal(base64url_read(base64url_write(text, arena), arena), text));
                arena_reset(arena);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(the_vectors_of_the_standard_hold_both_ways),
                cmocka_unit_test(a_mails_line_breaks_are_passed_over_and_only_there),
                cmocka_unit_test(a_long_text_is_read_whatever_its_length),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
