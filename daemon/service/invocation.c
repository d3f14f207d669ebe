#include "service/invocation.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/notice.h"
#include "engine/change.h"
#include "engine/in_force.h"
#include "intake/intake.h"
#include "service/volume_watch.h"

typedef struct LoadRules {
        bool is_service;         /* The process becomes the service; otherwise an administrator runs it by hand. */
        bool checks_memory;      /* The configuration must leave the service enough memory. */
        bool opens_database;     /* The database may know changed IDs that make a warning obsolete. */
        bool may_be_provisional; /* The catch-all may have a former ID that only the database knows. */
        bool is_offline;         /* Secrets and the files beside the database are not read. */
} LoadRules;

static const LoadRules LOAD_RULES[LOAD_PURPOSE_MAX] = {
        [LOAD_TO_START] = { .is_service = true,
                            .checks_memory = true,
                            .opens_database = true,
                            .may_be_provisional = true },
        [LOAD_TO_START_AGAIN] = { .is_service = true, .checks_memory = true, .opens_database = true },
        [LOAD_TO_CHECK] = { .checks_memory = true },
        [LOAD_TO_CHECK_OFFLINE] = { .checks_memory = true, .is_offline = true },
        [LOAD_TO_PRINT] = { 0 },
        [LOAD_TO_RECOVER] = { .opens_database = true, .may_be_provisional = true },
};

/* Sets $CREDENTIALS_DIRECTORY, if it is unset, to the folder "credentials" beside the configuration. systemd sets
 * the variable for the service, but not for a command that root runs by hand. */
static void credentials_directory_set_default(const char *config_path, Arena *arena)
{
        const char *slash = strrchr(config_path, '/');
        const Text folder = slash ? (Text){ config_path, (size_t)(slash - config_path) } : TEXT(".");
        (void)setenv("CREDENTIALS_DIRECTORY", arena_join(arena, folder, TEXT("/credentials")).data, 0);
}

/* Returns whether this machine has recorded the people of an earlier configuration. */
static bool has_known_people_file(const Config *config, Arena *arena)
{
        return in_force_get(config->sqlite_path, KNOWN_PEOPLE_FILE, arena).data != NULL;
}

/* Loads the configuration files, and writes their errors and warnings to `problems`. The report is freed here,
 * because it holds the load's scratch memory, which a further attempt needs. */
static int config_files_load(const char *path, const LoadRules *rules, Buffer *problems, Config **ret)
{
        CLEANUP(report_freep) Report *report = report_new();
        int r;
        if (rules->is_offline)
                r = config_load_offline(path, clock_wall(), report, ret);
        else if (rules->checks_memory)
                r = config_load_to_run(path, clock_wall(), rules->is_service, report, ret);
        else
                r = config_load(path, clock_wall(), report, ret);
        report_write(report, problems);
        return r;
}

/* Loads a provisional configuration, whose catch-all may have a former ID. This is allowed only on a machine that
 * has a database to open or to restore, but has not recorded its people yet; otherwise it returns -EINVAL. */
static int provisional_load(const char *path, const LoadRules *rules, Config **ret)
{
        CLEANUP(config_unrefp) Config *config = NULL;
        const int r = config_load_provisional(path, clock_wall(), &config);
        if (r < 0)
                return r;

        const bool has_database = config->postgresql.conninfo.data || access(config->sqlite_path.data, F_OK) == 0;
        if (rules->is_service && !has_database)
                return -EINVAL;
        if (has_known_people_file(config, config->arena))
                return -EINVAL;
        *ret = steal(config);
        return 0;
}

/* Tries the files, and then the two fallbacks. After a fallback, `problems` is empty, because the service reports them. */
static int load_with_fallbacks(const char *path, const LoadRules *rules, Buffer *problems, Config **ret)
{
        const int error = config_files_load(path, rules, problems, ret);
        if (rules->is_service)
                notice_set_json(error < 0 ? config_logs_json(path, clock_wall()) : (*ret)->logs_json);
        if (error >= 0)
                return 0;

        /* The service falls back to the last active lists of people, so that it restarts even if those files are
         * broken. */
        int r = error;
        if (rules->is_service)
                r = config_load_in_force(path, clock_wall(), buffer_text(problems), ret);
        if (r < 0 && rules->may_be_provisional && error != -ENOMEM)
                r = provisional_load(path, rules, ret);
        if (r < 0)
                return r;
        problems->len = 0;
        return 0;
}

/* Has librdkafka validate the Kafka properties, and adds its error to `problems`. */
static int kafka_properties_check(const Config *config, Buffer *problems, Arena *arena)
{
        Text message;
        const int r = intake_check(&config->kafka, arena, &message);
        if (r < 0)
                buffer_putf(problems, "closedloopd.conf: in \"kafka\": " TEXT_F "\n", TEXT_ARG(message));
        return r;
}

static int config_errors_report(Text problems)
{
        if (notice_has_journal() || notice_is_json())
                notice_log(NOTICE_CONFIG_REFUSED, ABOUT_NOTHING, "\n" TEXT_F, TEXT_ARG(text_trim(problems)));
        else
                fprintf(stderr, TEXT_F, TEXT_ARG(problems));
        return EX_CONFIG;
}

int invocation_load(Invocation *invocation, LoadPurpose purpose)
{
        const LoadRules *rules = &LOAD_RULES[purpose];
        const char *path = invocation->config_path;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Buffer problems = buffer_in(arena);

        invocation_clear(invocation);
        if (!rules->is_service)
                credentials_directory_set_default(path, arena);
        if (purpose == LOAD_TO_START)
                invocation->volume_version = volume_version(path);

        if (load_with_fallbacks(path, rules, &problems, &invocation->config) < 0)
                return config_errors_report(buffer_text(&problems));
        const Config *config = invocation->config;
        if (kafka_properties_check(config, &problems, arena) < 0)
                return config_errors_report(buffer_text(&problems));

        if (rules->opens_database && !has_known_people_file(config, arena))
                invocation->withheld_warnings = arena_text(config->arena, buffer_text(&problems));
        else
                notice_warnings(buffer_text(&problems));
        return 0;
}

void invocation_clear(Invocation *invocation)
{
        invocation->config = config_unref(invocation->config);
        invocation->withheld_warnings = TEXT("");
}
