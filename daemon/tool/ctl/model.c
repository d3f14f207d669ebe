/* model.c - closedloopctl model train and model predict. */
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "commands/command.h"
#include "commands/map_test.h"
#include "control/peer.h"
#include "control/progress.h"
#include "ctl/input_file.h"
#include "files/file.h"
#include "intake/history.h"
#include "model/model_file.h"
#include "text/sink.h"
#include "training/comment_file.h"
#include "training/evaluation.h"
#include "training/past_responses.h"

enum {
        FEW_COMMENTS = 300
};

/* ---- Sources of labelled comments ---- */

static void file_close_and_keep_warnings(ResponseFile *f, Examples *examples)
{
        for (size_t i = 0; i < f->warnings.count; i++)
                examples_warn(examples, "%s", f->warnings.texts[i].data);
        response_file_close(f);
}

static bool examples_collect_from_columns(Request *q, const ModelTrainArgs *a, ResponseFile *file, double max_score,
                                          Examples *examples)
{
        CommentFile comments;
        if (!input_file_check(q, a->file, comment_file_open(file, (Text[]){ a->text, a->label, a->score }, &comments)))
                return false;
        if (!a->label.data && !comments.leaves[COMMENT_SCORE])
                return request_misused(q, TEXT("specify the score column with --score"));
        return input_file_check(q, a->file, comment_file_add_examples(&comments, a->scale, max_score, examples));
}

static bool examples_collect_from_file(Request *q, const ModelTrainArgs *a, double max_score, Examples *examples)
{
        ResponseFile file = { 0 };
        const bool is_read =
                input_file_open(q, a->file, (InputChoice){ a->sheet, a->encoding }, INPUT_READ_AGAIN, &file) &&
                examples_collect_from_columns(q, a, &file, max_score, examples);
        file_close_and_keep_warnings(&file, examples);
        return is_read;
}

static void export_record_add(void *userdata, Text value)
{
        past_responses_add(userdata, &(Record){ .value = value });
}

static bool responses_collect_from_export(Request *q, const ModelTrainArgs *a, PastResponses *past)
{
        ResponseFile *file = &past->file;
        if (!input_file_open(q, a->file, (InputChoice){ a->sheet, a->encoding }, INPUT_READ_ONCE, file))
                return false;
        file->options = (SurveyOptions){ past->config, past->source };
        const bool is_read = input_file_check(q, a->file, response_file_read(file, export_record_add, past));
        file_close_and_keep_warnings(file, past->examples);
        return is_read;
}

static bool responses_collect_from_topic(Request *q, WallTime since, PastResponses *past)
{
        const Text topic = past->source->topic;
        Text error = TEXT_NONE;
        return history_read(&past->config->kafka, topic, since, past_responses_add, past, q->arena, &error) >= 0 ||
               request_fail(q, ERROR_UNAVAILABLE,
                            "could not read topic \"" TEXT_F "\": " TEXT_F ". Use --file to train on an export",
                            TEXT_ARG(topic), TEXT_ARG(error));
}

static bool responses_collect_from_sources(Request *q, const ModelTrainArgs *a, PastResponses *past)
{
        const Config *config = past->config;
        const Source *only = a->source.data ? request_source(q, config, a->source) : NULL;
        if (a->source.data && !only)
                return false;
        if (a->file.data && !only && config->source_count > 1)
                return request_fail(q, ERROR_USAGE, "use --source to specify which source the file belongs to");
        for (past->source = config->sources; past->source < config->sources + config->source_count; past->source++) {
                if (only && past->source != only)
                        continue;
                const WallTime since = wall_is_set(a->since) ? a->since : (WallTime){ 1 };
                const bool is_read = a->file.data ? responses_collect_from_export(q, a, past)
                                                  : responses_collect_from_topic(q, since, past);
                if (!is_read)
                        return false;
        }
        return !past->error || request_fail(q, ERROR_UNAVAILABLE, "%s", past->error);
}

static bool examples_collect_from_responses(Request *q, const ModelTrainArgs *a, double max_score, Examples *examples)
{
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = NULL;
        const Text path = config_main_path(a->config.data ? a->config.data : "/etc/closedloop", q->arena);
        if (config_load_past(path.data, clock_wall(), WALL_NONE, !a->file.data, report, &config) < 0) {
                Buffer b = buffer_in(q->arena);
                report_write(report, &b);
                return request_fail(q, ERROR_CONFIG, "cannot use \"%s\":\n" TEXT_F, path.data,
                                    TEXT_ARG(text_trim(buffer_text(&b))));
        }
        PastResponses past = { .config = config, .max_score = max_score, .examples = examples };
        examples->flagged_by = TEXT("the current rules");
        if (!responses_collect_from_sources(q, a, &past))
                return false;
        if (past.unreadable > 0)
                examples_warn(examples, "unreadable records skipped: %zu; run closedloopctl map test to see why",
                              past.unreadable);
        return true;
}

