#include "init.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <sysexits.h>
#include <unistd.h>

#include "base/base64.h"
#include "base/clock.h"
#include "config/file.h"
#include "config/survey_csv.h"
#include "config/syntax.h"
#include "config/zones.h"
#include "core/sink.h"
#include "core/spelling.h"
#include "format/record_file.h"
#include "init_files.h"
#include "init_source.h"
#include "intake/history.h"
#include "intake/registry.h"
#include "progress.h"
#include "sample_file.h"

const Verb INIT = {
        "init DIR [--sample FILE] [--preset NAME] [--split PATH] [--yes]" GO_ON
        "[--brokers LIST] [--topic NAME] [--registry URL]" GO_ON
        "[--registry-user NAME] [--registry-password-file FILE]" GO_ON
        "[--kafka-property NAME=VALUE] [--kafka-password-file FILE]" GO_ON
        "[--score PATH] [--scale MIN-MAX] [--threshold N]" GO_ON "[--id PATH] [--customer PATH] [--comment PATH]" GO_ON
        "[--rep ADDRESS] [--manager ADDRESS] [--from ADDRESS]" GO_ON
        "[--smtp URL] [--smtp-user NAME] [--smtp-password-file FILE]" GO_ON
        "[--time-zone ZONE] [--window TIME] [--url URL]",
        "create a first configuration from sample responses. Reads the topic, or a JSON or CSV file, proposes the "
        "field mapping "
        "and shows who would be alerted. Asks for missing values on a terminal; otherwise, or with --yes, uses "
        "defaults. Never "
        "overwrites a file. Presets: delighted, formbricks, medallia, qualtrics, surveymonkey, typeform, zendesk",
        .operands_min = 1,
        .operands_max = 1,
};

enum {
        EXAMPLE_BYTES = 40,
        LISTED_MAX = 40,
        PASSWORD_BYTES_MAX = 4096
};

typedef struct InitRun {
        Ask q;
        bool is_interactive;
        FILE *out; /* for people */
        InitAnswers answers;
        SourcePlan source;
        Text records[SAMPLE_RESPONSES_MAX]; /* as JSON, before any split */
        size_t record_count;
        ResponseSample sample;
        bool has_csv_keys;
        Config *config;             /* by the answers so far */
        Text unreadable;            /* why a record was left out of the sample */
        size_t undecoded, left_out; /* records; the second includes the first */
        Buffer defaults;            /* the options that were neither given nor asked for */
        size_t flagged;
} InitRun;

/* ---- Questions ---- */

typedef struct InitQuestion {
        const char *option, *prompt;
        bool (*is_valid)(Text answer); /* NULL: anything is */
        const char *expected;
} InitQuestion;

static bool is_mailbox(Text text)
{
        Text name, address;
        return mailbox_parse(text, &name, &address);
}

static bool is_smtp_url(Text text)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        return !url_fault(text, "smtp|smtps", false, scratch);
}

static bool is_page_url(Text text)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        return text.len == 0 || !url_fault(text, "https|http", true, scratch);
}

static bool is_zone(Text text)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const Zone *zone;
        return zone_find(zone_cache_new(scratch, NULL), text, &zone) >= 0;
}

static bool scale_parse(Text text, ScoreChoice *score)
{
        Text min;
        return text_split(&text, '-', &min) && text_integer(min, &score->min) && text_integer(text, &score->max) &&
               score->min < score->max && score->max <= 1000;
}

static bool is_scale(Text text)
{
        return scale_parse(text, &(ScoreChoice){ 0 });
}

static bool is_number(Text text)
{
        return text_number(text, &(double){ 0 });
}

static bool is_flag(Text text)
{
        return flag_parse(text, &(bool){ false });
}

static const char AN_ADDRESS[] = "an address such as \"Ana Lima <ana@example.com>\"";
static const InitQuestion BROKERS = { "brokers", "Kafka brokers", brokers_are_good,
                                      "HOST:PORT, or several with commas" };
static const InitQuestion TOPIC = { "topic", "Topic with the survey responses", topic_is_good, "a Kafka topic name" };
static const InitQuestion SPLIT = { "split",
                                    "Each record seems to hold several responses. Path of their array, or none" };
