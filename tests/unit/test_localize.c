#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "text/localize.h"
#include "values/number.h"

static void money_follows_the_language_except_for_programs(void **state UNUSED)
{
        static const struct {
                double value;
                MoneyPrecision precision;
                const char *language, *currency, *shown, *published;
        } ROWS[] = {
                { 0, MONEY_ROUNDED, "en", "", "0", "0" },
                { -0.2, MONEY_WHOLE, "en", "GBP", "£0", "0 GBP" },
                { -12345, MONEY_ROUNDED, "en", "USD", "-$12,300", "-12\u00a0300 USD" },
                { 999999, MONEY_ROUNDED, "en", "", "1m", "1 M" },
                { 1023456, MONEY_ROUNDED, "en", "GBP", "£1.02m", "1.02 M GBP" },
                { 3054321, MONEY_ROUNDED, "de", "EUR", "3,05\u00a0Mio.\u00a0€", "3,05 Mio. EUR" },
                { 8500, MONEY_WHOLE, "en", "€", "€8,500", "8\u00a0500 €" },
                { 8500, MONEY_WHOLE, "de", "EUR", "8.500\u00a0€", "8\u00a0500 EUR" },
                { 8500, MONEY_WHOLE, "pt", "BRL", "R$\u00a08.500", "8\u00a0500 BRL" },
                { 8500, MONEY_WHOLE, "en", "k€", "8,500\u00a0k€", "8\u00a0500 k€" },
                { 1234567.5, MONEY_CENTS, "en", "CHF", "1,234,567.50\u00a0CHF", "1\u00a0234\u00a0567.50 CHF" },
                { 1200.05, MONEY_CENTS, "fr", "EUR", "1\u202f200,05\u00a0€", "1\u00a0200,05 EUR" },
        };
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        for (size_t i = 0; i < COUNT_OF(ROWS); i++) {
                Notation notation = { language_find(text_from(ROWS[i].language)), text_from(ROWS[i].currency) };
                assert_string_equal(localize_money(ROWS[i].value, ROWS[i].precision, &notation, arena).data,
                                    ROWS[i].shown);
                notation.is_for_programs = true;
                assert_string_equal(localize_money(ROWS[i].value, ROWS[i].precision, &notation, arena).data,
                                    ROWS[i].published);
        }
}

static void a_displayed_amount_can_be_typed_back(void **state UNUSED)
{
        static const double VALUES[] = { 7, 999.5, 8500, 48000, 1200.05, 1234567 };
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        for (size_t i = 0; i < LANGUAGE_MAX * COUNT_OF(VALUES); i++) {
                const Notation notation = { language_of(i % LANGUAGE_MAX), TEXT("EUR") };
                double read;
                assert_true(
                        amount_parse(localize_money(VALUES[i / LANGUAGE_MAX], MONEY_CENTS, &notation, arena), &read));
                assert_true(fabs(read - VALUES[i / LANGUAGE_MAX]) < 0.001);
        }
}

static void percentages_and_counts_follow_the_language(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        const Language *german = language_find(TEXT("de"));
        assert_string_equal(localize_percent(67.6, &(Notation){ 0 }, arena).data, "68%");
        assert_string_equal(localize_percent(68, &(Notation){ german }, arena).data, "68\u00a0%");
        assert_string_equal(localize_percent(68, &(Notation){ .is_for_programs = true }, arena).data, "68 %");
        assert_string_equal(localize_count("%n% day", "%n% days", 1, NULL, arena).data, "1 day");
        assert_string_equal(localize_count("%n% day", "%n% days", 1200, german, arena).data, "1.200 Tage");
}

static void only_dates_are_rewritten(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        assert_string_equal(localize_date(TEXT("2026-05-08"), true, language_find(TEXT("de")), arena).data,
                            "8. Mai 2026");
        assert_string_equal(localize_date(TEXT("2026-09"), false, NULL, arena).data, "Sep 2026");
        static const char *const others[] = { "", "2026", "2026-Q4", "2026-13", "09:00" };
        for (size_t i = 0; i < COUNT_OF(others); i++)
                assert_string_equal(localize_date(text_from(others[i]), true, NULL, arena).data, others[i]);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(money_follows_the_language_except_for_programs),
                cmocka_unit_test(a_displayed_amount_can_be_typed_back),
                cmocka_unit_test(percentages_and_counts_follow_the_language),
                cmocka_unit_test(only_dates_are_rewritten),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
