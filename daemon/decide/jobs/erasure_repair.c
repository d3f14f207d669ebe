/* erasure_repair.c - removes postcodes and custom numbers from erased cases, and postcodes from the scores.
 *
 * Releases up to 0.8.0 stored them, and postcodes are still stored while there is no territories.csv. So the job runs
 * once, and once more if that table is added later. It does not follow other changes of the table, which would rewrite
 * history. It is no migration, because it needs the configuration. Each transaction stores how far it has come. */
#include "cases/erasure.h"
#include "jobs/jobs.h"
#include "math/tally.h"
#include "store/meta.h"
#include "store/retention.h"
#include "store/scores.h"
#include "txn/scheduler.h"

enum {
        STEPS_AT_ONCE = 8,       /* per transaction */
        CASE_NUMBERS_MAX = 1024, /* that one step searches */
        CASES_MAX = 16,          /* that one step erases */
        SCORE_ROWS_MAX = 128,    /* that one step changes */
};

static const char PROGRESS_KEY[] = "erasure_repair"; /* in the meta table */

/* The versions come before the scores, or the edit of a response would store its postcode in the scores again. */
typedef enum RepairStage {
        REPAIR_CASES,
        REPAIR_VERSIONS,
        REPAIR_SCORES,
        REPAIR_DONE,
} RepairStage;

typedef struct RepairProgress {
        RepairStage stage;
        int64_t position; /* the last case that is repaired, or the first day that is not */
        Text mark;        /* the last score version that is repaired */
        bool has_table;   /* There was a territories.csv when the repair began. */
        bool has_changed; /* It has changed something, so the old bytes must be wiped. */
} RepairProgress;

typedef struct RepairJob {
        bool is_done;
} RepairJob;

/* ---- progress ---- */

static int progress_load(Txn *tx, RepairProgress *ret)
{
        const bool has_table = tx->config->roster.territory_count > 0;
        const JsonValue *stored = NULL;
        int64_t stage = REPAIR_CASES;
        Text text = TEXT_NONE;
        const int r = store_meta_get(tx->store, PROGRESS_KEY, tx->arena, &text);
        if (r < 0)
                return r;

        *ret = (RepairProgress){ .mark = TEXT(""), .has_table = has_table };
        if (!text.data || json_read_in(tx->arena, text, &stored) != JSON_FAULT_NONE)
                return 0;
        const bool had_table = json_is_true(json_get(stored, TEXT("has_table")));
        if (has_table && !had_table)
                return 0;
        (void)json_integer(json_get(stored, TEXT("stage")), &stage);
        (void)json_integer(json_get(stored, TEXT("position")), &ret->position);
        ret->stage = stage >= REPAIR_CASES && stage <= REPAIR_DONE ? (RepairStage)stage : REPAIR_CASES;
        ret->mark = json_text(json_get(stored, TEXT("mark")));
        ret->has_table = had_table;
        ret->has_changed = json_is_true(json_get(stored, TEXT("has_changed")));
        return 0;
}

static int progress_save(Txn *tx, const RepairProgress *p)
{
        Buffer b = buffer_in(tx->arena);
        JsonWriter w = json_writer(&b);
        json_object(&w, J_INTEGER("stage", p->stage), J_INTEGER("position", p->position), J_TEXT("mark", p->mark),
                    J_BOOL("has_table", p->has_table), J_BOOL("has_changed", p->has_changed));
        return store_meta_set(tx->store, PROGRESS_KEY, buffer_text(&b));
}

/* ---- erased cases ---- */

static int cases_step(Txn *tx, RepairProgress *p)
{
        int64_t last_case = 0;
        const int found = store_case_last_number(tx->store, &last_case);
        if (found < 0)
                return found;
        if (p->position >= last_case) {
                p->stage = REPAIR_VERSIONS;
                return 0;
        }

        Case *cases = NULL;
        const int64_t last = p->position + CASE_NUMBERS_MAX;
        const int count = store_erased_cases(tx->store, p->position, last, CASES_MAX, tx->arena, &cases);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const ArenaMark start = arena_mark(tx->arena);
                const int r = case_erase_again(tx, &cases[i]);
                arena_rewind(tx->arena, start);
                if (r < 0)
                        return r;
        }
        p->has_changed |= count > 0;
        p->position = count == CASES_MAX ? cases[count - 1].number : last;
        return 0;
}

/* ---- scores ---- */

static Text cell_name(Text pattern)
{
        return pattern.len > 0 ? text_cut(pattern, TALLY_NAME_BYTES_MAX) : TEXT("");
}

/* Returns whether scores count under this name for some row of the table, whatever the row's dates. */
static bool is_row_name(const Roster *roster, Text name)
{
        const size_t at =
                FIRST_INDEX(roster->territory_count, i, text_compare(roster->territories[i].pattern, name) >= 0);
        return at < roster->territory_count && text_equal(cell_name(roster->territories[at].pattern), name);
}

