#include "survey.h"

#include "rules/fit.h"

static Fit fit;

static Survey *survey(void)
{
        Survey *s = survey_example();
        s->source.places = s->places;
        s->source.place_count = s->place_count;
        fit = (Fit){ 0 };
        return s;
}

/* Each has an id of its own, unless the message says "same". */
static void look(const Survey *s, int answers, VerdictKind kind, const char *json)
{
        static int number;
        bool is_same = strstr(json, "same") != NULL;
        for (int i = 0; i < answers; i++) {
                CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
                Response r;
                Place place = place_of_record();
                assert_int_equal(response_read(&s->source, &s->fields, json_of(json), &place, scratch, &r), 0);
                if (!is_same)
                        r.id = arena_textf(scratch, "r-%d", number++);
                fit_look(&fit, &r, kind, scratch);
        }
}

static const char *wrong(uint8_t what)
{
        for (size_t i = 0; i < fit.misfit_count; i++)
                if (fit.misfits[i].what == what && !fit.misfits[i].is_over)
                        return fit.misfits[i].words;
        return NULL;
}

/* All that the service needs; no phone, no comment. */
#define GOOD                                                                                          \
        "{\"response_id\":1,\"submitted_at\":\"2026-11-20T07:00:00Z\",\"customer\":{\"id\":\"c-1\"}," \
        "\"account\":{\"territory\":\"BR-S\"},\"answers\":{\"nps\":2,\"csat\":1}}"
#define NO_CUSTOMER                                                                             \
        "{\"response_id\":1,\"submitted_at\":\"2026-11-20T07:00:00Z\",\"customer_id\":\"c-1\"," \
        "\"account\":{\"territory\":\"BR-S\"},\"answers\":{\"nps\":2,\"csat\":1}}"
#define NO_SCORE "{\"response_id\":1,\"customer\":{\"id\":\"c-1\"},\"answers\":{\"NPS\":2}}"

static void a_customer_who_is_never_there_is_noticed_after_twenty_answers(void **state UNUSED)
{
        Survey *s = survey();
        look(s, 19, VERDICT_CALL, NO_CUSTOMER);
        assert_int_equal(fit.misfit_count, 0);
        look(s, 1, VERDICT_CALL, NO_CUSTOMER);
        assert_string_equal(wrong(FIELD_CUSTOMER), "customer is missing from the record at customer.id");
        assert_string_equal(fit.misfits[0].keys, "response_id, submitted_at, customer_id, account, answers");
        assert_int_equal(fit.misfit_count, 1);
        look(s, 1, VERDICT_CALL, GOOD);
        assert_null(wrong(FIELD_CUSTOMER));
}

static void what_was_told_is_over_when_it_is_there_again(void **state UNUSED)
{
        Survey *s = survey();
        look(s, 20, VERDICT_CALL, NO_CUSTOMER);
        fit.misfits[0].is_told = true;
        look(s, 1, VERDICT_CALL, GOOD);
        assert_true(fit.misfit_count == 1 && fit.misfits[0].is_over);
        fit_forget_over(&fit);
        assert_int_equal(fit.misfit_count, 0);
}

static void a_customer_who_goes_all_at_once_is_noticed_after_thirty_answers(void **state UNUSED)
{
        Survey *s = survey();
        look(s, 5000, VERDICT_CALL, GOOD);
        size_t others = fit.misfit_count; /* phone, comment, ...: never there */
        look(s, 29, VERDICT_CALL, NO_CUSTOMER);
        assert_int_equal(fit.misfit_count, others);
        look(s, 1, VERDICT_CALL, NO_CUSTOMER);
        assert_non_null(wrong(FIELD_CUSTOMER));
        look(s, 5000, VERDICT_CALL, NO_CUSTOMER);
        assert_non_null(wrong(FIELD_CUSTOMER));
        look(s, 50, VERDICT_CALL, GOOD);
        assert_null(wrong(FIELD_CUSTOMER));
}

static void what_customers_leave_out_alarms_nobody(void **state UNUSED)
{
        Survey *s = survey();
        for (int i = 0; i < 3000; i++) {
                look(s, 1, VERDICT_CALL,
                     i % 10 == 5 ? GOOD : "{\"response_id\":1,\"submitted_at\":1,\"answers\":{\"nps\":1}}");
                if (i % 150 == 100)
                        look(s, 1, VERDICT_CALL, "{\"response_id\":1,\"answers\":{\"reason\":\"slow\",\"nps\":1}}");
                assert_null(wrong(FIELD_CUSTOMER));
                assert_null(wrong(FIELD_COMMENT));
        }
        s = survey();
        look(s, 3000, VERDICT_CALL, "{\"response_id\":1,\"customer\":{\"id\":null},\"answers\":{\"nps\":1}}");
        assert_null(wrong(FIELD_CUSTOMER)); /* it is where it should be */
}

static void a_phone_that_is_never_there_is_noticed_later(void **state UNUSED)
{
        Survey *s = survey();
        look(s, 199, VERDICT_CALL, GOOD);
        assert_null(wrong(FIELD_PHONE));
        look(s, 1, VERDICT_CALL, GOOD);
        assert_string_equal(wrong(FIELD_PHONE),
                            "phone is missing from the record at customer.phone");
}

