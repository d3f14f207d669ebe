#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/memory.h"
#include "base/must.h"

typedef struct Tree {
        char folder[64];
        char groups[96];
} Tree;

/* Folders are made on the way. */
static void tree_write(const Tree *tree, const char *name, const char *text)
{
        char path[256];
        (void)snprintf(path, sizeof(path), "%s/%s", tree->folder, name);
        for (char *slash = strchr(path + strlen(tree->folder) + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
                *slash = '\0';
                (void)mkdir(path, 0700);
                *slash = '/';
        }
        FILE *file = fopen(path, "w");
        assert_non_null(file);
        assert_true(fputs(text, file) >= 0);
        assert_int_equal(fclose(file), 0);
}

static int tree_make(void **state)
{
        Tree *tree = calloc(1, sizeof(*tree));
        must(tree != NULL);
        (void)snprintf(tree->folder, sizeof(tree->folder), "/tmp/closedloop-memory-XXXXXX");
        must(mkdtemp(tree->folder) != NULL);
        (void)snprintf(tree->groups, sizeof(tree->groups), "%s/groups", tree->folder);
        *state = tree;
        return 0;
}

static int tree_remove(void **state)
{
        Tree *tree = *state;
        char command[128];
        (void)snprintf(command, sizeof(command), "rm -r '%s'", tree->folder);
        int r = system(command);
        free(tree);
        return r;
}

static int64_t limit_of(const Tree *tree)
{
        return memory_limit_of(tree->groups, tree->folder);
}

static void the_smallest_limit_of_a_unit_and_its_slices_counts(void **state)
{
        const Tree *tree = *state;
        tree_write(tree, "groups", "0::/system.slice/closedloopd.service\n");
        tree_write(tree, "system.slice/closedloopd.service/memory.max", "max\n");
        tree_write(tree, "system.slice/closedloopd.service/memory.high", "300000000\n");
        tree_write(tree, "system.slice/memory.max", "200000000\n");
        assert_int_equal(limit_of(tree), 200000000);
        tree_write(tree, "system.slice/closedloopd.service/memory.high", "100000000\n");
        assert_int_equal(limit_of(tree), 100000000);
}

static void an_old_tree_has_its_limit_below_memory(void **state)
{
        const Tree *tree = *state;
        tree_write(tree, "groups", "5:cpu,cpuacct:/a\n4:memory:/a/b\n0::/\n");
        tree_write(tree, "memory/a/b/memory.limit_in_bytes", "9223372036854771712\n");
        tree_write(tree, "memory/a/memory.limit_in_bytes", "67108864\n");
        assert_int_equal(limit_of(tree), 67108864);
}

static void a_container_that_sees_the_path_outside_has_the_limit_of_its_tree(void **state)
{
        const Tree *tree = *state;
        tree_write(tree, "groups", "4:memory:/docker/0123456789abcdef\n");
        tree_write(tree, "memory/memory.limit_in_bytes", "67108864\n");
        assert_int_equal(limit_of(tree), 67108864);
}

static void the_room_in_a_unit_is_shared_by_its_processes(void **state)
{
        const Tree *tree = *state;
        tree_write(tree, "groups", "0::/system.slice/closedloopd.service\n");
        assert_int_equal(memory_room_of(tree->groups, tree->folder), INT64_MAX);
        tree_write(tree, "system.slice/closedloopd.service/memory.max", "64000000\n");
        tree_write(tree, "system.slice/closedloopd.service/memory.stat", "anon 24000000\nfile 39000000\nanon_thp 0\n");
        assert_int_equal(memory_room_of(tree->groups, tree->folder), 40000000);
}

static void no_limit_is_none(void **state)
{
        const Tree *tree = *state;
        assert_int_equal(limit_of(tree), INT64_MAX);
        tree_write(tree, "groups", "0::/\n");
        assert_int_equal(limit_of(tree), INT64_MAX);
}

static void a_share_keeps_within_its_bounds(void **state UNUSED)
{
        assert_true(memory_limit() > 0 && memory_limit() < INT64_MAX);
        assert_int_equal(memory_share(1, 0, 1000), 1000);
        assert_int_equal(memory_share(1 << 30, 5000, 6000), 5000);
}

#define IN_TREE(test) cmocka_unit_test_setup_teardown(test, tree_make, tree_remove)

int main(void)
{
        const struct CMUnitTest tests[] = {
                IN_TREE(the_smallest_limit_of_a_unit_and_its_slices_counts),
                IN_TREE(an_old_tree_has_its_limit_below_memory),
                IN_TREE(a_container_that_sees_the_path_outside_has_the_limit_of_its_tree),
                IN_TREE(the_room_in_a_unit_is_shared_by_its_processes),
                IN_TREE(no_limit_is_none),
                cmocka_unit_test(a_share_keeps_within_its_bounds),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
