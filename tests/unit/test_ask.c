#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <sysexits.h>

#include "desk/ask.h"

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

static Ask asked(const char *line)
{
        Ask q;
        Text words[ASK_WORDS_MAX], rest = text_from(line);
        size_t count = 0;
        ask_init(&q, NULL, arena);
        while (text_split(&rest, ' ', &words[count]))
                count++;
        assert_true(ask_read(&q, words, count) == (q.exit == 0));
        return q;
}

static void assert_asked(const char *line, int exit_code, const char *reason)
{
        Ask q = asked(line);
        assert_int_equal(q.exit, exit_code);
        assert_string_equal(q.reason.data ? q.reason.data : "", reason);
}

static void a_verb_has_the_options_of_its_usage_and_no_other(void **state)
{
        (void)state;
        Ask q = asked("contact 12 --by ana --channel=visit");
        assert_ptr_equal(q.verb, &VERBS[VERB_CONTACT]);
        assert_int_equal(q.operand_count, 1);
        assert_true(text_is(ask_option(&q, "by"), "ana") && text_is(ask_option(&q, "channel"), "visit"));
        assert_true(text_is(ask_option(&q, "note"), NULL));
        assert_asked("cases --open --limit 3", 0, "");
        assert_asked("cases --open=1", EX_USAGE, "unknown option \"--open\"");
        assert_asked("cases --ope", EX_USAGE, "unknown option \"--ope\"");
        assert_asked("cases --limit", EX_USAGE, "option \"--limit\" needs a value");
        assert_asked("case", EX_USAGE, "");
        assert_asked("case 1 2", EX_USAGE, "");
}

static void a_verb_is_known_by_all_its_words(void **state)
{
        (void)state;
        assert_ptr_equal(asked("cluster accept").verb, &VERBS[VERB_CLUSTER_ACCEPT]);
        assert_asked("cluster", EX_USAGE, "missing or unknown subcommand of \"cluster\"; see closedloopctl --help");
        assert_asked("clusters", EX_USAGE, "unknown command \"clusters\"; see closedloopctl --help");
}

static void of_words_to_choose_from_the_first_is_meant_without_one(void **state)
{
        (void)state;
        Text result = TEXT_NONE;
        Ask q = asked("attempt 12 --by ana");
        assert_true(ask_choice(&q, "result", &result) && text_is(result, "no-answer"));
        q = asked("attempt 12 --by ana --result voicemail");
        assert_true(ask_choice(&q, "result", &result) && text_is(result, "voicemail"));
        q = asked("attempt 12 --by ana --result spoke");
        assert_false(ask_choice(&q, "result", &result));
        assert_string_equal(q.reason.data, "--result is one of no-answer, voicemail, bounced, not \"spoke\"");
}

static void every_usage_fits_a_terminal(void **state)
{
        (void)state;
        for (VerbId id = 0; id < VERB_ID_MAX; id++)
                for (Text line, rest = text_from(VERBS[id].usage); text_split(&rest, '\n', &line);)
                        assert_true(line.len + 2 <= TEXT_COLUMNS);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(a_verb_has_the_options_of_its_usage_and_no_other, setup, teardown),
                cmocka_unit_test_setup_teardown(a_verb_is_known_by_all_its_words, setup, teardown),
                cmocka_unit_test_setup_teardown(of_words_to_choose_from_the_first_is_meant_without_one, setup,
                                                teardown),
                cmocka_unit_test(every_usage_fits_a_terminal),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