static const InitQuestion SCALE = { "scale", "Scale of the score", is_scale, "a range such as 0-10 or 1-5" };
static const InitQuestion THRESHOLD = { "threshold", "Highest score that needs a call", is_number, "a number" };
static const InitQuestion REP = { "rep", "E-mail address of the rep who calls customers", is_mailbox, AN_ADDRESS };
static const InitQuestion MANAGER = { "manager", "E-mail address of their manager", is_mailbox, AN_ADDRESS };
static const InitQuestion SMTP = { "smtp", "Mail server", is_smtp_url, "smtp://HOST:PORT or smtps://HOST:PORT" };
static const InitQuestion SMTP_USER = { "smtp-user", "User name for the mail server, if it needs one" };
static const InitQuestion SENDER = { "from", "Sender address", is_mailbox, AN_ADDRESS };
static const InitQuestion TIME_ZONE = { "time-zone", "Time zone", is_zone, "a time zone such as Europe/Berlin" };
static const InitQuestion PAGE_URL = { "url", "Public URL of the web pages, if you have one", is_page_url,
                                       "an https:// URL" };
static const InitQuestion CONFIRM = { "yes", "Write the configuration?", is_flag, "yes or no" };

static bool line_read(InitRun *x, const char *prompt, Text fallback, Text *ret)
{
        char line[PATH_MAX];
        (void)fflush(x->out);
        fprintf(stderr, fallback.len > 0 ? "%s [" TEXT_F "]: " : "%s" TEXT_F ": ", prompt, TEXT_ARG(fallback));
        if (!fgets(line, sizeof(line), stdin))
                return ask_fail(&x->q, EX_NOINPUT, "cancelled; nothing was written");
        Text answer = text_trim(text_from(line));
        *ret = answer.len > 0 ? arena_text(x->q.arena, answer) : fallback;
        return true;
}

/* *answer holds the default. */
static bool question_ask(InitRun *x, const InitQuestion *question, Text *answer)
{
        const Text given = ask_option(&x->q, question->option), fallback = *answer;
        if (given.data) {
                *answer = given;
                return !question->is_valid || question->is_valid(given) ||
                       ask_fail(&x->q, EX_USAGE, "--%s takes %s", question->option, question->expected);
        }
        if (!x->is_interactive) {
                if (fallback.len > 0)
                        buffer_putf(&x->defaults, "  --%s " TEXT_F "\n", question->option, TEXT_ARG(fallback));
                return true;
        }
        while (line_read(x, question->prompt, fallback, answer)) {
                if (!question->is_valid || question->is_valid(*answer))
                        return true;
                fprintf(stderr, "Please enter %s.\n", question->expected);
        }
        return false;
}

static bool password_read(InitRun *x, const char *option, Text *ret)
{
        Text path = ask_option(&x->q, option);
        int r = path.data ? file_read(x->q.arena, path.data, PASSWORD_BYTES_MAX, ret) : 0;
        return r >= 0 || ask_fail(&x->q, EX_NOINPUT, "could not read \"%s\": %s", path.data,
                                  file_error_text(x->q.arena, r, PASSWORD_BYTES_MAX));
}

static bool config_refresh(InitRun *x)
{
        x->answers.source_name = text_from(x->source.preset->name);
        x->answers.source_text = source_plan_text(&x->source, &x->sample);
        (void)config_unref(x->config);
        x->config = init_files_try(&x->q, &x->answers);
        return x->config != NULL;
}

static bool registry_options_read(InitRun *x)
{
        InitAnswers *a = &x->answers;
        a->registry = ask_option(&x->q, "registry");
        a->registry_user = ask_option(&x->q, "registry-user");
        if (!password_read(x, "registry-password-file", &a->registry_password))
                return false;
        if (!a->registry_user.data && !a->registry_password.data)
                return true;
        return (a->registry.data && a->registry_user.data && a->registry_password.data) ||
               ask_fail(&x->q, EX_USAGE,
                        "a registry login needs --registry, --registry-user and --registry-password-file");
}

