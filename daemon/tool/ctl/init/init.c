/* init.c - closedloopctl init: asks a few questions and writes a first configuration. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/clock.h"
#include "calendar/zones.h"
#include "config/syntax.h"
#include "config/team_channel.h"
#include "init_accounts.h"
#include "init_add.h"
#include "init_channel.h"
#include "init_columns.h"
#include "init_files.h"
#include "init_holidays.h"
#include "init_leavers.h"
#include "init_people.h"
#include "init_report.h"
#include "init_secret.h"
#include "init_source.h"
#include "init_territory.h"
#include "init_web.h"

/* ---- Questions ---- */

static bool is_zone(Text text)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const Zone *zone;
        return zone_find(zone_cache_new(scratch, NULL), text, &zone) >= 0;
}

static bool is_hours(Text text)
{
        return text_is(text, "always") || (!memchr(text.data, '"', text.len) &&
                                           hours_parse(text, &(Hours){ 0 }, &(size_t){ 0 }, &(const char *){ NULL }));
}

static bool is_deadline_duration(Text text)
{
        Delay window;
        return delay_parse(text, false, true, &window) && delay_nominal(window).us > 0;
}

static const InitQuestion BROKERS = { "brokers", "Kafka brokers", brokers_are_good,
                                      "a comma-separated list of HOST:PORT" };
static const InitQuestion TIME_ZONE = { "time-zone", "Time zone", is_zone, "a time zone such as Europe/Berlin" };
static const InitQuestion HOURS = { "hours", "Working hours for sending reminders and escalations", is_hours,
                                    "hours such as \"Mo-Fr 09:00-17:00\", or always" };
static const InitQuestion WINDOW = { "window", "Deadline for contacting the customer", is_deadline_duration,
                                     "a duration such as 24 hours or 8 working hours" };
/* The user's tables are left out until the routes and the policy can name people in them. */
static Config *config_load_from_answers(InitRun *x)
{
        const InitAnswers a = x->answers.has_rep ? x->answers : init_answers_without_tables(&x->answers);
        return init_config_try_load(x->q, &a);
}

static bool registry_options_read(InitRun *x)
{
        InitAnswers *a = &x->answers;
        a->registry = x->args->registry;
        a->registry_user = x->args->registry_user;
        if (!init_secret_read(x->q, x->args->registry_password_file, &a->registry_password))
                return false;
        if (!a->registry_user.data && !a->registry_password.data)
                return true;
        return (a->registry.data && a->registry_user.data && a->registry_password.data) ||
               request_fail(
                       x->q, ERROR_USAGE,
                       "a Schema Registry login requires --registry, --registry-user and --registry-password-file");
}

static bool kafka_ask(InitRun *x)
{
        Request *q = x->q;
        Text window = x->args->window;
        Buffer properties = buffer_in(q->arena);
        if (!init_preset_choose(x))
                return false;
        for (size_t i = 0; i < x->args->kafka_property.count; i++)
                buffer_putf(&properties, "%s%s", i > 0 ? ", " : "",
                            conf_quote(q->arena, x->args->kafka_property.texts[i]));
        x->answers.kafka_properties = buffer_text(&properties);
        x->answers.window = window.data ? window : TEXT("24 hours");
        if (!registry_options_read(x))
                return false;
        if (!prompt_ask(&x->prompt, &BROKERS, x->args->brokers, &x->answers.brokers) || !init_topic_ask(x))
                return false;
        if (!init_secret_read(x->q, x->args->kafka_password_file, &x->answers.kafka_password))
                return false;
        return init_config_refresh(x);
}

static Text system_zone(Arena *arena)
{
        char link[PATH_MAX] = "";
        const char *folder = readlink("/etc/localtime", link, sizeof(link) - 1) > 0 ? strstr(link, "zoneinfo/") : NULL;
        Text name = arena_text(arena, text_from(folder ? strchr(folder, '/') + 1 : ""));
        return is_zone(name) ? name : TEXT("UTC");
}

