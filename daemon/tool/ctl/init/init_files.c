#include "init_files.h"

#include <errno.h>
#include <grp.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/encoding.h"
#include "commands/command.h"
#include "config/syntax.h"
#include "control/peer.h"
#include "ctl/init_config.h"
#include "files/file.h"
#include "init_columns.h"
#include "roster/author.h"
#include "setup/source_plan.h"

/* ---- Contents ---- */

InitUrl init_url_split(Text url)
{
        const char *start = strstr(url.data, "://");
        InitUrl parts = { .authority = start ? (Text){ start + 3, strcspn(start + 3, "/?") } : url,
                          .is_plain_http = text_starts(url, TEXT("http:")) };
        (void)host_split(parts.authority, &parts.host, &parts.port, &(bool){ false });
        parts.is_loopback =
                text_is(parts.host, "localhost") || text_is(parts.host, "127.0.0.1") || text_is(parts.host, "::1");
        return parts;
}

/* A container has no systemd to pass credentials to the service, so there the service reads the files itself. */
const char *init_secret_reference(Arena *arena, const InitAnswers *a, const char *name)
{
        return arena_textf(arena, a->is_container ? "{ file = \"credentials/%s\" }" : "{ credential = \"%s\" }", name)
                .data;
}

/* Survey platforms refuse a self-signed certificate. */
static bool webhook_needs_own_listener(const InitAnswers *a)
{
        return a->url.len == 0 || a->certificate.chain.data;
}

const char *init_webhook_listen_address(const InitAnswers *a)
{
        if (a->intake_listen.data)
                return a->intake_listen.data;
        if (!webhook_needs_own_listener(a))
                return a->listen.data;
        return a->is_container ? "0.0.0.0:8081" : "127.0.0.1:8081";
}

const char *init_channel_name(const InitAnswers *a)
{
        return a->http.driver ? a->http.driver->type : "mail";
}

/* Returns the local part of the email address as a person's ID, or `otherwise` if it is a reserved word or not a
 * valid ID. */
static Text person_id_from_mailbox(Arena *arena, Text mailbox, Text otherwise)
{
        static const char *const reserved[] = { "owner",     "manager",   "director", "delegate", "inform",
                                                "territory", "team-lead", "none",     "null" };
        Text name, address, local;
        must(mailbox_parse(mailbox, &name, &address));
        (void)text_split(&address, '@', &local);
        local = arena_lower(arena, local);
        const bool is_reserved = text_is_one_of(local, reserved) || id_is_reserved(local);
        return text_is_word(local, "._-") && !is_reserved ? local : otherwise;
}

Text init_rep_id(Arena *arena, const InitAnswers *a)
{
        return a->rep_id.data ? a->rep_id : person_id_from_mailbox(arena, a->rep, TEXT("rep"));
}

static Text manager_id(Arena *arena, const InitAnswers *a)
{
        if (a->manager_id.data)
                return a->manager_id;
        Text id = person_id_from_mailbox(arena, a->manager, TEXT("team-lead"));
        return text_equal(id, init_rep_id(arena, a)) ? TEXT("team-lead") : id;
}

static void person_row_put(Buffer *b, Text id, Text mailbox, Text channels, Text manager, Text chat_name)
{
        Text name, address, part;
        must(mailbox_parse(mailbox, &name, &address));
        buffer_putf(b, TEXT_F ",", TEXT_ARG(id));
        while (text_split(&name, '"', &part))
                buffer_putf(b, "\"" TEXT_F "\"", TEXT_ARG(part));
        buffer_putf(b, "," TEXT_F ",%s," TEXT_F ",,%s" TEXT_F "\n", TEXT_ARG(address), channels.data, TEXT_ARG(manager),
                    chat_name.data ? "," : "", TEXT_ARG(chat_name));
}