static bool kafka_ask(InitRun *x)
{
        Ask *q = &x->q;
        Text preset = ask_option(q, "preset"), window = ask_option(q, "window");
        Buffer properties = buffer_in(q->arena);
        x->source.preset = preset.data ? preset_find(preset) : &PRESET_GENERIC;
        if (!x->source.preset)
                return ask_fail(q, EX_USAGE, "--preset is one of %s", preset_names(q->arena).data);
        for (size_t i = 0; i < q->option_count; i++)
                if (text_is(q->options[i].name, "kafka-property"))
                        buffer_putf(&properties, "%s%s", properties.len > 0 ? ", " : "",
                                    conf_quote(q->arena, q->options[i].value));
        x->answers.kafka_properties = buffer_text(&properties);
        x->answers.rule = text_from(x->source.preset->rule);
        x->answers.window = window.data ? window : TEXT("24 hours");
        return registry_options_read(x) && question_ask(x, &BROKERS, &x->answers.brokers) &&
               question_ask(x, &TOPIC, &x->source.topic) &&
               password_read(x, "kafka-password-file", &x->answers.kafka_password) && config_refresh(x);
}

static Text system_zone(Arena *arena)
{
        char link[PATH_MAX] = "";
        const char *folder = readlink("/etc/localtime", link, sizeof(link) - 1) > 0 ? strstr(link, "zoneinfo/") : NULL;
        Text name = arena_text(arena, text_from(folder ? strchr(folder, '/') + 1 : ""));
        return is_zone(name) ? name : TEXT("UTC");
}

static bool notifications_ask(InitRun *x)
{
        InitAnswers *a = &x->answers;
        Text name, domain, local;
        char key[24];
        if (!question_ask(x, &REP, &a->rep) || !question_ask(x, &MANAGER, &a->manager) ||
            !question_ask(x, &SMTP, &a->smtp))
                return false;
        must(mailbox_parse(a->rep, &name, &domain));
        (void)text_split(&domain, '@', &local);
        a->from = arena_join(x->q.arena, TEXT("closedloop@"), domain);
        if (!question_ask(x, &SMTP_USER, &a->smtp_user) || !password_read(x, "smtp-password-file", &a->smtp_password))
                return false;
        if (a->smtp_user.len > 0 && !a->smtp_password.data && x->is_interactive)
                a->smtp_password = arena_text(x->q.arena, text_from(getpass("Password for the mail server: ")));
        if ((a->smtp_user.len > 0) != (a->smtp_password.len > 0))
                return ask_fail(&x->q, EX_USAGE, "--smtp-user and --smtp-password-file go together");
        if (!question_ask(x, &SENDER, &a->from) || !question_ask(x, &TIME_ZONE, &a->time_zone) ||
            !question_ask(x, &PAGE_URL, &a->url))
                return false;
        if (a->url.len > 0) {
                Buffer b = buffer_in(x->q.arena);
                must(getentropy(key, sizeof(key)) == 0);
                base64_put(&b, (Text){ key, sizeof(key) });
                a->link_key = buffer_text(&b);
        }
        return true;
}

/* ---- The sample ---- */

static void record_take(void *userdata, const Record *record)
{
        InitRun *x = userdata;
        if (x->record_count == SAMPLE_RESPONSES_MAX || x->q.exit != 0)
                return;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        DecodedRecord d =
                registry_decode(x->config, x->config->sources, record->value, record_schema_header(record), scratch);
        if (d.error)
                x->unreadable = arena_text(x->q.arena, text_from(d.error));
        x->undecoded += d.error != NULL;
        if (decoded_needs_lookup(&d, SCHEMA_EVER))
                (void)ask_fail(&x->q, EX_UNAVAILABLE, "%s", d.error);
        if (!d.error && d.json.data)
                x->records[x->record_count++] = arena_text(x->q.arena, d.json);
}

static void fault_count(InitRun *x, const char *fault)
{
        if (!fault)
                return;
        x->unreadable = text_from(fault);
        x->left_out++;
}

/* split: NULL if a record is one response. */
static void sample_build(InitRun *x, const Path *split)
{
        const RecordFormat format = { .split = split, .uses_envelope = true };
        Source source = *x->config->sources;
        source.format = split ? &format : NULL;
        x->left_out = x->undecoded;
        x->sample = (ResponseSample){ x->q.arena };
        for (size_t i = 0; i < x->record_count && x->sample.count < SAMPLE_RESPONSES_MAX; i++) {
                DecodedRecord d = record_decode(&source, x->records[i], (SchemaHeader){ 0 }, x->q.arena);
                fault_count(x, d.error);
                for (Text json; decoded_next(&d, &json);)
                        fault_count(x, sample_add(&x->sample, json));
        }
        sample_analyse(&x->sample);
}

