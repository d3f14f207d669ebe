/* corrections.c - counts only the latest score of a response from a source with `updates` or `poll`. What each
 * response has added to the histograms is stored, so that any instance can subtract it again. */
#include "cases/corrections.h"

#include <errno.h>

#include "cases/age.h"
#include "store/id.h"
#include "store/scores.h"

enum {
        DUPLICATE_DAYS = 7, /* how long after the period `updates` a repeat is still recognised */
        /* How long a polled response stays editable. A platform lists it again whenever anybody edits or tags it. */
        POLLED_DAYS = 366,
        EXPIRED_MIN = 256 /* A transaction may delete this many more expired rows than it adds. */
};

/* Returns the keyed hash of the response's ID, which is the same hash that remains of an erased response. */
static Text response_id_hash(const Txn *tx, Text source, Text id)
{
        return id_mark(session_reply_key(tx->session), source, id, tx->arena);
}

static bool is_same_cell(const ScoreCell *a, const ScoreCell *b)
{
        if (a->day != b->day || !text_equal(a->territory, b->territory) || !text_equal(a->owner, b->owner))
                return false;
        return text_equal(a->department, b->department) && text_equal(a->unit, b->unit) &&
               text_equal(a->source, b->source);
}

static ScoreCounts *cell_counts_find_or_add(ScoreList *changes, const ScoreCell *cell, Arena *arena)
{
        for (size_t i = changes->count; i-- > 0;)
                if (is_same_cell(&changes->items[i], cell))
                        return &changes->items[i].counts;
        changes->items = arena_grow(arena, changes->items, changes->count, &changes->capacity, sizeof(ScoreCell));
        changes->items[changes->count] = *cell;
        return &changes->items[changes->count++].counts;
}

/* Returns whether `next` is older than the counted version. Cases use the same order: see next_version_is_older() in
 * cases/version.c. */
static bool next_version_is_older(const ScoreVersion *counted, const ScoreVersion *next)
{
        const bool is_submitted_earlier = wall_is_set(next->given_at) && wall_before(next->given_at, counted->given_at);
        const bool is_earlier_page = counted->is_complete && next->is_partial;
        return wall_before(next->record_at, counted->record_at) || is_submitted_earlier || is_earlier_page;
}

/* Updates `counted` to the version `next`, and adds the differences in the histograms to `changes`. Scores that the
 * record leaves out keep their values. */
static void score_version_apply(ScoreVersion *counted, const ScoreVersion *next, WallTime edited_at, ScoreList *changes,
                                Arena *arena)
{
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const Real was = counted->scores[kind], is = next->scores[kind];
                if (!is.is_known || (was.is_known && was.number == is.number))
                        continue;
                ScoreHistogram *histogram = &cell_counts_find_or_add(changes, &counted->cell, arena)->of[kind];
                if (was.is_known) {
                        score_add_fraction(histogram, was.number, -1);
                        counted->edited_at = edited_at;
                }
                score_add_fraction(histogram, is.number, 1);
                counted->scores[kind] = is;
        }
        counted->record_at = next->record_at;
        counted->given_at = wall_later(counted->given_at, next->given_at);
        counted->is_complete |= next->is_complete;
}

static void field_scores_change(const ScoreVersion *version, int times, ScoreList *changes, Arena *arena)
{
        PackedScores scores = PACKED_RESPONSE;
        if (!version->field_values.data)
                return;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (version->scores[kind].is_known)
                        scores |= packed_score(kind, score_steps(version->scores[kind].number));
        field_scores_add(changes, &version->cell, version->field_values, scores, times, arena);
}

