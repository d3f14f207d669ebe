/* When a missing backup makes the service unhealthy. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/clock.h"
#include "runtime/maintenance.h"
#include "store/meta.h"

static Config config = { .backup.directory = { "/backups", sizeof("/backups") - 1 } };
static Config *const config_in_force = &config;

static WallTime days_ago(int days)
{
        return wall_sub(clock_wall(), span_times(SPAN_DAY, days));
}

/* Returns whether a service that has been running on the store for `hours` reports a problem. */
static bool is_unhealthy_after_start(Store *store, int hours)
{
        Maintenance m = { .config = &config_in_force };
        maintenance_load(&m, store);
        m.started_at.us -= hours * SPAN_HOUR.us;
        return backup_trouble(&m).data != NULL;
}

static void meta_set(Store *store, const char *key, Text value)
{
        assert_int_equal(store_begin(store), 0);
        assert_true(store_end(store, store_meta_set(store, key, value)) >= 0);
}

static void a_backup_is_missed_two_days_after_the_first_start_or_the_last_one(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        CLEANUP(store_freep) Store *store = NULL;
        Text message;
        assert_int_equal(store_open(":memory:", arena, &store, &message), 0);
        assert_false(is_unhealthy_after_start(store, 2));
        assert_int_equal(store_meta_integer(store, "backup_awaited_since", arena, &(int64_t){ 0 }), 1);

        meta_set(store, "backup_awaited_since", arena_textf(arena, "%lld", (long long)days_ago(3).us));
        assert_false(is_unhealthy_after_start(store, 0)); /* The timer may still catch up. */
        assert_true(is_unhealthy_after_start(store, 2));

        meta_set(store, "last_backup", arena_textf(arena, "%lld 1 /elsewhere/copy.db", (long long)days_ago(1).us));
        assert_false(is_unhealthy_after_start(store, 2));
        meta_set(store, "last_backup", arena_textf(arena, "%lld 1 /elsewhere/copy.db", (long long)days_ago(3).us));
        assert_true(is_unhealthy_after_start(store, 2));
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_backup_is_missed_two_days_after_the_first_start_or_the_last_one),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
