/* main.c - parses the arguments, and passes control to the mode that they select. */
#include <curl/curl.h>
#include <getopt.h>
#include <locale.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sysexits.h>

#include "base/memory.h"
#include "base/notice.h"
#include "deliver/oauth.h"
#include "files/file.h"
#include "service/exit_code.h"
#include "service/offline.h"
#include "service/startup.h"

#define DEFAULT_CONFIG "/etc/closedloop/closedloopd.conf"

typedef struct Mode {
        char letter;      /* Its short option, or 0. */
        const char *name; /* Its long option, or NULL. */
        bool takes_file;  /* The option has an argument. */
        LoadPurpose purpose;
        int (*run)(Invocation *invocation); /* It returns the exit code. */
        const char *usage, *about;          /* NULL: --help does not list the mode. */
        const struct Mode *offline;         /* What --offline turns it into; NULL: the option is not allowed. */
} Mode;

enum {
        OPTION_OFFLINE = 255, /* What getopt_long() returns for --offline. */
};

static int service_mode(Invocation *invocation);
static int version_mode(Invocation *invocation);
static int help_mode(Invocation *invocation);

static const Mode CHECK_OFFLINE = {
        .purpose = LOAD_TO_CHECK_OFFLINE,
        .run = offline_check_checkout,
        .usage = "-t --offline [-c DIR]",
        .about = "check without secrets, database or network, for example in CI",
};

/* The first mode is the default. The options, the usage and the dispatch all come from this table. */
static const Mode MODES[] = {
        { .purpose = LOAD_TO_START,
          .run = service_mode,
          .usage = "[-c FILE]",
          .about = "run the daemon" },
        { .letter = 't',
          .purpose = LOAD_TO_CHECK,
          .run = offline_check_config,
          .usage = "-t [-c FILE]",
          .about = "check the configuration and run its scenario tests",
          .offline = &CHECK_OFFLINE },
        { .letter = 'T',
          .purpose = LOAD_TO_PRINT,
          .run = offline_print_config,
          .usage = "-T [-c FILE]",
          .about = "print the effective configuration with secrets masked" },
        { .letter = 'V', .name = "version", .run = version_mode, .usage = "-V", .about = "print the version" },
        { .name = "verify",
          .takes_file = true,
          .run = offline_verify_backup,
          .usage = "--verify BACKUP",
          .about = "check the integrity of a backup" },
        { .name = "restore",
          .takes_file = true,
          .purpose = LOAD_TO_RECOVER,
          .run = offline_restore_backup,
          .usage = "[-c FILE] --restore BACKUP",
          .about = "replace the database with a backup" },
        { .name = "forget",
          .takes_file = true,
          .purpose = LOAD_TO_RECOVER,
          .run = offline_repeat_erasures,
          .usage = "[-c FILE] --forget LIST",
          .about = "reapply the erasures in LIST at the next start" },
        { .name = "prune-people",
          .purpose = LOAD_TO_RECOVER,
          .run = offline_prune_people,
          .usage = "[-c FILE] --prune-people",
          .about = "forget the former people who have no history" },
        { .name = "stories", .takes_file = true, .run = offline_run_scenarios },
        { .letter = 'h', .name = "help", .run = help_mode },
};

/* ---- arguments -------------------------------------------------------------------------------------------------- */

static void mode_print(FILE *to, const char *prefix, const Mode *mode)
{
        fprintf(to, "%6s closedloopd %s\n           %s\n", prefix, mode->usage, mode->about);
}

static void usage_print(FILE *to)
{
        for (size_t i = 0; i < COUNT_OF(MODES); i++) {
                if (MODES[i].usage)
                        mode_print(to, i == 0 ? "usage:" : "", &MODES[i]);
                if (MODES[i].offline)
                        mode_print(to, "", MODES[i].offline);
        }
        fputs("\nThe default configuration file is " DEFAULT_CONFIG ".\n", to);
}

/* Returns what getopt_long() returns for the mode: its letter, or else a number that is no character. */
static int mode_option(const Mode *mode)
{
        return mode->letter ? mode->letter : 256 + (int)(mode - MODES);
}

static const Mode *mode_find(int option)
{
        for (size_t i = 0; i < COUNT_OF(MODES); i++)
                if (mode_option(&MODES[i]) == option)
                        return &MODES[i];
        return NULL;
}

/* Returns NULL if the arguments are invalid, or select more than one mode. */
static const Mode *arguments_parse(int argc, char **argv, Arena *arena, Invocation *invocation)
{
        char letters[2 * COUNT_OF(MODES) + sizeof("c:")] = "c:";
        struct option names[COUNT_OF(MODES) + 2] = { { "offline", no_argument, NULL, OPTION_OFFLINE } };
        size_t letter_count = sizeof("c:") - 1, name_count = 1;
        for (const Mode *mode = MODES; mode < MODES + COUNT_OF(MODES); mode++) {
                const int argument = mode->takes_file ? required_argument : no_argument;
                if (mode->letter)
                        letters[letter_count++] = mode->letter;
                if (mode->letter && mode->takes_file)
                        letters[letter_count++] = ':';
                if (mode->name)
                        names[name_count++] = (struct option){ mode->name, argument, NULL, mode_option(mode) };
        }

        const Mode *chosen = &MODES[0];
        int option, mode_count = 0;
        bool is_offline = false;
        while ((option = getopt_long(argc, argv, letters, names, NULL)) != -1) {
                if (option == 'c') {
                        invocation->config_path = config_main_path(optarg, arena).data;
                        continue;
                }
                if (option == OPTION_OFFLINE) {
                        is_offline = true;
                        continue;
                }
                chosen = mode_find(option);
                invocation->file = optarg;
                mode_count++;
        }
        if (!chosen || mode_count > 1 || optind < argc)
                return NULL;
        return is_offline ? chosen->offline : chosen;
}

/* ---- modes ------------------------------------------------------------------------------------------------------ */

static int service_mode(Invocation *invocation)
{
        if (curl_global_init(CURL_GLOBAL_DEFAULT) != 0)
                return EX_OSERR;
        const int code = startup_run_service(invocation);
        notice_flush(true);
        oauth_shutdown();
        curl_global_cleanup();
        return exit_code_await_journal(code);
}

static int version_mode(Invocation *invocation UNUSED)
{
        printf("closedloopd %s\n", CLOSEDLOOP_VERSION);
        return 0;
}

static int help_mode(Invocation *invocation UNUSED)
{
        usage_print(stdout);
        return 0;
}

/* ---- main ------------------------------------------------------------------------------------------------------- */

/* Secrets and customers' words are in memory. So there is no core dump, and other processes of the same user cannot read
 * the memory. LeakSanitizer, however, has to read it. */
static void memory_protect(void)
{
#ifndef __SANITIZE_ADDRESS__
        (void)prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
#endif
}

int main(int argc, char **argv)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        CLEANUP(invocation_clear) Invocation invocation = { .config_path = DEFAULT_CONFIG };

        const Mode *mode = arguments_parse(argc, argv, arena, &invocation);
        if (!mode) {
                usage_print(stderr);
                return EX_USAGE;
        }

        (void)umask(0077);
        (void)setlocale(LC_CTYPE, "C.UTF-8"); /* libcurl converts international domain names only in such a locale. */

        if (mode->purpose != LOAD_NOT_NEEDED) {
                memory_tune(true);
                memory_protect();
                const int code = invocation_load(&invocation, mode->purpose);
                if (code != 0)
                        return exit_code_await_journal(code);
        }
        return mode->run(&invocation);
}