/* Fetches one page of `cases --csv`, with closed survey cases, from the daemon. Returns NULL after request_fail(). */
static const JsonValue *closed_cases_fetch_page(Request *q, const char *socket, Text next)
{
        const Text request = arena_textf(q->arena,
                                         "{\"args\":[\"cases\",\"--csv\",\"--state=closed\",\"--source=!" MANUAL_SOURCE
                                         "\"%s" TEXT_F "%s]}\n",
                                         next.data ? ",\"" : "", TEXT_ARG(next), next.data ? "\"" : "");
        const JsonValue *root = NULL;
        Text reply = TEXT_NONE;
        const int fd = peer_connect(socket), r = fd < 0 ? fd : peer_ask(socket, fd, request, q->arena, &reply);
        if (fd >= 0)
                (void)close(fd);
        if (r >= 0 && json_read_in(q->arena, reply, &root) == JSON_FAULT_NONE &&
            json_type(json_get(root, TEXT("data"))) == JSON_OBJECT)
                return json_get(root, TEXT("data"));
        const Text reason = r < 0 ? text_from(strerror(-r)) : json_text(json_get(root, TEXT("reason")));
        (void)request_fail(q, ERROR_UNAVAILABLE, "could not get the cases from the daemon at \"%s\": " TEXT_F, socket,
                           TEXT_ARG(reason));
        return NULL;
}

static void cause_example_add(void *examples, const CommentRow *row)
{
        examples_add(examples, row->cells[COMMENT_TEXT], row->cells[COMMENT_LABEL], true);
}

static bool examples_collect_from_case_causes(Request *q, const char *socket, Examples *examples)
{
        const Text headings[COMMENT_COLUMN_MAX] = { TEXT("Comment"), TEXT("Cause") };
        Text next = TEXT_NONE;
        do {
                const JsonValue *piece = closed_cases_fetch_page(q, socket, next);
                if (!piece)
                        return false;
                const Text csv = arena_join(q->arena, text_without_bom(json_text(json_get(piece, TEXT("header")))),
                                            json_text(json_get(piece, TEXT("rows"))));
                ResponseFile file = response_file_from_bytes(csv, q->arena);
                CommentFile comments;
                const char *error = comment_file_open(&file, headings, &comments);
                error = error ? error : comment_file_read(&comments, cause_example_add, examples);
                response_file_close(&file);
                if (error)
                        return request_fail(q, ERROR_MALFORMED, "cannot use the daemon's list of cases: %s", error);
                next = json_text(json_get(piece, TEXT("next")));
        } while (next.data);
        return true;
}

static bool examples_collect(Request *q, const ModelTrainArgs *a, const ClientOptions *options, Examples *examples)
{
        const bool has_columns = a->text.data || a->label.data || a->score.data || a->scale.data;
        double max_score = NAN;
        if (a->max_score.data && !text_number(a->max_score, &max_score))
                return request_misused(q, TEXT("--max-score must be a number"));
        if (a->from.data && a->label.data)
                return request_misused(q, TEXT("--label and --from cannot be combined"));
        if (wall_is_set(a->since) && (a->file.data || !text_is(a->from, "scores")))
                return request_misused(q, TEXT("--since applies only when --from scores reads Kafka"));
        if (text_is(a->from, "causes"))
                return has_columns || a->file.data
                               ? request_misused(q, TEXT("--from causes reads the daemon's cases, so it cannot be "
                                                         "combined with a file"))
                               : examples_collect_from_case_causes(q, options->socket ? options->socket : PEER_SOCKET,
                                                                   examples);
        if (a->from.data && !has_columns)
                return examples_collect_from_responses(q, a, max_score, examples);
        const bool has_label_source = a->label.data || a->score.data || a->from.data;
        if (!a->file.data || !a->text.data || !has_label_source)
                return request_misused(q, TEXT("specify either --file, --text and --label, or --from"));
        return examples_collect_from_file(q, a, max_score, examples);
}

/* ---- training ---- */

static bool output_path_check(Request *q, const ModelTrainArgs *a)
{
        struct stat output, input;
        if (stat(a->output.data, &output) < 0)
                return true;
        if (a->file.data && stat(a->file.data, &input) == 0 && input.st_dev == output.st_dev &&
            input.st_ino == output.st_ino)
                return request_fail(q, ERROR_CANNOT_CREATE, "--output would overwrite the input file");
        return S_ISREG(output.st_mode) ||
               request_fail(q, ERROR_CANNOT_CREATE, "\"%s\" is not a regular file", a->output.data);
}

/* Writes a temporary file and renames it, so that a reload never sees half a model. */
static bool output_write_atomically(Request *q, Text path, Text bytes)
{
        Buffer name = buffer_in(q->arena);
        buffer_putf(&name, "%s.XXXXXX", path.data);
        (void)buffer_text(&name);
        const int fd = mkstemp(name.data);
        if (fd < 0)
                return request_fail(q, ERROR_CANNOT_CREATE, "could not write \"%s\": %s", path.data, strerror(errno));
        errno = ENOSPC; /* A short write sets no errno, and is reported as ENOSPC. */
        const bool is_written = write(fd, bytes.data, bytes.len) == (ssize_t)bytes.len && fchmod(fd, 0644) == 0 &&
                                fsync(fd) == 0 && rename(name.data, path.data) == 0;
        const int error = errno;
        (void)close(fd);
        if (is_written)
                return true;
        (void)unlink(name.data);
        return request_fail(q, ERROR_CANNOT_CREATE, "could not write \"%s\": %s", path.data, strerror(error));
}