static Text people_csv_text(Arena *arena, const InitAnswers *a)
{
        Buffer b = buffer_in(arena);
        const Text channels =
                arena_textf(arena, a->http.driver && a->has_mail ? "\"%s, mail\"" : "%s", init_channel_name(a));
        buffer_putf(&b, "id,name,email,channels,manager,time_zone,hours%s\n",
                    a->rep_chat_name.data ? ",chat_name" : "");
        person_row_put(&b, init_rep_id(arena, a), a->rep, channels, manager_id(arena, a), a->rep_chat_name);
        person_row_put(&b, manager_id(arena, a), a->manager, channels, TEXT_NONE, a->manager_chat_name);
        return buffer_text(&b);
}

static void table_options_put(Buffer *b, const InitAnswers *a)
{
        if (!a->table_options || !a->table_options->first)
                return;
        buffer_put_literal(
                b, "# How your CSV files are read. The option columns maps the standard columns to your headings.\n");
        for (const Setting *option = a->table_options->first; option; option = option->next)
                setting_write(option, false, 0, b);
        buffer_put_char(b, '\n');
}

static void kafka_put(Buffer *b, const InitAnswers *a)
{
        Arena *arena = b->arena;
        buffer_putf(b, "kafka = {\n  brokers = %s;\n", conf_quote(arena, a->brokers));
        if (a->kafka_properties.len > 0)
                buffer_putf(b, "  properties = [ " TEXT_F " ];\n", TEXT_ARG(a->kafka_properties));
        if (a->kafka_password.data)
                buffer_putf(b, "  password = %s;\n", init_secret_reference(arena, a, "kafka"));
        if (a->registry_user.data)
                buffer_putf(b, "  schema_registry = { url = %s; user = %s; password = %s; };\n",
                            conf_quote(arena, a->registry), conf_quote(arena, a->registry_user),
                            init_secret_reference(arena, a, "registry"));
        else if (a->registry.data)
                buffer_putf(b, "  schema_registry = { url = %s; };\n", conf_quote(arena, a->registry));
        buffer_put_literal(b, "};\n\n");
}

static void http_channel_put(Buffer *b, const InitAnswers *a)
{
        const InitChannel *c = &a->http;
        buffer_putf(b, "  name = \"%s\";\n  type = \"%s\";\n  url = %s;\n", init_channel_name(a), c->driver->type,
                    init_secret_reference(b->arena, a, "notify-url"));
        if (c->signing_secret.data)
                buffer_putf(b, "  secret = %s;    # signs each request\n",
                            init_secret_reference(b->arena, a, "notify-secret"));
        if (!c->driver->is_system)
                buffer_put_literal(
                        b,
                        "  team = true;    # several people read this channel, so each message names its recipient\n");
        if (c->is_private)
                buffer_put_literal(b, "  private_network = true;    # the URL's host may have a private address\n");
        if (init_url_split(c->url).is_plain_http)
                buffer_put_literal(b, "  plain_http = true;    # the URL is not encrypted\n");
}

static void mail_channel_put(Buffer *b, const InitAnswers *a)
{
        Arena *arena = b->arena;
        buffer_putf(b, "  name = \"mail\";\n  type = \"%s\";\n  smtp = %s;\n  from = %s;\n", INIT_CHANNEL_DEFAULT,
                    conf_quote(arena, a->smtp), conf_quote(arena, a->from));
        if (a->smtp_user.len > 0)
                buffer_putf(b, "  user = %s;\n  password = %s;\n", conf_quote(arena, a->smtp_user),
                            init_secret_reference(arena, a, "smtp"));
        else if (init_url_split(a->smtp).is_loopback && text_starts(a->smtp, TEXT("smtp:")))
                buffer_put_literal(b, "  tls = \"none\";    # only for a mail server on this host\n");
}