static bool time_zone_and_hours_ask(InitRun *x)
{
        InitAnswers *a = &x->answers;
        a->hours = TEXT("Mo-Fr 09:00-17:00");
        if (!prompt_ask(&x->prompt, &TIME_ZONE, x->args->time_zone, &a->time_zone) ||
            !prompt_ask(&x->prompt, &HOURS, x->args->hours, &a->hours))
                return false;
        init_holidays_choose(x->q->arena, a);
        return true;
}

static bool deadline_ask(InitRun *x)
{
        if (!x->prompt.is_interactive || x->args->window.data)
                return true;
        const WallTime friday = { span_times(SPAN_HOUR, 24 + 15).us }; /* 2 January 1970, 15:00 */
        Hours hours;
        /* Parsing fails for "always". */
        if (hours_parse(x->answers.hours, &hours, &(size_t){ 0 }, &(const char *){ NULL })) {
                const Civil due = zone_local(&ZONE_UTC, hours_add(&hours, &ZONE_UTC, friday, span_times(SPAN_HOUR, 8)));
                static const char *const DAYS[] = { "Monday", "Tuesday",  "Wednesday", "Thursday",
                                                    "Friday", "Saturday", "Sunday" };
                fprintf(x->prompt.out,
                        "A case escalates if nobody reaches the customer in time. For a complaint on Friday at 15:00:\n"
                        "  24 hours         due on Saturday at 15:00, even if nobody is working\n"
                        "  8 working hours  due on %s at %02d:%02d, as only working hours count\n",
                        DAYS[(int)due.weekday], due.hour, due.minute);
        } else {
                fprintf(x->prompt.out, "With a 24-hour deadline, a complaint received on Friday at 15:00 needs a call "
                                       "by Saturday at 15:00.\n");
        }
        return prompt_ask(&x->prompt, &WINDOW, TEXT_NONE, &x->answers.window);
}

/* ---- Preview and result ---- */

static bool tables_check_and_warnings_print(InitRun *x)
{
        if (!init_people_check(x->q, &x->answers, &x->preview.warnings))
                return false;
        init_columns_print(&x->prompt, &x->answers);
        init_leavers_explain(&x->prompt, &x->answers, &x->preview.warnings);
        if (!init_accounts_check(x))
                return false;
        init_warnings_print(x, buffer_text(&x->preview.warnings));
        return true;
}

static void setup_notes_print(InitRun *x)
{
        init_source_notes_print(x);
        if (x->answers.is_container && x->answers.has_mail && strstr(x->answers.smtp.data, "//localhost"))
                fprintf(x->prompt.out, "Warning: inside a container, localhost is not your mail server. Set the server "
                                       "with --smtp.\n");
        const bool has_unasked_window = !x->args->window.data && !x->prompt.is_interactive;
        if (has_unasked_window && !text_is(x->answers.hours, "always"))
                fprintf(x->prompt.out,
                        "The 24-hour deadline also runs on days off, so Friday's complaints are overdue on Monday. "
                        "To avoid that, set window = \"8 working hours\" in the policy.\n");
}

/* Returns the name of the rep's first channel, which a staff list may set to something other than --notify. */
static const char *rep_channel_name(const InitRun *x)
{
        const Person *rep = roster_person(&x->config->roster, init_rep_id(x->q->arena, &x->answers), clock_wall());
        return rep && rep->channel_count > 0 ? rep->channels[0].data : init_channel_name(&x->answers);
}

static bool has_other_first_channel(const Roster *roster, const char *name)
{
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (p->channel_count > 0 && !text_is(p->channels[0], name))
                        return true;
        return false;
}

