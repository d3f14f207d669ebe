/* init.c - closedloopctl init: asks a few questions and writes a first configuration. */
#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/clock.h"
#include "calendar/zones.h"
#include "config/syntax.h"
#include "config/team_channel.h"
#include "init_channel.h"
#include "init_columns.h"
#include "init_files.h"
#include "init_holidays.h"
#include "init_input.h"
#include "init_mapping.h"
#include "init_people.h"
#include "init_platform.h"
#include "init_secret.h"
#include "init_web.h"
#include "rules/threat.h"
#include "setup/preview.h"
#include "text/sink.h"
#include "values/spelling.h"

typedef struct InitRun {
        Request *q;
        InitArgs *args;
        InitPrompt prompt;
        InitAnswers answers;
        SourcePlan source;
        InitInput input;
        Config *config; /* The configuration that results from the answers so far. */
        Preview preview;
        bool webhook_has_token;
} InitRun;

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

static bool is_signature_type(Text text)
{
        return choices_have(WEBHOOK_SIGNATURES "|none", text);
}

static const InitQuestion BROKERS = { "brokers", "Kafka brokers", brokers_are_good,
                                      "a comma-separated list of HOST:PORT" };
static const InitQuestion TOPIC = { "topic", "Topic with the survey responses", topic_is_good, "a Kafka topic name" };
static const InitQuestion TIME_ZONE = { "time-zone", "Time zone", is_zone, "a time zone such as Europe/Berlin" };
static const InitQuestion HOURS = { "hours", "Working hours for sending reminders and escalations", is_hours,
                                    "hours such as \"Mo-Fr 09:00-17:00\", or always" };
static const InitQuestion WINDOW = { "window", "Deadline for contacting the customer", is_deadline_duration,
                                     "a duration such as 24 hours or 8 working hours" };
static const InitQuestion WEBHOOK = { "webhook",
                                      "To receive responses by webhook, choose a signature type (" WEBHOOK_SIGNATURES
                                      "|none)",
                                      is_signature_type, "one of " WEBHOOK_SIGNATURES "|none" };

/* Returns the condition for a comment that threatens to leave, or TEXT_NONE if no comment or score is mapped. It
 * applies to every score but the top fifth of the scale: up to 8 of 0-10, or 4 of 1-5. */
static Text threat_condition_build(const Config *config, Text score_rule, Arena *arena)
{
        Text name = TEXT_NONE;
        FieldId score = 0;
        if (!config->sources->place_of[FIELD_COMMENT] || !text_split(&score_rule, ' ', &name) ||
            !field_find(&config->fields, name, &score))
                return TEXT_NONE;
        const FieldPlace *place = config->sources->place_of[score];
        return arena_textf(arena, THREAT_FIELD " and (" TEXT_F " <= %g or not exists " TEXT_F ")", TEXT_ARG(name),
                           floor(place->scale_max - (place->scale_max - place->scale_min) / 5), TEXT_ARG(name));
}

/* Returns the condition for a customer who wants a call, or TEXT_NONE if it does not apply. The survey may only have
 * asked for permission to call, so a yes opens a case only if the score is missing or the comment threatens to
 * leave. */
static Text call_request_condition_build(const Config *config, Text score_rule, Arena *arena)
{
        Text score = TEXT_NONE;
        if (!config->sources->place_of[FIELD_CONTACT_ME] || !text_split(&score_rule, ' ', &score) ||
            text_is(score, "contact_me") || !field_find(&config->fields, score, &(FieldId){ 0 }))
                return TEXT_NONE;
        return arena_join(arena, TEXT("contact_me = yes and (not exists "), score,
                          config->sources->place_of[FIELD_COMMENT] ? TEXT(" or " THREAT_FIELD ")") : TEXT(")"));
}

