#include "query/account_list.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "base/beside.h"
#include "store/accounts.h"
#include "text/mask.h"
#include "values/customer_id.h"

enum {
        OWNER_SLOTS = 2048,
        ROWS_PER_YIELD = 1024
};

typedef struct OwnerAccess {
        Text owner;
        bool sees_value;
} OwnerAccess;

typedef struct AccountScan {
        const CaseQuery *query;
        Arena *arena;
        AccountList list;
        uint32_t *slots;     /* by key, twice `capacity` of them: 1 + the index in `list`; 0: free */
        AccountCase *cases;  /* kept only for a single account */
        OwnerAccess *owners; /* by hash */
        size_t capacity, case_capacity, rows;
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

/* A lost account keeps its status and value, until it has a new case after the loss has expired. */
static void account_follow(Account *account, const Fact *f)
{
        Standing *s = &account->standing;
        const bool is_new = s->has_loss && wall_before(account->lost_at, f->asked_at);
        if (is_new && fact_value_class(f) < VALUE_CLASS_MAX &&
            !wall_before(f->asked_at, loss_expires_at(account->lost_at)))
                *s = (Standing){ .value = s->value };
        if (!s->has_loss)
                account->lost = account->lost_erased = 0;
        if (fact_is_lost(f))
                account->lost += f->lost_amount.is_known ? f->lost_amount.number : INFINITY;
        if (wall_is_set(f->erased_loss.at))
                account->lost_erased = f->erased_loss.amount.number > 0 ? f->erased_loss.amount.number : INFINITY;
        if (is_new && s->has_loss)
                standing_add_value(s, f, false);
        else
                standing_add(s, f);
        s->has_loss |= wall_is_set(f->erased_loss.at) && !f->has_own_value;
        account->lost_at = wall_later(account->lost_at, fact_is_lost(f) ? fact_lost_at(f) : f->erased_loss.at);
}

/* Among the cases that pass the filter, it depends only on the owner. */
static bool sees_value(const AccountScan *scan, Text owner)
{
        const Principal *p = &scan->query->principal;
        OwnerAccess *cached = &scan->owners[text_hash(owner) % OWNER_SLOTS];
        if (cached->owner.data && text_equal(cached->owner, owner))
                return cached->sees_value;
        const bool sees = principal_sees_value(p, &(Case){ .owner = owner, .territory = p->territory });
        if (!cached->owner.data)
                *cached = (OwnerAccess){ arena_text(scan->arena, owner), sees };
        return sees;
}

static void standing_update(const AccountScan *scan, Account *account, const AccountCase *row)
{
        const bool has_value = row->value.number > 0 && sees_value(scan, row->owner);
        account_follow(account, &(Fact){ .asked_at = row->asked_at,
                                         .closed_at = row->closed_at,
                                         .value = has_value ? row->value : (Real){ 0 },
                                         .has_own_value = scan->query->config->reports.is_value_per_case,
                                         .outcome = row->outcome,
                                         .mark = row->mark,
                                         .lost_amount = has_value ? row->lost_amount : (Real){ 0 },
                                         .erased_loss = { .at = row->erased_loss.at,
                                                          .amount = has_value ? row->erased_loss.amount : (Real){ 0 } },
                                         .contacted_at = row->contacted_at,
                                         .customer_view = row->customer_view,
                                         .resolutions = row->resolutions });
        if (has_value && !scan->query->config->reports.is_value_per_case)
                account->value = (Real){ account->standing.value, true };
        else if (has_value && row->state != CASE_CLOSED)
                account->value = (Real){ account->value.number + row->value.number, true };
}

/* The key's slot, or the free one where it belongs. */
static uint32_t *slot_find(const AccountScan *scan, int64_t key)
{
        const size_t count = 2 * scan->capacity;
        size_t at = (uint64_t)key % count;
        while (scan->slots[at] != 0 && scan->list.items[scan->slots[at] - 1].key != key)
                at = (at + 1) % count;
        return &scan->slots[at];
}

static Account *account_ensure(AccountScan *scan, const AccountCase *row)
{
        AccountList *list = &scan->list;
        if (list->count == scan->capacity) {
                list->items = arena_grow(scan->arena, list->items, list->count, &scan->capacity, sizeof(Account));
                scan->slots = arena_array(scan->arena, uint32_t, 2 * scan->capacity);
                for (size_t i = 0; i < list->count; i++)
                        *slot_find(scan, list->items[i].key) = (uint32_t)i + 1;
        }
        uint32_t *slot = slot_find(scan, row->account);
        if (*slot == 0) {
                list->items[list->count++] = (Account){ row->account, row->number };
                *slot = (uint32_t)list->count;
        }
        return &list->items[*slot - 1];
}

/* The oldest case arrives first. */
static int case_add(const void *scanned, void *userdata)
{
        const AccountCase *row = scanned;
        AccountScan *scan = userdata;
        if (++scan->rows % ROWS_PER_YIELD == 0)
                give_way();
        Account *account = account_ensure(scan, row);
        const bool is_open = row->state != CASE_CLOSED;
        if (row->latest_at.us >= account->latest_at.us) {
                account->latest_case = row->number;
                account->latest_at = row->latest_at;
        }
        account->open += is_open;
        account->overdue += row->state == CASE_OPEN && wall_before(row->call_by, scan->query->filter.now);
        if (is_open)
                owner_add(account, row->owner, scan->arena);
        standing_update(scan, account, row);
        if (scan->query->filter.account != 0) {
                const size_t at = (size_t)account->cases;
                scan->cases = arena_grow(scan->arena, scan->cases, at, &scan->case_capacity, sizeof(AccountCase));
                scan->cases[at] = *row;
                scan->cases[at].customer = arena_text(scan->arena, row->customer);
                scan->cases[at].owner = TEXT_NONE;
                scan->cases[at].resolutions = (ResolutionList){ 0 };
        }
        account->cases++;
        return 0;
}

static int accounts_scan(Store *store, AccountScan *scan)
{
        CaseFilter filter = case_list_filter(scan->query, scan->arena);
        filter.visible.hides_drills = filter.visible.hides_silent = true;
        scan->owners = arena_array(scan->arena, OwnerAccess, OWNER_SLOTS);
        return store_scan_account_cases(store, &filter, case_add, scan);
}

static int risk_of(const Account *account)
{
        return account->open > 0 ? 2 : standing_class(&account->standing) == VALUE_AT_RISK;
}

static int account_order(const void *a, const void *b)
{
        const Account *x = a, *y = b;
        const double first = x->value.is_known ? x->value.number : -INFINITY;
        const double second = y->value.is_known ? y->value.number : -INFINITY;
        if (risk_of(x) != risk_of(y))
                return risk_of(y) - risk_of(x);
        if (first > second || first < second)
                return first > second ? -1 : 1;
        if (x->open != y->open)
                return x->open > y->open ? -1 : 1;
        return (x->latest_case < y->latest_case) - (x->latest_case > y->latest_case);
}

int account_list(Store *store, const CaseQuery *query, Arena *arena, AccountList *ret)
{
        AccountScan scan = { query, arena };
        const int r = accounts_scan(store, &scan);
        if (r < 0)
                return r;
        if (scan.list.count > 1)
                qsort(scan.list.items, scan.list.count, sizeof(Account), account_order);
        *ret = scan.list;
        return 0;
}

/* ---- one account ------------------------------------------------------------------------------------------------ */

static int case_order(const void *a, const void *b)
{
        const AccountCase *x = a, *y = b;
        if ((x->state == CASE_CLOSED) != (y->state == CASE_CLOSED))
                return x->state == CASE_CLOSED ? 1 : -1;
        if (x->asked_at.us != y->asked_at.us)
                return x->asked_at.us > y->asked_at.us ? -1 : 1;
        return (x->number < y->number) - (x->number > y->number);
}

/* Anonymous cases belong to nobody. */
static void people_find(AccountDetails *d, Arena *arena)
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
                size_t at = customer_hash(c->customer) % slot_count;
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
        if (r < 0 || scan.list.count == 0)
                return r < 0 ? r : -ENOENT;
        *ret = (AccountDetails){ scan.list.items[0], scan.cases };
        qsort(ret->cases, (size_t)ret->account.cases, sizeof(AccountCase), case_order);
        people_find(ret, arena);
        return 0;
}

int account_name_load(Store *store, const Account *account, Arena *arena, Text *ret)
{
        *ret = TEXT(WORDS_ERASED);
        return store_account_name(store, account->first_case, account->key, arena, ret);
}