static void model_train_and_save(Request *q, const ModelTrainArgs *a, Examples *examples)
{
        Training training;
        const char *error = examples_prepare(examples);
        if (error) {
                (void)request_fail(q, ERROR_REFUSED, "%s", error);
                return;
        }
        progress_begin("Training", "labels");
        error = trainer_run(examples, progress_set, q->arena, &training);
        if (error) {
                (void)request_fail(q, ERROR_REFUSED, "%s", error);
                return;
        }
        const Text bytes = model_encode(&training.model, q->arena);
        if (!output_write_atomically(q, a->output, bytes))
                return;
        if (examples->count < FEW_COMMENTS)
                examples_warn(examples, "with fewer than %d comments, the model and these figures are unreliable",
                              FEW_COMMENTS);
        json_open(&q->json, '{');
        json_members(&q->json, J_TEXT("output", a->output), J_INTEGER("bytes", bytes.len), J_TEXT("from", a->from));
        evaluation_write(examples, &training, &q->json);
        json_field_open(&q->json, "warnings", '[');
        for (size_t i = 0; i < examples->warnings.count; i++)
                json_put_text(&q->json, examples->warnings.texts[i]);
        json_close(&q->json, ']');
        json_close(&q->json, '}');
}

void command_model_train(Request *q, const ModelTrainArgs *a, const ClientOptions *options)
{
        Examples examples = { .arena = q->arena };
        progress_begin("Reading comments", "");
        if (output_path_check(q, a) && examples_collect(q, a, options, &examples))
                model_train_and_save(q, a, &examples);
        progress_end();
        for (size_t i = 0; q->error && i < examples.warnings.count; i++)
                fprintf(stderr, "closedloopctl: warning: " TEXT_F "\n",
                        TEXT_ARG(sink_terminal(q->arena, examples.warnings.texts[i])));
}

/* ---- prediction ---- */

typedef struct Predictor {
        Model model;
        bool wants_json;
        Arena *scratch;
} Predictor;

static void prediction_print(void *userdata, const CommentRow *row)
{
        const Predictor *p = userdata;
        const Model *model = &p->model;
        Arena *arena = p->scratch;
        double probabilities[MODEL_LABELS_MAX];
        if (ferror(stdout))
                return;
        arena_reset(arena);
        const bool has_words = model_predict(model, row->cells[COMMENT_TEXT], arena, probabilities);
        const uint64_t labels = has_words ? model_labels_choose(model, probabilities) : 0;
        Buffer json = buffer_in(arena), words = buffer_in(arena);
        JsonWriter w = json_writer(&json);
        json_open(&w, '{');
        json_field_open(&w, "labels", '[');
        for (size_t i = 0; i < model->label_count; i++)
                if (labels >> i & 1) {
                        json_put_text(&w, model->labels[i]);
                        buffer_putf(&words, "%s%s (%.2f)", words.len > 0 ? ", " : "", model->labels[i].data,
                                    probabilities[i]);
                }
        json_close(&w, ']');
        json_field_open(&w, "probabilities", '{');
        for (size_t i = 0; i < model->label_count; i++) {
                json_key_text(&w, model->labels[i]);
                json_put_number(&w, probability_round(probabilities[i]));
        }
        json_close(&w, '}');
        json_close(&w, '}');
        const Text line = p->wants_json ? buffer_text(&json)
                          : has_words   ? sink_terminal(arena, buffer_text(&words))
                                        : TEXT("(no text)");
        printf(TEXT_F "\n", TEXT_ARG(line));
}

void command_model_predict(Request *q, const ModelPredictArgs *a, const ClientOptions *options)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        Predictor p = { .wants_json = options->wants_json, .scratch = scratch };
        ResponseFile file = { 0 };
        CommentFile comments;
        Text bytes = TEXT_NONE;
        const int r = file_read(q->arena, a->model.data, MODEL_FILE_BYTES_MAX, &bytes);
        const char *error =
                r < 0 ? file_error_text(q->arena, r, MODEL_FILE_BYTES_MAX) : model_decode(bytes, q->arena, &p.model);
        if (error) {
                (void)request_fail(q, r < 0 && r != -EFBIG ? ERROR_NOT_FOUND : ERROR_REFUSED,
                                   "cannot use the model \"%s\": %s", a->model.data, error);
                return;
        }
        if (input_file_open(q, a->file, (InputChoice){ a->sheet, a->encoding }, INPUT_READ_AGAIN, &file) &&
            input_file_check(q, a->file, comment_file_open(&file, (Text[COMMENT_COLUMN_MAX]){ a->text }, &comments)))
                (void)input_file_check(q, a->file, comment_file_read(&comments, prediction_print, &p));
        input_file_close(&file);
}
