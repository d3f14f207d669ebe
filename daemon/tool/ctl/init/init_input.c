#include "init_input.h"

#include "control/progress.h"
#include "ctl/input_file.h"
#include "intake/history.h"
#include "intake/registry.h"
#include "setup/contradiction.h"
#include "setup/reservoir.h"

typedef struct SampleReader {
        Request *q;
        InitPrompt *prompt;
        const Config *config;
        const Source *loaded;
        SourcePlan *source;
        Text records[SAMPLE_RESPONSES_MAX]; /* as JSON, before any split */
        size_t record_count, undecoded;
        const JsonValue *questions;
        InitInput input;
} SampleReader;

static const InitQuestion SPLIT = { "split",
                                    "Each record seems to contain several responses. Path to the array, or none" };

static void record_decode_and_keep(void *userdata, const Record *record)
{
        SampleReader *x = userdata;
        if (x->record_count == SAMPLE_RESPONSES_MAX || x->q->error != 0)
                return;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        DecodedRecord d =
                registry_decode(x->config, x->loaded, record->value, record_context(record, scratch), scratch);
        if (d.error)
                x->input.unreadable = arena_text(x->q->arena, text_from(d.error));
        x->undecoded += d.error != NULL;
        if (decoded_needs_lookup(&d, SCHEMA_EVER))
                (void)request_fail(x->q, ERROR_UNAVAILABLE, "%s", d.error);
        if (!d.error && d.json.data)
                x->records[x->record_count++] = arena_text(x->q->arena, d.json);
}

static void unreadable_record_note(SampleReader *x, const char *fault)
{
        if (!fault)
                return;
        x->input.unreadable = text_from(fault);
        x->input.left_out++;
}

/* Builds the sample from the collected records. `split` is the path of each record's array of responses, or NULL if
 * a record is one response. */
static void sample_build(SampleReader *x, const Path *split)
{
        const RecordFormat format = { .split = split, .uses_envelope = true };
        Source source = *x->loaded;
        source.format = split ? &format : NULL;
        x->input.left_out = x->undecoded;
        x->input.sample = (ResponseSample){ x->q->arena, .questions = x->questions };
        for (size_t i = 0; i < x->record_count && x->input.sample.count < SAMPLE_RESPONSES_MAX; i++) {
                DecodedRecord d = record_decode(&source, x->records[i], (RecordContext){ 0 }, x->q->arena);
                unreadable_record_note(x, d.error);
                for (Text json; decoded_next(&d, &json);)
                        unreadable_record_note(x, sample_add(&x->input.sample, json));
        }
        sample_analyse(&x->input.sample);
        score_menu_renumber_if_uncertain(&x->input.sample);
}

static bool is_array(Text json)
{
        return text_starts(text_trim(json), TEXT("["));
}

static bool split_ask(SampleReader *x)
{
        Text split = x->input.sample.count == 0 && is_array(x->records[0])
                             ? TEXT(".")
                             : response_array_path_detect(&x->input.sample);
        Path path = { 0 };
        TextFault fault;
        if (!split.data && !x->prompt->args->split.data)
                return true;
        if (!prompt_ask(x->prompt, &SPLIT, x->prompt->args->split, &split))
                return false;
        if (text_is(split, "none"))
                return true;
        if (!text_is(split, ".") && path_parse(x->q->arena, split, &path, &fault) < 0)
                return request_fail(x->q, ERROR_USAGE, "invalid path in --split: " TEXT_F, TEXT_ARG(fault.message));
        x->source->split = split;
        sample_build(x, &path);
        return x->input.sample.count > 0 || x->record_count == 0 ||
               request_fail(x->q, ERROR_REFUSED, "no responses found at --split %s: %s", split.data,
                            x->input.left_out > 0 ? x->input.unreadable.data : "the array is empty");
}

/* Returns true if the file's pages, or its several arrays, may each be one record of the topic. They cannot be if
 * they are too large for Kafka. */
static bool file_pages_may_be_kafka_records(const ResponseFile *f)
{
        enum {
                KAFKA_RECORD_BYTES = 1 << 20
        };
        return (f->pages > 0 || f->arrays > 1) && f->bytes / f->arrays <= KAFKA_RECORD_BYTES;
}

/* Returns true if the pages are long and no split path is found in them. Such a page is not a single response
 * either, so the caller samples its items instead. */