/* Rebuilds x->config, and the rules that depend on it, from the answers so far. */
static bool config_refresh(InitRun *x)
{
        x->answers.source_name = text_from(x->source.preset->name);
        x->answers.source_text = source_plan_text(&x->source, &x->input.sample);
        (void)config_unref(x->config);
        x->answers.threat_rule = x->answers.wish_rule = TEXT_NONE;
        x->config = init_config_try_load(x->q, &x->answers);
        if (!x->config)
                return false;
        x->answers.threat_rule = threat_condition_build(x->config, x->answers.rule, x->q->arena);
        x->answers.wish_rule = call_request_condition_build(x->config, x->answers.rule, x->q->arena);
        return true;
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
        Text preset = x->args->preset, window = x->args->window;
        Buffer properties = buffer_in(q->arena);
        x->source.preset = preset.data ? preset_find(preset) : &PRESET_GENERIC;
        if (!x->source.preset)
                return request_fail(q, ERROR_USAGE, "--preset must be one of %s",
                                    preset_names(q->arena, PRESETS_ALL).data);
        for (size_t i = 0; i < x->args->kafka_property.count; i++)
                buffer_putf(&properties, "%s%s", i > 0 ? ", " : "",
                            conf_quote(q->arena, x->args->kafka_property.texts[i]));
        x->answers.kafka_properties = buffer_text(&properties);
        x->answers.rule = text_from(x->source.preset->rule);
        x->answers.window = window.data ? window : TEXT("24 hours");
        if (!registry_options_read(x))
                return false;
        if (!prompt_ask(&x->prompt, &BROKERS, x->args->brokers, &x->answers.brokers) ||
            !prompt_ask(&x->prompt, &TOPIC, x->args->topic, &x->source.topic))
                return false;
        if (!init_secret_read(x->q, x->args->kafka_password_file, &x->answers.kafka_password))
                return false;
        return config_refresh(x);
}

