/* Each folder of tests/conf-bad is a configuration with something wrong: the files that differ from those in base/,
 * the names of files that are missing (remove), and what has to be said on standard error (expect), followed by the
 * subjects of the faults that status lists.
 * With a folder `before`, its files are laid over base/ and loaded first, and the test is a reload. With a file `no-memory`, the
 * table of territories is large, and the memory limit is 128 MiB and exhausted.
 * CONF_BAD_WRITE=1 writes what is said into the expect files, to be read before it is committed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config/config.h"
#include "folder_copy.h"

#define ROOT "tests/conf-bad"

enum {
        CASES_MAX = 400,
        LARGE_TABLE_ROWS = 5000
};

static struct CMUnitTest cases[CASES_MAX];
static size_t case_count;

/* Friday, 2026-11-20 08:00 UTC. */
static const WallTime NOW = { INT64_C(1795161600000000) };

static bool is_memory_exhausted;

/* tests.mk links this test with --wrap for both functions. */
size_t __real_memory_available_with_threads(int threads, size_t freed_bytes);
size_t __wrap_memory_available_with_threads(int threads, size_t freed_bytes);
int64_t __real_memory_limit(void), __wrap_memory_limit(void);

size_t __wrap_memory_available_with_threads(int threads, size_t freed_bytes)
{
        return is_memory_exhausted ? 0 : __real_memory_available_with_threads(threads, freed_bytes);
}

int64_t __wrap_memory_limit(void)
{
        return is_memory_exhausted ? 128 << 20 : __real_memory_limit();
}

static void remove_files(const char *name, const char *folder)
{
        char path[FOLDER_PATH_BYTES];
        (void)snprintf(path, sizeof(path), ROOT "/%s/remove", name);
        char *list = file_content(path, NULL);
        for (char *rest = list, *line; list && (line = strsep(&rest, "\n"));) {
                if (line[0] == '\0')
                        continue;
                (void)snprintf(path, sizeof(path), "%s/%s", folder, line);
                folder_remove(path);
        }
        free(list);
}

static int folder_load(const char *folder, Report *report, Config **ret)
{
        char path[FOLDER_PATH_BYTES];
        (void)snprintf(path, sizeof(path), "%s/credentials", folder);
        (void)setenv("CREDENTIALS_DIRECTORY", path, 1);
        (void)snprintf(path, sizeof(path), "%s/closedloopd.conf", folder);
        return config_load(path, NOW, report, ret);
}

/* NULL if the test is no reload. */
static Config *running_load(const char *name, const char *folder)
{
        char path[FOLDER_PATH_BYTES];
        Config *running = NULL;
        CLEANUP(report_freep) Report *report = report_new();
        (void)snprintf(path, sizeof(path), ROOT "/%s/before", name);
        if (access(path, F_OK) != 0)
                return NULL;
        folder_lay(path, folder);
        assert_int_equal(folder_load(folder, report, &running), 0);
        return running;
}

static Text report_of(const char *folder, const Config *running, Arena *arena)
{
        Config *config = NULL;
        CLEANUP(report_freep) Report *report = report_new();
        int r = running ? config_reload(running, running->known_people, NOW, report, &config)
                        : folder_load(folder, report, &config);
        const int refusal = is_memory_exhausted ? -ENOMEM : -EINVAL;
        assert_int_equal(r, report->errors > 0 ? refusal : 0);
        assert_true((config == NULL) == (report->errors > 0));
        Buffer b = buffer_in(arena);
        report_write(report, &b);
        for (size_t i = 0; config && i < config->faults.count; i++)
                buffer_putf(&b, "in status: " TEXT_F "\n", TEXT_ARG(config->faults.first[i].subject));
        config_unref(config);
        Buffer said = buffer_in(arena);
        for (Text rest = buffer_text(&b); rest.len > 0;) {
                const bool is_folder = text_starts(rest, text_from(folder));
                buffer_put(&said, is_folder ? TEXT("DIR") : (Text){ rest.data, 1 });
                rest = text_from_offset(rest, is_folder ? strlen(folder) : 1);
        }
        return buffer_text(&said);
}

static void expect(const char *name, Text said)
{
        /* The word that stands for every secret in these folders. */
        assert_null(said.data ? strstr(said.data, "hunter2") : NULL);
        char path[FOLDER_PATH_BYTES];
        (void)snprintf(path, sizeof(path), ROOT "/%s/expect", name);
        if (getenv("CONF_BAD_WRITE"))
                file_write(path, said.data ? said.data : "", said.len, 0644);
        char *expected = file_content(path, NULL);
        if (!expected)
                fail_msg("%s is missing; said was:\n" TEXT_F, path, TEXT_ARG(said));
        bool is_equal = text_is(said, expected);
        if (!is_equal)
                print_error("%s expects:\n%sbut this is said:\n" TEXT_F, path, expected, TEXT_ARG(said));
        free(expected);
        assert_true(is_equal);
}

static void territories_enlarge(const char *folder)
{
        char path[FOLDER_PATH_BYTES];
        (void)snprintf(path, sizeof(path), "%s/territories.csv", folder);
        FILE *file = fopen(path, "w");
        assert_non_null(file);
        (void)fputs("territory,owner\n", file);
        for (int i = 0; i < LARGE_TABLE_ROWS; i++)
                (void)fprintf(file, "%05d,ana\n", i);
        assert_int_equal(fclose(file), 0);
}

static void check_folder(void **state)
{
        const char *name = *state;
        char folder[] = "/tmp/conf-bad-XXXXXX", path[FOLDER_PATH_BYTES];
        Arena *arena = arena_new(4096);
        assert_non_null(mkdtemp(folder));
        folder_lay(ROOT "/base", folder);
        is_memory_exhausted = false;
        Config *running = running_load(name, folder);
        remove_files(name, folder);
        (void)snprintf(path, sizeof(path), ROOT "/%s", name);
        folder_lay(path, folder);
        (void)snprintf(path, sizeof(path), ROOT "/%s/no-memory", name);
        is_memory_exhausted = access(path, F_OK) == 0;
        if (is_memory_exhausted)
                territories_enlarge(folder);
        Text said = report_of(folder, running, arena);
        config_unref(running);
        folder_remove(folder);
        expect(name, said);
        arena_free(arena);
}

/* The base configuration is a folder like the others; it expects nothing to be said. */
static void find_cases(void)
{
        struct dirent **entries;
        int count = scandir(ROOT, &entries, NULL, alphasort);
        for (int i = 0; i < count; i++) {
                if (entries[i]->d_name[0] != '.' && case_count < CASES_MAX) {
                        char *name = strdup(entries[i]->d_name);
                        cases[case_count++] = (struct CMUnitTest){ name, check_folder, NULL, NULL, name };
                }
                free(entries[i]);
        }
        if (count >= 0)
                free(entries);
}

int main(void)
{
        find_cases();
        if (case_count < 50 || case_count == CASES_MAX) {
                print_error("%zu folders in " ROOT " are too few, or need a higher CASES_MAX\n", case_count);
                return 1;
        }
        (void)setenv("CLOSEDLOOP_TEST_EMPTY", "", 1);
        int failed = _cmocka_run_group_tests("conf_bad", cases, case_count, NULL, NULL);
        for (size_t i = 0; i < case_count; i++)
                free(cases[i].initial_state);
        return failed;
}
