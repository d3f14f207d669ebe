/* accounts.c - the commands `accounts` and `account`, and their API routes. */
#include <errno.h>
#include <math.h>

#include "answers.h"
#include "commands/accounts.h"
#include "store/cases.h"
#include "values/account_name.h"

enum {
        LIMIT_DEFAULT = 50
};

int account_summary_write(const PageView *p, const Account *account, Arena *scratch)
{
        static const char *const STATUSES[VALUE_CLASS_MAX + 1] = { "kept", "at_risk", "lost", NULL };
        JsonWriter *w = &p->q->json;
        Text name;
        const int r = account_name_load(session_store(p->session), account, scratch, &name);
        if (r < 0)
                return r;
        json_field_text(w, "account", name);
        json_field_number(w, "value", account->value.is_known ? account->value.number : NAN);
        json_members(w, J_TEXT("currency", p->config->reports.currency), J_WORD("status", STATUSES[account->status]),
                     J_INTEGER("open", account->open), J_INTEGER("overdue", account->overdue),
                     J_INTEGER("case_count", account->cases), J_TIME("latest_at", account->latest_at));
        for (ValueClass i = 0; i < VALUE_CLASS_MAX; i++) {
                const double sum = account->sums[i];
                json_field_number(w, STATUSES[i],
                                  account->value.is_known || fabs(sum) > 0 ? round(100 * sum) / 100 : NAN);
        }
        return 0;
}

int account_commitments_find(const PageView *p, const AccountDetails *d, AccountCommitment **ret)
{
        Arena *arena = p->q->arena;
        size_t count = 0, capacity = 0;
        *ret = NULL;
        for (int64_t i = 0; i < d->account.cases; i++) {
                if (!d->cases[i].has_tasks)
                        continue;
                Case c;
                const int r = store_case_load(session_store(p->session), d->cases[i].number, arena, &c);
                if (r < 0)
                        return r;
                const bool is_full = access_decide(&p->principal, OPERATION_READ_CASES, &c) == ACCESS_FULL;
                for (size_t j = 0; j < c.follow_ups.count; j++) {
                        const FollowUp *f = &c.follow_ups.items[j];
                        if (f->kind != FOLLOW_UP_COMMITMENT)
                                continue;
                        *ret = arena_grow(arena, *ret, count, &capacity, sizeof(AccountCommitment));
                        size_t at = count++;
                        for (; at > 0 && wall_before(f->due_at, (*ret)[at - 1].due_at); at--)
                                (*ret)[at] = (*ret)[at - 1];
                        (*ret)[at] = (AccountCommitment){ c.number, f->number, f->who, is_full ? f->what : TEXT_NONE,
                                                          f->due_at };
                }
        }
        return (int)count;
}

static size_t row_limit_clamp(int64_t given)
{
        return given > 0 ? (size_t)MIN_OF(given, (int64_t)STORE_LIST_MAX) : LIMIT_DEFAULT;
}

void command_accounts(Request *q, const AccountsArgs *a, Session *session, WallTime now)
{
        CLEANUP(arena_freep) Arena *lists = arena_new(1 << 16);
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        const PageView p = page_view(q, session, now);
        const CaseQuery query = { p.principal, p.config, { .now = now }, .search = text_trim(a->search) };
        if (a->search.data && query.search.len == 0) {
                (void)request_fail(q, ERROR_USAGE, "--search is empty; give a value, or leave it out");
                return;
        }
        AccountList list = { 0 };
        int r = account_list(session_store(session), &query, lists, &list);
        const size_t first = MIN_OF((size_t)a->skip, list.count);
        const size_t end = first + MIN_OF(row_limit_clamp(a->limit), list.count - first);
        json_open(&q->json, '[');
        for (size_t i = first; i < end && r >= 0; i++) {
                arena_reset(scratch);
                json_open(&q->json, '{');
                r = account_summary_write(&p, &list.items[i], scratch);
                json_close(&q->json, '}');
        }
        json_close(&q->json, ']');
        if (store_answered(q, session, r) && end < list.count)
                buffer_put_literal(&q->about, "{\"is_cut\":true}");
}

static int people_write(const PageView *p, const AccountDetails *d, size_t limit, Arena *scratch)
{
        JsonWriter *w = &p->q->json;
        json_field_integer(w, "person_count", (int64_t)d->person_count);
        json_field_open(w, "people", '[');
        for (size_t i = 0; i < MIN_OF(d->person_count, limit); i++) {
                const AccountPerson *person = &d->people[i];
                ListRow row;
                arena_reset(scratch);
                const int r = list_row_load(p, &(CaseHit){ .number = person->latest_case }, scratch, &row);
                if (r < 0)
                        return r;
                json_object(w, J_TEXT("customer", row.c.customer),
                            J_TEXT("customer_name", response_text(&row.response, FIELD_NAME)),
                            J_INTEGER("case_count", person->cases), J_INTEGER("open", person->open));
        }
        json_close(w, ']');
        return 0;
}

static int cases_write(const PageView *p, const AccountDetails *d, size_t limit, Arena *scratch)
{
        json_field_bool(&p->q->json, "is_cut", (size_t)d->account.cases > limit);
        json_field_open(&p->q->json, "cases", '[');
        for (size_t i = 0; i < MIN_OF((size_t)d->account.cases, limit); i++) {
                ListRow row;
                arena_reset(scratch);
                const int r = list_row_load(p, &(CaseHit){ .number = d->cases[i].number }, scratch, &row);
                if (r < 0)
                        return r;
                case_write(&p->q->json, &row.c, response_text(&row.response, FIELD_NAME), p->now);
        }
        json_close(&p->q->json, ']');
        return 0;
}

static int commitments_write(const PageView *p, const AccountDetails *d, size_t limit)
{
        JsonWriter *w = &p->q->json;
        AccountCommitment *items;
        const int count = account_commitments_find(p, d, &items);
        json_field_integer(w, "commitment_count", count);
        json_field_open(w, "commitments", '[');
        for (int i = 0; i < count && (size_t)i < limit; i++)
                json_object(w, J_INTEGER("case", items[i].case_number), J_INTEGER("event", items[i].event),
                            J_TEXT("who", items[i].who), J_TEXT("what", items[i].what), J_TIME("due", items[i].due_at),
                            J_BOOL("overdue", wall_before(items[i].due_at, p->now)));
        json_close(w, ']');
        return MIN_OF(count, 0);
}

void command_account(Request *q, const AccountArgs *a, Session *session, WallTime now)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const PageView p = page_view(q, session, now);
        const CaseQuery query = { p.principal, p.config, { .now = now, .account = account_key(a->name, scratch) } };
        const size_t limit = row_limit_clamp(a->limit);
        AccountDetails details;
        int r = account_details(session_store(session), &query, q->arena, &details);
        if (r == -ENOENT) { /* The error does not reveal whether the account exists for other users. */
                (void)request_fail(q, ERROR_NOT_FOUND, "no case belongs to an account with this name");
                return;
        }
        json_open(&q->json, '{');
        if (!store_answered(q, session, r))
                return;
        r = account_summary_write(&p, &details.account, scratch);
        if (!store_answered(q, session, r))
                return;
        r = people_write(&p, &details, limit, scratch);
        if (!store_answered(q, session, r))
                return;
        r = cases_write(&p, &details, limit, scratch);
        if (!store_answered(q, session, r))
                return;
        r = commitments_write(&p, &details, limit);
        if (store_answered(q, session, r))
                json_close(&q->json, '}');
}