static void alert_routing_print(const InitRun *x)
{
        const InitAnswers *a = &x->answers;
        const char *channel = rep_channel_name(x), *label = strcmp(channel, "mail") == 0 ? "email" : channel;
        const Channel *chosen = config_channel(x->config, text_from(init_channel_name(a)));
        FILE *out = x->prompt.out;
        if (a->territories.data)
                fprintf(out, "\nAlerts go to the territory's owner by %s, or to %s (--rep) if there is no owner.\n",
                        has_other_first_channel(&x->config->roster, channel) ? "their channel in people.csv" : label,
                        a->rep.data);
        else
                fprintf(out, "\nAlerts go to %s by %s%s.\n", a->rep.data, label,
                        a->people.data ? ". To share them among your reps, use --territories" : "");
        if (lookup_plan_fills(&a->account_lookup, INIT_ACCOUNT_MANAGER))
                fprintf(out,
                        "But if the account has a manager in " INIT_ACCOUNTS_FILE ", that person gets the case%s.\n",
                        a->territories.data ? ", and the territory's owner is informed" : "");
        fprintf(out, "If nobody reaches the customer within %s, the case escalates to %s.\n", a->window.data,
                a->people.data && !a->lacks_managers ? "its owner's manager" : a->manager.data);
        if (a->people.data)
                fprintf(out, "Problems with the service are reported to %s (--manager).\n", a->manager.data);
        if (chosen->is_team && chosen->person_count > 0)
                fprintf(out, "Everybody in the chat channel can read the alerts and record calls.\n");
        if (a->http.driver && !a->http.driver->is_system && !a->has_mail)
                fprintf(out, "Without email (--smtp), nobody gets a personal link to notes, case lists or reports.\n"
                             "Use closedloopctl to enter absences and phone complaints.\n");
        fputs(init_holidays_explain(x->q->arena, a).data, out);
        if (a->http.driver && init_url_split(a->http.url).is_plain_http)
                fprintf(out, "The URL starts with http://, so alerts are sent without encryption.\n");
        fputc('\n', out);
        init_web_explain(&x->prompt, a);
        fputc('\n', out);
}

static bool preview_print_and_confirm(InitRun *x)
{
        if (!init_config_refresh(x))
                return false;
        if (x->input.sample.count > 0 && !init_preview_print(x))
                return false;
        if (!tables_check_and_warnings_print(x) || !init_recent_alerts_ask(x))
                return false;
        alert_routing_print(x);
        setup_notes_print(x);
        return init_write_confirm(x);
}

static void next_steps_print(const InitRun *x)
{
        const Text directory = x->args->directory;
        init_intake_steps_print(x);
        if (x->answers.http.signing_secret.data)
                fprintf(x->prompt.out,
                        "\nAlerts are signed (Standard Webhooks) with the secret in %s/credentials/notify-secret.\n"
                        "Your system should show data.case.url to the rep. See \"Webhooks\" in "
                        "docs/integrations/api.md.\n\n",
                        directory.data);
        if (x->answers.is_container)
                fprintf(x->prompt.out,
                        "Next: start the container with this directory at /etc/closedloop, for example with docker "
                        "compose up -d\n");
        else if (text_is(directory, "/etc/closedloop") || text_is(directory, "/etc/closedloop/"))
                fprintf(x->prompt.out, "Next: systemctl enable --now closedloopd\n");
        else
                fprintf(x->prompt.out,
                        "Next: copy these files to /etc/closedloop, then run systemctl enable --now closedloopd\n");
        fprintf(x->prompt.out, "Then send a test notification: closedloopctl notify test %s " TEXT_F "\n",
                rep_channel_name(x), TEXT_ARG(init_rep_id(x->q->arena, &x->answers)));
}

/* Returns the warnings that closedloopd -t would print about the team channel, one per line. Its notices are left
 * out, because alert_routing_print() has covered them. */
