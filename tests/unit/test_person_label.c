#include "survey.h"

#include "roster/person_label.h"

/* In the order of their IDs. */
static const Person PERSONS[] = {
        { TEXT("010403"), TEXT("Ana Lima") },      { TEXT("010404") },
        { TEXT("12"), TEXT("Ben Okoye") },         { TEXT("3"), TEXT("Cleo Marin") },
        { TEXT("ana"), TEXT("Ana Souza") },        { TEXT("ana2"), TEXT("Ana Reis") },
        { TEXT("joe.marsh"), TEXT("MARSH, Joe") }, { TEXT("mail"), TEXT("Max Ail") },
};
static const Roster ROSTER = { PERSONS, COUNT_OF(PERSONS) };

static void a_label_leaves_out_what_adds_nothing(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "010403", "Ana Lima (010403)" }, { "010404", "010404" },       { "ana", "ana" },
                { "ana2", "Ana Reis (ana2)" },     { "joe.marsh", "joe.marsh" }, { "unknown", "unknown" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++)
                assert_text(person_label(&ROSTER, text_from(cases[i][0]), arena), cases[i][1]);
}

static void a_sentence_names_people_and_nothing_else(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "ask 010403.", "ask Ana Lima (010403)." },
                { "12 is away: 3 stands in", "Ben Okoye (12) is away: Cleo Marin (3) stands in" },
                { "delivery failed for \"12\": HTTP 400", "delivery failed for \"12\" (Ben Okoye): HTTP 400" },
                { "#12 from 3 to 12", "#12 from Cleo Marin (3) to Ben Okoye (12)" },
                { "3 of 12 removed: 3, 12", "3 of 12 removed: Cleo Marin (3), Ben Okoye (12)" },
                { "will be reassigned: 3 of 12, 12 of 3",
                  "will be reassigned: 3 of Ben Okoye (12), 12 of Cleo Marin (3)" },
                { "the alert to mail is queued on channel mail",
                  "the alert to Max Ail (mail) is queued on channel mail" },
                { "closedloopctl queue 010403\n010403", "closedloopctl queue 010403\nAna Lima (010403)" },
                { "case 12 has 3 attempts, from 3 to 12 Jan, 12:03; tries = 3 -> 12" },
                { "customer 010403, territory \"010403\", --by 010403" },
                { "Ana Lima (010403) is away; Ana Lima has the ID 010403" },
                { "and links: 12, formerly 3; 3, formerly ana",
                  "and links: Ben Okoye (12), formerly 3; Cleo Marin (3), formerly ana" },
                { "partition 3: 3 of 12 records" },
                { "" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++)
                assert_text(person_labels_insert(&ROSTER, text_from(cases[i][0]), arena), cases[i][1] ?: cases[i][0]);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_label_leaves_out_what_adds_nothing),
                cmocka_unit_test(a_sentence_names_people_and_nothing_else),
        };
        return cmocka_run_group_tests_name("person_label", tests, make_arena, free_arena);
}
