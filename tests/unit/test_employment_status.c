#include "survey.h"

#include "roster/employment_status.h"

static void statuses_check(const char *statuses, bool expected)
{
        for (Text rest = text_from(statuses), status; text_split(&rest, ';', &status);)
                if (employment_status_is_inactive(status) != expected)
                        fail_msg("\"" TEXT_F "\" should %smean that the person has left", TEXT_ARG(status),
                                 expected ? "" : "not ");
}

static void a_whole_inactive_status_counts_in_any_spelling(void **state UNUSED)
{
        statuses_check("Terminated;TERMINATED; terminated. ;Inactive;In-active;NOT_ACTIVE;No;N;FALSE;0;0.0;Ex-Employee;"
                       "INACTIVE (left);Terminated - Voluntary;Ausgeschieden;Gekündigt;nicht aktiv;Nein;Baja;"
                       "Inactivo/a;Non\u00a0actif;Désactivé;Sorti(e);Não;Desligada;غير نشط;لا",
                       true);
}

static void leave_and_longer_texts_do_not_count(void **state UNUSED)
{
        statuses_check(";-;a;Active;Yes;1;10;F;Active, not billable;Not billable;On leave;Sick leave;No, on leave;"
                       "Inactive (sick leave);Inactive - parental;Temporarily inactive;Not terminated;Suspended;"
                       "Terminated 2031-06-30;Notice given;Left early;N/A;Baja médica;De baja;Krank;Congé maladie;"
                       "Afastado;إجازة مرضية",
                       false);
}

static void the_most_specific_column_decides(void **state UNUSED)
{
        statuses_check("Full-time | No;Active | Terminated;Inactive | True;Married | Inactive", true);
        statuses_check("On leave | No;Separated | Active;Active | False;Yes | False;Inactive | Baja médica", false);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_whole_inactive_status_counts_in_any_spelling),
                cmocka_unit_test(leave_and_longer_texts_do_not_count),
                cmocka_unit_test(the_most_specific_column_decides),
        };
        return cmocka_run_group_tests_name("employment_status", tests, make_arena, free_arena);
}
