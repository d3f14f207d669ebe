/* map_test.c - messages, and what a configuration makes of them. */
#include <stdlib.h>

#include "answers.h"
#include "base/clock.h"
#include "base/hex.h"
#include "classify/judge.h"
#include "commands/map_test.h"
#include "config/response_file.h"
#include "intake/registry.h"

typedef struct VerdictCount {
        const char *verdict;
        int64_t count;
} VerdictCount;

static void verdict_count(VerdictCount counts[VERDICT_MAX], const char *verdict)
{
        size_t i = 0;
        while (counts[i].count > 0 && counts[i].verdict != verdict)
                must(++i < VERDICT_MAX); /* as many as there are kinds of them */
        counts[i].verdict = verdict;
        counts[i].count++;
}

const Source *request_source(Request *q, const Config *config, Text name)
{
        const Source *source = config_source(config, name);
        Buffer list = buffer_in(q->arena);
        for (size_t i = 0; i < config->source_count; i++)
                buffer_putf(&list, "%s\"" TEXT_F "\"", i > 0 ? ", " : "", TEXT_ARG(config->sources[i].name));
        if (!source)
                request_fail(q, ERROR_NOT_FOUND, "there is no source \"" TEXT_F "\"; available sources: " TEXT_F, TEXT_ARG(name),
                             TEXT_ARG(buffer_text(&list)));
        return source;
}

typedef struct MapTest {
        Request *q;
        const MapTestArgs *args;
        const Config *config;
        const Source *source;
        RecordContext context;
        ResponseFile file;
        Text *records;
        size_t record_count, record_capacity;
        size_t checked; /* records whose schemas were looked up */
        SchemaRecheck recheck;
        VerdictCount counts[VERDICT_MAX];
        int64_t count, unreadable;
} MapTest;

static void counts_write(const MapTest *t, JsonWriter *w)
{
        json_open(w, '{');
        json_field_integer(w, "unreadable", t->unreadable);
        json_field_open(w, "verdicts", '[');
        for (size_t i = 0; i < VERDICT_MAX && t->counts[i].count > 0; i++)
                json_object(w, J_WORD("verdict", t->counts[i].verdict), J_INTEGER("count", t->counts[i].count));
        json_close(w, ']');
        json_field_text(w, "warning", t->file.warnings.count > 0 ? t->file.warnings.texts[0] : TEXT_NONE);
        json_close(w, '}');
}

static bool header_read(Request *q, Text hex, RecordContext *context)
{
        Text name, value;
        if (!hex.data)
                return true;
        if (text_split(&hex, '=', &name) && hex.len > 0 && hex_decode(hex, q->arena, &value))
                record_context_add_header(context, name, value, q->arena);
        const SchemaHeader header = record_context_schema(*context);
        return header.confluent.data || header.global_id.data || header.content_id.data || header.message_type.data ||
               request_fail(q, ERROR_USAGE, "--header takes __value_schema_id=HEX or apicurio.value.globalId=HEX");
}

static void record_keep(void *userdata, Text record)
{
        MapTest *t = userdata;
        t->records = arena_grow(t->q->arena, t->records, t->record_count, &t->record_capacity, sizeof(Text));
        t->records[t->record_count++] = arena_text(t->q->arena, record);
}

static bool test_begin(MapTest *t, const Config *config)
{
        t->config = config;
        t->record_count = 0;
        t->source = request_source(t->q, config, t->args->source);
        if (!t->source || !header_read(t->q, t->args->header, &t->context))
                return false;
        if (t->args->header.data) {
                record_keep(t, t->q->input.data ? t->q->input : TEXT(""));
                return true;
        }
        t->file = response_file_from_bytes(t->q->input, t->q->arena);
        t->file.options = (SurveyOptions){ config, t->source };
        const char *fault = response_file_read(&t->file, record_keep, t);
        response_file_close(&t->file);
        return !fault || request_fail(t->q, ERROR_REFUSED, "cannot read \"%s\": %s",
                                      t->args->file.data ? t->args->file.data : "-", fault);
}