static void channels_put(Buffer *b, const InitAnswers *a)
{
        buffer_putf(b,
                    "# How notifications are sent. The \"channels\" column in people.csv overrides the default.\n"
                    "default_channels = [ \"%s\"%s ];\n"
                    "channels = ( {\n",
                    init_channel_name(a), a->http.driver && a->has_mail ? ", \"mail\"" : "");
        if (a->http.driver)
                http_channel_put(b, a);
        if (a->http.driver && a->has_mail)
                buffer_put_literal(b, "}, {\n");
        if (a->has_mail)
                mail_channel_put(b, a);
        buffer_put_literal(b, "} );\n\n");
}

static void self_signed_web_put(Buffer *b, const InitAnswers *a)
{
        Arena *arena = b->arena;
        buffer_putf(b,
                    "# The web pages where reps record their calls. The certificate is self-signed, so browsers warn "
                    "of it.\n"
                    "# To replace it, see \"HTTPS\" in docs/start/getting-started.md.\n"
                    "web = {\n  url = %s;\n  listen = %s;\n  key = %s;\n"
                    "  certificate = \"" INIT_CERTIFICATE_FILE "\";\n  private_key = %s;\n};\n\n",
                    conf_quote(arena, a->url), conf_quote(arena, a->listen),
                    init_secret_reference(arena, a, "link-key"), init_secret_reference(arena, a, "tls-key"));
}

static void web_put(Buffer *b, const InitAnswers *a)
{
        Arena *arena = b->arena;
        buffer_put_literal(
                b, "# The web pages where reps record their calls. The listen address serves plain HTTP.\n"
                   "# For HTTPS, set url to a reverse proxy that forwards to it. See docs/start/getting-started.md.\n");
        buffer_putf(b, "%sweb = { url = %s; listen = %s; key = %s; };\n\n", a->url.len > 0 ? "" : "# ",
                    conf_quote(arena, a->url.len > 0 ? a->url : TEXT("https://followup.example.com")),
                    conf_quote(arena, a->listen), init_secret_reference(arena, a, "link-key"));
}

static void service_settings_put(Buffer *b, const InitAnswers *a)
{
        if (a->oauth.len > 0)
                buffer_putf(b, "# The login for polling the survey platform.\n%s\n", a->oauth.data);
        if (a->webhook_secret.data && webhook_needs_own_listener(a))
                buffer_putf(b, "# Receives the survey webhook.\nintake = { listen = \"%s\"; };\n\n",
                            init_webhook_listen_address(a));
        if (a->is_container)
                buffer_put_literal(b,
                                   "backup = { every = \"1 day\"; };\nmetrics = { listen = \"0.0.0.0:9464\"; };\n\n");
        else if (getgrnam(PEER_GROUP))
                buffer_put_literal(b, "# Members of this Unix group may run closedloopctl without sudo.\ncontrol = { "
                                      "group = \"" PEER_GROUP "\"; };\n\n");
}

/* Returns the reminder's delay: four working hours, or half the response deadline in whole hours if that is
 * shorter. Returns NULL if the deadline is too short for a reminder. */
static const char *reminder_delay(Arena *arena, Text window_text)
{
        Delay window = { DELAY_ELAPSED, SPAN_DAY }, after = { DELAY_WORKING_TIME, span_times(SPAN_HOUR, 4) };
        (void)delay_parse(window_text, false, true, &window); /* The loader reports an invalid deadline. */
        if (window.kind != DELAY_WORKING_DAYS)
                after.span.us = MIN_OF(after.span.us, window.span.us / 2 / SPAN_HOUR.us * SPAN_HOUR.us);
        if (after.span.us == 0)
                return NULL;
        return delay_text(arena, after).data;
}

/* Writes the default policy. Its least_notice equals the reminder's delay, so that the weekend's complaints do not
 * escalate first thing on Monday. A weekly repeat is enough for unresolved cases, because they also show in every
 * summary that is sent for another reason. */