static void answers_that_cannot_be_judged_are_noticed_with_the_score(void **state UNUSED)
{
        Survey *s = survey();
        look(s, 20, VERDICT_UNJUDGEABLE, NO_SCORE);
        assert_string_equal(wrong(MISFIT_JUDGED),
                            "nps is missing from the record at answers.nps; available keys: answers.NPS");
        for (int i = 0; i < 500; i++) { /* a tenth is no recovery */
                look(s, 1, i % 10 ? VERDICT_UNJUDGEABLE : VERDICT_CALL, i % 10 ? NO_SCORE : GOOD);
                assert_true(wrong(MISFIT_JUDGED) && !fit_is_proven(&fit, NOTICE_NOTHING_JUDGED));
        }
        look(s, 8, VERDICT_CALL, GOOD);
        assert_true(!wrong(MISFIT_JUDGED) && fit_is_proven(&fit, NOTICE_NOTHING_JUDGED));
        s = survey();
        for (int i = 0; i < 2000; i++) /* a third gives no score */
                look(s, 1, i % 3 == 0 ? VERDICT_UNJUDGEABLE : VERDICT_SATISFIED, i % 3 == 0 ? NO_SCORE : GOOD);
        assert_null(wrong(MISFIT_JUDGED));
        s = survey();
        for (int i = 0; i < 20; i++)
                fit_look_unreadable(&fit, NULL, "not JSON", RECORD_TIME, arena);
        assert_string_equal(wrong(MISFIT_JUDGED), "not JSON");
}

static void the_surveys_id_in_place_of_the_answers_is_noticed(void **state UNUSED)
{
        Survey *s = survey();
        look(s, 100, VERDICT_SATISFIED, "{\"response_id\":\"same\",\"answers\":{\"nps\":9}}");
        assert_string_equal(wrong(FIELD_ID),
                            "id (at response_id) is the same in consecutive responses, so all but the first are "
                            "treated as duplicates");
        s = survey();
        for (int i = 0; i < 3000; i++) /* an answer that comes again and again */
                look(s, 1, VERDICT_SATISFIED,
                     i % 3 ? "{\"response_id\":\"same\",\"answers\":{\"nps\":9}}"
                           : "{\"response_id\":1,\"answers\":{\"nps\":9}}");
        assert_null(wrong(FIELD_ID));
}

static void times_that_cannot_be_read_are_noticed(void **state UNUSED)
{
        Survey *s = survey();
        look(s, 20, VERDICT_SATISFIED,
             "{\"response_id\":1,\"submitted_at\":\"10/11/2026 07:00\",\"answers\":{\"nps\":9}}");
        assert_string_equal(wrong(FIELD_SUBMITTED),
                            "submitted (at submitted_at) is unreadable, the record's time is used");
        s = survey(); /* local time, said to be UTC */
        look(s, 20, VERDICT_SATISFIED,
             "{\"response_id\":1,\"submitted_at\":\"2026-11-20T09:00:00Z\",\"answers\":{\"nps\":9}}");
        assert_non_null(wrong(FIELD_SUBMITTED));
}

static void shares(const Survey *s, int answers, int unhappy_of_ten)
{
        for (int i = 0; i < answers; i++)
                look(s, 1, i * 7 % 10 < unhappy_of_ten ? VERDICT_CALL : VERDICT_SATISFIED, GOOD);
}

static void a_share_of_unhappy_answers_that_changes_all_at_once_is_noticed(void **state UNUSED)
{
        Survey *s = survey();
        shares(s, 200, 2);
        assert_null(wrong(MISFIT_SHARE));
        shares(s, 60, 9); /* the scale was turned round */
        assert_non_null(wrong(MISFIT_SHARE));
        shares(s, 3000, 9); /* and stays so */
        assert_non_null(wrong(MISFIT_SHARE));
        shares(s, 1000, 2);
        assert_null(wrong(MISFIT_SHARE));
        s = survey();
        shares(s, 1000, 2);
        shares(s, 400, 0);
        assert_non_null(wrong(MISFIT_SHARE));
        s = survey();
        shares(s, 1000, 2);
        shares(s, 1000, 3); /* a bad week */
        shares(s, 1000, 2);
        assert_null(wrong(MISFIT_SHARE));
}

static void chance_alarms_nobody(void **state UNUSED)
{
        static const int of_hundred[] = { 1, 3, 10, 30, 60 };
        uint32_t random = 1;
        for (size_t i = 0; i < COUNT_OF(of_hundred); i++) {
                Survey *s = survey();
                for (int j = 0; j < 20000; j++) {
                        random = random * 1664525 + 1013904223;
                        bool is_unhappy = (int)(random >> 8) % 100 < of_hundred[i];
                        look(s, 1, is_unhappy ? VERDICT_CALL : VERDICT_SATISFIED, GOOD);
                        if (wrong(MISFIT_SHARE))
                                fail_msg("at answer %d of %d%%: %s", j, of_hundred[i], wrong(MISFIT_SHARE));
                }
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_customer_who_is_never_there_is_noticed_after_twenty_answers),
                cmocka_unit_test(what_was_told_is_over_when_it_is_there_again),
                cmocka_unit_test(a_customer_who_goes_all_at_once_is_noticed_after_thirty_answers),
                cmocka_unit_test(what_customers_leave_out_alarms_nobody),
                cmocka_unit_test(a_phone_that_is_never_there_is_noticed_later),
                cmocka_unit_test(answers_that_cannot_be_judged_are_noticed_with_the_score),
                cmocka_unit_test(the_surveys_id_in_place_of_the_answers_is_noticed),
                cmocka_unit_test(times_that_cannot_be_read_are_noticed),
                cmocka_unit_test(a_share_of_unhappy_answers_that_changes_all_at_once_is_noticed),
                cmocka_unit_test(chance_alarms_nobody),
        };
        return cmocka_run_group_tests_name("fit", tests, make_arena, free_arena);
}