static DecodedRecord sample_decode(const MapTest *t, Text value, Arena *arena)
{
        if (t->file.is_table)
                return record_decode(&(Source){ .limits = t->source->limits }, value, t->context, arena);
        const DecodedRecord d = t->q->backend ? record_decode(t->source, value, t->context, arena)
                                              : registry_decode(t->config, t->source, value, t->context, arena);
        if (!d.error || t->record_count > 1 || !text_ends(value, TEXT("\n")))
                return d;
        value.len--; /* kcat ends a record with a line feed */
        const DecodedRecord shorter = record_decode(t->source, value, t->context, arena);
        return shorter.error ? d : shorter;
}

static void record_explain(MapTest *t, Classifier *classifier, DecodedRecord *d, WallTime now, Arena *scratch)
{
        Place place = { .topic = t->source->topic, .record_time = now };
        const Text near = d->unsplit ? path_near(t->source->format->split, d->unsplit, NULL, scratch) : TEXT_NONE;
        if (d->error)
                judge_explain_undecodable(t->source, d->error, near, &t->q->json);
        t->unreadable += d->error != NULL;
        t->count += d->count;
        for (Text json; decoded_next(d, &json); place.item++) {
                const char *verdict = judge_explain(classifier, t->config, t->source, &place, json, now, &t->q->json);
                if (verdict)
                        verdict_count(t->counts, verdict);
                else
                        t->unreadable++;
        }
}

static void test_run(MapTest *t, WallTime now)
{
        Request *q = t->q;
        CLEANUP(classifier_freep) Classifier *classifier = classifier_new(NULL);
        CLEANUP(arena_freep) Arena *scratch = arena_new(16 * 1024);
        bool is_list = false;
        for (size_t i = 0; i < t->record_count; i++, arena_reset(scratch)) {
                DecodedRecord d = sample_decode(t, t->records[i], scratch);
                if (decoded_needs_lookup(&d, SCHEMA_EVER)) {
                        q->data.len = 0;
                        request_fail(q, ERROR_UNAVAILABLE, "%s", d.error);
                        return;
                }
                if (!is_list && (t->record_count > 1 || d.count != 1)) {
                        json_open(&q->json, '[');
                        is_list = true;
                }
                record_explain(t, classifier, &d, now, scratch);
        }
        if (is_list)
                json_close(&q->json, ']');
        JsonWriter about = json_writer(&q->about);
        counts_write(t, &about);
        q->error = t->unreadable == t->count ? ERROR_REFUSED : 0;
}

void map_test(Request *q, const Config *config, WallTime now)
{
        MapTest t = { q, q->arguments };
        if (test_begin(&t, config))
                test_run(&t, now);
}

/* ---- in the daemon: schemas are looked up first, off the loop --------------------------------------------------- */

static void schema_found(void *userdata, const char *error);

/* False: the test is over. */
static bool test_continue(MapTest *t)
{
        const Config *config = *t->q->backend->config;
        if (!test_begin(t, config)) /* again, because a reload may have come between */
                return false;
        CLEANUP(arena_freep) Arena *scratch = arena_new(16 * 1024);
        for (; config->kafka.registry && t->checked < t->record_count; t->checked++) {
                arena_reset(scratch);
                const DecodedRecord d = sample_decode(t, t->records[t->checked], scratch);
                if (recheck_is_due(&t->recheck, &d)) {
                        feed_schema_lookup(t->q->backend->feed, d.schema_url, schema_found, t);
                        return true;
                }
        }
        test_run(t, clock_wall());
        return false;
}

static void schema_found(void *userdata, const char *error)
{
        MapTest *t = userdata;
        if (error)
                request_fail(t->q, ERROR_UNAVAILABLE, "%s", error);
        if (error || !test_continue(t))
                request_end(t->q);
}

bool command_map_test(Request *q, const MapTestArgs *a)
{
        MapTest *t = arena_new_of(q->arena, MapTest);
        *t = (MapTest){ q, a, .recheck = { clock_wall() } };
        return test_continue(t);
}
