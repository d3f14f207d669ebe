#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "deliver/signature.h"

#define SECRET "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

typedef struct Fixture {
        Arena *arena;
} Fixture;

static int set_up(void **state)
{
        static Fixture f;
        f = (Fixture){ arena_new(1024) };
        *state = &f;
        return 0;
}

static int tear_down(void **state)
{
        Fixture *f = *state;
        f->arena = arena_free(f->arena);
        return 0;
}

static Text sign(Fixture *f, Text secret, Text body)
{
        return webhook_sign(secret, TEXT("msg_p5jXN8AQM9LWM0D4loKWxJek"), 1614265330, body, f->arena);
}

static void the_vector_of_the_specification_comes_out(void **state)
{
        Text signature = sign(*state, TEXT(SECRET), TEXT("{\"test\": 2432232314}"));
        assert_string_equal(signature.data, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
}

/* Keys of 25, 26 and 64 bytes; the signatures are from Python's hmac. */
static void padding_is_no_part_of_the_key(void **state)
{
        static const char *const rows[][2] = {
                { "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGA==", "v1,EfpMNweg839yfuGhniLlvL7WPIV6CkAP/1jdCAP/qzw=" },
                { "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBk=", "v1,wxybe04VVHKC2q0ay1u6VImyjQ9BM/um6sFPxOhpD+E=" },
                { "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8gISIjJCUmJygpKissLS4vMDEyMzQ1Njc4OTo7PD0+Pw==",
                  "v1,C/GRFTfK/CDFFcTDewqaCOCkqqC6y8o3rPQBi5MdNIo=" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                for (int use = 0; use < 3; use++) /* the key is kept from the first */
                        assert_string_equal(sign(*state, text_from(rows[i][0]), TEXT("{}")).data, rows[i][1]);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
        const struct CMUnitTest tests[] = {
                TEST(the_vector_of_the_specification_comes_out),
                TEST(padding_is_no_part_of_the_key),
        };
        return cmocka_run_group_tests_name("signature", tests, NULL, NULL);
}
