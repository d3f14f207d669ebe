#include "init_report.h"

#include "base/clock.h"
#include "init_web.h"
#include "text/sink.h"
#include "values/spelling.h"

/* ---- Before writing ---- */

bool init_preview_print(InitRun *x)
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

void init_warnings_print(const InitRun *x, Text lines)
{
        for (Text rest = text_trim(lines), line; rest.len > 0 && text_split(&rest, '\n', &line);)
                fprintf(x->prompt.out, "Warning: " TEXT_F "%s\n", TEXT_ARG(sink_terminal(x->q->arena, line)),
                        text_ends(line, TEXT("?")) ? "" : ".");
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
        const bool has_value = x->config->reports.value != FIELD_ID && x->loaded->place_of[x->config->reports.value];
        if (!has_value && x->answers.accounts.data) {
                fprintf(out,
                        "No account value was found (--column accounts.value=HEADING), so reports show no revenue.\n");
                return;
        }
        if (!has_value) {
                fprintf(out,
                        "No account value was chosen (--value), so reports show no revenue. To add one later, put "
                        "this line in\n"
                        "the fields of sources.d/%s.conf, with your own %s:\n"
                        "  %s = { at = %s; type = \"number\"; unit = \"EUR\"; };\n",
                        x->answers.source_name.data, candidate ? "currency" : "path and currency",
                        x->source.value.name.data ?: "value",
                        conf_quote(x->q->arena, candidate ? candidate->path : TEXT("PATH")));
                return;
        }
        if (x->config->reports.currency.len == 0)
                fprintf(out, "No currency was found (--currency), so amounts are shown without one.\n");
        if (!x->loaded->place_of[FIELD_ACCOUNT])
                fprintf(out,
                        "No account was found (--account), so revenue is counted per customer, not per company.\n");
}

void init_source_notes_print(const InitRun *x)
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
        if (!x->loaded->place_of[FIELD_CUSTOMER])
                fprintf(x->prompt.out, "No customer ID was found (--customer), so each response opens its own case.\n");
        else if (x->loaded->anonymous == ANONYMOUS_CASE)
                fprintf(x->prompt.out,
                        "No customer ID was found (--customer), so contact details identify the customer.\n");
        if (!x->loaded->place_of[FIELD_PHONE] && !x->loaded->place_of[FIELD_EMAIL])
                fprintf(x->prompt.out,
                        "No contact details were found (--phone, --email), so reps must look them up.\n");
        const SampleLeaf *phone = x->source.chosen[FIELD_PHONE] ? NULL : x->source.detected.possible_phone;
        if (phone && !x->loaded->place_of[FIELD_PHONE])
                fprintf(x->prompt.out,
                        "No phone number was found. If %s is the customer's number, map it with --phone.\n",
                        phone->path.data);
        const SampleLeaf *account = x->source.chosen[FIELD_ACCOUNT] ? NULL : x->source.detected.constant_account;
        if (account && !x->loaded->place_of[FIELD_ACCOUNT])
                fprintf(x->prompt.out,
                        "The field %s never varies, so it may name your own company and is not used.\n"
                        "If it is the customer's company, map it with --account.\n",
                        leaf_path_with_example(x->q->arena, account));
        if (!x->loaded->place_of[FIELD_ID])
                fprintf(x->prompt.out, "No response ID was found (--id), so duplicates are not detected.\n");
        const bool lacks_id = !x->loaded->place_of[FIELD_ID] || !x->loaded->place_of[FIELD_CUSTOMER] ||
                              x->loaded->anonymous == ANONYMOUS_CASE;
        if (lacks_id && !x->input.has_csv_keys)
                fprintf(x->prompt.out,
                        "If an ID is in the record's key or a header, map it in the source's fields, for example:\n"
                        "customer = \"_key\"; id = \"_headers.ce_id\";\n");
        if (!x->loaded->place_of[FIELD_SUBMITTED])
                fprintf(x->prompt.out, "No submission time was found (--time), so Kafka's timestamp is used.\n");
        if (!x->loaded->place_of[FIELD_SUBMITTED] && x->source.detected.other_time)
                fprintf(x->prompt.out, "If %s is when the customer responded, choose it with --time.\n",
                        sample_example_text(x->q->arena, x->source.detected.other_time->path));
        if (!x->loaded->place_of[FIELD_COMMENT])
                fprintf(x->prompt.out, "No comment was found (--comment), so alerts do not quote the customer.\n");
        value_notes_print(x);
}

bool init_write_confirm(InitRun *x)
{
        if (x->prompt.defaults.len > 0 && !x->args->yes)
                fprintf(x->prompt.out, "Standard input is not a terminal, so pass your answers as flags.\n");
        if (x->prompt.defaults.len > 0)
                fprintf(x->prompt.out, "Check these defaults before you start the service:\n%s",
                        buffer_text(&x->prompt.defaults).data);

        bool is_confirmed = true;
        if (!prompt_confirm(&x->prompt, "Write the configuration?", &is_confirmed))
                return false;
        return is_confirmed || request_fail(x->q, ERROR_NOT_FOUND, "cancelled; nothing was written");
}

/* ---- After writing ---- */

static Text webhook_url(const InitRun *x)
{
        Text base = x->answers.url.len > 0 && !init_web_is_exposed_without_proxy(&x->answers)
                            ? x->answers.url
                            : TEXT("https://YOUR_HOST");
        base.len -= text_ends(base, TEXT("/"));
        return x->answers.webhook_secret.data ? arena_join(x->q->arena, base, TEXT("/intake/"), x->answers.source_name)
                                              : TEXT_NONE;
}

void init_result_print(InitRun *x, Text files)
{
        JsonWriter *w = &x->q->json;
        Preview *p = &x->preview;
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
        json_field_open(w, "lookups", '[');
        for (size_t i = 0; i < x->config->fields.lookup_count; i++)
                json_object(w, J_TEXT("file", x->config->fields.lookups[i].file),
                            J_INTEGER("matched", p->lookups ? p->lookups[i].matched : 0));
        json_close(w, ']');
        json_field_open(w, "files", '[');
        fprintf(x->prompt.out, "\nCreated:\n");
        for (Text file; text_split(&files, '\n', &file);) {
                json_put_text(w, file);
                fprintf(x->prompt.out, "  " TEXT_F "\n", TEXT_ARG(file));
        }
        json_close(w, ']');
        json_close(w, '}');
}

void init_intake_steps_print(const InitRun *x)
{
        if (x->answers.webhook_secret.data)
                fprintf(x->prompt.out,
                        "\n"
                        "In the survey platform, set up a webhook:\n"
                        "  URL     %s\n"
                        "  Secret  the contents of %s/credentials/%s%s\n"
                        "Set up an HTTPS reverse proxy to forward that URL to port %s.\n"
                        "Webhooks are written to the Kafka topic " TEXT_F ", which must exist.\n\n",
                        webhook_url(x).data, x->args->directory.data, x->answers.webhook_credential.data,
                        x->webhook_has_token ? ",\n          as a bearer token or as ?token=SECRET in the URL" : "",
                        strrchr(init_webhook_listen_address(&x->answers), ':') + 1, TEXT_ARG(x->source.topic));
        if (x->source.polling.data)
                fprintf(x->prompt.out,
                        "\nPolled responses are written to the Kafka topic " TEXT_F ", which must exist.\n"
                        "The platform has not been contacted yet. To test polling, run closedloopctl doctor.\n%s\n",
                        TEXT_ARG(x->source.topic),
                        x->args->add_source.data ? ""
                                                 : "To add this source to an existing installation, see \"Presets\" in "
                                                   "docs/integrations/polling.md.\n");
}
