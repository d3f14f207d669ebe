#include "query/account_list.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "base/beside.h"
#include "base/number_set.h"
#include "stats/ledger.h"
#include "store/accounts.h"
#include "text/mask.h"
#include "text/search.h"
#include "values/account_name.h"
#include "values/customer_id.h"

enum {
        OWNER_SLOTS = 2048,
        ROWS_PER_YIELD = 1024
};

typedef struct OwnerAccess {
        Text owner;
        bool sees_case, sees_value;
} OwnerAccess;

typedef struct AccountScan {
        const CaseQuery *query;
        Arena *arena;
        CaseFilter filter;
        AccountList list;
        /* The account of the current revenue group. Its key is 0 until the reader may open one of its cases. */
        Account account;
        Ledger group;        /* All cases of the current group so far. is_counted: the reader may see the value. */
        Ledger valued;       /* Those of them whose value the reader may see. */
        Ledger unlinked;     /* The losses from store_unlinked_erased_losses(), sorted by group. */
        AccountCase *cases;  /* The case list, collected only for account_details(). */
        OwnerAccess *owners; /* A cache of access decisions, indexed by the owner's hash. */
        size_t capacity, case_capacity, rows, next_unlinked;
} AccountScan;

static void owner_add(Account *account, Text owner, Arena *arena)
{
        if (text_is_among(owner, account->owners, account->owner_count))
                return;
        if (account->owner_count == ACCOUNT_OWNERS_MAX)
                account->has_more_owners = true;
        else
                account->owners[account->owner_count++] = arena_text(arena, owner);
}

/* Returns the reader's access to this owner's cases, from the cache if possible. Within the reader's territory,
 * access depends only on the owner. */
static OwnerAccess owner_access_cached(const AccountScan *scan, Text owner)
{
        const Principal *p = &scan->query->principal;
        OwnerAccess *cached = &scan->owners[text_hash(owner) % OWNER_SLOTS];
        if (cached->owner.data && text_equal(cached->owner, owner))
                return *cached;
        const Case example = { .owner = owner, .territory = p->territory };
        const OwnerAccess found = { cached->owner.data ? owner : arena_text(scan->arena, owner),
                                    access_decide(p, OPERATION_READ_CASES, &example) != ACCESS_NONE,
                                    principal_sees_value(p, &example) };
        if (!cached->owner.data)
                *cached = found;
        return found;
}

static OwnerAccess case_access(const AccountScan *scan, const Fact *f)
{
        const Text *limit = scan->filter.visible.territory;
        if (limit[0].data && !text_is_among(f->territory, limit, COUNT_OF(scan->filter.visible.territory)))
                return (OwnerAccess){ 0 };
        return owner_access_cached(scan, f->owner);
}

static int group_add_case(AccountScan *scan, RevenueCase c, bool sees_value)
{
        c.is_counted = sees_value;
        const int r = ledger_add(&scan->group, c);
        return r < 0 || !sees_value ? r : ledger_add(&scan->valued, c);
}

static int group_add_unlinked_losses(AccountScan *scan)
{
        const int64_t group = scan->group.cases[0].group;
        int r = 0;
        for (; scan->next_unlinked < scan->unlinked.count; scan->next_unlinked++) {
                RevenueCase loss = scan->unlinked.cases[scan->next_unlinked];
                if (loss.group > group)
                        break;
                /* The loss replaces the erased case, which is in no group of this list. */
                loss.role = REVENUE_IN_PERIOD;
                if (loss.group != group)
                        continue;
                r = group_add_case(scan, loss, scan->account.value.is_known);
                if (r < 0)
                        return r;
                ledger_sort(&scan->group);
                ledger_sort(&scan->valued);
        }
        return r;
}

/* Computes the status and each case's share from all cases of the group, and only then leaves out what the reader may
 * not see. Hiding first would change the result: a loss without its amount takes the whole account. */
static void account_revenue_set(AccountScan *scan)
{
        const bool is_per_case = scan->query->config->reports.is_value_per_case;
        const Ledger *group = &scan->group, *valued = &scan->valued;
        Account *account = &scan->account;
        const GroupRevenue revenue = group_revenue(group->cases, group->count, is_per_case);
        account->status = revenue.status;
        if (valued->count == 0)
                return;
        const double value = valued->count == group->count
                                     ? revenue.value
                                     : group_revenue(valued->cases, valued->count, is_per_case).value;
        if (value > 0)
                account->value = (Real){ value, true };
        for (const RevenueCase *c = group->cases; c < group->cases + group->count; c++)
                if (c->is_counted && c->class < VALUE_CLASS_MAX && !isnan(c->worth))
                        account->sums[c->class] += c->worth;
}