static int score_version_count_or_correct(Txn *tx, const ScoreVersion *next, ScoreList *changes)
{
        const Source *source = config_source(tx->config, next->cell.source);
        const Span updates = source ? source->edit_period : SPAN_ZERO;
        const Text mark = response_id_hash(tx, next->cell.source, next->id);
        ScoreVersion counted;
        const int r = store_score_version_find(tx->store, mark, tx->arena, &counted);
        if (r == -ENOENT) {
                const Span editable = source && source->poll ? span_times(SPAN_DAY, POLLED_DAYS) : updates;
                counted =
                        (ScoreVersion){ .id = mark, .cell = next->cell, .editable_until = wall_add(tx->now, editable) };
                cell_counts_find_or_add(changes, &counted.cell, tx->arena)->responses++;
        } else if (r < 0 || next_version_is_older(&counted, next) ||
                   wall_before(counted.editable_until, next->record_at)) {
                return MIN_OF(r, 0);
        }
        field_scores_change(&counted, -1, changes, tx->arena);
        score_version_apply(&counted, next,
                            response_edit_time(counted.given_at, next->given_at, next->record_at, updates), changes,
                            tx->arena);
        counted.field_values = field_values_merge(counted.field_values, next->field_values, tx->arena);
        field_scores_change(&counted, 1, changes, tx->arena);
        return store_score_version_save(tx->store, &counted);
}

int score_versions_store(Txn *tx)
{
        const ScoreList *scores = &tx->batch->scores;
        ScoreList changes = { 0 };
        if (scores->version_count == 0)
                return 0;
        for (size_t i = 0; i < scores->version_count; i++) {
                const int r = score_version_count_or_correct(tx, &scores->versions[i], &changes);
                if (r < 0)
                        return r;
        }
        field_scores_combine(&changes);
        const int r = store_scores_add(tx->store, &changes);
        if (r < 0)
                return r;
        /* Expire by the records' time, since the unread rest of a backlog may still hold edits. */
        const WallTime read_to = wall_earlier(txn_trusted_now(tx), scores->versions[0].record_at);
        const WallTime expired = wall_sub(read_to, span_times(SPAN_DAY, DUPLICATE_DAYS));
        return store_score_versions_expire(tx->store, expired, scores->version_count + EXPIRED_MIN);
}

void score_versions_prefetch(Txn *tx)
{
        const ScoreList *scores = &tx->batch->scores;
        ScoreVersion counted;
        for (size_t i = 0; i < scores->version_count; i++)
                (void)!store_score_version_find(
                        tx->store, response_id_hash(tx, scores->versions[i].cell.source, scores->versions[i].id),
                        tx->arena, &counted);
}

/* The first score was counted when it was read, so the record with the changed one shows when the customer edited it.
 * That does not hold for history, whose versions are all loaded at once. */
static int recent_edit_time_find(Txn *tx, const KeptResponse *kept, WallTime *ret)
{
        const Response *r = kept->response;
        const int is_history = kept->score_history.is_undated_edit ? age_is_history(tx, r) : 0;
        if (is_history < 0 || !kept->score_history.is_undated_edit)
                return MIN_OF(is_history, 0);
        const WallTime record_time = wall_earlier(r->place.record_time, tx->now);
        *ret = is_history ? response_edit_time(r->submitted, r->submitted, record_time, r->source->edit_period)
                          : record_time;
        return 0;
}

static int stored_edit_time_find(Txn *tx, const Response *r, WallTime *ret)
{
        ScoreVersion counted;
        const int found =
                store_score_version_find(tx->store, response_id_hash(tx, r->source->name, r->id), tx->arena, &counted);
        if (found < 0)
                return found == -ENOENT ? 0 : found;
        *ret = counted.edited_at;
        return 0;
}

int response_score_edit_time(Txn *tx, const KeptResponse *kept, WallTime *ret)
{
        const Response *r = kept->response;
        *ret = WALL_NONE;
        /* An edit within the first hour is ignored, to avoid a lookup for every flagged response. */
        if (r->source->edit_period.us == 0 || wall_since(r->place.record_time, r->submitted).us < SPAN_HOUR.us)
                return 0;
        return source_has_score_versions(r->source) ? stored_edit_time_find(tx, r, ret)
                                                    : recent_edit_time_find(tx, kept, ret);
}