static Text team_channel_warnings_text(const InitRun *x)
{
        static const char MARK[] = ": warning: ";
        Buffer all = buffer_in(x->q->arena), warnings = buffer_in(x->q->arena);
        team_warnings_write(x->config, clock_wall(), &all);
        for (Text rest = buffer_text(&all), line; text_split(&rest, '\n', &line);) {
                const char *mark = memmem(line.data, line.len, MARK, strlen(MARK));
                if (mark)
                        buffer_putf(&warnings, TEXT_F "\n",
                                    TEXT_ARG(text_from_offset(line, (size_t)(mark - line.data) + strlen(MARK))));
        }
        return buffer_text(&warnings);
}

static void result_print(InitRun *x, Text files)
{
        const Text last_warnings = team_channel_warnings_text(x);
        buffer_put(&x->preview.warnings, last_warnings);
        init_result_print(x, files);
        next_steps_print(x);
        init_warnings_print(x, last_warnings);
}

static bool tables_ask(InitRun *x)
{
        if (!init_columns_ask(x) || !init_date_order_ask(&x->prompt, &x->answers))
                return false;
        const Roster roster = init_roster_read(x->config, &x->answers, clock_wall(), x->q->arena);
        if (!init_accounts_ask(x, &roster))
                return false;
        const bool needs_territory =
                x->answers.territories.data && !lookup_plan_fills(&x->answers.account_lookup, "territory");
        return !needs_territory || init_territory_ask(x, &roster, true);
}

static bool value_ask(InitRun *x)
{
        const bool is_looked_up = lookup_plan_fills(&x->answers.account_lookup, "value");
        const bool has_path = x->args->value.data && !text_is(x->args->value, "none");
        return (is_looked_up && !has_path) || init_source_value_ask(x);
}

static bool all_questions_ask(InitRun *x)
{
        if (!kafka_ask(x) || !init_source_ask(x) || !tables_ask(x) || !value_ask(x))
                return false;
        if (!init_people_ask(&x->prompt, x->config, &x->answers))
                return false;
        x->answers.has_rep = true;
        if (!init_channel_ask(&x->prompt, &x->answers) || !init_chat_names_ask(&x->prompt, &x->answers))
                return false;
        if (!time_zone_and_hours_ask(x) || !deadline_ask(x))
                return false;
        return init_web_ask(&x->prompt, &x->answers) && init_webhook_ask(x);
}

static void first_configuration_create(InitRun *x)
{
        Text files;
        if (!init_directory_check_no_config(x->q, x->args->directory, x->args->people.data != NULL))
                return;
        if (all_questions_ask(x) && preview_print_and_confirm(x) && init_files_write(x->q, &x->answers, &files))
                result_print(x, files);
}

void command_init(Request *q, const InitArgs *a, const ClientOptions *options)
{
        Arena *arena = q->arena;
        const bool is_container = a->container || getenv("CLOSEDLOOP_CONTAINER");
        FILE *out = options->wants_json ? stderr : stdout;
        InitArgs args = *a;
        InitRun x = {
                q, &args, config_load_from_answers,
                .prompt = { q, &args, isatty(STDIN_FILENO) && !a->yes, out, buffer_in(arena) },
                .answers = {
                        .directory = a->directory,
                        .is_container = is_container,
                        .brokers = is_container ? TEXT("kafka:9092") : TEXT("localhost:9092"),
                        .rep = TEXT("rep@localhost"),
                        .manager = TEXT("manager@localhost"),
                        .listen = is_container ? TEXT("0.0.0.0:8080") : TEXT("127.0.0.1:8080"),
                        .table_options = arena_new_of(arena, Setting),
                        .webhook_credential = TEXT("webhook"),
                        .has_mail = true,
                        .smtp = TEXT("smtp://localhost:25"),
                        .from = TEXT("closedloop@localhost"),
                        .time_zone = system_zone(arena),
                },
                .source.topic = TEXT("survey-responses"),
                .input.sample.arena = arena,
                .preview.warnings = buffer_in(arena),
        };
        if (a->add_source.data)
                init_add_source(&x);
        else
                first_configuration_create(&x);
        (void)fflush(x.prompt.out);
        (void)config_unref(x.config);
}
