#include "commands/reassign.h"

#include "answers.h"
#include "case/work.h"
#include "cases/transfer.h"
#include "query/query.h"
#include "store/case_scan.h"
#include "text/name_index.h"

typedef enum BulkResult {
        BULK_REASSIGNED,
        BULK_UNCHANGED,
        BULK_CHANGED,
        BULK_REFUSED,
        BULK_RESULT_MAX,
} BulkResult;

static const char *const RESULTS[BULK_RESULT_MAX] = { "reassigned", "unchanged", "changed", "refused" };

/* An item of open work that does not move with one of the selected cases. */
typedef struct SelectedWork {
        int64_t case_number;
        int32_t number;
        WorkKind kind;
        bool is_referred; /* It stays, and is only listed. */
        const Act *act;   /* NULL for a referred task, and in a dry run */
} SelectedWork;

typedef struct BulkRequest {
        Request *q;
        Reassignment request;
        const ActionArgs *args; /* The arguments of `assign --from-owner` or `--territory`, or NULL. */
        bool has_more;          /* More than REASSIGN_CASES_MAX cases or items matched. */
        Act *acts;
        SelectedWork *work;
        size_t work_count;
} BulkRequest;

static BulkResult action_result(const Act *act)
{
        if (act->is_repeated)
                return BULK_UNCHANGED;
        if (act->is_done)
                return BULK_REASSIGNED;
        return act->is_outdated ? BULK_CHANGED : BULK_REFUSED;
}

static const char *work_result(const SelectedWork *work)
{
        if (work->is_referred)
                return "stays";
        return work->act ? RESULTS[action_result(work->act)] : "planned";
}

static void work_write(const BulkRequest *bulk)
{
        JsonWriter *w = &bulk->q->json;
        int64_t moved = 0;
        if (bulk->work_count == 0)
                return;
        json_field_open(w, "work", '[');
        for (const SelectedWork *work = bulk->work; work < bulk->work + bulk->work_count; work++) {
                moved += work->act ? action_result(work->act) == BULK_REASSIGNED : !work->is_referred;
                json_object(w, J_INTEGER("number", work->case_number), J_INTEGER("event", work->number),
                            J_WORD("kind", work_rules(work->kind)->name), J_WORD("result", work_result(work)));
        }
        json_close(w, ']');
        json_field_integer(w, "work_reassigned", moved);
}

/* Writes the results and ends the request. It is the callback of the last action only, because all actions are in
 * one transaction. `last` is NULL if there were no cases. */
static void on_bulk_done(void *userdata, Act *last)
{
        const BulkRequest *bulk = userdata;
        Request *q = bulk->q;
        JsonWriter *w = &q->json;
        int64_t counts[BULK_RESULT_MAX] = { 0 };
        if (last && last->is_put_off) {
                (void)request_fail(q, ERROR_TEMPORARY, "could not reassign the cases: %s. It is safe to try again",
                                   last->reason);
                request_end(q);
                return;
        }
        json_open(w, '{');
        json_field_open(w, "cases", '[');
        for (const Act *act = bulk->acts; act < bulk->acts + bulk->request.count; act++) {
                const BulkResult result = action_result(act);
                counts[result]++;
                json_object(w, J_INTEGER("number", act->case_number), J_WORD("result", RESULTS[result]),
                            J_TEXT("customer", act->customer), J_TEXT("owner", act->after.owner),
                            J_WORD("reason", act->reason),
                            J_BOOL("to_delegate", result == BULK_REASSIGNED && act->after.cover.why == COVER_DAY_OFF));
        }
        json_close(w, ']');
        for (BulkResult result = 0; result < BULK_RESULT_MAX; result++)
                json_field_integer(w, RESULTS[result], counts[result]);
        work_write(bulk);
        json_members(w, J_TEXT("to", bulk->request.to), J_BOOL("more", bulk->has_more));
        json_close(w, '}');
        if (counts[BULK_CHANGED] + counts[BULK_REFUSED] > 0)
                q->error = ERROR_REFUSED;
        else
                q->error = bulk->has_more ? ERROR_TEMPORARY : ERROR_NONE;
        request_end(q);
}

static Act bulk_action(BulkRequest *bulk, int64_t case_number)
{
        return (Act){
                .kind = EVENT_ASSIGN,
                .is_bulk = true,
                .case_number = case_number,
                .by = bulk->request.by,
                .to = bulk->request.to,
                .note = bulk->request.note,
                .door = bulk->q->door,
                .caller = bulk->q->caller,
                .userdata = bulk,
        };
}

