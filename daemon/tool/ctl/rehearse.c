/* rehearse.c - closedloopctl rehearse: reads past responses, and simulates one configuration or two on them. */
#include "base/beside.h"
#include "base/clock.h"
#include "commands/command.h"
#include "commands/map_test.h"
#include "control/progress.h"
#include "files/file.h"
#include "ctl/input_file.h"
#include "intake/history.h"
#include "intake/registry.h"
#include "rehearsal/findings.h"
#include "setup/reservoir.h"
#include "setup/source_plan.h"

typedef struct Rehearsing {
        Request *q;
        const RehearseArgs *args;
        Rehearsal *plays[2];  /* the new configuration's; the old one's, or NULL */
        const Config *config; /* the new one */
        Reaction reaction;
        WallTime now, from, until;
        ResponseFile file;
        Classifier *classifier;
        WallTime first, last; /* of the answers that were found */
        int64_t undated, records;
        const char *registry_error;
} Rehearsing;

/* ---- what is asked for ------------------------------------------------------------------------------------------ */

static bool reaction_take(Request *q, const RehearseArgs *a, Reaction *ret)
{
        Text percent = a->react, within = a->within;
        Delay delay = { DELAY_WORKING_TIME, REACTION_DEFAULT.within };
        int64_t share = REACTION_DEFAULT.percent;
        percent.len -= text_ends(percent, TEXT("%"));
        if (percent.data && (!text_integer(percent, &share) || share < 0 || share > 100))
                return request_fail(q, ERROR_USAGE, "--react takes a number from 0 to 100");
        if (within.data && (!delay_parse(within, false, true, &delay) || delay.kind != DELAY_WORKING_TIME))
                return request_fail(q, ERROR_USAGE, "--within takes working time, such as \"2 working hours\"");
        *ret = (Reaction){ share, delay.span, a->minutes > 0 ? a->minutes : REACTION_DEFAULT.minutes };
        return true;
}

static bool play_load(Rehearsing *x, const char *where, int64_t first_day, bool reads_kafka, Rehearsal **ret)
{
        Text path = config_main_path(where, x->q->arena);
        CLEANUP(report_freep) Report *report = report_new();
        Config *config;
        if (config_load_past(path.data, x->now, zone_day_begins(&ZONE_UTC, first_day), reads_kafka, report, &config) <
            0) {
                Buffer b = buffer_in(x->q->arena);
                report_write(report, &b);
                return request_fail(x->q, ERROR_CONFIG, "cannot use \"%s\":\n" TEXT_F, where,
                                    TEXT_ARG(text_trim(buffer_text(&b))));
        }
        *ret = rehearsal_new(config, x->reaction);
        return true;
}

static bool plays_load(Rehearsing *x, const RehearseArgs *a)
{
        Request *q = x->q;
        const int64_t today = zone_day(&ZONE_UTC, x->now);
        int64_t first = a->from.value, last = a->until.is_given ? a->until.value : today + 1;
        if (!a->config.data || !a->from.is_given)
                return request_misused(q, TEXT("-c and --from are required"));
        if (!reaction_take(q, a, &x->reaction))
                return false;
        if (last < first)
                return request_fail(q, ERROR_USAGE, "--from is %s",
                                    a->until.is_given ? "after --until" : "in the future");
        first = MAX_OF(first, civil_days(2001, 1, 1)); /* no answer is older: see rules/timestamp.h */
        if (!play_load(x, a->config.data, first, !a->file.data, &x->plays[0]) ||
            (a->against.data && !play_load(x, a->against.data, first, false, &x->plays[1])))
                return false;
        x->config = x->plays[0]->stage.config;
        x->from = zone_day_begins(x->config->zone, first);
        x->until = zone_day_begins(x->config->zone, MIN_OF(last, zone_day(x->config->zone, x->now)) + 1);
        return true;
}

/* ---- the answers ------------------------------------------------------------------------------------------------ */

