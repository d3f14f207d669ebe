#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>

#include "commands/command.h"
#include "render/view.h"

static const char DATA[] = "{\"name\":\"ana\",\"none\":null,\"zero\":0,\"list\":[{\"n\":1,\"name\":\"joe\"},{\"n\":2}],"
                           "\"empty\":[],\"is\":true,\"at\":\"2026-11-20T07:43:58.123Z\",\"words\":[\"a\",\"b\"],"
                           "\"said\":\"one two three four five six seven eight nine ten eleven twelve thirteen "
                           "fourteen\",\"half\":0.5,\"seconds\":3723}";

static void assert_view(const char *view, const char *expected)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const JsonValue *root = NULL;
        Buffer b = buffer_in(arena);
        assert_int_equal(json_read_in(arena, text_from(DATA), &root), JSON_FAULT_NONE);
        view_put(&b, view, root);
        assert_string_equal(buffer_text(&b).data, expected);
}

static void values_have_forms(void **state)
{
        (void)state;
        assert_view("{name}|{name:5}|{none}|{half}|{is}|{words}|{nothing}", "ana|ana  ||0.5|yes|a, b|");
        assert_view("{zero:>3}|{at:time}|{none:time}|{list:+case}|{zero:+case}",
                    "  0|2026-11-20 07:43+00:00|-|2 cases|0 cases");
        assert_view("{none|name}|{list:count}|{seconds:clock}", "ana|2|1:02:03");
}

static void a_test_chooses_what_is_shown(void **state)
{
        (void)state;
        assert_view("{?name}a{/}{?none}b{/}{?zero}c{/}{?empty}d{/}{?is}e{/}", "ae");
        assert_view("{?none}a{?name}b{/}{;}c{?is}d{;}e{/}{/}", "cd");
        assert_view("{?name=joe,ana}a{/}{?name!=ana}b{/}{?list>1}c{/}{?zero>0}d{/}{?is=yes}e{/}", "ace");
}

static void a_list_repeats_and_names_are_looked_for_around_it(void **state)
{
        (void)state;
        assert_view("{*list}{#}:{n} {name}{,}{/}", "1:1 joe, 2:2 ana");
        assert_view("{*empty}a{/}{*none}b{/}{*words}{.}{?#=1}!{/}{/}", "a!b");
        assert_view("{*list}{%.}{@}={.} {/}{/}", "n=1 name=joe n=2 ");
}

static void long_lines_are_broken_and_short_ones_padded(void **state)
{
        (void)state;
        assert_view("  said {~}{said}{/}\n{<6}({name}){/}|",
                    "  said one two three four five six seven eight nine ten eleven twelve thirteen\n"
                    "       fourteen\n(ana) |");
}

/* A section that does not end, or ends twice, would end the process. */
static void every_command_has_a_view_whose_sections_end(void **state)
{
        (void)state;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        EACH_COMMAND (c) {
                Buffer b = buffer_in(arena);
                view_put(&b, c->view ? c->view : "", NULL);
        }
}

static void every_page_parses_and_its_parts_exist(void **state)
{
        (void)state;
        static char source[1 << 17];
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        glob_t pages;
        assert_int_equal(glob("daemon/interfaces/pages/html/*.html", 0, NULL, &pages), 0);
        assert_int_equal(glob("daemon/interfaces/pages/html/parts/*.html", GLOB_APPEND, NULL, &pages), 0);
        for (size_t i = 0; i < pages.gl_pathc; i++) {
                Buffer b = buffer_in(arena);
                FILE *file = fopen(pages.gl_pathv[i], "re");
                assert_non_null(file);
                source[fread(source, 1, sizeof(source) - 1, file)] = '\0';
                assert_true(feof(file));
                assert_int_equal(fclose(file), 0);
                view_put_html(&b, source, NULL, NULL);
        }
        globfree(&pages);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(values_have_forms),
                cmocka_unit_test(a_test_chooses_what_is_shown),
                cmocka_unit_test(a_list_repeats_and_names_are_looked_for_around_it),
                cmocka_unit_test(long_lines_are_broken_and_short_ones_padded),
                cmocka_unit_test(every_command_has_a_view_whose_sections_end),
                cmocka_unit_test(every_page_parses_and_its_parts_exist),
        };
        (void)setenv("TZ", "UTC", 1);
        return cmocka_run_group_tests(tests, NULL, NULL);
}