static void policy_put(Buffer *b, Text window, Text manager)
{
        const char *reminder = reminder_delay(b->arena, window);
        buffer_putf(b,
                    "# The response deadline and the escalation steps. Increase the version whenever you change this "
                    "policy.\n"
                    "policy = {\n  name = \"default\";\n  version = 1;\n  window = %s;\n"
                    "  resolution = { within = \"5 working days\"; repeat = \"5 working days\"; };\n"
                    "  least_notice = \"%s\";    # minimum time to act before a manager is notified\n  ladder = (\n"
                    "    { after = \"0 minutes\"; tell = [ \"owner\" ]; message = \"alert\"; at = \"any time\"; },\n",
                    conf_quote(b->arena, window), reminder ?: "0 minutes");
        if (reminder)
                buffer_putf(b, "    { after = \"%s\"; tell = [ \"owner\" ]; message = \"reminder\"; },\n", reminder);
        buffer_putf(b,
                    "    { after = \"window\"; tell = [ \"owner\", %s ]; message = \"window-missed\"; repeat "
                    "= \"1 working day\"; }\n  );\n};\n",
                    conf_quote(b->arena, manager));
}

/* A rule for responses without the score is limited to the source, because all those of another survey may lack it. */
static const char *source_condition_quote(const InitAnswers *a, Text condition, Arena *arena)
{
        return conf_quote(arena, arena_join(arena, TEXT("source = '"), a->source_name, TEXT("' and "), condition));
}

static void no_score_rule_put(Buffer *b, const InitAnswers *a)
{
        Text rule = a->rule, score;
        const bool is_team_only = a->http.driver && !a->http.driver->is_system && !a->has_mail;
        if (is_team_only && text_split(&rule, ' ', &score))
                buffer_putf(
                        b,
                        ",\n  # A comment without a score opens a case. A review list (then = \"review\") would "
                        "need email.\n"
                        "  { name = \"no-score\"; when = %s; policy = \"default\"; }",
                        source_condition_quote(a, arena_join(b->arena, TEXT(INIT_COMMENT_WITHOUT), score), b->arena));
        else
                buffer_put_literal(b, ",\n  # A comment without a score goes on its owner's daily review list.\n"
                                      "  { name = \"no-score\"; when = \"exists comment\"; then = \"review\"; }");
}

static void routes_put(Buffer *b, const InitAnswers *a)
{
        buffer_put_literal(b, "# Who owns a case. The first matching route applies.\nroutes = (\n");
        if (lookup_plan_fills(&a->account_lookup, INIT_ACCOUNT_MANAGER))
                buffer_putf(b, "  { when = \"exists %s\"; owner = \"field:%s\";%s },\n", INIT_ACCOUNT_MANAGER,
                            INIT_ACCOUNT_MANAGER, a->territories.data ? " inform = [ \"territory\" ];" : "");
        buffer_putf(b, "  %s{ when = \"exists territory\"; owner = \"territory\"; },    # %s\n",
                    a->territories.data ? "" : "# ",
                    a->territories.data ? "see territories.csv" : "needs territories.csv (territory,owner)");
        buffer_putf(b, "  { owner = %s; }\n);\n\n", conf_quote(b->arena, init_rep_id(b->arena, a)));
}