static bool source_ask(InitRun *x)
{
        if (!init_polling_ask(&x->prompt, &x->source, &x->answers) ||
            !init_question_ids_ask_and_make_paths(&x->prompt, x->source.preset, x->args) ||
            !init_input_read(&x->prompt, x->config, &x->source, &x->input))
                return false;
        if (x->source.polling.data)
                x->source.split = TEXT_NONE; /* a sample may be a whole page, but the poller produces single items */
        if (!init_mapping_ask(&x->prompt, &x->input.sample, &x->source, &x->answers.rule) || !config_refresh(x))
                return false;
        if (!init_ids_and_territory_ask(&x->prompt, &x->input.sample, x->config->sources, &x->source) ||
            !config_refresh(x))
                return false;
        if (!init_value_ask(&x->prompt, &x->input.sample, x->config, x->answers.rule, &x->source))
                return false;
        return config_refresh(x);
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

/* Sets up the survey webhook. Prompts only if the source is not polled and the topic may have no producer yet: in a
 * container, or if the sample is empty. */
static bool webhook_ask_and_configure(InitRun *x)
{
        Arena *arena = x->q->arena;
        Text signature = x->args->webhook.data ? x->args->webhook : TEXT("none");
        const bool may_prompt = !x->args->webhook.data && x->prompt.is_interactive && !x->source.polling.data;
        const bool may_lack_producer = x->answers.is_container || x->input.sample.count == 0;
        if (may_prompt && may_lack_producer && !prompt_ask(&x->prompt, &WEBHOOK, TEXT_NONE, &signature))
                return false;
        if (text_is(signature, "none"))
                return true;
        x->webhook_has_token = text_is(signature, "token");
        x->answers.webhook_secret = init_secret_make(arena, text_is(signature, "standard") ? "whsec_" : NULL);
        x->source.webhook = arena_textf(arena, "signature = \"%s\"; secret = %s;", signature.data,
                                        init_secret_reference(arena, &x->answers, "webhook"));
        return true;
}

/* ---- Preview and result ---- */

static bool sample_preview_print(InitRun *x)
{
        Preview *p = &x->preview;
        *p = preview_make(x->config, &x->source, &x->input.sample, x->answers.rule, clock_wall());
        fprintf(x->prompt.out, "%s", buffer_text(&p->text).data);
        if (p->judged + p->ignored == 0)
                return request_fail(
                        x->q, ERROR_REFUSED,
                        "no response in the sample has a readable ID and score; check --id, --score and --scale");
        if (x->input.left_out > 0)
                fprintf(x->prompt.out, "Skipped %zu unreadable record%s in the sample (%s).\n", x->input.left_out,
                        x->input.left_out == 1 ? "" : "s", x->input.unreadable.data);
        return true;
}

static void warning_lines_print(const InitRun *x, Text lines)
{
        for (Text rest = text_trim(lines), line; rest.len > 0 && text_split(&rest, '\n', &line);)
                fprintf(x->prompt.out, "Warning: " TEXT_F "%s\n", TEXT_ARG(sink_terminal(x->q->arena, line)),
                        text_ends(line, TEXT("?")) ? "" : ".");
}

static bool people_check_and_warnings_print(InitRun *x)
{
        if (!init_people_check(x->q, &x->answers, &x->preview.warnings))
                return false;
        init_unused_columns_print(&x->prompt, &x->answers);
        warning_lines_print(x, buffer_text(&x->preview.warnings));
        return true;
}

/* Returns true if the sample looks like Avro that was printed as JSON. Console consumers print a nullable field as
 * {"int": 3}, whereas decoding binary Avro gives a plain 3. */
static bool has_avro_unions(const ResponseSample *s)
{
        for (size_t i = 0; i < s->leaf_count; i++) {
                const char *last = strrchr(s->leaves[i].path.data, '.');
                if (last && spelling_is_one_of(text_from(last + 1), "string|int|long|float|double"))
                        return true;
        }
        return false;
}

static void value_notes_print(const InitRun *x)
{
        const SampleLeaf *candidate = x->source.value.candidate;
        FILE *out = x->prompt.out;
        if (!x->source.value.leaf) {
                fprintf(out,
                        "No account value was chosen (--value), so reports show no revenue. To add one later, put "
                        "this line in\n"
                        "the fields of sources.d/%s.conf, with your own %s:\n"
                        "  value = { at = %s; type = \"number\"; unit = \"EUR\"; };\n",
                        x->source.preset->name, candidate ? "currency" : "path and currency",
                        conf_quote(x->q->arena, candidate ? candidate->path : TEXT("PATH")));
                return;
        }
        if (x->source.value.unit.len == 0)
                fprintf(out, "No currency was found (--currency), so amounts are shown without one.\n");
        if (!x->config->sources->place_of[FIELD_ACCOUNT])
                fprintf(out,
                        "No account was found (--account), so revenue is counted per customer, not per company.\n");
}

static void setup_notes_print(InitRun *x)
{
        if (x->input.sample.count == 0)
                fprintf(x->prompt.out, "The mapping was not checked. Try it with closedloopctl map test.\n");
        if (has_avro_unions(&x->input.sample))
                fprintf(x->prompt.out,
                        "Warning: the sample looks like Avro printed as JSON. These paths will not match binary Avro.\n"
                        "If the topic uses Avro, run init with --registry URL and without --sample.\n");
        if (x->source.split.data)
                fprintf(x->prompt.out, "Each record in Kafka must contain an array of responses at \"%s\" (--split).\n",
                        x->source.split.data);
        if (x->input.has_csv_keys)
                fprintf(x->prompt.out, "The records in Kafka must have the CSV headings as their keys.\n");
        if (!x->config->sources->place_of[FIELD_CUSTOMER])
                fprintf(x->prompt.out, "No customer ID was found (--customer), so each response opens its own case.\n");
        else if (x->config->sources->anonymous == ANONYMOUS_CASE)
                fprintf(x->prompt.out,
                        "No customer ID was found (--customer), so contact details identify the customer.\n");
        if (!x->config->sources->place_of[FIELD_PHONE] && !x->config->sources->place_of[FIELD_EMAIL])
                fprintf(x->prompt.out,
                        "No contact details were found (--phone, --email), so reps must look them up.\n");
        const SampleLeaf *phone = x->source.chosen[FIELD_PHONE] ? NULL : x->source.detected.possible_phone;
        if (phone && !x->config->sources->place_of[FIELD_PHONE])
                fprintf(x->prompt.out,
                        "No phone number was found. If %s is the customer's number, map it with --phone.\n",
                        phone->path.data);
        if (!x->config->sources->place_of[FIELD_ID])
                fprintf(x->prompt.out, "No response ID was found (--id), so duplicates are not detected.\n");
        const bool lacks_id = !x->config->sources->place_of[FIELD_ID] ||
                              !x->config->sources->place_of[FIELD_CUSTOMER] ||
                              x->config->sources->anonymous == ANONYMOUS_CASE;
        if (lacks_id && !x->input.has_csv_keys)
                fprintf(x->prompt.out,
                        "If an ID is in the record's key or a header, map it in the source's fields, for example:\n"
                        "customer = \"_key\"; id = \"_headers.ce_id\";\n");
        if (!x->config->sources->place_of[FIELD_SUBMITTED])
                fprintf(x->prompt.out, "No submission time was found (--time), so Kafka's timestamp is used.\n");
        if (!x->config->sources->place_of[FIELD_SUBMITTED] && x->source.detected.other_time)
                fprintf(x->prompt.out, "If %s is when the customer responded, choose it with --time.\n",
                        sample_example_text(x->q->arena, x->source.detected.other_time->path));
        if (!x->config->sources->place_of[FIELD_COMMENT])
                fprintf(x->prompt.out, "No comment was found (--comment), so alerts do not quote the customer.\n");
        value_notes_print(x);
        if (x->answers.is_container && x->answers.has_mail && strstr(x->answers.smtp.data, "//localhost"))
                fprintf(x->prompt.out, "Warning: inside a container, localhost is not your mail server. Set the server "
                                       "with --smtp.\n");
        const bool has_unasked_window = !x->args->window.data && !x->prompt.is_interactive;
        if (has_unasked_window && !text_is(x->answers.hours, "always"))
                fprintf(x->prompt.out,
                        "The 24-hour deadline also runs on days off, so Friday's complaints are overdue on Monday. "
                        "To avoid that, set window = \"8 working hours\" in the policy.\n");
        if (x->prompt.defaults.len > 0 && !x->args->yes)
                fprintf(x->prompt.out, "Standard input is not a terminal, so pass your answers as flags.\n");
        if (x->prompt.defaults.len > 0)
                fprintf(x->prompt.out, "Check these defaults before you start the service:\n%s",
                        buffer_text(&x->prompt.defaults).data);
}

static const char RECENT_WILL_ALERT[] =
        "Responses from the last three days will trigger alerts when the service starts.\n";

/* Decides whether the recent responses already in the topic trigger alerts. If so, the source starts at max_age
 * before now and not at "earliest", because older responses would only become cases that are too old to alert. */
static bool recent_alerts_ask(InitRun *x)
{
        const size_t count = x->args->sample.data ? 0 : x->preview.alerted;
        bool alerts = x->args->alert_recent;
        char iso[ISO8601_BYTES];
        if (x->source.polling.data) {
                fputs(RECENT_WILL_ALERT, x->prompt.out); /* The first poll fetches the recent responses. */
                return true;
        }
        if (!alerts && count > 0 &&
            !prompt_confirm(&x->prompt, "Also send alerts for the recent responses already in the topic?", &alerts))
                return false;
        if (alerts) {
                x->source.start =
                        arena_text(x->q->arena, wall_format(wall_sub(clock_wall(), x->config->sources->max_age), iso));
                fputs(RECENT_WILL_ALERT, x->prompt.out);
        } else if (!x->source.webhook.data) {
                fprintf(x->prompt.out, "Only new responses will trigger alerts. To include %s, use --alert-recent.\n",
                        count > 0 ? "the recent ones above" : "recent ones from the topic");
        }
        return !alerts || config_refresh(x);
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
        bool is_confirmed = true;
        if (!config_refresh(x))
                return false;
        if (x->input.sample.count > 0 && !sample_preview_print(x))
                return false;
        if (!people_check_and_warnings_print(x) || !recent_alerts_ask(x))
                return false;
        alert_routing_print(x);
        setup_notes_print(x);
        if (!prompt_confirm(&x->prompt, "Write the configuration?", &is_confirmed))
                return false;
        return is_confirmed || request_fail(x->q, ERROR_NOT_FOUND, "cancelled; nothing was written");
}

static Text webhook_url(const InitRun *x)
{
        Text base = x->answers.url.len > 0 && !init_web_is_exposed_without_proxy(&x->answers)
                            ? x->answers.url
                            : TEXT("https://YOUR_HOST");
        base.len -= text_ends(base, TEXT("/"));
        return x->answers.webhook_secret.data ? arena_join(x->q->arena, base, TEXT("/intake/"), x->answers.source_name)
                                              : TEXT_NONE;
}

static void next_steps_print(const InitRun *x)
{
        const Text directory = x->args->directory;
        if (x->answers.webhook_secret.data)
                fprintf(x->prompt.out,
                        "\n"
                        "In the survey platform, set up a webhook:\n"
                        "  URL     %s\n"
                        "  Secret  the contents of %s/credentials/webhook%s\n"
                        "Set up an HTTPS reverse proxy to forward that URL to port %s.\n"
                        "Webhooks are written to the Kafka topic " TEXT_F ", which must exist.\n\n",
                        webhook_url(x).data, directory.data,
                        x->webhook_has_token ? ",\n          as a bearer token or as ?token=SECRET in the URL" : "",
                        strrchr(init_webhook_listen_address(&x->answers), ':') + 1, TEXT_ARG(x->source.topic));
        if (x->source.polling.data)
                fprintf(x->prompt.out,
                        "\nPolled responses are written to the Kafka topic " TEXT_F ", which must exist.\n"
                        "The platform has not been contacted yet. To test polling, run closedloopctl doctor.\n"
                        "To add this source to an existing installation, see \"Presets\" in "
                        "docs/integrations/polling.md.\n\n",
                        TEXT_ARG(x->source.topic));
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
        JsonWriter *w = &x->q->json;
        Preview *p = &x->preview;
        const Text last_warnings = team_channel_warnings_text(x);
        buffer_put(&p->warnings, last_warnings);
        json_open(w, '{');
        json_members(w, J_TEXT("source", x->answers.source_name), J_TEXT("rule", x->answers.rule),
                     J_INTEGER("sampled", x->input.sample.count), J_INTEGER("flagged", p->flagged),
                     J_INTEGER("alerted", p->alerted), J_INTEGER("too_old", p->too_old),
                     J_INTEGER("anonymous", p->anonymous), J_INTEGER("ignored", p->ignored),
                     J_BOOL("alerts_recent", x->source.start.data || x->source.polling.data),
                     J_TEXT("webhook_url", webhook_url(x)), J_BOOL("polls", x->source.polling.data != NULL),
                     J_TEXT("value", x->source.value.leaf ? x->source.value.leaf->path : TEXT_NONE),
                     J_TEXT("currency", x->config->reports.currency));
        json_field_open(w, "warnings", '[');
        for (Text rest = text_trim(buffer_text(&p->warnings)), line; rest.len > 0 && text_split(&rest, '\n', &line);)
                json_put_text(w, line);
        json_close(w, ']');
        json_field_open(w, "unused_fields", '[');
        for (size_t i = 0; i < p->unused.count; i++)
                json_put_text(w, p->unused.items[i]->path);
        json_close(w, ']');
        json_field_open(w, "files", '[');
        fprintf(x->prompt.out, "\nCreated:\n");
        for (Text file; text_split(&files, '\n', &file);) {
                json_put_text(w, file);
                fprintf(x->prompt.out, "  " TEXT_F "\n", TEXT_ARG(file));
        }
        json_close(w, ']');
        json_close(w, '}');
        next_steps_print(x);
        warning_lines_print(x, last_warnings);
}

static bool all_questions_ask(InitRun *x)
{
        if (!kafka_ask(x) || !source_ask(x))
                return false;
        if (!init_people_ask(&x->prompt, x->config, &x->answers))
                return false;
        if (!init_channel_ask(&x->prompt, &x->answers) || !init_chat_names_ask(&x->prompt, &x->answers))
                return false;
        if (!time_zone_and_hours_ask(x) || !deadline_ask(x))
                return false;
        return init_web_ask(&x->prompt, &x->answers) && webhook_ask_and_configure(x);
}

void command_init(Request *q, const InitArgs *a, const ClientOptions *options)
{
        Arena *arena = q->arena;
        const bool is_container = a->container || getenv("CLOSEDLOOP_CONTAINER");
        InitArgs args = *a;
        InitRun x = {
                q, &args,
                .prompt = { q, &args, isatty(STDIN_FILENO) && !a->yes, options->wants_json ? stderr : stdout, buffer_in(arena) },
                .answers = {
                        .directory = a->directory,
                        .is_container = is_container,
                        .brokers = is_container ? TEXT("kafka:9092") : TEXT("localhost:9092"),
                        .rep = TEXT("rep@localhost"),
                        .manager = TEXT("manager@localhost"),
                        .listen = is_container ? TEXT("0.0.0.0:8080") : TEXT("127.0.0.1:8080"),
                        .has_mail = true,
                        .smtp = TEXT("smtp://localhost:25"),
                        .from = TEXT("closedloop@localhost"),
                        .time_zone = system_zone(arena),
                },
                .source.topic = TEXT("survey-responses"),
                .input.sample.arena = arena,
                .preview.warnings = buffer_in(arena),
        };
        Text files;
        if (init_directory_check_no_config(q, a->directory, a->people.data != NULL) && all_questions_ask(&x) &&
            preview_print_and_confirm(&x) && init_files_write(q, &x.answers, &files))
                result_print(&x, files);
        (void)fflush(x.prompt.out);
        (void)config_unref(x.config);
}