static bool is_array(Text json)
{
        return text_starts(text_trim(json), TEXT("["));
}

static bool split_ask(InitRun *x)
{
        Text split = x->sample.count == 0 && is_array(x->records[0]) ? TEXT(".") : sample_guess_split(&x->sample);
        Path path = { 0 };
        TextFault fault;
        if (!split.data && !ask_option(&x->q, "split").data)
                return true;
        if (!question_ask(x, &SPLIT, &split))
                return false;
        if (text_is(split, "none"))
                return true;
        if (!text_is(split, ".") && path_parse(x->q.arena, split, &path, &fault) < 0)
                return ask_fail(&x->q, EX_USAGE, "--split takes a path: " TEXT_F, TEXT_ARG(fault.message));
        x->source.split = split;
        sample_build(x, &path);
        return x->sample.count > 0 || x->record_count == 0 ||
               ask_fail(&x->q, EX_DATAERR, "--split %s finds no response: %s", split.data,
                        x->left_out > 0 ? x->unreadable.data : "the array is empty");
}

/* One array is a list of records, but each of several arrays is a record. */
static bool has_several_arrays(Text content)
{
        Text first;
        return is_array(content) && messages_next(&content, &first) && is_array(content);
}

static bool file_sample(InitRun *x, const char *path)
{
        Ask *q = &x->q;
        Text content;
        FILE *file = strcmp(path, "-") == 0 ? stdin : fopen(path, "re");
        if (!file)
                return ask_fail(q, EX_NOINPUT, "could not read \"%s\": %s", path, strerror(errno));
        bool is_read = sample_file_read(q, file, TEXT_NONE, q->arena, &content);
        if (file != stdin)
                (void)fclose(file);
        if (is_read && !record_file_is_binary(content) && survey_is_csv(content)) {
                /* With a preset, the export stands for the platform's JSON records. */
                const Source *source = x->source.preset != &PRESET_GENERIC ? x->config->sources : NULL;
                x->has_csv_keys = !source;
                is_read = sample_csv_convert(q, x->config, source, content, q->arena, &content);
        }
        if (!is_read)
                return false;
        Record record = { 0 };
        RecordFile records = record_file_open(x->config->sources, content);
        if (has_several_arrays(content) || text_is(ask_option(q, "split"), "."))
                records.rest = content;
        while (record_file_next(&records, &record.value))
                record_take(x, &record);
        return q->exit == 0;
}

static bool topic_sample(InitRun *x)
{
        Text why;
        progress_begin("Reading the topic", "");
        int r = history_sample(&x->config->kafka, x->source.topic, SAMPLE_RESPONSES_MAX, record_take, x, x->q.arena,
                               &why);
        progress_end();
        if (r < 0)
                return ask_fail(&x->q, EX_UNAVAILABLE,
                                "could not read topic \"" TEXT_F "\": " TEXT_F
                                ". To go on without Kafka, use --sample FILE or --preset NAME",
                                TEXT_ARG(x->source.topic), TEXT_ARG(why));
        return x->q.exit == 0;
}

static bool sample_read(InitRun *x)
{
        const Text file = ask_option(&x->q, "sample");
        const bool has_preset = x->source.preset != &PRESET_GENERIC;
        if (has_preset && !file.data)
                return split_ask(x);
        if (!(file.data ? file_sample(x, file.data) : topic_sample(x)))
                return false;
        sample_build(x, NULL);
        if (!split_ask(x))
                return false;
        if (x->sample.count == 0 && text_starts(x->records[0], TEXT("{")))
                return ask_fail(&x->q, EX_DATAERR, "no record could be read: %s", x->unreadable.data);
        if (x->sample.count == 0 && x->unreadable.data)
                return ask_fail(&x->q, EX_DATAERR,
                                "no record could be read: %s. Avro and Protobuf need --registry URL; without a "
                                "registry, give --sample a JSON record and add schema_file afterwards",
                                x->unreadable.data);
        if (x->sample.count == 0 && (file.data || !ask_option(&x->q, "score").data))
                return ask_fail(&x->q, EX_DATAERR,
                                "the %s is empty; give --sample a file with a few responses, or use --preset NAME",
                                file.data ? "file" : "topic");
        if (!has_preset && !x->has_csv_keys)
                x->source.preset = preset_detect(&x->sample);
        return true;
}

