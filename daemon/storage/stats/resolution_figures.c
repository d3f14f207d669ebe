#include "resolution_figures.h"

#include "case/resolution_history.h"

static bool has_happened(WallTime t, WallTime now)
{
        return wall_is_set(t) && t.us <= now.us;
}

CustomerView resolution_answer(const Resolution *r, WallTime now)
{
        const bool counts = r->answer == CUSTOMER_REJECTS || outcome_claims_resolution(r->outcome);
        return counts && has_happened(r->answered_at, now) ? r->answer : CUSTOMER_SILENT;
}

/* The miss is stored with the case's next event, which may not have happened yet. */
bool resolution_is_missed(const Resolution *r, WallTime now)
{
        return has_happened(r->missed_at, now) || resolution_is_due_before(r, now);
}

const Resolution *fact_first_no(const Fact *f, WallTime now)
{
        for (size_t i = 0; i < f->resolutions.count; i++)
                if (resolution_answer(&f->resolutions.items[i], now) == CUSTOMER_REJECTS)
                        return &f->resolutions.items[i];
        return NULL;
}

/* Returns the last attempt that was closed by its deadline, or NULL if any attempt missed it. An erasure is not a
 * resolution. */
static const Resolution *closed_in_time(const Fact *f, WallTime now)
{
        const Resolution *found = NULL;
        for (size_t i = 0; i < f->resolutions.count; i++) {
                const Resolution *r = &f->resolutions.items[i];
                if (resolution_is_missed(r, now))
                        return NULL;
                if (wall_is_set(r->due_at) && has_happened(r->closed_at, now) && r->outcome != OUTCOME_FORGOTTEN)
                        found = r;
        }
        return found;
}

const Resolution *fact_last_answer(const Fact *f, WallTime now)
{
        for (size_t i = f->resolutions.count; i > 0; i--)
                if (resolution_answer(&f->resolutions.items[i - 1], now) != CUSTOMER_SILENT)
                        return &f->resolutions.items[i - 1];
        return NULL;
}

void resolution_values(const Fact *f, WallTime now, double v[static FIGURE_MAX])
{
        const Resolution *r = &f->resolutions.items[f->attempt], *last = resolution_last(f->resolutions);
        const Resolution *answered = fact_last_answer(f, now), *first_no = fact_first_no(f, now);
        const CaseStage stage = case_stage(f, now);
        const Resolution *asked = stage >= STAGE_SILENT ? last : answered;
        if (r == closed_in_time(f, now))
                v[FIGURE_RESOLVED_IN_TIME] = 1;
        if (r == last && stage >= STAGE_NOT_ASKED)
                v[FIGURE_NOT_ASKED] = stage < STAGE_SILENT;
        if (r == asked) {
                v[FIGURE_RECOVERY_CONFIRMED] = stage == STAGE_CONFIRMED;
                v[FIGURE_ANSWERED] = answered != NULL;
        }
        if (r == (first_no ? first_no : asked))
                v[FIGURE_SAID_NO] = first_no != NULL;
        if (r == (first_no ? first_no : answered))
                v[FIGURE_RESOLVED_FIRST_TIME] = first_no == NULL;
}