static bool pages_are_unsplittable(const ResponseFile *f, const Reservoir *pages, const Reservoir *items)
{
        ResponseSample s = { f->arena };
        if (pages->seen == 0 || items->seen / pages->seen < RESPONSE_FILE_LARGE_ARRAY)
                return false;
        for (size_t i = 0; i < pages->count; i++)
                (void)sample_add(&s, pages->records[i]);
        sample_analyse(&s);
        return s.count > 0 && !response_array_path_detect(&s).data;
}

static bool sample_records_from_open_file(SampleReader *x, ResponseFile *f)
{
        static const Path ROOT, MEMBER = { .count = 1 };
        const InitArgs *a = x->prompt->args;
        Reservoir r = { x->q->arena };
        /* With a preset, a table stands for the platform's JSON records. */
        if (x->source->preset != &PRESET_GENERIC)
                f->options = (SurveyOptions){ x->config, x->loaded };
        const char *fault = response_file_read(f, reservoir_add, &r);
        const bool has_split_path = a->split.data && !text_is(a->split, "none");
        if (!fault && f->arrays > 0 && (file_pages_may_be_kafka_records(f) || has_split_path)) {
                f->split = text_is(a->split, ".") || (f->pages == 0 && f->arrays > 1) ? &ROOT : &MEMBER;
                Reservoir batches = { x->q->arena };
                fault = response_file_read(f, reservoir_add, &batches);
                if (a->split.data || !pages_are_unsplittable(f, &batches, &r))
                        r = batches;
        }
        x->input.has_csv_keys = f->is_table && !f->options.source;
        x->questions = x->input.has_csv_keys ? f->questions : NULL;
        for (size_t i = 0; i < r.count && !fault; i++)
                record_decode_and_keep(x, &(Record){ .value = r.records[i] });
        return input_file_check(x->q, a->sample, fault) && x->q->error == 0;
}

static bool sample_records_from_file(SampleReader *x)
{
        const InitArgs *a = x->prompt->args;
        ResponseFile file = { 0 };
        const InputChoice choice = { a->sheet, a->encoding, a->score };
        const bool is_read = input_responses_open(x->q, a->sample, choice, INPUT_READ_AGAIN, &file) &&
                             sample_records_from_open_file(x, &file);
        input_file_close(&file);
        return is_read;
}

static bool sample_records_from_topic(SampleReader *x)
{
        Text why;
        progress_begin("Reading the topic", "");
        int r = history_sample(&x->config->kafka, x->source->topic, SAMPLE_RESPONSES_MAX, record_decode_and_keep, x,
                               x->q->arena, &why);
        progress_end();
        if (r < 0)
                return request_fail(x->q, ERROR_UNAVAILABLE,
                                    "could not read topic \"" TEXT_F "\": " TEXT_F
                                    ". To continue without Kafka, use --sample FILE or --preset NAME",
                                    TEXT_ARG(x->source->topic), TEXT_ARG(why));
        return x->q->error == 0;
}

static bool sample_read(SampleReader *x)
{
        const Text file = x->prompt->args->sample;
        const bool has_preset = x->source->preset != &PRESET_GENERIC;
        if (has_preset && !file.data)
                return split_ask(x);
        if (!(file.data ? sample_records_from_file(x) : sample_records_from_topic(x)))
                return false;
        sample_build(x, NULL);
        if (x->input.has_csv_keys &&
            !input_file_check(x->q, file, contradiction_check_missing_headings(&x->input.sample)))
                return false;
        if (!split_ask(x))
                return false;
        if (x->input.sample.count == 0 && text_starts(x->records[0], TEXT("{")))
                return request_fail(x->q, ERROR_REFUSED, "no record could be read: %s", x->input.unreadable.data);
        if (x->input.sample.count == 0 && x->input.unreadable.data)
                return request_fail(x->q, ERROR_REFUSED,
                                    "no record could be read: %s. For Avro or Protobuf, use --registry URL. Without "
                                    "a registry, pass a JSON record to --sample and add schema_file afterwards",
                                    x->input.unreadable.data);
        if (x->input.sample.count == 0 && (file.data || !x->prompt->args->score.data))
                return request_fail(
                        x->q, ERROR_REFUSED,
                        "the %s is empty; pass a file with a few responses to --sample, or use --preset NAME",
                        file.data ? "file" : "topic");
        if (!has_preset && !x->input.has_csv_keys)
                x->source->preset = preset_detect(&x->input.sample);
        return true;
}

bool init_input_read(InitPrompt *prompt, const Config *config, const Source *loaded, SourcePlan *source, InitInput *ret)
{
        SampleReader x = { prompt->q, prompt, config, loaded, source, .input.sample.arena = prompt->q->arena };
        if (!sample_read(&x))
                return false;
        *ret = x.input;
        return true;
}
