#include "init_add.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "ctl/file_writer.h"
#include "init_add_fields.h"
#include "init_add_rules.h"
#include "init_report.h"
#include "text/name_index.h"

enum {
        SOURCE_NAME_BYTES_MAX = 40 /* The names of its rules, and perhaps of its score, begin with it. */
};

static Text path_in_directory(const InitRun *x, Text name)
{
        return arena_join(x->q->arena, x->args->directory, TEXT("/"), name);
}

static Text new_file_name(const InitRun *x, const char *folder)
{
        return arena_textf(x->q->arena, "%s/%s.conf", folder, x->args->add_source.data);
}

/* ---- Arguments ---- */

static bool name_check(const InitRun *x)
{
        const Text name = x->args->add_source;
        if (name.len > 0 && name.len <= SOURCE_NAME_BYTES_MAX && char_is_letter(name.data[0]) &&
            text_is_word(name, "_-"))
                return true;
        return request_fail(x->q, ERROR_USAGE,
                            "--add-source must be a name such as renewal: a letter, followed by letters, digits, "
                            "hyphens and underscores, and at most %d in all",
                            SOURCE_NAME_BYTES_MAX);
}

static bool tables_refuse(const InitRun *x)
{
        const InitArgs *a = x->args;
        if (!a->people.data && !a->territories.data && !a->accounts.data && a->column.count == 0)
                return true;
        return request_fail(x->q, ERROR_USAGE,
                            "--people, --territories, --accounts and --column cannot be used with --add-source, "
                            "because it changes no existing file; the new source uses the installation's tables");
}

static void ignored_flags_warn(const InitRun *x)
{
        const InitArgs *a = x->args;
        const struct {
                const char *name;
                const void *value;
        } flags[] = {
                { "brokers", a->brokers.data },
                { "registry", a->registry.data },
                { "registry-user", a->registry_user.data },
                { "registry-password-file", a->registry_password_file.data },
                { "kafka-property", a->kafka_property.count > 0 ? a->kafka_property.texts : NULL },
                { "kafka-password-file", a->kafka_password_file.data },
                { "date-order", a->date_order.data },
                { "rep", a->rep.data },
                { "manager", a->manager.data },
                { "notify", a->notify.data },
                { "notify-url-file", a->notify_url_file.data },
                { "rep-chat-name", a->rep_chat_name.data },
                { "manager-chat-name", a->manager_chat_name.data },
                { "from", a->from.data },
                { "smtp", a->smtp.data },
                { "smtp-user", a->smtp_user.data },
                { "smtp-password-file", a->smtp_password_file.data },
                { "time-zone", a->time_zone.data },
                { "window", a->window.data },
                { "hours", a->hours.data },
                { "url", a->url.data },
                { "listen", a->listen.data },
        };
        Buffer given = buffer_in(x->q->arena);
        for (size_t i = 0; i < COUNT_OF(flags); i++)
                if (flags[i].value)
                        buffer_putf(&given, "%s--%s", given.len > 0 ? ", " : "", flags[i].name);
        if (given.len > 0)
                fprintf(x->prompt.out, "The installation's own settings apply, so these flags are ignored: %s.\n",
                        buffer_text(&given).data);
}

/* An OAuth client can only be defined in the main file. */
static bool oauth_polling_refuse(InitRun *x)
{
        const char *polling = x->source.preset->polling;
        if (!polling || !strstr(polling, "oauth"))
                return true;
        if (x->args->poll.data && !text_is(x->args->poll, "none"))
                return request_fail(x->q, ERROR_USAGE,
                                    "polling %s needs an OAuth client in closedloopd.conf, which --add-source never "
                                    "changes; see \"Presets\" in docs/integrations/polling.md",
                                    x->source.preset->name);
        x->args->poll = TEXT("none");
        return true;
}

/* ---- The installation ---- */

/* A trial load needs no secrets, and takes those for Kafka if it may read them. Returns NULL after errors. */
static Config *installation_load(const InitRun *x, const AddedFile *added, Report *report)
{
        Config *config;
        const Text path = path_in_directory(x, TEXT("closedloopd.conf"));
        return config_load_trial_with(path.data, clock_wall(), added, report, &config) >= 0 ? config : NULL;
}

