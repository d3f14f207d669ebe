#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "text/name_index.h"

/* Short ASCII names are looked up by a fast path, which must agree with name_key(). */
static void a_name_is_found_as_it_was_added(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        for (int c = '!'; c <= '~'; c++) {
                NameIndex *index = name_index_new(arena);
                const Text name = arena_textf(arena, "O%cBrien", c);
                name_index_add(index, name, TEXT("found"));
                if (!text_is(name_index_find(index, name), "found"))
                        fail_msg("%s was not found", name.data);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_name_is_found_as_it_was_added),
        };
        return cmocka_run_group_tests_name("name_index", tests, NULL, NULL);
}
