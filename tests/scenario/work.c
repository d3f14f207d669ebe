/* work.c - checks that what SQL selects and counts agrees with case_work() on the whole cases. */
#include "venue.h"

#include "case/work.h"
#include "query/query.h"
#include "store/case_scan.h"

typedef struct WorkCheck {
        World *world;
        Store *store;
        Staff staff;
        Arena *arena;
        CaseList all;
} WorkCheck;

static bool work_equal(const Work *a, const Work *b)
{
        if (a->kind != b->kind || a->starts_at.us != b->starts_at.us || a->due_at.us != b->due_at.us)
                return false;
        if (a->is_overdue != b->is_overdue || a->is_silenced != b->is_silenced || a->is_scheduled != b->is_scheduled)
                return false;
        return text_equal(party_id(a->assignee), party_id(b->assignee)) &&
               text_equal(party_id(a->acting), party_id(b->acting));
}

/* `rows` hold only the columns of CASE_WORK. */
static void selection_check(const WorkCheck *x, const Case *c, WorkList whole, const Case *rows, int count)
{
        check(x->world, MIN_OF(count, 0), "select the cases with work");
        const Case *row = rows;
        while (row < rows + count && row->number != c->number)
                row++;
        if (row == rows + count) {
                fail(x->world, "SQL does not select case %lld, which has open work", (long long)c->number);
                return;
        }

        const WorkList selected = case_work(row, &x->staff, x->arena);
        bool is_same = selected.count == whole.count;
        for (size_t i = 0; i < whole.count && is_same; i++)
                is_same = work_equal(&whole.items[i], &selected.items[i]);
        if (!is_same)
                fail(x->world, "the work of case %lld depends on a column that CASE_WORK lacks", (long long)c->number);
}

static void selections_check(const WorkCheck *x)
{
        Case *tasks = NULL;
        const int task_count = store_work_with_follow_ups(x->store, x->arena, &tasks);
        for (const Case *c = x->all.cases; c < x->all.cases + x->all.count; c++) {
                if (c->mode != MODE_LIVE || c->is_drill)
                        continue;
                const ArenaMark start = arena_mark(x->arena);
                const WorkList whole = case_work(c, &x->staff, x->arena);
                const bool has_own_item = c->state != CASE_CLOSED;
                if (whole.count > (size_t)has_own_item)
                        selection_check(x, c, whole, tasks, task_count);
                if (has_own_item) {
                        Case *owned = NULL;
                        const bool is_critical = c->severity == SEVERITY_CRITICAL;
                        const int count =
                                store_work_queue_of_owner(x->store, c->owner, is_critical, INT32_MAX, x->arena, &owned);
                        selection_check(x, c, whole, owned, count);
                }
                arena_rewind(x->arena, start);
        }
}

static int64_t overdue_count(const WorkCheck *x, Text owner, WorkKind kind)
{
        int64_t count = 0;
        for (const Case *c = x->all.cases; c < x->all.cases + x->all.count; c++) {
                if (!text_equal(c->owner, owner) || c->is_drill)
                        continue;
                const Work *work = work_find(case_work(c, &x->staff, x->arena), kind);
                count += work && work->is_overdue;
        }
        return count;
}

static void counters_check(const WorkCheck *x)
{
        /* SQL counts work from the microsecond after it is due. */
        const CaseFilter filter = { STATE_FILTER_OPEN, { x->staff.now.us + 1 }, .visible.hides_drills = true };
        OwnerLoad *loads = NULL;
        const int count = store_owner_loads(x->store, &filter, x->arena, &loads);
        check(x->world, MIN_OF(count, 0), "count the open cases");

        for (const OwnerLoad *load = loads; count > 0 && load < loads + count; load++) {
                const bool calls_agree = load->overdue == overdue_count(x, load->owner, WORK_CALL);
                if (!calls_agree || load->unresolved != overdue_count(x, load->owner, WORK_RESOLUTION))
                        fail(x->world, "Team counts other overdue work for " TEXT_F " than the list has",
                             TEXT_ARG(load->owner));
        }
}

void promise_work(World *w)
{
        enum {
                CASES_MAX = 100 /* The comparison takes quadratic time. */
        };
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        const WorkCheck x = { w, session_store(w->stage.session), query_staff(w->stage.session, w->stage.now), arena,
                              cases_read(w, arena) };
        if (x.all.count > CASES_MAX)
                return;
        selections_check(&x);
        counters_check(&x);
}