static void bulk_submit(BulkRequest *bulk)
{
        Request *q = bulk->q;
        const Reassignment *request = &bulk->request;
        size_t count = 0;
        q->is_quick = true;
        bulk->acts = arena_array(q->arena, Act, request->count + bulk->work_count + 1);
        for (size_t i = 0; i < request->count; i++) {
                Act *act = &bulk->acts[count++];
                *act = bulk_action(bulk, request->cases[i].number);
                act->expected = request->cases[i].sequence;
        }
        for (size_t i = 0; i < bulk->work_count; i++) {
                SelectedWork *work = &bulk->work[i];
                if (work->is_referred)
                        continue;
                Act *act = &bulk->acts[count++];
                *act = bulk_action(bulk, work->case_number);
                act->from = bulk->args->from_owner;
                act->event = work->number;
                work->act = act;
        }
        if (count == 0) {
                on_bulk_done(bulk, NULL);
                return;
        }

        bulk->acts[count - 1].done = on_bulk_done;
        for (size_t i = 0; i < count; i++)
                committer_add(q->backend->committer, INPUT_ACT)->act = &bulk->acts[i];
        committer_submit(q->backend->committer);
}

void cases_reassign(Request *q, const Reassignment *request)
{
        BulkRequest *bulk = arena_new_of(q->arena, BulkRequest);
        *bulk = (BulkRequest){ q, *request };
        if (request->to.len == 0 || request->count > REASSIGN_CASES_MAX)
                (void)request_fail(q, ERROR_USAGE, "choose a new owner and at most %d cases", REASSIGN_CASES_MAX);
        else if (request->note.len > REQUEST_TEXT_BYTES_MAX || !text_is_utf8(request->note))
                (void)request_fail(q, ERROR_USAGE, "the note must be UTF-8 text of at most %d bytes",
                                   REQUEST_TEXT_BYTES_MAX);
        if (q->reason.data)
                request_end(q);
        else
                bulk_submit(bulk);
}

/* ---- Reassigning all cases of an owner or territory ---- */

/* Checks --from-owner, --to and --by in advance, so that --plan fails whenever the real run would. A former owner
 * who is no longer in the roster is accepted if they still have cases. */
static bool people_check(Request *q, const Staff *staff, Text from, const Reassignment *request, bool has_cases)
{
        const Party to = roster_party(staff->roster, request->to, staff->now);
        if (!has_cases && from.data && !roster_person_last(staff->roster, from, staff->now) &&
            !roster_group(staff->roster, from))
                return request_fail(q, ERROR_REFUSED, "--from-owner: no person or group has the ID \"" TEXT_F "\"",
                                    TEXT_ARG(from));
        if (request_fail_joiner(q, ERROR_REFUSED, staff->roster, request->to, staff->now) ||
            request_fail_joiner(q, ERROR_REFUSED, staff->roster, request->by, staff->now))
                return false;
        if (!party_is_somebody(to))
                return request_fail(q, ERROR_REFUSED, "--to: no person or group has the ID \"" TEXT_F "\"",
                                    TEXT_ARG(request->to));
        if (!text_is(request->by, AUTHOR_ADMINISTRATOR) && !roster_person(staff->roster, request->by, staff->now))
                return request_fail(q, ERROR_REFUSED, "--by: no person has the ID \"" TEXT_F "\"",
                                    TEXT_ARG(request->by));
        return !staff_is_away(staff, to) ||
               request_fail(q, ERROR_REFUSED, TEXT_F " is away; choose somebody else", TEXT_ARG(request->to));
}

static void dry_run_write(const BulkRequest *bulk, const Case *cases, WallTime now)
{
        JsonWriter *w = &bulk->q->json;
        json_open(w, '{');
        json_members(w, J_BOOL("only_planned", true), J_TEXT("to", bulk->request.to), J_BOOL("more", bulk->has_more),
                     J_INTEGER("planned", bulk->request.count));
        json_field_open(w, "cases", '[');
        for (const Case *c = cases; c < cases + bulk->request.count; c++)
                json_object(w, J_INTEGER("number", c->number), J_WORD("result", "planned"),
                            J_TEXT("customer", c->customer), J_TEXT("owner", c->owner),
                            J_WORD("state", case_state_text(c->state)), J_BOOL("overdue", case_is_overdue(c, now)));
        json_close(w, ']');
        work_write(bulk);
        json_close(w, '}');
}

typedef struct TerritoryCases {
        const BulkRequest *bulk;
        const Staff *staff;
        Case *cases;
        int count;
} TerritoryCases;

static int movable_territory_case_collect(const void *row, void *userdata)
{
        const Case *c = row;
        TerritoryCases *found = userdata;
        const Text wanted = found->bulk->args->territory;
        const Territory *listed = roster_territory(found->staff->roster, c->territory, found->staff->now);
        const bool is_movable = c->mode == MODE_LIVE && !text_equal(c->owner, found->bulk->request.to);
        if (is_movable && (names_match(c->territory, wanted) || (listed && names_match(listed->pattern, wanted))))
                found->cases[found->count++] = case_copy(found->bulk->q->arena, c);
        return found->count > REASSIGN_CASES_MAX;
}