/* Appends the current group's account to the list, if the group has one, and resets the state for the next group. */
static int group_finish(AccountScan *scan)
{
        Account *account = &scan->account;
        AccountList *list = &scan->list;
        const int r = account->key != 0 ? group_add_unlinked_losses(scan) : 0;
        if (r >= 0 && account->key != 0) {
                account_revenue_set(scan);
                list->items = arena_grow(scan->arena, list->items, list->count, &scan->capacity, sizeof(Account));
                list->items[list->count++] = *account;
        }
        *account = (Account){ 0 };
        scan->group.count = scan->valued.count = 0;
        return r;
}

static void account_add_case(AccountScan *scan, const AccountRow *row, const Fact *f)
{
        Account *account = &scan->account;
        const bool is_open = row->state != CASE_CLOSED;
        account->key = f->account;
        account->first_case = account->first_case ?: f->number;
        const WallTime latest_at = wall_is_set(row->latest_at) ? row->latest_at : f->asked_at;
        if (latest_at.us >= account->latest_at.us) {
                account->latest_case = f->number;
                account->latest_at = latest_at;
        }
        account->open += is_open;
        account->overdue += wall_is_set(row->call_by) && wall_before(row->call_by, scan->query->filter.now);
        if (is_open)
                owner_add(account, f->owner, scan->arena);
        if (f->value.number > 0 && (is_open || !f->has_own_value))
                account->value = (Real){ f->value.number + (f->has_own_value ? account->value.number : 0), true };
        if (scan->query->filter.account != 0) {
                const size_t at = (size_t)account->cases;
                scan->cases = arena_grow(scan->arena, scan->cases, at, &scan->case_capacity, sizeof(AccountCase));
                scan->cases[at] = (AccountCase){ f->number, row->state, f->asked_at,
                                                 arena_text(scan->arena, row->customer), row->has_tasks };
        }
        account->cases++;
}

/* Adds one scanned case to the current group. Erased cases, and those that the reader may not open,
 * count only towards the revenue. */
static int case_row_visit(const void *scanned, void *userdata)
{
        const AccountRow *row = scanned;
        AccountScan *scan = userdata;
        if (++scan->rows % ROWS_PER_YIELD == 0)
                give_way();
        const bool is_next = scan->group.count > 0 && scan->group.cases[0].group != row->fact.revenue_group;
        const int r = is_next ? group_finish(scan) : 0;
        if (r < 0)
                return r;
        Fact f = row->fact;
        f.has_own_value = scan->query->config->reports.is_value_per_case;
        const OwnerAccess access = case_access(scan, &f);
        const RevenueCase revenue = revenue_case_of(&f, REVENUE_IN_PERIOD);
        if (!access.sees_value)
                f.value = (Real){ 0 };
        if (access.sees_case && f.account != 0)
                account_add_case(scan, row, &f);
        return group_add_case(scan, revenue, access.sees_value);
}

static int accounts_scan(Store *store, AccountScan *scan)
{
        CaseFilter *filter = &scan->filter;
        *filter = case_list_filter(scan->query, scan->arena);
        filter->visible.hides_drills = filter->visible.hides_silent = true;
        /* case_row_visit() filters many owners faster than SQL does. */
        if (filter->visible.owners.len >= FEW_OWNERS_BYTES)
                filter->visible.owners = TEXT_NONE;
        scan->owners = arena_array(scan->arena, OwnerAccess, OWNER_SLOTS);
        scan->unlinked.config = scan->query->config;
        int r = ledger_add_unlinked_erased_losses(&scan->unlinked, store);
        ledger_sort(&scan->unlinked);
        if (r >= 0)
                r = store_scan_account_cases(store, filter, case_row_visit, scan);
        if (r >= 0)
                r = group_finish(scan);
        ledger_done(&scan->group);
        ledger_done(&scan->valued);
        ledger_done(&scan->unlinked);
        return r;
}

typedef struct NameSearch {
        TextSearch words;
        Arena *scratch;
        NumberSet keys; /* The keys of the names that match. */
        size_t rows;
} NameSearch;

static int response_name_match(const void *row, void *userdata)
{
        const ResponseFields *response = row;
        NameSearch *search = userdata;
        if (++search->rows % ROWS_PER_YIELD == 0)
                give_way();
        arena_reset(search->scratch);
        const Text name = account_name_in(response->fields, search->scratch);
        const bool is_match = name.data && search_matches(&search->words, name, search->scratch);
        const int64_t key = is_match ? account_key(name, search->scratch) : 0;
        if (key != 0)
                number_set_add(&search->keys, key);
        return 0;
}