static Text main_config_text(Arena *arena, const InitAnswers *a)
{
        Buffer b = buffer_in(arena);
        buffer_putf(&b,
                    "# Written by closedloopctl init. See closedloopd.conf(5). The field mapping is in sources.d.\n"
                    "# Check a change with closedloopctl reload --plan, and apply it with closedloopctl reload.\n"
                    "# While the service is stopped, check it with sudo closedloopd -t.\n\n"
                    "time_zone = %s;\n",
                    conf_quote(arena, a->time_zone));
        if (a->hours.len > 0)
                buffer_putf(&b, "hours = %s;    # default working hours; people.csv overrides them\n",
                            conf_quote(arena, a->hours));
        if (a->holidays.data)
                buffer_putf(&b, "holidays = [ %s ];    # days off; remove this line if you work on public holidays\n",
                            conf_quote(arena, a->holidays));
        buffer_putf(&b, "operators = [ %s ];    # people who are notified of problems with the service\n\n",
                    conf_quote(arena, manager_id(arena, a)));
        table_options_put(&b, a);
        kafka_put(&b, a);
        channels_put(&b, a);
        if (a->certificate.chain.data)
                self_signed_web_put(&b, a);
        else
                web_put(&b, a);
        service_settings_put(&b, a);
        buffer_putf(&b,
                    "# Which responses open a case.\nrules = (\n  { name = \"dissatisfied\"; when = %s; policy = "
                    "\"default\"; }",
                    conf_quote(arena, a->rule));
        if (a->threat_rule.data)
                buffer_putf(
                        &b,
                        ",\n  { name = \"says-is-leaving\"; when = %s; severity = \"high\"; policy = \"default\"; }",
                        conf_quote(arena, a->threat_rule));
        if (a->wish_rule.data)
                buffer_putf(&b, ",\n  { name = \"wants-a-call\"; when = %s; policy = \"default\"; }",
                            source_condition_quote(a, a->wish_rule, arena));
        if (a->threat_rule.data) /* threat_rule is set only if the source maps a comment. */
                no_score_rule_put(&b, a);
        buffer_put_literal(&b, "\n);\n\n");
        lookup_plans_put(&b, &a->account_lookup, &a->territory_lookup);
        routes_put(&b, a);
        policy_put(&b, a->window, a->lacks_managers ? a->manager_id : TEXT("manager"));
        return buffer_text(&b);
}

/* ---- Writing ---- */

/* Creates the copy of a user's table, unless that table is already in its place. Does nothing if none was given. */
static bool table_copy_create(FileWriter *w, const InitAnswers *a, Text name, Text given, Text copy)
{
        Arena *arena = w->q->arena;
        if (!given.data)
                return true;
        Text present;
        const int r = file_read(arena, arena_join(arena, w->directory, TEXT("/"), name).data,
                                (MAX_OF(given.len, copy.len) + 1) * sizeof(uint32_t), &present);
        if (r >= 0)
                present = text_decode(arena, present, encoding_of_option(a->encoding, arena)).text;
        const bool is_in_place = r >= 0 && (text_equal(present, given) || text_equal(present, copy));
        return is_in_place || file_writer_create(w, name, copy, 0644);
}

static bool list_file_create(FileWriter *w, const InitAnswers *a, ListId list)
{
        Arena *arena = w->q->arena;
        const Text name = arena_textf(arena, "%s.csv", list_name(list));
        const Text given = list == LIST_PEOPLE ? a->people : a->territories;
        if (list == LIST_PEOPLE && !given.data)
                return file_writer_create(w, name, people_csv_text(arena, a), 0644);
        CLEANUP(report_freep) Report *ignored = report_new();
        return table_copy_create(w, a, name, given, init_table_copy(arena, a, list, name, ignored));
}

void init_table_problems_put(Buffer *b, const Report *report)
{
        for (size_t i = 0; i < report->count; i++) {
                const Problem *p = &report->problems[i];
                const bool is_of_roster = text_ends(p->file, TEXT(".csv")) && !text_is(p->file, INIT_ACCOUNTS_FILE);
                Text rest = p->message, line;
                if (is_of_roster && text_split(&rest, '\n', &line))
                        buffer_putf(b, TEXT_F ":%u: " TEXT_F "\n", TEXT_ARG(p->file), MAX_OF(p->line, 1U),
                                    TEXT_ARG(line));
        }
}

/* Returns a hint to use --column if the loader's messages recommend the option `columns`, which init writes itself.
 * Otherwise returns "". */
static const char *columns_advice(Buffer *problems)
{
        return strstr(buffer_text(problems).data, " columns.")
                       ? "\nTo map a heading with init, use an option such as --column people.email=HEADING."
                       : "";
}