/* ---- The mapping ---- */

static const char *example_text(Arena *arena, Text value)
{
        return arena_join(arena, sink_log(arena, text_cut(value, EXAMPLE_BYTES)),
                          value.len > EXAMPLE_BYTES ? TEXT("...") : TEXT(""))
                .data;
}

static const char *leaves_text(Arena *arena, const SampleLeaf *leaves, size_t count)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < MIN_OF(count, (size_t)LISTED_MAX); i++)
                buffer_putf(&b, "\n  %2zu  %-30s  %s", i + 1, leaves[i].path.data,
                            example_text(arena, leaves[i].example));
        if (count > LISTED_MAX)
                buffer_putf(&b, "\n      and %zu more", count - LISTED_MAX);
        return arena_text(arena, sink_terminal(arena, buffer_text(&b))).data;
}

static bool path_option_read(InitRun *x, const char *option, SampleLeaf *ret)
{
        const Text given = ask_option(&x->q, option);
        const ResponseSample *s = &x->sample;
        *ret = given.data ? sample_leaf(s, given) : (SampleLeaf){ 0 };
        return !given.data || s->count == 0 || sample_has_path(s, ret->path) ||
               ask_fail(&x->q, EX_DATAERR, "--%s: the sample has no \"%s\". Its paths are:%s", option, given.data,
                        leaves_text(s->arena, s->leaves, s->leaf_count));
}

/* none: the answer that chooses nothing and leaves *ret alone; empty if a choice is required. */
static bool leaf_ask(InitRun *x, const char *prompt, Text none, const SampleLeaf *choices, size_t count,
                     SampleLeaf *ret)
{
        for (Text answer; line_read(x, prompt, none, &answer);) {
                int64_t number;
                if (none.len > 0 && text_equal(answer, none))
                        return true;
                bool is_listed = text_integer(answer, &number) && number >= 1 && (size_t)number <= count;
                SampleLeaf leaf = is_listed ? choices[number - 1] : sample_leaf(&x->sample, answer);
                if (leaf.filled > 0) {
                        *ret = leaf;
                        return true;
                }
                fprintf(stderr, "Please choose a field that has a value in the sample.\n");
        }
        return false;
}

static const char *no_score_text(const ResponseSample *s)
{
        for (size_t i = 0; i < s->leaf_count; i++)
                if (text_starts(s->leaves[i].example, TEXT("{\"")))
                        return "no field looks like a score (JSON inside a string, as from kcat -J, is not read)";
        return "no field looks like a score";
}

static bool score_choose(InitRun *x, SampleLeaf *ret)
{
        size_t count;
        const SampleLeaf *choices = sample_scores(&x->sample, &count);
        const char *problem = count > 1 ? "several fields could be the score" : no_score_text(&x->sample);
        if (x->sample.leaf_count == 0)
                return ask_fail(&x->q, EX_DATAERR, "the sampled records have no fields");
        if (count == 1) {
                *ret = choices[0];
                return true;
        }
        if (count == 0) {
                choices = x->sample.leaves;
                count = x->sample.leaf_count;
        }
        const char *list = leaves_text(x->q.arena, choices, count);
        if (!x->is_interactive)
                return ask_fail(&x->q, EX_USAGE, "%s; choose one with --score PATH:%s", problem, list);
        fprintf(stderr, "In the sample, %s:%s\n", problem, list);
        return leaf_ask(x, "Which is the score? Enter its number or path", TEXT(""), choices, count, ret);
}

static bool missing_field_ask(InitRun *x, FieldId field, const char *name)
{
        const ResponseSample *s = &x->sample;
        SampleLeaf leaf = { 0 };
        if (!x->is_interactive || s->count == 0 || x->config->sources->place_of[field])
                return true;
        fprintf(stderr, "In the sample, no field looks like the %s:%s\n", name,
                leaves_text(s->arena, s->leaves, s->leaf_count));
        Text prompt = arena_textf(s->arena, "Which is the %s? Enter its number or path", name);
        if (!leaf_ask(x, prompt.data, TEXT("none"), s->leaves, s->leaf_count, &leaf))
                return false;
        x->source.paths[field] = leaf.path;
        return true;
}

