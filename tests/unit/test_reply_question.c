#include "survey.h"

#include "reply/reply_question.h"

/* `replies` are separated by "|". `expected` is a ReplyKind's name, or an outcome. */
static void all_mean(ReplyQuestion question, const char *expected, const char *replies)
{
        Text rest = text_from(replies);
        bool is_wrong = false;
        for (Text reply; text_split(&rest, '|', &reply);) {
                const ReplyIntent intent = reply_answer_read(question, reply, TEXT("Anna Berg"), arena).intent;
                const char *found = intent.outcome ? intent.outcome : reply_kind_text(intent.kind);
                if (strcmp(found, expected) != 0) {
                        print_error("\"" TEXT_F "\" means %s, not %s\n", TEXT_ARG(reply), found, expected);
                        is_wrong = true;
                }
        }
        assert_false(is_wrong);
}

static void a_yes_reports_the_contact(void **state UNUSED)
{
        static const char *const YES = "Yes|yes.|YES!|Yes 👍|Yep|Yes I did|Yes, all fine|Yes, she wants a refund"
                                       "|Yes. The technician comes tomorrow.|Hi,\n\nYes\n\nAna\nSent from my phone"
                                       "|Yes,\nit went well|Ja|Sí|Si|Sim|Oui, tout va bien|نعم";
        all_mean(ASKED_PLANNED_CALL, "spoke", YES);
        all_mean(ASKED_CONTACT, "spoke", YES);
}

static void a_doubtful_yes_is_a_note(void **state UNUSED)
{
        all_mean(ASKED_PLANNED_CALL, "note",
                 "Yes?|Yes and no|Yes, but she wasn't there|Yes, her assistant|Yes, tomorrow|Yes, we meet next week"
                 "|Yes, by email|Yes, last year|Yesterday was a holiday|Si viene mañana, la veo|Yes, no answer"
                 "|Ja, aber nur den Kollegen|Thanks|");
}

static void a_no_is_an_attempt_if_the_rep_has_tried(void **state UNUSED)
{
        static const char *const TRIED = "No, she was not at home|No. Anna was out|No, she didn't show up"
                                         "|Nein, sie war nicht da|Non, elle était absente|No, ella no estaba";
        static const char *const NOT_TRIED = "No, I forgot|No, I was ill|No, not yet|No, she comes tomorrow|No problem"
                                             "|No, should I?";
        all_mean(ASKED_PLANNED_CALL, "no-answer", TRIED);
        all_mean(ASKED_PLANNED_CALL, "no-answer", "No|no.|Nope|I did not|Unfortunately not|Nein|Não|لا");
        all_mean(ASKED_PLANNED_CALL, "note", NOT_TRIED);
        all_mean(ASKED_CONTACT, "no-answer", TRIED);
        all_mean(ASKED_CONTACT, "note", "No");
        assert_true(reply_answer_read(ASKED_CONTACT, TEXT("No, I forgot"), TEXT_NONE, arena).is_no);
        assert_false(reply_answer_read(ASKED_CONTACT, TEXT("No problem"), TEXT_NONE, arena).is_no);
}

static void an_outcome_answers_the_question_for_it(void **state UNUSED)
{
        all_mean(ASKED_OUTCOME, "recovered", "Recovered|recovered. She stays.|Zurückgewonnen");
        all_mean(ASKED_OUTCOME, "partly", "Partly|Partly recovered");
        all_mean(ASKED_OUTCOME, "lost", "Lost|Lost, unfortunately|Perdido");
        all_mean(ASKED_OUTCOME, "note", "Yes|Fine|Lost?|Not lost|Almost recovered|I lost her number|Lost the parcel");
}

static void done_answers_only_a_commitments_reminder(void **state UNUSED)
{
        all_mean(ASKED_COMMITMENT, "kept",
                 "Done|done.|Erledigt|C'est fait|Done, thanks|Yes, done|This is done"
                 "|Done. Sent this morning.|Done, I sent it yesterday|Ja, erledigt|Hi,\n\nDone\n\nAna");
        all_mean(ASKED_COMMITMENT, "note",
                 "Yes|Not done|Done?|Done by Friday|Done, except for the credit"
                 "|Done, but the part is missing|Done. The refund is still pending.|Done, I think|Done, or shall I "
                 "call?|Done, no, sorry"
                 "|Done, will send it tomorrow|Erledigt, bis auf die Gutschrift|Almost done");
        all_mean(ASKED_NOTHING, "note", "Yes|No|Done|Lost");
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_yes_reports_the_contact),
                cmocka_unit_test(a_doubtful_yes_is_a_note),
                cmocka_unit_test(a_no_is_an_attempt_if_the_rep_has_tried),
                cmocka_unit_test(an_outcome_answers_the_question_for_it),
                cmocka_unit_test(done_answers_only_a_commitments_reminder),
        };
        return cmocka_run_group_tests_name("reply_question", tests, make_arena, free_arena);
}
