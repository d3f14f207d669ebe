#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "control/command_line.h"
#include "control/help.h"
#include "report/period.h"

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

static Request asked(const char *line)
{
        Request q;
        Text words[32], rest = text_from(line);
        size_t count = 0;
        request_init(&q, NULL, arena, NULL, NULL);
        q.interface = (Interface)COMMAND_LINE_INTERFACES;
        while (rest.len > 0) {
                const bool is_quoted = text_scan(&rest, "\"");
                assert_true(text_split(&rest, is_quoted ? '"' : ' ', &words[count++]));
                rest = text_trim(rest);
        }
        assert_true((command_line_read(&q, words, count) && arguments_check(&q)) == (q.error == 0));
        return q;
}

static void assert_asked(const char *line, int exit_code, const char *reason)
{
        Request q = asked(line);
        assert_int_equal(q.error, exit_code);
        assert_string_equal(q.reason.data ? q.reason.data : "", reason);
}

static void a_command_has_the_options_of_its_row_and_no_other(void **state)
{
        (void)state;
        Request q = asked("contact 12 --by ana --channel=visit");
        const ActionArgs *a = q.arguments;
        assert_int_equal(q.command->id, COMMAND_CONTACT);
        assert_int_equal(a->number, 12);
        assert_true(text_is(a->by, "ana") && text_is(a->channel, "visit"));
        assert_null(a->note.data);
        assert_asked("cases --open --limit 3", 0, "");
        assert_asked("cases --open=1", ERROR_USAGE, "option \"--open\" takes no value");
        assert_asked("cases --ope", ERROR_USAGE, "unknown option \"--ope\"; did you mean \"--open\"?");
        assert_asked("cases --limit", ERROR_USAGE, "option \"--limit\" needs a value");
        assert_asked("case", ERROR_USAGE, "");
        assert_asked("case 1 2", ERROR_USAGE, "unexpected argument \"2\"; a value with spaces needs quotes");
}

static void a_command_is_known_by_all_its_words(void **state)
{
        (void)state;
        assert_int_equal(asked("cluster accept").command->id, COMMAND_CLUSTER_ACCEPT);
        assert_int_equal(asked("digest send ana").command->id, COMMAND_DIGEST_SEND);
        assert_int_equal(asked("digest ana").command->id, COMMAND_DIGEST);
        assert_asked("cluster", ERROR_USAGE, "missing or unknown subcommand of \"cluster\"; see closedloopctl help cluster");
        assert_asked("clusters", ERROR_USAGE, "unknown command \"clusters\"; did you mean \"cluster\"?");
        assert_asked("xyzzy", ERROR_USAGE, "unknown command \"xyzzy\"; see closedloopctl help all");
}

static void values_are_checked_by_their_type(void **state)
{
        (void)state;
        assert_asked("attempt 12 --by ana --result voicemail", 0, "");
        assert_asked("attempt 12 --by ana --result spoke", ERROR_USAGE,
                     "--result must be one of no-answer, voicemail, bounced, not \"spoke\"");
        assert_asked("attempt 12 --by=", ERROR_USAGE, "--by is required: name the person who did it");
        assert_asked("attempt 12 --by ana --minutes 1441", ERROR_USAGE,
                     "--minutes takes a whole number from 1 to 1440");
        assert_asked("case 0", ERROR_USAGE, "\"0\" is not a positive whole number");
        assert_asked("replay --source s --from -1", ERROR_USAGE, "--from takes a number of 0 or more, not \"-1\"");
        const ReplayArgs *replay = asked("replay --source s --from 0 --from x").arguments;
        assert_true(replay->from.is_given && replay->from.value == 0 && !replay->to.is_given);
        const ReportArgs *report = asked("report --until 1970-01-03").arguments;
        assert_true(!report->from.is_given && report->until.value == 2);
}

static void every_choice_is_known_to_its_handler(void **state)
{
        (void)state;
        for (Text rest = TEXT(OUTCOME_NAMES), word; text_split(&rest, '|', &word);)
                assert_true(outcome_parse(word, &(Outcome){ 0 }));
        for (Outcome outcome = 0; outcome < OUTCOME_MAX; outcome++)
                assert_int_equal(choices_have(OUTCOME_NAMES, text_from(outcome_text(outcome))),
                                 outcome <= OUTCOME_UNREACHABLE);
        for (Text rest = TEXT(PERIOD_NAMES), word; text_split(&rest, '|', &word);)
                assert_true(report_period_named(word, 20000, &(ReportPeriod){ 0 }));
}

static void every_usage_fits_a_terminal(void **state)
{
        (void)state;
        EACH_COMMAND (c) {
                for (Text line, rest = arena_join(arena, TEXT("usage: closedloopctl "), command_usage(c, true, arena));
                     text_split(&rest, '\n', &line);)
                        assert_true(line.len <= TEXT_COLUMNS);
        }
        assert_string_equal(command_usage(command_get(COMMAND_RELOAD), false, arena).data, "reload [--plan|--yes]");
        assert_string_equal(command_usage(command_get(COMMAND_RETRY), false, arena).data,
                            "retry DELIVERY | --failed [--channel NAME]");
}

static void help_explains_every_option_and_gives_a_valid_example(void **state)
{
        (void)state;
        EACH_COMMAND (c) {
                Buffer b = buffer_in(arena);
                if (!(c->interfaces & COMMAND_LINE_INTERFACES))
                        continue;
                for (const Parameter *p = c->parameters; p->member; p++)
                        if (!p->about && !p->is_operand)
                                fail_msg("%s: %s needs an .about", c->name, p->member);
                if (c->parameters->member && !c->example)
                        fail_msg("%s needs an .example", c->name);
                const Request q = asked(arena_textf(arena, "%s %s", c->name, c->example ? c->example : "").data);
                if (q.error != 0 || q.command != c)
                        fail_msg("the example of %s is rejected: %s", c->name, q.reason.data);
                assert_true(help_put(&b, text_from(c->name)));
                for (Text line, rest = buffer_text(&b); text_split(&rest, '\n', &line);)
                        assert_in_range(line.len, 0, TEXT_COLUMNS);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(a_command_has_the_options_of_its_row_and_no_other, setup, teardown),
                cmocka_unit_test_setup_teardown(a_command_is_known_by_all_its_words, setup, teardown),
                cmocka_unit_test_setup_teardown(values_are_checked_by_their_type, setup, teardown),
                cmocka_unit_test(every_choice_is_known_to_its_handler),
                cmocka_unit_test_setup_teardown(every_usage_fits_a_terminal, setup, teardown),
                cmocka_unit_test_setup_teardown(help_explains_every_option_and_gives_a_valid_example, setup, teardown),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