static bool ids_ask(InitRun *x)
{
        return config_refresh(x) && missing_field_ask(x, FIELD_ID, "response id") &&
               missing_field_ask(x, FIELD_CUSTOMER, "customer id");
}

/* A few low values fit any scale. The widest is proposed then, because it misses no dissatisfied customer. */
static Text scale_guess(const SampleLeaf *leaf, FieldId kind)
{
        enum {
                ENOUGH_VALUES = 20
        };
        bool has_enough = leaf->numbers >= ENOUGH_VALUES;
        if (leaf->labels)
                return TEXT("1-5");
        if (leaf->max > 10 && kind != FIELD_NPS)
                return TEXT("0-100");
        if (leaf->max > 7 || (leaf->numbers > 0 && leaf->min < 1) ||
            (!has_enough && kind != FIELD_CSAT && kind != FIELD_CES) || text_is_in_any_case(leaf->name, "nps"))
                return TEXT("0-10");
        return leaf->max > 5 ? TEXT("1-7") : TEXT("1-5");
}

static bool rule_ask(InitRun *x)
{
        ScoreChoice *score = &x->source.score;
        const FieldId kind = sample_score_kind(&score->leaf);
        Text scale = scale_guess(&score->leaf, kind);
        double highest;
        if (!question_ask(x, &SCALE, &scale))
                return false;
        must(scale_parse(scale, score));
        score->field = kind == FIELD_CES                                           ? FIELD_CES
                       : kind != FIELD_CSAT && score->min == 0 && score->max == 10 ? FIELD_NPS
                                                                                   : FIELD_CSAT;
        int64_t usual = score->max >= 10 ? score->max * 6 / 10 : (score->min + score->max - 1) / 2;
        Text threshold = number_written((double)usual, x->q.arena);
        if (!question_ask(x, &THRESHOLD, &threshold))
                return false;
        x->answers.rule = arena_join(x->q.arena, text_from(field_known(score->field)->name), TEXT(" <= "), threshold);
        return (text_number(threshold, &highest) && highest >= (double)score->min && highest < (double)score->max) ||
               ask_fail(&x->q, EX_USAGE, "the threshold must be on the scale %s and below its end", scale.data);
}

static bool preset_rule_take(InitRun *x)
{
        const char *rule = x->source.preset->rule, *number = strrchr(rule, ' ') + 1;
        Text threshold = text_from(number);
        if (ask_option(&x->q, "scale").data)
                return ask_fail(&x->q, EX_USAGE, "with a preset, --scale needs --score PATH");
        if (!question_ask(x, &THRESHOLD, &threshold))
                return false;
        x->answers.rule = arena_textf(x->q.arena, "%.*s%s", (int)(number - rule), rule, threshold.data);
        return true;
}

static bool mapping_ask(InitRun *x)
{
        static const FieldId with_option[] = { FIELD_ID, FIELD_CUSTOMER, FIELD_COMMENT };
        const SourcePreset *preset = x->source.preset;
        SampleLeaf leaf, *score = &x->source.score.leaf;
        for (size_t i = 0; i < COUNT_OF(with_option); i++) {
                if (!path_option_read(x, field_known(with_option[i])->name, &leaf))
                        return false;
                x->source.paths[with_option[i]] = leaf.path;
        }
        if (!path_option_read(x, "score", score))
                return false;
        if (!score->path.data && (preset->has_one_score || ask_option(&x->q, "preset").data) &&
            preset_finds_score(preset, &x->sample))
                return preset_rule_take(x);
        return (score->path.data || score_choose(x, score)) && rule_ask(x);
}

/* ---- Preview and result ---- */

