/* threatens_to_leave: the sentences in tests/rules/threats.tsv, and long or untidy comments. */
#include "survey.h"

#include "files/file.h"
#include "rules/threat.h"

static const ThreatFinder *finder;

static int begin(void **state)
{
        (void)make_arena(state);
        finder = threat_finder_new(arena);
        return 0;
}

/* The patterns were fitted to these sentences, so the bounds are tighter than what new wording reaches. */
static void each_language_finds_threats_and_spares_innocent_uses(void **state UNUSED)
{
        static const char *const languages[] = { "en", "de", "es", "fr", "pt", "ar" };
        size_t all[COUNT_OF(languages)][2] = { 0 }, wrong[COUNT_OF(languages)][2] = { 0 };
        Buffer mistakes = buffer_in(arena);
        Text rest;
        assert_int_equal(file_read(arena, "tests/rules/threats.tsv", 1 << 20, &rest), 0);
        for (Text line, language, label; text_split(&rest, '\n', &line);) {
                if (line.len == 0 || line.data[0] == '#')
                        continue;
                assert_true(text_split(&line, '\t', &language) && text_split(&line, '\t', &label));
                const size_t i = text_index(language, languages, COUNT_OF(languages));
                const bool is_threat = text_is(label, "yes");
                assert_true(i < COUNT_OF(languages));
                all[i][is_threat]++;
                if ((threat_find(finder, line, arena).data != NULL) == is_threat)
                        continue;
                wrong[i][is_threat]++;
                buffer_putf(&mistakes, TEXT_F ": " TEXT_F "\n", TEXT_ARG(label), TEXT_ARG(line));
        }
        for (size_t i = 0; i < COUNT_OF(languages); i++)
                if (all[i][true] < 40 || wrong[i][true] * 20 > all[i][true] || wrong[i][false] * 50 > all[i][false])
                        fail_msg("too many mistakes in %s:\n%s", languages[i], buffer_text(&mistakes).data);
}

static void the_sentence_with_the_threat_is_returned_as_written(void **state UNUSED)
{
        assert_text(threat_find(finder, TEXT("It cost 9.99. Fine! At 12.50 I’LL  CANCEL\nThanks."), arena),
                    "At 12.50 I’LL  CANCEL");
        assert_text(threat_find(finder, TEXT("You cancelled my appointment, so I'm going elsewhere."), arena),
                    "You cancelled my appointment, so I'm going elsewhere");
        assert_null(threat_find(finder, TEXT("...?! \n"), arena).data);
}

static void a_threat_at_the_end_of_a_long_comment_is_found(void **state UNUSED)
{
        static const char *const fillers[] = { "The room was cold. ", "i will not and we are or i ", "é", "1.2", "我" };
        for (size_t i = 0; i < COUNT_OF(fillers); i++) {
                Buffer b = buffer_in(arena);
                while (b.len < 200000)
                        buffer_put(&b, text_from(fillers[i]));
                assert_null(threat_find(finder, buffer_text(&b), arena).data);
                buffer_put_literal(&b, ". We won't renew.");
                assert_text(threat_find(finder, buffer_text(&b), arena), "We won't renew");
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(each_language_finds_threats_and_spares_innocent_uses),
                cmocka_unit_test(the_sentence_with_the_threat_is_returned_as_written),
                cmocka_unit_test(a_threat_at_the_end_of_a_long_comment_is_found),
        };
        return cmocka_run_group_tests(tests, begin, free_arena);
}