static Config *installation_load_with_new_files(const InitRun *x, Report *report)
{
        const AddedFile rules = { NULL, new_file_name(x, "rules.d"), x->answers.rules_text };
        const AddedFile source = { rules.content.data ? &rules : NULL, new_file_name(x, "sources.d"),
                                   x->answers.source_text };
        Config *config = installation_load(x, &source, report);
        if (!config)
                init_fail_with_config_errors(x->q, report);
        return config;
}

static Config *config_load_from_answers(InitRun *x)
{
        CLEANUP(report_freep) Report *report = report_new();
        return installation_load_with_new_files(x, report);
}

/* Returns the installation as it is, or NULL after request_fail(). */
static Config *installation_open(const InitRun *x, Report *report)
{
        const Text path = path_in_directory(x, TEXT("closedloopd.conf"));
        if (access(path.data, F_OK) < 0 && (errno == ENOENT || errno == ENOTDIR)) {
                (void)request_fail(x->q, ERROR_NOT_FOUND,
                                   "\"%s\" does not exist; to create a first configuration, run init without "
                                   "--add-source",
                                   path.data);
                return NULL;
        }
        (void)setenv("CREDENTIALS_DIRECTORY", path_in_directory(x, TEXT("credentials")).data, 0);
        Config *config = installation_load(x, NULL, report);
        if (config)
                return config;
        Buffer b = buffer_in(x->q->arena);
        report_write(report, &b);
        (void)request_fail(x->q, ERROR_CONFIG,
                           "the configuration in \"%s\" has errors, so nothing was written:\n" TEXT_F,
                           x->args->directory.data, TEXT_ARG(text_trim(buffer_text(&b))));
        return NULL;
}

/* Conditions compare a source's name in any case. */
static bool name_is_free_check(const InitRun *x, const Config *before)
{
        static const char *const FOLDERS[] = { "sources.d", "rules.d" };
        for (const Source *s = before->sources; s < before->sources + before->source_count; s++)
                if (names_match(s->name, x->args->add_source))
                        return request_fail(x->q, ERROR_CANNOT_CREATE,
                                            "a source named \"" TEXT_F "\" already exists; choose another name",
                                            TEXT_ARG(s->name));
        for (size_t i = 0; i < COUNT_OF(FOLDERS); i++) {
                struct stat info;
                const Text path = path_in_directory(x, new_file_name(x, FOLDERS[i]));
                if (lstat(path.data, &info) == 0)
                        return request_fail(
                                x->q, ERROR_CANNOT_CREATE,
                                "\"%s\" already exists, and init never overwrites files; choose another name",
                                path.data);
        }
        return true;
}

/* ---- Questions ---- */

static bool topic_ask(InitRun *x, const Config *before)
{
        for (;;) {
                x->source.topic = x->args->add_source;
                if (!init_topic_ask(x))
                        return false;
                const Source *reader = config_source_of(before, x->source.topic);
                if (!reader)
                        return true;
                const Text fault =
                        arena_textf(x->q->arena, "is already read by source \"" TEXT_F "\"", TEXT_ARG(reader->name));
                if (x->args->topic.data || !x->prompt.is_interactive)
                        return request_fail(x->q, ERROR_USAGE,
                                            "topic \"%s\" %s; give the new survey a topic of its own with --topic",
                                            x->source.topic.data, fault.data);
                fprintf(stderr, "That topic %s. Please enter the new survey's own topic.\n", fault.data);
        }
}

static void answers_take_from_installation(InitRun *x, const Config *before)
{
        Arena *arena = x->q->arena;
        InitAnswers *a = &x->answers;
        x->source.name = x->args->add_source;
        if (before->reports.value != FIELD_ID)
                x->source.value.name = before->fields.fields[before->reports.value].name;
        a->webhook_credential = arena_join(arena, x->source.name, TEXT("-webhook"));
        a->intake_listen = arena_text(arena, before->intake_listen);
        if (!a->intake_listen.data && before->web.listen.data) {
                a->url = arena_text(arena, before->web.url);
                a->listen = arena_text(arena, before->web.listen);
        }
}