static bool has_digit(Text text)
{
        for (size_t i = 0; i < text.len; i++)
                if (char_is_digit(text.data[i]))
                        return true;
        return false;
}

/* Returns the territory under which the cell belongs. A name without a digit that no row matches is no postcode, but
 * probably a row that was deleted since. Its scores stay where they are. */
static Text cell_territory(const Txn *tx, const ScoreCell *cell)
{
        const Roster *roster = &tx->config->roster;
        if (is_row_name(roster, cell->territory))
                return cell->territory;
        const WallTime day_ends = wall_sub(zone_day_begins(tx->config->zone, cell->day + 1), SPAN_SECOND);
        const Text retained = roster_retained_territory(roster, cell->territory, day_ends, tx->now);
        return retained.data || has_digit(cell->territory) ? cell_name(retained) : cell->territory;
}

static int versions_step(Txn *tx, RepairProgress *p)
{
        ScoreVersion *versions = NULL;
        const int count = store_score_versions_after(tx->store, p->mark, SCORE_ROWS_MAX, tx->arena, &versions);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const Text territory = cell_territory(tx, &versions[i].cell);
                p->mark = versions[i].id;
                if (text_equal(territory, versions[i].cell.territory))
                        continue;
                const int r = store_score_version_territory_replace(tx->store, versions[i].id, territory);
                if (r < 0)
                        return r;
                p->has_changed = true;
        }
        if (count < SCORE_ROWS_MAX) {
                p->stage = REPAIR_SCORES;
                p->position = INT32_MIN;
                p->mark = TEXT("");
        }
        return 0;
}

typedef struct MisplacedCells {
        const Txn *tx;
        ScoreCell *cells;
        size_t count;
} MisplacedCells;

static int misplaced_cell_collect(const void *row, void *userdata)
{
        const ScoreCell *cell = row;
        MisplacedCells *found = userdata;
        if (found->count == SCORE_ROWS_MAX || text_equal(cell_territory(found->tx, cell), cell->territory))
                return 0;
        ScoreCell *copy = &found->cells[found->count++];
        *copy = *cell;
        Text *const names[] = { &copy->source, &copy->unit, &copy->owner, &copy->territory, &copy->department };
        for (size_t i = 0; i < COUNT_OF(names); i++)
                *names[i] = arena_text(found->tx->arena, *names[i]);
        return 0;
}

/* A day with many postcodes takes several steps. They end, because a cell that has moved is not misplaced. */
static int scores_step(Txn *tx, RepairProgress *p)
{
        int64_t day = 0;
        int r = store_score_day_from(tx->store, p->position, &day);
        if (r < 0)
                return r;
        if (day == INT64_MAX) {
                p->stage = REPAIR_DONE;
                return 0;
        }

        MisplacedCells found = { tx, arena_array(tx->arena, ScoreCell, SCORE_ROWS_MAX) };
        r = store_scores(tx->store, day, day + 1, misplaced_cell_collect, &found);
        if (r < 0)
                return r;
        for (size_t i = 0; i < found.count; i++) {
                r = store_score_cell_move(tx->store, &found.cells[i], cell_territory(tx, &found.cells[i]));
                if (r < 0)
                        return r;
        }
        p->has_changed |= found.count > 0;
        p->position = found.count == SCORE_ROWS_MAX ? day : day + 1;
        return 0;
}

/* ---- the job ---- */

static int repair_next_due(Txn *tx UNUSED, void *state, WallTime *ret)
{
        const RepairJob *job = state;
        *ret = job->is_done ? WALL_NEVER : WALL_NONE;
        return 0;
}

static int repair_run(Txn *tx, void *state)
{
        static int (*const STEPS[REPAIR_DONE])(Txn * tx, RepairProgress * p) = {
                [REPAIR_CASES] = cases_step,
                [REPAIR_VERSIONS] = versions_step,
                [REPAIR_SCORES] = scores_step,
        };
        RepairJob *job = state;
        RepairProgress progress;
        /* A batch from before a reload has a table that may just have been corrected. */
        if (job->is_done || tx->config != session_config(tx->session))
                return 0;
        int r = progress_load(tx, &progress);
        if (r < 0)
                return r;
        job->is_done = progress.stage == REPAIR_DONE;
        if (job->is_done)
                return 0;

        const MonoTime end = txn_slice(tx);
        for (int i = 0; i < STEPS_AT_ONCE && progress.stage != REPAIR_DONE && !slice_is_over(end); i++) {
                r = STEPS[progress.stage](tx, &progress);
                if (r < 0)
                        return r;
        }
        job->is_done = progress.stage == REPAIR_DONE;
        tx->batch->result.has_more |= !job->is_done;
        if (job->is_done && progress.has_changed)
                retention_wipe_request(tx->session);
        return progress_save(tx, &progress);
}

const JobType ERASURE_REPAIR_JOB = {
        .state_bytes = sizeof(RepairJob),
        .resets_on = STALE_ROLLBACK | STALE_RELOAD,
        .next_due = repair_next_due,
        .run = repair_run,
};