static void fields_print(const InitRun *x, Response *r)
{
        Arena *arena = x->q.arena;
        fprintf(x->out, "\nField mapping (source \"%s\"), with the values of one response:\n", x->source.preset->name);
        for (FieldId field = 0; field < r->fields->count; field++) {
                const FieldPlace *place = r->source->place_of[field];
                if (!place)
                        continue;
                const Value *value = response_value(r, field);
                const Path *path = place->paths;
                while (path + 1 < place->paths + place->path_count && !path_find(path, r->root))
                        path++;
                Text shown = value->type == VALUE_UNKNOWN  ? arena_textf(arena, "(%s)", value_why_text(value->why))
                             : value->type == VALUE_NUMBER ? number_written(value->number, arena)
                             : value->type == VALUE_TEXT   ? value->text
                                                           : response_raw_text(r, field);
                fprintf(x->out, "  %-10.*s  %-28s  %s\n", TEXT_ARG(r->fields->fields[field].name),
                        arena_text(arena, sink_terminal(arena, path->text)).data, example_text(arena, shown));
        }
}

static bool sample_preview(InitRun *x)
{
        const Config *config = x->config;
        const Place place = { .topic = x->source.topic, .record_time = clock_wall() };
        Response r, shown = { 0 };
        size_t judged = 0, anonymous = 0, undated = 0;
        for (size_t i = 0; i < x->sample.count; i++) {
                Verdict verdict;
                if (response_read(config->sources, &config->fields, x->sample.responses[i], &place, x->q.arena, &r))
                        continue;
                rules_judge(&config->rules, &r, x->q.arena, &verdict);
                if (!shown.root || (verdict.kind == VERDICT_CALL && x->flagged == 0))
                        shown = r;
                response_date(&r);
                undated += r.submitted_note == SUBMITTED_UNREADABLE;
                judged += verdict.kind != VERDICT_UNJUDGEABLE;
                x->flagged += verdict.kind == VERDICT_CALL;
                anonymous += verdict.kind == VERDICT_CALL && answer_is_anonymous(&r);
        }
        if (shown.root)
                fields_print(x, &shown);
        if (judged == 0)
                return ask_fail(
                        &x->q, EX_DATAERR,
                        "no response in the sample has a readable id and score; check --id, --score and --scale");
        fprintf(x->out, "\nDissatisfied (%s): %zu of %zu sampled responses.\n", x->answers.rule.data, x->flagged,
                x->sample.count);
        if (judged < x->sample.count)
                fprintf(x->out, "Without an id or a score on the scale: %zu.\n", x->sample.count - judged);
        if (anonymous > 0)
                fprintf(x->out, "Dissatisfied but without a customer id, and so only counted: %zu.\n", anonymous);
        if (undated > 0)
                fprintf(x->out,
                        "With an unreadable time: %zu. Kafka's timestamp is used; see source.timestamp_format.\n",
                        undated);
        if (x->left_out > 0)
                fprintf(x->out, "Unreadable records left out of the sample: %zu (%s).\n", x->left_out,
                        x->unreadable.data);
        if (judged > 1 && x->flagged == judged)
                fprintf(x->out, "Warning: every scored response would alert; check --scale and --threshold.\n");
        return true;
}

/* Console consumers print a nullable field as {"int": 3}; decoded from binary Avro it is plain 3. */
static bool has_avro_unions(const ResponseSample *s)
{
        for (size_t i = 0; i < s->leaf_count; i++) {
                const char *last = strrchr(s->leaves[i].path.data, '.');
                if (last && spelling_is_one_of(text_from(last + 1), "string|int|long|float|double"))
                        return true;
        }
        return false;
}

static void notes_print(InitRun *x)
{
        if (x->sample.count == 0)
                fprintf(x->out, "The mapping was not checked against real responses; use closedloopctl map test.\n");
        if (has_avro_unions(&x->sample))
                fprintf(x->out,
                        "Warning: the sample looks like Avro printed as JSON. These paths do not fit binary Avro;\n"
                        "for such a topic, run init with --registry URL and without --sample.\n");
        if (x->source.split.data)
                fprintf(x->out, "Each record in Kafka must hold an array of responses at \"%s\" (--split).\n",
                        x->source.split.data);
        if (x->has_csv_keys)
                fprintf(x->out, "The records in Kafka must have the CSV headings as their keys.\n");
        if (!x->config->sources->place_of[FIELD_CUSTOMER])
                fprintf(x->out, "No customer id was found (--customer), so each response opens its own case.\n");
        if (!x->config->sources->place_of[FIELD_ID])
                fprintf(x->out, "No response id was found (--id), so duplicates are not detected.\n");
        if (!x->config->sources->place_of[FIELD_COMMENT])
                fprintf(x->out, "No comment was found (--comment), so alerts do not quote the customer.\n");
        if (x->answers.url.len == 0)
                fprintf(x->out, "Without --url, alerts have no link; record calls with closedloopctl contact.\n");
        if (x->defaults.len > 0 && !ask_option(&x->q, "yes").data)
                fprintf(x->out, "Standard input is not a terminal, so no answers were read; pass them as flags.\n");
        if (x->defaults.len > 0)
                fprintf(x->out, "Check these defaults before you start the service:\n%s",
                        buffer_text(&x->defaults).data);
}

