/* assess.c - closedloopctl assess: computes statistics for a survey export, without a daemon or a configuration. */
#include "base/clock.h"
#include "commands/command.h"
#include "control/progress.h"
#include "ctl/init_config.h"
#include "ctl/input_file.h"
#include "setup/assessment.h"
#include "setup/reservoir.h"

enum {
        CASE_MINUTES = 30
};

static bool file_sample_and_choose_columns(Request *q, const AssessArgs *a, ResponseFile *file, AssessColumns *ret)
{
        const ColumnOptions options = { a->score,      a->scale,    a->threshold, a->id,       a->time,
                                        a->customer,   a->comment,  a->unit,      a->value,    a->currency,
                                        a->date_order, a->question, a->account,   a->value_per };
        if (!input_file_check(q, a->file, sample_read_file(file, &ret->sample)))
                return false;
        const char *fault = columns_choose(file, &options, ret);
        if (fault && ret->is_refused)
                return request_fail(q, ERROR_REFUSED, "cannot assess \"%s\": %s", a->file.data, fault);
        return !fault || request_fail(q, ERROR_USAGE, "%s", fault);
}

static bool file_assess(Request *q, const AssessArgs *a, ResponseFile *file)
{
        AssessColumns columns = { 0 };
        Assessment assessment;
        if (!file_sample_and_choose_columns(q, a, file, &columns))
                return false;
        CLEANUP(config_unrefp)
        Config *config = init_config_for_source(q, source_plan_text(&columns.plan, &columns.sample), columns.rule);
        Config *simulated =
                config ? init_config_for_source(q, text_from(ASSESS_SIMULATED_SOURCE), TEXT("nps <= 6")) : NULL;
        if (!simulated)
                return false;
        progress_begin("Counting responses", "");
        const char *fault = assessment_make(file, &columns, config, simulated, clock_wall(), &assessment);
        if (fault)
                return request_fail(q, ERROR_REFUSED, "cannot assess \"%s\": %s", a->file.data, fault);
        assessment.omits_quotes = a->no_quotes;
        json_open(&q->json, '{');
        assessment_write(&q->json, &assessment, a->minutes > 0 ? a->minutes : CASE_MINUTES,
                         request_notation(q, language_find(a->language), TEXT_NONE));
        json_members(&q->json, J_WORD("file", text_is(a->file, "-") ? NULL : basename(a->file.data)));
        json_close(&q->json, '}');
        file->warnings.count = 0; /* The JSON result already includes the warnings. */
        return true;
}

void command_assess(Request *q, const AssessArgs *a, const ClientOptions *options UNUSED)
{
        ResponseFile file = { 0 };
        progress_begin("Finding the columns", "");
        if (input_responses_open(q, a->file, (InputChoice){ a->sheet, a->encoding, a->score }, INPUT_READ_AGAIN, &file))
                (void)file_assess(q, a, &file);
        progress_end();
        input_file_close(&file);
}