/* Removes the accounts whose name does not contain every word of the text. Only responses have the name, so this reads
 * those of each account's first case, where account_name_load() finds it too. */
static int accounts_filter_by_name(Store *store, Text text, Arena *arena, AccountList *list)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        NameSearch search = { search_parse(text, arena), scratch };
        Text whole = search_normalize(text, arena);
        if (search.words.word_count == 0) /* Here "#12" is part of a name, not a case number. */
                search.words = (TextSearch){ &whole, 1 };
        Buffer numbers = buffer_in(arena);
        JsonWriter w = json_writer(&numbers);
        json_open(&w, '[');
        for (size_t i = 0; i < list->count; i++)
                json_put_integer(&w, list->items[i].first_case);
        json_close(&w, ']');
        const int r = store_scan_responses_of_cases(store, buffer_text(&numbers), response_name_match, &search);
        size_t kept = 0;
        for (size_t i = 0; i < list->count; i++)
                if (number_set_has(&search.keys, list->items[i].key))
                        list->items[kept++] = list->items[i];
        list->count = kept;
        number_set_done(&search.keys);
        return r;
}

static int account_risk_rank(const Account *account)
{
        return account->open > 0 ? 2 : account->status == VALUE_AT_RISK;
}

static int account_compare(const void *a, const void *b)
{
        const Account *x = a, *y = b;
        const double first = x->value.is_known ? x->value.number : -INFINITY;
        const double second = y->value.is_known ? y->value.number : -INFINITY;
        if (account_risk_rank(x) != account_risk_rank(y))
                return account_risk_rank(y) - account_risk_rank(x);
        if (first > second || first < second)
                return first > second ? -1 : 1;
        if (x->open != y->open)
                return x->open > y->open ? -1 : 1;
        return (x->latest_case < y->latest_case) - (x->latest_case > y->latest_case);
}

int account_list(Store *store, const CaseQuery *query, Arena *arena, AccountList *ret)
{
        AccountScan scan = { query, arena };
        int r = accounts_scan(store, &scan);
        if (r >= 0 && query->search.len > 0)
                r = accounts_filter_by_name(store, query->search, arena, &scan.list);
        if (r < 0)
                return r;
        if (scan.list.count > 1)
                qsort(scan.list.items, scan.list.count, sizeof(Account), account_compare);
        *ret = scan.list;
        return 0;
}

/* ---- one account ------------------------------------------------------------------------------------------------ */

static int account_case_compare(const void *a, const void *b)
{
        const AccountCase *x = a, *y = b;
        if ((x->state == CASE_CLOSED) != (y->state == CASE_CLOSED))
                return x->state == CASE_CLOSED ? 1 : -1;
        if (x->asked_at.us != y->asked_at.us)
                return x->asked_at.us > y->asked_at.us ? -1 : 1;
        return (x->number < y->number) - (x->number > y->number);
}

/* Groups the account's cases by customer into d->people. Anonymous cases are skipped. */
static void cases_group_by_customer(AccountDetails *d, Arena *arena)
{
        const size_t count = (size_t)d->account.cases, slot_count = 2 * count;
        struct {
                Text customer;
                AccountPerson *person;
        } *slots = arena_alloc(arena, slot_count * sizeof(*slots));
        d->people = arena_array(arena, AccountPerson, count);
        for (const AccountCase *c = d->cases; c < d->cases + count; c++) {
                if (c->customer.len == 0)
                        continue;
                size_t at = customer_key_hash(c->customer) % slot_count;
                while (slots[at].person && !customer_equal(slots[at].customer, c->customer))
                        at = (at + 1) % slot_count;
                if (!slots[at].person) {
                        slots[at].customer = c->customer;
                        slots[at].person = &d->people[d->person_count++];
                        slots[at].person->latest_case = c->number;
                }
                slots[at].person->cases++;
                slots[at].person->open += c->state != CASE_CLOSED;
        }
}

int account_details(Store *store, const CaseQuery *query, Arena *arena, AccountDetails *ret)
{
        AccountScan scan = { query, arena };
        const int r = query->filter.account != 0 ? accounts_scan(store, &scan) : 0;
        if (r < 0)
                return r;
        if (scan.list.count == 0)
                return -ENOENT;
        *ret = (AccountDetails){ scan.list.items[0], scan.cases };
        qsort(ret->cases, (size_t)ret->account.cases, sizeof(AccountCase), account_case_compare);
        cases_group_by_customer(ret, arena);
        return 0;
}

int account_name_load(Store *store, const Account *account, Arena *arena, Text *ret)
{
        *ret = TEXT(WORDS_ERASED);
        return store_account_name(store, account->first_case, account->key, arena, ret);
}
