/* Email addresses and phone numbers as people type them. */
#include "survey.h"

#include "values/contact_address.h"

static void expect_equal(const char *typed, Text got, const char *wanted)
{
        if (wanted ? !text_is(got, wanted) : got.data != NULL)
                fail_msg("\"%s\" gave \"" TEXT_F "\"", typed, TEXT_ARG(got));
}

static void one_email_address_is_found_and_made_ascii(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { "Anna.B+x@Shop.example", "Anna.B+x@Shop.example" },
                { "\u200e anna@shop.example\u00a0\u200b\n", "anna@shop.example" },
                { "info@bäckerei.example", "info@xn--bckerei-5wa.example" },
                { "anna@MU\u0308LLER.example", "anna@xn--mller-kva.example" },
                { "a@straße.example", "a@xn--strae-oqa.example" },
                { "Anna Berg <anna.b@shop.example>", "anna.b@shop.example" },
                { "\"Müller, Anna\" < anna@müller.example >", "anna@xn--mller-kva.example" },
                { "a@shop.example <a@shop.example>", "a@shop.example" },
                { "a@shop.example, Bo <b@shop.example>" },
                { "A <a@shop.example>, B <b@shop.example>" },
                { "a@shop.example\r\nBcc: b@shop.example" },
                { "a@shop.example＠b.example" },
                { "jürgen@shop.example" },
                { "anna berg@shop.example" },
                { "anna@" },
                { "<>" },
                { "" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                expect_equal(rows[i][0], email_normalise(text_from(rows[i][0]), arena), rows[i][1]);
        assert_null(email_normalise(TEXT_NONE, arena).data);
}

static void phone_numbers_become_e164_or_nothing(void **state UNUSED)
{
        static const char *const rows[][3] = {
                { NULL, "+44 7700 900123", "+447700900123" },
                { NULL, "0044 7700 900125", "+447700900125" },
                { NULL, "+44 (0)7700 900123", "+447700900123" },
                { NULL, "0044 07700 900123", "+447700900123" },
                { NULL, "+39 06 1234 5678", "+390612345678" },
                { NULL, "+٩٧١ ٥٠ ١٢٣ ٤٥٦٧", "+971501234567" },
                { NULL, "07700 900124" },
                { NULL, "(415) 555-0126" },
                { NULL, "447700900123" },
                { NULL, "+999" },
                { NULL, "+0 7700 900123" },
                { NULL, "+44 7700 900123 7700 900124" },
                { "+44", "07700\u00a0900124", "+447700900124" },
                { "+44", "7700900124", "+447700900124" },
                { "+44", "447700900124", "+447700900124" },
                { "+44", "+1 415 555 0126", "+14155550126" },
                { "+44", "4915112345678" },
                { "+44", "999" },
                { "+44", "0800 1111" },
                { "+44", "00000000000" },
                { "+1", "(415) 555-0126 ext. 7", "+14155550126" },
                { "+1", "1-415-555-0126", "+14155550126" },
                { "+1", "011 44 7700 900123", "+447700900123" },
                { "+54", "011 15-2345-6789" }, /* a mobile number, which is another one from abroad */
                { "+1", "555-0126" },
                { "+1", "123 456 7890" },
                { "+39", "06 1234 5678", "+390612345678" },
                { "+39", "393 123 4567", "+393931234567" },
                { "+39", "39 333 123 4567", "+393331234567" },
                { "+49", "0151/12345678", "+4915112345678" },
                { "+49", "4915112345678", "+4915112345678" },
                { "+49", "5550 1234" },
                { "+49", "116117" },
                { "+34", "612 34 56 78", "+34612345678" },
                { "+55", "(51) 99555-0101", "+5551995550101" },
                { "+7", "8 916 123-45-67", "+79161234567" },
                { "+7", "812 123-45-67", "+78121234567" },
                { "+36", "06 20 123 4567", "+36201234567" },
                { "+61", "0011 44 7700 900123", "+447700900123" },
                { "+44", "447700900123.0", "+447700900123" },
                { "+44", "7700900123.00", "+447700900123" },
                { "+49", "4915112345678.0", "+4915112345678" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                const Text code = text_from(rows[i][0]), number = phone_normalise(text_from(rows[i][1]), code, arena);
                Text others[PHONE_SPELLINGS_MAX];
                expect_equal(rows[i][1], number, rows[i][2]);
                assert_true(!code.data || calling_code_is_valid(code));
                for (size_t n = number.data ? phone_other_spellings(number, code, arena, others) : 0; n > 0; n--)
                        assert_true(others[n - 1].len > 0 && !text_equal(others[n - 1], number));
        }
        static const char *const no_codes[] = { "44", "+", "+4", "+440", "+1415", "+0", "+4x", "UK" };
        for (size_t i = 0; i < COUNT_OF(no_codes); i++)
                assert_false(calling_code_is_valid(text_from(no_codes[i])));
}

static void a_number_is_dialled_without_what_people_put_between(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { "+55 51 5550 0101", "+555155500101" },        { "+49 (0)30 / 5550-0104", "+493055500104" },
                { "(020) 5550.0102", "02055500102" },           { "Tel.: +44 20 5550 0102", "+442055500102" },
                { "+44 20 5550 0102 ext. 7", "+442055500102" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                assert_string_equal(phone_dialled(arena, text_from(rows[i][0])).data, rows[i][1]);
        assert_null(phone_dialled(arena, TEXT("by pigeon")).data);
        assert_null(phone_dialled(arena, TEXT_NONE).data);
}

static void a_call_and_an_sms_reach_the_same_international_number(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { "+49 030 123456", "+4930123456" },
                { "+49 (030) 123456", "+4930123456" },
                { "(+49) 030 123456", "+4930123456" },
                { "0049 (0)30 123456", "+4930123456" },
                { "+4407700900123", "+447700900123" },
                { "+0044 7700 900123", "+447700900123" },
                { "+33 06.12.34.56.00", "+33612345600" },
                { "+36 06 20 123 4567", "+36201234567" },
                { "+7 8 916 123-45-67", "+79161234567" },
                { "+7 812 123-45-67", "+78121234567" },
                { "+1 1 415 555 0126", "+14155550126" },
                { "+39 06 1234 5678", "+390612345678" },
                { "+39 (0)6 1234 5678", "+390612345678" },
                { "+378 0549 123456", "+3780549123456" },
                { "+225 07 12 34 56 78", "+2250712345678" },
                { "+226 01 23 45 67", "+22601234567" },
                { "+992 00 123 4567", "+992001234567" },
                { "+447700900123.0", "+447700900123" },
                { "+44 7700900120.0", "+447700900120" },
                { "+1.4155550100", "+14155550100" },
                { "+0 7700 900123" },
                { "+1 555 0126" },
                { "+49 00 30 123456" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                const Text typed = text_from(rows[i][0]);
                expect_equal(rows[i][0], phone_dialled(arena, typed), rows[i][1]);
                expect_equal(rows[i][0], phone_normalise(typed, TEXT("+44"), arena), rows[i][1]);
        }
}

static void a_zero_fraction_is_not_dialled(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { "447700900123.0", "447700900123" },
                { "447700900120.000000", "447700900120" },
                { "447700900123,0", "447700900123" },
                { "Tel. 7700900123.0 (mobile)", "7700900123" },
                { "4.47700900123E11" },
                { "415.555.0000", "4155550000" },
                { "06.12.34.56.00", "0612345600" },
                { "030.123456.0", "0301234560" },
                { "030 123456-0", "0301234560" },
                { "0011 44 7700 900123", "0011447700900123" }, /* from Australia */
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                expect_equal(rows[i][0], phone_dialled(arena, text_from(rows[i][0])), rows[i][1]);
}

/* Opt-outs are stored under hashes of the numbers on the right, which releases up to 0.8.0 made of those on the left. */
static void former_readings_of_a_number_are_among_its_spellings(void **state UNUSED)
{
        static const char *const rows[][2] = {
                { "+7 8 916 123-45-67", "+789161234567" },
                { "+226 01 23 45 67", "+2261234567" },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                Text spellings[PHONE_SPELLINGS_MAX];
                const Text number = phone_normalise(text_from(rows[i][0]), TEXT("+7"), arena);
                const size_t count = phone_other_spellings(number, TEXT("+7"), arena, spellings);
                assert_true(text_is_among(text_from(rows[i][1]), spellings, count));
        }
        expect_equal("a fraction", phone_key_with_fraction(TEXT("4915112345678.0"), TEXT("+49"), arena),
                     "+49151123456780");
        expect_equal("a fraction", phone_key_with_fraction(TEXT("447700900123.0"), TEXT_NONE, arena), "4477009001230");
        expect_equal("no fraction", phone_key_with_fraction(TEXT("4915112345678"), TEXT("+49"), arena), NULL);
        expect_equal("an ID", phone_key(TEXT("+1 555 0126"), TEXT_NONE, arena), "+15550126");
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(one_email_address_is_found_and_made_ascii),
                cmocka_unit_test(phone_numbers_become_e164_or_nothing),
                cmocka_unit_test(a_number_is_dialled_without_what_people_put_between),
                cmocka_unit_test(a_call_and_an_sms_reach_the_same_international_number),
                cmocka_unit_test(a_zero_fraction_is_not_dialled),
                cmocka_unit_test(former_readings_of_a_number_are_among_its_spellings),
        };
        return cmocka_run_group_tests(tests, make_arena, free_arena);
}
