/* team_outcomes.c - lists the outcomes of the last 14 days that a manager should review, for the team page, and
 * handles their "Looks right" button. */
#include <errno.h>

#include "base/clock.h"
#include "cases/outcome_check.h"
#include "page_parts.h"
#include "team.h"
#include "visit.h"
#include "web/web.h"

enum {
        DAYS = 14,
        ROWS = 10,
        EXPANDED_ROWS = 200
};

static int outcome_row_write(const PageView *p, const EventRow *action, const char *reason, Arena *scratch)
{
        JsonWriter *w = &p->q->json;
        ListRow row;
        int r = list_row_load(p, &(CaseHit){ .number = action->case_number }, scratch, &row);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        const Text words = phrase_with(scratch, p->eyes.language, reason, { "who", page_name(p, action->event.by) });
        json_open(w, '{');
        json_members(w, J_TEXT("check", arena_capital(scratch, words)), J_TEXT("at", page_time(p, action->event.at)),
                     J_TEXT("ended", row.c.state == CASE_CLOSED ? page_outcome(p, &row.c) : TEXT_NONE));
        if (outcome_may_be_checked_by(&p->principal, &row.c))
                json_field_integer(w, "checks", action->sequence);
        r = list_row_write(p, &row, false, scratch);
        json_close(w, '}');
        return r;
}

/* Writes the case's latest action since `since` that a manager should review, unless has_room is false. Returns 1 if
 * there is such an action, 0 if not, or a negative errno. */
static int case_outcome_to_review_write(const PageView *p, int64_t number, WallTime since, bool has_room)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        EventRow *newest;
        const int count = store_events(session_store(p->session), number, PAGE_ALL, scratch, &newest);
        for (int i = 0; i < count && !wall_before(newest[i].event.at, since); i++) {
                const char *reason = outcome_check_reason(newest, count, i);
                if (!reason || outcome_is_checked(newest, i))
                        continue;
                const int r = has_room ? outcome_row_write(p, &newest[i], reason, scratch) : 0;
                return r < 0 ? r : 1;
        }
        return MIN_OF(count, 0);
}

int team_outcomes_write(const PageView *p)
{
        JsonWriter *w = &p->q->json;
        const WallTime since = wall_sub(p->now, span_times(SPAN_DAY, DAYS));
        const bool is_expanded = web_parameter(p->q->arena, p->query, "outcomes").data != NULL;
        const int rows_max = is_expanded ? EXPANDED_ROWS : ROWS;
        Case *cases = NULL;
        const int count = store_cases_with_outcomes_to_check(session_store(p->session), since, p->q->arena, &cases);
        if (count < 0)
                return count;
        int found = 0;
        json_field_open(w, "outcomes_to_check", '{');
        json_field_open(w, "items", '[');
        for (int i = 0; i < count && found <= rows_max; i++) {
                if (principal_has_team(&p->principal) &&
                    access_decide(&p->principal, OPERATION_ACT, &cases[i]) == ACCESS_NONE)
                        continue;
                const int r = case_outcome_to_review_write(p, cases[i].number, since, found < rows_max);
                if (r < 0)
                        return r;
                found += r > 0;
        }
        json_close(w, ']');
        json_members(w, J_INTEGER("days", DAYS), J_BOOL("has_more", found > rows_max),
                     J_BOOL("can_expand", !is_expanded));
        json_close(w, '}');
        return 0;
}

static void on_outcome_checked(Request *q)
{
        Visit *v = q->userdata;
        if (q->error) {
                v->refused = request_plain_reason(q);
                visit_show(v);
                return;
        }
        visit_redirect(v, arena_join(q->arena, TEXT("?"), v->request->query, TEXT("#outcomes")));
}

void outcome_check_form_post(Visit *v)
{
        int64_t number, checks;
        const bool is_complete = text_integer(web_field(v->request, "case"), &number) &&
                                 text_integer(web_field(v->request, "checks"), &checks);
        if (!is_complete || number < 1 || checks < 1) {
                visit_show(v);
                return;
        }

        const Person *reader = roster_person(&v->config->roster, v->link.person, clock_wall());
        Request *q = &v->actions[0];
        visit_request_init(v, q, on_outcome_checked);
        ActionArgs *a = arguments_begin(q, command_get(COMMAND_NOTE));
        a->number = number;
        a->checks = checks;
        a->note =
                text_from(phrase(reader ? language_find(reader->language) : NULL, PHRASE("The outcome looks right.")));
        visit_command_run(v, q);
}