static bool value_ask(InitRun *x, const Config *before)
{
        const bool is_looked_up =
                before->reports.value != FIELD_ID && before->fields.lookup_fields >> before->reports.value & 1;
        return is_looked_up && !x->args->value.data ? init_config_refresh(x) : init_source_value_ask(x);
}

static bool all_questions_ask(InitRun *x, const Config *before)
{
        answers_take_from_installation(x, before);
        if (!init_preset_choose(x) || !oauth_polling_refuse(x) || !topic_ask(x, before))
                return false;
        if (!init_config_refresh(x) || !init_source_ask(x))
                return false;
        if (!init_add_fields_ask(x, before) || !value_ask(x, before))
                return false;
        return init_webhook_ask(x) && init_add_rules_plan(x, before);
}

/* ---- Preview and result ---- */

static bool report_has(const Report *report, const Problem *wanted)
{
        for (const Problem *p = report->problems; p < report->problems + report->count; p++)
                if (p->line == wanted->line && text_equal(p->file, wanted->file) &&
                    text_equal(p->message, wanted->message))
                        return true;
        return false;
}

/* Appends the warnings of the whole configuration that it does not have without the new files. */
static bool new_warnings_put(const InitRun *x, const Report *before, Buffer *warnings)
{
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = installation_load_with_new_files(x, report);
        for (const Problem *p = report->problems; config && p < report->problems + report->count; p++) {
                Text rest = p->message, first_line;
                if (!report_has(before, p) && text_split(&rest, '\n', &first_line))
                        buffer_putf(warnings, TEXT_F ":%u: " TEXT_F "\n", TEXT_ARG(p->file), MAX_OF(p->line, 1U),
                                    TEXT_ARG(first_line));
        }
        return config != NULL;
}

static bool preview_print_and_confirm(InitRun *x, const Report *warnings_before)
{
        if (x->input.sample.count > 0 && !init_preview_print(x))
                return false;
        init_add_rules_explain(x);
        init_add_fields_explain(x);
        if (!new_warnings_put(x, warnings_before, &x->preview.warnings))
                return false;
        init_warnings_print(x, buffer_text(&x->preview.warnings));
        if (!init_recent_alerts_ask(x))
                return false;
        init_source_notes_print(x);
        return init_write_confirm(x);
}

/* The source comes last. A reload at this moment then fails, and does not read responses that no rule flags. */
static bool files_create(const InitRun *x, FileWriter *w)
{
        const InitAnswers *a = &x->answers;
        (void)umask(0022); /* The daemon runs as another user. */
        if (!init_source_credentials_create(w, a) || !file_writer_grant_credentials(w, a->is_container))
                return false;
        if (!file_writer_create(w, new_file_name(x, "rules.d"), a->rules_text, 0644) ||
            !file_writer_create(w, new_file_name(x, "sources.d"), a->source_text, 0644))
                return false;

        /* The other files may have changed during the questions. */
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = installation_load(x, NULL, report);
        if (!config)
                init_fail_with_config_errors(x->q, report);
        return config != NULL;
}

static void next_steps_print(const InitRun *x)
{
        init_intake_steps_print(x);
        if (x->args->sample.data || x->input.sample.count == 0)
                fprintf(x->prompt.out, "Make sure that the Kafka topic %s exists.\n", x->source.topic.data);
        fprintf(x->prompt.out, "Next: check the change with closedloopctl reload --plan\n"
                               "Then apply it with closedloopctl reload\n");
}

void init_add_source(InitRun *x)
{
        if (!name_check(x) || !tables_refuse(x))
                return;
        CLEANUP(report_freep) Report *warnings_before = report_new();
        CLEANUP(config_unrefp) Config *before = installation_open(x, warnings_before);
        if (!before || !name_is_free_check(x, before))
                return;
        ignored_flags_warn(x);
        x->load = config_load_from_answers;
        if (!all_questions_ask(x, before) || !preview_print_and_confirm(x, warnings_before))
                return;

        FileWriter w = { x->q, x->args->directory, .names = buffer_in(x->q->arena) };
        if (!files_create(x, &w)) {
                file_writer_undo(&w);
                return;
        }
        init_result_print(x, buffer_text(&w.names));
        next_steps_print(x);
}