static DecodedRecord past_decode(Rehearsing *x, const Config *config, const Source *source, const Record *record,
                                 Arena *arena)
{
        if (x->registry_error)
                return (DecodedRecord){ .error = x->registry_error };
        if (x->file.is_table)
                return record_decode(&(Source){ .limits = source->limits }, record->value, (RecordContext){ 0 }, arena);
        const DecodedRecord d = registry_decode(config, source, record->value, record_context(record, arena), arena);
        if (decoded_needs_lookup(&d, SCHEMA_EVER))
                x->registry_error = arena_text(x->q->arena, text_from(d.error)).data;
        return d;
}

static void responses_add(Rehearsing *x, Rehearsal *play, const Source *source, const Record *record)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Config *config = play->stage.config;
        Place place = record->place;
        DecodedRecord d = past_decode(x, config, source, record, arena);
        if (d.error)
                past_add(&play->past, source, &place, record->value, (Sifted){ RECORD_UNREADABLE });
        for (Text json; decoded_next(&d, &json); place.item++)
                past_add(&play->past, source, &place, json, judge_sift(x->classifier, config, source, &place, json));
}

static void record_take(void *userdata, const Record *record)
{
        Rehearsing *x = userdata;
        const WallTime at = record->place.record_time;
        x->records++;
        if (x->file.bytes == 0)
                progress_set(x->records, 0);
        x->undated += record->place.is_undated;
        if (record->place.is_undated || wall_before(at, x->from) || !wall_before(at, x->until) ||
            text_starts(record->key, TEXT(DRILL_KEY)))
                return;
        x->first = wall_earlier(x->first, at);
        x->last = wall_later(x->last, at);
        for (size_t i = 0; i < COUNT_OF(x->plays) && x->plays[i]; i++) {
                const Config *config = x->plays[i]->stage.config;
                const Source *source = config_source_of(config, record->place.topic);
                if (!source && record->source) /* of a file */
                        source = config_source(config, record->source->name);
                if (source && source != config->acts && source != config->reports.confirm.source)
                        responses_add(x, x->plays[i], source, record);
        }
}

/* A record of a file dates from its latest response. The time of one that is too deep or too long can still be read. */
static void file_record_take(void *userdata, Text value)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16 * 1024);
        Rehearsing *x = userdata;
        const Source *source = x->file.options.source;
        const Place undated = { source->topic, 0, x->records, wall_add(x->now, SPAN_DAY), .is_undated = true };
        Record record = { source, undated, .value = value };
        DecodedRecord d = past_decode(x, x->config, source, &record, arena);
        for (Text json; decoded_next(&d, &json);) {
                const JsonValue *root;
                Response r;
                if (json_read_in(arena, json, &root) != JSON_FAULT_NONE ||
                    response_read(source, &x->config->fields, root, &undated, arena, &r))
                        continue;
                const Place place = response_date_place(&r);
                if (!place.is_undated &&
                    (record.place.is_undated || wall_before(record.place.record_time, place.record_time)))
                        record.place = place;
        }
        record_take(x, &record);
}

/* Unlike Kafka, a file has no timestamps of its own. */
static bool undated_file_refuse(Rehearsing *x, const Source *source)
{
        Arena *arena = x->q->arena;
        ResponseSample sample = { 0 };
        const SampleLeaf *time = sample_read_file(&x->file, &sample)
                                         ? NULL
                                         : fields_detect(&sample, NULL, WALL_NONE, false).fields[FIELD_SUBMITTED];
        response_file_close(&x->file);
        return request_fail(x->q, ERROR_REFUSED,
                            "the responses in the file have no dates, because the field \"submitted\" is not mapped "
                            "in source \"" TEXT_F
                            "\"; add it to the source's fields%s",
                            TEXT_ARG(source->name),
                            time ? arena_textf(arena, ", for example: submitted = %s;", conf_quote(arena, time->path)).data : "");
}

static bool file_take(Rehearsing *x, const Source *source, Text path)
{
        const InputChoice choice = { x->args->sheet, x->args->encoding };
        if (!input_responses_open(x->q, path, choice, INPUT_READ_ONCE, &x->file))
                return false;
        if (!source->place_of[FIELD_SUBMITTED])
                return undated_file_refuse(x, source);
        x->file.options = (SurveyOptions){ x->config, source };
        const char *fault = response_file_read(&x->file, file_record_take, x);
        input_file_close(&x->file);
        return input_file_check(x->q, path, fault);
}

