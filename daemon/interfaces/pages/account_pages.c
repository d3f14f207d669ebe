/* account_pages.c - the list of accounts, one account's page, and the account's section of a case page. */
#include <errno.h>
#include <math.h>

#include "commands/accounts.h"
#include "page_parts.h"
#include "team.h"
#include "values/account_name.h"
#include "web/web.h"

enum {
        PAGE_ROWS = 50,
        OTHER_CASES_MAX = 5 /* The most cases of the same account that a case page lists. */
};

/* Writes a case's list row as a JSON object, which the caller must close. */
static int case_row_open(const PageView *p, int64_t number, Arena *scratch)
{
        ListRow row;
        arena_reset(scratch);
        const int r = list_row_load(p, &(CaseHit){ .number = number }, scratch, &row);
        json_open(&p->q->json, '{');
        return r < 0 ? r : list_row_write(p, &row, false, scratch);
}

static int case_row_write(const PageView *p, int64_t number, Arena *scratch)
{
        const int r = case_row_open(p, number, scratch);
        json_close(&p->q->json, '}');
        return r;
}

static int account_overview_write(const PageView *p, const Account *account, Arena *scratch)
{
        JsonWriter *w = &p->q->json;
        json_members(w, J_INTEGER("key", account->key), J_TEXT("value_text", page_money_if_known(p, account->value)),
                     J_BOOL("has_more_owners", account->has_more_owners));
        /* Show the sum of a value class only if the account's status and value do not already imply it. */
        static const char *const PARTS[VALUE_CLASS_MAX] = { "kept_part", "at_risk_part", "lost_part" };
        for (ValueClass i = 0; i < VALUE_CLASS_MAX; i++) {
                const double sum = account->sums[i];
                if (sum > 0 && (i != account->status || fabs(sum - account->value.number) >= 0.5))
                        json_field_text(w, PARTS[i], page_money_if_known(p, (Real){ sum, true }));
        }
        json_field_open(w, "owners", '[');
        for (size_t i = 0; i < account->owner_count; i++)
                json_put_text(w, page_name(p, account->owners[i]));
        json_close(w, ']');
        return account_summary_write(p, account, scratch);
}

/* ---- the list ---------------------------------------------------------------------------------------------------- */

static int accounts_write(const PageView *p, const Account *first, const Account *end, Arena *scratch)
{
        JsonWriter *w = &p->q->json;
        bool has_values = false;
        json_field_open(w, "accounts", '[');
        for (const Account *account = first; account < end; account++) {
                has_values |= account->value.is_known;
                json_open(w, '{');
                int r = account_overview_write(p, account, scratch);
                if (r < 0)
                        return r;
                json_key(w, "latest");
                r = case_row_write(p, account->latest_case, scratch);
                if (r < 0)
                        return r;
                json_close(w, '}');
        }
        json_close(w, ']');
        json_field_bool(w, "has_values", has_values);
        return 0;
}

/* A page number past the end means the last page. */
int accounts_page(const PageView *p)
{
        CLEANUP(arena_freep) Arena *lists = arena_new(1 << 16);
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        JsonWriter *w = &p->q->json;
        const Text given = web_parameter(p->q->arena, p->query, "page");
        AccountList list;
        int64_t page = 1, with_open = 0;
        if (given.len > 0 && (!text_integer(given, &page) || page < 1))
                return listing_reject_filter_value(&(Listing){ *p }, TEXT("page"), given) ? 0 : -EINVAL;
        const Text search = text_trim(web_parameter(p->q->arena, p->query, "search"));
        const CaseQuery query = { p->principal, p->config, { .now = p->now }, .search = search };
        int r = account_list(session_store(p->session), &query, lists, &list);
        if (r < 0)
                return r;
        for (size_t i = 0; i < list.count; i++)
                with_open += list.items[i].open > 0;
        const int64_t total = (int64_t)list.count, pages = MAX_OF((total + PAGE_ROWS - 1) / PAGE_ROWS, INT64_C(1));
        page = MIN_OF(page, pages);
        json_open(w, '{');
        json_members(w, J_INTEGER("total", total), J_INTEGER("with_open", with_open), J_INTEGER("pages", pages),
                     J_INTEGER("page_number", page), J_INTEGER("previous_page", page - 1),
                     J_INTEGER("next_page", page < pages ? page + 1 : 0), J_TEXT("search", search));
        if (total > 0)
                r = accounts_write(p, list.items + (page - 1) * PAGE_ROWS, list.items + MIN_OF(page * PAGE_ROWS, total),
                                   scratch);
        if (r >= 0)
                json_close(w, '}');
        return r;
}

