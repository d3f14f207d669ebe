#include "service/offline.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sysexits.h>
#include <unistd.h>

#include "base/clock.h"
#include "config/channel_usage.h"
#include "config/credential_directory.h"
#include "config/team_channel.h"
#include "engine/change.h"
#include "engine/in_force.h"
#include "rehearsal/stories.h"
#include "service/exit_code.h"
#include "service/people_prune.h"
#include "service/recovery.h"
#include "store/file.h"
#include "text/sink.h"

/* Lowers this process's CPU priority, so that a daemon on the same machine can send its alerts first. */
static void priority_lower(void)
{
        (void)!nice(10);
}

/* ---- the configuration ------------------------------------------------------------------------------------------- */

static void warnings_print(const Config *config, Arena *arena)
{
        Buffer warnings = buffer_in(arena);
        channel_warnings_write(config, &warnings);
        team_warnings_write(config, clock_wall(), &warnings);
        config_write_unused(config, NULL, &warnings);
        credential_directory_warn(config->folder, &warnings);
        fputs(buffer_text(&warnings).data, stderr);
}

/* Returns whether a reload is possible, and prints any objection. A reload may refuse valid files because of how
 * they differ from the active configuration. That configuration is read from the files beside the database, so this
 * works while the daemon runs. */
static bool reload_check(const Config *config)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(64 * 1024);
        Change change;
        const int r = change_look(config, clock_wall(), arena, &change);
        if (r == -EACCES)
                fputs("warning: this user cannot read the active configuration, so the files were not compared with "
                      "it\n",
                      stderr);
        if (r < 0) /* There is no active configuration to compare with. */
                return true;

        const bool is_refused = change.policies.data != NULL;
        Text objection;
        if (change_check(&change, false, arena, &objection) < 0)
                fprintf(stderr, "%s" TEXT_F,
                        is_refused ? ""
                                   : "warning: a reload will ask you to confirm this "
                                     "change\n",
                        TEXT_ARG(objection));
        return !is_refused;
}

/* Returns whether the results of the scenario tests allow a reload. `tolerated` lists those that failed before. */
static bool scenarios_check(const Config *config, Text tolerated, Arena *arena)
{
        const StoryResults results = stories_play(config->path.data, arena);
        const StoryVerdict verdict = stories_judge(&results, tolerated, arena);
        const Text report = sink_terminal(arena, arena_join(arena, verdict.warning, verdict.refusal));
        fprintf(stderr, TEXT_F, TEXT_ARG(report));
        return !verdict.refusal.data;
}

int offline_check_config(Invocation *invocation)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        warnings_print(invocation->config, arena);
        const bool can_reload = reload_check(invocation->config);
        const Text tolerated = in_force_get(invocation->config->sqlite_path, STORIES_TOLERATED, arena);
        const bool passes_scenarios = scenarios_check(invocation->config, tolerated, arena);
        return can_reload && passes_scenarios ? 0 : EX_CONFIG;
}

static void unchecked_print(const Config *config)
{
        fputs("notice: the following are not checked offline; run closedloopd -t on the server to check them:\n",
              stderr);
        for (size_t i = 0; i < config->unchecked_count; i++)
                fprintf(stderr, "    " TEXT_F "\n", TEXT_ARG(config->unchecked[i]));
        fputs("    the differences from the running configuration, such as a changed policy without a new version\n",
              stderr);
}

int offline_check_checkout(Invocation *invocation)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        warnings_print(invocation->config, arena);
        unchecked_print(invocation->config);
        return scenarios_check(invocation->config, TEXT_NONE, arena) ? 0 : EX_CONFIG;
}

int offline_print_config(Invocation *invocation)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16 * 1024);
        Buffer b = buffer_in(arena);
        config_write(invocation->config, &b);
        const Text text = buffer_text(&b);
        printf(TEXT_F, TEXT_ARG(text));
        return exit_code_after_stdout_flush();
}

/* Makes the kernel kill this process, and not the daemon, if memory runs out. */
static void oom_score_raise(void)
{
        FILE *score = fopen("/proc/self/oom_score_adj", "we");
        if (!score)
                return;
        (void)fputs("1000", score);
        (void)fclose(score);
}

int offline_run_scenarios(Invocation *invocation)
{
        oom_score_raise();
        (void)prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
        priority_lower();

        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Text json = stories_play(invocation->file, arena).json;
        printf(TEXT_F "\n", TEXT_ARG(json));
        return exit_code_after_stdout_flush();
}

/* ---- backups ----------------------------------------------------------------------------------------------------- */

/* Prints the result of a task, and returns its exit code. */
static int result_print(int error, Text message)
{
        fprintf(error < 0 ? stderr : stdout, "closedloopd: " TEXT_F "\n", TEXT_ARG(message));
        if (error >= 0)
                return exit_code_after_stdout_flush();
        /* Here -EEXIST means that the old database cannot be set aside. Nothing is wrong with the configuration. */
        if (error == -EEXIST)
                return EX_CANTCREAT;
        return exit_code_of_error(error);
}

int offline_verify_backup(Invocation *invocation)
{
        priority_lower();

        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text message = TEXT("the backup passed the integrity check");
        const int r = store_verify(invocation->file, arena, &message);
        const int code = result_print(r, message);
        return r == -ENOENT || r == -EACCES ? EX_NOINPUT : code;
}

int offline_restore_backup(Invocation *invocation)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text message = TEXT_NONE;
        const int r = recovery_restore(invocation->config, invocation->file, arena, &message);
        return result_print(r, message);
}

int offline_repeat_erasures(Invocation *invocation)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text message = TEXT_NONE;
        const int r = recovery_add_to_erasure_journal(invocation->config, invocation->file, arena, &message);
        return result_print(r, message);
}

int offline_prune_people(Invocation *invocation)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text message = TEXT_NONE;
        const int r = people_prune(invocation->config, arena, &message);
        return result_print(r, sink_terminal(arena, message));
}