static bool preview_confirm(InitRun *x)
{
        const InitAnswers *a = &x->answers;
        Text answer = TEXT("yes");
        bool is_confirmed = true;
        if (!config_refresh(x) || (x->sample.count > 0 && !sample_preview(x)))
                return false;
        fprintf(x->out, "Alerts go to %s.\nAfter %s without contact, a case escalates to %s.\n\n", a->rep.data,
                a->window.data, a->manager.data);
        notes_print(x);
        if (x->is_interactive && !(question_ask(x, &CONFIRM, &answer) && flag_parse(answer, &is_confirmed)))
                return false;
        return is_confirmed || ask_fail(&x->q, EX_NOINPUT, "cancelled; nothing was written");
}

static void result_print(InitRun *x, Text files, bool wants_json)
{
        JsonWriter *w = &x->q.json;
        json_open(w, '{');
        json_members(w, J_TEXT("source", x->answers.source_name), J_TEXT("rule", x->answers.rule),
                     J_INTEGER("sampled", x->sample.count), J_INTEGER("flagged", x->flagged));
        json_field_open(w, "files", '[');
        fprintf(x->out, "\nCreated:\n");
        for (Text file; text_split(&files, '\n', &file);) {
                json_put_text(w, file);
                fprintf(x->out, "  " TEXT_F "\n", TEXT_ARG(file));
        }
        json_close(w, ']');
        json_close(w, '}');
        if (text_is(x->q.operands[0], "/etc/closedloop") || text_is(x->q.operands[0], "/etc/closedloop/"))
                fprintf(x->out, "Next: systemctl enable --now closedloopd\n");
        else
                fprintf(x->out, "Next: copy them to /etc/closedloop, then systemctl enable --now closedloopd\n");
        if (wants_json)
                printf("%s\n", buffer_text(&x->q.data).data);
}

int init_run(const Text *words, size_t count, bool wants_json, Arena *arena)
{
        InitRun x = {
                .out = wants_json ? stderr : stdout,
                .answers = {
                        .brokers = TEXT("localhost:9092"),
                        .rep = TEXT("rep@localhost"),
                        .manager = TEXT("manager@localhost"),
                        .smtp = TEXT("smtp://localhost:25"),
                        .from = TEXT("closedloop@localhost"),
                        .time_zone = system_zone(arena),
                },
                .source.topic = TEXT("survey-responses"),
                .sample.arena = arena,
                .defaults = buffer_in(arena),
        };
        Text files;
        ask_init(&x.q, NULL, arena);
        bool is_read = ask_read_as(&x.q, &INIT, words, count);
        x.is_interactive = isatty(STDIN_FILENO) && !ask_option(&x.q, "yes").data;
        if (is_read && init_directory_is_free(&x.q, x.q.operands[0]) && kafka_ask(&x) && sample_read(&x) &&
            mapping_ask(&x) && ids_ask(&x) && notifications_ask(&x) && preview_confirm(&x) &&
            init_files_write(&x.q, &x.answers, x.q.operands[0], &files))
                result_print(&x, files, wants_json);
        (void)fflush(x.out);
        if (x.q.reason.len > 0)
                fprintf(stderr, "closedloopctl: " TEXT_F "\n", TEXT_ARG(sink_terminal(arena, x.q.reason)));
        if (x.q.is_misused)
                fprintf(stderr, "usage: closedloopctl %s\n", INIT.usage);
        (void)config_unref(x.config);
        return x.q.exit;
}
