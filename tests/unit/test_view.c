#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>

#include "commands/command.h"
#include "commands/sheet.h"
#include "files/file.h"
#include "render/template.h"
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

static const char *source_read(Arena *arena, const char *path)
{
        Text source;
        assert_int_equal(file_read(arena, path, 1 << 17, &source), 0);
        return arena_text(arena, source).data;
}

/* A page is parsed together with the navigation and the footer, as it is served. */
static void every_page_parses_with_eight_levels_to_spare(void **state)
{
        (void)state;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        glob_t pages;
        assert_int_equal(glob("daemon/interfaces/pages/html/*.html", 0, NULL, &pages), 0);
        assert_int_equal(glob("daemon/interfaces/pages/html/parts/*.html", GLOB_APPEND, NULL, &pages), 0);
        for (size_t i = 0; i < pages.gl_pathc; i++) {
                Buffer b = buffer_in(arena);
                const char *source = source_read(arena, pages.gl_pathv[i]);
                for (int level = 0; level < 8; level++)
                        source = arena_textf(arena, "{?a}%s{/}", source).data;
                if (strstr(source, PAGE_MAIN))
                        sheet_put_framed(&b, source, NULL, NULL);
                else
                        view_put_html(&b, source, NULL, NULL);
        }
        globfree(&pages);
}

static void sections_over_data_nest_as_deeply_as_any_other(void **state)
{
        (void)state;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const char *view = "{name}";
        for (int level = 1; level < TEMPLATE_DEPTH_MAX; level++)
                view = arena_textf(arena, "{*.}%s{/}", view).data;
        assert_view(arena_textf(arena, "{*list}%s{/}", view).data, "joeana");
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(values_have_forms),
                cmocka_unit_test(a_test_chooses_what_is_shown),
                cmocka_unit_test(a_list_repeats_and_names_are_looked_for_around_it),
                cmocka_unit_test(long_lines_are_broken_and_short_ones_padded),
                cmocka_unit_test(every_command_has_a_view_whose_sections_end),
                cmocka_unit_test(every_page_parses_with_eight_levels_to_spare),
                cmocka_unit_test(sections_over_data_nest_as_deeply_as_any_other),
        };
        (void)setenv("TZ", "UTC", 1);
        return cmocka_run_group_tests(tests, NULL, NULL);
}