bool init_source_credentials_create(FileWriter *w, const InitAnswers *a)
{
        Arena *arena = w->q->arena;
        return file_writer_create(w, arena_join(arena, TEXT("credentials/"), a->source_name), a->poll_secret, 0440) &&
               file_writer_create(w, arena_join(arena, TEXT("credentials/"), a->webhook_credential), a->webhook_secret,
                                  0440);
}

static bool credential_files_create(FileWriter *w, const InitAnswers *a)
{
        const struct {
                Text name, secret;
        } files[] = {
                { TEXT("credentials/kafka"), a->kafka_password },
                { TEXT("credentials/registry"), a->registry_password },
                { TEXT("credentials/smtp"), a->smtp_password },
                { TEXT("credentials/notify-url"), a->http.url },
                { TEXT("credentials/notify-secret"), a->http.signing_secret },
                { TEXT("credentials/link-key"), a->link_key },
                { TEXT("credentials/tls-key"), a->certificate.key },
        };
        for (size_t i = 0; i < COUNT_OF(files); i++)
                if (!file_writer_create(w, files[i].name, files[i].secret, 0440))
                        return false;
        return init_source_credentials_create(w, a);
}

/* Writes all files and loads them. Returns NULL after request_fail() if writing fails, or with errors in the report
 * if loading fails. */
static Config *config_write_and_load(FileWriter *w, const InitAnswers *a, Report *report)
{
        Arena *arena = w->q->arena;
        Config *config;
        (void)umask(0022); /* the daemon runs as another user */
        if (!file_writer_create(w, TEXT("closedloopd.conf"), main_config_text(arena, a), 0644) ||
            !file_writer_create(w, arena_join(arena, TEXT("sources.d/"), a->source_name, TEXT(".conf")), a->source_text,
                                0644))
                return NULL;
        if (!list_file_create(w, a, LIST_PEOPLE) || !list_file_create(w, a, LIST_TERRITORIES))
                return NULL;
        if (!table_copy_create(w, a, TEXT(INIT_ACCOUNTS_FILE), a->accounts, a->accounts_copy))
                return NULL;
        if (!file_writer_create(w, TEXT(INIT_CERTIFICATE_FILE), a->certificate.chain, 0644))
                return NULL;
        if (!credential_files_create(w, a) || !file_writer_grant_credentials(w, a->is_container))
                return NULL;
        (void)setenv("CREDENTIALS_DIRECTORY", arena_join(arena, w->directory, TEXT("/credentials")).data, 1);
        if (config_load(arena_join(arena, w->directory, TEXT("/closedloopd.conf")).data, clock_wall(), report,
                        &config) >= 0)
                return config;
        return NULL;
}

void init_fail_with_config_errors(Request *q, Report *report)
{
        Buffer b = buffer_in(q->arena);
        if (q->error != 0)
                return;
        report_write(report, &b);
        (void)request_fail(q, ERROR_CONFIG, "the configuration would be invalid, so nothing was written:\n" TEXT_F "%s",
                           TEXT_ARG(text_trim(buffer_text(&b))), columns_advice(&b));
}

bool init_directory_check_no_config(Request *q, Text directory, bool may_have_people)
{
        static const char *const names[] = { "closedloopd.conf", "people.csv" };
        if (text_is_empty(directory))
                return request_misused(q, TEXT("the directory name is empty"));
        for (size_t i = 0; i < COUNT_OF(names) - may_have_people; i++) {
                struct stat info;
                const char *path = arena_textf(q->arena, TEXT_F "/%s", TEXT_ARG(directory), names[i]).data;
                if (lstat(path, &info) == 0)
                        return request_fail(
                                q, ERROR_CANNOT_CREATE,
                                "\"%s\" already exists, and init never overwrites files; choose another directory%s",
                                path, i == 0 ? ", or add a survey to this one with --add-source NAME" : "");
                if (errno != ENOENT)
                        return request_fail(q, ERROR_CANNOT_CREATE, "could not create \"%s\": %s", path,
                                            strerror(errno));
        }
        return true;
}