/* ---- one account ------------------------------------------------------------------------------------------------- */

static int people_write(const PageView *p, const AccountDetails *d, Arena *scratch)
{
        JsonWriter *w = &p->q->json;
        const size_t shown = MIN_OF(d->person_count, (size_t)PAGE_ROWS);
        json_field_open(w, "people", '{');
        json_members(w, J_INTEGER("count", d->person_count), J_INTEGER("omitted", d->person_count - shown));
        json_field_open(w, "items", '[');
        for (size_t i = 0; i < shown; i++) {
                const int r = case_row_open(p, d->people[i].latest_case, scratch);
                if (r < 0)
                        return r;
                json_members(w, J_INTEGER("case_count", d->people[i].cases), J_INTEGER("open", d->people[i].open));
                json_close(w, '}');
        }
        json_close(w, ']');
        json_close(w, '}');
        return 0;
}

static int commitments_write(const PageView *p, const AccountDetails *d)
{
        JsonWriter *w = &p->q->json;
        AccountCommitment *items;
        const int count = account_commitments_find(p, d, &items), shown = MIN_OF(count, (int)PAGE_ROWS);
        if (count < 0)
                return count;
        json_field_open(w, "commitments", '{');
        json_members(w, J_INTEGER("count", count), J_INTEGER("omitted", count - shown));
        json_field_open(w, "items", '[');
        for (int i = 0; i < shown; i++) {
                const AccountCommitment *c = &items[i];
                const WorkItem item = { c->case_number, WORK_COMMITMENT, .due = c->due_at, .what = c->what,
                                        .is_overdue = wall_before(c->due_at, p->now) };
                const int r = team_item_write(p, &item, c->who);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_close(w, '}');
        return 0;
}

/* The account is selected by ?key= or ?name=. Links use the key, which is short and remains valid after the name has
 * been removed. */
int account_page(const PageView *p)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        JsonWriter *w = &p->q->json;
        CaseQuery query = { p->principal, p->config, { .now = p->now } };
        AccountDetails details;
        if (!text_integer(web_parameter(scratch, p->query, "key"), &query.filter.account))
                query.filter.account = account_key(web_parameter(scratch, p->query, "name"), scratch);
        int r = account_details(session_store(p->session), &query, p->q->arena, &details);
        if (r < 0)
                return r;
        const int64_t shown = MIN_OF(details.account.cases, (int64_t)PAGE_ROWS);
        json_open(w, '{');
        r = account_overview_write(p, &details.account, scratch);
        if (r < 0)
                return r;
        json_field_bool(w, "has_more_cases", shown < details.account.cases);
        json_field_open(w, "rows", '[');
        for (int64_t i = 0; i < shown; i++) {
                r = case_row_write(p, details.cases[i].number, scratch);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        r = people_write(p, &details, scratch);
        if (r < 0)
                return r;
        r = commitments_write(p, &details);
        json_close(w, '}');
        return r;
}

/* ---- on a case page ---------------------------------------------------------------------------------------------- */

int page_account_write(const PageView *p, const Case *c)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        Store *store = session_store(p->session);
        JsonWriter *w = &p->q->json;
        if (c->account == 0)
                return 0;
        CaseFilter filter =
                case_list_filter(&(CaseQuery){ p->principal, p->config, { .account = c->account } }, p->q->arena);
        /* A link may open this case to a user who cannot list any of the account's cases. */
        CaseFilter listed = filter;
        listed.visible.hides_drills = listed.visible.hides_silent = true;
        int r = store_case_exists(store, &listed);
        if (r <= 0)
                return r;
        int64_t *open, others = 0;
        filter.state = STATE_FILTER_OPEN;
        filter.is_urgent_first = true;
        const int count = store_case_numbers(store, &filter, p->q->arena, &open);
        if (count < 0)
                return count;
        json_field_integer(w, "account_key", c->account);
        json_field_open(w, "account_cases", '[');
        for (int i = 0; i < count; i++) {
                if (open[i] == c->number || ++others > OTHER_CASES_MAX)
                        continue;
                r = case_row_write(p, open[i], scratch);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_field_integer(w, "account_open", others);
        return 0;
}