static bool topic_take(Rehearsing *x, Text topic)
{
        Text words;
        return history_read(&x->config->kafka, topic, x->from, record_take, x, x->q->arena, &words) >= 0 ||
               request_fail(x->q, ERROR_UNAVAILABLE,
                            "could not read topic \"" TEXT_F "\": " TEXT_F ". Use --file to run without Kafka",
                            TEXT_ARG(topic), TEXT_ARG(words));
}

static bool answers_read(Rehearsing *x)
{
        const Text file = x->args->file, name = x->args->source;
        progress_begin("Reading responses", "records");
        if (file.data && !name.data && x->config->source_count > 1)
                return request_fail(x->q, ERROR_USAGE,
                                    "there are several sources; use --source to name the one that the file belongs to");
        if (file.data || name.data) {
                const Source *source = name.data ? request_source(x->q, x->config, name) : x->config->sources;
                return source && (file.data ? file_take(x, source, file) : topic_take(x, source->topic));
        }
        for (size_t i = 0; i < COUNT_OF(x->plays) && x->plays[i]; i++) {
                const Config *config = x->plays[i]->stage.config;
                for (const Source *s = config->sources; s < config->sources + config->source_count; s++)
                        if ((i == 0 || !config_source_of(x->config, s->topic)) && !topic_take(x, s->topic))
                                return false;
        }
        return true;
}

/* ---- the plays -------------------------------------------------------------------------------------------------- */

typedef struct Play {
        Rehearsal *rehearsal;
        int error;
} Play;

static void play_run(void *userdata)
{
        Play *play = userdata;
        play->error = rehearsal_play(play->rehearsal);
}

/* Only the days of which there are answers: months that Kafka has forgotten would look quiet. */
static bool plays_run(Rehearsing *x)
{
        const Zone *zone = x->config->zone;
        if (x->registry_error)
                return request_fail(x->q, ERROR_UNAVAILABLE, "%s", x->registry_error);
        if (!wall_is_set(x->last))
                return request_fail(
                        x->q, ERROR_REFUSED, "there are no responses in that period%s",
                        x->undated > 0 ? ", except some with an unreadable ID or time; closedloopctl map test shows why"
                                       : "");
        const WallTime from = zone_day_begins(zone, zone_day(zone, x->first));
        const WallTime until = x->args->until.is_given ? x->until : zone_day_begins(zone, zone_day(zone, x->last) + 1);
        for (size_t i = 0; i < COUNT_OF(x->plays) && x->plays[i]; i++)
                if (rehearsal_begin(x->plays[i], from, until) < 0)
                        return request_fail(x->q, ERROR_CONFIG, TEXT_F, TEXT_ARG(x->plays[i]->stage.fault));
        Play new = { x->plays[0] }, old = { x->plays[1] };
        progress_begin("Simulating", "");
        new.rehearsal->progress = progress_set;
        run_beside(play_run, &new, old.rehearsal ? &old : NULL);
        const Rehearsal *broken = new.error < 0 ? new.rehearsal : old.error < 0 ? old.rehearsal : NULL;
        return !broken || request_fail(x->q, ERROR_INTERNAL, TEXT_F, TEXT_ARG(broken->stage.fault));
}

void command_rehearse(Request *q, const RehearseArgs *a, const ClientOptions *options UNUSED)
{
        Rehearsing x = { q, a, .now = clock_wall(), .classifier = classifier_new(NULL), .first = WALL_NEVER };
        if (plays_load(&x, a) && answers_read(&x) && plays_run(&x)) {
                json_open(&q->json, '{');
                findings_write(&q->json, x.plays[0], x.plays[1], &(Notation){ .is_for_programs = q->wants_data }, q->arena);
                json_members(&q->json, J_INTEGER("undated", x.undated),
                             J_BOOL("begins_later", wall_before(x.from, x.plays[0]->from)));
                json_close(&q->json, '}');
        }
        progress_end();
        for (size_t i = 0; i < COUNT_OF(x.plays); i++)
                (void)rehearsal_free(x.plays[i]);
        (void)classifier_free(x.classifier);
}