/* Links the target directory's holidays/ into the temporary directory, because the countries in people.csv refer to
 * the calendars that are installed there. */
static void holidays_symlink_create(FileWriter *w, Text directory)
{
        char target[PATH_MAX];
        const Text link = arena_join(w->q->arena, w->directory, TEXT("/holidays"));
        if (directory.data && realpath(arena_join(w->q->arena, directory, TEXT("/holidays")).data, target) &&
            symlink(target, link.data) == 0)
                file_writer_record(w, link);
}

static Config *config_load_from_temporary_files(Request *q, const InitAnswers *a, Report *report)
{
        char directory[] = P_tmpdir "/closedloop-init-XXXXXX";
        if (!mkdtemp(directory)) {
                (void)request_fail(q, ERROR_CANNOT_CREATE, "could not create a directory in " P_tmpdir ": %s",
                                   strerror(errno));
                return NULL;
        }
        FileWriter w = { q, text_from(directory), .names = buffer_in(q->arena) };
        file_writer_record(&w, w.directory);
        holidays_symlink_create(&w, a->directory);
        Config *config = config_write_and_load(&w, a, report);
        file_writer_undo(&w);
        return config;
}

InitAnswers init_answers_without_tables(const InitAnswers *a)
{
        InitAnswers bare = *a;
        bare.people = bare.territories = bare.accounts = TEXT_NONE;
        bare.account_lookup = bare.territory_lookup = (LookupPlan){ 0 };
        return bare;
}

Config *init_config_try_load_with_report(Request *q, const InitAnswers *a, Report *report)
{
        Config *config = config_load_from_temporary_files(q, a, report);
        if (!config)
                init_fail_with_config_errors(q, report);
        return config;
}

Config *init_config_try_load(Request *q, const InitAnswers *a)
{
        CLEANUP(report_freep) Report *report = report_new();
        return init_config_try_load_with_report(q, a, report);
}

Config *init_config_for_source(Request *q, Text source, Text rule)
{
        const InitAnswers answers = {
                .brokers = TEXT("localhost:9092"),
                .source_name = TEXT("survey"),
                .source_text = source,
                .rule = rule,
                .rep = TEXT("rep@localhost"),
                .manager = TEXT("manager@localhost"),
                .listen = TEXT("127.0.0.1:8080"),
                .has_mail = true,
                .smtp = TEXT("smtp://localhost:25"),
                .from = TEXT("closedloop@localhost"),
                .time_zone = TEXT("UTC"),
                .window = TEXT("24 hours"),
        };
        return init_config_try_load(q, &answers);
}

bool init_fail_no_active_people(Request *q, const InitAnswers *a, Text path)
{
        CLEANUP(report_freep) Report *report = report_new();
        Buffer b = buffer_in(q->arena);
        InitAnswers only_people = init_answers_without_tables(a);
        only_people.people = a->people;
        (void)config_unref(config_load_from_temporary_files(q, &only_people, report));
        init_table_problems_put(&b, report);
        return q->error == 0 &&
               request_fail(q, ERROR_CONFIG, "found no active person in \"%s\", so nothing was written%s" TEXT_F "%s",
                            path.data, b.len > 0 ? ":\n" : "", TEXT_ARG(text_trim(buffer_text(&b))),
                            columns_advice(&b));
}

/* The configuration is loaded once more after writing, because other files in the directory may conflict with the
 * new ones. */
bool init_files_write(Request *q, const InitAnswers *a, Text *ret_names)
{
        FileWriter w = { q, a->directory, .names = buffer_in(q->arena) };
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = config_write_and_load(&w, a, report);
        if (config) {
                *ret_names = buffer_text(&w.names);
        } else {
                init_fail_with_config_errors(q, report);
                file_writer_undo(&w);
        }
        return config != NULL;
}