static int territory_cases_find(const BulkRequest *bulk, Store *store, const Staff *staff, Case **ret)
{
        TerritoryCases found = { bulk, staff, arena_array(bulk->q->arena, Case, REASSIGN_CASES_MAX + 1) };
        const CaseFilter filter = { STATE_FILTER_OPEN, .owner = bulk->args->from_owner };
        const int r = store_cases_visit(store, filter, movable_territory_case_collect, &found);
        *ret = found.cases;
        return r < 0 ? r : found.count;
}

static int case_work_select(BulkRequest *bulk, Store *store, const Case *c)
{
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (!work_is_reassignable(c, f, bulk->args->from_owner))
                        continue;
                if (bulk->work_count == REASSIGN_CASES_MAX) {
                        bulk->has_more = true;
                        return 0;
                }
                const int is_referred = work_is_referred_task(store, bulk->q->arena, c, f);
                if (is_referred < 0)
                        return is_referred;
                bulk->work[bulk->work_count++] =
                        (SelectedWork){ c->number, f->number, work_kind_of(c, f), is_referred };
        }
        return 0;
}

/* Selects the person's open work on closed cases and on other people's cases. */
static int other_work_select(BulkRequest *bulk, Store *store)
{
        Case *cases;
        const int count = store_work_with_follow_ups(store, bulk->q->arena, &cases);
        if (count < 0)
                return count;
        bulk->work = arena_array(bulk->q->arena, SelectedWork, REASSIGN_CASES_MAX);
        for (int i = 0; i < count; i++) {
                const Case *c = &cases[i];
                if (c->state != CASE_CLOSED && text_equal(c->owner, bulk->args->from_owner))
                        continue;
                const int r = case_work_select(bulk, store, c);
                if (r < 0)
                        return r;
        }
        return 0;
}

static void bulk_cases_select(void *userdata, Session *session, WallTime now)
{
        BulkRequest *bulk = userdata;
        Request *q = bulk->q;
        const Staff staff = query_staff(session, now);
        const Text from = bulk->args->from_owner, territory = bulk->args->territory;
        Store *store = session_store(session);
        Case *cases;
        int count = territory.data ? territory_cases_find(bulk, store, &staff, &cases)
                                   : store_cases_of_owner(store, from, REASSIGN_CASES_MAX + 1, q->arena, &cases);
        if (!store_answered(q, session, count) || !people_check(q, &staff, from, &bulk->request, count > 0))
                return;
        if (count == 0 && territory.data && !roster_covers(staff.roster, territory, now)) {
                (void)request_fail(q, ERROR_REFUSED,
                                   "--territory: \"" TEXT_F "\" has no matching cases and is not in "
                                   "the active territories.csv; see closedloopctl territories",
                                   TEXT_ARG(territory));
                return;
        }
        SelectedCase *selected = arena_array(q->arena, SelectedCase, (size_t)count);
        for (int i = 0; i < count; i++)
                selected[i] = (SelectedCase){ cases[i].number, cases[i].sequence };
        bulk->has_more = count > REASSIGN_CASES_MAX;
        bulk->request.cases = selected;
        bulk->request.count = (size_t)count - bulk->has_more;
        if (!territory.data && !store_answered(q, session, other_work_select(bulk, store)))
                return;
        if (bulk->args->plan)
                dry_run_write(bulk, cases, now);
}

static void on_bulk_cases_selected(void *userdata)
{
        BulkRequest *bulk = userdata;
        if (bulk->q->reason.data || bulk->args->plan)
                request_end(bulk->q);
        else
                bulk_submit(bulk);
}

/* Implements `assign --from-owner` and `assign --territory`, which reassign all matching open cases. */
bool reassign_owner(Request *q, const ActionArgs *a)
{
        BulkRequest *bulk = arena_new_of(q->arena, BulkRequest);
        *bulk = (BulkRequest){ q, { a->by.len > 0 ? a->by : TEXT(AUTHOR_ADMINISTRATOR), a->to, a->note }, a };
        const bool has_selection = a->from_owner.data || a->territory.data;
        /* An empty value must not widen the selection. */
        const bool has_empty_value =
                (a->from_owner.data && a->from_owner.len == 0) || (a->territory.data && a->territory.len == 0);
        if (a->to.len == 0 || !has_selection || has_empty_value)
                return request_misused(
                        q, TEXT("specify a case number, --from-owner or --territory, and the new owner with --to"));
        if (text_equal(a->from_owner, a->to))
                return request_misused(q, TEXT("--from-owner and --to are the same"));
        if (a->key.data)
                return request_misused(q, TEXT("--key requires a case number; --from-owner is safe to repeat "
                                               "without a key"));
        viewer_ask(q->backend->viewer, *q->backend->config, (Call){ bulk_cases_select, on_bulk_cases_selected, bulk });
        return true;
}
