/* update_filter.c - fills the classifier's filter of stored responses that a later record may still update. */
#include "cases/reused_id.h"
#include "classify/growing.h"
#include "store/responses.h"
#include "store/reviews.h"
#include "txn/scheduler.h"

enum {
        IDS_AT_ONCE = 2048,
        REVIEWS_MAX = 256, /* An older entry stays on the review list even if a good score follows. */
};

typedef struct UpdateFilterJob {
        int64_t before; /* Responses with a smaller row number are not loaded yet; 0: all are loaded. */
        WallTime since; /* Responses from before this time do not belong in the filter; unset: not known yet. */
} UpdateFilterJob;

static int filter_add_reviews(Txn *tx, const Config *config)
{
        ReviewRow *rows;
        const int count = store_reviews(tx->store, REVIEWS_MAX, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                const Source *source = config_source(config, rows[i].response.source);
                if (source)
                        growing_add(tx->writer->growing, source, reused_id_given(rows[i].response.id), tx->now);
        }
        return count;
}

/* Loads the next page of IDs, going back from the newest. Rows are numbered in the order of their last change, which
 * is up to `longest` after recorded_at, so the job goes back twice that far. It adds a day, because an edit that was
 * made in time may be read late. */
static int filter_load_next_page(Txn *tx, void *state)
{
        UpdateFilterJob *job = state;
        if (job->before == 0)
                return 0;
        const Config *config = session_config(tx->session);
        ResponseKey *rows;
        const Span awaited = config->reports.second_score;
        Span longest = awaited;
        for (size_t i = 0; i < config->source_count; i++)
                longest.us = MAX_OF(longest.us, source_editable_for(&config->sources[i]).us);
        const int r = longest.us > 0 && config->rules.has_review && job->before == INT64_MAX
                              ? filter_add_reviews(tx, config)
                              : 0;
        if (r < 0)
                return r;
        int count = longest.us > 0
                            ? store_response_keys(tx->store, job->before, IDS_AT_ONCE, awaited.us > 0, tx->arena, &rows)
                            : 0;
        if (count < 0)
                return count;
        bool goes_on = false;
        for (int i = 0; i < count; i++) {
                const Source *source = config_source(config, rows[i].source);
                if (!wall_is_set(job->since))
                        job->since = wall_sub(wall_earlier(rows[i].recorded_at, tx->now),
                                              (Span){ 2 * longest.us + SPAN_DAY.us });
                if (source && source_editable_for(source).us > 0)
                        growing_add(tx->writer->growing, source, reused_id_given(rows[i].id), rows[i].recorded_at);
                if (source && rows[i].customer.data)
                        growing_add_until(tx->writer->growing, source, rows[i].customer,
                                          wall_add(rows[i].recorded_at, awaited));
                goes_on |= count == IDS_AT_ONCE && wall_before(job->since, rows[i].recorded_at);
        }
        job->before = goes_on ? rows[count - 1].row : 0;
        growing_set_whole(tx->writer->growing, !goes_on);
        tx->batch->result.has_more |= goes_on;
        return 0;
}

static int filter_next_due(Txn *tx UNUSED, void *state, WallTime *ret)
{
        const UpdateFilterJob *job = state;
        *ret = job->before > 0 ? WALL_NONE : WALL_NEVER;
        return 0;
}

static void filter_reset(void *state, const Session *session, unsigned stale UNUSED)
{
        growing_set_whole(session_writer(session)->growing, false);
        *(UpdateFilterJob *)state = (UpdateFilterJob){ .before = INT64_MAX };
}

const JobType UPDATE_FILTER_JOB = {
        .state_bytes = sizeof(UpdateFilterJob),
        .resets_on = STALE_GROWING | STALE_RELOAD,
        .next_due = filter_next_due,
        .run = filter_load_next_page,
        .reset = filter_reset,
};
